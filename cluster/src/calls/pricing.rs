//! Queries about ticket types, promo codes, the counter and receipts. All reads are linearizable. A node that is too old
//! has none of these, so most queries then return nothing.

use super::error::CallError;
use super::sender::ClusterCalls;
use crate::Consistency;
use vestibule_engine::{
    CancellationTasks, CounterAccount, CounterFilter, CounterPage, DocumentContent, Exchange, ExchangeQuote, GroupId,
    Money, OrderAccount, OrderId, OrderLines, OrderReceipts, OrganisationId, PRICED_ORDERS_MAX, PricingDetails,
    PricingOptions, PromoCodeView, ProviderUse, Quote, QuoteRequest, ReceiptFilter, ReceiptPage, Refusal,
    SalesBreakdown, Shard, ShardAnswer, ShardQuery, ShowtimeId, TaxGapFilter, Timestamp, WriteOff,
};

fn unexpected(what: &str) -> CallError {
    CallError::Bug(format!("unexpected response to the query for {what}"))
}

fn refused(refusal: Refusal) -> CallError {
    CallError::Refused { refusal, replayed: false }
}

impl ClusterCalls {
    async fn query_or_default<T: Default>(
        &self,
        group: GroupId,
        query: ShardQuery,
        pick: fn(ShardAnswer) -> Result<T, CallError>,
    ) -> Result<T, CallError> {
        let answer = self.query_if_supported::<Shard>(group, &query, Consistency::Linearizable).await?;
        answer.map_or_else(|| Ok(T::default()), pick)
    }

    /// A showtime's ticket types and tax terms. Empty if the showtime is unknown.
    pub async fn pricing_options(&self, showtime: ShowtimeId) -> Result<PricingOptions, CallError> {
        let pick = |answer| match answer {
            ShardAnswer::PricingOptions(options) => Ok(options.map(|it| *it).unwrap_or_default()),
            _ => Err(unexpected("pricing options")),
        };
        self.query_or_default(showtime.group(), ShardQuery::PricingOptions(showtime), pick).await
    }

    /// A showtime's promo codes, in alphabetical order.
    pub async fn promo_codes(&self, showtime: ShowtimeId) -> Result<Vec<PromoCodeView>, CallError> {
        let pick = |answer| match answer {
            ShardAnswer::PromoCodes(codes) => Ok(codes),
            _ => Err(unexpected("promo codes")),
        };
        self.query_or_default(showtime.group(), ShardQuery::PromoCodes(showtime), pick).await
    }

    /// Prices a selection. Fails with [`CallError::Refused`] if an order would be refused.
    pub async fn quote(&self, request: QuoteRequest) -> Result<Quote, CallError> {
        match self.query_without_fallback(request.hold.group(), ShardQuery::Quote(Box::new(request))).await? {
            ShardAnswer::Quote(quote) => quote.map(|it| *it).map_err(refused),
            _ => Err(unexpected("a quote")),
        }
    }

    /// Prices an exchange. Fails with [`CallError::Refused`] if it would be refused.
    pub async fn exchange_quote(&self, exchange: Exchange) -> Result<ExchangeQuote, CallError> {
        match self.query_without_fallback(exchange.order.group(), ShardQuery::ExchangeQuote(Box::new(exchange))).await?
        {
            ShardAnswer::ExchangeQuote(quote) => quote.map(|it| *it).map_err(refused),
            _ => Err(unexpected("an exchange quote")),
        }
    }

    /// The lines of those orders of one group that have their own line prices. All others cost the list price.
    pub async fn priced_orders(&self, group: GroupId, orders: &[OrderId]) -> Result<Vec<OrderLines>, CallError> {
        let pick = |answer| match answer {
            ShardAnswer::PricedOrders(found) => Ok(found),
            _ => Err(unexpected("priced orders")),
        };
        let mut all = Vec::new();
        for chunk in orders.chunks(PRICED_ORDERS_MAX) {
            all.extend(self.query_or_default(group, ShardQuery::PricedOrders(chunk.to_vec()), pick).await?);
        }
        Ok(all)
    }

    /// A showtime's sales by ticket type, promo code and tax rate. `None` if the showtime is unknown or the node too old.
    pub async fn sales_breakdown(&self, showtime: ShowtimeId) -> Result<Option<Box<SalesBreakdown>>, CallError> {
        let pick = |answer| match answer {
            ShardAnswer::SalesBreakdown(sales) => Ok(sales),
            _ => Err(unexpected("the sales breakdown")),
        };
        self.query_or_default(showtime.group(), ShardQuery::SalesBreakdown(showtime), pick).await
    }

    /// One page of an organisation's counter entries in a group.
    pub async fn counter_entries(&self, group: GroupId, filter: CounterFilter) -> Result<CounterPage, CallError> {
        let pick = |answer| match answer {
            ShardAnswer::CounterEntries(page) => Ok(page),
            _ => Err(unexpected("counter entries")),
        };
        self.query_or_default(group, ShardQuery::CounterEntries(filter), pick).await
    }

    /// An order's receipts and credit notes. Empty if the order is unknown.
    pub async fn order_receipts(&self, order: OrderId) -> Result<OrderReceipts, CallError> {
        let pick = |answer| match answer {
            ShardAnswer::OrderReceipts(receipts) => Ok(receipts.map(|it| *it).unwrap_or_default()),
            _ => Err(unexpected("an order's receipts")),
        };
        self.query_or_default(order.group(), ShardQuery::OrderReceipts(order), pick).await
    }

    /// One page of an organisation's receipts and credit notes in a group.
    pub async fn receipts(&self, group: GroupId, filter: ReceiptFilter) -> Result<ReceiptPage, CallError> {
        let pick = |answer| match answer {
            ShardAnswer::Receipts(page) => Ok(page),
            _ => Err(unexpected("receipts")),
        };
        self.query_or_default(group, ShardQuery::Receipts(filter), pick).await
    }

    /// An organisation's orders with a shortfall in one group.
    pub async fn shortfalls(
        &self,
        group: GroupId,
        organisation: OrganisationId,
    ) -> Result<Vec<OrderAccount>, CallError> {
        let pick = |answer| match answer {
            ShardAnswer::OrderAccounts(it) => Ok(it),
            _ => Err(unexpected("order accounts")),
        };
        self.query_or_default(group, ShardQuery::Shortfalls(organisation), pick).await
    }

    /// The stored content of an order's documents. Empty if the node is of an older release.
    pub async fn document_contents(&self, order: OrderId) -> Result<Vec<DocumentContent>, CallError> {
        let pick = |answer| match answer {
            ShardAnswer::DocumentContents(it) => Ok(it),
            _ => Err(unexpected("document contents")),
        };
        self.query_or_default(order.group(), ShardQuery::DocumentContents(order), pick).await
    }

    /// A showtime's promo limits, own tax rate and former ticket types.
    pub async fn pricing_details(&self, id: ShowtimeId) -> Result<PricingDetails, CallError> {
        let pick = |answer| match answer {
            ShardAnswer::PricingDetails(it) => Ok(*it),
            _ => Err(unexpected("pricing details")),
        };
        self.query_or_default(id.group(), ShardQuery::PricingDetails(id), pick).await
    }

    /// One page of what a group's orders need from payment providers.
    pub async fn provider_use(&self, group: GroupId, since: Timestamp, before: u64) -> Result<ProviderUse, CallError> {
        let pick = |answer| match answer {
            ShardAnswer::ProviderUse(it) => Ok(it),
            _ => Err(unexpected("provider use")),
        };
        self.query_or_default(group, ShardQuery::ProviderUse(since, before), pick).await
    }

    /// Everything that a showtime's cancellation leaves to staff.
    pub async fn cancellation_tasks(&self, id: ShowtimeId) -> Result<CancellationTasks, CallError> {
        let mut all = CancellationTasks::default();
        let mut next = Some(0);
        while let Some(from) = next {
            let ShardAnswer::CancellationTasks(page) =
                self.query_without_fallback(id.group(), ShardQuery::CancellationTasks(id, from)).await?
            else {
                return Err(unexpected("cancellation tasks"));
            };
            all.unreachable.extend(page.unreachable);
            all.payouts.iter_mut().zip(page.payouts).for_each(|(sum, more)| *sum = sum.saturating_add(more));
            next = page.next;
        }
        Ok(all)
    }

    /// The accounts of orders of one group. Empty if the node is of an older release.
    pub async fn order_accounts(&self, group: GroupId, orders: &[OrderId]) -> Result<Vec<OrderAccount>, CallError> {
        let pick = |answer| match answer {
            ShardAnswer::OrderAccounts(found) => Ok(found),
            _ => Err(unexpected("order accounts")),
        };
        let mut all = Vec::new();
        for chunk in orders.chunks(PRICED_ORDERS_MAX) {
            all.extend(self.query_or_default(group, ShardQuery::OrderAccounts(chunk.to_vec()), pick).await?);
        }
        Ok(all)
    }

    /// The counter accounts of those orders of a group that have counter entries.
    pub async fn counter_accounts(&self, group: GroupId, orders: &[OrderId]) -> Result<Vec<CounterAccount>, CallError> {
        let pick = |answer| match answer {
            ShardAnswer::CounterAccounts(found) => Ok(found),
            _ => Err(unexpected("counter accounts")),
        };
        let mut all = Vec::new();
        for chunk in orders.chunks(PRICED_ORDERS_MAX) {
            all.extend(self.query_or_default(group, ShardQuery::CounterAccounts(chunk.to_vec()), pick).await?);
        }
        Ok(all)
    }

    /// The counter account of one order, which is empty if it has no counter entries.
    pub async fn counter_account(&self, id: OrderId) -> Result<CounterAccount, CallError> {
        Ok(self.counter_accounts(id.group(), &[id]).await?.pop().unwrap_or_default())
    }

    /// The showtimes of a group that the query selects. `None` if its nodes do not know the query.
    pub async fn tax_gaps(&self, group: GroupId, filter: TaxGapFilter) -> Result<Option<Vec<ShowtimeId>>, CallError> {
        let pick = |answer| match answer {
            ShardAnswer::Showtimes(found) => Ok(Some(found)),
            _ => Err(unexpected("showtimes")),
        };
        self.query_or_default(group, ShardQuery::TaxGaps(Box::new(filter)), pick).await
    }

    /// The write-offs of a showtime's orders.
    pub async fn write_offs(&self, id: ShowtimeId) -> Result<Vec<WriteOff>, CallError> {
        let pick = |answer| match answer {
            ShardAnswer::WriteOffs(found) => Ok(found),
            _ => Err(unexpected("write-offs")),
        };
        self.query_or_default(id.group(), ShardQuery::WriteOffs(id), pick).await
    }

    /// The account of one order.
    pub async fn order_account(&self, order: OrderId) -> Result<Option<OrderAccount>, CallError> {
        Ok(self.order_accounts(order.group(), &[order]).await?.pop())
    }

    /// The answer to a query for an [amount](ShardAnswer::Amount). `None` if the node is of an older release.
    pub async fn quoted_amount(&self, group: GroupId, query: ShardQuery) -> Result<Option<Money>, CallError> {
        let pick = |answer| match answer {
            ShardAnswer::Amount(it) => it.map(Some).map_err(refused),
            _ => Err(unexpected("an amount")),
        };
        self.query_or_default(group, query, pick).await
    }

    /// One page of a showtime's orders with their numbers of scanned tickets, and the next cursor.
    pub async fn check_in_counts(
        &self,
        id: ShowtimeId,
        from: u64,
    ) -> Result<(Vec<(OrderId, u32)>, Option<u64>), CallError> {
        let pick = |answer| match answer {
            ShardAnswer::CheckInCounts(counts, next) => Ok((counts, next)),
            _ => Err(unexpected("check in counts")),
        };
        self.query_or_default(id.group(), ShardQuery::CheckInCounts(id, from), pick).await
    }
}
