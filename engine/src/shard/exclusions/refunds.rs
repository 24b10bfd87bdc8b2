//! Refunds a barred person's unused tickets. The waitlists and the queue then get the seats, as after any refund.

use super::{ExcludedPerson, PersonId};
use crate::group_state::Events;
use crate::shard::Shard;
use crate::{LineId, OrderId, OrderState, TicketId};

/// The tickets of one order that an exclusion refunds.
struct OrderRefund {
    order: OrderId,
    line_ids: Vec<LineId>,
    /// The place whose turn the order used.
    place: Option<TicketId>,
}

impl Shard {
    pub(super) fn refund_person(&mut self, id: PersonId, mut person: ExcludedPerson, events: &mut Events) {
        let refunds = self.refunds_of_person(id);
        if refunds.is_empty() {
            return;
        }

        let reason = self.exclusions.all[&id.exclusion.key()].view.reason.clone();
        for OrderRefund { order, line_ids, place } in refunds {
            let (_, amount) = self.refund_lines(order, &line_ids, &reason, events).expect("the order was just found");
            self.report_withdrawal(order, amount, events);
            let tickets = line_ids.len() as u32;
            let counts = &mut self.exclusions.get_mut(id.exclusion).view.counts;
            counts.refunded_orders += 1;
            counts.refunded_tickets += tickets;
            person.refunded_tickets += tickets;
            // A readmission cannot return the seats, so it returns the turn.
            if let Some(place) = place {
                person.add_place(place);
            }
        }
        self.exclusions.people.insert(id.key(), &person);
    }

    fn refunds_of_person(&self, id: PersonId) -> Vec<OrderRefund> {
        let paid = self.order_views_in_tour(id.exclusion.tour, id.user).filter(|it| it.state == OrderState::Completed);
        let refunds = paid.map(|order| OrderRefund {
            order: order.order,
            line_ids: self.passes_by_use(order).unused,
            place: self.ticket_of_order(order),
        });
        refunds.filter(|refund| !refund.line_ids.is_empty()).collect()
    }
}
