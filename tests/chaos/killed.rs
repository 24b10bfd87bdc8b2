//! Nodes are killed, one by one and all at once, while people buy.

use crate::buyers::Crowd;
use crate::support::{Cluster, vestibule};
use crate::{repetitions, run_serially};

#[test]
fn acknowledged_writes_survive_killing_any_or_all_nodes() {
    let _turn = run_serially();
    let mut cluster = Cluster::without_nodes(3, 2, &["--segment-mib", "4", "--ballast-mib", "1"]);
    (1..=3).for_each(|id| cluster.start_node(id));
    let token = cluster.token();
    let showtime = cluster.sell_arena(&token, repetitions(12_000, 40_000));
    let crowd = Crowd::start(&cluster, &showtime);
    for round in 0..repetitions(1, 30) {
        for id in 1..=3 {
            crowd.wait_for_responses(5 + round % 7);
            cluster.kill_node(id);
            // The remaining nodes serve all buyers.
            crowd.wait_for_responses(20);
            cluster.start_node(id);
            cluster.wait_until_caught_up(id);
        }
        crowd.wait_for_responses(5 + round % 7);
        (1..=3).for_each(|id| cluster.kill_node(id));
        (1..=3).for_each(|id| cluster.start_node(id));
        crowd.wait_for_responses(20);
        (1..=3).for_each(|id| cluster.wait_until_caught_up(id));
    }
    let books = crowd.finish();
    books.check(&cluster);
    cluster.kill_all_and_restart();
    books.check(&cluster);
    for id in 1..=3 {
        cluster.stop_node(id);
        let data = cluster.node_data(id);
        let output = vestibule(&["ctl", "verify-data"]).arg(&data).output().expect("the binary runs");
        assert!(output.status.success(), "node {id}: {}", String::from_utf8_lossy(&output.stdout));
    }
}
