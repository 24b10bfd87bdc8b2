//! The personal data that is stored under an email address apart from its orders.

use super::accounts::{MembershipBody, OwnOrderBody, SessionBody, UserBody};
use super::shop_orders::OwnShopOrderBody;
use super::waitlist::WaitlistEntryBody;
use crate::time::Time;
use serde::Serialize;
use utoipa::ToSchema;
use vestibule_engine::{PassTransferState, ReceivedTransfer};

/// The waitlist entries of an email address, and the tickets that were sent to it.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct AddressRecordsBody {
    pub waitlist_entries: Vec<WaitlistEntryBody>,
    pub received_transfers: Vec<ReceivedTransferBody>,
}

impl AddressRecordsBody {
    pub fn new(waitlist_entries: Vec<WaitlistEntryBody>, received_transfers: Vec<ReceivedTransferBody>) -> Self {
        Self { waitlist_entries, received_transfers }
    }
}

/// A ticket that was sent to an email address.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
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
#[non_exhaustive]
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
        Self { user, sessions, memberships, orders, queues, waitlist_entries, received_transfers }
    }
}
