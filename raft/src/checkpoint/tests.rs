//! Checkpoint tests: slow readers, empty snapshots, interrupted removals, full disks and corruption.

use super::attached::AttachedGroup;
use super::meta::{META_KEY, row_key};
use super::*;
use crate::peers::snapshot;
use crate::seams::std_disk::StdDisk;
use crate::seams::{StoredChanges, StoredRows, ThreadSpawner};
use crate::types::{Batch, Entry, to_entry};
use crate::wal::{EntryBody, LogPosition, Wal, WalConfig};
use futures::future::BoxFuture;
use futures::{FutureExt, StreamExt};
use std::sync::Mutex;
use std::sync::atomic::AtomicBool;
use vestibule_engine::{CreateOrganisation, DirectoryCommand, Envelope, RequestId, Timestamp, UserId, codec};
use vestibule_proto::v1::SnapshotChunk;

const OWNER: Owner = Owner { cluster: 7, node: 1, incarnation: 77 };
const GROUP: GroupId = GroupId::DIRECTORY;
const INTERVAL: Duration = Duration::from_millis(10);

type Rows = BTreeMap<Vec<u8>, Vec<u8>>;

/// A store in memory.
#[derive(Default)]
struct MemoryStore {
    rows: Mutex<BTreeMap<String, Rows>>,
    /// Whether clearing a namespace fails.
    fail_clear: AtomicBool,
    /// Whether the disk is full.
    is_full: AtomicBool,
    /// Whether flushes fail.
    fail_flush: AtomicBool,
    /// Whether the next look-up finds damage.
    corrupt_next_get: AtomicBool,
    /// Whether the store asks for its cache to be dropped.
    has_large_cache: AtomicBool,
    /// How often the checkpointer has asked about that, and how often it has dropped the cache.
    cache_checks: AtomicUsize,
    cache_drops: AtomicUsize,
}

impl CheckpointStore for MemoryStore {
    fn should_drop_cache(&self, _is_memory_low: bool) -> bool {
        self.cache_checks.fetch_add(1, Ordering::Relaxed);
        self.has_large_cache.load(Ordering::Relaxed)
    }
    fn drop_cache(&self) -> BoxFuture<'_, io::Result<()>> {
        self.cache_drops.fetch_add(1, Ordering::Relaxed);
        std::future::ready(Ok(())).boxed()
    }
    fn write<'a>(&'a self, namespace: &'a str, changes: StoredChanges) -> BoxFuture<'a, io::Result<()>> {
        assert!(!changes.is_empty(), "a store is not asked to write nothing");
        if self.is_full.load(Ordering::Relaxed) {
            return std::future::ready(Err(io::ErrorKind::StorageFull.into())).boxed();
        }
        let mut all = self.rows.lock().expect("no holder of this lock panics");
        let rows = all.entry(namespace.to_owned()).or_default();
        for (key, value) in changes {
            match value {
                Some(value) => drop(rows.insert(key, value)),
                None => drop(rows.remove(&key)),
            }
        }
        std::future::ready(Ok(())).boxed()
    }
    fn get<'a>(&'a self, namespace: &'a str, key: &'a [u8]) -> BoxFuture<'a, io::Result<Option<Vec<u8>>>> {
        if self.corrupt_next_get.swap(false, Ordering::Relaxed) {
            return std::future::ready(Err(io::ErrorKind::InvalidData.into())).boxed();
        }
        let all = self.rows.lock().expect("no holder of this lock panics");
        std::future::ready(Ok(all.get(namespace).and_then(|rows| rows.get(key).cloned()))).boxed()
    }
    fn scan<'a>(
        &'a self,
        name: &'a str,
        after: Option<&'a [u8]>,
        bytes: usize,
    ) -> BoxFuture<'a, io::Result<StoredRows>> {
        let all = self.rows.lock().expect("no holder of this lock panics");
        let mut left = bytes;
        let rows =
            all.get(name).into_iter().flatten().filter(|(key, _)| after.is_none_or(|after| key.as_slice() > after));
        let page = rows.take_while(|(key, value)| {
            let goes_on = left > 0;
            left = left.saturating_sub(key.len() + value.len());
            goes_on
        });
        std::future::ready(Ok(page.map(|(key, value)| (key.clone(), value.clone())).collect())).boxed()
    }
    fn flush(&self) -> BoxFuture<'_, io::Result<()>> {
        let is_broken = self.fail_flush.load(Ordering::Relaxed);
        std::future::ready(if is_broken { Err(io::Error::other("the device failed")) } else { Ok(()) }).boxed()
    }
    fn clear<'a>(&'a self, namespace: &'a str) -> BoxFuture<'a, io::Result<()>> {
        if self.fail_clear.load(Ordering::Relaxed) {
            return std::future::ready(Err(io::Error::other("nothing is cleared"))).boxed();
        }
        self.rows.lock().expect("no holder of this lock panics").remove(namespace);
        std::future::ready(Ok(())).boxed()
    }
    fn begin_anew(&self) -> BoxFuture<'_, io::Result<()>> {
        std::future::ready(Ok(())).boxed()
    }
    fn abandon_anew(&self) -> BoxFuture<'_, io::Result<()>> {
        std::future::ready(Ok(())).boxed()
    }
    fn commit_anew(&self) -> BoxFuture<'_, io::Result<()>> {
        std::future::ready(Ok(())).boxed()
    }
}

fn position(index: u64) -> LogPosition {
    LogPosition { term: 1, node: 1, index }
}

/// An entry that creates an organisation.
fn entry(index: u64) -> Entry {
    let request = CreateOrganisation { by: UserId(7), name: format!("Odeon {index} {}", "x".repeat(100)) };
    let envelope =
        Envelope { request: Some(RequestId(index.into())), command: DirectoryCommand::CreateOrganisation(request) };
    let batch = Batch::new(Timestamp(1_000 + index), &[codec::encode(&envelope).into()]);
    to_entry(position(index), EntryBody::Batch(batch.bytes().clone())).expect("a batch makes an entry")
}

struct Fixture {
    store: Arc<MemoryStore>,
    checkpoints: Checkpoints,
    state: Arc<GroupState>,
    log: WalGroup,
    _wal: Wal,
    _dir: tempfile::TempDir,
}

impl Fixture {
    async fn new() -> Self {
        Self::with_interval(INTERVAL, true).await
    }

    async fn with_interval(interval: Duration, is_whole: bool) -> Self {
        let dir = tempfile::tempdir().expect("a temporary directory");
        let config = WalConfig { segment_len: 256 << 10, ballast_len: 0, ..WalConfig::default() };
        let disk = Arc::new(StdDisk::open(dir.path()).expect("the disk opens"));
        let (wal, _) = Wal::open(disk, OWNER, config, &ThreadSpawner, None).await.expect("an empty log");
        let store = Arc::new(MemoryStore::default());
        let (checkpoints, task) = Checkpoints::new(store.clone(), OWNER, interval);
        tokio::spawn(task);
        let state = Arc::new(GroupState::open(GROUP, &checkpoints).await.expect("an empty checkpoint loads"));
        let log = wal.group(GROUP);
        checkpoints.attach(state.clone(), log.clone()).await.expect("the state attaches");
        if is_whole {
            checkpoints.note_all_attached();
        }
        Self { store, checkpoints, state, log, _wal: wal, _dir: dir }
    }

    /// Creates a fixture with twenty applied entries that are synced to the log but not checkpointed.
    async fn with_twenty_entries() -> Self {
        // The interval is so long that no periodic checkpoint runs.
        let world = Self::with_interval(Duration::from_secs(3_600), true).await;
        let entries = (0..20).map(|index| (position(index), EntryBody::Blank)).collect();
        let (flushed, is_flushed) = oneshot::channel();
        let tell = Box::new(move |result| drop(flushed.send(result)));
        world.log.append(entries, tell).await.expect("the log takes entries");
        is_flushed.await.expect("the flush is reported").expect("the disk is good");
        world.apply(0..20);
        world
    }

    /// Waits until an outage has started, or has ended.
    async fn wait_for_outage(&self, is_out: bool) {
        let turned = async {
            while self.checkpoints.progress().is_in_outage() != is_out {
                tokio::time::sleep(INTERVAL).await;
            }
        };
        tokio::time::timeout(Duration::from_secs(60), turned).await.expect("the store is met full, or made anew");
    }

    /// Checks that the checkpoint contains the current state.
    async fn assert_checkpoint_matches_state(&self) {
        let loaded = GroupState::open(GROUP, &self.checkpoints).await.expect("the checkpoint loads");
        assert_eq!(loaded.digest(), self.state.digest());
    }

    fn apply(&self, indexes: std::ops::Range<u64>) {
        indexes.for_each(|index| drop(self.state.apply(&entry(index)).expect("the entry applies")));
    }
}

#[tokio::test(start_paused = true)]
async fn snapshot_sending_is_rate_limited() {
    let world = Fixture::new().await;
    world.apply(0..500);
    world.checkpoints.save(GROUP).await.expect("the checkpoint is saved");
    world.checkpoints.limit_sending(1_000);
    let begun = Instant::now();
    // Two receivers share the node's limit.
    let receive = async || {
        let reading = world.checkpoints.begin_read(GROUP).await.expect("the checkpoint is readable");
        let header = snapshot::header(GROUP, None, &CheckpointMeta::default());
        let (chunks, mut taken) = mpsc::channel::<SnapshotChunk>(1);
        let receiver = async {
            let mut bytes = 0;
            while let Some(chunk) = taken.recv().await {
                bytes += chunk.rows.iter().map(|row| row.key.len() + row.value.len()).sum::<usize>();
            }
            bytes
        };
        let sender = async {
            let sent = snapshot::send(reading, header, &chunks).await;
            drop(chunks);
            sent
        };
        let (sent, bytes) = tokio::join!(sender, receiver);
        sent.expect("the snapshot is sent");
        bytes
    };
    let (one, other) = tokio::join!(receive(), receive());
    assert!(one == other && one > 10_000, "{one} bytes and {other}");
    let least = Duration::from_millis((one + other) as u64);
    assert!(begun.elapsed() + Duration::from_millis(2) >= least, "{:?} for {} bytes", begun.elapsed(), one + other);
}

#[tokio::test(start_paused = true)]
async fn a_reader_that_is_too_slow_is_disconnected() {
    let world = Fixture::new().await;
    world.checkpoints.limit_pages(256 << 10);
    world.apply(0..5_000);
    world.checkpoints.save(GROUP).await.expect("the checkpoint is saved");
    let reading = world.checkpoints.begin_read(GROUP).await.expect("the checkpoint is readable");
    let header = snapshot::header(GROUP, None, &CheckpointMeta::default());
    let (chunks, mut taken) = mpsc::channel(1);
    let begun = Instant::now();
    // The reader is slow, but never exceeds the idle timeout.
    let reader = async {
        let mut count = 0;
        while taken.recv().await.is_some() {
            count += 1;
            tokio::time::sleep(Duration::from_secs(25)).await;
        }
        count
    };
    let (sent, count) = tokio::join!(
        async {
            let sent = snapshot::send(reading, header, &chunks).await;
            drop(chunks);
            sent
        },
        reader
    );
    let refused = sent.expect_err("a slow receiver times out");
    assert_eq!(refused.code(), tonic::Code::DeadlineExceeded, "{refused}");
    assert!(count > 1, "the receiver got several chunks");
    assert!(begun.elapsed() < Duration::from_secs(120), "{:?}", begun.elapsed());
}

#[tokio::test]
async fn unpinned_checkpoint_resumes_writing() {
    let world = Fixture::new().await;
    world.apply(0..50);
    world.checkpoints.save(GROUP).await.expect("the checkpoint is saved");
    let mut reading = world.checkpoints.begin_read(GROUP).await.expect("the checkpoint is readable");
    world.apply(50..100);
    let saved = world.checkpoints.save(GROUP).await.expect("saving returns the pinned checkpoint");
    assert_eq!(next_index(&saved), 50, "a pinned checkpoint does not change");
    assert!(world.checkpoints.unpin(GROUP).await.expect("unpinning succeeds"), "the checkpoint had a reader");
    assert!(reading.next_page().await.is_err(), "the reader gets an error");
    let saved = world.checkpoints.save(GROUP).await.expect("the checkpoint is saved");
    assert_eq!(next_index(&saved), 100);
    assert!(!world.checkpoints.unpin(GROUP).await.expect("unpinning succeeds"), "the checkpoint has no reader");
    // The changes collected meanwhile are complete.
    world.assert_checkpoint_matches_state().await;
}

#[tokio::test]
async fn corruption_in_inactive_slot_is_only_a_note() {
    let store = MemoryStore::default();
    // The catalog names no slot, so slot 0 is the current one.
    for slot in [0, 1] {
        let rows = vec![(row_key(b"row"), Some(b"not sealed".to_vec()))];
        store.write(&namespace(GROUP, slot), rows).await.expect("writing to memory succeeds");
    }
    for (slot, is_damage) in [(0, true), (1, false)] {
        let mut report = crate::findings::Report::default();
        verify(&store, &[namespace(GROUP, slot)], Some(OWNER), &mut report).await.expect("memory can be read");
        let found: Vec<bool> = report.findings.iter().map(|finding| finding.is_damage).collect();
        assert!(!found.is_empty() && found.iter().all(|found| *found == is_damage), "slot {slot}: {report:?}");
    }
}

#[tokio::test]
async fn group_is_up_to_date_once_changes_are_taken() {
    let world = Fixture::new().await;
    let state = Arc::new(GroupState::open(GROUP, &world.checkpoints).await.expect("an empty checkpoint loads"));
    let mut attached = AttachedGroup::new(state.clone(), world.log.clone(), 0);
    assert!(attached.is_up_to_date(), "nothing was applied");
    state.track_dirty_bytes(Arc::default());
    for (index, taken) in [(0, 1), (1, 2)] {
        drop(state.apply(&entry(index)).expect("the entry applies"));
        assert!(!attached.is_up_to_date(), "entry {index} was applied");
        attached.gather();
        assert!(!attached.is_up_to_date(), "entry {index} was taken, but not handed out");
        let given = attached.next_to_write().expect("a checkpoint is ready to write");
        assert_eq!((given.last.map(|last| last.index), attached.drained_next_index), (Some(index), taken));
        assert!(attached.is_up_to_date(), "entry {index} was given out");
    }
}

#[tokio::test]
async fn empty_snapshot_is_received() {
    let here = Fixture::new().await;
    let there = Fixture::new().await;
    let reading = here.checkpoints.begin_read(GROUP).await.expect("the checkpoint is readable");
    let header = snapshot::header(GROUP, None, &CheckpointMeta::default());
    let (chunks, taken) = mpsc::channel(1);
    let chunks_in = tokio_stream::wrappers::ReceiverStream::new(taken).map(Ok);
    let (sent, received) = tokio::join!(
        snapshot::send(reading, header, &chunks),
        snapshot::receive(&there.checkpoints, chunks_in, |_, _| Ok(()))
    );
    sent.expect("the snapshot is sent");
    let received = received.expect("the snapshot is received");
    assert_eq!(received.receiving.meta().row_count, 0);
    let installed = there.checkpoints.install(received.receiving, None, StoredMembership::default()).await;
    installed.expect("the snapshot is installed");
    assert_eq!(there.state.digest(), here.state.digest());
}

/// Regression test for simulator seeds 118790 and 393268: the node forgot the change that had removed it, and formed a
/// quorum of the old voters with a lagging node.
#[tokio::test]
async fn a_removed_replica_keeps_a_purge_point_at_the_change_that_removed_it() {
    for (applied, membership, purged) in [(15, 18, 18), (15, 19, 19), (15, 30, 30), (19, 12, 19)] {
        let world = Fixture::with_twenty_entries().await;
        let deleted = delete_group_data(&world.log, &world.checkpoints, Some(position(applied)), position(membership));
        deleted.await.expect("the disk is good");
        assert_eq!((world.log.purged(), world.log.len()), (Some(position(purged)), 0));
    }
}

/// A node may die between purging the log and deleting the checkpoint.
#[tokio::test]
async fn an_interrupted_removal_leaves_an_empty_log_without_a_commit_point() {
    let world = Fixture::with_twenty_entries().await;
    world.log.save_committed(Some(position(15))).expect("the log is open");
    world.store.fail_clear.store(true, Ordering::Relaxed);
    let deleted = delete_group_data(&world.log, &world.checkpoints, Some(position(15)), position(21)).await;
    assert!(deleted.is_err(), "the checkpoint could not be cleared");
    assert_eq!((world.log.purged(), world.log.len(), world.log.committed()), (Some(position(21)), 0, None));
}

/// A failed flush during the receipt of a snapshot may have included rows of other groups.
#[tokio::test]
async fn first_store_error_fails_all_groups() {
    let world = Fixture::new().await;
    let receiving = world.checkpoints.begin_receive(GROUP).await.expect("there is room");
    world.store.fail_flush.store(true, Ordering::Relaxed);
    assert!(world.checkpoints.finish_receive(receiving).await.is_err());
    world.store.fail_flush.store(false, Ordering::Relaxed);
    let reason = tokio::time::timeout(Duration::from_secs(60), world.checkpoints.failed()).await;
    assert_eq!(reason.expect("the failure is reported"), "the device failed");
    world.apply(0..5);
    assert!(world.checkpoints.save(GROUP).await.is_err(), "a later save fails");
}

#[tokio::test(start_paused = true)]
async fn store_outage_is_observable() {
    let world = Fixture::new().await;
    world.wait_for_outage(false).await;
    world.store.is_full.store(true, Ordering::Relaxed);
    world.apply(0..20);
    world.wait_for_outage(true).await;
    world.store.is_full.store(false, Ordering::Relaxed);
    world.wait_for_outage(false).await;
}

#[tokio::test(start_paused = true)]
async fn corrupt_row_is_rebuilt_from_memory() {
    let world = Fixture::new().await;
    world.apply(0..50);
    world.checkpoints.save(GROUP).await.expect("the checkpoint is saved");
    let mut reading = world.checkpoints.begin_read(GROUP).await.expect("the checkpoint is readable");
    for (name, rows) in world.store.rows.lock().expect("no holder of this lock panics").iter_mut() {
        if name != CATALOG {
            let value = rows.iter_mut().find(|(key, _)| **key != META_KEY).expect("there are rows").1;
            *value.last_mut().expect("the sealed row is not empty") ^= 1;
        }
    }
    let error = reading.next_page().await.expect_err("a row is damaged");
    assert!(crate::seams::is_damage(&error), "{error}");
    assert!(world.checkpoints.progress().is_in_outage(), "the outage is reported");
    world.wait_for_outage(false).await;
    let mut reading = world.checkpoints.begin_read(GROUP).await.expect("the checkpoint is readable");
    assert!(!reading.next_page().await.expect("the page is valid").is_empty());
    world.assert_checkpoint_matches_state().await;
}

#[tokio::test(start_paused = true)]
async fn missing_row_is_detected_on_read_and_rebuilt() {
    let world = Fixture::new().await;
    world.apply(0..50);
    world.checkpoints.save(GROUP).await.expect("the checkpoint is saved");
    let mut reading = world.checkpoints.begin_read(GROUP).await.expect("the checkpoint is readable");
    for (name, rows) in world.store.rows.lock().expect("no holder of this lock panics").iter_mut() {
        if name != CATALOG {
            rows.pop_last().expect("there are rows");
        }
    }
    assert!(!reading.next_page().await.expect("the page is valid").is_empty());
    let error = reading.next_page().await.expect_err("missing rows are detected");
    assert!(crate::seams::is_damage(&error) && error.to_string().contains("where"), "{error}");
    world.wait_for_outage(false).await;
    world.assert_checkpoint_matches_state().await;
}

#[tokio::test(start_paused = true)]
async fn corruption_found_on_write_triggers_rebuild() {
    let world = Fixture::new().await;
    world.apply(0..20);
    world.checkpoints.save(GROUP).await.expect("the checkpoint is saved");
    world.store.corrupt_next_get.store(true, Ordering::Relaxed);
    world.apply(20..30);
    world.wait_for_outage(true).await;
    world.wait_for_outage(false).await;
    assert_eq!(world.checkpoints.save(GROUP).await.expect("saving still works").last.map(|last| last.index), Some(29));
    world.assert_checkpoint_matches_state().await;
}

#[tokio::test(start_paused = true)]
async fn rebuild_waits_until_all_groups_are_attached() {
    let damaged = Fixture::with_interval(INTERVAL, false).await;
    damaged.store.corrupt_next_get.store(true, Ordering::Relaxed);
    damaged.apply(0..20);
    let failed = tokio::time::timeout(Duration::from_secs(60), damaged.checkpoints.failed()).await;
    assert!(failed.is_ok(), "the old store has the only copy of what is not loaded yet");

    let full = Fixture::with_interval(INTERVAL, false).await;
    full.store.is_full.store(true, Ordering::Relaxed);
    full.apply(0..20);
    full.wait_for_outage(true).await;
    full.store.is_full.store(false, Ordering::Relaxed);
    tokio::time::sleep(Duration::from_secs(60)).await;
    assert!(full.checkpoints.progress().is_in_outage());
    full.checkpoints.note_all_attached();
    full.wait_for_outage(false).await;
}

#[tokio::test(start_paused = true)]
async fn repeated_corruption_stops_the_node() {
    let world = Fixture::new().await;
    for round in 0..3 {
        world.store.corrupt_next_get.store(true, Ordering::Relaxed);
        world.apply(10 * round..10 * round + 10);
        world.wait_for_outage(true).await;
        world.wait_for_outage(false).await;
    }
    world.store.corrupt_next_get.store(true, Ordering::Relaxed);
    world.apply(30..40);
    let failed = tokio::time::timeout(Duration::from_secs(60), world.checkpoints.failed()).await;
    assert!(failed.is_ok(), "repeated corruption fails the checkpointer");
}

#[tokio::test]
async fn a_replica_is_removed_even_while_its_checkpoint_is_read() {
    let world = Fixture::with_twenty_entries().await;
    let mut reading = world.checkpoints.begin_read(GROUP).await.expect("the checkpoint is readable");
    let deleted = delete_group_data(&world.log, &world.checkpoints, Some(position(19)), position(19)).await;
    deleted.expect("the disk is good");
    assert_eq!((world.log.purged(), world.log.len()), (Some(position(19)), 0));
    assert!(reading.next_page().await.is_err(), "the reader gets an error");
    let left = GroupState::open(GROUP, &world.checkpoints).await.expect("the checkpoint loads");
    assert_eq!(left.progress().next_index, 0);
}

#[tokio::test]
async fn loader_error_on_intact_rows_is_not_corruption() {
    // The version of the row, the level, and the histories.
    let level_0 = codec::encode(&(1_u8, 0_u32, vec![(1_u64, 1_u64)]));
    for (table, value, says) in
        [(0x6e, vec![1], "6e"), (0x03, level_0, "follows level 0, but this binary supports only level 1 and above")]
    {
        let world = Fixture::with_twenty_entries().await;
        world.checkpoints.save(GROUP).await.expect("the checkpoint is saved");
        let refusal = async || {
            let (checkpoints, task) = Checkpoints::new(world.store.clone(), OWNER, INTERVAL);
            tokio::spawn(task);
            GroupState::open(GROUP, &checkpoints).await.err().expect("loading is refused")
        };
        let key = row_key(&[table]);
        let sealed = meta::seal(&key, &value);
        world.store.write("g0.0", vec![(key.clone(), Some(sealed.clone()))]).await.expect("there is room");
        assert!(table == 0x03 || is_group_corruption(&refusal().await), "an unknown row is corruption");

        let stored =
            world.store.get("g0.0", &META_KEY).await.expect("the store is readable").expect("the metadata row exists");
        let mut meta = CheckpointMeta::decode(GROUP, &stored, OWNER).expect("the metadata decodes");
        meta.add(&key, &sealed);
        world.store.write("g0.0", vec![(META_KEY.to_vec(), Some(meta.encode(OWNER)))]).await.expect("there is room");
        let error = refusal().await;
        assert!(!is_group_corruption(&error) && !crate::seams::is_damage(&error), "{error}");
        assert!(error.to_string().contains(says), "{error}");
    }
}

#[tokio::test]
async fn cache_is_dropped_once_all_groups_are_attached_and_then_kept_for_a_while() {
    let world = Fixture::with_interval(INTERVAL, false).await;
    let drops_after_three_checkpoints = async || {
        let end = world.store.cache_checks.load(Ordering::Relaxed) + 3;
        let checked = async {
            while world.store.cache_checks.load(Ordering::Relaxed) < end {
                tokio::time::sleep(INTERVAL).await;
            }
        };
        tokio::time::timeout(Duration::from_secs(60), checked).await.expect("checkpoints are made");
        world.store.cache_drops.load(Ordering::Relaxed)
    };
    world.store.has_large_cache.store(true, Ordering::Relaxed);
    assert_eq!(drops_after_three_checkpoints().await, 0);
    world.checkpoints.note_all_attached();
    assert_eq!(drops_after_three_checkpoints().await, 1);
}
