//! One job: hands the parcels of a lane to the courier, while the lease lasts.

use super::Post;
use super::backlog::{JOB_LEN_MAX, Job};
use crate::deliverer::{Delivery, Failure, Sent, shortened};
use parking_lot::Mutex;
use std::future::poll_fn;
use std::pin::pin;
use std::sync::Arc;
use std::task::Poll;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_api::since::Since;
use vestibule_engine::{Lane, Parcel, ParcelId, Sequence, Try};

/// A job that has taken so long calls the courier no more, so that what it has done is acknowledged soon.
const JOB_TIME: Duration = Duration::from_millis(500);

/// What the jobs of a shift know of its lease.
pub(super) struct Terms {
    /// Until when no other relay can have the sink.
    pub(super) until: Mutex<Instant>,
    /// The first event and the name of each history, the oldest first.
    pub(super) histories: Vec<(Sequence, u64)>,
}

/// What a job has done.
pub(super) struct Report {
    pub(super) lane: Lane,
    /// Of a parked lane: how often it has failed there.
    pub(super) parked: Option<u32>,
    /// The first parcels of the lane.
    pub(super) delivered: Vec<ParcelId>,
    /// Why the next one has not arrived.
    pub(super) failure: Option<Failure>,
    pub(super) tries: Vec<Try>,
}

/// Does a job. `None` if the lease is over: a relay that was frozen must not go on where another has taken over.
pub(super) async fn send(post: Post, terms: Arc<Terms>, job: Job) -> Option<Report> {
    let mut work = pin!(work(&post, &terms, job));
    poll_fn(
        |cx| if Instant::now() < *terms.until.lock() { work.as_mut().poll(cx).map(Some) } else { Poll::Ready(None) },
    )
    .await
}

async fn work(post: &Post, terms: &Terms, Job { lane, parcels }: Job) -> Report {
    let (context, courier, manner) = (&post.context, &post.courier, post.courier.manner());
    let mut report = Report { lane, parked: None, delivered: Vec::new(), failure: None, tries: Vec::new() };
    let parcels = match parcels {
        Some(parcels) => parcels,
        None => loop {
            // That the cluster gives no answer is no failure of the receiver. If it lasts, the lease ends.
            match context.cluster.parked(post.group, courier.sink(), lane, JOB_LEN_MAX as u32).await {
                Ok(view) => {
                    report.parked = Some(view.failures);
                    break view.parcels;
                }
                Err(_) => tokio::time::sleep(crate::context::PAUSE).await,
            }
        },
    };
    let deliveries: Vec<_> = parcels.into_iter().map(|parcel| Delivery { id: terms.id_of(&parcel), parcel }).collect();
    let begun = Instant::now();
    for batch in deliveries.chunks(manner.batch.max(1)) {
        let (at, called_at) = (context.clock.now(), Instant::now());
        let sent = courier.send(post.group, lane, batch).await;
        let (count, said) = match &sent {
            Sent::All(said) | Sent::Lost(said) => (batch.len(), Some(said.as_str())),
            Sent::Moot => (batch.len(), None),
            Sent::Until(count, failure) => ((*count).min(batch.len() - 1), Some(failure.why())),
        };
        report.delivered.extend(batch[..count].iter().map(|delivery| delivery.parcel.id()));
        if let Some(said) = said {
            let arrived = if matches!(sent, Sent::Lost(_)) { 0 } else { count };
            context.metrics.sent(courier.sink(), arrived, arrived < batch.len());
            let took = u32::try_from(called_at.elapsed().as_millis()).unwrap_or(u32::MAX);
            let tried = batch.iter().take(count + 1).enumerate().filter(|_| manner.is_shared);
            report.tries.extend(tried.map(|(index, Delivery { parcel, .. })| {
                let (receiver, is_delivered) = (lane.receiver, index < arrived);
                Try { receiver, parcel: parcel.clone(), at, took, is_delivered, said: shortened(said) }
            }));
        }
        if let Sent::Until(_, failure) = sent {
            report.failure = Some(failure);
        }
        if report.failure.is_some() || begun.elapsed() >= JOB_TIME {
            break;
        }
    }
    report
}

impl Terms {
    fn id_of(&self, parcel: &Parcel) -> String {
        let sequence = parcel.record.sequence;
        let history = self.histories.iter().rfind(|(from, _)| *from <= sequence).or(self.histories.first());
        let id = Since::new(history.map_or(0, |(_, name)| *name), sequence);
        if parcel.part == 0 { id.to_string() } else { format!("{id}-{}", parcel.part) }
    }
}
