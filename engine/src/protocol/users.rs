//! The directory's users, their roles, and single-use sign-ins.

use crate::{Fingerprint, OrganisationId, Role, Timestamp, UserId};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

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
