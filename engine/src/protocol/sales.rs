//! Putting a showtime on sale, changing its settings and prices, and cancelling it.

use crate::{
    CategoryCounts, HoldId, Method, Money, OrderId, OrganisationId, QueueState, Sale, SalePatch, SeatMap, Sequence,
    ShowtimeId, Timestamp, TransferTerms, codec, fingerprint,
};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Puts a showtime on sale. Idempotent if repeated with the same content.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CreateShowtime {
    /// The id assigned by the directory. It must belong to this shard's group.
    pub showtime: ShowtimeId,
    /// The owning organisation.
    pub organisation: OrganisationId,
    /// The layout of the venue.
    pub seat_map: Arc<SeatMap>,
    /// One price per category, in seat map order. All prices must share a currency and be between 0 and
    /// [`PRICE_MAX`](crate::PRICE_MAX).
    pub prices: Vec<Money>,
    /// The settings of the sale.
    pub sale: Sale,
    /// The secret that the draw commits to, revealed when the queue opens. The caller must generate it with a
    /// cryptographically secure random number generator.
    pub draw_secret: [u8; 32],
}

/// Changes parts of a sale. Returns [`Outcome::SaleUpdated`](crate::Outcome::SaleUpdated).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct UpdateSale {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The settings to change.
    pub patch: SalePatch,
}

/// Atomically changes a sale's settings or prices. Returns the outcome of [`UpdateSale`](crate::UpdateSale) or
/// [`SetPrices`](crate::SetPrices).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AmendSale {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The [`sale_digest`] that the sender read; `None` skips the check.
    pub expected_digest: Option<u32>,
    /// The change.
    pub change: SaleAmendment,
}

/// The change that [`AmendSale`] makes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum SaleAmendment {
    /// Changes settings. Fields that are `None` stay unchanged.
    Settings {
        /// See [`UpdateSale`](crate::UpdateSale).
        patch: Box<SalePatch>,
        /// See [`KeepAccessible`](crate::KeepAccessible).
        accessible_hours: Option<Option<u32>>,
        /// See [`CountAddresses`](crate::CountAddresses).
        counts_addresses: Option<bool>,
    },
    /// See [`SetPrices`](crate::SetPrices).
    Prices(Vec<Option<Money>>),
    /// Like `Settings`, and moves the upcoming phases in the same step. Needs level 6.
    SettingsAndPhases {
        /// See `Settings`.
        patch: Box<SalePatch>,
        /// See `Settings`.
        accessible_hours: Option<Option<u32>>,
        /// See `Settings`.
        counts_addresses: Option<bool>,
        /// The new start of each upcoming phase.
        phase_starts: Vec<crate::Timestamp>,
    },
}

/// A hash of everything that [`AmendSale`] can change.
pub fn sale_digest(sale: &Sale, prices: &[Money], accessible_hours: Option<u32>, counts_addresses: bool) -> u32 {
    fingerprint(&[&codec::encode(&(sale, prices, accessible_hours, counts_addresses))]) as u32
}

/// The maximum number of price changes per showtime.
pub(crate) const PRICE_CHANGES_MAX: usize = 100;

/// Changes the prices for new holds. An existing hold keeps its original prices, even for seats added later, and so do
/// its order and refunds.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetPrices {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// One for each category of the seat map, in the currency of the showtime. `None` leaves that price as it is.
    pub prices: Vec<Option<Money>>,
}

/// Cancels a showtime permanently. Its queue closes and no more orders are accepted. The group then processes the
/// orders in batches, newest first: unpaid ones are cancelled, and paid ones become due for refund. Idempotent: the
/// first reason is kept.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CancelShowtime {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The reason shown to buyers: 1 to 200 characters.
    pub reason: String,
}

/// Everything public about a showtime on sale.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShowtimeView {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The owning organisation.
    pub organisation: OrganisationId,
    /// The state of its queue.
    pub state: QueueState,
    /// The number of tickets in the draw or, without a draw, issued before the opening. It is 0 until the queue opens.
    pub entrants: u64,
    /// Tickets issued, including those that left.
    pub joined: u64,
    /// The last queue position called. Positions are called in order from 1.
    pub cursor: u64,
    /// Buyers called or shopping. In a sale without a queue: 0.
    pub active: u64,
    /// Queue positions called per minute recently, at most the configured rate; 0 if nobody was called.
    pub rate_achieved: u32,
    /// The message to everybody in the queue.
    pub message: Option<String>,
    /// The availability of each category, in seat map order.
    pub availability: Vec<CategoryCounts>,
    /// The settings.
    pub sale: Sale,
    /// SHA-256 of the draw's secret.
    pub commitment: [u8; 32],
    /// The last event of the group when this was answered.
    pub sequence: Sequence,
    /// Log time of the last change of this showtime.
    pub updated_at: Timestamp,
    /// The latest link in the hash chain of this showtime's events.
    pub chain: [u8; 32],
}

impl ShowtimeView {
    /// The admission method.
    pub fn method(&self) -> Method {
        self.sale.method
    }
}

/// A showtime's price history, cancellation status and payment terms.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShowtimeTerms {
    /// The prices for new holds, one per category.
    pub prices: Vec<Money>,
    /// Earlier prices, oldest first.
    pub earlier: Vec<EarlierPrices>,
    /// Set if the showtime was cancelled.
    pub cancellation: Option<Cancellation>,
    /// Whether no seats or standing places are available or held.
    pub is_sold_out: bool,
    /// Whether channel seats can be held without a queue ticket, because no other seats are free.
    pub lets_codes_pass: bool,
    /// Set if buyers can pay by bank transfer.
    pub transfer: Option<TransferTerms>,
    /// Log time of the last change of this showtime.
    pub updated_at: Timestamp,
}

impl ShowtimeTerms {
    /// The prices that apply to a hold and its order.
    pub fn prices_of(&self, hold: HoldId) -> &[Money] {
        EarlierPrices::of(&self.earlier, hold).unwrap_or(&self.prices)
    }
}

/// A superseded price list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct EarlierPrices {
    /// The counter of the group's last hold before the prices changed.
    pub last_hold: u64,
    /// One for each category.
    pub prices: Vec<Money>,
}

impl EarlierPrices {
    /// The prices of a hold, or `None` if it was created after the last change.
    pub(crate) fn of(all: &[Self], hold: HoldId) -> Option<&[Money]> {
        all.get(all.partition_point(|earlier| earlier.last_hold < hold.counter())).map(|earlier| &*earlier.prices)
    }
}

/// The cancellation of a showtime.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cancellation {
    /// The time.
    pub at: Timestamp,
    /// The organiser's reason.
    pub reason: String,
}

/// The refund progress of a showtime. Each paid order counts once.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefundProgress {
    /// Orders that still have their seats.
    pub waiting: u64,
    /// Orders with a refund due and no failed attempt.
    pub under_way: u64,
    /// Orders whose last refund failed and will be retried.
    pub failed: u64,
    /// Fully refunded orders.
    pub refunded: u64,
    /// The amount refunded.
    pub returned: Money,
    /// The amount not yet refunded.
    pub outstanding: Money,
    /// The first 100 orders with a failed refund, and the amount owed on each.
    pub failures: Vec<(OrderId, Money)>,
}
