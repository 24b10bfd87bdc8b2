//! Replaces a cluster by one restored from a backup, while its gateways keep running.

use super::{Cluster, text, vestibule};
use std::path::Path;

impl Cluster {
    /// Starts a node, and a gateway with these payment settings.
    pub(crate) fn start_with_payments(settings: &Path) -> Self {
        let mut cluster = Self::prepare(1, 1);
        cluster.extra_gateway_args = vec!["--payments", text(settings).to_owned().leak()].leak();
        cluster.start_all();
        cluster
    }

    /// Kills the nodes, and starts a restored cluster at their addresses.
    pub(crate) fn restore_in_place(&mut self, backup: &Path, name: &str) {
        name.clone_into(&mut self.name);
        let ids = 1..=self.nodes.len();
        let peers = self.peers();
        ids.clone().for_each(|id| self.kill_node(id));
        for id in ids {
            let data = self.node_data(id);
            std::fs::remove_dir_all(&data).expect("the data can be removed");
            let args = ["ctl", "restore", "--from", text(backup), "--data", text(&data), "--id", &id.to_string()];
            let output =
                vestibule(&args).args(["--peers", &peers, "--cluster", name]).output().expect("the binary runs");
            assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
            self.start_node(id);
        }
    }
}
