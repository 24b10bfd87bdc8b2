//! Coalesced heartbeats: one call between two nodes covers all their idle (quiescent) groups.
//!
//! openraft runs timers for every replica and sends each heartbeat in a separate call, which is too costly for
//! idle groups. Instead, each pair of nodes exchanges one call per heartbeat interval. Each node lists the shared idle
//! groups that it leads, and agrees to the peer's heartbeats where both logs match. See [`crate::group::quiescence`]
//! for the rules.
//!
//! ```text
//! lower id ──▶ heartbeats, and its agreement to the last response ──▶ higher id
//! lower id ◀── agreement to these, and heartbeats of its own      ◀── higher id
//! ```
//!
//! Per-call overhead dominates, so only the node with the lower id calls. Both nodes also send their memory state and
//! their time, so [`crate::peers::clock_watch`] need not poll. Groups that are not quiescent keep their own timers.

use crate::group::Groups;
use crate::host::memory_watch::MemoryWatch;
use crate::host::vote_recovery::VoteRecovery;
use crate::peers::Peers;
use crate::peers::clock_watch::ClockWatch;
use crate::peers::clock_watch::OffsetProbe;
use crate::seams::Clock;
use crate::types::NodeId;
use futures::future::join_all;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::time::{Instant, MissedTickBehavior, interval, timeout};
use vestibule_engine::GroupId;
use vestibule_proto::v1;

/// Once in this many rounds, a node is called even if neither side has a heartbeat for the other.
const KEEP_ALIVE_ROUNDS: u64 = 5;

/// Sends and answers the coalesced heartbeats of a node's quiescent groups.
pub(crate) struct Heartbeats {
    pub(crate) node: NodeId,
    pub(crate) interval: Duration,
    pub(crate) groups: Arc<Groups>,
    pub(crate) peers: Arc<Peers>,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) clock_watch: Arc<ClockWatch>,
    pub(crate) vote_recovery: Arc<VoteRecovery>,
    pub(crate) memory: Arc<MemoryWatch>,
    /// The last response sent to each calling node, kept until that node reports which heartbeats it agrees to.
    pub(crate) sent_responses: Mutex<SentResponses>,
}

/// The last response sent to each calling node.
#[derive(Debug, Default)]
pub(crate) struct SentResponses {
    count: u64,
    last: BTreeMap<NodeId, SentResponse>,
}

#[derive(Debug)]
struct SentResponse {
    number: u64,
    at: Instant,
    groups: Vec<u32>,
}

/// The last answer from a node that this one calls.
#[derive(Debug, Default)]
struct PeerResponse {
    answer: u64,
    leads: bool,
    agreed: Vec<u32>,
    ahead_ms: Option<i64>,
}

impl Heartbeats {
    /// Once per heartbeat interval, stops and starts the groups' timers and calls the other nodes.
    pub(crate) async fn run(&self) {
        let mut clock = interval(self.interval);
        clock.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let mut received = BTreeMap::new();
        for round in 0..=u64::MAX {
            clock.tick().await;
            let now = Instant::now();
            self.groups.all().iter().for_each(|group| group.update_timer(now));
            received = self.call_all(received, round.is_multiple_of(KEEP_ALIVE_ROUNDS)).await;
        }
    }

    /// Collects the heartbeats for each peer, and records in each idle group that agreement is pending.
    fn collect_heartbeats(&self, now: Instant) -> BTreeMap<NodeId, Vec<v1::Beat>> {
        let mut beats: BTreeMap<NodeId, Vec<v1::Beat>> = BTreeMap::new();
        for group in self.groups.all() {
            group.heartbeat(now, |other, beat| beats.entry(other).or_default().push(beat));
        }
        beats.retain(|node, _| !self.peers.health.is_silent(*node));
        beats
    }

    /// The groups led by `from` for which this node has the same leader and last log index.
    fn accept_heartbeats(&self, from: NodeId, beats: &[v1::Beat]) -> Vec<u32> {
        let now = Instant::now();
        let agrees = |beat: &&v1::Beat| {
            let group = self.groups.get(GroupId(beat.group));
            let agrees = group.is_ok_and(|group| group.receive_heartbeat(now, from, beat.term, beat.last_index));
            if agrees {
                self.vote_recovery.mark_caught_up(GroupId(beat.group));
            }
            agrees
        };
        beats.iter().filter(agrees).map(|beat| beat.group).collect()
    }

    /// Records whether `member` agreed to the heartbeats for `groups` that were sent at `sent_at`.
    fn record_agreement(&self, member: NodeId, sent_at: Instant, groups: &[u32], agreed: &[u32]) {
        let agreed: BTreeSet<u32> = agreed.iter().copied().collect();
        for id in groups {
            if let Ok(group) = self.groups.get(GroupId(*id)) {
                group.quiescence.record_agreement(member, agreed.contains(id).then_some(sent_at));
            }
        }
    }

    /// Calls every node with a higher id and returns the responses. Unless `all` is set, skips a node if neither side
    /// has a heartbeat to send.
    async fn call_all(
        &self,
        mut received: BTreeMap<NodeId, PeerResponse>,
        all: bool,
    ) -> BTreeMap<NodeId, PeerResponse> {
        let now = Instant::now();
        let mut beats = self.collect_heartbeats(now);
        let higher = self.peers.roster().members().into_keys().filter(|node| *node > self.node);
        let mut next = BTreeMap::new();
        let mut calls = Vec::new();
        for node in higher {
            let beats = beats.remove(&node).unwrap_or_default();
            let last = received.remove(&node);
            if all || !beats.is_empty() || last.as_ref().is_some_and(|last| last.leads) {
                calls.push(async move { Some((node, self.call(node, now, beats, last.unwrap_or_default()).await?)) });
            } else if let Some(last) = last {
                next.insert(node, last);
            }
        }
        next.extend(join_all(calls).await.into_iter().flatten());
        next
    }

    /// Calls a node, and returns its answer.
    async fn call(&self, node: NodeId, now: Instant, beats: Vec<v1::Beat>, last: PeerResponse) -> Option<PeerResponse> {
        let groups: Vec<u32> = beats.iter().map(|beat| beat.group).collect();
        let PeerResponse { answer, agreed, ahead_ms, .. } = last;
        let reading = OffsetProbe::begin(&*self.clock);
        let time_limit = self.interval * 9 / 10;
        let memory = self.memory.own().1.into();
        let asked = self.peers.send_heartbeats(node, v1::BeatRequest { beats, agreed, answer, ahead_ms, memory });
        // No answer in time means no agreement.
        let answer = timeout(time_limit, asked).await.ok().flatten();
        self.record_agreement(node, now, &groups, answer.as_ref().map_or(&[], |answer| &answer.agreed));
        let answer = answer?;
        self.peers.health.record_round_trip(node, now.elapsed());
        self.memory.record_peer_state(node, answer.memory());
        let ahead_ms = if answer.now > 0 { reading.end(&*self.clock, answer.now) } else { None };
        self.clock_watch.record_sample(node, ahead_ms);
        if let (Some(incarnation), Some(age)) = (self.peers.roster().registered_incarnation(node), answer.age) {
            // Ignore the error: a rolled-back peer detects the rollback from this call and stops itself.
            let _ = self.peers.rollback_detector().record_peer_age(node, incarnation, age.into(), None);
        }
        if let Some(known) = answer.known {
            self.peers.rollback_detector().check_known(known);
        }
        let agreed = self.accept_heartbeats(node, &answer.beats);
        let ahead_ms = self.offset_unless_jumped(ahead_ms);
        Some(PeerResponse { answer: answer.answer, leads: !answer.beats.is_empty(), agreed, ahead_ms })
    }

    /// The clock offset, or `None` if our clock has jumped: the two nodes would then measure it against different
    /// times.
    fn offset_unless_jumped(&self, ahead_ms: Option<i64>) -> Option<i64> {
        ahead_ms.filter(|_| self.clock_watch.jump_ms(&*self.clock).is_none())
    }

    /// Answers another node's call.
    pub(crate) fn handle_request(&self, from: NodeId, request: v1::BeatRequest) -> v1::BeatResponse {
        self.clock_watch.record_peer_sample(from, self.offset_unless_jumped(request.ahead_ms).map(i64::saturating_neg));
        self.memory.record_peer_state(from, request.memory());
        let agreed = self.accept_heartbeats(from, &request.beats);
        if let Some(last) = self.sent_responses.lock().expect("no holder of this lock panics").last.remove(&from) {
            let agreed: &[u32] = if last.number == request.answer { &request.agreed } else { &[] };
            self.record_agreement(from, last.at, &last.groups, agreed);
        }
        let now = self.clock_watch.reported_time(&*self.clock).0;
        let age = Some(self.peers.rollback_detector().own().into());
        let known = self.peers.rollback_detector().recorded_age(from);
        let memory = self.memory.own().1.into();
        if from > self.node {
            // This node has the lower id, so it sends heartbeats in its own calls, not in responses.
            return v1::BeatResponse { agreed, now, beats: Vec::new(), answer: 0, age, known, memory };
        }
        let at = Instant::now();
        let beats = self.collect_heartbeats(at).remove(&from).unwrap_or_default();
        let groups = beats.iter().map(|beat| beat.group).collect();
        let mut answers = self.sent_responses.lock().expect("no holder of this lock panics");
        answers.count += 1;
        let number = answers.count;
        answers.last.insert(from, SentResponse { number, at, groups });
        v1::BeatResponse { agreed, now, beats, answer: number, age, known, memory }
    }
}
