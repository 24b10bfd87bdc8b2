//! In a sale by invitation, an account and its merged guests get no second queue position and share one seat limit.
//! Joining requires a code, and no code admits two people: it moves only from somebody without a place or a hold, who
//! then needs another.
//!
//! In the simulator, such a sale has no orders and its limit never changes.

use super::sessions::identity_command;
use super::{Checker, Observation};
use crate::history::Ask;
use crate::moment::Moment;
use crate::player::CommandResult;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{
    Denial, Event, EventRecord, HoldId, IdentityCommand, Refusal, ShardCommand, ShowtimeId, UserId,
};

/// Checks that an account and its merged guests share one queue position and seat limit in a sale by invitation.
#[derive(Default)]
pub struct Families {
    limits: BTreeMap<ShowtimeId, u32>,
    sales: BTreeMap<ShowtimeId, Sale>,
    moments: Vec<Moment>,
}

#[derive(Default)]
struct Sale {
    /// The account of each merged guest.
    merged_into: BTreeMap<UserId, UserId>,
    /// The user who redeemed each code.
    codes: BTreeMap<u128, UserId>,
    /// The users whose qualification stands.
    passed: Vec<UserId>,
    /// The owner of each ticket.
    owners: BTreeMap<u64, UserId>,
    /// Tickets known to be active. There is no draw, so a ticket's number is also its queue position.
    live: BTreeSet<u64>,
    /// The last queue position called.
    cursor: u64,
    holds: BTreeMap<HoldId, (UserId, usize)>,
}

impl Sale {
    fn are_same_person(&self, one: UserId, other: UserId) -> bool {
        self.merged_into.get(&one).unwrap_or(&one) == self.merged_into.get(&other).unwrap_or(&other)
    }

    fn places(&self, user: UserId) -> Vec<u64> {
        self.live.iter().copied().filter(|number| self.are_same_person(self.owners[number], user)).collect()
    }

    fn has_passed(&self, user: UserId) -> bool {
        self.passed.iter().any(|other| self.are_same_person(*other, user))
    }

    /// Takes a code from its holder, who must have nothing that it was needed for.
    fn take_code(&mut self, code: u128) -> Result<(), String> {
        let Some(holder) = self.codes.remove(&code) else { return Ok(()) };
        if !self.places(holder).is_empty() || self.holds.values().any(|held| self.are_same_person(held.0, holder)) {
            return Err(format!("{holder} lost the invitation code {code}, but has a position or a hold"));
        }
        self.passed = self.passed.iter().copied().filter(|other| !self.are_same_person(*other, holder)).collect();
        Ok(())
    }

    fn event(&mut self, event: &Event, limit: u32) -> Result<(), String> {
        match event {
            Event::QueueJoined { ticket, .. } | Event::QueueReturned { ticket } => {
                if let Event::QueueJoined { user, .. } = event {
                    self.owners.insert(ticket.0, *user);
                }
                let user = self.owners[&ticket.0];
                self.live.insert(ticket.0);
                if self.places(user).len() > 1 || !self.has_passed(user) {
                    return Err(format!(
                        "{user} has multiple queue positions or presented no invitation code (positions: {:?})",
                        self.places(user)
                    ));
                }
            }
            Event::QueueAdmitted { to, .. } => self.cursor = *to,
            Event::ClaimsMissed { from, to, .. } => self.live.retain(|number| !(from..=to).contains(&number)),
            Event::AdmissionClaimed { ticket, .. } => _ = self.live.insert(ticket.0),
            Event::QueueLeft { ticket } | Event::AdmissionDone { ticket } | Event::AdmissionExpired { ticket } => {
                self.live.remove(&ticket.0);
            }
            Event::SeatsHeld { hold, user, places, .. } => {
                self.holds.insert(*hold, (*user, places.seats.len()));
                let taken: usize =
                    self.holds.values().filter(|held| self.are_same_person(held.0, *user)).map(|held| held.1).sum();
                if taken > limit as usize {
                    return Err(format!("{user} has {taken} seats across merged user ids, but the limit is {limit}"));
                }
            }
            Event::HoldReleased { hold, .. } | Event::HoldExpired { hold, .. } => _ = self.holds.remove(hold),
            _ => {}
        }
        Ok(())
    }
}

impl Families {
    fn event(&mut self, record: &EventRecord) -> Result<(), String> {
        let Some((id, sale)) = record.showtime.and_then(|id| Some((id, self.sales.get_mut(&id)?))) else {
            return Ok(());
        };
        sale.event(&record.event, self.limits[&id]).map_err(|what| format!("{id}: {what}"))
    }

    fn command(&mut self, reported: &CommandResult) -> Result<(), String> {
        if let Ask::Shard(command) = &reported.ask
            && let ShardCommand::CreateShowtime(request) = &**command
        {
            self.limits.insert(request.showtime, request.sale.seats_per_buyer_max);
        }
        if let (Ask::Shard(command), Err(Refusal::BuyerLimit { taken, .. })) = (&reported.ask, &reported.reply.result)
            && let Some(request) = super::hold_request(command)
            && let Some(sale) = self.sales.get(&request.showtime)
            && sale.holds.values().filter(|held| held.0 == request.user).map(|held| held.1).sum::<usize>()
                < *taken as usize
        {
            self.moments.push(Moment::SharedLimit);
        }
        self.moments.extend(match reported.reply.result {
            Err(Refusal::Denied(Denial::Used)) => Some(Moment::CodeUsed),
            Err(Refusal::Denied(Denial::HasPlace)) => Some(Moment::SecondPlace),
            _ => None,
        });
        let done =
            identity_command(&reported.ask).filter(|_| reported.reply.result.is_ok() && !reported.reply.replayed);
        match done {
            Some(IdentityCommand::SetGate(id, _)) => _ = self.sales.entry(*id).or_default(),
            Some(IdentityCommand::Qualify { showtime, user, credentials, .. }) => {
                if let Some(sale) = self.sales.get_mut(showtime).filter(|sale| !sale.has_passed(*user))
                    && let Some(code) = credentials.code
                {
                    sale.take_code(code).map_err(|what| format!("{showtime}: {what}"))?;
                    sale.codes.insert(code, *user);
                    sale.passed.push(*user);
                }
            }
            _ => {}
        }
        reported.events.iter().try_for_each(|record| self.event(record))?;
        if let Some(IdentityCommand::ReleaseCode(id, code)) = done
            && let Some(sale) = self.sales.get_mut(id)
        {
            sale.take_code(*code).map_err(|what| format!("{id}: {what}"))?;
        }
        let Some(IdentityCommand::Adopt { former, heir, showtimes }) = done else { return Ok(()) };
        for (id, sale) in self.sales.iter_mut().filter(|(id, _)| showtimes.contains(id)) {
            sale.merged_into.entry(*former).or_insert(*heir);
            let places = sale.places(*heir);
            if places.iter().skip(1).any(|place| *place > sale.cursor) {
                return Err(format!("{id}: {heir} still has multiple queue positions after signing in: {places:?}"));
            }
        }
        Ok(())
    }
}

impl Checker for Families {
    fn name(&self) -> &'static str {
        "families"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        observation.played.iter().try_for_each(|played| {
            played.due.iter().try_for_each(|record| self.event(record))?;
            played.commands.iter().try_for_each(|reported| self.command(reported))
        })
    }

    fn take_moments(&mut self) -> Vec<Moment> {
        std::mem::take(&mut self.moments)
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::{Stage, joined};
    use super::*;
    use vestibule_engine::{Credentials, Gate, SeatId};

    fn people(stage: &mut Stage, command: IdentityCommand) -> Observation {
        stage.run(ShardCommand::Identity(Box::new(command)))
    }

    /// Imitates a faulty engine: the gate requires nothing, and the merge is not applied.
    fn check(
        mut stage: Stage,
        is_adopted: bool,
        code: u128,
        act: fn(&mut Stage, u128) -> Observation,
    ) -> Result<(), String> {
        let showtime = stage.showtime();
        let mut observations =
            vec![stage.open(), people(&mut stage, IdentityCommand::SetGate(showtime, Gate::default()))];
        for (user, code) in [(UserId(1), 1), (UserId(2), code)] {
            let credentials = Credentials { code: Some(code), ..Credentials::default() };
            observations
                .push(people(&mut stage, IdentityCommand::Qualify { showtime, user, credentials, joins: false }));
        }
        let adopt = IdentityCommand::Adopt { former: UserId(1), heir: UserId(2), showtimes: vec![showtime] };
        observations.extend(is_adopted.then(|| people(&mut Stage::without_queue(), adopt)));
        observations.extend([act(&mut stage, 1), act(&mut stage, 2)]);
        Families::default().observe(&joined(observations))
    }

    #[test]
    fn a_shared_code_a_second_place_and_too_many_seats_are_noticed() {
        use vestibule_engine::{Method, Sale};
        let sale =
            |method| Stage::new(Sale { method, seats_per_hold_max: 1, seats_per_buyer_max: 1, ..Sale::default() });
        let hold = |stage: &mut Stage, user| stage.hold(UserId(user), &[SeatId(user as u32)]);
        check(sale(Method::Fifo), false, 2, Stage::join).expect("two people with two codes may join");
        check(sale(Method::Fifo), false, 1, Stage::join).expect_err("one code must not admit two people");
        check(sale(Method::Fifo), true, 2, Stage::join).expect_err("merged users must not get two positions");
        check(sale(Method::Passthrough), false, 2, hold).expect("two people have separate seat limits");
        check(sale(Method::Passthrough), true, 2, hold).expect_err("merged users must share a seat limit");
    }
}
