//! Subcommands of `vestibule plan`.

use clap::Subcommand;
use std::path::PathBuf;

#[derive(Debug, Subcommand)]
pub(crate) enum PlanCommand {
    /// Prints a theatre of about 1,200 seats: stalls, circle and balcony.
    Theatre,
    /// Prints an arena.
    Arena {
        /// Number of seats.
        #[arg(long, default_value_t = 20_000)]
        seats: usize,
    },
    /// Validates a seating plan, and prints a summary or its errors.
    Check {
        /// The plan's file.
        file: PathBuf,
    },
    /// Prints a venue plan made from a list of seats: CSV or XLSX, with columns for section, row, seat and category.
    FromList {
        /// The list's file.
        file: PathBuf,
        /// Answers to the import's questions, such as `1:sell,2:wheelchair`. Other answers are `keepBack`, `companion`
        /// and `restrictedView`.
        #[arg(long, value_parser = vestibule_engine::plan::Answer::list)]
        answers: Option<vestibule_engine::plan::Answers>,
    },
}
