//! Validates a scenario script and builds a run's plan from it.

use super::script::Script;
use super::settings::{SETTINGS, plain};
use crate::kind::Kind;
use crate::names::{RELAYS, is_taken, visitors_name};
use crate::pause::PAUSE_MAX;
use crate::plan::{Plan, Step, When};
use crate::sentence::{Act, Demand, Fact, Meaning, OrganiserAct, Sentence, Span, Trigger, Who};
use crate::venue::{find_seat, layout};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use std::time::Duration;
use vestibule_engine::{GroupId, Method};

/// How long a sale goes on after its last step, unless its length is set.
const AFTER_LAST: Duration = Duration::from_secs(3);
/// The maximum number of named buyers. Each has a machine, and the network needs a link for every pair of machines.
const PEOPLE_MAX: usize = 30;
/// Even with `like`, a scenario has these settings only if it asks for them.
const NOT_INHERITED: [&str; 9] =
    ["faults", "clerks", "adapter", "browsers", "liveness", "disaster", "balancing", "small ballot", "tout tours"];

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
            let unset = NOT_INHERITED.contains(&setting.name).then_some(setting.plain);
            if let Some(value) = self.settings.get(setting.name).map(String::as_str).or(unset) {
                (setting.apply)(&mut plan, value).map_err(|error| format!("`{} = {value}`: {error}", setting.name))?;
            }
        }
        plan.steps.clone_from(&self.steps);
        if plan.tour.is_some() && !plan.has_staff {
            return Err("only the staff sell a `tour`: remove `staff = no`".to_owned());
        }
        let options = &mut plan.options;
        match self.last_time() {
            Some(last) if !self.settings.contains_key("sale") => {
                let faults = self.steps.iter().filter(|step| step.sentence.meaning.is_fault());
                let ends = faults.filter_map(|step| Some(step.time()? + step.sentence.span?));
                options.chaos = ends.fold(options.chaos.max(last + AFTER_LAST), Duration::max);
                plan.sale = options.chaos;
            }
            Some(last) if last > plan.sale => {
                return Err(format!("`sale = {}` ends before the step at {}", Span(plan.sale), Span(last)));
            }
            _ => {}
        }
        if !self.settings.contains_key("spares") && !self.settings.contains_key("like") {
            let faults = self.steps.iter().flat_map(|step| step.sentence.for_each_member());
            let takers = faults.filter(|fault| fault.kind().is_some_and(Kind::takes_spare));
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
            let mut sentences = step.trigger.iter().chain([&step.sentence]);
            sentences
                .try_for_each(|sentence| check(sentence, step.when, &plan, &people, added))
                .map_err(|error| format!("`{step}`: {error}"))?;
        }
        Ok(plan)
    }
}

/// Copies the expectations about the whole sale into the options.
fn demand(plan: &mut Plan) {
    let demands = &mut plan.options.demands;
    let mut moments = Vec::new();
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

/// Checks that everything a sentence names exists and that its numbers are in range.
fn check(sentence: &Sentence, when: When, plan: &Plan, people: &BTreeSet<String>, added: &Added) -> Result<(), String> {
    let options = &plan.options;
    if let Some(seat) = sentence.seats.iter().find(|seat| find_seat(&layout(options.seats), seat).is_none()) {
        return Err(format!("the venue has no seat {seat}"));
    }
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
    let specific: Vec<&Who> = sentence.named().filter(|who| !is_open(who)).collect();
    let has_queue = options.market.methods[0] != Method::Passthrough;
    match sentence.meaning {
        Meaning::Fact(_) | Meaning::Trigger(_) if matches!(sentence.who, Some(Who::List(_))) => {
            Err("only faults and actions accept a list: write one step for each".to_owned())
        }
        Meaning::Fact(_) if sentence.named().any(is_open) => Err("name one machine, or write `it`".to_owned()),
        Meaning::Fact(Fact::HasLeader(_) | Fact::Leads(_) | Fact::IsLedByOther | Fact::Runs(_) | Fact::IsBalanced)
            if when == When::End =>
        {
            Err("all nodes lose power and restart before the end: expect this `at` or `by` a time".to_owned())
        }
        _ if specific.iter().enumerate().any(|(at, who)| specific[..at].contains(who)) => {
            Err("a machine or buyer is named twice, in one list or on both sides".to_owned())
        }
        Meaning::Act(Act::Join) | Meaning::Trigger(Trigger::QueueOpened | Trigger::Admitted) if !has_queue => {
            Err("the sale has no queue: set `queue = fifo`".to_owned())
        }
        Meaning::Fact(Fact::DrawPublished(_)) | Meaning::Trigger(Trigger::DrawBegins | Trigger::DrawPublished)
            if options.market.methods[0] != Method::Draw =>
        {
            Err("the sale has no draw: set `queue = draw`".to_owned())
        }
        Meaning::Trigger(Trigger::ExclusionBegins | Trigger::ExclusionRefunds | Trigger::ExclusionUndone)
            if plan.tout_tours == 0 =>
        {
            Err("nobody is excluded: set `tout tours = 9`".to_owned())
        }
        Meaning::Fact(Fact::IsBalanced) if options.balancing.is_none() => {
            Err("the nodes are not balanced automatically: set `balancing = yes`".to_owned())
        }
        Meaning::Act(_) if sentence.seats.len() > 4 => Err("a buyer names at most 4 seats".to_owned()),
        Meaning::Act(_) => limit("number of seats", 1..=4),
        Meaning::Organise(OrganiserAct::SetRate) => limit("rate per minute", 1..=60_000),
        Meaning::Pause if sentence.span.is_some_and(|span| span > PAUSE_MAX) => {
            Err(format!("a pause lasts at most {}", Span(PAUSE_MAX)))
        }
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
    fn scenario_has_the_balancing_of_its_seed_only_on_request() {
        let seed = (0..20).find(|seed| Options::of(*seed).balancing.is_some()).expect("most seeds balance");
        let balancing = |more| plan(&format!("like = seed {seed}\n{more}")).map(|it| it.options.balancing.is_some());
        assert_eq!(["", "balancing = random"].map(balancing), [Ok(false), Ok(true)]);
    }

    #[test]
    fn invalid_scenarios_are_rejected() {
        for (text, words) in [
            ("nodes = 2", "`nodes = 2`: `2` is not a number from 3 to 7"),
            ("when an exclusion begins: node 1 is killed", "set `tout tours = 9`"),
            ("queue = long", "not one of `none`, `fifo`, `draw`"),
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
            ("when the draw begins: node 1 is killed", "the sale has no draw"),
            ("when anne gets tickets: node 1 is killed", "there is no `anne`"),
            ("at 1 s: ann holds seat Z99", "the venue has no seat Z99"),
            ("at 1 s: node 1 and node 2 are partitioned from node 2", "named twice"),
            ("at 1 s: expect node 1 and node 2 are down", "only faults and actions accept a list"),
            ("at 1 s: node 1 is paused for 11 s", "at most 10 s"),
            ("at 1 s: operator buys 1 seat", "is taken"),
            ("in the end: expect node 1 leads g1", "all nodes lose power"),
            ("by 9 s: expect the nodes are balanced", "set `balancing = yes`"),
            ("at 1 s: expect a node is down", "name one machine"),
        ] {
            let error = plan(text).expect_err(text);
            assert!(error.contains(words), "{error}");
        }
    }
}
