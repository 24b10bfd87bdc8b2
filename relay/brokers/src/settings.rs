//! Broker configuration: one TOML table per broker.

use crate::error::BrokerError;
use serde::Deserialize;
use serde::de::{Deserializer, Error};
use std::fmt;
use std::path::PathBuf;

/// All keys of a broker's table.
#[derive(Clone, Deserialize)]
pub struct BrokerTable {
    /// The certificates and credentials. This field is first, because `connection` refuses all keys that remain.
    #[serde(flatten)]
    pub credentials: BrokerCredentials,
    /// The keys of the broker's kind.
    #[serde(flatten)]
    pub connection: BrokerSettings,
}

/// Which broker, and how to reach it. [`Broker::new`](crate::Broker::new) checks the values.
#[derive(Clone, Deserialize)]
#[serde(tag = "kind", rename_all = "lowercase")]
pub enum BrokerSettings {
    /// NATS with JetStream.
    Nats(NatsSettings),
    /// Kafka or a compatible broker.
    Kafka(KafkaSettings),
    /// RabbitMQ.
    Rabbitmq(RabbitmqSettings),
}

/// The keys of `kind = "nats"`.
#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NatsSettings {
    /// `nats://host:4222`, or `tls://host:4222`. Separate several servers with commas. If none answers, those that
    /// the cluster has announced are tried.
    pub url: String,
    /// The subject prefix, `vestibule` by default. A stream must capture the subjects under it (`vestibule.>`).
    #[serde(default = "default_subject")]
    pub subject: String,
    /// The user name. Requires `password`.
    pub user: Option<String>,
    /// The password. Requires `user`.
    pub password: Option<Secret>,
    /// An authentication token, as an alternative to `user` and `password`.
    pub token: Option<Secret>,
    /// A PEM file with the CAs to trust instead of the public root CAs.
    pub ca_file: Option<PathBuf>,
}

/// The keys of `kind = "kafka"`.
#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct KafkaSettings {
    /// The bootstrap servers, each as `host:9092`.
    pub servers: Vec<String>,
    /// The topic that all events are published to.
    pub topic: String,
    /// Whether to use TLS. Defaults to `false`, but must be set if the mechanism `plain` sends a password to another
    /// machine.
    pub tls: Option<bool>,
    /// A PEM file with the CAs to trust instead of the public root CAs.
    pub ca_file: Option<PathBuf>,
    /// SASL credentials, if the cluster requires them.
    pub sasl: Option<Sasl>,
}

/// SASL credentials for Kafka.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Sasl {
    /// `scram-sha-256`, `scram-sha-512` or `plain`. `plain` sends the password itself, so use it with TLS.
    pub mechanism: Mechanism,
    /// The user name.
    pub user: String,
    /// The password.
    pub password: Secret,
}

/// A SASL mechanism.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
pub enum Mechanism {
    /// `plain`: the password itself is sent, so use it with TLS.
    #[serde(rename = "plain", alias = "PLAIN")]
    Plain,
    /// `scram-sha-256`.
    #[serde(rename = "scram-sha-256", alias = "SCRAM-SHA-256")]
    ScramSha256,
    /// `scram-sha-512`.
    #[serde(rename = "scram-sha-512", alias = "SCRAM-SHA-512")]
    ScramSha512,
}

/// The keys of `kind = "rabbitmq"`.
#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RabbitmqSettings {
    /// `amqp://host:5672`, or `amqps://host:5671`.
    pub url: String,
    /// The virtual host, `/` by default.
    #[serde(default = "default_virtual_host")]
    pub virtual_host: String,
    /// The exchange that all events are published to. It must route every event to a queue.
    pub exchange: String,
    /// The user name.
    pub user: String,
    /// The password.
    pub password: Secret,
    /// A PEM file with the CAs to trust instead of the public root CAs.
    pub ca_file: Option<PathBuf>,
}

/// Further keys of a broker's table, for [`Broker::with_credentials`](crate::Broker::with_credentials).
#[derive(Debug, Clone, Default, Deserialize)]
pub struct BrokerCredentials {
    /// A PEM file with a client certificate and its chain. Requires TLS and `key_file`.
    pub cert_file: Option<PathBuf>,
    /// A PEM file with the private key of `cert_file`.
    pub key_file: Option<PathBuf>,
    /// For NATS in operator mode: a `.creds` file. It is read for each connection.
    pub credentials_file: Option<PathBuf>,
    /// For NATS: a user's NKey seed.
    pub nkey: Option<Secret>,
    /// For Kafka: a file with a token for SASL OAUTHBEARER. It is read for each connection, so another program can renew
    /// it. Requires `tls`.
    pub oauth_token_file: Option<PathBuf>,
}

impl BrokerCredentials {
    /// Refuses the keys that belong to another kind of broker.
    pub(crate) fn check_kind(&self, settings: &BrokerSettings) -> Result<(), BrokerError> {
        let is_nats = matches!(settings, BrokerSettings::Nats(_));
        let is_kafka = matches!(settings, BrokerSettings::Kafka(_));
        let misplaced = [
            ("credentials_file", self.credentials_file.is_some() && !is_nats),
            ("nkey", self.nkey.is_some() && !is_nats),
            ("oauth_token_file", self.oauth_token_file.is_some() && !is_kafka),
        ];
        let found = misplaced.into_iter().find(|(_, is_misplaced)| *is_misplaced);
        found.map_or(Ok(()), |(key, _)| Err(BrokerError::bad(key, "does not apply to this kind of broker")))
    }
}

/// A password or a token. It is never printed.
#[derive(Clone)]
pub struct Secret(pub(crate) String);

impl fmt::Debug for Secret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("(secret)")
    }
}

impl<'de> Deserialize<'de> for Secret {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        // Serde's default error would quote the value.
        String::deserialize(deserializer).map(Self).map_err(|_| Error::custom("a password or token needs quotes"))
    }
}

fn default_subject() -> String {
    "vestibule".to_owned()
}

fn default_virtual_host() -> String {
    "/".to_owned()
}
