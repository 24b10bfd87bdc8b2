//! On-sale spike benchmark: new users arrive at two gateways, get a cookie and join the queue. Latency counts from the
//! scheduled send time. After the requested load, further runs search for the highest rate with a p99 within one
//! second.

use crate::crowd::{Crowd, HEADING, Person};
use crate::gateway::{Gateway, OnSale};
use crate::http::Request;
use crate::processes::{Nodes, TIMEOUT};
use clap::Args;
use futures::StreamExt;
use std::collections::BTreeSet;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_cluster::{Cluster, Consistency};
use vestibule_engine::GetShowtime;

#[derive(Debug, Args)]
pub(crate) struct Sizes {
    /// Number of arriving users.
    #[arg(long, default_value_t = 100_000)]
    people: usize,
    /// Length of the arrival window, in seconds.
    #[arg(long, default_value_t = 10)]
    seconds: u64,
    /// Number of additional arrival rates to try, each for the same duration.
    #[arg(long, default_value_t = 4)]
    tries: u32,
}

const P99_MAX: Duration = Duration::from_secs(1);
/// Concurrent queries when counting queue positions.
const AT_ONCE: usize = 512;

/// Runs the benchmark and prints the results.
pub(crate) async fn run(args: &Sizes) {
    let nodes = Nodes::start(1);
    let cluster = nodes.client();
    nodes.settle(&cluster).await;
    let gateways = [Gateway::start(&nodes).await, Gateway::start(&nodes).await];
    println!("{:>9} {:>9} {:>9} {HEADING}", "a second", "came", "placed");
    let mut carried = 0.0;
    let mut too_many = None;
    let mut rate = args.people as f64 / args.seconds as f64;
    for tried in 0..=args.tries {
        let sale = OnSale::with_queue(&nodes, &gateways[0], 20_000, 500).await;
        let crowd = Crowd::new(&gateways);
        let count = (rate * args.seconds as f64) as usize;
        let people = crowd.arrive(&sale, count, rate).await;
        let placed = places(&*cluster, &crowd, &sale, &people).await;
        println!("{rate:>9.0} {count:>9} {placed:>9} {}", crowd.table_row("join"));
        assert_eq!(placed, people.len(), "the number of places differs from the number of accepted joins");
        assert!(tried > 0 || placed == count, "a buyer in the requested crowd got no place");
        let ([_, p99, _], _) = crowd.statistics("join");
        if placed == count && p99 < P99_MAX {
            carried = rate;
        } else {
            too_many = Some(rate);
        }
        rate = too_many.map_or(2.0 * carried, |too_many| (carried + too_many) / 2.0);
    }
    match too_many {
        Some(too_many) => println!("This machine carries {carried:.0} a second, and not {too_many:.0}."),
        None => println!("This machine carries {carried:.0} a second at least."),
    }
}

/// Counts these users' distinct tickets. Joining again returns a user's ticket, and must not lengthen the queue.
async fn places(cluster: &dyn Cluster, crowd: &Crowd, sale: &OnSale, people: &[Person]) -> usize {
    let length = async || {
        let view = cluster.ask(GetShowtime(sale.showtime), Consistency::Linearizable, TIMEOUT).await;
        view.expect("an answer").expect("the sale exists").joined
    };
    let before = length().await;
    let path = sale.path("queue/entries");
    let ticket = async |person: &Person| {
        let request = Request::post(&path, &person.headers, "");
        Some(crowd.send("place", person.number, Instant::now(), request).await?.text("ticketId").to_string())
    };
    let found: Vec<_> = futures::stream::iter(people).map(ticket).buffer_unordered(AT_ONCE).collect().await;
    assert_eq!(length().await, before, "an accepted join was not stored");
    found.into_iter().flatten().collect::<BTreeSet<_>>().len()
}
