//! Flow control for one destination: a mail server, an SMS or push service, a webhook endpoint or a broker.
//!
//! ```text
//!   job ─▶ queue by priority ─▶ breaker ─▶ connection limit ─▶ rate ─▶ permit ─▶ deliverer
//!                                  ▲                            ▲                   │
//!                                  └────────── feedback ────────┴───────────────────┘
//! ```
//!
//! All sinks and groups of a relay share a destination's state. Relays do not share it with each other, so with
//! `shared_limits` only one of them sends at a time.
//!
//! Bulk messages take only what the others leave: they wait behind all of them, leave them a connection, and need an
//! allowance if there is a daily limit. They also wait out a pause here, so they do not fill the dead-letter queue.

mod breaker;
mod feedback;
mod rate;
mod settings;
#[cfg(test)]
mod tests;

pub(crate) use breaker::Paused;
pub(crate) use feedback::Feedback;
pub(crate) use settings::{Limits, WithFlow};

use breaker::Breaker;
use parking_lot::Mutex;
use rate::Rate;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Notify;
use tokio::time::{Instant, timeout_at};
use vestibule_engine::Lane;

/// A bulk message probes this long after a pause has ended, so that the other messages can return first.
const BULK_PROBE_DELAY: Duration = Duration::from_secs(2);

/// The priority of messages that share a destination, highest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Priority {
    /// Messages that give a buyer a deadline.
    Urgent,
    /// Tickets and events.
    Normal,
    /// Links for accounts, which anyone can request.
    Low,
    /// Messages that all ticket holders need.
    Announcement,
    /// Bulk messages.
    Bulk,
    /// The largest mailings, which are bulk messages too.
    Lowest,
}

impl Priority {
    fn is_bulk(self) -> bool {
        matches!(self, Self::Bulk | Self::Lowest)
    }

    /// How long later sends may overtake a waiting send. The bound prevents starvation, but a bulk message only ever
    /// gets ahead of other bulk messages.
    fn overtaken_for(self) -> Duration {
        Duration::from_secs(match self {
            Self::Urgent | Self::Bulk => 0,
            Self::Normal => 2,
            Self::Low => 8,
            Self::Announcement | Self::Lowest => 120,
        })
    }
}

/// A handle to the flow control of a built-in deliverer's destination: its rate limit, connection limit and circuit
/// breaker.
#[derive(Clone)]
pub struct Destination {
    state: Arc<Mutex<State>>,
    priority: Priority,
}

/// A position in the queue, ordered by its fields.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Position {
    is_bulk: bool,
    overtaken_until: Instant,
    /// Makes the position unique.
    arrival: u64,
}

struct State {
    limits: Limits,
    breaker: Breaker,
    rate: Rate,
    /// The number of permits for each priority.
    active: [usize; 6],
    /// With a daily limit, the number of messages sent that its stored count lacks.
    unsaved: u64,
    /// Bulk messages wait while `unsaved` has reached this.
    allowance: u64,
    queue: BTreeMap<Position, Waiter>,
    arrivals: u64,
}

struct Waiter {
    priority: Priority,
    lane: Lane,
    wake: Arc<Notify>,
}

/// The permission for one call to the destination.
pub(crate) struct Permit {
    destination: Destination,
    reservation: rate::Reservation,
    is_probe: bool,
}

/// Removes a send from the queue when it stops waiting.
struct Queued<'a>(&'a Destination, Position);

enum Admission {
    Granted(Permit),
    Paused(Paused),
    /// Wait for a notification, or until this instant.
    Wait(Option<Instant>),
}

impl State {
    /// Whether a send of this priority may have a connection.
    fn has_room(&self, priority: Priority) -> bool {
        let bulk = self.active[Priority::Bulk as usize] + self.active[Priority::Lowest as usize];
        let leaves_connection = bulk == 0 || bulk + 1 < self.limits.connections;
        let is_allowed = self.limits.per_day.is_none() || self.unsaved + (bulk as u64) < self.allowance;
        let is_held_back = priority.is_bulk() && !(leaves_connection && is_allowed);
        self.active[priority as usize] < self.limits.per_priority && !is_held_back
    }

    /// The first waiting send whose priority has a free connection. In a doubtful outage, lanes that have not failed
    /// come first.
    fn head(&self) -> Option<(&Position, &Waiter)> {
        let mut ready = self.queue.iter().filter(|(_, it)| self.has_room(it.priority));
        let first = ready.clone().next();
        if self.breaker.is_doubtful() {
            ready.find(|(_, it)| !self.breaker.has_failed(it.lane)).or(first)
        } else {
            first
        }
    }

    fn wake_head(&self) {
        if let Some((_, waiter)) = self.head() {
            waiter.wake.notify_one();
        }
    }
}

impl Destination {
    pub(crate) fn new(limits: Limits) -> Self {
        let breaker = Breaker::new();
        let rate = Rate::default();
        let state = State {
            limits,
            breaker,
            rate,
            active: [0; 6],
            unsaved: 0,
            allowance: 0,
            queue: BTreeMap::new(),
            arrivals: 0,
        };
        Self { state: Arc::new(Mutex::new(state)), priority: Priority::Normal }
    }

    /// Returns a handle to the same destination for messages of another priority.
    pub(crate) fn with_priority(&self, priority: Priority) -> Self {
        Self { state: Arc::clone(&self.state), priority }
    }

    pub(crate) fn has_shared_limits(&self) -> bool {
        self.state.lock().limits.is_shared
    }

    pub(crate) fn set_limits(&self, limits: Limits) {
        let mut state = self.state.lock();
        if std::mem::replace(&mut state.limits, limits) != limits {
            state.wake_head();
        }
    }

    /// The number of messages that the stored count for the daily limit lacks. `None` if there are none, and no bulk
    /// message is waiting.
    pub(crate) fn unsaved_count(&self) -> Option<u64> {
        let state = self.state.lock();
        let has_bulk = state.queue.last_key_value().is_some_and(|(position, _)| position.is_bulk);
        (state.unsaved > 0 || has_bulk).then_some(state.unsaved)
    }

    /// Records that `saved` messages of [`Self::unsaved_count`] are stored. Bulk messages may then be sent until
    /// `allowance` further messages have been.
    pub(crate) fn renew_allowance(&self, saved: u64, allowance: u64) {
        let mut state = self.state.lock();
        state.unsaved = state.unsaved.saturating_sub(saved);
        state.allowance = allowance;
        state.wake_head();
    }

    /// The current pause, if it is too long to wait for.
    pub(crate) fn paused(&self, lane: Lane) -> Option<Paused> {
        if self.priority.is_bulk() { None } else { self.state.lock().breaker.paused(lane, Instant::now()) }
    }

    /// Waits for the permission to send `count` messages in one call. The future may be dropped at any time.
    pub(crate) async fn acquire(&self, lane: Lane, count: usize) -> Result<Permit, Paused> {
        let wake = Arc::new(Notify::new());
        let queued = self.enqueue(lane, Arc::clone(&wake));
        loop {
            match self.admit(queued.1, lane, count) {
                Admission::Granted(permit) => return Ok(permit),
                Admission::Paused(paused) => return Err(paused),
                Admission::Wait(Some(until)) => _ = timeout_at(until, wake.notified()).await,
                Admission::Wait(None) => wake.notified().await,
            }
        }
    }

    fn enqueue(&self, lane: Lane, wake: Arc<Notify>) -> Queued<'_> {
        let mut state = self.state.lock();
        state.arrivals += 1;
        let position = Position {
            is_bulk: self.priority.is_bulk(),
            overtaken_until: Instant::now() + self.priority.overtaken_for(),
            arrival: state.arrivals,
        };
        state.queue.insert(position, Waiter { priority: self.priority, lane, wake });
        Queued(self, position)
    }

    fn admit(&self, position: Position, lane: Lane, count: usize) -> Admission {
        let mut guard = self.state.lock();
        let now = Instant::now();
        let state = &mut *guard;
        if !position.is_bulk
            && let Some(paused) = state.breaker.paused(lane, now)
        {
            return Admission::Paused(paused);
        }
        let is_full = state.active.iter().sum::<usize>() >= state.limits.connections;
        if is_full || state.breaker.is_probing || state.head().is_none_or(|(head, _)| *head != position) {
            return Admission::Wait(None);
        }
        let Some(free_at) = state.rate.free_at(&state.limits, count, now) else { return Admission::Wait(None) };
        let probe_at = state.breaker.probe_at(lane);
        let delay = if position.is_bulk && !state.breaker.is_doubtful() { BULK_PROBE_DELAY } else { Duration::ZERO };
        let at = free_at.max(probe_at.map_or(now, |at| at + delay));
        if at > now {
            return Admission::Wait(Some(at));
        }
        state.active[self.priority as usize] += 1;
        state.breaker.is_probing = probe_at.is_some();
        let reservation = state.rate.reserve(&state.limits, count, now);
        Admission::Granted(Permit { destination: self.clone(), reservation, is_probe: probe_at.is_some() })
    }

    /// Records the result of a call that carried `count` messages. A permit that made no call records nothing, and does
    /// not count against the rate.
    pub(crate) fn record(&self, lane: Lane, count: usize, feedback: &Feedback) {
        let mut guard = self.state.lock();
        let now = Instant::now();
        let state = &mut *guard;
        state.rate.record(&state.limits, count, now);
        if state.limits.per_day.is_some() && *feedback == Feedback::Responded {
            state.unsaved += count as u64;
        }
        // Only the first throttled call of a pause shows that the rate was too high. A lane that keeps failing may be
        // throttled on its own.
        let is_first_failure = state.breaker.probe_at(lane).is_none() && !state.breaker.has_failed(lane);
        match feedback {
            Feedback::Responded => state.rate.count_success(),
            Feedback::Throttled { .. } if is_first_failure => state.rate.slow_down(&state.limits, now),
            _ => {}
        }
        state.breaker.record(lane, feedback, now);
        state.wake_head();
    }
}

impl Drop for Queued<'_> {
    fn drop(&mut self) {
        let mut state = self.0.state.lock();
        state.queue.remove(&self.1);
        state.wake_head();
    }
}

impl Drop for Permit {
    fn drop(&mut self) {
        let mut state = self.destination.state.lock();
        state.active[self.destination.priority as usize] -= 1;
        state.breaker.is_probing &= !self.is_probe;
        state.rate.release(&self.reservation);
        state.wake_head();
    }
}
