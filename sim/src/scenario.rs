//! Runs that are written down: who does what and when, and what has to be true. `docs/scenarios.md` is the manual.
//!
//! A seed draws its options and faults, so it tests something else as soon as the code draws one more number. A
//! scenario fixes its faults and keeps testing the same thing. So a bug that a seed has found is kept as a scenario, or
//! as a test next to the faulty code. Every file in `sim/scenarios/` is built in, and `just sim` plays all.

mod planning;
mod script;
pub(crate) mod settings;

pub(crate) use planning::Added;
pub(crate) use script::Script;

use crate::options::Options;
use crate::plan::When;
use crate::sentence::Who;

/// A scenario that is built in.
pub struct Scenario {
    /// Its name.
    pub name: &'static str,
    /// What it shows.
    pub about: &'static str,
    /// Its file.
    pub(crate) text: &'static str,
}

/// All scenarios that are built in.
pub const SCENARIOS: &[Scenario] = include!(concat!(env!("OUT_DIR"), "/scenarios.rs"));

/// A scenario that is built in, as far as options can say it: of its steps only the faults, with the time and the node.
pub fn find(name: &str) -> Option<Options> {
    let scenario = SCENARIOS.iter().find(|scenario| scenario.name == name)?;
    let plan = Script::parse(scenario.text).ok()?.plan(&Added::default()).ok()?;
    let script = plan.steps.iter().filter_map(|step| {
        let number = step.sentence.named().find_map(|who| match who {
            Who::Node(node) => Some(*node),
            Who::Gateway(number) => Some(*number as u64),
            _ => None,
        });
        let When::At(at) = step.when else { return None };
        Some((at, step.sentence.kind()?, number))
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
            assert!(!about.is_empty() && script.about == *about, "{name} says in its first lines what it shows");
            assert_eq!(Script::parse(&script.to_string()), Ok(script), "{name}");
            assert!(find(name).is_some_and(|options| !options.faults.script.is_empty()), "{name}");
        }
    }
}
