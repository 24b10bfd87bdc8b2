//! Rolling a node's machine back to a live snapshot loses no purchase.

use crate::buyers::Crowd;
use crate::support::Cluster;
use crate::{run, run_serially};

/// The node that is rolled back.
const VICTIM: usize = 3;

#[test]
fn rolled_back_node_is_rejected_without_data_loss() {
    let _turn = run_serially();
    let mut cluster = Cluster::without_nodes(3, 1, &["--segment-mib", "4", "--ballast-mib", "1"]);
    cluster.log_nodes("error,openraft=off");
    (1..=3).for_each(|id| cluster.start_node(id));
    let token = cluster.token();
    let showtime = cluster.sell_arena(&token, 4_000);
    let crowd = Crowd::start(&cluster, &showtime);
    crowd.wait_for_responses(5);

    let data = cluster.node_data(VICTIM);
    let snapshot = data.with_extension("snapshot");
    let data = data.to_str().expect("the path is UTF-8");
    let snapshot = snapshot.to_str().expect("the path is UTF-8");
    // Suspend the process, so that the copy is consistent.
    cluster.node(VICTIM).signal("STOP");
    run(&["cp", "-a", data, snapshot]).expect("the data directory can be copied");
    cluster.node(VICTIM).signal("CONT");
    cluster.wait_until_caught_up(VICTIM);
    crowd.wait_for_responses(20);
    cluster.stop_node(2);
    // These purchases are on nodes 1 and 3 only.
    crowd.wait_for_responses(20);

    cluster.kill_node(VICTIM);
    run(&["rm", "-r", data]).expect("the path can be removed");
    run(&["mv", snapshot, data]).expect("the snapshot can be moved into place");
    cluster.kill_node(1);
    cluster.start_node(VICTIM);
    cluster.start_node(2);
    assert!(!cluster.wait_for_node_exit(VICTIM).success());
    let log = std::fs::read_to_string(cluster.node_log(VICTIM)).expect("a log");
    assert!(log.contains("the data of node 3 is older than it was"), "{log}");
    cluster.start_node(1);
    crowd.wait_for_responses(20);
    crowd.finish().check(&cluster);
}
