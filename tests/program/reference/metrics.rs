//! The metrics reference, from the `/metrics` of a running node, gateway and relay.
//!
//! Samples depend on timing, so the page uses only names, types and help texts. A help text must name its labels.

use super::Page;
use crate::metrics::health;
use crate::support::relay::Relay;
use crate::support::{Cluster, eventually, http_request};
use std::net::SocketAddr;

/// A scrape omits these metrics until they have a sample, so the test waits for them.
const LATE_ON_GATEWAYS: &[&str] = &[
    "requests",
    "request_duration_seconds",
    "node_unreached",
    "proposals",
    "queries",
    "provider_errors",
    "payment_notices",
    "unmatched_payments",
];
const LATE_ON_RELAYS: &[&str] = &["delay_seconds", "dead_letters", "given_up"];

#[test]
fn page_is_current() {
    let cluster = Cluster::start(2, 1);
    eventually("the gateway is ready", || health(cluster.http_address(), "ready").then_some(()));
    eventually("the node is ready", || health(cluster.metrics_address(1), "ready").then_some(()));
    cluster.sell(&cluster.token(), &[]);
    let relay = Relay::start(&cluster, "");

    let mut page = Page::new("Metrics");
    page.text(
        "Each process serves `GET /metrics` at its `--metrics` address, or a gateway without one to private addresses on its HTTP port, \
         in the OpenMetrics format that [Prometheus scrapes](../operations/monitoring.md). The samples of a \
         histogram end in `_bucket`, `_sum` and `_count`. A gauge described with \"whether\" is 1 or 0. Labels \
         follow the word \"by\", and a metric with labels may be absent until it has a sample. Group 0 is the \
         metadata group.",
    );
    page.text(
        "Only a group's leader reports its buyers, orders and payments, so add these up over all nodes. They are \
         not accounts: a change of leader can miss or repeat a second of them. A queue is active until its performance has \
         not changed for a day. After a restart, a node may count a quiet queue only from its next join or \
         admission.",
    );
    let scrapes = [
        ("## Nodes", "node", scrape(cluster.metrics_address(1), "node", &["peer_up"])),
        ("## Gateways", "gateway", scrape(cluster.http_address(), "gateway", LATE_ON_GATEWAYS)),
        ("## Relays", "relay", scrape(relay.metrics, "relay", LATE_ON_RELAYS)),
    ];
    let header = ["Metric", "Type", "Meaning and labels"];
    let mut shared = Vec::new();
    for (heading, process, rows) in scrapes {
        let (own, common): (Vec<_>, Vec<_>) =
            rows.into_iter().partition(|[name, ..]| name.starts_with(&format!("`vestibule_{process}_")));
        assert!(shared.is_empty() || shared == common, "the {process} has other common metrics: {common:?}");
        shared = common;
        page.text(heading);
        page.table(header, own);
    }
    page.text("## All processes");
    page.table(header, shared);
    page.check("metrics.md");
}

/// Returns one row for each metric, sorted by name.
fn scrape(address: SocketAddr, process: &str, late: &[&str]) -> Vec<[String; 3]> {
    let response = eventually(&format!("the {process} reports {late:?}"), || {
        let response = http_request(address, "GET /metrics HTTP/1.1", "");
        let has_all = late.iter().all(|name| response.contains(&format!("# TYPE vestibule_{process}_{name} ")));
        (has_all && response.contains("# EOF")).then_some(response)
    });
    let mut rows: Vec<_> = response.split("# HELP ").skip(1).map(metric_row).collect();
    rows.sort();
    rows
}

/// Parses the text between one `# HELP ` and the next.
fn metric_row(family: &str) -> [String; 3] {
    let mut lines = family.lines();
    let (name, help) = lines.next().and_then(|line| line.split_once(' ')).expect("a help text");
    let (_, kind) = lines.next().and_then(|line| line.strip_prefix("# TYPE ")?.split_once(' ')).expect("a type");
    for (_, labels) in lines.filter_map(|sample| sample.split_once('{')) {
        for (label, _) in labels.split("\",").filter_map(|pair| pair.split_once('=')) {
            assert!(label == "le" || help.contains(&format!("`{label}`")), "the help of {name} must name `{label}`");
        }
    }
    let suffix = if kind == "counter" { "_total" } else { "" };
    [format!("`{name}{suffix}`"), kind.to_owned(), format!("{}.", help.trim_end_matches('.'))]
}
