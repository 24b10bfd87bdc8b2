//! The line of a showtime: tickets, its status, and commands to it.

use super::{Money, ShowtimeId, TicketId, Token};
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

/// A ticket in a line, as it is now.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Ticket {
    /// Its id.
    pub ticket_id: TicketId,
    /// The showtime in whose line it is.
    pub showtime_id: ShowtimeId,
    /// Numbers have no gaps. They follow the order of joining, from 1.
    pub number: u64,
    /// Its state.
    pub state: TicketState,
    /// Its place in line; `None` in the prequeue.
    #[serde(default)]
    pub place: Option<u64>,
    /// How many places are called before it; `None` in the prequeue.
    #[serde(default)]
    pub ahead: Option<u64>,
    /// Estimated seconds until it is called.
    #[serde(default)]
    pub eta_seconds: Option<u64>,
    /// While it is called: the deadline for claiming.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub claim_by: Option<OffsetDateTime>,
    /// After how many seconds to ask again.
    #[serde(default)]
    pub poll_after_seconds: Option<f64>,
    /// Only in the response to joining.
    #[serde(default)]
    pub ticket_token: Option<Token>,
}

/// The state of a ticket.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum TicketState {
    /// The line has not opened.
    Prequeue,
    /// In line.
    Waiting,
    /// May claim.
    Called,
    /// Has claimed.
    Shopping,
    /// Has bought.
    Done,
    /// Given up.
    Left,
    /// Not claimed, or not finished, in time.
    Expired,
    /// A state that this client does not know.
    #[serde(other)]
    Unknown,
}

/// The response to claiming.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Admission {
    /// Allows holding seats.
    pub admission_token: Token,
    /// When it expires.
    #[serde(with = "time::serde::rfc3339")]
    pub expires_at: OffsetDateTime,
}

/// The public status of a line.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct QueueStatus {
    /// Its showtime.
    pub showtime_id: ShowtimeId,
    /// `scheduled`, `prequeue`, `open`, `paused` or `closed`.
    pub state: String,
    /// `draw`, `fifo`, `passthrough` or `reject`.
    pub method: String,
    /// When it opens.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub opens_at: Option<OffsetDateTime>,
    /// Tickets that take part in the draw.
    pub entrants: u64,
    /// Tickets that joined.
    pub joined: u64,
    /// The last place that was called; places count from 1.
    pub cursor: u64,
    /// Buyers called or shopping.
    pub active: u64,
    /// How many are called each minute.
    #[serde(default)]
    pub rate_per_minute: Option<f64>,
    /// A message to everybody in line.
    #[serde(default)]
    pub message: Option<String>,
    /// Free seats and places by category.
    #[serde(default)]
    pub availability: Vec<Availability>,
    /// The last event that it reflects.
    pub sequence: u64,
    /// When it last changed.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub last_updated: Option<OffsetDateTime>,
    /// After how many seconds to ask again.
    #[serde(default)]
    pub refresh_interval_seconds: Option<f64>,
}

/// What is free in one category.
#[derive(Debug, Clone, PartialEq, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Availability {
    /// The category's name.
    pub category: String,
    /// Seats and places free to be held.
    pub available: u64,
    /// The price of one.
    pub price: Money,
}

/// A command to a line.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum QueueOrder {
    /// Stop calling tickets.
    Pause,
    /// Call tickets again.
    Resume,
    /// Open it now.
    Open,
    /// Close it.
    Close,
}

/// `POST /showtimes/{id}/waitlist`
#[derive(Debug, Clone, Serialize)]
pub struct WaitlistRequest {
    /// How many seats.
    pub quantity: u32,
    /// Only of this category.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub category: Option<String>,
    /// Only side by side.
    pub together: bool,
}

/// All that the API says of a ticket.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TicketDetails {
    /// Its id.
    pub ticket_id: TicketId,
    /// The showtime in whose line it is.
    pub showtime_id: ShowtimeId,
    /// Tickets are numbered in the order of joining, from 1.
    pub number: u64,
    /// Its state.
    pub state: TicketStage,
    /// Its place in line; `None` before the line opens.
    pub place: Option<u64>,
    /// How many places are called before it; `None` before the line opens.
    pub ahead: Option<u64>,
    /// Estimated seconds until it is called.
    pub eta_seconds: Option<u64>,
    /// While it is called: the deadline for claiming.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub claim_by: Option<OffsetDateTime>,
    /// Once it is claimed: when the time to choose seats ends.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub session_expires_at: Option<OffsetDateTime>,
    /// After how many seconds to ask again.
    pub poll_after_seconds: u64,
    /// Opens only this ticket. Only in the response to joining.
    pub ticket_token: Option<Token>,
}

/// The states of [`TicketState`], and `Closed`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum TicketStage {
    /// The line has not opened.
    Prequeue,
    /// In line.
    Waiting,
    /// May claim.
    Called,
    /// Has claimed.
    Shopping,
    /// Has bought.
    Done,
    /// Given up.
    Left,
    /// Not claimed, or not finished, in time.
    Expired,
    /// In line or called when the line was closed. It goes on if the line is opened again.
    Closed,
    /// One that this client does not know.
    #[serde(other)]
    Unknown,
}

/// All that the API says of a line.
#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct QueueDetails {
    /// Its state and its figures.
    #[serde(flatten)]
    pub status: QueueStatus,
    /// When joining begins.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub prequeue_at: Option<OffsetDateTime>,
    /// When the sale closes.
    #[serde(default, with = "time::serde::rfc3339::option")]
    pub closes_at: Option<OffsetDateTime>,
    /// Whether the line stands still because nothing is free.
    pub waits_for_seats: bool,
    /// How many buyers were really called per minute of late.
    pub rate_achieved: u32,
    /// SHA-256 of the draw's secret, in hex.
    pub commitment: String,
    /// Names the history that `sequence` counts in. It changes when a cluster is restored from a backup.
    pub history: String,
}

/// The state of a line.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum QueueState {
    /// Nobody can join yet.
    Scheduled,
    /// Buyers join, and have no place yet.
    Prequeue,
    /// Buyers are called.
    Open,
    /// Buyers join, and nobody is called.
    Paused,
    /// Nobody can join, claim or hold any more.
    Closed,
    /// One that this client does not know.
    #[serde(other)]
    Unknown,
}
