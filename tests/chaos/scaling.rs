//! Scales out a cluster, and removes all its original nodes during a sale.

use crate::buyers::Crowd;
use crate::membership::{assert_has_share, remove, run_ctl, voter_group_count};
use crate::support::{Cluster, Origin, PROGRAM, eventually, group_of, run_serially};
use std::path::Path;
use std::time::Duration;

#[test]
fn cluster_scales_out_during_a_sale() {
    let _turn = run_serially();
    let mut cluster = Cluster::start_with_groups(Path::new(PROGRAM), 3, 2, 2);
    let token = cluster.token();
    let first = cluster.sell_arena(&token, 15_000);
    let crowd = Crowd::start(&cluster, &first);
    crowd.take_longest_wait();
    let mut gaps: Vec<(&str, Duration)> = Vec::new();

    // The baseline is the longest of three failovers, because election times vary.
    let killed = (0..3).map(|_| {
        let leader = cluster.leader(group_of(&first));
        cluster.kill_node(leader);
        let gap = crowd.take_longest_wait();
        cluster.start_node(leader);
        cluster.wait_until_caught_up(leader);
        gap.max(crowd.take_longest_wait())
    });
    let killed = killed.max().expect("at least one leader was killed");

    for _ in 4..=6 {
        let id = cluster.start_another(Origin::Joins);
        eventually("the node is known", || cluster.status().iter().any(|node| node["node"] == id).then_some(()));
    }
    let advice = cluster.ctl(&["status"]).output().expect("the binary runs").stdout;
    let advice = String::from_utf8_lossy(&advice);
    assert!(advice.contains("2 of the 3 groups, too few to keep all 6 nodes busy"), "{advice}");
    assert_eq!(run_ctl(&cluster, &["groups", "12"])["count"], 12);
    gaps.push(("more nodes and groups", crowd.take_longest_wait()));

    // This showtime takes the empty second group, so the next one goes to a new group.
    cluster.sell(&token, &[]);
    let second = cluster.sell_arena(&token, 8_000);
    assert!(group_of(&second) > 2, "{second} is in a group that the cluster began with");
    let newcomers = Crowd::start(&cluster, &second);
    newcomers.take_longest_wait();
    crowd.take_longest_wait();
    // The controller may have begun by itself. The command waits until it has finished.
    run_ctl(&cluster, &["rebalance"]);
    (1..=6).for_each(|id| assert_has_share(&cluster, id));
    gaps.push(("rebalance", crowd.take_longest_wait().max(newcomers.take_longest_wait())));
    // Running gateways keep using the node addresses that they have discovered.
    cluster.use_seeds_from(4);
    (1..=3).for_each(|id| remove(&mut cluster, id));
    gaps.push(("removal", crowd.take_longest_wait().max(newcomers.take_longest_wait())));

    assert_eq!([4, 5, 6].map(|id| voter_group_count(&cluster, id)), [13; 3], "twelve groups and the directory");
    [crowd.finish(), newcomers.finish()].iter().for_each(|books| books.check(&cluster));
    eprintln!("the longest gap: {killed:?} after a killed leader, {gaps:?}");
    assert!(gaps.iter().all(|(_, gap)| *gap <= 2 * killed), "{gaps:?}, and {killed:?} after a killed leader");
}
