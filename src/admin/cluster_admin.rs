//! Cluster administration: `vestibule ctl init | drain | remove-node | retain-nodes | transfer | groups |
//! finalize-upgrade`.

use crate::cli::{Nodes, WaitArgs};
use crate::security;
use anyhow::{Context, anyhow, bail, ensure};
use serde_json::{Value, json};
use std::collections::HashSet;
use std::mem::{Discriminant, discriminant};
use std::process::ExitCode;
use std::sync::Arc;
use std::time::{Duration, Instant};
use vestibule_cluster::admin::{Admin, AdminError, HealthIssue, LeaderReport, Overview};
use vestibule_cluster::placement::REPLICAS;
use vestibule_engine::{GroupId, GroupReservation, NodeRecord, NodeState, Timestamp};
use vestibule_raft::seams::SystemIds;

/// How often the cluster is read while a command waits.
pub(crate) const POLL_INTERVAL: Duration = Duration::from_millis(300);
pub(super) const PROGRESS_INTERVAL: Duration = Duration::from_secs(5);
/// How many pending changes a time-out lists. Every group may have one.
const PENDING_LISTED_MAX: usize = 8;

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
    freezes: HashSet<String>,
}

impl Progress {
    /// Prints the freezes, the first difference of each kind, and from time to time their number.
    fn report(&mut self, differences: &[HealthIssue], freezes: &[String]) {
        freezes.iter().filter(|it| self.freezes.insert((*it).clone())).for_each(|it| eprintln!("{it}"));
        differences.iter().filter(|it| self.kinds.insert(discriminant(it))).for_each(|it| eprintln!("{it}"));
        let count = differences.len();
        if count > 1 && self.last_count.is_none_or(|(last, at)| last != count && at.elapsed() >= PROGRESS_INTERVAL) {
            eprintln!("{count} changes are pending");
            self.last_count = Some((count, Instant::now()));
        }
    }
}

/// Waits until no change is unfinished and `is_done` returns true, unless the operator does not want to wait. Routine
/// moves may go on.
pub(super) async fn finish_change(
    admin: &Admin,
    ignore_freeze: bool,
    until: WaitArgs,
    is_done: impl Fn(&Overview) -> bool,
) -> anyhow::Result<()> {
    if until.no_wait {
        if ignore_freeze {
            admin.lift_freezes().await.context("the change is recorded, but the freezes are not lifted")?;
        }
        return Ok(());
    }
    let deadline = Instant::now() + Duration::from_secs(until.timeout_seconds);
    let mut progress = Progress::default();
    loop {
        let overview = admin.overview().await;
        let unfinished = overview.unfinished();
        if !overview.placements.is_empty() && unfinished.is_empty() && is_done(&overview) {
            return Ok(());
        }
        let freezes = freezes_in_the_way(admin, &overview, ignore_freeze).await;
        if !until.json {
            progress.report(&unfinished, &freezes);
        }
        if Instant::now() >= deadline {
            return Err(timed_out(until, freezes.into_iter().chain(unfinished.iter().map(ToString::to_string))));
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

/// Describes the freezes, or else lifts them. A new controller forgets that they were lifted.
pub(super) async fn freezes_in_the_way(admin: &Admin, overview: &Overview, ignore_freeze: bool) -> Vec<String> {
    if !ignore_freeze || overview.freezes().is_empty() {
        return overview.freeze_notices();
    }
    Vec::from_iter(admin.lift_freezes().await.err().map(|error| format!("the freezes are not lifted yet: {error}")))
}

/// The error of a command that stops waiting.
pub(super) fn timed_out(until: WaitArgs, pending: impl Iterator<Item = String>) -> anyhow::Error {
    let seconds = until.timeout_seconds;
    let pending: String = pending.take(PENDING_LISTED_MAX).flat_map(|it| ["\n- ".to_owned(), it]).collect();
    anyhow!("timed out after {seconds} s. The change continues in the background: see `ctl status`{pending}")
}

pub(super) fn print_node(until: WaitArgs, record: &NodeRecord) {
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

fn is_removed(overview: &Overview, node: u64) -> bool {
    overview.nodes.get(&node).is_some_and(|record| record.state == NodeState::Removed)
}

/// Repeats `attempt` until it succeeds or `deadline` has passed, and prints each new reason for waiting.
pub(super) async fn retry<T>(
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

pub(crate) async fn drain(
    nodes: Nodes,
    id: &str,
    force: bool,
    ignore_freeze: bool,
    until: WaitArgs,
) -> anyhow::Result<ExitCode> {
    let admin = admin(&nodes)?;
    let id = admin.resolve_node(id).await?;
    let record = admin.drain(id, force).await?;
    finish_change(&admin, ignore_freeze, until, |overview| is_drained(overview, id)).await?;
    print_node(until, &record);
    Ok(ExitCode::SUCCESS)
}

pub(crate) async fn activate(nodes: Nodes, id: &str, until: WaitArgs) -> anyhow::Result<ExitCode> {
    let admin = admin(&nodes)?;
    let id = admin.resolve_node(id).await?;
    let record = admin.activate(id).await?;
    finish_change(&admin, false, until, |_| true).await?;
    print_node(until, &record);
    Ok(ExitCode::SUCCESS)
}

pub(crate) async fn remove_node(
    nodes: Nodes,
    id: &str,
    force: bool,
    ignore_freeze: bool,
    until: WaitArgs,
) -> anyhow::Result<ExitCode> {
    let admin = admin(&nodes)?;
    let id = admin.resolve_node(id).await?;
    let mut record = admin.remove_node(id, force).await?;
    finish_change(&admin, ignore_freeze, until, |overview| is_removed(overview, id)).await?;
    if !until.no_wait {
        record = admin.nodes().await?.remove(&id).context("the node is no longer in the cluster")?;
    }
    print_node(until, &record);
    if !until.json {
        println!("After removal, delete its container or unit too, or a restart policy will keep restarting it.");
    }
    Ok(ExitCode::SUCCESS)
}

pub(crate) async fn retain_nodes(
    nodes: Nodes,
    retained: &[String],
    ignore_freeze: bool,
    until: WaitArgs,
) -> anyhow::Result<ExitCode> {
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
        let are_removed = |overview: &Overview| leaving.iter().all(|id| is_removed(overview, *id));
        finish_change(&admin, ignore_freeze, until, are_removed).await?;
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
