//! Showtimes, and drafts: showtimes that are only planned.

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
    /// The settings of its sale; what is left out gets a default.
    pub sale: Sale,
}

/// Other showtimes that the venue has at the time of a new one, which is refused (`venue_taken`) until they are named.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct OtherShowtimes {
    /// They take place as well.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub alongside: Vec<ShowtimeId>,
    /// The new one replaces them: their sales end, and what they have sold stays valid.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub replaces: Vec<ShowtimeId>,
}

/// A new showtime.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct NewShowtimeAnswer {
    /// Its id.
    pub showtime_id: ShowtimeId,
    /// The group that sells it.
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
    /// The settings of its sale; what is left out gets a default.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sale: Option<SaleChange>,
    /// Showtimes of the venue within an hour of this one that take place as well. With `Some`, even empty, all of them
    /// have to be named. With `None`, only the same event at the same moment is refused.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub alongside: Option<Vec<ShowtimeId>>,
    /// Showtimes that this one replaces: their sales end, and what they have sold stays valid.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub replaces: Vec<ShowtimeId>,
    /// How many people are expected at the opening. From 10,000 on, the showtime gets a group of the cluster for itself.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub expected_buyers: Option<u64>,
    /// Whether it gets a group for itself, whatever `expected_buyers` says.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub own_group: Option<bool>,
}

impl ShowtimeRequest {
    /// Takes what is required, and leaves the rest out.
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
    /// The group that sells it.
    pub group: u32,
    /// Whether it is a draft.
    #[serde(default)]
    pub draft: bool,
}

/// A showtime that is on sale, or was.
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
    /// Who sells it.
    pub organisation_id: OrganisationId,
    /// The version of the seat map that it is sold by.
    pub seat_map_version: u64,
    /// When it begins.
    #[serde(with = "time::serde::rfc3339")]
    pub starts_at: OffsetDateTime,
    /// Prices by category.
    pub prices: BTreeMap<String, Money>,
    /// The settings of its sale.
    pub sale: SaleSettings,
    /// The state of its line.
    pub state: QueueState,
    /// How many seats the venue has.
    pub seats: u64,
    /// The group that sells it.
    pub group: u32,
    /// Set if it has another start than it had.
    pub moved: Option<super::Moved>,
    /// Set if it was called off.
    pub cancellation: Option<super::Cancellation>,
}

/// Any part of a draft. What is `None` or empty is not sent.
#[derive(Debug, Clone, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct DraftChange {
    /// The event of which it is another showtime.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub event_id: Option<EventId>,
    /// A new event. It joins the catalogue when the draft is published.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub event: Option<NewEvent>,
    /// Its venue.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub venue_id: Option<VenueId>,
    /// When it begins. Several times become one showtime each.
    #[serde(skip_serializing_if = "Vec::is_empty", serialize_with = "times::write_all")]
    pub starts_at: Vec<OffsetDateTime>,
    /// Prices by category.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub prices: Option<BTreeMap<String, Money>>,
    /// The settings of its sale.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sale: Option<SaleChange>,
    /// How many people are expected at the opening. From 10,000 on, the showtime gets a group of the cluster for itself.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub expected_buyers: Option<u64>,
    /// Whether it gets a group for itself, whatever `expected_buyers` says.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub own_group: Option<bool>,
}

/// A showtime that is only planned.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Draft {
    /// Its id.
    pub showtime_id: ShowtimeId,
    /// Always `true`.
    pub draft: bool,
    /// The event of which it is another showtime.
    pub event_id: Option<EventId>,
    /// Its new event, if it has none of the catalogue.
    pub event: Option<EventText>,
    /// Its venue.
    pub venue_id: Option<VenueId>,
    /// Who plans it.
    pub organisation_id: OrganisationId,
    /// The first of `dates`.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub starts_at: Option<OffsetDateTime>,
    /// When it begins. Each time becomes one showtime.
    #[serde(deserialize_with = "times::read_all")]
    pub dates: Vec<OffsetDateTime>,
    /// Prices by category.
    pub prices: BTreeMap<String, Money>,
    /// The settings of its sale.
    pub sale: SaleSettings,
    /// How many seats the venue has.
    pub seats: Option<u64>,
    /// What it needs before it can be published.
    pub missing: Vec<Missing>,
    /// When it last changed.
    #[serde(with = "time::serde::rfc3339")]
    pub changed_at: OffsetDateTime,
    /// Counts its changes.
    pub version: u64,
    /// How many people are expected at the opening.
    pub expected_buyers: Option<u64>,
    /// Whether it is to get a group for itself. Then it may get another id and group when it is published.
    #[serde(default)]
    pub own_group: bool,
    /// The group that will sell it.
    pub group: u32,
}

/// The group of the cluster that sells a showtime.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct OwnGroup {
    /// The id of the showtime: another than before, if it was moved.
    pub showtime_id: ShowtimeId,
    /// The number of the group.
    pub group: u32,
    /// Whether new showtimes go to other groups.
    pub own: bool,
    /// Until when they do.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub until: Option<OffsetDateTime>,
    /// Other showtimes of the group that have not begun, and drafts.
    pub others: u64,
}

/// A member that a draft still needs.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct Missing {
    /// The name of the member.
    pub field: String,
    /// What is missing, for people.
    pub detail: String,
}

/// How a draft is put on sale.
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
