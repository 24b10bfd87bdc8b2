//! The kinds of injected faults. The `faults` module explains how to add one.

use std::fmt;

/// A kind of fault.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// A node shuts down gracefully, as in a rolling restart.
    Stop,
    /// A node's process is killed between two steps.
    Kill,
    /// A node's process is killed during a write.
    KillInWrite,
    /// A node's machine loses power between two steps.
    PowerCut,
    /// A node's machine loses power during a write.
    PowerCutInWrite,
    /// All nodes lose power at once.
    Blackout,
    /// All nodes lose power for longer than buyers' holds last.
    LongBlackout,
    /// A node is down for so long that it needs a snapshot.
    LongOutage,
    /// No packet gets through between two machines, or between one and all others.
    Partition,
    /// A partition in one direction only.
    PartitionOneWay,
    /// Some packets are lost.
    Loss,
    /// Packets are delayed.
    Delay,
    /// A network stall: all packets to and from a machine are held. A process pause also counts as one.
    Stall,
    /// A clock is skewed by some milliseconds.
    ClockSkew,
    /// A clock jumps by a large offset.
    ClockJump,
    /// A node's certificate expires. New connections to or from the node fail until it is renewed.
    ExpiredCertificate,
    /// A sync fails.
    SyncError,
    /// A write to the log fails.
    WriteError,
    /// A read of the log fails.
    ReadError,
    /// A directory sync fails.
    DirectorySyncError,
    /// A file cannot be created.
    CreateError,
    /// Renaming or removing a file fails.
    NameError,
    /// A read or write of the checkpoint store fails.
    CheckpointError,
    /// Syncs are slow.
    SlowSync,
    /// Syncs take longer than an election.
    StalledSync,
    /// Writes and reads are slow.
    SlowDisk,
    /// The disk is full.
    DiskFull,
    /// A bit of a stopped node's checkpoint flips.
    CheckpointRot,
    /// A bit of a stopped node's log flips. The node refuses to start, and is replaced.
    LogRot,
    /// A bit of a stopped node's manifest flips. The node uses the other of its two slots, or refuses to start and is
    /// replaced.
    ManifestRot,
    /// A node restarts with empty disks. It is rejected and replaced.
    DiskLoss,
    /// A node's disks are rolled back by some seconds. The node is rejected and replaced.
    OldCopy,
    /// A bit flips in the last log frame of a stopped node, which looks like a torn write.
    CutTail,
    /// A leader transfers its leadership.
    Transfer,
    /// The operator transfers a group's leadership to another node.
    AdminTransfer,
    /// A node is added.
    AddNode,
    /// A node is removed. If too few would remain, another is added first.
    RemoveNode,
    /// A node is drained, and activated again.
    Drain,
    /// The groups are spread evenly.
    Rebalance,
    /// The nodes restart one at a time, each after the previous one has caught up.
    RollingRestart,
    /// A group gets far more proposals than it accepts.
    Overload,
    /// A gateway crashes.
    GatewayDeath,
    /// A gateway shuts down gracefully, finishing its in-flight requests, and restarts.
    GatewayStop,
    /// Clients send their requests a byte at a time, or do not read the gateway's responses.
    SlowClients,
    /// A gateway receives more concurrent requests than its limit allows.
    GatewayRush,
    /// A node runs short of memory.
    ShortOfMemory,
    /// A partition between a gateway and one node, usually a leader. All other machines reach both.
    GatewayCut,
    /// A gateway's clock is skewed by some seconds.
    GatewayClock,
    /// The cluster gets one more group.
    AddGroup,
    /// All nodes of a zone lose power.
    ZoneLoss,
}

/// Every kind of fault, with its name and its selection weight when enabled.
pub const KINDS: &[(Kind, &str, u64)] = &[
    (Kind::Stop, "stop", 4),
    (Kind::Kill, "kill", 8),
    (Kind::KillInWrite, "kill-in-write", 8),
    (Kind::PowerCut, "power-cut", 8),
    (Kind::PowerCutInWrite, "power-cut-in-write", 10),
    (Kind::Blackout, "blackout", 2),
    (Kind::LongBlackout, "long-blackout", 1),
    (Kind::LongOutage, "long-outage", 3),
    (Kind::Partition, "partition", 6),
    (Kind::PartitionOneWay, "partition-one-way", 6),
    (Kind::Loss, "loss", 4),
    (Kind::Delay, "delay", 4),
    (Kind::Stall, "stall", 4),
    (Kind::ClockSkew, "clock-skew", 3),
    (Kind::ClockJump, "clock-jump", 2),
    (Kind::ExpiredCertificate, "expired-certificate", 3),
    (Kind::SyncError, "sync-error", 4),
    (Kind::WriteError, "write-error", 3),
    (Kind::ReadError, "read-error", 3),
    (Kind::DirectorySyncError, "directory-sync-error", 2),
    (Kind::CreateError, "create-error", 2),
    (Kind::NameError, "name-error", 2),
    (Kind::CheckpointError, "checkpoint-error", 3),
    (Kind::SlowSync, "slow-sync", 4),
    (Kind::StalledSync, "stalled-sync", 2),
    (Kind::SlowDisk, "slow-disk", 3),
    (Kind::DiskFull, "disk-full", 3),
    (Kind::CheckpointRot, "checkpoint-rot", 3),
    (Kind::LogRot, "log-rot", 1),
    (Kind::ManifestRot, "manifest-rot", 1),
    (Kind::DiskLoss, "disk-loss", 1),
    (Kind::OldCopy, "old-copy", 1),
    (Kind::CutTail, "cut-tail", 2),
    (Kind::Transfer, "transfer", 6),
    (Kind::AdminTransfer, "admin-transfer", 3),
    (Kind::AddNode, "add-node", 1),
    (Kind::RemoveNode, "remove-node", 1),
    (Kind::Drain, "drain", 2),
    (Kind::Rebalance, "rebalance", 2),
    (Kind::RollingRestart, "rolling-restart", 1),
    (Kind::Overload, "overload", 2),
    (Kind::GatewayDeath, "gateway-death", 2),
    (Kind::GatewayStop, "gateway-stop", 2),
    (Kind::SlowClients, "slow-clients", 3),
    (Kind::GatewayRush, "gateway-rush", 2),
    (Kind::ShortOfMemory, "short-of-memory", 2),
    (Kind::GatewayCut, "gateway-cut", 4),
    (Kind::GatewayClock, "gateway-clock", 2),
    (Kind::AddGroup, "add-group", 6),
    (Kind::ZoneLoss, "zone-loss", 4),
];

impl Kind {
    /// Whether this fault occurs only in runs in which the cluster grows.
    pub(crate) fn is_growth_only(self) -> bool {
        matches!(self, Self::AddGroup | Self::ZoneLoss)
    }

    /// Whether this fault affects the links between two sides.
    pub(crate) fn is_link_fault(self) -> bool {
        matches!(self, Self::Partition | Self::PartitionOneWay | Self::Loss | Self::Delay)
    }

    /// Whether this fault needs a spare machine.
    pub(crate) fn takes_spare(self) -> bool {
        matches!(
            self,
            Self::LogRot | Self::ManifestRot | Self::DiskLoss | Self::OldCopy | Self::AddNode | Self::RemoveNode
        )
    }
}

impl fmt::Display for Kind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = KINDS.iter().find(|(kind, ..)| kind == self).map_or("?", |(_, name, _)| name);
        f.write_str(name)
    }
}
