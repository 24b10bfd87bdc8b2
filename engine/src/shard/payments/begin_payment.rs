//! `BeginPayment`, `GiveUpPayment`: an order is charged once, even if two payments begin at the same time.

use crate::shard::Shard;
use crate::{
    BeginPayment, GiveUpPayment, OrderId, OrderState, Outcome, PaymentId, Refusal, Timestamp, Transaction,
    TransactionKind, TransactionState,
};
use serde::{Deserialize, Serialize};

/// A payment in progress. It is tracked until its result is known, even if its order has ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct PaymentUnderWay {
    pub(crate) payment: PaymentId,
    pub(crate) begun_at: Timestamp,
}

impl Shard {
    pub(crate) fn begin_payment(&mut self, args: &BeginPayment) -> Result<Outcome, Refusal> {
        if let Some(recorded) = self.check_begin(args)? {
            return Ok(recorded);
        }

        self.mark_payment_pending(args.order, args.payment);
        Ok(Outcome::Done)
    }

    /// Refuses a payment that cannot begin. Returns the outcome if the payment is already recorded.
    pub(in crate::shard) fn check_begin(&self, args: &BeginPayment) -> Result<Option<Outcome>, Refusal> {
        let order = self.order_of(args.order, args.user)?;
        match self.known_payment(order, args.payment) {
            Some((_, known)) if known.refund => return Err(Refusal::PaymentIdReused),
            Some(_) => {
                return Ok(Some(Outcome::PaymentKnown { payment: args.payment, order: Box::new(order.clone()) }));
            }
            None => {}
        }
        if order.state != OrderState::PendingPayment {
            return Err(Refusal::WrongOrderState { state: order.state });
        }
        if let Some(&PaymentUnderWay { payment, begun_at }) = self.pending_payments.get(args.order.counter())
            && payment != args.payment
        {
            return Err(Refusal::PaymentInProgress { payment, begun_at });
        }
        // A payment that is under way may already have been charged, so it can be repeated.
        if self.pending_payments.get(args.order.counter()).is_none() {
            self.require_not_withheld(order.showtime, &order.places)?;
        }
        Ok(None)
    }

    pub(in crate::shard) fn mark_payment_pending(&mut self, order: OrderId, payment: PaymentId) {
        // A repeated command means a new request to the provider, so reset the start time.
        self.pending_payments.remove(order.counter());
        self.pending_payments.insert(order.counter(), PaymentUnderWay { payment, begun_at: self.state.now });
        self.index_poll(order, false);
    }

    pub(crate) fn give_up_payment(&mut self, args: &GiveUpPayment) -> Result<Outcome, Refusal> {
        self.order(args.order)?;
        let known = self.transactions.get(args.order, args.payment);
        if let Some(open) = known.filter(|it| it.kind == TransactionKind::Payment && it.is_under_way()).cloned() {
            if !open.reference.is_empty() {
                return Ok(Outcome::Done);
            }
            self.put_transaction(args.order, Transaction { state: TransactionState::Ended, ..open });
        }
        self.end_payment(args.order, args.payment);
        Ok(Outcome::Done)
    }

    /// Stops tracking a payment once its result is known. The payment need not have been begun.
    pub(crate) fn end_payment(&mut self, order: OrderId, payment: PaymentId) {
        if self.pending_payments.get(order.counter()).is_some_and(|begun| begun.payment == payment) {
            self.pending_payments.remove(order.counter());
            self.schedule_poll(order, TransactionKind::Payment, None);
        }
    }
}
