//! The commands that say who is to be told what, and how they are reached. The engine sends nothing: it makes events,
//! and relays act on them.

use crate::{OrderId, OrganisationId, ShowtimeId, Timestamp, UserId};
use serde::{Deserialize, Serialize};

/// A language by its two small letters of ISO 639-1.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct LanguageCode(pub [u8; 2]);

impl LanguageCode {
    /// That of an order which names none.
    pub const USUAL: Self = Self(*b"en");

    /// The language with this code.
    pub fn new(code: &str) -> Option<Self> {
        code.as_bytes().try_into().ok().map(Self).filter(|code| code.is_valid())
    }

    /// Its code.
    pub fn as_str(&self) -> &str {
        std::str::from_utf8(&self.0).unwrap_or_default()
    }

    pub(crate) fn is_valid(self) -> bool {
        self.0.iter().all(u8::is_ascii_lowercase)
    }
}

/// Sets the language in which the buyer of an order is written to.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetLanguage {
    /// Which order.
    pub order: OrderId,
    /// Which language.
    pub language: LanguageCode,
}

/// How somebody in line wants to hear of their turn. At least one way is set.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Contact {
    /// In which language.
    pub language: LanguageCode,
    /// An address of 3 to 254 bytes with an `@` inside, without white space and control characters.
    pub email: Option<String>,
    /// A telephone number, 1 to 20 bytes.
    pub phone: Option<String>,
    /// What a service for push messages knows the device by, 1 to 500 bytes.
    pub push: Option<String>,
    /// The code of the link that opens the place on any device, at most 200 bytes. Empty if there is none.
    pub place_code: String,
}

/// Stores or removes the contact of somebody who has a ticket. All contacts of a showtime are removed a day after it has begun.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PutContact {
    /// In the line of which showtime.
    pub showtime: ShowtimeId,
    /// Whose.
    pub user: UserId,
    /// `None` removes it.
    pub contact: Option<Contact>,
}

/// Tells a shard when a showtime begins: the directory decides that. Ticket holders are reminded a day before, if that is
/// still to come. If the shard knew another start, they are told that the show has moved.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetStart {
    /// Which showtime.
    pub showtime: ShowtimeId,
    /// When it begins.
    pub starts_at: Timestamp,
    /// That of its record in the directory. Nothing changes unless it is higher than the last one.
    pub version: u64,
}

/// The most messages to the ticket holders of a showtime.
pub const MESSAGES_MAX: usize = 20;
/// The most characters of the subject of a message.
pub const SUBJECT_LEN_MAX: usize = 150;
/// The most characters of its text.
pub const MESSAGE_LEN_MAX: usize = 5_000;

/// Sends a message of the organiser to everybody who has tickets now.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WriteToHolders {
    /// Of which showtime.
    pub showtime: ShowtimeId,
    /// 1 to [`SUBJECT_LEN_MAX`] characters.
    pub subject: String,
    /// 1 to [`MESSAGE_LEN_MAX`] characters.
    pub text: String,
}

/// What the buyer of an order is told, besides what happens to the order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum News {
    /// The show has another start.
    Moved,
    /// The show is tomorrow.
    Reminder,
    /// The message of the organiser with this index.
    Message(u32),
    /// The show does not take place.
    CalledOff,
}

/// Has the tickets of a paid order sent again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ResendTickets {
    /// Which order.
    pub order: OrderId,
}

/// Notes beside an order that a mail has not arrived. The same note is not made twice in a row.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NoteMailBounce {
    /// Which order.
    pub order: OrderId,
    /// Where it was to go, at most 254 bytes. `None`: to the address that the order has.
    pub address: Option<String>,
    /// What the mail server said, at most [`SAID_LEN_MAX`](crate::SAID_LEN_MAX) bytes.
    pub why: String,
}

/// Something for a relay to do that belongs to no showtime.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum RelayJob {
    /// Sends an organiser one of the mails that buyers get, with sample facts.
    TrialMail {
        /// Which, by its name: 1 to 40 bytes.
        kind: String,
        /// In which language.
        language: LanguageCode,
        /// To which address.
        to: String,
    },
    /// Calls this endpoint for webhooks once.
    TrialWebhook(u64),
    /// Tells the house that this endpoint was switched off.
    EndpointOff(u64),
    /// Mails the invitation with this id.
    Invitation(u64),
    /// Writes to the owner of an account. Its event names organisation 0.
    AccountMail(UserId, crate::AccountMail),
}

/// Makes the event [`ErrandAsked`](crate::Event::ErrandAsked). Answers [`Outcome::Stored`](crate::Outcome::Stored) with its
/// sequence.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AskErrand {
    /// For which house.
    pub organisation: OrganisationId,
    /// What.
    pub errand: RelayJob,
}

/// The most settings of an organisation.
pub const SETTINGS_MAX: usize = 64;
/// The most bytes of one of them.
pub const SETTING_LEN_MAX: usize = 16 << 10;

/// Stores or removes a setting of a house in the directory, such as an endpoint for webhooks. Buyers never see it. Gateways
/// and relays know the names and what they mean. All values of a house have 128 KiB at most. Answers
/// [`Outcome::Stored`](crate::Outcome::Stored).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PutSetting {
    /// Of which house.
    pub organisation: OrganisationId,
    /// 1 to 40 bytes.
    pub name: String,
    /// Refused if it has another version. One that does not exist has version 0.
    pub expected_version: Option<u64>,
    /// 1 to [`SETTING_LEN_MAX`] bytes. `None` removes it.
    pub value: Option<Secret>,
}

/// A text that logs do not show.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Secret(pub String);

impl std::fmt::Debug for Secret {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "({} bytes)", self.0.len())
    }
}
