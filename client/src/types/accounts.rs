//! Accounts, their sessions and their personal data.

use super::{OrderDetails, OrderId, OrganisationId, SessionId, ShowtimeId, Token, UserId, WaitlistEntry};
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

/// A new or refreshed session.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct SignedIn {
    /// The account.
    pub user: Account,
    /// The token for other calls.
    pub access_token: Token,
    /// The single-use token that renews both tokens.
    pub refresh_token: Token,
    /// The lifetime of the access token, in seconds.
    pub expires_in: u64,
}

/// The purpose of an emailed link.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum LinkPurpose {
    /// Signs in without a password.
    SignIn,
    /// Sets a new password.
    Reset,
}

/// An account.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Account {
    /// Its id.
    pub user_id: UserId,
    /// The email address.
    pub email: Option<String>,
    /// Whether the address is confirmed.
    pub email_confirmed: bool,
    /// A new address that awaits confirmation.
    pub new_email: Option<String>,
    /// The user's name.
    pub name: String,
    /// The language of emails, such as `en`.
    pub language: String,
    /// Whether the user gets a reminder on the day before a showtime.
    pub reminders: bool,
    /// Whether the user gets announcements from organisers.
    pub messages: bool,
    /// Whether a password is set.
    pub has_password: bool,
    /// Whether a TOTP authenticator is set up.
    pub has_authenticator: bool,
    /// The passkeys.
    pub passkeys: Vec<Passkey>,
    /// The linked identity providers.
    pub providers: Vec<String>,
    /// When the account was created.
    #[serde(with = "time::serde::rfc3339")]
    pub created_at: OffsetDateTime,
}

/// A passkey of an account.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Passkey {
    /// The device on which it was created.
    pub device: String,
    /// When it was added.
    #[serde(with = "time::serde::rfc3339")]
    pub added_at: OffsetDateTime,
}

/// A partial update of an account. `None` fields are unchanged.
#[derive(Debug, Clone, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct AccountChange {
    /// The user's name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// `en` or `de`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// See [`Account::reminders`].
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reminders: Option<bool>,
    /// See [`Account::messages`].
    #[serde(skip_serializing_if = "Option::is_none")]
    pub messages: Option<bool>,
}

/// A session of an account.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct AccountSession {
    /// Its id.
    pub session_id: SessionId,
    /// The device that signed in.
    pub device: String,
    /// Whether this session made the call.
    pub current: bool,
    /// Whether a second factor was verified.
    pub two_factors: bool,
    /// When it began.
    #[serde(with = "time::serde::rfc3339")]
    pub began_at: OffsetDateTime,
    /// The time of the last sign-in or refresh.
    #[serde(with = "time::serde::rfc3339")]
    pub used_at: OffsetDateTime,
}

/// A user's membership of an organisation.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Membership {
    /// The organisation.
    pub organisation_id: OrganisationId,
    /// The organisation's name.
    pub name: String,
    /// The user's role.
    pub role: String,
}

/// A page of an account's orders, the newest first.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct AccountOrders {
    /// The orders.
    pub items: Vec<AccountOrder>,
    /// `false` while part of the cluster is unreachable.
    pub complete: bool,
    /// The cursor of the next page, if there is one.
    pub next_cursor: Option<String>,
}

/// An order of an account.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct AccountOrder {
    /// The order.
    pub order: OrderDetails,
    /// A link to the tickets, if the order matches the account by email address alone.
    pub tickets_url: Option<String>,
}

/// Everything that is stored about a user.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct AccountExport {
    /// The account.
    pub user: Account,
    /// Its sessions.
    pub sessions: Vec<AccountSession>,
    /// Its memberships.
    pub memberships: Vec<Membership>,
    /// Its orders.
    pub orders: Vec<AccountOrder>,
    /// The showtimes for which the user is queuing or holds seats.
    pub queues: Vec<ShowtimeId>,
    /// The addresses on the invoices of its orders.
    #[serde(default)]
    pub billing_addresses: Vec<super::BillingAddress>,
    /// The records of its confirmed email address.
    #[serde(flatten)]
    pub records: AddressRecords,
}

/// The personal data of an email address, apart from its orders.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct AddressRecords {
    /// Its waitlist entries.
    pub waitlist_entries: Vec<WaitlistEntry>,
    /// The tickets that were sent to it.
    pub received_transfers: Vec<ReceivedTransfer>,
}

/// A ticket that was sent to an email address.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct ReceivedTransfer {
    /// The showtime.
    pub showtime_id: ShowtimeId,
    /// The order that the ticket belongs to.
    pub order_id: OrderId,
    /// The recipient.
    pub email: String,
    /// `pending`, `accepted` or `canceled`.
    pub state: String,
    /// When it was sent.
    #[serde(with = "time::serde::rfc3339")]
    pub sent_at: OffsetDateTime,
}

/// Everything that an organisation stores under an email address.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PersonExport {
    /// The address.
    pub email: String,
    /// For human readers: each order's number, event and date.
    pub summary: Vec<String>,
    /// Its orders.
    pub orders: Vec<super::Order>,
    /// The addresses of their invoices.
    pub billing_addresses: Vec<super::BillingAddress>,
    /// The consents that were given with them.
    pub marketing_consents: Vec<MarketingConsent>,
    /// Its waitlist entries and received tickets.
    pub records: AddressRecords,
}

/// A marketing consent.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct MarketingConsent {
    /// The order with which it was given.
    pub order_id: crate::OrderId,
    /// The time.
    #[serde(with = "time::serde::rfc3339")]
    pub given_at: OffsetDateTime,
    /// The text that the buyer agreed to.
    pub text: String,
}
