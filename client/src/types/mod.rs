//! Ids, tokens, money and the API's bodies, which each gateway describes at `/api/v1/openapi.json`.
//!
//! Types that callers can build with a struct literal never change. If such a type covers only part of a body, a second
//! type covers all of it: [`Ticket`] and [`TicketDetails`], [`Sale`] and [`SaleSettings`]. The complete types are
//! `#[non_exhaustive]` and grow with the API. Create such a request with `new` or `default`, then set optional fields:
//!
//! ```
//! let mut change = vestibule_client::SaleChange::default();
//! change.hold_seconds = Some(600);
//! change.closes_at = Some(None); // Clears the time.
//! ```

mod accounting;
mod accounts;
mod amend;
mod blocked;
mod cash_up;
mod check_in;
mod cluster;
mod counter;
mod draw;
mod entry;
mod events;
mod holds;
mod ids;
mod ledger;
mod mail;
mod money;
mod order_lines;
mod orders;
mod pagination;
mod pass_terms;
mod payments;
mod preview;
mod pricing;
mod queue;
mod quotes;
mod readiness;
mod receipts;
mod reports;
mod rooms;
mod runs;
mod sale;
mod sandbox;
mod seats;
mod settings;
mod showtimes;
mod sinks;
mod statements;
mod teams;
pub(crate) mod times;
mod tokens;
mod tours;
mod transfers;
mod venues;
mod waitlist;
mod webhooks;

pub use accounting::*;
pub use accounts::*;
pub use amend::*;
pub use blocked::*;
pub use cash_up::*;
pub use check_in::*;
pub use cluster::*;
pub use counter::*;
pub use draw::*;
pub use entry::*;
pub use events::*;
pub use holds::*;
pub use ids::*;
pub use ledger::*;
pub use mail::*;
pub use money::*;
pub use order_lines::*;
pub use orders::*;
pub use pagination::*;
pub use pass_terms::*;
pub use payments::*;
pub use preview::*;
pub use pricing::*;
pub use queue::*;
pub use quotes::*;
pub use readiness::*;
pub use receipts::*;
pub use reports::*;
pub use rooms::*;
pub use runs::*;
pub use sale::*;
pub use sandbox::*;
pub use seats::*;
pub use settings::*;
pub use showtimes::*;
pub use sinks::*;
pub use statements::*;
pub use teams::*;
pub use tokens::*;
pub use tours::*;
pub use transfers::*;
pub use venues::*;
pub use waitlist::*;
pub use webhooks::*;
