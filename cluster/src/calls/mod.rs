//! The typed cluster client: one method for each command and query.
//!
//! [`Cluster`](crate::Cluster) finds the leader and transports bytes. [`ClusterCalls`] adds typed responses, fallbacks
//! for older nodes, and a circuit breaker for unresponsive groups.
//!
//! `sender` sends any command or query. `directory`, `shard` and the feature modules have one method per query.

mod showtime_changes;
mod directory;
mod error;
mod payments;
mod back_office;
mod identity;
mod notifications;
mod sender;
mod shard;
mod circuit_breaker;

pub use error::{CallError, Unanswered};
pub use sender::{Applied, CallCounter, ClusterCalls};
