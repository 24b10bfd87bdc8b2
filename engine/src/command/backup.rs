//! The command that records a successful backup.

use crate::Timestamp;
use serde::{Deserialize, Serialize};

/// Records that a backup was stored and verified, for monitoring. The latest time is kept.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordBackup {
    /// When the backup began. A time after log time counts as log time, so a wrong clock cannot silence an alert.
    pub begun_at: Timestamp,
}
