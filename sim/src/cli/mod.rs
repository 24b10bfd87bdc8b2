//! The simulator's command line and its extension API.

/// Prints a line. Ignores a closed pipe, for example when piped to `head`.
macro_rules! say {
    ($($what:tt)*) => {
        $crate::cli::process::say(format_args!($($what)*))
    };
}

mod coverage;
mod determinism;
mod explain;
mod folder;
mod mutants;
mod operations;
mod play;
mod process;
mod resume_sweep;
mod run;
mod shrink;
mod shrink_candidates;
mod sweep;
mod syntax;
mod verdict;

use crate::checkers::{Checker, Observation};
use crate::extension::{EachStep, HostResult, Site};
use crate::names::is_taken;
use crate::scenario::Script;
use crate::sentence::is_name;
use clap::{Parser, Subcommand};
use futures::FutureExt;
use play::Program;
use rand::rngs::StdRng;
use std::any::Any;
use std::collections::BTreeSet;
use std::process::ExitCode;

/// A simulator program with custom hosts and checkers. It supports all `vestibule-sim` commands.
///
/// Create one with [`simulation!`](crate::simulation). See `examples/kiosk.rs` for a complete example.
pub struct Simulation(Program);

impl Simulation {
    /// See [`simulation!`](crate::simulation). `take_over` must install the given random generator for the process, and
    /// simulate the clocks until its return value is dropped.
    #[doc(hidden)]
    pub fn new(take_over: fn(StdRng) -> Box<dyn Any>) -> Self {
        Self(Program { take_over, own: Default::default(), settings: "" })
    }

    /// Sets defaults for every run, one per line in scenario syntax, such as `queue = none`. A scenario may override
    /// them.
    pub fn settings(mut self, settings: &'static str) -> Self {
        self.0.settings = settings;
        self
    }

    /// Adds a host that faults can partition and kill. After a kill, `software` restarts, and only state kept outside
    /// it survives, like a disk. The run does not wait for this host to finish.
    pub fn service<F>(mut self, name: &'static str, software: impl Fn(Site) -> F + 'static) -> Self
    where
        F: Future<Output = HostResult> + 'static,
    {
        self.0.own.services.push((name, Box::new(move |site| software(site).boxed_local())));
        self
    }

    /// Adds a host that simulates users and is never killed. The run waits for `software`, which must finish within a
    /// minute after [`Site::is_closing`] becomes true.
    pub fn workload<F>(mut self, name: &'static str, software: impl Fn(Site) -> F + 'static) -> Self
    where
        F: Future<Output = HostResult> + 'static,
    {
        self.0.own.workloads.push((name, Box::new(move |site| software(site).boxed_local())));
        self
    }

    /// Adds a checker to the built-in ones.
    pub fn check(mut self, checker: impl Checker + 'static) -> Self {
        self.0.own.checkers.push(Box::new(checker));
        self
    }

    /// Adds a closure as a checker that runs after every step. `Err` describes the violation.
    pub fn check_each_step(
        self,
        name: &'static str,
        check: impl FnMut(&Observation) -> Result<(), String> + 'static,
    ) -> Self {
        self.check(EachStep(name, check))
    }

    /// Runs the command given on the command line. Return the result from `main`, because commands re-execute this
    /// binary for each run.
    pub fn main(self) -> ExitCode {
        let command = Cli::parse().command;
        // The output of `shrink` is a scenario.
        let has_verdict = !matches!(command, Command::Shrink(_) | Command::Words);
        let done = self.validate().and_then(|()| match command {
            Command::Run(args) => run::main(&args, self.0),
            Command::Explain(args) => explain::main(&args, self.0),
            Command::Shrink(args) => shrink::main(&args, &self.0),
            Command::Sweep(args) => sweep::main(&args, &self.0),
            Command::Words => Ok(syntax::main()),
            Command::Meta(args) => Ok(determinism::main(&args)),
            Command::Mutants(args) => mutants::main(&args),
        });
        done.unwrap_or_else(|error| {
            eprintln!("{error}");
            if has_verdict { process::conclude(false) } else { ExitCode::FAILURE }
        })
    }

    fn validate(&self) -> Result<(), String> {
        if !cfg!(tokio_unstable) {
            let how = "put `[build]` and `rustflags = [\"--cfg\", \"tokio_unstable\"]` into .cargo/config.toml";
            return Err(format!(
                "tokio's random number generator cannot be seeded, so runs would not be reproducible: {how}"
            ));
        }
        let added = self.0.own.added();
        let mut names = BTreeSet::new();
        let mut all = added.services.iter().chain(&added.workloads);
        if let Some(name) = all.find(|name| !is_name(name) || is_taken(name) || !names.insert(**name)) {
            return Err(format!("invalid host name `{name}`: expected one lower-case word that no other host uses"));
        }
        let settings = Script::parse(self.0.settings).map_err(|error| format!("the program's settings, {error}"))?;
        settings
            .steps
            .is_empty()
            .then_some(())
            .ok_or_else(|| "the program's settings must not contain steps".to_owned())
    }
}

/// Deterministic simulation of a Vestibule cluster, its buyers and injected faults, from one seed.
#[derive(Debug, Parser)]
#[command(version, about)]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Runs one seed or scenario.
    Run(run::Args),
    /// Runs one seed or scenario and shows its trace, as text or HTML.
    Explain(explain::Args),
    /// Minimises a failing run and prints it as a scenario.
    Shrink(shrink::Args),
    /// Runs many seeds, each in its own process, and reports coverage.
    Sweep(sweep::Args),
    /// Prints the scenario syntax.
    #[command(visible_alias = "syntax")]
    Words,
    /// Checks determinism: runs each seed in two processes and compares the traces byte for byte.
    #[command(visible_alias = "determinism")]
    Meta(determinism::Args),
    /// Mutation testing: enables each planted bug and replays the run that catches it. Needs the build from `just
    /// mutants`.
    Mutants(mutants::Args),
}
