//! Buyers who hold and release seats without a pause, and a sample of their progress for every second.

use crate::buyers::Buyer;
use crate::chart::Series;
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
    pub(super) series: Vec<Series>,
}

impl Log {
    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().expect("no holder of this lock panics")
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
        let (hold, wait) = buyer.hold().await?;
        log.record(wait);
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
        let series = |name, height, value: fn(&Second) -> f64| {
            let ends = (1..=length.as_secs()).map(Duration::from_secs);
            Series { name, height, points: ends.zip(state.seconds.iter().map(value)).collect() }
        };
        Summary {
            length,
            answered: state.answered,
            failures,
            longest_wait: state.seconds.iter().map(|second| second.longest_wait).max().unwrap_or_default(),
            series: vec![
                series("Holds and releases a second", 220.0, |second| f64::from(second.answered)),
                series("Longest wait, ms", 54.0, |second| second.longest_wait.as_secs_f64() * 1_000.0),
            ],
        }
    }
}
