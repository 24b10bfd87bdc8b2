//! The messages above a page: the result of a form, and the status in other queues.

use super::{Moment, Money, Show};
use serde::Serialize;

/// A flash message with the result of the last form. Each is translated into every language.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "notice", rename_all = "snake_case")]
pub enum Notice {
    /// Somebody else took these seats (`seats_unavailable`).
    SeatsTaken {
        seats: Vec<String>,
    },
    /// No free seats match the request (`no_seats_fit`).
    NoSeatsFit,
    /// The choice would leave a single free seat between taken ones (`leaves_orphan`).
    LeavesOrphan,
    /// The seat limit per hold would be exceeded (`too_many_seats`).
    TooManySeats {
        max: u32,
    },
    /// The seat limit per buyer would be exceeded (`buyer_limit`).
    BuyerLimit {
        max: u32,
        /// Seats that the buyer holds or has bought.
        taken: u32,
    },
    /// The area has fewer places left than requested (`area_full`).
    AreaFull {
        /// The free places.
        available: u32,
    },
    /// The round's cap leaves fewer places than requested (`cap_reached`).
    CapReached {
        /// How many more places the buyer can take.
        available: u32,
    },
    /// The winners of a ballot still need some of the places (`seats_promised`).
    SeatsPromised {
        /// How many more places the buyer can take.
        available: u32,
    },
    /// The form named no seats, or seats that do not exist.
    NothingChosen,
    /// The choice has wheelchair spaces, and the buyer has not confirmed the need (`need_not_stated`).
    NeedNotStated,
    /// The code does not exist or has expired (`no_such_code`).
    NoSuchCode,
    /// The hold has ended; its seats are free again (`hold_gone`).
    HoldGone,
    /// The hold has ended, perhaps in one of the visitor's orders.
    BasketEmpty,
    /// The hold cannot be extended any more (`hold_total_reached`).
    NoMoreTime,
    /// The bank did not accept the card. Nothing was charged.
    CardDeclined,
    /// The ticket is not called yet (`not_called_yet`).
    NotCalledYet {
        /// The number of tickets ahead in the queue.
        ahead: u64,
    },
    /// The shopping session has expired, or the buyer was never admitted (`not_admitted`).
    NotAdmitted,
    /// The organiser has excluded somebody with this address or code from the tour (`excluded`).
    Excluded,
    /// The queue is full (`queue_full`).
    LineFull,
    /// The sale does not allow this now (`wrong_queue_state`, `sale_rejects`).
    NotOpen,
    /// The queue will open automatically once the draw's public randomness is published (`beacon_missing`).
    AwaitsRandomness,
    /// The order was already paid or cancelled, or has expired (`wrong_order_state`).
    OrderOver,
    /// Another payment of the order is under way, so this one was not made (`payment_in_progress`).
    PaymentInProgress,
    /// The server is overloaded or electing a leader. Nothing was changed, and the form can be resubmitted.
    Busy,
    /// The request timed out, so the change may have happened (`outcome_unknown`). Resubmitting is safe. Payments use
    /// [`Problem::PaymentUnknown`](super::Problem::PaymentUnknown) instead.
    Unknown,
    Extended,
    Released,
    Left,
    /// The order was cancelled.
    Canceled,
    /// The shopping session was extended.
    Staying,
    /// The time to choose seats cannot be extended any more (`session_total_reached`).
    NoMoreChoosing,
    /// The seat limit per email address would be exceeded (`address_limit`).
    AddressLimit {
        max: u32,
        /// The seats already ordered with this address.
        taken: u32,
    },
    /// The draw was announced for a later time (`draw_announced`).
    DrawAnnounced,
    /// Any other refusal. Nothing was changed.
    Other,
    /// For organisers: the nodes have too little memory for new data (`short_of_memory`).
    ShortOfMemory,
    /// The sale is unreachable, so the page shows stale data.
    AsOf {
        at: Moment,
    },
    /// Part of the cluster is unreachable, so some of the visitor's tickets may be missing.
    Incomplete,
    /// Another tab changed the seats after the checkout page was loaded (`hold_changed`).
    HoldChanged,
    /// The buyer has left the provider's page without paying.
    PaymentUnfinished,
    /// The payment provider is unreachable. Nothing was charged (`provider_unavailable`).
    ProviderDown,
    /// The payment provider rejected the payment (`payment_refused`).
    ProviderRefuses,
}

impl From<RefusalInfo> for Notice {
    fn from(refusal: RefusalInfo) -> Self {
        let max = refusal.max.unwrap_or_default();
        match refusal.code.as_str() {
            "seats_unavailable" => Self::SeatsTaken { seats: refusal.seats },
            "no_seats_fit" => Self::NoSeatsFit,
            "leaves_orphan" => Self::LeavesOrphan,
            "too_many_seats" => Self::TooManySeats { max },
            "buyer_limit" => Self::BuyerLimit { max, taken: refusal.taken.unwrap_or_default() },
            "area_full" => Self::AreaFull { available: refusal.available.unwrap_or_default() },
            "cap_reached" => Self::CapReached { available: refusal.available.unwrap_or_default() },
            "seats_promised" => Self::SeatsPromised { available: refusal.available.unwrap_or_default() },
            "nothing_chosen" | "no_such_seat" | "no_such_area" => Self::NothingChosen,
            "need_not_stated" => Self::NeedNotStated,
            "no_such_code" => Self::NoSuchCode,
            "hold_gone" | "no_such_hold" => Self::HoldGone,
            "hold_total_reached" => Self::NoMoreTime,
            "not_called_yet" => Self::NotCalledYet { ahead: refusal.ahead.unwrap_or_default() },
            "not_admitted" | "ticket_over" => Self::NotAdmitted,
            "excluded" => Self::Excluded,
            "queue_full" => Self::LineFull,
            "wrong_queue_state" | "sale_rejects" => Self::NotOpen,
            "beacon_missing" => Self::AwaitsRandomness,
            "wrong_order_state" | "hold_has_order" => Self::OrderOver,
            "payment_in_progress" => Self::PaymentInProgress,
            "session_total_reached" => Self::NoMoreChoosing,
            "address_limit" => Self::AddressLimit { max, taken: refusal.taken.unwrap_or_default() },
            "draw_announced" => Self::DrawAnnounced,
            "hold_changed" => Self::HoldChanged,
            "no_leader" | "overloaded" | "unavailable" | "upgrading" | "at_capacity" | "disk_full" => Self::Busy,
            "provider_unavailable" => Self::ProviderDown,
            "payment_refused" => Self::ProviderRefuses,
            "outcome_unknown" => Self::Unknown,
            "short_of_memory" => Self::ShortOfMemory,
            _ => Self::Other,
        }
    }
}

/// A refusal, as the API reports it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct RefusalInfo {
    /// The error code, such as `seats_unavailable`.
    pub code: String,
    /// The names of the seats in question.
    pub seats: Vec<String>,
    /// The error's `max` field.
    pub max: Option<u32>,
    /// The error's `taken` field.
    pub taken: Option<u32>,
    /// The error's `ahead` field.
    pub ahead: Option<u64>,
    /// The error's `available` field.
    pub available: Option<u32>,
}

/// Why seats are no longer held.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Loss {
    /// The hold expired.
    Time,
    /// The buyer removed the seats in another tab or on another device.
    Removed,
    /// The browser has lost the cookie that identifies the buyer.
    Cookies,
}

/// Whether seats that are no longer held can be taken again.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Retake {
    /// All of the seats are available.
    Free,
    /// Another buyer has taken at least one of the seats.
    Taken,
    /// The visitor may no longer choose seats.
    Outside,
}

/// Where the visitor stands in a sale, on a page that mentions the sale.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct BuyerStatus {
    #[serde(flatten)]
    pub kind: BuyerStatusKind,
    /// The page on which the visitor continues.
    pub href: String,
}

/// The stage of a [`BuyerStatus`]. A `count` is a number of tickets.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum BuyerStatusKind {
    Queued,
    Called,
    Choosing,
    Invited { until: Moment },
    Waitlisted { position: u64 },
    Offered { until: Moment },
    Basket { count: u32 },
    Paying { total: Money },
    Ticketed { count: u32 },
}

/// Tickets that were paid for.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Bought {
    pub quantity: u32,
    pub href: String,
}

/// An order that is awaiting payment, as other pages mention it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct UnpaidOrder {
    /// The URL of the order's page.
    pub href: String,
    /// The price of the whole order.
    pub total: Money,
    /// The payment deadline.
    pub pay_by: Moment,
    /// The seconds left to pay.
    pub left: u64,
}

/// The visitor's status in one queue, shown in a banner on every buyer page.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "state", rename_all = "snake_case")]
pub enum Turn {
    /// The sale has not opened.
    Before { show: Show },
    /// The visitor is waiting in the queue.
    Waiting {
        show: Show,
        /// The queue position.
        place: Place,
        /// Whether the organiser has paused the queue.
        paused: bool,
        /// Whether no seat is free.
        full: bool,
    },
    /// It is the visitor's turn.
    Called {
        show: Show,
        /// The queue ticket's id, which the `claim` form submits.
        ticket: String,
        /// Seconds left to claim the ticket.
        left: u64,
    },
    /// The visitor is admitted and is choosing or paying for seats.
    Inside {
        show: Show,
        /// Whether seats are held.
        holds: bool,
        left: u64,
    },
    /// The turn has ended, and nothing was bought.
    Missed { show: Show },
    /// The queue is temporarily unreachable. Scripts retry.
    Unknown { showtime: String },
    /// The visitor has an order that is awaiting payment.
    Unpaid { show: Show, order: UnpaidOrder },
    /// The sale was closed recently, and the visitor keeps their place if it reopens.
    Closed { show: Show },
}

/// A position in a queue that has opened.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct Place {
    /// The position, starting at 1.
    pub place: u64,
    pub ahead: u64,
    /// The last position called. Equals `place` if the visitor missed their turn and will be called next.
    pub called: u64,
    /// The visitor's ticket number in the draw.
    pub number: Option<u64>,
}
