//! The trait for a delivery channel: it selects events and delivers them.

use crate::flow::Destination;
use futures::future::BoxFuture;
use std::time::Duration;
use vestibule_cluster::CallError;
use vestibule_engine::{EventRecord, GroupId, Lane, OutboxMessage};

/// Delivers one sink's events from all groups. The relay handles ordering, retries and the dead-letter queue.
pub trait Deliverer: Send + Sync + 'static {
    /// The name of the deliverer's sink, which must be the same on every relay of a cluster.
    fn sink(&self) -> &str;

    /// Returns the batching, concurrency and retry options.
    fn manner(&self) -> DeliveryOptions;

    /// Routes an event to lanes, each with the number of the event part that it receives. Retried after an error.
    fn route<'a>(&'a self, record: &'a EventRecord) -> BoxFuture<'a, Result<Vec<(Lane, u64)>, CallError>>;

    /// Delivers in order until the first failure. The future must enforce its own timeout, and may be dropped at any
    /// time.
    fn send<'a>(&'a self, group: GroupId, lane: Lane, deliveries: &'a [Delivery]) -> BoxFuture<'a, Sent>;

    /// Called when a lane has exhausted its retries, or the dead-letter queue has no room for it.
    fn give_up<'a>(&'a self, _group: GroupId, _lane: Lane) -> BoxFuture<'a, ()> {
        Box::pin(async {})
    }

    /// The flow control that a lane's sends must pass. The relay waits for it before each call of [`send`](Self::send).
    fn destination(&self, _lane: Lane) -> BoxFuture<'_, Option<Destination>> {
        Box::pin(async { None })
    }

    /// The sinks, including this one, whose limits apply to all relays together. One relay at a time serves them, in
    /// all groups. The order must be the same on every relay.
    fn sinks_sharing_limits(&self) -> Vec<&str> {
        Vec::new()
    }

    /// Stores what gateways need to know about this deliverer. The relay calls it periodically.
    fn publish_settings(&self) -> BoxFuture<'_, Result<(), CallError>> {
        Box::pin(async { Ok(()) })
    }

    /// Does the deliverer's own periodic work. The relay calls it once, and drops the future when it stops.
    fn run_background_work(&self) -> BoxFuture<'_, ()> {
        Box::pin(async {})
    }

    /// Whether later messages pass one that has failed for good. That message then moves to a dead-letter lane whose
    /// `receiver` has the highest bit set, so the deliverer must neither set nor depend on that bit.
    fn skips_abandoned(&self) -> bool {
        false
    }

    /// Called when a message's own failure moves it to the dead-letter queue, and when its first retry there fails.
    fn note_parked<'a>(
        &'a self,
        _group: GroupId,
        _lane: Lane,
        _message: &'a OutboxMessage,
        _why: &'a str,
    ) -> BoxFuture<'a, ()> {
        Box::pin(async {})
    }

    /// Called for each message that has failed for good, if [`skips_abandoned`](Self::skips_abandoned) is set.
    fn note_abandoned<'a>(
        &'a self,
        _group: GroupId,
        _lane: Lane,
        _message: &'a OutboxMessage,
        _why: &'a str,
    ) -> BoxFuture<'a, ()> {
        Box::pin(async {})
    }
}

/// A deliverer's batching, concurrency and retry options.
#[derive(Debug, Clone, Copy)]
pub struct DeliveryOptions {
    /// The maximum number of deliveries per call.
    pub batch: usize,
    /// The maximum number of concurrent calls per receiver and group.
    pub at_once: usize,
    /// Whether the receivers belong to different organisations. If so, each has a delivery log and must not delay the
    /// others. A slow receiver's lanes are dead-lettered as if they had failed, and messages are dropped if the
    /// dead-letter queue is full.
    pub is_shared: bool,
    /// The backoff for a dead-lettered lane, given its failures since being dead-lettered. `None` means that only a
    /// manual retry is possible.
    pub pause: fn(u32) -> Option<Duration>,
}

impl DeliveryOptions {
    /// Options for the operator's own servers. Retries continue for three days, and are frequent so that delivery
    /// resumes soon after an outage.
    pub const OWN: Self = Self { batch: 1, at_once: 4, is_shared: false, pause: operator_backoff };
}

fn operator_backoff(failures: u32) -> Option<Duration> {
    const LONGEST: u64 = 5 * 60;
    let is_over = u64::from(failures) * LONGEST > 3 * 24 * 60 * 60;
    (!is_over).then(|| Duration::from_secs((15 << failures.min(5)).min(LONGEST)))
}

/// An outbox message and the id that its receiver uses for deduplication.
#[derive(Debug, Clone)]
pub struct Delivery {
    /// The delivery id: `{history}-{sequence}`, followed by `-{part}` if the event has parts.
    pub id: String,
    /// The message to deliver.
    pub outbox_message: OutboxMessage,
}

/// The outcome of sending a batch.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Sent {
    /// All messages were delivered. Contains the receiver's response.
    All(String),
    /// The messages are obsolete, for example because the buyer's turn has ended or the receiver was removed.
    Moot,
    /// Delivery failed for this reason and will not be retried.
    Lost(String),
    /// Only this many leading messages were delivered.
    Until(usize, Failure),
}

/// Why a delivery failed, with a message for the receiver's administrator.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Failure {
    /// A temporary failure, retried automatically.
    Later(String),
    /// A permanent failure, retried only on request.
    Final(String),
}

impl Failure {
    /// The error message.
    pub fn why(&self) -> &str {
        let (Self::Later(why) | Self::Final(why)) = self;
        why
    }
}

impl From<Failure> for Sent {
    fn from(failure: Failure) -> Self {
        Self::Until(0, failure)
    }
}

impl From<CallError> for Failure {
    fn from(error: CallError) -> Self {
        Self::Later(format!("the cluster gave no answer: {error}"))
    }
}

impl From<vestibule_notifications::ComposeError> for Failure {
    fn from(error: vestibule_notifications::ComposeError) -> Self {
        match error {
            vestibule_notifications::ComposeError::Cluster(error) => error.into(),
            error => Self::Final(error.to_string()),
        }
    }
}

/// Turns a cached read of something that no longer exists into `None`, so that its events do not block the others.
/// Events outlive a purged showtime, and a restored directory may lack an organisation.
pub(crate) fn unless_missing<T>(read: Result<T, CallError>) -> Result<Option<T>, CallError> {
    match read {
        Err(CallError::Bug(_)) => Ok(None),
        read => read.map(Some),
    }
}

/// Truncates a receiver's response to the single short line that a group can store.
pub(crate) fn truncate_response(words: &str) -> String {
    let mut short = String::new();
    for letter in words.chars().map(|letter| if letter.is_control() { ' ' } else { letter }) {
        if short.len() + letter.len_utf8() > vestibule_engine::RESPONSE_TEXT_LEN_MAX {
            break;
        }
        short.push(letter);
    }
    short
}
