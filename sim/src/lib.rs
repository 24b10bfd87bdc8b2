//! Deterministic simulation testing: one seed drives the network, disks, clocks, clients and faults of a cluster.
//!
//! ```text
//!   options ──▶ world ──▶ machines, each with a real node ◀── faults
//!                 │  └──▶ gateways, each with real clients ──▶ history
//!                 └──▶ checkers look at all of it after every step
//! ```
//!
//! To test your own service against a simulated cluster, start with [`Simulation`].
//!
//! The modules, lowest layer first. Each uses only those before it; a test checks that.
//!
//! ```text
#![doc = include_str!("layers.txt")]
//! ```
//!
//! Each run needs its own process: some libraries keep global counters, and the operating system's clock and
//! randomness are replaced for the whole process. Everything runs on one thread, including blocking work. tokio's
//! random choices are seeded, which needs `--cfg tokio_unstable` (`.cargo/config.toml`). Gateways sign with the
//! fixed keys in `keys/`, so that a signature depends only on the signed text.

pub mod checkers;
mod cli;
pub mod clock;
mod compat;
pub mod dice;
mod director;
pub mod disk;
mod extension;
pub mod faults;
pub mod gateway;
pub mod history;
pub mod host;
mod keys;
mod kind;
mod ledger;
pub mod memory;
mod moment;
mod names;
pub mod net;
pub mod operator;
pub mod options;
mod plan;
pub mod plant;
pub mod player;
pub mod post;
pub mod power;
mod relays;
pub mod scan;
pub mod scenario;
mod sentence;
pub mod spawner;
pub mod store;
mod story;
mod tally;
pub mod trace;
pub mod upgrade;
pub mod visits;
pub mod web;
mod web_state;
pub mod workload;
pub mod world;

pub use checkers::{Checker, Look};
pub use cli::Simulation;
pub use extension::{HostResult, Site};
pub use turmoil;

/// Creates a [`Simulation`]. The calling crate must depend on `mad-turmoil` 0.2, which replaces the clock and
/// randomness of the whole process. Outside a run, `std::time` does not advance.
#[macro_export]
macro_rules! simulation {
    () => {
        $crate::Simulation::new(|random| {
            ::mad_turmoil::rand::set_rng(random);
            ::std::boxed::Box::new(::mad_turmoil::time::SimClocksGuard::init())
        })
    };
}
