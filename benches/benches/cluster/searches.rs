//! Hold latency with and without concurrent event searches.

use crate::buyers::next_request;
use crate::gateway::{Gateway, OnSale};
use crate::processes::{Nodes, TIMEOUT};
use crate::{millis, quantile};
use clap::Args;
use futures::future::join_all;
use serde_json::{Value, json};
use std::time::{Duration, Instant};
use vestibule_cluster::{Cluster, Consistency};
use vestibule_engine::{
    CreateEvent, CreateOrganisation, Directory, DirectoryCommand, Envelope, EventDetails, EventFilter, GetEvents,
    GroupId, Outcome, UserId,
};

#[derive(Debug, Args)]
pub(crate) struct Sizes {
    /// Events in the catalogue.
    #[arg(long, default_value_t = 10_000)]
    events: usize,
    /// Number of users who each search once per second.
    #[arg(long, default_value_t = 10)]
    searchers: usize,
    /// Number of holds per round.
    #[arg(long, default_value_t = 300)]
    holds: usize,
    /// Number of rounds. Each measures first without searches, then with them.
    #[arg(long, default_value_t = 3)]
    rounds: usize,
}

/// Commands in flight while the catalogue is filled.
const AT_ONCE: usize = 64;
/// The pause between two holds.
const PAUSE: Duration = Duration::from_millis(10);
/// A word that matches no event, which forces a full scan.
const NOWHERE: &str = "nowhere";

async fn propose_to_directory(cluster: &dyn Cluster, command: DirectoryCommand) -> Outcome {
    let envelope = Envelope { request: Some(next_request()), command };
    let reply = cluster.propose::<Directory>(GroupId::DIRECTORY, &envelope, TIMEOUT).await;
    reply.expect("the directory answers").0.result.expect("the command is accepted")
}

/// Fills the catalogue with events of about 100 words each.
pub(crate) async fn fill_catalogue(cluster: &dyn Cluster, count: usize) {
    let by = UserId(1);
    let command = DirectoryCommand::CreateOrganisation(CreateOrganisation { by, name: "Bench".into() });
    let Outcome::OrganisationCreated { organisation } = propose_to_directory(cluster, command).await else {
        panic!("the organisation was not created")
    };
    let event = |number: usize| {
        let words = (0..100).map(|word| format!("{:x}", (number * 100 + word) * 2_654_435_761 % 1_000_003));
        let description = words.collect::<Vec<_>>().join(" ");
        let details = EventDetails { title: format!("Evening {number}"), description, ..EventDetails::default() };
        DirectoryCommand::CreateEvent(CreateEvent { by, organisation, details })
    };
    for from in (0..count).step_by(AT_ONCE) {
        join_all((from..count.min(from + AT_ONCE)).map(|number| propose_to_directory(cluster, event(number)))).await;
    }
}

/// The component that serves the searches.
#[derive(Clone, Copy, PartialEq, Eq)]
enum SearchTarget {
    Nobody,
    /// The gateway, as in normal use.
    Gateway,
    /// The nodes, as when a gateway has not cached the catalogue.
    Nodes,
}

async fn search(searched: SearchTarget, gateway: &Gateway, cluster: &dyn Cluster) {
    match searched {
        SearchTarget::Nobody => {}
        SearchTarget::Gateway => {
            // Each query differs, because results are cached.
            let path = format!("/api/v1/events?q=evening+{NOWHERE}{:x}", next_request().0);
            let (status, found) = gateway.send("GET", &path, "", "").await.expect("an answer");
            assert_eq!((status, found.contains(r#""items":[]"#)), (200, true), "{found}");
        }
        SearchTarget::Nodes => {
            let text = Some(format!("evening {NOWHERE}"));
            let query = GetEvents(EventFilter { text, ..EventFilter::default() });
            let asked = cluster.ask(query, Consistency::AppliedMin(0), TIMEOUT);
            asked.await.expect("an answer");
        }
    }
}

/// Holds a seat for a new guest, and returns how long that took.
async fn hold(gateway: &Gateway, showtime: &str, number: usize) -> Duration {
    let (_, guest) = gateway.send("POST", "/api/v1/auth/guest", "", "").await.expect("an answer");
    let guest: Value = serde_json::from_str(&guest).expect("JSON");
    let token = guest["accessToken"].as_str().expect("a token");
    let body = json!({"best": {"quantity": 1}}).to_string();
    let begun = Instant::now();
    let held = gateway.send("POST", &format!("/api/v1/showtimes/{showtime}/holds"), token, &body).await;
    let (status, answer) = held.expect("an answer");
    assert_eq!(status, 201, "hold {number}: {answer}");
    begun.elapsed()
}

/// Runs the benchmark and prints the results.
pub(crate) async fn run(args: &Sizes) {
    let nodes = Nodes::start(1);
    let client = nodes.client();
    nodes.settle(&client).await;
    let cluster: &dyn Cluster = &*client;
    fill_catalogue(cluster, args.events).await;
    let gateway = Gateway::start(&nodes).await;
    let showtime = OnSale::without_queue(&nodes, &gateway, 60_000).await.showtime.to_string();
    let rounds = [SearchTarget::Nobody, SearchTarget::Gateway, SearchTarget::Nodes];
    let mut times = [Vec::new(), Vec::new(), Vec::new()];
    for _ in 0..args.rounds {
        for (searched, times) in rounds.into_iter().zip(&mut times) {
            let searching = join_all((0..args.searchers).map(async |number| {
                tokio::time::sleep(Duration::from_secs(1) * number as u32 / args.searchers as u32).await;
                let mut every = tokio::time::interval(Duration::from_secs(1));
                loop {
                    every.tick().await;
                    search(searched, &gateway, cluster).await;
                }
            }));
            let holding = async {
                for number in 0..args.holds {
                    times.push(hold(&gateway, &showtime, number).await);
                    tokio::time::sleep(PAUSE).await;
                }
            };
            tokio::select! {
                _ = searching => unreachable!("people search as long as it takes"),
                () = holding => {}
            }
        }
    }
    println!("{:>36} {:>8} {:>8} {:>18}", "while people search", "p50 ms", "p99 ms", "p99 beside nobody");
    let mut quiet = None;
    for (what, mut times) in ["nobody", "the copy of the gateway", "the nodes"].into_iter().zip(times) {
        times.sort_unstable();
        let p50 = millis(quantile(&times, 0.5));
        let p99 = millis(quantile(&times, 0.99));
        println!("{what:>36} {p50:>8.2} {p99:>8.2} {:>18.2}", p99 / *quiet.get_or_insert(p99));
    }
}
