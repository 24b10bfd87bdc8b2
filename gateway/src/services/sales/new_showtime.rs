//! The job of a publication: creates each showtime in its shard, applies all its settings, and activates it.

use super::copy_settings::apply_setting_changes;
use super::date_settings::{DateSettings, plain_types};
use super::inheritance::{Inherited, InheritedCode, add_replaced_types};
use super::origin::{Origin, Target};
use super::transfer_deadlines::default_transfer_terms;
use crate::common::cluster_level::Feature;
use crate::common::error::{ServiceError, no_such_showtime};
use crate::common::idempotency::step;
use crate::common::running_time::RunningTime;
use crate::services::context::Context;
use crate::services::context::jobs::{Publication, require_applied};
use crate::services::pricing::ticket_types::find_by_name;
use crate::services::queue::QueueService;
use crate::services::queue::entry_gate::invitation_code_id;
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_engine::{
    ActivateShowtime, CategoryId, ChangeProfile, CreateShowtime, DirectoryCommand, Gate, GetScheduledHours,
    GetShowtimeRecord, GetSuccession, GetTour, InheritedQuota, PHASES_MAX, PROMO_CODES_MAX, Patchable, ProfileOf,
    PromoLimits, RequestId, SaleAudience, SalePhase, ShardCommand, ShowtimeChange, ShowtimeId, ShowtimeOptions,
    ShowtimeRecord, ShowtimeSettings, ShowtimeState, TicketType, TicketTypeId, Timestamp, TourId, TypeSettings, UserId,
};

/// The steps for one showtime.
pub(super) struct Provisioner {
    pub(super) ctx: Arc<Context>,
    pub(super) queue: Arc<QueueService>,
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
            changes.extend(self.own_settings(&record).await?);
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
    async fn own_settings(&self, record: &ShowtimeRecord) -> Result<Vec<ShowtimeChange>, ServiceError> {
        let tax = self.ctx.organisation_tax_terms(record.organisation).await?;
        let details = if tax.is_some() { Some(self.ctx.document_details(record, tax.as_ref()).await?) } else { None };
        let changes = [
            Some(ShowtimeChange::Start(record.starts_at, record.version)),
            self.ctx.cluster.read(GetScheduledHours(record.showtime)).await?.map(ShowtimeChange::AccessibleHours),
            details.map(ShowtimeChange::DocumentDetails),
            tax.map(|it| ShowtimeChange::TaxTerms(Box::new(it.terms))),
        ];
        Ok(changes.into_iter().flatten().collect())
    }

    /// Applies `changes`, and then all that the showtime gets from its draft, its original and the replaced sales.
    pub(super) async fn apply_settings(
        &self,
        job: u64,
        record: &ShowtimeRecord,
        mut changes: Vec<ShowtimeChange>,
        replaced: &[ShowtimeId],
        publication: &Publication,
    ) -> Result<(), ServiceError> {
        let id = record.showtime;
        let mut sources = Vec::new();
        for &old in replaced {
            sources.push((Origin::of_replaced(old, publication.original), *DateSettings::read(&self.ctx, old).await?));
        }
        if let Some(original) = publication.original.filter(|it| !replaced.contains(it)) {
            sources.push((Origin::Original(publication.sale_shift), *DateSettings::read(&self.ctx, original).await?));
        }
        let keeps_address_limit =
            !publication.has_own_address_limit && sources.iter().any(|(_, it)| it.view.settings.counts_addresses);
        changes
            .extend((publication.limits_by_address || keeps_address_limit).then_some(ShowtimeChange::LimitByAddress));
        changes.extend(share_codes(id, &sources));
        changes.extend(self.former_sales(id, replaced).await?);
        require_applied(self.ctx.apply_changes(job, id, changes).await?)?;

        let is_plain = sources.is_empty() && publication.ticket_types.is_empty();
        if !is_plain || publication.is_presale || publication.offers_transfers {
            let date = DateSettings::read(&self.ctx, id).await?;
            let changes = remaining_changes(&date, &sources, publication)?;
            require_applied(apply_setting_changes(&self.ctx, job, id, changes).await?)?;
        }
        if let Some(minutes) = publication.length_minutes {
            let mut texts =
                RunningTime::fields(Some(RunningTime { minutes, local_minutes: publication.local_length_minutes }));
            texts.retain(|_, text| !text.is_empty());
            let change = ChangeProfile { by: UserId(0), of: ProfileOf::Event(record.event), texts };
            let request = step(RequestId(record.event.0.into()), "running time");
            self.ctx.cluster.directory(request, DirectoryCommand::ChangeProfile(change)).await?.outcome()?;
        }
        Ok(())
    }

    /// Lets the tickets of all earlier sales in the same group count towards the limits per buyer and per address.
    async fn former_sales(
        &self,
        id: ShowtimeId,
        replaced: &[ShowtimeId],
    ) -> Result<Option<ShowtimeChange>, ServiceError> {
        if replaced.is_empty() || !self.ctx.level.supports(Feature::SettingsPatches).await? {
            return Ok(None);
        }
        let mut all = Vec::new();
        let mut unread = replaced.to_vec();
        while let Some(old) = unread.pop() {
            unread.extend(self.ctx.cluster.read(GetSuccession(old)).await?.replaced);
            all.extend((old.group() == id.group()).then_some(old));
        }
        Ok((!all.is_empty()).then_some(ShowtimeChange::FormerSales(all)))
    }
}

/// The performances that a new one takes settings from. An earlier one has precedence.
type Sources = [(Origin, DateSettings)];

fn replaced_sales(sources: &Sources) -> impl Iterator<Item = &DateSettings> {
    sources.iter().filter(|(origin, _)| origin.is_replaced()).map(|(_, it)| it)
}

/// Takes over the access codes of a replaced sale in the same group, with their uses. In a tour, the rounds have them.
fn share_codes(id: ShowtimeId, sources: &Sources) -> Option<ShowtimeChange> {
    let can_share = |old: &&DateSettings| old.record.showtime.group() == id.group() && old.has_access_codes();
    let old = replaced_sales(sources).filter(can_share).min_by_key(|it| it.view.access_codes == 0)?;
    id.tour().is_none().then_some(ShowtimeChange::ShareCodes(old.record.showtime))
}

/// The changes that give a showtime, as it was created, all its other settings and its promo codes.
fn remaining_changes(
    date: &DateSettings,
    sources: &Sources,
    publication: &Publication,
) -> Result<Vec<ShowtimeChange>, ServiceError> {
    let created = &date.view.settings;
    let mut wanted = created.clone();
    if wanted.types.is_empty() {
        wanted.types = drafted_types(publication);
        for (origin, old) in sources.iter().filter(|(origin, _)| origin.is_replaced()) {
            add_replaced_types(&mut wanted.types, old, *origin, Some(date.currency));
        }
    }
    let types = plain_types(&wanted.types);
    let target = Target {
        plan: (date.record.venue, date.record.seat_map_version),
        map: &date.layout.map,
        zone: &date.zone,
        starts_at: date.record.starts_at,
        sale: &date.record.sale,
        prices: (0..).map(CategoryId).zip(date.record.prices.iter().copied()).collect(),
        types: &types,
        is_in_tour: date.record.showtime.tour().is_some(),
    };
    let mut promo_codes = BTreeMap::<String, InheritedCode>::new();
    for (origin, source) in sources.iter().rev() {
        let inherited = Inherited::new(source, *origin, &target, date.read_at);
        // A source that has only the default does not undo what another source has.
        for value in inherited.values().filter(|value| created.get(value).as_ref() != Some(value)) {
            wanted.set(value)?;
        }
        for mut code in inherited.promo_codes {
            code.uses = code.uses.saturating_add(promo_codes.get(&code.promo.code).map_or(0, |it| it.uses));
            promo_codes.insert(code.promo.code.clone(), code);
        }
    }
    fit_shared_code(&mut wanted, date, publication);
    apply_review_choices(&mut wanted, date, publication);

    let mut changes = date.view.changes_to(&wanted)?;
    changes.extend(inherited_quotas(&types, sources));
    for InheritedCode { promo, limits, uses } in promo_codes.into_values().take(PROMO_CODES_MAX) {
        changes.push(ShowtimeChange::PromoCode(promo.clone(), uses));
        changes.extend((limits != PromoLimits::default()).then_some(ShowtimeChange::LimitedPromoCode(promo, limits)));
    }
    Ok(changes)
}

fn drafted_types(publication: &Publication) -> Vec<TypeSettings> {
    let type_limits = (1..=u8::MAX).map(TicketTypeId).zip(publication.type_limits.iter().copied()).collect();
    let options = ShowtimeOptions { type_limits, ..ShowtimeOptions::default() };
    TypeSettings::list(&publication.ticket_types, &options, &publication.tier_choices)
}

/// A shared code is hashed for its own sale. One that came with a replaced sale's codes stays, and a typed one follows later.
fn fit_shared_code(wanted: &mut ShowtimeSettings, date: &DateSettings, publication: &Publication) {
    let created = &date.view.settings;
    if created.shared_code.is_some() || publication.shared_code.is_some() {
        wanted.shared_code.clone_from(&created.shared_code);
        wanted.shared_code_orders_max = created.shared_code_orders_max;
    } else if let Some(code) = &mut wanted.shared_code {
        code.fingerprint = invitation_code_id(date.view.code_owner.unwrap_or(date.record.showtime), &code.text);
    }
}

/// Applies the boxes that the organiser has ticked on the review step.
fn apply_review_choices(wanted: &mut ShowtimeSettings, date: &DateSettings, publication: &Publication) {
    let now = date.read_at;
    let transfers = default_transfer_terms(date.record.starts_at);
    if publication.offers_transfers && wanted.transfers_until.is_none() && transfers.until > now {
        wanted.transfers_until = Some(transfers.until);
        wanted.transfer_days = Some(transfers.days);
    }
    // An outage may have delayed the job until the presale is over.
    if !publication.is_presale || publication.general_sale_at.is_some_and(|at| at <= now) {
        return;
    }
    wanted.admits = SaleAudience::Invited;
    "Presale".clone_into(&mut wanted.phase_name);
    // Inherited phases must not end this presale early.
    let earliest = publication.general_sale_at.or(wanted.opens_at).unwrap_or_default().max(now);
    for phase in &mut wanted.phases {
        if publication.general_sale_at.is_some() || phase.starts_at <= earliest {
            phase.gate = None;
        }
    }
    if let Some(starts_at) = publication.general_sale_at.filter(|at| *at < date.record.starts_at) {
        add_general_sale(&mut wanted.phases, starts_at);
    }
}

fn add_general_sale(phases: &mut Vec<SalePhase>, starts_at: Timestamp) {
    // Phases that only opened the sale have nothing left to do.
    phases.retain(|it| !it.prices.is_empty() || it.seats_per_buyer_max.or(it.rate_per_minute).is_some());
    if phases.iter().all(|it| it.starts_at != starts_at) {
        phases.truncate(PHASES_MAX - 1);
        phases.push(SalePhase { name: "General sale".to_owned(), starts_at, ..SalePhase::default() });
        phases.sort_by_key(|it| it.starts_at);
    }
    for phase in phases.iter_mut().filter(|it| it.starts_at == starts_at) {
        phase.gate = Some(Gate::default());
    }
}

/// The tickets of replaced sales stay valid, so they still use the quotas of the types with the same names.
fn inherited_quotas(types: &[TicketType], sources: &Sources) -> Option<ShowtimeChange> {
    let mut all = Vec::new();
    for old in replaced_sales(sources) {
        let former_types = old.types();
        for (it, ticket_type) in types.iter().zip((1..=u8::MAX).map(TicketTypeId)) {
            let Some(former_type) = find_by_name(&former_types, &it.name) else { continue };
            if let Some(&used) = old.view.quota_used.get(&former_type).filter(|used| **used > 0) {
                all.push(InheritedQuota { ticket_type, former_sale: old.record.showtime, former_type, used });
            }
        }
    }
    (!all.is_empty()).then_some(ShowtimeChange::InheritedQuotas(all))
}
