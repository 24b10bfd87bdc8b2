//! `vestibule ctl status` and `ctl ok-to-stop`.

use super::backup_status::BackupStatus;
use super::readiness;
use super::shard_usage::{describe_filling_shards, describe_full_shards};
use crate::admin::cluster_admin::{POLL_INTERVAL, admin, utc};
use crate::admin::rebalance::balance_json;
use crate::cli::Nodes;
use anyhow::Context;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::io::IsTerminal;
use std::mem::{Discriminant, discriminant};
use std::process::ExitCode;
use std::time::{Duration, Instant};
use vestibule_api::bodies::readiness::ReadinessItem;
use vestibule_cluster::admin::{
    Admin, HealthIssue, LeaderReport, Overview, Processes, WaitingEmail, is_short_of_memory, voters,
};
use vestibule_cluster::node_health::{HealthReports, UNREACHABLE_MS};
use vestibule_engine::{GroupId, GroupUsage, LEVEL_SERVED_MIN, NodeRecord, NodeState, PlacementRecord, Timestamp};
use vestibule_proto::v1::{ClientProcess, GroupStatus, Move, StatusResponse};

/// The maximum number of problems listed per kind, since every group may have one. The rest are only counted.
const LISTED_MAX: usize = 8;

/// `status` always retries for this long, the approximate duration of a leader election.
const ELECTION_GRACE: Duration = Duration::from_secs(1);

/// Email that has waited for longer than this is a problem.
const EMAIL_DELAY_MAX_SECONDS: u64 = 60;

/// Nodes that support this level say how full the shards are.
const GROUP_USAGE_LEVEL: u32 = 7;

/// Everything that `status` shows.
struct Status {
    overview: Overview,
    faults: Vec<HealthIssue>,
    health: HealthReports,
    processes: Processes,
    email: WaitingEmail,
    names: BTreeMap<u64, String>,
    last_backup: Option<Timestamp>,
    backup: BackupStatus,
    /// Upgrades and restores wait for the cluster while the shipper is stopped, so its lag is then only a notice.
    is_awaited: bool,
    /// What has been paused since a restore.
    paused: Vec<&'static str>,
    /// What would stop the upcoming sales. `None` if that could not be read.
    readiness: Option<Vec<ReadinessItem>>,
    /// How full the shards are. `None` if that could not be read.
    usage: Option<Vec<GroupUsage>>,
}

impl Status {
    async fn complete(
        admin: &Admin,
        overview: Overview,
        mut faults: Vec<HealthIssue>,
        health: HealthReports,
        is_awaited: bool,
    ) -> Self {
        faults.retain(
            |fault| !matches!(fault, HealthIssue::NoLeader(group) if overview.unseen_leader(*group, &health).is_some()),
        );
        let stored = async {
            if overview.silence.is_some() {
                return Default::default();
            }
            let (names, last_backup, restore) =
                futures::join!(admin.node_names(), admin.last_backup(), admin.restore_status());
            let pauses =
                restore.into_iter().flat_map(|it| [("refunds", it.are_refunds_paused), ("email", it.is_email_paused)]);
            let mut paused: Vec<_> = pauses.filter_map(|(what, is_paused)| is_paused.then_some(what)).collect();
            if restore.is_some() && admin.paused_sales(ELECTION_GRACE).await.is_ok_and(|it| !it.is_empty()) {
                paused.push("sales");
            }
            (names.unwrap_or_default(), last_backup.unwrap_or_default(), paused)
        };
        let expects_backup = async {
            // A metadata group that does not answer, or is too old for the query, is a problem already.
            if overview.silence.is_some() || overview.newest_level() < LEVEL_SERVED_MIN {
                return Ok(false);
            }
            admin.expects_continuous_backup().await.map_err(|error| error.to_string())
        };
        let usage = async {
            let can_answer =
                overview.silence.is_none() && overview.answers().all(|it| it.level_max >= GROUP_USAGE_LEVEL);
            if can_answer { admin.group_usage().await.ok() } else { None }
        };
        let (processes, email, (mut names, last_backup, paused), expects_backup, usage) =
            futures::join!(admin.processes(&overview), admin.waiting_email(&overview), stored, expects_backup, usage);
        let backup = BackupStatus::new(expects_backup, &health);
        names.extend(processes.0.values().filter(|it| !it.name.is_empty()).map(|it| (it.node, it.name.clone())));
        Self {
            overview,
            faults,
            health,
            processes,
            email,
            names,
            last_backup,
            backup,
            is_awaited,
            paused,
            readiness: None,
            usage,
        }
    }

    /// Says how many groups have no leader.
    fn leaders(&self) -> String {
        let led = self.overview.led();
        let lacks_leader = |(group, led): &(&GroupId, &Option<_>)| {
            led.is_none() && self.overview.unseen_leader(**group, &self.health).is_none()
        };
        let blocked = self.overview.blocked_by_disks(&self.health).len();
        let stalled = led.values().flatten().filter(|led| led.status.is_late).count();
        match led.iter().filter(lacks_leader).count() {
            _ if led.is_empty() => "nothing is known of the groups".to_owned(),
            0 if blocked > 0 => format!("{blocked} of {} groups cannot commit, because a disk hangs", led.len()),
            0 if stalled > 0 => format!("the leaders of {stalled} of {} groups reach no quorum in time", led.len()),
            0 => "every group still has a leader".to_owned(),
            count => format!("{count} of {} groups have no leader: requests that need one fail", led.len()),
        }
    }

    /// The last line of the table.
    fn verdict(&self) -> String {
        match self.problems().is_empty() {
            true => "The cluster is healthy.".to_owned(),
            false => format!("The cluster needs attention; {}.", self.leaders()),
        }
    }

    /// The groups that a problem concerns.
    fn troubled_groups(&self) -> BTreeSet<GroupId> {
        let leaderless = self.overview.led().into_iter().filter_map(|(group, led)| led.is_none().then_some(group));
        let mut troubled: BTreeSet<GroupId> = leaderless.chain(self.overview.under_replicated()).collect();
        troubled.extend(self.overview.blocked_by_disks(&self.health));
        for fault in &self.faults {
            match fault {
                HealthIssue::Changing(group)
                | HealthIssue::Misplaced { group, .. }
                | HealthIssue::Lacking { group, .. }
                | HealthIssue::TimeAhead { group, .. } => troubled.extend([group]),
                HealthIssue::Behind { groups, .. } => troubled.extend(groups),
                _ => {}
            }
        }
        troubled
    }

    /// The problems, most urgent first. The cluster is healthy if there are none.
    fn problems(&self) -> Vec<String> {
        let Self { overview, faults, email, .. } = self;
        if overview.answers().next().is_none() {
            return vec![format!("none of {} nodes answers: nothing is known of the groups", overview.reports.len())];
        }
        let led = overview.led();
        let silent = overview.silent();
        let mut problems = Vec::from_iter(overview.too_old());
        if !silent.is_empty() {
            let leaders = self.leaders();
            problems.push(format!(
                "{} of {} nodes do not answer, and {leaders}",
                silent.len(),
                overview.present().len()
            ));
        }
        problems.extend(self.health.problems());
        let weak = overview.under_replicated();
        if !weak.is_empty() {
            let listed: Vec<String> = weak.iter().take(LISTED_MAX).map(ToString::to_string).collect();
            let count = weak.len();
            let more = if weak.len() > LISTED_MAX { ", …" } else { "" };
            problems.push(format!("{count} of {} groups are under-replicated: {}{more}", led.len(), listed.join(", ")));
        }
        let mut issues: Vec<&HealthIssue> = silent.iter().chain(faults).collect();
        let is_clock_off = faults.iter().any(|fault| matches!(fault, HealthIssue::ClockOff { .. }));
        if let ([one, other], true) = (&overview.answers().collect::<Vec<_>>()[..], is_clock_off) {
            issues.retain(|issue| !matches!(issue, HealthIssue::ClockOff { .. } | HealthIssue::TimeAhead { .. }));
            let apart_ms = one.now.abs_diff(other.now);
            let other = other.node;
            let one = one.node;
            problems.push(format!(
                "the clocks of node {one} and node {other} differ by {apart_ms} ms: check both; the earlier one counts"
            ));
        }
        // A leader is never behind itself.
        issues.retain(|issue| {
            let HealthIssue::Behind { node, groups } = issue else { return true };
            let leads = |group| led.get(group).copied().flatten().is_some_and(|it| it.leader.node == *node);
            if self.health.is_disk_hung(*node) {
                return false;
            }
            let is_stalled = groups.iter().all(leads);
            problems.extend(is_stalled.then(|| {
                format!("node {node} reaches no quorum in time in {} of the groups that it leads", groups.len())
            }));
            !is_stalled
        });
        problems.extend(list_by_kind(issues.into_iter()));
        if email.delay_seconds > EMAIL_DELAY_MAX_SECONDS && !self.paused.contains(&"email") {
            problems.push(format!("email has been waiting for {} s: check the relays", email.delay_seconds));
        }
        problems.extend(self.usage.as_deref().and_then(describe_full_shards));
        if !self.is_awaited {
            problems.extend(self.backup.problem());
        }
        problems
    }

    /// Whether relays have served this cluster, and none does now.
    fn is_relay_stopped(&self) -> bool {
        let is_known = self.processes.0.len() == self.overview.answers().count();
        self.email.is_configured
            && is_known
            && self.processes.clients().iter().all(|it| matches!(&*it.role, "gateway" | "backup"))
    }

    /// What an upgrade is waiting for.
    fn outdated(&self) -> Vec<String> {
        let Self { overview, processes, .. } = self;
        let mut reasons = processes.upgrade_obstacles(overview);
        if processes.is_upgrade_held(overview) {
            let level = overview.level();
            let newest = overview.newest_level();
            reasons.push(format!(
                "the cluster is held at level {level}: `vestibule ctl finalize-upgrade` raises it to {newest}"
            ));
        }
        let refused = processes.clients().into_iter().filter(|client| client.level_max < overview.level());
        reasons.extend(
            refused.map(|it| format!("a process at {} is refused: it supports only level {}", it.host, it.level_max)),
        );
        reasons
    }

    /// What an operator should know, but is no failure.
    fn notices(&self) -> Vec<String> {
        let Self { overview, email, .. } = self;
        let mut notices: Vec<String> =
            overview.filling().iter().chain(&overview.ending()).map(ToString::to_string).collect();
        notices.extend(self.health.notices());
        if self.is_awaited {
            notices.extend(self.backup.problem());
        }
        notices.extend(self.readiness.iter().flatten().map(readiness::describe));
        notices.extend(self.backup.notices());
        notices.extend(self.is_relay_stopped().then(|| "no relay is running, so no email is sent".to_owned()));
        notices.extend(
            self.paused
                .iter()
                .map(|it| format!("paused since the restore: {it}. See `vestibule ctl reconcile` and `ctl resume`")),
        );
        if email.dead_letters > 0 {
            notices.push(format!(
                "{} emails could not be delivered, and are in the dead-letter queue",
                email.dead_letters
            ));
        }
        let is_placed = |node| overview.placements.values().any(|placement| voters(placement).contains(&node));
        let unused = overview.nodes.values().filter(|it| it.state == NodeState::Active).map(|it| it.node.0);
        for node in unused.filter(|node| !overview.is_there(*node) && !is_placed(*node)) {
            notices.push(format!(
                "no group needs node {node}: if it will not return, run `vestibule ctl remove-node {node}`"
            ));
        }
        notices.extend(overview.detours().into_iter().chain(self.outdated()));
        notices.extend(self.usage.as_deref().and_then(describe_filling_shards));
        notices.extend(overview.balancing_notice().map(str::to_owned));
        notices.extend(overview.freeze_notices());
        notices.extend(overview.advice().iter().map(ToString::to_string));
        notices
    }
}

pub(crate) async fn status(nodes: Nodes, wait_seconds: Option<u32>, all: bool, json: bool) -> anyhow::Result<ExitCode> {
    let admin = admin(&nodes)?;
    let deadline = Instant::now() + Duration::from_secs(wait_seconds.unwrap_or(0).into()).max(ELECTION_GRACE);
    let mut earlier = admin.quick_overview().await;
    loop {
        let overview = admin.quick_overview().await;
        let faults = [overview.faults(), overview.behind(&earlier)].concat();
        earlier = overview.clone();
        let health = admin.health(&overview);
        let is_sound = faults.is_empty() && health.problems().is_empty();
        let is_last = Instant::now() >= deadline || (is_sound && wait_seconds.is_none());
        if is_last || (is_sound && overview.silent().is_empty()) {
            let mut status = Status::complete(&admin, overview, faults, health, wait_seconds.is_some()).await;
            let is_healthy = status.problems().is_empty();
            if is_healthy || is_last {
                if status.overview.silence.is_none() {
                    status.readiness = readiness::read(&nodes).await.ok();
                }
                if json {
                    println!("{}", status_json(&status));
                } else if std::io::stdout().is_terminal() {
                    print_table(&status, all);
                    println!("\n{}", status.verdict());
                } else {
                    // Scripts parse the table, so it has every group.
                    print_table(&status, true);
                }
                return Ok(if is_healthy { ExitCode::SUCCESS } else { ExitCode::FAILURE });
            }
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

pub(crate) async fn ok_to_stop(nodes: Nodes, stopping: &[String], wait: u32, json: bool) -> anyhow::Result<ExitCode> {
    let admin = admin(&nodes)?;
    let deadline = Instant::now() + Duration::from_secs(wait.into()).max(ELECTION_GRACE);
    let known = admin.nodes().await?;
    let mut ids = Vec::new();
    for text in stopping {
        let id = admin.resolve_node(text).await?;
        anyhow::ensure!(known.contains_key(&id), "there is no node {id}");
        ids.push(id);
    }
    report_obstacles(&wait_until_safe(&admin, &ids, deadline).await, &stopping.join(" and "), json)
}

/// Checks each node of a rolling restart. If the first is down, the rollout replaces it before it stops any other.
pub(crate) async fn ok_to_roll_out(nodes: Nodes, order: &[String], wait: u32, json: bool) -> anyhow::Result<ExitCode> {
    let admin = admin(&nodes)?;
    let (records, names) = futures::try_join!(admin.nodes(), admin.node_names())
        .context("the cluster cannot be read, so it may have no quorum")?;
    let ids = records.values().rev().filter(|it| it.state != NodeState::Removed).map(|it| it.node.0);
    let id_of = |text: &String| ids.clone().find(|id| names.get(id) == Some(text) || text.parse() == Ok(*id));
    let members: Vec<(u64, &String)> = order.iter().filter_map(|text| Some((id_of(text)?, text))).collect();
    let first = members.first().context("none of these nodes is a member")?;
    let overview = admin.quick_overview().await;
    let down: Vec<_> = members.iter().filter(|(id, _)| !overview.is_there(*id)).collect();
    for (id, name) in if down == [first] { &members[..1] } else { &members[..] } {
        let deadline = Instant::now() + Duration::from_secs(wait.into()).max(ELECTION_GRACE);
        let obstacles = wait_until_safe(&admin, &[*id], deadline).await;
        if !obstacles.is_empty() {
            let reasons: Vec<_> = down.iter().map(|(_, name)| format!("{name} is down")).chain(obstacles).collect();
            return report_obstacles(&reasons, name, json);
        }
    }
    report_obstacles(&[], "these nodes one at a time", json)
}

/// Returns the obstacles that remain at the deadline.
async fn wait_until_safe(admin: &Admin, ids: &[u64], deadline: Instant) -> Vec<String> {
    let mut earlier = admin.quick_overview().await;
    loop {
        tokio::time::sleep(POLL_INTERVAL).await;
        let obstacles = admin.obstacles_to_stopping(ids, &mut earlier).await;
        if obstacles.is_empty() || Instant::now() >= deadline {
            return obstacles;
        }
    }
}

fn report_obstacles(obstacles: &[String], stopping: &str, json: bool) -> anyhow::Result<ExitCode> {
    if json {
        println!("{}", json!({ "ok": obstacles.is_empty(), "obstacles": obstacles }));
    } else {
        println!("It is {}safe to stop {stopping}.", if obstacles.is_empty() { "" } else { "not " });
        obstacles.iter().take(LISTED_MAX).for_each(|obstacle| println!("! {obstacle}"));
    }
    Ok(if obstacles.is_empty() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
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
        "costMicros": status.cost_micros, "memoryBytes": status.memory_bytes,
    })
}

fn status_json(whole: &Status) -> Value {
    let Status { overview, faults, health, processes, email, names, last_backup, backup, paused, .. } = whole;
    let led = overview.led();
    let group = |status: &GroupStatus| {
        let is_led = led.get(&GroupId(status.group)).is_some_and(Option::is_some)
            || overview.unseen_leader(GroupId(status.group), health).is_some();
        group_json(status, if is_led { status.leader } else { 0 })
    };
    let round_trips = |node| {
        let links = health.nodes.get(&node).into_iter().flat_map(|it| &it.round_trips_ms);
        links.map(|(to, &time)| (to.to_string(), (time != UNREACHABLE_MS).then_some(time))).collect::<BTreeMap<_, _>>()
    };
    let report = |(address, report): &(String, Result<StatusResponse, String>)| match report {
        Err(error) => json!({ "address": address, "error": error }),
        Ok(status) => json!({
            "address": address, "node": status.node, "cluster": status.cluster, "incarnation": status.incarnation,
            "clockAheadMs": status.clock_ahead_ms, "clockIsWild": status.clock_is_wild,
            "diskFull": status.disk_full, "logSyncMicros": status.log_sync_micros, "version": status.version,
            "levelMax": status.level_max.max(1), "clientsLevel": status.clients_level,
            "certificateSecondsLeft": status.certificate_seconds_left,
            "authoritySecondsLeft": status.authority_seconds_left,
            "memoryUsedBytes": status.memory_used_bytes, "memoryLimitBytes": status.memory_limit_bytes,
            "roundTripsMs": round_trips(status.node),
            "zone": zone(status), "groups": status.groups.iter().map(group).collect::<Vec<_>>(),
        }),
    };
    let node = |record: &NodeRecord| {
        let node = record.node.0;
        let name = names.get(&record.node.0);
        json!({ "node": node, "name": name, "address": record.address, "state": record.state.as_str() })
    };
    let process = |it: &ClientProcess| json!({ "role": it.role, "host": it.host, "instance": it.instance, "version": it.version, "levelMax": it.level_max });
    let placement = |record: &PlacementRecord| json!({ "group": record.group.0, "voters": voters(record) });
    let usage = |it: &GroupUsage| json!({ "group": it.group.0, "used": it.used, "max": it.max });
    let moved = |it: &Move| json!({ "at": it.at, "group": it.group, "what": it.what, "why": it.why });
    json!({
        "nodes": overview.nodes.values().map(node).collect::<Vec<_>>(),
        "placements": overview.placements.values().map(placement).collect::<Vec<_>>(),
        "reports": overview.reports.iter().map(report).collect::<Vec<_>>(),
        "callerCertificateSecondsLeft": overview.caller_certificates(),
        "balance": balance_json(overview),
        "differences": faults.iter().chain(&overview.routine_moves()).map(ToString::to_string).collect::<Vec<_>>(),
        "ending": overview.ending().iter().map(ToString::to_string).collect::<Vec<_>>(),
        "filling": overview.filling().iter().map(ToString::to_string).collect::<Vec<_>>(),
        "outdated": whole.outdated(),
        "lastBackupAt": last_backup.map(|at| at.0),
        "archiveLagSeconds": backup.lag_seconds,
        "archiveExpected": backup.is_expected(),
        "archiveUnverified": backup.is_unverified(),
        "paused": paused,
        "problems": whole.problems(),
        "underReplicated": overview.under_replicated().iter().map(|group| group.0).collect::<Vec<_>>(),
        "processes": processes.clients().into_iter().map(process).collect::<Vec<_>>(),
        "email": {
            "relayStopped": whole.is_relay_stopped(), "delaySeconds": email.delay_seconds, "deadLetters": email.dead_letters,
        },
        "readiness": whole.readiness,
        "groupUsage": whole.usage.as_ref().map(|all| all.iter().map(usage).collect::<Vec<_>>()),
        "slowness": health.notices(),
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

/// A node's memory use as a percentage, if reported.
fn memory(status: &StatusResponse) -> String {
    let used = status.memory_used_bytes;
    let limit = status.memory_limit_bytes;
    let mark = if is_short_of_memory(status) { "!" } else { "" };
    match limit / 100 {
        0 => "?".to_owned(),
        percent => format!("{} %{mark}", used / percent),
    }
}

/// Lists members by id, and then the addresses that belong to no member.
fn print_nodes(Status { overview, faults, health, names, .. }: &Status) {
    // These columns are there only if a node has a zone or a name.
    let column = |len: Option<usize>| move |text: &str| len.map_or_else(String::new, |len| format!("{text:<len$}  "));
    let zone_column = column(overview.answers().filter_map(zone).map(|zone| zone.len().max("zone".len())).max());
    let name_column = column(names.values().map(|name| name.len().max("name".len())).max());
    let name = name_column("name");
    let zone = zone_column("zone");
    println!(" node  {name}{:<24} state     groups  leads      clock  disk  memory   share  {zone}version", "address");
    let shares = overview.share_percents();
    let print = |node: Option<u64>, address: &str, state: &str, report: Result<&StatusResponse, &str>| {
        let name = name_column(node.and_then(|node| names.get(&node)).map_or("", String::as_str));
        let head = format!("{:>5}  {name}{address:<24}", node.map_or_else(|| "?".to_owned(), |node| node.to_string()));
        let status = match report {
            Ok(status) => status,
            Err(error) => return println!("{head} {state:<9} {error}"),
        };
        let is_behind = |fault: &HealthIssue| matches!(fault, HealthIssue::Behind { node, .. } if *node == status.node);
        let state = if faults.iter().any(is_behind) { "behind!" } else { state };
        let clock = format!("{:+} ms{}", status.clock_ahead_ms, if status.clock_is_wild { "!" } else { "" });
        let hosts = status.groups.len();
        let leads = overview.leads(status.node);
        let is_slow = health.nodes.get(&status.node).is_some_and(|it| it.sync_ms >= it.election_timeout_ms / 2);
        let disk = if status.disk_full {
            "full!"
        } else if health.is_disk_hung(status.node) {
            "hung!"
        } else if is_slow && std::io::stdout().is_terminal() {
            "slow"
        } else {
            "ok"
        };
        let memory = memory(status);
        let share = shares.get(&status.node).map_or_else(|| "-".to_owned(), |percent| format!("{percent} %"));
        let zone = zone_column(&status.zone);
        let version = &status.version;
        println!(
            "{head} {state:<9} {hosts:>6} {leads:>6} {clock:>10}  {disk:<5} {memory:>6} {share:>7}  {zone}{version}"
        );
    };
    let members = overview.present();
    for (&node, (address, state)) in &members {
        let at_address = overview.reports.iter().find(|(asked, _)| asked == address).map(|(_, report)| report);
        let error = match at_address {
            Some(Ok(_)) => "another node has this address now",
            Some(Err(error)) => error,
            None => "not contacted",
        };
        let report = overview.answers().find(|report| report.node == node).ok_or(error);
        print(Some(node), address, if state.is_empty() { "unknown" } else { state }, report);
    }
    for (address, report) in &overview.reports {
        match report {
            Ok(status) if !members.contains_key(&status.node) => {
                print(Some(status.node), address, "unknown", Ok(status))
            }
            Err(error) if members.values().all(|(known, _)| known != address) => {
                print(None, address, "unknown", Err(error))
            }
            _ => {}
        }
    }
    if !shares.is_empty() {
        println!("share: the data, load and expected buyers on a node. 100 % is fair for its memory limit.");
    }
}

fn print_processes(processes: &Processes) {
    let clients = processes.clients();
    if !clients.is_empty() {
        println!("\n{:<8} {:<24} version", "process", "host");
    }
    for ClientProcess { role, host, version, level_max, .. } in clients {
        match role.as_str() {
            "" => println!("{:<8} {host:<24} an older release, for level {level_max}", "unknown"),
            role => println!("{role:<8} {host:<24} {version}"),
        }
    }
}

fn print_groups(whole: &Status, all: bool) {
    let mut groups = whole.overview.led();
    let troubled = whole.troubled_groups();
    let count = groups.len();
    groups.retain(|group, _| all || troubled.contains(group));
    println!();
    if groups.len() < count {
        println!("{} of {count} groups need no attention: `--all` lists them", count - groups.len());
    }
    if groups.is_empty() && !all {
        return;
    }
    println!(
        "{:>6} {:>7} {:>6} {:>10} {:>10} {:>10} {:>8} {:>6} {:>8} {:>10}  {:<12} learners",
        "group", "leader", "term", "log", "applied", "saved", "lag", "level", "cost", "memory", "voters"
    );
    let list = |nodes: &[u64]| nodes.iter().map(u64::to_string).collect::<Vec<_>>().join(",");
    for (group, led) in groups {
        let Some(led) = led else {
            let leader = whole.overview.unseen_leader(group, &whole.health).map(|node| node.to_string());
            println!("{:>6} {:>7}", group.to_string(), leader.as_deref().unwrap_or("none"));
            continue;
        };
        let LeaderReport { leader, status } = led;
        println!(
            "{:>6} {:>7} {:>6} {:>10} {:>10} {:>10} {:>8} {:>6} {:>8} {:>10}  {:<12} {}",
            group.to_string(),
            leader.node,
            status.term,
            status.last_log_index,
            status.applied_index,
            status.checkpointed_index,
            led.lag(),
            status.level.max(1),
            share_of_core(status.cost_micros),
            match status.memory_bytes {
                0 => "-".to_owned(),
                bytes => format!("{} MiB", bytes.div_ceil(1 << 20)),
            },
            list(&status.voters),
            list(&status.learners),
        );
    }
}

fn print_table(whole: &Status, all: bool) {
    let overview = &whole.overview;
    print_nodes(whole);
    print_processes(&whole.processes);
    print_groups(whole, all);
    print_certificates(overview);
    if let Some(at) = whole.last_backup {
        println!("\nlast backup: {}", utc(at));
    }
    if let Some(lag) = whole.backup.lag_seconds {
        println!("continuous backup: {lag} s behind");
    }
    print_moves(overview);
    let problems = whole.problems();
    let notices = whole.notices();
    if !problems.is_empty() || !notices.is_empty() {
        println!();
    }
    problems.iter().for_each(|problem| println!("! {problem}"));
    notices.iter().for_each(|notice| println!("- {notice}"));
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

/// Lists the first few issues of each kind.
fn list_by_kind<'a>(issues: impl Iterator<Item = &'a HealthIssue>) -> Vec<String> {
    let mut troubles = Vec::new();
    let mut kinds: Vec<(Discriminant<HealthIssue>, Vec<HealthIssue>)> = Vec::new();
    for fault in issues.cloned() {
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
