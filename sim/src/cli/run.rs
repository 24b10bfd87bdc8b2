//! `vestibule-sim run`: runs one seed or scenario.

use super::play::{Planting, Program, RunSelector};
use crate::plan::{Step, When};
use crate::scenario::{SCENARIOS, Script};
use crate::sentence::{Meaning, Sentence, Span};
use crate::trace::Trace;
use crate::world::{SALE, Summary, end_of_faults};
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::Duration;

#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    #[command(flatten)]
    which: RunSelector,
    /// Writes the trace to this file.
    #[arg(long, value_name = "FILE")]
    trace: Option<PathBuf>,
    /// Writes a scenario that reproduces this run, with every fault as a step.
    #[arg(long, value_name = "FILE")]
    as_scenario: Option<PathBuf>,
    #[command(flatten)]
    planting: Planting,
}

pub(super) fn main(args: &Args, program: Program) -> Result<ExitCode, String> {
    if args.which.scenario.as_deref() == Some("list") {
        SCENARIOS.iter().for_each(|scenario| say!("{:<20} {}", scenario.name, scenario.about));
        return Ok(ExitCode::SUCCESS);
    }
    args.planting.apply()?;
    let run = program.choose(&args.which)?;
    run.announce();
    let (trace_file, scenario_file) = (args.trace.clone(), args.as_scenario.clone());
    let (script, lull) = (run.script.clone(), run.plan.lull);
    let summary = program.execute(run, move |trace, _| {
        let write = |path: &PathBuf, text: String| {
            std::fs::write(path, text).map_err(|error| format!("{}: {error}", path.display()))
        };
        let lines = trace.lines();
        trace_file.iter().try_for_each(|file| write(file, lines.iter().map(|line| format!("{line}\n")).collect()))?;
        scenario_file.iter().try_for_each(|file| write(file, reproduction_script(&script, lull, trace).to_string()))?;
        // Print met expectations and deviations from the scenario.
        let is_news = |what: &str| ["TRUE", "WAITS", "GIVES UP"].iter().any(|word| what.starts_with(word));
        lines.iter().filter(|line| is_news(&line.what)).for_each(|line| say!("{line}"));
        say!("trace {}: {} lines, {} bytes read from the network", trace.digest(), lines.len(), trace.wire_bytes());
        Ok(())
    })?;
    Ok(summary.inspect(report).map_or(ExitCode::FAILURE, |_| ExitCode::SUCCESS))
}

/// Builds a script that reproduces a finished run, with its random faults as explicit steps and the same sale duration.
fn reproduction_script(script: &Script, lull: Duration, trace: &Trace) -> Script {
    let start = trace.beginning_of(SALE).unwrap_or(trace.last_step());
    let is_fault = |meaning| matches!(meaning, Meaning::Fault(_));
    let drawn = trace.random_faults().into_iter().filter_map(|(at, text)| {
        Some(Step { when: When::At(at), sentence: Sentence::read(&text, None, is_fault).ok()? })
    });
    let mut written = script.clone();
    written.settings.remove("faults");
    for step in drawn {
        let is_later = |other: &Step| matches!(other.when, When::At(at) if Some(at) > step.when.time());
        written.steps.insert(written.steps.iter().position(is_later).unwrap_or(written.steps.len()), step);
    }
    let sale = (end_of_faults(trace).unwrap_or(trace.last_step()) - start).max(written.last_time().unwrap_or_default());
    let written = written.with("sale", Span(sale)).with("thorough", "no");
    if lull.is_zero() { written } else { written.with("lull", Span(lull)) }
}

/// Prints the result. `sweep` parses these lines.
fn report(summary: &Summary) {
    say!("passed: {} simulated milliseconds", summary.elapsed.as_millis());
    for (group, (index, digest)) in &summary.states {
        say!("  {group} at entry {index}, state {digest}");
    }
    say!("done:{}", list(&summary.operations));
    say!("refused:{}", list(&summary.refusals));
    say!("unanswered: calls={}", summary.unanswered.len());
    say!("visits:{}", list(&summary.visits));
    say!("visits unanswered: calls={}", summary.visits_unanswered);
    say!("faults:{}", list(&summary.faults));
    say!("edges passed:{}", list(&summary.passed));
    say!("edges:{}", list(&summary.edges));
    say!("forgotten:{}", list(&summary.forgotten));
    say!("webhooks:{}", list(&summary.webhooks));
    say!("upgrades:{}", list(&summary.upgrades));
    say!("relays:{}", list(&summary.relays));
    say!("moments:{}", list(&summary.moments));
}

fn list<K: ToString>(counts: &BTreeMap<K, u64>) -> String {
    counts.iter().map(|(name, count)| format!(" {}={count}", name.to_string())).collect()
}
