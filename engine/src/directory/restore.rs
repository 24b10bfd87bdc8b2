//! Adjusts the directory after a restore from backup.

use super::Directory;
use crate::{GroupId, NodeNumber, NodeRecord, NodeState, PlacementRecord, RestoreStatus};

/// The first level whose gateways and relays respect a [`RestoreStatus`].
const PAUSE_LEVEL: crate::Level = 4;

impl Directory {
    /// Distrusts everything that may have been revoked or done after the backup. This is not a replicated command.
    ///
    /// - The token keys are retired: they verify only guest tokens and codes. Every node must compute the same state,
    ///   so no key is generated here. The first gateway installs new ones, as in a new cluster.
    /// - Sign-in links, operator sessions and invitations end, and API keys are suspended.
    /// - Refunds and email are paused.
    /// - The level is raised far enough that nodes refuse the gateways and relays which would ignore the pause.
    pub fn secure_restored(&mut self, status: RestoreStatus) {
        self.roster.secure_restored(std::mem::take(&mut self.keys), status);
        self.keys_version = 0;
        self.cluster_dirty = true;
        self.sign_ins.clear();
        self.state.raise_restored(PAUSE_LEVEL);
    }

    /// Skips `count` ids of each kind, which the old cluster may have assigned after the backup. Existing tokens and
    /// links must not come to refer to something else. This is not a replicated command.
    pub fn skip_ids(&mut self, count: u64) {
        let super::Counters { organisation, venue, event, showtime } = &mut self.counters;
        for counter in [organisation, venue, event, showtime] {
            *counter += count;
        }
        if self.state.rules().has_tours {
            self.tours.skip_ids(count);
        }
        self.cluster_dirty = true;
    }

    /// Makes the nodes of a [refounded](Self::refound) cluster its members, so that one which starts late is missed. This is not
    /// a replicated command.
    pub fn add_restored_members(
        &mut self,
        addresses: Vec<(NodeNumber, String)>,
        voters: Vec<(GroupId, Vec<NodeNumber>)>,
    ) {
        for (node, address) in addresses {
            let incarnation = NodeRecord::UNKNOWN_INCARNATION;
            self.nodes.insert(node, NodeRecord { node, address, incarnation, state: NodeState::Active, version: 1 });
        }
        for (group, voters) in voters {
            self.placements.insert(group, PlacementRecord { group, voters, version: 1 });
        }
    }

    /// Prepares a restored directory for a new cluster.
    ///
    /// Removes the old cluster's nodes and placements. A
    /// shard's backup may be slightly newer than the directory's, so new showtime ids start after `last_showtime`, the
    /// highest showtime counter of any group.
    ///
    /// This is not a replicated command: the events and their hash chain are unchanged.
    pub fn refound(&mut self, last_showtime: u64) {
        self.nodes.clear();
        self.placements.clear();
        self.node_names.clear();
        // The new cluster has no backup of its own yet.
        self.last_backup.set(None);
        if last_showtime > self.counters.showtime {
            self.counters.showtime = last_showtime;
            self.cluster_dirty = true;
        }
    }
}
