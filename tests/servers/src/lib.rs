//! Real mail servers, brokers and an issuer of OpenID Connect for tests, and the troubles that they can have.
//!
//! Each server has a fresh directory and free ports on loopback, and ends when it is dropped. Where its program is not
//! installed, `start` reports that with [`skip_test`] and returns `None`.
//!
//! `process`: runs a program. `trouble`: what can go wrong. `proxy`: stands before a server and makes trouble for it.
//! `brokers`, behind the feature of that name: NATS, RabbitMQ and Kafka.

#[cfg(feature = "brokers")]
mod brokers;
mod fake_endpoint;
mod fake_smtp;
mod imap;
mod issuer;
mod process;
mod proxy;
mod skips;
mod smtp;
mod trouble;

#[cfg(feature = "brokers")]
pub use brokers::{AnyBroker, BrokerServer, Held, Kafka, Nats, Rabbit};
pub use fake_endpoint::{FakeEndpoint, FakeHook};
pub use fake_smtp::{FakeMail, FakeSmtp};
pub use imap::ImapServer;
pub use issuer::Issuer;
pub use process::{Process, find_program, free_port, wait_until};
pub use proxy::Proxy;
pub use skips::{skip, skip_test};
pub use smtp::{Received, SmtpServer};
pub use trouble::Trouble;
