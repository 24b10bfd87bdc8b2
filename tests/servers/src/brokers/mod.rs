//! A common interface to real brokers. Each has a destination for all of Vestibule's events, and runs behind a
//! [`Proxy`](crate::Proxy).
//!
//! | | Killed | Full | Size limit |
//! |---|---|---|---|
//! | [`Nats`] | killed and restarted | the stream's `max_msgs` | 128 KiB |
//! | [`Rabbit`] | disconnected, as it starts slowly | a queue's `x-max-length` | 128 KiB |
//! | [`Kafka`] | disconnected, as its data is in memory | emulated by `kafka_limits` | 128 KiB per batch |

mod any;
mod kafka;
mod kafka_limits;
mod nats;
mod rabbit;

pub use any::AnyBroker;
pub use kafka::Kafka;
pub use nats::Nats;
pub use rabbit::Rabbit;

use crate::faults::Trouble;

/// The largest message that these brokers take, in bytes.
const MESSAGE_LEN_MAX: usize = 128 << 10;

/// Test controls for a broker.
#[allow(async_fn_in_trait, reason = "tests call these where they stand, and send them to no other thread")]
pub trait BrokerServer {
    /// The port for publishers, on which faults are injected.
    fn port(&self) -> u16;

    /// The TOML settings, one per line, that connect a publisher to this broker through `port`.
    fn settings_toml(&self, port: u16) -> String;

    /// Sets or clears the injected fault.
    async fn trouble(&mut self, trouble: Option<Trouble>);

    /// All stored messages in the broker's order, including duplicates. Works during any fault, except while NATS is
    /// killed.
    async fn held(&self) -> Vec<Held>;

    /// The bodies of [`held`](Self::held).
    async fn messages(&self) -> Vec<Vec<u8>> {
        self.held().await.into_iter().map(|held| held.body).collect()
    }
}

/// A message as a consumer sees it.
#[derive(Debug, Clone)]
pub struct Held {
    /// The destination and metadata, separated by spaces. The fields depend on the broker.
    pub envelope: String,
    /// Its body.
    pub body: Vec<u8>,
}
