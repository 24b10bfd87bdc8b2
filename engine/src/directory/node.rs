//! `RegisterNode`, `RegisterNamedNode`, `SetNodeState`, `RetireNode`, `SetPlacement`: the nodes, and the desired
//! placement of groups.

use super::{Directory, check_capacity, check_version};
use crate::group_state::Events;
use crate::protocol::validation::check_text;
use crate::{
    Event, NodeRecord, NodeState, Outcome, PlacementRecord, Refusal, RegisterNamedNode, RegisterNode, RetireNode,
    SetNodeState, SetPlacement, check_node_name,
};

/// The maximum number of nodes that vote in a group.
const VOTERS_MAX: usize = 9;

impl Directory {
    pub(super) fn register_node(&mut self, args: &RegisterNode, events: &mut Events) -> Result<Outcome, Refusal> {
        check_text("address", &args.address, 1, 300)?;
        if args.node.0 == 0 {
            return Err(Refusal::out_of_bounds("nodeId", "nodes are numbered from 1"));
        }
        let before = self.nodes.get(&args.node);
        let accepted = [args.incarnation, NodeRecord::UNKNOWN_INCARNATION];
        if before.is_some_and(|node| node.state == NodeState::Removed || !accepted.contains(&node.incarnation)) {
            return Err(Refusal::AlreadyExists);
        }
        check_version(args.expected_version, before.map_or(0, |node| node.version))?;
        let (state, version) = match before {
            Some(node) if node.address == args.address && node.incarnation == args.incarnation => {
                return Ok(Outcome::Stored { version: node.version });
            }
            Some(node) => (node.state, node.version + 1),
            None => (NodeState::Active, 1),
        };
        if before.is_none() {
            check_capacity("nodes", self.nodes.len(), self.state.bounds.nodes_max)?;
        }

        self.nodes.insert(
            args.node,
            NodeRecord {
                node: args.node,
                address: args.address.clone(),
                incarnation: args.incarnation,
                state,
                version,
            },
        );
        events.push_group(Event::NodeChanged { node: args.node, state });
        Ok(Outcome::Stored { version })
    }

    pub(super) fn register_named_node(
        &mut self,
        args: &RegisterNamedNode,
        events: &mut Events,
    ) -> Result<Outcome, Refusal> {
        check_node_name(&args.name).map_err(|reason| Refusal::out_of_bounds("name", reason))?;
        let RegisterNamedNode { node, incarnation, .. } = *args;
        let holders = self.node_names.iter().filter(|(other, name)| **other != node && **name == args.name);
        let holders: Vec<NodeRecord> = holders.filter_map(|(other, _)| self.nodes.get(other).cloned()).collect();
        let has_other_name = self.node_names.get(&node).is_some_and(|name| *name != args.name);
        if has_other_name || holders.iter().any(|holder| holder.incarnation == incarnation) {
            return Err(Refusal::AlreadyExists);
        }
        let request = RegisterNode { node, expected_version: None, address: args.address.clone(), incarnation };
        self.register_node(&request, events)?;

        let state = self.nodes[&node].state;
        if !self.node_names.contains_key(&node) {
            events.push_group(Event::NodeChanged { node, state });
        }
        self.node_names.insert(node, args.name.clone());
        // The former holder is not removed at once: its data may be a shard's only way back to a quorum.
        for holder in holders.iter().filter(|it| matches!(it.state, NodeState::Active | NodeState::Draining)) {
            let change = |node, state| SetNodeState { node, expected_version: None, state };
            self.set_node_state(&change(holder.node, NodeState::Leaving), events)?;
            if state == NodeState::Leaving {
                self.set_node_state(&change(node, NodeState::Active), events)?;
            }
        }
        Ok(Outcome::Stored { version: self.nodes[&node].version })
    }

    pub(super) fn set_node_state(&mut self, args: &SetNodeState, events: &mut Events) -> Result<Outcome, Refusal> {
        let is_placed = self.placements.values().any(|placement| placement.voters.contains(&args.node));
        let node = self.nodes.get_mut(args.node).ok_or(Refusal::NoSuchNode)?;
        if node.state == NodeState::Removed && args.state != NodeState::Removed {
            return Err(Refusal::AlreadyExists);
        }
        check_version(args.expected_version, node.version)?;
        if args.state == NodeState::Removed && is_placed {
            return Err(Refusal::InUse);
        }

        if node.state != args.state {
            node.state = args.state;
            node.version += 1;
            events.push_group(Event::NodeChanged { node: args.node, state: args.state });
        }
        Ok(Outcome::Stored { version: node.version })
    }

    pub(super) fn retire_node(&mut self, args: &RetireNode, events: &mut Events) -> Result<Outcome, Refusal> {
        if !matches!(args.state, NodeState::Draining | NodeState::Leaving) {
            return Err(Refusal::out_of_bounds("state", "draining or leaving"));
        }
        let node = self.nodes.get(&args.node).ok_or(Refusal::NoSuchNode)?;
        if node.state == NodeState::Removed {
            return Err(Refusal::AlreadyExists);
        }
        check_version(args.expected_version, node.version)?;
        if node.state == NodeState::Active {
            let others = self.nodes.values().filter(|other| other.node != args.node);
            let left = others.filter(|other| other.state == NodeState::Active).count() as u32;
            if left < args.active_min {
                return Err(Refusal::TooFewNodes { left });
            }
        }

        self.set_node_state(
            &SetNodeState { node: args.node, expected_version: args.expected_version, state: args.state },
            events,
        )
    }

    pub(super) fn set_placement(&mut self, args: &SetPlacement, events: &mut Events) -> Result<Outcome, Refusal> {
        let mut voters = args.voters.clone();
        voters.sort_unstable();
        voters.dedup();
        if voters.len() != args.voters.len() || !(1..=VOTERS_MAX).contains(&voters.len()) {
            return Err(Refusal::out_of_bounds("voters", format!("1 to {VOTERS_MAX} nodes, each once")));
        }
        if !voters.iter().all(|voter| self.nodes.contains_key(voter)) {
            return Err(Refusal::NoSuchNode);
        }
        if args.group.0 > self.last_group() {
            return Err(Refusal::NoSuchGroup);
        }
        if voters.iter().any(|voter| self.nodes[voter].state != NodeState::Active) {
            return Err(Refusal::out_of_bounds("voters", "every one must be active"));
        }
        let before = self.placements.get(&args.group);
        let version = before.map_or(0, |placement| placement.version);
        check_version(args.expected_version, version)?;
        if before.is_some_and(|placement| placement.voters == voters) {
            return Ok(Outcome::Stored { version });
        }

        let group = args.group;
        let version = version + 1;
        self.placements.insert(group, PlacementRecord { group, voters: voters.clone(), version });
        events.push_group(Event::PlacementChanged { group, voters });
        Ok(Outcome::Stored { version })
    }
}
