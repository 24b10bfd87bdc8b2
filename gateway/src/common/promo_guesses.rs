//! The limit on wrong promo codes for the IP address of the current request.
//!
//! Only a service knows whether a request has a code, and whether it was wrong: a page answers 200 in both cases. The
//! limit is therefore task-local, so that no page or protocol can omit it.

use super::gcra::RateLimiter;
use std::sync::Arc;
use std::time::Duration;

/// One address's share of a limiter.
pub(crate) struct PromoGuesses {
    pub(crate) limiter: Arc<RateLimiter>,
    pub(crate) address_key: u64,
}

tokio::task_local!(static GUESSES: Option<PromoGuesses>);

/// Runs a request under the limit of its address, if it has one.
pub(crate) fn scope<F: Future>(guesses: Option<PromoGuesses>, request: F) -> impl Future<Output = F::Output> {
    GUESSES.scope(guesses, request)
}

/// How long the address must wait before it tries another code.
pub(crate) fn wait() -> Option<Duration> {
    with(|it| it.limiter.check(it.address_key))?.err().map(|exceeded| exceeded.wait)
}

/// Counts a wrong code.
pub(crate) fn record_wrong_code() {
    with(|it| it.limiter.charge(it.address_key));
}

fn with<T>(action: impl FnOnce(&PromoGuesses) -> T) -> Option<T> {
    GUESSES.try_with(|guesses| guesses.as_ref().map(action)).ok().flatten()
}
