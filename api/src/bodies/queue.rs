//! Queue tickets, admissions and the organiser's message.

use super::queue_status::SupplyBody;
use crate::ids::{ShowtimeId, TicketId};
use crate::time::Time;
use crate::token::Token;
use crate::words::{Chance, TicketState};
use serde::{Deserialize, Serialize, Serializer};
use utoipa::ToSchema;

/// A queue ticket.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct TicketBody {
    pub ticket_id: TicketId,
    pub showtime_id: ShowtimeId,
    /// Tickets are numbered in the order of joining.
    pub number: u64,
    /// What the buyer quotes to support, such as `B-8F3K2-7Q`. It grants nothing. Present in a tour.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub reference: Option<String>,
    pub state: TicketState,
    /// The queue position, starting at 1. `null` before the queue opens.
    pub place: Option<u64>,
    /// The number of positions ahead of this ticket. `null` before the queue opens.
    pub ahead: Option<u64>,
    /// The estimated time until the ticket is called, which starts the buyer's turn. `null` if `chance` is `veryUnlikely`.
    pub eta_seconds: Option<u64>,
    /// Whether tickets will be left at the buyer's turn. Present while they wait in a queue that sells seats.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub chance: Option<Chance>,
    /// What the queue has left to sell. Present with `chance`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub supply: Option<SupplyBody>,
    /// The deadline for claiming the ticket, once it is called.
    pub claim_by: Option<Time>,
    /// The deadline for choosing seats, once the ticket is claimed.
    pub session_expires_at: Option<Time>,
    /// How long to wait before polling again.
    // The client's example promises this Rust type. The server always sends a whole number.
    #[serde(serialize_with = "whole_seconds")]
    #[schema(value_type = u64, required = true)]
    pub poll_after_seconds: Option<f64>,
    /// A token scoped to this ticket. Returned on joining.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub ticket_token: Option<Token>,
}

fn whole_seconds<S: Serializer>(seconds: &Option<f64>, serializer: S) -> Result<S::Ok, S::Error> {
    seconds.map(|seconds| seconds.ceil() as u64).serialize(serializer)
}

/// The response to a claim or a session extension.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct AdmissionGrant {
    /// The token to send as `Authorization: Bearer` when holding seats for this showtime.
    pub admission_token: Token,
    /// When the time to choose seats ends.
    pub expires_at: Time,
}

/// An expiring link for continuing on another device.
#[derive(Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct LinkBody {
    pub url: String,
    /// The link works at least until then. An order's link also ends when it is replaced.
    pub expires_at: Time,
}

/// The body of `POST /showtimes/{id}/queue/message`; `null` clears the message.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct MessageInput {
    /// `null` clears the message.
    #[serde(deserialize_with = "Option::deserialize")]
    #[schema(required, max_length = 500)]
    pub text: Option<String>,
}

redacted_debug!(LinkBody);
