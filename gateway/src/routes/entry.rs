//! API handlers for a sale's entry rules, invitation codes and proof of work.

use crate::common::error::out_of_bounds;
use crate::common::idempotency::IdempotencyKey;
use crate::http::extract::{Body, Id, OptionalBody};
use crate::http::problem::Problem;
use crate::http::responses::json;
use crate::services::{AppState, GateProofs};
use crate::tokens::Caller;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::teams::{AdmitsName, CodesBody, CodesInput, EntryBody, EntryInput, PassInput};
use vestibule_engine::{Gate, SaleAudience, ShowtimeId};

type HandlerResult = Result<Response, Problem>;

fn body(Gate { admits, needs_work }: Gate) -> EntryBody {
    let (admits, provider) = match admits {
        SaleAudience::Anybody => (AdmitsName::Anybody, None),
        SaleAudience::Confirmed => (AdmitsName::Confirmed, None),
        SaleAudience::Invited => (AdmitsName::Invited, None),
        SaleAudience::Provider(name) => (AdmitsName::Provider, Some(name)),
        SaleAudience::Shop => (AdmitsName::Shop, None),
    };
    EntryBody { admits, provider, proof_of_work: needs_work }
}

/// `GET /showtimes/{id}/entry`
pub(super) async fn show(State(app): State<Arc<AppState>>, Id(id): Id<ShowtimeId>) -> HandlerResult {
    app.ctx.cache.showtime(id).await?;
    json(StatusCode::OK, &body(app.queue.get_gate(id, false).await?.gate))
}

/// `PATCH /showtimes/{id}/entry`
pub(super) async fn change(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    Body(input): Body<EntryInput>,
) -> HandlerResult {
    let before = app.queue.get_gate(id, true).await?.gate;
    let admits = match (input.admits, input.provider) {
        (Some(AdmitsName::Provider), Some(name)) => SaleAudience::Provider(name),
        (Some(AdmitsName::Provider), None) | (_, Some(_)) => {
            return Err(out_of_bounds("provider", "required when admits is provider, and not allowed otherwise").into());
        }
        (Some(AdmitsName::Anybody), _) => SaleAudience::Anybody,
        (Some(AdmitsName::Confirmed), _) => SaleAudience::Confirmed,
        (Some(AdmitsName::Invited), _) => SaleAudience::Invited,
        (Some(AdmitsName::Shop), _) => SaleAudience::Shop,
        (None, _) => before.admits,
    };
    let gate = Gate { admits, needs_work: input.proof_of_work.unwrap_or(before.needs_work) };
    json(StatusCode::OK, &body(app.queue.set_gate(caller, id, gate).await?.gate))
}

/// `POST /showtimes/{id}/entry`
pub(super) async fn request_entry(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    OptionalBody(input): OptionalBody<PassInput>,
) -> HandlerResult {
    app.queue
        .pass_gate(caller, id, GateProofs { code: input.code.as_deref(), altcha: input.altcha.as_deref() })
        .await?;
    Ok(StatusCode::NO_CONTENT.into_response())
}

/// `GET /showtimes/{id}/challenge`
pub(super) async fn challenge(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
) -> HandlerResult {
    app.ctx.cache.showtime(id).await?;
    json(StatusCode::OK, &app.queue.create_proof_of_work_challenge(id, caller.buyer()?).await?)
}

/// `POST /showtimes/{id}/invitation-codes`
pub(super) async fn add_codes(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<CodesInput>,
) -> HandlerResult {
    let own: Vec<&str> = input.codes.iter().map(String::as_str).collect();
    let (codes, gate) = (
        app.queue.add_invitation_codes(caller, id, &own, input.count as usize, &key).await?,
        app.queue.get_gate(id, true).await?,
    );
    json(StatusCode::CREATED, &CodesBody { codes, total: gate.codes, used: gate.codes_used })
}

/// `GET /showtimes/{id}/invitation-codes`
pub(super) async fn count_codes(
    State(app): State<Arc<AppState>>,
    Id(id): Id<ShowtimeId>,
    caller: Caller,
) -> HandlerResult {
    app.ctx.get_own_showtime(caller, id).await?;
    let gate = app.queue.get_gate(id, true).await?;
    json(StatusCode::OK, &CodesBody { codes: Vec::new(), total: gate.codes, used: gate.codes_used })
}
