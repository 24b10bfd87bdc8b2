//! CPU profile of a hold, with one and with many requests in flight, over gRPC and HTTP. Linux `perf` samples the
//! gateway, the nodes and the client.
//!
//! The samples stay in `target/profiles/` for `perf report`.

mod stages;

use crate::buyers::open_showtime;
use crate::gateway::{Gateway, OnSale};
use crate::load::{Client, FixedRequestClient, HttpBuyer, Joiner, Measured, grpc_buyers, measure};
use crate::millis;
use crate::processes::{Nodes, capture_output, target_directory};
use crate::servers::find;
use clap::{Args, ValueEnum};
use stages::{Frame, stage_of};
use std::collections::BTreeMap;
use std::io::{BufRead, BufReader, Write};
use std::process::{Command, Stdio};
use std::time::Duration;
use vestibule_engine::GroupId;

#[derive(Debug, Args)]
pub(crate) struct Sizes {
    /// Sampling time per workload, in seconds.
    #[arg(long, default_value_t = 5)]
    seconds: u64,
    /// The workloads to sample.
    #[arg(
        long,
        value_delimiter = ',',
        default_value = "lone,crowd,eight-showtimes,lone-http,http,browsers,joins,status"
    )]
    workloads: Vec<Workload>,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
enum Workload {
    Lone,
    Crowd,
    EightShowtimes,
    LoneHttp,
    Http,
    Browsers,
    Joins,
    Status,
}

/// The processor time between two samples.
const PERIOD: Duration = Duration::from_micros(997);
const GROUPS: u32 = 8;

/// A process role and a category of work.
type Stage = (&'static str, &'static str);

/// The profile of one workload, printed as a table column.
struct Column {
    name: &'static str,
    measured: Measured,
    /// CPU microseconds per request, by stage.
    stages: BTreeMap<Stage, f64>,
}

/// The processes that are sampled, with their roles.
struct Sampler {
    roles: BTreeMap<u32, &'static str>,
    span: Duration,
}

impl Sampler {
    /// Samples while the clients work. The samples stay in `target/profiles/`, for `perf report`.
    async fn sample(&self, name: &'static str, clients: Vec<impl Client>) -> Column {
        let directory = target_directory().join("profiles");
        std::fs::create_dir_all(&directory).expect("a directory");
        let file = directory.join(name.replace([',', ' '], "_"));
        let pids: Vec<String> = self.roles.keys().map(u32::to_string).collect();
        let mut perf = Command::new("perf");
        perf.args(["record", "--quiet", "--event", "cpu-clock", "--count", &PERIOD.as_nanos().to_string()]);
        perf.args(["-g", "--kernel-callchains", "--pid", &pids.join(","), "--output"]).arg(&file);
        // perf starts `cat` once sampling has begun, and stops sampling when `cat` exits. Closing stdin therefore ends
        // the profile.
        let mut perf =
            perf.args(["--", "cat"]).stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().expect("perf starts");
        let (mut input, output) = perf.stdin.take().zip(perf.stdout.take()).expect("perf's stdin and stdout are piped");
        let echoed = writeln!(input).and_then(|()| BufReader::new(output).read_line(&mut String::new()));
        assert_eq!(echoed.ok(), Some(1), "perf may not sample: be root, or lower kernel.perf_event_paranoid to 1");
        let measured = measure(clients, self.span).await;
        drop(input);
        perf.wait().expect("the process exits");

        let script = |fields: &str, more: &[&str]| {
            capture_output(
                Command::new("perf").args(["script", "--fields", fields]).args(more).arg("--input").arg(&file),
            )
        };
        // User-space samples have no stack, so the running function is read separately.
        let running = script("pid,comm,ip,sym", &["--hide-call-graph"]);
        let stacks = script("pid,ip,sym", &[]);
        let each = PERIOD.as_secs_f64() * 1e6 / measured.count as f64;
        let mut stages = BTreeMap::new();
        for (running, stack) in running.lines().zip(stacks.split("\n\n")) {
            if let Some(stage) = self.stage(running, stack) {
                *stages.entry(stage).or_default() += each;
            }
        }
        Column { name, measured, stages }
    }

    /// Classifies a sample from its `thread pid address function` line and its stack.
    fn stage(&self, running: &str, stack: &str) -> Option<Stage> {
        let (thread, rest) = running.trim_start().split_once(' ')?;
        let (pid, running) = rest.trim_start().split_once(' ')?;
        let role = *self.roles.get(&pid.parse().ok()?)?;
        let stack: Vec<Frame<'_>> = [running].into_iter().chain(stack.lines().skip(1)).filter_map(frame).collect();
        Some((role, if role == "client" { "all" } else { stage_of(thread, &stack) }))
    }
}

fn frame(line: &str) -> Option<Frame<'_>> {
    let (address, function) = line.trim().split_once(' ')?;
    Some(Frame { function, is_in_kernel: u64::from_str_radix(address, 16).ok()? >> 63 == 1 })
}

/// Runs the benchmark and prints the results.
pub(crate) async fn run(args: &Sizes) {
    if find("perf").is_none() {
        println!("SKIPPED: perf is not installed, and NOTHING was measured. Debian has it as `linux-perf`.");
        return;
    }
    let nodes = Nodes::with_symbols(GROUPS);
    let cluster = nodes.client();
    nodes.settle(&cluster).await;
    let gateway = Gateway::start(&nodes).await;
    let sale = OnSale::without_queue(&nodes, &gateway, 20_000).await;
    let mut showtimes = Vec::new();
    for group in 1..=GROUPS {
        showtimes.push(open_showtime(&*cluster, GroupId(group)).await);
    }
    let roles = nodes.pids().into_iter().map(|pid| (pid, "nodes"));
    let roles = roles.chain([(gateway.id(), "gateway"), (std::process::id(), "client")]).collect();
    let sampler = Sampler { roles, span: Duration::from_secs(args.seconds) };
    let mut columns = Vec::new();
    for workload in &args.workloads {
        columns.push(match workload {
            Workload::Lone => sampler.sample("gRPC, alone", grpc_buyers(&cluster, &showtimes[..1], 1)).await,
            Workload::Crowd => sampler.sample("gRPC, 1024", grpc_buyers(&cluster, &showtimes[..1], 1_024)).await,
            Workload::EightShowtimes => sampler.sample("8 shows", grpc_buyers(&cluster, &showtimes, 1_024)).await,
            Workload::LoneHttp => sampler.sample("HTTP, alone", HttpBuyer::many(&gateway, &sale, 1).await).await,
            Workload::Http => sampler.sample("HTTP, 256", HttpBuyer::many(&gateway, &sale, 256).await).await,
            Workload::Browsers => {
                let (browsers, _streams) = HttpBuyer::browsers(&gateway, &sale, 256).await;
                sampler.sample("browsers", browsers).await
            }
            Workload::Joins => {
                let queue = OnSale::with_queue(&nodes, &gateway, 20_000, 500).await;
                sampler.sample("joins, 256", Joiner::many(&gateway, &queue, 256).await).await
            }
            Workload::Status => {
                let clients = FixedRequestClient::many(gateway.address, &sale.path("queue"), "", 256).await;
                sampler.sample("status, 256", clients).await
            }
        });
    }
    print(&columns);
}

/// Prints a Markdown table. Each role's stages are sorted by their largest share in any workload, in descending order.
fn print(columns: &[Column]) {
    let row = |name: &str, cell: &dyn Fn(&Column) -> String| {
        println!("| {name:<38} |{}", columns.iter().map(|it| format!(" {:>11} |", cell(it))).collect::<String>());
    };
    let total = |column: &Column| column.stages.values().sum::<f64>();
    row("µs for each request", &|column| column.name.to_owned());
    row("---", &|_| "---:".to_owned());
    let mut shares: BTreeMap<Stage, f64> = BTreeMap::new();
    for column in columns {
        for (stage, micros) in &column.stages {
            let share = shares.entry(*stage).or_default();
            *share = share.max(micros / total(column));
        }
    }
    let mut shares: Vec<_> = shares.into_iter().collect();
    shares.sort_by(|(one, its), (other, others)| one.0.cmp(other.0).then(others.total_cmp(its)));
    for (stage, _) in shares {
        let micros = |column: &Column| column.stages.get(&stage).copied().filter(|micros| *micros >= 0.05);
        row(&format!("{}: {}", stage.0, stage.1), &|it| micros(it).map(|it| format!("{it:.1}")).unwrap_or_default());
    }
    row("all", &|column| format!("{:.1}", total(column)));
    row("requests a second", &|column| format!("{:.0}", column.measured.per_second));
    row("median, ms", &|column| format!("{:.2}", millis(column.measured.p50)));
    row("p99, ms", &|column| format!("{:.2}", millis(column.measured.p99)));
}
