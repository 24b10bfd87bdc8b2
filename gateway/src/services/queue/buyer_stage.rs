//! Where a buyer stands in a sale. Every page, banner and link asks [`BuyerState::stage`].

use crate::cache::Status;
use crate::services::context::buyer_state_cache::BuyerState;
use vestibule_engine::{HoldView, OrderState, OrderView, TicketState, TicketView, WaitlistEntry};

/// The most urgent of the things that a buyer has in a sale.
#[derive(Debug, Clone, Copy)]
pub(crate) enum BuyerStage<'a> {
    /// The waitlist holds seats for the buyer.
    Offered(&'a HoldView),
    /// The buyer has a hold that is not ordered yet.
    Basket(&'a HoldView),
    /// An order awaits its payment.
    Paying(&'a OrderView),
    /// The buyer has a ballot's valid invitation.
    Invited(&'a TicketView),
    /// The buyer is admitted, and has chosen nothing.
    Choosing(&'a TicketView),
    Called(&'a TicketView),
    Queued(&'a TicketView),
    Waitlisted(&'a WaitlistEntry),
    /// The buyer's last turn ran out, and bought nothing.
    Missed,
    /// The buyer has tickets, and nothing in progress.
    Ticketed,
    Outside,
}

/// Whether a ticket is waiting or has just been called.
pub(crate) fn is_in_queue(ticket: &TicketView) -> bool {
    matches!(ticket.state, TicketState::Prequeue | TicketState::Waiting | TicketState::Called)
}

impl BuyerState {
    /// Where the buyer stands. A place in a closed queue does not count, nor does an uninvited entry in a ballot,
    /// which has its own page and informs its entrants by email.
    pub(crate) fn stage(&self, status: &Status) -> BuyerStage<'_> {
        if let Some((_, hold)) = self.offer() {
            return BuyerStage::Offered(hold);
        }
        if let Some(hold) = self.basket() {
            return BuyerStage::Basket(hold);
        }
        let has_turns = status.has_live_turns() && status.ballot().is_none();
        let ticket = if has_turns { self.ticket.as_ref() } else { None };
        let is_of_ticket = |order: &OrderView| ticket.is_some_and(|it| order.ticket == Some(it.number));
        let turn = ticket.and_then(|ticket| match ticket.state {
            TicketState::Prequeue | TicketState::Waiting => Some(BuyerStage::Queued(ticket)),
            TicketState::Called => Some(BuyerStage::Called(ticket)),
            TicketState::Shopping => Some(BuyerStage::Choosing(ticket)),
            TicketState::Expired | TicketState::Done | TicketState::Left | TicketState::Closed => None,
        });
        // A buyer whose bank transfer is under way may have joined the queue again, which is more urgent.
        if let Some(order) = self.unpaid_order()
            && (turn.is_none() || is_of_ticket(order))
        {
            return BuyerStage::Paying(order);
        }
        if let Some(ticket) = &self.ticket
            && matches!(ticket.state, TicketState::Called | TicketState::Shopping)
            && status.is_sold_by_ballot(ticket.queue)
        {
            return BuyerStage::Invited(ticket);
        }
        if let Some(turn) = turn {
            return turn;
        }
        if let Some(entry) = self.entry.as_deref().filter(|entry| entry.view.hold.is_none()) {
            return BuyerStage::Waitlisted(entry);
        }
        if has_turns && self.expired_ticket().is_some() {
            return BuyerStage::Missed;
        }
        if self.paid_orders().next().is_some() { BuyerStage::Ticketed } else { BuyerStage::Outside }
    }

    /// The waitlist entry with its hold, if the entry has an offer that is not ordered yet.
    pub(crate) fn offer(&self) -> Option<(&WaitlistEntry, &HoldView)> {
        let entry = self.entry.as_deref()?;
        Some((entry, self.holds.iter().find(|hold| Some(hold.hold) == entry.view.hold && hold.order.is_none())?))
    }

    /// The hold that was not ordered yet. A waitlist offer takes precedence.
    pub(crate) fn basket(&self) -> Option<&HoldView> {
        self.offer().map(|(_, hold)| hold).or_else(|| self.holds.iter().rfind(|hold| hold.order.is_none()))
    }

    /// The queue ticket, while it waits or is called.
    pub(crate) fn queued_ticket(&self) -> Option<&TicketView> {
        self.ticket.as_ref().filter(|ticket| is_in_queue(ticket))
    }

    /// The queue ticket, while it lets the buyer choose seats.
    pub(crate) fn admitted_ticket(&self) -> Option<&TicketView> {
        self.ticket.as_ref().filter(|ticket| ticket.state == TicketState::Shopping)
    }

    /// The queue ticket, if its time ran out and it bought nothing.
    pub(crate) fn expired_ticket(&self) -> Option<&TicketView> {
        let ticket = self.ticket.as_ref().filter(|ticket| ticket.state == TicketState::Expired)?;
        let is_live = |order: &OrderView| matches!(order.state, OrderState::Completed | OrderState::PendingPayment);
        let has_bought = self.orders.iter().any(|order| order.ticket == Some(ticket.number) && is_live(order));
        (!has_bought).then_some(ticket)
    }

    /// The unpaid order with the earliest deadline.
    pub(crate) fn unpaid_order(&self) -> Option<&OrderView> {
        self.orders.iter().filter(|order| order.state == OrderState::PendingPayment).min_by_key(|order| order.pay_by)
    }

    pub(crate) fn paid_orders(&self) -> impl Iterator<Item = &OrderView> {
        self.orders.iter().filter(|order| order.state == OrderState::Completed)
    }

    /// Whether the buyer is still waiting in the queue, choosing seats, checking out or paying.
    pub(crate) fn is_in_progress(&self) -> bool {
        self.queued_ticket().is_some() || self.admitted_ticket().is_some() || !self.holds.is_empty()
    }
}
