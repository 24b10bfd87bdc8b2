//! What a kind of receiver has to do: say which events it wants, and deliver them.

use futures::future::BoxFuture;
use std::time::Duration;
use vestibule_cluster::CallError;
use vestibule_engine::{EventRecord, GroupId, Lane, OutboxMessage};

/// Delivers the events of one sink, from all groups. Order, repetition and dead letters are the relay's business.
pub trait Deliverer: Send + Sync + 'static {
    /// The name of its sink, the same in every relay of a cluster.
    fn sink(&self) -> &str;

    /// How it wants to be used.
    fn manner(&self) -> DeliveryOptions;

    /// Where an event goes: lanes, each with the part of the event that it gets. After an error it is asked again.
    fn route<'a>(&'a self, record: &'a EventRecord) -> BoxFuture<'a, Result<Vec<(Lane, u64)>, CallError>>;

    /// Delivers in order, as far as it gets. It must end by itself, and may be dropped at any moment.
    fn send<'a>(&'a self, group: GroupId, lane: Lane, deliveries: &'a [Delivery]) -> BoxFuture<'a, Sent>;

    /// Hears that a lane has failed for the last time, or that there is no room to park it.
    fn give_up<'a>(&'a self, _group: GroupId, _lane: Lane) -> BoxFuture<'a, ()> {
        Box::pin(async {})
    }
}

/// How a courier wants to be used.
#[derive(Debug, Clone, Copy)]
pub struct DeliveryOptions {
    /// The most deliveries of one call.
    pub batch: usize,
    /// The most calls at once for one receiver and group.
    pub at_once: usize,
    /// Whether its receivers belong to different houses. Then each has a log, and none may hold up the others: one that is
    /// slow is parked as if it had failed, and what there is no room to park is dropped.
    pub is_shared: bool,
    /// How long a parked lane waits after so many failures there. `None`: until somebody asks for another try.
    pub pause: fn(u32) -> Option<Duration>,
}

impl DeliveryOptions {
    /// For a server of the operator's: it is tried often, so that little is late once it is back, and for three days.
    pub const OWN: Self = Self { batch: 1, at_once: 4, is_shared: false, pause: operator_backoff };
}

fn operator_backoff(failures: u32) -> Option<Duration> {
    const LONGEST: u64 = 5 * 60;
    let is_over = u64::from(failures) * LONGEST > 3 * 24 * 60 * 60;
    (!is_over).then(|| Duration::from_secs((15 << failures.min(5)).min(LONGEST)))
}

/// A parcel, and the id by which its receiver knows a repeat.
#[derive(Debug, Clone)]
pub struct Delivery {
    /// `{history}-{sequence}`, and `-{part}` where an event has parts.
    pub id: String,
    /// What is delivered.
    pub parcel: OutboxMessage,
}

/// How far a call has come.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Sent {
    /// All have arrived, and this is what the receiver said.
    All(String),
    /// There was nothing to send any more: the turn is over, or the receiver was removed.
    Moot,
    /// They have not arrived, for this reason, and nobody wants them later.
    Lost(String),
    /// Only the first so many have arrived.
    Until(usize, Failure),
}

/// Why a delivery has not arrived, in words for those who look after the receiver.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Failure {
    /// It may go another time.
    Later(String),
    /// It is not tried again unless somebody asks for that.
    Final(String),
}

impl Failure {
    /// The words.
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

/// Words of a receiver as a group stores them: one line, and short.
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
