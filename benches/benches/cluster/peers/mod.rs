//! Compares Vestibule with etcd, PostgreSQL and Redis on one workload: durably holding and releasing a seat.
//!
//! The programs take turns, round after round, so that a noisy machine disturbs both sides of a ratio alike.

pub(crate) mod bare;
mod etcd;
mod postgres;
mod redis;
mod report;

use crate::buyers::open_showtime;
use crate::gateway::{Gateway, OnSale};
use crate::load::{FixedRequestClient, HttpBuyer, grpc_buyers, measure};
use crate::millis;
use crate::processes::{Nodes, target_directory};
use clap::Args;
use report::{Comparison, Unit};
use std::time::Duration;
use vestibule_engine::GroupId;

#[derive(Debug, Args)]
pub(crate) struct Sizes {
    /// Concurrent buyers for direct access to a store.
    #[arg(long, default_value_t = 1_024)]
    in_flight: u32,
    /// Number of concurrent HTTP connections.
    #[arg(long, default_value_t = 256)]
    connections: u32,
    /// Duration of each measurement, in seconds.
    #[arg(long, default_value_t = 3)]
    seconds: u64,
    /// Number of rounds.
    #[arg(long, default_value_t = 5)]
    rounds: u32,
}

const GROUPS: u32 = 8;
/// The time that nodes need to finish checkpointing after a run. That work must not affect the next run.
const CHECKPOINT_PAUSE_MAX: Duration = Duration::from_secs(3);

fn or_skipped<T>(peer: Option<T>, name: &str, package: &str) -> Option<T> {
    if peer.is_none() {
        println!("SKIPPED: {name} is not installed, and was NOT measured. Debian has it as `{package}`.");
    }
    peer
}

/// Measures, prints the table and writes the plot.
pub(crate) async fn run(args: &Sizes) {
    let nodes = Nodes::start(GROUPS);
    let cluster = nodes.client();
    nodes.settle(&cluster).await;
    let gateway = Gateway::start(&nodes).await;
    let sale = OnSale::without_queue(&nodes, &gateway, 20_000).await;
    let mut showtimes = Vec::new();
    for group in 1..=GROUPS {
        showtimes.push(open_showtime(&*cluster, GroupId(group)).await);
    }
    let (_bare, bare) = bare::start().await;
    let etcd = or_skipped(etcd::Etcd::start(nodes.beside()).await, "etcd", "etcd-server");
    let postgres = or_skipped(postgres::Postgres::start(nodes.beside()).await, "PostgreSQL", "postgresql");
    let redis = or_skipped(redis::Redis::start(nodes.beside()).await, "Redis", "redis-server");

    let mut comparisons = [
        ("holds over gRPC, beside three nodes of etcd", Unit::PerSecond, Some(25.0)),
        ("a lone hold's median latency, beside etcd", Unit::Millis, Some(0.6)),
        ("holds over gRPC, beside one PostgreSQL with 64 connections", Unit::PerSecond, Some(15.0)),
        ("holds over gRPC, beside one Redis that syncs every write", Unit::PerSecond, Some(2.0)),
        ("holds in eight showtimes, beside those in one", Unit::PerSecond, Some(0.9)),
        ("holds over HTTP, beside a bare axum that echoes", Unit::PerSecond, Some(0.33)),
        ("holds with cookies and seat streams, beside the same echo", Unit::PerSecond, None),
        ("queue status over HTTP, beside a bare axum", Unit::PerSecond, Some(0.95)),
    ]
    .map(|(what, unit, goal)| Comparison { what, unit, goal, rounds: Vec::new() });
    let [to_etcd, alone, to_postgres, to_redis, several, over_http, in_browsers, status] = &mut comparisons;
    let span = Duration::from_secs(args.seconds);
    let in_flight = args.in_flight;
    let connections = args.connections;
    for _ in 0..args.rounds {
        let ours = async |showtimes, buyers| {
            let measured = measure(grpc_buyers(&cluster, showtimes, buyers), span).await;
            tokio::time::sleep(CHECKPOINT_PAUSE_MAX).await;
            measured
        };
        let in_one = async || ours(&showtimes[..1], in_flight).await.per_second;
        let one = in_one().await;
        several.rounds.push((ours(&showtimes, in_flight).await.per_second, one));
        if let Some(redis) = &redis {
            to_redis.rounds.push((in_one().await, measure(redis.buyers(in_flight).await, span).await.per_second));
        }
        if let Some(postgres) = &postgres {
            to_postgres.rounds.push((in_one().await, postgres.measure(in_flight, span)));
        }
        if let Some(etcd) = &etcd {
            let lone = ours(&showtimes[..1], 1).await.p50;
            alone.rounds.push((millis(lone), millis(measure(etcd.buyers(1), span).await.p50)));
            to_etcd.rounds.push((in_one().await, measure(etcd.buyers(in_flight), span).await.per_second));
        }
        let repeated = async |address, path: &str, body| {
            measure(FixedRequestClient::many(address, path, body, connections).await, span).await.per_second
        };
        let echoes = repeated(bare, "/echo", r#"{"seats":["101-1-1"]}"#).await;
        let holds = measure(HttpBuyer::many(&gateway, &sale, connections).await, span).await.per_second;
        over_http.rounds.push((holds, echoes));
        tokio::time::sleep(CHECKPOINT_PAUSE_MAX).await;
        let (browsers, streams) = HttpBuyer::browsers(&gateway, &sale, connections).await;
        in_browsers.rounds.push((measure(browsers, span).await.per_second, echoes));
        drop(streams);
        tokio::time::sleep(CHECKPOINT_PAUSE_MAX).await;
        let constants = repeated(bare, "/status", "").await;
        status.rounds.push((repeated(gateway.address, &sale.path("queue"), "").await, constants));
    }
    println!("{}", report::table(&comparisons));
    println!("Half of the holds are releases: both count, on both sides.");
    let path = target_directory().join("peers.svg");
    std::fs::write(&path, report::plot(&comparisons).expect("writing to a string succeeds")).expect("a file");
    println!("The plot is in {}.", path.display());
}
