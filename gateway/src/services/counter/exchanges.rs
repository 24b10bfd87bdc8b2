//! Seat exchanges within one showtime.

use super::service::{CounterService, payment_id_of};
use crate::common::audit_notes;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::services::context::orders::{OrderWithShowtime, extract_order};
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::services::payments::outflows::{OVER_LIMIT, OVER_REDUCTION_LIMIT, Outflow, counter_limit, reduction_limit};
use crate::services::payments::refund_routing::has_withdrawals;
use crate::tokens::Caller;
use vestibule_api::rights::Scope;
use vestibule_engine::{
    AmendOrder, CounterAccount, Exchange, ExchangeQuote, ExchangeSeats, GetExchangeQuote, GetGivenAwayByExchange,
    HoldId, LineId, Money, OrderAccount, OrderAmendment, Refusal, Settlement, ShardCommand, TicketTypeId,
};

/// The lines of an order to void, and the counter hold whose places replace them.
#[derive(Debug, Clone)]
pub(crate) struct ExchangeRequest {
    pub(crate) line_ids: Vec<LineId>,
    pub(crate) hold: HoldId,
    pub(crate) types: Vec<(LineId, TicketTypeId)>,
}

impl CounterService {
    pub(crate) async fn quote_exchange(
        &self,
        caller: Caller,
        order: &OrderWithShowtime,
        wanted: ExchangeRequest,
    ) -> Result<ExchangeQuote, ServiceError> {
        let exchange = self.resolve_exchange(caller, order, wanted).await?;
        Ok(*self.ctx.cluster.quote(GetExchangeQuote(Box::new(exchange))).await?)
    }

    /// Exchanges seats, and settles the difference that the clerk saw.
    pub(crate) async fn exchange_seats(
        &self,
        caller: Caller,
        order: &OrderWithShowtime,
        wanted: ExchangeRequest,
        (difference, settlement, reason): (Money, Settlement, &str),
        key: &IdempotencyKey,
    ) -> Result<WriteResult<OrderWithShowtime>, ServiceError> {
        key.required()?;
        let exchange = self.resolve_exchange(caller, order, wanted).await?;
        let request = key.request_id(&*self.ctx.ids, caller.user);
        if matches!(settlement, Settlement::Now(_)) && difference.amount < 0 {
            // A payout would return the same money twice, whereas a refund is offset. A retry is not checked again.
            let view = self.payments.get_order_transactions(order.order.order).await?;
            if view.payment_history.get(payment_id_of(request)).is_none() && has_withdrawals(&view, difference.currency)
            {
                let reason = "the order has a dispute or an external refund: refund or waive the difference";
                return Err(out_of_bounds("settlement", reason));
            }
        }
        let command = Box::new(ExchangeSeats {
            exchange,
            clerk: caller.user,
            expected_difference: difference,
            settlement,
            payment_id: payment_id_of(request),
        });
        if let Some(given_away) = self.quoted_amount(request, GetGivenAwayByExchange(command.clone())).await? {
            let refunded = (settlement != Settlement::Waive)
                .then_some(Money { amount: difference.amount.saturating_neg(), ..difference });
            let tender = if let Settlement::Now(tender) = settlement { Some(tender) } else { None };
            let retained = if refunded.is_none() { difference.amount.saturating_neg().max(0) } else { 0 };
            let outflow = Outflow {
                order: Some(order.order.order),
                refunded,
                was_due: false,
                tender,
                given_away,
                retained,
                reason,
            };
            outflow.authorise(&self.payments, caller, &order.showtime).await?;
        }
        let command = if caller.require_scope(Scope::Money).is_err() {
            // The shard checks the limit again, because concurrent exchanges each pass the check above.
            let limit = counter_limit(&self.payments, &order.showtime).await?;
            let amendment = match reduction_limit(&self.payments, caller, &order.showtime).await? {
                Some(reduced_max) => OrderAmendment::ExchangeWithReductionLimit(command, limit, reduced_max),
                None => OrderAmendment::Exchange(command, limit),
            };
            ShardCommand::AmendOrder(Box::new(AmendOrder { order: order.order.order, amendment }))
        } else {
            ShardCommand::ExchangeSeats(command)
        };
        let applied = self.ctx.cluster.shard(order.showtime.group(), request, command).await?;
        if let Err(Refusal::AtCapacity { what }) = &applied.result {
            match what.as_str() {
                OrderAccount::LIMIT_NAME => return Err(ServiceError::NeedsMoneyScope(OVER_LIMIT)),
                CounterAccount::LIMIT_NAME => return Err(ServiceError::NeedsMoneyScope(OVER_REDUCTION_LIMIT)),
                _ => {}
            }
        }
        let WriteResult { value, replayed, index } = applied.into_write_result(None, extract_order)?;
        match (settlement, difference.amount) {
            (_, 0) => {}
            (Settlement::Waive, _) => audit_notes::action("exchange-waived"),
            (_, 1..) => audit_notes::amount("payment", difference),
            _ => {}
        }
        Ok(WriteResult { value: self.ctx.with_showtime(value, order.name.clone()).await?, replayed, index })
    }

    /// The hold must be in the order's showtime, so this also checks that the order is the caller's organisation's.
    async fn resolve_exchange(
        &self,
        caller: Caller,
        order: &OrderWithShowtime,
        ExchangeRequest { line_ids, hold, types }: ExchangeRequest,
    ) -> Result<Exchange, ServiceError> {
        let found = self.get_customer(caller, hold, Some(order.order.showtime)).await;
        if found.is_err() {
            // The hold may be in the sale that replaced the order's, and this error says what to do.
            self.ctx.get_own_showtime(caller, order.order.showtime).await?;
            self.sales.check_not_replaced(order.order.showtime).await?;
        }
        let (customer, _) = found?;
        Ok(Exchange { order: order.order.order, line_ids, hold, customer, types })
    }
}
