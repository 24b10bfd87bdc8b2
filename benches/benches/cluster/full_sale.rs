//! End-to-end sale benchmark over HTTP: admitted buyers choose, hold and pay while many more poll the queue status. The
//! organiser's final report must match the buyers' responses.

use crate::crowd::{Crowd, HEADING, Person};
use crate::gateway::{Gateway, OnSale};
use crate::http::{Answer, Request};
use crate::processes::Nodes;
use clap::Args;
use futures::future::join_all;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, sleep_until};

#[derive(Debug, Args)]
pub(crate) struct Sizes {
    /// Concurrently admitted buyers. Each buys two seats.
    #[arg(long, default_value_t = 20_000)]
    buyers: usize,
    /// Buyers who wait in the queue meanwhile.
    #[arg(long, default_value_t = 100_000)]
    waiting: usize,
    /// Maximum think time before each step, in seconds.
    #[arg(long, default_value_t = 10)]
    think: u64,
    /// Polling interval of waiting buyers, in seconds.
    #[arg(long, default_value_t = 20)]
    poll: u64,
}

/// Queue joins per second, before buying begins.
const ARRIVALS: f64 = 8_000.0;
const STEPS: [&str; 8] = ["join", "status", "place", "claim", "seats", "hold", "order", "pay"];

/// A purchase, as reported to the buyer.
struct Bought {
    seats: Vec<String>,
    amount: i64,
}

impl Bought {
    fn of(order: &Value) -> Self {
        let seats = order["seats"].as_array().into_iter().flatten().map(|seat| seat["id"].to_string()).collect();
        Self { seats, amount: order["total"]["amount"].as_i64().expect("an order has a total") }
    }
}

/// Runs the benchmark and prints the results.
pub(crate) async fn run(args: &Sizes) {
    let nodes = Nodes::start(1);
    nodes.settle(&nodes.client()).await;
    let gateways = [Gateway::start(&nodes).await, Gateway::start(&nodes).await];
    let sale = Arc::new(OnSale::with_queue(&nodes, &gateways[0], 3 * args.buyers, args.buyers).await);
    let crowd = Crowd::new(&gateways);
    let buyers = crowd.arrive(&sale, args.buyers, ARRIVALS).await;
    let waiting = crowd.arrive(&sale, args.waiting, ARRIVALS).await;
    assert_eq!((buyers.len(), waiting.len()), (args.buyers, args.waiting), "everybody has a place");

    let begun = Instant::now();
    let polling = tokio::spawn(poll(crowd.clone(), sale.path("queue"), waiting, Duration::from_secs(args.poll)));
    let think = Duration::from_secs(args.think);
    let buy = |person| tokio::spawn(Buyer { crowd: crowd.clone(), sale: sale.clone(), person, think, steps: 0 }.buy());
    let bought = join_all(buyers.into_iter().map(buy)).await;
    polling.abort();
    println!("{} bought in {:.0?}, while {} waited", args.buyers, begun.elapsed(), args.waiting);
    println!("{:>7} {HEADING}", "step");
    STEPS.iter().for_each(|step| println!("{step:>7} {}", crowd.table_row(step)));
    assert!(crowd.is_always("status", 200), "somebody who waited got no status");

    let bought: Vec<Bought> = bought.into_iter().map(|bought| bought.expect("everybody has bought")).collect();
    let (_, report) = gateways[1].send("GET", &sale.path("report"), &sale.token, "").await.expect("an answer");
    check_sales_report(&serde_json::from_str(&report).expect("JSON"), &bought, args.buyers + args.waiting);
}

/// Polls for each waiting buyer in turn, in an endless loop.
async fn poll(crowd: Arc<Crowd>, path: String, waiting: Vec<Person>, every: Duration) {
    let path: Arc<str> = path.into();
    let waiting: Vec<Arc<Person>> = waiting.into_iter().map(Arc::new).collect();
    let mut due = Instant::now();
    for person in waiting.iter().cycle() {
        due += every.div_f64(waiting.len() as f64);
        sleep_until(due).await;
        let crowd = crowd.clone();
        let path = path.clone();
        let person = person.clone();
        tokio::spawn(async move {
            crowd.send("status", person.number, due, Request { headers: &person.headers, ..Request::get(&path) }).await
        });
    }
}

struct Buyer {
    crowd: Arc<Crowd>,
    sale: Arc<OnSale>,
    person: Person,
    think: Duration,
    steps: u64,
}

impl Buyer {
    /// Buys seats with the API calls that a page's script would make.
    async fn buy(mut self) -> Bought {
        let place = self.step("place", "POST", self.sale.path("queue/entries"), "").await;
        self.step("claim", "POST", self.sale.path(&format!("queue/entries/{}/claim", place.text("ticketId"))), "")
            .await;
        self.step("seats", "GET", self.sale.path("seats"), "").await;
        let held = self.step("hold", "POST", self.sale.path("holds"), r#"{"best":{"quantity":2}}"#).await;
        let order = json!({"holdId": held.text("holdId"), "email": format!("{}@example.org", self.person.number)});
        let order = self.step("order", "POST", "/api/v1/orders".to_owned(), &order.to_string()).await;
        let payments = format!("/api/v1/orders/{}/payments", order.text("orderId"));
        self.step("pay", "POST", payments, r#"{"method":{"type":"card","token":"tok_ok"}}"#).await;
        Bought::of(&order.json())
    }

    /// Waits for the think time, then sends a request that must succeed.
    async fn step(&mut self, step: &'static str, method: &str, path: String, body: &str) -> Answer {
        self.steps += 1;
        let due = Instant::now() + self.think.mul_f64(share(self.person.number as u64 * 8 + self.steps));
        sleep_until(due).await;
        let accept = if step == "seats" { "accept: application/vnd.vestibule.seats.compact+json\r\n" } else { "" };
        let headers = format!("{}{accept}", self.person.headers);
        let request = Request { method, path: &path, headers: &headers, key: Some(self.steps), body };
        let answer = self.crowd.send(step, self.person.number, due, request).await.expect("an answer");
        assert!(answer.status < 300, "{step}: {} {}", answer.status, answer.body());
        answer
    }
}

/// A deterministic pseudo-random fraction below 1.
pub(crate) fn share(seed: u64) -> f64 {
    let mixed = seed.wrapping_mul(0x9e37_79b9_7f4a_7c15);
    (mixed ^ mixed >> 32).wrapping_mul(0xd6e8_feb8_6659_fd93) as f64 / 2_f64.powi(64)
}

fn check_sales_report(report: &Value, bought: &[Bought], joined: usize) {
    let seats: BTreeSet<&String> = bought.iter().flat_map(|bought| &bought.seats).collect();
    let amount: i64 = bought.iter().map(|bought| bought.amount).sum();
    let all =
        |name: &str| report["categories"].as_array().into_iter().flatten().filter_map(|it| it[name].as_u64()).sum();
    assert_eq!(seats.len(), bought.iter().map(|it| it.seats.len()).sum::<usize>(), "a seat was sold twice");
    assert_eq!((all("sold"), all("held")), (seats.len() as u64, 0), "{report}");
    assert_eq!(report["orders"]["completed"], bought.len(), "{report}");
    assert_eq!(
        (&report["captured"]["amount"], &report["refundDue"]["amount"]),
        (&json!(amount), &json!(0)),
        "{report}"
    );
    assert_eq!(report["queue"]["joined"], joined, "{report}");
    println!(
        "The books are in order: {} orders, {} seats, none twice, {amount} in minor units.",
        bought.len(),
        seats.len()
    );
}
