//! Named nodes: `ctl init`, empty volumes, and scaling down and up.

use crate::support::{Cluster, Origin, Process, eventually, free_addresses, run_serially, vestibule};

/// Each node in the metadata group, as "id name state".
fn members(cluster: &Cluster) -> Vec<String> {
    let overview = cluster.overview();
    let nodes = overview["nodes"].as_array().into_iter().flatten();
    nodes.map(|it| format!("{} {} {}", it["node"], it["name"], it["state"]).replace('"', "")).collect()
}

fn wait_for_member(cluster: &Cluster, member: &str) {
    eventually(member, || members(cluster).iter().any(|it| it == member).then_some(()));
}

/// The command must never succeed. During an election, it fails for another reason and is repeated.
fn wait_for_refusal(cluster: &Cluster, args: &[&str], reason: &str) {
    eventually(reason, || {
        let (is_success, says) = cluster.try_ctl(args);
        assert!(!is_success, "{says}");
        says.contains(reason).then_some(())
    });
}

#[test]
fn empty_nodes_found_a_cluster_only_once_and_only_when_told() {
    let _turn = run_serially();
    let mut cluster = Cluster::start_named(3, &[]);
    let wait_for_empty = |cluster: &Cluster, count| {
        let waiting = || cluster.try_ctl(&["status"]).1.matches("waits for its cluster").count();
        eventually("the empty nodes say that they wait", || (waiting() >= count).then_some(()));
    };
    wait_for_empty(&cluster, 3);
    assert!(!cluster.reports_caught_up(1));
    assert!(cluster.expect_ctl(&["init"]).contains("The cluster is initialised."));
    assert!(cluster.expect_ctl(&["init"]).contains("already initialised"));
    let founders = ["1 node-1 active", "2 node-2 active", "3 node-3 active"];
    assert!(cluster.expect_ctl(&["retain-nodes", "node-1,node-2,node-3,node-4"]).contains("no other node"));
    wait_for_refusal(&cluster, &["retain-nodes", "node-1", "node-2", "node-30"], "2 active nodes would remain");
    wait_for_refusal(&cluster, &["rebalance", "--wait-for", "node-4", "--no-wait"], "node-4 has not joined");
    eventually("only the founders are members", || (members(&cluster) == founders).then_some(()));
    let token = cluster.token();
    let showtime = cluster.sell(&token, &[]);

    // Two nodes start without their volumes, while the third is down.
    (1..=3).for_each(|id| cluster.stop_node(id));
    let volume = |cluster: &Cluster, id| cluster.node_data(id).with_extension("unmounted");
    for id in [1, 2] {
        std::fs::rename(cluster.node_data(id), volume(&cluster, id)).expect("the directory can be moved");
        cluster.start_node(id);
    }
    wait_for_empty(&cluster, 2);
    let (is_success, says) = cluster.try_ctl(&["init", "--no-wait"]);
    assert!(!is_success && says.contains("every node must answer"), "{says}");

    for id in [1, 2] {
        cluster.stop_node(id);
        std::fs::remove_dir_all(cluster.node_data(id)).expect("the directory can be removed");
        std::fs::rename(volume(&cluster, id), cluster.node_data(id)).expect("the directory can be moved");
    }
    (1..=3).for_each(|id| cluster.start_node(id));
    cluster.expect_ctl(&["status", "--wait", "100"]);
    eventually("only the founders are members", || (members(&cluster) == founders).then_some(()));
    cluster.call(&token, "GET", &format!("/showtimes/{showtime}"), &serde_json::Value::Null);
}

#[test]
#[ignore = "takes half a minute: just long"]
fn long_named_nodes_replace_themselves_and_scale_down_and_up() {
    let _turn = run_serially();
    let mut cluster = Cluster::start_named(3, &[]);
    cluster.expect_ctl(&["init"]);
    let token = cluster.token();
    let showtime = cluster.sell(&token, &[]);

    cluster.kill_node(2);
    let old_volume = cluster.node_data(2).with_extension("old");
    std::fs::rename(cluster.node_data(2), &old_volume).expect("the directory can be moved");
    cluster.start_node(2);
    eventually("the new node has caught up", || cluster.reports_caught_up(2).then_some(()));
    wait_for_member(&cluster, "2 node-2 removed");
    wait_for_member(&cluster, "4 node-2 active");
    cluster.expect_ctl(&["ok-to-stop", "node-1", "--wait", "100"]);
    cluster.stop_node(1);
    cluster.call(&token, "GET", &format!("/showtimes/{showtime}/report"), &serde_json::Value::Null);

    // The replaced volume is of no use, under its own name or another.
    let own_volume = cluster.node_data(1).with_extension("own");
    std::fs::rename(cluster.node_data(1), &own_volume).expect("the directory can be moved");
    std::fs::rename(&old_volume, cluster.node_data(1)).expect("the directory can be moved");
    cluster.start_node(1);
    assert_eq!(cluster.wait_for_node_exit(1).code(), Some(4));
    std::fs::rename(cluster.node_data(1), &old_volume).expect("the directory can be moved");
    std::fs::rename(&own_volume, cluster.node_data(1)).expect("the directory can be moved");
    cluster.start_node(1);

    // A second process with a node's name does not take it, even while that node restarts.
    let listen = free_addresses(1)[0].to_string();
    let data = cluster.node_data(9);
    let mut twin = vestibule(&["node", "--name", "node-3", "--listen", &listen, "--seeds", &cluster.node_list()]);
    let log = data.with_extension("log");
    twin.args(cluster.tls_args("node-3")).arg("--data").arg(&data).env("VESTIBULE_LOG", "warn");
    twin.stderr(std::fs::File::create(&log).expect("a file"));
    let twin = Process::spawn("twin", twin);
    let wait_for_log = |text| eventually(text, || std::fs::read_to_string(&log).ok()?.contains(text).then_some(()));
    wait_for_log("is running under the name node-3");
    cluster.stop_node(3);
    wait_for_log("keeps the name until it is removed");
    cluster.start_node(3);
    drop(twin);

    let fourth = cluster.start_another(Origin::Named { is_seed: false });
    wait_for_member(&cluster, "5 node-4 active");
    cluster.expect_ctl(&["rebalance"]);
    cluster.expect_ctl(&["remove-node", "node-4"]);
    assert_eq!(cluster.wait_for_node_exit(fourth).code(), Some(3));
    cluster.start_node(fourth);
    assert_eq!(cluster.wait_for_node_exit(fourth).code(), Some(3), "a removed node does not rejoin with its data");
    std::fs::remove_dir_all(cluster.node_data(fourth)).expect("the directory can be removed");
    cluster.start_node(fourth);
    cluster.expect_ctl(&["rebalance", "--wait-for", "node-4"]);
    assert!(members(&cluster).contains(&"6 node-4 active".to_owned()));
    assert!(cluster.expect_ctl(&["retain-nodes", "node-1,node-2,node-3"]).contains("[6] are removed"));
    cluster.expect_ctl(&["status", "--wait", "100"]);
}
