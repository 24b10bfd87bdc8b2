//! The schema's types. They are read from the JSON API's bodies, and their comments are the schema's descriptions.

use crate::labels::Labels;
use async_graphql::{Enum, ID, InputObject, SimpleObject, scalar};
use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};
use vestibule_dispatch::{AreaAvailability, SeatAvailability};

#[derive(Serialize, Deserialize)]
pub(crate) struct Long(i64);
scalar!(Long, "Long", "A 64-bit integer, as a JSON number. `Int` has only 32 bits.");

#[derive(Serialize, Deserialize)]
pub(crate) struct DateTime(String);
scalar!(DateTime, "DateTime", "An RFC 3339 time, such as `2027-01-31T19:30:00Z`.");

/// An amount of money.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Money {
    /// In minor units: 12050 is 120.50 EUR.
    amount: Long,
    /// An ISO 4217 code, such as `EUR`.
    currency: String,
}

/// A page of the catalogue.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct EventPage {
    items: Vec<EventSummary>,
    /// The `cursor` of the next page, or `null` on the last page.
    next_cursor: Option<String>,
}

/// An event in a list.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct EventSummary {
    event_id: ID,
    organisation_id: ID,
    title: String,
    description: String,
    category: String,
    city: String,
    performers: Vec<String>,
}

/// An event with its showtimes.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Event {
    #[serde(flatten)]
    #[graphql(flatten)]
    summary: EventSummary,
    showtimes: Vec<ShowtimeSummary>,
}

/// A showtime in a list.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct ShowtimeSummary {
    showtime_id: ID,
    venue_id: ID,
    starts_at: DateTime,
    /// When the queue opens.
    opens_at: Option<DateTime>,
}

/// One performance of an event at a venue.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
#[graphql(complex)]
pub(crate) struct Showtime {
    pub(crate) showtime_id: ID,
    pub(crate) event_id: ID,
    /// The seat map is at `/api/v1/venues/{venueId}/seatmap`.
    venue_id: ID,
    organisation_id: ID,
    starts_at: DateTime,
    state: QueueState,
    #[graphql(skip)]
    pub(crate) cancellation: Option<IgnoredAny>,
}

/// The state of a queue.
#[derive(Enum, Deserialize, Clone, Copy, PartialEq, Eq)]
#[serde(rename_all = "camelCase")]
pub(crate) enum QueueState {
    /// Buyers cannot join yet.
    Scheduled,
    /// Buyers can join, and get their positions at the opening.
    Prequeue,
    Open,
    Paused,
    Closed,
}

/// The public status of a queue.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Queue {
    showtime_id: ID,
    state: QueueState,
    /// How buyers are admitted, such as `fifo`, `draw` or `passthrough`, which has no queue.
    method: String,
    opens_at: Option<DateTime>,
    /// The number of queue tickets issued.
    joined: Long,
    /// The last position called. Positions are called in order from 1.
    cursor: Long,
    /// Whether the queue is stalled because no seats are available.
    waits_for_seats: bool,
    /// The recently measured number of buyers called per minute.
    rate_achieved: i32,
    /// The organiser's message to everyone in the queue.
    message: Option<String>,
    availability: Vec<Availability>,
    /// `null` for a room.
    supply: Option<Supply>,
    /// Set while a queue that sells seats is open or paused.
    chances: Option<Chances>,
    /// How long to wait before polling again.
    refresh_interval_seconds: i32,
    /// Set for the rounds and dates of a tour.
    tour: Option<Tour>,
}

/// What a queue has left to sell. No place counts twice.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Supply {
    /// The places that any buyer of this queue may take now.
    open: Long,
    /// The places that would be open if all baskets and unpaid orders were released.
    held: Long,
    /// The places that are kept for the winners of a ballot.
    promised: Long,
    /// The free wheelchair spaces and companion seats that are not on general sale yet.
    reserved: Long,
    /// `null` if some places are open.
    shortage: Option<Shortage>,
}

/// Why a queue has no open places.
#[derive(Enum, Deserialize, Clone, Copy, PartialEq, Eq)]
#[serde(rename_all = "camelCase")]
pub(crate) enum Shortage {
    /// The tour has no date on sale.
    NoDates,
    /// The free places are kept for the winners of a ballot.
    Promised,
    /// The remaining places are held, and may come back.
    InBaskets,
    /// The round has sold as many places as its cap allows.
    CapReached,
    /// Only reserved wheelchair spaces and companion seats are left.
    OnlyAccessible,
    SoldOut,
}

/// Two queue positions that say who is likely to find tickets. Those between them are uncertain.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Chances {
    /// The last position that is likely to find tickets, or 0 if there is none.
    likely_until: Long,
    /// The first position that is very unlikely to find tickets. `null` while it is too early to say.
    unlikely_from: Option<Long>,
}

/// Whether tickets will be left at a waiting buyer's turn.
#[derive(Enum, Deserialize, Clone, Copy, PartialEq, Eq)]
#[serde(rename_all = "camelCase")]
pub(crate) enum Chance {
    Likely,
    Uncertain,
    /// Too few people have bought for an estimate.
    TooEarly,
    VeryUnlikely,
}

/// Dates that share their queues and a limit. An admission is valid for all of them.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Tour {
    tour_id: ID,
    /// The limit per person for all dates together.
    max_seats_per_buyer: Option<i32>,
    /// The round that a buyer joins through any date.
    current_round_id: ID,
    rounds: Vec<Round>,
    /// The dates that are on sale, earliest first.
    dates: Vec<TourDate>,
}

/// One queue of a tour.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Round {
    /// It stands for a showtime's id in queries and mutations of the queue.
    round_id: ID,
    name: String,
    state: QueueState,
    entry: Entry,
    prequeue_at: Option<DateTime>,
    opens_at: Option<DateTime>,
}

/// A date of a tour, and what it has left.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct TourDate {
    showtime_id: ID,
    starts_at: DateTime,
    time_zone: Option<String>,
    venue: String,
    city: String,
    available: i32,
    /// Held places may become available again.
    held: i32,
    /// `null` if the round has available places on this date.
    shortage: Option<Shortage>,
    min_price: Option<Money>,
    max_price: Option<Money>,
    waitlist: bool,
}

/// The availability of a price category.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Availability {
    category: String,
    available: i32,
    /// How many of those are wheelchair spaces and companion seats that are not on general sale yet.
    reserved: i32,
    price: Money,
}

/// The state of a queue ticket.
#[derive(Enum, Deserialize, Clone, Copy, PartialEq, Eq)]
#[serde(rename_all = "camelCase")]
pub(crate) enum TicketState {
    /// The queue has not opened yet.
    Prequeue,
    Waiting,
    /// It is the buyer's turn: send `claimAdmission`.
    Called,
    /// The buyer is choosing seats.
    Shopping,
    Done,
    Left,
    Expired,
    Closed,
}

/// A buyer's record in a queue.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct QueueTicket {
    ticket_id: ID,
    showtime_id: ID,
    state: TicketState,
    /// The position, starting at 1. `null` before the queue opens.
    place: Option<Long>,
    /// The number of positions ahead.
    ahead: Option<Long>,
    /// The estimated time until the buyer is called.
    eta_seconds: Option<Long>,
    /// Set while the buyer waits in a queue that sells seats.
    chance: Option<Chance>,
    /// Set with `chance`.
    supply: Option<Supply>,
    /// The deadline for `claimAdmission`, once the buyer is called.
    claim_by: Option<DateTime>,
    /// How long to wait before polling again.
    poll_after_seconds: i32,
    /// A bearer token for this queue ticket only. `joinQueue` returns it.
    ticket_token: Option<String>,
}

/// A buyer without an account.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Guest {
    /// The buyer's bearer token.
    access_token: String,
    /// The token's lifetime, in seconds.
    expires_in: Long,
}

/// The right to hold seats.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Admission {
    /// The bearer token for `holdSeats`.
    admission_token: String,
    /// When the time to choose seats ends.
    expires_at: DateTime,
}

/// Seat labels, such as `Stalls-C-12`, by state.
#[derive(SimpleObject)]
pub(crate) struct Seats {
    showtime_id: ID,
    /// The value for `since`.
    cursor: String,
    /// Whether all seats and areas are listed, and not only those that have changed.
    snapshot: bool,
    #[graphql(complexity = 200)]
    available: Labels,
    #[graphql(complexity = 200)]
    held: Labels,
    #[graphql(complexity = 200)]
    sold: Labels,
    #[graphql(complexity = 200)]
    blocked: Labels,
    areas: Vec<Area>,
}

/// The places of an area without numbered seats.
#[derive(SimpleObject)]
pub(crate) struct Area {
    name: String,
    capacity: u32,
    available: u32,
    held: u32,
    sold: u32,
}

impl From<SeatAvailability> for Seats {
    fn from(seats: SeatAvailability) -> Self {
        let SeatAvailability { showtime_id, cursor, snapshot, available, held, sold, blocked, areas, .. } = seats;
        let areas = areas.into_iter().map(|AreaAvailability { name, capacity, available, held, sold, .. }| Area {
            name,
            capacity,
            available,
            held,
            sold,
        });
        let [available, held, sold, blocked] = [available, held, sold, blocked].map(Labels);
        Self { showtime_id: ID(showtime_id), cursor, snapshot, available, held, sold, blocked, areas: areas.collect() }
    }
}

/// The seats to hold. Give exactly one of `seats`, `best`, or `area` with `quantity`.
#[derive(InputObject, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct HoldInput {
    /// Specific seats by label.
    seats: Option<Vec<String>>,
    /// With `seats`: confirms that a requested wheelchair space is needed.
    accessible: Option<bool>,
    best: Option<BestInput>,
    /// The name of an area without numbered seats.
    area: Option<String>,
    quantity: Option<i32>,
    /// An access code for seats that are reserved for a sales channel.
    code: Option<String>,
}

/// The ticket type of a seat, or of standing places. Give either `seat`, or `area` with `quantity`.
#[derive(InputObject, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct TicketChoice {
    seat: Option<String>,
    area: Option<String>,
    quantity: Option<i32>,
    /// The type's number. 0 is the full price.
    ticket_type: i32,
}

/// An amount in minor units, and its ISO 4217 currency code.
#[derive(InputObject, Serialize)]
pub(crate) struct MoneyInput {
    amount: Long,
    currency: String,
}

/// Criteria for the best available seats.
#[derive(InputObject, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct BestInput {
    quantity: i32,
    /// Only seats of this price category.
    category: Option<String>,
    /// Only seats of this section.
    section: Option<String>,
    /// Includes a wheelchair space.
    accessible: Option<bool>,
    /// Includes a companion seat next to the wheelchair space.
    companion: Option<bool>,
    /// Fails unless the seats are adjacent.
    together: Option<bool>,
}

/// A temporary reservation.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Hold {
    hold_id: ID,
    showtime_id: ID,
    seats: Vec<Seat>,
    areas: Vec<AreaPlaces>,
    total: Money,
    /// After this time the seats are free again.
    expires_at: DateTime,
    /// The order that was created from this hold.
    order_id: Option<ID>,
}

/// A seat with its price.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Seat {
    /// The seat's label, or the area's name.
    // Clients' caches take a field `id` to be unique, but a label is unique only in its venue.
    #[graphql(name = "label")]
    id: String,
    category: String,
    price: Option<Money>,
}

/// Places in an area, with the unit price.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct AreaPlaces {
    area: String,
    quantity: i32,
    category: String,
    price: Option<Money>,
}

/// The state of an order.
#[derive(Enum, Deserialize, Clone, Copy, PartialEq, Eq)]
#[serde(rename_all = "camelCase")]
pub(crate) enum OrderState {
    PendingPayment,
    /// The order is paid, and has passes.
    Completed,
    Canceled,
    Expired,
    /// Money is owed to the buyer.
    RefundDue,
    Refunded,
}

/// An order without the buyer's name and the shop's data.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct OrderSummary {
    order_id: ID,
    hold_id: ID,
    showtime_id: ID,
    state: OrderState,
    email: String,
    seats: Vec<Seat>,
    areas: Vec<AreaPlaces>,
    total: Money,
    placed_at: DateTime,
    /// The deadline after which an unpaid order expires.
    pay_by: DateTime,
    /// The amount captured, before refunds.
    captured: Money,
    /// The amount still to be refunded.
    refund_due: Money,
    refunded: Money,
}

/// An order.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Order {
    #[serde(flatten)]
    #[graphql(flatten)]
    summary: OrderSummary,
    /// The buyer's name.
    name: Option<String>,
    /// The shop's own identifier of the order.
    external_reference: Option<String>,
    /// The latest `returnUrl` of a payment.
    return_url: Option<String>,
}

/// The caller's orders, newest first.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct OwnOrders {
    items: Vec<OwnOrder>,
    /// `false` while part of the cluster is unreachable.
    complete: bool,
}

/// One of the caller's orders.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct OwnOrder {
    order: OrderSummary,
    /// A link to the tickets, if the order matches the account only by its email address.
    tickets_url: Option<String>,
}

/// How an order is paid.
#[derive(Enum, Serialize, Clone, Copy, PartialEq, Eq)]
#[serde(rename_all = "camelCase")]
pub(crate) enum PaymentMethod {
    Card,
    /// A bank transfer, if the sale accepts transfers.
    Transfer,
}

/// The outcome of a payment, or the step that it is waiting for.
#[derive(Enum, Deserialize, Clone, Copy, PartialEq, Eq)]
#[serde(rename_all = "camelCase")]
pub(crate) enum PaymentStatus {
    Succeeded,
    /// Try again with a new idempotency key.
    Failed,
    /// Send the buyer to `redirectUrl`.
    RequiresAction,
    /// The bank has not confirmed the payment yet.
    Pending,
    /// Show the buyer `transfer`.
    AwaitingTransfer,
}

/// A payment.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Payment {
    /// `null` for a bank transfer that has not arrived.
    payment_id: Option<ID>,
    status: PaymentStatus,
    amount: Money,
    /// The provider's payment page.
    redirect_url: Option<String>,
    transfer: Option<BankTransfer>,
    order: OrderSummary,
}

/// Instructions for a bank transfer, which is due by the order's `payBy`.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct BankTransfer {
    account_holder: String,
    iban: String,
    bic: Option<String>,
    /// A creditor reference (ISO 11649).
    reference: String,
    /// The outstanding amount.
    amount: Money,
}

/// The passes of an order.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct PassList {
    items: Vec<Pass>,
}

/// A pass, which admits one person.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Pass {
    pass_id: ID,
    /// The text of the QR code. `null` if the pass is void or was sent to somebody else.
    code: Option<String>,
    /// `null` for a place in an area.
    seat: Option<Seat>,
    /// `null` for a seat.
    area: Option<Seat>,
    /// The buyer's name or email address.
    holder: String,
    /// Whether the pass has been scanned at the door.
    used: bool,
}

/// What a buyer needs to join a sale.
#[derive(SimpleObject, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Entry {
    admits: Admits,
    /// For `PROVIDER`, the identity provider's name.
    provider: Option<String>,
    /// Whether `requestEntry` requires a solved challenge.
    proof_of_work: bool,
}

/// Who may join a sale.
#[derive(Enum, Deserialize, Clone, Copy, PartialEq, Eq)]
#[serde(rename_all = "camelCase")]
pub(crate) enum Admits {
    Anybody,
    /// Buyers with a confirmed email address.
    Confirmed,
    /// Buyers with an invitation code.
    Invited,
    /// Buyers who signed in with an identity provider.
    Provider,
    /// Buyers for whom the organiser's shop vouches.
    Shop,
}
