//! Nodes join and leave a running cluster.

use crate::support::{GROUPS, TIMEOUT, TestCluster, create_organisation, eventually, metric_value};
use std::collections::BTreeSet;
use std::sync::atomic::Ordering;
use std::time::Duration;
use vestibule_cluster::admin::AdminError;
use vestibule_cluster::{Cluster, Consistency};
use vestibule_engine::{
    CreateEvent, CreateOrganisation, CreateVenue, Currency, Directory, DirectoryCommand, Envelope, EventDetails,
    GetAccessibleHours, GetShowtimeRecord, GroupId, Money, NodeNumber, NodeState, Outcome, Planned, RequestId, Sale,
    ScheduleAccessible, ScheduleShowtime, SetPlacement, ShowtimeState, Timestamp, UserId, plan,
};

/// The voters of a group, according to its leader.
async fn voters(world: &TestCluster, group: GroupId) -> Option<BTreeSet<u64>> {
    let overview = world.admin().overview().await;
    let reports = overview.reports.iter().filter_map(|(_, report)| report.as_ref().ok());
    let led = reports.filter_map(|report| {
        let status = report.groups.iter().find(|status| status.group == group.0)?;
        (status.leader == report.node && !status.is_joint).then_some((status.term, status.voters.clone()))
    });
    led.max().map(|(_, voters)| voters.into_iter().collect())
}

/// Waits until all groups are on their desired nodes, and on no others.
async fn wait_for_placement(world: &TestCluster) {
    eventually("every group is where it is wanted", || async {
        let placements =
            world.admin().placements().await.ok().filter(|placements| placements.len() > GROUPS as usize)?;
        for (group, placement) in placements {
            let wanted: BTreeSet<u64> = placement.voters.iter().map(|voter| voter.0).collect();
            if voters(world, group).await? != wanted {
                return None;
            }
            let hosts = world.nodes.iter().filter(|(_, running)| running.node.state(group).is_some());
            let hosts: BTreeSet<u64> = hosts.map(|(id, _)| *id).collect();
            if group != GroupId::DIRECTORY && !hosts.is_subset(&wanted) {
                return None;
            }
        }
        Some(())
    })
    .await;
}

async fn wait_for_balance(world: &TestCluster) {
    eventually("the balance has settled", || async {
        let balance = world.admin().continue_rebalance().await.ok()?;
        (balance.state() == vestibule_proto::v1::BalanceState::Settled).then_some(())
    })
    .await;
    wait_for_placement(world).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_joins_takes_its_share_and_replaces_one_that_leaves() {
    let mut world = TestCluster::with_nodes(3).await;
    wait_for_placement(&world).await;
    let cluster = world.client();
    for request in 0..100 {
        assert!(create_organisation(&*cluster, request).await.result.is_ok());
    }
    // Three nodes are the minimum, so none can be drained.
    let refused = world.admin().drain(2, false).await;
    assert!(matches!(refused, Err(AdminError::TooFewNodes { node: 2, left: 2 })), "{refused:?}");
    assert!(matches!(world.admin().drain(9, false).await, Err(AdminError::NoSuchNode(9))));

    world.join(4).await;
    eventually("the node is known", || async { world.admin().nodes().await.ok()?.remove(&4) }).await;
    let moved = world.admin().rebalance().await.expect("the directory takes it").changed;
    assert!(!moved.is_empty());
    wait_for_balance(&world).await;
    assert!(
        world.admin().rebalance().await.expect("the directory answers").changed.is_empty(),
        "there is nothing more to move"
    );
    let taken = (1..=GROUPS).filter(|group| world.nodes[&4].node.state(GroupId(*group)).is_some()).count();
    assert!(taken >= 2, "node 4 has {taken} groups");

    // Remove a founding node that leads groups. Earlier commands are still deduplicated.
    world.admin().remove_node(1, false).await.expect("enough nodes remain");
    eventually("the node is removed", || async {
        let node = world.admin().nodes().await.ok()?.remove(&1)?;
        (node.state == NodeState::Removed).then_some(())
    })
    .await;
    assert_eq!(
        world.admin().remove_node(1, false).await.expect("removing a removed node succeeds").state,
        NodeState::Removed
    );
    assert!(world.admin().drain(1, false).await.is_err(), "a removed node cannot be drained");
    let reason = tokio::time::timeout(TIMEOUT, world.nodes[&1].node.failed())
        .await
        .expect("the node learns that it was removed");
    assert!(reason.contains("removed"), "{reason}");
    world.stop(1).await;
    wait_for_placement(&world).await;
    // At first the client knew only that node.
    assert!(create_organisation(&*cluster, 7).await.replayed);
    assert!(create_organisation(&*cluster, 1_000).await.result.is_ok());
    for running in world.nodes.values() {
        running
            .node
            .state(GroupId::DIRECTORY)
            .expect("every node hosts the directory")
            .audit()
            .expect("the audit is clean");
    }
    world.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: just long"]
async fn long_absent_founder_does_not_block_formation() {
    let world = TestCluster::with_absent_nodes(5, &[2]).await;
    wait_for_placement(&world).await;
    assert_eq!(voters(&world, GroupId::DIRECTORY).await.expect("the group has a leader").len(), 3);
    assert!(create_organisation(&*world.client_with_all_seeds(), 1).await.result.is_ok());
    world.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: just long"]
async fn long_added_node_replaces_absent_founder() {
    let mut world = TestCluster::with_absent_nodes(3, &[2]).await;
    wait_for_placement(&world).await;
    world.join(4).await;
    let all = BTreeSet::from([1, 3, 4]);
    eventually("the node has its share", || async {
        for group in (0..=GROUPS).map(GroupId) {
            voters(&world, group).await.filter(|voters| *voters == all)?;
        }
        Some(())
    })
    .await;
    assert!(create_organisation(&*world.client_with_all_seeds(), 1).await.result.is_ok());
    world.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_one_of_two_concurrent_drains_succeeds() {
    let mut world = TestCluster::with_nodes(3).await;
    wait_for_placement(&world).await;
    world.join(4).await;
    eventually("the node is known", || async { world.admin().nodes().await.ok()?.remove(&4) }).await;
    let cluster = world.client_with_all_seeds();
    assert!(create_organisation(&*cluster, 1).await.result.is_ok());

    // Either node may be drained, but not both.
    let first = world.admin();
    let second = world.admin();
    let (first, second) = tokio::join!(first.drain(1, false), second.drain(2, false));
    let drained = match (&first, &second) {
        (Ok(_), Err(AdminError::TooFewNodes { node: 2, left: 2 })) => 1,
        (Err(AdminError::TooFewNodes { node: 1, left: 2 }), Ok(_)) => 2,
        other => panic!("{other:?}"),
    };
    wait_for_placement(&world).await;
    eventually("the node is empty", || async {
        let node = &world.nodes[&drained].node;
        let hosted = (1..=GROUPS).filter(|group| node.state(GroupId(*group)).is_some()).count();
        let is_voter = voters(&world, GroupId::DIRECTORY).await?.contains(&drained);
        (hosted == 0 && !is_voter && node.leader(GroupId::DIRECTORY)? != drained).then_some(())
    })
    .await;
    assert_eq!(world.admin().nodes().await.expect("the nodes can be listed")[&drained].state, NodeState::Draining);
    assert!(create_organisation(&*cluster, 2).await.result.is_ok());

    // The drained node is still a member, and can be reactivated.
    assert_eq!(world.admin().activate(drained).await.expect("the node can be activated").state, NodeState::Active);
    assert!(!world.admin().rebalance().await.expect("the directory answers").changed.is_empty());
    wait_for_balance(&world).await;
    let hosted = (1..=GROUPS).filter(|group| world.nodes[&drained].node.state(GroupId(*group)).is_some()).count();
    assert!(hosted >= 2, "the node hosts {hosted} groups");
    assert!(create_organisation(&*cluster, 1).await.replayed);
    world.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn wiped_node_must_rejoin_with_new_id() {
    let mut world = TestCluster::with_nodes(3).await;
    wait_for_placement(&world).await;
    let cluster = world.client_with_all_seeds();
    assert!(create_organisation(&*cluster, 1).await.result.is_ok());
    world.stop(3).await;
    std::fs::remove_dir_all(world.directory_of(3)).expect("the directory can be removed");

    // The node is rejected under its old id, because it has lost its votes.
    world.restart(3).await;
    let reason = tokio::time::timeout(TIMEOUT, world.nodes[&3].node.failed()).await.expect("the node fails in time");
    assert!(reason.contains("new id"), "{reason}");
    world.stop(3).await;

    world.join(4).await;
    eventually("the node is known", || async { world.admin().nodes().await.ok()?.remove(&4) }).await;
    world.admin().remove_node(3, false).await.expect("enough nodes remain");
    eventually("the node is removed", || async {
        let node = world.admin().nodes().await.ok()?.remove(&3)?;
        (node.state == NodeState::Removed).then_some(())
    })
    .await;
    wait_for_placement(&world).await;
    assert!(create_organisation(&*cluster, 1).await.replayed);
    world.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn node_with_clock_skew_steps_down_and_timestamps_nothing() {
    let world = TestCluster::with_nodes(3).await;
    wait_for_placement(&world).await;
    let cluster = world.client_with_all_seeds();
    let leader = world.leader(GroupId::DIRECTORY).await;
    world.clocks[&leader].0.store(3_600_000, Ordering::SeqCst);
    eventually("other nodes take over leadership", || async {
        let all = (0..=GROUPS).map(GroupId);
        let others_lead = |group| world.nodes.values().all(|running| running.node.leader(group) != Some(leader));
        all.into_iter().all(others_lead).then_some(())
    })
    .await;
    // Log time is not an hour ahead, so ticks from correct clocks still move it.
    assert!(create_organisation(&*cluster, 1).await.result.is_ok());
    let report = eventually("the status reports the wrong clock", || async {
        let overview = world.admin().overview().await;
        overview.reports.into_iter().filter_map(|(_, report)| report.ok()).find(|report| report.clock_is_wild)
    })
    .await;
    assert_eq!(report.node, leader);
    assert!((3_590_000..3_610_000).contains(&report.clock_ahead_ms), "{}", report.clock_ahead_ms);
    let node = &world.nodes[&leader].node;
    assert_eq!(metric_value(node, "vestibule_node_clock_off"), 1);
    assert!((3_590_000..3_610_000).contains(&metric_value(node, "vestibule_node_clock_ahead_milliseconds")));

    world.clocks[&leader].0.store(0, Ordering::SeqCst);
    eventually("the clock is trusted again", || async {
        let overview = world.admin().overview().await;
        let wild = |report: &vestibule_proto::v1::StatusResponse| report.clock_is_wild;
        let reports: Vec<_> = overview.reports.into_iter().filter_map(|(_, report)| report.ok()).collect();
        (reports.len() == 3 && !reports.iter().any(wild)).then_some(())
    })
    .await;
    world.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn node_of_another_cluster_is_rejected() {
    let mut world = TestCluster::with_config(3, |config| {
        if [4, 5].contains(&config.id) {
            config.cluster = "other".to_owned();
        }
    })
    .await;
    wait_for_placement(&world).await;
    world.wait_to_be_added(4).await;
    let refused =
        world.admin().add_node(4, &world.addresses[&4]).await.expect_err("a node of another cluster is refused");
    assert!(refused.to_string().contains(r#"started for the cluster "other", and this is "test""#), "{refused}");
    // A foreign node cannot join by itself either. A later node of this cluster can.
    world.addresses.remove(&4);
    world.join(5).await;
    world.addresses.remove(&5);
    world.join(6).await;
    let nodes = eventually("node 6 is registered", || async {
        world.admin().nodes().await.ok().filter(|nodes| nodes.contains_key(&6))
    })
    .await;
    assert_eq!(nodes.into_keys().collect::<Vec<_>>(), [1, 2, 3, 6]);
    world.stop_all().await;
}

/// Regression test for simulator seed 16: the node's controller knew no address to send its decisions to.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long: just long"]
async fn long_a_node_that_was_started_without_others_can_lead_the_directory() {
    let mut world = TestCluster::with_nodes(3).await;
    wait_for_placement(&world).await;
    world.wait_to_be_added(4).await;
    world.admin().add_node(4, &world.addresses[&4]).await.expect("node 4 can be added");
    let cluster = world.client_with_all_seeds();
    let place = async |group, voters: [u64; 3]| {
        let voters = voters.map(NodeNumber).into();
        let request = DirectoryCommand::SetPlacement(SetPlacement { group, expected_version: None, voters });
        let envelope = Envelope { request: Some(RequestId(u128::from(group.0) + 77)), command: request };
        let cluster: &dyn Cluster = &*cluster;
        let placed = cluster.propose::<Directory>(GroupId::DIRECTORY, &envelope, TIMEOUT).await;
        assert!(placed.expect("the placement is applied").0.result.is_ok());
    };
    place(GroupId::DIRECTORY, [1, 2, 4]).await;
    wait_for_placement(&world).await;
    world.admin().transfer(GroupId::DIRECTORY, 4).await.expect("the leadership transfer succeeds");
    assert_eq!(world.leader(GroupId::DIRECTORY).await, 4);

    // The leader of the directory moves the groups.
    place(GroupId(1), [2, 3, 4]).await;
    wait_for_placement(&world).await;
    assert_eq!(voters(&world, GroupId(1)).await, Some(BTreeSet::from([2, 3, 4])));
    world.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn leadership_is_transferred_on_request() {
    let world = TestCluster::with_nodes(3).await;
    wait_for_placement(&world).await;
    let leader = world.leader(GroupId(1)).await;
    let to = *world.nodes.keys().find(|id| **id != leader).expect("there is another node");
    world.admin().transfer(GroupId(1), to).await.expect("the leadership transfer succeeds");
    assert_eq!(world.leader(GroupId(1)).await, to);
    let refused = world.admin().transfer(GroupId(1), 77).await;
    assert!(matches!(&refused, Err(AdminError::Failed(reason)) if reason.contains("not a voter")), "{refused:?}");
    world.stop_all().await;
}

/// A leader that tries to transfer its leadership to a dead node writes nothing until another leader is elected.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn leadership_is_not_offered_to_a_node_that_is_gone() {
    let mut world = TestCluster::with_nodes(3).await;
    wait_for_placement(&world).await;
    let leader = world.leader(GroupId::DIRECTORY).await;
    let gone = *world.nodes.keys().find(|id| **id != leader).expect("there is another node");
    world.stop(gone).await;
    eventually("the stopped node is silent for a second", || async {
        let reports = world.admin().overview().await.reports;
        let groups = reports.into_iter().filter_map(|(_, report)| report.ok()).flat_map(|report| report.groups);
        let mut followers =
            groups.filter(|group| group.group == GroupId::DIRECTORY.0).flat_map(|group| group.followers);
        followers.any(|follower| follower.node == gone && follower.silent_ms > 1_000).then_some(())
    })
    .await;
    let refused = world.admin().transfer(GroupId::DIRECTORY, gone).await;
    assert!(
        matches!(&refused, Err(AdminError::Failed(reason)) if reason.contains("not responded recently")),
        "{refused:?}"
    );
    assert!(create_organisation(&*world.client_with_all_seeds(), 1).await.result.is_ok());
    world.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_showtime_whose_gateway_died_is_finished() {
    let world = TestCluster::with_nodes(3).await;
    wait_for_placement(&world).await;
    let cluster = world.client_with_all_seeds();
    let by = UserId(7);
    let tell = |request: u128, command: DirectoryCommand| {
        let cluster = cluster.clone();
        async move {
            let envelope = Envelope { request: Some(RequestId(request)), command };
            let cluster: &dyn Cluster = &*cluster;
            let proposed = cluster.propose::<Directory>(GroupId::DIRECTORY, &envelope, TIMEOUT).await;
            proposed.expect("a reply comes").0.result.expect("the command is accepted")
        }
    };
    let ask = CreateOrganisation { by, name: "Odeon".to_owned() };
    let Outcome::OrganisationCreated { organisation } = tell(1, DirectoryCommand::CreateOrganisation(ask)).await else {
        panic!("an organisation is created");
    };
    let seat_map = plan::import(plan::theatre().as_bytes()).expect("the theatre is a good plan");
    let categories = seat_map.categories.len();
    let ask = CreateVenue {
        by,
        organisation,
        name: "Theatre".to_owned(),
        city: "Vienna".to_owned(),
        country: "AT".to_owned(),
        map: seat_map.into(),
    };
    let Outcome::VenueCreated { venue, .. } = tell(2, DirectoryCommand::CreateVenue(ask)).await else {
        panic!("a venue is created");
    };
    let details = EventDetails { title: "Play".to_owned(), ..EventDetails::default() };
    let ask = CreateEvent { by, organisation, details };
    let Outcome::EventStored { event, .. } = tell(3, DirectoryCommand::CreateEvent(ask)).await else {
        panic!("an event is created");
    };
    let price = Money { amount: 1_000, currency: Currency::new("EUR").expect("a currency") };
    let ask = ScheduleShowtime {
        by,
        event,
        venue,
        seat_map_version: None,
        starts_at: Timestamp(4_000_000_000_000),
        prices: vec![price; categories],
        sale: Sale::default(),
        draw_secret: [7; 32],
    };
    let ask = ScheduleAccessible { hours: 48, planned: Planned::Showtime(ask) };
    let envelope = Envelope { request: Some(RequestId(4)), command: DirectoryCommand::ScheduleAccessible(ask) };
    // This succeeds once the directory's level supports the command.
    let outcome = eventually("a showtime is scheduled", || async {
        let cluster: &dyn Cluster = &*cluster;
        cluster.propose::<Directory>(GroupId::DIRECTORY, &envelope, TIMEOUT).await.ok()?.0.result.ok()
    });
    let Outcome::ShowtimeStored { showtime } = outcome.await else { panic!("a showtime is scheduled") };
    assert_eq!(showtime.state, ShowtimeState::Provisioning);
    // No gateway completes the showtime, so the controller must.
    eventually("the showtime is active", || async {
        let cluster: &dyn Cluster = &*cluster;
        let query = GetShowtimeRecord(showtime.showtime);
        let asked = cluster.ask(query, Consistency::Linearizable, TIMEOUT).await;
        (asked.ok()??.state == ShowtimeState::Active).then_some(())
    })
    .await;
    // Its group has the setting too.
    let asked = GetAccessibleHours(showtime.showtime);
    let cluster: &dyn Cluster = &*cluster;
    let hours = cluster.ask(asked, Consistency::Linearizable, TIMEOUT).await;
    assert_eq!(hours.expect("an answer"), Some(48));
    tokio::time::timeout(Duration::from_secs(30), world.stop_all()).await.expect("the nodes stop in time");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn simultaneous_clock_jumps_do_not_advance_log_time() {
    let world = TestCluster::with_nodes(3).await;
    wait_for_placement(&world).await;
    let cluster = world.client_with_all_seeds();
    assert!(create_organisation(&*cluster, 1).await.result.is_ok());
    let set = |ms: i64| world.clocks.values().for_each(|clock| clock.0.store(ms, Ordering::SeqCst));
    let ailments =
        async || world.admin().quick_overview().await.ailments().iter().map(ToString::to_string).collect::<Vec<_>>();

    set(7_200_000);
    let said = eventually("all three nodes report the problem", || async {
        Some(ailments().await).filter(|said| said.len() == 3)
    })
    .await;
    assert!(said[0].starts_with("the clock of node 1 jumped by +120 min"), "{said:?}");

    // The command is retried until the clocks are corrected.
    let fix_clocks = async {
        ailments().await;
        set(0);
    };
    assert!(tokio::join!(create_organisation(&*cluster, 2), fix_clocks).0.result.is_ok());
    eventually("no log time is ahead", || async { ailments().await.is_empty().then_some(()) }).await;
    world.stop_all().await;
}

/// One planned group is never formed, and blocks a second that is formed and then loses its quorum too.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn planned_groups_that_lose_their_nodes_do_not_block_growth() {
    use vestibule_engine::{Directory, DirectoryCommand, Envelope, NodeNumber, PlanGroups, SetPlacement};
    let mut world = TestCluster::with_nodes(3).await;
    let admin = world.admin();
    let client = world.client_with_all_seeds();
    let are_placed = || async { (admin.placements().await.ok()?.len() > GROUPS as usize).then_some(()) };
    eventually("the first groups are placed on the founders", are_placed).await;
    for id in 4..=6 {
        world.join(id).await;
    }
    eventually("the cluster is complete", || async {
        let overview = admin.overview().await;
        let is_up = overview.placements.len() > GROUPS as usize && overview.differences().is_empty();
        (is_up && overview.nodes.len() == 6 && overview.level() > 2).then_some(())
    })
    .await;
    for id in [5, 6] {
        world.stop(id).await;
    }

    // The controller must not place the new groups first. If it does, they are formed, and the next two are tried.
    let client: &dyn vestibule_cluster::Cluster = &*client;
    let propose = async |command| {
        let envelope = Envelope { request: None, command };
        let replied = client.propose::<Directory>(GroupId::DIRECTORY, &envelope, crate::support::TIMEOUT).await;
        replied.expect("a reply").0.result.is_ok()
    };
    let place = |group, voters: [u64; 3]| {
        let group = GroupId(group);
        let voters = voters.map(NodeNumber).into();
        DirectoryCommand::SetPlacement(SetPlacement { group, voters, expected_version: Some(0) })
    };
    let mut count = GROUPS + 2;
    loop {
        let plan = DirectoryCommand::PlanGroups(PlanGroups { count });
        let commands = [plan, place(count - 1, [1, 5, 6]), place(count, [1, 4, 5])];
        if futures::future::join_all(commands.map(&propose)).await == [true; 3] {
            break;
        }
        count += 2;
        assert!(count < 30, "the placements were never stored");
    }
    eventually("the second group is formed", || async { world.nodes[&1].node.leader(GroupId(count)) }).await;
    world.stop(4).await;
    assert!(admin.group_plan().await.expect("a plan").count < count - 1);

    for id in 4..=6 {
        admin.remove_node(id, false).await.expect("the node is being removed");
    }
    eventually("all groups get showtimes, on the remaining nodes", || async {
        let overview = admin.overview().await;
        let plan = admin.group_plan().await.ok()?;
        (plan.count == count && overview.present().len() == 3 && overview.differences().is_empty()).then_some(())
    })
    .await;
    world.stop_all().await;
}
