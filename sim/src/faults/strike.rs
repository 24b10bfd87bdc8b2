//! Injects each kind of fault.

use super::choose::{FaultRandomness, choose, pick, stall};
use super::{Faults, Heal, Rolling};
use crate::dice::Dice;
use crate::disk::Op;
use crate::kind::Kind;
use crate::memory::SHORT_PERCENT;
use crate::names::{gateway_name, host_name};
use crate::options::mix::faults_leading_to;
use crate::plant::{Effect, Plant};
use crate::power::{EDGES, Edge, End, Fuse};
use crate::sentence::{Meaning, Sentence, Who};
use crate::visits::Offence;
use std::time::Duration;
use vestibule_engine::Timestamp;
use vestibule_raft::seams::Clock;
use vestibule_raft::types::NodeId;

/// If no mid-write kill or power cut has occurred after this long, any crash point is used instead of only the targeted
/// one.
const OVERDUE: Duration = Duration::from_secs(40);

/// The minimum cluster size, equal to the number of replicas per group.
const NODES_MIN: usize = 3;

impl Faults {
    /// Injects a fault and returns its resolved form, or `None` without a target. The fault is counted where it takes
    /// effect. With nothing to damage, it becomes a kill.
    pub(crate) fn strike(&mut self, fault: &Sentence, plant: &mut Plant) -> Option<Sentence> {
        if fault.meaning == Meaning::ProviderOutage {
            return Some(self.strike_provider(fault, plant));
        }
        let kind = fault.kind()?;
        let luck =
            FaultRandomness { seed: self.seed, kind, at: plant.elapsed() - *self.begun.get_or_insert(plant.elapsed()) };
        let mut fault = choose(fault, luck, plant)?;
        if matches!(kind, Kind::KillInWrite | Kind::PowerCutInWrite) && fault.who.is_none() && fault.edge.is_none() {
            self.choose_crash_point(&mut fault, kind, &mut luck.of("edge"), plant)?;
        }
        let dice = &mut luck.of("details");
        let details = match (&fault.who, &fault.other) {
            (Some(who), None) if fault.meaning == Meaning::Pause => self.pause(&who.host()?, fault.span?, plant)?,
            (Some(who), Some(other)) => self.strike_links(&fault, kind, (who, other), plant),
            (Some(Who::Node(node)), None) => self.strike_node(*node, &mut fault, dice, plant)?,
            (Some(Who::Gateway(number)), None) => self.strike_gateway(*number, &fault, kind, dice, plant)?,
            (Some(Who::Named(service)), None) => {
                plant.is_up(service).then(|| plant.kill_host(service))?;
                self.schedule_heal(fault.span?, Heal::BootHost(service.clone()), plant);
                plant.tally.happened(kind);
                String::new()
            }
            _ => self.strike_cluster(&fault, kind, dice, plant)?,
        };
        self.record_injected(&fault, &details);
        Some(fault)
    }

    fn strike_provider(&mut self, fault: &Sentence, plant: &Plant) -> Sentence {
        let random = || Dice::new(self.seed, &format!("provider outage at {:?}", plant.elapsed())).millis(500..=5_000);
        let span = fault.span.unwrap_or_else(random);
        plant.web.books.begin_outage();
        self.schedule_heal(span, Heal::EndProviderOutage, plant);
        let fault = Sentence { span: Some(span), ..fault.clone() };
        self.record_injected(&fault, "");
        fault
    }

    /// Pauses a process. Its packets wait, as they would in the kernel's buffers.
    fn pause(&mut self, host: &str, span: Duration, plant: &mut Plant) -> Option<String> {
        let pause = plant.pauser(host).filter(|pauser| plant.is_up(host) && !pauser.is_paused())?.pause(span);
        for other in plant.peers_of(host) {
            self.begin(span, Effect::Held { one: host.to_owned(), other }, plant);
        }
        self.schedule_heal(span, Heal::Resume(pause), plant);
        plant.tally.happened(Kind::Stall);
        Some(String::new())
    }

    /// Injects a network fault. Like the functions below, it returns details that the scenario step does not include.
    fn strike_links(&mut self, fault: &Sentence, kind: Kind, sides: (&Who, &Who), plant: &mut Plant) -> String {
        let side = |who: &Who, other: &Who| match who {
            Who::Others => plant.names().into_iter().filter(|host| !other.hosts().contains(host)).collect(),
            who => who.hosts(),
        };
        let ones = side(sides.0, sides.1);
        let others = side(sides.1, sides.0);
        let span = fault.span.unwrap_or_default();
        let amount = fault.amount.unwrap_or_default().unsigned_abs();
        for (one, other) in ones.iter().flat_map(|one| others.iter().map(move |other| (one.clone(), other.clone()))) {
            if matches!(kind, Kind::Partition | Kind::GatewayCut) {
                self.begin(span, Effect::Cut { from: other.clone(), to: one.clone() }, plant);
            }
            let effect = match kind {
                Kind::Loss => Effect::Loss { one, other, percent: amount },
                Kind::Delay => Effect::Late { one, other, by: Duration::from_millis(amount) },
                _ => Effect::Cut { from: one, to: other },
            };
            self.begin(span, effect, plant);
        }
        plant.tally.happened(kind);
        String::new()
    }

    fn strike_node(
        &mut self,
        node: NodeId,
        fault: &mut Sentence,
        dice: &mut Dice,
        plant: &mut Plant,
    ) -> Option<String> {
        let kind = fault.kind()?;
        let machine = plant.machines[&node].clone();
        let span = fault.span.unwrap_or_default();
        let amount = fault.amount.unwrap_or_default();
        let delay = Duration::from_millis(amount.unsigned_abs());
        match kind {
            Kind::Kill | Kind::PowerCut | Kind::LongOutage | Kind::Stall if !plant.is_up(&host_name(node)) => {
                return None;
            }
            Kind::Stop => {
                machine.node()?;
                self.stays_down.extend(fault.span.map(|span| (node, span)));
                machine.ask_to_stop();
            }
            // Without a majority nothing is written, so the node would not need a snapshot afterwards.
            Kind::LongOutage if plant.nodes_up().len() <= plant.members().len() / 2 + 1 => return None,
            Kind::Kill | Kind::PowerCut | Kind::LongOutage => {
                if kind == Kind::Kill {
                    plant.kill(node)
                } else {
                    plant.cut_power(node)
                }
                self.schedule_heal(span, Heal::Boot(node), plant);
                plant.tally.happened(kind);
            }
            Kind::ZoneLoss => {
                let is_there = |other: &NodeId| {
                    *other == node || machine.zone().is_some() && plant.machines[other].zone() == machine.zone()
                };
                let lost = Some(plant.nodes_up().into_iter().filter(is_there).collect::<Vec<_>>())
                    .filter(|lost| !lost.is_empty())?;
                for &node in &lost {
                    plant.cut_power(node);
                    self.schedule_heal(span, Heal::Boot(node), plant);
                }
                plant.tally.happened(kind);
                return Some(format!("nodes {lost:?}"));
            }
            Kind::KillInWrite | Kind::PowerCutInWrite => return Some(arm_crash_points(fault, kind, dice, plant)),
            Kind::Stall => {
                let name = host_name(node);
                for other in plant.names().into_iter().filter(|other| *other != name) {
                    self.begin(span, Effect::Held { one: name.clone(), other }, plant);
                }
                plant.tally.happened(kind);
            }
            // With two skewed clocks at once, nodes could not determine which clocks are right.
            Kind::ClockJump if plant.has_far_clock() => return None,
            Kind::ClockSkew | Kind::ClockJump => {
                self.begin(span, Effect::Skew(node, amount), plant);
                plant.tally.happened(kind);
            }
            // With two expired certificates at once, one more node failure would lose the quorum.
            Kind::ExpiredCertificate if plant.has_expired_certificate() => return None,
            Kind::ExpiredCertificate => {
                let until = Timestamp(machine.clock.now().0 + amount.unsigned_abs());
                self.begin(span, Effect::Expired(node, until), plant);
            }
            Kind::SyncError => machine.disk.fail_after(Op::Sync, dice.within(0..=20)),
            Kind::WriteError => machine.disk.fail_after(Op::Write, dice.within(0..=20)),
            Kind::ReadError | Kind::DirectorySyncError | Kind::CreateError | Kind::NameError => {
                // These operations are rare on a running node, but occur when a node starts with a file missing.
                let (op, after) = match kind {
                    Kind::ReadError => (Op::Read, dice.within(0..=3)),
                    Kind::DirectorySyncError => (Op::SyncDirectory, dice.within(0..=1)),
                    Kind::NameError => (Op::Rename, 0),
                    _ => (Op::Create, 0),
                };
                machine.disk.fail_after(op, after);
                if kind == Kind::NameError && dice.percent(50) {
                    machine.disk.fail_after(Op::Remove, 0);
                }
                plant.kill(node);
                if kind != Kind::ReadError {
                    machine.disk.lose_file("spare");
                }
                self.schedule_heal(dice.millis(20..=1_000), Heal::Boot(node), plant);
            }
            // Reads are far more frequent than changes, so one counter for both would always fail a read.
            Kind::CheckpointError if dice.percent(50) => machine.store.fail_read_after(dice.within(0..=6)),
            Kind::CheckpointError => machine.store.fail_after(dice.within(0..=6)),
            Kind::SlowSync => self.begin(span, Effect::SlowSync(node, delay), plant),
            Kind::StalledSync => {
                let delay = stall(dice);
                self.begin(span, Effect::SlowSync(node, delay), plant);
                return Some(format!("each takes {delay:?}"));
            }
            Kind::SlowDisk => self.begin(span, Effect::SlowDisk(node, delay), plant),
            Kind::DiskFull => {
                let capacity = machine.disk.used_bytes() + dice.within(0..=200_000);
                // A store is only rebuilt after it has been full.
                let fills_store = dice.percent(50) || self.mix.edge == Some(Edge::StoreAnew);
                let room = fills_store.then(|| dice.within(0..=10));
                self.begin(span, Effect::Full(node, capacity, room), plant);
            }
            Kind::ShortOfMemory => {
                let percent = dice.within(SHORT_PERCENT..=99);
                self.begin(span, Effect::Memory(node, percent), plant);
                return Some(format!("it uses {percent} %"));
            }
            Kind::Transfer => {
                machine.node()?;
                machine.ask_to_hand_over();
            }
            Kind::AdminTransfer | Kind::RemoveNode | Kind::Drain if plant.operator.is_busy() => return None,
            Kind::AdminTransfer => plant.operator.transfer(fault.group?, node),
            Kind::Drain | Kind::RemoveNode if !plant.members().contains(&node) => return None,
            Kind::Drain => plant.operator.drain(node),
            Kind::RemoveNode => {
                let first =
                    if plant.members().len() <= NODES_MIN { self.add_node(kind, plant)? } else { String::new() };
                plant.operator.remove(node);
                return Some(first);
            }
            _ => return self.damage(node, fault, dice, plant),
        }
        Some(String::new())
    }

    fn strike_gateway(
        &mut self,
        number: usize,
        fault: &Sentence,
        kind: Kind,
        dice: &mut Dice,
        plant: &mut Plant,
    ) -> Option<String> {
        let name = gateway_name(number);
        match kind {
            Kind::SlowClients | Kind::GatewayRush => {
                let slow = [Offence::SlowHead, Offence::SlowBody, Offence::DeafEar];
                let offence = if kind == Kind::GatewayRush { Offence::Rush } else { *dice.pick(&slow) };
                return plant.web.want(offence, number).then(|| format!("{offence:?}"));
            }
            Kind::GatewayClock => self.begin(fault.span?, Effect::GatewayClock(number, fault.amount?), plant),
            _ if !plant.is_up(&name) => return None,
            Kind::GatewayStop => {
                plant.stop_gateway(number);
                return Some(String::new());
            }
            _ => {
                plant.kill_host(&name);
                self.schedule_heal(fault.span?, Heal::BootHost(name), plant);
            }
        }
        plant.tally.happened(kind);
        Some(String::new())
    }

    /// Injects a fault that targets no specific machine.
    fn strike_cluster(&mut self, fault: &Sentence, kind: Kind, dice: &mut Dice, plant: &mut Plant) -> Option<String> {
        match kind {
            Kind::KillInWrite | Kind::PowerCutInWrite => return Some(arm_crash_points(fault, kind, dice, plant)),
            Kind::Blackout | Kind::LongBlackout => {
                let up = Some(plant.nodes_up()).filter(|up| !up.is_empty())?;
                let millis = if kind == Kind::LongBlackout { 8_000..=15_000 } else { 20..=2_000 };
                for node in up {
                    plant.cut_power(node);
                    self.schedule_heal(
                        fault.span.unwrap_or_else(|| dice.millis(millis.clone())),
                        Heal::Boot(node),
                        plant,
                    );
                }
                plant.tally.happened(kind);
            }
            Kind::RollingRestart if self.rolling.is_some() => return None,
            Kind::RollingRestart => self.rolling = Some(Rolling { left: plant.members(), turn: None }),
            _ if plant.operator.is_busy() => return None,
            Kind::AddNode => return self.add_node(kind, plant),
            Kind::AddGroup => plant.operator.add_group(plant.groups_max),
            Kind::Overload => plant.operator.flood(fault.group?),
            _ => plant.operator.rebalance(),
        }
        Some(String::new())
    }

    fn add_node(&self, kind: Kind, plant: &mut Plant) -> Option<String> {
        let spare = self.has_spare(kind, plant).then(|| plant.start_spare()).flatten()?;
        plant.operator.add(spare);
        Some(format!("node {spare} comes"))
    }

    /// Chooses where a mid-write crash occurs: at a given crash point on any node, or at any crash point on a given
    /// node.
    fn choose_crash_point(&self, fault: &mut Sentence, kind: Kind, dice: &mut Dice, plant: &Plant) -> Option<()> {
        let share = if self.misses_edge(plant) { 85 } else { 20 };
        // Stop waiting for a crash point that is rarely reached.
        let is_overdue = plant.tally.of(kind) == 0 && self.begun.is_some_and(|begun| plant.elapsed() > begun + OVERDUE);
        fault.edge = match self.mix.edge.filter(|_| dice.percent(share)) {
            _ if is_overdue => None,
            None => dice.percent(75).then(|| dice.pick(EDGES).0),
            wanted => wanted,
        };
        if fault.edge.is_none() {
            fault.who = Some(Who::Node(pick(&plant.nodes_up(), dice)?));
        }
        Some(())
    }

    /// Begins an effect that lasts this long.
    fn begin(&mut self, span: Duration, effect: Effect, plant: &mut Plant) {
        let begun = plant.begin(effect);
        self.schedule_heal(span, Heal::End(begun), plant);
    }
}

/// Arms a mid-write crash or power cut. A specific crash point is armed on all nodes, because not every node reaches
/// it.
fn arm_crash_points(fault: &Sentence, kind: Kind, dice: &mut Dice, plant: &Plant) -> String {
    let passes_max = match fault.edge {
        Some(edge) if faults_leading_to(edge).is_empty() => 2,
        // This crash point is rarely reached.
        Some(_) => 0,
        None => 15,
    };
    let end = if kind == Kind::KillInWrite { End::Process } else { End::Power };
    let fuse = Fuse { edge: fault.edge, passes: dice.within(0..=passes_max), takes_effect: dice.percent(50), end };
    let is_meant = |node: NodeId| fault.who.as_ref().is_none_or(|who| *who == Who::Node(node));
    plant.machines.values().filter(|machine| is_meant(machine.id)).for_each(|machine| machine.power.arm(fuse));
    format!("{} it is done, {} writes later", if fuse.takes_effect { "after" } else { "before" }, fuse.passes)
}
