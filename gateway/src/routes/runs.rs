//! API handlers for settings across dates, sale phases, entry windows and corrections of a venue.

use super::entry::parse_gate;
use super::showtimes::with_timetable_warnings;
use crate::cache::Layout;
use crate::common::error::{ServiceError, out_of_bounds};
use crate::http::extract::{Body, Id};
use crate::http::problem::Problem;
use crate::http::responses::json;
use crate::services::{
    AppState, Correction, DifferingSetting, Fact, Facts, SEAT_MARKS, VenueChange, format_seats, seat_ids,
};
use crate::tokens::Caller;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use http::StatusCode;
use std::sync::Arc;
use std::time::Duration;
use vestibule_api::bodies::runs::{
    CopySettingsInput, CorrectionInput, DifferenceBody, DifferenceList, EntryWindowList, EntryWindowsInput, PhasesBody,
    PhasesInput, TimeZoneInput,
};
use vestibule_api::money::amounts;
use vestibule_api::time::time_text;
use vestibule_engine::{CategoryId, EntryWindow, Gate, Profile, SalePhase, ShowtimeId, VenueId};
use vestibule_web::{Language, Words};

type HandlerResult = Result<Response, Problem>;

fn describe(facts: &Facts, layout: &Layout) -> String {
    let parts = facts.iter().map(|(label, fact)| {
        let value = match fact {
            Fact::Text(text) => text.clone(),
            Fact::Number(number) => number.to_string(),
            Fact::Money(it) => format!("{} {}", it.amount, it.currency),
            Fact::Time(at) => time_text(*at),
            Fact::Span(span) => format!("{} s", span.0 / 1_000),
            Fact::Flag(is_on) => is_on.to_string(),
            Fact::Word(key) => Words::of(Language::English).word(key),
            Fact::Seats(seats) => format_seats(seats, layout).join("; "),
        };
        if label.is_empty() { value } else { format!("{label}: {value}") }
    });
    Vec::from_iter(parts).join(", ")
}

async fn respond_with(app: &AppState, id: ShowtimeId, settings: Vec<DifferingSetting>) -> HandlerResult {
    let layout = &app.ctx.cache.showtime(id).await?.layout;
    let bodies = settings.iter().flat_map(|setting| {
        let version = setting.version();
        setting.dates.iter().map(move |(id, it)| {
            let mut body = DifferenceBody::default();
            body.setting = it.name.clone();
            body.version = version.clone();
            body.showtime_id = id.to_string();
            body.current = describe(&it.current, layout);
            body.new = describe(&it.new, layout);
            body.conflict = it.conflict.map(str::to_owned);
            body.possible = it.is_possible;
            body
        })
    });
    json(StatusCode::OK, &DifferenceList::from_iter(bodies))
}

fn category(layout: &Layout, category: String) -> Result<CategoryId, ServiceError> {
    layout.map.category_id(&category).ok_or(ServiceError::UnknownCategory { category })
}

pub(super) async fn list_differences(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
) -> HandlerResult {
    respond_with(&app, id, app.runs.list_differences(caller, id).await?).await
}

pub(super) async fn copy_settings(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    Body(input): Body<CopySettingsInput>,
) -> HandlerResult {
    let dates = input.showtime_ids.iter().map(|it| it.parse()).collect::<Result<_, _>>();
    let dates = dates.map_err(|_| out_of_bounds("showtimeIds", "expected showtime ids"))?;
    respond_with(&app, id, app.runs.apply_to_dates(caller, id, &input.settings, &dates).await?).await
}

pub(super) async fn show_phases(State(app): State<Arc<AppState>>, Id(id): Id<ShowtimeId>) -> HandlerResult {
    let showtime = app.ctx.cache.showtime(id).await?;
    json(StatusCode::OK, &PhasesBody::new(&*showtime.options().await?, &showtime.layout.map, showtime.info.currency))
}

pub(super) async fn set_phases(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    Body(input): Body<PhasesInput>,
) -> HandlerResult {
    let (_, showtime) = app.ctx.get_own_showtime(caller, id).await?;
    let mut phases = Vec::new();
    for it in input.upcoming {
        let mut phase = SalePhase::default();
        phase.name = it.name;
        phase.starts_at = it.starts_at.0;
        phase.seats_per_buyer_max = it.max_seats_per_buyer;
        phase.rate_per_minute = it.rate_per_minute;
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
    app.runs.set_phases(caller, id, &input.current_name, phases).await?;
    let response = show_phases(State(Arc::clone(&app)), Id(id)).await?;
    Ok(with_timetable_warnings(&app, id, response).await)
}

pub(super) async fn list_windows(State(app): State<Arc<AppState>>, Id(id): Id<ShowtimeId>) -> HandlerResult {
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
) -> HandlerResult {
    let (_, showtime) = app.ctx.get_own_showtime(caller, id).await?;
    let mut windows = Vec::new();
    for it in input.items {
        let mut window = EntryWindow::default();
        window.from = it.from.0;
        window.until = it.until.0;
        window.categories =
            it.categories.into_iter().map(|name| category(&showtime.layout, name)).collect::<Result<_, _>>()?;
        windows.push(window);
    }
    app.runs.set_entry_windows(caller, id, windows).await?;
    list_windows(State(app), Id(id)).await
}

pub(super) async fn correct_plan(
    State(app): State<Arc<AppState>>,
    Id(id): Id<VenueId>,
    caller: Caller,
    Body(input): Body<CorrectionInput>,
) -> HandlerResult {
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
    app.inventory.correct_plan(caller, app.inventory.check_correction(caller, id, correction).await?).await?;
    Ok(StatusCode::NO_CONTENT.into_response())
}

pub(super) async fn correct_time_zone(
    State(app): State<Arc<AppState>>,
    Id(id): Id<VenueId>,
    caller: Caller,
    Body(input): Body<TimeZoneInput>,
) -> HandlerResult {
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
    Ok(StatusCode::NO_CONTENT.into_response())
}
