//! The measurements of this node's links, and the latest health reports of its peers.

use crate::config::Timing;
use crate::types::NodeId;
use crate::wal::Wal;
use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard};
use std::time::Duration;
use tokio::time::Instant;
use vestibule_cluster::node_health::{HealthReports, NodeHealth, UNREACHABLE_MS};

/// A healthy link is measured at least this often.
const PROBE_INTERVAL: Duration = Duration::from_millis(900);
/// A peer's own probes usually bring its report. After this long without one, it is fetched.
const REPORT_INTERVAL: Duration = Duration::from_millis(1_150);
/// The pause between probes while a link or a disk at either end is slow or broken.
const RETRY_INTERVAL: Duration = Duration::from_millis(150);

pub(crate) struct PeerHealth {
    node: NodeId,
    pub(crate) timing: Timing,
    wal: Wal,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    /// The parts of this node's report that are not measured here.
    own: NodeHealth,
    links: BTreeMap<NodeId, Link>,
}

#[derive(Default)]
struct Link {
    /// The result of the last call, and when it ended.
    last: Option<(ProbeResult, Instant)>,
    probing_since: Option<Instant>,
    /// The peer's last report, which older releases leave out, and when it arrived.
    report: Option<(Option<NodeHealth>, Instant)>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ProbeResult {
    RoundTrip(Duration),
    Failed,
    TimedOut,
}

pub(crate) fn millis(span: Duration) -> u32 {
    u32::try_from(span.as_millis()).unwrap_or(u32::MAX)
}

impl Link {
    /// A probe in progress shows how long a round trip takes at least.
    fn round_trip_ms(&self) -> Option<u32> {
        let last = self.last.map(|(result, _)| match result {
            ProbeResult::RoundTrip(time) => millis(time),
            ProbeResult::Failed | ProbeResult::TimedOut => UNREACHABLE_MS,
        });
        last.max(self.probing_since.map(|since| millis(since.elapsed())))
    }
}

impl PeerHealth {
    pub(crate) fn new(node: NodeId, timing: Timing, wal: Wal) -> Self {
        Self { node, timing, wal, state: Mutex::default() }
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().expect("no holder of this lock panics")
    }

    pub(crate) fn probe_timeout(&self) -> Duration {
        (3 * self.timing.election_max).max(Duration::from_secs(1))
    }

    /// A leader that commits within this time is never deposed for slowness.
    pub(crate) fn tolerated_ms(&self) -> u32 {
        millis(self.timing.heartbeat).max(100)
    }

    /// How long a log sync takes here.
    pub(crate) fn sync_time(&self) -> Duration {
        self.wal.instruments().sync_times().median()
    }

    pub(crate) fn update_own(&self, change: impl FnOnce(&mut NodeHealth)) {
        change(&mut self.state().own);
    }

    /// This node's report.
    pub(crate) fn own(&self) -> NodeHealth {
        let syncs = self.wal.instruments().sync_times();
        let state = self.state();
        let mut own = state.own.clone();
        own.sync_ms = millis(syncs.sustained());
        own.sync_max_ms = millis(syncs.longest());
        own.heartbeat_ms = millis(self.timing.heartbeat);
        own.election_timeout_ms = millis(self.timing.election_max);
        own.round_trips_ms =
            state.links.iter().filter_map(|(node, link)| Some((*node, link.round_trip_ms()?))).collect();
        own
    }

    /// For how long a peer's last report counts.
    pub(crate) fn report_age_max(&self) -> Duration {
        REPORT_INTERVAL + 2 * self.probe_timeout()
    }

    /// This node's report, and the recent ones of its peers.
    pub(crate) fn reports(&self) -> HealthReports {
        let mut reports = HealthReports::default();
        let age_max = self.report_age_max();
        reports.nodes.insert(self.node, self.own());
        for (node, link) in &self.state().links {
            if let Some((Some(report), at)) = &link.report
                && at.elapsed() < age_max
            {
                reports.nodes.insert(*node, report.clone());
            }
        }
        reports
    }

    /// Whether the link to a peer, or the disk at either end, is slow or broken.
    fn is_suspect(&self, link: &Link) -> bool {
        let report = link.report.as_ref().and_then(|(report, _)| report.as_ref());
        let theirs =
            report.map(|it| it.sync_ms.saturating_add(it.round_trips_ms.get(&self.node).copied().unwrap_or(0)));
        let sync_ms = millis(self.wal.instruments().sync_times().sustained());
        link.round_trip_ms().max(theirs).unwrap_or(0).max(sync_ms) >= self.tolerated_ms() / 2
    }

    /// Whether this node stalls, or any link or disk is slow or broken.
    pub(crate) fn has_suspects(&self) -> bool {
        let state = self.state();
        state.own.stall_ms >= self.tolerated_ms() / 2 || state.links.values().any(|link| self.is_suspect(link))
    }

    /// Whether calls to a node succeed, as far as this node knows. It reaches itself.
    pub(crate) fn is_reachable(&self, node: NodeId) -> bool {
        self.state().links.get(&node).and_then(Link::round_trip_ms) != Some(UNREACHABLE_MS)
    }

    /// Returns the members that are due for a probe, and records that their probes begin. Forgets former members.
    pub(crate) fn begin_probes(&self, members: &[NodeId]) -> Vec<NodeId> {
        let mut state = self.state();
        state.links.retain(|node, _| members.contains(node));
        let begin = |node: &NodeId| {
            let link = state.links.entry(*node).or_default();
            let measured = link.last.map_or(Duration::MAX, |(_, at)| at.elapsed());
            let reported = link.report.as_ref().map_or(Duration::MAX, |(_, at)| at.elapsed());
            let is_due = measured >= PROBE_INTERVAL
                || reported >= REPORT_INTERVAL
                || measured.max(reported) >= RETRY_INTERVAL && self.is_suspect(link);
            let begins = is_due && link.probing_since.is_none();
            link.probing_since = link.probing_since.or(begins.then(Instant::now));
            begins
        };
        members.iter().copied().filter(|node| *node != self.node).filter(begin).collect()
    }

    /// Records the end of a probe, and its failure if it had one.
    pub(crate) fn end_probe(&self, node: NodeId, failure: Option<ProbeResult>) {
        let mut state = self.state();
        let link = state.links.entry(node).or_default();
        // A call that succeeded meanwhile says more than a probe that was lost earlier.
        let begun = link.probing_since.take();
        if let Some(failure) = failure.filter(|_| link.last.is_none_or(|(_, at)| Some(at) <= begun)) {
            link.last = Some((failure, Instant::now()));
        }
    }

    /// Records the round trip of a ping or a heartbeat.
    pub(crate) fn record_round_trip(&self, node: NodeId, time: Duration) {
        self.state().links.entry(node).or_default().last = Some((ProbeResult::RoundTrip(time), Instant::now()));
    }

    pub(crate) fn record_report(&self, node: NodeId, report: Option<NodeHealth>) {
        self.state().links.entry(node).or_default().report = Some((report, Instant::now()));
    }

    /// Whether calls to a peer time out. They may still arrive, so a leader sends it no heartbeats: those would keep it
    /// from electing a leader that it can answer.
    pub(crate) fn is_silent(&self, node: NodeId) -> bool {
        self.state().links.get(&node).is_some_and(|link| matches!(link.last, Some((ProbeResult::TimedOut, _))))
    }

    /// Whether this node's link to `leader` is so slow or broken that another node should forward requests.
    pub(crate) fn has_better_forwarder(&self, leader: NodeId) -> bool {
        let state = self.state();
        let own_ms = state.links.get(&leader).and_then(Link::round_trip_ms).unwrap_or(0);
        let reports = state
            .links
            .values()
            .filter_map(|link| link.report.as_ref())
            .filter(|(_, at)| at.elapsed() < 2 * REPORT_INTERVAL);
        let mut others = reports.filter_map(|(report, _)| report.as_ref()?.round_trips_ms.get(&leader));
        own_ms >= millis(self.timing.election_max) / 2 && others.any(|time| *time < self.tolerated_ms())
    }
}
