//! Publishes events to NATS JetStream, Kafka and RabbitMQ.
//!
//! A [`Broker`] takes the [`Message`]s of one key, and says how many of them are stored for good. The caller sends the
//! rest again. So a message can arrive twice, but its first arrival is in order.
//!
//! *Invariant: nothing is sent before all that comes before it is confirmed.* A broker that is full for a moment refuses
//! one message and takes the next, so pipelining would break the order. A key therefore pays a round trip for each step:
//!
//! | Broker | Feature | A step | Confirmed by | Repeats |
//! |---|---|---|---|---|
//! | NATS | `nats` | one message | the stream | dropped by `Nats-Msg-Id`, within the stream's window |
//! | Kafka | `kafka` | one batch, stored whole or not at all | all replicas that are in sync | stay |
//! | RabbitMQ | `rabbitmq` | one message | every queue that it is routed to, at least one | stay |
//!
//! No stream, topic or exchange is created: how long events are kept, and on how many machines, is the operator's choice.
//!
//! The protocols are spoken by `async-nats`, `rskafka` and `amqprs`. `rskafka` brings `ring`, so with the feature `kafka`
//! rustls has two providers of cryptography and chooses none by itself. Every TLS configuration here names aws-lc.
//!
//! `settings`: what an operator writes. `message`: what goes in and comes back. `broker`: the door. `pool`: connections
//! and the deadline. `client`: what each kind must do. `nats`, `kafka`, `rabbitmq`: the kinds. `endpoint`: addresses and
//! TLS.

// Each kind uses only a part of what they share.
#![cfg_attr(not(all(feature = "nats", feature = "kafka", feature = "rabbitmq")), allow(dead_code, unused_imports))]

mod broker;
mod compat;
mod client;
mod endpoint;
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

pub use broker::{Broker, BrokerError};
pub use message::{BODY_LEN_MAX, Message, Unpublished};
pub use pool::PUBLISH_TIMEOUT;
pub use settings::{BrokerSettings, KafkaSettings, Mechanism, NatsSettings, RabbitmqSettings, Sasl, Secret};

#[doc(hidden)]
pub use crate::compat::root::*;
