//! Under load, joins wait a moment for each other, because a log entry costs the nodes as much as sixty commands in it.

use parking_lot::Mutex;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, sleep_until};

/// The longest wait.
const LINGER: Duration = Duration::from_millis(20);
/// Up to this many concurrent joins are sent at once.
const UNBATCHED_MAX: usize = 8;

/// When the current batch is sent. Each join in flight holds a clone.
#[derive(Clone, Default)]
pub(super) struct JoinBatching(Arc<Mutex<Option<Instant>>>);

impl JoinBatching {
    /// Waits for the next batch, if many joins are in flight. The caller keeps the result until its join is answered.
    pub(super) async fn wait(&self) -> Self {
        let in_flight = self.clone();
        if Arc::strong_count(&self.0) > UNBATCHED_MAX + 1 {
            sleep_until(self.next_batch()).await;
        }
        in_flight
    }

    fn next_batch(&self) -> Instant {
        let now = Instant::now();
        let mut due = self.0.lock();
        due.take_if(|due| *due <= now);
        *due.get_or_insert(now + LINGER)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn only_a_crowd_waits_and_it_leaves_together() {
        let batching = JoinBatching::default();
        let began = Instant::now();
        let join = async |millis| {
            sleep_until(began + Duration::from_millis(millis)).await;
            (batching.wait().await, began.elapsed().as_millis())
        };
        let sent: Vec<_> = futures::future::join_all((0..11).map(join)).await.into_iter().map(|it| it.1).collect();
        assert_eq!(sent, [0, 1, 2, 3, 4, 5, 6, 7, 28, 28, 28]);
        assert_eq!(join(30).await.1, 30);
    }
}
