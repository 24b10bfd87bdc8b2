//! Subcommands of `vestibule draw`.

use clap::Subcommand;
use std::path::PathBuf;

#[derive(Debug, Subcommand)]
pub(crate) enum DrawCommand {
    /// Verifies a published draw offline: checks that the order follows from the published commitments, and computes a
    /// ticket's queue position. Fails if any check fails.
    #[command(after_help = VERIFY_EXAMPLE)]
    Verify {
        /// The draw, as saved from its page or from `GET /api/v1/showtimes/…/queue/draw`.
        draw: PathBuf,
        /// The receipt of a ticket, as saved from its owner's page.
        #[arg(long, value_name = "FILE")]
        receipt: Option<PathBuf>,
    },
}

const VERIFY_EXAMPLE: &str = "\
Example:
  curl https://tickets.example/api/v1/showtimes/showtime_0008000000001/queue/draw > draw.json
  vestibule draw verify draw.json --receipt receipt.json";
