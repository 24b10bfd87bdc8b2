//! Upgrades to the binary under test: rolling ones from the last release during a sale, and one with a stop.

use crate::buyers::Crowd;
use crate::support::{
    Cluster, GROUPS, Origin, PROGRAM, clean_report, eventually, group_of, released, repetitions, run_serially,
};
use data_encoding::HEXLOWER;
use serde_json::Value;
use std::collections::BTreeMap;
use std::path::Path;
use std::time::{Duration, Instant};
use vestibule_engine::{GroupId, LEVEL_MAX};
use vestibule_raft::checkpoint::Checkpoints;
use vestibule_raft::data::DataDir;
use vestibule_raft::seams::{Spawner, SystemIds, ThreadSpawner};
use vestibule_raft::state::GroupState;

/// The longest time for which a buyer may get only refusals. Failover takes under a second: 350 ms to detect the
/// failure, plus an election. The rest allows for CPU contention and for the client's retry backoff of up to 2 s.
const REFUSED_MAX: Duration = Duration::from_secs(5);

/// One of the cluster's processes, by its number.
#[derive(Debug, Clone, Copy)]
enum ClusterProcess {
    Node(usize),
    Gateway(usize),
}

#[test]
fn rolling_upgrade_from_the_last_release() {
    let _turn = run_serially();
    let root = tempfile::tempdir().expect("a temporary directory");
    let Some(program) = released::LAST.program(root.path()) else { return };
    // Across the rounds, each node is upgraded first once and last once. The last node is the only one on the old
    // version. Gateways follow the nodes, as the manual says.
    for round in 0..repetitions(1, 3) {
        let node = |number: usize| ClusterProcess::Node((number + round) % 3 + 1);
        replace_all(&program, &[node(2), node(0), node(1), ClusterProcess::Gateway(1), ClusterProcess::Gateway(2)]);
    }
}

#[test]
fn held_upgrade_can_be_rolled_back_until_it_is_finalised() {
    let _turn = run_serially();
    let root = tempfile::tempdir().expect("a temporary directory");
    let Some(old) = released::LAST.program(root.path()) else { return };
    let mut cluster = Cluster::start_version(&old, 3, 0, &[]);
    wait_for_level(&cluster);
    cluster.token();
    let restart = |cluster: &mut Cluster, id, program: &Path, args: &[&str]| {
        cluster.stop_node(id);
        cluster.use_program(program);
        cluster.start_node_with(id, args);
        cluster.wait_until_caught_up(id);
    };
    let new = Path::new(PROGRAM);
    let hold = ["--hold-cluster-version"];
    cluster.log_nodes("warn");
    (1..=3).for_each(|id| restart(&mut cluster, id, new, &hold));
    eventually("only the hold delays the upgrade", || {
        let overview = cluster.overview();
        let [only] = &overview["outdated"].as_array()?[..] else { return None };
        only.as_str()?.contains("finalize-upgrade").then_some(())
    });

    restart(&mut cluster, 2, &old, &hold);
    let (is_success, says) = cluster.try_ctl(&["finalize-upgrade", "--no-wait"]);
    assert!(!is_success && says.contains("node 2 runs an older version"), "{says}");
    restart(&mut cluster, 2, new, &hold);
    assert!(cluster.expect_ctl(&["finalize-upgrade"]).contains(&format!("The cluster version is {LEVEL_MAX}.")));

    // Both sides name an old process that is refused.
    let output = cluster.ctl_of(&old, &["status"]).output().expect("the program runs");
    let says = String::from_utf8_lossy(&output.stdout);
    assert!(says.contains(&format!("this client supports only up to {}", LEVEL_MAX - 1)), "{says}");
    assert!(cluster.try_ctl(&["status"]).1.contains("a process at 127.0.0.1 is refused"));
    let log = std::fs::read_to_string(cluster.node_log(1)).expect("the node's log");
    assert!(log.contains("refusing a process of an older release"), "{log}");
}

#[test]
fn older_cluster_survives_a_new_node_and_is_upgraded_with_a_stop() {
    let _turn = run_serially();
    let root = tempfile::tempdir().expect("a temporary directory");
    let Some(old) = released::FIFTH.program(root.path()) else { return };
    let mut cluster = Cluster::start_version(&old, 3, 1, &[]);
    wait_for_level(&cluster);
    let token = cluster.token();
    let showtime = cluster.sell_arena(&token, 8_000);
    let crowd = Crowd::start(&cluster, &showtime);
    crowd.wait_for_responses(20);

    cluster.stop_node(1);
    cluster.use_program(Path::new(PROGRAM));
    let says = cluster.start_expecting_failure(1);
    assert!(says.contains("stop every node, gateway and relay"), "{says}");
    cluster.use_program(&old);
    cluster.start_node(1);
    cluster.wait_until_caught_up(1);
    crowd.wait_for_responses(20);

    // Neither a hold nor a node that stays dead delays the sale.
    cluster.kill_gateways();
    (1..=3).for_each(|id| cluster.kill_node(id));
    cluster.use_program(Path::new(PROGRAM));
    (1..=2).for_each(|id| cluster.start_node_with(id, &["--hold-cluster-version"]));
    cluster.start_gateways();
    crowd.wait_for_responses(20);
    cluster.start_node(3);
    cluster.wait_until_caught_up(3);
    crowd.finish().check(&cluster);
}

#[test]
fn checkpoints_transfer_between_versions_in_both_directions() {
    let _turn = run_serially();
    let root = tempfile::tempdir().expect("a temporary directory");
    let Some(program) = released::LAST.program(root.path()) else { return };
    let mut cluster = Cluster::start_version(&program, 3, 1, &["--segment-mib", "1", "--ballast-mib", "1"]);
    let token = cluster.token();
    eventually("the log no longer has everything", || {
        cluster.sell_arena(&token, 8_000);
        (1..=3).all(|id| directory_stat(&cluster, id, "purgedIndex") > 0).then_some(())
    });
    // A node that joins gets the directory from its leader.
    cluster.use_program(Path::new(PROGRAM));
    add_node_from_checkpoint(&mut cluster);
    cluster.stop_node(1);
    cluster.start_node(1);
    cluster.wait_until_caught_up(1);
    transfer_leadership(&cluster, 1, "g0");
    cluster.use_program(&program);
    add_node_from_checkpoint(&mut cluster);
}

/// Adds a node, and checks that it catches up from a checkpoint.
fn add_node_from_checkpoint(cluster: &mut Cluster) {
    let target = cluster.applied(0);
    let id = cluster.start_another(Origin::Joins);
    eventually("the node has the directory", || (directory_stat(cluster, id, "appliedIndex") >= target).then_some(()));
    assert!(directory_stat(cluster, id, "purgedIndex") > 0, "node {id} was sent the log");
}

/// Reads a statistic of the directory group on a node.
fn directory_stat(cluster: &Cluster, id: usize, name: &str) -> u64 {
    let status = cluster.status();
    let groups = status.iter().filter(|node| node["node"] == id).filter_map(|node| node["groups"].as_array());
    groups.flatten().find(|group| group["group"] == 0).and_then(|group| group[name].as_u64()).unwrap_or(0)
}

fn replace_all(released: &Path, order: &[ClusterProcess]) {
    let new = Path::new(PROGRAM);
    let mut cluster = Cluster::start_version(released, 3, 2, &[]);
    let token = cluster.token();
    let showtime = cluster.sell_arena(&token, repetitions(8_000, 30_000));
    let crowd = Crowd::start(&cluster, &showtime);
    // Other buyers use a showtime with a queue.
    let with_queue = cluster.sell(&token, &["--hold-seconds", "5"]);
    never_expire(&cluster, &token, &with_queue);
    let start_rush = |cluster: &Cluster, seed: usize| {
        cluster.start_rush(&with_queue, "80", &["--concurrency", "40", "--seed", &seed.to_string()])
    };
    let mut rush = start_rush(&cluster, 0);
    crowd.wait_for_responses(20);

    cluster.use_program(new);
    let began = Instant::now();
    for (seed, part) in (1..).zip(order) {
        if !rush.is_running() {
            clean_report(std::mem::replace(&mut rush, start_rush(&cluster, seed)).finish());
        }
        match *part {
            ClusterProcess::Gateway(number) => cluster.restart_gateway(number),
            ClusterProcess::Node(id) => {
                cluster.stop_node(id);
                cluster.start_node(id);
                cluster.wait_until_caught_up(id);
            }
        }
        // Once every process is new, the level rises, and the old version is refused.
        for program in [released, new].into_iter().skip(usize::from(seed == order.len())) {
            eventually("all nodes answer to both versions", || all_nodes_report(&cluster, program).then_some(()));
        }
        // Rotate the leadership, so that each version leads followers of the other version.
        for leader in 1..=3 {
            for showtime in [&showtime, &with_queue] {
                transfer_leadership(&cluster, leader, &format!("g{}", group_of(showtime)));
            }
            crowd.wait_for_responses(repetitions(10, 100));
        }
        eprintln!("{part:?} is new after {:?}", began.elapsed());
    }
    wait_for_level(&cluster);
    // Tokens issued by the old version survive key rotation. Rotating also creates the operator key, which the nodes
    // might otherwise create while they are being stopped one by one.
    eventually("the keys are rotated", || cluster.ctl(&["rotate-keys"]).output().ok()?.status.success().then_some(()));
    crowd.wait_for_responses(20);

    clean_report(rush.finish());
    let books = crowd.finish();
    books.check(&cluster);
    let longest = books.longest_wait();
    assert!(longest < REFUSED_MAX, "a buyer was refused for {longest:?}");

    // With no work left, all nodes must stop in the same state, whichever version applied the log. Kill the gateways
    // first, or they would keep reporting presence.
    cluster.kill_gateways();
    let first = eventually("all nodes stop in the same state", || stop_and_compare(&mut cluster));

    // The old binary reports that it cannot read this data, and changes nothing.
    cluster.use_program(released);
    let says = cluster.start_expecting_failure(1);
    assert!(says.contains(&format!("vestibule-data {}", LEVEL_MAX + 1)), "{says}");
    assert!(state_digests(&cluster.node_data(1), 1) == first);
}

/// Stops the nodes, and returns the first one's state if all are equal. An abandoned hold may expire between two stops, so
/// nodes that differ at different log positions start again.
fn stop_and_compare(cluster: &mut Cluster) -> Option<BTreeMap<u64, StoredState>> {
    (1..=3).for_each(|id| cluster.wait_until_caught_up(id));
    (1..=3).for_each(|id| cluster.stop_node(id));
    let [first, second, third] = [1, 2, 3].map(|id| state_digests(&cluster.node_data(id), id));
    let mut are_equal = true;
    for (left, right) in [(&first, &second), (&second, &third), (&first, &third)] {
        for (one, other) in left.values().zip(right.values()).filter(|(one, other)| one.digest != other.digest) {
            assert!(one.index != other.index, "the replicas differ: {first:#?} {second:#?} {third:#?}");
            are_equal = false;
        }
    }
    if are_equal {
        return Some(first);
    }
    eprintln!("the nodes stopped at different positions: {first:?} {second:?} {third:?}");
    (1..=3).for_each(|id| cluster.start_node(id));
    None
}

/// Sets a sale's timeouts to a day, so that nothing expires after the last request.
fn never_expire(cluster: &Cluster, token: &str, showtime: &str) {
    let body = r#"{"admission": {"claimSeconds": 86400, "sessionSeconds": 86400}}"#;
    let answer = cluster.patch_sale(token, showtime, body);
    assert!(answer.starts_with("HTTP/1.1 200"), "{answer}");
}

/// Transfers the leadership of a group to a node.
fn transfer_leadership(cluster: &Cluster, id: usize, group: &str) {
    eventually("the node leads", || {
        // Another election may have happened in the meantime.
        let output = cluster.ctl(&["transfer", group, &id.to_string()]).output().expect("the binary runs");
        output.status.success().then_some(())
    });
}

/// Waits until all groups are at the highest level that every node supports.
fn wait_for_level(cluster: &Cluster) {
    let level = |of: &Value, name: &str| of[name].as_u64().unwrap_or(1);
    eventually("every group is on the highest level", || {
        let status = cluster.status();
        let highest = status.iter().map(|node| level(node, "levelMax")).min()?;
        let mut groups = status.iter().flat_map(|node| node["groups"].as_array().into_iter().flatten());
        groups.all(|group| level(group, "level") == highest).then_some(())
    });
}

/// Whether this binary's `ctl status` gets a report from every node, with a leader for every group.
fn all_nodes_report(cluster: &Cluster, program: &Path) -> bool {
    let output = cluster.ctl_of(program, &["status", "--json"]).output().expect("the program runs");
    let overview: Value = serde_json::from_slice(&output.stdout).expect("JSON");
    let reports = overview["reports"].as_array().expect("the overview has a list of reports");
    let is_led =
        |node: &Value| node["groups"].as_array().is_some_and(|groups| groups.iter().all(|group| group["leader"] != 0));
    reports.len() == 3 && reports.iter().all(is_led)
}

#[derive(Debug, PartialEq)]
struct StoredState {
    index: Option<u64>,
    digest: String,
}

/// The digest of each group's state, as a stopped node has it on disk.
fn state_digests(data: &Path, id: usize) -> BTreeMap<u64, StoredState> {
    let data = DataDir::open(data, "vestibule", id as u64, &SystemIds).expect("the node's data");
    let store = data.checkpoint_store().expect("sled opens");
    let (checkpoints, task) = Checkpoints::new(store, data.owner(), Duration::from_secs(1));
    ThreadSpawner.spawn_blocking_task("checkpointer", Box::pin(task)).expect("a thread");
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    let digest = |group: u64| {
        let group = GroupId(group.try_into().expect("the group number fits in a group id"));
        let state = runtime.block_on(GroupState::open(group, &checkpoints)).expect("a good checkpoint");
        let (last, digest) = state.digest();
        StoredState { index: last.map(|it| it.index), digest: HEXLOWER.encode(&digest) }
    };
    (0..=GROUPS).map(|group| (group, digest(group))).collect()
}
