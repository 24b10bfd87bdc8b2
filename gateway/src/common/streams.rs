//! Limits the number of open live streams, and ends them on shutdown.

use super::config::GatewayConfig;
use super::error::ServiceError;
use super::metrics::{GaugeGuard, Metrics, StreamEnd};
use super::retry_after::RETRIES_PER_SECOND;
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, watch};

/// The heartbeat interval on idle streams, so that either end detects a dead connection.
pub(crate) const HEARTBEAT: Duration = Duration::from_secs(20);
/// The minimum window over which reconnects are spread.
const RECONNECT_WINDOW_MIN: Duration = Duration::from_secs(5);
/// The upper bound for the configured stream limit.
const STREAMS_MAX: u32 = 1 << 24;

/// All open streams of a gateway.
pub(crate) struct Streams {
    permits: Arc<Semaphore>,
    count_max: AtomicU32,
    metrics: Metrics,
    stopping: watch::Sender<bool>,
    /// The reconnect window, frozen at shutdown.
    shutdown_window: OnceLock<Duration>,
}

impl Streams {
    pub(crate) fn new(config: &GatewayConfig, metrics: Metrics) -> Self {
        // One connection in five is reserved for requests.
        let count_max = (config.connections_max - config.connections_max / 5).clamp(1, STREAMS_MAX as usize) as u32;
        let permits = Arc::new(Semaphore::new(count_max as usize));
        let stopping = watch::Sender::new(false);
        Self { permits, count_max: AtomicU32::new(count_max), metrics, stopping, shutdown_window: OnceLock::new() }
    }

    /// Sets the stream limit. Must be called before any stream opens.
    pub(crate) fn set_limit(&self, count: u32) {
        let count = count.clamp(1, STREAMS_MAX);
        let before = self.count_max.swap(count, Ordering::Relaxed);
        self.permits.add_permits(count.saturating_sub(before) as usize);
        self.permits.forget_permits(before.saturating_sub(count) as usize);
    }

    /// The window over which clients should spread their reconnects. It grows with the number of streams, since all of
    /// them may close at once.
    pub(crate) fn reconnect_window(&self) -> Duration {
        if let Some(spread) = self.shutdown_window.get() {
            return *spread;
        }
        let open = (self.count_max.load(Ordering::Relaxed) as usize).saturating_sub(self.permits.available_permits());
        (Duration::from_secs(1) / RETRIES_PER_SECOND * open as u32).max(RECONNECT_WINDOW_MIN)
    }

    /// Whether the next stream will be refused.
    pub(crate) fn is_full(&self) -> bool {
        self.permits.available_permits() == 0
    }

    /// Registers a new stream, unless the limit is reached.
    pub(crate) fn try_open(&self, kind: &'static str) -> Result<OpenStream, ServiceError> {
        let Ok(permit) = Arc::clone(&self.permits).try_acquire_owned() else {
            self.metrics.stream_ended(kind, StreamEnd::Refused);
            return Err(ServiceError::TooManyStreams);
        };
        let counted = self.metrics.stream_opened(kind);
        let metrics = self.metrics.clone();
        let stopping = self.stopping.subscribe();
        Ok(OpenStream { kind, metrics, stopping, end: StreamEnd::Left, _taken: (permit, counted) })
    }

    /// Ends all streams, also those that open later. Their clients are told to reconnect.
    pub(crate) fn stop(&self) {
        // Freeze the window, which would otherwise shrink as streams close.
        let _ = self.shutdown_window.set(self.reconnect_window());
        self.stopping.send_replace(true);
    }

    /// Resolves once no stream is open.
    pub(crate) async fn ended(&self) {
        // The semaphore is never closed.
        let _ = self.permits.acquire_many(self.count_max.load(Ordering::Relaxed)).await;
    }
}

/// A stream counts as open while this exists.
pub(crate) struct OpenStream {
    kind: &'static str,
    metrics: Metrics,
    stopping: watch::Receiver<bool>,
    /// The end reason reported in metrics. Defaults to a client disconnect.
    pub(crate) end: StreamEnd,
    _taken: (OwnedSemaphorePermit, GaugeGuard),
}

impl OpenStream {
    /// Resolves when the gateway stops.
    pub(crate) async fn stopped(&mut self) {
        // An error means that the sender is gone, and the gateway with it.
        let _ = self.stopping.wait_for(|stopping| *stopping).await;
    }
}

impl Drop for OpenStream {
    fn drop(&mut self) {
        self.metrics.stream_ended(self.kind, self.end);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use vestibule_cluster::seams::SystemClock;

    #[tokio::test]
    async fn reconnect_window_grows_with_stream_count() {
        let live = Streams::new(&GatewayConfig::default(), Metrics::new(Arc::new(SystemClock)));
        let first = live.try_open("queue").expect("there is room");
        assert_eq!(live.reconnect_window(), RECONNECT_WINDOW_MIN);
        live.set_limit(60_000);
        let mut permits: Vec<OpenStream> =
            (1..60_000).map(|_| live.try_open("queue").expect("there is room")).collect();
        assert!(live.try_open("queue").is_err());
        assert_eq!(live.reconnect_window(), Duration::from_secs(30));
        permits.push(first);
        drop(permits);
        live.set_limit(2);
        let few: Vec<_> = (0..3).map(|_| live.try_open("seats").is_ok()).collect();
        assert_eq!(few, [true; 3], "each stream closes before the next one opens");
        let _two = (live.try_open("seats"), live.try_open("seats"));
        assert!(live.try_open("seats").is_err());
    }
}
