//! The page of a tour's limit and rounds. The fields of a round end with its id, and those of a new one with `new` or,
//! for a ballot, with `ballot`.

use super::form_state::{RejectedForm, form_state};
use super::round_cap::{cap_fields, read_cap};
use crate::cache::Status;
use crate::common::error::no_such_showtime;
use crate::common::idempotency::IdempotencyKey;
use crate::drand::default_round;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::edits::Field;
use crate::pages::shared::entry_requirements::{parse_admits, requirements_view};
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::{FieldErrors, FormReader, positive, text_of};
use crate::pages::shared::local_time::VenueTimeZone;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::tour::{is_ahead, tour_zone};
use crate::pages::shared::view_models::{moment, show_of_queue};
use crate::pages::shared::visit::{FrameSettings, Visit, error_notice};
use crate::services::{AppState, BALLOT_TURN_DEFAULT, RoundPlan, SaleChange};
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use vestibule_api::Code;
use vestibule_engine::{
    BALLOT_TURN_MAX, Method, Millis, PHASE_NAME_LEN_MAX, Patch, QueueState, ROUND_CLASH_REASON, ROUND_TOO_LATE_REASON,
    RoundSettings, RoundStatus, RoundValue, Sale, SalePatch, SettingsView, ShowtimeId, TOUR_ROUNDS_MAX, Timestamp,
    TourId, TourStatus,
};
use vestibule_web::views::{DateLimit, Forms, RoundRefusal, RoundRow, RoundsPage};

const HOUR: Millis = Millis::from_secs(3_600);

/// Why a form was not saved.
enum Rejection {
    Fields(FieldErrors),
    Refused(Problem),
    /// The visit has the fields that somebody else has changed.
    Conflict,
}

/// One of the page's forms.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Part {
    Limit,
    Round(ShowtimeId),
    NewRound,
    Removal,
}

/// A form that was not saved.
struct Unsaved<'a> {
    part: Part,
    form: &'a Form,
    rejection: Rejection,
}

fn path_of(tour: TourId) -> String {
    format!("/organiser/tours/{tour}")
}

/// `GET /organiser/tours/{tour}`
pub(crate) async fn show_page(
    Id(tour): Id<TourId>,
    caller: Caller,
    visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    render(tour, caller, visit, None, query.text("done")).await
}

/// `POST /organiser/tours/{tour}/limit`
pub(crate) async fn save_limit(
    Id(tour): Id<TourId>,
    caller: Caller,
    mut visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let saved = try_save_limit(&mut visit, caller, tour, &form).await;
    respond(tour, caller, visit, Part::Limit, &form, saved).await
}

/// `POST /organiser/tours/{tour}/rounds`
pub(crate) async fn add_round(
    Id(tour): Id<TourId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let saved = if form.has("ballot") {
        try_add_ballot(&visit.app, caller, tour, &form).await
    } else {
        try_add_round(&visit.app, caller, tour, &form).await
    };
    respond(tour, caller, visit, Part::NewRound, &form, saved).await
}

/// `POST /organiser/tours/{tour}/rounds/{showtime}`
pub(crate) async fn save_round(
    Id(tour): Id<TourId>,
    Id(round): Id<ShowtimeId>,
    caller: Caller,
    mut visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let saved = try_save_round(&mut visit, caller, tour, round, &form).await;
    respond(tour, caller, visit, Part::Round(round), &form, saved).await
}

/// `POST /organiser/tours/{tour}/rounds/{showtime}/remove`
pub(crate) async fn remove_round(
    Id(tour): Id<TourId>,
    Id(round): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let removed = with_retry(|| visit.app.tours.remove_round(caller, tour, &form.key, round)).await;
    respond(tour, caller, visit, Part::Removal, &form, removed.map(drop).map_err(Rejection::Refused)).await
}

/// The settings of a round, and those that only rounds have.
async fn read_round(
    app: &AppState,
    caller: Caller,
    tour: TourId,
    id: ShowtimeId,
) -> Result<(Box<SettingsView>, RoundSettings), Problem> {
    let view = with_retry(|| app.tours.get_round_settings(caller, tour, id)).await?;
    let round = view.round.clone().ok_or_else(no_such_showtime)?;
    Ok((view, round))
}

fn limit_fields(round: &RoundSettings) -> Vec<Field> {
    vec![
        Field::text("tour-limit", &text_of(round.tour_seats_max)),
        Field::checkbox("addresses", round.tour_counts_addresses).labelled("rounds-limit-addresses"),
    ]
}

/// Whether the round's form has the checkbox for public randomness. One that it lacks would look unticked.
fn asks_for_randomness(view: &SettingsView) -> bool {
    view.settings.method == Method::Draw && matches!(view.state, QueueState::Scheduled | QueueState::Prequeue)
}

fn round_fields(id: ShowtimeId, view: &SettingsView, round: &RoundSettings, zone: &VenueTimeZone) -> Vec<Field> {
    let sale = &view.settings;
    let text = |name: &str, value: &str| Field::text(&format!("{name}-{id}"), value);
    let time = |name: &str, at: Option<Timestamp>| {
        Field::time(&format!("{name}-{id}"), &text_of(at.map(|at| zone.format(at))))
    };
    let method = sale.method.to_string();
    let mut fields = vec![
        text("name", &round.name).labelled("phases-name"),
        text("method", &method).labelled("round-method").shown_as_key(&format!("dates-{method}")),
        time("opens", sale.opens_at).labelled("round-opening"),
        time("joins", sale.prequeue_at).labelled("round-joins-at"),
    ];
    fields.extend(cap_fields(&id.to_string(), round.cap));
    if asks_for_randomness(view) {
        fields.push(Field::checkbox(&format!("public-{id}"), sale.beacon.is_some()).labelled("ballot-public"));
    }
    if let Some(turn) = round.ballot_turn {
        fields.push(text("hours", &turn.0.div_ceil(HOUR.0).to_string()).labelled("ballot-hours"));
        fields.push(time("ends", sale.closes_at).labelled("ballot-ends-at"));
    }
    fields
}

fn merge(visit: &mut Visit, form: &Form, fields: &[Field]) -> Result<Form, Rejection> {
    let merged = visit.merge(form, fields);
    if visit.has_conflicts() { Err(Rejection::Conflict) } else { Ok(merged) }
}

async fn try_save_limit(visit: &mut Visit, caller: Caller, tour: TourId, form: &Form) -> Result<(), Rejection> {
    let app = visit.app.clone();
    let id = tour.first_round();
    let (_, read) = read_round(&app, caller, tour, id).await.map_err(Rejection::Refused)?;
    let merged = merge(visit, form, &limit_fields(&read))?;
    let mut reader = FormReader::new(&merged);
    let max = reader.edited("tour-limit", "number", |text| positive(text).filter(|max| *max <= 10_000));
    let values =
        [max.map(RoundValue::TourSeatsMax), reader.edited_checkbox("addresses").map(RoundValue::TourCountsAddresses)];
    reader.finish(()).map_err(Rejection::Fields)?;
    let patch = Patch::new(values.into_iter().flatten()).unless_changed_since(&read);
    let key = IdempotencyKey::new(None);
    with_retry(|| app.tours.patch_round(caller, tour, &key, id, &patch)).await.map(drop).map_err(Rejection::Refused)
}

async fn try_add_round(app: &AppState, caller: Caller, tour: TourId, form: &Form) -> Result<(), Rejection> {
    let status = with_retry(|| app.tours.get_own_tour(caller, tour)).await.map_err(Rejection::Refused)?;
    let zone = VenueTimeZone::of(tour_zone(&status));
    let mut reader = FormReader::new(form);
    let name = read_name(&mut reader, "new").unwrap_or_default();
    reader.required_text("name-new");
    reader.required_text("opens-new");
    let change = read_times(&mut reader, "new", &zone, &Sale::default(), app.ctx.clock.now());
    let admits = reader.required("admits-new", "choice", parse_admits).unwrap_or_default();
    let cap = read_cap(&mut reader, "new").flatten();
    reader.finish(()).map_err(Rejection::Fields)?;
    let plan = || app.tours.plan_next_round(caller, tour, name.clone(), change.clone());
    let mut round = with_retry(plan).await.map_err(Rejection::Refused)?;
    round.gate.admits = admits;
    round.cap = cap;
    with_retry(|| app.tours.add_round(caller, tour, &form.key, &round)).await.map(drop).map_err(Rejection::Refused)
}

async fn try_add_ballot(app: &AppState, caller: Caller, tour: TourId, form: &Form) -> Result<(), Rejection> {
    let status = with_retry(|| app.tours.get_own_tour(caller, tour)).await.map_err(Rejection::Refused)?;
    let zone = VenueTimeZone::of(tour_zone(&status));
    let mut reader = FormReader::new(form);
    let name = read_name(&mut reader, "ballot");
    for field in ["name-ballot", "opens-ballot", "hours-ballot"] {
        reader.required_text(field);
    }
    let mut change = read_times(&mut reader, "ballot", &zone, &Sale::default(), app.ctx.clock.now());
    let turn = read_turn(&mut reader, "ballot").unwrap_or(BALLOT_TURN_DEFAULT);
    let cap = read_cap(&mut reader, "ballot").flatten();
    reader.finish(()).map_err(Rejection::Fields)?;
    if !form.has("public-ballot") {
        change.beacon_round = Some(None);
    }
    let round =
        RoundPlan::ballot(name.unwrap_or_default(), change, turn).map_err(|it| Rejection::Refused(it.into()))?;
    let round = RoundPlan { cap, ..round };
    with_retry(|| app.tours.add_round(caller, tour, &form.key, &round)).await.map(drop).map_err(Rejection::Refused)
}

async fn try_save_round(
    visit: &mut Visit,
    caller: Caller,
    tour: TourId,
    id: ShowtimeId,
    form: &Form,
) -> Result<(), Rejection> {
    let app = visit.app.clone();
    let status = with_retry(|| app.tours.get_own_tour(caller, tour)).await.map_err(Rejection::Refused)?;
    if !status.has_round(id) {
        return Err(Rejection::Refused(no_such_showtime().into()));
    }
    let (view, round) = read_round(&app, caller, tour, id).await.map_err(Rejection::Refused)?;
    let zone = VenueTimeZone::of(tour_zone(&status));
    let fields = round_fields(id, &view, &round, &zone);
    let merged = merge(visit, form, &fields)?;
    let suffix = id.to_string();
    let mut reader = FormReader::new(&merged);
    let name = read_name(&mut reader, &suffix);
    let settings = read_times(&mut reader, &suffix, &zone, &view.settings.sale(), app.ctx.clock.now()).settings;
    let turn = read_turn(&mut reader, &suffix);
    let cap = read_cap(&mut reader, &suffix);
    let is_public = if asks_for_randomness(&view) { reader.edited_checkbox(&format!("public-{id}")) } else { None };
    let beacon = is_public.map(|is_public| is_public.then(default_round));
    reader.finish(()).map_err(Rejection::Fields)?;

    let key = IdempotencyKey::new(None);
    if settings != SalePatch::default() || beacon.is_some() {
        let save = || async {
            let change =
                SaleChange { settings: settings.clone(), beacon_round: beacon.clone(), ..SaleChange::default() };
            let patch = change.round_settings_patch(&view.settings)?;
            app.sales.patch_settings(caller, id, &key, patch.unless_changed_since(&view.settings)).await
        };
        with_retry(save).await.map_err(Rejection::Refused)?;
    }
    let values =
        [name.map(RoundValue::Name), turn.map(|turn| RoundValue::BallotTurn(Some(turn))), cap.map(RoundValue::Cap)];
    let patch = Patch::new(values.into_iter().flatten()).unless_changed_since(&round);
    if !patch.values.is_empty() {
        with_retry(|| app.tours.patch_round(caller, tour, &key, id, &patch)).await.map_err(Rejection::Refused)?;
    }
    Ok(())
}

/// The name, if it was edited.
fn read_name(reader: &mut FormReader<'_>, suffix: &str) -> Option<String> {
    let field = format!("name-{suffix}");
    let name = reader.edited_text(&field)?;
    if name.chars().count() > PHASE_NAME_LEN_MAX || name.contains(char::is_control) {
        reader.reject(&field, "text");
    }
    Some(name)
}

/// The length of a ballot's turns, if it was edited.
fn read_turn(reader: &mut FormReader<'_>, suffix: &str) -> Option<Millis> {
    let parse = |text: &str| Some(Millis(u64::from(positive(text)?) * HOUR.0)).filter(|turn| *turn <= BALLOT_TURN_MAX);
    reader.edited(&format!("hours-{suffix}"), "ballot-hours", parse).flatten()
}

/// The edited ones among the method and the times.
fn read_times(
    reader: &mut FormReader<'_>,
    suffix: &str,
    zone: &VenueTimeZone,
    before: &Sale,
    now: Timestamp,
) -> SaleChange {
    let parse_method = |text: &str| [Method::Draw, Method::Fifo].into_iter().find(|it| it.to_string() == text);
    let joins = format!("joins-{suffix}");
    let ends = format!("ends-{suffix}");
    let settings = SalePatch {
        method: reader.edited(&format!("method-{suffix}"), "choice", parse_method).flatten(),
        opens_at: reader
            .edited(&format!("opens-{suffix}"), "round-opens", |text| zone.parse_earlier(text).filter(|at| *at > now)),
        prequeue_at: reader.edited(&joins, "time", |text| zone.parse_earlier(text)),
        closes_at: reader.edited(&ends, "round-opens", |text| zone.parse_earlier(text).filter(|at| *at > now)),
        ..SalePatch::default()
    };
    let after = settings.apply(before);
    if after.opens_at.is_some() && after.prequeue_at > after.opens_at {
        reader.reject(&joins, "round-joins");
    }
    if settings.closes_at.flatten().is_some_and(|at| Some(at) <= after.opens_at) {
        reader.reject(&ends, "ballot-ends");
    }
    SaleChange { settings, ..SaleChange::default() }
}

fn explain_refusal(problem: &Problem, tour: &TourStatus) -> Option<RoundRefusal> {
    if problem.detail().contains(ROUND_CLASH_REASON) {
        let is_other = |it: &RoundStatus| problem.detail().ends_with(&it.round.to_string());
        return Some(RoundRefusal { text: "round-clash", other: Some(tour.rounds.iter().position(is_other)?) });
    }
    Some(RoundRefusal { text: refusal_text(problem)?, other: None })
}

fn refusal_text(problem: &Problem) -> Option<&'static str> {
    match problem.code() {
        Code::InUse => return Some("round-joined"),
        Code::NoSuchShowtime => return Some("round-already-removed"),
        _ => {}
    }
    match problem.field()? {
        "roundId" => Some("round-only"),
        "opensAt" if problem.detail().contains(ROUND_TOO_LATE_REASON) => Some("round-too-late"),
        "maxSeatsPerBuyer" => Some("ballot-keeps-limit"),
        "beacon" | "method" | "opensAt" | "prequeueAt" | "closesAt" => Some("round-times-refused"),
        _ => None,
    }
}

async fn respond(
    tour: TourId,
    caller: Caller,
    visit: Visit,
    part: Part,
    form: &Form,
    saved: Result<(), Rejection>,
) -> Result<Response, Problem> {
    match saved {
        Ok(()) if part == Part::Removal => visit.redirect(&format!("{}?done=round-removed", path_of(tour)), None, None),
        Ok(()) => visit.redirect(&format!("{}?done=rounds", path_of(tour)), None, None),
        Err(rejection) => render(tour, caller, visit, Some(Unsaved { part, form, rejection }), None).await,
    }
}

async fn render(
    tour: TourId,
    caller: Caller,
    mut visit: Visit,
    unsaved: Option<Unsaved<'_>>,
    done: Option<&str>,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let status = with_retry(|| app.tours.get_own_tour(caller, tour)).await?;
    let (first_round, event) = with_retry(|| app.access_codes.reload_own_sale(caller, tour.first_round())).await?;
    let state = status.tour().ok_or_else(|| Problem::internal("a round has no tour"))?;
    let zone = VenueTimeZone::of(tour_zone(&status));
    let (_, shared) = read_round(&app, caller, tour, tour.first_round()).await?;
    let last_start = status.tour_dates().last().map(|(date, _)| date.starts_at);
    let mut parts = vec![(Part::NewRound, Vec::new()), (Part::Limit, limit_fields(&shared))];
    let mut rounds = Vec::new();
    for it in &state.rounds {
        let (view, round) = read_round(&app, caller, tour, it.round).await?;
        parts.push((Part::Round(it.round), round_fields(it.round, &view, &round, &zone)));
        rounds.push(RoundRow {
            round: it.round.to_string(),
            name: it.name.clone(),
            state: it.state.as_str(),
            is_ahead: is_ahead(it),
            is_ballot: it.ballot.is_some(),
            is_removable: view.is_removable,
            opens_too_late: is_ahead(it) && last_start.is_some_and(|start| it.opens_at >= Some(start)),
            taken: it.taken,
            entry: requirements_view(&app, &it.gate),
        });
    }
    let mut forms = Forms { done: done.map(str::to_owned), ..Forms::default() };
    forms.values.insert("hours-ballot".to_owned(), (BALLOT_TURN_DEFAULT.0 / HOUR.0).to_string());
    if !unsaved.as_ref().is_some_and(|it| it.form.has("ballot")) {
        forms.values.insert("public-ballot".to_owned(), "1".to_owned());
    }
    for (part, fields) in &parts {
        let submitted = unsaved.as_ref().filter(|it| it.part == *part);
        let rejected = submitted.map(|it| RejectedForm { form: it.form, errors: FieldErrors::new() });
        let own = form_state(&mut visit, fields, rejected, None);
        forms.values.extend(own.values);
        forms.saved.extend(own.saved);
    }
    let mut notice = None;
    let mut refusal = None;
    let mut code = StatusCode::OK;
    match unsaved.map(|it| it.rejection) {
        None | Some(Rejection::Conflict) => {}
        Some(Rejection::Fields(errors)) => {
            code = StatusCode::UNPROCESSABLE_ENTITY;
            forms.wrong = errors;
        }
        Some(Rejection::Refused(problem)) => {
            if let Err(problem) = visit.note_conflict(problem) {
                code = problem.status();
                refusal = explain_refusal(&problem, state);
                notice = error_notice(&problem).filter(|_| refusal.is_none());
            }
        }
    }
    visit.path = path_of(tour);
    let view = RoundsPage {
        show: show_of_queue(&first_round, Some(&event)),
        path: path_of(tour),
        forms,
        zone: tour_zone(&status).unwrap_or("UTC").to_owned(),
        has_limit: state.limit.seats_max.is_some(),
        lower_limits: lower_limits(&status),
        can_add: rounds.len() < TOUR_ROUNDS_MAX,
        rounds,
        refusal,
    };
    let settings = FrameSettings { heading: Some(event.seller.clone()), notice, ..FrameSettings::default() };
    visit.render(code, view, settings).await
}

/// The dates on sale whose own limit is below the tour's.
fn lower_limits(status: &Status) -> Vec<DateLimit> {
    let limit = status.tour().and_then(|tour| tour.limit.seats_max);
    let lower = status.tour_dates().filter(|(_, date)| Some(date.seats_per_buyer_max) < limit);
    let limits = lower.map(|(listed, date)| DateLimit {
        showtime: date.showtime.to_string(),
        starts_at: moment(listed.starts_at, listed.venue.time_zone.as_deref()),
        max: date.seats_per_buyer_max,
    });
    limits.collect()
}
