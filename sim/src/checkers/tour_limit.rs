//! No hold, order or late payment takes a person or an address above a tour's limit, and the replicas count what the log's
//! events add up to. In each round, a code or a confirmed address gives a place to one person, unless that
//! person has closed their account. A cancelled date stops counting at once.
//!
//! In the simulator, a tour has only numbered seats, and its limit never changes.

use super::checker::Applicant;
use super::levels::Levels;
use super::sessions::identity_command;
use super::{Checker, Observation, accepted_command, shown_credentials};
use crate::player::CommandResult;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{
    Event, EventRecord, GetBuyer, GroupId, IdentityCommand, OrderId, Outcome, Places, SeatId, ShardCommand, ShowtimeId,
    TourChange, TourId, TourLimit, UserId,
};

#[derive(Default)]
pub(super) struct TourLimits {
    tours: BTreeMap<TourId, Tour>,
    /// The user who has joined a round with each code.
    codes: BTreeMap<(ShowtimeId, u128), UserId>,
    levels: Levels,
}

#[derive(Default)]
struct Tour {
    limit: TourLimit,
    /// The held and sold seats of all dates.
    seats: BTreeMap<(ShowtimeId, SeatId), Owner>,
    orders: BTreeMap<OrderId, Owner>,
    users: BTreeSet<UserId>,
    cancelled: BTreeSet<ShowtimeId>,
}

#[derive(Clone)]
struct Owner {
    user: UserId,
    /// `None` until the seat is ordered.
    email: Option<String>,
}

impl Tour {
    fn taken_by(&self, user: UserId) -> u32 {
        self.seats.values().filter(|owner| owner.user == user).count() as u32
    }

    fn give(&mut self, date: ShowtimeId, places: &Places, owner: &Owner) -> Result<(), String> {
        self.seats.extend(places.seats.iter().map(|&seat| ((date, seat), owner.clone())));
        self.users.insert(owner.user);
        let max = self.limit.seats_max.unwrap_or(u32::MAX);
        let taken = self.taken_by(owner.user);
        if taken > max {
            return Err(format!("{} has {taken} seats, but the limit is {max}", owner.user));
        }
        let Some(email) = &owner.email else { return Ok(()) };
        let ordered = self.seats.values().filter(|other| other.email == owner.email).count() as u32;
        if self.limit.counts_addresses && ordered > max {
            return Err(format!("{email} has {ordered} seats, but the limit is {max}"));
        }
        Ok(())
    }

    fn event(&mut self, date: ShowtimeId, event: &Event, reported: Option<&CommandResult>) -> Result<(), String> {
        match event {
            Event::SeatsHeld { user, places, .. } => self.give(date, places, &Owner { user: *user, email: None })?,
            Event::OrderPlaced { order, user, .. } => {
                let Some(Ok(Outcome::Ordered { order: view })) = reported.map(|it| &it.reply.result) else {
                    return Err(format!("{order} was placed by an unexpected command"));
                };
                let owner = Owner { user: *user, email: Some(view.email.clone()) };
                self.give(date, &view.places, &owner)?;
                self.orders.insert(*order, owner);
            }
            Event::SeatsPurchased { order, places } => {
                let owner = self.orders.get(order).cloned().ok_or_else(|| format!("{order} was never placed"))?;
                self.give(date, places, &owner)?;
            }
            Event::HoldReleased { places, .. }
            | Event::HoldExpired { places, .. }
            | Event::SeatsReleased { places, .. } => {
                self.seats.retain(|(of, seat), _| *of != date || !places.seats.contains(seat));
            }
            Event::ShowtimeCanceled { .. } => _ = self.cancelled.insert(date),
            _ => {}
        }
        Ok(())
    }
}

impl TourLimits {
    fn event(&mut self, record: &EventRecord, reported: Option<&CommandResult>) -> Result<(), String> {
        let Some((date, tour)) = record.showtime.and_then(|id| Some((id, self.tours.get_mut(&id.tour()?)?))) else {
            return Ok(());
        };
        if self.levels.rules(date.group()).releases_cancelled_baskets {
            tour.seats.retain(|(of, _), _| !tour.cancelled.contains(of));
        }
        tour.event(date, &record.event, reported).map_err(|what| format!("event {} of {date}: {what}", record.sequence))
    }

    fn command(&mut self, group: GroupId, reported: &CommandResult) -> Result<(), String> {
        self.levels.observe(group, reported);
        let accepted = accepted_command(reported);
        if let Some(ShardCommand::ChangeTour(request)) = accepted
            && let TourChange::Create(_, limit, _) | TourChange::CreateCapped(_, limit, _) = request.change
        {
            self.tours.entry(request.tour).or_insert_with(|| Tour { limit, ..Tour::default() });
        }
        if accepted.is_some()
            && let Some(IdentityCommand::WithdrawEntries(user)) = identity_command(&reported.ask)
        {
            self.codes.retain(|_, owner| owner != user);
        }
        if let Some(applicant @ Applicant { showtime, user, .. }) = accepted.and_then(shown_credentials)
            && let Some(code) = applicant.claim()
            && let Some(other) = self.codes.insert((showtime, code), user).filter(|&other| other != user)
        {
            return Err(format!("{user} and {other} have both joined {showtime} with the code {code}"));
        }
        reported.events.iter().try_for_each(|record| self.event(record, Some(reported)))
    }
}

impl Checker for TourLimits {
    fn name(&self) -> &'static str {
        "tour-limit"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        observation.played.iter().try_for_each(|played| {
            played.due.iter().try_for_each(|record| self.event(record, None))?;
            played.commands.iter().try_for_each(|reported| self.command(played.group, reported))
        })
    }

    fn finish(&mut self, last: &Observation) -> Result<(), String> {
        for (id, tour) in &self.tours {
            for ((node, _), replica) in last.replicas.iter().filter(|((_, group), _)| *group == id.group()) {
                for &user in &tour.users {
                    let answer = replica.ask(GetBuyer { showtime: id.first_round(), user })?;
                    let taken = tour.taken_by(user);
                    if !matches!(&answer, Some(buyer) if buyer.taken == taken) {
                        return Err(format!("{user} has {taken} seats in {id}, but node {node} answers {answer:?}"));
                    }
                }
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn give(tour: &mut Tour, date: u16, user: u128, email: &str) -> Result<(), String> {
        let places = Places { seats: [SeatId(0)].into_iter().collect(), areas: Vec::new() };
        let owner = Owner { user: UserId(user), email: Some(email.to_owned()) };
        tour.give(TourId::new(GroupId(1), 1).date(date), &places, &owner)
    }

    #[test]
    fn seats_above_the_limit_are_reported_across_dates() {
        for (user, email, is_above) in
            [(1, "bob@example.org", true), (2, "ann@example.org", true), (2, "bob@example.org", false)]
        {
            let mut tour = Tour { limit: TourLimit { seats_max: Some(1), counts_addresses: true }, ..Tour::default() };
            give(&mut tour, 0, 1, "ann@example.org").unwrap();
            assert_eq!(give(&mut tour, 1, user, email).is_err(), is_above, "{user} {email}");
        }
    }
}
