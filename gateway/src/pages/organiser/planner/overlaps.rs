//! Scheduling conflicts: other showtimes at a draft's venue and time.

use super::context::PlannerContext;
use crate::http::problem::Problem;
use crate::pages::organiser::stats::sale_stats;
use crate::pages::organiser::timetable::timetable_rows;
use crate::pages::shared::view_models::show;
use crate::services::InheritedTerms;
use vestibule_engine::{ShowtimeRecord, ShowtimeState, VenueId};
use vestibule_web::views::{InheritedView, ReviewStep, ShowtimeListRow};

/// Maximum number of overlapping showtimes listed. If there are more, the page asks again.
pub(super) const OVERLAPS_MAX: usize = 20;

/// The venue of the showtime from which the draft was copied.
async fn original_venue(context: &PlannerContext) -> Option<VenueId> {
    let original = context.app.ctx.cache.showtime(context.outline.original?).await.ok()?;
    Some(original.info.venue)
}

/// Finds overlapping showtimes in venues that may be the same hall. A corrected seat list creates a new venue, which
/// the directory treats as unrelated.
pub(super) async fn overlaps_on_other_plans(context: &PlannerContext) -> Result<Vec<ShowtimeRecord>, Problem> {
    let Some(own) = context.venues.iter().find(|venue| Some(venue.venue) == context.outline.venue) else {
        return Ok(Vec::new());
    };
    let name = own.name.to_lowercase();
    let original = original_venue(context).await;
    let mut venues = Vec::new();
    for other in context.venues.iter().rev().filter(|other| other.venue != own.venue) {
        venues.extend((other.name.to_lowercase() == name || Some(other.venue) == original).then_some(other.venue));
    }
    let mut found = Vec::new();
    for venue in venues.into_iter().take(OVERLAPS_MAX) {
        found
            .extend(context.app.sales.list_overlapping_showtimes(context.caller, venue, &context.outline.dates).await?);
    }
    found.retain(|record| record.state == ShowtimeState::Active);
    found.truncate(OVERLAPS_MAX / 2);
    Ok(found)
}

/// The values of `organiser/plan/inherited.html`.
fn inherited_view(context: &PlannerContext, terms: &InheritedTerms, is_copy: bool) -> InheritedView {
    InheritedView {
        is_copy,
        exclusions: terms.exclusions.iter().map(|it| it.name()).collect(),
        rows: timetable_rows(&terms.times, context.outline.effective_time_zone(&context.venues)),
        is_restricted: terms.is_restricted,
        has_phase_prices: terms.has_phase_prices,
        has_own_codes: terms.has_own_codes,
    }
}

/// Adds what a copy keeps of its original, and the times of any draft that do not fit.
pub(super) async fn add_inherited(context: &PlannerContext, review: &mut ReviewStep) -> Result<(), Problem> {
    let terms = Box::pin(context.app.timetables.preview_draft(&context.outline, None)).await?;
    let view = inherited_view(context, &terms, context.outline.original.is_some());
    review.inherited = (!view.exclusions.is_empty() || !view.rows.is_empty()).then_some(view);
    Ok(())
}

/// Adds the overlapping showtimes to the page. Lists none if the directory is unavailable;
/// the directory checks again on publication.
pub(super) async fn add_overlaps(context: &PlannerContext, review: &mut ReviewStep) {
    let app = &context.app;
    let outline = &context.outline;
    let (Some(venue), Some(layout)) = (outline.venue, &context.layout) else { return };
    let mut found = overlaps_on_other_plans(context).await.unwrap_or_default();
    found.extend(app.sales.list_overlapping_showtimes(context.caller, venue, &outline.dates).await.unwrap_or_default());
    for record in found.iter().take(OVERLAPS_MAX) {
        if (record.venue, record.seat_map_version) != (venue, layout.seat_map_version) {
            review.other_plans.push(record.showtime.to_string());
        }
        // Skip a showtime that is still being created.
        let Ok(showtime) = app.ctx.cache.showtime(record.showtime).await else { continue };
        if let Ok(terms) = Box::pin(app.timetables.preview_draft(outline, Some(record.showtime))).await {
            review.replacements.insert(record.showtime.to_string(), inherited_view(context, &terms, false));
        }
        let cached_event = app.ctx.cached_event(record.event).await.ok();
        let figures = match showtime.status().await {
            Ok(status) => {
                sale_stats(app, context.caller, &showtime.queue(), cached_event.as_deref(), &status).await.ok()
            }
            Err(_) => None,
        };
        review.overlaps.push(ShowtimeListRow {
            show: show(&showtime, cached_event.as_deref()),
            figures,
            totals: None,
            readiness: None,
        });
    }
}
