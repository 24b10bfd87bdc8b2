//! API handlers for settings across dates, sale phases, entry windows and corrections of a venue.

use super::entry::parse_gate;
use super::pagination::Page;
use super::showtimes::with_timetable_warnings;
use crate::cache::Layout;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Body, Id, Query};
use crate::http::problem::Problem;
use crate::http::responses::{ApiResult, accepted, json, no_content};
use crate::services::{
    AppState, Completion, CopyRequest, CopyResult, Correction, DifferingSetting, Fact, Facts, PREVIEWED_MAX,
    SEAT_MARKS, Targets, VenueChange, format_seats, seat_ids,
};
use crate::tokens::Caller;
use axum::extract::State;
use http::StatusCode;
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_api::bodies::runs::{
    CopySettingsInput, CorrectionInput, DifferenceBody, DifferenceList, EntryWindowList, EntryWindowsInput, PhasesBody,
    PhasesInput, TimeZoneInput,
};
use vestibule_api::convert::money::amounts;
use vestibule_engine::{CategoryId, EntryWindow, Gate, Patch, Profile, SalePhase, SettingValue, ShowtimeId, VenueId};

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
    let status = app.runs.get_copy_status(caller, id).await?;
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
    let mut dates = app.runs.other_dates(caller, id).await?;
    if dates.len() > PREVIEWED_MAX {
        page.limit = Some(page.limit.map_or(PREVIEWED_MAX, |limit| limit.min(PREVIEWED_MAX)));
    }
    page.select(&mut dates, ToString::to_string);
    page.check_cursor()?;
    Ok(dates)
}

/// When a change of many dates is answered with 202.
fn deadline(app: &AppState) -> Instant {
    Instant::now() + app.ctx.config.request_timeout * 3 / 4
}

fn category(layout: &Layout, category: String) -> Result<CategoryId, ServiceError> {
    layout.map.category_id(&category).ok_or(ServiceError::UnknownCategory { category })
}

pub(super) async fn list_differences(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    query: Query,
) -> ApiResult<DifferenceList> {
    let mut page = Page::of(&query);
    let previewed = previewed_dates(&app, caller, id, &mut page).await?;
    let settings = app.runs.list_differences(caller, id, &previewed).await?;
    page.respond(&difference_list(&app, caller, id, settings).await?)
}

pub(super) async fn copy_settings(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    query: Query,
    Body(input): Body<CopySettingsInput>,
) -> ApiResult<DifferenceList> {
    let deadline = deadline(&app);
    let dates = input.showtime_ids.iter().map(|it| it.parse()).collect::<Result<BTreeSet<_>, _>>();
    let dates = dates.map_err(|_| out_of_bounds("showtimeIds", "expected showtime ids"))?;
    if input.all_dates && !dates.is_empty() {
        return Err(out_of_bounds("showtimeIds", "must be empty with allDates").into());
    }
    let targets = if input.all_dates { Targets::All } else { Targets::Chosen(dates) };
    let previewed = previewed_dates(&app, caller, id, &mut Page::of(&query)).await?;
    let request = CopyRequest { versions: input.settings, previewed, targets, deadline };
    match app.runs.apply_to_dates(caller, id, &request).await? {
        CopyResult::Finished(left) => json(StatusCode::OK, &difference_list(&app, caller, id, left).await?),
        CopyResult::Running => json(StatusCode::ACCEPTED, &difference_list(&app, caller, id, Vec::new()).await?),
    }
}

pub(super) async fn show_phases(State(app): State<Arc<AppState>>, Id(id): Id<ShowtimeId>) -> ApiResult<PhasesBody> {
    let showtime = app.ctx.cache.showtime(id).await?;
    json(StatusCode::OK, &PhasesBody::new(&*showtime.options().await?, &showtime.layout.map, showtime.info.currency))
}

pub(super) async fn set_phases(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    Body(input): Body<PhasesInput>,
) -> ApiResult<PhasesBody> {
    let (_, showtime) = app.ctx.get_own_showtime(caller, id).await?;
    let mut phases = Vec::new();
    for it in input.upcoming {
        let mut phase = SalePhase {
            name: it.name,
            starts_at: it.starts_at.into(),
            seats_per_buyer_max: it.max_seats_per_buyer,
            rate_per_minute: it.rate_per_minute,
            ..SalePhase::default()
        };
        if it.entry.as_ref().is_some_and(|entry| entry.admits.is_none()) {
            return Err(out_of_bounds("admits", "required in the entry rules of a phase").into());
        }
        phase.gate = it.entry.map(|entry| parse_gate(entry, Gate::default())).transpose()?;
        for (name, price) in amounts(it.prices) {
            if price.currency != showtime.info.currency {
                return Err(out_of_bounds("prices", format!("the showtime sells in {}", showtime.info.currency)).into());
            }
            phase.prices.insert(category(&showtime.layout, name)?, price.amount);
        }
        phases.push(phase);
    }
    phases.sort_by_key(|it| it.starts_at);
    let patch = Patch::new([SettingValue::PhaseName(input.current_name), SettingValue::Phases(phases)]);
    app.sales.patch_settings(caller, id, &IdempotencyKey::new(None), patch).await?;
    let response = show_phases(State(Arc::clone(&app)), Id(id)).await?;
    Ok(with_timetable_warnings(&app, id, response).await)
}

pub(super) async fn list_windows(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
) -> ApiResult<EntryWindowList> {
    let showtime = app.ctx.cache.showtime(id).await?;
    let end = app.ctx.cached_event(showtime.info.event).await?.end_of(showtime.starts_at(), showtime.info.venue);
    let options = showtime.options().await?;
    json(StatusCode::OK, &EntryWindowList::new(end, &options.windows, &showtime.layout.map))
}

pub(super) async fn set_windows(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    Body(input): Body<EntryWindowsInput>,
) -> ApiResult<EntryWindowList> {
    let (_, showtime) = app.ctx.get_own_showtime(caller, id).await?;
    let mut windows = Vec::new();
    for it in input.items {
        let window = EntryWindow {
            from: it.from.into(),
            until: it.until.into(),
            categories: it
                .categories
                .into_iter()
                .map(|name| category(&showtime.layout, name))
                .collect::<Result<_, _>>()?,
        };
        windows.push(window);
    }
    windows.sort_by_key(|it| it.from);
    let patch = Patch::new([SettingValue::Windows(windows)]);
    app.sales.patch_settings(caller, id, &IdempotencyKey::new(None), patch).await?;
    list_windows(State(app), Id(id)).await
}

pub(super) async fn correct_plan(
    State(app): State<Arc<AppState>>,
    Id(id): Id<VenueId>,
    caller: Caller,
    Body(input): Body<CorrectionInput>,
) -> ApiResult<()> {
    let deadline = deadline(&app);
    app.catalogue.get_own_venue(caller, id).await?;
    let layout = app.ctx.cache.latest_layout(id, Duration::ZERO).await?;
    let seats = seat_ids(&input.seats, &layout)?;
    let category = input.category.map(|name| category(&layout, name)).transpose()?;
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
        app.runs.correct_time_zone(caller.organiser()?.organisation()?, former, amend).await?;
    }
    Ok(no_content())
}
