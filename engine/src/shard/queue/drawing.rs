//! Opening the queue, running the draw, and the Merkle proofs that the draw was fair.
//!
//! Joining begins at `prequeueAt`, or immediately if that is unset. Entrants are never fixed before `opensAt`. Opening
//! early moves `opensAt`, and the change is published as `movedFrom` and `movedAt`. Without `opensAt`, an organiser
//! opens the queue. A queue that was closed before its draw waits for `opensAt` again when it is reopened.
//!
//! A ticket issued after the entrants were fixed keeps its number as its position, even if the beacon is still awaited.
//! The positions of abandoned tickets are skipped.

use super::admission::burst;
use super::{Drawn, PAGE_LEN, Queue};
use crate::draw::{self, Shuffle};
use crate::merkle::{self, Hash};
use crate::{Calls, Entrants, Inclusion, QueueState, Receipt, Sale, TicketNumber, Timestamp, UserId};

/// The Merkle leaf of an entrant.
pub(super) fn leaf_of(number: TicketNumber, user: UserId) -> Hash {
    merkle::leaf_hash(&merkle::leaf_data(number, &merkle::subject_hash(user)))
}

impl Queue {
    /// Whether every ticket so far is a draw entrant, so that a buyer who joins now can be one too.
    pub(crate) fn takes_entrants(&self) -> bool {
        self.head.frontier.count() == self.head.joined
    }

    /// Draws the entrants' queue positions. All tickets are entrants, unless the entrants were fixed earlier.
    pub(crate) fn draw(&mut self, secret: &[u8; 32], beacon: Option<&Vec<u8>>) {
        if !self.head.awaits_beacon {
            self.head.entrants = self.head.joined;
        }
        let merkle_root = self.head.frontier.root();
        let beacon = beacon.cloned();
        let seed = draw::seed(secret, &merkle_root, beacon.as_deref());
        self.head.draw = Some(Drawn { merkle_root, beacon, seed });
        self.shuffle = Some(Shuffle::new(seed, self.head.entrants));
        self.head.awaits_beacon = false;
        self.head_dirty = true;
    }

    /// Opens the queue: positions become final, and the first burst may be called immediately. Any draw must have run
    /// already.
    pub(crate) fn open(&mut self, now: Timestamp, sale: &Sale) {
        if self.head.draw.is_none() {
            self.head.entrants = self.head.joined;
        }
        self.head.credit = burst(sale);
        self.head.credit_at = now;
        self.reset_rate_samples(now);
        if self.rules.counts_calls {
            self.calls = Some(Calls::new(now));
            self.calls_dirty = true;
        }
        self.set_state(QueueState::Open);
    }

    /// Reverts the queue's opening. All tickets, including called ones, keep their positions.
    pub(crate) fn await_opening(&mut self, now: Timestamp) {
        if self.head.draw.is_none() {
            self.head.entrants = 0;
        }
        if self.calls.is_none() {
            self.calls = Some(Calls::new(now));
            self.calls_dirty = true;
        }
        self.set_state(QueueState::Prequeue);
    }

    /// Fixes the entrants. The queue opens as soon as the beacon is recorded, and buyers who join in the meantime are
    /// placed behind the entrants. Otherwise an attacker who knew the randomness could choose the order by adding
    /// entrants.
    pub(crate) fn await_beacon(&mut self) {
        self.head.entrants = self.head.joined;
        self.head.awaits_beacon = true;
        self.head_dirty = true;
    }

    /// Propagates the Merkle root of a newly filled page to the cached roots over 2, 4, … pages.
    pub(super) fn update_upper_roots(&mut self, page: u64, root: Hash) {
        let mut node = root;
        let mut index = page;
        for level in 0.. {
            if index & 1 == 0 {
                return;
            }
            let left = match level {
                0 => self.roots.get(index - 1),
                _ => self.upper_roots.get(level - 1).and_then(|roots| roots.get(index as usize - 1)),
            };
            node = merkle::node_hash(left.expect("pages are filled in order"), &node);
            index >>= 1;
            if level == self.upper_roots.len() {
                self.upper_roots.push(Vec::new());
            }
            self.upper_roots[level].push(node);
        }
    }

    /// The cached Merkle root over `count` entrants (a power of two). Roots are cached for full pages and for the
    /// tree's frontier.
    pub(crate) fn known_root(&self, from: u64, count: u64) -> Option<Hash> {
        if let Some(root) = self.head.frontier.subtree(from, count) {
            return Some(root);
        }
        if count < PAGE_LEN as u64 {
            return None;
        }
        let level = (count / PAGE_LEN as u64).trailing_zeros() as usize;
        let index = from / count;
        match level.checked_sub(1) {
            None => self.roots.get(index).copied(),
            Some(above) => self.upper_roots.get(above)?.get(usize::try_from(index).ok()?).copied(),
        }
    }

    /// The entrants of the draw, once they are fixed.
    pub(crate) fn entrants(&self) -> Option<Entrants> {
        let is_fixed = self.head.awaits_beacon || self.head.draw.is_some();
        is_fixed.then(|| Entrants { count: self.head.entrants, merkle_root: self.head.frontier.root() })
    }

    /// The Merkle inclusion proof of a ticket in the draw. It hashes only one page of leaves; all other roots are
    /// cached.
    pub(crate) fn inclusion(&self, number: TicketNumber) -> Option<Inclusion> {
        let Entrants { count, merkle_root } = self.entrants()?;
        if number.0 > count {
            return None;
        }
        let user = self.owner(number)?;
        let leaf = |index: u64| Some(leaf_of(TicketNumber(index + 1), self.owner(TicketNumber(index + 1))?));
        let mut perfect = |from: u64, count: u64| match self.known_root(from, count) {
            None if count == 1 => leaf(from),
            known => known,
        };
        Some(Inclusion {
            number,
            subject_hash: merkle::subject_hash(user),
            leaf: leaf_of(number, user),
            proof: merkle::proof(number.0 - 1, count, &mut perfect),
            merkle_root,
        })
    }

    /// A ticket's inclusion proof together with its drawn position.
    pub(crate) fn receipt(&self, number: TicketNumber) -> Option<Receipt> {
        self.head.draw.as_ref()?;
        let Inclusion { number, subject_hash, leaf, proof, merkle_root } = self.inclusion(number)?;
        Some(Receipt { number, subject_hash, leaf, proof, merkle_root, place: self.position_of(number) })
    }
}
