//! Metrics about queues, orders and payments. A background task derives them from the shards' events, so commands pay
//! nothing for them.
//!
//! Only a shard's leader counts, so the sum over all nodes is the cluster's total. A change of leader can miss or
//! repeat the events of one [`INTERVAL`]. Rehearsals are not counted.

use super::{MetricSources, Scrape, signed};
use crate::host::desired_placement::ask_local;
use crate::state::{GroupState, earlier};
use bytes::Bytes;
use prometheus_client::collector::Collector;
use prometheus_client::encoding::DescriptorEncoder;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::time::Duration;
use vestibule_engine::{
    Event, EventRecord, GetPaymentsUnderWay, GetReport, GetShowtime, GroupId, QueueState, Sequence, ShowtimeId,
    Timestamp, codec,
};

const INTERVAL: Duration = Duration::from_secs(1);
/// How many events are read between yields. A follower reads only this many of the newest, to learn the active queues.
const EVENTS_PER_STEP: u64 = 256;
/// The maximum number of active queues per shard.
const QUEUES_MAX: usize = 256;
/// A queue is inactive once its showtime has not changed for this long.
const QUEUE_IDLE_MAX: Duration = Duration::from_secs(24 * 60 * 60);
/// The search for the oldest open payment skips at most this many pages of refunds.
const PAYMENT_PAGES_MAX: usize = 50;
const PAYMENT_PAGE_LEN: u32 = 100;

#[derive(Debug, Default)]
pub(super) struct SalesMetrics {
    waiting: AtomicU64,
    waiting_by_group: std::sync::Mutex<Vec<(u32, u64)>>,
    admitted: AtomicU64,
    oldest_payment_seconds: AtomicU64,
    joins: AtomicU64,
    admissions: AtomicU64,
    orders_placed: AtomicU64,
    orders_completed: AtomicU64,
    orders_canceled: AtomicU64,
    orders_expired: AtomicU64,
    payments_succeeded: AtomicU64,
    payments_failed: AtomicU64,
}

impl SalesMetrics {
    fn count(&self, event: &Event) {
        let counter = match event {
            Event::QueueJoined { .. } => &self.joins,
            Event::AdmissionClaimed { .. } => &self.admissions,
            Event::OrderPlaced { .. } => &self.orders_placed,
            Event::OrderCompleted { .. } => &self.orders_completed,
            Event::OrderCanceled { .. } => &self.orders_canceled,
            Event::OrderExpired { .. } => &self.orders_expired,
            Event::PaymentSucceeded { .. } => &self.payments_succeeded,
            Event::PaymentFailed { .. } => &self.payments_failed,
            _ => return,
        };
        counter.fetch_add(1, Relaxed);
    }
}

impl Collector for SalesMetrics {
    fn encode(&self, encoder: DescriptorEncoder<'_>) -> fmt::Result {
        let mut scrape = Scrape(encoder);
        let help = "Buyers who wait to be called, in the active queues of the groups that this node leads";
        scrape.gauge("buyers_waiting", help, signed(self.waiting.load(Relaxed)))?;
        let help = "Buyers who wait to be called according to this replica, by `group`. It needs no leader. Absent if none wait";
        let by_group = self.waiting_by_group.lock().expect("no holder of this lock panics").clone();
        scrape.gauges(
            "group_buyers_waiting",
            help,
            by_group.into_iter().map(|(id, count)| ([("group", id)], signed(count))).collect(),
        )?;
        let help = "Buyers who are called or shopping, in the active queues of the groups that this node leads";
        scrape.gauge("buyers_admitted", help, signed(self.admitted.load(Relaxed)))?;
        let help = "Age of the oldest payment without an outcome, in the groups that this node leads; 0 if none";
        scrape.gauge("oldest_open_payment_seconds", help, signed(self.oldest_payment_seconds.load(Relaxed)))?;
        scrape.counter("queue_joins", "Buyers who joined a queue. Only leaders count", self.joins.load(Relaxed))?;
        let help = "Buyers who entered the shop from a queue. Only leaders count";
        scrape.counter("queue_admissions", help, self.admissions.load(Relaxed))?;
        let orders = [
            ("placed", &self.orders_placed),
            ("completed", &self.orders_completed),
            ("canceled", &self.orders_canceled),
            ("expired", &self.orders_expired),
        ];
        let help = "Orders, by `status`: `placed`, `completed`, `canceled` or `expired`. Only leaders count";
        scrape.counters("orders", help, &orders.map(|(status, count)| ([("status", status)], count.load(Relaxed))))?;
        let payments = [("succeeded", &self.payments_succeeded), ("failed", &self.payments_failed)];
        let payments = payments.map(|(outcome, count)| ([("outcome", outcome)], count.load(Relaxed)));
        scrape.counters("payments", "Payments, by `outcome`: `succeeded` or `failed`. Only leaders count", &payments)
    }
}

/// Updates the metrics forever.
pub(super) async fn track(sources: &MetricSources, metrics: &SalesMetrics) {
    // Older events are replayed from the log, and an earlier process has counted them.
    let started_at = sources.clock.now();
    let mut readers = BTreeMap::<GroupId, ShardReader>::new();
    loop {
        let mut former = std::mem::take(&mut readers);
        let mut waiting = 0;
        let mut admitted = 0;
        let mut oldest_ms = 0;
        let mut by_group = Vec::new();
        let shards = sources.groups.all().into_iter().filter(|group| group.id != GroupId::DIRECTORY);
        let shards: Vec<_> = shards
            .map(|group| (group.state.clone(), group.is_leader(), group.has_leader(sources.leader_timeout)))
            .collect();
        for (state, is_leader, is_confirmed) in shards {
            let mut reader = former.remove(&state.group()).unwrap_or_default();
            reader.read_events(&state, is_leader.then_some((metrics, started_at))).await;
            let now = sources.clock.now();
            let queues = reader.measure_queues(&state, now);
            by_group.extend((queues.waiting > 0).then(|| (state.group().0, queues.waiting)));
            // A leader that has lost its quorum may have been replaced.
            if is_leader && is_confirmed {
                waiting += queues.waiting;
                admitted += queues.admitted;
                let begun_at = reader.oldest_open_payment(&state).await;
                oldest_ms = oldest_ms.max(begun_at.map_or(0, |at| now.0.saturating_sub(at.0)));
            }
            readers.insert(state.group(), reader);
            tokio::task::consume_budget().await;
        }
        *metrics.waiting_by_group.lock().expect("no holder of this lock panics") = by_group;
        metrics.waiting.store(waiting, Relaxed);
        metrics.admitted.store(admitted, Relaxed);
        metrics.oldest_payment_seconds.store(oldest_ms / 1_000, Relaxed);
        tokio::time::sleep(INTERVAL).await;
    }
}

/// Follows the events of one shard.
#[derive(Default)]
struct ShardReader {
    /// The last event that was read or skipped.
    last: Option<Sequence>,
    /// The showtimes with buyers in their queue. Querying all showtimes instead would decompress the old ones.
    queues: BTreeSet<ShowtimeId>,
    /// The log position of the last search for the oldest open payment, and its result.
    oldest_payment: (u64, Option<Timestamp>),
}

#[derive(Default)]
struct QueueTotals {
    waiting: u64,
    admitted: u64,
}

impl ShardReader {
    /// Reads the new events. A leader passes the metrics, which count the events from the given time on.
    async fn read_events(&mut self, state: &GroupState, counting: Option<(&SalesMetrics, Timestamp)>) {
        let end = state.progress().last_sequence;
        let recent = end.saturating_sub(EVENTS_PER_STEP);
        let mut last = self.last.map_or(recent, |last| if counting.is_some() { last } else { last.max(recent) });
        while last < end {
            let events = match state.events(last + 1, EVENTS_PER_STEP.min(end - last) as usize) {
                Ok(events) if !events.is_empty() => events,
                Err(oldest) if oldest > last + 1 => {
                    last = oldest - 1;
                    continue;
                }
                _ => break,
            };
            last += events.len() as u64;
            self.record_events(&events, counting);
            tokio::task::yield_now().await;
        }
        self.last = Some(last);
    }

    /// Not part of the `async fn`, which is compiled in the less optimised crate that awaits it.
    fn record_events(&mut self, events: &[Bytes], counting: Option<(&SalesMetrics, Timestamp)>) {
        let records = events.iter().filter_map(|bytes| codec::decode::<EventRecord>(bytes).ok());
        for record in records.filter(|record| !record.showtime.is_some_and(ShowtimeId::is_rehearsal)) {
            if let Some((metrics, _)) = counting.filter(|(_, from)| record.at >= *from) {
                metrics.count(&record.event);
            }
            let is_of_queue = matches!(
                record.event,
                Event::QueueJoined { .. }
                    | Event::QueueAdmitted { .. }
                    | Event::AdmissionClaimed { .. }
                    | Event::QueueOpened
                    | Event::QueuePaused
                    | Event::QueueResumed
            );
            if is_of_queue && self.queues.len() < QUEUES_MAX {
                self.queues.extend(record.showtime);
            }
        }
    }

    /// Counts the buyers in the active queues, and forgets the queues that have become inactive.
    fn measure_queues(&mut self, state: &GroupState, now: Timestamp) -> QueueTotals {
        let mut totals = QueueTotals::default();
        self.queues.retain(|&id| {
            let Some(view) = ask_local(state, GetShowtime(id)).flatten() else { return false };
            let Some(report) = ask_local(state, GetReport(id)).flatten() else { return false };
            if view.updated_at < earlier(now, QUEUE_IDLE_MAX) {
                return false;
            }
            // This is the estimate that organisers see: it includes some buyers who left before their turn.
            let waiting = view.joined.saturating_sub(view.cursor.max(report.queue.left));
            let waiting = if view.state == QueueState::Closed { 0 } else { waiting };
            totals.waiting += waiting;
            totals.admitted += view.active;
            waiting + view.active > 0
        });
        totals
    }

    /// When the oldest open payment began. Only the first page with a payment counts, which has the oldest orders.
    async fn oldest_open_payment(&mut self, state: &GroupState) -> Option<Timestamp> {
        let next_index = state.progress().next_index;
        if self.oldest_payment.0 != next_index {
            let mut after = None;
            let mut oldest = None;
            for _ in 0..PAYMENT_PAGES_MAX {
                let page = ask_local(state, GetPaymentsUnderWay { after, limit: PAYMENT_PAGE_LEN });
                let Some(page) = page else { break };
                oldest = page.iter().filter_map(|it| it.payment).map(|(_, begun_at)| begun_at).min();
                after = page.last().map(|it| it.order.order);
                if oldest.is_some() || after.is_none() {
                    break;
                }
                tokio::task::yield_now().await;
            }
            self.oldest_payment = (next_index, oldest);
        }
        self.oldest_payment.1
    }
}
