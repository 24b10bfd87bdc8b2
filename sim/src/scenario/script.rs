//! Parses and formats scenario files.

use super::settings::{ADAPTERS, SETTINGS};
use crate::options::lasting::{Disaster, LastingFault};
use crate::plan::{
    Step, When, adapter_of_seed, browsers_of_seed, clerks_of_seed, has_small_ballot, tout_tours_of_seed,
};
use crate::sentence::{Meaning, Sentence, Span, Who, read_span};
use std::collections::BTreeMap;
use std::fmt;
use std::time::Duration;

/// The maximum number of steps in a scenario.
const STEPS_MAX: usize = 2_000;
/// The maximum length of a non-comment line, in characters.
const LINE_LEN_MAX: usize = 200;

/// A step's event, and what `it` means in the later steps with that event.
type Antecedent = (Option<Sentence>, Option<Who>);

/// A parsed scenario file.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Script {
    /// The comment at the top of the file.
    pub(crate) about: String,
    pub(crate) settings: BTreeMap<&'static str, String>,
    pub(crate) steps: Vec<Step>,
}

impl Script {
    /// The script equivalent to a seed's run.
    pub(crate) fn of_seed(seed: u64) -> Self {
        let adapter = ADAPTERS.iter().find(|(_, adapter)| *adapter == adapter_of_seed(seed));
        Self::default()
            .with("adapter", adapter.map_or("", |(name, _)| name))
            .with("browsers", browsers_of_seed(seed))
            .with("like", format!("seed {seed}"))
            .with("faults", "random")
            .with("balancing", "random")
            .with("small ballot", if has_small_ballot(seed) { "yes" } else { "no" })
            .with("tout tours", tout_tours_of_seed(seed))
            .with("clerks", clerks_of_seed(seed))
            .with("liveness", LastingFault::of_seed(seed).map_or("no", LastingFault::name))
            .with("disaster", Disaster::of_seed(seed).map_or("no", Disaster::name))
    }

    /// Overrides one setting.
    pub(crate) fn with(mut self, setting: &'static str, value: impl ToString) -> Self {
        self.settings.insert(setting, value.to_string());
        self
    }

    /// Parses a script. `Err` gives the first invalid line and the reason.
    pub(crate) fn parse(text: &str) -> Result<Self, String> {
        let text = text.trim_start_matches('\u{feff}');
        let top = text.lines().map_while(|line| line.strip_prefix('#')).map(str::trim);
        let mut script = Self { about: top.collect::<Vec<_>>().join(" "), ..Self::default() };
        let mut its = Vec::new();
        for (index, line) in text.lines().enumerate() {
            let line = line.split('#').next().unwrap_or_default().trim();
            if !line.is_empty() {
                script.parse_line(line, &mut its).map_err(|error| format!("line {}: {error}", index + 1))?;
            }
        }
        Ok(script)
    }

    fn parse_line(&mut self, line: &str, its: &mut Vec<Antecedent>) -> Result<(), String> {
        if line.chars().nth(LINE_LEN_MAX).is_some() {
            return Err(format!("it is longer than {LINE_LEN_MAX} characters"));
        }
        let line = line.to_lowercase();
        match (line.split_once('='), line.split_once(':')) {
            (Some((name, value)), _) => self.parse_setting(name.trim(), value.trim()),
            (_, Some((when, what))) => self.parse_step(when.trim(), what.trim(), its),
            _ => {
                Err(format!("`{line}` is neither a setting, as `nodes = 5`, nor a step, as `at 3 s: node 2 is killed`"))
            }
        }
    }

    fn parse_setting(&mut self, name: &str, value: &str) -> Result<(), String> {
        // Extensions copy this name from `examples/kiosk.rs`.
        let name = if name == "line" { "queue" } else { name };
        let Some(setting) = SETTINGS.iter().find(|setting| setting.name == name) else {
            let names: Vec<&str> = SETTINGS.iter().map(|setting| setting.name).collect();
            return Err(format!("there is no setting `{name}`. There are: {}", names.join(", ")));
        };
        match self.settings.insert(setting.name, value.to_owned()) {
            Some(_) => Err(format!("`{name}` is set twice")),
            None => Ok(()),
        }
    }

    fn parse_step(&mut self, when: &str, what: &str, its: &mut Vec<Antecedent>) -> Result<(), String> {
        let (when, trigger) = parse_when(when)?;
        let it = its.iter().rfind(|(event, _)| *event == trigger).and_then(|(_, it)| it.clone());
        let before = self.steps.iter().rev().filter(|step| step.trigger == trigger).find_map(|step| match step.when {
            When::At(at) => Some(at),
            _ => None,
        });
        if let Some(before) = before.filter(|before| when.time().is_some_and(|time| time < *before)) {
            return Err(format!("steps must be in order of time, but an earlier one is at {}", Span(before)));
        }
        if self.steps.len() == STEPS_MAX {
            return Err(format!("a scenario has at most {STEPS_MAX} steps"));
        }
        let expected = what.strip_prefix("expect ").map(|fact| fact.strip_prefix("that ").unwrap_or(fact));
        let sentence = match expected {
            Some(fact) => Sentence::read(fact, it.as_ref(), Meaning::is_expectation)?,
            None if Sentence::read(what, it.as_ref(), |it| matches!(it, Meaning::Fact(_))).is_ok() => {
                return Err(format!("write `expect {what}`"));
            }
            None => Sentence::read(what, it.as_ref(), |it| it.is_fault() || it.is_action())?,
        };
        match (sentence.meaning, when) {
            (meaning, When::By(_) | When::End) if !meaning.is_expectation() => {
                return Err("faults and actions come `at` a time or `when` an event occurs; only expectations accept \
                            `by`, `within` or `in the end`"
                    .to_owned());
            }
            (Meaning::Demand(_), When::At(_) | When::By(_)) => {
                return Err("this expectation covers the whole sale: expect it `in the end`".to_owned());
            }
            (Meaning::Fault(_) | Meaning::Pause, _) => {
                let named = match sentence.who.iter().chain(&sentence.other).find(|who| **who != Who::Others) {
                    Some(Who::It) => it,
                    Some(Who::List(_)) => None,
                    named => named.cloned(),
                };
                its.push((trigger.clone(), named));
            }
            _ => {}
        }
        self.steps.push(Step { when, trigger, sentence });
        Ok(())
    }

    /// The time of the last timed step.
    pub(crate) fn last_time(&self) -> Option<Duration> {
        self.steps.iter().filter_map(Step::time).max()
    }
}

/// Parses the part of a step before the colon: its time, and the event from which that counts.
fn parse_when(text: &str) -> Result<(When, Option<Sentence>), String> {
    let event = |text| Sentence::read(text, None, |it| matches!(it, Meaning::Trigger(_))).map(Some);
    match (text.split_once(' '), text.split_once(" after ")) {
        (Some(("at" | "in", "the end")), _) => Ok((When::End, None)),
        (Some(("at", time)), _) => Ok((When::At(read_span(time)?), None)),
        (Some(("by", time)), _) => Ok((When::By(read_span(time)?), None)),
        (Some(("when", what)), _) => Ok((When::At(Duration::ZERO), event(what)?)),
        (_, Some((time, what))) => match time.strip_prefix("within ") {
            Some(time) => Ok((When::By(read_span(time)?), event(what)?)),
            None => Ok((When::At(read_span(time)?), event(what)?)),
        },
        _ => Err(format!(
            "`{text}` is none of `at 3 s`, `by 3 s`, `when EVENT`, `3 s after EVENT`, `within 3 s after EVENT` and \
             `in the end`"
        )),
    }
}

impl fmt::Display for Script {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if !self.about.is_empty() {
            writeln!(f, "# {}\n", self.about)?;
        }
        for (name, value) in SETTINGS.iter().filter_map(|setting| self.settings.get_key_value(setting.name)) {
            writeln!(f, "{name} = {value}")?;
        }
        if !self.settings.is_empty() && !self.steps.is_empty() {
            writeln!(f)?;
        }
        self.steps.iter().try_for_each(|step| writeln!(f, "{step}"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn editor_specific_formatting_is_accepted() {
        let saved = "\u{feff}# Two\r\n# lines\r\n\r\nNodes=5 # of them\r\n\tAt 3s:  node 2 is killed\r\n";
        let script = Script::parse(saved).expect("the script parses");
        assert_eq!(script.to_string(), "# Two lines\n\nnodes = 5\n\nat 3 s: node 2 is killed\n");
    }

    #[test]
    fn triggered_steps_round_trip() {
        let text = "at 5 s: ann pays\n\
                    when the draw begins: the disk of the leader of g1 is full for 4 s\n\
                    2 s after ann gets a hold: the provider is down\n\
                    within 9 s after the draw begins: expect the draw is published\n";
        assert_eq!(Script::parse(text).map(|script| script.to_string()).as_deref(), Ok(text));
    }

    #[test]
    fn setting_of_the_documented_example_is_accepted() {
        assert_eq!(Script::parse("line = none").expect("the script parses").to_string(), "queue = none\n");
    }

    #[test]
    fn errors_include_the_line_number() {
        for (text, words) in [
            ("\nnodez = 3", "line 2: there is no setting `nodez`"),
            ("nodes = 3\nnodes = 4", "line 2: `nodes` is set twice"),
            ("node 2 is killed", "neither a setting"),
            ("after 3 s: node 2 is killed", "none of `at 3 s`"),
            ("when the draw ends: node 2 is killed", "the draw begins"),
            ("within 3 s after the draw begins: node 2 is killed", "only expectations accept"),
            ("2 s after the queue opens: ann pays\nwhen the queue opens: ann orders", "an earlier one is at 2 s"),
            ("at 1 s: node 1 crashes\nwhen the queue opens: it is paused", "`it` means the target"),
            ("at 1 s: nodes 1 and 2 crash\nat 2 s: it is paused", "`it` means the target"),
            ("at 3: node 2 is killed", "`3` is not a duration"),
            ("at 3 s: node 2 is killed\nat 2 s: node 1 is killed", "an earlier one is at 3 s"),
            ("in the end: node 2 is killed", "come `at` a time"),
            ("in the end: ann has tickets", "write `expect ann has tickets`"),
            ("at 1 s: expect the cluster answered every request", "expect it `in the end`"),
            ("at 1 s: all nodes lose power\nat 2 s: it is killed", "line 2: `it` means the target"),
            (&"at 1 s: a node hangs\n".repeat(STEPS_MAX + 1), "at most 2000 steps"),
            (&"x".repeat(201), "longer than 200"),
        ] {
            let error = Script::parse(text).expect_err(text);
            assert!(error.contains(words), "{error}");
        }
    }
}
