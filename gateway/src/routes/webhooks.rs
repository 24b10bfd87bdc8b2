//! API handlers for an organisation's webhook endpoints, and for the operators' dead-letter queue.

use crate::common::error::out_of_bounds;
use crate::common::idempotency::IdempotencyKey;
use crate::http::dead_letters::dead_letters_body;
use crate::http::extract::{Body, NoBody, OptionalBody};
use crate::http::responses::{ApiResult, Reply, accepted, json, no_content, replayed};
use crate::services::{AppState, DeadLetterLaneId, EndpointChange, WebhookLogEntry};
use crate::tokens::Caller;
use axum::extract::{Path, State};
use axum::response::IntoResponse;
use http::StatusCode;
use std::sync::Arc;
use vestibule_api::bodies::webhooks::{
    DeadLetterActionBody, DeadLetterActionInput, DeadLetterActionName, DeadLettersBody, DeliveryBody, DeliveryList,
    EndpointBody, EndpointInput, EndpointList, EndpointPatch, FlowControlBody, FlowControlInput, SecretInput,
    WebhookOrdering,
};
use vestibule_api::time::Time;
use vestibule_engine::DeadLetterAction;
use vestibule_notifications::{Endpoint, WebhookFlow, endpoint_name};

fn body(app: &AppState, endpoint: &Endpoint) -> EndpointBody {
    EndpointBody {
        endpoint_id: endpoint_name(endpoint.id).into(),
        url: endpoint.url.clone(),
        events: endpoint.events.clone(),
        enabled: endpoint.off.is_none(),
        disabled_because: endpoint.off.map(|reason| reason.name().to_owned()),
        created_at: Time::from(endpoint.created_at),
        secret: None,
        former_secret_until: endpoint.former_until(app.ctx.clock.now()).map(Time::from),
    }
}

fn with_secret(app: &AppState, endpoint: &Endpoint) -> EndpointBody {
    EndpointBody { secret: Some(endpoint.secret.0.clone().into()), ..body(app, endpoint) }
}

fn flow_control_body(flow: WebhookFlow) -> FlowControlBody {
    FlowControlBody {
        ordering: if flow.is_ordered_per_order { "order" } else { "showtime" }.to_owned(),
        per_second: flow.per_second,
        max_connections: flow.max_connections,
    }
}

fn delivery_body(WebhookLogEntry { name, event, kind, attempt: tried }: WebhookLogEntry) -> DeliveryBody {
    let at = Time::from(tried.at);
    let milliseconds = tried.took;
    let delivered = tried.is_delivered;
    DeliveryBody {
        delivery_id: name.into(),
        event_id: event,
        r#type: kind.to_owned(),
        at,
        milliseconds,
        delivered,
        result: tried.said,
    }
}

pub(super) async fn add(
    State(app): State<Arc<AppState>>,
    caller: Caller,
    key: IdempotencyKey,
    Body(input): Body<EndpointInput>,
) -> ApiResult<EndpointBody> {
    let written = app.notifications.create_webhook_endpoint(caller, &key, &input.url, input.events).await?;
    Ok(replayed(json(StatusCode::CREATED, &with_secret(&app, &written.value))?, written.replayed))
}

pub(super) async fn list(State(app): State<Arc<AppState>>, caller: Caller) -> ApiResult<EndpointList> {
    let items = app
        .notifications
        .get_notification_settings(caller)
        .await?
        .endpoints
        .iter()
        .map(|endpoint| body(&app, endpoint))
        .collect();
    json(StatusCode::OK, &EndpointList { items })
}

pub(super) async fn show(
    State(app): State<Arc<AppState>>,
    Path(name): Path<String>,
    caller: Caller,
) -> ApiResult<EndpointBody> {
    json(StatusCode::OK, &body(&app, &app.notifications.get_webhook_endpoint(caller, &name).await?))
}

pub(super) async fn change(
    State(app): State<Arc<AppState>>,
    Path(name): Path<String>,
    caller: Caller,
    Body(EndpointPatch { url, events, enabled }): Body<EndpointPatch>,
) -> ApiResult<EndpointBody> {
    let endpoint = app
        .notifications
        .update_webhook_endpoint(caller, &name, EndpointChange { url, events, is_on: enabled, expected_version: None })
        .await?;
    json(StatusCode::OK, &body(&app, &endpoint))
}

pub(super) async fn remove(
    State(app): State<Arc<AppState>>,
    Path(name): Path<String>,
    caller: Caller,
    _: NoBody,
) -> ApiResult<()> {
    app.notifications.delete_webhook_endpoint(caller, &name).await?;
    Ok(no_content())
}

pub(super) async fn flow_control(
    State(app): State<Arc<AppState>>,
    Path(name): Path<String>,
    caller: Caller,
) -> ApiResult<FlowControlBody> {
    json(StatusCode::OK, &flow_control_body(app.notifications.get_webhook_flow(caller, &name).await?))
}

pub(super) async fn set_flow_control(
    State(app): State<Arc<AppState>>,
    Path(name): Path<String>,
    caller: Caller,
    Body(input): Body<FlowControlInput>,
) -> ApiResult<FlowControlBody> {
    let flow = WebhookFlow::new(input.ordering == WebhookOrdering::Order, input.per_second, input.max_connections);
    app.notifications.update_webhook_flow(caller, &name, |stored| *stored = flow).await?;
    json(StatusCode::OK, &flow_control_body(flow))
}

pub(super) async fn rotate_secret(
    State(app): State<Arc<AppState>>,
    Path(name): Path<String>,
    caller: Caller,
    key: IdempotencyKey,
    OptionalBody(input): OptionalBody<SecretInput>,
) -> ApiResult<EndpointBody> {
    let written = app.notifications.rotate_webhook_secret(caller, &name, &key, input.end_former).await?;
    Ok(replayed(json(StatusCode::OK, &with_secret(&app, &written.value))?, written.replayed))
}

pub(super) async fn test(
    State(app): State<Arc<AppState>>,
    Path(name): Path<String>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> ApiResult<Option<DeliveryBody>> {
    let written = app.notifications.send_test_webhook(caller, &name, &key).await?;
    let response = match written.value {
        Some(logged) => json(StatusCode::OK, &Some(delivery_body(logged)))?,
        None => Reply::encoded(StatusCode::ACCEPTED.into_response()),
    };
    Ok(replayed(response, written.replayed))
}

pub(super) async fn deliveries(
    State(app): State<Arc<AppState>>,
    Path(name): Path<String>,
    caller: Caller,
) -> ApiResult<DeliveryList> {
    let (log, lanes) = app
        .notifications
        .list_webhook_deliveries(&app.notifications.get_webhook_endpoint(caller, &name).await?)
        .await?;
    let waiting = lanes.iter().map(|lane| lane.len).sum();
    json(StatusCode::OK, &DeliveryList { items: log.into_iter().map(delivery_body).collect(), waiting })
}

pub(super) async fn replay(
    State(app): State<Arc<AppState>>,
    Path((name, delivery)): Path<(String, String)>,
    caller: Caller,
    key: IdempotencyKey,
    _: NoBody,
) -> ApiResult<()> {
    let written = app.notifications.redeliver_webhook(caller, &name, &delivery, &key).await?;
    Ok(replayed(accepted(), written.replayed))
}

pub(super) async fn sinks(State(app): State<Arc<AppState>>) -> ApiResult<DeadLettersBody> {
    json(StatusCode::OK, &dead_letters_body(app.notifications.list_dead_letters().await?))
}

pub(super) async fn resolve_dead_letters(
    State(app): State<Arc<AppState>>,
    Path(sink): Path<String>,
    Body(input): Body<DeadLetterActionInput>,
) -> ApiResult<DeadLetterActionBody> {
    let lane: Option<DeadLetterLaneId> = input.lane_id.as_deref().map(str::parse).transpose()?;
    let action = match input.action {
        DeadLetterActionName::Retry => DeadLetterAction::Retry,
        DeadLetterActionName::Drop => DeadLetterAction::Drop,
        DeadLetterActionName::Skip => {
            DeadLetterAction::Skip(lane.ok_or_else(|| out_of_bounds("laneId", "required when action is skip"))?.first)
        }
    };
    json(
        StatusCode::OK,
        &DeadLetterActionBody { count: app.notifications.retry_or_drop_dead_letters(&sink, lane, action).await? },
    )
}

pub(super) async fn remove_sink(
    State(app): State<Arc<AppState>>,
    Path(sink): Path<String>,
    _: NoBody,
) -> ApiResult<()> {
    app.notifications.remove_sink(&sink).await?;
    Ok(no_content())
}
