//! The one door to every kind of broker.

use crate::message::{Message, Unpublished};
use crate::pool::{Pool, Publish};
use crate::settings::BrokerSettings;
use tokio_rustls::rustls::crypto::aws_lc_rs;

/// Publishes to one broker. It connects when it has something to publish, and again after any trouble.
pub struct Broker(Box<dyn Publish>);

/// Why settings cannot be used. It repeats no value, since a secret may have been put in the wrong place.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum BrokerError {
    /// The program was built without this kind of broker.
    #[error("this program was built without {0}: build it with `--features {0}`")]
    NotBuiltIn(&'static str),
    /// A key has a value that cannot work.
    #[error("`{key}` {why}")]
    BadSetting {
        /// The key in the table.
        key: &'static str,
        /// The rest of the sentence.
        why: String,
    },
}

impl Broker {
    /// Checks the settings and reads their `ca_file`. Connects to nothing.
    ///
    /// Makes aws-lc the default provider of rustls in this process, unless there is one already.
    pub fn new(settings: &BrokerSettings) -> Result<Self, BrokerError> {
        // `async-nats` needs a default when a server demands TLS of a `nats://` address. With `ring` built in there is none.
        let _ = aws_lc_rs::default_provider().install_default();
        match settings {
            #[cfg(feature = "nats")]
            BrokerSettings::Nats(settings) => Ok(Self(Pool::boxed(crate::nats::Nats::new(settings)?))),
            #[cfg(not(feature = "nats"))]
            BrokerSettings::Nats(_) => Err(BrokerError::NotBuiltIn("nats")),
            #[cfg(feature = "kafka")]
            BrokerSettings::Kafka(settings) => Ok(Self(Pool::boxed(crate::kafka::Kafka::new(settings)?))),
            #[cfg(not(feature = "kafka"))]
            BrokerSettings::Kafka(_) => Err(BrokerError::NotBuiltIn("kafka")),
            #[cfg(feature = "rabbitmq")]
            BrokerSettings::Rabbitmq(settings) => Ok(Self(Pool::boxed(crate::rabbitmq::Rabbitmq::new(settings)?))),
            #[cfg(not(feature = "rabbitmq"))]
            BrokerSettings::Rabbitmq(_) => Err(BrokerError::NotBuiltIn("rabbitmq")),
        }
    }

    /// Publishes up to 256 messages of one key in order, within [`PATIENCE`](crate::PATIENCE).
    ///
    /// Calls with different keys can run at once. The future may be dropped at any moment: then send them all again.
    pub async fn publish(&self, messages: &[Message]) -> Result<(), Unpublished> {
        self.0.publish(messages).await
    }
}

impl BrokerError {
    pub(crate) fn bad(key: &'static str, why: impl Into<String>) -> Self {
        Self::BadSetting { key, why: why.into() }
    }
}
