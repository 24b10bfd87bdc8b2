//! The cluster status page for operators: problems first, then nodes, groups and node actions. Reversible changes need
//! no confirmation; the next page offers an undo.

use crate::http::cluster_overview::cluster_body;
use crate::http::extract::Query;
use crate::http::problem::Problem;
use crate::pages::shared::form::Form;
use crate::pages::shared::view_models::moment;
use crate::pages::shared::visit::{FrameSettings, Visit};
use crate::services::{ClusterOverview, MoveOptions};
use axum::response::Response;
use http::StatusCode;
use serde_json::Value;
use std::collections::BTreeMap;
use std::collections::BTreeSet;
use vestibule_api::bodies::cluster::{ClusterBody, GroupBody, NodeBody, ReportBody};
use vestibule_api::words;
use vestibule_cluster::admin::{HealthIssue as Fault, Overview};
use vestibule_cluster::placement::OVERLOAD_PERCENT;
use vestibule_cluster::tls::CertificateStatus;
use vestibule_engine::{GroupId, Timestamp};
use vestibule_proto::v1::Freeze;
use vestibule_web::views::{
    Cluster, ClusterFreeze, ClusterGroup, ClusterIssue, ClusterMove, ClusterNode, ClusterRefusal, DiskRoom, GroupPart,
    NodeAction, NodeChange, NodeState, NodeStatsView,
};

const PATH: &str = "/cluster";
/// Without scripts, the page reloads after this many seconds.
const REFRESH_SECS: u32 = 5;
/// Disk usage, in percent, at which a disk is reported as nearly full.
const DISK_WARNING_PERCENT: u64 = 90;
/// A follower that lags by fewer entries than this counts as up to date, because some entries are always in flight.
const LAG_WARNING_ENTRIES: u64 = 10;
/// How many moves are listed.
const MOVES_MAX: usize = 5;

/// `GET /cluster`
pub(crate) async fn show_cluster(visit: Visit, query: Query) -> Result<Response, Problem> {
    let node = |name| query.parsed::<u64>(name).ok().flatten();
    let order = |name: &str| NodeAction::ALL.into_iter().find(|order| order.as_str() == name);
    let written = match query.text("did") {
        Some("rebalance") => Some(NodeChange { given: None, back: None, node: 0 }),
        Some(name) => order(name).zip(node("node")).map(|(given, node)| NodeChange {
            given: Some(given),
            back: given.back(),
            node,
        }),
        None => None,
    };
    render_page(visit, |cluster| Cluster { to_remove: node("remove"), done: written, ..cluster }, StatusCode::OK).await
}

async fn render_page(
    mut visit: Visit,
    change: impl FnOnce(Cluster) -> Cluster,
    status: StatusCode,
) -> Result<Response, Problem> {
    let app = visit.app.clone();
    let seen = app.operations.get_cluster_overview().await?;
    let running = app.operations.node_control.get().map(|control| control.running()).unwrap_or_default();
    let cluster = change(cluster(&seen, app.operations.may_change_cluster(), &running));
    visit.path = PATH.to_owned();
    // Do not auto-refresh while a confirmation prompt or an error is shown.
    let is_plain = cluster.to_remove.is_none() && cluster.refused.is_none();
    let settings = FrameSettings { refresh_secs: is_plain.then_some(REFRESH_SECS), ..FrameSettings::default() };
    visit.render(status, cluster, settings).await
}

/// `POST /cluster`
pub(crate) async fn change(visit: Visit, form: Form) -> Result<Response, Problem> {
    let app = visit.app.clone();
    if !form.text("rebalance").is_empty() {
        return match app.operations.rebalance(form.text("rebalance") == "ignore-freeze").await {
            Ok(_) => visit.redirect(&format!("{PATH}?did=rebalance"), None, None),
            Err(error) => render_error(visit, None, error.into()).await,
        };
    }
    for (field, running) in [("kill", false), ("restart", true)] {
        let Some(node) = form.parsed(field) else { continue };
        return match app.operations.set_node_running(node, running).await {
            Ok(()) => visit.redirect(PATH, None, None),
            Err(error) => render_error(visit, None, error.into()).await,
        };
    }
    let given = NodeAction::ALL.into_iter().find_map(|order| Some((order, form.parsed(order.as_str())?)));
    let missing = || {
        Problem::malformed("expected `rebalance`, or a node id in `drain`, `activate`, `remove`, `kill` or `restart`")
    };
    let (order, node): (NodeAction, u64) = given.ok_or_else(missing)?;
    // The notice of a freeze has the button that ends it, also for a drain or a removal.
    let options = MoveOptions { force: form.text("force") == "true", ignore_freeze: false };
    let changed = match order {
        NodeAction::Drain => app.operations.drain_node(node, options).await,
        NodeAction::Activate => app.operations.activate_node(node).await,
        NodeAction::Remove => app.operations.remove_node(node, options).await,
    };
    match changed {
        // An undo cannot itself be undone.
        Ok(_) if !form.text("undo").is_empty() => visit.redirect(PATH, None, None),
        Ok(_) => visit.redirect(&format!("{PATH}?did={}&node={node}", order.as_str()), None, None),
        Err(error) => render_error(visit, Some((order, node)), error.into()).await,
    }
}

async fn render_error(visit: Visit, given: Option<(NodeAction, u64)>, problem: Problem) -> Result<Response, Problem> {
    let refused = match (given, problem.member("left").and_then(Value::as_u64)) {
        (Some((order, node)), Some(left)) => ClusterRefusal::TooFew { order, node, left },
        _ => ClusterRefusal::Other { why: problem.detail().to_owned() },
    };
    render_page(visit, |cluster| Cluster { refused: Some(refused), ..cluster }, problem.status()).await
}

fn cluster(seen: &ClusterOverview, may_change: bool, running: &BTreeMap<u64, bool>) -> Cluster {
    let overview = &seen.overview;
    let body = cluster_body(seen, may_change);
    let reports = || body.nodes.iter().filter_map(|node| node.report.as_ref());
    let clocks = || reports().map(|report| report.clock_ahead_ms);
    let is_moving = |error| match error {
        Fault::Changing(group) | Fault::Misplaced { group, .. } | Fault::Lacking { group, .. } => Some(group),
        _ => None,
    };
    let moves = overview.moves().into_iter().take(MOVES_MAX);
    let moving: BTreeSet<GroupId> = overview.differences().into_iter().filter_map(is_moving).collect();
    Cluster {
        at: moment(seen.at, None),
        troubles: list_problems(overview, &body),
        moving: moving.len() as u64,
        freezes: overview.freezes().iter().map(freeze).collect(),
        spare: body.groups.iter().map(|group| failure_tolerance_or_zero(overview, group)).min().unwrap_or_default(),
        nodes: body.nodes.iter().map(|found| node(found, &body.groups, overview, running)).collect(),
        groups: body.groups.iter().map(|found| group(found, &body.nodes, overview)).collect(),
        lag: body.groups.iter().filter_map(|group| Some(group.led.as_ref()?.lag)).max().unwrap_or_default(),
        clocks_apart: clocks().max().unwrap_or_default().abs_diff(clocks().min().unwrap_or_default()),
        slowest_disk: reports().map(|report| report.log_sync_micros).max().unwrap_or_default(),
        may_change,
        to_remove: None,
        done: None,
        refused: None,
        advice: overview.advice().iter().map(ToString::to_string).collect(),
        moves: moves
            .map(|it| ClusterMove {
                at: moment(Timestamp(it.at), None),
                change: it.what.clone(),
                reason: it.why.clone(),
            })
            .collect(),
    }
}

fn freeze(freeze: &Freeze) -> ClusterFreeze {
    ClusterFreeze {
        group: freeze.group,
        nodes: freeze.nodes.iter().map(u64::to_string).collect(),
        until: moment(Timestamp(freeze.until), None),
    }
}

/// The voters of a group as reported by its leader or, without a leader, by the node with the highest term.
fn voters(overview: &Overview, group: &GroupBody) -> Vec<u64> {
    let reports = || overview.answers().flat_map(|report| &report.groups).filter(|status| status.group == group.id);
    match &group.led {
        Some(led) => led.voters.clone(),
        None => reports()
            .max_by_key(|status| status.term)
            .map_or_else(|| group.wanted.clone(), |found| found.voters.clone()),
    }
}

/// How many more nodes of a group can fail without losing quorum; `None` if quorum is already lost.
fn failure_tolerance(overview: &Overview, group: &GroupBody) -> Option<u64> {
    let voters = voters(overview, group);
    let present = voters.iter().filter(|voter| overview.is_there(**voter)).count();
    present.checked_sub(voters.len() / 2 + 1).map(|spare| spare as u64)
}

fn failure_tolerance_or_zero(overview: &Overview, group: &GroupBody) -> u64 {
    failure_tolerance(overview, group).unwrap_or_default()
}

/// Lists the cluster's problems, most urgent first.
fn list_problems(overview: &Overview, body: &ClusterBody) -> Vec<ClusterIssue> {
    if overview.answers().next().is_none() {
        return vec![ClusterIssue::Nobody];
    }
    let is_silent =
        |group: &&GroupBody| group.leader.is_none() || group.id == GroupId::DIRECTORY.0 && overview.silence.is_some();
    let (waiting, stuck): (Vec<_>, Vec<_>) =
        body.groups.iter().filter(is_silent).partition(|group| failure_tolerance(overview, group).is_some());
    let silent = body.nodes.iter().filter(|node| node.report.is_none());
    let nodes: Vec<String> = silent.map(|node| node.id.to_string()).collect();
    let mut troubles = Vec::new();
    if !nodes.is_empty() || !stuck.is_empty() {
        troubles.push(ClusterIssue::Silent { nodes, stuck: stuck.len() as u64 });
    }
    if !waiting.is_empty() {
        troubles.push(ClusterIssue::NoLeader { groups: waiting.len() as u64 });
    }
    troubles.extend(overview.ailments().into_iter().filter_map(|error| match error {
        Fault::DiskFull(node) => Some(ClusterIssue::DiskFull { node }),
        Fault::ClockOff { node, ahead_ms } => Some(ClusterIssue::ClockOff { node, ahead: ahead_ms }),
        Fault::Memory { node, used, limit, .. } => {
            Some(ClusterIssue::MemoryShort { node, percent: percent(used, limit) })
        }
        _ => None,
    }));
    let certificates = overview.ailments().into_iter().chain(overview.ending());
    troubles.extend(certificates.filter_map(|error| match error {
        Fault::Certificate { node, standing } => {
            Some(ClusterIssue::CertificateEnds { node, days: days_until_expiry(standing) })
        }
        Fault::Authority { standing, .. } => Some(ClusterIssue::AuthorityEnds { days: days_until_expiry(standing) }),
        _ => None,
    }));
    troubles.extend(body.nodes.iter().filter_map(|node| {
        let report = node.report.as_ref().filter(|report| !report.disk_full)?;
        let percent = disk_usage(report)?.percent;
        (percent >= DISK_WARNING_PERCENT).then_some(ClusterIssue::DiskFills { node: node.id, percent })
    }));
    troubles.extend(overview.filling().into_iter().filter_map(|error| match error {
        Fault::Memory { node, used, limit, .. } => {
            Some(ClusterIssue::MemoryFills { node, percent: percent(used, limit) })
        }
        _ => None,
    }));
    if !body.outdated.is_empty() {
        troubles.push(ClusterIssue::Versions);
    }
    troubles.extend(overview.differences().into_iter().filter_map(|error| match error {
        Fault::Obstacle(what) => Some(ClusterIssue::Obstacle { what }),
        _ => None,
    }));
    troubles
}

/// Days until a certificate expires, rounded up.
fn days_until_expiry(standing: CertificateStatus) -> u64 {
    match standing {
        CertificateStatus::Ending { seconds_left } => seconds_left.unsigned_abs().div_ceil(86_400),
        _ => 0,
    }
}

fn percent(used: u64, of: u64) -> u64 {
    used / (of / 100).max(1)
}

fn disk_usage(report: &ReportBody) -> Option<DiskRoom> {
    let free = report.disk_free_bytes?;
    let size = report.disk_size_bytes?;
    let used = size.saturating_sub(free);
    Some(DiskRoom { percent: percent(used, size), free: free / 1_000_000_000 })
}

fn node(node: &NodeBody, groups: &[GroupBody], overview: &Overview, running: &BTreeMap<u64, bool>) -> ClusterNode {
    // Without a leader, it is not known whether the group could do without the node.
    let needs = |group: &&GroupBody| group.led.as_ref().is_none_or(|led| led.voters.contains(&node.id));
    let left = groups.iter().filter(needs).count() as u64;
    let is_draining = node.state == words::NodeState::Draining;
    let is_leaving = node.state == words::NodeState::Leaving;
    let state = match &node.report {
        None => NodeState::Silent,
        Some(_) if is_leaving => NodeState::Leaving { left },
        Some(_) if is_draining && left > 0 => NodeState::Draining { left },
        Some(_) if is_draining => NodeState::Drained,
        Some(report) if report.disk_full || report.clock_is_wild || report.memory_short => NodeState::Unwell,
        Some(_) => NodeState::Well,
    };
    let status = overview.answers().find(|it| it.node == node.id);
    let figures = node.report.as_ref().map(|report| NodeStatsView {
        leads: report.leads as u64,
        share_percent: report.share_percent,
        is_overloaded: report.share_percent.is_some_and(|percent| percent > OVERLOAD_PERCENT),
        memory_percent: status
            .and_then(|it| it.memory_used_bytes.saturating_mul(100).checked_div(it.memory_limit_bytes)),
        disk: disk_usage(report),
        clock: report.clock_ahead_ms,
        version: report.version.clone(),
    });
    ClusterNode {
        id: node.id,
        address: node.address.clone(),
        state,
        order: (!is_leaving).then_some(if is_draining { NodeAction::Activate } else { NodeAction::Drain }),
        may_go: !is_leaving && matches!(state, NodeState::Silent | NodeState::Drained),
        figures,
        zone: status.filter(|it| !it.zone.is_empty()).map(|it| it.zone.clone()),
        is_running: running.get(&node.id).copied(),
    }
}

fn group(group: &GroupBody, nodes: &[NodeBody], overview: &Overview) -> ClusterGroup {
    let voters = voters(overview, group);
    let part = |node: &NodeBody| {
        let led = group.led.as_ref();
        let lag = led.and_then(|led| led.followers.iter().find(|follower| follower.node == node.id)).map(|it| it.lag);
        match (node.report.is_some(), lag.unwrap_or_default()) {
            _ if group.leader == Some(node.id) => GroupPart::Leads,
            _ if !voters.contains(&node.id) && led.is_none_or(|led| !led.learners.contains(&node.id)) => {
                GroupPart::None
            }
            (false, _) => GroupPart::Silent,
            (true, entries) if entries >= LAG_WARNING_ENTRIES => GroupPart::Behind { entries },
            (true, _) => GroupPart::Follows,
        }
    };
    // The directory has no estimate.
    let memory_mib = group.led.as_ref().map(|led| led.memory_bytes.div_ceil(1 << 20)).filter(|mib| *mib > 0);
    ClusterGroup { id: group.id, memory_mib, parts: nodes.iter().map(part).collect() }
}
