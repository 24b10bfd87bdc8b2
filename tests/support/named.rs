//! Clusters of named nodes, and the output of operators' commands.

use super::{Cluster, Origin, http_request};
use serde_json::Value;
use std::net::TcpStream;

impl Cluster {
    /// Starts a gateway, and named nodes with mutual TLS and extra arguments. They wait for `ctl init`.
    pub(crate) fn start_named(nodes: usize, more: &[&str]) -> Self {
        let mut cluster = Self::prepare(nodes, 1);
        cluster.origins = vec![Origin::Named { is_seed: true }; nodes];
        cluster.extra_node_args = more.iter().map(|&arg| arg.to_owned()).collect();
        cluster.certificates = Some(cluster.root.path().join("certs"));
        cluster.issue_certificates(1..=nodes);
        cluster.start_all();
        cluster
    }

    pub(super) fn is_named(&self, id: usize) -> bool {
        matches!(self.origins.get(id - 1), Some(Origin::Named { .. }))
    }

    /// A node's name, or else its id.
    pub(super) fn identity(&self, id: usize) -> String {
        if self.is_named(id) { format!("node-{id}") } else { id.to_string() }
    }

    /// Runs `ctl`, and returns whether it succeeded, with all its output.
    pub(crate) fn try_ctl(&self, args: &[&str]) -> (bool, String) {
        let output = self.ctl(args).output().expect("the binary runs");
        (output.status.success(), String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned())
    }

    /// Runs a `ctl` command that must succeed, and returns its output.
    #[track_caller]
    pub(crate) fn expect_ctl(&self, args: &[&str]) -> String {
        let (is_success, output) = self.try_ctl(args);
        assert!(is_success, "{args:?}: {output}");
        output
    }

    /// The whole output of `ctl status --json`.
    pub(crate) fn overview(&self) -> Value {
        serde_json::from_slice(&self.ctl(&["status", "--json"]).output().expect("the binary runs").stdout)
            .expect("JSON")
    }

    /// Whether a node's `/health/caught-up` succeeds.
    pub(crate) fn reports_caught_up(&self, id: usize) -> bool {
        let address = self.metrics_address(id);
        TcpStream::connect(address).is_ok()
            && http_request(address, "GET /health/caught-up HTTP/1.1", "").starts_with("HTTP/1.1 200")
    }
}
