//! The personal data that is stored under an email address apart from its orders.

use super::accounts::ExportBody;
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
#[derive(Serialize, ToSchema)]
#[non_exhaustive]
pub struct AccountExportBody {
    #[serde(flatten)]
    pub account: ExportBody,
    #[serde(flatten)]
    pub records: AddressRecordsBody,
}

impl AccountExportBody {
    pub fn new(account: ExportBody, records: AddressRecordsBody) -> Self {
        Self { account, records }
    }
}
