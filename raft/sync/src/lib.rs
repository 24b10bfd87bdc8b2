//! A node's synchronisation primitives. Each is small enough to be tested in every thread interleaving.
//!
//! - [`monitor`]: a value behind a lock, with one waiting task. The queues are built on it.
//! - [`hand_off`]: a single-consumer work queue that loses nothing on shutdown. It feeds the log's syncer.
//! - [`proposal_queue`]: a fair queue of commands for a group's proposer.
//! - [`distribution`]: lock-free histograms.
//!
//! `just loom` explores the interleavings: it builds this crate with `--cfg loom`, which substitutes loom's lock and
//! atomics for the standard library's, and runs `tests/loom.rs`.
//!
//! All other shared state is behind one lock or in a tokio channel, which tokio tests itself. That includes the event
//! feed: events are part of the locked applied state, a `watch` channel publishes the last sequence number, and each
//! reader requests the events after its own position. A reader that falls too far behind gets the oldest retained
//! sequence number.

#![cfg_attr(not(test), warn(clippy::disallowed_methods, clippy::disallowed_types))]

pub mod distribution;
pub mod hand_off;
pub mod monitor;
pub mod proposal_queue;

/// The standard library's primitives, or loom's.
mod primitives {
    #[cfg(loom)]
    pub(crate) use loom::sync::{
        Mutex, MutexGuard,
        atomic::{AtomicU64, Ordering},
    };
    #[cfg(not(loom))]
    pub(crate) use std::sync::{
        Mutex, MutexGuard,
        atomic::{AtomicU64, Ordering},
    };
}
