//! `vestibule-sim determinism`: the determinism check.

use super::process;
use std::process::ExitCode;
use std::time::Duration;

#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// Number of seeds to run twice.
    #[arg(long, default_value_t = 10, value_parser = clap::value_parser!(u64).range(1..))]
    seeds: u64,
    /// The first seed.
    #[arg(long, default_value_t = 1)]
    first: u64,
    /// A run that takes longer than this many seconds has failed. Time spent waiting for a processor does not count.
    #[arg(long, default_value_t = 300)]
    seed_seconds: u64,
}

pub(crate) fn main(args: &Args) -> ExitCode {
    let timeout = Duration::from_secs(args.seed_seconds);
    let mut bad = 0;
    for seed in args.first..args.first.saturating_add(args.seeds) {
        match (run_once(seed, timeout), run_once(seed, timeout)) {
            (Ok(one), Ok(other)) if one.trace == other.trace && one.status == other.status => {
                if one.has_passed {
                    say!("seed {seed}: both runs are identical");
                } else {
                    bad += 1;
                    say!("seed {seed}: both runs are identical, and fail: {}", one.status);
                }
            }
            (Ok(one), Ok(other)) => {
                bad += 1;
                say!("seed {seed}: the runs differ; they ended with {} and {}", one.status, other.status);
                let one: Vec<&str> = one.trace.lines().collect();
                let other: Vec<&str> = other.trace.lines().collect();
                let at = (0..one.len().max(other.len())).find(|at| one.get(*at) != other.get(*at)).unwrap_or(0);
                say!("  {}", one.get(at).unwrap_or(&"(the end)"));
                say!("  {}", other.get(at).unwrap_or(&"(the end)"));
            }
            (Err(error), _) | (_, Err(error)) => {
                bad += 1;
                say!("seed {seed}: {error}");
            }
        }
    }
    process::conclude(bad == 0)
}

/// The result of one run in a child process.
struct RunOutput {
    /// The whole trace, and what the process printed.
    trace: String,
    /// How the process ended.
    status: String,
    has_passed: bool,
}

fn run_once(seed: u64, timeout: Duration) -> std::io::Result<RunOutput> {
    let file = std::env::temp_dir().join(format!("vestibule-sim-{}-{seed}.trace", std::process::id()));
    let mut command = process::seed_command(seed)?;
    command.args(["--stats", "--trace"]).arg(&file);
    let output = process::RunProcess::begin(command)?.wait(timeout);
    let trace = std::fs::read_to_string(&file);
    // The file may not exist.
    let _ = std::fs::remove_file(&file);
    let output = output?;
    let trace = trace? + &String::from_utf8_lossy(&output.stdout);
    Ok(RunOutput { trace, status: output.status.to_string(), has_passed: output.status.success() })
}
