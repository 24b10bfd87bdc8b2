//! No promo code is used too often or after its end, and no use is lost. An order that ends unpaid or is voided gives its
//! use back, and a late payment takes it again. Uses are counted from the log, and separately from clients' replies.

use super::price_list::{PriceList, selection_of};
use super::{Checker, Observation, ordered_hold};
use crate::history::{Answer, Ask, Happening};
use crate::player::CommandResult;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{
    Event, EventRecord, GetPromoCodes, HoldId, OrderId, OrderState, Outcome, PricingRefusal, PromoEffect, Refusal,
    ShardCommand, ShowtimeId,
};

type Code = (ShowtimeId, String);

/// Checks that the uses of promo codes are counted exactly and stay within their limits.
#[derive(Default)]
pub(super) struct PromoCodes {
    prices: PriceList,
    /// The code of each order that was placed with one.
    orders: BTreeMap<OrderId, Code>,
    uses: BTreeMap<Code, BTreeSet<OrderId>>,
    replies: Replies,
}

/// The uses of discount codes according to clients' calls and replies alone.
#[derive(Default)]
struct Replies {
    /// The highest limit that anybody has requested.
    limits: BTreeMap<Code, u32>,
    /// The code in each accepted order of a hold.
    typed: BTreeMap<HoldId, String>,
    /// The orders that were acknowledged as completed and that nobody has tried to void.
    completed: BTreeMap<OrderId, Code>,
    voided: BTreeSet<OrderId>,
}

impl Replies {
    fn record(&mut self, happening: &Happening) -> Result<(), String> {
        let (Happening::Called(call) | Happening::Answered { call, .. }) = happening;
        let Ask::Shard(command) = &call.ask else { return Ok(()) };
        match &**command {
            ShardCommand::PutPromoCode(request) if !matches!(request.promo.effect, PromoEffect::Unlock(_)) => {
                let limit = self.limits.entry((request.showtime, request.promo.code.clone())).or_default();
                *limit = request.promo.uses_max.unwrap_or(u32::MAX).max(*limit);
            }
            ShardCommand::VoidSale(request) => {
                self.voided.insert(request.order);
                self.completed.remove(&request.order);
            }
            _ => {}
        }
        let Happening::Answered { answer: Answer::Reply(reply, _), .. } = happening else { return Ok(()) };
        let Ok(Outcome::Ordered { order }) = &reply.result else { return Ok(()) };
        // A free order need not have used its code.
        if let Some(typed) =
            selection_of(command).and_then(|it| it.promo_code.as_ref()).filter(|_| order.total.amount > 0)
        {
            self.typed.insert(order.hold, typed.to_uppercase());
        }
        let is_sold = order.state == OrderState::Completed && !self.voided.contains(&order.order);
        let Some(typed) = self.typed.get(&order.hold).filter(|_| is_sold) else { return Ok(()) };
        let code = (order.showtime, typed.clone());
        self.completed.insert(order.order, code.clone());
        let count = self.completed.values().filter(|other| **other == code).count();
        match self.limits.get(&code) {
            Some(&max) if count > max as usize => {
                Err(format!("{count} orders with {code:?} were acknowledged as paid, but its limit is at most {max}"))
            }
            _ => Ok(()),
        }
    }
}

impl PromoCodes {
    /// The number of uses and the limit.
    fn usage(&self, code: &Code) -> (usize, usize) {
        let max = self.prices.code(code.0, &code.1).and_then(|promo| promo.uses_max).unwrap_or(u32::MAX);
        (self.uses.get(code).map_or(0, BTreeSet::len), max as usize)
    }

    fn check_limit(&self, code: &Code) -> Result<(), String> {
        let (uses, max) = self.usage(code);
        if uses > max { Err(format!("{code:?} is used {uses} times, but its limit is {max}")) } else { Ok(()) }
    }

    fn count(&mut self, order: OrderId, is_counted: bool) -> Result<(), String> {
        let Some(code) = self.orders.get(&order) else { return Ok(()) };
        let uses = self.uses.entry(code.clone()).or_default();
        _ = if is_counted { uses.insert(order) } else { uses.remove(&order) };
        self.check_limit(code)
    }

    fn command(&mut self, reported: &CommandResult) -> Result<(), String> {
        self.prices.begin(reported);
        let Ask::Shard(command) = &reported.ask else { return Ok(()) };
        if let ShardCommand::PutPromoCode(request) = &**command {
            self.check_limit(&(request.showtime, request.promo.code.clone()))?;
        }
        if reported.reply.result == Err(Refusal::Pricing(PricingRefusal::PromoCodeUsedUp))
            && !reported.reply.replayed
            && let Some(showtime) = ordered_hold(command).and_then(|(hold, _)| self.prices.showtime_of(hold))
            && let Some(typed) = selection_of(command).and_then(|it| it.promo_code.as_ref())
            && let (uses, max) = self.usage(&(showtime, typed.to_uppercase()))
            && uses < max
        {
            return Err(format!("the code {typed} of {showtime} was refused after only {uses} of {max} uses"));
        }
        reported.events.iter().try_for_each(|record| self.event(record, Some(command)))
    }

    fn event(&mut self, record: &EventRecord, command: Option<&ShardCommand>) -> Result<(), String> {
        let showtime = record.showtime.unwrap_or_default();
        self.prices.event(showtime, &record.event);
        match (&record.event, command) {
            (Event::OrderPlaced { order, places, .. }, Some(command)) => {
                let Some(promo) = self.prices.quote_order(command, places)?.and_then(|it| it.promo) else {
                    return Ok(());
                };
                if promo.until.is_some_and(|until| until <= record.at) {
                    return Err(format!("{order} uses {}, which has ended", promo.code));
                }
                self.orders.insert(*order, (showtime, promo.code));
                self.count(*order, true)
            }
            (Event::OrderCompleted { order, .. }, _) => self.count(*order, true),
            (
                Event::OrderExpired { order, .. } | Event::OrderCanceled { order, .. } | Event::SaleVoided { order },
                _,
            ) => self.count(*order, false),
            _ => Ok(()),
        }
    }
}

impl Checker for PromoCodes {
    fn name(&self) -> &'static str {
        "promo codes"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        for played in &observation.played {
            played.due.iter().try_for_each(|record| self.event(record, None))?;
            played.commands.iter().try_for_each(|reported| self.command(reported))?;
        }
        observation.happenings.iter().try_for_each(|happening| self.replies.record(happening))
    }

    fn finish(&mut self, last: &Observation) -> Result<(), String> {
        for (showtime, promo) in self.prices.codes() {
            let (uses, _) = self.usage(&(showtime, promo.code.clone()));
            for ((node, _), replica) in last.replicas.iter().filter(|((_, group), _)| *group == showtime.group()) {
                let codes = replica.ask(GetPromoCodes(showtime))?;
                if !codes.iter().any(|it| it.promo == *promo && it.uses as usize == uses) {
                    return Err(format!("node {node}: the log has {uses} uses of {promo:?}, but not {codes:?}"));
                }
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::Stage;
    use super::*;
    use crate::history::Call;
    use std::sync::Arc;

    fn lower_limit(ask: &mut Ask) {
        if let Ask::Shard(command) = ask
            && let ShardCommand::PutPromoCode(request) = &mut **command
        {
            request.promo.uses_max = Some(0);
        }
    }

    #[test]
    fn detects_use_beyond_limit_in_log_and_in_replies() {
        let (_, mut observation) = Stage::box_office();
        PromoCodes::default().observe(&observation).expect("the unmodified history is valid");
        let mut logged = observation.clone();
        logged.played.iter_mut().flat_map(|it| &mut it.commands).for_each(|it| lower_limit(&mut it.ask));
        let error = PromoCodes::default().observe(&logged).expect_err("the log exceeds the limit");
        assert!(error.contains("is used 1 times"), "{error}");
        for happening in &mut observation.happenings {
            let (Happening::Called(call) | Happening::Answered { call, .. }) = happening;
            lower_limit(&mut Arc::<Call>::make_mut(call).ask);
        }
        let error = PromoCodes::default().observe(&observation).expect_err("the replies exceed the limit");
        assert!(error.contains("were acknowledged"), "{error}");
    }

    #[test]
    fn detects_replica_with_another_count() {
        let (stage, mut observation) = Stage::box_office();
        let last = Observation { replicas: stage.replicas(&[1]), ..Observation::default() };
        let finish = |observation: &Observation| {
            let mut checker = PromoCodes::default();
            checker.observe(observation).and_then(|()| checker.finish(&last))
        };
        finish(&observation).expect("the replica matches the log");
        for reported in observation.played.iter_mut().flat_map(|it| &mut it.commands) {
            reported.events.retain(|record| !matches!(record.event, Event::OrderPlaced { .. }));
        }
        finish(&observation).expect_err("a use without an order must fail");
    }
}
