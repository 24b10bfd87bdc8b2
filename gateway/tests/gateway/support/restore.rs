//! Backs up and restores all groups of a [`LocalCluster`], as `ctl restore` does.

use super::LocalCluster;
use std::collections::BTreeMap;
use vestibule_cluster::seams::Clock;
use vestibule_engine::{Directory, GroupId, RestoreStatus, Row, StateMachine, Timestamp};

/// More ids than 32 bits can count, as with most cluster names.
const SKIPPED_IDS: u64 = 1 << 36;

pub struct Backup {
    pub taken_at: Timestamp,
    directory: Vec<Row>,
    shards: BTreeMap<GroupId, Vec<Row>>,
}

impl LocalCluster {
    pub fn back_up_all(&self) -> Backup {
        let directory = self.machines.lock().directory.rows();
        Backup { taken_at: self.clock.now(), directory, shards: self.back_up() }
    }

    /// Gateways that have served the cluster before must not be used afterwards.
    pub fn restore_all(&self, backup: &Backup) {
        self.restore(backup.shards.clone(), 77);
        let mut machines = self.machines.lock();
        machines.directory = Directory::load(GroupId::DIRECTORY, backup.directory.iter().cloned()).unwrap();
        machines.directory.secure_restored(RestoreStatus::new(backup.taken_at, backup.taken_at));
        for shard in machines.shards.values_mut() {
            shard.skip_orders(SKIPPED_IDS);
            shard.defer_to_directory();
            shard.end_all_sessions();
        }
    }

    /// Pauses the sales, as `ctl restore` does by default.
    pub fn pause_restored_sales(&self) {
        for shard in self.machines.lock().shards.values_mut() {
            shard.mark_restored(self.clock.now(), true);
        }
    }
}
