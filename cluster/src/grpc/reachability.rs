//! Which nodes a client of the cluster reaches, and what their clocks show.

use crate::grpc::{GrpcCluster, lock};
use crate::ids::NodeId;
use crate::unreached::Unreached;
use std::collections::BTreeMap;
use std::sync::atomic::Ordering;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::Timestamp;
use vestibule_proto::v1;

/// How long a node must give no answer before it is logged. It may have been started just now.
const LOG_DELAY: Duration = Duration::from_secs(3);
/// An answer that takes longer says too little about a clock.
const ROUND_TRIP_MAX: Duration = Duration::from_millis(400);

/// A node as a client of the cluster sees it.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct NodeReach {
    /// Its host and port. Only operators may see them.
    pub address: String,
    /// Its number; 0 while no node has told it.
    pub node: NodeId,
    /// Why it gives no answer, and for how long; `None` if it answers.
    pub unreached: Option<(Unreached, Duration)>,
    /// What its clock shows now, if it told that.
    pub clock: Option<Timestamp>,
}

impl NodeReach {
    /// A node that answers, and has not told its time.
    pub fn new(node: NodeId, address: impl Into<String>) -> Self {
        Self { address: address.into(), node, unreached: None, clock: None }
    }
}

/// What is known of the node at an address.
#[derive(Debug, Default)]
pub(crate) struct Contact {
    node: NodeId,
    heard: Option<Instant>,
    /// Why calls fail, and since when; `None` after an answer.
    failing: Option<(Unreached, Instant)>,
    /// What its clock showed at a moment.
    clock: Option<(Timestamp, Instant)>,
    /// Whether it was logged that it cannot be reached.
    is_logged: bool,
}

impl GrpcCluster {
    /// The node at `address` has answered.
    pub(crate) fn record_response(&self, address: &str) {
        let mut contacts = lock(&self.contacts);
        if let Some(contact) = contacts.get_mut(address) {
            (contact.heard, contact.failing) = (Some(Instant::now()), None);
        } else {
            let heard = Some(Instant::now());
            contacts.insert(address.to_owned(), Contact { heard, ..Contact::default() });
        }
    }

    /// The same with its status, for which it was asked at `begun`.
    pub(crate) fn record_status(&self, address: &str, status: &v1::StatusResponse, begun: Instant) {
        self.record_response(address);
        let took = begun.elapsed();
        let mut contacts = lock(&self.contacts);
        for member in &status.members {
            contacts.entry(member.address.clone()).or_default().node = member.node;
        }
        let contact = contacts.entry(address.to_owned()).or_default();
        contact.node = status.node;
        if status.now > 0 && took <= ROUND_TRIP_MAX {
            contact.clock = Some((Timestamp(status.now), begun + took / 2));
        }
    }

    /// A call to the node that began at `begun` got no answer.
    pub(crate) fn record_failure(&self, address: &str, why: Unreached, begun: Instant) {
        let mut contacts = lock(&self.contacts);
        let contact = contacts.entry(address.to_owned()).or_default();
        // An answer since then shows that the node is there.
        if contact.heard.is_none_or(|heard| heard < begun) {
            contact.failing = match contact.failing.take() {
                // A connection often breaks before it can tell why. The reason from before says more.
                Some(known) if why == Unreached::Closed => Some(known),
                Some((_, since)) => Some((why, since)),
                None => Some((why, Instant::now())),
            };
        }
    }

    /// Whether the last calls to the node got no answer.
    pub(crate) fn is_unreachable(&self, address: &str) -> bool {
        lock(&self.contacts).get(address).is_some_and(|contact| contact.failing.is_some())
    }

    /// Why each of these nodes gives no answer, if none does.
    pub(crate) fn all_failures(&self, addresses: Vec<String>) -> Option<BTreeMap<String, Unreached>> {
        let contacts = lock(&self.contacts);
        let failures = addresses.into_iter().map(|address| {
            let (why, _) = contacts.get(&address)?.failing.clone()?;
            Some((address, why))
        });
        failures.collect()
    }

    /// Every known node, as this client sees it.
    pub(crate) fn known_nodes(&self) -> Vec<NodeReach> {
        let seeds = self.seeds();
        let contacts = lock(&self.contacts);
        let known = seeds.into_iter().filter_map(|address| {
            let Contact { node, failing, clock, .. } = contacts.get(&address)?;
            let unreached = failing.as_ref().map(|(why, since)| (why.clone(), since.elapsed()));
            let now = |(said, at): &(Timestamp, Instant)| {
                Timestamp(said.0.saturating_add(u64::try_from(at.elapsed().as_millis()).unwrap_or(u64::MAX)))
            };
            Some(NodeReach { address, node: *node, unreached, clock: clock.as_ref().map(now) })
        });
        known.collect()
    }

    /// Forgets nodes that are not known any more, and logs which ones cannot be reached, and which can be again.
    pub(crate) fn log_reachability(&self) {
        let seeds = self.seeds();
        let is_isolated = self.known_isolation().is_some();
        let mut contacts = lock(&self.contacts);
        contacts.retain(|address, _| seeds.contains(address));
        if !self.logs_reachability.load(Ordering::Relaxed) {
            return;
        }
        for (address, contact) in contacts.iter_mut() {
            match &contact.failing {
                Some((why, since)) if !contact.is_logged && !is_isolated && since.elapsed() >= LOG_DELAY => {
                    contact.is_logged = true;
                    tracing::warn!(
                        "the node at {address} cannot be reached from here: {why}. What it leads is sold through the \
                         other nodes, if they reach it"
                    );
                }
                None if contact.is_logged => {
                    contact.is_logged = false;
                    tracing::warn!("the node at {address} can be reached again");
                }
                _ => {}
            }
        }
    }
}
