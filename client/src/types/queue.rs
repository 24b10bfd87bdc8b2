//! Queue tickets, queue status and queue control.

use super::{Money, ShowtimeId, TicketId, Token};
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

/// The current status of a queue ticket.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Ticket {
    /// Its id.
    pub ticket_id: TicketId,
    /// The showtime.
    pub showtime_id: ShowtimeId,
    /// The ticket number. Tickets are numbered consecutively in join order, starting at 1.
    pub number: u64,
    /// Its state.
    pub state: TicketState,
    /// The queue position. `None` before the queue opens.
    #[serde(default)]
    pub place: Option<u64>,
    /// The number of positions ahead of this ticket. `None` before the queue opens.
    #[serde(default)]
    pub ahead: Option<u64>,
    /// The estimated number of seconds until the ticket is called.
    #[serde(default)]
    pub eta_seconds: Option<u64>,
    /// The deadline for claiming the ticket, once it is called.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub claim_by: Option<OffsetDateTime>,
    /// How long to wait before polling again.
    #[serde(default)]
    pub poll_after_seconds: Option<f64>,
    /// A token scoped to this ticket. Returned only on joining.
    #[serde(default)]
    pub ticket_token: Option<Token>,
}

/// The state of a ticket.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum TicketState {
    /// The queue has not opened.
    Prequeue,
    /// Waiting in the queue.
    Waiting,
    /// It is the buyer's turn, and the ticket can be claimed.
    Called,
    /// The buyer has claimed the ticket and can hold seats.
    Shopping,
    /// The buyer has completed a purchase.
    Done,
    /// The buyer has left the queue.
    Left,
    /// The buyer did not claim the ticket or finish buying in time.
    Expired,
    /// A state that this client does not know.
    #[serde(other)]
    Unknown,
}

/// The response to claiming a queue ticket.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Admission {
    /// The token that authorises holding seats.
    pub admission_token: Token,
    /// When the admission expires.
    #[serde(with = "time::serde::rfc3339")]
    pub expires_at: OffsetDateTime,
}

/// The public status of a queue.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct QueueStatus {
    /// Its showtime.
    pub showtime_id: ShowtimeId,
    /// `scheduled`, `prequeue`, `open`, `paused` or `closed`.
    pub state: String,
    /// `draw`, `fifo`, `passthrough` or `reject`.
    pub method: String,
    /// When the queue opens.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub opens_at: Option<OffsetDateTime>,
    /// Tickets that take part in the draw.
    pub entrants: u64,
    /// The number of tickets issued.
    pub joined: u64,
    /// The last queue position called. Positions start at 1.
    pub cursor: u64,
    /// The number of buyers who have been called or are choosing seats.
    pub active: u64,
    /// The maximum number of buyers called per minute.
    #[serde(default)]
    pub rate_per_minute: Option<f64>,
    /// The organiser's message to everyone in the queue.
    #[serde(default)]
    pub message: Option<String>,
    /// Free seats and places by category.
    #[serde(default)]
    pub availability: Vec<Availability>,
    /// The last event that this status includes.
    pub sequence: u64,
    /// When the status last changed.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub last_updated: Option<OffsetDateTime>,
    /// How long to wait before polling again.
    #[serde(default)]
    pub refresh_interval_seconds: Option<f64>,
}

/// The availability of one price category.
#[derive(Debug, Clone, PartialEq, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Availability {
    /// The category's name.
    pub category: String,
    /// The number of available seats and standing places.
    pub available: u64,
    /// The unit price.
    pub price: Money,
}

/// A queue control action.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum QueueOrder {
    /// Pause admissions.
    Pause,
    /// Resume admissions.
    Resume,
    /// Open the queue now.
    Open,
    /// Close the queue.
    Close,
}

/// `POST /showtimes/{id}/waitlist`
#[derive(Debug, Clone, Serialize)]
pub struct WaitlistRequest {
    /// How many seats.
    pub quantity: u32,
    /// Restricts the request to this price category.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub category: Option<String>,
    /// Requires adjacent seats.
    pub together: bool,
}

/// A queue ticket with all fields of the API response.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TicketDetails {
    /// Its id.
    pub ticket_id: TicketId,
    /// The showtime.
    pub showtime_id: ShowtimeId,
    /// Tickets are numbered in the order of joining, from 1.
    pub number: u64,
    /// Its state.
    pub state: TicketStage,
    /// The queue position. `None` before the queue opens.
    pub place: Option<u64>,
    /// The number of positions ahead of this ticket. `None` before the queue opens.
    pub ahead: Option<u64>,
    /// The estimated number of seconds until the ticket is called.
    pub eta_seconds: Option<u64>,
    /// The deadline for claiming the ticket, once it is called.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub claim_by: Option<OffsetDateTime>,
    /// The deadline for choosing seats, once the ticket is claimed.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub session_expires_at: Option<OffsetDateTime>,
    /// How long to wait before polling again.
    pub poll_after_seconds: u64,
    /// A token scoped to this ticket. Returned only on joining.
    pub ticket_token: Option<Token>,
}

/// The state of a queue ticket. Extends [`TicketState`] with `Closed`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum TicketStage {
    /// The queue has not opened.
    Prequeue,
    /// Waiting in the queue.
    Waiting,
    /// It is the buyer's turn, and the ticket can be claimed.
    Called,
    /// The buyer has claimed the ticket and can hold seats.
    Shopping,
    /// The buyer has completed a purchase.
    Done,
    /// The buyer has left the queue.
    Left,
    /// The buyer did not claim the ticket or finish buying in time.
    Expired,
    /// The queue closed while the ticket was waiting or called. The ticket becomes active again if the queue reopens.
    Closed,
    /// A value that this client does not recognise.
    #[serde(other)]
    Unknown,
}

/// A queue's status with all fields of the API response.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct QueueDetails {
    /// The queue's state and counts.
    #[serde(flatten)]
    pub status: QueueStatus,
    /// When buyers can start joining.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub prequeue_at: Option<OffsetDateTime>,
    /// When the sale closes.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub closes_at: Option<OffsetDateTime>,
    /// Whether the queue is stalled because no seats are available.
    pub waits_for_seats: bool,
    /// The recently measured number of buyers called per minute.
    pub rate_achieved: u32,
    /// SHA-256 of the draw's secret, in hex.
    pub commitment: String,
    /// Identifies the event history that `sequence` refers to. Changes when a cluster is restored from a backup.
    pub history: String,
    /// The seed of the draw in hex, once it has taken place.
    pub draw_seed: Option<String>,
    /// `None` unless the queue is open.
    pub pace: Option<QueuePace>,
    /// An opaque value that changes with the showtime's other details, and when it sells out. Older gateways send none.
    pub details_version: Option<String>,
    /// The tour of a round or a date.
    pub tour: Option<super::Tour>,
    /// The people who wait to be called. Older gateways send neither this nor the fields below.
    pub waiting: Option<u64>,
    /// Those of them who missed their call and have rejoined. They are called first.
    #[serde(default)]
    pub returned: u64,
    /// Pairs of a position and the number of people between it and the cursor. Empty unless people have left.
    #[serde(default)]
    pub ahead_at: Vec<Vec<u64>>,
    /// Who may join now.
    pub entry: Option<super::EntryRules>,
    /// The name of the current phase.
    pub phase: Option<String>,
    /// The upcoming phases, earliest first.
    #[serde(default)]
    pub upcoming_phases: Vec<AnnouncedPhase>,
    /// The prices below the full one that every buyer gets while they last, cheapest first.
    #[serde(default)]
    pub tiers: Vec<PriceTier>,
    /// The most places that one hold can have.
    pub max_seats_per_hold: Option<u32>,
    /// An opaque value that changes with prices, phases, tiers and the entry rule.
    pub terms_version: Option<String>,
    /// `None` unless resale is limited.
    pub pass_terms: Option<super::PassTerms>,
}

/// A scheduled change of a sale, as everybody sees it.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct AnnouncedPhase {
    /// Its name.
    pub name: String,
    /// When it begins.
    #[serde(with = "time::serde::rfc3339")]
    pub starts_at: OffsetDateTime,
    /// Who may join from then on, if that changes.
    pub entry: Option<super::EntryRules>,
    /// The full prices that change.
    pub prices: Vec<AnnouncedPrice>,
}

/// A price that every buyer gets while it lasts.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PriceTier {
    /// Its name.
    pub name: String,
    /// `on_sale`, `sold_out` or `ended`.
    pub state: String,
    /// When its sale ends.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub ends_at: Option<OffsetDateTime>,
    /// Its price in each category that has it.
    pub prices: Vec<AnnouncedPrice>,
}

/// The price of one category in a phase or a tier.
#[derive(Debug, Clone, Deserialize)]
#[non_exhaustive]
pub struct AnnouncedPrice {
    /// The category's name.
    pub category: String,
    /// The unit price.
    pub price: Money,
}

/// The expected speed of an open queue.
#[derive(Debug, Clone, Copy, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct QueuePace {
    /// The positions that are expected to be called per minute.
    pub per_minute: f64,
    /// At the start of a sale, the buyers who need not wait for anyone to leave.
    pub free_capacity: u64,
    /// The limit on concurrent buyers.
    pub max_active: u32,
    /// Whether that limit makes the queue slow.
    pub slow: bool,
    /// Whether the sale is at capacity, and nobody was called recently.
    pub stalled: bool,
}

/// The state of a queue.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum QueueState {
    /// Nobody can join yet.
    Scheduled,
    /// Buyers can join, but have no position yet.
    Prequeue,
    /// Buyers are being admitted.
    Open,
    /// Buyers can join, but nobody is called.
    Paused,
    /// Nobody can join, claim or hold any more.
    Closed,
    /// A value that this client does not recognise.
    #[serde(other)]
    Unknown,
}
