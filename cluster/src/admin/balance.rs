//! Balancing on an operator's request. The controller plans and makes the moves, as it also does by itself.

use super::{Admin, AdminError, Overview, TIMEOUT};
use crate::ids::NodeId;
use std::collections::BTreeSet;
use std::time::Duration;
use tokio::time::{Instant, sleep};
use vestibule_engine::GroupId;
use vestibule_proto::v1;

/// How long to wait before looking for the directory's leader again.
const RETRY_INTERVAL: Duration = Duration::from_millis(200);

/// The result of [`Admin::rebalance`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Rebalanced {
    /// Where the groups that move will end up, unless their weights change meanwhile.
    pub changed: Vec<PlannedPlacement>,
    /// Active nodes that get no replicas, because they do not respond, or have trouble with their disk, network, clock
    /// or certificate.
    pub left_out: BTreeSet<NodeId>,
}

/// The nodes that a group is expected to move to.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PlannedPlacement {
    /// The group.
    pub group: GroupId,
    /// Its future voters.
    pub voters: Vec<NodeId>,
}

impl Overview {
    /// How the groups' weight is spread over the nodes. `None` while no controller answers.
    pub fn balance(&self) -> Option<&v1::Balance> {
        self.led().remove(&GroupId::DIRECTORY)??.leader.balance.as_ref()
    }
}

impl Admin {
    /// Starts balancing the nodes at once, and returns the controller's forecast. The groups then move two at a time.
    pub async fn rebalance(&self) -> Result<Rebalanced, AdminError> {
        let response = self.ask_controller(v1::RebalanceRequest { start: true, with_plan: true, lift_freezes: false });
        let response = response.await?;
        let planned = |it: v1::PlannedPlacement| PlannedPlacement { group: GroupId(it.group), voters: it.voters };
        let changed = response.plan.into_iter().map(planned).collect();
        Ok(Rebalanced { changed, left_out: response.left_out.into_iter().collect() })
    }

    /// Repeats the request to balance, which a new controller does not know of, and returns the current balance.
    pub async fn continue_rebalance(&self) -> Result<v1::Balance, AdminError> {
        let response = self.ask_controller(v1::RebalanceRequest { start: true, ..Default::default() }).await?;
        response.balance.ok_or_else(|| AdminError::Failed("the controller reported no balance".to_owned()))
    }

    /// Ends the freezes that are in force now. A new controller does not know of this, so repeat it while waiting.
    pub async fn lift_freezes(&self) -> Result<(), AdminError> {
        self.ask_controller(v1::RebalanceRequest { lift_freezes: true, ..Default::default() }).await.map(drop)
    }

    /// Sends a request to the directory's leader, or to its successor if the leadership changes meanwhile.
    async fn ask_controller(&self, request: v1::RebalanceRequest) -> Result<v1::RebalanceResponse, AdminError> {
        let timeout = self.cluster.scale_timeout(TIMEOUT);
        let deadline = Instant::now() + timeout;
        let mut error = AdminError::Failed("the metadata group has no leader that is reachable".to_owned());
        let mut refused_by = None;
        while Instant::now() < deadline {
            if let Some(address) = self.quick_overview().await.leader_address(GroupId::DIRECTORY) {
                if refused_by.as_deref() == Some(address) {
                    break;
                }
                match self.cluster.rebalance(address, request, timeout).await {
                    Ok(response) => return Ok(response),
                    Err(why) => error = AdminError::Failed(format!("{address}: {why}")),
                }
                refused_by = Some(address.to_owned());
            }
            sleep(RETRY_INTERVAL).await;
        }
        Err(self.cluster.isolation().map_or(error, AdminError::Isolated))
    }
}
