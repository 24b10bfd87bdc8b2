//! Scheduling conflicts: other showtimes at a draft's venue and time.

use super::context::PlannerContext;
use crate::http::problem::Problem;
use crate::pages::organiser::stats::sale_stats;
use crate::pages::organiser::timetable::inherited_view;
use crate::pages::shared::view_models::show;
use vestibule_engine::{ShowtimeRecord, ShowtimeState, VenueId};
use vestibule_web::views::{ReviewStep, ShowtimeListRow};

/// Maximum number of overlapping showtimes listed. If there are more, the page asks again.
pub(super) const OVERLAPS_MAX: usize = 20;

/// The venue and layout version of the showtime from which the draft was copied.
async fn original_layout(context: &PlannerContext) -> Option<(VenueId, u32)> {
    let original = context.app.ctx.cache.showtime(context.outline.original?).await.ok()?;
    Some((original.info.venue, original.layout.seat_map_version))
}

/// Finds overlapping showtimes in venues that may be the same hall. A corrected seat list creates a new venue, which
/// the directory treats as unrelated.
pub(super) async fn overlaps_on_other_plans(context: &PlannerContext) -> Result<Vec<ShowtimeRecord>, Problem> {
    let Some(own) = context.venues.iter().find(|venue| Some(venue.venue) == context.outline.venue) else {
        return Ok(Vec::new());
    };
    let name = own.name.to_lowercase();
    let original = original_layout(context).await.map(|(venue, _)| venue);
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

/// Adds the overlapping showtimes to the page, and whether a copied draft keeps its original's layout. Lists none if
/// the directory is unavailable; the directory checks again on publication.
pub(super) async fn add_overlaps(context: &PlannerContext, review: &mut ReviewStep) {
    let app = &context.app;
    let outline = &context.outline;
    let (Some(venue), Some(layout)) = (outline.venue, &context.layout) else { return };
    review.inherits_blocks =
        original_layout(context).await.map(|original| original == (venue, layout.seat_map_version));
    let mut found = overlaps_on_other_plans(context).await.unwrap_or_default();
    found.extend(app.sales.list_overlapping_showtimes(context.caller, venue, &outline.dates).await.unwrap_or_default());
    for record in found.iter().take(OVERLAPS_MAX) {
        if (record.venue, record.seat_map_version) != (venue, layout.seat_map_version) {
            review.other_plans.push(record.showtime.to_string());
        }
        // Skip a showtime that is still being created.
        let Ok(showtime) = app.ctx.cache.showtime(record.showtime).await else { continue };
        let loses_codes = app.runs.replacement_loses_codes(context.caller, record.showtime, outline.crowd).await;
        if let Ok(inherited) = app.runs.preview_draft(outline, Some(record.showtime)).await {
            let zone = outline.effective_time_zone(&context.venues);
            let part = inherited_view(&inherited, loses_codes.unwrap_or(true), zone);
            review.replacements.extend(part.map(|part| (record.showtime.to_string(), part)));
        }
        let cached_event = app.ctx.cached_event(record.event).await.ok();
        let figures = match showtime.status().await {
            Ok(status) => sale_stats(app, context.caller, &showtime, cached_event.as_deref(), &status).await.ok(),
            Err(_) => None,
        };
        review.overlaps.push(ShowtimeListRow { show: show(&showtime, cached_event.as_deref()), figures, totals: None });
    }
}
