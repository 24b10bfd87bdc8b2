//! RPCs to individual nodes of a cluster.

use crate::cluster::Cluster;
use crate::grpc::GrpcCluster;
use crate::ids::NodeId;
use crate::node_health::HealthReports;
use crate::unreached::Unreached;
use crate::wire::{SYNC_KEY, with_level};
use futures::FutureExt;
use futures::future::BoxFuture;
use std::time::Duration;
use tonic::transport::Channel;
use vestibule_engine::GroupId;
use vestibule_proto::v1;
use vestibule_proto::v1::access_client::AccessClient;
use vestibule_proto::v1::operations_client::OperationsClient;

/// A cluster whose nodes can also be called individually. Errors are messages for operators.
pub trait Nodes: Cluster {
    /// The addresses of the known nodes.
    fn addresses(&self) -> Vec<String>;

    /// The status of a node and of its groups.
    fn ask<'a>(&'a self, address: &'a str, timeout: Duration) -> BoxFuture<'a, Result<v1::StatusResponse, String>>;

    /// The cluster's name, as reported by its nodes other than the one at `except`.
    fn name<'a>(&'a self, except: &'a str) -> BoxFuture<'a, Result<String, String>>;

    /// Asks the node at `address`, which leads the group, to transfer the leadership to node `to`.
    fn hand_over<'a>(
        &'a self,
        address: &'a str,
        group: GroupId,
        to: NodeId,
        timeout: Duration,
    ) -> BoxFuture<'a, Result<(), String>>;

    /// Sends an operator's request to the controller on the node at `address`, which leads the directory.
    fn rebalance<'a>(
        &'a self,
        address: &'a str,
        request: v1::RebalanceRequest,
        timeout: Duration,
    ) -> BoxFuture<'a, Result<v1::RebalanceResponse, String>>;

    /// Whether the node at `address` completes a write to its disk in time.
    fn can_sync<'a>(&'a self, address: &'a str, timeout: Duration) -> BoxFuture<'a, bool> {
        self.ask(address, timeout).map(|answer| answer.is_ok()).boxed()
    }

    /// The measurements that came with each node's last status.
    fn health(&self) -> HealthReports {
        HealthReports::default()
    }

    /// Describes a node, even one that belongs to no cluster yet.
    fn describe<'a>(
        &'a self,
        _address: &'a str,
        _timeout: Duration,
    ) -> BoxFuture<'a, Result<v1::NodeDescription, String>> {
        async { Err(UNSUPPORTED.to_owned()) }.boxed()
    }

    /// Makes the empty node at `address` a founder of a new cluster.
    fn init<'a>(
        &'a self,
        _address: &'a str,
        _plan: v1::InitPlan,
        _timeout: Duration,
    ) -> BoxFuture<'a, Result<(), String>> {
        async { Err(UNSUPPORTED.to_owned()) }.boxed()
    }
}

const UNSUPPORTED: &str = "the node runs an older release";

/// Calls the node at `address`.
async fn call_node<T, F: Future<Output = Result<tonic::Response<T>, tonic::Status>>>(
    cluster: &GrpcCluster,
    address: &str,
    timeout: Duration,
    call: impl FnOnce(Channel) -> F,
) -> Result<T, String> {
    let channel = cluster.connector().channel(address).map_err(|error| error.to_string())?;
    match tokio::time::timeout(timeout, call(channel)).await {
        Ok(Ok(response)) => Ok(response.into_inner()),
        Ok(Err(status)) if status.code() == tonic::Code::Unimplemented => Err(UNSUPPORTED.to_owned()),
        Ok(Err(status)) => Err(describe_error(status)),
        Err(_) => Err(Unreached::Silent.to_string()),
    }
}

fn describe_error(status: tonic::Status) -> String {
    Unreached::of(&status).to_string()
}

impl Nodes for GrpcCluster {
    fn addresses(&self) -> Vec<String> {
        self.seeds()
    }

    fn health(&self) -> HealthReports {
        self.health_reports()
    }

    fn can_sync<'a>(&'a self, address: &'a str, timeout: Duration) -> BoxFuture<'a, bool> {
        let mut request = with_level(v1::StatusRequest {});
        request.metadata_mut().insert(SYNC_KEY, 1.into());
        let synced =
            async move { AccessClient::new(self.connector().channel(address).ok()?).status(request).await.ok() };
        tokio::time::timeout(timeout, synced).map(|answer| matches!(answer, Ok(Some(_)))).boxed()
    }

    fn ask<'a>(&'a self, address: &'a str, timeout: Duration) -> BoxFuture<'a, Result<v1::StatusResponse, String>> {
        self.status(address, timeout).map(|answer| answer.map_err(describe_error)).boxed()
    }

    fn name<'a>(&'a self, except: &'a str) -> BoxFuture<'a, Result<String, String>> {
        let deadline = tokio::time::Instant::now() + super::TIMEOUT;
        Box::pin(async move {
            loop {
                match self.cluster_name(&[except]).await {
                    // One attempt waits only briefly, and a busy node may need longer.
                    Err(status)
                        if status.code() == tonic::Code::DeadlineExceeded && tokio::time::Instant::now() < deadline => {
                    }
                    named => return named.map_err(describe_error),
                }
            }
        })
    }

    fn hand_over<'a>(
        &'a self,
        address: &'a str,
        group: GroupId,
        to: NodeId,
        timeout: Duration,
    ) -> BoxFuture<'a, Result<(), String>> {
        self.transfer_leader(address, group, to, timeout).map(|answer| answer.map_err(describe_error)).boxed()
    }

    fn rebalance<'a>(
        &'a self,
        address: &'a str,
        request: v1::RebalanceRequest,
        timeout: Duration,
    ) -> BoxFuture<'a, Result<v1::RebalanceResponse, String>> {
        let call = move |channel: Channel| async move { AccessClient::new(channel).rebalance(request).await };
        call_node(self, address, timeout, call).boxed()
    }

    fn describe<'a>(
        &'a self,
        address: &'a str,
        timeout: Duration,
    ) -> BoxFuture<'a, Result<v1::NodeDescription, String>> {
        let call =
            |channel: Channel| async move { OperationsClient::new(channel).describe(v1::DescribeRequest {}).await };
        call_node(self, address, timeout, call).boxed()
    }

    fn init<'a>(
        &'a self,
        address: &'a str,
        plan: v1::InitPlan,
        timeout: Duration,
    ) -> BoxFuture<'a, Result<(), String>> {
        let call = |channel: Channel| async move { OperationsClient::new(channel).init(plan).await };
        call_node(self, address, timeout, call).map(|answer| answer.map(drop)).boxed()
    }
}
