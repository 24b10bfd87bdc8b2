//! Refreshes what the directory stores about a queue: a showtime's time and venue, a tour's dates, or a room's name and end.

use super::{Queue, QueueData};
use crate::common::error::ServiceError;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_cluster::Consistency;
use vestibule_engine::GroupId;

/// A schedule this old is refreshed.
const REFRESH_AFTER: Duration = Duration::from_secs(10);
/// Beyond this age, callers wait up to [`WAIT_MAX`] for the refresh.
const STALE_AFTER: Duration = Duration::from_secs(15);
pub(super) const WAIT_MAX: Duration = Duration::from_millis(300);

impl Queue {
    pub(crate) async fn refresh_schedule_if_stale(&self) {
        let data = self.data();
        let age = data.schedule_read_at.lock().map_or(Duration::MAX, |at| at.elapsed());
        if age < REFRESH_AFTER || data.cluster.is_silent(GroupId::DIRECTORY) {
            return;
        }
        let queue = self.clone();
        let read = || async move {
            queue.read_schedule(Consistency::AppliedMin(0)).await?;
            if age < Duration::MAX
                && let Some(showtime) = queue.showtime()
            {
                showtime.read_seat_map_version().await?;
            }
            Ok(())
        };
        let pending = data.reading_schedule.start((), read);
        if age > STALE_AFTER && tokio::time::timeout(WAIT_MAX, pending.wait()).await.is_err() {
            // Keep the stale value, and spare other callers the wait for this attempt.
            data.record_schedule_read();
        }
    }

    pub(crate) async fn read_schedule(&self, consistency: Consistency) -> Result<(), ServiceError> {
        match self {
            Self::Showtime(showtime) => showtime.read_schedule(consistency).await,
            Self::Round(round) => round.read_schedule(consistency).await,
            Self::Run(run) => run.read_schedule(consistency).await,
        }
    }
}

impl QueueData {
    /// A failed read also counts, so that an unavailable directory is not asked for every request.
    pub(in crate::cache) fn record_schedule_read(&self) {
        *self.schedule_read_at.lock() = Some(Instant::now());
    }

    /// Forces a schedule refresh on the next access.
    pub(in crate::cache) fn invalidate_schedule(&self) {
        *self.schedule_read_at.lock() = None;
    }
}
