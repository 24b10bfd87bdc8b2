//! Tests the real checkpointer on a simulated store, with a power cut or a full disk at every step.

use futures::future::BoxFuture;
use futures::stream;
use openraft::storage::RaftStateMachine;
use std::collections::BTreeSet;
use std::io;
use std::sync::Arc;
use std::time::Duration;
use vestibule_engine::{
    CreateOrganisation, DirectoryCommand, Envelope, GroupId, RequestId, Row, Timestamp, UserId, codec,
};
use vestibule_raft::checkpoint::{CheckpointMeta, Checkpoints};
use vestibule_raft::group::state_machine::MachineStore;
use vestibule_raft::seams::{CheckpointStore, StoredChanges, StoredRows};
use vestibule_raft::state::GroupState;
use vestibule_raft::types::{Batch, LogId, to_entry};
use vestibule_raft::wal::{EntryBody, LogPosition, Owner, Wal, WalConfig};
use vestibule_sim::disk::SimDisk;
use vestibule_sim::spawner::TaskSpawner;
use vestibule_sim::store::SimStore;

const OWNER: Owner = Owner { cluster: 3, node: 1, incarnation: 9 };
const GROUP: GroupId = GroupId::DIRECTORY;
const INTERVAL: Duration = Duration::from_millis(50);
const TIMEOUT: Duration = Duration::from_secs(120);
/// Rows in one message of a snapshot.
const PAGE_ROWS: usize = 9;

type Digest = (Option<LogId>, [u8; 32]);

/// A group on a store, opened as at node startup.
struct World {
    checkpoints: Checkpoints,
    state: Arc<GroupState>,
    _wal: Wal,
}

impl World {
    async fn open(store: &SimStore, interval: Duration) -> Self {
        Self::open_on(Arc::new(store.clone()), interval).await
    }

    async fn open_on(store: Arc<dyn CheckpointStore>, interval: Duration) -> Self {
        let config = WalConfig { segment_len: 24 << 10, ballast_len: 0, ..WalConfig::default() };
        let (wal, _) =
            Wal::open(Arc::new(SimDisk::new(1)), OWNER, config, &TaskSpawner, None).await.expect("the log opens");
        let (checkpoints, task) = Checkpoints::new(store, OWNER, interval);
        tokio::spawn(task);
        let state = Arc::new(GroupState::open(GROUP, &checkpoints).await.expect("the checkpoint loads"));
        checkpoints.attach(state.clone(), wal.group(GROUP)).await.expect("the group attaches");
        checkpoints.note_all_attached();
        Self { checkpoints, state, _wal: wal }
    }

    /// Applies entries that create organisations.
    async fn apply(&self, indexes: std::ops::Range<u64>) {
        let entries = indexes.map(|index| {
            let request = CreateOrganisation { by: UserId(7), name: format!("Odeon {index}") };
            let command = DirectoryCommand::CreateOrganisation(request);
            let envelope = Envelope { request: Some(RequestId(index.into())), command };
            let batch = Batch::new(Timestamp(1_000 + index), &[codec::encode(&envelope).into()]);
            let position = LogPosition { term: 1, node: 1, index };
            to_entry(position, EntryBody::Batch(batch.bytes().clone())).map(|entry| (entry, None))
        });
        let mut machine = MachineStore::new(self.state.clone(), self.checkpoints.clone());
        machine.apply(stream::iter(entries.collect::<Vec<_>>())).await.expect("entries apply");
    }

    /// The rows of the group's checkpoint.
    async fn snapshot(&self) -> (CheckpointMeta, Vec<Row>) {
        self.checkpoints.save(GROUP).await.expect("the checkpoint is saved");
        let mut reading = self.checkpoints.begin_read(GROUP).await.expect("the checkpoint is readable");
        let mut rows: Vec<Row> = Vec::new();
        loop {
            let page = reading.next_page().await.expect("pages can be read");
            if page.is_empty() {
                return (reading.meta().clone(), rows);
            }
            rows.extend(page);
        }
    }

    async fn install(&self, (meta, rows): &(CheckpointMeta, Vec<Row>)) -> std::io::Result<()> {
        let mut receiving = self.checkpoints.begin_receive(GROUP).await?;
        for page in rows.chunks(PAGE_ROWS) {
            receiving = self.checkpoints.put_page(receiving, page.to_vec()).await?;
        }
        self.checkpoints.install(receiving, meta.last, meta.membership.clone()).await
    }

    async fn until_saved(&self, next_index: u64) {
        let saved = async {
            while self.checkpoints.saved_next_index(GROUP) < next_index {
                tokio::time::sleep(INTERVAL).await;
            }
        };
        tokio::time::timeout(TIMEOUT, saved).await.expect("the checkpoint is saved before the timeout");
    }
}

/// A store with small pages and slow page reads.
struct SlowStore {
    store: SimStore,
    page_takes: Duration,
}

impl CheckpointStore for SlowStore {
    fn write<'a>(&'a self, namespace: &'a str, changes: StoredChanges) -> BoxFuture<'a, io::Result<()>> {
        self.store.write(namespace, changes)
    }
    fn get<'a>(&'a self, namespace: &'a str, key: &'a [u8]) -> BoxFuture<'a, io::Result<Option<Vec<u8>>>> {
        self.store.get(namespace, key)
    }
    fn scan<'a>(&'a self, name: &'a str, after: Option<&'a [u8]>, _: usize) -> BoxFuture<'a, io::Result<StoredRows>> {
        Box::pin(async move {
            tokio::time::sleep(self.page_takes).await;
            self.store.scan(name, after, 2_000).await
        })
    }
    fn flush(&self) -> BoxFuture<'_, io::Result<()>> {
        self.store.flush()
    }
    fn clear<'a>(&'a self, namespace: &'a str) -> BoxFuture<'a, io::Result<()>> {
        self.store.clear(namespace)
    }
    fn begin_anew(&self) -> BoxFuture<'_, io::Result<()>> {
        self.store.begin_anew()
    }
    fn abandon_anew(&self) -> BoxFuture<'_, io::Result<()>> {
        self.store.abandon_anew()
    }
    fn commit_anew(&self) -> BoxFuture<'_, io::Result<()>> {
        self.store.commit_anew()
    }
}

/// The state that a node would load from the store at startup.
async fn load(store: &SimStore) -> Digest {
    World::open(store, Duration::MAX / 4).await.state.digest()
}

#[tokio::test(start_paused = true)]
async fn snapshot_install_is_atomic_under_power_cuts() {
    const NEVER: Duration = Duration::from_secs(1_000_000);
    let there = World::open(&SimStore::new(0), NEVER).await;
    there.apply(0..60).await;
    let snapshot = there.snapshot().await;
    let new = there.state.digest();
    assert!(snapshot.1.len() > 5 * PAGE_ROWS, "{} rows", snapshot.1.len());
    let mut cuts = 0;
    let mut found = BTreeSet::new();
    for seed in 0..3 {
        for cut in 0.. {
            let store = SimStore::new(seed);
            let here = World::open(&store, NEVER).await;
            here.apply(0..20).await;
            here.checkpoints.save(GROUP).await.expect("the checkpoint is saved");
            let old = here.state.digest();
            store.cut_power_after(cut);
            let installed = here.install(&snapshot).await;
            // The install also returns an error if the power is cut after the snapshot took effect.
            let has_power = store.operations() > 0 && installed.is_ok();
            store.restore_power();
            drop(here);
            let loaded = load(&store).await;
            assert!(loaded == old || loaded == new, "seed {seed}, cut {cut}: neither the old nor the new state");
            assert!(installed.is_err() || loaded == new, "seed {seed}, cut {cut}: the installed snapshot is lost");
            found.insert(loaded == new);
            // Leftovers from the interrupted attempt must not end up in a later snapshot.
            let again = World::open(&store, NEVER).await;
            again.install(&snapshot).await.expect("the snapshot installs once power is back");
            again.apply(60..70).await;
            again.checkpoints.save(GROUP).await.expect("the checkpoint is saved");
            assert_eq!(load(&store).await, again.state.digest(), "seed {seed}, cut {cut}: the retry must be durable");
            if has_power {
                break;
            }
            cuts += 1;
        }
    }
    assert!(cuts > 30 && found.len() == 2, "{cuts} cuts, {found:?}");
}

#[tokio::test(start_paused = true)]
async fn store_is_rebuilt_after_full_disk_without_stopping() {
    for room in 0..6 {
        let store = SimStore::new(room);
        let here = World::open(&store, INTERVAL).await;
        here.apply(0..20).await;
        here.until_saved(20).await;
        let before = here.state.digest();
        store.fill_after(Some(room));
        // Apply entries until the disk is full. Some checkpoints still fit.
        let mut next = 20;
        while here.checkpoints.begin_receive(GROUP).await.is_ok() {
            here.apply(next..next + 3).await;
            next += 3;
            tokio::time::sleep(2 * INTERVAL).await;
        }
        let saved = here.checkpoints.saved_next_index(GROUP);
        here.apply(next..next + 50).await;
        next += 50;
        tokio::time::sleep(20 * INTERVAL).await;
        // Saving reports the durable position to Raft instead of failing.
        let reported = here.checkpoints.save(GROUP).await.expect("a full disk does not fail a save");
        assert_eq!(reported.last.map(|last| last.index + 1), Some(saved));
        let mut pinned = here.checkpoints.begin_read(GROUP).await.expect("a full disk does not fail begin_read");
        assert_eq!(pinned.meta().last, reported.last);
        assert!(pinned.next_page().await.is_err(), "an unsaved checkpoint must have no pages");
        assert!(saved < next && saved >= before.0.map_or(0, |last| last.index + 1));
        assert!(futures::FutureExt::now_or_never(here.checkpoints.failed()).is_none());

        // Once space is freed, the whole state is saved again and checkpointing resumes.
        store.fill_after(None);
        here.until_saved(next).await;
        here.apply(next..next + 5).await;
        here.until_saved(next + 5).await;
        let expected = here.state.digest();
        store.cut_power_after(0);
        store.restore_power();
        assert_eq!(load(&store).await, expected, "room for {room}");
        // A reader of the old store must not continue in the new one.
        assert!(pinned.next_page().await.is_err());
    }
}

#[tokio::test(start_paused = true)]
async fn power_cut_during_store_rebuild_leaves_a_checkpoint() {
    let mut old_found = 0;
    let mut new_found = 0;
    for cut in 0..40 {
        let store = SimStore::new(cut);
        let here = World::open(&store, INTERVAL).await;
        here.apply(0..20).await;
        here.until_saved(20).await;
        let old = here.state.digest();
        store.fill_after(Some(0));
        here.apply(20..40).await;
        tokio::time::sleep(3 * INTERVAL).await;
        store.fill_after(None);
        store.cut_power_after(cut);
        tokio::time::sleep(Duration::from_secs(20)).await;
        let new = here.state.digest();
        let was_saved = here.checkpoints.saved_next_index(GROUP) == 40;
        store.restore_power();
        let loaded = load(&store).await;
        assert!(loaded == old || loaded == new, "cut {cut}: neither the old nor the new state");
        assert!(loaded == new || !was_saved, "cut {cut}: the saved checkpoint is lost");
        if loaded == new { new_found += 1 } else { old_found += 1 }
    }
    assert!(old_found > 3 && new_found > 3, "{old_found} old, {new_found} new");
}

#[tokio::test(start_paused = true)]
async fn large_change_triggers_immediate_checkpoint() {
    let here = World::open(&SimStore::new(5), Duration::from_secs(1_000_000)).await;
    here.checkpoints.limit_dirt(2_000);
    here.apply(0..10).await;
    tokio::time::sleep(Duration::from_secs(60)).await;
    assert_eq!(here.checkpoints.saved_next_index(GROUP), 0, "a small change must wait for the interval");
    here.apply(10..100).await;
    here.until_saved(100).await;
    here.apply(100..105).await;
    tokio::time::sleep(Duration::from_secs(60)).await;
    assert_eq!(here.checkpoints.saved_next_index(GROUP), 100, "a save must reset the dirty count");
}

#[tokio::test(start_paused = true)]
async fn slow_store_does_not_time_out_while_making_progress() {
    let store = SimStore::new(6);
    let here = World::open(&store, INTERVAL).await;
    here.apply(0..400).await;
    here.until_saved(400).await;
    let snapshot = here.snapshot().await;
    let expected = here.state.digest();
    drop(here);
    let slow = Arc::new(SlowStore { store, page_takes: Duration::from_secs(20) });
    let begun = tokio::time::Instant::now();
    let here = World::open_on(slow.clone(), INTERVAL).await;
    assert_eq!(here.state.digest(), expected);
    assert!(begun.elapsed() > Duration::from_secs(150), "loading must be slow: {:?}", begun.elapsed());

    // A replica started during another group's snapshot install waits for the install without failing.
    let (install, started) = tokio::join!(here.install(&snapshot), async {
        tokio::time::sleep(Duration::from_secs(100)).await;
        let begun = tokio::time::Instant::now();
        let opened = GroupState::open(GroupId(5), &here.checkpoints).await;
        opened.map(|_| begun.elapsed())
    });
    install.expect("the snapshot installs");
    let waited = started.expect("the replica starts");
    assert!(waited > Duration::from_secs(100), "the replica must have waited: {waited:?}");
}

/// A group whose entries are committed by other nodes and applied before they reach this node's disk.
struct LaggingLog {
    disk: SimDisk,
    wal: Wal,
    checkpoints: Checkpoints,
    state: Arc<GroupState>,
    next: u64,
}

impl LaggingLog {
    async fn open() -> Self {
        let disk = SimDisk::new(1);
        let config = WalConfig { segment_len: 1 << 20, ballast_len: 0, ..WalConfig::default() };
        let (wal, _) =
            Wal::open(Arc::new(disk.clone()), OWNER, config, &TaskSpawner, None).await.expect("the log opens");
        let (checkpoints, task) = Checkpoints::new(Arc::new(SimStore::new(7)), OWNER, INTERVAL);
        tokio::spawn(task);
        let state = Arc::new(GroupState::open(GROUP, &checkpoints).await.expect("an empty group opens"));
        checkpoints.attach(state.clone(), wal.group(GROUP)).await.expect("the group attaches");
        Self { disk, wal, checkpoints, state, next: 0 }
    }

    /// Appends an entry, and applies it at once.
    async fn apply_next(&mut self) {
        let index = self.next;
        self.next += 1;
        let request = CreateOrganisation { by: UserId(7), name: format!("Odeon {index}") };
        let command = DirectoryCommand::CreateOrganisation(request);
        let envelope = Envelope { request: Some(RequestId(index.into())), command };
        let batch = Batch::new(Timestamp(1_000 + index), &[codec::encode(&envelope).into()]);
        let body = EntryBody::Batch(batch.bytes().clone());
        let position = LogPosition { term: 1, node: 1, index };
        let log = self.wal.group(GROUP);
        log.append(vec![(position, body.clone())], Box::new(|_| {})).await.expect("the log takes entries");
        let mut machine = MachineStore::new(self.state.clone(), self.checkpoints.clone());
        let entry = to_entry(position, body).map(|entry| (entry, None));
        machine.apply(stream::iter([entry])).await.expect("the entry applies");
    }
}

#[tokio::test(start_paused = true)]
async fn checkpoints_keep_up_with_a_log_that_never_catches_up() {
    const SYNC_TAKES: Duration = Duration::from_millis(200);
    // About thirty entries are applied per sync, so the newest is never on disk.
    const PERIOD: Duration = Duration::from_millis(7);
    const LAG_MAX: u64 = 150;
    let mut here = LaggingLog::open().await;
    here.disk.set_sync_delay(SYNC_TAKES);
    for _ in 0..500 {
        here.apply_next().await;
        tokio::time::sleep(PERIOD).await;
    }
    for _ in 0..2_000 {
        here.apply_next().await;
        assert!(here.wal.group(GROUP).is_pending(here.next - 1), "the disk is too fast for this test");
        let saved = here.checkpoints.saved_next_index(GROUP);
        assert!(saved + LAG_MAX > here.next, "{saved} of {} entries are saved", here.next);
        tokio::time::sleep(PERIOD).await;
    }

    // A checkpoint request waits only for the entries applied so far.
    let wanted = here.next;
    let checkpoints = here.checkpoints.clone();
    let asked = tokio::spawn(async move {
        let begun = tokio::time::Instant::now();
        (checkpoints.save(GROUP).await, begun.elapsed())
    });
    while !asked.is_finished() {
        here.apply_next().await;
        tokio::time::sleep(PERIOD).await;
    }
    let (saved, took) = asked.await.expect("the save task does not panic");
    let saved = saved.expect("a slow log does not fail a save").last.expect("the checkpoint has entries").index;
    assert!(saved + 1 >= wanted && took < 4 * SYNC_TAKES, "{saved} of {wanted} after {took:?}");
    assert!(futures::FutureExt::now_or_never(here.checkpoints.failed()).is_none(), "the node must keep running");
}

#[tokio::test(start_paused = true)]
async fn lagging_log_blocks_neither_node_nor_other_checkpoints() {
    const OTHER: GroupId = GroupId(5);
    let mut here = LaggingLog::open().await;
    here.disk.set_sync_delay(Duration::from_secs(3_600));
    for _ in 0..10 {
        here.apply_next().await;
    }
    let checkpoints = &here.checkpoints;

    let (saved, other) = tokio::join!(checkpoints.save(GROUP), async {
        tokio::time::sleep(Duration::from_secs(1)).await;
        let begun = tokio::time::Instant::now();
        let opened = GroupState::open(OTHER, checkpoints).await;
        opened.map(|_| begun.elapsed())
    });
    assert_eq!(saved.expect("a slow log does not fail a save").last, None, "a save reports only durable entries");
    let waited = other.expect("the other group opens");
    assert!(waited < Duration::from_secs(1), "the other group waited for {waited:?}");
    assert!(futures::FutureExt::now_or_never(checkpoints.failed()).is_none(), "the node must keep running");
    tokio::time::sleep(Duration::from_secs(36_000)).await;
    assert_eq!(checkpoints.saved_next_index(GROUP), 10, "the checkpoint must be saved once the log is durable");
}
