//! Looks up rooms through a cache that is refreshed in the background.

use super::room::Room;
use super::service::RoomService;
use crate::common::error::{ServiceError, no_such_room};
use std::sync::Arc;
use std::time::Duration;
use vestibule_cluster::Consistency;
use vestibule_engine::{GetRoom, QueueState, RoomId, RoomRecord, ShardCommand};

/// A room this old is refreshed in the background.
const REFRESH_AFTER: Duration = Duration::from_secs(2);
/// Beyond this age, callers wait up to [`WAIT_MAX`] for the refresh.
const STALE_AFTER: Duration = Duration::from_secs(10);
const WAIT_MAX: Duration = Duration::from_secs(1);

impl RoomService {
    /// A room, if a recent copy is in memory. It never waits. On `None`, call [`room`](Self::room).
    pub(crate) fn cached_room(self: &Arc<Self>, id: RoomId) -> Option<Arc<Room>> {
        let (room, age) = self.cache.rooms.read().get(&id).map(|(room, at)| (Arc::clone(room), at.elapsed()))?;
        if (REFRESH_AFTER..STALE_AFTER).contains(&age) {
            drop(self.cache.loading.start(id, || Arc::clone(self).refresh_room(id)));
        }
        (age < STALE_AFTER).then_some(room)
    }

    /// Whether the cache has an entry for this id, which may be stale or negative.
    pub(crate) fn has_cache_entry(&self, id: RoomId) -> bool {
        let is_cached = self.cache.rooms.read().contains_key(&id);
        is_cached || self.cache.is_absent(id)
    }

    /// A room, a few seconds stale at most. While the cluster does not answer, this returns the last known settings
    /// without a [state](Room::state), and fails only for a room that this gateway has never loaded.
    pub(crate) async fn room(self: &Arc<Self>, id: RoomId) -> Result<Arc<Room>, ServiceError> {
        if let Some(room) = self.cached_room(id) {
            return Ok(room);
        }
        if self.cache.is_absent(id) {
            return Err(no_such_room());
        }
        let loading = self.cache.loading.join(id, || Arc::clone(self).refresh_room(id));
        if !self.cache.rooms.read().contains_key(&id) {
            return loading.await;
        }
        match tokio::time::timeout(WAIT_MAX, loading).await {
            Ok(loaded) => loaded,
            Err(_) => self.cache.mark_unavailable(id).ok_or_else(no_such_room),
        }
    }

    async fn refresh_room(self: Arc<Self>, id: RoomId) -> Result<Arc<Room>, ServiceError> {
        let mut loaded = self.load_room(id, Consistency::AppliedMin(0)).await;
        // A replica that lags may not have a new room yet.
        if loaded.as_ref().is_err_and(ServiceError::is_not_found) {
            loaded = self.load_room(id, Consistency::Linearizable).await;
        }
        match loaded {
            Err(error) if error.is_not_found() => {
                self.cache.remove(id);
                Err(error)
            }
            Err(error) => self.cache.mark_unavailable(id).ok_or(error),
            loaded => loaded,
        }
    }

    pub(super) async fn read_room(&self, id: RoomId, consistency: Consistency) -> Result<RoomRecord, ServiceError> {
        self.ctx.cluster.ask(GetRoom(id), consistency).await?.ok_or_else(no_such_room)
    }

    /// Reads a room and the state of its run, and caches them.
    pub(super) async fn load_room(&self, id: RoomId, consistency: Consistency) -> Result<Arc<Room>, ServiceError> {
        self.with_run(self.read_room(id, consistency).await?, consistency == Consistency::Linearizable).await
    }

    /// Adds the state of its run to a room, and caches them. `is_linearizable` says how the record was read.
    pub(super) async fn with_run(&self, record: RoomRecord, is_linearizable: bool) -> Result<Arc<Room>, ServiceError> {
        let options = self.read_options(&record, is_linearizable).await?;
        let mut room = Room::new(record, options);
        if room.record.ends_at() <= self.ctx.clock.now() {
            room.state = Some(QueueState::Closed);
            return Ok(self.cache.put(room));
        }
        let run = self.read_run(&mut room, is_linearizable).await;
        if run.as_ref().is_err_and(ServiceError::is_not_found) {
            if !is_linearizable {
                return Err(no_such_room());
            }
            // Provisioning was interrupted, or a restored backup of the run's group is older than the directory's.
            if self.provision_run(&room.record).await.is_ok() {
                let _ = self.read_run(&mut room, true).await;
            }
        }
        Ok(self.cache.put(room))
    }

    /// After a failure, the room has no state.
    async fn read_run(&self, room: &mut Room, is_linearizable: bool) -> Result<(), ServiceError> {
        let run = self.ctx.cache.queue(room.record.run.own_queue()).await?;
        let status = if is_linearizable { run.status_now().await? } else { run.status().await? };
        room.sale = status.view.sale.clone();
        room.waiting = status.view.joined.saturating_sub(status.view.cursor);
        room.state = status.stale_age().is_none().then_some(status.view.state);
        Ok(())
    }

    /// Creates a room's current run in its group, or updates its idle timeout and purge deadline. Idempotent.
    pub(super) async fn provision_run(&self, record: &RoomRecord) -> Result<(), ServiceError> {
        let command = ShardCommand::PutRoomRun(Box::new(record.put_run()));
        self.ctx.cluster.shard_idempotent(record.run.group(), command).await?.outcome()?;
        self.ctx.cache.record_created(record.run);
        Ok(())
    }
}
