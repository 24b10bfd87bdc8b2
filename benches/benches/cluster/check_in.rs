//! The latency of scans at many doors, alone and during another showtime's on-sale in the same shard.

use crate::buyers::next_request;
use crate::gateway::{Gateway, OnSale};
use crate::http::{Connection, Request};
use crate::load::{HttpBuyer, measure, timed};
use crate::processes::{Nodes, TIMEOUT};
use crate::{millis, quantile};
use futures::future::join_all;
use futures::stream::{self, StreamExt};
use serde_json::json;
use std::time::Duration;
use vestibule_cluster::{Cluster, Consistency};
use vestibule_engine::*;
use vestibule_notifications::passes::PassKeys;

/// The seats of each order.
const ORDER_LEN: usize = 2;

#[derive(Debug, clap::Args)]
pub(crate) struct Sizes {
    /// The number of scans during the on-sale. A tenth as many are made before it.
    #[arg(long, default_value_t = 10_000)]
    scans: usize,
    /// The number of doors.
    #[arg(long, default_value_t = 20)]
    doors: usize,
    /// The time between two scans of a door, in milliseconds.
    #[arg(long, default_value_t = 100)]
    interval: u64,
    /// The number of buyers who hold and release seats without a pause.
    #[arg(long, default_value_t = 32)]
    buyers: u32,
}

/// Runs the benchmark and prints the results.
pub(crate) async fn run(args: &Sizes) {
    let nodes = Nodes::start(1);
    let cluster = nodes.client();
    nodes.settle(&cluster).await;
    let keys = vec![PassKey { number: 1, seed: [7; 32], created_at: Timestamp(0) }];
    let signer = PassKeys::new(&keys).expect("a valid key");
    let put = Envelope { request: Some(next_request()), command: DirectoryCommand::PutPassKeys(PutPassKeys { keys }) };
    let directory: &dyn Cluster = &*cluster;
    directory.propose::<Directory>(GroupId::DIRECTORY, &put, TIMEOUT).await.expect("an answer");
    let gateway = Gateway::start(&nodes).await;
    let before = args.scans / 10;
    let tonight = OnSale::without_queue(&nodes, &gateway, (args.scans + before) * 11 / 10).await;
    let other = OnSale::without_queue(&nodes, &gateway, 2_000).await;
    let codes = sell(&*cluster, &signer, tonight.showtime, args.scans + before).await;

    let mut doors = Vec::new();
    let organiser = format!("authorization: Bearer {}\r\n", tonight.token);
    for door in (0..args.doors).map(|number| format!("Door {number}")) {
        let mut connection = Connection::open(gateway.address).await.expect("the gateway accepts the connection");
        let path = tonight.path("scanners");
        let body = json!({"door": door}).to_string();
        let pair = Request { key: Some(next_request().0 as u64), ..Request::post(&path, &organiser, &body) };
        let paired = connection.send(pair).await.expect("an answer");
        let key = paired.json()["key"].as_str().map(str::to_owned).unwrap_or_else(|| panic!("{}", paired.body()));
        doors.push((door, format!("authorization: Bearer {key}\r\n"), connection));
    }
    let path = tonight.path("checkins");
    let interval = Duration::from_millis(args.interval);
    let mut scan_all = async |codes: &[String]| {
        let at_door = async |(number, (door, key, connection)): (usize, &mut (String, String, Connection))| {
            tokio::time::sleep(interval * number as u32 / args.doors as u32).await;
            let mut times = Vec::new();
            let mut every = tokio::time::interval(interval);
            for code in codes.iter().skip(number).step_by(args.doors) {
                every.tick().await;
                let body = json!({"door": door, "code": code, "nonce": next_request().0.to_string()}).to_string();
                let answer = timed(&mut times, connection.send(Request::post(&path, key, &body))).await;
                assert_eq!(answer.expect("an answer").text("result"), "valid");
            }
            times
        };
        let mut times = join_all(doors.iter_mut().enumerate().map(at_door)).await.concat();
        times.sort_unstable();
        [0.5, 0.99].map(|share| millis(quantile(&times, share)))
    };
    let quiet = scan_all(&codes[..before]).await;
    let span = interval * args.scans.div_ceil(args.doors) as u32;
    let buyers = HttpBuyer::many(&gateway, &other, args.buyers).await;
    let (sale, busy) = tokio::join!(measure(buyers, span), scan_all(&codes[before..]));

    println!("{:>10} {:>8} {:>8}", "scans", "p50 ms", "p99 ms");
    println!("{:>10} {:>8.1} {:>8.1}", "alone", quiet[0], quiet[1]);
    println!("{:>10} {:>8.1} {:>8.1}, {:.2} times as long", "on-sale", busy[0], busy[1], busy[1] / quiet[1]);
    println!("the on-sale had {:.0} holds and releases a second, p99 {:.1} ms", sale.per_second, millis(sale.p99));
}

/// Sells `count` seats, and returns their entry codes.
async fn sell(cluster: &dyn Cluster, signer: &PassKeys, showtime: ShowtimeId, count: usize) -> Vec<String> {
    let group = showtime.group();
    let Ok(Some(map)) = cluster.ask(GetSeatMap(showtime), Consistency::Linearizable, TIMEOUT).await else {
        panic!("the showtime has no seats")
    };
    let plain = (0..).zip(map.seats()).filter(|(_, seat)| seat.flags & (SEAT_WHEELCHAIR | SEAT_COMPANION) == 0);
    let seats: Vec<SeatId> = plain.map(|(id, _)| SeatId(id)).take(count).collect();
    let send = async |command| {
        let envelope = Envelope { request: Some(next_request()), command };
        cluster.propose::<Shard>(group, &envelope, TIMEOUT).await.expect("an answer").0.result.expect("a valid command")
    };
    let patch = SalePatch { prevent_orphans: Some(false), ..SalePatch::default() };
    send(ShardCommand::UpdateSale(UpdateSale { showtime, patch })).await;
    let buy = async |seats: &[SeatId]| {
        let user = UserId(u128::from(seats[0].0) + 1);
        let choice = SeatChoice::Named(seats.to_vec());
        let hold = ShardCommand::HoldSeats(HoldSeats { showtime, user, ticket: None, channel: None, choice });
        let Outcome::Held { hold } = send(hold).await else { panic!("no hold") };
        let place = PlaceOrder { hold: hold.hold, user, email: format!("{}@example.org", user.0) };
        let Outcome::Ordered { order } = send(ShardCommand::PlaceOrder(place)).await else { panic!("no order") };
        let payment = PaymentId(1);
        let outcome = PaymentOutcome::Succeeded;
        let pay =
            ShardCommand::RecordPayment(RecordPayment { order: order.order, payment, outcome, amount: order.total });
        let Outcome::Ordered { order } = send(pay).await else { panic!("no payment") };
        let bought = BoughtView { order: *order, refunded: Places::default(), name: None };
        signer.of_order(&bought).expect("passes").into_iter().filter_map(|pass| pass.code).collect::<Vec<_>>()
    };
    stream::iter(seats.chunks(ORDER_LEN)).map(buy).buffered(128).concat().await
}
