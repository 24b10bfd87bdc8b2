use super::members::MEMBERS_INTERVAL;
use crate::grpc::*;
use crate::seams::TcpConnector;
use tokio::net::TcpListener;
use tokio_stream::wrappers::TcpListenerStream;
use tonic::transport::{Channel, Server};
use tonic::{Request, Response, Status, Streaming};
use vestibule_engine::{
    CreateOrganisation, Directory, DirectoryAnswer, DirectoryCommand, DirectoryQuery, Envelope, RequestId,
    StateMachine, Timestamp, UserId,
};
use vestibule_proto::v1::access_server::{Access, AccessServer};
use vestibule_proto::v1::batch_access_server::{BatchAccess, BatchAccessServer};

/// A fake node that serves only the directory.
#[derive(Clone)]
pub(crate) struct FakeNode(Arc<Mutex<FakeState>>);

pub(crate) struct FakeState {
    pub(crate) directory: Directory,
    /// The index of the last applied command.
    pub(crate) index: u64,
    /// The leader's address, if another node leads.
    pub(crate) leader: Option<String>,
    /// Whether the node answers for the leader if it is asked to forward a request.
    forwards: bool,
    /// The number of requests served.
    requests: usize,
    /// Whether the node accepts requests but never responds.
    pub(crate) is_unresponsive: bool,
    /// The number of upcoming commands after which the session breaks instead of responding. They are still applied.
    pub(crate) responses_to_drop: usize,
    pub(crate) status: v1::StatusResponse,
}

impl FakeNode {
    /// Starts a fake leader, and returns it with its address.
    pub(crate) async fn start() -> (Self, String) {
        let actor = Self(Arc::new(Mutex::new(FakeState {
            directory: Directory::new(GroupId::DIRECTORY),
            index: 0,
            leader: None,
            forwards: false,
            requests: 0,
            is_unresponsive: false,
            responses_to_drop: 0,
            status: v1::StatusResponse::default(),
        })));
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("loopback has free ports");
        let address = listener.local_addr().expect("the listener is bound").to_string();
        let server = Server::builder()
            .add_service(AccessServer::new(actor.clone()))
            .add_service(BatchAccessServer::new(actor.clone()));
        tokio::spawn(server.serve_with_incoming(TcpListenerStream::new(listener)));
        (actor, address)
    }

    /// The node's state and injected faults.
    pub(crate) fn state(&self) -> std::sync::MutexGuard<'_, FakeState> {
        lock(&self.0)
    }
}

impl FakeState {
    /// Serves a request: no answer, an answer, or an error that ends the session.
    fn serve(&mut self, request: v1::Request) -> Option<Result<v1::Response, Status>> {
        if self.is_unresponsive {
            return None;
        }
        if let Some(leader) = self.leader.take_if(|_| self.forwards && request.forward) {
            let response = self.serve(request);
            self.leader = Some(leader.clone());
            return Some(response?.map(|response| v1::Response { forwarded_to: leader, ..response }));
        }
        self.requests += 1;
        let failed = |kind: Kind, leader: &str| {
            let failure =
                v1::Failure { kind: kind.into(), leader_address: leader.to_owned(), ..v1::Failure::default() };
            v1::response::Body::Failure(failure)
        };
        let body = match request.body.expect("a request has a body") {
            v1::request::Body::Propose(command) => match &self.leader {
                Some(leader) => failed(Kind::NotLeader, leader),
                None => {
                    let envelope = codec::decode(&command).expect("a command of the directory");
                    let replies = self.directory.apply(Timestamp(self.index), &[envelope]);
                    self.index += 1;
                    if self.responses_to_drop > 0 {
                        self.responses_to_drop -= 1;
                        return Some(Err(Status::unavailable("the answer is lost")));
                    }
                    v1::response::Body::Answer(codec::encode(&replies[0]).into())
                }
            },
            v1::request::Body::Query(v1::Query { query, consistency }) => {
                let query = codec::decode(&query).expect("a query of the directory");
                let answer = || v1::response::Body::Answer(codec::encode(&self.directory.query(&query)).into());
                match (consistency, &self.leader) {
                    (Some(v1::query::Consistency::Linearizable(_)), Some(leader)) => failed(Kind::NotLeader, leader),
                    (Some(v1::query::Consistency::AppliedMin(index)), _) if index > self.index => {
                        failed(Kind::Unavailable, "")
                    }
                    _ => answer(),
                }
            }
        };
        let position = Some(v1::Position { term: 1, index: self.index });
        Some(Ok(v1::Response { id: request.id, body: Some(body), position, ..v1::Response::default() }))
    }
}

#[tonic::async_trait]
impl BatchAccess for FakeNode {
    type SessionStream = BoxStream<'static, Result<v1::ResponseBatch, Status>>;

    async fn session(
        &self,
        request: Request<Streaming<v1::RequestBatch>>,
    ) -> Result<Response<Self::SessionStream>, Status> {
        let actor = self.clone();
        let batches =
            request.into_inner().map(|batch| batch.and_then(crate::wire::unpack_requests).unwrap_or_default());
        let answers = batches.flat_map(futures::stream::iter).filter_map(move |request| {
            let answer = actor.state().serve(request);
            async { Some(answer?.map(|response| v1::ResponseBatch { responses: vec![response] })) }
        });
        Ok(Response::new(answers.boxed()))
    }
}

#[tonic::async_trait]
impl Access for FakeNode {
    type WatchStream = BoxStream<'static, Result<v1::WatchItem, Status>>;
    type BackupStream = BoxStream<'static, Result<v1::SnapshotChunk, Status>>;

    /// Sends no events, only the node's index as its oldest event.
    async fn watch(&self, request: Request<v1::WatchRequest>) -> Result<Response<Self::WatchStream>, Status> {
        let index = self.state().index;
        if index < request.get_ref().applied_min {
            return Err(Status::unavailable("the replica is behind"));
        }
        let item = v1::WatchItem { body: Some(v1::watch_item::Body::Oldest(index)) };
        Ok(Response::new(futures::stream::iter([Ok(item)]).boxed()))
    }

    async fn status(&self, _request: Request<v1::StatusRequest>) -> Result<Response<v1::StatusResponse>, Status> {
        Ok(Response::new(self.state().status.clone()))
    }

    async fn backup(&self, _request: Request<v1::BackupRequest>) -> Result<Response<Self::BackupStream>, Status> {
        Err(Status::unimplemented("not served by this stand-in"))
    }

    async fn rebalance(
        &self,
        _request: Request<v1::RebalanceRequest>,
    ) -> Result<Response<v1::RebalanceResponse>, Status> {
        Err(Status::unimplemented("not served by this stand-in"))
    }

    async fn transfer_leader(
        &self,
        _request: Request<v1::HandOverRequest>,
    ) -> Result<Response<v1::HandOverResponse>, Status> {
        Err(Status::unimplemented("not served by this stand-in"))
    }
}

/// A connector that always fails, and counts the attempts per address.
#[derive(Default)]
struct FailingConnector(Mutex<BTreeMap<String, usize>>);

impl Connector for FailingConnector {
    fn channel(&self, address: &str) -> std::io::Result<Channel> {
        *lock(&self.0).entry(address.to_owned()).or_default() += 1;
        Err(std::io::Error::other("no node is there"))
    }
}

/// Regression test for simulator seed 1180: all nodes that a gateway knew were replaced before it learned of any other.
#[tokio::test(start_paused = true)]
async fn dead_nodes_do_not_block_discovery() {
    let connector = Arc::new(FailingConnector::default());
    let _cluster = GrpcCluster::new(["a", "b", "c"].map(str::to_owned).to_vec(), connector.clone());
    tokio::time::sleep(MEMBERS_INTERVAL / 2).await;
    let asked = lock(&connector.0).clone();
    assert!(asked.len() == 3 && asked.values().all(|count| *count >= 2), "{asked:?}");
}

/// Each request must try every node, even when concurrent requests share the round-robin counter.
#[tokio::test(start_paused = true)]
async fn leader_search_tries_every_node() {
    for requests in 1..=4 {
        let connector = Arc::new(FailingConnector::default());
        let cluster = GrpcCluster::new(["a", "b", "c", "d"].map(str::to_owned).to_vec(), connector.clone());
        let request = || cluster.propose_bytes(GroupId(1), Vec::new(), Duration::from_secs(1));
        futures::future::join_all((0..requests).map(|_| request())).await;
        let asked = lock(&connector.0).clone();
        assert!(asked.len() == 4 && asked.values().all(|count| *count >= 2), "{requests}: {asked:?}");
    }
}

/// Connects to every address but `leader`.
struct WithoutLeader;

impl Connector for WithoutLeader {
    fn channel(&self, address: &str) -> std::io::Result<Channel> {
        if address == "leader" { Err(std::io::Error::other("no route")) } else { TcpConnector.channel(address) }
    }
}

/// Regression test for simulator seed 903713: requests timed out while they searched for the only forwarder.
#[tokio::test]
async fn only_forwarder_is_found_and_remembered_until_it_fails() {
    let (nodes, addresses): (Vec<_>, Vec<_>) =
        futures::future::join_all((0..4).map(|_| FakeNode::start())).await.into_iter().unzip();
    let cluster = GrpcCluster::new(addresses, Arc::new(WithoutLeader));
    let read = async || {
        let query = codec::encode(&DirectoryQuery::Organisations);
        let answer = cluster.query_bytes(GroupId::DIRECTORY, query, Consistency::Linearizable, Duration::from_secs(20));
        answer.await.expect("the request is forwarded");
    };
    let requests = || nodes.iter().map(|node| node.state().requests).collect::<Vec<_>>();
    for forwarder in [2, 1] {
        for (index, node) in nodes.iter().enumerate() {
            let mut state = node.state();
            state.forwards = index == forwarder;
            state.leader = Some(if state.forwards { "leader" } else { "" }.to_owned());
        }
        read().await;
        let mut expected = requests();
        for _ in 0..8 {
            read().await;
        }
        expected[forwarder] += 8;
        assert_eq!(requests(), expected);
    }
}

#[tokio::test]
async fn gateways_with_same_seeds_read_from_different_nodes() {
    let nodes = ["a:1", "b:1", "c:1"].map(str::to_owned);
    let mut first = BTreeMap::<_, u32>::new();
    let mut second = BTreeMap::<_, u32>::new();
    for draw in 1..=300 {
        let cluster = GrpcCluster::new(nodes.to_vec(), Arc::new(FailingConnector::default()));
        cluster.shuffle(draw);
        let point = cluster.read_replica(GroupId::DIRECTORY);
        // The first node fails for all gateways at the same moment.
        cluster.fail_over_read_replica(GroupId::DIRECTORY, &point);
        let next = cluster.read_replica(GroupId::DIRECTORY);
        *first.entry(point.address.clone()).or_default() += 1;
        *second.entry((point.address.clone(), next.address.clone())).or_default() += 1;
        // Nodes that are added later take their place in the order.
        cluster.add_seeds(["d:1".to_owned()]);
        let mut known = cluster.seeds();
        known.sort();
        assert_eq!(known, ["a:1", "b:1", "c:1", "d:1"]);
    }
    assert!(first.len() == 3 && first.values().all(|count| *count > 70), "{first:?}");
    assert!(second.len() == 6 && second.values().all(|count| *count > 25), "{second:?}");
}

/// The status of a node that has applied this much of the directory and knows these members.
fn members_as_of(applied_index: u64, members: &[(u64, &str, &str)]) -> v1::StatusResponse {
    let directory = v1::GroupStatus { applied_index, ..v1::GroupStatus::default() };
    let member = |(node, address, state): &(u64, &str, &str)| v1::Member {
        node: *node,
        address: (*address).to_owned(),
        state: (*state).to_owned(),
    };
    let members = members.iter().map(member).collect();
    v1::StatusResponse { groups: vec![directory], members, ..v1::StatusResponse::default() }
}

/// Regression test for simulator seed 903751: the client forgot its log positions, and read an older state.
#[tokio::test]
async fn removal_of_the_only_known_node_is_no_replacement() {
    let cases =
        [("first", [0, 0], false), ("restored", [0, 0], true), ("first", [7, 7], false), ("first", [7, 8], true)];
    for (name, histories, is_replaced) in cases {
        // The client's background task does not run during this test.
        let cluster = GrpcCluster::new(vec!["a:1".to_owned(), "b:1".to_owned()], Arc::new(FailingConnector::default()));
        let replacements = cluster.replacements.subscribe();
        let poll = |node, address: &str, name: &str, state_of_first| {
            let mut status = members_as_of(9, &[(1, "a:1", state_of_first), (2, "b:1", "active")]);
            status.node = node;
            status.cluster = name.to_owned();
            status.incarnation = address.to_owned();
            status.groups[0].history = histories[node as usize - 1];
            cluster.record_status(address, &status, Instant::now());
            cluster.update_members(&status);
            cluster.detect_replacement();
        };
        poll(1, "a:1", "first", "active");
        cluster.record_failure("a:1", Unreached::Refused, Instant::now() + Duration::from_millis(1));
        poll(2, "b:1", name, "removed");
        assert_eq!(replacements.has_changed().ok(), Some(is_replaced), "{name} {histories:?}");
    }
}

#[tokio::test]
async fn stale_addresses_are_dropped() {
    let given = ["any:1", "b:1"].map(str::to_owned).to_vec();
    let cluster = GrpcCluster::new(given, Arc::new(FailingConnector::default()));
    cluster.update_members(&members_as_of(5, &[(1, "a:1", "active"), (2, "b:1", "active"), (3, "c:1", "draining")]));
    assert_eq!(cluster.seeds(), ["any:1", "b:1", "a:1", "c:1"]);
    // Node 1 has moved, node 2 was removed. `any:1` was given and may stand for several nodes, so it stays.
    let moved = [(1, "a:2", "active"), (2, "b:1", "removed"), (3, "c:1", "active")];
    cluster.update_members(&members_as_of(8, &moved));
    assert_eq!(cluster.seeds(), ["any:1", "c:1", "a:2"]);
    // Member lists from a lagging node, or from one that has not read the directory, remove no addresses.
    cluster.update_members(&members_as_of(7, &[(1, "a:1", "active")]));
    cluster.update_members(&members_as_of(9, &[(4, "d:1", "")]));
    assert_eq!(cluster.seeds(), ["any:1", "c:1", "a:2", "a:1", "d:1"]);
    // Stale addresses are evicted, so the list never fills up however often nodes move.
    for turn in 0..2 * SESSIONS_MAX as u64 {
        let address = format!("a:{}", turn + 3);
        cluster.update_members(&members_as_of(10 + turn, &[(1, &address, "active"), (3, "c:1", "active")]));
        assert_eq!(cluster.seeds(), ["any:1", "c:1", &address]);
    }
}

/// The number of organisations, and the index of the directory that the answer includes.
async fn organisations(cluster: &GrpcCluster, consistency: Consistency) -> Result<(usize, u64), QueryError> {
    let cluster: &dyn Cluster = cluster;
    let timeout = Duration::from_secs(2);
    let query = DirectoryQuery::Organisations;
    let (answer, position) = cluster.query(GroupId::DIRECTORY, &query, consistency, timeout).await?;
    match answer {
        DirectoryAnswer::Organisations(organisations) => Ok((organisations.len(), position.index)),
        other => panic!("{other:?} is no answer to that"),
    }
}

#[tokio::test]
async fn reads_include_earlier_writes() {
    let (late, late_at) = FakeNode::start().await;
    let (_leader, leader_at) = FakeNode::start().await;
    late.state().leader = Some(leader_at.clone());
    let cluster = GrpcCluster::new(vec![late_at, leader_at], Arc::new(TcpConnector));
    assert_eq!(
        organisations(&cluster, Consistency::AppliedMin(0)).await,
        Ok((0, 0)),
        "the lagging node serves the read"
    );
    let command = DirectoryCommand::CreateOrganisation(CreateOrganisation { by: UserId(7), name: "Odeon".to_owned() });
    let envelope = Envelope { request: Some(RequestId(1)), command };
    let done = (&*cluster as &dyn Cluster).propose::<Directory>(GroupId::DIRECTORY, &envelope, Duration::from_secs(2));
    assert_eq!(done.await.expect("the call succeeds").1.index, 1);
    assert_eq!(organisations(&cluster, Consistency::AppliedMin(0)).await, Ok((1, 1)));
}

#[tokio::test]
async fn query_fails_over_from_unresponsive_leader() {
    let (first, first_at) = FakeNode::start().await;
    let (_second, second_at) = FakeNode::start().await;
    let cluster = GrpcCluster::new(vec![second_at, first_at.clone()], Arc::new(TcpConnector));
    cluster.record_leader(GroupId::DIRECTORY, Some(first_at));
    assert_eq!(organisations(&cluster, Consistency::Linearizable).await, Ok((0, 0)));
    // The query must reach the second node well within its 2 s timeout.
    first.state().is_unresponsive = true;
    assert_eq!(organisations(&cluster, Consistency::Linearizable).await, Ok((0, 0)));
}

/// Regression test for simulator seed 906168: a gateway opened one watch after another on a replica that was behind.
#[tokio::test]
async fn watch_skips_a_replica_that_is_behind() {
    let (_late, late_at) = FakeNode::start().await;
    let (current, current_at) = FakeNode::start().await;
    current.state().index = 9;
    let cluster = GrpcCluster::new(vec![late_at, current_at], Arc::new(TcpConnector));
    cluster.record_position(GroupId::DIRECTORY, Position { term: 1, index: 9 });
    // Successive watches begin at different nodes.
    for _ in 0..4 {
        let first = cluster.watch(GroupId::DIRECTORY, 1).next().await;
        assert!(matches!(first, Some(Err(WatchError::TooOld(9)))), "{first:?}");
    }
}
