//! Publishes events to NATS JetStream, Kafka and RabbitMQ.
//!
//! A [`Broker`] takes the [`Message`]s of one key and reports how many were durably stored. The caller resends the
//! rest. Delivery is therefore at least once, and first arrivals are in order.
//!
//! *Invariant: nothing is sent until all earlier messages of its key are confirmed.* A briefly full broker may reject
//! one message and accept the next, so pipelining would break the order. Each step therefore costs a round trip:
//!
//! | Broker | Feature | One step | Confirmed by | Duplicates |
//! |---|---|---|---|---|
//! | NATS | `nats` | one message | the stream | dropped by `Nats-Msg-Id`, within the stream's window |
//! | Kafka | `kafka` | one atomic batch | all in-sync replicas | kept |
//! | RabbitMQ | `rabbitmq` | one message | every queue that it is routed to, at least one | kept |
//!
//! The crate never creates streams, topics or exchanges: retention and replication are the operator's choice.
//!
//! The client libraries are `async-nats`, `rskafka` and `amqprs`. `rskafka` pulls in `ring`, so with the `kafka`
//! feature rustls has two crypto providers and no default. Every TLS configuration here selects aws-lc explicitly.
//!
//! Modules: `broker` (entry point), `settings`, `message`, `pool` (connections and timeout), `endpoint` (addresses and
//! TLS), and `client` (the trait that `nats`, `kafka` and `rabbitmq` implement).

// Each broker uses only part of the shared code.
#![cfg_attr(not(all(feature = "nats", feature = "kafka", feature = "rabbitmq")), allow(dead_code, unused_imports))]

mod broker;
mod client;
mod endpoint;
mod error;
#[cfg(feature = "kafka")]
mod kafka;
// Outside of `kafka`, so that its tests run without the feature.
mod kafka_partition;
mod message;
#[cfg(feature = "nats")]
mod nats;
mod pool;
#[cfg(feature = "rabbitmq")]
mod rabbitmq;
mod settings;

pub use broker::Broker;
pub use client::PUBLISH_TIMEOUT;
pub use error::BrokerError;
pub use message::{BODY_LEN_MAX, Message, Unpublished};
pub use settings::{
    BrokerCredentials, BrokerSettings, BrokerTable, KafkaSettings, Mechanism, NatsSettings, RabbitmqSettings, Sasl,
    Secret,
};
