//! The history of HTTP requests as clients observed it, and the payment provider's decisions. It contains no gateway or
//! cluster internals.

use crate::trace::Trace;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;
use vestibule_client::{OrderState, PaymentStatus, SeatState, TicketState};
use vestibule_engine::{
    Currency, DrawBundle, Entrants, HoldId, Inclusion, Money, OrderId, PaymentId, PaymentOutcome, SeatId, ShowtimeId,
    TicketId, Timestamp, UserId,
};

#[doc(hidden)]
pub use crate::compat::visits::*;

/// Stands for the card in [`HttpAction::Pay`] when the buyer pays on the provider's page.
pub const ON_PAGE: &str = "on the page";

/// An HTTP request to a gateway.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum HttpAction {
    /// To become a guest.
    Guest,
    /// To stand in line.
    Join(ShowtimeId),
    /// The state of a ticket.
    SeeTicket(TicketId),
    /// To be admitted.
    Claim(TicketId),
    /// To give up a place in line.
    Leave(TicketId),
    /// The state of a line.
    SeeLine(ShowtimeId),
    /// The seats, or what changed since a sequence.
    SeeSeats(ShowtimeId, Option<u64>),
    /// To hold seats: named ones, or the best available.
    Hold(ShowtimeId, String),
    /// The state of a hold.
    SeeHold(HoldId),
    /// To hold for longer.
    Extend(HoldId),
    /// To release a hold.
    Release(HoldId),
    /// To order what is held.
    Order(HoldId),
    /// To pay an order with a card, or [`ON_PAGE`].
    Pay(OrderId, String),
    /// To cancel an order.
    Cancel(OrderId),
    /// The state of an order.
    SeeOrder(OrderId),
    /// The draw.
    SeeDraw(ShowtimeId),
    /// The proof that a ticket was drawn.
    SeeReceipt(TicketId),
    /// To refund an order; only organisers may.
    Refund(OrderId),
    /// Something else that only organisers may.
    Organise(ShowtimeId, String),
    /// The organisation's ledger.
    SeeLedger,
    /// To accept a provider webhook.
    Notify {
        /// What it is about.
        reference: String,
        /// Whether its signature is wrong.
        is_forged: bool,
    },
    /// Whether a gateway can serve.
    SeeHealth,
    /// To harm the gateway.
    Offend(Offence),
}

impl HttpAction {
    /// Its name.
    pub fn name(&self) -> String {
        match self {
            Self::Offend(offence) => format!("{offence:?}"),
            _ => format!("{self:?}").split(['(', ' ', '{']).next().unwrap_or_default().to_owned(),
        }
    }

    /// Whether it changes the sale. Reads do not, and neither does becoming a guest.
    pub fn is_business(&self) -> bool {
        match self {
            Self::Join(_)
            | Self::Claim(_)
            | Self::Leave(_)
            | Self::Hold(..)
            | Self::Extend(_)
            | Self::Release(_)
            | Self::Order(_)
            | Self::Pay(..)
            | Self::Cancel(_)
            | Self::Refund(_)
            | Self::Organise(..) => true,
            Self::Guest
            | Self::SeeTicket(_)
            | Self::SeeLine(_)
            | Self::SeeSeats(..)
            | Self::SeeHold(_)
            | Self::SeeOrder(_)
            | Self::SeeDraw(_)
            | Self::SeeReceipt(_)
            | Self::SeeLedger
            | Self::Notify { .. }
            | Self::SeeHealth
            | Self::Offend(_) => false,
        }
    }
}

/// Behaviour that harms a gateway and its other clients.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Offence {
    /// Heads that come a byte at a time and never end.
    SlowHead,
    /// Bodies that come a byte at a time and never end.
    SlowBody,
    /// Request after request on a connection that nobody reads from.
    DeafEar,
    /// More requests at once than there is room for.
    Rush,
}

/// The outcome of an HTTP request.
#[derive(Debug, Clone, PartialEq)]
pub enum Said {
    /// The new guest's user id.
    Guest(UserId),
    /// A ticket.
    Ticket(TicketSeen),
    /// Admitted, until then.
    Admitted(Timestamp),
    /// A line.
    Line(LineSeen),
    /// The seats, with everything that this client had been told before.
    Seats(SeatsSeen),
    /// A hold.
    Hold(HoldSeen),
    /// An order.
    Order(OrderSeen),
    /// A payment, and the order it was for.
    Payment(PaymentId, PaymentStatus, OrderSeen),
    /// How a payment on the provider's page stands now, and its order.
    Page(PaymentId, PaymentStatus, OrderSeen),
    /// What each order has brought in, by the ledger.
    Ledger(BTreeMap<(OrderId, Currency), i64>),
    /// A draw: its commitment, the entrants once they are fixed, and the rest once it is drawn.
    Draw([u8; 32], Option<Entrants>, Option<Box<DrawBundle>>),
    /// The proof that a ticket takes part in a draw, and its place once it is drawn.
    Receipt(Box<Inclusion>, Option<u64>),
    /// Done, with nothing to read.
    Done,
    /// Refused, with the status and the problem's code.
    Refused(u16, String),
    /// The outcome is unknown: it may have been done.
    Unknown(String),
    /// Nothing was done, for now.
    NotDone(String),
    /// An answer that the contract does not allow.
    Unfit(String),
    /// How the gateway handled an offence.
    Endured(Endured),
}

/// A ticket as a client sees it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TicketSeen {
    /// Its id.
    pub ticket: TicketId,
    /// Its number, as the body says.
    pub number: u64,
    /// Its state.
    pub state: TicketState,
    /// Its place in line.
    pub place: Option<u64>,
}

/// A line as everybody sees it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LineSeen {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The last event that it includes.
    pub sequence: u64,
    /// The last place called.
    pub cursor: u64,
    /// Tickets taken.
    pub joined: u64,
    /// Tickets in the draw.
    pub entrants: u64,
}

/// Seats as a client sees them.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SeatsSeen {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The last event that they include.
    pub sequence: u64,
    /// Every seat.
    pub states: BTreeMap<SeatId, SeatState>,
    /// How many are available, held, sold and blocked, where the answer showed all of them.
    pub counts: Option<[u64; 4]>,
}

/// A hold as its buyer sees it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HoldSeen {
    /// Its id.
    pub hold: HoldId,
    /// The showtime.
    pub showtime: ShowtimeId,
    /// Its seats, in order.
    pub seats: Vec<SeatId>,
    /// What they cost together.
    pub total: i64,
    /// When it expires.
    pub expires_at: Timestamp,
}

/// An order as its buyer sees it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OrderSeen {
    /// Its id.
    pub order: OrderId,
    /// The hold it was made of.
    pub hold: HoldId,
    /// The showtime.
    pub showtime: ShowtimeId,
    /// Its state.
    pub state: OrderState,
    /// Its seats, in order.
    pub seats: Vec<SeatId>,
    /// What they cost together.
    pub total: i64,
}

/// How a gateway handled an offence.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Endured {
    /// How long the gateway tolerated it at most, and the limit.
    pub borne: Option<(Duration, Duration)>,
    /// Requests that were turned away, and how many have to be at least.
    pub turned_away: (u64, u64),
    /// How long after its end another client was served. `None` if none was, although the gateway ran.
    pub served_after: Option<Duration>,
    /// How long that may take.
    pub served_max: Duration,
}

/// One call over HTTP. The client may have sent it several times, under one key.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Visit {
    /// The visit's number, from 0 on.
    pub number: usize,
    /// Who asked.
    pub by: String,
    /// The user, once that is known.
    pub user: Option<UserId>,
    /// The idempotency key.
    pub key: Option<String>,
    /// The one gateway that was asked, and its life at the beginning; `None` if any gateway may have answered.
    pub through: Option<(usize, u64)>,
    /// What was asked.
    pub deed: HttpAction,
    /// When, in simulated time.
    pub at: Duration,
}

/// A charge that the payment provider decided.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Charged {
    /// Its id.
    pub payment: PaymentId,
    /// The order that it pays.
    pub order: OrderId,
    /// The amount.
    pub amount: Money,
    /// Whether it took the money.
    pub outcome: PaymentOutcome,
}

/// A refund that the payment provider decided.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Refunded {
    /// Its id.
    pub refund: PaymentId,
    /// The order.
    pub order: OrderId,
    /// The hosted payment being refunded.
    pub of: Option<PaymentId>,
    /// The amount.
    pub amount: Money,
    /// Whether the money went back. A failure after a success is a bounce.
    pub outcome: PaymentOutcome,
}

/// The beginning or the end of a visit, or what the payment provider did.
#[derive(Debug, Clone)]
pub enum Event {
    /// It begins.
    Began(Arc<Visit>),
    /// It ends.
    Ended {
        /// The visit.
        visit: Arc<Visit>,
        /// The answer.
        said: Said,
        /// The one gateway that was asked, if it lived all the time.
        through: Option<(usize, u64)>,
        /// When, in simulated time.
        at: Duration,
    },
    /// The payment provider decided a charge, or was asked for a different one under the same id.
    Charged(Charged),
    /// The provider decided a refund, or received a different one under the same id.
    Refunded(Refunded),
}

/// All visits of a run. Clones share them.
#[derive(Clone)]
pub struct Visits {
    trace: Trace,
    inner: Arc<Mutex<Inner>>,
}

#[derive(Default)]
struct Inner {
    count: usize,
    events: Vec<Event>,
}

impl Visits {
    /// No visits yet. They are noted in `trace` too.
    pub fn new(trace: Trace) -> Self {
        Self { trace, inner: Arc::default() }
    }

    fn lock(&self) -> MutexGuard<'_, Inner> {
        self.inner.lock().expect("no holder of this lock panics")
    }

    /// A visit begins; its number and its time are filled in.
    pub fn begin(&self, visit: Visit) -> Arc<Visit> {
        let mut inner = self.lock();
        let visit = Arc::new(Visit { number: inner.count, at: self.trace.now(), ..visit });
        inner.count += 1;
        inner.events.push(Event::Began(visit.clone()));
        drop(inner);
        let mut what = format!("@{} {:?}", visit.number, visit.deed);
        if let Some((gateway, _)) = visit.through {
            what += &format!(" at gateway {gateway}");
        }
        if let Some(key) = &visit.key {
            what += &format!(" under {key}");
        }
        self.trace.note(visit.by.as_str(), what);
        visit
    }

    /// A visit ends; `life` is that of the one gateway that was asked, if there was one and it runs.
    pub fn end(&self, visit: &Arc<Visit>, life: Option<u64>, said: Said) {
        let what = match &said {
            Said::Seats(SeatsSeen { sequence, counts, .. }) => format!("seats as of {sequence}, counts {counts:?}"),
            Said::Draw(_, entrants, bundle) => {
                let state = if bundle.is_some() { "a draw" } else { "a draw to come" };
                format!("{state} of {:?}", entrants.map(|entrants| entrants.count))
            }
            Said::Ledger(sums) => format!("a ledger with {} sums", sums.len()),
            Said::Receipt(_, place) => format!("a receipt of place {place:?}"),
            said => format!("{said:?}"),
        };
        self.trace.note(visit.by.as_str(), format!("@{}: {what}", visit.number));
        let at = self.trace.now();
        let through = visit.through.filter(|(_, before)| life == Some(*before));
        self.lock().events.push(Event::Ended { visit: visit.clone(), said, through, at });
    }

    /// The payment provider, as this name, decided a charge.
    pub fn note_charge(&self, by: &str, charged: Charged) {
        let Charged { payment, order, amount, outcome } = charged;
        self.trace.note(by, format!("{payment} of {order}, {amount:?}: {outcome:?}"));
        self.lock().events.push(Event::Charged(charged));
    }

    /// The payment provider, as this name, decided a refund.
    pub fn note_refund(&self, by: &str, refunded: Refunded) {
        let Refunded { refund, order, amount, outcome, .. } = refunded;
        self.trace.note(by, format!("{refund} of {order}, {amount:?} back: {outcome:?}"));
        self.lock().events.push(Event::Refunded(refunded));
    }

    /// All events after the first `count`.
    pub fn since(&self, count: usize) -> Vec<Event> {
        self.lock().events.get(count..).unwrap_or_default().to_vec()
    }
}
