//! A multi-Raft node: its groups, write-ahead log, checkpoints, transport and controller.
//!
//! ```text
//!  gateway ─▶ host::session ────────▶ group (proposer) ─▶ openraft ─▶ group::log_store ─▶ wal ─▶ Disk
//!                 ▲                                         │  ▲
//!                 └──────── replies, answers, events ◀── state ◀─┘ group::network ◀─▶ host::consensus_service of peers
//!                                                           └─▶ checkpoint ─▶ CheckpointStore
//! ```
//!
//! The modules, lowest layer first. Each uses only those before it; a test checks that.
//!
//! ```text
#![doc = include_str!("layers.txt")]
//! ```
//!
//! The crate `vestibule-cluster` is the client side. `vestibule-sync`, in `sync/`, has the synchronisation
//! primitives, which are tested with loom.
//!
//! *Invariant:* commands for shards are not interpreted here. They travel as encoded bytes from the gateway to the
//! state machine, so the engine can change without this crate. Only `host` and [`controller`] read the nodes and
//! placements in the directory, and act on them.
//!
//! *Invariant:* an append or a vote is acknowledged only after the sync that includes it. The first disk error stops
//! the node.

#![cfg_attr(not(test), warn(clippy::disallowed_methods, clippy::disallowed_types))]

pub mod checkpoint;
mod config;
pub mod controller;
#[expect(clippy::disallowed_methods, reason = "manages the real data directory")]
pub mod data;
mod expulsion;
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

pub use version::set_reported_version;
