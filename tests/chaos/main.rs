//! Chaos tests: real processes are stopped, killed, suspended, partitioned and corrupted during a sale.
//! `docs/testing.md` lists the invariants.

mod buyers;
mod session;
#[path = "../support/mod.rs"]
mod support;

mod damaged;
mod frozen;
mod killed;
mod membership;
mod memory;
mod partition;
mod power_cut;
mod receivers;
mod restarts;
mod rolled_back;
mod scaling;
mod slow_disk;
mod upgrade;

use std::process::Command;
use support::{group_of, repetitions, run_serially};

/// Runs a system tool. `Err` has its error output.
fn run(command: &[&str]) -> Result<(), String> {
    let output =
        Command::new(command[0]).args(&command[1..]).output().map_err(|error| format!("{command:?}: {error}"))?;
    let says = || format!("{command:?}: {}", String::from_utf8_lossy(&output.stderr).trim());
    if output.status.success() { Ok(()) } else { Err(says()) }
}
