//! Tracks which nodes a client can reach, and their clocks.

use super::replacement::NodeIdentity;
use crate::grpc::{GrpcCluster, lock};
use crate::ids::NodeId;
use crate::reach::NodeReach;
use crate::unreached::Unreached;
use std::collections::BTreeMap;
use std::sync::Mutex;
use std::sync::atomic::Ordering;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::{Level, Timestamp};
use vestibule_proto::v1;

/// How long a node must be unreachable before this is logged. The node may still be starting.
const LOG_DELAY: Duration = Duration::from_secs(3);
/// A slower response is too imprecise for a clock sample: gateways tolerate half of this as skew.
const ROUND_TRIP_MAX: Duration = Duration::from_millis(1_500);
/// A status takes two or three round trips. A node whose status takes longer than this may count as slow.
const SLOW_STATUS: Duration = Duration::from_millis(400);
/// A node is slow only if another one answers this many times as fast.
const SLOW_RATIO: u32 = 4;

/// The connection state of one node address.
#[derive(Debug, Default)]
pub(crate) struct NodeConnectionState {
    node: NodeId,
    last_response: Option<Instant>,
    /// From the node's last status. A failure clears it, because another node may answer at the address afterwards.
    identity: Option<NodeIdentity>,
    /// The connection error and the start of the outage. A response clears it.
    failing: Option<(Unreached, Instant)>,
    /// The last clock sample, and when it was taken. A failure clears it: a node that died with a wrong clock must not
    /// count towards the median for as long as it is down.
    clock: Option<(Timestamp, Instant)>,
    /// Whether the node's status lacked its time.
    omits_time: bool,
    is_clock_untrusted: bool,
    /// From the node's last status. A failure clears it, because the node may return with another program.
    level_max: Option<Level>,
    /// How long the last status request took, whether or not it succeeded.
    status_time: Duration,
    /// Whether a response was late since then.
    was_late: bool,
    /// Whether the node was logged as unreachable.
    is_logged: bool,
}

/// The reachability of each contacted node, by address.
pub(super) type Contacts = Mutex<BTreeMap<String, NodeConnectionState>>;

/// Records a response from the node at `address`.
pub(super) fn record_response(contacts: &Contacts, address: &str) {
    let last_response = Some(Instant::now());
    let mut contacts = lock(contacts);
    if let Some(contact) = contacts.get_mut(address) {
        contact.last_response = last_response;
        contact.failing = None;
    } else {
        contacts.insert(address.to_owned(), NodeConnectionState { last_response, ..NodeConnectionState::default() });
    }
}

impl GrpcCluster {
    /// Records the response to a status request sent at `begun`.
    pub(crate) fn record_status(&self, address: &str, status: &v1::StatusResponse, begun: Instant) {
        record_response(&self.contacts, address);
        let took = begun.elapsed();
        let is_unchecked = lock(&self.health).nodes.get(&status.node).is_some_and(|it| it.is_clock_unchecked);
        let mut contacts = lock(&self.contacts);
        for member in &status.members {
            contacts.entry(member.address.clone()).or_default().node = member.node;
        }
        let contact = contacts.entry(address.to_owned()).or_default();
        contact.node = status.node;
        contact.omits_time = status.now == 0;
        contact.level_max = Some(status.level_max);
        contact.identity = Some(NodeIdentity::of(status));
        if status.now > 0 && took <= ROUND_TRIP_MAX {
            contact.clock = Some((Timestamp(status.now), begun + took / 2));
            contact.is_clock_untrusted = is_unchecked || status.clock_is_wild;
        }
    }

    /// Records the failure of a call sent at `begun`.
    pub(crate) fn record_failure(&self, address: &str, why: Unreached, begun: Instant) {
        let mut contacts = lock(&self.contacts);
        let contact = contacts.entry(address.to_owned()).or_default();
        // A later response shows that the node is reachable.
        if contact.last_response.is_none_or(|received| received < begun) {
            contact.identity = None;
            contact.clock = None;
            contact.level_max = None;
            contact.failing = match contact.failing.take() {
                // A connection often closes without a cause, so keep the earlier, more specific error.
                Some(known) if why == Unreached::Closed => Some(known),
                Some((_, since)) => Some((why, since)),
                None => Some((why, Instant::now())),
            };
        }
    }

    /// Records that a response did not arrive in time. The next status shows whether the link is slow.
    pub(super) fn record_late_response(&self, address: &str) {
        lock(&self.contacts).entry(address.to_owned()).or_default().was_late = true;
    }

    pub(super) fn record_status_time(&self, address: &str, time: Duration) {
        let mut contacts = lock(&self.contacts);
        let contact = contacts.entry(address.to_owned()).or_default();
        contact.status_time = time;
        contact.was_late = false;
    }

    /// Whether the node should be polled before its turn.
    pub(super) fn is_suspect(&self, address: &str) -> bool {
        lock(&self.contacts).get(address).is_some_and(|it| it.was_late || it.is_clock_untrusted)
            || self.is_avoided(address)
    }

    /// Whether requests should go through another node, because this one gives no answer or its link is slow.
    pub(super) fn is_avoided(&self, address: &str) -> bool {
        let contacts = lock(&self.contacts);
        let Some(contact) = contacts.get(address) else { return false };
        let is_faster = |other: &NodeConnectionState| {
            other.identity.is_some() && other.status_time * SLOW_RATIO < contact.status_time
        };
        contact.failing.is_some() || contact.status_time > SLOW_STATUS && contacts.values().any(is_faster)
    }

    /// The nodes that have reported their status since their last failure.
    pub(super) fn reachable_identities(&self) -> BTreeMap<String, NodeIdentity> {
        let contacts = lock(&self.contacts);
        contacts.iter().filter_map(|(address, it)| Some((address.clone(), it.identity.clone()?))).collect()
    }

    /// Each node's error, if all of them are unreachable.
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
            let NodeConnectionState { node, failing, clock, omits_time, is_clock_untrusted, level_max, .. } =
                contacts.get(&address)?;
            let unreached = failing.as_ref().map(|(why, since)| (why.clone(), since.elapsed()));
            let now = |(said, at): &(Timestamp, Instant)| {
                Timestamp(said.0.saturating_add(u64::try_from(at.elapsed().as_millis()).unwrap_or(u64::MAX)))
            };
            Some(NodeReach {
                address,
                node: *node,
                unreached,
                clock: clock.as_ref().map(now),
                reports_time: !omits_time,
                is_clock_untrusted: *is_clock_untrusted,
                level_max: *level_max,
            })
        });
        known.collect()
    }

    /// Drops the state of stale addresses, and logs changes in reachability.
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
                        event = "node_unreachable",
                        address,
                        error = %why,
                        "a node cannot be reached from here: other nodes forward its requests if they can"
                    );
                }
                None if contact.is_logged => {
                    contact.is_logged = false;
                    tracing::info!(event = "node_reachable", address, "a node can be reached again");
                }
                _ => {}
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::seams::TcpConnector;
    use std::sync::Arc;

    /// Regression test for simulator seed 1669: a dead node's wrong clock outvoted the gateway's own.
    #[tokio::test(start_paused = true)]
    async fn a_failure_discards_the_clock_sample() {
        let address = "127.0.0.1:1";
        let cluster = GrpcCluster::new(vec![address.to_owned()], Arc::new(TcpConnector));
        // The client's background task does not run during this test, so it calls no node.
        let has_clock = || cluster.known_nodes().iter().any(|node| node.clock.is_some());
        let status = v1::StatusResponse { node: 1, now: 7_000, ..v1::StatusResponse::default() };
        cluster.record_status(address, &status, Instant::now());
        assert!(has_clock());
        cluster.record_failure(address, Unreached::Refused, Instant::now() + Duration::from_millis(1));
        assert!(!has_clock(), "the sample of an unreachable node is discarded");
        record_response(&cluster.contacts, address);
        assert!(!has_clock(), "only a status brings a new sample");
    }
}
