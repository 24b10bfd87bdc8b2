//! The personal data that is stored under an email address apart from its orders.

use super::accounts::{MembershipBody, OwnOrderBody, SessionBody, UserBody};
use super::orders::OrderBody;
use super::receipts::BillingAddressBody;
use super::waitlist::WaitlistEntryBody;
use crate::ids::{OrderId, ShowtimeId};
use crate::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The waitlist entries of an email address, and the tickets that were sent to it.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct AddressRecordsBody {
    pub waitlist_entries: Vec<WaitlistEntryBody>,
    pub received_transfers: Vec<ReceivedTransferBody>,
}

/// A ticket that was sent to an email address.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ReceivedTransferBody {
    pub showtime_id: ShowtimeId,
    /// The order that the ticket belongs to.
    pub order_id: OrderId,
    pub email: String,
    /// `pending`, `accepted` or `canceled`.
    pub state: String,
    pub sent_at: Time,
}

/// A personal data export: everything stored about a user, except the hashes of passwords and codes.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = ExportBody)]
pub struct AccountExportBody {
    pub user: UserBody,
    pub sessions: Vec<SessionBody>,
    pub memberships: Vec<MembershipBody>,
    pub orders: Vec<OwnOrderBody>,
    /// The showtimes for which the user is queuing or holds seats.
    pub queues: Vec<ShowtimeId>,
    /// The waitlist entries with the user's confirmed email address.
    pub waitlist_entries: Vec<WaitlistEntryBody>,
    /// The tickets that were sent to the user's confirmed email address.
    pub received_transfers: Vec<ReceivedTransferBody>,
    /// The addresses on the invoices of the orders.
    pub billing_addresses: Vec<BillingAddressBody>,
}

/// The result of a personal data erasure.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = ErasedBody)]
pub struct ErasureBody {
    /// The number of orders, waitlist entries, queue contacts and ticket transfers from which the address was erased.
    pub orders: u64,
    /// Whether everything apart from `kept` is erased. If not, the remaining orders are erased automatically once their
    /// transactions complete or their Raft group is reachable.
    pub complete: bool,
    /// Addresses of your orders that differ only by a subaddress, such as `ann+tickets@` for `ann@`. They are not
    /// erased, because some providers assign them to other people.
    pub related_addresses: Vec<String>,
    /// The kinds of data that no erasure removes.
    pub kept: Vec<KeptDataBody>,
}

/// A kind of data that an erasure keeps.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct KeptDataBody {
    /// `accounting`, `staffText`, `account`, `suppression`, `deliveryLogs` or `copies`.
    pub kind: String,
    /// Why the data is kept, and for how long.
    pub reason: String,
}

/// Everything that an organisation stores under an email address, for an access request.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PersonExportBody {
    pub email: String,
    /// For human readers: each order's number, event and date.
    pub summary: Vec<String>,
    pub orders: Vec<OrderBody>,
    pub billing_addresses: Vec<BillingAddressBody>,
    pub marketing_consents: Vec<ConsentBody>,
    pub records: AddressRecordsBody,
}

/// A marketing consent that was given with an order.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ConsentBody {
    pub order_id: OrderId,
    pub given_at: Time,
    pub text: String,
}
