//! `OpenPayment`, `OpenRefund`: store a transaction before the request is sent to the provider.

use super::record_payment::check_amount;
use super::transactions::{check_payment_method, transacted};
use crate::shard::Shard;
use crate::{BeginPayment, OpenPayment, OpenRefund, Outcome, Refusal, Transaction, TransactionKind};

impl Shard {
    pub(crate) fn open_payment(&mut self, args: &OpenPayment) -> Result<Outcome, Refusal> {
        check_payment_method(&args.payment_method)?;
        let order = args.order;
        let payment = args.payment;
        let found = self.order_of(order, args.user)?;
        let total = found.total;
        let is_recorded = self.known_payment(found, payment).is_some();
        let known = self.transactions.get(order, payment).cloned();
        if let Some(known) = &known
            && !is_recorded
        {
            if known.kind != TransactionKind::Payment {
                return Err(Refusal::PaymentIdReused);
            }
            if !known.is_under_way() && !known.reference.is_empty() {
                return Ok(transacted(known.clone()));
            }
        }
        if let Some(recorded) = self.check_begin(&BeginPayment { order, user: args.user, payment })? {
            return Ok(recorded);
        }
        self.check_transaction_limit(order, payment)?;

        self.mark_payment_pending(order, payment);
        let fresh = || Transaction::new(payment, TransactionKind::Payment, &args.payment_method, total, self.state.now);
        let open = known.filter(Transaction::is_under_way).unwrap_or_else(fresh);
        Ok(transacted(self.put_transaction(order, open)))
    }

    pub(crate) fn open_refund(&mut self, args: &OpenRefund) -> Result<Outcome, Refusal> {
        check_payment_method(&args.payment_method)?;
        check_amount(args.amount, 1)?;
        self.order(args.order)?;
        match self.transactions.get(args.order, args.refund) {
            Some(known) if known.kind == TransactionKind::Refund => return Ok(transacted(known.clone())),
            Some(_) => return Err(Refusal::PaymentIdReused),
            None => {}
        }
        let planned = self.due_refunds.get(args.order.counter());
        let planned = planned.filter(|it| it.refund == args.refund && it.amount.currency == args.amount.currency);
        let due = planned.map_or(0, |planned| planned.amount.amount);
        if args.amount.amount > due {
            return Err(Refusal::MoreThanDue { due });
        }
        self.check_transaction_limit(args.order, args.refund)?;

        let open =
            Transaction::new(args.refund, TransactionKind::Refund, &args.payment_method, args.amount, self.state.now);
        Ok(transacted(self.put_transaction(args.order, Transaction { of: args.of, ..open })))
    }
}
