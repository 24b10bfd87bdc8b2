//! Nodes that are low on memory reject new permanent state, while running sales continue.

use crate::support::{TIMEOUT, TestCluster, eventually, metric_value};
use std::sync::atomic::Ordering;
use std::time::Instant;
use vestibule_cluster::{Cluster, Consistency, GrpcCluster, ProposeError};
use vestibule_engine::{
    CreateEvent, CreateOrganisation, CreateVenue, Currency, Directory, DirectoryCommand, Envelope, EventDetails,
    EventId, GetShowtimeRecord, GroupId, JoinQueue, Method, Money, OpenQueue, OrganisationId, Outcome, Reply,
    RequestId, Sale, ScheduleShowtime, Shard, ShardCommand, ShowtimeId, ShowtimeRecord, ShowtimeState, Timestamp,
    UserId, VenueId, plan,
};

const BY: UserId = UserId(7);

fn venue() -> DirectoryCommand {
    DirectoryCommand::CreateVenue(CreateVenue {
        by: BY,
        organisation: OrganisationId(1),
        name: "Theatre".to_owned(),
        city: "Vienna".to_owned(),
        country: "AT".to_owned(),
        map: plan::import(plan::theatre().as_bytes()).expect("the theatre is a good plan").into(),
    })
}

async fn propose_to_directory(
    cluster: &GrpcCluster,
    request: u128,
    command: DirectoryCommand,
) -> Result<Reply, ProposeError> {
    let envelope = Envelope { request: Some(RequestId(request)), command };
    Ok((cluster as &dyn Cluster).propose::<Directory>(GroupId::DIRECTORY, &envelope, TIMEOUT).await?.0)
}

/// Creates an organisation with a venue, and schedules a showtime there. Only the controller finishes the showtime.
async fn schedule(cluster: &GrpcCluster) -> ShowtimeRecord {
    let found = CreateOrganisation { by: BY, name: "Odeon".to_owned() };
    let details = EventDetails { title: "Play".to_owned(), ..EventDetails::default() };
    let organisation = OrganisationId(1);
    let before = [
        DirectoryCommand::CreateOrganisation(found),
        venue(),
        DirectoryCommand::CreateEvent(CreateEvent { by: BY, organisation, details }),
    ];
    for (request, command) in (1..).zip(before) {
        propose_to_directory(cluster, request, command)
            .await
            .expect("a reply comes")
            .result
            .expect("the command is accepted");
    }
    let price = Money { amount: 1_000, currency: Currency::new("EUR").expect("a currency") };
    let seat_map = plan::import(plan::theatre().as_bytes()).expect("the theatre is a good plan");
    let ask = ScheduleShowtime {
        by: BY,
        event: EventId(1),
        venue: VenueId(1),
        seat_map_version: None,
        starts_at: Timestamp(4_000_000_000_000),
        prices: vec![price; seat_map.categories.len()],
        sale: Sale { method: Method::Fifo, ..Sale::default() },
        draw_secret: [7; 32],
    };
    // This succeeds once the groups are registered. Each attempt needs a new request id, because refusals are stored
    // and replayed.
    let mut requests = 100..;
    eventually("a showtime is scheduled", || {
        let reported = propose_to_directory(
            cluster,
            requests.next().expect("the range is unbounded"),
            DirectoryCommand::ScheduleShowtime(ask.clone()),
        );
        async {
            match reported.await.ok()?.result.ok()? {
                Outcome::ShowtimeStored { showtime } => Some(*showtime),
                _ => None,
            }
        }
    })
    .await
}

async fn join(cluster: &GrpcCluster, showtime: ShowtimeId, user: u128) -> Result<Outcome, ProposeError> {
    let command = ShardCommand::JoinQueue(JoinQueue { showtime, user: UserId(user) });
    let envelope = Envelope { request: None, command };
    let proposed = (cluster as &dyn Cluster).propose::<Shard>(showtime.group(), &envelope, TIMEOUT).await?;
    Ok(proposed.0.result.expect("the command is accepted"))
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn low_memory_node_blocks_growth_but_not_sales() {
    let world = TestCluster::with_nodes(3).await;
    let cluster = world.client_with_all_seeds();
    let accepted = schedule(&cluster).await;
    let short =
        (1..=3).find(|id| Some(*id) != world.nodes[&1].node.leader(GroupId::DIRECTORY)).expect("there is another node");
    world.memories[&short].0.store(85, Ordering::SeqCst);
    eventually("the metrics report low memory", || async {
        (metric_value(&world.nodes[&short].node, "vestibule_node_memory_short") == 1).then_some(())
    })
    .await;

    // A showtime that was accepted earlier is still finished.
    eventually("the showtime is active", || async {
        let query = GetShowtimeRecord(accepted.showtime);
        let cluster: &dyn Cluster = &*cluster;
        let asked = cluster.ask(query, Consistency::Linearizable, TIMEOUT).await;
        (asked.ok()??.state == ShowtimeState::Active).then_some(())
    })
    .await;

    let mut requests = 10..;
    let refused = eventually("a venue is refused", || {
        let cluster = cluster.clone();
        let request = requests.next().expect("the range is unbounded");
        async move {
            let begun = Instant::now();
            let refused = propose_to_directory(&cluster, request, venue()).await.err()?;
            assert!(begun.elapsed() < TIMEOUT / 2, "the refused request is not retried");
            Some(refused)
        }
    });
    let says = format!(
        "node {short} has too little memory for new venues, drafts and performances: add a node, or give it more memory"
    );
    assert_eq!(refused.await, ProposeError::ShortOfMemory(says));
    let repeated = propose_to_directory(&cluster, 2, venue()).await.expect("a repeated request gets its first answer");
    assert!(repeated.replayed && repeated.result.is_ok(), "{repeated:?}");
    let small = DirectoryCommand::CreateOrganisation(CreateOrganisation { by: BY, name: "Other".to_owned() });
    assert!(propose_to_directory(&cluster, 5, small).await.is_ok_and(|reply| reply.result.is_ok()));

    // Queue joins are the last to be rejected.
    let showtime = accepted.showtime;
    let shard = accepted.showtime.group();
    let open = Envelope { request: None, command: ShardCommand::OpenQueue(OpenQueue { showtime }) };
    let opened = (&*cluster as &dyn Cluster).propose::<Shard>(shard, &open, TIMEOUT).await;
    assert!(opened.is_ok_and(|(reply, _)| reply.result.is_ok()));
    assert!(matches!(join(&cluster, showtime, 1).await, Ok(Outcome::Queued { joined: true, .. })));
    world.memories[&short].0.store(95, Ordering::SeqCst);
    eventually("the node has given up the queue's group", || async {
        let node = &world.nodes[&short].node;
        let is_spent = metric_value(node, "vestibule_node_memory_spent") == 1;
        (is_spent && node.leader(shard).is_some_and(|leader| leader != short)).then_some(())
    })
    .await;
    assert!(
        matches!(join(&cluster, showtime, 2).await, Ok(Outcome::Queued { joined: true, .. })),
        "a majority has memory"
    );
    let second = short % 3 + 1;
    world.memories[&second].0.store(95, Ordering::SeqCst);
    let mut buyers = 3..;
    let refused = eventually("new buyers are refused a place in the line", || {
        let cluster = cluster.clone();
        let buyer = buyers.next().expect("the range is unbounded");
        async move { join(&cluster, showtime, buyer).await.err().filter(|it| matches!(it, ProposeError::ShortOfMemory(_))) }
    });
    refused.await;
    let again = join(&cluster, showtime, 1).await;
    assert!(matches!(again, Ok(Outcome::Queued { joined: false, .. })), "a queued buyer keeps their ticket: {again:?}");

    // The nodes have got more memory.
    world.memories[&second].0.store(20, Ordering::SeqCst);
    world.memories[&short].0.store(20, Ordering::SeqCst);
    let late = eventually("a venue is accepted", || {
        let cluster = cluster.clone();
        let request = requests.next().expect("the range is unbounded");
        async move { propose_to_directory(&cluster, request, venue()).await.ok() }
    });
    assert!(late.await.result.is_ok());
    assert!(join(&cluster, showtime, 1_000).await.is_ok());
    world.stop_all().await;
}
