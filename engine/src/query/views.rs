//! The parts of a shard's answers.

use crate::{
    BeaconPlan, CategoryId, DrawBundle, HoldId, Method, Money, OfferId, OrderId, OrderState, OrganisationId, PaymentId,
    PaymentOutcome, Places, QueueState, Sale, Sequence, ShowtimeId, TicketNumber, TicketState, Timestamp, UserId,
};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Everything public about a showtime on sale.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShowtimeView {
    /// Which.
    pub showtime: ShowtimeId,
    /// Whose.
    pub organisation: OrganisationId,
    /// The state of its line.
    pub state: QueueState,
    /// Tickets in the draw; without a draw, tickets taken before the opening. 0 before the opening.
    pub entrants: u64,
    /// Tickets taken, given up or not.
    pub joined: u64,
    /// The last place called; places are called in order from 1.
    pub cursor: u64,
    /// Buyers called or shopping. In a sale without a line: 0.
    pub active: u64,
    /// Places called per minute recently, at most the configured rate; 0 if nobody was called.
    pub rate_achieved: u32,
    /// The message to everybody in line.
    pub message: Option<String>,
    /// Per category of the seat map, in its order.
    pub availability: Vec<CategoryCounts>,
    /// The settings.
    pub sale: Sale,
    /// SHA-256 of the draw's secret.
    pub commitment: [u8; 32],
    /// The last event of the group when this was answered.
    pub sequence: Sequence,
    /// Log time of the last change of this showtime.
    pub updated_at: Timestamp,
    /// The chain over this showtime's events so far.
    pub chain: [u8; 32],
}

impl ShowtimeView {
    /// How buyers get to the seats.
    pub fn method(&self) -> Method {
        self.sale.method
    }
}

/// Seats and places of one category.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CategoryCounts {
    /// Which category.
    pub category: CategoryId,
    /// Its name.
    pub name: String,
    /// The price of one.
    pub price: Money,
    /// Free to be held.
    pub available: u32,
    /// In holds.
    pub held: u32,
    /// Sold.
    pub sold: u32,
    /// Kept back.
    pub blocked: u32,
}

/// The state of every seat and area.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeatsView {
    /// The last event of the group when this was answered.
    pub sequence: Sequence,
    /// One byte a seat, indexed by [`SeatId`](crate::SeatId): 0 available, 1 held, 2 sold, 3 blocked.
    pub states: Vec<u8>,
    /// Per area of the seat map, in its order.
    pub areas: Vec<AreaCounts>,
}

/// Places of one area.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AreaCounts {
    /// All of them.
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

/// A ticket as it is now.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TicketView {
    /// In the line of which showtime.
    pub showtime: ShowtimeId,
    /// Its number.
    pub number: TicketNumber,
    /// Whose.
    pub user: UserId,
    /// Its state.
    pub state: TicketState,
    /// Its place in line, from 1; `None` before the opening.
    pub place: Option<u64>,
    /// Places still to be called before it; `None` before the opening.
    pub ahead: Option<u64>,
    /// Estimated seconds until it is called, from the recent speed of the line; `None` unless waiting in an open line.
    pub eta_secs: Option<u64>,
    /// Until when it can be claimed, while called.
    pub claim_by: Option<Timestamp>,
    /// Until when its owner may shop, while shopping.
    pub session_expires_at: Option<Timestamp>,
}

/// What is known about a hold.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum HoldAnswer {
    /// It is live.
    Live(Box<HoldView>),
    /// It existed and has ended.
    Gone,
    /// It was never made.
    Unknown,
}

/// A hold.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HoldView {
    /// Its id.
    pub hold: HoldId,
    /// In which showtime.
    pub showtime: ShowtimeId,
    /// Whose.
    pub user: UserId,
    /// What it holds.
    pub places: Places,
    /// What that costs.
    pub total: Money,
    /// Until when.
    pub expires_at: Timestamp,
    /// Its order, if one was placed.
    pub order: Option<OrderId>,
}

/// A payment of an order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PaymentView {
    /// Which.
    pub payment: PaymentId,
    /// How it ended.
    pub outcome: PaymentOutcome,
    /// How much.
    pub amount: Money,
    /// When it was recorded.
    pub at: Timestamp,
    /// Whether it is a refund: money that went back.
    pub refund: bool,
}

/// An order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OrderView {
    /// Its id.
    pub order: OrderId,
    /// The hold it was made of, gone once the order is paid or given up.
    pub hold: HoldId,
    /// In which showtime.
    pub showtime: ShowtimeId,
    /// Whose.
    pub user: UserId,
    /// Where the tickets go.
    pub email: String,
    /// What it is for; shrinks when seats are refunded.
    pub places: Places,
    /// The channel through which its places were held, by name.
    pub channel: Option<String>,
    /// The admitted ticket with which its places were held; none in a sale without a line, and for an offer of the
    /// waitlist.
    pub ticket: Option<TicketNumber>,
    /// The price of everything that was ordered.
    pub total: Money,
    /// Its state.
    pub state: OrderState,
    /// When it was placed.
    pub placed_at: Timestamp,
    /// Until when it is to be paid.
    pub pay_by: Timestamp,
    /// Money taken, refunds not subtracted.
    pub captured: Money,
    /// Money due for refund.
    pub refund_due: Money,
    /// Money refunded.
    pub refunded: Money,
    /// Payments and refunds in the order they were recorded: up to 100 that failed, including refunds that failed after
    /// they had succeeded, and the last 100 that succeeded.
    pub payments: Vec<PaymentView>,
    /// Money taken in other currencies by mistake. All of it is due for refund.
    pub foreign: Vec<ForeignMoney>,
}

/// An order, with data that is stored beside it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BoughtView {
    /// The order.
    pub order: OrderView,
    /// Its seats and places that were refunded since the group has level 2.
    pub refunded: Places,
    /// The buyer's name, if it was given.
    pub name: Option<String>,
}

/// An order with a payment or refund under way.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MoneyUnderWay {
    /// The order.
    pub order: OrderView,
    /// The payment whose result is not known yet, and when it was last begun.
    pub payment: Option<(PaymentId, Timestamp)>,
    /// The next refund.
    pub refund: Option<DueRefund>,
}

/// The next refund of an order. Its id and amount stay the same until its result is known. So anybody may ask the
/// payment provider for it, any number of times, and it is still one refund.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct DueRefund {
    /// Its id.
    pub refund: PaymentId,
    /// How much: all that is due in one currency, up to the most that one refund may have.
    pub amount: Money,
    /// The earliest time at which it may be asked for.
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

/// Figures for the organiser.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// Per category of the seat map, in its order.
    pub categories: Vec<CategoryCounts>,
    /// Price of what is sold, per category.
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
    /// The line.
    pub queue: QueueReport,
}

/// Figures of a line.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct QueueReport {
    /// Tickets taken.
    pub joined: u64,
    /// Places called.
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

/// The draw, as far as it is published.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DrawView {
    /// SHA-256 of the secret.
    pub commitment: [u8; 32],
    /// The rest, once the line is open.
    pub bundle: Option<Box<DrawBundle>>,
}

/// Who takes part in a draw. Fixed before the randomness exists, and never changed after.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entrants {
    /// The tickets with the numbers 1 to this.
    pub count: u64,
    /// RFC 6962 root over them.
    pub merkle_root: [u8; 32],
}

/// When a draw closed, and whether it was moved to an earlier time than announced.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DrawTimes {
    /// When its entrants were fixed. `None` before that.
    pub closed_at: Option<Timestamp>,
    /// An opening that was announced and is later than the one that counts now. Who trusted it may come too late.
    pub moved: Option<MovedOpening>,
}

/// An announced opening that was moved to an earlier time, or given up.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct MovedOpening {
    /// The latest opening that was ever announced.
    pub from: Timestamp,
    /// When it was moved last.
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

/// Public randomness that a line will be drawn with.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlannedBeacon {
    /// The line of which showtime.
    pub showtime: ShowtimeId,
    /// When its entrants are fixed at the latest. It takes no randomness before that.
    pub opens_at: Option<Timestamp>,
    /// Which randomness.
    pub plan: BeaconPlan,
}

/// The proof that a ticket was in the draw, and its place: an [`Inclusion`] once the line is drawn.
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
    /// Its place.
    pub place: u64,
}

/// An entry of a waitlist.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WaitlistView {
    /// Its id.
    pub entry: OfferId,
    /// In which showtime.
    pub showtime: ShowtimeId,
    /// Whose.
    pub user: UserId,
    /// How many seats.
    pub quantity: u32,
    /// Only of this category.
    pub category: Option<CategoryId>,
    /// Only side by side.
    pub together: bool,
    /// How many entries are before it; `None` while it has an offer.
    pub ahead: Option<u64>,
    /// The hold offered to it.
    pub hold: Option<HoldId>,
}

/// What a buyer has in a showtime.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct BuyerView {
    /// Seats and places held and bought.
    pub taken: u32,
    /// Live holds, in order.
    pub holds: Vec<HoldId>,
    /// Orders, in order.
    pub orders: Vec<OrderId>,
}

/// What a buyer has in all showtimes of a group.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct BuyerHoldings {
    /// Orders, by showtime and then in order: of each showtime the last 20, and 200 in all.
    pub orders: Vec<OrderView>,
    /// Showtimes in which the buyer holds something, or has a ticket that is not over.
    pub places: Vec<ShowtimeId>,
}
