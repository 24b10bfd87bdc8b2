//! Options of the showtime that `demo` and `ctl sell` put on sale.

use clap::Args;
use std::path::PathBuf;

/// The showtime that is put on sale.
#[derive(Debug, Clone, Args)]
pub(crate) struct SaleArgs {
    /// A venue plan (seating-plan JSON); by default a theatre of about 1,200 seats.
    #[arg(long)]
    pub(crate) plan: Option<PathBuf>,
    /// Queue method: fifo, draw, passthrough or reject.
    #[arg(long, default_value = "fifo")]
    pub(crate) method: String,
    /// Buyers called from the queue per minute.
    #[arg(long, default_value_t = 60_000)]
    pub(crate) rate_per_minute: u32,
    /// Buyers who may shop at the same time.
    #[arg(long, default_value_t = 500)]
    pub(crate) max_active: u32,
    /// Seconds until a hold expires, unless its buyer asks for more time.
    #[arg(long, default_value_t = 120)]
    pub(crate) hold_seconds: u32,
}
