//! Tests of the controller's decisions.

mod balancing;
mod growth;
mod healing;

use super::super::view::ObservedNode;
use super::*;

fn nodes(ids: impl IntoIterator<Item = NodeId>) -> BTreeSet<NodeId> {
    ids.into_iter().collect()
}

fn node(state: NodeState) -> ObservedNode {
    ObservedNode {
        state,
        version: 7,
        address: String::new(),
        is_reachable: true,
        is_heard: false,
        is_dead: false,
        is_on_probation: false,
        memory_used: 0,
        memory_limit: 0,
        is_low_on_memory: false,
        is_current: true,
        is_healthy: true,
        is_disk_full: false,
        is_memory_spent: false,
        level_max: LEVEL_SERVED_MIN,
        is_outdated: false,
    }
}

fn membership(index: u64) -> v1::LogId {
    v1::LogId { leader: None, index }
}

/// A group with this `leader` and these `voters`, which all have its whole log.
fn group(wanted: &[NodeId], leader: NodeId, voters: &[NodeId]) -> ObservedGroup {
    ObservedGroup {
        desired_voters: nodes(wanted.iter().copied()),
        version: 1,
        leader_view: Some(LeaderView {
            leader,
            term: 1,
            voters: nodes(voters.iter().copied()),
            learners: BTreeSet::new(),
            is_joint: false,
            is_committed: true,
            membership: membership(5),
            last_log_index: 1_000,
            level: LEVEL_SERVED_MIN,
            has_history: true,
            matched: voters.iter().map(|voter| (*voter, 1_000)).collect(),
            cost: 0,
            openings: Vec::new(),
        }),
        hosts: voters.iter().map(|voter| (*voter, true)).collect(),
        weight: WEIGHT_MIN,
        ..ObservedGroup::default()
    }
}

fn view(states: &[(NodeId, NodeState)], groups: Vec<ObservedGroup>) -> View {
    View {
        nodes: states.iter().map(|(id, state)| (*id, node(*state))).collect(),
        group_count: u32::try_from(groups.len()).expect("the count fits in u32") - 1,
        groups: (0..).map(GroupId).zip(groups).collect(),
        directory_applied: 9,
        ..View::default()
    }
}

/// A settled cluster of `count` nodes, with a shard on each list of voters.
fn cluster(count: NodeId, shards: &[[NodeId; 3]]) -> View {
    let mut directory = group(&[1, 2, 3], 1, &[1, 2, 3]);
    directory.leader_view.iter_mut().for_each(|led| led.learners = nodes(4..=count));
    let groups = [directory].into_iter().chain(shards.iter().map(|voters| group(voters, voters[0], voters)));
    view(&Vec::from_iter((1..=count).map(|node| (node, ACTIVE))), groups.collect())
}

const WEIGHT_MIN: u64 = 8 << 20;
const ACTIVE: NodeState = NodeState::Active;
const THREE: [(NodeId, NodeState); 3] = [(1, ACTIVE), (2, ACTIVE), (3, ACTIVE)];

fn steps(view: &View) -> Vec<Step> {
    decide(view, true).steps
}

#[test]
fn groups_that_wait_for_a_silent_node_do_not_block_others() {
    let states = [(1, ACTIVE), (2, ACTIVE), (3, ACTIVE), (4, ACTIVE), (5, ACTIVE)];
    let to_silent = || {
        let mut group = group(&[1, 2, 4], 1, &[1, 2, 3]);
        group.leader_view.as_mut().expect("the group has a leader").learners.insert(4);
        group
    };
    let directory = group(&[1, 2, 3], 1, &[1, 2, 3]);
    let to_other = group(&[1, 2, 5], 1, &[1, 2, 3]);
    let mut view = view(&states, vec![directory, to_silent(), to_silent(), to_silent(), to_other]);
    view.groups
        .get_mut(&GroupId(0))
        .and_then(|group| group.leader_view.as_mut())
        .expect("the group has a leader")
        .learners = nodes([4, 5]);
    let moves = |view: &View| {
        let steps = steps(view).into_iter();
        steps.filter(|step| !matches!(step, Step::Transfer { .. } | Step::Place { .. })).collect::<Vec<_>>()
    };
    assert_eq!(moves(&view), [], "two groups wait for a node that catches up");
    view.nodes.get_mut(&4).expect("the node exists").is_reachable = false;
    assert_eq!(moves(&view), [Step::AddLearner { group: GroupId(4), leader: 1, node: 5, seen: membership(5) }]);
    assert_eq!(decide(&view, true).obstacles.len(), 3);
}

#[test]
fn a_new_cluster_is_placed_and_then_formed() {
    let mut directory = group(&[], 1, &[1, 2, 3]);
    directory.version = 0;
    let mut young = view(&THREE, vec![directory, ObservedGroup::default(), ObservedGroup::default()]);
    assert_eq!(decide(&young, false).steps, []);
    let all = nodes([1, 2, 3]);
    let place = |group| Step::Place { group: GroupId(group), voters: all.clone(), expected: 0 };
    assert_eq!(steps(&young), [place(0), place(1), place(2)]);

    for group in young.groups.values_mut() {
        group.desired_voters.clone_from(&all);
    }
    assert_eq!(decide(&young, true).obstacles.len(), 2, "two obstacles are reported");
    for id in [1, 2] {
        let hosts = young.groups.get_mut(&GroupId(id)).expect("the group exists");
        hosts.hosts = all.iter().map(|node| (*node, false)).collect();
    }
    let form = |group, on| Step::Form { group: GroupId(group), on, voters: all.clone(), placement: 0 };
    assert_eq!(steps(&young), [form(1, 2), form(2, 3)]);
    // A group that is formed on any node is never formed again.
    young.groups.get_mut(&GroupId(2)).expect("the group exists").hosts.insert(3, true);
    assert_eq!(steps(&young), [form(1, 2)]);
}

#[test]
fn absent_founder_is_skipped() {
    let states = |ids: &[NodeId]| ids.iter().map(|id| (*id, ACTIVE)).collect::<Vec<_>>();
    let place = |group, voters: &[NodeId]| Step::Place {
        group: GroupId(group),
        voters: nodes(voters.iter().copied()),
        expected: 0,
    };
    // The directory is formed on nodes 1 to 3, but node 2 is not registered yet.
    let young = |ids: &[NodeId]| {
        let mut directory = group(&[], 1, &[1, 2, 3]);
        directory.version = 0;
        view(&states(ids), vec![directory, ObservedGroup::default()])
    };
    assert_eq!(steps(&young(&[1, 3, 4, 5])), [place(0, &[1, 3, 4]), place(1, &[3, 4, 5])]);
    assert_eq!(steps(&young(&[1, 3])), [place(0, &[1, 3]), place(1, &[1, 3])]);
    assert_eq!(steps(&young(&[1, 3, 4])), [place(0, &[1, 3, 4]), place(1, &[1, 3, 4])]);
}

/// If a group was reassigned before its formation, an unreachable node may have formed it under the old placement.
#[test]
fn reassigned_group_forms_once_all_nodes_have_its_placement() {
    let states = [(1, ACTIVE), (2, NodeState::Leaving), (3, ACTIVE), (4, ACTIVE)];
    let wanted = nodes([1, 3, 4]);
    let unformed = |version| ObservedGroup {
        desired_voters: wanted.clone(),
        version,
        leader_view: None,
        hosts: wanted.iter().map(|node| (*node, false)).collect(),
        ..ObservedGroup::default()
    };
    let of = |version| {
        let mut directory = group(&[1, 3, 4], 1, &[1, 3, 4]);
        directory.leader_view.as_mut().expect("the group has a leader").learners.insert(2);
        view(&states, vec![directory, unformed(version)])
    };
    let form = |placement| Step::Form { group: GroupId(1), on: 3, voters: wanted.clone(), placement };
    let mut first = of(1);
    let mut second = of(2);
    assert_eq!((steps(&first), steps(&second)), (vec![form(1)], vec![form(2)]));
    for view in [&mut first, &mut second] {
        // Node 2 may still execute an earlier request to form the group.
        view.nodes.get_mut(&2).expect("the node exists").is_current = false;
    }
    assert_eq!((steps(&first), steps(&second)), (vec![form(1)], vec![]));
    let waits = "g1 was placed on other nodes before: it waits until node 2 knows the new placement";
    assert_eq!(decide(&second, true).obstacles, [waits]);
}

#[test]
fn first_group_keeps_its_placement_until_it_is_formed() {
    let is_placed_again = |is_leaving_node_reachable| {
        let states = [(1, ACTIVE), (2, ACTIVE), (3, NodeState::Leaving), (4, ACTIVE)];
        let hosts = [(1, false), (3, false)].into();
        let unformed = ObservedGroup { leader_view: None, hosts, ..group(&[1, 2, 3], 1, &[]) };
        let mut view = view(&states, vec![group(&[1, 2, 4], 1, &[1, 2, 4]), unformed]);
        view.nodes.get_mut(&3).expect("the node exists").is_reachable = is_leaving_node_reachable;
        steps(&view).iter().any(|step| matches!(step, Step::Place { group: GroupId(1), .. }))
    };
    assert!(!is_placed_again(true), "the group can still be formed where it is");
    assert!(is_placed_again(false), "the leaving node may never return");
}

#[test]
fn a_replica_moves_one_safe_step_at_a_time() {
    let states = [(1, ACTIVE), (2, ACTIVE), (3, ACTIVE), (4, ACTIVE)];
    let mut directory = group(&[1, 2, 3], 2, &[1, 2, 3]);
    directory.leader_view.as_mut().expect("the group has a leader").learners.insert(4);
    let mut moving = view(&states, vec![directory, group(&[1, 2, 4], 3, &[1, 2, 3])]);
    let id = GroupId(1);
    let led = |view: &mut View, change: &dyn Fn(&mut LeaderView)| {
        change(view.groups.get_mut(&id).and_then(|group| group.leader_view.as_mut()).expect("the group has a leader"));
    };
    assert_eq!(steps(&moving), [Step::AddLearner { group: id, leader: 3, node: 4, seen: membership(5) }]);
    led(&mut moving, &|led| led.learners.extend([4]));
    assert!(steps(&moving).is_empty(), "the move waits for the replica to catch up");
    led(&mut moving, &|led| led.matched.extend([(4, 799)]));
    assert!(steps(&moving).is_empty(), "the move waits for the replica to catch up");
    led(&mut moving, &|led| led.matched.extend([(4, 800)]));
    assert!(steps(&moving).is_empty(), "the move waits for a replica that lost its data");
    moving.groups.get_mut(&id).expect("the group exists").hosts.insert(4, true);
    // The leader must leave, so first another node takes over.
    assert_eq!(steps(&moving), [Step::Transfer { group: id, leader: 3, to: 1 }]);
    led(&mut moving, &|led| led.leader = 1);
    let set = |voters| Step::SetVoters { group: id, leader: 1, voters, seen: membership(5) };
    assert_eq!(steps(&moving), [set(nodes([1, 2, 4]))]);
    // A change that was started is finished.
    led(&mut moving, &|led| {
        led.voters = nodes([1, 2, 3, 4]);
        led.learners.clear();
        led.is_joint = true;
    });
    assert_eq!(steps(&moving), [set(nodes([]))]);
    led(&mut moving, &|led| {
        led.voters = nodes([1, 2, 4]);
        led.is_joint = false;
    });
    assert_eq!(steps(&moving), [Step::Drop { group: id, on: 3, seen: membership(5) }]);
    moving.groups.get_mut(&id).expect("the group exists").hosts.remove(&3);
    assert_eq!(decide(&moving, true), Decision::default());
}

#[test]
fn membership_changes_preserve_quorum() {
    let states = [(1, ACTIVE), (2, ACTIVE), (4, NodeState::Draining)];
    let mut thin = view(&states, vec![group(&[1, 2], 1, &[1, 2, 4])]);
    let set = |voters| Step::SetVoters { group: GroupId(0), leader: 1, voters, seen: membership(5) };
    assert_eq!(steps(&thin), [set(nodes([1, 2]))]);
    // With node 2 dead, nodes 1 and 4 are needed for a majority.
    thin.nodes.get_mut(&2).expect("the node exists").is_reachable = false;
    assert!(steps(&thin).is_empty());
    assert_eq!(decide(&thin, true).obstacles, ["g0 would have too few reachable voters for a quorum"]);
    // The node responds again, but has lost its data and is about to be rejected.
    thin.nodes.get_mut(&2).expect("the node exists").is_reachable = true;
    thin.groups.get_mut(&GroupId(0)).expect("the group exists").hosts.insert(2, false);
    assert!(steps(&thin).is_empty());
    assert_eq!(decide(&thin, true).obstacles, ["g0 would have too few reachable voters for a quorum"]);
}

#[test]
fn a_dead_node_that_leaves_is_replaced_and_removed() {
    let states = [(1, ACTIVE), (2, ACTIVE), (3, NodeState::Leaving), (4, ACTIVE)];
    let mut directory = group(&[1, 2, 3], 1, &[1, 2, 3]);
    directory.leader_view.as_mut().expect("the group has a leader").learners.insert(4);
    let mut dying = view(&states, vec![directory]);
    dying.nodes.get_mut(&3).expect("the node exists").is_reachable = false;
    let place = Step::Place { group: GroupId(0), voters: nodes([1, 2, 4]), expected: 1 };
    assert_eq!(steps(&dying), [place]);

    let directory = dying.groups.get_mut(&GroupId(0)).expect("the group exists");
    directory.desired_voters = nodes([1, 2, 4]);
    directory.hosts.insert(4, true);
    directory.leader_view.as_mut().expect("the group has a leader").matched.insert(4, 1_000);
    let seen = membership(5);
    let swap = Step::SetVoters { group: GroupId(0), leader: 1, voters: nodes([1, 2, 4]), seen };
    assert_eq!(steps(&dying), [swap]);

    let led =
        dying.groups.get_mut(&GroupId(0)).and_then(|group| group.leader_view.as_mut()).expect("the group has a leader");
    led.voters = nodes([1, 2, 4]);
    led.learners = nodes([3]);
    assert_eq!(steps(&dying), [Step::Remove { node: 3, expected: 7 }]);

    dying.nodes.get_mut(&3).expect("the node exists").state = NodeState::Removed;
    assert_eq!(steps(&dying), [Step::RemoveLearner { group: GroupId(0), leader: 1, node: 3, seen }]);
}

#[test]
fn leaders_are_balanced_across_healthy_nodes() {
    let groups = |leaders: &[NodeId]| leaders.iter().map(|leader| group(&[1, 2, 3], *leader, &[1, 2, 3])).collect();
    let transfer = |group, leader, to| Step::Transfer { group: GroupId(group), leader, to };
    assert_eq!(steps(&view(&THREE, groups(&[1, 1, 1]))), [transfer(1, 1, 2)]);
    assert_eq!(steps(&view(&THREE, groups(&[1, 2, 3]))), []);
    assert_eq!(steps(&view(&THREE, groups(&[1, 1, 1, 2, 2, 3]))), [], "a difference of two is left alone");
    assert_eq!(steps(&view(&THREE, groups(&[1, 1, 1, 1, 2, 3]))), [transfer(1, 1, 2)]);
    let mut wild = view(&THREE, groups(&[1, 2, 3]));
    wild.nodes.get_mut(&3).expect("the node exists").is_healthy = false;
    assert_eq!(steps(&wild), [transfer(2, 3, 1)]);
    let mut silent = view(&THREE, groups(&[1, 1, 1]));
    silent.nodes.get_mut(&2).expect("the node exists").is_reachable = false;
    assert_eq!(steps(&silent), [transfer(1, 1, 3)]);
}

#[test]
fn full_disk_gets_no_new_replicas() {
    let four = [(1, ACTIVE), (2, ACTIVE), (3, ACTIVE), (4, ACTIVE)];
    let mut directory = group(&[1, 2, 3], 1, &[1, 2, 3]);
    directory.leader_view.as_mut().expect("the group has a leader").learners.insert(4);
    let fill = |view: &mut View, node| {
        let seen = view.nodes.get_mut(&node).expect("the node exists");
        seen.is_disk_full = true;
        seen.is_healthy = false;
    };

    // Groups without a placement.
    let mut young = view(&four, vec![directory.clone(), ObservedGroup::default(), ObservedGroup::default()]);
    fill(&mut young, 2);
    let place = |group| Step::Place { group: GroupId(group), voters: nodes([1, 3, 4]), expected: 0 };
    assert_eq!(steps(&young), [place(1), place(2)]);
    fill(&mut young, 3);
    let waits = |group| format!("g{group} is waiting for reachable nodes with free disk space");
    assert_eq!(
        decide(&young, true),
        Decision { steps: vec![], obstacles: vec![waits(1), waits(2)], under_way: vec![] }
    );

    // A group that was placed before the disk was full, and that needs another voter.
    let mut late = view(&four, vec![directory, group(&[1, 2, 4], 2, &[1, 2])]);
    fill(&mut late, 4);
    assert_eq!(decide(&late, true).obstacles, ["g1 waits for room on the disk of node 4"]);
    assert_eq!(decide(&late, true).steps, []);
}

#[test]
fn a_full_node_does_not_block_changes_of_other_nodes() {
    let five = [(1, ACTIVE), (2, ACTIVE), (3, NodeState::Leaving), (4, ACTIVE), (5, ACTIVE)];
    let mut directory = group(&[1, 2, 5], 1, &[1, 2, 3]);
    directory.hosts.insert(5, true);
    let mut mixed = view(&five, vec![directory]);
    mixed.nodes.get_mut(&3).expect("the node exists").is_reachable = false;
    mixed.nodes.get_mut(&4).expect("the node exists").is_disk_full = true;
    // Node 5 has room, so it is added although node 4 comes first.
    assert_eq!(steps(&mixed), [Step::AddLearner { group: GroupId(0), leader: 1, node: 5, seen: membership(5) }]);
    let led =
        mixed.groups.get_mut(&GroupId(0)).and_then(|group| group.leader_view.as_mut()).expect("the group has a leader");
    led.learners.insert(5);
    led.matched.insert(5, 1_000);
    // Then the dead voter can be replaced.
    let swap = Step::SetVoters { group: GroupId(0), leader: 1, voters: nodes([1, 2, 5]), seen: membership(5) };
    assert_eq!(steps(&mixed), [swap]);
    let led =
        mixed.groups.get_mut(&GroupId(0)).and_then(|group| group.leader_view.as_mut()).expect("the group has a leader");
    led.voters = nodes([1, 2, 5]);
    led.learners = nodes([3]);
    assert_eq!(decide(&mixed, true).obstacles, ["g0 waits for room on the disk of node 4"]);
}

#[test]
fn nothing_is_placed_on_a_node_that_does_not_answer() {
    let states = [(1, ACTIVE), (2, ACTIVE), (3, NodeState::Draining), (4, ACTIVE), (5, ACTIVE)];
    let mut directory = group(&[1, 2, 4], 1, &[1, 2, 4]);
    directory.leader_view.as_mut().expect("the group has a leader").learners.extend([3, 5]);
    let mut draining = view(&states, vec![directory, group(&[1, 2, 3], 1, &[1, 2, 3])]);
    let place = |node| Step::Place { group: GroupId(1), voters: nodes([1, 2, node]), expected: 1 };
    assert!(steps(&draining).contains(&place(5)), "node 5 has the fewest");
    draining.nodes.get_mut(&5).expect("the node exists").is_reachable = false;
    assert!(steps(&draining).contains(&place(4)));
    draining.nodes.get_mut(&4).expect("the node exists").is_reachable = false;
    let waits = decide(&draining, true);
    assert!(!waits.steps.iter().any(|step| matches!(step, Step::Place { .. })), "{waits:?}");
    assert_eq!(waits.obstacles, ["no other node can take g1 over from node 3"]);
    // This also applies to a group without a placement.
    let mut young = view(&[(1, ACTIVE), (2, ACTIVE), (4, ACTIVE), (5, ACTIVE)], vec![group(&[1, 2, 4], 1, &[1, 2, 4])]);
    young.groups.insert(GroupId(1), ObservedGroup::default());
    young.nodes.get_mut(&2).expect("the node exists").is_reachable = false;
    let place = Step::Place { group: GroupId(1), voters: nodes([1, 4, 5]), expected: 0 };
    assert!(steps(&young).contains(&place), "{:?}", steps(&young));
}

#[test]
fn a_node_that_cannot_remove_its_replica_blocks_nothing() {
    let four = [(1, ACTIVE), (2, ACTIVE), (3, ACTIVE), (4, ACTIVE)];
    let mut left = view(&four, (0..3).map(|_| group(&[1, 2, 3], 1, &[1, 2, 3])).collect());
    left.groups
        .get_mut(&GroupId(0))
        .and_then(|group| group.leader_view.as_mut())
        .expect("the group has a leader")
        .learners
        .insert(4);
    left.groups.get_mut(&GroupId(1)).expect("the group exists").hosts.insert(4, true);
    let drop = Step::Drop { group: GroupId(1), on: 4, seen: membership(5) };
    let transfer = Step::Transfer { group: GroupId(1), leader: 1, to: 2 };
    assert_eq!(steps(&left), [drop, transfer.clone()]);
    left.nodes.get_mut(&4).expect("the node exists").is_disk_full = true;
    assert_eq!(steps(&left), [transfer]);
    let waits = "g1 waits for room on the disk of node 4, which must remove its replica";
    assert_eq!(decide(&left, true).obstacles, [waits]);
}

/// A membership that is not committed may still be undone. Then the nodes that had to leave are needed again.
#[test]
fn no_replica_is_removed_before_the_membership_is_committed() {
    let states = [(1, ACTIVE), (2, ACTIVE), (3, NodeState::Leaving), (4, ACTIVE)];
    let moved = |is_agreed: bool| {
        let mut moved = group(&[1, 2, 4], 1, &[1, 2, 4]);
        moved.hosts.insert(3, true);
        moved.leader_view.as_mut().expect("the group has a leader").is_committed = is_agreed;
        decide(&view(&states, vec![group(&[1, 2, 4], 1, &[1, 2, 4]), moved]), true).steps
    };
    let gives_up = |step: &Step| matches!(step, Step::Drop { on: 3, .. } | Step::Remove { node: 3, .. });
    assert!(!moved(false).iter().any(gives_up), "{:?}", moved(false));
    assert_eq!(moved(true).into_iter().filter(gives_up).count(), 2);
}

#[test]
fn obstacles_are_reported() {
    let states = [(1, ACTIVE), (2, NodeState::Draining)];
    let stuck = decide(&view(&states, vec![group(&[2], 2, &[2])]), true);
    // The only active node can host the group.
    assert_eq!(stuck.steps[0], Step::Place { group: GroupId(0), voters: nodes([1]), expected: 1 });
    let none = decide(&view(&[(2, NodeState::Draining)], vec![group(&[2], 2, &[2])]), true);
    assert!(none.steps.is_empty());
    let mut leaderless = group(&[1, 2, 3], 1, &[1, 2, 3]);
    leaderless.leader_view = None;
    let lost = decide(&view(&THREE, vec![leaderless]), true);
    assert_eq!(lost.obstacles, ["g0 has no leader that is reachable"]);
}

#[test]
fn old_data_is_raised_despite_a_dead_node_and_a_hold() {
    let old = |level| {
        let mut old = group(&[1, 2, 3], 1, &[1, 2, 3]);
        old.leader_view.iter_mut().for_each(|led| led.level = level);
        old
    };
    let raised = |directory, change: fn(&mut ObservedNode)| {
        let mut view = view(&THREE, vec![old(directory), old(3)]);
        change(view.nodes.get_mut(&3).expect("the node exists"));
        Vec::from_iter(steps(&view).into_iter().filter(|step| matches!(step, Step::Raise { .. })))
    };
    let raise = |group| [Step::Raise { group: GroupId(group), to: LEVEL_SERVED_MIN }];
    assert_eq!(raised(3, |node| node.is_reachable = false), raise(0));
    assert_eq!(raised(3, |node| node.level_max = 3), raise(0), "a hold, or an old client");
    assert_eq!(raised(LEVEL_SERVED_MIN, |node| node.is_reachable = false), raise(1));
    assert_eq!(raised(3, |node| node.is_outdated = true), [], "an old node is still running");
}

#[test]
fn level_is_raised_directory_first_once_all_support_it() {
    let all = || group(&[1, 2, 3], 1, &[1, 2, 3]);
    let mut view = view(&THREE, vec![all(), all(), all()]);
    let raised = |view: &View| {
        let steps = steps(view).into_iter();
        steps.filter(|step| matches!(step, Step::Raise { .. })).collect::<Vec<_>>()
    };
    let raise = |group| Step::Raise { group: GroupId(group), to: 7 };
    view.nodes.get_mut(&1).expect("the node exists").level_max = 7;
    view.nodes.get_mut(&2).expect("the node exists").level_max = 8;
    assert_eq!(raised(&view), [], "node 3 cannot follow");
    view.nodes.get_mut(&3).expect("the node exists").level_max = 7;
    view.nodes.get_mut(&2).expect("the node exists").is_reachable = false;
    assert_eq!(raised(&view), [], "node 2 may come back with an older program");
    view.nodes.get_mut(&2).expect("the node exists").is_reachable = true;
    assert_eq!(raised(&view), [raise(0)]);
    let mut set = |group: u32, level, has_history| {
        let led = view
            .groups
            .get_mut(&GroupId(group))
            .and_then(|group| group.leader_view.as_mut())
            .expect("the group has a leader");
        led.level = level;
        led.has_history = has_history;
    };
    set(0, 7, true);
    set(1, 7, false);
    assert_eq!(raised(&view), [raise(1), raise(2)], "a restored group's level is raised again");
}
