//! Cluster status and administration for operators, using the same calls as `vestibule ctl`.

use super::admin_client::{ClusterAdminClient, ClusterOverview};
use super::service::OperationsService;
use crate::common::error::{ServiceError, out_of_bounds};
use std::sync::Arc;
use vestibule_cluster::admin::{Admin, AdminError, Rebalanced};
use vestibule_cluster::seams::check_address;
use vestibule_engine::{GroupId, NodeRecord, ShowtimeId, Timestamp};
use vestibule_proto::v1::{Clash, ClashCause};

/// The safeguards that an operator overrides for a change that moves replicas.
#[derive(Debug, Clone, Copy)]
pub(crate) struct MoveOptions {
    /// Proceed even if fewer active nodes remain than the replication factor.
    pub(crate) force: bool,
    /// End the freezes around large openings.
    pub(crate) ignore_freeze: bool,
}

impl MoveOptions {
    /// The same options for `vestibule ctl`.
    fn flags(self) -> String {
        let force = if self.force { " --force" } else { "" };
        let ignore_freeze = if self.ignore_freeze { " --ignore-freeze" } else { "" };
        format!("{force}{ignore_freeze}")
    }

    async fn lift_freezes(self, admin: &Admin) -> Result<(), AdminError> {
        if self.ignore_freeze { admin.lift_freezes().await } else { Ok(()) }
    }
}

impl OperationsService {
    fn cluster_admin(&self) -> Result<Arc<ClusterAdminClient>, ServiceError> {
        self.admin_client.read().clone().ok_or(ServiceError::AdminNotConfigured)
    }

    /// The cluster's state, at most a few seconds old. Served from the cache if it was requested recently.
    pub(crate) async fn get_cluster_overview(&self) -> Result<Arc<ClusterOverview>, ServiceError> {
        self.cluster_admin()?.overview(&self.ctx.clock).await
    }

    /// Why this large opening competes with another one, if it does. A gateway that knows no nodes finds no cause.
    pub(crate) async fn find_clash(&self, id: ShowtimeId, at: Timestamp) -> Result<Option<ClashCause>, ServiceError> {
        let Some(client) = self.admin_client.read().clone() else { return Ok(None) };
        let seen = client.overview_for_balance(&self.ctx.clock).await?;
        let unknown = || ServiceError::Unavailable("the leader of the metadata group reported no balance".to_owned());
        let clashes = &seen.overview.balance().ok_or_else(unknown)?.clashes;
        Ok(clashes.iter().find(|it| it.showtime == id.0 && it.at == at.0).map(Clash::cause))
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
    pub(crate) async fn drain_node(&self, node: u64, options: MoveOptions) -> Result<NodeRecord, ServiceError> {
        let command = format!("drain {node}{}", options.flags());
        self.change_cluster(command, |admin| async move {
            let record = admin.drain(node, options.force).await?;
            options.lift_freezes(&admin).await?;
            Ok(record)
        })
        .await
    }

    /// Lets a node that was drained take groups again.
    pub(crate) async fn activate_node(&self, node: u64) -> Result<NodeRecord, ServiceError> {
        self.change_cluster(format!("drain {node} --undo"), |admin| async move { admin.activate(node).await }).await
    }

    /// Replaces a node in all its groups and removes it permanently.
    pub(crate) async fn remove_node(&self, node: u64, options: MoveOptions) -> Result<NodeRecord, ServiceError> {
        let command = format!("remove-node {node}{}", options.flags());
        self.change_cluster(command, |admin| async move {
            let record = admin.remove_node(node, options.force).await?;
            options.lift_freezes(&admin).await?;
            Ok(record)
        })
        .await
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

    /// Starts balancing the nodes at once.
    pub(crate) async fn rebalance(&self, ignore_freeze: bool) -> Result<Rebalanced, ServiceError> {
        let options = MoveOptions { force: false, ignore_freeze };
        self.change_cluster(format!("rebalance{}", options.flags()), |admin| async move {
            options.lift_freezes(&admin).await?;
            admin.rebalance().await
        })
        .await
    }

    /// Transfers the leadership of a group to a node.
    pub(crate) async fn transfer_leadership(&self, group: GroupId, to: u64) -> Result<(), ServiceError> {
        self.change_cluster(format!("transfer {group} {to}"), |admin| async move { admin.transfer(group, to).await })
            .await
    }
}
