//! A rolling upgrade during the sale. The nodes start on an older version and restart on the current one in turn. Some
//! roll back while other nodes still run the older version. Once all nodes are upgraded, the groups are raised to the
//! new level and rollback is no longer possible.

use crate::checkers::Observation;
use crate::dice::Dice;
use crate::history::Ask;
use crate::names::host_name;
use crate::options::Upgrade;
use crate::plant::Plant;
use crate::trace::Trace;
use std::collections::BTreeMap;
use std::time::Duration;
use vestibule_engine::{GroupId, LEVEL_MAX, LEVEL_SERVED_MIN, ShardCommand};
use vestibule_raft::types::NodeId;

/// How often to check whether a node has caught up.
const POLL_INTERVAL: Duration = Duration::from_millis(50);
/// How long to wait for a restarted node to catch up before the next one's turn.
const CATCH_UP_TIMEOUT: Duration = Duration::from_secs(3);

/// Upgrades the nodes of a run, one at a time.
pub struct Upgrades {
    options: Option<Upgrade>,
    dice: Dice,
    trace: Trace,
    next: Duration,
    is_last_call: bool,
    /// The most recently restarted node, and its deadline for catching up.
    turn: Option<(NodeId, Duration)>,
    /// Each node's start count when it was asked to stop.
    stop_requested: BTreeMap<NodeId, u64>,
    /// The latest term in which each group had a leader.
    leader_terms: BTreeMap<GroupId, u64>,
    counts: BTreeMap<&'static str, u64>,
}

impl Upgrades {
    /// An upgrade that has not begun.
    pub fn new(options: Option<Upgrade>, dice: Dice, trace: Trace) -> Self {
        Self {
            options,
            dice,
            trace,
            next: Default::default(),
            is_last_call: Default::default(),
            turn: Default::default(),
            stop_requested: Default::default(),
            leader_terms: Default::default(),
            counts: Default::default(),
        }
    }

    /// Takes the next step. With `is_last_call`, every node has to reach the new version soon.
    pub fn act(&mut self, plant: &Plant, is_last_call: bool) {
        let now = plant.elapsed();
        let Some(options) = self.options.clone().filter(|_| now >= self.next) else { return };
        self.next = now + POLL_INTERVAL;
        self.is_last_call = is_last_call;
        self.restart(plant);
        if let Some((node, until)) = self.turn {
            let runs = plant.machines[&node].node().is_some() && plant.machines[&node].runs_what_is_installed();
            if now < until && plant.members().contains(&node) && !(runs && plant.has_caught_up(node)) {
                return;
            }
            self.turn = None;
            if !is_last_call {
                self.next = now + self.dice.millis(0..=options.gap_max.as_millis() as u64);
                return;
            }
        }
        let is_old = |node: &NodeId| plant.machines[node].installed.get() < LEVEL_MAX;
        let (old, new): (Vec<NodeId>, Vec<NodeId>) = plant.members().into_iter().partition(is_old);
        let holding = plant.holding_back();
        let (from, to) = if !is_last_call && !holding.is_empty() && !new.is_empty() && self.dice.percent(options.back) {
            (new, LEVEL_SERVED_MIN)
        } else {
            // Upgrade the last old node listed in the directory after all others. Its upgrade raises the groups' level
            // at once, even if other nodes are still joining.
            let others: Vec<NodeId> = old.iter().copied().filter(|node| !holding.contains(node)).collect();
            (if others.is_empty() { old } else { others }, LEVEL_MAX)
        };
        if from.is_empty() {
            return;
        }
        let node = *self.dice.pick(&from);
        self.trace.note("world", format!("UPGRADE {} to a version that supports level {to}", host_name(node)));
        self.count(if to == LEVEL_MAX { "forward" } else { "back" });
        plant.machines[&node].installed.set(to);
        self.turn = Some((node, now + CATCH_UP_TIMEOUT));
        self.restart(plant);
    }

    /// Stops every node that does not run the version installed on its machine.
    fn restart(&mut self, plant: &Plant) {
        for (&node, machine) in &plant.machines {
            let is_due = machine.node().is_some() && !machine.runs_what_is_installed();
            if is_due && self.stop_requested.insert(node, machine.lives()) != Some(machine.lives()) {
                machine.ask_to_stop();
            }
        }
    }

    /// Updates the upgrade counters.
    pub fn observe(&mut self, observation: &Observation, plant: &Plant) {
        if self.options.is_none() {
            return;
        }
        let runs_old = |node: &NodeId| plant.machines[node].running.get() < LEVEL_MAX;
        let is_mixed = observation.nodes.keys().any(runs_old) && !observation.nodes.keys().all(runs_old);
        for (node, group, view) in observation
            .nodes
            .iter()
            .flat_map(|(node, seen)| seen.groups.iter().map(move |(group, view)| (node, group, view)))
        {
            if view.is_leader && self.leader_terms.get(group).is_none_or(|term| *term < view.term) {
                self.leader_terms.insert(*group, view.term);
                if is_mixed {
                    self.count(if runs_old(node) { "led-by-old" } else { "led-by-new" });
                }
            }
        }
        for reported in
            observation.played.iter().flat_map(|played| &played.commands).filter(|reported| !reported.reply.replayed)
        {
            let Ask::Shard(command) = &reported.ask else { continue };
            let is_raise = matches!(&**command, ShardCommand::RaiseLevel(it) if it.to > LEVEL_SERVED_MIN);
            if is_raise && reported.reply.result.is_ok() && !self.is_last_call {
                self.count("raised-in-sale");
            }
        }
    }

    fn count(&mut self, what: &'static str) {
        *self.counts.entry(what).or_default() += 1;
    }

    /// Counts of upgrades, rollbacks, leaders per version in the mixed cluster, and groups whose level was raised
    /// during the sale.
    pub fn counts(&self) -> BTreeMap<&'static str, u64> {
        self.counts.clone()
    }
}
