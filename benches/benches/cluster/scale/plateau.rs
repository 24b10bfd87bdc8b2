//! Waits until a cluster is balanced, and measures its rate and who limits that rate.

use super::traffic::Traffic;
use crate::processes::{Nodes, cpu_time, memory};
use std::collections::BTreeMap;
use std::time::{Duration, Instant};
use vestibule_cluster::admin::{Admin, LeaderReport, Overview};
use vestibule_engine::GroupId;
use vestibule_proto::v1::BalanceState;

/// A cluster counts as steady once it has been balanced, with the same leaders, for this long.
const STEADY_AFTER: Duration = Duration::from_secs(5);
/// A status costs the capped nodes processor time, so it is read rarely.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
const PROGRESS_INTERVAL: Duration = Duration::from_secs(10);
/// The nodes are the limit if the busiest uses at least this share of its cap,
const CAP_SHARE_MIN: f64 = 0.95;
/// and the host at most this share of its cores.
const HOST_SHARE_MAX: f64 = 0.8;

/// Waits until the controller has balanced `size` nodes and the leaders stay. Returns false after `timeout`.
pub(super) async fn wait_until_steady(admin: &Admin, traffic: &Traffic, size: usize, timeout: Duration) -> bool {
    let begun = Instant::now();
    let mut changed_at = begun;
    let mut printed_at = begun;
    let mut known_terms = BTreeMap::new();
    while begun.elapsed() < timeout {
        let overview = admin.overview().await;
        let state = overview.balance().filter(|balance| balance.nodes.len() == size).map(|balance| balance.state());
        let differences = overview.differences();
        let terms = terms(&overview);
        if state != Some(BalanceState::Settled) || !differences.is_empty() || terms != known_terms {
            changed_at = Instant::now();
            known_terms = terms;
        }
        if changed_at.elapsed() >= STEADY_AFTER {
            return true;
        }
        if printed_at.elapsed() >= PROGRESS_INTERVAL {
            printed_at = Instant::now();
            let replicas: Vec<_> = overview.answers().map(|report| report.groups.len()).collect();
            let pending = differences.first().map(|difference| format!("; {difference}")).unwrap_or_default();
            println!("{:.0?}: the balance is {state:?}, with {replicas:?} replicas{pending}", traffic.elapsed());
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
    false
}

/// The term of each group that has a leader. A new leader has a new term.
fn terms(overview: &Overview) -> BTreeMap<GroupId, u64> {
    overview.led().into_iter().filter_map(|(group, led)| Some((group, led?.status.term))).collect()
}

fn log_entries(overview: &Overview) -> u64 {
    overview.led().values().flatten().map(|led| led.status.last_log_index).sum()
}

/// The measurements of one cluster size. Processor use is in cores.
pub(super) struct Plateau {
    /// Holds and releases.
    pub(super) per_second: f64,
    /// In the order of their ids.
    nodes: Vec<NodeUse>,
    /// The load generator and the limiter.
    own_cores: f64,
    /// All processes of the machine, and its kernel.
    host_cores: f64,
    host_cores_max: usize,
    commands_per_entry: f64,
    leader_changes: usize,
    /// How many entries the slowest follower lacks at the end. Work that a follower has put off would flatter the rate.
    lag: u64,
}

struct NodeUse {
    cores: f64,
    replicas: usize,
    leaderships: usize,
    memory_mib: f64,
}

/// Cumulative counters at one moment.
struct Counters {
    at: Instant,
    answered: u64,
    nodes: Vec<Duration>,
    own: Duration,
    host: Duration,
    host_cores_max: usize,
}

impl Counters {
    fn read(nodes: &Nodes, traffic: &Traffic) -> Self {
        let stat = std::fs::read_to_string("/proc/stat").expect("this is Linux");
        let ticks = stat.split_whitespace().skip(1).map_while(|ticks| ticks.parse().ok()).collect::<Vec<u64>>();
        let [user, nice, system, _idle, _iowait, irq, softirq, ..] = ticks[..] else { panic!("/proc/stat is short") };
        Self {
            at: Instant::now(),
            answered: traffic.answered(),
            nodes: nodes.pids().into_iter().map(cpu_time).collect(),
            own: cpu_time(std::process::id()),
            host: Duration::from_millis(10 * (user + nice + system + irq + softirq)),
            host_cores_max: stat.lines().skip(1).take_while(|line| line.starts_with("cpu")).count(),
        }
    }
}

impl Plateau {
    pub(super) async fn measure(nodes: &Nodes, admin: &Admin, traffic: &Traffic, span: Duration) -> Self {
        let first = admin.overview().await;
        let before = Counters::read(nodes, traffic);
        tokio::time::sleep(span).await;
        let after = Counters::read(nodes, traffic);
        let last = admin.overview().await;

        let took = after.at - before.at;
        let cores = |from: Duration, to: Duration| to.saturating_sub(from).div_duration_f64(took);
        let node_use = |(index, pid): (usize, u32)| {
            let id = index as u64 + 1;
            NodeUse {
                cores: cores(before.nodes[index], after.nodes[index]),
                replicas: last.answers().find(|report| report.node == id).map_or(0, |report| report.groups.len()),
                leaderships: last.leads(id),
                memory_mib: memory(pid) / f64::from(1 << 20),
            }
        };
        let answered = (after.answered - before.answered) as f64;
        let first_terms = terms(&first);
        Self {
            per_second: answered / took.as_secs_f64(),
            nodes: nodes.pids().into_iter().enumerate().map(node_use).collect(),
            own_cores: cores(before.own, after.own),
            host_cores: cores(before.host, after.host),
            host_cores_max: after.host_cores_max,
            commands_per_entry: answered / log_entries(&last).saturating_sub(log_entries(&first)).max(1) as f64,
            leader_changes: terms(&last).iter().filter(|(group, term)| first_terms.get(*group) != Some(*term)).count(),
            lag: last.led().values().flatten().map(LeaderReport::lag).max().unwrap_or_default(),
        }
    }

    pub(super) fn print(&self, cap: f64) {
        println!("node  % of a core  % of its cap  replicas  leaders     MiB");
        for (id, NodeUse { cores, replicas, leaderships, memory_mib }) in (1..).zip(&self.nodes) {
            let of_core = 100.0 * cores;
            let of_cap = of_core / cap;
            println!("{id:>4} {of_core:>12.1} {of_cap:>13.0} {replicas:>9} {leaderships:>8} {memory_mib:>7.0}");
        }
        let Self { own_cores, host_cores, host_cores_max, commands_per_entry, leader_changes, lag, .. } = self;
        let node_cores: f64 = self.nodes.iter().map(|node| node.cores).sum();
        println!(
            "The host uses {host_cores:.2} of {host_cores_max} cores: these nodes {node_cores:.2}, and the generator with the limiter {own_cores:.2}."
        );
        println!(
            "An entry has {commands_per_entry:.0} commands, {leader_changes} groups changed their leader, and a follower lacks up to {lag} entries."
        );
    }

    /// The reason why this measures something other than the nodes' capacity, if there is one.
    pub(super) fn flaw(&self, cap: f64) -> Option<&'static str> {
        if self.host_cores > HOST_SHARE_MAX * self.host_cores_max as f64 {
            Some("the host is too busy: stop other programs, or lower --cap-percent")
        } else if self.nodes.iter().all(|node| node.cores < CAP_SHARE_MIN * cap) {
            Some("no node reaches its cap: raise --in-flight")
        } else {
            None
        }
    }
}
