//! Commands that amend a showtime already on sale, and its public details.

use crate::{EventId, Money, OrderId, OrganisationId, ShowtimeId, Timestamp, UserId, VenueId};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Cancels a showtime permanently. Its queue closes and no more orders are accepted. The group then processes the
/// orders in batches, newest first: unpaid ones are cancelled, and paid ones become due for refund. Idempotent: the
/// first reason is kept.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CancelShowtime {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The reason shown to buyers: 1 to 200 characters.
    pub reason: String,
}

/// The maximum number of price changes per showtime.
pub const PRICE_CHANGES_MAX: usize = 100;

/// Changes the prices for new holds. An existing hold keeps its original prices, even for seats added later, and so do
/// its order and refunds.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetPrices {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// One for each category of the seat map, in the currency of the showtime. `None` leaves that price as it is.
    pub prices: Vec<Option<Money>>,
}

/// The maximum number of times that an order's ticket link can be replaced.
pub const LINK_RENEWALS_MAX: u8 = 31;

/// Increments the generation (initially 0) of an order's ticket link. Gateways build the link and accept only the
/// newest generation. Returns [`Outcome::Stored`](crate::Outcome::Stored) with the generation.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RenewLink {
    /// The order.
    pub order: OrderId,
}

/// The maximum combined size of a picture's small and large versions, in bytes.
pub const PICTURE_LEN_MAX: usize = 160 << 10;

/// A picture in two sizes, both encoded by the gateway and opaque to the engine.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Picture {
    /// The thumbnail shown in lists.
    pub small: Vec<u8>,
    /// The image shown on the event page.
    pub large: Vec<u8>,
}

impl Picture {
    /// The combined size in bytes.
    pub fn size(&self) -> usize {
        self.small.len() + self.large.len()
    }
}

impl std::fmt::Debug for Picture {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Picture").field("small", &self.small.len()).field("large", &self.large.len()).finish()
    }
}

/// Replaces or removes the picture of an event. Pictures are stored in shards, because every node may hold a replica of
/// the directory in memory. Quotas apply per organisation and per group.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PutPicture {
    /// The organisation whose quota is charged.
    pub organisation: OrganisationId,
    /// The event. The gateway checks that it exists.
    pub event: EventId,
    /// The picture, at most [`PICTURE_LEN_MAX`] bytes. `None` removes it.
    pub picture: Option<Picture>,
}

/// Reschedules a showtime. Holds, orders and queue positions are unchanged. Returns
/// [`Outcome::ShowtimeStored`](crate::Outcome::ShowtimeStored).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MoveShowtime {
    /// The user who sends the command.
    pub by: UserId,
    /// The showtime. It must be active.
    pub showtime: ShowtimeId,
    /// The new start time.
    pub starts_at: Timestamp,
    /// The reason shown to buyers: at most 200 characters.
    pub reason: String,
    /// Whether the showtime may overlap another at the same venue.
    pub may_overlap: bool,
}

/// The entity that a profile describes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum ProfileOf {
    /// An organisation.
    Organisation(OrganisationId),
    /// A venue.
    Venue(VenueId),
    /// An event.
    Event(EventId),
}

/// Named public texts, such as a venue's address. The gateway defines the names.
pub type Profile = BTreeMap<String, String>;

/// The maximum number of texts per profile.
pub const PROFILE_TEXTS_MAX: usize = 16;
/// The maximum length of a profile text, in characters.
pub const PROFILE_TEXT_LEN_MAX: usize = 1_000;

/// Updates the given texts of a profile and leaves the others unchanged.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeProfile {
    /// The user who sends the command.
    pub by: UserId,
    /// The entity that the profile describes.
    pub of: ProfileOf,
    /// The texts, keyed by names of 1 to 40 bytes. An empty text removes its entry.
    pub texts: Profile,
}
