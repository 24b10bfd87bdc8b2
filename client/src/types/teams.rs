//! Organisations, with their members, API keys, audit log and data retention.

use super::{ApiKeyId, InvitationId, OrganisationId, ShowtimeId, Token, UserId};
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

/// The role of a member.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum MemberRole {
    /// Checks guests in.
    Door,
    /// Also finds and edits orders.
    Staff,
    /// Handles orders, money and reports.
    Finance,
    /// Does everything except managing the team and personal data.
    Organizer,
    /// Does everything.
    Admin,
}

/// A page of an organisation's members, and all pending invitations.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Team {
    /// The members.
    pub items: Vec<Member>,
    /// The pending invitations.
    pub invitations: Vec<Invitation>,
    /// The cursor of the next page, if there is one.
    pub next_cursor: Option<String>,
}

/// A member of an organisation.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Member {
    /// The member's user id.
    pub member_id: UserId,
    /// The member's name.
    pub name: String,
    /// The member's email address.
    pub email: String,
    /// The member's role.
    pub role: String,
    /// When the member joined.
    #[serde(with = "time::serde::rfc3339")]
    pub since: OffsetDateTime,
}

/// A pending invitation.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Invitation {
    /// Its id.
    pub invitation_id: InvitationId,
    /// The invited address.
    pub email: String,
    /// The role that it grants.
    pub role: String,
    /// When it expires.
    #[serde(with = "time::serde::rfc3339")]
    pub expires_at: OffsetDateTime,
}

/// A request for an API key.
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct NewApiKey {
    /// Its name.
    pub name: String,
    /// Its scopes, such as `orders`.
    pub scopes: Vec<String>,
    /// When it expires, at most one year from now.
    #[serde(with = "time::serde::rfc3339")]
    pub expires_at: OffsetDateTime,
    /// If not empty, the key works only for these showtimes.
    pub showtime_ids: Vec<ShowtimeId>,
    /// The allowed return URLs of payments and OAuth redirect URIs.
    pub redirect_uris: Vec<String>,
}

impl NewApiKey {
    /// Creates a request with only the required fields.
    pub fn new(name: impl Into<String>, scopes: &[&str], expires_at: OffsetDateTime) -> Self {
        let scopes = scopes.iter().map(ToString::to_string).collect();
        Self { name: name.into(), scopes, expires_at, showtime_ids: Vec::new(), redirect_uris: Vec::new() }
    }
}

/// An API key.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ApiKey {
    /// Its id, which is also the OAuth `client_id`.
    pub key_id: ApiKeyId,
    /// Its name.
    pub name: String,
    /// Its scopes.
    pub scopes: Vec<String>,
    /// The showtimes to which it is restricted.
    pub showtime_ids: Vec<ShowtimeId>,
    /// The allowed return URLs of payments and OAuth redirect URIs.
    pub redirect_uris: Vec<String>,
    /// When it expires.
    #[serde(with = "time::serde::rfc3339")]
    pub expires_at: OffsetDateTime,
    /// When it was last used, accurate to ten minutes.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub last_used_at: Option<OffsetDateTime>,
    /// The secret, which is returned only on creation.
    pub key: Option<Token>,
}

/// A buyer whom your shop has authenticated.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ShopBuyer {
    /// The buyer's id, which is always the same for one subject.
    pub user_id: UserId,
    /// The buyer's token.
    pub access_token: Token,
    /// The token's lifetime, in seconds.
    pub expires_in: u64,
    /// A link that signs a browser in as this buyer, for ten minutes.
    pub url: String,
}

/// An entry of the audit log.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct AuditEntry {
    /// When the action began.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// `member`, `key` or `operator`.
    pub actor_type: String,
    /// The id of the member or key.
    pub actor_id: Option<String>,
    /// The name of the member or key.
    pub actor_name: Option<String>,
    /// The action, such as `refund`.
    pub action: String,
    /// The ids of the affected resources.
    pub subjects: Vec<String>,
    /// Further details.
    pub detail: Vec<String>,
    /// `false` if the outcome is unknown.
    pub done: bool,
}

/// The retention period for names and email addresses in past orders.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Retention {
    /// The months after the showtime. `None` keeps the data indefinitely.
    pub months: Option<u16>,
}

/// The result of a personal data erasure.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Erasure {
    /// The number of orders, waitlist entries and transfers from which the address was erased.
    pub orders: u64,
    /// `false` if the rest is erased later.
    pub complete: bool,
    /// Addresses of other orders that differ only by a subaddress. They are not erased.
    #[serde(default)]
    pub related_addresses: Vec<String>,
    /// The kinds of data that no erasure removes.
    #[serde(default)]
    pub kept: Vec<KeptData>,
}

/// A kind of data that an erasure keeps.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct KeptData {
    /// The kind, such as `accounting`.
    pub kind: String,
    /// Why the data is kept, and for how long.
    pub reason: String,
}

/// An organisation.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Organisation {
    /// Its id.
    pub organisation_id: OrganisationId,
    /// Its name.
    pub name: String,
    /// The number of its members.
    pub members: u64,
    /// Whether it is closed.
    pub closed: bool,
}

/// A partial update of an organisation. `None` fields are unchanged.
#[derive(Debug, Clone, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct OrganisationChange {
    /// Its name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Closing removes its members and API keys.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub closed: Option<bool>,
}

/// A request to sign a user in with OpenID Connect and PKCE.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct AuthorizationRequest {
    /// The id of an API key with the scope `openid`.
    pub client_id: String,
    /// One of the key's redirect URIs.
    pub redirect_uri: String,
    /// `openid`, and optionally `email` and `profile`, separated by spaces.
    pub scope: String,
    /// The SHA-256 hash of the code verifier, in base64url.
    pub code_challenge: String,
    /// A value that the redirect returns.
    pub state: Option<String>,
    /// A value that the ID token returns.
    pub nonce: Option<String>,
}
