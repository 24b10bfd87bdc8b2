//! Schedules background payment reconciliation and refunds.
//!
//! Every gateway continuously issues due refunds and resolves payments whose outcome was not recorded because a gateway
//! crashed, the buyer left or a webhook was lost. Retries are safe: the engine fixes the id of each payment and refund,
//! and providers deduplicate by that id. The engine also leases each poll to one gateway, so adding gateways adds no
//! provider calls.
//!
//! ```text
//!   scan a group ──PollQueues──▶ read each due queue ──PollsDue──▶ wait for the account's turn ──▶ job
//! ```
//!
//! Scans, readers and jobs all run concurrently. A reader waits only for [its account](super::account_limits), never
//! for a job's result, so a slow account or a long queue delays nobody else.

use super::service::PaymentService;
use crate::common::error::ServiceError;
use crate::services::context::Context;
use futures::stream::{FuturesUnordered, StreamExt};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use tokio::sync::{OwnedSemaphorePermit, mpsc};
use tokio::time::Instant;
use vestibule_cluster::Consistency;
use vestibule_engine::{GetGroups, GetPollQueues, GetPollsDue, GroupId, InGroup, MoneyView, PollQueue};

/// The interval between rounds over all groups. Random jitter is subtracted so that gateways that started together do
/// not poll together.
const ROUND_INTERVAL: Duration = Duration::from_secs(4);
const ROUND_JITTER_MS: u128 = 1_000;
/// The delay before a scan outside the rounds, so that a burst of refunds causes one scan.
const SCAN_DELAY: Duration = Duration::from_millis(100);
/// How many groups are scanned concurrently.
const SCAN_CONCURRENCY: usize = 16;

/// The payment or refund of one order, with its account's permit.
struct Job {
    view: MoneyView,
    is_refund: bool,
    _permit: OwnedSemaphorePermit,
}

/// The number of queued jobs is bounded by the accounts' permits.
type JobSender = mpsc::UnboundedSender<Job>;

/// The background work of a [`PaymentService`].
pub(super) struct Reconciler<'a> {
    pub(super) ctx: &'a Context,
    pub(super) payments: &'a PaymentService,
}

impl PaymentService {
    /// Reconciles payments and refunds forever.
    pub(crate) async fn run_reconciler(&self) {
        Reconciler { ctx: &self.ctx, payments: self }.run().await;
    }
}

impl Reconciler<'_> {
    async fn run(&self) {
        let (sender, mut receiver) = mpsc::unbounded_channel::<Job>();
        let mut rounds = FuturesUnordered::new();
        let mut scans = FuturesUnordered::new();
        let mut readers = FuturesUnordered::new();
        let mut jobs = FuturesUnordered::new();
        // The groups awaiting a scan, each with whether work is known to be due.
        let mut waiting = BTreeMap::<GroupId, bool>::new();
        // The queues being read, each with whether more became due meanwhile.
        let mut reading = BTreeMap::<PollQueue, bool>::new();
        let mut scanning = BTreeSet::new();
        let mut running = BTreeSet::new();
        let mut owing = BTreeMap::new();
        let mut next_round = Instant::now();
        let mut last = GroupId::DIRECTORY;
        let read = |queue| {
            let sender = &sender;
            Box::pin(async move { (queue, self.read_queue(queue, sender).await) })
        };
        loop {
            while scanning.len() < SCAN_CONCURRENCY {
                // Round robin, so that busy groups cannot starve the others.
                let mut in_turn = waiting.range(last..).chain(&waiting).filter(|(group, _)| !scanning.contains(*group));
                let Some((&group, &has_due_work)) = in_turn.next() else { break };
                last = GroupId(group.0 + 1);
                waiting.remove(&group);
                scanning.insert(group);
                scans.push(Box::pin(async move { (group, has_due_work, self.scan_group(group, has_due_work).await) }));
            }
            tokio::select! {
                biased;
                () = tokio::time::sleep_until(next_round), if rounds.is_empty() => {
                    rounds.push(Box::pin(self.shard_groups()));
                    let earlier = Duration::from_millis((self.ctx.ids.draw() % ROUND_JITTER_MS) as u64);
                    next_round = Instant::now() + ROUND_INTERVAL - earlier;
                }
                Some(groups) = rounds.next() => {
                    groups.into_iter().for_each(|group| _ = waiting.entry(group).or_default());
                }
                () = self.ctx.due_groups.added.notified() => {
                    waiting.extend(self.ctx.due_groups.take().into_iter().map(|group| (group, true)));
                }
                Some((group, has_due_work, scanned)) = scans.next() => {
                    scanning.remove(&group);
                    if let Some((queues, count)) = log_failure(scanned) {
                        for queue in queues {
                            if let Some(has_more) = reading.get_mut(&queue) {
                                *has_more |= has_due_work;
                            } else {
                                reading.insert(queue, false);
                                readers.push(read(queue));
                            }
                        }
                        owing.insert(group, count);
                        self.ctx.metrics.refunds_due(owing.values().sum());
                    }
                }
                Some((queue, result)) = readers.next() => {
                    log_failure(result);
                    if reading.remove(&queue) == Some(true) {
                        reading.insert(queue, false);
                        readers.push(read(queue));
                    }
                }
                Some(job) = receiver.recv() => {
                    let key = (job.view.order.order, job.is_refund);
                    // A call can outlast its lease, after which the queue lists the order again.
                    if running.insert(key) {
                        jobs.push(Box::pin(async move {
                            let job = job;
                            self.reconcile(&job.view, job.is_refund).await;
                            key
                        }));
                    }
                }
                Some(key) = jobs.next() => {
                    running.remove(&key);
                }
            }
        }
    }

    async fn shard_groups(&self) -> BTreeSet<GroupId> {
        // Refunds can continue through an outage of the directory only if it has reported that they are not paused.
        let _ = self.payments.restore.cached().await;
        match self.ctx.cluster.ask(GetGroups, Consistency::AppliedMin(0)).await {
            Ok(groups) => groups.iter().map(|record| record.group).collect(),
            Err(_) => BTreeSet::new(),
        }
    }

    /// Returns a group's queues with due work, and the number of its orders with a refund due.
    async fn scan_group(&self, group: GroupId, has_due_work: bool) -> Result<(Vec<PollQueue>, u64), ServiceError> {
        // Usually nothing is due, which a stale read can confirm.
        let mut consistency = Consistency::AppliedMin(0);
        if has_due_work {
            tokio::time::sleep(SCAN_DELAY).await;
            consistency = Consistency::Linearizable;
        }
        let now = self.ctx.clock.now();
        let queues = self.ctx.cluster.ask(InGroup(group, GetPollQueues(now)), consistency).await?;
        Ok((queues.due, queues.owing))
    }

    /// Starts a job for everything that is due in a queue. Acting on an order needs a linearizable read.
    async fn read_queue(&self, queue: PollQueue, jobs: &JobSender) -> Result<(), ServiceError> {
        if queue.is_refund && self.payments.restore.are_refunds_paused().await? {
            if self.payments.providers.may_warn() {
                tracing::warn!(
                    event = "refunds_paused",
                    "refunds are paused after a restore: run `vestibule ctl reconcile`"
                );
            }
            return Ok(());
        }
        let mut after = None;
        loop {
            let page = self.ctx.cluster.read(GetPollsDue { queue, now: self.ctx.clock.now(), after }).await?;
            for view in page.orders {
                // The next round returns to this queue.
                if !self.start_job(view, queue.is_refund, jobs).await? {
                    return Ok(());
                }
            }
            let Some(next) = page.next else { return Ok(()) };
            after = Some(next);
        }
    }

    /// Waits for the account's turn and starts the job. Returns `false` if the account's breaker is open.
    async fn start_job(&self, view: MoneyView, is_refund: bool, jobs: &JobSender) -> Result<bool, ServiceError> {
        let limits = self.payments.providers.limits(&self.account_to_call(&view, is_refund).await?);
        let Some(permit) = limits.acquire(is_refund).await.filter(|_| limits.allows_call()) else { return Ok(false) };
        Ok(jobs.send(Job { view, is_refund, _permit: permit }).is_ok())
    }
}

fn log_failure<T>(result: Result<T, ServiceError>) -> Option<T> {
    result.inspect_err(|error| tracing::debug!(code = %error.code(), "payments could not be reconciled")).ok()
}
