//! Cluster benchmarks: three node processes on the build disk, driven by the gateway's cluster client. `cargo bench -p
//! vestibule-benches --bench cluster -- --help` lists them. Without a name, all short benchmarks run.

mod archive;
mod arrivals;
mod ballot;
mod buyers;
mod chart;
mod check_in;
mod crowd;
mod disk_use;
mod exclusion;
mod failover;
mod full_sale;
mod gateway;
mod growth;
mod hold_cost;
mod holds;
mod http;
mod idle;
mod large_queue;
mod load;
mod mass_refund;
mod opening;
mod peers;
mod processes;
mod profile;
mod relay;
mod scale;
mod searches;
mod servers;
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
    /// The cost of continuous backup for the holds of `peers`.
    Archive(archive::Sizes),
    /// CPU profile of a hold.
    Profile(profile::Sizes),
    /// Browsers arrive, wait and learn their places in a draw.
    Arrivals(arrivals::Sizes),
    /// A tour sells out to millions of entrants, while nodes fail.
    Tour(arrivals::tour::Sizes),
    /// A ballot with a million entries.
    Ballot(ballot::Sizes),
    /// The latency of holds while a tout's 100,000 places are ended.
    Exclusion(exclusion::Sizes),
    /// The first seconds of an on-sale.
    Opening(opening::Sizes),
    /// Password sign-ins, alone and during a sale opening.
    SignIns(sign_ins::Sizes),
    /// A complete sale with a long queue.
    Night(full_sale::Sizes),
    /// Memory and time at ten times the usual size.
    Growth(growth::Sizes),
    /// Processor time and network bytes of a hold over HTTP, and the cost of an idle node.
    HoldCost(hold_cost::Sizes),
    /// The rate of holds while a cluster of capped nodes grows from three to nine.
    Scale(scale::Sizes),
    /// Overhead of a relay on a sale, with unreliable receivers.
    Relay(relay::Sizes),
    /// Time until a payment is noticed, during a mass refund and while another provider account hangs.
    MassRefund(mass_refund::Sizes),
    /// Latency of scans at many doors during another on-sale.
    CheckIn(check_in::Sizes),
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
            Benchmark::Archive(sizes) => archive::run(&sizes).await,
            Benchmark::Profile(sizes) => profile::run(&sizes).await,
            Benchmark::Arrivals(sizes) => arrivals::run(&sizes).await,
            Benchmark::Tour(sizes) => arrivals::tour::run(&sizes).await,
            Benchmark::Ballot(sizes) => ballot::run(&sizes).await,
            Benchmark::Exclusion(sizes) => exclusion::run(&sizes).await,
            Benchmark::Opening(sizes) => opening::run(&sizes).await,
            Benchmark::SignIns(sizes) => sign_ins::run(&sizes).await,
            Benchmark::Night(sizes) => full_sale::run(&sizes).await,
            Benchmark::Growth(sizes) => growth::run(&sizes).await,
            Benchmark::HoldCost(sizes) => hold_cost::run(&sizes).await,
            Benchmark::Scale(sizes) => scale::run(&sizes).await,
            Benchmark::Relay(sizes) => relay::run(&sizes).await,
            Benchmark::CheckIn(sizes) => check_in::run(&sizes).await,
            Benchmark::MassRefund(sizes) => mass_refund::run(&sizes).await,
            Benchmark::Bare { address } => peers::bare::serve(address).await,
        }
    }
}
