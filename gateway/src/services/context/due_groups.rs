//! Groups in which refunds have just become due.

use parking_lot::Mutex;
use std::collections::BTreeSet;
use tokio::sync::Notify;
use vestibule_engine::GroupId;

/// Groups that the reconciler should process before its next regular round.
#[derive(Default)]
pub(in crate::services) struct DueGroups {
    groups: Mutex<BTreeSet<GroupId>>,
    pub(in crate::services) added: Notify,
}

impl DueGroups {
    pub(in crate::services) fn add(&self, group: GroupId) {
        self.groups.lock().insert(group);
        self.added.notify_one();
    }

    pub(in crate::services) fn take(&self) -> BTreeSet<GroupId> {
        std::mem::take(&mut *self.groups.lock())
    }
}
