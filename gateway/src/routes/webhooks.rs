//! The endpoints of a house for webhooks, and dead letters for operators.

use crate::services::Desk;
use crate::services::{EndpointChange, LaneName, Logged};
use crate::common::error::out_of_bounds;
use crate::common::idempotency::IdempotencyKey;
use crate::http::responses::{json, replayed};
use crate::http::dead_letters::dead_letters_body;
use crate::http::extract::{Body, NoBody, OptionalBody};
use crate::http::problem::Problem;
use crate::tokens::Caller;
use axum::extract::Path;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::webhooks::{
    DeliveryBody, DeliveryList, EndpointBody, EndpointInput, EndpointList, EndpointPatch, MendAction, MendInput,
    MendedBody, SecretInput,
};
use vestibule_api::time::Time;
use vestibule_engine::Remedy;
use vestibule_notifications::{Endpoint, Off, endpoint_name};

type Answer = Result<Response, Problem>;

fn body(desk: &Desk, endpoint: &Endpoint) -> EndpointBody {
    EndpointBody {
        endpoint_id: endpoint_name(endpoint.id),
        url: endpoint.url.clone(),
        events: endpoint.events.clone(),
        enabled: endpoint.off.is_none(),
        disabled_because: endpoint.off.map(Off::name),
        created_at: Time(endpoint.created_at),
        secret: None,
        former_secret_until: endpoint.former_until(desk.clock.now()).map(Time),
    }
}

fn with_secret(desk: &Desk, endpoint: &Endpoint) -> EndpointBody {
    EndpointBody { secret: Some(endpoint.secret.0.clone()), ..body(desk, endpoint) }
}

fn delivery_body(Logged { name, event, kind, tried }: Logged) -> DeliveryBody {
    let (at, milliseconds, delivered) = (Time(tried.at), tried.took, tried.is_delivered);
    DeliveryBody { delivery_id: name, event_id: event, r#type: kind, at, milliseconds, delivered, result: tried.said }
}

/// `POST /webhook-endpoints`
pub(super) async fn add(
    State(desk): State<Arc<Desk>>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<EndpointInput>,
) -> Answer {
    let done = desk.add_endpoint(caller, &key, &input.url, input.events).await?;
    Ok(replayed(json(StatusCode::CREATED, &with_secret(&desk, &done.value))?, done.replayed))
}

/// `GET /webhook-endpoints`
pub(super) async fn list(State(desk): State<Arc<Desk>>, caller: Caller) -> Answer {
    let items = desk.own_house(caller).await?.endpoints.iter().map(|endpoint| body(&desk, endpoint)).collect();
    json(StatusCode::OK, &EndpointList { items })
}

/// `GET /webhook-endpoints/{id}`
pub(super) async fn show(State(desk): State<Arc<Desk>>, Path(name): Path<String>, caller: Caller) -> Answer {
    json(StatusCode::OK, &body(&desk, &desk.see_endpoint(caller, &name).await?))
}

/// `PATCH /webhook-endpoints/{id}`
pub(super) async fn change(
    State(desk): State<Arc<Desk>>,
    Path(name): Path<String>,
    caller: Caller,
    Body(EndpointPatch { url, events, enabled }): Body<EndpointPatch>,
) -> Answer {
    let endpoint = desk.change_endpoint(caller, &name, EndpointChange { url, events, is_on: enabled }).await?;
    json(StatusCode::OK, &body(&desk, &endpoint))
}

/// `DELETE /webhook-endpoints/{id}`
pub(super) async fn remove(
    State(desk): State<Arc<Desk>>,
    Path(name): Path<String>,
    caller: Caller,
    _: NoBody,
) -> Answer {
    desk.remove_endpoint(caller, &name).await?;
    Ok(StatusCode::NO_CONTENT.into_response())
}

/// `POST /webhook-endpoints/{id}/secret`
pub(super) async fn renew_secret(
    State(desk): State<Arc<Desk>>,
    Path(name): Path<String>,
    caller: Caller,
    key: IdempotencyKey,
    OptionalBody(input): OptionalBody<SecretInput>,
) -> Answer {
    let done = desk.renew_secret(caller, &name, &key, input.end_former).await?;
    Ok(replayed(json(StatusCode::OK, &with_secret(&desk, &done.value))?, done.replayed))
}

/// `POST /webhook-endpoints/{id}/test`
pub(super) async fn test(
    State(desk): State<Arc<Desk>>,
    Path(name): Path<String>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> Answer {
    let done = desk.try_endpoint(caller, &name, &key).await?;
    let response = done.value.map(|logged| json(StatusCode::OK, &delivery_body(logged))).transpose()?;
    Ok(replayed(response.unwrap_or_else(|| StatusCode::ACCEPTED.into_response()), done.replayed))
}

/// `GET /webhook-endpoints/{id}/deliveries`
pub(super) async fn deliveries(State(desk): State<Arc<Desk>>, Path(name): Path<String>, caller: Caller) -> Answer {
    let (log, lanes) = desk.see_deliveries(&desk.see_endpoint(caller, &name).await?).await?;
    let waiting = lanes.iter().map(|lane| lane.len).sum();
    json(StatusCode::OK, &DeliveryList { items: log.into_iter().map(delivery_body).collect(), waiting })
}

/// `POST /webhook-endpoints/{id}/deliveries/{deliveryId}/replay`
pub(super) async fn replay(
    State(desk): State<Arc<Desk>>,
    Path((name, delivery)): Path<(String, String)>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> Answer {
    let done = desk.redeliver(caller, &name, &delivery, &key).await?;
    Ok(replayed(StatusCode::ACCEPTED.into_response(), done.replayed))
}

/// `GET /admin/sinks`
pub(super) async fn sinks(State(desk): State<Arc<Desk>>) -> Answer {
    json(StatusCode::OK, &dead_letters_body(desk.see_dead_letters().await?))
}

/// `POST /admin/sinks/{sink}/dead-letters`
pub(super) async fn mend(
    State(desk): State<Arc<Desk>>,
    Path(sink): Path<String>,
    Body(input): Body<MendInput>,
) -> Answer {
    let lane: Option<LaneName> = input.lane_id.as_deref().map(str::parse).transpose()?;
    let remedy = match input.action {
        MendAction::Retry => Remedy::Retry,
        MendAction::Drop => Remedy::Drop,
        MendAction::Skip => Remedy::Skip(lane.ok_or_else(|| out_of_bounds("laneId", "skip needs one"))?.first),
    };
    json(StatusCode::OK, &MendedBody { count: desk.mend(&sink, lane, remedy).await? })
}

/// `DELETE /admin/sinks/{sink}`
pub(super) async fn remove_sink(State(desk): State<Arc<Desk>>, Path(sink): Path<String>, _: NoBody) -> Answer {
    desk.remove_sink(&sink).await?;
    Ok(StatusCode::NO_CONTENT.into_response())
}
