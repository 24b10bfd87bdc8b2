//! Published and draft showtimes.

use super::{
    EventId, EventText, Money, NewEvent, OrganisationId, QueueState, Sale, SaleChange, SaleSettings, ShowtimeId,
    VenueId, times,
};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;
use time::OffsetDateTime;

/// `POST /showtimes`
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct NewShowtime {
    /// Its event.
    pub event_id: EventId,
    /// Its venue.
    pub venue_id: VenueId,
    /// When it begins.
    #[serde(with = "time::serde::rfc3339")]
    pub starts_at: OffsetDateTime,
    /// Prices by category.
    pub prices: BTreeMap<String, Money>,
    /// The sale settings. Omitted ones use their defaults.
    pub sale: Sale,
}

/// Showtimes that overlap a new one at the same venue. Creation fails with `venue_taken` unless they are listed here.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct OtherShowtimes {
    /// Showtimes that go ahead alongside the new one.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub alongside: Vec<ShowtimeId>,
    /// Showtimes that the new one replaces. Their sales end, and sold tickets stay valid.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub replaces: Vec<ShowtimeId>,
}

/// A new showtime.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct NewShowtimeAnswer {
    /// Its id.
    pub showtime_id: ShowtimeId,
    /// The Raft group that hosts the showtime.
    #[serde(default)]
    pub group: Value,
}

/// `POST /showtimes` with all settings of a sale.
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ShowtimeRequest {
    /// Its event.
    pub event_id: EventId,
    /// Its venue.
    pub venue_id: VenueId,
    /// When it begins.
    #[serde(with = "time::serde::rfc3339")]
    pub starts_at: OffsetDateTime,
    /// Prices by category. Each category of the venue needs one.
    pub prices: BTreeMap<String, Money>,
    /// The sale settings. Omitted ones use their defaults.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sale: Option<SaleChange>,
    /// Acknowledges overlapping showtimes, which start within an hour of this one at the same venue. With `Some`, even
    /// of an empty list, every overlapping showtime must be named. With `None`, the request is refused only when the
    /// same event already has a showtime at the same time.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub alongside: Option<Vec<ShowtimeId>>,
    /// Showtimes that this one replaces. Their sales end, and sold tickets stay valid.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub replaces: Vec<ShowtimeId>,
    /// The number of buyers expected at the opening. At 10,000 or more, the showtime gets a dedicated Raft group.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub expected_buyers: Option<u64>,
    /// Whether the showtime gets a dedicated Raft group, overriding `expected_buyers`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub own_group: Option<bool>,
}

impl ShowtimeRequest {
    /// Creates a request with only the required fields.
    pub fn new(
        event_id: EventId,
        venue_id: VenueId,
        starts_at: OffsetDateTime,
        prices: BTreeMap<String, Money>,
    ) -> Self {
        Self {
            event_id,
            venue_id,
            starts_at,
            prices,
            sale: None,
            alongside: None,
            replaces: Vec::new(),
            expected_buyers: None,
            own_group: None,
        }
    }
}

/// A new showtime or draft.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct MadeShowtime {
    /// Its id.
    pub showtime_id: ShowtimeId,
    /// The Raft group that hosts the showtime.
    pub group: u32,
    /// Whether it is a draft.
    #[serde(default)]
    pub draft: bool,
}

/// A published showtime.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Showtime {
    /// Its id.
    pub showtime_id: ShowtimeId,
    /// Its event.
    pub event_id: EventId,
    /// Its venue.
    pub venue_id: VenueId,
    /// The organisation that sells the showtime.
    pub organisation_id: OrganisationId,
    /// The version of the seat map that the showtime uses.
    pub seat_map_version: u64,
    /// When it begins.
    #[serde(with = "time::serde::rfc3339")]
    pub starts_at: OffsetDateTime,
    /// Prices by category.
    pub prices: BTreeMap<String, Money>,
    /// The settings of its sale.
    pub sale: SaleSettings,
    /// The state of the queue.
    pub state: QueueState,
    /// How many seats the venue has.
    pub seats: u64,
    /// The Raft group that hosts the showtime.
    pub group: u32,
    /// Set if the showtime was rescheduled.
    pub moved: Option<super::Moved>,
    /// Set if the showtime was cancelled.
    pub cancellation: Option<super::Cancellation>,
}

/// A partial update of a draft. `None` and empty fields are not sent.
#[derive(Debug, Clone, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct DraftChange {
    /// An existing event to add the showtime to.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub event_id: Option<EventId>,
    /// A new event, added to the catalogue when the draft is published.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub event: Option<NewEvent>,
    /// Its venue.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub venue_id: Option<VenueId>,
    /// The start times. Publishing creates one showtime for each.
    #[serde(skip_serializing_if = "Vec::is_empty", serialize_with = "times::write_all")]
    pub starts_at: Vec<OffsetDateTime>,
    /// Prices by category.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub prices: Option<BTreeMap<String, Money>>,
    /// The settings of its sale.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sale: Option<SaleChange>,
    /// The number of buyers expected at the opening. At 10,000 or more, the showtime gets a dedicated Raft group.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub expected_buyers: Option<u64>,
    /// Whether the showtime gets a dedicated Raft group, overriding `expected_buyers`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub own_group: Option<bool>,
}

/// An unpublished showtime.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Draft {
    /// Its id.
    pub showtime_id: ShowtimeId,
    /// Always `true`.
    pub draft: bool,
    /// The existing event that the showtime belongs to.
    pub event_id: Option<EventId>,
    /// The new event, if it is not in the catalogue yet.
    pub event: Option<EventText>,
    /// Its venue.
    pub venue_id: Option<VenueId>,
    /// The organisation that owns the draft.
    pub organisation_id: OrganisationId,
    /// The first of `dates`.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub starts_at: Option<OffsetDateTime>,
    /// The start times. Publishing creates one showtime for each.
    #[serde(deserialize_with = "times::read_all")]
    pub dates: Vec<OffsetDateTime>,
    /// Prices by category.
    pub prices: BTreeMap<String, Money>,
    /// The settings of its sale.
    pub sale: SaleSettings,
    /// How many seats the venue has.
    pub seats: Option<u64>,
    /// Fields that must be set before publishing.
    pub missing: Vec<Missing>,
    /// When the draft was last changed.
    #[serde(with = "time::serde::rfc3339")]
    pub changed_at: OffsetDateTime,
    /// Incremented on each change.
    pub version: u64,
    /// How many people are expected at the opening.
    pub expected_buyers: Option<u64>,
    /// Whether the showtime will get a dedicated Raft group. If so, its id and group may change on publication.
    #[serde(default)]
    pub own_group: bool,
    /// The Raft group that will host the showtime.
    pub group: u32,
}

/// The Raft group that hosts a showtime.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct OwnGroup {
    /// The showtime's id, which is new if it moved to another group.
    pub showtime_id: ShowtimeId,
    /// The group id.
    pub group: u32,
    /// Whether the group is dedicated, so that new showtimes go to other groups.
    pub own: bool,
    /// When the group stops being dedicated.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub until: Option<OffsetDateTime>,
    /// The number of other upcoming showtimes and drafts in the group.
    pub others: u64,
}

/// A required field that a draft lacks.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct Missing {
    /// The name of the field.
    pub field: String,
    /// A human-readable explanation.
    pub detail: String,
}

/// Options for publishing a draft.
#[derive(Debug, Clone, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Publication {
    /// Opens the sale at once if the planned opening has passed.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub open_now: bool,
    /// As in [`ShowtimeRequest::alongside`].
    #[serde(skip_serializing_if = "Option::is_none")]
    pub alongside: Option<Vec<ShowtimeId>>,
    /// As in [`ShowtimeRequest::replaces`].
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub replaces: Vec<ShowtimeId>,
}
