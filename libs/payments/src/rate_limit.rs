//! Keeps calls within the limits of an account. Each gateway has an equal share of them.

use crate::ProviderError;
use parking_lot::Mutex;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use tokio::time::Instant;

/// How long a call waits for its turn. Whoever would wait longer is refused at once.
const WAIT_MAX: Duration = Duration::from_secs(5);
/// How much of a limit is used, in per cent. Calls that leave evenly do not arrive evenly.
const UTILISATION_PERCENT: u32 = 90;

/// How many calls a second a service allows an account.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Limits {
    pub(crate) total: u32,
    pub(crate) per_endpoint: u32,
    /// How many share them.
    pub(crate) gateways: u32,
}

impl Limits {
    /// How many payments a minute they allow. Each takes one call to begin, and about two to learn its outcome.
    pub(crate) fn per_minute(self) -> u32 {
        (self.per_endpoint * 60 / 2).min(self.total * 60 / 3) * UTILISATION_PERCENT / 100
    }

    fn gap(self, per_second: u32) -> Duration {
        Duration::from_secs(1) * self.gateways * 100 / (per_second * UTILISATION_PERCENT)
    }
}

/// The turns of the calls of an account.
pub(crate) struct RateLimiter {
    pub(crate) limits: Limits,
    schedule: Mutex<Schedule>,
}

#[derive(Default)]
struct Schedule {
    /// When calls leave, to any endpoint.
    taken: BTreeSet<Instant>,
    /// When the next call to each endpoint may leave.
    next: BTreeMap<&'static str, Instant>,
}

impl RateLimiter {
    pub(crate) fn new(limits: Limits) -> Self {
        Self { limits, schedule: Mutex::default() }
    }

    /// Waits for the turn of a call.
    pub(crate) async fn wait(&self, endpoint: &'static str) -> Result<(), ProviderError> {
        tokio::time::sleep_until(self.reserve_slot(endpoint)?).await;
        Ok(())
    }

    /// The first moment that both limits allow. It may lie between the turns of others, so a crowd at one endpoint holds up
    /// no other.
    fn reserve_slot(&self, endpoint: &'static str) -> Result<Instant, ProviderError> {
        let (now, gap, mut turns) = (Instant::now(), self.limits.gap(self.limits.total), self.schedule.lock());
        while turns.taken.first().is_some_and(|&first| first + gap <= now) {
            turns.taken.pop_first();
        }
        let mut slot = turns.next.get(endpoint).map_or(now, |&next| next.max(now));
        for &taken in turns.taken.range(slot.checked_sub(gap).unwrap_or(now)..) {
            if slot + gap <= taken {
                break;
            }
            slot = slot.max(taken + gap);
        }
        if slot > now + WAIT_MAX {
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

    /// When each of these calls leaves, in milliseconds, if all come at once. Those that are refused are left out.
    async fn turns(gateways: u32, calls: impl Iterator<Item = &'static str>) -> Vec<u128> {
        let (limiter, start) = (RateLimiter::new(Limits { total: 100, per_endpoint: 25, gateways }), Instant::now());
        let call = async |endpoint| limiter.wait(endpoint).await.ok().map(|()| start.elapsed().as_millis());
        join_all(calls.map(call)).await.into_iter().flatten().collect()
    }

    fn busiest_second(turns: &[u128]) -> usize {
        turns.iter().map(|from| turns.iter().filter(|at| (*from..from + 1_000).contains(at)).count()).max().unwrap()
    }

    #[tokio::test(start_paused = true)]
    async fn burst_is_rate_limited_and_excess_is_rejected() {
        let one = turns(1, std::iter::repeat_n("begin", 10_000)).await;
        assert_eq!((busiest_second(&one), one.len()), (23, 113));
        let all = turns(1, ["a", "b", "c", "d", "e", "f"].into_iter().cycle().take(600)).await;
        assert!((85..=100).contains(&busiest_second(&all)), "{}", busiest_second(&all));
        assert_eq!(busiest_second(&turns(4, std::iter::repeat_n("begin", 100)).await), 6);
    }

    #[tokio::test(start_paused = true)]
    async fn bulk_refunds_do_not_delay_payments() {
        let turns = turns(1, std::iter::repeat_n("refund", 100).chain(["begin"])).await;
        assert!(turns[100] < 50, "{}", turns[100]);
    }
}
