//! Follows the event logs of a cluster and tells others: mail, webhooks, brokers, SMS and push. Neither engine nor gateway
//! waits for any of them.
//!
//! ```text
//!   group ── events ──▶ Relay ──▶ Courier ──▶ mail server, endpoint, broker
//!     ▲                   │
//!     └ lease, acknowledge, park
//! ```
//!
//! Each courier has a sink in every group, and one relay at a time has the lease of it. Everything is delivered at least
//! once, in order within its [lane](vestibule_engine::Lane), and with an id by which a receiver knows a repeat. What cannot be
//! delivered is parked in the group.
//!
//! In reading order:
//!
//! - `courier`: what a kind of receiver has to do. `relay`: runs couriers.
//! - `follow`: one sink of one group. `starts`: tells shards when their shows begin.
//! - `couriers`: those that there are. `settings`: the file that chooses them.

#![cfg_attr(not(test), warn(clippy::disallowed_methods, clippy::disallowed_types))]

mod context;
mod compat;
mod deliverer;
mod deliverers;
mod consumer;
mod metrics;
mod relay;
mod settings;
mod start_times;

pub use deliverer::{Deliverer, Delivery, Failure, DeliveryOptions, Sent};
pub use deliverers::{Bounces, EmailTransport};
pub use relay::{PARK_AFTER, Relay, calls};
pub use settings::{Outlets, Settings, SettingsError};

#[doc(hidden)]
pub use crate::compat::root::*;
