//! `SetTransferDeadline`, and the reminder that precedes a transfer's deadline.

use crate::group_state::Events;
use crate::shard::Shard;
use crate::shard::deadlines::Due;
use crate::{Event, Millis, OrderId, OrderState, Outcome, Refusal, SetTransferDeadline, Timestamp};

const HOUR: u64 = 60 * 60 * 1_000;
/// The reminder is due halfway to the deadline, but at most this long before it.
const REMINDER_LEAD_MAX: u64 = 48 * HOUR;
/// A reminder with less notice than this is not sent, because a bank could not act on it.
const REMINDER_LEAD_MIN: u64 = 12 * HOUR;

impl Shard {
    pub(crate) fn set_transfer_deadline(
        &mut self,
        args: &SetTransferDeadline,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        let id = args.order;
        let order = self.order(args.order)?;
        if order.state != OrderState::PendingPayment || !self.transactions.of(id).is_some_and(|it| it.awaits_transfer) {
            return Err(Refusal::WrongOrderState { state: order.state });
        }

        let showtime = order.showtime;
        let hold = order.hold;
        let pay_by = args.pay_by.max(self.state.now);
        if pay_by != order.pay_by {
            self.move_transfer_deadline(id, pay_by);
            events.push(showtime, Event::TransferDeadlineChanged { order: id, hold, pay_by });
        }
        Ok(Outcome::Ordered { order: Box::new(self.order_mut(id).clone()) })
    }

    /// Moves the deadline of a pending order, its hold and its reminder.
    pub(crate) fn move_transfer_deadline(&mut self, id: OrderId, pay_by: Timestamp) {
        let before = self.order_mut(id).pay_by;
        self.deadlines.replace(Some(before), Some(pay_by), Due::Order(id));
        self.set_expiry(Due::Order(id), pay_by, Millis(0));
        self.schedule_transfer_reminder(id, pay_by);
    }

    pub(in crate::shard) fn schedule_transfer_reminder(&mut self, id: OrderId, pay_by: Timestamp) {
        if !self.state.rules().reminds_of_transfers {
            return;
        }
        let lead = ((pay_by - self.state.now).0 / 2).min(REMINDER_LEAD_MAX);
        let at = (lead >= REMINDER_LEAD_MIN).then(|| Timestamp(pay_by.0 - lead));
        let before = self.transactions.reminders.remove(id.counter());
        at.into_iter().for_each(|at| self.transactions.reminders.insert(id.counter(), at));
        self.deadlines.replace(before, at, Due::TransferReminder(id));
    }

    /// Emits the reminder if the order is still unpaid. The caller has already removed the deadline.
    pub(crate) fn remind_of_transfer(&mut self, id: OrderId, events: &mut Events) {
        self.transactions.reminders.remove(id.counter());
        let is_waiting = |it: &&crate::OrderView| it.state == OrderState::PendingPayment && it.pay_by > self.state.now;
        if let Some(order) = self.orders.get(id.counter()).filter(is_waiting) {
            events.push(order.showtime, Event::TransferReminderDue { order: id, pay_by: order.pay_by });
        }
    }
}
