//! Restarts a gateway or relay within its process when a restored cluster replaces the one that it was serving.

use super::shutdown::shutdown_signal;
use futures::FutureExt;
use futures::future::{BoxFuture, Either, select};
use vestibule_cluster::GrpcCluster;

/// Why a process must stop serving.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Stop {
    Shutdown,
    Replaced,
}

/// Runs `serve` until a shutdown signal. If another cluster takes over the nodes' addresses, the future given to `serve`
/// completes too, and `serve` runs again. It must rebuild everything that caches the cluster's data.
pub(crate) async fn serve_until_shutdown(
    cluster: &GrpcCluster,
    mut serve: impl AsyncFnMut(BoxFuture<'static, Stop>) -> anyhow::Result<()>,
) -> anyhow::Result<()> {
    let shutdown = shutdown_signal()?.boxed().shared();
    while shutdown.clone().now_or_never().is_none() {
        let first = select(shutdown.clone(), cluster.replaced().boxed());
        serve(first.map(|it| if matches!(it, Either::Left(_)) { Stop::Shutdown } else { Stop::Replaced }).boxed())
            .await?;
    }
    Ok(())
}
