//! Drafts: unpublished showtimes.

use crate::bodies::catalogue::EventInput;
use crate::bodies::sale::{SaleBody, SaleInput};
use crate::ids::{EventId, OrganisationId, ShowtimeId, VenueId};
use crate::money::{MoneyBody, MoneyInput, Prices};
use crate::serde_helpers::some_each_once;
use crate::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A single time or a list of times.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(untagged)]
pub enum Times {
    One(Time),
    Several(Vec<Time>),
}

/// The fields of a draft, all optional.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct DraftInput {
    /// Must be `true` on `POST /showtimes`; otherwise the showtime is published immediately.
    #[serde(default)]
    pub draft: bool,
    /// An existing event to add the showtime to.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub event_id: Option<EventId>,
    /// A new event, added to the catalogue when the draft is published.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub event: Option<EventInput>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub venue_id: Option<VenueId>,
    /// One or more start times. Publishing creates one showtime for each.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub starts_at: Option<Times>,
    /// Prices, keyed by category name.
    #[serde(default, deserialize_with = "some_each_once", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = BTreeMap<String, MoneyInput>)]
    pub prices: Option<Prices<MoneyInput>>,
    #[serde(default)]
    pub sale: SaleInput,
    /// The number of buyers expected at the opening. At 10,000 or more, the showtime gets a dedicated Raft group.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub expected_buyers: Option<u64>,
    /// Whether the showtime gets a dedicated Raft group, overriding `expectedBuyers`. At most half of all groups can be
    /// dedicated.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub own_group: Option<bool>,
}

/// The optional body of `POST /showtimes/{id}/publish`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(default, rename_all = "camelCase", deny_unknown_fields)]
pub struct PublishInput {
    /// Opens the sale at once, if the planned opening has passed since the draft was last changed.
    pub open_now: bool,
    /// Acknowledges overlapping showtimes, which start within an hour of this one at the same venue. If this field is
    /// present, even as an empty list, every overlapping showtime must be named. If it is omitted, the request is
    /// refused only when the same event already has a showtime at the same time.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(max_items = 100)]
    pub alongside: Option<Vec<ShowtimeId>>,
    /// Showtimes that this one replaces. Their sales end. Seats sold for them stay valid and are not sold again.
    #[schema(max_items = 100)]
    pub replaces: Vec<ShowtimeId>,
}

/// The body of `POST /showtimes/{id}/copy`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct CopyInput {
    pub starts_at: Times,
}

/// The response to `GET /drafts`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct DraftList {
    pub items: Vec<DraftBody>,
    pub next_cursor: Option<String>,
}

/// An unpublished showtime.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct DraftBody {
    pub showtime_id: ShowtimeId,
    /// Always `true`.
    pub draft: bool,
    /// The existing event that the showtime belongs to.
    pub event_id: Option<EventId>,
    /// The new event, if it is not in the catalogue yet.
    pub event: Option<EventDetailsBody>,
    pub venue_id: Option<VenueId>,
    pub organisation_id: OrganisationId,
    /// The first of `dates`.
    pub starts_at: Option<Time>,
    pub dates: Vec<Time>,
    /// Prices, keyed by category name.
    #[schema(value_type = BTreeMap<String, MoneyBody>)]
    pub prices: Prices<MoneyBody>,
    pub sale: SaleBody,
    /// How many seats the venue has.
    pub seats: Option<usize>,
    /// Fields that must be set before publishing.
    pub missing: Vec<MissingBody>,
    pub changed_at: Time,
    /// Incremented on each change. Also sent in the `ETag`.
    pub version: u64,
    /// How many people are expected at the opening.
    pub expected_buyers: Option<u64>,
    /// Whether the showtime will get a dedicated Raft group. If so, its id and group may change on publication.
    pub own_group: bool,
    /// The Raft group that will host the showtime.
    pub group: u32,
}

/// The public details of an event.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[schema(as = EventDetails)]
pub struct EventDetailsBody {
    pub title: String,
    pub description: String,
    pub category: String,
    pub city: String,
    pub performers: Vec<String>,
}

/// A required field that a draft lacks.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct MissingBody {
    pub field: String,
    pub detail: String,
}
