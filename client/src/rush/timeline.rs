//! [`Timeline`]: the latencies, errors and sales of a load test, second by second.

use super::SeatTally;
use super::lock;
use super::report::{Step, StepLatencies, StepStats};
use crate::ClientStats;
use std::sync::Mutex;
use std::time::Duration;
use tokio::sync::{RwLock, RwLockReadGuard};
use tokio::time::Instant;

/// The latencies, errors and sales of a [ramped](super::run_ramped) load test, from the first buyer to the last.
#[derive(Default)]
pub struct Timeline {
    state: Mutex<State>,
    /// Staff hold a read guard while they may still change orders.
    staff: RwLock<()>,
}

/// One second of a load test. It is longer if the load generator was too busy to end it on time.
#[derive(Debug, Clone, Copy, Default)]
#[non_exhaustive]
pub struct TimelineSecond {
    /// The time from the first buyer until the end of this second.
    pub at: Duration,
    /// The requests before admission that ended in this second, if any did.
    pub queue: Option<StepStats>,
    /// The same for the requests after admission.
    pub checkout: Option<StepStats>,
    /// Requests sent, including retries.
    pub requests: u64,
    /// Requests that got 429, 503 or no response.
    pub errors: u64,
    /// The seats at the end of this second.
    pub seats: SeatTally,
    /// The longest time that a buyer waited because of the concurrency limit.
    pub slot_wait_max: Duration,
    /// The longest delay of a timer, which shows whether the load generator had enough processor time.
    pub timer_lag_max: Duration,
}

pub(super) struct TimelineSample {
    /// How late the sample's timer fired.
    pub(super) lag: Duration,
    pub(super) seats: SeatTally,
    pub(super) is_sold_out: bool,
    pub(super) http: ClientStats,
}

#[derive(Default)]
struct State {
    started: Option<Instant>,
    is_finished: bool,
    seconds: Vec<TimelineSecond>,
    sold_out_after: Option<Duration>,
    current: TimelineSecond,
    /// The latencies of the current second: the queue's as [`Step::Join`], and the checkout's as [`Step::Hold`].
    latencies: StepLatencies,
    /// The totals when the current second began, and at its latest sample.
    http: [ClientStats; 2],
}

impl Timeline {
    /// The time since the first buyer arrived. `None` before that.
    pub fn elapsed(&self) -> Option<Duration> {
        lock(&self.state).started.map(|started| started.elapsed())
    }

    /// The seconds that have ended.
    pub fn seconds(&self) -> Vec<TimelineSecond> {
        lock(&self.state).seconds.clone()
    }

    /// The time until every seat on public sale was held or sold for the first time.
    pub fn sold_out_after(&self) -> Option<Duration> {
        lock(&self.state).sold_out_after
    }

    /// Whether the last buyer has finished.
    pub fn is_finished(&self) -> bool {
        lock(&self.state).is_finished
    }

    /// Delays the final checks until the guard is dropped, for a caller who changes orders during the load test.
    pub async fn delay_final_checks(&self) -> RwLockReadGuard<'_, ()> {
        self.staff.read().await
    }

    pub(super) async fn wait_for_staff(&self) {
        drop(self.staff.write().await);
    }

    pub(super) fn add(&self, step: Step, slot_wait: Duration, latency: Duration) {
        let class = match step {
            Step::Guest | Step::Join | Step::Poll | Step::Claim | Step::Leave => Step::Join,
            Step::Look | Step::Hold | Step::Order | Step::Pay | Step::Release | Step::Cancel => Step::Hold,
            Step::Line | Step::Status | Step::Probe | Step::Check => return,
        };
        let mut state = lock(&self.state);
        state.latencies.add(class, latency);
        state.current.slot_wait_max = state.current.slot_wait_max.max(slot_wait);
    }

    pub(super) fn sample(&self, sample: TimelineSample) {
        let mut state = lock(&self.state);
        let at = state.started.get_or_insert_with(Instant::now).elapsed();
        state.sold_out_after = state.sold_out_after.or(sample.is_sold_out.then_some(at));
        state.http[1] = sample.http;
        let timer_lag_max = state.current.timer_lag_max.max(sample.lag);
        state.current = TimelineSecond { at, seats: sample.seats, timer_lag_max, ..state.current };
        if at.as_secs() > state.seconds.last().map_or(0, |last| last.at.as_secs()) {
            state.end_second();
        }
    }

    /// Ends the last, partial second.
    pub(super) fn finish(&self) {
        let mut state = lock(&self.state);
        state.is_finished = true;
        if !state.current.at.is_zero() {
            state.end_second();
        }
    }
}

impl State {
    fn end_second(&mut self) {
        let stats = std::mem::take(&mut self.latencies).stats();
        let [before, after] = self.http;
        self.http[0] = after;
        self.seconds.push(TimelineSecond {
            queue: stats.get(&Step::Join).copied(),
            checkout: stats.get(&Step::Hold).copied(),
            requests: after.attempts - before.attempts,
            errors: after.turned_away + after.unanswered - before.turned_away - before.unanswered,
            ..std::mem::take(&mut self.current)
        });
    }
}
