//! The public status of a queue, which lets a client wait without asking about its own ticket.

use super::pass_terms::PassTermsBody;
use super::sale::SaleMethod;
use super::teams::EntryBody;
use super::tours::TourBody;
use crate::ids::ShowtimeId;
use crate::money::MoneyBody;
use crate::time::Time;
use crate::words::{Hex, QueueState, Shortage};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The public status of a queue. Identical for all callers, and on all gateways that have the same data.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(as = LineStatus)]
pub struct QueueStatusBody {
    pub showtime_id: ShowtimeId,
    pub state: QueueState,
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
    pub message: Option<String>,
    pub availability: Vec<AvailabilityBody>,
    /// What the queue has left to sell. A tour's date shows the current round's supply on that date. A room has none.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub supply: Option<SupplyBody>,
    /// Present while a queue that sells seats is open or paused. It does not change `detailsVersion`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub chances: Option<ChancesBody>,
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
    /// The seed of the draw, once it has taken place. With `entrants`, it gives the position of every ticket number.
    #[schema(value_type = Option<Hex>)]
    pub draw_seed: Option<String>,
    /// `null` unless the queue is open.
    pub pace: Option<QueuePace>,
    /// An opaque value that changes with the showtime's other details, such as its date, and when it sells out.
    /// Prices, phases and entry rules do not change it.
    pub details_version: String,
    /// Present for the rounds and dates of a tour.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub tour: Option<TourBody>,
    /// The people who wait to be called, without those who have left.
    pub waiting: u64,
    /// Those of them who missed their call and have rejoined. They are called before everybody else.
    pub returned: u64,
    /// At most 70 pairs of a position and the exact number of people between it and `cursor`. Empty unless people have
    /// left. For any other position, count on from the previous pair, but stay below the next one.
    #[schema(value_type = Vec<Vec<u64>>)]
    pub ahead_at: Vec<[u64; 2]>,
    /// Who may join now.
    pub entry: EntryBody,
    /// The name of the current phase.
    pub phase: Option<String>,
    /// Earliest first.
    pub upcoming_phases: Vec<StatusPhase>,
    /// The prices below the full one that every buyer gets while they last, cheapest first.
    pub tiers: Vec<StatusTier>,
    /// The most places that one hold can have.
    pub max_seats_per_hold: u32,
    /// Present if transfers are limited, codes are withheld or the door checks names.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub pass_terms: Option<PassTermsBody>,
    /// An opaque value that changes with prices, phases, tiers and the entry rule.
    pub terms_version: String,
}

/// The availability of a price category.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct AvailabilityBody {
    pub category: String,
    pub available: u32,
    /// How many of those are wheelchair spaces and companion seats that are not on general sale yet.
    #[serde(default)]
    pub reserved: u32,
    pub price: MoneyBody,
}

/// What a queue has left to sell. Seats and standing places count alike, and no place counts twice.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SupplyBody {
    /// The places that any buyer of this queue may take now.
    pub open: u64,
    /// The places that would be open if all baskets and unpaid orders were released.
    pub held: u64,
    /// The places that are kept for the winners of a ballot.
    pub promised: u64,
    /// The free wheelchair spaces and companion seats that are not on general sale yet.
    pub reserved: u64,
    /// Why nothing is open. `null` if something is.
    pub shortage: Option<Shortage>,
}

/// Two queue positions that say who is likely to find tickets. Those between them are uncertain.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ChancesBody {
    /// The last position that is likely to find tickets, or 0 if there is none.
    pub likely_until: u64,
    /// The first position that is very unlikely to find tickets. `null` while it is too early to say.
    pub unlikely_from: Option<u64>,
}

/// The expected speed of an open queue. Calling `n` more people takes
/// `max(n / ratePerMinute, (n - freeCapacity) / perMinute)` minutes.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct QueuePace {
    /// The people who are expected to be called per minute.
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

/// A scheduled change of a sale.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct StatusPhase {
    pub name: String,
    pub starts_at: Time,
    /// `null` if the rule stays as it is.
    pub entry: Option<EntryBody>,
    /// The full prices that change.
    pub prices: Vec<StatusPrice>,
}

/// A price that every buyer gets until its quota is used or its time is up.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct StatusTier {
    pub name: String,
    /// `on_sale`, `sold_out` or `ended`.
    pub state: String,
    pub ends_at: Option<Time>,
    pub prices: Vec<StatusPrice>,
}

/// The price of a category.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct StatusPrice {
    pub category: String,
    pub price: MoneyBody,
}
