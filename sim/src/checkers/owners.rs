//! A buyer can change only their own holds and orders.

use super::{Checker, Observation, ordered_hold};
use crate::history::{Answer, Ask, Happening};
use std::collections::BTreeMap;
use vestibule_engine::{HoldId, OrderId, Outcome, ShardCommand, UserId};

/// Checks that a buyer can change only their own holds and orders.
#[derive(Default)]
pub struct Owners {
    holds: BTreeMap<HoldId, UserId>,
    orders: BTreeMap<OrderId, UserId>,
}

impl Owners {
    /// Describes the violation if the command's user does not own the hold or order being changed.
    fn ownership_violation(&self, command: &ShardCommand) -> Option<String> {
        let (what, user, owner) = match command {
            ShardCommand::ExtendHold(request) => {
                (request.hold.to_string(), request.user, self.holds.get(&request.hold)?)
            }
            ShardCommand::ChangeHold(request) => {
                (request.hold.to_string(), request.user, self.holds.get(&request.hold)?)
            }
            ShardCommand::ReleaseHold(request) => {
                (request.hold.to_string(), request.user, self.holds.get(&request.hold)?)
            }
            ShardCommand::ExchangeSeats(request) => {
                (request.exchange.hold.to_string(), request.exchange.customer, self.holds.get(&request.exchange.hold)?)
            }
            ShardCommand::BeginPayment(request) => {
                (request.order.to_string(), request.user, self.orders.get(&request.order)?)
            }
            ShardCommand::OpenPayment(request) => {
                (request.order.to_string(), request.user, self.orders.get(&request.order)?)
            }
            ShardCommand::AwaitTransfer(request) => {
                (request.order.to_string(), request.user, self.orders.get(&request.order)?)
            }
            ShardCommand::CancelOrder(request) => {
                (request.order.to_string(), request.user, self.orders.get(&request.order)?)
            }
            command => {
                let (hold, user) = ordered_hold(command)?;
                (hold.to_string(), user, self.holds.get(&hold)?)
            }
        };
        (user != *owner).then(|| format!("{user} was allowed to change {what}, which belongs to {owner}"))
    }
}

impl Checker for Owners {
    fn name(&self) -> &'static str {
        "owners"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        for happening in &observation.happenings {
            let Happening::Answered { call, answer: Answer::Reply(reply, _), .. } = happening else { continue };
            let (Ask::Shard(command), Ok(outcome)) = (&call.ask, &reply.result) else { continue };
            if let Some(what) = self.ownership_violation(command) {
                return Err(what);
            }
            match outcome {
                Outcome::Held { hold } => drop(self.holds.insert(hold.hold, hold.user)),
                Outcome::Ordered { order } => drop(self.orders.insert(order.order, order.user)),
                _ => {}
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
    use vestibule_engine::{GroupId, ReleaseHold, Reply, RequestId};

    #[test]
    fn detects_release_by_non_owner() {
        let hold = HoldId::new(GroupId(1), 1);
        let release = |user| {
            let ask = Ask::Shard(Box::new(ShardCommand::ReleaseHold(ReleaseHold { hold, user: UserId(user) })));
            let group = GroupId(1);
            let request = RequestId(1);
            let at = Duration::ZERO;
            let call = Arc::new(crate::history::Call { number: 0, by: String::new(), group, request, ask, at });
            let reply = Reply { result: Ok(Outcome::Done), replayed: false };
            let answer = Answer::Reply(reply, Position { term: 1, index: 1 });
            let happenings = vec![Happening::Answered { call, answer, at }];
            let mut owners = Owners { holds: [(hold, UserId(1))].into(), ..Owners::default() };
            owners.observe(&Observation { happenings, ..Observation::default() })
        };
        release(1).expect("a buyer may release their own hold");
        release(2).expect_err("releasing another buyer's hold must fail");
    }
}
