//! The common entry point for all kinds of broker.

use crate::error::BrokerError;
use crate::message::{Message, Unpublished};
use crate::pool::{Pool, Publish};
use crate::settings::{BrokerCredentials, BrokerSettings};
use tokio_rustls::rustls::crypto::aws_lc_rs;

/// Publishes to one broker. It connects lazily and reconnects after errors.
pub struct Broker(Box<dyn Publish>);

impl Broker {
    /// Checks the settings and reads their `ca_file`. Connects to nothing.
    ///
    /// Makes aws-lc the default provider of rustls in this process, unless there is one already.
    pub fn new(settings: &BrokerSettings) -> Result<Self, BrokerError> {
        Self::with_credentials(settings, &BrokerCredentials::default())
    }

    /// Like [`new`](Self::new), with a client certificate or other credentials.
    pub fn with_credentials(settings: &BrokerSettings, credentials: &BrokerCredentials) -> Result<Self, BrokerError> {
        credentials.check_kind(settings)?;
        // `async-nats` needs a default crypto provider when a server requires TLS on a `nats://` URL. With `ring` also
        // compiled in, rustls selects none.
        let _ = aws_lc_rs::default_provider().install_default();
        match settings {
            #[cfg(feature = "nats")]
            BrokerSettings::Nats(settings) => Ok(Self(Pool::boxed(crate::nats::Nats::new(settings, credentials)?))),
            #[cfg(not(feature = "nats"))]
            BrokerSettings::Nats(_) => Err(BrokerError::NotBuiltIn("nats")),
            #[cfg(feature = "kafka")]
            BrokerSettings::Kafka(settings) => Ok(Self(Pool::boxed(crate::kafka::Kafka::new(settings, credentials)?))),
            #[cfg(not(feature = "kafka"))]
            BrokerSettings::Kafka(_) => Err(BrokerError::NotBuiltIn("kafka")),
            #[cfg(feature = "rabbitmq")]
            BrokerSettings::Rabbitmq(settings) => {
                Ok(Self(Pool::boxed(crate::rabbitmq::Rabbitmq::new(settings, credentials)?)))
            }
            #[cfg(not(feature = "rabbitmq"))]
            BrokerSettings::Rabbitmq(_) => Err(BrokerError::NotBuiltIn("rabbitmq")),
        }
    }

    /// Publishes up to 256 messages of one key in order, within [`PUBLISH_TIMEOUT`](crate::PUBLISH_TIMEOUT).
    ///
    /// Calls with different keys may run concurrently. The future may be dropped at any time; the caller must then
    /// resend all the messages.
    pub async fn publish(&self, messages: &[Message]) -> Result<(), Unpublished> {
        self.0.publish(messages).await
    }
}
