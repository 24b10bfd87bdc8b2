//! `vestibule-sim mutants`: checks that every planted bug is caught.
//!
//! A file stores the run that catches each bug. That run is replayed first. A change to any random choice can make it
//! miss the bug, so other seeds and the scenarios are then searched. The command fails if no run catches a bug.

use super::process::conclude;
use super::verdict::{Verdict, run_with};
use crate::scenario::SCENARIOS;
use std::collections::BTreeMap;
use std::io;
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Mutex;
use std::time::Duration;
use vestibule_planted::{Bug, Watcher, bugs};

/// Liveness bugs, for which a timeout counts as detection. For other bugs it does not.
const STALLING: [&str; 2] = ["forget-runs", "ignore-age"];
/// The number of seeds that a search tries before the scenarios. Most bugs need fewer.
const EARLY_SEEDS: usize = 12;
const HEADER: &str = "# Each planted bug, the arguments of `run` that catch it, and the checker. `just mutants 92 --write` renews this file.\n";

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
    /// Timeout per run, in seconds, without the time spent waiting for a processor. A run that times out is inconclusive.
    #[arg(long, default_value_t = 300)]
    seed_seconds: u64,
    /// The file that stores the catching runs.
    #[arg(long, value_name = "FILE")]
    catches: Option<PathBuf>,
    /// Stores each newly found run in that file.
    #[arg(long, requires = "catches")]
    write: bool,
    /// Number of bugs to try in parallel.
    #[arg(long, default_value_t = 2)]
    jobs: usize,
}

/// The run that catches a bug.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Catch {
    /// The arguments of `run`.
    run: String,
    by: String,
}

struct Search<'a> {
    args: &'a Args,
    catches: Mutex<BTreeMap<String, Catch>>,
    /// Whether each run passes without a planted bug.
    baseline: Mutex<BTreeMap<String, bool>>,
}

pub(crate) fn main(args: &Args) -> Result<ExitCode, String> {
    if !vestibule_planted::IS_COPY {
        return Err(vestibule_planted::NO_COPY.to_owned());
    }
    let read = |file: &PathBuf| std::fs::read_to_string(file).map_err(|error| format!("{}: {error}", file.display()));
    let catches = parse(&args.catches.as_ref().map(read).transpose()?.unwrap_or_default())?;
    let search = Search { args, catches: Mutex::new(catches), baseline: Mutex::default() };
    let selected: Vec<Bug> =
        bugs().into_iter().filter(|bug| bug.watcher == Watcher::Simulator && bug.name.contains(&args.only)).collect();
    let todo = Mutex::new(selected.iter());
    let escaped = Mutex::new(Vec::new());
    let next = || lock(&todo).next();
    let work = || {
        std::iter::from_fn(next).try_for_each(|bug| {
            let is_caught = search.check(bug.name).map_err(|error| format!("{}: {error}", bug.name))?;
            lock(&escaped).extend((!is_caught).then_some(bug));
            Ok::<_, String>(())
        })
    };
    std::thread::scope(|scope| {
        let workers: Vec<_> = (0..args.jobs.max(1)).map(|_| scope.spawn(work)).collect();
        workers.into_iter().try_for_each(|worker| worker.join().expect("a worker does not panic"))
    })?;
    for (run, _) in lock(&search.baseline).iter().filter(|(_, passes)| !**passes) {
        say!("`run {run}` fails even without a planted bug, and was ignored");
    }
    let escaped = lock(&escaped);
    escaped.iter().for_each(|Bug { name, what, .. }| say!("ESCAPED {name}: {what}"));
    say!("{} of {} caught", selected.len() - escaped.len(), selected.len());
    Ok(conclude(escaped.is_empty() && !selected.is_empty()))
}

fn lock<T>(mutex: &Mutex<T>) -> std::sync::MutexGuard<'_, T> {
    mutex.lock().expect("no holder of this lock panics")
}

impl Search<'_> {
    /// Replays the bug's stored run, and searches if that misses it. Returns whether the bug was caught.
    fn check(&self, bug: &str) -> io::Result<bool> {
        let stored = lock(&self.catches).get(bug).map(|catch| catch.run.clone());
        for run in stored.clone().into_iter().chain(self.runs()) {
            let Some(by) = self.caught_by(bug, &run)? else { continue };
            let note = if stored.as_ref() == Some(&run) { "" } else { " (newly found)" };
            say!("{bug:<32} {run:<32} {by}{note}");
            let mut catches = lock(&self.catches);
            catches.insert(bug.to_owned(), Catch { run, by });
            if let Some(file) = self.args.catches.as_ref().filter(|_| self.args.write) {
                std::fs::write(file, format(&catches))?;
            }
            return Ok(true);
        }
        say!("{bug:<32} not caught by {} seeds or any scenario", self.args.seeds);
        Ok(false)
    }

    /// The runs of a search, in order.
    fn runs(&self) -> impl Iterator<Item = String> {
        let seeds =
            (self.args.first..self.args.first.saturating_add(self.args.seeds)).map(|seed| format!("--seed {seed}"));
        let scenarios = SCENARIOS.iter().map(|scenario| format!("--scenario {}", scenario.name));
        seeds.clone().take(EARLY_SEEDS).chain(scenarios).chain(seeds.skip(EARLY_SEEDS))
    }

    /// The checker that reports the bug, if the run fails with it and passes without it.
    fn caught_by(&self, bug: &str, run: &str) -> io::Result<Option<String>> {
        let timeout = Duration::from_secs(self.args.seed_seconds);
        let by = match run_with(run, Some(bug), timeout)? {
            Verdict::Violation { checker } => checker,
            Verdict::Panic(file) => format!("a panic in {file}"),
            Verdict::TooLate(_) if STALLING.contains(&bug) => "a timeout".to_owned(),
            Verdict::Passed | Verdict::TooLate(_) | Verdict::Other(_) | Verdict::Killed => return Ok(None),
        };
        let known = lock(&self.baseline).get(run).copied();
        let passes = match known {
            Some(passes) => passes,
            None => run_with(run, None, timeout)? == Verdict::Passed,
        };
        lock(&self.baseline).insert(run.to_owned(), passes);
        Ok(passes.then_some(by))
    }
}

/// Parses lines such as `skip-sync: --seed 3: disks`.
fn parse(text: &str) -> Result<BTreeMap<String, Catch>, String> {
    let entry = |line: &str| match line.splitn(3, ": ").collect::<Vec<_>>()[..] {
        [bug, run, by] => Ok((bug.to_owned(), Catch { run: run.to_owned(), by: by.to_owned() })),
        _ => Err(format!("invalid catch `{line}`: expected `BUG: ARGUMENTS: CHECKER`")),
    };
    text.lines().filter(|line| !line.is_empty() && !line.starts_with('#')).map(entry).collect()
}

fn format(catches: &BTreeMap<String, Catch>) -> String {
    let lines = catches.iter().map(|(bug, Catch { run, by })| format!("{bug}: {run}: {by}\n"));
    std::iter::once(HEADER.to_owned()).chain(lines).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn catches_round_trip() {
        let text = format!("{HEADER}ignore-age: --scenario rolled-back: a timeout\nskip-sync: --seed 3: disks\n");
        assert_eq!(parse(&text).map(|catches| format(&catches)), Ok(text));
        parse("skip-sync: --seed 3").expect_err("a line without a checker must fail");
    }
}
