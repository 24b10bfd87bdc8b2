//! Organisations, venues and events, with their public profiles.

use crate::{EventId, OrganisationId, SeatMap, Sequence, Timestamp, UserId, VenueId, codec, fingerprint};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Creates an organisation, or returns the one that has this name.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CreateOrganisation {
    /// The user who sends the command.
    pub by: UserId,
    /// Its name, 1 to 200 bytes.
    pub name: String,
}

/// Renames an organisation. It is refused with `AlreadyExists` if another one has the new name.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UpdateOrganisation {
    /// The user who sends the command.
    pub by: UserId,
    /// The organisation.
    pub organisation: OrganisationId,
    /// The version that the caller read; `None` skips the check.
    pub expected_version: Option<u64>,
    /// Its name, 1 to 200 bytes.
    pub name: String,
}

/// An organisation.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OrganisationRecord {
    /// Its id.
    pub organisation: OrganisationId,
    /// Its name.
    pub name: String,
    /// Starts at 1, incremented on every change.
    pub version: u64,
}

/// Creates a venue.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CreateVenue {
    /// The user who sends the command.
    pub by: UserId,
    /// The venue's owner.
    pub organisation: OrganisationId,
    /// Its name, 1 to 200 bytes.
    pub name: String,
    /// Its city, at most 200 bytes.
    pub city: String,
    /// Its country, at most 200 bytes.
    pub country: String,
    /// Its layout.
    pub map: Arc<SeatMap>,
}

/// Changes a venue. Fields that are `None` stay unchanged. A new layout gets a new version, and existing showtimes keep
/// their old layout.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UpdateVenue {
    /// The user who sends the command.
    pub by: UserId,
    /// The venue.
    pub venue: VenueId,
    /// The version of the venue that the caller read; `None` skips the check.
    pub expected_version: Option<u64>,
    /// See [`CreateVenue::name`].
    pub name: Option<String>,
    /// See [`CreateVenue::city`].
    pub city: Option<String>,
    /// See [`CreateVenue::country`].
    pub country: Option<String>,
    /// See [`CreateVenue::map`].
    pub map: Option<Arc<SeatMap>>,
}

/// Replaces the venue details that are stored outside its [`VenueRecord`](crate::VenueRecord).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DescribeVenue {
    /// The user who sends the command.
    pub by: UserId,
    /// The venue.
    pub venue: VenueId,
    /// The IANA time zone name, such as `Europe/Vienna`: 1 to 64 bytes. The caller must check that the zone exists. The
    /// engine cannot, because the list of zones changes and a log must replay identically years later.
    pub time_zone: String,
}

/// Atomically changes a venue's details and profile. Fields that are `None` stay unchanged.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AmendVenue {
    /// The user who sends the command.
    pub by: UserId,
    /// The venue.
    pub venue: VenueId,
    /// The [`venue_digest`] that the sender read; `None` skips the check.
    pub expected_digest: Option<u64>,
    /// See [`UpdateVenue`](crate::UpdateVenue).
    pub name: Option<String>,
    /// See [`UpdateVenue`](crate::UpdateVenue).
    pub city: Option<String>,
    /// See [`DescribeVenue`](crate::DescribeVenue).
    pub time_zone: Option<String>,
    /// See [`ChangeProfile`](crate::ChangeProfile).
    pub texts: Profile,
}

/// A hash of everything that [`AmendVenue`] can change. It has 32 bits, so that JSON numbers represent it exactly.
pub fn venue_digest(venue: &VenueDetails, profile: &Profile) -> u64 {
    u64::from(fingerprint(&[&codec::encode(&(&venue.name, &venue.city, &venue.time_zone, profile))]) as u32)
}

/// A venue.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct VenueRecord {
    /// Its id.
    pub venue: VenueId,
    /// The owning organisation.
    pub organisation: OrganisationId,
    /// Its name.
    pub name: String,
    /// Its city.
    pub city: String,
    /// Its country.
    pub country: String,
    /// Starts at 1, incremented on every change.
    pub version: u64,
    /// The seat map version. Starts at 1, incremented with every new layout.
    pub seat_map_version: u32,
    /// Its layout.
    pub map: Arc<SeatMap>,
}

/// The details of a venue without its layout.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct VenueDetails {
    /// Its id.
    pub venue: VenueId,
    /// The owning organisation.
    pub organisation: OrganisationId,
    /// Its name.
    pub name: String,
    /// Its city.
    pub city: String,
    /// Its country.
    pub country: String,
    /// The IANA name of its time zone, if it was set: see [`DescribeVenue`](crate::DescribeVenue).
    pub time_zone: Option<String>,
}

/// The public details of an event in the catalogue.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct EventDetails {
    /// 1 to 300 bytes.
    pub title: String,
    /// At most 20,000 bytes.
    pub description: String,
    /// At most 100 bytes.
    pub category: String,
    /// At most 200 bytes.
    pub city: String,
    /// At most 100 names of at most 200 bytes.
    pub performers: Vec<String>,
}

/// Creates an event of the catalogue.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CreateEvent {
    /// The user who sends the command.
    pub by: UserId,
    /// The event's owner.
    pub organisation: OrganisationId,
    /// Its public details.
    pub details: EventDetails,
}

/// Changes the public details of an event. Fields that are `None` stay unchanged.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UpdateEvent {
    /// The user who sends the command.
    pub by: UserId,
    /// The event.
    pub event: EventId,
    /// The version that the caller read; `None` skips the check.
    pub expected_version: Option<u64>,
    /// See [`EventDetails::title`].
    pub title: Option<String>,
    /// See [`EventDetails::description`].
    pub description: Option<String>,
    /// See [`EventDetails::category`].
    pub category: Option<String>,
    /// See [`EventDetails::city`].
    pub city: Option<String>,
    /// See [`EventDetails::performers`].
    pub performers: Option<Vec<String>>,
}

/// Removes an event that has no showtimes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeleteEvent {
    /// The user who sends the command.
    pub by: UserId,
    /// The event.
    pub event: EventId,
    /// The version that the caller read; `None` skips the check.
    pub expected_version: Option<u64>,
}

/// An event of the catalogue.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EventEntry {
    /// Its id.
    pub event: EventId,
    /// The owning organisation.
    pub organisation: OrganisationId,
    /// Starts at 1, incremented on every change.
    pub version: u64,
    /// Its public details.
    pub details: EventDetails,
}

/// A filter for events. All conditions must hold. Text comparison ignores case, accents and surrounding spaces.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct EventFilter {
    /// Only this organisation's events. Draft-only events are returned only if this filter is set.
    pub organisation: Option<OrganisationId>,
    /// Search words, in any order. Each must occur in the title, description, city or a performer's name. A text longer
    /// than [`SEARCH_LEN_MAX`](crate::SEARCH_LEN_MAX) bytes matches nothing.
    pub text: Option<String>,
    /// The city.
    pub city: Option<String>,
    /// The category.
    pub category: Option<String>,
    /// Only events with a showtime that starts at or after this time.
    pub from: Option<Timestamp>,
    /// Only events with a showtime that starts before this time.
    pub to: Option<Timestamp>,
    /// The pagination cursor: only results after this id.
    pub after: Option<EventId>,
    /// The maximum number of events to return, 1 to 1,000; 0 means 100.
    pub limit: u32,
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
pub(crate) const PROFILE_TEXTS_MAX: usize = 16;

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

/// [`ChangeProfile`], unless it would overwrite a text that somebody else has changed. Needs level 7.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AmendProfile {
    /// The change.
    pub change: ChangeProfile,
    /// The texts as the sender read them. An empty one was missing.
    pub expected: Profile,
}

/// A page of updates for a gateway's catalogue cache.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CataloguePart {
    /// The id of the directory's event history.
    pub history: u64,
    /// The last log event reflected in this page. For a snapshot of several pages, use the lowest value.
    pub sequence: Sequence,
    /// The current state of the next events, or of those that changed.
    pub events: Vec<CatalogueEvent>,
    /// Events that were deleted.
    pub deleted: Vec<EventId>,
    /// All events that have nothing but drafts, in order, 10,000 at most. Only their organisation may see them.
    pub planned: Vec<EventId>,
    /// Whether there is another page.
    pub has_more: bool,
}

/// An event in the catalogue cache.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CatalogueEvent {
    /// The event.
    pub entry: EventEntry,
    /// When and where its showtimes start, in order.
    pub starts: Vec<(Timestamp, VenueId)>,
    /// The venues of its showtimes, ordered by id.
    pub venues: Vec<VenueDetails>,
}
