//! Publishes events to NATS JetStream, Kafka and RabbitMQ.
