//! Emails to buyers: an organisation's templates and announcements.

use crate::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Where to notify a queuing buyer of their turn. Each channel works only if the operator has configured it.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ContactInput {
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 254)]
    pub email: Option<String>,
    /// The phone number for SMS, including the country code: `+447700900123`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 40)]
    pub phone: Option<String>,
    /// The device token for the operator's push notification service.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 500)]
    pub push: Option<String>,
}

/// The stored contact details for notifying a queuing buyer of their turn.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct ContactBody {
    pub email: Option<String>,
    pub phone: Option<String>,
    pub push: Option<String>,
}

/// An organisation's email settings and templates.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct MailsBody {
    /// Whether email delivery is enabled.
    pub sent: bool,
    /// The brand colour of emails and tickets, as `#rrggbb`.
    pub colour: String,
    /// One template per kind and language.
    pub items: Vec<WordingBody>,
}

/// An email template: the subject and the opening text.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct WordingBody {
    pub kind: String,
    pub language: String,
    pub subject: String,
    pub text: String,
    /// Whether the organisation has customised the template.
    pub own: bool,
}

/// The body of `PATCH /mails`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ColourInput {
    /// The brand colour, as `#rrggbb`.
    #[schema(min_length = 7, max_length = 7)]
    pub colour: String,
}

/// A plain-text email template. The placeholders are `{name}`, `{show}`, `{date}`, `{venue}`, `{house}` (the
/// organisation) and `{order}`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct WordingInput {
    /// The subject, up to 150 characters.
    #[schema(min_length = 1)]
    pub subject: String,
    /// The text: up to 2,000 characters in a template, or 5,000 in a message to ticket holders. An empty line starts a
    /// new paragraph.
    #[schema(min_length = 1)]
    pub text: String,
}

/// The body of `POST /mails/{kind}/{language}/test`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TrialMailInput {
    #[schema(min_length = 3, max_length = 254)]
    pub email: String,
}

/// The messages to the ticket holders of a showtime, the oldest first.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct HolderMessageList {
    pub items: Vec<HolderMessageBody>,
}

/// A message to ticket holders.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct HolderMessageBody {
    pub at: Time,
    pub subject: String,
    pub text: String,
}

/// An order's bounced emails, oldest first.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct BounceList {
    pub items: Vec<BounceBody>,
}

/// A bounced email.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct BounceBody {
    pub at: Time,
    pub email: String,
    /// The mail server's response.
    pub reason: String,
}
