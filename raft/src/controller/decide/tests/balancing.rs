//! Tests of balancing by weight, and of preparing for large openings.

use super::*;
use crate::controller::balancing::{forecast, plan, report};
use crate::controller::liveness::Liveness;
use crate::controller::weights::Weights;
use std::collections::BTreeMap;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::{LARGE_SALE_BUYERS, ShowtimeId, Timestamp, TourId};
use vestibule_proto::v1::{BalanceState, ClashCause};

const MINUTE: u64 = 60_000;
const NOW: Timestamp = Timestamp(100_000 * MINUTE);
const WINDOW: Duration = Duration::from_secs(300);

/// A stable cluster of `count` nodes, with a shard on each list of voters.
fn stable(count: NodeId, shards: &[[NodeId; 3]]) -> View {
    View { may_balance: true, ..cluster(count, shards) }
}

fn shard(view: &mut View, id: u32) -> &mut ObservedGroup {
    view.groups.get_mut(&GroupId(id)).expect("the group exists")
}

fn led(view: &mut View, id: u32) -> &mut LeaderView {
    shard(view, id).leader_view.as_mut().expect("the group has a leader")
}

fn sale(group: u32) -> ShowtimeId {
    ShowtimeId::new(GroupId(group), 1)
}

/// Schedules sales as `(sale, minutes from now, expected buyers)`.
fn with_openings(mut view: View, sales: &[(ShowtimeId, i64, u64)]) -> View {
    for &(showtime, minutes, _) in sales {
        let at = NOW.0.saturating_add_signed(minutes * MINUTE.cast_signed());
        led(&mut view, showtime.group().0).openings.push(v1::Opening { showtime: showtime.0, at, joined: 0 });
    }
    let mut view = view.with_demand(NOW, &sales.iter().map(|&(showtime, _, buyers)| (showtime, buyers)).collect());
    view.freeze(WINDOW, &BTreeMap::new());
    view
}

fn planned(view: &View) -> (Vec<String>, BalanceState) {
    let balancing = plan(view);
    (balancing.steps.iter().map(ToString::to_string).collect(), balancing.state)
}

/// Completes the planned moves until there are none. Returns their number.
fn settle(view: &mut View) -> usize {
    let mut count = 0;
    while let steps @ [_, ..] = &plan(view).steps[..] {
        for step in steps {
            let Step::Place { group: id, voters, .. } = step else { panic!("{step}") };
            let voters = Vec::from_iter(voters.iter().copied());
            let ObservedGroup { desired_voters, leader_view, hosts, .. } = group(&voters, voters[0], &voters);
            let moved = shard(view, id.0);
            *moved = ObservedGroup { desired_voters, leader_view, hosts, ..moved.clone() };
            count += 1;
        }
    }
    count
}

#[test]
fn heavy_shards_move_first_and_two_at_a_time() {
    let mut grown = stable(6, &[[1, 2, 3]; 8]);
    (3..=6).for_each(|id| shard(&mut grown, id).weight = 40 << 20);
    let first = ["place g3 on nodes 1,2,4", "place g4 on nodes 1,3,5"];
    assert_eq!(planned(&grown), (first.map(String::from).into(), BalanceState::Moving));

    let mut moving = grown.clone();
    shard(&mut moving, 3).desired_voters = nodes([1, 2, 4]);
    assert_eq!(planned(&moving).0, first[1..], "one of the two slots is taken");
    shard(&mut moving, 4).desired_voters = nodes([1, 3, 5]);
    assert_eq!(planned(&moving), (vec![], BalanceState::Moving));

    let expected = forecast(&grown);
    assert!(settle(&mut grown) >= expected.len() && expected.iter().any(|it| it.group == 3), "{expected:?}");
    let heavy_on = |node| (3..=6).filter(|id| grown.groups[&GroupId(*id)].desired_voters.contains(&node)).count();
    assert_eq!([1, 2, 3, 4, 5, 6].map(heavy_on), [2; 6]);
    assert_eq!(planned(&grown), (vec![], BalanceState::Settled));
    let shares = report(&grown, BalanceState::Settled).nodes;
    assert!(shares.len() == 6 && shares.iter().all(|it| it.weight * 10 <= it.share * 11), "{shares:?}");
    assert_eq!(grown.groups[&GroupId::DIRECTORY].desired_voters, nodes([1, 2, 3]));
}

#[test]
fn group_stays_until_its_last_move_is_complete() {
    let grown = stable(4, &[[1, 2, 3]]);
    assert_eq!(planned(&grown).0, ["place g1 on nodes 1,2,4"]);
    let changes: [fn(&mut ObservedGroup); 3] = [
        |group| group.leader_view = None,
        |group| _ = group.hosts.insert(2, false),
        |group| _ = group.hosts.insert(4, true),
    ];
    for change in changes {
        let mut view = grown.clone();
        change(shard(&mut view, 1));
        let (steps, state) = planned(&view);
        assert!(steps.is_empty() && state != BalanceState::Settled, "{steps:?}, {state:?}");
    }
}

#[test]
fn unhealthy_node_gets_no_replica() {
    let mut grown = stable(4, &[[1, 2, 3]; 4]);
    grown.nodes.entry(4).and_modify(|node| node.is_healthy = false);
    assert_eq!(planned(&grown), (vec![], BalanceState::Settled));
}

#[test]
fn overloaded_nodes_give_replicas_away_although_they_are_slow() {
    let mut grown = stable(4, &[[1, 2, 3]; 4]);
    grown.nodes.range_mut(..4).for_each(|(_, node)| node.is_healthy = false);
    assert_eq!(planned(&grown).0.len(), 2);
}

#[test]
fn new_controller_resumes_balancing_soon() {
    let mut liveness = Liveness::default();
    let start = Instant::now();
    let may_balance = [0, 3].map(|seconds| {
        let mut view = cluster(4, &[[1, 2, 3]]);
        liveness.mark_stable(&mut view, start + Duration::from_secs(seconds), Duration::from_secs(15));
        view.may_balance
    });
    assert_eq!(may_balance, [false, true]);
}

#[test]
fn move_to_a_failing_node_is_cancelled_unless_the_group_needs_it() {
    let mut moving = stable(4, &[[1, 2, 3]]);
    shard(&mut moving, 1).desired_voters = nodes([1, 2, 4]);
    let is_cancelled = |change: fn(&mut BTreeMap<NodeId, ObservedNode>)| {
        let mut view = moving.clone();
        change(&mut view.nodes);
        steps(&view).contains(&Step::Place { group: GroupId(1), voters: nodes([1, 2, 3]), expected: 1 })
    };
    assert!(!is_cancelled(|_| {}));
    assert!(!is_cancelled(|nodes| _ = nodes.entry(4).and_modify(|node| node.is_healthy = false)), "it is only slow");
    assert!(is_cancelled(|nodes| _ = nodes.entry(4).and_modify(|node| node.is_disk_full = true)));
    assert!(is_cancelled(|nodes| _ = nodes.entry(4).and_modify(|node| node.is_reachable = false)));
    assert!(!is_cancelled(|nodes| nodes.range_mut(3..).for_each(|(_, node)| node.is_reachable = false)));

    let mut stalled = View { may_balance: false, ..moving };
    stalled.nodes.entry(4).and_modify(|node| node.is_reachable = false);
    assert!(!steps(&stalled).iter().any(|step| matches!(step, Step::Place { .. })), "it has only just fallen silent");
}

#[test]
fn balancing_waits_for_stable_nodes_or_an_operator() {
    let mut liveness = Liveness::default();
    let start = Instant::now();
    let at = |liveness: &mut Liveness, seconds, count| {
        let mut view = cluster(count, &[[1, 2, 3]; 4]);
        liveness.mark_stable(&mut view, start + Duration::from_secs(seconds), Duration::from_secs(15));
        plan(&view).state
    };
    let states = [(0, 3), (20, 4), (30, 5), (44, 5), (45, 5)].map(|(seconds, count)| at(&mut liveness, seconds, count));
    assert_eq!(states[0], BalanceState::Settled);
    assert_eq!(
        states[1..],
        [BalanceState::Waiting, BalanceState::Waiting, BalanceState::Waiting, BalanceState::Moving]
    );
    liveness.request_balancing();
    assert_eq!(at(&mut liveness, 50, 6), BalanceState::Moving);
    liveness.record_settled();
    assert_eq!(at(&mut liveness, 51, 7), BalanceState::Waiting);
}

#[test]
fn weight_adds_memory_load_and_coming_buyers() {
    let mut view =
        with_openings(stable(3, &[[1, 2, 3]; 5]), &[(sale(4), 600, 1_000_000), (sale(5), 20_000, 1_000_000)]);
    shard(&mut view, 2).memory = 100 << 20;
    led(&mut view, 3).cost = 305_000;
    Weights::default().update(&mut view, Instant::now(), WEIGHT_MIN);
    assert_eq!(Vec::from_iter(view.groups.values().map(|group| group.weight >> 20)), [8, 8, 108, 417, 484, 8]);
}

#[test]
fn fluctuating_load_moves_nothing_and_lasting_load_does() {
    let mut view = stable(6, &[[1, 2, 3]; 7]);
    let mut weights = Weights::default();
    let start = Instant::now();
    let mut run = |view: &mut View, seconds: std::ops::Range<u64>, cost: fn(u64, u32) -> u64| -> usize {
        let mut round = |second| {
            (1..=7).for_each(|id| led(view, id).cost = cost(second, id));
            weights.update(view, start + Duration::from_secs(second), WEIGHT_MIN);
            settle(view)
        };
        seconds.map(&mut round).sum()
    };
    assert!(run(&mut view, 0..1, |_, _| 100_000) > 0);
    assert_eq!(run(&mut view, 1..120, |_, _| 100_000), 0);
    let swings = |second, id| 75_000 + 50_000 * ((second / 7 + u64::from(id)) % 2);
    assert_eq!(run(&mut view, 120..800, swings), 0, "each shard swings by a quarter, out of step with the others");
    let burst = |second, id| if id == 1 && second < 830 { 900_000 } else { 100_000 };
    assert_eq!(run(&mut view, 800..1_000, burst), 0, "one shard is busy for half a minute");
    assert!(run(&mut view, 1_000..1_200, |_, id| if id == 1 { 2_000_000 } else { 100_000 }) > 0);
    assert_eq!(Vec::from_iter(report(&view, plan(&view).state).oversized.iter().map(|it| it.group)), [1]);
}

#[test]
fn only_a_large_opening_freezes_and_only_for_its_window() {
    let frozen =
        |minutes, buyers| !with_openings(stable(4, &[[1, 2, 3]]), &[(sale(1), minutes, buyers)]).freezes.is_empty();
    assert_eq!([5, 4, 0, -4, -5].map(|minutes| frozen(minutes, LARGE_SALE_BUYERS)), [false, true, true, true, false]);
    assert!(!frozen(0, LARGE_SALE_BUYERS - 1));

    let mut crowded = stable(4, &[[1, 2, 3]]);
    led(&mut crowded, 1).openings.push(v1::Opening { showtime: sale(1).0, at: NOW.0, joined: LARGE_SALE_BUYERS });
    assert_eq!(with_openings(crowded, &[]).freezes.len(), 1, "more have joined than anybody expected");
}

#[test]
fn freeze_protects_only_the_nodes_of_its_shard_until_it_is_lifted() {
    let shards = [[1, 2, 3], [1, 2, 3], [1, 4, 5], [4, 5, 6], [4, 5, 6], [4, 5, 6]];
    let mut view = with_openings(stable(7, &shards), &[(sale(1), 2, LARGE_SALE_BUYERS)]);
    let before = view.clone();
    assert!(settle(&mut view) > 0);
    for id in [1, 2, 3].map(GroupId) {
        assert_eq!(view.groups[&id].desired_voters, before.groups[&id].desired_voters, "{id} is led from node 1");
    }

    let mut small = with_openings(stable(4, &[[1, 2, 3]; 4]), &[(sale(1), 2, LARGE_SALE_BUYERS)]);
    assert_eq!(planned(&small), (vec![], BalanceState::Frozen));
    let until = NOW.0 + 7 * MINUTE;
    assert_eq!(report(&small, BalanceState::Frozen).freezes, [v1::Freeze { group: 1, nodes: vec![1, 2, 3], until }]);
    small.freeze(WINDOW, &[(sale(1), Timestamp(until))].into());
    assert_eq!(planned(&small).1, BalanceState::Moving);
}

#[test]
fn freeze_delays_a_move_unless_a_node_is_lost() {
    let mut opening = with_openings(stable(4, &[[1, 2, 3]; 2]), &[(sale(1), 2, LARGE_SALE_BUYERS)]);
    led(&mut opening, 0).learners.clear();
    let joins = Step::AddLearner { group: GroupId(0), leader: 1, node: 4, seen: membership(5) };
    assert_eq!(steps(&opening), [joins], "a node joins, but no leader moves");
    led(&mut opening, 0).learners = nodes([4]);

    shard(&mut opening, 2).desired_voters = nodes([1, 2, 4]);
    assert_eq!(decide(&opening, true), Decision::default());
    assert_eq!(plan(&opening).state, BalanceState::Frozen);
    let moves = [Step::AddLearner { group: GroupId(2), leader: 1, node: 4, seen: membership(5) }];
    assert_eq!(steps(&View { freezes: Vec::new(), ..opening.clone() }), moves);
    opening.nodes.entry(3).and_modify(|node| node.is_reachable = false);
    assert_eq!(steps(&opening), moves);
}

#[test]
fn sales_that_open_together_get_different_nodes() {
    let shards = [[1, 2, 3], [1, 2, 3], [4, 5, 6], [4, 5, 6], [4, 5, 6]];
    let moves = |apart: i64| {
        let sales = [(sale(1), 600, LARGE_SALE_BUYERS), (sale(2), 600 + apart, LARGE_SALE_BUYERS)];
        let mut view = with_openings(stable(6, &shards), &sales);
        let count = settle(&mut view);
        (count > 0, view.groups[&GroupId(1)].desired_voters.is_disjoint(&view.groups[&GroupId(2)].desired_voters))
    };
    assert_eq!([0, 59, 60].map(moves), [(true, true), (true, true), (false, false)]);
}

#[test]
fn sales_that_open_together_get_different_leaders_even_in_their_freeze() {
    let shards = [[2, 1, 3], [2, 1, 3], [3, 1, 2]];
    let transfers =
        |minutes| steps(&with_openings(stable(3, &shards), &[1, 2].map(|id| (sale(id), minutes, LARGE_SALE_BUYERS))));
    let transfer = [Step::Transfer { group: GroupId(1), leader: 2, to: 1 }];
    assert_eq!(transfers(600), transfer);
    assert_eq!(transfers(1), transfer);
    assert_eq!(transfers(-1), [], "the sales have opened");
}

#[test]
fn openings_that_cannot_be_separated_are_reported() {
    let shards = [[1, 2, 3], [2, 1, 3], [3, 1, 2], [1, 2, 3]];
    let causes = |sales: &[ShowtimeId], minutes| {
        let sales = Vec::from_iter(sales.iter().map(|id| (*id, minutes, LARGE_SALE_BUYERS)));
        let view = with_openings(stable(3, &shards), &sales);
        Vec::from_iter(report(&view, BalanceState::Settled).clashes.iter().map(v1::Clash::cause))
    };
    let next_month = 30 * 24 * 60;
    assert_eq!(causes(&[1, 2, 3].map(sale), 60), []);
    assert_eq!(causes(&[1, 4].map(sale), 60), [ClashCause::SameLeader; 2]);
    assert_eq!(causes(&[1, 4].map(sale), next_month), [], "there is time to move a leader");
    assert_eq!(causes(&[1, 2, 3, 4].map(sale), next_month), [ClashCause::SameLeader; 4]);
    assert_eq!(causes(&[sale(1), ShowtimeId::new(GroupId(1), 2)], next_month), [ClashCause::SameGroup; 2]);
    assert_eq!(causes(&[0, 1].map(|round| TourId::new(GroupId(1), 9).round(round)), 60), []);
}
