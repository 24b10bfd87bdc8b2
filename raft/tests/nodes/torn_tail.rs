//! A log's last frame is torn or corrupt. The node truncates it, and stays out of elections until it has recovered any
//! vote or entries that the frame held.

use crate::support::{TestCluster, create_organisation, eventually};
use std::path::{Path, PathBuf};
use std::time::Duration;
use vestibule_engine::GroupId;

/// The offset of the first frame in a segment, and the bytes that every frame starts with.
const FRAMES_START: usize = 4096;
const FRAME_MAGIC: [u8; 4] = 0x4c57_5356_u32.to_le_bytes();

/// Damages the last frame of a log.
fn corrupt_last_frame(directory: &Path) {
    let segments = std::fs::read_dir(directory.join("wal"))
        .expect("the directory can be listed")
        .map(|entry| entry.expect("a file").path());
    let newest = segments.filter(|path| path.extension().is_some_and(|extension| extension == "wal")).max();
    let newest: PathBuf = newest.expect("there is a segment");
    let mut bytes = std::fs::read(&newest).expect("the file can be read");
    let mut starts = (FRAMES_START..bytes.len() - 4).step_by(8);
    let last = starts.rfind(|at| bytes[*at..].starts_with(&FRAME_MAGIC)).expect("there is a frame");
    bytes[last + 40] ^= 1;
    std::fs::write(newest, bytes).expect("the file can be written");
}

/// Stops nodes as a power failure does, and damages the last frame of each.
async fn crash_with_torn_tail(world: &mut TestCluster, nodes: &[u64]) {
    world.cut_power(nodes).await;
    nodes.iter().for_each(|id| corrupt_last_frame(&world.directory_of(*id)));
}

fn applied_next_index(world: &TestCluster, id: u64) -> Option<u64> {
    Some(world.nodes[&id].node.state(GroupId::DIRECTORY)?.progress().next_index)
}

/// A cluster that has applied some commands and writes nothing any more.
async fn idle_cluster() -> TestCluster {
    let world = TestCluster::with_nodes(3).await;
    let cluster = world.client_with_all_seeds();
    for request in 0..5 {
        assert!(create_organisation(&*cluster, request).await.result.is_ok());
    }
    let frames = |world: &TestCluster| world.nodes.values().map(|running| running.node.frames()).collect::<Vec<_>>();
    loop {
        let before = frames(&world);
        tokio::time::sleep(Duration::from_secs(1)).await;
        if frames(&world) == before {
            return world;
        }
    }
}

async fn wait_until_recovered(world: &TestCluster, id: u64) {
    let is_settled = || async { (!world.nodes[&id].node.is_in_doubt()).then_some(()) };
    eventually("the node is no longer in doubt about the torn frame", is_settled).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_follower_that_lost_the_end_of_its_log_gets_it_again() {
    let mut world = idle_cluster().await;
    let leader = world.leader(GroupId::DIRECTORY).await;
    let follower = world.nodes.keys().copied().find(|id| *id != leader).expect("there is another node");
    crash_with_torn_tail(&mut world, &[follower]).await;
    world.restart(follower).await;
    assert!(world.nodes[&follower].node.recovery.trimmed.is_some(), "the frame was cut off");
    wait_until_recovered(&world, follower).await;
    let cluster = world.client_with_all_seeds();
    assert!(create_organisation(&*cluster, 9).await.result.is_ok());
    let target = applied_next_index(&world, leader);
    eventually("the follower catches up", || async { (applied_next_index(&world, follower) >= target).then_some(()) })
        .await;
    // The torn-tail marker stays cleared after a restart.
    world.stop(follower).await;
    world.restart(follower).await;
    assert!(!world.nodes[&follower].node.is_in_doubt());
    world.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn node_with_torn_tail_does_not_vote_while_a_peer_is_down() {
    let mut world = idle_cluster().await;
    crash_with_torn_tail(&mut world, &[2]).await;
    world.stop(3).await;
    world.stop(1).await;
    world.restart(1).await;
    world.restart(2).await;
    // Long enough for about ten elections.
    tokio::time::sleep(Duration::from_secs(5)).await;
    assert!(world.nodes[&2].node.is_in_doubt());
    let leads = |id: u64| {
        world.nodes[&id].node.hosted().into_iter().any(|group| world.nodes[&id].node.leader(group) == Some(id))
    };
    assert!(!leads(1) && !leads(2), "node 3 may have been voted for, or have committed entries");
    world.restart(3).await;
    wait_until_recovered(&world, 2).await;
    let cluster = world.client_with_all_seeds();
    for request in 0..5 {
        assert!(create_organisation(&*cluster, request).await.replayed, "{request} was committed");
    }
    world.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn cluster_recovers_from_torn_tails_on_all_nodes() {
    let mut world = idle_cluster().await;
    crash_with_torn_tail(&mut world, &[1, 2, 3]).await;
    for id in 1..=3 {
        world.restart(id).await;
        assert!(world.nodes[&id].node.recovery.trimmed.is_some(), "the frame was cut off");
    }
    let cluster = world.client_with_all_seeds();
    for request in 0..5 {
        assert!(create_organisation(&*cluster, request).await.result.is_ok());
    }
    for id in 1..=3 {
        wait_until_recovered(&world, id).await;
    }
    world.stop_all().await;
}
