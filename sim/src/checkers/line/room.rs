//! Checks the queue's concurrency limit, and that the queue advances while it has capacity.
//!
//! Idle time is computed independently of the engine and less precisely, so occupancy has a lower and an upper bound.

use super::{QueueModel, Ticket, is_inside};
use std::collections::BTreeSet;
use vestibule_engine::{Millis, QueueState, TicketNumber, TicketState, Timestamp};

/// How long admitted buyers may be idle before they stop using capacity.
const IDLE_MIN: Millis = Millis(60_000);
/// After this idle time, capacity must have been released. It allows for one late report at each end of the interval.
const IDLE_MAX: Millis = Millis(150_000);
/// A longer gap between presence reports resets every buyer's idle time.
const PAUSE_MAX: Millis = Millis(45_000);
/// How long a queue may stall beyond the interval that its rate requires, in milliseconds.
const STILL_MAX: u64 = 1_000;

/// The reported activity of an admitted buyer.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct BuyerActivity {
    /// Lower and upper bounds on the buyer's last activity. `None` until any activity is recorded.
    earliest: Timestamp,
    latest: Option<Timestamp>,
    /// Whether the buyer possibly, or certainly, no longer uses capacity.
    may_be_gone: bool,
    is_gone: bool,
}

/// The timing of gateways' presence reports.
#[derive(Debug, Default)]
pub(super) struct Reports {
    /// The start of the current series of reports without a long gap.
    since: Timestamp,
    last: Option<Timestamp>,
}

/// Lower and upper bounds on the buyers who use capacity.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Occupancy {
    pub(super) taken_min: u64,
    pub(super) taken_max: u64,
    /// The lower bound on buyers who use capacity but have no hold.
    pub(super) empty_min: u64,
    pub(super) empty_max: u64,
}

impl Ticket {
    /// Records that the buyer was called, claimed admission or was reported active.
    pub(super) fn record_activity(&mut self, at: Timestamp) {
        self.heard = BuyerActivity { earliest: at, latest: Some(at), may_be_gone: false, is_gone: false };
    }

    /// Records that the buyer has a hold.
    pub(super) fn record_hold(&mut self, at: Timestamp) {
        self.heard.latest = self.heard.latest.map(|latest| latest.max(at));
        self.heard.may_be_gone = false;
        self.heard.is_gone = false;
    }
}

impl QueueModel {
    /// Applies a gateway's presence report.
    pub(super) fn report(&mut self, received: &[TicketNumber], now: Timestamp, holders: &BTreeSet<TicketNumber>) {
        for &number in received {
            if let Ok(ticket) = self.ticket(number)
                && is_inside(ticket.state)
            {
                ticket.record_activity(now);
            }
        }
        let Reports { since, last } = &mut self.reports;
        if last.replace(now).is_none_or(|last| now.0 - last.0 > PAUSE_MAX.0) {
            *since = now;
        }
        let since = *since;
        let silence = |received: Timestamp| Millis(now.0 - received.max(since).0);
        for (ticket, number) in self.tickets.iter_mut().zip(1..).filter(|(ticket, _)| is_inside(ticket.state)) {
            if holders.contains(&TicketNumber(number)) {
                continue;
            }
            let BuyerActivity { earliest, latest, may_be_gone, is_gone } = &mut ticket.heard;
            *may_be_gone |= silence(*earliest) >= IDLE_MIN;
            *is_gone |= latest.is_some_and(|latest| silence(latest) >= IDLE_MAX);
        }
    }

    /// Counts the buyers who use capacity. `holders` are the tickets with an active hold.
    pub(super) fn room(&self, holders: &BTreeSet<TicketNumber>) -> Occupancy {
        let mut room = Occupancy::default();
        for (Ticket { heard: received, .. }, number) in
            self.tickets.iter().zip(1..).filter(|(ticket, _)| is_inside(ticket.state))
        {
            let has_seats = holders.contains(&TicketNumber(number));
            let is_there = has_seats || !received.may_be_gone;
            let may_be_there = has_seats || !received.is_gone;
            room.taken_min += u64::from(is_there);
            room.taken_max += u64::from(may_be_there);
            room.empty_min += u64::from(is_there && !has_seats);
            room.empty_max += u64::from(may_be_there && !has_seats);
        }
        room
    }

    /// After a call, checks that the concurrency limit holds and that every called buyer can find a seat.
    pub(super) fn check_capacity(&self, free: u64, holders: &BTreeSet<TicketNumber>) -> Result<(), String> {
        let room = self.room(holders);
        let max = u64::from(self.sale.admission.active_max);
        if room.taken_min > max {
            return Err(format!("{} buyers are active, but the concurrency limit is {max}", room.taken_min));
        }
        if room.empty_min > free {
            return Err(format!("{} active buyers have no hold, but only {free} seats are free", room.empty_min));
        }
        Ok(())
    }

    /// After a log entry, checks that the queue has not stalled without a reason. `free` is the number of seats that
    /// limits admission.
    pub(super) fn check_progress(
        &mut self,
        now: Timestamp,
        free: u64,
        holders: &BTreeSet<TicketNumber>,
    ) -> Result<(), String> {
        let room = self.room(holders);
        let max = u64::from(self.sale.admission.active_max);
        let waiting = self.tickets.iter().filter(|ticket| ticket.state == TicketState::Waiting).count();
        let has_room = room.taken_max < max && room.empty_max < free;
        let has_room = has_room && !self.lacks_seats_for_winner(free);
        if self.state != QueueState::Open || waiting == 0 || !has_room {
            self.stalled_since = None;
            return Ok(());
        }
        let since = *self.stalled_since.get_or_insert(now);
        let timeout = 60_000 / u64::from(self.sale.admission.rate_per_minute.max(1)) + STILL_MAX;
        if now.0 - since.0 <= timeout {
            return Ok(());
        }
        Err(format!(
            "the queue stalled from {since:?} to {now:?} with {waiting} buyers waiting (occupancy: {room:?}, \
             concurrency limit: {max}, free seats: {free})"
        ))
    }
}

#[cfg(test)]
mod tests {
    use super::super::Lines;
    use super::super::tests::run_sale;
    use crate::checkers::stage::Stage;
    use crate::checkers::{Checker, Observation};
    use vestibule_engine::{
        Admission, AreaId, BlockSeats, Event, HoldSeats, Millis, ReportPresence, SeatChoice, SeatId, ShardCommand,
        TicketNumber, UserId,
    };

    fn admission(active_max: u32) -> Admission {
        let claim_ttl = Millis(20_000);
        let session_ttl = Millis(600_000);
        Admission { rate_per_minute: 6_000, active_max, claim_ttl, session_ttl }
    }

    /// With a concurrency limit of one, the first buyer is admitted and then stays idle.
    fn silence(stage: &mut Stage) -> Vec<Observation> {
        let showtime = stage.showtime();
        let mut observations = vec![stage.join(1), stage.join(2), stage.claim(1, 1)];
        for round in 1..=12 {
            stage.set_time(15_000 * round);
            let report = ReportPresence { showtime, heard: Vec::new() };
            observations.extend([stage.run(ShardCommand::ReportPresence(report)), stage.tick(15_000 * round + 1_000)]);
        }
        observations
    }

    #[test]
    fn detects_queue_stalled_by_idle_buyer() {
        let observation = run_sale(true, admission(1), silence);
        Lines::default().observe(&observation).expect("the unmodified history is valid");
        let mut still = observation;
        for played in &mut still.played {
            let is_second =
                |event: &Event| matches!(event, Event::QueueAdmitted { from: 2, .. } | Event::ClaimsMissed { .. });
            played.due.retain(|record| !is_second(&record.event));
            played.commands.iter_mut().for_each(|reported| reported.events.retain(|record| !is_second(&record.event)));
        }
        let still = Lines::default().observe(&still).expect_err("a stalled queue must fail");
        assert!(still.contains("the queue stalled"), "{still}");
    }

    /// The first buyer takes all standing places and the organiser blocks all seats. Then a second buyer joins.
    fn sold_out(stage: &mut Stage) -> Vec<Observation> {
        let showtime = stage.showtime();
        let mut observations = vec![stage.join(1), stage.claim(1, 1)];
        for (area, quantity) in [(0, 12), (1, 6)] {
            let ticket = Some(TicketNumber(1));
            let choice = SeatChoice::Area { area: AreaId(area), quantity };
            let hold = HoldSeats { showtime, user: UserId(1), ticket, channel: None, choice };
            observations.push(stage.run(ShardCommand::HoldSeats(hold)));
        }
        let seats = (0..60).map(SeatId).collect();
        let block = BlockSeats { showtime, seats, reason: "camera".to_owned(), channel: None };
        observations.extend([stage.run(ShardCommand::BlockSeats(block)), stage.join(2), stage.tick(9_000)]);
        observations
    }

    #[test]
    fn detects_call_while_sold_out() {
        Lines::default().observe(&run_sale(true, admission(5), sold_out)).expect("the second buyer may wait");
        let called = Lines::default().observe(&run_sale(false, admission(5), sold_out)).expect_err("there is no seat");
        assert!(called.contains("0 seats are free"), "{called}");
    }
}
