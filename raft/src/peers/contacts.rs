//! Peer reachability: each node's last contact and last connection error.

use crate::types::NodeId;
use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard};
use std::time::Duration;
use tokio::time::Instant;
use vestibule_cluster::unreached::Unreached;

/// The contact of this node with each other node. Any two nodes exchange a message at least once a second
/// ([`crate::host::health_monitor`]).
#[derive(Debug, Default)]
pub(crate) struct Contacts {
    nodes: Mutex<BTreeMap<NodeId, Contact>>,
}

#[derive(Debug, Default)]
struct Contact {
    last_contact: Option<Instant>,
    /// Why the last call failed; `None` after a success.
    failure: Option<Unreached>,
}

impl Contacts {
    fn lock(&self) -> MutexGuard<'_, BTreeMap<NodeId, Contact>> {
        self.nodes.lock().expect("no holder of this lock panics")
    }

    /// Records a call or an answer from the node.
    pub(crate) fn record_contact(&self, node: NodeId) {
        self.lock().insert(node, Contact { last_contact: Some(Instant::now()), failure: None });
    }

    /// Records that a call to the node failed.
    pub(crate) fn record_failure(&self, node: NodeId, why: Unreached) {
        self.lock().entry(node).or_default().failure = Some(why);
    }

    /// The reason why a node is unreachable, or `None` if there was contact within `span`.
    pub(crate) fn unreachable_reason(&self, node: NodeId, span: Duration) -> Option<Unreached> {
        let nodes = self.lock();
        let contact = nodes.get(&node);
        let is_heard =
            contact.and_then(|contact| contact.last_contact).is_some_and(|received| received.elapsed() < span);
        let why = || contact.and_then(|contact| contact.failure.clone()).unwrap_or(Unreached::Silent);
        (!is_heard).then(why)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn node_becomes_unreachable_after_timeout_with_reason() {
        let contacts = Contacts::default();
        let span = Duration::from_secs(3);
        assert_eq!(contacts.unreachable_reason(2, span), Some(Unreached::Silent));
        contacts.record_contact(2);
        contacts.record_failure(2, Unreached::Refused);
        assert_eq!(contacts.unreachable_reason(2, span), None, "a briefly silent peer may be restarting");
        tokio::time::advance(span).await;
        assert_eq!(contacts.unreachable_reason(2, span), Some(Unreached::Refused));
        contacts.record_contact(2);
        assert_eq!(contacts.unreachable_reason(2, span), None);
        tokio::time::advance(span).await;
        assert_eq!(contacts.unreachable_reason(2, span), Some(Unreached::Silent), "an earlier reason is discarded");
    }
}
