//! The job of a publication: creates each showtime in its shard, applies all its settings, and activates it.

use super::copy_settings::copy_settings;
use super::differences::Wanted;
use super::settings::{Setting, Source};
use super::transfer_deadlines::default_transfer_terms;
use crate::cache::relocated_from;
use crate::common::error::{ServiceError, no_such_showtime};
use crate::common::idempotency::step;
use crate::common::running_time::RunningTime;
use crate::services::context::Context;
use crate::services::context::jobs::{Publication, require_applied};
use crate::services::pricing::PricingService;
use crate::services::queue::QueueService;
use std::sync::Arc;
use vestibule_engine::{
    ActivateShowtime, ChangeProfile, CreateShowtime, DirectoryCommand, Gate, GetGate, GetScheduledHours,
    GetShowtimeRecord, GetSuccession, GetTour, ProfileOf, RequestId, SaleAudience, SalePhase, ShardCommand,
    ShowtimeChange, ShowtimeId, ShowtimeRecord, ShowtimeState, Timestamp, TourId, UserId,
};

/// The steps for one showtime.
pub(super) struct Provisioner {
    pub(super) ctx: Arc<Context>,
    pub(super) pricing: Arc<PricingService>,
    pub(super) queue: Arc<QueueService>,
}

fn general_sale(starts_at: Timestamp) -> SalePhase {
    let mut phase = SalePhase::default();
    "General sale".clone_into(&mut phase.name);
    phase.starts_at = starts_at;
    phase.gate = Some(Gate::default());
    phase
}

impl Provisioner {
    /// Idempotent. Activation is one-way, so a concurrent activation is harmless.
    pub(super) async fn provision_showtime(
        &self,
        job: u64,
        showtime: ShowtimeId,
        publication: &Publication,
    ) -> Result<(), ServiceError> {
        let new_tour = showtime.tour().zip(publication.tour.as_ref());
        if let Some((tour, plan)) = new_tour
            && showtime.is_round()
        {
            let listing = self.ctx.cluster.read(GetTour(tour)).await?;
            return plan.create(&self.ctx, tour, listing.ok_or_else(no_such_showtime)?.organisation).await;
        }
        let record = self.ctx.cluster.read(GetShowtimeRecord(showtime)).await?.ok_or_else(no_such_showtime)?;
        if record.state == ShowtimeState::Provisioning {
            if let Some((tour, plan)) = new_tour {
                plan.create(&self.ctx, tour, record.organisation).await?;
            }
            let (mut changes, replaced) = self.create_in_shard(job, &record).await?;
            changes.extend(self.own_settings(&record, publication).await?);
            self.apply_settings(job, &record, changes, &replaced, publication).await?;
            let activate = DirectoryCommand::ActivateShowtime(ActivateShowtime { showtime, expected_version: None });
            self.ctx.cluster.directory(step(RequestId(showtime.0.into()), "activate"), activate).await?.outcome()?;
        }
        // This comes last, so that no buyer is called for seats that no page shows yet.
        if showtime.tour().is_some() {
            require_applied(self.ctx.apply_changes(job, showtime, vec![ShowtimeChange::JoinTour]).await?)?;
        }
        self.refresh_caches(&record);
        if let Some(code) = &publication.shared_code {
            self.queue.store_shared_code(showtime.tour().map_or(showtime, TourId::first_round), code).await?;
        }
        Ok(())
    }

    pub(super) fn refresh_caches(&self, record: &ShowtimeRecord) {
        self.ctx.cache.record_created(record.showtime);
        self.ctx.event_cache.evict(record.event);
    }

    /// Ends the replaced sales and creates the showtime. Returns the blocks that it inherits, and those sales.
    async fn create_in_shard(
        &self,
        job: u64,
        record: &ShowtimeRecord,
    ) -> Result<(Vec<ShowtimeChange>, Vec<ShowtimeId>), ServiceError> {
        let showtime = record.showtime;
        let map = Arc::clone(&self.ctx.cache.layout_version(record.venue, record.seat_map_version).await?.map);
        let replaced = self.ctx.cluster.read(GetSuccession(showtime)).await?.replaced;
        // This stops their counters too, before their seats are read.
        for &old in &replaced {
            require_applied(self.ctx.apply_changes(job, old, vec![ShowtimeChange::Replace]).await?)?;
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
        // An outage may have delayed the job until the presale is over.
        let is_presale =
            publication.is_presale && publication.general_sale_at.is_none_or(|at| at > self.ctx.clock.now());
        let general_sale = publication.general_sale_at.filter(|at| *at < record.starts_at).map(general_sale);
        let changes = [
            Some(ShowtimeChange::Start(record.starts_at, record.version)),
            self.ctx.cluster.read(GetScheduledHours(record.showtime)).await?.map(ShowtimeChange::AccessibleHours),
            details.map(ShowtimeChange::DocumentDetails),
            tax.map(|it| ShowtimeChange::TaxTerms(Box::new(it.terms))),
            publication.limits_by_address.then_some(ShowtimeChange::LimitByAddress),
            is_presale.then_some(ShowtimeChange::Gate(Gate { admits: SaleAudience::Invited, needs_work: false })),
            is_presale.then(|| ShowtimeChange::Phases("Presale".to_owned(), Vec::from_iter(general_sale))),
            offers_transfers.then_some(ShowtimeChange::TransferTerms(transfers)),
        ];
        Ok(changes.into_iter().flatten().collect())
    }

    /// Applies `changes`, the ticket types, and the settings that the showtime takes over from replaced sales.
    pub(super) async fn apply_settings(
        &self,
        job: u64,
        record: &ShowtimeRecord,
        mut changes: Vec<ShowtimeChange>,
        replaced: &[ShowtimeId],
        publication: &Publication,
    ) -> Result<(), ServiceError> {
        changes.extend(self.pricing.initial_pricing(record, publication, replaced).await?);
        changes.extend(self.shared_codes(record.showtime, replaced).await?);
        // A job makes each kind of change only once, so the order below is the order of precedence.
        for &old in replaced {
            let includes = |setting: Setting, _: &str| {
                let is_set = setting == Setting::Access && publication.is_presale;
                setting.handling().in_replacement == Source::Comparison && !is_set
            };
            let wanted = Wanted { includes: &includes, is_new: true };
            require_applied(copy_settings(&self.ctx, job, (old, record.showtime), &wanted).await?)?;
        }
        require_applied(self.ctx.apply_changes(job, record.showtime, changes).await?)?;
        if let Some(minutes) = publication.length_minutes {
            let mut texts =
                RunningTime::fields(Some(RunningTime { minutes, local_minutes: publication.local_length_minutes }));
            texts.retain(|_, text| !text.is_empty());
            let change = ChangeProfile { by: UserId(0), of: ProfileOf::Event(record.event), texts };
            let request = step(RequestId(record.event.0.into()), "running time");
            self.ctx.cluster.directory(request, DirectoryCommand::ChangeProfile(change)).await?.outcome()?;
        }
        let Some(original) = relocated_from(record).or(publication.original) else { return Ok(()) };
        let includes = |setting: Setting, _: &str| {
            let handling = setting.handling();
            let is_inherited = !replaced.is_empty() && handling.in_replacement == Source::Inheritance;
            let is_set = match setting {
                Setting::Transfers => publication.offers_transfers,
                Setting::Addresses => publication.has_own_address_limit,
                _ => false,
            };
            handling.in_copy == Source::Comparison && !is_inherited && !is_set
        };
        let wanted = Wanted { includes: &includes, is_new: true };
        require_applied(copy_settings(&self.ctx, job, (original, record.showtime), &wanted).await?)
    }

    /// Takes over the access codes of the first replaced sale in the same group that has any. In a tour, the rounds have them.
    async fn shared_codes(
        &self,
        id: ShowtimeId,
        replaced: &[ShowtimeId],
    ) -> Result<Option<ShowtimeChange>, ServiceError> {
        for &old in replaced.iter().filter(|old| old.group() == id.group() && id.tour().is_none()) {
            if self.ctx.cluster.read(GetGate(old)).await?.codes > 0 {
                return Ok(Some(ShowtimeChange::ShareCodes(old)));
            }
        }
        Ok(None)
    }
}
