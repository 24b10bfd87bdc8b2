//! The history of RPC calls as clients observed it: requests, times and replies.

use crate::trace::Trace;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;
use vestibule_cluster::{Consistency, Position};
use vestibule_engine::{
    DirectoryAnswer, DirectoryCommand, DirectoryQuery, EventRecord, GroupId, Reply, RequestId, Sequence, ShardAnswer,
    ShardCommand, ShardQuery,
};

/// A command or a query.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Ask {
    /// A command to the directory.
    Directory(Box<DirectoryCommand>),
    /// A command to a shard.
    Shard(Box<ShardCommand>),
    /// A query to a shard, and how fresh the answer has to be.
    Read(ShardQuery, Consistency),
    /// A query to the directory, and how fresh the answer has to be.
    LookUp(DirectoryQuery, Consistency),
}

impl Ask {
    /// The command's name.
    pub fn name(&self) -> String {
        let text = match self {
            Self::Directory(command) => format!("{command:?}"),
            Self::Shard(command) => format!("{command:?}"),
            Self::Read(_, Consistency::Linearizable) => "ReadLinearizable".to_owned(),
            Self::Read(_, Consistency::AppliedMin(_)) => "ReadAnywhere".to_owned(),
            Self::LookUp(_, Consistency::Linearizable) => "LookUpLinearizable".to_owned(),
            Self::LookUp(_, Consistency::AppliedMin(_)) => "LookUpAnywhere".to_owned(),
        };
        text.split(['(', ' ', '{']).next().unwrap_or_default().to_owned()
    }
}

/// One call of a client. It may have been sent several times, under one request id.
#[derive(Debug, Clone)]
pub struct Call {
    /// The call's number, starting at 0.
    pub number: usize,
    /// The caller's name.
    pub by: String,
    /// The target group.
    pub group: GroupId,
    /// The request id.
    pub request: RequestId,
    /// The command or query.
    pub ask: Ask,
    /// The simulated time at which the call began.
    pub at: Duration,
}

/// How a call ended.
#[derive(Debug, Clone)]
pub enum Answer {
    /// A reply, with the position at which it was applied.
    Reply(Reply, Position),
    /// The result of a shard query, with the log position that it reflects.
    Read(Box<ShardAnswer>, Position),
    /// The directory's answer to a query, with its position.
    LookUp(Box<DirectoryAnswer>, Position),
    /// No answer came. The command may have taken effect, or may still do so.
    Unknown,
    /// The command was definitely not applied, for the given reason.
    NotDone(String),
}

/// The beginning or the end of a call.
#[derive(Debug, Clone)]
pub enum Happening {
    /// A call begins.
    Called(Arc<Call>),
    /// A call ends.
    Answered {
        /// The call.
        call: Arc<Call>,
        /// How it ended.
        answer: Answer,
        /// The simulated time at which the call ended.
        at: Duration,
    },
}

/// An event that a sink was sent.
#[derive(Debug, Clone)]
pub struct Sent {
    /// The group that sent it.
    pub group: GroupId,
    /// The expected sequence number.
    pub next: Sequence,
    /// The event received.
    pub record: EventRecord,
}

/// The history of a run. Clones share it.
#[derive(Clone)]
pub struct History {
    trace: Trace,
    inner: Arc<Mutex<Inner>>,
}

#[derive(Default)]
struct Inner {
    calls: usize,
    happenings: Vec<Happening>,
    /// Requests that gateways made, see [`History::attempt`].
    tried: BTreeMap<(GroupId, RequestId), Vec<Tried>>,
}

/// The state of a request that gateways may attempt several times.
struct Tried {
    call: Arc<Call>,
    /// Attempts that have not ended.
    under_way: usize,
    /// Whether an attempt ended without an answer.
    may_be_done: bool,
    is_answered: bool,
}

impl History {
    /// Creates an empty history. Calls are also recorded in `trace`.
    pub fn new(trace: Trace) -> Self {
        Self { trace, inner: Arc::default() }
    }

    /// The trace that also records the calls.
    pub(crate) fn trace(&self) -> Trace {
        self.trace.clone()
    }

    fn lock(&self) -> MutexGuard<'_, Inner> {
        self.inner.lock().expect("no holder of this lock panics")
    }

    /// Records the start of a call.
    pub fn call(&self, by: &str, group: GroupId, request: RequestId, ask: Ask) -> Arc<Call> {
        let mut inner = self.lock();
        let call = Call { number: inner.calls, by: by.to_owned(), group, request, ask, at: self.trace.now() };
        let call = Arc::new(call);
        inner.calls += 1;
        inner.happenings.push(Happening::Called(call.clone()));
        drop(inner);
        self.trace.note(by, format!("#{} asks {group}: {}", call.number, describe(&call.ask)));
        call
    }

    /// Records a gateway's attempt at a request. Any gateway may have made earlier or concurrent attempts. All attempts
    /// count as one call that starts with the first attempt, so a delayed effect is attributed to that call.
    pub fn attempt(&self, by: &str, group: GroupId, request: RequestId, ask: Ask) -> Attempt {
        let mut inner = self.lock();
        let known = inner.tried.entry((group, request)).or_default().iter_mut().find(|tried| tried.call.ask == ask);
        let known = known.map(|tried| {
            tried.under_way += 1;
            tried.call.clone()
        });
        drop(inner);
        let call = match known {
            Some(call) => {
                self.trace.note(by, format!("#{} is asked again", call.number));
                call
            }
            None => {
                let call = self.call(by, group, request, ask);
                let tried = Tried { call: call.clone(), under_way: 1, may_be_done: false, is_answered: false };
                self.lock().tried.entry((group, request)).or_default().push(tried);
                call
            }
        };
        Attempt { history: self.clone(), call, is_open: true }
    }

    fn end_attempt(&self, call: &Arc<Call>, answer: Answer) {
        let mut inner = self.lock();
        let all = inner.tried.entry((call.group, call.request)).or_default();
        let position = all.iter().position(|tried| tried.call.number == call.number);
        let tried = &mut all[position.expect("an attempt that ends has begun")];
        tried.under_way -= 1;
        match &answer {
            Answer::NotDone(_) if tried.under_way == 0 && !tried.may_be_done && !tried.is_answered => {
                // No attempt has taken effect. If the request is attempted again, that is a new call.
                let certain = position.expect("the attempt was found above");
                all.remove(certain);
            }
            // Another attempt may have taken effect, or may still do so.
            Answer::NotDone(_) => {
                drop(inner);
                return self.trace.note(&call.by, format!("#{} is not done this time", call.number));
            }
            Answer::Unknown => {
                tried.may_be_done = true;
                if tried.is_answered || tried.under_way > 0 {
                    return;
                }
            }
            _ => tried.is_answered = true,
        }
        drop(inner);
        self.answer(call, answer);
    }

    /// Records the end of a call.
    pub fn answer(&self, call: &Arc<Call>, answer: Answer) {
        let number = call.number;
        let what = match &answer {
            Answer::Reply(reply, Position { term, index }) => {
                let replayed = if reply.replayed { " (again)" } else { "" };
                match &reply.result {
                    Ok(outcome) => format!("#{number} at {term}.{index}{replayed}: {outcome:?}"),
                    Err(refusal) => format!("#{number} at {term}.{index}{replayed}: refused: {refusal}"),
                }
            }
            Answer::Read(answer, at) => as_of(number, *at, &format!("{answer:?}")),
            Answer::LookUp(answer, at) => as_of(number, *at, &format!("{answer:?}")),
            Answer::Unknown => format!("#{number}: outcome unknown"),
            Answer::NotDone(why) => format!("#{number}: not done: {why}"),
        };
        self.trace.note(&call.by, what);
        let at = self.trace.now();
        self.lock().happenings.push(Happening::Answered { call: call.clone(), answer, at });
    }

    /// All history entries after the first `count`.
    pub fn since(&self, count: usize) -> Vec<Happening> {
        self.lock().happenings.get(count..).unwrap_or_default().to_vec()
    }
}

/// The latest position that one client has observed in each group. Clones share state.
#[derive(Clone, Default)]
pub(crate) struct ObservedPositions(Arc<Mutex<BTreeMap<GroupId, u64>>>);

impl ObservedPositions {
    fn lock(&self) -> MutexGuard<'_, BTreeMap<GroupId, u64>> {
        self.0.lock().expect("no holder of this lock panics")
    }

    pub(crate) fn record(&self, group: GroupId, position: Position) {
        let mut received = self.lock();
        let index = received.entry(group).or_default();
        *index = position.index.max(*index);
    }

    /// The freshness required for this client's query. The cluster client guarantees monotonic reads, so the call is
    /// recorded as if it had requested them.
    pub(crate) fn required_consistency(&self, group: GroupId, asked: Consistency) -> Consistency {
        match asked {
            Consistency::AppliedMin(index) => {
                Consistency::AppliedMin(index.max(*self.lock().entry(group).or_default()))
            }
            Consistency::Linearizable => asked,
        }
    }
}

/// One attempt of a gateway at a request. If it is dropped without an [`end`](Attempt::end), its outcome is unknown:
/// the client went away, or the gateway died.
pub struct Attempt {
    history: History,
    call: Arc<Call>,
    is_open: bool,
}

impl Attempt {
    /// Records the attempt's outcome.
    pub fn end(mut self, answer: Answer) {
        self.is_open = false;
        self.history.end_attempt(&self.call, answer);
    }
}

impl Drop for Attempt {
    fn drop(&mut self) {
        if self.is_open {
            self.history.end_attempt(&self.call, Answer::Unknown);
        }
    }
}

/// Formats a query result, truncating long ones.
fn as_of(number: usize, at: Position, answer: &str) -> String {
    let Position { term, index } = at;
    match answer.char_indices().nth(400) {
        Some((end, _)) => format!("#{number} as of {term}.{index}: {}… ({} bytes)", &answer[..end], answer.len()),
        None => format!("#{number} as of {term}.{index}: {answer}"),
    }
}

/// Formats a command or query. Long ones, such as a venue layout, show only their name and length.
fn describe(request: &Ask) -> String {
    let text = match request {
        Ask::Directory(command) => format!("{command:?}"),
        Ask::Shard(command) => format!("{command:?}"),
        Ask::Read(query, consistency) => format!("{query:?}, {consistency:?}"),
        Ask::LookUp(query, consistency) => format!("{query:?}, {consistency:?}"),
    };
    if text.len() > 400 { format!("{} ({} bytes)", request.name(), text.len()) } else { text }
}

#[cfg(test)]
mod tests {
    use super::*;
    use vestibule_engine::{JoinQueue, Outcome, ShowtimeId, UserId};

    const GROUP: GroupId = GroupId(1);

    fn ask(user: u128) -> Ask {
        let showtime = ShowtimeId::new(GROUP, 1);
        Ask::Shard(Box::new(ShardCommand::JoinQueue(JoinQueue { showtime, user: UserId(user) })))
    }

    fn done() -> Answer {
        let reply = Reply { result: Ok(Outcome::Done), replayed: false };
        Answer::Reply(reply, Position { term: 1, index: 1 })
    }

    fn told(history: &History) -> Vec<String> {
        let tell = |happening: Happening| match happening {
            Happening::Called(call) => format!("{} called", call.number),
            Happening::Answered { call, answer: Answer::Reply(..), .. } => format!("{} done", call.number),
            Happening::Answered { call, answer: Answer::Unknown, .. } => format!("{} unknown", call.number),
            Happening::Answered { call, .. } => format!("{} not done", call.number),
        };
        history.since(0).into_iter().map(tell).collect()
    }

    #[test]
    fn client_reads_must_be_monotonic() {
        let received = ObservedPositions::default();
        [7, 3].into_iter().for_each(|index| received.record(GROUP, Position { term: 1, index }));
        let owed = |group, index| received.required_consistency(group, Consistency::AppliedMin(index));
        assert_eq!([owed(GROUP, 0), owed(GROUP, 9), owed(GroupId(2), 0)], [7, 9, 0].map(Consistency::AppliedMin));
    }

    #[test]
    fn gateway_retries_count_as_one_call() {
        let history = History::new(Trace::default());
        let attempt = |user| history.attempt("gateway-1", GROUP, RequestId(1), ask(user));
        drop(attempt(1));
        attempt(1).end(Answer::NotDone("no leader".to_owned()));
        attempt(1).end(done());
        assert_eq!(told(&history), ["0 called", "0 unknown", "0 done"], "the first attempt may have been applied");
        attempt(2).end(done());
        assert_eq!(told(&history)[3..], ["1 called", "1 done"], "a different command with the same id is a new call");
    }

    #[test]
    fn not_done_requires_every_attempt_to_be_not_done() {
        let history = History::new(Trace::default());
        let attempt = || history.attempt("gateway-1", GROUP, RequestId(1), ask(1));
        let no = || Answer::NotDone("no leader".to_owned());
        let one = attempt();
        let other = attempt();
        one.end(no());
        assert_eq!(told(&history), ["0 called"], "the other attempt is still under way");
        other.end(no());
        attempt().end(no());
        assert_eq!(told(&history), ["0 called", "0 not done", "1 called", "1 not done"]);
    }
}
