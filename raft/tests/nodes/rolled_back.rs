//! Rollback detection: a node's data was restored from an old copy, or its machine was rolled back.

use crate::support;
use crate::support::{TestCluster, copy, create_organisation, eventually};
use vestibule_engine::GroupId;
use vestibule_raft::data;

/// Waits until a node fails, and returns the reason.
async fn wait_for_failure(world: &TestCluster, id: u64) -> String {
    let failed = world.nodes[&id].node.failed();
    tokio::time::timeout(support::TIMEOUT, failed).await.expect("the node fails in time")
}

/// A stopped three-node cluster. Node 3 is rolled back to before the last organisations were created, and node 2 never
/// received them. Also returns the node that led when they were created.
async fn cluster_with_rolled_back_node(organisations: std::ops::Range<u128>) -> (TestCluster, Option<u64>) {
    let mut world = TestCluster::with_nodes(3).await;
    let cluster = world.client_with_all_seeds();
    assert!(create_organisation(&*cluster, 0).await.result.is_ok());
    eventually("node 3 catches up", || async {
        (applied_next_index(&world, 3) >= applied_next_index(&world, 1)).then_some(())
    })
    .await;
    let directory = world.directory_of(3);
    let earlier = world.root.path().join("earlier");
    world.stop(3).await;
    copy(&directory, &earlier);
    world.restart(3).await;
    // Node 2 must know that node 3 has started again.
    let is_known =
        || async { (world.nodes[&2].node.frames_known_of(3)? >= world.nodes[&3].node.frames()).then_some(()) };
    eventually("node 2 hears of node 3", is_known).await;
    world.stop(2).await;
    for organisation in organisations {
        assert!(create_organisation(&*cluster, organisation).await.result.is_ok());
    }
    // Node 1 may have the last entry and not know yet that it is committed.
    let all = applied_next_index(&world, 1).max(applied_next_index(&world, 3));
    eventually("node 1 knows what is committed", || async { (applied_next_index(&world, 1) >= all).then_some(()) })
        .await;
    let leader = world.nodes[&1].node.leader(GroupId::DIRECTORY);
    world.stop(3).await;
    std::fs::remove_dir_all(&directory).expect("the directory can be removed");
    std::fs::rename(&earlier, &directory).expect("the earlier copy can be restored");
    world.stop(1).await;
    (world, leader)
}

fn applied_next_index(world: &TestCluster, id: u64) -> Option<u64> {
    Some(world.nodes.get(&id)?.node.state(GroupId::DIRECTORY)?.progress().next_index)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_old_copy_of_a_nodes_data_is_refused_and_no_committed_entry_is_lost() {
    let (mut world, _) = cluster_with_rolled_back_node(1..6).await;
    world.restart(3).await;
    world.restart(2).await;
    let reason = wait_for_failure(&world, 3).await;
    assert!(reason.contains("the data of node 3 is older than it was") && reason.contains("new id"), "{reason}");
    world.stop(3).await;
    world.restart(1).await;
    let cluster = world.client_with_all_seeds();
    // Retrying with the same request ids shows that no command was lost.
    for organisation in 0..6 {
        assert!(create_organisation(&*cluster, organisation).await.replayed, "organisation {organisation} is gone");
    }
    world.restart(3).await;
    assert!(wait_for_failure(&world, 3).await.contains("older than it was"), "the node is refused again");
    world.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_old_copy_is_refused_after_it_has_written_more_frames_and_restarted() {
    let (mut world, _) = cluster_with_rolled_back_node(1..2).await;
    world.restart(2).await;
    let known = world.nodes[&2].node.frames_known_of(3).expect("node 2 has saved the position of node 3");
    world.stop(2).await;
    // No peer runs, so node 3 cannot learn of its rollback.
    world.restart(3).await;
    let log = world.nodes[&3].node.log(GroupId::DIRECTORY);
    while world.nodes[&3].node.frames() <= known {
        log.save_vote(log.vote().expect("node 3 has voted")).await.expect("the disk works");
    }
    drop(log);
    world.stop(3).await;
    world.restart(2).await;
    world.restart(3).await;
    let reason = wait_for_failure(&world, 3).await;
    assert!(reason.contains(&format!("older than it was: an earlier run wrote frame {known},")), "{reason}");
    world.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_stops_and_keeps_its_log_if_a_leader_contradicts_committed_entries() {
    // Node 3 must not have been the leader: after its rollback it could lead the same term again and reuse log
    // positions for different entries.
    let mut world = loop {
        let (world, leader) = cluster_with_rolled_back_node(1..6).await;
        if leader == Some(1) {
            break world;
        }
    };
    // Simulate an undetected rollback.
    for id in 1..=3 {
        data::accept(&world.directory_of(id)).expect("the data directory is not in use");
    }
    world.restart(3).await;
    world.restart(2).await;
    let cluster = world.client_with_all_seeds();
    assert!(!create_organisation(&*cluster, 5).await.replayed, "the rolled-back request is forgotten");
    world.restart(1).await;
    // The node whose log is newer by Raft's rules leads, and one of the others stops.
    let ends = world.nodes.keys().map(|id| Box::pin(async { (*id, wait_for_failure(&world, *id).await) }));
    let ((stopped, reason), ..) = futures::future::select_all(ends).await;
    assert!(reason.contains(" is committed here") && reason.contains("keeps its log"), "{reason}");
    let committed = world.nodes[&stopped].node.log(GroupId::DIRECTORY).committed();
    world.stop(stopped).await;
    world.restart(stopped).await;
    assert!(world.nodes[&stopped].node.log(GroupId::DIRECTORY).committed() >= committed, "the log is as it was");
    world.stop_all().await;
}
