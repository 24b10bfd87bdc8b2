//! Which nodes a client can reach, as [`Cluster`](crate::Cluster) reports it.

use crate::ids::NodeId;
use crate::unreached::Unreached;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::time::Duration;
use vestibule_engine::{Level, Timestamp};

/// A node's reachability from one client.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NodeReach {
    /// The node's host and port. Only operators may see them.
    pub address: String,
    /// The node's id, or 0 until some node has reported it.
    pub node: NodeId,
    /// The connection error and the duration of the outage. `None` if the node is reachable.
    pub unreached: Option<(Unreached, Duration)>,
    /// The current time on the node's clock, if the node has reported its time since it was last unreachable.
    pub clock: Option<Timestamp>,
    /// Whether the node is expected to report its time. The oldest releases never do.
    pub reports_time: bool,
    /// Whether the node itself considers its clock skewed or unchecked.
    pub is_clock_untrusted: bool,
    /// The highest level of the node's program, if the node has reported it since it was last unreachable.
    pub level_max: Option<Level>,
}

impl NodeReach {
    /// A reachable node that has not reported its time.
    pub fn new(node: NodeId, address: impl Into<String>) -> Self {
        Self {
            address: address.into(),
            node,
            unreached: None,
            clock: None,
            reports_time: false,
            is_clock_untrusted: false,
            level_max: None,
        }
    }
}

/// The connection error of each node, when all are unreachable. The `Display` text contains node addresses, which only
/// operators may see.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Isolation(pub(crate) BTreeMap<String, Unreached>);

impl Isolation {
    /// The message without addresses, for readers who may not see the cluster's topology.
    pub(crate) fn without_addresses(&self) -> String {
        let kinds: BTreeSet<&str> = self.0.values().map(Unreached::kind).collect();
        let kinds = kinds.into_iter().collect::<Vec<_>>().join(", or ");
        format!("none of the cluster's nodes can be reached from here: {kinds}")
    }

    /// Each node's address and error.
    pub(crate) fn errors(&self) -> String {
        self.0.iter().map(|(address, why)| format!("{address}: {why}")).collect::<Vec<_>>().join("; ")
    }
}

impl fmt::Display for Isolation {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "none of the cluster's nodes can be reached from here: {}", self.errors())
    }
}
