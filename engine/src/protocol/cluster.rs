//! Nodes, groups and their placement, and the record of the last backup.

use crate::{GroupId, Millis, NodeNumber, NodeState, ShowtimeId, Timestamp};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A sale is large from this many [expected buyers](crate::GetExpectedBuyers).
pub const LARGE_SALE_BUYERS: u64 = 10_000;

/// Sets the number of shard groups, which are numbered 1 to `count`. The count never decreases. New groups receive
/// showtimes immediately, so use [`PlanGroups`] to grow a running cluster.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetGroups {
    /// The group count that the caller read, initially 0. The count only grows, so it serves as the version. `None`
    /// skips the check.
    pub expected_version: Option<u64>,
    /// The number of groups, 1 to 1,024.
    pub count: u32,
}

/// Requests more shard groups. They can be placed immediately, but get no showtimes until the controller has formed
/// them and activated them with [`SetGroups`](crate::SetGroups).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlanGroups {
    /// The target number of groups: at most 1,024, and no fewer than already exist or are planned.
    pub count: u32,
}

/// Reserves a showtime's group, so that new showtimes go to other groups. At most half of all groups can be reserved.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeepGroup {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// When the reservation ends. `None` releases the group.
    pub until: Option<Timestamp>,
}

impl KeepGroup {
    /// How long a sale counts as high-demand after it opens.
    const HOT_FOR: Millis = Millis::from_secs(7 * 24 * 60 * 60);

    /// The default end of a reservation. A manually opened sale may open at any time before the showtime starts.
    pub fn usual_end(now: Timestamp, opens_at: Option<Timestamp>, starts_at: Timestamp) -> Timestamp {
        opens_at.map_or(starts_at, |opens_at| starts_at.min(opens_at.max(now) + Self::HOT_FOR))
    }
}

/// Registers a node, or changes its address. The id of a removed node is never used again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RegisterNode {
    /// Its number, at least 1.
    pub node: NodeNumber,
    /// The version that the caller read, 0 for a new node; `None` skips the check.
    pub expected_version: Option<u64>,
    /// The listen address, 1 to 300 bytes.
    pub address: String,
    /// Identifies the node's data directory and never changes. A node that lost its data joins under a new number.
    pub incarnation: u128,
}

/// Registers a node under a name, or changes its address. Other holders of the name begin to leave the cluster. If this
/// node is leaving because another one took its name, it becomes active again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RegisterNamedNode {
    /// Its number, at least 1. The command is refused if the number belongs to another name or other data.
    pub node: NodeNumber,
    /// Its name: see [`check_node_name`].
    pub name: String,
    /// The listen address, 1 to 300 bytes.
    pub address: String,
    /// Identifies the node's data directory.
    pub incarnation: u128,
}

/// Checks that a name is a DNS label, as certificates need, and cannot be mistaken for a node's number.
pub fn check_node_name(name: &str) -> Result<(), &'static str> {
    let is_label = name.bytes().all(|it| it.is_ascii_lowercase() || it.is_ascii_digit() || it == b'-');
    match is_label && name.len() <= 63 && name.starts_with(|it: char| it.is_ascii_lowercase()) && !name.ends_with('-') {
        true => Ok(()),
        false => Err("expected up to 63 lower-case letters, digits and inner hyphens, beginning with a letter"),
    }
}

/// Drains, reactivates or permanently removes a node. A node that is part of a placement cannot be removed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetNodeState {
    /// The node.
    pub node: NodeNumber,
    /// The version that the caller read; `None` skips the check.
    pub expected_version: Option<u64>,
    /// The new state.
    pub state: NodeState,
}

/// Moves the groups off a node, provided that enough other nodes stay active. The directory checks this atomically, so
/// two concurrent requests cannot leave too few nodes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RetireNode {
    /// The node.
    pub node: NodeNumber,
    /// The version that the caller read; `None` skips the check.
    pub expected_version: Option<u64>,
    /// Draining or leaving.
    pub state: NodeState,
    /// The minimum number of other active nodes required to retire an active node. 0 skips the check.
    pub active_min: u32,
}

/// Sets the desired placement of a group: its voters. The controller moves the group there step by step.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SetPlacement {
    /// The group, which may be the directory.
    pub group: GroupId,
    /// The version that the caller read, 0 for the first placement; `None` skips the check.
    pub expected_version: Option<u64>,
    /// 1 to 9 distinct active nodes.
    pub voters: Vec<NodeNumber>,
}

/// Records that a backup was stored and verified, for monitoring. The latest time is kept.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordBackup {
    /// When the backup began. A time after log time counts as log time, so a wrong clock cannot silence an alert.
    pub begun_at: Timestamp,
}

/// Sets whether monitoring expects continuous backup to run. A restored cluster keeps the setting.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExpectContinuousBackup {
    /// A shipper sets this, and an operator clears it.
    pub is_expected: bool,
}

/// The shard groups of a cluster.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct GroupPlan {
    /// The number of groups that accept showtimes.
    pub count: u32,
    /// The target number of groups, which exceeds `count` while groups are being formed.
    pub planned: u32,
    /// The groups reserved for one showtime, as of the directory's last command.
    pub kept: BTreeMap<GroupId, GroupReservation>,
}

/// The reservation of a group for one showtime.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct GroupReservation {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The expiry time.
    pub until: Timestamp,
}

/// The occupancy of a showtime's group.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct GroupOccupancy {
    /// The number of other upcoming showtimes and drafts in the group.
    pub others: u64,
    /// The number of upcoming showtimes and drafts in the group that a high-demand showtime would get now. `None` if no
    /// more groups can be reserved.
    pub elsewhere: Option<u64>,
    /// The group's reservation, if any.
    pub kept: Option<GroupReservation>,
}

/// A node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodeRecord {
    /// Its number.
    pub node: NodeNumber,
    /// The listen address.
    pub address: String,
    /// Identifies its data directory.
    pub incarnation: u128,
    /// Its state.
    pub state: NodeState,
    /// Starts at 1, incremented on every change.
    pub version: u64,
}

/// The desired placement of a group.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlacementRecord {
    /// The group.
    pub group: GroupId,
    /// The voters, sorted and distinct.
    pub voters: Vec<NodeNumber>,
    /// Starts at 1, incremented on every change.
    pub version: u64,
}

/// A shard group.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct GroupRecord {
    /// The group.
    pub group: GroupId,
    /// The number of unarchived showtimes in the group.
    pub showtimes: u64,
}

/// How much of its limit on showtimes a shard group uses.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct GroupUsage {
    /// The group.
    pub group: GroupId,
    /// Its showtimes and drafts, including past and archived ones, and the room that its coming tours reserve.
    pub used: u64,
    /// The limit, which the reserved room may exceed.
    pub max: u64,
}

impl GroupUsage {
    /// Whether the group gets no new sales.
    pub const fn is_full(&self) -> bool {
        self.used >= self.max
    }

    /// Whether the group has used nine tenths of its limit or more.
    pub const fn is_nearly_full(&self) -> bool {
        self.used >= self.max - self.max / 10
    }
}

impl NodeRecord {
    /// The incarnation of a restored cluster's member until it first starts, and registers its own.
    pub const UNKNOWN_INCARNATION: u128 = u128::MAX;
}
