//! Runs a scenario's steps. The timed steps form one sequence, and the steps that wait for the same event form another.
//! A fault that cannot be injected yet, such as killing the leader during an election, blocks the rest of its sequence.

mod facts;
mod organiser;
mod triggers;

use crate::checkers::{Observation, Violation};
use crate::faults::Faults;
use crate::plan::{Plan, Step, When};
use crate::plant::Plant;
use crate::sentence::{Meaning, Sentence, Span, Who};
use crate::trace::Trace;
use crate::web::person::Person;
use crate::workload::Shop;
use facts::Facts;
use organiser::ScriptedOrganiser;
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;
use std::time::Duration;
use triggers::Occurrences;
use vestibule_engine::UserId;

/// How long a fault may wait to be injected, and an event may take after all other steps.
const TIMEOUT: Duration = Duration::from_secs(30);
/// The retry interval for a waiting fault.
const RETRY: Duration = Duration::from_millis(20);
/// How long the sale goes on after a triggered step, unless its fault lasts longer.
const AFTER_TRIGGERED: Duration = Duration::from_secs(3);

/// Why a scenario cannot go on.
pub(crate) enum Halt {
    /// An expectation failed, or an event never occurred.
    Wrong(Violation),
    /// A fault could not be injected, or was injected too late for a subsequent expectation.
    Stuck(String),
}

/// The steps that count from the same moment.
#[derive(Default)]
struct Sequence {
    trigger: Option<Sentence>,
    /// How often the event had occurred before the sale.
    occurred_before: Option<u64>,
    /// The time in the sale from which the steps count, once the event has occurred.
    start: Option<Duration>,
    todo: VecDeque<Step>,
    /// The times of the first and the latest attempt at the next step.
    tried: Option<(Duration, Duration)>,
    /// The target of the last fault.
    it: Option<Who>,
}

/// An expectation that does not hold yet.
struct Expectation {
    step: Step,
    /// The step's sentence, with the pronoun `it` resolved.
    fact: Sentence,
    /// The deadline in the sale. `None` is the end of the run.
    deadline: Option<Duration>,
}

pub(crate) struct Director {
    trace: Trace,
    shop: Shop,
    has_steps: bool,
    sequences: Vec<Sequence>,
    awaited: Vec<Expectation>,
    people: BTreeMap<String, Rc<Person>>,
    organiser: Option<ScriptedOrganiser>,
    facts: Facts,
    occurrences: Occurrences,
    /// The faults injected so far.
    injected: Vec<Step>,
    /// The time in the sale until which steps have run, or their effects last.
    busy_until: Duration,
    /// The planned length of the sale.
    sale: Duration,
    now: Duration,
}

impl Director {
    /// Creates the director. Each named buyer gets a separate machine, and so does an organiser with actions.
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
        let has_organiser = plan.steps.iter().any(|step| matches!(step.sentence.meaning, Meaning::Organise(_)));
        Self {
            trace: trace.clone(),
            shop: shop.clone(),
            has_steps: !plan.steps.is_empty(),
            sequences: sequences(&plan.steps),
            awaited: Vec::new(),
            people,
            organiser: has_organiser.then(|| ScriptedOrganiser::start(&plan.options, plant, shop)),
            facts: Facts::default(),
            occurrences: Occurrences::new(plan.options.tick),
            injected: Vec::new(),
            busy_until: Duration::ZERO,
            sale: plan.sale,
            now: Duration::ZERO,
        }
    }

    /// Whether only `in the end` steps remain.
    pub(crate) fn is_done(&self) -> bool {
        self.sequences.iter().all(|sequence| sequence.todo.is_empty())
            && self.awaited.iter().all(|expected| expected.deadline.is_none())
            && self.now >= self.busy_until
    }

    /// An injected fault that has not taken effect, if any.
    pub(crate) fn without_effect(&self, plant: &Plant) -> Option<&Step> {
        self.injected.iter().find(|step| step.sentence.kind().is_some_and(|kind| plant.tally.of(kind) == 0))
    }

    /// Describes a provider outage that no call met, or an action that the organiser could not perform.
    pub(crate) fn missed_step(&self) -> Option<String> {
        let outage = self.injected.iter().find(|step| step.sentence.meaning == Meaning::ProviderOutage);
        let outage = outage.filter(|_| !self.shop.web.books.has_outage_taken_effect());
        outage.map(|step| format!("`{step}` never took effect")).or_else(|| self.organiser.as_ref()?.failure())
    }

    pub(crate) fn observe(&mut self, observation: &Observation) {
        if self.has_steps {
            self.facts.observe(observation);
            self.occurrences.observe(observation);
        }
    }

    /// Runs the steps that are due. `now` is relative to the start of the sale.
    pub(crate) fn act(&mut self, now: Duration, faults: &mut Faults, plant: &mut Plant) -> Result<(), Halt> {
        self.now = now;
        let mut sequences = std::mem::take(&mut self.sequences);
        for sequence in &mut sequences {
            self.fire_trigger(sequence, plant);
            self.run_due_steps(sequence, faults, plant)?;
        }
        self.sequences = sequences;
        self.check_expectations(plant, Some(now)).and_then(|()| self.check_triggers()).map_err(Halt::Wrong)
    }

    /// Checks the `in the end` expectations.
    pub(crate) fn finish(&mut self, plant: &Plant) -> Result<(), Violation> {
        self.check_expectations(plant, None)
    }

    /// The user id of the buyer that a sentence names, once that buyer has signed in.
    fn user(&self, sentence: &Sentence) -> Option<UserId> {
        self.people.get(&sentence.who.as_ref()?.host()?)?.user.get()
    }

    fn fire_trigger(&self, sequence: &mut Sequence, plant: &Plant) {
        let Some(event) = sequence.trigger.as_ref().filter(|_| sequence.start.is_none()) else { return };
        let Some(catalogue) = self.shop.catalogue() else { return };
        let count = self.occurrences.count(event, catalogue.showtimes[0], self.user(event), plant);
        if count > *sequence.occurred_before.get_or_insert(count) {
            self.trace.note("world", format!("TRIGGER: {event}"));
            sequence.start = Some(self.now);
        }
    }

    /// Fails if an event has not occurred long after everything else is done.
    fn check_triggers(&self) -> Result<(), Violation> {
        let mut unfinished = self.sequences.iter().filter(|sequence| !sequence.todo.is_empty());
        let is_busy = unfinished.clone().any(|sequence| sequence.start.is_some())
            || self.awaited.iter().any(|expected| expected.deadline.is_some());
        let Some(sequence) =
            unfinished.next().filter(|_| !is_busy && self.now >= self.busy_until.max(self.sale) + TIMEOUT)
        else {
            return Ok(());
        };
        let hint = match sequence.occurred_before {
            Some(1..) => "it occurred only before the sale began",
            _ => "a longer `sale` waits longer",
        };
        let what = format!("`{}` never ran: its event did not occur in {}; {hint}", sequence.todo[0], Span(self.now));
        Err(Violation { checker: "scenario", what })
    }

    fn run_due_steps(&mut self, sequence: &mut Sequence, faults: &mut Faults, plant: &mut Plant) -> Result<(), Halt> {
        let (Some(start), now) = (sequence.start, self.now) else { return Ok(()) };
        let is_due = |step: &&Step| !matches!(step.when, When::At(at) if start + at > now);
        while let Some(step) = sequence.todo.front().filter(is_due).cloned() {
            let fill =
                |who: Option<Who>| who.and_then(|who| if who == Who::It { sequence.it.clone() } else { Some(who) });
            let written = step.sentence.clone();
            let mut sentence = Sentence { who: fill(written.who), other: fill(written.other), ..written };
            let deadline = step.when.time().map(|time| start + time);
            match sentence.meaning {
                Meaning::Act(act) => {
                    let name = sentence.who.as_ref().and_then(Who::host).unwrap_or_default();
                    self.trace.note(&name, format!("STEP {sentence}"));
                    self.people[&name].enqueue(act, sentence.clone());
                }
                Meaning::Organise(act) => {
                    self.trace.note("organiser", format!("STEP {sentence}"));
                    let order = self.user(&sentence).and_then(|user| self.facts.last_order_of(user));
                    self.organiser.iter().for_each(|organiser| organiser.enqueue(act, sentence.clone(), order));
                }
                Meaning::Fact(_) if deadline.is_some_and(|deadline| now > deadline + RETRY) => {
                    return Err(Halt::Stuck(format!(
                        "`{step}` cannot be checked: an earlier fault was delayed until {}",
                        Span(now)
                    )));
                }
                Meaning::Fact(_) => self.awaited.push(Expectation { step, fact: sentence.clone(), deadline }),
                _ => match self.try_inject(&step, &sentence, &mut sequence.tried, faults, plant)? {
                    Some(injected) => {
                        if injected.meaning != Meaning::ProviderOutage {
                            sequence.it = injected.named().find(|who| **who != Who::Others).cloned();
                        }
                        sentence = injected;
                    }
                    None => break,
                },
            }
            // The plan's length already covers the timed steps.
            let lasts = sequence.trigger.as_ref().map(|_| sentence.span.unwrap_or_default().max(AFTER_TRIGGERED));
            self.busy_until = self.busy_until.max(now + lasts.unwrap_or_default());
            sequence.todo.pop_front();
        }
        Ok(())
    }

    /// Tries to inject a fault, and returns its resolved form if it was injected.
    fn try_inject(
        &mut self,
        step: &Step,
        fault: &Sentence,
        tried: &mut Option<(Duration, Duration)>,
        faults: &mut Faults,
        plant: &mut Plant,
    ) -> Result<Option<Sentence>, Halt> {
        let now = self.now;
        if tried.is_some_and(|(_, last)| now < last + RETRY) {
            return Ok(None);
        }
        if let Some(struck) = faults.strike(fault, plant).filter(|struck| struck.meaning == fault.meaning) {
            *tried = None;
            self.injected.push(step.clone());
            return Ok(Some(struck));
        }
        let first = tried.map_or(now, |(first, _)| first);
        if tried.replace((first, now)).is_none() {
            self.trace.note("world", format!("WAITS: `{step}` cannot be injected yet"));
        }
        if now > first + TIMEOUT {
            return Err(Halt::Stuck(format!(
                "`{step}` could not be injected within {}: its target was missing, there was no spare machine, or it \
                 would have destroyed the data of a quorum",
                Span(TIMEOUT)
            )));
        }
        Ok(None)
    }

    /// Checks pending expectations at a time in the sale or, with `None`, at the end of the run.
    fn check_expectations(&mut self, plant: &Plant, now: Option<Duration>) -> Result<(), Violation> {
        for expected in std::mem::take(&mut self.awaited) {
            let Expectation { step, fact, deadline } = &expected;
            let evaluated = self.shop.catalogue().filter(|_| deadline.is_some() || now.is_none());
            match evaluated.map(|catalogue| self.facts.evaluate(fact, self.user(fact), &catalogue, plant)) {
                Some((true, _)) => self.trace.note("world", format!("TRUE: `{step}`")),
                Some((false, state)) if now.is_none() || now >= *deadline => {
                    return Err(Violation { checker: "scenario", what: format!("`{step}` does not hold: {state}") });
                }
                _ => self.awaited.push(expected),
            }
        }
        Ok(())
    }
}

/// Groups steps by their event. Expectations about the whole sale are left to the `world` module.
fn sequences(steps: &[Step]) -> Vec<Sequence> {
    let mut all: Vec<Sequence> = Vec::new();
    for step in steps.iter().filter(|step| !matches!(step.sentence.meaning, Meaning::Demand(_))) {
        let index = all.iter().position(|sequence| sequence.trigger == step.trigger).unwrap_or_else(|| {
            let start = step.trigger.is_none().then_some(Duration::ZERO);
            all.push(Sequence { trigger: step.trigger.clone(), start, ..Sequence::default() });
            all.len() - 1
        });
        let sentences = step.sentence.for_each_member().into_iter();
        all[index].todo.extend(sentences.map(|sentence| Step { sentence, ..step.clone() }));
    }
    all
}
