//! Client-side rate limiting for a provider account. Each gateway gets an equal share of the limits.

use crate::ProviderError;
use parking_lot::Mutex;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use tokio::time::Instant;

/// The longest wait for a slot. A request that would wait longer is rejected immediately.
const WAIT_MAX: Duration = Duration::from_secs(5);
/// The longest pause that a provider can ask for, so that one wrong header cannot stop payments for a day.
const PAUSE_MAX: Duration = Duration::from_secs(10 * 60);
/// The percentage of a limit to use. The margin covers network jitter.
const UTILISATION_PERCENT: u32 = 90;

/// A provider account's rate limits, in requests per second.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Limits {
    pub(crate) total: u32,
    pub(crate) per_endpoint: u32,
    /// The number of gateways that share the limits.
    pub(crate) gateways: u32,
}

impl Limits {
    /// The payments per minute that the limits allow. Each needs one request to start and about two to get its outcome.
    pub(crate) fn per_minute(self) -> u32 {
        (self.per_endpoint * 60 / 2).min(self.total * 60 / 3) * UTILISATION_PERCENT / 100
    }

    fn gap(self, per_second: u32) -> Duration {
        Duration::from_secs(1) * self.gateways * 100 / (per_second * UTILISATION_PERCENT)
    }
}

/// Schedules an account's requests into evenly spaced slots.
pub(crate) struct RateLimiter {
    pub(crate) limits: Limits,
    schedule: Mutex<Schedule>,
}

#[derive(Default)]
struct Schedule {
    /// The reserved send times, across all endpoints.
    taken: BTreeSet<Instant>,
    /// The earliest next send time for each endpoint.
    next: BTreeMap<&'static str, Instant>,
    /// The provider has asked for no requests before this time.
    paused_until: Option<Instant>,
}

impl RateLimiter {
    pub(crate) fn new(limits: Limits) -> Self {
        Self { limits, schedule: Mutex::default() }
    }

    /// Waits until a request may be sent.
    pub(crate) async fn wait(&self, endpoint: &'static str) -> Result<(), ProviderError> {
        let latest = Instant::now() + WAIT_MAX;
        loop {
            tokio::time::sleep_until(self.reserve_slot(endpoint, latest)?).await;
            // A pause that began meanwhile also applies to this request.
            if self.schedule.lock().paused_until.is_none_or(|until| until <= Instant::now()) {
                return Ok(());
            }
        }
    }

    /// Sends none of the account's requests for this long.
    pub(crate) fn pause(&self, duration: Duration) {
        let mut schedule = self.schedule.lock();
        schedule.paused_until = schedule.paused_until.max(Some(Instant::now() + duration.min(PAUSE_MAX)));
    }

    /// Reserves the earliest slot that both limits allow. It may lie between reserved slots, so a burst on one endpoint
    /// does not delay the others.
    fn reserve_slot(&self, endpoint: &'static str, latest: Instant) -> Result<Instant, ProviderError> {
        let now = Instant::now();
        let gap = self.limits.gap(self.limits.total);
        let mut turns = self.schedule.lock();
        while turns.taken.first().is_some_and(|&first| first + gap <= now) {
            turns.taken.pop_first();
        }
        let mut slot = turns.next.get(endpoint).map_or(now, |&next| next.max(now));
        slot = slot.max(turns.paused_until.unwrap_or(now));
        for &taken in turns.taken.range(slot.checked_sub(gap).unwrap_or(now)..) {
            if slot + gap <= taken {
                break;
            }
            slot = slot.max(taken + gap);
        }
        if slot > latest {
            return Err(ProviderError::Busy);
        }
        turns.taken.insert(slot);
        turns.next.insert(endpoint, slot + self.limits.gap(self.limits.per_endpoint));
        Ok(slot)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use futures::future::join_all;

    /// Returns the send times, in milliseconds, of requests that all arrive at once. Rejected requests are omitted.
    async fn send_times(gateways: u32, calls: impl Iterator<Item = &'static str>) -> Vec<u128> {
        let limiter = RateLimiter::new(Limits { total: 100, per_endpoint: 25, gateways });
        let start = Instant::now();
        let call = async |endpoint| limiter.wait(endpoint).await.ok().map(|()| start.elapsed().as_millis());
        join_all(calls.map(call)).await.into_iter().flatten().collect()
    }

    fn busiest_second(turns: &[u128]) -> usize {
        turns.iter().map(|from| turns.iter().filter(|at| (*from..from + 1_000).contains(at)).count()).max().unwrap()
    }

    #[tokio::test(start_paused = true)]
    async fn burst_is_rate_limited_and_excess_is_rejected() {
        let one = send_times(1, std::iter::repeat_n("begin", 10_000)).await;
        assert_eq!((busiest_second(&one), one.len()), (23, 113));
        let all = send_times(1, ["a", "b", "c", "d", "e", "f"].into_iter().cycle().take(600)).await;
        assert!((85..=100).contains(&busiest_second(&all)), "{}", busiest_second(&all));
        assert_eq!(busiest_second(&send_times(4, std::iter::repeat_n("begin", 100)).await), 6);
    }

    #[tokio::test(start_paused = true)]
    async fn pause_holds_back_every_endpoint_and_reserved_slot() {
        let limiter = RateLimiter::new(Limits { total: 100, per_endpoint: 1, gateways: 1 });
        let start = Instant::now();
        assert_eq!(limiter.wait("begin").await, Ok(()));
        let (reserved, ()) =
            tokio::join!(biased; limiter.wait("begin"), async { limiter.pause(Duration::from_secs(4)) });
        assert_eq!((reserved, start.elapsed().as_secs()), (Ok(()), 4));
        limiter.pause(Duration::from_secs(8));
        assert_eq!(limiter.wait("refund").await, Err(ProviderError::Busy));
        tokio::time::sleep(Duration::from_secs(4)).await;
        assert_eq!((limiter.wait("refund").await, start.elapsed().as_secs()), (Ok(()), 12));
    }

    #[tokio::test(start_paused = true)]
    async fn bulk_refunds_do_not_delay_payments() {
        let turns = send_times(1, std::iter::repeat_n("refund", 100).chain(["begin"])).await;
        assert!(turns[100] < 50, "{}", turns[100]);
    }
}
