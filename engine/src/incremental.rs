//! Queries that need more than a short look at the state.
//!
//! No command is applied while somebody looks at the state. So a query with much to look at takes several looks, and
//! commands are applied between them:
//!
//! ```text
//!   look(query) ──▶ More(rest) ──▶ rest(state) ──▶ More(rest) ──▶ … ──▶ Answer
//!               commands        commands        commands
//! ```
//!
//! The answer counts each thing once, as it was when it was looked at.

use crate::StateMachine;
use crate::bounds::Bounds;

/// What one look at a state gave.
pub enum QueryStep<M: StateMachine> {
    /// The answer.
    Answer(M::Answer),
    /// There is more to look at.
    More(QueryContinuation<M>),
}

/// The next look of a query at the state. The state may have changed since the last one.
pub type QueryContinuation<M> = Box<dyn FnOnce(&M) -> QueryStep<M> + Send>;

impl<M: StateMachine> QueryStep<M> {
    /// Looks at the same state until there is an answer.
    pub fn finish(mut self, state: &M) -> M::Answer {
        loop {
            match self {
                Self::Answer(answer) => return answer,
                Self::More(rest) => self = rest(state),
            }
        }
    }
}

/// What the things that queries look at cost, in units of about 100 ns.
pub(crate) mod cost {
    /// To find a record and read a few numbers of it.
    pub(crate) const READ: usize = 2;
    /// To copy a record for the answer.
    pub(crate) const COPY: usize = 4;
    /// To read a record of a page that is packed: its share of unpacking the page.
    pub(crate) const READ_COMPRESSED: usize = 32;
    /// To unpack a showtime of the usual size.
    pub(crate) const DECOMPRESS_SHOWTIME: usize = 4_096;
    /// To compute which ticket has a place in a line that was drawn.
    pub(crate) const DRAW_POSITION: usize = 90;
    /// Bytes of text that are searched for a word in one unit.
    pub(crate) const SEARCH_BYTES_PER_UNIT: usize = 128;
    /// Bytes of text that are simplified in one unit.
    pub(crate) const NORMALISE_BYTES_PER_UNIT: usize = 16;
    /// Bytes of text that are copied in one unit.
    pub(crate) const COPY_BYTES_PER_UNIT: usize = 256;
}

/// How much more one look may do: see [`Bounds::look_cost_max`].
#[derive(Debug)]
pub(crate) struct QueryBudget(usize);

impl QueryBudget {
    pub(crate) fn new(bounds: &Bounds) -> Self {
        Self(bounds.query_step_cost_max)
    }

    /// Counts work that was done.
    pub(crate) fn spend(&mut self, cost: usize) {
        self.0 = self.0.saturating_sub(cost);
    }

    /// Whether the look has to end. It has done at least one thing then, so every query comes to its end.
    pub(crate) fn is_spent(&self) -> bool {
        self.0 == 0
    }
}
