//! The shipper's slow tasks, which run one at a time beside the shipping: full backups, and checks of the store.
//!
//! A check follows the *chain* from the last stored object back to the last full backup. A new full backup closes a hole in it.

use super::shipper_store::{CheckDepth, CheckError, ShipperStore};
use std::time::Duration;
use tokio::time::{Instant, timeout};
use vestibule_engine::Timestamp;
use vestibule_proto::v1::LogPin;

/// The first delay after a failed full backup, if nothing can be restored without it.
const FIRST_BACKUP_RETRY: Duration = Duration::from_secs(10);
/// The same while an earlier backup still serves.
const LATER_BACKUP_RETRY: Duration = Duration::from_secs(300);
const BACKUP_RETRY_MAX: Duration = Duration::from_secs(600);
const FAILED_CHECK_RETRY: Duration = Duration::from_secs(5);
const REFUSED_CHECK_RETRY: Duration = Duration::from_secs(60);
const CHECK_RETRY_MAX: Duration = Duration::from_secs(3_600);
/// After this many failures in a row to read files that the store lists, they count as damaged.
const READ_FAILURES_MAX: u32 = 3;
const CHECK_TIMEOUT_MIN: Duration = Duration::from_secs(60);

/// The delay after `failures` earlier failures in a row.
fn backoff(first: Duration, failures: u32, max: Duration) -> Duration {
    first.saturating_mul(2_u32.saturating_pow(failures)).min(max)
}

pub(super) enum Task {
    /// `gaps` counts the losses of entries before it. A backup that began before a loss does not make up for it.
    Backup {
        begun_at: u64,
        gaps: u32,
    },
    Check {
        depth: CheckDepth,
        pin: LogPin,
        limit: Duration,
    },
}

pub(super) enum Finished {
    Backup {
        begun_at: u64,
        gaps: u32,
        file: Result<String, String>,
    },
    /// `hole` says what the store lacks.
    Check {
        depth: CheckDepth,
        backup_at: u64,
        hole: Result<Option<String>, CheckError>,
    },
}

impl Task {
    pub(super) async fn run(self, store: &impl ShipperStore) -> Finished {
        match self {
            Self::Backup { begun_at, gaps } => Finished::Backup { begun_at, gaps, file: store.take_backup().await },
            Self::Check { depth, pin, limit } => {
                let checked = timeout(limit, find_hole(store, &pin, depth)).await;
                let hole =
                    checked.unwrap_or_else(|_| Err(CheckError::Failed("the store gave no answer in time".to_owned())));
                Finished::Check { depth, backup_at: pin.backup_at, hole }
            }
        }
    }
}

async fn find_hole(store: &impl ShipperStore, pin: &LogPin, depth: CheckDepth) -> Result<Option<String>, CheckError> {
    if !store.has_backup(&pin.backup_file, depth).await? {
        return Ok(Some("the last full backup".to_owned()));
    }
    let backup_at = Timestamp(pin.backup_at);
    let mut objects = store.intact_objects(backup_at, depth).await?;
    let mut wanted = Timestamp(pin.stored_at);
    while wanted > backup_at {
        let Some(previous) = objects.remove(&wanted) else {
            return Ok(Some(format!("the log object of Unix time {} ms", wanted.0)));
        };
        wanted = previous;
    }
    Ok(None)
}

/// Decides which task is due, and what its result means for the pin.
pub(super) struct Maintenance {
    backup_interval: Duration,
    /// The earliest start of a full backup, if nothing can be restored without it.
    first_backup_not_before: Instant,
    /// The same while an earlier backup still serves. It stops applying if a rollback or a gap ends that backup's chain.
    later_backup_not_before: Instant,
    backup_failures: u32,
    listing: CheckSchedule,
    contents: CheckSchedule,
    /// Whether the pin comes from an earlier run, whose store may have been another one, and no check has confirmed it yet.
    is_inherited: bool,
}

struct CheckSchedule {
    interval: Duration,
    due_at: Instant,
    /// How many checks in a row did not complete, and how many found a hole.
    failures: u32,
    holes: u32,
}

impl CheckSchedule {
    fn new(interval: Duration) -> Self {
        Self { interval, due_at: Instant::now(), failures: 0, holes: 0 }
    }
}

impl Maintenance {
    /// The chain grows with the time between full backups, so the time between checks does too.
    pub(super) fn new(backup_interval: Duration, pin: &LogPin) -> Self {
        Self {
            backup_interval,
            first_backup_not_before: Instant::now(),
            later_backup_not_before: Instant::now(),
            backup_failures: 0,
            listing: CheckSchedule::new((backup_interval / 60).max(Duration::from_secs(3))),
            contents: CheckSchedule::new((backup_interval / 6).max(Duration::from_secs(6))),
            is_inherited: pin.backup_at > 0,
        }
    }

    /// Whether the stored objects are known to continue a full backup.
    pub(super) fn is_restorable(&self, pin: &LogPin) -> bool {
        pin.backup_at > 0 && !self.is_inherited
    }

    /// `polled_at` is the cluster's time of the last poll.
    pub(super) fn next_task(&self, pin: &LogPin, polled_at: u64, gaps: u32) -> Option<Task> {
        if polled_at == 0 || pin.stored_at == 0 {
            return None;
        }
        let now = Instant::now();
        let age = Duration::from_millis(polled_at.saturating_sub(pin.backup_at));
        let is_backup_due = if pin.backup_at == 0 {
            now >= self.first_backup_not_before
        } else {
            age >= self.backup_interval && now >= self.later_backup_not_before
        };
        if is_backup_due {
            return Some(Task::Backup { begun_at: polled_at, gaps });
        }
        if pin.backup_at == 0 {
            return None;
        }
        let (depth, schedule) = if now >= self.listing.due_at {
            (CheckDepth::Listing, &self.listing)
        } else if now >= self.contents.due_at && self.listing.failures == 0 {
            (CheckDepth::Contents, &self.contents)
        } else {
            return None;
        };
        Some(Task::Check { depth, pin: pin.clone(), limit: schedule.interval.max(CHECK_TIMEOUT_MIN) })
    }

    pub(super) fn record(&mut self, finished: Finished, pin: &mut LogPin, current_gaps: u32) {
        match finished {
            Finished::Backup { begun_at, gaps, file: Ok(file) } => {
                self.backup_failures = 0;
                self.later_backup_not_before = Instant::now();
                if gaps == current_gaps {
                    pin.backup_at = begun_at;
                    pin.backup_file = file;
                    self.is_inherited = false;
                }
            }
            Finished::Backup { file: Err(error), .. } => {
                tracing::warn!(event = "archive_backup_failed", error, "a full backup failed, and will be retried");
                let retry_at = |first| Instant::now() + backoff(first, self.backup_failures, BACKUP_RETRY_MAX);
                self.first_backup_not_before = retry_at(FIRST_BACKUP_RETRY);
                self.later_backup_not_before = retry_at(LATER_BACKUP_RETRY);
                self.backup_failures += 1;
            }
            // The shipper has given up that chain meanwhile.
            Finished::Check { backup_at, .. } if backup_at != pin.backup_at => {}
            Finished::Check { depth, hole, .. } => self.record_check(depth, hole, pin),
        }
        pin.is_unverified = self.listing.failures > 0 || self.contents.failures > 0;
    }

    fn record_check(&mut self, depth: CheckDepth, hole: Result<Option<String>, CheckError>, pin: &mut LogPin) {
        let now = Instant::now();
        let schedule = if depth == CheckDepth::Listing { &mut self.listing } else { &mut self.contents };
        let hole = match hole {
            Ok(hole) => hole,
            Err(CheckError::Failed(error))
                if depth == CheckDepth::Contents && schedule.failures + 1 >= READ_FAILURES_MAX =>
            {
                Some(format!("a readable file: {error}"))
            }
            Err(error) => {
                tracing::warn!(event = "archive_unverified", %error, "the store cannot be checked, so the backup is unverified");
                let is_refused = matches!(error, CheckError::Refused(_));
                let first = if is_refused { REFUSED_CHECK_RETRY } else { FAILED_CHECK_RETRY };
                schedule.due_at = now + backoff(first, schedule.failures, CHECK_RETRY_MAX);
                schedule.failures += 1;
                // A write-only key must rely on what the nodes remember.
                self.is_inherited &= !is_refused;
                return;
            }
        };
        schedule.due_at = now + schedule.interval;
        schedule.failures = 0;
        self.is_inherited = false;
        let Some(lacking) = hole else {
            schedule.holes = 0;
            return;
        };
        tracing::warn!(
            event = "archive_backup_lost",
            lacking,
            "the store has lost or damaged a file: a full backup follows"
        );
        pin.backup_at = 0;
        pin.watermark = 0;
        // A store that keeps losing files must not make the cluster export all the time.
        let delay = schedule.holes.checked_sub(1).map(|earlier| backoff(FIRST_BACKUP_RETRY, earlier, BACKUP_RETRY_MAX));
        self.first_backup_not_before = now + delay.unwrap_or_default();
        schedule.holes += 1;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const HOUR: Duration = Duration::from_secs(3_600);

    /// The seconds of the first five minutes at which a task is due, if each ends as `finish` says.
    async fn seconds_of_tasks(mut pin: LogPin, finish: impl Fn(Task) -> Finished) -> (Vec<u32>, Maintenance, LogPin) {
        pin.stored_at = 5;
        let mut maintenance = Maintenance::new(HOUR, &pin);
        let mut seconds = Vec::new();
        for second in 0..300 {
            if let Some(task) = maintenance.next_task(&pin, 5, 0) {
                maintenance.record(finish(task), &mut pin, 0);
                seconds.push(second);
            }
            tokio::time::advance(Duration::from_secs(1)).await;
        }
        (seconds, maintenance, pin)
    }

    fn inherited_pin() -> LogPin {
        LogPin { backup_at: 1, ..LogPin::default() }
    }

    fn failed_check(error: CheckError) -> Finished {
        Finished::Check { depth: CheckDepth::Listing, backup_at: 1, hole: Err(error) }
    }

    #[tokio::test(start_paused = true)]
    async fn refused_backups_back_off() {
        let refuse = |_| Finished::Backup { begun_at: 5, gaps: 0, file: Err("refused".to_owned()) };
        let (seconds, ..) = seconds_of_tasks(LogPin::default(), refuse).await;
        assert_eq!(seconds, [0, 10, 30, 70, 150]);
    }

    /// The seconds between a failed scheduled backup and the next backup, if the pin then has this `backup_at`.
    async fn seconds_until_retry(backup_at: u64) -> u64 {
        let mut pin = inherited_pin();
        pin.stored_at = 5;
        let mut maintenance = Maintenance::new(Duration::ZERO, &pin);
        maintenance.record(Finished::Backup { begun_at: 5, gaps: 0, file: Err("refused".to_owned()) }, &mut pin, 0);
        pin.backup_at = backup_at;
        let failed_at = Instant::now();
        while !matches!(maintenance.next_task(&pin, 5, 0), Some(Task::Backup { .. })) {
            tokio::time::advance(Duration::from_secs(1)).await;
        }
        failed_at.elapsed().as_secs()
    }

    #[tokio::test(start_paused = true)]
    async fn failed_backup_is_retried_sooner_once_nothing_can_be_restored() {
        assert_eq!(seconds_until_retry(1).await, 300);
        assert_eq!(seconds_until_retry(0).await, 10);
    }

    #[tokio::test(start_paused = true)]
    async fn write_only_key_is_unverified_and_backs_off() {
        let refuse = |_| failed_check(CheckError::Refused("403".to_owned()));
        let (seconds, maintenance, pin) = seconds_of_tasks(inherited_pin(), refuse).await;
        assert_eq!(seconds, [0, 60, 180]);
        assert!(pin.is_unverified && maintenance.is_restorable(&pin));
    }

    #[tokio::test(start_paused = true)]
    async fn file_that_stays_unreadable_is_a_hole() {
        let mut pin = inherited_pin();
        let mut maintenance = Maintenance::new(HOUR, &pin);
        let still_restorable = [(); 3].map(|()| {
            maintenance.record_check(CheckDepth::Contents, Err(CheckError::Failed("EIO".to_owned())), &mut pin);
            pin.backup_at > 0
        });
        assert_eq!(still_restorable, [true, true, false]);
    }

    #[tokio::test(start_paused = true)]
    async fn inherited_pin_is_not_trusted_while_checks_fail() {
        let fail = |_| failed_check(CheckError::Failed("timeout".to_owned()));
        let (_, maintenance, pin) = seconds_of_tasks(inherited_pin(), fail).await;
        assert!(!maintenance.is_restorable(&pin));
    }
}
