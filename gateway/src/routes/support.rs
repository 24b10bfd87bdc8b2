//! API handlers for the support of a tour's buyers, and for a ballot's entrants.

use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Body, Id, NoBody, Query};
use crate::http::language::ReaderLanguage;
use crate::http::problem::Problem;
use crate::http::responses::{ApiResult, Reply, json, replayed, streamed_csv};
use crate::services::{AppState, Entrant, EntrantPage, Person, PersonPage};
use crate::tokens::Caller;
use axum::extract::State;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::support::{
    BallotEntrantBody, BallotEntrantList, ParticipantBody, ParticipantList, RestoreTurnInput,
};
use vestibule_api::endpoint::Raw;
use vestibule_engine::{ShowtimeId, TourId};

fn participant_body(person: Person) -> ParticipantBody {
    ParticipantBody::new(person.participant, person.email)
}

pub(super) fn participant_list(page: PersonPage) -> ParticipantList {
    ParticipantList { items: page.people.into_iter().map(participant_body).collect(), next_cursor: page.next }
}

/// Responds with the person whom a command has just changed. `text` is their id or a reference.
pub(super) async fn show_person(
    app: &AppState,
    caller: Caller,
    tour: TourId,
    text: &str,
) -> ApiResult<ParticipantBody> {
    let person = app.review.find_people(caller, tour, text).await?.pop();
    let person = person.ok_or_else(|| Problem::internal("a changed person is not found in their tour"))?;
    json(StatusCode::OK, &participant_body(person))
}

pub(super) async fn find_people(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    caller: Caller,
    query: Query,
) -> ApiResult<ParticipantList> {
    let people = app.review.find_people(caller, tour, query.text("q").unwrap_or_default()).await?;
    json(StatusCode::OK, &participant_list(PersonPage { people, next: None }))
}

pub(super) async fn restore_turn(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<RestoreTurnInput>,
) -> ApiResult<ParticipantBody> {
    let written = app.review.restore_turn(caller, tour, &key, &input.reference, &input.reason).await?;
    Ok(replayed(show_person(&app, caller, tour, &input.reference).await?, written.replayed))
}

pub(super) async fn list_entrants(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    Id(round): Id<ShowtimeId>,
    caller: Caller,
    query: Query,
) -> ApiResult<BallotEntrantList> {
    let limit = query.parsed("limit")?.unwrap_or(0);
    let EntrantPage { entrants, next } =
        app.review.list_entrants(caller, tour, round, query.text("cursor"), limit).await?;
    let body = |Entrant { entry, reference, email }| BallotEntrantBody::new(&entry, reference, email);
    json(StatusCode::OK, &BallotEntrantList { items: entrants.into_iter().map(body).collect(), next_cursor: next })
}

pub(super) async fn export_entrants(
    State(app): State<Arc<AppState>>,
    Id(tour): Id<TourId>,
    Id(round): Id<ShowtimeId>,
    caller: Caller,
    ReaderLanguage(language): ReaderLanguage,
    _: NoBody,
) -> ApiResult<Raw> {
    let rows = app.review.export_entrants(caller, tour, round, language).await?;
    Ok(Reply::encoded(streamed_csv("entrants.csv", rows)))
}
