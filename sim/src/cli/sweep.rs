//! `vestibule-sim sweep`: runs many seeds, each in its own process.

use super::coverage::Coverage;
use super::play::{Planting, Program, RunSelector};
use super::process::{self, RunProcess, now};
use super::resume_sweep;
use super::verdict::simulated_ms;
use indicatif::{ProgressBar, ProgressStyle};
use std::fmt::Write as _;
use std::io::{IsTerminal as _, stderr};
use std::ops::Range;
use std::path::PathBuf;
use std::process::{ExitCode, Output};
use std::time::Duration;

#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// Number of seeds to run.
    #[arg(long, default_value_t = 60, value_parser = clap::value_parser!(u64).range(1..))]
    seeds: u64,
    /// Runs more seeds, up to this total, until every kind of fault and call is covered.
    #[arg(long, conflicts_with_all = ["into", "scenario"])]
    seeds_max: Option<u64>,
    /// The first seed. An existing results folder resumes from its own next seed.
    #[arg(long, default_value_t = 1)]
    first: u64,
    /// Runs exactly these seeds, separated by commas.
    #[arg(long, value_name = "SEEDS", value_delimiter = ',', conflicts_with_all = ["seeds", "seeds_max", "first", "minutes", "into"])]
    list: Vec<u64>,
    /// Number of parallel runs.
    #[arg(long, default_value_t = 2)]
    jobs: usize,
    /// Starts no more seeds after this many minutes. Skipped seeds are listed and do not count as failures.
    #[arg(long)]
    minutes: Option<u64>,
    /// A seed that takes longer than this many seconds has failed. Time spent waiting for a processor does not count.
    #[arg(long, default_value_t = 300)]
    seed_seconds: u64,
    /// Runs this scenario with each seed.
    #[arg(long, value_name = "FILE OR NAME", conflicts_with = "into")]
    scenario: Option<String>,
    /// Runs until interrupted, ignoring --seeds.
    #[arg(long, requires = "into")]
    forever: bool,
    /// Saves results in this folder, shrinks failures, and writes a report to its index.html.
    #[arg(long, value_name = "FOLDER")]
    into: Option<PathBuf>,
    /// With --into: minutes to spend shrinking each failing seed.
    #[arg(long, default_value_t = 10, requires = "into")]
    shrink_minutes: u64,
    /// Also prints the sums of all counters.
    #[arg(long, conflicts_with = "into")]
    stats: bool,
    #[command(flatten)]
    planting: Planting,
}

/// A sweep with at least this many seeds fails unless every kind of fault and call occurred.
const COMPLETE_MIN: u64 = 60;
/// With `--seeds-max`, seeds are added this many at a time.
const SEEDS_ADDED: u64 = 10;
/// Without a terminal, a line is printed after this many seeds.
const LINE_EVERY: u64 = 10;
/// The results of all seeds together.
struct Totals {
    bar: ProgressBar,
    of: u64,
    begun: Duration,
    played: u64,
    simulated_ms: u64,
    coverage: Coverage,
    failures: Vec<(u64, String)>,
}

pub(super) fn main(args: &Args, program: &Program) -> Result<ExitCode, String> {
    args.planting.apply()?;
    let deadline = args.minutes.map(|minutes| now() + Duration::from_secs(60 * minutes));
    let timeout = Duration::from_secs(args.seed_seconds);
    if let Some(folder) = &args.into {
        let seeds = (!args.forever).then_some(args.seeds);
        let jobs = args.jobs.max(1);
        let bounds = resume_sweep::Bounds { seeds, deadline, jobs, timeout, shrink_minutes: args.shrink_minutes };
        return resume_sweep::main(folder, args.first, &bounds)
            .map_err(|error| format!("{}: {error}", folder.display()));
    }
    let run = args.scenario.as_deref().map(|name| program.choose(&RunSelector::scenario(name))).transpose()?;
    let scenario = args.scenario.iter().flat_map(|name| ["--scenario".to_owned(), name.clone()]);
    let mut listed = args.list.iter().copied();
    let count = if args.list.is_empty() { args.seeds } else { 0 };
    let mut seeds = args.first..args.first.saturating_add(count);
    let mut playing: Vec<(u64, RunProcess)> = Vec::new();
    let mut totals = Totals::new(count + args.list.len() as u64);
    loop {
        while playing.len() < args.jobs.max(1) && deadline.is_none_or(|deadline| now() < deadline) {
            let Some(seed) = listed.next().or_else(|| seeds.next()) else { break };
            let args =
                ["run", "--stats", "--seed", &seed.to_string()].map(str::to_owned).into_iter().chain(scenario.clone());
            match process::self_command(args).and_then(RunProcess::begin) {
                Ok(begun) => playing.push((seed, begun)),
                Err(error) => totals.fail(seed, error.to_string()),
            }
        }
        if playing.is_empty() {
            let room = args.seeds_max.unwrap_or(0).saturating_sub(totals.of).min(SEEDS_ADDED);
            if room == 0 || !seeds.is_empty() || !totals.failures.is_empty() || totals.missing().is_empty() {
                break;
            }
            totals.bar.suspend(|| say!("{room} more seeds, for: {}", totals.missing().join(", ")));
            seeds.end = seeds.end.saturating_add(room);
            totals.of += room;
            totals.bar.set_length(totals.of);
        }
        let mut left = Vec::new();
        for (seed, one) in playing {
            match one.poll(timeout) {
                Err(still) => left.push((seed, still)),
                Ok(Ok(output)) => totals.take(seed, &output),
                Ok(Err(error)) => totals.fail(seed, error.to_string()),
            }
        }
        playing = left;
        std::thread::sleep(process::PAUSE);
    }
    if args.stats {
        totals.bar.finish_and_clear();
        totals.coverage.print();
        totals.missing().iter().filter(|_| run.is_none()).for_each(|what| say!("          0  {what}"));
    }
    // A scenario or custom settings may make the standard coverage unreachable.
    Ok(totals.report(
        seeds,
        program.is_plain() && run.is_none(),
        &run.map_or("run".to_owned(), |run| run.command("run")),
    ))
}

impl Totals {
    fn new(of: u64) -> Self {
        let bar = if stderr().is_terminal() { ProgressBar::new(of) } else { ProgressBar::hidden() };
        let style = ProgressStyle::with_template("{bar:40} {pos}/{len} seeds, {elapsed} of {duration}  {msg}");
        bar.set_style(style.expect("the progress template is valid"));
        Self { bar, of, begun: now(), played: 0, simulated_ms: 0, coverage: Coverage::default(), failures: Vec::new() }
    }

    fn take(&mut self, seed: u64, output: &Output) {
        let text = String::from_utf8_lossy(&output.stdout);
        if !output.status.success() {
            let why = text.lines().find_map(|line| line.strip_prefix("FAILED ")).map(str::to_owned);
            let last =
                || String::from_utf8_lossy(&output.stderr).lines().last().unwrap_or("no reason given").to_owned();
            return self.fail(seed, why.unwrap_or_else(last));
        }
        self.played += 1;
        self.simulated_ms += simulated_ms(&text);
        self.coverage.add(&text);
        self.progress();
    }

    fn fail(&mut self, seed: u64, why: String) {
        self.bar.suspend(|| say!("seed {seed}: FAILED {why}"));
        self.failures.push((seed, why));
        self.progress();
    }

    fn done(&self) -> u64 {
        self.played + self.failures.len() as u64
    }

    fn progress(&self) {
        self.bar.set_position(self.done());
        self.bar.set_message(match self.failures.len() {
            0 => String::new(),
            failed => format!("{failed} failed"),
        });
        if self.bar.is_hidden() && self.done().is_multiple_of(LINE_EVERY) {
            say!("{} of {} seeds after {:.0} s", self.done(), self.of, (now() - self.begun).as_secs_f64());
        }
    }

    fn missing(&self) -> Vec<String> {
        self.coverage.missing(self.played)
    }

    fn report(&self, not_played: Range<u64>, must_cover: bool, replay: &str) -> ExitCode {
        self.bar.finish_and_clear();
        let took = (now() - self.begun).as_secs_f64();
        let missing = if must_cover { self.missing() } else { Vec::new() };
        if !missing.is_empty() && self.played < COMPLETE_MIN {
            say!("not covered, as is allowed below {COMPLETE_MIN} seeds: {} cases", missing.len());
        }
        let simulated = self.simulated_ms as f64 / 1e3;
        say!(
            "{} seeds passed, {} failed; {simulated:.0} simulated seconds in {took:.0} s, {:.1} a second",
            self.played,
            self.failures.len(),
            simulated / took.max(0.001)
        );
        let mut wrong = String::new();
        if !not_played.is_empty() {
            let first = not_played.start;
            let last = not_played.end - 1;
            let count = not_played.end - not_played.start;
            say!("NOT RUN, because the time limit was reached: {count} seeds, {first} to {last}");
        }
        if self.played == 0 {
            wrong.push_str("no seed passed\n");
        }
        if self.played >= COMPLETE_MIN && !missing.is_empty() {
            let _ = writeln!(
                wrong,
                "{} seeds must cover every fault and call, but these never occurred: {}",
                self.played,
                missing.join(", ")
            );
        }
        for (seed, why) in &self.failures {
            let _ = writeln!(wrong, "seed {seed}: {why}\n    {}", process::typed(&format!("{replay} --seed {seed}")));
        }
        if !wrong.is_empty() {
            say!("FAILED at commit {}\n{}", process::commit(), wrong.trim_end());
        }
        process::conclude(wrong.is_empty())
    }
}
