//! Schedules new showtimes in the directory, with the job that puts them on sale.

use super::accessible_seats::initial_opens_hours;
use super::defaults::{apply_choices, default_sale};
use super::draw_secret::generate_draw_secret;
use super::expected_demand::{ExpectedDemand, estimate_options};
use super::overlap::OverlapResolution;
use super::sale_settings::SaleChange;
use super::service::SalesService;
use super::tour_publication::TourChoice;
use crate::cache::Layout;
use crate::common::error::{ServiceError, no_such_event, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::services::context::jobs::{Publication, Task};
use crate::services::context::write_result::{IntoWriteResult, WriteResult};
use crate::tokens::Caller;
use std::collections::BTreeMap;
use std::time::Duration;
use vestibule_api::convert::time::time_text;
use vestibule_cluster::{Applied, Consistency};
use vestibule_engine::{
    EventId, FirstCommand, Money, Outcome, Planned, Refusal, RequestId, Sale, ScheduleAccessible, ScheduleInTour,
    ScheduleOverlapping, ScheduleShowtime, ShowtimeId, ShowtimeRecord, Timestamp, TourId, TourTarget, VenueId,
};

/// The details of a new showtime.
pub(crate) struct NewShowtime {
    pub(crate) event: EventId,
    pub(crate) venue: VenueId,
    pub(crate) starts_at: Timestamp,
    pub(crate) prices: BTreeMap<String, Money>,
    pub(crate) sale: SaleChange,
    /// How to treat overlapping showtimes at the venue. `None` skips the overlap check.
    pub(crate) overlaps: Option<OverlapResolution>,
    pub(crate) crowd: ExpectedDemand,
    /// The tour that gets this date.
    pub(crate) tour: Option<TourId>,
}

/// Options sent to the directory along with the sale settings of new showtimes.
pub(super) struct SchedulingOptions<'a> {
    /// See [`SaleChange::accessible_opens_hours`]. Shards store the hours separately from the settings. Recording them
    /// in the directory lets another gateway finish interrupted provisioning.
    pub(in crate::services) accessible: Option<Option<u32>>,
    pub(super) overlaps: Option<&'a OverlapResolution>,
    /// The showtime that the new ones are copied from.
    pub(super) original: Option<ShowtimeId>,
    /// Whether each showtime gets a dedicated group.
    pub(super) is_hot: bool,
    /// The organiser's estimate for each showtime, or for a new tour. Without one, a replacement keeps its predecessor's.
    pub(super) expected_buyers: Option<u64>,
    /// The existing tour that they join. A new one is in `publication`.
    pub(super) tour: Option<TourId>,
    pub(super) publication: &'a Publication,
}

impl SalesService {
    /// Puts a showtime on sale. The directory assigns its id and group, and a job does the rest.
    pub(crate) async fn put_on_sale(
        &self,
        caller: Caller,
        key: &IdempotencyKey,
        mut new: NewShowtime,
    ) -> Result<WriteResult<Box<ShowtimeRecord>>, ServiceError> {
        let organiser = caller.organiser()?;
        let entry = self.ctx.find_event(new.event, Consistency::Linearizable).await?.ok_or_else(no_such_event)?;
        organiser.require_owner(entry.organisation)?;
        let layout = self.ctx.cache.latest_layout(new.venue, Duration::ZERO).await?;
        organiser.require_owner(layout.organisation)?;
        let prices = prices_in_layout_order(&layout, std::mem::take(&mut new.prices))?;
        new.sale.check()?;
        if new.tour.is_some() {
            new.sale.check_for_tour_date()?;
        }
        self.keep_replaced_settings(caller, &mut new).await?;
        let accessible = new.sale.accessible_opens_hours;
        let by_address = new.sale.limit_by_address;
        let sale = new_sale_settings(new.starts_at, new.sale, self.ctx.clock.now())?;
        self.check_overlap_resolution(caller, new.overlaps.as_ref(), (new.venue, &[new.starts_at])).await?;

        let request = key.request_id(&*self.ctx.ids, organiser.user);
        let schedule = Planned::Showtime(ScheduleShowtime {
            by: organiser.user,
            event: new.event,
            venue: new.venue,
            seat_map_version: Some(layout.seat_map_version),
            starts_at: new.starts_at,
            prices,
            sale,
            draw_secret: generate_draw_secret(&self.ctx),
        });
        let limits_by_address = by_address.unwrap_or(true);
        let publication = Publication { limits_by_address, has_own_address_limit: true, ..Publication::default() };
        let options = SchedulingOptions {
            accessible,
            overlaps: new.overlaps.as_ref(),
            original: None,
            is_hot: new.crowd.is_hot(),
            expected_buyers: new.crowd.expected_buyers,
            tour: new.tour.map_or(TourChoice::Separate, TourChoice::Existing).joined(None, new.overlaps.as_ref()),
            publication: &publication,
        };
        let applied = self.schedule_showtimes(request, schedule, &layout, options).await?;
        self.evict_stale_layout(new.venue, &applied.result);
        if applied.result == Err(Refusal::VenueTaken) {
            return Err(self.venue_conflict_error(new.venue, &[new.starts_at]).await);
        }
        let written = applied.into_write_result(None, |outcome| match outcome {
            Outcome::ShowtimeStored { showtime } => Ok(showtime),
            other => Err(other),
        })?;
        self.finish_publication(std::slice::from_ref(&written.value), publication).await?;
        Ok(written)
    }

    /// Schedules showtimes in the directory.
    pub(super) async fn schedule_showtimes(
        &self,
        request: RequestId,
        planned: Planned,
        layout: &Layout,
        SchedulingOptions { accessible, overlaps: named, original, is_hot, expected_buyers, tour, publication }: SchedulingOptions<'_>,
    ) -> Result<Applied, ServiceError> {
        let task = Task::Publish(publication.clone());
        // An existing tour keeps its own estimate.
        let options = estimate_options(&self.ctx, if tour.is_some() { None } else { expected_buyers }).await?;
        let send = async |first: FirstCommand| {
            let begin = task.begin(layout.organisation, Some(first), options.clone())?;
            Ok::<_, ServiceError>(self.ctx.begin_job(request, begin).await?)
        };
        let new_tour = publication.tour.as_ref().map(|plan| plan.target(is_hot, self.ctx.clock.now()));
        let target = tour.map(TourTarget::Existing).or(new_tour);
        if named.is_some() || original.is_some() || is_hot || target.is_some() {
            let OverlapResolution { alongside: beside, replaces: replaced } = named.cloned().unwrap_or_default();
            let names_all = named.is_some();
            let hours = initial_opens_hours(layout, accessible);
            let overlapping = ScheduleOverlapping { beside, replaced, names_all, original, hours, is_hot, planned };
            if let Some(target) = target {
                return send(FirstCommand::ScheduleInTour(Box::new(ScheduleInTour {
                    tour: target,
                    schedule: overlapping,
                })))
                .await;
            }
            return send(FirstCommand::ScheduleOverlapping(overlapping)).await;
        }
        if let Some(hours) = initial_opens_hours(layout, accessible) {
            return send(FirstCommand::ScheduleAccessible(ScheduleAccessible { hours, planned })).await;
        }
        let command = match planned {
            Planned::Showtime(ask) => FirstCommand::ScheduleShowtime(ask),
            Planned::Draft(ask) => FirstCommand::PublishDraft(ask),
        };
        send(command).await
    }

    /// Evicts a venue's cached layout after a version mismatch, so that a retry reads the current one.
    pub(super) fn evict_stale_layout(&self, venue: VenueId, result: &Result<Outcome, Refusal>) {
        if matches!(result, Err(Refusal::VersionMismatch { .. })) {
            self.ctx.cache.evict_layout(venue);
        }
    }
}

/// The settings of a new sale. By default it ends when the show begins.
fn new_sale_settings(starts_at: Timestamp, input: SaleChange, now: Timestamp) -> Result<Sale, ServiceError> {
    if starts_at <= now {
        return Err(out_of_bounds("startsAt", format!("{} has passed", time_text(starts_at))));
    }
    let mut patch = input.patch(&default_sale())?;
    if patch.closes_at.is_none() {
        let opens = [("sale.prequeueAt", patch.prequeue_at), ("sale.opensAt", patch.opens_at)];
        if let Some((field, _)) = opens.into_iter().find(|(_, at)| at.flatten().is_some_and(|at| at >= starts_at)) {
            return Err(out_of_bounds(field, "must be before the show starts; set closesAt to sell after the start"));
        }
        patch.closes_at = Some(Some(starts_at));
    }
    Ok(apply_choices(&patch, &default_sale()))
}

/// One price for every category, in the order of the layout.
pub(super) fn prices_in_layout_order(
    layout: &Layout,
    mut given: BTreeMap<String, Money>,
) -> Result<Vec<Money>, ServiceError> {
    let mut prices = Vec::with_capacity(layout.map.categories.len());
    for category in &layout.map.categories {
        let missing = || ServiceError::PriceMissing { category: category.name.clone() };
        prices.push(given.remove(&category.name).ok_or_else(missing)?);
    }
    given.into_keys().next().map_or(Ok(prices), |category| Err(ServiceError::UnknownCategory { category }))
}
