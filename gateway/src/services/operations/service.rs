//! The state and dependencies of [`OperationsService`].

use super::admin_client::ClusterAdminClient;
use crate::common::clock::CorrectedClock;
use crate::common::node_control::NodeControl;
use crate::services::context::Context;
use parking_lot::RwLock;
use std::sync::{Arc, OnceLock};
use vestibule_cluster::admin::Admin;

/// Cluster administration and health checks.
pub(crate) struct OperationsService {
    pub(super) ctx: Arc<Context>,
    /// The concrete type behind the context's clock, for skew correction.
    pub(super) common_clock: Arc<CorrectedClock>,
    /// The cluster admin client, if configured.
    pub(super) admin_client: RwLock<Option<Arc<ClusterAdminClient>>>,
    /// Whether the gateway is about to stop.
    pub(crate) is_stopping: std::sync::atomic::AtomicBool,
    /// Whether the gateway has seen every node run its release.
    pub(super) has_seen_upgraded_nodes: std::sync::atomic::AtomicBool,
    /// Whether `/metrics` is served elsewhere, and not with the other routes.
    pub(crate) hides_metrics: std::sync::atomic::AtomicBool,
    /// Renders the metrics of the process.
    pub(crate) process_metrics: OnceLock<fn() -> String>,
    /// Set only in the demo.
    pub(crate) node_control: OnceLock<Arc<dyn NodeControl>>,
}

impl OperationsService {
    pub(in crate::services) fn new(ctx: &Arc<Context>, common_clock: Arc<CorrectedClock>) -> Arc<Self> {
        Arc::new(Self {
            ctx: Arc::clone(ctx),
            common_clock,
            admin_client: RwLock::default(),
            is_stopping: false.into(),
            has_seen_upgraded_nodes: false.into(),
            hides_metrics: false.into(),
            process_metrics: OnceLock::new(),
            node_control: OnceLock::new(),
        })
    }

    /// Whether this process is known to have only gateway permissions on the nodes.
    pub(crate) fn is_restricted_to_gateway_role(&self) -> bool {
        self.admin_client.read().as_ref().is_some_and(|operators| operators.changes.is_none())
    }

    /// Sets the cluster admin client. `changes` is `None` if this gateway has read-only access.
    pub(crate) fn set_admin_client(&self, reads: Admin, changes: Option<Admin>) {
        *self.admin_client.write() = Some(Arc::new(ClusterAdminClient::new(reads, changes)));
    }
}
