//! Scripted runs: which faults come when, and what has to hold beside the invariants.
//!
//! A seed draws its options and faults, so it tests something else as soon as the code draws one more number. A
//! scenario fixes its faults and keeps testing the same thing. So a bug that a seed has found is kept as a scenario, or
//! as a test next to the faulty code.
//!
//! To add one, give a seed for everything that it leaves open, its options, and the fault of each second. [`Demands`]
//! says what has to hold beside the invariants. `just long` plays all.

use crate::kind::Kind;
use crate::moment::Moment;
use crate::options::market::Opening;
use crate::options::mix::Mix;
use crate::options::{Demands, Options};
use crate::power::Edge;
use std::time::Duration;
use vestibule_engine::{Admission, Method, Millis};
use vestibule_raft::types::NodeId;

/// A scripted run.
pub struct Scenario {
    /// Its name.
    pub name: &'static str,
    /// What it shows.
    pub about: &'static str,
    /// The seed for everything that it leaves open.
    seed: u64,
    set: fn(&mut Options),
}

/// All scenarios.
pub const SCENARIOS: &[Scenario] = &[
    Scenario {
        name: "failed-sync",
        about: "a frame whose sync failed counts as durable after a restart, and is gone after a power cut (found by \
                seed 11)",
        seed: 11,
        set: |options| {
            let syncs = [1, 4, 7, 10].map(|at| (at, Kind::SyncError, Some(1)));
            let cuts = [3, 6, 9, 12].map(|at| (at, Kind::PowerCut, Some(1)));
            script(options, &[syncs, cuts].concat());
        },
    },
    Scenario {
        name: "refusing-peer",
        about: "a leader whose peer refuses connections retries without a pause, until no ports are left (found by \
                seed 15)",
        seed: 15,
        set: |options| {
            options.nodes = 3;
            script(options, &[(1, Kind::LongOutage, Some(3)), (14, Kind::LongOutage, Some(2))]);
        },
    },
    Scenario {
        name: "rotten-checkpoints",
        about: "the checkpoints of all nodes rot one after the other, faster than peers can replace them (found by \
                seed 153)",
        seed: 153,
        set: |options| {
            options.snapshot_entries = 20;
            let rot: Vec<_> = (0..10).map(|turn| (1 + turn, Kind::CheckpointRot, None)).collect();
            script(options, &rot);
        },
    },
    Scenario {
        name: "rolling-restart",
        about: "every node is restarted in turn; no request is lost by it",
        seed: 3,
        set: |options| {
            calm(options);
            options.demands.answers = true;
            script(options, &[(3, Kind::RollingRestart, None)]);
        },
    },
    Scenario {
        name: "stopped-gateway",
        about: "the only gateway is stopped and started again in mid-sale, six times; no request under way is cut off",
        seed: 8,
        set: |options| {
            calm(options);
            options.gateways = 1;
            options.demands.outcomes = true;
            // Slow requests, so that some are always under way, and no retries, so that a broken one shows.
            options.web.client.attempts_max = 1;
            options.latency = (Duration::from_millis(5), Duration::from_millis(20));
            (options.web.provider.slow, options.web.provider.slow_max) = (100, 1_500);
            (options.web.hosts, options.web.visitors) = (2, 8);
            options.web.gateway.requests_max = 200;
            options.web.gateway.write_patience = Duration::from_secs(6);
            options.web.gateway.request_timeout = Duration::from_secs(8);
            options.web.gateway.drain_timeout = Duration::from_secs(10);
            options.web.client.attempt_timeout = Duration::from_secs(10);
            options.web.client.call_timeout = Duration::from_secs(12);
            let stops: Vec<_> = (0..6).map(|turn| (3 + 3 * turn, Kind::GatewayStop, None)).collect();
            script(options, &stops);
        },
    },
    Scenario {
        name: "scale-out",
        about: "a node is added in mid-sale and gets its share of the groups, and a founding node is removed",
        seed: 4,
        set: |options| {
            calm(options);
            options.demands.answers = true;
            script(options, &[(2, Kind::AddNode, None), (5, Kind::Rebalance, None), (8, Kind::RemoveNode, Some(1))]);
        },
    },
    Scenario {
        name: "expired-certificate",
        about: "the certificate of a leader ends, and a gateway that starts then cannot reach it; no request is lost \
                by it",
        seed: 9,
        set: |options| {
            calm(options);
            options.demands.answers = true;
            script(options, &[(2, Kind::ExpiredCertificate, None), (5, Kind::GatewayStop, Some(1))]);
        },
    },
    Scenario {
        name: "short-of-memory",
        about: "one node after the other runs short of memory: what is new is refused, and every sale goes on",
        seed: 10,
        set: |options| {
            calm(options);
            (options.demands.answers, options.demands.short_of_memory) = (true, true);
            script(options, &[(2, 1), (5, 2), (8, 3), (11, 1)].map(|(at, node)| (at, Kind::ShortOfMemory, Some(node))));
        },
    },
    Scenario {
        name: "cut-off-gateway",
        about: "the only gateway reaches one node after the other no more, each a leader that the other nodes reach; it \
                sells on, and no request is lost by it",
        seed: 10,
        set: |options| {
            calm(options);
            options.gateways = 1;
            options.demands.answers = true;
            script(options, &[(2, Kind::GatewayCut, None), (15, Kind::GatewayCut, None)]);
        },
    },
    Scenario {
        name: "wrong-clocks",
        about: "the clocks of two gateways are wrong by many seconds; each accepts the tokens of the other, and buyers \
                get their time",
        seed: 13,
        set: |options| {
            calm(options);
            options.gateways = 2;
            options.demands.answers = true;
            let wrong: Vec<_> = (0..6).map(|turn| (1 + 3 * turn, Kind::GatewayClock, None)).collect();
            script(options, &wrong);
        },
    },
    Scenario {
        name: "gone-without-a-word",
        about: "buyers who walked away fill the room, while nodes and a gateway die: the line calls on after a minute",
        seed: 3,
        set: |options| {
            one_line(options, 6, Millis(600_000));
            // Little happens in that minute, so it is played in long steps.
            (options.tick, options.think_max) = (Duration::from_millis(5), Duration::from_secs(1));
            options.web.away = Duration::from_secs(80);
            options.demands.moments = &[Moment::CalledPastGone];
            let faults = [(10, Kind::Kill), (25, Kind::GatewayDeath), (40, Kind::Blackout), (85, Kind::PowerCut)];
            script(options, &faults.map(|(at, kind)| (at, kind, None)));
        },
    },
    Scenario {
        name: "sold-out",
        about: "no seat is free, again and again, while nodes die: the line waits, and goes on with the first in it, \
                who may have missed a call",
        seed: 3,
        set: |options| {
            one_line(options, 20, Millis(4_000));
            options.market.sells_out = true;
            options.demands.moments = &[Moment::CalledAfterSoldOut, Moment::CalledAgain];
            script(options, &[(4, Kind::Kill, None), (8, Kind::Partition, None), (12, Kind::Blackout, None)]);
        },
    },
    Scenario {
        name: "long-blackout",
        about: "all nodes are dead for longer than any call, hold or order lasts: none of them ends by it",
        seed: 3,
        set: |options| {
            one_line(options, 20, Millis(4_000));
            options.demands.moments = &[Moment::OutageBridged];
            script(options, &[(6, Kind::LongBlackout, None), (23, Kind::Kill, None)]);
        },
    },
    Scenario {
        name: "lost-disk",
        about: "a node loses its disks, is refused under its old number, and is replaced",
        seed: 5,
        set: |options| script(options, &[(3, Kind::DiskLoss, Some(2)), (9, Kind::Kill, Some(3))]),
    },
    Scenario {
        name: "rolled-back",
        about: "a node comes back with a copy of its disks that is seconds old, is refused, and is replaced",
        seed: 9,
        set: |options| script(options, &[(3, Kind::OldCopy, Some(2)), (14, Kind::Kill, Some(3))]),
    },
    Scenario {
        name: "cut-tails",
        about: "nodes lose the last frame of their logs, one during another's long outage: no leader lacks agreed \
                entries",
        seed: 12,
        set: |options| {
            let steps = [
                (2, Kind::CutTail, Some(1)),
                (5, Kind::LongOutage, Some(3)),
                (6, Kind::CutTail, Some(2)),
                (7, Kind::Kill, Some(1)),
                (20, Kind::CutTail, Some(3)),
                (21, Kind::Blackout, None),
            ];
            script(options, &steps);
        },
    },
    Scenario {
        name: "rotten-log",
        about: "a bit of a node's log flips: the node names the place, does not start, and is replaced",
        seed: 6,
        set: |options| script(options, &[(5, Kind::LogRot, Some(2)), (11, Kind::Kill, Some(3))]),
    },
    Scenario {
        name: "given-up",
        about: "nodes die while they remove replicas: their logs never have a gap (found by seeds 30, 40 and 203)",
        seed: 40,
        set: |options| {
            let steps = [
                (1, Kind::AddNode, None),
                (3, Kind::KillInWrite, Some(1)),
                (3, Kind::Drain, Some(1)),
                (8, Kind::PowerCut, Some(1)),
                (9, Kind::PowerCutInWrite, Some(2)),
                (9, Kind::Drain, Some(2)),
                (14, Kind::Blackout, None),
            ];
            options.snapshot_entries = 20;
            script(options, &steps);
            options.faults.edge = Some(Edge::SnapshotSwap);
        },
    },
    Scenario {
        name: "overload",
        about: "far more proposals come than a small queue takes: they are refused early, and cause no election",
        seed: 7,
        set: |options| {
            calm(options);
            options.tuning.proposals.len_max = 4;
            options.demands.calm_after = Some(Duration::from_secs(6));
            script(options, &[(7, Kind::Overload, None), (10, Kind::Overload, None)]);
        },
    },
];

/// The options of a scenario.
pub fn find(name: &str) -> Option<Options> {
    let scenario = SCENARIOS.iter().find(|scenario| scenario.name == name)?;
    let mut options = Options::of(scenario.seed);
    // Only the script may restart nodes.
    options.upgrade = None;
    options.scenario = Some(scenario.name);
    options.nodes = 3;
    options.spares = 2;
    (scenario.set)(&mut options);
    options.base_skew_ms = vec![0; (options.nodes + options.spares) as usize];
    Some(options)
}

/// Sets the script: second, fault and node.
fn script(options: &mut Options, steps: &[(u64, Kind, Option<NodeId>)]) {
    let mut script: Vec<_> = steps.iter().map(|(at, kind, node)| (Duration::from_secs(*at), *kind, *node)).collect();
    script.sort_by_key(|(at, ..)| *at);
    options.chaos = options.chaos.max(script.last().map_or(Duration::ZERO, |(at, ..)| *at + Duration::from_secs(3)));
    options.faults = Mix { script, ..Mix::default() };
}

/// One showtime, whose line opens at once and keeps this room inside, for sessions of this length.
fn one_line(options: &mut Options, active_max: u32, session_ttl: Millis) {
    calm(options);
    (options.groups, options.showtimes, options.seats) = (1, 1, 120);
    let market = &mut options.market;
    (market.methods, market.openings) = (vec![Method::Fifo], vec![Opening::After(Duration::from_secs(1))]);
    market.admission = Admission { rate_per_minute: 1_200, active_max, claim_ttl: Millis(1_500), session_ttl };
    (market.is_steady, market.waitlist) = (true, false);
}

/// The default sizes and times, a fast network, and a payment provider without faults.
fn calm(options: &mut Options) {
    options.heartbeat = Duration::from_millis(100);
    options.election = (Duration::from_millis(200), Duration::from_millis(350));
    options.latency = (Duration::ZERO, Duration::from_millis(2));
    options.snapshot_entries = 200;
    options.tuning = Default::default();
    options.retention = None;
    options.web.provider = Default::default();
    options.demands = Demands::default();
}
