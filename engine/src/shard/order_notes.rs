//! Order history: the changes that organisers made to an order, with their reasons.

use super::Shard;
use crate::{OrderChanged, OrderId, OrderNote};

/// The maximum number of notes per order. The oldest are dropped first.
const NOTES_MAX: usize = 20;

impl Shard {
    /// Records a change to an order, which must exist.
    pub(super) fn record_order_change(&mut self, order: OrderId, change: OrderChanged) {
        if self.state.rules().keeps_order_notes {
            let note = OrderNote { at: self.state.now, change };
            self.change_order_notes(order, |notes| {
                notes.push(note);
                notes.drain(..notes.len().saturating_sub(NOTES_MAX));
            });
        }
    }

    /// Changes the notes of an order, and keeps the index of their addresses up to date.
    pub(super) fn change_order_notes(&mut self, order: OrderId, change: impl FnOnce(&mut Vec<OrderNote>)) {
        let mut notes = self.notes.remove(order.counter()).unwrap_or_default();
        self.index_notes(order.counter(), &notes, false);
        change(&mut notes);
        self.index_notes(order.counter(), &notes, true);
        if !notes.is_empty() {
            self.notes.insert(order.counter(), notes);
        }
    }

    /// The notes of an order, the oldest first.
    pub(super) fn order_notes(&self, order: OrderId) -> Vec<OrderNote> {
        self.order(order).ok().and_then(|_| self.notes.get(order.counter())).cloned().unwrap_or_default()
    }
}
