//! Drafts: unpublished showtimes, saved step by step and visible only to their organisation. Publishing puts them on
//! sale.
//!
//! A showtime keeps its draft's id unless it gets a dedicated group, or that of a sale that it replaces. The directory stores the
//! [`Outline`] as opaque text.

use super::copied_times::Anchors;
use super::draft_outline::{AccessibleHours, DATES_MAX, Outline, PublishBlocker};
use super::draw_secret::generate_draw_secret;
use super::expected_demand::ExpectedDemand;
use super::overlap::OverlapResolution;
use super::provisioning::{SchedulingOptions, prices_in_layout_order};
use super::replacement::Placement;
use super::sale_settings::SaleChange;
use super::service::SalesService;
use super::settled::read_settled;
use super::timetable::Timetable;
use super::tour_publication::TourChoice;
use crate::cache::Layout;
use crate::common::cluster_level::Feature;
use crate::common::error::{ServiceError, no_such_showtime, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::common::running_time::RunningTime;
use crate::common::{audit_notes, time_zones};
use crate::services::catalogue::events::check_event_details;
use crate::services::context::jobs::Publication;
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::services::pricing::ticket_type_spec::TicketTypeSpec;
use crate::tokens::{Caller, Organiser};
use jiff::tz::TimeZone;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;
use vestibule_engine::{
    DirectoryCommand, DraftRecord, DropDraft, EventDetails, EventId, GetDraft, GetDrafts, GetShowtimeRecord,
    GetSuccession, GetVenueDetails, Money, OrganisationId, Outcome, Planned, PlannedDate, PublishDraft, PutDraft,
    PutDraftWithDemand, Refusal, ShowtimeId, ShowtimeState, TicketTypeId, TierChoices, Timestamp, VenueId,
};

/// A stored draft with its parsed outline.
#[derive(Debug, Clone)]
pub(crate) struct Draft {
    pub(crate) id: ShowtimeId,
    pub(crate) organisation: OrganisationId,
    /// The existing event to which the draft adds a showtime.
    pub(crate) event: Option<EventId>,
    pub(crate) changed_at: Timestamp,
    pub(crate) version: u64,
    pub(crate) outline: Outline,
}

/// A partial update of a draft. `None` fields are unchanged.
#[derive(Clone, Default)]
pub(crate) struct DraftChange {
    /// The details of a new event.
    pub(crate) event: Option<EventDetails>,
    pub(crate) venue: Option<VenueId>,
    pub(crate) dates: Option<Vec<Timestamp>>,
    /// By category.
    pub(crate) prices: Option<BTreeMap<String, Money>>,
    pub(crate) sale: SaleChange,
    pub(crate) crowd: ExpectedDemand,
}

/// The organiser's confirmations that publishing may require.
#[derive(Debug, Clone, Default)]
pub(crate) struct PublishOptions {
    /// If the planned opening has passed, the sale opens at once.
    pub(crate) opens_now: bool,
    /// Offers bank transfers on the default terms, if the organisation has a bank account.
    pub(crate) offers_transfers: bool,
    /// How to treat overlapping showtimes at the venue. `None` skips the overlap check.
    pub(crate) overlaps: Option<OverlapResolution>,
    pub(crate) is_presale: bool,
    /// When a presale without rounds ends.
    pub(crate) general_sale_at: Option<Timestamp>,
    /// The access code of the presale.
    pub(crate) shared_code: Option<String>,
    pub(crate) tour: TourChoice,
}

fn parse_draft(record: DraftRecord) -> Result<Draft, ServiceError> {
    let mut outline: Outline = serde_json::from_str(&record.plan).map_err(ServiceError::internal)?;
    // Duplicate dates yield a single showtime.
    let mut known = BTreeSet::new();
    outline.dates.retain(|date| known.insert(*date));
    let DraftRecord { showtime, organisation, event, changed_at, version, .. } = record;
    Ok(Draft { id: showtime, organisation, event, changed_at, version, outline })
}

/// The draft or showtime that a new draft is copied from.
struct CopySource {
    event: Option<EventId>,
    outline: Outline,
    first_date: Option<Timestamp>,
    anchors: Option<Anchors>,
}

impl SalesService {
    /// A draft of the caller's organisation. Other organisations' drafts are reported as not found.
    pub(crate) async fn get_own_draft(&self, caller: Caller, id: ShowtimeId) -> Result<Draft, ServiceError> {
        let organiser = caller.organiser()?;
        let record = self.ctx.cluster.read(GetDraft(id)).await?;
        let record = record.filter(|record| organiser.require_owner(record.organisation).is_ok());
        parse_draft(*record.ok_or_else(no_such_showtime)?)
    }

    /// Like `get_own_draft`, but fails with `AlreadyOnSale` if the draft has been published.
    pub(crate) async fn get_unpublished_draft(&self, caller: Caller, id: ShowtimeId) -> Result<Draft, ServiceError> {
        match self.get_own_draft(caller, id).await {
            Err(error) if error.is_not_found() => {
                self.ctx.get_own_showtime(caller, id).await?;
                Err(ServiceError::AlreadyOnSale)
            }
            draft => draft,
        }
    }

    /// Applies a change to an outline without storing it.
    pub(crate) async fn apply_draft_change(
        &self,
        caller: Caller,
        outline: &mut Outline,
        change: DraftChange,
    ) -> Result<(), ServiceError> {
        let organiser = caller.organiser()?;
        change.sale.check()?;
        if let Some(event) = change.event {
            check_event_details(&event)?;
            outline.event = event;
        }
        if let Some(dates) = change.dates {
            outline.dates = dates;
            outline.restore_copied_closing();
        }
        if let Some(prices) = change.prices {
            outline.currency = prices.values().next().map(|price| price.currency).or(outline.currency);
            outline.prices = prices;
        }
        if let Some(venue) = change.venue {
            let layout = self.ctx.cache.layout(venue).await?;
            organiser.require_owner(layout.organisation)?;
            outline.has_pace = true;
            outline.set_venue(venue, &layout);
        }
        outline.crowd = change.crowd.with_fallback(outline.crowd);
        outline.change_sale(change.sale)?;
        outline.move_copied_times(self.ctx.clock.now());
        Ok(())
    }

    /// An organisation's drafts, most recently changed first.
    pub(crate) async fn list_drafts(&self, organisation: OrganisationId) -> Result<Vec<Draft>, ServiceError> {
        let drafts: Result<Vec<_>, _> =
            self.ctx.cluster.read(GetDrafts(organisation)).await?.into_iter().map(parse_draft).collect();
        let mut drafts = drafts?;
        drafts.sort_by_key(|draft| (std::cmp::Reverse(draft.changed_at), draft.id));
        Ok(drafts)
    }

    /// Creates a draft, for a new event or as another showtime of an existing one.
    pub(crate) async fn create_draft(
        &self,
        caller: Caller,
        key: &IdempotencyKey,
        event: Option<EventId>,
        outline: &Outline,
    ) -> Result<WriteResult<ShowtimeId>, ServiceError> {
        let organiser = caller.organiser()?;
        self.put_draft(organiser, key, organiser.organisation()?, None, event, outline).await
    }

    /// Saves a draft. Fails if it was modified concurrently.
    pub(crate) async fn save_draft(
        &self,
        caller: Caller,
        key: &IdempotencyKey,
        draft: &Draft,
    ) -> Result<WriteResult<ShowtimeId>, ServiceError> {
        let organiser = caller.organiser()?;
        let known = Some((draft.id, draft.version));
        self.put_draft(organiser, key, draft.organisation, known, draft.event, &draft.outline).await
    }

    async fn put_draft(
        &self,
        organiser: Organiser,
        key: &IdempotencyKey,
        organisation: OrganisationId,
        known: Option<(ShowtimeId, u64)>,
        event: Option<EventId>,
        outline: &Outline,
    ) -> Result<WriteResult<ShowtimeId>, ServiceError> {
        if outline.dates.len() > DATES_MAX {
            let reason = format!("got {} dates, expected at most {DATES_MAX}", outline.dates.len());
            return Err(out_of_bounds("startsAt", reason));
        }
        let mut outline = outline.clone();
        outline.move_copied_times(self.ctx.clock.now());
        let plan = serde_json::to_string(&outline).map_err(ServiceError::internal)?;
        // The outline is written as a whole, so it must be based on the stored version.
        let (draft, expected_version) = known.unzip();
        let put = PutDraft { by: organiser.user, organisation, draft, expected_version, event, plan };
        let request = key.step("draft").request_id(&*self.ctx.ids, organiser.user);
        let expected_buyers = outline.crowd.expected_buyers;
        let has_demand = expected_buyers.is_some() || outline.venue.is_some();
        let command = if has_demand && self.ctx.level.supports(Feature::ExpectedBuyers).await? {
            DirectoryCommand::PutDraftWithDemand(PutDraftWithDemand {
                draft: put,
                expected_buyers,
                venue: outline.venue,
            })
        } else {
            DirectoryCommand::PutDraft(put)
        };
        self.ctx.cluster.directory(request, command).await?.into_write_result(None, |outcome| match outcome {
            Outcome::DraftStored { draft, .. } => Ok(draft),
            other => Err(other),
        })
    }

    pub(crate) async fn delete_draft(
        &self,
        caller: Caller,
        key: &IdempotencyKey,
        id: ShowtimeId,
    ) -> Result<WriteResult<()>, ServiceError> {
        audit_notes::action("draft-delete");
        let organiser = caller.organiser()?;
        let request = key.step("drop").request_id(&*self.ctx.ids, organiser.user);
        self.get_unpublished_draft(caller, id).await?;
        let drop = DirectoryCommand::DropDraft(DropDraft { by: organiser.user, draft: id });
        self.ctx.cluster.directory(request, drop).await?.into_write_result(None, |outcome| match outcome {
            Outcome::Done => Ok(()),
            other => Err(other),
        })
    }

    /// Puts a draft on sale for all its dates and returns the first showtime's id. Fails if the draft changed after
    /// version `seen`, or if a required confirmation is missing.
    pub(crate) async fn publish_draft(
        &self,
        caller: Caller,
        key: &IdempotencyKey,
        id: ShowtimeId,
        seen: Option<u64>,
        options: &PublishOptions,
    ) -> Result<WriteResult<ShowtimeId>, ServiceError> {
        let organiser = caller.organiser()?;
        let request = key.step("publish").request_id(&*self.ctx.ids, organiser.user);
        let draft = match self.get_own_draft(caller, id).await {
            Err(error) if error.is_not_found() => {
                return self.finish_provisioning(organiser, id).await;
            }
            draft => draft?,
        };
        let outline = &self.with_venue_time_zone(draft.outline.clone()).await?;
        let now = self.ctx.clock.now();
        let layout = match outline.venue {
            Some(venue) => Some(self.ctx.cache.latest_layout(venue, Duration::ZERO).await?),
            None => None,
        };
        if let Some(gap) = outline.publish_blockers(draft.event.is_none(), layout.as_deref(), now).first() {
            return Err(gap.to_error());
        }
        let (Some(venue), Some(layout)) = (outline.venue, layout) else {
            return Err(PublishBlocker::MissingVenue.to_error());
        };
        organiser.require_owner(layout.organisation)?;
        if let Some(plan) = options.tour.plan() {
            plan.validate(&self.ctx).await?;
        }
        let tour = options.tour.joined(outline.original, options.overlaps.as_ref());
        if let Some(at) = outline.sale.opens_at.filter(|at| *at <= now && !options.opens_now && tour.is_none()) {
            return Err(ServiceError::OpeningPassed(at));
        }
        self.check_overlap_resolution(caller, options.overlaps.as_ref(), (venue, &outline.dates)).await?;
        let placement = Placement {
            existing_tour: tour,
            is_new_tour: options.tour.plan().is_some(),
            is_hot: outline.crowd.is_hot(),
            has_shared_code: options.shared_code.is_some(),
        };
        let replaced = self.read_replaced_sales(caller, options.overlaps.as_ref(), &outline.dates, &placement).await?;
        let date = |&starts_at: &Timestamp| {
            let mut sale = outline.sale_for_date(starts_at);
            if outline.original.is_none() {
                replaced.fill_draft(starts_at, &mut sale);
            }
            PlannedDate { starts_at, sale, draw_secret: generate_draw_secret(&self.ctx) }
        };
        let publish = PublishDraft {
            by: organiser.user,
            draft: id,
            expected_version: Some(seen.unwrap_or(draft.version)),
            event: draft.event.is_none().then(|| outline.event.clone()),
            venue,
            seat_map_version: Some(layout.seat_map_version),
            prices: prices_in_layout_order(&layout, outline.prices.clone())?,
            dates: outline.dates.iter().map(date).collect(),
        };
        let accessible = outline.accessible.map(|accessible| accessible.hours);
        let accessible = accessible.or(replaced.all().next().map(|it| it.view.settings.accessible_hours));
        let named = options.overlaps.as_ref();
        let original = outline.original;
        let sale_shift = match original {
            Some(id) => Anchors::of(&read_settled(self, id).await?.first_timetable()).shift_to(outline),
            None => None,
        };
        let ticket_types = outline.resolve_ticket_types(Some(&*layout))?;
        let offers_transfers = options.offers_transfers
            && self.ctx.organisation_profile_field(draft.organisation, "iban").await?.is_some();
        let type_limits: Vec<_> = outline.ticket_types.iter().map(TicketTypeSpec::limits).collect();
        let numbered = (1..=u8::MAX).map(TicketTypeId).zip(&outline.ticket_types);
        let tier_choices: TierChoices = numbered.filter_map(|(id, it)| Some((id, it.is_tier?))).collect();
        // The end may have been typed before the venue's time zone was known.
        let zone = time_zones::named(outline.zone.as_deref());
        let mut running_time = if draft.event.is_none() { outline.running_time() } else { None };
        if let (Some(typed), Some(&first)) = (&mut running_time, outline.dates.first()) {
            typed.minutes = RunningTime::between(first, typed.end(first, &zone), &zone).unwrap_or(*typed).minutes;
        }
        let publication = Publication {
            ticket_types,
            limits_by_address: !outline.ignores_addresses,
            has_own_address_limit: true,
            offers_transfers,
            type_limits,
            original,
            sale_shift,
            is_presale: options.is_presale,
            general_sale_at: options.general_sale_at,
            shared_code: options.shared_code.clone(),
            length_minutes: running_time.map(|it| it.minutes),
            local_length_minutes: running_time.and_then(|it| it.local_minutes),
            tier_choices,
            tour: options.tour.plan().cloned(),
        };
        let how = SchedulingOptions {
            accessible,
            overlaps: named,
            original,
            is_hot: outline.crowd.is_hot(),
            expected_buyers: outline.crowd.expected_buyers,
            tour,
            publication: &publication,
        };
        let applied = self.schedule_showtimes(request, Planned::Draft(publish), &layout, how).await?;
        self.evict_stale_layout(venue, &applied.result);
        if applied.result.is_ok() {
            audit_notes::action("publish");
        }
        if applied.result == Err(Refusal::NoSuchShowtime) {
            // A concurrent request has published the draft.
            return self.finish_provisioning(organiser, id).await;
        }
        if applied.result == Err(Refusal::VenueTaken) {
            return Err(self.venue_conflict_error(venue, &outline.dates).await);
        }
        let written = applied.into_write_result(None, |outcome| match outcome {
            Outcome::DraftPublished { showtimes } => Ok(showtimes),
            other => Err(other),
        })?;
        self.finish_publication(&written.value, publication).await?;
        let written = written.map(|showtimes| showtimes.first().map_or(id, |first| first.showtime));
        if written.value != id {
            self.ctx.forwards.insert(id, written.value);
        }
        Ok(written)
    }

    /// Completes provisioning for all showtimes of an event, given the id of an already published draft.
    pub(super) async fn finish_provisioning(
        &self,
        organiser: Organiser,
        id: ShowtimeId,
    ) -> Result<WriteResult<ShowtimeId>, ServiceError> {
        let find = |id| self.ctx.cluster.read(GetShowtimeRecord(id));
        let record = match find(id).await? {
            Some(record) => record,
            // A showtime with a dedicated group may have a different id from its draft.
            None => find(self.ctx.cluster.read(GetSuccession(id)).await?.successor.ok_or_else(no_such_showtime)?)
                .await?
                .ok_or_else(no_such_showtime)?,
        };
        let id = record.showtime;
        organiser.require_owner(record.organisation)?;
        for record in self.ctx.read_showtimes(record.event).await? {
            if record.state == ShowtimeState::Provisioning {
                self.finish_publication(&[record], Publication::default()).await?;
            }
        }
        Ok(WriteResult { value: id, replayed: true, index: 0 })
    }

    /// Copies a draft or a showtime into a new draft with other dates.
    pub(crate) async fn copy_sale(
        &self,
        caller: Caller,
        key: &IdempotencyKey,
        id: ShowtimeId,
        dates: Vec<Timestamp>,
    ) -> Result<WriteResult<ShowtimeId>, ServiceError> {
        let CopySource { event, outline, first_date, anchors } = match self.get_own_draft(caller, id).await {
            Err(error) if error.is_not_found() => self.outline_from_showtime(caller, id).await?,
            draft => {
                let draft = draft?;
                let first_date = draft.outline.dates.first().copied();
                let timetable = |at| Timetable::of_sale(&draft.outline.sale, at, TimeZone::UTC);
                let anchors = first_date.map(|at| Anchors::of(&timetable(at)));
                CopySource { event: draft.event, outline: draft.outline, first_date, anchors }
            }
        };
        let mut outline = self.with_venue_time_zone(outline).await?;
        let now = self.ctx.clock.now();
        if let Some(anchors) = anchors {
            outline.remember_copied_times(anchors, now);
        } else if outline.sale.opens_at.is_some_and(|at| at <= now) {
            // An opening in the past is not copied.
            outline.sale.prequeue_at = None;
            outline.sale.opens_at = None;
            outline.sale.beacon = None;
        }
        if let (Some(first), true) = (first_date, dates.is_empty()) {
            let end = outline.sale.closes_at.filter(|end| *end != first);
            outline.copied_closing = end.map(|end| (first, end));
        }
        outline.sale.closes_at = match (first_date, dates.first()) {
            (Some(first), Some(&date)) => {
                Outline { dates: vec![first], ..outline.clone() }.sale_for_date(date).closes_at
            }
            _ => None,
        };
        outline.dates = dates;
        self.create_draft(caller, key, event, &outline).await
    }

    /// A showtime's outline, with the prices and limits that its sale began with.
    async fn outline_from_showtime(&self, caller: Caller, id: ShowtimeId) -> Result<CopySource, ServiceError> {
        self.ctx.get_own_showtime(caller, id).await?;
        let original = read_settled(self, id).await?;
        let settings = original.first_settings();
        let names = original.layout.map.categories.iter().map(|category| category.name.clone());
        let outline = Outline {
            venue: Some(original.record.venue),
            currency: Some(original.currency),
            prices: names.zip(settings.prices.iter().copied()).collect(),
            ticket_types: original.ticket_types().into_iter().filter(|it| !it.is_retired).collect(),
            sale: settings.sale(),
            ignores_addresses: !original.passes_on_address_limit(),
            accessible: Some(AccessibleHours { hours: settings.accessible_hours }),
            has_pace: true,
            original: Some(id),
            ..Outline::default()
        };
        let anchors = Some(Anchors::of(&original.first_timetable()));
        Ok(CopySource {
            event: Some(original.record.event),
            outline,
            first_date: Some(original.record.starts_at),
            anchors,
        })
    }

    /// Sets the outline's time zone to the venue's, if the venue has one.
    pub(super) async fn with_venue_time_zone(&self, mut outline: Outline) -> Result<Outline, ServiceError> {
        if let Some(id) = outline.venue
            && let Some(venue) = self.ctx.cluster.read(GetVenueDetails(id)).await?
        {
            outline.zone = venue.time_zone.or(outline.zone);
        }
        Ok(outline)
    }

    /// The layout of a draft's venue, if one is chosen.
    pub(crate) async fn draft_layout(&self, outline: &Outline) -> Result<Option<Arc<Layout>>, ServiceError> {
        match outline.venue {
            Some(venue) => self.ctx.cache.layout(venue).await.map(Some),
            None => Ok(None),
        }
    }
}
