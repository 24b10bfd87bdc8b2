//! A gateway's seat views, both full and incremental, match the log at the sequence number that they report. Nothing is
//! omitted, repeated or invented. A client that sends its last seen sequence number never gets an older state.

use super::{Checker, Observation};
use crate::visits::{Event, HttpAction, Said, SeatsSeen};
use std::collections::BTreeMap;
use vestibule_client::SeatState;
use vestibule_engine::{Event as Fact, GroupId, SeatId, Sequence, ShowtimeId};

/// Checks that a gateway's seat views match the log at the sequence number that they report.
#[derive(Default)]
pub struct Views {
    /// The states of every seat, with the events that set them.
    seats: BTreeMap<(ShowtimeId, SeatId), Vec<(Sequence, SeatState)>>,
    /// The last replayed event of each group.
    known: BTreeMap<GroupId, Sequence>,
    /// Views whose events have not been replayed yet.
    open: Vec<(usize, SeatsSeen)>,
}

impl Views {
    fn fact(&mut self, showtime: ShowtimeId, sequence: Sequence, fact: &Fact) {
        let mut turn = |seats: &[SeatId], state| {
            for &seat in seats {
                self.seats.entry((showtime, seat)).or_default().push((sequence, state));
            }
        };
        match fact {
            Fact::SeatsHeld { places, .. } => turn(&places.seats, SeatState::Held),
            Fact::HoldChanged { added, removed, .. } => {
                turn(&removed.seats, SeatState::Available);
                turn(&added.seats, SeatState::Held);
            }
            Fact::HoldReleased { places, .. }
            | Fact::HoldExpired { places, .. }
            | Fact::SeatsReleased { places, .. } => {
                turn(&places.seats, SeatState::Available);
            }
            Fact::SeatsPurchased { places, .. } => turn(&places.seats, SeatState::Sold),
            Fact::SeatsBlocked { seats, .. } => turn(seats, SeatState::Blocked),
            _ => {}
        }
    }

    fn state(&self, showtime: ShowtimeId, seat: SeatId, sequence: Sequence) -> SeatState {
        let Some(changes) = self.seats.get(&(showtime, seat)) else { return SeatState::Available };
        let count = changes.partition_point(|(at, _)| *at <= sequence);
        count.checked_sub(1).map_or(SeatState::Available, |last| changes[last].1)
    }

    fn check_view(&self, seen: &SeatsSeen) -> Result<(), String> {
        let SeatsSeen { showtime, sequence, states, counts } = seen;
        for (&seat, &state) in states {
            let known = self.state(*showtime, seat, *sequence);
            if state != known {
                return Err(format!(
                    "seat {} of {showtime} is shown as {state:?} as of event {sequence}, but the log has {known:?}",
                    seat.0
                ));
            }
        }
        let all = [SeatState::Available, SeatState::Held, SeatState::Sold, SeatState::Blocked];
        let counted = all.map(|state| states.values().filter(|shown| **shown == state).count() as u64);
        match counts {
            Some(counts) if *counts != counted => {
                Err(format!("the view's seat states add up to {counted:?}, but its reported counts are {counts:?}"))
            }
            _ => Ok(()),
        }
    }
}

impl Checker for Views {
    fn name(&self) -> &'static str {
        "views"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        for played in &observation.played {
            for record in played.events() {
                if let Some(showtime) = record.showtime {
                    self.fact(showtime, record.sequence, &record.event);
                }
                self.known.insert(played.group, record.sequence);
            }
        }
        for event in &observation.visits {
            let Event::Ended { visit, said: Said::Seats(seen), .. } = event else { continue };
            if let HttpAction::SeeSeats(_, Some(since)) = visit.action
                && seen.sequence < since
            {
                return Err(format!(
                    "visit @{}: a client that had seen event {since} was shown the state as of {}",
                    visit.number, seen.sequence
                ));
            }
            self.open.push((visit.number, seen.clone()));
        }
        for (number, seen) in std::mem::take(&mut self.open) {
            if self.known.get(&seen.showtime.group()).is_some_and(|known| *known >= seen.sequence) {
                self.check_view(&seen).map_err(|what| format!("visit @{number}: {what}"))?;
            } else {
                self.open.push((number, seen));
            }
        }
        Ok(())
    }

    fn finish(&mut self, _last: &Observation) -> Result<(), String> {
        match self.open.first() {
            Some((number, seen)) => Err(format!("visit @{number}: event {} never happened", seen.sequence)),
            None => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::{Stage, joined, visited};
    use super::*;
    use vestibule_engine::UserId;

    #[test]
    fn detects_seat_view_differing_from_log() {
        let mut stage = Stage::without_queue();
        let observations = vec![stage.open(), stage.hold(UserId(7), &[SeatId(0)])];
        let last = observations[1].played[0].commands[0].events[0].sequence;
        let showtime = stage.showtime();
        let see = |sequence, states: &[SeatState], counts, since| {
            let states = states.iter().enumerate().map(|(seat, state)| (SeatId(seat as u32), *state)).collect();
            let said = Said::Seats(SeatsSeen { showtime, sequence, states, counts });
            let mut checker = Views::default();
            checker.observe(&joined(observations.clone().into_iter().chain([visited(&[(
                None,
                HttpAction::SeeSeats(showtime, since),
                said,
            )])])))?;
            checker.finish(&Observation::default())
        };
        use SeatState::{Available, Held, Sold};
        see(last, &[Held, Available], None, None).expect("the current view is valid");
        see(last, &[Held, Available], Some([1, 1, 0, 0]), None).expect("the counts match the log");
        see(last - 1, &[Available, Available], None, Some(last - 1)).expect("an older view is valid");
        see(last, &[Available, Available], None, None).expect_err("a held seat must not show as free");
        see(last - 1, &[Held, Available], None, None).expect_err("a hold must not show early");
        see(last, &[Held, Sold], None, None).expect_err("an unsold seat must not show as sold");
        see(last, &[Held, Available], Some([2, 0, 0, 0]), None).expect_err("wrong counts must fail");
        see(last + 1, &[Held, Available], None, None).expect_err("an unknown sequence must fail");
        see(last - 1, &[Available, Available], None, Some(last)).expect_err("a view must not go back");
    }
}
