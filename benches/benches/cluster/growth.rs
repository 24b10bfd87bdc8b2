//! Scaling benchmark: memory and time at the usual size and at ten times that size. With linear growth, the ratio of
//! the costs per item is 1.

use crate::buyers::{create, layout_of, open_showtime};
use crate::gateway::{Gateway, OnSale};
use crate::load::{FixedRequestClient, grpc_buyers, measure};
use crate::processes::{NODES, Nodes, capture_output, cpu_time, memory};
use crate::searches::fill_catalogue;
use clap::{Args, ValueEnum};
use futures::StreamExt;
use http_body_util::{BodyExt, Empty};
use hyper_util::rt::{TokioExecutor, TokioIo};
use std::process::Command;
use std::sync::Arc;
use std::time::{Duration, Instant};
use vestibule_engine::*;

#[derive(Debug, Args)]
pub(crate) struct Sizes {
    /// Dimensions to scale. Defaults to all, in turn.
    #[arg(value_enum)]
    parts: Vec<Part>,
    /// Measures only this size, and prints bytes and microseconds per item.
    #[arg(long, hide = true)]
    size: Option<usize>,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
enum Part {
    /// Buyers in one queue, in the engine: time per join.
    Waiting,
    /// Seats of a showtime, in the engine: time per seat to put it on sale and hold it as best available.
    Seats,
    /// Showtimes of one venue with 1,000 seats, in the engine: time to put one on sale and hold a seat.
    Showtimes,
    /// Showtimes of one venue with 20,000 seats, on one of three nodes with eight groups: time to put one on sale.
    Dates,
    /// Groups with a showtime of 20,000 seats each, on one of three nodes: CPU time per idle second.
    Groups,
    /// Open queue streams across four gateways: CPU time to open one.
    Streams,
    /// Events, in a gateway: time per event for a search without matches.
    Events,
}

impl Part {
    fn sizes(self) -> [usize; 2] {
        match self {
            Self::Waiting => [1_000_000, 10_000_000],
            Self::Seats => [20_000, 200_000],
            Self::Showtimes | Self::Events => [1_000, 10_000],
            Self::Dates => [40, 400],
            Self::Groups => [6, 64],
            Self::Streams => [10_000, 100_000],
        }
    }
}

/// The total cost of all items.
struct Cost {
    bytes: f64,
    time: Duration,
}

/// Runs the benchmark and prints the results. Each size runs in a new process, so it cannot reuse freed memory.
pub(crate) async fn run(args: &Sizes) {
    if let (Some(size), &[part]) = (args.size, &args.parts[..]) {
        let Cost { bytes, time } = cost(part, size).await;
        return println!("{} {}", bytes / size as f64, time.as_secs_f64() * 1e6 / size as f64);
    }
    println!("| What | How many | Bytes each | Ratio | µs each | Ratio |\n|---|---:|---:|---:|---:|---:|");
    for part in if args.parts.is_empty() { Part::value_variants() } else { &args.parts } {
        let name = format!("{part:?}").to_lowercase();
        let [usual, more] = part.sizes();
        let [[bytes, micros], [more_bytes, more_micros]] = [usual, more].map(|size| {
            let mut command = Command::new(std::env::current_exe().expect("the path of this executable is known"));
            let text = capture_output(command.args(["growth", &name, "--size", &size.to_string()]));
            let figures = text.lines().last().and_then(|line| line.split_once(' ')).expect("two figures are printed");
            [figures.0, figures.1].map(|figure| figure.parse::<f64>().expect("a number"))
        });
        let in_memory = more_bytes / bytes;
        let in_time = more_micros / micros;
        println!(
            "| {name} | {usual}, {more} | {bytes:.0}, {more_bytes:.0} | {in_memory:.2} | {micros:.2}, {more_micros:.2} | {in_time:.2} |"
        );
    }
}

async fn cost(part: Part, size: usize) -> Cost {
    match part {
        Part::Waiting => waiting(size),
        Part::Seats => seats(size),
        Part::Showtimes => showtimes(size),
        Part::Dates => dates(size).await,
        Part::Groups => groups(size).await,
        Part::Streams => streams(size).await,
        Part::Events => events(size).await,
    }
}

const GROUP: GroupId = GroupId(1);
const SHOWTIME: ShowtimeId = ShowtimeId::new(GROUP, 1);
/// Dirty rows are drained from the engine after this many commands, as on a node.
const COMMANDS_A_SLICE: usize = 512;

/// Measures the cost of commands on a new shard. Events are evicted immediately, because their number is bounded at any
/// scale.
fn in_engine(commands: impl Iterator<Item = ShardCommand>) -> Cost {
    let mut shard = Shard::new(GROUP);
    let limits = ShardCommand::SetLimits(SetLimits { event_age_min: Some(Millis(0)), ..SetLimits::default() });
    let before = memory(std::process::id());
    let begun = Instant::now();
    for (number, command) in [limits].into_iter().chain(commands).enumerate() {
        let reply = shard.apply(Timestamp(2), &[Envelope { request: None, command }]).remove(0);
        reply.result.expect("the benchmark sends valid commands");
        if number.is_multiple_of(COMMANDS_A_SLICE) {
            shard.drain_dirty();
        }
    }
    Cost { time: begun.elapsed(), bytes: memory(std::process::id()) - before }
}

fn user(number: usize) -> UserId {
    UserId((number as u128 + 1).wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835))
}

fn hold_best(showtime: ShowtimeId, number: usize, quantity: u32) -> ShardCommand {
    let best =
        BestSeats { quantity, category: None, section: None, accessible: false, companion: false, together: true };
    let choice = SeatChoice::Best(best);
    ShardCommand::HoldSeats(HoldSeats { showtime, user: user(number), ticket: None, channel: None, choice })
}

fn waiting(count: usize) -> Cost {
    let prequeue_at = Some(Timestamp(0));
    let opens_at = Some(Timestamp(1_000_000_000));
    let sale = Sale { method: Method::Draw, prequeue_at, opens_at, ..Sale::default() };
    let show = ShardCommand::CreateShowtime(CreateShowtime { sale, ..create(SHOWTIME, layout_of(1)) });
    let join = |number| ShardCommand::JoinQueue(JoinQueue { showtime: SHOWTIME, user: user(number) });
    in_engine([show].into_iter().chain((0..count).map(join)))
}

fn seats(count: usize) -> Cost {
    let show = std::iter::once_with(|| ShardCommand::CreateShowtime(create(SHOWTIME, layout_of(count / 100))));
    in_engine(show.chain((0..count).map(|number| hold_best(SHOWTIME, number, 1))))
}

fn showtimes(count: usize) -> Cost {
    let layout = layout_of(10);
    in_engine((0..count).flat_map(|number| {
        let showtime = ShowtimeId::new(GROUP, number as u64 + 1);
        // A node decodes the layout from each command.
        let show = create(showtime, Arc::new(SeatMap::clone(&layout)));
        [ShardCommand::CreateShowtime(show), hold_best(showtime, number, 2)]
    }))
}

async fn dates(count: usize) -> Cost {
    const GROUPS: u32 = 8;
    let nodes = Nodes::start(GROUPS);
    let cluster = nodes.client();
    nodes.settle(&cluster).await;
    let before = memory(nodes.pids()[0]);
    let begun = Instant::now();
    for group in (1..=GROUPS).cycle().take(count) {
        open_showtime(&*cluster, GroupId(group)).await;
    }
    let time = begun.elapsed();
    nodes.settle(&cluster).await;
    Cost { time, bytes: memory(nodes.pids()[0]) - before }
}

async fn groups(count: usize) -> Cost {
    const IDLE_SECS: u32 = 5;
    let without_sales = {
        let nodes = Nodes::start(1);
        nodes.settle(&nodes.client()).await;
        memory(nodes.pids()[0])
    };
    let nodes = Nodes::start(count as u32);
    let cluster = nodes.client();
    nodes.settle(&cluster).await;
    let mut showtimes = Vec::new();
    for group in 1..=count as u32 {
        showtimes.push(open_showtime(&*cluster, GroupId(group)).await);
    }
    measure(grpc_buyers(&cluster, &showtimes, count as u32), Duration::from_millis(100)).await;
    // Groups become quiescent after a second.
    tokio::time::sleep(Duration::from_secs(2)).await;
    let used = || nodes.pids().into_iter().map(cpu_time).sum::<Duration>();
    let before = used();
    tokio::time::sleep(Duration::from_secs(IDLE_SECS.into())).await;
    Cost { time: (used() - before) / (IDLE_SECS * NODES as u32), bytes: memory(nodes.pids()[0]) - without_sales }
}

/// Uses HTTP/2, as a proxy would, because one socket per stream would usually exceed the open file limit.
async fn streams(count: usize) -> Cost {
    const GATEWAYS: usize = 4;
    const ON_A_CONNECTION: usize = 250;
    let nodes = Nodes::start(1);
    nodes.settle(&nodes.client()).await;
    let mut gateways = Vec::new();
    for _ in 0..GATEWAYS {
        gateways.push(Gateway::with_options(&nodes, &["--streams", &count.to_string()]).await);
    }
    let path = OnSale::with_queue(&nodes, &gateways[0], 1_000, 500).await.path("queue/live");
    let used = || gateways.iter().map(|gateway| cpu_time(gateway.id())).sum::<Duration>();
    let taken = || gateways.iter().map(Gateway::memory).sum::<f64>();
    let before = (taken(), used());
    let mut open = Vec::new();
    for gateway in gateways.iter().cycle().take(count / ON_A_CONNECTION) {
        let socket = TokioIo::new(
            tokio::net::TcpStream::connect(gateway.address).await.expect("the gateway accepts the connection"),
        );
        let (sender, connection) =
            hyper::client::conn::http2::handshake(TokioExecutor::new(), socket).await.expect("the handshake succeeds");
        tokio::spawn(connection);
        let stream = async |_| {
            let request = hyper::Request::get(format!("http://bench{path}")).body(Empty::<bytes::Bytes>::new());
            let mut answer = sender.clone().send_request(request.expect("a request")).await.expect("an answer");
            assert_eq!(answer.status(), 200);
            answer.frame().await.expect("the status comes first").expect("the first frame is read without error");
            answer
        };
        let streams: Vec<_> =
            futures::stream::iter(0..ON_A_CONNECTION).map(stream).buffer_unordered(50).collect().await;
        open.push((sender, streams));
    }
    Cost { bytes: taken() - before.0, time: used() - before.1 }
}

async fn events(count: usize) -> Cost {
    let nodes = Nodes::start(1);
    let cluster = nodes.client();
    nodes.settle(&cluster).await;
    fill_catalogue(&*cluster, count).await;
    let gateway = Gateway::start(&nodes).await;
    let before = gateway.memory();
    // The first search loads the catalogue cache. Each query differs, because results are cached.
    let mut times = Vec::new();
    for number in 0..100 {
        let path = format!("/api/v1/events?q=evening+nowhere{number}");
        times.push(measure(FixedRequestClient::many(gateway.address, &path, "", 1).await, Duration::ZERO).await.p50);
    }
    times.sort_unstable();
    Cost { bytes: gateway.memory() - before, time: crate::quantile(&times, 0.5) }
}
