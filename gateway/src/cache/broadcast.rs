//! The clients of one stream: each message is written once for all of them.

use super::seats::RenderedSeats;
use bytes::Bytes;
use parking_lot::Mutex;
use tokio::sync::broadcast::{self, Receiver, Sender, WeakSender};

/// The most messages about seats that wait for a client. One that is further behind is disconnected.
const MESSAGES_MAX: usize = 64;

/// The clients of both streams of one showtime.
pub(crate) struct Broadcasters {
    /// Only the newest status waits for a client.
    pub(crate) queue: Broadcaster<StatusEvent>,
    pub(crate) seats: Broadcaster<RenderedSeats>,
}

impl Broadcasters {
    pub(crate) fn new() -> Self {
        Self { queue: Broadcaster::new(1), seats: Broadcaster::new(MESSAGES_MAX) }
    }
}

/// The clients of one stream. While there are any, a task writes for all of them.
pub(crate) struct Broadcaster<T> {
    /// Only the task owns the sender: if it fails, its clients are disconnected, and the next one starts a new task.
    sender: Mutex<Option<WeakSender<T>>>,
    capacity: usize,
}

impl<T: Clone> Broadcaster<T> {
    fn new(waiting_max: usize) -> Self {
        Self { sender: Mutex::new(None), capacity: waiting_max }
    }

    /// Adds a client. If no task writes, `start` must spawn one.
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

    /// Whether the task should go on writing. If not, the next client starts a new one.
    pub(crate) fn has_subscribers(&self, sender: &Sender<T>) -> bool {
        let mut current = self.sender.lock();
        if sender.receiver_count() == 0 {
            *current = None;
        }
        current.is_some()
    }
}

/// A status as an event. Two are equal if nothing happened to this showtime in between: the sequence alone also counts
/// changes of others.
#[derive(Debug, Clone)]
pub(crate) struct StatusEvent {
    pub(crate) history: u64,
    pub(crate) chain: [u8; 32],
    pub(crate) rate_achieved: u32,
    pub(crate) event: Bytes,
}

impl PartialEq for StatusEvent {
    fn eq(&self, other: &Self) -> bool {
        (self.history, self.chain, self.rate_achieved) == (other.history, other.chain, other.rate_achieved)
    }
}
