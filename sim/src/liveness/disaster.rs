//! Continuous backup: the cluster sells through faults, all machines are destroyed at a random instant, and a replay of the
//! archive must have the acknowledged orders.

use super::archive::{Bucket, Recovery};
use super::buyers::{Purchase, Stage};
use super::cluster::{GROUPS, node_name};
use super::{Failure, Run};
use crate::clock::EPOCH;
use crate::dice::Dice;
use crate::options::lasting::Disaster;
use crate::restore::Outcome;
use std::time::Duration;
use vestibule_engine::{GroupId, LEVEL_MAX, Timestamp};
use vestibule_raft::data::backup::ReplayTarget;
use vestibule_raft::types::NodeId;

pub(super) const SHIPPER: &str = "live-shipper";
/// With a healthy shipper and store, only orders from this long before the disaster may be lost.
pub(super) const LOSS_MAX: Duration = Duration::from_secs(5);
pub(super) const SKEW_MAX_MS: u64 = 200;

pub(super) fn timestamp(elapsed: Duration) -> u64 {
    (EPOCH + elapsed).as_millis() as u64
}

impl Run<'_> {
    pub(super) fn check_disaster(&mut self, kind: Disaster) -> Result<(), Failure> {
        let dice = &mut self.cluster.dice();
        let bucket = Bucket::new(self.cluster.clone());
        let nodes = Vec::from_iter(self.cluster.machines.keys().copied());
        for machine in self.cluster.machines.values() {
            machine.clock.set_skew(dice.within(0..=2 * SKEW_MAX_MS).cast_signed() - SKEW_MAX_MS.cast_signed());
        }
        self.wait_until_idle()?;
        let shared = bucket.clone();
        self.cluster.add_host(self.plant, SHIPPER, move |_| shared.clone().run_shipper());
        self.wait_until("the first backup", |_| !bucket.backups.borrow().is_empty())?;
        self.buyers.stage.set(Stage::Buying);
        self.wait(dice.millis(3_000..=4_000))?;
        match kind {
            Disaster::Healthy => self.change_cluster(&nodes, dice)?,
            Disaster::FaultyStore => self.disturb_store(&bucket, dice)?,
            Disaster::LostEntries => self.lose_entries(&bucket, &nodes, dice)?,
            Disaster::Mixed => return self.check_mixed_faults(bucket),
        }
        self.wait(dice.millis(2_000..=4_000))?;
        self.partition(kind, &nodes, dice)?;

        let applied = Vec::from_iter((0..=GROUPS).map(|group| self.cluster.digests(GroupId(group))));
        self.plant.kill_all();
        self.check_archive(kind, &bucket, &applied, dice).map_err(|error| Failure::Violation(error.to_string()))
    }

    /// A rolling upgrade with elections, then a new group, and moves if there is a node to spare.
    fn change_cluster(&mut self, nodes: &[NodeId], dice: &mut Dice) -> Result<(), Failure> {
        self.cluster.level.set(LEVEL_MAX);
        for &node in nodes {
            self.kill(node);
            self.wait(dice.millis(100..=1_000))?;
            self.plant.boot_host(&node_name(node));
            self.wait(dice.millis(1_000..=2_000))?;
        }
        let drained = (nodes.len() > 3).then(|| *dice.pick(nodes));
        self.operate("live-operator", async move |cluster| {
            let admin = cluster.client().1;
            if let Some(node) = drained {
                admin.drain(node, false).await?;
            }
            Ok(admin.grow(GROUPS + 1).await?)
        })?;
        self.wait_until("the upgrade", |run| run.cluster.is_formed())
    }

    /// The outage lasts for several purges of each log.
    fn disturb_store(&mut self, bucket: &Bucket, dice: &mut Dice) -> Result<(), Failure> {
        for percent in [100, 30, 30] {
            bucket.fault_percent.set(percent);
            self.wait(dice.millis(5_000..=8_000))?;
            if dice.percent(50) {
                self.plant.bounce_host(SHIPPER);
            }
        }
        Ok(())
    }

    /// The nodes forget their pins while the shipper is away. It then either restarts, or finds its next entries purged.
    fn lose_entries(&mut self, bucket: &Bucket, nodes: &[NodeId], dice: &mut Dice) -> Result<(), Failure> {
        let cuts =
            nodes.iter().map(|node| crate::plant::Effect::Cut { from: SHIPPER.to_owned(), to: node_name(*node) });
        let cuts: Vec<_> = cuts.map(|cut| self.plant.begin(cut)).collect();
        nodes.iter().for_each(|node| self.kill(*node));
        nodes.iter().for_each(|node| self.plant.boot_host(&node_name(*node)));
        self.wait(dice.millis(7_000..=9_000))?;
        cuts.into_iter().for_each(|cut| self.plant.end(cut));
        if dice.percent(40) {
            self.plant.bounce_host(SHIPPER);
        }
        let healed_at = timestamp(self.plant.elapsed());
        self.wait_until("a backup after the gap", |run| {
            run.cluster.archive_watermark() > healed_at && bucket.backups.borrow().len() > 1
        })
    }

    /// Leaves leaders with entries that are never committed. A faulty shipper may reach only one of the isolated nodes.
    fn partition(&mut self, kind: Disaster, nodes: &[NodeId], dice: &mut Dice) -> Result<(), Failure> {
        let isolated = match dice.within(0..=2) {
            0 => return Ok(()),
            1 => nodes,
            _ => std::slice::from_ref(dice.pick(nodes)),
        };
        for (one, other) in
            isolated.iter().flat_map(|one| nodes.iter().filter(move |it| *it != one).map(move |other| (*one, *other)))
        {
            self.cut(&node_name(one), &node_name(other));
            self.cut(&node_name(other), &node_name(one));
            if kind == Disaster::FaultyStore && other != isolated[0] {
                self.cut(SHIPPER, &node_name(other));
            }
        }
        self.wait(dice.millis(2_000..=7_000))
    }

    fn check_archive(
        &self,
        kind: Disaster,
        bucket: &Bucket,
        applied: &[Vec<(u64, [u8; 32])>],
        dice: &mut Dice,
    ) -> Outcome<()> {
        let backups = bucket.backups.borrow();
        let lost_at = self.plant.elapsed();
        for (base, is_newest) in backups.iter().zip((0..backups.len()).rev().map(|later| later == 0)) {
            let latest = bucket.replay(base, ReplayTarget::Latest)?;
            let may_have_gap = kind == Disaster::LostEntries && !is_newest;
            if let Some(gap) = latest.replayed.incomplete.iter().find(|it| it.has_gap && !may_have_gap) {
                return Err(format!("the archive has a gap: {gap:?}").into());
            }
            let watermark =
                latest.replayed.complete_until.0.max(if is_newest { self.cluster.archive_watermark() } else { 0 });
            self.check_orders(&latest, "before the watermark", |it| {
                (timestamp(it.ended) + SKEW_MAX_MS < watermark).then_some(true)
            })?;
            if kind != Disaster::FaultyStore && !may_have_gap {
                self.check_orders(&latest, "five seconds before the disaster", |it| {
                    (it.ended + LOSS_MAX <= lost_at).then_some(true)
                })?;
            }
            for (group, replicas) in latest.verified.groups.iter().zip(applied) {
                let index = group.head.last.map_or(0, |last| last.index);
                if replicas.iter().all(|it| it.0 < index)
                    || replicas.iter().any(|it| it.0 == index && it.1 != group.end.digest)
                {
                    return Err(format!(
                        "the replay of {} ends in a state that the cluster never had",
                        group.head.group
                    )
                    .into());
                }
            }
        }
        for pair in backups.windows(2) {
            let Recovery { replayed, verified, .. } =
                bucket.replay(&pair[0], ReplayTarget::Backup(&pair[1].verified))?;
            if verified
                .groups
                .iter()
                .zip(&pair[1].verified.groups)
                .any(|(one, other)| one.end != other.end && (one.head == other.head || replayed.incomplete.is_empty()))
            {
                return Err("a replay from one backup to the next gives other digests".into());
            }
        }
        let until = dice.within(backups[0].verified.head.begun_at.0 + 2_500..=timestamp(lost_at));
        let base =
            backups.iter().rfind(|it| it.verified.precedes(Timestamp(until))).ok_or("no backup precedes the time")?;
        let earlier = bucket.replay(base, ReplayTarget::Time(Timestamp(until)))?;
        let complete_until =
            if earlier.replayed.incomplete.is_empty() { until } else { earlier.replayed.complete_until.0 };
        self.check_orders(&earlier, "before the chosen time", |it| {
            (timestamp(it.ended) + SKEW_MAX_MS < complete_until).then_some(true)
        })?;
        self.check_orders(&earlier, "after the chosen time", |it| {
            (timestamp(it.begun) > until + SKEW_MAX_MS).then_some(false)
        })
    }

    /// `expected` says whether an acknowledged purchase must be in the backup, must not be, or may be.
    fn check_orders(
        &self,
        recovery: &Recovery,
        when: &str,
        expected: impl Fn(&Purchase) -> Option<bool>,
    ) -> Outcome<()> {
        let purchases = self.buyers.purchases.borrow();
        let paid: Vec<_> = purchases.iter().filter_map(|it| Some((it.result.as_ref().ok()?, expected(it)))).collect();
        for (order, expected) in &paid {
            let id = order.id()?;
            let is_paid = recovery.is_paid(order)?;
            if *expected == Some(!is_paid) {
                return Err(format!(
                    "{id} was paid {when}, but the replay {} it",
                    if is_paid { "has" } else { "lacks" }
                )
                .into());
            }
        }
        let count = paid.iter().filter(|it| it.1.is_some()).count();
        self.cluster
            .trace
            .note("world", format!("the replay is right about the {count} of {} orders {when}", paid.len()));
        if paid.is_empty() { Err("nothing was sold".into()) } else { Ok(()) }
    }
}
