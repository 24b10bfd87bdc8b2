//! Reads the committed entries of all groups from the nodes, for continuous backup.

use crate::peers::convert::membership_from_proto;
use crate::types::NodeId;
use futures::future::join_all;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, timeout};
use tonic::Status;
use tonic::transport::Channel;
use vestibule_cluster::wire::{MESSAGE_LEN_MAX, with_level};
use vestibule_cluster::{Cluster, GrpcCluster};
use vestibule_proto::v1::log_service_client::LogServiceClient;
use vestibule_proto::v1::{LogChunk, LogPin, LogRange, ReadLogRequest, ReadLogResponse, ReplicaLog};

/// How long a node may take to report its positions. A dead node delays each poll by this much.
const POLL_TIMEOUT: Duration = Duration::from_millis(800);
/// How long a node may take to send entries. It doubles with each of the node's failures in a row, four times at most.
const READ_TIMEOUT: Duration = Duration::from_millis(1_500);

pub(super) struct LogReader {
    cluster: Arc<GrpcCluster>,
    archive: u32,
    channels: BTreeMap<String, Channel>,
    /// How many reads in a row each node has failed.
    failures: BTreeMap<NodeId, u32>,
}

/// The nodes' answers to one poll.
#[derive(Default)]
pub(super) struct Poll {
    /// When it began, by the nodes' clocks, which also stamp the entries.
    pub(super) begun_at: Option<u64>,
    pub(super) nodes: BTreeMap<NodeId, (Channel, ReadLogResponse)>,
    pub(super) replicas: BTreeMap<u32, Replicas>,
    pub(super) errors: Vec<(String, Status)>,
}

impl Poll {
    /// Whether the cluster has lost entries that were read under this pin, or data that came with them.
    pub(super) fn shows_rollback(&self, pin: &LogPin) -> bool {
        let is_shorter = |(group, next_index): (u32, &u64)| {
            let bound = self.replicas.get(&group).and_then(Replicas::acknowledged_bound);
            bound.is_some_and(|bound| bound < *next_index)
        };
        self.nodes.values().any(|(_, it)| it.is_rolled_back) || (0..).zip(&pin.next_indexes).any(is_shorter)
    }
}

/// Notes how far the data of the node that answered reaches, so that it can later tell whether it was rolled back.
pub(super) fn record_frames(pin: &mut LogPin, answer: &ReadLogResponse) {
    if let Some(frames) = answer.frames {
        pin.nodes.retain(|it| it.node != frames.node);
        pin.nodes.push(frames);
    }
}

/// The replicas of one group that answered.
#[derive(Default)]
pub(super) struct Replicas(BTreeMap<NodeId, ReplicaLog>);

impl Replicas {
    /// The first index that no replica has applied.
    pub(super) fn unapplied_index(&self) -> u64 {
        self.0.values().map(|it| it.unapplied_index).max().unwrap_or(0)
    }

    /// An index after everything that was acknowledged before the poll, because every majority has a replica with each such
    /// entry. `None` without a majority, or without both during joint consensus.
    pub(super) fn acknowledged_bound(&self) -> Option<u64> {
        let memberships = self.0.values().filter_map(|it| membership_from_proto(&it.membership).ok());
        let newest = memberships.max_by_key(|it| *it.log_id())?;
        let mut bound = None;
        for voters in newest.membership().get_joint_config() {
            let mut ends: Vec<u64> = voters.iter().filter_map(|node| self.0.get(node)?.next_index).collect();
            // The majority with the shortest logs leaves out a deposed leader's entries, which may never be committed.
            ends.sort_unstable();
            bound = bound.max(Some(*ends.get(voters.len() / 2)?));
        }
        bound
    }
}

impl LogReader {
    pub(super) fn new(cluster: Arc<GrpcCluster>, archive: u32) -> Self {
        Self { cluster, archive, channels: BTreeMap::new(), failures: BTreeMap::new() }
    }

    async fn call(
        &self,
        channel: &Channel,
        pin: Option<&LogPin>,
        ranges: Vec<LogRange>,
        limit: Duration,
    ) -> Result<ReadLogResponse, Status> {
        let request = ReadLogRequest { archive: self.archive, pin: pin.cloned(), ranges };
        let mut client = LogServiceClient::new(channel.clone()).max_decoding_message_size(MESSAGE_LEN_MAX);
        let answer = timeout(self.cluster.scale_timeout(limit), client.read_log(with_level(request))).await;
        match answer.map_err(|_| Status::deadline_exceeded("the node gave no answer in time"))??.into_inner() {
            ReadLogResponse { history: 0, .. } => {
                Err(Status::unavailable("the node has not caught up with a cluster yet"))
            }
            other if pin.is_some_and(|it| it.history != other.history) => {
                Err(Status::failed_precondition("the node belongs to another cluster"))
            }
            answer => Ok(answer),
        }
    }

    /// Asks all nodes for their positions, and renews the pin.
    pub(super) async fn poll(&mut self, pin: Option<&LogPin>) -> Poll {
        let mut known = std::mem::take(&mut self.channels);
        let connector = self.cluster.connector();
        for address in self.cluster.seeds() {
            let channel = known.remove(&address).or_else(|| connector.channel(&address).ok());
            self.channels.extend(channel.map(|channel| (address, channel)));
        }
        let begun = Instant::now();
        let mut poll = Poll::default();
        let mut times = Vec::new();
        let calls = self
            .channels
            .values()
            .map(async |channel| (self.call(channel, pin, Vec::new(), POLL_TIMEOUT).await, begun.elapsed()));
        for ((address, channel), (answer, elapsed)) in self.channels.iter().zip(join_all(calls).await) {
            match answer {
                Ok(mut answer) => {
                    times.extend(answer.now.map(|now| now.saturating_sub(elapsed.as_millis() as u64 + 1)));
                    for replica in answer.replicas.drain(..) {
                        poll.replicas.entry(replica.group).or_default().0.insert(answer.node, replica);
                    }
                    poll.nodes.insert(answer.node, (channel.clone(), answer));
                }
                Err(status) => poll.errors.push((address.clone(), status)),
            }
        }
        times.sort_unstable();
        poll.begun_at = times.get(times.len().saturating_sub(1) / 2).copied();
        poll
    }

    /// The best node from which to read the entry at `index`. `None` if it is applied, and no node that answered still has it.
    pub(super) fn source(&self, replicas: &Replicas, index: u64) -> Option<NodeId> {
        let needed = replicas.unapplied_index().min(index + 1);
        let able = replicas.0.iter().filter(|(_, it)| it.first_index <= index && it.unapplied_index >= needed);
        able.max_by_key(|(node, it)| (std::cmp::Reverse(self.failures.get(node)), it.unapplied_index))
            .map(|(node, _)| *node)
    }

    /// Reads from these nodes concurrently. Also returns the highest number of shard groups that they report.
    pub(super) async fn read(
        &mut self,
        poll: &Poll,
        pin: &mut LogPin,
        ranges: BTreeMap<NodeId, Vec<LogRange>>,
    ) -> (Vec<LogChunk>, u32) {
        let calls = ranges.into_iter().map(async |(node, ranges)| {
            let limit = READ_TIMEOUT * (1 << self.failures.get(&node).map_or(0, |count| 4.min(*count)));
            (node, self.call(&poll.nodes[&node].0, Some(&*pin), ranges, limit).await)
        });
        let mut chunks = Vec::new();
        let mut groups = 0;
        let answers = join_all(calls).await;
        for (node, answer) in answers {
            if let Ok(answer) = answer {
                record_frames(pin, &answer);
                self.failures.remove(&node);
                chunks.extend(answer.chunks);
                groups = groups.max(answer.groups);
            } else {
                *self.failures.entry(node).or_default() += 1;
            }
        }
        (chunks, groups)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::peers::convert::membership_to_proto;
    use crate::types::{Membership, StoredMembership};

    fn bound(configs: &[&[NodeId]], ends: &[(NodeId, u64)]) -> Option<u64> {
        let voters = configs.iter().map(|it| it.iter().copied().collect()).collect();
        let membership = membership_to_proto(&StoredMembership::new(None, Membership::new_with_defaults(voters, [])));
        let replica = |&(node, end): &(NodeId, u64)| {
            let log = ReplicaLog { next_index: Some(end), membership: membership.clone(), ..ReplicaLog::default() };
            (node, log)
        };
        Replicas(ends.iter().map(replica).collect()).acknowledged_bound()
    }

    #[test]
    fn bound_needs_a_majority_of_each_configuration() {
        assert_eq!(bound(&[&[1, 2, 3]], &[(1, 5), (2, 7), (3, 90)]), Some(7));
        assert_eq!(bound(&[&[1, 2, 3]], &[(1, 5), (4, 5)]), None, "a learner does not count");
        assert_eq!(bound(&[&[1, 2, 3], &[2, 3, 4]], &[(1, 5), (2, 5)]), None);
        assert_eq!(bound(&[&[1, 2, 3], &[2, 3, 4]], &[(1, 5), (2, 5), (4, 8)]), Some(8));
    }
}
