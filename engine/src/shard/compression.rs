//! Incremental in-memory compression of old data: see [`StateMachine::compress_idle`](crate::StateMachine::compress_idle).
//!
//! Orders of all showtimes are interleaved in order of creation. Their pages are therefore compressed by age, and the
//! [showtimes](super::compressed_showtime) are compressed separately.
//!
//! A read decompresses a copy, which is dropped after a few seconds. A change makes that copy the original. A node also
//! compresses old data while it loads a checkpoint.

use super::Shard;
use crate::Timestamp;
use crate::storage::table::PAGE_LEN;

/// The id counters below which orders and holds are old enough to compress.
#[derive(Debug, Default)]
pub(super) struct Watermarks {
    orders: u64,
    holds: u64,
}

impl Shard {
    pub(super) fn run_compression_step(&mut self, before: Timestamp) -> bool {
        if self.compress_next_page()
            || self.advance_watermarks(before)
            || self.showtimes.compress_idle(before, self.state.rules())
        {
            return true;
        }
        self.layouts.evict_unused();
        self.state.idempotency.shrink();
        false
    }

    fn compress_next_page(&mut self) -> bool {
        let Watermarks { orders, holds } = self.compression;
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
    }

    /// Marks the next page of orders as old if it is full and all of its orders were placed at or before `before`.
    fn advance_watermarks(&mut self, before: Timestamp) -> bool {
        let Some((first, _)) = self.orders.iter_from(self.compression.orders).next() else { return false };
        let end = (first / PAGE_LEN + 1) * PAGE_LEN;
        let last = self.orders.iter_before(end).next().map(|(_, order)| order);
        let Some(last) = last.filter(|last| end <= self.counters.order + 1 && last.placed_at <= before) else {
            return false;
        };
        self.compression = Watermarks { orders: end, holds: last.hold.counter() };
        true
    }
}
