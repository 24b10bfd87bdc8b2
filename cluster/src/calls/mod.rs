//! The typed cluster client: one method for each command and query.
//!
//! [`Cluster`](crate::Cluster) finds the leader and transports bytes. [`ClusterCalls`] adds typed responses, fallbacks
//! for older nodes, and a circuit breaker for unresponsive groups.
//!
//! `sender` sends any command or query. `directory`, `shard` and the feature modules have one method per query.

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
