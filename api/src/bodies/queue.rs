//! Queue tickets and queue status.

use crate::bodies::sale::SaleMethod;
use crate::hex::hex;
use crate::money::MoneyBody;
use crate::pace::{poll_after_secs, refresh_after_secs};
use crate::since::history_name;
use crate::time::Time;
use crate::words::{Hex, QueueStates, TicketStates};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use vestibule_engine::{Method, Millis, QueueState, ShowtimeView, TicketId, TicketView};

/// A queue ticket.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct TicketBody {
    pub ticket_id: String,
    pub showtime_id: String,
    /// Tickets are numbered in the order of joining.
    pub number: u64,
    #[schema(value_type = TicketStates)]
    pub state: &'static str,
    /// The queue position, starting at 1. `null` before the queue opens.
    pub place: Option<u64>,
    /// The number of positions ahead of this ticket. `null` before the queue opens.
    pub ahead: Option<u64>,
    /// The estimated time until the ticket is called, which starts the buyer's turn.
    pub eta_seconds: Option<u64>,
    /// The deadline for claiming the ticket, once it is called.
    pub claim_by: Option<Time>,
    /// The deadline for choosing seats, once the ticket is claimed.
    pub session_expires_at: Option<Time>,
    /// How long to wait before polling again.
    pub poll_after_seconds: u64,
    /// A token scoped to this ticket. Returned on joining.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub ticket_token: Option<String>,
}

impl TicketBody {
    /// `wait` is the time until the queue opens, if known. It is used to compute the polling interval.
    pub fn new(ticket: &TicketView, wait: Option<Millis>, ticket_token: Option<String>) -> Self {
        Self {
            ticket_id: TicketId { showtime: ticket.showtime, number: ticket.number }.to_string(),
            showtime_id: ticket.showtime.to_string(),
            number: ticket.number.0,
            state: ticket.state.as_str(),
            place: ticket.place,
            ahead: ticket.ahead,
            eta_seconds: ticket.eta_secs,
            claim_by: ticket.claim_by.map(Time),
            session_expires_at: ticket.session_expires_at.map(Time),
            poll_after_seconds: poll_after_secs(ticket, wait),
            ticket_token,
        }
    }
}

/// The public status of a queue. Identical for all callers, and on all gateways that have the same data.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = LineStatus)]
pub struct StatusBody<'a> {
    pub showtime_id: String,
    #[schema(value_type = QueueStates)]
    pub state: &'static str,
    #[schema(value_type = SaleMethod)]
    pub method: String,
    /// When buyers can start joining.
    pub prequeue_at: Option<Time>,
    pub opens_at: Option<Time>,
    pub closes_at: Option<Time>,
    /// The number of tickets issued before the opening, which are the entrants of a draw. 0 until the queue opens.
    pub entrants: u64,
    /// All tickets issued, including abandoned ones.
    pub joined: u64,
    /// The last queue position called. Positions are called in order from 1.
    pub cursor: u64,
    /// The number of buyers who have been called or are choosing seats.
    pub active: u64,
    /// Whether the queue is stalled because no seats are available. It resumes from the front when seats are released.
    pub waits_for_seats: bool,
    /// The maximum number of buyers called per minute.
    pub rate_per_minute: u32,
    /// The recently measured number of buyers called per minute.
    pub rate_achieved: u32,
    /// The organiser's message to everyone in the queue.
    pub message: Option<&'a str>,
    pub availability: Vec<AvailabilityBody<'a>>,
    /// SHA-256 of the draw's secret, published before anybody joins.
    #[schema(value_type = Hex)]
    pub commitment: String,
    /// Identifies the event history that `sequence` refers to. Changes when a cluster is restored from a backup.
    #[schema(value_type = Hex)]
    pub history: String,
    /// The last event that this status includes.
    pub sequence: u64,
    pub last_updated: Time,
    /// How long to wait before polling again. Grows with the length of the queue.
    pub refresh_interval_seconds: u64,
}

/// The availability of a price category.
#[derive(Debug, Serialize, ToSchema)]
pub struct AvailabilityBody<'a> {
    pub category: &'a str,
    pub available: u32,
    pub price: MoneyBody,
}

/// Whether the queue is stalled because no seats are available.
fn waits_for_seats(view: &ShowtimeView) -> bool {
    let has_queue = matches!(view.sale.method, Method::Draw | Method::Fifo);
    let is_free = view.availability.iter().any(|counts| counts.available > 0);
    has_queue && view.state == QueueState::Open && view.joined > view.cursor && !is_free
}

impl<'a> StatusBody<'a> {
    pub fn new(view: &'a ShowtimeView, history: u64) -> Self {
        let availability = view.availability.iter().map(|counts| AvailabilityBody {
            category: &counts.name,
            available: counts.available,
            price: counts.price.into(),
        });
        Self {
            showtime_id: view.showtime.to_string(),
            state: view.state.as_str(),
            method: view.sale.method.to_string(),
            prequeue_at: view.sale.prequeue_at.map(Time),
            opens_at: view.sale.opens_at.map(Time),
            closes_at: view.sale.closes_at.map(Time),
            entrants: view.entrants,
            joined: view.joined,
            cursor: view.cursor,
            active: view.active,
            waits_for_seats: waits_for_seats(view),
            rate_per_minute: view.sale.admission.rate_per_minute,
            rate_achieved: view.rate_achieved,
            message: view.message.as_deref(),
            availability: availability.collect(),
            commitment: hex(&view.commitment),
            history: history_name(history),
            sequence: view.sequence,
            last_updated: Time(view.updated_at),
            refresh_interval_seconds: refresh_after_secs(view),
        }
    }
}

/// The response to a claim or a session extension.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct AdmissionGrant {
    /// The token to send as `Authorization: Bearer` when holding seats for this showtime.
    pub admission_token: String,
    /// When the time to choose seats ends.
    pub expires_at: Time,
}

/// An expiring link for continuing on another device.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct LinkBody {
    pub url: String,
    /// The link works at least until then. An order's link also ends when it is replaced.
    pub expires_at: Time,
}

/// The body of `POST /showtimes/{id}/queue/message`; `null` clears the message.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct MessageInput {
    /// `null` clears the message.
    #[serde(deserialize_with = "Option::deserialize")]
    #[schema(required, max_length = 500)]
    pub text: Option<String>,
}
