//! Limits how fast checkpoints are sent, so that a transfer to one node does not slow down commits with the others.

use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;
use tokio::time::Instant;

/// The default rate limit, shared by all transfers.
const DEFAULT_BYTES_PER_SECOND: u64 = 64 << 20;

#[derive(Debug)]
pub(super) struct Throttle {
    bytes_per_second: AtomicU64,
    /// When the bytes granted so far will have been sent, at the configured rate.
    free_at: Mutex<Option<Instant>>,
}

impl Default for Throttle {
    fn default() -> Self {
        Self { bytes_per_second: AtomicU64::new(DEFAULT_BYTES_PER_SECOND), free_at: Mutex::default() }
    }
}

impl Throttle {
    pub(super) fn set_rate(&self, bytes_per_second: u64) {
        self.bytes_per_second.store(bytes_per_second.max(1), Ordering::Relaxed);
    }

    /// Waits until the rate limit permits sending, then reserves `bytes`.
    pub(super) async fn acquire(&self, bytes: usize) {
        let rate = self.bytes_per_second.load(Ordering::Relaxed);
        let takes = Duration::from_secs_f64(bytes as f64 / rate as f64);
        let start = {
            let mut free_at = self.free_at.lock().expect("no holder of this lock panics");
            let start = free_at.unwrap_or_else(Instant::now).max(Instant::now());
            *free_at = Some(start + takes);
            start
        };
        tokio::time::sleep_until(start).await;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn rate_limit_is_shared_by_all_senders() {
        let pace = Throttle::default();
        pace.set_rate(1_000);
        let begun = Instant::now();
        let sender = async || {
            for _ in 0..10 {
                pace.acquire(500).await;
            }
        };
        tokio::join!(sender(), sender());
        // The last of the 10,000 bytes are allowed once the 9,500 before them have been sent.
        assert_eq!(begun.elapsed().as_millis() / 10, 950);
        // Idle time does not accumulate credit.
        tokio::time::sleep(Duration::from_secs(100)).await;
        let begun = Instant::now();
        sender().await;
        assert_eq!(begun.elapsed().as_millis() / 10, 450);
    }
}
