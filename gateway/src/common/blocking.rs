//! A bounded blocking pool for CPU-heavy work that would stall other requests.

use super::config::HeavyWork;
use super::error::ServiceError;
use std::sync::Arc;
use tokio::sync::Semaphore;

/// Runs CPU-heavy work on blocking threads or inline, as configured. Cheap to clone.
#[derive(Clone)]
pub(crate) struct BlockingPool {
    /// `None` if work runs inline.
    permits: Option<Arc<Semaphore>>,
}

impl BlockingPool {
    pub(crate) fn new(config: HeavyWork) -> Self {
        let permits = match config {
            HeavyWork::Pool(count) => Some(Arc::new(Semaphore::new(count.clamp(1, Semaphore::MAX_PERMITS)))),
            HeavyWork::Inline => None,
        };
        Self { permits }
    }

    /// A pool that runs one task at a time.
    pub(crate) fn serial(work: HeavyWork) -> Self {
        Self::new(match work {
            HeavyWork::Pool(_) => HeavyWork::Pool(1),
            HeavyWork::Inline => HeavyWork::Inline,
        })
    }

    /// Whether more work would have to wait.
    pub(crate) fn is_busy(&self) -> bool {
        self.permits.as_ref().is_some_and(|permits| permits.available_permits() == 0)
    }

    pub(crate) async fn run<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, ServiceError> {
        let Some(permits) = &self.permits else {
            return Ok(work());
        };
        // The job owns the permit, so a cancelled caller does not release it early.
        let permit = Arc::clone(permits).acquire_owned().await.map_err(ServiceError::internal)?;
        let (sender, result) = tokio::sync::oneshot::channel();
        // Boxed, so that tokio's task code is compiled once and not for each caller.
        let job: Box<dyn FnOnce() + Send> = Box::new(move || {
            let _permit = permit;
            let _ = sender.send(work());
        });
        tokio::task::spawn_blocking(job).await.map_err(ServiceError::internal)?;
        result.await.map_err(ServiceError::internal)
    }
}
