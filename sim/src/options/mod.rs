//! The options of a run: everything that its seed decides beforehand.
//!
//! - One seed in three performs a rolling upgrade. Another one in three keeps selling for ten seconds after its faults.
//! - One seed in two ends in the liveness mode.
//! - Most seeds balance their nodes automatically, and half of those have two large sales.
//! - One seed in ten has two or three relays.
//! - One seed in seven, from 14 on, has buyers with accounts.
//! - One seed in five, and every seed from 1,000,000 on, grows the cluster by nodes, zones and up to four groups. Every
//!   other node then compresses unchanged state immediately, and is compared with those that do not. In the end, all
//!   groups must be formed and span as many zones as possible.

pub mod balancing;
pub(crate) mod lasting;
pub(crate) mod market;
pub(crate) mod mix;
pub mod web;

use crate::dice::Dice;
use crate::kind::Kind;
use crate::moment::Moment;
use balancing::Balancing;
use market::Market;
use mix::Mix;
use std::collections::BTreeMap;
use std::fmt;
use std::time::Duration;
use vestibule_engine::{GroupId, LEVEL_MAX, LEVEL_SERVED_MIN, Millis, SetLimits};
use vestibule_raft::node::{Bounds, NodeConfig};
use web::WebOptions;

/// The maximum number of showtimes in a run.
const SHOWTIMES_MAX: usize = 2;

/// The maximum permanent clock skew, in milliseconds. Any two clocks stay within the nodes' skew tolerance.
const BASE_SKEW_MAX: u64 = 120;

/// Node limits and sizes. Some runs use the defaults, and others use tight limits.
#[derive(Debug, Clone)]
pub struct Tuning {
    /// How many proposals may wait for a group's proposer, and how many share an entry.
    pub proposals: Bounds,
    /// Bytes that may wait for the log's syncer.
    pub queue_bytes_max: usize,
    /// Bytes after which a frame is closed.
    pub frame_bytes_max: usize,
    /// How fast a node sends snapshots.
    pub snapshot_bytes_per_second: u64,
    /// Bytes of rows in a page of a snapshot.
    pub checkpoint_page_bytes: usize,
    /// The number of log segments above which groups must purge.
    pub segments_max: usize,
    /// How long a showtime may stay partly created before the controller completes it.
    pub showtime_timeout: Duration,
}

impl Default for Tuning {
    fn default() -> Self {
        let node = NodeConfig::new(1, "usual", BTreeMap::new(), 1);
        Self {
            proposals: node.proposals,
            queue_bytes_max: node.wal.queue_bytes_max,
            frame_bytes_max: node.wal.frame_bytes_max,
            snapshot_bytes_per_second: node.snapshot_bytes_per_second,
            checkpoint_page_bytes: node.checkpoint_page_bytes,
            segments_max: node.segments_max,
            showtime_timeout: node.showtime_timeout,
        }
    }
}

impl Tuning {
    fn draw(dice: &mut Dice, longest: usize) -> Self {
        let mut tuning = Self::default();
        let mut is_tight = || dice.percent(30);
        let tight: [bool; 9] = std::array::from_fn(|_| is_tight());
        if tight[0] {
            tuning.proposals.len_max = *dice.pick(&[2, 5, 20]);
        }
        if tight[1] {
            // Leave room for the longest command that the log accepts.
            tuning.proposals.bytes_max = longest;
        }
        if tight[2] {
            tuning.proposals.batch_len_max = dice.within(1..=3) as usize;
        }
        if tight[3] {
            tuning.queue_bytes_max = *dice.pick(&[64, 1 << 10, 16 << 10]);
        }
        if tight[4] {
            tuning.frame_bytes_max = *dice.pick(&[1, 256, 4 << 10]);
        }
        if tight[5] {
            tuning.snapshot_bytes_per_second = *dice.pick(&[60_000, 200_000]);
        }
        if tight[6] {
            tuning.checkpoint_page_bytes = *dice.pick(&[1, 200, 4 << 10]);
        }
        if tight[7] {
            tuning.segments_max = *dice.pick(&[1, 2]);
        }
        if tight[8] {
            tuning.showtime_timeout = dice.millis(1..=2_000);
        }
        tuning
    }
}

/// Options for a rolling upgrade during the sale.
#[derive(Debug, Clone)]
pub struct Upgrade {
    /// The maximum interval between restarts.
    pub gap_max: Duration,
    /// Percentage of restarts that roll back to the older version, provided another node still runs it.
    pub back: u64,
    /// How long the version of a disconnected client still counts.
    pub client_memory: Duration,
}

/// One seed in this many includes a rolling upgrade.
const UPGRADE_EVERY: u64 = 3;

impl Upgrade {
    fn draw(dice: &mut Dice) -> Self {
        Self {
            gap_max: dice.millis(100..=2_000),
            back: *dice.pick(&[0, 20, 40]),
            client_memory: dice.millis(100..=2_000),
        }
    }
}

/// One seed in this many has relays. Those seeds are odd, so they target no crash point, which would need small
/// segments.
pub(crate) const RELAYS_EVERY: u64 = 10;

/// One seed in this many runs the account workload. The lowest seeds are excluded because scenarios are based on them.
const ACCOUNTS_EVERY: u64 = 7;

/// The cluster grows in one seed in this many, and in every seed from [`GROWTH_FROM`] on.
const GROWTH_EVERY: u64 = 5;
const GROWTH_FROM: u64 = 1_000_000;
/// The maximum number of groups that a run adds.
pub(crate) const GROUPS_ADDED_MAX: u32 = 4;

/// A run is inconclusive if fewer requests than this, in total, were in flight during gateway shutdowns.
const DRAINED_MIN: u64 = 5;

/// A run's expectations, in addition to the invariants.
#[derive(Debug, Clone, Default)]
pub struct Demands {
    /// Every request during the sale is answered.
    pub answers: bool,
    /// No HTTP request is aborted by a gateway's graceful shutdown.
    pub outcomes: bool,
    /// Leaders stay unchanged from this time in the sale until the faults end.
    pub calm_after: Option<Duration>,
    /// At least one command is rejected under memory pressure.
    pub short_of_memory: bool,
    /// The sale continues until these coverage probes are hit.
    pub moments: &'static [Moment],
}

impl Demands {
    /// Checks that a run meets the expectations.
    ///
    /// `unanswered` counts calls without a response. `drained` and `broken_off` count the in-flight HTTP requests that
    /// were answered and aborted during gateway shutdowns. `calm` holds the groups' Raft terms at `calm_after`, and
    /// `now` holds their final terms.
    pub fn check(
        &self,
        unanswered: usize,
        (drained, broken_off): (u64, u64),
        calm: &BTreeMap<GroupId, u64>,
        now: &BTreeMap<GroupId, u64>,
    ) -> Result<(), String> {
        if self.answers && unanswered > 0 {
            return Err(format!("{unanswered} requests got no answer"));
        }
        if self.outcomes && broken_off > 0 {
            return Err(format!("{broken_off} HTTP requests were aborted"));
        }
        if self.outcomes && drained < DRAINED_MIN {
            return Err(format!("only {drained} requests were in flight when gateways were stopped"));
        }
        if self.calm_after.is_some() && calm != now {
            let changed = now.iter().filter(|(group, term)| calm.get(group) != Some(term));
            let changed: Vec<String> = changed.map(|(group, _)| group.to_string()).collect();
            return Err(format!("the leader has changed in {}", changed.join(", ")));
        }
        Ok(())
    }
}

/// The options of a run, expanded from its seed.
#[derive(Debug, Clone)]
pub struct Options {
    /// The seed for all random choices.
    pub seed: u64,
    /// The scenario's name, if the run is a scenario.
    pub scenario: Option<&'static str>,
    /// The number of nodes, from 3 to 5.
    pub nodes: u64,
    /// Spare machines, on which nodes may be added.
    pub spares: u64,
    /// Whether nodes on spare machines join by themselves instead of waiting to be added.
    pub spares_join: bool,
    /// The permanent clock skew of each node, in milliseconds.
    pub base_skew_ms: Vec<i64>,
    /// The number of shard groups, excluding the directory.
    pub groups: u32,
    /// The number of zones, assigned round-robin to the founding nodes. The first spare machine adds one more. 0
    /// disables zones.
    pub zones: u64,
    /// Whether extra showtimes are added and removed, groups are reserved for them, and every second node compresses
    /// unchanged state immediately.
    pub grows: bool,
    /// How the controller balances the nodes by itself. With `None`, it waits for the operator's request.
    pub balancing: Option<Balancing>,
    /// Showtimes on sale.
    pub showtimes: usize,
    /// The number of seats in the venue, which all showtimes share.
    pub seats: usize,
    /// The number of gateways.
    pub gateways: usize,
    /// Relays, which share one sink in every shard.
    pub relays: usize,
    /// The number of concurrent users in the account workload.
    pub accounts: usize,
    /// Buyers at each gateway.
    pub buyers: usize,
    /// A buyer's maximum think time between two steps.
    pub think_max: Duration,
    /// The lifetime of a hold.
    pub hold_ttl: Duration,
    /// How long an order waits for its payment.
    pub payment_ttl: Duration,
    /// How much time passes in a step of the simulation.
    pub tick: Duration,
    /// The minimum and maximum packet latency.
    pub latency: (Duration, Duration),
    /// Raft's heartbeat interval.
    pub heartbeat: Duration,
    /// Raft's minimum and maximum election timeout.
    pub election: (Duration, Duration),
    /// The size of a log segment, in bytes.
    pub segment_len: u64,
    /// Bytes of entries that a group keeps in memory.
    pub resident_bytes: usize,
    /// The number of entries that triggers a snapshot.
    pub snapshot_entries: u64,
    /// How often checkpoints are written.
    pub checkpoint_interval: Duration,
    /// The number of applied log bytes that triggers an early checkpoint.
    pub checkpoint_bytes: u64,
    /// Other bounds and sizes.
    pub tuning: Tuning,
    /// Tight retention limits of the groups, in some runs.
    pub retention: Option<SetLimits>,
    /// The rolling upgrade during the sale, if any.
    pub upgrade: Option<Upgrade>,
    /// The expectations that must hold in addition to the invariants.
    pub demands: Demands,
    /// How seats are sold.
    pub market: Market,
    /// Options for HTTP gateways and their clients.
    pub web: WebOptions,
    /// The faults to inject.
    pub faults: Mix,
    /// The minimum duration of fault injection.
    pub chaos: Duration,
    /// How long the cluster may take to converge and serve requests after the faults end.
    pub calm_max: Duration,
}

impl Options {
    /// Derives the options from a seed.
    pub fn of(seed: u64) -> Self {
        let mut dice = Dice::new(seed, "options");
        let heartbeat = *dice.pick(&[50, 100, 150]);
        let election_min = heartbeat * dice.within(2..=4);
        let latency_max = *dice.pick(&[1, 2, 5, 20]);
        let mut options = Self {
            seed,
            scenario: None,
            tuning: Tuning::default(),
            retention: draw_retention(&mut Dice::new(seed, "retention")),
            upgrade: (seed % UPGRADE_EVERY == 1).then(|| Upgrade::draw(&mut Dice::new(seed, "upgrade"))),
            demands: Demands::default(),
            nodes: *dice.weighted(&[(3, 6), (4, 1), (5, 3)]),
            spares: 0,
            spares_join: false,
            base_skew_ms: Vec::new(),
            groups: u32::try_from(dice.within(1..=3)).unwrap_or(1),
            zones: 0,
            grows: seed % GROWTH_EVERY == 2 || seed >= GROWTH_FROM,
            balancing: Balancing::draw(&mut Dice::new(seed, "balancing")),
            showtimes: dice.within(1..=SHOWTIMES_MAX as u64) as usize,
            seats: *dice.pick(&[60, 120, 300]),
            gateways: dice.within(1..=2) as usize,
            relays: 0,
            accounts: if seed > ACCOUNTS_EVERY && seed.is_multiple_of(ACCOUNTS_EVERY) { 4 } else { 0 },
            buyers: dice.within(3..=8) as usize,
            think_max: dice.millis(50..=600),
            hold_ttl: Duration::from_secs(dice.within(3..=8)),
            payment_ttl: Duration::from_secs(dice.within(2..=8)),
            tick: Duration::from_millis(*dice.weighted(&[(1, 1), (2, 3)])),
            latency: (Duration::ZERO, Duration::from_millis(latency_max)),
            heartbeat: Duration::from_millis(heartbeat),
            election: (
                Duration::from_millis(election_min),
                Duration::from_millis(election_min + heartbeat * dice.within(1..=3)),
            ),
            segment_len: *dice.pick(&[128 << 10, 256 << 10, 1 << 20]),
            resident_bytes: *dice.pick(&[4 << 10, 64 << 10, 1 << 20]),
            snapshot_entries: *dice.pick(&[20, 50, 200, 2_000]),
            checkpoint_interval: dice.millis(20..=400),
            checkpoint_bytes: *dice.pick(&[4 << 10, 64 << 10, 16 << 20]),
            market: Market::draw(&mut Dice::new(seed, "sale"), SHOWTIMES_MAX),
            web: WebOptions::draw(&mut Dice::new(seed, "web")),
            faults: Mix::draw(&mut Dice::new(seed, "faults of the run")),
            chaos: Duration::from_secs(dice.within(8..=20)),
            calm_max: Duration::from_secs(60),
        };
        options.market.methods.truncate(options.showtimes);
        options.market.openings.truncate(options.showtimes);
        let longest = usize::try_from(options.segment_len / 2).unwrap_or(usize::MAX);
        options.tuning = Tuning::draw(&mut Dice::new(seed, "tuning"), longest);
        if seed % RELAYS_EVERY == 1 {
            options.set_relays(Dice::new(seed, "number of relays").within(2..=3) as usize);
        }
        if options.grows {
            options.zones = Dice::new(seed, "zones").within(2..=3);
            options.faults.add_growth();
        }
        options.faults.draw_edge(seed);
        if options.faults.edge.is_some() {
            // Frequent purges and snapshots make a node reach the crash point sooner.
            options.snapshot_entries = 20;
            options.segment_len = 128 << 10;
        }
        if options.faults.kinds().any(|kind| kind == Kind::LongOutage) {
            // Ensure that a returning node needs a snapshot.
            options.snapshot_entries = options.snapshot_entries.min(50);
        }
        if options.faults.kinds().any(|kind| kind == Kind::Overload) {
            options.bound_proposals();
        }
        let mut dice = Dice::new(seed, "spares");
        let takers = options.faults.kinds().filter(|kind| kind.takes_spare()).count() as u64;
        options.spares = takers + if takers > 0 { dice.within(0..=1) } else { 0 };
        options.spares_join = dice.percent(50);
        let mut dice = Dice::new(seed, "clocks");
        let far = *dice.weighted(&[(0, 1), (20, 2), (BASE_SKEW_MAX, 1)]);
        let mut skew = || dice.within(0..=2 * far) as i64 - far as i64;
        options.base_skew_ms = (0..options.nodes + options.spares).map(|_| skew()).collect();
        options
    }

    /// The zone of a node.
    pub(crate) fn zone(&self, node: u64) -> Option<String> {
        let zone = match node.checked_sub(self.nodes + 1) {
            Some(spare) => (self.zones + spare) % (self.zones + 1),
            None => (node - 1) % self.zones.max(1),
        };
        (self.zones > 0).then(|| format!("zone-{}", zone + 1))
    }

    /// Sets the number of relays, and makes room for their longest commands.
    pub(crate) fn set_relays(&mut self, count: usize) {
        self.relays = count;
        if count > 0 {
            self.segment_len = 1 << 20;
            self.tuning.proposals.bytes_max = self.tuning.proposals.bytes_max.max(512 << 10);
        }
    }

    /// Makes the queue of proposals short enough for a flood to overflow it.
    pub(crate) fn bound_proposals(&mut self) {
        self.tuning.proposals.len_max = self.tuning.proposals.len_max.min(20);
    }
}

/// Picks retention limits near the allowed minimum. Request ids are evicted soon after their clients give up, and
/// events are evicted a page at a time. In some runs the queue can fill up.
fn draw_retention(dice: &mut Dice) -> Option<SetLimits> {
    let limits = SetLimits {
        requests_max: Some(1_000),
        request_age_max: Some(Millis(*dice.pick(&[3_000, 8_000, 20_000]))),
        event_age_min: Some(Millis(*dice.pick(&[0, 300, 3_000]))),
        events_max: Some(1_000),
        tickets_max: *dice.weighted(&[(None, 3), (Some(120), 1), (Some(20), 1)]),
    };
    dice.percent(40).then_some(limits)
}

impl fmt::Display for Options {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(scenario) = self.scenario {
            write!(f, "scenario {scenario}, ")?;
        }
        let Self { seed, nodes, groups, showtimes, seats, gateways, buyers, .. } = self;
        writeln!(
            f,
            "seed {seed}: {nodes} nodes, {groups} groups, {showtimes} showtimes of {seats} seats, {gateways} gateways \
             with {buyers} buyers each"
        )?;
        writeln!(
            f,
            "  raft: heartbeat {:?}, election {:?} to {:?}, snapshot after {} entries",
            self.heartbeat, self.election.0, self.election.1, self.snapshot_entries
        )?;
        writeln!(
            f,
            "  storage: segments of {} bytes, {} bytes resident, checkpoints every {:?} or {} bytes",
            self.segment_len, self.resident_bytes, self.checkpoint_interval, self.checkpoint_bytes
        )?;
        writeln!(
            f,
            "  buyers: think up to {:?}, holds live {:?}, orders {:?}",
            self.think_max, self.hold_ttl, self.payment_ttl
        )?;
        writeln!(
            f,
            "  machines: {} spare, which {}; clocks off by {:?} ms",
            self.spares,
            if self.spares_join { "join" } else { "are added" },
            self.base_skew_ms
        )?;
        let Tuning { proposals, .. } = &self.tuning;
        writeln!(
            f,
            "  bounds: {} proposals of {} bytes wait, {} share an entry; {} bytes wait for the log, {} share a frame",
            proposals.len_max,
            proposals.bytes_max,
            proposals.batch_len_max,
            self.tuning.queue_bytes_max,
            self.tuning.frame_bytes_max
        )?;
        writeln!(
            f,
            "  also: snapshots at {} bytes a second in pages of {}, {} segments, showtimes finished after {:?}",
            self.tuning.snapshot_bytes_per_second,
            self.tuning.checkpoint_page_bytes,
            self.tuning.segments_max,
            self.tuning.showtime_timeout
        )?;
        if let Some(SetLimits { request_age_max, event_age_min, tickets_max, .. }) = &self.retention {
            let millis = |span: &Option<Millis>| span.map_or(0, |span| span.0);
            let tickets = tickets_max.map_or("usual".to_owned(), |count| count.to_string());
            writeln!(
                f,
                "  kept: requests for {} ms, events for {} ms and no more than 1000 of either; tickets of a line: \
                 {tickets}",
                millis(request_age_max),
                millis(event_age_min)
            )?;
        }
        if let Some(Upgrade { gap_max, back, client_memory }) = &self.upgrade {
            writeln!(
                f,
                "  upgrade: from level {LEVEL_SERVED_MIN} to {LEVEL_MAX}, a node at a time, up to {gap_max:?} apart, {back} % \
                 back; clients count for {client_memory:?}"
            )?;
        }
        if self.zones > 0 {
            writeln!(f, "  zones: {}, and one more of spare machines", self.zones)?;
        }
        if let Some(balancing) = &self.balancing {
            writeln!(f, "  balancing: {balancing}")?;
        }
        if self.relays > 0 {
            writeln!(f, "  relays: {}", self.relays)?;
        }
        if self.accounts > 0 {
            writeln!(f, "  accounts: {} people at a time", self.accounts)?;
        }
        writeln!(f, "  sale: {}", self.market)?;
        writeln!(f, "  web: {}", self.web)?;
        let Demands { answers, outcomes, calm_after, short_of_memory, moments } = &self.demands;
        writeln!(
            f,
            "  demands: everything is answered: {answers}, nothing breaks off over HTTP: {outcomes}; leaders stay once \
             {calm_after:?} have gone by; something is refused for want of memory: {short_of_memory}; these come: \
             {moments:?}"
        )?;
        writeln!(f, "  faults: {}", self.faults)?;
        write!(
            f,
            "  time: ticks of {:?}, packets take {:?} to {:?}, faults for {:?}, then at most {:?}",
            self.tick, self.latency.0, self.latency.1, self.chaos, self.calm_max
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unmet_expectations_are_reported() {
        let first = BTreeMap::from([(GroupId(1), 3)]);
        let second = BTreeMap::from([(GroupId(1), 4)]);
        let none = Demands::default();
        assert_eq!(none.check(7, (0, 7), &first, &second), Ok(()));
        let answers = Demands { answers: true, ..none.clone() };
        assert_eq!(answers.check(0, (0, 7), &first, &second), Ok(()));
        assert!(answers.check(1, (0, 0), &first, &first).is_err());
        let outcomes = Demands { outcomes: true, ..none.clone() };
        assert_eq!(outcomes.check(7, (DRAINED_MIN, 0), &first, &second), Ok(()));
        assert!(outcomes.check(0, (DRAINED_MIN, 1), &first, &first).is_err());
        assert!(outcomes.check(0, (DRAINED_MIN - 1, 0), &first, &first).is_err());
        let calm = Demands { calm_after: Some(Duration::ZERO), ..none };
        assert_eq!(calm.check(7, (0, 7), &first, &first), Ok(()));
        assert!(calm.check(0, (0, 0), &first, &second).is_err());
    }
}
