//! Generates shrink candidates: slightly smaller variants of a scenario.
//!
//! Named buyers' actions and expectations are always kept, as is the timing of a scenario that has either. Removing a
//! payment, for example, would fail an expectation without revealing a bug.

use crate::plan::{Plan, Step, When};
use crate::scenario::Script;
use crate::sentence::Span;
use std::time::Duration;

/// A smaller scenario, and what was changed.
pub(super) struct Candidate {
    pub(super) change: String,
    pub(super) script: Script,
}

/// Durations are never shrunk below this.
const SPAN_MIN: Duration = Duration::from_millis(250);

fn is_fault(step: &Step) -> bool {
    step.sentence.meaning.is_fault()
}

/// All candidates, largest reduction first.
pub(super) fn candidates(script: &Script, plan: &Plan) -> Vec<Candidate> {
    let faults: Vec<usize> = (0..script.steps.len()).filter(|index| is_fault(&script.steps[*index])).collect();
    let without = |gone: &[usize]| {
        let steps = script.steps.iter().enumerate().filter(|(index, _)| !gone.contains(index));
        let change = match gone {
            [one] => format!("without `{}`", script.steps[*one]),
            _ => format!("without {} faults from `{}` on", gone.len(), script.steps[gone[0]]),
        };
        Candidate { change, script: Script { steps: steps.map(|(_, step)| step.clone()).collect(), ..script.clone() } }
    };
    let sizes = std::iter::successors(Some(faults.len()), |size| (*size > 1).then(|| size.div_ceil(2)));
    let mut all: Vec<Candidate> =
        sizes.filter(|size| *size > 0).flat_map(|size| faults.chunks(size)).map(without).collect();
    all.extend(fewer(script, plan));
    if script.steps.iter().all(|step| is_fault(step) && step.trigger.is_none()) {
        all.extend(shorter(script, plan));
    }
    all
}

/// Candidates with fewer buyers, fewer machines or fewer non-default settings.
fn fewer(script: &Script, plan: &Plan) -> Vec<Candidate> {
    let options = &plan.options;
    let counts = [
        ("visitors", options.web.visitors, 0),
        ("buyers", options.buyers, 0),
        ("visitor machines", options.web.hosts, 1),
        ("gateways", options.gateways, 1),
        ("clerks", plan.clerks, 0),
        ("browsers", plan.browsers, 0),
        ("tout tours", plan.tout_tours, 0),
        ("accounts", options.accounts, 0),
        ("relays", options.relays, 0),
        ("showtimes", options.showtimes, 1),
        ("groups", options.groups as usize, 1),
        ("zones", options.zones as usize, 0),
        ("nodes", options.nodes as usize, 3),
        ("spares", options.spares as usize, 0),
    ];
    let mut values = Vec::new();
    for (name, count, least) in counts {
        let mut lower = vec![least, (count / 2).max(least), count.saturating_sub(1).max(least)];
        lower.dedup();
        values.extend(lower.into_iter().filter(|lower| *lower < count).map(|lower| (name, lower.to_string())));
    }
    let is_unset = |name| script.settings.contains_key("like") && !script.settings.contains_key(name);
    let plainer = [
        ("upgrade", "no", options.upgrade.is_some()),
        ("clocks", "right", options.base_skew_ms.iter().any(|skew| *skew != 0)),
        ("organiser", "idle", !plan.is_organiser_idle),
        ("back-office", "no", plan.has_back_office),
        ("balancing", "no", options.balancing.is_some()),
        ("small ballot", "no", plan.has_small_ballot),
        ("staff", "no", plan.has_staff),
        ("liveness", "no", plan.liveness.is_some()),
        ("disaster", "no", plan.disaster.is_some()),
        ("adapter", "simulated", plan.adapter.is_some()),
        ("provider", "reliable", is_unset("provider")),
        ("tuning", "usual", is_unset("tuning")),
        ("queue", "none", is_unset("queue")),
        ("quiet period", "0 s", !plan.lull.is_zero()),
    ];
    values.extend(
        plainer.into_iter().filter(|(.., is_other)| *is_other).map(|(name, value, _)| (name, value.to_owned())),
    );
    let set =
        |(name, value)| Candidate { change: format!("{name} = {value}"), script: script.clone().with(name, value) };
    values.into_iter().map(set).collect()
}

/// Candidates with less time before a fault, during a fault, or after the last fault.
fn shorter(script: &Script, plan: &Plan) -> Vec<Candidate> {
    let half = |span: Duration| Duration::from_millis(span.as_millis() as u64 / 2);
    let times: Vec<Duration> = script.steps.iter().filter_map(|step| step.when.time()).chain([plan.sale]).collect();
    let mut all = Vec::new();
    for (index, time) in times.iter().enumerate().rev() {
        let gap = *time - index.checked_sub(1).map_or(Duration::ZERO, |before| times[before]);
        for less in [gap.saturating_sub(SPAN_MIN), half(gap)].into_iter().filter(|less| *less >= SPAN_MIN) {
            let mut script = script.clone().with("sale", Span(plan.sale - less));
            for (step, time) in script.steps.iter_mut().zip(&times).skip(index) {
                step.when = When::At(*time - less);
            }
            all.push(Candidate { change: format!("{} less before {}", Span(less), Span(*time)), script });
        }
    }
    for (index, step) in script.steps.iter().enumerate() {
        if let Some(span) = step.sentence.span.map(half).filter(|span| *span >= SPAN_MIN) {
            let mut script = script.clone();
            script.steps[index].sentence.span = Some(span);
            all.push(Candidate { change: format!("half as long: `{step}`"), script });
        }
    }
    all
}

/// Truncates the script at the time of the failure.
pub(super) fn cut(script: &Script, plan: &Plan, failure: Duration) -> Script {
    let mut cut = script.clone();
    cut.steps.retain(|step| !is_fault(step) || step.time().is_none_or(|time| time <= failure));
    let needed = failure.max(cut.last_time().unwrap_or_default());
    if needed < plan.sale { cut.with("sale", Span(needed)) } else { script.clone() }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::Added;

    fn read(text: &str) -> (Script, Plan) {
        let script = Script::parse(text).expect("the script parses");
        let plan = script.plan(&Added::default()).expect("the script is playable");
        (script, plan)
    }

    #[test]
    fn every_candidate_is_smaller_so_that_shrinking_ends() {
        let steps = "at 2 s: node 1 hangs for 3 s\nat 7 s: a node is killed\nat 7 s: node 2 is drained";
        let (start, _) = read(&format!("like = seed 7\nsale = 9 s\nquiet period = 4 s\n{steps}"));
        for pick in [<[Candidate]>::first, <[Candidate]>::last] {
            let mut script = start.clone();
            let rounds = (0..200).position(|_| {
                let (_, plan) = read(&script.to_string());
                pick(&candidates(&script, &plan)).map(|next| script = next.script.clone()).is_none()
            });
            assert!(rounds.is_some() && script.steps.is_empty(), "{script}");
        }
    }

    #[test]
    fn actions_and_expectations_keep_their_times() {
        let (script, plan) = read("at 2 s: node 1 hangs\nat 5 s: ann buys 1 seat\nby 9 s: expect ann has tickets");
        let all = candidates(&script, &plan);
        assert!(
            all.iter().any(|it| it.script.steps.len() == 2)
                && all.iter().all(|it| it.script.steps.ends_with(&script.steps[1..]))
        );
        assert_eq!(cut(&script, &plan, Duration::from_secs(1)).steps, script.steps[1..]);
    }
}
