//! Waitlist entries and their per-showtime index. The commands and offers are in `waitlist`.

use super::ranks::Ranks;
use crate::{HoldId, ShowtimeId, UserId};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// The seats that an entry requests. Seats that satisfy one request also satisfy any equal request.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct SeatRequest {
    pub(super) quantity: u32,
    pub(super) category: Option<u16>,
    pub(super) together: bool,
}

/// An entry that waits or has an offer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Entry {
    pub(crate) showtime: ShowtimeId,
    pub(crate) user: UserId,
    pub(super) wish: SeatRequest,
    /// The hold offered to the buyer; `None` while the entry waits.
    pub(crate) hold: Option<HoldId>,
}

/// All inputs that decide whether an entry gets an offer. Among entries with the same key, the earliest goes first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct MatchKey {
    pub(super) wish: SeatRequest,
    /// Seats and places that the buyer has already.
    pub(super) taken: u32,
}

/// The entry of a buyer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct BuyerEntry {
    pub(super) counter: u64,
    pub(super) wish: SeatRequest,
    /// The number of places that the buyer already has; `None` once the entry has an offer.
    taken_while_waiting: Option<u32>,
}

/// Indexes over a showtime's waitlist entries. Derived from the entries and their buyers' holdings.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Waitlist {
    /// Counters of waiting entries, grouped by key so that unsatisfiable entries are skipped together.
    pub(super) waiting: BTreeMap<MatchKey, BTreeSet<u64>>,
    /// The first entry of each key, earliest first.
    pub(super) heads: BTreeSet<(u64, MatchKey)>,
    /// Counters of waiting entries, by position.
    ranks: Ranks,
    /// Entries that wait or have an offer, by buyer.
    pub(super) by_user: BTreeMap<UserId, BuyerEntry>,
}

impl Waitlist {
    /// Adds an entry. `taken` is how many places the buyer has already.
    pub(super) fn add(&mut self, counter: u64, entry: &Entry, taken: u32) {
        let waits_with = entry.hold.is_none().then_some(taken);
        self.by_user.insert(entry.user, BuyerEntry { counter, wish: entry.wish, taken_while_waiting: waits_with });
        if waits_with.is_some() {
            self.enqueue(MatchKey { wish: entry.wish, taken }, counter);
            self.ranks.push(counter);
        }
    }

    fn enqueue(&mut self, key: MatchKey, counter: u64) {
        let waiting = self.waiting.entry(key).or_default();
        let first = waiting.first().copied();
        waiting.insert(counter);
        if first.is_none_or(|first| counter < first) {
            first.into_iter().for_each(|first| {
                assert!(self.heads.remove(&(first, key)), "the key's first entry is missing from `heads`")
            });
            self.heads.insert((counter, key));
        }
    }

    fn dequeue(&mut self, key: MatchKey, counter: u64) {
        let waiting = self.waiting.get_mut(&key).expect("a waiting entry is indexed by its key");
        assert!(waiting.remove(&counter), "entry {counter} is missing from the waiting index");
        if self.heads.remove(&(counter, key)) {
            self.heads.extend(waiting.first().map(|&next| (next, key)));
        }
        if waiting.is_empty() {
            self.waiting.remove(&key);
        }
    }

    /// Reindexes a buyer's entry after the buyer's number of held and bought places changes.
    pub(super) fn taken_changed(&mut self, user: UserId, taken: u32) {
        let Some(standing) = self.by_user.get_mut(&user) else { return };
        let BuyerEntry { counter, wish, taken_while_waiting: Some(before) } = *standing else { return };
        standing.taken_while_waiting = Some(taken);
        if before != taken {
            self.dequeue(MatchKey { wish, taken: before }, counter);
            self.enqueue(MatchKey { wish, taken }, counter);
        }
    }

    pub(super) fn stop_waiting(&mut self, user: UserId) {
        let standing = self.by_user.get_mut(&user).expect("the buyer has an entry");
        let BuyerEntry { counter, wish, taken_while_waiting: waits_with } = *standing;
        if let Some(taken) = waits_with {
            standing.taken_while_waiting = None;
            self.dequeue(MatchKey { wish, taken }, counter);
            self.ranks.remove(counter);
        }
    }

    pub(super) fn remove(&mut self, user: UserId) {
        self.stop_waiting(user);
        self.by_user.remove(&user);
    }

    /// The first waiting entries, in order.
    pub(super) fn first(&self, count: usize) -> Vec<u64> {
        let mut heads = self.heads.clone();
        let mut found = Vec::new();
        while found.len() < count
            && let Some((counter, key)) = heads.pop_first()
        {
            found.push(counter);
            heads.extend(self.waiting[&key].range(counter + 1..).next().map(|&next| (next, key)));
        }
        found
    }

    pub(super) fn has(&self, user: UserId) -> bool {
        self.by_user.contains_key(&user)
    }

    /// The counter of a user's entry.
    pub(super) fn entry_of(&self, user: UserId) -> Option<u64> {
        self.by_user.get(&user).map(|it| it.counter)
    }

    pub(super) fn len(&self) -> usize {
        self.ranks.len()
    }

    /// How many entries wait before this one.
    pub(super) fn ahead(&self, counter: u64) -> u64 {
        self.ranks.before(counter)
    }
}
