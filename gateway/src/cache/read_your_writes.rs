//! Read your writes: changes that this gateway has confirmed to a buyer, and that its feed has not delivered yet.
//!
//! The feed comes from any replica, and may lag a heartbeat behind the reply to a buyer. A buyer who then looks at the
//! seats through the same gateway must see the change, so such a request waits a moment for the feed.

use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::{Event, EventRecord, HoldId, OrderId, Sequence};

/// The longest wait for a change. A healthy feed lags much less.
pub(super) const AWAIT_MAX: Duration = Duration::from_millis(250);
/// The maximum number of remembered changes that the feed delivered before the reply.
const DELIVERED_MAX: usize = 8_192;
/// The maximum number of pending changes. Further changes are not awaited.
const AWAITED_MAX: usize = 8_192;

/// A change that a feed delivers exactly once.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum SeatWrite {
    /// This hold was created.
    Held(HoldId),
    /// This hold's seats or standing places changed. If it changes several times, even through another gateway, the
    /// first change that the feed delivers counts.
    Changed(HoldId),
    /// This hold was released.
    Released(HoldId),
    /// This order was paid.
    Purchased(OrderId),
    /// This order was canceled, and its hold with it.
    Canceled(OrderId),
}

impl SeatWrite {
    fn of(event: &Event) -> Option<Self> {
        match event {
            Event::SeatsHeld { hold, .. } => Some(Self::Held(*hold)),
            Event::HoldChanged { hold, .. } => Some(Self::Changed(*hold)),
            Event::HoldReleased { hold, .. } => Some(Self::Released(*hold)),
            Event::SeatsPurchased { order, .. } => Some(Self::Purchased(*order)),
            Event::OrderCanceled { order, .. } => Some(Self::Canceled(*order)),
            _ => None,
        }
    }
}

/// Confirmed changes that the feed has not delivered yet, in the order of their replies.
#[derive(Debug, Default)]
pub(super) struct OwnWrites {
    next: u64,
    awaited: BTreeMap<u64, (SeatWrite, Instant)>,
    by_write: BTreeMap<SeatWrite, u64>,
    /// Changes that the feed delivered before the reply, oldest first, and the sequence of each.
    delivered: VecDeque<SeatWrite>,
    delivered_at: BTreeMap<SeatWrite, Sequence>,
    /// The last event that shows a change made through this gateway.
    sequence: Sequence,
}

impl OwnWrites {
    /// This gateway has confirmed this change to a client.
    pub(super) fn record_confirmed(&mut self, write: SeatWrite) {
        self.evict_expired();
        if let Some(sequence) = self.delivered_at.remove(&write) {
            self.sequence = self.sequence.max(sequence);
            return;
        }
        if self.by_write.contains_key(&write) || self.awaited.len() >= AWAITED_MAX {
            return;
        }
        self.awaited.insert(self.next, (write, Instant::now()));
        self.by_write.insert(write, self.next);
        self.next += 1;
    }

    /// The feed has delivered an event.
    pub(super) fn delivered(&mut self, record: &EventRecord) {
        let Some(write) = SeatWrite::of(&record.event) else {
            return;
        };
        if let Some(turn) = self.by_write.remove(&write) {
            self.awaited.remove(&turn);
            self.sequence = record.sequence;
            return;
        }
        if self.delivered.len() >= DELIVERED_MAX
            && let Some(oldest) = self.delivered.pop_front()
        {
            self.delivered_at.remove(&oldest);
        }
        self.delivered.push_back(write);
        self.delivered_at.insert(write, record.sequence);
    }

    /// A snapshot as of `sequence` replaces events, which the feed will not deliver any more.
    pub(super) fn clear(&mut self, sequence: Sequence) {
        self.awaited.clear();
        self.by_write.clear();
        self.sequence = sequence;
    }

    /// The last delivered event that shows a change made through this gateway.
    pub(super) fn sequence(&self) -> Sequence {
        self.sequence
    }

    /// A number above that of every change confirmed so far.
    pub(super) fn watermark(&self) -> u64 {
        self.next
    }

    /// Whether every change numbered below `turn` was delivered or has timed out.
    pub(super) fn is_delivered(&mut self, turn: u64) -> bool {
        self.evict_expired();
        self.awaited.first_key_value().is_none_or(|(&first, _)| first >= turn)
    }

    fn evict_expired(&mut self) {
        while let Some(entry) = self.awaited.first_entry() {
            let (write, since) = *entry.get();
            if since.elapsed() < AWAIT_MAX {
                return;
            }
            entry.remove();
            self.by_write.remove(&write);
        }
    }
}
