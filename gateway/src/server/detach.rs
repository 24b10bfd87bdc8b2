//! Lets a write finish after its client has disconnected.
//!
//! A request is polled in place, and spawned only if its connection drops it. Its future owns its slot and its timeout,
//! so the limits on requests and time still apply.

use axum::extract::Request;
use std::pin::Pin;
use std::task::{Context, Poll, ready};
use tokio::runtime::Handle;
use tokio::sync::watch;
use tower::{Layer, Service};

/// The layer, which tracks the spawned requests. Each holds a receiver.
#[derive(Clone, Default)]
pub(super) struct DetachedWrites(watch::Sender<()>);

impl DetachedWrites {
    /// Waits until no detached write is running.
    pub(super) async fn finished(&self) {
        self.0.closed().await;
    }
}

impl<S> Layer<S> for DetachedWrites {
    type Service = Detach<S>;

    fn layer(&self, inner: S) -> Detach<S> {
        Detach { inner, writes: self.clone() }
    }
}

#[derive(Clone)]
pub(super) struct Detach<S> {
    inner: S,
    writes: DetachedWrites,
}

impl<S: Service<Request, Future: Unpin + Send + 'static>> Service<Request> for Detach<S> {
    type Response = S::Response;
    type Error = S::Error;
    type Future = SpawnOnDrop<S::Future>;

    fn poll_ready(&mut self, cx: &mut Context<'_>) -> Poll<Result<(), S::Error>> {
        self.inner.poll_ready(cx)
    }

    fn call(&mut self, request: Request) -> Self::Future {
        let writes = (!request.method().is_safe()).then(|| self.writes.clone());
        SpawnOnDrop { future: Some(self.inner.call(request)), writes }
    }
}

pub(super) struct SpawnOnDrop<F: Future + Unpin + Send + 'static> {
    /// `None` once it has finished.
    future: Option<F>,
    /// `None` for a read, which ends with its connection.
    writes: Option<DetachedWrites>,
}

impl<F: Future + Unpin + Send + 'static> Future for SpawnOnDrop<F> {
    type Output = F::Output;

    fn poll(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<F::Output> {
        let Some(future) = &mut self.future else { return Poll::Pending };
        let output = ready!(Pin::new(future).poll(cx));
        self.future = None;
        Poll::Ready(output)
    }
}

impl<F: Future + Unpin + Send + 'static> Drop for SpawnOnDrop<F> {
    fn drop(&mut self) {
        if let (Some(future), Some(writes)) = (self.future.take(), &self.writes)
            && !std::thread::panicking()
            && let Ok(runtime) = Handle::try_current()
        {
            let running = writes.0.subscribe();
            runtime.spawn(async move {
                future.await;
                drop(running);
            });
        }
    }
}
