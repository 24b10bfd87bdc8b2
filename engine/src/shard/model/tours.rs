//! Model of tours: their rounds, the turns in them, and their limit.

use super::ballots::ModelBallot;
use super::show::{ModelShowtime, ModelTicketState};
use super::validation::bounds;
use super::{Model, ModelHold};
use crate::*;
use std::collections::BTreeSet;

#[derive(Debug, Clone)]
pub(crate) struct ModelTour {
    pub(crate) limit: TourLimit,
    pub(crate) round_names: Vec<String>,
    pub(super) message: Option<String>,
}

impl ModelShowtime {
    pub(super) fn is_calling(&self) -> bool {
        matches!(self.state, QueueState::Open | QueueState::Paused)
    }

    /// Whether the queue is closed even to buyers who were called.
    pub(super) fn has_stopped_turns(&self) -> bool {
        self.state == QueueState::Closed && !self.is_superseded
    }
}

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_tours(&mut self, command: &ShardCommand) -> Result<Option<Outcome>, Refusal> {
        let ShardCommand::ChangeTour(args) = command else { return Ok(None) };
        let tour = args.tour;
        let known = self.tours.get(&tour).map(|it| it.round_names.len()).ok_or(Refusal::NoSuchShowtime);
        match &args.change {
            TourChange::Create(organisation, limit, rounds) => {
                if rounds.is_empty() {
                    return Err(bounds("rounds", "a tour needs a round, and a rehearsal has only one"));
                }
                limit.validate()?;
                rounds.iter().try_for_each(NewRound::validate)?;
                if rounds.iter().any(|round| round.ballot_turn.is_some()) {
                    limit.require_for_ballot()?;
                }
                if Rules::at(self.level).checks_round_times {
                    check_openings(rounds)?;
                }
                if known.is_err() {
                    self.check_round_capacity(0, rounds.len())?;
                    self.tours.insert(tour, ModelTour { limit: *limit, round_names: Vec::new(), message: None });
                    rounds.iter().for_each(|round| drop(self.add_round(tour, *organisation, round)));
                }
                return Ok(Some(Outcome::Done));
            }
            TourChange::AddRound(round) => {
                round.validate()?;
                let used_ids = known?;
                if round.ballot_turn.is_some() {
                    self.tours[&tour].limit.require_for_ballot()?;
                }
                self.check_opening(tour, round.sale.opens_at)?;
                if used_ids == 255 {
                    return Err(Refusal::AtCapacity { what: "rounds of the tour".into() });
                }
                self.check_round_capacity(self.listed_rounds(tour).len(), 1)?;
                let organisation = self.shows[&tour.first_round()].created.organisation;
                return Ok(Some(self.add_round(tour, organisation, round)));
            }
            TourChange::CreateCapped(organisation, limit, rounds) => {
                rounds.iter().try_for_each(CappedRound::check_cap)?;
                if tour.first_round().is_rehearsal() {
                    return Err(bounds("cap", "a rehearsal has no cap"));
                }
                let change =
                    TourChange::Create(*organisation, *limit, rounds.iter().map(|it| it.round.clone()).collect());
                let outcome = self.execute_tours(&ShardCommand::ChangeTour(Box::new(ChangeTour { tour, change })))?;
                if known.is_err() {
                    self.rounds(tour).into_iter().zip(rounds).for_each(|(id, new)| self.store_cap(id, new.cap));
                }
                return Ok(outcome);
            }
            TourChange::AddCappedRound(new) => {
                new.check_cap()?;
                let change = TourChange::AddRound(new.round.clone());
                let outcome = self.execute_tours(&ShardCommand::ChangeTour(Box::new(ChangeTour { tour, change })))?;
                self.store_cap(*self.rounds(tour).last().unwrap(), new.cap);
                return Ok(outcome);
            }
            TourChange::SetLimit(limit) => {
                limit.validate()?;
                known?;
                if self.has_live_ballot(tour) {
                    limit.require_for_ballot()?;
                }
                self.follow_tour_limit(tour, *limit);
                self.tours.get_mut(&tour).unwrap().limit = *limit;
            }
            &TourChange::SetCap(round, cap) => {
                cap.as_ref().map_or(Ok(()), RoundCap::validate)?;
                if !self.rounds(tour).contains(&round.showtime()) || round.showtime().is_rehearsal() {
                    return Err(Refusal::NoSuchShowtime);
                }
                self.store_cap(round.showtime(), cap);
            }
            &TourChange::SetBallotTurn(id, turn) => {
                crate::protocol::ballots::check_ballot_turn(turn)?;
                self.ballot_mut(tour, id)?.turn = turn;
            }
            &TourChange::NoteInvitation(TicketId { queue, number }, result) => {
                let id = queue.showtime();
                self.ballot_mut(tour, id)?;
                if let Some(index) = self.shows[&id].queue_order.iter().position(|it| *it == number.0) {
                    self.note_invitation(id, index as u64 + 1, result);
                }
                return Ok(Some(Outcome::Done));
            }
            TourChange::WriteToEntrants(queue, message) => {
                return self.write_to_entrants(tour, queue.showtime(), message).map(Some);
            }
            &TourChange::StopWaiting(id) => {
                for place in self.ballot_mut(tour, id)?.unsent.clone() {
                    self.note_invitation(id, place, InvitationResult::Undeliverable);
                }
                return Ok(Some(Outcome::Done));
            }
            &TourChange::SetReview(is_on) => self.set_review(tour, is_on)?,
            TourChange::Exclude(new) => return self.exclude(tour, new).map(Some),
            &TourChange::UndoExclusion(number) => return self.undo_exclusion(tour, number).map(Some),
            &TourChange::Readmit(number, user) => return self.readmit(tour, number, user).map(Some),
            &TourChange::BarAddress(user, address) => return self.bar_address(tour, user, address).map(Some),
            &TourChange::RestoreTurn(ticket) => return self.restore_turn(tour, ticket).map(Some),
            TourChange::RemoveRound(round) => self.remove_round(tour, round.showtime())?,
            TourChange::RenameRound(round, name) => {
                crate::protocol::tours::check_round_name(name)?;
                let index = self.rounds(tour).iter().position(|it| it == round).ok_or(Refusal::NoSuchShowtime)?;
                self.tours.get_mut(&tour).unwrap().round_names[index].clone_from(name);
            }
        }
        self.emit_for(self.current_round(tour), Event::SaleUpdated);
        Ok(Some(Outcome::Done))
    }

    pub(super) fn require_tour(&self, tour: TourId) -> Result<(), Refusal> {
        if self.tours.contains_key(&tour) { Ok(()) } else { Err(Refusal::NoSuchShowtime) }
    }

    fn check_round_capacity(&self, count: usize, more: usize) -> Result<(), Refusal> {
        if count + more > 20 {
            return Err(Refusal::AtCapacity { what: "rounds of the tour".into() });
        }
        if self.level < 7 && self.shows.len() + more > self.bounds.group_showtimes_max {
            return Err(Refusal::AtCapacity { what: "showtimes".into() });
        }
        Ok(())
    }

    fn add_round(&mut self, tour: TourId, organisation: OrganisationId, round: &NewRound) -> Outcome {
        let id = tour.round(self.rounds(tour).len() as u8);
        self.tours.get_mut(&tour).unwrap().round_names.push(round.name.clone());
        self.identity.gates.entry(id).or_default().gate = round.gate.clone();
        let ballot = round.ballot_turn.map(|turn| ModelBallot {
            turn,
            default_end: None,
            unsent: Default::default(),
            undeliverable: 0,
        });
        self.ballots.extend(ballot.map(|ballot| (id, ballot)));
        let outcome =
            self.insert_show(&CreateShowtime::without_seats(id, organisation, round.sale.clone(), round.draw_secret));
        self.update_ballot_ends(Some(id));
        outcome
    }

    pub(super) fn join_tour(&mut self, id: ShowtimeId) {
        let now = self.now;
        if self.queue_of(id) != id && self.shows[&id].state == QueueState::Scheduled {
            let date = self.show_mut(id);
            date.state = QueueState::Open;
            date.full_burst(now);
            date.restart_measurement(now);
            self.emit_for(id, Event::SaleUpdated);
        }
    }

    pub(crate) fn tour_of(&self, id: ShowtimeId) -> Option<TourId> {
        id.tour().filter(|tour| self.tours.contains_key(tour))
    }

    pub(crate) fn rounds(&self, tour: TourId) -> Vec<ShowtimeId> {
        self.shows.keys().copied().filter(|id| id.tour() == Some(tour) && id.is_round()).collect()
    }

    pub(crate) fn dates(&self, tour: TourId) -> Vec<ShowtimeId> {
        self.shows.keys().copied().filter(|id| id.tour() == Some(tour) && !id.is_round()).collect()
    }

    pub(crate) fn dates_on_sale(&self, tour: TourId) -> Vec<ShowtimeId> {
        self.dates(tour).into_iter().filter(|id| self.shows[id].state == QueueState::Open).collect()
    }

    fn calling_round(&self, tour: TourId) -> Option<ShowtimeId> {
        self.rounds(tour).into_iter().find(|id| self.shows[id].is_calling())
    }

    fn next_round(&self, tour: TourId) -> Option<ShowtimeId> {
        let mut upcoming = self.rounds(tour);
        upcoming.retain(|id| self.shows[id].is_before_opening());
        let opening = |id: &ShowtimeId| self.shows[id].sale.opens_at;
        let earliest = upcoming.iter().filter_map(opening).min();
        upcoming.into_iter().find(|id| opening(id).is_none() || opening(id) == earliest)
    }

    pub(crate) fn current_round(&self, tour: TourId) -> ShowtimeId {
        let listed = self.listed_rounds(tour);
        let last = listed.iter().rfind(|id| !self.shows[id].is_superseded || self.ballots.contains_key(id));
        let last = last.or(listed.last()).copied();
        self.calling_round(tour).or(self.next_round(tour)).or(last).unwrap_or(tour.first_round())
    }

    /// The current round for a tour's date, and otherwise the showtime itself.
    pub(crate) fn queue_of(&self, id: ShowtimeId) -> ShowtimeId {
        let is_date = self.shows.contains_key(&id) && !id.is_round();
        self.tour_of(id).filter(|_| is_date).map_or(id, |tour| self.current_round(tour))
    }

    pub(super) fn queue_of_hold(&self, hold: HoldId, showtime: ShowtimeId) -> ShowtimeId {
        *self.hold_rounds.get(&hold).unwrap_or(&showtime)
    }

    /// The live holds that were made with a ticket of this queue.
    pub(super) fn holds_of_ticket(&self, queue: ShowtimeId, number: TicketNumber) -> Vec<(HoldId, &ModelHold)> {
        let all = self.holds.iter().map(|(&id, hold)| (id, hold));
        all.filter(|(id, hold)| hold.ticket == Some(number) && self.queue_of_hold(*id, hold.showtime) == queue)
            .collect()
    }

    /// Among the accepted rounds of a date's tour, the one that matters most to a user.
    pub(crate) fn queue_of_user(
        &self,
        id: ShowtimeId,
        user: UserId,
        accepts: impl Fn(Option<u64>) -> bool,
    ) -> ShowtimeId {
        let current = self.queue_of(id);
        let Some(tour) = self.tour_of(id).filter(|_| current != id) else { return id };
        let mut rounds = self.rounds(tour);
        rounds.retain(|round| accepts(self.shows[round].last_ticket(user).map(|it| it.0)));
        let rank = |round: &ShowtimeId| {
            let show = &self.shows[round];
            let state = show.last_ticket(user).filter(|_| !show.has_stopped_turns()).map(|it| it.1);
            let urgency = match state {
                Some(ModelTicketState::Shopping(_)) => 0,
                Some(ModelTicketState::Called(_)) => 1,
                Some(ModelTicketState::InLine | ModelTicketState::Requeued) if !show.is_superseded => 2,
                _ => 3,
            };
            (urgency, *round != current)
        };
        rounds.into_iter().min_by_key(rank).unwrap_or(current)
    }

    /// Checks that a buyer may hold seats of a tour's date now, and returns the ticket of `round` to use.
    pub(super) fn require_turn(
        &self,
        date: ShowtimeId,
        round: ShowtimeId,
        user: UserId,
        ticket: Option<TicketNumber>,
        has_code: bool,
    ) -> Result<Option<TicketNumber>, Refusal> {
        let mut queue = &self.shows[&round];
        let is_shopping = |index: usize| matches!(queue.tickets[index].at, ModelTicketState::Shopping(_));
        let turn = ticket.filter(|&number| queue.ticket_of(number, user).is_ok_and(is_shopping));
        if turn.is_none() {
            queue = &self.shows[&self.queue_of(date)];
        }
        if self.shows[&date].state != QueueState::Open {
            return Err(self.shows[&date].wrong_state());
        }
        if !queue.is_calling() && (turn.is_none() || queue.has_stopped_turns()) {
            return Err(queue.wrong_state());
        }
        let bypasses = has_code && self.codes_bypass_queue(date) && queue.state == QueueState::Open;
        if turn.is_some() || bypasses { Ok(turn) } else { Err(Refusal::NotAdmitted) }
    }

    pub(super) fn supersede_calling_round(&mut self, opening: ShowtimeId) {
        if let Some(id) = self.tour_of(opening).and_then(|tour| self.calling_round(tour)) {
            self.supersede(id);
        }
    }

    pub(super) fn supersede(&mut self, id: ShowtimeId) {
        self.show_mut(id).state = QueueState::Closed;
        self.show_mut(id).is_superseded = true;
        self.emit_for(id, Event::QueueClosed);
        self.announce_ballot_end(id);
    }

    pub(super) fn is_past_round(&self, id: ShowtimeId) -> bool {
        let show = &self.shows[&id];
        let is_ahead = show.closed_before_opening && show.sale.opens_at > Some(self.now);
        let other_calls = id.is_round() && self.tour_of(id).and_then(|tour| self.calling_round(tour)).is_some();
        show.is_superseded || other_calls && !is_ahead
    }

    pub(super) fn has_last_round_opened(&self, id: ShowtimeId) -> bool {
        let Some(tour) = self.tour_of(id) else { return true };
        self.next_round(tour).is_none() && self.calling_round(tour).is_some_and(|it| !self.ballots.contains_key(&it))
    }

    /// The dates and the sales that they have replaced, as far as they count against the limit.
    pub(super) fn sales_of_tour(&self, tour: TourId) -> BTreeSet<ShowtimeId> {
        self.dates(tour)
            .into_iter()
            .flat_map(|date| self.with_former_sales(date))
            .filter(|&id| self.counts_in_tour(id))
            .collect()
    }

    pub(crate) fn taken_in_tour(&self, tour: TourId, user: UserId) -> u32 {
        self.sales_of_tour(tour).into_iter().map(|sale| self.taken_towards_limit(tour.first_round(), sale, user)).sum()
    }

    pub(super) fn check_tour_limit(
        &self,
        id: ShowtimeId,
        user: UserId,
        more: u32,
        returned: u32,
    ) -> Result<(), Refusal> {
        let Some(tour) = self.tour_of(id) else { return Ok(()) };
        let taken = self.taken_in_tour(tour, user);
        match self.tours[&tour].limit.seats_max {
            Some(max) if taken + more > max + returned => Err(Refusal::BuyerLimit { max, taken }),
            _ => Ok(()),
        }
    }

    pub(super) fn may_buy_another_date(&self, queue: ShowtimeId, number: TicketNumber) -> bool {
        let user = self.shows[&queue].tickets[number.0 as usize - 1].user;
        let has_choice = self.tour_of(queue).is_some_and(|tour| self.dates_on_sale(tour).len() > 1);
        has_choice && self.check_tour_limit(queue, user, 1, 0).is_ok()
    }

    pub(super) fn sale_of(&self, id: ShowtimeId) -> Sale {
        self.shows[&id].sale.with_queue_of(&self.shows[&self.queue_of(id)].sale)
    }

    pub(super) fn message_of(&self, id: ShowtimeId) -> Option<String> {
        if self.is_level_7_ballot(self.queue_of(id)) {
            return self.shows[&self.queue_of(id)].message.clone();
        }
        self.tour_of(id).map_or(&self.shows[&id].message, |tour| &self.tours[&tour].message).clone()
    }

    /// A round shows the categories of its only date, or else the sum of all dates.
    pub(super) fn availability(&self, id: ShowtimeId) -> Vec<CategoryCounts> {
        let Some(tour) = self.tour_of(id).filter(|_| id.is_round()) else { return self.category_counts(id) };
        let dates = self.dates_on_sale(tour);
        let all: Vec<_> = dates.iter().flat_map(|&date| self.category_counts(date)).collect();
        if dates.len() == 1 {
            return all;
        }
        let sum = |count: fn(&CategoryCounts) -> u32| all.iter().map(count).sum();
        vec![CategoryCounts {
            category: CategoryId(0),
            name: String::new(),
            price: Money { amount: 0, ..self.shows[&id].created.prices[0] },
            available: sum(|it| it.available),
            held: sum(|it| it.held),
            sold: sum(|it| it.sold),
            blocked: sum(|it| it.blocked),
        }]
    }

    /// Like `buyer_view`, but a round shows all dates.
    pub(crate) fn buyer_answer(&self, id: ShowtimeId, user: UserId) -> BuyerView {
        let Some(tour) = self.tour_of(id).filter(|_| id.is_round()) else { return self.buyer_view(id, user) };
        let holds = self.holds.iter().filter(|(_, hold)| hold.showtime.is_same_sale(id) && hold.user == user);
        let orders = self.orders.iter().filter(|order| order.showtime.is_same_sale(id) && order.user == user);
        BuyerView {
            taken: self.taken_in_tour(tour, user),
            holds: holds.map(|(id, _)| *id).collect(),
            orders: orders.map(|order| order.order).collect(),
        }
    }
}
