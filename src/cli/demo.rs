//! Options of `vestibule demo`.

use super::gateway::{PaymentsFile, PublicUrl, SignInArgs};
use super::relay::RelayFile;
use super::sale::SaleArgs;
use clap::Args;
use std::net::SocketAddr;
use std::path::PathBuf;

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
    /// Print one line of JSON when the showtime is on sale, and nothing else on standard output.
    #[arg(long)]
    pub(crate) json: bool,
}
