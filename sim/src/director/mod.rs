//! Runs a scenario's steps in order. A fault that cannot be injected yet, such as killing the leader during an
//! election, waits and blocks later steps.

mod facts;

use crate::checkers::{Look, Violation};
use crate::faults::Faults;
use crate::kind::Kind;
use crate::plan::{Plan, Step, When};
use crate::plant::Plant;
use crate::sentence::{Meaning, Sentence, Span, Who};
use crate::trace::Trace;
use crate::web::person::Person;
use crate::workload::Shop;
use facts::Facts;
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;
use std::time::Duration;

/// How long a fault may wait to be injected.
const TIMEOUT: Duration = Duration::from_secs(30);
/// The retry interval for a waiting fault.
const RETRY: Duration = Duration::from_millis(20);

/// Why a scenario cannot go on.
pub(crate) enum Halt {
    /// An expectation failed.
    Wrong(Violation),
    /// A fault could not be injected, or was injected too late for a subsequent expectation.
    Stuck(String),
}

pub(crate) struct Director {
    trace: Trace,
    todo: VecDeque<Step>,
    /// Pending expectations, each as written and with the pronoun `it` resolved.
    awaited: Vec<(Step, Sentence)>,
    people: BTreeMap<String, Rc<Person>>,
    facts: Facts,
    /// The target of the last fault.
    it: Option<Who>,
    /// The times of the first and the latest attempt at the next step.
    tried: Option<(Duration, Duration)>,
    /// The faults injected so far.
    injected: Vec<Step>,
}

impl Director {
    /// Creates the director and gives each named buyer a separate machine.
    pub(crate) fn new(plan: &Plan, plant: &mut Plant, shop: &Shop, trace: &Trace) -> Self {
        let people: BTreeMap<String, Rc<Person>> =
            plan.named_buyers().into_iter().map(|name| (name, Rc::default())).collect();
        for (name, person) in &people {
            shop.web.expect_visitors(1);
            let all = Rc::new((person.clone(), name.clone(), plan.options.clone(), shop.clone(), trace.clone()));
            plant.add_host(name, false, move || {
                let all = all.clone();
                async move {
                    let (person, name, options, shop, trace) = &*all;
                    person.run(name, options, shop, trace).await;
                    shop.web.leave();
                }
            });
        }
        // Expectations about the whole sale are checked by the `world` module.
        let todo =
            plan.steps.iter().filter(|step| !matches!(step.sentence.meaning, Meaning::Demand(_))).cloned().collect();
        let (awaited, facts, it, tried, struck) = Default::default();
        Self { trace: trace.clone(), todo, awaited, people, facts, it, tried, injected: struck }
    }

    /// Whether only `in the end` steps remain.
    pub(crate) fn is_done(&self) -> bool {
        self.todo.is_empty() && self.awaited.iter().all(|(step, _)| step.when == When::End)
    }

    /// An injected fault that has not taken effect, if any.
    pub(crate) fn without_effect(&self, plant: &Plant) -> Option<&Step> {
        self.injected.iter().find(|step| step.sentence.kind().is_some_and(|kind: Kind| plant.tally.of(kind) == 0))
    }

    pub(crate) fn observe(&mut self, look: &Look) {
        self.facts.observe(look);
    }

    /// Runs the steps that are due. `now` is relative to the start of the sale.
    pub(crate) fn act(&mut self, now: Duration, faults: &mut Faults, plant: &mut Plant) -> Result<(), Halt> {
        while let Some(step) = self.todo.front().filter(|step| !matches!(step.when, When::At(at) if at > now)).cloned()
        {
            let fill = |who: Option<Who>| who.and_then(|who| if who == Who::It { self.it.clone() } else { Some(who) });
            let Sentence { who, other, .. } = step.sentence.clone();
            let sentence = Sentence { who: fill(who), other: fill(other), ..step.sentence };
            match sentence.meaning {
                Meaning::Fault(_) if !self.try_inject(&step, &sentence, now, faults, plant)? => break,
                Meaning::Act(act) => {
                    let name = sentence.who.as_ref().and_then(Who::host).unwrap_or_default();
                    self.trace.note(&name, format!("STEP {sentence}"));
                    self.people[&name].enqueue(act, sentence.amount.unwrap_or(1) as u32);
                }
                Meaning::Fact(_) if step.when.time().is_some_and(|time| now > time + RETRY) => {
                    return Err(Halt::Stuck(format!(
                        "`{step}` cannot be checked: an earlier fault was delayed until {}",
                        Span(now)
                    )));
                }
                Meaning::Fact(_) => self.awaited.push((step, sentence)),
                _ => {}
            }
            self.todo.pop_front();
        }
        self.check_expectations(plant, |when| when.time().map(|time| now >= time)).map_err(Halt::Wrong)
    }

    /// Checks the `in the end` expectations.
    pub(crate) fn finish(&mut self, plant: &Plant) -> Result<(), Violation> {
        self.check_expectations(plant, |_| Some(true))
    }

    /// Tries to inject a fault. Returns whether it was injected.
    fn try_inject(
        &mut self,
        step: &Step,
        fault: &Sentence,
        now: Duration,
        faults: &mut Faults,
        plant: &mut Plant,
    ) -> Result<bool, Halt> {
        if self.tried.is_some_and(|(_, last)| now < last + RETRY) {
            return Ok(false);
        }
        if let Some(struck) = faults.strike(fault, plant).filter(|struck| struck.meaning == fault.meaning) {
            (self.it, self.tried) = (struck.named().find(|who| **who != Who::Others).cloned(), None);
            self.injected.push(step.clone());
            return Ok(true);
        }
        let first = self.tried.map_or(now, |(first, _)| first);
        if self.tried.replace((first, now)).is_none() {
            self.trace.note("world", format!("WAITS: `{step}` cannot come yet"));
        }
        if now > first + TIMEOUT {
            return Err(Halt::Stuck(format!(
                "`{step}` could not come within {}: there was nobody whom it names, no spare machine, or it would \
                 have taken data from a majority",
                Span(TIMEOUT)
            )));
        }
        Ok(false)
    }

    /// Checks pending expectations. `is_over` returns whether a step's time window has ended, or `None` if it has not
    /// begun.
    fn check_expectations(&mut self, plant: &Plant, is_over: impl Fn(When) -> Option<bool>) -> Result<(), Violation> {
        for (step, fact) in std::mem::take(&mut self.awaited) {
            let user = fact.who.as_ref().and_then(Who::host).and_then(|name| self.people.get(&name)?.user.get());
            match is_over(step.when).map(|is_over| (is_over, self.facts.evaluate(&fact, user, plant))) {
                Some((_, (true, _))) => self.trace.note("world", format!("TRUE: `{step}`")),
                Some((true, (false, state))) => {
                    return Err(Violation { checker: "scenario", what: format!("`{step}` does not hold: {state}") });
                }
                _ => self.awaited.push((step, fact)),
            }
        }
        Ok(())
    }
}
