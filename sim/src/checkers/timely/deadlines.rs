//! Liveness: under a healthy leader, deadlines are processed within a bound, even without requests.

use super::{Health, time_of};
use std::collections::BTreeMap;
use std::time::Duration;
use vestibule_engine::{GroupId, Timestamp};

/// How long a new leader may take until it has compared clocks and its followers have caught up.
const SETTLING: Duration = Duration::from_secs(2);
/// The allowed delay, which covers small clock skew and the time to commit an entry.
const LATE_MAX: Duration = Duration::from_millis(750);

/// `election` is the maximum duration of an election. A leader stops proposing during a leadership transfer, and if the
/// transfer fails, it still counts as the leader until a successor is elected.
pub(super) fn check(
    now: Duration,
    election: Duration,
    health: &Health,
    due: &BTreeMap<GroupId, Timestamp>,
) -> Result<(), String> {
    for (group, since) in &health.led_since {
        if let Some(due) = due.get(group).map(|due| time_of(*due))
            && now > due.max(*since + SETTLING) + LATE_MAX + election
        {
            let (late, led) = (now - due, now - *since);
            return Err(format!(
                "{group}: a deadline is overdue by {late:?}, although the leader has been healthy for {led:?}"
            ));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::clock::EPOCH;

    #[test]
    fn detects_overdue_deadline_under_healthy_leader() {
        let due = BTreeMap::from([(GroupId(1), Timestamp(EPOCH.as_millis() as u64 + 10_000))]);
        let check = |now, led_since: Option<u64>| {
            let led_since = led_since.map(|since| (GroupId(1), Duration::from_millis(since))).into_iter().collect();
            check(Duration::from_millis(now), Duration::ZERO, &Health { led_since, ..Health::default() }, &due)
        };
        check(10_750, Some(0)).expect("a delay within the limit is allowed");
        check(10_751, Some(0)).expect_err("a delay beyond the limit must fail");
        check(30_000, None).expect("deadlines may slip without a leader");
        check(30_000, Some(28_000)).expect("a new leader gets a grace period");
        check(30_000, Some(27_000)).expect_err("a delay after the grace period must fail");
    }
}
