//! A three-node etcd cluster. A hold is a transaction that creates the seat's key if absent. A release deletes the key
//! if the buyer owns it.

use crate::load::{Client, timed};
use crate::processes::{NODES, TIMEOUT};
use crate::servers::{Server, find, free_address};
use std::net::SocketAddr;
use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};
use tonic::client::Grpc;
use tonic::transport::Channel;

// The fields of etcd's `rpc.proto` that are used here.

#[derive(Clone, prost::Message)]
struct TxnRequest {
    #[prost(message, optional, tag = "1")]
    compare: Option<Compare>,
    #[prost(message, optional, tag = "2")]
    success: Option<RequestOp>,
}

/// A transaction condition that compares an attribute of a key with a value.
#[derive(Clone, prost::Message)]
struct Compare {
    #[prost(int32, tag = "2")]
    target: i32,
    #[prost(string, tag = "3")]
    key: String,
    #[prost(int64, optional, tag = "5")]
    create_revision: Option<i64>,
    #[prost(string, optional, tag = "7")]
    value: Option<String>,
}

const TARGET_CREATE: i32 = 1;
const TARGET_VALUE: i32 = 3;

#[derive(Clone, prost::Message)]
struct RequestOp {
    #[prost(message, optional, tag = "2")]
    put: Option<Pair>,
    #[prost(message, optional, tag = "3")]
    delete: Option<Pair>,
}

#[derive(Clone, prost::Message)]
struct Pair {
    #[prost(string, tag = "1")]
    key: String,
    #[prost(string, tag = "2")]
    value: String,
}

#[derive(Clone, prost::Message)]
struct TxnResponse {
    #[prost(bool, tag = "2")]
    succeeded: bool,
}

#[derive(Clone, prost::Message)]
struct StatusResponse {
    #[prost(message, optional, tag = "1")]
    header: Option<Header>,
    #[prost(uint64, tag = "4")]
    leader: u64,
}

#[derive(Clone, prost::Message)]
struct Header {
    #[prost(uint64, tag = "2")]
    member_id: u64,
}

async fn call<Q, A>(channel: &Channel, path: &'static str, request: Q) -> Result<A, tonic::Status>
where
    Q: prost::Message + 'static,
    A: prost::Message + Default + 'static,
{
    let mut grpc = Grpc::new(channel.clone());
    grpc.ready().await.map_err(|error| tonic::Status::unavailable(error.to_string()))?;
    let request = tonic::Request::new(request);
    let path = path.parse().expect("the gRPC path is valid");
    Ok(grpc.unary(request, path, tonic_prost::ProstCodec::default()).await?.into_inner())
}

/// The cluster, and a connection to its leader.
pub(super) struct Etcd {
    leader: Channel,
    _servers: Vec<Server>,
}

impl Etcd {
    /// Starts the cluster. Returns `None` if etcd is not installed.
    pub(super) async fn start(directory: &Path) -> Option<Self> {
        let program = find("etcd")?;
        let url = |address: SocketAddr| format!("http://{address}");
        let peers: Vec<SocketAddr> = (0..NODES).map(|_| free_address()).collect();
        let cluster: Vec<String> = peers.iter().enumerate().map(|(id, at)| format!("n{id}={}", url(*at))).collect();
        let mut servers = Vec::new();
        let mut channels = Vec::new();
        for (id, peer) in peers.into_iter().enumerate() {
            let clients = url(free_address());
            let mut command = Command::new(&program);
            command.args(["--name", &format!("n{id}"), "--initial-cluster", &cluster.join(",")]);
            command.args(["--listen-peer-urls", &url(peer), "--initial-advertise-peer-urls", &url(peer)]);
            command.args(["--listen-client-urls", &clients, "--advertise-client-urls", &clients]);
            command.arg("--data-dir").arg(directory.join(format!("etcd{id}")));
            servers.push(Server::start(&mut command, peer).await);
            channels.push(Channel::from_shared(clients).expect("the client URL is valid").connect_lazy());
        }
        let deadline = Instant::now() + TIMEOUT;
        for channel in channels.iter().cycle().take_while(|_| Instant::now() < deadline) {
            if let Ok(StatusResponse { header: Some(header), leader }) =
                call(channel, "/etcdserverpb.Maintenance/Status", ()).await
                && header.member_id == leader
            {
                return Some(Self { leader: channel.clone(), _servers: servers });
            }
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
        panic!("etcd has no leader");
    }

    pub(super) fn buyers(&self, count: u32) -> Vec<Buyer> {
        (0..count).map(|number| Buyer { leader: self.leader.clone(), number }).collect()
    }
}

pub(super) struct Buyer {
    leader: Channel,
    number: u32,
}

impl Client for Buyer {
    async fn round(&mut self, times: &mut Vec<Duration>) {
        let key = format!("seat/{}", self.number);
        let value = format!("buyer {}", self.number);
        let is_free = Compare { target: TARGET_CREATE, key: key.clone(), create_revision: Some(0), value: None };
        let is_mine =
            Compare { target: TARGET_VALUE, create_revision: None, value: Some(value.clone()), ..is_free.clone() };
        let put = RequestOp { put: Some(Pair { key: key.clone(), value }), delete: None };
        let delete = RequestOp { put: None, delete: Some(Pair { key, value: String::new() }) };
        for (compare, change) in [(is_free, put), (is_mine, delete)] {
            let request = TxnRequest { compare: Some(compare), success: Some(change) };
            let answer: Result<TxnResponse, _> =
                timed(times, call(&self.leader, "/etcdserverpb.KV/Txn", request)).await;
            assert!(answer.expect("etcd answers").succeeded, "nobody else wants the seat");
        }
    }
}
