//! Organisations, with their members, API keys, audit log, data retention and sale entry rules.

use crate::ids::{ApiKeyId, InvitationId, OrganisationId, ShowtimeId, UserId};
use crate::serde_helpers::clearable;
use crate::time::Time;
use crate::token::Token;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The body of `POST /invitations`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct InvitationInput {
    pub email: String,
    pub role: RoleName,
}

/// The body of `PATCH /members/{member}`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct MemberPatch {
    pub role: RoleName,
}

/// A member of an organisation.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct MemberBody {
    pub member_id: UserId,
    pub name: String,
    pub email: String,
    pub role: String,
    pub since: Time,
}

/// A pending invitation.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct InvitationBody {
    pub invitation_id: InvitationId,
    pub email: String,
    pub role: String,
    pub expires_at: Time,
}

/// An organisation's members and pending invitations.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct TeamBody {
    pub items: Vec<MemberBody>,
    pub invitations: Vec<InvitationBody>,
    /// Present if the request has `limit`, and `null` on the last page.
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(ignore)]
    pub next_cursor: Option<Option<String>>,
}

/// The body of `POST /api-keys`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ApiKeyInput {
    pub name: String,
    /// Any of `shows`, `door`, `scan`, `counter`, `orders`, `money`, `reports`, `sales`, `post` (emails and webhooks),
    /// `audit`, `privacy`, `buyers`, `room-sessions` and `openid`. Each operation names the scope that it needs in `x-scope`.
    pub scopes: Vec<String>,
    /// The expiry time, at most one year from now.
    pub expires_at: Time,
    /// If not empty, restricts the key to requests whose path names one of these showtimes or one of their orders.
    #[serde(default)]
    #[schema(max_items = 100)]
    pub showtime_ids: Vec<ShowtimeId>,
    /// The allowed `returnUrl`s of payments and, for a key with the `openid` scope, the allowed OAuth redirect URIs.
    #[serde(default)]
    #[schema(max_items = 10)]
    pub redirect_uris: Vec<String>,
}

/// An API key.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ApiKeyBody {
    /// The key's id, which is also the OAuth `client_id`.
    pub key_id: ApiKeyId,
    pub name: String,
    pub scopes: Vec<String>,
    pub showtime_ids: Vec<ShowtimeId>,
    pub redirect_uris: Vec<String>,
    pub expires_at: Time,
    /// When the key was last used, accurate to ten minutes.
    pub last_used_at: Option<Time>,
    /// The secret key, returned only on creation. Use it as a bearer token or as the OAuth `client_secret`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub key: Option<Token>,
}

/// An organisation's API keys.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ApiKeyList {
    pub items: Vec<ApiKeyBody>,
}

/// The body of `POST /buyers`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct VouchInput {
    /// The buyer's id in your shop, 1 to 255 bytes. Not stored.
    pub subject: String,
    /// The showtime that the returned `url` leads to.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub showtime_id: Option<ShowtimeId>,
}

/// A buyer authenticated by an external shop.
#[derive(Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct VouchedBody {
    /// The buyer's user id, which is always the same for a given `subject`.
    pub user_id: UserId,
    pub access_token: Token,
    pub expires_in: u64,
    /// A link that signs a browser in as this buyer. Valid for ten minutes.
    pub url: String,
}

/// An entry of the audit log.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = DeedBody)]
pub struct AuditEntryBody {
    pub at: Time,
    /// `member`, `key`, or `operator` for a token or link from `vestibule ctl`.
    pub actor_type: String,
    pub actor_id: Option<String>,
    pub actor_name: Option<String>,
    /// The action, such as `refund`, `block`, `prices`, `role` or `add-key`.
    pub action: String,
    /// The ids of the affected resources.
    pub subjects: Vec<String>,
    /// Names, amounts and changed settings. A setting is `field|before|after|label`, and an empty value is not set.
    pub detail: Vec<String>,
    /// `false` if the action started but its outcome is unknown.
    pub done: bool,
}

/// A page of the audit log, the newest first.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = DeedList)]
pub struct AuditEntryList {
    pub items: Vec<AuditEntryBody>,
    pub next_cursor: Option<String>,
}

/// The body of `POST /retention`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct RetentionInput {
    /// The retention period, in months after the showtime. If omitted, personal data is kept indefinitely.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 120)]
    pub months: Option<u16>,
}

/// The retention period for names and email addresses in past orders.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct RetentionBody {
    /// The retention period, in months after the showtime. Unpaid orders are anonymised after four weeks.
    pub months: Option<u16>,
}

/// The body of `PATCH /showtimes/{showtime}/entry`. Omitted fields are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct EntryInput {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub admits: Option<AdmitsName>,
    /// The identity provider's name in the gateway configuration, for the `provider` entry rule.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub provider: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proof_of_work: Option<bool>,
}

/// The entry rules of a sale.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct EntryBody {
    #[schema(value_type = AdmitsName)]
    pub admits: String,
    pub provider: Option<String>,
    pub proof_of_work: bool,
}

/// The body of `POST /showtimes/{showtime}/invitation-codes`. One request can add at most 10,000 codes.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct CodesInput {
    /// The number of codes to generate.
    #[serde(default)]
    pub count: u32,
    /// Custom codes of at least 8 letters or digits. Case, spaces and dashes are ignored.
    #[schema(max_items = 10_000)]
    #[serde(default)]
    pub codes: Vec<String>,
}

/// The body of `POST /showtimes/{showtime}/entry`.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct PassInput {
    /// An invitation code.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub code: Option<String>,
    /// The solved challenge in base64, as produced by ALTCHA's widget and libraries.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub altcha: Option<String>,
}

/// The body of `POST /admin/organisations`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct OrganisationInput {
    pub name: String,
}

/// A partial update of an organisation. Omitted fields are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct OrganisationPatch {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Closing removes the organisation's members and API keys. Past orders are kept.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub closed: Option<bool>,
}

/// An organisation.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OrganisationBody {
    pub organisation_id: OrganisationId,
    pub name: String,
    pub members: u64,
    pub closed: bool,
}

/// All organisations, the oldest first.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OrganisationList {
    pub items: Vec<OrganisationBody>,
    /// Present if the request has `limit`, and `null` on the last page.
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(ignore)]
    pub next_cursor: Option<Option<String>>,
}

/// The role of a member.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum RoleName {
    Door,
    Staff,
    Finance,
    Organizer,
    Admin,
}

/// The buyers who may enter a sale: anybody, accounts with a confirmed email address, holders of an invitation code,
/// accounts of one identity provider, or buyers authenticated by the organisation's shop.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum AdmitsName {
    Anybody,
    Confirmed,
    Invited,
    Provider,
    Shop,
}

redacted_debug!(VouchedBody, CodesInput, PassInput);
