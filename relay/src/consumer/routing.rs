//! Routes events to lanes, for both the log reader and catch-up.

use super::GroupSink;
use crate::context::RETRY_DELAY;
use tokio::time::sleep;
use vestibule_engine::{EventRecord, Lane, OutboxMessage, Sequence, ShowtimeId};

/// A batch of routed messages.
#[derive(Default)]
pub(super) struct ReadBatch {
    pub(super) messages: Vec<(Lane, OutboxMessage)>,
    /// The last event examined; `None` for synthetic catch-up events.
    pub(super) through: Option<Sequence>,
    /// Whether dead-lettered lanes were manually retried or dropped.
    pub(super) dead_letters_changed: bool,
}

/// Retries until routing succeeds, because no event may be skipped. A rehearsal's events go to no lane.
pub(super) async fn route(target: &GroupSink, record: &EventRecord) -> Vec<(Lane, u64)> {
    if record.showtime.is_some_and(ShowtimeId::is_rehearsal) {
        return Vec::new();
    }
    loop {
        match target.deliverer.route(record).await {
            Ok(lanes) => return lanes,
            Err(error) => tracing::debug!(group = %target.group, %error, "cannot route event, retrying"),
        }
        sleep(RETRY_DELAY).await;
    }
}
