//! API handlers that correct a venue's seating plan or time zone.

use crate::common::error::out_of_bounds;
use crate::http::extract::{Body, Id};
use crate::http::responses::{ApiResult, accepted, no_content};
use crate::services::{AppState, Completion, Correction, SEAT_MARKS, VenueChange, seat_ids};
use crate::tokens::Caller;
use axum::extract::State;
use std::sync::Arc;
use std::time::Duration;
use vestibule_api::bodies::runs::{CorrectionInput, TimeZoneInput};
use vestibule_engine::{Profile, VenueId};

pub(super) async fn correct_plan(
    State(app): State<Arc<AppState>>,
    Id(id): Id<VenueId>,
    caller: Caller,
    Body(input): Body<CorrectionInput>,
) -> ApiResult<()> {
    let deadline = app.ctx.config.long_change_deadline();
    app.catalogue.get_own_venue(caller, id).await?;
    let layout = app.ctx.cache.latest_layout(id, Duration::ZERO).await?;
    let seats = seat_ids(&input.seats, &layout)?;
    let category = input.category.map(|name| layout.require_category(name)).transpose()?;
    let flags = |names: Vec<String>| {
        let all = names.iter().try_fold(0, |all, name| Some(all | SEAT_MARKS.iter().find(|it| it.0 == name)?.1));
        all.ok_or_else(|| out_of_bounds("accessibility", "expected wheelchair, companion, restrictedView or stepFree"))
    };
    let correction = match (input.add, input.remove, category, input.accessibility.map(flags).transpose()?) {
        (None, true, None, None) => Correction::Remove(seats),
        (None, false, category, marks) if category.is_some() || marks.is_some() => {
            Correction::Change(seats, category, marks)
        }
        (Some(it), false, Some(category), marks) if seats.is_empty() => Correction::Add {
            section: it.section,
            row: it.row,
            numbers: it.numbers,
            category,
            marks: marks.unwrap_or(0),
        },
        _ => {
            let reason = "expected seats with remove, seats with category or accessibility, or add with category";
            return Err(out_of_bounds("seats", reason).into());
        }
    };
    let checked = app.inventory.check_correction(caller, id, correction).await?;
    Ok(match app.inventory.correct_plan(caller, checked, deadline).await? {
        Completion::Finished => no_content(),
        Completion::Running => accepted(),
    })
}

pub(super) async fn correct_time_zone(
    State(app): State<Arc<AppState>>,
    Id(id): Id<VenueId>,
    caller: Caller,
    Body(input): Body<TimeZoneInput>,
) -> ApiResult<()> {
    let change = VenueChange {
        name: None,
        city: None,
        time_zone: Some(input.time_zone),
        texts: Profile::new(),
        expected_digest: None,
    };
    if let Some((former, amend)) = app.catalogue.check_zone_correction(caller, id, change).await? {
        app.timetables.correct_time_zone(caller.organiser()?.organisation()?, former, amend).await?;
    }
    Ok(no_content())
}
