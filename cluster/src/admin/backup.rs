//! The time of the last successful backup, and the sales that a restore has paused.

use super::{Admin, AdminError, TIMEOUT, unexpected};
use crate::cluster::{Cluster, Consistency, ProposeError, QueryError};
use futures::{StreamExt, TryStreamExt};
use std::time::Duration;
use vestibule_engine::{
    DirectoryAnswer, DirectoryCommand, DirectoryQuery, Envelope, GroupId, RecordBackup, RequestId, ResumeQueue, Shard,
    ShardAnswer, ShardCommand, ShardQuery, ShowtimeId, Timestamp,
};

impl Admin {
    /// The sales that `ctl restore --pause-sales` has paused, and nobody has resumed. `timeout` applies to each group.
    pub async fn paused_sales(&self, timeout: Duration) -> Result<Vec<ShowtimeId>, AdminError> {
        let cluster: &dyn Cluster = &*self.cluster;
        let ask = |group| async move {
            match cluster
                .query::<Shard>(GroupId(group), &ShardQuery::PausedByRestore, Consistency::Linearizable, timeout)
                .await
            {
                Ok((ShardAnswer::Showtimes(paused), _)) => Ok(paused),
                // Nodes of an older release pause no sales.
                Ok(_) | Err(QueryError::Malformed(_)) => Ok(Vec::new()),
                Err(error) => Err(AdminError::from(error)),
            }
        };
        futures::stream::iter(1..=self.group_plan().await?.count)
            .map(ask)
            .buffered(super::processes::GROUP_CONCURRENCY)
            .try_concat()
            .await
    }

    /// Resumes all [paused sales](Self::paused_sales).
    pub async fn resume_sales(&self) -> Result<(), AdminError> {
        let cluster: &dyn Cluster = &*self.cluster;
        for showtime in self.paused_sales(TIMEOUT).await? {
            let envelope = Envelope {
                request: Some(RequestId(self.ids.draw())),
                command: ShardCommand::ResumeQueue(ResumeQueue { showtime }),
            };
            // A refusal means that the sale has closed meanwhile, which also ends the pause.
            cluster.propose::<Shard>(showtime.group(), &envelope, TIMEOUT).await?;
        }
        Ok(())
    }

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
