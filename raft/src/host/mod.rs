//! All groups on one node.
//!
//! - [`desired_placement`]: the directory's nodes and placements. [`replicas`]: starts and removes replicas accordingly.
//! - [`steps`]: changes to a group that the controller or an operator asks for. [`transitions`]: groups whose replica
//!   is being started or removed.
//! - [`access_service`], [`consensus_service`]: the calls from gateways and tools, and from other nodes, votes among them.
//!   [`forwarding`]: sends on the requests of callers who cannot reach a leader.
//! - [`heartbeats`]: one heartbeat between two nodes for all quiescent groups.
//! - [`step_down`]: a node that cannot serve transfers its leaderships. [`unsettled`]: a node whose log was cut off
//!   does not vote yet.
//! - [`memory_watch`]: which nodes run short of memory, and what is refused then.
//! - [`log_retention`]: how much of the log is kept. [`reporter`]: logs which nodes were lost and found, and who leads.
//! - [`tidying`]: lets idle groups forget what has expired, and pack what is old.

pub(crate) mod access_service;
pub(crate) mod clients;
pub(crate) mod consensus_service;
pub(crate) mod desired_placement;
pub(crate) mod forwarding;
pub(crate) mod heartbeats;
pub(crate) mod log_retention;
pub(crate) mod memory_watch;
pub(crate) mod replicas;
pub(crate) mod reporter;
pub(crate) mod step_down;
pub(crate) mod steps;
pub(crate) mod compaction;
mod transitions;
pub(crate) mod vote_recovery;
