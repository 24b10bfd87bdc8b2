//! The deterministic state machines of Vestibule: queues, seats, holds, orders and the draw.
//!
//! [`StateMachine::apply`] is the only way to change the state. It takes a batch of commands and the log time at which
//! the batch was proposed, and returns one reply per command. The engine has no clock, randomness, files or threads, so
//! replaying a log always gives the same results.
//!
//! ```text
//!   Envelope<Command> ──▶ apply ──▶ Reply = Result<Outcome, Refusal>    to the caller
//!                           ├─────▶ EventRecord, numbered and chained   to every subscriber
//!                           └─────▶ DirtyRows                           to storage
//! ```
//!
//! There are two state machines: the [`Directory`] (group 0: organisations, venues, events, and which group holds which
//! showtime) and the [`Shard`] (every other group: all state of the showtimes placed there).
//!
//! In reading order:
//!
//! - [`machine`] and [`envelope`]: the state machine interface.
//! - [`command`], [`outcome`], [`refusal`], [`event`], [`query`]: its inputs and outputs.
//! - [`sale`] and [`status`]: sale settings and lifecycle states.
//! - [`pass`]: order lines, check-in, transfers and returns. [`waitlist`]: waitlist entries and settings.
//! - [`pricing`]: ticket types and promo codes. [`counter`]: counter sales and exchanges. [`tax`]: receipts.
//! - [`rules`]: versioned rules for rolling upgrades. `bounds`: capacity limits.
//! - [`ids`], [`money`], [`time`]: basic types. [`seat_map`]: the layout of a venue, imported by [`plan`].
//! - [`shard`] and [`directory`]: the state machines. [`identity`]: accounts, teams and keys, used by both.
//! - [`draw`] and [`merkle`]: independent verification of a draw.
//! - `incremental`: queries that run in several steps. `search`: event search.
//! - [`row`] and [`codec`]: storage. `model`: reference models for tests, behind the feature of that name.
//!
//! # Example
//!
//! Two buyers ask for the same seat. The second succeeds only after the first buyer's hold has expired.
//!
//! ```
//! use std::sync::Arc;
//! use vestibule_engine::*;
//!
//! let mut shard = Shard::new(GroupId(1));
//! let mut apply = |millis: u64, command: ShardCommand| {
//!     shard.apply(Timestamp(millis), &[Envelope { request: None, command }]).remove(0).result
//! };
//!
//! let showtime = ShowtimeId::new(GroupId(1), 1);
//! let seat_map = plan::import(plan::theatre().as_bytes()).expect("the sample plan is valid");
//! let price = Money { amount: 2_500, currency: Currency(*b"EUR") };
//! let create = CreateShowtime {
//!     showtime,
//!     organisation: OrganisationId(1),
//!     prices: vec![price; seat_map.categories.len()],
//!     seat_map: Arc::new(seat_map),
//!     sale: Sale { method: Method::Passthrough, opens_at: Some(Timestamp(1)), ..Sale::default() },
//!     draw_secret: [7; 32], // Use random bytes in production.
//! };
//! assert!(apply(1, ShardCommand::CreateShowtime(create)).is_ok());
//!
//! let hold = |user: UserId| {
//!     let choice = SeatChoice::Named(vec![SeatId(0)]);
//!     ShardCommand::HoldSeats(HoldSeats { showtime, user, ticket: None, channel: None, choice })
//! };
//! let (ann, bob) = (UserId(1), UserId(2));
//! assert!(matches!(apply(1_000, hold(ann)), Ok(Outcome::Held { .. })));
//! assert!(matches!(apply(2_000, hold(bob)), Err(Refusal::SeatsUnavailable { .. })));
//!
//! // By default, a hold lasts five minutes of log time.
//! assert!(matches!(apply(302_000, hold(bob)), Ok(Outcome::Held { .. })));
//! ```

#![warn(clippy::disallowed_methods, clippy::disallowed_types)]

mod bounds;
pub mod calls;
pub mod codec;
pub mod command;
mod compat;
mod compression;
pub mod counter;
pub mod directory;
pub mod draw;
mod email_address;
pub mod envelope;
pub mod event;
#[cfg(test)]
mod golden;
mod group_state;
mod idempotency;
pub mod identity;
pub mod ids;
mod incremental;
mod journal;
mod limits;
mod lookup;
pub mod machine;
mod mailbox;
pub mod merkle;
#[cfg(any(test, feature = "model"))]
pub mod model;
pub mod money;
mod neighbours;
pub mod outcome;
pub mod pass;
pub mod plan;
#[cfg(test)]
mod precedence;
pub mod pricing;
pub mod query;
mod record_log;
pub mod refusal;
pub mod row;
pub mod rules;
pub mod sale;
mod search;
pub mod seat_map;
pub mod shard;
pub mod status;
mod stored_map;
mod table;
pub mod tax;
#[cfg(test)]
mod test_rng;
mod text_folding;
pub mod time;
pub mod transaction;
#[cfg(test)]
mod transcript;
pub mod waitlist;

pub use calls::Calls;
pub use command::*;
pub use counter::*;
pub use directory::Directory;
pub use email_address::{canonical_email, email_spellings, is_same_email, parse_email_address, without_subaddress};
pub use envelope::*;
pub use event::*;
pub use identity::*;
pub use ids::*;
pub use incremental::{QueryContinuation, QueryStep};
pub use limits::fixed_limit;
pub use machine::{Growth, Loader, ShareSeatMap, StateMachine};
pub use money::*;
pub use outcome::Outcome;
pub use pass::*;
pub use pricing::*;
pub use query::*;
pub use refusal::Refusal;
pub use row::*;
pub use rules::*;
pub use sale::*;
pub use search::{EventMatcher, EventText, SEARCH_LEN_MAX};
pub use seat_map::*;
pub use shard::Shard;
pub use status::*;
pub use tax::*;
pub use text_folding::plain;
pub use time::*;
pub use transaction::*;
pub use waitlist::*;

#[doc(hidden)]
#[allow(deprecated, reason = "keeps the released path")]
pub use crate::compat::planted;
#[doc(hidden)]
pub use crate::compat::root::*;
