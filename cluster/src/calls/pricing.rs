//! Queries about ticket types, promo codes, the counter and receipts. All reads are linearizable.

use super::error::CallError;
use super::sender::ClusterCalls;
use vestibule_engine::{
    CancellationTasks, CounterAccount, CounterFilter, CounterPage, DocumentContent, Exchange, ExchangeQuote, GroupId,
    Money, OrderAccount, OrderId, OrderLines, OrderReceipts, OrganisationId, PRICED_ORDERS_MAX, PricingDetails,
    PricingOptions, PromoCodeView, ProviderUse, Quote, QuoteRequest, ReceiptFilter, ReceiptPage, Refusal,
    SalesBreakdown, ShardAnswer, ShardQuery, ShowtimeId, TaxGapFilter, Timestamp, WriteOff,
};

fn refused(refusal: Refusal) -> CallError {
    CallError::Refused { refusal, replayed: false }
}

impl ClusterCalls {
    /// A showtime's ticket types and tax terms. Empty if the showtime is unknown.
    pub async fn pricing_options(&self, showtime: ShowtimeId) -> Result<PricingOptions, CallError> {
        let answer = self.read_shard(showtime.group(), ShardQuery::PricingOptions(showtime)).await?;
        expect_answer!(answer, ShardAnswer::PricingOptions(options) => options.map(|it| *it).unwrap_or_default())
    }

    /// A showtime's promo codes, in alphabetical order.
    pub async fn promo_codes(&self, showtime: ShowtimeId) -> Result<Vec<PromoCodeView>, CallError> {
        let answer = self.read_shard(showtime.group(), ShardQuery::PromoCodes(showtime)).await?;
        expect_answer!(answer, ShardAnswer::PromoCodes(codes) => codes)
    }

    /// Prices a selection. Fails with [`CallError::Refused`] if an order would be refused.
    pub async fn quote(&self, request: QuoteRequest) -> Result<Quote, CallError> {
        let answer = self.read_shard(request.hold.group(), ShardQuery::Quote(Box::new(request))).await?;
        expect_answer!(answer, ShardAnswer::Quote(quote) => quote)?.map(|it| *it).map_err(refused)
    }

    /// Prices an exchange. Fails with [`CallError::Refused`] if it would be refused.
    pub async fn exchange_quote(&self, exchange: Exchange) -> Result<ExchangeQuote, CallError> {
        let answer = self.read_shard(exchange.order.group(), ShardQuery::ExchangeQuote(Box::new(exchange))).await?;
        expect_answer!(answer, ShardAnswer::ExchangeQuote(quote) => quote)?.map(|it| *it).map_err(refused)
    }

    /// The lines of those orders of one group that have their own line prices. All others cost the list price.
    pub async fn priced_orders(&self, group: GroupId, orders: &[OrderId]) -> Result<Vec<OrderLines>, CallError> {
        let mut all = Vec::new();
        for chunk in orders.chunks(PRICED_ORDERS_MAX) {
            let answer = self.read_shard(group, ShardQuery::PricedOrders(chunk.to_vec())).await?;
            all.extend(expect_answer!(answer, ShardAnswer::PricedOrders(found) => found)?);
        }
        Ok(all)
    }

    /// A showtime's sales by ticket type, promo code and tax rate. `None` if the showtime is unknown.
    pub async fn sales_breakdown(&self, showtime: ShowtimeId) -> Result<Option<Box<SalesBreakdown>>, CallError> {
        let answer = self.read_shard(showtime.group(), ShardQuery::SalesBreakdown(showtime)).await?;
        expect_answer!(answer, ShardAnswer::SalesBreakdown(sales) => sales)
    }

    /// One page of an organisation's counter entries in a group.
    pub async fn counter_entries(&self, group: GroupId, filter: CounterFilter) -> Result<CounterPage, CallError> {
        let answer = self.read_shard(group, ShardQuery::CounterEntries(filter)).await?;
        expect_answer!(answer, ShardAnswer::CounterEntries(page) => page)
    }

    /// An order's receipts and credit notes. Empty if the order is unknown.
    pub async fn order_receipts(&self, order: OrderId) -> Result<OrderReceipts, CallError> {
        let answer = self.read_shard(order.group(), ShardQuery::OrderReceipts(order)).await?;
        expect_answer!(answer, ShardAnswer::OrderReceipts(receipts) => receipts.map(|it| *it).unwrap_or_default())
    }

    /// One page of an organisation's receipts and credit notes in a group.
    pub async fn receipts(&self, group: GroupId, filter: ReceiptFilter) -> Result<ReceiptPage, CallError> {
        let answer = self.read_shard(group, ShardQuery::Receipts(filter)).await?;
        expect_answer!(answer, ShardAnswer::Receipts(page) => page)
    }

    /// An organisation's orders with a shortfall in one group.
    pub async fn shortfalls(
        &self,
        group: GroupId,
        organisation: OrganisationId,
    ) -> Result<Vec<OrderAccount>, CallError> {
        let answer = self.read_shard(group, ShardQuery::Shortfalls(organisation)).await?;
        expect_answer!(answer, ShardAnswer::OrderAccounts(accounts) => accounts)
    }

    /// The stored content of an order's documents.
    pub async fn document_contents(&self, order: OrderId) -> Result<Vec<DocumentContent>, CallError> {
        let answer = self.read_shard(order.group(), ShardQuery::DocumentContents(order)).await?;
        expect_answer!(answer, ShardAnswer::DocumentContents(contents) => contents)
    }

    /// A showtime's promo limits, own tax rate and former ticket types.
    pub async fn pricing_details(&self, id: ShowtimeId) -> Result<PricingDetails, CallError> {
        let answer = self.read_shard(id.group(), ShardQuery::PricingDetails(id)).await?;
        expect_answer!(answer, ShardAnswer::PricingDetails(details) => *details)
    }

    /// One page of what a group's orders need from payment providers.
    pub async fn provider_use(&self, group: GroupId, since: Timestamp, before: u64) -> Result<ProviderUse, CallError> {
        let answer = self.read_shard(group, ShardQuery::ProviderUse(since, before)).await?;
        expect_answer!(answer, ShardAnswer::ProviderUse(page) => page)
    }

    /// Everything that a showtime's cancellation leaves to staff.
    pub async fn cancellation_tasks(&self, id: ShowtimeId) -> Result<CancellationTasks, CallError> {
        let mut all = CancellationTasks::default();
        let mut next = Some(0);
        while let Some(from) = next {
            let answer = self.read_shard(id.group(), ShardQuery::CancellationTasks(id, from)).await?;
            let page = expect_answer!(answer, ShardAnswer::CancellationTasks(page) => page)?;
            all.unreachable.extend(page.unreachable);
            all.payouts.iter_mut().zip(page.payouts).for_each(|(sum, more)| *sum = sum.saturating_add(more));
            next = page.next;
        }
        Ok(all)
    }

    /// The accounts of orders of one group.
    pub async fn order_accounts(&self, group: GroupId, orders: &[OrderId]) -> Result<Vec<OrderAccount>, CallError> {
        let mut all = Vec::new();
        for chunk in orders.chunks(PRICED_ORDERS_MAX) {
            let answer = self.read_shard(group, ShardQuery::OrderAccounts(chunk.to_vec())).await?;
            all.extend(expect_answer!(answer, ShardAnswer::OrderAccounts(found) => found)?);
        }
        Ok(all)
    }

    /// The counter accounts of those orders of a group that have counter entries.
    pub async fn counter_accounts(&self, group: GroupId, orders: &[OrderId]) -> Result<Vec<CounterAccount>, CallError> {
        let mut all = Vec::new();
        for chunk in orders.chunks(PRICED_ORDERS_MAX) {
            let answer = self.read_shard(group, ShardQuery::CounterAccounts(chunk.to_vec())).await?;
            all.extend(expect_answer!(answer, ShardAnswer::CounterAccounts(found) => found)?);
        }
        Ok(all)
    }

    /// The counter account of one order, which is empty if it has no counter entries.
    pub async fn counter_account(&self, id: OrderId) -> Result<CounterAccount, CallError> {
        Ok(self.counter_accounts(id.group(), &[id]).await?.pop().unwrap_or_default())
    }

    /// The showtimes of a group that the query selects.
    pub async fn tax_gaps(&self, group: GroupId, filter: TaxGapFilter) -> Result<Vec<ShowtimeId>, CallError> {
        let answer = self.read_shard(group, ShardQuery::TaxGaps(Box::new(filter))).await?;
        expect_answer!(answer, ShardAnswer::Showtimes(found) => found)
    }

    /// The write-offs of a showtime's orders.
    pub async fn write_offs(&self, id: ShowtimeId) -> Result<Vec<WriteOff>, CallError> {
        let answer = self.read_shard(id.group(), ShardQuery::WriteOffs(id)).await?;
        expect_answer!(answer, ShardAnswer::WriteOffs(found) => found)
    }

    /// The account of one order.
    pub async fn order_account(&self, order: OrderId) -> Result<Option<OrderAccount>, CallError> {
        Ok(self.order_accounts(order.group(), &[order]).await?.pop())
    }

    /// The answer to a query for an [amount](ShardAnswer::Amount).
    pub async fn quoted_amount(&self, group: GroupId, query: ShardQuery) -> Result<Money, CallError> {
        let answer = self.read_shard(group, query).await?;
        expect_answer!(answer, ShardAnswer::Amount(amount) => amount)?.map_err(refused)
    }

    /// One page of a showtime's orders with their numbers of scanned tickets, and the next cursor.
    pub async fn check_in_counts(
        &self,
        id: ShowtimeId,
        from: u64,
    ) -> Result<(Vec<(OrderId, u32)>, Option<u64>), CallError> {
        let answer = self.read_shard(id.group(), ShardQuery::CheckInCounts(id, from)).await?;
        expect_answer!(answer, ShardAnswer::CheckInCounts(counts, next) => (counts, next))
    }
}
