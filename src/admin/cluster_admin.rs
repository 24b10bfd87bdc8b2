//! Cluster administration: `vestibule ctl init | add-node | drain | remove-node | retain-nodes | transfer | groups |
//! rebalance | finalize-upgrade`.

use crate::cli::{Nodes, WaitArgs};
use crate::security;
use anyhow::{Context, bail, ensure};
use serde_json::{Value, json};
use std::collections::HashSet;
use std::mem::{Discriminant, discriminant};
use std::process::ExitCode;
use std::sync::Arc;
use std::time::{Duration, Instant};
use vestibule_cluster::admin::{Admin, AdminError, HealthIssue, LeaderReport, Overview, Rebalanced, voters};
use vestibule_cluster::placement::REPLICAS;
use vestibule_engine::{GroupId, GroupReservation, NodeRecord, NodeState, Timestamp};
use vestibule_raft::seams::SystemIds;

/// How often the cluster is read while a command waits.
pub(crate) const POLL_INTERVAL: Duration = Duration::from_millis(300);
const PROGRESS_INTERVAL: Duration = Duration::from_secs(5);

pub(crate) fn admin(nodes: &Nodes) -> anyhow::Result<Admin> {
    Ok(Admin::new(security::cluster(nodes)?, Arc::new(SystemIds)))
}

pub(crate) fn utc(at: Timestamp) -> String {
    let at = i64::try_from(at.0 / 1_000).ok().and_then(|seconds| jiff::Timestamp::from_second(seconds).ok());
    at.map_or_else(|| "?".to_owned(), |at| at.to_string())
}

/// Reports a change in a few lines, although every group may be part of it.
#[derive(Default)]
struct Progress {
    kinds: HashSet<Discriminant<HealthIssue>>,
    last_count: Option<(usize, Instant)>,
}

impl Progress {
    /// Prints the first difference of each kind, and from time to time their number.
    fn report(&mut self, differences: &[HealthIssue]) {
        differences.iter().filter(|it| self.kinds.insert(discriminant(it))).for_each(|it| eprintln!("{it}"));
        let count = differences.len();
        if count > 1 && self.last_count.is_none_or(|(last, at)| last != count && at.elapsed() >= PROGRESS_INTERVAL) {
            eprintln!("{count} changes are pending");
            self.last_count = Some((count, Instant::now()));
        }
    }
}

/// Waits until the actual placement is the desired one, and `is_done` returns true.
async fn wait_for_placement(admin: &Admin, until: WaitArgs, is_done: impl Fn(&Overview) -> bool) -> anyhow::Result<()> {
    let deadline = Instant::now() + Duration::from_secs(until.timeout_seconds);
    let mut progress = Progress::default();
    loop {
        let overview = admin.overview().await;
        let differences = overview.differences();
        if !overview.placements.is_empty() && differences.is_empty() && is_done(&overview) {
            return Ok(());
        }
        if !until.json {
            progress.report(&differences);
        }
        if Instant::now() >= deadline {
            let differences: Vec<String> = differences.iter().map(ToString::to_string).collect();
            bail!("timed out after {} s; still pending: {}", until.timeout_seconds, differences.join("; "));
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

fn print_node(until: WaitArgs, record: &NodeRecord) {
    let node = record.node.0;
    let state = record.state.as_str();
    let address = &record.address;
    if until.json {
        println!("{}", json!({ "node": node, "state": state, "address": address }));
    } else {
        println!("Node {node} at {address} is {state}.");
    }
}

/// Whether a node neither votes in a group nor leads one.
fn is_drained(overview: &Overview, node: u64) -> bool {
    let is_free = |led: &LeaderReport<'_>| !led.status.voters.contains(&node) && led.leader.node != node;
    overview.led().values().all(|led| led.as_ref().is_some_and(is_free))
}

/// Repeats `attempt` until it succeeds or `deadline` has passed, and prints each new reason for waiting.
async fn retry<T>(
    until: WaitArgs,
    deadline: Instant,
    attempt: impl AsyncFn() -> anyhow::Result<T>,
) -> anyhow::Result<T> {
    let mut printed = String::new();
    loop {
        match attempt().await {
            Err(error) if Instant::now() < deadline && !until.no_wait => {
                if !until.json && error.to_string() != printed {
                    printed = error.to_string();
                    eprintln!("waiting: {printed}");
                }
            }
            result => return result,
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

pub(crate) async fn init(nodes: Nodes, until: WaitArgs) -> anyhow::Result<()> {
    let admin = admin(&nodes)?;
    let deadline = Instant::now() + Duration::from_secs(until.timeout_seconds);
    // The nodes may still be starting.
    let is_new = retry(until, deadline, async || Ok(admin.init().await?)).await?;
    let is_formed = async || {
        let overview = admin.quick_overview().await;
        let led = overview.led();
        let level = overview.level();
        let is_up = led.len() > 1 && led.values().all(|led| led.is_some_and(|led| led.status.level >= level));
        // A founder can be replaced only once the metadata group has its name.
        let has_names = async || Ok::<_, AdminError>(admin.node_names().await?.len() >= overview.present().len());
        ensure!(is_up && has_names().await?, "the cluster is still being formed");
        Ok(())
    };
    if is_new && !until.no_wait {
        retry(until, deadline, is_formed).await?;
    }
    match (until.json, is_new) {
        (true, _) => println!("{}", json!({ "created": is_new })),
        (false, true) => println!("The cluster is initialised."),
        (false, false) => println!("The cluster was already initialised."),
    }
    Ok(())
}

pub(crate) async fn finalize_upgrade(nodes: Nodes, until: WaitArgs) -> anyhow::Result<ExitCode> {
    let admin = admin(&nodes)?;
    let deadline = Instant::now() + Duration::from_secs(until.timeout_seconds);
    let level = retry(until, deadline, async || Ok(admin.finalize_upgrade().await?)).await?;
    let is_raised = async || {
        let overview = admin.quick_overview().await;
        let is_done = overview.led().values().all(|led| led.is_some_and(|led| led.status.level >= level));
        ensure!(is_done && overview.silence.is_none(), "not every group is at level {level} yet");
        Ok(())
    };
    if !until.no_wait {
        retry(until, deadline, is_raised).await?;
    }
    if until.json {
        println!("{}", json!({ "level": level }));
    } else {
        println!("The cluster version is {level}.");
    }
    Ok(ExitCode::SUCCESS)
}

pub(crate) async fn add_node(
    nodes: Nodes,
    id: u64,
    address: &str,
    rebalance: bool,
    until: WaitArgs,
) -> anyhow::Result<ExitCode> {
    let admin = admin(&nodes)?;
    let record = admin.add_node(id, address).await?;
    if rebalance {
        admin.rebalance().await?;
    }
    if !until.no_wait {
        wait_for_placement(&admin, until, |overview| {
            let directory = overview.led().remove(&GroupId::DIRECTORY).flatten();
            directory.is_some_and(|led| led.status.voters.contains(&id) || led.status.learners.contains(&id))
        })
        .await?;
    }
    print_node(until, &record);
    Ok(ExitCode::SUCCESS)
}

pub(crate) async fn drain(nodes: Nodes, id: &str, force: bool, until: WaitArgs) -> anyhow::Result<ExitCode> {
    let admin = admin(&nodes)?;
    let id = admin.resolve_node(id).await?;
    let record = admin.drain(id, force).await?;
    if !until.no_wait {
        wait_for_placement(&admin, until, |overview| is_drained(overview, id)).await?;
    }
    print_node(until, &record);
    Ok(ExitCode::SUCCESS)
}

pub(crate) async fn activate(nodes: Nodes, id: &str, until: WaitArgs) -> anyhow::Result<ExitCode> {
    let admin = admin(&nodes)?;
    let id = admin.resolve_node(id).await?;
    let record = admin.activate(id).await?;
    if !until.no_wait {
        wait_for_placement(&admin, until, |_| true).await?;
    }
    print_node(until, &record);
    Ok(ExitCode::SUCCESS)
}

pub(crate) async fn remove_node(nodes: Nodes, id: &str, force: bool, until: WaitArgs) -> anyhow::Result<ExitCode> {
    let admin = admin(&nodes)?;
    let id = admin.resolve_node(id).await?;
    let mut record = admin.remove_node(id, force).await?;
    if !until.no_wait {
        let is_removed =
            |overview: &Overview| overview.nodes.get(&id).is_some_and(|record| record.state == NodeState::Removed);
        wait_for_placement(&admin, until, is_removed).await?;
        record = admin.nodes().await?.remove(&id).context("the node is no longer in the cluster")?;
    }
    print_node(until, &record);
    if !until.json {
        println!("After removal, delete its container or unit too, or a restart policy will keep restarting it.");
    }
    Ok(ExitCode::SUCCESS)
}

pub(crate) async fn retain_nodes(nodes: Nodes, retained: &[String], until: WaitArgs) -> anyhow::Result<ExitCode> {
    let admin = admin(&nodes)?;
    let deadline = Instant::now() + Duration::from_secs(until.timeout_seconds);
    let read = async || Ok((admin.nodes().await?, admin.node_names().await?));
    let (records, names) = retry(until, deadline, read).await?;
    let members = records.values().filter(|record| record.state != NodeState::Removed);
    let (staying, leaving): (Vec<&NodeRecord>, Vec<&NodeRecord>) =
        members.partition(|record| names.get(&record.node.0).is_none_or(|name| retained.contains(name)));
    let leaving: Vec<u64> = leaving.iter().map(|record| record.node.0).collect();
    if !leaving.is_empty() {
        // Checked for all nodes together, so that a wrong list removes none of them.
        let left = staying.iter().filter(|record| record.state == NodeState::Active).count();
        ensure!(left >= REPLICAS, "{left} active nodes would remain, fewer than the {REPLICAS} replicas of each group");
        for &id in &leaving {
            retry(until, deadline, async || Ok(admin.remove_node(id, false).await?)).await?;
        }
        if !until.no_wait {
            let are_removed = |overview: &Overview| {
                leaving.iter().all(|id| overview.nodes.get(id).is_some_and(|it| it.state == NodeState::Removed))
            };
            wait_for_placement(&admin, until, are_removed).await?;
        }
    }
    match (until.json, leaving.is_empty(), until.no_wait) {
        (true, ..) => println!("{}", json!({ "nodes": leaving })),
        (false, true, _) => println!("There is no other node to remove."),
        (false, false, true) => println!("Nodes {leaving:?} are leaving."),
        (false, false, false) => println!("Nodes {leaving:?} are removed."),
    }
    Ok(ExitCode::SUCCESS)
}

pub(crate) async fn transfer(nodes: Nodes, group: u32, to: &str, json: bool) -> anyhow::Result<ExitCode> {
    let admin = admin(&nodes)?;
    let to = admin.resolve_node(to).await?;
    admin.transfer(GroupId(group), to).await?;
    if json {
        println!("{}", json!({ "group": group, "leader": to }));
    } else {
        println!("Node {to} leads g{group}.");
    }
    Ok(ExitCode::SUCCESS)
}

pub(crate) async fn groups(nodes: Nodes, count: Option<u32>, until: WaitArgs) -> anyhow::Result<ExitCode> {
    let admin = admin(&nodes)?;
    if let Some(count) = count {
        admin.grow(count).await?;
    }
    let deadline = Instant::now() + Duration::from_secs(until.timeout_seconds);
    let mut plan = admin.group_plan().await?;
    while let Some(count) = count.filter(|&count| !until.no_wait && plan.count < count) {
        if Instant::now() >= deadline {
            let seconds = until.timeout_seconds;
            let formed = plan.count;
            bail!(
                "after {seconds} s, {formed} of {count} groups are formed. \
                 The change continues in the background: see `ctl status`"
            );
        }
        tokio::time::sleep(POLL_INTERVAL).await;
        plan = admin.group_plan().await.unwrap_or(plan);
    }
    if until.json {
        let kept = |(group, it): (&GroupId, &GroupReservation)| json!({ "group": group.0, "showtimeId": it.showtime.to_string(), "until": it.until.0 });
        let kept: Vec<Value> = plan.kept.iter().map(kept).collect();
        println!("{}", json!({ "count": plan.count, "planned": plan.planned, "kept": kept }));
        return Ok(ExitCode::SUCCESS);
    }
    match plan.planned - plan.count {
        0 => println!("Groups: {}.", plan.count),
        more => println!("Groups: {}, and {more} more that get performances once they are formed.", plan.count),
    }
    for (group, kept) in &plan.kept {
        println!("{group} is dedicated to {} until {}.", kept.showtime, utc(kept.until));
    }
    Ok(ExitCode::SUCCESS)
}

/// Fails unless each name belongs to a reachable node that is not leaving.
async fn require_joined(admin: &Admin, expected: &[String]) -> anyhow::Result<()> {
    let names = admin.node_names().await?;
    let overview = admin.quick_overview().await;
    ensure!(!overview.placements.is_empty(), "the metadata group did not answer, or has not placed the groups yet");
    let has_joined = |id: u64| {
        let state = overview.nodes.get(&id).map(|record| record.state);
        matches!(state, Some(NodeState::Active | NodeState::Draining)) && overview.is_there(id)
    };
    for name in expected {
        ensure!(names.iter().any(|(&id, it)| it == name && has_joined(id)), "{name} has not joined, or is unreachable");
    }
    Ok(())
}

pub(crate) async fn rebalance(nodes: Nodes, wait_for: &[String], until: WaitArgs) -> anyhow::Result<ExitCode> {
    let admin = admin(&nodes)?;
    let deadline = Instant::now() + Duration::from_secs(until.timeout_seconds);
    if !wait_for.is_empty() {
        retry(until, deadline, async || require_joined(&admin, wait_for).await).await?;
    }
    let Rebalanced { changed, left_out } = admin.rebalance().await?;
    for node in &left_out {
        eprintln!("Node {node} was left out because it is unreachable or has a full disk.");
    }
    if !until.no_wait {
        wait_for_placement(&admin, until, |_| true).await?;
    }
    if until.json {
        let placements = changed.iter().map(|record| json!({ "group": record.group.0, "voters": voters(record) }));
        println!("{}", json!({ "placements": placements.collect::<Vec<_>>(), "leftOut": left_out }));
    } else if changed.is_empty() && left_out.is_empty() {
        println!("The groups are spread evenly.");
    } else if changed.is_empty() {
        println!("The groups are spread evenly over the other nodes.");
    } else {
        for record in &changed {
            println!("{} is on {:?}.", record.group, voters(record));
        }
    }
    Ok(ExitCode::SUCCESS)
}
