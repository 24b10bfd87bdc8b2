//! Simulated hosts that run real relays, with fault injection for relays and receivers.
//!
//! General faults kill and partition relays like other hosts. The most important faults occur during a send, so they
//! are chosen here and injected in the deliverer.
//!
//! A relay may crash before or after a delivery arrives, or be stopped, partitioned or frozen for longer than its
//! lease. The timers of a frozen relay keep running.

mod deliverer;

use crate::checkers::Observation;
use crate::checkers::replica::Running;
use crate::clock::{SimClock, SimIds};
use crate::dice::Dice;
use crate::history::{Ask, History};
use crate::names::{RELAYS, address, host_name};
use crate::net::SimConnector;
use crate::options::{Options, RELAYS_EVERY};
use crate::plant::{Effect, Plant};
use crate::player::CommandResult;
use crate::post::{Arrival, RECEIVERS, SINK};
use crate::trace::Trace;
use crate::web::recorder::Recorder;
use deliverer::{ReceiverBehaviour, RelayEnvironment, RelayFault, SimDeliverer, lock};
use std::cell::Cell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::sync::Notify;
use vestibule_cluster::GrpcCluster;
use vestibule_engine::{GetSinks, GroupId, Outcome, ShardCommand, SinkView};
use vestibule_relay::Relay;

/// How long a lane may fail before it is dead-lettered.
const PARK_AFTER: Duration = Duration::from_secs(1);
/// Longer than the lease of a relay.
const PAST_LEASE: Duration = Duration::from_secs(17);
/// Relay faults, in rotation. A run has time for only a few, so each seed with relays starts at the next one.
const RELAY_FAULTS: [RelayFault; 7] = [
    RelayFault::CrashAfter,
    RelayFault::CrashBefore,
    RelayFault::CrashAfter,
    RelayFault::CutOff,
    RelayFault::Stop,
    RelayFault::Freeze,
    RelayFault::CrashAfter,
];

/// The relays of a run. Most runs have none.
pub(crate) struct Relays {
    count: usize,
    outside: Arc<Mutex<RelayEnvironment>>,
    dice: Dice,
    trace: Trace,
    /// The index of the next fault in [`RELAY_FAULTS`].
    next_fault_index: usize,
    /// When the next fault is due. `None` until a delivery arrives, since no relay may be active yet.
    next_fault_at: Option<Duration>,
    /// When each receiver next changes its behaviour.
    behaviours_until: BTreeMap<u64, Duration>,
    heals: Vec<(Duration, Heal)>,
    /// Groups whose lease was acquired and not released.
    leased: BTreeSet<GroupId>,
    /// The receiver and id of every delivery so far.
    arrived: BTreeSet<(u64, String)>,
    counts: BTreeMap<&'static str, u64>,
}

enum Heal {
    Boot(&'static str),
    End(u64),
}

impl Relays {
    /// Adds the relays to the network.
    pub(crate) fn new(options: &Options, plant: &mut Plant, history: &History) -> Self {
        let outside = Arc::<Mutex<RelayEnvironment>>::default();
        let trace = history.trace();
        for host in RELAYS.into_iter().take(options.relays) {
            let seed = options.seed;
            let nodes = options.nodes;
            let lives = Cell::new(0);
            let outside = outside.clone();
            let history = history.clone();
            plant.add_host(host, true, move || {
                let dice = Dice::new(seed, &format!("{host} in life {}", lives.replace(lives.get() + 1)));
                run(host, nodes, dice, outside.clone(), history.clone())
            });
        }
        let count = options.relays;
        let dice = Dice::new(options.seed, "relays");
        let turn = (options.seed / RELAYS_EVERY % RELAY_FAULTS.len() as u64) as usize;
        Self {
            count,
            outside,
            dice,
            trace,
            next_fault_index: turn,
            next_fault_at: Default::default(),
            behaviours_until: Default::default(),
            heals: Default::default(),
            leased: Default::default(),
            arrived: Default::default(),
            counts: Default::default(),
        }
    }

    /// Changes the receivers' behaviour and schedules the next relay fault.
    pub(crate) fn schedule_faults(&mut self, now: Duration) {
        if self.count == 0 {
            return;
        }
        let mut outside = lock(&self.outside);
        for receiver in RECEIVERS {
            if self.behaviours_until.get(&receiver).is_none_or(|until| *until <= now) {
                let mood = *self.dice.weighted(&[
                    (ReceiverBehaviour::Well, 4),
                    (ReceiverBehaviour::Down, 2),
                    (ReceiverBehaviour::Slow, 2),
                    (ReceiverBehaviour::Refusing, 1),
                ]);
                self.trace.note("world", format!("receiver {receiver} is {mood:?}"));
                outside.behaviours.insert(receiver, mood);
                self.behaviours_until.insert(receiver, now + self.dice.millis(500..=3_500));
            }
        }
        if outside.next_fault.is_none() && self.next_fault_at.take_if(|at| *at <= now).is_some() {
            outside.next_fault = Some(RELAY_FAULTS[self.next_fault_index % RELAY_FAULTS.len()]);
            self.next_fault_index += 1;
        }
    }

    /// Restores all receivers and stops injecting faults. Active faults last for their planned duration.
    pub(crate) fn stop_faults(&mut self) {
        let mut outside = lock(&self.outside);
        outside.behaviours.clear();
        outside.next_fault = None;
    }

    /// Injects the faults triggered in this step, and heals those that have expired.
    pub(crate) fn act(&mut self, plant: &mut Plant) {
        let now = plant.elapsed();
        let mishaps = std::mem::take(&mut lock(&self.outside).faults);
        mishaps.into_iter().for_each(|(host, mishap)| self.inject(host, mishap, plant));
        for (_, heal) in self.heals.extract_if(.., |(due, _)| *due <= now) {
            match heal {
                Heal::Boot(host) => plant.boot_host(host),
                Heal::End(effect) => plant.end(effect),
            }
        }
    }

    fn inject(&mut self, host: &'static str, mishap: RelayFault, plant: &mut Plant) {
        let now = plant.elapsed();
        let what = match mishap {
            RelayFault::CrashAfter => "crashed-after-sending",
            RelayFault::CrashBefore => "crashed-while-sending",
            RelayFault::CutOff => "cut-off",
            RelayFault::Freeze => "frozen",
            RelayFault::Stop => "stopped",
        };
        self.trace.note("world", format!("MISHAP of {host}: {what}"));
        self.count(what);
        let nodes = plant.machines.keys().map(|node| host_name(*node));
        let effects: Vec<Effect> = match mishap {
            RelayFault::CrashAfter | RelayFault::CrashBefore => {
                plant.kill_host(host);
                return self.heals.push((now + self.dice.millis(100..=5_000), Heal::Boot(host)));
            }
            RelayFault::Stop => return,
            RelayFault::CutOff => {
                let cut = |from: &str, to: &str| Effect::Cut { from: from.to_owned(), to: to.to_owned() };
                nodes.flat_map(|node| [cut(host, &node), cut(&node, host)]).collect()
            }
            RelayFault::Freeze => {
                lock(&self.outside).frozen.insert(host, now + PAST_LEASE);
                nodes.map(|other| Effect::Held { one: host.to_owned(), other }).collect()
            }
        };
        self.heals.extend(effects.into_iter().map(|effect| (now + PAST_LEASE, Heal::End(plant.begin(effect)))));
    }

    /// Takes the deliveries that receivers have accepted since the last call.
    pub(crate) fn take_arrivals(&self) -> Vec<Arrival> {
        std::mem::take(&mut lock(&self.outside).arrivals)
    }

    /// Updates the relay counters.
    pub(crate) fn observe(&mut self, observation: &Observation) {
        for Arrival { lane, id, outbox_message: message, .. } in &observation.arrivals {
            let is_first = self.arrived.insert((lane.receiver, id.clone()));
            self.count(match (is_first, message.part) {
                (false, _) => "repeated",
                (true, 0) => "arrived",
                (true, _) => "stand-in",
            });
            self.next_fault_at.get_or_insert_with(|| observation.at + self.dice.millis(3_000..=7_000));
        }
        for played in &observation.played {
            played.commands.iter().for_each(|reported| self.count_command(played.group, reported));
        }
    }

    fn count_command(&mut self, group: GroupId, reported: &CommandResult) {
        let (Ask::Shard(command), Ok(outcome)) = (&reported.ask, &reported.reply.result) else { return };
        match (&**command, outcome) {
            (ShardCommand::LeaseSink(request), Outcome::Leased { lease })
                if request.sink == SINK && request.seconds > 0 =>
            {
                let is_taken_over = !self.leased.insert(group);
                self.count(if is_taken_over { "taken-over" } else { "leased" });
                lease.gap.iter().for_each(|_| self.count("lapsed"));
            }
            (ShardCommand::AcknowledgeLeased(request), _) if request.seconds == 0 => _ = self.leased.remove(&group),
            (ShardCommand::ParkDeliveries(_), _) => self.count("parked"),
            (ShardCommand::ResolveDeadLetters(_), Outcome::DeadLettersResolved { count: 1.., .. }) => {
                self.count("retried")
            }
            _ => {}
        }
    }

    fn count(&mut self, what: &'static str) {
        *self.counts.entry(what).or_default() += 1;
    }

    /// Whether every event of every shard is acknowledged and no dead letters remain.
    pub(crate) fn are_done(&self, plant: &Plant, groups: u32) -> bool {
        let is_done = |sink: &SinkView| sink.waits_since.is_none() && sink.parked == 0;
        let query = GetSinks(Some(SINK.to_owned()));
        let is_served = |group| {
            let nodes = plant.members().into_iter().filter_map(|id| plant.machines[&id].node());
            nodes.filter_map(|node| Running::of(&node, GroupId(group))).all(|replica| {
                let view = replica.ask(query.clone()).expect("a running replica answers the query for its sinks");
                view.sinks.iter().any(is_done)
            })
        };
        (1..=groups).all(is_served)
    }

    /// Counts of injected faults, deliveries, duplicates, leases, takeovers of unreleased leases, lapsed sinks, dead
    /// letters and dead-letter retries.
    pub(crate) fn counts(&self) -> BTreeMap<&'static str, u64> {
        self.counts.clone()
    }
}

/// Runs a relay and restarts it whenever it stops.
async fn run(host: &'static str, nodes: u64, mut dice: Dice, outside: Arc<Mutex<RelayEnvironment>>, history: History) {
    let trace = history.trace();
    loop {
        let cluster = GrpcCluster::new((1..=nodes).map(address).collect(), Arc::new(SimConnector::new(trace.clone())));
        let calls = vestibule_relay::calls(Arc::new(Recorder::new(host.to_owned(), cluster, history.clone())));
        let clock = SimClock::new(trace.clone());
        clock.set_skew(dice.within(0..=1_000) as i64 - 500);
        let ids = SimIds::new(Dice::new(dice.number(), "ids"));
        let outside = outside.clone();
        let luck = Mutex::new(Dice::new(dice.number(), "courier"));
        let deliverer = Arc::new(SimDeliverer { host, outside, dice: luck, trace: trace.clone(), stop: Notify::new() });
        let relay = Relay::new(calls, Arc::new(clock), Arc::new(ids), vec![deliverer.clone()], PARK_AFTER);
        relay.run(deliverer.stop.notified()).await;
        tokio::time::sleep(dice.millis(100..=2_000)).await;
    }
}
