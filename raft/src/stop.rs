//! The shutdown signal of a node or group, and the supervision of their tasks.

use futures::FutureExt;
use futures::future::BoxFuture;
use tokio::sync::watch;

/// Fires when a node, or one of its groups, stops. Clones share the signal.
#[derive(Clone)]
pub(crate) struct Stop(watch::Receiver<bool>);

/// Creates the signal's sender and receiver.
pub(crate) fn channel() -> (watch::Sender<bool>, Stop) {
    let (sender, receiver) = watch::channel(false);
    (sender, Stop(receiver))
}

/// Runs a task of the node. If it panics the node ends, because the other tasks rely on it.
pub(crate) fn supervise(fail: watch::Sender<Option<String>>, name: impl Into<String>, task: BoxFuture<'static, ()>) {
    let name = name.into();
    tokio::spawn(async move {
        if std::panic::AssertUnwindSafe(task).catch_unwind().await.is_err() {
            fail.send_replace(Some(format!("the {name} panicked")));
        }
    });
}

impl Stop {
    /// Waits for the signal.
    pub(crate) async fn stopped(&mut self) {
        // An error means that the sender was dropped, which is a stop too.
        let _ = self.0.wait_for(|stopped| *stopped).await;
    }

    /// Runs `work` until it completes or the signal fires.
    pub(crate) async fn run_until_stopped(mut self, work: impl Future<Output = ()>) {
        tokio::select! {
            () = work => {}
            () = self.stopped() => {}
        }
    }
}
