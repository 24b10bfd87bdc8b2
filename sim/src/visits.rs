//! The history of HTTP requests as clients observed it, and the payment provider's decisions. It contains no gateway or
//! cluster internals.

use crate::trace::Trace;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;
use vestibule_client::{OrderState, SeatState, TicketState};
use vestibule_engine::{
    Currency, DrawBundle, Entrants, HoldId, Inclusion, Money, OrderId, PaymentId, PaymentOutcome, SeatId, ShowtimeId,
    TicketId, Timestamp, UserId,
};

/// Replaces the card token in [`HttpAction::Pay`] for a hosted payment.
pub(crate) const ON_PAGE: &str = "on the page";

/// An HTTP request to a gateway.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum HttpAction {
    /// Signs in as a guest.
    Guest,
    /// Joins the queue.
    Join(ShowtimeId),
    /// Reads a queue ticket.
    SeeTicket(TicketId),
    /// Claims admission.
    Claim(TicketId),
    /// Leaves the queue.
    Leave(TicketId),
    /// Reads the queue's status.
    SeeLine(ShowtimeId),
    /// Reads all seats, or the changes since a sequence number.
    SeeSeats(ShowtimeId, Option<u64>),
    /// Holds specific seats or the best available.
    Hold(ShowtimeId, String),
    /// Reads a hold.
    SeeHold(HoldId),
    /// Extends a hold.
    Extend(HoldId),
    /// Releases a hold.
    Release(HoldId),
    /// Places an order for a hold.
    Order(HoldId),
    /// Pays for an order with a card token or [`ON_PAGE`].
    Pay(OrderId, String),
    /// Cancels an order.
    Cancel(OrderId),
    /// Reads an order.
    SeeOrder(OrderId),
    /// Reads the draw.
    SeeDraw(ShowtimeId),
    /// Reads the proof that a ticket is included in the draw.
    SeeReceipt(TicketId),
    /// Refunds an order (organisers only).
    Refund(OrderId),
    /// Performs any other organiser-only action.
    Organise(ShowtimeId, String),
    /// Reads the organisation's ledger.
    SeeLedger,
    /// Delivers a provider webhook.
    Notify {
        /// The provider's reference for the payment.
        reference: String,
        /// Whether the signature is invalid.
        is_forged: bool,
    },
    /// Checks a gateway's health.
    SeeHealth,
    /// Acts as a misbehaving client.
    Offend(Offence),
}

impl HttpAction {
    /// The action's name.
    pub fn name(&self) -> String {
        match self {
            Self::Offend(offence) => format!("{offence:?}"),
            _ => format!("{self:?}").split(['(', ' ', '{']).next().unwrap_or_default().to_owned(),
        }
    }

    /// Whether the action changes the sale. Reads and guest sign-ins do not.
    pub(crate) fn is_business(&self) -> bool {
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
    /// Sends request headers a byte at a time and never finishes (Slowloris).
    SlowHead,
    /// Sends request bodies a byte at a time and never finishes.
    SlowBody,
    /// Pipelines requests and never reads the responses.
    DeafEar,
    /// Sends more concurrent requests than the gateway's limit allows.
    Rush,
}

/// The outcome of an HTTP request.
#[derive(Debug, Clone, PartialEq)]
pub enum Said {
    /// The new guest's user id.
    Guest(UserId),
    /// A ticket.
    Ticket(TicketSeen),
    /// The buyer is admitted until this time.
    Admitted(Timestamp),
    /// A queue's status.
    Line(LineSeen),
    /// The seat states, merged with those that this client received earlier.
    Seats(SeatsSeen),
    /// A hold.
    Hold(HoldSeen),
    /// An order.
    Order(OrderSeen),
    /// A payment, and the order it was for.
    Payment(PaymentId, PaymentStatus, OrderSeen),
    /// A hosted payment's current status, and its order.
    Page(PaymentId, PaymentStatus, OrderSeen),
    /// Each order's revenue according to the ledger.
    Ledger(BTreeMap<(OrderId, Currency), i64>),
    /// A draw: its commitment, the entrants once they are fixed, and the rest once it is drawn.
    Draw([u8; 32], Option<Entrants>, Option<Box<DrawBundle>>),
    /// The proof that a ticket is included in a draw, and its queue position after the draw.
    Receipt(Box<Inclusion>, Option<u64>),
    /// The request succeeded with no result to record.
    Done,
    /// Refused, with the status and the problem's code.
    Refused(u16, String),
    /// The outcome is unknown: the request may have taken effect.
    Unknown(String),
    /// The request failed temporarily and had no effect.
    NotDone(String),
    /// A response that violates the API contract.
    Unfit(String),
    /// How the gateway handled a misbehaving client.
    Endured(Endured),
}

/// A payment's status as a client sees it, whether the payment has ended or not.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PaymentStatus {
    /// The amount was captured.
    Succeeded,
    /// The payment was declined.
    Failed,
    /// The buyer must act on the provider's page.
    RequiresAction,
    /// The result is not known yet.
    Unknown,
}

/// A ticket as a client sees it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TicketSeen {
    /// The ticket's id.
    pub ticket: TicketId,
    /// The ticket number in the response body.
    pub number: u64,
    /// The ticket's state.
    pub state: TicketState,
    /// The queue position.
    pub place: Option<u64>,
}

/// A queue's public status.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LineSeen {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The sequence number of the last event included.
    pub sequence: u64,
    /// The last queue position called.
    pub cursor: u64,
    /// The number of tickets issued.
    pub joined: u64,
    /// Tickets in the draw.
    pub entrants: u64,
}

/// Seats as a client sees them.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SeatsSeen {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The sequence number of the last event included.
    pub sequence: u64,
    /// Every seat.
    pub states: BTreeMap<SeatId, SeatState>,
    /// The numbers of available, held, sold and blocked seats, if the response listed all seats.
    pub counts: Option<[u64; 4]>,
}

/// A hold as its buyer sees it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HoldSeen {
    /// The hold's id.
    pub hold: HoldId,
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The held seats, sorted.
    pub seats: Vec<SeatId>,
    /// The total price.
    pub total: i64,
    /// When the hold expires.
    pub expires_at: Timestamp,
}

/// An order as its buyer sees it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OrderSeen {
    /// The order's id.
    pub order: OrderId,
    /// The hold from which the order was placed.
    pub hold: HoldId,
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The order's state.
    pub state: OrderState,
    /// The order's seats, sorted.
    pub seats: Vec<SeatId>,
    /// The total price.
    pub total: i64,
}

/// How a gateway handled a misbehaving client.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Endured {
    /// The longest time that the gateway tolerated the client, and the allowed maximum.
    pub borne: Option<(Duration, Duration)>,
    /// The number of requests shed, and the required minimum.
    pub turned_away: (u64, u64),
    /// The time from the end of the misbehaviour until another client was served. `None` if the gateway was running but
    /// served no one.
    pub served_after: Option<Duration>,
    /// The limit for `served_after`.
    pub served_max: Duration,
}

/// One HTTP request. The client may have retried it with the same idempotency key.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Visit {
    /// The request's number, starting at 0.
    pub number: usize,
    /// The client's name.
    pub by: String,
    /// The user, once that is known.
    pub user: Option<UserId>,
    /// The idempotency key.
    pub key: Option<String>,
    /// The target gateway and its start count when the request began, or `None` if any gateway may have answered.
    pub through: Option<(usize, u64)>,
    /// The requested action.
    pub action: HttpAction,
    /// When the request began, in simulated time.
    pub at: Duration,
}

/// A charge that the payment provider decided.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Charged {
    /// The payment's id.
    pub payment: PaymentId,
    /// The order being paid for.
    pub order: OrderId,
    /// The amount.
    pub amount: Money,
    /// Whether the charge succeeded.
    pub outcome: PaymentOutcome,
}

/// A refund that the payment provider decided.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Refunded {
    /// The refund's id.
    pub refund: PaymentId,
    /// The order.
    pub order: OrderId,
    /// The hosted payment being refunded.
    pub of: Option<PaymentId>,
    /// The amount.
    pub amount: Money,
    /// Whether the refund succeeded. A failure after a success means that it bounced.
    pub outcome: PaymentOutcome,
}

/// The start or end of an HTTP request, or a decision of the payment provider.
#[derive(Debug, Clone)]
pub enum Event {
    /// A request begins.
    Began(Arc<Visit>),
    /// A request ends.
    Ended {
        /// The request.
        visit: Arc<Visit>,
        /// The outcome.
        said: Said,
        /// The target gateway and its start count, if it ran throughout the request.
        through: Option<(usize, u64)>,
        /// When the request ended, in simulated time.
        at: Duration,
    },
    /// The payment provider decided a charge, or was asked for a different one under the same id.
    Charged(Charged),
    /// The provider decided a refund, or received a different one under the same id.
    Refunded(Refunded),
}

/// All HTTP requests of a run. Clones share state.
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
    /// Creates an empty history. Requests are also recorded in `trace`.
    pub fn new(trace: Trace) -> Self {
        Self { trace, inner: Arc::default() }
    }

    fn lock(&self) -> MutexGuard<'_, Inner> {
        self.inner.lock().expect("no holder of this lock panics")
    }

    /// Records the start of a request, and fills in its number and time.
    pub fn begin(&self, visit: Visit) -> Arc<Visit> {
        let mut inner = self.lock();
        let visit = Arc::new(Visit { number: inner.count, at: self.trace.now(), ..visit });
        inner.count += 1;
        inner.events.push(Event::Began(visit.clone()));
        drop(inner);
        let mut what = format!("@{} {:?}", visit.number, visit.action);
        if let Some((gateway, _)) = visit.through {
            what += &format!(" at gateway {gateway}");
        }
        if let Some(key) = &visit.key {
            what += &format!(" under {key}");
        }
        self.trace.note(visit.by.as_str(), what);
        visit
    }

    /// Records the end of a request. `life` is the target gateway's start count, if the request had a fixed target that
    /// is running.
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

    /// Records a charge decided by the payment provider named `by`.
    pub(crate) fn note_charge(&self, by: &str, charged: Charged) {
        let Charged { payment, order, amount, outcome } = charged;
        self.trace.note(by, format!("{payment} of {order}, {amount:?}: {outcome:?}"));
        self.lock().events.push(Event::Charged(charged));
    }

    /// Records a refund decided by the payment provider named `by`.
    pub(crate) fn note_refund(&self, by: &str, refunded: Refunded) {
        let Refunded { refund, order, amount, outcome, .. } = refunded;
        self.trace.note(by, format!("{refund} of {order}, {amount:?} back: {outcome:?}"));
        self.lock().events.push(Event::Refunded(refunded));
    }

    /// All events after the first `count`.
    pub fn since(&self, count: usize) -> Vec<Event> {
        self.lock().events.get(count..).unwrap_or_default().to_vec()
    }
}
