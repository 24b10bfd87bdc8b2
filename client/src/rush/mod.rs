//! The load generator (`vestibule rush`): simulated buyers over real HTTP, with consistency checks on all responses.
//!
//! ```text
//!   buyers ─┬─ guest ─ join ─ poll … poll ─ claim ─ get seats ─ hold ─ order ─ pay     one task per buyer
//!           └──────────────── record of all responses ──────┐
//!   monitor ── public status, twice a second ───────────────┼──▶ reconcile ──▶ RushReport
//!   before and after ── every seat, every paid order ───────┘
//! ```
//!
//! All buyers start at once, and **`concurrency` limits the requests in flight**, not the number of buyers: a queuing
//! buyer has no request in flight between polls. So 10,000 buyers form a queue of 10,000 at any concurrency, as in a
//! real sale. Time spent waiting for a request slot does not count towards a step's latency.
//!
//! A buyer's script (how many seats, and whether to pay, be declined or give up) depends only on the seed and the
//! buyer's number; the outcome also depends on other buyers. Buyers who disconnect leave their hold and session to
//! expire. With [`Absences`], some buyers drop out before holding a seat, and some miss their turn and rejoin. With
//! [`Redirects`], buyers pay on the sandbox's page, provider webhooks are unreliable, and some buyers leave before or
//! after paying. With a [`tout`](RushOptions::tout), more buyers belong to one person, whom staff may exclude meanwhile.
//!
//! Afterwards, the recorded responses are compared with the state that the public API reports. Each check reports how
//! many observations it examined, because a check with no observations passes trivially.
//!
//! In reading order: [`options`](RushOptions); `script`, `absence`, `redirect` and `tout` (buyer behaviour); `buyer`, `journey`
//! and `payment_page` (their steps); `stock` (cached seat states); `record` (all responses); `settling` (waits for
//! pending payments); `final_checks` and `check_input` (the final state); `reconcile` and `payment_checks` (the
//! invariants); `report` and `redirect_report`. `ramp` and `timeline` serve `vestibule rehearse`.

mod absence;
mod args;
mod arrival;
mod buyer;
mod check_input;
mod clock;
mod final_checks;
mod journey;
mod monitor;
mod payment_checks;
mod payment_page;
mod percent;
mod ramp;
mod reconcile;
mod record;
mod redirect;
mod redirect_report;
mod report;
mod script;
mod settling;
mod stock;
mod tally;
mod timeline;
mod tout;

pub use absence::{AbsenceArgs, Absences};
pub use args::RushArgs;
pub use percent::Percent;
pub use ramp::run_ramped;
pub use redirect::{RedirectArgs, Redirects};
pub use redirect_report::{RedirectReport, RedirectStats};
pub use report::{Check, Outcome, RushReport, SeatStats, Step, StepStats, Violation};
pub use tally::SeatTally;
pub use timeline::{Timeline, TimelineSecond};
pub use tout::{TOUT_BUYERS_MAX, ToutStats};

use crate::client::Connector;
use crate::{Client, Error, Settings, ShowtimeId, endpoints};
use bytes::Bytes;
use indicatif::{ProgressBar, ProgressStyle};
use record::Record;
use report::StepLatencies;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use stock::SeatCache;
use tokio::sync::{Semaphore, watch};
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep};

/// The pause between seat snapshots before the buyers start.
const INITIAL_SNAPSHOT_PAUSE: Duration = Duration::from_secs(1);
/// The initial backoff after a call has exhausted its own retries. It doubles up to the maximum.
const RETRY_PAUSE_MIN: Duration = Duration::from_millis(500);
const RETRY_PAUSE_MAX: Duration = Duration::from_secs(4);

/// Load test options.
#[derive(Debug, Clone)]
pub struct RushOptions {
    /// The showtime.
    pub showtime: ShowtimeId,
    /// The number of buyers.
    pub buyers: u32,
    /// The number of further buyers who belong to a tout, at most [`TOUT_BUYERS_MAX`]. With any, staff may exclude buyers
    /// and refund orders during the run, as if `not_alone` were set.
    pub tout: u32,
    /// How many requests are in flight at once.
    pub concurrency: u32,
    /// The share of buyers, 0 to 1, who give up their held seats. Half release the hold, and half let it expire.
    pub abandon: f64,
    /// The share of buyers, 0 to 1, whose card is declined: half try another one, half cancel the order.
    pub decline: f64,
    /// The seed of all random choices.
    pub seed: u64,
    /// How long buyers, and the final checks, wait for held seats to be released.
    pub wait_expiry: Duration,
    /// Unfinished buyers are stopped after this time.
    pub time_limit: Duration,
    /// How long a buyer retries while no gateway answers.
    pub outage_max: Duration,
    /// The maximum staleness of a gateway's reads. Commands never use stale data.
    pub staleness_max: Duration,
    /// Allows for concurrent purchases by others: their held or sold seats are not violations.
    pub not_alone: bool,
}

impl RushOptions {
    /// The default options, with 2,000 buyers.
    pub fn new(showtime: ShowtimeId) -> Self {
        Self {
            showtime,
            buyers: 2_000,
            tout: 0,
            concurrency: 200,
            abandon: 0.10,
            decline: 0.05,
            seed: 1,
            wait_expiry: Duration::from_secs(90),
            time_limit: Duration::from_secs(1_800),
            outage_max: Duration::from_secs(60),
            staleness_max: Duration::from_secs(10),
            not_alone: false,
        }
    }

    /// Client settings with timeouts long enough for a leader election.
    pub fn client_settings(&self) -> Settings {
        Settings {
            attempt_timeout: Duration::from_secs(10),
            call_timeout: Duration::from_secs(30),
            attempts_max: 10,
            idle_connections_max: self.concurrency as usize,
            ..Settings::default()
        }
    }
}

/// A progress bar for [`run`]; `ProgressBar::hidden()` shows nothing.
pub fn progress_bar(buyers: u32) -> ProgressBar {
    let bar = ProgressBar::new(u64::from(buyers));
    // The template is a constant. If parsing fails, the bar keeps its default style.
    if let Ok(style) = ProgressStyle::with_template("{elapsed_precise} {bar:30} {pos}/{len} buyers done  {msg}") {
        bar.set_style(style);
    }
    bar
}

/// Runs a load test without dropouts and checks the results. `Err` means that it could not start; later failures are in
/// the report.
pub async fn run<C: Connector>(
    client: Client<C>,
    options: RushOptions,
    progress: ProgressBar,
) -> Result<RushReport, Error> {
    run_with(client, options, Absences::default(), progress).await
}

/// Like [`run`], with buyers who drop out or miss their turn.
pub async fn run_with<C: Connector>(
    client: Client<C>,
    options: RushOptions,
    absences: Absences,
    progress: ProgressBar,
) -> Result<RushReport, Error> {
    Ok(run_with_redirects(client, options, absences, Redirects::default(), progress).await?.rush)
}

/// Like [`run_with`], with buyers who pay on the provider's page.
pub async fn run_with_redirects<C: Connector>(
    client: Client<C>,
    options: RushOptions,
    absences: Absences,
    redirects: Redirects,
    progress: ProgressBar,
) -> Result<RedirectReport, Error> {
    run_to_end(LoadTest::start(client, options, absences, redirects, progress).await?).await
}

async fn run_to_end<C: Connector>(rush: LoadTest<C>) -> Result<RedirectReport, Error> {
    let rush = Arc::new(rush);
    // Fail on an invalid organiser token before anything is bought.
    settling::fetch_ledger_snapshot(&rush).await?;
    journey::probe_admission_control(&rush).await?;
    // The set stops the monitor if this future is dropped.
    let mut monitor = JoinSet::new();
    monitor.spawn(monitor::watch(rush.clone()));
    tokio::select! {
        biased;
        () = rush.record_timeline() => {}
        () = rush.keep_buyers_spread() => {}
        () = rush.run_buyers() => {}
    }
    let buying = rush.started.elapsed();
    if let Some(ramp) = &rush.ramp {
        ramp.timeline.finish();
        ramp.timeline.wait_for_staff().await;
    }
    settling::wait_for_payments(&rush).await;
    final_checks::wait_for_expiry(&rush).await;
    rush.stop.send_replace(true);
    if let Some(Err(panic)) = monitor.join_next().await {
        rush.record().unexpected(format!("the monitor failed: {panic}"));
    }
    let report = final_checks::run_final_checks(&rush, buying).await;
    rush.progress.finish_and_clear();
    let redirects = rush.redirects.is_enabled().then(|| RedirectStats::new(&rush.record().visits));
    Ok(RedirectReport { rush: report, redirects })
}

/// State that all buyers share.
struct LoadTest<C> {
    client: Client<C>,
    options: RushOptions,
    absences: Absences,
    redirects: Redirects,
    ramp: Option<ramp::Ramp<C>>,
    progress: ProgressBar,
    started: Instant,
    /// Whether the sale has a queue.
    has_queue: bool,
    /// Whether queue positions follow join order.
    fifo: bool,
    seats_per_hold_max: u32,
    request_slots: Semaphore,
    seat_cache: Mutex<SeatCache>,
    record: Mutex<Record>,
    steps: Mutex<StepLatencies>,
    outcomes: Mutex<BTreeMap<Outcome, u64>>,
    /// True once the time limit is reached: waiting buyers stop.
    time_limit_reached: watch::Sender<bool>,
    /// True once the load test is over: the monitor stops.
    stop: watch::Sender<bool>,
}

impl<C: Connector> LoadTest<C> {
    /// Creates the shared state and takes a seat snapshot before the first buyer starts.
    async fn start(
        client: Client<C>,
        options: RushOptions,
        absences: Absences,
        redirects: Redirects,
        progress: ProgressBar,
    ) -> Result<Self, Error> {
        let status = client.call(&endpoints::GET_LINE, &options.showtime).await?;
        let stock = Self::fetch_initial_seats(&client, &options).await?;
        let record = Record { initial_seats: stock.states(), ..Record::default() };
        Ok(Self {
            has_queue: status.method != "passthrough",
            fifo: status.method == "fifo",
            seats_per_hold_max: status.max_seats_per_hold,
            request_slots: Semaphore::new(options.concurrency.max(1) as usize),
            client,
            options,
            absences,
            redirects,
            ramp: None,
            progress,
            started: Instant::now(),
            seat_cache: Mutex::new(stock),
            record: Mutex::new(record),
            steps: Mutex::new(StepLatencies::default()),
            outcomes: Mutex::new(BTreeMap::new()),
            time_limit_reached: watch::Sender::new(false),
            stop: watch::Sender::new(false),
        })
    }

    /// Fetches the seats until two responses match, because a recent sale may not be visible yet.
    async fn fetch_initial_seats(client: &Client<C>, options: &RushOptions) -> Result<SeatCache, Error> {
        let mut stock = SeatCache::new(&fetch_seats(client, &options.showtime, None).await?)?;
        let deadline = Instant::now() + options.staleness_max;
        while Instant::now() < deadline {
            sleep(INITIAL_SNAPSHOT_PAUSE.min(options.staleness_max)).await;
            let again = SeatCache::new(&fetch_seats(client, &options.showtime, None).await?)?;
            let same = again.states() == stock.states();
            stock = again;
            if same {
                break;
            }
        }
        Ok(stock)
    }

    /// Runs all buyers until they finish or the time limit is reached.
    async fn run_buyers(self: &Arc<Self>) {
        let mut buyers = JoinSet::new();
        let touts = self.options.buyers..self.options.all_buyers();
        for number in touts.chain(0..self.options.buyers) {
            buyers.spawn(journey::run(self.clone(), number));
        }
        let limit = sleep(self.options.time_limit);
        tokio::pin!(limit);
        loop {
            tokio::select! {
                done = buyers.join_next() => match done {
                    None => break,
                    Some(Ok(outcome)) => self.record_outcome(outcome),
                    Some(Err(error)) if error.is_cancelled() => self.record_outcome(Outcome::Unfinished),
                    Some(Err(panic)) => self.record().unexpected(format!("a buyer failed: {panic}")),
                },
                () = &mut limit => {
                    // Buyers in the middle of a purchase may finish it.
                    if self.time_limit_reached.send_replace(true) {
                        buyers.abort_all();
                    }
                    limit.as_mut().reset(Instant::now() + self.options.outage_max);
                }
            }
        }
    }

    fn record_outcome(&self, outcome: Outcome) {
        *lock(&self.outcomes).entry(outcome).or_default() += 1;
        self.progress.inc(1);
    }

    /// Waits for a request slot, then makes the call and records its latency. Returns the result with its send and
    /// receive times.
    async fn step<T>(&self, step: Step, call: impl IntoFuture<Output = T>) -> (T, Instant, Instant) {
        let ready = Instant::now();
        // The semaphore is never closed.
        let slot = self.request_slots.acquire().await;
        let sent = Instant::now();
        let answer = call.await;
        let acked = Instant::now();
        drop(slot);
        lock(&self.steps).add(step, acked - sent);
        self.ramp.iter().for_each(|ramp| ramp.timeline.add(step, sent - ready, acked - sent));
        (answer, sent, acked)
    }

    /// Like [`step`](Self::step), but retries transient errors with exponential backoff, respecting `Retry-After`. The
    /// returned send time is that of the first attempt.
    async fn step_with_retry<T, F>(
        &self,
        step: Step,
        mut call: impl FnMut() -> F,
    ) -> (Result<T, Error>, Instant, Instant)
    where
        F: IntoFuture<Output = Result<T, Error>>,
    {
        let (mut answer, first_sent, mut last_acked) = self.step(step, call()).await;
        let mut out_since = first_sent;
        let mut pause = RETRY_PAUSE_MIN;
        while let Err(error) = &answer {
            let problem = error.problem();
            // Rate limiting shows that the gateway is up, so it does not count as an outage.
            if problem.is_some_and(|problem| problem.status == 429) {
                out_since = Instant::now();
            }
            let again = error.is_outcome_unknown() || error.is_worth_repeating();
            if !again || out_since.elapsed() > self.options.outage_max {
                break;
            }
            let asked = problem.and_then(|problem| problem.retry_after).unwrap_or_default();
            sleep(pause.max(asked).mul_f64(1.0 + self.client.random_fraction() / 2.0)).await;
            pause = (pause * 2).min(RETRY_PAUSE_MAX);
            let (retried, _, acked) = self.step(step, call()).await;
            answer = retried;
            last_acked = acked;
        }
        (answer, first_sent, last_acked)
    }

    /// Sleeps, but not past the time limit. Returns whether to continue.
    async fn pause(&self, span: Duration) -> bool {
        let mut closing = self.time_limit_reached.subscribe();
        tokio::select! {
            () = sleep(span) => {}
            _ = closing.wait_for(|closing| *closing) => {}
        }
        !*self.time_limit_reached.borrow()
    }

    fn seat_cache(&self) -> MutexGuard<'_, SeatCache> {
        lock(&self.seat_cache)
    }

    fn record(&self) -> MutexGuard<'_, Record> {
        lock(&self.record)
    }

    /// Whether staff may give turns back, which puts places ahead of the queue's cursor again.
    fn may_restore_turns(&self) -> bool {
        self.options.tout > 0 && !self.client.is_rehearsing()
    }

    /// Whether buyers should stop waiting: no seat is free, and none can come back or has done so for `wait_expiry`.
    fn is_sold_out(&self) -> bool {
        let stock = self.seat_cache();
        let counts = stock.counts();
        let none_for = stock.empty_since().map(|since| since.elapsed());
        // A tout's seats come back if he is excluded.
        let may_come_back = counts.held > 0 || self.options.tout > 0;
        !stock.has_any_left() && (!may_come_back || none_for.is_some_and(|span| span >= self.options.wait_expiry))
    }
}

/// Fetches the seats unparsed, for the faster parser in [`stock`].
async fn fetch_seats<C: Connector>(
    client: &Client<C>,
    showtime: &ShowtimeId,
    since: Option<u64>,
) -> Result<Bytes, Error> {
    client.call(&endpoints::GET_SEATS, showtime).optional_query("since", since).bytes().await
}

/// Locks a mutex and ignores poisoning, because the recorded data is still valid after another task panics.
fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
