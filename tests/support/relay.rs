//! Runs a relay as a separate process.

use super::{Cluster, Process, eventually, free_addresses, http_request, text, vestibule_of};
use std::collections::BTreeMap;
use std::net::{SocketAddr, TcpStream};

/// A relay that may call endpoints on loopback. It is killed when this is dropped.
pub(crate) struct Relay {
    pub(crate) process: Process,
    /// The address for metrics and health checks.
    pub(crate) metrics: SocketAddr,
}

impl Relay {
    /// Starts a relay with these settings, and waits until the groups have registered its sinks.
    pub(crate) fn start(cluster: &Cluster, settings: &str) -> Self {
        let metrics = free_addresses(1)[0];
        let file = cluster.root.path().join(format!("relay{}.toml", metrics.port()));
        std::fs::write(&file, settings).expect("a file");
        let nodes = cluster.node_list();
        let url = cluster.urls()[0].clone();
        let address = metrics.to_string();
        let mut args = vec!["relay", "--nodes", &nodes, "--public-url", &url, "--relay", text(&file)];
        args.extend(["--webhook-hosts", "127.0.0.1", "--metrics", &address]);
        let mut relay = Self { process: Process::spawn("relay", vestibule_of(&cluster.program, &args)), metrics };
        eventually("the relay is ready", || {
            assert!(relay.process.is_running(), "the relay has ended");
            TcpStream::connect(metrics).ok()?;
            http_request(metrics, "GET /health/ready HTTP/1.1", "").starts_with("HTTP/1.1 200").then_some(())
        });
        relay
    }

    /// The relay's metric samples, without the `vestibule_relay_` prefix.
    pub(crate) fn metric_samples(&self) -> BTreeMap<String, u64> {
        let answer = http_request(self.metrics, "GET /metrics HTTP/1.1", "");
        let samples = answer.lines().filter_map(|line| line.strip_prefix("vestibule_relay_")?.rsplit_once(' '));
        samples.map(|(name, value)| (name.to_owned(), value.parse().expect("a count"))).collect()
    }

    /// The value of one metric sample.
    pub(crate) fn metric_value(&self, sample: &str) -> u64 {
        let all = self.metric_samples();
        *all.get(sample).unwrap_or_else(|| panic!("no {sample} among {all:?}"))
    }
}

/// The table `[mail]` for a server on loopback.
pub(crate) fn mail_table(port: u16) -> String {
    let addresses = "from = \"tickets@theatre.example\"\nbounces_to = \"bounces@theatre.example\"";
    format!("[mail]\nhost = \"127.0.0.1\"\nport = {port}\nsecurity = \"none\"\n{addresses}\n")
}
