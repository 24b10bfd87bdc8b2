//! [`Gateway`] methods for the work that follows a restore from a backup.

use super::gateway::{Gateway, GatewayError};
use crate::services::{Reconciliation, compare_with_providers};
use vestibule_engine::{PausedActivity, RestoreStatus, Timestamp};

/// A kind of API key that a restore has suspended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SuspendedKeys {
    /// The keys that can only scan tickets.
    Scanners,
    /// All keys, including those of scanners.
    All,
}

impl Gateway {
    /// The latest restore, or `None` if the cluster was not restored.
    pub async fn restore_status(&self) -> Result<Option<RestoreStatus>, GatewayError> {
        Ok(self.app.payments.restore.read().await?)
    }

    /// Resumes an activity that a restore has paused. Requires an operator certificate if the nodes use mTLS.
    pub async fn resume(&self, activity: PausedActivity) -> Result<(), GatewayError> {
        self.require_operator()?;
        Ok(self.app.payments.restore.resume(activity).await?)
    }

    /// The number of suspended API keys in all organisations.
    pub async fn count_suspended_keys(&self) -> Result<usize, GatewayError> {
        Ok(self.app.organisations.list_all_suspended_keys().await?.len())
    }

    /// Confirms suspended keys in all organisations, including any that were revoked after the backup. Requires an
    /// operator certificate if the nodes use mTLS.
    pub async fn confirm_keys(&self, which: SuspendedKeys) -> Result<(), GatewayError> {
        self.require_operator()?;
        for (key, is_scanner) in self.app.organisations.list_all_suspended_keys().await? {
            if is_scanner || which == SuspendedKeys::All {
                self.app.organisations.confirm_key_as_operator(key).await?;
            }
        }
        Ok(())
    }

    /// Lists what the [payment accounts](Self::with_accounts) have taken and returned since a time, and what is left to
    /// do about each item. Records the items in their orders, or as unmatched payments. No money moves.
    pub async fn compare_with_providers(&self, since: Timestamp) -> Reconciliation {
        compare_with_providers(&self.app.payments, since).await
    }
}
