//! Cost of password sign-ins, and their effect on queue joins at the same gateway.

use crate::crowd::{Crowd, HEADING};
use crate::gateway::{Gateway, OnSale};
use crate::http::{Proxy, Request};
use crate::processes::{Nodes, cpu_time};
use crate::relay::Relay;
use clap::Args;
use futures::StreamExt;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};
use vestibule_servers::FakeSmtp;

#[derive(Debug, Args)]
pub(crate) struct Sizes {
    /// Concurrent sign-in attempts. Rejected attempts are retried after a second.
    #[arg(long, default_value_t = 1_000)]
    storm: usize,
    /// Queue joins per second.
    #[arg(long, default_value_t = 5_000)]
    joins: usize,
    /// Duration in seconds.
    #[arg(long, default_value_t = 10)]
    seconds: usize,
}

const PASSWORD: &str = "plums ripen in october";
const JSON: &str = "content-type: application/json\r\n";

/// Runs the benchmark and prints the results.
pub(crate) async fn run(args: &Sizes) {
    let nodes = Nodes::start(1);
    nodes.settle(&nodes.client()).await;
    let smtp = FakeSmtp::start().await;
    let _relay = Relay::for_mail(&nodes, &smtp).await;
    let gateways = [Gateway::with_options(&nodes, &["--password-threads", "1"]).await];
    let proxy = Proxy::new(gateways[0].address, args.storm);
    let signed_in = AtomicUsize::new(0);
    // Retry until the gateway has capacity.
    let send = async |path: &str, number: usize| {
        let name = if path.ends_with("register") { r#", "name": "A. Buyer""# } else { "" };
        let body = format!(r#"{{"email": "{number}@example.org", "password": "{PASSWORD}"{name}}}"#);
        loop {
            let answer = proxy.send(Request::post(path, JSON, &body)).await.expect("an answer");
            match answer.status {
                200 | 201 => return signed_in.fetch_add(1, Ordering::Relaxed),
                503 => tokio::time::sleep(Duration::from_secs(1)).await,
                status => panic!("{status}: {}", answer.body()),
            }
        }
    };
    let each_once = async |path: &str| {
        futures::stream::iter(0..args.storm).map(|number| send(path, number)).buffer_unordered(8).count().await
    };
    each_once("/api/v1/auth/register").await;
    let used = || nodes.pids().into_iter().chain([gateways[0].id()]).map(cpu_time).sum::<Duration>();
    let before = used();
    let begun = Instant::now();
    let count = each_once("/api/v1/auth/login").await as f64;
    let a_second = count / begun.elapsed().as_secs_f64();
    let for_a_core = count / (used() - before).as_secs_f64();
    println!(
        "{a_second:.0} sign-ins a second with one thread; {for_a_core:.0} for each second of a core, with the nodes"
    );

    println!("{:>16} {HEADING}", "sign-ins a second");
    let mut p99 = Vec::new();
    for storm in [0, args.storm] {
        let sale = OnSale::with_queue(&nodes, &gateways[0], 20_000, 500).await;
        let crowd = Crowd::new(&gateways);
        let before = signed_in.load(Ordering::Relaxed);
        let begun = Instant::now();
        let again_and_again = async |number| {
            loop {
                send("/api/v1/auth/login", number).await;
            }
        };
        let storm = futures::future::join(
            futures::future::join_all((0..storm).map(again_and_again)),
            std::future::pending::<()>(),
        );
        let people = tokio::select! {
            people = crowd.arrive(&sale, args.joins * args.seconds, args.joins as f64) => people,
            _ = storm => unreachable!("the storm does not end"),
        };
        assert_eq!(people.len(), args.joins * args.seconds, "a buyer got no place in the queue");
        let rate = (signed_in.load(Ordering::Relaxed) - before) as f64 / begun.elapsed().as_secs_f64();
        println!("{rate:>17.0} {}", crowd.table_row("join"));
        p99.push(crowd.statistics("join").0[1].as_secs_f64());
    }
    println!("the storm multiplies the p99 of joins by {:.1}; the goal is at most 2", p99[1] / p99[0]);
}
