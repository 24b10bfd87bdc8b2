//! Tickets, and the status of a line.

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

/// A ticket: a place in line.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct TicketBody {
    pub ticket_id: String,
    pub showtime_id: String,
    /// Tickets are numbered in the order of joining.
    pub number: u64,
    #[schema(value_type = TicketStates)]
    pub state: &'static str,
    /// Its place in line, from 1. `null` before the line opens.
    pub place: Option<u64>,
    /// How many places are called before it. `null` before the line opens.
    pub ahead: Option<u64>,
    /// In how many seconds it will probably be called.
    pub eta_seconds: Option<u64>,
    /// Once it is called: claim it before this time.
    pub claim_by: Option<Time>,
    /// Once it is claimed: the time to choose seats ends then.
    pub session_expires_at: Option<Time>,
    /// Ask again after so many seconds.
    pub poll_after_seconds: u64,
    /// A token that opens only this ticket. Given on joining.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub ticket_token: Option<String>,
}

impl TicketBody {
    /// `wait` is for how long nothing can happen to the ticket, if that is known from more than its own ETA.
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

/// The public status of a line. It is the same for everybody, on every gateway with the same data.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = LineStatus)]
pub struct StatusBody<'a> {
    pub showtime_id: String,
    #[schema(value_type = QueueStates)]
    pub state: &'static str,
    #[schema(value_type = SaleMethod)]
    pub method: String,
    /// When joining begins.
    pub prequeue_at: Option<Time>,
    pub opens_at: Option<Time>,
    pub closes_at: Option<Time>,
    /// Tickets taken before the opening: in a draw, those that take part. 0 before the opening.
    pub entrants: u64,
    /// Tickets taken in all, including those given up.
    pub joined: u64,
    /// The last place that was called. Places are called in order from 1.
    pub cursor: u64,
    /// Buyers called or choosing seats now.
    pub active: u64,
    /// Whether the line stands still because nothing is free. Once something is, the first in line are called.
    pub waits_for_seats: bool,
    /// Buyers called per minute at most.
    pub rate_per_minute: u32,
    /// Buyers really called per minute of late.
    pub rate_achieved: u32,
    /// What the organiser tells everybody in line.
    pub message: Option<&'a str>,
    pub availability: Vec<AvailabilityBody<'a>>,
    /// SHA-256 of the draw's secret, published before anybody joins.
    #[schema(value_type = Hex)]
    pub commitment: String,
    /// Names the history that `sequence` counts in. It changes when a cluster is restored from a backup.
    #[schema(value_type = Hex)]
    pub history: String,
    /// The last event that this status includes.
    pub sequence: u64,
    pub last_updated: Time,
    /// Ask again after so many seconds. The more people wait, the longer.
    pub refresh_interval_seconds: u64,
}

/// What is left of a price category.
#[derive(Debug, Serialize, ToSchema)]
pub struct AvailabilityBody<'a> {
    pub category: &'a str,
    pub available: u32,
    pub price: MoneyBody,
}

/// Whether a line stands still because nothing is free.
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

/// The answer to a claim, and to a request for more time.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct AdmissionGrant {
    /// For `Authorization: Bearer`. It makes holds in this showtime.
    pub admission_token: String,
    /// When the time to choose seats ends.
    pub expires_at: Time,
}

/// A link that opens something on another device, until it ends.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct LinkBody {
    pub url: String,
    pub expires_at: Time,
}

/// The body of `POST /showtimes/{id}/queue/message`; `null` clears the message.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct MessageInput {
    /// `null` takes the message away.
    #[serde(deserialize_with = "Option::deserialize")]
    #[schema(required, max_length = 500)]
    pub text: Option<String>,
}
