//! The gRPC service for gateways and tools.

use crate::checkpoint::Checkpoints;
use crate::checkpoint::Reading;
use crate::group::{Group, Groups};
use crate::host::clients::Clients;
use crate::host::memory_watch::MemoryWatch;
use crate::host::session::{ResponseBatch, STALENESS_MAX, Sessions, outdated_client_error};
use crate::host::steps;
use crate::instruments::Instruments;
use crate::peers::Peers;
use crate::peers::clock_watch::{ClockError, ClockWatch};
use crate::peers::convert;
use crate::peers::guard::CertificateGuard;
use crate::peers::roster::RosterEntry;
use crate::peers::snapshot;
use crate::seams::Clock;
use crate::state::Progress;
use crate::stop::Stop;
use crate::types::{LogId, NodeId};
use crate::wal::Wal;
use futures::stream::BoxStream;
use futures::{StreamExt, TryStreamExt};
use openraft::async_runtime::WatchReceiver;
use openraft::{Instant as _, ReadPolicy};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;
use tokio::sync::{mpsc, oneshot, watch};
use tokio::time::Instant;
use tokio_stream::wrappers::ReceiverStream;
use tonic::{Request, Response, Status, Streaming};
use vestibule_cluster::tls::seconds_left;
use vestibule_cluster::wire::{LEVEL_KEY, level_of, unpack_requests};
use vestibule_engine::{GroupId, Level, ScheduledOpening, Timestamp};
use vestibule_proto::v1;
use vestibule_proto::v1::access_server::Access;
use vestibule_proto::v1::batch_access_server::BatchAccess;

/// The maximum number of events in one message of a watch.
const EVENTS_MAX: usize = 512;
/// How long the reader of a watch may block before it is disconnected.
const READER_TIMEOUT: Duration = Duration::from_secs(5);
/// How long a new watch waits for this replica to reach the position that its reader has seen.
const CATCH_UP_TIMEOUT: Duration = Duration::from_millis(200);
/// How long preparing a backup of a group may take.
const BACKUP_TIMEOUT: Duration = Duration::from_secs(30);
/// The retry interval while another reader has pinned the checkpoint.
const PINNED_PAUSE: Duration = Duration::from_millis(50);
/// How long a test of the disk may take. Callers usually give up sooner.
const PROBE_TIMEOUT: Duration = Duration::from_secs(10);
/// How long an operator's request waits for the controller's next round.
const CONTROLLER_TIMEOUT: Duration = Duration::from_secs(30);

/// The local controller's status, for operators.
#[derive(Debug, Clone, Default)]
pub(crate) struct ControllerStatus {
    /// The reasons why the controller is blocked.
    pub(crate) obstacles: Vec<String>,
    /// Its latest moves, oldest first.
    pub(crate) moves: Vec<v1::Move>,
    /// `None` unless this node leads the directory.
    pub(crate) balance: Option<v1::Balance>,
}

/// An operator's request to the controller.
pub(crate) struct RebalanceCall {
    pub(crate) request: v1::RebalanceRequest,
    pub(crate) response: oneshot::Sender<v1::RebalanceResponse>,
}

/// The way to the local controller.
pub(crate) struct ControllerHandle {
    pub(crate) status: watch::Receiver<ControllerStatus>,
    pub(crate) calls: mpsc::Sender<RebalanceCall>,
}

pub(crate) struct AccessService {
    /// The cluster's name.
    pub(crate) cluster: String,
    /// The highest level that this program supports.
    pub(crate) program_level: Level,
    pub(crate) groups: Arc<Groups>,
    pub(crate) checkpoints: Checkpoints,
    pub(crate) wal: Wal,
    pub(crate) peers: Arc<Peers>,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) clock_watch: Arc<ClockWatch>,
    pub(crate) instruments: Arc<Instruments>,
    pub(crate) memory: Arc<MemoryWatch>,
    pub(crate) stop: Stop,
    pub(crate) guard: CertificateGuard,
    pub(crate) sessions: Arc<Sessions>,
    pub(crate) controller: ControllerHandle,
    /// The node's zone; empty if it has none.
    pub(crate) zone: String,
    pub(crate) clients: Arc<Clients>,
    pub(crate) pins: Arc<super::log_pins::LogPins>,
    /// Whether this node prevents automatic upgrades of the cluster version.
    pub(crate) holds_level: bool,
}

#[tonic::async_trait]
impl BatchAccess for AccessService {
    type SessionStream = BoxStream<'static, Result<v1::ResponseBatch, Status>>;

    async fn session(
        &self,
        request: Request<Streaming<v1::RequestBatch>>,
    ) -> Result<Response<Self::SessionStream>, Status> {
        let batches = self.open_session(request)?;
        Ok(Response::new(batches.map_ok(|responses| v1::ResponseBatch { responses }).boxed()))
    }
}

#[tonic::async_trait]
impl Access for AccessService {
    type WatchStream = BoxStream<'static, Result<v1::WatchItem, Status>>;
    type BackupStream = BoxStream<'static, Result<v1::SnapshotChunk, Status>>;

    async fn watch(&self, request: Request<v1::WatchRequest>) -> Result<Response<Self::WatchStream>, Status> {
        let reader_level = level_of(&request);
        let connected = self.clients.connect(reader_level);
        let request = request.into_inner();
        let id = GroupId(request.group);
        // Hold only the state: a reader must not keep a removed replica alive.
        let (state, mut removed) = {
            let group = self.groups.get(id)?;
            (group.state.clone(), group.removed())
        };
        let index = request.applied_min;
        let mut progress = state.watch();
        let reached = progress.wait_for(|now| index == 0 || now.next_index > index);
        if !tokio::time::timeout(CATCH_UP_TIMEOUT, reached).await.is_ok_and(|reached| reached.is_ok()) {
            let reason = format!("entry {index} of {id} is not applied here: watch the group on another node");
            return Err(Status::unavailable(reason));
        }
        let (items, outbound) = mpsc::channel(4);
        let mut stop = self.stop.clone();
        let instruments = self.instruments.clone();
        let (end, ended) = oneshot::channel();
        tokio::spawn(async move {
            let _connected = connected;
            let mut next = request.from.max(1);
            loop {
                let Progress { last_sequence, level, .. } = *progress.borrow_and_update();
                if let Some(reason) = outdated_client_error(reader_level, level) {
                    let _ = end.send(Status::failed_precondition(reason));
                    return;
                }
                if last_sequence < next {
                    tokio::select! {
                        changed = progress.changed() => if changed.is_err() { return },
                        () = removed.stopped() => {
                            let reason = format!("{id} is no longer hosted here: watch it on another node");
                            let _ = end.send(Status::unavailable(reason));
                            return;
                        }
                        () = stop.stopped() => return,
                        () = items.closed() => return,
                    }
                    continue;
                }
                let body = match state.events(next, EVENTS_MAX) {
                    Ok(records) => {
                        next += records.len() as u64;
                        v1::watch_item::Body::Events(v1::Events { records, last_sequence })
                    }
                    Err(oldest) => v1::watch_item::Body::Oldest(oldest),
                };
                let is_end = matches!(body, v1::watch_item::Body::Oldest(_));
                let item = v1::WatchItem { body: Some(body) };
                match tokio::time::timeout(READER_TIMEOUT, items.send(Ok(item))).await {
                    Ok(Ok(())) if !is_end => {}
                    // The reader is gone, or was told to start again.
                    Ok(_) => return,
                    // Only in-flight events are buffered. The reader resumes after the last event that it receives.
                    Err(_) => {
                        instruments.watches_cut_off.fetch_add(1, Ordering::Relaxed);
                        let reason = format!(
                            "nothing was read for {READER_TIMEOUT:?}: resume the watch after the last event received"
                        );
                        let _ = end.send(Status::resource_exhausted(reason));
                        return;
                    }
                }
            }
        });
        let last = futures::stream::once(ended).filter_map(|status| async { status.ok().map(Err) });
        Ok(Response::new(ReceiverStream::new(outbound).chain(last).boxed()))
    }

    async fn backup(&self, request: Request<v1::BackupRequest>) -> Result<Response<Self::BackupStream>, Status> {
        self.guard.require_operator(&request)?;
        let reader_level = level_of(&request);
        let group = self.groups.get(GroupId(request.into_inner().group))?;
        if let Some(reason) = outdated_client_error(reader_level, group.state.progress().level) {
            return Err(Status::failed_precondition(reason));
        }
        let confirmed =
            tokio::time::timeout(BACKUP_TIMEOUT, group.raft.ensure_linearizable(ReadPolicy::ReadIndex)).await;
        match confirmed {
            Ok(Ok(_)) => {}
            Ok(Err(error)) => return Err(Status::failed_precondition(error.to_string())),
            Err(_) => return Err(Status::unavailable("leadership was not confirmed in time")),
        }
        let reading = self.open_fresh_checkpoint(&group).await?;
        let header = snapshot::header(group.id, None, reading.meta());
        let (chunks, outbound) = mpsc::channel(2);
        let id = group.id;
        let instruments = self.instruments.clone();
        tokio::spawn(async move {
            let begun = Instant::now();
            let sent = snapshot::send(reading, header, &chunks).await;
            instruments.record_transfer(&instruments.snapshot_send, begun, &sent);
            if let Err(status) = sent {
                tracing::info!(event = "backup_interrupted", group = %id, %status, "a backup was interrupted");
            }
        });
        Ok(Response::new(ReceiverStream::new(outbound).map(Ok).boxed()))
    }

    async fn status(&self, request: Request<v1::StatusRequest>) -> Result<Response<v1::StatusResponse>, Status> {
        self.admit(&request)?;
        if request.metadata().contains_key(vestibule_cluster::wire::SYNC_KEY) {
            self.probe_disk().await?;
        }
        // An idle gateway may make only status calls, so record its level here too.
        drop(self.clients.connect(level_of(&request)));
        let groups = self.groups.all().iter().map(|group| self.group_status(group)).collect();
        let member = |(node, known): (NodeId, RosterEntry)| v1::Member {
            node,
            address: known.address,
            state: known.state.map(|state| state.as_str().to_owned()).unwrap_or_default(),
        };
        let clock = self.clock_watch.skew_status();
        let (disk_free_bytes, disk_size_bytes) = self.wal.disk_space();
        let (measured, memory) = self.memory.own();
        let terms = self.peers.connector().terms();
        let now = self.clock_watch.reported_time(&*self.clock);
        let held = self.holds_level.then(|| self.directory_level());
        let ControllerStatus { obstacles, moves, balance } = self.controller.status.borrow().clone();
        let mut response = Response::new(v1::StatusResponse {
            node: self.peers.roster().own_id(),
            cluster: self.cluster.clone(),
            groups,
            members: self.peers.roster().all().into_iter().map(member).collect(),
            incarnation: format!("{:032x}", self.peers.roster().incarnation()),
            clock_ahead_ms: clock.ahead_ms,
            clock_is_wild: clock.is_skewed,
            obstacles,
            moves,
            balance,
            zone: self.zone.clone(),
            disk_full: *self.wal.watch_full().borrow(),
            log_sync_micros: self.wal.stats().sync_mean_nanos / 1_000,
            level_max: self.program_level,
            version: crate::version::reported_version().to_owned(),
            // Controllers raise the cluster only to a level that all clients support.
            clients_level: self.clients.level().into_iter().chain(held).min().unwrap_or_default(),
            disk_free_bytes,
            disk_size_bytes,
            certificate_seconds_left: terms.map(|terms| seconds_left(terms.own, now)),
            authority_seconds_left: terms.map(|terms| seconds_left(terms.authority, now)),
            memory_used_bytes: measured.used_bytes,
            memory_limit_bytes: measured.limit_bytes,
            memory: memory.into(),
            now: now.0,
            forwards_to: self.sessions.forwarding.recent_targets(),
            clock_leap_ms: self.clock_watch.jump_ms(&*self.clock),
            caller_certificates: self.caller_certificates(&request, now),
        });
        let mut health = self.peers.health.own();
        health.is_clock_unchecked = self.clock_watch.trusted_time(&*self.clock) == Err(ClockError::Unchecked);
        health.is_recovering = self.wal.has_torn_tail();
        health.archive_lag_ms = self.pins.lags(now).iter().map(|it| it.lag.as_millis() as u64).max();
        health.archive = self.pins.best_archive(now);
        health.client_clocks_ahead_ms = self.clients.wrong_clocks();
        health.attach(response.metadata_mut());
        Ok(response)
    }

    async fn transfer_leader(
        &self,
        request: Request<v1::HandOverRequest>,
    ) -> Result<Response<v1::HandOverResponse>, Status> {
        self.guard.require_operator(&request)?;
        let request = request.into_inner();
        let group = self.groups.get(GroupId(request.group))?;
        steps::transfer_if_ready(&self.peers, &group, request.to).await.map_err(Status::failed_precondition)?;
        Ok(Response::new(v1::HandOverResponse {}))
    }

    async fn rebalance(
        &self,
        request: Request<v1::RebalanceRequest>,
    ) -> Result<Response<v1::RebalanceResponse>, Status> {
        self.guard.require_operator(&request)?;
        let (response, answered) = oneshot::channel();
        let call = RebalanceCall { request: request.into_inner(), response };
        self.controller.calls.try_send(call).map_err(|_| Status::unavailable("the controller is busy"))?;
        match tokio::time::timeout(CONTROLLER_TIMEOUT, answered).await {
            Ok(Ok(response)) => Ok(Response::new(response)),
            Ok(Err(_)) => Err(Status::failed_precondition("this node does not lead the metadata group")),
            Err(_) => Err(Status::unavailable("the controller is busy")),
        }
    }
}

impl AccessService {
    fn open_session(
        &self,
        request: Request<Streaming<v1::RequestBatch>>,
    ) -> Result<ReceiverStream<ResponseBatch>, Status> {
        let level = level_of(&request);
        let may_change_cluster = self.guard.may_change_cluster(&request);
        if outdated_client_error(level, self.directory_level()).is_some() {
            self.admit(&request)?;
        }
        let (responses, outbound) = mpsc::channel(1);
        let requests = request.into_inner().map(|batch| unpack_requests(batch?)).boxed();
        let served = self.sessions.serve(level, may_change_cluster, requests, responses);
        let connected = self.clients.connect(level);
        let stop = self.stop.clone();
        tokio::spawn(async move {
            let _connected = connected;
            stop.run_until_stopped(served).await;
        });
        Ok(ReceiverStream::new(outbound))
    }

    /// Writes to the log and syncs it. The space that is left on a full disk is reserved for votes.
    async fn probe_disk(&self) -> Result<(), Status> {
        let may_write = !self.wal.is_out_of_room() && !self.peers.health.own().is_disk_hung();
        if may_write && let Ok(written) = tokio::time::timeout(PROBE_TIMEOUT, self.wal.write_empty_frame()).await {
            return Ok(written?);
        }
        Err(Status::unavailable("the disk is full or hangs"))
    }

    fn directory_level(&self) -> Level {
        self.groups.get(GroupId::DIRECTORY).map_or(1, |directory| directory.state.progress().level.max(1))
    }

    /// Records the calling process, and refuses it if it is too old. Releases that state their level log this refusal.
    /// For other callers, only individual requests fail.
    fn admit<T>(&self, request: &Request<T>) -> Result<(), Status> {
        let now = self.clock_watch.trusted_time(&*self.clock).ok();
        let new_host = self.clients.record_process(request, self.program_level, now);
        let level = level_of(request);
        let Some(reason) = outdated_client_error(level, self.directory_level()) else { return Ok(()) };
        if let Some(host) = new_host {
            tracing::warn!(event = "outdated_client_refused", host, level, "refusing a process of an older release");
        }
        if request.metadata().contains_key(LEVEL_KEY) { Err(Status::failed_precondition(reason)) } else { Ok(()) }
    }

    /// A checkpoint of the group with everything that it has applied by now. A checkpoint does not change while it is
    /// being read, so an earlier reader may have to finish first.
    async fn open_fresh_checkpoint(&self, group: &Group) -> Result<Reading, Status> {
        let failed = |error: std::io::Error| Status::internal(error.to_string());
        let wanted = group.state.progress().next_index;
        let deadline = Instant::now() + BACKUP_TIMEOUT;
        loop {
            self.checkpoints.save(group.id).await.map_err(failed)?;
            let reading = self.checkpoints.begin_read(group.id).await.map_err(failed)?;
            if reading.meta().last.map_or(0, |last| last.index + 1) >= wanted {
                return Ok(reading);
            }
            drop(reading);
            if Instant::now() > deadline {
                return Err(Status::unavailable("an older checkpoint of the group is still being read"));
            }
            tokio::time::sleep(PINNED_PAUSE).await;
        }
    }

    fn caller_certificates<T>(&self, request: &Request<T>, now: Timestamp) -> Vec<v1::CallerCertificate> {
        let end = request.metadata().get(vestibule_cluster::wire::CERTIFICATE_END_KEY);
        let end = end.and_then(|end| end.to_str().ok()?.parse().ok()).map(Timestamp);
        let in_use = self.clients.certificates(end.zip(self.guard.describe_caller(request))).into_iter();
        in_use.map(|(end, bearer)| v1::CallerCertificate { bearer, seconds_left: seconds_left(end, now) }).collect()
    }

    fn group_status(&self, group: &Group) -> v1::GroupStatus {
        let metrics = group.raft.metrics().borrow_watched().clone();
        let stored = &metrics.membership_config;
        let membership = stored.membership();
        let progress = group.state.progress();
        let leader = group.leader_in(&metrics);
        let now = self.clock_watch.reported_time(&*self.clock);
        let leads = leader == Some(group.node);
        let received = metrics.heartbeat.unwrap_or_default();
        let agreed_ago = group.quiescence.oldest_agreement_age(Instant::now());
        let follower = |(node, matched): (u64, Option<LogId>)| v1::Follower {
            node,
            matched_index: matched.map_or(0, |matched| matched.index),
            silent_ms: received
                .get(&node)
                .copied()
                .flatten()
                .map(|received| received.elapsed())
                .into_iter()
                .chain(agreed_ago)
                .min()
                .map_or(u64::MAX, |silent| u64::try_from(silent.as_millis()).unwrap_or(u64::MAX)),
        };
        let opening = |it: &ScheduledOpening| v1::Opening { showtime: it.showtime.0, at: it.at.0, joined: it.joined };
        v1::GroupStatus {
            group: group.id.0,
            leader: leader.unwrap_or(0),
            term: metrics.current_term,
            last_log_index: metrics.last_log_index.unwrap_or(0),
            applied_index: progress.next_index.saturating_sub(1),
            last_sequence: progress.last_sequence,
            voters: match stored.log_id() {
                // This tells a replica that is writing its first entry from one that has only voted.
                None if metrics.current_term > 0 && group.is_forming() => vec![group.node],
                _ => membership.voter_ids().collect(),
            },
            learners: membership.non_write_voter_ids().collect(),
            purged_index: metrics.purged.map_or(0, |purged| purged.index),
            checkpointed_index: self.checkpoints.saved_next_index(group.id).saturating_sub(1),
            // The metrics of a replica that has just started do not show its log yet.
            is_formed: group.is_forming() || group.is_formed() || group.log.last().is_some(),
            membership: stored.log_id().as_ref().map(convert::log_id_to_proto),
            is_joint: membership.get_joint_config().len() > 1,
            followers: metrics.replication.unwrap_or_default().into_iter().map(follower).collect(),
            level: progress.level,
            history: progress.history,
            is_late: group.staleness(STALENESS_MAX).is_some(),
            time_ahead_ms: group.state.log_time().0.saturating_sub(now.0),
            cost_micros: group.state.cost_micros(now),
            memory_bytes: group.state.memory_bytes(),
            openings: if leads { group.state.openings(now).iter().map(opening).collect() } else { Vec::new() },
        }
    }
}
