//! Who may take part in a sale.

use crate::services::Desk;
use crate::services::identity::Shown;
use crate::common::error::out_of_bounds;
use crate::common::idempotency::IdempotencyKey;
use crate::http::responses::json;
use crate::http::extract::{Body, Id, OptionalBody};
use crate::http::problem::Problem;
use crate::tokens::Caller;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::teams::{AdmitsName, CodesBody, CodesInput, EntryBody, EntryInput, PassInput};
use vestibule_engine::{Admits, Gate, ShowtimeId};

type Answer = Result<Response, Problem>;

fn body(Gate { admits, needs_work }: Gate) -> EntryBody {
    let (admits, provider) = match admits {
        Admits::Anybody => (AdmitsName::Anybody, None),
        Admits::Confirmed => (AdmitsName::Confirmed, None),
        Admits::Invited => (AdmitsName::Invited, None),
        Admits::Provider(name) => (AdmitsName::Provider, Some(name)),
        Admits::Shop => (AdmitsName::Shop, None),
    };
    EntryBody { admits, provider, proof_of_work: needs_work }
}

/// `GET /showtimes/{id}/entry`
pub(super) async fn show(State(desk): State<Arc<Desk>>, Id(id): Id<ShowtimeId>) -> Answer {
    desk.mirror.showtime(id).await?;
    json(StatusCode::OK, &body(desk.see_gate(id, false).await?.gate))
}

/// `PATCH /showtimes/{id}/entry`
pub(super) async fn change(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    Body(input): Body<EntryInput>,
) -> Answer {
    let before = desk.see_gate(id, true).await?.gate;
    let admits = match (input.admits, input.provider) {
        (Some(AdmitsName::Provider), Some(name)) => Admits::Provider(name),
        (Some(AdmitsName::Provider), None) | (_, Some(_)) => {
            return Err(out_of_bounds("provider", "it goes with admits: provider").into());
        }
        (Some(AdmitsName::Anybody), _) => Admits::Anybody,
        (Some(AdmitsName::Confirmed), _) => Admits::Confirmed,
        (Some(AdmitsName::Invited), _) => Admits::Invited,
        (Some(AdmitsName::Shop), _) => Admits::Shop,
        (None, _) => before.admits,
    };
    let gate = Gate { admits, needs_work: input.proof_of_work.unwrap_or(before.needs_work) };
    json(StatusCode::OK, &body(desk.set_gate(caller, id, gate).await?.gate))
}

/// `POST /showtimes/{id}/entry`
pub(super) async fn pass(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    OptionalBody(input): OptionalBody<PassInput>,
) -> Answer {
    desk.pass_gate(caller, id, Shown { code: input.code.as_deref(), altcha: input.altcha.as_deref() }).await?;
    Ok(StatusCode::NO_CONTENT.into_response())
}

/// `GET /showtimes/{id}/challenge`
pub(super) async fn challenge(State(desk): State<Arc<Desk>>, Id(id): Id<ShowtimeId>, caller: Caller) -> Answer {
    desk.mirror.showtime(id).await?;
    json(StatusCode::OK, &desk.challenge(id, caller.buyer()?).await?)
}

/// `POST /showtimes/{id}/invitation-codes`
pub(super) async fn add_codes(
    State(desk): State<Arc<Desk>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<CodesInput>,
) -> Answer {
    let own: Vec<&str> = input.codes.iter().map(String::as_str).collect();
    let (codes, gate) =
        (desk.add_codes(caller, id, &own, input.count as usize, &key).await?, desk.see_gate(id, true).await?);
    json(StatusCode::CREATED, &CodesBody { codes, total: gate.codes, used: gate.codes_used })
}

/// `GET /showtimes/{id}/invitation-codes`
pub(super) async fn count_codes(State(desk): State<Arc<Desk>>, Id(id): Id<ShowtimeId>, caller: Caller) -> Answer {
    desk.own_showtime(caller, id).await?;
    let gate = desk.see_gate(id, true).await?;
    json(StatusCode::OK, &CodesBody { codes: Vec::new(), total: gate.codes, used: gate.codes_used })
}
