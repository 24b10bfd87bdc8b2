//! An enum over the three brokers, for tests that connect a relay to all of them.

use super::{BrokerServer, Held, Kafka, Nats, Rabbit};
use crate::faults::Trouble;

/// One of the brokers.
pub enum AnyBroker {
    /// NATS with JetStream.
    Nats(Nats),
    /// Kafka.
    Kafka(Kafka),
    /// RabbitMQ.
    Rabbit(Rabbit),
}

macro_rules! each {
    ($any:expr, $broker:ident => $call:expr) => {
        match $any {
            AnyBroker::Nats($broker) => $call,
            AnyBroker::Kafka($broker) => $call,
            AnyBroker::Rabbit($broker) => $call,
        }
    };
}

impl AnyBroker {
    /// Starts all installed brokers.
    pub async fn start_all() -> Vec<Self> {
        let nats = Nats::start().await.map(Self::Nats);
        let kafka = Kafka::start().await.map(Self::Kafka);
        [nats, kafka, Rabbit::start().await.map(Self::Rabbit)].into_iter().flatten().collect()
    }

    /// The broker's name in [`table`](Self::table).
    pub fn name(&self) -> &'static str {
        match self {
            Self::Nats(_) => "nats",
            Self::Kafka(_) => "kafka",
            Self::Rabbit(_) => "rabbitmq",
        }
    }

    /// The broker's TOML table for a relay's settings.
    pub fn table(&self) -> String {
        format!("[brokers.{}]\n{}", self.name(), self.settings_toml(self.port()))
    }
}

impl BrokerServer for AnyBroker {
    fn port(&self) -> u16 {
        each!(self, broker => broker.port())
    }

    fn settings_toml(&self, port: u16) -> String {
        each!(self, broker => broker.settings_toml(port))
    }

    async fn trouble(&mut self, trouble: Option<Trouble>) {
        each!(self, broker => broker.trouble(trouble).await);
    }

    async fn held(&self) -> Vec<Held> {
        each!(self, broker => broker.held().await)
    }
}
