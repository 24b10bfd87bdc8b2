//! Chooses a fault's unspecified parameters: target, severity and duration.

use crate::dice::Dice;
use crate::disk::STALL;
use crate::kind::Kind;
use crate::names::host_name;
use crate::plant::{FAR_CLOCK, Plant};
use crate::sentence::list::targets_node;
use crate::sentence::{Meaning, Sentence, Who};
use std::ops::RangeInclusive;
use std::time::Duration;
use vestibule_engine::GroupId;
use vestibule_raft::types::NodeId;

/// The size of one step of a gateway's clock. A gateway follows its own clock until it first measures the skew. Tokens
/// tolerate one minute, so it takes several overlapping steps to exceed that.
const GATEWAY_CLOCK_MS: RangeInclusive<u64> = 2_000..=20_000;

/// The randomness of one fault. It depends only on the seed, the kind and the time, with one stream per parameter. A
/// fault saved in a scenario therefore replays identically when other steps are removed.
#[derive(Clone, Copy)]
pub(super) struct FaultRandomness {
    pub(super) seed: u64,
    pub(super) kind: Kind,
    pub(super) at: Duration,
}

impl FaultRandomness {
    pub(super) fn of(self, what: &str) -> Dice {
        Dice::new(self.seed, &format!("{what} of {} at {:?}", self.kind, self.at))
    }
}

/// Resolves a fault to specific machines and values. `None` if no target is available.
pub(super) fn choose(fault: &Sentence, luck: FaultRandomness, plant: &Plant) -> Option<Sentence> {
    let mut fault = fault.clone();
    let kind = luck.kind;
    let dice = &mut luck.of("machines");
    if kind == Kind::AdminTransfer {
        let groups: Vec<GroupId> = plant.groups().into_iter().collect();
        let group = fault.group.or_else(|| pick(&groups, dice))?;
        fault.group = Some(group);
        fault.who = fault.who.or(Some(Who::Follower(group)));
    }
    if kind == Kind::Overload && fault.group.is_none() {
        let shards: Vec<GroupId> = plant.groups().into_iter().filter(|group| *group != GroupId::DIRECTORY).collect();
        fault.group = Some(pick(&shards, dice)?);
    }
    let (who, other) = default_targets(&fault, kind, plant, dice);
    // Do not pick an explicitly named host for the other side too.
    let taken = other.as_ref().map(Who::hosts).unwrap_or_default();
    fault.who = who.map_or(Some(None), |who| find(who, taken, plant, dice).map(Some))?;
    let taken = fault.who.as_ref().map(Who::hosts).unwrap_or_default();
    fault.other = other.map_or(Some(None), |other| find(other, taken.clone(), plant, dice).map(Some))?;
    if fault.other.is_none() && kind.is_link_fault() {
        let others: Vec<String> = plant.names().into_iter().filter(|other| !taken.contains(other)).collect();
        let is_whole = matches!(kind, Kind::Partition | Kind::PartitionOneWay) && dice.percent(50);
        fault.other = Some(if is_whole { Who::Others } else { Who::of_host(&pick(&others, dice)?) });
        if kind == Kind::PartitionOneWay && dice.percent(50) {
            std::mem::swap(&mut fault.who, &mut fault.other);
        }
    }
    fault.amount = fault.amount.or_else(|| amount(kind, &mut luck.of("amount")));
    fault.span = fault.span.or_else(|| span(kind).map(|millis| luck.of("span").millis(millis)));
    Some(fault)
}

/// The default targets of a fault.
fn default_targets(fault: &Sentence, kind: Kind, plant: &Plant, dice: &mut Dice) -> (Option<Who>, Option<Who>) {
    let who = fault.who.clone();
    let other = fault.other.clone();
    let leader = if leaders(plant).is_empty() { Who::AnyNode } else { Who::AnyLeader };
    let named = |names: &[String], dice: &mut Dice| pick(names, dice).map(Who::Named);
    match kind {
        Kind::GatewayCut => (who.or(Some(Who::AnyGateway)), other.or(Some(leader))),
        // A link fault that names one side affects all links of that host.
        _ if who.is_some() && kind.is_link_fault() => (who, other.or(Some(Who::Others))),
        _ if who.is_some() => (who, other),
        Kind::GatewayDeath | Kind::GatewayStop | Kind::GatewayClock | Kind::SlowClients | Kind::GatewayRush => {
            (Some(Who::AnyGateway), None)
        }
        Kind::ExpiredCertificate => (Some(leader), None),
        Kind::Transfer => (Some(Who::AnyLeader), None),
        Kind::KillInWrite | Kind::PowerCutInWrite => (None, None),
        Kind::Kill if !plant.services.is_empty() && dice.percent(30) => (named(&plant.services, dice), None),
        _ if kind.is_link_fault() && !plant.visitors.is_empty() && dice.percent(15) => {
            (named(&plant.visitors, dice), Some(Who::AnyGateway))
        }
        _ => (targets_node(kind).then_some(Who::AnyNode), None),
    }
}

/// Resolves a role to the machine that currently has it. Random choices exclude `taken`.
fn find(who: Who, mut taken: Vec<String>, plant: &Plant, dice: &mut Dice) -> Option<Who> {
    let nodes = |nodes: Vec<NodeId>| nodes.into_iter().map(Who::Node).collect();
    let mut found: Vec<Who> = match who {
        Who::AnyNode => nodes(plant.nodes_up()),
        Who::AnyLeader => nodes(leaders(plant)),
        Who::Leader(group) => nodes(plant.leader(group).map(|(node, _)| node).into_iter().collect()),
        Who::Follower(group) => {
            let views = plant.views(group).into_iter();
            nodes(views.filter(|(node, view)| !view.is_leader && view.voters.contains(node)).map(|it| it.0).collect())
        }
        Who::AnyGateway => (1..=plant.gateways.len()).map(Who::Gateway).collect(),
        Who::Node(node) if !plant.names().contains(&host_name(node)) => Vec::new(),
        Who::List(members) => {
            let find_member =
                |member| find(member, taken.clone(), plant, dice).inspect(|found| taken.extend(found.host()));
            return members.into_iter().map(find_member).collect::<Option<_>>().map(Who::List);
        }
        who => vec![who],
    };
    found.retain(|who| who.host().is_none_or(|host| !taken.contains(&host)));
    pick(&found, dice)
}

pub(super) fn pick<T: Clone>(from: &[T], dice: &mut Dice) -> Option<T> {
    (!from.is_empty()).then(|| dice.pick(from).clone())
}

/// The nodes that report themselves as leader of a group.
fn leaders(plant: &Plant) -> Vec<NodeId> {
    let leads = |node: &NodeId| {
        let running = plant.machines[node].node();
        running.is_some_and(|running| running.hosted().into_iter().any(|group| running.leader(group) == Some(*node)))
    };
    plant.nodes_up().into_iter().filter(leads).collect()
}

fn amount(kind: Kind, dice: &mut Dice) -> Option<i64> {
    let (range, has_sign) = match kind {
        Kind::Loss => (1..=20, false),
        Kind::Delay => (20..=400, false),
        Kind::SlowSync => (5..=600, false),
        Kind::SlowDisk => (1..=80, false),
        Kind::ExpiredCertificate => (0..=3_000, false),
        Kind::ClockSkew => (1..=450, true),
        Kind::ClockJump => (FAR_CLOCK..=3_600_000, true),
        Kind::GatewayClock => (GATEWAY_CLOCK_MS, true),
        _ => return None,
    };
    let amount = dice.within(range) as i64;
    Some(if has_sign && dice.percent(50) { -amount } else { amount })
}

/// The duration range in milliseconds, for kinds of fault that take a duration.
fn span(kind: Kind) -> Option<RangeInclusive<u64>> {
    Some(match kind {
        Kind::Kill | Kind::PowerCut => 20..=3_000,
        Kind::ZoneLoss => 500..=6_000,
        Kind::LongOutage => 5_000..=12_000,
        Kind::Partition | Kind::PartitionOneWay => 100..=5_000,
        Kind::Loss | Kind::Delay | Kind::SlowSync => 200..=4_000,
        Kind::Stall => 50..=2_500,
        Kind::ClockSkew | Kind::ClockJump => 500..=6_000,
        Kind::ExpiredCertificate => 5_000..=15_000,
        Kind::StalledSync => 2_000..=6_000,
        Kind::SlowDisk => 500..=4_000,
        Kind::DiskFull => 500..=5_000,
        Kind::ShortOfMemory => 2_000..=8_000,
        Kind::GatewayCut | Kind::GatewayClock => 3_000..=12_000,
        Kind::GatewayDeath => 100..=3_000,
        _ => return None,
    })
}

/// Chooses the duration of a stalled sync.
pub(super) fn stall(dice: &mut Dice) -> Duration {
    let stall = STALL.as_millis() as u64;
    dice.millis(stall..=3 * stall)
}

/// The plain kill that replaces a fault with nothing to damage.
pub(super) fn fallback_kill(node: NodeId, span: Duration) -> Sentence {
    Sentence { who: Some(Who::Node(node)), span: Some(span), ..Sentence::open(Meaning::Fault(Kind::Kill)) }
}
