//! The order of a tour's rounds. One round calls buyers, and the opening of another supersedes it.
//!
//! A superseded round is closed for good. Unlike a queue that staff have closed, it freezes no deadlines: buyers who were
//! called can still claim their turn, and buy. A ballot always closes in this way, because its winners were promised a deadline.
//!
//! A removed round stays as a superseded one that no list shows, because the first round's id stands for its tour.

use crate::group_state::Events;
use crate::shard::Shard;
use crate::shard::showtime::{RoundEnd, Showtime};
use crate::{Event, QueueState, Refusal, Rules, ShowtimeId, TourId};

impl Showtime {
    pub(in crate::shard) fn is_calling(&self) -> bool {
        matches!(self.queue.head.state, QueueState::Open | QueueState::Paused)
    }

    /// Whether this is a round that has closed for good.
    pub(in crate::shard) fn is_superseded(&self) -> bool {
        if self.queue.head.state != QueueState::Closed || !self.id.is_round() {
            return false;
        }
        // An older round may have ended before ends were stored. Every other way of closing it left a record of the closing.
        let is_older = !Rules::at(self.created_at_level()).stores_round_ends;
        self.round_end.get().is_some() || is_older && self.closing.get().is_none()
    }

    pub(in crate::shard) fn is_removed(&self) -> bool {
        self.round_end.get() == Some(RoundEnd::Removed)
    }

    /// Whether the queue is closed even to buyers who were called.
    pub(in crate::shard) fn has_stopped_turns(&self) -> bool {
        self.queue.head.state == QueueState::Closed && !self.is_superseded()
    }
}

impl Shard {
    /// The rounds that were not removed, in the order of their creation.
    pub(in crate::shard) fn listed_rounds(&self, tour: TourId) -> impl DoubleEndedIterator<Item = &Showtime> {
        self.showtimes.range(tour.round_ids()).filter(|round| !round.is_removed())
    }

    /// The ids and names of those rounds.
    pub(super) fn named_rounds(&self, tour: TourId) -> impl Iterator<Item = (ShowtimeId, &String)> {
        let ids = (0..=u8::MAX).map(move |index| tour.round(index));
        ids.zip(&self.tours.all[&tour].round_names).filter(|(id, _)| !self.showtimes[id].is_removed())
    }

    pub(in crate::shard) fn check_removal(&self, tour: TourId, id: ShowtimeId) -> Result<(), Refusal> {
        let round = self.listed_rounds(tour).find(|round| round.id == id).ok_or(Refusal::NoSuchShowtime)?;
        if self.listed_rounds(tour).nth(1).is_none() {
            return Err(Refusal::out_of_bounds("roundId", "a tour needs a round, so add another first"));
        }
        if round.queue.head.joined > 0 { Err(Refusal::InUse) } else { Ok(()) }
    }

    pub(super) fn remove_round(&mut self, tour: TourId, id: ShowtimeId, events: &mut Events) -> Result<(), Refusal> {
        self.check_removal(tour, id)?;

        if self.showtimes[&id].queue.head.state != QueueState::Closed {
            self.supersede(id, events);
        }
        self.showtime_mut(id).round_end.set(Some(RoundEnd::Removed));
        self.schedule_step(self.current_round(tour));
        Ok(())
    }

    pub(in crate::shard) fn calling_round(&self, tour: TourId) -> Option<&Showtime> {
        self.showtimes.unclosed(tour.round_ids()).find(|round| round.is_calling())
    }

    /// The round that opens next. One that staff open by hand comes before the rounds that were added after it.
    pub(in crate::shard) fn next_round(&self, tour: TourId) -> Option<&Showtime> {
        let upcoming = || self.showtimes.unclosed(tour.round_ids()).filter(|round| !round.is_calling());
        let by_hand = upcoming().find(|round| round.sale().opens_at.is_none());
        let scheduled = upcoming().filter(|round| round.sale().opens_at.is_some());
        let earliest = scheduled.min_by_key(|round| round.sale().opens_at);
        by_hand.into_iter().chain(earliest).min_by_key(|round| round.id)
    }

    /// The round that calls buyers, or else the next, or else the last that no other has superseded.
    pub(in crate::shard) fn current_round(&self, tour: TourId) -> ShowtimeId {
        let live = self.calling_round(tour).or_else(|| self.next_round(tour));
        let may_be_last = |round: &&Showtime| !round.is_superseded() || self.ballot(round.id).is_some();
        let round = live
            .or_else(|| self.listed_rounds(tour).rfind(may_be_last))
            .or_else(|| self.listed_rounds(tour).next_back());
        round.map_or(tour.first_round(), |round| round.id)
    }

    /// Call this before a queue begins to call buyers.
    pub(in crate::shard) fn supersede_calling_round(&mut self, opening: ShowtimeId, events: &mut Events) {
        if let Some(round) = self.tour_of_round(opening).and_then(|tour| self.calling_round(tour)) {
            self.supersede(round.id, events);
        }
    }

    pub(in crate::shard) fn supersede(&mut self, id: ShowtimeId, events: &mut Events) {
        self.cancel_schedule(id, false);
        self.showtime_mut(id).queue.set_state(QueueState::Closed);
        if self.state.rules().stores_round_ends {
            self.showtime_mut(id).round_end.set(Some(RoundEnd::Superseded));
        }
        self.schedule_step(id);
        events.push(id, Event::QueueClosed);
        self.announce_ballot_end(id, events);
    }

    /// Whether reopening this closed queue would take the turn of a later round.
    pub(in crate::shard) fn is_past_round(&self, closed: &Showtime) -> bool {
        let Some(tour) = self.tour_of_round(closed.id) else { return false };
        let is_ahead =
            closed.closing.get().is_some_and(|it| it.was_ahead) && closed.sale().opens_at > Some(self.state.now);
        closed.is_superseded() || !is_ahead && self.calling_round(tour).is_some()
    }

    /// Whether a round is superseded, or has closed and has no turns left while another one calls.
    pub(in crate::shard) fn has_round_ended(&self, round: &Showtime) -> bool {
        let head = &round.queue.head;
        let is_deserted = head.state == QueueState::Closed && head.active == 0 && round.frozen_since().is_none();
        round.is_superseded() || is_deserted && self.is_past_round(round)
    }

    /// Whether a tour has a date on sale, and its current round has not stopped the sale by closing.
    pub(in crate::shard) fn is_tour_selling(&self, tour: TourId) -> bool {
        self.dates_on_sale(tour).next().is_some() && !self.showtimes[&self.current_round(tour)].has_stopped_turns()
    }

    /// Whether a date's waitlist may take entries: it must not overtake the buyers of a later round, or of a ballot.
    pub(in crate::shard) fn has_last_round_opened(&self, date: ShowtimeId) -> bool {
        let Some(tour) = self.tour_of(date) else { return true };
        self.next_round(tour).is_none() && self.calling_round(tour).is_some() && !self.has_live_ballot(tour)
    }
}
