//! `CancelShowtime`, and the steps in which the group then pays everybody back.
//!
//! How far it has come is part of the state, and the next step is a deadline. So no crash stops it half-way, and no step
//! takes long, however many orders there are.

use crate::group_state::{Events, check_typed};
use crate::shard::Shard;
use crate::shard::deadlines::Due;
use crate::shard::showtime::Showtime;
use crate::{
    CancelOrder, CancelShowtime, Cancellation, CloseQueue, Event, Millis, OrderPart, OrderState, Outcome, RefundPart,
    Refusal, ShowtimeId, Timestamp,
};
use serde::{Deserialize, Serialize};

/// The time between two steps.
const STEP_PAUSE: Millis = Millis(20);

/// A showtime that was called off, and how far its orders are dealt with.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct CalledOff {
    pub(crate) cancellation: Cancellation,
    /// So many orders, from the first on, are still to be dealt with. The newest come first: they may be about to be paid.
    pub(crate) left: u64,
    /// When the next step is due, if any are left.
    pub(crate) step_at: Timestamp,
}

impl Showtime {
    /// When more of its orders are paid back.
    pub(crate) fn repayment_due(&self) -> Option<Timestamp> {
        self.called_off.as_ref().filter(|called_off| called_off.left > 0).map(|called_off| called_off.step_at)
    }

    /// Refuses what a showtime that was called off cannot do.
    pub(crate) fn must_take_place(&self) -> Result<(), Refusal> {
        if self.called_off.as_ref().is_some() { Err(Refusal::ShowtimeCanceled) } else { Ok(()) }
    }
}

impl Shard {
    pub(crate) fn cancel_showtime(&mut self, ask: &CancelShowtime, events: &mut Events) -> Result<Outcome, Refusal> {
        check_typed(self.state.rules(), "reason", &ask.reason, 1, 200)?;
        let (id, now) = (ask.showtime, self.state.now);
        if self.showtime(id)?.called_off.as_ref().is_some() {
            return Ok(Outcome::Done);
        }

        self.close_queue(&CloseQueue { showtime: id }, events)?;
        let cancellation = Cancellation { at: now, reason: ask.reason.clone() };
        let left = self.showtimes[&id].orders.len() as u64;
        self.plan_repayment(id, CalledOff { cancellation, left, step_at: now });
        events.push(id, Event::ShowtimeCanceled { reason: ask.reason.clone() });
        Ok(Outcome::Done)
    }

    /// Deals with the next orders of a showtime that was called off. The deadline is already removed.
    pub(crate) fn repay(&mut self, id: ShowtimeId, events: &mut Events) {
        let showtime = &self.showtimes[&id];
        let called_off = showtime.called_off.as_ref().expect("only what was called off is repaid").clone();
        let left = called_off.left.saturating_sub(self.state.bounds.repaid_per_step);
        let counters = showtime.orders[left as usize..called_off.left as usize].to_vec();
        for counter in counters.into_iter().rev() {
            let found = self.orders.get(counter).expect("a showtime lists orders that exist");
            let (order, user) = (found.order, found.user);
            let done = match found.state {
                OrderState::PendingPayment => self.cancel_order(&CancelOrder { order, user }, events),
                OrderState::Completed => {
                    let reason = called_off.cancellation.reason.clone();
                    self.refund_part(&RefundPart { order, part: OrderPart::Whole, keeps_places: false, reason }, events)
                }
                OrderState::Canceled | OrderState::Expired | OrderState::RefundDue | OrderState::Refunded => continue,
            };
            done.expect("nothing refuses an order in this state");
            events.push(id, Event::BuyerInformed { order, news: crate::News::CalledOff });
        }
        self.plan_repayment(id, CalledOff { left, step_at: self.state.now + STEP_PAUSE, ..called_off });
    }

    fn plan_repayment(&mut self, id: ShowtimeId, called_off: CalledOff) {
        let showtime = self.showtime_mut(id);
        showtime.called_off.set(Some(called_off));
        let due = showtime.repayment_due();
        self.deadlines.replace(None, due, Due::Repayment(id));
    }

    /// Checks that nothing is sold any more where a cancellation has come by.
    pub(crate) fn audit_cancellation(&self, showtime: &Showtime) -> Result<(), String> {
        let Some(called_off) = showtime.called_off.as_ref() else { return Ok(()) };
        let done = usize::try_from(called_off.left).ok().and_then(|left| showtime.orders.get(left..));
        let mut done = done.ok_or("more orders are to be paid back than there are")?.iter();
        let is_live =
            |order: &crate::OrderView| matches!(order.state, OrderState::PendingPayment | OrderState::Completed);
        if done.any(|&counter| self.orders.get(counter).is_some_and(is_live)) {
            return Err("an order has outlived the cancellation of its showtime".into());
        }
        if showtime.line.head.state != crate::QueueState::Closed {
            return Err("a showtime that was called off is on sale".into());
        }
        check_typed(self.state.rules(), "reason", &called_off.cancellation.reason, 1, 200).map_err(|it| it.to_string())
    }
}
