//! The feed of a group's events, with readers that are slow or start too late.

use crate::support::{GROUPS, TIMEOUT, TestCluster, create_organisation, eventually};
use futures::{StreamExt, TryStreamExt};
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tonic::Code;
use tonic::transport::Endpoint;
use vestibule_cluster::{Cluster, Consistency, WatchError, wire};
use vestibule_engine::{
    Directory, DirectoryCommand, Envelope, Event, EventRecord, GetOrganisations, GroupId, LEVEL_MAX, OrganisationId,
    SetLimits, codec,
};
use vestibule_proto::v1;
use vestibule_proto::v1::access_client::AccessClient;

const GROUP: GroupId = GroupId::DIRECTORY;

/// Creates organisations, many at a time, and returns how long it took.
async fn create_many(cluster: &dyn Cluster, requests: std::ops::Range<u128>) -> Duration {
    let begun = Instant::now();
    futures::stream::iter(requests)
        .for_each_concurrent(512, |request| async move {
            assert!(create_organisation(cluster, request).await.result.is_ok());
        })
        .await;
    begun.elapsed()
}

fn events(item: v1::WatchItem) -> Vec<EventRecord> {
    let Some(v1::watch_item::Body::Events(events)) = item.body else { panic!("{item:?} has no events") };
    events.records.iter().map(|record| codec::decode(record).expect("an event")).collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_reader_that_stops_reading_slows_nobody_and_resumes() {
    let world = TestCluster::with_nodes(1).await;
    let cluster = world.client();
    eventually("a leader is elected", || async { world.nodes[&1].node.leader(GROUP) }).await;
    // Create more events than the buffers between node and reader can hold.
    create_many(&*cluster, 1..16_001).await;
    let alone = create_many(&*cluster, 16_001..18_001).await;

    let endpoint = Endpoint::from_shared(format!("http://{}", world.addresses[&1])).expect("an address");
    let small = endpoint.initial_stream_window_size(64 << 10).initial_connection_window_size(64 << 10);
    let mut client = AccessClient::new(small.connect().await.expect("the client connects"));
    let mut request = tonic::Request::new(v1::WatchRequest { group: GROUP.0, from: 1, applied_min: 0 });
    request.metadata_mut().insert("vestibule-level-max", LEVEL_MAX.into());
    let mut reader = client.watch(request).await.expect("the watch starts").into_inner();
    let mut read = events(reader.message().await.expect("events come").expect("the feed has no end"));

    let watched = create_many(&*cluster, 18_001..20_001).await;
    assert!(watched < alone * 3 + Duration::from_secs(2), "{watched:?} with the reader, {alone:?} without");
    eventually("the reader is cut off", || async {
        world.nodes[&1].node.metrics().render().contains("vestibule_node_watches_cut_off_total 1\n").then_some(())
    })
    .await;

    // The reader gets what was on its way, and then the reason why the feed ended.
    let status = loop {
        match reader.message().await {
            Ok(item) => read.extend(events(item.expect("the feed ends only with an error"))),
            Err(status) => break status,
        }
    };
    assert_eq!(status.code(), Code::ResourceExhausted, "{status}");
    let last = world.nodes[&1].node.state(GROUP).expect("the node hosts the directory").progress().last_sequence;
    let next = read.last().expect("events were read").sequence + 1;
    assert!(next < last, "the reader was cut off at {next} of {last}");
    let rest = usize::try_from(last + 1 - next).expect("the count fits in usize");
    let rest: Vec<_> = cluster.watch(GROUP, next).take(rest).try_collect().await.expect("events come");
    read.extend(rest);
    let mut chain = None;
    for (sequence, event) in (1..=last).zip(&read) {
        assert_eq!(event.sequence, sequence, "a gap or a duplicate");
        assert_ne!(chain.replace(event.chain), Some(event.chain));
    }
    assert_eq!(read.len() as u64, last);
    world.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn replica_behind_its_reader_refuses_the_watch() {
    let world = TestCluster::with_nodes(1).await;
    assert!(create_organisation(&*world.client(), 1).await.result.is_ok());
    let applied = world.nodes[&1].node.state(GROUP).expect("the node hosts the directory").progress().next_index - 1;
    let endpoint = Endpoint::from_shared(format!("http://{}", world.addresses[&1])).expect("an address");
    let mut client = AccessClient::new(endpoint.connect().await.expect("the client connects"));
    let request = |applied_min| wire::with_level(v1::WatchRequest { group: GROUP.0, from: 1, applied_min });

    client.watch(request(applied)).await.expect("the replica is current");
    let status = client.watch(request(applied + 1_000_000)).await.expect_err("the replica is behind");
    assert_eq!(status.code(), Code::Unavailable, "{status}");
    world.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn replica_removal_ends_watch_and_frees_replica() {
    let mut world = TestCluster::with_nodes(3).await;
    let mut readers = Vec::new();
    for (id, running) in &world.nodes {
        for group in (1..=GROUPS).map(GroupId) {
            let state = eventually("every node has every group", || async { running.node.state(group) }).await;
            let endpoint = Endpoint::from_shared(format!("http://{}", world.addresses[id])).expect("an address");
            let mut client = AccessClient::new(endpoint.connect().await.expect("the client connects"));
            let watch = client.watch(wire::with_level(v1::WatchRequest { group: group.0, from: 1, applied_min: 0 }));
            readers.push((*id, group, Arc::downgrade(&state), watch.await.expect("the watch starts").into_inner()));
        }
    }

    world.join(4).await;
    let moved = eventually("the rebalance moves groups", || async {
        world.admin().rebalance().await.ok().filter(|moved| !moved.changed.is_empty())
    });
    let moved = moved.await.changed.len();
    let is_gone = |id: &u64, group: &GroupId| world.nodes[id].node.state(*group).is_none();
    eventually("the groups have moved", || async {
        (readers.iter().filter(|(id, group, ..)| is_gone(id, group)).count() >= moved).then_some(())
    })
    .await;
    for (id, group, state, mut reader) in readers {
        if world.nodes[&id].node.state(group).is_some() {
            continue;
        }
        let ended = async {
            loop {
                match reader.message().await {
                    Ok(item) => item.expect("the feed ends only with an error"),
                    Err(status) => break status,
                };
            }
        };
        let ended = tokio::time::timeout(TIMEOUT, ended).await;
        let status = ended.unwrap_or_else(|_| panic!("the reader of {group} on node {id} waits for ever"));
        assert_eq!(status.code(), Code::Unavailable, "{status}");
        assert!(status.message().contains("no longer"), "{status}");
        eventually("the removed replica is freed", || async { state.upgrade().is_none().then_some(()) }).await;
    }
    world.stop_all().await;
}

async fn organisations(cluster: &dyn Cluster, consistency: Consistency) -> BTreeSet<OrganisationId> {
    let all = cluster.ask(GetOrganisations, consistency, TIMEOUT).await.expect("an answer comes");
    all.iter().map(|record| record.organisation).collect()
}

/// The number of organisations created in total.
const ORGANISATION_COUNT: usize = 2_590;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn late_reader_resyncs_from_state_without_gaps() {
    let world = TestCluster::with_nodes(3).await;
    let leader = world.leader(GROUP).await;
    let all = world.client_with_all_seeds();
    let limits = SetLimits { events_max: Some(1_000), ..SetLimits::default() };
    let envelope = Envelope { request: None, command: DirectoryCommand::SetLimits(limits) };
    let cluster: &dyn Cluster = &*all;
    cluster
        .propose::<Directory>(GROUP, &envelope, TIMEOUT)
        .await
        .expect("the proposal gets a reply")
        .0
        .result
        .expect("the command is accepted");
    create_many(cluster, 1..2_501).await;
    let follower = *world.nodes.keys().find(|id| **id != leader).expect("there are followers");
    let state = world.nodes[&follower].node.state(GROUP).expect("every node hosts the directory");
    eventually("the follower has the events", || async { (state.progress().last_sequence > 2_500).then_some(()) })
        .await;

    let mut from = 1;
    let mut times_late = 0;
    let mut known = BTreeSet::new();
    let mut read = Vec::<EventRecord>::new();
    let mut more = None;
    let deadline = Instant::now() + TIMEOUT;
    while known.len() < ORGANISATION_COUNT {
        assert!(Instant::now() < deadline, "{} of {ORGANISATION_COUNT} are known", known.len());
        let mut feed = cluster.watch(GROUP, from);
        loop {
            if known.len() == ORGANISATION_COUNT {
                break;
            }
            match feed.next().await.expect("the feed ends only with an error") {
                Ok(event) => {
                    assert_eq!(event.sequence, from, "a gap or a duplicate");
                    from += 1;
                    if let Event::OrganisationCreated { organisation } = &event.event {
                        known.insert(*organisation);
                    }
                    read.push(event);
                    // Create more events during the read, but too few to evict unread ones.
                    if read.len() == 100 {
                        let all = all.clone();
                        more = Some(tokio::spawn(async move { create_many(&*all, 2_501..2_591).await }));
                    }
                }
                Err(WatchError::TooOld(oldest)) => {
                    assert!(oldest > from);
                    times_late += 1;
                    // The state is read after the refusal, and from the leader. So it includes everything before the
                    // oldest event.
                    known.extend(organisations(cluster, Consistency::Linearizable).await);
                    from = oldest;
                    break;
                }
                Err(WatchError::Interrupted(_)) => break,
            }
        }
    }
    more.expect("the writer task was started").await.expect("the writes succeed");
    assert_eq!(times_late, 1);
    assert!(read.len() > 1_000, "{} events", read.len());
    assert_eq!(known, organisations(cluster, Consistency::Linearizable).await);
    world.stop_all().await;
}
