//! The order of a tour's rounds. One round calls buyers, and the opening of another supersedes it.
//!
//! A superseded round is closed for good. Unlike a queue that staff have closed, it freezes no deadlines: buyers who were
//! called can still claim their turn, and buy. A ballot always closes in this way, because its winners were promised a deadline.

use crate::group_state::Events;
use crate::shard::Shard;
use crate::shard::showtime::Showtime;
use crate::{Event, QueueState, ShowtimeId, TourId};

impl Showtime {
    pub(in crate::shard) fn is_calling(&self) -> bool {
        matches!(self.queue.head.state, QueueState::Open | QueueState::Paused)
    }

    /// Every other way of closing a round leaves a record of the closing.
    pub(in crate::shard) fn is_superseded(&self) -> bool {
        self.queue.head.state == QueueState::Closed && self.id.is_round() && self.closing.get().is_none()
    }

    /// Whether the queue is closed even to buyers who were called.
    pub(in crate::shard) fn has_stopped_turns(&self) -> bool {
        self.queue.head.state == QueueState::Closed && !self.is_superseded()
    }
}

impl Shard {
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
        let round = live.or_else(|| self.showtimes.range(tour.round_ids()).rfind(may_be_last));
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

    /// Whether a date's waitlist may take entries: it must not overtake the buyers of a later round, or of a ballot.
    pub(in crate::shard) fn has_last_round_opened(&self, date: ShowtimeId) -> bool {
        let Some(tour) = self.tour_of(date) else { return true };
        self.next_round(tour).is_none() && self.calling_round(tour).is_some() && !self.has_live_ballot(tour)
    }
}
