//! Samples the public queue status and the seats during a load test.

use super::record::Sample;
use super::report::Step;
use super::{LoadTest, fetch_seats};
use crate::client::Connector;
use crate::endpoints;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, sleep};

/// The time between two samples.
const INTERVAL: Duration = Duration::from_millis(500);

/// Takes samples until the load test is over, then one final sample.
pub(super) async fn watch<C: Connector>(rush: Arc<LoadTest<C>>) {
    let mut stop = rush.stop.subscribe();
    loop {
        let last = *stop.borrow();
        sample(&rush).await;
        if last {
            return;
        }
        tokio::select! {
            () = sleep(INTERVAL) => {}
            _ = stop.wait_for(|stop| *stop) => {}
        }
    }
}

async fn sample<C: Connector>(rush: &LoadTest<C>) {
    let showtime = &rush.options.showtime;
    // Sampling bypasses the concurrency limit, so that samples stay on schedule even when buyers have to wait.
    let sent = Instant::now();
    if let Ok(status) = rush.client.call(&endpoints::GET_LINE, showtime).await {
        super::lock(&rush.steps).add(Step::Status, sent.elapsed());
        {
            let mut record = rush.record();
            record.record_cursor(Instant::now(), status.cursor);
            record.samples.push(Sample { sent, sequence: status.sequence, cursor: status.cursor });
        }
        let counts = rush.seat_cache().counts();
        rush.progress.set_message(format!(
            "joined {} · called {} · active {} · held {} · sold {} of {}",
            status.joined,
            status.cursor,
            status.active,
            counts.held,
            counts.sold,
            counts.available + counts.held + counts.sold
        ));
    }
    let since = rush.seat_cache().sequence();
    if let Ok(answer) = fetch_seats(&rush.client, showtime, Some(since)).await {
        let read = rush.seat_cache().apply(&answer);
        let mut record = rush.record();
        record.seat_reads += 1;
        if let Err(error) = read {
            record.unexpected(format!("the monitor failed to read the seats: {error}"));
        }
    }
}
