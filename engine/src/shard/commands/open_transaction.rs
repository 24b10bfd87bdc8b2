//! `OpenPayment`, `OpenRefund`: store a transaction before the request is sent to the provider.

use super::record_payment::check_amount;
use crate::shard::Shard;
use crate::shard::transactions::{check_payment_method, transacted};
use crate::{BeginPayment, OpenPayment, OpenRefund, Outcome, Refusal, Transaction, TransactionKind};

impl Shard {
    pub(crate) fn open_payment(&mut self, ask: &OpenPayment) -> Result<Outcome, Refusal> {
        check_payment_method(&ask.way)?;
        let (order, payment) = (ask.order, ask.payment);
        let found = self.order_of(order, ask.user)?;
        let (total, is_recorded) = (found.total, self.known_payment(found, payment).is_some());
        let known = self.transactions.get(order, payment).cloned();
        if let Some(known) = known.as_ref().filter(|_| !is_recorded) {
            if known.kind != TransactionKind::Payment {
                return Err(Refusal::PaymentIdReused);
            }
            if !known.is_under_way() && !known.reference.is_empty() {
                return Ok(transacted(known.clone()));
            }
        }
        if let Some(recorded) = self.check_begin(&BeginPayment { order, user: ask.user, payment })? {
            return Ok(recorded);
        }
        self.check_transaction_limit(order, payment)?;

        self.mark_payment_pending(order, payment);
        let fresh = || Transaction::new(payment, TransactionKind::Payment, &ask.way, total, self.state.now);
        let open = known.filter(Transaction::is_under_way).unwrap_or_else(fresh);
        Ok(transacted(self.put_transaction(order, open)))
    }

    pub(crate) fn open_refund(&mut self, ask: &OpenRefund) -> Result<Outcome, Refusal> {
        check_payment_method(&ask.way)?;
        check_amount(ask.amount, 1)?;
        self.order(ask.order)?;
        match self.transactions.get(ask.order, ask.refund) {
            Some(known) if known.kind == TransactionKind::Refund => return Ok(transacted(known.clone())),
            Some(_) => return Err(Refusal::PaymentIdReused),
            None => {}
        }
        let planned = self.due_refunds.get(ask.order.counter());
        let planned = planned.filter(|it| it.refund == ask.refund && it.amount.currency == ask.amount.currency);
        let due = planned.map_or(0, |planned| planned.amount.amount);
        if ask.amount.amount > due {
            return Err(Refusal::MoreThanDue { due });
        }
        self.check_transaction_limit(ask.order, ask.refund)?;

        let open = Transaction::new(ask.refund, TransactionKind::Refund, &ask.way, ask.amount, self.state.now);
        Ok(transacted(self.put_transaction(ask.order, Transaction { of: ask.of, ..open })))
    }
}
