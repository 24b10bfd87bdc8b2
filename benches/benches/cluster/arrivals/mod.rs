//! What browsers do at an on-sale, through two gateways with address limits. `costs` measures each request beside a bare axum.
//! Then a crowd of `browser`s waits for a draw, and optionally buys, while `timeline` samples the servers.

mod browser;
mod costs;
mod site;
mod timeline;

use crate::crowd::{Crowd, HEADING};
use crate::full_sale::check_sales_report;
use crate::gateway::{Gateway, capture_output};
use crate::http::Request;
use crate::processes::{Nodes, target_directory};
use crate::quantile;
use browser::{Browser, Visit};
use clap::Args;
use serde_json::{Value, json};
use site::Site;
use std::sync::Arc;
use std::sync::atomic::Ordering::Relaxed;
use std::time::Duration;
use timeline::Timeline;
use tokio::time::{Instant, sleep, sleep_until};

/// The time between the last arrival and the draw.
const PAUSE: Duration = Duration::from_secs(20);
const SALE_TIMEOUT: Duration = Duration::from_secs(1_800);
/// How long the killed leader stays down, in seconds.
const DOWN_SECS: usize = 5;

#[derive(Debug, Clone, Copy, Args)]
pub(crate) struct Sizes {
    /// Rounds in which the cost of each request is measured.
    #[arg(long, default_value_t = 5)]
    rounds: usize,
    /// Entrants of the draw.
    #[arg(long, default_value_t = 100_000)]
    people: usize,
    /// How many of them keep an HTTP/2 stream open. The others poll.
    #[arg(long, default_value_t = 100_000)]
    streams: usize,
    /// Minutes within which they arrive.
    #[arg(long, default_value_t = 2)]
    minutes: u32,
    /// Seats, in whole thousands.
    #[arg(long, default_value_t = 20_000)]
    seats: usize,
    /// Sell all seats after the draw, kill the leader meanwhile, and then check everybody's place.
    #[arg(long)]
    sell_out: bool,
    /// Answer polls from a one-second cache in the load generator, as a CDN would.
    #[arg(long)]
    cdn: bool,
}

async fn start(streams: usize) -> (Nodes, [Gateway; 2]) {
    let nodes = Nodes::start(1);
    let streams = streams.max(1).to_string();
    nodes.settle(&nodes.client()).await;
    let options = ["--trusted-proxies", "127.0.0.1", "--streams", &streams];
    let gateways = [Gateway::with_options(&nodes, &options).await, Gateway::with_options(&nodes, &options).await];
    (nodes, gateways)
}

pub(crate) async fn run(args: &Sizes) {
    if args.rounds > 0 {
        costs::run(args.rounds).await;
    }
    if args.people > 0 {
        on_sale(args).await;
    }
}

async fn on_sale(args: &Sizes) {
    let (mut nodes, gateways) = start(args.streams).await;
    let arrival = Duration::from_secs(60) * args.minutes;
    let site = Site::new(&nodes, &gateways, args.seats, Some(arrival + PAUSE), args.streams).await;
    let others = load_other_pages(&gateways, &site);
    let crowd = tokio::spawn(arrive(site.clone(), *args, arrival));
    let mut timeline = Timeline::default();
    let mut killed = None;
    while !crowd.is_finished() {
        assert!(site.opens_at.elapsed() < SALE_TIMEOUT, "the sale does not end");
        let second = timeline.sample(&nodes, &gateways, &site);
        match killed {
            None if site.sold.load(Relaxed) > args.seats / 4 => {
                let leader = nodes.leader(&nodes.client(), site.showtime.group()).await;
                nodes.kill(leader);
                timeline.mark("leader killed", Instant::now());
                killed = Some((leader, second));
            }
            Some((leader, at)) if second == at + DOWN_SECS => nodes.run(leader),
            _ => {}
        }
        sleep(Duration::from_secs(1)).await;
    }
    let visits = crowd.await.expect("every browser succeeds");
    println!("{:>14} {HEADING}", "step");
    for step in [
        "landing page",
        "join",
        "waiting page",
        "status",
        "called page",
        "claim",
        "seats",
        "hold",
        "order",
        "pay",
        "sold-out page",
    ] {
        println!("{step:>14} {}", site.crowd.table_row(step));
    }
    println!("{:>14} {}", "other pages", others.join().expect("the pages load"));
    for (kind, has_stream) in [("with a stream", true), ("that poll", false)] {
        let mut delays: Vec<_> =
            visits.iter().filter(|it| it.has_stream == has_stream).map(|it| it.learnt_after).collect();
        delays.sort_unstable();
        let [median, last] = [0.5, 1.0].map(|share| quantile(&delays, share));
        println!("{} browsers {kind} knew their place after {median:.1?}, the last after {last:.1?}.", delays.len());
    }
    let mut places: Vec<u64> = visits.iter().map(|it| it.place).collect();
    places.sort_unstable();
    assert!(places.into_iter().eq(1..=args.people as u64), "everybody has a place of their own");
    timeline.mark("draw", site.opens_at);
    let usage = timeline.finish(&target_directory().join("arrivals.svg"));
    if args.sell_out {
        let report = site::call(&gateways[1], "GET", &format!("{}/report", site.api), &site.token, json!(null)).await;
        check_sales_report(&report, &visits.into_iter().filter_map(|it| it.bought).collect::<Vec<_>>(), args.people);
        assert_eq!(site.sold.load(Relaxed), args.seats);
        compare_with_capacity(&nodes, args, usage);
    }
}

async fn arrive(site: Arc<Site>, args: Sizes, within: Duration) -> Vec<Visit> {
    let begun = Instant::now();
    let mut tasks = Vec::new();
    let mut visits = Vec::new();
    for id in 0..args.people {
        let due = begun + within.mul_f64(id as f64 / args.people as f64);
        if due > Instant::now() {
            sleep_until(due).await;
        }
        let mut browser = Browser::new(&site, id);
        browser.uses_cdn = args.cdn;
        tasks.push(tokio::spawn(browser.visit(due, args.sell_out)));
    }
    for task in tasks {
        visits.push(task.await.expect("the browser succeeds"));
    }
    visits
}

/// Loads a hundred pages a second during the first five seconds of the draw. With a thread of their own, these requests
/// do not wait behind the simulated browsers.
fn load_other_pages(gateways: &[Gateway], site: &Arc<Site>) -> std::thread::JoinHandle<String> {
    let crowd = Crowd::new(gateways);
    let site = site.clone();
    let load = async move {
        let load = async |number: usize| {
            let due = site.opens_at + Duration::from_millis(10 * number as u64);
            let headers = Browser::new(&site, number).headers(true);
            sleep_until(due).await;
            let path = ["/", "/tickets", &site.page][number % 3];
            crowd.send("page", number, due, Request { headers: &headers, ..Request::get(path) }).await;
        };
        futures::future::join_all((0..500).map(load)).await;
        crowd.table_row("page")
    };
    std::thread::spawn(|| {
        tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime").block_on(load)
    })
}

fn compare_with_capacity(nodes: &Nodes, args: &Sizes, measured: [f64; 3]) {
    let Sizes { people, seats, minutes, streams, .. } = args;
    let sale_minutes = (seats / 2).div_ceil(site::CALLS_PER_MINUTE);
    let command = format!(
        "capacity --json --megabits 100000 --buyers {people} --seats {seats} --minutes {minutes} --sale-minutes {sale_minutes} --streams {}{}",
        streams / 2,
        if args.cdn { " --cdn" } else { "" }
    );
    let estimate: Value =
        serde_json::from_str(&capture_output(nodes.command().args(command.split(' ')))).expect("JSON");
    println!("vestibule {command}");
    for (name, measured) in ["processorSeconds", "nodePeakMegabytes", "gatewayPeakMegabytes"].into_iter().zip(measured)
    {
        let predicted = estimate[name].as_f64().expect("a number");
        println!(
            "{name:>22}: {predicted:.0} predicted, {measured:.0} measured ({:+.0}%)",
            (predicted / measured - 1.0) * 100.0
        );
    }
}
