//! The worker that runs while a relay holds a sink's lease. It sends, parks (dead-letters) and acknowledges messages.
//!
//! *Invariant:* an event is acknowledged only after each of its messages has been delivered or parked in the group.

use super::GroupSink;
use super::active_relay::may_serve;
use super::backlog::{Backlog, abandoned_lane};
use super::overflow::{Overflow, REREAD_LEN, Reread, reread};
use super::reader::read;
use super::redaction::redact_response;
use super::routing::ReadBatch;
use super::sending::{JobReport, LeaseState, send};
use crate::context::{LEASE_DURATION, RETRY_DELAY};
use crate::deliverer::Failure;
use crate::flow::Paused;
use parking_lot::Mutex;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::mpsc;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep_until, timeout_at};
use vestibule_cluster::{CallError, Consistency};
use vestibule_engine::{
    AcknowledgeLeased, DeliveryAttempt, DeliveryFailure, Gap, GetDeliveryAttempts, GetLanes, InGroup, Lane, LaneFilter,
    LaneProgress, Lanes, Lease, MESSAGES_PER_COMMAND_MAX, Millis, OutboxMessage, OutboxMessageId, Outcome,
    PARKED_PER_ANSWER_MAX, ParkDeliveries, Refusal, Sequence, ShardCommand, codec,
};

/// The minimum interval between acknowledgements. Messages sent since the last one are redelivered after a crash.
const ACK_INTERVAL: Duration = Duration::from_millis(200);
/// The maximum interval between acknowledgements. Each one renews the lease.
const RENEWAL_INTERVAL: Duration = Duration::from_secs(4);
/// Sending stops this long before the lease expires, to allow for clock drift.
const CLOCK_DRIFT_MARGIN: Duration = Duration::from_secs(2);
/// The lease is released after this long without work.
const IDLE_TIMEOUT: Duration = Duration::from_secs(10);
/// The grace period for running jobs at shutdown.
const SHUTDOWN_GRACE: Duration = Duration::from_secs(3);
/// The maximum backoff of a failing live lane.
const BACKOFF_MAX: Duration = Duration::from_secs(15);
/// Limits on the number and size of delivery attempts logged per acknowledgement. The delivery log keeps only recent
/// attempts anyway.
const ATTEMPTS_MAX: usize = 500;
const ATTEMPTS_LEN_MAX: usize = 256 << 10;

pub(super) struct SinkWorker {
    target: GroupSink,
    owner: u128,
    lease_state: Arc<LeaseState>,
    backlog: Backlog,
    /// The sends in flight. `background_tasks` holds tasks whose results are not awaited.
    jobs: JoinSet<Option<JobReport>>,
    background_tasks: JoinSet<()>,
    overflow: Overflow,
    /// The running reread for a lagging receiver, if any.
    rereads: JoinSet<Reread>,
    gap: Option<Gap>,
    /// The last event read; `None` until all catch-up events for the gap have been read.
    read: Option<Sequence>,
    acknowledged: Sequence,
    /// Progress not yet reported to the group. These lanes get no new job until it is reported.
    progress: VecDeque<LaneProgress>,
    /// Removals of abandoned messages from parked lanes. Each becomes progress once its copy is parked.
    removals: Vec<LaneProgress>,
    /// The first message and the failure of each lane that an earlier release gave up as a whole.
    given_up: BTreeMap<Lane, (OutboxMessageId, String)>,
    attempts: VecDeque<DeliveryAttempt>,
    /// Whether the list of parked lanes must be reloaded.
    is_stale: bool,
    /// When the last successful lease request was sent. `flushed_at` is the time of the last flush, successful or not.
    renewed_at: Instant,
    flushed_at: Instant,
    /// The dead-letter queue was full, so parking is suspended until this instant.
    full_until: Instant,
    /// When to try again to park the messages of receivers that have filled their share of the dead-letter queue.
    resume_parking_at: Option<Instant>,
}

impl SinkWorker {
    pub(super) fn new(target: GroupSink, owner: u128, lease: Lease, requested_at: Instant) -> Self {
        target.context.leases.lock().insert((target.group, target.sink()));
        Self {
            target,
            owner,
            lease_state: Arc::new(LeaseState {
                until: Mutex::new(requested_at + LEASE_DURATION - CLOCK_DRIFT_MARGIN),
                histories: lease.histories,
            }),
            backlog: Backlog::default(),
            jobs: JoinSet::new(),
            background_tasks: JoinSet::new(),
            overflow: Overflow::new(requested_at),
            rereads: JoinSet::new(),
            gap: lease.gap,
            read: None,
            acknowledged: lease.acknowledged,
            progress: VecDeque::new(),
            removals: Vec::new(),
            given_up: BTreeMap::new(),
            attempts: VecDeque::new(),
            is_stale: true,
            renewed_at: requested_at,
            flushed_at: requested_at,
            full_until: requested_at,
            resume_parking_at: None,
        }
    }

    /// Works until there is nothing to do, the relay stops, or the lease is lost.
    pub(super) async fn run(mut self) -> Result<(), CallError> {
        let target = self.target.clone();
        let concurrency = self.target.deliverer.manner().at_once;
        self.read_parked().await?;
        let (out, mut reads) = mpsc::channel(4);
        self.background_tasks.spawn(read(target.clone(), self.gap, self.acknowledged, out));
        let mut active_at = Instant::now();
        loop {
            while let Some(mut job) = self.backlog.next_job(Instant::now(), concurrency) {
                job.abandoned = self.given_up.remove(&job.lane);
                self.jobs.spawn(send(target.clone(), Arc::clone(&self.lease_state), job));
            }
            let flush_at = self.flushed_at + if self.needs_flush() { ACK_INTERVAL } else { RENEWAL_INTERVAL };
            tokio::select! {
                biased;
                () = target.context.stopped() => break,
                () = sleep_until(flush_at) => {
                    self.flush().await?;
                    self.start_reread();
                    let is_done = self.is_idle(concurrency) && active_at.elapsed() >= IDLE_TIMEOUT;
                    if is_done || !may_serve(&target).await {
                        break;
                    }
                }
                Some(ended) = self.jobs.join_next() => {
                    let report = ended.map_err(|error| CallError::Bug(error.to_string()))?;
                    self.handle_report(report.ok_or_else(lease_lost)?);
                    active_at = Instant::now();
                }
                Some(ended) = self.rereads.join_next() => {
                    self.handle_reread(ended.map_err(|error| CallError::Bug(error.to_string()))?);
                }
                found = reads.recv(), if self.backlog.has_room() => {
                    // The reader ends when the sink has fallen behind the log's retention. The next lease reports the
                    // gap.
                    let Some(found) = found else { break };
                    if self.read != found.through {
                        active_at = Instant::now();
                    }
                    self.handle_batch(found);
                }
                () = sleep_until(self.backlog.next_due(concurrency).unwrap_or(flush_at)) => {}
            }
        }
        let end = Instant::now() + SHUTDOWN_GRACE;
        while let Ok(Some(Ok(Some(report)))) = timeout_at(end, self.jobs.join_next()).await {
            self.handle_report(report);
        }
        self.jobs.shutdown().await;
        self.acknowledge(Duration::ZERO).await
    }

    fn is_idle(&self, concurrency: usize) -> bool {
        let is_far = |due: Instant| due > Instant::now() + IDLE_TIMEOUT;
        let is_done = self.read.is_some() && self.backlog.is_empty() && self.jobs.is_empty() && !self.needs_flush();
        let is_done = is_done && self.overflow.buffered_through().is_none();
        is_done && self.backlog.next_due(concurrency).is_none_or(is_far)
    }

    /// The sequence up to which all messages have been delivered or parked.
    fn done_through(&self) -> Sequence {
        let read = self.overflow.buffered_through().or(self.read).unwrap_or_default();
        self.backlog.first_buffered().map_or(read, |first| read.min(first - 1)).max(self.acknowledged)
    }

    fn closes_gap(&self) -> bool {
        self.gap.is_some_and(|gap| self.read.is_some() && !self.backlog.has_event(gap.sequence))
    }

    fn needs_flush(&self) -> bool {
        let is_parking = self.backlog.has_messages_to_park() && self.full_until <= Instant::now();
        let has_done = self.done_through() > self.acknowledged || self.closes_gap();
        has_done || is_parking || self.is_stale || !self.progress.is_empty() || !self.attempts.is_empty()
    }

    fn handle_batch(&mut self, ReadBatch { messages, through, dead_letters_changed }: ReadBatch) {
        let now = Instant::now();
        let messages = messages.into_iter().filter(|(lane, _)| !self.overflow.is_lagging(lane.receiver));
        messages.for_each(|(lane, message)| self.backlog.add(lane, message, now));
        self.read = through.or(self.read);
        self.is_stale |= dead_letters_changed;
    }

    fn start_reread(&mut self) {
        if self.rereads.is_empty()
            && self.backlog.has_room()
            && let Some(read) = self.read
            && let Some((receiver, after)) =
                self.overflow.next_reread(|receiver| self.backlog.len_of(receiver) < REREAD_LEN)
        {
            self.rereads.spawn(reread(self.target.clone(), receiver, after, read));
        }
    }

    fn handle_reread(&mut self, found: Reread) {
        self.overflow.advance(&found, self.read.unwrap_or_default());
        let now = Instant::now();
        found.messages.into_iter().for_each(|(lane, message)| self.backlog.add(lane, message, now));
    }

    fn handle_report(&mut self, report: JobReport) {
        let JobReport { lane, parked, delivered, failure, failed, paused, attempts: tries } = report;
        let now = Instant::now();
        let context = Arc::clone(&self.target.context);
        let options = self.target.deliverer.manner();
        self.backlog.release_slot(lane);
        self.attempts.extend(tries);
        self.attempts.drain(..self.attempts.len().saturating_sub(ATTEMPTS_MAX));
        if let Some(paused) = paused {
            return self.defer(lane, &paused);
        }
        if !delivered.is_empty() {
            self.overflow.note_delivery(lane.receiver, Duration::ZERO, now);
        }
        if let Some(failures) = parked {
            if delivered.is_empty() && failure.is_none() {
                return self.backlog.finish_drained(lane, now);
            }
            // After partial progress, retry immediately instead of backing off.
            let retry = failure.filter(|_| delivered.is_empty()).map(|it| self.schedule_retry(lane, &it, failures + 1));
            if let Some(retry) = retry.as_ref().filter(|_| failures == 0) {
                self.note_parked(lane, failed.as_ref(), retry);
            }
            if let Some(id) = retry.as_ref().and_then(|retry| self.set_aside(lane, failed, retry)) {
                self.backlog.set_failed_retry(lane, false);
                return self.removals.push(LaneProgress { lane, delivered: vec![id], delivery_failure: None });
            }
            self.backlog.set_failed_retry(lane, retry.is_some());
            return self.progress.push_back(LaneProgress { lane, delivered, delivery_failure: retry });
        }

        self.backlog.remove_completed(lane, delivered.len());
        let blocks_others = options.is_shared && self.backlog.blocks_others(lane, now, context.park_after);
        let (failing_for, before) = failure.as_ref().map(|_| self.backlog.count_failure(lane, now)).unwrap_or_default();
        if let Some(Failure::Later(why)) = &failure
            && !options.is_shared
            && context.should_log_failure(self.target.deliverer.sink())
        {
            tracing::warn!(
                event = "delivery_failed",
                sink = self.target.deliverer.sink(),
                why = redact_response(why),
                "delivery failed, will retry"
            );
        }
        let retry = match &failure {
            None if blocks_others => {
                DeliveryFailure { next_at: Some(context.clock.now()), why: "it is slow".to_owned() }
            }
            None => return self.backlog.finish_job(lane, Some(now)),
            Some(Failure::Later(_)) if failing_for < context.park_after && !blocks_others => {
                let pause = (RETRY_DELAY * (1 << before.min(4))).min(BACKOFF_MAX);
                return self.backlog.finish_job(lane, Some(context.instant_of(context.jittered_deadline(pause))));
            }
            Some(failure) => self.schedule_retry(lane, failure, 0),
        };
        self.note_parked(lane, failed.as_ref(), &retry);
        if self.set_aside(lane, failed, &retry).is_some() {
            self.backlog.remove_completed(lane, 1);
            return self.backlog.finish_job(lane, Some(now));
        }
        self.park_lane(lane, retry);
    }

    /// Ends a live lane's job, and parks the lane. If its receiver crowds the backlog, its other lanes are parked too.
    fn park_lane(&mut self, lane: Lane, retry: DeliveryFailure) {
        let context = &self.target.context;
        // Allow time for parking to finish. An earlier job would find the lane empty.
        let earliest = Instant::now() + 2 * ACK_INTERVAL;
        let due = retry.next_at.map(|at| context.instant_of(at).max(earliest));
        if self.target.deliverer.manner().is_shared && self.backlog.is_crowded_by(lane.receiver) {
            let failure = DeliveryFailure { next_at: Some(context.clock.now()), why: retry.why.clone() };
            self.backlog.park_receiver(lane.receiver, &failure, Some(earliest));
        }
        self.backlog.park(lane, retry, None);
        self.backlog.finish_job(lane, due);
    }

    /// Reschedules a lane whose destination is paused. A live lane is parked as if it had failed, but its retry follows
    /// the destination's next probe instead of a backoff of its own.
    fn defer(&mut self, lane: Lane, Paused { until, why }: &Paused) {
        if self.backlog.is_parked(lane) {
            return self.backlog.finish_job(lane, Some(*until));
        }
        let now = Instant::now();
        let park_after = self.target.context.park_after;
        let blocks_others =
            self.target.deliverer.manner().is_shared && self.backlog.blocks_others(lane, now, park_after);
        let (failing_for, _) = self.backlog.count_failure(lane, now);
        if failing_for < park_after && !blocks_others {
            return self.backlog.finish_job(lane, Some((now + BACKOFF_MAX).min(*until)));
        }
        let next_at = self.target.context.clock.now() + Millis((*until - now).as_millis() as u64);
        self.park_lane(lane, DeliveryFailure { next_at: Some(next_at), why: redact_response(why) });
    }

    /// Tells the deliverer about a failed message that will be retried from the dead-letter queue.
    fn note_parked(&mut self, lane: Lane, failed: Option<&OutboxMessage>, retry: &DeliveryFailure) {
        let Some(message) = failed.filter(|_| retry.next_at.is_some()).cloned() else { return };
        let target = self.target.clone();
        let why = retry.why.clone();
        while self.background_tasks.try_join_next().is_some() {}
        self.background_tasks
            .spawn(async move { target.deliverer.note_parked(target.group, lane, &message, &why).await });
    }

    /// Copies a message that has failed for good to a lane of abandoned messages, if the deliverer skips those. Returns
    /// its id, and the caller must then remove it from its own lane.
    fn set_aside(
        &mut self,
        lane: Lane,
        failed: Option<OutboxMessage>,
        retry: &DeliveryFailure,
    ) -> Option<OutboxMessageId> {
        let is_skipped = retry.next_at.is_none() && self.target.deliverer.skips_abandoned();
        let (message, aside) = failed.zip(abandoned_lane(lane)).filter(|_| is_skipped)?;
        let id = message.id();
        let target = self.target.clone();
        let why = retry.why.clone();
        self.backlog.park(aside, retry.clone(), None);
        self.backlog.add(aside, message.clone(), Instant::now());
        while self.background_tasks.try_join_next().is_some() {}
        self.background_tasks
            .spawn(async move { target.deliverer.note_abandoned(target.group, lane, &message, &why).await });
        Some(id)
    }

    /// Computes the next retry of a parked lane after this many failures, or gives up.
    fn schedule_retry(&mut self, lane: Lane, failure: &Failure, failures: u32) -> DeliveryFailure {
        let pause = (self.target.deliverer.manner().pause)(failures).filter(|_| matches!(failure, Failure::Later(_)));
        if pause.is_none() {
            let group = self.target.group;
            let sink = self.target.deliverer.sink();
            let why = redact_response(failure.why());
            tracing::warn!(
                event = "delivery_abandoned",
                %group,
                sink,
                why,
                "delivery abandoned: it stays in the dead-letter queue"
            );
        }
        if pause.is_none() && matches!(failure, Failure::Later(_)) {
            self.give_up(lane);
        }
        DeliveryFailure {
            next_at: pause.map(|pause| self.target.context.jittered_deadline(pause)),
            why: redact_response(failure.why()),
        }
    }

    fn give_up(&mut self, lane: Lane) {
        while self.background_tasks.try_join_next().is_some() {}
        let target = self.target.clone();
        self.background_tasks.spawn(async move { target.deliverer.give_up(target.group, lane).await });
    }

    /// Reports progress to the group. If the group is unavailable, later flushes retry until the lease expires.
    async fn flush(&mut self) -> Result<(), CallError> {
        if self.resume_parking_at.take_if(|at| *at <= Instant::now()).is_some() {
            self.backlog.resume_parking();
        }
        let mut result = self.park().await;
        let is_copy_parked =
            |it: &mut LaneProgress| abandoned_lane(it.lane).is_none_or(|aside| !self.backlog.has_buffered(aside));
        self.progress.extend(self.removals.extract_if(.., is_copy_parked));
        if result.is_ok() {
            result = self.acknowledge(LEASE_DURATION).await;
        }
        if result.is_ok() && self.is_stale {
            result = self.read_parked().await;
        }
        self.flushed_at = Instant::now();
        match result {
            Err(error @ (CallError::Refused { .. } | CallError::Bug(_))) => Err(error),
            Err(error) if Instant::now() >= *self.lease_state.until.lock() => Err(error),
            _ => Ok(()),
        }
    }

    async fn park(&mut self) -> Result<(), CallError> {
        while self.full_until <= Instant::now() && self.renewed_at.elapsed() < RENEWAL_INTERVAL + RETRY_DELAY {
            let lanes = self.backlog.begin_parking();
            if lanes.is_empty() {
                break;
            }
            let counts: Vec<_> = lanes.iter().map(|it| (it.lane, it.outbox_messages.len())).collect();
            let request = ParkDeliveries { sink: self.target.sink(), owner: self.owner, lanes };
            let Outcome::Parked { parked } = self.submit(ShardCommand::ParkDeliveries(request)).await? else {
                return Err(CallError::Bug("unexpected outcome from ParkDeliveries".to_owned()));
            };
            let refused = counts.iter().zip(&parked).filter(|(_, has_room)| !**has_room);
            let receivers = refused.map(|((lane, _), _)| lane.receiver).collect();
            self.read_delivery_logs(receivers).await?;
            counts
                .into_iter()
                .zip(parked)
                .for_each(|((lane, count), has_room)| self.handle_park_result(lane, count, has_room));
        }
        Ok(())
    }

    /// Looks for deliveries under earlier leases before these receivers are taken for unhealthy.
    async fn read_delivery_logs(&mut self, receivers: BTreeSet<u64>) -> Result<(), CallError> {
        let GroupSink { context, deliverer, group, .. } = &self.target;
        for receiver in receivers {
            if deliverer.manner().is_shared && !self.overflow.is_healthy(receiver, Instant::now()) {
                let query = GetDeliveryAttempts { sink: deliverer.sink().to_owned(), receiver };
                let log = context.cluster.ask(InGroup(*group, query), Consistency::AppliedMin(0)).await?;
                if let Some(at) = log.iter().filter(|it| it.is_delivered).map(|it| it.at.0).max() {
                    let age = Duration::from_millis(context.clock.now().0.saturating_sub(at));
                    self.overflow.note_delivery(receiver, age, Instant::now());
                }
            }
        }
        Ok(())
    }

    fn handle_park_result(&mut self, lane: Lane, count: usize, has_room: bool) {
        let target = self.target.clone();
        let metrics = &target.context.metrics;
        let group = target.group;
        let sink = target.deliverer.sink();
        if has_room {
            metrics.parked(sink, count);
        } else if target.deliverer.manner().is_shared && self.overflow.is_healthy(lane.receiver, Instant::now()) {
            // Catch-up events are not in the log, so they all stay buffered.
            if let Some(read) = self.read {
                self.overflow.begin(lane.receiver, read);
            }
            self.resume_parking_at.get_or_insert(Instant::now() + RENEWAL_INTERVAL);
            return self.backlog.suspend_parking(lane.receiver);
        } else if target.deliverer.manner().is_shared {
            tracing::warn!(
                event = "dead_letter_queue_full",
                %group,
                sink,
                count,
                "dead-letter queue full: dropping deliveries and disabling their receiver"
            );
            metrics.dropped(sink, count);
            self.give_up(lane);
        } else {
            self.full_until = Instant::now() + RENEWAL_INTERVAL;
            return;
        }
        self.backlog.remove_completed(lane, count);
    }

    async fn acknowledge(&mut self, lease: Duration) -> Result<(), CallError> {
        let mut count = 0;
        let mut len = 0;
        let progress = self.progress.iter().take_while(|progress| {
            count += progress.delivered.len().max(1);
            count <= MESSAGES_PER_COMMAND_MAX
        });
        let progress: Vec<_> = progress.cloned().collect();
        let tries = self.attempts.iter().take_while(|tried| {
            let fits = len < ATTEMPTS_LEN_MAX;
            len += codec::encode(tried).len();
            fits
        });
        let tries: Vec<_> = tries.cloned().collect();
        // The delivery log is best effort. Resending these attempts could log them twice.
        self.attempts.drain(..tries.len());
        let requested_at = Instant::now();
        let sequence = self.done_through();
        let closes_gap = self.closes_gap();
        let reported = progress.len();
        let sink = self.target.sink();
        let seconds = lease.as_secs() as u32;
        let request = AcknowledgeLeased { sink, owner: self.owner, seconds, sequence, closes_gap, progress, tries };
        match self.submit(ShardCommand::AcknowledgeLeased(request)).await {
            // A lapsed sink cannot release its lease, so let it expire.
            Err(CallError::Refused { refusal: Refusal::SinkLapsed { .. }, .. }) if lease.is_zero() => return Ok(()),
            result => result?,
        };

        self.acknowledged = sequence;
        self.renewed_at = requested_at;
        *self.lease_state.until.lock() = requested_at + lease.saturating_sub(CLOCK_DRIFT_MARGIN);
        self.gap = self.gap.filter(|_| !closes_gap);
        for LaneProgress { lane, delivery_failure: retry, .. } in self.progress.drain(..reported) {
            let due = retry.map_or(Some(requested_at), |it| it.next_at.map(|at| self.target.context.instant_of(at)));
            self.backlog.finish_job(lane, due);
        }
        Ok(())
    }

    /// Reads which lanes are parked, and when each is due.
    async fn read_parked(&mut self) -> Result<(), CallError> {
        let context = &self.target.context;
        let mut missing = self.backlog.parked_lanes();
        let mut after = None;
        loop {
            let filter =
                LaneFilter { sink: self.target.sink(), lanes: Lanes::All, after, limit: PARKED_PER_ANSWER_MAX };
            let lanes = context.cluster.read(InGroup(self.target.group, GetLanes(filter))).await?;
            after = lanes.last().filter(|_| lanes.len() == PARKED_PER_ANSWER_MAX as usize).map(|last| last.lane);
            for view in lanes {
                missing.remove(&view.lane);
                let mut due = view.delivery_failure.next_at.map(|at| context.instant_of(at));
                if due.is_none() && self.target.deliverer.skips_abandoned() && abandoned_lane(view.lane).is_some() {
                    self.given_up.insert(view.lane, (view.first, view.delivery_failure.why.clone()));
                    due = Some(Instant::now());
                }
                self.backlog.park(view.lane, view.delivery_failure, due);
                self.backlog.set_failed_retry(view.lane, view.failures > 0);
            }
            if after.is_none() {
                break;
            }
        }
        // Each lane's next job discovers that its parked messages were dropped.
        missing.into_iter().for_each(|lane| self.backlog.schedule_now(lane, Instant::now()));
        self.is_stale = false;
        Ok(())
    }

    async fn submit(&self, command: ShardCommand) -> Result<Outcome, CallError> {
        self.target.context.cluster.shard_idempotent(self.target.group, command).await?.outcome()
    }
}

impl Drop for SinkWorker {
    fn drop(&mut self) {
        self.target.context.leases.lock().remove(&(self.target.group, self.target.sink()));
    }
}

fn lease_lost() -> CallError {
    CallError::Refused { refusal: Refusal::NotLeased, replayed: false }
}
