//! Linearizability of commands: clients' replies match a replay of the log.
//!
//! [`player`](crate::player) does the replay. Each reply must equal the replayed reply at its reported position. That
//! position must be later than every position that any client had observed when the call began. Node states must equal
//! the replayed state at the same index, and the replayed state must pass its audit.

use super::{Checker, Observation, StateDigest};
use crate::history::{Answer, Call, Happening};
use crate::player::Played;
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_cluster::Position;
use vestibule_engine::{GroupId, Reply, RequestId};

/// Checks that clients' replies and node states match a replay of the log.
#[derive(Default)]
pub struct Replay {
    groups: BTreeMap<GroupId, Replayed>,
    /// For each group the latest index in any reply to a client.
    latest_indexes: BTreeMap<GroupId, u64>,
    /// The latest index seen by any client when each call began.
    floors: BTreeMap<usize, u64>,
}

#[derive(Default)]
struct Replayed {
    /// The term of each entry, and the state after it.
    states: BTreeMap<u64, (u64, [u8; 32])>,
    replies: BTreeMap<(u64, RequestId), Vec<Reply>>,
    /// Replies and states whose log position has not been replayed yet.
    open_replies: Vec<(Arc<Call>, Reply, Position)>,
    open_states: Vec<StateDigest>,
}

impl Replayed {
    fn take(&mut self, played: &Played) -> Result<(), String> {
        let index = played.position.index;
        played.audit.clone().map_err(|what| format!("{} after entry {index}: {what}", played.group))?;
        for reported in &played.commands {
            if let Some(request) = reported.request {
                self.replies.entry((index, request)).or_default().push(reported.reply.clone());
            }
        }
        self.states.insert(index, (played.position.term, played.digest));
        Ok(())
    }

    fn check_pending(&mut self) -> Result<(), String> {
        let open = std::mem::take(&mut self.open_replies);
        for (call, reply, at) in open {
            let Some((term, _)) = self.states.get(&at.index) else {
                self.open_replies.push((call, reply, at));
                continue;
            };
            let reported =
                || format!("call #{} ({}) was answered at {}.{}", call.number, call.ask.name(), at.term, at.index);
            if *term != at.term {
                return Err(format!("{}, but that entry has term {term}", reported()));
            }
            let given = self.replies.get(&(at.index, call.request)).map_or(&[][..], Vec::as_slice);
            if !given.contains(&reply) {
                return Err(format!("{} with {reply:?}, but replaying the log gives {given:?}", reported()));
            }
        }
        let open = std::mem::take(&mut self.open_states);
        for state in open {
            match self.states.get(&state.applied.index) {
                Some((_, digest)) if *digest == state.digest => {}
                Some(_) => {
                    return Err(format!(
                        "{}: the state of node {} after entry {} differs from a replay of the log",
                        state.group, state.node, state.applied.index
                    ));
                }
                None => self.open_states.push(state),
            }
        }
        Ok(())
    }
}

impl Checker for Replay {
    fn name(&self) -> &'static str {
        "replay"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        for played in &observation.played {
            self.groups.entry(played.group).or_default().take(played)?;
        }
        for state in &observation.digests {
            self.groups.entry(state.group).or_default().open_states.push(state.clone());
        }
        for happening in &observation.happenings {
            match happening {
                Happening::Called(call) => {
                    let received = self.latest_indexes.get(&call.group).copied().unwrap_or(0);
                    self.floors.insert(call.number, received);
                }
                Happening::Answered { call, answer, .. } => {
                    let floor = self.floors.remove(&call.number).unwrap_or(0);
                    let (Answer::Reply(_, at) | Answer::Read(_, at) | Answer::LookUp(_, at)) = answer else { continue };
                    let received = self.latest_indexes.entry(call.group).or_default();
                    *received = at.index.max(*received);
                    let Answer::Reply(reply, at) = answer else { continue };
                    if at.index <= floor {
                        return Err(format!(
                            "call #{} was answered at {}.{}, but a client had seen entry {floor} before the call began",
                            call.number, at.term, at.index
                        ));
                    }
                    self.groups.entry(call.group).or_default().open_replies.push((call.clone(), reply.clone(), *at));
                }
            }
        }
        self.groups.values_mut().try_for_each(Replayed::check_pending)
    }

    fn finish(&mut self, _last: &Observation) -> Result<(), String> {
        for (id, group) in &self.groups {
            if let Some((call, _, at)) = group.open_replies.first() {
                return Err(format!(
                    "{id}: call #{} was answered at {}.{}, which no node applied",
                    call.number, at.term, at.index
                ));
            }
            if let Some(state) = group.open_states.first() {
                return Err(format!(
                    "{id}: node {} has applied entry {}, which the checker never observed",
                    state.node, state.applied.index
                ));
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::Stage;
    use super::*;
    use crate::history::Ask;
    use std::time::Duration;
    use vestibule_cluster::Consistency;
    use vestibule_engine::{Refusal, SeatId, ShardAnswer, ShardQuery, UserId};
    use vestibule_raft::wal::LogPosition;

    /// Puts a showtime on sale and holds a seat. Returns the snapshot that contains the call.
    fn asked() -> (Replay, Observation) {
        let mut stage = Stage::without_queue();
        let mut checker = Replay::default();
        checker.observe(&stage.open()).expect("the unmodified history is valid");
        (checker, stage.hold(UserId(7), &[SeatId(4)]))
    }

    #[test]
    fn detects_reply_differing_from_replay() {
        let change = |change: fn(&mut Reply, &mut Position)| {
            let (mut checker, mut observation) = asked();
            for happening in &mut observation.happenings {
                if let Happening::Answered { answer: Answer::Reply(reply, at), .. } = happening {
                    change(reply, at);
                }
            }
            checker.observe(&observation)
        };
        change(|_, _| {}).expect("the unmodified reply is valid");
        change(|reply, _| reply.result = Err(Refusal::NoSuchShowtime)).expect_err("a changed reply must fail");
        change(|_, at| at.term = 9).expect_err("a changed term must fail");
    }

    #[test]
    fn an_answer_from_the_past_is_noticed() {
        let (mut checker, mut observation) = asked();
        for happening in &mut observation.happenings {
            if let Happening::Answered { answer: Answer::Reply(_, at), .. } = happening {
                at.index = 1;
            }
        }
        checker.observe(&observation).expect_err("a call must be ordered after earlier replies");
    }

    #[test]
    fn detects_reply_older_than_earlier_read() {
        let check = |index| {
            let (mut checker, observation) = asked();
            let request = Ask::Read(ShardQuery::Showtimes, Consistency::AppliedMin(0));
            let at = Duration::ZERO;
            let group = observation.played[0].group;
            let call = Arc::new(Call { number: 99, by: String::new(), group, request: RequestId(0), ask: request, at });
            let answer = Answer::Read(Box::new(ShardAnswer::Showtimes(Vec::new())), Position { term: 1, index });
            let happenings = vec![Happening::Called(call.clone()), Happening::Answered { call, answer, at }];
            checker
                .observe(&Observation { happenings, ..Observation::default() })
                .expect("a read may return any position");
            checker.observe(&observation)
        };
        let held = asked().1.played[0].position.index;
        check(held - 1).expect("a call may follow the observed position");
        check(held).expect_err("a position must not be seen before its call");
    }

    #[test]
    fn detects_results_still_pending_at_end() {
        let (mut checker, mut observation) = asked();
        observation.played.clear();
        checker.observe(&observation).expect("a reply may precede the observed entry");
        checker.finish(&observation).expect_err("a reply's entry must be in the log by the end");
    }

    #[test]
    fn detects_state_differing_from_replay() {
        let state = |observation: &Observation, digest| {
            let group = observation.played[0].group;
            let index = observation.played[0].position.index;
            vec![StateDigest { node: 1, group, applied: LogPosition { term: 1, node: 1, index }, digest }]
        };
        let (mut checker, mut observation) = asked();
        observation.digests = state(&observation, observation.played[0].digest);
        checker.observe(&observation).expect("the state matches the replay");
        let (mut checker, mut observation) = asked();
        observation.digests = state(&observation, [0; 32]);
        checker.observe(&observation).expect_err("a state that differs from the replay must fail");
    }

    #[test]
    fn detects_failed_audit() {
        let (mut checker, mut observation) = asked();
        observation.played[0].audit = Err("one seat too many".to_owned());
        checker.observe(&observation).expect_err("a failed audit must be reported");
    }
}
