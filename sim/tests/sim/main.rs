//! The tests of the simulator, in one program: whole runs, and parts of a node on a simulated disk or store.

mod checkpoints;
mod commands;
mod flags;
mod seeds;
mod wal_disk_full;
mod wal_power_cut;
mod wal_sync_error;
