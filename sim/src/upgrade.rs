//! An upgrade in mid-sale. The nodes begin as an older version and are restarted as this one in turn. Some go back to
//! the older version, as long as others still run it. Once no node does, the groups are raised to the new level, and
//! there is no way back.

use crate::checkers::Look;
use crate::dice::Dice;
use crate::history::Ask;
use crate::names::host_name;
use crate::options::Upgrade;
use crate::plant::Plant;
use crate::player::Told;
use crate::trace::Trace;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use vestibule_engine::{GroupId, LEVEL_MAX, Outcome, ShardCommand, ShowtimeId, TicketState, UserId};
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
    /// The node that was restarted last, and until when to wait for it.
    turn: Option<(NodeId, Duration)>,
    /// The life in which each node was asked to stop.
    stop_requested: BTreeMap<NodeId, u64>,
    /// The term in which each group was led last.
    leader_terms: BTreeMap<GroupId, u64>,
    /// Users that have joined a line.
    joined: BTreeSet<(ShowtimeId, UserId)>,
    counts: BTreeMap<&'static str, u64>,
}

impl Upgrades {
    /// An upgrade that has not begun.
    pub fn new(options: Option<Upgrade>, dice: Dice, trace: Trace) -> Self {
        let (next, is_last_call, turn, asked, led, joined, counts) = Default::default();
        Self { options, dice, trace, next, is_last_call, turn, stop_requested: asked, leader_terms: led, joined, counts }
    }

    /// Takes the next step. With `is_last_call`, every node has to reach the new version soon.
    pub fn act(&mut self, plant: &Plant, is_last_call: bool) {
        let now = plant.elapsed();
        let Some(options) = self.options.clone().filter(|_| now >= self.next) else { return };
        (self.next, self.is_last_call) = (now + POLL_INTERVAL, is_last_call);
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
            (new, options.from)
        } else {
            // Upgrade the last node that the directory knows after all others. The groups are raised as soon as it is
            // done, no matter which other nodes are still joining.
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

    /// Counts what both versions did.
    pub fn observe(&mut self, look: &Look, plant: &Plant) {
        let Some(options) = self.options.clone() else { return };
        let runs_old = |node: &NodeId| plant.machines[node].running.get() < LEVEL_MAX;
        let is_mixed = look.nodes.keys().any(runs_old) && !look.nodes.keys().all(runs_old);
        for (node, group, view) in
            look.nodes.iter().flat_map(|(node, seen)| seen.groups.iter().map(move |(group, view)| (node, group, view)))
        {
            if view.is_leader && self.leader_terms.get(group).is_none_or(|term| *term < view.term) {
                self.leader_terms.insert(*group, view.term);
                if is_mixed {
                    self.count(if runs_old(node) { "led-by-old" } else { "led-by-new" });
                }
            }
        }
        for reported in look.played.iter().flat_map(|played| &played.commands).filter(|reported| !reported.reply.replayed) {
            self.count_command(reported, &options);
        }
    }

    fn count_command(&mut self, reported: &Told, options: &Upgrade) {
        let (Ask::Shard(command), Ok(outcome)) = (&reported.ask, &reported.reply.result) else { return };
        match (&**command, outcome) {
            (ShardCommand::RaiseLevel(request), _) if request.to > options.from && !self.is_last_call => {
                self.count("raised-in-sale")
            }
            (ShardCommand::JoinQueue(request), Outcome::Queued { ticket, joined }) => {
                let is_first = self.joined.insert((request.showtime, request.user));
                let is_over = matches!(ticket.state, TicketState::Done | TicketState::Left | TicketState::Expired);
                if *joined && !is_first {
                    self.count("new-ticket");
                } else if !joined && is_over {
                    self.count("dead-ticket");
                }
            }
            _ => {}
        }
    }

    fn count(&mut self, what: &'static str) {
        *self.counts.entry(what).or_default() += 1;
    }

    /// How many nodes went forward and back, how many leaders each version had while both ran, how many groups were
    /// raised during the sale, and how many users who joined a line again got a new ticket, or their old one.
    pub fn counts(&self) -> BTreeMap<&'static str, u64> {
        self.counts.clone()
    }
}
