//! Real email servers, brokers and an OpenID Connect issuer for tests, with fault injection.
//!
//! Each server gets a fresh directory and free loopback ports, and stops on drop. If its program is not installed,
//! `start` calls [`skip_test`] and returns `None`.
//!
//! `process` runs a program, `faults` defines the faults, and `proxy` injects them in front of a server. `brokers`,
//! behind the feature of that name, provides NATS, RabbitMQ and Kafka.

#[cfg(feature = "brokers")]
mod brokers;
mod fake_endpoint;
mod fake_smtp;
mod faults;
mod imap;
mod issuer;
mod process;
mod proxy;
mod skips;
mod smtp;

#[cfg(feature = "brokers")]
pub use brokers::{AnyBroker, BrokerServer, Held, Kafka, Nats, Rabbit};
pub use fake_endpoint::{FakeEndpoint, FakeHook};
pub use fake_smtp::{FakeMail, FakeSmtp};
pub use faults::Trouble;
pub use imap::ImapServer;
pub use issuer::Issuer;
pub use process::{Process, find_program, free_port, wait_until};
pub use proxy::Proxy;
pub use skips::{skip, skip_test};
pub use smtp::{Received, SmtpServer};
