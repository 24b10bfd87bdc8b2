//! Raft groups, and everything under and around them on one node.
//!
//! ```text
//!  gateway ─▶ host::access_service ─▶ group (proposer) ─▶ openraft ─▶ group::log_store ─▶ wal ─▶ Disk
//!                 ▲                                         │  ▲
//!                 └──────── replies, answers, events ◀── state ◀─┘ group::network ◀─▶ host::consensus_service of peers
//!                                                           └─▶ checkpoint ─▶ CheckpointStore
//! ```
//!
//! The modules, from the ground up. Each uses only those before it; a test checks that.
//!
//! ```text
#![doc = include_str!("layers.txt")]
//! ```
//!
//! The crate `vestibule-cluster` is the client side. `vestibule-sync`, in `sync/`, has what threads share, tested in
//! every interleaving.
//!
//! *Invariant:* commands for shards are not interpreted here. They travel as encoded bytes from the gateway to the
//! state machine, so the engine can change without this crate. Only `host` and [`controller`] read the nodes and
//! placements in the directory, and act on them.
//!
//! *Invariant:* an append or a vote is acknowledged only after the sync that includes it. The first disk error stops
//! the node.

#![cfg_attr(not(test), warn(clippy::disallowed_methods, clippy::disallowed_types))]

pub mod checkpoint;
mod compat;
mod config;
pub mod controller;
#[expect(clippy::disallowed_methods, reason = "the directory that the real disk and store are in")]
pub mod data;
mod findings;
pub mod group;
mod host;
mod instruments;
pub mod node;
pub mod peers;
pub mod seams;
pub mod state;
mod stop;
pub mod types;
mod version;
pub mod wal;

#[doc(hidden)]
pub use crate::compat::root::*;
pub use version::set_reported_version;
