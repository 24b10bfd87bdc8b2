//! The members, keys, log and privacy of a house; who may take part in its sales; organisations.

use crate::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

#[doc(hidden)]
pub use crate::compat::bodies_teams::*;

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

/// Somebody who works for a house.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct MemberBody {
    pub member_id: String,
    pub name: String,
    pub email: String,
    pub role: &'static str,
    pub since: Time,
}

/// An invitation that is open.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct InvitationBody {
    pub invitation_id: String,
    pub email: String,
    pub role: &'static str,
    pub expires_at: Time,
}

/// Who works for a house, and who is invited to.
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
    /// Of `shows`, `door`, `orders`, `money`, `reports`, `sales`, `post`, `audit`, `privacy`, `buyers` and `openid`.
    pub scopes: Vec<String>,
    /// Within a year.
    pub expires_at: Time,
    /// If there are any, it opens only calls whose path names one of them, or one of their orders.
    #[serde(default)]
    pub showtime_ids: Vec<String>,
    /// For the scope `openid`.
    #[serde(default)]
    pub redirect_uris: Vec<String>,
}

/// The key of a program.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ApiKeyBody {
    /// Also its `client_id`.
    pub key_id: String,
    pub name: String,
    pub scopes: Vec<&'static str>,
    pub showtime_ids: Vec<String>,
    pub redirect_uris: Vec<String>,
    pub expires_at: Time,
    /// To ten minutes.
    pub last_used_at: Option<Time>,
    /// Only in the answer that makes it. It is a bearer token, and also the `client_secret`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub key: Option<String>,
}

/// The keys of a house.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ApiKeyList {
    pub items: Vec<ApiKeyBody>,
}

/// The body of `POST /buyers`.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct VouchInput {
    /// What your shop knows the buyer by, 1 to 255 bytes. It is not stored.
    pub subject: String,
    /// Where `url` leads.
    pub showtime_id: Option<String>,
}

/// A buyer for whom a shop vouches.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct VouchedBody {
    /// The same for the same subject.
    pub user_id: String,
    pub access_token: String,
    pub expires_in: u64,
    /// For ten minutes, a browser that opens it can go on as this buyer.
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
    /// Such as `refund`, `block`, `prices`, `role` or `add-key`.
    pub action: String,
    /// The ids of what it was done to.
    pub subjects: Vec<String>,
    pub detail: Vec<String>,
    /// `false` if it was begun, and its outcome is not known.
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
    /// Without it, they stay.
    #[schema(minimum = 1, maximum = 120)]
    pub months: Option<u16>,
}

/// When names and addresses leave past orders.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct RetentionBody {
    /// So many months after the show; and after four weeks where nobody has paid.
    pub months: Option<u16>,
}

/// What an erasure has done.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ErasedBody {
    pub orders: u64,
    /// If not, the rest follows by itself: once its money has moved, or its group answers.
    pub complete: bool,
}

/// The body of `PATCH /showtimes/{showtime}/entry`. What is left out stays as it is.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct EntryInput {
    pub admits: Option<AdmitsName>,
    /// Its name in the settings of the gateways, for `provider`.
    pub provider: Option<String>,
    pub proof_of_work: Option<bool>,
}

/// Who may take part in a sale.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct EntryBody {
    pub admits: AdmitsName,
    pub provider: Option<String>,
    pub proof_of_work: bool,
}

/// The body of `POST /showtimes/{showtime}/invitation-codes`. At most 10,000 in all.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct CodesInput {
    /// So many are made.
    #[serde(default)]
    pub count: u32,
    /// Your own, of 8 letters or digits or more. Case, spaces and dashes do not count.
    #[serde(default)]
    pub codes: Vec<String>,
}

/// The invitation codes of a sale.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct CodesBody {
    /// Those that this call has made. They cannot be shown again.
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
    /// The challenge with its solution, in base 64, as ALTCHA's widget and libraries make it.
    pub altcha: Option<String>,
}

/// The body of `POST /admin/organisations`.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct OrganisationInput {
    pub name: String,
}

/// What is left out stays as it is.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct OrganisationPatch {
    pub name: Option<String>,
    /// Closing removes its members and keys. Its past orders stay.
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

/// Who may take part: anybody, accounts with a confirmed address, those with an invitation code, accounts that sign in at one
/// provider, or those for whom the shop of the house vouches.
#[derive(Debug, Clone, Copy, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum AdmitsName {
    Anybody,
    Confirmed,
    Invited,
    Provider,
    Shop,
}
