//! The line of a showtime, from before the sale to its end.

use super::{Moment, Money, Show};
use serde::Serialize;

/// The page of the line.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct QueuePage {
    /// Event, time and venue.
    pub show: Show,
    /// The visitor's position.
    pub stand: QueueViewState,
    /// Prices, and how many seats are free at each, in the order of the layout, which also determines their colours.
    pub prices: Vec<PriceGroup>,
    /// The organiser's message to everybody in line.
    pub message: Option<Message>,
    /// The link that opens this place on another device.
    pub link: Option<PlaceLink>,
    /// The id of the visitor's ticket, which the forms `claim` and `leave` send.
    pub ticket: Option<String>,
}

/// The visitor's position. All times in seconds are counted by the server.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "state", rename_all = "snake_case")]
pub enum QueueViewState {
    /// The visitor has not joined the line, but can.
    Outside {
        /// When the sale opens, if it has not.
        opens_at: Option<Moment>,
        /// Seconds until then.
        opens_in: Option<u64>,
        /// Whether places are drawn among all who have joined by the opening.
        draw: bool,
        /// People in the line.
        waiting: Option<u64>,
        /// Whether nobody is admitted for now.
        paused: bool,
    },
    /// Nobody can join yet.
    NotYet {
        /// When joining begins, if that is known.
        joins_at: Option<Moment>,
        /// Seconds until then.
        joins_in: Option<u64>,
        /// When the sale opens, if that is known.
        opens_at: Option<Moment>,
    },
    /// The visitor has joined, and the sale has not opened.
    Before {
        /// The number in the draw or in the line.
        number: u64,
        /// When the sale opens; `None` if the organiser will open it by hand.
        opens_at: Option<Moment>,
        /// Seconds until then.
        opens_in: Option<u64>,
        /// Whether places are drawn by lot.
        draw: bool,
        /// Whether this visitor joined too late for the draw, and comes after everybody in it.
        late: bool,
        /// People who have joined.
        joined: Option<u64>,
        /// Seats and places on sale.
        seats: Option<u64>,
        /// How many seconds the visitor will have to enter once called.
        claim_seconds: u64,
        /// How many seconds the visitor will have to choose seats.
        session_seconds: u64,
        /// The most seats for one buyer.
        max_seats: u32,
    },
    /// The visitor waits while the line moves.
    Waiting {
        /// The place.
        place: Place,
        /// Estimated seconds until the visitor is called.
        eta_seconds: Option<u64>,
        /// How many seconds the visitor will have to enter once called.
        claim_seconds: u64,
    },
    /// The visitor waits while nobody is called.
    Paused {
        /// The place.
        place: Place,
    },
    /// It is this visitor's turn.
    Called {
        /// Seconds left to enter.
        claim_left: u64,
        /// How many seconds the visitor will have to choose seats.
        session_seconds: u64,
        /// The most seats for one buyer.
        max_seats: u32,
    },
    /// The visitor did not enter in time, or the time for shopping is over.
    Missed {
        /// Whether the visitor can join again.
        rejoin: bool,
        /// People in the line, if the visitor would join behind them. `None` if the place is kept.
        waiting: Option<u64>,
        /// Seats and places that are free.
        left: Option<u64>,
    },
    /// The sale has ended.
    Closed {
        /// When. Missing if the organiser has ended it.
        closed_at: Option<Moment>,
    },
    /// All seats are sold, and there is no line for those that come back, or the visitor has left it behind.
    SoldOut {
        /// How many people were still ahead of the visitor.
        ahead: Option<u64>,
        /// Other showtimes of the event with free seats.
        others: Vec<OtherShowtime>,
    },
    /// The server cannot read the state of the line now. The place is safe.
    Lost {
        /// The last known place, and when it was read.
        last: Option<(Place, Moment)>,
        /// Seconds until the page reloads.
        retry_after: u32,
    },
    /// All seats are sold, and those that come back go to the first in line.
    Returns {
        /// The visitor's place. Without one, the visitor can join.
        place: Option<Place>,
        /// Other showtimes of the event with free seats.
        others: Vec<OtherShowtime>,
    },
}

/// A place in a line that has opened.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct Place {
    /// Counted from 1.
    pub place: u64,
    /// How many places are called before it.
    pub ahead: u64,
    /// The last place that was called. It is this one if the visitor missed the call: the next call is theirs.
    pub called: u64,
    /// The number that this visitor had in the draw.
    pub number: Option<u64>,
}

/// A price, and how many seats are free at it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PriceGroup {
    /// The category's name.
    pub name: String,
    /// The price of one seat, including all fees.
    pub price: Option<Money>,
    /// Seats and places that are free.
    pub left: Option<u64>,
}

/// The organiser's message to everybody in line.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Message {
    /// The text.
    pub text: String,
    /// When it was written.
    pub at: Option<Moment>,
}

/// Opens a place on another device.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct PlaceLink {
    /// The full address, `https://…/place/{code}`.
    pub url: String,
    /// The address of a QR code with the link. It returns `qr_svg(url)`, and is only loaded if the visitor opens this
    /// part of the page. `None` shows the link alone.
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
