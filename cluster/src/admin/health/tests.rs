use super::*;
use vestibule_engine::NodeNumber;
use vestibule_proto::v1::Follower;

/// Three nodes with a replica of the directory, led by node 1.
fn overview() -> Overview {
    let report = |node: u64| {
        let voters = vec![1, 2, 3];
        let directory = GroupStatus { leader: 1, term: 1, voters, ..GroupStatus::default() };
        let status = StatusResponse { node, groups: vec![directory], ..StatusResponse::default() };
        (format!("{node}:1"), Ok(status))
    };
    let group = GroupId::DIRECTORY;
    let placement = PlacementRecord { group, voters: [1, 2, 3].map(NodeNumber).into(), version: 1 };
    Overview {
        nodes: BTreeMap::new(),
        placements: BTreeMap::from([(group, placement)]),
        reports: (1..=3).map(report).collect(),
        silence: None,
    }
}

fn texts(issues: Vec<HealthIssue>) -> Vec<String> {
    issues.iter().map(ToString::to_string).collect()
}

#[test]
fn replica_lags_until_it_reaches_leaders_earlier_index() {
    let applied = |indexes: [u64; 3], change: fn(&mut GroupStatus)| {
        let mut overview = overview();
        for (node, index) in indexes.into_iter().enumerate() {
            overview.reports[node].1.as_mut().expect("the node has a report").groups[0].applied_index = index;
        }
        change(&mut overview.reports[2].1.as_mut().expect("the node has a report").groups[0]);
        overview
    };
    let earlier = applied([50, 48, 3], |_| {});
    assert_eq!(applied([60, 58, 50], |_| {}).behind(&earlier), []);
    let mut unsynced = applied([50; 3], |_| {});
    unsynced.reports[0].1.as_mut().expect("the node has a report").groups[0].followers =
        vec![Follower { node: 3, matched_index: 49, silent_ms: 0 }];
    for now in [
        applied([60, 58, 49], |_| {}),
        applied([50; 3], |copy| copy.is_late = true),
        applied([50; 3], |copy| copy.leader = 0),
        unsynced,
    ] {
        assert_eq!(texts(now.behind(&earlier)), ["node 3 is catching up, or cut off from the leaders, in g0"]);
    }
}

#[test]
fn dead_voter_is_reported_although_its_address_answers() {
    let mut overview = overview();
    let record = |(node, (address, _)): (u64, &(String, _))| {
        let address = address.clone();
        let state = NodeState::Active;
        (node, NodeRecord { node: NodeNumber(node), address, incarnation: 1, state, version: 1 })
    };
    overview.nodes = (1..).zip(&overview.reports).map(record).collect();
    assert!(overview.silent().is_empty() && overview.under_replicated().is_empty());
    assert!(overview.obstacles_to_stopping(&[1], &overview).is_empty());
    assert_eq!(overview.obstacles_to_stopping(&[1, 2], &overview).len(), 1);

    overview.reports[2].1.as_mut().expect("the node has a report").node = 7;
    assert!(texts(overview.silent())[0].ends_with("node 7 has this address now"));
    assert_eq!(overview.under_replicated(), [GroupId::DIRECTORY]);
    let obstacles = overview.obstacles_to_stopping(&[1], &overview);
    assert_eq!(obstacles, ["g0 would lose its quorum: 1 of 3 voters would be up to date"]);
    assert!(overview.obstacles_to_stopping(&[7], &overview).is_empty());
}

/// Node 4 is a lagging learner of g1, in which it will replace node 3.
fn moving() -> Overview {
    let mut overview = overview();
    overview.reports.push(("4:1".to_owned(), Ok(StatusResponse { node: 4, ..StatusResponse::default() })));
    for (address, report) in &mut overview.reports {
        let report = report.as_mut().expect("the node has a report");
        report.groups.push(GroupStatus {
            group: 1,
            leader: 1,
            voters: vec![1, 2, 3],
            learners: vec![4],
            is_late: report.node == 4,
            ..GroupStatus::default()
        });
        let node = NodeNumber(report.node);
        let record =
            NodeRecord { node, address: address.clone(), incarnation: 1, state: NodeState::Active, version: 1 };
        overview.nodes.insert(node.0, record);
    }
    let group = GroupId(1);
    overview.placements.insert(group, PlacementRecord { group, voters: [1, 2, 4].map(NodeNumber).into(), version: 2 });
    overview
}

#[test]
fn replica_on_its_way_is_no_problem() {
    let overview = moving();
    assert_eq!(texts(overview.routine_moves()), ["g1 is on [1, 2, 3] but should be on [1, 2, 4]"]);
    assert_eq!(overview.faults(), []);
    assert_eq!(overview.behind(&overview), []);
    assert_eq!(overview.under_replicated(), []);
    assert!(overview.obstacles_to_stopping(&[2], &overview).is_empty());
}

#[test]
fn move_is_a_problem_if_it_is_stuck_or_needed() {
    let faults = |change: fn(&mut Overview)| {
        let mut overview = moving();
        change(&mut overview);
        texts(overview.faults())
    };
    let misplaced = ["g1 is on [1, 2, 3] but should be on [1, 2, 4]"];
    assert_eq!(faults(|it| it.reports[3].1 = Err("off".to_owned())), misplaced, "the target is dead");
    assert_eq!(faults(|it| it.reports[2].1 = Err("off".to_owned())), misplaced, "a voter is dead");
    assert_eq!(faults(|it| it.nodes.get_mut(&3).expect("a node").state = NodeState::Draining), misplaced);
    let stuck = faults(|it| it.reports[0].1.as_mut().expect("a report").obstacles.push("g1 waits".to_owned()));
    assert_eq!(stuck, ["g1 waits"]);
}

#[test]
fn controller_that_misses_a_leader_is_overruled() {
    let mut overview = overview();
    let obstacles = vec![HealthIssue::NoLeader(GroupId::DIRECTORY).to_string(), "g0 waits".to_owned()];
    overview.reports[1].1.as_mut().expect("the node has a report").obstacles = obstacles;
    assert_eq!(texts(overview.faults()), ["g0 waits"]);
}

#[test]
fn future_log_time_is_reported() {
    let mut overview = overview();
    overview.reports[0].1.as_mut().expect("the node has a report").groups[0].time_ahead_ms = 7_140_000;
    assert!(texts(overview.ailments())[0].contains("are frozen and its holds will not expire for 119 min"));
}

#[test]
fn every_node_issue_is_reported() {
    assert!(overview().faults().is_empty());
    let with = |change: fn(&mut StatusResponse)| {
        let mut overview = overview();
        change(overview.reports[2].1.as_mut().expect("the node has a report"));
        overview
    };
    let lacking = with(|report| report.groups.clear());
    assert_eq!(texts(lacking.faults()), ["node 3 is a voter of g0 but has no replica yet"]);
    assert_eq!(lacking.differences(), lacking.faults(), "every difference is a fault");
    let full = with(|report| report.disk_full = true);
    assert_eq!(texts(full.faults()), ["the disk of node 3 is full"]);
    let skewed = with(|report| {
        report.clock_is_wild = true;
        report.clock_ahead_ms = 1_500;
    });
    assert_eq!(texts(skewed.faults()), ["the clock of node 3 is off, by +1500 ms"]);
    let expired = with(|report| report.certificate_seconds_left = Some(-7));
    assert_eq!(texts(expired.faults()), ["the certificate of node 3 has expired"]);
    assert!(expired.ending().is_empty() && expired.differences().is_empty());
    let ending = with(|report| {
        report.certificate_seconds_left = Some(864_000);
        report.authority_seconds_left = Some(31 * 86_400);
    });
    assert!(ending.faults().is_empty(), "the warning is not a fault yet");
    assert_eq!(texts(ending.ending()), ["the certificate of node 3 expires in 10 days"]);
    let authority = with(|report| report.authority_seconds_left = Some(1));
    let expected = "the CA certificate that node 3 trusts expires in 1 second";
    assert_eq!(texts(authority.ending()), [expected]);
    let mut short = with(|report| {
        report.memory_used_bytes = 290 << 20;
        report.memory_limit_bytes = 400 << 20;
        report.set_memory(MemoryState::Scarce);
    });
    assert!(short.faults().is_empty(), "nothing is refused yet");
    assert!(texts(short.filling())[0].starts_with("node 3 uses 290 of 400 MiB of memory: if usage keeps growing"));
    short.reports[2].1.as_mut().expect("the node has a report").set_memory(MemoryState::Short);
    let expected = "node 3 uses 290 of 400 MiB of memory: no new venues, drafts and performances are accepted. Add a \
     node, or give it more memory";
    assert_eq!(texts(short.faults()), [expected]);
    assert!(short.filling().is_empty() && short.differences().is_empty());
    let detour = with(|report| report.forwards_to = vec![1]);
    let expected = "a gateway or tool recently could not reach node 1: node 3 forwarded its requests";
    assert!(detour.faults().is_empty() && detour.detours() == [expected], "a detour is reported but is not a fault");
    // Older versions are not an error.
    let mut mixed = with(|report| {
        report.level_max = 2;
        report.clients_level = 1;
    });
    assert!(mixed.faults().is_empty());
    let waits = |why: &str| format!("the upgrade to level 2 is pending: {why}");
    let runs = |node: u64| waits(&format!("node {node} runs an older version"));
    assert_eq!(mixed.outdated(), [runs(1), runs(2)]);
    let answering = |overview: &mut Overview, change: fn(&mut StatusResponse)| {
        overview.reports.iter_mut().for_each(|(_, report)| change(report.as_mut().expect("the node has a report")));
    };
    answering(&mut mixed, |report| report.level_max = 2);
    let used = "node 3 has just started, or an older gateway or tool recently used it";
    assert_eq!(mixed.outdated(), [waits(used)]);
    answering(&mut mixed, |report| report.groups[0].level = 2);
    assert!(mixed.outdated().is_empty(), "nothing is outdated once the level is raised");
    // A node with a full disk or a skewed clock can still be drained.
    assert!(full.differences().is_empty() && skewed.differences().is_empty());
}

#[test]
fn cluster_that_cannot_sell_with_this_release_is_reported() {
    let too_old = |level_max, level| {
        let mut overview = overview();
        for report in overview.reports.iter_mut().flat_map(|(_, report)| report) {
            report.level_max = level_max;
            report.groups[0].level = level;
        }
        overview.too_old()
    };
    assert!(too_old(5, 5).is_some_and(|it| it.starts_with("node 1 runs a release before 0.6.0")));
    assert_eq!(too_old(7, 2).as_deref(), Some("1 of 1 groups take no requests until they are raised to level 6"));
    assert_eq!(too_old(7, 6), None);
}

#[test]
fn leader_without_quorum_is_ignored() {
    let leads = |overview: &Overview| {
        let leads = overview.led()[&GroupId::DIRECTORY].is_some();
        assert_eq!(overview.leads(1), usize::from(leads));
        leads
    };
    let mut overview = overview();
    overview.reports[1].1 = Err("off".to_owned());
    assert!(leads(&overview), "two of three nodes are a quorum");
    overview.reports[2].1 = Err("off".to_owned());
    assert!(!leads(&overview));
    assert_eq!(texts(overview.faults()), ["g0 has no leader that is reachable"]);
    // The caller may be cut off from nodes that the leader still reaches.
    let received = |silent_ms| Follower { node: 2, matched_index: 0, silent_ms };
    let leader = overview.reports[0].1.as_mut().expect("the node has a report");
    leader.groups[0].followers.push(received(200));
    assert!(leads(&overview));
    overview.reports[0].1.as_mut().expect("the node has a report").groups[0].followers =
        vec![received(CONTACT_AGE_MAX_MS + 1)];
    assert!(!leads(&overview));
}
