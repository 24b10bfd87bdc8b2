//! What a hold over HTTP and an idle node cost. `vestibule capacity` is based on these figures.

use crate::gateway::{Gateway, OnSale};
use crate::load::{HttpBuyer, measure};
use crate::processes::{NODES, Nodes, cpu_time, memory};
use clap::Args;
use std::time::{Duration, Instant};

#[derive(Debug, Args)]
pub(crate) struct Sizes {
    /// Shard groups.
    #[arg(long, default_value_t = 64)]
    groups: u32,
    /// Number of showtimes, which get the load in turn.
    #[arg(long, default_value_t = 4)]
    shows: u32,
    /// Requests in flight.
    #[arg(long, default_value_t = 256)]
    in_flight: u32,
    /// Measurement time for the holds and for the idle cluster, in seconds.
    #[arg(long, default_value_t = 8)]
    seconds: u64,
}

/// The processor seconds of all nodes, those of the gateway, and the bytes sent over loopback.
type Usage = [f64; 3];

fn usage(nodes: &Nodes, gateway: &Gateway) -> Usage {
    let devices = std::fs::read_to_string("/proc/net/dev").expect("this is Linux");
    let loopback =
        devices.lines().find_map(|line| line.trim().strip_prefix("lo:")?.split_whitespace().next()?.parse().ok());
    [
        nodes.pids().into_iter().map(cpu_time).sum::<Duration>().as_secs_f64(),
        cpu_time(gateway.id()).as_secs_f64(),
        loopback.expect("there is a loopback device"),
    ]
}

/// The usage per second while `work` runs, and the requests per second. `work` returns its number of requests.
async fn per_second(nodes: &Nodes, gateway: &Gateway, work: impl AsyncFnOnce() -> usize) -> (Usage, f64) {
    let begun = Instant::now();
    let before = usage(nodes, gateway);
    let requests = work().await;
    let after = usage(nodes, gateway);
    let seconds = begun.elapsed().as_secs_f64();
    (std::array::from_fn(|at| (after[at] - before[at]) / seconds), requests as f64 / seconds)
}

/// Runs the benchmark and prints the results.
pub(crate) async fn run(args: &Sizes) {
    let span = Duration::from_secs(args.seconds);
    let nodes = Nodes::start(args.groups);
    nodes.settle(&nodes.client()).await;
    let gateway = Gateway::start(&nodes).await;
    let mut sales = Vec::new();
    for _ in 0..args.shows {
        sales.push(OnSale::without_queue(&nodes, &gateway, 2_000).await);
    }
    // Wait for checkpoints and leader balancing to finish, so that they are not counted as idle usage.
    tokio::time::sleep(Duration::from_secs(5)).await;
    let wait = async || {
        tokio::time::sleep(span).await;
        0
    };
    let (idle, _) = per_second(&nodes, &gateway, wait).await;
    let percent = 100.0 * idle[0] / NODES as f64;
    let mib = nodes.pids().into_iter().map(memory).sum::<f64>() / f64::from(1 << 20) / NODES as f64;
    println!("An idle node takes {percent:.1}% of a core and {mib:.0} MiB.");

    let mut turns = Vec::new();
    for sale in &sales {
        turns.push(HttpBuyer::many(&gateway, sale, args.in_flight).await);
    }
    let hold = async move || {
        let mut requests = 0;
        for buyers in turns {
            requests += measure(buyers, span / args.shows).await.count;
        }
        requests
    };
    let (busy, rate) = per_second(&nodes, &gateway, hold).await;
    let [of_nodes, of_gateway, bytes]: Usage = std::array::from_fn(|at| (busy[at] - idle[at]) / rate);
    println!(
        "At {rate:.0} a second, a hold or its release costs the nodes {:.0} µs, the gateway {:.0} µs, and {bytes:.0} bytes.",
        of_nodes * 1e6,
        of_gateway * 1e6
    );
}
