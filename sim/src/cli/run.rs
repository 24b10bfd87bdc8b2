//! `vestibule-sim run`: runs one seed or scenario.

use super::coverage::{COUNTERS, category};
use super::play::{Planting, Program, RunSelector, in_sale_time};
use super::process::conclude;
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
    /// Also prints the final states and all counters.
    #[arg(long)]
    stats: bool,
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
    let trace_file = args.trace.clone();
    let scenario_file = args.as_scenario.clone();
    let script = run.script.clone();
    let lull = run.plan.lull;
    let summary = program.execute(run, move |trace, _| {
        let write = |path: &PathBuf, text: String| {
            std::fs::write(path, text).map_err(|error| format!("{}: {error}", path.display()))
        };
        let lines = trace.lines();
        trace_file.iter().try_for_each(|file| write(file, lines.iter().map(|line| format!("{line}\n")).collect()))?;
        scenario_file.iter().try_for_each(|file| write(file, reproduction_script(&script, lull, trace).to_string()))?;
        // Print the scenario's progress, and deviations from it.
        let is_news = |what: &str| ["TRUE", "TRIGGER", "WAITS", "GIVES UP"].iter().any(|word| what.starts_with(word));
        lines.iter().filter(|line| is_news(&line.what)).for_each(|line| say!("{}", in_sale_time(line, trace)));
        say!("trace {}: {} lines, {} bytes read from the network", trace.digest(), lines.len(), trace.wire_bytes());
        Ok(())
    })?;
    if let Some(summary) = &summary {
        say!("passed: {} simulated milliseconds", summary.elapsed.as_millis());
        if args.stats {
            print_stats(summary);
        }
    }
    Ok(conclude(summary.is_some()))
}

/// Builds a script that reproduces a finished run, with its random faults as explicit steps and the same sale duration.
fn reproduction_script(script: &Script, lull: Duration, trace: &Trace) -> Script {
    let start = trace.beginning_of(SALE).unwrap_or(trace.last_step());
    let drawn = trace.random_faults().into_iter().filter_map(|(at, text)| {
        Some(Step { when: When::At(at), trigger: None, sentence: Sentence::read(&text, None, Meaning::is_fault).ok()? })
    });
    let mut written = script.clone();
    written.settings.remove("faults");
    for step in drawn {
        let is_later = |other: &Step| matches!(other.when, When::At(_)) && other.time() > step.time();
        written.steps.insert(written.steps.iter().position(is_later).unwrap_or(written.steps.len()), step);
    }
    let sale = (end_of_faults(trace).unwrap_or(trace.last_step()) - start).max(written.last_time().unwrap_or_default());
    let written = written.with("sale", Span(sale)).with("run until covered", "no");
    if lull.is_zero() { written } else { written.with("quiet period", Span(lull)) }
}

/// Prints the final states, and the categories of counters that are not empty. `sweep` parses these lines.
fn print_stats(summary: &Summary) {
    for (group, (index, digest)) in &summary.states {
        say!("  {group} at entry {index}, state {digest}");
    }
    let unanswered =
        BTreeMap::from([("calls", summary.unanswered.len() as u64), ("HTTP-requests", summary.visits_unanswered)]);
    for (category, counts) in [
        (category::SUCCEEDED, list(&summary.operations)),
        ("refused", list(&summary.refusals)),
        ("unanswered", list(&unanswered)),
        (category::HTTP, list(&summary.visits)),
        (category::FAULTS, list(&summary.faults)),
        (category::CRASH_POINTS, list(&summary.passed)),
        (category::CRASHES, list(&summary.edges)),
        (category::EVICTED, list(&summary.forgotten)),
        (category::PROVIDER, list(&summary.webhooks)),
        (category::UPGRADES, list(&summary.upgrades)),
        (category::RELAYS, list(&summary.relays)),
        (category::PROBES, list(&summary.moments)),
    ] {
        if !counts.is_empty() {
            say!("{COUNTERS}{category}:{counts}");
        }
    }
}

fn list<K: ToString>(counts: &BTreeMap<K, u64>) -> String {
    let counted = counts.iter().filter(|(_, count)| **count > 0);
    counted.map(|(name, count)| format!(" {}={count}", name.to_string().replace(' ', "-"))).collect()
}
