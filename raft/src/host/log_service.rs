//! The gRPC service from which continuous backup reads committed entries. It wakes no quiescent group.

use crate::group::Group;
use crate::host::desired_placement::read_group_plan;
use crate::host::log_pins::ARCHIVES_MAX;
use crate::host::replicas::Replicas;
use crate::peers::convert;
use crate::peers::guard::CertificateGuard;
use crate::types::to_entry;
use openraft::async_runtime::WatchReceiver;
use prost::Message;
use std::time::Duration;
use tokio::time::{Instant, timeout_at};
use tonic::{Request, Response, Status};
use vestibule_cluster::placement::GROUPS_MAX;
use vestibule_engine::GroupId;
use vestibule_proto::v1;

/// How long a read waits for the entries that were being committed when the poll began.
const APPLY_TIMEOUT: Duration = Duration::from_millis(200);
/// The size at which a response ends, in bytes. Its last entry can add as much again.
const RESPONSE_LEN: usize = 8 << 20;
/// The maximum size of a pin, in bytes.
const PIN_LEN_MAX: usize = 1 << 20;

pub(crate) struct LogService {
    pub(crate) cluster: String,
    pub(crate) guard: CertificateGuard,
    pub(crate) replicas: Replicas,
}

#[tonic::async_trait]
impl v1::log_service_server::LogService for LogService {
    async fn read_log(&self, request: Request<v1::ReadLogRequest>) -> Result<Response<v1::ReadLogResponse>, Status> {
        self.guard.require_operator(&request)?;
        let Replicas { groups, pins, peers, shared, .. } = &self.replicas;
        let request = request.into_inner();
        if request.ranges.len().max(request.pin.as_ref().map_or(0, |it| it.next_indexes.len()))
            > GROUPS_MAX as usize + 1
        {
            return Err(Status::invalid_argument("the request names too many groups"));
        }
        if request.pin.as_ref().is_some_and(|it| it.encoded_len() > PIN_LEN_MAX) {
            return Err(Status::invalid_argument("the pin is too large"));
        }
        let detector = peers.rollback_detector();
        let directory = groups.get(GroupId::DIRECTORY)?.state.clone();
        let mut response = v1::ReadLogResponse {
            node: shared.node,
            cluster: self.cluster.clone(),
            history: directory.progress().history,
            ..v1::ReadLogResponse::default()
        };
        if let Some(pin) = request.pin {
            let known = pin.nodes.iter().find(|it| it.node == shared.node);
            response.is_rolled_back = known.is_some_and(|it| detector.lacks_frame(it.run, it.frames));
            if response.is_rolled_back && !request.ranges.is_empty() {
                return Err(Status::failed_precondition("the node was rolled back"));
            }
            if pin.history == response.history && !response.is_rolled_back && !pins.renew(request.archive, pin) {
                return Err(Status::resource_exhausted(format!(
                    "the log is already shipped to {ARCHIVES_MAX} archives"
                )));
            }
        } else {
            response.pin = pins.get(request.archive);
        }
        if request.ranges.is_empty() {
            response.replicas = groups.all().iter().map(|group| self.describe(group)).collect();
        }
        let deadline = Instant::now() + APPLY_TIMEOUT;
        let mut room = RESPONSE_LEN;
        for (range, left) in request.ranges.iter().zip((1..=request.ranges.len()).rev()) {
            if let (Ok(group), 1..) = (groups.get(GroupId(range.group)), room) {
                let chunk = read_chunk(&group, range, room / left, deadline).await?;
                room = room.saturating_sub(chunk.encoded_len());
                response.chunks.push(chunk);
            }
        }
        let age = v1::Age::from(detector.own());
        let frames = response.frames.insert(v1::NodeFrames::default());
        frames.node = shared.node;
        frames.run = age.run;
        frames.frames = age.frames;
        response.groups = read_group_plan(&directory).count;
        response.now = shared.clock_watch.trusted_time(&*shared.clock).ok().map(|now| now.0);
        Ok(Response::new(response))
    }
}

impl LogService {
    fn describe(&self, group: &Group) -> v1::ReplicaLog {
        let mut log = v1::ReplicaLog::default();
        log.group = group.id.0;
        log.unapplied_index = group.state.progress().next_index;
        log.first_index = group.log.purged().map_or(0, |purged| purged.index + 1);
        let next_index = group.log.last().map_or(0, |last| last.index + 1).max(log.unapplied_index);
        log.next_index = self.replicas.vote_recovery.may_campaign(group).then_some(next_index);
        log.membership = convert::membership_to_proto(&group.raft.metrics().borrow_watched().membership_config);
        log
    }
}

async fn read_chunk(
    group: &Group,
    range: &v1::LogRange,
    len_max: usize,
    deadline: Instant,
) -> std::io::Result<v1::LogChunk> {
    // After the deadline, the next poll gets the rest.
    let _ = timeout_at(deadline, group.state.watch().wait_for(|it| it.next_index >= range.wanted_index)).await;
    let (unapplied, checksum) = group.state.checksum();
    let mut chunk = v1::LogChunk { group: range.group, next_index: range.first_index, ..v1::LogChunk::default() };
    // Only an applied entry is known to be committed.
    for (position, body) in group.log.read(range.first_index.min(unapplied), unapplied, len_max).await? {
        // After a purge, the log returns later entries.
        if position.index != chunk.next_index {
            break;
        }
        chunk.entries.push(convert::entry_to_proto(&to_entry(position, body)?));
        chunk.next_index += 1;
    }
    chunk.checksum = (chunk.next_index == unapplied).then_some(checksum);
    Ok(chunk)
}
