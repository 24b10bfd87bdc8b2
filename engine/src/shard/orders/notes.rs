//! Order history: the changes that organisers made to an order, with their reasons.

use crate::shard::Shard;
use crate::{Money, OrderChanged, OrderId, OrderNote};

/// The maximum number of notes per order. The oldest are dropped first.
const NOTES_MAX: usize = 20;

impl Shard {
    /// Records a change to an order, which must exist.
    pub(in crate::shard) fn record_order_change(&mut self, order: OrderId, change: OrderChanged) {
        if self.state.rules().keeps_order_notes {
            let note = OrderNote { at: self.state.now, change };
            self.change_order_notes(order, |notes| {
                notes.push(note);
                notes.drain(..notes.len().saturating_sub(NOTES_MAX));
            });
        }
    }

    /// Changes the notes of an order, and keeps the index of their addresses up to date.
    pub(in crate::shard) fn change_order_notes(&mut self, order: OrderId, change: impl FnOnce(&mut Vec<OrderNote>)) {
        let mut notes = self.notes.remove(order.counter()).unwrap_or_default();
        self.index_notes(order.counter(), &notes, false);
        change(&mut notes);
        self.index_notes(order.counter(), &notes, true);
        if !notes.is_empty() {
            self.notes.insert(order.counter(), notes);
        }
    }

    /// The notes of an order, the oldest first.
    pub(in crate::shard) fn order_notes(&self, order: OrderId) -> Vec<OrderNote> {
        self.order(order).ok().and_then(|_| self.notes.get(order.counter())).cloned().unwrap_or_default()
    }

    /// The amount of the refund that brought an order's refunds to `total`, unless it is unknown or ambiguous.
    pub(in crate::shard) fn refund_reaching(&self, id: OrderId, total: i64) -> Option<Money> {
        let order = self.order(id).ok()?;
        let mut reached = order.refunded.amount.saturating_add(order.refund_due.amount);
        let mut found = Vec::new();
        for note in self.notes.get(id.counter())?.iter().rev() {
            if let OrderChanged::Refunded { amount, .. } = note.change {
                found.extend((reached == total).then_some(amount));
                reached = reached.saturating_sub(amount.amount);
            }
        }
        if found.len() == 1 { found.pop() } else { None }
    }
}
