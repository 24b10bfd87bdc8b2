//! The read-only views that shard queries return.

use crate::{
    BeaconPlan, CategoryId, DrawBundle, HoldId, Method, Money, OfferId, OrderId, OrderState, OrganisationId, PaymentId,
    PaymentOutcome, Places, QueueState, Sale, Sequence, ShowtimeId, TicketNumber, TicketState, Timestamp, UserId,
};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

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

/// Seats and places of one category.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CategoryCounts {
    /// The category.
    pub category: CategoryId,
    /// Its name.
    pub name: String,
    /// The unit price.
    pub price: Money,
    /// Free to be held.
    pub available: u32,
    /// In holds.
    pub held: u32,
    /// Sold.
    pub sold: u32,
    /// Blocked.
    pub blocked: u32,
}

/// The state of every seat and area.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeatsView {
    /// The last event of the group when this was answered.
    pub sequence: Sequence,
    /// One byte per seat, indexed by [`SeatId`](crate::SeatId): 0 available, 1 held, 2 sold, 3 blocked.
    pub states: Vec<u8>,
    /// The counts of each standing area, in seat map order.
    pub areas: Vec<AreaCounts>,
}

/// Places of one area.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AreaCounts {
    /// The total capacity.
    pub capacity: u32,
    /// In holds.
    pub held: u32,
    /// Sold.
    pub sold: u32,
}

impl AreaCounts {
    /// Free to be held.
    pub fn available(&self) -> u32 {
        self.capacity.saturating_sub(self.held).saturating_sub(self.sold)
    }
}

/// The current state of a queue ticket.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TicketView {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// Its number.
    pub number: TicketNumber,
    /// The buyer.
    pub user: UserId,
    /// Its state.
    pub state: TicketState,
    /// The queue position, from 1; `None` before the opening.
    pub place: Option<u64>,
    /// The number of uncalled positions ahead; `None` before the opening.
    pub ahead: Option<u64>,
    /// The estimated wait in seconds, based on the recent admission rate. `None` unless the ticket is waiting in an
    /// open queue.
    pub eta_secs: Option<u64>,
    /// The claim deadline, while the ticket is called.
    pub claim_by: Option<Timestamp>,
    /// The session expiry, while the buyer is shopping.
    pub session_expires_at: Option<Timestamp>,
}

/// The result of looking up a hold.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum HoldAnswer {
    /// The hold is active.
    Live(Box<HoldView>),
    /// The hold has ended.
    Gone,
    /// The hold never existed.
    Unknown,
}

/// A hold.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HoldView {
    /// Its id.
    pub hold: HoldId,
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The buyer.
    pub user: UserId,
    /// The seats and standing places.
    pub places: Places,
    /// The total price.
    pub total: Money,
    /// The expiry time.
    pub expires_at: Timestamp,
    /// Its order, if one was placed.
    pub order: Option<OrderId>,
}

/// A payment of an order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PaymentView {
    /// The payment.
    pub payment: PaymentId,
    /// The outcome.
    pub outcome: PaymentOutcome,
    /// The amount.
    pub amount: Money,
    /// When it was recorded.
    pub at: Timestamp,
    /// Whether this is a refund.
    pub refund: bool,
}

/// An order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OrderView {
    /// Its id.
    pub order: OrderId,
    /// The hold that the order was created from. It ends once the order is paid or abandoned.
    pub hold: HoldId,
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The buyer.
    pub user: UserId,
    /// The email address for the tickets.
    pub email: String,
    /// The seats and standing places, excluding refunded ones.
    pub places: Places,
    /// The name of the sales channel used for the hold.
    pub channel: Option<String>,
    /// The queue ticket used for the hold. `None` for a sale without a queue or a waitlist offer.
    pub ticket: Option<TicketNumber>,
    /// The price of everything that was ordered.
    pub total: Money,
    /// Its state.
    pub state: OrderState,
    /// When it was placed.
    pub placed_at: Timestamp,
    /// The payment deadline.
    pub pay_by: Timestamp,
    /// The gross amount captured, before refunds.
    pub captured: Money,
    /// Money due for refund.
    pub refund_due: Money,
    /// Money refunded.
    pub refunded: Money,
    /// Payments and refunds in the order recorded. The list has the last 100 successes and up to 100 failures. Bounced
    /// refunds count as failures.
    pub payments: Vec<PaymentView>,
    /// Money taken in other currencies by mistake. All of it is due for refund.
    pub foreign: Vec<ForeignMoney>,
}

/// An order with its refunded places and the buyer's name.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BoughtView {
    /// The order.
    pub order: OrderView,
    /// Its seats and places that were refunded since the group reached level 2.
    pub refunded: Places,
    /// The buyer's name, if it was given.
    pub name: Option<String>,
}

/// An order with a payment or refund in progress.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MoneyUnderWay {
    /// The order.
    pub order: OrderView,
    /// The pending payment and the time of its latest attempt.
    pub payment: Option<(PaymentId, Timestamp)>,
    /// The next refund.
    pub refund: Option<DueRefund>,
}

/// The next refund of an order. Its id and amount are fixed until its result is known, so requesting it from the
/// provider is idempotent.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct DueRefund {
    /// Its id.
    pub refund: PaymentId,
    /// The amount: everything due in one currency, up to the limit per refund.
    pub amount: Money,
    /// The earliest time to request the refund.
    pub from: Timestamp,
    /// How many attempts before this one have failed.
    pub failures: u32,
}

/// Money taken in a currency that is not the order's.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ForeignMoney {
    /// Money taken.
    pub captured: Money,
    /// Money refunded.
    pub refunded: Money,
}

/// Statistics for the organiser.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// The counts of each category, in seat map order.
    pub categories: Vec<CategoryCounts>,
    /// The revenue from sold places, per category.
    pub revenue: Vec<Money>,
    /// How many orders are in each state.
    pub orders: BTreeMap<OrderState, u64>,
    /// Money taken.
    pub captured: Money,
    /// Money due for refund.
    pub refund_due: Money,
    /// Money refunded.
    pub refunded: Money,
    /// Live holds.
    pub holds: u64,
    /// The queue.
    pub queue: QueueReport,
}

/// Queue statistics.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct QueueReport {
    /// Tickets issued.
    pub joined: u64,
    /// Queue positions called.
    pub called: u64,
    /// Tickets claimed.
    pub claimed: u64,
    /// Sessions that ended with a purchase.
    pub done: u64,
    /// Tickets given up.
    pub left: u64,
    /// Tickets not claimed in time.
    pub missed: u64,
    /// Sessions that ran out.
    pub expired: u64,
}

/// The draw data published so far.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DrawView {
    /// SHA-256 of the secret.
    pub commitment: [u8; 32],
    /// The full draw data, once the queue is open.
    pub bundle: Option<Box<DrawBundle>>,
}

/// The entrants of a draw. Fixed before the randomness exists, and never changed afterwards.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entrants {
    /// The number of tickets in the draw, which are numbered from 1.
    pub count: u64,
    /// The RFC 6962 Merkle root of the entrants.
    pub merkle_root: [u8; 32],
}

/// When a draw closed, and whether it was moved to an earlier time than announced.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DrawTimes {
    /// When its entrants were fixed. `None` before that.
    pub closed_at: Option<Timestamp>,
    /// Set if a later opening had been announced. Buyers who relied on it may arrive too late.
    pub moved: Option<MovedOpening>,
}

/// An announced opening time that was brought forward or removed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct MovedOpening {
    /// The latest opening that was ever announced.
    pub from: Timestamp,
    /// When the opening was last moved.
    pub at: Timestamp,
}

/// The proof that a ticket takes part in a draw, checkable offline.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Inclusion {
    /// The ticket.
    pub number: TicketNumber,
    /// SHA-256 of its owner's subject, as used in the leaf.
    pub subject_hash: [u8; 32],
    /// RFC 6962 leaf hash.
    pub leaf: [u8; 32],
    /// RFC 6962 audit path, from the leaf up.
    pub proof: Vec<[u8; 32]>,
    /// RFC 6962 root.
    pub merkle_root: [u8; 32],
}

/// The randomness beacon round that a draw will use.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlannedBeacon {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The latest time at which the entrants are fixed. Randomness is not accepted until they are.
    pub opens_at: Option<Timestamp>,
    /// The beacon source and round.
    pub plan: BeaconPlan,
}

/// The proof that a ticket was in the draw: an [`Inclusion`] plus the resulting queue position.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Receipt {
    /// The ticket.
    pub number: TicketNumber,
    /// SHA-256 of its owner's subject, as used in the leaf.
    pub subject_hash: [u8; 32],
    /// RFC 6962 leaf hash.
    pub leaf: [u8; 32],
    /// RFC 6962 audit path, from the leaf up.
    pub proof: Vec<[u8; 32]>,
    /// RFC 6962 root.
    pub merkle_root: [u8; 32],
    /// The queue position.
    pub place: u64,
}

/// An entry of a waitlist.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WaitlistView {
    /// Its id.
    pub entry: OfferId,
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The buyer.
    pub user: UserId,
    /// How many seats.
    pub quantity: u32,
    /// The required category, if any.
    pub category: Option<CategoryId>,
    /// Whether the seats must be adjacent.
    pub together: bool,
    /// The number of entries ahead of this one. `None` while the entry has an offer.
    pub ahead: Option<u64>,
    /// The hold offered to the buyer.
    pub hold: Option<HoldId>,
}

/// A buyer's holds and orders in one showtime.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct BuyerView {
    /// Seats and places held and bought.
    pub taken: u32,
    /// Live holds, in order.
    pub holds: Vec<HoldId>,
    /// Orders, in order.
    pub orders: Vec<OrderId>,
}

/// A buyer's orders and active showtimes across a group.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct BuyerHoldings {
    /// Orders, sorted by showtime and id: the last 20 per showtime, and at most 200 in total.
    pub orders: Vec<OrderView>,
    /// Showtimes in which the buyer has a hold or an active queue ticket.
    pub places: Vec<ShowtimeId>,
}
