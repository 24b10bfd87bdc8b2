//! The pages about mail and webhooks: for buyers, organisers and operators.

use super::{Forms, Moment, Show};
use serde::Serialize;

/// What relays send. Pages promise nothing else.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct EnabledChannels {
    /// Mail.
    pub mail: bool,
    /// "Your turn" by SMS.
    pub sms: bool,
    /// The same by push.
    pub push: bool,
    /// Webhooks.
    pub webhooks: bool,
    /// Whether mail goes to the mailbox of the demo.
    pub mailbox: bool,
}

/// One of these pages.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "page", rename_all = "snake_case")]
pub enum NotificationsPage {
    /// Somebody in the queue says how they want to hear of their turn.
    Contact {
        /// In the queue of which.
        show: Show,
        /// The id of their ticket.
        ticket: String,
        /// `email` and `phone`.
        forms: Forms,
    },
    /// The mails of a house.
    Mails {
        /// `colour`.
        forms: Forms,
        /// The name of each kind, and the codes of the languages in which the house has its own words.
        kinds: Vec<(&'static str, Vec<&'static str>)>,
    },
    /// One of them in one language.
    Wording {
        /// The name of its kind.
        kind: &'static str,
        /// The code of the language.
        written_in: &'static str,
        /// Whether the house has its own words.
        is_own: bool,
        /// `subject`, `text` and `to`.
        forms: Forms,
    },
    /// Messages to the ticket holders of a showtime.
    Messages {
        /// Which.
        show: Show,
        /// `subject` and `text`.
        forms: Forms,
        /// How many orders have tickets.
        orders: u64,
        /// Whether the message in the form is about to be sent.
        asks: bool,
        /// When each was sent, with its subject and text, the newest first.
        sent: Vec<(Moment, String, String)>,
        /// How many more can be.
        left: u64,
    },
    /// The endpoints of a house.
    Endpoints {
        /// The oldest first.
        endpoints: Vec<EndpointRow>,
        /// `url`.
        forms: Forms,
        /// All types of events, and whether each is ticked.
        types: Vec<(String, bool)>,
        /// Whether there is room for another.
        has_room: bool,
    },
    /// One of them.
    Endpoint {
        /// Which.
        endpoint: EndpointRow,
        /// `url`.
        forms: Forms,
        /// As above.
        types: Vec<(String, bool)>,
        /// Its secret, if that was just made.
        secret: Option<String>,
        /// Until when the one before signs too.
        former_until: Option<Moment>,
        /// How many events are parked for it.
        waiting: u64,
        /// When the next of them is tried.
        next_at: Option<Moment>,
        /// The newest first.
        log: Vec<DeliveryAttemptRow>,
    },
    /// For operators: all sinks, and their dead letters.
    Deliveries {
        /// By name.
        sinks: Vec<SinkRow>,
        /// Those that are given up first.
        lanes: Vec<LaneRow>,
        /// How many groups gave no answer.
        silent: u64,
        /// What was just done, and to how many.
        done: Option<(&'static str, u64)>,
    },
    /// The mailbox of the demo.
    Mailbox {
        /// The newest first.
        mails: Vec<MailRow>,
        /// The one that is open, with its plain text and the names of its files.
        open: Option<(MailRow, String, Vec<String>)>,
    },
}

/// An endpoint for webhooks.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct EndpointRow {
    /// Its id.
    pub id: String,
    /// Where it is.
    pub url: String,
    /// The types that it gets.
    pub events: Vec<String>,
    /// `on`, or why it is off: `byHand`, `gone`, `failing`.
    pub state: &'static str,
}

/// A try to deliver a webhook.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct DeliveryAttemptRow {
    /// By which it is sent again.
    pub id: String,
    /// The id of its event.
    pub event: String,
    /// The type of that.
    pub kind: String,
    /// When.
    pub at: Moment,
    /// In milliseconds.
    pub took: u32,
    /// Whether it has arrived.
    pub is_delivered: bool,
    /// What came back, in English.
    pub said: String,
}

/// A sink, in all groups.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SinkRow {
    /// Its name.
    pub name: String,
    /// For how many seconds its oldest event has waited.
    pub delay: u64,
    /// How many deliveries are parked.
    pub parked: u64,
    /// How many of those are given up.
    pub given_up: u64,
}

/// A parked lane.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct LaneRow {
    /// By which it is retried or dropped.
    pub id: String,
    /// Of which sink.
    pub sink: String,
    /// The ids of its endpoint, showtime or order.
    pub about: Vec<String>,
    /// The type of its first event.
    pub kind: String,
    /// When that happened.
    pub since: Moment,
    /// How many wait in it.
    pub len: u64,
    /// Why, in English.
    pub why: String,
    /// When it is tried next.
    pub next_at: Option<Moment>,
}

/// A mail in the mailbox.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct MailRow {
    /// Its id.
    pub id: String,
    /// The name of its sender.
    pub from: String,
    /// The address that it is for.
    pub to: String,
    /// Its subject.
    pub subject: String,
    /// When it was written.
    pub at: Moment,
}

impl NotificationsPage {
    /// Its template.
    pub(crate) const fn template(&self) -> &'static str {
        match self {
            Self::Contact { .. } => "post/contact.html",
            Self::Mails { .. } => "post/mails.html",
            Self::Wording { .. } => "post/wording.html",
            Self::Messages { .. } => "post/messages.html",
            Self::Endpoints { .. } => "post/endpoints.html",
            Self::Endpoint { .. } => "post/endpoint.html",
            Self::Deliveries { .. } => "post/deliveries.html",
            Self::Mailbox { .. } => "post/mailbox.html",
        }
    }
}
