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
mod tests {
    use super::*;
    use vestibule_engine::NodeNumber;
    use vestibule_proto::v1::Follower;

    /// Three nodes with a replica of the directory, led by node 1.
    fn overview() -> Overview {
        let report = |node: u64| {
            let voters = vec![1, 2, 3];
            let directory = GroupStatus { leader: 1, term: 1, voters, ..GroupStatus::default() };
            let status = StatusResponse { node, groups: vec![directory], ..StatusResponse::default() };
            (format!("{node}:1"), Ok(status))
        };
        let group = GroupId::DIRECTORY;
        let placement = PlacementRecord { group, voters: [1, 2, 3].map(NodeNumber).into(), version: 1 };
        Overview {
            nodes: BTreeMap::new(),
            placements: BTreeMap::from([(group, placement)]),
            reports: (1..=3).map(report).collect(),
            silence: None,
        }
    }

    fn texts(issues: Vec<HealthIssue>) -> Vec<String> {
        issues.iter().map(ToString::to_string).collect()
    }

    #[test]
    fn replica_lags_until_it_reaches_leaders_earlier_index() {
        let applied = |indexes: [u64; 3], change: fn(&mut GroupStatus)| {
            let mut overview = overview();
            for (node, index) in indexes.into_iter().enumerate() {
                overview.reports[node].1.as_mut().expect("the node has a report").groups[0].applied_index = index;
            }
            change(&mut overview.reports[2].1.as_mut().expect("the node has a report").groups[0]);
            overview
        };
        let earlier = applied([50, 48, 3], |_| {});
        assert_eq!(applied([60, 58, 50], |_| {}).behind(&earlier), []);
        let mut unsynced = applied([50; 3], |_| {});
        unsynced.reports[0].1.as_mut().expect("the node has a report").groups[0].followers =
            vec![Follower { node: 3, matched_index: 49, silent_ms: 0 }];
        for now in [
            applied([60, 58, 49], |_| {}),
            applied([50; 3], |copy| copy.is_late = true),
            applied([50; 3], |copy| copy.leader = 0),
            unsynced,
        ] {
            assert_eq!(texts(now.behind(&earlier)), ["node 3 is catching up, or cut off from the leaders, in g0"]);
        }
    }

    #[test]
    fn dead_voter_is_reported_although_its_address_answers() {
        let mut overview = overview();
        let record = |(node, (address, _)): (u64, &(String, _))| {
            let address = address.clone();
            let state = NodeState::Active;
            (node, NodeRecord { node: NodeNumber(node), address, incarnation: 1, state, version: 1 })
        };
        overview.nodes = (1..).zip(&overview.reports).map(record).collect();
        assert!(overview.silent().is_empty() && overview.under_replicated().is_empty());
        assert!(overview.obstacles_to_stopping(&[1], &overview).is_empty());
        assert_eq!(overview.obstacles_to_stopping(&[1, 2], &overview).len(), 1);

        overview.reports[2].1.as_mut().expect("the node has a report").node = 7;
        assert!(texts(overview.silent())[0].ends_with("node 7 has this address now"));
        assert_eq!(overview.under_replicated(), [GroupId::DIRECTORY]);
        let obstacles = overview.obstacles_to_stopping(&[1], &overview);
        assert_eq!(obstacles, ["g0 would lose its quorum: 1 of 3 voters would be up to date"]);
        assert!(overview.obstacles_to_stopping(&[7], &overview).is_empty());
    }

    /// Node 4 is a lagging learner of g1, in which it will replace node 3.
    fn moving() -> Overview {
        let mut overview = overview();
        overview.reports.push(("4:1".to_owned(), Ok(StatusResponse { node: 4, ..StatusResponse::default() })));
        for (address, report) in &mut overview.reports {
            let report = report.as_mut().expect("the node has a report");
            report.groups.push(GroupStatus {
                group: 1,
                leader: 1,
                voters: vec![1, 2, 3],
                learners: vec![4],
                is_late: report.node == 4,
                ..GroupStatus::default()
            });
            let node = NodeNumber(report.node);
            let record =
                NodeRecord { node, address: address.clone(), incarnation: 1, state: NodeState::Active, version: 1 };
            overview.nodes.insert(node.0, record);
        }
        let group = GroupId(1);
        overview
            .placements
            .insert(group, PlacementRecord { group, voters: [1, 2, 4].map(NodeNumber).into(), version: 2 });
        overview
    }

    #[test]
    fn replica_on_its_way_is_no_problem() {
        let overview = moving();
        assert_eq!(texts(overview.routine_moves()), ["g1 is on [1, 2, 3] but should be on [1, 2, 4]"]);
        assert_eq!(overview.faults(), []);
        assert_eq!(overview.behind(&overview), []);
        assert_eq!(overview.under_replicated(), []);
        assert!(overview.obstacles_to_stopping(&[2], &overview).is_empty());
    }

    #[test]
    fn move_is_a_problem_if_it_is_stuck_or_needed() {
        let faults = |change: fn(&mut Overview)| {
            let mut overview = moving();
            change(&mut overview);
            texts(overview.faults())
        };
        let misplaced = ["g1 is on [1, 2, 3] but should be on [1, 2, 4]"];
        assert_eq!(faults(|it| it.reports[3].1 = Err("off".to_owned())), misplaced, "the target is dead");
        assert_eq!(faults(|it| it.reports[2].1 = Err("off".to_owned())), misplaced, "a voter is dead");
        assert_eq!(faults(|it| it.nodes.get_mut(&3).expect("a node").state = NodeState::Draining), misplaced);
        let stuck = faults(|it| it.reports[0].1.as_mut().expect("a report").obstacles.push("g1 waits".to_owned()));
        assert_eq!(stuck, ["g1 waits"]);
    }

    #[test]
    fn controller_that_misses_a_leader_is_overruled() {
        let mut overview = overview();
        let obstacles = vec![HealthIssue::NoLeader(GroupId::DIRECTORY).to_string(), "g0 waits".to_owned()];
        overview.reports[1].1.as_mut().expect("the node has a report").obstacles = obstacles;
        assert_eq!(texts(overview.faults()), ["g0 waits"]);
    }

    #[test]
    fn future_log_time_is_reported() {
        let mut overview = overview();
        overview.reports[0].1.as_mut().expect("the node has a report").groups[0].time_ahead_ms = 7_140_000;
        assert!(texts(overview.ailments())[0].contains("are frozen and its holds will not expire for 119 min"));
    }

    #[test]
    fn every_node_issue_is_reported() {
        assert!(overview().faults().is_empty());
        let with = |change: fn(&mut StatusResponse)| {
            let mut overview = overview();
            change(overview.reports[2].1.as_mut().expect("the node has a report"));
            overview
        };
        let lacking = with(|report| report.groups.clear());
        assert_eq!(texts(lacking.faults()), ["node 3 is a voter of g0 but has no replica yet"]);
        assert_eq!(lacking.differences(), lacking.faults(), "every difference is a fault");
        let full = with(|report| report.disk_full = true);
        assert_eq!(texts(full.faults()), ["the disk of node 3 is full"]);
        let skewed = with(|report| {
            report.clock_is_wild = true;
            report.clock_ahead_ms = 1_500;
        });
        assert_eq!(texts(skewed.faults()), ["the clock of node 3 is off, by +1500 ms"]);
        let expired = with(|report| report.certificate_seconds_left = Some(-7));
        assert_eq!(texts(expired.faults()), ["the certificate of node 3 has expired"]);
        assert!(expired.ending().is_empty() && expired.differences().is_empty());
        let ending = with(|report| {
            report.certificate_seconds_left = Some(864_000);
            report.authority_seconds_left = Some(31 * 86_400);
        });
        assert!(ending.faults().is_empty(), "the warning is not a fault yet");
        assert_eq!(texts(ending.ending()), ["the certificate of node 3 expires in 10 days"]);
        let authority = with(|report| report.authority_seconds_left = Some(1));
        let expected = "the CA certificate that node 3 trusts expires in 1 second";
        assert_eq!(texts(authority.ending()), [expected]);
        let mut short = with(|report| {
            report.memory_used_bytes = 290 << 20;
            report.memory_limit_bytes = 400 << 20;
            report.set_memory(MemoryState::Scarce);
        });
        assert!(short.faults().is_empty(), "nothing is refused yet");
        assert!(texts(short.filling())[0].starts_with("node 3 uses 290 of 400 MiB of memory: if usage keeps growing"));
        short.reports[2].1.as_mut().expect("the node has a report").set_memory(MemoryState::Short);
        let expected = "node 3 uses 290 of 400 MiB of memory: no new venues, drafts and performances are accepted. Add a \
         node, or give it more memory";
        assert_eq!(texts(short.faults()), [expected]);
        assert!(short.filling().is_empty() && short.differences().is_empty());
        let detour = with(|report| report.forwards_to = vec![1]);
        let expected = "a gateway or tool recently could not reach node 1: node 3 forwarded its requests";
        assert!(
            detour.faults().is_empty() && detour.detours() == [expected],
            "a detour is reported but is not a fault"
        );
        // Older versions are not an error.
        let mut mixed = with(|report| {
            report.level_max = 2;
            report.clients_level = 1;
        });
        assert!(mixed.faults().is_empty());
        let waits = |why: &str| format!("the upgrade to level 2 is pending: {why}");
        let runs = |node: u64| waits(&format!("node {node} runs an older version"));
        assert_eq!(mixed.outdated(), [runs(1), runs(2)]);
        let answering = |overview: &mut Overview, change: fn(&mut StatusResponse)| {
            overview.reports.iter_mut().for_each(|(_, report)| change(report.as_mut().expect("the node has a report")));
        };
        answering(&mut mixed, |report| report.level_max = 2);
        let used = "node 3 has just started, or an older gateway or tool recently used it";
        assert_eq!(mixed.outdated(), [waits(used)]);
        answering(&mut mixed, |report| report.groups[0].level = 2);
        assert!(mixed.outdated().is_empty(), "nothing is outdated once the level is raised");
        // A node with a full disk or a skewed clock can still be drained.
        assert!(full.differences().is_empty() && skewed.differences().is_empty());
    }

    #[test]
    fn cluster_that_cannot_sell_with_this_release_is_reported() {
        let too_old = |level_max, level| {
            let mut overview = overview();
            for report in overview.reports.iter_mut().flat_map(|(_, report)| report) {
                report.level_max = level_max;
                report.groups[0].level = level;
            }
            overview.too_old()
        };
        assert!(too_old(5, 5).is_some_and(|it| it.starts_with("node 1 runs a release before 0.6.0")));
        assert_eq!(too_old(7, 2).as_deref(), Some("1 of 1 groups take no requests until they are raised to level 6"));
        assert_eq!(too_old(7, 6), None);
    }

    #[test]
    fn leader_without_quorum_is_ignored() {
        let leads = |overview: &Overview| {
            let leads = overview.led()[&GroupId::DIRECTORY].is_some();
            assert_eq!(overview.leads(1), usize::from(leads));
            leads
        };
        let mut overview = overview();
        overview.reports[1].1 = Err("off".to_owned());
        assert!(leads(&overview), "two of three nodes are a quorum");
        overview.reports[2].1 = Err("off".to_owned());
        assert!(!leads(&overview));
        assert_eq!(texts(overview.faults()), ["g0 has no leader that is reachable"]);
        // The caller may be cut off from nodes that the leader still reaches.
        let received = |silent_ms| Follower { node: 2, matched_index: 0, silent_ms };
        let leader = overview.reports[0].1.as_mut().expect("the node has a report");
        leader.groups[0].followers.push(received(200));
        assert!(leads(&overview));
        overview.reports[0].1.as_mut().expect("the node has a report").groups[0].followers =
            vec![received(CONTACT_AGE_MAX_MS + 1)];
        assert!(!leads(&overview));
    }
}
