//! Options of `vestibule node`.

use super::addresses::{Addresses, Peers, address, node_name};
use super::connection::SecurityArgs;
use clap::Args;
use std::net::SocketAddr;
use std::path::PathBuf;

/// The largest number of MiB whose size in bytes fits a `u64`.
const MEMORY_MIB_MAX: u64 = u64::MAX >> 20;

#[derive(Debug, Args)]
pub(crate) struct NodeArgs {
    /// Stable name of the node, such as that of its pod. The node gets its id from the cluster, and never founds a cluster
    /// without `ctl init`. With an empty data directory, it replaces the name's former holder.
    #[arg(long, env = "VESTIBULE_NODE_NAME", requires = "seeds", conflicts_with_all = ["id", "peers", "join"])]
    #[arg(value_parser = node_name)]
    pub(crate) name: Option<String>,
    /// With `--name`, the advertised addresses of the cluster's first nodes: `host:port,…`. Use the same list on all nodes.
    #[arg(long, env = "VESTIBULE_SEEDS", requires = "name", value_delimiter = ',', value_parser = address)]
    pub(crate) seeds: Vec<String>,
    /// Instead of `--name`, a fixed node id, starting at 1 and unique in the cluster.
    #[arg(long, env = "VESTIBULE_NODE_ID", required_unless_present = "name")]
    #[arg(value_parser = clap::value_parser!(u64).range(1..))]
    pub(crate) id: Option<u64>,
    /// Seconds after which the replicas of an unreachable node are rebuilt on other nodes; 0 disables this. Use the same
    /// value on all nodes.
    #[arg(long, env = "VESTIBULE_REPLACE_DEAD_AFTER", value_name = "SECONDS", default_value_t = 300)]
    pub(crate) replace_dead_after: u32,
    /// Milliseconds between a leader's heartbeats. Use the same value on all nodes; `ctl status` says when to raise it.
    #[arg(long, env = "VESTIBULE_HEARTBEAT_INTERVAL_MS", value_name = "MILLISECONDS", default_value_t = 100)]
    #[arg(value_parser = clap::value_parser!(u64).range(20..=1_000))]
    pub(crate) heartbeat_interval_ms: u64,
    /// Milliseconds without a heartbeat after which a leader counts as lost; an election begins within as long again. At
    /// least three heartbeat intervals. Use the same value on all nodes. The timeouts of gateways follow it.
    #[arg(long, env = "VESTIBULE_ELECTION_TIMEOUT_MS", value_name = "MILLISECONDS", default_value_t = 350)]
    #[arg(value_parser = clap::value_parser!(u64).range(100..=10_000))]
    pub(crate) election_timeout_ms: u64,
    /// Keep the cluster version after an upgrade until `ctl finalize-upgrade`, so that binaries can be rolled back.
    #[arg(long, env = "VESTIBULE_HOLD_CLUSTER_VERSION")]
    pub(crate) hold_cluster_version: bool,
    /// Rotate the token signing keys after this many days; 0 disables rotation.
    #[arg(long, env = "VESTIBULE_KEY_DAYS", default_value_t = 60, value_name = "DAYS")]
    pub(crate) key_days: u16,
    /// Address on which the node listens for peers and gateways.
    #[arg(long, env = "VESTIBULE_LISTEN")]
    pub(crate) listen: SocketAddr,
    /// Directory for the data of the node.
    #[arg(long, env = "VESTIBULE_DATA")]
    pub(crate) data: PathBuf,
    /// The nodes that form a new cluster, with the addresses at which they reach each other:
    /// `1=host:port,2=host:port,…`. Use the same list on each of them.
    #[arg(long, env = "VESTIBULE_PEERS", conflicts_with = "join")]
    pub(crate) peers: Option<Peers>,
    /// Nodes of the cluster to join: `host:port,…`. With neither this nor `--peers`, the node waits until `ctl
    /// add-node` adds it.
    #[arg(long, env = "VESTIBULE_JOIN", default_value = "", hide_default_value = true)]
    pub(crate) join: Addresses,
    /// Address at which others reach this node, if it is neither in `--peers` nor the one on which it listens.
    #[arg(long, env = "VESTIBULE_ADVERTISE", value_parser = address)]
    pub(crate) advertise: Option<String>,
    /// Number of shard groups in a new cluster. Use `ctl groups` to add groups later.
    #[arg(long, env = "VESTIBULE_GROUPS", default_value_t = 64, value_parser = clap::value_parser!(u32).range(1..=1024))]
    pub(crate) groups: u32,
    /// Failure domain of this node, such as a rack, room or region. With nodes in three zones, every group keeps its
    /// quorum if one zone fails. An empty value means no zone.
    #[arg(long, env = "VESTIBULE_ZONE")]
    pub(crate) zone: Option<String>,
    /// Minutes before and after the opening of a sale with at least 10,000 buyers in which no leader or replica moves to
    /// or from its shard's nodes, unless one fails. `ctl rebalance --ignore-freeze` overrides it. Use the same value on
    /// all nodes.
    #[arg(long, value_name = "MINUTES")]
    #[arg(env = "VESTIBULE_CALM_MINUTES", default_value_t = 5, value_parser = clap::value_parser!(u64).range(0..=1440))]
    pub(crate) rebalance_freeze_minutes: u64,
    /// Hours after which performances and orders that have not changed are compressed in memory.
    #[arg(long, value_name = "HOURS")]
    #[arg(env = "VESTIBULE_PACK_AFTER_HOURS", default_value_t = 168, value_parser = clap::value_parser!(u64).range(0..=87_600))]
    pub(crate) compress_after_hours: u64,
    /// Name of the cluster: nodes and data of a cluster with another name are refused.
    #[arg(long, env = "VESTIBULE_CLUSTER", default_value = "vestibule")]
    pub(crate) cluster: String,
    /// Memory limit of the node, in MiB; by default that of its container or machine. When memory is low, the cluster
    /// rejects new venues, drafts and showtimes but keeps selling. Set this if several nodes share a machine.
    #[arg(long, env = "VESTIBULE_MEMORY_MIB", value_parser = clap::value_parser!(u64).range(1..=MEMORY_MIB_MAX))]
    pub(crate) memory_mib: Option<u64>,
    /// Address on which to serve `/metrics`, `/health/live`, `/health/ready` and `/health/caught-up` over HTTP. Not
    /// served by default.
    #[arg(long, env = "VESTIBULE_METRICS")]
    pub(crate) metrics: Option<SocketAddr>,
    /// Allow `--metrics` on a non-loopback address, without TLS. Anyone who can reach the port can read the metrics.
    #[arg(long, env = "VESTIBULE_INSECURE_METRICS", requires = "metrics")]
    pub(crate) insecure_metrics: bool,
    /// For the package's unit: only print the paths of the data, the key, the certificate and the CA.
    #[arg(long, hide = true)]
    pub(crate) print_paths: bool,
    #[command(flatten)]
    pub(crate) traces: super::TraceArgs,
    #[command(flatten)]
    pub(crate) sizes: Sizes,
    #[command(flatten)]
    pub(crate) security: SecurityArgs,
}

/// Sizes of a node's files, and its bandwidth for snapshots.
#[derive(Debug, Clone, Copy, Args)]
pub(crate) struct Sizes {
    /// Size of a write-ahead log segment, in MiB. A command, including a venue's seating plan, must fit in half a
    /// segment.
    #[arg(long, env = "VESTIBULE_SEGMENT_MIB", default_value_t = 16, value_parser = clap::value_parser!(u64).range(1..=64))]
    pub(crate) segment_mib: u64,
    /// Disk space reserved for a full disk, in MiB. With less free space, the node rejects new commands; 0 reserves
    /// nothing.
    #[arg(long, env = "VESTIBULE_BALLAST_MIB", default_value_t = 32)]
    pub(crate) ballast_mib: u64,
    /// Bandwidth for all snapshots that the node sends, in MiB per second.
    #[arg(long, env = "VESTIBULE_SNAPSHOT_MIB_PER_SECOND", default_value_t = 64, value_parser = clap::value_parser!(u64).range(1..))]
    pub(crate) snapshot_mib_per_second: u64,
}

impl Sizes {
    pub(crate) fn apply(self, config: &mut vestibule_raft::node::NodeConfig) {
        config.wal.segment_len = self.segment_mib << 20;
        config.wal.ballast_len = self.ballast_mib << 20;
        config.snapshot_bytes_per_second = self.snapshot_mib_per_second << 20;
    }
}
