//! The load test report.

use super::RushOptions;
use super::SeatTally;
use super::check_input::CheckInput;
use super::record::HoldEnd;
use super::tout::ToutStats;
use crate::ClientStats;
use hdrhistogram::Histogram;
use serde::Serialize;
use std::collections::BTreeMap;
use std::fmt;
use std::time::Duration;

/// The results of a load test. The test passed if [`violations`](Self::violations) is empty.
#[derive(Debug, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct RushReport {
    /// The showtime.
    pub showtime_id: String,
    /// The seed of all random choices.
    pub seed: u64,
    /// The number of buyers, including the tout's.
    pub buyers: u32,
    /// The number of requests in flight at once.
    pub concurrency: u32,
    /// The time from the start of the first buyer until the last buyer finished.
    pub buying_seconds: f64,
    /// `buying_seconds` plus the wait for abandoned holds to expire.
    pub elapsed_seconds: f64,
    /// How many buyers had each outcome.
    pub outcomes: BTreeMap<Outcome, u64>,
    /// Holds refused because a seat was taken.
    pub conflicts: u64,
    /// The number of seat availability requests.
    pub looks: u64,
    /// Orders paid.
    pub orders_paid: u64,
    /// The amount paid per currency, in minor units.
    pub paid: BTreeMap<String, i64>,
    /// Seat counts before and after the load test.
    pub seats: SeatStats,
    /// What the tout got, if there was one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tout: Option<ToutStats>,
    /// Requests, retries and errors.
    pub http: ClientStats,
    /// How long each step took.
    pub steps: BTreeMap<Step, StepStats>,
    /// The results of all checks.
    pub checks: Vec<Check>,
    /// The first 200 violations.
    pub violations: Vec<Violation>,
    /// The total number of violations.
    pub violation_count: u64,
}

/// The maximum number of violations listed.
const VIOLATIONS_MAX: usize = 200;

/// Seat counts before and after the load test.
#[derive(Debug, Clone, Copy, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct SeatStats {
    /// The counts before the load test.
    pub before: SeatTally,
    /// The counts after the load test.
    pub after: SeatTally,
    /// Seats in orders paid during the load test.
    pub paid: u64,
    /// Holds that buyers abandoned without releasing them.
    pub holds_left_behind: u64,
    /// Abandoned holds that have not expired yet.
    pub holds_still_running: u64,
}

/// The result of one consistency check.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Check {
    /// The rule that is checked.
    pub check: &'static str,
    /// The number of observations examined. A check with no observations passes trivially.
    pub looked_at: u64,
    /// The number of observations that break the rule.
    pub violations: u64,
}

/// A violation of a rule.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Violation {
    /// The rule.
    pub check: &'static str,
    /// A description of the violation.
    pub detail: String,
    /// Whether a stale read could be the cause, so that a recheck may pass.
    #[serde(skip)]
    pub(super) may_pass: bool,
}

/// Collects the results of the checks.
#[derive(Default)]
pub(super) struct Findings {
    pub(super) checks: Vec<Check>,
    pub(super) violations: Vec<Violation>,
}

impl Findings {
    /// Records a check with its number of observations and its violations. `may_be_stale` marks violations that stale
    /// reads can cause, which may disappear on a recheck.
    pub(super) fn add(&mut self, check: &'static str, looked_at: usize, may_be_stale: bool, details: Vec<String>) {
        self.checks.push(Check { check, looked_at: looked_at as u64, violations: details.len() as u64 });
        let violations = details.into_iter().map(|detail| Violation { check, detail, may_pass: may_be_stale });
        self.violations.extend(violations);
    }
}

/// The outcome for one simulated buyer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Outcome {
    /// Paid.
    Bought,
    /// Paid with the second card.
    BoughtAfterDecline,
    /// Cancelled the order after the card was declined.
    Canceled,
    /// Released the seats.
    Released,
    /// Left the seats to expire.
    Vanished,
    /// Found no free seat.
    SoldOut,
    /// Gave up after too many conflicts over seats.
    GaveUp,
    /// Did not claim the queue ticket in time.
    Missed,
    /// The shopping session expired.
    SessionOver,
    /// The hold expired before it was paid.
    HoldRanOut,
    /// Was stopped by the time limit.
    Unfinished,
    /// Got an undocumented response or no response.
    Failed,
    /// Disconnected silently before holding seats.
    Gone,
    /// Left the queue before holding seats.
    Left,
    /// Was stopped by an exclusion, or paid with a barred card.
    Excluded,
}

/// A step whose time is measured.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Step {
    /// Creating a guest session.
    Guest,
    /// Joining the queue.
    Join,
    /// Polling the ticket.
    Poll,
    /// The total wait from joining the queue to admission, rather than a single request.
    Line,
    /// Claiming a called queue ticket.
    Claim,
    /// Reading the seats.
    Look,
    /// Holding seats, successfully or not.
    Hold,
    /// Ordering.
    Order,
    /// Paying, successfully or not. For redirect payments, each request in the flow is measured separately.
    Pay,
    /// Releasing a hold.
    Release,
    /// Cancelling an order.
    Cancel,
    /// Leaving the queue.
    Leave,
    /// Reading the public status.
    Status,
    /// Trying to hold seats without admission, which must fail.
    Probe,
    /// Reading orders and holds after the load test.
    Check,
}

/// How long a step took, including retries.
#[derive(Debug, Clone, Copy, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct StepStats {
    /// The number of calls.
    pub count: u64,
    /// The median.
    pub p50_ms: f64,
    /// The 99th percentile.
    pub p99_ms: f64,
    /// The maximum.
    pub max_ms: f64,
}

/// Latency histograms by step.
#[derive(Default)]
pub(super) struct StepLatencies(BTreeMap<Step, Histogram<u64>>);

impl StepLatencies {
    pub(super) fn add(&mut self, step: Step, span: Duration) {
        let histogram = self.0.entry(step).or_insert_with(|| {
            Histogram::new_with_bounds(1, 86_400_000_000, 3)
                .expect("microseconds of a day with three digits are in bounds")
        });
        histogram.saturating_record(u64::try_from(span.as_micros()).unwrap_or(u64::MAX).max(1));
    }

    pub(super) fn stats(&self) -> BTreeMap<Step, StepStats> {
        let ms = |micros: u64| micros as f64 / 1_000.0;
        let stats = self.0.iter().map(|(step, histogram)| {
            let stats = StepStats {
                count: histogram.len(),
                p50_ms: ms(histogram.value_at_quantile(0.5)),
                p99_ms: ms(histogram.value_at_quantile(0.99)),
                max_ms: ms(histogram.max()),
            };
            (*step, stats)
        });
        stats.collect()
    }
}

impl RushReport {
    #[expect(clippy::too_many_arguments, reason = "the report combines the results of every phase")]
    pub(super) fn new(
        options: &RushOptions,
        [buying, elapsed]: [Duration; 2],
        input: &CheckInput,
        http: ClientStats,
        outcomes: BTreeMap<Outcome, u64>,
        steps: BTreeMap<Step, StepStats>,
        checks: Vec<Check>,
        mut violations: Vec<Violation>,
    ) -> Self {
        let record = &input.record;
        let mut paid = BTreeMap::new();
        for order in &record.orders {
            *paid.entry(order.paid.currency.clone()).or_default() += order.paid.amount;
        }
        let vanished = || {
            record.holds.iter().filter_map(|hold| match &hold.end {
                HoldEnd::Vanished(vanished) => Some(vanished),
                _ => None,
            })
        };
        let unfinished = outcomes.get(&Outcome::Unfinished).copied().unwrap_or(0);
        let mut checks = checks;
        checks.push(Check {
            check: "every buyer comes to an end",
            looked_at: outcomes.values().sum(),
            violations: unfinished,
        });
        if unfinished > 0 {
            let detail = format!("{unfinished} buyers were stopped at the time limit");
            violations.push(Violation { check: "every buyer comes to an end", detail, may_pass: false });
        }
        let violation_count = violations.len() as u64;
        violations.truncate(VIOLATIONS_MAX);
        Self {
            showtime_id: options.showtime.0.clone(),
            seed: options.seed,
            buyers: options.all_buyers(),
            concurrency: options.concurrency,
            buying_seconds: buying.as_secs_f64(),
            elapsed_seconds: elapsed.as_secs_f64(),
            outcomes,
            conflicts: record.conflicts,
            looks: record.seat_reads,
            orders_paid: record.orders.len() as u64,
            paid,
            seats: SeatStats {
                before: SeatTally::of(record.initial_seats.values()),
                after: SeatTally::of(input.final_snapshot.states.values()),
                paid: record.orders.iter().map(|order| order.seats.len() as u64).sum(),
                holds_left_behind: vanished().count() as u64,
                holds_still_running: vanished().filter(|vanished| !vanished.gone).count() as u64,
            },
            tout: ToutStats::new(options, record),
            http,
            steps,
            checks,
            violations,
            violation_count,
        }
    }

    /// Whether there are no violations.
    pub fn is_clean(&self) -> bool {
        self.violation_count == 0
    }
}

impl fmt::Display for RushReport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.write_stats(f)?;
        self.write_checks(f)
    }
}

impl RushReport {
    pub(super) fn write_stats(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { buyers, concurrency, seed, buying_seconds, elapsed_seconds, .. } = self;
        write!(f, "{buyers} buyers, {concurrency} requests at once, seed {seed}: ")?;
        writeln!(f, "{buying_seconds:.1} s, {elapsed_seconds:.1} s until all holds were over")?;
        writeln!(f)?;
        for (outcome, count) in &self.outcomes {
            writeln!(f, "  {:<22}{count:>9}", variant_label(outcome))?;
        }
        writeln!(f)?;
        let SeatStats { before, after, paid, holds_left_behind, holds_still_running } = self.seats;
        writeln!(f, "  {:<22}{:>9}{:>9}{:>9}{:>9}", "seats", "free", "held", "sold", "blocked")?;
        for (when, counts) in [("before", before), ("after", after)] {
            let SeatTally { available, held, sold, blocked } = counts;
            writeln!(f, "  {when:<22}{available:>9}{held:>9}{sold:>9}{blocked:>9}")?;
        }
        let money: Vec<_> = self.paid.iter().map(|(currency, amount)| format!("{amount} {currency} (minor)")).collect();
        writeln!(f, "  {} orders paid for {paid} seats: {}", self.orders_paid, money.join(", "))?;
        writeln!(f, "  {holds_left_behind} holds left behind, {holds_still_running} of them still running")?;
        writeln!(f, "  {} holds refused because a seat was taken", self.conflicts)?;
        if let Some(tout) = &self.tout {
            writeln!(f, "{tout}")?;
        }
        let ClientStats { attempts, turned_away, unanswered, failovers } = self.http;
        writeln!(
            f,
            "  {attempts} requests, {turned_away} turned away, {unanswered} unanswered, {failovers} changes of gateway"
        )?;
        writeln!(f)?;
        writeln!(f, "  {:<22}{:>9}{:>12}{:>12}{:>12}", "step", "count", "p50 ms", "p99 ms", "max ms")?;
        for (step, StepStats { count, p50_ms, p99_ms, max_ms }) in &self.steps {
            let step = variant_label(step);
            writeln!(f, "  {step:<22}{count:>9}{p50_ms:>12.2}{p99_ms:>12.2}{max_ms:>12.2}")?;
        }
        writeln!(f)
    }

    pub(super) fn write_checks(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for Check { check, looked_at, violations } in &self.checks {
            let verdict = match (violations, looked_at) {
                (0, 0) => "nothing to look at",
                (0, _) => "ok",
                _ => "VIOLATED",
            };
            writeln!(f, "  {check:<46}{looked_at:>9}  {verdict}")?;
        }
        for Violation { check, detail, .. } in self.violations.iter().take(20) {
            writeln!(f, "  ! {check}: {detail}")?;
        }
        if self.violation_count > 20 {
            writeln!(f, "  ! {} violations in all", self.violation_count)?;
        }
        let verdict = if self.is_clean() { "Everything adds up." } else { "THE BOOKS ARE NOT IN ORDER." };
        write!(f, "\n{verdict}")
    }
}

/// Formats a variant name as lower-case words: `BoughtAfterDecline` becomes "bought after decline".
fn variant_label(name: &impl fmt::Debug) -> String {
    let mut words = String::new();
    for (position, letter) in format!("{name:?}").char_indices() {
        if letter.is_uppercase() && position > 0 {
            words.push(' ');
        }
        words.extend(letter.to_lowercase());
    }
    words
}
