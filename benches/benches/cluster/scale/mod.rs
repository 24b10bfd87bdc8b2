//! The rate of holds while a cluster grows from three nodes to six and nine, under load and without any command.
//!
//! Nodes on one machine share its cores, so each gets a small, fixed part of a core. The nodes are then the limit, as
//! they would be on machines of their own. A second cluster stays at three nodes and is measured at the same time, because
//! a shared machine's speed drifts by more than the margin of the goals.

mod limiter;
mod plateau;
mod traffic;

use crate::buyers::{Buyer, layout_of, open_showtime_with};
use crate::chart::{Chart, Mark, Series};
use crate::processes::{NODES, Nodes, target_directory};
use clap::{Args, value_parser};
use limiter::Limiter;
use plateau::{Plateau, wait_until_steady};
use std::sync::Arc;
use std::time::{Duration, Instant};
use traffic::{Summary, Traffic};
use vestibule_cluster::Cluster;
use vestibule_cluster::admin::Admin;
use vestibule_cluster::seams::SystemIds;
use vestibule_engine::GroupId;
use vestibule_raft::node::Timing;

/// A cluster size, and the least rate that it must carry as a multiple of the control cluster's.
struct Stage {
    size: usize,
    goal: f64,
}

/// The first stage has no goal. Its ratio shows the noise.
const STAGES: [Stage; 3] =
    [Stage { size: NODES, goal: 0.0 }, Stage { size: 6, goal: 1.8 }, Stage { size: 9, goal: 2.5 }];
/// The time at full load before a measurement, in which the leaders are balanced by their cost.
const WARM_UP: Duration = Duration::from_secs(8);
/// The height of the chart's first row, in pixels.
const RATE_HEIGHT: f64 = 200.0;

#[derive(Debug, Args)]
pub(crate) struct Sizes {
    /// The processor time of each node, in percent of a core.
    #[arg(long, default_value_t = 10, value_parser = value_parser!(u32).range(1..))]
    cap_percent: u32,
    /// The interval at which nodes get new processor time, in milliseconds. Long pauses cause elections.
    #[arg(long, default_value_t = 20, value_parser = value_parser!(u64).range(5..=100))]
    period_ms: u64,
    /// Number of sales, each in its own shard.
    #[arg(long, default_value_t = 12, value_parser = value_parser!(u32).range(1..=1_024))]
    sales: u32,
    /// Number of buyers, for all sales together. Each has one request in flight.
    #[arg(long, default_value_t = 3_072, value_parser = value_parser!(u32).range(1..=20_000))]
    in_flight: u32,
    /// Measurement time for each cluster size, in seconds.
    #[arg(long, default_value_t = 20, value_parser = value_parser!(u64).range(1..))]
    seconds: u64,
    /// Milliseconds between a buyer's requests while the cluster grows. With 0, the nodes are saturated throughout.
    #[arg(long, default_value_t = 1_000)]
    growth_interval_ms: u64,
    /// The longest wait for a balance, in seconds. The size is then measured anyway, and the run fails.
    #[arg(long, default_value_t = 160)]
    settle_seconds: u64,
}

impl Sizes {
    /// The processor time of each node, in cores.
    fn cap(&self) -> f64 {
        f64::from(self.cap_percent) / 100.0
    }
}

/// Opens a sale in each shard, and spreads the buyers evenly over them.
async fn create_buyers(nodes: &Nodes, args: &Sizes) -> Vec<Buyer> {
    let cluster: Arc<dyn Cluster> = nodes.client();
    let rows = args.in_flight.div_ceil(args.sales).div_ceil(100).max(10);
    let layout = layout_of(rows as usize);
    let mut showtimes = Vec::new();
    for group in 1..=args.sales {
        showtimes.push(open_showtime_with(&*cluster, GroupId(group), layout.clone()).await);
    }
    let buyers = (0..args.in_flight).zip(showtimes.iter().cycle());
    buyers.map(|(number, showtime)| Buyer::new(cluster.clone(), *showtime, number / args.sales)).collect()
}

/// A capped node is a slow machine, so its timeouts are stretched by as much. Otherwise it would take its peers for dead
/// whenever they have work.
fn timeout_options(cap: f64) -> Vec<String> {
    let usual = Timing::default();
    let stretched_ms = |time: Duration| time.div_f64(cap.min(1.0)).as_millis();
    vec![
        format!("--heartbeat-interval-ms={}", stretched_ms(usual.heartbeat)),
        format!("--election-timeout-ms={}", stretched_ms(usual.election_max)),
    ]
}

/// A cluster of capped nodes, and its buyers.
struct LoadedCluster {
    traffic: Traffic,
    admin: Admin,
    // Dropped before the nodes, which must run to be stopped.
    limiter: Limiter,
    nodes: Nodes,
}

impl LoadedCluster {
    async fn start(args: &Sizes) -> Self {
        let nodes = Nodes::tied_to_this_process(args.sales, timeout_options(args.cap()));
        nodes.settle(&nodes.client()).await;
        let admin = Admin::new(nodes.client(), Arc::new(SystemIds));
        let buyers = create_buyers(&nodes, args).await;
        let limiter = Limiter::start(args.cap(), Duration::from_millis(args.period_ms));
        nodes.pids().into_iter().for_each(|pid| limiter.add(pid));
        let traffic = Traffic::start(buyers);
        traffic.set_interval(Duration::from_millis(args.growth_interval_ms));
        Self { traffic, admin, limiter, nodes }
    }

    /// Saturates the nodes for one measurement.
    async fn measure(&self, args: &Sizes) -> Plateau {
        self.traffic.set_interval(Duration::ZERO);
        tokio::time::sleep(WARM_UP).await;
        let plateau =
            Plateau::measure(&self.nodes, &self.admin, &self.traffic, Duration::from_secs(args.seconds)).await;
        self.traffic.set_interval(Duration::from_millis(args.growth_interval_ms));
        plateau
    }
}

/// The rates of both clusters on one scale, and the waits in the one that grows.
fn chart_series(grown: Summary, control: Summary) -> Vec<Series> {
    let peak = |points: &[(Duration, f64)]| points.iter().map(|(_, rate)| *rate).fold(1.0, f64::max);
    let control_height = RATE_HEIGHT * peak(&control.rates) / peak(&grown.rates);
    vec![
        Series { name: "Holds and releases a second", height: RATE_HEIGHT, points: grown.rates },
        Series { name: "Longest wait, ms", height: 54.0, points: grown.waits },
        Series {
            name: "Holds and releases a second on three other nodes",
            height: control_height,
            points: control.rates,
        },
    ]
}

/// Runs the benchmark, prints the results and writes the chart. Panics if a goal is missed.
pub(crate) async fn run(args: &Sizes) {
    let (mut grown, control) = tokio::join!(LoadedCluster::start(args), LoadedCluster::start(args));
    let mut marks = Vec::new();
    let mut problems = Vec::new();
    for Stage { size, goal } in STAGES {
        let begun = Instant::now();
        let running = grown.nodes.pids().len();
        if running < size {
            marks.push(Mark { name: format!("Nodes {} to {size} start", running + 1), at: grown.traffic.elapsed() });
            (running..size).for_each(|_| grown.limiter.add(grown.nodes.add()));
        }
        if wait_until_steady(&grown.admin, &grown.traffic, size, Duration::from_secs(args.settle_seconds)).await {
            println!("\n{size} nodes are steady after {:.0?}.", begun.elapsed());
        } else {
            problems.push(format!("{size} nodes are not steady after {} s", args.settle_seconds));
        }
        let at = grown.traffic.elapsed();
        let (plateau, baseline) = tokio::join!(grown.measure(args), control.measure(args));
        let rate = plateau.per_second;
        let ratio = rate / baseline.per_second;
        plateau.print(args.cap());
        println!(
            "{size} nodes carry {rate:.0} holds and releases a second, {ratio:.2} times the {:.0} of the other {NODES}.\n",
            baseline.per_second
        );
        marks.push(Mark { name: format!("{size} nodes: {ratio:.2} times"), at });
        let flaw = plateau.flaw(args.cap()).or(baseline.flaw(args.cap()));
        problems.extend(flaw.map(|flaw| format!("with {size} nodes, {flaw}")));
        if ratio < goal {
            problems.push(format!("{size} nodes miss the goal of {goal} times the rate of {NODES}"));
        }
    }

    let (summary, control_summary) = tokio::join!(grown.traffic.finish(), control.traffic.finish());
    let Summary { length, answered, longest_wait, .. } = summary;
    let failed = summary.failures.len();
    println!("{answered} requests succeeded and {failed} failed. The longest wait was {longest_wait:.2?}.");
    let failure = summary.failures.iter().chain(&control_summary.failures).next();
    problems.extend(failure.map(|error| format!("a request failed: {error}")));
    let path = target_directory().join("scale.svg");
    let chart = Chart { length, marks: &marks, series: chart_series(summary, control_summary) };
    std::fs::write(&path, chart.to_svg()).expect("the chart can be written");
    println!("The chart is {}.", path.display());
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}
