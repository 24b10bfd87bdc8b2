//! Operator commands during a sale: draining, reactivating, adding and removing nodes, and transferring leadership.

use crate::support::{Cluster, GROUPS, Origin, Process, clean_report, eventually, free_addresses, http_request};
use serde_json::Value;
use std::net::SocketAddr;
use std::process::Output;

/// Runs an operator command that waits until it has taken effect.
fn run_ctl(cluster: &Cluster, args: &[&str]) -> Output {
    cluster.ctl(args).args(["--timeout-seconds", "100", "--json"]).output().expect("the binary runs")
}

/// The output of a command, which must succeed.
fn expect_success(output: Output) -> Value {
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    serde_json::from_slice(&output.stdout).expect("one line of JSON")
}

/// The error output of a command, which must be refused.
fn expect_refusal(output: Output) -> String {
    assert!(!output.status.success(), "{}", String::from_utf8_lossy(&output.stdout));
    String::from_utf8(output.stderr).expect("text")
}

/// The groups that a node hosts, and how many of them it leads and votes in, by its own report.
fn groups_of(cluster: &Cluster, id: usize) -> (Vec<u64>, usize, usize) {
    let status = cluster.status();
    let node = status.iter().find(|node| node["node"] == id).expect("the node answers");
    let groups = node["groups"].as_array().expect("groups");
    let votes = |group: &&Value| group["voters"].as_array().is_some_and(|voters| voters.contains(&id.into()));
    (
        groups.iter().filter_map(|group| group["group"].as_u64()).collect(),
        groups.iter().filter(|group| group["leader"] == id).count(),
        groups.iter().filter(votes).count(),
    )
}

/// Starts a long-running load test.
fn rush(cluster: &Cluster, seed: &str) -> (Process, u64) {
    let token = cluster.token();
    let showtime = cluster.sell(&token, &["--rate-per-minute", "600", "--hold-seconds", "5"]);
    let id: vestibule_engine::ShowtimeId = showtime.parse().expect("a showtime's id");
    let group = u64::from(id.group().0);
    let before = cluster.applied(group);
    let rush = cluster.start_rush(&showtime, "200", &["--concurrency", "40", "--seed", seed]);
    eventually("the rush is under way", || (cluster.applied(group) > before + 40).then_some(()));
    (rush, group)
}

#[test]
#[ignore = "long: just long"]
fn long_node_is_drained_under_load_and_reactivated() {
    let mut cluster = Cluster::start(3, 2);
    cluster.token();
    cluster.applied_indexes();
    let stderr = expect_refusal(run_ctl(&cluster, &["drain", "1"]));
    assert!(stderr.contains("2 active nodes"), "{stderr}");

    let id = cluster.start_another(Origin::Joins);
    eventually("the node is known", || cluster.status().iter().any(|node| node["node"] == id).then_some(()));
    let (rush, group) = rush(&cluster, "71");
    let drained = cluster.leader(group);
    let record = expect_success(run_ctl(&cluster, &["drain", &drained.to_string()]));
    assert_eq!((&record["node"], &record["state"]), (&drained.into(), &"draining".into()), "{record}");
    // Every node hosts the directory. A drained node is neither leader nor voter in any group.
    eventually("the node is empty", || (groups_of(&cluster, drained) == (vec![0], 0, 0)).then_some(()));
    assert!(cluster.node(drained).is_running(), "a drained node keeps running");
    // Without this node, too few active ones would be left.
    let stderr = expect_refusal(run_ctl(&cluster, &["remove-node", &id.to_string()]));
    assert!(stderr.contains("2 active nodes"), "{stderr}");
    clean_report(rush.finish());

    // The cluster does not need the drained node.
    cluster.kill_node(drained);
    let (rush, _) = self::rush(&cluster, "72");
    cluster.start_node(drained);
    clean_report(rush.finish());

    let record = expect_success(run_ctl(&cluster, &["drain", &drained.to_string(), "--undo"]));
    assert_eq!(record["state"], "active", "{record}");
    expect_success(run_ctl(&cluster, &["rebalance"]));
    let (groups, _, votes) = groups_of(&cluster, drained);
    assert!(groups.len() > 1 && votes > 0, "node {drained} has {groups:?} and votes in {votes}");
}

/// The words of each row in the `ctl status` table, and whether the cluster is reported healthy.
fn status_table(cluster: &Cluster) -> (Vec<Vec<String>>, bool) {
    let printed = cluster.ctl(&["status"]).output().expect("the binary runs");
    let text = String::from_utf8(printed.stdout).expect("text");
    let words = |line: &str| line.split_whitespace().map(str::to_owned).collect();
    (text.lines().map(words).collect(), printed.status.success())
}

/// Whether the table agrees with the reports of the nodes.
fn table_matches_reports(cluster: &Cluster) -> bool {
    let (rows, is_well) = status_table(cluster);
    let begins = |wanted: &[String]| rows.iter().any(|row| row.starts_with(wanted));
    let nodes = (1..=3).all(|id| {
        let (groups, leads, _) = groups_of(cluster, id);
        let state = "active".to_owned();
        begins(&[id.to_string(), cluster.node_address(id), state, groups.len().to_string(), leads.to_string()])
    });
    let groups = (0..=GROUPS).all(|group| begins(&[format!("g{group}"), cluster.leader(group).to_string()]));
    let voters = rows.iter().filter(|row| row.last().is_some_and(|word| word == "1,2,3")).count();
    is_well && nodes && groups && voters == GROUPS as usize + 1
}

#[test]
#[ignore = "long: just long"]
fn long_leadership_transfers_to_the_requested_node() {
    let mut cluster = Cluster::start(3, 2);
    let (rush, group) = rush(&cluster, "73");
    let name = format!("g{group}");
    for _ in 0..3 {
        let leader = cluster.leader(group);
        let to = leader % 3 + 1;
        let transferred = cluster.ctl(&["transfer", &name, &to.to_string(), "--json"]).output();
        // The command returns once the target node is the leader.
        assert_eq!(expect_success(transferred.expect("the binary runs"))["leader"], to);
        assert_eq!(cluster.leader(group), to);
    }
    for (group, to, why) in [(name.as_str(), "9", "not a voter"), (&format!("g{}", GROUPS + 1), "1", "no leader")] {
        let stderr = expect_refusal(cluster.ctl(&["transfer", group, to, "--json"]).output().expect("the binary runs"));
        assert!(stderr.contains(why), "{group} to {to}: {stderr}");
    }
    clean_report(rush.finish());

    eventually("the status table matches the reports", || table_matches_reports(&cluster).then_some(()));
    cluster.kill_node(3);
    let row = eventually("the directory says that there is a node 3", || {
        let (rows, is_well) = status_table(&cluster);
        assert!(!is_well, "the status is unhealthy while a node is dead");
        rows.into_iter().find(|row| row.first().is_some_and(|word| word == "3"))
    });
    assert!(row[1] == cluster.node_address(3) && row[2] == "active" && row.len() > 3, "{row:?}");
}

#[test]
#[ignore = "long: just long"]
fn long_membership_changes_work_with_mutual_tls() {
    let mut cluster = Cluster::start_secured(3, 1);
    let token = cluster.token();
    cluster.applied_indexes();
    let joined = cluster.start_another(Origin::Joins);
    eventually("the node is known", || cluster.status().iter().any(|node| node["node"] == joined).then_some(()));
    let added = cluster.start_another(Origin::Waits);
    // The certificate identifies the node, so a wrong node id is refused.
    let address = cluster.node_address(added);
    let stderr = expect_refusal(run_ctl(&cluster, &["add-node", "9", &address]));
    assert!(stderr.contains(&format!("node {added} listens at")), "{stderr}");
    let record = expect_success(run_ctl(&cluster, &["add-node", &added.to_string(), &address, "--rebalance"]));
    assert_eq!((&record["state"], &record["address"]), (&"active".into(), &address.as_str().into()), "{record}");

    let showtime = cluster.sell(&token, &["--hold-seconds", "5"]);
    let rush = cluster.start_rush(&showtime, "200", &["--concurrency", "20", "--seed", "74"]);
    for (id, command) in [(1, "drain"), (1, "remove-node")] {
        expect_success(run_ctl(&cluster, &[command, &id.to_string()]));
    }
    // The removed node is notified and exits.
    assert!(!cluster.wait_for_node_exit(1).success());
    cluster.stop_node(joined);
    cluster.start_node(joined);
    eventually("the cluster is healthy again", || status_table(&cluster).1.then_some(()));
    clean_report(rush.finish());

    // Now quorum depends on the added nodes.
    cluster.kill_node(2);
    let showtime = cluster.sell(&token, &["--hold-seconds", "5"]);
    clean_report(cluster.start_rush(&showtime, "60", &["--seed", "75"]).finish());
}

/// Calls a gateway's operator API. Returns the status line and the JSON body.
fn call(gateway: SocketAddr, token: &str, call: &str) -> (String, Value) {
    let answer = http_request(gateway, &format!("{call} HTTP/1.1\r\nAuthorization: Bearer {token}"), "");
    let (head, body) = answer.split_once("\r\n\r\n").expect("a head and a body");
    (head.lines().next().unwrap_or_default().to_owned(), serde_json::from_str(body).expect("JSON"))
}

#[test]
fn gateway_needs_an_operator_certificate_to_change_the_cluster() {
    let mut cluster = Cluster::start_secured(4, 1);
    cluster.token();
    cluster.applied_indexes();
    let token = String::from_utf8(cluster.ctl(&["token", "--admin"]).output().expect("the binary runs").stdout);
    let token = token.expect("text").trim().to_owned();
    let gateway_address = cluster.http_address();
    eventually("the cluster is healthy", || {
        let (status, body) = call(gateway_address, &token, "GET /api/v1/admin/cluster");
        assert_eq!(status, "HTTP/1.1 200 OK", "{body}");
        (body["troubles"] == serde_json::json!([])).then_some(())
    });
    let (status, refused) = call(gateway_address, &token, "POST /api/v1/admin/nodes/4/drain");
    assert_eq!((status.as_str(), &refused["code"]), ("HTTP/1.1 403 Forbidden", &"only_operators".into()), "{refused}");

    // A second gateway has an operator certificate in addition to its own.
    let changes = free_addresses(1)[0];
    let http = changes.to_string();
    let nodes = cluster.node_list();
    let operator = cluster.tls_args("operator");
    let mut args = vec!["gateway", "--http", &http, "--nodes", &nodes, "--admin-cert", &operator[3], "--admin-key"];
    let security = cluster.tls_args("gateway");
    args.push(&operator[5]);
    args.extend(security.iter().map(String::as_str));
    let _gateway = Process::start("gateway of operators", &args);
    eventually("the gateway listens", || std::net::TcpStream::connect(changes).ok());
    let (status, record) = call(changes, &token, "POST /api/v1/admin/nodes/4/drain");
    assert_eq!((status.as_str(), &record["state"]), ("HTTP/1.1 200 OK", &"draining".into()), "{record}");
    let (_, record) = call(changes, &token, "DELETE /api/v1/admin/nodes/4/drain");
    assert_eq!(record["state"], "active", "{record}");

    cluster.kill_node(2);
    eventually("the dead node is named", || {
        let (_, body) = call(gateway_address, &token, "GET /api/v1/admin/cluster");
        let troubles = body["troubles"].as_array()?;
        let is_named = |trouble: &Value| trouble.as_str().is_some_and(|trouble| trouble.starts_with("node 2 at "));
        troubles.iter().any(is_named).then_some(())
    });
}
