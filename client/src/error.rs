//! Client errors.

use serde::Deserialize;
use serde_json::{Map, Value};
use std::time::Duration;

/// Why a call failed. A [`Problem`] is an error response from the server; all other errors are local or in transport.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum Error {
    /// The server refused the call.
    #[error("{0}")]
    Refused(Box<Problem>),
    /// The call may have been executed, but no response arrived, even after retries. Resend it with the same
    /// [`IdempotencyKey`](crate::IdempotencyKey): the server executes it once and replays the response.
    #[error("the outcome is unknown: {last}")]
    OutcomeUnknown {
        /// The error of the last attempt.
        last: Box<Error>,
    },
    /// No response within the deadline.
    #[error("no answer within {after:?}")]
    TimedOut {
        /// The deadline.
        after: Duration,
    },
    /// The connection could not be established, so nothing was sent.
    #[error("{gateway} cannot be reached: {reason}")]
    Unreachable {
        /// The gateway's URL.
        gateway: String,
        /// The underlying error.
        reason: String,
    },
    /// The connection broke during the call.
    #[error("the connection to {gateway} broke: {reason}")]
    Lost {
        /// The gateway's URL.
        gateway: String,
        /// The underlying error.
        reason: String,
    },
    /// The response exceeds the size limit.
    #[error("the answer is longer than {limit} bytes")]
    TooLarge {
        /// The limit, in bytes.
        limit: usize,
    },
    /// The response does not have the documented format.
    #[error("status {status} with an answer that does not fit the contract: {reason}")]
    Malformed {
        /// The HTTP status.
        status: u16,
        /// The parse error.
        reason: String,
    },
    /// The call is invalid; nothing was sent.
    #[error("bad call: {0}")]
    BadCall(String),
}

impl Error {
    /// The error response, if the server refused the call.
    pub fn problem(&self) -> Option<&Problem> {
        match self {
            Self::Refused(problem) => Some(problem),
            Self::OutcomeUnknown { last } => last.problem(),
            _ => None,
        }
    }

    /// The error `code`, if the server refused the call.
    pub fn code(&self) -> Option<&str> {
        self.problem().map(|problem| problem.code.as_str())
    }

    /// Whether the server may have executed the call despite this error.
    pub fn is_outcome_unknown(&self) -> bool {
        match self {
            // Among server errors, only a 503 guarantees that nothing was executed, and only if its code is not
            // `outcome_unknown`.
            Self::Refused(problem) => {
                problem.code == "outcome_unknown" || (problem.status >= 500 && problem.status != 503)
            }
            Self::OutcomeUnknown { .. } | Self::TimedOut { .. } | Self::Lost { .. } => true,
            Self::TooLarge { .. } => true,
            Self::Malformed { status, .. } => *status < 400 || *status >= 500,
            Self::Unreachable { .. } | Self::BadCall(_) => false,
        }
    }

    /// Whether the error is transient, so that a retry may succeed.
    pub fn is_worth_repeating(&self) -> bool {
        match self {
            Self::Refused(problem) => matches!(problem.status, 429 | 502 | 503 | 504),
            Self::TimedOut { .. } | Self::Unreachable { .. } | Self::Lost { .. } => true,
            Self::OutcomeUnknown { .. } | Self::TooLarge { .. } | Self::Malformed { .. } | Self::BadCall(_) => false,
        }
    }
}

/// A problem (RFC 9457): why the server refused a call.
#[derive(Debug, Clone, PartialEq, Deserialize, thiserror::Error)]
#[error("{status} {code}: {detail}")]
#[serde(rename_all = "camelCase")]
pub struct Problem {
    /// A URI for the kind of problem.
    #[serde(rename = "type", default)]
    pub kind: String,
    /// A human-readable name for the kind of problem.
    #[serde(default)]
    pub title: String,
    /// The HTTP status.
    #[serde(default)]
    pub status: u16,
    /// An explanation of this occurrence.
    #[serde(default)]
    pub detail: String,
    /// A stable name for the kind of problem: `seats_unavailable`, `not_called_yet`.
    #[serde(default)]
    pub code: String,
    /// The id of this request in the server's log.
    #[serde(default)]
    pub request_id: Option<String>,
    /// How long the server asks to wait before a retry, from the `Retry-After` header.
    #[serde(skip)]
    pub retry_after: Option<Duration>,
    /// Extension fields, such as `seats` and `ahead`.
    #[serde(flatten)]
    pub extra: Map<String, Value>,
}

impl Problem {
    /// For `seats_unavailable`: the seats that are taken.
    pub fn seats(&self) -> Vec<&str> {
        let seats = self.extra.get("seats").and_then(Value::as_array);
        seats.into_iter().flatten().filter_map(Value::as_str).collect()
    }

    /// For `not_called_yet`: how many tickets are ahead in the queue.
    pub fn ahead(&self) -> Option<u64> {
        self.extra.get("ahead").and_then(Value::as_u64)
    }
}
