//! Ids, tokens, money and the bodies of the API, which each gateway describes at `/api/v1/openapi.json`.
//!
//! A type that callers can build member by member never changes. Where it has only a part of a body, a second type has
//! all of it: [`Ticket`] and [`TicketDetails`], [`Sale`] and [`SaleSettings`]. Those are `#[non_exhaustive]`, and grow
//! with the API. Make such a request with `new` or `default`, then set what else you need:
//!
//! ```
//! let mut change = vestibule_client::SaleChange::default();
//! change.hold_seconds = Some(600);
//! change.closes_at = Some(None); // Clears the time.
//! ```

mod amend;
mod cluster;
mod draw;
mod events;
mod holds;
mod ids;
mod blocked;
mod ledger;
mod queue;
mod pagination;
mod mail;
mod money;
mod orders;
mod payments;
mod preview;
mod reports;
mod sale;
mod sandbox;
mod seats;
mod showtimes;
mod sinks;
pub(crate) mod times;
mod tokens;
mod transfers;
mod venues;
mod webhooks;

pub use amend::*;
pub use cluster::*;
pub use draw::*;
pub use events::*;
pub use holds::*;
pub use ids::*;
pub use blocked::*;
pub use ledger::*;
pub use queue::*;
pub use pagination::*;
pub use mail::*;
pub use money::*;
pub use orders::*;
pub use payments::*;
pub use preview::*;
pub use reports::*;
pub use sale::*;
pub use sandbox::*;
pub use seats::*;
pub use showtimes::*;
pub use sinks::*;
pub use tokens::*;
pub use transfers::*;
pub use venues::*;
pub use webhooks::*;

#[doc(hidden)]
pub use crate::compat::types::*;
