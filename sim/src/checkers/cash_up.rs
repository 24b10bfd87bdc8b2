//! For each clerk and payment method, the cash-up equals the payments and payouts that the clerk's commands caused.

use super::{Checker, Observation, accepted_command};
use std::collections::BTreeMap;
use vestibule_engine::{
    CounterFilter, CounterMethod, CounterPayment, Event, GetCounterEntries, GroupId, HoldId, OrganisationId, Outcome,
    Settlement, ShardCommand, Tender, Timestamp, UserId,
};

type Drawers = BTreeMap<(UserId, Tender), i64>;

/// Checks that the cash-up agrees with the money that changed hands at the counter.
#[derive(Default)]
pub(super) struct CashUp {
    /// The one organisation that sells.
    organisation: OrganisationId,
    /// How each sold hold was paid.
    sales: BTreeMap<HoldId, Tender>,
    drawers: BTreeMap<GroupId, Drawers>,
}

impl CashUp {
    /// The clerk and the payment method of a command that can move money at the counter.
    fn drawer_of(&mut self, command: &ShardCommand, outcome: &Outcome) -> Option<(UserId, Tender)> {
        match (command, outcome) {
            (ShardCommand::SellAtCounter(sale), _) => {
                let CounterPayment::Now(tender) = sale.payment else { return None };
                self.sales.insert(sale.hold, tender);
                Some((sale.clerk, tender))
            }
            (ShardCommand::VoidSale(void), Outcome::Ordered { order }) => {
                Some((void.clerk, *self.sales.get(&order.hold)?))
            }
            (ShardCommand::RefundAtCounter(refund), _) => Some((refund.clerk, refund.tender)),
            (ShardCommand::ExchangeSeats(exchange), _) => {
                let Settlement::Now(tender) = exchange.settlement else { return None };
                Some((exchange.clerk, tender))
            }
            _ => None,
        }
    }
}

impl Checker for CashUp {
    fn name(&self) -> &'static str {
        "cash-up"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        for played in &observation.played {
            for reported in &played.commands {
                let (Some(command), Ok(outcome)) = (accepted_command(reported), &reported.reply.result) else {
                    continue;
                };
                if let ShardCommand::CreateShowtime(request) = command {
                    self.organisation = request.organisation;
                }
                let Some(drawer) = self.drawer_of(command, outcome) else { continue };
                let moved = reported.events.iter().map(|record| match record.event {
                    Event::PaymentSucceeded { amount, .. } => amount.amount,
                    Event::PaymentRefunded { amount, .. } => -amount.amount,
                    _ => 0,
                });
                *self.drawers.entry(played.group).or_default().entry(drawer).or_default() += moved.sum::<i64>();
            }
        }
        Ok(())
    }

    fn finish(&mut self, last: &Observation) -> Result<(), String> {
        for ((node, group), replica) in &last.replicas {
            let Some(mut missing) = self.drawers.get(group).cloned() else { continue };
            let until = Timestamp(u64::MAX);
            let mut filter = CounterFilter { organisation: self.organisation, until, ..CounterFilter::default() };
            loop {
                let page = replica.ask(GetCounterEntries(filter))?;
                for entry in page.entries {
                    if let CounterMethod::Tender(tender) = entry.method {
                        *missing.entry((entry.clerk, tender)).or_default() -= entry.amount.amount;
                    }
                }
                let Some(next) = page.next else { break };
                filter.after = Some(next);
            }
            if let Some(((clerk, tender), amount)) = missing.iter().find(|(_, amount)| **amount != 0) {
                return Err(format!("node {node}: the cash-up of {clerk} in {group} is off by {amount} in {tender:?}"));
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::Stage;
    use super::*;

    #[test]
    fn detects_entry_without_payment() {
        let (stage, mut observation) = Stage::box_office();
        let last = Observation { replicas: stage.replicas(&[1]), ..Observation::default() };
        let finish = |observation: &Observation| {
            let mut checker = CashUp::default();
            checker.observe(observation).and_then(|()| checker.finish(&last))
        };
        finish(&observation).expect("the replica matches the log");
        observation.played.pop();
        finish(&observation).expect_err("the surcharge of the exchange is missing from the log");
    }
}
