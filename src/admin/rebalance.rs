//! `vestibule ctl rebalance` and `ctl add-node`. The controller balances the nodes by itself: these commands start
//! that at once, and follow it to its end.

use super::cluster_admin::{
    POLL_INTERVAL, PROGRESS_INTERVAL, admin, finish_change, freezes_in_the_way, print_node, retry, timed_out,
};
use crate::cli::{Nodes, WaitArgs};
use anyhow::ensure;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::process::ExitCode;
use std::time::{Duration, Instant};
use vestibule_cluster::admin::{Admin, Overview, voters};
use vestibule_cluster::placement::OVERLOAD_PERCENT;
use vestibule_engine::{GroupId, NodeState};
use vestibule_proto::v1::{BalanceState, Freeze, GroupWeight};

type Voters = BTreeMap<GroupId, Vec<u64>>;

pub(crate) async fn rebalance(
    nodes: Nodes,
    wait_for: &[String],
    ignore_freeze: bool,
    until: WaitArgs,
) -> anyhow::Result<ExitCode> {
    let admin = admin(&nodes)?;
    let deadline = Instant::now() + Duration::from_secs(until.timeout_seconds);
    if !wait_for.is_empty() {
        retry(until, deadline, async || require_joined(&admin, wait_for, until).await).await?;
    }
    let run = Rebalance::run(&admin, ignore_freeze, until, deadline).await?;
    if until.json {
        println!("{}", run.json());
    } else {
        println!("{}", run.summary().join("\n"));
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
    let deadline = Instant::now() + Duration::from_secs(until.timeout_seconds);
    let record = admin.add_node(id, address).await?;
    let has_joined = |overview: &Overview| {
        let directory = overview.led().remove(&GroupId::DIRECTORY).flatten();
        directory.is_some_and(|led| led.status.voters.contains(&id) || led.status.learners.contains(&id))
            && (!rebalance || is_weighed(overview, id))
    };
    finish_change(&admin, false, until, has_joined).await?;
    if rebalance {
        let run = Rebalance::run(&admin, false, until, deadline).await?;
        if !until.json {
            println!("{}", run.summary().join("\n"));
        }
    }
    print_node(until, &record);
    Ok(ExitCode::SUCCESS)
}

/// Whether the controller counts a node, if that is active. Until then, it calls the cluster balanced without the node.
fn is_weighed(overview: &Overview, node: u64) -> bool {
    let is_active = overview.nodes.get(&node).is_some_and(|record| record.state == NodeState::Active);
    overview.balance().is_some_and(|balance| !is_active || balance.nodes.iter().any(|it| it.node == node))
}

/// Fails unless each name belongs to a reachable node that is not leaving.
async fn require_joined(admin: &Admin, expected: &[String], until: WaitArgs) -> anyhow::Result<()> {
    let names = admin.node_names().await?;
    let overview = admin.quick_overview().await;
    ensure!(!overview.placements.is_empty(), "the metadata group did not answer, or has not placed the groups yet");
    let has_joined = |id: u64| {
        let state = overview.nodes.get(&id).map(|record| record.state);
        matches!(state, Some(NodeState::Active | NodeState::Draining))
            && overview.is_there(id)
            && (until.no_wait || is_weighed(&overview, id))
    };
    for name in expected {
        ensure!(names.iter().any(|(&id, it)| it == name && has_joined(id)), "{name} has not joined, or is unreachable");
    }
    Ok(())
}

/// One request to balance the nodes.
struct Rebalance {
    /// The voters at the start.
    before: Voters,
    /// The new voters of the groups that move: the forecast, and in the end the result.
    changed: Voters,
    left_out: BTreeSet<u64>,
    /// The settled cluster. `None` if the command does not wait.
    result: Option<Overview>,
}

impl Rebalance {
    async fn run(admin: &Admin, ignore_freeze: bool, until: WaitArgs, deadline: Instant) -> anyhow::Result<Self> {
        let mut run = Self::start(admin, ignore_freeze).await?;
        for node in &run.left_out {
            eprintln!("Node {node} gets no replicas, because it is unreachable or unhealthy: see `ctl status`.");
        }
        if !until.no_wait {
            let settled = run.wait(admin, ignore_freeze, until, deadline).await?;
            run.changed = desired_voters(&settled);
            run.changed.retain(|group, voters| run.before.get(group).is_some_and(|before| before != voters));
            run.result = Some(settled);
        }
        Ok(run)
    }

    async fn start(admin: &Admin, ignore_freeze: bool) -> anyhow::Result<Self> {
        let overview = admin.quick_overview().await;
        let mut before = desired_voters(&overview);
        before.extend(actual_voters(&overview));
        if ignore_freeze {
            admin.lift_freezes().await?;
        }
        let plan = admin.rebalance().await?;
        let changed = plan.changed.into_iter().map(|it| (it.group, it.voters)).collect();
        Ok(Self { before, changed, left_out: plan.left_out, result: None })
    }

    /// Waits until the balance is settled and every group is on its nodes.
    async fn wait(
        &self,
        admin: &Admin,
        ignore_freeze: bool,
        until: WaitArgs,
        deadline: Instant,
    ) -> anyhow::Result<Overview> {
        let mut printed = Vec::new();
        let mut next_print = Instant::now();
        loop {
            // This fails during an election. The next leader then gets the request again.
            let balance = admin.continue_rebalance().await;
            let overview = admin.overview().await;
            let is_settled = [balance.as_ref().ok(), overview.balance()]
                .iter()
                .all(|balance| balance.is_some_and(|it| it.state() == BalanceState::Settled));
            if is_settled && !overview.placements.is_empty() && overview.differences().is_empty() {
                return Ok(overview);
            }
            let mut lines = vec![self.progress(&overview)];
            lines.extend(balance.err().map(|error| error.to_string()));
            lines.extend(freezes_in_the_way(admin, &overview, ignore_freeze).await);
            lines.extend(overview.unfinished().first().map(ToString::to_string));
            if Instant::now() >= deadline {
                return Err(timed_out(until, lines.into_iter()));
            }
            if !until.json && Instant::now() >= next_print && lines != printed {
                lines.iter().filter(|line| !printed.contains(*line)).for_each(|line| eprintln!("{line}"));
                printed = lines;
                next_print = Instant::now() + PROGRESS_INTERVAL;
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }

    /// The number of replicas in `voters` that are on another node than at the start.
    fn count_moves(&self, voters: &Voters) -> usize {
        let arrivals = voters.iter().filter_map(|(group, voters)| {
            let before = self.before.get(group)?;
            Some(voters.iter().filter(|node| !before.contains(node)).count())
        });
        arrivals.sum()
    }

    fn progress(&self, overview: &Overview) -> String {
        let moved = self.count_moves(&actual_voters(overview));
        // Weights change meanwhile, so the controller may move more than it forecast.
        let planned = self.count_moves(&self.changed).max(self.count_moves(&desired_voters(overview))).max(moved);
        let shares = overview.share_percents();
        let range = shares.values().min().zip(shares.values().max());
        let range = range.map(|(min, max)| format!("; the nodes carry {min} % to {max} % of their shares"));
        format!("{moved} of {planned} replicas have moved{}", range.unwrap_or_default())
    }

    fn summary(&self) -> Vec<String> {
        let count = self.count_moves(&self.changed);
        let Some(overview) = &self.result else {
            return vec![format!("Balancing has started. Replicas to move: {count}. `ctl status` shows the shares.")];
        };
        let mut lines = vec![format!("Replicas moved: {count}.")];
        for (node, percent) in overview.share_percents() {
            let remark = if percent > OVERLOAD_PERCENT { ", and no permitted move would relieve it" } else { "" };
            lines.push(format!("Node {node} carries {percent} % of its share{remark}."));
        }
        lines.extend(overview.oversized().iter().map(|advice| format!("{advice}.")));
        lines
    }

    fn json(&self) -> Value {
        let placements = self.changed.iter().map(|(group, voters)| json!({ "group": group.0, "voters": voters }));
        json!({
            "placements": placements.collect::<Vec<_>>(),
            "leftOut": self.left_out,
            "balance": self.result.as_ref().and_then(balance_json),
        })
    }
}

fn desired_voters(overview: &Overview) -> Voters {
    overview.placements.iter().map(|(group, placement)| (*group, voters(placement))).collect()
}

/// The voters of the groups that have a leader.
fn actual_voters(overview: &Overview) -> Voters {
    overview.led().into_iter().filter_map(|(group, led)| Some((group, led?.status.voters.clone()))).collect()
}

/// The field `balance` of `ctl status` and `ctl rebalance`. `None` while no controller answers.
pub(crate) fn balance_json(overview: &Overview) -> Option<Value> {
    let balance = overview.balance()?;
    let state = match balance.state() {
        BalanceState::Settled => "settled",
        BalanceState::Moving => "moving",
        BalanceState::Waiting | BalanceState::Unspecified => "waiting",
        BalanceState::Frozen => "frozen",
    };
    let share = |(node, percent)| json!({ "node": node, "sharePercent": percent });
    let oversized = |it: &GroupWeight| json!({ "group": it.group, "memoryBytes": it.memory_bytes });
    let freeze = |it: &Freeze| json!({ "group": it.group, "nodes": it.nodes, "until": it.until });
    Some(json!({
        "state": state,
        "nodes": overview.share_percents().into_iter().map(share).collect::<Vec<_>>(),
        "oversized": balance.oversized.iter().map(oversized).collect::<Vec<_>>(),
        "freezes": balance.freezes.iter().map(freeze).collect::<Vec<_>>(),
    }))
}

#[cfg(test)]
mod tests {
    use super::*;
    use vestibule_proto::v1::{Balance, GroupStatus, NodeShare, StatusResponse};

    /// Node 1 leads alone, and has taken g1 over from node 2. The plan also gives it g2.
    fn half_done() -> (Rebalance, Overview) {
        let group = |group| GroupStatus { group, leader: 1, voters: vec![1], ..GroupStatus::default() };
        let balance = Balance {
            nodes: [(1, 150), (2, 50)].map(|(node, weight)| NodeShare { node, weight, share: 100 }).into(),
            oversized: vec![GroupWeight { group: 1, weight: 150, memory_bytes: 150 }],
            state: BalanceState::Settled.into(),
            ..Balance::default()
        };
        let groups = vec![group(0), group(1)];
        let report = StatusResponse { node: 1, groups, balance: Some(balance), ..StatusResponse::default() };
        let reports = vec![(String::new(), Ok(report))];
        let on = |node| Voters::from([1, 2].map(|group| (GroupId(group), vec![node])));
        let run = Rebalance { before: on(2), changed: on(1), left_out: BTreeSet::new(), result: None };
        (run, Overview { nodes: BTreeMap::new(), placements: BTreeMap::new(), reports, silence: None })
    }

    #[test]
    fn progress_counts_replicas_that_have_arrived() {
        let (run, overview) = half_done();
        assert_eq!(
            run.progress(&overview),
            "1 of 2 replicas have moved; the nodes carry 50 % to 150 % of their shares"
        );
    }

    #[test]
    fn summary_names_the_overloaded_node_and_the_shard_that_causes_it() {
        let (run, overview) = half_done();
        let lines = Rebalance { result: Some(overview), ..run }.summary();
        assert_eq!(lines[1], "Node 1 carries 150 % of its share, and no permitted move would relieve it.");
        assert_eq!(lines[2], "Node 2 carries 50 % of its share.");
        assert!(lines[3].starts_with("g1 is too large for a better balance"), "{lines:?}");
    }
}
