//! What a ballot tells its entrants, who have closed the page, the list of them, and the withdrawal of a closed account.
//!
//! An event covers a range of entries, so no step reads them. The relay decides for each entry whether the news concerns it.

use crate::group_state::Events;
use crate::incremental::{QueryBudget, cost};
use crate::protocol::validation::{check_capacity, check_user_text};
use crate::shard::Shard;
use crate::{
    BallotEntrant, BallotNews, ENTRANTS_PER_ANSWER_MAX, EntrantMessage, Event, HolderMessage, LeaveQueue,
    MESSAGE_LEN_MAX, MESSAGES_MAX, Outcome, QueryStep, QueueId, QueueState, Refusal, SUBJECT_LEN_MAX, ShardAnswer,
    ShowtimeId, TicketNumber, TourId, UserId,
};

impl Shard {
    /// The first and the last number of each batch of entries. A queue that is no ballot has none.
    fn entry_batches(&self, id: ShowtimeId) -> impl Iterator<Item = [TicketNumber; 2]> {
        let entries = if self.ballot(id).is_some() { self.showtimes[&id].queue.head.joined } else { 0 };
        let len = self.state.bounds.ended_per_step;
        (1..=entries).step_by(len).map(move |from| [from, entries.min(from + len as u64 - 1)].map(TicketNumber))
    }

    /// Tells the entrants of a ballot that has closed.
    pub(super) fn announce_ballot_end(&self, id: ShowtimeId, events: &mut Events) {
        for [from, to] in self.entry_batches(id) {
            events.push(id, Event::BallotEnded { from, to });
        }
    }

    /// Tells all entrants, if the queue is a ballot.
    pub(in crate::shard) fn inform_entrants(&self, id: ShowtimeId, news: BallotNews, events: &mut Events) {
        if self.state.rules().informs_entrants {
            for [from, to] in self.entry_batches(id) {
                events.push(id, Event::EntrantsInformed { from, to, news });
            }
        }
    }

    pub(in crate::shard) fn confirm_entry(&self, id: ShowtimeId, entry: TicketNumber, events: &mut Events) {
        if self.ballot(id).is_some() && self.state.rules().informs_entrants {
            events.push(id, Event::EntrantsInformed { from: entry, to: entry, news: BallotNews::Entered });
        }
    }

    /// Tells the ballots that could still sell a cancelled date. One that has ended can while it has live turns.
    pub(in crate::shard) fn announce_cancelled_date(&self, date: ShowtimeId, events: &mut Events) {
        let Some(tour) = self.tour_of_date(date) else { return };
        if self.is_replaced(date) {
            return;
        }
        for round in self.showtimes.range(tour.round_ids()) {
            if round.queue.head.state != QueueState::Closed || round.queue.head.active > 0 {
                self.inform_entrants(round.id, BallotNews::DateCancelled(date), events);
            }
        }
    }

    pub(super) fn write_to_entrants(
        &mut self,
        tour: TourId,
        queue: QueueId,
        message: &EntrantMessage,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        let id = queue.showtime();
        check_user_text(self.state.rules(), "subject", &message.subject, 1, SUBJECT_LEN_MAX)?;
        check_user_text(self.state.rules(), "text", &message.text, 1, MESSAGE_LEN_MAX)?;
        if id.tour() != Some(tour) || self.ballot(id).is_none() {
            return Err(Refusal::NoSuchShowtime);
        }
        let index = self.notifications.messages_of(id).count();
        check_capacity("messages to entrants", index, MESSAGES_MAX)?;

        let stored = HolderMessage { at: self.state.now, subject: message.subject.clone(), text: message.text.clone() };
        self.notifications.messages.insert([id.0, index as u64], stored);
        self.inform_entrants(id, BallotNews::Message(index as u32, message.group), events);
        Ok(Outcome::Done)
    }

    pub(in crate::shard) fn ballot_entrants(&self, round: QueueId, after: TicketNumber, limit: u32) -> QueryStep<Self> {
        if self.ballot(round.showtime()).is_none() {
            return QueryStep::Answer(ShardAnswer::BallotEntrants(None));
        }
        let numbers = after.0.saturating_add(1)..=self.queue(round).queue.head.joined;
        let page = numbers.map(TicketNumber).take(limit.min(ENTRANTS_PER_ANSWER_MAX) as usize);
        let describe = move |shard: &Self, number, budget: &mut QueryBudget| {
            budget.spend(cost::DRAW_POSITION + cost::COPY);
            shard.ballot_entrant(round, number)
        };
        self.collect_in_steps(page, describe, Vec::new(), |entrants| ShardAnswer::BallotEntrants(Some(entrants)))
    }

    fn ballot_entrant(&self, id: QueueId, number: TicketNumber) -> Option<BallotEntrant> {
        let round = self.showtimes.get(&id.showtime())?;
        let owner = round.queue.owner(number)?;
        let place = round.queue.public_position(number, round.sale().method);
        // Until the draw, a ticket has its number as its position.
        let standing = round.queue.standing_at(number, || place.unwrap_or(number.0));
        Some(BallotEntrant {
            number,
            account: self.identity.canonical_id(owner),
            state: self.ticket_state(round, standing),
            place,
            is_excluded: self.is_barred(id.tour()?, owner),
        })
    }

    pub(in crate::shard) fn withdraw_entries(&mut self, account: UserId, events: &mut Events) -> Outcome {
        self.erase_all_signals(account);
        let users: Vec<_> = self.identity.with_merged_guests(account).collect();
        for id in self.tours.ballots.keys().copied().collect::<Vec<_>>() {
            // Every entrant has passed the gate, so this spares the other ballots their decompression.
            if !users.iter().any(|&user| self.has_gate_record(id.own_queue(), user)) {
                continue;
            }
            for &user in &users {
                if let Some(ticket) = self.showtimes[&id].queue.ticket_of(user) {
                    // This is refused only if the entry is over already.
                    let _ = self.leave_queue(&LeaveQueue { showtime: id, user, ticket }, events);
                }
            }
            // The address's claim stays, so the gate refuses it for as long as the account is barred.
            self.disqualify(id.own_queue(), account);
        }
        Outcome::Done
    }
}
