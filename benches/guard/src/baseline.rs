//! The instruction count baseline: its file format and tolerances.

use crate::cases::CASES;
use crate::{COMMAND, Result};
use std::fmt;
use std::path::Path;

/// The tolerance above the baseline, in percent.
const ABOVE_PERCENT_MAX: f64 = 2.0;
/// The tolerance below the baseline, in percent. An improvement that is not recorded could later be lost unnoticed.
const BELOW_PERCENT_MAX: f64 = 5.0;

/// Instructions per request for each case. `Display` writes the baseline file format.
pub(crate) struct Counts {
    pub(crate) build: Build,
    /// In the order of [`CASES`].
    instructions: Vec<u64>,
}

/// The build properties that affect instruction counts.
#[derive(PartialEq, Eq)]
pub(crate) struct Build {
    architecture: String,
    rustc: String,
}

impl Counts {
    /// Counts of this build.
    pub(crate) fn for_current_build(instructions: Vec<u64>) -> Self {
        let build = Build { architecture: env!("GUARD_TARGET").to_owned(), rustc: env!("GUARD_RUSTC").to_owned() };
        Self { build, instructions }
    }

    pub(crate) fn read(path: &Path) -> Result<Self> {
        let text = std::fs::read_to_string(path).map_err(Into::into);
        text.and_then(|text| Self::parse(&text)).map_err(|error| {
            format!("cannot read {}: {error}. `{COMMAND} -- --write` writes it.", path.display()).into()
        })
    }

    pub(crate) fn table(&self, baseline: &Self) -> String {
        let mut table = format!("{:<8}{:>14}{:>12}{:>11}\n", "request", "instructions", "baseline", "change");
        for (name, count, base) in self.paired_with(baseline) {
            table += &format!("{name:<8}{count:>14}{base:>12}{:>+9.2} %\n", percent_above(count, base));
        }
        table
    }

    /// Fails if a count is too far from the baseline, and says what to do.
    pub(crate) fn check(&self, baseline: &Self) -> Result<()> {
        let mut slower = Vec::new();
        let mut faster = Vec::new();
        for (name, count, base) in self.paired_with(baseline) {
            match percent_above(count, base) {
                percent if percent > ABOVE_PERCENT_MAX => slower.push(name),
                percent if percent < -BELOW_PERCENT_MAX => faster.push(name),
                _ => {}
            }
        }
        let mut findings = Vec::new();
        if !slower.is_empty() {
            findings.push(format!(
                "more than {ABOVE_PERCENT_MAX} % above the baseline: {}.\n\
                 Find the cost (docs/performance.md) and remove it. If it is worth paying, run\n\
                 `{COMMAND} -- --write`, and say why in the commit.",
                slower.join(", ")
            ));
        }
        if !faster.is_empty() {
            findings.push(format!(
                "more than {BELOW_PERCENT_MAX} % below the baseline: {}.\n\
                 To keep the gain, run `{COMMAND} -- --write` and commit the baseline.",
                faster.join(", ")
            ));
        }
        if findings.is_empty() { Ok(()) } else { Err(findings.join("\n").into()) }
    }

    fn parse(text: &str) -> Result<Self> {
        let value = |name: &str| {
            let value = text.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' '));
            value.map(str::trim).ok_or_else(|| format!("it has no line for {name}"))
        };
        let count = |name: &str| value(name)?.parse().map_err(|_| format!("the count of {name} is no number").into());
        let build = Build { architecture: value("architecture")?.to_owned(), rustc: value("rustc")?.to_owned() };
        Ok(Self { build, instructions: CASES.iter().map(|case| count(case.name)).collect::<Result<_>>()? })
    }

    /// Each case's name, current count and baseline count.
    fn paired_with(&self, baseline: &Self) -> impl Iterator<Item = (&'static str, u64, u64)> {
        let counts = self.instructions.iter().zip(&baseline.instructions);
        CASES.into_iter().zip(counts).map(|(case, (&count, &base))| (case.name, count, base))
    }
}

impl fmt::Display for Counts {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(out, "# Instructions for one request. A commit that raises a count says why.")?;
        writeln!(out, "# Written by `{COMMAND} -- --write`.")?;
        writeln!(out, "architecture {}\nrustc {}", self.build.architecture, self.build.rustc)?;
        CASES.iter().zip(&self.instructions).try_for_each(|(case, count)| writeln!(out, "{} {count}", case.name))
    }
}

impl fmt::Display for Build {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "rustc {} on {}", self.rustc, self.architecture)
    }
}

fn percent_above(count: u64, base: u64) -> f64 {
    (count as f64 - base as f64) * 100.0 / base as f64
}
