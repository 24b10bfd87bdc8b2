//! The typed cluster client: one method for each command and query.
//!
//! [`Cluster`](crate::Cluster) finds the leader and transports bytes. [`ClusterCalls`] adds typed responses, and a
//! circuit breaker for unresponsive groups.
//!
//! `sender` sends any command or query. `directory`, `shard` and the feature modules have one method per query.

/// Takes the expected variant out of an answer. The error omits the answer, which may contain secrets.
macro_rules! expect_answer {
    ($answer:expr, $pattern:pat => $value:expr) => {
        match $answer {
            $pattern => Ok($value),
            _ => Err(CallError::Bug(concat!("the answer is not ", stringify!($pattern)).to_owned())),
        }
    };
}

mod back_office;
mod ballots;
mod check_in;
mod circuit_breaker;
mod directory;
mod error;
mod identity;
mod notifications;
mod order_lines;
mod payments;
mod pricing;
mod public_status;
mod restore;
mod sender;
mod shard;
mod shops;
mod showtime_changes;
mod waitlist;

pub use error::{CallError, Unanswered};
pub use sender::{Applied, CallCounter, ClusterCalls};
