//! The typed cluster client.
//!
//! [`Cluster`](crate::Cluster) finds the leader and transports bytes. [`ClusterCalls`] adds typed responses, and a
//! circuit breaker for unresponsive groups.
//!
//! `sender` sends any command or query. The other modules hold the reads that take more than one query.

mod ballots;
mod circuit_breaker;
mod error;
mod identity;
mod orders;
mod public_status;
mod sender;

pub use error::{CallError, Unanswered};
pub use sender::{Applied, CallCounter, ClusterCalls};
