//! No buyer is charged twice for one order, despite repeated clicks and faults.
//! A charge of the wrong amount is refunded, so the buyer may pay again.

use super::{Checker, Observation};
use crate::visits::{self, Charged};
use std::collections::BTreeMap;
use vestibule_engine::{Event as Fact, Money, OrderId, PaymentId, PaymentOutcome};

/// Checks that no buyer is charged twice for one order.
#[derive(Default)]
pub struct PaidOnce {
    /// Each order, with its price and the payment that charged it.
    orders: BTreeMap<OrderId, (Money, Option<PaymentId>)>,
}

impl PaidOnce {
    fn record_charge(&mut self, charged: &Charged) -> Result<(), String> {
        // A zero charge does not count.
        if charged.outcome != PaymentOutcome::Succeeded || charged.amount.amount == 0 {
            return Ok(());
        }
        let Some((_, first)) = self.orders.get_mut(&charged.order).filter(|(total, _)| *total == charged.amount) else {
            return Ok(());
        };
        match *first.get_or_insert(charged.payment) {
            first if first != charged.payment => {
                Err(format!("{} was charged twice, as {first} and as {}", charged.order, charged.payment))
            }
            _ => Ok(()),
        }
    }
}

impl Checker for PaidOnce {
    fn name(&self) -> &'static str {
        "paid once"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        for played in &observation.played {
            for reported in &played.commands {
                for record in &reported.events {
                    if let Fact::OrderPlaced { order, total, .. } = &record.event {
                        self.orders.insert(*order, (*total, None));
                    }
                }
            }
        }
        for event in &observation.visits {
            if let visits::Event::Charged(charged) = event {
                self.record_charge(charged)?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::{PRICE, Stage, joined};
    use super::*;
    use vestibule_engine::{SeatId, UserId};

    const ANN: UserId = UserId(7);

    fn charged(stage: &Stage, payments: &[(u64, PaymentOutcome)]) -> Observation {
        let order = OrderId::new(stage.group(), 1);
        let charge = |&(payment, outcome): &(u64, _)| {
            visits::Event::Charged(Charged { payment: PaymentId(payment), order, amount: PRICE, outcome })
        };
        Observation { visits: payments.iter().map(charge).collect(), ..Observation::default() }
    }

    fn check(payments: &[(u64, PaymentOutcome)]) -> Result<(), String> {
        let mut stage = Stage::without_queue();
        let mut observations = vec![stage.open()];
        observations.extend([stage.hold(ANN, &[SeatId(4)]), stage.place(ANN, 1), charged(&stage, payments)]);
        PaidOnce::default().observe(&joined(observations))
    }

    #[test]
    fn a_second_charge_is_noticed() {
        let ok = PaymentOutcome::Succeeded;
        let no = PaymentOutcome::Failed;
        check(&[(1, no), (2, ok), (2, ok)]).expect("a declined charge and a retry are not a double charge");
        check(&[(1, ok), (2, ok)]).expect_err("a double charge must fail");
    }
}
