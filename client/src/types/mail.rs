//! Mail to buyers: how they are reached, and what a house changes about it.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

/// How somebody in line hears of their turn. Each way works only where the operator has set it up.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Contact {
    /// For a mail.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// For an SMS, with its country: `+447700900123`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub phone: Option<String>,
    /// What the operator's service for push messages knows the device by.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub push: Option<String>,
}

/// The mails of a house.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct Mails {
    /// Whether mail is sent at all.
    pub sent: bool,
    /// That of its mails and tickets, as `#rrggbb`.
    pub colour: String,
    /// Each kind in each language.
    pub items: Vec<Wording>,
}

/// The subject and the opening of a mail.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct Wording {
    /// `turn`, `transfer`, `lapsed`, `tickets`, `reminder`, `moved`, `canceled` or `refund`.
    pub kind: String,
    /// Such as `en`.
    pub language: String,
    /// One line.
    pub subject: String,
    /// Plain text.
    pub text: String,
    /// Whether the house has changed them.
    pub own: bool,
}

/// Plain text, in which `{name}`, `{show}`, `{date}`, `{venue}`, `{house}` and `{order}` are filled in.
#[derive(Debug, Clone, Serialize)]
#[non_exhaustive]
pub struct NewWording {
    /// Up to 150 characters.
    pub subject: String,
    /// Up to 2,000 characters, and 5,000 in a message. An empty line begins a paragraph.
    pub text: String,
}

impl NewWording {
    /// Takes what is required.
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
    /// One line.
    pub subject: String,
    /// Plain text.
    pub text: String,
}

/// A mail that has not arrived.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct Bounce {
    /// When that became known.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// Where it was sent.
    pub email: String,
    /// What the mail server said.
    pub reason: String,
}
