//! Hosts all groups of one node.
//!
//! - [`desired_placement`]: the directory's nodes and placements. [`replicas`]: starts and removes replicas to match.
//! - [`steps`]: group changes requested by the controller or an operator.
//! - [`transitions`]: groups whose replica is being started or removed.
//! - [`quorum_recovery`]: a planned group continues on its last replica.
//! - [`access_service`], [`consensus_service`], [`operations_service`]: the gRPC services for clients, other nodes and
//!   operators.
//! - [`session`]: a client's commands and queries. [`forwarding`]: forwards them if the client cannot reach a leader.
//! - [`heartbeats`]: one coalesced heartbeat between two nodes for all quiescent groups.
//! - [`step_down`]: a node that cannot serve transfers its leaderships. [`health_monitor`]: so does a slow one.
//! - [`vote_recovery`]: a node with a truncated log tail does not vote yet.
//! - [`memory_watch`]: rejects growth while nodes are low on memory.
//! - [`log_retention`]: limits the log's length. [`reporter`]: logs changes in reachability and leadership.
//! - [`log_service`]: serves continuous backup. [`log_pins`]: the entries that it has yet to store.
//! - [`compaction`]: evicts expired data from idle groups, and compresses old data.

pub(crate) mod access_service;
pub(crate) mod clients;
pub(crate) mod compaction;
pub(crate) mod consensus_service;
pub(crate) mod desired_placement;
pub(crate) mod forwarding;
pub(crate) mod health_monitor;
pub(crate) mod heartbeats;
pub(crate) mod log_pins;
pub(crate) mod log_retention;
pub(crate) mod log_service;
pub(crate) mod memory_watch;
pub(crate) mod operations_service;
mod quorum_recovery;
pub(crate) mod replicas;
pub(crate) mod reporter;
pub(crate) mod session;
pub(crate) mod step_down;
pub(crate) mod steps;
mod transitions;
pub(crate) mod vote_recovery;
