//! Durability as seen over HTTP: every acknowledged hold, order and payment is unchanged on all replicas at the end, or
//! the log records how it ended. Gateway internals are not checked.

use super::{Checker, Observation, taken_back};
use crate::history::Ask;
use crate::order_query::GetOrder;
use crate::visits::{Event, HoldSeen, HttpAction, OrderSeen, PaymentStatus, Said};
use std::collections::{BTreeMap, BTreeSet};
use vestibule_client::OrderState as Seen;
use vestibule_engine::{
    Event as Fact, GetHold, HoldAnswer, HoldId, OrderId, OrderState, OrderView, Outcome, PaymentId, PaymentOutcome,
    ShowtimeId, UserId, order_part,
};

/// Checks that holds, orders and payments acknowledged over HTTP are durable.
#[derive(Default)]
pub struct Kept {
    holds: BTreeMap<HoldId, (HoldSeen, Option<UserId>)>,
    /// Holds acknowledged as released.
    released: BTreeSet<HoldId>,
    orders: BTreeMap<OrderId, (OrderSeen, Option<UserId>)>,
    /// Orders acknowledged as completed or cancelled.
    final_states: BTreeMap<OrderId, Seen>,
    payments: BTreeMap<(OrderId, PaymentId), PaymentStatus>,
    /// Holds released, expired or bought according to the log.
    ended: BTreeSet<HoldId>,
    /// Holds released according to the log.
    given_up: BTreeSet<HoldId>,
    /// Orders with refunded seats according to the log.
    refunded: BTreeSet<OrderId>,
    /// Showtimes cancelled according to the log. The engine refunds their orders.
    cancelled: BTreeSet<ShowtimeId>,
}

impl Kept {
    fn record_response(&mut self, action: &HttpAction, user: Option<UserId>, said: &Said) -> Result<(), String> {
        match said {
            Said::Hold(hold) => {
                let (known, owner) = self.holds.entry(hold.hold).or_insert_with(|| (hold.clone(), user));
                let same = |known: &HoldSeen| (known.showtime, known.seats.clone(), known.total);
                if same(known) != same(hold) || *owner != user {
                    return Err(format!(
                        "{} was returned as {hold:?} to {user:?}, but earlier as {known:?} to {owner:?}",
                        hold.hold
                    ));
                }
            }
            Said::Done => {
                if let HttpAction::Release(hold) = action {
                    self.released.insert(*hold);
                }
            }
            Said::Order(order) | Said::Payment(_, _, order) | Said::Page(_, _, order) => {
                let is_own = !matches!(action, HttpAction::Refund(_));
                let (known, owner) = self.orders.entry(order.order).or_insert_with(|| (order.clone(), user));
                if (known.hold, known.showtime, known.total) != (order.hold, order.showtime, order.total)
                    || is_own && *owner != user
                {
                    return Err(format!(
                        "{} was returned as {order:?} to {user:?}, but earlier as {known:?} to {owner:?}",
                        order.order
                    ));
                }
                if matches!(order.state, Seen::Completed | Seen::Canceled) {
                    self.final_states.insert(order.order, order.state);
                }
                // A hosted payment page that ended unpaid does not count as a payment.
                if let Said::Payment(payment, status, _) | Said::Page(payment, status @ PaymentStatus::Succeeded, _) =
                    said
                {
                    self.payments.insert((order.order, *payment), *status);
                }
            }
            _ => {}
        }
        Ok(())
    }

    fn check_order(&self, seen: &OrderSeen, user: Option<UserId>, stored: Option<&OrderView>) -> Result<(), String> {
        let id = seen.order;
        let Some(order) = stored else { return Err(format!("{id} is lost")) };
        if Some(order.user) != user || order.hold != seen.hold || order.total.amount != seen.total {
            return Err(format!("{id} is stored as {order:?}, but {user:?} received {seen:?}"));
        }
        let is_refunded = self.refunded.contains(&id);
        let seats = &order.places.seats;
        if seats.iter().any(|seat| !seen.seats.contains(seat)) || !is_refunded && seats.len() != seen.seats.len() {
            return Err(format!("{id} has the seats {seats:?}, but the buyer was shown {:?}", seen.seats));
        }
        match self.final_states.get(&id) {
            Some(Seen::Completed) if order.state != OrderState::Completed && !is_refunded => {
                return Err(format!("{id} was completed but is now {} without a refund", order.state));
            }
            // A late payment may still complete a cancelled order.
            Some(Seen::Canceled) if matches!(order.state, OrderState::PendingPayment | OrderState::Expired) => {
                return Err(format!("{id} was canceled but is now {}", order.state));
            }
            _ => {}
        }
        for ((_, payment), status) in self.payments.range((id, PaymentId(0))..=(id, PaymentId(u64::MAX))) {
            let known = order.payments.iter().find(|known| known.payment == *payment);
            let outcome = known.map(|known| known.outcome);
            let reported =
                if *status == PaymentStatus::Succeeded { PaymentOutcome::Succeeded } else { PaymentOutcome::Failed };
            if outcome != Some(reported) {
                return Err(format!(
                    "{payment} of {id} has the outcome {outcome:?}, but the buyer was shown {status:?}"
                ));
            }
        }
        Ok(())
    }
}

impl Checker for Kept {
    fn name(&self) -> &'static str {
        "kept"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        for event in &observation.visits {
            if let Event::Ended { visit, said, .. } = event {
                let noted = self.record_response(&visit.action, visit.user, said);
                noted.map_err(|what| format!("visit @{}: {what}", visit.number))?;
            }
        }
        for reported in observation.played.iter().flat_map(|played| &played.commands) {
            if let Ask::Shard(command) = &reported.ask
                && let Some((order, _)) = taken_back(command)
                && reported.reply.result.is_ok()
            {
                self.refunded.insert(order);
            }
            if let Ok(Outcome::Ordered { order }) = &reported.reply.result
                && order.state == OrderState::Completed
            {
                self.ended.insert(order.hold);
            }
        }
        for record in observation.played.iter().flat_map(|played| played.events()) {
            if let Fact::ShowtimeCanceled { .. } = record.event {
                self.cancelled.extend(record.showtime);
            }
            if let Fact::RefundDue { order, .. } = record.event
                && record.showtime.is_some_and(|showtime| self.cancelled.contains(&showtime))
            {
                self.refunded.insert(order);
            }
            if let Fact::HoldReleased { hold, .. } | Fact::HoldExpired { hold, .. } = &record.event {
                self.ended.insert(*hold);
                if matches!(record.event, Fact::HoldReleased { .. }) {
                    self.given_up.insert(*hold);
                }
            }
        }
        Ok(())
    }

    fn finish(&mut self, last: &Observation) -> Result<(), String> {
        if let Some(hold) = self.released.difference(&self.given_up).next() {
            return Err(format!("the release of {hold} was acknowledged, but is not in the log"));
        }
        for ((node, group), replica) in &last.replicas {
            let said = |what: String| format!("node {node}: {what}");
            for (&id, (seen, user)) in self.holds.iter().filter(|(id, _)| id.group() == *group) {
                match replica.ask(GetHold(id))? {
                    HoldAnswer::Live(hold) => {
                        if Some(hold.user) != *user || !hold.places.seats.iter().copied().eq(seen.seats.iter().copied())
                        {
                            return Err(said(format!("{id} is held as {hold:?}, but {user:?} received {seen:?}")));
                        }
                    }
                    HoldAnswer::Gone if self.ended.contains(&id) => {}
                    answer => {
                        return Err(said(format!(
                            "the replica reports {id} as {answer:?}, but the hold should be live or have a recorded end"
                        )));
                    }
                }
            }
            for (&id, (seen, user)) in self.orders.iter().filter(|(id, _)| id.group() == *group) {
                let stored = replica.ask(GetOrder(id, order_part::View))?;
                self.check_order(seen, *user, stored.as_deref()).map_err(said)?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::{Stage, joined, visited};
    use super::*;
    use vestibule_engine::{RefundOrder, ReleaseHold, SeatId, ShardCommand, Timestamp};

    const ANN: UserId = UserId(7);
    const BOB: UserId = UserId(8);

    fn seen(stage: &Stage, number: u64) -> HoldSeen {
        let hold = HoldId::new(stage.group(), number);
        let showtime = stage.showtime();
        HoldSeen { hold, showtime, seats: vec![SeatId(4)], total: 2_500, expires_at: Timestamp(9) }
    }

    fn check(
        stage: &Stage,
        observations: Vec<Observation>,
        visits: &[(Option<UserId>, HttpAction, Said)],
    ) -> Result<(), String> {
        let mut checker = Kept::default();
        checker.observe(&joined(observations.into_iter().chain([visited(visits)])))?;
        checker.finish(&Observation { replicas: stage.replicas(&[1, 2, 3]), ..Observation::default() })
    }

    #[test]
    fn detects_hold_differing_from_response() {
        let mut stage = Stage::without_queue();
        let mut observations = vec![stage.open(), stage.hold(ANN, &[SeatId(4)])];
        let hold = seen(&stage, 1);
        let action = HttpAction::Hold(stage.showtime(), String::new());
        let reported = |user, hold: &HoldSeen| (Some(user), action.clone(), Said::Hold(hold.clone()));
        let mine = reported(ANN, &hold);
        check(&stage, observations.clone(), std::slice::from_ref(&mine)).expect("the hold matches the replica");
        check(&stage, observations.clone(), &[reported(BOB, &hold)]).expect_err("the hold's owner must match");
        check(&stage, observations.clone(), &[reported(ANN, &seen(&stage, 2))]).expect_err("the hold must exist");
        let more = HoldSeen { seats: vec![SeatId(4), SeatId(5)], ..hold.clone() };
        check(&stage, observations.clone(), &[reported(ANN, &more)]).expect_err("the hold's seats must match");
        check(&stage, observations.clone(), &[mine.clone(), reported(ANN, &more)]).expect_err("a hold must not change");
        let released = (Some(ANN), HttpAction::Release(hold.hold), Said::Done);
        check(&stage, observations.clone(), &[mine.clone(), released.clone()])
            .expect_err("a released hold must be gone");
        observations.push(stage.run(ShardCommand::ReleaseHold(ReleaseHold { hold: hold.hold, user: ANN })));
        check(&stage, observations.clone(), &[mine.clone(), released]).expect("the log records the release");
        observations.pop();
        check(&stage, observations, &[mine]).expect_err("the log must record how a hold ended");
    }

    #[test]
    fn detects_order_differing_from_response() {
        let mut stage = Stage::without_queue();
        let mut observations = vec![stage.open(), stage.hold(ANN, &[SeatId(4)]), stage.place(ANN, 1)];
        observations.push(stage.pay(1, 44, 2_500));
        let order = OrderId::new(stage.group(), 1);
        let hold = HoldId::new(stage.group(), 1);
        let showtime = stage.showtime();
        let seats = vec![SeatId(4)];
        let paid = OrderSeen { order, hold, showtime, state: Seen::Completed, seats, total: 2_500 };
        let reported = |payment, status, order: &OrderSeen| {
            let action = HttpAction::Pay(order.order, "tok_ok".to_owned());
            (Some(ANN), action, Said::Payment(PaymentId(payment), status, order.clone()))
        };
        let ok = reported(44, PaymentStatus::Succeeded, &paid);
        check(&stage, observations.clone(), std::slice::from_ref(&ok)).expect("the payment matches the replica");
        check(&stage, observations.clone(), &[reported(45, PaymentStatus::Succeeded, &paid)])
            .expect_err("payment ids differ");
        check(&stage, observations.clone(), &[reported(44, PaymentStatus::Failed, &paid)])
            .expect_err("statuses differ");
        let other = OrderSeen { order: OrderId::new(stage.group(), 2), ..paid.clone() };
        check(&stage, observations.clone(), &[reported(44, PaymentStatus::Succeeded, &other)])
            .expect_err("the order is lost");
        let canceled = OrderSeen { state: Seen::Canceled, ..paid };
        let cancel = (Some(ANN), HttpAction::Cancel(order), Said::Order(canceled));
        check(&stage, observations.clone(), &[cancel]).expect("a late payment may complete a cancelled order");
        let refund = RefundOrder { order, seats: None, reason: "ill".to_owned() };
        let refunded = stage.run(ShardCommand::RefundOrder(refund));
        check(&stage, observations.clone(), std::slice::from_ref(&ok)).expect_err("the log must record the refund");
        observations.push(refunded);
        check(&stage, observations, &[ok]).expect("the log records the refund");
    }
}
