//! The observations recorded during a load test, which are checked afterwards.

use super::redirect::{Departure, RedirectBehaviour};
use crate::bodies::queue::TicketBody;
use crate::{HoldId, MoneyBody, OrderId, OrderState, SeatState, Time, Token};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use tokio::time::Instant;

/// All observations of a load test.
#[derive(Debug, Clone, Default)]
pub(super) struct Record {
    /// The state of every seat before the load test.
    pub(super) initial_seats: BTreeMap<String, SeatState>,
    pub(super) joins: Vec<Join>,
    pub(super) claims: Vec<Claim>,
    pub(super) completed_rejoins: Vec<Rejoin>,
    /// The number of rejoin requests sent after a missed turn.
    pub(super) rejoins_started: u64,
    pub(super) samples: Vec<Sample>,
    pub(super) probes: Vec<Probe>,
    pub(super) holds: Vec<HoldRecord>,
    pub(super) orders: Vec<OrderRecord>,
    pub(super) visits: Vec<PaymentVisit>,
    /// The numbers of the buyers whom an exclusion has stopped.
    pub(super) excluded: Vec<u32>,
    /// The queue cursor's high-water marks, each with the time it was observed.
    pub(super) cursor_marks: Vec<(Instant, u64)>,
    /// Violations in which a ticket response implied that the queue cursor had moved backwards.
    pub(super) cursor_regressions: Vec<String>,
    /// The number of ticket responses from which a queue cursor could be derived.
    pub(super) cursor_observations: u64,
    /// Violations in which a ticket's number or assigned position changed.
    pub(super) position_changes: Vec<String>,
    /// Descriptions of undocumented responses and of calls that got no response.
    pub(super) unexpected: Vec<String>,
    pub(super) unexpected_count: u64,
    /// The number of seat availability requests, including the monitor's.
    pub(super) seat_reads: u64,
    /// Refusals because a seat was taken.
    pub(super) conflicts: u64,
}

/// The maximum number of unexpected responses that are listed. All are counted.
const UNEXPECTED_MAX: usize = 100;

impl Record {
    /// Checks the known queue cursor against the upper bound implied by a ticket's position and `ahead`. Only a bound
    /// can be derived: departures reduce `ahead`, and rejoins increase it.
    pub(super) fn check_implied_cursor(&mut self, ticket: &TicketBody, sent: Instant, staleness_max: Duration) {
        let (Some(place), Some(ahead)) = (ticket.place, ticket.ahead) else { return };
        self.cursor_observations += 1;
        let cursor = (place + self.rejoins_started).saturating_sub(ahead);
        // If nobody is ahead, the cursor may be far past this ticket, so the bound does not apply.
        if ahead > 0 {
            let known = self.cursor_marks.partition_point(|(known_at, _)| *known_at + staleness_max < sent);
            let height = known.checked_sub(1).map_or(0, |last| self.cursor_marks[last].1);
            if cursor < height && self.cursor_regressions.len() < UNEXPECTED_MAX {
                let ticket = ticket.number;
                self.cursor_regressions
                    .push(format!("the queue cursor fell from {height} to {cursor}, according to ticket {ticket}"));
            }
        }
    }

    /// Records the queue cursor.
    pub(super) fn record_cursor(&mut self, known_at: Instant, cursor: u64) {
        // Responses may be recorded slightly out of order, so clamp the time to keep the list sorted.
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
    pub(super) buyer: u32,
    pub(super) number: u64,
    /// The queue position. `None` until the queue opens.
    pub(super) place: Option<u64>,
    /// The last time that the ticket was seen waiting.
    pub(super) waited_until: Option<Instant>,
    /// When the first attempt was sent.
    pub(super) sent: Instant,
    /// When the response arrived.
    pub(super) acked: Instant,
}

/// A ticket was admitted.
#[derive(Debug, Clone)]
pub(super) struct Claim {
    pub(super) number: u64,
    pub(super) place: u64,
    pub(super) acked: Instant,
}

/// A buyer rejoined after missing their turn.
#[derive(Debug, Clone)]
pub(super) struct Rejoin {
    pub(super) number: u64,
    /// When the response arrived.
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

/// An attempt to hold seats without admission.
#[derive(Debug, Clone)]
pub(super) struct Probe {
    /// A description of the token that was used.
    pub(super) token_kind: &'static str,
    /// The code of the refusal, or the hold that was wrongly made.
    pub(super) refused: Result<String, HoldId>,
}

/// A buyer held seats.
#[derive(Debug, Clone)]
pub(super) struct HoldRecord {
    /// The hold's id. `None` if no response arrived.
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
    /// The buyer released the hold, with a request sent at the given time.
    Released { asked: Instant },
    /// The buyer paid for the seats.
    Paid,
    /// The buyer's script abandoned the hold.
    Vanished(Vanished),
    /// The buyer's last request got no response, so the outcome is unknown.
    Unknown,
    /// The hold expired before the buyer finished.
    Expired,
}

#[derive(Debug, Clone)]
pub(super) struct Vanished {
    pub(super) access: Token,
    /// The unpaid order created from the hold.
    pub(super) order: Option<OrderId>,
    pub(super) expires_at: Time,
    /// Whether the server reports the hold as expired.
    pub(super) gone: bool,
    /// Whether the hold still existed well after `expires_at`.
    pub(super) overdue: bool,
}

/// A paid order.
#[derive(Debug, Clone)]
pub(super) struct OrderRecord {
    pub(super) buyer: u32,
    pub(super) order: OrderId,
    pub(super) access: Token,
    /// The seats that were held for the order.
    pub(super) seats: Vec<String>,
    pub(super) paid: MoneyBody,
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
    /// Whether the buyer still has this seat, meaning that it was not refunded.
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
    pub(super) buyer: u32,
    pub(super) order: OrderId,
    pub(super) access: Token,
    pub(super) total: MoneyBody,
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
    /// Whether the order is completed and has a valid pass for each seat.
    pub(super) has_tickets: bool,
    /// Whether the payment was recorded after the deadline, when other buyers could have taken the seats.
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
