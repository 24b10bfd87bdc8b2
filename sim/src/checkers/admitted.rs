//! If a showtime has a queue, only admitted users can hold seats, and only until their admission expires. This is
//! checked against buyers' HTTP responses.

use super::outages::DeadlineShift;
use super::{Checker, Observation, changed_sale};
use crate::history::{Ask, Happening};
use crate::visits::{Event, HttpAction, Said};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use vestibule_engine::{Method, Millis, ShardCommand, ShowtimeId, TicketNumber, Timestamp, UserId};

/// Checks that only users with a current admission hold seats in a showtime with a queue.
#[derive(Default)]
pub struct Admitted {
    lines: BTreeSet<ShowtimeId>,
    /// The longest hold TTL that each showtime has had.
    hold_ttl: BTreeMap<ShowtimeId, Millis>,
    /// The admissions reported to each buyer. A user who rejoins may be admitted again.
    admissions: BTreeMap<(ShowtimeId, UserId), Vec<Admission>>,
    /// Deadline shifts, and when each was observed.
    moves: Vec<(Duration, DeadlineShift)>,
    /// The new end times of sessions that a hold extended.
    extended: BTreeMap<(ShowtimeId, TicketNumber), Timestamp>,
}

/// An admission, as reported to the buyer.
#[derive(Debug)]
struct Admission {
    ticket: TicketNumber,
    /// The times of the request and of the response.
    asked: Duration,
    heard: Duration,
    until: Timestamp,
}

impl Admitted {
    /// The latest possible end of an admission. The response may have been produced before a deadline shift and
    /// delivered after it.
    fn end(&self, showtime: ShowtimeId, admission: &Admission) -> Timestamp {
        let moves = self.moves.iter().filter(|(at, moved)| *at >= admission.asked && moved.concerns(showtime));
        let extended = self.extended.get(&(showtime, admission.ticket)).copied().unwrap_or_default();
        moves.fold(admission.until.max(extended), |until, (_, moved)| moved.deadline(until))
    }
}

impl Checker for Admitted {
    fn name(&self) -> &'static str {
        "admitted"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        for happening in &observation.happenings {
            let Happening::Called(call) = happening else { continue };
            let Ask::Shard(command) = &call.ask else { continue };
            let (showtime, ttl) = match &**command {
                ShardCommand::CreateShowtime(request) => {
                    if request.sale.method != Method::Passthrough {
                        self.lines.insert(request.showtime);
                    }
                    (request.showtime, Some(request.sale.hold_ttl))
                }
                other => match changed_sale(other) {
                    Some((showtime, patch)) => (showtime, patch.hold_ttl),
                    None => continue,
                },
            };
            let longest = self.hold_ttl.entry(showtime).or_default();
            *longest = ttl.unwrap_or_default().max(*longest);
        }
        for played in &observation.played {
            let moves = played.events().filter_map(|record| DeadlineShift::of(played.group, record));
            self.moves.extend(moves.map(|moved| (observation.at, moved)));
            for record in played.events() {
                if let (Some(showtime), vestibule_engine::Event::AdmissionExtended { ticket, expires_at }) =
                    (record.showtime, &record.event)
                {
                    self.extended.insert((showtime, *ticket), *expires_at);
                }
            }
        }
        for event in &observation.visits {
            let Event::Ended { visit, said, at, .. } = event else { continue };
            let Some(user) = visit.user else { continue };
            match (&visit.action, said) {
                (HttpAction::Claim(ticket), Said::Admitted(until)) => {
                    self.admissions.entry((ticket.queue.showtime(), user)).or_default().push(Admission {
                        ticket: ticket.number,
                        asked: visit.at,
                        heard: *at,
                        until: *until,
                    });
                }
                (HttpAction::Hold(showtime, _), Said::Hold(hold)) if self.lines.contains(showtime) => {
                    let said = |what: String| format!("visit @{}: {user} holds {}: {what}", visit.number, hold.hold);
                    let Some(admissions) = self.admissions.get(&(*showtime, user)) else {
                        return Err(said("the user was never admitted".to_owned()));
                    };
                    let ttl = self.hold_ttl.get(showtime).copied().unwrap_or_default();
                    let made_at = Timestamp(hold.expires_at.0.saturating_sub(ttl.0));
                    if !admissions.iter().any(|known| known.heard <= visit.at && made_at < self.end(*showtime, known)) {
                        return Err(said(format!(
                            "the hold was created at {made_at:?}, outside the user's admissions: {admissions:?}"
                        )));
                    }
                }
                _ => {}
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::visited;
    use super::*;
    use crate::visits::HoldSeen;
    use vestibule_engine::{GroupId, HoldId, SeatId, TicketId, TicketNumber};

    const SHOWTIME: ShowtimeId = ShowtimeId::new(GroupId(1), 1);
    const TTL: u64 = 5_000;

    fn check(is_line: bool, visits: &[(Option<UserId>, HttpAction, Said)]) -> Result<(), String> {
        let mut checker = Admitted::default();
        checker.hold_ttl.insert(SHOWTIME, Millis(TTL));
        if is_line {
            checker.lines.insert(SHOWTIME);
        }
        checker.observe(&visited(visits))
    }

    #[test]
    fn detects_hold_without_admission() {
        let claim_until = |user: u128, until: u64| {
            let ticket = TicketId { queue: SHOWTIME.own_queue(), number: TicketNumber(1) };
            (Some(UserId(user)), HttpAction::Claim(ticket), Said::Admitted(Timestamp(until)))
        };
        let claim = |user: u128| claim_until(user, 1_000);
        let hold = |user: u128, made_at: u64| {
            let hold = HoldId::new(GroupId(1), 1);
            let expires_at = Timestamp(made_at + TTL);
            let seen = HoldSeen { hold, showtime: SHOWTIME, seats: vec![SeatId(1)], total: 1, expires_at };
            (Some(UserId(user)), HttpAction::Hold(SHOWTIME, String::new()), Said::Hold(seen))
        };
        check(false, &[hold(1, 0)]).expect("a sale without a queue needs no admission");
        check(true, &[claim(1), hold(1, 999)]).expect("an admitted user may hold seats");
        check(true, &[hold(1, 999), claim(1)]).expect_err("a hold before admission must fail");
        check(true, &[claim(2), hold(1, 999)]).expect_err("another user's admission must not count");
        check(true, &[claim(1), hold(1, 1_000)]).expect_err("an expired admission must not count");
        check(true, &[claim(1), claim_until(1, 2_000), hold(1, 1_000)]).expect("a readmitted user may hold seats");
    }
}
