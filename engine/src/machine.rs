//! The interface of a state machine.

use crate::{
    CorruptRow, DirtyRows, Envelope, EventRecord, GroupId, Growth, Level, Needs, Reply, Row, SeatMap, Sequence,
    ShowtimeId, Timestamp, TypedQuery, WireQuery, WrongAnswer,
};
use std::sync::Arc;

/// The scheduled opening of a performance, or of a tour's round.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ScheduledOpening {
    /// The performance or the round.
    pub showtime: ShowtimeId,
    /// When it opens.
    pub at: Timestamp,
    /// The people who have joined its queue.
    pub joined: u64,
}

/// A deterministic state machine: a value that changes only through [`apply`](StateMachine::apply).
///
/// Two machines that applied the same commands in the same order are equal, byte for byte, however the commands were
/// cut into batches.
pub trait StateMachine: Sized + Send + Sync + 'static {
    /// The command type.
    type Command: serde::Serialize + serde::de::DeserializeOwned + Send + Sync + 'static;
    /// The query type.
    type Query: serde::Serialize + serde::de::DeserializeOwned + Send + 'static;
    /// The query result type.
    type Answer: serde::Serialize + serde::de::DeserializeOwned + Send + 'static;

    /// The empty state of a group.
    fn new(group: GroupId) -> Self;

    /// Applies one replicated batch and returns one reply per envelope, in order. `at` is the log time stamped by the
    /// proposing leader, clamped so that time never goes backwards.
    fn apply(&mut self, at: Timestamp, batch: &[Envelope<Self::Command>]) -> Vec<Reply>;

    /// Answers a query from the state as of the last batch applied, without changing anything.
    fn query(&self, query: &Self::Query) -> Self::Answer;

    /// Like [`query`](Self::query), with the answer in the type that the query names.
    fn ask<Q: TypedQuery<Wire = Self::Query>>(&self, query: Q) -> Result<Q::Answer, WrongAnswer>
    where
        Self::Query: WireQuery<Answer = Self::Answer>,
    {
        Q::unpack(self.query(&query.into_wire()))
    }

    /// Answers a query as of `at`, which may be later than the last batch if the group has been unable to apply
    /// commands.
    fn query_at(&self, at: Timestamp, query: &Self::Query) -> Self::Answer {
        self.as_of(at, self.query(query))
    }

    /// Adjusts an answer to a time after the last batch, for use while no commands can be applied.
    fn as_of(&self, _at: Timestamp, answer: Self::Answer) -> Self::Answer {
        answer
    }

    /// Runs the first step of a query, which takes at most about a millisecond. If more work remains, returns a
    /// continuation to call after waiting commands have been applied.
    fn begin_query(&self, query: &Self::Query) -> QueryStep<Self> {
        QueryStep::Answer(self.query(query))
    }

    /// The command that a leader proposes when something is due and nothing else arrives.
    fn tick() -> Self::Command;

    /// The next deadline, if any. The leader proposes a tick at that time.
    fn next_due(&self) -> Option<Timestamp>;

    /// Whether a tick at this time would evict cached replies or events. Eviction happens only when commands are
    /// applied, so the leader occasionally proposes a tick for it.
    fn has_expired(&self, _at: Timestamp) -> bool {
        false
    }

    /// Runs one short step of memory compaction, and returns whether more work remains. State unchanged since `before`
    /// is compressed, and decompressed on demand. This affects no row or reply, and no answer except where a page
    /// ends, so each replica does it independently.
    fn tidy(&mut self, _before: Timestamp) -> bool {
        false
    }

    /// Estimates the heap that the state takes on this replica, from lengths and counters. Compressed data counts at
    /// its compressed size, so replicas may differ. A machine that is not placed by its size returns 0.
    fn memory_bytes(&self) -> u64 {
        0
    }

    /// The scheduled openings of the last day and the next ones, the earliest first, among sales that have not ended.
    /// Their number is bounded, and those nearest to `now` are preferred.
    fn scheduled_openings(&self, _now: Timestamp) -> Vec<ScheduledOpening> {
        Vec::new()
    }

    /// Log time of the last batch applied.
    fn now(&self) -> Timestamp;

    /// The sequence number of the last event, 0 before the first.
    fn last_sequence(&self) -> Sequence;

    /// Up to `count_max` retained events from `from` on, in order. `Err` gives the oldest sequence still retained when
    /// `from` is older than that.
    fn events(&self, from: Sequence, count_max: usize) -> Result<Vec<EventRecord>, Sequence>;

    /// Like [`events`](Self::events), with each record [encoded](crate::codec::encode).
    fn encoded_events(&self, from: Sequence, count_max: usize) -> Result<Vec<Vec<u8>>, Sequence> {
        Ok(self.events(from, count_max)?.iter().map(crate::codec::encode).collect())
    }

    /// Returns the rows changed since the last call, for the storage layer to write.
    fn drain_dirty(&mut self) -> DirtyRows;

    /// Returns all rows of the state in key order, as [`load`](StateMachine::load) expects them.
    fn rows(&self) -> Vec<Row>;

    /// Rebuilds the state from rows, given in key order; no rows give the empty state.
    fn load(group: GroupId, rows: impl Iterator<Item = Row>) -> Result<Self, CorruptRow> {
        load_all(Self::loader(group), rows)
    }

    /// Returns a loader that rebuilds the state one row at a time. [`load`](StateMachine::load) uses this loader.
    fn loader(group: GroupId) -> impl Loader<Self> + Send + 'static;

    /// SHA-256 over the whole state: equal states have equal digests.
    fn digest(&self) -> [u8; 32];

    /// Checks every invariant from scratch, and reports the first violation.
    fn audit(&self) -> Result<(), String>;

    /// The current rules level: see [`Rules`](crate::Rules).
    fn level(&self) -> Level {
        1
    }

    /// The id of the event history, or 0 if none is assigned. Sequence numbers of different histories cannot be
    /// compared.
    fn history(&self) -> u64 {
        0
    }

    /// The permanent state that a command would add, if any. A node that is low on memory rejects such a command before
    /// proposing it.
    fn growth(&self, _ask: &Envelope<Self::Command>) -> Option<Growth> {
        None
    }

    /// Deduplicates seat maps by replacing each current and future map with the instance that `share` returns.
    fn share_seat_maps(&mut self, _share: ShareSeatMap) {}

    /// The minimum rules level that a command requires.
    fn needs(_command: &Self::Command) -> Needs {
        Needs::level(1)
    }
}

/// Interns a seat map: given the map and the SHA-256 of its encoding, returns an equal, possibly shared instance.
pub type ShareSeatMap = fn([u8; 32], Arc<SeatMap>) -> Arc<SeatMap>;

/// A state that is being rebuilt from its rows.
pub trait Loader<M> {
    /// Takes the next row in key order. After an error the loader must not be used any more.
    fn take(&mut self, row: Row) -> Result<(), CorruptRow>;

    /// Returns the state after the last row has been loaded.
    fn finish(self) -> Result<M, CorruptRow>;
}

/// Loads all rows and returns the state.
pub(crate) fn load_all<M>(mut loader: impl Loader<M>, rows: impl Iterator<Item = Row>) -> Result<M, CorruptRow> {
    for row in rows {
        loader.take(row)?;
    }
    loader.finish()
}

/// The result of one step of a query.
pub enum QueryStep<M: StateMachine> {
    /// The answer.
    Answer(M::Answer),
    /// The query needs another step.
    More(QueryContinuation<M>),
}

impl<M: StateMachine> QueryStep<M> {
    /// Runs all remaining steps against the same state.
    pub fn finish(mut self, state: &M) -> M::Answer {
        loop {
            match self {
                Self::Answer(answer) => return answer,
                Self::More(rest) => self = rest(state),
            }
        }
    }
}

/// The next step of a query. The state may have changed since the previous step.
pub type QueryContinuation<M> = Box<dyn FnOnce(&M) -> QueryStep<M> + Send>;
