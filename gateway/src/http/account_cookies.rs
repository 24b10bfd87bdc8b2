//! How somebody arrives at a sign-in, and the cookies that come of it.

use super::language;
use super::problem::Problem;
use super::session::{self, Session, buyer_cookie, cookie, no_organiser, set_cookie};
use crate::services::Desk;
use crate::services::identity::{Arrival, Entered};
use crate::common::idempotency::IdempotencyKey;
use crate::tokens::Caller;
use http::{HeaderMap, HeaderValue, header};
use vestibule_engine::Strength;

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
pub(crate) async fn arrival(
    desk: &Desk,
    headers: &HeaderMap,
    key: IdempotencyKey,
    is_page: bool,
) -> Result<Arrival, Problem> {
    let site = desk.site();
    let before = match session::bearer(headers)? {
        Some(token) => match desk.identify(token, false).await {
            Err(fault) if fault.is_accident() => return Err(fault.into()),
            verified => verified.ok(),
        },
        None if is_page || site.is_source_of(headers) => Session::read(headers, &site).own(desk).await?,
        None => None,
    };
    let (language, before) = (language::of("", headers, &site), before.map(|verified| verified.caller));
    Ok(Arrival { key, device: device(headers), language, before, may_be_half: is_page })
}

/// The cookies after a sign-in. While it waits for its second factor, the browser stays who it was.
pub(crate) async fn entered(desk: &Desk, entered: &Entered) -> Result<Vec<HeaderValue>, Problem> {
    if entered.strength != Strength::Half {
        return proved(desk, entered.caller()).await;
    }
    let token = desk.tokens.of_caller(Caller { by_cookie: true, ..entered.caller() }, PENDING_SECS, None).await?;
    Ok(vec![set_cookie("pending", &token, PENDING_SECS, &desk.site())?])
}

/// The session of this browser that waits for its second factor.
pub(crate) async fn pending(desk: &Desk, headers: &HeaderMap) -> Option<Caller> {
    let verified = desk.tokens.verify(&cookie(headers, "pending", &desk.site())?).await.ok()?;
    Some(verified.caller).filter(|caller| caller.session().is_ok())
}

/// The cookies once a session has shown all that its account asks for.
pub(crate) async fn proved(desk: &Desk, caller: Caller) -> Result<Vec<HeaderValue>, Problem> {
    Ok(vec![buyer_cookie(desk, caller).await?, set_cookie("pending", "", 0, &desk.site())?])
}

/// The cookies after signing out: the next person at this browser finds nothing of the last.
pub(crate) fn signed_out(desk: &Desk) -> Result<Vec<HeaderValue>, Problem> {
    let site = desk.site();
    let removed =
        ["session", "pending", "queues", "links", "typed"].into_iter().map(|name| set_cookie(name, "", 0, &site));
    removed.chain([no_organiser(&site)]).collect()
}

/// The cookie that a browser keeps while it is at another service. With an empty text it is removed.
pub(crate) fn login(desk: &Desk, kept: &str) -> Result<HeaderValue, Problem> {
    set_cookie("login", kept, if kept.is_empty() { 0 } else { PENDING_SECS }, &desk.site())
}

/// Keeps the sale for which somebody has registered, for as long as the link that confirms their address works.
pub(crate) fn wanted(desk: &Desk, sale: Option<vestibule_engine::ShowtimeId>) -> Result<HeaderValue, Problem> {
    let (value, lives_secs) = sale.map_or((String::new(), 0), |sale| (sale.to_string(), 24 * 60 * 60));
    set_cookie("wanted", &value, lives_secs, &desk.site())
}
