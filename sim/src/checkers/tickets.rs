//! Queue invariants as buyers see them. A ticket belongs to one user, and its number and position are unique and never
//! change. The queue never moves back: a later view shows at least as many called tickets. A user who rejoins gets the
//! same ticket or a newer one, and is never again admitted with an older one.
//!
//! One gateway may lag behind another. Views from the same gateway process must therefore be monotonic, while other
//! views are compared by the last event that they include.

use super::{Checker, Observation, accepted_command};
use crate::visits::{Event, HttpAction, LineSeen, Said, TicketSeen, Visit};
use std::collections::BTreeMap;
use std::ops::Range;
use std::time::Duration;
use vestibule_client::TicketState;
use vestibule_engine::{Event as Fact, Sequence, ShardCommand, ShowtimeId, TicketId, UserId};

/// How long a replica that has lost its leader may still serve reads.
const STALENESS_MAX: Duration = Duration::from_secs(5);

/// An HTTP client, a gateway with its start count, and a showtime.
type ViewerKey = (String, (usize, u64), ShowtimeId);

/// The period from an undone opening to the next opening. The queue has no entrants then, and shows no positions, even
/// to buyers who remain called or admitted.
struct Undone {
    /// The showtime's events during the period.
    events: Range<Sequence>,
    reopened_at: Option<Duration>,
}

/// Checks that the tickets and queue views that buyers see are consistent and never move back.
#[derive(Default)]
pub struct Tickets {
    owners: BTreeMap<TicketId, UserId>,
    /// The last ticket that each user got.
    last_tickets: BTreeMap<(ShowtimeId, UserId), TicketId>,
    places: BTreeMap<TicketId, u64>,
    taken: BTreeMap<(ShowtimeId, u64), TicketId>,
    /// The observed views of each queue, by sequence number.
    lines: BTreeMap<ShowtimeId, BTreeMap<u64, LineSeen>>,
    last: BTreeMap<ViewerKey, u64>,
    undone: BTreeMap<ShowtimeId, Vec<Undone>>,
}

impl Tickets {
    fn track_openings(&mut self, observation: &Observation) {
        for played in &observation.played {
            for record in played.due.iter().filter(|record| record.event == Fact::QueueOpened) {
                self.reopen(record.showtime, record.sequence, observation.at);
            }
            for reported in &played.commands {
                if let Some(ShardCommand::AwaitOpening(request)) = accepted_command(reported)
                    && let Some(first) = reported.events.first()
                {
                    let undone = Undone { events: first.sequence..Sequence::MAX, reopened_at: None };
                    self.undone.entry(request.showtime).or_default().push(undone);
                }
                for record in reported.events.iter().filter(|record| record.event == Fact::QueueOpened) {
                    self.reopen(record.showtime, record.sequence, observation.at);
                }
            }
        }
    }

    fn reopen(&mut self, showtime: Option<ShowtimeId>, sequence: Sequence, at: Duration) {
        let periods = showtime.and_then(|showtime| self.undone.get_mut(&showtime)).into_iter().flatten();
        for undone in periods.filter(|undone| undone.reopened_at.is_none()) {
            undone.events.end = sequence;
            undone.reopened_at = Some(at);
        }
    }

    /// A ticket has no sequence number, so its age is bounded by the time of the request.
    fn may_show_undone(&self, showtime: ShowtimeId, asked_at: Duration) -> bool {
        let last = self.undone.get(&showtime).and_then(|periods| periods.last());
        last.is_some_and(|undone| undone.reopened_at.is_none_or(|at| asked_at <= at + STALENESS_MAX))
    }

    fn ticket(&mut self, seen: &TicketSeen, user: UserId, asked_at: Duration) -> Result<(), String> {
        let id = seen.ticket;
        if seen.number != id.number.0 || seen.number == 0 {
            return Err(format!("{id} has the wrong ticket number {}", seen.number));
        }
        let owner = *self.owners.entry(id).or_insert(user);
        if owner != user {
            return Err(format!("{id} belongs to {user}, but previously belonged to {owner}"));
        }
        let Some(place) = seen.place else {
            let has_turn = matches!(seen.state, TicketState::Called | TicketState::Shopping | TicketState::Done);
            return if has_turn && !self.may_show_undone(id.queue.showtime(), asked_at) {
                Err(format!("{id} is {:?} without a queue position", seen.state))
            } else {
                Ok(())
            };
        };
        let known = *self.places.entry(id).or_insert(place);
        if known != place {
            return Err(format!("the position of {id} changed from {known} to {place}"));
        }
        let other = *self.taken.entry((id.queue.showtime(), place)).or_insert(id);
        if other != id {
            return Err(format!("{id} and {other} are both at position {place}"));
        }
        Ok(())
    }

    /// Records that a user received this ticket or was admitted with it.
    fn use_ticket(&mut self, id: TicketId, user: UserId) -> Result<(), String> {
        let last = self.last_tickets.entry((id.queue.showtime(), user)).or_insert(id);
        if id.number < last.number {
            return Err(format!("{user} used {id} after receiving the newer ticket {last}"));
        }
        *last = id;
        Ok(())
    }

    fn check_queue_view(
        &mut self,
        visit: &Visit,
        through: Option<(usize, u64)>,
        seen: &LineSeen,
    ) -> Result<(), String> {
        let observations = self.lines.entry(seen.showtime).or_default();
        // A draw that waits for public randomness may fix its entrants without an event. A queue whose opening was
        // undone has no entrants.
        let periods = self.undone.get(&seen.showtime).map_or(&[][..], Vec::as_slice);
        let is_undone = |view: &LineSeen| periods.iter().any(|undone| undone.events.contains(&view.sequence));
        let is_before = |one: &LineSeen, other: &LineSeen| {
            one.cursor <= other.cursor
                && one.joined <= other.joined
                && (one.entrants <= other.entrants
                    || one.sequence == other.sequence
                    || is_undone(other) && other.entrants == 0)
        };
        let before = observations.range(..=seen.sequence).next_back().map(|(_, observation)| observation);
        let after = observations.range(seen.sequence..).next().map(|(_, observation)| observation);
        if let Some(before) = before.filter(|before| !is_before(before, seen)) {
            return Err(format!("the queue regressed from {before:?} to {seen:?}"));
        }
        if let Some(after) = after.filter(|after| !is_before(seen, after)) {
            return Err(format!("the queue regressed from {seen:?} to {after:?}"));
        }
        if seen.cursor > seen.joined || seen.entrants > seen.joined {
            return Err(format!("the cursor or entrant count exceeds the number of buyers who joined: {seen:?}"));
        }
        observations.insert(seen.sequence, seen.clone());
        if let Some(through) = through {
            let last = self.last.entry((visit.by.clone(), through, seen.showtime)).or_default();
            if seen.sequence < *last {
                return Err(format!(
                    "the queue view of gateway {} regressed from event {last} to {}",
                    through.0, seen.sequence
                ));
            }
            *last = seen.sequence;
        }
        Ok(())
    }
}

impl Checker for Tickets {
    fn name(&self) -> &'static str {
        "tickets"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        self.track_openings(observation);
        for event in &observation.visits {
            let Event::Ended { visit, said, through, .. } = event else { continue };
            let checked = match (&visit.action, said, visit.user) {
                (HttpAction::SeeTicket(asked), Said::Ticket(seen), _) if *asked != seen.ticket => {
                    Err(format!("the request for {asked} returned a different ticket, {}", seen.ticket))
                }
                (HttpAction::Join(_), Said::Ticket(seen), Some(user)) => {
                    self.ticket(seen, user, visit.at).and_then(|()| self.use_ticket(seen.ticket, user))
                }
                (HttpAction::SeeTicket(_), Said::Ticket(seen), Some(user)) => self.ticket(seen, user, visit.at),
                (HttpAction::Claim(ticket), Said::Admitted(_), Some(user)) => self.use_ticket(*ticket, user),
                (HttpAction::SeeLine(showtime), Said::Line(seen), _) if *showtime == seen.showtime => {
                    self.check_queue_view(visit, *through, seen)
                }
                (HttpAction::SeeLine(showtime), Said::Line(seen), _) => {
                    Err(format!("the queue request for {showtime} returned another showtime: {seen:?}"))
                }
                _ => Ok(()),
            };
            checked.map_err(|what| format!("visit @{}: {what}", visit.number))?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::{Stage, blank_visit, joined, visit_of, visited};
    use super::*;
    use vestibule_engine::{AwaitOpening, GroupId, OpenQueue, Sale, TicketNumber, Timestamp};

    const SHOWTIME: ShowtimeId = ShowtimeId::new(GroupId(1), 1);

    fn seen(user: u128, number: u64, place: Option<u64>) -> (Option<UserId>, HttpAction, Said) {
        let ticket = TicketId { queue: SHOWTIME.own_queue(), number: TicketNumber(number) };
        let said = Said::Ticket(TicketSeen { ticket, number, state: TicketState::Waiting, place });
        (Some(UserId(user)), HttpAction::SeeTicket(ticket), said)
    }

    #[test]
    fn a_ticket_that_changes_is_noticed() {
        let check = |visits: &[_]| Tickets::default().observe(&visited(visits));
        check(&[seen(1, 1, None), seen(1, 1, Some(4)), seen(1, 1, None), seen(2, 2, Some(1))])
            .expect("the tickets are valid");
        check(&[seen(1, 1, Some(4)), seen(1, 1, Some(3))]).expect_err("a position must not change");
        check(&[seen(1, 1, None), seen(2, 1, None)]).expect_err("a ticket must have one owner");
        check(&[seen(1, 1, Some(4)), seen(2, 2, Some(4))]).expect_err("a position must be unique");
        let (user, action, said) = seen(1, 1, None);
        let Said::Ticket(mut other) = said else { unreachable!("it is a ticket") };
        other.number = 2;
        check(&[(user, action.clone(), Said::Ticket(other.clone()))]).expect_err("the ticket number must match");
        other.number = 1;
        other.state = TicketState::Called;
        check(&[(user, action, Said::Ticket(other))]).expect_err("a called ticket needs a position");
    }

    /// A checker that saw an opening, its undoing and, optionally, the next opening. Also returns the last event.
    fn after_undo(is_reopened: bool) -> (Tickets, Sequence) {
        let mut stage = Stage::new(Sale::default());
        let mut observations =
            vec![stage.open(), stage.run(ShardCommand::AwaitOpening(AwaitOpening { showtime: SHOWTIME }))];
        observations.extend(is_reopened.then(|| stage.run(ShardCommand::OpenQueue(OpenQueue { showtime: SHOWTIME }))));
        let mut checker = Tickets::default();
        let observation = joined(observations);
        checker.observe(&observation).expect("the log alone breaks no rule");
        let last = observation.played.iter().flat_map(|played| played.events()).last();
        (checker, last.expect("an opening emits an event").sequence)
    }

    #[test]
    fn called_ticket_may_lack_a_position_only_until_the_next_opening() {
        let ticket = TicketId { queue: SHOWTIME.own_queue(), number: TicketNumber(1) };
        let called = TicketSeen { ticket, number: 1, state: TicketState::Called, place: None };
        let check = |is_reopened, secs| after_undo(is_reopened).0.ticket(&called, UserId(1), Duration::from_secs(secs));
        check(false, 60).expect("the opening is still undone");
        check(true, 5).expect("a lagging replica may not have the next opening yet");
        check(true, 6).expect_err("a position must return with the next opening");
    }

    #[test]
    fn entrants_may_fall_to_zero_only_until_the_next_opening() {
        let check = |is_reopened| {
            let (mut checker, last) = after_undo(is_reopened);
            [(1, 5), (last, 0)].into_iter().try_for_each(|(sequence, entrants)| {
                let view = LineSeen { showtime: SHOWTIME, sequence, cursor: 0, joined: 9, entrants };
                checker.check_queue_view(&blank_visit(), None, &view)
            })
        };
        check(false).expect("an undone opening has no entrants");
        check(true).expect_err("a reopened queue must have its entrants");
    }

    #[test]
    fn detects_use_of_superseded_ticket() {
        let check = |visits: &[_]| Tickets::default().observe(&visited(visits));
        let join = |number| {
            let (user, _, said) = seen(1, number, None);
            (user, HttpAction::Join(SHOWTIME), said)
        };
        let claim = |number| {
            let ticket = TicketId { queue: SHOWTIME.own_queue(), number: TicketNumber(number) };
            (Some(UserId(1)), HttpAction::Claim(ticket), Said::Admitted(Timestamp(9)))
        };
        check(&[join(1), join(1), claim(1), join(3), seen(1, 1, None), claim(3)]).expect("rejoining is allowed");
        check(&[join(3), join(1)]).expect_err("an older ticket must not return");
        check(&[join(1), join(3), claim(1)]).expect_err("an older ticket must not be admitted");
    }

    #[test]
    fn detects_queue_moving_back() {
        let check = |observations: &[(u64, u64, u64)]| {
            let mut observation = Observation::default();
            for (number, &(life, sequence, cursor)) in observations.iter().enumerate() {
                let line = LineSeen { showtime: SHOWTIME, sequence, cursor, joined: 9, entrants: 0 };
                let through = Some((1, life));
                let action = HttpAction::SeeLine(SHOWTIME);
                observation
                    .visits
                    .extend(visit_of(Visit { number, through, action, ..blank_visit() }, Said::Line(line)));
            }
            Tickets::default().observe(&observation)
        };
        check(&[(1, 10, 2), (1, 10, 2), (1, 12, 3), (2, 11, 2)]).expect("monotonic views are valid");
        check(&[(1, 10, 2), (1, 9, 2)]).expect_err("one gateway's views must be monotonic");
        check(&[(1, 10, 2), (2, 11, 1)]).expect_err("the cursor must not move back");
        check(&[(1, 10, 2), (2, 9, 3)]).expect_err("the cursor must not move back");
        check(&[(1, 10, 2), (2, 10, 3)]).expect_err("one moment must have one cursor");
        check(&[(1, 10, 10)]).expect_err("the cursor must not pass the last ticket");
    }
}
