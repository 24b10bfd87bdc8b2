//! Read consistency. A linearizable read is at least as new as every reply received by any client before the read
//! began. Any other read is at least as new as its requested position and its client's earlier replies; clients record
//! the higher of the two.
//!
//! Every read of a shard or the directory matches a log replay at the position that it reports. A deadline long overdue
//! at that position implies an outage, so the read shows the item as still active.

use super::paging::is_valid_page;
use super::{Checker, Observation};
use crate::clock::{EPOCH, LOG_TIME_AHEAD_MAX};
use crate::history::{Answer, Ask, Call, Happening};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use vestibule_cluster::{Consistency, Position};
use vestibule_engine::{
    Directory, DirectoryAnswer, Envelope, GroupId, Shard, ShardAnswer, StateMachine, Timestamp, codec,
};
use vestibule_raft::types::Batch;
use vestibule_raft::wal::{EntryBody, LogPosition};

/// Checks that every read is as recent as its consistency level requires and matches a replay of the log.
#[derive(Default)]
pub struct Reads {
    /// For each group the latest index in any reply.
    latest_indexes: BTreeMap<GroupId, u64>,
    /// The minimum log index that each read must reflect.
    floors: BTreeMap<usize, u64>,
    /// The log of each group.
    log: BTreeMap<GroupId, BTreeMap<u64, (LogPosition, EntryBody)>>,
    /// Read results, keyed by their reported position.
    answers: BTreeMap<GroupId, BTreeMap<u64, Vec<Read>>>,
}

struct Read {
    call: Arc<Call>,
    term: u64,
    content: Content,
    /// When the response arrived.
    at: Duration,
}

impl Read {
    /// The possible clock readings of the responding node.
    fn times(&self) -> impl Iterator<Item = Timestamp> {
        let millis = |at: Duration| (EPOCH + at).as_millis() as u64;
        let ahead = LOG_TIME_AHEAD_MAX.as_millis() as u64;
        (millis(self.call.at) - ahead..=millis(self.at) + ahead).map(Timestamp)
    }
}

/// The result of a read.
#[derive(Debug, PartialEq)]
enum Content {
    Shard(ShardAnswer),
    Directory(DirectoryAnswer),
}

/// Evaluates a query on a shard at this time.
fn of_shard(shard: &Shard, request: &Ask, at: Timestamp) -> Option<Content> {
    let Ask::Read(query, _) = request else { return None };
    Some(Content::Shard(shard.query_at(at, query)))
}

fn of_directory(directory: &Directory, request: &Ask, at: Timestamp) -> Option<Content> {
    let Ask::LookUp(query, _) = request else { return None };
    Some(Content::Directory(directory.query_at(at, query)))
}

/// Whether a read gave what the log gives. `read` answers a request from the log.
fn matches_log(ask: &Ask, content: &Content, read: impl Fn(&Ask) -> Option<Content>) -> bool {
    if read(ask).as_ref() == Some(content) {
        return true;
    }
    let (Ask::Read(query, consistency), Content::Shard(page)) = (ask, content) else { return false };
    is_valid_page(query, page, |query| match read(&Ask::Read(query.clone(), *consistency))? {
        Content::Shard(answer) => Some(answer),
        Content::Directory(_) => None,
    })
}

impl Reads {
    /// Replays the log of a group from its beginning, and repeats every query at its position.
    fn replay_queries<M: StateMachine>(
        &self,
        group: GroupId,
        answers: &BTreeMap<u64, Vec<Read>>,
        read: fn(&M, &Ask, Timestamp) -> Option<Content>,
    ) -> Result<(), String> {
        let nothing = BTreeMap::new();
        let log = self.log.get(&group).unwrap_or(&nothing);
        let mut machine = M::new(group);
        let mut next = 0;
        for (&index, reads) in answers {
            while next <= index {
                let said = |what: &str| format!("{group}: entry {next}, which a read depends on, {what}");
                let (_, body) = log.get(&next).ok_or_else(|| said("was never applied"))?;
                if let EntryBody::Batch(bytes) = body {
                    let (at, commands) =
                        Batch::from_bytes(bytes.clone()).unpack().map_err(|error| said(&error.to_string()))?;
                    let commands: Result<Vec<Envelope<M::Command>>, _> =
                        commands.iter().map(|command| codec::decode(command)).collect();
                    machine.apply(at, &commands.map_err(|error| said(&error.to_string()))?);
                }
                next += 1;
            }
            for known in reads {
                let Read { call, term, content, .. } = known;
                let is_right = |at| matches_log(&call.ask, content, |ask| read(&machine, ask, at));
                // If a deadline is overdue, the result depends on the time.
                let is_so = is_right(machine.now())
                    || machine.next_due().is_some_and(|due| known.times().any(|at| at > due && is_right(at)));
                if !is_so || log[&index].0.term != *term {
                    let right = read(&machine, &call.ask, machine.now());
                    return Err(format!(
                        "call #{} read {content:?} as of {term}.{index}, where the log gives {right:?}",
                        call.number
                    ));
                }
            }
        }
        Ok(())
    }
}

impl Checker for Reads {
    fn name(&self) -> &'static str {
        "reads"
    }

    fn observe(&mut self, observation: &Observation) -> Result<(), String> {
        for entry in &observation.applied {
            let log = self.log.entry(entry.group).or_default();
            log.entry(entry.position.index).or_insert_with(|| (entry.position, entry.body.clone()));
        }
        for happening in &observation.happenings {
            match happening {
                Happening::Called(call) => {
                    let (Ask::Read(_, consistency) | Ask::LookUp(_, consistency)) = call.ask else { continue };
                    let floor = match consistency {
                        Consistency::Linearizable => self.latest_indexes.get(&call.group).copied().unwrap_or(0),
                        Consistency::AppliedMin(index) => index,
                    };
                    self.floors.insert(call.number, floor);
                }
                Happening::Answered { call, answer, at: now } => {
                    let floor = self.floors.remove(&call.number).unwrap_or(0);
                    let (content, at) = match answer {
                        Answer::Reply(_, at) => (None, *at),
                        Answer::Read(answer, at) => (Some(Content::Shard((**answer).clone())), *at),
                        Answer::LookUp(answer, at) => (Some(Content::Directory((**answer).clone())), *at),
                        Answer::Unknown | Answer::NotDone(_) => continue,
                    };
                    let Position { term, index } = at;
                    if index < floor {
                        return Err(format!(
                            "call #{} was read as of {term}.{index}, and had to show {floor}",
                            call.number
                        ));
                    }
                    if let Some(content) = content {
                        let read = Read { call: call.clone(), term, content, at: *now };
                        self.answers.entry(call.group).or_default().entry(index).or_default().push(read);
                    }
                    let received = self.latest_indexes.entry(call.group).or_default();
                    *received = index.max(*received);
                }
            }
        }
        Ok(())
    }

    fn finish(&mut self, _last: &Observation) -> Result<(), String> {
        self.answers.iter().try_for_each(|(&group, answers)| match group {
            GroupId::DIRECTORY => self.replay_queries(group, answers, of_directory),
            _ => self.replay_queries(group, answers, of_shard),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::super::stage::Stage;
    use super::*;
    use vestibule_engine::{
        CreateOrganisation, DirectoryCommand, DirectoryQuery, RequestId, SeatId, ShardQuery, UserId,
    };

    #[test]
    fn a_stale_read_is_noticed() {
        let mut stage = Stage::without_queue();
        let read = |consistency, index| {
            let request = Ask::Read(ShardQuery::Showtimes, consistency);
            let at = Duration::ZERO;
            let call =
                Call { number: 99, by: String::new(), group: GroupId(1), request: RequestId(0), ask: request, at };
            let call = Arc::new(call);
            let answer = Answer::Read(Box::new(ShardAnswer::Showtimes(Vec::new())), Position { term: 1, index });
            let happenings = vec![Happening::Called(call.clone()), Happening::Answered { call, answer, at }];
            Observation { happenings, ..Observation::default() }
        };
        let mut checker = Reads::default();
        checker.observe(&stage.open()).expect("entry 3 is acknowledged");
        checker.observe(&read(Consistency::Linearizable, 3)).expect("an up-to-date read is valid");
        checker.observe(&read(Consistency::AppliedMin(0), 1)).expect("a relaxed read may be stale");
        checker.observe(&read(Consistency::Linearizable, 2)).expect_err("a linearizable read must not be stale");
        checker.observe(&read(Consistency::AppliedMin(1), 1)).expect("the read is at the requested position");
        checker.observe(&read(Consistency::AppliedMin(2), 1)).expect_err("a read must reach the requested position");
    }

    #[test]
    fn detects_wrong_shard_read() {
        let mut stage = Stage::without_queue();
        let query = ShardQuery::Seats(stage.showtime());
        let mut checker = Reads::default();
        checker
            .observe(&Observation { applied: stage.first_entries.clone(), ..Observation::default() })
            .expect("the first entries are valid");
        let opened = stage.open();
        let index = opened.applied.last().expect("opening a sale applies entries").position.index;
        let before = stage.replicas(&[1])[&(1, stage.group())].query(&query).expect("the query succeeds");
        checker.observe(&opened).expect("the unmodified history is valid");
        checker.observe(&stage.hold(UserId(7), &[SeatId(4)])).expect("the unmodified history is valid");
        let mut read = |index: u64| {
            let request = Ask::Read(query.clone(), Consistency::AppliedMin(0));
            let at = Duration::ZERO;
            let group = GroupId(1);
            let call = Arc::new(Call { number: 99, by: String::new(), group, request: RequestId(0), ask: request, at });
            let answer = Answer::Read(Box::new(before.clone()), Position { term: 1, index });
            let happenings = vec![Happening::Called(call.clone()), Happening::Answered { call, answer, at }];
            checker.observe(&Observation { happenings, ..Observation::default() }).expect("reads are compared later");
            checker.finish(&Observation::default())
        };
        read(index).expect("the read matches the log at its position");
        read(index + 1).expect_err("a read that misses the hold must fail");
    }
    #[test]
    fn detects_wrong_directory_read() {
        let group = GroupId::DIRECTORY;
        let by = UserId(1);
        let command = DirectoryCommand::CreateOrganisation(CreateOrganisation { by, name: "The House".to_owned() });
        let envelope = Envelope { request: Some(RequestId(1)), command };
        let batch = Batch::new(Timestamp(1), &[codec::encode(&envelope).into()]);
        let entry = |index, body| crate::checkers::AppliedEntry {
            node: 1,
            group,
            position: LogPosition { term: 1, node: 1, index },
            body,
        };
        let applied = vec![entry(0, EntryBody::Blank), entry(1, EntryBody::Batch(batch.bytes().clone()))];
        let query = DirectoryQuery::Organisations;
        let mut directory = Directory::new(group);
        let before = directory.query(&query);
        directory.apply(Timestamp(1), &[envelope]);
        let after = directory.query(&query);
        let read = |answer: &DirectoryAnswer| {
            let mut checker = Reads::default();
            let at = Duration::ZERO;
            let request = Ask::LookUp(query.clone(), Consistency::AppliedMin(0));
            let call = Arc::new(Call { number: 99, by: String::new(), group, request: RequestId(0), ask: request, at });
            let answer = Answer::LookUp(Box::new(answer.clone()), Position { term: 1, index: 1 });
            let happenings = vec![Happening::Called(call.clone()), Happening::Answered { call, answer, at }];
            checker.observe(&Observation { applied: applied.clone(), happenings, ..Observation::default() })?;
            checker.finish(&Observation::default())
        };
        read(&after).expect("the read matches the log at its position");
        read(&before).expect_err("a read that misses the organisation must fail");
    }
}
