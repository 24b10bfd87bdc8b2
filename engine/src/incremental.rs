//! Incremental queries, which run in short steps so that they do not block commands.
//!
//! No command can be applied while a query reads the state. A large query is therefore split into steps, and commands
//! are applied in between:
//!
//! ```text
//!   begin_query(query) ──▶ More(rest) ──▶ rest(state) ──▶ More(rest) ──▶ … ──▶ Answer
//!                      commands        commands        commands
//! ```
//!
//! The answer includes each record once, as of the step that read it.
//!
//! Some queries instead end a page when the budget is spent, and return a cursor. Compressed records cost more, so the
//! end of such a page differs between nodes. List each of these queries in `sim/src/checkers/paging.rs`.

use crate::bounds::Bounds;

/// The cost of query operations, in units of about 100 ns.
pub(crate) mod cost {
    /// Finding a record and reading a few numbers.
    pub(crate) const READ: usize = 2;
    /// Copying a record into the answer.
    pub(crate) const COPY: usize = 4;
    /// Reading a record from a compressed page, including its share of the decompression.
    pub(crate) const READ_COMPRESSED: usize = 32;
    /// Decompressing a showtime of typical size.
    pub(crate) const DECOMPRESS_SHOWTIME: usize = 4_096;
    /// Reversing the draw's shuffle to find which ticket has a given queue position.
    pub(crate) const DRAW_POSITION: usize = 90;
    /// The number of bytes of text searched for one word per cost unit.
    pub(crate) const SEARCH_BYTES_PER_UNIT: usize = 128;
    /// The number of bytes of text normalised per cost unit.
    pub(crate) const NORMALISE_BYTES_PER_UNIT: usize = 16;
    /// The number of bytes of text copied per cost unit.
    pub(crate) const COPY_BYTES_PER_UNIT: usize = 256;
}

/// The remaining work budget of a query step: see [`Bounds::query_step_cost_max`].
#[derive(Debug)]
pub(crate) struct QueryBudget(usize);

impl QueryBudget {
    pub(crate) fn new(bounds: &Bounds) -> Self {
        Self(bounds.query_step_cost_max)
    }

    /// Deducts `cost` from the budget.
    pub(crate) fn spend(&mut self, cost: usize) {
        self.0 = self.0.saturating_sub(cost);
    }

    /// Whether the step must end. Every step does some work first, so every query terminates.
    pub(crate) fn is_spent(&self) -> bool {
        self.0 == 0
    }
}
