//! Queries about a restore from a backup. A node of an older version has restored nothing that they could report.

use super::error::CallError;
use super::sender::ClusterCalls;
use crate::Consistency;
use vestibule_engine::{OrganisationId, RestoreStatus, StaffAnswer, StaffQuery, UnmatchedPayment};

impl ClusterCalls {
    /// The latest restore, which says whether refunds and email are paused. `None` if the cluster was not restored.
    pub async fn restore_status(&self, consistency: Consistency) -> Result<Option<RestoreStatus>, CallError> {
        match self.ask_staff(StaffQuery::Restore, consistency).await {
            Ok(StaffAnswer::Restore(status)) => Ok(status),
            Ok(_) | Err(CallError::Upgrading) => Ok(None),
            Err(error) => Err(error),
        }
    }

    /// The ids of an organisation's suspended API keys (linearizable read).
    pub async fn suspended_keys(&self, organisation: OrganisationId) -> Result<Vec<u64>, CallError> {
        match self.ask_staff(StaffQuery::SuspendedKeys(organisation), Consistency::Linearizable).await {
            Ok(StaffAnswer::SuspendedKeys(keys)) => Ok(keys),
            Ok(_) | Err(CallError::Upgrading) => Ok(Vec::new()),
            Err(error) => Err(error),
        }
    }

    /// Up to 200 of an organisation's unresolved unmatched payments (linearizable read).
    pub async fn unmatched_payments(&self, organisation: OrganisationId) -> Result<Vec<UnmatchedPayment>, CallError> {
        match self.ask_staff(StaffQuery::UnmatchedPayments(organisation), Consistency::Linearizable).await {
            Ok(StaffAnswer::UnmatchedPayments(payments)) => Ok(payments),
            Ok(_) | Err(CallError::Upgrading) => Ok(Vec::new()),
            Err(error) => Err(error),
        }
    }
}
