//! The job of a publication: creates each showtime in its shard, applies all its settings, and activates it.

use super::transfer_deadlines::default_transfer_terms;
use crate::cache::relocated_from;
use crate::common::error::{ServiceError, no_such_showtime};
use crate::common::idempotency::step;
use crate::services::context::Context;
use crate::services::context::jobs::{Fence, Publication, require_applied};
use crate::services::pricing::PricingService;
use std::sync::Arc;
use vestibule_cluster::{CallError, Consistency};
use vestibule_engine::{
    ActivateShowtime, CreateShowtime, DirectoryAnswer, DirectoryCommand, DirectoryQuery, RequestId, SeatMap,
    ShardCommand, ShowtimeChange, ShowtimeId, ShowtimeRecord, ShowtimeState,
};

/// The steps for one showtime.
pub(super) struct Provisioner {
    pub(super) ctx: Arc<Context>,
    pub(super) pricing: Arc<PricingService>,
}

impl Provisioner {
    /// Idempotent. Activation is one-way, so a concurrent activation is harmless.
    pub(super) async fn provision_showtime(
        &self,
        fence: Fence,
        showtime: ShowtimeId,
        publication: &Publication,
    ) -> Result<(), ServiceError> {
        let record = self.ctx.cluster.showtime_record(showtime).await?.ok_or_else(no_such_showtime)?;
        if record.state == ShowtimeState::Provisioning {
            let (mut changes, replaced) = self.create_in_shard(fence, &record).await?;
            changes.extend(self.own_settings(&record, publication).await?);
            self.apply_settings(fence, &record, changes, &replaced, publication).await?;
            let activate = DirectoryCommand::ActivateShowtime(ActivateShowtime { showtime, expected_version: None });
            self.ctx.cluster.directory(step(RequestId(showtime.0.into()), "activate"), activate).await?.outcome()?;
        } else if !self.ctx.stores_jobs().await {
            // Without a job, the controller may have activated the showtime, but it applies no settings.
            self.apply_settings(fence, &record, self.own_settings(&record, publication).await?, &[], publication)
                .await?;
        }
        self.ctx.cache.record_created(showtime);
        self.ctx.event_cache.evict(record.event);
        Ok(())
    }

    /// Ends the replaced sales and creates the showtime. Returns the blocks that it inherits, and those sales.
    async fn create_in_shard(
        &self,
        fence: Fence,
        record: &ShowtimeRecord,
    ) -> Result<(Vec<ShowtimeChange>, Vec<ShowtimeId>), ServiceError> {
        let showtime = record.showtime;
        let map = self.planned_seat_map(record).await?;
        let (replaced, _) = self.ctx.cluster.succession(showtime).await?;
        // This stops their counters too, before their seats are read.
        for &old in &replaced {
            require_applied(self.ctx.apply_changes(fence, old, vec![ShowtimeChange::Replace]).await?)?;
        }
        let inheritance = self.ctx.cluster.inherit(showtime).await?;
        let create = ShardCommand::CreateShowtime(CreateShowtime {
            showtime,
            organisation: record.organisation,
            seat_map: inheritance.layout(&map),
            prices: record.prices.clone(),
            sale: record.sale.clone(),
            draw_secret: record.draw_secret,
        });
        let created = self.ctx.cluster.shard(showtime.group(), RequestId(self.ctx.ids.draw()), create).await?;
        if !inheritance.is_created(&created.result) {
            created.outcome()?;
        }
        Ok((inheritance.changes(&map), replaced))
    }

    /// The venue's plan may have changed since the job began.
    async fn planned_seat_map(&self, record: &ShowtimeRecord) -> Result<Arc<SeatMap>, ServiceError> {
        let (layout, version) = (self.ctx.cache.layout(record.venue).await?, record.seat_map_version);
        if layout.seat_map_version == version {
            return Ok(Arc::clone(&layout.map));
        }
        match self
            .ctx
            .cluster
            .ask_directory(&DirectoryQuery::SeatMap { venue: record.venue, version }, Consistency::Linearizable)
            .await?
        {
            DirectoryAnswer::SeatMap(Some(map)) => Ok(map),
            _ => Err(ServiceError::internal("the showtime's seat map is missing")),
        }
    }

    /// Call this after creating the showtime: tax terms that are saved later then reach it through their own job.
    async fn own_settings(
        &self,
        record: &ShowtimeRecord,
        publication: &Publication,
    ) -> Result<Vec<ShowtimeChange>, ServiceError> {
        let tax = self.ctx.organisation_tax_terms(record.organisation).await?;
        let details = if tax.is_some() { Some(self.ctx.document_details(record, tax.as_ref()).await?) } else { None };
        let transfers = default_transfer_terms(record.starts_at);
        let offers_transfers = publication.offers_transfers && transfers.until > self.ctx.clock.now();
        let changes = [
            Some(ShowtimeChange::Start(record.starts_at, record.version)),
            self.ctx.cluster.scheduled_hours(record.showtime).await?.map(ShowtimeChange::AccessibleHours),
            details.map(ShowtimeChange::DocumentDetails),
            tax.map(|it| ShowtimeChange::TaxTerms(Box::new(it.terms))),
            publication.limits_by_address.then_some(ShowtimeChange::LimitByAddress),
            offers_transfers.then_some(ShowtimeChange::TransferTerms(transfers)),
        ];
        Ok(changes.into_iter().flatten().collect())
    }

    /// Applies `changes`, the ticket types, and the settings that the showtime takes over from replaced sales.
    pub(super) async fn apply_settings(
        &self,
        fence: Fence,
        record: &ShowtimeRecord,
        mut changes: Vec<ShowtimeChange>,
        replaced: &[ShowtimeId],
        publication: &Publication,
    ) -> Result<(), ServiceError> {
        changes.extend(self.pricing.initial_pricing(record, publication.ticket_types.clone(), replaced).await?);
        if let Some(old) = relocated_from(record) {
            changes.extend(self.relocated_settings(old).await?);
        }
        require_applied(self.ctx.apply_changes(fence, record.showtime, changes).await?)
    }

    /// The settings that only a showtime's shard stores, besides its blocks and pricing.
    async fn relocated_settings(&self, id: ShowtimeId) -> Result<Vec<ShowtimeChange>, ServiceError> {
        let (cluster, old) = (&self.ctx.cluster, self.ctx.cache.showtime(id).await?);
        old.read_terms(Consistency::Linearizable).await?;
        let waitlist = if_supported(cluster.waitlist_status(id, Consistency::Linearizable).await)?;
        let changes = [
            cluster.counts_addresses(id).await?.then_some(ShowtimeChange::LimitByAddress),
            old.terms().transfer.map(ShowtimeChange::TransferTerms),
            if_supported(cluster.return_terms(id).await)?.map(ShowtimeChange::ReturnTerms),
            waitlist.and_then(|waitlist| waitlist.terms).map(ShowtimeChange::WaitlistTerms),
            old.status_now().await?.view.message.clone().map(ShowtimeChange::QueueMessage),
        ];
        Ok(changes.into_iter().flatten().collect())
    }
}

/// A node that is too old for a query has no such setting.
pub(super) fn if_supported<T>(answer: Result<Option<T>, CallError>) -> Result<Option<T>, CallError> {
    match answer {
        Err(CallError::Upgrading) => Ok(None),
        answer => answer,
    }
}
