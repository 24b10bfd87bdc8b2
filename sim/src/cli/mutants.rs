//! `vestibule-sim mutants`: is every planted bug caught, by which checker, and how soon?

use super::verdict::{Verdict, run_seed};
use std::collections::BTreeMap;
use std::io;
use std::process::ExitCode;
use std::time::Duration;
use vestibule_planted::{Bug, Watcher, bugs};

/// Liveness bugs, for which a timeout counts as detection. For other bugs it does not.
const STALLING: [&str; 1] = ["ignore-age"];

#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// Seeds to try for each bug before giving up.
    #[arg(long, default_value_t = 92, value_parser = clap::value_parser!(u64).range(1..))]
    seeds: u64,
    /// The first seed.
    #[arg(long, default_value_t = 1)]
    first: u64,
    /// Only bugs whose names contain this.
    #[arg(long, default_value = "")]
    only: String,
    /// Timeout per run, in seconds. A run that times out is inconclusive.
    #[arg(long, default_value_t = 300)]
    seed_seconds: u64,
}

/// How a bug was caught.
struct Catch {
    seed: u64,
    /// The number of seeds run with the bug.
    seeds: u64,
    by: String,
}

pub(crate) fn main(args: &Args) -> ExitCode {
    if !vestibule_planted::IS_COPY {
        eprintln!("{}", vestibule_planted::NO_COPY);
        return ExitCode::FAILURE;
    }
    let mut baseline = Baseline { timeout: Duration::from_secs(args.seed_seconds), verdicts: BTreeMap::new() };
    let (mut lines, mut uncaught) = (Vec::new(), 0);
    for bug in bugs().iter().filter(|bug| bug.watcher == Watcher::Simulator && bug.name.contains(&args.only)) {
        let Bug { name, what, .. } = bug;
        let line = match catch(name, args, &mut baseline) {
            Ok(Some(Catch { seed, seeds, by })) => {
                format!("| `{name}` | {what} | {by} | {seed} | {seeds} |")
            }
            Ok(None) => {
                uncaught += 1;
                format!("| `{name}` | {what} | nobody | | more than {} |", args.seeds)
            }
            Err(error) => {
                eprintln!("{name}: {error}");
                return ExitCode::FAILURE;
            }
        };
        say!("{line}");
        lines.push(line);
    }
    say!("\n| Bug | What goes wrong | Caught by | Seed | Seeds needed |\n|---|---|---|---|---|");
    lines.iter().for_each(|line| say!("{line}"));
    let failing = baseline.failing();
    if !failing.is_empty() {
        say!("these seeds fail even without a planted bug, and were ignored: {failing:?}");
    }
    say!("{} of {} caught", lines.len() - uncaught, lines.len());
    if uncaught == 0 && !lines.is_empty() { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

/// The results of seeds without a planted bug.
struct Baseline {
    timeout: Duration,
    verdicts: BTreeMap<u64, bool>,
}

impl Baseline {
    fn passes(&mut self, seed: u64) -> io::Result<bool> {
        if let Some(passes) = self.verdicts.get(&seed) {
            return Ok(*passes);
        }
        let passes = run_seed(seed, None, self.timeout)? == Verdict::Passed;
        self.verdicts.insert(seed, passes);
        Ok(passes)
    }

    fn failing(&self) -> Vec<u64> {
        self.verdicts.iter().filter(|(_, passes)| !**passes).map(|(seed, _)| *seed).collect()
    }
}

/// Runs seeds until one fails with the bug and passes without it.
fn catch(bug: &str, args: &Args, baseline: &mut Baseline) -> io::Result<Option<Catch>> {
    for seed in args.first..args.first.saturating_add(args.seeds) {
        let verdict = run_seed(seed, Some(bug), baseline.timeout)?;
        let by = match verdict {
            Verdict::Violation { checker, .. } => checker,
            Verdict::Panic(what) => format!("a panic: {}", what.replace('|', "/")),
            Verdict::TooLate(what) if STALLING.contains(&bug) => format!("not in time: {what}"),
            Verdict::Passed | Verdict::TooLate(_) | Verdict::Other(_) | Verdict::Killed => continue,
        };
        if baseline.passes(seed)? {
            return Ok(Some(Catch { seed, seeds: seed + 1 - args.first, by }));
        }
    }
    Ok(None)
}
