//! Other showtimes that the venue has at the time of a draft.

use super::context::Scene;
use crate::http::problem::Problem;
use crate::pages::organiser::stats::figures;
use crate::pages::view_models::show;
use vestibule_engine::{ShowtimeRecord, ShowtimeState, VenueId};
use vestibule_web::views::{Details, Evening};

/// How many other showtimes the page names. If there are more, it asks again.
pub(super) const OTHERS_MAX: usize = 20;

/// The venue and the version of the layout of the show of which the draft is a copy.
async fn original_layout(scene: &Scene) -> Option<(VenueId, u32)> {
    let original = scene.desk.mirror.showtime(scene.outline.original?).await.ok()?;
    Some((original.info.venue, original.layout.seat_map_version))
}

/// Showtimes at the planned time in what may be the same hall: a corrected seat list makes a venue of its own, and the
/// directory knows nothing of that.
pub(super) async fn on_other_plans(scene: &Scene) -> Result<Vec<ShowtimeRecord>, Problem> {
    let Some(own) = scene.venues.iter().find(|venue| Some(venue.venue) == scene.outline.venue) else {
        return Ok(Vec::new());
    };
    let (name, original) = (own.name.to_lowercase(), original_layout(scene).await.map(|(venue, _)| venue));
    let mut venues = Vec::new();
    for other in scene.venues.iter().rev().filter(|other| other.venue != own.venue) {
        venues.extend((other.name.to_lowercase() == name || Some(other.venue) == original).then_some(other.venue));
    }
    let mut found = Vec::new();
    for venue in venues.into_iter().take(OTHERS_MAX) {
        found.extend(scene.desk.see_overlapping(scene.caller, venue, &scene.outline.dates).await?);
    }
    found.retain(|record| record.state == ShowtimeState::Active);
    found.truncate(OTHERS_MAX / 2);
    Ok(found)
}

/// Other showtimes that the venue has at the time of a planned one, and what a copy takes over. If the directory does not
/// answer, there are none: it decides when the draft is published.
pub(super) async fn tell_of_others(scene: &Scene, details: &mut Details) {
    let (desk, outline) = (&scene.desk, &scene.outline);
    let (Some(venue), Some(layout)) = (outline.venue, &scene.layout) else { return };
    details.copy_keeps = original_layout(scene).await.map(|original| original == (venue, layout.seat_map_version));
    let mut found = on_other_plans(scene).await.unwrap_or_default();
    found.extend(desk.see_overlapping(scene.caller, venue, &outline.dates).await.unwrap_or_default());
    for record in found.iter().take(OTHERS_MAX) {
        if (record.venue, record.seat_map_version) != (venue, layout.seat_map_version) {
            details.other_plans.push(record.showtime.to_string());
        }
        // One that is only half made is not shown to anybody yet.
        let Ok(showtime) = desk.mirror.showtime(record.showtime).await else { continue };
        let bill = desk.on_the_bill(record.event).await.ok();
        let figures = match showtime.status().await {
            Ok(status) => figures(desk, scene.caller, &showtime, bill.as_deref(), &status).await.ok(),
            Err(_) => None,
        };
        details.others.push(Evening { show: show(&showtime, bill.as_deref()), figures });
    }
}
