//! `NoteTransaction`, `SwapMemo`, `NoteWithdrawal`, `TakeLook`: record provider data other than outcomes, and
//! coordinate status polling. None of them changes an order.

use super::record_payment::check_amount;
use crate::group_state::check_text;
use crate::shard::Shard;
use crate::shard::transactions::{check_memo, transacted};
use crate::{
    NoteTransaction, NoteWithdrawal, OrderId, Outcome, PaymentId, REFERENCE_LEN_MAX, Refusal, SwapMemo, TakeLook,
    Transaction, TransactionKind as Kind, TransactionState as State, URL_LEN_MAX,
};

impl Shard {
    pub(crate) fn note_transaction(&mut self, ask: &NoteTransaction) -> Result<Outcome, Refusal> {
        check_text("reference", &ask.reference, 0, REFERENCE_LEN_MAX)?;
        check_text("charge", &ask.charge, 0, REFERENCE_LEN_MAX)?;
        check_text("url", &ask.url, 0, URL_LEN_MAX)?;
        if matches!(ask.state, Some(State::Done | State::Failed)) {
            return Err(Refusal::out_of_bounds("state", "an outcome is recorded, not noted"));
        }
        let mut noted = self.transaction(ask.order, ask.id)?.clone();
        let is_live = noted.is_under_way() && self.pending_kind(ask.order, ask.id) == Some(noted.kind);
        if noted.reference != ask.reference && !(is_live && noted.reference.is_empty()) {
            return Ok(transacted(noted));
        }

        noted.reference.clone_from(&ask.reference);
        for (known, reported) in [(&mut noted.charge, &ask.charge), (&mut noted.url, &ask.url)] {
            if known.is_empty() {
                known.clone_from(reported);
            }
        }
        if is_live {
            if ask.look_at.is_some() {
                self.transactions.set_next_poll(ask.order, noted.kind, ask.look_at);
            }
            let may_end = noted.kind == Kind::Payment || noted.reference.is_empty();
            noted.state = ask.state.filter(|&state| state != State::Ended || may_end).unwrap_or(noted.state);
            if noted.state == State::Ended {
                self.end_payment(ask.order, ask.id);
            }
        }
        Ok(transacted(self.put_transaction(ask.order, noted)))
    }

    pub(crate) fn swap_memo(&mut self, ask: &SwapMemo) -> Result<Outcome, Refusal> {
        check_memo(self.state.rules(), &ask.to)?;
        let known = self.transaction(ask.order, ask.id)?.clone();
        if known.memo != ask.from {
            return Ok(transacted(known));
        }
        Ok(transacted(self.put_transaction(ask.order, Transaction { memo: ask.to.clone(), ..known })))
    }

    pub(crate) fn note_withdrawal(&mut self, ask: &NoteWithdrawal) -> Result<Outcome, Refusal> {
        check_text("reference", &ask.reference, 1, REFERENCE_LEN_MAX)?;
        check_amount(ask.amount, 1)?;
        if matches!(ask.kind, Kind::Payment | Kind::Refund) || matches!(ask.state, State::Open | State::Failed) {
            return Err(Refusal::out_of_bounds("kind", "it is no withdrawal"));
        }
        let (way, now) = (&self.transaction(ask.order, ask.of)?.way, self.state.now);
        let mut noted = match self.transactions.get(ask.order, ask.id) {
            Some(known) if known.kind != ask.kind => return Err(Refusal::PaymentIdReused),
            Some(known) => known.clone(),
            None => Transaction {
                of: Some(ask.of),
                moved_at: Some(now),
                reference: ask.reference.clone(),
                ..Transaction::new(ask.id, ask.kind, way, ask.amount, now)
            },
        };
        self.check_transaction_limit(ask.order, ask.id)?;

        if noted.is_under_way() || noted.state == State::Done && ask.state == State::Ended {
            noted.state = ask.state;
            noted.returned_at = (ask.state == State::Ended).then_some(now);
        }
        Ok(transacted(self.put_transaction(ask.order, noted)))
    }

    pub(crate) fn take_look(&mut self, ask: &TakeLook) -> Result<Outcome, Refusal> {
        self.order(ask.order)?;
        let kind = self.pending_kind(ask.order, ask.id).ok_or(Refusal::InUse)?;
        if self.transactions.next_poll(ask.order.counter(), kind).is_some_and(|at| at > self.state.now) {
            return Err(Refusal::InUse);
        }

        self.transactions.set_next_poll(ask.order, kind, Some(ask.until));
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
