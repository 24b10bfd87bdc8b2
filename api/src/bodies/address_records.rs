//! The personal data that is stored under an email address apart from its orders.

use super::accounts::{MembershipBody, OwnOrderBody, SessionBody, UserBody};
use super::receipts::BillingAddressBody;
use super::shop_orders::OwnShopOrderBody;
use super::waitlist::WaitlistEntryBody;
use crate::time::Time;
use serde::Serialize;
use utoipa::ToSchema;
use vestibule_engine::{PassTransferState, ReceivedTransfer};

/// The waitlist entries of an email address, and the tickets that were sent to it.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct AddressRecordsBody {
    pub waitlist_entries: Vec<WaitlistEntryBody>,
    pub received_transfers: Vec<ReceivedTransferBody>,
}

/// A ticket that was sent to an email address.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ReceivedTransferBody {
    pub showtime_id: String,
    /// The order that the ticket belongs to.
    pub order_id: String,
    pub email: String,
    /// `pending`, `accepted` or `canceled`.
    pub state: &'static str,
    pub sent_at: Time,
}

impl From<&ReceivedTransfer> for ReceivedTransferBody {
    fn from(received: &ReceivedTransfer) -> Self {
        Self {
            showtime_id: received.showtime.to_string(),
            order_id: received.order.to_string(),
            email: received.transfer.email.clone(),
            state: match received.transfer.state {
                PassTransferState::Pending => "pending",
                PassTransferState::Accepted => "accepted",
                PassTransferState::Cancelled => "canceled",
            },
            sent_at: Time(received.transfer.sent_at),
        }
    }
}

/// A personal data export: everything stored about a user, except the hashes of passwords and codes.
// The released `ExportBody` cannot gain fields, so this type takes its place in the OpenAPI document.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = ExportBody)]
pub struct AccountExportBody {
    pub user: UserBody,
    pub sessions: Vec<SessionBody>,
    pub memberships: Vec<MembershipBody>,
    #[schema(value_type = Vec<OwnOrderBody>)]
    pub orders: Vec<OwnShopOrderBody>,
    /// The showtimes for which the user is queuing or holds seats.
    pub queues: Vec<String>,
    /// The waitlist entries with the user's confirmed email address.
    pub waitlist_entries: Vec<WaitlistEntryBody>,
    /// The tickets that were sent to the user's confirmed email address.
    pub received_transfers: Vec<ReceivedTransferBody>,
    /// The addresses on the invoices of the orders.
    pub billing_addresses: Vec<BillingAddressBody>,
}

impl AccountExportBody {
    pub fn new(
        user: UserBody,
        sessions: Vec<SessionBody>,
        memberships: Vec<MembershipBody>,
        orders: Vec<OwnShopOrderBody>,
        queues: Vec<String>,
        records: AddressRecordsBody,
    ) -> Self {
        let AddressRecordsBody { waitlist_entries, received_transfers } = records;
        Self {
            user,
            sessions,
            memberships,
            orders,
            queues,
            waitlist_entries,
            received_transfers,
            billing_addresses: Vec::new(),
        }
    }
}

/// The result of a personal data erasure.
// The released `ErasedBody` cannot gain fields, so this type takes its place in the OpenAPI document.
#[derive(Debug, Serialize, ToSchema)]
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
#[derive(Debug, Serialize, ToSchema)]
pub struct KeptDataBody {
    /// `accounting`, `staffText`, `account`, `suppression`, `deliveryLogs` or `copies`.
    pub kind: &'static str,
    /// Why the data is kept, and for how long.
    pub reason: &'static str,
}

const KEPT: [(&str, &str); 6] = [
    (
        "accounting",
        "Seats, amounts and the payment provider's references are needed for your books. The name and address on an \
         invoice are kept for eleven years.",
    ),
    ("staffText", "Seat blocks, channel names, messages and the audit log are not linked to a buyer's address."),
    ("account", "Only its owner can close a buyer's account."),
    ("suppression", "A hash of an address that bounced or unsubscribed prevents further emails to it."),
    (
        "deliveryLogs",
        "Recent events, replies and delivery logs are needed for retries until newer ones replace them. They can contain \
         an address or the reason for a refund.",
    ),
    ("copies", "Backups, sent emails, delivered events and downloaded files are outside the cluster."),
];

impl ErasureBody {
    pub fn new(orders: u64, complete: bool, related_addresses: Vec<String>) -> Self {
        Self {
            orders,
            complete,
            related_addresses,
            kept: KEPT.map(|(kind, reason)| KeptDataBody { kind, reason }).into(),
        }
    }
}

/// Everything that an organisation stores under an email address, for an access request.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PersonExportBody {
    email: String,
    /// For human readers: each order's number, event and date.
    summary: Vec<String>,
    #[schema(value_type = Vec<super::orders::OrderBody>)]
    orders: Vec<super::shop_orders::ShopOrderBody>,
    billing_addresses: Vec<BillingAddressBody>,
    marketing_consents: Vec<ConsentBody>,
    records: AddressRecordsBody,
}

impl PersonExportBody {
    pub fn new(
        email: String,
        summary: Vec<String>,
        orders: Vec<super::shop_orders::ShopOrderBody>,
        billing_addresses: Vec<BillingAddressBody>,
        marketing_consents: Vec<ConsentBody>,
        records: AddressRecordsBody,
    ) -> Self {
        Self { email, orders, summary, billing_addresses, marketing_consents, records }
    }
}

/// A marketing consent that was given with an order.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ConsentBody {
    order_id: String,
    given_at: Time,
    text: String,
}

impl ConsentBody {
    pub fn of(account: vestibule_engine::OrderAccount) -> Option<Self> {
        account.consent.map(|(at, text)| Self { order_id: account.order.to_string(), given_at: Time(at), text })
    }
}
