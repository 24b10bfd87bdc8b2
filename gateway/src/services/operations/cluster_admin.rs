//! Cluster status and administration for operators, using the same calls as `vestibule ctl`.

use super::admin_client::{ClusterAdminClient, ClusterOverview};
use super::service::OperationsService;
use crate::common::error::{ServiceError, out_of_bounds};
use std::sync::Arc;
use vestibule_cluster::admin::{Admin, AdminError, Rebalanced};
use vestibule_cluster::seams::check_address;
use vestibule_engine::{GroupId, NodeRecord};

impl OperationsService {
    fn cluster_admin(&self) -> Result<Arc<ClusterAdminClient>, ServiceError> {
        self.admin_client.read().clone().ok_or(ServiceError::AdminNotConfigured)
    }

    /// The cluster's state, at most a few seconds old. Served from the cache if it was requested recently.
    pub(crate) async fn get_cluster_overview(&self) -> Result<Arc<ClusterOverview>, ServiceError> {
        self.cluster_admin()?.overview(&self.ctx.clock).await
    }

    /// Whether the nodes accept admin changes from this gateway.
    pub(crate) fn may_change_cluster(&self) -> bool {
        self.admin_client.read().as_ref().is_some_and(|operators| operators.changes.is_some())
    }

    /// Runs an admin change. If this gateway has read-only access, the error gives the equivalent CLI command.
    async fn change_cluster<T, F: Future<Output = Result<T, AdminError>>>(
        &self,
        command: String,
        change: impl FnOnce(Admin) -> F,
    ) -> Result<T, ServiceError> {
        let operators = self.cluster_admin()?;
        let command = format!("vestibule ctl {command}");
        let Some(admin) = operators.changes.clone() else {
            return Err(ServiceError::UseCommand { command });
        };
        let changed = change(admin).await;
        tracing::info!(
            event = "cluster_change_requested",
            command,
            is_done = changed.is_ok(),
            "operator requested a cluster change"
        );
        operators.invalidate();
        Ok(changed?)
    }

    /// Moves all groups and leaderships away from a node.
    pub(crate) async fn drain_node(&self, node: u64, force: bool) -> Result<NodeRecord, ServiceError> {
        let command = format!("drain {node}{}", force_flag(force));
        self.change_cluster(command, |admin| async move { admin.drain(node, force).await }).await
    }

    /// Lets a node that was drained take groups again.
    pub(crate) async fn activate_node(&self, node: u64) -> Result<NodeRecord, ServiceError> {
        self.change_cluster(format!("drain {node} --undo"), |admin| async move { admin.activate(node).await }).await
    }

    /// Replaces a node in all its groups and removes it permanently.
    pub(crate) async fn remove_node(&self, node: u64, force: bool) -> Result<NodeRecord, ServiceError> {
        let command = format!("remove-node {node}{}", force_flag(force));
        self.change_cluster(command, |admin| async move { admin.remove_node(node, force).await }).await
    }

    /// Restarts or kills one of the demo's nodes.
    pub(crate) async fn set_node_running(&self, node: u64, running: bool) -> Result<(), ServiceError> {
        let Some(control) = self.node_control.get() else {
            return Err(ServiceError::AdminFailed("only the demo can kill and restart nodes".to_owned()));
        };
        let operators = self.cluster_admin()?;
        let changed = control.set_running(node, running).await;
        tracing::info!(
            event = "demo_node_controlled",
            node,
            running,
            is_done = changed.is_ok(),
            "operator killed or restarted a demo node"
        );
        operators.invalidate();
        changed.map_err(ServiceError::AdminFailed)
    }

    /// Makes a running node part of the cluster.
    pub(crate) async fn add_node(&self, node: u64, address: &str) -> Result<NodeRecord, ServiceError> {
        if node == 0 {
            return Err(out_of_bounds("id", "nodes are numbered from 1"));
        }
        check_address(address).map_err(|reason| out_of_bounds("address", reason))?;
        self.change_cluster(
            format!("add-node {node} {address}"),
            |admin| async move { admin.add_node(node, address).await },
        )
        .await
    }

    /// Spreads the groups evenly over the active nodes.
    pub(crate) async fn rebalance(&self) -> Result<Rebalanced, ServiceError> {
        self.change_cluster("rebalance".to_owned(), |admin| async move { admin.rebalance().await }).await
    }

    /// Transfers the leadership of a group to a node.
    pub(crate) async fn transfer_leadership(&self, group: GroupId, to: u64) -> Result<(), ServiceError> {
        self.change_cluster(format!("transfer {group} {to}"), |admin| async move { admin.transfer(group, to).await })
            .await
    }
}

fn force_flag(force: bool) -> &'static str {
    if force { " --force" } else { "" }
}
