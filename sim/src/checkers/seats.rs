//! A seat has at most one owner at a time, according to clients' replies. The log is used only to find holds that ended
//! because staff took a turn away, and the seats that were freed in a tour, where an exclusion frees them without a call.
//!
//! All other facts about holds and orders come from replies. If a call may free seats, they count as free from the
//! start of the call, whatever its outcome. A group's replies are ordered by position. Deadlines are in log time, which
//! replies carry.

use super::{Checker, Observation, changed_sale, ordered_hold, refunded_in_tour, taken_back, undone};
use crate::history::{Answer, Ask, Call, Happening};
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{
    Event, EventRecord, HoldId, HoldView, Millis, OrderId, OrderState, OrderView, Outcome, SalePatch, SeatId,
    ShardCommand, ShowtimeId, Timestamp, UserId,
};

/// Checks that a seat has at most one owner at a time, according to clients' replies.
#[derive(Default)]
pub struct Seats {
    claims: BTreeMap<(ShowtimeId, SeatId), Vec<Claim>>,
    /// Holds that may have been released, or bought and refunded.
    freed: BTreeSet<HoldId>,
    /// The hold behind each order.
    orders: BTreeMap<OrderId, HoldId>,
    /// Orders for which somebody asked for a refund.
    refunded: BTreeSet<OrderId>,
    /// Holds for which an order was attempted. The order's deadline then applies, whether it is earlier or later.
    ordered: BTreeSet<HoldId>,
    /// The shortest hold TTL that each showtime has had.
    hold_ttl: BTreeMap<ShowtimeId, Millis>,
}

/// Ownership of a seat, as reported to a client.
#[derive(Debug, Clone)]
struct Claim {
    /// The hold that first took the seat. An order's claim keeps this id.
    hold: HoldId,
    user: UserId,
    /// The log index of the reply.
    index: u64,
    /// The latest possible time of that log entry, if known.
    made_at: Option<Timestamp>,
    /// When the claim expires. `None` if the seat is sold.
    until: Option<Timestamp>,
    /// Whether the claim comes from an order.
    is_of_order: bool,
}

impl Claim {
    /// Whether this claim rules out `later`.
    fn excludes(&self, later: &Self) -> bool {
        self.hold != later.hold
            && self.index < later.index
            && match (self.until, later.made_at) {
                (None, _) => true,
                (Some(until), Some(made_at)) => made_at < until,
                (Some(_), None) => false,
            }
    }
}

impl Seats {
    fn claim(&mut self, showtime: ShowtimeId, seats: &[SeatId], claim: &Claim) -> Result<(), String> {
        for &seat in seats {
            let claims = self.claims.entry((showtime, seat)).or_default();
            let freed = &self.freed;
            let ordered = &self.ordered;
            let is_open =
                |claim: &Claim| freed.contains(&claim.hold) || !claim.is_of_order && ordered.contains(&claim.hold);
            let excluded = claims.iter().find_map(|other| {
                let (earlier, later) = if other.index < claim.index { (other, claim) } else { (claim, other) };
                (earlier.excludes(later) && !is_open(earlier)).then_some((earlier, later))
            });
            if let Some((earlier, later)) = excluded {
                return Err(format!(
                    "seat {} of {showtime} belongs to {} ({}, entry {}), but was also granted to {} ({}, entry {})",
                    seat.0, earlier.user, earlier.hold, earlier.index, later.user, later.hold, later.index
                ));
            }
            claims.push(claim.clone());
        }
        Ok(())
    }

    fn hold(&mut self, hold: &HoldView, index: u64, is_new: bool) -> Result<(), String> {
        let ttl = self.hold_ttl.get(&hold.showtime).copied().filter(|_| is_new);
        let made_at = ttl.map(|ttl| Timestamp(hold.expires_at.0.saturating_sub(ttl.0)));
        let until = Some(hold.expires_at);
        let claim = Claim { hold: hold.hold, user: hold.user, index, made_at, until, is_of_order: false };
        self.claim(hold.showtime, &hold.places.seats, &claim)
    }

    fn order(&mut self, order: &OrderView, index: u64) -> Result<(), String> {
        self.orders.insert(order.order, order.hold);
        if self.refunded.contains(&order.order) {
            self.freed.insert(order.hold);
        }
        let until = match order.state {
            OrderState::PendingPayment => Some(order.pay_by),
            OrderState::Completed => None,
            // The order has released its seats.
            _ => {
                self.freed.insert(order.hold);
                return Ok(());
            }
        };
        let claim = Claim { hold: order.hold, user: order.user, index, made_at: None, until, is_of_order: true };
        self.claim(order.showtime, &order.places.seats, &claim)
    }

    fn record_call(&mut self, call: &Call) {
        let Ask::Shard(command) = &call.ask else { return };
        let mut live = |showtime: ShowtimeId, ttl: Millis| {
            let shortest = self.hold_ttl.entry(showtime).or_insert(ttl);
            *shortest = ttl.min(*shortest);
        };
        if let Some((showtime, SalePatch { hold_ttl: Some(ttl), .. })) = changed_sale(command) {
            live(showtime, ttl);
        }
        match &**command {
            ShardCommand::CreateShowtime(request) => live(request.showtime, request.sale.hold_ttl),
            ShardCommand::ReleaseHold(request) => {
                let mut claims = self.claims.values().flatten().filter(|claim| claim.hold == request.hold);
                // Only its owner can release a hold. If no owner is known, anybody may be the owner.
                if claims.next().is_none_or(|claim| claim.user == request.user) {
                    self.freed.insert(request.hold);
                }
            }
            // The reply, if one arrives, lists the hold's remaining seats.
            ShardCommand::ChangeHold(request) if request.remove.is_some() => drop(self.freed.insert(request.hold)),
            ShardCommand::HoldAtCounter(request) if request.remove.is_some() => {
                self.free(|claim| claim.user == request.customer);
            }
            // Only replies link an order to its hold, so treat all of the buyer's holds as freed.
            ShardCommand::CancelOrder(request) => self.free(|claim| claim.user == request.user),
            ShardCommand::LeaveQueue(request) => self.free(|claim| claim.user == request.user),
            command => {
                self.ordered.extend(ordered_hold(command).map(|(hold, _)| hold));
                if let ShardCommand::ExchangeSeats(request) = command {
                    self.freed.insert(request.exchange.hold);
                }
                if let Some((order, _)) = taken_back(command) {
                    self.refund(order);
                }
            }
        }
    }

    fn record_tour_event(&mut self, record: &EventRecord) {
        if let Some(order) = refunded_in_tour(record) {
            self.refund(order);
        }
        if let Event::HoldReleased { hold, .. } = record.event
            && record.showtime.and_then(ShowtimeId::tour).is_some()
        {
            self.freed.insert(hold);
        }
    }

    fn refund(&mut self, order: OrderId) {
        self.refunded.insert(order);
        // If no client was told of the order, there is no claim yet.
        self.freed.extend(self.orders.get(&order));
    }

    fn free(&mut self, is_theirs: impl Fn(&Claim) -> bool) {
        let theirs = self.claims.values().flatten().filter(|claim| is_theirs(claim)).map(|claim| claim.hold);
        self.freed.extend(theirs);
    }
}

impl Checker for Seats {
    fn name(&self) -> &'static str {
        "seats"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        self.freed.extend(undone(observation));
        observation.played.iter().flat_map(|played| played.events()).for_each(|record| self.record_tour_event(record));
        for happening in &observation.happenings {
            match happening {
                Happening::Called(call) => self.record_call(call),
                Happening::Answered { call, answer: Answer::Reply(reply, at), .. } => match &reply.result {
                    // A replayed reply describes an earlier state, but carries the position of the retry.
                    Ok(_) if reply.replayed => {}
                    Ok(Outcome::Held { hold }) => {
                        let is_new = matches!(&call.ask, Ask::Shard(request) if super::hold_request(request).is_some());
                        self.hold(hold, at.index, is_new)?;
                    }
                    Ok(Outcome::Ordered { order } | Outcome::PaymentKnown { order, .. }) => {
                        self.order(order, at.index)?;
                    }
                    _ => {}
                },
                Happening::Answered { .. } => {}
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::Arc;
    use std::time::Duration;
    use vestibule_cluster::Position;
    use vestibule_engine::{
        Currency, GroupId, HoldSeats, Money, PlaceOrder, Places, RefundOrder, ReleaseHold, Reply, RequestId, SeatChoice,
    };

    const GROUP: GroupId = GroupId(1);
    const SHOWTIME: ShowtimeId = ShowtimeId::new(GROUP, 1);
    const EUR: Currency = Currency(*b"EUR");
    const TTL: u64 = 5_000;

    fn called(command: ShardCommand) -> Happening {
        let request = Ask::Shard(Box::new(command));
        Happening::Called(Arc::new(Call {
            number: 0,
            by: String::new(),
            group: GROUP,
            request: RequestId(0),
            ask: request,
            at: Duration::ZERO,
        }))
    }

    /// The user holds seat 4 with the hold of this number since log time `at`.
    fn held(user: u128, hold: u64, index: u64, at: u64) -> Happening {
        let user = UserId(user);
        let choice = SeatChoice::Named(vec![SeatId(4)]);
        let Happening::Called(call) = called(ShardCommand::HoldSeats(HoldSeats {
            showtime: SHOWTIME,
            user,
            ticket: None,
            channel: None,
            choice,
        })) else {
            unreachable!("it is a call")
        };
        let hold = HoldView {
            hold: HoldId::new(GROUP, hold),
            showtime: SHOWTIME,
            user,
            places: Places { seats: vec![SeatId(4)].into(), areas: Vec::new() },
            total: Money::zero(EUR),
            expires_at: Timestamp(at + TTL),
            order: None,
        };
        let reply = Reply { result: Ok(Outcome::Held { hold: Box::new(hold) }), replayed: false };
        let answer = Answer::Reply(reply, Position { term: 1, index });
        Happening::Answered { call, answer, at: Duration::ZERO }
    }

    fn check(happenings: Vec<Happening>) -> Result<(), String> {
        let mut seats = Seats::default();
        seats.hold_ttl.insert(SHOWTIME, Millis(TTL));
        seats.observe(&Observation { happenings, ..Observation::default() })
    }

    #[test]
    fn detects_two_holders_in_any_reply_order() {
        check(vec![held(1, 1, 10, 0), held(2, 2, 11, 4_999)]).expect_err("overlapping holds must fail");
        check(vec![held(2, 2, 11, 4_999), held(1, 1, 10, 0)]).expect_err("overlapping holds must fail");
        check(vec![held(1, 1, 10, 0), held(2, 2, 11, 5_000)]).expect("the first hold had expired");
    }

    #[test]
    fn possibly_released_seat_has_no_owner() {
        let release = |hold| called(ShardCommand::ReleaseHold(ReleaseHold { hold, user: UserId(1) }));
        let own = HoldId::new(GROUP, 1);
        let other = HoldId::new(GROUP, 9);
        check(vec![held(1, 1, 10, 0), release(own), held(2, 2, 12, 100)]).expect("the hold may be released");
        check(vec![held(1, 1, 10, 0), release(other), held(2, 2, 12, 100)]).expect_err("the release must match");
    }

    /// Sells seat 4 to the user. `number` identifies both the hold and the order.
    fn sold(user: u128, number: u64, index: u64) -> Happening {
        let Happening::Answered { call, answer: Answer::Reply(reply, _), at } = held(user, number, index, 0) else {
            unreachable!("it is an answer")
        };
        let Ok(Outcome::Held { hold }) = reply.result else { unreachable!("it is held") };
        let order = OrderView {
            order: OrderId::new(GROUP, number),
            hold: hold.hold,
            showtime: SHOWTIME,
            user: hold.user,
            email: String::new(),
            places: hold.places.clone(),
            channel: None,
            ticket: None,
            total: Money::zero(EUR),
            state: OrderState::Completed,
            placed_at: Timestamp(0),
            pay_by: Timestamp(0),
            captured: Money::zero(EUR),
            refund_due: Money::zero(EUR),
            refunded: Money::zero(EUR),
            payments: Vec::new(),
            foreign: Vec::new(),
        };
        let reply = Reply { result: Ok(Outcome::Ordered { order: Box::new(order) }), replayed: false };
        Happening::Answered { call, answer: Answer::Reply(reply, Position { term: 1, index }), at }
    }

    #[test]
    fn sold_seat_stays_owned_unless_possibly_refunded() {
        let refund = |number| {
            let order = OrderId::new(GROUP, number);
            called(ShardCommand::RefundOrder(RefundOrder { order, seats: None, reason: String::new() }))
        };
        check(vec![sold(1, 1, 10), held(2, 2, 12, 100)]).expect_err("a sold seat must stay sold");
        check(vec![sold(1, 1, 10), refund(1), held(2, 2, 12, 100)]).expect("a refund may free the seat");
        check(vec![refund(1), sold(1, 1, 10), held(2, 2, 12, 100)]).expect("reply order does not matter");
        check(vec![sold(1, 1, 10), refund(9), held(2, 2, 12, 100)]).expect_err("the refund must match");
    }

    #[test]
    fn an_order_has_a_deadline_of_its_own() {
        let hold = HoldId::new(GROUP, 1);
        let user = UserId(1);
        let place = called(ShardCommand::PlaceOrder(PlaceOrder { hold, user, email: String::new() }));
        check(vec![held(1, 1, 10, 0), place, held(2, 2, 12, 100)]).expect("the order may have ended already");
    }
}
