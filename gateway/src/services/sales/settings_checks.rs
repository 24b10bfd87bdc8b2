//! The checks of changed settings that the engine cannot make, and their audit notes.
//!
//! Only what differs is checked. A retry therefore passes, even if a time has gone by since its first attempt.

use super::phases::price_changes;
use super::service::SalesService;
use super::timetable::{Misfit, Slot, Timetable};
use super::transfer_deadlines::venue_zone;
use crate::cache::{Queue, Showtime};
use crate::common::audit_notes;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::validation::{check_lines, check_name};
use crate::services::catalogue::payee::payee_from_profile;
use crate::services::context::settings_notes::note_settings;
use vestibule_api::convert::time::time_text;
use vestibule_cluster::Consistency;
use vestibule_engine::{GetProfiles, Millis, OFFER_TTL_MAX, OrganisationId, ProfileOf, SettingsView, ShowtimeSettings};

impl SalesService {
    /// Whether an organisation can receive bank transfers.
    pub(crate) async fn has_bank_account(&self, organisation: OrganisationId) -> Result<bool, ServiceError> {
        let of = ProfileOf::Organisation(organisation);
        let profile = self.ctx.cluster.read(GetProfiles(vec![of])).await?.remove(&of).unwrap_or_default();
        Ok(payee_from_profile(|name| profile.get(name).cloned()).is_some())
    }
}

/// The timetable without the running time, which belongs to the event.
pub(super) async fn timetable_of(showtime: &Showtime, settings: &ShowtimeSettings) -> Result<Timetable, ServiceError> {
    showtime.read_schedule(Consistency::Linearizable).await?;
    Ok(Timetable::of_settings(settings, showtime.starts_at(), venue_zone(showtime)))
}

pub(super) async fn check_change(
    sales: &SalesService,
    queue: &Queue,
    before: &ShowtimeSettings,
    after: &ShowtimeSettings,
) -> Result<(), ServiceError> {
    let now = sales.ctx.clock.now();
    if after.closes_at != before.closes_at
        && let Some(closes_at) = after.closes_at.filter(|at| *at <= now)
    {
        let reason = format!("{} has passed; to end the sale now, close the queue", time_text(closes_at));
        return Err(out_of_bounds("closesAt", reason));
    }
    if after.message != before.message {
        check_lines("text", after.message.as_deref().unwrap_or_default())?;
    }
    if after.admits != before.admits {
        sales.queue.check_provider(&after.gate())?;
    }
    if after.offer_ttl != before.offer_ttl && after.offer_ttl.is_some_and(|it| it == Millis(0) || it > OFFER_TTL_MAX) {
        return Err(out_of_bounds("offerSeconds", "expected at least a second and at most seven days"));
    }
    if after.returns_until != before.returns_until
        && after.returns_until.is_some_and(|at| at <= now || at > queue.ends_at())
    {
        return Err(out_of_bounds("until", "expected a future time, no later than the start of the showtime"));
    }
    if after.transfer_terms() != before.transfer_terms()
        && let Some(terms) = after.transfer_terms()
    {
        if terms.until <= now {
            return Err(out_of_bounds("until", format!("{} has passed", time_text(terms.until))));
        }
        if !sales.has_bank_account(queue.organisation()).await? {
            return Err(out_of_bounds("iban", "the seller has no bank account yet: set accountHolder and iban first"));
        }
    }
    if after.phase_name != before.phase_name {
        check_name("currentName", &after.phase_name)?;
    }
    if after.phases != before.phases {
        check_phases(sales, queue.require_showtime()?, after).await?;
    }
    if after.windows != before.windows {
        check_entry_windows(sales, queue.require_showtime()?, after).await?;
    }
    Ok(())
}

async fn check_phases(sales: &SalesService, showtime: &Showtime, after: &ShowtimeSettings) -> Result<(), ServiceError> {
    for phase in &after.phases {
        check_name("name", &phase.name)?;
        phase.gate.iter().try_for_each(|gate| sales.queue.check_provider(gate))?;
    }
    let now = sales.ctx.clock.now();
    let conflicts = timetable_of(showtime, after).await?.conflicts(now);
    let is_late = conflicts.iter().any(|it| matches!(it.slot, Slot::Phase(_)) && it.misfit == Misfit::AfterClosing);
    if is_late || after.phases.iter().any(|it| it.starts_at <= now) {
        return Err(out_of_bounds("startsAt", "a phase must begin in the future, and before the sale closes"));
    }
    Ok(())
}

/// A mistyped date would keep every guest out.
async fn check_entry_windows(
    sales: &SalesService,
    showtime: &Showtime,
    after: &ShowtimeSettings,
) -> Result<(), ServiceError> {
    let ctx = &sales.ctx;
    let mut timetable = timetable_of(showtime, after).await?;
    timetable.running_time = ctx.event_cache.refresh(&ctx.cluster, showtime.info.event).await?.running_time();
    if timetable.conflicts(ctx.clock.now()).iter().any(|it| it.misfit == Misfit::OutsidePerformance) {
        let reason = format!(
            "the performance runs from {} to {}: see the event's lengthMinutes",
            time_text(timetable.starts_at),
            time_text(timetable.ends_at())
        );
        return Err(out_of_bounds("from", reason));
    }
    Ok(())
}

pub(super) fn note_change(queue: &Queue, before: &SettingsView, after: &ShowtimeSettings) {
    for it in price_changes(&before.availability, &before.settings.phases, &after.phases) {
        audit_notes::price(&it.name, it.before, it.after);
    }
    note_settings(queue, &before.settings, after);
}
