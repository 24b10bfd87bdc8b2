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
    delivered_at: BTreeMap<u64, Instant>,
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
        Self { started_at: now, delivered_at: BTreeMap::new(), lagging: BTreeMap::new(), last_reread: 0 }
    }

    pub(super) fn note_delivery(&mut self, receiver: u64, now: Instant) {
        if self.delivered_at.insert(receiver, now).is_none() {
            self.delivered_at.retain(|_, at| now - *at < HEALTHY_FOR);
        }
    }

    pub(super) fn is_healthy(&self, receiver: u64, now: Instant) -> bool {
        now - self.started_at < UNKNOWN_FOR
            || self.delivered_at.get(&receiver).is_some_and(|at| now - *at < HEALTHY_FOR)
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
