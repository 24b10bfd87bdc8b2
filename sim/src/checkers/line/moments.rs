//! Detects the queue's coverage probes.

use super::{QueueModel, is_inside};
use crate::moment::Moment;
use vestibule_engine::{Event, QueueState, TicketState};

impl QueueModel {
    /// Records whether a buyer is waiting while no seat is free.
    pub(super) fn record_sold_out(&mut self, free: u64) {
        let waits = self.tickets.iter().any(|ticket| ticket.state == TicketState::Waiting);
        self.was_sold_out |= self.state == QueueState::Open && waits && free == 0;
    }

    /// The coverage probes hit by a call that was just applied.
    pub(super) fn moments_of(&mut self, call: &Event) -> impl Iterator<Item = Moment> + use<> {
        let inside = self.tickets.iter().filter(|ticket| is_inside(ticket.state)).count();
        [
            (inside > self.sale.admission.active_max as usize).then_some(Moment::CalledPastGone),
            matches!(call, Event::QueueRecalled { .. }).then_some(Moment::CalledAgain),
            std::mem::take(&mut self.was_sold_out).then_some(Moment::CalledAfterSoldOut),
        ]
        .into_iter()
        .flatten()
    }
}
