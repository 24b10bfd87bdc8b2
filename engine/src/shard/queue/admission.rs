//! Admission control: an exact leaky-bucket rate limit and a cap on active buyers. Each admission step calls a range of
//! queue positions, which is recorded as one *segment*.
//!
//! Called and shopping buyers count against the cap. A slot is freed when its buyer leaves, runs out of time, or has
//! bought and holds nothing more. An absent buyer who returns counts again, even above the cap.
//!
//! A step never leaves more admitted buyers without a hold than there are free seats. A channel's seats count only if
//! the showtime never had public seats.
//!
//! A ticket's `ahead` counts the tickets that will be called up to and including it. The count may include abandoned
//! tickets until the queue has passed them.

use super::ticket::Flag;
use super::{ProgressSample, Queue, Segment};
use crate::{Calls, Millis, QueueState, Sale, TicketNumber, Timestamp};

/// The minimum interval between admission steps. Without it, a slow queue would need a step for every buyer.
const ADMISSION_STEP_MIN: Millis = Millis(20);

/// The credit cost of one call. Credit grows by `rate_per_minute` every millisecond.
const CALL_COST: u64 = 60_000;

/// The minimum interval between samples of the queue's progress.
const SAMPLE_EVERY: Millis = Millis(5_000);
/// The maximum number of samples kept.
const SAMPLES_MAX: usize = 13;
/// A queue counts as stalled after this long without a call. The lowest rate is one call per minute.
const STALL_THRESHOLD: Millis = Millis(90_000);

/// The credit cap: just under one call more than a burst, so that a late step does not lower the rate.
pub(super) fn credit_max(sale: &Sale) -> u64 {
    burst(sale) + CALL_COST - 1
}

/// Credit for one second's worth of calls, at least one call.
pub(super) fn burst(sale: &Sale) -> u64 {
    u64::from(sale.admission.rate_per_minute / 60).max(1) * CALL_COST
}

/// The buyers called by one admission step.
pub(crate) struct Step {
    /// Tickets that had missed a call.
    pub(crate) recalled: Vec<TicketNumber>,
    /// The segment of the tickets called for the first time.
    pub(crate) segment: Option<u64>,
    /// The claim deadline for all of these tickets.
    pub(crate) claim_by: Timestamp,
}

impl Queue {
    /// Accrues credit up to `now`. Call this before changing the rate.
    pub(crate) fn accrue_credit(&mut self, now: Timestamp, sale: &Sale) {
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

    /// How many more buyers can be called, limited by `active_max` and so that each can get one of the `free` seats.
    fn admission_capacity(&self, sale: &Sale, free: u64) -> u64 {
        let room = u64::from(sale.admission.active_max).saturating_sub(self.present());
        room.min(free.saturating_sub(self.present_without_hold()))
    }

    /// When the next admission step can run, if at all. Depends only on the state.
    pub(crate) fn next_step(&self, sale: &Sale, free: u64) -> Option<Timestamp> {
        let head = &self.head;
        if head.state != QueueState::Open || self.waiting() == 0 || self.admission_capacity(sale, free) == 0 {
            return None;
        }
        let missing = CALL_COST.saturating_sub(head.credit);
        let at = head.credit_at + Millis(missing.div_ceil(u64::from(sale.admission.rate_per_minute.max(1))));
        Some(head.stepped_at.map_or(at, |stepped| at.max(stepped + ADMISSION_STEP_MIN)))
    }

    /// Calls as many buyers as credit, capacity and free seats allow. Buyers who returned after a missed call go first,
    /// then the next queue positions. It computes at most `look_ups` positions to find the tickets that left before the draw.
    pub(crate) fn step(&mut self, now: Timestamp, sale: &Sale, free: u64, look_ups: usize) -> Step {
        let claim_by = now + sale.admission.claim_ttl;
        if self.next_step(sale, free).is_none_or(|at| at > now) {
            return Step { recalled: Vec::new(), segment: None, claim_by };
        }
        self.accrue_credit(now, sale);
        let wanted = (self.head.credit / CALL_COST).min(self.admission_capacity(sale, free)).min(self.waiting());
        assert!(wanted > 0, "a step was due and calls nobody");
        self.head.stepped_at = Some(now);
        self.head_dirty = true;
        let again = self.call_again(wanted, claim_by, now);
        let again_count = again.len() as u64;
        let mut count = wanted - again.len() as u64;
        if count > 0 {
            count = self.find_gaps(count, look_ups);
        }
        if again_count + count == 0 {
            return Step { recalled: again, segment: None, claim_by };
        }

        self.head.credit -= (again_count + count) * CALL_COST;
        self.sample(now);
        self.head.report.called += again_count + count;
        self.count_calls(now, again_count + count);
        let segment = (count > 0).then(|| self.call_next(count, claim_by));
        Step { recalled: again, segment, claim_by }
    }

    /// Calls a returned ticket that waits, whatever the queue's state, credit and capacity.
    pub(crate) fn call_without_step(&mut self, number: TicketNumber, claim_by: Timestamp, now: Timestamp) {
        self.call_one_again(number, claim_by, now);
        self.sample(now);
        self.head.report.called += 1;
        self.count_calls(now, 1);
        self.head_dirty = true;
    }

    /// Calls the next `count` tickets as one segment, and returns the segment's number.
    fn call_next(&mut self, count: u64, claim_by: Timestamp) -> u64 {
        // The segment ends at the last ticket called and includes any gaps before it.
        let from = self.head.cursor + 1;
        let to = self.gaps.advance(self.head.cursor, count);
        self.head.cursor = to;
        self.head.active += count;
        let number = self.head.next_segment;
        self.head.next_segment += 1;
        self.segments.insert(number, Segment { from, to, claim_by, called: count, is_over: false });
        number
    }

    /// Adds a step to the call history. If the queue opened before its group recorded calls, the history starts now.
    fn count_calls(&mut self, now: Timestamp, count: u64) {
        if self.rules.counts_calls {
            self.calls.get_or_insert_with(|| Calls::new(now)).add(now, count);
            self.calls_dirty = true;
        }
    }

    /// Determines which of the next `wanted` tickets were abandoned. Returns how many tickets are known to be callable.
    ///
    /// Tickets abandoned before the draw need their positions computed. If there are few, all are computed now. If
    /// there are many, the step looks up the tickets at the next positions instead, so that admission is not delayed,
    /// and spends its remaining look-up budget on the backlog.
    fn find_gaps(&mut self, wanted: u64, look_ups: usize) -> u64 {
        let mut left = look_ups;
        let mut known = wanted;
        if self.unplaced.len() > look_ups {
            let mut place = self.head.cursor;
            known = 0;
            while known < wanted && left > look_ups / 2 {
                place = self.gaps.next_occupied(place);
                left -= 1;
                let number = self.number_at(place);
                if self.unplaced.remove(&number.0) {
                    self.record_gap(number, place);
                } else {
                    known += 1;
                }
            }
        }
        self.place_leavers(left);
        known
    }

    /// Computes the positions of up to `count` tickets that were abandoned before the draw.
    fn place_leavers(&mut self, count: usize) {
        for _ in 0..count {
            let Some(number) = self.unplaced.pop_first().map(TicketNumber) else { break };
            self.record_gap(number, self.position_of(number));
        }
    }

    /// When a step should compute more of those positions, although it may call nobody.
    pub(crate) fn next_placing_step(&self) -> Option<Timestamp> {
        let is_drawn = self.head.draw.is_some() && matches!(self.head.state, QueueState::Open | QueueState::Paused);
        (is_drawn && !self.unplaced.is_empty()).then(|| self.after_last_step().unwrap_or(self.head.credit_at))
    }

    /// Runs a step that only computes positions.
    pub(crate) fn placing_step(&mut self, now: Timestamp, look_ups: usize) {
        self.place_leavers(look_ups);
        self.record_step(now);
    }

    /// Records the position of a ticket that was abandoned before the draw.
    fn record_gap(&mut self, number: TicketNumber, place: u64) {
        self.gaps.insert(place);
        self.ticket_mut(number).set(Flag::Left, place);
    }

    /// Records a step of a closed queue, which calls no buyers.
    pub(crate) fn record_step(&mut self, now: Timestamp) {
        self.head.stepped_at = Some(now);
        self.head_dirty = true;
    }

    /// The earliest time at which another step may run.
    pub(crate) fn after_last_step(&self) -> Option<Timestamp> {
        self.head.stepped_at.map(|stepped| stepped + ADMISSION_STEP_MIN)
    }

    /// Restarts the rate measurement, for when the past rate no longer predicts the next minutes.
    pub(crate) fn reset_rate_samples(&mut self, now: Timestamp) {
        self.head.samples = vec![ProgressSample { at: now, counted: self.progress_counter() }];
        self.head_dirty = true;
    }

    /// The counter from which the admission rate is measured. It is the number of calls under the `skips_leavers` rule.
    /// Otherwise it is the cursor, which also counts abandoned tickets.
    fn progress_counter(&self) -> u64 {
        if self.rules.skips_leavers { self.head.report.called } else { self.head.cursor }
    }

    /// Restarts a running rate measurement after the rules change.
    pub(crate) fn restart_rate_measurement(&mut self, now: Timestamp) {
        if !self.head.samples.is_empty() {
            self.reset_rate_samples(now);
        }
    }

    fn sample(&mut self, now: Timestamp) {
        let counted = self.progress_counter();
        let samples = &mut self.head.samples;
        if samples.last().is_none_or(|last| (now - last.at).0 >= SAMPLE_EVERY.0) {
            samples.push(ProgressSample { at: now, counted });
            if samples.len() > SAMPLES_MAX {
                samples.remove(0);
            }
        }
    }

    /// The length of the measurement window in milliseconds, and the number of buyers called in it.
    fn measurement_window(&self, now: Timestamp) -> Option<(u64, u64)> {
        let &ProgressSample { at: from, counted } = self.head.samples.first()?;
        Some(((now - from).0, self.progress_counter().saturating_sub(counted)))
    }

    /// How many seconds the queue has been stalled, or `None` if it is not stalled.
    fn stalled_secs(&self, now: Timestamp) -> Option<u64> {
        let stood = now - self.head.samples.last()?.at;
        (self.rules.tells_standstill && stood >= STALL_THRESHOLD).then_some(stood.0 / 1_000)
    }

    /// The recent number of calls per minute, capped at the configured rate. 0 if no buyer was called.
    pub(crate) fn rate_achieved(&self, now: Timestamp, sale: &Sale) -> u32 {
        if self.stalled_secs(now).is_some() {
            return 0;
        }
        let Some((elapsed, called)) = self.measurement_window(now) else { return 0 };
        let rate = u128::from(called) * 60_000 / u128::from(elapsed.max(1));
        u32::try_from(rate).unwrap_or(u32::MAX).min(sale.admission.rate_per_minute)
    }

    /// Estimated seconds until `ahead` buyers are called at the recent rate, capped at the configured rate. If no buyer
    /// was called since measuring began, the next call is assumed to happen now, so the estimate grows until one does.
    /// `None` unless the queue is open.
    pub(crate) fn eta_secs(&self, ahead: u64, now: Timestamp, sale: &Sale) -> Option<u64> {
        let (elapsed, called) = self.measurement_window(now)?;
        if self.head.state != QueueState::Open {
            return None;
        }
        let ahead = u128::from(ahead);
        let measured = (ahead * u128::from(elapsed)).div_ceil(u128::from(called.max(1)) * 1_000);
        let at_best = (ahead * 60).div_ceil(u128::from(sale.admission.rate_per_minute.max(1)));
        u64::try_from(measured.max(at_best) + u128::from(self.stalled_secs(now).unwrap_or(0))).ok()
    }
}
