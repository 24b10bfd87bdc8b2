//! Mail to buyers: what a house changes about it, and what it sends itself.

use crate::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// How somebody in line hears of their turn. Each way works only where the operator has set it up.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ContactInput {
    #[schema(max_length = 254)]
    pub email: Option<String>,
    /// For an SMS, with its country: `+447700900123`.
    #[schema(max_length = 40)]
    pub phone: Option<String>,
    /// What the operator's service for push messages knows the device by.
    #[schema(max_length = 500)]
    pub push: Option<String>,
}

/// How somebody in line hears of their turn, as it is stored.
#[derive(Debug, Default, Serialize, ToSchema)]
pub struct ContactBody {
    pub email: Option<String>,
    pub phone: Option<String>,
    pub push: Option<String>,
}

/// The mails of a house.
#[derive(Debug, Serialize, ToSchema)]
pub struct MailsBody {
    /// Whether mail is sent at all.
    pub sent: bool,
    /// That of its mails and tickets, as `#rrggbb`.
    pub colour: String,
    /// Each kind in each language.
    pub items: Vec<WordingBody>,
}

/// The subject and the opening of a mail.
#[derive(Debug, Serialize, ToSchema)]
pub struct WordingBody {
    pub kind: &'static str,
    pub language: &'static str,
    pub subject: String,
    pub text: String,
    /// Whether the house has changed them.
    pub own: bool,
}

/// The body of `PATCH /mails`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ColourInput {
    /// As `#rrggbb`.
    #[schema(min_length = 7, max_length = 7)]
    pub colour: String,
}

/// Plain text, in which `{name}`, `{show}`, `{date}`, `{venue}`, `{house}` and `{order}` are filled in.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct WordingInput {
    /// Up to 150 characters.
    #[schema(min_length = 1)]
    pub subject: String,
    /// Up to 2,000 characters, and 5,000 in a message. An empty line begins a paragraph.
    #[schema(min_length = 1)]
    pub text: String,
}

/// The body of `POST /mails/{kind}/{language}/test`.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TrialMailInput {
    #[schema(min_length = 3, max_length = 254)]
    pub email: String,
}

/// The messages to the ticket holders of a showtime, the oldest first.
#[derive(Debug, Serialize, ToSchema)]
pub struct HolderMessageList {
    pub items: Vec<HolderMessageBody>,
}

/// A message to ticket holders.
#[derive(Debug, Serialize, ToSchema)]
pub struct HolderMessageBody {
    pub at: Time,
    pub subject: String,
    pub text: String,
}

/// The mails of an order that have not arrived, the oldest first.
#[derive(Debug, Serialize, ToSchema)]
pub struct BounceList {
    pub items: Vec<BounceBody>,
}

/// A mail that has not arrived.
#[derive(Debug, Serialize, ToSchema)]
pub struct BounceBody {
    pub at: Time,
    pub email: String,
    /// What the mail server said.
    pub reason: String,
}
