//! API handlers for tours and their rounds.

use super::entry::parse_gate;
use super::showtimes::put_on_sale;
use crate::cache::Status;
use crate::common::error::{ServiceError, no_such_event, no_such_showtime, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Body, Id, NoBody};
use crate::http::problem::Problem;
use crate::http::responses::{json, json_bytes, replayed, with_age};
use crate::services::{AppState, BALLOT_TURN_DEFAULT, ExpectedDemand, RoundPlan, SaleChange, TourPlan};
use crate::tokens::Caller;
use axum::extract::State;
use axum::response::Response;
use http::{HeaderValue, StatusCode};
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_api::bodies::showtimes::ShowtimeInput;
use vestibule_api::bodies::tours::{
    BallotBody, BallotInput, TourBody, TourInput, TourLimitInput, TourList, TourRoundBody, TourRoundInput,
    TourRoundNameInput,
};
use vestibule_engine::{EventId, Gate, Method, Millis, Sale, ShowtimeId, TourId, TourLimit};

type HandlerResult = Result<Response, Problem>;

fn as_missing_tour(error: ServiceError) -> Problem {
    if error.is_not_found() { Problem::new(Code::NotFound, "there is no such tour") } else { error.into() }
}

fn tour_body(status: &Status) -> Result<TourBody, Problem> {
    let body = status.tour().zip(status.tour_listing()).map(|(tour, listing)| TourBody::new(tour, listing));
    body.ok_or_else(|| Problem::new(Code::Unavailable, "the dates of the tour are not loaded yet"))
}

async fn own_tour(app: &AppState, caller: Caller, tour: TourId) -> Result<Status, Problem> {
    app.tours.get_own_tour(caller, tour).await.map_err(as_missing_tour)
}

async fn round_body(app: &AppState, caller: Caller, tour: TourId, id: ShowtimeId) -> Result<TourRoundBody, Problem> {
    let status = own_tour(app, caller, tour).await?;
    let round = status.tour().and_then(|tour| tour.rounds.iter().find(|it| it.round == id));
    Ok(round.ok_or_else(no_such_showtime)?.into())
}

fn parse_turn(input: &BallotInput) -> Option<Millis> {
    input.turn_seconds.map(|secs| Millis::from_secs(secs.into()))
}

fn parse_round(input: TourRoundInput) -> Result<RoundPlan, Problem> {
    let change = SaleChange::from(input.sale);
    let mut round = match input.ballot {
        Some(ballot) => RoundPlan::ballot(input.name, change, parse_turn(&ballot).unwrap_or(BALLOT_TURN_DEFAULT))?,
        None => {
            let defaults = Sale { method: Method::Draw, ..Sale::default() };
            let sale = change.round_patch(&defaults)?.apply(&defaults);
            RoundPlan { name: input.name, sale, gate: Gate::default(), ballot_turn: None }
        }
    };
    if let Some(entry) = input.entry {
        round.gate = parse_gate(entry, round.gate)?;
    }
    Ok(round)
}

/// `POST /tours`
pub(super) async fn create(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<TourInput>,
) -> HandlerResult {
    let event = input.event_id.parse().map_err(|_| no_such_event())?;
    let plan = TourPlan {
        limit: TourLimit {
            seats_max: input.max_seats_per_buyer,
            counts_addresses: input.limit_by_address.unwrap_or(true),
        },
        rounds: input.rounds.into_iter().map(parse_round).collect::<Result<_, _>>()?,
    };
    let demand = ExpectedDemand { expected_buyers: input.expected_buyers, own_group: input.own_group };
    let written = app.tours.create_tour(caller, &key, event, plan, demand).await?;
    let body = tour_body(&own_tour(&app, caller, written.value).await?)?;
    Ok(replayed(json(StatusCode::CREATED, &body)?, written.replayed))
}

/// `GET /events/{event}/tours`
pub(super) async fn list(State(app): State<Arc<AppState>>, Id(event): Id<EventId>, caller: Caller) -> HandlerResult {
    let tours = app.tours.list_tours(caller, event).await?;
    json(StatusCode::OK, &tours.iter().map(tour_body).collect::<Result<TourList, _>>()?)
}

/// `GET /tours/{tour}`
pub(super) async fn show(State(app): State<Arc<AppState>>, Id(tour): Id<TourId>) -> HandlerResult {
    let status = app.tours.get_tour(tour).await.map_err(as_missing_tour)?;
    let body = serde_json::to_vec(&tour_body(&status)?).map_err(Problem::internal)?;
    Ok(with_age(json_bytes(StatusCode::OK, body.into(), HeaderValue::from_static("public, max-age=1")), &status))
}

/// `PATCH /tours/{tour}`
pub(super) async fn change(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<TourLimitInput>,
) -> HandlerResult {
    let mut limit = own_tour(&app, caller, tour).await?.tour().map(|it| it.limit).unwrap_or_default();
    limit.seats_max = input.max_seats_per_buyer.unwrap_or(limit.seats_max);
    limit.counts_addresses = input.limit_by_address.unwrap_or(limit.counts_addresses);
    let written = app.tours.set_limit(caller, tour, &key, limit).await?;
    Ok(replayed(json(StatusCode::OK, &tour_body(&own_tour(&app, caller, tour).await?)?)?, written.replayed))
}

/// `POST /tours/{tour}/rounds`
pub(super) async fn add_round(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<TourRoundInput>,
) -> HandlerResult {
    own_tour(&app, caller, tour).await?;
    let written = app.tours.add_round(caller, tour, &key, &parse_round(input)?).await?;
    let body = round_body(&app, caller, tour, written.value).await?;
    Ok(replayed(json(StatusCode::CREATED, &body)?, written.replayed))
}

/// `GET /tours/{tour}/rounds/{showtime}`
pub(super) async fn show_round(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    Id(round): Id<ShowtimeId>,
    caller: Caller,
) -> HandlerResult {
    json(StatusCode::OK, &round_body(&app, caller, tour, round).await?)
}

/// `PATCH /tours/{tour}/rounds/{showtime}`
pub(super) async fn rename_round(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    Id(round): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<TourRoundNameInput>,
) -> HandlerResult {
    own_tour(&app, caller, tour).await?;
    let written = app.tours.rename_round(caller, tour, &key, round, &input.name).await?;
    Ok(replayed(json(StatusCode::OK, &round_body(&app, caller, tour, round).await?)?, written.replayed))
}

/// `GET /tours/{tour}/rounds/{showtime}/ballot`
pub(super) async fn show_ballot(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    Id(round): Id<ShowtimeId>,
    caller: Caller,
) -> HandlerResult {
    let status = app.tours.get_ballot(caller, tour, round).await?;
    json(StatusCode::OK, &BallotBody::new(status.ballot().ok_or_else(no_such_showtime)?, status.entries()))
}

/// `PATCH /tours/{tour}/rounds/{showtime}/ballot`
pub(super) async fn change_ballot(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    Id(round): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<BallotInput>,
) -> HandlerResult {
    let before = app.tours.get_ballot(caller, tour, round).await?.ballot().ok_or_else(no_such_showtime)?;
    let turn = parse_turn(&input).unwrap_or(before.turn);
    let written = app.tours.set_ballot_turn(caller, tour, &key, round, turn).await?;
    Ok(replayed(show_ballot(State(app), Id(tour), Id(round), caller).await?, written.replayed))
}

/// `POST /tours/{tour}/rounds/{showtime}/ballot/stop-waiting`
pub(super) async fn stop_waiting(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    Id(round): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> HandlerResult {
    let written = app.tours.stop_waiting(caller, tour, &key, round).await?;
    Ok(replayed(show_ballot(State(app), Id(tour), Id(round), caller).await?, written.replayed))
}

/// `POST /tours/{tour}/showtimes`
pub(super) async fn add_date(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(mut input): Body<ShowtimeInput>,
) -> HandlerResult {
    let status = own_tour(&app, caller, tour).await?;
    let limits_addresses = status.sale.tour.as_ref().map(|it| it.limit.counts_addresses);
    input.sale.limit_by_address = input.sale.limit_by_address.or(limits_addresses);
    if input.draft {
        return Err(out_of_bounds("draft", "to draft a date, copy one of the tour's dates").into());
    }
    if input.expected_buyers.is_some() || input.own_group.is_some() {
        return Err(out_of_bounds("ownGroup", "a tour's dates are in the tour's group").into());
    }
    put_on_sale(&app, caller, &key, input, Some(tour)).await
}
