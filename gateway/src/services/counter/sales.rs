//! Quoting, selling and voiding at the counter.

use super::service::{CounterService, payment_id_of};
use crate::cache::{SeatWrite, Showtime};
use crate::common::error::{ServiceError, no_such_order, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::common::validation;
use crate::services::context::orders::{OrderWithShowtime, extract_order};
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::services::payments::outflows::{OVER_REDUCTION_LIMIT, Outflow, reduction_limit};
use crate::tokens::Caller;
use vestibule_engine::{
    CounterEntryKind, CounterMethod, CounterPayment, GetBuyer, GetGivenAwayBySale, GetOrderReceipts, GetQuote,
    GetReducedBySale, HoldId, Money, OrderId, OrderLines, OrderState, OrderView, Quote, QuoteRequest, SellAtCounter,
    ShardCommand, ShowtimeId, TicketSelection, Timestamp, VoidSale, order_part,
};
use vestibule_web::Language;

const DAY_MILLIS: u64 = 24 * 60 * 60 * 1_000;
/// The days for paying an invoice, if the showtime offers no bank transfers online.
const INVOICE_DAYS: u64 = 14;

/// A sale as the clerk entered it.
#[derive(Debug, Clone)]
pub(crate) struct CounterSale {
    pub(crate) hold: HoldId,
    pub(crate) selection: TicketSelection,
    pub(crate) expected_total: Money,
    pub(crate) payment: CounterPayment,
    pub(crate) email: Option<String>,
    pub(crate) name: Option<String>,
    /// The language of the customer's emails.
    pub(crate) language: Language,
}

impl CounterService {
    /// An order of this showtime, with its lines and its history at the counter.
    pub(crate) async fn get_order(
        &self,
        caller: Caller,
        showtime: ShowtimeId,
        id: OrderId,
    ) -> Result<(OrderWithShowtime, Box<OrderLines>), ServiceError> {
        let (order, _, lines) = self.ctx.get_organisation_order_with(caller, id, order_part::Lines).await?;
        if lines.showtime == showtime { Ok((order, lines)) } else { Err(no_such_order()) }
    }

    pub(crate) async fn has_receipts(&self, order: &OrderView) -> Result<bool, ServiceError> {
        Ok(!self.ctx.cluster.read(GetOrderReceipts(order.order)).await?.receipts.is_empty())
    }

    /// Prices a counter hold of this showtime.
    pub(crate) async fn quote(
        &self,
        caller: Caller,
        id: ShowtimeId,
        hold: HoldId,
        selection: TicketSelection,
    ) -> Result<Quote, ServiceError> {
        let (user, _) = self.get_customer(caller, hold, Some(id)).await?;
        Ok(*self.ctx.cluster.quote(GetQuote(Box::new(QuoteRequest { hold, user, selection }))).await?)
    }

    /// The default deadline of an invoice. It is the end of a day, so that a retry sends the same command.
    pub(crate) async fn invoice_deadline(&self, showtime: &Showtime) -> Result<Timestamp, ServiceError> {
        let now = self.ctx.clock.now();
        if showtime.starts_at() <= now {
            return Err(out_of_bounds("payBy", "the showtime has started, so an invoice needs its own deadline"));
        }
        let usual = Timestamp((now.0 / DAY_MILLIS + 1 + INVOICE_DAYS) * DAY_MILLIS - 1).min(showtime.starts_at());
        Ok(self.payments.bank_transfer_deadline(showtime).await?.unwrap_or(usual))
    }

    /// Sells a counter hold. The hold is not read first, so a retry gets the original response.
    pub(crate) async fn sell(
        &self,
        caller: Caller,
        id: ShowtimeId,
        sale: CounterSale,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<OrderWithShowtime>, ServiceError> {
        key.required()?;
        let CounterSale { hold, selection, expected_total, payment, email, name, language } = sale;
        let (customer, showtime) = self.get_customer(caller, hold, Some(id)).await?;
        let email = email.as_deref().map(validation::parse_email).transpose()?;
        let name = name.as_deref().map(validation::parse_buyer_name).transpose()?;
        if let CounterPayment::Complimentary { reason } = &payment {
            validation::check_name("reason", reason)?;
        }
        let request = key.request_id(&*self.ctx.ids, caller.user);
        let has_email = email.is_some();
        let is_complimentary = matches!(payment, CounterPayment::Complimentary { .. });
        let command = Box::new(SellAtCounter {
            hold,
            customer,
            clerk: caller.user,
            selection,
            expected_total,
            payment,
            payment_id: payment_id_of(request),
            email,
            name: name.clone(),
        });
        if let Some(limit) = reduction_limit(&self.payments, caller, &showtime).await? {
            // The command is refused unless its total is the quoted one, so the answer cannot be outdated.
            let query = GetReducedBySale(command.clone());
            if self.quoted_amount(request, query).await?.is_some_and(|reduced| reduced > limit) {
                return Err(ServiceError::NeedsMoneyScope(OVER_REDUCTION_LIMIT));
            }
        }
        let query = GetGivenAwayBySale(command.clone());
        let given_away = self.quoted_amount(request, query).await?.unwrap_or(0);
        let sale = Box::pin(async {
            // The order stores the reason, where an erasure reaches it.
            Outflow { given_away, ..Outflow::default() }.authorise(&self.payments, caller, &showtime).await?;
            Ok(self.ctx.cluster.shard(hold.group(), request, ShardCommand::SellAtCounter(command)).await?)
        });
        let applied = match given_away > 0 && !is_complimentary {
            true => {
                self.organisations
                    .audited(caller, showtime.info.organisation, ("complimentary", vec![id.to_string()]), sale)
                    .await?
            }
            false => sale.await?,
        };
        let WriteResult { value: order, replayed, index } = applied.into_write_result(None, extract_order)?;
        if !replayed && order.state == OrderState::Completed {
            showtime.record_write(SeatWrite::Purchased(order.order));
        }
        if has_email {
            self.notifications.record_order_language(order.order, language).await?;
        }
        Ok(WriteResult { value: self.ctx.with_showtime(order, name).await?, replayed, index })
    }

    /// The order that a counter hold has become, if it was sold.
    pub(crate) async fn find_sale(&self, caller: Caller, hold: HoldId) -> Result<Option<OrderId>, ServiceError> {
        let (user, showtime) = self.get_customer(caller, hold, None).await?;
        let buyer = self.ctx.cluster.read(GetBuyer { showtime: showtime.id(), user }).await?;
        Ok(buyer.and_then(|buyer| buyer.orders.last().copied()))
    }

    /// Undoes a counter sale, or the counter payment of a reservation.
    pub(crate) async fn void_sale(
        &self,
        caller: Caller,
        id: OrderId,
        key: &IdempotencyKey,
    ) -> Result<WriteResult<OrderWithShowtime>, ServiceError> {
        let (before, _, lines) = self.ctx.get_organisation_order_with(caller, id, order_part::Lines).await?;
        let request = key.request_id(&*self.ctx.ids, caller.user);
        // After any other entry, the command pays nothing out.
        if let Some(sale) = lines.counter.entries.last().filter(|it| it.kind == CounterEntryKind::Sale)
            && let CounterMethod::Tender(tender) = sale.method
        {
            let outflow =
                Outflow { order: Some(id), refunded: Some(sale.amount), tender: Some(tender), ..Outflow::default() };
            outflow.authorise(&self.payments, caller, &before.showtime).await?;
        }
        let command = VoidSale { order: id, clerk: caller.user, refund_id: payment_id_of(request) };
        let applied = self.ctx.cluster.shard(id.group(), request, ShardCommand::VoidSale(command)).await?;
        let WriteResult { value: order, replayed, index } = applied.into_write_result(None, extract_order)?;
        Ok(WriteResult { value: self.ctx.with_showtime(order, before.name).await?, replayed, index })
    }
}
