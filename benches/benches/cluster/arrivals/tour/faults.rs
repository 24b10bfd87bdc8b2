//! The faults of a tour's sale: its leader is killed and restarted, and then a follower loses its disk.

use super::sale::Sale;
use super::timeline::Timeline;
use crate::processes::{NODES, Nodes};
use std::time::Duration;
use tokio::time::{Instant, sleep};

const DOWN_FOR: Duration = Duration::from_secs(5);
const RECOVERY_TIMEOUT: Duration = Duration::from_secs(1_200);
/// A follower that lacks so few entries of a busy group has caught up.
const LAG_MAX: u64 = 200;

pub(super) async fn run(nodes: &mut Nodes, sale: &Sale, timeline: &Timeline) {
    let client = nodes.client();
    sale.wait_until_sold(sale.seats / 8).await;
    let leader = nodes.leader(&client, sale.round.group()).await;
    timeline.change_nodes(nodes, |nodes| nodes.kill(leader));
    timeline.mark("leader killed");
    sleep(DOWN_FOR).await;
    restart(nodes, leader, timeline).await;

    // The follower is the one that has not just been restarted, unless it leads.
    let new_leader = nodes.leader(&client, sale.round.group()).await;
    let followers = (1..=NODES).filter(|id| *id != new_leader);
    let follower = followers.min_by_key(|id| *id == leader).expect("a group has followers");
    timeline.change_nodes(nodes, |nodes| nodes.kill(follower));
    timeline.mark("disk replaced");
    std::fs::remove_dir_all(nodes.data(follower)).expect("the data can be deleted");
    restart(nodes, follower, timeline).await;
}

async fn restart(nodes: &mut Nodes, id: usize, timeline: &Timeline) {
    let client = nodes.client();
    let begun = Instant::now();
    timeline.change_nodes(nodes, |nodes| nodes.run(id));
    while !nodes.is_settled(&client, LAG_MAX).await {
        assert!(begun.elapsed() < RECOVERY_TIMEOUT, "node {id} does not catch up");
        sleep(Duration::from_millis(500)).await;
    }
    timeline.write(&format!("Node {id} has caught up, {:.0?} after its start.", begun.elapsed()));
}
