//! Recognises the requests of a shop's server, which acts for many buyers from one address.
//!
//! This runs before the address limit, so an invalid credential must stay cheap: tokens are verified in memory, and
//! each address can have only a few unknown API keys looked up.

use super::gcra::RateLimiter;
use crate::server::credential::{API_KEY_PREFIX, bearer_token};
use crate::services::{AppState, KeyId};
use crate::tokens::{AuthSource, Caller, Grant};
use futures::FutureExt;
use http::{HeaderMap, header};

/// The sender of a request, as far as its `Authorization` header shows.
pub(super) enum Sender {
    /// A valid API key, its OAuth token, or a token of a buyer from `POST /buyers`.
    Shop,
    /// Anybody else, with their identity if the header has a valid token.
    Other(Option<Caller>),
}

/// `lookups` limits the queries for API keys that `address` causes.
pub(super) async fn identify(app: &AppState, headers: &HeaderMap, lookups: &RateLimiter, address: u64) -> Sender {
    let Some(token) = headers.get(header::AUTHORIZATION).and_then(bearer_token) else { return Sender::Other(None) };
    let (key, secret) = if token.starts_with(API_KEY_PREFIX) {
        (KeyId::of_secret(token), Some(token))
    } else {
        match app.ctx.tokens.verify_locally(token) {
            Some(Caller { via: AuthSource::Shop(_), .. }) => return Sender::Shop,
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
