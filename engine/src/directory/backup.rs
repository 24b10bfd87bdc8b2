//! `RecordBackup`: the time of the last successful backup.

use super::Directory;
use super::rows::Dirty;
use crate::{Outcome, RecordBackup};

impl Directory {
    pub(super) fn record_backup(&mut self, args: &RecordBackup) -> Outcome {
        self.last_backup = self.last_backup.max(Some(args.begun_at.min(self.state.now)));
        self.dirty.insert(Dirty::LastBackup);
        Outcome::Done
    }
}
