//! Refreshes what the directory stores about a queue: a showtime's time and venue, a tour's dates, or a room's name and end.

use super::QueueData;
use crate::common::error::ServiceError;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::GroupId;

/// A schedule this old is refreshed.
const REFRESH_AFTER: Duration = Duration::from_secs(10);
/// Beyond this age, callers wait up to [`WAIT_MAX`] for the refresh.
const STALE_AFTER: Duration = Duration::from_secs(15);
pub(super) const WAIT_MAX: Duration = Duration::from_millis(300);

impl QueueData {
    /// Starts `read` if the schedule is old. It is told whether there was an earlier read.
    pub(in crate::cache) async fn refresh_schedule_if_stale<F>(&self, read: impl FnOnce(bool) -> F)
    where
        F: Future<Output = Result<(), ServiceError>> + Send + 'static,
    {
        let read_at = *self.schedule_read_at.lock();
        let age = read_at.map_or(Duration::MAX, |at| at.elapsed());
        if age < REFRESH_AFTER || self.cluster.is_silent(GroupId::DIRECTORY) {
            return;
        }
        let pending = self.reading_schedule.start((), || read(read_at.is_some()));
        if age > STALE_AFTER && tokio::time::timeout(WAIT_MAX, pending.wait()).await.is_err() {
            // Keep the stale value, and spare other callers the wait for this attempt.
            self.record_schedule_read();
        }
    }

    /// A failed read also counts, so that an unavailable directory is not asked for every request.
    pub(in crate::cache) fn record_schedule_read(&self) {
        *self.schedule_read_at.lock() = Some(Instant::now());
    }

    /// Forces a schedule refresh on the next access.
    pub(in crate::cache) fn invalidate_schedule(&self) {
        *self.schedule_read_at.lock() = None;
    }
}
