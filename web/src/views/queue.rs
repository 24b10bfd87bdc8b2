//! The queue page, from before the sale to its end.

use super::{
    AutoRefresh, BuyerStatus, ChancesView, Frame, LiveTerms, Moment, PageView, Place, PriceGroup, SaleHintsView, Show,
    SupplyView,
};
use serde::Serialize;

/// The queue page.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct QueuePage {
    pub show: Show,
    /// The visitor's queue state.
    pub status: QueueViewState,
    /// Price categories with their availability, in seat map order, which also determines their colours.
    pub prices: Vec<PriceGroup>,
    /// A room has none.
    pub supply: Option<SupplyView>,
    pub chances: Option<ChancesView>,
    /// The visitor's waitlist offer on one of a tour's dates, which is shown in place of the chances.
    pub offer: Option<BuyerStatus>,
    /// The organiser's message to everyone in the queue.
    pub message: Option<Message>,
    /// The link that opens this queue ticket on another device.
    pub link: Option<PlaceLink>,
    /// The id of the visitor's queue ticket, which the `claim` and `leave` forms submit.
    pub ticket: Option<String>,
    /// The reference of the visitor's latest place in a tour, even if it has ended.
    pub reference: Option<String>,
    /// Whether positions are drawn among all buyers who join before the opening.
    pub draw: bool,
    /// The end of a FIFO queue's initial period. Buyers who join by then get random positions, and later buyers follow
    /// in join order.
    pub lots_until: Option<Moment>,
    /// The countdown to the end of the initial period, while that period lasts.
    pub lots: Option<Lots>,
    /// The visitor's position, if known before the opening.
    pub place: Option<u64>,
    /// Whether the visitor has a position in a closed queue, which is kept if the sale reopens.
    pub kept: bool,
    /// The URL of the sale that replaced this one.
    pub new_sale: Option<String>,
    /// Whether the draw uses a public random number.
    pub has_beacon: bool,
    /// Whether a new buyer would have to wait, even if the queue is empty.
    pub is_busy: bool,
    /// Whether the visitor has all the tickets that a tour allows, and so cannot join.
    pub has_reached_limit: bool,
    /// The reason why the queue is moving slowly, if any.
    pub delay: Option<Delay>,
    /// How long chosen tickets are held, in seconds. If 0, the page does not show a duration.
    pub hold_seconds: u64,
    /// Whether the event has no other date to come, so that the page does not link to other dates.
    pub is_only_date: bool,
    /// Set if scripts can keep the page up to date from the public status alone.
    pub live: Option<LiveQueue>,
    /// The people who missed their turn and have rejoined. They are the only reason why a count can rise.
    pub returned: u64,
    /// Whether the number of people ahead may be far too high.
    pub is_rough_count: bool,
    /// The phase and the prices. A room has none.
    pub terms: Option<LiveTerms>,
    /// Whether the visitor has yet to meet the entry rule, whatever it becomes.
    pub follows_entry: bool,
    /// Flattened, because other pages share the templates that read these fields.
    #[serde(flatten)]
    pub hints: SaleHintsView,
}

impl PageView for QueuePage {
    fn template(&self) -> &'static str {
        "queue.html"
    }

    fn has_queue_banner(&self) -> bool {
        true
    }

    fn auto_refresh(&self, frame: &Frame) -> Option<AutoRefresh<'_>> {
        match self.status {
            QueueViewState::Lost { retry_after, .. } => Some(AutoRefresh::after(retry_after)),
            _ => frame.renew_after.map(AutoRefresh::after),
        }
    }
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
        last: Option<LastPosition>,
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

impl Default for QueueViewState {
    fn default() -> Self {
        Self::NotYet { joins_at: None, joins_in: None, opens_at: None }
    }
}

/// The organiser's message to everyone in the queue.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Message {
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
    pub showtime: String,
    /// When it begins.
    pub starts_at: Moment,
    /// Seats and places that are free.
    pub left: u64,
}

/// What scripts need to compare the public status with a waiting page, and to show its later states.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct LiveQueue {
    /// The status's `detailsVersion`.
    pub version: u32,
    /// The status's `history`.
    pub history: String,
    /// The status's `cursor`.
    pub cursor: u64,
    /// The status's `sequence`.
    pub sequence: u64,
    /// The status's `opensAt`, in Unix milliseconds.
    pub opens_at: Option<u64>,
    /// How many seconds the visitor will have to enter once called.
    pub claim_seconds: u64,
}

/// Why a queue moves slowly, or not at all.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(tag = "is", rename_all = "snake_case")]
pub enum Delay {
    /// The limit on concurrent buyers is low.
    Slow {
        /// The limit on concurrent buyers.
        room: u32,
    },
    /// Nobody was called recently, and the sale is at capacity.
    Still,
}

/// The first minute of a FIFO queue. Buyers who join in this period get random positions, and later buyers follow in
/// join order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Lots {
    /// When the period ends.
    pub until: Moment,
    /// The seconds remaining in the period.
    pub left: u64,
}

/// The visitor's last known queue position.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct LastPosition {
    pub place: Place,
    pub read_at: Moment,
}
