//! Keeps calls within the limits of an account. Each gateway has an equal share of them.

use crate::ProviderError;
use parking_lot::Mutex;
use std::collections::{BTreeMap, BTreeSet};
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

/// The turns of the calls of an account.
pub(crate) struct Pace {
    pub(crate) limits: Limits,
    turns: Mutex<Turns>,
}

#[derive(Default)]
struct Turns {
    /// When calls leave, to any endpoint.
    taken: BTreeSet<Instant>,
    /// When the next call to each endpoint may leave.
    next: BTreeMap<&'static str, Instant>,
}

impl Pace {
    pub(crate) fn new(limits: Limits) -> Self {
        Self { limits, turns: Mutex::default() }
    }

    /// Waits for the turn of a call.
    pub(crate) async fn wait(&self, endpoint: &'static str) -> Result<(), ProviderError> {
        tokio::time::sleep_until(self.take(endpoint)?).await;
        Ok(())
    }

    /// The first moment that both limits allow. It may lie between the turns of others, so a crowd at one endpoint holds up
    /// no other.
    fn take(&self, endpoint: &'static str) -> Result<Instant, ProviderError> {
        let (now, gap, mut turns) = (Instant::now(), self.limits.gap(self.limits.in_all), self.turns.lock());
        while turns.taken.first().is_some_and(|&first| first + gap <= now) {
            turns.taken.pop_first();
        }
        let mut turn = turns.next.get(endpoint).map_or(now, |&next| next.max(now));
        for &taken in turns.taken.range(turn.checked_sub(gap).unwrap_or(now)..) {
            if turn + gap <= taken {
                break;
            }
            turn = turn.max(taken + gap);
        }
        if turn > now + WAIT_MAX {
            return Err(ProviderError::Busy);
        }
        turns.taken.insert(turn);
        turns.next.insert(endpoint, turn + self.limits.gap(self.limits.each_endpoint));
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
