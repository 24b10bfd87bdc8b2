//! Tests of adding groups, zones and load-based leader balancing.

use super::*;
use crate::controller::reasons::explain;
use vestibule_cluster::placement::Zones;

const ALL: [NodeId; 3] = [1, 2, 3];
const FOUR: [(NodeId, NodeState); 4] = [(1, ACTIVE), (2, ACTIVE), (3, ACTIVE), (4, ACTIVE)];

/// A group on nodes 1 to 3 that uses this percentage of a core.
fn group_with_cost(leader: NodeId, percent: u64) -> ObservedGroup {
    let mut group = group(&ALL, leader, &ALL);
    group.leader_view.iter_mut().for_each(|led| {
        led.cost = percent * 10_000;
        led.has_history = true;
    });
    group
}

fn explanations(view: &View) -> Vec<String> {
    steps(view).iter().filter_map(|step| explain(view, step)).map(|(what, why)| format!("{what}: {why}")).collect()
}

fn update_group(view: &mut View, group: u32, change: impl FnOnce(&mut ObservedGroup)) {
    change(view.groups.get_mut(&GroupId(group)).expect("the group exists"));
}

fn set_unreachable(view: &mut View, node: NodeId) {
    view.nodes.get_mut(&node).expect("the node exists").is_reachable = false;
    view.groups.values_mut().for_each(|group| _ = group.hosts.remove(&node));
}

#[test]
fn planned_groups_activate_in_order_once_formed_and_upgraded() {
    let mut grown = view(&THREE, [1, 2, 1, 2, 1].map(|leader| group_with_cost(leader, 0)).into());
    grown.group_count = 1;
    for id in [0, 1, 2, 4] {
        update_group(&mut grown, id, |group| group.leader_view.iter_mut().for_each(|led| led.level = 7));
    }
    set_unreachable(&mut grown, 3);
    assert_eq!(steps(&grown), [Step::ActivateGroups { from: 1, to: 2 }, Step::Raise { group: GroupId(3), to: 7 }]);
    update_group(&mut grown, 2, |group| group.leader_view = None);
    assert!(!steps(&grown).iter().any(|step| matches!(step, Step::ActivateGroups { .. })));
}

#[test]
fn planned_group_forms_despite_dead_node() {
    let mut directory = group(&[1, 2, 4], 1, &[1, 2, 4]);
    directory.leader_view.iter_mut().for_each(|led| led.learners = nodes([3]));
    let planned = ObservedGroup {
        desired_voters: nodes(ALL),
        version: 1,
        hosts: ALL.map(|it| (it, false)).into(),
        ..Default::default()
    };
    let mut grown = view(&[(1, ACTIVE), (2, ACTIVE), (3, NodeState::Leaving), (4, ACTIVE)], vec![directory, planned]);
    grown.group_count = 0;
    set_unreachable(&mut grown, 3);
    assert_eq!(steps(&grown), [Step::Form { group: GroupId(1), on: 2, voters: nodes(ALL), placement: 1 }]);
    let mut voted = grown.clone();
    update_group(&mut voted, 1, |group| group.hosts = [(1, true), (2, true)].into());
    assert_eq!(steps(&voted), steps(&grown), "node 3 died between its election and its first entry");
    update_group(&mut voted, 1, |group| group.memberships = [(1, nodes(ALL))].into());
    assert_eq!(steps(&voted), [], "node 1 has the first entry, and can campaign");
    set_unreachable(&mut grown, 2);
    assert_eq!(steps(&grown), []);
}

#[test]
fn busy_groups_are_separated_and_busiest_stays() {
    let led = |costs: &[(NodeId, u64)]| {
        view(&THREE, costs.iter().map(|&(leader, cost)| group_with_cost(leader, cost)).collect())
    };
    let crowded = led(&[(2, 0), (2, 0), (3, 30), (3, 0), (1, 90), (1, 20)]);
    assert_eq!(
        explanations(&crowded),
        [
            "node 2 takes the lead of g5 from node 1: the busy groups of node 1 cost 110 % of a core, those of node 2 0 %"
        ]
    );
    assert_eq!(steps(&led(&[(2, 0), (2, 0), (3, 30), (3, 0), (1, 90), (2, 20)])), []);
    assert_eq!(steps(&led(&[(1, 24), (1, 22), (2, 20), (3, 19)])), [], "a marginal gain causes no step");
    assert_eq!(
        explanations(&led(&[(1, 90), (1, 0), (3, 0)])),
        ["node 2 takes the lead of g1 from node 1: node 1 led 2 groups, and node 2 led 0"]
    );

    let mut planned = led(&[(2, 0), (3, 0), (1, 0), (1, 0)]);
    assert_eq!(steps(&planned), []);
    [2, 3].into_iter().for_each(|id| update_group(&mut planned, id, |group| group.is_reserved = true));
    assert_eq!(steps(&planned), [Step::Transfer { group: GroupId(2), leader: 1, to: 2 }]);
}

#[test]
fn second_replica_in_a_zone_is_moved_with_reason() {
    let report = |(node, zone): (u64, &str)| v1::StatusResponse { node, zone: zone.to_owned(), ..Default::default() };
    let mut zoned = view(&FOUR, vec![group_with_cost(1, 0)]);
    zoned.zones = Zones::of(&[(1, "a"), (2, "a"), (3, "b"), (4, "c")].map(report));
    update_group(&mut zoned, 0, |group| group.leader_view.iter_mut().for_each(|led| led.learners = nodes([4])));
    assert_eq!(steps(&zoned), [Step::Place { group: GroupId(0), voters: nodes([1, 3, 4]), expected: 1 }]);
    update_group(&mut zoned, 0, |group| {
        group.desired_voters = nodes([1, 3, 4]);
        _ = group.hosts.insert(4, true);
        group.leader_view.iter_mut().for_each(|led| _ = led.matched.insert(4, 1_000));
    });
    assert_eq!(explanations(&zoned), ["g0 moves from node 2 to node 4: it had two replicas in one zone"]);
}
