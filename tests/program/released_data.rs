//! Data written by released versions must work with the current version: it passes verification, gives the same
//! responses before and after the level is raised, and its log replays to the same state.

mod killed;

use crate::support::released::{FIFTH, FIRST, FOURTH, Release, SECOND, SIXTH, THIRD};
use crate::support::{Cluster, TIMEOUT, eventually, http_request, vestibule};
use data_encoding::HEXLOWER;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::net::SocketAddr;
use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::net::TcpListener;
use tokio::runtime::Runtime;
use tokio_stream::wrappers::TcpListenerStream;
use tonic::transport::Channel;
use vestibule_cluster::GrpcCluster;
use vestibule_engine::{
    Directory, Envelope, GroupId, LEVEL_MAX, LEVEL_SERVED_MIN, Level, Shard, StateMachine, Timestamp, codec,
};
use vestibule_gateway::{Gateway, GatewayConfig, serve};
use vestibule_payments::Accounts;
use vestibule_raft::data::DataDir;
use vestibule_raft::node::{Node, NodeConfig, NodeOptions, NodeSeams, Version};
use vestibule_raft::seams::{Clock, Connector, SystemIds, TcpConnector, ThreadSpawner};
use vestibule_raft::types::Batch;
use vestibule_raft::wal::{EntryBody, WalGroup};

/// The names that the demos of all releases gave their clusters and organisations.
const CLUSTER: &str = "demo";
const ORGANISATION: &str = "Demo House";

/// A clock that starts on the day when the data was stored, so that everything that was valid in the recorded responses
/// is still valid.
#[derive(Clone, Copy)]
struct RecordingDayClock {
    since: Instant,
    at: Timestamp,
}

impl Clock for RecordingDayClock {
    fn now(&self) -> Timestamp {
        let elapsed = u64::try_from(self.since.elapsed().as_millis()).expect("the elapsed milliseconds fit in a u64");
        Timestamp(self.at.0 + elapsed)
    }
}

/// The nodes' addresses are part of the data, and other programs may listen there now. So each one is mapped to a new
/// address.
#[derive(Clone, Default)]
struct RemappingConnector(BTreeMap<String, SocketAddr>);

impl Connector for RemappingConnector {
    fn channel(&self, address: &str) -> io::Result<Channel> {
        let moved = self.0.get(address).ok_or_else(|| io::Error::other(format!("nobody has moved from {address}")))?;
        TcpConnector.channel(&moved.to_string())
    }
}

/// How a [`ReleasedCluster`] starts.
struct Start {
    cluster: &'static str,
    at: Timestamp,
    holds_level: bool,
    /// A node that does not start.
    dead_node: Option<u64>,
}

impl Start {
    fn at(at: Timestamp) -> Self {
        Self { cluster: CLUSTER, at, holds_level: false, dead_node: None }
    }
}

/// A released cluster's data running on the current code. It runs in-process, so that addresses and clock can be
/// replaced.
struct ReleasedCluster {
    runtime: Runtime,
    nodes: Vec<(Node, DataDir)>,
    /// The number of shards.
    groups: u32,
    http: SocketAddr,
    /// An organiser's token.
    token: String,
}

/// The nodes of a [`ReleasedCluster`].
struct Nodes {
    running: Vec<(Node, DataDir)>,
    /// The number of shards.
    groups: u32,
    cluster: Arc<GrpcCluster>,
    clock: Arc<RecordingDayClock>,
}

impl Nodes {
    async fn start(data: &Path, start: &Start) -> Self {
        let clock = Arc::new(RecordingDayClock { since: Instant::now(), at: start.at });
        let demo = std::fs::read(data.join("demo.json")).expect("the demo wrote down its nodes");
        let demo: Value = serde_json::from_slice(&demo).expect("JSON");
        let peers: BTreeMap<u64, String> = serde_json::from_value(demo["nodes"].clone()).expect("addresses by number");
        let groups = serde_json::from_value(demo["groups"].clone()).expect("a number");
        let mut moved = RemappingConnector::default();
        let mut listeners = BTreeMap::new();
        for (id, address) in peers.iter().filter(|(id, _)| start.dead_node != Some(**id)) {
            let listener = TcpListener::bind("127.0.0.1:0").await.expect("loopback has free ports");
            moved.0.insert(address.clone(), listener.local_addr().expect("the listener is bound"));
            listeners.insert(*id, listener);
        }
        let connector = Arc::new(moved);
        let start_node = async |(id, listener): (u64, TcpListener)| {
            let directory = DataDir::open(&data.join(format!("node{id}")), start.cluster, id, &SystemIds);
            let directory = directory.expect("the data is this node's");
            let seams = NodeSeams {
                clock: clock.clone(),
                connector: connector.clone(),
                spawner: Arc::new(ThreadSpawner),
                disk: directory.wal_disk().expect("the log is there"),
                store: directory.checkpoint_store().expect("sled opens"),
                owner: directory.owner(),
            };
            let config = NodeConfig::new(id, start.cluster, peers.clone(), groups);
            // No older client is connected, so the groups need not wait before raising their level.
            let version = Version { client_memory: Duration::ZERO, ..Version::default() };
            let options = NodeOptions { version, hold_cluster_version: start.holds_level, ..NodeOptions::default() };
            let node = Node::start(options, config, seams, TcpListenerStream::new(listener)).await;
            (node.expect("the node starts on what was released"), directory)
        };
        let running = futures::future::join_all(listeners.into_iter().map(start_node)).await;
        Self { running, groups, cluster: GrpcCluster::new(peers.into_values().collect(), connector), clock }
    }
}

fn new_runtime() -> Runtime {
    tokio::runtime::Builder::new_multi_thread().enable_all().build().expect("a runtime")
}

impl ReleasedCluster {
    fn start(data: &Path, start: Start) -> Self {
        let runtime = new_runtime();
        let Nodes { running: nodes, groups, cluster, clock } = runtime.block_on(Nodes::start(data, &start));
        let (http, token) = runtime.block_on(async {
            let gateway = Gateway::new(GatewayConfig::default(), cluster, clock, Arc::new(SystemIds));
            let gateway = gateway.with_sandbox(Accounts::default()).expect("the default timeouts suit the sandbox");
            let listener = TcpListener::bind("127.0.0.1:0").await.expect("loopback has free ports");
            let http = listener.local_addr().expect("the listener is bound");
            tokio::spawn(serve(listener, gateway.clone(), std::future::pending()));
            let token = tokio::time::timeout(TIMEOUT, async {
                loop {
                    // Each attempt lasts up to the request timeout, while the groups elect leaders.
                    if let Ok(organiser) = gateway.organizer_token(ORGANISATION).await {
                        return organiser.token;
                    }
                }
            });
            (http, token.await.expect("the cluster gives out a token"))
        });
        Self { runtime, nodes, groups, http, token }
    }

    /// Stops all nodes without a handover as soon as one has raised the directory, which comes before the shards.
    fn crash_during_the_raise(data: &Path, start: &Start) {
        new_runtime().block_on(async {
            let nodes = Nodes::start(data, start).await.running;
            let mut progress = nodes[0].0.state(GroupId::DIRECTORY).expect("every node has the directory").watch();
            let raised = tokio::time::timeout(TIMEOUT, progress.wait_for(|it| it.level >= LEVEL_SERVED_MIN)).await;
            assert!(raised.is_ok_and(|it| it.is_ok()), "the directory is not raised");
            for stopped in futures::future::join_all(nodes.iter().map(|(node, _)| node.kill())).await {
                stopped.expect("the node closes its files");
            }
        });
    }

    /// Sells a ticket at the counter, which needs no place in the queue.
    fn check_sells(&self, showtime: &str) {
        let post = |path: &str, body: Value| {
            let head = format!(
                "POST /api/v1{path} HTTP/1.1\r\nAuthorization: Bearer {}\r\nContent-Type: application/json\r\nIdempotency-Key: {path}",
                self.token
            );
            let answer = eventually("the cluster answers", || {
                Some(http_request(self.http, &head, &body.to_string())).filter(|it| !it.starts_with("HTTP/1.1 503"))
            });
            assert!(answer.starts_with("HTTP/1.1 201"), "{answer}");
            serde_json::from_str::<Value>(answer.split_once("\r\n\r\n").expect("a body").1).expect("JSON")
        };
        let hold = post(&format!("/showtimes/{showtime}/counter-holds"), json!({"best": {"quantity": 1}}));
        let sale = json!({"holdId": hold["holdId"], "method": "cash", "expectedTotal": hold["total"]});
        let order = post(&format!("/showtimes/{showtime}/counter-sales"), sale);
        assert_eq!(order["state"], "completed", "{order}");
    }

    fn is_at_level(&self, level: Level) -> bool {
        let is_at_level =
            |node: &Node, group| node.state(GroupId(group)).is_some_and(|it| it.progress().level == level);
        (0..=self.groups).all(|group| self.nodes.iter().all(|(node, _)| is_at_level(node, group)))
    }

    fn wait_for_raise(&self) {
        eventually("all groups reach the current level", || self.is_at_level(LEVEL_MAX).then_some(()));
    }
}

/// The current API's response to an organiser.
fn get_json(http: SocketAddr, token: &str, path: &str) -> Value {
    let head = format!("GET /api/v1{path} HTTP/1.1\r\nAuthorization: Bearer {token}");
    eventually("the API answers", || {
        // Retry while the groups elect leaders.
        let answer = http_request(http, &head, "");
        let (_, body) = answer.split_once("\r\n\r\n").filter(|_| answer.starts_with("HTTP/1.1 200"))?;
        Some(serde_json::from_str(body).expect("JSON"))
    })
}

/// The differences between the current and the recorded response. Added fields are ignored.
fn differences(place: &str, then: &Value, today: &Value) -> Vec<String> {
    match (then, today) {
        (Value::Object(then), Value::Object(today)) => {
            let fields = then.iter();
            let compare = |(name, then): (&String, &Value)| {
                differences(&format!("{place}.{name}"), then, today.get(name).unwrap_or(&Value::Null))
            };
            fields.flat_map(compare).collect()
        }
        (Value::Array(then), Value::Array(today)) if then.len() == today.len() => {
            let items = then.iter().zip(today).enumerate();
            items.flat_map(|(index, (then, today))| differences(&format!("{place}.{index}"), then, today)).collect()
        }
        // The address begins with that of the gateway that answered.
        (Value::String(then), Value::String(today))
            if place.ends_with(".guardUrl") && then.rsplit("/guard/").next() == today.rsplit("/guard/").next() =>
        {
            Vec::new()
        }
        // The clock runs while the cluster starts, so admissions leave the last minute.
        (Value::Number(then), Value::Number(today))
            if place.ends_with(".letIn.lastMinute") && today.as_u64() < then.as_u64() =>
        {
            Vec::new()
        }
        _ if then == today => Vec::new(),
        _ => vec![format!("{place} was {then} and is {today}")],
    }
}

/// Replays a group's whole log with the current code, and returns the state digest after each entry.
async fn replay<M: StateMachine>(log: &WalGroup) -> BTreeMap<u64, [u8; 32]> {
    replay_until::<M>(log, Timestamp(u64::MAX)).await.1
}

/// Like [`replay`], but stops before the first batch after `until`, and also returns the state.
async fn replay_until<M: StateMachine>(log: &WalGroup, until: Timestamp) -> (M, BTreeMap<u64, [u8; 32]>) {
    assert_eq!(log.purged(), None, "the log reaches back to the beginning");
    let end = log.last().expect("the group was formed").index + 1;
    let mut machine = M::new(log.id());
    let mut digests = BTreeMap::new();
    while let Some(next) = Some(digests.len() as u64).filter(|next| *next < end) {
        for (position, body) in log.read(next, end, 1 << 20).await.expect("the log can be read") {
            if let EntryBody::Batch(bytes) = body {
                let (at, commands) = Batch::from_bytes(bytes).unpack().expect("a whole batch");
                if at > until {
                    return (machine, digests);
                }
                let decoded = commands.iter().map(|command| codec::decode(command).expect("a command that is known"));
                machine.apply(at, &decoded.collect::<Vec<Envelope<M::Command>>>());
            }
            digests.insert(position.index, machine.digest());
        }
    }
    (machine, digests)
}

/// The output of a `ctl` command, which must succeed.
fn ctl(args: &[&str], path: &Path) -> Value {
    let output = vestibule(&["ctl"]).args(args).arg("--json").arg(path).output().expect("the binary runs");
    assert!(output.status.success(), "{args:?} {}: {output:?}", path.display());
    serde_json::from_slice(&output.stdout).expect("one line of JSON")
}

/// Fails if an answer differs from the recorded one.
fn check_answers(release: Release, world: &ReleasedCluster) {
    let mut wrong = Vec::new();
    for (path, mut then) in release.recorded_responses() {
        // Raising the group's level restarts the measurement of queue speed.
        then.as_object_mut().expect("an object").remove("rateAchieved");
        let mut today = get_json(world.http, &world.token, &path);
        // The sequence number is per group, and the other showtimes of later releases have advanced it.
        if ![FIRST, SECOND].contains(&release)
            && path.ends_with("/seats")
            && today["sequence"].as_u64() > then["sequence"].as_u64()
        {
            today["sequence"] = then["sequence"].clone();
        }
        wrong.extend(differences(&path, &then, &today));
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// Signs in to the recorded account with its password, and finds its order.
fn check_account(recorded: &Value, http: SocketAddr) {
    let head = "POST /api/v1/auth/login HTTP/1.1\r\nContent-Type: application/json";
    let answer = eventually("the cluster answers", || {
        Some(http_request(http, head, &recorded["account"].to_string()))
            .filter(|answer| !answer.starts_with("HTTP/1.1 503"))
    });
    let session: Value = serde_json::from_str(answer.split_once("\r\n\r\n").expect("a body").1).expect("JSON");
    let token = session["accessToken"].as_str().unwrap_or_else(|| panic!("{answer}"));
    assert_eq!(get_json(http, token, "/account/orders")["items"][0]["order"]["orderId"], recorded["accountOrder"]);
}

/// Opens the data, raises all groups to the current level, and replays the log.
fn check_data(release: Release) {
    let root = tempfile::tempdir().expect("a temporary directory");
    let data = release.data(root.path());
    let backup = release.backup(root.path());
    for id in 1..=3 {
        ctl(&["verify-data"], &data.join(format!("node{id}")));
    }
    let backup = ctl(&["verify-backup"], &backup);
    let world = ReleasedCluster::start(&data, Start::at(Timestamp(backup["begunAt"].as_u64().expect("a time"))));
    check_answers(release, &world);
    world.wait_for_raise();
    check_answers(release, &world);
    release.recorded_response("answers").inspect(|recorded| check_account(recorded, world.http));
    check_replay(&world, &backup);
}

/// Replays every node's log, and compares the states with those of the release's backup and of the running nodes.
fn check_replay(world: &ReleasedCluster, backup: &Value) {
    for stored in backup["groups"].as_array().expect("groups") {
        let group = GroupId(serde_json::from_value(stored["group"].clone()).expect("a number"));
        let (last, state) = eventually("all nodes have applied the whole log", || {
            let states = world.nodes.iter().map(|(node, _)| {
                let (applied, state) = node.state(group)?.digest();
                Some((applied?.index, state))
                    .filter(|(applied, _)| Some(*applied) == node.log(group).last().map(|last| last.index))
            });
            let states: Option<BTreeSet<_>> = states.collect();
            states.filter(|states| states.len() == 1)?.pop_first()
        });
        for (node, _) in &world.nodes {
            let log = node.log(group);
            let replayed = world.runtime.block_on(async {
                if group == GroupId::DIRECTORY { replay::<Directory>(&log).await } else { replay::<Shard>(&log).await }
            });
            let backed_up = stored["index"].as_u64().expect("a number");
            assert_eq!(HEXLOWER.encode(&replayed[&backed_up]), stored["digest"], "{group} as it was in the backup");
            assert_eq!(replayed[&last], state, "{group} as the nodes have it");
        }
    }
}

/// Adjusts a recorded response for the expiry of all holds and unpaid orders. Sold seats stay sold.
fn without_holds(then: &Value) -> Value {
    match then {
        Value::Object(fields) => {
            let mut fields: serde_json::Map<String, Value> =
                fields.iter().map(|(name, value)| (name.clone(), without_holds(value))).collect();
            let count = |name: &str| fields.get(name).and_then(Value::as_u64);
            if let (Some(available), Some(held)) = (count("available"), count("held")) {
                fields.insert("available".to_owned(), (available + held).into());
                fields.insert("held".to_owned(), 0.into());
            }
            fields.into()
        }
        Value::Array(items) => items.iter().map(without_holds).collect(),
        Value::String(state) if state == "held" => "available".into(),
        value => value.clone(),
    }
}

/// Restores a new cluster from the release's backup.
fn check_backup(release: Release) {
    let root = tempfile::tempdir().expect("a temporary directory");
    let cluster = Cluster::restore(&release.backup(root.path()), "restored", 1);
    let token = cluster.token();
    let checks = [("/seats", ["counts", "states"]), ("/report", ["captured", "categories"])];
    for (path, then) in release.recorded_responses() {
        let Some((_, parts)) = checks.iter().find(|(ending, _)| path.ends_with(ending)) else { continue };
        let then = without_holds(&then);
        let mut wrong = Vec::new();
        let deadline = Instant::now() + TIMEOUT;
        while Instant::now() < deadline {
            let today = get_json(cluster.http_address(), &token, &path);
            wrong = parts.map(|part| differences(part, &then[part], &today[part])).concat();
            if wrong.is_empty() {
                break;
            }
        }
        assert!(wrong.is_empty(), "{path}: {wrong:#?}");
    }
    release.recorded_response("answers").inspect(|recorded| check_account(recorded, cluster.http_address()));
}

#[test]
fn first_release_data_reads_and_replays_identically() {
    check_data(FIRST);
}

#[test]
fn second_release_data_reads_and_replays_identically() {
    check_data(SECOND);
}

#[test]
fn third_release_data_reads_and_replays_identically() {
    check_data(THIRD);
}

#[test]
fn fourth_release_data_reads_and_replays_identically() {
    check_data(FOURTH);
}

#[test]
fn fifth_release_data_reads_and_replays_identically() {
    check_data(FIFTH);
}

#[test]
fn sixth_release_data_reads_and_replays_identically() {
    check_data(SIXTH);
}

#[test]
fn first_release_backup_can_be_restored() {
    check_backup(FIRST);
}

#[test]
fn second_release_backup_can_be_restored() {
    check_backup(SECOND);
}

#[test]
fn third_release_backup_can_be_restored() {
    check_backup(THIRD);
}

#[test]
fn fourth_release_backup_can_be_restored() {
    check_backup(FOURTH);
}

#[test]
fn fifth_release_backup_can_be_restored() {
    check_backup(FIFTH);
}

#[test]
fn sixth_release_backup_can_be_restored() {
    check_backup(SIXTH);
}
