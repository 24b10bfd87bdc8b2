//! Other nodes forward the requests of a client that cannot reach the leader.

use crate::support::{TIMEOUT, TestCluster, create_organisation, eventually, metric_value};
use std::io;
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};
use tonic::transport::Channel;
use vestibule_cluster::{Cluster, Consistency, GrpcCluster};
use vestibule_engine::{DirectoryQuery, GroupId};
use vestibule_raft::seams::{Connector, TcpConnector};

/// Reaches every node but one.
#[derive(Default)]
struct PartitionedConnector(Mutex<String>);

impl Connector for PartitionedConnector {
    fn channel(&self, address: &str) -> io::Result<Channel> {
        if *self.0.lock().expect("the lock is not poisoned") == address {
            return Err(io::Error::other("there is no way there"));
        }
        TcpConnector.channel(address)
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_client_that_does_not_reach_the_leader_goes_through_another_node() {
    // The leader must stay, and the client's attempts get time in proportion to the election timeout.
    let world = TestCluster::with_config(3, |config| {
        config.timing.heartbeat *= 5;
        config.timing.election_min *= 5;
        config.timing.election_max *= 5;
    })
    .await;
    let leader = world.leader(GroupId::DIRECTORY).await;
    let connector = Arc::new(PartitionedConnector(Mutex::new(world.addresses[&leader].clone())));
    let client = GrpcCluster::new(world.addresses.values().cloned().collect(), connector.clone());
    let mut times = Vec::new();
    for request in 1..=20 {
        let begun = Instant::now();
        assert!(create_organisation(&*client, request).await.result.is_ok());
        let query = DirectoryQuery::Organisations;
        let asked = Consistency::Linearizable;
        let answer = (&*client as &dyn Cluster).query(GroupId::DIRECTORY, &query, asked, TIMEOUT);
        answer.await.expect("the leader answers through another node");
        times.push(begun.elapsed());
    }
    // A busy machine stalls some requests. A client that waited for a timeout before forwarding would be slow in all.
    times.sort();
    assert!(times[times.len() / 2] < Duration::from_millis(500), "forwarding took {times:?}");
    assert_eq!(world.leader(GroupId::DIRECTORY).await, leader, "the leader did not change");
    let forwarded = |node: u64| metric_value(&world.nodes[&node].node, "vestibule_node_requests_forwarded_total");
    assert!((1..=3).map(forwarded).sum::<u64>() >= 40);
    let unreached = || client.nodes().into_iter().filter(|node| node.unreached.is_some()).map(|node| node.node);
    eventually("the client reports the leader as unreachable", || async { unreached().eq([leader]).then_some(()) })
        .await;

    // Once the leader is reachable again, the client calls it directly.
    connector.0.lock().expect("the lock is not poisoned").clear();
    eventually("the client reaches all nodes", || async { (unreached().count() == 0).then_some(()) }).await;
    assert!(create_organisation(&*client, 21).await.result.is_ok());
    let before: u64 = (1..=3).map(forwarded).sum();
    assert!(create_organisation(&*client, 22).await.result.is_ok());
    assert_eq!((1..=3).map(forwarded).sum::<u64>(), before);
    world.stop_all().await;
}
