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
//!
//! # Example
//!
//! This program adds a host and a checker to every run. It has all the commands of `vestibule-sim`.
//! `examples/kiosk.rs` is a larger example.
//!
//! ```no_run,standalone_crate
//! use std::{collections::BTreeSet, process::ExitCode, time::Duration};
//! use vestibule_engine::{Event, OrderId};
//! use vestibule_sim::{HostResult, Observation, Site};
//!
//! async fn guests(site: Site) -> HostResult {
//!     let client = site.client();
//!     while !site.is_closing() {
//!         // Requests may fail while faults are injected.
//!         if client.guest().await.is_ok() {
//!             site.note("a guest signed in");
//!         }
//!         tokio::time::sleep(Duration::from_secs(1)).await;
//!     }
//!     Ok(())
//! }
//!
//! fn completes_once(observation: &Observation, completed: &mut BTreeSet<OrderId>) -> Result<(), String> {
//!     for record in observation.played.iter().flat_map(|entry| entry.events()) {
//!         let Event::OrderCompleted { order, .. } = record.event else { continue };
//!         if !completed.insert(order) {
//!             return Err(format!("{order} was completed twice"));
//!         }
//!     }
//!     Ok(())
//! }
//!
//! fn main() -> ExitCode {
//!     let mut completed = BTreeSet::new();
//!     vestibule_sim::simulation!()
//!         .workload("guests", guests)
//!         .check_each_step("completes once", move |observation| completes_once(observation, &mut completed))
//!         .main()
//! }
//! ```
//!
//! Your crate needs the dependency `mad-turmoil = "0.2"`, and `rustflags = ["--cfg", "tokio_unstable"]` under `[build]`
//! in `.cargo/config.toml`. Your code must take time from `tokio::time` and sockets from [`turmoil::net`], and start no
//! threads. `determinism --seeds 3` runs seeds twice and reports where they differ.

mod back_office;
mod browsers;
pub mod checkers;
mod cli;
pub mod clock;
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
mod liveness;
pub mod memory;
mod moment;
mod names;
pub mod net;
pub mod operator;
pub mod options;
pub mod order_query;
mod pause;
mod plan;
pub mod plant;
pub mod player;
pub mod post;
pub mod power;
mod relays;
mod restore;
pub mod scan;
pub mod scenario;
mod sentence;
pub mod spawner;
mod stalls;
pub mod store;
mod story;
mod tally;
pub mod trace;
pub mod upgrade;
mod venue;
pub mod visits;
pub mod web;
mod web_state;
pub mod workload;
pub mod world;

pub use checkers::{Checker, Observation};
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
