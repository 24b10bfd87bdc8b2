//! Judges a rehearsal: whether the cluster held, and whether the load generator was the limit.

use super::copy::Rehearsal;
use super::exclusion::ExclusionReport;
use super::supervisor::{Event, EventKind};
use crate::cli::RehearseArgs;
use serde::Serialize;
use std::fmt;
use std::time::Duration;
use vestibule_client::rush::{Outcome, RushReport, Step, TimelineSecond, ToutStats};

/// The share of requests that may get 429, 503 or no response, in percent. Buyers retry them.
const ERROR_PERCENT_MAX: u64 = 1;
/// In a second with a longer delay, the load generator held its buyers back.
const GENERATOR_DELAY_MAX: Duration = Duration::from_millis(100);
/// The load generator was the limit if it did so in more than one second of this many, during the opening or the
/// whole run.
const DELAYED_ONE_IN: usize = 20;
/// The opening lasts this many seconds longer than the ramp, and so includes a draw.
const OPENING_TAIL_SECONDS: usize = 10;

/// Everything that was observed in a rehearsal.
pub(super) struct Run<'a> {
    pub(super) args: &'a RehearseArgs,
    pub(super) rehearsal: &'a Rehearsal,
    /// What would stop the real sale. It does not affect the verdict.
    pub(super) warnings: Vec<String>,
    /// The result of the load test, or the reason why it was aborted.
    pub(super) ended: Result<RushReport, String>,
    /// The time from the first buyer to the end.
    pub(super) lasted: Duration,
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
    sell_out: Option<String>,
    exclusion: Option<String>,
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
        let mut lines = self.failures.iter().chain(&self.sell_out).chain(&self.exclusion).chain(&self.generator_limits);
        lines.try_for_each(|line| write!(f, "\n  {line}"))
    }
}

impl Run<'_> {
    /// The time from the opening until every seat was held or sold.
    pub(super) fn time_to_sell_out(&self) -> Option<Duration> {
        let draw = self.events.iter().find(|event| matches!(event.kind, EventKind::Draw));
        Some(self.sold_out_after?.saturating_sub(draw.map_or(Duration::ZERO, |draw| draw.at)))
    }

    pub(super) fn exclusion(&self) -> Option<&ExclusionReport> {
        self.events.iter().find_map(|event| match &event.kind {
            EventKind::Exclusion(report) => Some(report),
            _ => None,
        })
    }

    pub(super) fn verdict(&self) -> Verdict {
        let (faults, gaps) = match &self.ended {
            Ok(report) => (self.faults(report), self.gaps(report)),
            Err(reason) => (Vec::new(), vec![format!("{reason} The run ended after {}.", duration_text(self.lasted))]),
        };
        let generator_limits = generator_limits(&self.seconds, self.args.ramp_seconds, self.args.concurrency);
        let headline = match (faults.is_empty(), gaps.is_empty(), generator_limits.is_empty()) {
            _ if self.ended.is_err() => "The rehearsal was aborted",
            (false, ..) => "The cluster did not hold",
            (true, false, _) => "The rehearsal was inconclusive",
            (true, true, false) => "The cluster held, but the load generator was the limit",
            (true, true, true) => "The cluster held",
        };
        let sell_out = match self.time_to_sell_out() {
            Some(after) => Some(format!("Every seat was held or sold after {}.", duration_text(after))),
            None => self.ended.is_ok().then(|| "The seats did not sell out.".to_owned()),
        };
        let exclusion = self.exclusion().map(|ExclusionReport { counts, lasted, .. }| {
            let [people, tickets] = [counts.people, counts.refunded_tickets].map(|count| grouped(count.into()));
            format!("Excluding {people} people and refunding their {tickets} tickets took {}.", duration_text(*lasted))
        });
        Verdict { headline, failures: [faults, gaps].concat(), sell_out, exclusion, generator_limits }
    }

    /// What the cluster did wrong.
    fn faults(&self, report: &RushReport) -> Vec<String> {
        let mut faults = Vec::new();
        // The unfinished buyers count as one violation, which comes last.
        if report.violation_count > u64::from(unfinished(report) > 0) {
            let first = report.violations.first().map_or("", |violation| &violation.detail);
            faults.push(format!("Requests failed, or their results were inconsistent. The first case was: {first}."));
        }
        let limit = self.args.p99_limit;
        let requests = report.steps.iter().filter_map(|(step, stats)| Some((request_name(*step)?, stats.p99_ms)));
        let slowest = requests.max_by(|one, other| one.1.total_cmp(&other.1));
        if let Some((name, p99)) = slowest.filter(|(_, p99)| *p99 > f64::from(limit)) {
            let [p99, limit] = [p99.ceil() as u64, limit.into()].map(grouped);
            faults.push(format!(
                "The slowest request, \"{name}\", had a 99th percentile of {p99} ms. The limit is {limit} ms."
            ));
        }
        if 100 * errors(report) > ERROR_PERCENT_MAX * report.http.attempts {
            let [errors, requests] = [errors(report), report.http.attempts].map(grouped);
            faults.push(format!(
                "{errors} of {requests} requests were rejected or got no response, which is more than {ERROR_PERCENT_MAX}%."
            ));
        }
        let is_failure = |event: &&Event| matches!(event.kind, EventKind::FailedTransfer | EventKind::FailedExclusion);
        faults.extend(self.events.iter().filter(is_failure).map(|event| event.text.clone()));
        faults.extend(report.tout.iter().flat_map(exclusion_faults));
        faults
    }

    /// What the run did not get to test.
    fn gaps(&self, report: &RushReport) -> Vec<String> {
        let mut gaps = Vec::new();
        if unfinished(report) > 0 {
            gaps.push(format!(
                "The time limit stopped {} of the buyers. Check the sale's admission rate, or raise --time-limit.",
                grouped(unfinished(report))
            ));
        }
        let is_transfer = |event: &Event| matches!(event.kind, EventKind::Transfer | EventKind::FailedTransfer);
        if self.args.transfer_leadership && !self.events.iter().any(is_transfer) {
            gaps.push("The sale ended before the leadership was transferred.".to_owned());
        }
        gaps
    }
}

/// An exclusion must take all the tout's tickets, and nothing from anybody else.
fn exclusion_faults(tout: &ToutStats) -> Vec<String> {
    let mut faults = Vec::new();
    if tout.tickets_kept > 0 {
        faults.push(format!("The tout kept {} of his tickets.", grouped(tout.tickets_kept)));
    }
    if tout.fans_hit > 0 {
        faults.push(format!("The exclusion hit {} of the fans.", grouped(tout.fans_hit)));
    }
    faults
}

fn unfinished(report: &RushReport) -> u64 {
    report.outcomes.get(&Outcome::Unfinished).copied().unwrap_or(0)
}

/// The requests that got 429, 503 or no response.
pub(super) const fn errors(report: &RushReport) -> u64 {
    report.http.turned_away + report.http.unanswered
}

fn generator_limits(seconds: &[TimelineSecond], ramp_seconds: u64, concurrency: u32) -> Vec<String> {
    let opening = &seconds[..seconds.len().min(ramp_seconds as usize + OPENING_TAIL_SECONDS)];
    let share = |delay: fn(&TimelineSecond) -> Duration| {
        [opening, seconds].into_iter().find_map(|period| {
            let delayed = period.iter().filter(|second| delay(second) > GENERATOR_DELAY_MAX).count();
            (delayed * DELAYED_ONE_IN > period.len())
                .then(|| format!("{delayed} of the first {} seconds", period.len()))
        })
    };
    let processor = share(|second| second.timer_lag_max).map(|share| {
        format!(
            "The load generator lacked processor time in {share}, which adds to the latencies. Run it on a larger machine \
             of its own."
        )
    });
    let slots = share(|second| second.slot_wait_max).map(|share| {
        format!(
            "The load generator's limit of {concurrency} requests at once delayed buyers in {share}, so a real crowd would \
             send more. --concurrency sets that limit."
        )
    });
    processor.into_iter().chain(slots).collect()
}

/// Formats a number with thousands separators.
pub(super) fn grouped(number: u64) -> String {
    match number {
        0..1_000 => number.to_string(),
        _ => format!("{},{:03}", grouped(number / 1_000), number % 1_000),
    }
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
    use std::ops::Range;

    /// The limits in a run of 1,000 seconds with a ramp of 30.
    fn limits(lagging: Range<usize>, waiting: Range<usize>) -> Vec<String> {
        let mut seconds = vec![TimelineSecond::default(); 1_000];
        seconds[lagging].iter_mut().for_each(|second| second.timer_lag_max = 2 * GENERATOR_DELAY_MAX);
        seconds[waiting].iter_mut().for_each(|second| second.slot_wait_max = 2 * GENERATOR_DELAY_MAX);
        generator_limits(&seconds, 30, 500)
    }

    #[test]
    fn exclusion_fails_if_the_tout_keeps_a_ticket_or_a_fan_is_hit() {
        let mut tout = ToutStats::default();
        tout.tickets = 8;
        assert!(exclusion_faults(&tout).is_empty());
        tout.tickets_kept = 2;
        tout.fans_hit = 1;
        assert_eq!(exclusion_faults(&tout), ["The tout kept 2 of his tickets.", "The exclusion hit 1 of the fans."]);
    }

    #[test]
    fn load_generator_is_the_limit_if_it_often_delays_buyers_in_the_opening_or_overall() {
        assert!(limits(0..2, 100..150).is_empty());
        assert!(matches!(&limits(0..3, 0..0)[..], [only] if only.contains("processor time in 3 of the first 40 ")));
        assert!(
            matches!(&limits(0..0, 100..151)[..], [only] if only.contains("delayed buyers in 51 of the first 1000"))
        );
    }
}
