//! Integration tests. `settings` needs no server. `real` starts each broker once and runs `scenario` against it.
#![allow(clippy::unwrap_used, reason = "the helpers of tests may panic too")]

#[cfg(all(feature = "nats", feature = "kafka", feature = "rabbitmq"))]
mod nats_access;
#[cfg(all(feature = "nats", feature = "kafka", feature = "rabbitmq"))]
mod real;
#[cfg(all(feature = "nats", feature = "kafka", feature = "rabbitmq"))]
mod scenario;
mod settings;
