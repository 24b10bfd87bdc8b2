//! Signal handling for graceful shutdown.

use anyhow::Context;
use tokio::signal::unix::{SignalKind, signal};

/// Resolves on Ctrl-C or SIGTERM. These signals kill the process until this is called, so call it before reporting
/// readiness.
pub(crate) fn shutdown_signal() -> anyhow::Result<impl Future<Output = ()>> {
    let mut interrupt = signal(SignalKind::interrupt()).context("cannot install the signal handler")?;
    let mut terminate = signal(SignalKind::terminate()).context("cannot install the signal handler")?;
    Ok(async move {
        tokio::select! {
            _ = interrupt.recv() => {}
            _ = terminate.recv() => {}
        }
    })
}
