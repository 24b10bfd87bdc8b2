//! The simulator's integration tests: whole runs, and node components on a simulated disk or store.

mod checkpoints;
mod commands;
mod flags;
mod seeds;
mod wal_disk_full;
mod wal_power_cut;
mod wal_sync_error;
