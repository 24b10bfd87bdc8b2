//! `VoidSale` for a reservation that was paid at the counter: the payment is reversed, and the reservation stays.

use super::{NewEntry, negated};
use crate::group_state::Events;
use crate::shard::Shard;
use crate::{
    CounterEntry, CounterEntryKind, CounterRefusal, LineId, OrderId, OrderState, OrderView, Outcome, Refusal,
    ReverseEntry, VOID_PERIOD, VoidSale,
};

impl Shard {
    /// The order's last counter entry, if that is the payment of a reservation and the rules can void it.
    pub(super) fn last_payment_entry(&self, id: OrderId) -> Option<&CounterEntry> {
        if !self.state.rules().voids_counter_payments {
            return None;
        }
        self.counter.entries_of(id).last().filter(|it| it.kind == CounterEntryKind::Sale && it.tickets == 0)
    }

    /// Checks that nothing has happened to the order since the payment.
    pub(super) fn check_payment_void(&self, order: &OrderView, payment: &CounterEntry) -> Result<(), Refusal> {
        if order.state == OrderState::Completed {
            let line_ids: Vec<LineId> = self.line_prices(order).iter().map(|line| line.0).collect();
            self.check_unused(order, &line_ids)?;
        }
        if self.state.now >= payment.at + VOID_PERIOD {
            return Err(CounterRefusal::VoidPeriodOver.into());
        }
        let is_last = order.payments.last().is_some_and(|it| it.payment == payment.payment);
        if !is_last || order.refund_due.amount > 0 || !order.foreign.is_empty() {
            return Err(CounterRefusal::OrderChanged.into());
        }
        self.check_entry_limit(order.order)
    }

    pub(super) fn void_payment(
        &mut self,
        args: &VoidSale,
        entry: &CounterEntry,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        let order = self.order(args.order)?;
        self.check_payment_void(order, entry)?;
        let payment = entry.payment;
        let reversal = ReverseEntry { order: args.order, id: payment, memo: String::new(), pay_by: order.pay_by };

        // Only this first step can still be refused. As after a recall, a shortfall that the payment settled is owed again.
        self.reverse_transaction(&reversal, true, events)?;
        let kind = CounterEntryKind::Void;
        let amount = negated(entry.amount);
        self.append_entry(
            args.order,
            NewEntry { clerk: args.clerk, kind, method: entry.method, amount, tickets: 0, payment },
        );
        Ok(self.ordered(args.order))
    }
}
