//! Admission: an exact leaky bucket, the room for active buyers, and one segment per step.

use super::ticket::Flag;
use super::{Queue, Segment};
use crate::{Calls, Millis, QueueState, Sale, TicketNumber, Timestamp};

/// The least time between two steps of admission. Without it a slow line would need a step for every buyer.
const ADMISSION_STEP_MIN: Millis = Millis(20);

/// The credit that one call costs. Credit grows by the rate per minute every millisecond.
const CALL_COST: u64 = 60_000;

/// The least time between two samples of the cursor.
const SAMPLE_EVERY: Millis = Millis(5_000);
/// The most samples kept.
const SAMPLES_MAX: usize = 13;
/// A line that has called nobody for so long stands still. The slowest one calls once a minute.
const STANDSTILL_MIN: Millis = Millis(90_000);

/// The most credit: less than one call above a burst, so that a step made late loses nothing of the rate.
pub(super) fn credit_max(sale: &Sale) -> u64 {
    burst(sale) + CALL_COST - 1
}

/// Credit for one second's worth of calls, at least one call.
pub(super) fn burst(sale: &Sale) -> u64 {
    u64::from(sale.admission.rate_per_minute / 60).max(1) * CALL_COST
}

/// Whom a step of admission called.
pub(crate) struct Step {
    /// Tickets that had missed a call.
    pub(crate) again: Vec<TicketNumber>,
    /// The segment of the others.
    pub(crate) segment: Option<u64>,
    /// Until when all of them can claim.
    pub(crate) claim_by: Timestamp,
}

impl Queue {
    /// Counts the credit up to `now`, before the rate changes.
    pub(crate) fn count_credit(&mut self, now: Timestamp, sale: &Sale) {
        let grown = u128::from((now - self.head.credit_at).0) * u128::from(sale.admission.rate_per_minute);
        let grown = u64::try_from(grown).unwrap_or(u64::MAX);
        self.head.credit = self.head.credit.saturating_add(grown).min(credit_max(sale));
        self.head.credit_at = self.head.credit_at.max(now);
        self.head_dirty = true;
    }

    /// Limits the credit to a burst, after the rate has changed.
    pub(crate) fn clamp_credit(&mut self, sale: &Sale) {
        self.head.credit = self.head.credit.min(credit_max(sale));
        self.head_dirty = true;
    }

    /// How many more buyers there is room for, with so many free seats: as many as find a seat if each takes one.
    fn room(&self, sale: &Sale, free: u64) -> u64 {
        let room = u64::from(sale.admission.active_max).saturating_sub(self.present());
        room.min(free.saturating_sub(self.empty_handed()))
    }

    /// When the next step of admission can be made, if one can: a function of the state alone.
    pub(crate) fn next_step(&self, sale: &Sale, free: u64) -> Option<Timestamp> {
        let head = &self.head;
        if head.state != QueueState::Open || self.waiting() == 0 || self.room(sale, free) == 0 {
            return None;
        }
        let missing = CALL_COST.saturating_sub(head.credit);
        let at = head.credit_at + Millis(missing.div_ceil(u64::from(sale.admission.rate_per_minute.max(1))));
        Some(head.stepped_at.map_or(at, |stepped| at.max(stepped + ADMISSION_STEP_MIN)))
    }

    /// Calls the next buyers, as many as credit, room and free seats allow: first those who missed a call and came back,
    /// then the next places.
    pub(crate) fn step(&mut self, now: Timestamp, sale: &Sale, free: u64) -> Step {
        let claim_by = now + sale.admission.claim_ttl;
        if self.next_step(sale, free).is_none_or(|at| at > now) {
            return Step { again: Vec::new(), segment: None, claim_by };
        }
        self.count_credit(now, sale);
        let wanted = (self.head.credit / CALL_COST).min(self.room(sale, free)).min(self.waiting());
        assert!(wanted > 0, "a step was due and calls nobody");
        self.head.stepped_at = Some(now);
        self.head_dirty = true;
        let again = self.call_again(wanted, claim_by, now);
        let (again_count, mut count) = (again.len() as u64, wanted - again.len() as u64);
        if count > 0 {
            count = self.find_gaps(count);
        }
        if again_count + count == 0 {
            return Step { again, segment: None, claim_by };
        }

        self.head.credit -= (again_count + count) * CALL_COST;
        self.sample(now);
        self.head.report.called += again_count + count;
        self.count_calls(now, again_count + count);
        let segment = (count > 0).then(|| self.call_next(count, claim_by));
        Step { again, segment, claim_by }
    }

    /// Calls the next places in one segment. Gives its number.
    fn call_next(&mut self, count: u64, claim_by: Timestamp) -> u64 {
        // The last place called is that of the last ticket called: gaps before it are passed over.
        let from = self.head.cursor + 1;
        let to = self.gaps.pass(self.head.cursor, count);
        self.head.cursor = to;
        self.head.active += count;
        let number = self.head.next_segment;
        self.head.next_segment += 1;
        self.segments.insert(number, Segment { from, to, claim_by, called: count, is_over: false });
        number
    }

    /// Records the calls of a step. For a line that opened before its group recorded calls, the record begins now.
    fn count_calls(&mut self, now: Timestamp, count: u64) {
        if self.rules.counts_calls {
            self.calls.get_or_insert_with(|| Calls::new(now)).add(now, count);
            self.calls_dirty = true;
        }
    }

    /// Finds out which of the next `wanted` tickets in line were given up. Gives for how many of them this is known.
    ///
    /// The places of tickets that were given up before the draw have to be computed. If those tickets are few, all
    /// their places are computed. If they are many, the step looks up the tickets at the next places instead, so that
    /// calling does not wait, and spends what is left of its look-ups on the others.
    fn find_gaps(&mut self, wanted: u64) -> u64 {
        let (mut left, mut known) = (self.look_ups_per_step, wanted);
        if self.unplaced.len() > self.look_ups_per_step {
            let mut place = self.head.cursor;
            known = 0;
            while known < wanted && left > self.look_ups_per_step / 2 {
                place = self.gaps.next_taken(place);
                left -= 1;
                let number = self.number_at(place);
                if self.unplaced.remove(&number.0) {
                    self.place_gap(number, place);
                } else {
                    known += 1;
                }
            }
        }
        for _ in 0..left {
            let Some(number) = self.unplaced.pop_first().map(TicketNumber) else { break };
            self.place_gap(number, self.place_of(number));
        }
        known
    }

    /// Records the place of a ticket that was given up before the draw.
    fn place_gap(&mut self, number: TicketNumber, place: u64) {
        self.gaps.insert(place);
        self.ticket_mut(number).set(Flag::Left, place);
    }

    /// Records a step that calls nobody, after the line has closed.
    pub(crate) fn record_step(&mut self, now: Timestamp) {
        self.head.stepped_at = Some(now);
        self.head_dirty = true;
    }

    /// The earliest time for the next step, whatever it does.
    pub(crate) fn after_last_step(&self) -> Option<Timestamp> {
        self.head.stepped_at.map(|stepped| stepped + ADMISSION_STEP_MIN)
    }

    /// Starts measuring the speed of the line anew, because the earlier speed says nothing about the next minutes.
    pub(crate) fn reset_rate_samples(&mut self, now: Timestamp) {
        self.head.samples = vec![(now, self.counted())];
        self.head_dirty = true;
    }

    /// What is measured: the calls or, without the rule, the cursor, which also passes over tickets that were given up.
    fn counted(&self) -> u64 {
        if self.rules.skips_leavers { self.head.report.called } else { self.head.cursor }
    }

    /// Starts measuring anew after a change of rules, if the line is measured.
    pub(crate) fn measure_by_rules(&mut self, now: Timestamp) {
        if !self.head.samples.is_empty() {
            self.reset_rate_samples(now);
        }
    }

    fn sample(&mut self, now: Timestamp) {
        let counted = self.counted();
        let samples = &mut self.head.samples;
        if samples.last().is_none_or(|&(at, _)| (now - at).0 >= SAMPLE_EVERY.0) {
            samples.push((now, counted));
            if samples.len() > SAMPLES_MAX {
                samples.remove(0);
            }
        }
    }

    /// How long the line was measured, in milliseconds, and how many were called in that time.
    fn measured(&self, now: Timestamp) -> Option<(u64, u64)> {
        let &(from, counted) = self.head.samples.first()?;
        Some(((now - from).0, self.counted().saturating_sub(counted)))
    }

    /// For how many seconds the line has stood still, if it does.
    fn standstill_secs(&self, now: Timestamp) -> Option<u64> {
        let stood = now - self.head.samples.last()?.0;
        (self.rules.tells_standstill && stood >= STANDSTILL_MIN).then_some(stood.0 / 1_000)
    }

    /// Places called per minute recently, never more than the rate allows; 0 if nobody was called.
    pub(crate) fn rate_achieved(&self, now: Timestamp, sale: &Sale) -> u32 {
        let Some((elapsed, called)) = self.measured(now).filter(|_| self.standstill_secs(now).is_none()) else {
            return 0;
        };
        let rate = u128::from(called) * 60_000 / u128::from(elapsed.max(1));
        u32::try_from(rate).unwrap_or(u32::MAX).min(sale.admission.rate_per_minute)
    }

    /// Estimated seconds until `ahead` places are called, at the recent speed but no faster than the rate. If nobody
    /// was called since measuring began, the next call is assumed to come now, so the estimate grows while none comes.
    /// `None` unless the line is open.
    pub(crate) fn eta_secs(&self, ahead: u64, now: Timestamp, sale: &Sale) -> Option<u64> {
        let (elapsed, called) = self.measured(now)?;
        if self.head.state != QueueState::Open {
            return None;
        }
        let ahead = u128::from(ahead);
        let measured = (ahead * u128::from(elapsed)).div_ceil(u128::from(called.max(1)) * 1_000);
        let at_best = (ahead * 60).div_ceil(u128::from(sale.admission.rate_per_minute.max(1)));
        u64::try_from(measured.max(at_best) + u128::from(self.standstill_secs(now).unwrap_or(0))).ok()
    }
}
