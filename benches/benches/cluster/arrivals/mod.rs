//! What browsers do at an on-sale, through two gateways with address limits. `costs` measures each request beside a bare axum.
//! Then a crowd of `browser`s waits for a draw. In `tour`, such a crowd also buys.

mod browser;
mod costs;
mod site;
mod status_cache;
pub(crate) mod tour;

use crate::crowd::{Crowd, HEADING};
use crate::gateway::Gateway;
use crate::http::Request;
use crate::processes::Nodes;
use crate::quantile;
use browser::{Browser, Entrant};
use clap::Args;
use site::{Organiser, Site};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, sleep_until};

/// The time between the last arrival and the draw.
const PAUSE: Duration = Duration::from_secs(20);
const SEATS: usize = 20_000;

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
}

async fn start_gateways(nodes: &Nodes, streams: usize) -> [Gateway; 2] {
    let streams = streams.max(1).to_string();
    nodes.settle(&nodes.client()).await;
    let options = ["--trusted-proxies", "127.0.0.1", "--streams", &streams];
    [Gateway::with_options(nodes, &options).await, Gateway::with_options(nodes, &options).await]
}

pub(crate) async fn run(args: &Sizes) {
    if args.rounds > 0 {
        costs::run(args.rounds).await;
    }
    if args.people > 0 {
        wait_for_draw(args).await;
    }
}

async fn wait_for_draw(args: &Sizes) {
    let nodes = Nodes::start(1);
    let gateways = start_gateways(&nodes, args.streams).await;
    let organiser = Organiser::new(&nodes, &gateways[0], SEATS).await;
    let arrival = Duration::from_secs(60) * args.minutes;
    let showtime = organiser.create_showtime(Some(arrival + PAUSE)).await;
    let site = Arc::new(Site::new(&gateways, showtime, Instant::now() + arrival + PAUSE, args.streams));
    let others = load_other_pages(&gateways, &site);
    let closes_at = site.opens_at + Duration::from_secs(8);
    let visit = move |mut browser: Browser, due| async move {
        let entrant = browser.enter_draw(due).await;
        // Closing the streams would disturb the measurement.
        sleep_until(closes_at).await;
        entrant
    };
    let entrants = arrive(&site, args.people, arrival, visit).await;
    println!("{:>14} {HEADING}", "step");
    for step in ["landing page", "join", "waiting page", "status"] {
        println!("{step:>14} {}", site.crowd.table_row(step));
    }
    println!("{:>14} {}", "other pages", others.join().expect("the pages load"));
    println!("{}", draw_delays(&entrants));
    let mut places: Vec<u64> = entrants.iter().map(|it| it.place).collect();
    places.sort_unstable();
    assert!(places.into_iter().eq(1..=args.people as u64), "everybody has a place of their own");
}

/// Starts a visit for each browser, evenly within a time. Returns their results.
async fn arrive<F>(
    site: &Arc<Site>,
    people: usize,
    within: Duration,
    visit: impl Fn(Browser, Instant) -> F,
) -> Vec<F::Output>
where
    F: Future<Output: Send> + Send + 'static,
{
    let begun = Instant::now();
    let mut tasks = Vec::new();
    let mut results = Vec::new();
    for id in 0..people {
        let due = begun + within.mul_f64(id as f64 / people as f64);
        if due > Instant::now() {
            sleep_until(due).await;
        }
        tasks.push(tokio::spawn(visit(Browser::new(site, id), due)));
    }
    for task in tasks {
        results.push(task.await.expect("the browser succeeds"));
    }
    results
}

/// Says how long after the opening the browsers knew their places.
fn draw_delays(entrants: &[Entrant]) -> String {
    let describe = |(kind, has_stream)| {
        let of_kind = entrants.iter().filter(|it| it.has_stream == has_stream);
        let mut delays: Vec<_> = of_kind.map(|it| it.learnt_after).collect();
        delays.sort_unstable();
        let [median, last] = [0.5, 1.0].map(|share| quantile(&delays, share));
        format!("{} browsers {kind} knew their place after {median:.1?}, the last after {last:.1?}.", delays.len())
    };
    [("with a stream", true), ("that poll", false)].map(describe).join("\n")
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
            let path = ["/", "/tickets", site.landing_page(number)][number % 3];
            crowd.send("page", number, due, Request { headers: &headers, ..Request::get(path) }).await;
        };
        futures::future::join_all((0..500).map(load)).await;
        crowd.table_row("page")
    };
    std::thread::spawn(|| {
        tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime").block_on(load)
    })
}
