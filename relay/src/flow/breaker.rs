//! The circuit breaker: a failing destination is paused as a whole, and then probed with one message.

use super::feedback::Feedback;
use lru::LruCache;
use std::num::NonZeroUsize;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::Lane;

/// The first pause. Each failed probe multiplies it by four, which allows five attempts in the first minute.
const PAUSE_MIN: Duration = Duration::from_secs(1);
const PAUSE_MAX: Duration = Duration::from_secs(30);
/// The longest pause during the first minute of failures that may concern only their own messages.
const DOUBTFUL_PAUSE_MAX: Duration = Duration::from_secs(4);
/// This many lanes must fail in a row before such failures pause the destination.
const FAILED_LANES_MIN: u32 = 5;
/// Until this many have, the outage is doubtful, and lanes that have not failed need not wait for the pause to end.
const DOUBTFUL_LANES_MAX: u32 = 20;
/// Sends wait in the queue during the beginning of an outage. After that they return to their workers.
const WAIT_MAX: Duration = Duration::from_secs(6);
const REMEMBERED_LANES_MAX: NonZeroUsize = NonZeroUsize::new(1_024).expect("the constant is not zero");

/// The destination takes no messages for now.
#[derive(Debug, Clone)]
pub(crate) struct Paused {
    /// When to try again.
    pub(crate) until: Instant,
    /// The destination's last failure.
    pub(crate) why: String,
}

pub(super) struct Breaker {
    outage: Option<Outage>,
    /// Whether a probe is in flight.
    pub(super) is_probing: bool,
    /// The number of lanes that failed for the first time since the last success.
    failed_in_a_row: u32,
    /// Lanes whose last attempt failed. Their further failures say little about the destination.
    failed_lanes: LruCache<[u64; 3], ()>,
}

struct Outage {
    since: Instant,
    pause: Duration,
    probe_at: Instant,
    /// When a lane that has not failed may probe. `None` unless the outage is doubtful.
    early_probe_at: Option<Instant>,
    why: String,
}

fn key(lane: Lane) -> [u64; 3] {
    [lane.receiver, lane.showtime.map_or(0, |showtime| showtime.0), lane.key]
}

impl Breaker {
    pub(super) fn new() -> Self {
        Self {
            outage: None,
            is_probing: false,
            failed_in_a_row: 0,
            failed_lanes: LruCache::sparse(REMEMBERED_LANES_MAX),
        }
    }

    /// When a lane may start the next probe. `None` while the breaker is closed.
    pub(super) fn probe_at(&self, lane: Lane) -> Option<Instant> {
        self.early_probe_at(lane).or(self.outage.as_ref().map(|outage| outage.probe_at))
    }

    /// When a lane may probe, if it need not wait for the pause to end.
    fn early_probe_at(&self, lane: Lane) -> Option<Instant> {
        self.outage.as_ref()?.early_probe_at.filter(|_| !self.has_failed(lane))
    }

    pub(super) fn is_doubtful(&self) -> bool {
        self.outage.as_ref().is_some_and(|outage| outage.early_probe_at.is_some())
    }

    /// Whether the lane's last attempt failed.
    pub(super) fn has_failed(&self, lane: Lane) -> bool {
        self.failed_lanes.contains(&key(lane))
    }

    /// The current pause, if it is too long to wait for.
    pub(super) fn paused(&self, lane: Lane, now: Instant) -> Option<Paused> {
        if self.early_probe_at(lane).is_some() {
            return None;
        }
        let outage = self.outage.as_ref().filter(|it| it.probe_at > now.max(it.since + WAIT_MAX))?;
        // A lane that has not failed yet is the better probe, so it returns first.
        let delay = if self.has_failed(lane) { PAUSE_MIN } else { Duration::ZERO };
        Some(Paused { until: outage.probe_at + delay, why: outage.why.clone() })
    }

    pub(super) fn record(&mut self, lane: Lane, feedback: &Feedback, now: Instant) {
        let (why, retry_after) = match feedback {
            Feedback::Responded => {
                self.failed_lanes.pop(&key(lane));
                self.failed_in_a_row = 0;
                // A call that began before the pause does not end it, unless the outage is doubtful.
                self.outage.take_if(|outage| outage.probe_at <= now || outage.early_probe_at.is_some());
                return;
            }
            Feedback::Failed { why } => (why, None),
            Feedback::Unavailable { why, retry_after } | Feedback::Throttled { why, retry_after } => {
                (why, *retry_after)
            }
        };
        let is_doubtful = matches!(feedback, Feedback::Failed { .. });
        let is_first_failure = self.failed_lanes.put(key(lane), ()).is_none();
        self.failed_in_a_row = self.failed_in_a_row.saturating_add(is_first_failure.into());
        if is_doubtful && self.outage.is_none() && self.failed_in_a_row < FAILED_LANES_MIN {
            return;
        }
        let outage = self.outage.get_or_insert_with(|| Outage {
            since: now,
            pause: PAUSE_MIN / 4,
            probe_at: now,
            early_probe_at: None,
            why: String::new(),
        });
        // A call that was in flight does not cast doubt on a pause that the destination asked for.
        let stays_doubtful = is_doubtful
            && self.failed_in_a_row < DOUBTFUL_LANES_MAX
            && (outage.early_probe_at.is_some() || outage.probe_at <= now);
        let early_probe_at = outage.early_probe_at.filter(|_| !is_first_failure).unwrap_or(now + PAUSE_MIN);
        outage.early_probe_at = stays_doubtful.then_some(early_probe_at);
        // Calls that were in flight together count as one failure.
        if outage.probe_at <= now {
            let is_recent = now - outage.since < Duration::from_secs(60);
            if is_first_failure || !stays_doubtful {
                let pause_max = if is_doubtful && is_recent { DOUBTFUL_PAUSE_MAX } else { PAUSE_MAX };
                outage.pause = (outage.pause * 4).min(pause_max);
            }
            outage.probe_at = now + outage.pause;
        }
        outage.probe_at = outage.probe_at.max(now + retry_after.unwrap_or_default());
        outage.why.clone_from(why);
    }
}
