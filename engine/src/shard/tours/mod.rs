//! Tours: `ChangeTour`, and which round stands for a date.
//!
//! A tour's rounds and dates are the showtimes in the range of its id, so the tour stores no list of them. [`rounds`] has
//! the order of the rounds, [`turns`] what a queue ticket may hold, [`limit`] the limits, [`ballots`] the rounds that
//! invite by email, and [`status`] the queries.

mod ballot_dates;
mod ballots;
mod entrants;
mod limit;
mod round_settings;
mod round_times;
mod rounds;
mod status;
mod turns;

use super::Shard;
use super::queue_commands::report_presence::IDLE_TIMEOUT;
use super::sales::create_showtime::ShowtimeKind;
use super::showtime::{Showtime, Temporary};
use crate::group_state::Events;
use crate::protocol::ballots::check_ballot_turn;
use crate::protocol::tours::{check_openings, check_round_name};
use crate::protocol::validation::check_capacity;
use crate::storage::stored_map::StoredMap;
use crate::storage::table::Table;
use crate::{
    CappedRound, ChangeTour, CreateShowtime, Event, NewRound, OrganisationId, Outcome, QueueId, QueueState,
    REHEARSAL_LIFE_MAX, Refusal, RoundCap, ShowtimeId, TOUR_ROUNDS_MAX, TourChange, TourId, TourLimit,
};
use serde::{Deserialize, Serialize};

#[derive(Debug, Default)]
pub(super) struct Tours {
    pub(super) all: StoredMap<TourId, Tour>,
    /// The round of the queue ticket or the offer of each live or ordered hold on a tour's date, by hold counter.
    pub(super) hold_rounds: Table<QueueId>,
    /// Derived.
    pub(super) round_places: super::supply::RoundPlaces,
    pub(super) ballots: StoredMap<ShowtimeId, ballots::Ballot>,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Tour {
    limit: TourLimit,
    /// In the order of the rounds' ids.
    round_names: Vec<String>,
    /// The message to the buyers in all rounds.
    pub(super) message: Option<String>,
}

impl Shard {
    /// The tour of a round or a date.
    pub(super) fn tour_of(&self, id: ShowtimeId) -> Option<TourId> {
        id.tour().filter(|tour| self.tours.all.contains_key(tour))
    }

    pub(super) fn tour_of_date(&self, id: ShowtimeId) -> Option<TourId> {
        if id.is_round() { None } else { self.tour_of(id) }
    }

    pub(super) fn tour_of_round(&self, id: ShowtimeId) -> Option<TourId> {
        if id.is_round() { self.tour_of(id) } else { None }
    }

    /// The queue in which the buyers of a showtime wait: a tour's current round for its dates.
    pub(super) fn queue_of(&self, id: ShowtimeId) -> QueueId {
        match self.tour_of_date(id) {
            Some(tour) if self.showtimes.contains_key(&id) => self.current_round(tour).own_queue(),
            _ => id.own_queue(),
        }
    }

    /// The showtime that stores a queue, which must exist.
    pub(super) fn queue(&self, id: QueueId) -> &Showtime {
        &self.showtimes[&id.showtime()]
    }

    /// The showtimes whose seats a queue sells: a tour's dates for its rounds.
    pub(super) fn sales_of_queue(&self, id: ShowtimeId) -> impl Iterator<Item = &Showtime> {
        self.showtimes.range(self.tour_of_round(id).map_or(id..=id, TourId::date_ids))
    }

    /// The dates whose seats the rounds sell now.
    pub(super) fn dates_on_sale(&self, tour: TourId) -> impl Iterator<Item = &Showtime> {
        self.showtimes.unclosed(tour.date_ids()).filter(|date| date.queue.head.state == QueueState::Open)
    }

    /// The dates that are neither cancelled nor replaced, even if their sale is closed.
    fn live_dates(&self, tour: TourId) -> impl Iterator<Item = &Showtime> {
        let dates = self.showtimes.range(tour.date_ids());
        dates.filter(|date| date.require_not_cancelled().is_ok() && !self.is_replaced(date.id))
    }

    pub(super) fn change_tour(&mut self, args: &ChangeTour, events: &mut Events) -> Result<Outcome, Refusal> {
        let tour = args.tour;
        match &args.change {
            &TourChange::Create(organisation, limit, ref rounds) => {
                return self.create_tour(tour, organisation, limit, rounds, events);
            }
            &TourChange::CreateCapped(organisation, limit, ref rounds) => {
                return self.create_capped_tour(tour, organisation, limit, rounds, events);
            }
            TourChange::AddRound(round) => return self.add_later_round(tour, round, None, events),
            TourChange::AddCappedRound(new) => {
                new.check_cap()?;
                return self.add_later_round(tour, &new.round, new.cap, events);
            }
            &TourChange::SetLimit(limit) => {
                self.check_new_limit(tour, limit)?;
                let before = std::mem::replace(&mut self.tour_mut(tour).limit, limit);
                self.follow_tour_limit(tour, before, events);
                self.schedule_step(self.current_round(tour));
            }
            &TourChange::SetCap(round, cap) => {
                cap.as_ref().map_or(Ok(()), RoundCap::validate)?;
                if self.tour_of_round(round.showtime()) != Some(tour) {
                    return Err(Refusal::NoSuchShowtime);
                }
                self.permanent_showtime(round.showtime())?;
                self.store_cap(round, cap);
            }
            &TourChange::SetBallotTurn(round, turn) => {
                check_ballot_turn(turn)?;
                self.ballot_mut(tour, round)?.turn = turn;
            }
            &TourChange::NoteInvitation(ticket, result) => {
                return self.note_invitation(tour, ticket, result, events).map(|()| Outcome::Done);
            }
            TourChange::WriteToEntrants(round, message) => {
                return self.write_to_entrants(tour, *round, message, events);
            }
            &TourChange::SetReview(is_on) => self.set_review(tour, is_on)?,
            TourChange::Exclude(new) => return self.exclude(tour, new),
            &TourChange::UndoExclusion(number) => return self.undo_exclusion(tour, number),
            &TourChange::Readmit(number, user) => return self.readmit(tour, number, user, events),
            &TourChange::BarAddress(user, address) => return self.bar_address(tour, user, address),
            &TourChange::RestoreTurn(ticket) => return self.restore_turn(tour, ticket, events),
            &TourChange::StopWaiting(round) => return self.stop_waiting(tour, round, events).map(|()| Outcome::Done),
            &TourChange::RemoveRound(round) => self.remove_round(tour, round.showtime(), events)?,
            TourChange::RenameRound(round, name) => {
                check_round_name(name)?;
                let mut ids = (0..=u8::MAX).map(|index| tour.round(index)).take(self.tour(tour)?.round_names.len());
                let index = ids.position(|id| id == *round).ok_or(Refusal::NoSuchShowtime)?;
                self.tour_mut(tour).round_names[index].clone_from(name);
            }
        }
        events.push(self.current_round(tour), Event::SaleUpdated);
        Ok(Outcome::Done)
    }

    fn check_new_limit(&self, tour: TourId, limit: TourLimit) -> Result<(), Refusal> {
        limit.validate()?;
        self.tour(tour)?;
        if self.has_live_ballot(tour) {
            limit.require_for_ballot()?;
        }
        Ok(())
    }

    pub(super) fn tour(&self, tour: TourId) -> Result<&Tour, Refusal> {
        self.tours.all.get(&tour).ok_or(Refusal::NoSuchShowtime)
    }

    pub(super) fn tour_mut(&mut self, tour: TourId) -> &mut Tour {
        self.tours.all.get_mut(tour).expect("the caller found the tour")
    }

    fn create_tour(
        &mut self,
        tour: TourId,
        organisation: OrganisationId,
        limit: TourLimit,
        rounds: &[NewRound],
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        let first = tour.first_round();
        if first.tour() != Some(tour) || tour.group() != self.state.group {
            return Err(Refusal::out_of_bounds("tourId", "it is not the id of a tour in this group"));
        }
        if rounds.is_empty() || first.is_rehearsal() && rounds.len() > 1 {
            return Err(Refusal::out_of_bounds("rounds", "a tour needs a round, and a rehearsal has only one"));
        }
        limit.validate()?;
        rounds.iter().try_for_each(NewRound::validate)?;
        if rounds.iter().any(|round| round.ballot_turn.is_some()) {
            limit.require_for_ballot()?;
            if first.is_rehearsal() {
                return Err(Refusal::out_of_bounds("rounds", "a rehearsal sends no email, so it cannot be a ballot"));
            }
        }
        if self.state.rules().checks_round_times {
            check_openings(rounds)?;
        }
        if self.tour(tour).is_ok() {
            return Ok(Outcome::Done);
        }
        if self.showtimes.range(first..=*tour.date_ids().end()).next().is_some() || self.purges.contains(first) {
            return Err(Refusal::AlreadyExists);
        }
        self.check_room_for_rounds(tour, 0, rounds.len())?;

        self.tours.all.insert(tour, Tour { limit, round_names: Vec::new(), message: None });
        for round in rounds {
            self.add_round(tour, organisation, round, events);
        }
        if first.is_rehearsal() {
            let purge_at = self.state.now + REHEARSAL_LIFE_MAX;
            self.schedule_purge(first, None, Temporary { idle_timeout: Some(IDLE_TIMEOUT), purge_at });
        }
        Ok(Outcome::Done)
    }

    fn create_capped_tour(
        &mut self,
        tour: TourId,
        organisation: OrganisationId,
        limit: TourLimit,
        rounds: &[CappedRound],
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        rounds.iter().try_for_each(CappedRound::check_cap)?;
        if tour.first_round().is_rehearsal() {
            return Err(Refusal::out_of_bounds("cap", "a rehearsal has no cap"));
        }
        let is_new = self.tour(tour).is_err();
        let uncapped = Vec::from_iter(rounds.iter().map(|it| it.round.clone()));
        let outcome = self.create_tour(tour, organisation, limit, &uncapped, events)?;

        // A job that runs again must not undo a later change.
        if is_new {
            for (new, index) in rounds.iter().zip(0..) {
                self.store_cap(tour.round(index).own_queue(), new.cap);
            }
        }
        Ok(outcome)
    }

    fn add_later_round(
        &mut self,
        tour: TourId,
        round: &NewRound,
        cap: Option<RoundCap>,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        round.validate()?;
        let used_ids = self.tour(tour)?.round_names.len();
        let organisation = self.permanent_showtime(tour.first_round())?.organisation();
        if round.ballot_turn.is_some() {
            self.tour(tour)?.limit.require_for_ballot()?;
        }
        self.check_opening(tour, round.sale.opens_at)?;
        check_capacity("rounds of the tour", used_ids, usize::from(u8::MAX))?;
        self.check_room_for_rounds(tour, self.listed_rounds(tour).count(), 1)?;

        let outcome = self.add_round(tour, organisation, round, events);
        self.store_cap(tour.round(used_ids as u8).own_queue(), cap);
        Ok(outcome)
    }

    fn check_room_for_rounds(&self, tour: TourId, count: usize, more: usize) -> Result<(), Refusal> {
        check_capacity("rounds of the tour", count + more, TOUR_ROUNDS_MAX + 1)?;
        let kind = if tour.first_round().is_rehearsal() { ShowtimeKind::Temporary } else { ShowtimeKind::Round };
        self.check_room(kind, more)
    }

    fn add_round(
        &mut self,
        tour: TourId,
        organisation: OrganisationId,
        new: &NewRound,
        events: &mut Events,
    ) -> Outcome {
        let names = &mut self.tour_mut(tour).round_names;
        let id = tour.round(names.len() as u8);
        names.push(new.name.clone());
        let round = CreateShowtime::without_seats(id, organisation, new.sale.clone(), new.draw_secret);
        if !id.is_rehearsal() {
            self.identity.gates.get_or_default([id.0]).gate = new.gate.clone();
        }
        if let Some(turn) = new.ballot_turn {
            self.tours.ballots.insert(id, ballots::Ballot::new(turn));
        }
        let outcome = self.insert_showtime(&round, events);
        self.update_ballot_ends(id, events);
        outcome
    }

    /// Refuses a new showtime with the id of a round, or of a date whose tour is missing.
    pub(super) fn check_new_member(&self, id: ShowtimeId) -> Result<(), Refusal> {
        let is_orphan = id.tour().is_some() && self.tour_of(id).is_none() && !id.is_rehearsal();
        if is_orphan || self.tour_of_round(id).is_some() {
            return Err(Refusal::out_of_bounds("showtimeId", "it is not the id of a date of a tour"));
        }
        Ok(())
    }

    /// Puts a date on sale. Buyers see the state of its round instead of its own, so no opening is announced.
    pub(super) fn join_tour(&mut self, id: ShowtimeId, events: &mut Events) {
        if self.tour_of_date(id).is_none() || self.showtimes[&id].queue.head.state != QueueState::Scheduled {
            return;
        }
        let now = self.state.now;
        let date = self.showtime_mut(id);
        let sale = date.sale().clone();
        date.queue.open(now, &sale);
        events.push(id, Event::SaleUpdated);
    }

    /// Closes the dates that a restored directory lacks, so that no buyer is called for seats that no page shows. This is
    /// not a replicated command.
    pub fn close_unlisted_dates(&mut self, is_listed: impl Fn(ShowtimeId) -> bool) {
        let dates = self.tours.all.keys().flat_map(|&tour| self.dates_on_sale(tour));
        let unlisted: Vec<_> = dates.map(|date| date.id).filter(|&id| !is_listed(id) && !id.is_rehearsal()).collect();
        for id in unlisted {
            self.apply_closing(id, &mut Events::default());
        }
    }

    /// Verifies that each tour has its rounds, that at most one of them calls, and that no date has a queue.
    pub(super) fn audit_tours(&self) -> Result<(), String> {
        for (&tour, stored) in self.tours.all.iter() {
            let ids = (0..=u8::MAX).map(|index| tour.round(index)).take(stored.round_names.len());
            if stored.round_names.is_empty() || !self.showtimes.range(tour.round_ids()).map(|it| it.id).eq(ids) {
                return Err(format!("the rounds of {tour} do not match their names"));
            }
            if self.showtimes.range(tour.round_ids()).filter(|round| round.is_calling()).count() > 1 {
                return Err(format!("two rounds of {tour} call buyers"));
            }
            if self.listed_rounds(tour).next().is_none() {
                return Err(format!("all rounds of {tour} were removed"));
            }
            let has_ended = |round: &&Showtime| round.round_end.get().is_some();
            if self.showtimes.range(tour.round_ids()).filter(has_ended).any(|round| !round.is_superseded()) {
                return Err(format!("a round of {tour} has ended and is not closed"));
            }
            if self.showtimes.range(tour.date_ids()).any(|date| date.queue.head.joined > 0) {
                return Err(format!("a date of {tour} has a queue of its own"));
            }
        }
        if let Some(id) =
            self.tours.ballots.keys().find(|&&id| self.tour_of_round(id).is_none() || self.showtime(id).is_err())
        {
            return Err(format!("the round of the ballot {id} is missing"));
        }
        match self.tours.hold_rounds.iter().find(|(_, round)| self.tour_of_round(round.showtime()).is_none()) {
            Some((counter, _)) => Err(format!("the round of hold {counter} is missing")),
            None => Ok(()),
        }
    }
}
