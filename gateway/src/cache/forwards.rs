//! Forwarding from the former id of a showtime that has moved to a dedicated group.
//!
//! The directory records a relocation as a replacement. A replaced sale keeps its buyers and its id, whereas a
//! relocated one is the same sale under a new id. The successor's draw secret tells the two apart: see
//! [`vestibule_engine::mark_as_relocated`].

use crate::common::error::ServiceError;
use crate::common::single_flight::SingleFlight;
use lru::LruCache;
use parking_lot::Mutex;
use std::num::NonZeroUsize;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_cluster::{ClusterCalls, Consistency};
use vestibule_engine::{GetShowtimeRecord, GetSuccession, GroupId, ShowtimeId, ShowtimeRecord, ShowtimeState};

const CAPACITY: usize = 50_000;
/// An id that did not forward is looked up again after this long, in the background.
const REFRESH_AFTER: Duration = Duration::from_secs(5);
/// Beyond this age, callers wait up to [`WAIT_MAX`] for the lookup.
const STALE_AFTER: Duration = Duration::from_secs(10);
const WAIT_MAX: Duration = Duration::from_millis(300);
/// The maximum number of relocations of one showtime that are followed.
pub(super) const HOPS_MAX: usize = 100;

/// The id that a showtime had before its last relocation.
pub(crate) fn relocated_from(record: &ShowtimeRecord) -> Option<ShowtimeId> {
    vestibule_engine::relocated_from(&record.draw_secret)
}

#[derive(Clone, Copy)]
enum Entry {
    /// A forward is permanent.
    ForwardsTo(ShowtimeId),
    /// The id did not forward at this time.
    Unmoved(Instant),
}

/// Maps the former ids of showtimes and drafts to their current ids.
pub(crate) struct ForwardCache {
    cluster: ClusterCalls,
    entries: Mutex<LruCache<ShowtimeId, Entry>>,
    reading: SingleFlight<ShowtimeId, Option<ShowtimeId>>,
}

impl ForwardCache {
    pub(crate) fn new(cluster: ClusterCalls) -> Arc<Self> {
        let entries = Mutex::new(LruCache::sparse(NonZeroUsize::new(CAPACITY).unwrap_or(NonZeroUsize::MIN)));
        Arc::new(Self { cluster, entries, reading: SingleFlight::default() })
    }

    /// The current id of a showtime. It is up to ten seconds stale, and older while the directory does not respond.
    pub(crate) async fn resolve(self: &Arc<Self>, mut id: ShowtimeId) -> ShowtimeId {
        for _ in 0..HOPS_MAX {
            let Some(next) = self.next_id(id).await else { break };
            id = next;
        }
        id
    }

    /// Like [`resolve`](Self::resolve), with linearizable reads.
    pub(crate) async fn resolve_now(&self, mut id: ShowtimeId) -> Result<ShowtimeId, ServiceError> {
        for _ in 0..HOPS_MAX {
            let Some(next) = self.read(id, Consistency::Linearizable).await? else { break };
            id = next;
        }
        Ok(id)
    }

    /// Whether a recent lookup found that this id does not forward.
    pub(crate) fn is_unmoved(&self, id: ShowtimeId) -> bool {
        matches!(self.entries.lock().peek(&id), Some(Entry::Unmoved(at)) if at.elapsed() < REFRESH_AFTER)
    }

    /// Records a forward that this gateway has made.
    pub(crate) fn insert(&self, former: ShowtimeId, current: ShowtimeId) {
        self.entries.lock().put(former, Entry::ForwardsTo(current));
    }

    async fn next_id(self: &Arc<Self>, id: ShowtimeId) -> Option<ShowtimeId> {
        let known = self.entries.lock().get(&id).copied();
        let age = match known {
            Some(Entry::ForwardsTo(next)) => return Some(next),
            Some(Entry::Unmoved(at)) => at.elapsed(),
            None => Duration::MAX,
        };
        if age < REFRESH_AFTER || self.cluster.is_silent(GroupId::DIRECTORY) {
            return None;
        }
        let cache = Arc::clone(self);
        let pending = self.reading.start(id, || async move { cache.read(id, Consistency::AppliedMin(0)).await });
        if age < STALE_AFTER {
            return None;
        }
        // Boxed, so that this future does not enlarge the future of every request.
        match Box::pin(tokio::time::timeout(WAIT_MAX, pending.wait())).await {
            Ok(Ok(next)) => next,
            // Spare other callers the wait for this attempt.
            _ => self.record_unmoved(id),
        }
    }

    async fn read(&self, id: ShowtimeId, consistency: Consistency) -> Result<Option<ShowtimeId>, ServiceError> {
        let successor = self.cluster.ask(GetSuccession(id), consistency).await?.successor;
        if let Some(successor) = successor
            && let Some(record) = self.cluster.read(GetShowtimeRecord(successor)).await?
            && record.state != ShowtimeState::Provisioning
            // A draft that was published under another id has no record.
            && (relocated_from(&record) == Some(id) || self.cluster.read(GetShowtimeRecord(id)).await?.is_none())
        {
            self.insert(id, successor);
            return Ok(Some(successor));
        }
        Ok(self.record_unmoved(id))
    }

    /// Records that an id does not forward, unless a forward is known already. Returns that forward.
    fn record_unmoved(&self, id: ShowtimeId) -> Option<ShowtimeId> {
        let mut entries = self.entries.lock();
        if let Some(&Entry::ForwardsTo(next)) = entries.peek(&id) {
            return Some(next);
        }
        entries.put(id, Entry::Unmoved(Instant::now()));
        None
    }
}
