//! Options of `vestibule ctl backup`, `recover` and `restore`.

use super::addresses::Peers;
use super::connection::Nodes;
use clap::Args;
use std::path::PathBuf;

#[derive(Debug, Args)]
pub(crate) struct BackupArgs {
    #[command(flatten)]
    pub(crate) nodes: Nodes,
    /// The file to write. It contains secrets of the cluster, so only its owner can read it.
    #[arg(long)]
    pub(crate) out: PathBuf,
    /// Print one line of JSON.
    #[arg(long)]
    pub(crate) json: bool,
}

#[derive(Debug, Args)]
pub(crate) struct RecoverArgs {
    /// Data directory of a surviving node. Repeat for each node; the newest replica of every group is used.
    #[arg(long, required = true)]
    pub(crate) data: Vec<PathBuf>,
    /// The backup to write, for `vestibule ctl restore`.
    #[arg(long)]
    pub(crate) out: PathBuf,
    /// Directory for a temporary copy of the data [default: the directory for temporary files].
    #[arg(long)]
    pub(crate) scratch: Option<PathBuf>,
    /// Discard the showtimes and orders of groups with no replica on these nodes.
    #[arg(long)]
    pub(crate) without_lost_groups: bool,
    /// Proceed even if a lost node's address accepts connections.
    #[arg(long)]
    pub(crate) force: bool,
}

#[derive(Debug, Args)]
pub(crate) struct RestoreArgs {
    /// The backup.
    #[arg(long)]
    pub(crate) from: PathBuf,
    /// Node id in the new cluster.
    #[arg(long, env = "VESTIBULE_NODE_ID", value_parser = clap::value_parser!(u64).range(1..))]
    pub(crate) id: u64,
    /// Data directory for the node. It must be empty, or not exist.
    #[arg(long, env = "VESTIBULE_DATA")]
    pub(crate) data: PathBuf,
    /// All nodes of the new cluster: `1=host:port,2=host:port,…`. Use the same list for every restored node.
    #[arg(long, env = "VESTIBULE_PEERS")]
    pub(crate) peers: Peers,
    /// Output of `ctl erasures`, or a gateway log. The node replays these erasures after it starts.
    #[arg(long, value_name = "FILE")]
    pub(crate) erasures: Option<PathBuf>,
    /// Name of the new cluster. It must differ from that of the cluster in the backup.
    #[arg(long, env = "VESTIBULE_CLUSTER")]
    pub(crate) cluster: String,
}
