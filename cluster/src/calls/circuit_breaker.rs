//! Groups that give no answer.
//!
//! A request for such a group waits as long as it may, and in vain. Thousands of them would fill a gateway. So once
//! one has waited that long, and nobody else got an answer meanwhile, the others are refused at once. From then on one
//! query at a time asks whether the group is back.

use crate::{Cluster, Consistency, QueryError};
use parking_lot::Mutex;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Weak;
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::Instant;
use vestibule_engine::{Directory, DirectoryQuery, GroupId, Shard, ShardQuery};

/// The pause before a silent group is asked again; it doubles up to the maximum. Each time, the group may take as long
/// to answer as for any query.
const PAUSE_MIN: Duration = Duration::from_millis(100);
const PAUSE_MAX: Duration = Duration::from_secs(1);

/// Who has to answer a request.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Responder {
    /// Only the leader.
    Leader,
    /// Any replica.
    Replica,
}

/// A group, and who of it has to answer.
pub(super) type BreakerKey = (GroupId, Responder);

/// What is known about the answers of all groups.
pub(super) struct CircuitBreaker {
    heard: Mutex<BTreeMap<BreakerKey, LastResponse>>,
    /// Those that give no answer, and since when.
    silent: watch::Sender<BTreeMap<BreakerKey, Instant>>,
}

/// The last answer.
#[derive(Clone, Copy)]
struct LastResponse {
    at: Instant,
    /// The highest log index of all answers.
    index: u64,
}

impl Default for CircuitBreaker {
    fn default() -> Self {
        Self { heard: Mutex::default(), silent: watch::Sender::new(BTreeMap::new()) }
    }
}

impl CircuitBreaker {
    /// For how long there was no answer, if a request that may wait for `patience` would wait in vain.
    pub(super) fn overdue(&self, party: BreakerKey, timeout: Duration) -> Option<Duration> {
        self.silent.borrow().get(&party).map(Instant::elapsed).filter(|silent| *silent >= timeout)
    }

    /// Whether there is no answer since exactly `since`.
    pub(super) fn is_silent_since(&self, party: BreakerKey, since: Instant) -> bool {
        self.silent.borrow().get(&party) == Some(&since)
    }

    /// Whether an answer has shown that the group has applied this index.
    pub(super) fn has_reached(&self, party: BreakerKey, index: u64) -> bool {
        index == 0 || self.heard.lock().get(&party).is_some_and(|heard| heard.index >= index)
    }

    /// Notes an answer that includes this log index.
    pub(super) fn record_response(&self, (group, asked): BreakerKey, index: u64) {
        // The leader is a replica, too.
        let parties = [(group, Responder::Replica), (group, Responder::Leader)];
        let parties = if asked == Responder::Leader { &parties[..] } else { &parties[..1] };
        let at = Instant::now();
        let mut heard = self.heard.lock();
        for party in parties {
            let last = heard.entry(*party).or_insert(LastResponse { at, index });
            *last = LastResponse { at, index: last.index.max(index) };
        }
        drop(heard);
        if self.silent.borrow().is_empty() {
            return;
        }
        let is_back = self.silent.send_if_modified(|silent| {
            let before = silent.len();
            silent.retain(|party, _| !parties.contains(party));
            silent.len() < before
        });
        if is_back {
            tracing::warn!(%group, "the group answers again");
        }
    }

    /// A request that began at `begun` and could wait for `patience` got no answer. Returns whether that is the first
    /// sign that the group is silent.
    pub(super) fn record_timeout(&self, party: BreakerKey, begun: Instant, timeout: Duration) -> bool {
        // One that ended early says nothing: somebody may have answered that there is no leader yet.
        let is_whole = begun.elapsed() >= timeout.mul_f64(0.9);
        let was_heard = self.heard.lock().get(&party).is_some_and(|heard| heard.at >= begun);
        if !is_whole || was_heard {
            return false;
        }
        let is_news = self.silent.send_if_modified(|silent| {
            let is_news = !silent.contains_key(&party);
            silent.entry(party).or_insert(begun);
            is_news
        });
        if is_news {
            tracing::warn!(group = %party.0, "the group gives no answer: requests for its shows are refused at once");
        }
        is_news
    }

    /// Waits until the group gives no answer.
    pub(super) async fn wait_until_open(&self, party: BreakerKey) {
        // The sender lives as long as `self`.
        let _ = self.silent.subscribe().wait_for(|silent| silent.contains_key(&party)).await;
    }

    /// The groups that give no answer.
    pub(super) fn groups(&self) -> usize {
        let silent = self.silent.borrow();
        silent.keys().map(|(group, _)| *group).collect::<BTreeSet<GroupId>>().len()
    }
}

/// Asks a group that is silent since `since` until it answers: one query at a time, however many people wait.
pub(super) async fn probe_until_recovered(
    party: BreakerKey,
    since: Instant,
    cluster: Weak<dyn Cluster>,
    breaker: Weak<CircuitBreaker>,
    timeout: Duration,
) {
    let (group, asked) = party;
    let consistency = if asked == Responder::Leader { Consistency::Linearizable } else { Consistency::AppliedMin(0) };
    let mut pause = PAUSE_MIN;
    loop {
        tokio::time::sleep(pause).await;
        pause = (pause * 2).min(PAUSE_MAX);
        let (Some(cluster), Some(breaker)) = (cluster.upgrade(), breaker.upgrade()) else { return };
        if !breaker.is_silent_since(party, since) {
            return;
        }
        let answer = if group == GroupId::DIRECTORY {
            let query = DirectoryQuery::Groups;
            cluster.query::<Directory>(group, &query, consistency, timeout).await.map(|(_, position)| position.index)
        } else {
            let query = ShardQuery::History;
            cluster.query::<Shard>(group, &query, consistency, timeout).await.map(|(_, position)| position.index)
        };
        match answer {
            Ok(index) => breaker.record_response(party, index),
            // A node of an older version does not know the query. But it is there.
            Err(QueryError::Malformed(_)) => breaker.record_response(party, 0),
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
        assert!(!breaker.record_timeout(LEADER, begun, TIMEOUT), "it ended early");
        breaker.record_response(LEADER, 7);
        advance(TIMEOUT).await;
        assert!(!breaker.record_timeout(LEADER, begun, TIMEOUT), "another was answered");
        let begun = Instant::now();
        advance(TIMEOUT).await;
        assert!(breaker.record_timeout(LEADER, begun, TIMEOUT) && !breaker.record_timeout(LEADER, begun, TIMEOUT));
        assert_eq!(breaker.overdue(LEADER, TIMEOUT), Some(TIMEOUT));
        assert_eq!(breaker.overdue(LEADER, 2 * TIMEOUT), None, "whoever may wait longer still waits");
        assert_eq!((breaker.overdue(REPLICA, TIMEOUT), breaker.groups()), (None, 1));
        breaker.record_response(LEADER, 7);
        assert_eq!((breaker.overdue(LEADER, TIMEOUT), breaker.groups()), (None, 0));
    }

    #[tokio::test(start_paused = true)]
    async fn leader_response_closes_replica_breaker() {
        let breaker = CircuitBreaker::default();
        let begun = Instant::now();
        advance(TIMEOUT).await;
        assert!(breaker.record_timeout(REPLICA, begun, TIMEOUT));
        breaker.wait_until_open(REPLICA).await;
        assert!(!breaker.has_reached(REPLICA, 1) && breaker.has_reached(REPLICA, 0));
        breaker.record_response(LEADER, 7);
        assert!(breaker.has_reached(REPLICA, 7) && !breaker.has_reached(REPLICA, 8));
        assert_eq!(breaker.overdue(REPLICA, TIMEOUT), None);
    }
}
