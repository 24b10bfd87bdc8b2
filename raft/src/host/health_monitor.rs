//! Probes this node's links, and resigns its leaderships when another voter would clearly serve better.
//!
//! Raft replaces only a leader that falls silent. A leader with a slow link, a hung disk, too little processor time or
//! an unreachable port keeps sending heartbeats, so it has to notice by itself. It compares the voters' health reports
//! ([`HealthReports::better_leaders`]). Gateways have no say, so that one gateway's bad link moves no leader.

use crate::group::Group;
use crate::host::step_down::StepDown;
use crate::host::steps;
use crate::peers::clock_watch::OffsetProbe;
use crate::peers::health::millis;
use crate::types::NodeId;
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use std::time::Duration;
use tokio::task::JoinSet;
use tokio::time::{Instant, MissedTickBehavior};
use vestibule_cluster::node_health::HealthReports;
use vestibule_engine::GroupId;

const INTERVAL: Duration = Duration::from_millis(200);
/// How long a node stays degraded after the last finding. It also resigns from a group at most once in this time.
const HOLD_DOWN: Duration = Duration::from_secs(10);
/// A node stands for election after all if the better voters have found no leader for this many election timeouts.
const DEFER_TIMEOUTS_MAX: u32 = 10;
/// Over how many checks stalls are judged.
const STALL_WINDOW: usize = 15;

pub(crate) struct HealthMonitor {
    node: Arc<StepDown>,
    groups: BTreeMap<GroupId, Findings>,
    /// When this node was last found to be degraded.
    degraded_at: Option<Instant>,
    /// Since when it has been degraded, and whether that was logged.
    degraded_since: Option<Instant>,
    has_warned: bool,
    /// How late the last checks began.
    delays: VecDeque<Duration>,
}

/// How this node compares with the other voters of one group.
#[derive(Default)]
struct Findings {
    /// For how long another voter has been clearly better.
    worse: LeakyBucket,
    /// The same with half the tolerance. This keeps leaderships away from a node that is close to resigning.
    nearly_worse: LeakyBucket,
    leaderless_since: Option<Instant>,
    resigned_at: Option<Instant>,
}

/// Judges a fault that may come and go. It fills while the fault is seen, and drains half as fast, so a fault that is seen in
/// over a third of the checks fills it, and one good sample does not empty it.
#[derive(Default)]
struct LeakyBucket {
    level: Duration,
}

impl LeakyBucket {
    /// Records one check, and returns whether the fault is seen and has lasted longer than `lasting`.
    fn record(&mut self, is_seen: bool, lasting: Duration) -> bool {
        self.level = if is_seen { self.level.min(lasting) + INTERVAL } else { self.level.saturating_sub(INTERVAL / 2) };
        is_seen && self.level > lasting
    }
}

/// Tracks since when a condition holds, and returns for how long it has.
fn track(since: &mut Option<Instant>, holds: bool) -> Duration {
    *since = holds.then(|| since.unwrap_or_else(Instant::now));
    since.map_or(Duration::ZERO, |since| since.elapsed())
}

impl HealthMonitor {
    pub(crate) fn new(node: Arc<StepDown>) -> Self {
        Self {
            node,
            groups: BTreeMap::new(),
            degraded_at: None,
            degraded_since: None,
            has_warned: false,
            delays: VecDeque::from([Duration::ZERO; STALL_WINDOW]),
        }
    }

    pub(crate) async fn run(mut self) {
        let mut ticks = tokio::time::interval(INTERVAL);
        let mut probes = JoinSet::new();
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            let due = ticks.tick().await;
            self.record_delay(due.elapsed());
            self.check();
            while probes.try_join_next().is_some() {}
            let members: Vec<NodeId> = self.node.peers.roster().members().into_keys().collect();
            for peer in self.node.peers.health.begin_probes(&members) {
                probes.spawn(probe(self.node.clone(), peer));
            }
        }
    }

    fn record_delay(&mut self, delay: Duration) {
        self.delays.pop_front();
        self.delays.push_back(delay);
        let mut sorted = Vec::from(self.delays.clone());
        sorted.sort_unstable();
        let stall_ms = millis(sorted[STALL_WINDOW * 2 / 3]);
        self.node.peers.health.update_own(|own| own.stall_ms = stall_ms);
    }

    fn check(&mut self) {
        let node = self.node.clone();
        let health = &node.peers.health;
        if health.has_suspects() || !self.groups.is_empty() {
            let reports = health.reports();
            let mut earlier = std::mem::take(&mut self.groups);
            for group in node.groups.all() {
                self.check_group(&group, &reports, earlier.remove(&group.id).unwrap_or_default());
            }
        }
        self.degraded_at.take_if(|at| at.elapsed() >= HOLD_DOWN);
        let is_degraded = self.degraded_at.is_some();
        track(&mut self.degraded_since, is_degraded);
        // Peers that have just stopped look better than this node, until their last reports expire.
        let seen_for = self.degraded_at.zip(self.degraded_since).map(|(at, since)| at.saturating_duration_since(since));
        if !self.has_warned && seen_for > Some(health.report_age_max()) {
            self.has_warned = true;
            tracing::warn!(
                event = "node_degraded",
                sync_ms = health.own().sync_ms,
                stall_ms = health.own().stall_ms,
                "this node's disk or network is much slower than its peers': it gives up its leaderships"
            );
        } else if self.has_warned && !is_degraded {
            self.has_warned = false;
            tracing::info!(event = "node_recovered", "this node is as fast as its peers again");
        }
        let cannot_lead = node.cannot_lead();
        health.update_own(|own| {
            own.is_degraded = is_degraded;
            own.cannot_lead = cannot_lead;
        });
    }

    fn check_group(&mut self, group: &Group, reports: &HealthReports, mut found: Findings) {
        let voters = group.voters();
        let tolerated_ms = self.node.peers.health.tolerated_ms();
        let better_than = |tolerated_ms| match voters.contains(&group.node) {
            true => reports.better_leaders(group.node, &voters, tolerated_ms),
            false => Vec::new(),
        };
        // A finding must outlast a hiccup, and the reports from before the whole cluster became slow.
        let lasting = (group.timing.election_max * 2).max(Duration::from_secs(1));
        if found.nearly_worse.record(!better_than(tolerated_ms / 2).is_empty(), lasting) {
            self.degraded_at = Some(Instant::now());
        }
        let better = better_than(tolerated_ms);
        found.resigned_at.take_if(|at| at.elapsed() >= HOLD_DOWN);
        if found.worse.record(!better.is_empty(), lasting) && found.resigned_at.is_none() && group.is_leader() {
            let successor = steps::successors(group).into_iter().find(|voter| better.contains(voter));
            let successor = successor.unwrap_or(better[group.id.0 as usize % better.len()]);
            tracing::info!(event = "leader_resigned", group = %group.id, to = successor, "another voter serves clearly faster");
            group.resign(successor);
            found.resigned_at = Some(Instant::now());
        }
        let is_worse = !better.is_empty() || found.resigned_at.is_some_and(|at| at.elapsed() < lasting);
        let leaderless = track(&mut found.leaderless_since, is_worse && !group.has_leader(group.timing.election_max));
        group.set_defers(is_worse && leaderless < group.timing.election_max * DEFER_TIMEOUTS_MAX);
        if !found.nearly_worse.level.is_zero() || found.resigned_at.is_some() {
            self.groups.insert(group.id, found);
        }
    }
}

/// Measures a link. This also samples the clock of a peer that is too slow for the clock's own checks.
async fn probe(node: Arc<StepDown>, peer: NodeId) {
    let StepDown { peers, clock, clock_watch, .. } = &*node;
    let offset = OffsetProbe::begin(&**clock);
    let answer = peers.ping(peer, peers.health.probe_timeout()).await;
    peers.health.end_probe(peer, answer.err());
    clock_watch.record_sample(peer, answer.ok().and_then(|time| offset.end(&**clock, time)));
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The number of the first check at which a fault counts that is seen in every `period`th.
    fn first_verdict(period: u32) -> Option<u32> {
        let mut bucket = LeakyBucket::default();
        (0..100).find(|check| bucket.record(check % period == 0, Duration::from_secs(1)))
    }

    #[test]
    fn intermittent_fault_counts_unless_it_is_rare() {
        assert_eq!([1, 2, 3].map(first_verdict), [Some(5), Some(18), None]);
    }
}
