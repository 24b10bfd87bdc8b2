//! Caches a showtime's ticket types and tax terms.

use super::Showtime;
use crate::common::error::{ServiceError, no_such_showtime};
use crate::common::single_flight::SingleFlight;
use futures::future::BoxFuture;
use parking_lot::Mutex;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_cluster::{ClusterCalls, Consistency};
use vestibule_engine::{
    CategoryPrice, GetPricingDetails, GetPricingOptions, GetReturnTerms, HoldId, LineId, Places, PriceList,
    PricingOptions, ReturnTerms, ShowtimeId, ShowtimeOptions, TicketTypeId,
};

/// Limits the age of the options of a showtime whose events this gateway does not follow.
const TTL: Duration = Duration::from_secs(10);

#[derive(Default)]
pub(super) struct PricingCache {
    pricing: Cached<PricingOptions>,
    options: Cached<ShowtimeOptions>,
    returns: Cached<Option<ReturnTerms>>,
}

#[derive(Default)]
struct Cached<T> {
    entry: Mutex<Entry<T>>,
    /// By generation, so that no caller joins a read that began before an invalidation.
    reading: SingleFlight<u64, Arc<T>>,
}

#[derive(Clone, Default)]
struct Entry<T> {
    generation: u64,
    value: Option<Arc<T>>,
    fresh_until: Option<Instant>,
}

type Read<T> = fn(ClusterCalls, ShowtimeId) -> BoxFuture<'static, Result<Arc<T>, ServiceError>>;

impl<T: Clone + Send + Sync + 'static> Cached<T> {
    /// Returns a stale value while the group is unavailable.
    async fn get(&self, of: &Showtime, read: Read<T>) -> Result<Arc<T>, ServiceError> {
        let Entry { generation, value, fresh_until } = self.entry.lock().clone();
        let now = Instant::now();
        if let Some(value) = &value
            && (fresh_until.is_some_and(|until| now < until) || of.queue.cluster.is_silent(of.group()))
        {
            return Ok(Arc::clone(value));
        }
        let found = match self.reading.join(generation, || read(of.queue.cluster.clone(), of.id())).await {
            Ok(found) => found,
            Err(error) => return value.ok_or(error),
        };
        let mut entry = self.entry.lock();
        if entry.generation == generation {
            entry.value = Some(Arc::clone(&found));
            entry.fresh_until = Some(now + TTL);
        }
        Ok(found)
    }

    fn invalidate(&self) {
        let mut entry = self.entry.lock();
        entry.generation += 1;
        entry.fresh_until = None;
    }
}

impl Showtime {
    /// The ticket types and tax terms.
    pub(crate) async fn pricing_options(&self) -> Result<Arc<PricingOptions>, ServiceError> {
        self.pricing
            .pricing
            .get(self, |cluster, id| Box::pin(async move { Ok(Arc::new(cluster.read(GetPricingOptions(id)).await?)) }))
            .await
    }

    /// The phases, limits of ticket types and entry windows.
    pub(crate) async fn options(&self) -> Result<Arc<ShowtimeOptions>, ServiceError> {
        self.pricing
            .options
            .get(self, |cluster, id| {
                Box::pin(async move { Ok(Arc::new(cluster.read(GetPricingDetails(id)).await?.options)) })
            })
            .await
    }

    /// The same, uncached.
    pub(crate) async fn options_now(&self) -> Result<ShowtimeOptions, ServiceError> {
        Ok(self.queue.cluster.read(GetPricingDetails(self.id())).await?.options)
    }

    /// What a place costs now. In a rush, a tier sells out faster than the status expires, so its count is read anew.
    pub(crate) async fn prices_now(self: &Arc<Self>) -> Result<PriceList, ServiceError> {
        let status = self.status().await?;
        if status.sale.prices.tiers.is_empty() {
            return Ok(status.sale.prices.clone());
        }
        let current =
            self.queue.cluster.public_status(self.id(), self.queue.clock.now(), Consistency::Linearizable).await?;
        Ok(current.ok_or_else(no_such_showtime)?.0.sale.prices)
    }

    /// What places cost in a hold, or would cost in a new one, apart from those whose types the buyer has `chosen`.
    pub(crate) fn price_places(
        &self,
        prices: &PriceList,
        places: &Places,
        hold: Option<HoldId>,
        chosen: &[(LineId, TicketTypeId)],
    ) -> Vec<(LineId, CategoryPrice)> {
        let terms = self.terms();
        let full = hold.map_or(&*terms.prices, |hold| terms.prices_of(hold));
        let lines = places.line_ids().into_iter().filter_map(|it| Some((it, self.layout.category_of(it)?)));
        prices.price_places(lines, full, chosen)
    }

    /// The terms on which buyers may return tickets.
    pub(crate) async fn return_terms(&self) -> Result<Option<ReturnTerms>, ServiceError> {
        Ok(*self
            .pricing
            .returns
            .get(self, |cluster, id| Box::pin(async move { Ok(Arc::new(cluster.read(GetReturnTerms(id)).await?)) }))
            .await?)
    }

    /// Makes the next reads query the cluster.
    pub(crate) fn invalidate_pricing(&self) {
        self.pricing.pricing.invalidate();
        self.pricing.options.invalidate();
        self.pricing.returns.invalidate();
    }
}
