//! The cluster client, used by gateways, tools and the nodes themselves.
//!
//! In reading order:
//!
//! - [`seams`]: clock, random ids and connections, which the simulator replaces. [`tls`]: mutual TLS.
//! - [`ids`], [`wire`]: node ids, log positions and RPC metadata. [`unreached`]: connection errors. `reach`: which nodes respond.
//! - [`pending`]: the requests in flight on either end of a session. [`node_health`]: what nodes measure.
//! - [`cluster`]: the client interface. [`grpc`]: its gRPC implementation. [`calls`]: typed commands and queries.
//! - [`placement`]: replica placement. [`admin`]: administration. [`succession`]: seats inherited from replaced sales.
//!
//! *Invariant:* nothing here needs openraft or sled, so a gateway builds without them.

#![cfg_attr(not(test), warn(clippy::disallowed_methods, clippy::disallowed_types))]

pub mod admin;
pub mod calls;
pub mod cluster;
pub mod grpc;
pub mod ids;
pub mod node_health;
pub mod pending;
pub mod placement;
mod reach;
pub mod row_digest;
pub mod seams;
pub mod succession;
pub mod tls;
pub mod unreached;
pub mod wire;

pub use calls::{Applied, CallError, ClusterCalls};
pub use cluster::{Cluster, Consistency, Position, ProposeError, QueryError, WatchError, on_behalf_of};
pub use grpc::{GroupBackup, GrpcCluster};
pub use ids::{LogPosition, NodeId};
pub use reach::{Isolation, NodeReach};
