//! Recognises the requests of a shop's server, which acts for many buyers from one address.
//!
//! This runs before the address limit, so an invalid credential must stay cheap: tokens are verified in memory, and
//! each address can have only a few unknown API keys looked up.

use crate::common::gcra::RateLimiter;
use crate::server::credential::{API_KEY_PREFIX, bearer_token};
use crate::services::{AppState, KeyId};
use crate::tokens::{AuthSource, Caller, Grant};
use futures::FutureExt;
use http::{HeaderMap, header};
use vestibule_engine::{OrganisationId, ShowtimeId};

/// The API's routes that create users, check secrets or send emails to strangers. Like the pages, most of them ignore
/// the bearer token, so a shop's token must not lift their address limit.
const ALWAYS_LIMITED: [&str; 2] = ["auth/", "passes/"];

/// The sender of a request, as far as its `Authorization` header shows.
pub(super) enum Sender {
    /// A valid API key, its OAuth token, or a token of a buyer from `POST /buyers`.
    Shop,
    /// Anybody else, or a shop on a route where it is not exempt. Has the identity if a token was verified.
    Other(Option<Caller>),
}

/// `lookups` limits the queries for API keys that `address` causes.
pub(super) async fn identify(
    app: &AppState,
    path: &str,
    headers: &HeaderMap,
    lookups: &RateLimiter,
    address: u64,
) -> Sender {
    let route = path.strip_prefix("/api/v1/").filter(|route| !ALWAYS_LIMITED.iter().any(|it| route.starts_with(it)));
    let Some(route) = route else { return Sender::Other(None) };
    let Some(token) = headers.get(header::AUTHORIZATION).and_then(bearer_token) else { return Sender::Other(None) };
    let (key, secret) = if token.starts_with(API_KEY_PREFIX) {
        (KeyId::of_secret(token), Some(token))
    } else {
        match app.ctx.tokens.verify_locally(token) {
            Some(Caller { via: AuthSource::Shop(shop), .. }) if !is_foreign_sale(app, route, shop) => {
                return Sender::Shop;
            }
            Some(Caller { via: AuthSource::Key(id), grant: Grant::Access { organisation, .. }, .. }) => {
                (organisation.map(|organisation| KeyId(organisation, id)), None)
            }
            caller => return Sender::Other(caller),
        }
    };
    let Some(key) = key else { return Sender::Other(None) };
    // Boxed, so that this future does not enlarge the future of every request.
    let is_valid = app.sessions.is_valid_key(key, secret, || lookups.take(address, 1).is_ok()).boxed();
    if is_valid.await { Sender::Shop } else { Sender::Other(None) }
}

/// Whether a route belongs to another organisation's showtime. A shop can create any number of buyers, and could
/// otherwise fill that queue from one address. An uncached showtime passes, because the request then loads it.
fn is_foreign_sale(app: &AppState, route: &str, shop: OrganisationId) -> bool {
    let Some(rest) = route.strip_prefix("showtimes/") else { return false };
    // The router also accepts a percent-encoded id.
    let Ok(id) = rest.split_once('/').map_or(rest, |(id, _)| id).parse::<ShowtimeId>() else { return true };
    app.ctx.cache.cached_queue(id.own_queue()).is_some_and(|queue| queue.organisation() != shop)
}
