//! A session with a single node, without leader redirects or retries.

use std::collections::VecDeque;
use std::time::Duration;
use tokio::runtime::Runtime;
use tokio::sync::mpsc;
use tokio_stream::wrappers::ReceiverStream;
use tonic::Streaming;
use vestibule_cluster::wire::pack_requests;
use vestibule_engine::{Envelope, LEVEL_MAX, ShardCommand, ShardQuery, codec};
use vestibule_proto::v1;
use vestibule_proto::v1::batch_access_client::BatchAccessClient;
use vestibule_proto::v1::query::Consistency;

/// How long a node may take to accept a session, or to answer.
const TIMEOUT: Duration = Duration::from_secs(5);
/// The capacity of the outgoing request queue.
const SESSION_LEN_MAX: usize = 256;

pub(crate) struct Session {
    runtime: Runtime,
    requests: mpsc::Sender<v1::RequestBatch>,
    answers: Streaming<v1::ResponseBatch>,
    /// The rest of the last batch.
    received: VecDeque<v1::Response>,
    sent: u64,
}

impl Session {
    pub(crate) fn open(address: &str) -> Self {
        // A worker thread keeps sending while the test does other work.
        let mut runtime = tokio::runtime::Builder::new_multi_thread();
        let runtime = runtime.worker_threads(1).enable_all().build().expect("a runtime");
        let (requests, outgoing) = mpsc::channel(SESSION_LEN_MAX);
        let url = format!("http://{address}");
        let opened = async {
            let mut client = BatchAccessClient::connect(url).await.expect("the node can be reached");
            let mut session = tonic::Request::new(ReceiverStream::new(outgoing));
            session.metadata_mut().insert("vestibule-level-max", LEVEL_MAX.into());
            client.session(session).await.expect("the node takes the session").into_inner()
        };
        let answers = runtime.block_on(async { tokio::time::timeout(TIMEOUT, opened).await });
        Self {
            answers: answers.expect("the node answers in time"),
            received: VecDeque::new(),
            runtime,
            requests,
            sent: 0,
        }
    }

    fn send(&mut self, group: u64, body: v1::request::Body) {
        self.sent += 1;
        let group = group.try_into().expect("the group number fits in a group id");
        let request = v1::Request { id: self.sent, group, timeout_ms: 2_000, body: Some(body), ..Default::default() };
        self.requests.try_send(pack_requests(&[request])).expect("there is room for what a test asks");
    }

    /// Sends a linearizable query, which only the leader may answer.
    pub(crate) fn query_linearizable(&mut self, group: u64, query: &ShardQuery) {
        let consistency = Some(Consistency::Linearizable(true));
        let query = v1::Query { query: codec::encode(query).into(), consistency };
        self.send(group, v1::request::Body::Query(query));
    }

    /// Proposes a command to the group.
    pub(crate) fn propose(&mut self, group: u64, command: ShardCommand) {
        let command = codec::encode(&Envelope { request: None, command });
        self.send(group, v1::request::Body::Propose(command.into()));
    }

    /// The next answer or refusal to any request; `None` if the node sends nothing more.
    pub(crate) fn next(&mut self) -> Option<Result<Vec<u8>, v1::Failure>> {
        if self.received.is_empty() {
            let message = self.runtime.block_on(async { tokio::time::timeout(TIMEOUT, self.answers.message()).await });
            self.received.extend(message.ok()?.ok()??.responses);
        }
        match self.received.pop_front()?.body? {
            v1::response::Body::Answer(answer) => Some(Ok(answer.into())),
            v1::response::Body::Failure(failure) => Some(Err(failure)),
        }
    }
}
