//! The keys with which joins and payments hash their signals, in the tours that have review on.

use super::service::Context;
use crate::common::single_flight::SingleFlight;
use std::sync::Arc;
use vestibule_engine::ShowtimeId;
use vestibule_notifications::links::{LinkKey, SignalKey};

pub(in crate::services) struct SignalKeys {
    ctx: Arc<Context>,
    loading: SingleFlight<(), LinkKey>,
}

impl SignalKeys {
    pub(in crate::services) fn new(ctx: &Arc<Context>) -> Self {
        Self { ctx: Arc::clone(ctx), loading: SingleFlight::default() }
    }

    /// The key for a round or a date whose tour has review on. Also `None` if the status or the key cannot be read, because
    /// review must never stop a join or a payment.
    pub(in crate::services) async fn of_sale(&self, id: ShowtimeId) -> Option<SignalKey> {
        let tour = id.tour()?;
        let status = self.ctx.cache.queue(id.own_queue()).await.ok()?.status().await.ok()?;
        if !status.sale.tour.as_ref()?.has_review {
            return None;
        }
        Some(self.link_key().await?.signal_key(tour))
    }

    /// Uses a cached key of any age, so that a sale does not wait for the directory. Only a restore can change the key,
    /// and gateways are rebuilt after one.
    async fn link_key(&self) -> Option<LinkKey> {
        let known = self.ctx.link_key.read().as_ref().map(|(key, _)| key.clone());
        if known.is_some() {
            return known;
        }
        let ctx = Arc::clone(&self.ctx);
        self.loading.join((), || async move { ctx.link_key().await }).await.ok()
    }
}
