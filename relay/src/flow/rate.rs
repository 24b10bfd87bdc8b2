//! The rate limit, which spaces calls evenly and slows down when the destination throttles them.
//!
//! A destination counts a message at some moment during its call. Counting the calls in flight together with those that
//! ended within the last second therefore keeps the limit by the destination's clock, however the latency varies.

use super::settings::Limits;
use std::collections::VecDeque;
use std::time::Duration;
use tokio::time::Instant;

/// The range of the interval between messages after the destination has throttled one.
const SLOWED_MIN: Duration = Duration::from_millis(20);
const SLOWED_MAX: Duration = Duration::from_secs(2);
/// Each success shortens that interval by this fraction. Throttling doubles it, so about one call in 350 is throttled.
const RECOVERY_DIVISOR: u32 = 500;
/// The interval is forgotten after this long without a call.
const IDLE_RESET: Duration = Duration::from_secs(60);

#[derive(Default)]
pub(super) struct Rate {
    /// The number of messages that have a permit.
    in_flight: usize,
    /// When the calls of the latest messages ended, oldest first. The limits bound the length.
    ended: VecDeque<Instant>,
    /// The number of recorded calls.
    calls: u64,
    last_call_at: Option<Instant>,
    /// The earliest start of the next call.
    next_at: Option<Instant>,
    /// The interval between messages that throttling has imposed, or zero.
    slowed: Duration,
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
        if self.last_call_at.is_some_and(|at| now - at > IDLE_RESET) {
            self.slowed = Duration::ZERO;
        }
        let next_at = now + limits.interval().max(self.slowed) * count as u32;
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
        self.last_call_at = Some(now);
        self.ended.extend(std::iter::repeat_n(now, count));
        let len_max = limits.windows().map(|(limit, _)| limit).max().unwrap_or(0);
        self.ended.drain(..self.ended.len().saturating_sub(len_max));
    }

    pub(super) fn slow_down(&mut self, limits: &Limits) {
        self.slowed = (limits.interval().max(self.slowed) * 2).clamp(SLOWED_MIN, SLOWED_MAX);
    }

    pub(super) fn speed_up(&mut self) {
        self.slowed -= self.slowed / RECOVERY_DIVISOR;
        if self.slowed < SLOWED_MIN / 10 {
            self.slowed = Duration::ZERO;
        }
    }
}
