//! Adjusts the directory after a restore from backup.

use super::Directory;
use super::rows::Dirty;

impl Directory {
    /// Skips `count` ids of each kind, which the old cluster may have assigned after the backup. Existing tokens and
    /// links must not come to refer to something else. This is not a replicated command.
    pub fn skip_ids(&mut self, count: u64) {
        let super::Counters { organisation, venue, event, showtime } = &mut self.counters;
        for counter in [organisation, venue, event, showtime] {
            *counter += count;
        }
        self.dirty.insert(Dirty::Cluster);
    }

    /// Prepares a restored directory for a new cluster.
    ///
    /// Removes the old cluster's nodes and placements; the new cluster registers its own, as on a first start. A
    /// shard's backup may be slightly newer than the directory's, so new showtime ids start after `last_showtime`, the
    /// highest showtime counter of any group.
    ///
    /// This is not a replicated command: the events and their hash chain are unchanged.
    pub fn refound(&mut self, last_showtime: u64) {
        let nodes = std::mem::take(&mut self.nodes).into_keys().map(Dirty::Node);
        let placements = std::mem::take(&mut self.placements).into_keys().map(Dirty::Placement);
        self.dirty.extend(nodes.chain(placements));
        // The new cluster has no backup of its own yet.
        self.dirty.extend(self.last_backup.take().map(|_| Dirty::LastBackup));
        if last_showtime > self.counters.showtime {
            self.counters.showtime = last_showtime;
            self.dirty.insert(Dirty::Cluster);
        }
    }
}
