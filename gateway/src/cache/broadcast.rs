//! Broadcast channels for live streams. Each message is serialised once for all subscribers.

use bytes::Bytes;
use parking_lot::Mutex;
use tokio::sync::broadcast::{self, Receiver, Sender, WeakSender};

/// The number of seat messages buffered for a client. A client that lags further is disconnected.
pub(super) const SEAT_MESSAGES_MAX: usize = 64;
/// Queue streams are divided into this many cohorts, which get each status in turn.
pub(super) const QUEUE_COHORTS: usize = 64;

/// The broadcast channel of one stream. A publisher task runs while there are subscribers.
pub(crate) struct Broadcaster<T> {
    /// Only the publisher owns the sender. If it fails, its subscribers are disconnected, and the next subscriber
    /// starts a new publisher.
    sender: Mutex<Option<WeakSender<T>>>,
    capacity: usize,
}

impl<T: Clone> Broadcaster<T> {
    pub(super) fn new(waiting_max: usize) -> Self {
        Self { sender: Mutex::new(None), capacity: waiting_max }
    }

    /// Adds a subscriber. If no publisher is running, `start` must spawn one.
    pub(crate) fn subscribe(&self, start: impl FnOnce(Sender<T>)) -> Receiver<T> {
        let mut current = self.sender.lock();
        if let Some(sender) = current.as_ref().and_then(WeakSender::upgrade) {
            return sender.subscribe();
        }
        let (sender, receiver) = broadcast::channel(self.capacity);
        *current = Some(sender.downgrade());
        start(sender);
        receiver
    }

    pub(crate) fn subscriber_count(&self) -> usize {
        self.sender.lock().as_ref().and_then(WeakSender::upgrade).map_or(0, |sender| sender.receiver_count())
    }

    /// Whether the publisher should continue. After `false`, the next subscriber starts a new publisher.
    pub(crate) fn has_subscribers(&self, sender: &Sender<T>) -> bool {
        let mut current = self.sender.lock();
        if sender.receiver_count() == 0 {
            *current = None;
        }
        current.is_some()
    }
}

/// A queue status as a server-sent event. Equality means that this showtime did not change; it ignores the sequence,
/// which other showtimes advance too.
#[derive(Debug, Clone)]
pub(crate) struct StatusEvent {
    pub(crate) history: u64,
    pub(crate) chain: [u8; 32],
    /// Set for a tour's rounds and dates, whose status also changes with the events of the others.
    pub(crate) sequence: Option<u64>,
    pub(crate) rate_achieved: u32,
    pub(crate) details_version: u32,
    pub(crate) terms_version: u32,
    pub(crate) event: Bytes,
}

impl PartialEq for StatusEvent {
    fn eq(&self, other: &Self) -> bool {
        (self.history, self.chain, self.sequence, self.rate_achieved, self.details_version, self.terms_version)
            == (
                other.history,
                other.chain,
                other.sequence,
                other.rate_achieved,
                other.details_version,
                other.terms_version,
            )
    }
}
