//! A cluster client that records a gateway's calls, so that the checkers for clients also cover gateways.

use crate::history::{Answer, Ask, History, ObservedPositions};
use futures::future::BoxFuture;
use futures::stream::BoxStream;
use std::sync::Arc;
use std::time::Duration;
use vestibule_cluster::{Cluster, Consistency, Isolation, NodeReach, Position, ProposeError, QueryError, WatchError};
use vestibule_engine::{
    Directory, Envelope, EventRecord, GroupId, Reply, RequestId, Sequence, Shard, StateMachine, codec,
};

/// Wraps the real cluster client and records its calls.
pub struct Recorder {
    /// The gateway's name.
    name: String,
    cluster: Arc<dyn Cluster>,
    history: History,
    heard: ObservedPositions,
}

impl Recorder {
    /// Records the calls to `cluster` under this name.
    pub fn new(name: String, cluster: Arc<dyn Cluster>, history: History) -> Self {
        Self { name, cluster, history, heard: ObservedPositions::default() }
    }

    /// The request id and the command of an encoded envelope, if it has an id.
    fn asked<M: StateMachine>(envelope: &[u8], request: fn(M::Command) -> Ask) -> Option<(RequestId, Ask)> {
        let envelope: Envelope<M::Command> =
            codec::decode(envelope).expect("a gateway sends commands that can be read");
        Some((envelope.request?, request(envelope.command)))
    }
}

impl Cluster for Recorder {
    fn propose_bytes(
        &self,
        group: GroupId,
        envelope: Vec<u8>,
        timeout: Duration,
    ) -> BoxFuture<'_, Result<(Reply, Position), ProposeError>> {
        let asked = if group == GroupId::DIRECTORY {
            Self::asked::<Directory>(&envelope, |command| Ask::Directory(Box::new(command)))
        } else {
            Self::asked::<Shard>(&envelope, |command| Ask::Shard(Box::new(command)))
        };
        // Commands that are safe to repeat, such as presence reports, have no request id. Checkers see them in the log.
        let Some((request, ask)) = asked else { return self.cluster.propose_bytes(group, envelope, timeout) };
        Box::pin(async move {
            let attempt = self.history.attempt(&self.name, group, request, ask);
            let proposed = self.cluster.propose_bytes(group, envelope, timeout).await;
            proposed.iter().for_each(|(_, position)| self.heard.record(group, *position));
            attempt.end(match &proposed {
                Ok((reply, position)) => Answer::Reply(reply.clone(), *position),
                Err(ProposeError::UnknownOutcome(_)) => Answer::Unknown,
                Err(error) => Answer::NotDone(error.to_string()),
            });
            proposed
        })
    }

    fn query_bytes(
        &self,
        group: GroupId,
        query: Vec<u8>,
        consistency: Consistency,
        timeout: Duration,
    ) -> BoxFuture<'_, Result<(Vec<u8>, Position), QueryError>> {
        let is_directory = group == GroupId::DIRECTORY;
        let owed = self.heard.required_consistency(group, consistency);
        let request = if is_directory {
            codec::decode(&query).ok().map(|query| Ask::LookUp(query, owed))
        } else {
            codec::decode(&query).ok().map(|query| Ask::Read(query, owed))
        };
        let request = request.expect("a gateway sends queries that can be read");
        Box::pin(async move {
            let call = self.history.call(&self.name, group, RequestId(0), request);
            let answered = self.cluster.query_bytes(group, query, consistency, timeout).await;
            answered.iter().for_each(|(_, position)| self.heard.record(group, *position));
            let malformed = "an answer of the cluster can be read";
            let answer = match &answered {
                Ok((bytes, at)) if is_directory => {
                    Answer::LookUp(Box::new(codec::decode(bytes).expect(malformed)), *at)
                }
                Ok((bytes, at)) => Answer::Read(Box::new(codec::decode(bytes).expect(malformed)), *at),
                Err(error) => Answer::NotDone(error.to_string()),
            };
            self.history.answer(&call, answer);
            answered
        })
    }

    fn watch(&self, group: GroupId, from: Sequence) -> BoxStream<'static, Result<EventRecord, WatchError>> {
        self.cluster.watch(group, from)
    }

    fn isolation(&self) -> Option<Isolation> {
        self.cluster.isolation()
    }

    fn nodes(&self) -> Vec<NodeReach> {
        self.cluster.nodes()
    }
}
