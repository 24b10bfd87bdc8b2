//! Cluster health: compares the nodes' reports with the desired state in the directory.

use crate::admin::Overview;
use crate::ids::NodeId;
use crate::tls::CertificateStatus;
use std::collections::BTreeMap;
use std::fmt;
use vestibule_engine::{GroupId, NodeRecord, NodeState, PlacementRecord};
use vestibule_proto::v1::{GroupStatus, MemoryState, StatusResponse};

/// A voter that this client cannot reach still counts as alive if it responded to its leader within this many
/// milliseconds.
const CONTACT_AGE_MAX_MS: u64 = 3_000;
/// Log time more than this many milliseconds ahead of the leader's clock must have come from a skewed clock.
const TIME_AHEAD_MAX_MS: u64 = 5_000;

/// A group as its leader reports it.
#[derive(Debug, Clone, Copy)]
pub struct LeaderReport<'a> {
    /// The leader's report.
    pub leader: &'a StatusResponse,
    /// The part of the report about this group.
    pub status: &'a GroupStatus,
}

impl LeaderReport<'_> {
    /// How many entries a member is behind the leader. `None` if the leader does not replicate to it.
    pub fn lag_of(&self, node: NodeId) -> Option<u64> {
        let follower = self.status.followers.iter().find(|follower| follower.node == node)?;
        Some(self.status.last_log_index.saturating_sub(follower.matched_index))
    }

    /// How many entries the slowest follower is behind.
    pub fn lag(&self) -> u64 {
        let followers = self.status.followers.iter();
        followers.filter_map(|follower| self.lag_of(follower.node)).max().unwrap_or_default()
    }
}

/// A health problem, or a difference from the desired state. Its `Display` text is for operators.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum HealthIssue {
    /// The directory is unavailable for this reason, so the desired placement is unknown.
    SilentDirectory(String),
    /// A node is unreachable.
    SilentNode {
        /// The node.
        node: NodeId,
        /// Its address.
        address: String,
        /// The error.
        why: String,
    },
    /// The voters of a group are being changed.
    Changing(GroupId),
    /// A group is not on its desired nodes.
    Misplaced {
        /// The group.
        group: GroupId,
        /// Its voters now.
        on: Vec<NodeId>,
        /// Its desired voters.
        wanted: Vec<NodeId>,
    },
    /// A group has no reachable leader with a quorum.
    NoLeader(GroupId),
    /// A node is a voter of a group and has no replica of it yet.
    Lacking {
        /// The node.
        node: NodeId,
        /// The group.
        group: GroupId,
    },
    /// The controller is blocked for this reason.
    Obstacle(String),
    /// The disk of a node is full.
    DiskFull(NodeId),
    /// A node's clock skew is too large for it to lead any group.
    ClockOff {
        /// The node.
        node: NodeId,
        /// How far the node's clock is ahead, in milliseconds.
        ahead_ms: i64,
    },
    /// The certificate of a node has expired or must be renewed.
    Certificate {
        /// The node.
        node: NodeId,
        /// The certificate's expiry status.
        standing: CertificateStatus,
    },
    /// The CA certificate that a node trusts has expired or must be renewed.
    Authority {
        /// The node.
        node: NodeId,
        /// The CA certificate's expiry status.
        standing: CertificateStatus,
    },
    /// A node is low on memory.
    Memory {
        /// The node.
        node: NodeId,
        /// The severity.
        state: MemoryState,
        /// Memory in use, in bytes.
        used: u64,
        /// The memory limit, in bytes.
        limit: u64,
    },
    /// A node's clock has jumped, and no other clock confirms the new time.
    ClockLeapt {
        /// The node.
        node: NodeId,
        /// The size of the forward jump.
        leap_ms: i64,
    },
    /// A group's log was timestamped by clocks that were ahead. Log time is frozen until real time catches up.
    TimeAhead {
        /// The group.
        group: GroupId,
        /// How far log time is ahead of the leader's clock, in milliseconds.
        ahead_ms: u64,
    },
    /// A node is reachable, but its replicas of these groups are lagging or disconnected from their leaders.
    Behind {
        /// The node.
        node: NodeId,
        /// The groups.
        groups: Vec<GroupId>,
    },
    /// The certificate of a gateway or an operator has expired or must be renewed.
    CallerCertificate {
        /// The certificate's holder.
        bearer: String,
        /// The certificate's expiry status.
        standing: CertificateStatus,
    },
}

impl fmt::Display for HealthIssue {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::SilentDirectory(why) => write!(out, "the metadata group does not answer: {why}"),
            Self::SilentNode { node, address, why } => write!(out, "node {node} at {address} does not answer: {why}"),
            Self::Changing(group) => write!(out, "{group} is changing its voters"),
            Self::Misplaced { group, on, wanted } => write!(out, "{group} is on {on:?} but should be on {wanted:?}"),
            Self::NoLeader(group) => write!(out, "{group} has no leader that is reachable"),
            Self::Lacking { node, group } => write!(out, "node {node} is a voter of {group} but has no replica yet"),
            Self::Obstacle(what) => out.write_str(what),
            Self::DiskFull(node) => write!(out, "the disk of node {node} is full"),
            Self::ClockOff { node, ahead_ms } => write!(out, "the clock of node {node} is off, by {ahead_ms:+} ms"),
            Self::ClockLeapt { node, leap_ms } => write!(
                out,
                "the clock of node {node} jumped by {:+.0} min and is not used for sales: set it back, or \
                 restart the nodes if the new time is correct",
                *leap_ms as f64 / 60_000.0
            ),
            Self::TimeAhead { group, ahead_ms } => write!(
                out,
                "the queues of {group} are frozen and its holds will not expire for {} min: its log was \
                 timestamped by clocks that were ahead",
                ahead_ms.div_ceil(60_000)
            ),
            Self::Behind { node, groups } => {
                let groups: Vec<String> = groups.iter().map(GroupId::to_string).collect();
                write!(out, "node {node} is catching up, or cut off from the leaders, in {}", groups.join(", "))
            }
            Self::CallerCertificate { bearer, standing } => write!(out, "the certificate of {bearer} {standing}"),
            Self::Certificate { node, standing } => write!(out, "the certificate of node {node} {standing}"),
            Self::Authority { node, standing } => {
                write!(out, "the CA certificate that node {node} trusts {standing}")
            }
            Self::Memory { node, state, used, limit } => {
                write!(out, "node {node} uses {} of {} MiB of memory", used >> 20, limit >> 20)?;
                out.write_str(match state {
                    MemoryState::Enough => "",
                    MemoryState::Scarce => ": if usage keeps growing, no new venues, drafts and performances will be accepted",
                    MemoryState::Short => ": no new venues, drafts and performances are accepted",
                    MemoryState::Spent => {
                        ": it gives up its leaderships and may run out; no new venues, drafts and performances are accepted, and nobody can join a queue whose quorum needs it"
                    }
                })?;
                out.write_str(". Add a node, or give it more memory")
            }
        }
    }
}

/// The desired voters of a group.
pub fn voters(placement: &PlacementRecord) -> Vec<NodeId> {
    placement.voters.iter().map(|voter| voter.0).collect()
}

/// Whether a node has too little memory for new venues, drafts and performances.
pub fn is_short_of_memory(status: &StatusResponse) -> bool {
    status.memory() >= MemoryState::Short
}

/// The problem to report if a node is low on memory.
fn memory_issue(report: &StatusResponse) -> Option<HealthIssue> {
    let node = report.node;
    let state = report.memory();
    let used = report.memory_used_bytes;
    let limit = report.memory_limit_bytes;
    (state > MemoryState::Enough).then_some(HealthIssue::Memory { node, state, used, limit })
}

impl Overview {
    /// The reports of the nodes that answered.
    pub fn answers(&self) -> impl Iterator<Item = &StatusResponse> {
        self.reports.iter().filter_map(|(_, report)| report.as_ref().ok())
    }

    /// Each group with its leader's report, if the leader responded and has a quorum.
    pub fn led(&self) -> BTreeMap<GroupId, Option<LeaderReport<'_>>> {
        let mut groups: BTreeMap<GroupId, Option<LeaderReport<'_>>> =
            self.placements.keys().map(|group| (*group, None)).collect();
        for leader in self.answers() {
            for status in &leader.groups {
                let known = groups.entry(GroupId(status.group)).or_default();
                let is_newer = known.as_ref().is_none_or(|known| known.status.term < status.term);
                let led = LeaderReport { leader, status };
                if status.leader == leader.node && is_newer && self.has_quorum(&led) {
                    *known = Some(led);
                }
            }
        }
        groups
    }

    /// How many groups a node leads.
    pub fn leads(&self, node: NodeId) -> usize {
        self.led().values().flatten().filter(|led| led.leader.node == node).count()
    }

    /// Whether a leader has a quorum. A partitioned leader may still report that it leads.
    fn has_quorum(&self, led: &LeaderReport<'_>) -> bool {
        let is_heard = |voter| {
            let followers = led.status.followers.iter();
            followers.into_iter().any(|follower| follower.node == voter && follower.silent_ms <= CONTACT_AGE_MAX_MS)
        };
        let voters = &led.status.voters;
        let present = voters.iter().filter(|voter| self.is_there(**voter) || is_heard(**voter));
        present.count() * 2 > voters.len()
    }

    /// Whether a node answered.
    pub fn is_there(&self, node: NodeId) -> bool {
        self.answers().any(|report| report.node == node)
    }

    /// The differences between the actual and the desired state.
    pub fn differences(&self) -> Vec<HealthIssue> {
        let groups = self.led();
        // A node that does not respond is not reported as lacking a replica: [`Self::silent`] reports it.
        let lacks = |node: NodeId, group: GroupId| {
            let report = self.answers().find(|report| report.node == node);
            report.is_some_and(|report| report.groups.iter().all(|status| status.group != group.0))
        };
        let mut differences: Vec<HealthIssue> =
            self.silence.iter().cloned().map(HealthIssue::SilentDirectory).collect();
        for (&group, placement) in &self.placements {
            let wanted = voters(placement);
            let led = groups.get(&group).and_then(Option::as_ref);
            let on = led.map(|led| led.status.voters.clone()).unwrap_or_default();
            let lacking: Vec<_> = on.iter().filter(|voter| lacks(**voter, group)).copied().collect();
            match led {
                None => differences.push(HealthIssue::NoLeader(group)),
                Some(led) if led.status.is_joint => differences.push(HealthIssue::Changing(group)),
                Some(_) if on != wanted => differences.push(HealthIssue::Misplaced { group, on, wanted }),
                Some(_) => {}
            }
            differences.extend(lacking.into_iter().map(|node| HealthIssue::Lacking { node, group }));
        }
        let unplaced = groups.keys().filter(|group| self.silence.is_none() && !self.placements.contains_key(group));
        differences
            .extend(unplaced.map(|group| HealthIssue::Obstacle(format!("{group} has not been placed on nodes yet"))));
        // The controller misses a leader that only its own node cannot reach.
        let judged: Vec<String> = groups
            .iter()
            .filter(|(group, led)| led.is_some() || self.placements.contains_key(group))
            .map(|(group, _)| HealthIssue::NoLeader(*group).to_string())
            .collect();
        let obstacles = self.answers().flat_map(|report| &report.obstacles).filter(|it| !judged.contains(it));
        differences.extend(obstacles.cloned().map(HealthIssue::Obstacle));
        differences
    }

    /// Whether a difference is only a replica on its way between active nodes that answer. The controller makes such
    /// moves by itself, and reports an obstacle if one is stuck.
    fn is_routine(&self, difference: &HealthIssue, led: &BTreeMap<GroupId, Option<LeaderReport<'_>>>) -> bool {
        let (HealthIssue::Changing(group) | HealthIssue::Misplaced { group, .. }) = difference else { return false };
        let Some(Some(LeaderReport { status, .. })) = led.get(group) else { return false };
        let wanted = self.placements.get(group).map(voters).unwrap_or_default();
        let is_fit = |node: &NodeId| {
            self.is_there(*node) && self.nodes.get(node).is_some_and(|record| record.state == NodeState::Active)
        };
        status.voters.len() >= wanted.len() && status.voters.iter().chain(&wanted).all(is_fit)
    }

    /// The [differences](Self::differences) that are part of balancing a healthy cluster, one for each group.
    pub fn routine_moves(&self) -> Vec<HealthIssue> {
        let led = self.led();
        self.differences().into_iter().filter(|it| self.is_routine(it, &led)).collect()
    }

    /// The other [differences](Self::differences): failures, and unfinished drains, removals and repairs.
    pub fn unfinished(&self) -> Vec<HealthIssue> {
        let led = self.led();
        self.differences().into_iter().filter(|it| !self.is_routine(it, &led)).collect()
    }

    /// Problems other than [`Self::differences`]. They do not block the controller, so commands that wait for the
    /// controller ignore them.
    pub fn ailments(&self) -> Vec<HealthIssue> {
        let of_node = |report: &StatusResponse| {
            let node = report.node;
            let ahead_ms = report.clock_ahead_ms;
            let disk = report.disk_full.then_some(HealthIssue::DiskFull(node));
            let leapt = report.clock_leap_ms.map(|leap_ms| HealthIssue::ClockLeapt { node, leap_ms });
            let clock = report.clock_is_wild.then_some(leapt.unwrap_or(HealthIssue::ClockOff { node, ahead_ms }));
            let memory = memory_issue(report).filter(|_| is_short_of_memory(report));
            disk.into_iter().chain(clock).chain(memory)
        };
        let expired = self.certificates().into_iter().filter(|(standing, _)| *standing == CertificateStatus::Expired);
        let ahead = self.led().into_iter().filter_map(|(group, led)| {
            let ahead_ms = led.filter(|led| !led.leader.clock_is_wild)?.status.time_ahead_ms;
            (ahead_ms > TIME_AHEAD_MAX_MS).then_some(HealthIssue::TimeAhead { group, ahead_ms })
        });
        self.answers().flat_map(of_node).chain(ahead).chain(expired.map(|(_, trouble)| trouble)).collect()
    }

    /// The nodes with replicas that are disconnected from their leaders, or lack entries that the leaders had applied
    /// in `earlier`. Two samples are needed, because under load every replica is a few entries behind.
    pub fn behind(&self, earlier: &Self) -> Vec<HealthIssue> {
        let led = self.led();
        let led_earlier = earlier.led();
        let is_behind = |node: NodeId, copy: &GroupStatus| {
            let group = GroupId(copy.group);
            // A leaderless group is reported separately.
            let Some(Some(LeaderReport { status, .. })) = led.get(&group) else { return false };
            let wanted = led_earlier.get(&group).copied().flatten().map_or(*status, |led| led.status).applied_index;
            // A shard's learner is a new replica, on which nothing depends yet. Every node reads its own directory.
            let is_member =
                status.voters.contains(&node) || group == GroupId::DIRECTORY && status.learners.contains(&node);
            // A replica applies committed entries even if its own disk hangs, so ask the leader what is durable there.
            let is_unsynced = status.followers.iter().any(|it| it.node == node && it.matched_index < wanted);
            is_member && (is_unsynced || copy.is_late || copy.leader != status.leader || copy.applied_index < wanted)
        };
        let of_node = |report: &StatusResponse| {
            let copies = report.groups.iter().filter(|copy| is_behind(report.node, copy));
            let groups: Vec<GroupId> = copies.map(|copy| GroupId(copy.group)).collect();
            (!groups.is_empty()).then_some(HealthIssue::Behind { node: report.node, groups })
        };
        self.answers().filter_map(of_node).collect()
    }

    /// The seconds until each gateway or operator certificate expires, by holder.
    pub fn caller_certificates(&self) -> BTreeMap<&str, i64> {
        let mut found = BTreeMap::new();
        for certificate in self.answers().flat_map(|report| &report.caller_certificates) {
            let left = found.entry(certificate.bearer.as_str()).or_insert(i64::MAX);
            *left = certificate.seconds_left.min(*left);
        }
        found
    }

    /// Certificates that must be renewed soon and have not expired yet.
    pub fn ending(&self) -> Vec<HealthIssue> {
        let ending = self.certificates().into_iter().filter(|(standing, _)| *standing != CertificateStatus::Expired);
        ending.map(|(_, trouble)| trouble).collect()
    }

    /// Nodes that are low on memory but do not reject commands yet.
    pub fn filling(&self) -> Vec<HealthIssue> {
        self.answers().filter(|report| report.memory() == MemoryState::Scarce).filter_map(memory_issue).collect()
    }

    /// All certificates that have expired or must be renewed. Nodes normally share one CA, so it is listed once, for
    /// the node where it expires first.
    fn certificates(&self) -> Vec<(CertificateStatus, HealthIssue)> {
        let own = self.answers().filter_map(|report| {
            let node = report.node;
            let standing = CertificateStatus::of(report.certificate_seconds_left?);
            Some((standing, HealthIssue::Certificate { node, standing }))
        });
        let authority = self.answers().filter_map(|report| Some((report.authority_seconds_left?, report.node))).min();
        let authority = authority.map(|(seconds_left, node)| {
            let standing = CertificateStatus::of(seconds_left);
            (standing, HealthIssue::Authority { node, standing })
        });
        let callers = self.caller_certificates().into_iter().map(|(bearer, seconds_left)| {
            let standing = CertificateStatus::of(seconds_left);
            (standing, HealthIssue::CallerCertificate { bearer: bearer.to_owned(), standing })
        });
        own.chain(callers).chain(authority).filter(|(standing, _)| *standing != CertificateStatus::Good).collect()
    }

    /// All problems except unreachable nodes. A routine move is no problem.
    pub fn faults(&self) -> Vec<HealthIssue> {
        [self.unfinished(), self.ailments()].concat()
    }

    /// The unreachable nodes.
    pub fn silent(&self) -> Vec<HealthIssue> {
        let silent = |(&node, (address, _)): (&NodeId, &(String, String))| {
            let (_, report) = self.reports.iter().find(|(asked, _)| asked == address)?;
            let why = match report {
                _ if self.is_there(node) => return None,
                Ok(other) => format!("node {} has this address now", other.node),
                Err(why) => why.clone(),
            };
            Some(HealthIssue::SilentNode { node, address: address.clone(), why })
        };
        self.present().iter().filter_map(silent).collect()
    }

    /// The cluster's nodes with address and state. Falls back to the nodes' member lists if the directory is
    /// unavailable.
    pub fn present(&self) -> BTreeMap<NodeId, (String, String)> {
        if self.silence.is_none() {
            let present = self.nodes.values().filter(|record| record.state != NodeState::Removed);
            return present
                .map(|record| (record.node.0, (record.address.clone(), record.state.as_str().to_owned())))
                .collect();
        }
        let members = self.answers().flat_map(|report| &report.members);
        let members = members.filter(|member| member.state != NodeState::Removed.as_str());
        members.map(|member| (member.node, (member.address.clone(), member.state.clone()))).collect()
    }

    /// Nodes that some gateway cannot reach. Other nodes forward its requests, so this is not a cluster error.
    pub fn detours(&self) -> Vec<String> {
        let detour = |from: NodeId, to: &NodeId| {
            format!("a gateway or tool recently could not reach node {to}: node {from} forwarded its requests")
        };
        self.answers().flat_map(|report| report.forwards_to.iter().map(move |to| detour(report.node, to))).collect()
    }

    /// The outdated nodes and clients that keep groups below the newest level that any node supports. This is normal
    /// during a rolling upgrade, so it is not an error.
    pub fn outdated(&self) -> Vec<String> {
        let newest = self.answers().map(|report| report.level_max).max().unwrap_or_default();
        if self.led().values().flatten().all(|led| led.status.level.max(1) >= newest) {
            return Vec::new();
        }
        let is_silent = |record: &&NodeRecord| record.state != NodeState::Removed && !self.is_there(record.node.0);
        let silent =
            self.nodes.values().filter(is_silent).map(|record| format!("node {} is unreachable", record.node.0));
        let old = self.answers().filter(|report| report.level_max < newest);
        let old = old.map(|report| format!("node {} runs an older version", report.node));
        let mut reasons: Vec<String> = old.chain(silent).collect();
        if reasons.is_empty() {
            // Nodes also connect as clients, so outdated gateways and tools can be identified only once all nodes are
            // upgraded.
            let used = self.answers().filter(|report| report.clients_level > 0 && report.clients_level < newest);
            let of_clients =
                |node| format!("node {node} has just started, or an older gateway or tool recently used it");
            reasons.extend(used.map(|report| of_clients(report.node)));
        }
        reasons.into_iter().map(|reason| format!("the upgrade to level {newest} is pending: {reason}")).collect()
    }
}

#[cfg(test)]
mod tests;
