//! The servers' processor time for each step of an arrival, beside a bare axum that gets the same headers and sends the waiting
//! page. The load generator's time counts for neither.

use super::browser::Browser;
use super::site::{Organiser, Site};
use crate::gateway::Gateway;
use crate::http::{Proxy, Request};
use crate::peers::bare;
use crate::processes::{Nodes, cpu_time};
use crate::servers::Server;
use futures::future::join_all;
use serde_json::json;
use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::Instant;

const CONCURRENCY: usize = 512;
const BROWSERS: usize = 64 * CONCURRENCY;
const STEPS: [&str; 6] = ["bare axum", "landing page", "join", "waiting page", "status", "later page"];

/// Runs a step for every browser. Returns the microseconds for one, in each set of processes.
async fn measure(browsers: &mut [Browser], processes: &[Vec<u32>; 2], step: impl AsyncFn(&mut Browser)) -> [f64; 2] {
    let used = |set: usize| processes[set].iter().map(|pid| cpu_time(*pid)).sum::<Duration>();
    let before = [0, 1].map(used);
    join_all(browsers.chunks_mut(BROWSERS / CONCURRENCY).map(async |some| {
        for browser in some {
            step(browser).await;
        }
    }))
    .await;
    [0, 1].map(|set| (used(set) - before[set]).as_secs_f64() * 1e6 / BROWSERS as f64)
}

/// A bare axum that sends a page.
struct Baseline {
    server: Server,
    proxy: Proxy,
    page_len: usize,
}

impl Baseline {
    async fn start(page: &str) -> Self {
        let (server, address) = bare::start().await;
        let proxy = Proxy::new(address, CONCURRENCY);
        proxy.send(Request::post("/page", "", page)).await.expect("the page is stored");
        Self { server, proxy, page_len: page.len() }
    }

    async fn measure(&self, browsers: &mut [Browser]) -> f64 {
        let get = async |it: &mut Browser| {
            let answer = self.proxy.send(Request { headers: &it.headers(true), ..Request::get("/page") }).await;
            assert_eq!(answer.expect("an answer").body().len(), self.page_len);
        };
        measure(browsers, &[vec![self.server.id()], Vec::new()], get).await[0]
    }
}

/// The median microseconds for which a bare axum works on a request for the site's landing page.
pub(super) async fn bare_request(site: &Arc<Site>) -> f64 {
    let browsers = &mut Vec::from_iter((0..BROWSERS).map(|id| Browser::new(site, id)));
    let baseline = Baseline::start(browsers[0].open_page("bare", Instant::now()).await.body()).await;
    let mut costs = [0.0; 7];
    for cost in &mut costs {
        *cost = baseline.measure(browsers).await;
    }
    costs.sort_by(f64::total_cmp);
    costs[costs.len() / 2]
}

pub(super) async fn run(rounds: usize) {
    let nodes = Nodes::start(1);
    let gateways = super::start_gateways(&nodes, 0).await;
    let organiser = Organiser::new(&nodes, &gateways[0], 3_000).await;
    let ours = [gateways.iter().map(Gateway::id).collect(), nodes.pids()];
    let draw_in = Duration::from_secs(1_800);
    let site_of = |showtime| Site::new(&gateways, showtime, Instant::now(), 0);
    let (round, dates) = organiser.create_tour(6, &json!({})).await;
    let sites = [
        ("Before a draw", site_of(organiser.create_showtime(Some(draw_in)).await)),
        ("In an open queue", site_of(organiser.create_showtime(None).await)),
        ("Before the draw of a tour", site_of(round).with_dates(&dates)),
    ];
    for (name, site) in sites {
        let site = Arc::new(site);
        let mut page = String::new();
        let mut all = Vec::new();
        for mut first in (0..5).map(|id| Browser::new(&site, id)) {
            first.open_page("landing page", Instant::now()).await;
            first.submit("join", "").await;
            page = first.open_page("waiting page", Instant::now()).await.body().to_owned();
        }
        let baseline = Baseline::start(&page).await;
        for round in 0..rounds {
            let browsers = &mut Vec::from_iter((0..BROWSERS).map(|id| Browser::new(&site, round * BROWSERS + id)));
            let open = async |it: &mut Browser| drop(it.open_page("page", Instant::now()).await);
            let landing = measure(browsers, &ours, open).await;
            let join = measure(browsers, &ours, async |it| it.submit("join", "enter=1").await).await;
            let waiting = measure(browsers, &ours, open).await;
            // This goes to the other gateway, which must ask a node.
            let later = measure(browsers, &ours, open).await;
            let status = measure(browsers, &ours, async |it| drop(it.poll().await)).await;
            all.push([[baseline.measure(browsers).await, 0.0], landing, join, waiting, status, later]);
        }
        print(&format!("{name}, with a page of {} bytes", page.len()), &all);
    }
}

fn print(title: &str, rounds: &[[[f64; 2]; 6]]) {
    let sorted = |of: &dyn Fn(&[[f64; 2]; 6]) -> f64| {
        let mut values: Vec<f64> = rounds.iter().map(of).collect();
        values.sort_by(f64::total_cmp);
        values
    };
    let middle = rounds.len() / 2;
    println!("{title}\n{:>14} {:>10} {:>10}", "µs", "gateways", "nodes");
    for (step, name) in STEPS.iter().enumerate() {
        let [gateways, nodes] = [0, 1].map(|set| sorted(&|round| round[step][set])[middle]);
        println!("{name:>14} {gateways:>10.1} {nodes:>10.1}");
    }
    let compare = |name: &str, steps: Range<usize>, goal: f64| {
        let ratios = sorted(&|round| round[steps.clone()].iter().flatten().sum::<f64>() / round[0][0]);
        let median = ratios[middle];
        let least = ratios[0];
        let most = ratios[rounds.len() - 1];
        println!("{name}: {median:.1} bare requests ({least:.1} to {most:.1}). The goal is {goal}.");
    };
    compare("The landing page", 1..2, 2.5);
    compare("Join and waiting page", 2..4, 9.0);
    println!();
}
