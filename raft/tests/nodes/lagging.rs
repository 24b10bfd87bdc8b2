//! A follower that was offline catches up from the log, as long as the log still has the entries.

use crate::support::{TIMEOUT, TestCluster, create_organisation, eventually, metric_value};
use futures::FutureExt;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;
use vestibule_cluster::{Cluster, Consistency, GrpcCluster};
use vestibule_engine::{DirectoryQuery, GroupId};
use vestibule_raft::node::Node;
use vestibule_raft::seams::TcpConnector;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_follower_catches_up_from_entries_that_are_on_disk_only() {
    // Almost nothing stays in memory, and nothing is purged.
    let mut world = TestCluster::with_config(3, |config| {
        config.wal.resident_bytes_max = 1;
        config.snapshot_entries = 1_000_000;
    })
    .await;
    let cluster = world.client_with_all_seeds();
    assert!(create_organisation(&*cluster, 1).await.result.is_ok());
    let leader = world.leader(GroupId::DIRECTORY).await;
    let away = (1..=3).find(|id| *id != leader).expect("there is another node");
    world.stop(away).await;
    for request in 2..400 {
        assert!(create_organisation(&*cluster, request).await.result.is_ok());
    }
    world.restart(away).await;
    let state = |id: u64| world.nodes[&id].node.state(GroupId::DIRECTORY);
    eventually("the directory states match", || async {
        (state(away)?.digest() == state(leader)?.digest()).then_some(())
    })
    .await;
    assert!(state(away).expect("the node hosts the directory").progress().next_index > 400);
    let node = &world.nodes[&away].node;
    assert_eq!(metric_value(node, "vestibule_node_snapshot_receive_seconds_count"), 0, "no snapshot was needed");
    assert!(metric_value(node, "vestibule_node_apply_seconds_count") > 0, "the follower applied the entries itself");
    world.stop_all().await;
}

/// Regression test for simulator seed 412.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn replica_reads_are_not_older_than_leader_reads() {
    let world = TestCluster::with_nodes(3).await;
    let writer = world.client_with_all_seeds();
    assert!(create_organisation(&*writer, 1).await.result.is_ok());
    let leader = world.leader(GroupId::DIRECTORY).await;
    let late = (1..=3).find(|id| *id != leader).expect("there is another node");
    // The client queries the slow replica first.
    let addresses = [late, leader].map(|id| world.addresses[&id].clone()).into();
    let reader: Arc<dyn Cluster> = GrpcCluster::new(addresses, Arc::new(TcpConnector));
    let query = DirectoryQuery::Groups;
    let ask = async |consistency| {
        let asked = reader.query(GroupId::DIRECTORY, &query, consistency, TIMEOUT).await;
        asked.expect("the query is answered").1.index
    };
    ask(Consistency::AppliedMin(0)).await;
    world.delays[&late].store(1_500, Ordering::SeqCst);
    let requests = AtomicU64::new(2);
    eventually("a query is answered while the follower lags", || async {
        let request = requests.fetch_add(1, Ordering::SeqCst);
        assert!(create_organisation(&*writer, request.into()).await.result.is_ok());
        let now = ask(Consistency::Linearizable).await;
        let was_late = world.nodes[&late].node.state(GroupId::DIRECTORY)?.progress().next_index <= now;
        let then = ask(Consistency::AppliedMin(0)).await;
        assert!(then >= now, "entry {then}, after an answer of entry {now}");
        was_late.then_some(())
    })
    .await;
    world.delays[&late].store(0, Ordering::SeqCst);
    world.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn leaderless_replica_stops_serving_reads() {
    let mut world = TestCluster::with_nodes(3).await;
    let cluster = world.client_with_all_seeds();
    assert!(create_organisation(&*cluster, 1).await.result.is_ok());
    let reader: Arc<dyn Cluster> = GrpcCluster::new([world.addresses[&1].clone()].into(), Arc::new(TcpConnector));
    let request = async || {
        let anywhere = Consistency::AppliedMin(0);
        reader.query(GroupId::DIRECTORY, &DirectoryQuery::Groups, anywhere, Duration::from_secs(1)).await
    };
    eventually("the node answers", || async { request().await.ok().map(drop) }).await;
    world.stop(2).await;
    world.stop(3).await;
    assert!(request().await.is_ok(), "the node still answers just after losing quorum");
    eventually("the node stops answering", || async { request().await.err().map(drop) }).await;
    world.restart(2).await;
    eventually("the node answers again", || async { request().await.ok().map(drop) }).await;
    world.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: just long"]
async fn long_a_replica_that_catches_up_is_neither_read_from_nor_ready() {
    let mut world = TestCluster::with_config(3, |config| config.snapshot_entries = 1_000_000).await;
    let cluster = world.client_with_all_seeds();
    assert!(create_organisation(&*cluster, 1).await.result.is_ok());
    let leader = world.leader(GroupId::DIRECTORY).await;
    let away = (1..=3).find(|id| *id != leader).expect("there is another node");
    world.stop(away).await;
    for request in 2..600 {
        assert!(create_organisation(&*cluster, request).await.result.is_ok());
    }
    let next = |id: u64| world.nodes[&id].node.state(GroupId::DIRECTORY).map_or(0, |state| state.progress().next_index);
    let agreed = next(leader);
    // The replica has leader contact at once, but gets the entries much later.
    world.delays[&away].store(1_000, Ordering::SeqCst);
    world.restart(away).await;
    let next = |id: u64| world.nodes[&id].node.state(GroupId::DIRECTORY).map_or(0, |state| state.progress().next_index);
    let reader: Arc<dyn Cluster> = GrpcCluster::new([world.addresses[&away].clone()].into(), Arc::new(TcpConnector));
    let anywhere = Consistency::AppliedMin(0);
    eventually("the node answers and is ready", || async {
        let reason = world.nodes[&away].node.metrics().not_ready();
        assert!(reason.is_some() || next(away) >= agreed, "the node is ready with {} of {agreed} entries", next(away));
        let timeout = Duration::from_millis(200);
        let answer = reader.query(GroupId::DIRECTORY, &DirectoryQuery::Groups, anywhere, timeout).await;
        let answered = answer.ok().map(|answer| answer.1.index + 1);
        assert!(answered.is_none_or(|next| next >= agreed), "{answered:?} of {agreed} entries are served");
        (answered.is_some() && reason.is_none()).then_some(())
    })
    .await;
    world.delays[&away].store(0, Ordering::SeqCst);
    world.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn follower_with_full_disk_installs_snapshot_later() {
    let mut world = TestCluster::with_nodes(3).await;
    let cluster = world.client_with_all_seeds();
    assert!(create_organisation(&*cluster, 1).await.result.is_ok());
    let leader = world.leader(GroupId::DIRECTORY).await;
    let away = (1..=3).find(|id| *id != leader).expect("there is another node");
    let failed = "vestibule_node_snapshots_failed_total";
    let mut requests = 2..;
    // A snapshot that arrives before the group is attached to the checkpoints is accepted without looking at the disk.
    for round in 0.. {
        assert!(round < 10, "the snapshot always arrives before the disk check");
        world.stop(away).await;
        let applied = |node: &Node| node.state(GroupId::DIRECTORY).map_or(0, |state| state.progress().next_index);
        let left_at = applied(&world.nodes[&leader].node);
        // Write until the entries that the follower lacks are purged.
        for request in requests.by_ref().take(300) {
            assert!(create_organisation(&*cluster, request).await.result.is_ok());
        }
        eventually("the entries are purged", || async {
            let overview = world.admin().quick_overview().await;
            overview.led().remove(&GroupId::DIRECTORY)?.filter(|led| led.status.purged_index > left_at).map(drop)
        })
        .await;
        world.free_space[&away].store(0, Ordering::SeqCst);
        world.restart(away).await;
        let was_refused = eventually("the snapshot is repeatedly refused for lack of space", || async {
            let node = &world.nodes[&away].node;
            // The follower has no space for the entries after the snapshot either, so it may stay behind the leader.
            let has_it = applied(node) > left_at;
            (metric_value(node, failed) > 3).then_some(true).or(has_it.then_some(false))
        })
        .await;
        if was_refused {
            break;
        }
        world.free_space[&away].store(u64::MAX, Ordering::SeqCst);
    }
    let node = &world.nodes[&away].node;
    assert_eq!(node.failed().now_or_never(), None, "the node keeps running");
    assert!(metric_value(node, failed) < 200, "snapshot retries back off");

    world.free_space[&away].store(u64::MAX, Ordering::SeqCst);
    let state = |id: u64| world.nodes[&id].node.state(GroupId::DIRECTORY);
    eventually("the directory states match", || async {
        (state(away)?.digest() == state(leader)?.digest()).then_some(())
    })
    .await;
    world.stop_all().await;
}
