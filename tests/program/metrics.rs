//! Metrics, health checks and logs of nodes and gateways.

use crate::support::{Cluster, Process, clean_report, eventually, free_addresses, http_request, vestibule};
use serde_json::Value;
use std::collections::BTreeMap;
use std::net::SocketAddr;

pub(crate) fn scrape_metrics(address: SocketAddr) -> MetricSamples {
    let answer = http_request(address, "GET /metrics HTTP/1.1", "");
    assert!(answer.contains("cache-control: private, no-store\r\n"), "{answer}");
    assert!(answer.starts_with("HTTP/1.1 200"), "{answer}");
    assert!(answer.contains("# EOF"), "the metrics response is complete");
    let samples = answer.lines().filter(|line| line.starts_with("vestibule_"));
    let samples = samples.filter_map(|line| {
        let (name, value) = line.rsplit_once(' ')?;
        Some((name.to_owned(), value.parse().ok()?))
    });
    MetricSamples { samples: samples.collect() }
}

pub(crate) struct MetricSamples {
    samples: BTreeMap<String, f64>,
}

impl MetricSamples {
    pub(crate) fn value_of(&self, sample: &str) -> f64 {
        *self.samples.get(sample).unwrap_or_else(|| panic!("no {sample} among {:?}", self.samples.keys()))
    }
}

/// Whether `ctl health` finds a process live or ready.
pub(crate) fn health(address: SocketAddr, what: &str) -> bool {
    let url = format!("http://{address}/health/{what}");
    vestibule(&["ctl", "health", &url]).output().expect("the binary runs").status.success()
}

#[test]
fn metrics_are_accurate() {
    let mut cluster = Cluster::start(3, 1);
    let token = cluster.token();
    let showtime = cluster.sell(&token, &["--hold-seconds", "5"]);
    let report = clean_report(cluster.start_rush(&showtime, "80", &["--seed", "51"]).finish());
    assert_eq!(report["buyers"], 80);

    let nodes: Vec<MetricSamples> = (1..=3).map(|id| scrape_metrics(cluster.metrics_address(id))).collect();
    let sum = |sample: &str| nodes.iter().map(|node| node.value_of(sample)).sum::<f64>();
    for group in 0..=4 {
        assert_eq!(sum(&format!("vestibule_node_group_leads{{group=\"{group}\"}}")), 1.0, "g{group}");
    }
    let applied = sum("vestibule_node_proposals_total{result=\"applied\"}");
    assert!(applied >= 160.0, "80 buyers joined and claimed at least, {applied} commands were applied");
    assert!(sum("vestibule_node_batch_commands_sum") >= applied, "ticks are commands too");
    // Every entry is appended and applied on all three nodes, with at most one sync per append.
    let entries = sum("vestibule_node_batch_commands_count");
    assert!(sum("vestibule_node_apply_seconds_count") >= entries * 2.0);
    assert!(sum("vestibule_node_log_append_seconds_count") >= entries);
    assert!(sum("vestibule_node_log_sync_seconds_count") >= 1.0);
    assert!(sum("vestibule_node_log_sync_records_sum") >= sum("vestibule_node_log_sync_records_count"));
    assert!(sum("vestibule_node_log_sync_seconds_sum") > 0.0);
    assert!(sum("vestibule_node_checkpoint_flush_seconds_count") > 0.0);
    assert!(sum("vestibule_node_disk_free_bytes") > 0.0);
    assert!(sum("vestibule_node_disk_size_bytes") > sum("vestibule_node_disk_free_bytes"));
    for node in &nodes {
        assert!(node.value_of("vestibule_node_log_written_bytes_total") > 10_000.0);
        assert_eq!(node.value_of("vestibule_node_groups_waiting"), 0.0);
        let led =
            (0..=4).filter(|group| node.value_of(&format!("vestibule_node_group_leads{{group=\"{group}\"}}")) == 1.0);
        let peers = node.samples.keys().filter(|name| name.starts_with("vestibule_node_group_replication_lag{"));
        assert_eq!(peers.count(), led.count() * 2, "a leader knows how far its two followers are");
    }

    // The last running node is live but not ready, because its groups have no leader.
    for id in 1..=3 {
        assert!(health(cluster.metrics_address(id), "live"));
        eventually("the node is ready", || health(cluster.metrics_address(id), "ready").then_some(()));
    }
    assert!(health(cluster.http_address(), "ready"));
    cluster.kill_node(2);
    cluster.kill_node(3);
    eventually("the node stops being ready", || (!health(cluster.metrics_address(1), "ready")).then_some(()));
    assert!(health(cluster.metrics_address(1), "live"));
    assert!(!health(cluster.metrics_address(2), "live"), "the killed node does not answer");
}

#[test]
fn gateway_serves_metrics_only_on_its_metrics_port() {
    let [http, metrics] = free_addresses(2)[..] else { panic!("two addresses") };
    let http_text = http.to_string();
    let metrics_text = metrics.to_string();
    let args = |metrics| ["gateway", "--http", &http_text, "--nodes", "127.0.0.1:1", "--metrics", metrics];
    let checked = vestibule(&["check-config"]).args(args("0.0.0.0:9100")).output().expect("the binary runs");
    assert!(String::from_utf8_lossy(&checked.stdout).contains("--insecure-metrics"), "{checked:?}");
    let _gateway = Process::start("gateway", &args(&metrics_text));
    eventually("the gateway is live", || health(http, "live").then_some(()));
    assert_eq!(scrape_metrics(metrics).value_of("vestibule_gateway_requests_shed_total"), 0.0);
    let public = http_request(http, "GET /metrics HTTP/1.1", "");
    assert!(public.starts_with("HTTP/1.1 404"), "{public}");
}

#[test]
fn request_id_propagates_from_gateway_to_group() {
    let cluster = Cluster::start_logging(1, "error,openraft=off,vestibule_raft=debug");
    let token = cluster.token();
    let body = r#"{"title":"Aida","description":"","category":"opera","city":"Linz","performers":[]}"#;
    let head = format!(
        "POST /api/v1/events HTTP/1.1\r\nAuthorization: Bearer {token}\r\nIdempotency-Key: one\r\n\
         X-Request-Id: from-the-box-office-7\r\nContent-Type: application/json"
    );
    let answer = http_request(cluster.http_address(), &head, body);
    assert!(answer.starts_with("HTTP/1.1 201"), "{answer}");
    let found = eventually("the log names the request", || {
        let log = std::fs::read_to_string(cluster.node_log(1)).expect("a log");
        let lines = log.lines().filter_map(|line| serde_json::from_str::<Value>(line).ok());
        lines.into_iter().find(|line| {
            line["fields"]["request"] == "from-the-box-office-7" && line["fields"]["message"] == "a command was applied"
        })
    });
    assert_eq!(found["fields"]["group"], "g0", "{found}");
    assert_eq!(found["fields"]["result"], "applied", "{found}");
    assert!(found["fields"]["index"].as_u64() > Some(0), "{found}");
}
