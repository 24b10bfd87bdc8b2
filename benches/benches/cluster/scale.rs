//! CPU cost of a hold, a join and a status request as nodes are added. On one machine more nodes cannot be faster, but
//! a request must not cost more. A fixed number of clients loads one showtime at a time, so batch sizes stay equal.
//! Idle usage is measured separately and subtracted.
//!
//! An entry has about 60 commands at every size. An idle node costs slightly more in a larger cluster, because every
//! pair of nodes compares clocks.

use crate::buyers::next_request;
use crate::crowd::FROM_A_PAGE;
use crate::gateway::{Gateway, OnSale};
use crate::http::{Connection, Request};
use crate::load::{Client, FixedRequestClient, HttpBuyer, measure, timed};
use crate::processes::{Nodes, cpu_time, memory};
use clap::Args;
use std::time::{Duration, Instant};

#[derive(Debug, Args)]
pub(crate) struct Sizes {
    /// Cluster sizes to measure.
    #[arg(long, value_delimiter = ',', default_values_t = [3, 6, 12, 24])]
    nodes: Vec<usize>,
    /// Shard groups.
    #[arg(long, default_value_t = 64)]
    groups: u32,
    /// Number of showtimes of each kind, each in its own group.
    #[arg(long, default_value_t = 4)]
    shows: u32,
    /// Requests in flight.
    #[arg(long, default_value_t = 256)]
    in_flight: u32,
    /// Measurement time for each kind of request and for the idle cluster, in seconds.
    #[arg(long, default_value_t = 8)]
    seconds: u64,
}

/// Submits the queue's join form, each time as a new user.
struct Joiner {
    connection: Connection,
    path: String,
}

impl Client for Joiner {
    async fn round(&mut self, times: &mut Vec<Duration>) {
        let headers = format!("{FROM_A_PAGE}content-type: application/x-www-form-urlencoded\r\n");
        let form = format!("key={:032x}", next_request().0);
        let answer = timed(times, self.connection.send(Request::post(&self.path, &headers, &form))).await;
        assert_eq!(answer.expect("an answer").status, 303);
    }
}

/// Cumulative usage: elapsed seconds, node CPU seconds, gateway CPU seconds, loopback bytes, commands and log entries.
type ResourceUsage = [f64; 6];

fn used(nodes: &Nodes, gateway: &Gateway, begun: Instant) -> ResourceUsage {
    let figure = |name| (1..=nodes.pids().len()).map(|id| nodes.metric(id, name)).sum();
    let devices = std::fs::read_to_string("/proc/net/dev").expect("this is Linux");
    let loopback =
        devices.lines().find_map(|line| line.trim().strip_prefix("lo:")?.split_whitespace().next()?.parse().ok());
    [
        begun.elapsed().as_secs_f64(),
        nodes.pids().into_iter().map(cpu_time).sum::<Duration>().as_secs_f64(),
        cpu_time(gateway.id()).as_secs_f64(),
        loopback.unwrap_or_default(),
        figure("vestibule_node_batch_commands_sum"),
        figure("vestibule_node_batch_commands_count"),
    ]
}

/// Measures resource usage while `work` runs.
async fn measure_usage<T>(nodes: &Nodes, gateway: &Gateway, work: impl Future<Output = T>) -> (ResourceUsage, T) {
    let begun = Instant::now();
    let before = used(nodes, gateway, begun);
    let done = work.await;
    let after = used(nodes, gateway, begun);
    (std::array::from_fn(|at| after[at] - before[at]), done)
}

/// Runs each list of clients in turn, and prints the cost per request.
async fn line(
    what: &str,
    nodes: &Nodes,
    gateway: &Gateway,
    idle: ResourceUsage,
    turns: Vec<Vec<impl Client>>,
    span: Duration,
) {
    let turn = span / turns.len() as u32;
    let work = async {
        let mut count = 0;
        for clients in turns {
            count += measure(clients, turn).await.count;
        }
        count as f64
    };
    let (all, count) = measure_usage(nodes, gateway, work).await;
    let each = |at: usize| (all[at] - idle[at] * all[0] / idle[0]).max(0.0) / count;
    let size = nodes.pids().len();
    let batch = all[4] / all[5].max(1.0);
    println!(
        "{size:>5} {what:<6} {:>10.1} {:>10.1} {:>8.0} {batch:>16.0} {:>9.0}",
        each(1) * 1e6,
        each(2) * 1e6,
        each(3),
        count / all[0]
    );
}

/// Runs the benchmark and prints the results.
pub(crate) async fn run(args: &Sizes) {
    let span = Duration::from_secs(args.seconds);
    println!("nodes what     nodes µs gateway µs    bytes commands / entry  a second");
    for &size in &args.nodes {
        let nodes = Nodes::many(size, args.groups, &[]);
        nodes.settle(&nodes.client()).await;
        let gateway = Gateway::start(&nodes).await;
        let mut open = Vec::new();
        let mut lines = Vec::new();
        for _ in 0..args.shows {
            open.push(OnSale::without_queue(&nodes, &gateway, 2_000).await);
            lines.push(OnSale::with_queue(&nodes, &gateway, 2_000, 100).await);
        }
        // Wait for checkpoints and leader balancing to finish, so that they are not counted as idle usage.
        tokio::time::sleep(Duration::from_secs(5)).await;
        let (idle, ()) = measure_usage(&nodes, &gateway, tokio::time::sleep(span)).await;
        let share = 100.0 * idle[1] / idle[0];
        let mib = nodes.pids().into_iter().map(memory).sum::<f64>() / f64::from(1 << 20);
        println!(
            "{size:>5} idle: each node takes {:.2} % of a core and {:.0} MiB, the gateway {:.2} %",
            share / size as f64,
            mib / size as f64,
            100.0 * idle[2] / idle[0]
        );

        let mut turns = Vec::new();
        for sale in &open {
            turns.push(HttpBuyer::many(&gateway, sale, args.in_flight).await);
        }
        line("hold", &nodes, &gateway, idle, turns, span).await;
        let mut turns = Vec::new();
        for sale in &lines {
            let mut joiners = Vec::new();
            for _ in 0..args.in_flight {
                let connection = Connection::open(gateway.address).await.expect("the gateway accepts the connection");
                joiners.push(Joiner { connection, path: format!("/showtimes/{}/join", sale.showtime) });
            }
            turns.push(joiners);
        }
        line("join", &nodes, &gateway, idle, turns, span).await;
        let mut turns = Vec::new();
        for sale in &lines {
            turns.push(FixedRequestClient::many(gateway.address, &sale.path("queue"), "", args.in_flight).await);
        }
        line("status", &nodes, &gateway, idle, turns, span).await;
    }
}
