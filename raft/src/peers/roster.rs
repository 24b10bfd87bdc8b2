//! The known nodes: their names, addresses, data incarnations and membership state.
//!
//! A node that lost its data has lost its votes and acknowledged entries. If it rejoined under its old id, it could
//! help to overturn a committed decision. So every data directory gets a random incarnation when it is created. The
//! directory (group 0) stores each node's registered incarnation, and nodes reject calls from any other. Until a node
//! is registered, its peers pin the first incarnation that they see.

use crate::expulsion::Expulsion;
use crate::peers::metadata::EXPELLED_KEY;
use crate::types::NodeId;
use std::collections::BTreeMap;
use std::sync::{OnceLock, RwLock, RwLockReadGuard, RwLockWriteGuard};
use tokio::sync::watch;
use tonic::Status;
use tonic::metadata::MetadataValue;
use vestibule_engine::{NodeRecord, NodeState};

/// One node's entry in the roster.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct RosterEntry {
    /// Host and port.
    pub(crate) address: String,
    /// The only incarnation accepted from this node, once known.
    pub(crate) incarnation: Option<u128>,
    /// The node's state in the directory. `None` until the node is registered.
    pub(crate) state: Option<NodeState>,
    /// The only name accepted from this node, once known.
    pub(crate) name: Option<String>,
    /// The address in the directory, while the node is known to have left it.
    pub(crate) former_address: Option<String>,
}

/// The list of all known nodes, including this one.
pub(crate) struct Roster {
    own_id: NodeId,
    incarnation: u128,
    nodes: RwLock<BTreeMap<NodeId, RosterEntry>>,
    expelled: watch::Sender<Option<String>>,
    expulsion: OnceLock<Expulsion>,
    /// See `NodeOptions::restore_id`.
    pub(crate) restore_id: Option<u64>,
}

impl Roster {
    /// The roster of node `own`. It starts with the addresses that the node was given.
    pub(crate) fn new(own: NodeId, incarnation: u128, peers: &BTreeMap<NodeId, String>) -> Self {
        let known = |(node, address): (&NodeId, &String)| {
            (*node, RosterEntry { address: address.clone(), ..RosterEntry::default() })
        };
        let mut nodes: BTreeMap<NodeId, RosterEntry> = peers.iter().map(known).collect();
        nodes.entry(own).or_default().incarnation = Some(incarnation);
        Self {
            own_id: own,
            incarnation,
            nodes: RwLock::new(nodes),
            expelled: watch::Sender::new(None),
            expulsion: OnceLock::new(),
            restore_id: None,
        }
    }

    pub(crate) fn with_restore_id(self, restore_id: Option<u64>) -> Self {
        Self { restore_id, ..self }
    }

    fn read(&self) -> RwLockReadGuard<'_, BTreeMap<NodeId, RosterEntry>> {
        self.nodes.read().expect("no holder of this lock panics")
    }

    fn write(&self) -> RwLockWriteGuard<'_, BTreeMap<NodeId, RosterEntry>> {
        self.nodes.write().expect("no holder of this lock panics")
    }

    /// This node's id.
    pub(crate) fn own_id(&self) -> NodeId {
        self.own_id
    }

    /// The incarnation of this node's data.
    pub(crate) fn incarnation(&self) -> u128 {
        self.incarnation
    }

    /// Updates the roster from the directory.
    pub(crate) fn update(&self, records: &[NodeRecord]) {
        let mut nodes = self.write();
        for record in records {
            let known = nodes.entry(record.node.0).or_default();
            // A restored node has yet to register, like the founder of a new cluster.
            if record.incarnation == NodeRecord::UNKNOWN_INCARNATION && record.state != NodeState::Removed {
                if known.address.is_empty() {
                    known.address.clone_from(&record.address);
                }
                continue;
            }
            let former_address = known.former_address.take().filter(|former| *former == record.address);
            *known = RosterEntry {
                address: if former_address.is_some() { &known.address } else { &record.address }.clone(),
                former_address,
                incarnation: Some(record.incarnation),
                state: Some(record.state),
                name: known.name.take(),
            };
        }
        let own = nodes.get(&self.own_id).cloned().unwrap_or_default();
        drop(nodes);
        if own.state == Some(NodeState::Removed) {
            self.expel_self(Expulsion::Removed, format!("node {} was removed from the cluster", self.own_id));
        } else if own.incarnation != Some(self.incarnation) {
            self.expel_self(Expulsion::WrongData, incarnation_mismatch(self.own_id));
        }
    }

    /// Records names from the directory or the configuration.
    pub(crate) fn set_names(&self, names: impl IntoIterator<Item = (NodeId, String)>) {
        let mut nodes = self.write();
        for (node, name) in names {
            nodes.entry(node).or_default().name = Some(name);
        }
    }

    /// A node's name.
    pub(crate) fn name(&self, node: NodeId) -> Option<String> {
        self.read().get(&node)?.name.clone()
    }

    /// Whether the holder of a name's certificate may call as `node`. Until the directory has the node's name, the first
    /// name seen is pinned. A node without a name pins none for a registered peer, which has the certificate of its id.
    pub(crate) fn accepts_name(&self, node: NodeId, name: &str) -> bool {
        let mut nodes = self.write();
        let is_named = nodes.get(&self.own_id).is_some_and(|own| own.name.is_some());
        let known = nodes.entry(node).or_default();
        if known.name.is_none() && (is_named || known.state.is_none()) {
            known.name = Some(name.to_owned());
        }
        known.name.as_deref() == Some(name)
    }

    /// All nodes except removed ones.
    pub(crate) fn members(&self) -> BTreeMap<NodeId, RosterEntry> {
        let nodes = self.read();
        let present = nodes.iter().filter(|(_, known)| known.state != Some(NodeState::Removed));
        present.map(|(node, known)| (*node, known.clone())).collect()
    }

    /// All nodes, including removed ones.
    pub(crate) fn all(&self) -> BTreeMap<NodeId, RosterEntry> {
        self.read().clone()
    }

    /// A node's address.
    pub(crate) fn address(&self, node: NodeId) -> Option<String> {
        self.read().get(&node).map(|known| known.address.clone()).filter(|address| !address.is_empty())
    }

    /// The incarnation of a node in the directory.
    pub(crate) fn registered_incarnation(&self, node: NodeId) -> Option<u128> {
        self.read().get(&node).filter(|known| known.state.is_some())?.incarnation
    }

    /// Refuses a caller that was removed, or whose data has another incarnation.
    pub(crate) fn check_caller(&self, node: NodeId, incarnation: u128) -> Result<(), Status> {
        let mut nodes = self.write();
        let known = nodes.entry(node).or_default();
        if known.state == Some(NodeState::Removed) {
            return Err(permanent_rejection(Expulsion::Removed, format!("node {node} was removed from the cluster")));
        }
        if *known.incarnation.get_or_insert(incarnation) == incarnation {
            return Ok(());
        }
        match known.state {
            Some(_) => Err(permanent_rejection(Expulsion::WrongData, incarnation_mismatch(node))),
            None => Err(Status::unavailable(format!(
                "node {node} is not registered yet, and was first seen with a different data directory"
            ))),
        }
    }

    /// Records the address that a node reports, unless one is known already.
    pub(crate) fn record_address(&self, node: NodeId, address: &str) {
        if self.read().get(&node).is_some_and(|known| !known.address.is_empty()) {
            return;
        }
        let mut nodes = self.write();
        let known = nodes.entry(node).or_default();
        if known.address.is_empty() {
            address.clone_into(&mut known.address);
        }
    }

    /// Uses a peer's new address until the directory has another one for it. Returns whether the address is new.
    ///
    /// A founder's incarnation is unknown if this node stopped before it learnt that the registration was committed.
    pub(crate) fn record_move(&self, node: NodeId, incarnation: u128, address: &str) -> bool {
        let mut nodes = self.write();
        let known = nodes
            .get_mut(&node)
            .filter(|it| it.incarnation.is_none_or(|known| known == incarnation) && it.address != address);
        let Some(known) = known.filter(|_| node != self.own_id) else { return false };
        known.former_address.get_or_insert(std::mem::replace(&mut known.address, address.to_owned()));
        true
    }

    /// Refuses a call that was meant for an earlier incarnation of this node's data. That data is lost, so this node
    /// must leave the cluster.
    pub(crate) fn check_target_incarnation(&self, incarnation: u128) -> Result<(), Status> {
        if incarnation == self.incarnation {
            return Ok(());
        }
        let reason = incarnation_mismatch(self.own_id);
        self.expel_self(Expulsion::WrongData, reason.clone());
        Err(Status::unavailable(reason))
    }

    /// Records that this node must leave the cluster. The first reason is kept.
    pub(crate) fn expel_self(&self, kind: Expulsion, reason: String) {
        self.expulsion.get_or_init(|| kind);
        self.expelled.send_if_modified(|known| {
            let is_first = known.is_none();
            known.get_or_insert(reason);
            is_first
        });
    }

    /// Why this node must leave the cluster, if it must.
    pub(crate) fn expulsion(&self) -> Option<Expulsion> {
        self.expulsion.get().copied()
    }

    /// Waits until this node must leave the cluster. Returns the reason.
    pub(crate) async fn expelled(&self) -> String {
        let mut shut_out = self.expelled.subscribe();
        // The sender lives in `self`.
        let reason = shut_out.wait_for(Option::is_some).await.ok().and_then(|reason| reason.clone());
        reason.unwrap_or_default()
    }
}

/// A refusal after which the caller must leave the cluster.
pub(crate) fn permanent_rejection(kind: Expulsion, reason: String) -> Status {
    let mut status = Status::failed_precondition(reason);
    status.metadata_mut().insert(EXPELLED_KEY, MetadataValue::from_static(kind.as_str()));
    status
}

fn incarnation_mismatch(node: NodeId) -> String {
    format!(
        "node {node} is registered with other data than it has now; a node that lost its data has to come back under a \
         new id"
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use vestibule_engine::NodeNumber;

    fn record(node: u64, incarnation: u128, state: NodeState) -> NodeRecord {
        NodeRecord { node: NodeNumber(node), address: format!("host-{node}:1"), incarnation, state, version: 1 }
    }

    #[test]
    fn moved_founder_is_found_before_its_registration_is_applied() {
        let roster = Roster::new(1, 10, &BTreeMap::from([(2, "host-2:1".to_owned())]));
        assert!(roster.record_move(2, 20, "moved:1"));
        roster.update(&[record(2, 20, NodeState::Active)]);
        assert!(!roster.record_move(2, 21, "other:1"), "other data cannot take a registered node's place");
        assert_eq!(roster.address(2).as_deref(), Some("moved:1"));
    }

    #[test]
    fn first_incarnation_is_pinned_until_registration() {
        let roster = Roster::new(1, 10, &BTreeMap::from([(1, "a:1".to_owned()), (2, "b:1".to_owned())]));
        assert_eq!(roster.registered_incarnation(2), None);
        assert!(roster.check_caller(2, 20).is_ok(), "the first incarnation is trusted");
        assert!(roster.check_caller(2, 21).is_err(), "a second incarnation is refused");
        assert!(roster.check_caller(2, 20).is_ok());
        roster.update(&[record(2, 22, NodeState::Active)]);
        assert!(roster.check_caller(2, 20).is_err(), "the directory overrides the first incarnation");
        assert!(roster.check_caller(2, 22).is_ok());
        assert_eq!(roster.registered_incarnation(2), Some(22));
        assert_eq!(roster.address(2).as_deref(), Some("host-2:1"));
    }

    #[test]
    fn name_is_pinned_to_its_id() {
        let roster = Roster::new(1, 10, &BTreeMap::new());
        roster.update(&[NodeRecord {
            node: vestibule_engine::NodeNumber(2),
            address: "b:1".to_owned(),
            incarnation: 20,
            state: NodeState::Active,
            version: 1,
        }]);
        assert!(!roster.accepts_name(2, "b"), "node 2 is registered without a name");
        assert!(roster.accepts_name(3, "c") && !roster.accepts_name(3, "d"));
        roster.set_names([(3, "d".to_owned())]);
        assert!(roster.accepts_name(3, "d") && !roster.accepts_name(3, "c"));
    }

    #[test]
    fn reported_address_is_used_until_registration() {
        let roster = Roster::new(1, 10, &BTreeMap::from([(2, "b:1".to_owned())]));
        roster.record_address(2, "c:1");
        roster.record_address(3, "d:1");
        roster.record_address(3, "e:1");
        assert_eq!(roster.address(2).as_deref(), Some("b:1"));
        assert_eq!(roster.address(3).as_deref(), Some("d:1"));
        roster.update(&[record(3, 30, NodeState::Active)]);
        assert_eq!(roster.address(3).as_deref(), Some("host-3:1"));
    }

    #[test]
    fn removed_node_is_rejected_and_wiped_node_stops() {
        let roster = Roster::new(1, 10, &BTreeMap::new());
        roster.update(&[record(1, 10, NodeState::Active), record(3, 30, NodeState::Removed)]);
        assert!(roster.check_caller(3, 30).is_err());
        assert!(!roster.members().contains_key(&3));
        assert_eq!(*roster.expelled.borrow(), None);
        assert!(roster.check_target_incarnation(10).is_ok());
        assert!(roster.check_target_incarnation(11).is_err());
        assert!(roster.expelled.borrow().as_deref().is_some_and(|reason| reason.contains("new id")));
    }
}
