//! `vestibule capacity`: capacity planning for an on-sale, based on the costs measured by `just bench-scale`.

use crate::cli::CapacityArgs;
use serde::Serialize;
use std::process::ExitCode;

/// The cost of one request: CPU microseconds across all nodes and on a gateway, and total network bytes.
#[derive(Debug, Clone, Copy)]
struct Cost {
    nodes: f64,
    gateway: f64,
    bytes: f64,
}

// The highest value at any cluster size in `docs/performance.md`, "More nodes".
const HOLD: Cost = Cost { nodes: 50.0, gateway: 70.0, bytes: 1_500.0 };
const JOIN: Cost = Cost { nodes: 58.0, gateway: 110.0, bytes: 1_390.0 };
const STATUS: Cost = Cost { nodes: 0.4, gateway: 22.0, bytes: 1_210.0 };

/// Plan for 50% utilisation, since load is uneven.
const HEADROOM: f64 = 2.0;
/// The maximum commands per second for one group, such as single-seat holds.
const GROUP_COMMANDS_MAX: f64 = 83_000.0;
/// The range of the status polling interval. Larger queues poll less often.
const POLL_INTERVAL_SECS: (f64, f64) = (5.0, 60.0);
const POLLS_PER_SECOND: f64 = 10_000.0;
/// The model assumes two seats per order, this many hold-sized requests per order, and all orders within `SALE_SECS`.
const ORDER_REQUESTS: f64 = 10.0;
const SALE_SECS: f64 = 30.0 * 60.0;

// Bytes of memory on a node: `docs/operations/run.md`, "Memory".
const NODE_BYTES: f64 = 100e6;
const SEAT_BYTES: f64 = 79.0 + 168.0 + (600.0 + 1_200.0) / 2.0;
const QUEUE_TICKET_BYTES: f64 = 47.0;
/// The stored reply and event of one join. A group retains at most a million replies and four million events.
const RETAINED_BYTES: f64 = 300.0;
const RETAINED_MAX: f64 = 4e6;
/// The log of a node, with its spare files.
const LOG_BYTES: f64 = 300e6;
/// A checkpoint is smaller than the state, but sled keeps old pages for a while, and a second one may be received.
const DISK_PER_MEMORY: f64 = 4.0;
/// A gateway with full caches, and each of its connections.
const GATEWAY_BYTES: f64 = 500e6;
const CONNECTION_BYTES: f64 = 16e3;

/// The resources that an on-sale needs.
#[derive(Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
struct Estimate {
    nodes: u64,
    node_memory_gigabytes: u64,
    node_disk_gigabytes: u64,
    gateways: u64,
    gateway_memory_gigabytes: u64,
    megabits_per_second: u64,
    joins_per_second: u64,
    statuses_per_second: u64,
    /// How many waiting buyers can have a live stream. The others poll.
    streams: u64,
    /// The minimum time for one group to process all joins of its show.
    minutes_min: u64,
}

fn round_up(amount: f64) -> u64 {
    amount.ceil() as u64
}

fn estimate(args: CapacityArgs) -> Estimate {
    let (buyers, seats, shows) = (args.buyers as f64, args.seats as f64, args.shows as f64);
    let joins = buyers / (args.minutes as f64 * 60.0);
    let statuses = buyers / (buyers / shows / POLLS_PER_SECOND).clamp(POLL_INTERVAL_SECS.0, POLL_INTERVAL_SECS.1);
    let holds = (seats / 2.0).min(buyers) * ORDER_REQUESTS / SALE_SECS;
    let a_second = |of: fn(Cost) -> f64| HEADROOM * (joins * of(JOIN) + statuses * of(STATUS) + holds * of(HOLD));
    let machines = |micros: f64| round_up(micros / 1e6 / args.cores as f64);

    // A show has three replicas, so it cannot use more nodes.
    let nodes = machines(a_second(|cost| cost.nodes)).clamp(3, 3 * args.shows);
    let show_bytes = (seats * SEAT_BYTES + buyers * QUEUE_TICKET_BYTES) / shows
        + (buyers / shows).min(RETAINED_MAX) * RETAINED_BYTES;
    let state_bytes = show_bytes * (3 * args.shows).div_ceil(nodes) as f64;
    // One spare gateway is added below, to tolerate a failure.
    let megabits = round_up(a_second(|cost| cost.bytes) * 8.0 / 1e6);
    let working = machines(a_second(|cost| cost.gateway)).max(megabits.div_ceil(args.megabits));
    Estimate {
        nodes,
        node_memory_gigabytes: round_up(HEADROOM * (NODE_BYTES + state_bytes) / 1e9),
        node_disk_gigabytes: round_up(HEADROOM * (LOG_BYTES + DISK_PER_MEMORY * state_bytes) / 1e9),
        gateways: working + 1,
        gateway_memory_gigabytes: round_up(
            HEADROOM * (GATEWAY_BYTES + args.connections as f64 * CONNECTION_BYTES) / 1e9,
        ),
        megabits_per_second: megabits,
        joins_per_second: round_up(joins),
        statuses_per_second: round_up(statuses),
        streams: (working * args.connections * 4 / 5).min(args.buyers),
        minutes_min: round_up(HEADROOM * buyers / shows / GROUP_COMMANDS_MAX / 60.0),
    }
}

/// Prints what is needed. Fails if no number of machines is enough.
pub(crate) fn run(args: CapacityArgs) -> anyhow::Result<ExitCode> {
    let (it, cores) = (estimate(args), args.cores);
    anyhow::ensure!(
        args.minutes >= it.minutes_min,
        "each show runs on one group, which cannot process this many joins in {} min. \
         Let buyers join for {} minutes or more before a draw, or sell more shows",
        args.minutes,
        it.minutes_min
    );
    if args.json {
        println!("{}", serde_json::to_string(&it)?);
        return Ok(ExitCode::SUCCESS);
    }
    println!(
        "nodes     {}, each with {cores} cores, {} GB of memory and {} GB of disk",
        it.nodes, it.node_memory_gigabytes, it.node_disk_gigabytes
    );
    println!(
        "gateways  {}, each with {cores} cores and {} GB of memory; one of them may fail",
        it.gateways, it.gateway_memory_gigabytes
    );
    println!("network   {} Mbit/s, between buyers, gateways and nodes together", it.megabits_per_second);
    println!();
    println!(
        "This is twice the capacity needed for {} joins and {} status requests per second.",
        it.joins_per_second, it.statuses_per_second
    );
    if it.streams < args.buyers {
        println!(
            "{} waiting buyers can have a live stream. The others poll through a proxy that holds their connections.",
            it.streams
        );
    }
    println!("Not included: the proxy and TLS, relays, static assets, and existing shows.");
    Ok(ExitCode::SUCCESS)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sale(buyers: u64, shows: u64, cores: u64) -> Estimate {
        estimate(CapacityArgs {
            buyers,
            seats: 100_000,
            shows,
            minutes: 10,
            cores,
            megabits: 1_000,
            connections: 20_000,
            json: false,
        })
    }

    #[test]
    fn estimate_scales_with_at_most_three_nodes_per_show() {
        let (few, many) = (sale(1, 1, 8), sale(10_000_000, 1, 1));
        assert_eq!((few.nodes, few.gateways, few.node_memory_gigabytes, few.streams), (3, 2, 1, 1));
        assert!(many.nodes == 3 && many.gateways > 2 && many.node_memory_gigabytes > 1, "{many:?}");
        let tour = sale(100_000_000, 20, 2);
        assert!((4..=60).contains(&tour.nodes) && tour.minutes_min <= 10, "{tour:?}");
        assert!(sale(100_000_000, 1, 2).minutes_min > 10);
    }
}
