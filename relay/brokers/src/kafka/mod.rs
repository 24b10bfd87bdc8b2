//! Kafka: one batch at a time, to the leader of the key's partition.
//!
//! `connection`: requests and their answers. `login` and `scram`: SASL. `metadata`: who leads a partition. `partition`:
//! which one a key has. `produce`: stores a batch. `refusal`: error codes in words.
//!
//! Each request has one fixed version, which every Kafka from 1.0 to 4 knows.

mod connection;
mod login;
mod metadata;
mod partition;
mod produce;
mod refusal;
mod scram;

use crate::broker::BrokerError;
use crate::client::{Client, Failure};
use crate::endpoint::{Endpoint, Tls, tls};
use crate::message::Message;
use crate::settings::{KafkaSettings, Sasl};
use connection::Connection;
use futures::future::select_ok;
use std::collections::BTreeMap;

const SERVERS_MAX: usize = 16;
/// Kafka's own limit.
const TOPIC_LEN_MAX: usize = 249;
/// The most bytes of bodies in a batch of several messages: half of what a topic takes unless told otherwise.
const BATCH_LEN_MAX: usize = 512 << 10;

pub(crate) struct Kafka {
    servers: Vec<Endpoint>,
    topic: String,
    tls: Tls,
    sasl: Option<Sasl>,
}

pub(crate) struct Link {
    /// Any server, to ask who leads.
    guide: Connection,
    leaders: BTreeMap<Endpoint, Connection>,
}

impl Kafka {
    pub(crate) fn new(settings: &KafkaSettings) -> Result<Self, BrokerError> {
        let KafkaSettings { servers, topic, sasl, .. } = settings.clone();
        let servers: Option<Vec<_>> = servers.iter().map(|server| Endpoint::parse(server, 9092)).collect();
        let Some(servers) = servers.filter(|servers| (1..=SERVERS_MAX).contains(&servers.len())) else {
            return Err(BrokerError::bad("servers", format!("must list 1 to {SERVERS_MAX} servers as host:port")));
        };
        let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b".-_".contains(&byte);
        if !(1..=TOPIC_LEN_MAX).contains(&topic.len()) || !topic.bytes().all(is_allowed) {
            return Err(BrokerError::bad("topic", format!("must be 1 to {TOPIC_LEN_MAX} letters, digits, . - and _")));
        }
        Ok(Self { servers, topic, sasl, tls: tls(settings.tls, settings.ca_file.as_deref())? })
    }

    async fn open(&self, server: &Endpoint) -> Result<Connection, Failure> {
        let mut connection = Connection::new(server.connect(&self.tls).await?);
        if let Some(sasl) = &self.sasl {
            login::log_in(&mut connection, sasl).await?;
        }
        Ok(connection)
    }
}

impl Client for Kafka {
    type Link = Link;

    async fn connect(&self) -> Result<Link, Failure> {
        // All at once, so that a silent server does not use up the time of the others.
        let (guide, _) = select_ok(self.servers.iter().map(|server| Box::pin(self.open(server)))).await?;
        Ok(Link { guide, leaders: BTreeMap::new() })
    }

    async fn send(&self, link: &mut Link, first: &Message, rest: &[Message]) -> Result<usize, Failure> {
        // Asked each time. If links remembered it, they would disagree on a key's partition once partitions are added.
        let route = metadata::route(&mut link.guide, &self.topic, &first.key).await?;
        let mut leader = match link.leaders.remove(&route.leader) {
            Some(leader) => leader,
            None => self.open(&route.leader).await?,
        };

        let mut len = first.body.len();
        let fitting = rest.iter().take_while(|message| {
            len += message.body.len();
            len <= BATCH_LEN_MAX && message.key == first.key
        });
        let mut batch: Vec<_> = std::iter::once(first).chain(fitting).collect();
        let sent = loop {
            match produce::produce(&mut leader, &self.topic, route.partition, &batch).await {
                // The topic's limit is on the batch. Only a message that is refused alone can never go.
                Err(Failure::Final(_)) if batch.len() > 1 => batch.truncate(batch.len() / 2),
                sent => break sent,
            }
        };
        if link.leaders.len() >= SERVERS_MAX {
            link.leaders.pop_first();
        }
        link.leaders.insert(route.leader, leader);
        sent.map(|()| batch.len())
    }
}
