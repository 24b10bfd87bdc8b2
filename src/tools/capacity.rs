//! `vestibule capacity`: capacity planning for an on-sale, based on the costs measured by `just bench-arrivals` and `just bench-cluster hold-cost`.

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

// From `docs/performance.md`, "A hold and an idle node", with a margin.
const HOLD: Cost = Cost { nodes: 50.0, gateway: 87.0, bytes: 1_720.0 };
// From the section "Arrivals", with a margin, for a machine on which a bare request takes 34 µs.
// An arrival is the landing page, the join and the first waiting page.
const ARRIVAL: Cost = Cost { nodes: 100.0, gateway: 510.0, bytes: 20_000.0 };
/// Every buyer loads the page once more: for their turn, or at the sell-out.
const LATER_PAGE: Cost = Cost { nodes: 28.0, gateway: 220.0, bytes: 12_000.0 };
const STATUS: Cost = Cost { nodes: 1.0, gateway: 47.0, bytes: 1_700.0 };
/// Fitted to `just bench-million`, like the cost of a busy group's many small log entries, in microseconds a second.
const STREAM_EVENT: Cost = Cost { nodes: 0.0, gateway: 25.0, bytes: 1_000.0 };

const BUSY_GROUP: f64 = 500e3;

/// Plan for 50% utilisation, since load is uneven.
const HEADROOM: f64 = 2.0;
/// One core for the requests, and one for everything else.
const CORES_MIN: u64 = 2;
/// The maximum commands per second for one group on that machine, such as single-seat holds.
const GROUP_COMMANDS_MAX: f64 = 57_000.0;
/// The range of the status polling interval. Larger queues poll less often.
const POLL_INTERVAL_SECS: (f64, f64) = (5.0, 60.0);
const POLLS_PER_SECOND: f64 = 10_000.0;
/// The limits of each show: its browsers that try a stream, the events that one gateway sends them, and their reloads.
const STREAMS_MAX: u64 = 100_000;
const EVENTS_PER_SECOND: f64 = 5_000.0;
const RELOADS_PER_SECOND: f64 = 2_000.0;
/// The model assumes two seats per order, and this many hold-sized requests per order.
const ORDER_REQUESTS: f64 = 10.0;

// Bytes of memory on a node: `docs/operations/run.md`, "Memory".
const NODE_BYTES: f64 = 100e6;
const SEAT_BYTES: f64 = 85.0 + 143.0 + (800.0 + 1_000.0) / 2.0;
const QUEUE_TICKET_BYTES: f64 = 80.0;
/// The record that a buyer has passed a gate, with their code.
const GATE_BYTES: f64 = 245.0;
const ACCOUNT_BYTES: f64 = 400.0;
/// The signals of a place in a tour with review.
const SIGNAL_BYTES: f64 = 16.0;
/// The stored reply and the event of one join, and how many of them a group retains.
const REPLY_BYTES: f64 = 150.0;
const REPLIES_MAX: f64 = 1e6;
const EVENT_BYTES: f64 = 240.0;
const EVENTS_MAX: f64 = 4e6;
/// What a node needs temporarily while a long queue sells, for each buyer and at most.
const SELLING_BYTES: f64 = 400.0;
const SELLING_BYTES_MAX: f64 = 400e6;
/// The log of a node, with its spare files.
const LOG_BYTES: f64 = 300e6;
/// A checkpoint is smaller than the state, but sled keeps old pages for a while, and a second one may be received.
const DISK_PER_MEMORY: f64 = 4.0;
/// A busy gateway, each of its cached buyers, each HTTP/2 stream and each connection.
const GATEWAY_BYTES: f64 = 150e6;
const CACHED_BUYER_BYTES: f64 = 500.0;
const CACHED_BUYERS_MAX: f64 = 200_000.0;
const STREAM_BYTES: f64 = 4e3;
const CONNECTION_BYTES: f64 = 16e3;

/// The resources that an on-sale needs.
#[derive(Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
struct Estimate {
    nodes: u64,
    node_cores: u64,
    node_memory_gigabytes: u64,
    node_disk_gigabytes: u64,
    gateways: u64,
    gateway_cores: u64,
    gateway_memory_gigabytes: u64,
    payments_per_minute: u64,
    megabits_per_second: u64,
    joins_per_second: u64,
    statuses_per_second: u64,
    pages_per_second: u64,
    /// How many waiting buyers can have a live stream. The others poll.
    streams: u64,
    /// The minimum time for one group to process all joins of its show.
    minutes_min: u64,
    /// The expected use, without headroom: of all nodes and gateways over the whole sale, and of one process at its peak.
    processor_seconds: u64,
    node_peak_megabytes: u64,
    gateway_peak_megabytes: u64,
}

fn round_up(amount: f64) -> u64 {
    amount.ceil() as u64
}

fn estimate(args: CapacityArgs) -> Estimate {
    let buyers = args.buyers as f64;
    let seats = args.seats as f64;
    let shows = args.shows as f64;
    let arrival_secs = args.minutes as f64 * 60.0;
    let sale_secs = args.sale_minutes as f64 * 60.0;
    let poll_interval =
        |waiting: f64| (waiting / shows / POLLS_PER_SECOND).clamp(POLL_INTERVAL_SECS.0, POLL_INTERVAL_SECS.1);
    let uncached = if args.cdn || args.ballot { 0.0 } else { 1.0 };
    let joins = buyers / arrival_secs;
    let statuses = uncached * buyers / poll_interval(buyers);
    let holds = (seats / 2.0).min(buyers) * ORDER_REQUESTS / sale_secs;
    let reloads = buyers.min(shows * RELOADS_PER_SECOND);
    // The arrivals are over before the sell-out's reloads begin.
    let a_second = |of: fn(Cost) -> f64| {
        HEADROOM * ((joins * of(ARRIVAL)).max(reloads * of(LATER_PAGE)) + statuses * of(STATUS) + holds * of(HOLD))
    };
    let machines = |micros: f64| round_up(micros / 1e6 / args.cores as f64);
    let cores = |micros: f64, machines: u64| round_up(micros / 1e6 / machines as f64).max(CORES_MIN.min(args.cores));

    // A show has three replicas, so it cannot use more nodes.
    let nodes = machines(a_second(|cost| cost.nodes)).clamp(3, 3 * args.shows);
    let gate_bytes = if args.gate || args.ballot { GATE_BYTES } else { 0.0 };
    let account_bytes = if args.ballot { ACCOUNT_BYTES } else { 0.0 };
    let signal_bytes = if args.review { SIGNAL_BYTES } else { 0.0 };
    let buyer_bytes = QUEUE_TICKET_BYTES + gate_bytes + account_bytes + signal_bytes;
    let joined = buyers / shows;
    let retained_bytes = joined.min(REPLIES_MAX) * REPLY_BYTES + joined.min(EVENTS_MAX) * EVENT_BYTES;
    let selling_bytes = (joined * SELLING_BYTES).min(SELLING_BYTES_MAX);
    let show_bytes = seats / shows * SEAT_BYTES + joined * buyer_bytes + retained_bytes + selling_bytes;
    let state_bytes = show_bytes * (3 * args.shows).div_ceil(nodes) as f64;
    // One spare gateway is added below, to tolerate a failure.
    let megabits = round_up(a_second(|cost| cost.bytes) * 8.0 / 1e6);
    let working = machines(a_second(|cost| cost.gateway)).max(megabits.div_ceil(args.megabits));
    let waiting = if args.ballot { 0 } else { args.buyers };
    let streams_of = |gateways: u64| {
        (gateways * args.streams.unwrap_or(args.connections * 4 / 5)).min(waiting).min(args.shows * STREAMS_MAX)
    };
    let gateways = (working + 1) as f64;
    let streams = streams_of(working + 1) as f64;
    let gateway_bytes =
        GATEWAY_BYTES + buyers.min(CACHED_BUYERS_MAX) * CACHED_BUYER_BYTES + streams / gateways * STREAM_BYTES;

    let total = |cost: Cost| cost.nodes + cost.gateway;
    let waiting_micros = |waiting: f64| {
        let events = waiting.min(streams).min(gateways * shows * EVENTS_PER_SECOND);
        uncached * (waiting - streams).max(0.0) / poll_interval(waiting) * total(STATUS) + events * total(STREAM_EVENT)
    };
    // The queue grows evenly, stays full during the sale, and empties as its buyers learn of the sell-out.
    let growing: f64 = (0..10).map(|step| waiting_micros(buyers * (f64::from(step) + 0.5) / 10.0) / 10.0).sum();
    let micros = buyers * (total(ARRIVAL) + uncached * total(STATUS) + total(LATER_PAGE))
        + holds * sale_secs * total(HOLD)
        + [(joins, arrival_secs), (holds, sale_secs), (reloads, buyers / reloads)]
            .map(|(rate, secs)| (rate * 1e3).min(shows * BUSY_GROUP) * secs)
            .iter()
            .sum::<f64>()
        + growing * arrival_secs
        + waiting_micros(buyers) * (sale_secs + buyers / reloads / 2.0);
    Estimate {
        nodes,
        node_cores: cores(a_second(|cost| cost.nodes), nodes),
        node_memory_gigabytes: round_up(HEADROOM * (NODE_BYTES + state_bytes) / 1e9),
        node_disk_gigabytes: round_up(HEADROOM * (LOG_BYTES + DISK_PER_MEMORY * state_bytes) / 1e9),
        gateways: working + 1,
        gateway_cores: cores(a_second(|cost| cost.gateway), working),
        payments_per_minute: round_up((seats / 2.0).min(buyers) / args.sale_minutes as f64),
        gateway_memory_gigabytes: round_up(
            HEADROOM * (gateway_bytes + args.connections as f64 * CONNECTION_BYTES) / 1e9,
        ),
        megabits_per_second: megabits,
        joins_per_second: round_up(joins),
        statuses_per_second: round_up(statuses),
        pages_per_second: round_up((2.0 * joins).max(reloads)),
        streams: streams_of(working),
        processor_seconds: round_up(micros / 1e6),
        node_peak_megabytes: round_up((NODE_BYTES + state_bytes) / 1e6),
        gateway_peak_megabytes: round_up(gateway_bytes / 1e6),
        minutes_min: round_up(HEADROOM * buyers / shows / GROUP_COMMANDS_MAX / 60.0),
    }
}

/// Each gateway gets an equal share of the provider's limit, and the share of one that is down stays unused.
fn payment_advice(it: &Estimate, args: CapacityArgs) -> String {
    let limit = args.payment_limit;
    let Some(spare) = limit.checked_sub(it.payments_per_minute).filter(|spare| *spare > 0) else {
        let minutes = it.payments_per_minute * args.sale_minutes / limit + 1;
        return format!("the provider allows only {limit}, so ask it for more, or plan for at least {minutes} minutes");
    };
    let needed = limit.div_ceil(spare);
    let allowed =
        format!("the provider allows {limit}, or {} while a gateway is down", limit * (it.gateways - 1) / it.gateways);
    if needed > it.gateways { format!("{allowed}; {needed} gateways would keep the pace then") } else { allowed }
}

/// Prints what is needed. Fails if no number of machines is enough.
pub(crate) fn run(args: CapacityArgs) -> anyhow::Result<ExitCode> {
    let it = estimate(args);
    anyhow::ensure!(
        args.minutes >= it.minutes_min,
        "each sale runs on one group, which cannot process this many joins in {} min. \
         Let buyers join for {} minutes or more before a draw, or split the sale",
        args.minutes,
        it.minutes_min
    );
    if args.json {
        println!("{}", serde_json::to_string(&it)?);
        return Ok(ExitCode::SUCCESS);
    }
    println!(
        "nodes     {}, each with {} cores, {} GB of memory and {} GB of disk",
        it.nodes, it.node_cores, it.node_memory_gigabytes, it.node_disk_gigabytes
    );
    println!(
        "gateways  {}, each with {} cores and {} GB of memory; one of them may fail",
        it.gateways, it.gateway_cores, it.gateway_memory_gigabytes
    );
    println!("network   {} Mbit/s, between buyers, gateways and nodes together", it.megabits_per_second);
    println!("payments  {} a minute; {}", it.payments_per_minute, payment_advice(&it, args));
    println!();
    println!(
        "This is twice the capacity needed for {} joins, {} pages and {} status requests per second.",
        it.joins_per_second, it.pages_per_second, it.statuses_per_second
    );
    println!(
        "Expect {} processor seconds in all, and up to {} MB in a node and {} MB in a gateway.",
        it.processor_seconds, it.node_peak_megabytes, it.gateway_peak_megabytes
    );
    if it.streams < args.buyers && !args.ballot {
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
        estimate(options(buyers, shows, cores))
    }

    fn options(buyers: u64, shows: u64, cores: u64) -> CapacityArgs {
        CapacityArgs {
            buyers,
            seats: 100_000,
            shows,
            minutes: 10,
            sale_minutes: 30,
            streams: None,
            cores,
            megabits: 1_000,
            connections: 20_000,
            cdn: false,
            gate: false,
            ballot: false,
            review: false,
            payment_limit: 675,
            json: false,
        }
    }

    #[test]
    fn small_sale_needs_few_cores_and_a_large_one_names_the_payment_limit() {
        let small = sale(100, 1, 8);
        assert_eq!((small.node_cores, small.gateway_cores), (2, 2));
        assert_eq!(sale(10_000_000, 1, 8).gateway_cores, 4);
        let advice = |seats| {
            let args = CapacityArgs { seats, ..options(200_000, 1, 8) };
            payment_advice(&estimate(args), args)
        };
        assert_eq!(advice(20_000), "the provider allows 675, or 337 while a gateway is down");
        assert!(advice(30_000).ends_with("4 gateways would keep the pace then"));
        assert!(advice(100_000).ends_with("plan for at least 75 minutes"));
    }

    #[test]
    fn ballot_needs_more_memory_but_no_polls() {
        let queue = options(1_000_000, 1, 8);
        let ballot = estimate(CapacityArgs { ballot: true, ..queue });
        assert_eq!((ballot.streams, ballot.statuses_per_second), (0, 0));
        assert_eq!(ballot.node_peak_megabytes - estimate(queue).node_peak_megabytes, 645);
    }

    #[test]
    fn review_needs_memory_for_the_signals_of_each_buyer() {
        let plain = options(14_000_000, 1, 8);
        let reviewed = estimate(CapacityArgs { review: true, ..plain });
        assert_eq!(reviewed.node_peak_megabytes - estimate(plain).node_peak_megabytes, 224);
    }

    #[test]
    fn estimate_scales_with_at_most_three_nodes_per_show() {
        let few = sale(1, 1, 8);
        let many = sale(10_000_000, 1, 1);
        assert_eq!((few.nodes, few.gateways, few.node_memory_gigabytes, few.streams), (3, 2, 1, 1));
        assert!(many.nodes == 3 && many.gateways > 2 && many.node_memory_gigabytes > 1, "{many:?}");
        let tour = sale(100_000_000, 20, 2);
        assert!((4..=60).contains(&tour.nodes) && tour.minutes_min <= 10, "{tour:?}");
        assert!(sale(100_000_000, 1, 2).minutes_min > 10);
    }
}
