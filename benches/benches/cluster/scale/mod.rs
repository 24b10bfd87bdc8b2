//! The rate of holds while a cluster grows from three nodes to six and nine, under load and without any command.
//!
//! Nodes on one machine share its cores, so each gets a small, fixed part of a core. The nodes are then the limit, as
//! they would be on machines of their own.

mod limiter;
mod plateau;
mod traffic;

use crate::buyers::{Buyer, layout_of, open_showtime_with};
use crate::chart::{Chart, Mark};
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

/// A cluster size, and the least rate that it must carry as a multiple of the first size's.
struct Stage {
    size: usize,
    goal: f64,
}

const STAGES: [Stage; 3] =
    [Stage { size: NODES, goal: 1.0 }, Stage { size: 6, goal: 1.8 }, Stage { size: 9, goal: 2.5 }];

#[derive(Debug, Args)]
pub(crate) struct Sizes {
    /// The processor time of each node, in percent of a core.
    #[arg(long, default_value_t = 14, value_parser = value_parser!(u32).range(1..))]
    cap_percent: u32,
    /// The interval at which nodes get new processor time, in milliseconds. Long pauses cause elections.
    #[arg(long, default_value_t = 20, value_parser = value_parser!(u64).range(5..=100))]
    period_ms: u64,
    /// Number of sales, each in its own shard. With many more, the capped nodes miss heartbeats and hold elections.
    #[arg(long, default_value_t = 12, value_parser = value_parser!(u32).range(1..=1_024))]
    sales: u32,
    /// Requests in flight, for all sales together.
    #[arg(long, default_value_t = 768, value_parser = value_parser!(u32).range(1..=20_000))]
    in_flight: u32,
    /// Measurement time for each cluster size, in seconds.
    #[arg(long, default_value_t = 15, value_parser = value_parser!(u64).range(1..))]
    seconds: u64,
    /// The longest wait for a balance, in seconds. The size is then measured anyway, and the run fails.
    #[arg(long, default_value_t = 160)]
    settle_seconds: u64,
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

/// Runs the benchmark, prints the results and writes the chart. Panics if a goal is missed.
pub(crate) async fn run(args: &Sizes) {
    let cap = f64::from(args.cap_percent) / 100.0;
    let mut nodes = Nodes::tied_to_this_process(args.sales);
    nodes.settle(&nodes.client()).await;
    let admin = Admin::new(nodes.client(), Arc::new(SystemIds));
    let buyers = create_buyers(&nodes, args).await;
    let limiter = Limiter::start(cap, Duration::from_millis(args.period_ms));
    nodes.pids().into_iter().for_each(|pid| limiter.add(pid));
    let traffic = Traffic::start(buyers);

    let mut marks = Vec::new();
    let mut problems = Vec::new();
    let mut first_rate = None;
    for Stage { size, goal } in STAGES {
        let begun = Instant::now();
        let running = nodes.pids().len();
        if running < size {
            marks.push(Mark { name: format!("Nodes {} to {size} start", running + 1), at: traffic.elapsed() });
            (running..size).for_each(|_| limiter.add(nodes.add()));
        }
        if wait_until_steady(&admin, &traffic, size, Duration::from_secs(args.settle_seconds)).await {
            println!("\n{size} nodes are steady after {:.0?}.", begun.elapsed());
        } else {
            problems.push(format!("{size} nodes are not steady after {} s", args.settle_seconds));
        }
        let at = traffic.elapsed();
        let plateau = Plateau::measure(&nodes, &admin, &traffic, Duration::from_secs(args.seconds)).await;
        let rate = plateau.per_second;
        let ratio = rate / *first_rate.get_or_insert(rate);
        plateau.print(cap);
        println!("{size} nodes carry {rate:.0} holds and releases a second, {ratio:.2} times as many as {NODES}.\n");
        marks.push(Mark { name: format!("{size} nodes: {rate:.0} a second"), at });
        problems.extend(plateau.flaw(cap).map(|flaw| format!("with {size} nodes, {flaw}")));
        if ratio < goal {
            problems.push(format!("{size} nodes miss the goal of {goal} times the rate of {NODES}"));
        }
    }

    let Summary { length, answered, failures, longest_wait, series } = traffic.finish().await;
    println!("{answered} requests succeeded and {} failed. The longest wait was {longest_wait:.2?}.", failures.len());
    problems.extend(failures.first().map(|error| format!("a request failed: {error}")));
    let path = target_directory().join("scale.svg");
    std::fs::write(&path, Chart { length, marks: &marks, series }.to_svg()).expect("the chart can be written");
    println!("The chart is {}.", path.display());
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}
