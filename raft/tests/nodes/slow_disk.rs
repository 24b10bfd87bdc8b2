//! A node with a slow disk does not slow down the others.

use crate::support::{TestCluster, create_organisation, eventually};
use futures::FutureExt;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::{Duration, Instant};
use vestibule_cluster::Cluster;
use vestibule_engine::GroupId;
use vestibule_raft::node::Node;

/// The number of commits in a measurement.
const COMMITS: u128 = 21;
/// The time of a sync on a slow disk: longer than the leader waits for the answer to an append.
const SLOW: Duration = Duration::from_millis(300);

/// The maximum number of measurement attempts. On a busy machine, a leader change may invalidate a measurement.
const ATTEMPTS: u128 = 4;

/// The number of concurrent clients in a steady load. With one, the log would be idle between two commits.
const CLIENTS: u128 = 8;
/// The maximum log length under steady load: a few snapshot intervals.
const LOG_ENTRIES_MAX: u64 = 1_000;

/// The median time of commits, made one after the other.
async fn median_commit_latency(cluster: &dyn Cluster, first: u128) -> Duration {
    let mut times = Vec::new();
    for request in first..first + COMMITS {
        let began = Instant::now();
        assert!(create_organisation(cluster, request).await.result.is_ok());
        times.push(began.elapsed());
    }
    times.sort();
    times[times.len() / 2]
}

/// Waits until a node has applied as much of the directory as another one.
async fn wait_until_caught_up(world: &TestCluster, node: u64, with: u64) {
    let next = |id: u64| world.nodes[&id].node.state(GroupId::DIRECTORY).map(|state| state.progress().next_index);
    let target = next(with);
    eventually("the node catches up", || async { (next(node) >= target).then_some(()) }).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: just long"]
async fn long_a_slow_disk_on_one_follower_does_not_slow_commits() {
    let world = TestCluster::with_nodes(3).await;
    let cluster = world.client_with_all_seeds();
    assert!(create_organisation(&*cluster, 0).await.result.is_ok());
    let slow_down = |node: u64, by: Duration| {
        world.delays[&node].store(u64::try_from(by.as_millis()).expect("the delay fits in u64"), Ordering::SeqCst);
    };

    let usual = median_commit_latency(&*cluster, 1_000).await;
    let mut undisturbed = None;
    for attempt in 1..=ATTEMPTS {
        let leader = world.leader(GroupId::DIRECTORY).await;
        let followers: Vec<u64> = world.nodes.keys().copied().filter(|id| *id != leader).collect();
        slow_down(followers[0], SLOW);
        let with_one = median_commit_latency(&*cluster, 10_000 * attempt).await;
        if world.leader(GroupId::DIRECTORY).await == leader {
            undisturbed = Some((leader, followers, with_one));
            break;
        }
        slow_down(followers[0], Duration::ZERO);
    }
    let (leader, followers, with_one) = undisturbed.expect("the slow node disturbed the others every time");
    let slow = followers[0];
    let other = followers[1];
    // The slow node still catches up in the end.
    wait_until_caught_up(&world, slow, leader).await;
    // To prove that the delay works: with two slow followers there is no fast majority.
    slow_down(other, SLOW);
    let with_two = median_commit_latency(&*cluster, 3_000).await;
    eprintln!("median commit: {usual:?}, with a slow follower {with_one:?}, with two {with_two:?}");
    assert!(with_one < usual + SLOW / 3, "{with_one:?} with one slow follower, {usual:?} without");
    assert!(with_two >= SLOW, "{with_two:?} with two slow followers");

    followers.iter().for_each(|node| slow_down(*node, Duration::ZERO));
    wait_until_caught_up(&world, slow, leader).await;
    world.stop_all().await;
}

/// The value of a metric of the directory on a node.
fn directory_metric(node: &Node, name: &str) -> u64 {
    let text = node.metrics().render();
    let name = format!("vestibule_node_group_{name}{{group=\"0\"}} ");
    text.lines().find_map(|line| line.strip_prefix(&name)?.parse().ok()).unwrap_or(0)
}

/// Sends commands all the time, until told to stop.
fn start_load(world: &TestCluster, first: u128) -> (Arc<AtomicBool>, Vec<tokio::task::JoinHandle<()>>) {
    let is_over = Arc::<AtomicBool>::default();
    let askers = (0..CLIENTS).map(|asker| {
        let cluster = world.client_with_all_seeds();
        let is_over = is_over.clone();
        tokio::spawn(async move {
            let mut request = first + asker;
            while !is_over.load(Ordering::Relaxed) {
                assert!(create_organisation(&*cluster, request).await.result.is_ok());
                request += CLIENTS;
            }
        })
    });
    let askers = askers.collect();
    (is_over, askers)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: just long"]
async fn long_a_slow_disk_under_steady_load_starves_no_checkpoint() {
    const SLOWER: Duration = Duration::from_millis(100);
    const ROUNDS: u64 = 4;
    let world = TestCluster::with_nodes(3).await;
    assert!(create_organisation(&*world.client_with_all_seeds(), 0).await.result.is_ok());
    let leader = world.leader(GroupId::DIRECTORY).await;
    let follower = world.nodes.keys().copied().find(|id| *id != leader).expect("there is another node");
    for (turn, slow) in [follower, leader].into_iter().enumerate() {
        let node = &world.nodes[&slow].node;
        world.delays[&slow].store(u64::try_from(SLOWER.as_millis()).expect("the delay fits in u64"), Ordering::SeqCst);
        let (is_over, askers) = start_load(&world, 1_000_000 * (turn as u128 + 1));
        let saved =
            || (directory_metric(node, "applied_index") + 1).saturating_sub(directory_metric(node, "checkpoint_lag"));
        let longest_log = AtomicU64::new(0);
        for round in 0..ROUNDS {
            // Advance by more than one snapshot interval.
            let target = directory_metric(node, "applied_index") + 100;
            eventually("what was applied is saved under load", || async {
                longest_log.fetch_max(directory_metric(node, "log_entries"), Ordering::Relaxed);
                assert_eq!(node.failed().now_or_never(), None, "round {round}: the node goes on");
                (saved() > target).then_some(())
            })
            .await;
        }
        is_over.store(true, Ordering::Relaxed);
        for asker in askers {
            asker.await.expect("the client task succeeds");
        }
        world.delays[&slow].store(0, Ordering::SeqCst);
        let longest_log = longest_log.into_inner();
        eprintln!("{}: the log had at most {longest_log} entries", ["follower", "leader"][turn]);
        assert!(longest_log < LOG_ENTRIES_MAX, "{longest_log} entries: nothing was purged");
        wait_until_caught_up(&world, follower, leader).await;
    }
    world.stop_all().await;
}

/// openraft does not purge in-flight entries, so a slow but responsive member could prevent purging indefinitely.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: just long"]
async fn long_the_leaders_log_does_not_grow_for_a_follower_that_cannot_keep_up() {
    const SEGMENT_LEN: u64 = 16 << 10;
    /// How many segments a follower may be behind before it gets a snapshot instead.
    const SEGMENTS_MAX: u64 = 16;
    let world = TestCluster::with_config(3, |config| {
        // With slow syncs of one kilobyte each, the follower writes less than it is sent.
        config.wal.segment_len = SEGMENT_LEN;
        config.wal.frame_bytes_max = 1 << 10;
        config.segments_max = 1;
    })
    .await;
    assert!(create_organisation(&*world.client_with_all_seeds(), 0).await.result.is_ok());
    let leader = world.leader(GroupId::DIRECTORY).await;
    let follower = world.nodes.keys().copied().find(|id| *id != leader).expect("there is another node");
    world.delays[&follower].store(400, Ordering::SeqCst);
    let node = &world.nodes[&leader].node;
    let begun = node.wal_stats().segments;
    let (is_over, askers) = start_load(&world, 1_000_000);
    let most = AtomicU64::new(0);
    // On a busy machine, so little may be written that the follower never falls that far behind. Then the log was
    // always short.
    eventually("the log is short, though far more was written and the follower is slow", || async {
        let text = node.metrics().render();
        let segments = text.lines().find_map(|line| line.strip_prefix("vestibule_node_log_segments ")?.parse().ok());
        let segments: u64 = segments.expect("the segment count is reported");
        most.fetch_max(segments, Ordering::Relaxed);
        let written = node.wal_stats().segments - begun;
        (written > 2 * SEGMENTS_MAX && segments < SEGMENTS_MAX).then_some(())
    })
    .await;
    is_over.store(true, Ordering::Relaxed);
    for asker in askers {
        asker.await.expect("the client task succeeds");
    }
    eprintln!("the leader's log had at most {} segments", most.into_inner());
    world.delays[&follower].store(0, Ordering::SeqCst);
    wait_until_caught_up(&world, follower, leader).await;
    world.stop_all().await;
}
