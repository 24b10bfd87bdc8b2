//! Clock skew detection: compares this node's clock with its peers' clocks.
//!
//! Leaders timestamp commands with log time, which drives all expiry, so a clock that is far ahead could expire every
//! hold. A node whose clock differs from the median by more than [`SKEW_MAX_MS`] stops timestamping commands and steps
//! down, until the skew is below [`SKEW_RECOVERED_MS`].
//!
//! With only two clocks, the earlier one counts as correct: log time can never be moved back, while a time that is too
//! early expires nothing.
//!
//! Between checks, the clock is compared with the monotonic clock. After a step of more than [`SKEW_MAX_MS`], and after
//! startup, the node timestamps nothing until it has compared its clock with a peer's, however long that takes.
//!
//! A faulty time server moves all clocks at once, so they still agree. Therefore a node whose clock jumps by more than
//! [`JUMP_MIN_MS`] keeps reporting the time without the jump. It trusts its clock again when the jump is reverted, or most
//! peers report the new time. If all clocks jumped to the correct time, the operator confirms that by restarting the
//! nodes.
//!
//! Heartbeat responses carry the time too ([`crate::host::heartbeats`]), so only nodes without a recent sample are
//! polled.

use crate::peers::Peers;
use crate::seams::Clock;
use crate::stop::Stop;
use crate::types::NodeId;
use futures::future::join_all;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;
use tokio::sync::{Notify, watch};
use tokio::time::Instant;
use vestibule_engine::Timestamp;

/// How far the clock may differ from the median, in milliseconds.
pub(crate) const SKEW_MAX_MS: i64 = 500;
/// The skew below which a clock is trusted again, in milliseconds.
const SKEW_RECOVERED_MS: i64 = 250;
/// A clock step of more than this many milliseconds counts as a jump. Drift corrections by time services are smaller.
const JUMP_MIN_MS: i64 = 60_000;
/// How often the clock is checked, and how old a sample may be before the node is asked again.
const INTERVAL: Duration = Duration::from_millis(500);
/// How often other nodes are asked while there is no sample.
const RETRY: Duration = Duration::from_millis(100);
/// How long a sample stays valid.
const SAMPLE_AGE_MAX: Duration = Duration::from_secs(10);
/// An answer that takes longer is less precise, and counts with a wider tolerance.
const ROUND_TRIP_MAX: Duration = Duration::from_millis(400);

/// The result of checking this node's clock.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct SkewStatus {
    /// How far the clock is ahead of the median, in milliseconds.
    pub(crate) ahead_ms: i64,
    /// Whether the skew is too large for the clock to be used.
    pub(crate) is_skewed: bool,
}

/// Why the clock may not be used for log time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ClockError {
    /// The clock's skew is too large.
    Skewed,
    /// The clock has not been checked since startup or since its last step.
    Unchecked,
}

/// Checks one node's clock.
pub(crate) struct ClockWatch {
    state: Mutex<ClockState>,
    skew_status: watch::Sender<SkewStatus>,
    /// Notified when a caller has noticed a step of the clock.
    stepped: Notify,
}

/// The samples and the last check.
struct ClockState {
    /// How many milliseconds each other clock is ahead of ours, and when that was measured.
    samples: BTreeMap<NodeId, (i64, Instant)>,
    /// Our clock at the last check. `None` after a start or a step, until the next check.
    last_check: Option<ClockCheck>,
    /// When the node started, or a step was noticed.
    unchecked_since: Instant,
    /// Whether there were no other nodes at the last check.
    was_alone: bool,
    /// Our clock when it was last verified. Kept across clock steps.
    last_verified: Option<ClockCheck>,
}

impl ClockState {
    /// Forgets all samples, because our clock has stepped since.
    fn reset_samples(&mut self) {
        *self = Self { last_verified: self.last_verified, ..Self::default() };
    }

    /// How many milliseconds the clock, which shows `now`, has jumped ahead since it was last verified.
    fn jump_ms(&self, now: Timestamp) -> Option<i64> {
        let step = self.last_verified.map(|trusted| drift_ms(trusted.wall_time, trusted.at, now));
        step.filter(|step| step.saturating_abs() > JUMP_MIN_MS)
    }
}

impl Default for ClockState {
    fn default() -> Self {
        Self {
            samples: BTreeMap::new(),
            last_check: None,
            unchecked_since: Instant::now(),
            was_alone: false,
            last_verified: None,
        }
    }
}

/// Our clock at the last check, and the moment of that check.
#[derive(Debug, Clone, Copy)]
struct ClockCheck {
    wall_time: Timestamp,
    at: Instant,
    /// See [`Clock::is_steady`].
    is_steady: bool,
}

impl ClockCheck {
    fn now(clock: &dyn Clock) -> Self {
        Self { wall_time: clock.now(), at: Instant::now(), is_steady: clock.is_steady() }
    }

    /// Whether the clock, which now shows `now`, has moved much more or much less than the monotonic clock.
    fn has_stepped(&self, now: Timestamp) -> bool {
        has_stepped(self.wall_time, self.at, now)
    }
}

fn has_stepped(wall_time: Timestamp, at: Instant, now: Timestamp) -> bool {
    drift_ms(wall_time, at, now).saturating_abs() > SKEW_MAX_MS
}

/// How many milliseconds the wall clock has gained on the monotonic clock since it showed `wall_time` at the instant
/// `at`.
fn drift_ms(wall_time: Timestamp, at: Instant, now: Timestamp) -> i64 {
    let gone_by = i64::try_from(at.elapsed().as_millis()).unwrap_or(i64::MAX);
    let gone = now.0.cast_signed().saturating_sub(wall_time.0.cast_signed());
    gone.saturating_sub(gone_by)
}

impl ClockWatch {
    pub(crate) fn new() -> Self {
        let verdict = watch::Sender::new(SkewStatus::default());
        Self { state: Mutex::default(), skew_status: verdict, stepped: Notify::new() }
    }

    /// The time for a log entry, if the clock can be trusted.
    pub(crate) fn log_timestamp(&self, clock: &dyn Clock) -> Result<Timestamp, ClockError> {
        let now = self.trusted_time(clock);
        if now == Err(ClockError::Unchecked) {
            self.stepped.notify_one();
        }
        now
    }

    /// Like [`Self::log_timestamp`], for reads: it does not trigger an early check.
    pub(crate) fn trusted_time(&self, clock: &dyn Clock) -> Result<Timestamp, ClockError> {
        let now = clock.now();
        let is_checked = self.lock().last_check.is_some_and(|judged| !judged.has_stepped(now));
        if !is_checked {
            return Err(ClockError::Unchecked);
        }
        if self.skew_status().is_skewed { Err(ClockError::Skewed) } else { Ok(now) }
    }

    /// The size in milliseconds of a clock jump that peers have not confirmed, if any.
    pub(crate) fn jump_ms(&self, clock: &dyn Clock) -> Option<i64> {
        self.lock().jump_ms(clock.now())
    }

    /// The time to report to peers, which excludes any unconfirmed jump.
    pub(crate) fn reported_time(&self, clock: &dyn Clock) -> Timestamp {
        let now = clock.now();
        Timestamp(now.0.saturating_add_signed(self.lock().jump_ms(now).unwrap_or(0).saturating_neg()))
    }

    fn lock(&self) -> MutexGuard<'_, ClockState> {
        self.state.lock().expect("no holder of this lock panics")
    }

    pub(crate) fn skew_status(&self) -> SkewStatus {
        *self.skew_status.borrow()
    }

    /// Subscribes to the results of the checks.
    pub(crate) fn subscribe(&self) -> watch::Receiver<SkewStatus> {
        self.skew_status.subscribe()
    }

    /// Records how many milliseconds a node's clock is ahead of ours, if that could be measured.
    pub(crate) fn record_sample(&self, node: NodeId, ahead: Option<i64>) {
        if let Some(ahead) = ahead {
            self.lock().samples.insert(node, (ahead, Instant::now()));
        }
    }

    /// Records an offset that the peer measured earlier. Ignored if our clock may have stepped since.
    pub(crate) fn record_peer_sample(&self, node: NodeId, ahead: Option<i64>) {
        if self.lock().unchecked_since.elapsed() > SAMPLE_AGE_MAX {
            self.record_sample(node, ahead);
        }
    }

    /// The nodes without a recent sample.
    fn nodes_to_poll(&self, nodes: impl Iterator<Item = NodeId>) -> Vec<NodeId> {
        let state = self.lock();
        let now = Instant::now();
        let is_fresh =
            |node: &NodeId| state.samples.get(node).is_some_and(|(_, at)| now.duration_since(*at) < INTERVAL);
        nodes.filter(|node| !is_fresh(node)).collect()
    }

    /// Checks the clock periodically until the node stops. `shares_groups` reveals peers that the roster does not list yet.
    pub(crate) async fn run(
        self: Arc<Self>,
        peers: Arc<Peers>,
        clock: Arc<dyn Clock>,
        shares_groups: impl Fn() -> bool,
        mut stop: Stop,
    ) {
        let mut previous = ClockCheck::now(&*clock);
        loop {
            let begun = ClockCheck::now(&*clock);
            if std::mem::replace(&mut previous, begun).has_stepped(begun.wall_time) {
                self.lock().reset_samples();
            }
            let others: Vec<NodeId> =
                peers.roster().members().into_keys().filter(|node| *node != peers.roster().own_id()).collect();
            let asked = self.nodes_to_poll(others.iter().copied()).into_iter().map(async |node| {
                let reading = OffsetProbe::begin(&*clock);
                let peer_time = peers.ping(node, ROUND_TRIP_MAX).await.ok();
                (node, peer_time.and_then(|peer_time| reading.end(&*clock, peer_time)))
            });
            for (node, ahead) in join_all(asked).await {
                self.record_sample(node, ahead);
            }
            let is_checked = self.finish_round(begun, clock.now(), others.is_empty() && !shares_groups());
            // The first other node may join at any time, so check often while there is none.
            let pause = if is_checked && !others.is_empty() { INTERVAL } else { RETRY };
            tokio::select! {
                () = tokio::time::sleep(pause) => {}
                () = self.stepped.notified(), if pause == INTERVAL => {}
                () = stop.stopped() => return,
            }
        }
    }

    /// Evaluates the clock against the samples. Returns whether the clock now counts as checked.
    fn finish_round(&self, begun: ClockCheck, now: Timestamp, is_alone: bool) -> bool {
        let mut state = self.lock();
        if begun.has_stepped(now) {
            // The clock stepped during this round.
            state.reset_samples();
            return false;
        }
        if state.was_alone && !is_alone {
            state.reset_samples();
            return false;
        }
        state.was_alone = is_alone;
        state.samples.retain(|_, (_, at)| at.elapsed() < SAMPLE_AGE_MAX);
        let has_evidence = is_alone || !state.samples.is_empty();
        // Update the skew status first, so that no reader sees a checked clock with a stale status.
        if has_evidence {
            let others: Vec<i64> = state.samples.values().map(|(ahead, _)| *ahead).collect();
            // One peer alone cannot confirm a jump: a restart by its supervisor may have erased its record of the same
            // jump.
            let is_confirmed =
                others.iter().filter(|ahead| ahead.saturating_abs() <= SKEW_MAX_MS).count() * 2 > others.len();
            self.update_skew_status(&others, state.jump_ms(now).filter(|_| !is_confirmed));
            if !self.skew_status().is_skewed {
                state.last_verified = begun.is_steady.then_some(begun);
            }
        }
        if has_evidence || state.last_check.is_some() {
            state.last_check = Some(begun);
        }
        state.last_check.is_some()
    }

    fn update_skew_status(&self, others: &[i64], leap: Option<i64>) {
        self.skew_status.send_if_modified(|verdict| {
            let next = leap.map_or_else(
                || evaluate_skew(others, verdict.is_skewed),
                |ahead_ms| SkewStatus { ahead_ms, is_skewed: true },
            );
            if next.is_skewed != verdict.is_skewed {
                let ahead_ms = next.ahead_ms;
                if leap.is_some() {
                    tracing::error!(
                        event = "clock_jumped",
                        ahead_ms,
                        "this node's clock jumped: it leads no group until the clock is set back or the nodes are \
                         restarted"
                    );
                } else if next.is_skewed {
                    tracing::error!(
                        event = "clock_skewed",
                        ahead_ms,
                        "this node's clock is skewed: it leads no group until the clock is corrected"
                    );
                } else {
                    tracing::info!(event = "clock_synced", ahead_ms, "this node's clock is in sync again");
                }
            }
            std::mem::replace(verdict, next) != next
        });
    }
}

/// A measurement of a peer's clock offset that is in progress.
pub(crate) struct OffsetProbe {
    started: Instant,
    sent: u64,
}

impl OffsetProbe {
    /// Starts the measurement, right before the request is sent.
    pub(crate) fn begin(clock: &dyn Clock) -> Self {
        Self { started: Instant::now(), sent: clock.now().0 }
    }

    /// How many milliseconds the peer's clock, which showed `peer_time`, is ahead of the local clock. `None` if the
    /// local clock stepped.
    pub(crate) fn end(self, clock: &dyn Clock, peer_time: u64) -> Option<i64> {
        let received = clock.now().0;
        if has_stepped(Timestamp(self.sent), self.started, Timestamp(received)) {
            return None;
        }
        let here = self.sent / 2 + received / 2;
        let ahead = peer_time.cast_signed().saturating_sub(here.cast_signed());
        // The peer may have read its clock at any moment of a slow round trip. Count only the offset that is certain.
        let tolerance = i64::from(super::health::millis(self.started.elapsed().saturating_sub(ROUND_TRIP_MAX) / 2));
        Some(ahead - ahead.clamp(-tolerance, tolerance))
    }
}

/// Computes the local clock's skew from the peers' offsets.
fn evaluate_skew(others_ahead: &[i64], was_skewed: bool) -> SkewStatus {
    let mut ahead: Vec<i64> = others_ahead.iter().copied().chain([0]).collect();
    ahead.sort_unstable();
    let median = ahead[(ahead.len() - 1) / 2];
    let ahead_ms = median.saturating_neg();
    let limit = if was_skewed { SKEW_RECOVERED_MS } else { SKEW_MAX_MS };
    SkewStatus { ahead_ms, is_skewed: ahead_ms.saturating_abs() > limit }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::atomic::{AtomicI64, Ordering};

    #[test]
    fn outlier_clock_is_distrusted() {
        for (others, is_wild) in [
            (&[][..], false),
            (&[0, 1], false),
            (&[400, 450], false),
            // Ours is an hour behind, or ahead of, two others that agree.
            (&[3_600_000, 3_600_010], true),
            (&[-3_600_000, -3_600_010], true),
            // One of the others is far off.
            (&[3_600_000, 3], false),
            (&[-3_600_000, 3], false),
            // Of two clocks, the one ahead is distrusted.
            (&[3_600_000], false),
            (&[-3_600_000], true),
            (&[5, -5, 3_600_000, -3_600_000], false),
            (&[i64::MIN, i64::MIN], true),
        ] {
            assert_eq!(evaluate_skew(others, false).is_skewed, is_wild, "{others:?}");
        }
    }

    struct FakeClock(Instant, AtomicI64);

    impl Clock for FakeClock {
        fn is_steady(&self) -> bool {
            true
        }

        fn now(&self) -> Timestamp {
            let steps = self.1.load(Ordering::SeqCst);
            Timestamp((1_000_000 + self.0.elapsed().as_millis() as u64).saturating_add_signed(steps))
        }
    }

    fn run_check(watch: &ClockWatch, clock: &FakeClock, is_alone: bool) -> bool {
        watch.finish_round(ClockCheck::now(clock), clock.now(), is_alone)
    }

    #[tokio::test(start_paused = true)]
    async fn stepped_clock_is_unusable_until_rechecked() {
        let watch = ClockWatch::new();
        let clock = FakeClock(Instant::now(), AtomicI64::new(0));
        assert_eq!(watch.log_timestamp(&clock), Err(ClockError::Unchecked));
        assert!(!run_check(&watch, &clock, false), "there are no samples");
        watch.record_sample(2, Some(0));
        assert!(run_check(&watch, &clock, false));
        tokio::time::advance(Duration::from_secs(3)).await;
        assert_eq!(watch.log_timestamp(&clock), Ok(Timestamp(1_003_000)));
        for (step, is_small) in
            [(SKEW_MAX_MS, true), (SKEW_MAX_MS + 1, false), (-SKEW_MAX_MS, true), (-SKEW_MAX_MS - 1, false)]
        {
            clock.1.store(step, Ordering::SeqCst);
            assert_eq!(watch.log_timestamp(&clock).is_ok(), is_small, "{step}");
        }
        // The task that runs the checks is woken, and drops the samples from before the step.
        watch.stepped.notified().await;
        let now = clock.now();
        assert!(watch.lock().last_check.is_some_and(|judged| judged.has_stepped(now)));
        watch.lock().reset_samples();
        watch.record_peer_sample(3, Some(0));
        assert!(!run_check(&watch, &clock, false), "there are no samples since the step");
        assert_eq!(watch.log_timestamp(&clock), Err(ClockError::Unchecked));
        watch.record_sample(2, Some(600));
        assert!(run_check(&watch, &clock, false));
        assert_eq!(watch.log_timestamp(&clock), Ok(clock.now()), "of two clocks, the one that is behind counts");
        watch.record_sample(2, Some(-600));
        run_check(&watch, &clock, false);
        assert_eq!(watch.log_timestamp(&clock), Err(ClockError::Skewed));
    }

    #[tokio::test(start_paused = true)]
    async fn unsampled_clock_is_trusted_only_when_alone() {
        let watch = ClockWatch::new();
        let clock = FakeClock(Instant::now(), AtomicI64::new(0));
        tokio::time::advance(1_000 * SAMPLE_AGE_MAX).await;
        assert!(!run_check(&watch, &clock, false) && watch.log_timestamp(&clock).is_err());
        let alone = ClockWatch::new();
        assert!(run_check(&alone, &clock, true) && alone.log_timestamp(&clock).is_ok());
        alone.record_sample(2, Some(-600));
        assert!(!run_check(&alone, &clock, false) && alone.log_timestamp(&clock).is_err(), "the peer disagrees");
    }

    #[tokio::test(start_paused = true)]
    async fn slow_sample_counts_with_a_wider_tolerance() {
        for (ahead, counted) in [(250, 0), (700, 400), (-3_600_000, -3_599_700)] {
            let clock = FakeClock(Instant::now(), AtomicI64::new(10_000_000));
            let probe = OffsetProbe::begin(&clock);
            let halfway = clock.now().0 + 500;
            tokio::time::advance(Duration::from_secs(1)).await;
            assert_eq!(probe.end(&clock, halfway.saturating_add_signed(ahead)), Some(counted));
        }
    }

    #[tokio::test(start_paused = true)]
    async fn a_clock_that_is_off_stays_distrusted_while_there_are_no_samples() {
        let watch = ClockWatch::new();
        let clock = FakeClock(Instant::now(), AtomicI64::new(0));
        watch.record_sample(2, Some(-600));
        assert!(run_check(&watch, &clock, false) && watch.skew_status().is_skewed);
        tokio::time::advance(SAMPLE_AGE_MAX).await;
        assert!(run_check(&watch, &clock, false) && watch.skew_status().is_skewed);
    }

    #[tokio::test(start_paused = true)]
    async fn sample_is_discarded_if_clock_steps() {
        let clock = FakeClock(Instant::now(), AtomicI64::new(0));
        let reading = OffsetProbe::begin(&clock);
        clock.1.store(3_600_000, Ordering::SeqCst);
        assert_eq!(reading.end(&clock, 1_000_000), None);
        assert_eq!(OffsetProbe::begin(&clock).end(&clock, 4_600_007), Some(7));
    }

    #[tokio::test(start_paused = true)]
    async fn only_nodes_without_recent_sample_are_polled() {
        let watch = ClockWatch::new();
        watch.record_sample(2, Some(7));
        watch.record_sample(3, None);
        assert_eq!(watch.nodes_to_poll([2, 3, 4].into_iter()), [3, 4]);
        tokio::time::advance(INTERVAL).await;
        assert_eq!(watch.nodes_to_poll([2, 3, 4].into_iter()), [2, 3, 4]);
    }

    #[tokio::test(start_paused = true)]
    async fn jumped_clock_is_trusted_once_reverted_or_confirmed() {
        for leap in [7_200_000, -600_000] {
            let watch = ClockWatch::new();
            let clock = FakeClock(Instant::now(), AtomicI64::new(0));
            let set = |step: i64, other_ahead: Option<i64>| {
                clock.1.store(step, Ordering::SeqCst);
                watch.lock().reset_samples();
                watch.record_sample(2, other_ahead);
                run_check(&watch, &clock, other_ahead.is_none());
                watch.log_timestamp(&clock).is_ok()
            };
            assert!(set(0, None));
            assert!(!set(leap, None), "a lone node distrusts a clock jump");
            assert_eq!((watch.reported_time(&clock), watch.jump_ms(&clock)), (Timestamp(1_000_000), Some(leap)));
            assert!(!set(leap, Some(-leap)), "a jump that the peer contradicts is distrusted");
            watch.record_sample(3, Some(0));
            assert!(
                run_check(&watch, &clock, false) && watch.log_timestamp(&clock).is_err(),
                "the clock stays distrusted after one of two nodes restarts"
            );
            assert!(set(0, None), "the restored clock is trusted");
            assert!(set(leap, Some(3)), "a jump that the peer confirms is trusted");
            assert!(set(leap + JUMP_MIN_MS, None), "a small correction is trusted");
        }
    }

    #[test]
    fn a_clock_is_trusted_again_only_when_it_is_well_within_the_limit() {
        assert!(evaluate_skew(&[-501, -501], false).is_skewed);
        assert!(!evaluate_skew(&[-499, -499], false).is_skewed);
        assert!(evaluate_skew(&[-251, -251], true).is_skewed);
        assert!(!evaluate_skew(&[-250, -250], true).is_skewed);
        assert_eq!(evaluate_skew(&[-251, -251], true).ahead_ms, 251);
    }
}
