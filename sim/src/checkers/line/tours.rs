//! The queues of a tour are its rounds. They sell the seats of all its dates, and only one of them calls buyers.
//!
//! In the simulator, a round closes only when another opens or it is removed, and only a first round is a ballot.

use super::ballots::Ballot;
use super::{Lines, QueueModel};
use crate::checkers::{accepted_command, applied_changes};
use crate::player::CommandResult;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::{
    Event, EventRecord, QueueState, ShardCommand, ShowtimeChange, ShowtimeId, TicketNumber, TicketState, Timestamp,
    TourChange, UserId,
};

impl QueueModel {
    /// The turns of a closed round go on.
    pub(super) fn has_stopped_turns(&self, id: ShowtimeId) -> bool {
        self.state == QueueState::Closed && !id.is_round()
    }
}

impl Lines {
    /// The showtime itself, or for a round those of `dates` that are in its tour.
    pub(super) fn sales_of(
        queue: ShowtimeId,
        dates: &BTreeSet<ShowtimeId>,
    ) -> impl Iterator<Item = ShowtimeId> + use<> {
        let of_tour: Vec<_> = dates.iter().copied().filter(|date| date.is_same_sale(queue)).collect();
        of_tour.into_iter().chain((!queue.is_round()).then_some(queue))
    }

    /// The round that calls buyers in the tour of a round or a date.
    pub(super) fn calling_round(&self, id: ShowtimeId) -> Option<ShowtimeId> {
        let calls = |line: &QueueModel| matches!(line.state, QueueState::Open | QueueState::Paused);
        self.lines.iter().find(|(other, line)| other.is_same_sale(id) && calls(line)).map(|(round, _)| *round)
    }

    /// The round in which a user is shopping with this ticket. Without one, it is the showtime itself.
    pub(super) fn queue_of_turn(&self, showtime: ShowtimeId, user: UserId, number: Option<TicketNumber>) -> ShowtimeId {
        let has_turn = |line: &QueueModel| {
            let ticket = number.and_then(|number| line.tickets.get((number.0 as usize).checked_sub(1)?));
            ticket.is_some_and(|ticket| ticket.user == user && ticket.state == TicketState::Shopping)
        };
        let rounds = self.lines.iter().filter(|(id, line)| id.is_same_sale(showtime) && has_turn(line));
        rounds.min_by_key(|(_, line)| line.state == QueueState::Closed).map_or(showtime, |(id, _)| *id)
    }

    /// Records when a winner's invitation was first reported as sent.
    pub(super) fn note_invitation(&mut self, now: Timestamp, reported: &CommandResult) {
        if let Some(ShardCommand::ChangeTour(request)) = accepted_command(reported)
            && let TourChange::NoteInvitation(ticket, _) = request.change
            && let Some(ballot) = self.lines.get_mut(&ticket.queue.showtime()).and_then(|line| line.ballot.as_mut())
        {
            ballot.sent_at.entry(ticket.number).or_insert(now);
        }
    }

    /// Follows new rounds, and the dates that go on and off sale.
    pub(super) fn track_tour(
        &mut self,
        id: ShowtimeId,
        record: &EventRecord,
        reported: Option<&CommandResult>,
    ) -> Result<(), String> {
        let Some(tour) = id.tour() else { return Ok(()) };
        let joins = |reported| applied_changes(reported).contains(&(id, &ShowtimeChange::JoinTour));
        match (&record.event, id.is_round()) {
            (Event::ShowtimeCreated { .. }, true) => {
                let Some(ShardCommand::ChangeTour(request)) = reported.and_then(accepted_command) else {
                    return Err(format!("no command created the round {id}"));
                };
                let index = (id.0 - tour.first_round().0) as usize;
                let round = match &request.change {
                    TourChange::Create(_, _, rounds) => rounds.get(index),
                    TourChange::CreateCapped(_, _, rounds) => rounds.get(index).map(|capped| &capped.round),
                    TourChange::AddRound(round) => Some(round),
                    TourChange::AddCappedRound(capped) => Some(&capped.round),
                    _ => None,
                };
                let round = round.ok_or_else(|| format!("the command does not describe the round {id}"))?;
                let mut line = QueueModel::new(round.sale.clone(), record.at);
                if let Some(turn) = round.ballot_turn {
                    let limit = self.tours.get(&tour).ok_or("the tour is unknown")?.limit;
                    line.ballot = Some(Ballot { turn, limit, sent_at: BTreeMap::new() });
                }
                self.lines.insert(id, line);
            }
            (Event::QueueOpened, true) => {
                if let Some(other) = self.calling_round(id) {
                    return Err(format!("{id} opened while {other} was calling buyers"));
                }
            }
            (Event::ShowtimeCreated { .. }, false) => _ = self.dates.insert(id),
            (Event::SaleUpdated, false) if reported.is_some_and(joins) => _ = self.dates_on_sale.insert(id),
            (Event::QueueClosed | Event::ShowtimeCanceled { .. }, false) => _ = self.dates_on_sale.remove(&id),
            (Event::QueueJoined { .. } | Event::QueueAdmitted { .. }, false) => {
                return Err(format!("the date {id} has a queue of its own"));
            }
            _ => {}
        }
        Ok(())
    }
}
