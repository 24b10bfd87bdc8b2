//! Validates a scenario script and builds a run's plan from it.

use super::script::Script;
use super::settings::{SETTINGS, plain};
use crate::kind::Kind;
use crate::names::{RELAYS, is_taken, visitors_name};
use crate::plan::{Plan, Step, When};
use crate::sentence::{Act, Demand, Fact, Meaning, Span, Who};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use std::time::Duration;
use vestibule_engine::{GroupId, Method};

/// How long a sale goes on after its last step, unless its length is set.
const AFTER_LAST: Duration = Duration::from_secs(3);
/// The maximum number of named buyers. Each has a machine, and the network needs a link for every pair of machines.
const PEOPLE_MAX: usize = 30;

/// The hosts that a custom simulation has added.
#[derive(Debug, Clone, Default)]
pub(crate) struct Added {
    pub(crate) services: Vec<&'static str>,
    pub(crate) workloads: Vec<&'static str>,
}

impl Script {
    /// Builds the run's plan. `Err` names the invalid setting or step.
    pub(crate) fn plan(&self, added: &Added) -> Result<Plan, String> {
        let mut plan = plain();
        for setting in SETTINGS {
            // A scenario has random faults and clerks only if it asks for them.
            let unset = ["faults", "clerks"].contains(&setting.name).then_some(setting.plain);
            if let Some(value) = self.settings.get(setting.name).map(String::as_str).or(unset) {
                (setting.apply)(&mut plan, value).map_err(|error| format!("`{} = {value}`: {error}", setting.name))?;
            }
        }
        plan.steps.clone_from(&self.steps);
        let options = &mut plan.options;
        match self.last_time() {
            Some(last) if !self.settings.contains_key("sale") => {
                let faults = self.steps.iter().filter(|step| step.sentence.kind().is_some());
                let ends = faults.filter_map(|step| Some(step.when.time()? + step.sentence.span?));
                options.chaos = ends.fold(options.chaos.max(last + AFTER_LAST), Duration::max);
                plan.sale = options.chaos;
            }
            Some(last) if last > plan.sale => {
                return Err(format!("`sale = {}` ends before the step at {}", Span(plan.sale), Span(last)));
            }
            _ => {}
        }
        if !self.settings.contains_key("spares") && !self.settings.contains_key("like") {
            let takers = self.steps.iter().filter(|step| step.sentence.kind().is_some_and(Kind::takes_spare));
            options.spares = takers.take(16).count() as u64;
        }
        let is_flooded = options
            .faults
            .kinds()
            .chain(self.steps.iter().filter_map(|step| step.sentence.kind()))
            .any(|kind| kind == Kind::Overload);
        if is_flooded && !self.settings.contains_key("proposals") {
            options.bound_proposals();
        }
        options.base_skew_ms.resize((options.nodes + options.spares) as usize, 0);
        demand(&mut plan);
        let people = plan.named_buyers();
        if people.len() > PEOPLE_MAX {
            return Err(format!("too many named buyers: got {}, expected at most {PEOPLE_MAX}", people.len()));
        }
        for step in &plan.steps {
            check(step, &plan, &people, added).map_err(|error| format!("`{step}`: {error}"))?;
        }
        Ok(plan)
    }
}

/// Copies the expectations about the whole sale into the options.
fn demand(plan: &mut Plan) {
    let (demands, mut moments) = (&mut plan.options.demands, Vec::new());
    for Step { sentence, .. } in &plan.steps {
        match sentence.meaning {
            Meaning::Demand(Demand::Answers) => demands.answers = true,
            Meaning::Demand(Demand::Outcomes) => demands.outcomes = true,
            Meaning::Demand(Demand::Calm) => demands.calm_after = sentence.span,
            Meaning::Demand(Demand::ShortOfMemory) => demands.short_of_memory = true,
            Meaning::Demand(Demand::Came(moment)) => moments.push(moment),
            _ => {}
        }
    }
    demands.moments = moments.leak();
}

/// Checks that everything a step names exists and that its numbers are in range.
fn check(step: &Step, plan: &Plan, people: &BTreeSet<String>, added: &Added) -> Result<(), String> {
    let (sentence, options) = (&step.sentence, &plan.options);
    let group = |group: GroupId| within("group", group.0.into(), 0..=options.groups.into());
    sentence.group.map_or(Ok(()), group)?;
    for who in sentence.named() {
        match who {
            Who::Node(node) => within("node", *node, 1..=options.nodes + options.spares)?,
            Who::Gateway(number) => within("gateway", *number as u64, 1..=options.gateways as u64)?,
            Who::Leader(of) | Who::Follower(of) => group(*of)?,
            Who::Named(name) => check_name(name, sentence.meaning, plan, people, added)?,
            _ => {}
        }
    }
    let is_open = |who: &Who| matches!(who, Who::AnyNode | Who::AnyLeader | Who::AnyGateway | Who::Follower(_));
    let amount = sentence.amount.map(i64::unsigned_abs);
    let limit = |what, range| amount.map_or(Ok(()), |amount| within(what, amount, range));
    match sentence.meaning {
        Meaning::Fact(_) if sentence.named().any(is_open) => Err("name one machine, or write `it`".to_owned()),
        Meaning::Fact(Fact::HasLeader(_) | Fact::Leads(_) | Fact::IsLedByOther | Fact::Runs(_))
            if step.when == When::End =>
        {
            Err("all nodes lose power and restart before the end: expect this `at` or `by` a time".to_owned())
        }
        _ if sentence.who.is_some() && sentence.who == sentence.other && !sentence.named().any(is_open) => {
            Err("both sides name the same machine".to_owned())
        }
        Meaning::Act(Act::Join) if options.market.methods[0] == Method::Passthrough => {
            Err("the sale has no queue: set `line = fifo`".to_owned())
        }
        Meaning::Act(_) => limit("number of seats", 1..=4),
        Meaning::Fault(Kind::Loss) => limit("percentage", 1..=100),
        // Nothing is guaranteed beyond these limits: nodes treat a larger skew as a clock jump, and tokens allow one
        // minute.
        Meaning::Fault(Kind::ClockSkew) => limit("offset in ms of a clock that does not jump", 1..=450),
        Meaning::Fault(Kind::ClockJump) => limit("jump in ms", 600..=3_600_000),
        Meaning::Fault(Kind::GatewayClock) => limit("offset in ms", 1..=20_000),
        Meaning::Fault(Kind::ExpiredCertificate) => Ok(()),
        Meaning::Fault(_) => limit("delay in ms", 1..=10_000),
        _ => Ok(()),
    }
}

fn check_name(
    name: &str,
    meaning: Meaning,
    plan: &Plan,
    people: &BTreeSet<String>,
    added: &Added,
) -> Result<(), String> {
    let is_service = added.services.contains(&name) || RELAYS[..plan.options.relays].contains(&name);
    let is_host = is_service
        || added.workloads.contains(&name)
        || (1..=plan.options.web.hosts).any(|number| visitors_name(number) == name);
    match meaning {
        Meaning::Act(_) if is_host || is_taken(name) => {
            Err(format!("`{name}` is taken: choose another name for the buyer"))
        }
        Meaning::Fault(Kind::Kill) if !is_service => Err(format!("`{name}` is not a node, gateway or service")),
        Meaning::Fault(_) | Meaning::Fact(Fact::Runs(_)) if is_host => Ok(()),
        _ if people.contains(name) => Ok(()),
        _ => Err(format!("there is no `{name}`: a named buyer needs at least one action")),
    }
}

fn within(what: &str, number: u64, range: RangeInclusive<u64>) -> Result<(), String> {
    let wrong = || format!("the {what} has to be from {} to {}", range.start(), range.end());
    range.contains(&number).then_some(()).ok_or_else(wrong)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::options::Options;

    fn plan(text: &str) -> Result<Plan, String> {
        Script::parse(text)?.plan(&Added { services: vec!["shop"], workloads: Vec::new() })
    }

    #[test]
    fn seed_script_matches_its_seed() {
        for seed in 0..20 {
            let planned = Script::of_seed(seed).plan(&Added::default()).expect("the script is valid");
            assert_eq!(format!("{planned:?}"), format!("{:?}", Plan::of(Options::of(seed))));
        }
    }

    #[test]
    fn steps_determine_faults_spares_and_sale_length() {
        let planned = plan("at 9 s: node 2 loses its disks\nat 9 s: shop is killed").expect("the script is valid");
        assert_eq!((planned.options.spares, planned.sale), (1, Duration::from_secs(12)));
        assert_eq!(
            plan("at 1 s: node 1 is killed for 20 s").expect("the script is valid").sale,
            Duration::from_secs(21)
        );
        assert!(plan("like = seed 2").expect("the script is valid").options.faults.weights.is_empty());
    }

    #[test]
    fn invalid_scenarios_are_rejected() {
        for (text, words) in [
            ("nodes = 2", "`nodes = 2`: `2` is not a number from 3 to 7"),
            ("line = long", "not one of `none`, `fifo`, `draw`"),
            ("latency = 9 ms to 2 ms", "not from 9 ms"),
            ("faults = random", "add `like = seed 7`"),
            ("sale = 2 s\nat 3 s: a node hangs", "ends before the step at 3 s"),
            ("at 1 s: node 4 is killed", "`at 1 s: node 4 is killed`: the node has to be from 1 to 3"),
            ("at 1 s: the leader of g2 hangs", "the group has to be from 0 to 1"),
            ("at 1 s: gateway 2 is stopped", "the gateway has to be"),
            ("at 1 s: node 1 is cut off from node 1", "both sides"),
            ("at 1 s: the clock of node 1 is off by 5 s", "does not jump"),
            ("at 1 s: ann buys 1 seat\nin the end: expect anne has tickets", "there is no `anne`"),
            ("at 1 s: ann buys 1 seat\nat 2 s: ann is killed", "not a node, gateway or service"),
            ("at 1 s: ann joins the line", "the sale has no queue"),
            ("at 1 s: operator buys 1 seat", "is taken"),
            ("in the end: expect node 1 leads g1", "all nodes lose power"),
            ("at 1 s: expect a node is down", "name one machine"),
        ] {
            let error = plan(text).expect_err(text);
            assert!(error.contains(words), "{error}");
        }
    }
}
