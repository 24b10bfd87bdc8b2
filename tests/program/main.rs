//! End-to-end tests that run the real binary. They share one test target, because each target is slow to build.

#[path = "../support/mod.rs"]
mod support;

mod backup;
mod backup_storage;
mod bootstrap;
mod box_office;
#[cfg(feature = "brokers")]
mod brokers;
mod cluster;
mod compatibility;
mod compose;
mod config;
mod demo;
mod diagnostics;
mod disk_full;
mod docs;
mod file_permissions;
mod identity;
mod memory;
mod metrics;
mod money;
mod openapi_fuzz;
mod operator;
mod organisations;
mod proxy;
mod rebalance;
mod reference;
mod rehearsal;
mod relay;
mod released_data;
mod restore;
mod status;
mod tls;
mod touts;
mod verify_data;
