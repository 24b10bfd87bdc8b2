//! The way from a room's site into the queue, and back.
//!
//! The site sends a visitor to an entry URL, which names the page to return to. A visitor who is not admitted goes to the
//! queue page with the same query, so that each tab keeps its own. After the claim the entry URL is opened again, and leads to
//! the site. A cookie has the latest entry URL, for a tab that has lost its query.

use crate::common::idempotency::IdempotencyKey;
use crate::guard::admission::{allows, has_ended, lets_everybody_in, session_of, signer, unix_secs};
use crate::http::extract::{Id, Query};
use crate::http::problem::Problem;
use crate::http::session::{cookie, set_cookie};
use crate::pages::shared::showtime_context::path_of;
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::Room;
use axum::response::Response;
use http::{HeaderMap, HeaderValue, StatusCode, header};
use vestibule_engine::{RoomId, Timestamp};
use vestibule_room_guard::{Failure, ReturnUrl, Session, State};
use vestibule_web::views::{RoomExit, RoomExitKind};

/// A visitor who waits for longer returns to the room's first URL.
const ENTRY_COOKIE_SECS: u64 = 7 * 24 * 60 * 60;
/// The length of a session that is granted while the room fails open.
const FAIL_OPEN_SESSION_SECS: u64 = 5 * 60;

/// Ends an entry URL whose return URL is only a part of what the visitor asked for.
pub(super) const SHORTENED: &str = "&shortened=1";

/// The path that takes an admitted visitor to the site.
pub(super) fn exit_path_of(room: RoomId) -> String {
    format!("/rooms/{room}/enter")
}

fn entry_cookie_name(room: RoomId) -> String {
    format!("return-{room}")
}

/// `GET /rooms/{room}/enter`. Without `state`, it resumes the entry in the visitor's cookie.
pub(crate) async fn enter(
    Id(id): Id<RoomId>,
    visit: Visit,
    query: Query,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let room = app.rooms.room(id).await?;
    let state = query.text("state").map(State::decode);
    if let Some(failure) = query.text("failed") {
        let kind =
            if failure == Failure::Cookies.as_str() { RoomExitKind::NeedsCookies } else { RoomExitKind::Rejected };
        return render_failure(visit, &room, kind, state.flatten().as_ref().map(State::url)).await;
    }
    match state {
        Some(Some(state)) => {
            let entry = format!("{}?state={}", exit_path_of(id), state.encode());
            let text = id.to_string();
            let exit = |session: &Session| {
                let now = app.ctx.clock.now();
                state.callback_url(session, signer(&room, &text, now), unix_secs(now))
            };
            admit_or_queue(visit, &room, state.url(), Some(&entry), exit).await
        }
        Some(None) => render_failure(visit, &room, RoomExitKind::InvalidLink, None).await,
        None => match cookie(&headers, &entry_cookie_name(id), &app.ctx.site()).filter(|entry| is_entry(entry)) {
            Some(entry) => visit.redirect(&entry, None, None),
            // The site starts a new entry, which an admitted visitor passes at once.
            None => {
                let url = first_url(&room)?;
                admit_or_queue(visit, &room, &url, None, |_| url.to_string()).await
            }
        },
    }
}

/// Whether a cookie's value is a path on this site with a query.
fn is_entry(text: &str) -> bool {
    matches!(text.as_bytes(), [b'/', b'a'..=b'z', ..]) && text.contains('?')
}

/// Sends an admitted visitor to the URL that `exit` builds, and any other to the queue page, from which they come back
/// to the path `entry`. Refuses if `url` is not in the room's list.
pub(super) async fn admit_or_queue(
    mut visit: Visit,
    room: &Room,
    url: &ReturnUrl,
    entry: Option<&str>,
    exit: impl FnOnce(&Session) -> String,
) -> Result<Response, Problem> {
    if !allows(room, url) {
        return render_failure(visit, room, RoomExitKind::InvalidLink, None).await;
    }
    let app = visit.app.clone();
    let now = visit.app.ctx.clock.now();
    let session = if lets_everybody_in(room, now) {
        let expires_at = unix_secs(now)
            + if room.options.enabled { FAIL_OPEN_SESSION_SECS } else { room.sale.admission.session_ttl.0 / 1_000 };
        Some(Session::new(Session::NO_TICKET, expires_at, room.record.settings.binds_address))
    } else if has_ended(room, now) {
        return render_failure(visit, room, RoomExitKind::Ended, Some(url)).await;
    } else {
        current_session(&visit, room).await?
    };
    let Some(session) = session else {
        if let Some(entry) = entry {
            visit.add_cookie(set_cookie(
                &entry_cookie_name(room.record.room),
                entry,
                ENTRY_COOKIE_SECS,
                &app.ctx.site(),
            )?);
        }
        let query = entry.and_then(|entry| Some(&entry[entry.find('?')?..])).unwrap_or_default();
        return visit.redirect(&(path_of(room.record.run) + query), None, None);
    };
    let target = exit(&session);
    if url.is_shortened() || entry.is_some_and(|entry| entry.ends_with(SHORTENED)) {
        return render(visit, room, RoomExitKind::Shortened, target).await;
    }
    // A visitor who comes from the site sees no page, so that a download or a fragment survives a renewal.
    if visit.is_from_elsewhere {
        return visit.redirect(&target, None, None);
    }
    // `form-action 'self'` also applies to the redirects after a form, so the visitor leaves through a page.
    let refresh = HeaderValue::try_from(format!("0; url={target}").into_bytes()).map_err(Problem::internal)?;
    let mut response = render(visit, room, RoomExitKind::Admitted, target).await?;
    response.headers_mut().insert(header::REFRESH, refresh);
    Ok(response)
}

/// The visitor's session if they are admitted, extended if it is about to end. During an outage the queue page explains the wait.
async fn current_session(visit: &Visit, room: &Room) -> Result<Option<Session>, Problem> {
    let app = &visit.app;
    let run = room.record.run;
    let Some(caller) = visit.caller else { return Ok(None) };
    let queue = app.ctx.cache.queue(run.own_queue()).await?;
    let state = async {
        let status = queue.status().await?;
        app.queue.get_buyer_state(caller, &status, visit.index_min(run.group())).await
    };
    let state = match state.await {
        Ok(state) => state,
        Err(error) if error.is_server_error() => return Ok(None),
        Err(error) => return Err(error.into()),
    };
    let Some(ticket) = state.admitted_ticket() else {
        return Ok(None);
    };
    let id = ticket.id();
    let now = app.ctx.clock.now();
    let mut until = ticket.session_expires_at.unwrap_or(now);
    // The site asks for a renewal in the last quarter of a session. It is granted in the whole second half, so that a
    // site whose clock is ahead does not ask in a loop.
    let quarter_ms = room.sale.admission.session_ttl.0 / 4;
    let is_late = |until: Timestamp| until.0.saturating_sub(now.0) <= 2 * quarter_ms;
    if is_late(until)
        && let Ok(extended) = app.queue.extend_session(caller, id, &IdempotencyKey::new(None)).await
    {
        until = extended.value;
    }
    let mut session = session_of(room, id, until, now);
    if !is_late(until) {
        session.renews_at = session.expires_at.saturating_sub(quarter_ms / 1_000);
    }
    Ok(Some(session))
}

/// Where a visitor goes who asked for no page.
pub(super) fn first_url(room: &Room) -> Result<ReturnUrl, Problem> {
    let url = room.return_urls().first().and_then(|url| ReturnUrl::parse(url.as_str()));
    url.ok_or_else(|| Problem::internal("the room has no valid return URL"))
}

/// Explains why the visitor does not get in. The page links to `url` if it is allowed, and otherwise to the first URL.
pub(super) async fn render_failure(
    visit: Visit,
    room: &Room,
    kind: RoomExitKind,
    url: Option<&ReturnUrl>,
) -> Result<Response, Problem> {
    let url = match url.filter(|url| allows(room, url)) {
        Some(url) => url.to_string(),
        None => first_url(room)?.to_string(),
    };
    render(visit, room, kind, url).await
}

async fn render(visit: Visit, room: &Room, kind: RoomExitKind, url: String) -> Result<Response, Problem> {
    let status = match kind {
        RoomExitKind::Admitted | RoomExitKind::Shortened => StatusCode::OK,
        RoomExitKind::Ended => StatusCode::GONE,
        _ => StatusCode::BAD_REQUEST,
    };
    let page = RoomExit { kind, name: room.record.settings.name.clone(), url };
    visit.render(status, page, FrameSettings::default()).await
}
