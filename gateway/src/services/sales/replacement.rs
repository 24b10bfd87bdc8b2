//! Prepares a replacement: its request begins with the settings of the replaced sale, and it is refused if it would lose
//! access codes or the count of a buyer's tickets. Both happen before the old sale ends, which cannot be undone.

use super::date_settings::DateSettings;
use super::defaults::default_sale;
use super::overlap::OverlapResolution;
use super::provisioning::NewShowtime;
use super::service::SalesService;
use super::settled::read_settled;
use super::timetable::Move;
use super::tour_publication::TourChoice;
use crate::common::cluster_level::Feature;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::tokens::Caller;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{Sale, SalePatch, ShowtimeState, Timestamp, TourId};

/// The sales that new dates replace, by the start of the date that replaces them.
pub(super) struct ReplacedSales(BTreeMap<Timestamp, Vec<DateSettings>>);

/// Where the new dates go.
pub(super) struct Placement {
    pub(super) existing_tour: Option<TourId>,
    pub(super) is_new_tour: bool,
    pub(super) is_hot: bool,
    /// Whether the organiser has typed a shared code, which replaces the old one.
    pub(super) has_shared_code: bool,
}

impl ReplacedSales {
    /// The sale whose settings a date keeps.
    pub(super) fn first_of(&self, date: Timestamp) -> Option<&DateSettings> {
        self.0.get(&date)?.first()
    }

    pub(super) fn all(&self) -> impl Iterator<Item = &DateSettings> {
        self.0.values().flatten()
    }

    /// Gives a draft's sale the replaced sale's settings for which the wizard has no field, unless the draft has set them.
    pub(super) fn fill_draft(&self, date: Timestamp, sale: &mut Sale) {
        let Some(old) = self.first_of(date).map(|it| &it.view.settings) else { return };
        let default = default_sale();
        sale.waitlist |= old.waitlist;
        if sale.admission.session_ttl == default.admission.session_ttl {
            sale.admission.session_ttl = old.session_ttl;
        }
        if sale.payment_ttl == default.payment_ttl {
            sale.payment_ttl = old.payment_ttl;
        }
    }
}

/// Sets the fields that a request has left out, apart from the opening. A replacement never opens unasked.
fn fill_request(patch: &mut SalePatch, old: &DateSettings, starts_at: Timestamp, now: Timestamp) {
    let kept = &old.view.settings;
    let closes_at = old.timetable().moved(Move::Start(starts_at, &old.zone)).closes_at;
    let opening = patch.opens_at.flatten().max(patch.prequeue_at.flatten());
    if closes_at.is_none_or(|at| Some(at) > opening.max(Some(now))) {
        patch.closes_at.get_or_insert(closes_at);
    }
    // A new time or limit takes along the value that depends on it.
    if patch.hold_ttl.is_none_or(|ttl| ttl == kept.hold_ttl) {
        patch.hold_total_max.get_or_insert(kept.hold_total_max);
    }
    if patch.seats_per_buyer_max.is_none_or(|max| max == kept.seats_per_buyer_max) {
        patch.seats_per_hold_max.get_or_insert(kept.seats_per_hold_max);
    }
    patch.method.get_or_insert(kept.method);
    patch.rate_per_minute.get_or_insert(kept.rate_per_minute);
    patch.active_max.get_or_insert(kept.active_max);
    patch.claim_ttl.get_or_insert(kept.claim_ttl);
    patch.session_ttl.get_or_insert(kept.session_ttl);
    patch.hold_ttl.get_or_insert(patch.hold_total_max.map_or(kept.hold_ttl, |total| total.min(kept.hold_ttl)));
    patch.payment_ttl.get_or_insert(kept.payment_ttl);
    patch.seats_per_buyer_max.get_or_insert(kept.seats_per_buyer_max);
    patch.prevent_orphans.get_or_insert(kept.prevent_orphans);
    patch.waitlist.get_or_insert(kept.waitlist);
}

impl SalesService {
    /// Completes the request of a replacement with the settings of the replaced sale.
    pub(super) async fn keep_replaced_settings(
        &self,
        caller: Caller,
        new: &mut NewShowtime,
    ) -> Result<(), ServiceError> {
        let overlaps = new.overlaps.as_ref();
        if overlaps.is_none_or(|it| it.replaces.is_empty()) {
            return Ok(());
        }
        self.check_overlap_resolution(caller, overlaps, (new.venue, &[new.starts_at])).await?;
        let placement = Placement {
            existing_tour: new.tour.map_or(TourChoice::Separate, TourChoice::Existing).joined(None, overlaps),
            is_new_tour: false,
            is_hot: new.crowd.is_hot(),
            has_shared_code: false,
        };
        let replaced = self.read_replaced_sales(caller, overlaps, &[new.starts_at], &placement).await?;
        if let Some(old) = replaced.first_of(new.starts_at) {
            fill_request(&mut new.sale.settings, old, new.starts_at, self.ctx.clock.now());
            new.sale.accessible_opens_hours.get_or_insert(old.view.settings.accessible_hours);
            new.sale.limit_by_address.get_or_insert(old.passes_on_address_limit());
        }
        Ok(())
    }

    /// Reads the sales to replace, which `check_overlap_resolution` must have accepted. Fails if they would lose something.
    pub(super) async fn read_replaced_sales(
        &self,
        caller: Caller,
        overlaps: Option<&OverlapResolution>,
        dates: &[Timestamp],
        placement: &Placement,
    ) -> Result<ReplacedSales, ServiceError> {
        let mut replaced = ReplacedSales(BTreeMap::new());
        for &id in BTreeSet::from_iter(overlaps.into_iter().flat_map(|it| &it.replaces)) {
            let old = read_settled(self, id).await?;
            if let Some(&date) = dates.iter().min_by_key(|date| date.0.abs_diff(old.record.starts_at.0)) {
                replaced.0.entry(date).or_default().push(*old);
            }
        }
        // On a retry, the sales have been replaced already.
        if replaced.all().all(|it| it.record.state != ShowtimeState::Archived) {
            check_nothing_is_lost(self, caller, &replaced, placement).await?;
        }
        Ok(replaced)
    }
}

async fn check_nothing_is_lost(
    sales: &SalesService,
    caller: Caller,
    replaced: &ReplacedSales,
    placement: &Placement,
) -> Result<(), ServiceError> {
    let refuse =
        |old: &DateSettings, reason| Err(out_of_bounds("replaces", format!("{} {reason}", old.record.showtime)));
    let is_plain = |it: &&DateSettings| it.record.showtime.tour().is_none();
    let needs_codes =
        |it: &&DateSettings| it.view.access_codes > 0 || it.has_access_codes() && !placement.has_shared_code;
    for of_date in replaced.0.values() {
        let mut with_codes = of_date.iter().filter(is_plain).filter(needs_codes);
        let Some(old) = with_codes.next() else { continue };
        if placement.is_new_tour || placement.existing_tour.is_some() {
            return refuse(old, "has access codes, which a tour cannot take over: give the new sale its own queue");
        }
        if let Some(other) = with_codes.next() {
            return refuse(other, "has access codes, like another replaced sale: only one sale's codes can be kept");
        }
        if placement.is_hot
            && !sales.ctx.level.supports(Feature::SettingsPatches).await?
            && sales.get_dedicated_group(caller, old.record.showtime).await?.until.is_none()
        {
            return refuse(old, "has access codes, which a dedicated group would lose until the upgrade is finalised");
        }
    }
    let first_group = replaced.all().next().map(|it| it.record.showtime.group());
    let tour_group = if placement.is_new_tour { first_group } else { placement.existing_tour.map(TourId::group) };
    let is_elsewhere = |it: &DateSettings| tour_group.is_some_and(|group| group != it.record.showtime.group());
    let is_split = replaced.all().any(is_elsewhere);
    let has_tickets = |it: &&DateSettings| it.view.availability.iter().any(|counts| counts.held + counts.sold > 0);
    match replaced.all().filter(|it| is_elsewhere(it) || placement.is_new_tour && is_split).find(has_tickets) {
        Some(old) => {
            refuse(old, "has tickets, which the tour's limits could not count: give the new sale its own queue")
        }
        None => Ok(()),
    }
}
