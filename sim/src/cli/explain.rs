//! `vestibule-sim explain`: shows a run's trace, as one line per event or as an HTML report.
//!
//! Times count from the start of the machines, up to a second before the sale. In the report, each machine has a lane:
//! a coloured stripe is a group that the node leads, red is a fault, and grey is a process that is down.

use super::play::{Planting, Program, RunSelector};
use super::process::{commit, conclude, typed};
use crate::story::page::{self, Heading};
use crate::story::{TraceIndex, brief};
use crate::trace::{Annotation, Line, Trace};
use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::process::ExitCode;

#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    #[command(flatten)]
    which: RunSelector,
    /// Writes a self-contained HTML report instead.
    #[arg(long, value_name = "FILE", conflicts_with_all = ["host", "with", "story", "verbatim"])]
    html: Option<PathBuf>,
    /// Shows only hosts whose names begin with this, and the faults that concern them. Can be given several times.
    #[arg(long)]
    host: Vec<String>,
    /// Shows only lines that contain this text, as printed.
    #[arg(long)]
    with: Option<String>,
    /// Shows only the history of one order, hold or ticket, such as 'Order(g1.4)'.
    #[arg(long, value_name = "ID")]
    story: Option<String>,
    /// Truncates lines to this many characters. 0 disables truncation.
    #[arg(long, default_value_t = 180)]
    width: usize,
    /// Shows the raw trace, with full ids and all repeated lines.
    #[arg(long)]
    verbatim: bool,
    #[command(flatten)]
    planting: Planting,
}

pub(super) fn main(args: &Args, program: Program) -> Result<ExitCode, String> {
    args.planting.apply()?;
    let run = program.choose(&args.which)?;
    let summary = if let Some(file) = args.html.clone() {
        let heading = Heading {
            name: run.name.clone(),
            about: run.script.about.clone(),
            options: format!("{}\n\n{}", run.script, run.plan.options),
            commit: commit(),
            replay: typed(&run.command("run")),
        };
        let cannot = move |error: &dyn std::error::Error, file: &PathBuf| format!("{}: {error}", file.display());
        // Check that the file is writable before the run, to fail early.
        std::fs::write(&file, "").map_err(|error| cannot(&error, &file))?;
        program.execute(run, move |trace, failure| {
            let page = page::render_run(&heading, trace, failure).map_err(|error| cannot(&error, &file))?;
            std::fs::write(&file, page).map_err(|error| cannot(&error, &file))?;
            say!("the page is in {}", file.display());
            Ok(())
        })?
    } else {
        run.announce();
        let Args { host, with, story, width, verbatim, .. } = args;
        let teller = TraceFormatter {
            hosts: host.clone(),
            with: with.clone(),
            width: *width,
            is_verbatim: *verbatim,
            last_lines: BTreeMap::new(),
        };
        let story = story.as_deref().map(brief);
        program.execute(run, move |trace, _| teller.clone().show(trace, story.as_deref()))?
    };
    Ok(conclude(summary.is_some()))
}

/// Makes lines of a trace readable.
#[derive(Clone)]
struct TraceFormatter {
    hosts: Vec<String>,
    with: Option<String>,
    width: usize,
    is_verbatim: bool,
    /// The last line of each host, and how many times it was repeated.
    last_lines: BTreeMap<String, (String, u64)>,
}

impl TraceFormatter {
    fn show(&mut self, trace: &Trace, story: Option<&str>) -> Result<(), String> {
        let TraceIndex { lines, stories } = TraceIndex::new(trace.lines());
        let marks = trace.marks();
        let story = story.map(|id| stories.get(id).ok_or_else(|| format!("no order, hold or ticket is called {id}")));
        let story = story.transpose()?;
        if let Some(host) = self.hosts.iter().find(|host| !lines.iter().any(|line| line.host.starts_with(*host))) {
            let hosts: BTreeSet<&str> = lines.iter().map(|line| &*line.host).collect();
            return Err(format!("no host is called {host}. There are: {}", Vec::from_iter(hosts).join(", ")));
        }
        for (index, line) in (if self.is_verbatim { trace.lines() } else { lines }).into_iter().enumerate() {
            if self.concerns(&line, marks.get(&index)) && story.is_none_or(|story| story.contains(&index)) {
                self.format_line(line).iter().for_each(|line| say!("{line}"));
            }
        }
        let rest = self.last_lines.iter().filter(|(_, (_, more))| *more > 0);
        rest.for_each(|(host, (what, more))| say!("at the end {host} repeated {more} times: {what}"));
        Ok(())
    }

    /// Whether a line comes from a selected host, or reports a fault that affects one.
    fn concerns(&self, line: &Line, mark: Option<&Annotation>) -> bool {
        let is_chosen = |name: &String| self.hosts.iter().any(|host| name.starts_with(host));
        self.hosts.is_empty()
            || is_chosen(&line.host)
            || match mark {
                // A fault between one machine and all the others affects every host.
                Some(Annotation::Fault { hosts, .. } | Annotation::FaultEnded { hosts, .. }) => {
                    hosts.is_empty() || hosts.iter().any(is_chosen) || line.what.contains("the others")
                }
                Some(Annotation::ProcessState { host, .. }) => is_chosen(host),
                Some(Annotation::Stage(_)) => true,
                Some(Annotation::Leadership { .. }) => false,
                None => line.host == "world" && self.hosts.iter().any(|host| line.what.contains(host)),
            }
    }

    /// Formats a line, suppressing repeats of the host's previous line. The repeat count is printed before the host's
    /// next different line.
    fn format_line(&mut self, line: Line) -> Vec<String> {
        if self.with.as_ref().is_some_and(|with| !line.what.contains(with)) {
            return Vec::new();
        }
        let mut reported = Vec::new();
        if !self.is_verbatim {
            let (last, more) = self.last_lines.entry(line.host.clone()).or_default();
            if *last == line.what {
                *more += 1;
                return Vec::new();
            }
            let more = *more;
            if more > 0 {
                reported.push(self.truncate(&Line { what: format!("(repeats: {more})"), ..line.clone() }));
            }
            self.last_lines.insert(line.host.clone(), (line.what.clone(), 0));
        }
        reported.push(self.truncate(&line));
        reported
    }

    fn truncate(&self, line: &Line) -> String {
        let line = line.to_string();
        match line.char_indices().nth(self.width).filter(|_| self.width > 0) {
            Some((end, _)) => format!("{}…", &line[..end]),
            None => line,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::time::Duration;

    fn teller(host: &str) -> TraceFormatter {
        TraceFormatter {
            hosts: vec![host.to_owned()],
            with: None,
            width: 0,
            is_verbatim: false,
            last_lines: BTreeMap::new(),
        }
    }

    fn line(host: &str, what: &str) -> Line {
        Line { at: Duration::ZERO, host: host.to_owned(), what: what.to_owned() }
    }

    #[test]
    fn faults_that_concern_a_chosen_host_are_shown() {
        let shows = |hosts: &[&str], what: &str| {
            let mark =
                Annotation::FaultEnded { number: 0, hosts: hosts.iter().map(|host| (*host).to_owned()).collect() };
            teller("node-1").concerns(&line("world", what), Some(&mark))
        };
        assert!(shows(&["gateway-1", "node-1"], "") && shows(&[], "") && shows(&["node-2"], "cut off from the others"));
        assert!(!shows(&["node-2"], "") && !teller("node-1").concerns(&line("buyer-1", "asks"), None));
    }

    #[test]
    fn repeated_lines_are_counted() {
        let mut teller = teller("node");
        assert_eq!(teller.format_line(line("node-1", "warn: no")).len(), 1);
        assert!(teller.format_line(line("node-1", "warn: no")).is_empty());
        assert_eq!(teller.format_line(line("node-2", "warn: no")).len(), 1, "repeats are tracked per host");
        let reported = teller.format_line(line("node-1", "yes"));
        assert!(reported.len() == 2 && reported[0].contains("repeats: 1"), "{reported:?}");
    }
}
