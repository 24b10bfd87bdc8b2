//! The queries to a shard, and its answers.

use crate::{
    Addressee, AreaSize, BlockView, BoughtView, BuyerHoldings, BuyerView, Calls, ChangePosition, Contact,
    DeliveryAttempt, Demand, DrawTimes, DrawView, Entrants, EventId, HoldAnswer, HoldId, Holder, HolderMessage,
    Inclusion, Lane, LaneFilter, LaneView, LedgerFilter, LedgerLine, Money, MoneyFilter, MoneyPage, MoneyUnderWay,
    MoneyView, OfferId, OrderChanges, OrderFilter, OrderId, OrderKey, OrderNote, OrderView, OrganisationId, ParkedView,
    PaymentId, Picture, PlannedBeacon, PollCursor, PollPage, PollQueue, PollQueues, Reachable, Receipt, RefundPart,
    RefundProgress, Refusal, Report, RequestId, SalesView, SeatId, SeatMap, SeatsView, Sequence, ShopData, ShowtimeId,
    ShowtimeTerms, ShowtimeView, SinksView, TicketNumber, TicketView, Timestamp, UserId, WaitlistView,
};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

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
        /// The showtime.
        showtime: ShowtimeId,
        /// Its number.
        number: TicketNumber,
    },
    /// The ticket of a buyer: [`ShardAnswer::Ticket`].
    TicketOf {
        /// The showtime.
        showtime: ShowtimeId,
        /// The buyer.
        user: UserId,
    },
    /// A hold: [`ShardAnswer::Hold`].
    Hold(HoldId),
    /// An order: [`ShardAnswer::Order`].
    Order(OrderId),
    /// Statistics for the organiser: [`ShardAnswer::Report`].
    Report(ShowtimeId),
    /// The layout: [`ShardAnswer::SeatMap`].
    SeatMap(ShowtimeId),
    /// Ids of all showtimes of the group, in order: [`ShardAnswer::Showtimes`].
    Showtimes,
    /// The draw data published so far: [`ShardAnswer::Draw`].
    Draw(ShowtimeId),
    /// The proof that a ticket was in the draw: [`ShardAnswer::Receipt`].
    Receipt {
        /// The showtime.
        showtime: ShowtimeId,
        /// Its number.
        number: TicketNumber,
    },
    /// An entry of a waitlist: [`ShardAnswer::Waitlist`].
    Waitlist(OfferId),
    /// Live holds and orders of a buyer: [`ShardAnswer::Buyer`].
    Buyer {
        /// The showtime.
        showtime: ShowtimeId,
        /// The buyer.
        user: UserId,
    },
    /// The ticket at a queue position: [`ShardAnswer::Ticket`]. `None` if the position is out of range or the queue has
    /// not opened, because positions are not final until then.
    TicketAt {
        /// The showtime.
        showtime: ShowtimeId,
        /// The queue position, from 1.
        place: u64,
    },
    /// The id of the group's event history, and its last event: [`ShardAnswer::History`].
    History,
    /// The orders and tickets of a buyer in all showtimes of the group: [`ShardAnswer::Holdings`].
    Holdings(UserId),
    /// An order with its refunded places: [`ShardAnswer::Bought`].
    Bought(OrderId),
    /// Free seats that are blocked for everybody but one channel: [`ShardAnswer::KeptSeats`].
    KeptSeats {
        /// The showtime.
        showtime: ShowtimeId,
        /// The channel, by name.
        channel: String,
    },
    /// How long wheelchair spaces and companion seats are reserved for buyers who need them:
    /// [`ShardAnswer::AccessibleHours`].
    AccessibleHours(ShowtimeId),
    /// The entrants of a draw: [`ShardAnswer::Entrants`].
    Entrants(ShowtimeId),
    /// The proof that a ticket takes part in a draw: [`ShardAnswer::Inclusion`].
    Inclusion {
        /// The showtime.
        showtime: ShowtimeId,
        /// Its number.
        number: TicketNumber,
    },
    /// The randomness beacon rounds that pending draws need: [`ShardAnswer::Beacons`].
    Beacons,
    /// Orders with a payment or refund in progress, sorted by id: [`ShardAnswer::PaymentsUnderWay`]. Refunds are
    /// tracked from level 2.
    PaymentsUnderWay {
        /// The pagination cursor: only results after this one.
        after: Option<OrderId>,
        /// The maximum number of orders to return; never more than 100.
        limit: u32,
    },
    /// The buyer of an active or recently ended hold: [`ShardAnswer::Holder`].
    Holder(HoldId),
    /// Orders of an organisation, the newest first: [`ShardAnswer::Orders`].
    Orders(OrderFilter),
    /// The sales of a showtime, by day: [`ShardAnswer::Sales`].
    Sales {
        /// The showtime.
        showtime: ShowtimeId,
        /// The start of each day, ascending. The caller supplies these because the engine has no time zone data.
        /// Earlier orders count towards the first day.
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
    /// Whether the limit for a buyer also applies to each email address: [`ShardAnswer::CountsAddresses`].
    CountsAddresses(ShowtimeId),
    /// Whether a ticket missed its call and keeps its queue position: [`ShardAnswer::KeepsPlace`].
    KeepsPlace {
        /// The showtime.
        showtime: ShowtimeId,
        /// Its number.
        number: TicketNumber,
    },
    /// The size of each standing area: [`ShardAnswer::AreaSizes`].
    AreaSizes(ShowtimeId),
    /// The seats sold through each sales channel, which are no longer blocked: [`ShardAnswer::Blocks`], with one entry
    /// per channel.
    SoldByChannel(ShowtimeId),
    /// Whether a request is in the idempotency cache: [`ShardAnswer::Remembers`].
    Remembers(RequestId),
    /// A showtime's price history and cancellation status: [`ShardAnswer::Terms`].
    Terms(ShowtimeId),
    /// The refund progress of a showtime: [`ShardAnswer::Repayment`].
    Repayment(ShowtimeId),
    /// Like [`Sales`](Self::Sales), with revenue: [`ShardAnswer::SalesValues`].
    SalesValues {
        /// The showtime.
        showtime: ShowtimeId,
        /// When each day begins, in order.
        days: Vec<Timestamp>,
    },
    /// The generation of the link to an order: [`ShardAnswer::Link`].
    Link(OrderId),
    /// The picture of an event: [`ShardAnswer::Picture`].
    Picture(OrganisationId, EventId),
    /// A showtime's conversion funnel and sales velocity: [`ShardAnswer::Demand`].
    Demand(ShowtimeId),
    /// An order's change history, recorded from level 3: [`ShardAnswer::OrderNotes`].
    OrderNotes(OrderId),
    /// An order with its transactions: [`ShardAnswer::Money`].
    Money(OrderId),
    /// Orders with a payment or refund in progress: [`ShardAnswer::MoneyDue`].
    MoneyDue(MoneyFilter),
    /// The transactions that have these references, up to [`REFERENCES_MAX`]: [`ShardAnswer::Referenced`].
    Referenced(Vec<String>),
    /// An organisation's ledger entries for a period: [`ShardAnswer::Ledger`].
    Ledger(LedgerFilter),
    /// The sinks that relays serve, or only the one with this name: [`ShardAnswer::Sinks`].
    Sinks(Option<String>),
    /// Dead-lettered lanes, in order: [`ShardAnswer::Lanes`].
    Lanes(LaneFilter),
    /// The messages in a dead-lettered lane: [`ShardAnswer::Parked`].
    Parked {
        /// The sink.
        sink: String,
        /// The lane.
        lane: Lane,
        /// The maximum number of messages to return; never more than [`PARKED_PER_ANSWER_MAX`](crate::PARKED_PER_ANSWER_MAX), and fewer if they are
        /// large.
        limit: u32,
    },
    /// A receiver's delivery log: [`ShardAnswer::DeliveryAttempts`].
    DeliveryAttempts {
        /// The sink.
        sink: String,
        /// The receiver.
        receiver: u64,
    },
    /// The tickets in a range of queue positions that have contact details: [`ShardAnswer::Reachable`].
    Reachable {
        /// The showtime.
        showtime: ShowtimeId,
        /// The first queue position.
        from: u64,
        /// The last queue position.
        to: u64,
    },
    /// A ticket with the contact of its buyer: [`ShardAnswer::Contact`].
    Contact {
        /// The showtime.
        showtime: ShowtimeId,
        /// Its number.
        number: TicketNumber,
    },
    /// An order with the data needed to email its buyer: [`ShardAnswer::Addressee`].
    Addressee(OrderId),
    /// The messages to the ticket holders of a showtime: [`ShardAnswer::Messages`].
    Messages(ShowtimeId),
    /// An identity query: [`ShardAnswer::Identity`].
    Identity(crate::IdentityQuery),
    /// The queues in which a poll is due at this time: [`ShardAnswer::PollQueues`].
    PollQueues(Timestamp),
    /// The orders of a queue whose poll is due: [`ShardAnswer::PollsDue`].
    PollsDue {
        /// The queue.
        queue: PollQueue,
        /// The current time.
        now: Timestamp,
        /// The pagination cursor.
        after: Option<PollCursor>,
    },
    /// An order's lines and transfers: [`ShardAnswer::OrderLines`].
    OrderLines(OrderId),
    /// One page of a showtime's passes: [`ShardAnswer::Passes`].
    Passes {
        /// The showtime.
        showtime: ShowtimeId,
        /// 0, or the previous page's `next`.
        from: u64,
    },
    /// The arrivals at a showtime: [`ShardAnswer::Arrivals`].
    Arrivals(ShowtimeId),
    /// A showtime's return terms: [`ShardAnswer::ReturnTerms`].
    ReturnTerms(ShowtimeId),
    /// A waitlist's settings and demand: [`ShardAnswer::WaitlistStatus`].
    WaitlistStatus(ShowtimeId),
    /// A waitlist entry with its contact: [`ShardAnswer::WaitlistEntry`].
    WaitlistEntry(OfferId),
    /// A buyer's waitlist entry: [`ShardAnswer::WaitlistEntry`].
    WaitlistEntryOf {
        /// The showtime.
        showtime: ShowtimeId,
        /// The buyer.
        user: UserId,
    },
    /// The group's standing waitlist offers after this entry: [`ShardAnswer::WaitlistOffers`].
    WaitlistOffers(Option<OfferId>),
    /// The waitlist entries and received transfers of an email address: [`ShardAnswer::AddressRecords`].
    AddressRecords(crate::ExactAddress),
    /// Like [`Self::Orders`], but only the orders with this key, which are found by an index: [`ShardAnswer::Orders`].
    OrdersByKey(Box<OrderFilter>, OrderKey),
    /// What shops have attached to these orders, of which the first 1,000 count: [`ShardAnswer::ShopData`].
    ShopData(Vec<OrderId>),
    /// An organisation's orders in the order of their last change: [`ShardAnswer::OrderChanges`].
    OrderChanges {
        /// The organisation.
        organisation: OrganisationId,
        /// Only orders that last changed after this position.
        after: ChangePosition,
        /// The maximum number of orders to return. The answer may have fewer although more follow.
        limit: u32,
    },
    /// How many recipients each of a showtime's messages has had so far: [`ShardAnswer::MessageRecipients`].
    MessageRecipients(ShowtimeId),
    /// The refund that brought an order's refunds, paid or due, to a total: [`ShardAnswer::RefundReaching`].
    RefundReaching {
        /// The order.
        order: OrderId,
        /// The total, in minor units.
        total: i64,
    },
    /// A showtime's ticket types and tax terms: [`ShardAnswer::PricingOptions`].
    PricingOptions(ShowtimeId),
    /// A showtime's promo codes, in alphabetical order: [`ShardAnswer::PromoCodes`].
    PromoCodes(ShowtimeId),
    /// The price of a selection: [`ShardAnswer::Quote`].
    Quote(Box<crate::QuoteRequest>),
    /// The price of an exchange: [`ShardAnswer::ExchangeQuote`].
    ExchangeQuote(Box<crate::Exchange>),
    /// The lines of those orders, among the first [`PRICED_ORDERS_MAX`](crate::PRICED_ORDERS_MAX), that have their own
    /// line prices. The lines of all others cost the list price: [`ShardAnswer::PricedOrders`].
    PricedOrders(Vec<OrderId>),
    /// A showtime's sales by ticket type, promo code and tax rate: [`ShardAnswer::SalesBreakdown`].
    SalesBreakdown(ShowtimeId),
    /// One page of an organisation's counter entries: [`ShardAnswer::CounterEntries`].
    CounterEntries(crate::CounterFilter),
    /// An order's receipts and credit notes: [`ShardAnswer::OrderReceipts`].
    OrderReceipts(OrderId),
    /// One page of an organisation's receipts and credit notes: [`ShardAnswer::Receipts`].
    Receipts(crate::ReceiptFilter),
    /// The contact of a buyer who is queued, or was on a cancelled showtime's waitlist: [`ShardAnswer::BuyerContact`].
    BuyerContact(ShowtimeId, UserId),
    /// The accounts of up to [`PRICED_ORDERS_MAX`](crate::PRICED_ORDERS_MAX) orders: [`ShardAnswer::OrderAccounts`].
    OrderAccounts(Vec<OrderId>),
    /// An organisation's first 1,000 orders with a shortfall: [`ShardAnswer::OrderAccounts`].
    Shortfalls(OrganisationId),
    /// The content of an order's documents: [`ShardAnswer::DocumentContents`].
    DocumentContents(OrderId),
    /// A showtime's further pricing settings: [`ShardAnswer::PricingDetails`].
    PricingDetails(ShowtimeId),
    /// What a return would refund: [`ShardAnswer::Amount`].
    ReturnQuote(crate::ReturnPasses),
    /// What a counter sale would give away: [`ShardAnswer::Amount`].
    GivenAwayBySale(Box<crate::SellAtCounter>),
    /// What an exchange would waive or give away: [`ShardAnswer::Amount`].
    GivenAwayByExchange(Box<crate::ExchangeSeats>),
    /// The orders since a time, before a cursor that starts at `u64::MAX`: [`ShardAnswer::ProviderUse`].
    ProviderUse(Timestamp, u64),
    /// A showtime's orders from a cursor that starts at 0: [`ShardAnswer::CancellationTasks`].
    CancellationTasks(ShowtimeId, u64),
    /// A showtime's orders from a cursor that starts at 0: [`ShardAnswer::CheckInCounts`].
    CheckInCounts(ShowtimeId, u64),
    /// The sales that a restore has paused: [`ShardAnswer::Showtimes`].
    PausedByRestore,
    /// What staff would refund for particular passes: [`ShardAnswer::Amount`].
    RefundQuote(crate::RefundPasses),
    /// The real showtimes whose open queue has at least this many uncalled buyers, and has changed since this time:
    /// [`ShardAnswer::Showtimes`].
    BusyQueues(u64, Timestamp),
    /// Everything public about a sale, with its prices at this time: [`ShardAnswer::PublicStatus`].
    PublicStatus(ShowtimeId, Timestamp),
    /// The write-offs of a showtime's orders: [`ShardAnswer::WriteOffs`].
    WriteOffs(ShowtimeId),
    /// The counter accounts of up to [`PRICED_ORDERS_MAX`](crate::PRICED_ORDERS_MAX) orders:
    /// [`ShardAnswer::CounterAccounts`].
    CounterAccounts(Vec<OrderId>),
    /// What ticket types and a promo code would take off a counter sale: [`ShardAnswer::Amount`].
    ReducedBySale(Box<crate::SellAtCounter>),
    /// The showtimes that the filter selects: [`ShardAnswer::Showtimes`].
    TaxGaps(Box<crate::TaxGapFilter>),
    /// An order's lines, with what its showtime's terms allow: [`ShardAnswer::OrderPasses`].
    OrderPasses(OrderId),
    /// The names that a showtime's doors check, from a cursor that starts at 0: [`ShardAnswer::LeadBookers`].
    LeadBookers(ShowtimeId, u64),
    /// One entry of a ballot: [`ShardAnswer::BallotEntry`].
    BallotEntry(crate::TicketId),
    /// The sales and rounds that are scheduled to open by this time, and have not: [`ShardAnswer::Openings`].
    Openings(Timestamp),
    /// Like `OrdersByKey`, but only the paid orders of coming performances whose entry codes are still those that
    /// were emailed to a former address: [`ShardAnswer::Orders`].
    OrdersWithOldCodes(Box<OrderFilter>, OrderKey),
    /// The names of a showtime's sales channels: [`ShardAnswer::Channels`].
    Channels(ShowtimeId),
    /// The level of the group when it created a showtime, or 1 if that was below 6: [`ShardAnswer::CreatedAtLevel`].
    CreatedAtLevel(ShowtimeId),
}

/// The answer of a shard. Missing entities are `None`.
///
/// This list grows with each rules level, so a `match` on it needs a wildcard arm.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum ShardAnswer {
    /// The answer to [`ShardQuery::Showtime`].
    Showtime(Option<Box<ShowtimeView>>),
    /// The answer to [`ShardQuery::Seats`].
    Seats(Option<Box<SeatsView>>),
    /// The answer to [`ShardQuery::Ticket`], [`ShardQuery::TicketOf`] and [`ShardQuery::TicketAt`].
    Ticket(Option<TicketView>),
    /// The answer to [`ShardQuery::Hold`].
    Hold(HoldAnswer),
    /// The answer to [`ShardQuery::Order`].
    Order(Option<Box<OrderView>>),
    /// The answer to [`ShardQuery::Report`].
    Report(Option<Box<Report>>),
    /// The answer to [`ShardQuery::SeatMap`].
    SeatMap(Option<Arc<SeatMap>>),
    /// The answer to [`ShardQuery::Showtimes`].
    Showtimes(Vec<ShowtimeId>),
    /// The answer to [`ShardQuery::Draw`].
    Draw(Option<DrawView>),
    /// The answer to [`ShardQuery::Receipt`]: `None` also for a ticket that was not in the draw.
    Receipt(Option<Box<Receipt>>),
    /// The answer to [`ShardQuery::Waitlist`].
    Waitlist(Option<WaitlistView>),
    /// The answer to [`ShardQuery::Buyer`].
    Buyer(Option<BuyerView>),
    /// The answer to [`ShardQuery::History`].
    History {
        /// The history id, or 0 if none is assigned: see [`StateMachine::history`](crate::StateMachine::history).
        history: u64,
        /// The last event of the group.
        sequence: Sequence,
    },
    /// The answer to [`ShardQuery::Holdings`].
    Holdings(Box<BuyerHoldings>),
    /// The answer to [`ShardQuery::Bought`].
    Bought(Option<Box<BoughtView>>),
    /// The answer to [`ShardQuery::KeptSeats`], in order.
    KeptSeats(Vec<SeatId>),
    /// The answer to [`ShardQuery::AccessibleHours`]: how many hours before the showtime the reservation ends. `None`
    /// if the seats are not reserved.
    AccessibleHours(Option<u32>),
    /// The answer to [`ShardQuery::Entrants`]: `None` until they are fixed, and for a queue without a draw.
    Entrants(Option<Entrants>),
    /// The answer to [`ShardQuery::Inclusion`]: `None` until the entrants are fixed, and for a ticket that is not among
    /// them.
    Inclusion(Option<Box<Inclusion>>),
    /// The answer to [`ShardQuery::Beacons`], in the order in which the queues open, 1,000 at most.
    Beacons(Vec<PlannedBeacon>),
    /// The answer to [`ShardQuery::PaymentsUnderWay`].
    PaymentsUnderWay(Vec<MoneyUnderWay>),
    /// The answer to [`ShardQuery::Holder`]: `None` for a hold that never existed, and for one that ended long ago or
    /// below level 2.
    Holder(Option<Holder>),
    /// The answer to [`ShardQuery::Orders`].
    Orders {
        /// The matching orders, newest first.
        orders: Vec<BoughtView>,
        /// The cursor for the next page, if any. The group searches a limited number of orders per page, so a page that
        /// is not full can still have a next one.
        next: Option<OrderId>,
    },
    /// The answer to [`ShardQuery::Sales`].
    Sales(Option<SalesView>),
    /// The answer to [`ShardQuery::Blocks`], in the order in which they are numbered.
    Blocks(Option<Vec<BlockView>>),
    /// The answer to [`ShardQuery::RefundOf`]: the amount, or the reason why the refund would be refused.
    RefundOf(Result<Money, Refusal>),
    /// The answer to [`ShardQuery::Calls`]: `None` before the queue opens. For a queue that opened below level 2,
    /// `None` until somebody is called.
    Calls(Option<Calls>),
    /// The answer to [`ShardQuery::DrawTimes`]. These times are recorded from level 3.
    DrawTimes(DrawTimes),
    /// The answer to [`ShardQuery::CountsAddresses`].
    CountsAddresses(bool),
    /// The answer to [`ShardQuery::KeepsPlace`]: whether rejoining restores the buyer's queue position.
    KeepsPlace(bool),
    /// The answer to [`ShardQuery::AreaSizes`], in the order of the layout.
    AreaSizes(Vec<AreaSize>),
    /// The answer to [`ShardQuery::Remembers`].
    Remembers(bool),
    /// The answer to [`ShardQuery::Terms`].
    Terms(Option<Box<ShowtimeTerms>>),
    /// The answer to [`ShardQuery::Repayment`].
    Repayment(Option<Box<RefundProgress>>),
    /// The answer to [`ShardQuery::SalesValues`]: the sales, and the revenue of each entry in `sold`.
    SalesValues(Option<(SalesView, Vec<Money>)>),
    /// The answer to [`ShardQuery::Link`].
    Link(Option<u8>),
    /// The answer to [`ShardQuery::Picture`].
    Picture(Option<Arc<Picture>>),
    /// The answer to [`ShardQuery::Demand`].
    Demand(Option<Box<Demand>>),
    /// The answer to [`ShardQuery::OrderNotes`]: the last 20, the oldest first.
    OrderNotes(Vec<OrderNote>),
    /// The answer to [`ShardQuery::Money`].
    Money(Option<Box<MoneyView>>),
    /// The answer to [`ShardQuery::MoneyDue`].
    MoneyDue(MoneyPage),
    /// The answer to [`ShardQuery::Referenced`]: for each reference in turn, the first transaction that has it.
    /// A reversed entry is returned only if there is no other.
    Referenced(Vec<Option<(OrderId, PaymentId)>>),
    /// The answer to [`ShardQuery::Ledger`].
    Ledger {
        /// The ledger entries, newest order first.
        lines: Vec<LedgerLine>,
        /// The cursor for the next page, if any. It may be set even if this page is empty.
        next: Option<OrderId>,
    },
    /// The answer to [`ShardQuery::Sinks`].
    Sinks(SinksView),
    /// The answer to [`ShardQuery::Lanes`].
    Lanes(Vec<LaneView>),
    /// The answer to [`ShardQuery::Parked`].
    Parked(ParkedView),
    /// The answer to [`ShardQuery::DeliveryAttempts`], the oldest first.
    DeliveryAttempts(Vec<DeliveryAttempt>),
    /// The answer to [`ShardQuery::Reachable`].
    Reachable(Reachable),
    /// The answer to [`ShardQuery::Contact`]. `None` if the ticket is unknown or its buyer gave no contact details.
    Contact(Option<Box<(TicketView, Contact)>>),
    /// The answer to [`ShardQuery::Addressee`].
    Addressee(Option<Box<Addressee>>),
    /// The answer to [`ShardQuery::Messages`], the oldest first.
    Messages(Vec<HolderMessage>),
    /// The answer to [`ShardQuery::Identity`].
    Identity(crate::IdentityAnswer),
    /// The answer to [`ShardQuery::PollQueues`].
    PollQueues(PollQueues),
    /// The answer to [`ShardQuery::PollsDue`].
    PollsDue(PollPage),
    /// The answer to [`ShardQuery::OrderLines`].
    OrderLines(Option<Box<crate::OrderLines>>),
    /// The answer to [`ShardQuery::Passes`].
    Passes(Option<crate::PassPage>),
    /// The answer to [`ShardQuery::Arrivals`].
    Arrivals(Option<Box<crate::Arrivals>>),
    /// The answer to [`ShardQuery::ReturnTerms`].
    ReturnTerms(Option<crate::ReturnTerms>),
    /// The answer to [`ShardQuery::WaitlistStatus`].
    WaitlistStatus(Option<crate::WaitlistStatus>),
    /// The answer to [`ShardQuery::WaitlistEntry`].
    WaitlistEntry(Option<Box<crate::WaitlistEntry>>),
    /// The answer to [`ShardQuery::WaitlistOffers`].
    WaitlistOffers(crate::WaitlistOffers),
    /// The answer to [`ShardQuery::AddressRecords`].
    AddressRecords(crate::AddressRecords),
    /// The answer to [`ShardQuery::ShopData`]. Orders without any are left out.
    ShopData(Vec<(OrderId, ShopData)>),
    /// The answer to [`ShardQuery::OrderChanges`]. `None` below level 4, where changes are not tracked.
    OrderChanges(Option<OrderChanges>),
    /// The answer to [`ShardQuery::MessageRecipients`], the oldest first. A message sent below level 4 has no count.
    MessageRecipients(Vec<Option<u64>>),
    /// The answer to [`ShardQuery::RefundReaching`]. `None` unless the order's notes have exactly one such refund.
    RefundReaching(Option<crate::Money>),
    /// The answer to [`ShardQuery::PricingOptions`].
    PricingOptions(Option<Box<crate::PricingOptions>>),
    /// The answer to [`ShardQuery::PromoCodes`].
    PromoCodes(Vec<crate::PromoCodeView>),
    /// The answer to [`ShardQuery::Quote`]: the price, or why an order would be refused.
    Quote(Result<Box<crate::Quote>, crate::Refusal>),
    /// The answer to [`ShardQuery::ExchangeQuote`]: the price, or why the exchange would be refused.
    ExchangeQuote(Result<Box<crate::ExchangeQuote>, crate::Refusal>),
    /// The answer to [`ShardQuery::PricedOrders`].
    PricedOrders(Vec<crate::OrderLines>),
    /// The answer to [`ShardQuery::SalesBreakdown`].
    SalesBreakdown(Option<Box<crate::SalesBreakdown>>),
    /// The answer to [`ShardQuery::CounterEntries`].
    CounterEntries(crate::CounterPage),
    /// The answer to [`ShardQuery::OrderReceipts`].
    OrderReceipts(Option<Box<crate::OrderReceipts>>),
    /// The answer to [`ShardQuery::Receipts`].
    Receipts(crate::ReceiptPage),
    /// The answer to [`ShardQuery::BuyerContact`].
    BuyerContact(Option<Box<Contact>>),
    /// The accounts of the orders that exist.
    OrderAccounts(Vec<crate::OrderAccount>),
    /// One item for each document, oldest first, and a last one for the next document.
    DocumentContents(Vec<crate::DocumentContent>),
    /// The answer to [`ShardQuery::PricingDetails`].
    PricingDetails(Box<crate::PricingDetails>),
    /// A quoted amount, or why the command would be refused.
    Amount(Result<Money, Refusal>),
    /// The answer to [`ShardQuery::ProviderUse`].
    ProviderUse(crate::ProviderUse),
    /// The answer to [`ShardQuery::CancellationTasks`].
    CancellationTasks(crate::CancellationTasks),
    /// The orders that have scanned tickets, with their number, and the next cursor.
    CheckInCounts(Vec<(OrderId, u32)>, Option<u64>),
    /// The answer to [`ShardQuery::PublicStatus`].
    PublicStatus(Option<Box<crate::PublicStatus>>),
    /// The answer to [`ShardQuery::WriteOffs`], by order.
    WriteOffs(Vec<crate::WriteOff>),
    /// The accounts of the orders that have counter entries.
    CounterAccounts(Vec<crate::CounterAccount>),
    /// The answer to [`ShardQuery::OrderPasses`].
    OrderPasses(Option<Box<crate::OrderLines>>, crate::PassRules),
    /// The answer to [`ShardQuery::LeadBookers`]. It is empty unless the terms say that the doors check names.
    LeadBookers(crate::LeadBookerPage),
    /// The answer to [`ShardQuery::BallotEntry`].
    BallotEntry(Option<Box<crate::BallotEntry>>),
    /// The answer to [`ShardQuery::Openings`], earliest first, 1,000 at most.
    Openings(Vec<crate::Opening>),
    /// The answer to [`ShardQuery::Channels`], sorted.
    Channels(Vec<String>),
    /// The answer to [`ShardQuery::CreatedAtLevel`].
    CreatedAtLevel(Option<crate::Level>),
}
