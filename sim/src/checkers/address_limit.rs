//! An order is refused with `address_limit` only while the organiser applies the seat limit per email address.

use super::{Checker, Observation, accepted_command, ordered_hold};
use crate::history::Ask;
use crate::visits::{Event, HttpAction, Said};
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{Event as Fact, HoldId, Refusal, ShardCommand, ShowtimeId};

#[derive(Default)]
pub(super) struct AddressLimit {
    /// The showtimes that apply the limit now.
    limited: BTreeSet<ShowtimeId>,
    showtimes: BTreeMap<HoldId, ShowtimeId>,
    /// The holds whose order the engine refused while the limit applied. A retry repeats that refusal.
    refused: BTreeSet<HoldId>,
}

impl Checker for AddressLimit {
    fn name(&self) -> &'static str {
        "contract"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        for reported in observation.played.iter().flat_map(|played| &played.commands) {
            for record in &reported.events {
                if let (Fact::SeatsHeld { hold, .. }, Some(showtime)) = (&record.event, record.showtime) {
                    self.showtimes.insert(*hold, showtime);
                }
            }
            match accepted_command(reported) {
                Some(ShardCommand::CountAddresses(request)) if request.counts => {
                    _ = self.limited.insert(request.showtime)
                }
                Some(ShardCommand::CountAddresses(request)) => _ = self.limited.remove(&request.showtime),
                _ => {}
            }
            if let (Ask::Shard(command), Err(Refusal::AddressLimit { .. })) = (&reported.ask, &reported.reply.result)
                && let Some((hold, _)) = ordered_hold(command)
                && self.showtimes.get(&hold).is_some_and(|showtime| self.limited.contains(showtime))
            {
                self.refused.insert(hold);
            }
        }
        for event in &observation.visits {
            if let Event::Ended { visit, said: Said::Refused(_, code), .. } = event
                && let HttpAction::Order(hold) = visit.action
                && code == "address_limit"
                && !self.refused.contains(&hold)
            {
                return Err(format!("visit @{} was refused with {code}, but no such limit applied", visit.number));
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::{Stage, joined, visited};
    use super::*;
    use vestibule_engine::{CountAddresses, Method, Sale, SeatId, UserId};

    /// Two buyers order a seat each with one address, and a gateway refuses the second.
    fn check(counts: bool) -> Result<(), String> {
        let sale =
            Sale { method: Method::Passthrough, seats_per_hold_max: 1, seats_per_buyer_max: 1, ..Sale::default() };
        let mut stage = Stage::new(sale);
        let mut observations = vec![stage.open()];
        observations
            .push(stage.run(ShardCommand::CountAddresses(CountAddresses { showtime: stage.showtime(), counts })));
        for number in [1, 2] {
            let user = UserId(number.into());
            observations.extend([stage.hold(user, &[SeatId(number)]), stage.place(user, number.into())]);
        }
        let order = HttpAction::Order(HoldId::new(stage.group(), 2));
        let refusal = "address_limit".to_owned();
        observations.push(visited(&[(None, order, Said::Refused(422, refusal))]));
        AddressLimit::default().observe(&joined(observations))
    }

    #[test]
    fn refusal_needs_the_limit() {
        check(true).expect("the limit applies");
        check(false).expect_err("a refusal without a limit must fail");
    }
}
