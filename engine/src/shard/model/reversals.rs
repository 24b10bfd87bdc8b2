//! Model of counter-entries.

use super::Model;
use super::holds::ModelHold;
use super::money::{OLDER, has_refund_due, money_kept, store_bounced_refund};
use super::validation::{bounds, check_text_len};
use crate::*;

impl Model {
    pub(super) fn reverse_entry(&mut self, args: &ReverseEntry, is_recall: bool) -> Result<Outcome, Refusal> {
        check_text_len("memo", &args.memo, 0, 200)?;
        let entry = self.require_transaction(args.order, args.id)?;
        if entry.is_reversed() {
            let order = self.orders[self.order_index(args.order)?].clone();
            return Ok(Outcome::PaymentKnown { payment: entry.id, order: Box::new(order) });
        }
        if !entry.is_manual() {
            return Err(bounds("id", "only a bank transfer or a manual refund can be reversed"));
        }
        self.reverse_transaction(args, is_recall)
    }

    pub(super) fn reverse_transaction(&mut self, args: &ReverseEntry, is_recall: bool) -> Result<Outcome, Refusal> {
        let entry = self.require_transaction(args.order, args.id)?;
        let index = self.order_index(args.order)?;
        let before = self.orders[index].clone();
        let Transaction { id, kind, amount, .. } = entry.clone();
        let is_refund = kind == TransactionKind::Refund;
        let older = self.older_payments.iter().filter(|(of, _)| *of == args.order).map(|(_, payment)| payment);
        let recorded = before.payments.iter().chain(older).find(|it| it.payment == id);
        let fits =
            |it: &PaymentView| (it.outcome, it.refund, it.amount) == (PaymentOutcome::Succeeded, is_refund, amount);
        if entry.state != TransactionState::Done || !recorded.is_some_and(fits) {
            return Err(bounds("id", "only a bank transfer or a manual refund can be reversed"));
        }
        self.emit_for(before.showtime, Event::EntryReversed { order: args.order, id, kind, amount });
        let foreign = before.foreign.iter().position(|it| it.captured.currency == amount.currency);
        let mut taken = amount.amount;
        let is_backdated = entry.moved_at.is_some_and(|at| at < entry.begun_at);
        let is_tender = [BY_CASH, BY_TERMINAL].contains(&entry.payment_method.as_str());
        let is_correction = Rules::at(self.level).dates_movements
            && (entry.payment_method == BY_TRANSFER && !is_recall || is_tender && is_backdated);
        if !is_refund {
            if let Some(open) = self.submitted_refund(args.order) {
                return Err(Refusal::PaymentInProgress { payment: open.id, begun_at: open.begun_at });
            }
            let own = ForeignMoney { captured: before.captured, refunded: before.refunded };
            let money = foreign.map_or(&own, |foreign| &before.foreign[foreign]);
            let held = money.captured.amount - money.refunded.amount;
            taken = taken.min(held);
            *self.books.shortfalls.entry(args.order).or_default() += amount.amount - taken;
            if held < amount.amount && (!is_recall || foreign.is_some()) {
                return Err(Refusal::MoreThanDue { due: held });
            }
            if foreign.is_none() && before.refund_due.amount < taken {
                let documents = self.receipts.issued.len();
                self.withdraw_purchase(index, args.pay_by.max(self.now));
                if let Some(credit_note) = self.receipts.issued.get(documents)
                    && is_correction
                {
                    let sold_at = self.last_payment_at(args.order);
                    self.books.paid_at.insert(credit_note.number.clone(), sold_at);
                }
            }
        }

        if is_refund {
            self.reverse_payout(args.order, id);
        }
        let was_canceled = self.payment_history[&args.order].was_canceled;
        let order = &mut self.orders[index];
        match (foreign, is_refund) {
            (Some(foreign), true) => order.foreign[foreign].refunded.amount -= amount.amount,
            (Some(foreign), false) => order.foreign[foreign].captured.amount -= amount.amount,
            (None, true) => order.refunded.amount -= amount.amount,
            (None, false) => order.captured.amount -= taken,
        }
        if foreign.is_none() {
            order.refund_due.amount += if is_refund { amount.amount } else { -taken };
        }
        order.foreign.retain(|foreign| foreign.captured.amount != 0);
        let slot = order.payments.iter().position(|it| it.payment == id).unwrap_or(OLDER);
        let failed =
            PaymentView { payment: id, outcome: PaymentOutcome::Failed, amount, at: self.now, refund: is_refund };
        store_bounced_refund(order, &mut self.older_payments, slot, failed);
        order.state = match order.state {
            OrderState::PendingPayment | OrderState::Completed => order.state,
            _ if has_refund_due(order) => OrderState::RefundDue,
            _ if order.refunded.amount > 0 || order.places == Places::default() => OrderState::Refunded,
            _ if was_canceled => OrderState::Canceled,
            _ => OrderState::Expired,
        };
        if is_refund {
            self.offset_shortfall(index, amount);
        }
        let returned_at = if is_correction { entry.moved_at } else { Some(self.now) };
        let memo = self.free_text_to_store(args.order, &args.memo);
        self.store(args.order, Transaction { state: TransactionState::Ended, returned_at, memo, ..entry })?;
        self.plan_refund(args.order, None);
        self.report_if_refunded(index, before.state);
        Ok(Outcome::Ordered { order: Box::new(self.orders[index].clone()) })
    }

    /// The earliest time at which the order's sale can count.
    pub(super) fn last_payment_at(&self, order: OrderId) -> Timestamp {
        if !Rules::at(self.level).dates_movements {
            return Timestamp(0);
        }
        let all = self.payment_history.get(&order).into_iter().flat_map(|it| &it.transactions);
        let paid = all.filter(|it| (it.kind, it.state) == (TransactionKind::Payment, TransactionState::Done));
        paid.filter_map(|it| it.moved_at).max().unwrap_or(Timestamp(0))
    }

    fn withdraw_purchase(&mut self, index: usize, pay_by: Timestamp) {
        let before = self.orders[index].clone();
        let OrderView { order, hold, showtime, user, total, .. } = before.clone();
        let places = before.places.clone();
        let held = before.captured.amount - before.refunded.amount;

        let mut lines = self.lines(&before);
        lines.retain(|it| it.state != LineState::Void);
        let valid = lines.iter().filter(|it| it.state == LineState::Valid);
        self.issue_credit_note(
            order,
            money_kept(&before),
            &valid.map(|it| (it.line_id, it.price.amount)).collect::<Vec<_>>(),
        );
        self.orders[index].refund_due.amount = held;
        let is_whole = lines.iter().map(|it| it.price.amount).sum::<i64>() == total.amount
            && held - before.refund_due.amount == total.amount;
        if !is_whole {
            self.fix_prices(&before);
        }
        self.orders[index].total.amount = money_kept(&before);
        self.orders[index].state = OrderState::PendingPayment;
        self.orders[index].ticket = None;
        let again = ModelHold {
            showtime,
            user,
            ticket: None,
            places: places.clone(),
            channel: before.channel.clone(),
            held_at: self.now,
            expires_at: pay_by,
            order: Some(order),
        };
        self.holds.insert(hold, again);
        self.past_holders.remove(&hold);
        self.payment_history.entry(before.order).or_default().awaits_transfer = true;
        self.move_transfer_deadline(index, pay_by);
        self.emit_for(
            showtime,
            Event::SeatsReleased { places: places.clone(), reason: "the payment was reversed".into() },
        );
        self.emit_for(showtime, Event::SeatsHeld { hold, user, places: places.clone(), expires_at: pay_by });
        self.emit_for(showtime, Event::OrderReopened { order: before.order, hold, places, pay_by });
        self.tell_recipients(&before, |transfer| Event::TransferredPassVoided { order: before.order, transfer });
    }
}
