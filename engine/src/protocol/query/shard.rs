//! The queries to a shard, and its answers.

use crate::codec::{self, DecodeError};
use crate::protocol::typed_query::queries;
use crate::{
    AccessCodeView, Account, AccountDetails, AddressKey, AddressRecord, Addressee, AreaSize, BlockView, BoughtView,
    BuyerHoldings, BuyerView, Calls, ChangePosition, Contact, DeliveryAttempt, Demand, DrawTimes, DrawView, Entrants,
    ErasureLevel, EventId, ExactAddress, Fingerprint, GateView, HoldAnswer, HoldId, Holder, HolderMessage,
    IdentityAnswer, Inclusion, Lane, LaneFilter, LaneView, LedgerFilter, LedgerLine, Money, MoneyFilter, MoneyPage,
    MoneyUnderWay, MoneyView, OfferId, OrderChanges, OrderFilter, OrderId, OrderKey, OrderNote, OrderView,
    OrganisationId, ParkedView, PaymentId, Picture, PlannedBeacon, PollCursor, PollPage, PollQueue, PollQueues,
    Reachable, Receipt, RefundPart, RefundProgress, Refusal, Report, RequestId, ResourceId, SalesView, SeatId, SeatMap,
    SeatsView, Sequence, SharedCodeView, ShopData, ShowtimeId, ShowtimeTerms, ShowtimeView, SinksView, TicketNumber,
    TicketView, Timestamp, UserId, WaitlistView, WireQuery,
};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

queries! {
    /// A query to a shard.
    ///
    /// The entries marked as superseded are answered only for gateways and relays of 0.6.0, and have no typed form. Use
    /// [`GetOrderRecords`], [`GetMovements`] or [`GetBookedReceipts`] instead. The release after 0.7.0 need not answer them.
    pub enum ShardQuery => ShardAnswer in ShardQuery {
        /// Everything public about a showtime, its settings and prices.
        Showtime(id: ShowtimeId) as GetShowtime in id.group() => Showtime: Option<Box<ShowtimeView>>;
        /// The state of every seat and area.
        Seats(id: ShowtimeId) as GetSeats in id.group() => Seats: Option<Box<SeatsView>>;
        /// One ticket.
        Ticket {
            /// The showtime.
            showtime: ShowtimeId,
            /// Its number.
            number: TicketNumber,
        } as GetTicket in showtime.group() => Ticket: Option<TicketView>;
        /// The ticket of a buyer.
        TicketOf {
            /// The showtime.
            showtime: ShowtimeId,
            /// The buyer.
            user: UserId,
        } as GetTicketOf in showtime.group() => Ticket: Option<TicketView>;
        /// A hold.
        Hold(id: HoldId) as GetHold in id.group() => Hold: HoldAnswer;
        /// Superseded.
        Order(id: OrderId);
        /// Statistics for the organiser.
        Report(id: ShowtimeId) as GetReport in id.group() => Report: Option<Box<Report>>;
        /// The layout.
        SeatMap(id: ShowtimeId) as GetSeatMap in id.group() => SeatMap: Option<Arc<SeatMap>>;
        /// Ids of all showtimes of the group, in order.
        Showtimes as GetShowtimes => Showtimes: Vec<ShowtimeId>;
        /// The draw data published so far.
        Draw(id: ShowtimeId) as GetDraw in id.group() => Draw: Option<DrawView>;
        /// The proof that a ticket was in the draw.
        Receipt {
            /// The showtime.
            showtime: ShowtimeId,
            /// Its number.
            number: TicketNumber,
        } as GetDrawReceipt in showtime.group() => Receipt: Option<Box<Receipt>>;
        /// An entry of a waitlist.
        Waitlist(id: OfferId) as GetWaitlist in id.group() => Waitlist: Option<WaitlistView>;
        /// Live holds and orders of a buyer.
        Buyer {
            /// The showtime.
            showtime: ShowtimeId,
            /// The buyer.
            user: UserId,
        } as GetBuyer in showtime.group() => Buyer: Option<BuyerView>;
        /// The ticket at a queue position. `None` if the position is out of range or the queue has not opened, because
        /// positions are not final until then.
        TicketAt {
            /// The showtime.
            showtime: ShowtimeId,
            /// The queue position, from 1.
            place: u64,
        } as GetTicketAt in showtime.group() => Ticket: Option<TicketView>;
        /// The id of the group's event history, and its last event.
        History as GetHistory => History { history, sequence }: (u64, Sequence) = (history, sequence);
        /// The orders and tickets of a buyer in all showtimes of the group.
        Holdings(user: UserId) as GetHoldings => Holdings: Box<BuyerHoldings>;
        /// Superseded.
        Bought(id: OrderId);
        /// Free seats that are blocked for everybody but one channel.
        KeptSeats {
            /// The showtime.
            showtime: ShowtimeId,
            /// The channel, by name.
            channel: String,
        } as GetKeptSeats in showtime.group() => KeptSeats: Vec<SeatId>;
        /// How long wheelchair spaces and companion seats are reserved for buyers who need them.
        AccessibleHours(id: ShowtimeId) as GetAccessibleHours in id.group() => AccessibleHours: Option<u32>;
        /// The entrants of a draw.
        Entrants(id: ShowtimeId) as GetEntrants in id.group() => Entrants: Option<Entrants>;
        /// The proof that a ticket takes part in a draw.
        Inclusion {
            /// The showtime.
            showtime: ShowtimeId,
            /// Its number.
            number: TicketNumber,
        } as GetInclusion in showtime.group() => Inclusion: Option<Box<Inclusion>>;
        /// The randomness beacon rounds that pending draws need.
        Beacons as GetBeacons => Beacons: Vec<PlannedBeacon>;
        /// Orders with a payment or refund in progress, sorted by id. Refunds are tracked from level 2.
        PaymentsUnderWay {
            /// The pagination cursor: only results after this one.
            after: Option<OrderId>,
            /// The maximum number of orders to return; never more than 100.
            limit: u32,
        } as GetPaymentsUnderWay => PaymentsUnderWay: Vec<MoneyUnderWay>;
        /// The buyer of an active or recently ended hold.
        Holder(id: HoldId) as GetHolder in id.group() => Holder: Option<Holder>;
        /// Orders of an organisation, the newest first.
        Orders(filter: OrderFilter) as GetOrders
            => Orders { orders, next }: (Vec<BoughtView>, Option<OrderId>) = (orders, next);
        /// The sales of a showtime, by day.
        Sales {
            /// The showtime.
            showtime: ShowtimeId,
            /// The start of each day, ascending. The caller supplies these because the engine has no time zone data.
            /// Earlier orders count towards the first day.
            days: Vec<Timestamp>,
        } as GetSales in showtime.group() => Sales: Option<SalesView>;
        /// The blocked seats of a showtime, and why they are blocked.
        Blocks(id: ShowtimeId) as GetBlocks in id.group() => Blocks: Option<Vec<BlockView>>;
        /// How much this refund would return if it were made now.
        RefundOf(request: RefundPart) as GetRefundAmount in request.order.group() => RefundOf: Result<Money, Refusal>;
        /// How many buyers were called, over time.
        Calls(id: ShowtimeId) as GetCalls in id.group() => Calls: Option<Calls>;
        /// When a draw closed, and whether it was moved.
        DrawTimes(id: ShowtimeId) as GetDrawTimes in id.group() => DrawTimes: DrawTimes;
        /// Whether the limit for a buyer also applies to each email address.
        CountsAddresses(id: ShowtimeId) as CountsAddresses in id.group() => CountsAddresses: bool;
        /// Whether a ticket missed its call and keeps its queue position.
        KeepsPlace {
            /// The showtime.
            showtime: ShowtimeId,
            /// Its number.
            number: TicketNumber,
        } as KeepsPlace in showtime.group() => KeepsPlace: bool;
        /// The size of each standing area.
        AreaSizes(id: ShowtimeId) as GetAreaSizes in id.group() => AreaSizes: Vec<AreaSize>;
        /// The seats sold through each sales channel, which are no longer blocked, with one entry per channel.
        SoldByChannel(id: ShowtimeId) as GetSoldByChannel in id.group() => Blocks: Option<Vec<BlockView>>;
        /// Whether a request is in the idempotency cache.
        Remembers(request: RequestId) as RemembersRequest => Remembers: bool;
        /// A showtime's price history and cancellation status.
        Terms(id: ShowtimeId) as GetTerms in id.group() => Terms: Option<Box<ShowtimeTerms>>;
        /// The refund progress of a showtime.
        Repayment(id: ShowtimeId) as GetRepayment in id.group() => Repayment: Option<Box<RefundProgress>>;
        /// Like [`GetSales`], with revenue.
        SalesValues {
            /// The showtime.
            showtime: ShowtimeId,
            /// When each day begins, in order.
            days: Vec<Timestamp>,
        } as GetSalesValues in showtime.group() => SalesValues: Option<(SalesView, Vec<Money>)>;
        /// The generation of the link to an order.
        Link(id: OrderId) as GetLinkGeneration in id.group() => Link: Option<u8>;
        /// The picture of an event.
        Picture(organisation: OrganisationId, event: EventId) as GetPicture => Picture: Option<Arc<Picture>>;
        /// A showtime's conversion funnel and sales velocity.
        Demand(id: ShowtimeId) as GetDemand in id.group() => Demand: Option<Box<Demand>>;
        /// Superseded.
        OrderNotes(id: OrderId);
        /// Superseded.
        Money(id: OrderId);
        /// Orders with a payment or refund in progress.
        MoneyDue(filter: MoneyFilter) as GetMoneyDue => MoneyDue: MoneyPage;
        /// The transactions that have these references, up to [`REFERENCES_MAX`].
        Referenced(references: Vec<String>) as GetReferenced => Referenced: Vec<Option<(OrderId, PaymentId)>>;
        /// Superseded.
        Ledger(filter: LedgerFilter);
        /// The sinks that relays serve, or only the one with this name.
        Sinks(only: Option<String>) as GetSinks => Sinks: SinksView;
        /// Dead-lettered lanes, in order.
        Lanes(filter: LaneFilter) as GetLanes => Lanes: Vec<LaneView>;
        /// The messages in a dead-lettered lane.
        Parked {
            /// The sink.
            sink: String,
            /// The lane.
            lane: Lane,
            /// The maximum number of messages to return; never more than
            /// [`PARKED_PER_ANSWER_MAX`](crate::PARKED_PER_ANSWER_MAX), and fewer if they are large.
            limit: u32,
        } as GetParked => Parked: ParkedView;
        /// A receiver's delivery log.
        DeliveryAttempts {
            /// The sink.
            sink: String,
            /// The receiver.
            receiver: u64,
        } as GetDeliveryAttempts => DeliveryAttempts: Vec<DeliveryAttempt>;
        /// The tickets in a range of queue positions that have contact details. In a ballot, those whose invitation is
        /// unsent, and after an undeliverable one, also all with a live turn.
        Reachable {
            /// The showtime.
            showtime: ShowtimeId,
            /// The first queue position.
            from: u64,
            /// The last queue position.
            to: u64,
        } as GetReachable in showtime.group() => Reachable: Reachable;
        /// A ticket with the contact of its buyer.
        Contact {
            /// The showtime.
            showtime: ShowtimeId,
            /// Its number.
            number: TicketNumber,
        } as GetContact in showtime.group() => Contact: Option<Box<(TicketView, Contact)>>;
        /// An order with the data needed to email its buyer.
        Addressee(id: OrderId) as GetAddressee in id.group() => Addressee: Option<Box<Addressee>>;
        /// The messages to the ticket holders of a showtime.
        Messages(id: ShowtimeId) as GetMessages in id.group() => Messages: Vec<HolderMessage>;
        /// An identity query, which has its own typed forms.
        Identity(query: IdentityQuery);
        /// The queues in which a poll is due at this time.
        PollQueues(now: Timestamp) as GetPollQueues => PollQueues: PollQueues;
        /// The orders of a queue whose poll is due.
        PollsDue {
            /// The queue.
            queue: PollQueue,
            /// The current time.
            now: Timestamp,
            /// The pagination cursor.
            after: Option<PollCursor>,
        } as GetPollsDue in queue.showtime.group() => PollsDue: PollPage;
        /// Superseded.
        OrderLines(id: OrderId);
        /// One page of a showtime's passes.
        Passes {
            /// The showtime.
            showtime: ShowtimeId,
            /// 0, or the previous page's `next`.
            from: u64,
        } as GetPasses in showtime.group() => Passes: Option<crate::PassPage>;
        /// The arrivals at a showtime.
        Arrivals(id: ShowtimeId) as GetArrivals in id.group() => Arrivals: Option<Box<crate::Arrivals>>;
        /// A showtime's return terms.
        ReturnTerms(id: ShowtimeId) as GetReturnTerms in id.group() => ReturnTerms: Option<crate::ReturnTerms>;
        /// A waitlist's settings and demand.
        WaitlistStatus(id: ShowtimeId) as GetWaitlistStatus in id.group()
            => WaitlistStatus: Option<crate::WaitlistStatus>;
        /// A waitlist entry with its contact.
        WaitlistEntry(id: OfferId) as GetWaitlistEntry in id.group()
            => WaitlistEntry: Option<Box<crate::WaitlistEntry>>;
        /// A buyer's waitlist entry.
        WaitlistEntryOf {
            /// The showtime.
            showtime: ShowtimeId,
            /// The buyer.
            user: UserId,
        } as GetWaitlistEntryOf in showtime.group() => WaitlistEntry: Option<Box<crate::WaitlistEntry>>;
        /// The group's standing waitlist offers after this entry.
        WaitlistOffers(after: Option<OfferId>) as GetWaitlistOffers => WaitlistOffers: crate::WaitlistOffers;
        /// The waitlist entries and received transfers of an email address.
        AddressRecords(address: crate::ExactAddress) as GetAddressRecords => AddressRecords: crate::AddressRecords;
        /// Like [`GetOrders`], but only the orders with this key, which are found by an index.
        OrdersByKey(filter: Box<OrderFilter>, key: OrderKey) as GetOrdersByKey
            => Orders { orders, next }: (Vec<BoughtView>, Option<OrderId>) = (orders, next);
        /// Superseded.
        ShopData(ids: Vec<OrderId>);
        /// An organisation's orders in the order of their last change.
        OrderChanges {
            /// The organisation.
            organisation: OrganisationId,
            /// Only orders that last changed after this position.
            after: ChangePosition,
            /// The maximum number of orders to return. The answer may have fewer although more follow.
            limit: u32,
        } as GetOrderChanges => OrderChanges: Option<OrderChanges>;
        /// How many recipients each of a showtime's messages has had so far.
        MessageRecipients(id: ShowtimeId) as GetMessageRecipients in id.group() => MessageRecipients: Vec<Option<u64>>;
        /// The refund that brought an order's refunds, paid or due, to a total.
        RefundReaching {
            /// The order.
            order: OrderId,
            /// The total, in minor units.
            total: i64,
        } as GetRefundReaching in order.group() => RefundReaching: Option<crate::Money>;
        /// A showtime's ticket types and tax terms. Empty if the showtime is unknown.
        PricingOptions(id: ShowtimeId) as GetPricingOptions in id.group()
            => PricingOptions(options): crate::PricingOptions = options.map(|it| *it).unwrap_or_default();
        /// A showtime's promo codes, in alphabetical order.
        PromoCodes(id: ShowtimeId) as GetPromoCodes in id.group() => PromoCodes: Vec<crate::PromoCodeView>;
        /// The price of a selection.
        Quote(request: Box<crate::QuoteRequest>) as GetQuote in request.hold.group()
            => Quote: Result<Box<crate::Quote>, crate::Refusal>;
        /// The price of an exchange.
        ExchangeQuote(exchange: Box<crate::Exchange>) as GetExchangeQuote in exchange.order.group()
            => ExchangeQuote: Result<Box<crate::ExchangeQuote>, crate::Refusal>;
        /// Superseded.
        PricedOrders(ids: Vec<OrderId>);
        /// A showtime's sales by ticket type, promo code and tax rate.
        SalesBreakdown(id: ShowtimeId) as GetSalesBreakdown in id.group()
            => SalesBreakdown: Option<Box<crate::SalesBreakdown>>;
        /// One page of an organisation's counter entries.
        CounterEntries(filter: crate::CounterFilter) as GetCounterEntries => CounterEntries: crate::CounterPage;
        /// An order's receipts and credit notes. Empty if the order is unknown.
        OrderReceipts(id: OrderId) as GetOrderReceipts in id.group()
            => OrderReceipts(receipts): crate::OrderReceipts = receipts.map(|it| *it).unwrap_or_default();
        /// Superseded.
        Receipts(filter: crate::ReceiptFilter);
        /// The contact of a buyer who is queued, or was on a cancelled showtime's waitlist.
        BuyerContact(id: ShowtimeId, user: UserId) as GetBuyerContact in id.group()
            => BuyerContact(contact): Option<Contact> = contact.map(|it| *it);
        /// Superseded.
        OrderAccounts(ids: Vec<OrderId>);
        /// An organisation's first 1,000 orders with a shortfall.
        Shortfalls(organisation: OrganisationId) as GetShortfalls => OrderAccounts: Vec<crate::OrderAccount>;
        /// The content of an order's documents.
        DocumentContents(id: OrderId) as GetDocumentContents in id.group()
            => DocumentContents: Vec<crate::DocumentContent>;
        /// A showtime's further pricing settings.
        PricingDetails(id: ShowtimeId) as GetPricingDetails in id.group()
            => PricingDetails(details): crate::PricingDetails = *details;
        /// What a return would refund.
        ReturnQuote(request: crate::ReturnPasses) as GetReturnQuote in request.order.group()
            => Amount: Result<Money, Refusal>;
        /// What a counter sale would give away.
        GivenAwayBySale(sale: Box<crate::SellAtCounter>) as GetGivenAwayBySale in sale.hold.group()
            => Amount: Result<Money, Refusal>;
        /// What an exchange would waive or give away.
        GivenAwayByExchange(request: Box<crate::ExchangeSeats>)
            as GetGivenAwayByExchange in request.exchange.order.group() => Amount: Result<Money, Refusal>;
        /// The orders since a time, before a cursor that starts at `u64::MAX`.
        ProviderUse(since: Timestamp, before: u64) as GetProviderUse => ProviderUse: crate::ProviderUse;
        /// A showtime's orders from a cursor that starts at 0.
        CancellationTasks(id: ShowtimeId, from: u64) as GetCancellationTasks in id.group()
            => CancellationTasks: crate::CancellationTasks;
        /// A showtime's orders from a cursor that starts at 0.
        CheckInCounts(id: ShowtimeId, from: u64) as GetCheckInCounts in id.group()
            => CheckInCounts(counts, next): (Vec<(OrderId, u32)>, Option<u64>) = (counts, next);
        /// The sales that a restore has paused.
        PausedByRestore as GetPausedByRestore => Showtimes: Vec<ShowtimeId>;
        /// What staff would refund for particular passes.
        RefundQuote(request: crate::RefundPasses) as GetRefundQuote in request.order.group()
            => Amount: Result<Money, Refusal>;
        /// The real showtimes whose open queue has at least this many uncalled buyers, and has changed since this time.
        BusyQueues(len_min: u64, since: Timestamp) as GetBusyQueues => Showtimes: Vec<ShowtimeId>;
        /// Superseded.
        PublicStatus(id: ShowtimeId, now: Timestamp);
        /// The write-offs of a showtime's orders.
        WriteOffs(id: ShowtimeId) as GetWriteOffs in id.group() => WriteOffs: Vec<crate::WriteOff>;
        /// Superseded.
        CounterAccounts(ids: Vec<OrderId>);
        /// What ticket types and a promo code would take off a counter sale.
        ReducedBySale(sale: Box<crate::SellAtCounter>) as GetReducedBySale in sale.hold.group()
            => Amount: Result<Money, Refusal>;
        /// The showtimes that the filter selects.
        TaxGaps(filter: Box<crate::TaxGapFilter>) as GetTaxGaps => Showtimes: Vec<ShowtimeId>;
        /// Superseded.
        OrderPasses(id: OrderId);
        /// The names that a showtime's doors check, from a cursor that starts at 0.
        LeadBookers(id: ShowtimeId, from: u64) as GetLeadBookers in id.group() => LeadBookers: crate::LeadBookerPage;
        /// Superseded.
        BallotEntry(ticket: crate::TicketId);
        /// The sales and rounds that are scheduled to open by this time, and have not.
        Openings(until: Timestamp) as GetOpenings => Openings: Vec<crate::Opening>;
        /// Like [`GetOrdersByKey`], but only the paid orders of coming performances whose entry codes are still those
        /// that were emailed to a former address.
        OrdersWithOldCodes(filter: Box<OrderFilter>, key: OrderKey) as GetOrdersWithOldCodes
            => Orders { orders, next }: (Vec<BoughtView>, Option<OrderId>) = (orders, next);
        /// The names of a showtime's sales channels.
        Channels(id: ShowtimeId) as GetChannels in id.group() => Channels: Vec<String>;
        /// The level of the group when it created a showtime, or 1 if that was below 6.
        CreatedAtLevel(id: ShowtimeId) as GetCreatedAtLevel in id.group() => CreatedAtLevel: Option<crate::Level>;
        /// The first [`ORDER_RECORDS_MAX`](crate::ORDER_RECORDS_MAX) of these orders, all from one state. Unknown
        /// orders are left out.
        OrderRecords {
            /// The orders.
            ids: Vec<OrderId>,
            /// The parts to read of each.
            parts: Vec<crate::RecordPart>,
        } as GetOrderRecords => OrderRecords: Vec<crate::OrderRecord>;
        /// All settings of a showtime or a round.
        Settings(id: ShowtimeId) as GetShowtimeSettings in id.group() => Settings: Option<Box<crate::SettingsView>>;
        /// One page of an organisation's money movements in a period, and the next cursor.
        Movements(filter: LedgerFilter) as GetMovements
            => Movements(page, next): (Vec<crate::MoneyMovement>, Option<OrderId>) = (page, next);
        /// One page of an organisation's receipts and credit notes by their booking time, and the next cursor.
        BookedReceipts(filter: crate::ReceiptFilter) as GetBookedReceipts
            => BookedReceipts(page, next): (Vec<crate::BookedReceipt>, Option<OrderId>) = (page, next);
        /// What a showtime has lost to disputes and to refunds made at the provider, in minor units.
        Withdrawn(id: ShowtimeId) as GetWithdrawn in id.group() => Withdrawn: i64;
        /// What decides the turn of a waitlist entry.
        WaitlistRank(id: OfferId) as GetWaitlistRank in id.group() => WaitlistRank: Option<crate::WaitlistRank>;
        /// What buyers can ask a waitlist for.
        WaitlistChoices(id: ShowtimeId) as GetWaitlistChoices in id.group()
            => WaitlistChoices: Option<crate::WaitlistChoices>;
        /// Why a waitlist entry has ended, and whom to tell.
        EndedWaitlistEntry(id: OfferId) as GetEndedWaitlistEntry in id.group()
            => EndedWaitlistEntry: Option<Box<crate::EndedWaitlistEntry>>;
        /// Everything public about a sale, with its prices at this time.
        SaleStatus(id: ShowtimeId, now: Timestamp) as GetPublicStatus in id.group()
            => SaleStatus: Option<Box<crate::PublicStatus>>;
        /// One entry of a ballot.
        Entrant(ticket: crate::TicketId) as GetBallotEntry in ticket.queue.group()
            => Entrant: Option<Box<crate::BallotEntry>>;
        /// How far a tour has come now. `None` if it does not exist. For such a tour, the queries below find nothing.
        ReviewCutoff(tour: crate::TourId) as GetReviewCutoff in tour.group()
            => ReviewCutoff: Option<crate::ReviewCutoff>;
        /// One signal of a tour's places, round by round.
        Signals {
            /// The tour.
            tour: crate::TourId,
            /// The signal.
            kind: crate::SignalKind,
            /// Only the places of this group.
            filter: crate::SignalFilter,
            /// The default, or the previous page's `next`.
            from: crate::ScanCursor,
        } as GetSignals in tour.group() => Signals: crate::SignalPage;
        /// A tour's paid orders with their signals and cards.
        ReviewedOrders {
            /// The tour.
            tour: crate::TourId,
            /// Only the orders of this group.
            filter: crate::SignalFilter,
            /// The default, or the previous page's `next`.
            from: crate::ScanCursor,
        } as GetReviewedOrders in tour.group() => ReviewedOrders: crate::ReviewedOrderPage;
        /// The members of a group, in the order in which an exclusion would bar them.
        GroupMembers {
            /// The tour.
            tour: crate::TourId,
            /// The group.
            filter: crate::SignalFilter,
            /// `None` includes the latest places and orders.
            cutoff: Option<crate::ReviewCutoff>,
            /// The default, or the previous page's `next`.
            from: crate::ScanCursor,
            /// From 1 to [`GROUP_MEMBERS_PER_ANSWER_MAX`](crate::GROUP_MEMBERS_PER_ANSWER_MAX), or else the nearest.
            limit: u32,
        } as GetGroupMembers in tour.group() => GroupMembers: crate::MemberPage;
        /// For each of up to [`PEOPLE_PER_QUERY_MAX`](crate::PEOPLE_PER_QUERY_MAX) keys, the people with that key who have
        /// taken part in a tour, sorted.
        People(tour: crate::TourId, keys: Vec<crate::PersonKey>) as FindPeople in tour.group()
            => People: Vec<Vec<UserId>>;
        /// What each of these people has and had in a tour.
        Participants(tour: crate::TourId, people: Vec<UserId>) as GetParticipants in tour.group()
            => Participants: Vec<crate::Participant>;
        /// What excluding up to [`PEOPLE_PER_QUERY_MAX`](crate::PEOPLE_PER_QUERY_MAX) distinct people would do.
        ExclusionImpact(tour: crate::TourId, people: Vec<UserId>) as GetExclusionImpact in tour.group()
            => ExclusionImpact: crate::ExclusionImpact;
        /// A tour's exclusions, oldest first.
        Exclusions(tour: crate::TourId) as GetExclusions in tour.group() => Exclusions: Vec<crate::ExclusionView>;
        /// The people whom an exclusion has barred, including those who were readmitted, sorted.
        ExcludedPeople {
            /// The tour.
            tour: crate::TourId,
            /// The exclusion.
            exclusion: crate::ExclusionNumber,
            /// The pagination cursor: only people after this one.
            after: Option<UserId>,
            /// The maximum number of people; never more than [`PEOPLE_PER_QUERY_MAX`](crate::PEOPLE_PER_QUERY_MAX).
            limit: u32,
        } as GetExcludedPeople in tour.group() => ExcludedPeople: Vec<UserId>;
        /// The exclusion that bars a person from a tour, or else the latest that did.
        ExclusionNotice(tour: crate::TourId, user: UserId) as GetExclusionNotice in tour.group()
            => ExclusionNotice: Option<Box<crate::ExclusionNotice>>;
        /// A ballot's entries in order of their numbers, including withdrawn ones. `None` if the queue is no ballot.
        BallotEntrants {
            /// The ballot.
            round: crate::QueueId,
            /// The pagination cursor: only entries after this one. 0 is the start.
            after: TicketNumber,
            /// The maximum number of entries; never more than [`ENTRANTS_PER_ANSWER_MAX`](crate::ENTRANTS_PER_ANSWER_MAX).
            limit: u32,
        } as GetBallotEntrants in round.group() => BallotEntrants: Option<Vec<crate::BallotEntrant>>;
    }
}

queries! {
    /// A shard query for accounts, sale eligibility or personal data.
    pub enum IdentityQuery => IdentityAnswer in ShardQuery {
        /// An account.
        Account(user: UserId) as GetAccount => Account: Option<Box<Account>>;
        /// An address record.
        Address(key: AddressKey) as GetAddress => Address: AddressRecord;
        /// The gate of a sale.
        Gate(id: ShowtimeId) as GetGate in id.group() => Gate: GateView;
        /// The user id under which an account owns a resource: its own, or a merged guest's.
        Acting(user: UserId, resource: ResourceId) as GetActingUser => Acting: UserId;
        /// The newest 200 showtimes in which a user has or had activity.
        Traces(user: UserId) as GetTraces => Traces: Vec<ShowtimeId>;
        /// The newest 200 orders placed with this email address.
        Orders(address: ExactAddress) as GetAddressOrders => Orders: Vec<(OrderView, u8)>;
        /// The showtimes that have a gate or belong to one of these organisations, and are not fully erased.
        Unforgotten(organisations: Vec<OrganisationId>) as GetUnforgotten
            => Unforgotten: Vec<(ShowtimeId, Option<OrganisationId>, Option<ErasureLevel>)>;
        /// Scans up to this many of a sale's codes, starting at this fingerprint, for unused ones. The number is capped
        /// at
        /// [`CODES_AT_ONCE_MAX`](crate::CODES_AT_ONCE_MAX).
        UnusedCodes(id: ShowtimeId, from: Fingerprint, count: u32) as GetUnusedCodes in id.group()
            => UnusedCodes(codes, next): (Vec<Fingerprint>, Option<Fingerprint>) = (codes, next);
        /// An account's credential ids and former addresses.
        AccountDetails(user: UserId) as GetAccountDetails => AccountDetails: AccountDetails;
        /// A personal invitation code of a sale.
        AccessCode(id: ShowtimeId, code: Fingerprint) as GetAccessCode in id.group()
            => AccessCode: Option<Box<AccessCodeView>>;
        /// The shared code of a sale.
        SharedCode(id: ShowtimeId) as GetSharedCode in id.group() => SharedCode: SharedCodeView;
        /// The confirmed address of each of up to [`PEOPLE_PER_QUERY_MAX`](crate::PEOPLE_PER_QUERY_MAX) accounts of this
        /// group. Requires nodes that know level 7.
        ConfirmedAddresses(accounts: Vec<UserId>) as GetConfirmedAddresses => ConfirmedAddresses: Vec<Option<String>>;
    }
}

impl WireQuery for ShardQuery {
    type Answer = ShardAnswer;

    fn encode(&self) -> Vec<u8> {
        codec::encode(self)
    }

    fn decode_answer(bytes: &[u8]) -> Result<ShardAnswer, DecodeError> {
        codec::decode(bytes)
    }
}

impl From<IdentityQuery> for ShardQuery {
    fn from(query: IdentityQuery) -> Self {
        Self::Identity(query)
    }
}

impl From<ShardAnswer> for Option<IdentityAnswer> {
    fn from(answer: ShardAnswer) -> Self {
        if let ShardAnswer::Identity(answer) = answer { Some(answer) } else { None }
    }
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
    Identity(IdentityAnswer),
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
    PublicStatus(Option<Box<crate::FormerStatus>>),
    /// The answer to [`ShardQuery::WriteOffs`], by order.
    WriteOffs(Vec<crate::WriteOff>),
    /// The accounts of the orders that have counter entries.
    CounterAccounts(Vec<crate::CounterAccount>),
    /// The answer to [`ShardQuery::OrderPasses`].
    OrderPasses(Option<Box<crate::OrderLines>>, crate::PassRules),
    /// The answer to [`ShardQuery::LeadBookers`]. It is empty unless the terms say that the doors check names.
    LeadBookers(crate::LeadBookerPage),
    /// The answer to [`ShardQuery::BallotEntry`].
    BallotEntry(Option<Box<crate::FormerBallotEntry>>),
    /// The answer to [`ShardQuery::Openings`], earliest first, 1,000 at most.
    Openings(Vec<crate::Opening>),
    /// The answer to [`ShardQuery::Channels`], sorted.
    Channels(Vec<String>),
    /// The answer to [`ShardQuery::CreatedAtLevel`].
    CreatedAtLevel(Option<crate::Level>),
    /// The answer to [`ShardQuery::OrderRecords`].
    OrderRecords(Vec<crate::OrderRecord>),
    /// The answer to [`ShardQuery::Settings`].
    Settings(Option<Box<crate::SettingsView>>),
    /// The answer to [`ShardQuery::Movements`].
    Movements(Vec<crate::MoneyMovement>, Option<OrderId>),
    /// The answer to [`ShardQuery::BookedReceipts`].
    BookedReceipts(Vec<crate::BookedReceipt>, Option<OrderId>),
    /// The answer to [`ShardQuery::Withdrawn`].
    Withdrawn(i64),
    /// The answer to [`ShardQuery::WaitlistRank`].
    WaitlistRank(Option<crate::WaitlistRank>),
    /// The answer to [`ShardQuery::WaitlistChoices`].
    WaitlistChoices(Option<crate::WaitlistChoices>),
    /// The answer to [`ShardQuery::EndedWaitlistEntry`].
    EndedWaitlistEntry(Option<Box<crate::EndedWaitlistEntry>>),
    /// The answer to [`ShardQuery::SaleStatus`].
    SaleStatus(Option<Box<crate::PublicStatus>>),
    /// The answer to [`ShardQuery::Entrant`].
    Entrant(Option<Box<crate::BallotEntry>>),
    /// The answer to [`ShardQuery::ReviewCutoff`].
    ReviewCutoff(Option<crate::ReviewCutoff>),
    /// The answer to [`ShardQuery::Signals`].
    Signals(crate::SignalPage),
    /// The answer to [`ShardQuery::ReviewedOrders`].
    ReviewedOrders(crate::ReviewedOrderPage),
    /// The answer to [`ShardQuery::GroupMembers`].
    GroupMembers(crate::MemberPage),
    /// The answer to [`ShardQuery::People`].
    People(Vec<Vec<UserId>>),
    /// The answer to [`ShardQuery::Participants`].
    Participants(Vec<crate::Participant>),
    /// The answer to [`ShardQuery::ExclusionImpact`].
    ExclusionImpact(crate::ExclusionImpact),
    /// The answer to [`ShardQuery::Exclusions`].
    Exclusions(Vec<crate::ExclusionView>),
    /// The answer to [`ShardQuery::ExcludedPeople`].
    ExcludedPeople(Vec<UserId>),
    /// The answer to [`ShardQuery::ExclusionNotice`].
    ExclusionNotice(Option<Box<crate::ExclusionNotice>>),
    /// The answer to [`ShardQuery::BallotEntrants`].
    BallotEntrants(Option<Vec<crate::BallotEntrant>>),
}
