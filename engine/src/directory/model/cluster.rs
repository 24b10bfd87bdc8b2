//! Groups, nodes, placements and token keys.

use super::{Model, bounds, check_capacity, check_len, check_version};
use crate::*;

fn check_key(key: &TokenKey) -> Result<(), Refusal> {
    check_len("kid", &key.kid, 1, 64)?;
    if key.der.is_empty() || key.der.len() > 8_192 {
        return Err(bounds("der", "not between 1 and 8192 bytes"));
    }
    Ok(())
}

impl Model {
    /// Executes the command if this module handles it.
    pub(super) fn execute_cluster(&mut self, command: &DirectoryCommand) -> Result<Option<Outcome>, Refusal> {
        let result = match command {
            DirectoryCommand::SetGroups(args) => self.set_groups(args),
            DirectoryCommand::PutTokenKeys(args) => self.put_token_keys(args),
            DirectoryCommand::RegisterNode(args) => self.register_node(args),
            DirectoryCommand::RegisterNamedNode(args) => self.register_named_node(args),
            DirectoryCommand::SetNodeState(args) => self.set_node_state(args),
            DirectoryCommand::SetPlacement(args) => self.set_placement(args),
            DirectoryCommand::RotateTokenKey(args) => self.rotate_token_key(args),
            DirectoryCommand::RetireNode(args) => self.retire_node(args),
            DirectoryCommand::PutPassKeys(args) => self.put_pass_keys(args),
            _ => return Ok(None),
        };
        result.map(Some)
    }

    pub(super) fn set_groups(&mut self, args: &SetGroups) -> Result<Outcome, Refusal> {
        if args.count == 0 || args.count > 1_024 {
            return Err(bounds("count", format!("{} is not between 1 and 1024", args.count)));
        }
        if args.count < self.groups {
            return Err(bounds("count", format!("there are {} groups already", self.groups)));
        }
        check_version(args.expected_version, self.groups.into())?;
        if args.count != self.groups {
            self.groups = args.count;
            self.emit(Event::GroupsChanged { count: args.count });
        }
        Ok(Outcome::Done)
    }

    fn keys_outcome(&self) -> Outcome {
        Outcome::TokenKeys { version: self.keys_version, keys: self.keys.clone() }
    }

    fn replace_keys(&mut self, keys: Vec<TokenKey>) {
        if keys != self.keys {
            self.keys = keys;
            self.keys_version += 1;
            self.emit(Event::TokenKeysInstalled);
        }
    }

    pub(super) fn put_token_keys(&mut self, args: &PutTokenKeys) -> Result<Outcome, Refusal> {
        if self.keys_version > 0 {
            return Ok(self.keys_outcome());
        }
        if args.keys.is_empty() || args.keys.len() > 16 {
            return Err(bounds("keys", format!("{} is not between 1 and 16", args.keys.len())));
        }
        let mut keys: Vec<TokenKey> = Vec::new();
        for key in &args.keys {
            check_key(key)?;
            if keys.iter().any(|other| other.kid == key.kid) {
                return Err(bounds("kid", "two keys of one name"));
            }
            keys.push(key.clone());
        }
        self.replace_keys(keys);
        Ok(self.keys_outcome())
    }

    pub(super) fn put_pass_keys(&mut self, args: &PutPassKeys) -> Result<Outcome, Refusal> {
        if args.keys.is_empty() || args.keys.len() > 16 {
            return Err(bounds("keys", format!("{} is not between 1 and 16", args.keys.len())));
        }
        let is_twice = |key: &PassKey| args.keys.iter().filter(|other| other.number == key.number).count() > 1;
        if args.keys.iter().any(|key| key.number == 0 || is_twice(key)) {
            return Err(bounds("number", "keys are numbered from 1, each number once"));
        }
        for key in &args.keys {
            if self.pass_keys.iter().all(|other| other.number != key.number) {
                self.pass_keys.push(key.clone());
            }
        }
        self.pass_keys.sort_by_key(|key| key.number);
        Ok(Outcome::PassKeys { keys: self.pass_keys.clone() })
    }

    pub(super) fn rotate_token_key(&mut self, args: &RotateTokenKey) -> Result<Outcome, Refusal> {
        // Adding a key that is identical to an existing one is a no-op.
        let new = args.add.as_ref().filter(|key| !self.keys.contains(key));
        let mut keys = self.keys.clone();
        if let Some(key) = new {
            check_key(key)?;
            if keys.iter().any(|other| other.kid == key.kid) {
                return Err(Refusal::AlreadyExists);
            }
            keys.push(key.clone());
        }
        check_version(args.expected_version, self.keys_version)?;
        let (kept, retired): (Vec<TokenKey>, Vec<TokenKey>) =
            keys.into_iter().partition(|key| Some(&key.kid) != args.retire.as_ref());
        if retired.iter().any(|retired| kept.iter().all(|key| key.algorithm != retired.algorithm)) {
            return Err(Refusal::InUse);
        }
        check_capacity("token keys", kept.len(), 17)?;
        self.replace_keys(kept);
        Ok(self.keys_outcome())
    }

    pub(super) fn register_node(&mut self, args: &RegisterNode) -> Result<Outcome, Refusal> {
        check_len("address", &args.address, 1, 300)?;
        if args.node == NodeNumber(0) {
            return Err(bounds("nodeId", "nodes are numbered from 1"));
        }
        let Some(mut node) = self.nodes.get(&args.node).cloned() else {
            check_version(args.expected_version, 0)?;
            check_capacity("nodes", self.nodes.len(), self.bounds.nodes_max)?;
            let node = args.node;
            let address = args.address.clone();
            let state = NodeState::Active;
            let incarnation = args.incarnation;
            self.nodes.insert(node, NodeRecord { node, address, incarnation, state, version: 1 });
            self.emit(Event::NodeChanged { node, state });
            return Ok(Outcome::Stored { version: 1 });
        };
        if node.state == NodeState::Removed || node.incarnation != args.incarnation {
            return Err(Refusal::AlreadyExists);
        }
        check_version(args.expected_version, node.version)?;
        if node.address != args.address {
            node.address = args.address.clone();
            node.version += 1;
            self.emit(Event::NodeChanged { node: args.node, state: node.state });
        }
        let version = node.version;
        self.nodes.insert(args.node, node);
        Ok(Outcome::Stored { version })
    }

    fn register_named_node(&mut self, args: &RegisterNamedNode) -> Result<Outcome, Refusal> {
        let RegisterNamedNode { node, name, address, incarnation } = args.clone();
        check_node_name(&name).map_err(|reason| bounds("name", reason))?;
        let conflicts = |(other, its_name): (&NodeNumber, &String)| match *other == node {
            true => *its_name != name,
            false => *its_name == name && self.nodes[other].incarnation == incarnation,
        };
        if self.node_names.iter().any(conflicts) {
            return Err(Refusal::AlreadyExists);
        }
        self.register_node(&RegisterNode { node, expected_version: None, address, incarnation })?;
        if self.node_names.insert(node, name.clone()).is_none() {
            self.emit(Event::NodeChanged { node, state: self.nodes[&node].state });
        }
        for (other, its_name) in self.node_names.clone() {
            let is_staying = [NodeState::Active, NodeState::Draining].contains(&self.nodes[&other].state);
            if other != node && its_name == name && is_staying {
                self.set_node_state(&SetNodeState { node: other, expected_version: None, state: NodeState::Leaving })?;
                if self.nodes[&node].state == NodeState::Leaving {
                    self.set_node_state(&SetNodeState { node, expected_version: None, state: NodeState::Active })?;
                }
            }
        }
        Ok(Outcome::Stored { version: self.nodes[&node].version })
    }

    pub(super) fn set_node_state(&mut self, args: &SetNodeState) -> Result<Outcome, Refusal> {
        let mut node = self.nodes.get(&args.node).ok_or(Refusal::NoSuchNode)?.clone();
        if node.state == NodeState::Removed && args.state != NodeState::Removed {
            return Err(Refusal::AlreadyExists);
        }
        check_version(args.expected_version, node.version)?;
        let votes = self.placements.values().any(|placement| placement.voters.contains(&args.node));
        if args.state == NodeState::Removed && votes {
            return Err(Refusal::InUse);
        }
        if node.state != args.state {
            node.state = args.state;
            node.version += 1;
            self.emit(Event::NodeChanged { node: args.node, state: args.state });
        }
        let version = node.version;
        self.nodes.insert(args.node, node);
        Ok(Outcome::Stored { version })
    }

    pub(super) fn retire_node(&mut self, args: &RetireNode) -> Result<Outcome, Refusal> {
        if args.state == NodeState::Active || args.state == NodeState::Removed {
            return Err(bounds("state", "draining or leaving"));
        }
        let mut node = self.nodes.get(&args.node).ok_or(Refusal::NoSuchNode)?.clone();
        if node.state == NodeState::Removed {
            return Err(Refusal::AlreadyExists);
        }
        check_version(args.expected_version, node.version)?;
        let active: Vec<_> = self.nodes.values().filter(|node| node.state == NodeState::Active).collect();
        if node.state == NodeState::Active && active.len() - 1 < args.active_min as usize {
            return Err(Refusal::TooFewNodes { left: active.len() as u32 - 1 });
        }
        if node.state != args.state {
            node.state = args.state;
            node.version += 1;
            self.emit(Event::NodeChanged { node: args.node, state: args.state });
        }
        let version = node.version;
        self.nodes.insert(args.node, node);
        Ok(Outcome::Stored { version })
    }

    pub(super) fn set_placement(&mut self, args: &SetPlacement) -> Result<Outcome, Refusal> {
        let is_twice = |voter| args.voters.iter().filter(|other| *other == voter).count() > 1;
        if args.voters.is_empty() || args.voters.len() > 9 || args.voters.iter().any(is_twice) {
            return Err(bounds("voters", "1 to 9 nodes, each once"));
        }
        if args.voters.iter().any(|voter| !self.nodes.contains_key(voter)) {
            return Err(Refusal::NoSuchNode);
        }
        if args.group.0 > self.all_groups() {
            return Err(Refusal::NoSuchGroup);
        }
        if args.voters.iter().any(|voter| self.nodes[voter].state != NodeState::Active) {
            return Err(bounds("voters", "every one must be active"));
        }
        let before = self.placements.get(&args.group).cloned();
        let version = before.as_ref().map_or(0, |placement| placement.version);
        check_version(args.expected_version, version)?;
        let group = args.group;
        let mut voters = args.voters.clone();
        voters.sort();
        if before.is_some_and(|placement| placement.voters == voters) {
            return Ok(Outcome::Stored { version });
        }
        let version = version + 1;
        self.placements.insert(group, PlacementRecord { group, voters: voters.clone(), version });
        self.emit(Event::PlacementChanged { group, voters });
        Ok(Outcome::Stored { version })
    }
}
