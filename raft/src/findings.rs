//! The findings from verifying a stopped node's data.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use vestibule_engine::GroupId;

/// A problem found in a node's data.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Finding {
    /// Whether durable data is corrupt. Leftovers of a crash do not count.
    pub is_damage: bool,
    /// The affected file, or the directory for checkpoints, because a row cannot be mapped to one of sled's files.
    pub file: String,
    /// The offset in the file.
    pub offset: Option<u64>,
    /// The group that is affected.
    pub group: Option<GroupId>,
    /// The index of the log entry that is affected.
    pub index: Option<u64>,
    /// The key of the row that is affected, in hexadecimal.
    pub key: Option<String>,
    /// A description of the problem.
    pub reason: String,
}

impl Finding {
    pub(crate) fn damage(file: impl Into<String>, reason: impl Into<String>) -> Self {
        let file = file.into();
        let reason = reason.into();
        Self { is_damage: true, file, offset: None, group: None, index: None, key: None, reason }
    }

    pub(crate) fn note(file: impl Into<String>, reason: impl Into<String>) -> Self {
        Self { is_damage: false, ..Self::damage(file, reason) }
    }
}

/// The result of a check.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Report {
    /// Everything that is wrong, in the order in which it was found.
    pub findings: Vec<Finding>,
    /// Segments of the log that were read.
    pub segments: u64,
    /// The number of valid frames read.
    pub frames: u64,
    /// The number of valid records read.
    pub records: u64,
    /// Rows of the checkpoints that were read.
    pub rows: u64,
    /// For each group, the index after the last entry that its checkpoint includes.
    pub checkpoints: BTreeMap<GroupId, u64>,
    /// Groups whose checkpoint came from another node. The log here may never have had its entries.
    pub received: BTreeSet<GroupId>,
    /// For each group whose entries were all readable, the index after the last one.
    pub log_ends: BTreeMap<GroupId, u64>,
    /// Whether the log ends in an unfinished write.
    pub has_torn_tail: bool,
    /// For each group whose log was purged, the last purged entry.
    pub purged: BTreeMap<GroupId, u64>,
}

impl Report {
    /// Whether all durable data is intact.
    pub fn is_clean(&self) -> bool {
        self.findings.iter().all(|finding| !finding.is_damage)
    }

    pub(crate) fn add(&mut self, finding: Finding) {
        self.findings.push(finding);
    }

    pub(crate) fn add_error(&mut self, result: io::Result<()>, finding: impl FnOnce(String) -> Finding) {
        if let Err(error) = result {
            self.add(finding(error.to_string()));
        }
    }
}
