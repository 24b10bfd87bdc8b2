//! What a shift has read and neither delivered nor parked, and which lane is sent next. It does no I/O.
//!
//! ```text
//!   live ── fails for a minute, or holds up others ──▶ parked
//!    ▲                                                   │
//!    └────────── the group has nothing more for it ──────┘
//! ```
//!
//! New parcels of a parked lane are parked behind the others, so order holds.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::{Lane, PARCELS_PER_COMMAND_MAX, Parcel, ParkDelivery, Sequence, Setback};

/// With so many parcels here, no more events are read: they wait in the log.
const LEN_MAX: usize = 20_000;
/// The most parcels that one job takes along.
pub(super) const JOB_LEN_MAX: usize = 256;
/// No more parcels are added to a command that has so many bytes.
const COMMAND_LEN: usize = 256 << 10;

#[derive(Default)]
pub(super) struct Backlog {
    lanes: BTreeMap<Lane, Track>,
    receivers: BTreeMap<u64, Receiver>,
    /// How many parcels of each event are here.
    open: BTreeMap<Sequence, usize>,
    len: usize,
    /// Parked lanes that have parcels here.
    to_park: BTreeSet<Lane>,
}

/// The state of a lane.
#[derive(Default)]
struct Track {
    /// With the times at which they came.
    waiting: VecDeque<(Parcel, Instant)>,
    /// Set while it is parked.
    setback: Option<Setback>,
    /// Since when it fails while it is live, and how often it has.
    failing: Option<(Instant, u32)>,
    /// When it is to be sent.
    due: Option<Instant>,
    job: Option<Underway>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Underway {
    /// Some of the parcels here.
    Live,
    /// Parked ones. `has_more`: some were parked since the job has begun.
    Parked { has_more: bool },
}

#[derive(Default)]
struct Receiver {
    due: BTreeSet<(Instant, Lane)>,
    jobs: usize,
    /// Its parcels here.
    len: usize,
}

/// What to send.
pub(super) struct Job {
    pub(super) lane: Lane,
    /// `None`: those that are parked.
    pub(super) parcels: Option<Vec<Parcel>>,
}

impl Backlog {
    pub(super) fn has_room(&self) -> bool {
        self.len < LEN_MAX
    }

    pub(super) fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// The first event of which a parcel is here.
    pub(super) fn first_open(&self) -> Option<Sequence> {
        self.open.keys().next().copied()
    }

    pub(super) fn has_to_park(&self) -> bool {
        !self.to_park.is_empty()
    }

    pub(super) fn add(&mut self, lane: Lane, parcel: Parcel, now: Instant) {
        *self.open.entry(parcel.record.sequence).or_default() += 1;
        self.len += 1;
        self.receivers.entry(lane.receiver).or_default().len += 1;
        let track = self.lanes.entry(lane).or_default();
        track.waiting.push_back((parcel, now));
        if track.setback.is_some() {
            self.to_park.insert(lane);
        } else if track.due.is_none() {
            self.plan(lane, Some(now));
        }
    }

    /// Sets when a lane is sent, unless it is being sent. A live lane without parcels is forgotten.
    fn plan(&mut self, lane: Lane, due: Option<Instant>) {
        let Some(track) = self.lanes.get_mut(&lane).filter(|track| track.job.is_none()) else { return };
        let receiver = self.receivers.entry(lane.receiver).or_default();
        track.due.take().map(|before| receiver.due.remove(&(before, lane)));
        if track.setback.is_none() && track.waiting.is_empty() {
            self.lanes.remove(&lane);
        } else {
            track.due = due;
            receiver.due.extend(due.map(|due| (due, lane)));
        }
        if receiver.due.is_empty() && receiver.jobs == 0 && receiver.len == 0 {
            self.receivers.remove(&lane.receiver);
        }
    }

    /// The next job of a receiver that has fewer than `at_once`.
    pub(super) fn next_job(&mut self, now: Instant, at_once: usize) -> Option<Job> {
        let is_ready = |it: &&mut Receiver| it.jobs < at_once && it.due.first().is_some_and(|(due, _)| *due <= now);
        let receiver = self.receivers.values_mut().find(is_ready)?;
        let (_, lane) = receiver.due.pop_first()?;
        let track = self.lanes.get_mut(&lane)?;
        let is_live = track.setback.is_none();
        receiver.jobs += 1;
        (track.due, track.job) =
            (None, Some(if is_live { Underway::Live } else { Underway::Parked { has_more: false } }));
        let parcels = track.waiting.iter().take(JOB_LEN_MAX).map(|(parcel, _)| parcel.clone());
        Some(Job { lane, parcels: is_live.then(|| parcels.collect()) })
    }

    /// When there is a job next, unless one ends before.
    pub(super) fn next_due(&self, at_once: usize) -> Option<Instant> {
        let free = self.receivers.values().filter(|receiver| receiver.jobs < at_once);
        free.filter_map(|receiver| receiver.due.first().map(|(due, _)| *due)).min()
    }

    /// Lets the receiver of a job that has ended have another.
    pub(super) fn free(&mut self, lane: Lane) {
        self.receivers.entry(lane.receiver).and_modify(|receiver| receiver.jobs -= 1);
    }

    /// The first parcels of a lane are delivered or parked.
    pub(super) fn settle(&mut self, lane: Lane, count: usize) {
        let Some(track) = self.lanes.get_mut(&lane).filter(|_| count > 0) else { return };
        track.failing = None;
        for (parcel, _) in track.waiting.drain(..count.min(track.waiting.len())) {
            self.len -= 1;
            self.receivers.entry(lane.receiver).and_modify(|receiver| receiver.len -= 1);
            if *self.open.entry(parcel.record.sequence).and_modify(|open| *open -= 1).or_default() == 0 {
                self.open.remove(&parcel.record.sequence);
            }
        }
        if track.waiting.is_empty() {
            self.to_park.remove(&lane);
        }
    }

    /// Counts a failure of a live lane. Gives for how long it fails, and how often it has before.
    pub(super) fn count_failure(&mut self, lane: Lane, now: Instant) -> (Duration, u32) {
        let Some(track) = self.lanes.get_mut(&lane) else { return (Duration::ZERO, 0) };
        let (since, before) = track.failing.unwrap_or((now, 0));
        track.failing = Some((since, before + 1));
        (now - since, before)
    }

    /// Whether a lane is so far behind, or its receiver takes so much of the room, that others would have to wait.
    pub(super) fn is_in_the_way(&self, lane: Lane, now: Instant, age_max: Duration) -> bool {
        let Some((_, came_at)) = self.lanes.get(&lane).and_then(|track| track.waiting.front()) else { return false };
        let own = self.receivers.get(&lane.receiver).map_or(0, |receiver| receiver.len);
        now - *came_at >= age_max || self.len >= LEN_MAX / 2 && own * self.receivers.len() >= self.len
    }

    /// Ends the job of a lane, which stays live or parked.
    pub(super) fn go_on(&mut self, lane: Lane, due: Option<Instant>) {
        self.lanes.entry(lane).and_modify(|track| track.job = None);
        self.plan(lane, due);
    }

    /// Notes that a lane is parked, or is to be. Its job goes on, if it has one.
    pub(super) fn park(&mut self, lane: Lane, setback: Setback, due: Option<Instant>) {
        let track = self.lanes.entry(lane).or_default();
        track.setback = Some(setback);
        if let Some(Underway::Parked { has_more }) = &mut track.job {
            *has_more = true;
        }
        if !track.waiting.is_empty() {
            self.to_park.insert(lane);
        }
        self.plan(lane, due);
    }

    /// Ends a job that has found nothing parked. The lane is live again, unless more was parked meanwhile.
    pub(super) fn drained(&mut self, lane: Lane, now: Instant) {
        if let Some(track) = self.lanes.get_mut(&lane).filter(|it| it.job == Some(Underway::Parked { has_more: false }))
        {
            (track.setback, track.failing) = (None, None);
            self.to_park.remove(&lane);
        }
        self.go_on(lane, Some(now));
    }

    /// All lanes that count as parked.
    pub(super) fn parked_lanes(&self) -> BTreeSet<Lane> {
        self.lanes.iter().filter(|(_, track)| track.setback.is_some()).map(|(lane, _)| *lane).collect()
    }

    /// Makes a lane due now, unless it is being sent.
    pub(super) fn hurry(&mut self, lane: Lane, now: Instant) {
        self.plan(lane, Some(now));
    }

    /// What one command is to park. It stays here until it is [settled](Self::settle).
    pub(super) fn begin_parking(&mut self) -> Vec<ParkDelivery> {
        let (mut all, mut count, mut len) = (Vec::new(), 0, 0);
        for lane in &self.to_park {
            let Some(track) = self.lanes.get_mut(lane).filter(|track| track.job != Some(Underway::Live)) else {
                continue;
            };
            let fitting = track.waiting.iter().map(|(parcel, _)| parcel).take_while(|parcel| {
                let fits = count < PARCELS_PER_COMMAND_MAX && len < COMMAND_LEN;
                (count, len) = (count + 1, len + vestibule_engine::codec::encode(parcel).len());
                fits
            });
            let parcels: Vec<Parcel> = fitting.cloned().collect();
            let Some(setback) = track.setback.clone().filter(|_| !parcels.is_empty()) else { break };
            track.job = track.job.map(|_| Underway::Parked { has_more: true });
            all.push(ParkDelivery { lane: *lane, parcels, setback });
        }
        all
    }
}
