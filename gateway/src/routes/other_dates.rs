//! API handlers that compare a showtime's settings with those of other dates, and copy them.

use super::pagination::Page;
use crate::cache::Layout;
use crate::common::error::out_of_bounds;
use crate::http::extract::{Body, Id, Query};
use crate::http::problem::Problem;
use crate::http::responses::{ApiResult, json};
use crate::services::{
    AppState, CopyRequest, CopyResult, DifferingSetting, Fact, Facts, PREVIEWED_MAX, Targets, format_seats,
};
use crate::tokens::Caller;
use axum::extract::State;
use http::StatusCode;
use std::collections::BTreeSet;
use std::sync::Arc;
use vestibule_api::bodies::runs::{CopySettingsInput, DifferenceBody, DifferenceList};
use vestibule_engine::ShowtimeId;

fn describe(facts: &Facts, layout: &Layout) -> String {
    Fact::describe_all(facts, |seats| format_seats(seats, layout).join("; "))
}

async fn difference_list(
    app: &AppState,
    caller: Caller,
    id: ShowtimeId,
    settings: Vec<DifferingSetting>,
) -> Result<DifferenceList, Problem> {
    let layout = &app.ctx.cache.showtime(id).await?.layout;
    let bodies = settings.iter().flat_map(|setting| {
        let version = setting.version();
        setting.dates.iter().map(move |(id, it)| DifferenceBody {
            setting: it.name.clone(),
            version: version.clone(),
            showtime_id: id.into(),
            current: describe(&it.current, layout),
            new: describe(&it.new, layout),
            conflict: it.conflict.map(str::to_owned),
            possible: it.is_possible,
        })
    });
    let items = bodies.collect();
    let status = app.other_dates.get_copy_status(caller, id).await?;
    Ok(DifferenceList {
        items,
        running: status.is_running,
        omitted_count: status.omitted.count(),
        omitted_showtime_ids: status.omitted.examples.into_iter().map(Into::into).collect(),
        next_cursor: None,
    })
}

/// The page of the other dates that a request previews.
async fn previewed_dates(
    app: &AppState,
    caller: Caller,
    id: ShowtimeId,
    page: &mut Page,
) -> Result<Vec<ShowtimeId>, Problem> {
    let mut dates = app.other_dates.list_dates(caller, id).await?;
    if dates.len() > PREVIEWED_MAX {
        page.limit = Some(page.limit.map_or(PREVIEWED_MAX, |limit| limit.min(PREVIEWED_MAX)));
    }
    page.select(&mut dates, ToString::to_string);
    page.check_cursor()?;
    Ok(dates)
}

pub(super) async fn list_differences(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    query: Query,
) -> ApiResult<DifferenceList> {
    let mut page = Page::of(&query);
    let previewed = previewed_dates(&app, caller, id, &mut page).await?;
    let settings = app.other_dates.list_differences(caller, id, &previewed).await?;
    page.respond(&difference_list(&app, caller, id, settings).await?)
}

pub(super) async fn copy_settings(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    query: Query,
    Body(input): Body<CopySettingsInput>,
) -> ApiResult<DifferenceList> {
    let deadline = app.ctx.config.long_change_deadline();
    let dates = input.showtime_ids.iter().map(|it| it.parse()).collect::<Result<BTreeSet<_>, _>>();
    let dates = dates.map_err(|_| out_of_bounds("showtimeIds", "expected showtime ids"))?;
    if input.all_dates && !dates.is_empty() {
        return Err(out_of_bounds("showtimeIds", "must be empty with allDates").into());
    }
    let targets = if input.all_dates { Targets::All } else { Targets::Chosen(dates) };
    let previewed = previewed_dates(&app, caller, id, &mut Page::of(&query)).await?;
    let request = CopyRequest { versions: input.settings, previewed, targets, deadline };
    match app.other_dates.apply_to_dates(caller, id, &request).await? {
        CopyResult::Finished(left) => json(StatusCode::OK, &difference_list(&app, caller, id, left).await?),
        CopyResult::Running => json(StatusCode::ACCEPTED, &difference_list(&app, caller, id, Vec::new()).await?),
    }
}
