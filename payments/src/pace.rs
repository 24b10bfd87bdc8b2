//! Keeps calls within the limits of an account. Each gateway has an equal share of them.

use crate::ProviderError;
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::time::Duration;
use tokio::time::Instant;

/// How long a call waits for its turn. Whoever would wait longer is refused at once.
const WAIT_MAX: Duration = Duration::from_secs(5);
/// How much of a limit is used, in per cent. Calls that leave evenly do not arrive evenly.
const USED: u32 = 90;

/// How many calls a second a service allows an account.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Limits {
    pub(crate) in_all: u32,
    pub(crate) each_endpoint: u32,
    /// How many share them.
    pub(crate) gateways: u32,
}

impl Limits {
    /// How many payments a minute they allow. Each takes one call to begin, and about two to learn its outcome.
    pub(crate) fn per_minute(self) -> u32 {
        (self.each_endpoint * 60 / 2).min(self.in_all * 60 / 3) * USED / 100
    }

    fn gap(self, per_second: u32) -> Duration {
        Duration::from_secs(1) * self.gateways * 100 / (per_second * USED)
    }
}

/// When the next call may leave: any, and one to each endpoint.
pub(crate) struct Pace {
    pub(crate) limits: Limits,
    next: Mutex<BTreeMap<Option<&'static str>, Instant>>,
}

impl Pace {
    pub(crate) fn new(limits: Limits) -> Self {
        Self { limits, next: Mutex::default() }
    }

    /// Waits for the turn of a call. It waits for its endpoint first, so that a crowd at one holds up no other.
    pub(crate) async fn wait(&self, endpoint: &'static str) -> Result<(), ProviderError> {
        tokio::time::sleep_until(self.take(Some(endpoint), self.limits.each_endpoint)?).await;
        tokio::time::sleep_until(self.take(None, self.limits.in_all)?).await;
        Ok(())
    }

    fn take(&self, of: Option<&'static str>, per_second: u32) -> Result<Instant, ProviderError> {
        let (now, mut all) = (Instant::now(), self.next.lock());
        let next = all.entry(of).or_insert(now);
        let turn = (*next).max(now);
        if turn > now + WAIT_MAX {
            return Err(ProviderError::Busy);
        }
        *next = turn + self.limits.gap(per_second);
        Ok(turn)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use futures::future::join_all;

    /// When each of these calls leaves, in milliseconds, if all come at once. Those that are refused are left out.
    async fn turns(gateways: u32, calls: impl Iterator<Item = &'static str>) -> Vec<u128> {
        let (pace, start) = (Pace::new(Limits { in_all: 100, each_endpoint: 25, gateways }), Instant::now());
        let call = async |endpoint| pace.wait(endpoint).await.ok().map(|()| start.elapsed().as_millis());
        join_all(calls.map(call)).await.into_iter().flatten().collect()
    }

    fn busiest_second(turns: &[u128]) -> usize {
        turns.iter().map(|from| turns.iter().filter(|at| (*from..from + 1_000).contains(at)).count()).max().unwrap()
    }

    #[tokio::test(start_paused = true)]
    async fn a_crowd_stays_within_the_limits_and_the_rest_is_refused() {
        let one = turns(1, std::iter::repeat_n("begin", 10_000)).await;
        assert_eq!((busiest_second(&one), one.len()), (23, 113));
        let all = turns(1, ["a", "b", "c", "d", "e", "f"].into_iter().cycle().take(600)).await;
        assert!((85..=100).contains(&busiest_second(&all)), "{}", busiest_second(&all));
        assert_eq!(busiest_second(&turns(4, std::iter::repeat_n("begin", 100)).await), 6);
    }

    #[tokio::test(start_paused = true)]
    async fn refunds_of_a_whole_date_hold_up_no_buyer() {
        let turns = turns(1, std::iter::repeat_n("refund", 100).chain(["begin"])).await;
        assert!(turns[100] < 50, "{}", turns[100]);
    }
}
