//! The time for which a relay has the lease of a sink: it sends, parks, and acknowledges what is done.
//!
//! *Invariant:* an event is acknowledged only when each of its parcels has arrived or is parked in the group.

use super::Post;
use super::backlog::Backlog;
use super::reader::{Read, read};
use super::sending::{Report, Terms, send};
use crate::context::{LEASE, PAUSE};
use crate::deliverer::{Failure, shortened};
use parking_lot::Mutex;
use std::collections::VecDeque;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;
use tokio::sync::mpsc;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep_until, timeout_at};
use vestibule_cluster::CallError;
use vestibule_engine::{
    AcknowledgeLeased, Gap, Lane, LaneFilter, LaneProgress, Lanes, Lease, Outcome, PARCELS_PER_COMMAND_MAX,
    PARKED_PER_ANSWER_MAX, ParkDeliveries, Refusal, Sequence, Setback, ShardCommand, Try, codec,
};

/// The least time between two acknowledgements. What was sent in it is sent again after a crash.
const BEAT: Duration = Duration::from_millis(200);
/// The most time between two of them: each renews the lease.
const RENEWAL: Duration = Duration::from_secs(4);
/// A relay stops sending so long before its lease ends, since clocks run at different speeds.
const MARGIN: Duration = Duration::from_secs(2);
/// The lease is given back after so long without work.
const IDLE: Duration = Duration::from_secs(10);
/// How long jobs may go on when the relay stops.
const GRACE: Duration = Duration::from_secs(3);
/// The longest pause of a live lane that fails.
const RETRY_MAX: Duration = Duration::from_secs(15);
/// The most tries that one acknowledgement logs, and their bytes. A log keeps only its last ones anyway.
const TRIES_MAX: usize = 500;
const TRIES_LEN_MAX: usize = 256 << 10;

pub(super) struct Shift {
    post: Post,
    owner: u128,
    terms: Arc<Terms>,
    backlog: Backlog,
    /// Sends that are under way, and calls to the courier whose end nobody waits for.
    jobs: JoinSet<Option<Report>>,
    asides: JoinSet<()>,
    gap: Option<Gap>,
    /// The last event that was read; `None` until all that stands for the gap is.
    read: Option<Sequence>,
    acknowledged: Sequence,
    /// What the group has yet to hear. These lanes have no other job until it has.
    progress: VecDeque<LaneProgress>,
    tries: VecDeque<Try>,
    /// Whether the parked lanes have to be read.
    is_stale: bool,
    /// When the lease was last asked for with success, and when the group was last asked anything.
    renewed_at: Instant,
    told_at: Instant,
    /// Parking is not tried before this.
    full_until: Instant,
}

impl Shift {
    pub(super) fn new(post: Post, owner: u128, lease: Lease, asked_at: Instant) -> Self {
        post.context.leases.fetch_add(1, Ordering::Relaxed);
        Self {
            post,
            owner,
            terms: Arc::new(Terms { until: Mutex::new(asked_at + LEASE - MARGIN), histories: lease.histories }),
            backlog: Backlog::default(),
            jobs: JoinSet::new(),
            asides: JoinSet::new(),
            gap: lease.gap,
            read: None,
            acknowledged: lease.acknowledged,
            progress: VecDeque::new(),
            tries: VecDeque::new(),
            is_stale: true,
            renewed_at: asked_at,
            told_at: asked_at,
            full_until: asked_at,
        }
    }

    /// Works until there is nothing to do, the relay stops, or the lease is lost.
    pub(super) async fn work(mut self) -> Result<(), CallError> {
        let (post, at_once) = (self.post.clone(), self.post.courier.manner().at_once);
        self.read_parked().await?;
        let (out, mut reads) = mpsc::channel(4);
        self.asides.spawn(read(post.clone(), self.gap, self.acknowledged, out));
        let mut active_at = Instant::now();
        loop {
            while let Some(job) = self.backlog.next_job(Instant::now(), at_once) {
                self.jobs.spawn(send(post.clone(), Arc::clone(&self.terms), job));
            }
            let beat = self.told_at + if self.has_news() { BEAT } else { RENEWAL };
            tokio::select! {
                biased;
                () = post.context.stopped() => break,
                () = sleep_until(beat) => {
                    self.beat().await?;
                    if self.is_idle(at_once) && active_at.elapsed() >= IDLE {
                        break;
                    }
                }
                Some(ended) = self.jobs.join_next() => {
                    let report = ended.map_err(|error| CallError::Bug(error.to_string()))?;
                    self.take_report(report.ok_or_else(lost)?);
                    active_at = Instant::now();
                }
                found = reads.recv(), if self.backlog.has_room() => {
                    // The reader ends when the sink has lapsed. The next lease tells of the gap.
                    let Some(found) = found else { break };
                    if self.read != found.through {
                        active_at = Instant::now();
                    }
                    self.take_read(found);
                }
                () = sleep_until(self.backlog.next_due(at_once).unwrap_or(beat)) => {}
            }
        }
        let end = Instant::now() + GRACE;
        while let Ok(Some(Ok(Some(report)))) = timeout_at(end, self.jobs.join_next()).await {
            self.take_report(report);
        }
        self.jobs.shutdown().await;
        self.acknowledge(Duration::ZERO).await
    }

    fn is_idle(&self, at_once: usize) -> bool {
        let is_far = |due: Instant| due > Instant::now() + IDLE;
        let is_done = self.read.is_some() && self.backlog.is_empty() && self.jobs.is_empty() && !self.has_news();
        is_done && self.backlog.next_due(at_once).is_none_or(is_far)
    }

    /// Up to this event everything has arrived or is parked.
    fn done_through(&self) -> Sequence {
        let read = self.read.unwrap_or_default();
        self.backlog.first_open().map_or(read, |first| read.min(first - 1)).max(self.acknowledged)
    }

    fn closes_gap(&self) -> bool {
        self.gap.is_some_and(|gap| self.read.is_some() && self.backlog.first_open() != Some(gap.sequence))
    }

    fn has_news(&self) -> bool {
        let is_parking = self.backlog.has_to_park() && self.full_until <= Instant::now();
        let has_done = self.done_through() > self.acknowledged || self.closes_gap();
        has_done || is_parking || self.is_stale || !self.progress.is_empty() || !self.tries.is_empty()
    }

    fn take_read(&mut self, Read { parcels, through, is_mended }: Read) {
        let now = Instant::now();
        parcels.into_iter().for_each(|(lane, parcel)| self.backlog.add(lane, parcel, now));
        self.read = through.or(self.read);
        self.is_stale |= is_mended;
    }

    fn take_report(&mut self, Report { lane, parked, delivered, failure, tries }: Report) {
        let (now, context, manner) = (Instant::now(), Arc::clone(&self.post.context), self.post.courier.manner());
        self.backlog.free(lane);
        self.tries.extend(tries);
        self.tries.drain(..self.tries.len().saturating_sub(TRIES_MAX));
        if let Some(failures) = parked {
            if delivered.is_empty() && failure.is_none() {
                return self.backlog.drained(lane, now);
            }
            // A receiver that has taken some is asked for the next at once.
            let setback = failure.filter(|_| delivered.is_empty()).map(|it| self.setback(lane, &it, failures + 1));
            return self.progress.push_back(LaneProgress { lane, delivered, setback });
        }

        self.backlog.settle(lane, delivered.len());
        let is_in_the_way = manner.is_shared && self.backlog.is_in_the_way(lane, now, context.park_after);
        let (failing_for, before) = failure.as_ref().map(|_| self.backlog.count_failure(lane, now)).unwrap_or_default();
        if let Some(Failure::Later(why)) = &failure
            && !manner.is_shared
            && context.may_complain(self.post.courier.sink())
        {
            tracing::warn!(sink = self.post.courier.sink(), why, "a receiver fails: its deliveries wait");
        }
        let setback = match &failure {
            None if is_in_the_way => Setback { next_at: Some(context.clock.now()), why: "it is slow".to_owned() },
            None => return self.backlog.go_on(lane, Some(now)),
            Some(Failure::Later(_)) if failing_for < context.park_after && !is_in_the_way => {
                let pause = (PAUSE * (1 << before.min(4))).min(RETRY_MAX);
                return self.backlog.go_on(lane, Some(context.instant_of(context.about(pause))));
            }
            Some(failure) => self.setback(lane, failure, 0),
        };
        // Parking may take a moment, and until then the lane would be found empty.
        let due = setback.next_at.map(|at| context.instant_of(at).max(now + 2 * BEAT));
        self.backlog.park(lane, setback, None);
        self.backlog.go_on(lane, due);
    }

    /// When a lane is tried again that has failed so often while it was parked.
    fn setback(&mut self, lane: Lane, failure: &Failure, failures: u32) -> Setback {
        let pause = (self.post.courier.manner().pause)(failures).filter(|_| matches!(failure, Failure::Later(_)));
        if pause.is_none() {
            let (group, sink, why) = (self.post.group, self.post.courier.sink(), failure.why());
            tracing::warn!(%group, sink, why, "a delivery is given up: it waits as a dead letter");
        }
        if pause.is_none() && matches!(failure, Failure::Later(_)) {
            self.give_up(lane);
        }
        Setback { next_at: pause.map(|pause| self.post.context.about(pause)), why: shortened(failure.why()) }
    }

    fn give_up(&mut self, lane: Lane) {
        while self.asides.try_join_next().is_some() {}
        let post = self.post.clone();
        self.asides.spawn(async move { post.courier.give_up(post.group, lane).await });
    }

    /// Tells the group what is new. If it gives no answer, that is tried again while the lease lasts.
    async fn beat(&mut self) -> Result<(), CallError> {
        let mut result = self.park().await;
        if result.is_ok() {
            result = self.acknowledge(LEASE).await;
        }
        if result.is_ok() && self.is_stale {
            result = self.read_parked().await;
        }
        self.told_at = Instant::now();
        match result {
            Err(error @ (CallError::Refused { .. } | CallError::Bug(_))) => Err(error),
            Err(error) if Instant::now() >= *self.terms.until.lock() => Err(error),
            _ => Ok(()),
        }
    }

    async fn park(&mut self) -> Result<(), CallError> {
        while self.full_until <= Instant::now() && self.renewed_at.elapsed() < RENEWAL + PAUSE {
            let lanes = self.backlog.begin_parking();
            if lanes.is_empty() {
                break;
            }
            let counts: Vec<_> = lanes.iter().map(|it| (it.lane, it.parcels.len())).collect();
            let ask = ParkDeliveries { sink: self.post.sink(), owner: self.owner, lanes };
            let Outcome::Parked { parked } = self.tell(ShardCommand::ParkDeliveries(ask)).await? else {
                return Err(CallError::Bug("parking gave something else".to_owned()));
            };
            counts.into_iter().zip(parked).for_each(|((lane, count), has_room)| self.parked(lane, count, has_room));
        }
        Ok(())
    }

    fn parked(&mut self, lane: Lane, count: usize, has_room: bool) {
        let post = self.post.clone();
        let (metrics, group, sink) = (&post.context.metrics, post.group, post.courier.sink());
        if has_room {
            metrics.parked(sink, count);
        } else if post.courier.manner().is_shared {
            tracing::warn!(%group, sink, count, "there is no room to park deliveries: they are dropped, and their receiver is switched off");
            metrics.dropped(sink, count);
            self.give_up(lane);
        } else {
            self.full_until = Instant::now() + RENEWAL;
            return;
        }
        self.backlog.settle(lane, count);
    }

    async fn acknowledge(&mut self, lease: Duration) -> Result<(), CallError> {
        let (mut count, mut len) = (0, 0);
        let progress = self.progress.iter().take_while(|progress| {
            count += progress.delivered.len().max(1);
            count <= PARCELS_PER_COMMAND_MAX
        });
        let progress: Vec<_> = progress.cloned().collect();
        let tries = self.tries.iter().take_while(|tried| {
            let fits = len < TRIES_LEN_MAX;
            len += codec::encode(tried).len();
            fits
        });
        let tries: Vec<_> = tries.cloned().collect();
        // A log is not worth a second command, which could write it twice.
        self.tries.drain(..tries.len());
        let (asked_at, sequence, closes_gap, told) =
            (Instant::now(), self.done_through(), self.closes_gap(), progress.len());
        let (sink, owner, seconds) = (self.post.sink(), self.owner, lease.as_secs() as u32);
        let ask = AcknowledgeLeased { sink, owner, seconds, sequence, closes_gap, progress, tries };
        match self.tell(ShardCommand::AcknowledgeLeased(ask)).await {
            // A sink that has lapsed cannot give its lease back. It runs out.
            Err(CallError::Refused { refusal: Refusal::SinkLapsed { .. }, .. }) if lease.is_zero() => return Ok(()),
            result => result?,
        };

        (self.acknowledged, self.renewed_at) = (sequence, asked_at);
        *self.terms.until.lock() = asked_at + lease.saturating_sub(MARGIN);
        self.gap = self.gap.filter(|_| !closes_gap);
        for LaneProgress { lane, setback, .. } in self.progress.drain(..told) {
            let due = setback.map_or(Some(asked_at), |it| it.next_at.map(|at| self.post.context.instant_of(at)));
            self.backlog.go_on(lane, due);
        }
        Ok(())
    }

    /// Reads which lanes are parked, and when each is due.
    async fn read_parked(&mut self) -> Result<(), CallError> {
        let (context, mut missing, mut after) = (&self.post.context, self.backlog.parked_lanes(), None);
        loop {
            let filter = LaneFilter { sink: self.post.sink(), lanes: Lanes::All, after, limit: PARKED_PER_ANSWER_MAX };
            let lanes = context.cluster.lanes(self.post.group, filter).await?;
            after = lanes.last().filter(|_| lanes.len() == PARKED_PER_ANSWER_MAX as usize).map(|last| last.lane);
            for view in lanes {
                missing.remove(&view.lane);
                let due = view.setback.next_at.map(|at| context.instant_of(at));
                self.backlog.park(view.lane, view.setback, due);
            }
            if after.is_none() {
                break;
            }
        }
        // Their next jobs find that they were dropped.
        missing.into_iter().for_each(|lane| self.backlog.hurry(lane, Instant::now()));
        self.is_stale = false;
        Ok(())
    }

    async fn tell(&self, command: ShardCommand) -> Result<Outcome, CallError> {
        self.post.context.cluster.tell_shard(self.post.group, command).await?.outcome()
    }
}

impl Drop for Shift {
    fn drop(&mut self) {
        self.post.context.leases.fetch_sub(1, Ordering::Relaxed);
    }
}

fn lost() -> CallError {
    CallError::Refused { refusal: Refusal::NotLeased, replayed: false }
}
