//! A group's state machine and snapshots, as openraft's storage.

use crate::checkpoint::{Checkpoints, Reading, Receiving};
use crate::instruments::Instruments;
use crate::state::GroupState;
use crate::types::{LogId, SnapshotMeta, StoredMembership, TypeConfig};
use futures::{Stream, StreamExt};
use openraft::alias::SnapshotOf;
use openraft::storage::{EntryResponder, RaftSnapshotBuilder, RaftStateMachine};
use openraft::{EntryPayload, OptionalSend};
use std::io;
use std::sync::Arc;
use tokio::time::Instant;
use vestibule_engine::GroupId;

/// A snapshot for openraft: this node's own checkpoint, or one from another node.
pub enum SnapshotHandle {
    /// A durable checkpoint of this node.
    Own(OwnCheckpoint),
    /// A complete checkpoint from another node, waiting to be installed.
    Received(Receiving),
}

/// A lazy handle to the group's durable checkpoint, which may have advanced by the time it is opened. Opening is
/// deferred because it can be slow, and openraft requests snapshots in the task that applies entries.
pub struct OwnCheckpoint {
    checkpoints: Checkpoints,
    group: GroupId,
}

impl OwnCheckpoint {
    /// Starts reading the checkpoint.
    pub(crate) async fn open(&self) -> io::Result<Reading> {
        self.checkpoints.begin_read(self.group).await
    }
}

/// A snapshot, as openraft's type.
pub type Snapshot = SnapshotOf<TypeConfig, SnapshotHandle>;

/// A group's state machine, as openraft's storage.
pub struct MachineStore {
    state: Arc<GroupState>,
    checkpoints: Checkpoints,
    instruments: Arc<Instruments>,
}

impl MachineStore {
    /// Creates a store for a group's state that uses checkpoints as snapshots.
    pub fn new(state: Arc<GroupState>, checkpoints: Checkpoints) -> Self {
        Self { state, checkpoints, instruments: Arc::default() }
    }

    /// Records how long applying takes.
    pub(crate) fn with_instruments(self, instruments: Arc<Instruments>) -> Self {
        Self { instruments, ..self }
    }

    async fn copy(&self, reading: &mut Reading) -> io::Result<Receiving> {
        let mut receiving = self.checkpoints.begin_receive(self.state.group()).await?;
        loop {
            let rows = reading.next_page().await?;
            if rows.is_empty() {
                return Ok(receiving);
            }
            receiving = self.checkpoints.put_page(receiving, rows).await?;
        }
    }
}

/// Builds a snapshot by flushing the group's checkpoint.
pub struct CheckpointBuilder {
    state: Arc<GroupState>,
    checkpoints: Checkpoints,
}

fn current_snapshot(state: &GroupState, checkpoints: &Checkpoints) -> Snapshot {
    let saved = checkpoints.saved(state.group());
    let meta = SnapshotMeta { last_log_id: saved.last, last_membership: saved.membership };
    let own = OwnCheckpoint { checkpoints: checkpoints.clone(), group: state.group() };
    Snapshot { meta, snapshot: SnapshotHandle::Own(own) }
}

impl RaftSnapshotBuilder<TypeConfig> for CheckpointBuilder {
    type SnapshotData = SnapshotHandle;

    async fn build_snapshot(&mut self) -> io::Result<Snapshot> {
        self.checkpoints.save(self.state.group()).await?;
        Ok(current_snapshot(&self.state, &self.checkpoints))
    }
}

impl RaftStateMachine<TypeConfig> for MachineStore {
    type SnapshotData = SnapshotHandle;
    type SnapshotBuilder = CheckpointBuilder;

    async fn applied_state(&mut self) -> io::Result<(Option<LogId>, StoredMembership)> {
        Ok(self.state.applied())
    }

    async fn apply<Strm>(&mut self, mut entries: Strm) -> io::Result<()>
    where
        Strm: Stream<Item = io::Result<EntryResponder<TypeConfig>>> + Unpin + OptionalSend,
    {
        while let Some(item) = entries.next().await {
            let (entry, responder) = item?;
            let begun = Instant::now();
            let replies = self.state.apply(&entry)?;
            self.instruments.apply.observe_duration(begun.elapsed());
            if let Some(responder) = responder {
                responder.send(replies);
            }
            // Many entries in a row, as after a restart, must not block the other groups.
            if matches!(entry.payload, EntryPayload::Normal(_)) {
                tokio::task::consume_budget().await;
            }
        }
        Ok(())
    }

    async fn get_snapshot_builder(&mut self) -> CheckpointBuilder {
        CheckpointBuilder { state: self.state.clone(), checkpoints: self.checkpoints.clone() }
    }

    async fn install_snapshot(&mut self, meta: &SnapshotMeta, snapshot: SnapshotHandle) -> io::Result<()> {
        let receiving = match snapshot {
            SnapshotHandle::Received(receiving) => receiving,
            SnapshotHandle::Own(own) => self.copy(&mut own.open().await?).await?,
        };
        self.checkpoints.install(receiving, meta.last_log_id, meta.last_membership.clone()).await
    }

    async fn get_current_snapshot(&mut self) -> io::Result<Option<Snapshot>> {
        let snapshot = current_snapshot(&self.state, &self.checkpoints);
        Ok(snapshot.meta.last_log_id.is_some().then_some(snapshot))
    }
}
