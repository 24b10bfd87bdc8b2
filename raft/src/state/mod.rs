//! The applied state of a group: its machine, and the last log entry applied to it.

mod cost;
pub(crate) mod machine;
mod seat_maps;

use crate::state::machine::{Machine, PendingQuery, QueryProgress};
use crate::types::{Batch, Entry, LogId, Replies, StoredMembership};
use bytes::Bytes;
use std::io;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, OnceLock, RwLock, RwLockReadGuard, RwLockWriteGuard};
use std::time::Duration;
use tokio::sync::{Notify, Semaphore, watch};
use tokio::time::Instant;
use vestibule_engine::{DirtyRows, GroupId, Growth, Level, Millis, ScheduledOpening, Sequence, Timestamp};

/// After this many commands, changed rows move from the state machine to a backlog. This keeps each drain small, so a
/// checkpoint never blocks the apply loop for long.
const COMMANDS_PER_SLICE: usize = 512;
/// The maximum number of events copied at once. Applying waits meanwhile.
const EVENTS_PER_READ: usize = 64;
/// While entries are applied, the ticker compares its timer with the wall clock this often.
const TIMER_AGE_MAX: Millis = Millis(100);
/// How long an estimate of a group's memory is reused. Compression shrinks even a group that applies nothing.
const ESTIMATE_AGE_MAX: Duration = Duration::from_secs(1);
const IDLE_ESTIMATE_AGE_MAX: Duration = Duration::from_secs(30);

/// By default, data that is unchanged for this long is compressed.
pub(crate) const COMPRESS_AFTER: Duration = Duration::from_secs(7 * 24 * 60 * 60);

/// Subtracts a duration from `now`.
pub(crate) fn earlier(now: Timestamp, by: Duration) -> Timestamp {
    Timestamp(now.0.saturating_sub(u64::try_from(by.as_millis()).unwrap_or(u64::MAX)))
}

/// How far this node has applied a group's log.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Progress {
    /// Term of the last entry applied; 0 before the first.
    pub term: u64,
    /// Index of the last entry applied, plus one; 0 before the first.
    pub next_index: u64,
    /// Sequence of the last event.
    pub last_sequence: Sequence,
    /// The next expiry deadline, at which the leader must propose an empty command (a tick) to advance log time.
    pub next_due: Option<Timestamp>,
    /// The level that the group follows; 0 before there is a machine.
    pub level: Level,
    /// The id of the group's event history, or 0 if it has none yet.
    pub history: u64,
}

/// The deadline for which a group's ticker waits.
#[derive(Debug, Default)]
pub(crate) struct AwaitedDeadline {
    due: Option<Timestamp>,
    /// The log time at which the ticker was last woken.
    woken_at: Timestamp,
}

impl AwaitedDeadline {
    /// Takes note of the next deadline at log time `now`. Returns whether the ticker must set its timer again: the
    /// deadline is earlier, or the wall clock may have been adjusted since.
    fn update(&mut self, next_due: Option<Timestamp>, now: Timestamp) -> bool {
        let Some(next_due) = next_due else { return false };
        let must_wake = self.due.is_none_or(|due| next_due < due) || now >= self.woken_at + TIMER_AGE_MAX;
        if must_wake {
            *self = Self { due: Some(next_due), woken_at: now };
        }
        must_wake
    }
}

/// The applied state of one group on one node.
pub struct GroupState {
    group: GroupId,
    applied: RwLock<Applied>,
    progress: watch::Sender<Progress>,
    /// Wakes the ticker far less often than `progress` would.
    awaited: watch::Sender<AwaitedDeadline>,
    /// Serialises multi-step queries, so that together they use at most one core.
    query_permits: Semaphore,
    /// Counts the changes, once the group is written to checkpoints.
    dirty_bytes: OnceLock<Arc<DirtyBytes>>,
    memory: Mutex<Option<MemoryEstimate>>,
}

#[derive(Clone, Copy)]
struct MemoryEstimate {
    bytes: u64,
    next_index: u64,
    at: Instant,
}

/// The bytes of log that all groups have applied since the last checkpoint. Limiting this bounds the replay after a
/// crash.
#[derive(Debug)]
pub(crate) struct DirtyBytes {
    bytes: AtomicU64,
    bytes_max: AtomicU64,
    due: Notify,
}

impl Default for DirtyBytes {
    fn default() -> Self {
        Self { bytes: AtomicU64::new(0), bytes_max: AtomicU64::new(u64::MAX), due: Notify::new() }
    }
}

impl DirtyBytes {
    pub(crate) fn set_max(&self, bytes: u64) {
        self.bytes_max.store(bytes, Ordering::Relaxed);
    }

    fn add(&self, bytes: u64) {
        let before = self.bytes.fetch_add(bytes, Ordering::Relaxed);
        let max = self.bytes_max.load(Ordering::Relaxed);
        // Notify only once. If the changes cannot be written now, the next periodic checkpoint includes them.
        if before < max && before.saturating_add(bytes) >= max {
            self.due.notify_one();
        }
    }

    /// Waits until there are more bytes than allowed.
    pub(crate) async fn due(&self) {
        self.due.notified().await;
    }

    /// Resets the count, because the changes are being taken.
    pub(crate) fn reset(&self) {
        self.bytes.store(0, Ordering::Relaxed);
    }
}

/// A machine and the last entry applied to it.
pub(crate) struct Applied {
    pub(crate) machine: Box<dyn Machine>,
    pub(crate) last: Option<LogId>,
    pub(crate) membership: StoredMembership,
    backlog: Backlog,
    cost: cost::CpuCost,
}

/// Changes that were taken from the machine and are not written yet.
#[derive(Default)]
struct Backlog {
    slices: Vec<DirtyRows>,
    /// Commands applied since the last slice was taken.
    commands: usize,
}

impl Applied {
    pub(crate) fn new(machine: Box<dyn Machine>, last: Option<LogId>, membership: StoredMembership) -> Self {
        Self { machine, last, membership, backlog: Backlog::default(), cost: cost::CpuCost::default() }
    }

    /// Counts applied commands, and moves changed rows to the backlog after every [`COMMANDS_PER_SLICE`] commands.
    fn record_commands(&mut self, commands: usize) {
        self.backlog.commands += commands;
        if self.backlog.commands >= COMMANDS_PER_SLICE {
            self.backlog.commands = 0;
            self.backlog.slices.push(self.machine.drain_dirty());
        }
    }

    /// Index of the last entry applied, plus one; 0 before the first.
    pub(crate) fn next_index(&self) -> u64 {
        self.last.map_or(0, |last| last.index + 1)
    }

    fn progress(&self) -> Progress {
        Progress {
            term: self.last.map_or(0, |last| last.leader_id.term),
            next_index: self.next_index(),
            last_sequence: self.machine.last_sequence(),
            next_due: self.machine.next_due(),
            level: self.machine.level(),
            history: self.machine.history(),
        }
    }
}

/// The changes since the last drain, and the log position that they lead to.
pub(crate) struct DrainedChanges {
    pub(crate) rows: DirtyRows,
    pub(crate) last: Option<LogId>,
    pub(crate) membership: StoredMembership,
}

impl DrainedChanges {
    /// Adds later changes.
    pub(crate) fn merge(&mut self, later: Self) {
        self.rows.merge(later.rows);
        self.last = later.last;
        self.membership = later.membership;
    }
}

impl GroupState {
    pub(crate) fn new(group: GroupId, applied: Applied) -> Self {
        let progress = watch::Sender::new(applied.progress());
        Self {
            group,
            applied: RwLock::new(applied),
            progress,
            awaited: watch::Sender::default(),
            query_permits: Semaphore::new(1),
            dirty_bytes: OnceLock::new(),
            memory: Mutex::default(),
        }
    }

    /// The group.
    pub fn group(&self) -> GroupId {
        self.group
    }

    fn read(&self) -> RwLockReadGuard<'_, Applied> {
        self.applied.read().expect("a machine that panicked has stopped the node")
    }

    fn write(&self) -> RwLockWriteGuard<'_, Applied> {
        self.applied.write().expect("a machine that panicked has stopped the node")
    }

    /// Subscribes to the group's apply progress.
    pub fn watch(&self) -> watch::Receiver<Progress> {
        self.progress.subscribe()
    }

    /// How far the group's log has been applied.
    pub fn progress(&self) -> Progress {
        *self.progress.borrow()
    }

    /// Subscribes to deadlines that are earlier than the one from [`Self::await_next_due`].
    pub(crate) fn watch_earlier_deadline(&self) -> watch::Receiver<AwaitedDeadline> {
        self.awaited.subscribe()
    }

    /// Returns the next deadline, and records that the ticker waits for it.
    pub(crate) fn await_next_due(&self) -> Option<Timestamp> {
        let mut due = None;
        // Reading under this lock ensures that `publish` compares each later deadline with this one.
        self.awaited.send_if_modified(|awaited| {
            due = self.progress().next_due;
            awaited.due = due;
            false
        });
        due
    }

    fn publish(&self, progress: Progress, log_time: Timestamp) {
        self.progress.send_replace(progress);
        self.awaited.send_if_modified(|awaited| awaited.update(progress.next_due, log_time));
    }

    /// Answers an encoded query in as many steps as it needs. Entries may be applied between steps. Returns the
    /// position at the first step: the answer includes everything up to there.
    pub fn query(&self, query: &[u8]) -> Result<(Vec<u8>, Progress), String> {
        let (mut step, progress) = self.start_query(None, query)?;
        loop {
            match step {
                QueryProgress::Answer(answer) => return Ok((answer.encode(), progress)),
                QueryProgress::More(rest) => step = self.continue_query(None, rest),
            }
        }
    }

    /// Like [`Self::query`], but evaluated at `now` and yielding to other tasks and queries between steps. While
    /// nothing can be applied, overdue deadlines are reported as extended.
    pub(crate) async fn query_at(&self, now: Timestamp, query: &[u8]) -> Result<(Vec<u8>, Progress), String> {
        let (mut step, progress) = self.start_query(Some(now), query)?;
        loop {
            match step {
                QueryProgress::Answer(answer) => return Ok((answer.encode(), progress)),
                QueryProgress::More(rest) => {
                    tokio::task::yield_now().await;
                    let _turn = self.query_permits.acquire().await;
                    step = self.continue_query(Some(now), rest);
                }
            }
        }
    }

    fn start_query(&self, at: Option<Timestamp>, query: &[u8]) -> Result<(QueryProgress, Progress), String> {
        let applied = self.read();
        Ok((applied.machine.begin_query(at, query).map_err(|error| error.to_string())?, applied.progress()))
    }

    fn continue_query(&self, at: Option<Timestamp>, rest: PendingQuery) -> QueryProgress {
        self.read().machine.continue_query(at, rest)
    }

    /// The kind of permanent state that an encoded command would add, if any.
    pub(crate) fn growth(&self, command: &[u8]) -> Option<Growth> {
        self.read().machine.growth(command).ok()?
    }

    /// Up to `count_max` encoded events, starting with sequence `from`. `Err` holds the oldest sequence that is still
    /// kept.
    pub fn events(&self, from: Sequence, count_max: usize) -> Result<Vec<Bytes>, Sequence> {
        let mut events = Vec::new();
        loop {
            let next = from + events.len() as u64;
            let wanted = EVENTS_PER_READ.min(count_max - events.len());
            let step = self.read().machine.events(next, wanted);
            let found = match step {
                Ok(found) => found,
                // These events were evicted since the previous batch was copied. The next call reports the gap.
                Err(_) if !events.is_empty() => return Ok(events),
                Err(oldest) => return Err(oldest),
            };
            let is_last = found.len() < EVENTS_PER_READ;
            events.extend(found.into_iter().map(Bytes::from));
            if is_last || events.len() >= count_max {
                return Ok(events);
            }
        }
    }

    /// Checks the state machine's invariants. `Err` describes the first violation. For tests only, because it blocks
    /// the apply loop.
    pub fn audit(&self) -> Result<(), String> {
        self.read().machine.audit()
    }

    /// The last applied entry and the state's digest. For tests only, because it blocks the apply loop.
    pub fn digest(&self) -> (Option<LogId>, [u8; 32]) {
        let applied = self.read();
        (applied.last, applied.machine.digest())
    }

    /// The next index, and a cheap checksum of the state there. The last event has the hash of its showtime's earlier events.
    /// Archives store the checksum, so it must never change.
    pub(crate) fn checksum(&self) -> (u64, u32) {
        let applied = self.read();
        let Progress { next_index, last_sequence, next_due, level, .. } = applied.progress();
        let last_event = applied.machine.events(last_sequence.max(1), 1).unwrap_or_default();
        (next_index, crc32c::crc32c(&vestibule_engine::codec::encode(&(level, next_due, last_sequence, last_event))))
    }

    /// The latest time that any entry was stamped with.
    pub fn log_time(&self) -> Timestamp {
        self.read().machine.now()
    }

    /// The recent CPU cost of the group's commands on all nodes, in microseconds per second.
    pub(crate) fn cost_micros(&self, now: Timestamp) -> u64 {
        self.read().cost.micros_per_second(now)
    }

    /// The recent and the next openings.
    pub(crate) fn openings(&self, now: Timestamp) -> Vec<ScheduledOpening> {
        self.read().machine.openings(now)
    }

    /// An estimate of the state's memory. Status calls are frequent, so a recent one is reused.
    pub(crate) fn memory_bytes(&self) -> u64 {
        let applied = self.read();
        let next_index = applied.next_index();
        let mut estimate = self.memory.lock().expect("no holder of this lock panics");
        let is_fresh = |it: &MemoryEstimate| {
            it.at.elapsed() < if it.next_index == next_index { IDLE_ESTIMATE_AGE_MAX } else { ESTIMATE_AGE_MAX }
        };
        let measure = || MemoryEstimate { bytes: applied.machine.memory_bytes(), next_index, at: Instant::now() };
        let current = estimate.filter(is_fresh).unwrap_or_else(measure);
        *estimate = Some(current);
        current.bytes
    }

    /// Whether advancing log time to `at` would evict replies or events.
    pub(crate) fn has_expired(&self, at: Timestamp) -> bool {
        self.read().machine.has_expired(at)
    }

    /// Compresses a small amount of the data that is unchanged since `before`. Returns whether more remains.
    pub(crate) fn compress_step(&self, before: Timestamp) -> bool {
        self.write().machine.tidy(before)
    }

    pub(crate) fn rows(&self) -> Vec<vestibule_engine::Row> {
        self.read().machine.rows()
    }

    /// Starts counting applied bytes in `dirty_bytes`.
    pub(crate) fn track_dirty_bytes(&self, dirty_bytes: Arc<DirtyBytes>) {
        // A group that is attached again keeps its counter.
        let _ = self.dirty_bytes.set(dirty_bytes);
    }

    pub(crate) fn applied(&self) -> (Option<LogId>, StoredMembership) {
        let applied = self.read();
        (applied.last, applied.membership.clone())
    }

    #[tracing::instrument(level = "debug", skip_all, fields(group = %self.group, index = entry.log_id.index))]
    pub(crate) fn apply(&self, entry: &Entry) -> io::Result<Replies> {
        let mut applied = self.write();
        let replies = match &entry.payload {
            openraft::EntryPayload::Blank => Replies::default(),
            openraft::EntryPayload::Normal(batch) => apply_batch(&mut *applied.machine, batch)?,
            openraft::EntryPayload::Membership(membership) => {
                applied.membership = StoredMembership::new(Some(entry.log_id), membership.clone());
                Replies::default()
            }
        };
        applied.last = Some(entry.log_id);
        let at = applied.machine.now();
        applied.cost.add_entry(at, replies.0.len());
        if self.dirty_bytes.get().is_some() {
            applied.record_commands(replies.0.len());
        }
        let progress = applied.progress();
        drop(applied);
        self.publish(progress, at);
        if let (Some(dirty_bytes), openraft::EntryPayload::Normal(batch)) = (self.dirty_bytes.get(), &entry.payload) {
            dirty_bytes.add(batch.bytes().len() as u64);
        }
        Ok(replies)
    }

    /// Takes the changes since the last call.
    pub(crate) fn drain(&self) -> DrainedChanges {
        let (slices, last, membership) = {
            let mut applied = self.write();
            let rest = applied.machine.drain_dirty();
            let mut slices = std::mem::take(&mut applied.backlog).slices;
            slices.push(rest);
            (slices, applied.last, applied.membership.clone())
        };
        let mut rows = DirtyRows::default();
        slices.into_iter().for_each(|slice| rows.merge(slice));
        DrainedChanges { rows, last, membership }
    }

    /// Returns every row as a change, to populate an empty store.
    pub(crate) fn drain_all_rows(&self) -> DrainedChanges {
        let mut applied = self.write();
        applied.machine.drain_dirty();
        applied.backlog = Backlog::default();
        let rows = applied.machine.rows().into_iter().map(|row| (row.key, Some(row.value))).collect();
        DrainedChanges { rows: DirtyRows(rows), last: applied.last, membership: applied.membership.clone() }
    }

    /// Makes the machine behave like a program that supports only levels up to this one.
    pub(crate) fn limit_level(&self, level: Level) {
        self.write().machine.follow_up_to(level);
    }

    pub(crate) fn replace(&self, mut new: Applied) {
        let progress = new.progress();
        let log_time = new.machine.now();
        let mut applied = self.write();
        new.machine.follow_up_to(applied.machine.program_level());
        *applied = new;
        drop(applied);
        self.publish(progress, log_time);
    }
}

/// Every batch is checked before it is proposed. One that does not decode means damage or a different version of the
/// engine, so the node must stop.
fn apply_batch(machine: &mut dyn Machine, batch: &Batch) -> io::Result<Replies> {
    let bad = |reason: String| io::Error::new(io::ErrorKind::InvalidData, format!("invalid committed batch: {reason}"));
    let (at, commands) = batch.unpack().map_err(|error| bad(error.to_string()))?;
    let replies = machine.apply(at, &commands).map_err(|error| bad(error.to_string()))?;
    Ok(Replies(replies))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::machine;
    use crate::types::to_entry;
    use crate::wal::{EntryBody, LogPosition};
    use vestibule_engine::{
        CreateOrganisation, DirectoryAnswer, DirectoryCommand, DirectoryQuery, Envelope, RequestId, Row, UserId, codec,
    };

    /// An entry with a hundred commands.
    fn entry(index: u64) -> Entry {
        let command = |number: u64| {
            let ask = CreateOrganisation { by: UserId(7), name: format!("Odeon {index} {number}") };
            let request = Some(RequestId(u128::from(index * 100 + number)));
            codec::encode(&Envelope { request, command: DirectoryCommand::CreateOrganisation(ask) }).into()
        };
        let batch = Batch::new(Timestamp(1_000 + index), &(0..100).map(command).collect::<Vec<_>>());
        let position = LogPosition { term: 1, node: 1, index };
        to_entry(position, EntryBody::Batch(batch.bytes().clone())).expect("a batch makes an entry")
    }

    fn empty() -> GroupState {
        let machine = machine::load(GroupId::DIRECTORY, std::iter::empty()).expect("no rows are the empty state");
        GroupState::new(GroupId::DIRECTORY, Applied::new(machine, None, StoredMembership::default()))
    }

    #[test]
    fn ticker_is_woken_for_earlier_deadlines_and_to_check_the_clock() {
        let mut awaited = AwaitedDeadline::default();
        let steps =
            [(None, 1), (Some(900), 2), (Some(950), 3), (None, 4), (Some(900), 5), (Some(899), 6), (Some(950), 106)];
        let woken = steps.map(|(due, now)| awaited.update(due.map(Timestamp), Timestamp(now)));
        assert_eq!(woken, [false, true, false, false, false, true, true]);
    }

    #[test]
    fn changes_are_drained_in_small_slices() {
        let state = empty();
        state.track_dirty_bytes(Arc::default());
        (0..103).for_each(|index| drop(state.apply(&entry(index)).expect("the entry applies")));
        let left = state.write().machine.drain_dirty();
        let drained = state.drain();
        assert!(drained.rows.0.len() > 10_000, "{} rows in all", drained.rows.0.len());
        assert!(left.0.len() < 4 * COMMANDS_PER_SLICE, "{} rows at once", left.0.len());
        // The slices together form the state after the last entry.
        let mut rows = drained.rows;
        rows.merge(left);
        let rows = rows.0.into_iter().filter_map(|(key, value)| Some(Row { key, value: value? }));
        let loaded = machine::load(GroupId::DIRECTORY, rows).expect("the rows load");
        assert_eq!((drained.last, loaded.digest()), state.digest());
    }

    #[test]
    fn changes_are_not_collected_without_a_checkpointer() {
        let state = empty();
        (0..20).for_each(|index| drop(state.apply(&entry(index)).expect("the entry applies")));
        assert!(state.write().backlog.slices.is_empty());
    }

    #[test]
    fn entries_are_applied_while_a_long_query_is_answered() {
        let state = empty();
        (0..60).for_each(|index| drop(state.apply(&entry(index)).expect("the entry applies")));
        let query = codec::encode(&DirectoryQuery::Organisations);
        let (mut step, progress) = state.start_query(None, &query).expect("the query is valid");
        let mut steps = 1;
        let answer = loop {
            match step {
                QueryProgress::Answer(answer) => break answer.encode(),
                QueryProgress::More(rest) => {
                    state.apply(&entry(60 + steps)).expect("nobody holds the state");
                    step = state.continue_query(None, rest);
                    steps += 1;
                }
            }
        };
        assert!(steps > 3, "{steps} looks at 6,000 organisations");
        assert_eq!(progress.next_index, 60);
        let DirectoryAnswer::Organisations(found) = codec::decode(&answer).expect("the answer decodes") else {
            panic!("another answer")
        };
        // Each organisation appears once, including the new ones.
        assert!(found.is_sorted_by(|one, other| one.organisation < other.organisation));
        assert_eq!(found.len() as u64, 100 * (60 + steps - 1));
    }

    #[test]
    fn events_are_ordered_for_any_page_size() {
        let state = empty();
        (0..5).for_each(|index| drop(state.apply(&entry(index)).expect("the entry applies")));
        let last = state.progress().last_sequence;
        let all = state.events(1, usize::MAX).expect("the events are retained");
        assert_eq!(all.len() as u64, last);
        for (sequence, bytes) in (1..).zip(&all) {
            let record: vestibule_engine::EventRecord = codec::decode(bytes).expect("the stored bytes are a record");
            assert_eq!((record.sequence, &codec::encode(&record)[..]), (sequence, &bytes[..]));
        }
        for count_max in [0, 1, EVENTS_PER_READ - 1, EVENTS_PER_READ, EVENTS_PER_READ + 1, 300] {
            assert_eq!(
                state.events(7, count_max).expect("the events are retained"),
                all[6..6 + count_max],
                "{count_max}"
            );
        }
        assert_eq!(state.events(last + 1, 10).expect("reading past the last event succeeds"), Vec::<Bytes>::new());
    }
}
