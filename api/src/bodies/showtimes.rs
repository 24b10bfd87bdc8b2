//! Showtimes that are on sale.

use crate::bodies::amend::{CancellationBody, MovedBody};
use crate::bodies::drafts::{DraftBody, DraftInput};
use crate::bodies::sale::{SaleBody, SaleInput};
use crate::ids::{EventId, OrganisationId, ShowtimeId, VenueId};
use crate::money::{MoneyBody, MoneyInput, Prices};
use crate::serde_helpers::each_once;
use crate::time::Time;
use crate::words::QueueState;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The body of `POST /showtimes`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ShowtimeInput {
    pub event_id: EventId,
    pub venue_id: VenueId,
    pub starts_at: Time,
    /// Prices, keyed by category name. Every category needs a price.
    #[serde(deserialize_with = "each_once")]
    #[schema(value_type = BTreeMap<String, MoneyInput>)]
    pub prices: Prices<MoneyInput>,
    #[serde(default)]
    pub sale: SaleInput,
    /// Acknowledges overlapping showtimes, which start within an hour of this one at the same venue. If this field is
    /// present, even as an empty list, every overlapping showtime must be named. If it is omitted, the request is
    /// refused only when the same event already has a showtime at the same time.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_items = 100)]
    pub alongside: Option<Vec<ShowtimeId>>,
    /// Showtimes that this one replaces. Their sales end. Seats sold for them stay valid and are not sold again.
    #[serde(default)]
    #[schema(max_items = 100)]
    pub replaces: Vec<ShowtimeId>,
    /// The number of buyers expected at the opening. At 10,000 or more, the showtime gets a dedicated Raft group.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub expected_buyers: Option<u64>,
    /// Whether the showtime gets a dedicated Raft group, overriding `expectedBuyers`. At most half of all groups can be
    /// dedicated.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub own_group: Option<bool>,
    /// If `true`, a draft is created and the body follows the draft schema.
    // The gateway reads this field first, to choose the body type.
    #[serde(default)]
    pub draft: bool,
}

/// The body of `POST /showtimes`, in either form. The server chooses the form by the field `draft`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(untagged)]
pub enum ShowtimeOrDraftInput {
    Showtime(ShowtimeInput),
    Draft(DraftInput),
}

/// The response to `POST /showtimes`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct MadeShowtime {
    pub showtime_id: ShowtimeId,
    /// The Raft group that hosts the showtime.
    pub group: u32,
    /// `true` for a draft.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub draft: Option<bool>,
}

/// A showtime, which may still be a draft.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(untagged)]
pub enum ShowtimeOrDraft {
    Showtime(ShowtimeBody),
    Draft(DraftBody),
}

/// A published showtime.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ShowtimeBody {
    pub showtime_id: ShowtimeId,
    pub event_id: EventId,
    pub venue_id: VenueId,
    pub organisation_id: OrganisationId,
    /// The version of the venue's seat map that the showtime uses.
    pub seat_map_version: u32,
    pub starts_at: Time,
    /// Prices, keyed by category name.
    #[schema(value_type = BTreeMap<String, MoneyBody>)]
    pub prices: Prices<MoneyBody>,
    pub sale: SaleBody,
    pub state: QueueState,
    /// How many seats the venue has.
    pub seats: usize,
    /// The Raft group that hosts the showtime.
    pub group: u32,
    /// Set if the showtime was rescheduled.
    pub moved: Option<MovedBody>,
    /// Set if the showtime was cancelled.
    pub cancellation: Option<CancellationBody>,
}

/// The body of `POST /showtimes/{id}/group`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct OwnGroupInput {
    /// Whether the showtime should have a dedicated Raft group.
    pub own: bool,
}

/// The Raft group that hosts a showtime.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OwnGroupBody {
    /// The showtime's id, which changes if the showtime moves to another group.
    pub showtime_id: ShowtimeId,
    pub group: u32,
    /// Whether the group is dedicated, so that new showtimes go to other groups.
    pub own: bool,
    /// When the group stops being dedicated: a week after the opening, or when the showtime starts.
    pub until: Option<Time>,
    /// The number of other upcoming showtimes and drafts in the group.
    pub others: u64,
}
