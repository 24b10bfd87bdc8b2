//! The real shipper with a store in memory, and replays of what it has stored.

use super::buyers::Order;
use super::cluster::Cluster;
use crate::dice::Dice;
use crate::order_query::GetOrder;
use crate::restore::{Outcome, take_backup};
use futures::FutureExt;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::io::Cursor;
use std::rc::Rc;
use std::time::Duration;
use tokio::time::sleep;
use vestibule_engine::{GroupId, OrderState, Shard, StateMachine, Timestamp, order_part};
use vestibule_raft::data::backup::{
    self, Archive, BackupHead, BackupReader, BackupWriter, CheckDepth, CheckError, Part, ReplayTarget, Replayed,
    Shipper, ShipperStore, Verified, best_replay,
};

const BACKUP_INTERVAL: Duration = Duration::from_secs(12);

pub(super) struct Bucket {
    cluster: Rc<Cluster>,
    /// The share of uploads that fail, hang or lose their response.
    pub(super) fault_percent: Cell<u64>,
    /// How many full backups the shipper's retention keeps, with the log after them.
    pub(super) keep: Cell<usize>,
    /// Both are sorted by time, as their names would be.
    objects: RefCell<Vec<Object>>,
    pub(super) backups: RefCell<Vec<FullBackup>>,
}

struct Object {
    polled_at: Timestamp,
    previous: Timestamp,
    file: File,
}

pub(super) struct FullBackup {
    file: File,
    pub(super) verified: Verified,
}

struct File {
    bytes: Vec<u8>,
    is_damaged: bool,
}

impl File {
    fn new(bytes: Vec<u8>) -> Self {
        Self { bytes, is_damaged: false }
    }

    /// Keeps the size, so that a listing does not show it.
    fn damage(&mut self) {
        let middle = self.bytes.len() / 2;
        self.bytes[middle..].fill(0xff);
        self.is_damaged = true;
    }

    fn passes(&self, depth: CheckDepth) -> bool {
        depth == CheckDepth::Listing || !self.is_damaged
    }
}

impl FullBackup {
    fn date(&self) -> Timestamp {
        self.verified.head.begun_at
    }
}

/// The backup that a replay has written.
pub(super) struct Recovery {
    pub(super) replayed: Replayed,
    pub(super) verified: Verified,
    shards: BTreeMap<GroupId, Shard>,
}

impl Recovery {
    pub(super) fn is_paid(&self, order: &Order) -> Outcome<bool> {
        let id = order.id()?;
        let Some(shard) = self.shards.get(&id.group()) else { return Ok(false) };
        let stored = shard.ask(GetOrder(id, order_part::View))?;
        Ok(stored.is_some_and(|it| it.state == OrderState::Completed && it.email == order.email))
    }
}

impl Bucket {
    pub(super) fn new(cluster: Rc<Cluster>) -> Rc<Self> {
        Rc::new(Self {
            cluster,
            fault_percent: Cell::new(0),
            keep: Cell::new(usize::MAX),
            objects: RefCell::default(),
            backups: RefCell::default(),
        })
    }

    pub(super) async fn run_shipper(self: Rc<Self>) -> Outcome<()> {
        let shipper = Shipper::connect(self.cluster.client().0, "bucket").await?;
        shipper.run(&*self, BACKUP_INTERVAL, std::future::pending()).await;
        Ok(())
    }

    /// Takes a full backup whose date is wrong by this much, and returns that date.
    pub(super) async fn add_backup(&self, clock_error_ms: i64) -> Outcome<Timestamp> {
        let (client, admin) = self.cluster.client();
        let file = take_backup(&self.cluster.trace, &client, &admin).await?;
        let file = shift_date(&file, clock_error_ms)?;
        let backup = FullBackup { verified: backup::verify(&file[..])?, file: File::new(file) };
        let date = backup.date();
        let mut backups = self.backups.borrow_mut();
        backups.push(backup);
        backups.sort_by_key(FullBackup::date);
        Ok(date)
    }

    fn apply_retention(&self, newest: Timestamp) {
        let mut backups = self.backups.borrow_mut();
        let dates = backups.iter().map(FullBackup::date).filter(|date| *date <= newest);
        let Some(oldest) = dates.rev().nth(self.keep.get() - 1) else { return };
        backups.retain(|it| it.date() >= oldest);
        self.objects.borrow_mut().retain(|it| it.polled_at.0 + 2_000 >= oldest.0);
    }

    /// Loses or damages the newest full backup, or one of the last objects.
    pub(super) fn harm_file(&self, is_lost: bool, dice: &mut Dice) {
        let mut backups = self.backups.borrow_mut();
        let mut objects = self.objects.borrow_mut();
        let from_end = dice.within(1..=8) as usize;
        match objects.len().checked_sub(from_end) {
            Some(index) if from_end <= 6 && is_lost => drop(objects.remove(index)),
            Some(index) if from_end <= 6 => objects[index].file.damage(),
            _ if is_lost => drop(backups.pop()),
            _ => backups.last_mut().into_iter().for_each(|it| it.file.damage()),
        }
    }

    /// Leaves no log, and at most the oldest full backup.
    pub(super) fn replace_with_older_copy(&self, has_backup: bool) {
        self.objects.borrow_mut().clear();
        self.backups.borrow_mut().truncate(usize::from(has_backup));
    }

    /// Replays from the best backup, as `ctl replay --allow-incomplete` does.
    pub(super) fn replay_latest(&self) -> Outcome<Recovery> {
        let backups = self.backups.borrow();
        let dates: Vec<Timestamp> = backups.iter().map(FullBackup::date).collect();
        let log_end = self.objects.borrow().last().map_or(Timestamp(0), |it| it.polled_at);
        let mut errors = Vec::new();
        let attempt = async |index: usize| {
            let replayed =
                self.replay(&backups[index], ReplayTarget::Latest).map_err(|error| errors.push(error.to_string()));
            Outcome::Ok(replayed.ok().map(|it| (it.replayed.clone(), it)))
        };
        let best = best_replay(&dates, log_end, None, attempt).now_or_never().ok_or("a replay waits for nothing")??;
        Ok(best.ok_or_else(|| format!("no backup can be used: {errors:?}"))?.1)
    }

    pub(super) fn replay(&self, base: &FullBackup, target: ReplayTarget<'_>) -> Outcome<Recovery> {
        let mut archive = Archive::new(base.verified.history(), Cursor::new(Vec::new()));
        let mut out = Vec::new();
        for Object { file, .. } in self.objects.borrow().iter() {
            if let Err(error) = archive.add(&file.bytes[..])
                && !file.is_damaged
            {
                return Err(error.into());
            }
        }
        let replayed = archive.replay(&base.file.bytes[..], &base.verified, target, &mut out)?;
        let mut reader = BackupReader::open(&out[..])?;
        let mut shards = BTreeMap::new();
        let mut group = GroupId(0);
        let mut rows = Vec::new();
        while let Some(part) = reader.next_part()? {
            match part {
                Part::Group(head) => {
                    group = head.group;
                    rows = Vec::new();
                }
                Part::Rows(page) => rows.extend(page),
                Part::End(_) if group == GroupId::DIRECTORY => {}
                Part::End(_) => drop(shards.insert(group, Shard::load(group, rows.drain(..))?)),
            }
        }
        Ok(Recovery { replayed, verified: backup::verify(&out[..])?, shards })
    }
}

fn shift_date(file: &[u8], by_ms: i64) -> Outcome<Vec<u8>> {
    let mut reader = BackupReader::open(file)?;
    let begun_at = Timestamp(reader.head().begun_at.0.saturating_add_signed(by_ms));
    let mut writer = BackupWriter::new(Vec::new(), &BackupHead { begun_at, ..reader.head().clone() })?;
    while let Some(part) = reader.next_part()? {
        match part {
            Part::Group(head) => writer.begin_group(&head)?,
            Part::Rows(rows) => writer.rows(&rows)?,
            Part::End(_) => drop(writer.end_group()?),
        }
    }
    Ok(writer.finish()?)
}

impl ShipperStore for Bucket {
    async fn put_object(&self, polled_at: Timestamp, previous: Timestamp, object: &[u8]) -> Result<(), String> {
        let mut dice = self.cluster.dice();
        let is_faulty = dice.percent(self.fault_percent.get());
        let delay_max = if is_faulty && dice.percent(20) { 6_000 } else { 300 };
        sleep(dice.millis(10..=delay_max)).await;
        if !is_faulty || dice.percent(20) {
            let mut objects = self.objects.borrow_mut();
            objects.push(Object { polled_at, previous, file: File::new(object.to_vec()) });
            objects.sort_by_key(|it| it.polled_at);
        }
        if is_faulty { Err("an injected fault".to_owned()) } else { Ok(()) }
    }

    async fn take_backup(&self) -> Result<String, String> {
        let date = self.add_backup(0).await.map_err(|error| error.to_string())?;
        self.apply_retention(date);
        Ok(date.0.to_string())
    }

    async fn has_backup(&self, file: &str, depth: CheckDepth) -> Result<bool, CheckError> {
        sleep(self.cluster.dice().millis(10..=300)).await;
        Ok(self.backups.borrow().iter().any(|it| it.date().0.to_string() == file && it.file.passes(depth)))
    }

    async fn intact_objects(
        &self,
        since: Timestamp,
        depth: CheckDepth,
    ) -> Result<BTreeMap<Timestamp, Timestamp>, CheckError> {
        let objects = self.objects.borrow();
        let intact = objects.iter().filter(|it| it.polled_at > since && it.file.passes(depth));
        Ok(intact.map(|it| (it.polled_at, it.previous)).collect())
    }
}
