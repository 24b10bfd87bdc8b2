//! Batch sessions: one response for each request, and deadlines.

use crate::support::{TIMEOUT, TestCluster, eventually};
use futures::TryStreamExt;
use std::collections::BTreeSet;
use std::sync::atomic::Ordering;
use tonic::{Code, Status, Streaming};
use vestibule_cluster::seams::{Connector, TcpConnector};
use vestibule_cluster::wire::{pack_requests, with_level};
use vestibule_engine::{Envelope, ShardCommand, ShardQuery, codec};
use vestibule_proto::v1;
use vestibule_proto::v1::batch_access_client::BatchAccessClient;
use vestibule_proto::v1::failure::Kind;
use vestibule_proto::v1::request::Body;

fn tick(id: u64) -> v1::Request {
    let command = codec::encode(&Envelope { request: None, command: ShardCommand::Tick });
    v1::Request { id, group: 1, timeout_ms: 30_000, body: Some(Body::Propose(command.into())), ..Default::default() }
}

/// Sends batches to node 1 and ends the requests.
async fn send(world: &TestCluster, batches: Vec<v1::RequestBatch>) -> Result<Streaming<v1::ResponseBatch>, Status> {
    let mut client = BatchAccessClient::new(TcpConnector.channel(&world.addresses[&1]).expect("an address"));
    Ok(client.session(with_level(tokio_stream::iter(batches))).await?.into_inner())
}

/// Sends one batch, and returns all responses, ordered by id.
async fn exchange(world: &TestCluster, requests: Vec<v1::Request>) -> Result<Vec<v1::Response>, Status> {
    let batches = send(world, vec![pack_requests(&requests)]).await?;
    let responses = tokio::time::timeout(TIMEOUT, batches.map_ok(|batch| batch.responses).try_concat());
    let mut responses = responses.await.expect("the session ends with its last response")?;
    responses.sort_by_key(|response| response.id);
    Ok(responses)
}

fn failure_of(response: &v1::Response) -> Option<Kind> {
    if let Some(v1::response::Body::Failure(failure)) = &response.body { Some(failure.kind()) } else { None }
}

async fn single_node() -> TestCluster {
    let world = TestCluster::with_nodes(1).await;
    let is_served = async || exchange(&world, vec![tick(0)]).await.ok().filter(|it| failure_of(&it[0]).is_none());
    eventually("the shard accepts commands", is_served).await;
    world
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn commands_of_a_batch_share_an_entry_and_bad_ones_fail_alone() {
    let world = single_node().await;
    let consistency = Some(v1::query::Consistency::Linearizable(true));
    let query = v1::Query { query: codec::encode(&ShardQuery::Showtimes).into(), consistency };
    let mut requests: Vec<v1::Request> = (0..200).map(tick).collect();
    requests[10].body = Some(Body::Propose(vec![0xff].into()));
    requests[20].body = None;
    requests[30].group = 999;
    requests.push(v1::Request { body: Some(Body::Query(query)), ..tick(200) });

    let responses = exchange(&world, requests).await.expect("the session is served");
    assert!(responses.iter().map(|response| response.id).eq(0..=200));
    let failures: Vec<_> = responses.iter().filter_map(|it| Some((it.id, failure_of(it)?))).collect();
    assert_eq!(failures, [(10, Kind::Malformed), (20, Kind::Malformed), (30, Kind::NoSuchGroup)]);
    let entries: BTreeSet<u64> = responses[..200].iter().filter_map(|it| Some(it.position?.index)).collect();
    assert_eq!(entries.len(), 1);
    world.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn each_command_has_its_own_deadline() {
    let world = single_node().await;
    world.delays[&1].store(500, Ordering::SeqCst);
    let responses = exchange(&world, vec![tick(0), v1::Request { timeout_ms: 20, ..tick(1) }]).await;
    let failures: Vec<_> = responses.expect("the session is served").iter().map(failure_of).collect();
    assert_eq!(failures, [None, Some(Kind::UnknownOutcome)]);
    world.delays[&1].store(0, Ordering::SeqCst);
    world.stop_all().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn session_limits_its_batches_and_its_requests_in_flight() {
    let world = single_node().await;
    let too_long = exchange(&world, (0..1_025).map(tick).collect()).await;
    assert_eq!(too_long.map_err(|status| status.code()), Err(Code::InvalidArgument));

    // These queries wait for an entry that never comes.
    let consistency = Some(v1::query::Consistency::AppliedMin(1 << 40));
    let body = Some(Body::Query(v1::Query { query: codec::encode(&ShardQuery::Showtimes).into(), consistency }));
    let queries: Vec<_> = (0..=16_384).map(|id| v1::Request { body: body.clone(), ..tick(id) }).collect();
    let mut batches = send(&world, queries.chunks(1_024).map(pack_requests).collect()).await.expect("a session");
    let first = batches.message().await.expect("the session is open").expect("a batch").responses;
    assert_eq!(Vec::from_iter(first.iter().map(|it| (it.id, failure_of(it)))), [(16_384, Some(Kind::Overloaded))]);
    drop(batches);
    world.stop_all().await;
}
