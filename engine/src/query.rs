//! The queries of the state machines and their answers. New variants go at the end of each list.

mod amended;
mod directory;
mod money;
mod back_office;
mod notifications;
mod views;

use crate::{
    Calls, CategoryId, Contact, EventId, HoldId, Lane, Money, OfferId, OrderId, OrderState, OrganisationId, PaymentId,
    Picture, RefundPart, Refusal, RequestId, SeatId, SeatMap, Sequence, ShowtimeId, TicketNumber, Timestamp, DeliveryAttempt,
    UserId,
};
pub use amended::*;
pub use directory::*;
pub use money::*;
pub use back_office::*;
pub use notifications::*;
use serde::{Deserialize, Serialize};
use std::sync::Arc;
pub use views::*;

#[doc(hidden)]
pub use crate::compat::query::*;

/// A query to a shard.
///
/// This list grows with each rules level, so a `match` on it needs a wildcard arm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum ShardQuery {
    /// Everything public about a showtime, its settings and prices: [`ShardAnswer::Showtime`].
    Showtime(ShowtimeId),
    /// The state of every seat and area: [`ShardAnswer::Seats`].
    Seats(ShowtimeId),
    /// One ticket: [`ShardAnswer::Ticket`].
    Ticket {
        /// In the line of which showtime.
        showtime: ShowtimeId,
        /// Its number.
        number: TicketNumber,
    },
    /// The ticket of a buyer: [`ShardAnswer::Ticket`].
    TicketOf {
        /// In the line of which showtime.
        showtime: ShowtimeId,
        /// Whose.
        user: UserId,
    },
    /// A hold: [`ShardAnswer::Hold`].
    Hold(HoldId),
    /// An order: [`ShardAnswer::Order`].
    Order(OrderId),
    /// Figures for the organiser: [`ShardAnswer::Report`].
    Report(ShowtimeId),
    /// The layout: [`ShardAnswer::SeatMap`].
    SeatMap(ShowtimeId),
    /// Ids of all showtimes of the group, in order: [`ShardAnswer::Showtimes`].
    Showtimes,
    /// The draw, as far as it is published: [`ShardAnswer::Draw`].
    Draw(ShowtimeId),
    /// The proof that a ticket was in the draw: [`ShardAnswer::Receipt`].
    Receipt {
        /// In the line of which showtime.
        showtime: ShowtimeId,
        /// Its number.
        number: TicketNumber,
    },
    /// An entry of a waitlist: [`ShardAnswer::Waitlist`].
    Waitlist(OfferId),
    /// Live holds and orders of a buyer: [`ShardAnswer::Buyer`].
    Buyer {
        /// In which showtime.
        showtime: ShowtimeId,
        /// Whose.
        user: UserId,
    },
    /// The ticket at a place of the line: [`ShardAnswer::Ticket`]. There is none before the line has opened, because no
    /// place is final until then, and none before the first place or behind the last.
    TicketAt {
        /// In the line of which showtime.
        showtime: ShowtimeId,
        /// At which place, from 1.
        place: u64,
    },
    /// The name of the group's event history, and its last event: [`ShardAnswer::History`].
    History,
    /// The orders and tickets of a buyer in all showtimes of the group: [`ShardAnswer::Belongings`].
    Belongings(UserId),
    /// An order, and what was refunded of it: [`ShardAnswer::Bought`].
    Bought(OrderId),
    /// Free seats that are blocked for everybody but one channel: [`ShardAnswer::KeptSeats`].
    KeptSeats {
        /// In which showtime.
        showtime: ShowtimeId,
        /// Which channel, by name.
        channel: String,
    },
    /// How long wheelchair spaces and companion seats are reserved for buyers who need them:
    /// [`ShardAnswer::AccessibleHours`].
    AccessibleHours(ShowtimeId),
    /// Who takes part in a draw: [`ShardAnswer::Entrants`].
    Entrants(ShowtimeId),
    /// The proof that a ticket takes part in a draw: [`ShardAnswer::Inclusion`].
    Inclusion {
        /// In the line of which showtime.
        showtime: ShowtimeId,
        /// Its number.
        number: TicketNumber,
    },
    /// The public randomness that lines wait for, now or later: [`ShardAnswer::Beacons`].
    Beacons,
    /// Orders with a payment or refund under way, in order of id: those that are being charged, and those whose refund
    /// became due since the group has level 2: [`ShardAnswer::PaymentsUnderWay`].
    PaymentsUnderWay {
        /// Only after this one: where the last page ended.
        after: Option<OrderId>,
        /// The most orders to answer with; never more than 100.
        limit: u32,
    },
    /// The buyer of a hold, also for a while after the hold has ended: [`ShardAnswer::Holder`].
    Holder(HoldId),
    /// Orders of an organisation, the newest first: [`ShardAnswer::Orders`].
    Orders(OrderFilter),
    /// The sales of a showtime, by day: [`ShardAnswer::Sales`].
    Sales {
        /// Of which showtime.
        showtime: ShowtimeId,
        /// When each day begins, in order, because the engine knows no time zones. Earlier orders count for the first
        /// day.
        days: Vec<Timestamp>,
    },
    /// The blocked seats of a showtime, and why they are blocked: [`ShardAnswer::Blocks`].
    Blocks(ShowtimeId),
    /// How much this refund would return if it were made now: [`ShardAnswer::RefundOf`].
    RefundOf(RefundPart),
    /// How many buyers were called, over time: [`ShardAnswer::Calls`].
    Calls(ShowtimeId),
    /// When a draw closed, and whether it was moved: [`ShardAnswer::DrawTimes`].
    DrawTimes(ShowtimeId),
    /// Whether the limit for a buyer also holds for each e-mail address: [`ShardAnswer::CountsAddresses`].
    CountsAddresses(ShowtimeId),
    /// Whether a ticket missed its call and keeps its place: [`ShardAnswer::KeepsPlace`].
    KeepsPlace {
        /// In the line of which showtime.
        showtime: ShowtimeId,
        /// Its number.
        number: TicketNumber,
    },
    /// The places of each area: [`ShardAnswer::AreaSizes`].
    AreaSizes(ShowtimeId),
    /// The seats that were sold through channels, and so have lost their blocks: [`ShardAnswer::Blocks`], one for each channel.
    SoldByChannel(ShowtimeId),
    /// Whether a request would get a reply that it has had before: [`ShardAnswer::Remembers`].
    Remembers(RequestId),
    /// The prices of a showtime over time, and whether it takes place: [`ShardAnswer::Particulars`].
    Particulars(ShowtimeId),
    /// How far the buyers of a showtime have got their money back: [`ShardAnswer::Repayment`].
    Repayment(ShowtimeId),
    /// The same as [`Sales`](Self::Sales), with what the places have cost: [`ShardAnswer::Takings`].
    Takings {
        /// Of which showtime.
        showtime: ShowtimeId,
        /// When each day begins, in order.
        days: Vec<Timestamp>,
    },
    /// The generation of the link to an order: [`ShardAnswer::Link`].
    Link(OrderId),
    /// The picture of an event: [`ShardAnswer::Picture`].
    Picture(OrganisationId, EventId),
    /// How far buyers got, and how fast a showtime sold: [`ShardAnswer::Demand`].
    Demand(ShowtimeId),
    /// What organisers did to an order since its group has level 3: [`ShardAnswer::OrderNotes`].
    OrderNotes(OrderId),
    /// An order with its transactions: [`ShardAnswer::Money`].
    Money(OrderId),
    /// Orders with a payment or refund under way: [`ShardAnswer::MoneyDue`].
    MoneyDue(MoneyFilter),
    /// The transactions that have these references, up to [`REFERENCES_MAX`]: [`ShardAnswer::Referenced`].
    Referenced(Vec<String>),
    /// The money of an organisation that moved in a span of time: [`ShardAnswer::Ledger`].
    Ledger(LedgerFilter),
    /// The sinks that relays serve, or only the one with this name: [`ShardAnswer::Sinks`].
    Sinks(Option<String>),
    /// Parked lanes, in order: [`ShardAnswer::Lanes`].
    Lanes(LaneFilter),
    /// What waits in a parked lane: [`ShardAnswer::Parked`].
    Parked {
        /// Of which sink.
        sink: String,
        /// Which lane.
        lane: Lane,
        /// The most parcels to answer with; never more than [`PARKED_PER_ANSWER_MAX`], and fewer if they are large.
        limit: u32,
    },
    /// The log of a receiver: [`ShardAnswer::Tries`].
    Tries {
        /// Of which sink.
        sink: String,
        /// Which receiver.
        receiver: u64,
    },
    /// Who of these places in line has left a contact: [`ShardAnswer::Reachable`].
    Reachable {
        /// In the line of which showtime.
        showtime: ShowtimeId,
        /// The first place.
        from: u64,
        /// The last place.
        to: u64,
    },
    /// A ticket with the contact of its buyer: [`ShardAnswer::Contact`].
    Contact {
        /// In the line of which showtime.
        showtime: ShowtimeId,
        /// Its number.
        number: TicketNumber,
    },
    /// An order with what a mail about it needs: [`ShardAnswer::Addressee`].
    Addressee(OrderId),
    /// The messages to the ticket holders of a showtime: [`ShardAnswer::Messages`].
    Messages(ShowtimeId),
    /// About people: [`ShardAnswer::People`].
    People(crate::PeopleQuery),
}

/// Which orders are wanted. All conditions must hold.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct OrderFilter {
    /// Of showtimes of this organisation.
    pub organisation: OrganisationId,
    /// Only of this showtime.
    pub showtime: Option<ShowtimeId>,
    /// Only in this state.
    pub state: Option<OrderState>,
    /// Found in the address or in the name, whatever their case and accents.
    pub text: Option<String>,
    /// Orders that have one of these seats are found as well, whatever the text.
    pub seats: Vec<(ShowtimeId, SeatId)>,
    /// Only those placed before this one: where the last page ended.
    pub before: Option<OrderId>,
    /// The most orders to answer with; never more than 1,000.
    pub limit: u32,
}

/// The answer of a shard. What does not exist is `None`.
///
/// This list grows with each rules level, so a `match` on it needs a wildcard arm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum ShardAnswer {
    /// To [`ShardQuery::Showtime`].
    Showtime(Option<Box<ShowtimeView>>),
    /// To [`ShardQuery::Seats`].
    Seats(Option<Box<SeatsView>>),
    /// To [`ShardQuery::Ticket`], [`ShardQuery::TicketOf`] and [`ShardQuery::TicketAt`].
    Ticket(Option<TicketView>),
    /// To [`ShardQuery::Hold`].
    Hold(HoldAnswer),
    /// To [`ShardQuery::Order`].
    Order(Option<Box<OrderView>>),
    /// To [`ShardQuery::Report`].
    Report(Option<Box<Report>>),
    /// To [`ShardQuery::SeatMap`].
    SeatMap(Option<Arc<SeatMap>>),
    /// To [`ShardQuery::Showtimes`].
    Showtimes(Vec<ShowtimeId>),
    /// To [`ShardQuery::Draw`].
    Draw(Option<DrawView>),
    /// To [`ShardQuery::Receipt`]: `None` also for a ticket that was not in the draw.
    Receipt(Option<Box<Receipt>>),
    /// To [`ShardQuery::Waitlist`].
    Waitlist(Option<WaitlistView>),
    /// To [`ShardQuery::Buyer`].
    Buyer(Option<BuyerView>),
    /// To [`ShardQuery::History`].
    History {
        /// 0 while it has no name: see [`StateMachine::history`](crate::StateMachine::history).
        history: u64,
        /// The last event of the group.
        sequence: Sequence,
    },
    /// To [`ShardQuery::Belongings`].
    Belongings(Box<BuyerHoldings>),
    /// To [`ShardQuery::Bought`].
    Bought(Option<Box<BoughtView>>),
    /// To [`ShardQuery::KeptSeats`], in order.
    KeptSeats(Vec<SeatId>),
    /// To [`ShardQuery::AccessibleHours`]: until this many hours before the show. `None`: anybody may pick them at any
    /// time.
    AccessibleHours(Option<u32>),
    /// To [`ShardQuery::Entrants`]: `None` until they are fixed, and for a line without a draw.
    Entrants(Option<Entrants>),
    /// To [`ShardQuery::Inclusion`]: `None` until the entrants are fixed, and for a ticket that is not among them.
    Inclusion(Option<Box<Inclusion>>),
    /// To [`ShardQuery::Beacons`], in the order in which the lines open, 1,000 at most.
    Beacons(Vec<PlannedBeacon>),
    /// To [`ShardQuery::PaymentsUnderWay`].
    PaymentsUnderWay(Vec<MoneyUnderWay>),
    /// To [`ShardQuery::Holder`]: `None` for a hold that never existed, and for one that ended long ago or below level
    /// 2.
    Holder(Option<Holder>),
    /// To [`ShardQuery::Orders`].
    Orders {
        /// The newest first.
        orders: Vec<BoughtView>,
        /// Where the next page begins, if there is one. The group searches a limited number of orders per page, so a
        /// page that is not full can still have a next one.
        next: Option<OrderId>,
    },
    /// To [`ShardQuery::Sales`].
    Sales(Option<SalesView>),
    /// To [`ShardQuery::Blocks`], in the order in which they are numbered.
    Blocks(Option<Vec<BlockView>>),
    /// To [`ShardQuery::RefundOf`]: the money, or why there can be no refund.
    RefundOf(Result<Money, Refusal>),
    /// To [`ShardQuery::Calls`]: `None` before the line opens. For a line that opened below level 2, `None` until
    /// somebody is called.
    Calls(Option<Calls>),
    /// To [`ShardQuery::DrawTimes`]. Nothing is known of what happened below level 3.
    DrawTimes(DrawTimes),
    /// To [`ShardQuery::CountsAddresses`].
    CountsAddresses(bool),
    /// To [`ShardQuery::KeepsPlace`]: whether the buyer gets the place back by joining again.
    KeepsPlace(bool),
    /// To [`ShardQuery::AreaSizes`], in the order of the layout.
    AreaSizes(Vec<AreaSize>),
    /// To [`ShardQuery::Remembers`].
    Remembers(bool),
    /// To [`ShardQuery::Particulars`].
    Particulars(Option<Box<ShowtimeTerms>>),
    /// To [`ShardQuery::Repayment`].
    Repayment(Option<Box<RefundProgress>>),
    /// To [`ShardQuery::Takings`]: the sales, and the worth of each line of what is sold.
    Takings(Option<(SalesView, Vec<Money>)>),
    /// To [`ShardQuery::Link`].
    Link(Option<u8>),
    /// To [`ShardQuery::Picture`].
    Picture(Option<Arc<Picture>>),
    /// To [`ShardQuery::Demand`].
    Demand(Option<Box<Demand>>),
    /// To [`ShardQuery::OrderNotes`]: the last 20, the oldest first.
    OrderNotes(Vec<OrderNote>),
    /// To [`ShardQuery::Money`].
    Money(Option<Box<MoneyView>>),
    /// To [`ShardQuery::MoneyDue`].
    MoneyDue(MoneyPage),
    /// To [`ShardQuery::Referenced`]: for each reference in turn, the first transaction that has it.
    Referenced(Vec<Option<(OrderId, PaymentId)>>),
    /// To [`ShardQuery::Ledger`].
    Ledger {
        /// Those of the newest order first.
        lines: Vec<LedgerLine>,
        /// Where the next page begins, if there is one. An empty page can have a next one too.
        next: Option<OrderId>,
    },
    /// To [`ShardQuery::Sinks`].
    Sinks(SinksView),
    /// To [`ShardQuery::Lanes`].
    Lanes(Vec<LaneView>),
    /// To [`ShardQuery::Parked`].
    Parked(ParkedView),
    /// To [`ShardQuery::Tries`], the oldest first.
    Tries(Vec<DeliveryAttempt>),
    /// To [`ShardQuery::Reachable`].
    Reachable(Reachable),
    /// To [`ShardQuery::Contact`]: `None` also if the buyer has left none.
    Contact(Option<Box<(TicketView, Contact)>>),
    /// To [`ShardQuery::Addressee`].
    Addressee(Option<Box<Addressee>>),
    /// To [`ShardQuery::Messages`], the oldest first.
    Messages(Vec<HolderMessage>),
    /// To [`ShardQuery::People`].
    People(crate::PeopleAnswer),
}

/// The sales of a showtime, by the day of the order.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SalesView {
    /// By day, then by channel, then by category.
    pub sold: Vec<SoldOnDay>,
    /// By day, then by channel.
    pub returned: Vec<ReturnedOnDay>,
}

/// Money refunded or due for refund, of orders that were placed on one day and held through one channel.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReturnedOnDay {
    /// The index of the day in the list of the query.
    pub day: u32,
    /// The channel, by name.
    pub channel: Option<String>,
    /// How much.
    pub amount: Money,
}

/// Places sold of one category, ordered on one day and held through one channel. Returned places do not count.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SoldOnDay {
    /// The index of the day in the list of the query.
    pub day: u32,
    /// The channel, by name.
    pub channel: Option<String>,
    /// The category.
    pub category: CategoryId,
    /// How many seats and places.
    pub quantity: u64,
}

/// The places of an area in one showtime.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AreaSize {
    /// All of them.
    pub capacity: u32,
    /// Those that are not on sale.
    pub kept_back: u32,
}

impl AreaSize {
    /// Those that are on sale, held or sold.
    pub fn on_sale(self) -> u32 {
        self.capacity.saturating_sub(self.kept_back)
    }
}

/// Seats that were blocked together.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BlockView {
    /// Why.
    pub reason: String,
    /// The channel that may take them, by name.
    pub channel: Option<String>,
    /// The seats, in order, including those that are held through the channel.
    pub seats: Vec<SeatId>,
}

/// The buyer of a hold, live or ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Holder {
    /// In which showtime.
    pub showtime: ShowtimeId,
    /// The buyer.
    pub user: UserId,
}
