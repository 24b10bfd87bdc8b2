//! RPCs to individual nodes of a cluster.

use crate::cluster::Cluster;
use crate::grpc::GrpcCluster;
use crate::ids::NodeId;
use crate::unreached::Unreached;
use futures::FutureExt;
use futures::future::BoxFuture;
use std::time::Duration;
use vestibule_engine::GroupId;
use vestibule_proto::v1;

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
}

fn describe_error(status: tonic::Status) -> String {
    Unreached::of(&status).to_string()
}

impl Nodes for GrpcCluster {
    fn addresses(&self) -> Vec<String> {
        self.seeds()
    }

    fn ask<'a>(&'a self, address: &'a str, timeout: Duration) -> BoxFuture<'a, Result<v1::StatusResponse, String>> {
        self.status(address, timeout).map(|answer| answer.map_err(describe_error)).boxed()
    }

    fn name<'a>(&'a self, except: &'a str) -> BoxFuture<'a, Result<String, String>> {
        async move { self.cluster_name(&[except]).await.map_err(describe_error) }.boxed()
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
}
