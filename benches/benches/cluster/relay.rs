//! Relay overhead benchmark: runs the same sale with and without a relay, each time on a new cluster.
//!
//! The relay, receivers and buyers share this machine, and slow the sale down if it has few cores. The CPU time of the
//! nodes and the gateway is therefore the better guide for a cluster whose relay runs elsewhere.

use crate::gateway::{Gateway, OnSale};
use crate::processes::{Nodes, TIMEOUT, capture_output, cpu_time, get};
use crate::servers::free_address;
use crate::{millis, quantile};
use clap::Args;
use serde_json::{Value, json};
use std::process::{Child, Command};
use std::time::{Duration, Instant};
use tokio::time::sleep;
use vestibule_servers::{AnyBroker, BrokerServer, FakeEndpoint, FakeSmtp, Trouble};

#[derive(Debug, Args)]
pub(crate) struct Sizes {
    /// Number of buyers per sale.
    #[arg(long, default_value_t = 3_000)]
    buyers: u32,
    /// Number of runs of each kind of sale. The median is reported.
    #[arg(long, default_value_t = 3)]
    rounds: u32,
    /// Leave the brokers out, and do not build their clients into the binary.
    #[arg(long)]
    no_brokers: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Without,
    Troubled,
    LowestPriority,
    Healthy,
}

const KINDS: [(Kind, &str); 4] = [
    (Kind::Without, "no relay"),
    (Kind::Troubled, "troubles"),
    (Kind::LowestPriority, "troubles, nice 19"),
    (Kind::Healthy, "no troubles"),
];

/// Each receiver cycles through these faults, one step ahead of the previous receiver.
const TURNS: [Option<Trouble>; 5] =
    [None, Some(Trouble::Killed), Some(Trouble::Slow), Some(Trouble::Wrong), Some(Trouble::Full)];

/// The sale's duration, the CPU time of the nodes, gateway and relay during the sale, and the time to drain the outbox
/// afterwards.
type Times = [Duration; 5];

/// Runs the benchmark and prints the results.
pub(crate) async fn run(args: &Sizes) {
    let mut brokers = if args.no_brokers { Vec::new() } else { AnyBroker::start_all().await };
    let mut all = KINDS.map(|_| Vec::new());
    let mut turn = Duration::ZERO;
    for round in 0..args.rounds {
        for ((kind, name), sales) in KINDS.into_iter().zip(&mut all) {
            let times = sell(args, kind, round, turn, &mut brokers).await;
            if kind == Kind::Without {
                turn = times[0] / TURNS.len() as u32;
            }
            println!("round {}, {name}: {:.2?}", round + 1, times[0]);
            sales.push(times);
        }
    }

    let names: Vec<_> = ["mail", "webhooks"].into_iter().chain(brokers.iter().map(AnyBroker::name)).collect();
    println!("\nreceivers: {}; the goal is 95 %; processor times are for each buyer", names.join(", "));
    println!("{:<18} buyers/s   speed  nodes ms  gateway ms  relay ms  all sent after s", "");
    let medians: [Times; KINDS.len()] = all.map(|sales| {
        std::array::from_fn(|column| {
            let mut times: Vec<_> = sales.iter().map(|times| times[column]).collect();
            times.sort_unstable();
            quantile(&times, 0.5)
        })
    });
    let buyers = f64::from(args.buyers);
    for ((_, name), [buying, nodes, gateway, relay, later]) in KINDS.into_iter().zip(medians) {
        let rate = buyers / buying.as_secs_f64();
        let speed = 100.0 * medians[0][0].div_duration_f64(buying);
        let [nodes, gateway, relay] = [nodes, gateway, relay].map(|it| millis(it) / buyers);
        let later = later.as_secs_f64();
        println!("{name:<18} {rate:>8.0} {speed:>5.1} % {nodes:>9.2} {gateway:>11.2} {relay:>9.2} {later:>17.1}");
    }
}

/// Runs one sale. Each receiver fault lasts for `turn`.
async fn sell(args: &Sizes, kind: Kind, seed: u32, turn: Duration, brokers: &mut Vec<AnyBroker>) -> Times {
    let nodes = Nodes::built_with(1, if args.no_brokers { &[] } else { &["--features", "vestibule/brokers"] });
    nodes.settle(&nodes.client()).await;
    let gateway = Gateway::with_options(&nodes, &["--webhook-hosts", "127.0.0.1"]).await;
    let sale = OnSale::with_queue(&nodes, &gateway, 5 * args.buyers.max(200) as usize, 500).await;
    let smtp = FakeSmtp::start().await;
    let endpoint = FakeEndpoint::start().await;
    let mut relay = None;
    if kind != Kind::Without {
        relay = Relay::start(&nodes, kind, &smtp, brokers).await;
        if relay.is_none() && !brokers.is_empty() {
            println!("SKIPPED: the brokers, since the relay refuses them");
            brokers.clear();
            relay = Relay::start(&nodes, kind, &smtp, brokers).await;
        }
        assert!(relay.is_some(), "the relay does not start");
        let added = json!({"url": endpoint.url(), "events": ["*"]}).to_string();
        let answer = gateway.send("POST", "/api/v1/webhook-endpoints", &sale.token, &added).await;
        assert!(matches!(answer, Some((201, _))), "{answer:?}");
    }
    // A new endpoint starts receiving events after one second.
    sleep(Duration::from_secs(1)).await;

    let used = || {
        let relay = relay.as_ref().map(|relay| cpu_time(relay.0.id())).unwrap_or_default();
        [nodes.pids().into_iter().map(cpu_time).sum(), cpu_time(gateway.id()), relay]
    };
    let mut rush = nodes.command();
    rush.args(["rush", "--url", &format!("http://{}", gateway.address), "--showtime", &sale.showtime.to_string()]);
    rush.args(["--buyers", &args.buyers.to_string(), "--seed", &seed.to_string()]);
    // Disable abandonment, so that absent buyers do not hold up the queue.
    rush.args(["--gone", "0%", "--abandon", "0%", "--wait-expiry", "0", "--json"]);
    let before = used();
    let mut rush = tokio::task::spawn_blocking(move || capture_output(&mut rush));
    let mut trouble = async |step: Option<usize>| {
        let of = |receiver: usize| step.and_then(|step| TURNS[(step + receiver) % TURNS.len()]);
        smtp.trouble(of(0));
        endpoint.trouble(of(1));
        for (receiver, broker) in (2..).zip(brokers.iter_mut()) {
            broker.trouble(of(receiver)).await;
        }
    };
    let has_troubles = matches!(kind, Kind::Troubled | Kind::LowestPriority);
    let mut step = 0;
    let report = loop {
        trouble(has_troubles.then_some(step)).await;
        step += 1;
        tokio::select! {
            report = &mut rush => break report.expect("the rush passes its checks"),
            () = sleep(turn), if has_troubles => {}
        }
    };
    let after = used();
    let ended = Instant::now();
    trouble(None).await;

    let report: Value = serde_json::from_str(&report).expect("JSON");
    let mut later = Duration::ZERO;
    if relay.is_some() {
        drain(&nodes, &gateway).await;
        later = ended.elapsed();
        let paid = report["ordersPaid"].as_u64().expect("a number") as usize;
        assert!(smtp.mails().len() >= paid && endpoint.count() >= paid, "the relay has done its work");
    }
    let buying = Duration::from_secs_f64(report["buyingSeconds"].as_f64().expect("a number"));
    [buying, after[0] - before[0], after[1] - before[1], after[2] - before[2], later]
}

/// Retries dead letters until the outbox is empty.
async fn drain(nodes: &Nodes, gateway: &Gateway) {
    let token = capture_output(nodes.command().args(["ctl", "token", "--admin", "--nodes", &nodes.addresses()]));
    let deadline = Instant::now() + 5 * TIMEOUT;
    loop {
        let (_, view) = gateway.send("GET", "/api/v1/admin/sinks", &token, "").await.expect("an answer");
        let view: Value = serde_json::from_str(&view).expect("JSON");
        let sinks = view["sinks"].as_array().expect("a list");
        if sinks.iter().all(|sink| sink["parked"] == 0 && sink["waitingSince"].is_null()) {
            return;
        }
        for name in sinks.iter().filter(|sink| sink["parked"] != 0).filter_map(|sink| sink["sink"].as_str()) {
            let path = format!("/api/v1/admin/sinks/{name}/dead-letters");
            gateway.send("POST", &path, &token, r#"{"action": "retry"}"#).await;
        }
        assert!(Instant::now() < deadline, "some messages are still undelivered: {view}");
        sleep(Duration::from_millis(250)).await;
    }
}

/// A relay process, killed on drop.
pub(crate) struct Relay(Child);

impl Drop for Relay {
    fn drop(&mut self) {
        self.0.kill().expect("the process can be killed");
        self.0.wait().expect("the process exits");
    }
}

impl Relay {
    /// Starts a relay that only sends email.
    pub(crate) async fn for_mail(nodes: &Nodes, smtp: &FakeSmtp) -> Self {
        Self::start(nodes, Kind::Healthy, smtp, &[]).await.expect("the relay starts")
    }

    /// Starts a relay. Returns `None` if it exits immediately, for example because it was built without broker clients.
    async fn start(nodes: &Nodes, kind: Kind, smtp: &FakeSmtp, brokers: &[AnyBroker]) -> Option<Self> {
        let file = nodes.beside().join("relay.toml");
        let metrics = free_address();
        let port = smtp.port();
        let mail =
            format!("[mail]\nhost = \"127.0.0.1\"\nport = {port}\nsecurity = \"none\"\nfrom = \"a@venue.example\"\n");
        std::fs::write(&file, mail + &brokers.iter().map(AnyBroker::table).collect::<String>()).expect("a file");
        let binary = nodes.command();
        let mut command = Command::new("nice");
        command.args(["-n", if kind == Kind::LowestPriority { "19" } else { "0" }]).arg(binary.get_program());
        command.envs(binary.get_envs().filter_map(|(name, value)| Some((name, value?))));
        command.args(["relay", "--nodes", &nodes.addresses(), "--public-url", "https://tickets.example"]);
        command.args(["--webhook-hosts", "127.0.0.1", "--metrics", &metrics.to_string(), "--relay"]).arg(file);
        let mut relay = Self(command.spawn().expect("the binary starts"));
        let deadline = Instant::now() + TIMEOUT;
        while !get(metrics, "/health/ready").is_ok_and(|answer| answer.starts_with("HTTP/1.1 200")) {
            if relay.0.try_wait().expect("the process status can be read").is_some() {
                return None;
            }
            assert!(Instant::now() < deadline, "the relay is not ready");
            sleep(Duration::from_millis(50)).await;
        }
        Some(relay)
    }
}
