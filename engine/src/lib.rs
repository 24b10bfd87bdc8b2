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
//! `layers.txt` lists the modules from the lowest layer up. In reading order:
//!
//! - [`machine`] and [`envelope`]: the state machine interface.
//! - `protocol`: the inputs and outputs, with one module per feature, such as `holds`, `payments` or [`pricing`].
//!   [`command`], [`outcome`], [`refusal`], [`event`] and [`query`] list them.
//! - [`shard`] and [`directory`]: the state machines, also with one module per feature.
//! - [`rules`]: versioned rules for rolling upgrades. `bounds`: capacity limits.
//! - [`ids`], [`money`], [`time`]: basic types. [`seat_map`]: the layout of a venue, imported by [`plan`].
//! - [`draw`] and [`merkle`]: independent verification of a draw.
//! - [`row`], [`codec`] and `storage`: the stored form. `model`: reference models, behind the feature of that name.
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
pub mod directory;
pub mod draw;
mod email_address;
mod fingerprint;
mod group_state;
mod identity_store;
pub mod ids;
mod incremental;
mod limits;
pub mod machine;
mod mailbox;
pub mod merkle;
#[cfg(any(test, feature = "model"))]
pub mod model;
pub mod money;
mod neighbours;
pub mod plan;
mod protocol;
pub mod row;
pub mod rules;
mod search;
pub mod seat_map;
pub mod shard;
pub mod status;
mod storage;
#[cfg(test)]
mod testing;
mod text_folding;
pub mod time;

pub use calls::Calls;
pub use directory::Directory;
pub use email_address::{canonical_email, email_spellings, is_same_email, parse_email_address, without_subaddress};
pub use fingerprint::{Fingerprint, fingerprint};
pub use group_state::{begin_history, is_of_raised_groups, level_in};
pub use ids::*;
pub use limits::fixed_limit;
pub use machine::{Loader, QueryContinuation, QueryStep, ScheduledOpening, ShareSeatMap, StateMachine};
pub use money::*;
pub use protocol::{
    accounting::*, ballots::*, buyers::*, catalogue::*, chances::*, changes::*, checkout::*, cluster::*, command::*,
    contact::*, counter::*, drafts::*, envelope::*, event::*, exclusions::*, former_status::*, group::*, holds::*,
    identity::*, jobs::*, keys::*, movements::*, notifications::*, options::*, order_records::*, orders::*, outcome::*,
    pass::*, pass_terms::*, patch::*, payments::*, pictures::*, places::*, price_list::*, pricing::*, public_status::*,
    query::*, refusal::*, rehearsal::*, relays::*, reports::*, review::*, rooms::*, sale::*, sales::*, schedule::*,
    seats::*, settings::*, shops::*, showtime_settings::*, supply::*, support::*, tax::*, tours::*, transaction::*,
    typed_query::*, users::*, waiting_room::*, waitlist::*,
};
pub use protocol::{
    command, counter, envelope, event, identity, outcome, pass, pricing, query, refusal, sale, tax, transaction,
    waitlist,
};
pub use row::*;
pub use rules::*;
pub use search::{EventMatcher, EventText, SEARCH_LEN_MAX};
pub use seat_map::*;
pub use shard::Shard;
pub use status::*;
pub use text_folding::plain;
pub use time::*;
