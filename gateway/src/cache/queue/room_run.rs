//! A room's run in the cache. Its name and end come from the room's record.

use super::QueueData;
use crate::common::error::ServiceError;
use parking_lot::Mutex;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use vestibule_cluster::Consistency;
use vestibule_engine::{GetRoomOfRun, RoomId, RoomRecord, Timestamp};

pub(crate) struct RoomRun {
    pub(in crate::cache) queue: QueueData,
    pub(in crate::cache) room: RoomId,
    details: Mutex<RunDetails>,
    is_behind_proxy: AtomicBool,
}

struct RunDetails {
    name: String,
    ends_at: Timestamp,
}

impl From<&RoomRecord> for RunDetails {
    fn from(room: &RoomRecord) -> Self {
        Self { name: room.settings.name.clone(), ends_at: room.ends_at() }
    }
}

impl RoomRun {
    pub(in crate::cache) fn new(queue: QueueData, room: &RoomRecord) -> Arc<Self> {
        let details = Mutex::new(room.into());
        Arc::new(Self { queue, room: room.room, details, is_behind_proxy: AtomicBool::new(false) })
    }

    /// The room's name.
    pub(crate) fn name(&self) -> String {
        self.details.lock().name.clone()
    }

    pub(crate) fn ends_at(&self) -> Timestamp {
        self.details.lock().ends_at
    }

    /// Whether a proxy has asked this gateway about an admitted visitor.
    pub(crate) fn is_behind_proxy(&self) -> bool {
        self.is_behind_proxy.load(Ordering::Relaxed)
    }

    pub(crate) fn record_proxy(&self) {
        self.is_behind_proxy.store(true, Ordering::Relaxed);
    }

    pub(in crate::cache) async fn read_schedule(&self, consistency: Consistency) -> Result<(), ServiceError> {
        let found = self.queue.cluster.ask(GetRoomOfRun(self.queue.id), consistency).await;
        self.queue.record_schedule_read();
        if let Some(room) = found? {
            *self.details.lock() = RunDetails::from(&room);
        }
        Ok(())
    }
}
