//! Accounts and their sessions. Bodies with secrets cannot be printed.

use crate::bodies::orders::OrderBody;
use crate::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The body of `POST /auth/register`.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct RegisterInput {
    pub email: String,
    /// 15 to 1,000 characters of any kind.
    pub password: String,
    pub name: String,
}

/// The body of `POST /auth/login`.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct LoginInput {
    pub email: String,
    pub password: String,
    /// That of the authenticator app, or a recovery code.
    pub code: Option<String>,
    /// The house for which the access token is to act. That needs a second factor.
    pub organisation_id: Option<String>,
}

/// The body of `POST /auth/link`.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct LinkInput {
    /// The last part of the link.
    pub token: String,
    /// That of the authenticator app, or a recovery code.
    pub code: Option<String>,
}

/// The body of `POST /auth/refresh`.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct RefreshInput {
    pub refresh_token: String,
    /// The house for which the access token is to act.
    pub organisation_id: Option<String>,
}

/// The body of `POST /auth/logout`.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct LogoutInput {
    pub refresh_token: String,
}

/// The body of `POST /auth/mail`.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct MailInput {
    pub email: String,
    pub purpose: MailPurpose,
}

/// The body of `POST /auth/confirm`.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ConfirmInput {
    /// The last part of the link.
    pub token: String,
    /// Needed unless the call has an access token of the account.
    pub password: Option<String>,
}

/// The body of `POST /auth/reset`.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ResetInput {
    /// The last part of the link.
    pub token: String,
    pub password: String,
}

/// A token that was mailed.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct TokenInput {
    /// The last part of the link.
    pub token: String,
}

/// An e-mail address.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct AddressInput {
    pub email: String,
}

/// A new password.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct PasswordInput {
    pub password: String,
}

/// The body of `POST /account/proof`.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct ProofInput {
    /// A code if the account has a second factor, and else its password.
    pub secret: String,
}

/// The body of `POST /account/authenticator`.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct AuthenticatorInput {
    /// 20 random bytes in base 32.
    pub secret: String,
    /// The code that they give now, by RFC 6238 with SHA-1, six digits and 30 seconds.
    pub code: String,
}

/// What is left out stays as it is.
#[derive(Deserialize, ToSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct AccountPatch {
    pub name: Option<String>,
    /// `en` or `de`.
    pub language: Option<String>,
    pub reminders: Option<bool>,
    pub messages: Option<bool>,
}

/// A session that has begun, or goes on.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct SignedInBody {
    pub user: UserBody,
    pub access_token: String,
    /// It works once, and 30 days after the sign-in at most.
    pub refresh_token: String,
    /// That of the access token, in seconds.
    pub expires_in: u64,
}

/// An account.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct UserBody {
    pub user_id: String,
    pub email: Option<String>,
    pub email_confirmed: bool,
    /// The address that waits to be confirmed instead.
    pub new_email: Option<String>,
    pub name: String,
    pub language: String,
    /// Whether a mail reminds of a show on the day before.
    pub reminders: bool,
    /// Whether the messages of organisers are mailed.
    pub messages: bool,
    pub has_password: bool,
    pub has_authenticator: bool,
    pub passkeys: Vec<PasskeyBody>,
    /// The services at which it can sign in.
    pub providers: Vec<String>,
    pub created_at: Time,
}

/// A passkey. They are made on the page of the account.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PasskeyBody {
    pub device: String,
    pub added_at: Time,
}

/// A sign-in.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct SessionBody {
    pub session_id: String,
    pub device: String,
    /// Whether it is that of this call.
    pub current: bool,
    pub two_factors: bool,
    pub began_at: Time,
    /// Its last sign-in or refresh.
    pub used_at: Time,
}

/// The sessions of an account, the oldest first.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct SessionList {
    pub items: Vec<SessionBody>,
}

/// A house for which somebody works.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct MembershipBody {
    pub organisation_id: String,
    pub name: String,
    pub role: &'static str,
}

/// The houses for which somebody works.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct MembershipList {
    pub items: Vec<MembershipBody>,
}

/// Codes that work once each, in place of a second factor.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct RecoveryBody {
    /// Empty if the account has some already.
    pub recovery_codes: Vec<String>,
}

/// An order of an account.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OwnOrderBody {
    pub order: OrderBody,
    /// Set if the order only has the account's address: the access token does not open it, and this link does.
    pub tickets_url: Option<String>,
}

/// The orders of an account, the newest first.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OwnOrderList {
    pub items: Vec<OwnOrderBody>,
    /// `false` while a part of the cluster does not answer.
    pub complete: bool,
}

/// All that is stored about a person. Of passwords and codes only hashes are stored, which are left out.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ExportBody {
    pub user: UserBody,
    pub sessions: Vec<SessionBody>,
    pub memberships: Vec<MembershipBody>,
    pub orders: Vec<OwnOrderBody>,
    /// The showtimes in which they wait or hold seats.
    pub queues: Vec<String>,
}

/// What a mailed link is to do.
#[derive(Debug, Clone, Copy, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub enum MailPurpose {
    SignIn,
    Reset,
}
