//! Leaves the events of a slow but healthy receiver in the log once the dead-letter queue has no room for them.
//!
//! The worker continues to read for the other receivers, and rereads the log for this one as it catches up. The sink
//! is not acknowledged beyond that point, so the others get those events again if the lease moves.

use super::GroupSink;
use super::routing::route;
use futures::StreamExt;
use std::collections::BTreeMap;
use std::time::Duration;
use tokio::time::{Instant, timeout};
use vestibule_engine::{Lane, OutboxMessage, Sequence};

/// A reread stops at this many messages, and starts when the receiver has fewer in the backlog.
pub(super) const REREAD_LEN: usize = 1_000;
const REREAD_TIMEOUT: Duration = Duration::from_secs(3);
/// A receiver is healthy for this long after a delivery, which covers the backoff after a single failure.
const HEALTHY_FOR: Duration = Duration::from_secs(60 * 60);
/// Every receiver counts as healthy at the beginning of a lease, because nothing is known about it yet.
const UNKNOWN_FOR: Duration = Duration::from_secs(60);

pub(super) struct Overflow {
    started_at: Instant,
    healthy_until: BTreeMap<u64, Instant>,
    /// For each receiver that lags, the last event whose messages were buffered.
    lagging: BTreeMap<u64, Sequence>,
    /// The receiver of the last reread, so that receivers take turns.
    last_reread: u64,
}

/// A lagging receiver's next messages.
pub(super) struct Reread {
    pub(super) receiver: u64,
    pub(super) messages: Vec<(Lane, OutboxMessage)>,
    /// The last event examined.
    pub(super) through: Sequence,
}

impl Overflow {
    pub(super) fn new(now: Instant) -> Self {
        Self { started_at: now, healthy_until: BTreeMap::new(), lagging: BTreeMap::new(), last_reread: 0 }
    }

    /// Records a delivery that happened `age` ago.
    pub(super) fn note_delivery(&mut self, receiver: u64, age: Duration, now: Instant) {
        if self.healthy_until.insert(receiver, now + HEALTHY_FOR.saturating_sub(age)).is_none() {
            self.healthy_until.retain(|_, until| now < *until);
        }
    }

    pub(super) fn is_healthy(&self, receiver: u64, now: Instant) -> bool {
        now - self.started_at < UNKNOWN_FOR || self.healthy_until.get(&receiver).is_some_and(|until| now < *until)
    }

    /// Stops buffering a receiver's messages after the event `read`.
    pub(super) fn begin(&mut self, receiver: u64, read: Sequence) {
        self.lagging.entry(receiver).or_insert(read);
    }

    pub(super) fn is_lagging(&self, receiver: u64) -> bool {
        self.lagging.contains_key(&receiver)
    }

    /// The last event that was buffered for every receiver, if any receiver lags.
    pub(super) fn buffered_through(&self) -> Option<Sequence> {
        self.lagging.values().min().copied()
    }

    /// Picks the next lagging receiver that needs messages, and returns it with its last buffered event.
    pub(super) fn next_reread(&mut self, needs_messages: impl Fn(u64) -> bool) -> Option<(u64, Sequence)> {
        let candidates = self.lagging.iter().filter(|(receiver, _)| needs_messages(**receiver));
        let (&receiver, &after) = candidates.min_by_key(|(receiver, _)| **receiver <= self.last_reread)?;
        self.last_reread = receiver;
        Some((receiver, after))
    }

    /// Records a reread. The receiver has caught up if it reached `read`, the worker's last event.
    pub(super) fn advance(&mut self, reread: &Reread, read: Sequence) {
        if reread.through >= read {
            self.lagging.remove(&reread.receiver);
        } else {
            self.lagging.insert(reread.receiver, reread.through);
        }
    }
}

/// Reads a receiver's messages from the events after `after`, up to `last`. An error or a timeout ends it early.
pub(super) async fn reread(target: GroupSink, receiver: u64, after: Sequence, last: Sequence) -> Reread {
    let mut found = Reread { receiver, messages: Vec::new(), through: after };
    let read = async {
        let mut events = target.context.cluster.watch(target.group, after + 1);
        while found.through < last && found.messages.len() < REREAD_LEN {
            let Some(Ok(record)) = events.next().await else { break };
            let lanes = route(&target, &record).await.into_iter().filter(|(lane, _)| lane.receiver == receiver);
            found.messages.extend(lanes.map(|(lane, part)| (lane, OutboxMessage { record: record.clone(), part })));
            found.through = record.sequence;
        }
    };
    _ = timeout(REREAD_TIMEOUT, read).await;
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn delivery_under_an_earlier_lease_counts_for_the_rest_of_its_hour() {
        let start = Instant::now();
        let minute = Duration::from_secs(60);
        let mut overflow = Overflow::new(start);
        overflow.note_delivery(1, 50 * minute, start);
        overflow.note_delivery(2, 70 * minute, start);
        let health_after = |minutes: u32| [1, 2, 3].map(|it| overflow.is_healthy(it, start + minutes * minute));
        assert_eq!(health_after(9), [true, false, false]);
        assert_eq!(health_after(10), [false; 3]);
    }
}
