//! Nodes that are low on memory report it, refuse new long-lived data and keep selling.

use crate::support::{Cluster, clean_report, eventually, http_request, vestibule};
use std::process::Output;
use vestibule_client::{Client, Settings};

fn text(output: &Output) -> String {
    String::from_utf8_lossy(&[&*output.stdout, &*output.stderr].concat()).into_owned()
}

#[test]
fn sales_continue_while_a_node_is_low_on_memory() {
    let mut cluster = Cluster::start_logging(3, "warn,openraft=off");
    let token = cluster.token();
    let sale = cluster.sell(&token, &["--method", "passthrough", "--hold-seconds", "5"]);
    let line = cluster.sell(&token, &[]);
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    let client = Client::new(cluster.urls(), Settings::default(), 5).expect("a client");
    let line = line.as_str().into();
    let (ann, ticket) = runtime.block_on(async {
        let ann = client.guest().await.expect("a guest").access_token;
        let ticket = client.join(&ann, &line).await.expect("a ticket");
        (ann, ticket)
    });
    assert!(cluster.ctl(&["status"]).output().expect("the command runs").status.success());

    // The limit is far below what an idle node uses, which can be as little as 13 MiB.
    cluster.stop_node(3);
    cluster.start_node_with(3, &["--memory-mib", "2"]);
    let status = eventually("the status reports the memory shortage", || {
        let output = cluster.ctl(&["status"]).output().expect("the command runs");
        let status = text(&output);
        (status.contains("of 2 MiB of memory") && !output.status.success()).then_some(status)
    });
    assert!(status.contains("! node 3 uses ") && status.contains("no new venues, drafts and performances"), "{status}");
    assert!(status.contains("Add a node, or give it more memory"), "{status}");
    let node = cluster.status().into_iter().find(|node| node["node"] == 3).expect("node 3 answers");
    assert_eq!(node["memoryLimitBytes"], 2 << 20);
    assert!(node["memoryUsedBytes"].as_u64().is_some_and(|used| used > 2 << 20), "{node}");
    let metrics = http_request(cluster.metrics_address(3), "GET /metrics HTTP/1.1", "");
    assert!(metrics.contains("\nvestibule_node_memory_short 1\n"), "{metrics}");
    let log = std::fs::read_to_string(cluster.node_log(3)).expect("the node's log is readable");
    let reported: Vec<&str> = log.lines().filter(|line| line.contains(r#""limit_mib":2}"#)).collect();
    assert!(reported.len() == 1 && reported[0].contains("memory_critical"), "{reported:?}");

    eventually("the node withholds its first readiness", || {
        let answer = http_request(cluster.metrics_address(3), "GET /health/caught-up HTTP/1.1", "");
        assert!(answer.starts_with("HTTP/1.1 503"), "{answer}");
        answer.contains("of 2 MiB of memory").then_some(())
    });

    // An organiser gets an immediate refusal with the reason.
    let refused = eventually("a new sale is refused", || {
        let args = ["ctl", "sell", "--url", &cluster.urls()[0], "--token", &token];
        let output = vestibule(&args).output().expect("the command runs");
        (!output.status.success()).then(|| text(&output))
    });
    assert!(refused.contains("node 3 has too little memory for new venues, drafts and performances"), "{refused}");
    clean_report(cluster.start_rush(&sale, "60", &["--seed", "61"]).finish());
    let join_as_new_buyer = || {
        runtime.block_on(async {
            let buyer = client.guest().await.expect("a guest").access_token;
            client.join(&buyer, &line).await
        })
    };
    join_as_new_buyer().expect("the other two nodes are a majority");

    // Without a third node, the quorum needs the one that is short.
    cluster.stop_node(2);
    eventually("a new buyer cannot join the queue", || {
        join_as_new_buyer().err().filter(|refused| refused.code() == Some("queue_full"))
    });
    let again = runtime.block_on(client.join(&ann, &line)).expect("Ann gets her existing ticket");
    assert_eq!(again.ticket_id, ticket.ticket_id);
    cluster.start_node(2);
    cluster.wait_until_caught_up(2);

    // The last report of a dead node blocks nothing.
    cluster.kill_node(3);
    eventually("a new sale is accepted", || {
        let args = ["ctl", "sell", "--url", &cluster.urls()[0], "--token", &token];
        vestibule(&args).output().expect("the command runs").status.success().then_some(())
    });

    // With more memory, normal service resumes.
    cluster.start_node(3);
    eventually("the cluster is healthy", || {
        cluster.ctl(&["status"]).output().expect("the command runs").status.success().then_some(())
    });
    cluster.sell(&token, &[]);
}
