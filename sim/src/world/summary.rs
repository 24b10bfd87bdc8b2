//! A run's statistics, and the check that the run did enough to be conclusive.

use super::World;
use crate::checkers::Violation;
use crate::history::{Answer, Ask, Happening};
use crate::kind::Kind;
use crate::moment::Moment;
use crate::power::Edge;
use crate::sentence::{Demand, Meaning, Sentence};
use crate::visits::{self, HttpAction, Offence, Said, Visit};
use crate::workload::Stage;
use std::collections::BTreeMap;
use std::time::Duration;
use vestibule_engine::GroupId;

/// A run is inconclusive if its shards applied fewer commands than this during the sale.
const OPERATIONS_MIN: u64 = 40;
/// The minimum number of changes over HTTP, excluding reads and refusals.
const VISITS_MIN: u64 = 20;
/// A run is inconclusive unless each of these commands succeeded this many times.
const SOLD_MIN: [(&str, u64); 3] = [("HoldSeats", 5), ("PlaceOrder", 2), ("RecordPayment", 1)];
/// The HTTP equivalent of `SOLD_MIN`.
const SOLD_ONLINE_MIN: [(&str, u64); 3] = [("Hold", 2), ("Order", 1), ("Pay", 1)];
/// The error text of a command rejected under memory pressure.
const SHORT_OF_MEMORY: &str = "short of memory";

/// Describes the first step in `wanted` whose count is below its minimum.
fn too_few(channel: &str, counts: &BTreeMap<String, u64>, wanted: &[(&str, u64)]) -> Option<String> {
    let count = |name: &str| counts.get(name).copied().unwrap_or(0);
    let (name, min) = wanted.iter().find(|(name, min)| count(name) < *min)?;
    Some(format!("{name} was done {} times{channel}, not {min}", count(name)))
}

/// The result of a run.
#[derive(Debug, Clone, Default)]
pub struct Summary {
    /// Simulated time.
    pub elapsed: Duration,
    /// Each group's last applied index and its state at that index.
    pub states: BTreeMap<GroupId, (u64, String)>,
    /// Successful client calls, by command. The cases of the box office are counted as `box-office/…`, the goals reached
    /// on the pages as `pages/…`, and pauses as `process-pause`.
    pub operations: BTreeMap<String, u64>,
    /// The number of commands that shards applied during the sale.
    pub commands: u64,
    /// Commands applied during the sale, by name.
    pub sold: BTreeMap<String, u64>,
    /// Calls that were refused, by command.
    pub refusals: BTreeMap<String, u64>,
    /// The start time of each unanswered call.
    pub unanswered: Vec<Duration>,
    /// Answered HTTP requests, by kind.
    pub visits: BTreeMap<String, u64>,
    /// The number of HTTP requests that changed state during the sale.
    pub actions: u64,
    /// Changes over HTTP during the sale, by request kind.
    pub sold_online: BTreeMap<String, u64>,
    /// HTTP requests with no response or an unknown outcome.
    pub visits_unanswered: u64,
    /// HTTP requests that reached a gateway before its shutdown began, and were answered during it.
    pub drained: u64,
    /// HTTP requests that reached a gateway before its shutdown began, and were aborted.
    pub broken_off: u64,
    /// Faults that took effect, by kind.
    pub faults: BTreeMap<Kind, u64>,
    /// How many times nodes reached each crash point.
    pub passed: BTreeMap<Edge, u64>,
    /// Crashes and power cuts at each crash point.
    pub edges: BTreeMap<Edge, u64>,
    /// Evictions: requests applied again after their id was evicted, and events dropped by the end of the run.
    pub forgotten: BTreeMap<&'static str, u64>,
    /// The count of each rare payment case.
    pub webhooks: BTreeMap<&'static str, u64>,
    /// Rolling upgrade counters: see [`Upgrades::counts`](crate::upgrade::Upgrades::counts).
    pub upgrades: BTreeMap<&'static str, u64>,
    /// Counts of relay activity and relay faults.
    pub relays: BTreeMap<&'static str, u64>,
    /// Hits per coverage probe.
    pub moments: BTreeMap<Moment, u64>,
}

impl Summary {
    /// How many calls that began after `start` ended without a reply.
    fn unanswered_since(&self, start: Duration) -> usize {
        self.unanswered.iter().filter(|at| **at >= start).count()
    }
}

impl World {
    /// Checks the run's expectations for the fault injection period, which began at `start`.
    pub(super) fn check_expectations(&self, start: Duration) -> Result<(), Violation> {
        if self.options.demands.short_of_memory && !self.summary.refusals.contains_key(SHORT_OF_MEMORY) {
            let what = "no command was refused for lack of memory".to_owned();
            return Err(Violation { checker: "expectations", what });
        }
        if let Some(moment) = self.missing_probe() {
            let expected = Sentence::open(Meaning::Demand(Demand::Came(moment)));
            return Err(Violation {
                checker: "scenario",
                what: format!("`in the end: expect {expected}` does not hold: it never occurred"),
            });
        }
        let unanswered = self.summary.unanswered_since(start);
        let met = self.options.demands.check(
            unanswered,
            (self.summary.drained, self.summary.broken_off),
            &self.terms,
            &self.plant.terms(),
        );
        met.map_err(|what| Violation { checker: "expectations", what })
    }

    fn missing_probe(&self) -> Option<Moment> {
        self.options.demands.moments.iter().copied().find(|moment| !self.summary.moments.contains_key(moment))
    }

    /// Describes the missing coverage that makes the run inconclusive, if any.
    pub(super) fn missing_coverage(&self) -> Option<String> {
        let Summary { sold, commands, actions: http_changes, .. } = &self.summary;
        // A scenario may have no RPC buyers or no HTTP buyers.
        let has_buyers = self.options.buyers > 0;
        let has_visitors = self.options.web.visitors > 0;
        if has_buyers && *commands < OPERATIONS_MIN {
            return Some(format!("shards applied {commands} commands, fewer than {OPERATIONS_MIN}"));
        }
        if has_visitors && *http_changes < VISITS_MIN {
            return Some(format!("{http_changes} changes were made over HTTP, fewer than {VISITS_MIN}"));
        }
        if let Some(moment) = self.missing_probe() {
            return Some(format!("the moment {moment} never occurred"));
        }
        too_few("", sold, &SOLD_MIN).filter(|_| has_buyers).or_else(|| self.missing_online_sales())
    }

    /// The step that the run's HTTP buyers have not taken often enough yet, if it has such buyers.
    pub(super) fn missing_online_sales(&self) -> Option<String> {
        too_few(" over HTTP", &self.summary.sold_online, &SOLD_ONLINE_MIN).filter(|_| self.options.web.visitors > 0)
    }

    pub(super) fn count(&mut self, happening: &Happening) {
        let Happening::Answered { call, answer, .. } = happening else { return };
        match answer {
            Answer::Reply(reply, _) if reply.result.is_err() => {
                *self.summary.refusals.entry(call.ask.name()).or_default() += 1
            }
            Answer::Reply(..) | Answer::Read(..) | Answer::LookUp(..) => {
                if matches!(call.ask, Ask::Shard(_)) && self.shop.stage() == Stage::Selling {
                    self.summary.commands += 1;
                    *self.summary.sold.entry(call.ask.name()).or_default() += 1;
                }
                *self.summary.operations.entry(call.ask.name()).or_default() += 1
            }
            // A rejection under memory pressure counts as an answer.
            Answer::NotDone(why) if why.contains(SHORT_OF_MEMORY) => {
                *self.summary.refusals.entry(SHORT_OF_MEMORY.to_owned()).or_default() += 1;
            }
            Answer::Unknown | Answer::NotDone(_) => self.summary.unanswered.push(call.at),
        }
    }

    /// Whether a gateway's shutdown began after the request must have reached it. A request still in transit on a
    /// keep-alive connection at that moment is aborted, which HTTP/1 cannot prevent.
    fn was_stopped_during(&self, visit: &Visit) -> bool {
        let reached = visit.at + 4 * self.options.latency.1;
        self.plant.gateway_stops().iter().any(|&stop| stop >= reached)
    }

    pub(super) fn count_visit(&mut self, event: &visits::Event) {
        let visits::Event::Ended { visit, said, .. } = event else { return };
        if let (HttpAction::Offend(offence), Said::Endured(_)) = (&visit.action, said) {
            let kind = if *offence == Offence::Rush { Kind::GatewayRush } else { Kind::SlowClients };
            self.plant.tally.happened(kind);
        }
        match said {
            Said::Unknown(_) | Said::NotDone(_) | Said::Unfit(_) => {
                self.summary.visits_unanswered += 1;
                let broke_off = !matches!(said, Said::NotDone(_)) && self.was_stopped_during(visit);
                self.summary.broken_off += u64::from(broke_off);
            }
            Said::Refused(..) => {
                *self.summary.visits.entry(format!("{}-refused", visit.action.name())).or_default() += 1
            }
            _ => {
                self.summary.drained += u64::from(self.was_stopped_during(visit));
                if self.shop.stage() == Stage::Selling && visit.action.is_business() {
                    self.summary.actions += 1;
                    *self.summary.sold_online.entry(visit.action.name()).or_default() += 1;
                }
                *self.summary.visits.entry(visit.action.name()).or_default() += 1;
            }
        }
    }
}
