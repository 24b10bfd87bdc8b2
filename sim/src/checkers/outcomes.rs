//! Each request id has one outcome. A retry gets the first reply through any gateway or leader, and nothing is applied
//! twice. A request reported as not applied is never applied, earlier or later. A request may be applied again only
//! once its group's retention limits allow its id to be evicted.

use super::{Checker, Observation};
use crate::history::{Answer, Ask, Call, Happening};
use crate::player::CommandResult;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use vestibule_engine::{Event, GroupId, Millis, Outcome, Refusal, RequestId, Timestamp};

/// A group's retention of request ids.
#[derive(Debug, Default)]
struct RequestRetention {
    /// Log time.
    now: Timestamp,
    /// Requests so far.
    count: u64,
    /// The lowest retention limits so far, by count and by age. `None` if the defaults were never changed.
    least: Option<(u64, Millis)>,
}

impl RequestRetention {
    /// Whether a request with this time and number may have been evicted by now.
    fn may_evict(&self, at: Timestamp, number: u64) -> bool {
        self.least.is_some_and(|(count, age)| self.count - number > count || at.0 + age.0 <= self.now.0)
    }
}

/// The first application of a request, or the first since its id was evicted.
#[derive(Debug)]
struct First {
    ask: Ask,
    result: Result<Outcome, Refusal>,
    at: Timestamp,
    number: u64,
}

/// Checks that each request id has one outcome and is applied at most once while it is retained.
#[derive(Default)]
pub struct Outcomes {
    first: BTreeMap<(GroupId, RequestId), First>,
    memories: BTreeMap<GroupId, RequestRetention>,
    /// Requests applied again after their ids were evicted.
    reapplied: BTreeSet<(GroupId, RequestId)>,
    /// The first reply that clients got.
    first_replies: BTreeMap<(GroupId, RequestId), (Ask, Result<Outcome, Refusal>)>,
    /// The calls with each request id. An id has several calls if the earlier ones were definitely not applied.
    calls: BTreeMap<(GroupId, RequestId), Vec<Arc<Call>>>,
    /// The numbers of the calls reported as not applied.
    not_done: BTreeSet<usize>,
}

/// Whether a deadline can cause this event, regardless of the command.
fn falls_due(event: &Event) -> bool {
    matches!(
        event,
        Event::PrequeueStarted
            | Event::QueueOpened
            | Event::QueueClosed
            | Event::DrawPublished(_)
            | Event::EntrantsFixed(_)
            | Event::QueueAdmitted { .. }
            | Event::QueueRecalled { .. }
            | Event::DeadlinesMoved { .. }
            | Event::AdmissionExtended { .. }
            | Event::AdmissionExpired { .. }
            | Event::ClaimsMissed { .. }
            | Event::AdmissionDone { .. }
            | Event::HoldExpired { .. }
            | Event::OrderExpired { .. }
            | Event::SeatsBlocked { .. }
            | Event::WaitlistExpired { .. }
            | Event::WaitlistOffered { .. }
            | Event::SeatsHeld { .. }
    )
}

impl Outcomes {
    fn check(&mut self, group: GroupId, reported: &CommandResult) -> Result<(), String> {
        let Some(request) = reported.request else { return Ok(()) };
        let memory = self.memories.entry(group).or_default();
        memory.count += 1;
        let at = memory.now;
        let number = memory.count;
        let said = || First { ask: reported.ask.clone(), result: reported.reply.result.clone(), at, number };
        let Some(First { ask, result, at, number }) = self.first.get(&(group, request)) else {
            self.first.insert((group, request), said());
            if reported.reply.replayed {
                return Err(format!("{group}: the first attempt of {request:?} was answered as a retry"));
            }
            return Ok(());
        };
        if reported.is_anew {
            if !memory.may_evict(*at, *number) {
                return Err(format!("{group}: {request:?} was evicted too early"));
            }
            self.first.insert((group, request), said());
            self.reapplied.insert((group, request));
            return Ok(());
        }
        if *ask == reported.ask && *result != reported.reply.result {
            return Err(format!("{group}: {request:?} had the outcome {result:?}, then {:?}", reported.reply.result));
        }
        if *ask == reported.ask && !reported.reply.replayed {
            return Err(format!("{group}: {request:?} was applied twice"));
        }
        if let Some(record) = reported.events.iter().find(|record| !falls_due(&record.event)) {
            return Err(format!("{group}: a retry of {request:?} emitted event {}", record.sequence));
        }
        Ok(())
    }

    /// An applied request must belong to a call that did not end as `NotDone`.
    fn check_done(&self, id: (GroupId, RequestId)) -> Result<(), String> {
        let Some(First { ask: request, .. }) = self.first.get(&id) else { return Ok(()) };
        // Requests without a known call are the nodes' own.
        let mut calls = self.calls.get(&id).into_iter().flatten().filter(|call| call.ask == *request).peekable();
        match calls.peek().map(|call| call.number) {
            Some(number) if calls.all(|call| self.not_done.contains(&call.number)) => {
                Err(format!("{}: {:?} was applied, but call #{number} reported the request as not applied", id.0, id.1))
            }
            _ => Ok(()),
        }
    }

    fn record_answer(&mut self, call: &Arc<Call>, answer: &Answer) -> Result<(), String> {
        let id = (call.group, call.request);
        match answer {
            Answer::Reply(reply, _) => {
                let first = || (call.ask.clone(), reply.result.clone());
                let (request, received) = self.first_replies.entry(id).or_insert_with(first);
                // A different command under the same id is refused, which says nothing about the first one.
                if *request == call.ask && *received != reply.result && !self.reapplied.contains(&id) {
                    return Err(format!(
                        "call #{} returned {:?}, but the same request had returned {received:?}",
                        call.number, reply.result
                    ));
                }
                Ok(())
            }
            Answer::NotDone(_) => {
                self.not_done.insert(call.number);
                self.check_done(id)
            }
            Answer::Read(..) | Answer::LookUp(..) | Answer::Unknown => Ok(()),
        }
    }
}

impl Checker for Outcomes {
    fn name(&self) -> &'static str {
        "outcomes"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        // A command may be applied in the step in which its call began, so process calls first.
        for happening in &observation.happenings {
            if let Happening::Called(call) = happening
                && matches!(call.ask, Ask::Shard(_) | Ask::Directory(_))
            {
                self.calls.entry((call.group, call.request)).or_default().push(call.clone());
            }
        }
        for played in &observation.played {
            let memory = self.memories.entry(played.group).or_default();
            memory.now = memory.now.max(played.at.unwrap_or_default());
            for record in played.events() {
                if let Event::LimitsChanged { requests_max, request_age_max, .. } = record.event {
                    let (count, age) = memory.least.unwrap_or((requests_max, request_age_max));
                    memory.least = Some((count.min(requests_max), age.min(request_age_max)));
                }
            }
            for reported in &played.commands {
                self.check(played.group, reported)?;
                reported.request.map_or(Ok(()), |request| self.check_done((played.group, request)))?;
            }
        }
        for happening in &observation.happenings {
            if let Happening::Answered { call, answer, .. } = happening {
                self.record_answer(call, answer)?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::Stage;
    use super::*;
    use vestibule_engine::{SeatId, SetLimits, ShardCommand, UserId};

    #[test]
    fn a_request_with_two_outcomes_is_noticed() {
        let mut stage = Stage::without_queue();
        stage.open();
        let first = stage.hold(UserId(7), &[SeatId(4)]);
        let again = stage.repeat();
        let mut checker = Outcomes::default();
        checker.observe(&first).expect("the first outcome is valid");
        checker.observe(&again).expect("a retry may repeat the outcome");
        let mut done_again = again.clone();
        done_again.played[0].commands[0].reply.replayed = false;
        checker.observe(&done_again).expect_err("applying a request twice must fail");
        let mut other = again.clone();
        other.played[0].commands[0].reply.result = Ok(Outcome::Done);
        checker.observe(&other).expect_err("a second, different outcome must fail");
        let mut release = again;
        let hold = vestibule_engine::HoldId::new(stage.group(), 1);
        let mut record = first.played[0].commands[0].events[0].clone();
        record.event = Event::HoldReleased { hold, places: vestibule_engine::Places::default() };
        release.played[0].commands[0].events.push(record);
        checker.observe(&release).expect_err("a retry must have no effect");
        Outcomes::default().observe(&stage.repeat()).expect_err("a repeat requires an earlier request");
    }

    #[test]
    fn detects_premature_eviction() {
        let mut stage = Stage::without_queue();
        stage.open();
        let span = Millis(2_000);
        let limits = SetLimits { request_age_max: Some(span), ..SetLimits::default() };
        let limits = stage.run(ShardCommand::SetLimits(limits));
        let first = stage.hold(UserId(7), &[SeatId(4)]);
        stage.set_time(1 + span.0);
        let anew = stage.repeat();
        assert!(anew.played[0].commands[0].is_anew);
        let check = |observations: &[&Observation]| {
            let mut checker = Outcomes::default();
            observations.iter().try_for_each(|observation| checker.observe(observation))
        };
        check(&[&limits, &first, &anew]).expect("an evicted request may be applied again");
        check(&[&first, &anew]).expect_err("eviction requires retention limits");
        let mut early = anew;
        early.played[0].at = Some(Timestamp(span.0));
        check(&[&limits, &first, &early]).expect_err("early eviction must fail");
    }

    #[test]
    fn detects_conflicting_replies() {
        let mut stage = Stage::without_queue();
        stage.open();
        let observation = stage.hold(UserId(7), &[SeatId(4)]);
        let mut checker = Outcomes::default();
        let mut received = Observation { happenings: observation.happenings.clone(), ..Observation::default() };
        checker.observe(&received).expect("the first outcome is valid");
        checker.observe(&received).expect("a retry may repeat the outcome");
        for happening in &mut received.happenings {
            if let Happening::Answered { answer: Answer::Reply(reply, _), .. } = happening {
                reply.result = Ok(Outcome::Done);
            }
        }
        checker.observe(&received).expect_err("a second, different outcome must fail");
    }
    #[test]
    fn detects_applied_request_reported_as_not_done() {
        let mut stage = Stage::without_queue();
        stage.open();
        let observation = stage.hold(UserId(7), &[SeatId(4)]);
        let Happening::Called(call) = observation.happenings[0].clone() else { unreachable!("a call begins first") };
        let called = |number| Happening::Called(Arc::new(Call { number, ..(*call).clone() }));
        let refused = |number| {
            let call = Arc::new(Call { number, ..(*call).clone() });
            let answer = Answer::NotDone("no leader".to_owned());
            Happening::Answered { call, answer, at: observation.at }
        };
        let done = Observation { happenings: Vec::new(), ..observation.clone() };
        let check = |observations: [Option<Vec<Happening>>; 3]| {
            let mut checker = Outcomes::default();
            let mut observations = observations.into_iter().map(|happenings| match happenings {
                Some(happenings) => Observation { happenings, ..Observation::default() },
                None => done.clone(),
            });
            observations.try_for_each(|observation| checker.observe(&observation))
        };
        check([Some(vec![called(1)]), None, Some(vec![])]).expect("an unanswered request may be applied");
        check([Some(vec![called(1), refused(1)]), None, None]).expect_err("a rejected call must not apply later");
        check([Some(vec![called(1)]), None, Some(vec![refused(1)])]).expect_err("an applied call must not be rejected");
        let again = || vec![called(1), refused(1), called(2)];
        check([Some(again()), None, Some(vec![])]).expect("a retried request may be applied");
        check([Some(again()), None, Some(vec![refused(2)])]).expect_err("a rejected retry must not be applied");
        check([None, Some(vec![]), Some(vec![])]).expect("a request without a recorded call is allowed");
    }
}
