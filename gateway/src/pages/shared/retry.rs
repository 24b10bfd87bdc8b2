//! Retries a page's call of a service while a group elects a leader.

use crate::http::problem::{Problem, SILENT_SECONDS};
use std::time::Duration;
use tokio::time::Instant;
use vestibule_api::Code;

/// How long a request retries while a group elects a leader.
const RETRY_TIMEOUT: Duration = Duration::from_secs(8);
/// The initial retry backoff. It doubles up to the maximum, because all requests wait for a new leader at the same
/// time.
const BACKOFF_MIN: Duration = Duration::from_millis(100);
const BACKOFF_MAX: Duration = Duration::from_millis(800);

/// Retries transient cluster errors with exponential backoff, for at most [`RETRY_TIMEOUT`]. Commands have an
/// idempotency key, so they take effect only once.
pub(crate) async fn with_retry<T, E: Into<Problem>, F: Future<Output = Result<T, E>>>(
    operation: impl Fn() -> F,
) -> Result<T, Problem> {
    let until = Instant::now() + RETRY_TIMEOUT;
    let mut backoff = BACKOFF_MIN;
    loop {
        let problem = match operation().await.map_err(Into::into) {
            // Fail fast if the group has been unreachable for a long time.
            Err(problem) if is_transient(&problem) && problem.member(SILENT_SECONDS).is_none() => problem,
            answer => return answer,
        };
        if Instant::now() + backoff > until {
            return Err(problem);
        }
        tokio::time::sleep(backoff).await;
        backoff = (backoff * 2).min(BACKOFF_MAX);
    }
}

/// Whether the problem goes away once the group has a leader again.
pub(crate) fn is_transient(problem: &Problem) -> bool {
    matches!(problem.code(), Code::NoLeader | Code::Unavailable | Code::OutcomeUnknown)
}
