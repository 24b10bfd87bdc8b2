//! Scenarios: scripted runs with timed actions, faults and expectations. See `docs/scenarios.md`.
//!
//! A seed's options and faults are random, so they change as soon as the code consumes one more random number. A
//! scenario fixes its faults and keeps testing the same thing. A bug found by a seed is therefore kept as a scenario,
//! or as a test next to the faulty code. Every file in `sim/scenarios/` is built in, and `just sim` runs them all.
//!
//! # Timing and limits
//!
//! - The seed decides whatever a sentence leaves open, and a process that is down restarts by itself.
//! - `from all` means all nodes, gateways, named buyers and custom hosts. Unnamed visitors still reach a gateway that
//!   is cut off in this way.
//! - A fault waits, and delays later steps, while there is no leader to strike, its node is already down, or it would
//!   destroy a quorum's data. The run is inconclusive if that takes 30 s, or if the time of a later expectation passes.
//! - Steps with the same event run in order, independently of all other steps. They count from the first occurrence of
//!   the event in the sale, one simulation step after it. `the draw begins` fires when the draw is about to be due and its
//!   group has a leader. `it` refers only to a fault with the same event.
//! - The run fails if an event has not occurred 30 s after the end of the sale and of all other steps. Events concern the first showtime.
//! - The organiser's actions run in order, and each is retried until it gets a reply. A refusal makes the run
//!   inconclusive, and so does a provider outage that no call meets. A pause lasts at most 10 s.
//! - The sale lasts until 3 s after the last step, and until every fault with a `for` has ended.
//! - Each named buyer uses HTTP from a separate machine. An action begins at its time or after that buyer's previous
//!   action, and is retried until it gets a response. `holds` and `buys` first wait in the queue, if there is one. A
//!   refusal ends the action without failing the run.
//! - With `relays = 3`, steps can name relays too: `relay-a is killed for 3 s`.
//! - A scenario has at most 2,000 steps and 30 named buyers, and no time in it exceeds an hour.

mod planning;
mod script;
pub(crate) mod settings;

pub(crate) use planning::Added;
pub(crate) use script::Script;

use crate::options::Options;
use crate::sentence::{Meaning, Who};

/// A built-in scenario.
pub struct Scenario {
    /// The scenario's name.
    pub name: &'static str,
    /// A description of what the scenario tests.
    pub about: &'static str,
    /// The contents of the scenario file.
    pub(crate) text: &'static str,
}

/// All built-in scenarios.
pub(crate) const SCENARIOS: &[Scenario] = include!(concat!(env!("OUT_DIR"), "/scenarios.rs"));

/// Returns a built-in scenario as options. Only its timed faults of a [`Kind`](crate::faults::Kind) are included.
pub fn find(name: &str) -> Option<Options> {
    let scenario = SCENARIOS.iter().find(|scenario| scenario.name == name)?;
    let plan = Script::parse(scenario.text).ok()?.plan(&Added::default()).ok()?;
    let script = plan.steps.iter().filter_map(|step| {
        let number = step.sentence.named().find_map(|who| match who {
            Who::Node(node) => Some(*node),
            Who::Gateway(number) => Some(*number as u64),
            _ => None,
        });
        let Meaning::Fault(kind) = step.sentence.meaning else { return None };
        Some((step.time()?, kind, number))
    });
    let mut options = Options { scenario: Some(scenario.name), ..plan.options };
    options.faults.script = script.collect();
    Some(options)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_scenario_is_valid_and_round_trips() {
        for Scenario { name, about, text } in SCENARIOS {
            let script = Script::parse(text).unwrap_or_else(|error| panic!("{name}: {error}"));
            script.plan(&Added::default()).unwrap_or_else(|error| panic!("{name}: {error}"));
            assert!(!about.is_empty() && script.about == *about, "{name} must open with its description");
            assert_eq!(Script::parse(&script.to_string()), Ok(script), "{name}");
        }
    }

    #[test]
    fn options_of_a_scenario_have_its_timed_faults() {
        let script = find("lagging-gateway").expect("the scenario is built in").faults.script;
        assert_eq!(script, [(std::time::Duration::from_secs(2), crate::kind::Kind::Partition, Some(2))]);
    }
}
