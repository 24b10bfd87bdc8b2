//! Disaster recovery: builds a backup from stopped nodes' data after a permanent loss of quorum.
//!
//! A survivor's whole log is applied, including entries not known to be committed, because a leader acknowledges an
//! entry before its followers learn of the commit. Recovery works on a copy, so the survivor's data is unchanged.

use super::{BackupWriter, GroupHead, PAGE_LEN};
use crate::checkpoint::Checkpoints;
use crate::data::verify::{VerifyError, copy_files, lock};
use crate::data::{DataDir, DataDirError, parse_identity};
use crate::host::desired_placement::{read_desired_placement, read_group_plan};
use crate::seams::{Spawner, SystemIds, ThreadSpawner};
use crate::state::GroupState;
use crate::types::{NodeId, to_entry, to_position};
use crate::wal::{LogPosition, Wal, WalConfig};
use std::io::{self, Write};
use std::path::Path;
use std::time::Duration;
use vestibule_engine::{GroupId, NodeState, Timestamp};

/// Bytes of the log that are read at a time.
const READ_BYTES: usize = 8 << 20;

/// Why nothing can be recovered from a directory.
#[derive(Debug, thiserror::Error)]
pub enum RecoverError {
    /// The directory is in use, or is not a data directory.
    #[error(transparent)]
    Unusable(#[from] VerifyError),
    /// The copy cannot be opened.
    #[error(transparent)]
    Data(#[from] DataDirError),
    /// The directory cannot be copied or read.
    #[error(transparent)]
    Io(#[from] io::Error),
}

/// A copy of the data of a stopped node.
pub struct Survivor {
    /// The name of its cluster.
    pub cluster: String,
    /// Its node id.
    pub node: NodeId,
    wal: Wal,
    checkpoints: Checkpoints,
    _data: DataDir,
}

/// A group's state, recovered from one survivor.
pub struct Recovered {
    /// The survivor.
    pub node: NodeId,
    /// The last entry that the survivor knew to be committed.
    pub sure_index: u64,
    /// The survivor's last entry. Of two replicas, the one with the higher position has all of the other's committed
    /// entries.
    pub last: LogPosition,
    state: GroupState,
}

impl Survivor {
    /// Copies the directory at `path` into the empty directory `scratch`, and opens the copy. Blocks.
    pub async fn open(path: &Path, scratch: &Path) -> Result<Self, RecoverError> {
        let no_data = || VerifyError::NoData(path.into());
        let identity = std::fs::read_to_string(path.join("identity")).map_err(|error| match error.kind() {
            io::ErrorKind::NotFound => no_data(),
            _ => VerifyError::Io { path: path.into(), source: error },
        })?;
        let (cluster, node, _) = parse_identity(&identity).ok_or_else(no_data)?;
        let _lock = lock(path)?;
        copy_files(path, scratch)?;

        let data = DataDir::open(scratch, cluster, node, &SystemIds)?;
        let store = data.checkpoint_store().map_err(DataDirError::from)?;
        let (checkpoints, task) = Checkpoints::new(store, data.owner(), Duration::from_secs(3_600));
        ThreadSpawner.spawn_blocking_task("checkpointer", Box::pin(task))?;
        let config = WalConfig { ballast_len: 0, ..WalConfig::default() };
        let opened = Wal::open(data.wal_disk()?, data.owner(), config, &ThreadSpawner, None).await;
        let (wal, _) = opened.map_err(|error| io::Error::other(error.to_string()))?;
        Ok(Self { cluster: cluster.to_owned(), node, wal, checkpoints, _data: data })
    }

    /// Recovers a group by applying its whole log. `None` if the node does not host the group.
    pub async fn recover(&self, group: GroupId) -> io::Result<Option<Recovered>> {
        let state = GroupState::open(group, &self.checkpoints).await?;
        let log = self.wal.group(group);
        let applied = || state.applied().0.as_ref().map(to_position);
        let saved = applied();
        let has_gap = log.purged().is_some_and(|purged| state.progress().next_index <= purged.index);
        // Entries of an earlier leader, which a snapshot has replaced.
        let is_superseded = saved.is_some_and(|saved| log.position(saved.index).is_some_and(|found| found != saved));
        let end = log.last().filter(|_| !has_gap && !is_superseded).map_or(0, |last| last.index + 1);
        while state.progress().next_index < end {
            let entries = log.read(state.progress().next_index, end, READ_BYTES).await?;
            if entries.is_empty() {
                return Err(io::Error::other(format!("the log of {group} ends before entry {}", end - 1)));
            }
            for (position, body) in entries {
                state.apply(&to_entry(position, body)?)?;
            }
        }
        let Some(last) = applied() else { return Ok(None) };
        let sure_index = saved.max(log.committed()).map_or(0, |sure| sure.index.min(last.index));
        Ok(Some(Recovered { node: self.node, sure_index, last, state }))
    }

    /// Closes the copy, so that it can be removed.
    pub async fn close(self) -> io::Result<()> {
        self.wal.close().await;
        self.checkpoints.close().await
    }
}

impl Recovered {
    /// The log time of the last command.
    pub fn time(&self) -> Timestamp {
        self.state.log_time()
    }

    /// For the directory: the number of shard groups, and the cluster's nodes with their addresses.
    pub fn cluster(&self) -> (u32, Vec<(NodeId, String)>) {
        let desired = read_desired_placement(&self.state);
        let nodes = desired.nodes.into_iter().filter(|record| record.state != NodeState::Removed);
        (read_group_plan(&self.state).count, nodes.map(|record| (record.node.0, record.address)).collect())
    }

    /// Adds the group to a backup.
    pub fn write<W: Write>(&self, writer: &mut BackupWriter<W>) -> io::Result<()> {
        writer.begin_group(&GroupHead { group: self.state.group(), last: Some(self.last) })?;
        self.state.rows().chunks(PAGE_LEN).try_for_each(|page| writer.rows(page))?;
        writer.end_group().map(drop)
    }
}
