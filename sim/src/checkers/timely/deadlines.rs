//! Liveness: under a healthy leader, deadlines are processed within a bound, even without requests.

use super::{Health, time_of};
use std::collections::BTreeMap;
use std::time::Duration;
use vestibule_engine::{GroupId, Timestamp};

/// How long a new leader may take until it has compared clocks and its followers have caught up.
const SETTLING: Duration = Duration::from_secs(2);
/// The allowed delay, which covers small clock skew and the time to commit an entry.
const LATE_MAX: Duration = Duration::from_millis(750);

/// `election` is the maximum duration of an election. It is added only after a leader has begun a leadership transfer:
/// that leader stops proposing, and if the transfer fails, it still counts as the leader until a successor is elected.
pub(super) fn check(
    now: Duration,
    election: Duration,
    health: &Health,
    due: &BTreeMap<GroupId, Timestamp>,
) -> Result<(), String> {
    for (group, since) in &health.led_since {
        let allowance = if health.transferring.contains(group) { election } else { Duration::ZERO };
        if let Some(due) = due.get(group).map(|due| time_of(*due))
            && now > due.max(*since + SETTLING) + LATE_MAX + allowance
        {
            let late = now - due;
            let led = now - *since;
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

    const GROUP: GroupId = GroupId(1);

    /// Checks a deadline at 10 s, with elections of 700 ms.
    fn check_at(now_ms: u64, health: &Health) -> Result<(), String> {
        let due = BTreeMap::from([(GROUP, Timestamp(EPOCH.as_millis() as u64 + 10_000))]);
        check(Duration::from_millis(now_ms), Duration::from_millis(700), health, &due)
    }

    fn led_since(millis: u64) -> Health {
        Health { led_since: [(GROUP, Duration::from_millis(millis))].into(), ..Health::default() }
    }

    #[test]
    fn detects_overdue_deadline_under_healthy_leader() {
        check_at(10_750, &led_since(0)).expect("a delay within the limit is allowed");
        check_at(10_751, &led_since(0)).expect_err("a delay beyond the limit must fail");
        check_at(30_000, &Health::default()).expect("deadlines may slip without a leader");
        check_at(30_000, &led_since(28_000)).expect("a new leader gets a grace period");
        check_at(30_000, &led_since(27_000)).expect_err("a delay after the grace period must fail");
    }

    #[test]
    fn leadership_transfer_allows_one_election_in_its_group() {
        let transferring = |group| Health { transferring: [group].into(), ..led_since(0) };
        check_at(11_450, &transferring(GROUP)).expect("a failed transfer needs an election");
        check_at(11_451, &transferring(GROUP)).expect_err("a delay beyond the election must fail");
        check_at(10_751, &transferring(GroupId(2))).expect_err("another group's transfer is no excuse");
    }
}
