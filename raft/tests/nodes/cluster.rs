//! Three nodes in one process, with real sockets and files.

use crate::support::{
    GROUPS, TIMEOUT, TestCluster, create_organisation, eventually, metric_value, try_create_organisation,
};
use futures::future::join_all;
use futures::{StreamExt, TryStreamExt};
use std::sync::atomic::Ordering;
use vestibule_cluster::{Cluster, Consistency, ProposeError};
use vestibule_engine::{
    CreateOrganisation, Directory, DirectoryCommand, Envelope, GetGroups, GroupId, RequestId, UserId,
};

async fn group_count(cluster: &dyn Cluster) -> usize {
    cluster.ask(GetGroups, Consistency::Linearizable, TIMEOUT).await.expect("an answer comes").len()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn cluster_survives_node_failure_and_full_restart() {
    let mut world = TestCluster::with_nodes(3).await;
    let cluster = world.client_with_all_seeds();

    let first = create_organisation(&*cluster, 1).await;
    assert!(first.result.is_ok(), "{first:?}");
    assert_eq!(create_organisation(&*cluster, 1).await, vestibule_engine::Reply { replayed: true, ..first.clone() });
    let groups = GROUPS as usize;
    eventually("all groups are known", || async { (group_count(&*cluster).await == groups).then_some(()) }).await;

    // A command longer than the log accepts is refused with the limit: half a segment, which is small here.
    let by = UserId(7);
    let long = DirectoryCommand::CreateOrganisation(CreateOrganisation { by, name: "x".repeat(600_000) });
    let long = Envelope { request: Some(RequestId(1_000)), command: long };
    match (&*cluster as &dyn Cluster).propose::<Directory>(GroupId::DIRECTORY, &long, TIMEOUT).await {
        Err(ProposeError::TooLarge(detail)) => assert!(detail.contains(" takes 524224 "), "{detail}"),
        other => panic!("{other:?} is no refusal"),
    }

    // The others continue without the directory's leader, until they have purged entries that it lacks.
    let leader = world.leader(GroupId::DIRECTORY).await;
    world.stop(leader).await;
    for request in 2..300 {
        assert!(create_organisation(&*cluster, request).await.result.is_ok());
    }
    assert_eq!(create_organisation(&*cluster, 1).await, vestibule_engine::Reply { replayed: true, ..first.clone() });

    // The old leader restarts and needs a snapshot, because the entries were purged.
    world.restart(leader).await;
    let other = *world.nodes.keys().find(|id| **id != leader).expect("two others run");
    wait_until_converged(&world, leader, other).await;

    // The feed has no gaps on any replica, and can be resumed anywhere.
    let all: Vec<_> = cluster.watch(GroupId::DIRECTORY, 1).take(200).try_collect().await.expect("events come");
    assert!((1..).zip(&all).all(|(sequence, event)| event.sequence == sequence));
    for from in [2, 77, 150, 199] {
        let some: Vec<_> = cluster.watch(GroupId::DIRECTORY, from).take(2).try_collect().await.expect("events come");
        assert_eq!(some[..], all[from as usize - 1..from as usize + 1]);
    }
    let last = all.last().expect("200 events");
    let mut rest = cluster.watch(GroupId::DIRECTORY, last.sequence + 1);
    let before = rest.try_next().await.expect("events come").expect("the feed has no end").sequence;
    assert_eq!(before, last.sequence + 1);

    // The state survives a full restart, even on a node with a lost checkpoint and a purged log.
    for id in 1..=3 {
        world.stop(id).await;
    }
    std::fs::remove_dir_all(world.directory_of(1).join("checkpoint")).expect("the directory can be removed");
    for id in 1..=3 {
        world.restart(id).await;
    }
    assert_eq!(create_organisation(&*cluster, 1).await, vestibule_engine::Reply { replayed: true, ..first });
    assert_eq!(group_count(&*cluster).await, groups);
    wait_until_converged(&world, 1, 2).await;
    for running in world.nodes.values() {
        running
            .node
            .state(GroupId::DIRECTORY)
            .expect("the node hosts the directory")
            .audit()
            .expect("the audit is clean");
    }
    world.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn full_queue_rejects_immediately_without_effect() {
    let world = TestCluster::with_config(3, |config| {
        config.proposals.len_max = 4;
        config.proposals.batch_len_max = 2;
    })
    .await;
    let cluster = world.client_with_all_seeds();
    assert!(create_organisation(&*cluster, 0).await.result.is_ok());
    let leader = world.leader(GroupId::DIRECTORY).await;
    // Syncs take so long that the accepted commands are still waiting when the rest is refused.
    world.delays.values().for_each(|delay| delay.store(30, Ordering::SeqCst));
    let asked = (1..=500).map(async |request| (request, try_create_organisation(&*cluster, request).await));
    let answers = join_all(asked).await;
    let (taken, refused): (Vec<_>, Vec<_>) = answers.into_iter().partition(|(_, answer)| answer.is_ok());
    assert!(!taken.is_empty(), "some requests are accepted");
    assert!(refused.len() > 100, "only {} of 500 were refused", refused.len());
    assert!(
        refused.iter().all(|(_, answer)| *answer == Err(ProposeError::Overloaded(GroupId::DIRECTORY))),
        "{refused:?}"
    );
    let counted = metric_value(&world.nodes[&leader].node, "vestibule_node_proposals_total{result=\"overloaded\"}");
    assert!(counted >= refused.len() as u64, "{counted} of {} are counted", refused.len());

    // Nothing that was refused took effect, and there is room again.
    world.delays.values().for_each(|delay| delay.store(0, Ordering::SeqCst));
    for (request, _) in refused.iter().take(20) {
        let reply = create_organisation(&*cluster, *request).await;
        assert!(reply.result.is_ok() && !reply.replayed, "{reply:?}");
    }
    for (request, _) in taken.iter().take(20) {
        assert!(create_organisation(&*cluster, *request).await.replayed);
    }
    world.stop_all().await;
}

/// Waits until two nodes have the same directory.
async fn wait_until_converged(world: &TestCluster, one: u64, other: u64) {
    let digest = |id: u64| Some(world.nodes[&id].node.state(GroupId::DIRECTORY)?.digest());
    eventually("the directory states match", || async {
        digest(one).zip(digest(other)).filter(|(one, other)| one == other).map(drop)
    })
    .await;
}
