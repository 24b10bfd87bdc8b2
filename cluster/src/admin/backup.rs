//! The time of the last successful backup, whether continuous backup is expected, and the sales that a restore has paused.

use super::{Admin, AdminError, TIMEOUT};
use crate::cluster::{Cluster, Consistency};
use futures::{StreamExt, TryStreamExt};
use std::time::Duration;
use vestibule_engine::{
    DirectoryCommand, Envelope, ExpectContinuousBackup, ExpectsContinuousBackup, GetLastBackup, GetPausedByRestore,
    GroupId, InGroup, RecordBackup, RequestId, ResumeQueue, Shard, ShardCommand, ShowtimeId, Timestamp,
};

impl Admin {
    /// The sales that `ctl restore` has paused, and nobody has resumed. `timeout` applies to each group.
    pub async fn paused_sales(&self, timeout: Duration) -> Result<Vec<ShowtimeId>, AdminError> {
        let cluster: &dyn Cluster = &*self.cluster;
        let ask = |group| cluster.ask(InGroup(GroupId(group), GetPausedByRestore), Consistency::Linearizable, timeout);
        let groups = futures::stream::iter(1..=self.group_plan().await?.count);
        Ok(groups.map(ask).buffered(super::processes::GROUP_CONCURRENCY).try_concat().await?)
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
        self.propose_to_directory(DirectoryCommand::RecordBackup(RecordBackup { begun_at })).await.map(drop)
    }

    /// Sets whether `ctl status` expects continuous backup to run.
    pub async fn expect_continuous_backup(&self, is_expected: bool) -> Result<(), AdminError> {
        let command = DirectoryCommand::ExpectContinuousBackup(ExpectContinuousBackup { is_expected });
        self.propose_to_directory(command).await.map(drop)
    }

    /// Whether continuous backup is expected to run. This wakes no quiescent group, and may lag.
    pub async fn expects_continuous_backup(&self) -> Result<bool, AdminError> {
        let cluster: &dyn Cluster = &*self.cluster;
        Ok(cluster.ask(ExpectsContinuousBackup, Consistency::AppliedMin(0), TIMEOUT).await?)
    }

    /// The median of the nodes' clocks, without those that know that they are wrong. Backups are dated with it, so that they
    /// can be compared with the log.
    pub async fn cluster_time(&self) -> Result<Timestamp, AdminError> {
        let overview = self.overview().await;
        let trusted = overview.answers().filter(|it| !it.clock_is_wild && it.now > 0);
        let mut times: Vec<u64> = trusted.map(|it| it.now).collect();
        if times.is_empty() {
            return Err(AdminError::Failed("no node with a correct clock answers".to_owned()));
        }
        times.sort_unstable();
        Ok(Timestamp(times[(times.len() - 1) / 2]))
    }

    /// When the last successful backup of this cluster began, if one is recorded.
    pub async fn last_backup(&self) -> Result<Option<Timestamp>, AdminError> {
        self.read(GetLastBackup, TIMEOUT).await
    }
}
