//! Quiescence: an idle group needs neither its own timer nor its own heartbeats.
//!
//! Instead, the leader's node sends each peer one coalesced heartbeat with the term and last log index of all idle
//! groups ([`crate::host::heartbeats`]). A member agrees only if it has the same leader and last index, and has applied
//! its whole log. On the leader, the group is quiescent while all other members have agreed recently. As soon as one
//! does not, openraft's heartbeats resume and bring it up to date. Unlike openraft's, a coalesced heartbeat carries no
//! vote, advances no commit point and confirms no read.
//!
//! A follower that agreed starts no election until [`heartbeat_timeout`] after the last heartbeat. Its timer then
//! restarts, and its long-expired election timeout fires immediately. So the heartbeat timeout lasts as long as a
//! lease. It also differs between members, to avoid split votes.
//!
//! Meanwhile openraft's leases expire, so a single follower that lost its connection to the leader would get the
//! others' votes. To prevent this, a node reports the coalesced heartbeats to openraft before it handles a vote
//! request: [`Quiescence::has_recent_heartbeat`]. A leader with an expired lease may not write until a round of openraft's
//! heartbeats has confirmed it; the proposer triggers that round.

use crate::config::Timing;
use crate::types::{LogId, NodeId, Vote, to_vote};
use crate::wal::Ballot;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, MutexGuard};
use std::time::Duration;
use tokio::time::Instant;

/// How long a group must be idle before it can be quiescent.
const IDLE_MIN: Duration = Duration::from_secs(1);

/// The part of a group's Raft state that quiescence depends on.
#[derive(Debug, Clone)]
pub(crate) struct RaftView {
    pub(crate) vote: Vote,
    pub(crate) term: u64,
    /// Whether this node leads, and is a voter.
    pub(crate) leads: bool,
    pub(crate) last_index: Option<u64>,
    pub(crate) applied: Option<LogId>,
}

impl RaftView {
    /// The end of the log, if all of it is applied.
    fn fully_applied_index(&self) -> Option<u64> {
        let applied = self.applied.as_ref().map(|applied| applied.index);
        applied.filter(|applied| Some(*applied) == self.last_index)
    }
}

/// A group's quiescence state on one member.
#[derive(Debug)]
pub(crate) struct Quiescence {
    timing: Timing,
    state: Mutex<QuiescenceState>,
}

#[derive(Debug, Default)]
struct QuiescenceState {
    /// The term and last index at the last check, and since when both are unchanged.
    unchanged_since: Option<(u64, u64, Instant)>,
    /// When this node, as leader, last found the group idle, and the other members at that time. `None` after any
    /// activity.
    last_sent: Option<(Instant, BTreeSet<NodeId>)>,
    /// The send time of the heartbeat that each member last agreed to.
    acknowledged: BTreeMap<NodeId, Instant>,
    /// The last term in which this node began a leadership transfer. openraft then stops its heartbeats, so that a
    /// failed transfer causes an election. Coalesced heartbeats must not suppress that election.
    transfer_term: Option<u64>,
    /// The leader that this member last agreed with, and when.
    last_received: Option<(Vote, Instant)>,
}

impl Quiescence {
    pub(crate) fn new(timing: Timing) -> Self {
        Self { timing, state: Mutex::default() }
    }

    fn state(&self) -> MutexGuard<'_, QuiescenceState> {
        self.state.lock().expect("no holder of this lock panics")
    }

    /// The last log index to send in a coalesced heartbeat, if this node leads the group and the group is idle.
    pub(crate) fn heartbeat(&self, now: Instant, view: &RaftView) -> Option<u64> {
        let mut state = self.state();
        let own_term = view.applied.as_ref().is_some_and(|applied| applied.leader_id.term == view.term);
        let end =
            view.fully_applied_index().filter(|_| view.leads && own_term && state.transfer_term != Some(view.term));
        let since = match (state.unchanged_since, end) {
            (Some((term, index, since)), Some(end)) if (term, index) == (view.term, end) => since,
            _ => now,
        };
        state.unchanged_since = end.map(|end| (view.term, end, since));
        let end = end.filter(|_| now.duration_since(since) >= IDLE_MIN);
        if end.is_none() {
            state.record_activity();
        }
        end
    }

    /// Records that a heartbeat is being sent to all other members, which `others` lists in order.
    pub(crate) fn record_heartbeat_sent<I: IntoIterator<Item = NodeId>>(&self, now: Instant, others: impl Fn() -> I) {
        let mut state = self.state();
        match &mut state.last_sent {
            Some((at, known)) if known.iter().copied().eq(others()) => *at = now,
            _ => {
                let others = BTreeSet::from_iter(others());
                state.acknowledged.retain(|member, _| others.contains(member));
                state.last_sent = Some((now, others));
            }
        }
    }

    /// Records a member's response to a heartbeat. `sent_at` is the heartbeat's send time, or `None` if the member did
    /// not agree.
    pub(crate) fn record_agreement(&self, member: NodeId, sent_at: Option<Instant>) {
        let mut state = self.state();
        match sent_at {
            Some(sent_at) if state.last_sent.is_some() => drop(state.acknowledged.insert(member, sent_at)),
            _ => drop(state.acknowledged.remove(&member)),
        }
    }

    /// Records the start of a leadership transfer, which disables quiescence for this term.
    pub(crate) fn record_transfer(&self, term: u64) {
        let mut state = self.state();
        state.transfer_term = Some(term);
        state.record_activity();
    }

    /// The last term in which this node began a leadership transfer.
    pub(crate) fn transfer_term(&self) -> Option<u64> {
        self.state().transfer_term
    }

    /// Whether this member agrees with a heartbeat: node `from` leads the group in `term`, and its log ends at `end`.
    pub(crate) fn receive(&self, now: Instant, from: NodeId, term: u64, end: u64, view: &RaftView) -> bool {
        let leader = to_vote(Ballot { term, node: from, committed: true });
        let agrees = !view.leads && view.vote == leader && view.fully_applied_index() == Some(end);
        if agrees {
            self.state().last_received = Some((leader, now));
        }
        agrees
    }

    /// Whether the group's own timer may stop. `rank` lazily computes this voter's position in the followers' election
    /// order.
    pub(crate) fn may_stop_timer(&self, now: Instant, view: &RaftView, rank: impl FnOnce() -> u32) -> bool {
        let state = self.state();
        if view.leads {
            // An agreement can be three heartbeats old on arrival. One older than an election timeout no longer counts.
            return state.oldest_agreement_age(now).is_some_and(|ago| ago < self.timing.election_max);
        }
        let Some((_, received)) = state.last_received.filter(|(leader, _)| *leader == view.vote) else { return false };
        let silence = now.duration_since(received);
        silence < heartbeat_timeout(&self.timing, 0) || silence < heartbeat_timeout(&self.timing, rank())
    }

    /// Whether coalesced heartbeats have kept the leader's lease valid.
    pub(crate) fn has_recent_heartbeat(&self, now: Instant, view: &RaftView) -> bool {
        let received = self.state().last_received.filter(|(leader, _)| *leader == view.vote && !view.leads);
        received.is_some_and(|(_, received)| now.duration_since(received) < self.timing.election_max)
    }

    /// The age of the oldest heartbeat among the other members' latest agreements. `None` if a member has not agreed.
    pub(crate) fn oldest_agreement_age(&self, now: Instant) -> Option<Duration> {
        self.state().oldest_agreement_age(now)
    }
}

impl QuiescenceState {
    fn record_activity(&mut self) {
        self.last_sent = None;
        self.acknowledged.clear();
    }

    fn oldest_agreement_age(&self, now: Instant) -> Option<Duration> {
        let (asked, others) = self.last_sent.as_ref()?;
        let oldest =
            others.iter().try_fold(*asked, |oldest, member| Some(oldest.min(*self.acknowledged.get(member)?)))?;
        Some(now.duration_since(oldest))
    }
}

/// How long a member waits for the next heartbeat. The timeout outlasts the leader's lease on all other members, which
/// may have received one more heartbeat, and is staggered by `rank`.
fn heartbeat_timeout(timing: &Timing, rank: u32) -> Duration {
    timing.election_max + timing.heartbeat * 3 / 2 + (timing.election_max - timing.election_min) * rank
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::types::to_log_id;
    use crate::wal::LogPosition;

    const LEADER: NodeId = 1;
    const TERM: u64 = 4;

    fn raft_view(leads: bool) -> RaftView {
        RaftView {
            vote: to_vote(Ballot { term: TERM, node: LEADER, committed: true }),
            term: TERM,
            leads,
            last_index: Some(10),
            applied: Some(to_log_id(LogPosition { term: TERM, node: LEADER, index: 10 })),
        }
    }

    fn start() -> (Quiescence, Instant) {
        (Quiescence::new(Timing::default()), Instant::now())
    }

    #[tokio::test(start_paused = true)]
    async fn a_leader_sends_heartbeats_for_a_group_that_is_applied_and_quiet() {
        let (quiescence, now) = start();
        let later = now + IDLE_MIN;
        assert_eq!(quiescence.heartbeat(now, &raft_view(true)), None, "the group has not been idle long enough");
        assert_eq!(quiescence.heartbeat(later, &raft_view(true)), Some(10));
        // A new entry is written.
        assert_eq!(quiescence.heartbeat(later, &RaftView { last_index: Some(11), ..raft_view(true) }), None);
        assert_eq!(quiescence.heartbeat(later, &raft_view(true)), None);
        assert_eq!(quiescence.heartbeat(later + IDLE_MIN, &raft_view(true)), Some(10));

        for not_yet in [
            raft_view(false),
            // No entry of the leader's own term is committed, so its commit point is unknown.
            RaftView { term: TERM + 1, ..raft_view(true) },
            RaftView { applied: None, ..raft_view(true) },
            RaftView { last_index: None, applied: None, ..raft_view(true) },
        ] {
            let (quiescence, now) = start();
            assert_eq!(quiescence.heartbeat(now, &not_yet), None);
            assert_eq!(quiescence.heartbeat(now + IDLE_MIN, &not_yet), None, "{not_yet:?}");
        }
    }

    #[tokio::test(start_paused = true)]
    async fn leadership_transfer_ends_quiescence() {
        let (quiescence, now) = start();
        quiescence.heartbeat(now, &raft_view(true));
        agree(&quiescence, now);
        assert!(quiescence.may_stop_timer(now, &raft_view(true), || 0));
        quiescence.record_transfer(TERM);
        assert!(!quiescence.may_stop_timer(now, &raft_view(true), || 0));
        assert_eq!(quiescence.heartbeat(now + IDLE_MIN, &raft_view(true)), None);
        // In another term it can be quiescent again.
        let mut next = raft_view(true);
        next.term = TERM + 1;
        next.applied = Some(to_log_id(LogPosition { term: TERM + 1, node: LEADER, index: 10 }));
        assert_eq!(quiescence.heartbeat(now, &next), None);
        assert_eq!(quiescence.heartbeat(now + IDLE_MIN, &next), Some(10));
    }

    /// Both other members agree to the current heartbeat.
    fn agree(quiescence: &Quiescence, now: Instant) {
        quiescence.record_heartbeat_sent(now, || [2, 3]);
        [2, 3].into_iter().for_each(|member| quiescence.record_agreement(member, Some(now)));
    }

    #[tokio::test(start_paused = true)]
    async fn leader_timer_stops_only_while_all_agree() {
        let (quiescence, now) = start();
        let may_stop = |at: Instant| quiescence.may_stop_timer(at, &raft_view(true), || 0);
        quiescence.record_agreement(2, Some(now));
        assert!(!may_stop(now), "an unrequested agreement does not count");
        agree(&quiescence, now);
        assert!(may_stop(now));
        assert_eq!(quiescence.oldest_agreement_age(now), Some(Duration::ZERO));
        assert!(
            !quiescence.may_stop_timer(now, &raft_view(false), || 0),
            "a former leader without a leader keeps its timer"
        );

        // One member gives no more answers.
        let late = now + Timing::default().election_max;
        quiescence.record_heartbeat_sent(late, || [2, 3]);
        quiescence.record_agreement(2, Some(late));
        assert!(may_stop(late - Duration::from_millis(1)));
        assert!(!may_stop(late));
        quiescence.record_agreement(3, Some(late));
        assert!(may_stop(late));

        // Three cases restart the timer: a member disagrees, a member received no heartbeat, or a new entry is written.
        quiescence.record_agreement(3, None);
        assert!(!may_stop(late));
        assert_eq!(quiescence.oldest_agreement_age(late), None);
        agree(&quiescence, late);
        quiescence.record_heartbeat_sent(late, || [2, 3, 4]);
        assert!(!may_stop(late));
        agree(&quiescence, late);
        assert!(may_stop(late));
        quiescence.heartbeat(late, &RaftView { last_index: Some(11), ..raft_view(true) });
        assert!(!may_stop(late));
        quiescence.record_heartbeat_sent(late, || [2, 3]);
        assert!(!may_stop(late), "earlier agreements no longer count");
    }

    #[tokio::test(start_paused = true)]
    async fn a_group_with_one_member_can_be_quiescent() {
        let (quiescence, now) = start();
        quiescence.record_heartbeat_sent(now, || []);
        assert!(quiescence.may_stop_timer(now, &raft_view(true), || 0));
        let late = now + Timing::default().election_max;
        assert!(!quiescence.may_stop_timer(late, &raft_view(true), || 0), "nobody has looked since");
    }

    #[tokio::test(start_paused = true)]
    async fn member_agrees_only_with_matching_heartbeat() {
        let (quiescence, now) = start();
        let candidate = RaftView { vote: Vote::new(TERM, LEADER), ..raft_view(false) };
        let behind =
            RaftView { applied: Some(to_log_id(LogPosition { term: 3, node: 2, index: 9 })), ..raft_view(false) };
        let longer = RaftView { last_index: Some(11), ..raft_view(false) };
        for (from, term, end, view) in [
            (2, TERM, 10, raft_view(false)),
            (LEADER, TERM - 1, 10, raft_view(false)),
            (LEADER, TERM + 1, 10, raft_view(false)),
            (LEADER, TERM, 9, raft_view(false)),
            (LEADER, TERM, 11, raft_view(false)),
            (LEADER, TERM, 10, raft_view(true)),
            (LEADER, TERM, 10, candidate),
            (LEADER, TERM, 10, behind),
            (LEADER, TERM, 10, longer),
        ] {
            assert!(!quiescence.receive(now, from, term, end, &view), "{from} in {term} at {end}: {view:?}");
            assert!(!quiescence.may_stop_timer(now, &view, || 0));
            assert!(!quiescence.has_recent_heartbeat(now, &view));
        }
        assert!(quiescence.receive(now, LEADER, TERM, 10, &raft_view(false)));
        assert!(quiescence.may_stop_timer(now, &raft_view(false), || 0));
        assert!(quiescence.has_recent_heartbeat(now, &raft_view(false)));
        // It has voted for another node since.
        let elsewhere = RaftView { vote: Vote::new(TERM + 1, 2), ..raft_view(false) };
        assert!(!quiescence.may_stop_timer(now, &elsewhere, || 0));
        assert!(!quiescence.has_recent_heartbeat(now, &elsewhere));
    }

    #[tokio::test(start_paused = true)]
    async fn timeouts_are_staggered_and_outlast_the_lease() {
        let timing = Timing::default();
        let (quiescence, now) = start();
        assert!(quiescence.receive(now, LEADER, TERM, 10, &raft_view(false)));
        for rank in 0..3 {
            let view = raft_view(false);
            let end = now + heartbeat_timeout(&timing, rank);
            assert!(quiescence.may_stop_timer(end - Duration::from_millis(1), &view, || rank));
            assert!(!quiescence.may_stop_timer(end, &view, || rank));
            assert!(!quiescence.has_recent_heartbeat(end, &view), "the others may vote for this candidate");
            let turn = heartbeat_timeout(&timing, rank + 1) - heartbeat_timeout(&timing, rank);
            assert!(turn > timing.heartbeat, "the interval is longer than one heartbeat");
        }
        // Its lease has expired even if it received a heartbeat later than others.
        let later = now + timing.heartbeat;
        assert!(quiescence.receive(later, LEADER, TERM, 10, &raft_view(false)));
        assert!(!quiescence.has_recent_heartbeat(now + heartbeat_timeout(&timing, 0), &raft_view(false)));
    }
}
