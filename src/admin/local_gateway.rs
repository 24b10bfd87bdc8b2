//! Runs an operator's action on a gateway inside this process.

use super::cluster_admin;
use crate::cli::{AdminArgs, Nodes};
use crate::{gateway, security};
use std::sync::Arc;
use std::time::{Duration, Instant};
use vestibule_cluster::Cluster;
use vestibule_cluster::GrpcCluster;
use vestibule_gateway::{Gateway, GatewayConfig, GatewayError};

const RETRY_TIME: Duration = Duration::from_secs(30);
const TEMPORARY_CODES: [&str; 4] = ["unavailable", "outcome_unknown", "overloaded", "no_leader"];

/// Runs `action` on an in-process gateway. If no node is reachable, the error lists the addresses tried and the causes.
pub(crate) async fn with_gateway<T>(
    nodes: &Nodes,
    action: impl AsyncFnOnce(Gateway) -> Result<T, GatewayError>,
) -> anyhow::Result<T> {
    with_gateway_of(&security::cluster(nodes)?, nodes, action).await
}

async fn with_gateway_of<T>(
    cluster: &Arc<GrpcCluster>,
    nodes: &Nodes,
    action: impl AsyncFnOnce(Gateway) -> Result<T, GatewayError>,
) -> anyhow::Result<T> {
    let gateway = gateway::connect_with(cluster.clone(), GatewayConfig::default(), nodes, &AdminArgs::default())?;
    action(gateway).await.map_err(|error| match cluster.isolation() {
        Some(isolation) => anyhow::anyhow!("{isolation}"),
        None => error.into(),
    })
}

/// Like [`with_gateway`] for an action that is safe to repeat, while the cluster is slow or elects a leader.
pub(crate) async fn with_retries<T>(
    cluster: &Arc<GrpcCluster>,
    nodes: &Nodes,
    action: impl AsyncFn(Gateway) -> Result<T, GatewayError>,
) -> anyhow::Result<T> {
    let deadline = Instant::now() + RETRY_TIME;
    loop {
        let mut is_temporary = false;
        let attempt = async |gateway| {
            action(gateway).await.inspect_err(|error| is_temporary = TEMPORARY_CODES.contains(&&*error.code))
        };
        let result = with_gateway_of(cluster, nodes, attempt).await;
        // A refused connection or certificate is reported at once.
        if !is_temporary
            || Instant::now() >= deadline
            || cluster.cluster_name(&[]).await.is_err_and(|it| it.code() != tonic::Code::DeadlineExceeded)
        {
            return result;
        }
        tokio::time::sleep(cluster_admin::POLL_INTERVAL).await;
    }
}
