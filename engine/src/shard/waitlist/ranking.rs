//! Ranks the entries of a tour's date by their owners' unused places in the last round.
//!
//! Offers take precedence over the queue, so an order by arrival would give returned seats to the fastest script.
//! A position takes up to 47 µs to compute, so an entry stores its place. When a new last round begins to call, all entries
//! get their places in it. That takes steps, and no offer is made until they have finished.
//!
//! A purchase uses a place up, also for the entries that have it already. An offer uses it up only for later entries, so
//! that a buyer who declines cannot return to the front, but keeps their rank on the other dates.

use crate::shard::Shard;
use crate::shard::attributes::WaitlistRanking;
use crate::shard::queue::TicketStanding;
use crate::shard::showtime::Showtime;
use crate::shard::waitlist_index::Priority;
use crate::{OfferId, QueueId, ShowtimeId, TicketId, TicketNumber, TourId, UserId, WaitlistRank};

impl Shard {
    pub(in crate::shard) fn priority_of(&self, counter: u64) -> Priority {
        self.waitlist_records.priorities.get(counter).copied().unwrap_or_default()
    }

    /// Changes the priority of an entry, which must exist.
    pub(super) fn set_priority(&mut self, counter: u64, priority: Priority) {
        if priority == self.priority_of(counter) {
            return;
        }
        self.waitlist_records.store_priority(counter, priority);
        let entry = self.entries.get(counter).expect("the caller found the entry").clone();
        let showtime = self.showtime_mut(entry.showtime);
        showtime.waitlist.remove(entry.user);
        showtime.waitlist.add(counter, &entry, priority, showtime.taken_by(entry.user));
    }

    /// The round after which no other opens. It may still be to come.
    pub(super) fn last_round(&self, tour: TourId) -> Option<&Showtime> {
        let upcoming = || self.showtimes.unclosed(tour.round_ids()).filter(|round| !round.is_calling());
        match upcoming().last() {
            None => self.calling_round(tour),
            Some(by_hand) if by_hand.sale().opens_at.is_none() => Some(by_hand),
            Some(_) => upcoming().max_by_key(|round| round.sale().opens_at),
        }
    }

    /// The last round of a date's tour, if it calls buyers.
    pub(super) fn round_to_rank_by(&self, id: ShowtimeId) -> Option<QueueId> {
        if !self.state.rules().ranks_waitlists {
            return None;
        }
        let round = self.last_round(self.tour_of(id)?)?;
        round.is_calling().then(|| round.id.own_queue())
    }

    pub(super) fn ranking_of(&self, id: ShowtimeId) -> Option<WaitlistRanking> {
        self.attributes.get(&id)?.waitlist_ranking
    }

    /// The latest ticket of each of a buyer's ids.
    fn tickets_of(&self, round: QueueId, user: UserId) -> impl Iterator<Item = TicketNumber> {
        self.identity.linked_ids(user).filter_map(move |user| self.queue(round).queue.ticket_of(user))
    }

    /// Whether a buyer has joined a queue, and has not left it.
    pub(super) fn has_place_in(&self, queue: QueueId, user: UserId) -> bool {
        self.tickets_of(queue, user).any(|number| self.queue(queue).queue.standing(number) != TicketStanding::Left)
    }

    fn unused_place(&self, id: QueueId, user: UserId) -> Option<u64> {
        let round = self.queue(id);
        let is_unused = |&number: &TicketNumber| {
            !self.waitlist_records.used_places.contains_key(&[id.row_key(), number.0])
                && !round.queue.has_bought_or_left(number)
        };
        let unused = self.tickets_of(id, user).filter(is_unused);
        unused.filter_map(|number| round.queue.public_position(number, round.sale().method)).min()
    }

    /// The place of a buyer who joins a waitlist now.
    pub(super) fn place_for_entry(&self, id: ShowtimeId, user: UserId) -> Option<u64> {
        self.unused_place(self.round_to_rank_by(id)?, user)
    }

    /// The round by which some entries of a date are still to be ranked, and the first of their buyers.
    pub(super) fn pending_ranking(&self, id: ShowtimeId, last_round: Option<QueueId>) -> Option<(QueueId, UserId)> {
        let stored = self.ranking_of(id);
        match last_round {
            Some(round) if stored.is_none_or(|it| it.round != round) => Some((round, UserId(0))),
            _ => stored.and_then(|it| Some((it.round, it.next?))),
        }
    }

    /// Gives the next entries their places, if the last round has changed. Returns whether all entries have theirs.
    pub(super) fn rank_entries(&mut self, id: ShowtimeId) -> bool {
        let Some((round, from)) = self.pending_ranking(id, self.round_to_rank_by(id)) else { return true };
        let mut rest = self.showtimes[&id].waitlist.by_user.range(from..).map(|(&user, it)| (user, it.rank.counter));
        let batch: Vec<_> = rest.by_ref().take(self.offers_left).collect();
        let next = rest.next().map(|(user, _)| user);
        self.offers_left -= batch.len();
        for (user, counter) in batch {
            self.set_priority(counter, Priority { place: self.unused_place(round, user), ..self.priority_of(counter) });
        }
        self.attributes.get_or_default(id).waitlist_ranking = Some(WaitlistRanking { round, next });
        next.is_none()
    }

    /// Starts to rank the entries that exist when the group reaches the rule's level.
    pub(in crate::shard) fn start_ranking_waitlists(&mut self) {
        for tour in Vec::from_iter(self.tours.all.keys().copied()) {
            self.review_waitlists_of(tour);
        }
    }

    /// Records that an entry's place has had its offer.
    pub(super) fn use_place_for_offer(&mut self, counter: u64) {
        let entry = self.entries.get(counter).expect("the caller found the entry");
        let Some(WaitlistRanking { round, .. }) = self.ranking_of(entry.showtime) else { return };
        if self.priority_of(counter).place.is_some() {
            for number in Vec::from_iter(self.tickets_of(round, entry.user)) {
                self.waitlist_records.used_places.insert([round.row_key(), number.0], self.state.now);
            }
        }
    }

    /// Records a purchase that was made in a turn.
    pub(in crate::shard) fn use_place(&mut self, ticket: TicketId, user: UserId) {
        let round = ticket.queue;
        if self.state.rules().ranks_waitlists
            && self.tour_of_round(round.showtime()).is_some()
            && !round.showtime().is_rehearsal()
        {
            self.waitlist_records.used_places.insert([round.row_key(), ticket.number.0], self.state.now);
            self.revoke_places(round, user);
        }
    }

    /// Moves a buyer's entries behind all that have a place, if they are ranked by this round.
    pub(super) fn revoke_places(&mut self, round: QueueId, user: UserId) {
        let Some(tour) = round.tour() else { return };
        let dates = self.showtimes.unclosed(tour.date_ids()).filter(|date| date.waitlist.len() > 0);
        let ranked = dates.filter(|date| self.ranking_of(date.id).is_some_and(|it| it.round == round));
        let counters =
            ranked.flat_map(|date| self.identity.linked_ids(user).filter_map(|it| date.waitlist.entry_of(it)));
        for counter in Vec::from_iter(counters) {
            self.set_priority(counter, Priority { place: None, ..self.priority_of(counter) });
        }
    }

    pub(in crate::shard) fn waitlist_rank(&self, id: OfferId) -> Option<WaitlistRank> {
        let view = self.waitlist_view(id)?;
        let Priority { is_wheelchair, place, skipped_for } = self.priority_of(id.counter());
        let has_later_round = self.tour_of(view.showtime).is_some_and(|tour| self.next_round(tour).is_some());
        let awaits_draw = is_wheelchair && has_later_round && view.hold.is_none();
        Some(WaitlistRank {
            is_wheelchair,
            place: view.ahead.and(place),
            awaits_draw,
            is_skipped: skipped_for.is_some(),
        })
    }
}
