//! The interface behind the demo's Kill and Restart buttons.

use futures::future::BoxFuture;
use std::collections::BTreeMap;

/// Kills and restarts nodes that run in the gateway's own process.
pub trait NodeControl: Send + Sync {
    /// Whether each node is running, by node id.
    fn running(&self) -> BTreeMap<u64, bool>;

    /// Restarts or kills a node. The error is a message for the operator.
    ///
    /// The call must be idempotent, and a change that has begun must finish even if the future is dropped.
    fn set_running(&self, node: u64, running: bool) -> BoxFuture<'_, Result<(), String>>;
}
