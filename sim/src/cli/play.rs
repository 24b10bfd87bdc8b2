//! Selects a run and executes it in this process.

use super::process::{commit, conclude, quoted, typed};
use crate::extension::Extensions;
use crate::plan::Plan;
use crate::scenario::{SCENARIOS, Script};
use crate::sentence::Span;
use crate::story::brief;
use crate::trace::{Annotation, Journal, Line, Trace};
use crate::world::{SALE, Summary, World};
use rand::SeedableRng;
use rand::rngs::StdRng;
use std::any::Any;
use std::backtrace::Backtrace;
use std::io::{self, Read as _, Write as _};
use std::path::Path;
use std::sync::Arc;
use tracing_subscriber::layer::SubscriberExt;
use tracing_subscriber::util::SubscriberInitExt;

/// The maximum size of a scenario file, in bytes.
const FILE_LEN_MAX: u64 = 1 << 20;
/// How many faults a failure lists.
const LATEST_FAULTS: usize = 5;

/// The simulator and its extensions.
pub(super) struct Program {
    pub(super) take_over: fn(StdRng) -> Box<dyn Any>,
    pub(super) own: Extensions,
    pub(super) settings: &'static str,
}

/// The command-line arguments that select a run.
#[derive(Debug, clap::Args)]
pub(super) struct RunSelector {
    /// The seed, which determines the whole run. With a scenario, it determines the remaining random choices.
    #[arg(required_unless_present_any = ["scenario", "named_seed"])]
    seed: Option<u64>,
    /// The seed, as an alternative to the positional argument.
    #[arg(long = "seed", value_name = "SEED", conflicts_with = "seed")]
    named_seed: Option<u64>,
    /// Runs a scenario file or a built-in scenario. `run --scenario list` lists the built-in ones.
    #[arg(long, value_name = "FILE OR NAME")]
    pub(super) scenario: Option<String>,
}

impl RunSelector {
    /// Selects a scenario with its own seed.
    pub(super) fn scenario(name: &str) -> Self {
        Self { seed: None, named_seed: None, scenario: Some(name.to_owned()) }
    }
}

/// A run that is ready to execute.
#[derive(Clone)]
pub(super) struct Run {
    pub(super) name: String,
    /// The command-line arguments that select this run.
    args: String,
    pub(super) script: Script,
    pub(super) plan: Plan,
}

impl Run {
    /// Prints the run's configuration: all generated options for a seed, or only the sizes for a scenario.
    pub(super) fn announce(&self) {
        let options = self.plan.options.to_string();
        let lines = if self.plan.options.scenario.is_some() { 1 } else { usize::MAX };
        options.lines().take(lines).for_each(|line| say!("{line}"));
        if self.plan.clerks > 0 {
            say!("  box office: {} clerks at each gateway", self.plan.clerks);
        }
        if self.plan.browsers > 0 {
            say!("  pages: {} buyers", self.plan.browsers);
        }
        self.plan.adapter.into_iter().for_each(|service| say!("  payment adapter: {service:?}"));
    }

    /// The arguments of a command for this run.
    pub(super) fn command(&self, command: &str) -> String {
        format!("{command}{}", self.args)
    }
}

impl Program {
    /// Whether the program has neither settings nor hosts of its own.
    pub(super) fn is_plain(&self) -> bool {
        self.settings.is_empty() && self.own.services.is_empty() && self.own.workloads.is_empty()
    }

    /// The run of a seed, or of a scenario if one is named.
    pub(super) fn choose(&self, which: &RunSelector) -> Result<Run, String> {
        let given = which.seed.or(which.named_seed);
        let scenario = which.scenario.as_deref();
        let in_it = |error| format!("{}: {error}", scenario.unwrap_or("the program's settings"));
        let seed = given.unwrap_or_default();
        let mut script = match scenario {
            None => Script::of_seed(seed),
            Some(name) => Script::parse(&read_scenario(name)?).map_err(in_it)?,
        };
        // A custom simulation has these only if its settings ask for them.
        if scenario.is_none() && !self.settings.is_empty() {
            script.settings.remove("clerks");
        }
        if scenario.is_none() && !self.is_plain() {
            script.settings.retain(|name, _| {
                !["adapter", "browsers", "liveness", "disaster", "balancing", "small ballot", "tout tours"]
                    .contains(name)
            });
        }
        script.settings.extend(scenario.and(given).map(|luck| ("seed", luck.to_string())));
        for (setting, value) in Script::parse(self.settings)?.settings {
            script.settings.entry(setting).or_insert(value);
        }
        let mut plan = script.plan(&self.own.added()).map_err(in_it)?;
        let short = scenario.map(|name| Path::new(name).file_stem().unwrap_or_default().to_string_lossy().into_owned());
        let name = short.as_ref().map_or_else(|| format!("Seed {seed}"), |name| format!("Scenario {name}"));
        plan.options.scenario = short.map(|name| &*name.leak());
        let scenario = scenario.map(|name| format!(" --scenario {}", quoted(name)));
        let args = scenario.into_iter().chain(given.map(|seed| format!(" --seed {seed}"))).collect();
        Ok(Run { name, args, script, plan })
    }

    /// Executes a run. A process can do this only once, because some libraries keep counters that are never reset.
    ///
    /// Afterwards, `show` receives the trace and any failure. A failure is then printed, and the result is `None`. If
    /// the code under test panics, the process exits after reporting, because the remaining state is unsafe to use.
    pub(super) fn execute(
        self,
        run: Run,
        show: impl Fn(&Trace, Option<&str>) -> Result<(), String> + Send + Sync + 'static,
    ) -> Result<Option<Summary>, String> {
        let trace = Trace::default();
        let plan = run.plan.clone();
        tracing_subscriber::registry().with(Journal::new(trace.clone())).try_init().map_err(|error| {
            format!(
                "the program must not install a tracing subscriber, because the simulator records the logs: {error}"
            )
        })?;
        let seen = trace.clone();
        let end = Arc::new(move |failure: Option<&str>| {
            failure.into_iter().for_each(|failure| seen.note_failure(failure));
            let shown = show(&seen, failure);
            failure.into_iter().for_each(|failure| print_failure(&run, &seen, failure));
            shown
        });
        let at_panic = end.clone();
        std::panic::set_hook(Box::new(move |panic| {
            let backtrace = Backtrace::force_capture();
            let shown = at_panic(Some(&format!("panic: {}", panic.to_string().replacen('\n', " ", 1))));
            // Standard error may be closed.
            let _ = writeln!(io::stderr(), "{backtrace}{}", shown.err().unwrap_or_default());
            let _ = conclude(false);
            std::process::exit(1);
        }));
        // The operating system's random numbers come from the seed, and its clocks show simulated time.
        let clocks = (self.take_over)(StdRng::seed_from_u64(plan.options.seed));
        let outcome = World::of(plan, self.own, trace).run();
        drop(clocks);
        end(outcome.as_ref().err().map(ToString::to_string).as_deref())?;
        Ok(outcome.ok())
    }
}

/// Reads a scenario from a file, or returns the built-in scenario with this name.
fn read_scenario(name: &str) -> Result<String, String> {
    if !Path::new(name).is_file() {
        let built_in = SCENARIOS.iter().find(|scenario| scenario.name == name).map(|scenario| scenario.text.to_owned());
        return built_in
            .ok_or_else(|| format!("there is no file {name}, and `run --scenario list` names no such scenario"));
    }
    let mut text = String::new();
    match std::fs::File::open(name).and_then(|file| file.take(FILE_LEN_MAX + 1).read_to_string(&mut text)) {
        Ok(len) if len as u64 > FILE_LEN_MAX => Err(format!("{name}: a scenario has at most {FILE_LEN_MAX} bytes")),
        Ok(_) => Ok(text),
        Err(error) => Err(format!("{name}: {error}")),
    }
}

/// Formats a line with its time since the start of the sale, which is how scenarios count.
pub(super) fn in_sale_time(line: &Line, trace: &Trace) -> Line {
    Line { at: line.at.saturating_sub(trace.beginning_of(SALE).unwrap_or_default()), ..line.clone() }
}

/// Prints how and when a run failed, the preceding faults, and follow-up commands. `verdict` parses these lines.
fn print_failure(run: &Run, trace: &Trace, failure: &str) {
    say!("FAILED {}", brief(failure));
    let now = trace.last_step();
    let into_sale = trace.beginning_of(SALE).map(|start| format!(", {} into the sale", Span(now - start)));
    say!("time: {}{}", Span(now), into_sale.unwrap_or_default());
    let lines = trace.lines();
    let faults = trace.marks().into_iter().filter(|(_, mark)| matches!(mark, Annotation::Fault { .. }));
    let faults: Vec<usize> = faults.map(|(index, _)| index).collect();
    say!("latest faults, by their time in the sale:{}", if faults.is_empty() { " none" } else { "" });
    faults[faults.len().saturating_sub(LATEST_FAULTS)..]
        .iter()
        .for_each(|index| say!("{}", in_sale_time(&lines[*index], trace)));
    say!("commit: {}", commit());
    say!("replay: {}", typed(&run.command("run")));
    say!("explain: {}", typed(&format!("{} --html run.html", run.command("explain"))));
    if !failure.starts_with("inconclusive") {
        say!("shrink: {}", typed(&run.command("shrink")));
    }
}

/// A bug to be planted before a run.
#[derive(Debug, Default, clap::Args)]
pub(super) struct Planting {
    /// Enables a planted bug. Needs the build from `just mutants`.
    #[arg(long, value_name = "BUG")]
    plant: Option<String>,
}

impl Planting {
    /// Enables the selected bug, if any. `Err` gives the reason for a failure.
    pub(super) fn apply(&self) -> Result<(), String> {
        if let Some(name) = &self.plant {
            vestibule_planted::plant(name)?;
            eprintln!("planted: {name}");
        }
        Ok(())
    }
}
