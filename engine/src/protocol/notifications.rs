//! Notification commands: contact details, announcements and relay jobs. The engine sends nothing itself: it emits
//! events that relays deliver.

use crate::{
    BoughtView, Contact, LanguageCode, OrderId, OrganisationId, Sequence, ShowtimeId, TicketNumber, Timestamp, UserId,
};
use serde::{Deserialize, Serialize};

/// Sets the language of an order's emails.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetLanguage {
    /// The order.
    pub order: OrderId,
    /// The language.
    pub language: LanguageCode,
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

/// Enqueues a relay job by emitting [`JobRequested`](crate::Event::JobRequested). Returns
/// [`Outcome::Stored`](crate::Outcome::Stored) with the event's sequence number.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RequestJob {
    /// The organisation.
    pub organisation: OrganisationId,
    /// The job.
    pub relay_job: RelayJob,
}

/// The maximum number of queue positions that one [`Reachable`] query scans.
pub(crate) const PLACES_PER_ANSWER_MAX: u64 = 256;

/// The tickets in a range of queue positions that have contact details.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reachable {
    /// The tickets, sorted by queue position.
    pub tickets: Vec<TicketNumber>,
    /// The queue position to continue from, if there may be more.
    pub next: Option<u64>,
}

/// An order with the data needed to email its buyer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Addressee {
    /// The order.
    pub bought: BoughtView,
    /// The buyer's language.
    pub language: LanguageCode,
    /// The generation of the link to its tickets.
    pub link: u8,
}

/// An organiser's announcement to ticket holders.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HolderMessage {
    /// When it was written.
    pub at: Timestamp,
    /// Its subject.
    pub subject: String,
    /// Its text.
    pub text: String,
}

/// A page of start times of active and archived showtimes, as [`SetStart`](crate::SetStart) commands.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Starts {
    /// The last event of the directory.
    pub sequence: Sequence,
    /// The start times, sorted by showtime id.
    pub starts: Vec<crate::SetStart>,
    /// The cursor for the next page, if any. It may be set even if this page is empty.
    pub next: Option<ShowtimeId>,
}
