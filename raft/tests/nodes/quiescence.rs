//! Quiescent groups: they send nothing, and wake when needed.

use crate::support::{GROUPS, TIMEOUT, TestCluster, create_organisation, eventually};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use tokio::time::Instant;
use vestibule_cluster::{Cluster, Consistency};
use vestibule_engine::{DirectoryQuery, GroupId};

/// The values of one metric on all running nodes, by node and group.
fn metric_values(world: &TestCluster, name: &str) -> BTreeMap<(u64, u32), u64> {
    let mut found = BTreeMap::new();
    for (node, running) in &world.nodes {
        for line in running.node.metrics().render().lines() {
            let figure = line.strip_prefix(&format!("vestibule_node_{name}{{group=\""));
            if let Some((group, value)) = figure.and_then(|rest| rest.split_once("\"} ")) {
                found.insert((*node, group.parse().expect("a group")), value.parse().expect("a figure"));
            }
        }
    }
    found
}

fn all_quiescent(world: &TestCluster) -> Option<()> {
    let rests = metric_values(world, "group_rests");
    let expected = world.nodes.len() * (GROUPS as usize + 1);
    (rests.len() == expected && rests.values().all(|rests| *rests == 1)).then_some(())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn groups_quiesce_wake_for_a_command_and_outlive_their_leaders() {
    let mut world = TestCluster::with_nodes(3).await;
    let cluster = world.client_with_all_seeds();
    assert!(create_organisation(&*cluster, 1).await.result.is_ok());
    eventually("all groups are quiescent on all nodes", || async { all_quiescent(&world) }).await;

    // Wait longer than an election timeout: all groups stay quiescent and nobody is elected.
    let terms = metric_values(&world, "group_term");
    let until = Instant::now() + Duration::from_secs(2);
    let mut samples = 0_u32;
    let mut at_rest = 0_u32;
    while Instant::now() < until {
        tokio::time::sleep(Duration::from_millis(20)).await;
        samples += 1;
        at_rest += u32::from(all_quiescent(&world).is_some());
        assert!(world.nodes.values().all(|running| running.node.metrics().not_ready().is_none()));
    }
    assert_eq!(metric_values(&world, "group_term"), terms);
    assert!(at_rest * 2 > samples, "quiescent in {at_rest} of {samples} samples");

    // A command is applied by the same leader, although its lease has expired. Then the groups quiesce again.
    assert!(create_organisation(&*cluster, 2).await.result.is_ok());
    eventually("all groups are quiescent on all nodes again", || async { all_quiescent(&world) }).await;
    // A read wakes the group in the same way.
    let cluster_of_all: &dyn Cluster = &*cluster;
    let question = DirectoryQuery::Groups;
    let now = Consistency::Linearizable;
    let groups = cluster_of_all.query(GroupId::DIRECTORY, &question, now, TIMEOUT);
    groups.await.expect("an answer comes");
    assert_eq!(metric_values(&world, "group_term"), terms);

    // The leader of quiescent groups dies without warning: the others wake and elect a new one.
    let leader = world.leader(GroupId::DIRECTORY).await;
    world.nodes.remove(&leader).expect("the node is running").node.fall_silent().await;
    let led = |world: &TestCluster| metric_values(world, "group_leader");
    eventually("all nodes know the new leaders", || async {
        let led = led(&world);
        let leaders: BTreeSet<(u32, u64)> = led.iter().map(|((_, group), leader)| (*group, *leader)).collect();
        let is_settled = leaders.len() == GROUPS as usize + 1;
        (is_settled && leaders.iter().all(|(_, leader)| world.nodes.contains_key(leader))).then_some(())
    })
    .await;
    assert!(create_organisation(&*cluster, 3).await.result.is_ok());
    let rests = metric_values(&world, "group_rests");
    let leads = metric_values(&world, "group_leads");
    assert!(
        rests.iter().all(|(at, rests)| *rests == 0 || leads[at] == 0),
        "no leader is quiescent while a member does not answer: {rests:?}"
    );
    world.stop_all().await;
}
