//! Typed calls to a cluster: one method for each command and query, for gateways and whoever else is its user.
//!
//! [`Cluster`](crate::Cluster) finds the leader and moves bytes. [`ClusterCalls`] adds what every user needs on top: each answer
//! in its own type, what to do about nodes of an older version, and not to wait for a group that is known to be silent.
//!
//! `error`: why a call failed. `silence`: groups that do not answer are asked once, not by everybody. `sender`: sends any
//! command or query. `directory`, `shard`: the queries, one method each.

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
