//! Cluster benchmarks: three node processes on the build disk, driven by the gateway's cluster client. `cargo bench -p
//! vestibule-benches --bench cluster -- --help` lists them. Without a name, all short benchmarks run.
//!
//! # Results
//!
//! Measured on the machine that `docs/performance.md` describes.
//!
//! | What | NAME | At most | Measured |
//! |---|---|---:|---:|
//! | durable holds of one showtime, 1 in flight | `holds --in-flight 1,1024` | | 1,112/s, p99 2.8 ms |
//! | the same, 1,024 in flight | the same | | 96,261/s, p99 26 ms |
//! | the same in eight showtimes | the same | | 67,804/s, p99 39 ms |
//! | first hold after `kill -9` of the leader, p99 | `failover --kills 50` | 1 s | 0.74 s |
//! | processor time of three idle nodes with 64 groups, against one group | `idle --groups 1,64 --seconds 15` | | 1.1: 4.8 % of a core against 4.3 % |
//! | restart while 5 million wait, to the first answer | `places` | 3 s | 2.8 s |
//! | longest pause of applying while their checkpoint is sent | `places` | 10 ms | 8.2 ms |
//! | largest checkpoint after 6 million holds | `disk-use --commands 6000000 --groups 1 --in-flight 1024` | | 349 MiB |
//! | log on disk meanwhile | the same | | 64 to 128 MiB |
//! | memory of the gateway for an open stream of seats | `streams --count 10000` | | 16 KiB (busy machine) |
//! | time until 10,000 readers know of a changed seat | the same | | 1.0 s (busy machine) |
//! | p99 of a hold while ten people search 10,000 events, against a quiet run | `searches` | 1.5 | 1.0 to 1.2 |
//! | median append to the log, against a bare write with `fdatasync` | (`wal`) | 1.3 | 1.06 |
//!
//! Buyers of one showtime share log entries, so several showtimes need more entries. The checkpoint stops growing at 4
//! million commands, where events and replies reach their bounds. An election takes 550 to 700 ms: the old leader's
//! lease of 350 ms, then a wait of 200 to 350 ms.

mod buyers;
mod crowd;
mod disk_use;
mod failover;
mod full_sale;
mod gateway;
mod growth;
mod holds;
mod http;
mod idle;
mod large_queue;
mod load;
mod opening;
mod peers;
mod processes;
mod profile;
mod relay;
mod scale;
mod searches;
mod sign_ins;
mod streams;

use clap::{Parser, Subcommand};
use std::net::SocketAddr;
use std::time::Duration;

/// The production allocator, for measurements made in this process.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

#[derive(Debug, Parser)]
struct Args {
    #[command(subcommand)]
    what: Option<Benchmark>,
    /// Passed by `cargo bench`.
    #[arg(long, hide = true, global = true)]
    bench: bool,
}

#[derive(Debug, Subcommand)]
enum Benchmark {
    /// Durable holds, from one command in flight to many.
    Holds(holds::Sizes),
    /// Time from killing a leader to the next accepted hold.
    Failover(failover::Sizes),
    /// CPU usage of idle groups.
    Idle(idle::Sizes),
    /// How the data directories grow with the number of commands.
    DiskUse(disk_use::Sizes),
    /// Restart time and checkpoint streaming pauses of a group with millions of queued users.
    Places(large_queue::Sizes),
    /// Gateway memory per open stream, and fan-out latency.
    Streams(streams::Sizes),
    /// Effect of event searches on hold latency.
    Searches(searches::Sizes),
    /// Comparison with etcd, PostgreSQL, Redis and a bare axum server.
    Peers(peers::Sizes),
    /// CPU profile of a hold.
    Profile(profile::Sizes),
    /// The first seconds of an on-sale.
    Opening(opening::Sizes),
    /// Password sign-ins, alone and during a sale opening.
    SignIns(sign_ins::Sizes),
    /// A complete sale with a long queue.
    Night(full_sale::Sizes),
    /// Memory and time at ten times the usual size.
    Growth(growth::Sizes),
    /// CPU time of a hold, a join and a status request as nodes are added.
    Scale(scale::Sizes),
    /// Overhead of a relay on a sale, with unreliable receivers.
    Relay(relay::Sizes),
    /// Runs the bare axum server that `peers` uses.
    #[command(hide = true)]
    Bare { address: SocketAddr },
}

/// The quantile `share` (0 to 1) of the sorted durations.
fn quantile(sorted: &[Duration], share: f64) -> Duration {
    let rank = (sorted.len() as f64 * share).ceil() as usize;
    sorted.get(rank.max(1) - 1).copied().unwrap_or_default()
}

/// A time in milliseconds.
fn millis(time: Duration) -> f64 {
    time.as_secs_f64() * 1_000.0
}

#[tokio::main]
async fn main() {
    let default = |name: &str| Args::parse_from(["cluster", name]).what;
    let chosen = match Args::parse().what {
        Some(what) => vec![what],
        None => {
            let all = ["holds", "failover", "idle", "disk-use", "places", "streams", "searches"];
            all.into_iter().filter_map(default).collect()
        }
    };
    for what in chosen {
        println!("\n# {what:?}");
        match what {
            Benchmark::Holds(sizes) => holds::run(&sizes).await,
            Benchmark::Failover(sizes) => failover::run(&sizes).await,
            Benchmark::Idle(sizes) => idle::run(&sizes).await,
            Benchmark::DiskUse(sizes) => disk_use::run(&sizes).await,
            Benchmark::Places(sizes) => large_queue::run(&sizes).await,
            Benchmark::Streams(sizes) => streams::run(&sizes).await,
            Benchmark::Searches(sizes) => searches::run(&sizes).await,
            Benchmark::Peers(sizes) => peers::run(&sizes).await,
            Benchmark::Profile(sizes) => profile::run(&sizes).await,
            Benchmark::Opening(sizes) => opening::run(&sizes).await,
            Benchmark::SignIns(sizes) => sign_ins::run(&sizes).await,
            Benchmark::Night(sizes) => full_sale::run(&sizes).await,
            Benchmark::Growth(sizes) => growth::run(&sizes).await,
            Benchmark::Scale(sizes) => scale::run(&sizes).await,
            Benchmark::Relay(sizes) => relay::run(&sizes).await,
            Benchmark::Bare { address } => peers::bare::serve(address).await,
        }
    }
}
