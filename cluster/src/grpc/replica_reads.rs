//! Monotonic reads from any replica.

use crate::cluster::{Cluster, Position};
use crate::grpc::{Attempt, BACKOFF_MAX, GrpcCluster, QUERY_ATTEMPT_TIMEOUT, SendError, lock};
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::GroupId;
use vestibule_proto::v1;
use vestibule_proto::v1::failure::Kind;

/// The replica that serves a group's queries, and the highest log index seen in any response. Each read must reflect
/// that index; otherwise a lagging replica could return an older state than the caller has already seen.
#[derive(Debug, Clone)]
pub(crate) struct ReadReplica {
    pub(super) address: String,
    pub(super) index: u64,
}

impl GrpcCluster {
    pub(super) fn read_replica(&self, group: GroupId) -> ReadReplica {
        lock(&self.read_replicas).entry(group).or_insert_with(|| self.initial_read_replica()).clone()
    }

    fn initial_read_replica(&self) -> ReadReplica {
        ReadReplica { address: self.next_seed(), index: 0 }
    }

    /// Moves on to the next replica after the one at `point` failed, unless another request has done so already.
    pub(super) fn fail_over_read_replica(&self, group: GroupId, point: &ReadReplica) {
        let next = self.seed_after(&point.address);
        if let Some(current) = lock(&self.read_replicas).get_mut(&group)
            && current.address == point.address
        {
            current.address = next;
        }
    }

    /// Records that the group has applied `position`. Later queries are not answered from an older state.
    pub(crate) fn record_position(&self, group: GroupId, position: Position) {
        let mut readings = lock(&self.read_replicas);
        let current = readings.entry(group).or_insert_with(|| self.initial_read_replica());
        // Responses reflect only committed entries, so comparing indexes is enough.
        current.index = current.index.max(position.index);
    }

    /// Tries one replica after another until a sufficiently up-to-date one answers (see [`ReadReplica`]) or `timeout` has
    /// passed.
    pub(super) async fn query_any_replica(
        &self,
        group: GroupId,
        query: bytes::Bytes,
        applied_min: u64,
        timeout: Duration,
    ) -> Result<(bytes::Bytes, Position), SendError> {
        let deadline = Instant::now() + timeout;
        let mut tried = 0;
        loop {
            let now = Instant::now();
            let left = deadline.saturating_duration_since(now);
            if left.is_zero() {
                return Err(SendError::NoLeader);
            }
            let point = self.read_replica(group);
            let consistency = v1::query::Consistency::AppliedMin(applied_min.max(point.index));
            let body = v1::request::Body::Query(v1::Query { query: query.clone(), consistency: Some(consistency) });
            // Do not wait long for a lagging replica: another may be more up to date.
            let share = left.min(self.scale_timeout(QUERY_ATTEMPT_TIMEOUT));
            match self.attempt(&self.route(&point.address), group, body, (now, share), false).await {
                Attempt::Answered(answer, position, _) => {
                    self.record_position(group, position);
                    return Ok((answer, position));
                }
                Attempt::Failed(failure) if failure.kind() == Kind::Malformed => {
                    return Err(SendError::Malformed(failure.detail));
                }
                _ => self.fail_over_read_replica(group, &point),
            }
            tried += 1;
            if tried % lock(&self.seeds).len().max(1) == 0 {
                tokio::time::sleep(BACKOFF_MAX.min(deadline.saturating_duration_since(Instant::now()))).await;
            }
        }
    }
}
