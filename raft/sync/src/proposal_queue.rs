//! A bounded, fair queue of commands for a group's proposer.
//!
//! Each session has its own lane, and the proposer serves the lanes round-robin. So a session with few commands waits
//! for one round, not for the whole backlog. When the queue is full, the newest command of the longest lane is rejected
//! before it starts. Load shedding therefore affects only the session that floods the queue.

use crate::monitor::Monitor;
use std::collections::{BTreeMap, VecDeque};
use std::fmt;

/// The source of a command: a session or, as [`Asker::NODE`], the node itself.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Asker(pub u64);

impl Asker {
    /// The node itself.
    pub const NODE: Self = Self(0);
}

/// A queued item.
pub trait Waiting {
    /// Its length in bytes.
    fn bytes(&self) -> usize;
    /// Whether its caller has stopped waiting.
    fn is_abandoned(&self) -> bool;
}

/// Limits of a queue and of its batches.
#[derive(Debug, Clone, Copy)]
pub struct Bounds {
    /// The maximum number of queued items.
    pub len_max: usize,
    /// The maximum total size of queued items.
    pub bytes_max: usize,
    /// The maximum number of items per batch.
    pub batch_len_max: usize,
    /// The maximum size of a batch. A single item may exceed it.
    pub batch_bytes_max: usize,
}

/// A bounded command queue that serves sessions round-robin.
pub struct ProposalQueue<T> {
    bounds: Bounds,
    lanes: Monitor<Lanes<T>>,
}

impl<T> fmt::Debug for ProposalQueue<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ProposalQueue").field("bounds", &self.bounds).finish_non_exhaustive()
    }
}

struct Lanes<T> {
    /// Each session's queued commands. Empty lanes are removed.
    lanes: BTreeMap<Asker, Lane<T>>,
    /// The sessions that have a lane, in round-robin order and without duplicates.
    turns: VecDeque<Asker>,
    len: usize,
    bytes: usize,
    is_closed: bool,
}

struct Lane<T> {
    waiting: VecDeque<T>,
    bytes: usize,
}

impl<T: Waiting> ProposalQueue<T> {
    /// An empty queue.
    pub fn new(bounds: Bounds) -> Self {
        let lanes = Lanes { lanes: BTreeMap::new(), turns: VecDeque::new(), len: 0, bytes: 0, is_closed: false };
        Self { bounds, lanes: Monitor::new(lanes) }
    }

    /// The number of queued commands.
    pub fn len(&self) -> usize {
        self.lanes.access(|lanes| lanes.len)
    }

    /// Whether the queue is empty.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Whether a full batch is queued.
    pub fn has_full_batch(&self) -> bool {
        self.lanes.access(|lanes| lanes.len >= self.bounds.batch_len_max || lanes.bytes >= self.bounds.batch_bytes_max)
    }

    /// Queues `item`. Returns the items rejected for lack of room: `item` itself, or items of a longer lane.
    #[must_use = "refused commands need an answer"]
    pub fn push(&self, asker: Asker, item: T) -> Vec<T> {
        self.push_all(asker, [item])
    }

    /// Like [`Self::push`] for each item, with one lock and one wake-up for all.
    #[must_use = "refused commands need an answer"]
    pub fn push_all(&self, asker: Asker, items: impl IntoIterator<Item = T>) -> Vec<T> {
        self.lanes.change(|lanes| items.into_iter().flat_map(|item| lanes.push(self.bounds, asker, item)).collect())
    }

    /// Waits for the next batch, taken round-robin from the lanes and skipping abandoned commands. `None` once the
    /// queue is closed. Only one task may call this.
    pub async fn next_batch(&self) -> Option<Vec<T>> {
        self.lanes
            .wait_for(|lanes| {
                if lanes.is_closed {
                    return Some(None);
                }
                let batch = lanes.take_batch(self.bounds);
                (!batch.is_empty()).then_some(Some(batch))
            })
            .await
    }

    /// Closes the queue, and returns the commands that were still queued.
    pub fn close(&self) -> Vec<T> {
        self.lanes.change(|lanes| {
            lanes.is_closed = true;
            lanes.turns.clear();
            lanes.len = 0;
            lanes.bytes = 0;
            std::mem::take(&mut lanes.lanes).into_values().flat_map(|lane| lane.waiting).collect()
        })
    }
}

impl<T: Waiting> Lanes<T> {
    fn push(&mut self, bounds: Bounds, asker: Asker, item: T) -> Vec<T> {
        let Bounds { len_max, bytes_max, .. } = bounds;
        let mut refused = Vec::new();
        if self.is_closed || item.bytes() > bytes_max {
            return vec![item];
        }
        let (own_len, own_bytes) = self.lanes.get(&asker).map_or((0, 0), |lane| (lane.waiting.len(), lane.bytes));
        while self.len >= len_max || self.bytes + item.bytes() > bytes_max {
            let longest = if self.len >= len_max {
                let longest = self.lanes.iter().max_by_key(|(_, lane)| lane.waiting.len());
                longest.filter(|(_, lane)| lane.waiting.len() > own_len + 1)
            } else {
                let longest = self.lanes.iter().max_by_key(|(_, lane)| lane.bytes);
                longest.filter(|(_, lane)| lane.bytes > own_bytes + item.bytes())
            };
            match longest.map(|(asker, _)| *asker) {
                Some(longest) => refused.extend(self.take_newest(longest)),
                None => {
                    refused.push(item);
                    return refused;
                }
            }
        }
        self.add(asker, item);
        refused
    }

    fn add(&mut self, asker: Asker, item: T) {
        self.len += 1;
        self.bytes += item.bytes();
        let turns = &mut self.turns;
        let lane = self.lanes.entry(asker).or_insert_with(|| {
            turns.push_back(asker);
            Lane { waiting: VecDeque::new(), bytes: 0 }
        });
        lane.bytes += item.bytes();
        lane.waiting.push_back(item);
    }

    fn take_newest(&mut self, asker: Asker) -> Option<T> {
        let lane = self.lanes.get_mut(&asker)?;
        let item = lane.waiting.pop_back()?;
        lane.bytes -= item.bytes();
        self.len -= 1;
        self.bytes -= item.bytes();
        if lane.waiting.is_empty() {
            self.lanes.remove(&asker);
            self.turns.retain(|turn| *turn != asker);
        }
        Some(item)
    }

    /// Takes the oldest command of the next lane, unless the command exceeds `bytes_max`.
    fn take_next(&mut self, bytes_max: usize) -> Option<T> {
        let asker = *self.turns.front()?;
        let lane = self.lanes.get_mut(&asker).expect("every scheduled sender has a lane");
        if lane.waiting.front().is_some_and(|item| item.bytes() > bytes_max) {
            return None;
        }
        let item = lane.waiting.pop_front().expect("no lane is empty");
        lane.bytes -= item.bytes();
        self.len -= 1;
        self.bytes -= item.bytes();
        self.turns.pop_front();
        if lane.waiting.is_empty() {
            self.lanes.remove(&asker);
        } else {
            self.turns.push_back(asker);
        }
        Some(item)
    }

    fn take_batch(&mut self, bounds: Bounds) -> Vec<T> {
        let mut batch = Vec::new();
        let mut bytes = 0;
        while batch.len() < bounds.batch_len_max {
            let bytes_max = if batch.is_empty() { usize::MAX } else { bounds.batch_bytes_max.saturating_sub(bytes) };
            let Some(item) = self.take_next(bytes_max) else { break };
            if item.is_abandoned() {
                continue;
            }
            bytes += item.bytes();
            batch.push(item);
        }
        batch
    }
}

#[cfg(all(test, not(loom)))]
mod tests {
    use super::*;
    use futures::FutureExt;

    #[derive(Debug, PartialEq, Eq)]
    struct Item {
        asker: u64,
        number: usize,
        bytes: usize,
        is_abandoned: bool,
    }

    impl Waiting for Item {
        fn bytes(&self) -> usize {
            self.bytes
        }
        fn is_abandoned(&self) -> bool {
            self.is_abandoned
        }
    }

    fn item(asker: u64, number: usize) -> Item {
        Item { asker, number, bytes: 10, is_abandoned: false }
    }

    const BOUNDS: Bounds = Bounds { len_max: 100, bytes_max: 10_000, batch_len_max: 8, batch_bytes_max: 1_000 };

    fn push(queue: &ProposalQueue<Item>, item: Item) -> Vec<(u64, usize)> {
        queue.push(Asker(item.asker), item).into_iter().map(|item| (item.asker, item.number)).collect()
    }

    fn batch(queue: &ProposalQueue<Item>) -> Vec<(u64, usize)> {
        let batch = queue.next_batch().now_or_never().flatten().unwrap_or_default();
        batch.into_iter().map(|item| (item.asker, item.number)).collect()
    }

    #[test]
    fn lanes_are_served_in_turn_and_each_in_order() {
        let queue = ProposalQueue::new(BOUNDS);
        for number in 0..50 {
            assert_eq!(push(&queue, item(1, number)), []);
        }
        for number in 0..2 {
            assert_eq!(push(&queue, item(2, number)), []);
            assert_eq!(push(&queue, item(3, number)), []);
        }
        assert_eq!(batch(&queue), [(1, 0), (2, 0), (3, 0), (1, 1), (2, 1), (3, 1), (1, 2), (1, 3)]);
        assert_eq!(queue.len(), 46);
        assert_eq!(batch(&queue).len(), 8);
    }

    #[test]
    fn flooding_session_is_shed_first() {
        let queue = ProposalQueue::new(BOUNDS);
        for number in 0..100 {
            assert_eq!(push(&queue, item(1, number)), []);
        }
        assert_eq!(push(&queue, item(1, 100)), [(1, 100)], "an item that does not fit is refused");
        // Others get what they need, up to an equal share.
        for number in 0..49 {
            assert_eq!(push(&queue, item(2, number)), [(1, 99 - number)]);
        }
        assert_eq!(push(&queue, item(2, 49)), [(1, 50)]);
        assert_eq!(push(&queue, item(2, 50)), [(2, 50)]);
        assert_eq!(queue.len(), 100);
        let mut served = Vec::new();
        while let more @ [_, ..] = &batch(&queue)[..] {
            served.extend_from_slice(more);
        }
        assert_eq!(served.iter().filter(|(asker, _)| *asker == 1).count(), 50);
        assert!(served.is_sorted_by_key(|(_, number)| *number));
        let left = queue.lanes.access(|lanes| (lanes.len, lanes.bytes, lanes.turns.len(), lanes.lanes.len()));
        assert_eq!(left, (0, 0, 0, 0));
    }

    #[test]
    fn bytes_are_bounded_as_well() {
        let queue = ProposalQueue::new(BOUNDS);
        let long = |asker, number| Item { bytes: 3_000, ..item(asker, number) };
        for number in 0..3 {
            assert_eq!(push(&queue, long(1, number)), []);
        }
        assert_eq!(push(&queue, long(1, 3)), [(1, 3)]);
        assert_eq!(push(&queue, long(2, 0)), [(1, 2)]);
        assert_eq!(
            push(&queue, Item { bytes: 10_001, ..item(3, 0) }),
            [(3, 0)],
            "an item larger than the queue is refused"
        );
        // An oversized item forms its own batch, and does not starve the short one behind it.
        assert_eq!(push(&queue, item(3, 1)), []);
        assert_eq!(batch(&queue), [(1, 0)]);
        assert_eq!(batch(&queue), [(2, 0)]);
        assert_eq!(batch(&queue), [(3, 1)]);
        assert_eq!(batch(&queue), [(1, 1)]);
        assert_eq!(batch(&queue), []);
    }

    #[test]
    fn abandoned_commands_are_skipped() {
        let queue = ProposalQueue::new(BOUNDS);
        for number in 0..10 {
            assert_eq!(push(&queue, Item { is_abandoned: number % 2 == 0, ..item(1, number) }), []);
        }
        assert_eq!(batch(&queue), [(1, 1), (1, 3), (1, 5), (1, 7), (1, 9)]);
        assert_eq!(queue.len(), 0);
    }

    #[tokio::test]
    async fn push_and_close_wake_the_proposer() {
        let queue = std::sync::Arc::new(ProposalQueue::new(BOUNDS));
        let waiter = tokio::spawn({
            let queue = queue.clone();
            async move { (queue.next_batch().await.map(|batch| batch.len()), queue.next_batch().await) }
        });
        tokio::task::yield_now().await;
        assert_eq!(push(&queue, item(1, 0)), []);
        while !queue.is_empty() {
            tokio::task::yield_now().await;
        }
        assert_eq!(queue.close(), []);
        assert_eq!(waiter.await.expect("the waiter does not panic"), (Some(1), None));
        assert_eq!(push(&queue, item(1, 1)), [(1, 1)]);
    }
}
