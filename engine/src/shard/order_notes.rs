//! Order history: the changes that organisers made to an order, with their reasons.

use super::Shard;
use crate::{OrderChanged, OrderId, OrderNote};

/// The maximum number of notes per order. The oldest are dropped first.
const NOTES_MAX: usize = 20;

impl Shard {
    /// Records a change to an order, which must exist.
    pub(super) fn record_order_change(&mut self, order: OrderId, change: OrderChanged) {
        if self.state.rules().keeps_order_notes {
            self.append_order_note(order, OrderNote { at: self.state.now, change });
        }
    }

    pub(super) fn append_order_note(&mut self, order: OrderId, note: OrderNote) {
        let mut notes = self.notes.remove(order.counter()).unwrap_or_default();
        notes.push(note);
        notes.drain(..notes.len().saturating_sub(NOTES_MAX));
        self.notes.insert(order.counter(), notes);
    }

    /// The notes of an order, the oldest first.
    pub(super) fn order_notes(&self, order: OrderId) -> Vec<OrderNote> {
        self.order(order).ok().and_then(|_| self.notes.get(order.counter())).cloned().unwrap_or_default()
    }
}
