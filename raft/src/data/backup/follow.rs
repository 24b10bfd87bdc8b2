//! The shipper of continuous backup: it stores the committed entries of all groups once a second, and takes full backups.
//!
//! A group's *watermark* is a time before which everything that it acknowledged is stored.

use super::archive::encode_object;
use super::log_reader::{LogReader, Poll, record_frames};
use super::maintenance::Maintenance;
use super::shipper_store::ShipperStore;
use futures::future::{Fuse, FusedFuture, FutureExt, select_ok};
use std::collections::BTreeMap;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, sleep, sleep_until, timeout};
use tonic::Code;
use vestibule_cluster::GrpcCluster;
use vestibule_cluster::unreached::Unreached;
use vestibule_engine::Timestamp;
use vestibule_proto::v1::{ArchiveObject, LogChunk, LogPin, LogRange};

const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// How often an object is stored although no group has new entries, in milliseconds.
const IDLE_INTERVAL_MS: u64 = 60_000;
/// An upload is sent a second time after this long, and after as long again for each MiB.
const HEDGE_AFTER: Duration = Duration::from_millis(1_500);
/// An upload fails after this many times that delay.
const PUT_TIMEOUT_FACTOR: u32 = 10;
/// For how many polls in a row an entry must be missing to count as lost. The node that has it may be restarting.
const MISSING_POLLS_MAX: u32 = 3;
const WARNING_INTERVAL: Duration = Duration::from_secs(30);

/// Ships a cluster's log to one archive.
pub struct Shipper {
    reader: LogReader,
    cluster: String,
    pin: LogPin,
    groups: Vec<GroupProgress>,
    polled_at: u64,
    /// The time of the last poll with entries.
    entries_at: u64,
    /// How often entries were lost, or a timeline began.
    gaps: u32,
    warn_at: Instant,
}

#[derive(Clone, Default)]
struct GroupProgress {
    watermark: u64,
    /// An index from an earlier poll, and the watermark that reaching it gives. A slow group never reaches the latest one.
    awaited: Option<(u64, u64)>,
    missing_polls: u32,
}

impl Shipper {
    /// Waits for the cluster, and continues from the pin that its nodes have for this destination, if any. Fails if the nodes
    /// refuse the caller.
    pub async fn connect(cluster: Arc<GrpcCluster>, destination: &str) -> Result<Self, String> {
        let mut reader = LogReader::new(cluster, crc32c::crc32c(destination.as_bytes()));
        let mut warn_at = Instant::now();
        loop {
            let poll = reader.poll(None).await;
            let answers = || poll.nodes.values().map(|(_, answer)| answer);
            if let Some(first) = answers().next() {
                if answers().any(|it| it.history != first.history) {
                    return Err("the nodes belong to different clusters".to_owned());
                }
                let pins = answers().filter_map(|it| it.pin.clone());
                let newest = pins.max_by_key(|it| (it.stored_at, it.next_indexes.iter().sum::<u64>()));
                let mut pin = newest.filter(|it| it.timeline > 0 && it.backup_at > 0).unwrap_or_default();
                pin.history = first.history;
                let groups = vec![
                    GroupProgress { watermark: pin.watermark, ..GroupProgress::default() };
                    pin.next_indexes.len()
                ];
                return Ok(Self {
                    reader,
                    cluster: first.cluster.clone(),
                    entries_at: pin.stored_at,
                    pin,
                    groups,
                    polled_at: 0,
                    gaps: 0,
                    warn_at,
                });
            }
            if poll.errors.iter().any(|(_, it)| matches!(it.code(), Code::Unimplemented | Code::PermissionDenied)) {
                return Err(describe_errors(&poll));
            }
            warn(&mut warn_at, &describe_errors(&poll));
            sleep(POLL_INTERVAL).await;
        }
    }

    /// The cluster's name.
    pub fn cluster(&self) -> &str {
        &self.cluster
    }

    /// The metadata group's history id, which tells clusters of one name apart.
    pub fn history(&self) -> u64 {
        self.pin.history
    }

    /// Ships until `stop` completes, and then stores what is left. Retries every failure.
    pub async fn run(mut self, store: &impl ShipperStore, backup_interval: Duration, stop: impl Future<Output = ()>) {
        let mut stop = pin!(stop.fuse());
        let mut task = pin!(Fuse::terminated());
        let mut maintenance = Maintenance::new(backup_interval, &self.pin);
        while !stop.is_terminated() {
            let mut finished = None;
            {
                let mut round = pin!(self.round(store));
                loop {
                    tokio::select! {
                        biased;
                        () = &mut round => break,
                        result = &mut task => finished = Some(result),
                        () = &mut stop => {}
                    }
                }
            }
            if let Some(finished) = finished {
                maintenance.record(finished, &mut self.pin, self.gaps);
            }
            if maintenance.is_restorable(&self.pin) {
                self.pin.watermark = self.groups.iter().map(|it| it.watermark).min().unwrap_or(0);
            }
            if task.is_terminated()
                && let Some(next) = maintenance.next_task(&self.pin, self.polled_at, self.gaps)
            {
                task.set(next.run(store).fuse());
            }
        }
        // A replay takes the metadata group's entries only from polls before the last.
        for _ in 0..2 {
            sleep(Duration::from_millis(10)).await;
            if let Err(error) = self.ship(store).await {
                return warn(&mut Instant::now(), &error);
            }
        }
    }

    async fn round(&mut self, store: &impl ShipperStore) {
        let next_at = Instant::now() + POLL_INTERVAL;
        match self.ship(store).await {
            Ok(true) => return,
            Ok(false) => {}
            Err(error) => warn(&mut self.warn_at, &error),
        }
        sleep_until(next_at).await;
    }

    /// Gives up what was stored, and continues from the cluster's current positions. A full backup follows.
    fn begin_timeline(&mut self, poll: &Poll, now: u64) {
        let shards = poll.nodes.values().map(|(_, it)| it.groups).max().unwrap_or(0);
        let next_index = |group| poll.replicas.get(&group).map_or(0, |it| it.unapplied_index());
        let mut pin = LogPin::default();
        pin.history = self.pin.history;
        pin.timeline = now;
        pin.next_indexes = (0..=shards).map(next_index).collect();
        pin.is_unverified = self.pin.is_unverified;
        self.groups = vec![GroupProgress::default(); pin.next_indexes.len()];
        self.pin = pin;
        self.gaps += 1;
    }

    /// A new group has no orders before the metadata group's entry that announces it.
    fn add_groups(&mut self, shards: u32) {
        let len = self.groups.len().max(shards as usize + 1);
        let watermark = self.groups.first().map_or(0, |it| it.watermark);
        self.groups.resize(len, GroupProgress { watermark, ..GroupProgress::default() });
        self.pin.next_indexes.resize(len, 0);
    }

    /// Polls, reads and stores once. Returns whether a node has more entries than it could send.
    async fn ship(&mut self, store: &impl ShipperStore) -> Result<bool, String> {
        let poll = self.reader.poll(Some(&self.pin)).await;
        let now =
            poll.begun_at.ok_or_else(|| format!("no node with a checked clock answers. {}", describe_errors(&poll)))?;
        if poll.shows_rollback(&self.pin) {
            tracing::warn!(
                event = "archive_rolled_back",
                "nodes were rolled back: a new timeline and a full backup follow"
            );
            self.begin_timeline(&poll, now);
        } else if self.pin.timeline == 0 {
            self.begin_timeline(&poll, now);
        }
        if now <= self.pin.stored_at {
            return Err("the nodes' clocks are behind the last stored object".to_owned());
        }
        for (_, answer) in poll.nodes.values() {
            record_frames(&mut self.pin, answer);
        }
        self.polled_at = now;
        self.add_groups(poll.nodes.values().map(|(_, it)| it.groups).max().unwrap_or(0));
        let bounds: BTreeMap<u32, u64> =
            poll.replicas.iter().filter_map(|(group, it)| Some((*group, it.acknowledged_bound()?))).collect();
        let mut chunks = self.read_chunks(&poll, &bounds).await;

        let mut groups = self.groups.clone();
        for (chunk, progress) in chunks.iter_mut().zip(&mut groups) {
            let earlier = progress.awaited.take();
            let latest = bounds.get(&chunk.group).map(|bound| (*bound, now));
            for (bound, at) in earlier.into_iter().chain(latest) {
                if chunk.next_index >= bound {
                    progress.watermark = at;
                    progress.awaited = None;
                } else if progress.awaited.is_none_or(|(awaited, _)| bound <= awaited) {
                    progress.awaited = Some((bound, at));
                }
            }
            chunk.watermark = progress.watermark;
        }
        let has_more = chunks.iter().any(|it| !it.entries.is_empty() && it.checksum.is_none());
        if chunks.iter().any(|it| !it.entries.is_empty()) {
            self.entries_at = now;
        }
        // Objects follow until each group's stored watermark has passed the last entries.
        let is_news = self
            .groups
            .iter()
            .zip(&groups)
            .any(|(old, new)| old.watermark <= self.entries_at && old.watermark != new.watermark);
        if is_news || self.entries_at == now || now - self.pin.stored_at >= IDLE_INTERVAL_MS {
            let object = ArchiveObject {
                history: self.pin.history,
                polled_at: now,
                timeline: self.pin.timeline,
                previous: Some(self.pin.stored_at),
                chunks,
            };
            put_hedged(store, &object).await?;
            self.pin.stored_at = now;
            self.pin.next_indexes = object.chunks.iter().map(|it| it.next_index).collect();
        }
        self.groups = groups;
        if let Some(group) = (0..self.groups.len() as u32).find(|group| !bounds.contains_key(group)) {
            warn(&mut self.warn_at, &format!("no majority of g{group} answers. {}", describe_errors(&poll)));
        }
        Ok(has_more)
    }

    /// One chunk for each group, which is empty if nothing can be read.
    async fn read_chunks(&mut self, poll: &Poll, bounds: &BTreeMap<u32, u64>) -> Vec<LogChunk> {
        let mut ranges = BTreeMap::<_, Vec<_>>::new();
        for ((progress, next_index), group) in self.groups.iter_mut().zip(&mut self.pin.next_indexes).zip(0..) {
            let Some(replicas) = poll.replicas.get(&group) else { continue };
            let source = self.reader.source(replicas, *next_index);
            let range =
                LogRange { group, first_index: *next_index, wanted_index: bounds.get(&group).copied().unwrap_or(0) };
            progress.missing_polls =
                if source.is_none() && bounds.contains_key(&group) { progress.missing_polls + 1 } else { 0 };
            if let Some(node) = source.filter(|_| replicas.unapplied_index().max(range.wanted_index) > *next_index) {
                ranges.entry(node).or_default().push(range);
            } else if progress.missing_polls >= MISSING_POLLS_MAX {
                tracing::warn!(
                    event = "archive_gap",
                    group,
                    "entries were purged before they were archived: a full backup follows"
                );
                *next_index = replicas.unapplied_index();
                self.pin.backup_at = 0;
                self.gaps += 1;
            }
        }
        let (read, shards) = self.reader.read(poll, &mut self.pin, ranges).await;
        self.add_groups(shards);
        let mut read: BTreeMap<u32, LogChunk> = read.into_iter().map(|chunk| (chunk.group, chunk)).collect();
        let chunk = |(next_index, group): (&u64, u32)| {
            let empty = LogChunk { group, next_index: *next_index, ..LogChunk::default() };
            read.remove(&group).unwrap_or(empty)
        };
        self.pin.next_indexes.iter().zip(0..).map(chunk).collect()
    }
}

/// Object stores delay a few requests by seconds, so a slow upload is sent again. A replay skips the duplicate.
async fn put_hedged(store: &impl ShipperStore, object: &ArchiveObject) -> Result<(), String> {
    let bytes = encode_object(object).map_err(|error| error.to_string())?;
    let delay = HEDGE_AFTER * (1 + (bytes.len() >> 20) as u32);
    let put = async |delay| {
        sleep(delay).await;
        store.put_object(Timestamp(object.polled_at), Timestamp(object.previous()), &bytes).await
    };
    let either = select_ok([Duration::ZERO, delay].map(|delay| Box::pin(put(delay))));
    timeout(delay * PUT_TIMEOUT_FACTOR, either).await.map_err(|_| "the store gave no answer in time")?.map(drop)
}

fn describe_errors(poll: &Poll) -> String {
    let describe = |(address, status): &(String, tonic::Status)| match status.code() {
        Code::Unimplemented => format!("{address}: the node runs an older release, or is not initialised"),
        _ => format!("{address}: {}", Unreached::of(status)),
    };
    poll.errors.iter().map(describe).collect::<Vec<_>>().join("; ")
}

fn warn(not_before: &mut Instant, error: &str) {
    if Instant::now() >= *not_before {
        tracing::warn!(event = "archive_delayed", error, "continuous backup is delayed");
        *not_before = Instant::now() + WARNING_INTERVAL;
    }
}
