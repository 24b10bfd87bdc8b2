//! Disk rollback faults: an old copy of a node's disks is restored, or its running machine is rolled back.

use crate::names::host_name;
use crate::store::Rows;
use std::collections::BTreeMap;
use std::fmt;
use vestibule_raft::types::NodeId;

/// A copy of a machine's disks.
pub(super) struct OldCopy {
    pub(super) node: NodeId,
    /// The last frame of its log.
    pub(super) frames: u64,
    pub(super) files: BTreeMap<String, Vec<u8>>,
    pub(super) rows: Rows,
}

impl fmt::Debug for OldCopy {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} at frame {}", host_name(self.node), self.frames)
    }
}
