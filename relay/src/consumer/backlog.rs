//! The in-memory backlog: messages that a worker has read but not yet delivered or parked (dead-lettered). It schedules
//! lanes and does no I/O.
//!
//! ```text
//!   live ── fails for a minute, or delays other lanes ──▶ parked
//!    ▲                                                      │
//!    └─────────── its dead-letter queue is empty ───────────┘
//! ```
//!
//! New messages for a parked lane are parked behind the earlier ones, which preserves their order.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::{
    DeliveryFailure, Lane, MESSAGES_PER_COMMAND_MAX, OutboxMessage, OutboxMessageId, ParkDelivery, Sequence,
};

/// The backpressure limit: with this many buffered messages, further events stay in the log.
const LEN_MAX: usize = 20_000;
/// The maximum number of messages per job.
pub(super) const JOB_LEN_MAX: usize = 256;
/// No more messages are added to a command once it reaches this size in bytes.
const COMMAND_LEN: usize = 256 << 10;

/// Set in the receiver of a lane that holds the abandoned messages of another lane.
const ABANDONED: u64 = 1 << 63;

/// The lane that takes a lane's abandoned messages. `None` if it is such a lane itself.
pub(super) fn abandoned_lane(lane: Lane) -> Option<Lane> {
    (lane.receiver & ABANDONED == 0).then_some(Lane { receiver: lane.receiver | ABANDONED, ..lane })
}

#[derive(Default)]
pub(super) struct Backlog {
    lanes: BTreeMap<Lane, LaneState>,
    receivers: BTreeMap<u64, Receiver>,
    /// The number of buffered messages per event.
    open: BTreeMap<Sequence, usize>,
    len: usize,
    /// Parked lanes that have buffered messages.
    to_park: BTreeSet<Lane>,
}

#[derive(Default)]
struct LaneState {
    /// The buffered messages with their arrival times.
    waiting: VecDeque<(OutboxMessage, Instant)>,
    /// Set while the lane is parked.
    failure: Option<DeliveryFailure>,
    /// For a failing live lane, the time of the first failure and the failure count.
    failing: Option<(Instant, u32)>,
    /// Whether a retry has failed since the lane was parked.
    has_failed_retry: bool,
    /// When the next send is due.
    due: Option<Instant>,
    job: Option<InFlight>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum InFlight {
    /// Sending buffered messages.
    Live,
    /// Sending parked messages. `has_more` is set if more were parked after the job started.
    Parked { has_more: bool },
}

#[derive(Default)]
struct Receiver {
    due: BTreeSet<(Instant, Lane)>,
    jobs: usize,
    /// The receiver's number of buffered messages.
    len: usize,
}

/// A batch to send on one lane.
pub(super) struct Job {
    pub(super) lane: Lane,
    /// The messages to send. If `None`, the job fetches the lane's dead-lettered messages from the group.
    pub(super) messages: Option<Vec<OutboxMessage>>,
    /// Whether a retry has failed since the lane was parked. A paused destination then counts as another failure.
    pub(super) has_failed_retry: bool,
    /// A message that had already failed for good when the lease began, and why. It is not sent again.
    pub(super) abandoned: Option<(OutboxMessageId, String)>,
}

impl Backlog {
    pub(super) fn has_room(&self) -> bool {
        self.len < LEN_MAX
    }

    pub(super) fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// The earliest event that still has a buffered message.
    pub(super) fn first_buffered(&self) -> Option<Sequence> {
        self.open.keys().next().copied()
    }

    pub(super) fn has_event(&self, sequence: Sequence) -> bool {
        self.open.contains_key(&sequence)
    }

    pub(super) fn has_buffered(&self, lane: Lane) -> bool {
        self.lanes.get(&lane).is_some_and(|state| !state.waiting.is_empty())
    }

    pub(super) fn is_parked(&self, lane: Lane) -> bool {
        self.lanes.get(&lane).is_some_and(|state| state.failure.is_some())
    }

    /// The number of a receiver's buffered messages.
    pub(super) fn len_of(&self, receiver: u64) -> usize {
        self.receivers.get(&receiver).map_or(0, |receiver| receiver.len)
    }

    pub(super) fn set_failed_retry(&mut self, lane: Lane, has_failed: bool) {
        self.lanes.entry(lane).and_modify(|state| state.has_failed_retry = has_failed);
    }

    pub(super) fn has_messages_to_park(&self) -> bool {
        !self.to_park.is_empty()
    }

    pub(super) fn add(&mut self, lane: Lane, message: OutboxMessage, now: Instant) {
        *self.open.entry(message.record.sequence).or_default() += 1;
        self.len += 1;
        self.receivers.entry(lane.receiver).or_default().len += 1;
        let state = self.lanes.entry(lane).or_default();
        state.waiting.push_back((message, now));
        if state.failure.is_some() {
            self.to_park.insert(lane);
        } else if state.due.is_none() {
            self.schedule(lane, Some(now));
        }
    }

    /// Schedules a lane, unless a send is in flight. Removes a live lane that has no messages.
    fn schedule(&mut self, lane: Lane, due: Option<Instant>) {
        let Some(state) = self.lanes.get_mut(&lane).filter(|state| state.job.is_none()) else { return };
        let receiver = self.receivers.entry(lane.receiver).or_default();
        state.due.take().map(|before| receiver.due.remove(&(before, lane)));
        if state.failure.is_none() && state.waiting.is_empty() {
            self.lanes.remove(&lane);
        } else {
            state.due = due;
            receiver.due.extend(due.map(|due| (due, lane)));
        }
        if receiver.due.is_empty() && receiver.jobs == 0 && receiver.len == 0 {
            self.receivers.remove(&lane.receiver);
        }
    }

    /// Returns the next due job of a receiver with fewer than `concurrency` running jobs.
    pub(super) fn next_job(&mut self, now: Instant, concurrency: usize) -> Option<Job> {
        let is_ready = |it: &&mut Receiver| it.jobs < concurrency && it.due.first().is_some_and(|(due, _)| *due <= now);
        let receiver = self.receivers.values_mut().find(is_ready)?;
        let (_, lane) = receiver.due.pop_first()?;
        let state = self.lanes.get_mut(&lane)?;
        let is_live = state.failure.is_none();
        receiver.jobs += 1;
        state.due = None;
        state.job = Some(if is_live { InFlight::Live } else { InFlight::Parked { has_more: false } });
        let messages = state.waiting.iter().take(JOB_LEN_MAX).map(|(message, _)| message.clone());
        Some(Job {
            lane,
            messages: is_live.then(|| messages.collect()),
            has_failed_retry: state.has_failed_retry,
            abandoned: None,
        })
    }

    /// When the next job is due, ignoring receivers that are at their concurrency limit.
    pub(super) fn next_due(&self, concurrency: usize) -> Option<Instant> {
        let free = self.receivers.values().filter(|receiver| receiver.jobs < concurrency);
        free.filter_map(|receiver| receiver.due.first().map(|(due, _)| *due)).min()
    }

    /// Releases the receiver's concurrency slot after a job has ended.
    pub(super) fn release_slot(&mut self, lane: Lane) {
        self.receivers.entry(lane.receiver).and_modify(|receiver| receiver.jobs -= 1);
    }

    /// Removes a lane's first `count` messages, which have been delivered or parked.
    pub(super) fn remove_completed(&mut self, lane: Lane, count: usize) {
        let Some(state) = self.lanes.get_mut(&lane).filter(|_| count > 0) else { return };
        state.failing = None;
        for (message, _) in state.waiting.drain(..count.min(state.waiting.len())) {
            self.len -= 1;
            self.receivers.entry(lane.receiver).and_modify(|receiver| receiver.len -= 1);
            if *self.open.entry(message.record.sequence).and_modify(|open| *open -= 1).or_default() == 0 {
                self.open.remove(&message.record.sequence);
            }
        }
        if state.waiting.is_empty() {
            self.to_park.remove(&lane);
        }
    }

    /// Records a failure of a live lane. Returns how long the lane has been failing and the number of earlier failures.
    pub(super) fn count_failure(&mut self, lane: Lane, now: Instant) -> (Duration, u32) {
        let Some(state) = self.lanes.get_mut(&lane) else { return (Duration::ZERO, 0) };
        let (since, before) = state.failing.unwrap_or((now, 0));
        state.failing = Some((since, before + 1));
        (now - since, before)
    }

    /// Whether a lane lags so far, or its receiver uses so much of the backlog, that it would delay other receivers.
    pub(super) fn blocks_others(&self, lane: Lane, now: Instant, age_max: Duration) -> bool {
        let Some((_, came_at)) = self.lanes.get(&lane).and_then(|state| state.waiting.front()) else { return false };
        now - *came_at >= age_max || self.is_crowded_by(lane.receiver)
    }

    /// Whether the backlog is half full, and this receiver has at least its share of it.
    pub(super) fn is_crowded_by(&self, receiver: u64) -> bool {
        self.len >= LEN_MAX / 2 && self.len_of(receiver) * self.receivers.len() >= self.len
    }

    /// Parks all live lanes of a receiver that are not being sent.
    pub(super) fn park_receiver(&mut self, receiver: u64, failure: &DeliveryFailure, due: Option<Instant>) {
        let lanes = self.lanes.range(Lane { receiver, ..Lane::default() }..);
        let lanes = lanes.take_while(|(lane, _)| lane.receiver == receiver);
        let live: Vec<Lane> =
            lanes.filter(|(_, state)| state.failure.is_none() && state.job.is_none()).map(|(lane, _)| *lane).collect();
        live.into_iter().for_each(|lane| self.park(lane, failure.clone(), due));
    }

    /// Keeps a receiver's messages buffered until it gets more, or until [`Self::resume_parking`] is called.
    pub(super) fn suspend_parking(&mut self, receiver: u64) {
        self.to_park.retain(|lane| lane.receiver != receiver);
    }

    pub(super) fn resume_parking(&mut self) {
        let lanes = self.lanes.iter().filter(|(_, state)| state.failure.is_some() && !state.waiting.is_empty());
        self.to_park.extend(lanes.map(|(lane, _)| *lane));
    }

    /// Ends a lane's job and reschedules the lane, which stays live or parked.
    pub(super) fn finish_job(&mut self, lane: Lane, due: Option<Instant>) {
        self.lanes.entry(lane).and_modify(|state| state.job = None);
        self.schedule(lane, due);
    }

    /// Marks a lane as parked or about to be parked. A running job continues.
    pub(super) fn park(&mut self, lane: Lane, failure: DeliveryFailure, due: Option<Instant>) {
        let state = self.lanes.entry(lane).or_default();
        state.failure = Some(failure);
        if let Some(InFlight::Parked { has_more }) = &mut state.job {
            *has_more = true;
        }
        if !state.waiting.is_empty() {
            self.to_park.insert(lane);
        }
        self.schedule(lane, due);
    }

    /// Ends a job that found no parked messages. The lane becomes live again, unless more were parked meanwhile.
    pub(super) fn finish_drained(&mut self, lane: Lane, now: Instant) {
        if let Some(state) = self.lanes.get_mut(&lane).filter(|it| it.job == Some(InFlight::Parked { has_more: false }))
        {
            state.failure = None;
            state.failing = None;
            state.has_failed_retry = false;
            self.to_park.remove(&lane);
        }
        self.finish_job(lane, Some(now));
    }

    /// All lanes that count as parked.
    pub(super) fn parked_lanes(&self) -> BTreeSet<Lane> {
        self.lanes.iter().filter(|(_, state)| state.failure.is_some()).map(|(lane, _)| *lane).collect()
    }

    /// Makes a lane due now, unless it is being sent.
    pub(super) fn schedule_now(&mut self, lane: Lane, now: Instant) {
        self.schedule(lane, Some(now));
    }

    /// Returns the messages to park with one command. They stay buffered until [`Self::remove_completed`] is called.
    pub(super) fn begin_parking(&mut self) -> Vec<ParkDelivery> {
        let mut all = Vec::new();
        let mut count = 0;
        let mut len = 0;
        for lane in &self.to_park {
            let Some(state) = self.lanes.get_mut(lane).filter(|state| state.job != Some(InFlight::Live)) else {
                continue;
            };
            let fitting = state.waiting.iter().map(|(message, _)| message).take_while(|message| {
                let fits = count < MESSAGES_PER_COMMAND_MAX && len < COMMAND_LEN;
                count += 1;
                len += vestibule_engine::codec::encode(message).len();
                fits
            });
            let messages: Vec<OutboxMessage> = fitting.cloned().collect();
            let Some(failure) = state.failure.clone().filter(|_| !messages.is_empty()) else { break };
            state.job = state.job.map(|_| InFlight::Parked { has_more: true });
            all.push(ParkDelivery { lane: *lane, outbox_messages: messages, delivery_failure: failure });
        }
        all
    }
}
