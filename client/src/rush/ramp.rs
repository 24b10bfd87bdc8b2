//! Ramped load tests: buyers arrive over a period, through several gateways, while a [`Timeline`] is recorded.

use super::timeline::{Timeline, TimelineSample};
use super::{Absences, LoadTest, Redirects, RushOptions, RushReport, run_to_end};
use crate::client::Connector;
use crate::{Client, ClientStats, Error};
use futures::future::BoxFuture;
use indicatif::ProgressBar;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, sleep};

/// The time between two samples of the timeline.
const SAMPLE_INTERVAL: Duration = Duration::from_millis(50);
/// The time between two health checks of a gateway that did not answer.
const FAIL_BACK_INTERVAL: Duration = Duration::from_secs(1);

/// How the buyers of a ramped load test arrive.
pub(super) struct Ramp<C> {
    /// The buyers are spread evenly over these clients.
    clients: Vec<Client<C>>,
    duration: Duration,
    pub(super) timeline: Arc<Timeline>,
}

/// Like [`run`](super::run), but the buyers arrive at a constant rate during `ramp`, and are spread evenly over `clients`.
/// `timeline` can be read at any time, also after this future is dropped, which stops the buyers.
pub fn run_ramped(
    clients: Vec<Client>,
    options: RushOptions,
    ramp: Duration,
    timeline: Arc<Timeline>,
    progress: ProgressBar,
) -> BoxFuture<'static, Result<RushReport, Error>> {
    Box::pin(async move {
        let first = clients.first().cloned().ok_or_else(|| Error::BadCall("a load test needs a client".to_owned()))?;
        let rush = LoadTest::start(first, options, Absences::default(), Redirects::default(), progress).await?;
        let ramp = Some(Ramp { clients, duration: ramp, timeline });
        Ok(run_to_end(LoadTest { ramp, ..rush }).await?.rush)
    })
}

impl<C: Connector> LoadTest<C> {
    /// Waits until this buyer arrives. Returns the buyer's client, or `None` at the time limit.
    pub(super) async fn await_arrival(&self, number: u32) -> Option<&Client<C>> {
        let Some(Ramp { clients, duration, .. }) = &self.ramp else { return Some(&self.client) };
        let delay = duration.mul_f64(self.options.arrival_of(number));
        self.pause(delay).await.then(|| &clients[number as usize % clients.len()])
    }

    /// The statistics of all clients.
    pub(super) fn client_stats(&self) -> ClientStats {
        let Some(ramp) = &self.ramp else { return self.client.figures() };
        ramp.clients.iter().map(Client::figures).fold(ClientStats::default(), |sum, next| ClientStats {
            attempts: sum.attempts + next.attempts,
            turned_away: sum.turned_away + next.turned_away,
            unanswered: sum.unanswered + next.unanswered,
            failovers: sum.failovers + next.failovers,
        })
    }

    /// Returns buyers to their own gateway. Otherwise one broken connection would take it out of the test. Never returns.
    pub(super) async fn keep_buyers_spread(&self) {
        let Some(ramp) = &self.ramp else { return std::future::pending().await };
        loop {
            futures::future::join_all(ramp.clients.iter().map(Client::fail_back)).await;
            sleep(FAIL_BACK_INTERVAL).await;
        }
    }

    /// Samples the timeline, if there is one. Never returns.
    pub(super) async fn record_timeline(&self) {
        let Some(Ramp { timeline, .. }) = &self.ramp else { return std::future::pending().await };
        let mut lag = Duration::ZERO;
        loop {
            let (seats, is_sold_out) = {
                let cache = self.seat_cache();
                (cache.counts(), !cache.has_any_left())
            };
            timeline.sample(TimelineSample { lag, seats, is_sold_out, http: self.client_stats() });
            // A task of its own waits behind the buyers' tasks, as their responses do.
            let due = Instant::now() + SAMPLE_INTERVAL;
            lag = tokio::spawn(async move {
                sleep(SAMPLE_INTERVAL).await;
                due.elapsed()
            })
            .await
            .unwrap_or_default();
        }
    }
}
