//! The requests in flight on a session. One timer serves all their deadlines.

use slab::Slab;
use std::pin::Pin;
use std::time::Duration;
use tokio::time::{Instant, Sleep, sleep_until};

/// The low bits of a key are its slot. The rest counts insertions, so that a late response matches no newer request.
const SLOT_BITS: u32 = 16;
/// The shortest time between two searches for expired requests, each of which visits all requests.
const SWEEP_INTERVAL_MIN: Duration = Duration::from_millis(5);

/// Values that wait for a response until a deadline. The owner must limit them to [`Self::LEN_MAX`].
#[derive(Debug)]
pub struct PendingRequests<T> {
    slots: Slab<Slot<T>>,
    inserted: u64,
    /// Fires at the earliest deadline or before it. A response leaves it as it is.
    timer: Option<Pin<Box<Sleep>>>,
}

#[derive(Debug)]
struct Slot<T> {
    key: u64,
    deadline: Instant,
    value: T,
}

impl<T> Default for PendingRequests<T> {
    fn default() -> Self {
        Self { slots: Slab::new(), inserted: 0, timer: None }
    }
}

fn slot_of(key: u64) -> usize {
    (key % (1 << SLOT_BITS)) as usize
}

impl<T> PendingRequests<T> {
    /// The maximum number of requests that keys can distinguish.
    pub const LEN_MAX: usize = 1 << SLOT_BITS;

    /// The number of requests.
    pub fn len(&self) -> usize {
        self.slots.len()
    }

    /// Whether there are no requests.
    pub fn is_empty(&self) -> bool {
        self.slots.is_empty()
    }

    /// Adds a request, and returns its key.
    pub fn insert(&mut self, deadline: Instant, value: T) -> u64 {
        match &mut self.timer {
            Some(timer) if deadline < timer.deadline() => timer.as_mut().reset(deadline),
            Some(_) => {}
            None => self.timer = Some(Box::pin(sleep_until(deadline))),
        }
        self.inserted += 1;
        let key = self.inserted << SLOT_BITS | self.slots.vacant_key() as u64;
        self.slots.insert(Slot { key, deadline, value });
        key
    }

    /// Whether this request is still pending.
    pub fn contains(&self, key: u64) -> bool {
        self.slots.get(slot_of(key)).is_some_and(|slot| slot.key == key)
    }

    /// Removes a request. `None` if it has expired or was removed.
    pub fn remove(&mut self, key: u64) -> Option<T> {
        self.contains(key).then(|| self.slots.remove(slot_of(key)).value)
    }

    /// Drops the requests for which `keep` is false.
    pub fn retain(&mut self, mut keep: impl FnMut(&T) -> bool) {
        self.slots.retain(|_, slot| keep(&slot.value));
    }

    /// Waits until requests have expired, and removes them. Cancel-safe.
    pub async fn expired(&mut self) -> Vec<T> {
        loop {
            let Some(timer) = &mut self.timer else { return std::future::pending().await };
            timer.await;
            let now = Instant::now();
            let due = self.slots.iter().filter(|(_, slot)| slot.deadline <= now).map(|(index, _)| index);
            let expired: Vec<T> = Vec::from_iter(due).into_iter().map(|index| self.slots.remove(index).value).collect();
            let next = self.slots.iter().map(|(_, slot)| slot.deadline).min();
            self.timer = next.map(|next| Box::pin(sleep_until(next.max(now + SWEEP_INTERVAL_MIN))));
            if !expired.is_empty() {
                return expired;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn each_request_expires_at_its_own_deadline() {
        let begun = Instant::now();
        let mut pending = PendingRequests::default();
        let keys = [2_000, 300, 500, 500].map(|millis| pending.insert(begun + Duration::from_millis(millis), millis));
        assert_eq!(pending.remove(keys[1]), Some(300));
        assert_eq!((pending.expired().await, begun.elapsed().as_millis()), (vec![500, 500], 500));
        pending.insert(begun + Duration::from_millis(600), 600);
        assert_eq!((pending.expired().await, begun.elapsed().as_millis()), (vec![600], 600));
        assert_eq!((pending.expired().await, begun.elapsed().as_millis()), (vec![2_000], 2_000));
        assert!(tokio::time::timeout(Duration::from_secs(60), pending.expired()).await.is_err());
    }

    #[tokio::test(start_paused = true)]
    async fn late_response_does_not_match_the_next_request_in_its_slot() {
        let mut pending = PendingRequests::default();
        let first = pending.insert(Instant::now(), "first");
        assert_eq!(pending.expired().await, ["first"]);
        let second = pending.insert(Instant::now(), "second");
        assert_eq!(slot_of(first), slot_of(second));
        assert_eq!((pending.remove(first), pending.remove(second)), (None, Some("second")));
    }
}
