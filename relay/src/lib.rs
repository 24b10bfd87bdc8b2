//! The outbox worker: follows a cluster's event logs and delivers email, webhooks, broker messages, SMS and push
//! notifications. The engine and the gateway never wait for a delivery.
//!
//! ```text
//!   group ── events ──▶ Relay ──▶ Deliverer ──▶ mail server, endpoint, broker
//!     ▲                   │
//!     └ lease, acknowledge, park
//! ```
//!
//! Each deliverer has a sink in every group, leased by one relay at a time. Delivery is at least once and in order
//! within a [lane](vestibule_engine::Lane), and each message has an id for deduplication. Undeliverable messages are
//! *parked* in the group's dead-letter queue.
//!
//! In reading order:
//!
//! - `deliverer`: the trait for a delivery channel. `relay`: runs the deliverers.
//! - `consumer`: serves one sink of one group. `start_times`: copies showtime start times to the shards.
//! - `flow`: the rate limit, connection limit and circuit breaker of each destination.
//! - `deliverers`: the built-in channels. `settings`: their configuration file. `mail_oauth`: access
//!   tokens for mail servers.

#![cfg_attr(not(test), warn(clippy::disallowed_methods, clippy::disallowed_types))]

mod consumer;
mod context;
mod deliverer;
mod deliverers;
mod flow;
mod mail_oauth;
mod metrics;
mod order_of;
mod relay;
mod settings;
mod start_times;

pub use deliverer::{Deliverer, Delivery, DeliveryOptions, Failure, Sent};
pub use deliverers::{Bounces, EmailTransport};
pub use flow::Destination;
pub use relay::{PARK_AFTER, Relay, calls};
pub use settings::{Outlets, Settings, SettingsError};
