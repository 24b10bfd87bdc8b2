//! The observations recorded during a load test, which are checked afterwards.

use super::redirect::{Departure, RedirectBehaviour};
use crate::{HoldId, Money, OrderId, OrderState, SeatState, Token};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use time::OffsetDateTime;
use tokio::time::Instant;

/// All observations of a load test.
#[derive(Debug, Clone, Default)]
pub(super) struct Record {
    /// Every seat before the first buyer came.
    pub(super) initial_seats: BTreeMap<String, SeatState>,
    pub(super) joins: Vec<Join>,
    pub(super) claims: Vec<Claim>,
    pub(super) completed_rejoins: Vec<Rejoin>,
    /// The number of rejoins started after a missed call.
    pub(super) rejoins_started: u64,
    pub(super) samples: Vec<Sample>,
    pub(super) probes: Vec<Probe>,
    pub(super) holds: Vec<HoldRecord>,
    pub(super) orders: Vec<OrderRecord>,
    pub(super) visits: Vec<PaymentVisit>,
    /// The queue cursor's high-water marks, each with the time it was observed.
    pub(super) cursor_marks: Vec<(Instant, u64)>,
    /// Violations in which a ticket implied a cursor behind an earlier one.
    pub(super) cursor_regressions: Vec<String>,
    /// The number of ticket responses that implied a cursor.
    pub(super) cursor_observations: u64,
    /// Violations in which a ticket's number or assigned position changed.
    pub(super) position_changes: Vec<String>,
    /// Undocumented responses, and calls that never got one.
    pub(super) unexpected: Vec<String>,
    pub(super) unexpected_count: u64,
    /// How often the seats were read, also by the monitor.
    pub(super) seat_reads: u64,
    /// Refusals because a seat was taken.
    pub(super) conflicts: u64,
}

/// The maximum number of unexpected responses that are listed. All are counted.
const UNEXPECTED_MAX: usize = 100;

impl Record {
    /// Checks the known queue cursor against the upper bound implied by a ticket's position and `ahead`. Only a bound
    /// can be derived: departures reduce `ahead`, and rejoins increase it.
    pub(super) fn check_implied_cursor(&mut self, ticket: &crate::Ticket, sent: Instant, staleness_max: Duration) {
        let (Some(place), Some(ahead)) = (ticket.place, ticket.ahead) else { return };
        self.cursor_observations += 1;
        let cursor = (place + self.rejoins_started).saturating_sub(ahead);
        // With nobody ahead, the cursor may be much further.
        if ahead > 0 {
            let known = self.cursor_marks.partition_point(|(known_at, _)| *known_at + staleness_max < sent);
            let height = known.checked_sub(1).map_or(0, |last| self.cursor_marks[last].1);
            if cursor < height && self.cursor_regressions.len() < UNEXPECTED_MAX {
                let ticket = ticket.number;
                self.cursor_regressions
                    .push(format!("the queue cursor was at {height}, and then at {cursor} for ticket {ticket}"));
            }
        }
    }

    /// Records the queue cursor.
    pub(super) fn record_cursor(&mut self, known_at: Instant, cursor: u64) {
        // Responses are recorded a moment after they came: keep the list in order.
        let known_at = self.cursor_marks.last().map_or(known_at, |(last, _)| known_at.max(*last));
        if self.cursor_marks.last().is_none_or(|(_, height)| *height < cursor) {
            self.cursor_marks.push((known_at, cursor));
        }
    }

    pub(super) fn unexpected(&mut self, what: String) {
        self.unexpected_count += 1;
        if self.unexpected.len() < UNEXPECTED_MAX {
            self.unexpected.push(what);
        }
    }
}

/// A buyer joined the queue.
#[derive(Debug, Clone)]
pub(super) struct Join {
    pub(super) number: u64,
    /// The queue position. `None` until the queue opens.
    pub(super) place: Option<u64>,
    /// The last time that the ticket was seen waiting.
    pub(super) waited_until: Option<Instant>,
    /// When the first attempt was sent.
    pub(super) sent: Instant,
    /// When the response came.
    pub(super) acked: Instant,
}

/// A ticket was admitted.
#[derive(Debug, Clone)]
pub(super) struct Claim {
    pub(super) number: u64,
    pub(super) place: u64,
    pub(super) acked: Instant,
}

/// A buyer rejoined after missing their call.
#[derive(Debug, Clone)]
pub(super) struct Rejoin {
    pub(super) number: u64,
    /// When the response came.
    pub(super) acked: Instant,
    /// The last time that the ticket was seen waiting after the rejoin.
    pub(super) waited_until: Option<Instant>,
}

/// The public status at one moment.
#[derive(Debug, Clone)]
pub(super) struct Sample {
    pub(super) sent: Instant,
    pub(super) sequence: u64,
    pub(super) cursor: u64,
}

/// Somebody who was not admitted tried to hold seats.
#[derive(Debug, Clone)]
pub(super) struct Probe {
    /// The token that was used.
    pub(super) token_kind: &'static str,
    /// The code of the refusal, or the hold that was wrongly made.
    pub(super) refused: Result<String, HoldId>,
}

/// A buyer held seats.
#[derive(Debug, Clone)]
pub(super) struct HoldRecord {
    /// `None` if no response ever came.
    pub(super) hold: Option<HoldId>,
    /// The seats in the request.
    pub(super) requested: Vec<String>,
    /// The seats in the response.
    pub(super) seats: Vec<String>,
    pub(super) sent: Instant,
    pub(super) acked: Instant,
    pub(super) end: HoldEnd,
}

/// How a hold ended, as far as its buyer knows.
#[derive(Debug, Clone)]
pub(super) enum HoldEnd {
    /// The buyer stopped, so the hold lasts until it expires.
    Left,
    /// It was released; the time is that of the request.
    Released { asked: Instant },
    /// Its seats were paid.
    Paid,
    /// The buyer's script abandoned the hold.
    Vanished(Vanished),
    /// The last request of its buyer got no response: anything may have happened.
    Unknown,
    /// It expired before its buyer was done.
    Expired,
}

#[derive(Debug, Clone)]
pub(super) struct Vanished {
    pub(super) access: Token,
    /// The unpaid order created from the hold.
    pub(super) order: Option<OrderId>,
    pub(super) expires_at: OffsetDateTime,
    /// Whether the server reports the hold as expired.
    pub(super) gone: bool,
    /// Whether it still existed well after `expires_at`.
    pub(super) overdue: bool,
}

/// A paid order.
#[derive(Debug, Clone)]
pub(super) struct OrderRecord {
    pub(super) order: OrderId,
    pub(super) access: Token,
    /// The seats held for it.
    pub(super) seats: Vec<String>,
    pub(super) paid: Money,
    /// The order as fetched after the load test.
    pub(super) fetched: Option<Result<FoundOrder, String>>,
}

/// A paid order, as the server returned it afterwards.
#[derive(Debug, Clone)]
pub(super) struct FoundOrder {
    pub(super) state: OrderState,
    pub(super) seats: Vec<String>,
    /// Whether a refund was paid or is due. Simulated buyers never request one.
    pub(super) is_refunded: bool,
}

impl OrderRecord {
    /// Whether the buyer still has this seat: nobody refunded it.
    pub(super) fn has_seat(&self, seat: &str) -> bool {
        match &self.fetched {
            Some(Ok(FoundOrder { state, seats, is_refunded: true })) => {
                *state == OrderState::Completed && seats.iter().any(|kept| kept == seat)
            }
            _ => true,
        }
    }

    /// The seats that were paid for and not refunded.
    pub(super) fn kept_seats(&self) -> impl Iterator<Item = &str> {
        self.seats.iter().map(String::as_str).filter(|seat| self.has_seat(seat))
    }

    /// The seats that were refunded.
    pub(super) fn refunded_seats(&self) -> impl Iterator<Item = &str> {
        self.seats.iter().map(String::as_str).filter(|seat| !self.has_seat(seat))
    }
}

/// An order whose buyer went to the provider's page.
#[derive(Debug, Clone)]
pub(super) struct PaymentVisit {
    pub(super) order: OrderId,
    pub(super) access: Token,
    pub(super) total: Money,
    /// The index of the order's hold in the record.
    pub(super) hold: usize,
    pub(super) behaviour: RedirectBehaviour,
    pub(super) declined: bool,
    pub(super) departure: Option<Departure>,
    /// The references of the payments that the sandbox charged.
    pub(super) paid: BTreeSet<String>,
    /// Whether the buyer returned and saw the order completed.
    pub(super) saw_completed: bool,
    /// The order's payment state as fetched after the load test.
    pub(super) fetched: Option<Result<OrderPayments, String>>,
}

/// The payment state of an order after the load test. Amounts are in minor units.
#[derive(Debug, Clone, Copy)]
pub(super) struct OrderPayments {
    pub(super) state: OrderState,
    pub(super) captured: i64,
    pub(super) refunded: i64,
    /// Whether it is completed, and has a valid pass for each seat.
    pub(super) has_tickets: bool,
    /// Whether the money was booked after the deadline, when others could have had the seats.
    pub(super) is_late: bool,
}

impl OrderPayments {
    /// Whether the order was charged and then fully refunded.
    pub(super) fn is_fully_refunded(&self) -> bool {
        self.captured > 0 && self.refunded == self.captured
    }
}

impl PaymentVisit {
    pub(super) fn payments(&self) -> Option<&OrderPayments> {
        self.fetched.as_ref()?.as_ref().ok()
    }

    /// Whether the order has reached a final state: unpaid, fulfilled or refunded.
    pub(super) fn is_settled(&self) -> bool {
        self.payments().is_some_and(|found| self.paid.is_empty() || found.has_tickets || found.is_fully_refunded())
    }
}
