//! Organisations, with their members, API keys, audit log, data retention and sale entry rules.

use crate::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use vestibule_engine::{Gate, SaleAudience};

/// The body of `POST /invitations`.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct InvitationInput {
    pub email: String,
    pub role: RoleName,
}

/// The body of `PATCH /members/{member}`.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct MemberPatch {
    pub role: RoleName,
}

/// A member of an organisation.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct MemberBody {
    pub member_id: String,
    pub name: String,
    pub email: String,
    pub role: &'static str,
    pub since: Time,
}

/// A pending invitation.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct InvitationBody {
    pub invitation_id: String,
    pub email: String,
    pub role: &'static str,
    pub expires_at: Time,
}

/// An organisation's members and pending invitations.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct TeamBody {
    pub items: Vec<MemberBody>,
    pub invitations: Vec<InvitationBody>,
}

/// The body of `POST /api-keys`.
#[derive(Deserialize, ToSchema)]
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
    pub showtime_ids: Vec<String>,
    /// The allowed `returnUrl`s of payments and, for a key with the `openid` scope, the allowed OAuth redirect URIs.
    #[serde(default)]
    #[schema(max_items = 10)]
    pub redirect_uris: Vec<String>,
}

/// An API key.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ApiKeyBody {
    /// The key's id, which is also the OAuth `client_id`.
    pub key_id: String,
    pub name: String,
    pub scopes: Vec<&'static str>,
    pub showtime_ids: Vec<String>,
    pub redirect_uris: Vec<String>,
    pub expires_at: Time,
    /// When the key was last used, accurate to ten minutes.
    pub last_used_at: Option<Time>,
    /// The secret key, returned only on creation. Use it as a bearer token or as the OAuth `client_secret`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub key: Option<String>,
}

/// An organisation's API keys.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ApiKeyList {
    pub items: Vec<ApiKeyBody>,
}

/// The body of `POST /buyers`.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct VouchInput {
    /// The buyer's id in your shop, 1 to 255 bytes. Not stored.
    pub subject: String,
    /// The showtime that the returned `url` leads to.
    pub showtime_id: Option<String>,
}

/// A buyer authenticated by an external shop.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct VouchedBody {
    /// The buyer's user id, which is always the same for a given `subject`.
    pub user_id: String,
    pub access_token: String,
    pub expires_in: u64,
    /// A link that signs a browser in as this buyer. Valid for ten minutes.
    pub url: String,
}

/// An entry of the audit log.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = DeedBody)]
pub struct AuditEntryBody {
    pub at: Time,
    /// `member`, `key`, or `operator` for a token or link from `vestibule ctl`.
    pub actor_type: &'static str,
    pub actor_id: Option<String>,
    pub actor_name: Option<String>,
    /// The action, such as `refund`, `block`, `prices`, `role` or `add-key`.
    pub action: String,
    /// The ids of the affected resources.
    pub subjects: Vec<String>,
    pub detail: Vec<String>,
    /// `false` if the action started but its outcome is unknown.
    pub done: bool,
}

/// A page of the audit log, the newest first.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = DeedList)]
pub struct AuditEntryList {
    pub items: Vec<AuditEntryBody>,
    pub next_cursor: Option<String>,
}

/// The body of `POST /retention`.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct RetentionInput {
    /// The retention period, in months after the showtime. If omitted, personal data is kept indefinitely.
    #[schema(minimum = 1, maximum = 120)]
    pub months: Option<u16>,
}

/// The retention period for names and email addresses in past orders.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct RetentionBody {
    /// The retention period, in months after the showtime. Unpaid orders are anonymised after four weeks.
    pub months: Option<u16>,
}

/// The result of a personal data erasure.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ErasedBody {
    /// The number of orders, waitlist entries and ticket transfers from which the address was erased.
    pub orders: u64,
    /// Whether the erasure has finished. If not, the remaining orders are erased automatically once their transactions
    /// complete or their Raft group is reachable.
    pub complete: bool,
}

/// The body of `PATCH /showtimes/{showtime}/entry`. Omitted fields are unchanged.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct EntryInput {
    pub admits: Option<AdmitsName>,
    /// The identity provider's name in the gateway configuration, for the `provider` entry rule.
    pub provider: Option<String>,
    pub proof_of_work: Option<bool>,
}

/// The entry rules of a sale.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct EntryBody {
    pub admits: AdmitsName,
    pub provider: Option<String>,
    pub proof_of_work: bool,
}

/// The body of `POST /showtimes/{showtime}/invitation-codes`. One request can add at most 10,000 codes.
#[derive(Deserialize, ToSchema)]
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

/// The invitation codes of a sale.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct CodesBody {
    /// The codes generated by this request. They cannot be retrieved again.
    pub codes: Vec<String>,
    pub total: u64,
    pub used: u64,
}

/// The body of `POST /showtimes/{showtime}/entry`.
#[derive(Default, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct PassInput {
    /// An invitation code.
    pub code: Option<String>,
    /// The solved challenge in base64, as produced by ALTCHA's widget and libraries.
    pub altcha: Option<String>,
}

/// The body of `POST /admin/organisations`.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct OrganisationInput {
    pub name: String,
}

/// A partial update of an organisation. Omitted fields are unchanged.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct OrganisationPatch {
    pub name: Option<String>,
    /// Closing removes the organisation's members and API keys. Past orders are kept.
    pub closed: Option<bool>,
}

/// An organisation.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OrganisationBody {
    pub organisation_id: String,
    pub name: String,
    pub members: u64,
    pub closed: bool,
}

/// All organisations, the oldest first.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OrganisationList {
    pub items: Vec<OrganisationBody>,
}

/// The role of a member.
#[derive(Debug, Clone, Copy, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum RoleName {
    Door,
    Staff,
    Finance,
    Organizer,
    Admin,
}

impl From<RoleName> for vestibule_engine::MemberRole {
    fn from(role: RoleName) -> Self {
        Self::ALL[role as usize]
    }
}

/// The buyers who may enter a sale: anybody, accounts with a confirmed email address, holders of an invitation code,
/// accounts of one identity provider, or buyers authenticated by the organisation's shop.
#[derive(Debug, Clone, Copy, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum AdmitsName {
    Anybody,
    Confirmed,
    Invited,
    Provider,
    Shop,
}

impl From<Gate> for EntryBody {
    fn from(Gate { admits, needs_work }: Gate) -> Self {
        let (admits, provider) = match admits {
            SaleAudience::Anybody => (AdmitsName::Anybody, None),
            SaleAudience::Confirmed => (AdmitsName::Confirmed, None),
            SaleAudience::Invited => (AdmitsName::Invited, None),
            SaleAudience::Provider(name) => (AdmitsName::Provider, Some(name)),
            SaleAudience::Shop => (AdmitsName::Shop, None),
        };
        Self { admits, provider, proof_of_work: needs_work }
    }
}
