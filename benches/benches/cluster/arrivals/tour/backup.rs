//! The continuous backup of a tour's sale, and its replay.

use super::super::site::LIMIT;
use super::sale::Sale;
use crate::processes::{NODES, Nodes, capture_output};
use crate::servers::{Server, free_address};
use std::collections::HashSet;
use std::path::PathBuf;
use std::process::Child;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, sleep};
use vestibule_cluster::{Cluster, Consistency, GrpcCluster};
use vestibule_engine::{GetOrderRecords, InGroup, OrderSelection, OrderState, order_part};
use vestibule_raft::seams::TcpConnector;

/// The manual promises that a restore has every order that is this old.
const LAG_MAX: Duration = Duration::from_secs(5);
const LOAD_TIMEOUT: Duration = Duration::from_secs(600);

/// `ctl backup --follow`, killed on drop.
pub(super) struct Shipper(Child);

impl Drop for Shipper {
    fn drop(&mut self) {
        let _ = self.0.kill().and_then(|()| self.0.wait());
    }
}

fn archive(nodes: &Nodes) -> PathBuf {
    nodes.beside().join("backups/")
}

impl Shipper {
    pub(super) fn start(nodes: &Nodes, full_every_minutes: u32) -> Self {
        let mut command = nodes.command();
        command.args(["ctl", "backup", "--follow", "--unencrypted", "--nodes", &nodes.addresses()]);
        command.args(["--full-every-minutes", &full_every_minutes.to_string(), "--out"]).arg(archive(nodes));
        Self(command.arg("--scratch").arg(nodes.beside()).spawn().expect("the binary starts"))
    }

    pub(super) fn id(&self) -> u32 {
        self.0.id()
    }

    /// Waits until the shipper has caught up, and returns how often the nodes gave up on it.
    pub(super) async fn catch_up(&mut self, nodes: &Nodes) -> f64 {
        sleep(LAG_MAX).await;
        assert!(matches!(self.0.try_wait(), Ok(None)), "the shipper still runs");
        (1..=NODES).map(|id| nodes.metric(id, "vestibule_node_archive_lapses_total")).sum()
    }
}

/// Restores the archive to a new node, and looks up every purchase there. The old nodes must have stopped.
pub(super) async fn check_replay(nodes: &Nodes, sale: &Sale) -> String {
    (1..=NODES).for_each(|id| std::fs::remove_dir_all(nodes.data(id)).expect("the data can be deleted"));
    let begun = Instant::now();
    let file = nodes.beside().join("latest.backup");
    let mut replay = nodes.command();
    replay.args(["ctl", "replay", "--from"]).arg(archive(nodes)).arg("--scratch").arg(nodes.beside());
    let replayed = capture_output(replay.arg("--out").arg(&file));
    let replay_time = begun.elapsed();

    let address = free_address();
    let data = nodes.beside().join("restored");
    let identity = ["--cluster", "restored", "--id", "1", "--peers", &format!("1={address}"), "--data"];
    capture_output(nodes.command().args(["ctl", "restore"]).args(identity).arg(&data).arg("--from").arg(&file));
    let mut node = nodes.command();
    node.args(["node", "--listen", &address.to_string()]).args(identity).arg(&data);
    let _node = Server::start(&mut node, address).await;
    let cluster: Arc<dyn Cluster> = GrpcCluster::new(vec![address.to_string()], Arc::new(TcpConnector));

    let mut seats = HashSet::new();
    let mut buyers = HashSet::new();
    for purchase in sale.purchases() {
        let query = InGroup(
            sale.round.group(),
            GetOrderRecords { ids: vec![purchase.order], parts: order_part::View::parts() },
        );
        let record = cluster.ask(query, Consistency::Linearizable, LOAD_TIMEOUT).await.expect("an answer").pop();
        let order = record.expect("the order is restored").unpack::<order_part::View>().expect("the order's view");
        assert_eq!((order.state, order.captured.amount), (OrderState::Completed, purchase.amount));
        assert_eq!(order.places.seats.len(), LIMIT);
        assert!(buyers.insert(order.user), "nobody has exceeded the limit");
        seats.extend(order.places.seats.iter().map(|seat| (order.showtime, *seat)));
    }
    assert_eq!(seats.len(), sale.seats, "no seat was sold twice");
    format!(
        "{replayed}\nThe replay took {replay_time:.0?}, and the whole restore {:.0?}. It has all {} orders, each of another buyer.",
        begun.elapsed(),
        buyers.len()
    )
}
