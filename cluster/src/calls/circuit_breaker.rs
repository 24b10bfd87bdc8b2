//! A circuit breaker for unresponsive groups.
//!
//! A request to such a group waits for its whole timeout, and thousands of them would exhaust a gateway. So the breaker
//! opens once a request has timed out while no other request got a response. Further requests then fail fast, and one
//! probe at a time checks whether the group has recovered.

use crate::{Cluster, Consistency, QueryError};
use parking_lot::Mutex;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Weak;
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::Instant;
use vestibule_engine::{DirectoryQuery, GroupId, ShardQuery};

/// The backoff between probes, which doubles up to the maximum. Each probe has the normal query timeout.
const PROBE_BACKOFF_MIN: Duration = Duration::from_millis(100);
const PROBE_BACKOFF_MAX: Duration = Duration::from_secs(1);

/// A cluster that starts along with this process gets this long to form before a group's silence is logged.
const STARTUP_GRACE: Duration = Duration::from_secs(30);

/// The kind of replica that must serve a request.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Responder {
    /// Only the leader.
    Leader,
    /// Any replica.
    Replica,
}

/// A group and the kind of replica needed. Each pair has its own breaker state.
pub(super) type BreakerKey = (GroupId, Responder);

/// The breaker state of all groups.
pub(super) struct CircuitBreaker {
    created_at: Instant,
    last_responses: Mutex<BTreeMap<BreakerKey, LastResponse>>,
    /// The time at which each open breaker opened.
    unresponsive: watch::Sender<BTreeMap<BreakerKey, Instant>>,
}

/// The most recent response from a target.
#[derive(Clone, Copy)]
struct LastResponse {
    at: Instant,
    /// The highest log index of all answers.
    index: u64,
}

impl Default for CircuitBreaker {
    fn default() -> Self {
        Self {
            created_at: Instant::now(),
            last_responses: Mutex::default(),
            unresponsive: watch::Sender::new(BTreeMap::new()),
        }
    }
}

impl CircuitBreaker {
    /// How long the target has been unresponsive, if a request with this `timeout` should fail fast.
    pub(super) fn open_for(&self, key: BreakerKey, timeout: Duration) -> Option<Duration> {
        self.unresponsive.borrow().get(&key).map(Instant::elapsed).filter(|silent| *silent >= timeout)
    }

    /// Whether the outage that began at `since` is still ongoing.
    pub(super) fn is_open_since(&self, key: BreakerKey, since: Instant) -> bool {
        self.unresponsive.borrow().get(&key) == Some(&since)
    }

    /// Whether an answer has shown that the group has applied this index.
    pub(super) fn has_applied(&self, key: BreakerKey, index: u64) -> bool {
        index == 0 || self.last_responses.lock().get(&key).is_some_and(|received| received.index >= index)
    }

    /// Records a response at this log index.
    pub(super) fn record_response(&self, (group, responder): BreakerKey, index: u64) {
        // The leader is a replica, too.
        let keys = [(group, Responder::Replica), (group, Responder::Leader)];
        let keys = if responder == Responder::Leader { &keys[..] } else { &keys[..1] };
        let at = Instant::now();
        let mut received = self.last_responses.lock();
        for key in keys {
            let last = received.entry(*key).or_insert(LastResponse { at, index });
            *last = LastResponse { at, index: last.index.max(index) };
        }
        drop(received);
        if self.unresponsive.borrow().is_empty() {
            return;
        }
        let is_back = self.unresponsive.send_if_modified(|silent| {
            let before = silent.len();
            silent.retain(|key, _| !keys.contains(key));
            silent.len() < before
        });
        if is_back {
            tracing::info!(event = "group_responding", %group, "the group is responding again");
        }
    }

    /// Records that a request sent at `begun` with this `timeout` got no response. Returns whether this opened the
    /// breaker.
    pub(super) fn record_timeout(&self, key: BreakerKey, begun: Instant, timeout: Duration) -> bool {
        // A request that failed early proves nothing: a node may have replied that there is no leader yet.
        let used_full_timeout = begun.elapsed() >= timeout.mul_f64(0.9);
        let was_heard = self.last_responses.lock().get(&key).is_some_and(|received| received.at >= begun);
        if !used_full_timeout || was_heard {
            return false;
        }
        let is_news = self.unresponsive.send_if_modified(|silent| {
            let is_news = !silent.contains_key(&key);
            silent.entry(key).or_insert(begun);
            is_news
        });
        if is_news && !self.may_be_starting(key) {
            log_unresponsive(key.0);
        }
        is_news
    }

    fn may_be_starting(&self, key: BreakerKey) -> bool {
        self.created_at.elapsed() < STARTUP_GRACE && !self.last_responses.lock().contains_key(&key)
    }

    /// Waits until the breaker opens.
    pub(super) async fn wait_until_open(&self, key: BreakerKey) {
        // The sender lives as long as `self`.
        let _ = self.unresponsive.subscribe().wait_for(|silent| silent.contains_key(&key)).await;
    }

    /// The number of unresponsive groups.
    pub(super) fn unresponsive_group_count(&self) -> usize {
        let silent = self.unresponsive.borrow();
        silent.keys().map(|(group, _)| *group).collect::<BTreeSet<GroupId>>().len()
    }
}

fn log_unresponsive(group: GroupId) {
    tracing::warn!(event = "group_unresponsive", %group, "the group is not responding: requests for its showtimes fail fast");
}

/// Probes a group that has been unresponsive since `since` until it responds. Sends one query at a time, however many
/// callers wait.
pub(super) async fn probe_until_recovered(
    key: BreakerKey,
    since: Instant,
    cluster: Weak<dyn Cluster>,
    breaker: Weak<CircuitBreaker>,
    timeout: Duration,
) {
    let (group, responder) = key;
    let consistency =
        if responder == Responder::Leader { Consistency::Linearizable } else { Consistency::AppliedMin(0) };
    let mut pause = PROBE_BACKOFF_MIN;
    let mut is_logged = !breaker.upgrade().is_some_and(|it| it.may_be_starting(key));
    loop {
        tokio::time::sleep(pause).await;
        pause = (pause * 2).min(PROBE_BACKOFF_MAX);
        let (Some(cluster), Some(breaker)) = (cluster.upgrade(), breaker.upgrade()) else { return };
        if !breaker.is_open_since(key, since) {
            return;
        }
        if !is_logged && !breaker.may_be_starting(key) {
            is_logged = true;
            log_unresponsive(group);
        }
        let answer = if group == GroupId::DIRECTORY {
            let query = DirectoryQuery::Groups;
            cluster.query(group, &query, consistency, timeout).await.map(|(_, position)| position.index)
        } else {
            let query = ShardQuery::History;
            cluster.query(group, &query, consistency, timeout).await.map(|(_, position)| position.index)
        };
        match answer {
            Ok(index) => breaker.record_response(key, index),
            // An older node does not support the query, but its error is a response too.
            Err(QueryError::Malformed(_)) => breaker.record_response(key, 0),
            Err(QueryError::Unavailable(_)) => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use tokio::time::advance;

    const TIMEOUT: Duration = Duration::from_secs(2);
    const LEADER: BreakerKey = (GroupId(1), Responder::Leader);
    const REPLICA: BreakerKey = (GroupId(1), Responder::Replica);

    #[tokio::test(start_paused = true)]
    async fn breaker_opens_after_timeout_without_other_responses() {
        let breaker = CircuitBreaker::default();
        let begun = Instant::now();
        advance(TIMEOUT / 2).await;
        assert!(!breaker.record_timeout(LEADER, begun, TIMEOUT), "an early timeout does not open the breaker");
        breaker.record_response(LEADER, 7);
        advance(TIMEOUT).await;
        assert!(
            !breaker.record_timeout(LEADER, begun, TIMEOUT),
            "the breaker stays closed if another call was answered"
        );
        let begun = Instant::now();
        advance(TIMEOUT).await;
        assert!(breaker.record_timeout(LEADER, begun, TIMEOUT) && !breaker.record_timeout(LEADER, begun, TIMEOUT));
        assert_eq!(breaker.open_for(LEADER, TIMEOUT), Some(TIMEOUT));
        assert_eq!(breaker.open_for(LEADER, 2 * TIMEOUT), None, "a request with a longer timeout still waits");
        assert_eq!((breaker.open_for(REPLICA, TIMEOUT), breaker.unresponsive_group_count()), (None, 1));
        breaker.record_response(LEADER, 7);
        assert_eq!((breaker.open_for(LEADER, TIMEOUT), breaker.unresponsive_group_count()), (None, 0));
    }

    #[tokio::test(start_paused = true)]
    async fn leader_response_closes_replica_breaker() {
        let breaker = CircuitBreaker::default();
        let begun = Instant::now();
        advance(TIMEOUT).await;
        assert!(breaker.record_timeout(REPLICA, begun, TIMEOUT));
        breaker.wait_until_open(REPLICA).await;
        assert!(!breaker.has_applied(REPLICA, 1) && breaker.has_applied(REPLICA, 0));
        breaker.record_response(LEADER, 7);
        assert!(breaker.has_applied(REPLICA, 7) && !breaker.has_applied(REPLICA, 8));
        assert_eq!(breaker.open_for(REPLICA, TIMEOUT), None);
    }
}
