//! Node ids and log positions.

/// A node id: unique in its cluster and never reused.
pub type NodeId = u64;

/// The position of an entry in the log of a group, and the leader that proposed it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LogPosition {
    /// The term of the leader.
    pub term: u64,
    /// The leader's node id.
    pub node: u64,
    /// The index of the entry.
    pub index: u64,
}
