//! Request authentication and session cookies.
//!
//! | Cookie             | Contents |
//! |--------------------|----------|
//! | `session`          | the user's access token |
//! | `organiser`        | an organiser's access token, read only by organiser routes |
//! | `pending`          | the token of a session that is awaiting its second factor |
//! | `login`            | the state of a sign-in at an identity provider |
//! | `wanted`           | the page to return to after an emailed link |
//! | `place-showtime_…` | a place token, shared from another device, for the buyer's holdings in that showtime |
//! | `code-showtime_…`  | an access code for a channel of that showtime |
//! | `return-room…`     | the path that takes the visitor back to that room's site |
//! | `admitted`         | an admission token, which gives priority during load shedding |
//! | `joined`           | the result of a join, for the page that follows it |
//! | `queues`           | the queues that this browser has joined, so that every page can show their status |
//! | `sales`            | the showtimes in which this browser had a place or an order, so that event pages can say so |
//! | `typed`            | checkout form input, until the order is placed |
//!
//! On HTTPS the names have the `__Host-` prefix, so that no other host can set them. Cookies are ignored if the request
//! has a bearer token.

use super::extract::PathParams;
use super::problem::Problem;
use crate::common::error::{ServiceError, TokenError};
use crate::common::site::Site;
use crate::services::AppState;
use crate::tokens::{AuthSource, Caller, Grant, Verified};
use axum::extract::FromRequestParts;
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use cookie::{Cookie, SameSite};
use http::request::Parts;
use http::{HeaderMap, HeaderValue, header};
use std::collections::BTreeMap;
use std::convert::Infallible;
use std::str::FromStr;
use std::sync::Arc;
use vestibule_api::Code;
use vestibule_api::rights::Scope;
use vestibule_engine::{
    ACCOUNT_SESSION_TTL, GroupId, HoldId, OrderId, ResourceId, Role, ShowtimeId, TicketId, TourId, UserId,
};

/// The maximum lifetime of a cookie in browsers, and of a token at any gateway: 400 days.
const SESSION_SECS: u64 = 400 * 24 * 60 * 60;
/// Read-your-writes window. Replicas lag briefly, so for this long after a change, the author's pages are read from a
/// replica that has applied it.
const READ_YOUR_WRITES_SECS: u64 = 60;
const ORGANISER_COOKIE: &str = "organiser";
/// The idle timeout of organiser sessions.
const IDLE_SECS_MAX: u64 = 60 * 60;
/// The absolute timeout of organiser sessions.
const SIGNED_IN_SECS_MAX: u64 = 24 * 60 * 60;
/// The age at which the cookie of an organiser is renewed, in seconds.
const RENEW_SECS: u64 = 5 * 60;
/// The maximum number of place cookies, and of code cookies, read from a request.
const PLACES_MAX: usize = 16;

/// The maximum number of queues tracked per browser.
pub(crate) const QUEUES_MAX: usize = 16;
/// Ends the list of queues if the browser is in further ones.
const MORE_QUEUES: &str = "more";

/// A request's session and place cookies.
#[derive(Debug, Clone, Default)]
pub(crate) struct Session {
    own: Option<String>,
    places: Vec<(ShowtimeId, String)>,
}

impl Session {
    pub(crate) fn read(headers: &HeaderMap, site: &Site) -> Self {
        let mut session = Self::default();
        for (name, value) in cookies(headers) {
            let Some(name) = strip_host_prefix(name, site) else { continue };
            let place = name.strip_prefix("place-").map(ShowtimeId::from_str);
            match place {
                None if name == "session" => session.own = Some(value.to_owned()),
                Some(Ok(showtime)) if session.places.len() < PLACES_MAX => {
                    session.places.push((showtime, value.to_owned()))
                }
                _ => {}
            }
        }
        session
    }

    /// The user of the session cookie, if its token is valid.
    pub(crate) async fn own(&self, app: &AppState) -> Result<Option<Verified>, Problem> {
        let Some(token) = &self.own else { return Ok(None) };
        let verified = verify_cookie(app, token, false).await?;
        Ok(verified.filter(|verified| matches!(verified.caller.grant, Grant::Access { .. })))
    }

    /// The user of this showtime's place cookie, or else of one for its tour, if the token is valid.
    async fn place(&self, app: &AppState, showtime: ShowtimeId) -> Result<Option<Verified>, Problem> {
        let related = self.places.iter().filter(|(of, _)| of.is_same_sale(showtime));
        let Some((named, token)) = related.min_by_key(|(of, _)| *of != showtime) else { return Ok(None) };
        let verified = verify_cookie(app, token, false).await?;
        Ok(verified.filter(|v| matches!(v.caller.grant, Grant::DeviceLink { showtime: of, .. } if of == *named)))
    }

    /// The showtimes that have a place cookie, valid or not.
    pub(crate) fn place_showtimes(&self) -> impl Iterator<Item = ShowtimeId> {
        self.places.iter().map(|(showtime, _)| *showtime)
    }

    /// The caller in a showtime that the path does not name.
    pub(crate) async fn caller_in(&self, app: &AppState, showtime: ShowtimeId) -> Result<Option<Caller>, Problem> {
        let verified = match self.place(app, showtime).await? {
            Some(verified) => Some(verified),
            None => self.own(app).await?,
        };
        let Some(Verified { caller, .. }) = verified else { return Ok(None) };
        Ok(Some(app.sessions.resolve_acting_user(caller, ResourceId::Showtime(showtime)).await?))
    }

    /// The caller, for a request with these path parameters. `own` yields the result of [`Self::own`], so that a
    /// caller who has it already does not verify the cookie twice.
    pub(crate) async fn caller(
        &self,
        app: &AppState,
        params: &PathParams,
        own: impl Future<Output = Result<Option<Verified>, Problem>>,
    ) -> Result<Option<Caller>, Problem> {
        if !self.places.is_empty()
            && let Some(showtime) = showtime_of(app, params).await?
            && let Some(verified) = self.place(app, showtime).await?
            // The browser keeps access to the orders that it had placed before it got the place cookie.
            && !(self.own.is_some() && Box::pin(names_order_of_another(app, verified.caller, params)).await)
        {
            return Ok(Some(verified.caller));
        }
        let Some(Verified { caller, .. }) = own.await? else { return Ok(None) };
        resolve_owner(app, caller, params).await.map(Some)
    }
}

/// Whether the path names an order that is not the caller's.
async fn names_order_of_another(app: &AppState, caller: Caller, params: &PathParams) -> bool {
    let Some(ResourceId::Order(order)) = path_resource(params) else { return false };
    app.checkout.get_order(caller, order).await.is_err_and(|error| error.is_not_found())
}

/// Verifies a cookie's token. An invalid token is treated as absent, because the browser cannot fix it.
async fn verify_cookie(app: &AppState, token: &str, is_change: bool) -> Result<Option<Verified>, Problem> {
    match app.sessions.authenticate(token, is_change).await {
        Ok(verified) => Ok(Some(Verified { caller: Caller { by_cookie: true, ..verified.caller }, ..verified })),
        Err(error) if error.is_server_error() => Err(error.into()),
        Err(_) => Ok(None),
    }
}

/// The resource that a path refers to. The last parameter wins, since a ticket follows its showtime.
fn path_resource(params: &PathParams) -> Option<ResourceId> {
    let resource = |(name, value): (&str, &str)| match name {
        "showtime" => value.parse().ok().map(ResourceId::Showtime),
        "tour" => value.parse::<TourId>().ok().map(|tour| ResourceId::Showtime(tour.first_round())),
        "ticket" => value.parse::<TicketId>().ok().map(ResourceId::Ticket),
        "hold" => value.parse::<HoldId>().ok().map(ResourceId::Hold),
        "order" => value.parse::<OrderId>().ok().map(ResourceId::Order),
        "pass" => value.parse::<vestibule_api::pass_id::PassId>().ok().map(|pass| ResourceId::Order(pass.order)),
        _ => None,
    };
    params.iter().filter_map(resource).last()
}

/// The showtime of the resource in the path.
pub(crate) async fn showtime_of(app: &AppState, params: &PathParams) -> Result<Option<ShowtimeId>, ServiceError> {
    match path_resource(params) {
        Some(ResourceId::Showtime(showtime)) => Ok(Some(showtime)),
        Some(ResourceId::Ticket(ticket)) => Ok(Some(ticket.queue.showtime())),
        Some(ResourceId::Hold(hold)) => app.checkout.showtime_of_hold(hold).await,
        Some(ResourceId::Order(order)) => app.checkout.showtime_of_order(order).await,
        None => Ok(None),
    }
}

/// Resolves the user id under which the caller owns the resource in the path. It may be that of a merged guest.
pub(super) async fn resolve_owner(app: &AppState, caller: Caller, params: &PathParams) -> Result<Caller, Problem> {
    let resource = if matches!(caller.via, AuthSource::Session(..)) { path_resource(params) } else { None };
    let Some(resource) = resource else { return Ok(caller) };
    Ok(Box::pin(app.sessions.resolve_acting_user(caller, resource)).await?)
}

impl FromRequestParts<Arc<AppState>> for Caller {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<AppState>) -> Result<Self, Problem> {
        // The guard of the route may have checked this already.
        if let Some(caller) = parts.extensions.get::<Self>() {
            return Ok(*caller);
        }
        let missing = || Problem::new(Code::TokenRequired, "this needs a token: Authorization: Bearer …");
        if parts.headers.contains_key(header::AUTHORIZATION) {
            let token = bearer(&parts.headers)?.ok_or_else(missing)?;
            let caller = app.sessions.authenticate(token, !parts.method.is_safe()).await?.caller;
            if caller.via == AuthSource::Token {
                return Ok(caller);
            }
            let params = PathParams::from_request_parts(parts, app).await;
            return resolve_owner(app, caller, &params.map_err(|error| Problem::malformed(error.body_text()))?).await;
        }
        let site = app.ctx.site();
        let session = Session::read(&parts.headers, &site);
        if session.own.is_none() && session.places.is_empty() {
            return Err(missing());
        }
        if !parts.method.is_safe() {
            require_same_origin(&site, &parts.headers)?;
        }
        let params = PathParams::from_request_parts(parts, app).await;
        let params = params.map_err(|error| Problem::malformed(error.body_text()))?;
        session.caller(app, &params, session.own(app)).await?.ok_or_else(missing)
    }
}

/// The organiser calling a public route, if any. Organisers see more of their own organisation's data.
pub(crate) struct OptionalOrganiser(pub(crate) Option<Caller>);

impl FromRequestParts<Arc<AppState>> for OptionalOrganiser {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<AppState>) -> Result<Self, Problem> {
        if let Some((caller, _)) = organiser(app, parts).await? {
            return Ok(Self(Some(caller).filter(|caller| caller.require_scope(Scope::Shows).is_ok())));
        }
        let has_token = parts.headers.contains_key(header::AUTHORIZATION);
        // A caller whose token is not valid sees what everybody sees.
        let caller = if has_token { Caller::from_request_parts(parts, app).await.ok() } else { None };
        Ok(Self(caller.filter(|caller| caller.require_scope(Scope::Shows).is_ok())))
    }
}

/// The organiser who is signed in here, and a new cookie if theirs is due for renewal. `None` if the request has a
/// token, which takes precedence.
pub(crate) async fn organiser(app: &AppState, parts: &Parts) -> Result<Option<(Caller, Option<HeaderValue>)>, Problem> {
    let site = app.ctx.site();
    let token = cookie(&parts.headers, ORGANISER_COOKIE, &site);
    let Some(token) = token.filter(|_| !parts.headers.contains_key(header::AUTHORIZATION)) else { return Ok(None) };
    let Some(verified) = verify_cookie(app, &token, !parts.method.is_safe()).await? else { return Ok(None) };
    if !parts.method.is_safe() {
        require_same_origin(&site, &parts.headers)?;
    }
    let is_old = app.ctx.tokens.now_secs() >= verified.issued_at.saturating_add(RENEW_SECS);
    let cookie = match verified.signed_in_at {
        Some(signed_in_at) if is_old => organiser_cookie(app, verified.caller, signed_in_at).await?,
        _ => None,
    };
    Ok(Some((verified.caller, cookie)))
}

/// Whether this browser's organiser cookie is of somebody who is no longer in the team.
pub(crate) async fn is_former_member(app: &AppState, headers: &HeaderMap) -> bool {
    let Some(token) = cookie(headers, ORGANISER_COOKIE, &app.ctx.site()) else { return false };
    matches!(app.sessions.authenticate(&token, false).await, Err(ServiceError::Token(TokenError::Revoked)))
}

/// Builds the organiser cookie. `signed_in_at` is in Unix seconds. Returns `None` after the absolute timeout.
pub(crate) async fn organiser_cookie(
    app: &AppState,
    caller: Caller,
    signed_in_at: u64,
) -> Result<Option<HeaderValue>, Problem> {
    let left = signed_in_at.saturating_add(SIGNED_IN_SECS_MAX).saturating_sub(app.ctx.tokens.now_secs());
    if left == 0 {
        return Ok(None);
    }
    let ttl_secs = left.min(IDLE_SECS_MAX);
    let token = app.ctx.tokens.issue_for_caller(caller, ttl_secs, Some(signed_in_at)).await?;
    strict_cookie(ORGANISER_COOKIE, &token, ttl_secs, &app.ctx.site()).map(Some)
}

/// A cookie that signs the organiser out.
pub(crate) fn clear_organiser_cookie(site: &Site) -> Result<HeaderValue, Problem> {
    strict_cookie(ORGANISER_COOKIE, "", 0, site)
}

/// The bearer token, if the header has one. More than one header is refused.
pub(crate) fn bearer(headers: &HeaderMap) -> Result<Option<&str>, Problem> {
    let mut values = headers.get_all(header::AUTHORIZATION).iter();
    let value = values.next();
    if values.next().is_some() {
        return Err(Problem::new(Code::InvalidToken, "there is more than one Authorization header"));
    }
    let parts = value.and_then(|value| value.to_str().ok()?.split_once(' '));
    Ok(parts.filter(|(scheme, _)| scheme.eq_ignore_ascii_case("bearer")).map(|(_, token)| token.trim()))
}

/// CSRF check: rejects cross-origin requests, which can carry cookies too.
pub(crate) fn require_same_origin(site: &Site, headers: &HeaderMap) -> Result<(), Problem> {
    if site.is_same_origin(headers) {
        return Ok(());
    }
    Err(Problem::new(Code::ForeignOrigin, "cross-origin request rejected: it must come from a page of this site"))
}

/// The cookie with an access token of `user`, who is a guest.
pub(crate) async fn guest_cookie(app: &AppState, user: UserId) -> Result<HeaderValue, Problem> {
    let token = app.ctx.tokens.guest_cookie(SESSION_SECS, user).await?;
    set_cookie("session", &token, SESSION_SECS, &app.ctx.site())
}

/// The session cookie of a buyer who signed in or was authenticated by a shop.
pub(crate) async fn buyer_cookie(app: &AppState, caller: Caller) -> Result<HeaderValue, Problem> {
    let caller = Caller { by_cookie: true, ..caller.as_customer() };
    let ttl_secs = ACCOUNT_SESSION_TTL.0 / 1_000;
    set_cookie("session", &app.ctx.tokens.issue_for_caller(caller, ttl_secs, None).await?, ttl_secs, &app.ctx.site())
}

/// Renews a session cookie whose signing key was rotated, or a guest's cookie after half its lifetime.
///
/// Last year's buyers all return at once for the next sale with such tokens. Until only a tenth of the lifetime is
/// left, renewal therefore happens only if the signing pool has spare capacity.
pub(crate) async fn renew_cookie(app: &AppState, own: &Verified) -> Result<Option<HeaderValue>, Problem> {
    if own.has_rotated_key && !app.ctx.blocking_pool.is_busy() {
        return match own.caller.via {
            AuthSource::Session(..) => buyer_cookie(app, own.caller).await.map(Some),
            _ if own.caller.is_guest => guest_cookie(app, own.caller.user).await.map(Some),
            _ => Ok(None),
        };
    }
    let lives = own.expires_at.saturating_sub(own.issued_at);
    let left = own.expires_at.saturating_sub(app.ctx.tokens.now_secs());
    let is_guest = matches!(own.caller.grant, Grant::Access { role: Role::Guest, .. });
    if !is_guest || left > lives / 2 || (left > lives / 10 && app.ctx.blocking_pool.is_busy()) {
        return Ok(None);
    }
    guest_cookie(app, own.caller.user).await.map(Some)
}

/// The cookie with a place token from another device. It lives as long as the token.
pub(crate) fn place_cookie(
    app: &AppState,
    showtime: ShowtimeId,
    token: &str,
    expires_at: u64,
) -> Result<HeaderValue, Problem> {
    let ttl_secs = expires_at.saturating_sub(app.ctx.tokens.now_secs());
    set_cookie(&format!("place-{showtime}"), token, ttl_secs, &app.ctx.site())
}

/// The cookie for a channel access code. It expires with the code.
pub(crate) fn code_cookie(
    app: &AppState,
    showtime: ShowtimeId,
    code: &str,
    ends_at: u64,
) -> Result<HeaderValue, Problem> {
    let ttl_secs = ends_at.saturating_sub(app.ctx.tokens.now_secs()).min(SESSION_SECS);
    // The name of a channel may hold characters that a cookie may not.
    set_cookie(&format!("code-{showtime}"), &BASE64_URL_SAFE_NO_PAD.encode(code), ttl_secs, &app.ctx.site())
}

/// The channel codes in a request's cookies, by showtime.
pub(crate) fn read_code_cookies(headers: &HeaderMap, site: &Site) -> BTreeMap<ShowtimeId, String> {
    let read = |(name, value): (&str, &str)| {
        let showtime = strip_host_prefix(name, site)?.strip_prefix("code-")?.parse().ok()?;
        Some((showtime, String::from_utf8(BASE64_URL_SAFE_NO_PAD.decode(value).ok()?).ok()?))
    };
    cookies(headers).filter_map(read).take(PLACES_MAX).collect()
}

/// Extracts the channel code cookies, so that handlers need not clone all headers.
pub(crate) struct CodeCookies(pub(crate) BTreeMap<ShowtimeId, String>);

impl FromRequestParts<Arc<AppState>> for CodeCookies {
    type Rejection = Infallible;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<AppState>) -> Result<Self, Infallible> {
        Ok(Self(read_code_cookies(&parts.headers, &app.ctx.site())))
    }
}

/// The queues that a browser has joined.
#[derive(Debug, Clone, Default)]
pub(crate) struct JoinedQueues {
    /// Newest first.
    pub(crate) showtimes: Vec<ShowtimeId>,
    /// Whether there are others, for which the cookie had no room.
    pub(crate) has_more: bool,
}

impl JoinedQueues {
    pub(crate) fn read(headers: &HeaderMap, site: &Site) -> Self {
        let text = cookie(headers, "queues", site).unwrap_or_default();
        let showtimes = text.split('.').take(QUEUES_MAX).filter_map(|id| id.parse().ok()).collect();
        Self { showtimes, has_more: text.ends_with(MORE_QUEUES) }
    }

    /// Keeps the oldest queues, which are likely to be due first.
    pub(crate) fn truncate(&mut self) {
        let excess = self.showtimes.len().saturating_sub(QUEUES_MAX);
        self.showtimes.drain(..excess);
        self.has_more |= excess > 0;
    }

    /// Without any queues, the cookie is removed.
    pub(crate) fn cookie(&self, site: &Site) -> Result<HeaderValue, Problem> {
        let mut parts: Vec<String> = self.showtimes.iter().map(ShowtimeId::to_string).collect();
        parts.extend(self.has_more.then(|| MORE_QUEUES.to_owned()));
        set_cookie("queues", &parts.join("."), if parts.is_empty() { 0 } else { SESSION_SECS }, site)
    }
}

/// Stores the log index of the browser's last write, so that its pages are read from a replica that has applied it.
pub(crate) fn seen_cookie(group: GroupId, index: u64, site: &Site) -> Result<HeaderValue, Problem> {
    set_cookie("seen", &format!("{}.{index}", group.0), READ_YOUR_WRITES_SECS, site)
}

/// Builds an `HttpOnly`, `SameSite=Lax` cookie: scripts cannot read it, and cross-site forms do not send it.
pub(crate) fn set_cookie(name: &str, value: &str, ttl_secs: u64, site: &Site) -> Result<HeaderValue, Problem> {
    cookie_header(build_cookie(name, value, ttl_secs, site))
}

/// Like [`set_cookie`], but `SameSite=Strict`: cross-site links do not send it either.
fn strict_cookie(name: &str, value: &str, ttl_secs: u64, site: &Site) -> Result<HeaderValue, Problem> {
    cookie_header(build_cookie(name, value, ttl_secs, site).same_site(SameSite::Strict))
}

/// Like [`set_cookie`], but scripts can read and remove it. Its value is always 1.
pub(super) fn script_flag(name: &str, ttl_secs: u64, site: &Site) -> Result<HeaderValue, Problem> {
    cookie_header(build_cookie(name, "1", ttl_secs, site).http_only(false))
}

fn build_cookie<'a>(name: &str, value: &'a str, ttl_secs: u64, site: &Site) -> cookie::CookieBuilder<'a> {
    let name = if site.is_https() { format!("__Host-{name}") } else { name.to_owned() };
    let lives = cookie::time::Duration::seconds(i64::try_from(ttl_secs).unwrap_or(i64::MAX));
    Cookie::build((name, value))
        .path("/")
        .http_only(true)
        .same_site(SameSite::Lax)
        .secure(site.is_https())
        .max_age(lives)
}

fn cookie_header(cookie: cookie::CookieBuilder<'_>) -> Result<HeaderValue, Problem> {
    HeaderValue::from_str(&cookie.to_string()).map_err(Problem::internal)
}

/// The value of one of our cookies.
pub(crate) fn cookie(headers: &HeaderMap, name: &str, site: &Site) -> Option<String> {
    cookies(headers).find(|(full, _)| strip_host_prefix(full, site) == Some(name)).map(|(_, value)| value.to_owned())
}

/// The values of several of our cookies, in one pass.
pub(crate) fn find_cookies<'a, const N: usize>(
    headers: &'a HeaderMap,
    names: [&str; N],
    site: &Site,
) -> [Option<&'a str>; N] {
    let mut found = [None; N];
    for (full, value) in cookies(headers) {
        if let Some(at) = strip_host_prefix(full, site).and_then(|name| names.iter().position(|it| *it == name)) {
            found[at].get_or_insert(value);
        }
    }
    found
}

/// Strips the `__Host-` prefix on HTTPS sites. Returns `None` if the required prefix is missing.
fn strip_host_prefix<'a>(name: &'a str, site: &Site) -> Option<&'a str> {
    if site.is_https() { name.strip_prefix("__Host-") } else { Some(name) }
}

fn cookies(headers: &HeaderMap) -> impl Iterator<Item = (&str, &str)> {
    let values = headers.get_all(header::COOKIE).iter().filter_map(|value| str::from_utf8(value.as_bytes()).ok());
    let pairs = values.flat_map(|value| value.split(';')).filter_map(|pair| pair.split_once('='));
    pairs.map(|(name, value)| (name.trim_ascii(), value.trim_ascii()))
}
