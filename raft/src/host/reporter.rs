//! Logs changes in node reachability, leadership and memory pressure. Each change is logged once, however many calls
//! fail and however many groups there are.

mod change;

use crate::group::Groups;
use crate::host::memory_watch::MemoryWatch;
use crate::instruments::Instruments;
use crate::peers::Peers;
use crate::seams::MemoryUse;
use crate::types::NodeId;
use crate::wal::Wal;
use change::{Change, Summary};
use std::collections::BTreeMap;
use std::fmt::Display;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;
use tokio::time::{Instant, MissedTickBehavior, interval};
use vestibule_cluster::unreached::Unreached;
use vestibule_engine::GroupId;
use vestibule_proto::v1::MemoryState;

/// How often to look for changes.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// How long a node must be silent before it counts as unreachable.
pub(crate) const UNREACHABLE_AFTER: Duration = Duration::from_secs(3);
/// How long a node that has just started waits for the others and for leaders before it logs its first summary.
const START_TIMEOUT: Duration = Duration::from_secs(5);
/// How long groups may be without a leader before it is logged. Elections take about a second.
const LEADERLESS_MAX: Duration = Duration::from_secs(5);
/// How long leader changes are batched into one log line while elections continue.
const ELECTION_BATCH_WINDOW: Duration = Duration::from_secs(5);
/// A disk is slow if a sync takes this long. A buyer's request waits for two syncs.
const SLOW_SYNC: Duration = Duration::from_millis(50);
/// The number of consecutive checks after which a disk is logged as slow, or as recovered.
const SLOW_CHECKS: u32 = 5;
/// The minimum interval between memory messages, unless the state gets worse.
const MEMORY_LOG_INTERVAL: Duration = Duration::from_secs(3_600);
/// With more groups than this, only their number is logged.
const GROUPS_LISTED_MAX: usize = 8;

/// How a node enters a cluster.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) enum JoinMode {
    /// The node forms a new cluster, alone or with others.
    Founds,
    /// The node joins through the nodes at these addresses.
    Joins(String),
    /// The node waits for an operator to add it.
    #[default]
    Waits,
}

/// The sources of peer and group state.
pub(crate) struct ReporterContext {
    pub(crate) node: NodeId,
    pub(crate) join_mode: JoinMode,
    /// The time without contact after which a leader counts as lost.
    pub(crate) leader_timeout: Duration,
    pub(crate) groups: Arc<Groups>,
    pub(crate) peers: Arc<Peers>,
    pub(crate) instruments: Arc<Instruments>,
    pub(crate) memory: Arc<MemoryWatch>,
    pub(crate) wal: Wal,
}

/// Looks for changes regularly, and logs them.
pub(crate) async fn run(context: ReporterContext) {
    let node = context.node;
    let mut reporter = Reporter::new(Instant::now(), context.join_mode.clone());
    let mut clock = interval(POLL_INTERVAL);
    clock.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        let due = clock.tick().await;
        if due.elapsed() > POLL_INTERVAL {
            // This process was suspended, so the silence of the other nodes says nothing about them.
            clock.reset();
            continue;
        }
        let changes = reporter.detect_changes(Instant::now(), &ClusterView::new(&context));
        context.instruments.disk_slow.store(reporter.disk.1, Ordering::Relaxed);
        changes.into_iter().for_each(|change| change.log(node));
    }
}

/// The state of the cluster as one node sees it.
#[derive(Debug, Clone, Default)]
struct ClusterView {
    peers: BTreeMap<NodeId, Peer>,
    /// The leader of each group that has a replica here and was formed.
    leaders: BTreeMap<GroupId, Option<NodeId>>,
    /// The number of groups that wait for a checkpoint from another node.
    waiting: u64,
    memory: (MemoryUse, MemoryState),
    disk: Disk,
}

/// The disk of the log.
#[derive(Debug, Clone, Default)]
struct Disk {
    name: String,
    /// Syncs since the log was opened, and how long they took together.
    syncs: (u64, Duration),
    /// How long the sync in progress has taken.
    current_sync_time: Duration,
}

#[derive(Debug, Clone)]
struct Peer {
    address: String,
    /// Why the node is unreachable, if it is.
    connection_error: Option<Unreached>,
}

impl ClusterView {
    fn new(context: &ReporterContext) -> Self {
        let others = context.peers.roster().members().into_iter().filter(|(node, _)| *node != context.node);
        let silence = |node| context.peers.contacts.unreachable_reason(node, UNREACHABLE_AFTER);
        let mut groups = context.groups.all();
        groups.retain(|group| group.is_formed());
        let stats = context.wal.stats();
        Self {
            peers: others
                .map(|(node, known)| (node, Peer { address: known.address, connection_error: silence(node) }))
                .collect(),
            leaders: groups.iter().map(|group| (group.id, group.confirmed_leader(context.leader_timeout))).collect(),
            waiting: context.instruments.groups_waiting.load(Ordering::Relaxed),
            memory: context.memory.measure(),
            disk: Disk {
                name: context.wal.disk_name(),
                syncs: (stats.frames, Duration::from_nanos(stats.sync_nanos)),
                current_sync_time: context.wal.instruments().sync_times().pending(),
            },
        }
    }

    /// Returns the number of reachable nodes (including this one) and the total number of nodes.
    fn node_counts(&self) -> (usize, usize) {
        let received = self.peers.values().filter(|peer| peer.connection_error.is_none()).count();
        (received + 1, self.peers.len() + 1)
    }

    fn has_majority(&self) -> bool {
        let (there, all) = self.node_counts();
        there * 2 > all
    }

    fn leaderless(&self) -> Vec<GroupId> {
        self.leaders.iter().filter(|(_, leader)| leader.is_none()).map(|(group, _)| *group).collect()
    }

    fn summary(&self) -> Summary {
        let silent = self.peers.iter().filter_map(|(node, peer)| {
            let why = peer.connection_error.as_ref()?;
            Some(format!("node {node} at {}: {why}", peer.address))
        });
        let (reachable, nodes) = self.node_counts();
        Summary {
            reachable,
            nodes,
            groups: self.leaders.len(),
            leaderless: self.leaderless().len(),
            awaiting_checkpoint: self.waiting,
            errors: silent.collect::<Vec<_>>().join("; "),
        }
    }
}

/// The state that has been logged so far.
struct Reporter {
    begun: Instant,
    join_mode: JoinMode,
    /// Whether the first summary was logged.
    logged_startup: bool,
    /// Whether each peer was reachable at the last check.
    peers: BTreeMap<NodeId, bool>,
    had_majority: bool,
    leaders: BTreeMap<GroupId, NodeId>,
    /// New leaders that are not logged yet, and when the first was elected.
    elected: Option<(BTreeMap<GroupId, NodeId>, Instant)>,
    /// Since when groups have had no leader although a majority of nodes is present.
    leaderless: Option<Instant>,
    /// Whether the lack of leaders was logged.
    logged_leaderless: bool,
    /// The last logged memory state, and when it was logged.
    logged_memory: (MemoryState, Instant),
    /// The sync totals at the last check, whether the disk counts as slow, and how many consecutive checks disagreed.
    disk: ((u64, Duration), bool, u32),
}

impl Reporter {
    fn new(begun: Instant, join_mode: JoinMode) -> Self {
        Self {
            begun,
            join_mode,
            logged_startup: false,
            peers: BTreeMap::new(),
            had_majority: true,
            leaders: BTreeMap::new(),
            elected: None,
            leaderless: None,
            logged_leaderless: false,
            logged_memory: (MemoryState::Enough, begun),
            disk: Default::default(),
        }
    }

    /// All changes since the last check.
    fn detect_changes(&mut self, now: Instant, view: &ClusterView) -> Vec<Change> {
        let own = self.check_memory(now, view).into_iter().chain(self.check_disk(view));
        let own: Vec<Change> = own.collect();
        if !self.logged_startup {
            return own.into_iter().chain(self.startup_summary(now, view)).collect();
        }
        let mut lines = self.check_peers(view);
        lines.extend(own);
        lines.extend(self.check_quorum(view));
        lines.extend(self.check_new_leaders(now, view));
        lines.extend(self.check_leaderless(now, view));
        lines
    }

    /// Whether the disk has become slow, or fast again.
    fn check_disk(&mut self, view: &ClusterView) -> Option<Change> {
        let Disk { name, syncs: (count, total), current_sync_time: under_way } = &view.disk;
        let ((last_count, last_total), was_slow, doubts) = &mut self.disk;
        let new = u32::try_from(*count - *last_count).unwrap_or(u32::MAX);
        let mean = (*total - *last_total).checked_div(new).unwrap_or_default();
        *last_count = *count;
        *last_total = *total;
        let takes = mean.max(*under_way);
        if takes.is_zero() {
            // Nothing was written.
            return None;
        }
        let is_slow = takes >= SLOW_SYNC;
        *doubts = if is_slow == *was_slow { 0 } else { *doubts + 1 };
        if *doubts < SLOW_CHECKS {
            return None;
        }
        *was_slow = is_slow;
        *doubts = 0;
        let disk = name.clone();
        let sync_ms = u64::try_from(takes.as_millis()).unwrap_or(u64::MAX);
        Some(if is_slow { Change::DiskSlow { disk, sync_ms } } else { Change::DiskFast { disk, sync_ms } })
    }

    /// Reports memory pressure: at once if it got worse, and otherwise rarely.
    fn check_memory(&mut self, now: Instant, view: &ClusterView) -> Option<Change> {
        let (MemoryUse { used_bytes, limit_bytes }, state) = view.memory;
        let (reported, at) = self.logged_memory;
        if state == reported && state == MemoryState::Enough
            || state <= reported && now.duration_since(at) < MEMORY_LOG_INTERVAL
        {
            return None;
        }
        self.logged_memory = (state, now);
        Some(Change::Memory { state, used_mib: used_bytes >> 20, limit_mib: limit_bytes >> 20 })
    }

    /// Returns the startup summary once all nodes and leaders are available, or after a timeout.
    fn startup_summary(&mut self, now: Instant, view: &ClusterView) -> Option<Change> {
        let leaderless = view.leaderless();
        let (there, all) = view.node_counts();
        // A founding or joining node gets its groups quickly. Only a node that waits for an operator stays without
        // groups for long.
        let is_outside = all == 1 && view.leaders.is_empty();
        let is_settled = !is_outside || self.join_mode == JoinMode::Waits;
        let is_whole = there == all && leaderless.is_empty() && view.waiting == 0 && is_settled;
        if !is_whole && now.duration_since(self.begun) < START_TIMEOUT {
            return None;
        }
        self.logged_startup = true;
        self.peers = view.peers.iter().map(|(node, peer)| (*node, peer.connection_error.is_none())).collect();
        self.had_majority = view.has_majority();
        self.leaders = view.leaders.iter().filter_map(|(group, leader)| Some((*group, (*leader)?))).collect();
        self.logged_leaderless = !leaderless.is_empty();

        Some(match &self.join_mode {
            JoinMode::Waits if is_outside => Change::AwaitingOperator,
            JoinMode::Joins(addresses) if is_outside => Change::Joining { addresses: addresses.clone() },
            _ if is_whole => Change::Started(view.summary()),
            _ if there == 1 && all > 1 => Change::StartedIsolated(view.summary()),
            _ => Change::StartedDegraded(view.summary()),
        })
    }

    fn check_peers(&mut self, view: &ClusterView) -> Vec<Change> {
        // Removed nodes are dropped silently, because that was intended.
        self.peers.retain(|node, _| view.peers.contains_key(node));
        let mut lines = Vec::new();
        for (&node, Peer { address, connection_error: silence }) in &view.peers {
            let was_there = self.peers.get(&node).copied();
            let address = || address.clone();
            match (was_there, silence) {
                (Some(true), Some(why)) => {
                    lines.push(Change::PeerUnreachable { peer: node, address: address(), error: why.clone() });
                }
                (Some(false), None) => lines.push(Change::PeerReachable { peer: node, address: address() }),
                (None, None) => lines.push(Change::PeerJoined { peer: node, address: address() }),
                // A node that was just added is about to call.
                (None, Some(_)) => continue,
                _ => {}
            }
            self.peers.insert(node, silence.is_none());
        }
        lines
    }

    fn check_quorum(&mut self, view: &ClusterView) -> Option<Change> {
        let has_majority = view.has_majority();
        if std::mem::replace(&mut self.had_majority, has_majority) == has_majority {
            return None;
        }
        Some(if has_majority { Change::QuorumRestored(view.summary()) } else { Change::QuorumLost(view.summary()) })
    }

    /// Reports new leaders once elections have finished.
    fn check_new_leaders(&mut self, now: Instant, view: &ClusterView) -> Option<Change> {
        self.leaders.retain(|group, _| view.leaders.contains_key(group));
        let leaders = view.leaders.iter().filter_map(|(group, leader)| Some((*group, (*leader)?)));
        let elected: BTreeMap<GroupId, NodeId> =
            leaders.filter(|(group, leader)| self.leaders.get(group) != Some(leader)).collect();
        if elected.is_empty() {
            self.elected = None;
            return None;
        }
        let (before, since) = self.elected.take().unwrap_or((BTreeMap::new(), now));
        if before != elected && now.duration_since(since) < ELECTION_BATCH_WINDOW {
            self.elected = Some((elected, since));
            return None;
        }
        let mut of_leader: BTreeMap<NodeId, Vec<GroupId>> = BTreeMap::new();
        for (group, leader) in elected {
            of_leader.entry(leader).or_default().push(group);
            self.leaders.insert(group, leader);
        }
        let parts = of_leader.iter().map(|(leader, groups)| format!("node {leader} leads {}", format_groups(groups)));
        Some(Change::NewLeaders { leaders: parts.collect::<Vec<_>>().join("; ") })
    }

    /// Groups without a leader, unless the lack of a majority already explains it.
    fn check_leaderless(&mut self, now: Instant, view: &ClusterView) -> Option<Change> {
        let leaderless = view.leaderless();
        if leaderless.is_empty() {
            self.leaderless = None;
            return std::mem::take(&mut self.logged_leaderless).then_some(Change::LeadersRestored);
        }
        if !view.has_majority() {
            // The missing majority was logged.
            self.leaderless = None;
            self.logged_leaderless = true;
            return None;
        }
        let since = *self.leaderless.get_or_insert(now);
        if self.logged_leaderless || now.duration_since(since) < LEADERLESS_MAX {
            return None;
        }
        self.logged_leaderless = true;
        Some(Change::Leaderless { groups: format_groups(&leaderless) })
    }
}

/// The names of the groups, or only their number if there are many.
fn format_groups(groups: &[impl Display]) -> String {
    if groups.len() > GROUPS_LISTED_MAX {
        return format!("{} groups", groups.len());
    }
    groups.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Builds a view with two peers and this many groups, whose leaders are assigned round-robin.
    fn cluster_view(groups: u32) -> ClusterView {
        let peer = |node: u64| (node, Peer { address: format!("host-{node}:1"), connection_error: None });
        let leaders = (0..groups).map(|group| (GroupId(group), Some(u64::from(group % 3) + 1)));
        ClusterView { peers: [peer(2), peer(3)].into(), leaders: leaders.collect(), ..ClusterView::default() }
    }

    fn without(mut view: ClusterView, nodes: &[NodeId]) -> ClusterView {
        for node in nodes {
            view.peers.get_mut(node).expect("the peer is known").connection_error = Some(Unreached::Refused);
        }
        view
    }

    fn leaderless(mut view: ClusterView) -> ClusterView {
        view.leaders.values_mut().for_each(|leader| *leader = None);
        view
    }

    /// Everything that is logged while nothing changes for `span`.
    fn collect_logs(reporter: &mut Reporter, now: &mut Instant, view: &ClusterView, span: Duration) -> Vec<Change> {
        let end = *now + span;
        let mut lines = Vec::new();
        while *now < end {
            *now += POLL_INTERVAL;
            lines.extend(reporter.detect_changes(*now, view));
        }
        lines
    }

    const MINUTE: Duration = Duration::from_secs(60);

    fn begun(view: &ClusterView) -> (Reporter, Instant, Vec<Change>) {
        let mut now = Instant::now();
        let mut reporter = Reporter::new(now, JoinMode::Founds);
        let lines = collect_logs(&mut reporter, &mut now, view, MINUTE);
        (reporter, now, lines)
    }

    #[test]
    fn startup_logs_one_summary_line() {
        let (_, _, lines) = begun(&cluster_view(1_000));
        assert!(
            matches!(lines[..], [Change::Started(Summary { reachable: 3, groups: 1_000, leaderless: 0, .. })]),
            "{lines:?}"
        );

        let (_, _, lines) = begun(&leaderless(without(cluster_view(3), &[2, 3])));
        let [Change::StartedIsolated(Summary { leaderless: 3, errors, .. })] = &lines[..] else { panic!("{lines:?}") };
        assert!(errors.starts_with("node 2 at host-2:1: the connection is") && errors.contains("node 3 at host-3:1"));

        let (_, _, lines) = begun(&without(cluster_view(3), &[3]));
        let [Change::StartedDegraded(summary)] = &lines[..] else { panic!("{lines:?}") };
        assert_eq!((summary.reachable, summary.nodes, summary.leaderless), (2, 3, 0));
        assert!(summary.errors.starts_with("node 3 at host-3:1"), "{summary:?}");

        let alone = ClusterView { peers: BTreeMap::new(), ..cluster_view(2) };
        assert!(matches!(begun(&alone).2[..], [Change::Started(Summary { nodes: 1, .. })]));
        assert!(
            matches!(begun(&leaderless(alone)).2[..], [Change::StartedDegraded(Summary { leaderless: 2, .. })]),
            "a formed cluster reports its leaderless groups"
        );
    }

    #[test]
    fn unjoined_node_logs_how_it_joins() {
        let joins = JoinMode::Joins("host-1:1, host-2:1".to_owned());
        let joining = Change::Joining { addresses: "host-1:1, host-2:1".to_owned() };
        for (join_mode, change) in [(JoinMode::Waits, Change::AwaitingOperator), (joins.clone(), joining)] {
            let mut now = Instant::now();
            let lines = collect_logs(&mut Reporter::new(now, join_mode), &mut now, &ClusterView::default(), MINUTE);
            assert_eq!(lines, [change]);
        }
        // The node joins or forms its cluster just after the first check.
        for join_mode in [joins, JoinMode::Founds] {
            let mut now = Instant::now();
            let mut reporter = Reporter::new(now, join_mode);
            assert_eq!(collect_logs(&mut reporter, &mut now, &ClusterView::default(), POLL_INTERVAL), []);
            let lines = collect_logs(&mut reporter, &mut now, &cluster_view(3), MINUTE);
            assert!(matches!(lines[..], [Change::Started(Summary { reachable: 3, .. })]), "{lines:?}");
        }
    }

    #[test]
    fn a_lost_or_returned_node_is_logged_once() {
        let (mut reporter, mut now, _) = begun(&cluster_view(3));
        let mut reported = |view: &ClusterView| collect_logs(&mut reporter, &mut now, view, MINUTE);
        let address = |peer| format!("host-{peer}:1");
        let lost = |peer| Change::PeerUnreachable { peer, address: address(peer), error: Unreached::Refused };
        assert_eq!(reported(&without(cluster_view(3), &[3])), [lost(3)]);

        let lines = reported(&leaderless(without(cluster_view(3), &[2, 3])));
        let [second, Change::QuorumLost(summary)] = &lines[..] else { panic!("{lines:?}") };
        assert_eq!((second, summary.reachable, summary.nodes, summary.leaderless), (&lost(2), 1, 3, 3));

        let again = |peer| Change::PeerReachable { peer, address: address(peer) };
        let restored = Change::QuorumRestored(cluster_view(3).summary());
        assert_eq!(reported(&cluster_view(3)), [again(2), again(3), restored, Change::LeadersRestored]);

        let mut more = cluster_view(3);
        more.peers.insert(4, Peer { address: "host-4:1".to_owned(), connection_error: Some(Unreached::Silent) });
        assert_eq!(reported(&more), [], "a new peer that has not called is not reported");
        more.peers.get_mut(&4).expect("the peer is known").connection_error = None;
        assert_eq!(reported(&more), [Change::PeerJoined { peer: 4, address: address(4) }]);
        assert_eq!(reported(&cluster_view(3)), [], "a removed peer is not reported");
    }

    #[test]
    fn elections_of_many_groups_are_one_line() {
        let (mut reporter, mut now, _) = begun(&cluster_view(1_000));
        let mut next = cluster_view(1_000);
        // Node 3 transfers its leaderships, a few at a time.
        for group in (0..1_000).filter(|group| group % 3 == 2) {
            next.leaders.insert(GroupId(group), Some(1));
            if group % 100 == 50 {
                now += POLL_INTERVAL;
                assert_eq!(reporter.detect_changes(now, &next), []);
            }
        }
        let lines = collect_logs(&mut reporter, &mut now, &next, MINUTE);
        assert_eq!(lines, [Change::NewLeaders { leaders: "node 1 leads 333 groups".to_owned() }]);
        next.leaders.extend([(GroupId(1), Some(3)), (GroupId(2), Some(3)), (GroupId(3), Some(2))]);
        let lines = collect_logs(&mut reporter, &mut now, &next, MINUTE);
        assert_eq!(lines, [Change::NewLeaders { leaders: "node 2 leads g3; node 3 leads g1, g2".to_owned() }]);

        next.leaders.insert(GroupId(7), None);
        let lines = collect_logs(&mut reporter, &mut now, &next, MINUTE);
        assert_eq!(lines, [Change::Leaderless { groups: "g7".to_owned() }]);
    }

    #[test]
    fn low_memory_logs_are_throttled_and_show_usage() {
        use MemoryState::{Enough, Scarce, Short, Spent};
        let with = |percent: u64, state| {
            let measured = MemoryUse { used_bytes: percent << 22, limit_bytes: 100 << 22 };
            ClusterView { memory: (measured, state), ..cluster_view(3) }
        };
        let (mut reporter, mut now, _) = begun(&cluster_view(3));
        let mut reported = |percent, state, span| collect_logs(&mut reporter, &mut now, &with(percent, state), span);
        let memory = |state, used_mib| [Change::Memory { state, used_mib, limit_mib: 400 }];
        assert_eq!(reported(72, Scarce, MINUTE), memory(Scarce, 288));
        assert_eq!(reported(64, Enough, MINUTE), [], "a fluctuating state is not reported");
        assert_eq!(reported(71, Scarce, MINUTE), []);
        assert_eq!(reported(81, Short, MINUTE), memory(Short, 324));
        assert_eq!(reported(93, Spent, MINUTE), memory(Spent, 372));
        assert_eq!(reported(81, Short, MINUTE * 50), []);
        assert_eq!(reported(81, Short, MINUTE * 50), memory(Short, 324));
        assert_eq!(reported(10, Enough, MINUTE * 300), memory(Enough, 40));
    }

    #[test]
    fn slow_disk_is_logged_once() {
        let (mut reporter, mut now, _) = begun(&cluster_view(3));
        let mut syncs = (0, Duration::ZERO);
        // Runs checks for this many seconds, with ten syncs per second.
        let mut reported = |millis: u64, seconds: u64| {
            let mut lines = Vec::new();
            for _ in 0..seconds {
                now += POLL_INTERVAL;
                syncs = (syncs.0 + 10, syncs.1 + Duration::from_millis(millis) * 10);
                let disk = Disk { name: "/data/1/log".to_owned(), syncs, current_sync_time: Duration::ZERO };
                lines.extend(reporter.detect_changes(now, &ClusterView { disk, ..cluster_view(3) }));
            }
            lines
        };
        assert_eq!(reported(2, 60), []);
        assert_eq!(reported(400, 4), [], "a brief condition is not reported");
        assert_eq!(reported(2, 1), []);
        assert_eq!(reported(120, 60), [Change::DiskSlow { disk: "/data/1/log".to_owned(), sync_ms: 120 }]);
        assert!(matches!(reported(3, 60)[..], [Change::DiskFast { sync_ms: 3, .. }]));

        // A disk that does not answer at all.
        let disk = Disk { name: "/data/1/log".to_owned(), syncs, current_sync_time: Duration::from_secs(7) };
        let lines = self::collect_logs(&mut reporter, &mut now, &ClusterView { disk, ..cluster_view(3) }, MINUTE);
        assert!(matches!(lines[..], [Change::DiskSlow { sync_ms: 7_000, .. }]), "{lines:?}");
    }
}
