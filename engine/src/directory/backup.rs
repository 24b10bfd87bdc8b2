//! `RecordBackup` and `ExpectContinuousBackup`: what monitoring knows about backups.

use super::Directory;
use crate::{ExpectContinuousBackup, Outcome, RecordBackup};

impl Directory {
    pub(super) fn record_backup(&mut self, args: &RecordBackup) -> Outcome {
        self.last_backup.set(self.last_backup.get().max(Some(args.begun_at.min(self.state.now))));
        Outcome::Done
    }

    pub(super) fn expect_continuous_backup(&mut self, args: &ExpectContinuousBackup) -> Outcome {
        self.expects_continuous_backup.set(Some(args.is_expected));
        Outcome::Done
    }
}
