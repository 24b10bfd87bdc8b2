//! Queries about a restore from a backup.

use super::error::CallError;
use super::sender::ClusterCalls;
use crate::Consistency;
use vestibule_engine::{OrganisationId, RestoreStatus, StaffAnswer, StaffQuery, UnmatchedPayment};

impl ClusterCalls {
    /// The latest restore, which says whether refunds and email are paused. `None` if the cluster was not restored.
    pub async fn restore_status(&self, consistency: Consistency) -> Result<Option<RestoreStatus>, CallError> {
        let answer = self.ask_staff(StaffQuery::Restore, consistency).await?;
        expect_answer!(answer, StaffAnswer::Restore(status) => status)
    }

    /// The ids of an organisation's suspended API keys (linearizable read).
    pub async fn suspended_keys(&self, organisation: OrganisationId) -> Result<Vec<u64>, CallError> {
        let answer = self.ask_staff(StaffQuery::SuspendedKeys(organisation), Consistency::Linearizable).await?;
        expect_answer!(answer, StaffAnswer::SuspendedKeys(keys) => keys)
    }

    /// Up to 200 of an organisation's unresolved unmatched payments (linearizable read).
    pub async fn unmatched_payments(&self, organisation: OrganisationId) -> Result<Vec<UnmatchedPayment>, CallError> {
        let answer = self.ask_staff(StaffQuery::UnmatchedPayments(organisation), Consistency::Linearizable).await?;
        expect_answer!(answer, StaffAnswer::UnmatchedPayments(payments) => payments)
    }
}
