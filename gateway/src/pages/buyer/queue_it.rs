//! Queue-it's known-user protocol, so that its connectors work unchanged.
//!
//! A connector's queue domain is the gateway's host followed by `/queue-it`. Its customer id and event id are both the
//! room's id, and its secret key is the room's secret. The connector verifies the token itself and sets its own cookie.

use super::room_entry::{SHORTENED, admit_or_queue, first_url, render_failure};
use crate::common::error::no_such_room;
use crate::guard::admission::{allows, unix_secs};
use crate::http::client::Client;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::http::table::table;
use crate::pages::shared::visit::Visit;
use crate::services::{AppState, Room};
use aws_lc_rs::{constant_time, hmac};
use axum::extract::{Path, State};
use axum::response::Response;
use axum::{Extension, Json};
use serde_json::{Value, json};
use std::net::IpAddr;
use std::sync::Arc;
use vestibule_api::hex::hex;
use vestibule_engine::{TicketId, TicketNumber, Timestamp};
use vestibule_room_guard::{CODE_TTL_SECS, ReturnUrl, Session};
use vestibule_web::views::RoomExitKind;

table! {
    /// The URLs that connectors build.
    QUEUE_IT, queue_it_routes below "/queue-it":
    GET "/" Anybody => enter;
    GET "/error/{reason}/" Anybody => show_error;
    GET "/cancel/multiple/{customer}" Anybody => cancel_listed;
    GET "/cancel/{customer}/{event}/{queue}" Anybody => cancel_one;
    GET "/status/integrationconfig/secure/{customer}" Anybody => integration_config;
}

const TOKEN_PARAMETER: &str = "queueittoken=";
/// The most rooms in which one request cancels a session.
const CANCELS_MAX: usize = 8;

async fn room_of(app: &AppState, id: Option<&str>) -> Result<Arc<Room>, Problem> {
    Ok(app.rooms.room(id.and_then(|id| id.parse().ok()).ok_or_else(no_such_room)?).await?)
}

/// The URL in a parameter, or the room's first URL if the parameter is missing. `None` if it is not a URL.
fn target(room: &Room, query: &Query, name: &str) -> Result<Option<ReturnUrl>, Problem> {
    query.text(name).map_or_else(|| first_url(room).map(Some), |url| Ok(ReturnUrl::parse(url)))
}

/// `GET /queue-it/?e=ROOM&t=URL`
async fn enter(Extension(client): Extension<Client>, visit: Visit, query: Query) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let room = room_of(&app, query.text("e")).await?;
    let Some(url) = target(&room, &query, "t")? else {
        return render_failure(visit, &room, RoomExitKind::InvalidLink, None).await;
    };
    let encoded: String = form_urlencoded::byte_serialize(url.to_string().as_bytes()).collect();
    let shortened = if url.is_shortened() || query.text("shortened").is_some() { SHORTENED } else { "" };
    let entry = format!("/queue-it/?e={}&t={encoded}{shortened}", room.record.room);
    let exit = |session: &Session| with_token(&url, &token(&room, session, client.address, app.ctx.clock.now()));
    admit_or_queue(visit, &room, &url, Some(&entry), exit).await
}

/// `GET /queue-it/error/{reason}/`. It does not retry by itself, because a wrong secret or clock would cause a loop.
async fn show_error(visit: Visit, query: Query) -> Result<Response, Problem> {
    let room = room_of(&visit.app, query.text("e")).await?;
    let url = target(&room, &query, "t")?;
    render_failure(visit, &room, RoomExitKind::Rejected, url.as_ref()).await
}

/// `GET /queue-it/cancel/multiple/{customer}?wrl=ROOM~QUEUE_ROOM~QUEUE&r=URL`
async fn cancel_listed(visit: Visit, query: Query) -> Result<Response, Problem> {
    let listed = query.text("wrl").unwrap_or_default().split('_').take(CANCELS_MAX);
    let sessions: Vec<_> = listed.map(|pair| pair.split_once('~').unwrap_or((pair, ""))).collect();
    cancel(visit, &query, &sessions).await
}

/// `GET /queue-it/cancel/{customer}/{event}/{queue}?r=URL`, from older connectors.
async fn cancel_one(
    Path((_, event, queue)): Path<(String, String, String)>,
    visit: Visit,
    query: Query,
) -> Result<Response, Problem> {
    cancel(visit, &query, &[(event.as_str(), queue.as_str())]).await
}

/// Ends the sessions with these room ids and queue ids, and returns to the site. The protocol requires a GET to do so;
/// the signature in the queue id authorises it.
async fn cancel(visit: Visit, query: &Query, sessions: &[(&str, &str)]) -> Result<Response, Problem> {
    let app = visit.app.clone();
    for &(room, queue_id) in sessions {
        let room = room_of(&app, Some(room)).await?;
        let Some(ticket) = ticket_of(&room, queue_id, app.ctx.clock.now()) else { continue };
        // The visitor must get back to the site even if this fails. The session then ends at its usual time.
        if let Err(error) = app.rooms.end_session(ticket).await {
            tracing::debug!(code = %error.code(), "failed to end a session for a Queue-it connector");
        }
    }
    let room = room_of(&app, sessions.first().map(|(room, _)| *room)).await?;
    match target(&room, query, "r")?.filter(|url| allows(&room, url)) {
        Some(url) => visit.redirect(&url.to_string(), None, None),
        None => render_failure(visit, &room, RoomExitKind::InvalidLink, None).await,
    }
}

/// `GET /queue-it/status/integrationconfig/secure/{customer}`: a configuration that protects every page. It contains
/// no secret, so the connector's API key is ignored.
async fn integration_config(State(app): State<Arc<AppState>>, Path(id): Path<String>) -> Result<Json<Value>, Problem> {
    let room = room_of(&app, Some(&id)).await?;
    let site = app.ctx.site();
    let host = site.origin.split_once("://").map_or("", |(_, host)| host);
    Ok(Json(json!({
        "Version": room.record.version,
        "Integrations": [{
            "Name": "vestibule",
            "ActionType": "Queue",
            "EventId": id,
            "QueueDomain": format!("{host}/queue-it"),
            "CookieDomain": "",
            "CookieValidityMinute": room.sale.admission.session_ttl.0.div_ceil(60_000),
            "ExtendCookieValidity": room.options.renew_on_activity,
            "IsCookieHttpOnly": true,
            "IsCookieSecure": room.return_urls().iter().all(|url| url.scheme() == "https"),
            "RedirectLogic": "AllowTParameter",
            "Triggers": [{
                "LogicalOperator": "And",
                "TriggerParts": [{
                    "ValidatorType": "UrlValidator",
                    "UrlPart": "PageUrl",
                    "Operator": "Contains",
                    "ValueToCompare": "*",
                    "IsNegative": false,
                    "IsIgnoreCase": true,
                }],
            }],
        }],
    })))
}

/// The known-user token. `cv` fixes the cookie's lifetime in minutes, so that the connector sends the visitor back
/// for a renewal. Without it, the connector extends its cookie with every request, as it does with Queue-it.
fn token(room: &Room, session: &Session, address: Option<IpAddr>, now: Timestamp) -> String {
    let id = room.record.room;
    let now = unix_secs(now);
    let minutes = session.renews_at.saturating_sub(now).div_ceil(60).max(1);
    let number = session.ticket.parse::<TicketId>().map_or(TicketNumber(0), |ticket| ticket.number);
    let queue_id = queue_id(&room.secret, TicketId { queue: room.record.run.own_queue(), number });
    let is_extendable = room.options.renew_on_activity;
    let validity = if is_extendable && number.0 > 0 { String::new() } else { format!("~cv_{minutes}") };
    let mut token = format!("e_{id}~ts_{}~ce_{is_extendable}~q_{queue_id}{validity}~rt_queue", now + CODE_TTL_SECS);
    if let Some(address) = address.filter(|_| session.is_bound) {
        token = format!("{token}~hip_{}", sign(&room.secret, &address.to_string()));
    }
    format!("{token}~h_{}", sign(&room.secret, &token))
}

/// Adds the token to a URL's query, in place of an earlier one.
fn with_token(url: &ReturnUrl, token: &str) -> String {
    let url = url.to_string();
    let (url, fragment) = url.split_at(url.find('#').unwrap_or(url.len()));
    let (page, query) = url.split_once('?').unwrap_or((url, ""));
    let others = query.split('&').filter(|pair| !pair.is_empty() && !pair.starts_with(TOKEN_PARAMETER));
    let others: String = others.flat_map(|pair| [pair, "&"]).collect();
    format!("{page}?{others}{TOKEN_PARAMETER}{token}{fragment}")
}

/// A queue id has the form of a UUID: 80 bits of a signature, then the ticket's number.
fn queue_id(secret: &str, ticket: TicketId) -> String {
    let tag = sign(secret, &format!("\0queue id\0{ticket}"));
    format!("{}-{}-{}-{}-{:012x}", &tag[..8], &tag[8..12], &tag[12..16], &tag[16..20], ticket.number.0)
}

/// The ticket of the current run that a queue id stands for.
fn ticket_of(room: &Room, text: &str, now: Timestamp) -> Option<TicketId> {
    let number = u64::from_str_radix(text.rsplit_once('-')?.1, 16).ok().filter(|number| *number > 0)?;
    let ticket = TicketId { queue: room.record.run.own_queue(), number: TicketNumber(number) };
    let is_signed_by = |secret: &str| {
        constant_time::verify_slices_are_equal(queue_id(secret, ticket).as_bytes(), text.as_bytes()).is_ok()
    };
    let is_valid =
        is_signed_by(&room.secret) || room.previous_secret(now).is_some_and(|(secret, _)| is_signed_by(secret));
    is_valid.then_some(ticket)
}

fn sign(secret: &str, text: &str) -> String {
    hex(hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, secret.as_bytes()), text.as_bytes()).as_ref())
}
