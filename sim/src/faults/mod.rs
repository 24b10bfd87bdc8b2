//! What goes wrong: when faults come, and when they pass.
//!
//! To add one:
//!
//! 1. Add a [`Kind`], and its name and weight to [`KINDS`]. Seeds then draw other runs, so look at those that tests
//!    name again.
//! 2. Add an arm to `strike`, and note what is struck for `explain`. It returns `false` if there was nothing to strike,
//!    and is then tried again.
//! 3. Call `Tally::happened` where the fault takes effect: in `strike`, or in the disk, the store, the machine or the
//!    operator.
//! 4. A fault that lasts for a while is an `Effect`, begun with `Faults::begin`. Effects may overlap, and end before
//!    the cluster has to converge.
//! 5. Ask `Plant::may_lose_storage` before something durable is damaged: a majority of each group's voters must keep
//!    its data.
//! 6. A kind that uses up a spare machine says so in `Kind::takes_spare`.

mod old_copy;
mod strike;

pub use crate::kind::{KINDS, Kind};
pub use crate::options::mix::{EDGE_EVERY, Mix};
pub use crate::tally::Tally;

use crate::dice::Dice;
use crate::names::host_name;
use crate::plant::Plant;
use crate::trace::Trace;
use std::time::Duration;
use strike::Heal;
use vestibule_raft::types::NodeId;

/// How long to wait until something ends at the edge that a run targets. The run counts without it too: that edge may
/// never be passed.
const EDGE_MAX: Duration = Duration::from_secs(40);
/// How long a fault may take to take effect before it is tried again.
const COMING_PATIENCE: Duration = Duration::from_secs(3);

/// How often a rolling restart checks whether a node has caught up.
const ROLL_INTERVAL: Duration = Duration::from_millis(50);

/// A rolling restart under way.
#[derive(Debug)]
struct Rolling {
    /// The nodes that are still to be restarted; the next one is last in the list.
    left: Vec<NodeId>,
    /// The node whose turn it is, and the life in which it was asked to stop, if it was.
    turn: Option<(NodeId, Option<u64>)>,
}

/// The faults of a run.
pub struct Faults {
    mix: Mix,
    /// How long all faults come. After that, only kinds come that have not come yet.
    chaos: Duration,
    dice: Dice,
    trace: Trace,
    begun: Option<Duration>,
    next: Duration,
    next_roll: Duration,
    /// All kinds of the mix in the order in which each comes for the first time, and when each was last tried.
    tried: Vec<(Kind, Option<Duration>)>,
    /// Which fault ends when.
    pending: Vec<(Duration, Heal)>,
    rolling: Option<Rolling>,
}

impl Faults {
    /// The faults of a run that has not begun.
    pub fn new(mix: Mix, chaos: Duration, mut dice: Dice, trace: Trace) -> Self {
        let mut left: Vec<Kind> = mix.weights.iter().map(|(kind, _)| *kind).collect();
        let mut tried = Vec::new();
        while !left.is_empty() {
            tried.push((left.swap_remove(dice.index(left.len())), None));
        }
        let (begun, next, pending, rolling) = (None, Duration::ZERO, Vec::new(), None);
        let next_roll = next;
        Self { mix, chaos, dice, trace, begun, next, next_roll, tried, pending, rolling }
    }

    /// Whether every kind of the mix has taken effect at least once, and the script is done.
    pub fn are_complete(&self, plant: &Plant) -> bool {
        self.missing(plant).is_empty() && self.mix.script.is_empty() && self.rolling.is_none()
    }

    /// Whether the run targets an edge at which nothing has ended yet, and still waits for that.
    pub fn misses_edge(&self, plant: &Plant) -> bool {
        let waits = self.begun.is_none_or(|begun| plant.elapsed() < begun + EDGE_MAX);
        waits && self.mix.edge.is_some_and(|edge| !plant.edges().contains_key(&edge))
    }

    /// The kinds of the mix that have not taken effect.
    pub fn missing(&self, plant: &Plant) -> Vec<Kind> {
        self.mix.kinds().filter(|kind| plant.tally.of(*kind) == 0).collect()
    }

    /// Ends faults that are due to end, and strikes if it is time.
    pub fn act(&mut self, plant: &mut Plant) {
        let now = plant.elapsed();
        let begun = *self.begun.get_or_insert(now);
        self.heal(plant, |due| due <= now);
        if now >= self.next_roll {
            self.next_roll = now + ROLL_INTERVAL;
            self.roll(plant);
        }
        if let Some((at, kind, node)) = self.mix.script.first().copied()
            && now >= begun + at
            && self.strike(kind, node, plant)
        {
            self.mix.script.remove(0);
        }
        if self.mix.weights.is_empty() || now < self.next {
            return;
        }
        let gap_max = u64::try_from(self.mix.gap_max.as_millis()).unwrap_or(u64::MAX);
        self.next = now + self.dice.millis(1..=gap_max);
        let misses_edge = self.misses_edge(plant);
        // First each kind once, then as the weights say.
        let is_wanted = |(kind, tried): &&mut (Kind, Option<Duration>)| {
            plant.tally.of(*kind) == 0 && tried.is_none_or(|tried| now >= tried + COMING_PATIENCE)
        };
        let first = self.tried.iter_mut().filter(is_wanted).min_by_key(|(_, tried)| *tried);
        let kind = match first {
            Some((kind, tried)) => {
                *tried = Some(now);
                *kind
            }
            None if now >= begun + self.chaos && !misses_edge => return,
            None => *self.dice.weighted(&self.mix.weights),
        };
        self.strike(kind, None, plant);
    }

    /// Takes the next step of a rolling restart.
    fn roll(&mut self, plant: &mut Plant) {
        let Some(rolling) = &mut self.rolling else { return };
        match &mut rolling.turn {
            Some((node, asked)) => {
                let machine = &plant.machines[node];
                let is_done = asked.is_some_and(|life| machine.lives() > life) && plant.has_caught_up(*node);
                if is_done || !plant.members().contains(node) {
                    rolling.turn = None;
                } else if asked.is_none() && machine.node().is_some() {
                    self.trace.note("world", format!("FAULT rolling-restart: the turn of {}", host_name(*node)));
                    *asked = Some(machine.lives());
                    machine.ask_to_stop();
                }
            }
            None => match rolling.left.pop() {
                Some(node) => rolling.turn = Some((node, None)),
                None => {
                    self.rolling = None;
                    plant.tally.happened(Kind::RollingRestart);
                }
            },
        }
    }

    /// Nodes that are down start again a little later.
    pub fn note_ended(&mut self, nodes: &[NodeId], now: Duration) {
        for node in nodes {
            let due = now + self.dice.millis(20..=2_000);
            self.pending.push((due, Heal::Boot(*node)));
        }
    }

    /// Ends all faults now.
    pub fn end(&mut self, plant: &mut Plant) {
        self.pending.retain(|(_, heal)| !matches!(heal, Heal::PutBack(_)));
        self.heal(plant, |_| true);
        plant.mend_all();
    }

    /// Ends faults that are due to end, and begins no new ones.
    pub fn mend(&mut self, plant: &mut Plant) {
        let now = plant.elapsed();
        self.heal(plant, |due| due <= now);
    }

    fn heal(&mut self, plant: &mut Plant, is_due: impl Fn(Duration) -> bool) {
        for number in plant.take_stopped_gateways() {
            self.later(100..=2_000, Heal::BootGateway(number), plant);
        }
        let (due, pending) = std::mem::take(&mut self.pending).into_iter().partition(|(at, _)| is_due(*at));
        self.pending = pending;
        let due: Vec<(Duration, Heal)> = due;
        for (_, heal) in due {
            match heal {
                Heal::PutBack(copy) => self.put_back(copy, plant),
                heal => heal.apply(plant),
            }
        }
    }
}
