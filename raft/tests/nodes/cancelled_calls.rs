//! Calls that are cancelled do not disturb other calls on the same connection, which all groups share.

use crate::support::{TIMEOUT, TestCluster, create_organisation};
use futures::future::join_all;
use std::sync::{Arc, mpsc};
use std::time::Duration;
use tokio::time::timeout;
use tonic::Request;
use vestibule_cluster::GrpcCluster;
use vestibule_engine::{GroupId, LEVEL_MAX};
use vestibule_proto::v1;
use vestibule_proto::v1::access_client::AccessClient;
use vestibule_raft::seams::{Connector, TcpConnector};

/// The number of calls cancelled at once. A thousand groups make far more.
const CALLS: usize = 1_500;

#[test]
fn many_cancelled_calls_during_a_stall_do_not_end_the_connection() {
    // The node runs on its own thread, which the test can block.
    let (address_sender, address) = mpsc::channel();
    let (hold_up, held_up) = mpsc::channel::<mpsc::Receiver<()>>();
    let serving = std::thread::spawn(move || {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
        runtime.block_on(async {
            let world = TestCluster::with_nodes(1).await;
            assert!(create_organisation(&*world.client(), 1).await.result.is_ok());
            address_sender.send(world.addresses[&1].clone()).expect("the test waits for the address");
            loop {
                match held_up.try_recv() {
                    // Blocks the whole node until the sender is dropped.
                    Ok(until) => drop(until.recv()),
                    Err(mpsc::TryRecvError::Empty) => tokio::time::sleep(Duration::from_millis(1)).await,
                    Err(mpsc::TryRecvError::Disconnected) => break,
                }
            }
            world.stop_all().await;
        });
    });
    let address = address.recv().expect("the node starts");
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    runtime.block_on(async {
        let channel = TcpConnector.channel(&address).expect("an address");
        let client = AccessClient::new(channel);
        let mut request = Request::new(v1::WatchRequest { group: GroupId::DIRECTORY.0, from: 1, applied_min: 0 });
        request.metadata_mut().insert("vestibule-level-max", LEVEL_MAX.into());
        let mut watch = client.clone().watch(request).await.expect("the watch starts").into_inner();
        let first = timeout(TIMEOUT, watch.message())
            .await
            .expect("a message arrives in time")
            .expect("the stream has no error");
        assert!(first.is_some(), "there are events");

        let (let_go, until) = mpsc::channel::<()>();
        hold_up.send(until).expect("the node runs");
        let calls = (0..CALLS).map(|_| {
            let mut client = client.clone();
            async move { timeout(Duration::from_millis(300), client.status(v1::StatusRequest {})).await.is_err() }
        });
        let given_up = join_all(calls).await.into_iter().filter(|given_up| *given_up).count();
        assert!(given_up > CALLS / 2, "{given_up} calls were given up: the node was not held up");
        // The cancellations are on their way before the node continues.
        tokio::time::sleep(Duration::from_millis(100)).await;
        drop(let_go);

        let status =
            timeout(TIMEOUT, client.clone().status(v1::StatusRequest {})).await.expect("the status arrives in time");
        status.expect("the connection is there");
        // A command on another connection must show on the first watch.
        let cluster = GrpcCluster::new(vec![address], Arc::new(TcpConnector));
        assert!(create_organisation(&*cluster, 2).await.result.is_ok());
        let item = timeout(TIMEOUT, watch.message()).await.expect("a message arrives in time");
        assert!(matches!(item, Ok(Some(_))), "the watch was cut off: {item:?}");
    });
    drop(hold_up);
    serving.join().expect("the node ends in good order");
}
