//! What `ctl status` says about continuous backup.

use vestibule_cluster::node_health::{ArchiveHealth, HealthReports};

const ADVICE: &str = "check `ctl backup --follow` and its store";

pub(super) struct BackupStatus {
    /// Whether the cluster has had a shipper, and nobody has turned the check off. An error if that cannot be read.
    is_expected: Result<bool, String>,
    /// The archive from which most can be restored.
    archive: Option<ArchiveHealth>,
    /// The lag of the archive that is furthest behind.
    pub(super) lag_seconds: Option<u64>,
}

impl BackupStatus {
    pub(super) fn new(is_expected: Result<bool, String>, health: &HealthReports) -> Self {
        // A node that the shipper cannot reach reports an old watermark, so the least lag counts.
        let lag_seconds = health.nodes.values().filter_map(|it| Some(it.archive_lag_ms? / 1_000)).min();
        Self { is_expected, archive: health.archive(), lag_seconds }
    }

    pub(super) fn is_expected(&self) -> Option<bool> {
        self.is_expected.as_ref().ok().copied()
    }

    pub(super) fn is_unverified(&self) -> bool {
        self.archive.is_some_and(|it| it.is_unverified)
    }

    /// Why an expected backup would not restore the orders of the last seconds.
    pub(super) fn problem(&self) -> Option<String> {
        match (&self.is_expected, self.archive) {
            (Ok(false), _) => None,
            (_, Some(archive)) if archive.is_healthy() => None,
            (Err(error), _) => Some(format!("cannot read whether continuous backup is expected: {error}")),
            (Ok(true), None) => Some(
                "continuous backup is not running: start `ctl backup --follow`, or run `ctl disable-backup-check`"
                    .to_owned(),
            ),
            (Ok(true), Some(archive)) => Some(match archive.lag_ms {
                Some(lag_ms) => behind(lag_ms / 1_000),
                None => format!("continuous backup can restore nothing until it has stored a full backup: {ADVICE}"),
            }),
        }
    }

    pub(super) fn notices(&self) -> Vec<String> {
        let mut notices = Vec::new();
        if let Some(lag) = self.lag_seconds
            && lag > ArchiveHealth::LAG_MAX_MS / 1_000
            && self.problem().is_none()
        {
            notices.push(behind(lag));
        }
        if self.is_unverified() {
            notices.push(
                "continuous backup is unverified, because the shipper cannot read its store: run `ctl verify-backup --replay` regularly"
                    .to_owned(),
            );
        }
        notices
    }
}

fn behind(seconds: u64) -> String {
    format!("continuous backup is {seconds} s behind: {ADVICE}")
}
