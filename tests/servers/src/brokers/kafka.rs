//! Tansu, a broker that speaks Kafka's protocol and needs no Java, with one topic in memory.
//!
//! ```text
//! publisher ──▶ proxy ──▶ limits ──▶ tansu
//! ```

use super::kafka_limits::Limits;
use super::{BrokerServer, Held};
use crate::faults::Trouble;
use crate::process::{Process, find_program, free_port};
use crate::proxy::Proxy;
use rskafka::BackoffConfig;
use rskafka::client::partition::{OffsetAt, UnknownTopicHandling};
use rskafka::client::{Client, ClientBuilder};
use std::process::Command;
use std::time::Duration;
use tempfile::TempDir;

const TOPIC: &str = "vestibule";
const PARTITION_COUNT: i32 = 3;

/// A Kafka broker with the topic `vestibule` in three partitions. A message's envelope is its partition, key and
/// content type.
///
/// The broker advertises [`port`](BrokerServer::port), so an additional proxy sees only a publisher's bootstrap
/// requests.
pub struct Kafka {
    proxy: Proxy,
    limits: Limits,
    /// A route to the broker that bypasses injected faults.
    reader: Limits,
    _process: Process,
    _directory: TempDir,
}

impl Kafka {
    /// Starts the broker if it is installed.
    pub async fn start() -> Option<Self> {
        let program = find_program("tansu", "`.ci/run` shows how to get it")?;
        let directory = TempDir::new().expect("a directory can be made");
        let port = free_port();
        let limits = Limits::start(port, None).await;
        let proxy = Proxy::start(limits.port()).await;
        let mut command = Command::new(program);
        command.env_clear().current_dir(&directory).args(["broker", "--storage-engine", "memory://tansu/"]);
        command.args(["--listener-url", &format!("tcp://127.0.0.1:{port}")]);
        command.args(["--advertised-listener-url", &format!("tcp://127.0.0.1:{}", proxy.port())]);
        let mut process = Process::spawn(&mut command, &directory.path().join("log"));
        process.wait_for_port(port).await;

        let reader = Limits::start(port, Some(proxy.port())).await;
        let kafka = Self { proxy, limits, reader, _process: process, _directory: directory };
        let controller = kafka.connect().await.controller_client().expect("there is a controller");
        controller.create_topic(TOPIC, PARTITION_COUNT, 1, 5000).await.expect("the topic can be made");
        Some(kafka)
    }

    async fn connect(&self) -> Client {
        let backoff = BackoffConfig { deadline: Some(Duration::from_secs(30)), ..BackoffConfig::default() };
        let builder = ClientBuilder::new(vec![format!("127.0.0.1:{}", self.reader.port())]);
        builder.backoff_config(backoff).build().await.expect("Kafka lets us in")
    }
}

impl BrokerServer for Kafka {
    fn port(&self) -> u16 {
        self.proxy.port()
    }

    fn settings_toml(&self, port: u16) -> String {
        format!("kind = \"kafka\"\nservers = [\"127.0.0.1:{port}\"]\ntopic = \"{TOPIC}\"\n")
    }

    async fn trouble(&mut self, trouble: Option<Trouble>) {
        self.limits.set_full(trouble == Some(Trouble::Full));
        self.proxy.trouble(trouble);
    }

    async fn held(&self) -> Vec<Held> {
        let client = self.connect().await;
        let mut held = Vec::new();
        for index in 0..PARTITION_COUNT {
            let partition = client.partition_client(TOPIC, index, UnknownTopicHandling::Retry).await;
            let partition = partition.expect("the partition has a leader");
            let mut offset = 0;
            let end = partition.get_offset(OffsetAt::Latest).await.expect("the partition has an end");
            while offset < end {
                let (records, _) =
                    partition.fetch_records(offset, 1..16 << 20, 100).await.expect("records can be read");
                offset = records.last().expect("there are records before the end").offset + 1;
                held.extend(records.into_iter().map(|found| {
                    let record = found.record;
                    let text =
                        |bytes: Option<&Vec<u8>>| bytes.map_or("-".into(), |bytes| bytes.escape_ascii().to_string());
                    let key = text(record.key.as_ref());
                    let kind = text(record.headers.get("content-type"));
                    Held { envelope: format!("{index} {key} {kind}"), body: record.value.unwrap_or_default() }
                }));
            }
        }
        held
    }
}
