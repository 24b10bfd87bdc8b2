//! A bounded time series of how many buyers were called from a queue.

use crate::{Millis, Timestamp};
use serde::{Deserialize, Serialize};

/// The maximum number of steps (time buckets) in the series.
const STEPS_MAX: usize = 120;
/// The initial step length, in milliseconds.
const MINUTE: u64 = 60_000;
/// Calls of the last minute are counted in intervals of this many milliseconds.
const INTERVAL: u64 = 5_000;
/// The maximum number of intervals kept: those that overlap the last minute.
const INTERVALS_MAX: usize = 13;

/// A time series of how many buyers were called from a queue.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Calls {
    /// When the queue opened, or the time of the first recorded call if the queue opened before recording began.
    pub since: Timestamp,
    /// The length of a step (time bucket). It starts at a minute and doubles whenever the series would exceed 120
    /// steps.
    pub step: Millis,
    /// Buyers called in each step. The first step begins at `since`; the last is the latest with a call.
    pub counts: Vec<u64>,
    /// Recent calls in intervals of 5 s: when each interval began, and its calls. Intervals without calls are left out.
    pub late: Vec<(Timestamp, u64)>,
}

impl Calls {
    pub(crate) fn new(since: Timestamp) -> Self {
        Self { since, step: Millis(MINUTE), counts: Vec::new(), late: Vec::new() }
    }

    /// Records that `count` buyers were called at `now`.
    pub(crate) fn add(&mut self, now: Timestamp, count: u64) {
        let mut index = (now - self.since).0 / self.step.0;
        while index >= STEPS_MAX as u64 {
            self.counts = self.counts.chunks(2).map(|pair| pair.iter().sum()).collect();
            self.step.0 *= 2;
            index /= 2;
        }
        let index = index as usize;
        if self.counts.len() <= index {
            self.counts.resize(index + 1, 0);
        }
        self.counts[index] += count;

        self.late.retain(|&(from, _)| (now - from).0 < MINUTE + INTERVAL);
        let from = Timestamp(now.0 - (now - self.since).0 % INTERVAL);
        match self.late.last_mut() {
            Some((last, sum)) if *last == from => *sum += count,
            _ => self.late.push((from, count)),
        }
    }

    /// The number of buyers called in the minute before `now`. An interval that overlaps it partly is prorated.
    pub fn in_last_minute(&self, now: Timestamp) -> u64 {
        let part = |&(from, count): &(Timestamp, u64)| {
            let out = now.0.saturating_sub(MINUTE).saturating_sub(from.0).min(INTERVAL);
            let part = u128::from(count) * u128::from(INTERVAL - out) / u128::from(INTERVAL);
            u64::try_from(part).unwrap_or(count)
        };
        self.late.iter().map(part).fold(0, u64::saturating_add)
    }

    /// Rejects an inconsistent time series. `called` is the total number of buyers called from the queue.
    pub(crate) fn check(&self, called: u64) -> Result<(), String> {
        let all = self.counts.iter().try_fold(0, |sum: u64, &count| sum.checked_add(count));
        let late = self.late.iter().try_fold(0, |sum: u64, &(_, count)| sum.checked_add(count));
        let fits = self.counts.len() <= STEPS_MAX && self.late.len() <= INTERVALS_MAX;
        let is_step =
            self.step.0 >= MINUTE && self.step.0.is_multiple_of(MINUTE) && (self.step.0 / MINUTE).is_power_of_two();
        let is_known = all.is_some_and(|all| all <= called) && late.is_some_and(|late| Some(late) <= all);
        if fits && is_step && is_known { Ok(()) } else { Err("the call history does not match the queue".into()) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn history_stays_bounded_and_keeps_its_total() {
        let mut calls = Calls::new(Timestamp(500));
        for minute in 0..200_000 {
            calls.add(Timestamp(500 + minute * MINUTE), 3);
            assert!(calls.counts.len() <= STEPS_MAX && calls.late.len() <= INTERVALS_MAX);
            calls.check((minute + 1) * 3).unwrap();
        }
        assert_eq!((calls.step.0 / MINUTE, calls.counts[0]), (2_048, 3 * 2_048));
        assert_eq!(calls.counts.iter().sum::<u64>(), 600_000);
    }

    #[test]
    fn last_minute_is_counted_not_extrapolated() {
        let mut calls = Calls::new(Timestamp(0));
        // A single burst of ten must not be extrapolated to 600 a minute.
        calls.add(Timestamp(1), 10);
        assert_eq!(calls.in_last_minute(Timestamp(2)), 10);
        assert_eq!(calls.in_last_minute(Timestamp(60_000)), 10);
        assert_eq!(calls.in_last_minute(Timestamp(70_000)), 0);
        // Forty a minute for five minutes.
        for call in 0..200 {
            calls.add(Timestamp(100_000 + call * 1_500), 1);
        }
        for now in (398_500..400_000).step_by(100) {
            let counted = calls.in_last_minute(Timestamp(now));
            assert!((39..=41).contains(&counted), "{counted} at {now}");
        }
        // A pause.
        assert!((18..=21).contains(&calls.in_last_minute(Timestamp(430_000))));
    }
}
