//! What the result of a call says about its destination.

use http::HeaderMap;
use http::header::RETRY_AFTER;
use std::time::{Duration, UNIX_EPOCH};
use vestibule_engine::Timestamp;
use vestibule_mail::{FailureScope, Unsent};
use vestibule_outbound::{Answer, OutboundError};

/// A longer `Retry-After` is shortened to this, so that a mistaken header cannot stop delivery for days.
const RETRY_AFTER_MAX: Duration = Duration::from_secs(60 * 60);

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Feedback {
    /// The destination works, although it may have rejected this message.
    Responded,
    /// The failure may concern this message or all of them.
    Failed { why: String },
    /// The destination takes no messages.
    Unavailable { why: String, retry_after: Option<Duration> },
    /// The destination gets more messages than it accepts.
    Throttled { why: String, retry_after: Option<Duration> },
}

impl Feedback {
    pub(crate) fn of_smtp(result: &Result<(), Unsent>) -> Self {
        let Err(error @ Unsent::Later(why)) = result else { return Self::Responded };
        let why = why.clone();
        match error.scope() {
            FailureScope::Message => Self::Responded,
            FailureScope::Server => Self::Unavailable { why, retry_after: None },
            FailureScope::Rate => Self::Throttled { why, retry_after: None },
            _ => Self::Failed { why },
        }
    }

    pub(crate) fn of_http(result: &Result<Answer, OutboundError>, now: Timestamp) -> Self {
        let (status, retry_after) = match result {
            Ok(answer) => (answer.status, retry_after(&answer.headers, now)),
            Err(OutboundError::TooLong { status }) => (*status, None),
            Err(error) => return Self::Failed { why: error.to_string() },
        };
        let why = format!("it answered {status}");
        match status {
            200..300 => Self::Responded,
            429 => Self::Throttled { why, retry_after },
            _ if retry_after.is_some() => Self::Unavailable { why, retry_after },
            400 | 410 | 413 | 422 => Self::Responded,
            _ => Self::Failed { why },
        }
    }
}

/// Parses `Retry-After`, which is a number of seconds or a date (RFC 9110).
pub(super) fn retry_after(headers: &HeaderMap, now: Timestamp) -> Option<Duration> {
    let text = headers.get(RETRY_AFTER)?.to_str().ok()?.trim();
    let pause = if !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit()) {
        text.parse().map_or(RETRY_AFTER_MAX, Duration::from_secs)
    } else {
        let at = httpdate::parse_http_date(text).ok()?.duration_since(UNIX_EPOCH).ok()?;
        at.saturating_sub(Duration::from_millis(now.0))
    };
    Some(pause.min(RETRY_AFTER_MAX))
}
