//! Emails to buyers: contact details, templates, announcements and bounces.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

/// Where to notify a queuing buyer of their turn. Each channel works only if the operator has configured it.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Contact {
    /// The email address.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// The phone number for SMS, including the country code: `+447700900123`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub phone: Option<String>,
    /// The device token for the operator's push notification service.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub push: Option<String>,
}

/// An organisation's email settings and templates.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct Mails {
    /// Whether email delivery is enabled.
    pub sent: bool,
    /// The brand colour of emails and tickets, as `#rrggbb`.
    pub colour: String,
    /// One template per kind and language.
    pub items: Vec<Wording>,
}

/// An email template: the subject and the opening text.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct Wording {
    /// `turn`, `transfer`, `lapsed`, `tickets`, `reminder`, `moved`, `canceled` or `refund`.
    pub kind: String,
    /// The language code, such as `en`.
    pub language: String,
    /// The subject line.
    pub subject: String,
    /// Plain text.
    pub text: String,
    /// Whether the organisation has customised the template.
    pub own: bool,
}

/// A plain-text email template. The placeholders are `{name}`, `{show}`, `{date}`, `{venue}`, `{house}` (the
/// organisation) and `{order}`.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct NewWording {
    /// The subject, up to 150 characters.
    pub subject: String,
    /// The text: up to 2,000 characters in a template, or 5,000 in a message to ticket holders. An empty line starts a
    /// new paragraph.
    pub text: String,
}

impl NewWording {
    /// Creates a template from a subject and a text.
    pub fn new(subject: impl Into<String>, text: impl Into<String>) -> Self {
        Self { subject: subject.into(), text: text.into() }
    }
}

/// A message to the ticket holders of a showtime.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct HolderMessage {
    /// When it was written.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// The subject line.
    pub subject: String,
    /// Plain text.
    pub text: String,
}

/// A bounced email.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct Bounce {
    /// When the bounce was recorded.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// The recipient.
    pub email: String,
    /// The mail server's response.
    pub reason: String,
}
