//! The liveness mode: a fault never heals, and a healthy quorum must sell all the same.
//!
//! The bounds hold for the default settings, which the sale's cluster does not have, so this mode has its own
//! `cluster`. `faults` breaks it, and `buyers` buy in every group over HTTP and never retry. In half of the runs, all
//! groups are quiescent when the fault begins. Each run ends with `stopping`. The `disaster` mode tests
//! continuous backup on the same cluster.

mod archive;
mod buyers;
mod cluster;
mod disaster;
mod faults;
mod mixed_disaster;
mod stopping;

use crate::clock::{EPOCH, LOG_TIME_AHEAD_MAX};
use crate::options::Options;
use crate::options::lasting::{Disaster, LastingFault};
use crate::plant::Plant;
use crate::restore::Outcome;
use crate::trace::Trace;
use buyers::{Buyers, Stage};
use cluster::{Cluster, GROUPS};
use faults::Expectation;
use std::cell::RefCell;
use std::rc::Rc;
use std::time::Duration;
use vestibule_engine::GroupId;

/// How long the cluster may take to put its performances on sale, and the buyers to finish.
const STAGE_MAX: Duration = Duration::from_secs(120);
/// Idle groups become quiescent in this time.
const WARM_UP: Duration = Duration::from_secs(3);
/// How long sales must continue after they have resumed. A node that stepped down may lead again sooner.
const WATCH: Duration = Duration::from_secs(12);
/// Every purchase that begins in this last part of the run must succeed.
const STEADY: Duration = Duration::from_secs(6);

/// What a run on this cluster checks.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Mode {
    Lasting(LastingFault),
    Disaster(Disaster),
}

impl Mode {
    /// Whether the checks require that leaders stay, or choose replicas in advance. Other modes balance automatically.
    fn needs_fixed_placement(self) -> bool {
        use LastingFault::{GatewayLink, SlowDisks, SlowGateway, TunedDisks, TunedLinks};
        matches!(
            self,
            Self::Disaster(_) | Self::Lasting(GatewayLink | SlowGateway | SlowDisks | TunedDisks | TunedLinks)
        )
    }
}

/// Why the mode has failed.
enum Failure {
    Panic(String),
    Violation(String),
}

struct Run<'a> {
    plant: &'a mut Plant,
    cluster: Rc<Cluster>,
    buyers: Rc<Buyers>,
}

/// Replaces the sale's cluster, and runs the mode. The outer error is a panic, and the inner one a violation.
pub(crate) fn run(
    mode: Mode,
    options: &Options,
    plant: &mut Plant,
    trace: &Trace,
) -> Result<Result<(), String>, String> {
    plant.kill_all();
    let cluster = Cluster::start(mode, options, plant, trace);
    let buyers = Buyers::start(cluster.clone(), plant);
    let mut run = Run { plant, cluster, buyers };
    let (name, result) = match mode {
        Mode::Lasting(fault) => (fault.name(), run.check(fault).and_then(|()| run.check_ok_to_stop())),
        Mode::Disaster(kind) => (kind.name(), run.check_disaster(kind)),
    };
    match result {
        Ok(()) => Ok(Ok(())),
        Err(Failure::Violation(what)) => Ok(Err(format!("{name}: {what}"))),
        Err(Failure::Panic(what)) => Err(what),
    }
}

fn require(holds: bool, what: impl FnOnce() -> String) -> Result<(), Failure> {
    if holds { Ok(()) } else { Err(Failure::Violation(what())) }
}

impl Run<'_> {
    fn check(&mut self, fault: LastingFault) -> Result<(), Failure> {
        self.wait_until_idle()?;
        if self.cluster.dice().percent(50) {
            self.buyers.stage.set(Stage::Buying);
        }
        self.wait(WARM_UP + self.cluster.dice().millis(0..=1_000))?;

        let terms = self.cluster.terms();
        let expected = self.inject(fault)?;
        let begun = self.plant.elapsed();
        self.buyers.stage.set(Stage::Buying);
        self.wait(expected.recovery_max)?;
        while self.plant.elapsed() < begun + expected.recovery_max + WATCH {
            self.check_deposed(&expected)?;
            self.wait(Duration::from_millis(20))?;
        }
        let ended = self.plant.elapsed();
        self.buyers.stage.set(Stage::Verifying);
        self.wait_until_idle()?;

        self.check_sales(&expected, begun, ended)?;
        let now = self.cluster.terms();
        require(!expected.keeps_leaders || now == terms, || format!("the terms rose from {terms:?} to {now:?}"))
    }

    fn check_deposed(&self, expected: &Expectation) -> Result<(), Failure> {
        let Some(node) = expected.deposed else { return Ok(()) };
        (0..=GROUPS).map(GroupId).try_for_each(|group| {
            require(self.cluster.leader(group) != Some(node), || format!("the faulty node {node} leads {group}"))
        })
    }

    fn check_sales(&self, expected: &Expectation, begun: Duration, ended: Duration) -> Result<(), Failure> {
        let mut longest = Duration::ZERO;
        for group in self.buyers.groups() {
            let all = self.buyers.purchases.borrow();
            let purchases = all.iter().filter(|it| it.group == group && it.begun >= begun);
            let sales = purchases.clone().filter(|it| it.result.is_ok()).map(|it| it.ended.min(ended));
            let mut times: Vec<Duration> = sales.chain([begun, ended]).collect();
            times.sort_unstable();
            let gap = times.windows(2).map(|pair| pair[1] - pair[0]).max().unwrap_or_default();
            require(gap <= expected.recovery_max, || format!("{group} sold nothing for {gap:?}"))?;
            longest = longest.max(gap);
            if let Some(error) =
                purchases.filter(|it| it.begun + STEADY >= ended).find_map(|it| it.result.as_ref().err())
            {
                return Err(Failure::Violation(format!("a purchase in {group} failed after the recovery: {error}")));
            }
        }
        self.cluster.trace.note("world", format!("the longest time without a sale was {} ms", longest.as_millis()));
        Ok(())
    }

    /// Runs a task on a new host, which no fault affects.
    fn operate<T: 'static>(
        &mut self,
        host: &str,
        task: impl AsyncFnOnce(Rc<Cluster>) -> Outcome<T> + Clone + 'static,
    ) -> Result<T, Failure> {
        let result = Rc::new(RefCell::new(None));
        let shared = result.clone();
        self.cluster.add_host(self.plant, host, move |cluster| {
            let task = task.clone();
            let result = shared.clone();
            async move { task(cluster).await.map(|value| drop(result.replace(Some(value)))) }
        });
        self.wait_until(host, |_| result.borrow().is_some())?;
        Ok(result.take().expect("the task has finished"))
    }

    fn wait_until_idle(&mut self) -> Result<(), Failure> {
        self.wait_until(&format!("{:?}", self.buyers.stage.get()), |run| run.buyers.stage.get() == Stage::Idle)
    }

    fn wait_until(&mut self, what: &str, is_done: impl Fn(&Self) -> bool) -> Result<(), Failure> {
        let deadline = self.plant.elapsed() + STAGE_MAX;
        while !is_done(self) {
            require(self.plant.elapsed() < deadline, || format!("{what} took over {STAGE_MAX:?}"))?;
            self.wait(Duration::from_millis(20))?;
        }
        Ok(())
    }

    /// Lets time pass. Fails if a host reports an error, or log time is in the future.
    fn wait(&mut self, span: Duration) -> Result<(), Failure> {
        let until = self.plant.elapsed() + span;
        while self.plant.elapsed() < until {
            self.plant.step().map_err(Failure::Panic)?;
        }
        let ahead = self.cluster.log_time().saturating_sub(EPOCH + until);
        require(ahead <= LOG_TIME_AHEAD_MAX, || format!("log time is {ahead:?} ahead"))?;
        self.cluster.error.take().map_or(Ok(()), |error| Err(Failure::Violation(error)))
    }
}
