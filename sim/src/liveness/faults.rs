//! Injects a lasting fault, and says what the cluster must achieve in spite of it.

use super::buyers::Stage;
use super::cluster::{GATEWAYS, GROUPS, node_name};
use super::{Failure, Run};
use crate::dice::Dice;
use crate::options::lasting::LastingFault;
use crate::plant::Effect;
use std::time::Duration;
use vestibule_engine::GroupId;
use vestibule_raft::types::NodeId;

pub(super) const DAY_MS: u64 = 86_400_000;
/// These lie on both sides of the timeouts of heartbeats, leases, queries, probes and commands.
const DELAYS_MS: &[u64] = &[150, 250, 400, 700, 1_200, 3_000];

pub(super) struct Expectation {
    /// The longest time without a sale.
    pub(super) recovery_max: Duration,
    /// A node that must lead no group from then on.
    pub(super) deposed: Option<NodeId>,
    /// Whether every leader must stay.
    pub(super) keeps_leaders: bool,
}

impl Run<'_> {
    pub(super) fn inject(&mut self, fault: LastingFault) -> Result<Expectation, Failure> {
        let dice = &mut self.cluster.dice();
        let group = GroupId(dice.within(0..=GROUPS.into()) as u32);
        let victim = self.cluster.leader(group).ok_or_else(|| Failure::Violation(format!("{group} has no leader")))?;
        let nodes: Vec<NodeId> = self.cluster.machines.keys().copied().collect();
        let hosts: Vec<String> = nodes.iter().map(|node| node_name(*node)).chain(GATEWAYS.map(str::to_owned)).collect();
        let name = node_name(victim);
        let delay_ms = *dice.pick(DELAYS_MS);
        let others = hosts.iter().filter(|other| **other != name);
        self.note(format!("{} of {name}, which leads {group}", fault.name()));

        let mut expected =
            Expectation { recovery_max: Duration::from_secs(5), deposed: Some(victim), keeps_leaders: false };
        match fault {
            LastingFault::SlowLink if delay_ms >= 400 && dice.percent(50) => {
                // The other voters are slow too, but they can serve.
                nodes.iter().for_each(|node| self.slow_disk(*node, 150));
                self.wait(Duration::from_secs(2))?;
                others.for_each(|other| self.slow_link(&name, other, delay_ms));
                expected.recovery_max = Duration::from_secs(20);
            }
            LastingFault::SlowLink => others.for_each(|other| self.slow_link(&name, other, delay_ms)),
            LastingFault::SlowDisk => self.slow_disk(victim, delay_ms),
            LastingFault::HungDisk if dice.percent(50) => self.slow_disk(victim, DAY_MS),
            LastingFault::HungDisk => self.cluster.machines[&victim].disk.set_delay(Duration::from_millis(DAY_MS)),
            LastingFault::NoInbound => others.for_each(|other| self.block(other, &name)),
            LastingFault::NoOutbound => others.for_each(|other| self.block(&name, other)),
            LastingFault::OneWay => others.for_each(|other| self.cut(other, &name)),
            LastingFault::Mixed => {
                others.for_each(|other| self.break_link(&name, other, dice));
                self.slow_disk(victim, *dice.pick(&[0, 0, 0, delay_ms, DAY_MS]));
                self.kill_bystander(victim);
                expected.deposed = None;
            }
            LastingFault::StaleAddress => {
                nodes.iter().for_each(|node| self.kill(*node));
                self.wait(Duration::from_millis(100))?;
                others.for_each(|other| self.block(other, &name));
                hosts.iter().for_each(|host| self.plant.boot_host(host));
            }
            LastingFault::WrongClock => self.start_with_wrong_clocks(victim, &nodes, dice)?,
            LastingFault::GatewayLink => {
                match dice.percent(30) {
                    true => self.block(GATEWAYS[0], &name),
                    false => self.slow_link(GATEWAYS[0], &name, delay_ms),
                }
                expected.deposed = None;
                expected.keeps_leaders = true;
            }
            LastingFault::SlowGateway => {
                nodes.iter().for_each(|node| self.slow_link(GATEWAYS[1], &node_name(*node), 200));
                self.buyers.stage.set(Stage::RacingPayments);
                self.wait_until_idle()?;
                expected.deposed = None;
                expected.keeps_leaders = true;
            }
            LastingFault::SlowDisks | LastingFault::TunedDisks | LastingFault::TunedLinks => {
                self.slow_everything(fault, victim, &nodes, &hosts)?;
                expected.deposed = None;
                expected.recovery_max = Duration::from_secs(if fault == LastingFault::TunedDisks { 30 } else { 20 });
            }
        }
        Ok(expected)
    }

    fn slow_everything(
        &mut self,
        fault: LastingFault,
        victim: NodeId,
        nodes: &[NodeId],
        hosts: &[String],
    ) -> Result<(), Failure> {
        for (index, node) in nodes.iter().enumerate() {
            match fault {
                LastingFault::SlowDisks => self.slow_disk(*node, 300),
                LastingFault::TunedDisks => self.slow_disk(*node, 1_000),
                _ => hosts[index + 1..].iter().for_each(|other| self.slow_link(&hosts[index], other, 200)),
            }
        }
        let terms = self.cluster.terms();
        self.wait(Duration::from_secs(4))?;
        super::require(self.cluster.terms() == terms, || {
            "a leader was deposed, although no voter is better".to_owned()
        })?;
        self.kill(victim);
        if fault == LastingFault::SlowDisks {
            self.plant.boot_host(&node_name(victim));
        }
        Ok(())
    }

    fn start_with_wrong_clocks(&mut self, victim: NodeId, nodes: &[NodeId], dice: &mut Dice) -> Result<(), Failure> {
        nodes.iter().for_each(|node| self.kill(*node));
        let skew_ms = DAY_MS.cast_signed() * dice.pick(&[1, 1, 1, -1]);
        self.cluster.machines[&victim].clock.set_skew(skew_ms);
        self.plant.boot_host(&node_name(victim));
        self.wait(dice.millis(11_000..=14_000))?;
        nodes.iter().for_each(|node| self.plant.boot_host(&node_name(*node)));
        self.cluster.gateway_clocks[1].set_skew(DAY_MS.cast_signed());
        self.plant.bounce_host(GATEWAYS[1]);
        self.buyers.has_gateway_restarted.set(true);
        Ok(())
    }

    /// Kills a node that is a voter of none of the victim's groups, if there is one.
    fn kill_bystander(&mut self, victim: NodeId) {
        let groups: Vec<_> = (0..=GROUPS).map(|group| self.cluster.voters(GroupId(group))).collect();
        let is_needed = |node: &NodeId| groups.iter().any(|voters| voters.contains(node) && voters.contains(&victim));
        if let Some(node) = self.cluster.machines.keys().copied().find(|node| !is_needed(node)) {
            self.kill(node);
        }
    }

    fn break_link(&mut self, one: &str, other: &str, dice: &mut Dice) {
        match dice.within(0..=6) {
            0 => self.block(one, other),
            1 => self.block(other, one),
            2 => self.cut(one, other),
            3 => self.cut(other, one),
            4 | 5 => self.slow_link(one, other, *dice.pick(DELAYS_MS)),
            _ => {}
        }
    }

    fn slow_link(&mut self, one: &str, other: &str, round_trip_ms: u64) {
        self.note(format!("a round trip between {one} and {other} takes {round_trip_ms} ms"));
        self.plant.set_round_trip(one, other, Duration::from_millis(round_trip_ms));
    }

    fn block(&mut self, client: &str, server: &str) {
        self.note(format!("{client} cannot connect to {server}"));
        self.plant.block_connections(client, server);
    }

    pub(super) fn cut(&mut self, from: &str, to: &str) {
        self.note(format!("no packet gets from {from} to {to}"));
        self.plant.begin(Effect::Cut { from: from.to_owned(), to: to.to_owned() });
    }

    pub(super) fn slow_disk(&self, node: NodeId, sync_ms: u64) {
        self.note(format!("a sync of {} takes {sync_ms} ms", node_name(node)));
        self.cluster.machines[&node].disk.set_sync_delay(Duration::from_millis(sync_ms));
        self.cluster.machines[&node].store.set_flush_delay(Duration::from_millis(sync_ms));
    }

    pub(super) fn kill(&mut self, node: NodeId) {
        self.cluster.machines[&node].node.take();
        self.plant.kill_host(&node_name(node));
        self.cluster.machines[&node].store.settle();
    }

    fn note(&self, what: String) {
        self.cluster.trace.note("world", format!("LASTING FAULT: {what}"));
    }
}
