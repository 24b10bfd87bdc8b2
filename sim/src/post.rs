//! Simulated outbox routing: one sink with two receivers.

use vestibule_engine::{Event, EventRecord, GroupId, Lane, OutboxMessage};

/// The sink that the relays of a run share.
pub(crate) const SINK: &str = "post";
/// The sink's receivers.
pub(crate) const RECEIVERS: [u64; 2] = [1, 2];

/// A delivery that a receiver has accepted.
#[derive(Debug, Clone)]
pub struct Arrival {
    /// The source group.
    pub group: GroupId,
    /// The receiver and showtime.
    pub lane: Lane,
    /// The id with which the receiver detects duplicates.
    pub id: String,
    /// The delivered message.
    pub outbox_message: OutboxMessage,
}

/// The lanes for an event. The first receiver gets all showtime events and jobs. The second gets no queue events.
pub(crate) fn lanes_of(record: &EventRecord) -> impl Iterator<Item = Lane> {
    let is_wanted = record.showtime.is_some() || matches!(record.event, Event::JobRequested { .. });
    let wants = move |receiver: &u64| is_wanted && (*receiver == 1 || !record.event.kind().starts_with("queue."));
    RECEIVERS.into_iter().filter(wants).map(|receiver| Lane { receiver, showtime: record.showtime, key: 0 })
}
