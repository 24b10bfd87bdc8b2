//! The request context of a sign-in, and the cookies for each sign-in step.

use super::language;
use super::problem::Problem;
use super::session::{self, Session, buyer_cookie, clear_organiser_cookie, cookie, place_cookie, set_cookie};
use crate::common::idempotency::IdempotencyKey;
use crate::services::{AppState, IssuedSession, SignInContext};
use crate::tokens::Caller;
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use http::{HeaderMap, HeaderValue, header};
use vestibule_engine::{AuthLevel, ShowtimeId};

/// How long a sign-in may wait for a second factor or an identity provider, in seconds.
const PENDING_SECS: u64 = 15 * 60;
/// Browsers keep no cookie for longer.
const COOKIE_SECS_MAX: u64 = 400 * 24 * 60 * 60;

/// The browser and operating system from `User-Agent`. The rest of the header is not stored.
pub(crate) fn device(headers: &HeaderMap) -> String {
    let agent = headers.get(header::USER_AGENT).and_then(|agent| agent.to_str().ok()).unwrap_or_default();
    let find =
        |marks: &[(&str, &'static str)]| marks.iter().find(|(mark, _)| agent.contains(mark)).map(|(_, name)| *name);
    let browser = find(&[
        ("Edg", "Edge"),
        ("Firefox", "Firefox"),
        ("FxiOS", "Firefox"),
        ("Chrom", "Chrome"),
        ("CriOS", "Chrome"),
        ("Safari", "Safari"),
    ]);
    let system = find(&[
        ("Android", "Android"),
        ("iPhone", "iPhone"),
        ("iPad", "iPad"),
        ("Windows", "Windows"),
        ("Mac", "macOS"),
        ("Linux", "Linux"),
    ]);
    browser.into_iter().chain(system).collect::<Vec<_>>().join(", ")
}

/// Builds the context of a sign-in request. The previous identity comes from the bearer token, or else the cookie;
/// invalid ones are ignored. The cookie counts only for same-origin requests or when `is_page` is set, as on return
/// from an identity provider.
pub(crate) async fn sign_in_context(
    app: &AppState,
    headers: &HeaderMap,
    key: IdempotencyKey,
    is_page: bool,
) -> Result<SignInContext, Problem> {
    let site = app.ctx.site();
    let before = match session::bearer(headers)? {
        Some(token) => match app.sessions.authenticate(token, false).await {
            Err(error) if error.is_server_error() => return Err(error.into()),
            verified => verified.ok(),
        },
        None if is_page || site.is_same_origin(headers) => Session::read(headers, &site).own(app).await?,
        None => None,
    };
    let language = language::negotiate("", headers, &site);
    let before = before.map(|verified| verified.caller);
    Ok(SignInContext {
        key,
        device: device(headers),
        language,
        previous_caller: before,
        allows_pending_factor: is_page,
    })
}

/// The cookies to set after a sign-in. While a second factor is pending, the browser keeps its previous identity.
pub(crate) async fn after_sign_in(app: &AppState, entered: &IssuedSession) -> Result<Vec<HeaderValue>, Problem> {
    if entered.strength != AuthLevel::Half {
        return after_authentication(app, entered.caller()).await;
    }
    let token =
        app.ctx.tokens.issue_for_caller(Caller { by_cookie: true, ..entered.caller() }, PENDING_SECS, None).await?;
    Ok(vec![set_cookie("pending", &token, PENDING_SECS, &app.ctx.site())?])
}

/// The browser's session that is awaiting a second factor, if any.
pub(crate) async fn pending_session(app: &AppState, headers: &HeaderMap) -> Option<Caller> {
    let verified = app.ctx.tokens.verify(&cookie(headers, "pending", &app.ctx.site())?).await.ok()?;
    Some(verified.caller).filter(|caller| caller.session().is_ok())
}

/// The cookies to set once a session has passed all required factors.
pub(crate) async fn after_authentication(app: &AppState, caller: Caller) -> Result<Vec<HeaderValue>, Problem> {
    Ok(vec![buyer_cookie(app, caller).await?, set_cookie("pending", "", 0, &app.ctx.site())?])
}

/// Clears cookies on sign-out, so that the browser's next user sees nothing of the previous one. `places` are the
/// showtimes that have a place cookie.
pub(crate) fn signed_out(app: &AppState, places: &[ShowtimeId]) -> Result<Vec<HeaderValue>, Problem> {
    let site = app.ctx.site();
    let removed = ["session", "pending", "queues", "sales", "links", "typed"]
        .into_iter()
        .map(|name| set_cookie(name, "", 0, &site));
    let places = places.iter().map(|&showtime| place_cookie(app, showtime, "", 0));
    removed.chain(places).chain([clear_organiser_cookie(&site)]).collect()
}

/// Marks a browser that has opened the scanner, and so may hold unsynced scans.
pub(crate) fn scanner_cookie(app: &AppState) -> Result<HeaderValue, Problem> {
    set_cookie("scanner", "1", COOKIE_SECS_MAX, &app.ctx.site())
}

/// For a browser with the [`scanner_cookie`], the cookie that makes its next page run `sign-out.js`, which removes it.
pub(crate) fn storage_cleanup_cookie(app: &AppState, headers: &HeaderMap) -> Result<Option<HeaderValue>, Problem> {
    let site = app.ctx.site();
    cookie(headers, "scanner", &site).map(|_| session::script_flag("signed-out", COOKIE_SECS_MAX, &site)).transpose()
}

/// The cookie that stores sign-in state during a redirect to an identity provider. An empty value removes it.
pub(crate) fn login_state_cookie(app: &AppState, kept: &str) -> Result<HeaderValue, Problem> {
    set_cookie("login", kept, if kept.is_empty() { 0 } else { PENDING_SECS }, &app.ctx.site())
}

/// Remembers the path to return to after an emailed link, for the lifetime of the longest link. `None` forgets it.
pub(crate) fn return_path_cookie(app: &AppState, path: Option<&str>) -> Result<HeaderValue, Problem> {
    let lives_secs = if path.is_some() { 24 * 60 * 60 } else { 0 };
    set_cookie("wanted", &BASE64_URL_SAFE_NO_PAD.encode(path.unwrap_or_default()), lives_secs, &app.ctx.site())
}

/// The path in [`return_path_cookie`]. It is untrusted.
pub(crate) fn return_path(app: &AppState, headers: &HeaderMap) -> Option<String> {
    String::from_utf8(BASE64_URL_SAFE_NO_PAD.decode(cookie(headers, "wanted", &app.ctx.site())?).ok()?).ok()
}
