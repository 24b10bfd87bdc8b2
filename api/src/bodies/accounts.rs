//! Accounts and sessions. The `Debug` output of a body omits its secrets.

use crate::bodies::orders::OrderBody;
use crate::ids::{OrganisationId, SessionId, UserId};
use crate::serde_helpers::clearable;
use crate::time::Time;
use crate::token::Token;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The body of `POST /auth/register`.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct RegisterInput {
    pub email: String,
    /// 15 to 1,000 characters of any kind.
    pub password: String,
    pub name: String,
}

/// The body of `POST /auth/login`.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct LoginInput {
    pub email: String,
    pub password: String,
    /// A TOTP code or a recovery code.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub code: Option<String>,
    /// The organisation to scope the access token to. Requires a second factor.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub organisation_id: Option<OrganisationId>,
}

/// The body of `POST /auth/link`.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct LinkInput {
    /// The token at the end of the emailed link.
    pub token: String,
    /// A TOTP code or a recovery code.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub code: Option<String>,
}

/// The body of `POST /auth/refresh`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct RefreshInput {
    pub refresh_token: Token,
    /// The organisation to scope the access token to.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub organisation_id: Option<OrganisationId>,
}

/// The body of `POST /auth/logout`.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct LogoutInput {
    pub refresh_token: Token,
}

/// The body of `POST /auth/mail`.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct MailInput {
    pub email: String,
    pub purpose: MailPurpose,
}

/// The body of `POST /auth/confirm`.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ConfirmInput {
    /// The token at the end of the emailed link.
    pub token: String,
    /// Required unless the request has an access token for the account.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub password: Option<String>,
}

/// The body of `POST /auth/reset`.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ResetInput {
    /// The token at the end of the emailed link.
    pub token: String,
    pub password: String,
}

/// A token received by email.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct TokenInput {
    /// The token at the end of the emailed link.
    pub token: String,
}

/// An email address.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct AddressInput {
    pub email: String,
}

/// A new password.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct PasswordInput {
    pub password: String,
}

/// The body of `POST /account/proof`.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ProofInput {
    /// A second-factor code, or the password if the account has no second factor.
    pub secret: String,
}

/// The body of `POST /account/authenticator`.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct AuthenticatorInput {
    /// The TOTP secret: 20 random bytes in base 32.
    pub secret: String,
    /// The current TOTP code for the secret (RFC 6238 with SHA-1, six digits and 30 seconds).
    pub code: String,
}

/// A partial update of an account. Omitted fields are unchanged.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct AccountPatch {
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// `en` or `de`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reminders: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub messages: Option<bool>,
}

/// A new or refreshed session.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct SignedInBody {
    pub user: UserBody,
    pub access_token: Token,
    /// A single-use refresh token, which expires at most 30 days after sign-in.
    pub refresh_token: Token,
    /// The lifetime of the access token, in seconds.
    pub expires_in: u64,
}

/// An account.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct UserBody {
    pub user_id: UserId,
    pub email: Option<String>,
    pub email_confirmed: bool,
    /// A new email address that is awaiting confirmation.
    pub new_email: Option<String>,
    pub name: String,
    pub language: String,
    /// Whether to email a reminder on the day before a showtime.
    pub reminders: bool,
    /// Whether to email announcements from organisers.
    pub messages: bool,
    pub has_password: bool,
    pub has_authenticator: bool,
    pub passkeys: Vec<PasskeyBody>,
    /// The identity providers linked to the account.
    pub providers: Vec<String>,
    pub created_at: Time,
}

/// A passkey. Passkeys are created on the account page.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PasskeyBody {
    pub device: String,
    pub added_at: Time,
}

/// A signed-in session.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct SessionBody {
    pub session_id: SessionId,
    pub device: String,
    /// Whether this session made the request.
    pub current: bool,
    pub two_factors: bool,
    pub began_at: Time,
    /// The time of the last sign-in or refresh.
    pub used_at: Time,
}

/// The sessions of an account, the oldest first.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct SessionList {
    pub items: Vec<SessionBody>,
}

/// A user's membership of an organisation.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct MembershipBody {
    pub organisation_id: OrganisationId,
    pub name: String,
    pub role: String,
}

/// The organisations that a user belongs to.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct MembershipList {
    pub items: Vec<MembershipBody>,
}

/// Single-use recovery codes that replace a second factor.
#[derive(Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct RecoveryBody {
    /// The new codes. Empty if the account already has recovery codes.
    pub recovery_codes: Vec<String>,
}

/// An order of an account.
#[derive(Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OwnOrderBody {
    pub order: OrderBody,
    /// A link to the tickets. Set only if the order matches the account by email address alone, because the access
    /// token cannot read such an order.
    pub tickets_url: Option<String>,
}

/// The orders of an account or of a shop's buyer, the newest first.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OwnOrderList {
    pub items: Vec<OwnOrderBody>,
    /// Whether the list is complete. `false` while part of the cluster is unreachable.
    pub complete: bool,
    /// Present if the request has `limit`, and `null` on the last page.
    #[serde(default, deserialize_with = "clearable", skip_serializing_if = "Option::is_none")]
    #[schema(ignore)]
    pub next_cursor: Option<Option<String>>,
}

/// The purpose of an emailed link.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum MailPurpose {
    SignIn,
    Reset,
}

redacted_debug!(
    OwnOrderBody,
    RegisterInput,
    LoginInput,
    LinkInput,
    ConfirmInput,
    ResetInput,
    TokenInput,
    PasswordInput,
    ProofInput,
    AuthenticatorInput,
    RecoveryBody
);
