//! Replays the log outside the cluster to determine the effect of every command.
//!
//! Each entry that the nodes apply is also applied here, in log order, to reference state machines that never crash,
//! load a checkpoint or install a snapshot. The engine's naive models receive the same entries and must produce the
//! same replies and events. The checkers of the sale's invariants read the results. `replay`, `agreement` and `chains`
//! check that every replica matches them.

use crate::history::Ask;
use std::collections::{BTreeMap, BTreeSet};
use vestibule_engine::model::{DirectoryModel, Model, ShardModel};
use vestibule_engine::{
    Directory, Envelope, EventRecord, GroupId, Refusal, Reply, RequestId, Shard, StateMachine, Timestamp, codec,
};
use vestibule_raft::types::{Batch, NodeId};
use vestibule_raft::wal::{EntryBody, LogPosition};

/// An entry that a node has newly applied.
#[derive(Debug, Clone)]
pub struct AppliedEntry {
    /// The node that applied the entry.
    pub node: NodeId,
    /// The group.
    pub group: GroupId,
    /// The entry's position in the log.
    pub position: LogPosition,
    /// The entry's content.
    pub body: EntryBody,
}

/// Whether the state is hashed and audited after this entry. Both read the whole state, so doing them after every entry
/// would dominate the run time. An error in the state persists, so the next check finds it.
pub fn is_examined(index: u64) -> bool {
    index.is_multiple_of(16)
}

/// The result of replaying one command.
#[derive(Debug, Clone)]
pub struct CommandResult {
    /// The request id. Ticks have none.
    pub request: Option<RequestId>,
    /// The command.
    pub ask: Ask,
    /// The reply.
    pub reply: Reply,
    /// Whether the request id was applied before and has since been evicted.
    pub is_anew: bool,
    /// The events emitted by the command and by deadlines that fell due.
    pub events: Vec<EventRecord>,
}

/// The result of replaying one entry.
#[derive(Debug, Clone)]
pub struct Played {
    /// The entry's group.
    pub group: GroupId,
    /// The entry's position in the log.
    pub position: LogPosition,
    /// The entry's log time; `None` if it has no commands.
    pub at: Option<Timestamp>,
    /// Events from deadlines that fell due before the first command.
    pub due: Vec<EventRecord>,
    /// The entry's commands, in order.
    pub commands: Vec<CommandResult>,
    /// The state's digest after the entry, or zeroes if none was computed: see [`is_examined`].
    pub digest: [u8; 32],
    /// The result of the state machine's audit after the entry, if one ran: see [`is_examined`].
    pub audit: Result<(), String>,
}

impl Played {
    /// All events of this entry, in order.
    pub fn events(&self) -> impl Iterator<Item = &EventRecord> {
        self.due.iter().chain(self.commands.iter().flat_map(|reported| &reported.events))
    }
}

trait Machine {
    fn apply(&mut self, batch: &Batch) -> Result<(Timestamp, Vec<EventRecord>, Vec<CommandResult>), String>;
    fn digest(&self) -> [u8; 32];
    fn audit(&self) -> Result<(), String>;
    fn reloaded(&self) -> Result<[u8; 32], String>;
    fn next_due(&self) -> Option<Timestamp>;
}

struct Typed<M: StateMachine, N: Model<Command = M::Command>> {
    group: GroupId,
    machine: M,
    model: N,
    ask: fn(M::Command) -> Ask,
    /// Request ids whose commands took effect.
    done: BTreeSet<RequestId>,
    /// Whether the model must give the machine's replies and events.
    is_compared: bool,
}

impl<M: StateMachine, N: Model<Command = M::Command>> Typed<M, N> {
    fn new(group: GroupId, machine: M, model: N, request: fn(M::Command) -> Ask) -> Self {
        Self { group, machine, model, ask: request, done: BTreeSet::new(), is_compared: true }
    }

    /// Events after `since`. Some may be dropped as soon as they are made; those are taken from the model.
    fn new_events(&self, since: u64) -> Result<Vec<EventRecord>, String> {
        let oldest = match self.machine.events(since + 1, usize::MAX) {
            Ok(events) => return Ok(events),
            Err(oldest) => oldest,
        };
        let forgotten = self.model.forgotten();
        let modelled = usize::try_from(since).ok().zip(usize::try_from(forgotten).ok());
        let gone = modelled.and_then(|(since, forgotten)| self.model.records().get(since..forgotten));
        let left =
            self.machine.events(oldest, usize::MAX).map_err(|_| format!("{}: {oldest} is not kept", self.group))?;
        Ok(gone.unwrap_or_default().iter().cloned().chain(left).collect())
    }

    /// Checks that the model has evicted as many events as the state machine.
    fn compare_evicted(&self) -> Result<(), String> {
        let oldest = self.machine.events(1, 0).err().unwrap_or(1);
        let forgotten = self.model.forgotten();
        if oldest == forgotten + 1 {
            return Ok(());
        }
        Err(format!("{}: the oldest event is {oldest}, and the model has forgotten {forgotten}", self.group))
    }

    /// Checks that the model has the same events after `since`.
    fn compare_events(&self, since: u64, events: &[EventRecord]) -> Result<(), String> {
        let modelled =
            usize::try_from(since).ok().and_then(|since| self.model.records().get(since..)).unwrap_or_default();
        if modelled == events || !self.is_compared {
            return Ok(());
        }
        let differs = modelled.iter().zip(events).position(|(modelled, event)| modelled != event);
        let place = differs.unwrap_or(modelled.len().min(events.len()));
        let event = events.get(place);
        let modelled = modelled.get(place);
        Err(format!("{}: the event is {event:?}, but the model says {modelled:?}", self.group))
    }
}

impl<M: StateMachine, N: Model<Command = M::Command>> Machine for Typed<M, N> {
    fn apply(&mut self, batch: &Batch) -> Result<(Timestamp, Vec<EventRecord>, Vec<CommandResult>), String> {
        let (at, commands) = batch.unpack().map_err(|error| error.to_string())?;
        let since = self.machine.last_sequence();
        self.machine.apply(at, &[]);
        self.model.advance(at);
        self.compare_evicted()?;
        let due = self.new_events(since)?;
        self.compare_events(since, &due)?;
        let mut reported = Vec::new();
        for command in commands {
            let envelope: Envelope<M::Command> = codec::decode(&command).map_err(|error| error.to_string())?;
            let since = self.machine.last_sequence();
            // Apply commands one at a time, since batching must not affect the result.
            let reply = self.machine.apply(at, std::slice::from_ref(&envelope)).pop();
            let reply = reply.ok_or("a command was not answered")?;
            let modelled = self.model.apply(at, &envelope);
            if reply != modelled && self.is_compared {
                let command = (self.ask)(envelope.command);
                return Err(format!("{}: {command:?} gave {reply:?}, but the model says {modelled:?}", self.group));
            }
            self.compare_evicted()?;
            let events = self.new_events(since)?;
            self.compare_events(since, &events)?;
            let is_done = !reply.replayed && reply.result != Err(Refusal::RequestIdReused);
            let is_anew = is_done && envelope.request.is_some_and(|request| !self.done.insert(request));
            reported.push(CommandResult {
                request: envelope.request,
                ask: (self.ask)(envelope.command),
                reply,
                is_anew,
                events,
            });
        }
        Ok((at, due, reported))
    }

    fn digest(&self) -> [u8; 32] {
        self.machine.digest()
    }

    fn audit(&self) -> Result<(), String> {
        self.machine.audit()
    }

    fn reloaded(&self) -> Result<[u8; 32], String> {
        let again = M::load(self.group, self.machine.rows().into_iter()).map_err(|error| error.to_string())?;
        again.audit()?;
        Ok(again.digest())
    }

    fn next_due(&self) -> Option<Timestamp> {
        self.machine.next_due()
    }
}

struct Group {
    machine: Box<dyn Machine>,
    next: u64,
    /// Entries that arrived before their predecessors.
    ahead: BTreeMap<u64, (LogPosition, EntryBody)>,
}

impl Group {
    fn new(group: GroupId) -> Self {
        let machine: Box<dyn Machine> = if group == GroupId::DIRECTORY {
            let request = |command| Ask::Directory(Box::new(command));
            Box::new(Typed::new(group, Directory::new(group), DirectoryModel::default(), request))
        } else {
            let request = |command| Ask::Shard(Box::new(command));
            Box::new(Typed::new(group, Shard::new(group), ShardModel::new(group), request))
        };
        Self { machine, next: 0, ahead: BTreeMap::new() }
    }
}

/// Replays the log of every group.
#[derive(Default)]
pub struct Player {
    groups: BTreeMap<GroupId, Group>,
    /// Whether digests and audits are limited to the entries that [`is_examined`] selects.
    is_sampling: bool,
}

impl Player {
    /// Creates a player for a whole run, which hashes and audits only a sample of the states.
    pub(crate) fn sampling() -> Self {
        Self { is_sampling: true, ..Self::default() }
    }

    /// Creates a player that does not compare this shard with the model, so that its faults reach the checkers.
    #[cfg(test)]
    pub(crate) fn without_model_for(group: GroupId) -> Self {
        let request = |command| Ask::Shard(Box::new(command));
        let typed = Typed::new(group, Shard::new(group), ShardModel::new(group), request);
        let machine = Box::new(Typed { is_compared: false, ..typed });
        Self { groups: [(group, Group { machine, ..Group::new(group) })].into(), ..Self::default() }
    }

    /// Each group's next deadline.
    pub(crate) fn due(&self) -> BTreeMap<GroupId, Timestamp> {
        self.groups.iter().filter_map(|(id, group)| Some((*id, group.machine.next_due()?))).collect()
    }

    /// Replays these entries in log order. An entry is buffered until its predecessors arrive.
    pub fn play(&mut self, applied: &[AppliedEntry]) -> Result<Vec<Played>, String> {
        let mut all = Vec::new();
        for entry in applied {
            let id = entry.group;
            let group = self.groups.entry(id).or_insert_with(|| Group::new(id));
            if entry.position.index >= group.next {
                group.ahead.entry(entry.position.index).or_insert_with(|| (entry.position, entry.body.clone()));
            }
            while let Some((position, body)) = group.ahead.remove(&group.next) {
                group.next += 1;
                let (at, due, commands) = match body {
                    EntryBody::Batch(bytes) => {
                        let (at, due, commands) = group.machine.apply(&Batch::from_bytes(bytes))?;
                        (Some(at), due, commands)
                    }
                    _ => (None, Vec::new(), Vec::new()),
                };
                let (digest, audit) = match !self.is_sampling || is_examined(position.index) {
                    true => (group.machine.digest(), group.machine.audit()),
                    false => ([0; 32], Ok(())),
                };
                all.push(Played { group: id, position, at, due, commands, digest, audit });
            }
        }
        Ok(all)
    }

    /// Checks, once the run is over, that no entry is missing and that each state can be reloaded from its own rows.
    pub fn finish(&self) -> Result<(), String> {
        for (id, group) in &self.groups {
            if let Some((index, _)) = group.ahead.first_key_value() {
                return Err(format!("{id}: entry {index} was applied, but entry {} was never seen", group.next));
            }
            group.machine.audit().map_err(|what| format!("{id} after its last entry: {what}"))?;
            if group.machine.reloaded()? != group.machine.digest() {
                return Err(format!("{id}: the state reloaded from its own rows differs"));
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use vestibule_engine::{AcknowledgeEvents, RegisterSink, ShardCommand};

    fn entry(index: u64) -> AppliedEntry {
        let envelope = Envelope { request: Some(RequestId(u128::from(index))), command: ShardCommand::Tick };
        let body = EntryBody::Batch(Batch::new(Timestamp(index), &[codec::encode(&envelope).into()]).bytes().clone());
        AppliedEntry { node: 1, group: GroupId(1), position: LogPosition { term: 1, node: 1, index }, body }
    }

    #[test]
    fn entries_are_replayed_once_and_in_order() {
        let mut player = Player::default();
        assert!(player.play(&[entry(1)]).expect("the entry decodes").is_empty());
        player.finish().expect_err("entry 0 is missing");
        let played = player.play(&[entry(0), entry(1), entry(0), entry(2)]).expect("the entries decode");
        assert_eq!(played.iter().map(|played| played.position.index).collect::<Vec<_>>(), [0, 1, 2]);
        assert_eq!(played[1].commands[0].request, Some(RequestId(1)));
        player.finish().expect("no entry is missing");
    }

    #[test]
    fn model_mismatch_is_detected() {
        let acknowledge = AcknowledgeEvents { sink: "relay".to_owned(), sequence: 0 };
        let envelope = Envelope { request: None, command: ShardCommand::AcknowledgeEvents(acknowledge) };
        let batch = Batch::new(Timestamp(1), &[codec::encode(&envelope).into()]);
        let group = GroupId(1);
        let request = |command| Ask::Shard(Box::new(command));
        let mut typed = Typed::new(group, Shard::new(group), ShardModel::new(group), request);
        Machine::apply(&mut typed, &batch).expect("the machine and the model both reject the sink");
        let register = ShardCommand::RegisterSink(RegisterSink { sink: "relay".to_owned() });
        Model::apply(&mut typed.model, Timestamp(1), &Envelope { request: None, command: register });
        let error = Machine::apply(&mut typed, &batch).expect_err("the machine and the model must disagree");
        assert!(error.contains("but the model says"), "{error}");
    }

    #[test]
    fn undecodable_entry_is_detected() {
        let body = EntryBody::Batch(bytes::Bytes::from_static(b"?"));
        Player::default().play(&[AppliedEntry { body, ..entry(0) }]).expect_err("a malformed batch must fail");
    }
}
