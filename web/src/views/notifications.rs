//! Email and webhook pages for buyers, organisers and operators.

use super::{Forms, Moment, Show};
use serde::Serialize;

/// The notification channels that relays deliver. Pages mention only these.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
pub struct EnabledChannels {
    /// Email.
    pub mail: bool,
    /// "Your turn" notifications by SMS.
    pub sms: bool,
    /// "Your turn" push notifications.
    pub push: bool,
    /// Webhooks.
    pub webhooks: bool,
    /// Whether email goes to the demo mailbox.
    pub mailbox: bool,
    /// Whether email is waiting because no relay is running.
    pub is_mail_stalled: bool,
}

/// An email or webhook page.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "page", rename_all = "snake_case")]
pub enum NotificationsPage {
    /// The form on which a queuing buyer asks to be notified of their turn.
    Contact {
        /// The showtime.
        show: Show,
        /// The queue ticket's id.
        ticket: String,
        /// The form fields `email` and `phone`.
        forms: Forms,
    },
    /// An organisation's email templates.
    Mails {
        /// The form field `colour`.
        forms: Forms,
        /// Each kind of email, with the codes of the languages that have a custom template.
        kinds: Vec<(&'static str, Vec<&'static str>)>,
    },
    /// The editor for one template in one language.
    Wording {
        /// The kind of email.
        kind: &'static str,
        /// The code of the language.
        written_in: &'static str,
        /// Whether the template is customised.
        is_own: bool,
        /// The form fields `subject`, `text` and `to`.
        forms: Forms,
    },
    /// Messages to the ticket holders of a showtime.
    Messages {
        /// The showtime.
        show: Show,
        /// The form fields `subject` and `text`.
        forms: Forms,
        /// How many orders have tickets.
        orders: u64,
        /// Whether to ask for confirmation before sending the message.
        asks: bool,
        /// The time, subject and text of sent messages, newest first.
        sent: Vec<(Moment, String, String)>,
        /// How many more messages can be sent.
        left: u64,
    },
    /// An organisation's webhook endpoints.
    Endpoints {
        /// The endpoints, oldest first.
        endpoints: Vec<EndpointRow>,
        /// The form field `url`.
        forms: Forms,
        /// All event types, and whether each is selected.
        types: Vec<(String, bool)>,
        /// Whether another endpoint can be added.
        has_room: bool,
    },
    /// One webhook endpoint.
    Endpoint {
        /// The endpoint.
        endpoint: EndpointRow,
        /// The form field `url`.
        forms: Forms,
        /// All event types, and whether each is selected.
        types: Vec<(String, bool)>,
        /// The signing secret, if it was just created.
        secret: Option<String>,
        /// Webhooks are also signed with the previous secret until this time.
        former_until: Option<Moment>,
        /// The number of dead-lettered events for the endpoint.
        waiting: u64,
        /// The time of the next retry.
        next_at: Option<Moment>,
        /// Delivery attempts, newest first.
        log: Vec<DeliveryAttemptRow>,
    },
    /// For operators: all sinks, and their dead letters.
    Deliveries {
        /// The sinks, sorted by name.
        sinks: Vec<SinkRow>,
        /// Dead-lettered lanes, starting with those that are no longer retried.
        lanes: Vec<LaneRow>,
        /// The number of unreachable groups.
        silent: u64,
        /// The action that just succeeded, and the number of items affected.
        done: Option<(&'static str, u64)>,
    },
    /// The mailbox of the demo.
    Mailbox {
        /// The emails, newest first.
        mails: Vec<MailRow>,
        /// The open email, with its plain text and attachment names.
        open: Option<(MailRow, String, Vec<String>)>,
    },
}

/// A webhook endpoint.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct EndpointRow {
    /// Its id.
    pub id: String,
    /// The endpoint's URL.
    pub url: String,
    /// The subscribed event types.
    pub events: Vec<String>,
    /// `on`, or the reason why the endpoint is disabled: `byHand`, `gone` or `failing`.
    pub state: &'static str,
}

/// A webhook delivery attempt.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct DeliveryAttemptRow {
    /// The delivery id, for replaying.
    pub id: String,
    /// The id of its event.
    pub event: String,
    /// The event type.
    pub kind: String,
    /// The time of the attempt.
    pub at: Moment,
    /// The duration, in milliseconds.
    pub took: u32,
    /// Whether the attempt succeeded.
    pub is_delivered: bool,
    /// The response status or error, in English.
    pub said: String,
}

/// A sink: the outbox for one kind of receiver. Counts are summed over all Raft groups.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SinkRow {
    /// Its name.
    pub name: String,
    /// The age of the oldest pending event, in seconds.
    pub delay: u64,
    /// The number of dead-lettered deliveries.
    pub parked: u64,
    /// The number of dead-lettered deliveries that are no longer retried.
    pub given_up: u64,
}

/// A dead-lettered lane: ordered deliveries that are waiting behind a failed one.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct LaneRow {
    /// The lane id, for retrying or dropping.
    pub id: String,
    /// The sink's name.
    pub sink: String,
    /// The ids of its endpoint, showtime or order.
    pub about: Vec<String>,
    /// The type of its first event.
    pub kind: String,
    /// The time of the first event.
    pub since: Moment,
    /// The number of deliveries in the lane.
    pub len: u64,
    /// The failure reason, in English.
    pub why: String,
    /// The time of the next retry.
    pub next_at: Option<Moment>,
}

/// An email in the demo mailbox.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct MailRow {
    /// Its id.
    pub id: String,
    /// The name of its sender.
    pub from: String,
    /// The recipient's address.
    pub to: String,
    /// Its subject.
    pub subject: String,
    /// When it was written.
    pub at: Moment,
}

impl NotificationsPage {
    pub(crate) const fn template(&self) -> &'static str {
        match self {
            Self::Contact { .. } => "notifications/contact.html",
            Self::Mails { .. } => "notifications/emails.html",
            Self::Wording { .. } => "notifications/email-template.html",
            Self::Messages { .. } => "notifications/messages.html",
            Self::Endpoints { .. } => "notifications/endpoints.html",
            Self::Endpoint { .. } => "notifications/endpoint.html",
            Self::Deliveries { .. } => "notifications/deliveries.html",
            Self::Mailbox { .. } => "notifications/mailbox.html",
        }
    }
}
