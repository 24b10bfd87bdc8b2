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
/// Changes that are remembered because the feed delivered them before the reply.
const DELIVERED_MAX: usize = 8_192;
/// Changes waited for at once; further ones are not waited for.
const AWAITED_MAX: usize = 8_192;

/// A change that a feed delivers exactly once.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Fact {
    /// This hold was created.
    Held(HoldId),
    /// This hold has other seats or places. It may be changed again, also through another gateway: then the first
    /// change that the feed delivers counts.
    Changed(HoldId),
    /// This hold was released.
    Released(HoldId),
    /// This order was paid.
    Purchased(OrderId),
    /// This order was canceled, and its hold with it.
    Canceled(OrderId),
}

impl Fact {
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
    awaited: BTreeMap<u64, (Fact, Instant)>,
    by_fact: BTreeMap<Fact, u64>,
    /// Changes that the feed delivered before the reply, oldest first, and the sequence of each.
    delivered: VecDeque<Fact>,
    delivered_at: BTreeMap<Fact, Sequence>,
    /// The last event that shows a change made through this gateway.
    sequence: Sequence,
}

impl OwnWrites {
    /// This gateway has confirmed this change to a client.
    pub(super) fn answered(&mut self, fact: Fact) {
        self.forget_old();
        if let Some(sequence) = self.delivered_at.remove(&fact) {
            self.sequence = self.sequence.max(sequence);
            return;
        }
        if self.by_fact.contains_key(&fact) || self.awaited.len() >= AWAITED_MAX {
            return;
        }
        self.awaited.insert(self.next, (fact, Instant::now()));
        self.by_fact.insert(fact, self.next);
        self.next += 1;
    }

    /// The feed has delivered an event.
    pub(super) fn delivered(&mut self, record: &EventRecord) {
        let Some(fact) = Fact::of(&record.event) else {
            return;
        };
        if let Some(turn) = self.by_fact.remove(&fact) {
            self.awaited.remove(&turn);
            self.sequence = record.sequence;
            return;
        }
        if self.delivered.len() >= DELIVERED_MAX
            && let Some(oldest) = self.delivered.pop_front()
        {
            self.delivered_at.remove(&oldest);
        }
        self.delivered.push_back(fact);
        self.delivered_at.insert(fact, record.sequence);
    }

    /// A snapshot as of `sequence` replaces events, which the feed will not deliver any more.
    pub(super) fn clear(&mut self, sequence: Sequence) {
        self.awaited.clear();
        self.by_fact.clear();
        self.sequence = sequence;
    }

    /// The last delivered event that shows a change made through this gateway.
    pub(super) fn sequence(&self) -> Sequence {
        self.sequence
    }

    /// Higher than the turn of every change confirmed so far.
    pub(super) fn turn(&self) -> u64 {
        self.next
    }

    /// Whether every change before `turn` was delivered, or is not waited for any longer.
    pub(super) fn is_delivered(&mut self, turn: u64) -> bool {
        self.forget_old();
        self.awaited.first_key_value().is_none_or(|(&first, _)| first >= turn)
    }

    fn forget_old(&mut self) {
        while let Some(entry) = self.awaited.first_entry() {
            let (fact, since) = *entry.get();
            if since.elapsed() < AWAIT_MAX {
                return;
            }
            entry.remove();
            self.by_fact.remove(&fact);
        }
    }
}
