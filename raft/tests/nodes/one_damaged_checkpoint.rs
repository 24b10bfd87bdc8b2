//! A row in one group's checkpoint is damaged: that checkpoint is rebuilt, and those of other groups stay.

use crate::support::{TestCluster, create_organisation, eventually};
use std::time::Duration;
use vestibule_engine::GroupId;
use vestibule_raft::seams::CheckpointStore;
use vestibule_raft::seams::sled_store::SledStore;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: just long"]
async fn long_a_damaged_checkpoint_of_one_group_costs_the_others_nothing() {
    let mut world = TestCluster::with_nodes(3).await;
    let cluster = world.client_with_all_seeds();
    // Write until the log is purged, so that the node cannot rebuild the directory's checkpoint without a peer.
    for request in 1..400 {
        assert!(create_organisation(&*cluster, request).await.result.is_ok());
    }
    eventually("the log is purged", || async {
        world.nodes[&2].node.log(GroupId::DIRECTORY).purged().filter(|purged| purged.index > 20)
    })
    .await;
    for id in 1..=3 {
        world.stop(id).await;
    }
    {
        let store =
            SledStore::open(&world.directory_of(2).join("checkpoint"), Duration::from_secs(30)).expect("sled opens");
        let row = (vec![1, 0x55], Some(b"this is no row that was written".to_vec()));
        store.write("g1.0", vec![row]).await.expect("the row is written");
        store.flush().await.expect("the store flushes");
    }
    world.restart(2).await;
    let alone =
        world.nodes[&2].node.state(GroupId::DIRECTORY).expect("the directory's checkpoint reaches the log").progress();
    assert!(alone.next_index > 20, "{alone:?}");
    world.restart(1).await;
    world.restart(3).await;
    let remade = |id: u64| world.nodes[&id].node.checkpoints_remade();
    assert_eq!((remade(1), remade(2), remade(3)), (0, 1, 0));
    let state = |id: u64, group: u32| world.nodes[&id].node.state(GroupId(group));
    for group in [0, 1] {
        eventually("the replicas have the same state", || async {
            (state(2, group)?.digest() == state(1, group)?.digest()).then_some(())
        })
        .await;
    }
    world.stop_all().await;
}
