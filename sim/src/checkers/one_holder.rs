//! No double booking as seen over HTTP: while a seat belongs to one buyer, no response grants it to another.
//!
//! A hold counts from its acknowledgement until its deadline, or until the buyer may have released or ordered it. A
//! second hold's deadline gives its latest possible creation time. If that time precedes the first hold's deadline, the
//! holds overlapped. A paid seat counts permanently, unless a refund was requested.

use super::{Checker, Observation, changed_sale, undone};
use crate::history::{Ask, Happening};
use crate::visits::{Event, HoldSeen, HttpAction, Said};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use vestibule_client::OrderState;
use vestibule_engine::{HoldId, Millis, OrderId, SeatId, ShardCommand, ShowtimeId, Timestamp, UserId};

/// A hold, as reported to its buyer.
#[derive(Debug, Clone)]
struct Claim {
    hold: HoldSeen,
    user: Option<UserId>,
    /// When the hold was first requested, and when it was acknowledged.
    called: Duration,
    heard: Duration,
    /// The time of the first request that may have ended the hold.
    open_from: Option<Duration>,
    /// When the purchase was confirmed to the buyer.
    sold_from: Option<Duration>,
    /// When a refund was first requested.
    refunded_from: Option<Duration>,
}

/// Checks that no HTTP response grants a seat that belongs to another buyer.
#[derive(Default)]
pub struct OneHolder {
    claims: BTreeMap<HoldId, Claim>,
    holds: BTreeMap<OrderId, HoldId>,
    /// Holds that ended because a queue opening was undone.
    undone: BTreeSet<HoldId>,
    /// When a key was first used.
    keys: BTreeMap<(Option<UserId>, String), Duration>,
    /// The shortest hold TTL that each showtime has had.
    hold_ttl: BTreeMap<ShowtimeId, Millis>,
}

impl OneHolder {
    fn begin(&mut self, action: &HttpAction, user: Option<UserId>, at: Duration) {
        match action {
            HttpAction::Release(hold) | HttpAction::Order(hold) => self.open(hold, at),
            HttpAction::Leave(_) => {
                let theirs = self.claims.values_mut().filter(|claim| claim.user == user);
                theirs.for_each(|claim| {
                    claim.open_from.get_or_insert(at);
                });
            }
            HttpAction::Refund(order) => {
                if let Some(claim) = self.holds.get(order).and_then(|hold| self.claims.get_mut(hold)) {
                    claim.refunded_from.get_or_insert(at);
                }
            }
            _ => {}
        }
    }

    fn open(&mut self, hold: &HoldId, at: Duration) {
        if let Some(claim) = self.claims.get_mut(hold) {
            claim.open_from.get_or_insert(at);
        }
    }

    fn end(&mut self, action: &HttpAction, user: Option<UserId>, called: Duration, said: &Said, at: Duration) {
        match (action, said) {
            (HttpAction::Hold(..), Said::Hold(hold)) => {
                let id = hold.hold;
                let hold = hold.clone();
                let open_from = None;
                let sold_from = None;
                let refunded_from = None;
                let claim = Claim { hold, user, called, heard: at, open_from, sold_from, refunded_from };
                self.claims.entry(id).or_insert(claim);
            }
            (_, Said::Order(order) | Said::Payment(_, _, order) | Said::Page(_, _, order)) => {
                self.holds.insert(order.order, order.hold);
                if order.state == OrderState::Completed
                    && !matches!(action, HttpAction::Refund(_))
                    && let Some(claim) = self.claims.get_mut(&order.hold)
                {
                    claim.sold_from.get_or_insert(at);
                }
            }
            _ => {}
        }
    }

    /// Whether the claims conflict: `earlier` was acknowledged before `later` was requested, and both had the seat at
    /// the same time.
    fn excludes(&self, earlier: &Claim, later: &Claim) -> bool {
        if earlier.hold.hold == later.hold.hold || earlier.heard > later.called {
            return false;
        }
        let was_sold = earlier.sold_from.is_some_and(|from| from <= later.called)
            && earlier.refunded_from.is_none_or(|from| from > later.heard);
        let ttl = self.hold_ttl.get(&later.hold.showtime).copied().unwrap_or_default();
        let made_at = Timestamp(later.hold.expires_at.0.saturating_sub(ttl.0));
        let was_held =
            earlier.open_from.is_none_or(|from| from > later.heard) && ttl.0 > 0 && made_at < earlier.hold.expires_at;
        was_sold || was_held && !self.undone.contains(&earlier.hold.hold)
    }
}

impl Checker for OneHolder {
    fn name(&self) -> &'static str {
        "one holder"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        self.undone.extend(undone(observation));
        for happening in &observation.happenings {
            let Happening::Called(call) = happening else { continue };
            let Ask::Shard(command) = &call.ask else { continue };
            let (showtime, ttl) = match &**command {
                ShardCommand::CreateShowtime(request) => (request.showtime, Some(request.sale.hold_ttl)),
                other => match changed_sale(other) {
                    Some((showtime, patch)) => (showtime, patch.hold_ttl),
                    None => continue,
                },
            };
            if let Some(ttl) = ttl {
                let shortest = self.hold_ttl.entry(showtime).or_insert(ttl);
                *shortest = ttl.min(*shortest);
            }
        }
        for event in &observation.visits {
            match event {
                Event::Began(visit) => {
                    if let Some(key) = &visit.key {
                        self.keys.entry((visit.user, key.clone())).or_insert(visit.at);
                    }
                    self.begin(&visit.action, visit.user, visit.at);
                }
                Event::Ended { visit, said, at, .. } => {
                    let first = visit.key.as_ref().and_then(|key| self.keys.get(&(visit.user, key.clone())));
                    let called = first.copied().unwrap_or(visit.at);
                    self.end(&visit.action, visit.user, called, said, *at);
                }
                Event::Charged(_) | Event::Refunded(_) => {}
            }
        }
        Ok(())
    }

    fn finish(&mut self, _last: &Observation) -> Result<(), String> {
        let mut by_seat: BTreeMap<(ShowtimeId, SeatId), Vec<&Claim>> = BTreeMap::new();
        for claim in self.claims.values() {
            for &seat in &claim.hold.seats {
                by_seat.entry((claim.hold.showtime, seat)).or_default().push(claim);
            }
        }
        for ((showtime, seat), claims) in by_seat {
            for earlier in &claims {
                if let Some(later) = claims.iter().find(|later| self.excludes(earlier, later)) {
                    return Err(format!(
                        "seat {} of {showtime} was double-booked: {later:?} overlaps {earlier:?}",
                        seat.0
                    ));
                }
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::visited;
    use super::*;
    use crate::visits::{OrderSeen, PaymentStatus};
    use vestibule_engine::{GroupId, PaymentId};

    const GROUP: GroupId = GroupId(1);
    const SHOWTIME: ShowtimeId = ShowtimeId::new(GROUP, 1);
    const ORDER: OrderId = OrderId::new(GROUP, 1);
    const TTL: u64 = 5_000;

    /// The user holds seat 4 since log time `made_at`.
    fn held(user: u128, number: u64, made_at: u64) -> (Option<UserId>, HttpAction, Said) {
        let hold = HoldId::new(GROUP, number);
        let expires_at = Timestamp(made_at + TTL);
        let seen = HoldSeen { hold, showtime: SHOWTIME, seats: vec![SeatId(4)], total: 1, expires_at };
        (Some(UserId(user)), HttpAction::Hold(SHOWTIME, String::new()), Said::Hold(seen))
    }

    fn paid() -> (Option<UserId>, HttpAction, Said) {
        let hold = HoldId::new(GROUP, 1);
        let seats = vec![SeatId(4)];
        let order = OrderSeen { order: ORDER, hold, showtime: SHOWTIME, state: OrderState::Completed, seats, total: 1 };
        let said = Said::Payment(PaymentId(1), PaymentStatus::Succeeded, order);
        (Some(UserId(1)), HttpAction::Pay(ORDER, String::new()), said)
    }

    fn asked(action: HttpAction) -> (Option<UserId>, HttpAction, Said) {
        (Some(UserId(1)), action, Said::Unknown(String::new()))
    }

    fn check(visits: &[(Option<UserId>, HttpAction, Said)]) -> Result<(), String> {
        let mut checker = OneHolder::default();
        checker.hold_ttl.insert(SHOWTIME, Millis(TTL));
        checker.observe(&visited(visits))?;
        checker.finish(&Observation::default())
    }

    #[test]
    fn a_seat_that_is_held_twice_is_noticed() {
        check(&[held(1, 1, 0), held(2, 2, TTL)]).expect("the first hold has expired");
        check(&[held(1, 1, 0), held(2, 2, TTL - 1)]).expect_err("overlapping holds must fail");
        let release = asked(HttpAction::Release(HoldId::new(GROUP, 1)));
        check(&[held(1, 1, 0), release.clone(), held(2, 2, 1)]).expect("the hold may be released");
        check(&[held(1, 1, 0), held(2, 2, 1), release]).expect_err("the release must come first");
    }

    #[test]
    fn detects_hold_on_sold_seat() {
        let order = asked(HttpAction::Order(HoldId::new(GROUP, 1)));
        let refund = asked(HttpAction::Refund(ORDER));
        check(&[held(1, 1, 0), order.clone(), held(2, 2, TTL * 9)]).expect("the order may have ended");
        check(&[held(1, 1, 0), order.clone(), paid(), held(2, 2, TTL * 9)]).expect_err("a sold seat must stay sold");
        check(&[held(1, 1, 0), order, paid(), refund, held(2, 2, TTL * 9)]).expect("a refund may free the seat");
    }
}
