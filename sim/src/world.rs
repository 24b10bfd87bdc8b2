//! A whole run: the cluster, its clients and the injected faults.
//!
//! ```text
//!   opening ──▶ sale with faults ──▶ quiet period ──▶ closing ──▶ power cut ──▶ idle ──▶ gateway check
//!       in every step of the simulation, the machines run and then the checkers
//! ```
//!
//! After the faults end, each of these must succeed within a minute:
//!
//! 1. Every showtime serves again, and all due refunds are paid.
//! 2. All replicas are equal. With automatic balancing, the nodes are then balanced.
//! 3. All nodes lose power, and the cluster recovers its state.
//! 4. Deadlines are processed while no client sends requests.
//! 5. Each gateway shows the last event of every showtime.
//! 6. Relays have acknowledged every event, and no dead letters remain.
//! 7. If a backup was taken, a cluster restored from it has every order that was completed before.

mod box_office;
mod health;
mod observe;
mod summary;

pub use summary::Summary;

use crate::back_office;
use crate::checkers::replica::Running;
use crate::checkers::timely::{Timely, time_of};
use crate::checkers::{self, Observation, Panel, Violation};
use crate::dice::Dice;
use crate::director::{Director, Halt};
use crate::extension::{Extensions, FirstHostError};
use crate::faults::Faults;
use crate::history::History;
use crate::kind::Kind;
use crate::liveness;
use crate::names::BROWSERS_HOST;
use crate::options::Options;
use crate::plan::Plan;
use crate::plant::Plant;
use crate::relays::Relays;
use crate::restore::Restore;
use crate::scan;
use crate::sentence::Meaning;
use crate::trace::{Annotation, Trace};
use crate::upgrade::Upgrades;
use crate::web::webhooks::Webhooks;
use crate::workload::{Shop, Stage};
use box_office::BoxOfficeCases;
use health::HealthTracker;
use std::collections::BTreeMap;
use std::time::Duration;
use vestibule_engine::GroupId;
use vestibule_raft::types::NodeId;

/// Scenario times are measured from the start of this stage.
pub(crate) const SALE: &str = "sale";
const LULL: &str = "quiet period";
const CLOSING: &str = "closing";
/// After the last request, the run waits for all deadlines that fall within this period.
const QUIET: Duration = Duration::from_secs(3);
/// How long the cluster may take to form and to put everything on sale.
const OPENING_MAX: Duration = Duration::from_secs(60);
/// How long a scenario's sale may run until enough is sold and each kind of fault has occurred once.
const CHAOS_MAX: Duration = Duration::from_secs(120);
/// The same for a seed. If few seats are left, visitors can need minutes to pay once. With slow snapshots, replacing
/// damaged nodes can keep the operator from other tasks for as long. In a scenario, such a delay is more likely a mistake.
const SALE_MAX: Duration = Duration::from_secs(600);
/// When fault injection ended, if it has.
pub(crate) fn end_of_faults(trace: &Trace) -> Option<Duration> {
    trace.beginning_of(LULL).or_else(|| trace.beginning_of(CLOSING))
}

/// Why a run failed.
#[derive(Debug, Clone, thiserror::Error)]
pub enum Failure {
    /// An invariant does not hold.
    #[error("violation: {0}")]
    Violation(#[from] Violation),
    /// Something did not happen in time.
    #[error("not in time: {0}")]
    TooLate(String),
    /// The code under test panicked.
    #[error("panic: {0}")]
    Panic(String),
    /// The run is inconclusive.
    #[error("inconclusive: {0}")]
    Void(String),
}

/// Drives one simulation run.
pub struct World {
    options: Options,
    /// The shard groups, planned ones included.
    groups: u32,
    plan: Plan,
    trace: Trace,
    plant: Plant,
    faults: Faults,
    upgrades: Upgrades,
    relays: Relays,
    restore: Option<std::rc::Rc<Restore>>,
    shop: Shop,
    checkers: Panel,
    timely: Timely,
    weather: HealthTracker,
    director: Director,
    complaint: FirstHostError,
    webhooks: Webhooks,
    box_office: BoxOfficeCases,
    /// When replicas may be compared next.
    next_comparison: Duration,
    /// Each node's start count, and the next log index to read in each of its groups.
    log_cursors: BTreeMap<NodeId, (u64, BTreeMap<GroupId, u64>)>,
    /// The error of a node that could not read its own log.
    log_read_error: Option<String>,
    happenings: usize,
    visits: usize,
    /// The groups' Raft terms at the start of the period in which leaders must not change.
    terms: BTreeMap<GroupId, u64>,
    summary: Summary,
}

impl World {
    /// Sets everything up; nothing has happened yet.
    pub fn new(options: Options, trace: Trace) -> Self {
        Self::of(Plan::of(options), Extensions::default(), trace)
    }

    /// Sets up a run with scenario steps, custom hosts and custom checkers.
    pub(crate) fn of(plan: Plan, mut own: Extensions, trace: Trace) -> Self {
        let options = plan.options.clone();
        let mut dice = Dice::new(options.seed, "world");
        let mut shop = Shop::new(History::new(trace.clone()));
        shop.is_organiser_idle = plan.is_organiser_idle;
        shop.needs_receipts = plan.backup_at.is_some();
        shop.clerks = plan.clerks;
        shop.has_staff = plan.has_staff;
        shop.tour = plan.tour;
        shop.has_small_ballot = plan.has_small_ballot;
        shop.tout_tours = plan.tout_tours;
        plan.adapter.into_iter().for_each(|service| shop.web.books.use_fake(service));
        if let count @ 1.. = plan.browsers {
            own.workloads.push((BROWSERS_HOST, Box::new(move |site| Box::pin(crate::browsers::run(site, count)))));
        }
        let mut plant = Plant::new(&options, &trace, &shop, dice.number());
        plant.machines.values().for_each(|machine| machine.configure(plan.replace_dead_after, plan.has_names));
        let complaint = own.add_hosts(&mut plant, &options, &shop, &trace);
        let relays = Relays::new(&options, &mut plant, &shop.history);
        let founders = || (1..=options.nodes).map(crate::names::address).collect();
        let restore = plan.backup_at.map(|_| Restore::new(options.seed, founders(), &mut plant, &trace));
        let director = Director::new(&plan, &mut plant, &shop, &trace);
        let mut checkers = checkers::all();
        checkers.add(own.checkers);
        let faults =
            Faults::new(options.faults.clone(), options.chaos, Dice::new(options.seed, "faults"), trace.clone());
        let upgrades = Upgrades::new(options.upgrade.clone(), Dice::new(options.seed, "upgrades"), trace.clone());
        Self {
            timely: Timely::new(&options),
            groups: options.groups,
            options,
            plan,
            trace,
            plant,
            faults,
            upgrades,
            relays,
            restore,
            shop,
            checkers,
            weather: HealthTracker::default(),
            director,
            complaint,
            next_comparison: Duration::ZERO,
            webhooks: Webhooks::default(),
            box_office: BoxOfficeCases::default(),
            log_cursors: BTreeMap::new(),
            log_read_error: None,
            happenings: 0,
            visits: 0,
            terms: BTreeMap::new(),
            summary: Summary::default(),
        }
    }

    /// Runs the simulation to completion.
    pub fn run(mut self) -> Result<Summary, Failure> {
        self.trace.note("world", "everything starts");
        self.run_until("everything is on sale", OPENING_MAX, |world| world.shop.catalogue().is_some())?;
        self.begin(SALE, "everything is on sale");
        self.shop.set_stage(Stage::Selling);
        self.sell()?;
        self.faults.end(&mut self.plant);
        self.relays.stop_faults();
        if !self.plan.lull.is_zero() {
            self.begin(LULL, "no more faults, and the sale goes on");
            let until = self.plant.elapsed() + self.plan.lull;
            self.run_until("the quiet period is over", self.plan.lull, |world| world.plant.elapsed() >= until)?;
        }
        self.begin(CLOSING, "no more faults, and buyers finish");
        self.shop.set_stage(Stage::Closing);
        self.weather.health.is_provider_well = true;
        let timeout = self.timeout();
        self.run_until("every group serves, and all buyers have finished", timeout, |world| {
            world.plant.gateways.iter().all(|gateway| !gateway.is_busy()) && !world.shop.web.is_busy()
        })?;
        self.run_until("all replicas are equal", timeout, Self::has_converged)?;
        self.await_balance()?;
        self.scan_disks()?;
        self.run_idle()?;
        self.inspect_gateways()?;
        self.await_relays()?;
        let mut last = self.observe_nodes();
        checkers::observe(&mut self.checkers, &mut last)?;
        // A removed node with no running peer cannot detect its removal. It keeps running with stale data.
        let members = self.plant.members();
        last.replicas.retain(|(node, _), _| members.contains(node));
        checkers::finish(&mut self.checkers, &last)?;
        self.director.finish(&self.plant)?;
        self.restore_backup(&last)?;
        if self.plan.has_back_office {
            self.begin("back office", "the sale is over, and staff work on a new cluster");
            let trace = self.trace.clone();
            back_office::run(&self.plan.options, &mut self.plant, &trace)
                .map_err(Failure::Panic)?
                .map_err(|what| Violation { checker: "back office", what })?;
        }
        if let Some(fault) = self.plan.liveness {
            self.begin("liveness", "a new cluster must sell although its fault never heals");
            liveness::run(liveness::Mode::Lasting(fault), &self.options, &mut self.plant, &self.trace)
                .map_err(Failure::Panic)?
                .map_err(|what| Violation { checker: "liveness", what })?;
            self.summary.operations.insert(format!("liveness/{}", fault.name()), 1);
        } else if let Some(kind) = self.plan.disaster {
            self.begin("disaster", "a new cluster sells with continuous backup until all its machines are destroyed");
            liveness::run(liveness::Mode::Disaster(kind), &self.options, &mut self.plant, &self.trace)
                .map_err(Failure::Panic)?
                .map_err(|what| Violation { checker: "disaster", what })?;
            self.summary.operations.insert(format!("disaster/{}", kind.name()), 1);
        }
        self.summary.elapsed = self.plant.elapsed();
        self.summary.faults = self.plant.tally.counts();
        self.summary.passed = self.plant.passed();
        self.summary.edges = self.plant.edges();
        self.summary.webhooks = self.webhooks.counts();
        self.summary.webhooks.extend(self.shop.web.books.counts());
        let pages = self.shop.web.page_counts().into_iter().map(|(what, count)| (format!("pages/{what}"), count));
        let pauses = Some(("process-pause".to_owned(), self.faults.pauses())).filter(|(_, count)| *count > 0);
        self.summary.operations.extend(pages.chain(pauses));
        self.summary.relays = self.relays.counts();
        self.summary.upgrades = self.upgrades.counts();
        if let Some(step) = self.director.without_effect(&self.plant).filter(|_| self.plan.is_thorough) {
            return Err(Failure::Void(format!("`{step}` never took effect; `run until covered = no` lets that pass")));
        }
        if let Some(what) = self.director.missed_step().filter(|_| self.plan.is_thorough) {
            return Err(Failure::Void(format!("{what}; `run until covered = no` lets that pass")));
        }
        if self.plan.is_thorough && !self.faults.are_complete(&self.plant) {
            let missing: Vec<String> = self.faults.missing(&self.plant).iter().map(Kind::to_string).collect();
            return Err(Failure::Void(format!("some kinds of faults never occurred: {}", missing.join(", "))));
        }
        self.trace.note("world", "the end");
        Ok(self.summary)
    }

    fn begin(&self, stage: &'static str, what: &str) {
        self.trace.mark("world", what, Annotation::Stage(stage));
    }

    /// Runs the sale while injecting faults.
    fn sell(&mut self) -> Result<(), Failure> {
        let start = self.plant.elapsed();
        while self.should_continue_faults(self.plant.elapsed() - start) {
            self.faults.act(&mut self.plant);
            match self.director.act(self.plant.elapsed() - start, &mut self.faults, &mut self.plant) {
                Ok(()) => {}
                Err(Halt::Wrong(violation)) => return Err(violation.into()),
                Err(Halt::Stuck(what)) => return Err(Failure::Void(what)),
            }
            self.upgrades.act(&self.plant, false);
            if self.plan.backup_at.is_some_and(|at| self.plant.elapsed() >= start + at) {
                self.restore.iter().for_each(|restore| restore.begin_backup());
            }
            self.relays.schedule_faults(self.plant.elapsed());
            self.step()?;
            if !self.shop.has_sold() && self.missing_coverage().is_none() {
                self.shop.note_has_sold();
            }
            // Many fast buyers can take every free seat from a few visitors.
            if self.options.scenario.is_none() && self.plant.elapsed() > start + CHAOS_MAX {
                self.shop.set_favours_visitors(self.missing_online_sales().is_some());
            }
            let calm_after = self.options.demands.calm_after;
            if self.terms.is_empty() && calm_after.is_some_and(|calm_after| self.plant.elapsed() > start + calm_after) {
                self.terms = self.plant.terms();
            }
        }
        self.check_expectations(start)?;
        let demands = self.plan.steps.iter().filter(|step| matches!(step.sentence.meaning, Meaning::Demand(_)));
        demands.for_each(|step| self.trace.note("world", format!("TRUE: `{step}`")));
        let hint = if self.options.scenario.is_some() { "; `run until covered = no` lets that pass" } else { "" };
        self.missing_coverage()
            .filter(|_| self.plan.is_thorough)
            .map_or(Ok(()), |what| Err(Failure::Void(format!("too little was sold: {what}{hint}"))))
    }

    /// Whether fault injection should continue at this time in the sale.
    fn should_continue_faults(&self, elapsed: Duration) -> bool {
        let proves_nothing = || {
            let lacks_faults =
                !self.faults.are_complete(&self.plant) || self.director.without_effect(&self.plant).is_some();
            let limit = if self.options.scenario.is_some() { CHAOS_MAX } else { SALE_MAX };
            self.faults.misses_edge(&self.plant) || (lacks_faults || !self.shop.has_sold()) && elapsed < limit
        };
        elapsed < self.plan.sale || !self.director.is_done() || self.plan.is_thorough && proves_nothing()
    }

    /// Waits until a controller that balances by itself has settled, and all replicas are equal again.
    fn await_balance(&mut self) -> Result<(), Failure> {
        if self.options.balancing.is_none() {
            return Ok(());
        }
        let is_over = |world: &mut Self| world.plant.unbalanced().is_none() && world.has_converged();
        let waited = self.run_until("the nodes are balanced", self.timeout(), is_over);
        self.plant.operator.balance.stop();
        match (waited, self.plant.unbalanced()) {
            (Err(Failure::TooLate(late)), Some(why)) => {
                Err(Violation { checker: "balance", what: format!("{why}; not in time: {late}") }.into())
            }
            (waited, _) => waited,
        }
    }

    /// Runs without requests. Deadlines must still be processed, and no payment or refund may stay pending.
    fn run_idle(&mut self) -> Result<(), Failure> {
        self.begin("idle", "clients are idle, and deadlines must still be processed");
        let until = self.plant.elapsed() + QUIET;
        // A payment is abandoned only after a minute, so not every run waits for that.
        let waits_for_money = !self.plan.lull.is_zero();
        self.run_until("all deadlines were processed", 2 * self.timeout(), |world| {
            (!waits_for_money || world.timely.refunds.is_done())
                && world.checkers.due().into_values().all(|due| time_of(due) > until)
        })?;
        // The catalogue workload may have begun its last action after the sale closed.
        self.run_until("all replicas are equal again, and the last cancellation has ended", self.timeout(), |world| {
            world.shop.cancellation.try_write().is_ok() && world.has_converged()
        })
    }

    /// How long the cluster may take to converge: nodes may have to send each other all their data, twice.
    fn timeout(&self) -> Duration {
        let rate = self.options.tuning.snapshot_bytes_per_second;
        self.options.calm_max + Duration::from_secs(2 * self.plant.checkpoint_bytes() as u64 / rate)
    }

    fn run_until(
        &mut self,
        what: &str,
        timeout: Duration,
        condition: impl Fn(&mut Self) -> bool,
    ) -> Result<(), Failure> {
        let deadline = self.plant.elapsed() + timeout;
        while !condition(self) {
            if self.plant.elapsed() >= deadline {
                let unsettled = self.plant.unsettled().map(|what| format!(": {what}")).unwrap_or_default();
                return Err(Failure::TooLate(format!("{what} (waited {timeout:?}){unsettled}")));
            }
            self.faults.heal_due(&mut self.plant);
            if self.shop.stage() >= Stage::Closing {
                self.upgrades.act(&self.plant, true);
            }
            self.step()?;
        }
        Ok(())
    }

    /// Advances the simulation by one step and runs the checkers.
    fn step(&mut self) -> Result<(), Failure> {
        let ended = self.plant.step().map_err(Failure::Panic)?;
        self.faults.note_ended(&ended, self.plant.elapsed());
        self.relays.act(&mut self.plant);
        if let Some(what) = self.plant.take_loss() {
            return Err(Violation { checker: "disks", what }.into());
        }
        if let Some((checker, what)) = self.complaint.take() {
            return Err(Violation { checker, what }.into());
        }
        let mut observation = self.observe_nodes();
        if let Some(what) = self.log_read_error.take() {
            return Err(Violation { checker: "disks", what }.into());
        }
        observation.happenings.iter().for_each(|happening| self.count(happening));
        observation.visits.iter().for_each(|event| self.count_visit(event));
        self.weather.observe(&observation, &self.plant, self.groups as usize + 1, &self.trace);
        let observed = checkers::observe(&mut self.checkers, &mut observation);
        // The events that caused a violation must be in the trace.
        self.trace_events(&observation);
        observed?;
        self.groups = checkers::formed::planned(&observation).fold(self.groups, u32::max);
        self.shop.groups_planned.store(self.groups, std::sync::atomic::Ordering::SeqCst);
        self.timely.observe(&observation, &self.weather.health, &self.checkers.due())?;
        self.director.observe(&observation);
        self.restore.iter().for_each(|restore| restore.observe(&observation));
        let anew =
            observation.played.iter().flat_map(|played| &played.commands).filter(|reported| reported.is_anew).count()
                as u64;
        if anew > 0 {
            *self.summary.forgotten.entry("requests-asked-again").or_default() += anew;
        }
        for moment in self.checkers.take_moments().chain(self.plant.operator.balance.take_moments()) {
            *self.summary.moments.entry(moment).or_default() += 1;
        }
        self.webhooks.observe(&observation);
        for case in self.box_office.observe(&observation) {
            *self.summary.operations.entry(format!("box-office/{case}")).or_default() += 1;
        }
        self.relays.observe(&observation);
        self.upgrades.observe(&observation, &self.plant);
        Ok(())
    }

    fn trace_events(&self, observation: &Observation) {
        for played in &observation.played {
            for record in played.events() {
                let showtime = record.showtime.map(|showtime| format!(" of {showtime}")).unwrap_or_default();
                let what = format!("event {}{showtime}: {:?}", record.sequence, record.event);
                self.trace.note(played.group.to_string(), what);
            }
        }
    }

    /// Checks that everything acknowledged is durable. All nodes lose power at once, their disks are verified, and the
    /// cluster must restart with no data lost. The checkers observe the restart and run their final checks on the
    /// recovered state.
    fn scan_disks(&mut self) -> Result<(), Failure> {
        let before = self.summary.states.clone();
        self.begin("power cut", "all nodes lose power, and their disks are verified");
        let nodes = self.plant.members();
        nodes.iter().for_each(|node| self.plant.cut_power(*node));
        for node in &nodes {
            scan::verify_storage(&self.plant.machines[node]).map_err(|what| Violation { checker: "disks", what })?;
        }
        nodes.iter().for_each(|node| self.plant.boot(*node));
        self.run_until("all replicas are equal after a power cut", self.timeout(), Self::has_converged)?;
        for (group, (index, digest)) in before {
            let (now, state) = &self.summary.states[&group];
            if *now < index || *now == index && *state != digest {
                let what = format!("{group} was at entry {index}, state {digest}, and came up at {now}, state {state}");
                return Err(Violation { checker: "disks", what }.into());
            }
        }
        Ok(())
    }

    /// Checks that every gateway shows all events, although all nodes have lost power in the meantime.
    fn inspect_gateways(&mut self) -> Result<(), Failure> {
        let mut last_events = BTreeMap::new();
        let nodes = self.plant.members().into_iter().filter_map(|id| self.plant.machines[&id].node());
        for (node, group) in nodes.flat_map(|node| node.hosted().into_iter().map(move |group| (node.clone(), group))) {
            let Some(replica) = Running::of(&node, group) else { continue };
            let kept = replica.events(1).or_else(|oldest| {
                let gone = self.summary.forgotten.entry("events").or_default();
                *gone = (*gone).max(oldest - 1);
                replica.events(oldest)
            });
            for record in kept.unwrap_or_default() {
                let last = record.showtime.map(|showtime| last_events.entry(showtime).or_insert(0));
                last.into_iter().for_each(|last| *last = record.sequence.max(*last));
            }
        }
        self.shop.web.set_last_events(last_events);
        self.shop.set_stage(Stage::Still);
        let timeout = self.timeout();
        self.run_until("gateways show every event", timeout, |world| world.shop.web.is_inspected())?;
        // The effects of deadlines that passed in the meantime must also reach all replicas.
        self.run_until("all replicas are equal once more", timeout, Self::has_converged)
    }

    /// Kills all nodes for good, and restores the run's backup, if it has one.
    fn restore_backup(&mut self, last: &Observation) -> Result<(), Failure> {
        let Some(restore) = self.restore.clone() else { return Ok(()) };
        if self.plan.clerks > 0 {
            restore.record_receipts(last).map_err(|what| Violation { checker: "restore", what })?;
        }
        self.begin("restore", "all nodes are lost, and the backup is restored");
        self.plant.members().into_iter().for_each(|node| self.plant.kill(node));
        let deadline = self.plant.elapsed() + OPENING_MAX;
        while self.plant.elapsed() < deadline {
            if let Some(verdict) = restore.poll_restore() {
                return verdict.map_err(|what| Violation { checker: "restore", what }.into());
            }
            self.plant.step().map_err(Failure::Panic)?;
        }
        Err(Failure::TooLate("a backup is taken during the sale, and restored".to_owned()))
    }

    /// Waits until relays have nothing left to do, and all replicas are equal.
    fn await_relays(&mut self) -> Result<(), Failure> {
        if self.options.relays == 0 {
            return Ok(());
        }
        let is_over = |world: &mut Self| world.relays.are_done(&world.plant, world.groups) && world.has_converged();
        self.run_until("relays have acknowledged every event, and no dead letters remain", self.timeout(), is_over)
    }
}
