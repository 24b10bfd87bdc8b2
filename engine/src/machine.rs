//! The interface of a state machine.

use crate::{
    CorruptRow, DirtyRows, Envelope, EventRecord, GroupId, Level, QueryStep, Needs, Reply, Row, SeatMap, Sequence, Timestamp,
};
use std::sync::Arc;

/// A deterministic state machine: a value that changes only through [`apply`](StateMachine::apply).
///
/// Two machines that applied the same commands in the same order are equal, byte for byte, however the commands were
/// cut into batches.
pub trait StateMachine: Sized + Send + Sync + 'static {
    /// Its commands.
    type Command: serde::Serialize + serde::de::DeserializeOwned + Send + Sync + 'static;
    /// Its queries.
    type Query: serde::Serialize + serde::de::DeserializeOwned + Send + 'static;
    /// Its answers to queries.
    type Answer: serde::Serialize + serde::de::DeserializeOwned + Send + 'static;

    /// The empty state of a group.
    fn new(group: GroupId) -> Self;

    /// Applies one replicated batch and gives one reply per envelope, in order. `at` is log time, stamped by the
    /// leader that proposed the batch; an `at` earlier than the last one counts as that.
    fn apply(&mut self, at: Timestamp, batch: &[Envelope<Self::Command>]) -> Vec<Reply>;

    /// Answers a query from the state as of the last batch applied, without changing anything.
    fn query(&self, query: &Self::Query) -> Self::Answer;

    /// Answers a query as of a time. It may be later than that of the last batch, if nothing could be applied since.
    fn query_at(&self, at: Timestamp, query: &Self::Query) -> Self::Answer {
        self.as_of(at, self.query(query))
    }

    /// What an answer is as of a later time than that of the last batch, while nothing can be applied.
    fn as_of(&self, _at: Timestamp, answer: Self::Answer) -> Self::Answer {
        answer
    }

    /// Begins to answer a query with a look that takes no longer than about a millisecond, however much there is. If
    /// that is not enough, it gives the rest, to be asked after commands that wait were applied.
    fn look(&self, query: &Self::Query) -> QueryStep<Self> {
        QueryStep::Answer(self.query(query))
    }

    /// The command that a leader proposes when something is due and nothing else arrives.
    fn tick() -> Self::Command;

    /// When the next thing falls due, if anything does. A leader proposes a tick then.
    fn next_due(&self) -> Option<Timestamp>;

    /// Whether replies or events are kept that a tick at this time would forget. They are forgotten only as commands are
    /// applied, so a leader proposes a tick for them now and then.
    fn has_expired(&self, _at: Timestamp) -> bool {
        false
    }

    /// Takes a short step towards less memory, and says whether there is another. What has not changed since `before` is
    /// packed, and unpacked again when it is needed. No row, reply or answer shows it, so each replica does it alone.
    fn tidy(&mut self, _before: Timestamp) -> bool {
        false
    }

    /// The announced opening of a sale that is nearest to this time, before or after.
    fn opening_near(&self, _at: Timestamp) -> Option<Timestamp> {
        None
    }

    /// Log time of the last batch applied.
    fn now(&self) -> Timestamp;

    /// The sequence number of the last event, 0 before the first.
    fn last_sequence(&self) -> Sequence;

    /// Up to `count_max` retained events from `from` on, in order. `Err` gives the oldest sequence still retained when
    /// `from` is older than that.
    fn events(&self, from: Sequence, count_max: usize) -> Result<Vec<EventRecord>, Sequence>;

    /// Rows changed since the last call, for the storage shell to write.
    fn drain_dirty(&mut self) -> DirtyRows;

    /// Every row of the whole state, in key order: what [`load`](StateMachine::load) needs.
    fn rows(&self) -> Vec<Row>;

    /// Rebuilds the state from rows, given in key order; no rows give the empty state.
    fn load(group: GroupId, rows: impl Iterator<Item = Row>) -> Result<Self, CorruptRow> {
        load_all(Self::loader(group), rows)
    }

    /// Rebuilds the state from rows that come one by one: [`load`](StateMachine::load) uses it.
    fn loader(group: GroupId) -> impl Loader<Self> + Send + 'static;

    /// SHA-256 over the whole state: equal states have equal digests.
    fn digest(&self) -> [u8; 32];

    /// Recounts every invariant from scratch, and names the first that does not hold.
    fn audit(&self) -> Result<(), String>;

    /// Which rules it follows: see [`Rules`](crate::Rules).
    fn level(&self) -> Level {
        1
    }

    /// The name of its event history, 0 while it has none. Sequence numbers of different histories cannot be compared.
    fn history(&self) -> u64 {
        0
    }

    /// What a command would add to the state for good, if anything. A node with too little memory refuses it then, before
    /// it is proposed.
    fn growth(&self, _ask: &Envelope<Self::Command>) -> Option<Growth> {
        None
    }

    /// From now on, keeps the seat maps that `share` returns instead of its own.
    fn share_seat_maps(&mut self, _share: ShareSeatMap) {}

    /// The level that a command needs.
    fn needs(_command: &Self::Command) -> Needs {
        Needs::level(1)
    }
}

/// Takes a seat map and the SHA-256 of its encoding, and returns an equal one that others may have too.
pub type ShareSeatMap = fn([u8; 32], Arc<SeatMap>) -> Arc<SeatMap>;

/// What a command adds to a state for good.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Growth {
    /// A venue, an event, a draft, a showtime or a picture.
    Catalogue,
    /// A place in line.
    Line,
}

/// A state that is being rebuilt from its rows.
pub trait Loader<M> {
    /// Takes the next row in key order. After an error the loader must not be used any more.
    fn take(&mut self, row: Row) -> Result<(), CorruptRow>;

    /// The state, once all rows are taken.
    fn finish(self) -> Result<M, CorruptRow>;
}

/// Takes all rows in, and gives the state.
pub(crate) fn load_all<M>(mut loader: impl Loader<M>, rows: impl Iterator<Item = Row>) -> Result<M, CorruptRow> {
    for row in rows {
        loader.take(row)?;
    }
    loader.finish()
}
