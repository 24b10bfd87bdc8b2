//! The commands of the directory.

use crate::{
    AcknowledgeEvents, ChangeProfile, DropDraft, EventId, Fingerprint, GroupId, Growth, KeepGroup, Money, MoveShowtime,
    Needs, NodeNumber, NodeState, OrganisationId, PlanGroups, PublishDraft, PutDraft, PutSetting, RaiseLevel,
    RegisterSink, RemoveSink, Role, Sale, ScheduleAccessible, ScheduleOverlapping, SeatMap, SetLimits, ShowtimeId,
    StaffCommand, Timestamp, UserId, VenueId,
};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// A command to the directory.
///
/// This list grows with each rules level, so a `match` on it needs a wildcard arm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum DirectoryCommand {
    /// Advances log time, which triggers any work that is due.
    Tick,
    /// See [`SetGroups`].
    SetGroups(SetGroups),
    /// See [`PutTokenKeys`].
    PutTokenKeys(PutTokenKeys),
    /// See [`CreateOrganisation`].
    CreateOrganisation(CreateOrganisation),
    /// See [`CreateVenue`].
    CreateVenue(CreateVenue),
    /// See [`CreateEvent`].
    CreateEvent(CreateEvent),
    /// See [`UpdateEvent`].
    UpdateEvent(UpdateEvent),
    /// See [`DeleteEvent`].
    DeleteEvent(DeleteEvent),
    /// See [`ScheduleShowtime`].
    ScheduleShowtime(ScheduleShowtime),
    /// See [`ActivateShowtime`].
    ActivateShowtime(ActivateShowtime),
    /// See [`ArchiveShowtime`].
    ArchiveShowtime(ArchiveShowtime),
    /// See [`UpdateOrganisation`].
    UpdateOrganisation(UpdateOrganisation),
    /// See [`UpdateVenue`].
    UpdateVenue(UpdateVenue),
    /// See [`CreateUser`].
    CreateUser(CreateUser),
    /// See [`UpdateUser`].
    UpdateUser(UpdateUser),
    /// See [`GrantRole`].
    GrantRole(GrantRole),
    /// See [`RevokeRole`].
    RevokeRole(RevokeRole),
    /// See [`RegisterNode`].
    RegisterNode(RegisterNode),
    /// See [`SetNodeState`].
    SetNodeState(SetNodeState),
    /// See [`SetPlacement`].
    SetPlacement(SetPlacement),
    /// See [`RotateTokenKey`].
    RotateTokenKey(RotateTokenKey),
    /// See [`SetLimits`].
    SetLimits(SetLimits),
    /// See [`RegisterSink`].
    RegisterSink(RegisterSink),
    /// See [`AcknowledgeEvents`].
    AcknowledgeEvents(AcknowledgeEvents),
    /// See [`RemoveSink`].
    RemoveSink(RemoveSink),
    /// See [`RetireNode`].
    RetireNode(RetireNode),
    /// See [`RaiseLevel`].
    RaiseLevel(RaiseLevel),
    /// See [`DescribeVenue`].
    DescribeVenue(DescribeVenue),
    /// See [`PutPassKeys`].
    PutPassKeys(PutPassKeys),
    /// See [`PutSignIn`].
    PutSignIn(PutSignIn),
    /// See [`TakeSignIn`].
    TakeSignIn(TakeSignIn),
    /// See [`PutDraft`].
    PutDraft(PutDraft),
    /// See [`PublishDraft`].
    PublishDraft(PublishDraft),
    /// See [`DropDraft`].
    DropDraft(DropDraft),
    /// See [`ScheduleAccessible`].
    ScheduleAccessible(ScheduleAccessible),
    /// See [`ScheduleOverlapping`].
    ScheduleOverlapping(ScheduleOverlapping),
    /// See [`MoveShowtime`].
    MoveShowtime(MoveShowtime),
    /// See [`ChangeProfile`].
    ChangeProfile(ChangeProfile),
    /// See [`PutSetting`].
    PutSetting(PutSetting),
    /// See [`PlanGroups`].
    PlanGroups(PlanGroups),
    /// See [`KeepGroup`].
    KeepGroup(KeepGroup),
    /// See [`StaffCommand`].
    Staff(Box<StaffCommand>),
    /// See [`RecordBackup`](crate::RecordBackup).
    RecordBackup(crate::RecordBackup),
    /// See [`RegisterNamedNode`](crate::RegisterNamedNode).
    RegisterNamedNode(crate::RegisterNamedNode),
    /// See [`MoveShowtimeFrom`](crate::MoveShowtimeFrom).
    MoveShowtimeFrom(crate::MoveShowtimeFrom),
    /// See [`AmendVenue`](crate::AmendVenue).
    AmendVenue(crate::AmendVenue),
    /// See [`ChangeRoom`](crate::ChangeRoom).
    ChangeRoom(Box<crate::ChangeRoom>),
}

impl DirectoryCommand {
    /// Whether the command changes the cluster, its keys or a global role. Only nodes and operators may send such
    /// commands.
    pub fn is_for_operators(&self) -> bool {
        match self {
            Self::SetGroups(_)
            | Self::PlanGroups(_)
            | Self::RegisterNode(_)
            | Self::RegisterNamedNode(_)
            | Self::SetNodeState(_)
            | Self::SetPlacement(_)
            | Self::RetireNode(_)
            | Self::SetLimits(_)
            | Self::RecordBackup(_)
            | Self::RaiseLevel(_)
            | Self::RotateTokenKey(_)
            | Self::PutSignIn(_) => true,
            Self::GrantRole(GrantRole { organisation, .. }) | Self::RevokeRole(RevokeRole { organisation, .. }) => {
                organisation.is_none()
            }
            // Gateways may create the first key.
            Self::PutPassKeys(args) => args.keys.iter().any(|key| key.number > 1),
            Self::Staff(args) => {
                matches!(**args, StaffCommand::PutOperatorKey(..) | StaffCommand::TurnKeys(_) | StaffCommand::Resume(_))
            }
            Self::Tick
            | Self::PutTokenKeys(_)
            | Self::CreateOrganisation(_)
            | Self::CreateVenue(_)
            | Self::CreateEvent(_)
            | Self::UpdateEvent(_)
            | Self::DeleteEvent(_)
            | Self::ScheduleShowtime(_)
            | Self::ActivateShowtime(_)
            | Self::ArchiveShowtime(_)
            | Self::UpdateOrganisation(_)
            | Self::UpdateVenue(_)
            | Self::CreateUser(_)
            | Self::UpdateUser(_)
            | Self::RegisterSink(_)
            | Self::AcknowledgeEvents(_)
            | Self::RemoveSink(_)
            | Self::DescribeVenue(_)
            | Self::TakeSignIn(_)
            | Self::PutDraft(_)
            | Self::PublishDraft(_)
            | Self::DropDraft(_)
            | Self::ScheduleAccessible(_)
            | Self::ScheduleOverlapping(_)
            | Self::MoveShowtime(_)
            | Self::MoveShowtimeFrom(_)
            | Self::AmendVenue(_)
            | Self::ChangeProfile(_)
            | Self::PutSetting(_)
            | Self::ChangeRoom(_)
            | Self::KeepGroup(_) => false,
        }
    }

    /// The permanent state that the command adds, unless it is a retry. Updates, and commands that finish setting up a
    /// showtime, do not count.
    pub fn growth(&self) -> Option<Growth> {
        let adds = match self {
            Self::CreateVenue(_)
            | Self::CreateEvent(_)
            | Self::ScheduleShowtime(_)
            | Self::PublishDraft(_)
            | Self::ScheduleAccessible(_)
            | Self::ScheduleOverlapping(_) => true,
            // Earlier layouts of a venue are kept.
            Self::UpdateVenue(args) => args.map.is_some(),
            Self::PutDraft(args) => args.draft.is_none(),
            Self::ChangeRoom(args) => matches!(args.change, crate::RoomChange::Create { .. }),
            _ => false,
        };
        adds.then_some(Growth::Catalogue)
    }

    /// The minimum rules level that the command requires.
    pub fn needs(&self) -> Needs {
        match self {
            Self::RaiseLevel(args) => args.needs(),
            Self::CreateVenue(CreateVenue { map, .. }) | Self::UpdateVenue(UpdateVenue { map: Some(map), .. }) => {
                map.needs()
            }
            Self::DescribeVenue(_)
            | Self::PutPassKeys(_)
            | Self::PutSignIn(_)
            | Self::TakeSignIn(_)
            | Self::PutDraft(_)
            | Self::PublishDraft(_)
            | Self::DropDraft(_)
            | Self::ScheduleAccessible(_) => Needs::level(2),
            Self::ScheduleOverlapping(_)
            | Self::MoveShowtime(_)
            | Self::ChangeProfile(_)
            | Self::PutSetting(_)
            | Self::PlanGroups(_)
            | Self::KeepGroup(_) => Needs::level(3),
            Self::MoveShowtimeFrom(_) | Self::AmendVenue(_) => Needs::level(4),
            Self::RecordBackup(_) | Self::RegisterNamedNode(_) | Self::ChangeRoom(_) => Needs::level(4),
            Self::Staff(args) => Needs::level(args.level()),
            _ => Needs::level(1),
        }
    }
}

/// Sets the number of shard groups, which are numbered 1 to `count`. The count never decreases. New groups receive
/// showtimes immediately, so use [`PlanGroups`] to grow a running cluster.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetGroups {
    /// The group count that the caller read, initially 0. The count only grows, so it serves as the version. `None`
    /// skips the check.
    pub expected_version: Option<u64>,
    /// The number of groups, 1 to 1,024.
    pub count: u32,
}

/// The algorithm of a token key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum KeyAlgorithm {
    /// RSASSA-PKCS1-v1_5 with SHA-256.
    Rs256,
    /// Ed25519.
    Ed25519,
}

/// A private key that signs tokens.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TokenKey {
    /// The public key id, 1 to 64 bytes.
    pub kid: String,
    /// The signature algorithm.
    pub algorithm: KeyAlgorithm,
    /// The private key as PKCS #8 DER, at most 8 KiB.
    pub der: Vec<u8>,
    /// The creation time.
    pub created_at: Timestamp,
}

impl std::fmt::Debug for TokenKey {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("TokenKey").field("kid", &self.kid).field("algorithm", &self.algorithm).finish_non_exhaustive()
    }
}

/// Installs the first token keys. The first writer wins: existing keys are kept and returned.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PutTokenKeys {
    /// 1 to 16 keys.
    pub keys: Vec<TokenKey>,
}

/// A private key that signs passes, which let buyers into the venue.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PassKey {
    /// The key number, from 1. Every code that the key signs contains this number.
    pub number: u8,
    /// The Ed25519 private key, as defined in RFC 8032.
    pub seed: [u8; 32],
    /// The creation time.
    pub created_at: Timestamp,
}

impl std::fmt::Debug for PassKey {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("PassKey").field("number", &self.number).finish_non_exhaustive()
    }
}

/// Adds pass signing keys. The first writer wins: an existing key is never replaced. Keys are never removed either,
/// because passes signed with them may have been printed. New passes are signed with the highest-numbered key. Returns
/// [`Outcome::PassKeys`](crate::Outcome::PassKeys).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PutPassKeys {
    /// 1 to 16 keys with distinct numbers.
    pub keys: Vec<PassKey>,
}

/// Creates an organisation.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CreateOrganisation {
    /// The user who sends the command.
    pub by: UserId,
    /// Its name, 1 to 200 bytes.
    pub name: String,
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

/// Schedules a showtime. The directory assigns an id and picks the group with the fewest unarchived showtimes, skipping
/// groups that have 10,000 showtimes in total. Groups set aside for high-demand sales are a last resort. The showtime
/// is then created in the chosen group and activated in the directory.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ScheduleShowtime {
    /// The user who sends the command.
    pub by: UserId,
    /// The event.
    pub event: EventId,
    /// The venue, which must belong to the event's organisation.
    pub venue: VenueId,
    /// The version of the venue's seat map that the prices are for; `None` skips the check. A retry may name another
    /// version.
    pub seat_map_version: Option<u32>,
    /// The start time.
    pub starts_at: Timestamp,
    /// One price per category of the venue's seat map, see [`CreateShowtime::prices`](crate::CreateShowtime::prices).
    pub prices: Vec<Money>,
    /// The settings of the sale.
    pub sale: Sale,
    /// See [`CreateShowtime::draw_secret`](crate::CreateShowtime::draw_secret). A retry may carry another secret; the
    /// first one stays.
    pub draw_secret: [u8; 32],
}

/// Marks a showtime as active once its group serves it. Idempotent.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ActivateShowtime {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The version that the caller read; `None` skips the check.
    pub expected_version: Option<u64>,
}

/// Archives a past showtime, so that it no longer counts towards its group's load. Idempotent.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ArchiveShowtime {
    /// The showtime. It must be active.
    pub showtime: ShowtimeId,
    /// The version that the caller read; `None` skips the check.
    pub expected_version: Option<u64>,
}

/// Renames an organisation.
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

/// Stores a single-use sign-in secret for one person, and removes expired ones.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PutSignIn {
    /// The first 16 bytes of SHA-256 of the secret, big endian. Reading the stored data does not let anybody sign in.
    pub secret_hash: Fingerprint,
    /// The user who signs in.
    pub user: UserId,
    /// The role: staff, organiser or admin.
    pub role: Role,
    /// The organisation. It may be `None` for admins only.
    pub organisation: Option<OrganisationId>,
    /// The expiry time, at most a week from now.
    pub ends_at: Timestamp,
}

/// Consumes the single-use secret stored by [`PutSignIn`]. Returns [`Outcome::SignedIn`](crate::Outcome::SignedIn).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TakeSignIn {
    /// See [`PutSignIn::secret_hash`].
    pub secret_hash: Fingerprint,
}

/// Creates a user. Email addresses are unique, ignoring case.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CreateUser {
    /// The pseudonymous user id, generated randomly by the caller. If a retry carries a different id, the first is
    /// kept.
    pub user: UserId,
    /// The email address: 3 to 254 bytes, containing an `@`.
    pub email: String,
    /// The salted hash of the password, at most 500 bytes. A retry has a new salt.
    pub password_hash: String,
    /// At most 200 bytes.
    pub name: String,
}

impl std::fmt::Debug for CreateUser {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("CreateUser").field("user", &self.user).finish_non_exhaustive()
    }
}

/// Changes a user. Fields that are `None` stay unchanged.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UpdateUser {
    /// The user.
    pub user: UserId,
    /// The version that the caller read; `None` skips the check.
    pub expected_version: Option<u64>,
    /// See [`CreateUser::email`].
    pub email: Option<String>,
    /// See [`CreateUser::password_hash`].
    pub password_hash: Option<String>,
    /// See [`CreateUser::name`].
    pub name: Option<String>,
    /// Whether the user may sign in.
    pub is_active: Option<bool>,
}

impl std::fmt::Debug for UpdateUser {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("UpdateUser").field("user", &self.user).finish_non_exhaustive()
    }
}

/// Gives a user a role. A user has one role per organisation: the new one replaces the old.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct GrantRole {
    /// The user who sends the command.
    pub by: UserId,
    /// The user who receives the role.
    pub user: UserId,
    /// The version of the user that the caller read; `None` skips the check.
    pub expected_version: Option<u64>,
    /// The organisation, or `None` for a global role.
    pub organisation: Option<OrganisationId>,
    /// Staff, organizer or admin.
    pub role: Role,
}

/// Revokes a user's role.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RevokeRole {
    /// The user who sends the command.
    pub by: UserId,
    /// The user who loses the role.
    pub user: UserId,
    /// The version of the user that the caller read; `None` skips the check.
    pub expected_version: Option<u64>,
    /// The organisation, or `None` for the global role.
    pub organisation: Option<OrganisationId>,
}

/// Registers a node, or changes its address. The id of a removed node is never used again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RegisterNode {
    /// Its number, at least 1.
    pub node: NodeNumber,
    /// The version that the caller read, 0 for a new node; `None` skips the check.
    pub expected_version: Option<u64>,
    /// The listen address, 1 to 300 bytes.
    pub address: String,
    /// Identifies the node's data directory and never changes. A node that lost its data joins under a new number.
    pub incarnation: u128,
}

/// Drains, reactivates or permanently removes a node. A node that is part of a placement cannot be removed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetNodeState {
    /// The node.
    pub node: NodeNumber,
    /// The version that the caller read; `None` skips the check.
    pub expected_version: Option<u64>,
    /// The new state.
    pub state: NodeState,
}

/// Moves the groups off a node, provided that enough other nodes stay active. The directory checks this atomically, so
/// two concurrent requests cannot leave too few nodes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RetireNode {
    /// The node.
    pub node: NodeNumber,
    /// The version that the caller read; `None` skips the check.
    pub expected_version: Option<u64>,
    /// Draining or leaving.
    pub state: NodeState,
    /// The minimum number of other active nodes required to retire an active node. 0 skips the check.
    pub active_min: u32,
}

/// Sets the desired placement of a group: its voters. The controller moves the group there step by step.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetPlacement {
    /// The group, which may be the directory.
    pub group: GroupId,
    /// The version that the caller read, 0 for the first placement; `None` skips the check.
    pub expected_version: Option<u64>,
    /// 1 to 9 distinct active nodes.
    pub voters: Vec<NodeNumber>,
}

/// Adds a new token signing key and retires an old one. Tokens signed with the retired key are no longer accepted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RotateTokenKey {
    /// The version of the keys that the caller read; `None` skips the check.
    pub expected_version: Option<u64>,
    /// The new key, which must have an unused key id.
    pub add: Option<TokenKey>,
    /// The name of the key to retire. A missing key counts as retired. The last key of an algorithm cannot be retired.
    pub retire: Option<String>,
}
