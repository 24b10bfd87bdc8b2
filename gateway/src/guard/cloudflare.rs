//! Cloudflare Waiting Room's JSON response, for apps that wait without a browser.
//!
//! A client repeats its request with the newest `__cfwaitingroom` cookie until the site answers. The cookie holds first
//! the client's queue ticket and then its session. The status is 429, one of those that Cloudflare offers, because a
//! proxy would take 200 for an admission.

use super::admission::{session_of, signer};
use crate::common::error::{ServiceError, TokenError};
use crate::common::idempotency::IdempotencyKey;
use crate::http::cache_control;
use crate::http::client::Client;
use crate::http::problem::{OwnBody, Problem};
use crate::services::{AppState, Room};
use crate::tokens::{Caller, Grant};
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use http::{HeaderMap, HeaderValue, Method, StatusCode, header};
use serde_json::json;
use std::net::IpAddr;
use vestibule_api::convert::time::time_text;
use vestibule_api::pace::poll_after_secs;
use vestibule_engine::{QueueState, Role, TicketId, TicketState, TicketView, UserId};
use vestibule_room_guard::{Origin, Session, Signer, cookie_values, set_cookie, set_cross_site_cookie};

const COOKIE: &str = "__cfwaitingroom";
const COOKIE_TTL_SECS: u64 = 24 * 60 * 60;
/// The purpose for which the cookie of a waiting client is signed.
const WAITING: &str = "waiting";
/// Cloudflare's usual refresh interval, and the longest one that is sent.
const REFRESH_SECS_MAX: u64 = 20;

/// Whether the client asks for JSON. As at Cloudflare, the header must name nothing else.
pub(super) fn is_requested(headers: &HeaderMap) -> bool {
    headers.get(header::ACCEPT).is_some_and(|accept| accept == "application/json")
}

/// The session of an admitted client.
pub(super) fn session(
    headers: &HeaderMap,
    signer: Signer<'_>,
    now: u64,
    address: impl Fn() -> Option<IpAddr>,
) -> Option<Session> {
    cookie_values(headers, COOKIE).find_map(|value| Session::verify(value, signer, now, &address))
}

/// Moves a client through the queue, and describes its wait. Also returns its ticket if it is now admitted.
pub(super) async fn respond(
    app: &AppState,
    room: &Room,
    client: &Client,
    headers: &HeaderMap,
    site: &Origin,
) -> Result<(Response, Option<TicketId>), Problem> {
    if !app.ctx.config.guests {
        return Err(ServiceError::from(TokenError::Guest).into());
    }
    let id = room.record.room.to_string();
    let now = app.ctx.clock.now();
    let signer = signer(room, &id, now);
    let known = cookie_values(headers, COOKIE).find_map(|value| {
        let (ticket, user) = signer.verify(WAITING, value, "")?.split_once('.')?;
        Some((ticket.parse::<TicketId>().ok()?, user.parse::<UserId>().ok()?))
    });
    // After an error the client keeps its cookie, and with it its place.
    let ticket = advance(app, room, client, known).await.unwrap_or_else(|error| {
        tracing::debug!(code = %error.code(), "failed to advance a JSON client in the queue");
        None
    });
    let (cookie, wait_secs, refresh_secs) = match &ticket {
        None => (None, None, REFRESH_SECS_MAX),
        Some(ticket) => match ticket.session_expires_at {
            Some(until) => (Some(session_of(room, ticket.id(), until, now).sign(signer, client.address)), Some(0), 1),
            None => {
                let cookie = signer.sign(WAITING, &format!("{}.{}", ticket.id(), ticket.user), "");
                (Some(cookie), ticket.eta_secs, poll_after_secs(ticket, None).min(REFRESH_SECS_MAX))
            }
        },
    };
    let minutes = wait_secs.map(|secs| secs.div_ceil(60));
    let body = json!({"cfWaitingRoom": {
        "inWaitingRoom": true,
        "waitTime": minutes.unwrap_or_default(),
        "waitTimeKnown": minutes.is_some(),
        "waitTimeFormatted": match minutes {
            None => "unknown".to_owned(),
            Some(1) => "1 minute".to_owned(),
            Some(minutes) => format!("{minutes} minutes"),
        },
        "queueIsFull": false,
        "queueAll": room.state != Some(QueueState::Open),
        "lastUpdated": time_text(now),
        "refreshIntervalSeconds": refresh_secs,
    }});
    let mut headers = HeaderMap::new();
    headers.insert(header::CACHE_CONTROL, HeaderValue::from_static(cache_control::PRIVATE));
    headers.insert(header::RETRY_AFTER, HeaderValue::from(refresh_secs));
    if let Some(value) = cookie {
        let set = if room.options.cross_site_cookie { set_cross_site_cookie } else { set_cookie };
        let cookie = HeaderValue::try_from(set(COOKIE, &value, COOKIE_TTL_SECS, site));
        headers.insert(header::SET_COOKIE, cookie.map_err(Problem::internal)?);
    }
    let admitted = ticket.as_ref().filter(|it| it.session_expires_at.is_some()).map(TicketView::id);
    Ok(((StatusCode::TOO_MANY_REQUESTS, headers, Extension(OwnBody), Json(body)).into_response(), admitted))
}

/// Reads the client's ticket or joins as a new guest, and claims the ticket if it is called. Returns `None` if the
/// queue takes nobody, or the client's address is over its rate limit.
async fn advance(
    app: &AppState,
    room: &Room,
    client: &Client,
    known: Option<(TicketId, UserId)>,
) -> Result<Option<TicketView>, ServiceError> {
    let guest = |user| Caller::without_staff_role(user, Grant::Access { role: Role::Guest, organisation: None }, true);
    let key = IdempotencyKey::new(None);
    if matches!(room.state, None | Some(QueueState::Scheduled | QueueState::Closed)) || !client.charge(&Method::GET) {
        return Ok(None);
    }
    let known = match known.filter(|(ticket, _)| ticket.queue.showtime() == room.record.run) {
        Some((ticket, user)) => match app.queue.get_queue_ticket(guest(user), ticket).await {
            // A restored backup may lack the ticket. Without a new one, the client would wait until its cookie expires.
            Err(error) if error.is_not_found() => None,
            found => Some(found?),
        },
        None => None,
    };
    let mut ticket = match known {
        Some(ticket) if !matches!(ticket.state, TicketState::Done | TicketState::Left | TicketState::Expired) => ticket,
        _ if !client.charge(&Method::POST) => return Ok(None),
        // A client that missed its call keeps its user id, so that the queue can give it its place back.
        over => {
            let user = over.map_or_else(|| UserId(app.ctx.ids.draw()), |ticket| ticket.user);
            *app.queue.join_queue(guest(user), room.record.run, &key).await?.value.ticket
        }
    };
    if ticket.state == TicketState::Called {
        let claimed = app.queue.claim_admission(guest(ticket.user), ticket.id(), &key).await?;
        ticket.session_expires_at = Some(claimed.value);
    }
    Ok(Some(ticket))
}
