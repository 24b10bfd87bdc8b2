//! Limits per IP address on wrong access codes, promo codes, passwords and ticket links, and on searches for tickets.
//!
//! Unless the operator has named the proxies, an address may be a CDN's, which all buyers share. No limit may then stop
//! a sale, whatever one of them sends:
//!
//! | Beyond the limit on | A verified address | An address that may be a CDN's |
//! |---|---|---|
//! | access codes | needs a proof of work or a confirmed account | the same |
//! | promo codes | needs a confirmed account to try another | the same |
//! | passwords | needs an emailed link or a passkey | the same |
//! | ticket links | opens none | opens a right link, unless it has guessed at that order |
//! | searches | gets 429 | has no limit |

use super::proxies::nearest_public_address;
use crate::common::gcra::{RateLimiter, address_key};
use crate::common::promo_guesses::PromoGuesses;
use crate::http::extract::{AccessCodesThrottled, PasswordsThrottled};
use crate::http::links::SHORT_LINKS;
use http::request::Parts;
use http::{Method, StatusCode};
use percent_encoding::percent_decode_str;
use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;
use vestibule_engine::{OrderId, fingerprint};
use vestibule_notifications::links::order_of_code;

/// Invalid ticket links allowed per address and minute. Buyers mistype, and many may share an address.
const LINK_GUESSES_PER_MINUTE: u32 = 20;
/// Failed attempts at entry gates per address and minute, after which a guest's access code needs a proof of work.
const WRONG_CODES_PER_MINUTE: u32 = 30;
/// Wrong promo codes per address and minute, after which a guest must wait or sign in to use one.
const WRONG_PROMO_CODES_PER_MINUTE: u32 = 30;
/// Searches for the tickets of an email address allowed per address and minute. Each asks every group.
const TICKET_SEARCHES_PER_MINUTE: u32 = 60;
const TICKET_SEARCH_PATHS: [&str; 2] = ["/api/v1/ticket-links", "/tickets/find"];
/// The default for failed password sign-ins per address and hour.
pub(crate) const FAILED_SIGN_INS_PER_HOUR: u32 = 3_000;
const LOGIN_PATH: &str = "/api/v1/auth/login";
/// The same form also requests magic links and submits passkeys.
const SIGN_IN_PAGE: &str = "/account/sign-in";

/// Counts the failed attempts of each address.
pub(crate) struct GuessLimits {
    wrong_links: RateLimiter,
    /// Keyed by an address and an order.
    wrong_links_per_order: RateLimiter,
    wrong_codes: RateLimiter,
    wrong_promo_codes: Arc<RateLimiter>,
    failed_sign_ins: Option<RateLimiter>,
    ticket_searches: RateLimiter,
}

/// What is known about the sender of a request.
#[derive(Clone, Copy)]
pub(super) enum ClientAddress {
    /// The client's address, according to the proxies that the operator has named.
    Verified(IpAddr),
    /// The proxies are unknown, or did not name the client.
    Unverified { peer: IpAddr },
}

impl ClientAddress {
    fn key(self, request: &Parts) -> u64 {
        address_key(match self {
            Self::Verified(client) => client,
            Self::Unverified { peer } => nearest_public_address(peer, &request.headers),
        })
    }
}

/// A request that counts against a limit if its response has one of the `statuses`.
pub(super) struct Attempt<'a> {
    limiter: &'a RateLimiter,
    key: u64,
    statuses: &'static [StatusCode],
    /// A further limit and its key, which rejects the request only once it has failed.
    limit_on_failures: Option<(&'a RateLimiter, u64)>,
}

impl GuessLimits {
    /// `salt` must be secret.
    pub(crate) fn new(failed_sign_ins_per_hour: u32, salt: u64) -> Self {
        let hour = Duration::from_secs(60 * 60);
        Self {
            wrong_links: RateLimiter::new(LINK_GUESSES_PER_MINUTE, salt),
            wrong_links_per_order: RateLimiter::new(LINK_GUESSES_PER_MINUTE, salt),
            wrong_codes: RateLimiter::new(WRONG_CODES_PER_MINUTE, salt),
            wrong_promo_codes: Arc::new(RateLimiter::new(WRONG_PROMO_CODES_PER_MINUTE, salt)),
            failed_sign_ins: (failed_sign_ins_per_hour > 0)
                .then(|| RateLimiter::with_window(hour, failed_sign_ins_per_hour, salt)),
            ticket_searches: RateLimiter::new(TICKET_SEARCHES_PER_MINUTE, salt),
        }
    }

    /// Checks a request against its limit, if it has one. Beyond the limit, this either marks the request for its
    /// handler, or fails with the time to wait.
    pub(super) fn begin(&self, address: ClientAddress, request: &mut Parts) -> Result<Option<Attempt<'_>>, Duration> {
        let Some(attempt) = self.attempt_of(address, request) else { return Ok(None) };
        let Err(exceeded) = attempt.limiter.check(attempt.key) else { return Ok(Some(attempt)) };
        let path = request.uri.path();
        if path == SIGN_IN_PAGE {
            request.extensions.insert(PasswordsThrottled { wait: exceeded.wait });
        } else if is_entry_gate(path) {
            request.extensions.insert(AccessCodesThrottled);
        } else {
            return Err(exceeded.wait);
        }
        // The page that asks for a proof of work looks like a failure. If it counted, honest buyers would keep their
        // own address throttled.
        Ok(None)
    }

    /// The limit on promo codes. The API's routes below a showtime carry the rush, and take no buyer's code.
    pub(super) fn of_promo_codes(&self, address: ClientAddress, request: &Parts) -> Option<PromoGuesses> {
        if request.uri.path().starts_with("/api/v1/showtimes/") {
            return None;
        }
        Some(PromoGuesses { limiter: Arc::clone(&self.wrong_promo_codes), address_key: address.key(request) })
    }

    fn attempt_of(&self, address: ClientAddress, request: &Parts) -> Option<Attempt<'_>> {
        let path = request.uri.path();
        let is_post = request.method == Method::POST;
        let is_verified = matches!(address, ClientAddress::Verified(_));
        let (limiter, statuses): (_, &[_]) = if path.starts_with(SHORT_LINKS) {
            (&self.wrong_links, &[StatusCode::NOT_FOUND])
        } else if is_post && is_entry_gate(path) {
            (&self.wrong_codes, &[StatusCode::FORBIDDEN, StatusCode::UNPROCESSABLE_ENTITY])
        } else if is_post && [LOGIN_PATH, SIGN_IN_PAGE].contains(&path) {
            (self.failed_sign_ins.as_ref()?, &[StatusCode::UNAUTHORIZED, StatusCode::UNPROCESSABLE_ENTITY])
        } else if is_post && is_verified && TICKET_SEARCH_PATHS.contains(&path) {
            (&self.ticket_searches, &[StatusCode::OK, StatusCode::ACCEPTED])
        } else {
            return None;
        };
        let key = address.key(request);
        // Buyers pay and show their tickets through these links, so a stranger's guesses must not close them all.
        if !is_verified && let Some(order) = order_of_link(path) {
            return Some(Attempt {
                limiter: &self.wrong_links_per_order,
                key: fingerprint(&[&key.to_be_bytes(), &order.0.to_be_bytes()]) as u64,
                statuses,
                limit_on_failures: Some((limiter, key)),
            });
        }
        Some(Attempt { limiter, key, statuses, limit_on_failures: None })
    }
}

impl Attempt<'_> {
    /// Counts the attempt if it has failed. Returns the time to wait if its response must become a 429.
    pub(super) fn finish(self, status: StatusCode) -> Option<Duration> {
        if !self.statuses.contains(&status) {
            return None;
        }
        self.limiter.charge(self.key);
        let (limiter, key) = self.limit_on_failures?;
        limiter.take(key, 1).err().map(|exceeded| exceeded.wait)
    }
}

/// The order that a path below a ticket link names, whether or not the link's secret is right.
fn order_of_link(path: &str) -> Option<OrderId> {
    let code = path.strip_prefix(SHORT_LINKS)?.split('/').next()?;
    order_of_code(&percent_decode_str(code).decode_utf8_lossy())
}

/// Whether the path is that of the page or the API call where a buyer enters an access code.
fn is_entry_gate(path: &str) -> bool {
    path.strip_prefix("/api/v1").unwrap_or(path).starts_with("/showtimes/") && path.ends_with("/entry")
}
