//! Options of `vestibule demo`.

use super::gateway::{PaymentsFile, PublicUrl, SignInArgs};
use super::relay::RelayFile;
use super::sale::SaleArgs;
use clap::Args;
use std::net::SocketAddr;
use std::path::PathBuf;

/// How long the demo's further events hold seats by default: as long as ticket shops usually do.
const EXTRA_HOLD_SECONDS: u32 = 600;

#[derive(Debug, Clone, Args)]
pub(crate) struct DemoArgs {
    #[command(flatten)]
    pub(crate) sign_in: SignInArgs,
    /// Number of nodes.
    #[arg(long, env = "VESTIBULE_NODES_COUNT", default_value_t = 3, value_parser = clap::value_parser!(u64).range(1..=9))]
    pub(crate) nodes: u64,
    /// Number of shard groups.
    #[arg(long, env = "VESTIBULE_GROUPS", default_value_t = 8, value_parser = clap::value_parser!(u32).range(1..=64))]
    pub(crate) groups: u32,
    /// Address on which the gateway listens.
    #[arg(long, env = "VESTIBULE_HTTP", default_value = "127.0.0.1:8080")]
    pub(crate) http: SocketAddr,
    #[command(flatten)]
    pub(crate) public_url: PublicUrl,
    /// Data directory of the nodes. Restarting with the same directory resumes the demo.
    #[arg(long, env = "VESTIBULE_DATA", default_value = "vestibule-data", conflicts_with = "ephemeral")]
    pub(crate) data: PathBuf,
    /// Keep the data in a temporary directory that is removed when the demo ends.
    #[arg(long)]
    pub(crate) ephemeral: bool,
    /// Open the buyers' page in the browser.
    #[arg(long)]
    pub(crate) open: bool,
    #[command(flatten)]
    pub(crate) accounts: PaymentsFile,
    #[command(flatten)]
    pub(crate) relay: RelayFile,
    #[command(flatten)]
    pub(crate) sale: SaleArgs,
    /// Whether `--hold-seconds` was given.
    #[arg(skip)]
    pub(crate) has_hold_seconds: bool,
    /// Origins allowed to call the API from scripts (CORS), such as `http://localhost:5173`.
    #[arg(long, value_name = "ORIGINS", value_delimiter = ',')]
    pub(crate) cors_origins: Vec<String>,
    /// Print one line of JSON when the showtime is on sale, and nothing else on standard output.
    #[arg(long)]
    pub(crate) json: bool,
}

impl DemoArgs {
    /// The hold time of every event except the first, which keeps a short default because `rush` waits for abandoned
    /// holds to expire.
    pub(crate) fn extra_hold_seconds(&self) -> u32 {
        if self.has_hold_seconds { self.sale.hold_seconds } else { EXTRA_HOLD_SECONDS }
    }
}
