//! Waitlist entries and their per-showtime index. The commands and offers are in `waitlist`.

use super::ranks::Ranks;
use crate::storage::memory::tree_bytes;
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

/// What decides an entry's turn, besides its arrival. An entry with the default has no row.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Priority {
    /// Whether the entry asks for a wheelchair space. Its other seats are for companions.
    pub(super) is_wheelchair: bool,
    /// The owner's unused place in the tour's last round.
    pub(super) place: Option<u64>,
    /// The entry is skipped until this hold ends or changes.
    pub(super) skipped_for: Option<HoldId>,
}

/// The order of offers: by place, and then by arrival.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct Rank {
    /// The highest number for an entry without a place.
    place: u64,
    pub(super) counter: u64,
}

impl Rank {
    fn new(counter: u64, priority: Priority) -> Self {
        Self { place: priority.place.unwrap_or(u64::MAX), counter }
    }
}

/// All inputs that decide whether seats suit an entry. Among entries with the same key, the best rank goes first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct MatchKey {
    pub(super) wish: SeatRequest,
    /// Seats and places that the buyer has already.
    pub(super) taken: u32,
    pub(super) is_wheelchair: bool,
    pub(super) is_skipped: bool,
}

impl MatchKey {
    /// Whether the entries would take ordinary seats now.
    pub(super) fn wants_ordinary_seats(self) -> bool {
        !self.is_wheelchair && !self.is_skipped
    }
}

/// The first of the entries that have one key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Head {
    pub(super) rank: Rank,
    pub(super) key: MatchKey,
}

/// The entry of a buyer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct BuyerEntry {
    pub(super) rank: Rank,
    /// `None` once the entry has an offer.
    key: Option<MatchKey>,
}

/// Indexes over a showtime's waitlist entries. Derived from the entries and their buyers' holdings.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Waitlist {
    /// The waiting entries, grouped by key so that unsatisfiable entries are passed over together.
    pub(super) waiting: BTreeMap<MatchKey, BTreeSet<Rank>>,
    /// The first entry of each key, best first.
    pub(super) heads: BTreeSet<Head>,
    /// The waiting entries that ask for ordinary seats.
    ranks: Ranks<Rank>,
    /// The waiting entries that ask for a wheelchair space.
    wheelchair_ranks: Ranks<Rank>,
    /// Entries that wait or have an offer, by buyer.
    pub(super) by_user: BTreeMap<UserId, BuyerEntry>,
}

impl Waitlist {
    /// Adds an entry. `taken` is how many places the buyer has already.
    pub(super) fn add(&mut self, counter: u64, entry: &Entry, priority: Priority, taken: u32) {
        let rank = Rank::new(counter, priority);
        let Priority { is_wheelchair, skipped_for, .. } = priority;
        let key = MatchKey { wish: entry.wish, taken, is_wheelchair, is_skipped: skipped_for.is_some() };
        self.insert(entry.user, BuyerEntry { rank, key: entry.hold.is_none().then_some(key) });
    }

    /// Indexes an entry. [`by_user`](Self::by_user) has all that is needed to rebuild the indexes.
    pub(super) fn insert(&mut self, user: UserId, entry: BuyerEntry) {
        self.by_user.insert(user, entry);
        if let Some(key) = entry.key {
            self.enqueue(key, entry.rank);
            self.ranks_mut(key).insert(entry.rank);
        }
    }

    pub(super) fn memory_bytes(&self) -> usize {
        // A rank is in `waiting` and in one of the `Ranks`.
        tree_bytes::<(UserId, BuyerEntry, [Rank; 2])>(self.by_user.len())
    }

    fn ranks_mut(&mut self, key: MatchKey) -> &mut Ranks<Rank> {
        if key.is_wheelchair { &mut self.wheelchair_ranks } else { &mut self.ranks }
    }

    fn enqueue(&mut self, key: MatchKey, rank: Rank) {
        let waiting = self.waiting.entry(key).or_default();
        let first = waiting.first().copied();
        waiting.insert(rank);
        if first.is_none_or(|first| rank < first) {
            first.into_iter().for_each(|first| {
                assert!(self.heads.remove(&Head { rank: first, key }), "the key's first entry is missing from `heads`")
            });
            self.heads.insert(Head { rank, key });
        }
    }

    fn dequeue(&mut self, key: MatchKey, rank: Rank) {
        let waiting = self.waiting.get_mut(&key).expect("a waiting entry is indexed by its key");
        assert!(waiting.remove(&rank), "entry {} is missing from the waiting index", rank.counter);
        if self.heads.remove(&Head { rank, key }) {
            self.heads.extend(waiting.first().map(|&rank| Head { rank, key }));
        }
        if waiting.is_empty() {
            self.waiting.remove(&key);
        }
    }

    /// Reindexes a buyer's entry after the buyer's number of held and bought places changes.
    pub(super) fn taken_changed(&mut self, user: UserId, taken: u32) {
        let Some(standing) = self.by_user.get_mut(&user) else { return };
        let BuyerEntry { rank, key: Some(before) } = *standing else { return };
        let key = MatchKey { taken, ..before };
        standing.key = Some(key);
        if before != key {
            self.dequeue(before, rank);
            self.enqueue(key, rank);
        }
    }

    pub(super) fn stop_waiting(&mut self, user: UserId) {
        let standing = self.by_user.get_mut(&user).expect("the buyer has an entry");
        let rank = standing.rank;
        if let Some(key) = standing.key.take() {
            self.dequeue(key, rank);
            self.ranks_mut(key).remove(rank);
        }
    }

    pub(super) fn remove(&mut self, user: UserId) {
        self.stop_waiting(user);
        self.by_user.remove(&user);
    }

    /// The counters of the first waiting entries. Requests for wheelchair spaces come last.
    pub(super) fn first(&self, count: usize) -> Vec<u64> {
        self.ranks.iter().chain(self.wheelchair_ranks.iter()).take(count).map(|rank| rank.counter).collect()
    }

    pub(super) fn has(&self, user: UserId) -> bool {
        self.by_user.contains_key(&user)
    }

    /// The counter of a user's entry.
    pub(super) fn entry_of(&self, user: UserId) -> Option<u64> {
        self.by_user.get(&user).map(|it| it.rank.counter)
    }

    /// The number of waiting entries.
    pub(super) fn len(&self) -> usize {
        self.ranks.len() + self.wheelchair_requests()
    }

    /// The number of waiting entries that ask for a wheelchair space.
    pub(super) fn wheelchair_requests(&self) -> usize {
        self.wheelchair_ranks.len()
    }

    /// How many entries wait before a buyer's for the same kind of seat.
    pub(super) fn ahead(&self, user: UserId, is_wheelchair: bool) -> u64 {
        let ranks = if is_wheelchair { &self.wheelchair_ranks } else { &self.ranks };
        ranks.before(self.by_user[&user].rank)
    }
}
