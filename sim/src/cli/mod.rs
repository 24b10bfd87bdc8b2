//! The commands.

/// Prints a line. A closed pipe, as behind `head`, is ignored.
macro_rules! say {
    ($($what:tt)*) => {
        $crate::cli::play::say(format_args!($($what)*))
    };
}

mod explain;
mod meta;
mod mutants;
mod operations;
mod play;
mod run;
mod sweep;
mod verdict;

use clap::{Parser, Subcommand};
use std::process::ExitCode;

/// Plays a Vestibule cluster, its buyers and its bad days, all from one seed.
#[derive(Debug, Parser)]
#[command(version, about)]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Plays one seed.
    Run(run::Args),
    /// Plays each seed in two processes, and compares the traces byte for byte.
    Meta(meta::Args),
    /// Plays many seeds, each in a process of its own, and counts what happened in them.
    Sweep(sweep::Args),
    /// Plays one seed and tells what happened, a line an event.
    Explain(explain::Args),
    /// Plants one bug after another, and plays seeds until it is caught. Only the copy that `just mutants` makes has bugs.
    Mutants(mutants::Args),
}

/// Runs the command that the command line names.
pub(crate) fn main() -> ExitCode {
    match Cli::parse().command {
        Command::Run(args) => run::main(&args),
        Command::Meta(args) => meta::main(&args),
        Command::Sweep(args) => sweep::main(&args),
        Command::Explain(args) => explain::main(&args),
        Command::Mutants(args) => mutants::main(&args),
    }
}
