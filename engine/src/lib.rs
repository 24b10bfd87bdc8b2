//! The deterministic state machines of Vestibule: the line, the seats, the holds, the orders and the draw.
//!
//! [`StateMachine::apply`] is the only way to change the state. It takes a batch of commands and the log time at which
//! the batch was proposed, and gives one reply per command. The engine has no clock, no randomness, no files and no
//! threads, so a log replayed next year gives today's answers.
//!
//! ```text
//!   Envelope<Command> ──▶ apply ──▶ Reply = Result<Outcome, Refusal>    to the caller
//!                           ├─────▶ EventRecord, numbered and chained   to every subscriber
//!                           └─────▶ DirtyRows                           to storage
//! ```
//!
//! There are two machines: the [`Directory`] (group 0: organisations, venues, events, and which group holds which
//! showtime) and the [`Shard`] (every other group: everything of the showtimes placed there).
//!
//! In reading order:
//!
//! - [`machine`]: the interface of a state machine. [`envelope`]: what passes through it. [`command`], [`outcome`],
//!   [`refusal`], [`event`], [`query`]: the vocabulary. [`sale`] and [`status`]: the settings of a sale and the states
//!   of things.
//! - [`rules`]: which rules a group follows while two versions of the program serve it. `bounds`: how much a machine has
//!   room for.
//! - [`ids`], [`money`], [`time`]: the smallest parts. [`seat_map`]: the layout of a venue, imported by [`plan`].
//! - [`shard`] and [`directory`]: the machines. [`people`]: accounts, teams and keys, which both keep.
//! - [`draw`] and [`merkle`]: what an outsider needs to check a draw.
//! - `look`: queries that take several looks at the state. `search`: the search for events.
//! - [`row`] and [`codec`]: how a machine is stored. `model`: naive models that tests compare the machines
//!   with, under the feature of that name.

#![warn(clippy::disallowed_methods, clippy::disallowed_types)]

mod bounds;
mod compat;
pub mod calls;
pub mod codec;
pub mod command;
#[cfg(test)]
mod test_rng;
pub mod directory;
pub mod draw;
pub mod envelope;
pub mod event;
#[cfg(test)]
mod golden;
mod group_state;
pub mod ids;
mod journal;
mod idempotency;
mod incremental;
mod lookup;
pub mod machine;
pub mod merkle;
#[cfg(any(test, feature = "model"))]
pub mod model;
pub mod money;
mod neighbours;
pub mod outcome;
mod compression;
pub mod identity;
pub mod plan;
#[deprecated(note = "bugs are planted in a copy of the code: see sim/planted")]
pub mod planted;
#[cfg(test)]
mod precedence;
pub mod query;
mod record_log;
pub mod refusal;
pub mod row;
pub mod rules;
pub mod sale;
mod search;
pub mod seat_map;
pub mod shard;
mod spelling;
pub mod status;
mod stored_map;
mod table;
pub mod time;
pub mod transaction;
#[cfg(test)]
mod transcript;

pub use calls::Calls;
pub use command::*;
pub use directory::Directory;
pub use envelope::*;
pub use event::*;
pub use ids::*;
pub use incremental::{QueryStep, QueryContinuation};
pub use machine::{Growth, Loader, ShareSeatMap, StateMachine};
pub use money::*;
pub use outcome::Outcome;
pub use identity::*;
pub use query::*;
pub use refusal::Refusal;
pub use row::*;
pub use rules::*;
pub use sale::*;
pub use search::{EventText, SEARCH_LEN_MAX, EventMatcher};
pub use seat_map::*;
pub use shard::Shard;
pub use spelling::plain;
pub use status::*;
pub use time::*;
pub use transaction::*;

#[doc(hidden)]
pub use crate::compat::root::*;
