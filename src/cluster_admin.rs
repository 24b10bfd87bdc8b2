//! Cluster administration: `vestibule ctl status | add-node | drain | remove-node | transfer | groups | rebalance`.

use crate::cli::{Nodes, WaitArgs};
use crate::security;
use anyhow::{Context, bail};
use serde_json::{Value, json};
use std::mem::{Discriminant, discriminant};
use std::process::ExitCode;
use std::sync::Arc;
use std::time::{Duration, Instant};
use vestibule_cluster::admin::{
    Admin, HealthIssue, LeaderReport, Overview, Rebalanced, is_short_of_memory, version, voters,
};
use vestibule_engine::{GroupId, GroupReservation, NodeRecord, NodeState, PlacementRecord, Timestamp};
use vestibule_proto::v1::{GroupStatus, Move, StatusResponse};
use vestibule_raft::seams::SystemIds;

/// How often the cluster is read while a command waits.
const POLL_INTERVAL: Duration = Duration::from_millis(300);

pub(crate) fn admin(nodes: &Nodes) -> anyhow::Result<Admin> {
    Ok(Admin::new(security::cluster(nodes)?, Arc::new(SystemIds)))
}

/// The maximum number of problems listed per kind, since every group may have one. The rest are only counted.
const LISTED_MAX: usize = 8;

/// `status` always retries for this long, the approximate duration of a leader election.
const ELECTION_GRACE: Duration = Duration::from_secs(1);

pub(crate) async fn status(nodes: Nodes, wait_seconds: Option<u32>, json: bool) -> anyhow::Result<ExitCode> {
    let admin = admin(&nodes)?;
    let deadline = Instant::now() + Duration::from_secs(wait_seconds.unwrap_or(0).into()).max(ELECTION_GRACE);
    let mut earlier = admin.quick_overview().await;
    loop {
        let overview = admin.quick_overview().await;
        let faults = [overview.faults(), overview.behind(&earlier)].concat();
        let is_healthy = faults.is_empty() && overview.reports.iter().all(|(_, report)| report.is_ok());
        if is_healthy || Instant::now() >= deadline || (faults.is_empty() && wait_seconds.is_none()) {
            if json {
                println!("{}", status_json(&overview, &faults));
            } else {
                print_table(&overview, &faults);
            }
            return Ok(if is_healthy { ExitCode::SUCCESS } else { ExitCode::FAILURE });
        }
        earlier = overview;
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

/// A group's history id as a string, because JavaScript numbers cannot hold 64 bits.
fn history(status: &GroupStatus) -> Option<String> {
    (status.history != 0).then(|| format!("{:016x}", status.history))
}

/// `leader` is the group's leader according to this node, or 0. A leader without a quorum may still report itself.
fn group_json(status: &GroupStatus, leader: u64) -> Value {
    let followers: Vec<Value> = status
        .followers
        .iter()
        .map(|follower| {
            json!({
                "node": follower.node, "matchedIndex": follower.matched_index, "silentMs": follower.silent_ms,
                "lag": status.last_log_index.saturating_sub(follower.matched_index),
            })
        })
        .collect();
    json!({
        "group": status.group, "leader": leader, "term": status.term,
        "lastLogIndex": status.last_log_index, "appliedIndex": status.applied_index,
        "purgedIndex": status.purged_index, "checkpointedIndex": status.checkpointed_index,
        "lastSequence": status.last_sequence, "voters": status.voters, "learners": status.learners,
        "followers": followers, "level": status.level.max(1), "history": history(status),
        "costMicros": status.cost_micros,
    })
}

fn status_json(overview: &Overview, faults: &[HealthIssue]) -> Value {
    let led = overview.led();
    let group = |status: &GroupStatus| {
        let is_led = led.get(&GroupId(status.group)).is_some_and(Option::is_some);
        group_json(status, if is_led { status.leader } else { 0 })
    };
    let report = |(address, report): &(String, Result<StatusResponse, String>)| match report {
        Err(error) => json!({ "address": address, "error": error }),
        Ok(status) => json!({
            "address": address, "node": status.node, "cluster": status.cluster, "incarnation": status.incarnation,
            "clockAheadMs": status.clock_ahead_ms, "clockIsWild": status.clock_is_wild,
            "diskFull": status.disk_full, "logSyncMicros": status.log_sync_micros, "version": version(status),
            "levelMax": status.level_max.max(1), "clientsLevel": status.clients_level,
            "certificateSecondsLeft": status.certificate_seconds_left,
            "authoritySecondsLeft": status.authority_seconds_left,
            "memoryUsedBytes": status.memory_used_bytes, "memoryLimitBytes": status.memory_limit_bytes,
            "zone": zone(status), "groups": status.groups.iter().map(group).collect::<Vec<_>>(),
        }),
    };
    let node = |record: &NodeRecord| json!({ "node": record.node.0, "address": record.address, "state": record.state.as_str() });
    let placement = |record: &PlacementRecord| json!({ "group": record.group.0, "voters": voters(record) });
    let moved = |it: &Move| json!({ "at": it.at, "group": it.group, "what": it.what, "why": it.why });
    json!({
        "nodes": overview.nodes.values().map(node).collect::<Vec<_>>(),
        "placements": overview.placements.values().map(placement).collect::<Vec<_>>(),
        "reports": overview.reports.iter().map(report).collect::<Vec<_>>(),
        "callerCertificateSecondsLeft": overview.caller_certificates(),
        "differences": faults.iter().map(ToString::to_string).collect::<Vec<_>>(),
        "ending": overview.ending().iter().map(ToString::to_string).collect::<Vec<_>>(),
        "filling": overview.filling().iter().map(ToString::to_string).collect::<Vec<_>>(),
        "outdated": overview.outdated(),
        "detours": overview.detours(),
        "advice": overview.advice().iter().map(ToString::to_string).collect::<Vec<_>>(),
        "moves": overview.moves().into_iter().map(moved).collect::<Vec<_>>(),
    })
}

fn zone(status: &StatusResponse) -> Option<&str> {
    Some(status.zone.as_str()).filter(|zone| !zone.is_empty())
}

/// Microseconds of processor time a second, as a share of one core.
fn share_of_core(micros: u64) -> String {
    format!("{:.1} %", micros as f64 / 10_000.0)
}

fn utc(at: Timestamp) -> String {
    let at = i64::try_from(at.0 / 1_000).ok().and_then(|seconds| jiff::Timestamp::from_second(seconds).ok());
    at.map_or_else(|| "?".to_owned(), |at| at.to_string())
}

/// A node's memory use as a percentage, if reported.
fn memory(status: &StatusResponse) -> String {
    let (used, limit) = (status.memory_used_bytes, status.memory_limit_bytes);
    let mark = if is_short_of_memory(status) { "!" } else { "" };
    match limit / 100 {
        0 => "?".to_owned(),
        percent => format!("{} %{mark}", used / percent),
    }
}

fn print_table(overview: &Overview, faults: &[HealthIssue]) {
    // The column is there only if a node names a zone.
    let zones_len = overview.answers().filter_map(zone).map(|zone| zone.len().max("zone".len())).max();
    let in_column = |zone: &str| zones_len.map_or_else(String::new, |len| format!("{zone:<len$}  "));
    println!(
        "{:>5}  {:<24} {:<9} {:>6} {:>6} {:>10}  {:<5} {:>6}  {}version",
        "node",
        "address",
        "state",
        "groups",
        "leads",
        "clock",
        "disk",
        "memory",
        in_column("zone")
    );
    for (address, report) in &overview.reports {
        let record = overview.nodes.values().find(|record| record.address == *address);
        let state = record.map_or("unknown", |record| record.state.as_str());
        match report {
            Err(error) => {
                let node = record.map_or_else(|| "?".to_owned(), |record| record.node.0.to_string());
                println!("{node:>5}  {address:<24} {state:<9} {error}");
            }
            Ok(status) => {
                let leads = overview.leads(status.node);
                let is_behind =
                    |fault: &HealthIssue| matches!(fault, HealthIssue::Behind { node, .. } if *node == status.node);
                let state = if faults.iter().any(is_behind) { "behind!" } else { state };
                let clock = format!("{:+} ms{}", status.clock_ahead_ms, if status.clock_is_wild { "!" } else { "" });
                let (node, hosts) = (status.node, status.groups.len());
                let disk = if status.disk_full { "full!" } else { "ok" };
                let (memory, zone, version) = (memory(status), in_column(&status.zone), version(status));
                println!(
                    "{node:>5}  {address:<24} {state:<9} {hosts:>6} {leads:>6} {clock:>10}  {disk:<5} {memory:>6}  {zone}{version}"
                );
            }
        }
    }
    println!();
    println!(
        "{:>6} {:>7} {:>6} {:>10} {:>10} {:>10} {:>8} {:>6} {:>8}  {:<12} learners",
        "group", "leader", "term", "log", "applied", "saved", "lag", "level", "cost", "voters"
    );
    let list = |nodes: &[u64]| nodes.iter().map(u64::to_string).collect::<Vec<_>>().join(",");
    for (group, led) in overview.led() {
        let Some(led) = led else {
            println!("{:>6} {:>7}", group.to_string(), "none");
            continue;
        };
        let LeaderReport { leader, status } = led;
        println!(
            "{:>6} {:>7} {:>6} {:>10} {:>10} {:>10} {:>8} {:>6} {:>8}  {:<12} {}",
            group.to_string(),
            leader.node,
            status.term,
            status.last_log_index,
            status.applied_index,
            status.checkpointed_index,
            led.lag(),
            status.level.max(1),
            share_of_core(status.cost_micros),
            list(&status.voters),
            list(&status.learners),
        );
    }
    print_certificates(overview);
    print_moves(overview);
    let troubles = list_problems(overview, faults);
    if !troubles.is_empty() {
        println!();
    }
    for trouble in troubles {
        println!("! {trouble}");
    }
    for trouble in overview.filling().into_iter().chain(overview.ending()) {
        println!("- {trouble}");
    }
    for reason in overview.detours().into_iter().chain(overview.outdated()) {
        println!("- {reason}");
    }
    for advice in overview.advice() {
        println!("- {advice}");
    }
}

fn print_moves(overview: &Overview) {
    let moves = overview.moves();
    if !moves.is_empty() {
        println!("\nlast moves, the newest first");
    }
    for moved in moves.iter().take(LISTED_MAX) {
        println!("{}  {}: {}", utc(Timestamp(moved.at)), moved.what, moved.why);
    }
}

fn print_certificates(overview: &Overview) {
    let nodes = overview.answers().filter_map(|it| Some((format!("node {}", it.node), it.certificate_seconds_left?)));
    let callers = overview.caller_certificates().into_iter().map(|(bearer, left)| (bearer.to_owned(), left));
    let authority = overview.answers().filter_map(|report| report.authority_seconds_left).min();
    let all: Vec<_> = nodes.chain(callers).chain(authority.map(|left| ("the CA".to_owned(), left))).collect();
    if !all.is_empty() {
        println!("\ndays left  certificate of");
    }
    for (bearer, seconds_left) in all {
        println!("{:>9}  {bearer}", seconds_left.max(0) / 86_400);
    }
}

/// Lists problems, most urgent first: unreachable nodes, then individual problems.
fn list_problems(overview: &Overview, faults: &[HealthIssue]) -> Vec<String> {
    let (asked, answers) = (overview.reports.len(), overview.answers().count());
    if answers == 0 {
        return vec![format!("none of {asked} nodes answers: nothing is known of the groups")];
    }
    let led = overview.led();
    let leaderless = led.values().filter(|led| led.is_none()).count();
    let mut troubles = Vec::new();
    if answers < asked {
        let stand = match leaderless {
            0 => "every group still has a leader".to_owned(),
            _ => format!("{leaderless} of {} groups have no leader: requests that need one fail", led.len()),
        };
        troubles.push(format!("{} of {asked} nodes do not answer, and {stand}", asked - answers));
    }
    let mut kinds: Vec<(Discriminant<HealthIssue>, Vec<HealthIssue>)> = Vec::new();
    for fault in faults.iter().cloned() {
        let kind = discriminant(&fault);
        match kinds.iter_mut().find(|(known, _)| *known == kind) {
            Some((_, faults)) => faults.push(fault),
            None => kinds.push((kind, vec![fault])),
        }
    }
    for (_, faults) in kinds {
        troubles.extend(faults.iter().take(LISTED_MAX).map(ToString::to_string));
        if faults.len() > LISTED_MAX {
            troubles.push(format!("… and {} more of the kind, all of which --json lists", faults.len() - LISTED_MAX));
        }
    }
    troubles
}

/// Waits until the actual placement is the desired one, and `is_done` returns true.
async fn wait_for_placement(admin: &Admin, until: WaitArgs, is_done: impl Fn(&Overview) -> bool) -> anyhow::Result<()> {
    let deadline = Instant::now() + Duration::from_secs(until.timeout_seconds);
    let mut printed: Vec<HealthIssue> = Vec::new();
    loop {
        let overview = admin.overview().await;
        let differences = overview.differences();
        if !overview.placements.is_empty() && differences.is_empty() && is_done(&overview) {
            return Ok(());
        }
        if !until.json && differences != printed {
            for difference in differences.iter().filter(|difference| !printed.contains(difference)) {
                eprintln!("{difference}");
            }
            printed.clone_from(&differences);
        }
        if Instant::now() >= deadline {
            let differences: Vec<String> = differences.iter().map(ToString::to_string).collect();
            bail!("timed out after {} s; still pending: {}", until.timeout_seconds, differences.join("; "));
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

fn print_node(until: WaitArgs, record: &NodeRecord) {
    let (node, state, address) = (record.node.0, record.state.as_str(), &record.address);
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

pub(crate) async fn drain(nodes: Nodes, id: u64, force: bool, until: WaitArgs) -> anyhow::Result<ExitCode> {
    let admin = admin(&nodes)?;
    let record = admin.drain(id, force).await?;
    if !until.no_wait {
        wait_for_placement(&admin, until, |overview| is_drained(overview, id)).await?;
    }
    print_node(until, &record);
    Ok(ExitCode::SUCCESS)
}

pub(crate) async fn activate(nodes: Nodes, id: u64, until: WaitArgs) -> anyhow::Result<ExitCode> {
    let admin = admin(&nodes)?;
    let record = admin.activate(id).await?;
    if !until.no_wait {
        wait_for_placement(&admin, until, |_| true).await?;
    }
    print_node(until, &record);
    Ok(ExitCode::SUCCESS)
}

pub(crate) async fn remove_node(nodes: Nodes, id: u64, force: bool, until: WaitArgs) -> anyhow::Result<ExitCode> {
    let admin = admin(&nodes)?;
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

pub(crate) async fn transfer(nodes: Nodes, group: u32, to: u64, json: bool) -> anyhow::Result<ExitCode> {
    admin(&nodes)?.transfer(GroupId(group), to).await?;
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
            let (seconds, formed) = (until.timeout_seconds, plan.count);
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
        more => println!("Groups: {}, and {more} more that get shows once they are formed.", plan.count),
    }
    for (group, kept) in &plan.kept {
        println!("{group} is dedicated to {} until {}.", kept.showtime, utc(kept.until));
    }
    Ok(ExitCode::SUCCESS)
}

pub(crate) async fn rebalance(nodes: Nodes, until: WaitArgs) -> anyhow::Result<ExitCode> {
    let admin = admin(&nodes)?;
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
