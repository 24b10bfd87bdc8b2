//! The time of the last successful backup, which the metadata group stores.

use super::{Admin, AdminError, TIMEOUT, unexpected};
use crate::cluster::{ProposeError, QueryError};
use vestibule_engine::{DirectoryAnswer, DirectoryCommand, DirectoryQuery, RecordBackup, Timestamp};

impl Admin {
    /// Records that the backup which began at `begun_at` was stored and verified.
    pub async fn record_backup(&self, begun_at: Timestamp) -> Result<(), AdminError> {
        match self.propose_to_directory(DirectoryCommand::RecordBackup(RecordBackup { begun_at })).await {
            Err(AdminError::NotProposed(ProposeError::Malformed(_))) => {
                Err(AdminError::Failed("the cluster is not at level 4 yet".to_owned()))
            }
            reported => reported.map(drop),
        }
    }

    /// When the last successful backup of this cluster began, if one is recorded.
    pub async fn last_backup(&self) -> Result<Option<Timestamp>, AdminError> {
        match self.query_directory(DirectoryQuery::LastBackup, TIMEOUT).await {
            Ok(DirectoryAnswer::LastBackup(at)) => Ok(at),
            Ok(other) => Err(unexpected(&other)),
            // Nodes of an older release record no backups.
            Err(AdminError::NotRead(QueryError::Malformed(_))) => Ok(None),
            Err(error) => Err(error),
        }
    }
}
