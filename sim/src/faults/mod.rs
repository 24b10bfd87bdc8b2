//! Fault injection: schedules the start and end of each fault.
//!
//! To add a fault:
//!
//! 1. Add a `Meaning` for it, because [`Kind`] is exhaustive and released. To inject it at random, let it replace a
//!    share of a similar kind in `act`. This changes the run that each seed produces, so recheck the seeds used in tests.
//! 2. Add its scenario syntax to `sentence/list.rs`, choose its parameters in `choose`, and add an arm to `strike`. If
//!    there is no target, `strike` returns `None` and is retried.
//! 3. Call `Tally::happened` where the fault takes effect: in `strike`, the disk, the store, the machine or the
//!    operator.
//! 4. For a fault with a duration, start an `Effect` with `Faults::begin`. Effects may overlap, and end before the
//!    cluster has to converge.
//! 5. Check `Plant::may_lose_storage` before damaging durable data: a quorum of each group must keep its data.
//! 6. If the fault consumes a spare machine, add it to `Kind::takes_spare`.

mod choose;
mod damage;
mod rollback;
mod strike;

pub use crate::kind::{KINDS, Kind};
pub use crate::options::mix::{EDGE_EVERY, Mix};
pub use crate::tally::Tally;

use crate::dice::Dice;
use crate::names::{gateway_name, host_name};
use crate::pause::Pause;
use crate::plant::Plant;
use crate::sentence::{Meaning, Sentence, Who};
use crate::trace::{Annotation, Trace};
use rollback::OldCopy;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::Duration;
use vestibule_raft::types::NodeId;

/// How long to wait for a crash at the targeted crash point. The run is valid without one, because that point may never
/// be reached.
const CRASH_POINT_TIMEOUT: Duration = Duration::from_secs(40);
/// How long to wait for a fault to take effect before retrying it.
const EFFECT_TIMEOUT: Duration = Duration::from_secs(3);

/// How often a rolling restart checks whether a node has caught up.
const ROLL_INTERVAL: Duration = Duration::from_millis(50);

/// A rolling restart under way.
#[derive(Debug)]
struct Rolling {
    /// The nodes that are still to be restarted; the next one is last in the list.
    left: Vec<NodeId>,
    /// The node being restarted and, once shutdown has been requested, its start count at that time.
    turn: Option<(NodeId, Option<u64>)>,
}

/// How a fault ends.
#[derive(Debug, Clone)]
enum Heal {
    Boot(NodeId),
    /// A gateway or a service starts.
    BootHost(String),
    End(u64),
    /// A paused process continues.
    Resume(Pause),
    EndProviderOutage,
    /// An old copy of the disks is restored. See [`rollback`].
    PutBack(Rc<OldCopy>),
}

/// A scheduled recovery action, with its time and the number of its fault.
struct Pending {
    due: Duration,
    heal: Heal,
    fault: Option<usize>,
}

/// The faults of a run.
pub struct Faults {
    mix: Mix,
    /// How long all kinds of fault are injected. Afterwards only kinds that have not yet occurred are.
    chaos: Duration,
    /// The random stream for the times and kinds of faults. It has no other use, so that a scenario with the same
    /// faults reproduces the run.
    dice: Dice,
    /// The seed for all other random choices.
    seed: u64,
    trace: Trace,
    begun: Option<Duration>,
    next: Duration,
    next_roll: Duration,
    /// The enabled kinds of fault, in order of first injection, each with the time of its last attempt.
    tried: Vec<(Kind, Option<Duration>)>,
    pending: Vec<Pending>,
    rolling: Option<Rolling>,
    /// The faults injected so far, indexed by fault number.
    injected: Vec<Sentence>,
    /// The downtime after a graceful shutdown, for nodes where the scenario specifies one.
    stays_down: BTreeMap<NodeId, Duration>,
}

impl Faults {
    /// The faults of a run that has not begun.
    pub fn new(mix: Mix, chaos: Duration, mut dice: Dice, trace: Trace) -> Self {
        let seed = dice.number();
        let mut left: Vec<Kind> = mix.weights.iter().map(|(kind, _)| *kind).collect();
        let mut tried = Vec::new();
        while !left.is_empty() {
            tried.push((left.swap_remove(dice.index(left.len())), None));
        }
        Self {
            mix,
            chaos,
            dice,
            seed,
            trace,
            begun: Default::default(),
            next: Default::default(),
            next_roll: Default::default(),
            tried,
            pending: Default::default(),
            rolling: Default::default(),
            injected: Default::default(),
            stays_down: Default::default(),
        }
    }

    /// Whether every enabled kind of fault has taken effect at least once, and the script is done.
    pub(crate) fn are_complete(&self, plant: &Plant) -> bool {
        self.missing(plant).is_empty() && self.mix.script.is_empty() && self.rolling.is_none()
    }

    /// Whether the run is still waiting for a crash at its targeted crash point.
    pub(crate) fn misses_edge(&self, plant: &Plant) -> bool {
        let waits = self.begun.is_none_or(|begun| plant.elapsed() < begun + CRASH_POINT_TIMEOUT);
        waits && self.mix.edge.is_some_and(|edge| !plant.edges().contains_key(&edge))
    }

    /// The enabled kinds of fault that have not taken effect.
    pub fn missing(&self, plant: &Plant) -> Vec<Kind> {
        self.mix.kinds().filter(|kind| plant.tally.of(*kind) == 0).collect()
    }

    /// Ends expired faults, and injects a new one if it is due.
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
            && self.strike(&Sentence::fault(kind, node), plant).is_some_and(|struck| struck.kind() == Some(kind))
        {
            self.mix.script.remove(0);
        }
        if self.mix.weights.is_empty() || now < self.next {
            return;
        }
        let gap_max = u64::try_from(self.mix.gap_max.as_millis()).unwrap_or(u64::MAX);
        self.next = now + self.dice.millis(1..=gap_max);
        let misses_edge = self.misses_edge(plant);
        // Inject each kind once, then choose by weight.
        let is_wanted = |(kind, tried): &&mut (Kind, Option<Duration>)| {
            plant.tally.of(*kind) == 0 && tried.is_none_or(|tried| now >= tried + EFFECT_TIMEOUT)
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
        let is_pause = kind == Kind::Stall && Dice::new(self.seed, &format!("stall at {now:?}")).percent(50);
        let fault = if is_pause { Sentence::open(Meaning::Pause) } else { Sentence::fault(kind, None) };
        if let Some(struck) = self.strike(&fault, plant) {
            self.trace.record_random_fault(now - begun, struck.to_string());
        }
    }

    /// The number of process pauses so far.
    pub(crate) fn pauses(&self) -> u64 {
        self.injected.iter().filter(|fault| fault.meaning == Meaning::Pause).count() as u64
    }

    /// Records an injected fault.
    fn record_injected(&mut self, fault: &Sentence, details: &str) {
        let kind = match fault.meaning {
            Meaning::Fault(kind) => kind.to_string(),
            Meaning::Pause => "pause".to_owned(),
            _ => "provider-outage".to_owned(),
        };
        let details = if details.is_empty() { String::new() } else { format!(" ({details})") };
        let lasts = self.pending.iter().any(|pending| pending.fault == Some(self.injected.len()));
        let mark =
            Annotation::Fault { number: self.injected.len(), hosts: hosts(fault), sentence: fault.to_string(), lasts };
        self.trace.mark("world", format!("FAULT {kind}: {fault}{details}"), mark);
        self.injected.push(fault.clone());
    }

    /// Schedules full or partial recovery from the fault being injected.
    fn schedule_heal(&mut self, span: Duration, heal: Heal, plant: &Plant) {
        self.pending.push(Pending { due: plant.elapsed() + span, heal, fault: Some(self.injected.len()) });
    }

    /// How long a process that has ended stays down.
    fn downtime(&self, host: &str, now: Duration) -> Duration {
        Dice::new(self.seed, &format!("pause of {host} at {now:?}")).millis(20..=2_000)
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

    /// Schedules a restart for nodes that have gone down.
    pub(crate) fn note_ended(&mut self, nodes: &[NodeId], now: Duration) {
        for node in nodes {
            let span = self.stays_down.remove(node).unwrap_or_else(|| self.downtime(&host_name(*node), now));
            self.pending.push(Pending { due: now + span, heal: Heal::Boot(*node), fault: None });
        }
    }

    /// Ends all faults now.
    pub fn end(&mut self, plant: &mut Plant) {
        self.pending.retain(|pending| !matches!(pending.heal, Heal::PutBack(_)));
        self.heal(plant, |_| true);
        plant.heal_all();
    }

    /// Ends faults that are due to end, and begins no new ones.
    pub(crate) fn heal_due(&mut self, plant: &mut Plant) {
        let now = plant.elapsed();
        self.heal(plant, |due| due <= now);
    }

    fn heal(&mut self, plant: &mut Plant, is_due: impl Fn(Duration) -> bool) {
        let now = plant.elapsed();
        for name in plant.take_stopped_gateways().into_iter().map(gateway_name) {
            self.pending.push(Pending {
                due: now + self.downtime(&name, now),
                heal: Heal::BootHost(name),
                fault: None,
            });
        }
        // A process that has restarted is no longer paused, so its packets no longer wait.
        let is_cut_short = |pending: &&Pending| matches!(&pending.heal, Heal::Resume(pause) if !pause.is_active());
        if let Some(fault) = self.pending.iter().find(is_cut_short).map(|pending| pending.fault) {
            self.pending.iter_mut().filter(|pending| pending.fault == fault).for_each(|pending| pending.due = now);
        }
        while let Some(index) = self.pending.iter().position(|pending| is_due(pending.due)) {
            let Pending { heal, fault, due } = self.pending.remove(index);
            match &heal {
                Heal::Boot(node) => plant.boot(*node),
                Heal::BootHost(name) => plant.boot_host(name),
                Heal::End(effect) => plant.end(*effect),
                Heal::Resume(pause) => pause.end(),
                Heal::EndProviderOutage => plant.web.books.end_outage(),
                Heal::PutBack(copy) if self.roll_back_disks(copy, plant) => {}
                Heal::PutBack(_) => {
                    self.pending.push(Pending { due: now + damage::ROLLBACK_RETRY_INTERVAL, heal, fault })
                }
            }
            if let Some(number) = fault.filter(|_| self.pending.iter().all(|pending| pending.fault != fault)) {
                let fault = &self.injected[number];
                self.trace.mark(
                    "world",
                    format!("OVER{}: {fault}", if due > now { " early, with the sale" } else { "" }),
                    Annotation::FaultEnded { number, hosts: hosts(fault) },
                );
            }
        }
    }
}

/// The machines that a fault names.
fn hosts(fault: &Sentence) -> Vec<String> {
    fault.named().filter_map(Who::host).collect()
}
