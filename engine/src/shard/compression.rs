//! Incremental in-memory compression of old data: see [`StateMachine::tidy`](crate::StateMachine::tidy).
//!
//! Orders and waitlist entries of all showtimes are interleaved in order of creation. Their pages are therefore compressed by age, and the
//! [showtimes](super::compressed_showtime) are compressed separately.
//!
//! A read decompresses a copy, which is dropped after a few seconds. A change makes that copy the original. A node also
//! compresses old data while it loads a checkpoint.

use super::Shard;
use crate::Timestamp;
use crate::storage::table::PAGE_LEN;

/// The id counters below which orders, holds and waitlist entries are old enough to compress.
#[derive(Debug, Default)]
pub(super) struct Watermarks {
    orders: u64,
    holds: u64,
    entries: u64,
}

impl Shard {
    pub(super) fn run_compression_step(&mut self, before: Timestamp) -> bool {
        if self.compress_next_page() || self.advance_watermarks(before) || self.advance_entry_watermark(before) {
            return true;
        }
        let rules = self.state.rules();
        // The raise to the level that checks supply visits every round and date that is not closed.
        let is_past = |id| rules.checks_supply && self.notifications.start_of(id).is_none_or(|start| start <= before);
        if self.showtimes.compress_idle(before, rules, is_past) {
            return true;
        }
        self.layouts.evict_unused();
        self.state.idempotency.shrink();
        false
    }

    fn compress_next_page(&mut self) -> bool {
        let Watermarks { orders, holds, entries } = self.compression;
        self.orders.compress_below(orders)
            || self.transactions.compress_below(orders)
            || self.names.compress_below(orders)
            || self.refunded.compress_below(orders)
            || self.refunded_but_kept.compress_below(orders)
            || self.notes.compress_below(orders)
            || self.sale_changes.compress_below(orders)
            || self.passes.lines.compress_below(orders)
            || self.counter.records.compress_below(orders)
            || self.receipts.issued.compress_below(orders)
            || self.shops.data.compress_below(orders)
            || self.changes.positions.compress_below(orders)
            || self.past_holders.compress_below(holds)
            || self.tours.hold_rounds.compress_below(holds)
            || self.entries.compress_below(entries)
            || self.waitlist_records.contacts.compress_below(entries)
            || self.waitlist_records.priorities.compress_below(entries)
    }

    /// Marks the next page of orders as old if it is full and all of its orders were placed at or before `before`.
    fn advance_watermarks(&mut self, before: Timestamp) -> bool {
        let Some((first, _)) = self.orders.iter_from(self.compression.orders).next() else { return false };
        let end = (first / PAGE_LEN + 1) * PAGE_LEN;
        let last = self.orders.iter_before(end).next().map(|(_, order)| order);
        let Some(last) = last.filter(|last| end <= self.counters.order + 1 && last.placed_at <= before) else {
            return false;
        };
        self.compression.holds = last.hold.counter();
        self.compression.orders = end;
        true
    }

    /// Marks the next page of waitlist entries as old if it is full and the showtime of its last entry is idle. Old
    /// entries remain only in a sale that was never closed.
    fn advance_entry_watermark(&mut self, before: Timestamp) -> bool {
        let Some((first, _)) = self.entries.iter_from(self.compression.entries).next() else { return false };
        let end = (first / PAGE_LEN + 1) * PAGE_LEN;
        let last = self.entries.iter_before(end).next();
        let is_old =
            end <= self.counters.offer + 1 && last.is_some_and(|(_, it)| self.showtimes.is_idle(it.showtime, before));
        if is_old {
            self.compression.entries = end;
        }
        is_old
    }
}
