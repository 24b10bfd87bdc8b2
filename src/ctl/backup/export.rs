//! Copies the state of a running cluster to a local file, group by group.

use anyhow::{Context, anyhow, bail};
use std::fs::File;
use std::io::{self, Seek, SeekFrom};
use std::sync::Arc;
use std::time::{Duration, Instant};
use vestibule_cluster::admin::Admin;
use vestibule_cluster::{Cluster, Consistency, GrpcCluster};
use vestibule_engine::{GetGroups, GroupId};
use vestibule_raft::data::backup::{BackupHead, BackupWriter, GroupHead};
use vestibule_raft::seams::SystemIds;

/// How long the cluster may be unresponsive before the backup fails.
const TIMEOUT: Duration = Duration::from_secs(60);
const RETRY_DELAY: Duration = Duration::from_millis(500);
/// How often a group's transfer may be interrupted before the backup fails.
const ATTEMPTS_MAX: u32 = 20;

async fn group_count(cluster: &dyn Cluster) -> anyhow::Result<u32> {
    let groups = cluster.ask(GetGroups, Consistency::Linearizable, TIMEOUT).await?;
    Ok(u32::try_from(groups.len())?)
}

/// The header of a backup that begins now.
pub(super) async fn head(cluster: &Arc<GrpcCluster>) -> anyhow::Result<BackupHead> {
    let deadline = Instant::now() + TIMEOUT;
    let name = loop {
        match cluster.cluster_name(&[]).await {
            // One attempt waits only briefly, and a busy node may need longer.
            Err(status) if status.code() == tonic::Code::DeadlineExceeded && Instant::now() < deadline => {
                tokio::time::sleep(RETRY_DELAY).await;
            }
            named => break named.map_err(|status| anyhow!("{}", status.message()))?,
        }
    };
    let groups = group_count(&**cluster).await?;
    let admin = Admin::new(cluster.clone(), Arc::new(SystemIds));
    Ok(BackupHead { cluster: name, begun_at: admin.cluster_time().await?, groups })
}

/// The metadata group's history id. A new or restored cluster gets one within seconds.
pub(super) async fn history(cluster: &GrpcCluster) -> anyhow::Result<u64> {
    let deadline = Instant::now() + TIMEOUT;
    let mut history = None;
    while history.is_none_or(|it| it == 0) && Instant::now() < deadline {
        let seeds = cluster.seeds();
        let answers = futures::future::join_all(
            seeds.iter().map(|seed| cluster.status(seed, cluster.scale_timeout(4 * RETRY_DELAY))),
        )
        .await;
        let groups = answers.into_iter().flatten().flat_map(|status| status.groups);
        history = groups.filter(|it| it.group == GroupId::DIRECTORY.0).map(|it| it.history).max();
        tokio::time::sleep(RETRY_DELAY / 10).await;
    }
    history.context("no node reports its status")
}

/// Writes a backup to an empty file. A pipe would not do, because an interrupted group is written again.
pub(super) async fn write(cluster: &GrpcCluster, head: &BackupHead, file: &File) -> anyhow::Result<()> {
    let mut writer = BackupWriter::new(file.try_clone()?, head)?;
    for group in (0..=head.groups).map(GroupId) {
        let mark = writer.mark();
        let mut deadline = Instant::now() + TIMEOUT;
        let mut attempts = 0;
        let mut has_rows = false;
        while let Err(error) = write_group(cluster, group, &mut writer, &mut has_rows).await {
            // The group's leader may have changed during the transfer.
            if std::mem::take(&mut has_rows) {
                attempts += 1;
                deadline = Instant::now() + TIMEOUT;
            }
            if Instant::now() > deadline || attempts == ATTEMPTS_MAX || error.downcast_ref::<io::Error>().is_some() {
                return Err(error).with_context(|| format!("no backup of {group}"));
            }
            tracing::info!(
                event = "backup_retrying",
                %group,
                error = format!("{error:#}"),
                "retrying the backup of a group"
            );
            tokio::time::sleep(RETRY_DELAY).await;
            writer.rewind(mark.clone(), |file, len| {
                file.set_len(len)?;
                file.seek(SeekFrom::Start(len)).map(drop)
            })?;
        }
        // The directory in the file must name no group that the file lacks.
        if group == GroupId::DIRECTORY && group_count(cluster).await? != head.groups {
            bail!("groups were added while the backup was starting: run it again");
        }
    }
    writer.finish()?.sync_all()?;
    Ok(())
}

/// Writes one group. Sets `has_rows` once any rows arrive.
async fn write_group(
    cluster: &GrpcCluster,
    group: GroupId,
    writer: &mut BackupWriter<File>,
    has_rows: &mut bool,
) -> anyhow::Result<()> {
    let explain = |status: tonic::Status| anyhow::anyhow!("{}", status.message().to_owned());
    let mut taken = cluster.backup(group).await.map_err(explain)?;
    writer.begin_group(&GroupHead { group, last: taken.last })?;
    while let Some(rows) = taken.rows().await.map_err(explain)? {
        writer.rows(&rows)?;
        *has_rows = true;
    }
    writer.end_group()?;
    Ok(())
}
