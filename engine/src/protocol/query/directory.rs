//! The queries to the directory, and its answers.

use crate::{
    CataloguePart, DraftRecord, EventEntry, EventFilter, EventId, GroupOccupancy, GroupPlan, GroupRecord, Level,
    NodeRecord, OrganisationId, OrganisationRecord, PassKey, PlacementRecord, Profile, ProfileOf, SeatMap, Sequence,
    ShowtimeId, ShowtimeRecord, ShowtimeSchedule, Timestamp, TokenKey, UserId, UserRecord, VenueDetails, VenueId,
    VenueRecord,
};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::sync::Arc;

/// A query to the directory.
///
/// This list grows with each rules level, so a `match` on it needs a wildcard arm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum DirectoryQuery {
    /// A venue with its layout: [`DirectoryAnswer::Venue`].
    Venue(VenueId),
    /// An event: [`DirectoryAnswer::Event`].
    Event(EventId),
    /// Events by filter, in order of id: [`DirectoryAnswer::Events`].
    Events(EventFilter),
    /// A showtime: [`DirectoryAnswer::Showtime`].
    Showtime(ShowtimeId),
    /// The showtimes of an event, by start: [`DirectoryAnswer::Showtimes`].
    Showtimes(EventId),
    /// Showtimes that are still provisioning, in order of id: [`DirectoryAnswer::Showtimes`].
    /// Those of a [job](crate::Job) are left out, because only a gateway can give them their settings.
    Provisioning,
    /// The shard groups: [`DirectoryAnswer::Groups`].
    Groups,
    /// The token keys: [`DirectoryAnswer::TokenKeys`].
    TokenKeys,
    /// An organisation: [`DirectoryAnswer::Organisation`].
    Organisation(OrganisationId),
    /// All organisations, in order of id: [`DirectoryAnswer::Organisations`].
    Organisations,
    /// One version of a venue's layout: [`DirectoryAnswer::SeatMap`].
    SeatMap {
        /// The venue.
        venue: VenueId,
        /// The version.
        version: u32,
    },
    /// A user: [`DirectoryAnswer::User`].
    User(UserId),
    /// A user by email address, ignoring case: [`DirectoryAnswer::User`].
    UserByEmail(String),
    /// All nodes, in order of number: [`DirectoryAnswer::Nodes`].
    Nodes,
    /// Desired placements, in order of group: [`DirectoryAnswer::Placements`].
    Placements,
    /// The details of a venue without its layout: [`DirectoryAnswer::VenueDetails`].
    VenueDetails(VenueId),
    /// The pass keys, in order of number: [`DirectoryAnswer::PassKeys`].
    PassKeys,
    /// A draft: [`DirectoryAnswer::Draft`].
    Draft(ShowtimeId),
    /// The drafts of an organisation, in order of id: [`DirectoryAnswer::Drafts`].
    Drafts(OrganisationId),
    /// The venues of an organisation, in order of id: [`DirectoryAnswer::Venues`].
    Venues(OrganisationId),
    /// How long a showtime that is still provisioning will reserve its wheelchair spaces:
    /// [`DirectoryAnswer::AccessibleHours`].
    AccessibleHours(ShowtimeId),
    /// A venue's unarchived showtimes that overlap the given start times, sorted by id: [`DirectoryAnswer::Showtimes`].
    /// See [`ScheduleOverlapping`](crate::ScheduleOverlapping).
    Overlapping {
        /// The venue.
        venue: VenueId,
        /// The start times of the planned showtimes.
        starts: Vec<Timestamp>,
    },
    /// A showtime's predecessors and successor: [`DirectoryAnswer::Succession`].
    Succession(ShowtimeId),
    /// A page of events, ordered by id, for a gateway's catalogue cache. The page is as large as one query step allows:
    /// [`DirectoryAnswer::Catalogue`].
    Catalogue {
        /// The last event of the previous page.
        after: Option<EventId>,
    },
    /// The catalogue changes since a cache was last updated: [`DirectoryAnswer::Catalogue`].
    CatalogueSince {
        /// The cache's [`history`](CataloguePart::history).
        history: u64,
        /// The cache's [`sequence`](CataloguePart::sequence).
        sequence: Sequence,
    },
    /// When and where a showtime takes place: [`DirectoryAnswer::Schedule`].
    Schedule(ShowtimeId),
    /// The profiles of the first 200 entities listed: [`DirectoryAnswer::Profiles`].
    Profiles(Vec<ProfileOf>),
    /// The directory's level, which every running gateway supports: [`DirectoryAnswer::Level`].
    Level,
    /// The settings of an organisation: [`DirectoryAnswer::Settings`].
    Settings(OrganisationId),
    /// When showtimes begin: [`DirectoryAnswer::Starts`].
    Starts {
        /// Only those that begin at this time or later.
        from: Timestamp,
        /// The pagination cursor: only results after this one.
        after: Option<ShowtimeId>,
    },
    /// The planned group count and the reserved groups: [`DirectoryAnswer::GroupPlan`].
    GroupPlan,
    /// The occupancy of a showtime's group: [`DirectoryAnswer::GroupOccupancy`].
    GroupOccupancy(ShowtimeId),
    /// A query for teams, signing keys or erasures: [`DirectoryAnswer::Staff`].
    Staff(crate::StaffQuery),
    /// When the last successful backup began: [`DirectoryAnswer::LastBackup`].
    LastBackup,
    /// The names of nodes, including removed ones: [`DirectoryAnswer::NodeNames`].
    NodeNames,
    /// A room, if it exists: [`DirectoryAnswer::Rooms`].
    Room(crate::RoomId),
    /// The room whose current run this showtime is, if any: [`DirectoryAnswer::Rooms`].
    RoomOfRun(ShowtimeId),
    /// The rooms of an organisation, in order of id: [`DirectoryAnswer::Rooms`].
    Rooms(OrganisationId),
    /// The jobs of the first organisation from this one on that has any, oldest first.
    JobsFrom(OrganisationId),
    /// Whether continuous backup is expected to run: [`DirectoryAnswer::ExpectsContinuousBackup`].
    ExpectsContinuousBackup,
    /// A tour with its dates: [`DirectoryAnswer::Tour`].
    Tour(crate::TourId),
    /// The tours of an event, oldest first: [`DirectoryAnswer::Tours`].
    Tours(crate::EventId),
}

impl DirectoryQuery {
    /// Whether the query is restricted to nodes and operators.
    pub fn is_for_operators(&self) -> bool {
        matches!(self, Self::Staff(crate::StaffQuery::OperatorKey))
    }
}

/// The answer of the directory. Missing entities are `None`.
///
/// This list grows with each rules level, so a `match` on it needs a wildcard arm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum DirectoryAnswer {
    /// The answer to [`DirectoryQuery::Venue`].
    Venue(Option<Box<VenueRecord>>),
    /// The answer to [`DirectoryQuery::Event`].
    Event(Option<Box<EventEntry>>),
    /// The answer to [`DirectoryQuery::Events`].
    Events {
        /// The matching events, up to the query's limit.
        events: Vec<EventEntry>,
        /// The cursor for the next page, if any.
        next: Option<EventId>,
    },
    /// The answer to [`DirectoryQuery::Showtime`].
    Showtime(Option<Box<ShowtimeRecord>>),
    /// The answer to [`DirectoryQuery::Showtimes`], [`DirectoryQuery::Provisioning`] and
    /// [`DirectoryQuery::Overlapping`].
    Showtimes(Vec<ShowtimeRecord>),
    /// The answer to [`DirectoryQuery::Groups`].
    Groups(Vec<GroupRecord>),
    /// The answer to [`DirectoryQuery::TokenKeys`].
    TokenKeys {
        /// The key version. It is 0 until keys are installed, and is incremented on every change.
        version: u64,
        /// All token keys.
        keys: Vec<TokenKey>,
    },
    /// The answer to [`DirectoryQuery::Organisation`].
    Organisation(Option<OrganisationRecord>),
    /// The answer to [`DirectoryQuery::Organisations`].
    Organisations(Vec<OrganisationRecord>),
    /// The answer to [`DirectoryQuery::SeatMap`].
    SeatMap(Option<Arc<SeatMap>>),
    /// The answer to [`DirectoryQuery::User`] and [`DirectoryQuery::UserByEmail`].
    User(Option<Box<UserRecord>>),
    /// The answer to [`DirectoryQuery::Nodes`].
    Nodes(Vec<NodeRecord>),
    /// The answer to [`DirectoryQuery::Placements`].
    Placements(Vec<PlacementRecord>),
    /// The answer to [`DirectoryQuery::VenueDetails`].
    VenueDetails(Option<Box<VenueDetails>>),
    /// The answer to [`DirectoryQuery::PassKeys`].
    PassKeys(Vec<PassKey>),
    /// The answer to [`DirectoryQuery::Draft`].
    Draft(Option<Box<DraftRecord>>),
    /// The answer to [`DirectoryQuery::Drafts`].
    Drafts(Vec<DraftRecord>),
    /// The answer to [`DirectoryQuery::Venues`].
    Venues(Vec<VenueDetails>),
    /// The answer to [`DirectoryQuery::AccessibleHours`]: see [`ScheduleAccessible`](crate::ScheduleAccessible).
    /// `None`: anybody may pick these places.
    AccessibleHours(Option<u32>),
    /// The answer to [`DirectoryQuery::Succession`].
    Succession {
        /// The showtimes that this one replaced, ordered by id.
        replaced: Vec<ShowtimeId>,
        /// The showtime that replaced this one or, for a draft published under a different id, that id.
        successor: Option<ShowtimeId>,
        /// The showtime that this one was copied from. Set only during provisioning.
        original: Option<ShowtimeId>,
    },
    /// The answer to [`DirectoryQuery::Catalogue`] and [`DirectoryQuery::CatalogueSince`]. `None` if the changes are no
    /// longer available, so the cache must be rebuilt.
    Catalogue(Option<Box<CataloguePart>>),
    /// The answer to [`DirectoryQuery::Schedule`].
    Schedule(Option<Box<ShowtimeSchedule>>),
    /// The answer to [`DirectoryQuery::Profiles`], without those that are empty.
    Profiles(BTreeMap<ProfileOf, Profile>),
    /// The answer to [`DirectoryQuery::Level`].
    Level(Level),
    /// The answer to [`DirectoryQuery::Settings`], by name.
    Settings(BTreeMap<String, crate::Setting>),
    /// The answer to [`DirectoryQuery::Starts`].
    Starts(crate::Starts),
    /// The answer to [`DirectoryQuery::GroupPlan`].
    GroupPlan(GroupPlan),
    /// The answer to [`DirectoryQuery::GroupOccupancy`].
    GroupOccupancy(Option<GroupOccupancy>),
    /// The answer to [`DirectoryQuery::Staff`].
    Staff(crate::StaffAnswer),
    /// The answer to [`DirectoryQuery::LastBackup`].
    LastBackup(Option<Timestamp>),
    /// The answer to [`DirectoryQuery::NodeNames`].
    NodeNames(std::collections::BTreeMap<crate::NodeNumber, String>),
    /// The answer to [`DirectoryQuery::Room`], [`DirectoryQuery::RoomOfRun`] and [`DirectoryQuery::Rooms`].
    Rooms(Vec<crate::RoomRecord>),
    /// The answer to [`DirectoryQuery::JobsFrom`].
    Jobs(Vec<crate::Job>),
    /// The answer to [`DirectoryQuery::ExpectsContinuousBackup`].
    ExpectsContinuousBackup(bool),
    /// The answer to [`DirectoryQuery::Tour`].
    Tour(Option<Box<crate::TourListing>>),
    /// The answer to [`DirectoryQuery::Tours`].
    Tours(Vec<crate::TourId>),
}
