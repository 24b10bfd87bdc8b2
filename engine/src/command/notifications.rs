//! Notification commands: contact details, announcements and relay jobs. The engine sends nothing itself: it emits
//! events that relays deliver.

use crate::{OrderId, OrganisationId, ShowtimeId, Timestamp, UserId};
use serde::{Deserialize, Serialize};

/// A two-letter lower-case ISO 639-1 language code.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct LanguageCode(pub [u8; 2]);

impl LanguageCode {
    /// The default language of an order.
    pub const USUAL: Self = Self(*b"en");

    /// Parses a language code.
    pub fn new(code: &str) -> Option<Self> {
        code.as_bytes().try_into().ok().map(Self).filter(|code| code.is_valid())
    }

    /// The code as a string.
    pub fn as_str(&self) -> &str {
        std::str::from_utf8(&self.0).unwrap_or_default()
    }

    pub(crate) fn is_valid(self) -> bool {
        self.0.iter().all(u8::is_ascii_lowercase)
    }
}

/// Sets the language of an order's emails.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetLanguage {
    /// The order.
    pub order: OrderId,
    /// The language.
    pub language: LanguageCode,
}

/// Contact details for notifying a queued buyer of their turn. At least one channel is set.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Contact {
    /// The language.
    pub language: LanguageCode,
    /// An address of 3 to 254 bytes with an `@` inside, without white space and control characters.
    pub email: Option<String>,
    /// A telephone number, 1 to 20 bytes.
    pub phone: Option<String>,
    /// The device's push notification token, 1 to 500 bytes.
    pub push: Option<String>,
    /// The code of the link that restores the queue position on any device, at most 200 bytes. Empty if there is none.
    pub place_code: String,
}

/// Stores or removes the contact details of a buyer with a queue ticket. All contacts are removed a day after the
/// showtime starts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PutContact {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The buyer.
    pub user: UserId,
    /// The contact details. `None` removes them.
    pub contact: Option<Contact>,
}

/// Copies a showtime's start time from the directory to its shard. Ticket holders get a reminder a day before, unless
/// that time has passed. If the shard had a different start time, they are notified of the change.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetStart {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The start time.
    pub starts_at: Timestamp,
    /// The version of the directory record. The command is ignored unless this exceeds the last version applied.
    pub version: u64,
}

/// The maximum number of messages to the ticket holders per showtime.
pub const MESSAGES_MAX: usize = 20;
/// The maximum length in characters of the subject of a message.
pub const SUBJECT_LEN_MAX: usize = 150;
/// The maximum length of a message body, in characters.
pub const MESSAGE_LEN_MAX: usize = 5_000;

/// Sends an organiser's announcement to all current ticket holders and, from level 4, to orders that await a transfer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WriteToHolders {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// 1 to [`SUBJECT_LEN_MAX`] characters.
    pub subject: String,
    /// 1 to [`MESSAGE_LEN_MAX`] characters.
    pub text: String,
}

/// A notification to a buyer about the showtime rather than the order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum News {
    /// The showtime was rescheduled.
    Moved,
    /// The showtime is tomorrow.
    Reminder,
    /// An organiser's announcement, identified by its index.
    Message(u32),
    /// The showtime was cancelled.
    CalledOff,
}

/// Requests that the tickets of a paid order be sent again or, from level 4, the bank details of an order that awaits a
/// transfer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ResendTickets {
    /// The order.
    pub order: OrderId,
}

/// Records an email bounce on an order. Consecutive duplicates are ignored.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NoteMailBounce {
    /// The order.
    pub order: OrderId,
    /// The recipient, at most 254 bytes. `None` means the order's current address.
    pub address: Option<String>,
    /// The mail server's response, at most [`RESPONSE_TEXT_LEN_MAX`](crate::RESPONSE_TEXT_LEN_MAX) bytes.
    pub why: String,
}

/// A job for a relay that is not tied to a showtime.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum RelayJob {
    /// Sends an organiser a test version of a buyer email, with sample data.
    TrialMail {
        /// The template name: 1 to 40 bytes.
        kind: String,
        /// The language.
        language: LanguageCode,
        /// The recipient.
        to: String,
    },
    /// Sends one test webhook to this endpoint.
    TrialWebhook(u64),
    /// Notifies the organisation that this webhook endpoint was disabled.
    EndpointOff(u64),
    /// Emails the invitation with this id.
    Invitation(u64),
    /// Emails the owner of an account. The job's event uses organisation 0.
    AccountMail(UserId, crate::AccountMail),
}

/// Enqueues a relay job by emitting [`ErrandAsked`](crate::Event::ErrandAsked). Returns
/// [`Outcome::Stored`](crate::Outcome::Stored) with the event's sequence number.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[doc(alias = "request_job")]
pub struct AskErrand {
    /// The organisation.
    pub organisation: OrganisationId,
    /// The job.
    #[doc(alias = "job")]
    pub errand: RelayJob,
}

/// The maximum number of settings per organisation.
pub const SETTINGS_MAX: usize = 64;
/// The maximum size of one setting, in bytes.
pub const SETTING_LEN_MAX: usize = 16 << 10;

/// Stores or removes a private organisation setting in the directory, such as a webhook endpoint. Gateways and relays
/// define the names. An organisation's values are limited to 128 KiB in total. Returns
/// [`Outcome::Stored`](crate::Outcome::Stored).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PutSetting {
    /// The organisation.
    pub organisation: OrganisationId,
    /// 1 to 40 bytes.
    pub name: String,
    /// The version that the caller read, 0 for a new setting; `None` skips the check.
    pub expected_version: Option<u64>,
    /// 1 to [`SETTING_LEN_MAX`] bytes. `None` removes it.
    pub value: Option<Secret>,
}

/// A string that is redacted in `Debug` output and logs.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Secret(pub String);

impl std::fmt::Debug for Secret {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "({} bytes)", self.0.len())
    }
}
