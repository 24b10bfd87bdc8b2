//! Conversions for [`bodies::address_records`](crate::bodies::address_records).

use crate::bodies::address_records::{ConsentBody, ErasureBody, KeptDataBody, ReceivedTransferBody};
use crate::time::Time;
use vestibule_engine::{PassTransferState, ReceivedTransfer};

impl From<&ReceivedTransfer> for ReceivedTransferBody {
    fn from(received: &ReceivedTransfer) -> Self {
        Self {
            showtime_id: received.showtime.into(),
            order_id: received.order.into(),
            email: received.transfer.email.clone(),
            state: match received.transfer.state {
                PassTransferState::Pending => "pending",
                PassTransferState::Accepted => "accepted",
                PassTransferState::Cancelled => "canceled",
            }
            .to_owned(),
            sent_at: Time::from(received.transfer.sent_at),
        }
    }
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
            kept: KEPT.map(|(kind, reason)| KeptDataBody { kind: kind.to_owned(), reason: reason.to_owned() }).into(),
        }
    }
}

impl ConsentBody {
    pub fn of(account: vestibule_engine::OrderAccount) -> Option<Self> {
        account.consent.map(|(at, text)| Self { order_id: account.order.into(), given_at: Time::from(at), text })
    }
}
