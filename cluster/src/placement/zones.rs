//! The nodes' failure domains.

use crate::ids::NodeId;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_proto::v1::StatusResponse;

/// The nodes' failure domains. Each group is spread over as many zones as possible. A node that has no zone or is
/// unreachable counts as a separate zone.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Zones(pub(super) BTreeMap<NodeId, String>);

impl Zones {
    /// The zones that nodes report.
    pub fn of<'a>(reports: impl IntoIterator<Item = &'a StatusResponse>) -> Self {
        let named = reports.into_iter().filter(|report| !report.zone.is_empty());
        Self(named.map(|report| (report.node, report.zone.clone())).collect())
    }

    /// Whether no node has a zone.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// A node's zone, if it has one.
    pub fn name(&self, node: NodeId) -> Option<&str> {
        self.0.get(&node).map(String::as_str)
    }

    /// How many other `nodes` share this node's zone.
    pub(super) fn count_in_same_zone<'a>(&self, node: NodeId, nodes: impl IntoIterator<Item = &'a NodeId>) -> usize {
        let Some(zone) = self.name(node) else { return 0 };
        nodes.into_iter().filter(|other| **other != node && self.name(**other) == Some(zone)).count()
    }

    /// The number of zones that these nodes span.
    pub fn count(&self, nodes: &BTreeSet<NodeId>) -> usize {
        nodes.iter().map(|node| self.name(*node).ok_or(*node)).collect::<BTreeSet<_>>().len()
    }

    /// Whether `voters` span at least as many zones once `to` has replaced `from`.
    pub(super) fn allows_move(&self, voters: &BTreeSet<NodeId>, from: NodeId, to: NodeId) -> bool {
        let staying = voters.iter().filter(|voter| **voter != from);
        self.count_in_same_zone(to, staying) == 0 || self.count_in_same_zone(from, voters) > 0
    }

    /// The zone whose failure would cost these voters their quorum, although they tolerate the failure of any single
    /// node.
    pub(crate) fn decisive(&self, voters: &BTreeSet<NodeId>) -> Option<&str> {
        let is_decisive = |node: &&NodeId| {
            let lost = 1 + self.count_in_same_zone(**node, voters);
            lost > 1 && 2 * lost >= voters.len()
        };
        voters.iter().find(is_decisive).and_then(|node| self.name(*node))
    }
}
