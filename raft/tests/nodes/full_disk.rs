//! A follower whose disk is full does not disturb the others, and does not stop.

use crate::support::{TestCluster, create_organisation, eventually, metric_value};
use futures::FutureExt;
use std::sync::atomic::Ordering;
use vestibule_engine::GroupId;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: just long"]
async fn long_a_follower_without_room_for_its_log_waits_for_room() {
    let world = TestCluster::with_config(3, |config| {
        config.wal.segment_len = 16 << 10;
        config.wal.ballast_len = 32 << 10;
    })
    .await;
    let cluster = world.client_with_all_seeds();
    assert!(create_organisation(&*cluster, 0).await.result.is_ok());
    let leader = world.leader(GroupId::DIRECTORY).await;
    let follower = world.nodes.keys().copied().find(|id| *id != leader).expect("there is another node");
    let node = &world.nodes[&follower].node;
    let next = |id: u64| world.nodes[&id].node.state(GroupId::DIRECTORY).map(|state| state.progress().next_index);

    world.free_space[&follower].store(0, Ordering::SeqCst);
    eventually("the follower detects the full disk", || async {
        (metric_value(node, "vestibule_node_disk_full") == 1).then_some(())
    })
    .await;
    let mut requests = 1..;
    while metric_value(node, "vestibule_node_log_out_of_room") == 0 {
        let request = requests.next().expect("the range is unbounded");
        assert!(request < 5_000, "the follower never stops accepting entries");
        assert!(create_organisation(&*cluster, request).await.result.is_ok());
    }
    // Write far more than fits into the follower's remaining log space.
    for request in requests.take(1_000) {
        assert!(create_organisation(&*cluster, request).await.result.is_ok(), "the other nodes keep committing");
    }
    assert!(next(follower) < next(leader), "the follower with a full disk lags behind");
    assert_eq!(node.failed().now_or_never(), None, "the node keeps running");

    world.free_space[&follower].store(u64::MAX, Ordering::SeqCst);
    let target = next(leader);
    eventually("the follower catches up", || async { (next(follower) >= target).then_some(()) }).await;
    assert_eq!(metric_value(node, "vestibule_node_log_out_of_room"), 0);
    world.stop_all().await;
}
