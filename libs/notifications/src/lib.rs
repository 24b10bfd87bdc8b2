//! Builds notifications from cluster state: emails, passes, ticket links, attachments and webhook endpoint settings.
//! Gateways display these and relays send them, so both depend on this crate.
//!
//! ```text
//! cluster ──▶ CachedReader ──▶ Composer ──▶ BookingDetails ──▶ Email or File
//! ```
//!
//! `vestibule-web` renders an email's text and HTML; `vestibule-documents` renders PDF and calendar files. In reading
//! order:
//!
//! - [`passes`]: signed entry codes. [`links`]: the codes in ticket links. [`seats`]: seat names.
//! - [`pass_verifier`]: verifies entry codes at the door.
//! - `organisation`, `email_template`, `webhook_endpoint`: an organisation's settings.
//! - `reader`, `cache`: cached data that many emails share.
//! - `booking_details`: the data for one email, which `email` and `attachments` render.
//! - `composer`: loads that data. `order_emails`, `pass_transfer_emails`, `notice` and `staff_alerts` map events to
//!   emails. `accounts`: account and invitation emails.
//! - `waitlist_offer`: the notification of a waitlist offer, and its link. `ballots`: emails to a ballot's entrants.
//! - `exclusions`: emails to people who were excluded from a tour, or readmitted.
//! - `suppression`: opt-outs and hard bounces. `placeholders`: finds mistyped placeholders in templates.
//! - `mailbox`: the demo's in-memory mailbox. [`site_settings`]: such as the mail server's limit.

#![cfg_attr(not(test), warn(clippy::disallowed_methods, clippy::disallowed_types))]

mod account_notices;
mod accounts;
mod attachments;
mod ballots;
mod booking_details;
mod cache;
mod composer;
mod email;
mod email_template;
pub mod entry_days;
mod error;
mod exclusions;
pub mod links;
mod mailbox;
mod notice;
mod order_emails;
mod organisation;
mod pass_transfer_emails;
pub mod pass_verifier;
pub mod passes;
mod placeholders;
mod reader;
pub mod running_time;
pub mod seats;
mod setting;
pub mod site_settings;
mod staff_alerts;
mod suppression;
pub mod time_zones;
mod waitlist_news;
mod waitlist_offer;
mod webhook_endpoint;
mod webhook_flow;

pub use attachments::File;
pub use ballots::ENTRANT_PLACEHOLDERS;
pub use booking_details::BookingDetails;
pub use composer::{Composer, TurnNotification, turn_time_left_min};
pub use email::Email;
pub use email_template::{EmailKind, EmailTemplate, PLACEHOLDERS, fill, unknown_placeholder};
pub use error::ComposeError;
pub use exclusions::ExclusionRecipient;
pub use mailbox::{MAILBOX_LEN_MAX, Mailbox};
pub use organisation::{
    DEFAULT_COLOUR, LOGO_EVENT, LOGO_FIELD, OrganisationSettings, brand_colour, colour_text, parse_colour,
};
pub use placeholders::invalid_placeholder;
pub use reader::{AGE_MAX, CachedReader, ShowtimeSeats};
pub use waitlist_offer::OfferLink;
pub use webhook_endpoint::{
    DisabledReason, ENDPOINTS_MAX, Endpoint, PrivateHostAllowlist, SECRET_OVERLAP, endpoint_name, matches_event_type,
    parse_endpoint_name,
};
pub use webhook_flow::WebhookFlow;

/// Sink names. A gateway uses them to find out which kinds of notification the relays deliver.
pub mod sinks {
    /// Emails about tickets, transfers and refunds, and emails to organisations.
    pub const MAIL: &str = "mail";
    /// Emails with entry codes, and about rescheduling, cancellation and exclusion.
    pub const MAIL_NEWS: &str = "mail:news";
    /// Bulk email: reminders, organiser messages and waitlist notices.
    pub const MAIL_BULK: &str = "mail:bulk";
    /// Bulk email to a ballot's entrants.
    pub const MAIL_BALLOTS: &str = "mail:ballots";
    /// "Your turn" queue notifications and waitlist offers by email.
    pub const MAIL_TURNS: &str = "mail:turns";
    /// Account emails and team invitations.
    pub const MAIL_ACCOUNTS: &str = "mail:accounts";
    /// "Your turn" queue notifications and waitlist offers by SMS.
    pub const SMS: &str = "sms";
    /// "Your turn" queue notifications and waitlist offers by push.
    pub const PUSH: &str = "push";
    /// Webhooks to the endpoints of all organisations.
    pub const WEBHOOKS: &str = "webhooks";

    /// Whether a sink's messages go to people, who cannot discard duplicates as a program can.
    pub fn reaches_people(sink: &str) -> bool {
        [MAIL, MAIL_NEWS, MAIL_BULK, MAIL_BALLOTS, MAIL_TURNS, MAIL_ACCOUNTS, SMS, PUSH].contains(&sink)
    }
}
