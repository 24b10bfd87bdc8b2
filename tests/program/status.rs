//! `ctl status`, `ctl ok-to-stop`, exit codes, and the shutdown of a gateway.

use crate::support::relay::{Relay, mail_table};
use crate::support::{Cluster, Process, eventually, free_addresses, http_request, run_serially, vestibule};
use std::net::TcpStream;

#[test]
fn dead_voter_is_reported_although_another_node_has_its_address() {
    let _turn = run_serially();
    let mut cluster = Cluster::start(3, 0);
    cluster.expect_ctl(&["status", "--wait", "100"]);
    cluster.expect_ctl(&["ok-to-stop", "1", "--wait", "100"]);
    assert!(!cluster.try_ctl(&["ok-to-stop", "1", "2"]).0);
    eventually("the node has caught up", || cluster.reports_caught_up(1).then_some(()));

    cluster.kill_node(3);
    let data = cluster.node_data(7);
    let address = cluster.node_address(3);
    let mut successor =
        vestibule(&["node", "--id", "7", "--listen", &address, "--join", &cluster.node_list(), "--data"]);
    successor.arg(data);
    let _successor = Process::spawn("node 7", successor);
    eventually("node 7 has joined", || (cluster.overview()["nodes"].as_array()?.len() == 4).then_some(()));
    eventually("the dead node is reported", || {
        let (is_healthy, says) = cluster.try_ctl(&["status"]);
        assert!(!is_healthy, "{says}");
        let lines = ["node 7 has this address now", "5 of 5 groups are under-replicated", "1 of 4 nodes do not answer"];
        lines.iter().all(|line| says.contains(line)).then_some(())
    });
    let (is_safe, says) = cluster.try_ctl(&["ok-to-stop", "1"]);
    assert!(!is_safe && says.contains("would lose its quorum"), "{says}");

    cluster.expect_ctl(&["remove-node", "3"]);
    let says = cluster.expect_ctl(&["status", "--wait", "100"]);
    assert!(!says.contains("removed "), "{says}");
    cluster.stop_node(2);
    assert!(cluster.reports_caught_up(1));
}

#[test]
#[ignore = "takes over a minute: just long"]
fn long_status_lists_processes_and_reports_a_stopped_relay() {
    let cluster = Cluster::start(1, 1);
    let token = cluster.token();
    let relay = Relay::start(&cluster, &mail_table(free_addresses(1)[0].port()));
    eventually("the gateway and the relay are listed", || {
        let overview = cluster.overview();
        let processes = overview["processes"].as_array()?;
        let is_current = processes.iter().all(|it| it["version"] == overview["reports"][0]["version"]);
        (is_current && processes.iter().map(|it| &it["role"]).eq(["gateway", "relay"])).then_some(())
    });
    assert_eq!(cluster.overview()["email"]["relayStopped"], false);

    drop(relay);
    let showtime = cluster.sell(&token, &["--method", "passthrough"]);
    crate::relay::runtime().block_on(crate::relay::buy(&cluster, &showtime, "ann@example.org"));
    let says = eventually("the waiting email is a problem", || {
        std::thread::sleep(std::time::Duration::from_secs(1));
        Some(cluster.try_ctl(&["status"]).1).filter(|says| says.contains("! email has been waiting"))
    });
    assert!(says.contains("no relay is running") && !cluster.try_ctl(&["status"]).0, "{says}");
}

#[test]
fn errors_that_a_restart_cannot_fix_have_their_own_exit_codes() {
    let mut cluster = Cluster::start(1, 0);
    cluster.token();
    let data = cluster.node_data(1);
    let address = cluster.node_address(1);
    let code = |args: &[&str]| {
        let mut command = vestibule(&["node", "--listen", &address]);
        command.args(args).arg("--data").arg(&data).output().expect("the binary runs").status.code()
    };
    assert_eq!(code(&["--id", "1"]), Some(1), "the port is in use");
    cluster.stop_node(1);
    assert_eq!(code(&["--id", "1", "--zone", "a b"]), Some(2));
    assert_eq!(code(&["--name", "Pod", "--seeds", &address]), Some(2));
    assert_eq!(code(&["--id", "1", "--heartbeat-interval-ms", "300"]), Some(2), "the election timeout is too short");
    assert_eq!(code(&["--id", "2"]), Some(4));
}

#[test]
fn gateway_serves_on_while_its_health_check_fails() {
    let cluster = Cluster::start(1, 0);
    let http = free_addresses(1)[0];
    let args = ["gateway", "--http", &http.to_string(), "--nodes", &cluster.node_list(), "--shutdown-delay", "600"];
    let mut gateway = Process::start("gateway", &args);
    let has_status = |path: &str, status: &str| {
        http_request(http, &format!("GET {path} HTTP/1.1"), "").starts_with(&format!("HTTP/1.1 {status}")).then_some(())
    };
    eventually("the gateway serves", || {
        TcpStream::connect(http).ok().and_then(|_| has_status("/health/serving", "200"))
    });
    gateway.signal("HUP");
    gateway.signal("TERM");
    eventually("the health check fails", || has_status("/health/serving", "503"));
    assert!(has_status("/health/accepting", "503").is_some());
    eventually("requests are still served", || has_status("/api/v1/events", "200"));
    gateway.signal("TERM");
    assert!(gateway.wait().success());
}
