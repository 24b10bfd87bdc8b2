//! `JoinRound`, which stores the signals of a new place, and their expiry and erasure.

use super::PAGE_LEN;
use crate::group_state::Events;
use crate::shard::Shard;
use crate::shard::deadlines::Due;
use crate::{JoinRound, Outcome, Refusal, SIGNAL_RETENTION, ShowtimeId, Signals, TicketId, Timestamp, TourId, UserId};
use std::ops::RangeInclusive;

/// The key of the page that has a ticket's signals, and their index in it. The ticket must exist.
fn locate(ticket: TicketId) -> ([u64; 2], usize) {
    let index = ticket.number.0 - 1;
    ([ticket.queue.row_key(), index / PAGE_LEN], (index % PAGE_LEN) as usize)
}

impl Shard {
    pub(in crate::shard) fn join_round(&mut self, args: &JoinRound, events: &mut Events) -> Result<Outcome, Refusal> {
        let outcome = self.dispatch(&args.without_signals(), events)?;

        if let Outcome::Queued { ticket, joined: true } = &outcome
            && ticket.queue.tour().is_some_and(|tour| self.review.tours.contains_key(&tour))
            && args.signals != Signals::default()
        {
            self.store_signals(TicketId { queue: ticket.queue, number: ticket.number }, args.signals);
        }
        Ok(outcome)
    }

    /// Stores the signals of a round's newest ticket.
    fn store_signals(&mut self, ticket: TicketId, signals: Signals) {
        let (key, slot) = locate(ticket);
        let page = self.review.signals.get_or_default(key);
        // Doubling from any other length would leave a full page with spare room.
        page.reserve_exact((slot + 1).next_power_of_two().saturating_sub(page.len()));
        page.resize(slot, Signals::default());
        page.push(signals);

        let round = ticket.queue.showtime();
        if !self.review.expiries.contains_key(&round) {
            let opens_at = self.showtimes[&round].sale().opens_at.unwrap_or_default();
            self.set_signal_expiry(round, Some(self.state.now.max(opens_at) + SIGNAL_RETENTION));
        }
    }

    /// The signals of a ticket, which must exist. They are all zeros if it has none.
    pub(in crate::shard) fn signals_of(&self, ticket: TicketId) -> Signals {
        let (key, slot) = locate(ticket);
        self.review.signals.get(&key).and_then(|page| page.get(slot)).copied().unwrap_or_default()
    }

    fn set_signal_expiry(&mut self, round: ShowtimeId, at: Option<Timestamp>) {
        self.deadlines.replace(self.review.expiries.get(&round).copied(), at, Due::SignalExpiry(round));
        self.review.expiries.set(round, at);
    }

    /// Counts the retention of a round's signals from now, because the round opens.
    pub(in crate::shard) fn restart_signal_retention(&mut self, round: ShowtimeId) {
        if self.review.expiries.contains_key(&round) {
            self.set_signal_expiry(round, Some(self.state.now + SIGNAL_RETENTION));
        }
    }

    /// Deletes a round's signals. The caller has already removed the deadline.
    pub(in crate::shard) fn expire_signals(&mut self, round: ShowtimeId) {
        self.review.expiries.remove(round);
        for key in Vec::from_iter(self.review.signals.with_prefix(&[round.0]).map(|(&key, _)| key)) {
            self.review.signals.remove(key);
        }
    }

    /// Deletes a round's signals before they expire. Any other showtime has none.
    pub(in crate::shard) fn forget_signals(&mut self, round: ShowtimeId) {
        self.set_signal_expiry(round, None);
        self.expire_signals(round);
    }

    /// Blanks the signals of a person's places in one tour.
    pub(in crate::shard) fn erase_signals_in_tour(&mut self, tour: TourId, user: UserId) {
        self.erase_signals_in(tour.round_ids(), user);
    }

    /// Blanks the signals of a person's places in all tours.
    pub(in crate::shard) fn erase_all_signals(&mut self, user: UserId) {
        self.erase_signals_in(ShowtimeId(0)..=ShowtimeId(u64::MAX), user);
    }

    fn erase_signals_in(&mut self, rounds: RangeInclusive<ShowtimeId>, user: UserId) {
        let rounds = self.review.expiries.range(rounds).map(|(&round, _)| round);
        // This spares the rounds of other tours their decompression.
        let joined =
            rounds.filter(|&round| self.identity.linked_ids(user).any(|id| self.showtimes.may_know(round, id)));
        let places = joined.flat_map(|round| self.places_in_round(round.own_queue(), user));
        for ticket in Vec::from_iter(places) {
            let (key, slot) = locate(ticket);
            if let Some(signals) = self.review.signals.get_mut(key).and_then(|page| page.get_mut(slot)) {
                *signals = Signals::default();
            }
        }
    }

    pub(in crate::shard) fn signal_deadlines(&self) -> impl Iterator<Item = (Timestamp, Due)> {
        self.review.expiries.iter().map(|(&round, &at)| (at, Due::SignalExpiry(round)))
    }

    /// Verifies that only the tickets of rounds have signals, and that all signals expire.
    pub(super) fn audit_signals(&self) -> Result<(), String> {
        for (&[round, number], page) in self.review.signals.iter() {
            let round = ShowtimeId(round);
            let len = page.len() as u64;
            let last_ticket = number.saturating_mul(PAGE_LEN).saturating_add(len);
            if !(1..=PAGE_LEN).contains(&len)
                || self.find_round(round).is_none_or(|it| it.queue.head.joined < last_ticket)
            {
                return Err(format!("page {number} of the signals of {round} does not fit its tickets"));
            }
            if !self.review.expiries.contains_key(&round) {
                return Err(format!("the signals of {round} never expire"));
            }
        }
        match self.review.expiries.keys().find(|round| self.review.signals.with_prefix(&[round.0]).next().is_none()) {
            Some(round) => Err(format!("{round} has an expiry and no signals")),
            None => Ok(()),
        }
    }
}
