//! Options of `vestibule ctl restore`.

use super::addresses::Peers;
use clap::Args;
use std::path::PathBuf;

#[derive(Debug, Args)]
pub(crate) struct RestoreArgs {
    /// The backup: a file, `s3://BUCKET/KEY`, or `-` for standard input.
    #[arg(long)]
    pub(crate) from: PathBuf,
    #[command(flatten)]
    pub(crate) source: super::backup::SourceArgs,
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
