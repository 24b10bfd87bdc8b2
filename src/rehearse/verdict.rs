//! Judges a rehearsal: whether the cluster held, and whether the load generator was the limit.

use super::copy::Rehearsal;
use super::supervisor::{Event, EventKind};
use crate::cli::RehearseArgs;
use serde::Serialize;
use std::fmt;
use std::time::Duration;
use vestibule_client::rush::{Outcome, RushReport, Step, TimelineSecond};

/// The share of requests that may get 429, 503 or no response, in percent. Buyers retry them.
const ERROR_PERCENT_MAX: u64 = 1;
/// In a second with a longer delay, the load generator held its buyers back.
const GENERATOR_DELAY_MAX: Duration = Duration::from_millis(100);
/// The load generator was the limit if it did so in more than one second of this many, and more than once.
const DELAYED_ONE_IN: usize = 20;

/// Everything that was observed in a rehearsal.
pub(super) struct Run<'a> {
    pub(super) args: &'a RehearseArgs,
    pub(super) rehearsal: &'a Rehearsal,
    /// The result of the load test, or the reason why it was aborted.
    pub(super) ended: Result<RushReport, String>,
    pub(super) seconds: Vec<TimelineSecond>,
    pub(super) sold_out_after: Option<Duration>,
    pub(super) events: Vec<Event>,
    pub(super) is_purged: bool,
}

/// The conclusions, as sentences.
#[derive(Serialize)]
pub(super) struct Verdict {
    headline: &'static str,
    /// Why the rehearsal failed. Empty if the cluster held.
    failures: Vec<String>,
    sell_out: String,
    /// How the load generator limited the load. Empty if it did not.
    generator_limits: Vec<String>,
}

impl Verdict {
    pub(super) fn has_held(&self) -> bool {
        self.failures.is_empty()
    }
}

impl fmt::Display for Verdict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.", self.headline)?;
        let mut lines = self.failures.iter().chain([&self.sell_out]).chain(&self.generator_limits);
        lines.try_for_each(|line| write!(f, "\n  {line}"))
    }
}

impl Run<'_> {
    pub(super) fn verdict(&self) -> Verdict {
        let mut failures = match &self.ended {
            Ok(report) => failures_of(report, self.args),
            Err(reason) => vec![reason.clone()],
        };
        let transfer = self.events.iter().find(|event| event.kind != EventKind::Draw);
        match transfer {
            Some(Event { kind: EventKind::FailedTransfer, text, .. }) => failures.push(text.clone()),
            None if self.args.transfer_leadership && self.ended.is_ok() => {
                failures.push("The leadership was not transferred, because too few seats were taken.".to_owned());
            }
            _ => {}
        }
        let generator_limits = generator_limits(&self.seconds, self.args.concurrency);
        let headline = match (self.ended.is_ok(), failures.is_empty(), generator_limits.is_empty()) {
            (false, ..) => "The rehearsal was aborted",
            (true, false, true) => "The cluster did not hold",
            (true, false, false) => "The cluster did not hold, but the load generator was a limit too",
            (true, true, true) => "The cluster held",
            (true, true, false) => "The cluster held, but the load generator was the limit",
        };
        let sell_out = match self.sold_out_after {
            Some(after) => format!("Every seat was held or sold after {}.", duration_text(after)),
            None => "The seats did not sell out.".to_owned(),
        };
        Verdict { headline, failures, sell_out, generator_limits }
    }
}

fn failures_of(report: &RushReport, args: &RehearseArgs) -> Vec<String> {
    let mut failures = Vec::new();
    let unfinished = report.outcomes.get(&Outcome::Unfinished).copied().unwrap_or(0);
    if unfinished > 0 {
        failures.push(format!(
            "{unfinished} buyers had not finished at the time limit. Check the sale's admission rate, or raise --time-limit."
        ));
    }
    // The unfinished buyers count as one violation.
    if let violations @ 1.. = report.violation_count - u64::from(unfinished > 0) {
        let first = report.violations.first().map_or("", |violation| &violation.detail);
        failures.push(format!("The consistency checks found {violations} violations, such as: {first}."));
    }
    for (step, stats) in &report.steps {
        if let Some(name) = request_name(*step).filter(|_| stats.p99_ms > f64::from(args.p99_limit)) {
            let (p99, limit) = (stats.p99_ms, args.p99_limit);
            failures.push(format!("\"{name}\" had a 99th percentile of {p99:.0} ms, above the limit of {limit} ms."));
        }
    }
    let (errors, requests) = (report.http.turned_away + report.http.unanswered, report.http.attempts);
    if 100 * errors > ERROR_PERCENT_MAX * requests {
        failures.push(format!(
            "{errors} of {requests} requests were rejected or got no response, which is more than {ERROR_PERCENT_MAX}%."
        ));
    }
    failures
}

fn generator_limits(seconds: &[TimelineSecond], concurrency: u32) -> Vec<String> {
    let share = |delay: fn(&TimelineSecond) -> Duration| {
        let delayed = seconds.iter().filter(|second| delay(second) > GENERATOR_DELAY_MAX).count();
        (delayed > 1 && delayed * DELAYED_ONE_IN > seconds.len()).then(|| format!("{delayed} of {}", seconds.len()))
    };
    let processor = share(|second| second.timer_lag_max).map(|share| {
        format!(
            "The load generator lacked processor time in {share} seconds, which adds to the latencies. Run it on a larger \
             machine of its own."
        )
    });
    let slots = share(|second| second.slot_wait_max).map(|share| {
        format!(
            "Buyers had to wait for one of the {concurrency} request slots in {share} seconds, so a real crowd would send \
             more. Raise --concurrency."
        )
    });
    processor.into_iter().chain(slots).collect()
}

/// The name of a step that is one request of a buyer.
pub(super) fn request_name(step: Step) -> Option<&'static str> {
    Some(match step {
        Step::Guest => "Start a session",
        Step::Join => "Join the queue",
        Step::Poll => "Check the position",
        Step::Claim => "Enter the shop",
        Step::Look => "Load the seats",
        Step::Hold => "Hold seats",
        Step::Order => "Place the order",
        Step::Pay => "Pay",
        Step::Release => "Release the seats",
        Step::Cancel => "Cancel the order",
        Step::Leave => "Leave the queue",
        Step::Line | Step::Status | Step::Probe | Step::Check => return None,
    })
}

/// Formats a duration as `42.5 s` or `3 min 7 s`.
pub(super) fn duration_text(duration: Duration) -> String {
    match duration.as_secs() {
        ..60 => format!("{:.1} s", duration.as_secs_f64()),
        seconds => format!("{} min {} s", seconds / 60, seconds % 60),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn limits(len: usize, lagging: usize, waiting: usize) -> Vec<String> {
        let mut seconds = vec![TimelineSecond::default(); len];
        seconds[..lagging].iter_mut().for_each(|second| second.timer_lag_max = 2 * GENERATOR_DELAY_MAX);
        seconds[..waiting].iter_mut().for_each(|second| second.slot_wait_max = 2 * GENERATOR_DELAY_MAX);
        generator_limits(&seconds, 500)
    }

    #[test]
    fn load_generator_is_the_limit_only_if_it_often_delays_buyers() {
        assert!(limits(10, 1, 1).is_empty() && limits(100, 5, 5).is_empty());
        assert!(matches!(&limits(100, 6, 0)[..], [only] if only.contains("processor time in 6 of 100 seconds")));
        assert!(matches!(&limits(10, 0, 2)[..], [only] if only.contains("500 request slots in 2 of 10 seconds")));
    }
}
