//! The commands that change what is on sale already, and what is told about it.

use crate::{EventId, Money, OrderId, OrganisationId, ShowtimeId, Timestamp, UserId, VenueId};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Calls a showtime off, for good. Its line closes, and nothing can be ordered any more. Then the group goes through its
/// orders by itself, some at a time and the newest first: unpaid ones are cancelled, and paid ones become due for refund.
/// Repeated, it changes nothing: the first reason stays.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CancelShowtime {
    /// Which showtime.
    pub showtime: ShowtimeId,
    /// Why, for buyers: 1 to 200 characters.
    pub reason: String,
}

/// How often the prices of a showtime can change.
pub const PRICE_CHANGES_MAX: usize = 100;

/// Changes prices for holds that are made from now on. A hold keeps the prices of when it was made, also for seats that are
/// added to it, and so do its order and its refunds.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetPrices {
    /// Which showtime.
    pub showtime: ShowtimeId,
    /// One for each category of the seat map, in the currency of the showtime. `None` leaves that price as it is.
    pub prices: Vec<Option<Money>>,
}

/// How often the link to an order can be replaced.
pub const LINK_RENEWALS_MAX: u8 = 31;

/// Counts up the generation of the link to an order's tickets, which begins at 0. Gateways make the link, and accept only
/// that of the newest generation. Answers [`Outcome::Stored`](crate::Outcome::Stored) with the generation.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RenewLink {
    /// Which order.
    pub order: OrderId,
}

/// The most bytes of a picture, in both its sizes together.
pub const PICTURE_LEN_MAX: usize = 160 << 10;

/// One picture in two sizes. The gateway has made both, and the engine does not look into them.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Picture {
    /// For lists.
    pub small: Vec<u8>,
    /// For the page of the event.
    pub large: Vec<u8>,
}

impl Picture {
    /// The bytes of both sizes.
    pub fn size(&self) -> usize {
        self.small.len() + self.large.len()
    }
}

impl std::fmt::Debug for Picture {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Picture").field("small", &self.small.len()).field("large", &self.large.len()).finish()
    }
}

/// Stores the picture of an event in place of its last one, or removes it. Pictures lie in shards and not in the directory,
/// of which every node may have a replica in memory. Each organisation has a quota, and so has the group.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PutPicture {
    /// Whose quota it counts for.
    pub organisation: OrganisationId,
    /// Of which event. The gateway checks that there is one.
    pub event: EventId,
    /// At most [`PICTURE_LEN_MAX`] bytes.
    pub picture: Option<Picture>,
}

/// Gives a showtime another start. Holds, orders and places in line stay as they are. Answers
/// [`Outcome::ShowtimeStored`](crate::Outcome::ShowtimeStored).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MoveShowtime {
    /// The user who sends the command.
    pub by: UserId,
    /// Which showtime. It must be active.
    pub showtime: ShowtimeId,
    /// When it begins from now on.
    pub starts_at: Timestamp,
    /// Why, for buyers: at most 200 characters.
    pub reason: String,
    /// Whether it may take place while its venue has another show.
    pub may_overlap: bool,
}

/// What a profile tells of.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum ProfileOf {
    /// Who sells.
    Organisation(OrganisationId),
    /// Where it is.
    Venue(VenueId),
    /// What is played.
    Event(EventId),
}

/// Texts for buyers by their names, such as the address of a venue. The gateway knows the names and what they mean.
pub type Profile = BTreeMap<String, String>;

/// The most texts of a profile.
pub const PROFILE_TEXTS_MAX: usize = 16;
/// The most characters of one of them.
pub const PROFILE_TEXT_LEN_MAX: usize = 1_000;

/// Changes texts of a profile. Those that it does not name stay as they are.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeProfile {
    /// The user who sends the command.
    pub by: UserId,
    /// Whose profile.
    pub of: ProfileOf,
    /// Names of 1 to 40 bytes. An empty text is removed.
    pub texts: Profile,
}
