//! `RecordBackup`: the time of the last successful backup.

use super::Directory;
use crate::{Outcome, RecordBackup};

impl Directory {
    pub(super) fn record_backup(&mut self, args: &RecordBackup) -> Outcome {
        self.last_backup.set(self.last_backup.get().max(Some(args.begun_at.min(self.state.now))));
        Outcome::Done
    }
}
