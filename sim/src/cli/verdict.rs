//! Parses the result of a run from a child process's output.

use super::process::{self, RunProcess};
use crate::sentence::read_span;
use std::io;
use std::time::Duration;

/// The result of a run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Verdict {
    /// Nothing was wrong.
    Passed,
    /// A checker found an invariant violation.
    Violation { checker: String },
    /// The code under test panicked, in this file.
    Panic(String),
    /// Something did not happen in time.
    TooLate(String),
    /// The run was inconclusive or could not be executed.
    Other(String),
    /// The run timed out and was killed.
    Killed,
}

impl Verdict {
    /// Reads the result from what `run` has printed.
    pub(super) fn of(is_success: bool, text: &str) -> Self {
        if is_success && text.lines().any(|line| line.starts_with("passed: ")) {
            return Self::Passed;
        }
        let failed = text.lines().find_map(|line| line.strip_prefix("FAILED ")).unwrap_or("no message");
        match failed.split_once(": ") {
            Some(("violation", what)) => {
                Self::Violation { checker: what.split(':').next().unwrap_or_default().to_owned() }
            }
            Some(("panic", what)) => Self::Panic(place(what)),
            Some(("not in time", what)) => Self::TooLate(what.to_owned()),
            _ => Self::Other(failed.to_owned()),
        }
    }
}

/// A failure parsed from a run's output.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct FailureReport {
    /// The failure in full.
    pub(super) what: String,
    /// The failure without run-specific details. Equal signatures mean the same failure.
    pub(super) signature: String,
    /// The time from the start of the sale to the failure. Zero if the sale had not started.
    pub(super) into_sale: Duration,
}

/// Number of words of a checker's message in the failure signature.
const SIGNATURE_WORDS: usize = 4;

impl FailureReport {
    /// Returns `None` if the run passed, was inconclusive or could not be executed.
    pub(super) fn of(text: &str) -> Option<Self> {
        let what = text.lines().find_map(|line| line.strip_prefix("FAILED "))?.to_owned();
        let signature = match Verdict::of(false, text) {
            Verdict::Violation { checker } if checker == "scenario" => what.split(" does not hold").next()?.to_owned(),
            Verdict::Violation { checker } => {
                let words = what.splitn(3, ": ").last()?.split(' ');
                let words =
                    words.filter(|word| word.chars().all(|sign| sign.is_ascii_lowercase())).take(SIGNATURE_WORDS);
                format!("{checker}: {}", words.collect::<Vec<_>>().join(" "))
            }
            Verdict::Panic(file) => format!("panic in {file}"),
            Verdict::TooLate(what) => format!("not in time: {}", what.split(" (").next()?),
            Verdict::Passed | Verdict::Other(_) | Verdict::Killed => return None,
        };
        let time = text.lines().find_map(|line| line.strip_prefix("time: ")?.strip_suffix(" into the sale"));
        let into_sale = time.and_then(|time| read_span(time.split_once(", ")?.1).ok()).unwrap_or_default();
        Some(Self { what, signature, into_sale })
    }
}

/// Parses the simulated milliseconds from the output of a passing run.
pub(super) fn simulated_ms(text: &str) -> u64 {
    text.lines().find_map(|line| line.strip_prefix("passed: ")?.split(' ').next()?.parse().ok()).unwrap_or(0)
}

/// The file in which the code under test panicked.
fn place(what: &str) -> String {
    let place = what.strip_prefix("panicked at ").unwrap_or(what).trim_end_matches(':');
    let file = place.split(':').next().unwrap_or(place);
    file.rsplit_once("/src/").map_or(file, |(start, _)| &file[start.rfind('/').map_or(0, |at| at + 1)..]).to_owned()
}

/// Executes `run` with these arguments, optionally with a planted bug. The run is killed after `timeout`.
pub(super) fn run_with(arguments: &str, bug: Option<&str>, timeout: Duration) -> io::Result<Verdict> {
    let mut command = process::self_command(["run"].into_iter().chain(arguments.split_whitespace()))?;
    command.args(bug.into_iter().flat_map(|name| ["--plant", name]));
    match RunProcess::begin(command)?.wait(timeout) {
        Ok(output) => Ok(Verdict::of(output.status.success(), &String::from_utf8_lossy(&output.stdout))),
        Err(error) if error.kind() == io::ErrorKind::TimedOut => Ok(Verdict::Killed),
        Err(error) => Err(error),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn failure_signature_ignores_numbers() {
        let fall = |what: &str| FailureReport::of(&format!("FAILED {what}\ntime: 9.5 s, 7.25 s into the sale"));
        let signature = |what: &str| fall(what).map(|fall| fall.signature);
        let stale = "violation: reads: call #7 was read as of 1.4, and had to show 5";
        assert_eq!(signature(stale), signature("violation: reads: call #912 was read as of 3.80, and had to show 81"));
        assert_ne!(
            signature(stale),
            signature("violation: reads: call #7 read None as of 1.4, where the log gives Some")
        );
        assert_eq!(signature("inconclusive: only 3 calls"), None);
        assert_eq!(fall(stale).map(|fall| fall.into_sale), Some(Duration::from_millis(7_250)));
    }

    #[test]
    fn verdict_is_parsed_from_output() {
        let violation = Verdict::of(false, "seed 7\nFAILED violation: money: it does not come out\nreplay: …");
        assert_eq!(violation, Verdict::Violation { checker: "money".to_owned() });
        let panic =
            "FAILED panic: panicked at /work/engine/src/shard/seat_state/mod.rs:7:9:\nheld A1, which was not free";
        assert_eq!(Verdict::of(false, panic), Verdict::Panic("engine/src/shard/seat_state/mod.rs".to_owned()));
        let late = Verdict::of(false, "FAILED not in time: all replicas are equal (waited 60s)");
        assert!(matches!(late, Verdict::TooLate(_)), "{late:?}");
        for (is_success, text) in
            [(false, "FAILED inconclusive: only 3 calls"), (false, ""), (true, ""), (false, "passed: 7 s")]
        {
            let other = Verdict::of(is_success, text);
            assert!(matches!(other, Verdict::Other(_)), "{text:?}: {other:?}");
        }
        assert_eq!(Verdict::of(true, "passed: 7 simulated milliseconds"), Verdict::Passed);
    }
}
