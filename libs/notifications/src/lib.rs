//! What leaves the house, made from what the cluster knows: passes, links, files and mails, and the endpoints of houses. Gateways
//! show it and relays send it, so both have it from here.
//!
//! ```text
//!   cluster ──▶ Reader ──▶ Writer ──▶ Facts ──▶ Letter        text and HTML, by `vestibule-web`
//!                                        └────▶ File          PDF and calendar, by `vestibule-documents`
//! ```
//!
//! In reading order:
//!
//! - [`passes`]: the codes with which buyers enter. [`links`]: the codes that open their tickets. [`seats`]: their names.
//! - `house`, with `wording` and `endpoint`: what a house has set up.
//! - `reader`, with `cache`: what many letters share. `facts`: what one says. `files`, `letter`: made of that.
//! - `writer`: which event calls for which mail. `accounts`: those about accounts and invitations. `mailbox`: keeps them, for the demo.

#![cfg_attr(not(test), warn(clippy::disallowed_methods, clippy::disallowed_types))]

mod accounts;
mod compat;
mod cache;
mod webhook_endpoint;
mod error;
mod booking_details;
mod attachments;
mod organisation;
mod email;
pub mod links;
mod mailbox;
pub mod passes;
mod reader;
pub mod seats;
mod email_template;
mod composer;

pub use webhook_endpoint::{ENDPOINTS_MAX, Endpoint, DisabledReason, PrivateHostAllowlist, SECRET_OVERLAP, endpoint_name, parse_endpoint_name, matches_event_type};
pub use error::ComposeError;
pub use booking_details::BookingDetails;
pub use attachments::File;
pub use organisation::{OrganisationSettings, DEFAULT_COLOUR, parse_colour, colour_text};
pub use email::Email;
pub use mailbox::{MAILBOX_LEN_MAX, Mailbox};
pub use reader::{AGE_MAX, CachedReader, ShowtimeSeats};
pub use email_template::{EmailKind, PLACEHOLDERS, EmailTemplate, fill, unknown_placeholder};
pub use composer::{TurnNotification, Composer};

#[doc(hidden)]
pub use crate::compat::root::*;

/// The names of the sinks by which a gateway knows what relays send.
pub mod sinks {
    /// Tickets, transfers, refunds, and mail to houses.
    pub const MAIL: &str = "mail";
    /// Moves, cancellations, reminders and messages.
    pub const MAIL_NEWS: &str = "mail:news";
    /// "Your turn" by mail.
    pub const MAIL_TURNS: &str = "mail:turns";
    /// Mail about accounts, and invitations to teams.
    pub const MAIL_ACCOUNTS: &str = "mail:accounts";
    /// "Your turn" by SMS.
    pub const SMS: &str = "sms";
    /// "Your turn" by push.
    pub const PUSH: &str = "push";
    /// The endpoints of all houses.
    pub const WEBHOOKS: &str = "webhooks";
}
