//! Continuous backup under a mix of faults, with one invariant: whenever the backup is reported healthy, a replay has every
//! order that is older than the reported lag plus five seconds, and none that a rollback has abandoned.
//!
//! Damage to the store is excused until the shipper has had time to check. A replay must then still not claim too much.

use super::archive::{Bucket, Recovery};
use super::buyers::{Purchase, Stage};
use super::cluster::{Cluster, GATEWAYS, GROUPS, node_name};
use super::disaster::{LOSS_MAX, SHIPPER, SKEW_MAX_MS, timestamp};
use super::{Failure, Run, require};
use crate::dice::Dice;
use crate::restore::Outcome;
use crate::store::Rows;
use std::cell::Cell;
use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;
use std::time::Duration;

const ROUNDS: u32 = 3;
/// A running shipper reads its whole chain every six seconds, unless it is taking a full backup.
const CHECKED_WITHIN: Duration = Duration::from_secs(11);
const REPLAY_INTERVAL: Duration = Duration::from_millis(1_500);
const HOUR_MS: i64 = 3_600_000;

#[derive(Debug, Clone, Copy)]
enum Fault {
    RestartShipper,
    MoveShipper,
    CutShipper,
    BackupWithWrongClock,
    LoseFile,
    DamageFile,
    FaultyUploads,
    Rollback,
    AddGroup,
}

const FAULTS: &[Fault] = &[
    Fault::RestartShipper,
    Fault::MoveShipper,
    Fault::CutShipper,
    Fault::BackupWithWrongClock,
    Fault::LoseFile,
    Fault::DamageFile,
    Fault::FaultyUploads,
    Fault::Rollback,
    Fault::Rollback,
    Fault::AddGroup,
];

/// What `ctl status` would say about a healthy backup.
#[derive(Clone, Copy)]
struct HealthyReport {
    asked_at: Duration,
    lag: Duration,
}

/// The durable data of all machines at one instant.
struct Snapshot {
    at: Duration,
    machines: Vec<MachineData>,
}

struct MachineData {
    files: BTreeMap<String, Vec<u8>>,
    rows: Rows,
}

struct Mix<'a, 'b> {
    run: &'a mut Run<'b>,
    bucket: Rc<Bucket>,
    dice: Dice,
    report: Rc<Cell<Option<HealthyReport>>>,
    snapshot: Snapshot,
    /// The spans of time that rollbacks have undone.
    abandoned: Vec<Range<Duration>>,
    last_fault_at: Duration,
    /// Until when the shipper may not know of damage to its store.
    excused_until: Duration,
    /// When the shipper last got another store. It checks that before it reports any progress.
    moved_at: Option<Duration>,
    next_replay_at: Duration,
    strict_checks: u32,
    /// Makes the names of operators' hosts unique.
    fault_count: u32,
}

/// Asks the nodes as `ctl status` does.
async fn watch_status(cluster: Rc<Cluster>, report: Rc<Cell<Option<HealthyReport>>>) -> Outcome<()> {
    let admin = cluster.client().1;
    loop {
        let asked_at = cluster.trace.now();
        let archive = admin.health(&admin.quick_overview().await).archive();
        let lag_ms = archive.filter(|it| it.is_healthy()).and_then(|it| it.lag_ms);
        report.set(lag_ms.map(|lag_ms| HealthyReport { asked_at, lag: Duration::from_millis(lag_ms) }));
        tokio::time::sleep(Duration::from_millis(400)).await;
    }
}

impl Run<'_> {
    pub(super) fn check_mixed_faults(&mut self, bucket: Rc<Bucket>) -> Result<(), Failure> {
        let mut dice = self.cluster.dice();
        bucket.keep.set(dice.within(1..=4) as usize);
        let report = Rc::new(Cell::new(None));
        let shared = report.clone();
        self.cluster.add_host(self.plant, "live-status", move |cluster| watch_status(cluster, shared.clone()));
        let mut mix = Mix {
            snapshot: self.take_snapshot(),
            run: self,
            bucket,
            dice,
            report,
            abandoned: Vec::new(),
            last_fault_at: Duration::ZERO,
            excused_until: Duration::ZERO,
            moved_at: None,
            next_replay_at: Duration::ZERO,
            strict_checks: 0,
            fault_count: 0,
        };
        for _ in 0..ROUNDS {
            mix.play_round()?;
        }
        mix.run.buyers.stage.set(Stage::Idle);
        mix.await_health()
    }

    fn take_snapshot(&self) -> Snapshot {
        let machines = self
            .cluster
            .machines
            .values()
            .map(|it| MachineData { files: it.disk.durable_files(), rows: it.store.durable_rows() });
        Snapshot { at: self.plant.elapsed(), machines: machines.collect() }
    }
}

impl Mix<'_, '_> {
    fn now(&self) -> Duration {
        self.run.plant.elapsed()
    }

    fn play_round(&mut self) -> Result<(), Failure> {
        let mut cuts = Vec::new();
        for _ in 0..self.dice.within(1..=3) {
            if self.dice.percent(40) {
                self.snapshot = self.run.take_snapshot();
            }
            let pause = self.dice.millis(200..=2_500);
            self.watch(pause)?;
            let fault = *self.dice.pick(FAULTS);
            self.run.cluster.trace.note("world", format!("FAULT of the backup: {fault:?}"));
            self.fault_count += 1;
            match fault {
                Fault::RestartShipper => self.restart_shipper(),
                Fault::MoveShipper => self.move_shipper()?,
                Fault::CutShipper => {
                    for node in self.run.cluster.machines.keys() {
                        let cut = crate::plant::Effect::Cut { from: SHIPPER.to_owned(), to: node_name(*node) };
                        cuts.push(self.run.plant.begin(cut));
                    }
                }
                Fault::BackupWithWrongClock => self.back_up_with_wrong_clock()?,
                Fault::LoseFile | Fault::DamageFile => {
                    self.bucket.harm_file(matches!(fault, Fault::LoseFile), &mut self.dice);
                    self.excused_until = self.now() + CHECKED_WITHIN;
                }
                Fault::FaultyUploads => self.bucket.fault_percent.set(*self.dice.pick(&[30, 100])),
                Fault::Rollback => self.roll_back()?,
                Fault::AddGroup => {
                    let count = GROUPS + self.fault_count;
                    self.run.operate(&format!("live-operator{count}"), async move |cluster| {
                        Ok(cluster.client().1.grow(count).await?)
                    })?;
                }
            }
            self.last_fault_at = self.now();
        }
        let pause = self.dice.millis(1_000..=4_000);
        self.watch(pause)?;
        if !cuts.is_empty() || self.bucket.fault_percent.get() > 0 {
            self.extend_excuse();
        }
        cuts.into_iter().for_each(|cut| self.run.plant.end(cut));
        self.bucket.fault_percent.set(0);
        let pause = self.dice.millis(4_000..=12_000);
        self.watch(pause)
    }

    /// A shipper that is disturbed needs longer to find and report damage.
    fn extend_excuse(&mut self) {
        if self.now() < self.excused_until {
            self.excused_until = self.now() + CHECKED_WITHIN;
        }
    }

    fn restart_shipper(&mut self) {
        self.run.plant.bounce_host(SHIPPER);
        self.extend_excuse();
    }

    /// The new machine has a directory with the same path, and at most an older backup in it.
    fn move_shipper(&mut self) -> Result<(), Failure> {
        self.run.plant.kill_host(SHIPPER);
        // A request of the old shipper may still arrive.
        self.run.wait(Duration::from_millis(200))?;
        self.bucket.replace_with_older_copy(self.dice.percent(50));
        self.moved_at = Some(self.now());
        self.run.plant.boot_host(SHIPPER);
        Ok(())
    }

    /// A scheduled backup of version 0.5.0, which dates it with its machine's clock.
    fn back_up_with_wrong_clock(&mut self) -> Result<(), Failure> {
        let error_ms = *self.dice.pick(&[0, -HOUR_MS, HOUR_MS, 960 * HOUR_MS]);
        let bucket = self.bucket.clone();
        self.run.operate(&format!("live-timer{}", self.fault_count), async move |_| {
            // It fails if a leader changes meanwhile.
            let _ = bucket.add_backup(error_ms).await;
            Ok(())
        })
    }

    /// Puts all machines back, and accepts their data. The shipper keeps running.
    fn roll_back(&mut self) -> Result<(), Failure> {
        let cluster = self.run.cluster.clone();
        GATEWAYS.into_iter().for_each(|gateway| self.run.plant.kill_host(gateway));
        for ((&node, machine), MachineData { files, rows }) in cluster.machines.iter().zip(&self.snapshot.machines) {
            self.run.kill(node);
            machine.disk.put_back(files.clone());
            machine.store.put_back(rows.clone());
            machine.accepts_data.set(true);
        }
        self.run.wait(self.dice.millis(500..=2_000))?;
        self.abandoned.push(self.snapshot.at..self.now());
        for &node in cluster.machines.keys() {
            self.run.plant.boot_host(&node_name(node));
        }
        GATEWAYS.into_iter().for_each(|gateway| self.run.plant.boot_host(gateway));
        self.run.wait_until("the restart", |run| run.cluster.machines.values().all(|it| it.node.borrow().is_some()))
    }

    /// Lets time pass, and checks the invariant whenever the backup is reported healthy.
    fn watch(&mut self, span: Duration) -> Result<(), Failure> {
        let until = self.now() + span;
        while self.now() < until {
            self.run.wait(Duration::from_millis(20))?;
            if let Some(report) = self.report.take()
                && report.asked_at > self.last_fault_at
                && self.now() >= self.next_replay_at
            {
                self.next_replay_at = self.now() + REPLAY_INTERVAL;
                self.check(report).map_err(|error| Failure::Violation(error.to_string()))?;
            }
        }
        Ok(())
    }

    /// Without further faults, the backup must become healthy and restorable.
    fn await_health(&mut self) -> Result<(), Failure> {
        let deadline = self.now() + super::STAGE_MAX;
        let earlier = self.strict_checks;
        while self.strict_checks < earlier + 2 {
            require(self.now() < deadline, || "the backup does not become healthy again".to_owned())?;
            self.watch(Duration::from_millis(500))?;
        }
        self.run
            .cluster
            .trace
            .note("world", format!("{} replays had all that the status promised", self.strict_checks));
        Ok(())
    }

    fn check(&mut self, report: HealthyReport) -> Outcome<()> {
        let claimed = report.asked_at.saturating_sub(report.lag);
        let is_from_old_machine =
            self.moved_at.is_some_and(|at| claimed <= at + Duration::from_millis(2 * SKEW_MAX_MS));
        let is_excused = report.asked_at < self.excused_until || is_from_old_machine;
        let recovery = match self.bucket.replay_latest() {
            Ok(recovery) => recovery,
            Err(_) if is_excused => return Ok(()),
            Err(error) => return Err(format!("the backup is reported healthy, but cannot be replayed: {error}").into()),
        };
        let complete_until = recovery.replayed.complete_until.0;
        self.require_orders(&recovery, "the replay claims to be complete", |it| {
            timestamp(it.ended) + 2 * SKEW_MAX_MS < complete_until
        })?;
        if is_excused {
            return Ok(());
        }
        self.require_orders(&recovery, "the backup is reported healthy", |it| it.ended + LOSS_MAX < claimed)?;
        for purchase in self.run.buyers.purchases.borrow().iter() {
            let is_abandoned =
                self.abandoned.iter().any(|span| span.start < purchase.begun && purchase.ended < span.end);
            if let Ok(order) = &purchase.result
                && is_abandoned
                && recovery.is_paid(order)?
            {
                return Err(format!(
                    "the backup is reported healthy, but the replay has the abandoned {}",
                    order.id()?
                )
                .into());
            }
        }
        self.strict_checks += 1;
        Ok(())
    }

    /// Requires the selected purchases, except those that a rollback may have undone.
    fn require_orders(&self, recovery: &Recovery, why: &str, is_required: impl Fn(&Purchase) -> bool) -> Outcome<()> {
        for purchase in self.run.buyers.purchases.borrow().iter().filter(|it| is_required(it)) {
            let may_be_undone =
                self.abandoned.iter().any(|span| span.start <= purchase.ended && purchase.begun <= span.end);
            if let Ok(order) = &purchase.result
                && !may_be_undone
                && !recovery.is_paid(order)?
            {
                return Err(format!(
                    "{why}, but {} of {:?} is lost: {:?}",
                    order.id()?,
                    purchase.ended,
                    recovery.replayed
                )
                .into());
            }
        }
        Ok(())
    }
}
