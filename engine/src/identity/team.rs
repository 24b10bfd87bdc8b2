//! Who works for a house, and what the directory is told and asked about them.

use super::{ExactAddress, KeySet, OperatorKey, TurnKeys};
use crate::{LanguageCode, Millis, OrganisationId, ShowtimeId, Timestamp, TokenKey, UserId};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// How long an invitation works.
pub const INVITATION_TTL: Millis = Millis::from_secs(7 * 24 * 60 * 60);
/// How long an API key may work at most.
pub const API_KEY_TTL_MAX: Millis = Millis::from_secs(366 * 24 * 60 * 60);
/// The most things that one entry of the log names.
pub const SUBJECTS_MAX: usize = 500;

/// The role of a member in one house. None of them is an operator of the cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum MemberRole {
    /// Sees the guest lists.
    Door,
    /// Works at the box office.
    Staff,
    /// Keeps the books.
    Finance,
    /// Runs sales.
    Organizer,
    /// Also looks after the team.
    Admin,
}

impl MemberRole {
    /// All of them.
    pub const ALL: [Self; 5] = [Self::Door, Self::Staff, Self::Finance, Self::Organizer, Self::Admin];

    /// Its name in the public contract.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Door => "door",
            Self::Staff => "staff",
            Self::Finance => "finance",
            Self::Organizer => "organizer",
            Self::Admin => "admin",
        }
    }

    /// The one with this name.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|rank| rank.as_str() == name)
    }
}

/// Somebody who works for a house.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Member {
    /// As when they joined: colleagues must be able to trust the name in the log.
    pub name: String,
    /// The address that was invited.
    pub email: String,
    /// Their role.
    pub rank: MemberRole,
    /// When they joined.
    pub since: Timestamp,
    /// Sign-ins from before this time do not count for the house.
    pub signed_out_at: Timestamp,
}

/// An invitation that is open.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Invitation {
    /// To which address.
    pub email: String,
    /// For which role.
    pub rank: MemberRole,
    /// That of its mail.
    pub language: LanguageCode,
    /// Who has made it.
    pub by: Actor,
    /// When it ends.
    pub ends_at: Timestamp,
    /// The fingerprints of the secrets that were mailed.
    pub secrets: Vec<u128>,
}

/// The key of a program.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ApiKey {
    /// 1 to 200 bytes.
    pub name: String,
    /// SHA-256 of its secret.
    pub hash: [u8; 32],
    /// What it may do. Gateways know what the bits mean.
    pub scopes: u16,
    /// The only showtimes that it is for, 100 at most; none for all.
    pub showtimes: Vec<ShowtimeId>,
    /// Where buyers who sign in to the program are sent back, 10 at most.
    pub redirect_uris: Vec<String>,
    /// When it ends.
    pub ends_at: Timestamp,
    /// About when it was last used.
    pub used_at: Option<Timestamp>,
}

/// Who works for a house.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Team {
    /// 500 at most.
    pub members: BTreeMap<UserId, Member>,
    /// 100 at most. Some may have ended.
    pub invitations: BTreeMap<u64, Invitation>,
    /// 50 at most.
    pub keys: BTreeMap<u64, ApiKey>,
    /// So many months after a show, names and addresses leave its orders.
    pub retention_months: Option<u16>,
    /// Whether nobody can act for it.
    pub is_closed: bool,
}

/// Who has done something.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Actor {
    /// A member, with their name.
    Person(UserId, String),
    /// A program, with the name of its key.
    Key(u64, String),
    /// Somebody with a token or link from `vestibule ctl`.
    Operator,
}

/// An entry in the log of a house. The oldest make room once it has 200,000 entries and subjects.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct AuditEntry {
    /// When.
    pub at: Timestamp,
    /// Who.
    pub by: Actor,
    /// What, as one word.
    pub action: String,
    /// The ids of what it was done to.
    pub subjects: Vec<String>,
    /// The name of a member or key, a role or a number, where one belongs to it.
    pub detail: Vec<String>,
    /// `false` if it was begun, and nobody has said how it ended.
    pub is_done: bool,
}

/// A change of a team. Most are written into its log in the same step.
///
/// This list grows with each rules level, so a `match` on it needs a wildcard arm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum TeamChange {
    /// Invites an address, in place of an earlier invitation of it.
    Invite(u64, String, MemberRole, LanguageCode),
    /// Stores the fingerprint of the secret that is about to be mailed for an invitation.
    Seal(u64, u128),
    /// Withdraws an invitation.
    Withdraw(u64),
    /// Makes the actor a member, by an invitation, its secret and the address that their account has confirmed.
    Accept(u64, u128, String),
    /// Gives a member another role.
    SetRank(UserId, MemberRole),
    /// Removes a member.
    Remove(UserId),
    /// Has a member sign in again.
    SignOut(UserId),
    /// Adds a key.
    AddKey(u64, ApiKey),
    /// Removes one.
    RemoveKey(u64),
    /// Notes that one was used.
    UseKey(u64),
    /// See [`Team::retention_months`]: 1 to 120.
    SetRetention(Option<u16>),
    /// Closes the house, or opens it again. Closing removes its members, invitations and keys.
    SetClosed(bool),
    /// Logs an action on these subjects before it is tried. Answers [`Stored`](crate::Outcome::Stored) with its number.
    Begin(String, Vec<String>),
    /// Says how the entry with this number has ended: done to these further subjects, or with `None` not at all, which
    /// removes it. An entry that is done never changes.
    Conclude(u64, Option<Vec<String>>),
}

/// What somebody had erased. It names no address, and is kept so that a restored cluster can repeat it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Erasure {
    /// The name and address on the orders of a house.
    Orders(OrganisationId, ExactAddress),
    /// An account.
    Account(UserId),
}

/// A command to the directory that is about people and keys.
///
/// This list grows with each rules level, so a `match` on it needs a wildcard arm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum StaffCommand {
    /// Fixes the number of groups that keep accounts at that of today, for ever. Answers [`Stored`](crate::Outcome::Stored) with it.
    FixAccountGroups,
    /// Adds a public address to [`KeySet::issuers`], which takes 64.
    NoteIssuer(String),
    /// Notes an erasure of that time, and whether all groups have carried it out.
    NoteErasure(Erasure, Timestamp, bool),
    /// Changes a team.
    Team(OrganisationId, Actor, TeamChange),
    /// Installs the first key for operators. If there is one, it stays.
    PutOperatorKey(TokenKey, OperatorKey),
    /// See [`TurnKeys`].
    TurnKeys(TurnKeys),
}

/// A query to the directory that is about people and keys.
///
/// This list grows with each rules level, so a `match` on it needs a wildcard arm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum StaffQuery {
    /// The number of groups that keep accounts.
    AccountGroups,
    /// The keys of tokens.
    Keys,
    /// The private key for operators. Nodes tell it only to operators.
    OperatorKey,
    /// Whether a [`PutSignIn`](crate::PutSignIn) of an operator with this hash is there.
    OperatorSession(u128),
    /// A team.
    Team(OrganisationId),
    /// The same with no invitations, and with only this member and this key.
    Excerpt(OrganisationId, Option<UserId>, Option<u64>),
    /// The houses for which somebody works.
    Memberships(UserId),
    /// A page of the log of a house, the newest first.
    Deeds {
        /// Of which house.
        house: OrganisationId,
        /// Only entries with a lower number.
        before: u64,
        /// Only those that name this.
        subject: Option<String>,
        /// 200 at most.
        limit: u32,
    },
    /// All houses that have a team.
    Houses,
    /// Up to 1,000 erasures after this one, or only of those that are not carried out.
    Erasures(Option<(Timestamp, Erasure)>, bool),
}

/// A team in short.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct TeamSummary {
    /// How many members it has.
    pub members: u64,
    /// See [`Team::retention_months`].
    pub retention_months: Option<u16>,
    /// See [`Team::is_closed`].
    pub is_closed: bool,
}

/// The answer to a [`StaffQuery`].
///
/// This list grows with each rules level, so a `match` on it needs a wildcard arm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum StaffAnswer {
    /// 0 before the first account.
    AccountGroups(u32),
    /// All but the private keys for operators.
    Keys(Box<KeySet>),
    /// The one that signs.
    OperatorKey(Option<TokenKey>),
    /// When it ends.
    OperatorSession(Option<Timestamp>),
    /// Empty if there is none.
    Team(Box<Team>),
    /// Each with its name.
    Memberships(Vec<(OrganisationId, String, MemberRole)>),
    /// With their numbers.
    Deeds(Vec<(u64, AuditEntry)>),
    /// By house.
    Houses(BTreeMap<OrganisationId, TeamSummary>),
    /// The oldest first.
    Erasures(Vec<(Timestamp, Erasure)>),
}
