//! `NoteTransaction`, `CompareAndSwapMemo`, `NoteWithdrawal`, `AcquirePollLease`, `ParkRefund`: record provider data other than outcomes,
//! and coordinate status polling. None of them changes an order.

use super::poll_queues::PARKED;
use super::record_payment::check_amount;
use super::transactions::{check_memo, transacted};
use crate::group_state::Events;
use crate::protocol::validation::check_text;
use crate::shard::Shard;
use crate::{
    AcquirePollLease, CompareAndSwapMemo, Event, NoteTransaction, NoteWithdrawal, OrderId, Outcome, ParkRefund,
    PaymentId, REFERENCE_LEN_MAX, Refusal, Transaction, TransactionKind as Kind, TransactionState as State,
    URL_LEN_MAX,
};

impl Shard {
    pub(crate) fn note_transaction(&mut self, args: &NoteTransaction) -> Result<Outcome, Refusal> {
        check_text("reference", &args.reference, 0, REFERENCE_LEN_MAX)?;
        check_text("charge", &args.charge, 0, REFERENCE_LEN_MAX)?;
        check_text("url", &args.url, 0, URL_LEN_MAX)?;
        if matches!(args.state, Some(State::Done | State::Failed)) {
            return Err(Refusal::out_of_bounds("state", "an outcome is recorded, not noted"));
        }
        let mut noted = self.transaction(args.order, args.id)?.clone();
        let is_live = noted.is_under_way() && self.pending_kind(args.order, args.id) == Some(noted.kind);
        if noted.reference != args.reference && !(is_live && noted.reference.is_empty()) {
            return Ok(transacted(noted));
        }

        noted.reference.clone_from(&args.reference);
        for (known, reported) in [(&mut noted.charge, &args.charge), (&mut noted.url, &args.url)] {
            if known.is_empty() {
                known.clone_from(reported);
            }
        }
        if is_live {
            if args.poll_at.is_some() {
                self.schedule_poll(args.order, noted.kind, args.poll_at);
            }
            let may_end = noted.kind == Kind::Payment || noted.reference.is_empty();
            noted.state = args.state.filter(|&state| state != State::Ended || may_end).unwrap_or(noted.state);
            if noted.state == State::Ended {
                self.end_payment(args.order, args.id);
            }
        }
        Ok(transacted(self.put_transaction(args.order, noted)))
    }

    pub(crate) fn swap_memo(&mut self, args: &CompareAndSwapMemo) -> Result<Outcome, Refusal> {
        check_memo(self.state.rules(), &args.to)?;
        let known = self.transaction(args.order, args.id)?.clone();
        if known.memo != args.from {
            return Ok(transacted(known));
        }
        Ok(transacted(self.put_transaction(args.order, Transaction { memo: args.to.clone(), ..known })))
    }

    pub(crate) fn note_withdrawal(&mut self, args: &NoteWithdrawal, events: &mut Events) -> Result<Outcome, Refusal> {
        check_text("reference", &args.reference, 1, REFERENCE_LEN_MAX)?;
        check_amount(args.amount, 1)?;
        if matches!(args.kind, Kind::Payment | Kind::Refund) || matches!(args.state, State::Open | State::Failed) {
            return Err(Refusal::out_of_bounds("kind", "it is no withdrawal"));
        }
        let payment_method = &self.transaction(args.order, args.of)?.payment_method;
        let now = self.state.now;
        let mut noted = match self.transactions.get(args.order, args.id) {
            Some(known) if known.kind != args.kind => return Err(Refusal::PaymentIdReused),
            Some(known) => known.clone(),
            None => Transaction {
                of: Some(args.of),
                moved_at: Some(now),
                reference: args.reference.clone(),
                ..Transaction::new(args.id, args.kind, payment_method, args.amount, now)
            },
        };
        self.check_transaction_limit(args.order, args.id)?;

        let advances = noted.is_under_way() || noted.state == State::Done && args.state == State::Ended;
        if advances && noted.state != args.state {
            noted.state = args.state;
            noted.returned_at = (args.state == State::Ended).then_some(now);
            self.unpark_refund(args.order);
            if self.state.rules().reports_payment_problems {
                let order = args.order;
                let Transaction { id, kind, state, amount, .. } = &noted;
                let event = Event::WithdrawalNoted { order, id: *id, kind: *kind, state: *state, amount: *amount };
                events.push(self.order(order)?.showtime, event);
            }
        }
        Ok(transacted(self.put_transaction(args.order, noted)))
    }

    pub(crate) fn acquire_poll_lease(&mut self, args: &AcquirePollLease) -> Result<Outcome, Refusal> {
        self.order(args.order)?;
        let kind = self.pending_kind(args.order, args.id).ok_or(Refusal::InUse)?;
        if self.transactions.next_poll(args.order.counter(), kind).is_some_and(|at| at > self.state.now) {
            return Err(Refusal::InUse);
        }

        self.schedule_poll(args.order, kind, Some(args.until));
        Ok(Outcome::Done)
    }

    pub(crate) fn park_refund(&mut self, args: &ParkRefund) -> Result<Outcome, Refusal> {
        let view = self.money_view(self.order(args.order)?);
        if view.refund.is_none() || view.fingerprint() != args.seen {
            return Err(Refusal::InUse);
        }

        self.schedule_poll(args.order, Kind::Refund, Some(PARKED));
        Ok(Outcome::Done)
    }

    /// The transaction kind, if `id` is the order's pending payment or scheduled refund.
    fn pending_kind(&self, order: OrderId, id: PaymentId) -> Option<Kind> {
        if self.pending_payments.get(order.counter()).is_some_and(|begun| begun.payment == id) {
            return Some(Kind::Payment);
        }
        self.due_refunds.get(order.counter()).filter(|planned| planned.refund == id).map(|_| Kind::Refund)
    }
}
