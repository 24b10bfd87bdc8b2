//! `/guard/{room}` and its callback.
//!
//! | Request                            | Response |
//! |------------------------------------|----------|
//! | admitted, or the room fails open   | 200 with `Vestibule-Ticket` |
//! | any other with `?mode=status`      | 401, since nginx treats a redirect as an error |
//! | a page load                        | 303 to the queue |
//! | `Accept: application/json`         | 429 with Cloudflare's JSON |
//! | anything else                      | 401 |
//!
//! Proxies differ in passing on the cookie of a 200, so a 200 sets one only if the proxy sends `setCookie=1`.
//!
//! nginx asks a second time for the response that a refused visitor gets, with `?mode=denied`. That request is never
//! answered with 200: it may reach a gateway that disagrees with the first, and nginx would show its empty body.

use super::admission::{allows, lets_everybody_in, signer, unix_secs};
use super::cloudflare;
use crate::http::cache_control;
use crate::http::client::Client;
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::services::{AppState, Room};
use axum::Extension;
use axum::body::Body;
use axum::extract::State;
use axum::response::{IntoResponse, Response};
use http::{HeaderMap, HeaderValue, Method, StatusCode, Uri, header};
use std::net::IpAddr;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_engine::{QueueState, RoomId, TicketId, Timestamp};
use vestibule_room_guard::{
    Guard, Origin, ReturnUrl, Session, Signer, TICKET_HEADER, Visitor, is_navigation, is_top_level_navigation,
};

/// Whether the proxy has already refused the visitor, and only asks what to tell them.
pub(crate) fn is_denied(uri: &Uri) -> bool {
    uri.query().is_some_and(|query| query.starts_with("mode=denied&") || query == "mode=denied")
}

/// The response for an admitted visitor of a cached room. It neither waits nor calls the cluster.
pub(crate) fn admit_from_cache(
    app: &AppState,
    id: &str,
    headers: &HeaderMap,
    address: impl Fn() -> Option<IpAddr>,
) -> Option<Response> {
    let room = app.rooms.cached_room(id.parse().ok()?)?;
    admit(app, &room, id, (&Method::GET, headers), address)
}

fn admit(
    app: &AppState,
    room: &Room,
    id: &str,
    (method, headers): (&Method, &HeaderMap),
    address: impl Fn() -> Option<IpAddr>,
) -> Option<Response> {
    let now = app.ctx.clock.now();
    let lasts = |session: &Session| {
        let Ok(ticket) = session.ticket.parse::<TicketId>() else { return now < expiry(session) };
        if room.options.renew_on_activity && !app.rooms.is_known_to_last(room, ticket, expiry(session), now) {
            return false;
        }
        app.rooms.record_activity(ticket);
        // Otherwise a page load renews the session, by going through the gateway and back.
        let is_renewable = ticket.queue.showtime() == room.record.run && room.state == Some(QueueState::Open);
        let is_due = !room.options.renew_on_activity && unix_secs(now) >= session.renews_at && is_renewable;
        !(is_due && is_get(method, headers) && is_top_level_navigation(headers))
    };
    let session = sessions(room, signer(room, id, now), headers, now, &address).find(lasts)?;
    Some(allowed(HeaderValue::from_str(&session.ticket).ok()?))
}

/// The sessions in a request's cookies, including expired ones that may have been renewed.
fn sessions(
    room: &Room,
    signer: Signer<'_>,
    headers: &HeaderMap,
    now: Timestamp,
    address: impl Fn() -> Option<IpAddr>,
) -> impl Iterator<Item = Session> {
    let since = unix_secs(now).saturating_sub(room.renewal_secs());
    let own = Session::from_cookies(headers, signer, since, &address);
    own.into_iter().chain(std::iter::once_with(move || cloudflare::session(headers, signer, since, address)).flatten())
}

fn expiry(session: &Session) -> Timestamp {
    Timestamp(session.expires_at.saturating_mul(1_000))
}

/// Like [`admit`], but asks the cluster about a session that another gateway may have renewed.
async fn admit_renewed(
    app: &AppState,
    room: &Room,
    id: &str,
    request: (&Method, &HeaderMap),
    address: Option<IpAddr>,
) -> Option<Response> {
    let admitted = admit(app, room, id, request, || address);
    let now = app.ctx.clock.now();
    if admitted.is_some() || !room.options.renew_on_activity {
        return admitted;
    }
    let expired: Vec<Session> = sessions(room, signer(room, id, now), request.1, now, || address).collect();
    for session in expired {
        if let Ok(ticket) = session.ticket.parse() {
            app.rooms.refresh_session(room, ticket, expiry(&session)).await;
        }
    }
    admit(app, room, id, request, || address)
}

/// The ticket header is always set, so that it replaces one that the visitor sent.
fn allowed(ticket: HeaderValue) -> Response {
    let mut response = Response::new(Body::empty());
    *response.headers_mut() = HeaderMap::with_capacity(4);
    response.headers_mut().insert(TICKET_HEADER, ticket);
    response.headers_mut().insert(header::CACHE_CONTROL, HeaderValue::from_static(cache_control::PRIVATE));
    response
}

/// `/guard/{room}`
pub(super) async fn check(
    State(app): State<Arc<AppState>>,
    Id(id): Id<RoomId>,
    Extension(client): Extension<Client>,
    method: Method,
    uri: Uri,
    query: Query,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let is_status_only = query.text("mode") == Some("status");
    charge_lookup(&app, &client, id).map_err(|problem| if is_status_only { not_admitted() } else { problem })?;
    let room = app.rooms.room(id).await;
    let id = id.to_string();
    if let Ok(room) = &room
        && !is_denied(&uri)
    {
        if let Some(response) = admit_renewed(&app, room, &id, (&method, &headers), client.address).await {
            return Ok(response);
        }
        if lets_everybody_in(room, app.ctx.clock.now()) {
            return Ok(allowed(HeaderValue::from_static(Session::NO_TICKET)));
        }
    }
    // Envoy appends the visitor's own query, which must not count.
    let own_query = uri.query().and_then(|query| query.split("&uri=").next()).unwrap_or_default();
    if own_query.split('&').any(|pair| pair == "setCookie=1")
        && cloudflare::is_requested(&headers)
        && app.ctx.config.guests
        && let (Ok(room), Ok(url)) = (&room, requested_url(&uri, &query, &headers))
        && allows(room, &url)
    {
        let (waiting, ticket) = cloudflare::respond(&app, room, &client, &headers, url.origin()).await?;
        let mut response = match ticket {
            Some(ticket) => allowed(HeaderValue::try_from(ticket.to_string()).map_err(Problem::internal)?),
            None if is_status_only => not_admitted().into_response(),
            None => return Ok(waiting),
        };
        response
            .headers_mut()
            .extend(waiting.headers().get(header::SET_COOKIE).map(|it| (header::SET_COOKIE, it.clone())));
        return Ok(response);
    }
    if is_status_only {
        return Err(not_admitted());
    }
    let is_form = !is_get(&method, &headers);
    let redirect = |url| {
        // The way to the queue is not signed, so it needs no secret.
        let signer = Signer::new(&id, "", None);
        let site = app.ctx.site();
        Guard::new(signer, &site.origin)
            .redirect_to_queue(visitor(&app, &headers, &client), url, is_form)
            .into_response()
    };
    let room = match room {
        Ok(room) => room,
        // The gateway's own page explains the outage and retries. It checks the URL once it can.
        Err(error) if error.is_server_error() && is_navigation(&headers) => {
            return Ok(redirect(requested_url(&uri, &query, &headers)?));
        }
        Err(error) => return Err(error.into()),
    };
    if !is_navigation(&headers) && !cloudflare::is_requested(&headers) {
        return Err(not_admitted());
    }
    let url = requested_url(&uri, &query, &headers)?;
    if !allows(&room, &url) {
        let detail = format!("{url} is not under one of the room's returnUrls");
        return Err(Problem::new(Code::Refused, detail).with_status(StatusCode::FORBIDDEN));
    }
    if cloudflare::is_requested(&headers) {
        return Ok(cloudflare::respond(&app, &room, &client, &headers, url.origin()).await?.0);
    }
    Ok(redirect(url))
}

/// `GET /guard/{room}/callback`, to which the proxy routes the site's `/.vestibule/callback`.
pub(super) async fn callback(
    State(app): State<Arc<AppState>>,
    Id(id): Id<RoomId>,
    Extension(client): Extension<Client>,
    uri: Uri,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    charge_lookup(&app, &client, id)?;
    let room = app.rooms.room(id).await?;
    app.rooms.record_proxy(&room);
    let id = id.to_string();
    let site = app.ctx.site();
    let guard = Guard::new(signer(&room, &id, app.ctx.clock.now()), &site.origin)
        .with_cross_site_cookie(room.options.cross_site_cookie)
        .with_renewal_secs(room.renewal_secs());
    Ok(guard.callback(visitor(&app, &headers, &client), uri.query().unwrap_or_default()).into_response())
}

/// The guard is exempt from the address's rate limit, but each id that the cache lacks costs a linearizable read.
fn charge_lookup(app: &AppState, client: &Client, id: RoomId) -> Result<(), Problem> {
    if app.rooms.has_cache_entry(id) || client.charge(&Method::GET) {
        return Ok(());
    }
    app.ctx.metrics.record_rate_limited();
    Err(Problem::new(Code::TooManyRequests, "too many requests from this address").with_retry_after(|| 1))
}

fn visitor<'a>(app: &AppState, headers: &'a HeaderMap, client: &Client) -> Visitor<'a> {
    Visitor { headers, address: client.address, now: unix_secs(app.ctx.clock.now()), random: app.ctx.ids.draw() }
}

fn not_admitted() -> Problem {
    let detail = "the visitor is not admitted: load a page of this site to join its queue";
    Problem::new(Code::NotAdmitted, detail).with_status(StatusCode::UNAUTHORIZED)
}

/// The URL that the visitor asked for. The `origin` parameter takes precedence over the forwarded host, which a load
/// balancer in front of the gateway may have replaced.
fn requested_url(uri: &Uri, query: &Query, headers: &HeaderMap) -> Result<ReturnUrl, Problem> {
    let forwarded =
        || Some(format!("{}://{}", text(headers, "x-forwarded-proto")?, text(headers, "x-forwarded-host")?));
    let origin = query.text("origin").map(str::to_owned).or_else(forwarded).ok_or_else(|| {
        Problem::malformed("the parameter origin is required, or X-Forwarded-Proto and X-Forwarded-Host")
            .with("field", "origin")
    })?;
    let origin =
        origin.parse::<Origin>().map_err(|error| Problem::malformed(error.to_string()).with("field", "origin"))?;
    // Envoy appends the visitor's path and query without escaping them, so `uri` is all the rest.
    let appended = uri.query().and_then(|query| query.split_once("&uri=")).map(|(_, target)| target);
    Ok(origin.join(text(headers, "x-forwarded-uri").or(appended).unwrap_or("/")))
}

/// Whether the visitor's own request is a GET.
fn is_get(method: &Method, headers: &HeaderMap) -> bool {
    text(headers, "x-forwarded-method").unwrap_or(method.as_str()) == "GET"
}

fn text<'a>(headers: &'a HeaderMap, name: &str) -> Option<&'a str> {
    headers.get(name)?.to_str().ok()
}
