//! How somebody arrives at a sign-in, and the cookies that come of it.

use super::language;
use super::problem::Problem;
use super::session::{self, Session, buyer_cookie, cookie, clear_organiser_cookie, set_cookie};
use crate::services::AppState;
use crate::services::identity::{SignInContext, IssuedSession};
use crate::common::idempotency::IdempotencyKey;
use crate::tokens::Caller;
use http::{HeaderMap, HeaderValue, header};
use vestibule_engine::AuthLevel;

/// How long a second factor, or another service, is waited for, in seconds.
const PENDING_SECS: u64 = 15 * 60;

/// Browser and system, as far as `User-Agent` tells. Nothing else of it is stored.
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

/// Somebody who signs in with this request. Who they were until now, their bearer token or else their cookie says; one that is not
/// valid counts as none. A cookie counts only from our own pages, unless the request is a return from another service.
pub(crate) async fn sign_in_context(
    app: &AppState,
    headers: &HeaderMap,
    key: IdempotencyKey,
    is_page: bool,
) -> Result<SignInContext, Problem> {
    let site = app.site();
    let before = match session::bearer(headers)? {
        Some(token) => match app.authenticate(token, false).await {
            Err(error) if error.is_server_error() => return Err(error.into()),
            verified => verified.ok(),
        },
        None if is_page || site.is_same_origin(headers) => Session::read(headers, &site).own(app).await?,
        None => None,
    };
    let (language, before) = (language::negotiate("", headers, &site), before.map(|verified| verified.caller));
    Ok(SignInContext { key, device: device(headers), language, previous_caller: before, allows_pending_factor: is_page })
}

/// The cookies after a sign-in. While it waits for its second factor, the browser stays who it was.
pub(crate) async fn after_sign_in(app: &AppState, entered: &IssuedSession) -> Result<Vec<HeaderValue>, Problem> {
    if entered.strength != AuthLevel::Half {
        return after_authentication(app, entered.caller()).await;
    }
    let token = app.tokens.issue_for_caller(Caller { by_cookie: true, ..entered.caller() }, PENDING_SECS, None).await?;
    Ok(vec![set_cookie("pending", &token, PENDING_SECS, &app.site())?])
}

/// The session of this browser that waits for its second factor.
pub(crate) async fn pending_session(app: &AppState, headers: &HeaderMap) -> Option<Caller> {
    let verified = app.tokens.verify(&cookie(headers, "pending", &app.site())?).await.ok()?;
    Some(verified.caller).filter(|caller| caller.session().is_ok())
}

/// The cookies once a session has shown all that its account asks for.
pub(crate) async fn after_authentication(app: &AppState, caller: Caller) -> Result<Vec<HeaderValue>, Problem> {
    Ok(vec![buyer_cookie(app, caller).await?, set_cookie("pending", "", 0, &app.site())?])
}

/// The cookies after signing out: the next person at this browser finds nothing of the last.
pub(crate) fn signed_out(app: &AppState) -> Result<Vec<HeaderValue>, Problem> {
    let site = app.site();
    let removed =
        ["session", "pending", "queues", "links", "typed"].into_iter().map(|name| set_cookie(name, "", 0, &site));
    removed.chain([clear_organiser_cookie(&site)]).collect()
}

/// The cookie that a browser keeps while it is at another service. With an empty text it is removed.
pub(crate) fn login_state_cookie(app: &AppState, kept: &str) -> Result<HeaderValue, Problem> {
    set_cookie("login", kept, if kept.is_empty() { 0 } else { PENDING_SECS }, &app.site())
}

/// Keeps the sale for which somebody has registered, for as long as the link that confirms their address works.
pub(crate) fn intended_sale_cookie(app: &AppState, sale: Option<vestibule_engine::ShowtimeId>) -> Result<HeaderValue, Problem> {
    let (value, lives_secs) = sale.map_or((String::new(), 0), |sale| (sale.to_string(), 24 * 60 * 60));
    set_cookie("wanted", &value, lives_secs, &app.site())
}
