//! The state machine of a group, either the directory or a shard, behind one interface.

use bytes::Bytes;
use std::any::Any;
use std::marker::PhantomData;
use vestibule_engine::codec::{self, DecodeError};
use vestibule_engine::{
    CorruptRow, Directory, DirectoryCommand, DirtyRows, Envelope, GroupId, Growth, LEVEL_MAX, Level, Loader, Needs,
    QueryContinuation, QueryStep, Reply, Row, ScheduledOpening, Sequence, Shard, ShardCommand, StateMachine, Timestamp,
};

/// A state machine that works on encoded commands, queries and events.
pub(crate) trait Machine: Send + Sync {
    /// Applies a batch. If a command does not decode or needs a newer program, fails and changes nothing.
    fn apply(&mut self, at: Timestamp, commands: &[Bytes]) -> Result<Vec<Reply>, DecodeError>;
    /// The kind of permanent state that a command would add, if any.
    fn growth(&self, command: &[u8]) -> Result<Option<Growth>, DecodeError>;
    /// Runs the first step of a query: see [`StateMachine::begin_query`]. Given a time, the answer is
    /// [adjusted](StateMachine::as_of) to it.
    fn begin_query(&self, at: Option<Timestamp>, query: &[u8]) -> Result<QueryProgress, DecodeError>;
    /// Runs the next step of a query.
    fn continue_query(&self, at: Option<Timestamp>, rest: PendingQuery) -> QueryProgress;
    fn now(&self) -> Timestamp;
    fn next_due(&self) -> Option<Timestamp>;
    fn has_expired(&self, at: Timestamp) -> bool;
    fn tidy(&mut self, before: Timestamp) -> bool;
    fn openings(&self, now: Timestamp) -> Vec<ScheduledOpening>;
    fn memory_bytes(&self) -> u64;
    fn last_sequence(&self) -> Sequence;
    fn events(&self, from: Sequence, count_max: usize) -> Result<Vec<Vec<u8>>, Sequence>;
    fn drain_dirty(&mut self) -> DirtyRows;
    fn rows(&self) -> Vec<Row>;
    fn digest(&self) -> [u8; 32];
    fn audit(&self) -> Result<(), String>;
    fn level(&self) -> Level;
    fn history(&self) -> u64;
    /// The highest level that the program supports.
    fn program_level(&self) -> Level;
    /// Emulates an older version that supports only up to `level`, for simulated upgrades.
    fn follow_up_to(&mut self, level: Level);
}

/// An answer whose encoding is deferred until the state machine is unlocked, so that encoding does not block writers.
pub(crate) struct Unencoded(Box<dyn FnOnce() -> Vec<u8> + Send>);

impl Unencoded {
    pub(crate) fn encode(self) -> Vec<u8> {
        (self.0)()
    }
}

/// The result of one query step.
pub(crate) enum QueryProgress {
    Answer(Unencoded),
    More(PendingQuery),
}

/// A query that needs another step: the type-erased [`QueryContinuation`].
pub(crate) struct PendingQuery(Box<dyn Any + Send>);

struct TypedMachine<M> {
    machine: M,
    program_level: Level,
}

impl<M: StateMachine> TypedMachine<M> {
    fn to_query_progress(&self, at: Option<Timestamp>, step: QueryStep<M>) -> QueryProgress {
        match step {
            QueryStep::Answer(answer) => {
                let answer = if let Some(at) = at { self.machine.as_of(at, answer) } else { answer };
                QueryProgress::Answer(Unencoded(Box::new(move || codec::encode(&answer))))
            }
            QueryStep::More(rest) => QueryProgress::More(PendingQuery(Box::new(rest))),
        }
    }
}

impl<M: StateMachine> Machine for TypedMachine<M> {
    fn apply(&mut self, at: Timestamp, commands: &[Bytes]) -> Result<Vec<Reply>, DecodeError> {
        let batch: Vec<Envelope<M::Command>> =
            commands.iter().map(|command| codec::decode(command)).collect::<Result<_, _>>()?;
        batch
            .iter()
            .try_for_each(|envelope| require_supported_level(M::needs(&envelope.command), self.program_level))?;
        Ok(self.machine.apply(at, &batch))
    }

    fn begin_query(&self, at: Option<Timestamp>, query: &[u8]) -> Result<QueryProgress, DecodeError> {
        Ok(self.to_query_progress(at, self.machine.begin_query(&codec::decode(query)?)))
    }

    fn continue_query(&self, at: Option<Timestamp>, rest: PendingQuery) -> QueryProgress {
        let rest: Box<QueryContinuation<M>> =
            rest.0.downcast().expect("the machine of a group is always of the same kind");
        self.to_query_progress(at, rest(&self.machine))
    }

    fn growth(&self, command: &[u8]) -> Result<Option<Growth>, DecodeError> {
        Ok(self.machine.growth(&codec::decode(command)?))
    }

    fn now(&self) -> Timestamp {
        self.machine.now()
    }

    fn next_due(&self) -> Option<Timestamp> {
        self.machine.next_due()
    }

    fn has_expired(&self, at: Timestamp) -> bool {
        self.machine.has_expired(at)
    }

    fn tidy(&mut self, before: Timestamp) -> bool {
        self.machine.tidy(before)
    }

    fn openings(&self, now: Timestamp) -> Vec<ScheduledOpening> {
        self.machine.scheduled_openings(now)
    }

    fn memory_bytes(&self) -> u64 {
        self.machine.memory_bytes()
    }

    fn last_sequence(&self) -> Sequence {
        self.machine.last_sequence()
    }

    fn events(&self, from: Sequence, count_max: usize) -> Result<Vec<Vec<u8>>, Sequence> {
        self.machine.encoded_events(from, count_max)
    }

    fn drain_dirty(&mut self) -> DirtyRows {
        self.machine.drain_dirty()
    }

    fn rows(&self) -> Vec<Row> {
        self.machine.rows()
    }

    fn digest(&self) -> [u8; 32] {
        self.machine.digest()
    }

    fn audit(&self) -> Result<(), String> {
        self.machine.audit()
    }

    fn level(&self) -> Level {
        self.machine.level()
    }

    fn history(&self) -> u64 {
        self.machine.history()
    }

    fn program_level(&self) -> Level {
        self.program_level
    }

    fn follow_up_to(&mut self, level: Level) {
        self.program_level = level;
    }
}

impl dyn Machine + '_ {
    /// Runs all steps of a query without interleaved writes.
    pub(crate) fn query(&self, query: &[u8]) -> Result<Vec<u8>, DecodeError> {
        let mut progress = self.begin_query(None, query)?;
        loop {
            match progress {
                QueryProgress::Answer(answer) => return Ok(answer.encode()),
                QueryProgress::More(rest) => progress = self.continue_query(None, rest),
            }
        }
    }
}

/// Builds a machine from its rows, which must come in key order.
pub(crate) trait MachineLoader: Send {
    fn take(&mut self, row: Row) -> Result<(), CorruptRow>;
    fn finish(self: Box<Self>) -> Result<Box<dyn Machine>, CorruptRow>;
}

struct TypedLoader<M, L> {
    loader: L,
    machine: PhantomData<fn() -> M>,
}

impl<M: StateMachine, L: Loader<M> + Send> MachineLoader for TypedLoader<M, L> {
    fn take(&mut self, row: Row) -> Result<(), CorruptRow> {
        self.loader.take(row)
    }

    fn finish(self: Box<Self>) -> Result<Box<dyn Machine>, CorruptRow> {
        let mut machine = self.loader.finish()?;
        machine.share_seat_maps(super::seat_maps::intern);
        Ok(Box::new(TypedMachine { machine, program_level: LEVEL_MAX }))
    }
}

/// Starts loading the machine of a group.
pub(crate) fn loader(group: GroupId) -> Box<dyn MachineLoader> {
    if group == GroupId::DIRECTORY {
        Box::new(TypedLoader { loader: Directory::loader(group), machine: PhantomData })
    } else {
        Box::new(TypedLoader { loader: Shard::loader(group), machine: PhantomData })
    }
}

/// Builds the machine of a group from its rows, which must come in key order.
pub(crate) fn load(group: GroupId, rows: impl Iterator<Item = Row>) -> Result<Box<dyn Machine>, CorruptRow> {
    let mut loader = loader(group);
    for row in rows {
        loader.take(row)?;
    }
    loader.finish()
}

/// Fails if a command needs a newer program.
fn require_supported_level(needs: Needs, program_level: Level) -> Result<(), DecodeError> {
    if needs.program <= program_level {
        return Ok(());
    }
    Err(DecodeError(format!(
        "a command needs level {}, but this version supports only up to {program_level}",
        needs.program
    )))
}

/// The properties of a command, determined before it is proposed.
pub(crate) struct CommandProperties {
    /// Whether the command changes the cluster itself, which only operators and nodes may do.
    pub(crate) is_for_operators: bool,
    /// Whether the command registers a node.
    pub(crate) registers_node: bool,
    /// The group level that the command requires.
    pub(crate) level: Level,
    /// The kind of permanent state that the command adds, unless that state already exists.
    pub(crate) growth: Option<Growth>,
}

/// Checks that the bytes are a command for this group that a program of this level can apply.
pub(crate) fn check_envelope(
    group: GroupId,
    bytes: &[u8],
    program_level: Level,
) -> Result<CommandProperties, DecodeError> {
    let (is_for_operators, registers_node, needs, growth) = if group == GroupId::DIRECTORY {
        let command = codec::decode::<Envelope<DirectoryCommand>>(bytes)?.command;
        let registers_node = matches!(command, DirectoryCommand::RegisterNode(_));
        (command.is_for_operators(), registers_node, command.needs(), command.growth())
    } else {
        let command = codec::decode::<Envelope<ShardCommand>>(bytes)?.command;
        (command.is_for_operators(), false, command.needs(), command.growth())
    };
    require_supported_level(needs, program_level)?;
    Ok(CommandProperties { is_for_operators, registers_node, level: needs.group, growth })
}

/// The name of an encoded command, without its contents. It is empty if the bytes are not a command.
pub(crate) fn command_name(group: GroupId, bytes: &[u8]) -> String {
    let printed = if group == GroupId::DIRECTORY {
        codec::decode::<Envelope<DirectoryCommand>>(bytes).map(|envelope| format!("{:?}", envelope.command))
    } else {
        codec::decode::<Envelope<ShardCommand>>(bytes).map(|envelope| format!("{:?}", envelope.command))
    };
    printed.unwrap_or_default().chars().take_while(char::is_ascii_alphanumeric).collect()
}

/// Whether the bytes are a query whose answer only operators and nodes may get.
pub(crate) fn is_for_operators(group: GroupId, query: &[u8]) -> bool {
    group == GroupId::DIRECTORY
        && codec::decode(query).is_ok_and(|query: vestibule_engine::DirectoryQuery| query.is_for_operators())
}

/// An empty command by which a leader advances log time when something is due.
pub(crate) fn tick(group: GroupId) -> Bytes {
    let bytes = if group == GroupId::DIRECTORY {
        codec::encode(&Envelope { request: None, command: Directory::tick() })
    } else {
        codec::encode(&Envelope { request: None, command: Shard::tick() })
    };
    bytes.into()
}
