//! Process pauses, as from SIGSTOP or a stalled virtual machine: the clock advances, but no task runs. Afterwards all
//! timers that have expired fire at once.
//!
//! turmoil cannot suspend a host, so a pause starves the host's tasks instead. tokio's run queue is first in, first
//! out, and a step ends as soon as the clock has advanced by a tick. Filler tasks at the front of the queue advance the
//! clock, and every task that wakes up waits behind them. Tasks woken by the network would bypass that queue, so the
//! host's links must be held during the pause.

use std::cell::{Cell, RefCell};
use std::pin::pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use tokio::sync::Notify;

/// The longest pause. Every millisecond of it takes about 10 KB of memory.
pub(crate) const PAUSE_MAX: Duration = Duration::from_secs(10);
/// The number of tasks that tokio runs between two checks of its timers: its default `event_interval`.
const TASKS_PER_STEP: u128 = 61;

/// Pauses the process on one host.
pub(crate) struct Pauser {
    tick: Duration,
    requested: Cell<Option<Duration>>,
    request: Notify,
    latest: RefCell<Pause>,
}

/// One pause. It also ends when the process restarts.
#[derive(Debug, Clone, Default)]
pub(crate) struct Pause(Arc<AtomicBool>);

impl Pause {
    pub(crate) fn is_active(&self) -> bool {
        self.0.load(Ordering::Relaxed)
    }

    pub(crate) fn end(&self) {
        self.0.store(false, Ordering::Relaxed);
    }
}

impl Pauser {
    /// `tick` is the length of a simulation step.
    pub(crate) fn new(tick: Duration) -> Self {
        Self { tick, requested: Cell::new(None), request: Notify::new(), latest: RefCell::default() }
    }

    /// Runs a host's main future. A pause stops it and all tasks of the host.
    pub(crate) async fn run<T>(&self, process: impl Future<Output = T>) -> T {
        self.latest.borrow().end();
        let mut process = pin!(process);
        loop {
            tokio::select! {
                biased;
                () = self.request.notified() => {}
                output = &mut process => return output,
            }
            if let Some(span) = self.requested.take() {
                self.starve(span).await;
            }
        }
    }

    /// Pauses the process from the next step on, for at most `span`.
    pub(crate) fn pause(&self, span: Duration) -> Pause {
        let pause = Pause(Arc::new(AtomicBool::new(true)));
        self.latest.replace(pause.clone());
        self.requested.set(Some(span));
        self.request.notify_one();
        pause
    }

    pub(crate) fn is_paused(&self) -> bool {
        self.latest.borrow().is_active()
    }

    async fn starve(&self, span: Duration) {
        let mut last = None;
        for index in 0..span.as_nanos().div_ceil(self.tick.as_nanos()) * TASKS_PER_STEP {
            let tick = self.tick;
            let pause = self.latest.borrow().clone();
            last = Some(tokio::spawn(async move {
                if index.is_multiple_of(TASKS_PER_STEP) && pause.is_active() {
                    tokio::time::advance(tick).await;
                }
            }));
        }
        if let Some(last) = last {
            last.await.expect("a filler task neither panics nor is aborted");
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::rc::Rc;
    use std::sync::Mutex;

    /// Runs a task that wakes every 10 ms, and pauses it at 25 ms for 100 ms. Returns the times at which it woke up, in
    /// milliseconds on the host's clock.
    fn wake_ups(tick_ms: u64, resume_at_ms: u128) -> Vec<u128> {
        let tick = Duration::from_millis(tick_ms);
        let mut sim = turmoil::Builder::new().tick_duration(tick).build();
        let pauser = Rc::new(Pauser::new(tick));
        let times = Arc::new(Mutex::new(Vec::new()));
        let host = pauser.clone();
        let recorded = times.clone();
        sim.client("host", async move {
            let start = tokio::time::Instant::now();
            let task = tokio::spawn(async move {
                for _ in 0..5 {
                    tokio::time::sleep(Duration::from_millis(10)).await;
                    assert_eq!(turmoil::elapsed(), start.elapsed(), "the host's clock must not drift");
                    recorded.lock().expect("no holder of this lock panics").push(start.elapsed().as_millis());
                }
            });
            Ok(host.run(task).await?)
        });
        let mut pause = Pause::default();
        while !sim.step().expect("the host does not fail") {
            match sim.elapsed().as_millis() {
                25 => pause = pauser.pause(Duration::from_millis(100)),
                now if now == resume_at_ms => pause.end(),
                _ => {}
            }
        }
        times.lock().expect("no holder of this lock panics").clone()
    }

    #[test]
    fn timers_fire_late_after_a_pause() {
        assert_eq!(wake_ups(1, 125), [10, 20, 125, 135, 145]);
        assert_eq!(wake_ups(5, 125), [10, 20, 125, 135, 145]);
    }

    #[test]
    fn pause_can_end_early() {
        assert_eq!(wake_ups(1, 60), [10, 20, 60, 70, 80]);
    }
}
