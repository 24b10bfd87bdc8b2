//! Request forwarding, for callers that cannot reach a group's leader.
//!
//! A request is forwarded at most once, and keeps its sender's permissions. The leader sees only this node's
//! certificate, which may change the cluster. So this node first rejects anything that the sender may not do, and
//! passes the sender's details to the leader.

use crate::group::Group;
use crate::instruments::Instruments;
use crate::peers::Peers;
use crate::types::NodeId;
use std::collections::BTreeMap;
use std::sync::atomic::Ordering;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;
use tokio::sync::Semaphore;
use tokio::time::Instant;
use vestibule_cluster::grpc::{Session, SessionError};
use vestibule_proto::v1;
use vestibule_proto::v1::failure::Kind;

/// The maximum number of concurrently forwarded requests. Further callers try another node.
const IN_FLIGHT_MAX: usize = 4_096;
/// The leader gives up this much earlier than this node, so that its answer arrives in time.
const TIMEOUT_MARGIN: Duration = Duration::from_millis(50);
/// How often to check whether the leader has changed.
const POLL_INTERVAL: Duration = Duration::from_millis(50);
/// How long after the last forwarded request a node is still reported as unreachable for callers.
const RECENT_WINDOW: Duration = Duration::from_secs(10);

/// Forwards requests from this node to group leaders.
pub(crate) struct Forwarding {
    peers: Arc<Peers>,
    instruments: Arc<Instruments>,
    in_flight: Semaphore,
    links: Mutex<BTreeMap<NodeId, Link>>,
}

struct Link {
    address: String,
    session: Session,
    last_used: Instant,
}

impl Forwarding {
    pub(crate) fn new(peers: Arc<Peers>, instruments: Arc<Instruments>) -> Self {
        let under_way = Semaphore::new(IN_FLIGHT_MAX);
        Self { peers, instruments, in_flight: under_way, links: Mutex::default() }
    }

    fn links(&self) -> MutexGuard<'_, BTreeMap<NodeId, Link>> {
        self.links.lock().expect("no holder of this lock panics")
    }

    /// The nodes to which requests were recently forwarded.
    pub(crate) fn recent_targets(&self) -> Vec<NodeId> {
        self.links()
            .iter()
            .filter(|(_, link)| link.last_used.elapsed() < RECENT_WINDOW)
            .map(|(node, _)| *node)
            .collect()
    }

    /// Forwards a request to its group's leader and returns the response. `None` if no other leader is known, another
    /// node reaches it much better, or too many requests are being forwarded.
    pub(crate) async fn forward(
        &self,
        group: &Group,
        request: v1::Request,
        timeout: Duration,
        sender: v1::Sender,
    ) -> Option<v1::Response> {
        let (leader, address) = group.leader()?;
        if leader == group.node || address.is_empty() || self.peers.health.has_better_forwarder(leader) {
            return None;
        }
        let _place = self.in_flight.try_acquire().ok()?;
        let session = self.session(leader, &address)?;
        self.instruments.requests_forwarded.fetch_add(1, Ordering::Relaxed);
        let is_command = matches!(request.body, Some(v1::request::Body::Propose(_)));
        let timeout_ms = u32::try_from(timeout.saturating_sub(TIMEOUT_MARGIN).as_millis()).unwrap_or(u32::MAX);
        let request = v1::Request { timeout_ms, forward: false, sender: Some(sender), ..request };
        let answered = tokio::select! {
            answered = session.ask(request, timeout) => answered,
            // The old leader may never answer. The caller finds the new one.
            () = wait_for_leader_change(group, leader) => Err(SessionError::Lost),
        };
        let failed = |kind: Kind, detail: String| {
            let failure = v1::Failure { kind: kind.into(), detail, ..v1::Failure::default() };
            v1::Response { body: Some(v1::response::Body::Failure(failure)), ..v1::Response::default() }
        };
        Some(match answered {
            Ok(response) => v1::Response { forwarded_to: address, ..response },
            Err(SessionError::Lost) if is_command => {
                failed(Kind::UnknownOutcome, format!("node {leader}, which led {}, gave no answer", group.id))
            }
            Err(_) => failed(Kind::Unavailable, format!("node {leader}, which leads {}, gives no answer", group.id)),
        })
    }

    fn session(&self, node: NodeId, address: &str) -> Option<Session> {
        let mut links = self.links();
        if let Some(link) = links.get_mut(&node).filter(|link| link.address == address) {
            link.last_used = Instant::now();
            return Some(link.session.clone());
        }
        let session = Session::start(self.peers.channel_for_clients(node, address).ok()?);
        let link = Link { address: address.to_owned(), session: session.clone(), last_used: Instant::now() };
        links.insert(node, link);
        Some(session)
    }
}

/// Waits until this node knows that `leader` does not lead the group any more.
async fn wait_for_leader_change(group: &Group, leader: NodeId) {
    while group.leader().is_some_and(|(now, _)| now == leader) {
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}
