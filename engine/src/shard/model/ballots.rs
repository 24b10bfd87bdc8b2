//! Model of ballots: whom they may call, and the invitations that they wait for.

use super::Model;
use super::show::ModelTicketState;
use super::validation::check_text_len;
use crate::*;
use std::collections::BTreeSet;

#[derive(Debug, Clone)]
pub(crate) struct ModelBallot {
    pub(crate) turn: Millis,
    /// The positions of the winners whose invitations wait for a relay.
    pub(crate) unsent: BTreeSet<u64>,
    pub(crate) undeliverable: u64,
    /// The end that it last took from its dates.
    pub(super) default_end: Option<Timestamp>,
}

impl Model {
    pub(super) fn ballot_mut(&mut self, tour: TourId, id: ShowtimeId) -> Result<&mut ModelBallot, Refusal> {
        self.ballots.get_mut(&id).filter(|_| id.tour() == Some(tour)).ok_or(Refusal::NoSuchShowtime)
    }

    pub(super) fn has_live_ballot(&self, tour: TourId) -> bool {
        self.rounds(tour).iter().any(|id| self.ballots.contains_key(id) && self.shows[id].state != QueueState::Closed)
    }

    pub(super) fn is_drawn_ballot(&self, id: ShowtimeId) -> bool {
        self.ballots.contains_key(&id) && (!self.shows[&id].is_before_opening() || self.shows[&id].awaits_beacon)
    }

    /// Replaces a ballot's free seats with the number of buyers without a hold that it allows.
    pub(super) fn reserve_seats_for_winners(&mut self, id: ShowtimeId) {
        let Some(ballot) = self.ballots.get(&id) else { return };
        let Some(limit) = self.tours[&id.tour().unwrap()].limit.seats_max else { return };
        let show = &self.shows[&id];
        let live = show.active();
        let fits = |more: &u64| (live + more) * u64::from(limit) <= show.free || live + more == 1 && show.free > 0;
        let batch = self.bounds.unsent_invitations_max.saturating_sub(ballot.unsent.len() as u64);
        let possible = (1..=batch).take_while(fits).count() as u64;
        let holding = show.tickets.iter().filter(|ticket| ticket.is_holding).count() as u64;
        self.show_mut(id).free = possible + live - holding;
    }

    /// Whether a ballot that has ended may call one more winner.
    pub(super) fn has_seats_for_another_winner(&self, id: ShowtimeId) -> bool {
        let tour = id.tour().unwrap();
        let is_rival =
            |other: &ShowtimeId| *other != id && self.ballots.contains_key(other) && self.shows[other].active() > 0;
        let limit = u64::from(self.tours[&tour].limit.seats_max.unwrap_or(1));
        let live = self.shows[&id].active();
        let needed = if live == 0 { 1 } else { (live + 1) * limit };
        !self.rounds(tour).iter().any(is_rival) && self.callable(id) >= needed
    }

    pub(super) fn note_invitation(&mut self, id: ShowtimeId, place: u64, result: InvitationResult) {
        let ballot = self.ballots.get_mut(&id).unwrap();
        if !ballot.unsent.remove(&place) {
            return;
        }
        ballot.undeliverable += u64::from(result == InvitationResult::Undeliverable);
        let turn = ballot.turn;
        let now = self.now;
        if let ModelTicketState::Called(claim_by) = self.show_mut(id).ticket_at_position(place).at
            && (claim_by - now).0 * 2 < turn.0
        {
            match self.shows[&id].is_in_first_call(place) {
                true => self.restart_call(id, place),
                false => self.restart_repeat_call(id, place),
            }
        }
    }

    /// Restarts an expiring call if one of its winners is still waiting for the invitation, and returns whether it did.
    pub(super) fn awaits_invitation(&mut self, id: ShowtimeId, from: u64) -> bool {
        let Some(ballot) = self.ballots.get(&id) else { return false };
        let show = &self.shows[&id];
        let call = show.calls.iter().find(|call| call.from == from).unwrap();
        let waits = ballot.unsent.range(from..=call.to).any(|&place| show.is_in_first_call(place));
        if waits {
            self.restart_call(id, from);
        }
        waits
    }

    /// Like [`Self::awaits_invitation`], for a winner who got their turn back.
    pub(super) fn repeat_call_awaits_invitation(&mut self, id: ShowtimeId, number: u64) -> bool {
        let Some(ballot) = self.ballots.get(&id) else { return false };
        let place = self.shows[&id].position_of(number).unwrap();
        let waits = ballot.unsent.contains(&place);
        if waits {
            self.restart_repeat_call(id, place);
        }
        waits
    }

    fn restart_repeat_call(&mut self, id: ShowtimeId, place: u64) {
        let claim_by = self.now + self.ballots[&id].turn;
        let show = self.show_mut(id);
        show.repeat_calls.insert(show.queue_order[place as usize - 1], claim_by);
        show.sync_claim_deadlines();
        self.emit_for(id, Event::ClaimsExtended { from: place, to: place, claim_by });
    }

    fn restart_call(&mut self, id: ShowtimeId, place: u64) {
        let claim_by = self.now + self.ballots[&id].turn;
        let show = self.show_mut(id);
        let call = show.calls.iter_mut().find(|call| (call.from..=call.to).contains(&place)).unwrap();
        call.claim_by = claim_by;
        let event = Event::ClaimsExtended { from: call.from, to: call.to, claim_by };
        show.sync_claim_deadlines();
        self.emit_for(id, event);
    }

    fn emit_for_entries(&mut self, id: ShowtimeId, event: impl Fn(TicketNumber, TicketNumber) -> Event) {
        if self.ballots.contains_key(&id) {
            let entries = Vec::from_iter((1..=self.shows[&id].tickets.len() as u64).map(TicketNumber));
            for batch in entries.chunks(self.bounds.ended_per_step) {
                self.emit_for(id, event(batch[0], batch[batch.len() - 1]));
            }
        }
    }

    pub(super) fn announce_ballot_end(&mut self, id: ShowtimeId) {
        self.emit_for_entries(id, |from, to| Event::BallotEnded { from, to });
    }

    /// Whether this is a ballot under the rules of level 7.
    pub(super) fn is_level_7_ballot(&self, id: ShowtimeId) -> bool {
        self.level >= 7 && self.ballots.contains_key(&id)
    }

    pub(super) fn inform_entrants(&mut self, id: ShowtimeId, news: BallotNews) {
        if self.is_level_7_ballot(id) {
            self.emit_for_entries(id, |from, to| Event::EntrantsInformed { from, to, news });
        }
    }

    pub(super) fn announce_cancelled_date(&mut self, date: ShowtimeId) {
        if date.is_round() || self.jobs.replaced.contains(&date) {
            return;
        }
        for id in self.tour_of(date).map(|tour| self.rounds(tour)).unwrap_or_default() {
            if self.shows[&id].state != QueueState::Closed || self.shows[&id].active() > 0 {
                self.inform_entrants(id, BallotNews::DateCancelled(date));
            }
        }
    }

    pub(super) fn write_to_entrants(
        &mut self,
        tour: TourId,
        id: ShowtimeId,
        message: &EntrantMessage,
    ) -> Result<Outcome, Refusal> {
        check_text_len("subject", &message.subject, 1, 150)?;
        check_text_len("text", &message.text, 1, 5_000)?;
        self.ballot_mut(tour, id)?;
        let stored = HolderMessage { at: self.now, subject: message.subject.clone(), text: message.text.clone() };
        let notifications = &mut self.show_mut(id).notifications;
        let index = notifications.messages.len() as u32;
        if index == 20 {
            return Err(Refusal::AtCapacity { what: "messages to entrants".into() });
        }
        notifications.messages.push(stored);
        notifications.recipients.push(None);
        self.inform_entrants(id, BallotNews::Message(index, message.group));
        Ok(Outcome::Done)
    }

    pub(super) fn withdraw_entries(&mut self, account: UserId) -> Outcome {
        let users = self.with_merged_guests(account);
        for round in Vec::from_iter(self.review.expiries.keys().copied()) {
            self.blank_signals(round, account);
        }
        for id in self.ballots.keys().copied().collect::<Vec<_>>() {
            let has_entered = users.iter().any(|user| self.identity.passed.contains_key(&(id, user.0)));
            if !has_entered {
                continue;
            }
            for &user in &users {
                if self.shows[&id].has_queue_position(user) {
                    let ticket = TicketNumber(self.shows[&id].last_ticket(user).unwrap().0);
                    self.leave(&LeaveQueue { showtime: id, user, ticket }).unwrap();
                }
            }
            self.disqualify(id, account);
        }
        Outcome::Done
    }

    /// The start of the last date that will take place, or else the present end, or else the last start of all.
    fn default_end(&self, id: ShowtimeId) -> Option<Timestamp> {
        let sale = &self.shows[&id].sale;
        let dates = self.dates(id.tour().unwrap());
        let start = |date: &ShowtimeId| Some(self.shows[date].notifications.start.as_ref()?.starts_at);
        let is_planned =
            |date: &&ShowtimeId| self.shows[*date].cancellation.is_none() && !self.jobs.replaced.contains(*date);
        let planned = dates.iter().filter(is_planned).filter_map(start).max();
        let last = planned.or(sale.closes_at).or(dates.iter().filter_map(start).max())?;
        [Some(last), sale.prequeue_at, sale.opens_at].into_iter().flatten().max()
    }

    /// Updates the live ballots in the tour of a changed showtime or, when the level is raised, in all tours.
    pub(super) fn update_ballot_ends(&mut self, changed: Option<ShowtimeId>) {
        for id in self.ballots.keys().copied().collect::<Vec<_>>() {
            let is_concerned = changed.is_none_or(|it| it.tour() == id.tour());
            if self.level < 7 || !is_concerned || self.shows[&id].state == QueueState::Closed {
                continue;
            }
            let before = self.shows[&id].sale.closes_at;
            let end = self.default_end(id);
            let unchosen = if changed.is_some() { self.ballots[&id].default_end } else { end };
            if before.is_none() || before == unchosen {
                self.ballots.get_mut(&id).unwrap().default_end = end;
                self.show_mut(id).sale.closes_at = end;
                if before != end {
                    self.emit_for(id, Event::SaleUpdated);
                }
            }
        }
    }

    /// A turn's deadline, or the end of the sale of a ballot's dates if that is earlier.
    pub(super) fn usable_until(&self, id: ShowtimeId, deadline: Timestamp) -> Timestamp {
        if !self.is_level_7_ballot(id) {
            return deadline;
        }
        let dates = self.dates_on_sale(id.tour().unwrap());
        let ends = dates.iter().map(|date| self.shows[date].sale.closes_at.unwrap_or(deadline));
        ends.max().map_or(deadline, |end| end.min(deadline))
    }
}
