//! Sums the counters of a sweep's runs, and lists the coverage that is missing.

use super::operations::operations;
use crate::faults::{EDGE_EVERY, KINDS};
use crate::options::lasting::{LASTING_FAULTS, SEEDED_DISASTERS};
use crate::power::EDGES;
use std::collections::BTreeMap;

/// The start of a line of counters in the output of `run --stats`.
pub(super) const COUNTERS: &str = "# ";

/// The categories of counters in which a sweep requires coverage.
pub(super) mod category {
    pub(crate) const SUCCEEDED: &str = "succeeded";
    pub(crate) const HTTP: &str = "HTTP requests";
    pub(crate) const FAULTS: &str = "faults";
    pub(crate) const CRASH_POINTS: &str = "crash points reached";
    pub(crate) const CRASHES: &str = "crashes at crash points";
    pub(crate) const EVICTED: &str = "evicted";
    pub(crate) const PROVIDER: &str = "payment provider";
    pub(crate) const UPGRADES: &str = "upgrades";
    pub(crate) const RELAYS: &str = "relays";
    pub(crate) const PROBES: &str = "coverage probes";
}

/// This many consecutive seeds target every crash point twice.
const EDGES_MIN: u64 = 2 * EDGE_EVERY * EDGES.len() as u64;

/// Calls over HTTP that must be answered at least once.
const VISITS: &[&str] = &[
    "Cancel",
    "Claim",
    "DeafEar",
    "Extend",
    "Guest",
    "Hold",
    "Join",
    "Leave",
    "Notify",
    "Notify-refused",
    "Order",
    "Organise",
    "Pay",
    "Refund",
    "Release",
    "Rush",
    "SeeDraw",
    "SeeHealth",
    "SeeHold",
    "SeeLedger",
    "SeeLine",
    "SeeOrder",
    "SeeReceipt",
    "SeeSeats",
    "SeeTicket",
    "SlowBody",
    "SlowHead",
];

/// Evictions that must occur at least once.
const EVICTIONS: &[&str] = &["events", "requests-asked-again"];

/// Payment events that must occur at least once. See `Webhooks::counts` and `Books::counts`.
const WEBHOOKS: &[&str] = &[
    "late",
    "mollie-paid",
    "mollie-refund",
    "notice-twice",
    "page-ended",
    "page-paid",
    "refund",
    "refund-failed",
    "repeated",
    "second-click",
    "stripe-paid",
    "stripe-refund",
    "too-slow",
];

/// Upgrade events that must occur at least once. See `Upgrades::counts`.
const UPGRADES: &[&str] = &["back", "forward", "led-by-new", "led-by-old", "raised-in-sale"];

/// Relay events that must occur at least once. See `Relays::counts`.
const RELAYS: &[&str] = &["crashed-after-sending", "parked", "repeated", "retried", "taken-over"];

/// Box office cases that must occur at least once. See `BoxOfficeCases`.
const BOX_OFFICE: &[&str] = &[
    "box-office/blocked-seat-sold",
    "box-office/code-used-up",
    "box-office/credit-note-read",
    "box-office/exchange-paid",
    "box-office/exchange-refunded",
    "box-office/exchange-waived",
    "box-office/late-payment-with-code",
    "box-office/order-with-code",
    "box-office/order-with-type",
    "box-office/sale-cash",
    "box-office/sale-complimentary",
    "box-office/sale-invoice",
    "box-office/sale-terminal",
    "box-office/void",
];

/// Cases of tours that must occur at least once. See `Moment`.
const TOURS: &[&str] = &["basket-cancelled", "cap-reached", "offered-by-draw", "seats-promised", "wheelchair-offered"];

/// Cases of exclusions and support that must occur at least once. See `Moment`.
const EXCLUSIONS: &[&str] = &[
    "barred-card-refunded",
    "buyer-readmitted",
    "excluded-buyer-refunded",
    "excluded-buyer-refused",
    "place-restored",
    "turn-restored",
];

/// Cases of balancing that must occur at least once. See `Moment`.
const BALANCING: &[&str] = &["automatic-move", "freeze"];

/// Other cases that must occur at least once.
const OTHERS: &[&str] = &["pages/signed-in", "pages/signed-out", "pages/tickets-shown", "process-pause"];

/// Counters by category, then by name.
#[derive(Default)]
pub(super) struct Coverage(BTreeMap<String, BTreeMap<String, u64>>);

impl Coverage {
    /// Adds the counters in the output of `run --stats`.
    pub(super) fn add(&mut self, output: &str) {
        for (category, counts) in output.lines().filter_map(|line| line.strip_prefix(COUNTERS)?.split_once(':')) {
            let totals = self.0.entry(category.to_owned()).or_default();
            for (name, count) in counts.split_whitespace().filter_map(|word| word.split_once('=')) {
                *totals.entry(name.to_owned()).or_default() += count.parse::<u64>().unwrap_or(0);
            }
        }
    }

    pub(super) fn print(&self) {
        for (category, counts) in &self.0 {
            say!("{category}");
            counts.iter().for_each(|(name, count)| say!("  {count:>9}  {name}"));
        }
    }

    /// The coverage that a sweep of this many seeds requires, but has not reached.
    pub(super) fn missing(&self, seeds: u64) -> Vec<String> {
        let crash_points: Vec<&str> = EDGES.iter().map(|(_, name)| *name).collect();
        let lasting: Vec<String> = LASTING_FAULTS
            .iter()
            .map(|(name, _)| format!("liveness/{name}"))
            .chain(SEEDED_DISASTERS.iter().map(|(name, _)| format!("disaster/{name}")))
            .collect();
        let required = [
            (category::SUCCEEDED, lasting.iter().map(String::as_str).collect::<Vec<_>>()),
            (category::FAULTS, KINDS.iter().map(|(_, name, _)| *name).collect()),
            (category::CRASHES, if seeds >= EDGES_MIN { crash_points.clone() } else { Vec::new() }),
            (category::CRASH_POINTS, crash_points),
            (category::SUCCEEDED, operations().into_iter().chain([BOX_OFFICE, OTHERS].concat()).collect()),
            (category::HTTP, VISITS.to_vec()),
            (category::EVICTED, EVICTIONS.to_vec()),
            (category::PROVIDER, WEBHOOKS.to_vec()),
            (category::UPGRADES, UPGRADES.to_vec()),
            (category::RELAYS, RELAYS.to_vec()),
            (category::PROBES, [TOURS, EXCLUSIONS, BALANCING].concat()),
        ];
        let all =
            required.into_iter().flat_map(|(category, names)| names.into_iter().map(move |name| (category, name)));
        let missing = all.filter(|(category, name)| !self.0.get(*category).is_some_and(|it| it.contains_key(*name)));
        missing.map(|(category, name)| format!("{category}: {name}")).collect()
    }
}
