//! The real shipper with a store in memory, and replays of what it has stored.

use super::cluster::Cluster;
use crate::restore::{Outcome, take_backup};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::io::Cursor;
use std::rc::Rc;
use std::time::Duration;
use tokio::time::sleep;
use vestibule_engine::{GroupId, OrderId, OrderState, Shard, ShardAnswer, ShardQuery, StateMachine, Timestamp};
use vestibule_raft::data::backup::{
    self, Archive, ArchiveStore, BackupReader, Part, ReplayTarget, Replayed, Shipper, Verified,
};

const BACKUP_INTERVAL: Duration = Duration::from_secs(12);

pub(super) struct Bucket {
    cluster: Rc<Cluster>,
    /// The share of uploads that fail, hang or lose their response.
    pub(super) fault_percent: Cell<u64>,
    objects: RefCell<Vec<Vec<u8>>>,
    pub(super) backups: RefCell<Vec<(Vec<u8>, Verified)>>,
}

/// The backup that a replay has written.
pub(super) struct Recovery {
    pub(super) replayed: Replayed,
    pub(super) verified: Verified,
    shards: BTreeMap<GroupId, Shard>,
}

impl Recovery {
    pub(super) fn is_paid(&self, id: OrderId) -> bool {
        let answer = self.shards.get(&id.group()).map(|shard| shard.query(&ShardQuery::Order(id)));
        matches!(answer, Some(ShardAnswer::Order(Some(order))) if order.state == OrderState::Completed)
    }
}

impl Bucket {
    pub(super) fn new(cluster: Rc<Cluster>) -> Rc<Self> {
        Rc::new(Self { cluster, fault_percent: Cell::new(0), objects: RefCell::default(), backups: RefCell::default() })
    }

    pub(super) async fn run_shipper(self: Rc<Self>) -> Outcome<()> {
        let shipper = Shipper::connect(self.cluster.client().0, "bucket").await?;
        shipper.run(&*self, BACKUP_INTERVAL, std::future::pending()).await;
        Ok(())
    }

    pub(super) fn replay(&self, (file, base): &(Vec<u8>, Verified), target: ReplayTarget<'_>) -> Outcome<Recovery> {
        let mut archive = Archive::new(base.history(), Cursor::new(Vec::new()));
        let mut out = Vec::new();
        self.objects.borrow().iter().try_for_each(|object| archive.add(&object[..]).map(drop))?;
        let replayed = archive.replay(&file[..], base, target, &mut out)?;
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

impl ArchiveStore for Bucket {
    async fn put(&self, _: Timestamp, object: &[u8]) -> Result<(), String> {
        let mut dice = self.cluster.dice();
        let is_faulty = dice.percent(self.fault_percent.get());
        let delay_max = if is_faulty && dice.percent(20) { 6_000 } else { 300 };
        sleep(dice.millis(10..=delay_max)).await;
        if !is_faulty || dice.percent(20) {
            self.objects.borrow_mut().push(object.to_vec());
        }
        if is_faulty { Err("an injected fault".to_owned()) } else { Ok(()) }
    }

    async fn back_up(&self) -> Result<(), String> {
        let (client, admin) = self.cluster.client();
        let file = take_backup(&self.cluster.trace, &client, &admin).await.map_err(|error| error.to_string())?;
        let verified = backup::verify(&file[..]).map_err(|error| error.to_string())?;
        self.backups.borrow_mut().push((file, verified));
        Ok(())
    }
}
