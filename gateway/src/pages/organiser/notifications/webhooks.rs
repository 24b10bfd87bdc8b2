//! An organisation's webhook endpoints and their delivery logs.
//!
//! A form that creates a secret responds with the page instead of a redirect, so that no URL can show the secret again.

use super::{form_with_values, render_notifications_page};
use crate::common::error::ServiceError;
use crate::common::optimistic::retry_on_conflict;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::shared::edits::Field;
use crate::pages::shared::form::Form;
use crate::pages::shared::form_reader::FieldErrors;
use crate::pages::shared::form_reader::FormReader;
use crate::pages::shared::retry::with_retry;
use crate::pages::shared::view_models::moment;
use crate::pages::shared::visit::Visit;
use crate::services::{AppState, EndpointChange, WebhookLogEntry};
use crate::tokens::Caller;
use axum::extract::Path;
use axum::response::Response;
use vestibule_api::Code;
use vestibule_api::event_types::published_event_types;
use vestibule_engine::DeadLetterAction;
use vestibule_notifications::{DisabledReason, ENDPOINTS_MAX, Endpoint, WebhookFlow, endpoint_name};
use vestibule_web::views::{DeliveryAttemptRow, EndpointListPage, EndpointPage, EndpointRow, EventTypeOption};

const PATH: &str = "/organiser/webhooks";
/// Wildcard patterns, listed before the individual event types.
const WILDCARD_PATTERNS: [&str; 8] =
    ["orders.*", "payments.*", "showtimes.*", "inventory.*", "queue.*", "waitlist.*", "passes.*", "*"];
const DONE: [&str; 6] = ["saved", "tested", "failed", "pending", "sending", "dropped"];

/// The result of the last form submission, shown alongside the endpoint.
#[derive(Default)]
struct Extras<'a> {
    done: Option<&'a str>,
    shows_secret: bool,
    refused: Option<(&'a Form, FieldErrors)>,
}

fn row(endpoint: &Endpoint) -> EndpointRow {
    let url = endpoint.url.clone();
    let events = endpoint.events.clone();
    EndpointRow { id: endpoint_name(endpoint.id), url, events, state: endpoint.off.map_or("on", DisabledReason::name) }
}

/// Lists the event type checkboxes and their states. A pattern that only the API can set selects all types that it
/// matches.
fn event_type_options(ticked: &[String]) -> Vec<EventTypeOption> {
    let offered: Vec<&str> = WILDCARD_PATTERNS.into_iter().chain(published_event_types()).collect();
    let is_ticked = |name: &str| {
        ticked.iter().any(|pattern| match pattern.strip_suffix('*').filter(|_| !offered.contains(&pattern.as_str())) {
            Some(start) => name.starts_with(start),
            None => pattern == name,
        })
    };
    offered.iter().map(|&name| EventTypeOption { name: name.to_owned(), is_selected: is_ticked(name) }).collect()
}

fn fields(endpoint: &Endpoint) -> [Field; 2] {
    let ticked = event_type_options(&endpoint.events).into_iter().filter(|it| it.is_selected);
    let events = ticked.map(|it| ("events".to_owned(), it.name)).collect();
    [
        Field::text("url", &endpoint.url),
        Field::list("events", &["events"], events, endpoint.events.join(", ")).labelled("webhook-events"),
    ]
}

/// Saves the edited fields.
async fn store(app: &AppState, caller: Caller, name: &str, form: &Form) -> Result<(), ServiceError> {
    let endpoint = app.notifications.get_webhook_endpoint(caller, name).await?;
    let form = form.merged_with(&fields(&endpoint))?;
    let change = EndpointChange {
        url: FormReader::new(&form).edited_text("url"),
        events: form.is_edited("events").then(|| form.all("events")),
        is_on: None,
        expected_version: Some(endpoint.version),
    };
    app.notifications.update_webhook_endpoint(caller, name, change).await.map(drop)
}

/// Converts a problem into a field error, or returns the problem if it concerns no form field.
fn to_field_errors(form: &Form, problem: Problem) -> Result<FieldErrors, Problem> {
    FormReader::new(form).reject_refused(problem, &[("url", "url", "url"), ("events", "events", "events")])
}

/// `GET /organiser/webhooks`
pub(crate) async fn list(caller: Caller, visit: Visit, query: Query) -> Result<Response, Problem> {
    render_list(caller, visit, Extras { done: query.text("done"), ..Extras::default() }).await
}

/// `POST /organiser/webhooks`
pub(crate) async fn add(caller: Caller, visit: Visit, form: Form) -> Result<Response, Problem> {
    match with_retry(|| {
        visit.app.notifications.create_webhook_endpoint(caller, &form.key, form.text("url"), form.all("events"))
    })
    .await
    {
        Ok(written) => {
            render_endpoint(&written.value, caller, visit, Extras { shows_secret: true, ..Extras::default() }).await
        }
        Err(problem) => {
            render_list(
                caller,
                visit,
                Extras { refused: Some((&form, to_field_errors(&form, problem)?)), ..Extras::default() },
            )
            .await
        }
    }
}

/// `GET /organiser/webhooks/{id}`
pub(crate) async fn show_one(
    Path(name): Path<String>,
    caller: Caller,
    visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    let endpoint = with_retry(|| visit.app.notifications.get_webhook_endpoint(caller, &name)).await?;
    render_endpoint(
        &endpoint,
        caller,
        visit,
        Extras { done: query.text("done").filter(|it| DONE.contains(it)), ..Extras::default() },
    )
    .await
}

/// `POST /organiser/webhooks/{id}`: handles every action on an endpoint.
pub(crate) async fn handle_action(
    Path(name): Path<String>,
    caller: Caller,
    mut visit: Visit,
    form: Form,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let name = name.as_str();
    let key = &form.key;
    let written = match form.text("do") {
        "save" => match with_retry(|| retry_on_conflict(|_| store(&app, caller, name, &form))).await {
            Ok(()) => "saved",
            Err(problem) => {
                let errors = if problem.code() == Code::VersionMismatch {
                    visit.note_conflict(problem)?;
                    FieldErrors::new()
                } else {
                    to_field_errors(&form, problem)?
                };
                let refused = Some((&form, errors));
                let endpoint = app.notifications.get_webhook_endpoint(caller, name).await?;
                return render_endpoint(&endpoint, caller, visit, Extras { refused, ..Extras::default() }).await;
            }
        },
        what @ ("on" | "off") => {
            let change = EndpointChange { is_on: Some(what == "on"), ..EndpointChange::default() };
            with_retry(|| app.notifications.update_webhook_endpoint(caller, name, change.clone()))
                .await
                .map(|_| "saved")?
        }
        what @ ("per-order" | "per-showtime") => {
            let change = |flow: &mut WebhookFlow| flow.is_ordered_per_order = what == "per-order";
            with_retry(|| app.notifications.update_webhook_flow(caller, name, change)).await.map(|()| "saved")?
        }
        "retry" => with_retry(|| app.notifications.retry_or_drop_webhooks(caller, name, DeadLetterAction::Retry))
            .await
            .map(|_| "sending")?,
        "drop" => with_retry(|| app.notifications.retry_or_drop_webhooks(caller, name, DeadLetterAction::Drop))
            .await
            .map(|_| "dropped")?,
        "test" => match app.notifications.send_test_webhook(caller, name, key).await?.value {
            Some(logged) if logged.attempt.is_delivered => "tested",
            Some(_) => "failed",
            None => "pending",
        },
        "secret" => {
            let written =
                with_retry(|| app.notifications.rotate_webhook_secret(caller, name, key, form.has("leaked"))).await?;
            return render_endpoint(&written.value, caller, visit, Extras { shows_secret: true, ..Extras::default() })
                .await;
        }
        "remove" => {
            with_retry(|| app.notifications.delete_webhook_endpoint(caller, name)).await?;
            return visit.redirect(&format!("{PATH}?done=removed"), None, None);
        }
        _ => with_retry(|| app.notifications.redeliver_webhook(caller, name, form.text("replay"), key))
            .await
            .map(|_| "sending")?,
    };
    visit.redirect(&format!("{PATH}/{name}?done={written}"), None, None)
}

async fn render_list(caller: Caller, visit: Visit, extras: Extras<'_>) -> Result<Response, Problem> {
    let organisation = with_retry(|| visit.app.notifications.get_notification_settings(caller)).await?;
    let (form, wrong) = extras.refused.unzip();
    let view = EndpointListPage {
        endpoints: organisation.endpoints.iter().map(row).collect(),
        forms: form_with_values(
            [("url", form.map_or("", |form| form.text("url")))],
            wrong.unwrap_or_default(),
            extras.done,
        ),
        types: event_type_options(
            &form.map_or_else(|| vec![WILDCARD_PATTERNS[0].to_owned()], |form| form.all("events")),
        ),
        has_room: organisation.endpoints.len() < ENDPOINTS_MAX,
    };
    render_notifications_page(visit, &organisation, PATH.to_owned(), form.is_some(), view).await
}

async fn render_endpoint(
    endpoint: &Endpoint,
    caller: Caller,
    mut visit: Visit,
    extras: Extras<'_>,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let (form, wrong) = extras.refused.unzip();
    let fields = fields(endpoint);
    visit.mark_seen(&fields);
    let merged = form.map(|form| visit.merge(form, &fields));
    let form = merged.as_ref();
    let organisation = with_retry(|| app.notifications.get_notification_settings(caller)).await?;
    let (log, lanes) = with_retry(|| app.notifications.list_webhook_deliveries(endpoint)).await?;
    let tried = |WebhookLogEntry { name, event, kind, attempt: tried }| {
        let at = moment(tried.at, None);
        let took = tried.took;
        let is_delivered = tried.is_delivered;
        DeliveryAttemptRow { id: name, event, kind: kind.to_owned(), at, took, is_delivered, said: tried.said }
    };
    let ordering = if organisation.webhook_flow(endpoint.id).is_ordered_per_order { "order" } else { "showtime" };
    let view = EndpointPage {
        endpoint: row(endpoint),
        forms: form_with_values(
            [("url", form.map_or(&endpoint.url, |form| form.text("url"))), ("ordering", ordering)],
            wrong.unwrap_or_default(),
            extras.done,
        ),
        types: event_type_options(&form.map_or_else(|| endpoint.events.clone(), |form| form.all("events"))),
        secret: extras.shows_secret.then(|| endpoint.secret.0.clone()),
        former_until: endpoint.former_until(app.ctx.clock.now()).map(|at| moment(at, None)),
        waiting: lanes.iter().map(|lane| lane.len).sum(),
        next_at: lanes.iter().filter_map(|lane| lane.delivery_failure.next_at).min().map(|at| moment(at, None)),
        log: log.into_iter().map(tried).collect(),
    };
    render_notifications_page(
        visit,
        &organisation,
        format!("{PATH}/{}", endpoint_name(endpoint.id)),
        form.is_some(),
        view,
    )
    .await
}
