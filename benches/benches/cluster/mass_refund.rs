//! How soon a payment is noticed while its shard refunds cancelled showtimes and another provider account hangs.

use crate::buyers::next_request;
use crate::gateway::{Gateway, OnSale};
use crate::processes::{Nodes, TIMEOUT};
use crate::{millis, quantile};
use axum::extract::State;
use axum::http::{Method, Uri};
use futures::stream::{self, StreamExt};
use serde_json::json;
use std::os::unix::fs::PermissionsExt;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::time::{Duration, Instant};
use vestibule_cluster::{Cluster, Consistency};
use vestibule_engine::*;

/// How long the provider takes to answer.
const LATENCY: Duration = Duration::from_millis(100);
/// The number of cancelled showtimes.
const DATES: usize = 10;
/// The number of payments at the hanging account.
const HANGING: u32 = 200;

#[derive(Debug, clap::Args)]
pub(crate) struct Sizes {
    /// The number of refunds due.
    #[arg(long, default_value_t = 100_000)]
    refunds: u32,
    /// The number of payments per measurement.
    #[arg(long, default_value_t = 10)]
    samples: u32,
}

/// Runs the benchmark and prints the results.
pub(crate) async fn run(args: &Sizes) {
    let nodes = Nodes::start(1);
    nodes.settle(&nodes.client()).await;
    let sent = Arc::new(AtomicU64::new(0));
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("loopback has free ports");
    let url = format!("http://{}", listener.local_addr().expect("the listener is bound"));
    tokio::spawn(axum::serve(listener, axum::Router::new().fallback(mollie).with_state(sent.clone())).into_future());
    let account =
        |name| format!("[accounts.{name}]\nprovider = \"mollie\"\nkey = \"live_x\"\nurl = \"{url}/{name}\"\n");
    let file = nodes.beside().join("payments.toml");
    std::fs::write(&file, format!("{}{}organisations = []\n", account("main"), account("hung"))).expect("a file");
    std::fs::set_permissions(&file, PermissionsExt::from_mode(0o600)).expect("a private file");
    let options = ["--payments", file.to_str().expect("a path"), "--public-url", "http://localhost"];
    let gateway = Gateway::with_options(&nodes, &options).await;
    let shop = Shop { cluster: nodes.client(), buyers: AtomicU64::new(1) };
    let mut cancelled = Vec::new();
    for _ in 0..DATES {
        let sale = OnSale::without_queue(&nodes, &gateway, args.refunds as usize / DATES * 11 / 10).await;
        cancelled.push(shop.stock(sale.showtime).await);
    }
    let other = &shop.stock(OnSale::without_queue(&nodes, &gateway, 2_000).await.showtime).await;
    let measured = &shop.stock(OnSale::without_queue(&nodes, &gateway, 2_000).await.showtime).await;

    let buy = async |number| {
        let (order, amount) = shop.begin(&cancelled[number as usize % DATES], "main", false).await;
        let outcome = PaymentOutcome::Succeeded;
        shop.send(ShardCommand::RecordPayment(RecordPayment { order, payment: PaymentId(1), outcome, amount })).await;
    };
    stream::iter(0..args.refunds).for_each_concurrent(256, buy).await;
    let quiet = shop.measure(&gateway, measured, args.samples).await;

    stream::iter(0..HANGING).for_each_concurrent(64, async |_| _ = shop.begin(other, "hung", true).await).await;
    for Stock { showtime, .. } in &cancelled {
        shop.send(ShardCommand::CancelShowtime(CancelShowtime { showtime: *showtime, reason: "Storm".into() })).await;
    }
    let deadline = Instant::now() + TIMEOUT;
    while shop.owing().await + sent.load(Ordering::Relaxed) < u64::from(args.refunds) {
        assert!(Instant::now() < deadline, "the refunds did not become due");
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    let begun = Instant::now();
    let before = sent.load(Ordering::Relaxed);
    let busy = shop.measure(&gateway, measured, args.samples).await;
    let rate = (sent.load(Ordering::Relaxed) - before) as f64 / begun.elapsed().as_secs_f64();
    println!("{rate:.0} refunds per second were sent, and {} are still due", shop.owing().await);
    println!("{:>8} {:>14} {:>14} {:>14} {:>6}", "trigger", "quiet p50 ms", "busy p50 ms", "busy max ms", "ratio");
    for ((name, quiet), busy) in ["webhook", "poll"].into_iter().zip(quiet).zip(busy) {
        let [quiet, median, max] = [quantile(&quiet, 0.5), quantile(&busy, 0.5), quantile(&busy, 1.0)].map(millis);
        println!("{name:>8} {quiet:>14.0} {median:>14.0} {max:>14.0} {:>6.2}", median / quiet);
    }
}

/// The part of Mollie's API that the reconciler uses. Every payment is paid, and the account `hung` never answers.
async fn mollie(State(sent): State<Arc<AtomicU64>>, method: Method, uri: Uri, body: String) -> String {
    if uri.path().starts_with("/hung") {
        std::future::pending::<()>().await;
    }
    tokio::time::sleep(LATENCY).await;
    let last = uri.path().rsplit('/').next().unwrap_or_default();
    if method == Method::POST {
        let mut refund: serde_json::Value = serde_json::from_str(&body).expect("a refund is JSON");
        refund["id"] = format!("re_{}", sent.fetch_add(1, Ordering::Relaxed)).into();
        refund["status"] = "refunded".into();
        return refund.to_string();
    }
    // A payment's reference ends with its amount. Anything else is an empty list.
    let Some(cents) = last.rsplit('_').next().and_then(|cents| cents.parse::<i64>().ok()) else {
        return "{}".to_owned();
    };
    let value = format!("{}.{:02}", cents / 100, cents % 100);
    json!({"id": last, "status": "paid", "amount": {"currency": "EUR", "value": value}}).to_string()
}

fn reference(order: OrderId, amount: Money) -> String {
    format!("tr_{}_{}", order.counter(), amount.amount)
}

/// A showtime's ordinary seats, which are sold in order.
struct Stock {
    showtime: ShowtimeId,
    seats: Vec<SeatId>,
    sold: AtomicUsize,
}

/// Places orders directly in the only shard.
struct Shop {
    cluster: Arc<dyn Cluster>,
    buyers: AtomicU64,
}

impl Shop {
    async fn send(&self, command: ShardCommand) -> Outcome {
        let envelope = Envelope { request: Some(next_request()), command };
        let (reply, _) = self.cluster.propose::<Shard>(GroupId(1), &envelope, TIMEOUT).await.expect("an answer");
        reply.result.expect("the command is valid")
    }

    async fn ask<Q: TypedQuery>(&self, query: Q) -> Q::Answer {
        self.cluster.ask(InGroup(GroupId(1), query), Consistency::Linearizable, TIMEOUT).await.expect("an answer")
    }

    async fn is_paid(&self, order: OrderId) -> bool {
        let record = self.ask(GetOrderRecords { ids: vec![order], parts: order_part::View::parts() }).await.remove(0);
        record.unpack::<order_part::View>().expect("the order's view").state == OrderState::Completed
    }

    async fn stock(&self, showtime: ShowtimeId) -> Stock {
        let map = self.ask(GetSeatMap(showtime)).await.expect("the showtime has seats");
        let plain = (0..).zip(map.seats()).filter(|(_, seat)| seat.flags & (SEAT_WHEELCHAIR | SEAT_COMPANION) == 0);
        Stock { showtime, seats: plain.map(|(id, _)| SeatId(id)).collect(), sold: AtomicUsize::new(0) }
    }

    async fn owing(&self) -> u64 {
        self.ask(GetPollQueues(Timestamp(0))).await.owing
    }

    /// Orders a seat and opens its payment. Unless `is_due`, no gateway polls it.
    async fn begin(&self, stock: &Stock, account: &str, is_due: bool) -> (OrderId, Money) {
        let user = UserId(self.buyers.fetch_add(1, Ordering::Relaxed).into());
        let payment = PaymentId(1);
        let seat = stock.seats[stock.sold.fetch_add(1, Ordering::Relaxed)];
        let choice = SeatChoice::Named(vec![seat]);
        let hold =
            ShardCommand::HoldSeats(HoldSeats { showtime: stock.showtime, user, ticket: None, channel: None, choice });
        let Outcome::Held { hold } = self.send(hold).await else { panic!("no hold") };
        let place = PlaceOrder { hold: hold.hold, user, email: format!("{}@example.org", user.0) };
        let Outcome::Ordered { order } = self.send(ShardCommand::PlaceOrder(place)).await else { panic!("no order") };
        let amount = order.total;
        let order = order.order;
        self.send(ShardCommand::OpenPayment(OpenPayment { order, user, payment, payment_method: account.to_owned() }))
            .await;
        let reference = reference(order, amount);
        let poll_at = Some(Timestamp(if is_due { 0 } else { 1 << 60 }));
        let note = NoteTransaction { order, id: payment, reference, poll_at, ..NoteTransaction::default() };
        self.send(ShardCommand::NoteTransaction(note)).await;
        (order, amount)
    }

    /// The sorted times until a paid order completes: from its webhook, and from the moment that its poll is due.
    async fn measure(&self, gateway: &Gateway, stock: &Stock, samples: u32) -> [Vec<Duration>; 2] {
        let mut times = [Vec::new(), Vec::new()];
        for is_polled in (0..samples).flat_map(|_| [false, true]) {
            let (order, amount) = self.begin(stock, "main", is_polled).await;
            let begun = Instant::now();
            if !is_polled {
                let path = format!("/api/v1/webhooks/payments/main?order={order}");
                gateway.send("POST", &path, "", &format!("id={}", reference(order, amount))).await;
            }
            while !self.is_paid(order).await {
                assert!(begun.elapsed() < TIMEOUT, "the payment was never noticed");
                tokio::time::sleep(Duration::from_millis(10)).await;
            }
            times[usize::from(is_polled)].push(begun.elapsed());
        }
        times.iter_mut().for_each(|times| times.sort_unstable());
        times
    }
}
