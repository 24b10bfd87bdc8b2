//! The queries to the directory, and its answers.

use crate::{
    EventDetails, EventId, GroupId, Level, Money, NodeNumber, NodeState, OrganisationId, PassKey, Profile, ProfileOf,
    Role, Sale, SeatMap, Sequence, ShowtimeId, ShowtimeSchedule, ShowtimeState, Timestamp, TokenKey, UserId, VenueId,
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
    /// When and where a showtime takes place: [`DirectoryAnswer::Billing`].
    #[doc(alias = "schedule")]
    Billing(ShowtimeId),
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
    /// The occupancy of a showtime's group: [`DirectoryAnswer::Company`].
    #[doc(alias = "group_occupancy")]
    Company(ShowtimeId),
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
}

impl DirectoryQuery {
    /// Whether the query is restricted to nodes and operators.
    pub fn is_for_operators(&self) -> bool {
        matches!(self, Self::Staff(crate::StaffQuery::OperatorKey))
    }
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
    /// The answer to [`DirectoryQuery::Billing`].
    #[doc(alias = "schedule")]
    Billing(Option<Box<ShowtimeSchedule>>),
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
    /// The answer to [`DirectoryQuery::Company`].
    #[doc(alias = "group_occupancy")]
    Company(Option<GroupOccupancy>),
    /// The answer to [`DirectoryQuery::Staff`].
    Staff(crate::StaffAnswer),
    /// The answer to [`DirectoryQuery::LastBackup`].
    LastBackup(Option<Timestamp>),
    /// The answer to [`DirectoryQuery::NodeNames`].
    NodeNames(std::collections::BTreeMap<crate::NodeNumber, String>),
    /// The answer to [`DirectoryQuery::Room`], [`DirectoryQuery::RoomOfRun`] and [`DirectoryQuery::Rooms`].
    Rooms(Vec<crate::RoomRecord>),
}

/// The shard groups of a cluster.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct GroupPlan {
    /// The number of groups that accept showtimes.
    pub count: u32,
    /// The target number of groups, which exceeds `count` while groups are being formed.
    pub planned: u32,
    /// The groups reserved for one showtime, as of the directory's last command.
    pub kept: BTreeMap<GroupId, GroupReservation>,
}

/// The reservation of a group for one showtime.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct GroupReservation {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The expiry time.
    pub until: Timestamp,
}

/// The occupancy of a showtime's group.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct GroupOccupancy {
    /// The number of other upcoming showtimes and drafts in the group.
    pub others: u64,
    /// The number of upcoming showtimes and drafts in the group that a high-demand showtime would get now. `None` if no
    /// more groups can be reserved.
    pub elsewhere: Option<u64>,
    /// The group's reservation, if any.
    pub kept: Option<GroupReservation>,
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

/// A planned showtime that is not on sale yet.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DraftRecord {
    /// The id that its showtime will have.
    pub showtime: ShowtimeId,
    /// The owning organisation.
    pub organisation: OrganisationId,
    /// The existing event to which the showtime is added. `None` if the draft also plans a new event.
    pub event: Option<EventId>,
    /// The plan, in the gateway's format.
    pub plan: String,
    /// When it was last stored.
    pub changed_at: Timestamp,
    /// Starts at 1, incremented on every save.
    pub version: u64,
}

/// A user.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UserRecord {
    /// The pseudonymous user id.
    pub user: UserId,
    /// The address as entered.
    pub email: String,
    /// The salted hash of the password.
    pub password_hash: String,
    /// The name as entered.
    pub name: String,
    /// Roles by organisation. The key `None` holds the global role.
    pub roles: BTreeMap<Option<OrganisationId>, Role>,
    /// Whether the user may sign in.
    pub is_active: bool,
    /// The creation time.
    pub created_at: Timestamp,
    /// Starts at 1, incremented on every change.
    pub version: u64,
}

impl std::fmt::Debug for UserRecord {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("UserRecord").field("user", &self.user).field("roles", &self.roles).finish_non_exhaustive()
    }
}

/// A node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodeRecord {
    /// Its number.
    pub node: NodeNumber,
    /// The listen address.
    pub address: String,
    /// Identifies its data directory.
    pub incarnation: u128,
    /// Its state.
    pub state: NodeState,
    /// Starts at 1, incremented on every change.
    pub version: u64,
}

/// The desired placement of a group.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlacementRecord {
    /// The group.
    pub group: GroupId,
    /// The voters, sorted and distinct.
    pub voters: Vec<NodeNumber>,
    /// Starts at 1, incremented on every change.
    pub version: u64,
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

/// A showtime in the directory.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShowtimeRecord {
    /// The showtime id, which encodes the group.
    pub showtime: ShowtimeId,
    /// The owning organisation.
    pub organisation: OrganisationId,
    /// The event.
    pub event: EventId,
    /// The venue.
    pub venue: VenueId,
    /// The version of the venue's seat map it was scheduled with.
    pub seat_map_version: u32,
    /// The start time.
    pub starts_at: Timestamp,
    /// One price per category of the seat map.
    pub prices: Vec<Money>,
    /// The initial sale settings. The showtime's group has the current settings.
    pub sale: Sale,
    /// The draw secret. Until the queue opens, it must be disclosed only to the showtime's group.
    pub draw_secret: [u8; 32],
    /// Its state.
    pub state: ShowtimeState,
    /// Starts at 1, incremented on every change.
    pub version: u64,
}

/// A shard group.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct GroupRecord {
    /// The group.
    pub group: GroupId,
    /// The number of unarchived showtimes in the group.
    pub showtimes: u64,
}
