//! The simulated infrastructure into which faults are injected: a run's machines and the network between them.

mod balance;
mod effects;
mod exit_checks;
mod hosts;
#[cfg(test)]
mod tests;

pub use effects::{Effect, FAR_CLOCK};

use crate::dice::Dice;
use crate::gateway::Gateway;
use crate::host::{Machine, Standing};
use crate::kind::Kind;
use crate::names::{address, gateway_name, host_name};
use crate::operator::{OPERATOR, Operator};
use crate::options::{GROUPS_ADDED_MAX, Options};
use crate::pause::Pauser;
use crate::power::{Edge, End};
use crate::scan;
use crate::tally::Tally;
use crate::trace::{self, Trace};
use crate::web;
use crate::workload::Shop;
use futures::FutureExt;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::time::{Duration, SystemTime};
use vestibule_engine::{
    DirectoryQuery, GetGroupPlan, GetNodes, GetPlacements, GroupId, LEVEL_MAX, NodeRecord, NodeState, PlacementRecord,
    TypedQuery, codec,
};
use vestibule_raft::node::Node;
use vestibule_raft::node::inspect::GroupView;
use vestibule_raft::types::NodeId;

fn sum(counts: impl Iterator<Item = (Edge, u64)>) -> BTreeMap<Edge, u64> {
    let mut sum = BTreeMap::new();
    counts.for_each(|(edge, count)| *sum.entry(edge).or_default() += count);
    sum
}

/// All machines and links of a run.
pub struct Plant {
    sim: turmoil::Sim<'static>,
    trace: Trace,
    latency_max: Duration,
    /// The number of founding nodes. Their ids start at 1.
    founders: NodeId,
    /// Whether all other nodes join by themselves instead of waiting to be added.
    spares_join: bool,
    /// The maximum number of shard groups.
    pub(crate) groups_max: u32,
    /// The machines of nodes.
    pub machines: BTreeMap<NodeId, Rc<Machine>>,
    /// The gateways.
    pub gateways: Vec<Rc<Gateway>>,
    /// Gateways that have stopped on request, until [`Self::take_stopped_gateways`] returns them.
    stopped_gateways: Vec<usize>,
    gateway_stops: Vec<Duration>,
    /// State shared by HTTP clients and gateways.
    pub web: web::Web,
    /// HTTP client machines whose links to the gateways may fail. The first machine is exempt, because it measures how
    /// soon gateways recover from misbehaving clients.
    pub visitors: Vec<String>,
    /// Hosts added by a scenario or a custom simulation.
    added: Vec<String>,
    /// The added hosts that faults may kill.
    pub(crate) services: Vec<String>,
    /// The cluster's operator.
    pub operator: Rc<Operator>,
    /// Counts the faults that took effect.
    pub tally: Tally,
    /// The permanent skew of each clock, in milliseconds.
    base_skew: BTreeMap<NodeId, i64>,
    /// Machines on which nothing runs.
    down: BTreeSet<String>,
    /// The active fault effects.
    effects: BTreeMap<u64, Effect>,
    next_effect: u64,
    /// Stalled links, on which packets are held.
    held: BTreeSet<(String, String)>,
    /// The pausers of nodes and gateways, by host name.
    pausers: BTreeMap<String, Rc<Pauser>>,
    /// See [`Self::take_loss`].
    losses: Vec<String>,
}

impl Plant {
    /// Sets everything up; nothing runs yet.
    pub fn new(options: &Options, trace: &Trace, shop: &Shop, seed: u64) -> Self {
        let mut sim = turmoil::Builder::new()
            .epoch(SystemTime::UNIX_EPOCH + crate::clock::EPOCH)
            .simulation_duration(Duration::from_secs(86_400))
            .tick_duration(options.tick)
            .min_message_latency(options.latency.0)
            .max_message_latency(options.latency.1)
            .tcp_capacity(65_536)
            .rng_seed(seed)
            .enable_random_order()
            .build();
        let tally = Tally::default();
        let machines: BTreeMap<NodeId, Rc<Machine>> = (1..=options.nodes + options.spares)
            .map(|id| (id, Rc::new(Machine::new(id, options, trace, &tally))))
            .collect();
        let mut pausers = BTreeMap::new();
        let mut pauser_of = |host: String| pausers.entry(host).or_insert(Rc::new(Pauser::new(options.tick))).clone();
        for machine in machines.values() {
            let pauser = pauser_of(host_name(machine.id));
            let machine = machine.clone();
            sim.host(host_name(machine.id), move || {
                let machine = machine.clone();
                let pauser = pauser.clone();
                async move {
                    pauser.run(machine.run()).await;
                    Ok(())
                }
            });
        }
        let gateways: Vec<Rc<Gateway>> = (1..=options.gateways)
            .map(|number| Rc::new(Gateway::new(number, options.clone(), trace.clone(), shop.clone())))
            .collect();
        for gateway in &gateways {
            let pauser = pauser_of(gateway_name(gateway.number));
            let gateway = gateway.clone();
            sim.host(gateway_name(gateway.number), move || {
                let gateway = gateway.clone();
                let pauser = pauser.clone();
                async move {
                    pauser.run(gateway.run()).await;
                    Ok(())
                }
            });
        }
        for number in 1..=options.web.hosts {
            let host = Rc::new(web::host::Host::new(number, options.clone(), trace.clone(), shop.clone()));
            sim.host(web::host::host_name(number), move || {
                let host = host.clone();
                async move {
                    host.run().await;
                    Ok(())
                }
            });
        }
        let founders = (1..=options.nodes).map(address).collect();
        let dice = Dice::new(options.seed, OPERATOR);
        let operator = Rc::new(Operator::new(founders, options.balancing, trace.clone(), tally.clone(), dice));
        {
            let operator = operator.clone();
            sim.host(OPERATOR, move || {
                let operator = operator.clone();
                async move {
                    operator.run().await;
                    Ok(())
                }
            });
        }
        let mut plant = Self {
            sim,
            trace: trace.clone(),
            latency_max: options.latency.1,
            founders: options.nodes,
            spares_join: options.spares_join,
            groups_max: options.groups + GROUPS_ADDED_MAX,
            base_skew: machines.keys().copied().zip(options.base_skew_ms.iter().copied()).collect(),
            machines,
            gateways,
            stopped_gateways: Vec::new(),
            gateway_stops: Vec::new(),
            web: shop.web.clone(),
            visitors: (2..=options.web.hosts).map(web::host::host_name).collect(),
            added: Vec::new(),
            services: Vec::new(),
            operator,
            tally,
            down: BTreeSet::new(),
            effects: BTreeMap::new(),
            next_effect: 0,
            held: BTreeSet::new(),
            pausers,
            losses: Vec::new(),
        };
        for machine in plant.machines.clone().values() {
            machine.clock.set_skew(plant.skew(machine.id));
            if machine.standing.get() == Standing::Spare {
                plant.kill_host(&host_name(machine.id));
            }
        }
        trace::leave_host();
        plant
    }

    /// Takes one problem that no injected fault explains: lost or corrupt durable data, an unjustified exit, or an
    /// error that a node ignored.
    pub(crate) fn take_loss(&mut self) -> Option<String> {
        self.losses.pop()
    }

    /// Simulated time.
    pub fn elapsed(&self) -> Duration {
        self.sim.elapsed()
    }

    /// Advances the simulation by one tick, then takes down machines that lost power and nodes that exited. Returns the
    /// nodes to restart, or `Err` if the code under test panicked.
    pub fn step(&mut self) -> Result<Vec<NodeId>, String> {
        let stepped = self.sim.step();
        trace::leave_host();
        self.trace.set_now(self.sim.elapsed());
        stepped.map_err(|error| error.to_string())?;
        // Update membership first, because it determines whether a node may exit.
        for gone in self.operator.take_removed() {
            self.machines[&gone].standing.set(Standing::Retired);
        }
        let mut down = Vec::new();
        for machine in self.machines.values().cloned().collect::<Vec<_>>() {
            self.losses.extend(machine.take_losses());
            if let Some((edge, end)) = machine.power.take_burnt() {
                self.log(format!("{} ends at {edge}: {end:?}", host_name(machine.id)));
                match end {
                    End::Power => {
                        self.tally.happened(Kind::PowerCutInWrite);
                        self.cut_power(machine.id);
                    }
                    End::Process => {
                        self.tally.happened(Kind::KillInWrite);
                        machine.power.restore();
                        self.kill(machine.id);
                    }
                }
                down.push(machine.id);
            } else if let Some(ended) = machine.take_ended() {
                self.kill(machine.id);
                down.extend(self.check_exit(&machine, &ended));
            } else if let Some(what) = self.check_ignored_error(&machine) {
                self.losses.push(what);
            } else if self.is_recovery_stuck(&machine) {
                self.log(format!("the operator has {} accept its log as it is", host_name(machine.id)));
                self.kill(machine.id);
                let accepted = vestibule_raft::wal::accept(&machine.disk).now_or_never();
                self.losses.extend(
                    accepted.and_then(Result::err).map(|error| format!("an operator cannot accept the log: {error}")),
                );
                down.push(machine.id);
            } else if machine.is_rotten.get() && machine.node().is_some() {
                self.losses.push(format!("node {} runs on a log with a flipped bit", machine.id));
            }
            if machine.node().is_some() {
                // The node came up from the other slot, so the damaged one no longer matters.
                machine.has_rotten_manifest.set(false);
            }
        }
        for gateway in self.gateways.clone() {
            if gateway.take_stopped() {
                self.log(format!("{} has stopped", gateway_name(gateway.number)));
                self.tally.happened(Kind::GatewayStop);
                self.kill_gateway(gateway.number);
                self.stopped_gateways.push(gateway.number);
            }
        }
        Ok(down)
    }

    /// Replaces a permanently failed node with a spare. That takes the operator, unless nodes have names.
    fn replace(&mut self, node: NodeId) {
        let seeds = self.members().into_iter().map(address).collect();
        if self.spares().first().is_some_and(|spare| self.machines[spare].take_name_of(&self.machines[&node], seeds)) {
            self.start_spare();
            return;
        }
        if let Some(spare) = self.start_spare() {
            self.operator.add(spare);
        }
        self.operator.remove(node);
    }

    /// Starts a machine that was not in use, if there is one.
    pub(crate) fn start_spare(&mut self) -> Option<NodeId> {
        let spare = self.spares().first().copied()?;
        self.machines[&spare].standing.set(Standing::Member);
        if self.holding_back().is_empty() {
            // The groups are at the newest level, or are about to be raised to it.
            self.machines[&spare].installed.set(LEVEL_MAX);
        }
        self.boot(spare);
        Some(spare)
    }

    /// Machines that are not in use.
    pub fn spares(&self) -> Vec<NodeId> {
        self.standing(Standing::Spare)
    }

    /// Nodes that belong to the cluster, or are about to.
    pub fn members(&self) -> Vec<NodeId> {
        self.standing(Standing::Member)
    }

    fn standing(&self, standing: Standing) -> Vec<NodeId> {
        self.machines.values().filter(|machine| machine.standing.get() == standing).map(|machine| machine.id).collect()
    }

    /// Queries the most up-to-date replica of the directory. `None` if no replica is running.
    fn ask_directory<Q: TypedQuery<Wire = DirectoryQuery>>(&self, query: Q) -> Option<Q::Answer> {
        let nodes = self.members().into_iter().filter_map(|id| self.machines[&id].node());
        let states = nodes.filter_map(|node| node.state(GroupId::DIRECTORY));
        let state = states.max_by_key(|state| state.progress().next_index)?;
        let (answer, _) = state.query(&codec::encode(&query.into_wire())).expect("a running replica answers queries");
        let answer = codec::decode(&answer).expect("a replica's answer decodes");
        Some(Q::unpack(answer).expect("the answer belongs to the query"))
    }

    /// The nodes and placements in the directory, from its most advanced replica.
    pub fn directory(&self) -> (BTreeMap<NodeId, NodeRecord>, BTreeMap<GroupId, PlacementRecord>) {
        let nodes = self.ask_directory(GetNodes).into_iter().flatten().map(|node| (node.node.0, node)).collect();
        let placements = self.ask_directory(GetPlacements).into_iter().flatten().map(|it| (it.group, it)).collect();
        (nodes, placements)
    }

    /// The nodes that block raising the level: they run an older version, are listed in the directory and are not being
    /// removed.
    pub(crate) fn holding_back(&self) -> BTreeSet<NodeId> {
        let is_old = |machine: &Machine| machine.installed.get().max(machine.running.get()) < LEVEL_MAX;
        let old: Vec<NodeId> = self.members().into_iter().filter(|node| is_old(&self.machines[node])).collect();
        if old.is_empty() {
            return BTreeSet::new();
        }
        let known = self.directory().0;
        let stays = |node: &NodeId| known.get(node).is_some_and(|known| known.state != NodeState::Removed);
        old.into_iter().filter(|node| stays(node) && !self.operator.removes(*node)).collect()
    }

    /// The view of a group on each node that hosts it.
    pub fn views(&self, group: GroupId) -> BTreeMap<NodeId, GroupView> {
        let members = self.members().into_iter();
        members.filter_map(|id| Some((id, self.machines[&id].node()?.view(group)?))).collect()
    }

    /// All groups that a member hosts.
    pub fn groups(&self) -> BTreeSet<GroupId> {
        self.members().into_iter().filter_map(|id| self.machines[&id].node()).flat_map(|node| node.hosted()).collect()
    }

    /// The node that claims a group's leadership in the highest term, and that term.
    pub(crate) fn leader(&self, group: GroupId) -> Option<(NodeId, u64)> {
        let leaders = self.views(group).into_iter().filter(|(_, view)| view.is_leader);
        leaders.map(|(node, view)| (node, view.term)).max_by_key(|&(node, term)| (term, node))
    }

    /// Each group's highest term on any member.
    pub fn terms(&self) -> BTreeMap<GroupId, u64> {
        let term = |group: GroupId| self.views(group).values().map(|view| view.term).max();
        self.groups().into_iter().filter_map(|group| Some((group, term(group)?))).collect()
    }

    /// Whether a node can safely lose its data. Every current or desired voter set that includes the node must still
    /// have a quorum of other running nodes with the group's data.
    pub(crate) fn may_lose_storage(&self, node: NodeId) -> bool {
        let Some(running) = self.machines[&node].node() else { return false };
        let placements = self.directory().1;
        // A replica that waits for a peer's checkpoint does not know the group's voters.
        let waits = placements.iter().any(|(group, placement)| {
            placement.voters.iter().any(|voter| voter.0 == node) && running.view(*group).is_none()
        });
        !waits
            && running.hosted().into_iter().all(|group| {
                let views = self.views(group);
                let wanted = placements.get(&group).map(|placement| &placement.voters);
                let wanted = wanted.map(|voters| voters.iter().map(|voter| voter.0).collect::<BTreeSet<NodeId>>());
                let quorums = views.values().flat_map(|view| view.quorums.iter().cloned());
                quorums.chain(wanted).filter(|voters| voters.contains(&node)).all(|voters| {
                    let has_any = |voter: &&NodeId| {
                        !self.machines[*voter].has_lost_tail.get()
                            && views.get(voter).is_some_and(|view| !view.voters.is_empty())
                    };
                    let others = voters.iter().filter(|voter| **voter != node).filter(has_any).count();
                    others > voters.len() / 2
                })
            })
    }

    /// Whether a node serves every group that the directory places on it, and is at most three entries behind.
    pub fn has_caught_up(&self, node: NodeId) -> bool {
        let placements = self.directory().1;
        placements.into_iter().all(|(group, placement)| {
            let views = self.views(group);
            let is_wanted = placement.voters.iter().any(|voter| voter.0 == node);
            let farthest = views.values().filter_map(|view| view.committed).map(|committed| committed.index).max();
            let here = views.get(&node).and_then(|view| view.applied).map(|applied| applied.index);
            !is_wanted
                || views.values().any(|view| view.is_leader) && here.is_some_and(|here| Some(here + 3) >= farthest)
        })
    }

    /// The number of crashes and power cuts at each crash point.
    pub fn edges(&self) -> BTreeMap<Edge, u64> {
        sum(self.machines.values().flat_map(|machine| machine.power.ends()))
    }

    /// How many times nodes reached each crash point.
    pub fn passed(&self) -> BTreeMap<Edge, u64> {
        sum(self.machines.values().flat_map(|machine| machine.power.passed()))
    }

    /// The reason why the cluster has not converged after the faults, or `None` if it has.
    pub fn unsettled(&self) -> Option<String> {
        if self.operator.is_busy() {
            return Some("the operator still has orders to carry out".to_owned());
        }
        if self.operator.balance.is_rebalancing() {
            return Some("the operator's rebalance has not settled".to_owned());
        }
        let is_up = |node: &NodeId| self.is_up(&host_name(*node));
        let gone = [Standing::Retired, Standing::Lost].map(|standing| self.standing(standing)).concat();
        if let Some(node) = gone.iter().find(|node| is_up(node) && !self.waits_to_be_added(**node)) {
            return Some(format!("node {node} runs, but no longer belongs to the cluster"));
        }
        let is_in_motion =
            |node: &&NodeId| self.machines[*node].node().is_some_and(|node: Rc<Node>| node.is_in_motion());
        if let Some(node) = self.members().iter().find(is_in_motion) {
            return Some(format!("node {node} waits for a checkpoint, or is removing a replica"));
        }
        if let Some(node) = self.members().iter().find(|node| self.machines[*node].running.get() < LEVEL_MAX) {
            return Some(format!("node {node} runs an older version"));
        }
        if let Some(plan) = self.ask_directory(GetGroupPlan)
            && plan.count < plan.planned
        {
            return Some(format!("{} of {} groups are formed", plan.count, plan.planned));
        }
        let (nodes, placements) = self.directory();
        let active = nodes.iter().filter(|(_, node)| node.state == NodeState::Active);
        let zones: BTreeSet<&str> = active.filter_map(|(node, _)| self.machines[node].zone()).collect();
        for (group, placement) in placements {
            let wanted: BTreeSet<NodeId> = placement.voters.iter().map(|voter| voter.0).collect();
            let used: BTreeSet<&str> = wanted.iter().filter_map(|node| self.machines[node].zone()).collect();
            if used.len() < zones.len().min(wanted.len()) {
                return Some(format!("{group} is only in {used:?} of {zones:?}"));
            }
            let views = self.views(group);
            if !views.values().any(|view| view.is_leader && view.voters == wanted) {
                return Some(format!("{group} has no leader with the desired voters {wanted:?}"));
            }
            if let Some(node) = wanted.iter().find(|node| !views.contains_key(node)) {
                return Some(format!("{group} is not served by node {node}"));
            }
        }
        None
    }

    /// Whether a node is still waiting to be added: it has no directory data and no address of a remaining peer. Such a
    /// node cannot detect its own removal.
    fn waits_to_be_added(&self, node: NodeId) -> bool {
        let is_empty = |node: &Node| node.state(GroupId::DIRECTORY).is_none_or(|state| state.digest().0.is_none());
        !self.spares_join && node > self.founders && self.machines[&node].node().is_some_and(|node| is_empty(&node))
    }

    /// The size of the largest checkpoint store among the members, in bytes.
    pub fn checkpoint_bytes(&self) -> usize {
        self.members().iter().map(|node| self.machines[node].store.bytes()).max().unwrap_or(0)
    }

    fn log(&self, what: String) {
        self.trace.note("world", what);
    }

    /// All machines, by name.
    pub fn names(&self) -> Vec<String> {
        let gateways = self.gateways.iter().map(|gateway| gateway_name(gateway.number));
        let machines = self.machines.values().filter(|machine| machine.standing.get() != Standing::Spare);
        machines.map(|machine| host_name(machine.id)).chain(gateways).chain(self.added.iter().cloned()).collect()
    }

    /// Whether a machine is running.
    pub fn is_up(&self, name: &str) -> bool {
        !self.down.contains(name)
    }

    /// The nodes that run and belong to the cluster.
    pub(crate) fn nodes_up(&self) -> Vec<NodeId> {
        self.members().into_iter().filter(|node| self.is_up(&host_name(*node))).collect()
    }

    /// Kills a node's process. Its writes survive, except for unflushed checkpoints, and the kernel closes its
    /// connections.
    pub fn kill(&mut self, node: NodeId) {
        let name = host_name(node);
        if !self.is_up(&name) {
            return;
        }
        self.machines[&node].forget_node();
        self.kill_host(&name);
        self.machines[&node].store.settle();
    }

    /// Cuts a machine's power. Its peers are not notified, and a part of the unsynced data is lost.
    pub fn cut_power(&mut self, node: NodeId) {
        let machine = self.machines[&node].clone();
        // Cut the disks before the network, so that tasks still running during the crash change nothing.
        machine.power.cut();
        let name = host_name(node);
        let others: Vec<String> = self.all_host_names().into_iter().filter(|other| *other != name).collect();
        for other in &others {
            self.sim.partition(name.as_str(), other.as_str());
        }
        self.kill(node);
        machine.disk.settle();
        machine.power.restore();
        self.losses.extend(scan::verify_after_power_cut(&machine).err());
        for other in &others {
            self.sim.repair(name.as_str(), other.as_str());
            self.apply_link(&name, other);
        }
    }

    /// The names of all machines, spare ones and the operator's included.
    fn all_host_names(&self) -> Vec<String> {
        let gateways = self.gateways.iter().map(|gateway| gateway_name(gateway.number));
        let machines = self.machines.keys().map(|node| host_name(*node));
        machines.chain(gateways).chain(self.added.iter().cloned()).chain([OPERATOR.to_owned()]).collect()
    }

    /// Starts a node that is down.
    pub fn boot(&mut self, node: NodeId) {
        self.boot_host(&host_name(node));
    }

    /// Kills a gateway, with the buyers on its machine.
    pub(crate) fn kill_gateway(&mut self, number: usize) {
        self.kill_host(&gateway_name(number));
    }

    /// Starts a gateway's graceful shutdown, as a signal would.
    pub(crate) fn stop_gateway(&mut self, number: usize) {
        self.gateway_stops.push(self.elapsed());
        self.gateways[number - 1].ask_to_stop();
    }

    /// When gateways were asked to stop.
    pub(crate) fn gateway_stops(&self) -> &[Duration] {
        &self.gateway_stops
    }

    /// Gateways that have stopped on request since the last call.
    pub(crate) fn take_stopped_gateways(&mut self) -> Vec<usize> {
        std::mem::take(&mut self.stopped_gateways)
    }

    /// Ends all faults, and starts every machine that belongs to the cluster.
    pub(crate) fn heal_all(&mut self) {
        for id in self.effects.keys().copied().collect::<Vec<_>>() {
            self.end(id);
        }
        for machine in self.machines.values() {
            machine.power.disarm();
            machine.disk.clear_faults();
            machine.store.clear_faults();
        }
        let lost = self.standing(Standing::Lost);
        for node in self.members().into_iter().chain(lost) {
            self.boot(node);
        }
        for number in 1..=self.gateways.len() {
            self.boot_gateway(number);
        }
        self.services.clone().iter().for_each(|service| self.boot_host(service));
    }

    /// Starts a gateway again.
    pub(crate) fn boot_gateway(&mut self, number: usize) {
        self.boot_host(&gateway_name(number));
    }
}
