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
pub(super) enum Asked {
    /// Only the leader.
    Leader,
    /// Any replica.
    Replica,
}

/// A group, and who of it has to answer.
pub(super) type Party = (GroupId, Asked);

/// What is known about the answers of all groups.
pub(super) struct Silences {
    heard: Mutex<BTreeMap<Party, Heard>>,
    /// Those that give no answer, and since when.
    silent: watch::Sender<BTreeMap<Party, Instant>>,
}

/// The last answer.
#[derive(Clone, Copy)]
struct Heard {
    at: Instant,
    /// The highest log index of all answers.
    index: u64,
}

impl Default for Silences {
    fn default() -> Self {
        Self { heard: Mutex::default(), silent: watch::Sender::new(BTreeMap::new()) }
    }
}

impl Silences {
    /// For how long there was no answer, if a request that may wait for `patience` would wait in vain.
    pub(super) fn overdue(&self, party: Party, patience: Duration) -> Option<Duration> {
        self.silent.borrow().get(&party).map(Instant::elapsed).filter(|silent| *silent >= patience)
    }

    /// Whether there is no answer since exactly `since`.
    pub(super) fn is_silent_since(&self, party: Party, since: Instant) -> bool {
        self.silent.borrow().get(&party) == Some(&since)
    }

    /// Whether an answer has shown that the group has applied this index.
    pub(super) fn has_reached(&self, party: Party, index: u64) -> bool {
        index == 0 || self.heard.lock().get(&party).is_some_and(|heard| heard.index >= index)
    }

    /// Notes an answer that includes this log index.
    pub(super) fn answered(&self, (group, asked): Party, index: u64) {
        // The leader is a replica, too.
        let parties = [(group, Asked::Replica), (group, Asked::Leader)];
        let parties = if asked == Asked::Leader { &parties[..] } else { &parties[..1] };
        let at = Instant::now();
        let mut heard = self.heard.lock();
        for party in parties {
            let last = heard.entry(*party).or_insert(Heard { at, index });
            *last = Heard { at, index: last.index.max(index) };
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
    pub(super) fn unanswered(&self, party: Party, begun: Instant, patience: Duration) -> bool {
        // One that ended early says nothing: somebody may have answered that there is no leader yet.
        let is_whole = begun.elapsed() >= patience.mul_f64(0.9);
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
    pub(super) async fn begins(&self, party: Party) {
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
pub(super) async fn look_for(
    party: Party,
    since: Instant,
    cluster: Weak<dyn Cluster>,
    silences: Weak<Silences>,
    patience: Duration,
) {
    let (group, asked) = party;
    let consistency = if asked == Asked::Leader { Consistency::Linearizable } else { Consistency::AppliedMin(0) };
    let mut pause = PAUSE_MIN;
    loop {
        tokio::time::sleep(pause).await;
        pause = (pause * 2).min(PAUSE_MAX);
        let (Some(cluster), Some(silences)) = (cluster.upgrade(), silences.upgrade()) else { return };
        if !silences.is_silent_since(party, since) {
            return;
        }
        let answer = if group == GroupId::DIRECTORY {
            let query = DirectoryQuery::Groups;
            cluster.query::<Directory>(group, &query, consistency, patience).await.map(|(_, position)| position.index)
        } else {
            let query = ShardQuery::History;
            cluster.query::<Shard>(group, &query, consistency, patience).await.map(|(_, position)| position.index)
        };
        match answer {
            Ok(index) => silences.answered(party, index),
            // A node of an older version does not know the query. But it is there.
            Err(QueryError::Malformed(_)) => silences.answered(party, 0),
            Err(QueryError::Unavailable(_)) => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use tokio::time::advance;

    const PATIENCE: Duration = Duration::from_secs(2);
    const LEADER: Party = (GroupId(1), Asked::Leader);
    const REPLICA: Party = (GroupId(1), Asked::Replica);

    #[tokio::test(start_paused = true)]
    async fn a_group_is_silent_once_a_request_has_waited_in_vain_and_nobody_was_answered() {
        let silences = Silences::default();
        let begun = Instant::now();
        advance(PATIENCE / 2).await;
        assert!(!silences.unanswered(LEADER, begun, PATIENCE), "it ended early");
        silences.answered(LEADER, 7);
        advance(PATIENCE).await;
        assert!(!silences.unanswered(LEADER, begun, PATIENCE), "another was answered");
        let begun = Instant::now();
        advance(PATIENCE).await;
        assert!(silences.unanswered(LEADER, begun, PATIENCE) && !silences.unanswered(LEADER, begun, PATIENCE));
        assert_eq!(silences.overdue(LEADER, PATIENCE), Some(PATIENCE));
        assert_eq!(silences.overdue(LEADER, 2 * PATIENCE), None, "whoever may wait longer still waits");
        assert_eq!((silences.overdue(REPLICA, PATIENCE), silences.groups()), (None, 1));
        silences.answered(LEADER, 7);
        assert_eq!((silences.overdue(LEADER, PATIENCE), silences.groups()), (None, 0));
    }

    #[tokio::test(start_paused = true)]
    async fn a_leader_that_answers_is_a_replica_that_answers() {
        let silences = Silences::default();
        let begun = Instant::now();
        advance(PATIENCE).await;
        assert!(silences.unanswered(REPLICA, begun, PATIENCE));
        silences.begins(REPLICA).await;
        assert!(!silences.has_reached(REPLICA, 1) && silences.has_reached(REPLICA, 0));
        silences.answered(LEADER, 7);
        assert!(silences.has_reached(REPLICA, 7) && !silences.has_reached(REPLICA, 8));
        assert_eq!(silences.overdue(REPLICA, PATIENCE), None);
    }
}
