//! Options of `vestibule rehearse`.

use super::Nodes;
use clap::{Args, value_parser};
use std::path::PathBuf;
use vestibule_client::rush::TOUT_BUYERS_MAX;
use vestibule_engine::ShowtimeId;

#[derive(Debug, Clone, Args)]
pub(crate) struct RehearseArgs {
    #[command(flatten)]
    pub(crate) nodes: Nodes,
    /// URLs of the gateways. The buyers are spread evenly over them.
    #[arg(long = "url", required = true, env = "VESTIBULE_URL", value_delimiter = ',')]
    pub(crate) urls: Vec<String>,
    /// Id of the showtime to copy. It is not changed.
    #[arg(long, env = "VESTIBULE_SHOWTIME")]
    pub(crate) showtime: ShowtimeId,
    /// Number of buyers that you expect.
    #[arg(long, default_value_t = 2_000, value_parser = value_parser!(u32).range(1..=1_000_000))]
    pub(crate) buyers: u32,
    /// Number of further buyers who belong to a tout. The command finds and excludes his network once half the seats are
    /// taken. The sale needs a queue.
    #[arg(long, value_name = "BUYERS", value_parser = value_parser!(u32).range(2..=i64::from(TOUT_BUYERS_MAX)))]
    pub(crate) tout: Option<u32>,
    /// Seconds during which the buyers arrive, at a constant rate.
    #[arg(long, default_value_t = 30, value_parser = value_parser!(u64).range(0..=3_600))]
    pub(crate) ramp_seconds: u64,
    /// Maximum requests in flight; buyers waiting in the queue do not count.
    #[arg(long, default_value_t = 500, value_parser = value_parser!(u32).range(1..=20_000))]
    pub(crate) concurrency: u32,
    /// Seconds after which unfinished buyers are stopped.
    #[arg(long, default_value_t = 1_800, value_parser = value_parser!(u64).range(1..=14_400))]
    pub(crate) time_limit: u64,
    /// The rehearsal fails if any kind of request has a 99th percentile above this many milliseconds.
    #[arg(long, value_name = "MILLISECONDS", default_value_t = 2_000, value_parser = value_parser!(u32).range(1..))]
    pub(crate) p99_limit: u32,
    /// Transfer the leadership of the copy's group to another node during the sale.
    #[arg(long)]
    pub(crate) transfer_leadership: bool,
    /// Run even if a real sale opens within 30 minutes or has opened within them, or if no group is empty.
    #[arg(long)]
    pub(crate) force: bool,
    /// File to which the HTML report is written.
    #[arg(long, value_name = "FILE", default_value = "rehearsal.html")]
    pub(crate) report: PathBuf,
}

impl RehearseArgs {
    /// The number of buyers, including the tout's.
    pub(crate) fn all_buyers(&self) -> u32 {
        self.buyers + self.tout.unwrap_or(0)
    }
}
