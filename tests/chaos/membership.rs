//! Nodes are added and removed during a load test.

use crate::support::{Cluster, Origin, Process, clean_report, eventually};
use crate::{group_of, run_serially};
use serde_json::Value;
use std::time::Instant;

/// Starts a long-running load test.
fn rush(cluster: &Cluster, seed: &str) -> Process {
    let token = cluster.token();
    let showtime = cluster.sell(&token, &["--rate-per-minute", "600", "--hold-seconds", "5"]);
    let rush = cluster.start_rush(&showtime, "300", &["--concurrency", "60", "--seed", seed]);
    let before = cluster.applied(group_of(&showtime));
    eventually("the rush is under way", || (cluster.applied(group_of(&showtime)) > before + 40).then_some(()));
    rush
}

/// Runs an operator command and returns its result.
pub(crate) fn run_ctl(cluster: &Cluster, args: &[&str]) -> Value {
    let output = cluster.ctl(args).args(["--timeout-seconds", "100", "--json"]).output().expect("the binary runs");
    assert!(output.status.success(), "{args:?}: {}", String::from_utf8_lossy(&output.stderr));
    serde_json::from_slice(&output.stdout).expect("one line of JSON")
}

/// The number of groups in which a node is a voter, according to their leaders.
pub(crate) fn voter_group_count(cluster: &Cluster, id: usize) -> usize {
    let status = cluster.status();
    let all = status.iter().flat_map(|node| {
        let groups = node["groups"].as_array().cloned().unwrap_or_default();
        groups.into_iter().filter(|group| group["leader"] == node["node"])
    });
    all.filter(|group| group["voters"].as_array().is_some_and(|voters| voters.contains(&id.into()))).count()
}

/// Checks a node after a rebalance. A share is a weight, so one busy shard can be all of it.
pub(crate) fn assert_has_share(cluster: &Cluster, id: usize) {
    assert!(voter_group_count(cluster, id) > 0, "node {id} has no group: {}", cluster.try_ctl(&["status"]).1);
}

/// Removes a node during a sale. Its process exits by itself.
pub(crate) fn remove(cluster: &mut Cluster, id: usize) {
    let removed = run_ctl(cluster, &["remove-node", &id.to_string()]);
    assert_eq!(removed["state"], "removed", "{removed}");
    assert_eq!(cluster.wait_for_node_exit(id).code(), Some(3), "a removed node says that it cannot go on");
    assert_eq!(voter_group_count(cluster, id), 0);
}

#[test]
fn nodes_join_and_leave_under_load() {
    let _turn = run_serially();
    let mut cluster = Cluster::start(3, 2);
    let mut rush = rush(&cluster, "61");
    let began = Instant::now();
    let id = cluster.start_another(Origin::Joins);
    eventually("the node is known", || cluster.status().iter().any(|node| node["node"] == id).then_some(()));
    let moved = run_ctl(&cluster, &["rebalance"]);
    assert!(!moved["placements"].as_array().expect("placements").is_empty());
    assert_has_share(&cluster, id);
    eprintln!("after {:?} node {id} has its share", began.elapsed());
    remove(&mut cluster, 1);
    eprintln!("after {:?} node 1 is gone", began.elapsed());
    assert!(rush.is_running(), "the rush was over before the node was gone");
    clean_report(rush.finish());
}

#[test]
fn waiting_node_is_added_and_another_removed_under_load() {
    let _turn = run_serially();
    let mut cluster = Cluster::start(3, 2);
    let mut rush = rush(&cluster, "62");
    let began = Instant::now();
    let id = cluster.start_another(Origin::Waits);
    let address = cluster.node_address(id);
    let added = run_ctl(&cluster, &["add-node", &id.to_string(), &address, "--rebalance"]);
    assert_eq!((&added["state"], &added["address"]), (&"active".into(), &address.into()), "{added}");
    assert_has_share(&cluster, id);
    eprintln!("after {:?} node {id} has its share", began.elapsed());
    remove(&mut cluster, 2);
    eprintln!("after {:?} node 2 is gone", began.elapsed());
    assert!(rush.is_running(), "the rush was over before the node was gone");
    clean_report(rush.finish());
}

#[test]
fn dead_node_is_replaced_without_any_command() {
    let _turn = run_serially();
    let mut cluster = Cluster::start_named(5, &["--replace-dead-after", "3"]);
    cluster.expect_ctl(&["init"]);
    let mut rush = rush(&cluster, "64");
    let dead = cluster.leader(0);
    cluster.kill_node(dead);
    assert!(rush.is_running(), "the rush was over before the node died");
    eventually("every group has three live replicas again", || {
        let overview = cluster.overview();
        let reports = overview["reports"].as_array()?.iter();
        let led = reports
            .flat_map(|node| node["groups"].as_array().into_iter().flatten().filter(|it| it["leader"] == node["node"]));
        let is_whole =
            |group: &&Value| group["voters"].as_array().is_some_and(|it| it.len() == 3 && !it.contains(&dead.into()));
        (led.filter(is_whole).count() as u64 == crate::support::GROUPS + 1).then_some(())
    });
    clean_report(rush.finish());
    let (is_healthy, says) = cluster.try_ctl(&["status"]);
    assert!(
        !is_healthy && says.contains(&format!("ctl remove-node {dead}")) && !says.contains("under-replicated"),
        "{says}"
    );

    cluster.start_node(dead);
    eventually("the node has its share again", || (voter_group_count(&cluster, dead) >= 2).then_some(()));
}
