//! Teams: an organisation's members, invitations, API keys and audit log, with their commands and queries.
//!
//! Only admins may invite, change roles and remove other members, and the last admin cannot leave. An invitation is
//! valid once, for one address, and only while its author is an admin.

use crate::{
    ExactAddress, Fingerprint, KeySet, LanguageCode, Millis, OperatorKey, OrganisationId, PausedActivity,
    RestoreStatus, RotateKeys, ShowtimeId, Timestamp, TokenKey, UnmatchedPayment, UserId,
};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// How long an invitation is valid.
pub const INVITATION_TTL: Millis = Millis::from_secs(7 * 24 * 60 * 60);

/// The maximum lifetime of an API key.
pub(crate) const API_KEY_TTL_MAX: Millis = Millis::from_secs(366 * 24 * 60 * 60);

/// The maximum number of subjects in one audit entry.
pub const SUBJECTS_MAX: usize = 500;
/// The audit log action for staff who read an order's entry codes or its ticket link.
pub const READ_CODES_ACTION: &str = "read-codes";

/// A member's role in an organisation. No role grants cluster operator rights.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum MemberRole {
    /// Sees the guest lists.
    Door,
    /// Works at the box office.
    Staff,
    /// Handles accounting.
    Finance,
    /// Runs sales.
    Organizer,
    /// Also manages the team.
    Admin,
}

impl MemberRole {
    /// All roles.
    pub const ALL: [Self; 5] = [Self::Door, Self::Staff, Self::Finance, Self::Organizer, Self::Admin];

    /// The role's name in the HTTP API.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Door => "door",
            Self::Staff => "staff",
            Self::Finance => "finance",
            Self::Organizer => "organizer",
            Self::Admin => "admin",
        }
    }

    /// Parses a role name.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|rank| rank.as_str() == name)
    }
}

/// A member of an organisation's team.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Member {
    /// The name at the time of joining. It is fixed so that names in the audit log can be trusted.
    pub name: String,
    /// The address that was invited.
    pub email: String,
    /// Their role.
    pub rank: MemberRole,
    /// When they joined.
    pub since: Timestamp,
    /// Sessions last authenticated at or before this time are not valid for the organisation.
    pub signed_out_at: Timestamp,
}

/// A pending invitation.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Invitation {
    /// The invited address.
    pub email: String,
    /// The role.
    pub rank: MemberRole,
    /// The language of the invitation email.
    pub language: LanguageCode,
    /// The inviter.
    pub by: Actor,
    /// The expiry time.
    pub ends_at: Timestamp,
    /// The fingerprints of the secrets that were emailed.
    pub secrets: Vec<Fingerprint>,
}

/// An API client's key.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ApiKey {
    /// 1 to 200 bytes.
    pub name: String,
    /// SHA-256 of its secret.
    pub hash: [u8; 32],
    /// A bit set of scopes, defined by the gateway.
    pub scopes: u16,
    /// The showtimes that the key is restricted to, at most 100. Empty means all.
    pub showtimes: Vec<ShowtimeId>,
    /// The OAuth redirect URIs for buyers who sign in to the API client, at most 10.
    pub redirect_uris: Vec<String>,
    /// The expiry time.
    pub ends_at: Timestamp,
    /// The approximate time of last use.
    pub used_at: Option<Timestamp>,
}

impl ApiKey {
    /// Whether the key can only scan, like that of a paired device.
    pub const fn is_scanner(&self) -> bool {
        const SCAN: u16 = 1 << 12;
        self.scopes == SCAN
    }
}

/// The member who answers for an API key. A key that an operator created or kept has no owner.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum KeyOwner {
    /// This member created the key, or chose to keep it.
    Member(UserId),
    /// Its creator had lost the right to it before level 7, or cannot be found. The key works, because a shop may depend
    /// on it, and admins are asked to confirm or remove it.
    Unknown,
    /// Its owner has left or lost the role that it needs. The key is suspended until an admin confirms it.
    Former,
}

/// An organisation's members, invitations and API keys.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Team {
    /// The members, at most 500.
    pub members: BTreeMap<UserId, Member>,
    /// The invitations, at most 100. Some may have expired.
    pub invitations: BTreeMap<u64, Invitation>,
    /// The API keys, at most 50.
    pub keys: BTreeMap<u64, ApiKey>,
    /// The data retention period: names and addresses are erased from orders this many months after the showtime.
    pub retention_months: Option<u16>,
    /// Whether the organisation is closed, so that nobody can act for it.
    pub is_closed: bool,
}

/// The originator of an action.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Actor {
    /// A member, with their name.
    Person(UserId, String),
    /// An API client, with the name of its key.
    Key(u64, String),
    /// An operator with a token or link from `vestibule ctl`.
    Operator,
}

/// An entry in an organisation's audit log. The oldest entries are evicted once the number of entries plus the number
/// of their subjects exceeds 200,000.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AuditEntry {
    /// The time.
    pub at: Timestamp,
    /// The actor.
    pub by: Actor,
    /// The action, as one word.
    pub action: String,
    /// The ids of the affected resources.
    pub subjects: Vec<String>,
    /// Optional details: a member or key name, a role, or a number.
    pub detail: Vec<String>,
    /// `false` if the action was begun and no result has been recorded.
    pub is_done: bool,
}

/// A change to a team. Most changes are written to the audit log atomically.
///
/// This list grows with each rules level, so a `match` on it needs a wildcard arm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum TeamChange {
    /// Invites an address, replacing any earlier invitation to it.
    Invite(u64, String, MemberRole, LanguageCode),
    /// Stores the fingerprint of the secret that is about to be emailed for an invitation.
    Seal(u64, Fingerprint),
    /// Withdraws an invitation.
    Withdraw(u64),
    /// Makes the actor a member, given an invitation id, its secret and the account's confirmed address.
    Accept(u64, Fingerprint, String),
    /// Gives a member another role, and suspends their keys that the role cannot create.
    SetRank(UserId, MemberRole),
    /// Removes a member and their keys. The keys of a member who leaves by themselves are suspended instead, so that an
    /// admin can keep them.
    Remove(UserId),
    /// Forces a member to sign in again.
    SignOut(UserId),
    /// Adds an API key.
    AddKey(u64, ApiKey),
    /// Removes an API key.
    RemoveKey(u64),
    /// Records the use of an API key.
    UseKey(u64),
    /// See [`Team::retention_months`]: 1 to 120.
    SetRetention(Option<u16>),
    /// Closes the organisation, or opens it again. Closing removes its members, invitations and keys.
    SetClosed(bool),
    /// Writes an audit entry before an action on these subjects is attempted. Returns
    /// [`Stored`](crate::Outcome::Stored) with the entry number.
    Begin(String, Vec<String>),
    /// Completes the audit entry with this number. `Some` marks it as done and adds subjects; `None` removes it because
    /// the action did not happen. A completed entry never changes.
    Conclude(u64, Option<Vec<String>>),
    /// Confirms an API key that is suspended or has no known owner. Confirming any other key changes nothing.
    ConfirmKey(u64),
    /// Removes a member, and makes the actor the owner of their keys. Needs level 7.
    RemoveKeepingKeys(UserId),
}

/// A tombstone for erased personal data. It contains no plain address, and lets a restored cluster repeat the erasure.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Erasure {
    /// The name and address on the orders of an organisation.
    Orders(OrganisationId, ExactAddress),
    /// An account.
    Account(UserId),
}

/// A directory command for teams, signing keys, erasures or a restore.
///
/// This list grows with each rules level, so a `match` on it needs a wildcard arm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum StaffCommand {
    /// Permanently fixes the number of account groups at the current group count. Returns
    /// [`Stored`](crate::Outcome::Stored) with that number.
    FixAccountGroups,
    /// Adds a public address to [`KeySet::issuers`], which holds at most 64.
    NoteIssuer(String),
    /// Records an erasure, its time, and whether all groups have completed it.
    NoteErasure(Erasure, Timestamp, bool),
    /// Changes a team.
    Team(OrganisationId, Actor, TeamChange),
    /// Installs the first operator key. An existing key is kept.
    PutOperatorKey(TokenKey, OperatorKey),
    /// See [`RotateKeys`].
    RotateKeys(RotateKeys),
    /// Resumes an activity that a restore has paused.
    Resume(PausedActivity),
    /// Records an unmatched payment of an organisation. Returns [`Stored`](crate::Outcome::Stored) with a version such as
    /// [`UnmatchedPayment::NEW`].
    RecordUnmatchedPayment(OrganisationId, UnmatchedPayment),
    /// Marks the unmatched payment with this [id](UnmatchedPayment::id) as dealt with.
    ResolveUnmatchedPayment(OrganisationId, u64),
    /// Adds an entry to the suppression list, or removes it if the flag is `false`.
    SetSuppressed(crate::Suppression, bool),
    /// Records that an organisation's admins were asked to review their keys, for the request made at this time.
    AnnounceKeyReview(OrganisationId, Timestamp),
    /// Stores up to 200 credits, replacing those of the same lines. The number is that of the exclusive job in which
    /// the sender read them. Once that job has ended, the command is refused with `VersionMismatch`.
    SaveCredits(OrganisationId, u64, Vec<crate::UnmatchedCredit>),
    /// Deletes the credits of up to 200 lines, within a job like `SaveCredits`. Idempotent.
    DeleteCredits(OrganisationId, u64, Vec<u128>),
    /// Erases the personal data of the credits of up to 200 lines. It needs no job, because no `SaveCredits` undoes it.
    EraseCredits(OrganisationId, Vec<u128>),
}

impl StaffCommand {
    /// The level that introduced the command.
    pub(crate) fn level(&self) -> crate::Level {
        match self {
            Self::SaveCredits(..) | Self::DeleteCredits(..) | Self::EraseCredits(..) => 7,
            Self::AnnounceKeyReview(..) | Self::Team(_, _, TeamChange::RemoveKeepingKeys(_)) => 7,
            Self::Resume(_)
            | Self::SetSuppressed(..)
            | Self::RecordUnmatchedPayment(..)
            | Self::ResolveUnmatchedPayment(..)
            | Self::Team(_, _, TeamChange::ConfirmKey(_)) => 4,
            _ => 3,
        }
    }
}

/// A summary of a team.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TeamSummary {
    /// The number of members.
    pub members: u64,
    /// See [`Team::retention_months`].
    pub retention_months: Option<u16>,
    /// See [`Team::is_closed`].
    pub is_closed: bool,
}

/// The answer to a [`StaffQuery`](crate::StaffQuery).
///
/// This list grows with each rules level, so a `match` on it needs a wildcard arm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum StaffAnswer {
    /// The number of account groups; 0 before the first account.
    AccountGroups(u32),
    /// All keys except the private operator key.
    Keys(Box<KeySet>),
    /// The current operator signing key.
    OperatorKey(Option<TokenKey>),
    /// The sign-in's expiry time.
    OperatorSession(Option<Timestamp>),
    /// The team, which is empty if none exists.
    Team(Box<Team>),
    /// Each organisation with its name and the user's role.
    Memberships(Vec<(OrganisationId, String, MemberRole)>),
    /// Audit entries with their numbers.
    AuditEntries(Vec<(u64, AuditEntry)>),
    /// Team summaries by organisation.
    TeamSummaries(BTreeMap<OrganisationId, TeamSummary>),
    /// Erasures, oldest first.
    Erasures(Vec<(Timestamp, Erasure)>),
    /// `None` if the cluster was not restored from a backup.
    Restore(Option<RestoreStatus>),
    /// The ids of the keys.
    SuspendedKeys(Vec<u64>),
    /// The payments, in order of id.
    UnmatchedPayments(Vec<UnmatchedPayment>),
    /// Whether the entry is listed.
    IsSuppressed(bool),
    /// The owners by key id.
    KeyOwners(BTreeMap<u64, KeyOwner>),
    /// Each organisation, with the time at which a key last lost its owner.
    KeyReviews(Vec<(OrganisationId, Timestamp)>),
    /// The credits that were found.
    Credits(Vec<crate::UnmatchedCredit>),
    /// A page of credits.
    CreditPage(crate::CreditPage),
}

/// An entry of the suppression list.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Suppression {
    /// The address does not exist. The entry applies to all organisations, for 180 days.
    Bounced(ExactAddress),
    /// The address wants no reminders or messages from this organisation.
    Unsubscribed(OrganisationId, ExactAddress),
}
