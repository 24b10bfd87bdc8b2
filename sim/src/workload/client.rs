//! A cluster client that records every call and retries it while its outcome is unknown.

use crate::dice::Dice;
use crate::history::{Answer, Ask, Call, History, ObservedPositions};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use vestibule_cluster::{Cluster, Consistency, Position, ProposeError};
use vestibule_engine::{
    Directory, DirectoryCommand, Envelope, GroupId, Outcome, Refusal, Reply, RequestId, RoutedQuery, Shard,
    ShardAnswer, ShardCommand, ShardQuery,
};

/// The timeout of one attempt, after which its outcome is unknown.
const TIMEOUT: Duration = Duration::from_secs(3);
/// The maximum number of retries, with the same request id, of a call whose outcome is unknown.
const RETRIES_MAX: usize = 3;

/// A cluster client that records its calls.
#[derive(Clone)]
pub struct Client {
    name: String,
    pub(super) cluster: Arc<dyn Cluster>,
    history: History,
    heard: ObservedPositions,
    dice: Arc<Mutex<Dice>>,
    /// Percentage of commands sent again after they were answered.
    again: u64,
}

impl Client {
    /// Creates a client called `name` that generates request ids from `dice` and resends `again` percent of its
    /// commands.
    pub fn new(name: String, cluster: Arc<dyn Cluster>, history: History, dice: Dice, again: u64) -> Self {
        Self { name, cluster, history, heard: ObservedPositions::default(), dice: Arc::new(Mutex::new(dice)), again }
    }

    /// Sends a command to a shard. Returns `None` if the command was not applied or its outcome is unknown.
    pub(crate) async fn shard(&self, group: GroupId, command: ShardCommand) -> Option<Result<Outcome, Refusal>> {
        let request = self.next_request_id();
        let envelope = Envelope { request: Some(request), command: command.clone() };
        let ask = Ask::Shard(Box::new(command));
        self.record_call(group, request, ask, || self.cluster.propose::<Shard>(group, &envelope, TIMEOUT)).await
    }

    /// Sends a command to the directory.
    pub(super) async fn directory(&self, command: DirectoryCommand) -> Option<Result<Outcome, Refusal>> {
        let request = self.next_request_id();
        let envelope = Envelope { request: Some(request), command: command.clone() };
        let group = GroupId::DIRECTORY;
        let ask = Ask::Directory(Box::new(command));
        self.record_call(group, request, ask, || self.cluster.propose::<Directory>(group, &envelope, TIMEOUT)).await
    }

    /// Like [`Self::read`], with the answer in the type that the query names.
    pub(super) async fn query<Q: RoutedQuery<Wire = ShardQuery>>(
        &self,
        query: Q,
        is_linearizable: bool,
    ) -> Option<Q::Answer> {
        let answer = self.read(query.group(), query.into_wire(), is_linearizable).await?;
        Some(Q::unpack(answer).expect("the answer belongs to the query"))
    }

    /// Sends a query to a shard. `None` if no answer came in time.
    pub(super) async fn read(&self, group: GroupId, query: ShardQuery, is_linearizable: bool) -> Option<ShardAnswer> {
        let consistency = if is_linearizable { Consistency::Linearizable } else { Consistency::AppliedMin(0) };
        let request = Ask::Read(query.clone(), self.heard.required_consistency(group, consistency));
        let call = self.history.call(&self.name, group, self.next_request_id(), request);
        match self.cluster.query(group, &query, consistency, TIMEOUT).await {
            Ok((answer, position)) => {
                self.heard.record(group, position);
                self.history.answer(&call, Answer::Read(Box::new(answer.clone()), position));
                Some(answer)
            }
            Err(error) => {
                self.history.answer(&call, Answer::NotDone(error.to_string()));
                None
            }
        }
    }

    fn next_request_id(&self) -> RequestId {
        RequestId(self.dice.lock().expect("no holder of this lock panics").wide())
    }

    async fn record_call<F>(
        &self,
        group: GroupId,
        request: RequestId,
        ask: Ask,
        attempt: impl Fn() -> F,
    ) -> Option<Result<Outcome, Refusal>>
    where
        F: Future<Output = Result<(Reply, Position), ProposeError>>,
    {
        let call = self.history.call(&self.name, group, request, ask);
        // Once an attempt may have taken effect, a later failed attempt leaves the outcome unknown.
        let mut is_open = false;
        for _ in 0..=RETRIES_MAX {
            match attempt().await {
                Ok((reply, position)) => {
                    self.heard.record(group, position);
                    self.history.answer(&call, Answer::Reply(reply.clone(), position));
                    self.send_again(&call, &attempt).await;
                    return Some(reply.result);
                }
                Err(ProposeError::UnknownOutcome(_)) => is_open = true,
                Err(_) if is_open => {}
                Err(error) => {
                    self.history.answer(&call, Answer::NotDone(error.to_string()));
                    return None;
                }
            }
        }
        self.history.answer(&call, Answer::Unknown);
        None
    }

    /// Occasionally resends an answered command, like a client that missed the response.
    async fn send_again<F>(&self, call: &Arc<Call>, attempt: &impl Fn() -> F)
    where
        F: Future<Output = Result<(Reply, Position), ProposeError>>,
    {
        if !self.dice.lock().expect("no holder of this lock panics").percent(self.again) {
            return;
        }
        if let Ok((reply, position)) = attempt().await {
            self.heard.record(call.group, position);
            self.history.answer(call, Answer::Reply(reply, position));
        }
    }
}
