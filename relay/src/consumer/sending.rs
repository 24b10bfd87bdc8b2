//! Runs one send job: passes a lane's messages to the deliverer while the lease is valid.

use super::backlog::{JOB_LEN_MAX, Job};
use super::redaction::redact_response;
use super::{GroupSink, spans};
use crate::deliverer::{Delivery, Failure, Sent};
use crate::flow::{Destination, Paused, Permit};
use parking_lot::Mutex;
use std::future::poll_fn;
use std::pin::pin;
use std::sync::Arc;
use std::task::Poll;
use std::time::Duration;
use tokio::time::{Instant, sleep_until};
use vestibule_api::since::Since;
use vestibule_engine::{DeliveryAttempt, GetParked, InGroup, Lane, OutboxMessage, OutboxMessageId, Sequence};

/// A job starts no further batch after this long, so that its progress is acknowledged promptly.
const JOB_TIME: Duration = Duration::from_millis(500);
/// A live lane of a shared sink waits this long for a permit. Its worker then checks whether it delays other receivers.
const SHARED_WAIT_MAX: Duration = Duration::from_secs(5);

/// The lease state shared with a worker's jobs.
pub(super) struct LeaseState {
    /// Until this instant, no other relay can hold the lease.
    pub(super) until: Mutex<Instant>,
    /// The first sequence and the id of each log history, oldest first.
    pub(super) histories: Vec<(Sequence, u64)>,
}

/// The result of a job.
pub(super) struct JobReport {
    pub(super) lane: Lane,
    /// For a parked lane, the number of failures since it was parked.
    pub(super) parked: Option<u32>,
    /// The lane's leading messages that were delivered.
    pub(super) delivered: Vec<OutboxMessageId>,
    /// Why the next message failed.
    pub(super) failure: Option<Failure>,
    /// The message that failed.
    pub(super) failed: Option<OutboxMessage>,
    /// Set if the job made no attempt, because the destination is paused.
    pub(super) paused: Option<Paused>,
    pub(super) attempts: Vec<DeliveryAttempt>,
}

/// Runs a job. Returns `None` if the lease has expired: a relay that was paused must not continue after another has
/// taken over.
pub(super) async fn send(target: GroupSink, lease_state: Arc<LeaseState>, job: Job) -> Option<JobReport> {
    let mut work = pin!(work(&target, &lease_state, job));
    poll_fn(|cx| {
        if Instant::now() < *lease_state.until.lock() { work.as_mut().poll(cx).map(Some) } else { Poll::Ready(None) }
    })
    .await
}

async fn work(target: &GroupSink, lease_state: &LeaseState, job: Job) -> JobReport {
    let Job { lane, messages, has_failed_retry, abandoned } = job;
    let context = &target.context;
    let deliverer = &target.deliverer;
    let options = target.deliverer.manner();
    let mut report = JobReport {
        lane,
        parked: None,
        delivered: Vec::new(),
        failure: None,
        failed: None,
        paused: None,
        attempts: Vec::new(),
    };
    let destination = deliverer.destination(lane).await;
    if !has_failed_retry && abandoned.is_none() {
        report.paused = destination.as_ref().and_then(|destination| destination.paused(lane));
        if report.paused.is_some() {
            return report;
        }
    }
    let messages = match messages {
        Some(messages) => messages,
        None => loop {
            // A cluster error does not count against the receiver. If it persists, the lease expires.
            let query = GetParked { sink: deliverer.sink().to_owned(), lane, limit: JOB_LEN_MAX as u32 };
            match context.cluster.read(InGroup(target.group, query)).await {
                Ok(view) => {
                    report.parked = Some(view.failures);
                    break view.outbox_messages;
                }
                Err(_) => tokio::time::sleep(crate::context::RETRY_DELAY).await,
            }
        },
    };
    if let Some((id, why)) = abandoned
        && let Some(first) = messages.first().filter(|first| first.id() == id)
    {
        return JobReport { failure: Some(Failure::Final(why)), failed: Some(first.clone()), ..report };
    }
    let deliveries: Vec<_> = messages
        .into_iter()
        .map(|message| Delivery { id: lease_state.delivery_id(&message), outbox_message: message })
        .collect();
    let begun = Instant::now();
    for batch in deliveries.chunks(options.batch.max(1)) {
        let is_first = report.delivered.is_empty();
        let deadline = if is_first {
            (options.is_shared && report.parked.is_none()).then(|| begun + SHARED_WAIT_MAX)
        } else {
            Some(begun + JOB_TIME)
        };
        let permit = match wait_for_permit(target, destination.as_ref(), lane, batch.len(), deadline).await {
            Ok(permit) => permit,
            Err(_) if !is_first => break,
            Err(Some(Paused { why, .. })) if has_failed_retry => {
                return JobReport {
                    failure: Some(Failure::Later(why)),
                    failed: Some(batch[0].outbox_message.clone()),
                    ..report
                };
            }
            // Without `parked`, the worker does not take the lane for empty.
            Err(paused) => return JobReport { parked: None, paused, ..report },
        };
        let at = context.clock.now();
        let called_at = Instant::now();
        let spans = spans::start(deliverer.sink(), batch);
        let sent = deliverer.send(target.group, lane, batch).await;
        drop(permit);
        spans::finish(spans, &sent);
        let (count, said) = match &sent {
            Sent::All(said) | Sent::Lost(said) => (batch.len(), Some(said.as_str())),
            Sent::Moot => (batch.len(), None),
            Sent::Until(count, failure) => ((*count).min(batch.len() - 1), Some(failure.why())),
        };
        report.delivered.extend(batch[..count].iter().map(|delivery| delivery.outbox_message.id()));
        if let Some(said) = said {
            let arrived = if matches!(sent, Sent::Lost(_)) { 0 } else { count };
            context.metrics.record_sent(deliverer.sink(), arrived, arrived < batch.len());
            let took = u32::try_from(called_at.elapsed().as_millis()).unwrap_or(u32::MAX);
            let tried = batch.iter().take(count + 1).enumerate().filter(|_| options.is_shared);
            report.attempts.extend(tried.map(|(index, Delivery { outbox_message: message, .. })| {
                let is_delivered = index < arrived;
                DeliveryAttempt {
                    receiver: lane.receiver,
                    outbox_message: message.clone(),
                    at,
                    took,
                    is_delivered,
                    said: redact_response(said),
                }
            }));
        }
        if let Sent::Until(_, failure) = sent {
            report.failure = Some(failure);
            report.failed = Some(batch[count].outbox_message.clone());
        }
        if report.failure.is_some() || begun.elapsed() >= JOB_TIME {
            break;
        }
    }
    report
}

/// Waits for the destination's flow control, if it has any. `Err(None)` means that the deadline passed or that the relay
/// is stopping.
async fn wait_for_permit(
    target: &GroupSink,
    destination: Option<&Destination>,
    lane: Lane,
    count: usize,
    deadline: Option<Instant>,
) -> Result<Option<Permit>, Option<Paused>> {
    let Some(destination) = destination else { return Ok(None) };
    tokio::select! {
        biased;
        () = target.context.stopped() => Err(None),
        permit = destination.acquire(lane, count) => permit.map(Some).map_err(Some),
        () = sleep_until(deadline.unwrap_or_else(Instant::now)), if deadline.is_some() => Err(None),
    }
}

impl LeaseState {
    fn delivery_id(&self, message: &OutboxMessage) -> String {
        let sequence = message.record.sequence;
        let history = self.histories.iter().rfind(|(from, _)| *from <= sequence).or(self.histories.first());
        let id = Since::new(history.map_or(0, |(_, name)| *name), sequence);
        if message.part == 0 { id.to_string() } else { format!("{id}-{}", message.part) }
    }
}
