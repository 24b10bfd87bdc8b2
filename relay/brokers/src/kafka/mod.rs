//! Kafka, using `rskafka`: sends one batch at a time to the leader of the key's partition. The `failure` module maps
//! errors to messages.
//!
//! When a Kafka quota throttles the producer, `rskafka` waits and resends the batch even though it was stored. A quota
//! that is too small therefore causes duplicates until the pool's timeout expires.

mod failure;

use crate::client::{Client, Failure};
use crate::endpoint::{Endpoint, Tls, read_file, tls};
use crate::error::BrokerError;
use crate::kafka_partition::partition_of;
use crate::message::{CONTENT_TYPE, Message};
use crate::settings::{BrokerCredentials, KafkaSettings, Mechanism, Sasl};
use failure::{failure, protocol_failure};
use futures::future::select_ok;
use parking_lot::Mutex;
use rskafka::BackoffConfig;
use rskafka::chrono::DateTime;
use rskafka::client::error::ProtocolError;
use rskafka::client::partition::{Compression, PartitionClient, UnknownTopicHandling};
use rskafka::client::{
    Client as Cluster, ClientBuilder, Credentials, OauthBearerCredentials, OauthCallback, SaslConfig,
};
use rskafka::record::Record;
use std::collections::BTreeMap;
use std::net::IpAddr;
use std::num::NonZeroU32;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, SystemTime, UNIX_EPOCH};
use tokio::time::Instant;

const SERVERS_MAX: usize = 16;
/// The maximum number of partition leader connections per `Link`.
const LEADERS_MAX: usize = 16;
/// Kafka's own limit.
const TOPIC_LEN_MAX: usize = 249;
/// The maximum total body size of a multi-message batch: half of a topic's default limit.
const BATCH_LEN_MAX: usize = 512 << 10;
/// How long the topic's partition count is cached.
const PARTITIONS_TTL: Duration = Duration::from_secs(5);

pub(crate) struct Kafka {
    servers: Vec<Endpoint>,
    topic: String,
    tls: Tls,
    sasl: Option<Sasl>,
    oauth_token_file: Option<PathBuf>,
    /// The partition count and when it was read. Connections share it, so that they agree after partitions are added.
    partitions: Mutex<Option<(NonZeroU32, Instant)>>,
}

pub(crate) struct Link {
    cluster: Cluster,
    /// The connection to each partition's leader.
    leaders: BTreeMap<i32, PartitionClient>,
}

impl Kafka {
    pub(crate) fn new(settings: &KafkaSettings, credentials: &BrokerCredentials) -> Result<Self, BrokerError> {
        let KafkaSettings { servers, topic, sasl, .. } = settings.clone();
        let servers: Option<Vec<_>> = servers.iter().map(|server| Endpoint::parse(server, 9092)).collect();
        let Some(servers) = servers.filter(|servers| (1..=SERVERS_MAX).contains(&servers.len())) else {
            return Err(BrokerError::bad("servers", format!("must list 1 to {SERVERS_MAX} servers as host:port")));
        };
        let sends_password = sasl.as_ref().is_some_and(|sasl| sasl.mechanism == Mechanism::Plain);
        if sends_password && settings.tls.is_none() && !servers.iter().all(is_loopback) {
            let problem = "must be set when the mechanism `plain` sends a password to another machine: \
                           `true` encrypts it, and `false` sends it in clear text";
            return Err(BrokerError::bad("tls", problem));
        }
        let is_tls = settings.tls.unwrap_or(false);
        // `rskafka` uses everything before the first colon as the TLS server name.
        if is_tls && servers.iter().any(|server| server.host.contains(':')) {
            return Err(BrokerError::bad("servers", "cannot hold an IPv6 address with `tls`: use the server's name"));
        }
        let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b".-_".contains(&byte);
        if !(1..=TOPIC_LEN_MAX).contains(&topic.len()) || !topic.bytes().all(is_allowed) {
            return Err(BrokerError::bad("topic", format!("must be 1 to {TOPIC_LEN_MAX} letters, digits, . - and _")));
        }
        let oauth_token_file = credentials.oauth_token_file.clone();
        if let Some(path) = &oauth_token_file {
            if sasl.is_some() || !is_tls {
                return Err(BrokerError::bad("oauth_token_file", "needs `tls`, and cannot be used with `sasl`"));
            }
            oauth_login(path)?;
        }
        let tls = tls(is_tls, settings.ca_file.as_deref(), credentials)?;
        Ok(Self { servers, topic, tls, sasl, oauth_token_file, partitions: Mutex::default() })
    }

    async fn open(&self, server: &Endpoint) -> Result<Cluster, Failure> {
        // Retries are left to the pool and its caller. By default the library retries forever, which hides the cause.
        let no_retries = BackoffConfig { deadline: Some(Duration::ZERO), ..BackoffConfig::default() };
        let mut builder =
            ClientBuilder::new(vec![server.to_string()]).client_id("vestibule").backoff_config(no_retries);
        if let Some(tls) = &self.tls {
            builder = builder.tls_config(tls.clone());
        }
        if let Some(sasl) = &self.sasl {
            builder = builder.sasl_config(login(sasl));
        }
        if let Some(path) = &self.oauth_token_file {
            builder = builder.sasl_config(oauth_login(path).map_err(|error| Failure::Broken(error.to_string()))?);
        }
        builder.build().await.map_err(|error| failure(&error, &self.topic))
    }

    async fn partition_count(&self, cluster: &Cluster) -> Result<NonZeroU32, Failure> {
        let cached = *self.partitions.lock();
        if let Some((count, _)) = cached.filter(|(_, read_at)| read_at.elapsed() < PARTITIONS_TTL) {
            return Ok(count);
        }
        // List all topics, because the library's single-topic request would let the server auto-create the topic.
        let topics = cluster.list_topics().await.map_err(|error| failure(&error, &self.topic))?;
        let topic = topics.iter().find(|topic| topic.name == self.topic);
        let count = topic.and_then(|topic| NonZeroU32::new(topic.partitions.len().try_into().ok()?));
        let count = count.ok_or_else(|| protocol_failure(ProtocolError::UnknownTopicOrPartition, &self.topic))?;
        *self.partitions.lock() = Some((count, Instant::now()));
        Ok(count)
    }
}

impl Client for Kafka {
    type Link = Link;

    async fn connect(&self) -> Result<Link, Failure> {
        // Connect concurrently, so that one unresponsive server does not use up the timeout.
        let (cluster, _) = select_ok(self.servers.iter().map(|server| Box::pin(self.open(server)))).await?;
        Ok(Link { cluster, leaders: BTreeMap::new() })
    }

    async fn send(&self, link: &mut Link, first: &Message, rest: &[Message]) -> Result<usize, Failure> {
        let to_failure = |error| failure(&error, &self.topic);
        let partition = partition_of(first.key.as_bytes(), self.partition_count(&link.cluster).await?).cast_signed();
        let leader = match link.leaders.remove(&partition) {
            Some(leader) => leader,
            None => {
                let opening = link.cluster.partition_client(self.topic.clone(), partition, UnknownTopicHandling::Error);
                opening.await.map_err(to_failure)?
            }
        };

        let mut len = first.body.len();
        let fitting = rest.iter().take_while(|message| {
            len += message.body.len();
            len <= BATCH_LEN_MAX && message.key == first.key
        });
        let mut batch: Vec<_> = std::iter::once(first).chain(fitting).collect();
        let sent = loop {
            match leader.produce(records(&batch), Compression::NoCompression).await.map_err(to_failure) {
                // The topic's size limit applies to the whole batch. A failure is permanent only if the message is
                // rejected on its own.
                Err(Failure::Final(_)) if batch.len() > 1 => batch.truncate(batch.len() / 2),
                sent => break sent,
            }
        };
        if link.leaders.len() >= LEADERS_MAX {
            link.leaders.pop_first();
        }
        link.leaders.insert(partition, leader);
        sent.map(|_offsets| batch.len())
    }
}

fn is_loopback(server: &Endpoint) -> bool {
    server.host.eq_ignore_ascii_case("localhost") || server.host.parse().is_ok_and(|ip: IpAddr| ip.is_loopback())
}

fn login(sasl: &Sasl) -> SaslConfig {
    let credentials = Credentials::new(sasl.user.clone(), sasl.password.0.clone());
    match sasl.mechanism {
        Mechanism::Plain => SaslConfig::Plain(credentials),
        Mechanism::ScramSha256 => SaslConfig::ScramSha256(credentials),
        Mechanism::ScramSha512 => SaslConfig::ScramSha512(credentials),
    }
}

/// Checks the token file. The login reads it again, because a link opens further connections later.
fn oauth_login(path: &Path) -> Result<SaslConfig, BrokerError> {
    read_token(path)?;
    let path = path.to_owned();
    let callback: OauthCallback = Arc::new(move || {
        let token = read_token(&path).map_err(Box::<dyn std::error::Error + Send + Sync>::from);
        Box::pin(std::future::ready(token))
    });
    Ok(SaslConfig::Oauthbearer(OauthBearerCredentials { callback, authz_id: None, bearer_kvs: Vec::new() }))
}

fn read_token(path: &Path) -> Result<String, BrokerError> {
    let token = read_file("oauth_token_file", path)?.trim().to_owned();
    if token.is_empty() { Err(BrokerError::bad("oauth_token_file", "is empty")) } else { Ok(token) }
}

fn records(messages: &[&Message]) -> Vec<Record> {
    let now_ms = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_millis() as i64;
    let timestamp = DateTime::from_timestamp_millis(now_ms).unwrap_or_default();
    let record = |message: &&Message| Record {
        key: Some(message.key.clone().into()),
        value: Some(message.body.clone()),
        headers: BTreeMap::from([("content-type".to_owned(), CONTENT_TYPE.into())]),
        timestamp,
    };
    messages.iter().map(record).collect()
}
