//! The servers' processor time for each step of an arrival, beside a bare axum that gets the same headers and sends the waiting
//! page. The load generator's time counts for neither.

use super::browser::Browser;
use super::site::Site;
use crate::gateway::Gateway;
use crate::http::{Proxy, Request};
use crate::peers::bare;
use crate::processes::cpu_time;
use futures::future::join_all;
use std::time::Duration;
use tokio::time::Instant;

const CONCURRENCY: usize = 512;
const BROWSERS: usize = 32 * CONCURRENCY;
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

pub(super) async fn run(rounds: usize) {
    let (nodes, gateways) = super::start(0).await;
    let ours = [gateways.iter().map(Gateway::id).collect(), nodes.pids()];
    for (name, draw_in) in [("Before a draw", Some(Duration::from_secs(1_800))), ("In an open queue", None)] {
        let site = Site::new(&nodes, &gateways, 3_000, draw_in, 0).await;
        let (server, address) = bare::start().await;
        let baseline = Proxy::new(address, CONCURRENCY);
        let mut page = String::new();
        let mut all = Vec::new();
        for mut first in (0..5).map(|id| Browser::new(&site, id)) {
            first.open_page("landing page", Instant::now()).await;
            first.submit("join", "").await;
            page = first.open_page("waiting page", Instant::now()).await.body().to_owned();
        }
        baseline.send(Request::post("/page", "", &page)).await.expect("the page is stored");
        for round in 0..rounds {
            let browsers = &mut Vec::from_iter((0..BROWSERS).map(|id| Browser::new(&site, round * BROWSERS + id)));
            let open = async |it: &mut Browser| drop(it.open_page("page", Instant::now()).await);
            let landing = measure(browsers, &ours, open).await;
            let join = measure(browsers, &ours, async |it| it.submit("join", "enter=1").await).await;
            let waiting = measure(browsers, &ours, open).await;
            // This goes to the other gateway, which must ask a node.
            let later = measure(browsers, &ours, open).await;
            let status = measure(browsers, &ours, async |it| drop(it.poll().await)).await;
            let get = async |it: &mut Browser| {
                let answer = baseline.send(Request { headers: &it.headers(true), ..Request::get("/page") }).await;
                assert_eq!(answer.expect("an answer").body().len(), page.len());
            };
            all.push([
                measure(browsers, &[vec![server.id()], Vec::new()], get).await,
                landing,
                join,
                waiting,
                status,
                later,
            ]);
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
    let ratios = sorted(&|[bare, _, join, page, ..]| join.iter().chain(page).sum::<f64>() / bare[0]);
    let median = ratios[middle];
    let least = ratios[0];
    let most = ratios[rounds.len() - 1];
    println!("Join and waiting page cost {median:.1} bare requests ({least:.1} to {most:.1}). The goal is 9.\n");
}
