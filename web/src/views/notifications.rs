//! Email and webhook pages for buyers, organisers and operators.

use super::{Forms, Moment, PageView, Show};
use serde::Serialize;

/// The form on which a queuing buyer asks to be notified of their turn.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ContactPage {
    pub show: Show,
    pub ticket: String,
    /// The form fields `email` and `phone`.
    pub forms: Forms,
}

impl PageView for ContactPage {
    fn template(&self) -> &'static str {
        "notifications/contact.html"
    }

    fn has_queue_banner(&self) -> bool {
        true
    }
}

/// An organisation's email templates.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct EmailListPage {
    /// The form field `colour`.
    pub forms: Forms,
    pub kinds: Vec<EmailKindRow>,
}

impl PageView for EmailListPage {
    fn template(&self) -> &'static str {
        "notifications/emails.html"
    }
}

/// The editor for one template in one language.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct EmailTemplatePage {
    pub kind: &'static str,
    /// The code of the language.
    pub written_in: &'static str,
    /// Whether the template is customised.
    pub is_own: bool,
    /// The form fields `subject`, `text` and `to`.
    pub forms: Forms,
}

impl PageView for EmailTemplatePage {
    fn template(&self) -> &'static str {
        "notifications/email-template.html"
    }
}

/// Messages to the ticket holders of a showtime.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct MessagesPage {
    pub show: Show,
    /// The form fields `subject` and `text`.
    pub forms: Forms,
    /// How many orders have tickets.
    pub orders: u64,
    /// Whether to ask for confirmation before sending the message.
    pub asks: bool,
    /// Newest first.
    pub sent: Vec<SentMessage>,
    /// How many more messages can be sent.
    pub left: u64,
}

impl PageView for MessagesPage {
    fn template(&self) -> &'static str {
        "notifications/messages.html"
    }
}

/// An organisation's webhook endpoints.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct EndpointListPage {
    /// The endpoints, oldest first.
    pub endpoints: Vec<EndpointRow>,
    /// The form field `url`.
    pub forms: Forms,
    /// All event types.
    pub types: Vec<EventTypeOption>,
    /// Whether another endpoint can be added.
    pub has_room: bool,
}

impl PageView for EndpointListPage {
    fn template(&self) -> &'static str {
        "notifications/endpoints.html"
    }
}

/// One webhook endpoint.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct EndpointPage {
    pub endpoint: EndpointRow,
    /// The form field `url`.
    pub forms: Forms,
    /// All event types.
    pub types: Vec<EventTypeOption>,
    /// The signing secret, if it was just created.
    pub secret: Option<String>,
    /// Webhooks are also signed with the previous secret until this time.
    pub former_until: Option<Moment>,
    /// The number of dead-lettered events for the endpoint.
    pub waiting: u64,
    pub next_at: Option<Moment>,
    /// Delivery attempts, newest first.
    pub log: Vec<DeliveryAttemptRow>,
}

impl PageView for EndpointPage {
    fn template(&self) -> &'static str {
        "notifications/endpoint.html"
    }
}

/// For operators: all sinks, and their dead letters.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct DeliveriesPage {
    /// The sinks, sorted by name.
    pub sinks: Vec<SinkRow>,
    /// Dead-lettered lanes, starting with those that are no longer retried.
    pub lanes: Vec<LaneRow>,
    /// The number of unreachable groups.
    pub silent: u64,
    pub done: Option<DeliveriesDone>,
}

impl PageView for DeliveriesPage {
    fn template(&self) -> &'static str {
        "notifications/deliveries.html"
    }
}

/// The mailbox of the demo.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct MailboxPage {
    /// The emails, newest first.
    pub mails: Vec<MailRow>,
    pub open: Option<OpenMail>,
}

impl PageView for MailboxPage {
    fn template(&self) -> &'static str {
        "notifications/mailbox.html"
    }
}

/// A webhook endpoint.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct EndpointRow {
    pub id: String,
    pub url: String,
    pub events: Vec<String>,
    /// `on`, or the reason why the endpoint is disabled: `byHand`, `gone` or `failing`.
    pub state: &'static str,
}

/// A webhook delivery attempt.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct DeliveryAttemptRow {
    /// The delivery id, for replaying.
    pub id: String,
    pub event: String,
    /// The event type.
    pub kind: String,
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
    pub next_at: Option<Moment>,
}

/// An email in the demo mailbox.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct MailRow {
    pub id: String,
    /// The name of its sender.
    pub from: String,
    /// The recipient's address.
    pub to: String,
    pub subject: String,
    /// When it was written.
    pub at: Moment,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SentMessage {
    pub at: Moment,
    pub subject: String,
    pub text: String,
    /// Their number, if it is known.
    pub recipients: Option<u64>,
}

/// A kind of email.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct EmailKindRow {
    pub kind: &'static str,
    /// The codes of the languages that have a custom template.
    pub custom_languages: Vec<&'static str>,
}

/// An event type that a webhook can subscribe to.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct EventTypeOption {
    pub name: String,
    pub is_selected: bool,
}

/// The action that just succeeded.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct DeliveriesDone {
    pub action: &'static str,
    /// The number of items affected.
    pub count: u64,
}

/// The email that the mailbox shows.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct OpenMail {
    pub mail: MailRow,
    /// The plain text part.
    pub text: String,
    pub attachment_names: Vec<String>,
}
