//! Tests of replacing dead nodes.

use super::*;
use crate::controller::liveness::Liveness;
use std::time::Duration;
use tokio::time::Instant;

const TIMEOUT: Duration = Duration::from_secs(300);

fn change(view: &mut View, node: NodeId, change: impl FnOnce(&mut ObservedNode)) {
    change(view.nodes.get_mut(&node).expect("the node exists"));
}

fn kill(view: &mut View, node: NodeId) {
    change(view, node, |it| {
        it.is_reachable = false;
        it.is_current = false;
        it.is_dead = true;
    });
    view.groups.values_mut().for_each(|group| _ = group.hosts.remove(&node));
}

fn texts(view: &View) -> Vec<String> {
    steps(view).iter().filter(|step| !matches!(step, Step::Transfer { .. })).map(ToString::to_string).collect()
}

#[test]
fn dead_voter_is_swapped_in_two_groups_at_a_time() {
    let mut view = cluster(5, &[[1, 2, 5], [2, 3, 5], [3, 4, 5]]);
    kill(&mut view, 5);
    assert_eq!(texts(&view), ["place g1 on nodes 1,2,4", "place g2 on nodes 1,2,3"]);
    change(&mut view, 4, |it| it.is_low_on_memory = true);
    change(&mut view, 1, |it| it.is_disk_full = true);
    assert_eq!(texts(&view), ["place g1 on nodes 1,2,3", "place g3 on nodes 2,3,4"]);
}

#[test]
fn nothing_is_replaced_without_a_substitute_a_leader_or_a_majority() {
    let mut three = cluster(3, &[[1, 2, 3]]);
    kill(&mut three, 3);
    assert_eq!(decide(&three, true).obstacles, [""; 0]);
    assert_eq!(texts(&three), [""; 0]);

    let mut half = cluster(6, &[[1, 2, 4]]);
    [4, 5].into_iter().for_each(|node| kill(&mut half, node));
    assert_eq!(texts(&half), ["place g1 on nodes 1,2,6"]);
    let mut leaderless = half.clone();
    leaderless.groups.entry(GroupId(1)).and_modify(|group| group.leader_view = None);
    assert_eq!(texts(&leaderless), [""; 0]);
    change(&mut half, 6, |it| it.is_reachable = false);
    assert_eq!(texts(&half), [""; 0]);
}

#[test]
fn node_is_dead_after_the_timeout_and_gets_its_share_back_once_stable() {
    let mut liveness = Liveness::default();
    let start = Instant::now();
    let mut at = |seconds, is_reachable, is_heard| {
        let mut view = cluster(4, &[[1, 2, 3], [1, 2, 3]]);
        change(&mut view, 4, |it| {
            it.is_reachable = is_reachable;
            it.is_heard = is_heard;
        });
        view.may_balance = true;
        liveness.mark_dead(&mut view, start + Duration::from_secs(seconds), TIMEOUT);
        (view.is_dead(4), !crate::controller::balancing::plan(&view).steps.is_empty())
    };
    assert_eq!([at(0, false, false), at(299, false, true), at(300, false, false)], [(false, false); 3]);
    assert_eq!(at(600, false, false), (true, false));
    assert_eq!([at(700, true, false), at(800, false, false), at(1_099, true, false)], [(false, false); 3]);
    assert_eq!(at(1_100, true, false), (false, true));
}

#[test]
fn planned_group_that_lost_its_quorum_is_formed_again_after_its_voters_are_removed() {
    let mut view = cluster(5, &[[1, 4, 5]]);
    view.group_count = 0;
    let edit = |view: &mut View, change: fn(&mut ObservedGroup)| view.groups.get_mut(&GroupId(1)).map(change);
    edit(&mut view, |group| {
        group.leader_view = None;
        group.memberships = [(1, nodes([1, 4, 5]))].into();
    });
    [4, 5].into_iter().for_each(|node| kill(&mut view, node));
    assert_eq!(steps(&view), [4, 5].map(|node| Step::Retire { node, expected: 7 }));

    [4, 5].into_iter().for_each(|node| change(&mut view, node, |it| it.state = NodeState::Leaving));
    assert_eq!(texts(&view), ["place g1 on nodes 1,2,3"]);
    edit(&mut view, |group| {
        group.desired_voters = nodes([1, 2, 3]);
        group.version = 2;
    });
    edit(&mut view, |group| group.hosts.extend([(2, false), (3, false)]));
    assert_eq!(texts(&view), ["remove node 4", "remove node 5"]);

    [4, 5].into_iter().for_each(|node| change(&mut view, node, |it| it.state = NodeState::Removed));
    let former = |view: &View| {
        steps(view).into_iter().find_map(|step| if let Step::Form { on, .. } = step { Some(on) } else { None })
    };
    assert_eq!(former(&view), Some(1), "the last replica continues");
    edit(&mut view, |group| group.memberships.clear());
    assert_eq!(former(&view), Some(3), "a replica that has not voted is preferred");
}
