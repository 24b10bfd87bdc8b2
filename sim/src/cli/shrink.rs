//! `vestibule-sim shrink`: removes faults, buyers and time while the run still fails in the same way.
//!
//! Any change alters the rest of the run, so a timing-dependent failure is easily lost. When no smaller candidate
//! fails, all candidates are retried with other seeds.

use super::play::{Planting, Program, Run, RunSelector};
use super::process::{self, RunProcess, now, quoted, typed};
use super::shrink_candidates::{Candidate, candidates, cut};
use super::verdict::FailureReport;
use crate::plan::Plan;
use crate::scenario::{Added, Script};
use crate::sentence::Span;
use std::collections::BTreeSet;
use std::io;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::Duration;

#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    #[command(flatten)]
    which: RunSelector,
    /// Also writes the smallest scenario to this file whenever a smaller one is found.
    #[arg(long, value_name = "FILE")]
    into: Option<PathBuf>,
    /// Stops after this many minutes with the smallest scenario so far.
    #[arg(long, default_value_t = 10)]
    minutes: u64,
    /// Number of other seeds to try before discarding a smaller scenario.
    #[arg(long, default_value_t = 2)]
    tries: u64,
    /// Number of parallel runs.
    #[arg(long, default_value_t = 2)]
    jobs: usize,
    #[command(flatten)]
    planting: Planting,
}

/// How long one run may take.
const TIMEOUT: Duration = Duration::from_secs(300);

pub(super) fn main(args: &Args, program: &Program) -> Result<ExitCode, String> {
    args.planting.apply()?;
    let run = program.choose(&args.which)?;
    let folder = tempfile::tempdir().map_err(|error| format!("cannot create a temporary directory: {error}"))?;
    let mut shrinking = Shrinker::begin(args, &run, program.own.added(), folder.path())?;
    let is_done = shrinking
        .shrink_until(now() + Duration::from_secs(args.minutes.saturating_mul(60)))
        .map_err(|error| error.to_string())?;
    let end = if is_done { "no smaller scenario fails in the same way" } else { "time is up" };
    eprintln!("after {} runs {end}; this fails with {}\n", shrinking.runs, shrinking.fall.what);
    say!("{}", shrinking.smallest().to_string().trim_end());
    let file = args.into.as_ref().map_or("FILE".to_owned(), |file| quoted(&file.to_string_lossy()));
    eprintln!("\nexplain: {}", typed(&format!("explain --scenario {file} --html run.html")));
    Ok(ExitCode::SUCCESS)
}

struct Shrinker<'a> {
    args: &'a Args,
    name: &'a str,
    added: Added,
    folder: &'a Path,
    /// The smallest failing script so far.
    script: Script,
    plan: Plan,
    fall: FailureReport,
    /// The scripts that have already been run.
    played: BTreeSet<String>,
    runs: u64,
}

impl<'a> Shrinker<'a> {
    /// Executes the original run and records it as a scenario.
    fn begin(args: &'a Args, run: &'a Run, added: Added, folder: &'a Path) -> Result<Self, String> {
        let written = folder.join("written.txt");
        let played =
            start(&run.script, &folder.join("first.txt"), Some(&written)).and_then(|playing| playing.wait(TIMEOUT));
        let text = String::from_utf8_lossy(&played.map_err(|error| error.to_string())?.stdout).into_owned();
        let fall = FailureReport::of(&text).ok_or_else(|| {
            match text.lines().find_map(|line| line.strip_prefix("FAILED ")) {
                Some(why) => format!("{} shows no fault that could be made smaller: {why}", run.name),
                None => format!("{} does not fail, so there is nothing to shrink", run.name),
            }
        })?;
        eprintln!("{} fails with {}", run.name, fall.what);
        let script = run.script.clone();
        let plan = run.plan.clone();
        let played = BTreeSet::new();
        let mut shrinking = Self { args, name: &run.name, added, folder, script, plan, fall, played, runs: 1 };
        let script = Script::parse(&std::fs::read_to_string(&written).map_err(|error| error.to_string())?)?;
        let written = Candidate { change: "written down".to_owned(), script };
        shrinking.keep().and_then(|()| shrinking.try_candidates(&[written])).map_err(|error| error.to_string())?;
        Ok(shrinking)
    }

    /// Shrinks until no smaller candidate fails. Returns `false` if the deadline passes first.
    fn shrink_until(&mut self, deadline: Duration) -> io::Result<bool> {
        // A rejected change is retried only after all others have been tried.
        let mut refused = BTreeSet::new();
        let mut luck = 0;
        let mut has_shrunk = false;
        while luck <= self.args.tries {
            if now() >= deadline {
                return Ok(false);
            }
            let all = candidates(&self.script, &self.plan).into_iter().filter(|it| !refused.contains(&it.change));
            let lucky =
                |it: Candidate| if luck == 0 { it } else { Candidate { script: it.script.with("seed", luck), ..it } };
            let some: Vec<Candidate> = all.take(self.args.jobs.max(1)).map(lucky).collect();
            if some.is_empty() {
                luck = if std::mem::take(&mut has_shrunk) { 0 } else { luck + 1 };
                refused.clear();
            }
            let taken = self.try_candidates(&some)?;
            has_shrunk |= taken.is_some();
            refused.extend(some.into_iter().take(taken.unwrap_or(usize::MAX)).map(|it| it.change));
        }
        Ok(true)
    }

    /// Runs candidates in parallel and keeps the first with the same failure. Returns its index.
    fn try_candidates(&mut self, some: &[Candidate]) -> io::Result<Option<usize>> {
        let mut playing = Vec::new();
        for (index, Candidate { script, .. }) in some.iter().enumerate() {
            // The candidate may refer to a removed node, or use `it` without an antecedent.
            let plan = Script::parse(&script.to_string()).and_then(|script| script.plan(&self.added));
            if let Some(plan) = plan.ok().filter(|_| !self.played.contains(&script.to_string())) {
                playing.push((index, plan, start(script, &self.folder.join(format!("{index}.txt")), None)?));
                self.runs += 1;
            }
        }
        let mut taken = None;
        for (index, plan, one) in playing {
            if taken.is_some() {
                one.stop();
                continue;
            }
            let Candidate { change, script } = &some[index];
            self.played.insert(script.to_string());
            let fall =
                one.wait(TIMEOUT).ok().and_then(|output| FailureReport::of(&String::from_utf8_lossy(&output.stdout)));
            if let Some(fall) = fall.filter(|fall| fall.signature == self.fall.signature) {
                self.script = cut(script, &plan, fall.into_sale);
                self.plan = self.script.plan(&self.added).map_err(io::Error::other)?;
                self.fall = fall;
                eprintln!("  {:<44} {change}", self.size());
                self.keep()?;
                taken = Some(index);
            }
        }
        Ok(taken)
    }

    fn size(&self) -> String {
        let options = &self.plan.options;
        let steps = &self.script.steps;
        let faults = steps.iter().filter(|step| step.sentence.meaning.is_fault()).count();
        let buyers = options.buyers * options.gateways + options.web.visitors * options.web.hosts + self.plan.browsers;
        format!("faults: {faults}, buyers: {buyers}, sale: {}", Span(self.plan.sale))
    }

    fn smallest(&self) -> Script {
        let about = format!("{}, shrunk at commit {}. It failed with {}", self.name, process::commit(), self.fall.what);
        Script { about: about.chars().take(300).collect(), ..self.script.clone() }
    }

    fn keep(&self) -> io::Result<()> {
        let Some(file) = &self.args.into else { return Ok(()) };
        let named = |error: io::Error| io::Error::other(format!("{}: {error}", file.display()));
        std::fs::write(file, self.smallest().to_string()).map_err(named)
    }
}

/// Starts running a script from `file`. The run is recorded as a scenario in `written`, if given.
fn start(script: &Script, file: &Path, written: Option<&Path>) -> io::Result<RunProcess> {
    std::fs::write(file, script.to_string())?;
    let mut command = process::self_command(["run", "--scenario"])?;
    command.arg(file).args(written.into_iter().flat_map(|written| [Path::new("--as-scenario"), written]));
    RunProcess::begin(command)
}
