//! The page of a tour's limit and rounds. The fields of a round end with its id, and those of a new one with `new` or,
//! for a ballot, with `ballot`.

use super::pricing_forms::{positive, text_of};
use super::run_page::form_values;
use crate::drand::default_round;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::pages::shared::entry_requirements::{parse_admits, requirements_view};
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::{FieldErrors, FormReader};
use crate::pages::shared::local_time::VenueTimeZone;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::tour::{is_ahead, tour_zone};
use crate::pages::shared::view_models::show;
use crate::pages::shared::visit::{FrameSettings, Visit, error_notice};
use crate::services::{AppState, BALLOT_TURN_DEFAULT, RoundPlan, SaleChange};
use crate::tokens::Caller;
use axum::response::Response;
use http::StatusCode;
use vestibule_engine::{
    BALLOT_TURN_MAX, Gate, Method, Millis, PHASE_NAME_LEN_MAX, Sale, SalePatch, ShowtimeId, TOUR_ROUNDS_MAX, Timestamp,
    TourId, TourLimit,
};
use vestibule_web::views::{RoundRow, RoundsPage};

const HOUR: Millis = Millis::from_secs(3_600);

/// Why a form was not saved.
enum Rejection {
    Fields(FieldErrors),
    Refused(Problem),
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
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let mut reader = FormReader::new(&form);
    let max = reader.optional("tour-limit", "number", |text| positive(text).filter(|max| *max <= 10_000));
    let saved = match reader.finish(TourLimit { seats_max: max, counts_addresses: form.has("addresses") }) {
        Ok(limit) => {
            with_retry(|| visit.app.tours.set_limit(caller, tour, &form.key, limit)).await.map_err(Rejection::Refused)
        }
        Err(errors) => Err(Rejection::Fields(errors)),
    };
    respond(tour, caller, visit, &form, saved.map(drop)).await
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
    respond(tour, caller, visit, &form, saved).await
}

/// `POST /organiser/tours/{tour}/rounds/{showtime}`
pub(crate) async fn save_round(
    Id(tour): Id<TourId>,
    Id(round): Id<ShowtimeId>,
    caller: Caller,
    visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let saved = try_save_round(&visit.app, caller, tour, round, &form).await;
    respond(tour, caller, visit, &form, saved).await
}

/// A new round has the pace and the source of randomness of the current one, but never the pace of a ballot.
async fn try_add_round(app: &AppState, caller: Caller, tour: TourId, form: &Form) -> Result<(), Rejection> {
    let status = with_retry(|| app.tours.get_own_tour(caller, tour)).await.map_err(Rejection::Refused)?;
    let current = status.tour().map_or(tour.first_round(), |it| it.current_round);
    let mut before = Sale { closes_at: None, ..sale_of(app, current).await.map_err(Rejection::Refused)? };
    if status.tour().is_some_and(|it| it.rounds.iter().any(|it| it.round == current && it.ballot.is_some())) {
        before.admission = Sale::default().admission;
    }
    let zone = VenueTimeZone::of(tour_zone(&status));
    let mut reader = FormReader::new(form).for_new_record();
    let name = read_name(&mut reader, "new");
    reader.required_text("name-new");
    reader.required_text("opens-new");
    let mut change = read_times(&mut reader, "new", &zone, &Sale::default(), app.ctx.clock.now());
    if change.settings.method != Some(Method::Draw) {
        change.round = Some(None);
    }
    let admits = reader.required("admits-new", "choice", parse_admits).unwrap_or_default();
    reader.finish(()).map_err(Rejection::Fields)?;
    let sale = change.round_patch(&before).map_err(|error| Rejection::Refused(error.into()))?.apply(&before);
    let gate = Gate { admits, needs_work: false };
    let round = RoundPlan { name: name.unwrap_or_default(), sale, gate, ballot_turn: None };
    with_retry(|| app.tours.add_round(caller, tour, &form.key, &round)).await.map(drop).map_err(Rejection::Refused)
}

/// Without an end, a ballot ends when the last date starts, so that its entrants are told.
async fn try_add_ballot(app: &AppState, caller: Caller, tour: TourId, form: &Form) -> Result<(), Rejection> {
    let status = with_retry(|| app.tours.get_own_tour(caller, tour)).await.map_err(Rejection::Refused)?;
    let zone = VenueTimeZone::of(tour_zone(&status));
    let mut reader = FormReader::new(form).for_new_record();
    let name = read_name(&mut reader, "ballot");
    for field in ["name-ballot", "opens-ballot", "hours-ballot"] {
        reader.required_text(field);
    }
    let mut change = read_times(&mut reader, "ballot", &zone, &Sale::default(), app.ctx.clock.now());
    let turn = read_turn(&mut reader, "ballot").unwrap_or(BALLOT_TURN_DEFAULT);
    reader.finish(()).map_err(Rejection::Fields)?;
    let last_start = status.tour_dates().last().map(|(date, _)| date.starts_at);
    let default_end = last_start.filter(|at| Some(*at) > change.settings.opens_at.flatten());
    change.settings.closes_at = Some(change.settings.closes_at.flatten().or(default_end));
    if !form.has("public-ballot") {
        change.round = Some(None);
    }
    let round =
        RoundPlan::ballot(name.unwrap_or_default(), change, turn).map_err(|it| Rejection::Refused(it.into()))?;
    with_retry(|| app.tours.add_round(caller, tour, &form.key, &round)).await.map(drop).map_err(Rejection::Refused)
}

async fn try_save_round(
    app: &AppState,
    caller: Caller,
    tour: TourId,
    round: ShowtimeId,
    form: &Form,
) -> Result<(), Rejection> {
    let status = with_retry(|| app.tours.get_own_tour(caller, tour)).await.map_err(Rejection::Refused)?;
    let before = sale_of(app, round).await.map_err(Rejection::Refused)?;
    let suffix = round.to_string();
    let mut reader = FormReader::new(form);
    let name = read_name(&mut reader, &suffix);
    let zone = VenueTimeZone::of(tour_zone(&status));
    let settings = read_times(&mut reader, &suffix, &zone, &before, app.ctx.clock.now()).settings;
    let turn = read_turn(&mut reader, &suffix);
    let beacon = reader.edited_checkbox(&format!("public-{suffix}")).map(|is_public| is_public.then(default_round));
    reader.finish(()).map_err(Rejection::Fields)?;
    if settings != SalePatch::default() || beacon.is_some() {
        let change = || SaleChange { settings: settings.clone(), round: beacon.clone(), ..SaleChange::default() };
        with_retry(|| app.tours.update_round(caller, round, &form.key, change())).await.map_err(Rejection::Refused)?;
    }
    if let Some(turn) = turn {
        let key = form.key.step("turn");
        with_retry(|| app.tours.set_ballot_turn(caller, tour, &key, round, turn)).await.map_err(Rejection::Refused)?;
    }
    if let Some(name) = name {
        let key = form.key.step("name");
        with_retry(|| app.tours.rename_round(caller, tour, &key, round, &name)).await.map_err(Rejection::Refused)?;
    }
    Ok(())
}

async fn sale_of(app: &AppState, round: ShowtimeId) -> Result<Sale, Problem> {
    Ok(app.ctx.cache.showtime_or_round(round).await?.status_now().await?.view.sale.clone())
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

fn refusal_text(problem: &Problem) -> Option<&'static str> {
    match problem.field()? {
        "maxSeatsPerBuyer" => Some("ballot-keeps-limit"),
        "beacon" | "method" | "opensAt" | "prequeueAt" | "closesAt" => Some("round-times-refused"),
        _ => None,
    }
}

async fn respond(
    tour: TourId,
    caller: Caller,
    visit: Visit,
    form: &Form,
    saved: Result<(), Rejection>,
) -> Result<Response, Problem> {
    match saved {
        Ok(()) => visit.redirect(&format!("{}?done=rounds", path_of(tour)), None, None),
        Err(rejection) => render(tour, caller, visit, Some((form, rejection)), None).await,
    }
}

async fn render(
    tour: TourId,
    caller: Caller,
    mut visit: Visit,
    rejected: Option<(&Form, Rejection)>,
    done: Option<&str>,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let status = with_retry(|| app.tours.get_own_tour(caller, tour)).await?;
    let (first_round, event) = with_retry(|| app.access_codes.reload_own_sale(caller, tour.first_round())).await?;
    let state = status.tour().ok_or_else(|| Problem::internal("a round has no tour"))?;
    let zone = VenueTimeZone::of(tour_zone(&status));
    let mut saved = vec![
        ("tour-limit".to_owned(), text_of(state.limit.seats_max)),
        ("addresses".to_owned(), if state.limit.counts_addresses { "1" } else { "" }.to_owned()),
    ];
    let mut rounds = Vec::new();
    for it in &state.rounds {
        let time = |at: Option<Timestamp>| text_of(at.map(|at| zone.format(at)));
        let mut fields = vec![("name", it.name.clone())];
        let sale = sale_of(&app, it.round).await?;
        if is_ahead(it) {
            let method = sale.method.to_string();
            fields.extend([("method", method), ("opens", time(it.opens_at)), ("joins", time(it.prequeue_at))]);
        }
        if is_ahead(it) && sale.method == Method::Draw {
            fields.push(("public", if sale.beacon.is_some() { "1" } else { "" }.to_owned()));
        }
        if let Some(ballot) = it.ballot {
            let hours = ballot.turn.0.div_ceil(HOUR.0).to_string();
            fields.extend([("hours", hours), ("ends", time(sale.closes_at))]);
        }
        saved.extend(fields.into_iter().map(|(name, value)| (format!("{name}-{}", it.round), value)));
        rounds.push(RoundRow {
            round: it.round.to_string(),
            name: it.name.clone(),
            state: it.state.as_str(),
            is_ahead: is_ahead(it),
            is_ballot: it.ballot.is_some(),
            entry: requirements_view(&app, &it.gate),
        });
    }
    let mut forms = form_values(saved, None, done);
    forms.saved = forms.values.clone();
    forms.values.insert("hours-ballot".to_owned(), (BALLOT_TURN_DEFAULT.0 / HOUR.0).to_string());
    if !rejected.as_ref().is_some_and(|(form, _)| form.has("ballot")) {
        forms.values.insert("public-ballot".to_owned(), "1".to_owned());
    }
    let mut notice = None;
    let mut refusal = None;
    let mut code = StatusCode::OK;
    if let Some((form, rejection)) = rejected {
        forms.values.extend(form.to_resend());
        code = StatusCode::UNPROCESSABLE_ENTITY;
        match rejection {
            Rejection::Fields(errors) => forms.wrong = errors,
            Rejection::Refused(problem) => {
                code = problem.status();
                refusal = refusal_text(&problem);
                notice = error_notice(&problem).filter(|_| refusal.is_none());
            }
        }
    }
    visit.path = path_of(tour);
    let view = RoundsPage {
        show: show(&first_round, Some(&event)),
        path: path_of(tour),
        forms,
        zone: tour_zone(&status).unwrap_or("UTC").to_owned(),
        has_limit: state.limit.seats_max.is_some(),
        can_add: rounds.len() < TOUR_ROUNDS_MAX,
        rounds,
        refusal,
    };
    let settings = FrameSettings { heading: Some(event.seller.clone()), notice, ..FrameSettings::default() };
    visit.render(code, view, settings).await
}
