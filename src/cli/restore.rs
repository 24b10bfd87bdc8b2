//! Options of `vestibule ctl restore`, `reconcile` and `resume`.

use super::addresses::Peers;
use super::connection::Nodes;
use super::gateway::PaymentsFile;
use clap::{Args, ValueEnum};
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
    /// Start with online sales paused until `ctl resume sales`, which is the default.
    #[arg(long)]
    pause_sales: bool,
    /// Start with online sales running, although seats that were sold after the backup can then be sold again. Give this
    /// to every node's restore, or to none.
    #[arg(long, conflicts_with = "pause_sales")]
    pub(crate) no_pause_sales: bool,
    /// Restore a full backup although continuous backup has stored a later log beside it, which `ctl replay` would add.
    #[arg(long)]
    pub(crate) discard_later_orders: bool,
}

#[derive(Debug, Args)]
pub(crate) struct ReconcileArgs {
    #[command(flatten)]
    pub(crate) nodes: Nodes,
    #[command(flatten)]
    pub(crate) accounts: PaymentsFile,
    /// Start of the period, such as `2027-01-31T18:00:00Z` [default: shortly before the restored backup].
    #[arg(long, value_name = "TIME", value_parser = parse_past_time)]
    pub(crate) since: Option<jiff::Timestamp>,
    /// Print one line of JSON.
    #[arg(long)]
    pub(crate) json: bool,
}

#[derive(Debug, Args)]
pub(crate) struct ResumeArgs {
    #[command(flatten)]
    pub(crate) nodes: Nodes,
    /// What to resume. Without it, the command only shows what is paused.
    pub(crate) what: Vec<Resumable>,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
pub(crate) enum Resumable {
    /// Refunds through payment providers.
    Refunds,
    /// Emails, text messages and push notifications.
    Email,
    /// The API keys of all door scanners, including any that were revoked after the backup.
    Scanners,
    /// All API keys, including any that were revoked after the backup.
    ApiKeys,
    /// The online sales that the restore has paused.
    Sales,
}

/// A period that has not begun is empty, which would look like a successful reconciliation.
fn parse_past_time(text: &str) -> anyhow::Result<jiff::Timestamp> {
    let time = text.parse()?;
    anyhow::ensure!(time <= jiff::Timestamp::now(), "this time is in the future");
    Ok(time)
}
