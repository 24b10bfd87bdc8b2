//! Utilities shared by all layers of the gateway. Nothing here depends on a service.

pub(crate) mod audit_notes;
pub(crate) mod audit_values;
pub(crate) mod blocking;
pub(crate) mod body_budget;
pub(crate) mod clock;
pub(crate) mod cluster_level;
pub(crate) mod code_attempts;
pub(crate) mod config;
pub(crate) mod effects;
pub(crate) mod erased;
pub(crate) mod error;
pub(crate) mod gcra;
pub(crate) mod idempotency;
pub(crate) mod limits;
pub(crate) mod list_error;
pub(crate) mod list_lines;
pub(crate) mod metrics;
pub(crate) mod node_control;
pub(crate) mod optimistic;
pub(crate) mod origin;
pub(crate) mod promo_guesses;
pub(crate) mod retry_after;
pub(crate) mod secret;
pub(crate) mod shared_body;
pub(crate) mod single_flight;
pub(crate) mod site;
pub(crate) mod spreadsheet;
pub(crate) mod streams;
pub(crate) mod ttl_cache;
pub(crate) mod validation;
pub(crate) mod working_days;

pub(crate) use vestibule_notifications::{running_time, time_zones};
