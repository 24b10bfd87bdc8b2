//! The queries to the directory, and its answers.

use crate::codec::{self, DecodeError};
use crate::protocol::typed_query::queries;
use crate::{
    AuditEntry, CataloguePart, DraftRecord, Erasure, EventEntry, EventFilter, EventId, Fingerprint, GroupOccupancy,
    GroupPlan, GroupRecord, KeyOwner, KeySet, Level, MemberRole, NodeRecord, OrganisationId, OrganisationRecord,
    PassKey, PlacementRecord, Profile, ProfileOf, RestoreStatus, SeatMap, Sequence, ShowtimeId, ShowtimeRecord,
    ShowtimeSchedule, StaffAnswer, Suppression, Team, TeamSummary, Timestamp, TokenKey, UnmatchedPayment, UserId,
    UserRecord, VenueDetails, VenueId, VenueRecord, WireQuery,
};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::sync::Arc;

queries! {
    /// A query to the directory.
    pub enum DirectoryQuery => DirectoryAnswer in DirectoryQuery {
        /// A venue with its layout.
        Venue(id: VenueId) as GetVenue => Venue: Option<Box<VenueRecord>>;
        /// An event.
        Event(event: EventId) as GetEvent => Event: Option<Box<EventEntry>>;
        /// Events by filter, in order of id.
        Events(filter: EventFilter) as GetEvents
            => Events { events, next }: (Vec<EventEntry>, Option<EventId>) = (events, next);
        /// A showtime.
        Showtime(id: ShowtimeId) as GetShowtimeRecord => Showtime: Option<Box<ShowtimeRecord>>;
        /// The showtimes of an event, by start.
        Showtimes(event: EventId) as GetEventShowtimes => Showtimes: Vec<ShowtimeRecord>;
        /// Showtimes that are still provisioning, in order of id. Those of a [job](crate::Job) are left out, because
        /// only a gateway can give them their settings.
        Provisioning as GetProvisioning => Showtimes: Vec<ShowtimeRecord>;
        /// The shard groups.
        Groups as GetGroups => Groups: Vec<GroupRecord>;
        /// The token keys.
        TokenKeys as GetTokenKeys => TokenKeys { version, keys }: (u64, Vec<TokenKey>) = (version, keys);
        /// An organisation.
        Organisation(organisation: OrganisationId) as GetOrganisation => Organisation: Option<OrganisationRecord>;
        /// All organisations, in order of id.
        Organisations as GetOrganisations => Organisations: Vec<OrganisationRecord>;
        /// One version of a venue's layout.
        SeatMap {
            /// The venue.
            venue: VenueId,
            /// The version.
            version: u32,
        } as GetVenueSeatMap => SeatMap: Option<Arc<SeatMap>>;
        /// A user.
        User(user: UserId) as GetUser => User: Option<Box<UserRecord>>;
        /// A user by email address, ignoring case.
        UserByEmail(email: String) as GetUserByEmail => User: Option<Box<UserRecord>>;
        /// All nodes, in order of number.
        Nodes as GetNodes => Nodes: Vec<NodeRecord>;
        /// Desired placements, in order of group.
        Placements as GetPlacements => Placements: Vec<PlacementRecord>;
        /// The details of a venue without its layout.
        VenueDetails(id: VenueId) as GetVenueDetails => VenueDetails: Option<Box<VenueDetails>>;
        /// The pass keys, in order of number.
        PassKeys as GetPassKeys => PassKeys: Vec<PassKey>;
        /// A draft.
        Draft(id: ShowtimeId) as GetDraft => Draft: Option<Box<DraftRecord>>;
        /// The drafts of an organisation, in order of id.
        Drafts(organisation: OrganisationId) as GetDrafts => Drafts: Vec<DraftRecord>;
        /// The venues of an organisation, in order of id.
        Venues(organisation: OrganisationId) as GetVenues => Venues: Vec<VenueDetails>;
        /// How long a showtime that is still provisioning will reserve its wheelchair spaces.
        AccessibleHours(id: ShowtimeId) as GetScheduledHours => AccessibleHours: Option<u32>;
        /// A venue's unarchived showtimes that overlap the given start times, sorted by id. See
        /// [`ScheduleOverlapping`](crate::ScheduleOverlapping).
        Overlapping {
            /// The venue.
            venue: VenueId,
            /// The start times of the planned showtimes.
            starts: Vec<Timestamp>,
        } as GetOverlapping => Showtimes: Vec<ShowtimeRecord>;
        /// A showtime's predecessors and successor.
        Succession(id: ShowtimeId) as GetSuccession
            => Succession { replaced, successor, original }: Succession = Succession { replaced, successor, original };
        /// A page of events, ordered by id, for a gateway's catalogue cache. The page is as large as one query step
        /// allows.
        Catalogue {
            /// The last event of the previous page.
            after: Option<EventId>,
        } as GetCatalogue => Catalogue: Option<Box<CataloguePart>>;
        /// The catalogue changes since a cache was last updated.
        CatalogueSince {
            /// The cache's [`history`](CataloguePart::history).
            history: u64,
            /// The cache's [`sequence`](CataloguePart::sequence).
            sequence: Sequence,
        } as GetCatalogueSince => Catalogue: Option<Box<CataloguePart>>;
        /// When and where a showtime takes place.
        Schedule(id: ShowtimeId) as GetSchedule => Schedule: Option<Box<ShowtimeSchedule>>;
        /// The profiles of the first 200 entities listed.
        Profiles(wanted: Vec<ProfileOf>) as GetProfiles => Profiles: BTreeMap<ProfileOf, Profile>;
        /// The directory's level, which every running gateway supports.
        Level as GetLevel => Level: Level;
        /// The settings of an organisation.
        Settings(organisation: OrganisationId) as GetSettings => Settings: BTreeMap<String, crate::Setting>;
        /// When showtimes begin.
        Starts {
            /// Only those that begin at this time or later.
            from: Timestamp,
            /// The pagination cursor: only results after this one.
            after: Option<ShowtimeId>,
        } as GetStarts => Starts: crate::Starts;
        /// The planned group count and the reserved groups.
        GroupPlan as GetGroupPlan => GroupPlan: GroupPlan;
        /// The occupancy of a showtime's group.
        GroupOccupancy(id: ShowtimeId) as GetGroupOccupancy => GroupOccupancy: Option<GroupOccupancy>;
        /// A query for teams, signing keys or erasures, which has its own typed forms.
        Staff(query: StaffQuery);
        /// When the last successful backup began.
        LastBackup as GetLastBackup => LastBackup: Option<Timestamp>;
        /// The names of nodes, including removed ones.
        NodeNames as GetNodeNames => NodeNames: std::collections::BTreeMap<crate::NodeNumber, String>;
        /// A room, if it exists.
        Room(id: crate::RoomId) as GetRoom => Rooms(rooms): Option<crate::RoomRecord> = rooms.into_iter().next();
        /// The room whose current run this showtime is, if any.
        RoomOfRun(id: ShowtimeId) as GetRoomOfRun => Rooms(rooms): Option<crate::RoomRecord> = rooms.into_iter().next();
        /// The rooms of an organisation, in order of id.
        Rooms(organisation: OrganisationId) as GetRooms => Rooms: Vec<crate::RoomRecord>;
        /// The jobs of the first organisation from this one on that has any, oldest first.
        JobsFrom(from: OrganisationId) as GetJobsFrom => Jobs: Vec<crate::Job>;
        /// Whether continuous backup is expected to run.
        ExpectsContinuousBackup as ExpectsContinuousBackup => ExpectsContinuousBackup: bool;
        /// A tour with its dates.
        Tour(id: crate::TourId) as GetTour => Tour: Option<Box<crate::TourListing>>;
        /// The tours of an event, oldest first.
        Tours(event: crate::EventId) as GetTours => Tours: Vec<crate::TourId>;
        /// The buyers that each of these performances, drafts and rounds expects. Unknown ids are left out.
        ///
        /// That is the organiser's estimate, or else half of the places, up to 100 million. All rounds of a tour have the
        /// tour's estimate and the places of its unarchived dates. A sale with a dedicated group expects at least
        /// [`LARGE_SALE_BUYERS`](crate::LARGE_SALE_BUYERS).
        ExpectedBuyers(ids: Vec<ShowtimeId>) as GetExpectedBuyers => ExpectedBuyers: BTreeMap<ShowtimeId, u64>;
        /// How full each shard group is, as of the directory's last command.
        GroupUsage as GetGroupUsage => GroupUsage: Vec<crate::GroupUsage>;
    }
}

queries! {
    /// A directory query for teams, signing keys, erasures or a restore.
    pub enum StaffQuery => StaffAnswer in DirectoryQuery {
        /// The number of groups that keep accounts.
        AccountGroups as GetAccountGroups => AccountGroups: u32;
        /// The token keys.
        Keys as GetKeySet => Keys: Box<KeySet>;
        /// The private operator key. Nodes return it only to operators.
        OperatorKey as GetOperatorKey => OperatorKey: Option<TokenKey>;
        /// Whether an operator's [`PutSignIn`](crate::PutSignIn) with this hash exists.
        OperatorSession(hash: Fingerprint) as GetOperatorSession => OperatorSession: Option<Timestamp>;
        /// A team.
        Team(organisation: OrganisationId) as GetTeam => Team: Box<Team>;
        /// A team reduced to this member and this API key, without invitations. A suspended key is left out.
        Excerpt(organisation: OrganisationId, user: Option<UserId>, key: Option<u64>) as GetTeamExcerpt
            => Team: Box<Team>;
        /// The organisations that a user is a member of.
        Memberships(user: UserId) as GetMemberships => Memberships: Vec<(OrganisationId, String, MemberRole)>;
        /// A page of an organisation's audit log, newest first.
        AuditEntries {
            /// The organisation.
            organisation: OrganisationId,
            /// Only entries with a lower number.
            before: u64,
            /// Only entries with this subject.
            subject: Option<String>,
            /// The page size, at most 200.
            limit: u32,
        } as GetAuditEntries => AuditEntries: Vec<(u64, AuditEntry)>;
        /// All organisations that have a team.
        TeamSummaries as GetTeamSummaries => TeamSummaries: BTreeMap<OrganisationId, TeamSummary>;
        /// Up to 1,000 erasures after the cursor. The flag selects only unfinished ones.
        Erasures(after: Option<(Timestamp, Erasure)>, only_pending: bool) as GetErasures
            => Erasures: Vec<(Timestamp, Erasure)>;
        /// The latest restore.
        Restore as GetRestoreStatus => Restore: Option<RestoreStatus>;
        /// An organisation's API keys that a restore has suspended.
        SuspendedKeys(organisation: OrganisationId) as GetSuspendedKeys => SuspendedKeys: Vec<u64>;
        /// Up to 200 of an organisation's unresolved unmatched payments.
        UnmatchedPayments(organisation: OrganisationId) as GetUnmatchedPayments
            => UnmatchedPayments: Vec<UnmatchedPayment>;
        /// Whether the suppression list has this entry.
        IsSuppressed(entry: Suppression) as IsSuppressed => IsSuppressed: bool;
        /// The owners of an organisation's API keys.
        KeyOwners(organisation: OrganisationId) as GetKeyOwners => KeyOwners: BTreeMap<u64, KeyOwner>;
        /// Up to 100 organisations whose admins must still be asked to review their keys.
        KeyReviews as GetKeyReviews => KeyReviews: Vec<(OrganisationId, Timestamp)>;
        /// The stored credits of up to 200 statement lines.
        Credits(organisation: OrganisationId, lines: Vec<u128>) as GetCredits => Credits: Vec<crate::UnmatchedCredit>;
        /// A page of an organisation's credits, oldest first.
        CreditPage {
            /// The organisation.
            organisation: OrganisationId,
            /// Selects the open or the closed credits.
            is_open: bool,
            /// The day and line of the last credit of the previous page.
            after: Option<(u32, u128)>,
            /// The page size, at most 200.
            limit: u32,
        } as GetCreditPage => CreditPage: crate::CreditPage;
    }
}

/// A showtime's place among the sales that replace each other.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Succession {
    /// The showtimes that this one replaced, ordered by id.
    pub replaced: Vec<ShowtimeId>,
    /// The showtime that replaced this one or, for a draft published under a different id, that id.
    pub successor: Option<ShowtimeId>,
    /// The showtime that this one was copied from. Set only during provisioning.
    pub original: Option<ShowtimeId>,
}

impl DirectoryQuery {
    /// Whether the query is restricted to nodes and operators.
    pub fn is_for_operators(&self) -> bool {
        matches!(self, Self::Staff(StaffQuery::OperatorKey))
    }
}

impl WireQuery for DirectoryQuery {
    type Answer = DirectoryAnswer;

    fn encode(&self) -> Vec<u8> {
        codec::encode(self)
    }

    fn decode_answer(bytes: &[u8]) -> Result<DirectoryAnswer, DecodeError> {
        codec::decode(bytes)
    }
}

impl From<StaffQuery> for DirectoryQuery {
    fn from(query: StaffQuery) -> Self {
        Self::Staff(query)
    }
}

impl From<DirectoryAnswer> for Option<StaffAnswer> {
    fn from(answer: DirectoryAnswer) -> Self {
        if let DirectoryAnswer::Staff(answer) = answer { Some(answer) } else { None }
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
    Staff(StaffAnswer),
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
    /// The answer to [`DirectoryQuery::ExpectedBuyers`].
    ExpectedBuyers(BTreeMap<ShowtimeId, u64>),
    /// The answer to [`DirectoryQuery::GroupUsage`].
    GroupUsage(Vec<crate::GroupUsage>),
}
