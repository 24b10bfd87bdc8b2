//! Bank transfers and manual refunds, which involve no payment provider: `OfferTransfer`, `AwaitTransfer`,
//! `AwaitTransferUntil`, `RecordTransfer`, `RecordOwnRefund`.
//!
//! A sale's transfer terms allow up to 90 days, and may set a last date. Choosing a transfer moves the order's deadline
//! accordingly and frees the buyer's slot in the queue.
//!
//! Partial payments count as owed until they add up to the price, and any excess stays owed. A partial payment
//! therefore emits `payments.refund.due`, which no later event retracts.
//!
//! The engine keeps the id of each bank statement line, so that it is booked once. A line with the amount of a manually
//! confirmed transfer counts as that transfer, unless `BookSeparateTransfer` books it.
//!
//! Transfers, and payments whose account cannot refund, stay due until staff record a manual refund. That is refused
//! while a provider has accepted the refund, and for a day while the provider has not responded.

use super::begin_payment::PaymentUnderWay;
use super::record_payment::check_amount;
use super::transactions::{check_memo, check_payment_method};
use crate::group_state::Events;
use crate::protocol::validation::{check_text, check_transfer_terms};
use crate::shard::Shard;
use crate::{
    AwaitTransfer, AwaitTransferUntil, BY_TRANSFER, Event, Millis, OfferTransfer, OrderId, OrderState, Outcome,
    PaymentOutcome, REFERENCE_LEN_MAX, RecordOwnRefund, RecordPayment, RecordRefund, RecordTransfer, Refusal,
    Timestamp, Transaction, TransactionKind, TransactionState, TransferTerms, UserId,
};

/// How long a refund request without a provider response blocks a manual refund by the organisation.
const PROVIDER_REFUND_TIMEOUT: Millis = Millis(24 * 60 * 60 * 1_000);

/// Whether a statement line may stand for a transfer that staff recorded by hand.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Pairing {
    /// The first manual transfer of the same amount gets the line's reference, and no money is added.
    WithManualTransfer,
    Never,
}

fn succeeded(args: &RecordOwnRefund) -> RecordRefund {
    RecordRefund { order: args.order, refund: args.refund, outcome: PaymentOutcome::Succeeded, amount: args.amount }
}

impl Shard {
    pub(crate) fn offer_transfer(&mut self, args: &OfferTransfer, events: &mut Events) -> Result<Outcome, Refusal> {
        check_transfer_terms(args.terms)?;
        if self.showtime(args.showtime)?.transfer.get() != args.terms {
            self.showtime_mut(args.showtime).transfer.set(args.terms);
            events.push(args.showtime, Event::TransferOffered { terms: args.terms });
        }
        Ok(Outcome::Done)
    }

    pub(crate) fn await_transfer(&mut self, args: &AwaitTransfer, events: &mut Events) -> Result<Outcome, Refusal> {
        let now = self.state.now;
        self.begin_transfer(args.order, args.user, |terms| terms.deadline(now).min(args.latest), events)
    }

    pub(crate) fn await_transfer_until(
        &mut self,
        args: &AwaitTransferUntil,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        self.begin_transfer(args.order, args.user, |terms| terms.until.min(args.pay_by), events)
    }

    fn begin_transfer(
        &mut self,
        id: OrderId,
        user: UserId,
        deadline_under: impl FnOnce(TransferTerms) -> Timestamp,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        let order = self.order_of(id, user)?;
        let now = self.state.now;
        let is_pending = order.state == OrderState::PendingPayment;
        if is_pending && self.transactions.of(id).is_some_and(|history| history.awaits_transfer) {
            return Ok(Outcome::Ordered { order: Box::new(order.clone()) });
        }
        let terms = self.showtime(order.showtime)?.transfer.get();
        let deadline = terms.map(deadline_under).filter(|&deadline| deadline > now);
        let deadline = deadline.ok_or_else(|| Refusal::out_of_bounds("method", "this sale takes no transfers now"))?;
        if !is_pending {
            return Err(Refusal::WrongOrderState { state: order.state });
        }
        if let Some(&PaymentUnderWay { payment, begun_at }) = self.pending_payments.get(id.counter()) {
            return Err(Refusal::PaymentInProgress { payment, begun_at });
        }

        let showtime = order.showtime;
        let hold = order.hold;
        let ticket = self.ticket_of_order(order);
        let before = order.pay_by;
        let pay_by = deadline.max(before);
        self.move_transfer_deadline(id, pay_by);
        self.transactions.change(id, |history| history.awaits_transfer = true);
        events.push(showtime, Event::TransferAwaited { order: id, hold, pay_by });
        if let Some(ticket) = ticket {
            if self.may_buy_another_date(ticket) {
                self.showtime_mut(ticket.queue.showtime()).queue.mark_bought(ticket.number);
            } else if self.holds_of_ticket(ticket).all(|(_, hold)| hold.order.is_some()) {
                self.finish_admission(ticket.queue.showtime(), ticket.number, events);
            }
        }
        Ok(Outcome::Ordered { order: Box::new(self.order_mut(id).clone()) })
    }

    pub(crate) fn record_transfer(
        &mut self,
        args: &RecordTransfer,
        pairing: Pairing,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        check_amount(args.amount, 1)?;
        check_text("line", &args.line, 0, REFERENCE_LEN_MAX)?;
        check_memo(self.state.rules(), &args.memo)?;
        let id = args.order;
        let order = self.order(args.order)?;
        let known = |payment| Ok(Outcome::PaymentKnown { payment, order: Box::new(order.clone()) });
        let all = self.transactions.of(id).map_or(&[][..], |history| &history.transactions);
        let mut transfers =
            all.iter().filter(|it| it.kind == TransactionKind::Payment && it.payment_method == BY_TRANSFER);
        let has_line = !args.line.is_empty();
        if let Some(booked) = transfers
            .clone()
            .find(|it| it.id == args.payment || has_line && it.reference == args.line && !it.is_reversed())
        {
            return known(booked.id);
        }
        if !has_line && order.state == OrderState::Completed && self.shortfall(id).open == 0 {
            return Err(Refusal::WrongOrderState { state: order.state });
        }
        let is_begun = self.pending_payments.get(id.counter()).is_some_and(|begun| begun.payment == args.payment);
        if is_begun || self.known_payment(order, args.payment).is_some() || all.iter().any(|it| it.id == args.payment) {
            return Err(Refusal::PaymentIdReused);
        }
        let is_confirmed = |it: &&Transaction| it.state == TransactionState::Done && it.reference.is_empty();
        let may_pair = has_line && pairing == Pairing::WithManualTransfer;
        if let Some(confirmed) = transfers.find(|it| may_pair && is_confirmed(it) && it.amount == args.amount).cloned()
        {
            let outcome = known(confirmed.id);
            self.put_transaction(id, Transaction { reference: args.line.clone(), ..confirmed });
            return outcome;
        }
        self.check_transaction_limit(id, args.payment)?;

        let paid =
            RecordPayment { order: id, payment: args.payment, outcome: PaymentOutcome::Succeeded, amount: args.amount };
        // Money that a provider may already be refunding must not count towards the total.
        let outcome =
            self.book_payment(&paid, None, self.open_refund_of(id).is_none(), args.at.min(self.state.now), events)?;
        let booked = Transaction {
            state: TransactionState::Done,
            moved_at: Some(args.at.min(self.state.now)),
            reference: args.line.clone(),
            memo: self.free_text_to_store(id, &args.memo),
            ..Transaction::new(args.payment, TransactionKind::Payment, BY_TRANSFER, args.amount, self.state.now)
        };
        self.put_transaction(id, booked);
        Ok(outcome)
    }

    /// Refuses a manual refund while a provider may still pay the same money.
    pub(crate) fn check_no_provider_refund(&self, id: OrderId) -> Result<(), Refusal> {
        let blocks = |open: &&Transaction| {
            open.state == TransactionState::Pending || open.begun_at + PROVIDER_REFUND_TIMEOUT > self.state.now
        };
        match self.open_refund_of(id).filter(blocks) {
            Some(open) => Err(Refusal::PaymentInProgress { payment: open.id, begun_at: open.begun_at }),
            None => Ok(()),
        }
    }

    /// Validates a manual refund. Returns the reply if it is recorded already.
    pub(crate) fn check_own_refund(&self, args: &RecordOwnRefund) -> Result<Option<Outcome>, Refusal> {
        check_amount(args.amount, 1)?;
        check_payment_method(&args.payment_method)?;
        check_memo(self.state.rules(), &args.memo)?;
        let id = args.order;
        let order = self.order(args.order)?;
        let known = self.transactions.get(id, args.refund);
        if known.is_some_and(|it| {
            (it.kind, it.state, it.amount) == (TransactionKind::Refund, TransactionState::Done, args.amount)
        }) {
            return Ok(Some(Outcome::PaymentKnown { payment: args.refund, order: Box::new(order.clone()) }));
        }
        self.check_no_provider_refund(id)?;
        if known.is_some() || self.known_payment(order, args.refund).is_some() {
            return Err(Refusal::PaymentIdReused);
        }
        self.check_refund(&succeeded(args))?;
        self.check_transaction_limit(id, args.refund).map(|()| None)
    }

    pub(crate) fn record_own_refund(
        &mut self,
        args: &RecordOwnRefund,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        if let Some(known) = self.check_own_refund(args)? {
            return Ok(known);
        }

        let id = args.order;
        let now = self.state.now;
        let open = self.open_refund_of(args.order).cloned();
        if let Some(open) = open {
            self.put_transaction(id, Transaction { state: TransactionState::Ended, ..open });
            self.drop_planned_refund(id);
        }
        let outcome = self.record_refund(&succeeded(args), events)?;
        let booked = Transaction {
            state: TransactionState::Done,
            moved_at: Some(args.at.min(now)),
            memo: self.free_text_to_store(id, &args.memo),
            ..Transaction::new(args.refund, TransactionKind::Refund, &args.payment_method, args.amount, now)
        };
        self.put_transaction(id, booked);
        Ok(outcome)
    }
}
