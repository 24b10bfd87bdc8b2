//! The queue page, from before the sale to its end.

use super::{Moment, Money, Show};
use serde::Serialize;

/// The queue page.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct QueuePage {
    /// Event, time and venue.
    pub show: Show,
    /// The visitor's queue state.
    pub stand: QueueViewState,
    /// Price categories with their availability, in seat map order, which also determines their colours.
    pub prices: Vec<PriceGroup>,
    /// The organiser's message to everyone in the queue.
    pub message: Option<Message>,
    /// The link that opens this queue ticket on another device.
    pub link: Option<PlaceLink>,
    /// The id of the visitor's queue ticket, which the `claim` and `leave` forms submit.
    pub ticket: Option<String>,
}

/// The visitor's queue state. All durations are computed by the server.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "state", rename_all = "snake_case")]
pub enum QueueViewState {
    /// The visitor can join the queue but has not done so yet.
    Outside {
        /// The opening time, if the sale has not opened yet.
        opens_at: Option<Moment>,
        /// The seconds until the sale opens.
        opens_in: Option<u64>,
        /// Whether positions are drawn among all buyers who join before the opening.
        draw: bool,
        /// The queue length.
        waiting: Option<u64>,
        /// Whether admissions are paused.
        paused: bool,
    },
    /// Nobody can join yet.
    NotYet {
        /// When buyers can start joining, if known.
        joins_at: Option<Moment>,
        /// The seconds until buyers can start joining.
        joins_in: Option<u64>,
        /// When the sale opens, if that is known.
        opens_at: Option<Moment>,
    },
    /// The visitor has joined, and the sale has not opened.
    Before {
        /// The queue ticket's number.
        number: u64,
        /// When the sale opens; `None` if the organiser will open it by hand.
        opens_at: Option<Moment>,
        /// The seconds until the sale opens.
        opens_in: Option<u64>,
        /// Whether positions are assigned by a draw.
        draw: bool,
        /// Whether the visitor joined too late for the draw, and is therefore queued behind all entrants.
        late: bool,
        /// People who have joined.
        joined: Option<u64>,
        /// Seats and places on sale.
        seats: Option<u64>,
        /// How many seconds the visitor will have to enter once called.
        claim_seconds: u64,
        /// How many seconds the visitor will have to choose seats.
        session_seconds: u64,
        /// The maximum number of seats per buyer.
        max_seats: u32,
    },
    /// The visitor is waiting in a moving queue.
    Waiting {
        /// The queue position.
        place: Place,
        /// Estimated seconds until the visitor is called.
        eta_seconds: Option<u64>,
        /// How many seconds the visitor will have to enter once called.
        claim_seconds: u64,
    },
    /// The visitor is waiting in a paused queue.
    Paused {
        /// The queue position.
        place: Place,
    },
    /// It is this visitor's turn.
    Called {
        /// Seconds left to enter.
        claim_left: u64,
        /// How many seconds the visitor will have to choose seats.
        session_seconds: u64,
        /// The maximum number of seats per buyer.
        max_seats: u32,
    },
    /// The visitor missed their turn, or their shopping session has expired.
    Missed {
        /// Whether the visitor can join again.
        rejoin: bool,
        /// The queue length, if the visitor would rejoin at the back. `None` if the position is kept.
        waiting: Option<u64>,
        /// Seats and places that are free.
        left: Option<u64>,
    },
    /// The sale has ended.
    Closed {
        /// The closing time. `None` if the organiser closed the sale manually.
        closed_at: Option<Moment>,
    },
    /// Sold out, and either the sale has no queue or the visitor is already admitted.
    SoldOut {
        /// How many people were still ahead of the visitor.
        ahead: Option<u64>,
        /// Other showtimes of the event with free seats.
        others: Vec<OtherShowtime>,
    },
    /// The queue is temporarily unreachable. The visitor keeps their position.
    Lost {
        /// The last known position, and when it was read.
        last: Option<(Place, Moment)>,
        /// Seconds until the page reloads.
        retry_after: u32,
    },
    /// Sold out, but returned seats are offered to the buyers at the front of the queue.
    Returns {
        /// The visitor's position. If `None`, the visitor can join.
        place: Option<Place>,
        /// Other showtimes of the event with free seats.
        others: Vec<OtherShowtime>,
    },
}

/// A position in a queue that has opened.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct Place {
    /// The position, starting at 1.
    pub place: u64,
    /// The number of positions ahead.
    pub ahead: u64,
    /// The last position called. Equals `place` if the visitor missed their turn and will be called next.
    pub called: u64,
    /// The visitor's ticket number in the draw.
    pub number: Option<u64>,
}

/// A price category with its availability.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PriceGroup {
    /// The category's name.
    pub name: String,
    /// The price of one seat, including all fees.
    pub price: Option<Money>,
    /// Seats and places that are free.
    pub left: Option<u64>,
}

/// The organiser's message to everyone in the queue.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Message {
    /// The text.
    pub text: String,
    /// When it was written.
    pub at: Option<Moment>,
}

/// A link that opens a queue ticket on another device.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PlaceLink {
    /// The absolute URL, `https://…/place/{code}`.
    pub url: String,
    /// The URL of the link's QR code, which serves `qr_svg(url)`. Loaded only when the visitor expands this section.
    /// `None` shows only the link.
    pub picture: Option<String>,
}

/// Another showtime of the same event.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct OtherShowtime {
    /// Its id.
    pub showtime: String,
    /// When it begins.
    pub starts_at: Moment,
    /// Seats and places that are free.
    pub left: u64,
}
