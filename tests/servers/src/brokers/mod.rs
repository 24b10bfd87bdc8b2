//! Real brokers in one shape. Each has a place for all of Vestibule's events, and a [`Proxy`](crate::Proxy) before it.
//!
//! | | Killed | Full | Takes at most |
//! |---|---|---|---|
//! | [`Nats`] | killed and started again | the stream's `max_msgs` | 128 KiB |
//! | [`Rabbit`] | cut off: it starts slowly | a queue's `x-max-length` | 128 KiB |
//! | [`Kafka`] | cut off: it keeps its data in memory | `kafka_limits` answers for it | 128 KiB a batch |

mod any;
mod kafka;
mod kafka_limits;
mod nats;
mod rabbit;

pub use any::AnyBroker;
pub use kafka::Kafka;
pub use nats::Nats;
pub use rabbit::Rabbit;

use crate::trouble::Trouble;

/// The largest message that these brokers take, in bytes.
const MESSAGE_LEN_MAX: usize = 128 << 10;

/// What a test can do with a broker.
#[allow(async_fn_in_trait, reason = "tests call these where they stand, and send them to no other thread")]
pub trait BrokerServer {
    /// Where publishers connect, and meet the troubles.
    fn port(&self) -> u16;

    /// The keys of the table that leads a publisher to this broker through `port`, one a line.
    fn settings_toml(&self, port: u16) -> String;

    /// Ends the present trouble, and begins the next one, if any.
    async fn trouble(&mut self, trouble: Option<Trouble>);

    /// All that the broker holds, in its order, repeats included. Troubles do not hinder it, but NATS must not be killed.
    async fn held(&self) -> Vec<Held>;

    /// The bodies of [`held`](Self::held).
    async fn messages(&self) -> Vec<Vec<u8>> {
        self.held().await.into_iter().map(|held| held.body).collect()
    }
}

/// A message as a consumer sees it.
#[derive(Debug, Clone)]
pub struct Held {
    /// Where it went and what came with it, with spaces between. That differs from broker to broker.
    pub envelope: String,
    /// Its body.
    pub body: Vec<u8>,
}
