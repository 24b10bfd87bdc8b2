//! Finds a buyer's latest ticket. The hash tables of a long, idle queue become sorted lists, which take half the memory.

use super::ticket_pages::TicketPages;
use crate::UserId;
use crate::bounds::Bounds;
use crate::storage::lookup::{Index, hasher};
use crate::storage::memory::vec_bytes;
use std::cmp::Reverse;
use std::hash::BuildHasher;

/// Ticket numbers by owner. Derived.
pub(super) struct OwnerIndex {
    /// The tickets that have not been packed. They are later than the packed ones of the same owner.
    recent: Index<u32>,
    /// The tickets that were taken from each table of `recent`, sorted by owner.
    packed: Vec<Box<[u32]>>,
}

fn hash_of(user: UserId) -> u64 {
    hasher(0x6c69_6e65).hash_one(user.0)
}

fn owner(tickets: &TicketPages, number: u32) -> UserId {
    tickets.get(number as usize - 1).expect("an indexed ticket exists").user()
}

impl OwnerIndex {
    pub(super) fn new(bounds: &Bounds) -> Self {
        Self { recent: Index::new(bounds), packed: Vec::new() }
    }

    /// Clears the index and reserves `capacity` entries.
    pub(super) fn clear(&mut self, capacity: usize) {
        self.recent.clear(capacity);
        self.packed.clear();
    }

    pub(super) fn find(&self, user: UserId, tickets: &TicketPages) -> Option<u32> {
        let hash = hash_of(user);
        self.recent.find(hash, |&number| owner(tickets, number) == user).copied().or_else(|| {
            let numbers = self.packed.get(self.recent.table(hash))?;
            Some(numbers[numbers.binary_search_by_key(&user, |&number| owner(tickets, number)).ok()?])
        })
    }

    /// Indexes a ticket. Returns its owner's previous ticket, unless that has been packed.
    pub(super) fn put(&mut self, number: u32, user: UserId, tickets: &TicketPages) -> Option<u32> {
        let hash = hash_of(user);
        let before = self.recent.remove(hash, |&number| owner(tickets, number) == user);
        self.recent.insert(hash, number, |&number| hash_of(owner(tickets, number)));
        before
    }

    /// Packs one table. Returns `false` if none was left.
    pub(super) fn pack(&mut self, tickets: &TicketPages) -> bool {
        let Some((table, recent)) = self.recent.take_table() else { return false };
        if self.packed.len() <= table {
            self.packed.resize_with(table + 1, Box::default);
        }
        let numbers = recent.into_iter().chain(self.packed[table].iter().copied());
        let mut entries: Vec<_> = numbers.map(|number| (owner(tickets, number), Reverse(number))).collect();
        entries.sort_unstable();
        entries.dedup_by_key(|(user, _)| *user);
        self.packed[table] = entries.iter().map(|&(_, Reverse(number))| number).collect();
        true
    }

    pub(super) fn memory_bytes(&self) -> usize {
        let packed: usize = self.packed.iter().map(|numbers| size_of_val(&**numbers)).sum();
        self.recent.memory_bytes() + vec_bytes(&self.packed) + packed
    }
}
