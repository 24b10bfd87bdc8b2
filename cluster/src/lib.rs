//! The client side of a cluster: for gateways, tools, and nodes that call the cluster as its users do.
//!
//! In reading order:
//!
//! - [`seams`]: clock, random ids and connections, which the simulator replaces. [`tls`]: the certificates of both
//!   sides.
//! - [`ids`], [`wire`]: the names of nodes and entries, and what all calls to nodes share. [`unreached`]: why a call
//!   did not reach its node.
//! - [`cluster`]: what a cluster offers to its users. [`grpc`]: the same over connections to its nodes.
//!   [`calls`]: each command and query in its own type.
//! - [`placement`]: which nodes should hold which groups. [`admin`]: the commands of operators. [`succession`]: what a
//!   showtime takes over from those that it replaces.
//!
//! *Invariant:* nothing here needs openraft or sled, so a gateway builds without them.

#![cfg_attr(not(test), warn(clippy::disallowed_methods, clippy::disallowed_types))]

pub mod admin;
mod compat;
pub mod calls;
pub mod cluster;
pub mod grpc;
pub mod ids;
pub mod placement;
pub mod row_digest;
pub mod seams;
pub mod succession;
pub mod tls;
pub mod unreached;
pub mod wire;

pub use calls::{Applied, CallError, ClusterCalls};
pub use cluster::{Cluster, Consistency, Position, ProposeError, QueryError, WatchError, on_behalf_of};
pub use grpc::{GroupBackup, GrpcCluster, Isolation, NodeReach};
pub use ids::{LogPosition, NodeId};
