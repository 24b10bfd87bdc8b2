//! Options of `vestibule ctl backup` and `recover`.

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
