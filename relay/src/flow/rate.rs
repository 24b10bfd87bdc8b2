//! The rate limit, which spaces calls evenly and slows down when the destination throttles them.
//!
//! A destination counts a message at some moment during its call. Counting the calls in flight together with those that
//! ended within the last second therefore keeps the limit by the destination's clock, however the latency varies.

use super::settings::Limits;
use std::collections::VecDeque;
use std::ops::Range;
use std::time::Duration;
use tokio::time::Instant;

/// The range of the interval between messages after the destination has throttled one.
const SLOWED_MIN: Duration = Duration::from_millis(20);
const SLOWED_MAX: Duration = Duration::from_secs(1);
/// That interval takes this long to halve, which brings it back to the one that was throttled.
const FIRST_HALVING: Duration = Duration::from_secs(30);
/// The limit has evidently risen after that, so further halvings are faster.
const LATER_HALVING: Duration = Duration::from_secs(5);
/// An interval has worked if this many calls succeeded before the next throttling, and that came within this period:
/// too late for a limit per second, and too early to be caused by the recovery. A longer interval would not help.
const WORKED_CALLS_MIN: u32 = 10;
const WORKED_FOR: Range<Duration> = Duration::from_secs(3)..Duration::from_secs(20);

#[derive(Default)]
pub(super) struct Rate {
    /// The number of messages that have a permit.
    in_flight: usize,
    /// When the calls of the latest messages ended, oldest first. The limits bound the length.
    ended: VecDeque<Instant>,
    /// The number of recorded calls.
    calls: u64,
    /// The earliest start of the next call.
    next_at: Option<Instant>,
    slowdown: Option<Slowdown>,
}

/// The interval between messages that the last throttling imposed.
struct Slowdown {
    since: Instant,
    interval: Duration,
    successes: u32,
}

impl Slowdown {
    fn interval_at(&self, now: Instant) -> Duration {
        let elapsed = now - self.since;
        let halvings = elapsed.min(FIRST_HALVING).div_duration_f64(FIRST_HALVING)
            + elapsed.saturating_sub(FIRST_HALVING).div_duration_f64(LATER_HALVING);
        let interval = self.interval.mul_f64((-halvings).exp2());
        if interval < SLOWED_MIN / 10 { Duration::ZERO } else { interval }
    }

    fn has_worked(&self, now: Instant) -> bool {
        self.successes >= WORKED_CALLS_MIN && WORKED_FOR.contains(&(now - self.since))
    }
}

/// The share of the rate that a permit holds.
pub(super) struct Reservation {
    count: usize,
    calls_before: u64,
    next_at: Instant,
}

impl Rate {
    /// When `count` messages may be sent. `None` if a call has to end first.
    pub(super) fn free_at(&self, limits: &Limits, count: usize, now: Instant) -> Option<Instant> {
        let mut at = self.next_at.unwrap_or(now);
        for (limit, window) in limits.windows() {
            let ended_max = limit.checked_sub(self.in_flight + count.min(limit))?;
            if let Some(ended_at) = self.ended.iter().nth_back(ended_max) {
                at = at.max(*ended_at + window);
            }
        }
        Some(at)
    }

    pub(super) fn reserve(&mut self, limits: &Limits, count: usize, now: Instant) -> Reservation {
        let next_at = now + self.interval(limits, now) * count as u32;
        self.next_at = Some(next_at);
        self.in_flight += count;
        Reservation { count, calls_before: self.calls, next_at }
    }

    pub(super) fn release(&mut self, reservation: &Reservation) {
        self.in_flight -= reservation.count;
        // An obsolete message needed no call, so the next one need not wait.
        if self.calls == reservation.calls_before && self.next_at == Some(reservation.next_at) {
            self.next_at = None;
        }
    }

    pub(super) fn record(&mut self, limits: &Limits, count: usize, now: Instant) {
        self.calls += 1;
        self.ended.extend(std::iter::repeat_n(now, count));
        let len_max = limits.windows().map(|(limit, _)| limit).max().unwrap_or(0);
        self.ended.drain(..self.ended.len().saturating_sub(len_max));
    }

    pub(super) fn slow_down(&mut self, limits: &Limits, now: Instant) {
        let factor = if self.slowdown.as_ref().is_some_and(|it| it.has_worked(now)) { 1 } else { 2 };
        let interval = (self.interval(limits, now) * factor).clamp(SLOWED_MIN, SLOWED_MAX);
        self.slowdown = Some(Slowdown { since: now, interval, successes: 0 });
    }

    pub(super) fn count_success(&mut self) {
        if let Some(slowdown) = &mut self.slowdown {
            slowdown.successes = slowdown.successes.saturating_add(1);
        }
    }

    fn interval(&self, limits: &Limits, now: Instant) -> Duration {
        limits.interval().max(self.slowdown.as_ref().map_or(Duration::ZERO, |it| it.interval_at(now)))
    }
}
