//! The metrics of a node, for Prometheus. `docs/reference/metrics.md` is generated from their help texts.
//!
//! Hot paths record into [`Distribution`]s and atomic counters. Everything else is read from the node's parts at each
//! scrape.

mod backup;
mod replication;
mod sales;

use crate::checkpoint::Checkpoints;
use crate::group::{Group, Groups};
use crate::host::desired_placement::{read_desired_placement, read_node_names};
use crate::host::memory_watch::MemoryWatch;
use crate::host::reporter::UNREACHABLE_AFTER;
use crate::host::session::STALENESS_MAX;
use crate::instruments::{Instruments, PROPOSAL_RESULTS};
use crate::peers::Peers;
use crate::peers::clock_watch::ClockWatch;
use crate::seams::Clock;
use crate::types::NodeId;
use crate::wal::Wal;
use openraft::async_runtime::WatchReceiver;
use prometheus_client::collector::Collector;
use prometheus_client::encoding::{DescriptorEncoder, EncodeLabelSet, EncodeMetric, NoLabelSet, text};
use prometheus_client::metrics::MetricType;
use prometheus_client::metrics::exemplar::Exemplar;
use prometheus_client::registry::{Registry, Unit};
use sales::SalesMetrics;
use std::collections::BTreeSet;
use std::fmt;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;
use tokio::time::Instant;
use vestibule_cluster::tls::CertificateMetrics;
use vestibule_engine::{GroupId, Level, NodeState};
use vestibule_proto::v1::MemoryState;
use vestibule_sync::distribution::Distribution;

/// The metrics of a node. Clones share them.
#[derive(Clone)]
pub struct NodeMetrics {
    registry: Arc<Registry>,
    sources: Arc<MetricSources>,
    sales: Arc<SalesMetrics>,
}

/// The parts of the node that the metrics are read from.
pub(crate) struct MetricSources {
    pub(crate) wal: Wal,
    pub(crate) checkpoints: Checkpoints,
    pub(crate) peers: Arc<Peers>,
    pub(crate) groups: Arc<Groups>,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) clock_watch: Arc<ClockWatch>,
    pub(crate) instruments: Arc<Instruments>,
    pub(crate) memory: Arc<MemoryWatch>,
    pub(crate) pins: Arc<crate::host::log_pins::LogPins>,
    /// The highest cluster version that this program supports.
    pub(crate) program_level: Level,
    /// The time without contact after which a leader counts as lost.
    pub(crate) leader_timeout: Duration,
}

impl fmt::Debug for MetricSources {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("Measured")
    }
}

impl NodeMetrics {
    pub(crate) fn new(sources: MetricSources, certificates: CertificateMetrics) -> Self {
        let sources = Arc::new(sources);
        let mut registry = Registry::with_prefix("vestibule_node");
        registry.register_collector(Box::new(sources.clone()));
        registry.register_collector(Box::new(certificates));
        let sales = Arc::<SalesMetrics>::default();
        registry.register_collector(Box::new(sales.clone()));
        Self { registry: Arc::new(registry), sources, sales }
    }

    /// Keeps the metrics of queues, orders and payments up to date. They stay at 0 unless this runs. Never returns.
    pub async fn track_sales(self) {
        sales::track(&self.sources, &self.sales).await;
    }

    /// All metrics in Prometheus' text format.
    pub fn render(&self) -> String {
        let mut text = String::new();
        match text::encode(&mut text, &self.registry) {
            Ok(()) => text,
            Err(error) => {
                tracing::error!(event = "metrics_encoding_failed", %error, "failed to encode metrics");
                String::new()
            }
        }
    }

    /// The reason, if any, why the node cannot serve all its groups (readiness check). Replicas that are moving to or
    /// from the node do not count.
    pub fn not_ready(&self) -> Option<String> {
        let mut groups = self.sources.groups.all();
        if let Ok(directory) = self.sources.groups.get(GroupId::DIRECTORY) {
            let placements = read_desired_placement(&directory.state).placements;
            groups.retain(|group| {
                let version = placements.get(&group.id).map_or(0, |placement| placement.version);
                group.id == GroupId::DIRECTORY || !is_in_transit(group.node, &group.voters(), version)
            });
        }
        self.cannot_serve(&groups)
    }

    fn cannot_serve(&self, groups: &[Arc<Group>]) -> Option<String> {
        if let Some(reason) = self.sources.hung_disk() {
            return Some(reason);
        }
        let waiting = self.sources.instruments.groups_waiting.load(Ordering::Relaxed);
        if waiting > 0 {
            return Some(format!("{waiting} groups wait for a peer's checkpoint"));
        }
        let leaderless = groups.iter().filter(|group| !group.has_leader(self.sources.leader_timeout)).count();
        if leaderless > 0 {
            let silent = self.sources.unreachable_peers();
            let why = if silent.is_empty() { "elections are under way".to_owned() } else { silent.join("; ") };
            return Some(format!(
                "{leaderless} of {} groups here have no leader that is reachable: {why}",
                groups.len()
            ));
        }
        groups
            .iter()
            .find_map(|group| group.staleness(STALENESS_MAX))
            .or_else(|| replication::blocked_by_disks(&self.sources))
    }

    /// The reason, if any, why the node has not caught up with its cluster. Unlike [`Self::not_ready`], this ignores
    /// shards that lack a quorum among the other nodes. Low memory also counts, so that a rollout stops at the first node.
    pub fn not_caught_up(&self) -> Option<String> {
        let low_memory = || {
            let (measured, state) = self.sources.memory.measure();
            let used = measured.used_bytes >> 20;
            let limit = measured.limit_bytes >> 20;
            (state >= MemoryState::Short)
                .then(|| format!("the node uses {used} of {limit} MiB of memory: raise its limit"))
        };
        self.sources.hung_disk().or_else(|| self.sources.missing()).or_else(|| self.sources.lag()).or_else(low_memory)
    }

    /// Describes data that this node should have but that is in neither its log nor its checkpoints, if any.
    pub fn missing(&self) -> Option<String> {
        self.cannot_serve(&self.sources.groups.all()).or_else(|| self.sources.missing())
    }
}

/// Whether a shard's replica is arriving or leaving. A replica that knows no voters yet is arriving, unless the shard
/// still has its first placement and is being formed.
fn is_in_transit(node: NodeId, voters: &BTreeSet<NodeId>, placement_version: u64) -> bool {
    if voters.is_empty() { placement_version > 1 } else { !voters.contains(&node) }
}

/// One scrape.
struct Scrape<'a>(DescriptorEncoder<'a>);

/// A metric's value with its labels.
type Labelled<L> = (L, i64);

impl Scrape<'_> {
    fn gauge(&mut self, name: &str, help: &str, value: i64) -> fmt::Result {
        self.0.encode_descriptor(name, help, None, MetricType::Gauge)?.encode_gauge(&value)
    }

    fn gauges<L: EncodeLabelSet>(&mut self, name: &str, help: &str, values: Vec<Labelled<L>>) -> fmt::Result {
        let mut metric = self.0.encode_descriptor(name, help, None, MetricType::Gauge)?;
        values.iter().try_for_each(|(labels, value)| metric.encode_family(labels)?.encode_gauge(value))
    }

    fn counter(&mut self, name: &str, help: &str, value: u64) -> fmt::Result {
        let metric = self.0.encode_descriptor(name, help, None, MetricType::Counter)?;
        prometheus_client::metrics::counter::ConstCounter::new(value).encode(metric)
    }

    fn counters<L: EncodeLabelSet>(&mut self, name: &str, help: &str, values: &[(L, u64)]) -> fmt::Result {
        let mut metric = self.0.encode_descriptor(name, help, None, MetricType::Counter)?;
        values.iter().try_for_each(|(labels, value)| {
            metric.encode_family(labels)?.encode_counter::<NoLabelSet, _, u64>(value, None)
        })
    }

    fn distribution(&mut self, name: &str, help: &str, values: &Distribution) -> fmt::Result {
        self.histogram(name, help, None, values, 1.0)
    }

    fn duration_histogram(&mut self, name: &str, help: &str, values: &Distribution) -> fmt::Result {
        self.histogram(name, help, Some(&Unit::Seconds), values, 1e-6)
    }

    fn histogram(
        &mut self,
        name: &str,
        help: &str,
        unit: Option<&Unit>,
        values: &Distribution,
        scale: f64,
    ) -> fmt::Result {
        let observed = values.observed();
        #[expect(clippy::disallowed_types, reason = "the library asks for one, and gets none")]
        let no_exemplars = None::<&std::collections::HashMap<usize, Exemplar<NoLabelSet, f64>>>;
        self.0.encode_descriptor(name, help, unit, MetricType::Histogram)?.encode_histogram(
            observed.sum as f64 * scale,
            observed.count(),
            &observed.buckets(scale),
            no_exemplars,
        )
    }
}

/// How many entries one index is ahead of another.
fn lag(ahead: u64, behind: u64) -> i64 {
    i64::try_from(ahead.saturating_sub(behind)).unwrap_or(i64::MAX)
}

fn signed(value: u64) -> i64 {
    i64::try_from(value).unwrap_or(i64::MAX)
}

impl Collector for MetricSources {
    fn encode(&self, encoder: DescriptorEncoder<'_>) -> fmt::Result {
        let mut scrape = Scrape(encoder);
        self.encode_log(&mut scrape)?;
        self.encode_work(&mut scrape)?;
        backup::encode(self, &mut scrape)?;
        self.encode_version(&mut scrape)?;
        replication::encode(self, &mut scrape)?;
        self.encode_memory(&mut scrape)?;
        self.encode_groups(&mut scrape)
    }
}

impl MetricSources {
    fn hung_disk(&self) -> Option<String> {
        let own = self.peers.health.own();
        own.is_disk_hung().then(|| format!("the disk of this node hangs: a write has taken {} s", own.sync_ms / 1_000))
    }

    /// Describes each unreachable peer and its error.
    fn unreachable_peers(&self) -> Vec<String> {
        let roster = self.peers.roster();
        let others = roster.members().into_iter().filter(|(node, _)| *node != roster.own_id());
        let silent = others.filter_map(|(node, known)| {
            let why = self.peers.contacts.unreachable_reason(node, UNREACHABLE_AFTER)?;
            Some(format!("node {node} at {} is unreachable: {why}", known.address))
        });
        silent.collect()
    }

    fn encode_log(&self, scrape: &mut Scrape<'_>) -> fmt::Result {
        let stats = self.wal.stats();
        scrape.duration_histogram(
            "log_append",
            "Time from a log append until it is synced",
            &self.instruments.append,
        )?;
        scrape.duration_histogram(
            "log_sync",
            "Duration of one `fdatasync` of the log. High values mean a slow disk",
            &self.wal.instruments().sync,
        )?;
        scrape.distribution("log_sync_records", "Records in one sync", &self.wal.instruments().records)?;
        scrape.counter("log_written_bytes", "Bytes written to the log", stats.bytes)?;
        scrape.gauge(
            "log_segments",
            "Segment files of the log. Endless growth means that a group cannot purge its entries",
            signed(self.wal.oldest_segment_holders().0 as u64),
        )?;
        scrape.gauge("log_queue_bytes", "Bytes that wait to be written to the log", signed(self.wal.queued_bytes()))?;
        scrape.gauge(
            "disk_full",
            "Whether the disk is full, so that the node accepts no commands and leads no group",
            i64::from(*self.wal.watch_full().borrow()),
        )?;
        let (free, size) = self.wal.disk_space();
        scrape.gauge("disk_free_bytes", "Free space on the disk of the data directory", signed(free))?;
        scrape.gauge("disk_size_bytes", "Size of the disk of the data directory", signed(size))?;
        let slow = self.instruments.disk_slow.load(Ordering::Relaxed);
        scrape.gauge("disk_slow", "Whether syncs of the log take 50 ms or more", i64::from(slow))?;
        scrape.gauge(
            "disk_hung",
            "Whether a write to the log has taken 5 s or more",
            self.hung_disk().is_some().into(),
        )?;
        scrape.gauge(
            "log_out_of_room",
            "Whether replicated entries are rejected for lack of disk space",
            i64::from(self.wal.is_out_of_room()),
        )
    }

    fn encode_version(&self, scrape: &mut Scrape<'_>) -> fmt::Result {
        let level = self.groups.get(GroupId::DIRECTORY).map_or(0, |directory| directory.state.progress().level);
        let help = "The cluster version (level), or 0 until this node has the metadata group";
        scrape.gauge("cluster_version", help, level.into())?;
        let help = "Whether this program supports a newer cluster version than the cluster has. `ctl status` says why";
        scrape.gauge("upgrade_waiting", help, (1..self.program_level).contains(&level).into())
    }

    fn encode_work(&self, scrape: &mut Scrape<'_>) -> fmt::Result {
        let instruments = &self.instruments;
        let count = |counter: &AtomicU64| counter.load(Ordering::Relaxed);
        scrape.distribution("batch_commands", "Commands in one entry", &instruments.batch_commands)?;
        let proposals = PROPOSAL_RESULTS.into_iter().zip(&instruments.proposals);
        let proposals: Vec<_> = proposals.map(|(result, counter)| ([("result", result)], count(counter))).collect();
        scrape.counters(
            "proposals",
            "Commands proposed on this node, by `result`. `applied` and `refused` are both normal",
            &proposals,
        )?;
        scrape.duration_histogram("apply", "Time to apply one entry", &instruments.apply)?;
        scrape.duration_histogram(
            "checkpoint_write",
            "Time to write a batch of rows to the checkpoints",
            &instruments.checkpoint_write,
        )?;
        scrape.duration_histogram(
            "checkpoint_flush",
            "Time to flush the checkpoints",
            &instruments.checkpoint_flush,
        )?;
        let help = "Whether a full disk or a damaged row prevents checkpoints, so that the log is not purged";
        scrape.gauge("checkpoints_out", help, i64::from(self.checkpoints.progress().is_in_outage()))?;
        let queue_len = signed(self.checkpoints.queue_len() as u64);
        scrape.gauge("checkpoint_queue_requests", "Requests that wait for the checkpointer", queue_len)?;
        let progress = self.checkpoints.progress();
        scrape.duration_histogram(
            "checkpoint_wait",
            "Time that a request waits in the checkpointer's queue",
            &progress.waits,
        )?;
        let help = "The longest that a request has waited for the checkpointer, in milliseconds";
        let longest = i64::try_from(progress.longest_wait().as_millis()).unwrap_or(i64::MAX);
        scrape.gauge("checkpoint_wait_longest_milliseconds", help, longest)?;
        scrape.duration_histogram(
            "snapshot_send",
            "Time to send a snapshot or a backup of a group",
            &instruments.snapshot_send,
        )?;
        scrape.duration_histogram(
            "snapshot_receive",
            "Time to receive and install a snapshot",
            &instruments.snapshot_receive,
        )?;
        scrape.counter("snapshots_failed", "Failed snapshot transfers", count(&instruments.snapshots_failed))?;
        let cut_off = count(&instruments.watches_cut_off);
        scrape.counter(
            "watches_cut_off",
            "Event watchers disconnected after reading nothing for 5 s. They resume",
            cut_off,
        )?;
        let forwarded = count(&instruments.requests_forwarded);
        let help = "Requests forwarded to leaders that their callers cannot reach. If it rises, check the network";
        scrape.counter("requests_forwarded", help, forwarded)?;
        let remade = count(&instruments.checkpoints_remade);
        scrape.counter(
            "checkpoints_remade",
            "Damaged checkpoints that were rebuilt. If above 0, check the disk",
            remade,
        )?;
        let clock = self.clock_watch.skew_status();
        let help = "Clock offset from the cluster median, in milliseconds";
        scrape.gauge("clock_ahead_milliseconds", help, clock.ahead_ms)?;
        scrape.gauge(
            "clock_off",
            "Whether the clock is more than 500 ms off, so that the node leads no group",
            i64::from(clock.is_skewed),
        )?;
        let now = self.clock_watch.reported_time(&*self.clock);
        let ahead = self.groups.all().iter().map(|group| group.state.log_time().0.saturating_sub(now.0)).max();
        let help = "How far the latest log time of any group is ahead of the node's clock";
        scrape.gauge("log_time_ahead_seconds", help, signed(ahead.unwrap_or(0) / 1_000))?;
        let help = "Whether the node's disk or network is so much slower than its peers' that it leads no group";
        scrape.gauge("degraded", help, i64::from(self.peers.health.own().is_degraded))?;
        let waiting = signed(count(&instruments.groups_waiting));
        scrape.gauge("groups_waiting", "Groups that wait for a peer's checkpoint", waiting)
    }

    fn encode_memory(&self, scrape: &mut Scrape<'_>) -> fmt::Result {
        let (measured, state) = self.memory.own();
        scrape.gauge("memory_used_bytes", "Memory that the node uses", signed(measured.used_bytes))?;
        let help = "Memory that the node may use; 0 if unknown";
        scrape.gauge("memory_limit_bytes", help, signed(measured.limit_bytes))?;
        let help = "Whether there is too little memory for new venues, drafts and performances";
        scrape.gauge("memory_short", help, i64::from(state >= MemoryState::Short))?;
        let help = "Whether memory is about to run out. Queues close if their quorum needs this node";
        scrape.gauge("memory_spent", help, i64::from(state >= MemoryState::Spent))
    }

    /// The first group that is placed here and has no replica, or whose checkpoint ends before its log begins.
    fn missing(&self) -> Option<String> {
        let Ok(directory) = self.groups.get(GroupId::DIRECTORY) else {
            return Some("this node has no replica of the metadata group yet".to_owned());
        };
        let desired = read_desired_placement(&directory.state);
        let wanted = desired.placements.keys().filter(|group| desired.is_placed_on(**group, directory.node));
        if let Some(group) = wanted.into_iter().find(|group| self.groups.get(**group).is_err()) {
            return Some(format!("{group} is placed on this node, but has no replica here yet"));
        }
        let has_gap = |group: &&Arc<Group>| {
            let purged = group.log.purged();
            purged.is_some_and(|purged| self.checkpoints.saved_next_index(group.id) <= purged.index)
        };
        let groups = self.groups.all();
        groups.iter().find(has_gap).map(|group| format!("the checkpoint of {} is behind its log", group.id))
    }

    /// Describes a replica that is placed here and cannot stand in for another one yet.
    fn lag(&self) -> Option<String> {
        let directory = self.groups.get(GroupId::DIRECTORY).ok()?;
        if let Some(reason) = directory.staleness(STALENESS_MAX) {
            return Some(reason);
        }
        let own = directory.node;
        let desired = read_desired_placement(&directory.state);
        let names = read_node_names(&directory.state);
        if desired.placements.is_empty() || desired.nodes.iter().all(|it| it.node.0 != own) {
            return Some("the cluster has not placed its groups, or registered this node, yet".to_owned());
        }
        let has_own_name = |node| node != own && names.get(&node).is_some_and(|name| names.get(&own) == Some(name));
        if let Some(former) = desired.nodes.iter().find(|it| it.state == NodeState::Leaving && has_own_name(it.node.0))
        {
            return Some(format!("this node is still taking over from node {}", former.node.0));
        }
        let is_down =
            |node: u64| node != own && self.peers.contacts.unreachable_reason(node, UNREACHABLE_AFTER).is_some();
        self.groups.all().iter().filter(|group| desired.is_placed_on(group.id, own)).find_map(|group| {
            let voters = &desired.placements.get(&group.id)?.voters;
            let has_quorum = 2 * voters.iter().filter(|it| !is_down(it.0)).count() > voters.len();
            group.staleness(STALENESS_MAX).filter(|_| has_quorum)
        })
    }

    fn encode_groups(&self, scrape: &mut Scrape<'_>) -> fmt::Result {
        let groups: Vec<_> = self.groups.all().into_iter().map(|group| self.group_stats(&group)).collect();
        let each = |figure: fn(&GroupStats) -> i64| {
            groups.iter().map(|group| ([("group", group.id)], figure(group))).collect::<Vec<_>>()
        };
        scrape.gauges(
            "group_leader",
            "The leader's node id, or 0 if unknown, by `group`",
            each(|group| group.leader),
        )?;
        scrape.gauges(
            "group_leads",
            "Whether this node is the leader, by `group`. A sum of 0 over all nodes means no leader",
            each(|group| group.leads),
        )?;
        scrape.gauges("group_term", "The Raft term, by `group`. It rises with elections", each(|group| group.term))?;
        scrape.gauges("group_applied_index", "The last entry applied here, by `group`", each(|group| group.applied))?;
        scrape.gauges(
            "group_apply_lag",
            "Entries in the log that are not applied, by `group`",
            each(|group| group.apply_lag),
        )?;
        let help = "Entries applied that are not in a durable checkpoint, by `group`. A restart replays them";
        scrape.gauges("group_checkpoint_lag", help, each(|group| group.checkpoint_lag))?;
        let help = "Entries that are not purged from the log, by `group`";
        scrape.gauges("group_log_entries", help, each(|group| group.log_entries))?;
        let help = "Whether the group is quiescent and needs no timer or heartbeats of its own, by `group`";
        scrape.gauges("group_rests", help, each(|group| group.quiescent))?;
        scrape.gauges(
            "group_queue_commands",
            "Commands that wait for the proposer, by `group`. Above 8,192, commands are rejected",
            each(|group| group.queue),
        )?;
        let replication = groups.iter().flat_map(|group| {
            let labels = |peer: u64| [("group", u64::from(group.id)), ("peer", peer)];
            group.replication.iter().map(move |(peer, lag)| (labels(*peer), *lag))
        });
        let help = "Replication lag in entries, by `group` and `peer`. Only the leader reports it";
        scrape.gauges("group_replication_lag", help, replication.collect())
    }

    fn group_stats(&self, group: &Group) -> GroupStats {
        let metrics = group.raft.metrics().borrow_watched().clone();
        let next_applied = group.state.progress().next_index;
        let next_log = metrics.last_log_index.map_or(0, |last| last + 1);
        let next_purged = metrics.purged.map_or(0, |purged| purged.index + 1);
        let replication = metrics.replication.into_iter().flatten();
        let leader = group.confirmed_leader(self.leader_timeout);
        GroupStats {
            id: group.id.0,
            leader: signed(leader.unwrap_or(0)),
            leads: i64::from(leader == Some(group.node)),
            term: signed(metrics.current_term),
            applied: signed(next_applied.saturating_sub(1)),
            apply_lag: lag(next_log, next_applied),
            checkpoint_lag: lag(next_applied, self.checkpoints.saved_next_index(group.id)),
            log_entries: lag(next_log, next_purged),
            quiescent: i64::from(group.is_quiescent(Instant::now())),
            queue: signed(group.queue_len() as u64),
            replication: replication
                .filter(|(peer, _)| leader == Some(group.node) && *peer != group.node)
                .map(|(peer, matched)| (peer, lag(next_log, matched.map_or(0, |matched| matched.index + 1))))
                .collect(),
        }
    }
}

/// The metrics of one group.
struct GroupStats {
    id: u32,
    leader: i64,
    leads: i64,
    term: i64,
    applied: i64,
    apply_lag: i64,
    checkpoint_lag: i64,
    log_entries: i64,
    quiescent: i64,
    queue: i64,
    replication: Vec<(u64, i64)>,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_voters_and_founders_count_for_readiness() {
        assert!(!is_in_transit(3, &[1, 2, 3].into(), 2));
        assert!(!is_in_transit(4, &[].into(), 1), "the shard is being formed");
        assert!(is_in_transit(4, &[].into(), 2), "the replica waits for its snapshot");
        assert!(is_in_transit(4, &[1, 2, 3].into(), 2), "it is a learner, or has been replaced");
    }
}
