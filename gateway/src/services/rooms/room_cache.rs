//! The gateway's cache of rooms.

use super::room::Room;
use crate::common::single_flight::SingleFlight;
use crate::common::ttl_cache::TtlCache;
use parking_lot::RwLock;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::RoomId;

/// The TTL of negative cache entries, which keep repeated requests for an unknown id from reaching the directory.
const ABSENT_AGE_MAX: Duration = Duration::from_secs(1);
const ABSENT_MAX: usize = 10_000;
/// The directory holds no more rooms than this, so only deleted rooms can fill the cache.
const ROOMS_MAX: usize = 10_000;

/// Rooms by id, each with the time of its last refresh.
pub(super) struct RoomCache {
    pub(super) rooms: RwLock<BTreeMap<RoomId, (Arc<Room>, Instant)>>,
    absent: TtlCache<RoomId, ()>,
    pub(super) loading: SingleFlight<RoomId, Arc<Room>>,
}

impl Default for RoomCache {
    fn default() -> Self {
        let absent = TtlCache::with_ttl(ABSENT_MAX, ABSENT_AGE_MAX);
        Self { rooms: RwLock::default(), absent, loading: SingleFlight::default() }
    }
}

impl RoomCache {
    /// Stores a room, unless a later version is cached. Returns the cached room.
    pub(super) fn put(&self, room: Room) -> Arc<Room> {
        let id = room.record.room;
        let room = Arc::new(room);
        self.absent.evict(&id);
        let mut rooms = self.rooms.write();
        if rooms.len() >= ROOMS_MAX && !rooms.contains_key(&id) {
            let oldest = rooms.iter().min_by_key(|(_, (_, at))| *at).map(|(id, _)| *id);
            rooms.retain(|id, _| Some(*id) != oldest);
        }
        let later = rooms
            .get(&id)
            .map(|(known, _)| known)
            .filter(|known| known.record.version > room.record.version || known.options_version > room.options_version);
        let room = later.cloned().unwrap_or(room);
        rooms.insert(id, (Arc::clone(&room), Instant::now()));
        room
    }

    pub(super) fn remove(&self, id: RoomId) {
        self.rooms.write().remove(&id);
        self.absent.put(id, ());
    }

    pub(super) fn is_absent(&self, id: RoomId) -> bool {
        self.absent.get_fresh(&id).is_some()
    }

    /// Keeps a room's settings in use while the cluster does not answer, so that admitted visitors still get in.
    pub(super) fn mark_unavailable(&self, id: RoomId) -> Option<Arc<Room>> {
        let mut room = Room::clone(&self.rooms.read().get(&id)?.0);
        room.state = None;
        Some(self.put(room))
    }
}
