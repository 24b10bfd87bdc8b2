//! Signal handling for graceful shutdown.

use anyhow::Context;
use tokio::signal::unix::{SignalKind, signal};

/// Resolves on Ctrl-C or SIGTERM. These signals kill the process until this is called, so call it before reporting
/// readiness. From then on SIGHUP is ignored, because supervisors send it to ask for a reload.
pub(crate) fn shutdown_signal() -> anyhow::Result<impl Future<Output = ()>> {
    let mut interrupt = signal(SignalKind::interrupt()).context("cannot install the signal handler")?;
    let mut terminate = signal(SignalKind::terminate()).context("cannot install the signal handler")?;
    // The handler stays installed when the stream is dropped.
    drop(signal(SignalKind::hangup()).context("cannot install the signal handler")?);
    Ok(async move {
        tokio::select! {
            _ = interrupt.recv() => {}
            _ = terminate.recv() => {}
        }
    })
}
