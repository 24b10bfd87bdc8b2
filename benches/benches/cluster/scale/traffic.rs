//! Buyers who hold and release seats, and a sample of their progress for every second.

use crate::buyers::Buyer;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::{Duration, Instant};
use tokio::task::JoinSet;
use vestibule_cluster::ProposeError;

/// The running load. Dropping it ends the buyers.
pub(super) struct Traffic {
    log: Arc<Log>,
    buyers: JoinSet<Result<(), ProposeError>>,
}

struct Log {
    begun: Instant,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    /// One entry for each second since the load began.
    seconds: Vec<Second>,
    answered: u64,
    /// All buyers send their next request at a multiple of this. Zero means at once.
    interval: Duration,
    is_finished: bool,
}

/// The requests that were answered in one second.
#[derive(Clone, Copy, Default)]
struct Second {
    answered: u32,
    longest_wait: Duration,
}

/// The result of the whole load.
pub(super) struct Summary {
    /// The whole seconds for which the load ran.
    pub(super) length: Duration,
    pub(super) answered: u64,
    pub(super) failures: Vec<ProposeError>,
    pub(super) longest_wait: Duration,
    /// For each second, the requests that were answered, and the longest wait in milliseconds.
    pub(super) rates: Vec<(Duration, f64)>,
    pub(super) waits: Vec<(Duration, f64)>,
}

impl Log {
    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().expect("no holder of this lock panics")
    }

    async fn wait_for_turn(&self) {
        let interval = self.lock().interval;
        if !interval.is_zero() {
            let turn = self.begun.elapsed().div_duration_f64(interval).ceil();
            tokio::time::sleep_until((self.begun + interval.mul_f64(turn)).into()).await;
        }
    }

    fn record(&self, wait: Duration) {
        let index = self.begun.elapsed().as_secs() as usize;
        let mut state = self.lock();
        if state.seconds.len() <= index {
            state.seconds.resize(index + 1, Second::default());
        }
        state.answered += 1;
        let second = &mut state.seconds[index];
        second.answered += 1;
        second.longest_wait = second.longest_wait.max(wait);
    }
}

/// A buyer stops at the first failure, because the seat may then stay held.
async fn buy(buyer: Buyer, log: Arc<Log>) -> Result<(), ProposeError> {
    while !log.lock().is_finished {
        log.wait_for_turn().await;
        let (hold, wait) = buyer.hold().await?;
        log.record(wait);
        log.wait_for_turn().await;
        log.record(buyer.release(hold).await?);
    }
    Ok(())
}

impl Traffic {
    pub(super) fn start(buyers: Vec<Buyer>) -> Self {
        let log = Arc::new(Log { begun: Instant::now(), state: Mutex::default() });
        let buyers = buyers.into_iter().map(|buyer| buy(buyer, log.clone())).collect();
        Self { log, buyers }
    }

    /// Makes each buyer send one request in each `interval`, or without a pause if that is zero.
    pub(super) fn set_interval(&self, interval: Duration) {
        self.log.lock().interval = interval;
    }

    pub(super) fn elapsed(&self) -> Duration {
        self.log.begun.elapsed()
    }

    /// The holds and releases that have succeeded so far.
    pub(super) fn answered(&self) -> u64 {
        self.log.lock().answered
    }

    /// Waits for the requests in flight, each of which has a timeout.
    pub(super) async fn finish(self) -> Summary {
        let length = Duration::from_secs(self.elapsed().as_secs());
        self.log.lock().is_finished = true;
        let failures = self.buyers.join_all().await.into_iter().filter_map(Result::err).collect();
        let state = self.log.lock();
        let series = |value: fn(&Second) -> f64| {
            let ends = (1..=length.as_secs()).map(Duration::from_secs);
            ends.zip(state.seconds.iter().map(value)).collect()
        };
        Summary {
            length,
            answered: state.answered,
            failures,
            longest_wait: state.seconds.iter().map(|second| second.longest_wait).max().unwrap_or_default(),
            rates: series(|second| f64::from(second.answered)),
            waits: series(|second| second.longest_wait.as_secs_f64() * 1_000.0),
        }
    }
}
