//! API handlers for tours and their rounds.

use super::entry::parse_gate;
use super::showtimes::put_on_sale;
use crate::cache::Status;
use crate::common::error::{ServiceError, no_such_event, no_such_showtime, out_of_bounds};
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Body, Id, NoBody};
use crate::http::problem::Problem;
use crate::http::responses::{ApiResult, json, no_content, public_json, replayed, with_age};
use crate::services::{AppState, BALLOT_TURN_DEFAULT, ExpectedDemand, RoundPlan, SaleChange, TourPlan};
use crate::tokens::Caller;
use axum::extract::State;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_api::bodies::showtimes::{MadeShowtime, ShowtimeInput};
use vestibule_api::bodies::tours::{
    BallotBody, BallotInput, TourBody, TourInput, TourLimitInput, TourList, TourRoundBody, TourRoundInput,
    TourRoundNameInput,
};
use vestibule_engine::{EventId, Millis, Patch, RoundCap, RoundValue, ShowtimeId, TourId, TourLimit};

fn as_missing_tour(error: ServiceError) -> Problem {
    if error.is_not_found() { ServiceError::NoSuchTour.into() } else { error.into() }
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
        None => RoundPlan::new(input.name, change)?,
    };
    round.cap = input.cap.map(RoundCap::from);
    if let Some(entry) = input.entry {
        round.gate = parse_gate(entry, round.gate)?;
    }
    Ok(round)
}

pub(super) async fn create(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<TourInput>,
) -> ApiResult<TourBody> {
    let event = input.event_id.parse().map_err(|_| no_such_event())?;
    let plan = TourPlan {
        limit: TourLimit {
            seats_max: input.max_seats_per_buyer,
            counts_addresses: input.limit_by_address.unwrap_or(true),
        },
        rounds: input.rounds.into_iter().map(parse_round).collect::<Result<_, _>>()?,
        has_review: input.review.unwrap_or(false),
    };
    let demand = ExpectedDemand { expected_buyers: input.expected_buyers, own_group: input.own_group };
    let written = app.tours.create_tour(caller, &key, event, plan, demand).await?;
    let body = tour_body(&own_tour(&app, caller, written.value).await?)?;
    Ok(replayed(json(StatusCode::CREATED, &body)?, written.replayed))
}

pub(super) async fn list(
    State(app): State<Arc<AppState>>,
    Id(event): Id<EventId>,
    caller: Caller,
) -> ApiResult<TourList> {
    let tours = app.tours.list_tours(caller, event).await?;
    let items = tours.iter().map(tour_body).collect::<Result<_, _>>()?;
    json(StatusCode::OK, &TourList { items })
}

pub(super) async fn show(State(app): State<Arc<AppState>>, Id(tour): Id<TourId>) -> ApiResult<TourBody> {
    let status = app.tours.get_tour(tour).await.map_err(as_missing_tour)?;
    Ok(with_age(public_json(&tour_body(&status)?)?, &status))
}

pub(super) async fn change(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<TourLimitInput>,
) -> ApiResult<TourBody> {
    own_tour(&app, caller, tour).await?;
    let values = [
        input.max_seats_per_buyer.map(RoundValue::TourSeatsMax),
        input.limit_by_address.map(RoundValue::TourCountsAddresses),
        input.review.map(RoundValue::TourHasReview),
    ];
    let patch = Patch::new(values.into_iter().flatten());
    let written = app.tours.patch_round(caller, tour, &key, tour.first_round(), &patch).await?;
    Ok(replayed(json(StatusCode::OK, &tour_body(&own_tour(&app, caller, tour).await?)?)?, written.replayed))
}

pub(super) async fn add_round(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<TourRoundInput>,
) -> ApiResult<TourRoundBody> {
    own_tour(&app, caller, tour).await?;
    let written = app.tours.add_round(caller, tour, &key, &parse_round(input)?).await?;
    let body = round_body(&app, caller, tour, written.value).await?;
    Ok(replayed(json(StatusCode::CREATED, &body)?, written.replayed))
}

pub(super) async fn show_round(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    Id(round): Id<ShowtimeId>,
    caller: Caller,
) -> ApiResult<TourRoundBody> {
    json(StatusCode::OK, &round_body(&app, caller, tour, round).await?)
}

pub(super) async fn rename_round(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    Id(round): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<TourRoundNameInput>,
) -> ApiResult<TourRoundBody> {
    round_body(&app, caller, tour, round).await?;
    let values = [input.name.map(RoundValue::Name), input.cap.map(|cap| RoundValue::Cap(cap.map(RoundCap::from)))];
    let written = app.tours.patch_round(caller, tour, &key, round, &Patch::new(values.into_iter().flatten())).await?;
    Ok(replayed(json(StatusCode::OK, &round_body(&app, caller, tour, round).await?)?, written.replayed))
}

pub(super) async fn remove_round(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    Id(round): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> ApiResult<()> {
    own_tour(&app, caller, tour).await?;
    let written = app.tours.remove_round(caller, tour, &key, round).await?;
    Ok(replayed(no_content(), written.replayed))
}

pub(super) async fn show_ballot(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    Id(round): Id<ShowtimeId>,
    caller: Caller,
) -> ApiResult<BallotBody> {
    let status = app.tours.get_ballot(caller, tour, round).await?;
    json(StatusCode::OK, &BallotBody::new(status.ballot().ok_or_else(no_such_showtime)?, status.entries()))
}

pub(super) async fn change_ballot(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    Id(round): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<BallotInput>,
) -> ApiResult<BallotBody> {
    app.tours.get_ballot(caller, tour, round).await?;
    let patch = Patch::new(parse_turn(&input).map(|turn| RoundValue::BallotTurn(Some(turn))));
    let written = app.tours.patch_round(caller, tour, &key, round, &patch).await?;
    Ok(replayed(show_ballot(State(app), Id(tour), Id(round), caller).await?, written.replayed))
}

pub(super) async fn stop_waiting(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    Id(round): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> ApiResult<BallotBody> {
    let written = app.tours.stop_waiting(caller, tour, &key, round).await?;
    Ok(replayed(show_ballot(State(app), Id(tour), Id(round), caller).await?, written.replayed))
}

pub(super) async fn add_date(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(mut input): Body<ShowtimeInput>,
) -> ApiResult<MadeShowtime> {
    own_tour(&app, caller, tour).await?;
    app.tours.apply_date_defaults(caller, tour, &mut input).await?;
    if input.draft {
        return Err(out_of_bounds("draft", "to draft a date, copy one of the tour's dates").into());
    }
    if input.expected_buyers.is_some() || input.own_group.is_some() {
        return Err(out_of_bounds("ownGroup", "a tour's dates are in the tour's group").into());
    }
    put_on_sale(&app, caller, &key, input, Some(tour)).await
}
