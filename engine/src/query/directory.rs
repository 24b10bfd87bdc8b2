//! The queries to the directory, and its answers.

use crate::{
    ShowtimeSchedule, EventDetails, EventId, GroupId, Level, Money, NodeNumber, NodeState, OrganisationId, PassKey, Profile,
    ProfileOf, Role, Sale, SeatMap, Sequence, ShowtimeId, ShowtimeState, Timestamp, TokenKey, UserId, VenueId,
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
        /// Of which venue.
        venue: VenueId,
        /// Which version.
        version: u32,
    },
    /// A user: [`DirectoryAnswer::User`].
    User(UserId),
    /// A user by e-mail address, whatever its case: [`DirectoryAnswer::User`].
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
    /// The showtimes of a venue that overlap with planned ones, in order of id, without archived ones:
    /// [`DirectoryAnswer::Showtimes`]. See [`ScheduleOverlapping`](crate::ScheduleOverlapping).
    Overlapping {
        /// Which venue.
        venue: VenueId,
        /// When the planned ones begin.
        starts: Vec<Timestamp>,
    },
    /// Which showtimes one has replaced, and which has replaced it: [`DirectoryAnswer::Succession`].
    Succession(ShowtimeId),
    /// The events after this one, in order of id, for a gateway that keeps a copy of the catalogue. As many as can be
    /// read at once: [`DirectoryAnswer::Catalogue`].
    Catalogue {
        /// The last event of the part before.
        after: Option<EventId>,
    },
    /// What has changed in the catalogue since a copy was made: [`DirectoryAnswer::Catalogue`].
    CatalogueSince {
        /// The [`history`](CataloguePart::history) of the copy.
        history: u64,
        /// Its [`sequence`](CataloguePart::sequence).
        sequence: Sequence,
    },
    /// When and where a showtime takes place: [`DirectoryAnswer::Billing`].
    Billing(ShowtimeId),
    /// Profiles, of the first 200 that are named: [`DirectoryAnswer::Profiles`].
    Profiles(Vec<ProfileOf>),
    /// The level of the directory, which every gateway in use knows: [`DirectoryAnswer::Level`].
    Level,
    /// The settings of a house: [`DirectoryAnswer::Settings`].
    Settings(OrganisationId),
    /// When showtimes begin: [`DirectoryAnswer::Starts`].
    Starts {
        /// Only those that begin at this time or later.
        from: Timestamp,
        /// Only after this one: where the last page ended.
        after: Option<ShowtimeId>,
    },
    /// How many groups there are to be, and which are kept: [`DirectoryAnswer::GroupPlan`].
    GroupPlan,
    /// With how many others a showtime shares its group: [`DirectoryAnswer::Company`].
    Company(ShowtimeId),
    /// About people and keys: [`DirectoryAnswer::Staff`].
    Staff(crate::StaffQuery),
}

impl DirectoryQuery {
    /// Whether only nodes and operators may get its answer.
    pub fn is_for_operators(&self) -> bool {
        matches!(self, Self::Staff(crate::StaffQuery::OperatorKey))
    }
}

/// Which events are wanted. All conditions must hold. Texts are compared without case, accents and spaces around.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct EventFilter {
    /// Only of this organisation. Events that have nothing but drafts are found only with this filter.
    pub organisation: Option<OrganisationId>,
    /// Words, each found in title, description, city or a performer's name, in any order. More than
    /// [`SEARCH_LEN_MAX`](crate::SEARCH_LEN_MAX) bytes find nothing.
    pub text: Option<String>,
    /// The city.
    pub city: Option<String>,
    /// The category.
    pub category: Option<String>,
    /// With a showtime that starts at this time or later.
    pub from: Option<Timestamp>,
    /// With a showtime that starts before this time.
    pub to: Option<Timestamp>,
    /// Only after this id: where the last page ended.
    pub after: Option<EventId>,
    /// The most events to answer with, 1 to 1,000; 0 means 100.
    pub limit: u32,
}

/// The answer of the directory. What does not exist is `None`.
///
/// This list grows with each rules level, so a `match` on it needs a wildcard arm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum DirectoryAnswer {
    /// To [`DirectoryQuery::Venue`].
    Venue(Option<Box<VenueRecord>>),
    /// To [`DirectoryQuery::Event`].
    Event(Option<Box<EventEntry>>),
    /// To [`DirectoryQuery::Events`].
    Events {
        /// At most as many as the query allows.
        events: Vec<EventEntry>,
        /// Where the next page begins, if there is one.
        next: Option<EventId>,
    },
    /// To [`DirectoryQuery::Showtime`].
    Showtime(Option<Box<ShowtimeRecord>>),
    /// To [`DirectoryQuery::Showtimes`], [`DirectoryQuery::Provisioning`] and [`DirectoryQuery::Overlapping`].
    Showtimes(Vec<ShowtimeRecord>),
    /// To [`DirectoryQuery::Groups`].
    Groups(Vec<GroupRecord>),
    /// To [`DirectoryQuery::TokenKeys`].
    TokenKeys {
        /// 0 before the first, one more at every change.
        version: u64,
        /// All of them.
        keys: Vec<TokenKey>,
    },
    /// To [`DirectoryQuery::Organisation`].
    Organisation(Option<OrganisationRecord>),
    /// To [`DirectoryQuery::Organisations`].
    Organisations(Vec<OrganisationRecord>),
    /// To [`DirectoryQuery::SeatMap`].
    SeatMap(Option<Arc<SeatMap>>),
    /// To [`DirectoryQuery::User`] and [`DirectoryQuery::UserByEmail`].
    User(Option<Box<UserRecord>>),
    /// To [`DirectoryQuery::Nodes`].
    Nodes(Vec<NodeRecord>),
    /// To [`DirectoryQuery::Placements`].
    Placements(Vec<PlacementRecord>),
    /// To [`DirectoryQuery::VenueDetails`].
    VenueDetails(Option<Box<VenueDetails>>),
    /// To [`DirectoryQuery::PassKeys`].
    PassKeys(Vec<PassKey>),
    /// To [`DirectoryQuery::Draft`].
    Draft(Option<Box<DraftRecord>>),
    /// To [`DirectoryQuery::Drafts`].
    Drafts(Vec<DraftRecord>),
    /// To [`DirectoryQuery::Venues`].
    Venues(Vec<VenueDetails>),
    /// To [`DirectoryQuery::AccessibleHours`]: see [`ScheduleAccessible`](crate::ScheduleAccessible). `None`: anybody
    /// may pick these places.
    AccessibleHours(Option<u32>),
    /// To [`DirectoryQuery::Succession`].
    Succession {
        /// Those whose place it took, in order of id.
        replaced: Vec<ShowtimeId>,
        /// The one that took its place. Of a draft: its showtime, if that got another id.
        successor: Option<ShowtimeId>,
        /// The one of which it is a copy, while it is provisioning.
        original: Option<ShowtimeId>,
    },
    /// To [`DirectoryQuery::Catalogue`], and to [`DirectoryQuery::CatalogueSince`]: `None` if the changes are not known
    /// any more, so that the copy must be made again.
    Catalogue(Option<Box<CataloguePart>>),
    /// To [`DirectoryQuery::Billing`].
    Billing(Option<Box<ShowtimeSchedule>>),
    /// To [`DirectoryQuery::Profiles`], without those that are empty.
    Profiles(BTreeMap<ProfileOf, Profile>),
    /// To [`DirectoryQuery::Level`].
    Level(Level),
    /// To [`DirectoryQuery::Settings`], by name.
    Settings(BTreeMap<String, crate::Setting>),
    /// To [`DirectoryQuery::Starts`].
    Starts(crate::Starts),
    /// To [`DirectoryQuery::GroupPlan`].
    GroupPlan(GroupPlan),
    /// To [`DirectoryQuery::Company`].
    Company(Option<GroupOccupancy>),
    /// To [`DirectoryQuery::Staff`].
    Staff(crate::StaffAnswer),
}

/// The shard groups of a cluster.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct GroupPlan {
    /// How many get showtimes.
    pub count: u32,
    /// How many there are to be: more than `count` while some are being formed.
    pub planned: u32,
    /// Those that are kept for one showtime, as of the directory's last command.
    pub kept: BTreeMap<GroupId, GroupReservation>,
}

/// For which showtime a group is kept, and until when.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct GroupReservation {
    /// Which showtime.
    pub showtime: ShowtimeId,
    /// Until when.
    pub until: Timestamp,
}

/// What a showtime shares its group with.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct GroupOccupancy {
    /// Other showtimes of the group that have not begun, and drafts.
    pub others: u64,
    /// The same of the group that a hot showtime would get now; `None` if no more can be kept.
    pub elsewhere: Option<u64>,
    /// For which showtime the group is kept, if for any.
    pub kept: Option<GroupReservation>,
}

/// A part of the catalogue for a gateway that keeps a copy.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CataloguePart {
    /// The name of the directory's event history.
    pub history: u64,
    /// The last event of the directory that this part takes into account. Of several parts of a copy the lowest counts.
    pub sequence: Sequence,
    /// Events as they are now: all after the last part, or those that have changed.
    pub events: Vec<CatalogueEvent>,
    /// Events that were deleted.
    pub deleted: Vec<EventId>,
    /// All events that have nothing but drafts, in order, 10,000 at most. Only their organisation may see them.
    pub planned: Vec<EventId>,
    /// Whether there is another part.
    pub has_more: bool,
}

/// An event in a copy of the catalogue.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CatalogueEvent {
    /// The event.
    pub entry: EventEntry,
    /// When and where its showtimes start, in order.
    pub starts: Vec<(Timestamp, VenueId)>,
    /// Those venues, in order of id.
    pub venues: Vec<VenueDetails>,
}

/// A planned showtime that is not on sale yet.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DraftRecord {
    /// The id that its showtime will have.
    pub showtime: ShowtimeId,
    /// Whose.
    pub organisation: OrganisationId,
    /// The event that gets another showtime. `None` if the event itself is part of the plan.
    pub event: Option<EventId>,
    /// The plan, in the gateway's format.
    pub plan: String,
    /// When it was last stored.
    pub changed_at: Timestamp,
    /// 1 when made, one more each time it is stored.
    pub version: u64,
}

/// A user.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UserRecord {
    /// The pseudonymous subject.
    pub user: UserId,
    /// As it was given.
    pub email: String,
    /// The salted hash of the password.
    pub password_hash: String,
    /// As it was given.
    pub name: String,
    /// Roles by organisation, `None` for everywhere.
    pub roles: BTreeMap<Option<OrganisationId>, Role>,
    /// Whether the user may sign in.
    pub is_active: bool,
    /// When it was made.
    pub created_at: Timestamp,
    /// 1 when made, one more at every change.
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
    /// Where it listens.
    pub address: String,
    /// Identifies its data directory.
    pub incarnation: u128,
    /// Its state.
    pub state: NodeState,
    /// 1 when registered, one more at every change.
    pub version: u64,
}

/// The desired placement of a group.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlacementRecord {
    /// Which group.
    pub group: GroupId,
    /// Its voters in order, each once.
    pub voters: Vec<NodeNumber>,
    /// 1 when placed first, one more at every change.
    pub version: u64,
}

/// An organisation.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OrganisationRecord {
    /// Its id.
    pub organisation: OrganisationId,
    /// Its name.
    pub name: String,
    /// 1 when made, one more at every change.
    pub version: u64,
}

/// A venue.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct VenueRecord {
    /// Its id.
    pub venue: VenueId,
    /// Whose.
    pub organisation: OrganisationId,
    /// Its name.
    pub name: String,
    /// Its city.
    pub city: String,
    /// Its country.
    pub country: String,
    /// 1 when made, one more at every change.
    pub version: u64,
    /// The version of its seat map: 1 when made, one more with every new layout.
    pub seat_map_version: u32,
    /// Its layout.
    pub map: Arc<SeatMap>,
}

/// The details of a venue without its layout.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct VenueDetails {
    /// Its id.
    pub venue: VenueId,
    /// Whose.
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
    /// Whose.
    pub organisation: OrganisationId,
    /// 1 when made, one more at every change.
    pub version: u64,
    /// Its public details.
    pub details: EventDetails,
}

/// A showtime in the directory.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShowtimeRecord {
    /// Its id, with its group inside.
    pub showtime: ShowtimeId,
    /// Whose.
    pub organisation: OrganisationId,
    /// Of which event.
    pub event: EventId,
    /// In which venue.
    pub venue: VenueId,
    /// The version of the venue's seat map it was scheduled with.
    pub seat_map_version: u32,
    /// When the curtain rises.
    pub starts_at: Timestamp,
    /// One price per category of the seat map.
    pub prices: Vec<Money>,
    /// The settings it was scheduled with. Its group has the current ones.
    pub sale: Sale,
    /// Secret until the line opens. Only its group may have it, never the public.
    pub draw_secret: [u8; 32],
    /// Its state.
    pub state: ShowtimeState,
    /// 1 when scheduled, one more at every change.
    pub version: u64,
}

/// A shard group.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct GroupRecord {
    /// Which.
    pub group: GroupId,
    /// Showtimes placed there, archived ones not counted.
    pub showtimes: u64,
}
