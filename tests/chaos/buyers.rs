//! Simulated buyers who record every acknowledgement and verify them all after a chaos test.

use crate::support::{Cluster, TIMEOUT, eventually};
use futures::StreamExt;
use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, AtomicU64, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};
use vestibule_client::bodies::holds::HoldBody;
use vestibule_client::bodies::orders::OrderBody;
use vestibule_client::bodies::seating::SeatBody;
use vestibule_client::{
    Client, Error, HoldRequest, IdempotencyKey, OrderState, PaymentStatus, SeatState, Settings, Token, endpoints,
};

/// The number of concurrent buyers.
const BUYERS: usize = 8;
/// The pause after a failed request, and between two buyers, so that the seats last for the whole test.
const PAUSE: Duration = Duration::from_millis(100);

/// One seat that was confirmed to a buyer.
struct Purchase {
    guest: Token,
    hold: HoldBody,
    /// The order, and whether it was paid.
    order: Option<(OrderBody, bool)>,
}

/// State shared by all buyers.
struct SharedState {
    client: Client,
    showtime: String,
    seats: Vec<String>,
    next: AtomicUsize,
    /// Purchases that the test makes directly. They use seats from the other end of the list.
    extra: Mutex<Vec<Purchase>>,
    acknowledged: AtomicUsize,
    longest_wait_millis: AtomicU64,
    closing: AtomicBool,
}

impl SharedState {
    /// Calls [`retry_until_answered`], counts the response and records its latency.
    async fn timed_request<T, F: Future<Output = Result<T, Error>>>(&self, step: &str, call: impl FnMut() -> F) -> T {
        let asked = Instant::now();
        let answer = retry_until_answered(step, call).await;
        let waited = u64::try_from(asked.elapsed().as_millis()).expect("the timeout is short");
        self.longest_wait_millis.fetch_max(waited, Ordering::SeqCst);
        self.acknowledged.fetch_add(1, Ordering::SeqCst);
        answer
    }
}

/// Buyers running on a background thread. They never compete for a seat, so any refusal fails the test.
pub(crate) struct Crowd {
    urls: Vec<String>,
    stall: Arc<SharedState>,
    thread: JoinHandle<Vec<Purchase>>,
}

impl Crowd {
    /// Starts the buyers on a showtime without a queue.
    pub(crate) fn start(cluster: &Cluster, showtime: &str) -> Self {
        let settings = Settings { attempt_timeout: Duration::from_secs(10), ..Settings::default() };
        let client = Client::new(cluster.urls(), settings, 5).expect("a client");
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
        let id = showtime.into();
        let seats = runtime.block_on(retry_until_answered("look", || client.seats(&id, None))).states;
        let stall = Arc::new(SharedState {
            client,
            showtime: showtime.to_owned(),
            seats: seats.into_keys().collect(),
            next: AtomicUsize::new(0),
            extra: Mutex::default(),
            acknowledged: AtomicUsize::new(0),
            longest_wait_millis: AtomicU64::new(0),
            closing: AtomicBool::new(false),
        });
        let shared = stall.clone();
        let thread = std::thread::spawn(move || {
            runtime.block_on(async {
                let buyers: Vec<_> = (0..BUYERS).map(|_| tokio::spawn(buy(shared.clone()))).collect();
                let mut purchases = Vec::new();
                for buyer in buyers {
                    purchases.extend(buyer.await.expect("no buyer was told anything wrong"));
                }
                purchases
            })
        });
        Self { urls: cluster.urls(), stall, thread }
    }

    /// Waits for this many more responses.
    pub(crate) fn wait_for_responses(&self, more: usize) {
        let target = self.stall.acknowledged.load(Ordering::SeqCst) + more;
        eventually("the crowd is served", || {
            assert!(!self.thread.is_finished(), "the crowd has ended before its time");
            (self.stall.acknowledged.load(Ordering::SeqCst) >= target).then_some(())
        });
    }

    /// The longest response time since the last call. Waits for requests in flight.
    pub(crate) fn take_longest_wait(&self) -> Duration {
        self.wait_for_responses(4 * BUYERS);
        Duration::from_millis(self.stall.longest_wait_millis.swap(0, Ordering::SeqCst))
    }

    /// Holds one seat as a new buyer, and returns the hold's id once it is acknowledged.
    pub(crate) fn hold_one(&self) -> String {
        let SharedState { seats, showtime, extra, .. } = &*self.stall;
        let mut extra = extra.lock().expect("no holder of this lock panics");
        let seat = seats.iter().rev().nth(extra.len()).expect("there are enough seats for the test");
        let key = IdempotencyKey::new(format!("extra-{}", extra.len())).expect("a key");
        let wish = HoldRequest::Seats { seats: vec![seat.clone()] };
        let showtime = showtime.as_str().into();
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
        let (guest, hold) = runtime.block_on(async {
            // Connections belong to the runtime that made them.
            let client = Client::new(&self.urls, Settings::default(), 7).expect("a client");
            let guest = retry_until_answered("guest", || client.guest()).await.access_token;
            let hold = retry_until_answered("hold", || client.hold(&guest, &showtime, &wish, &key)).await;
            (guest, hold)
        });
        let id = hold.hold_id.to_string();
        extra.push(Purchase { guest, hold, order: None });
        id
    }

    /// Lets all buyers finish their current purchase.
    pub(crate) fn finish(self) -> Acknowledged {
        self.stall.closing.store(true, Ordering::SeqCst);
        let mut purchases = self.thread.join().expect("no buyer was told anything wrong");
        purchases.append(&mut self.stall.extra.lock().expect("no holder of this lock panics"));
        Acknowledged { purchases, stall: self.stall }
    }
}

/// Runs buyers in sequence. Of every four, one only holds a seat, one orders it, and two pay.
async fn buy(shared: Arc<SharedState>) -> Vec<Purchase> {
    let mut purchases = Vec::new();
    let client = &shared.client;
    while !shared.closing.load(Ordering::SeqCst) {
        let number = shared.next.fetch_add(1, Ordering::SeqCst);
        let seat = shared.seats.get(number).expect("there are enough seats for the test");
        let key = |step: &str| IdempotencyKey::new(format!("{step}-{number}")).expect("a key");
        let guest = retry_until_answered("guest", || client.guest()).await.access_token;
        let wish = HoldRequest::Seats { seats: vec![seat.clone()] };
        let showtime = shared.showtime.as_str().into();
        let hold_key = key("hold");
        let hold = shared.timed_request("hold", || client.hold(&guest, &showtime, &wish, &hold_key)).await;
        assert_eq!(seat_names(&hold.seats), [seat]);
        let mut order = None;
        let steps = number % 4;
        if steps > 0 {
            let order_key = key("order");
            let email = format!("buyer-{number}@example.org");
            let place = || client.order(&guest, &hold.hold_id, &email, &order_key);
            let placed = shared.timed_request("order", place).await;
            if steps > 1 {
                let pay_key = key("pay");
                let paid =
                    shared.timed_request("pay", || client.pay(&guest, &placed.order_id, "tok_ok", &pay_key)).await;
                assert_eq!(paid.status, PaymentStatus::Succeeded, "{number}");
            }
            order = Some((placed, steps > 1));
        }
        purchases.push(Purchase { guest, hold, order });
        tokio::time::sleep(pause_after(number, shared.seats.len())).await;
    }
    purchases
}

/// The pause after buying this seat. Buyers slow down in the last quarter, so that the seats outlast a slow run.
fn pause_after(number: usize, seats: usize) -> Duration {
    let scarcity = seats as f64 / 4.0 / (seats - number) as f64;
    PAUSE.mul_f64(scarcity.max(1.0).powi(4))
}

/// Retries a call until it gets a response, which must not be a refusal.
async fn retry_until_answered<T, F: Future<Output = Result<T, Error>>>(step: &str, mut call: impl FnMut() -> F) -> T {
    let deadline = Instant::now() + TIMEOUT;
    loop {
        match call().await {
            Ok(answer) => return answer,
            Err(error) if error.is_worth_repeating() || error.is_outcome_unknown() => {
                assert!(Instant::now() < deadline, "{step}: not within {TIMEOUT:?}: {error}");
            }
            Err(error) => panic!("{step}: {error}"),
        }
        tokio::time::sleep(PAUSE).await;
    }
}

fn seat_names(seats: &[SeatBody]) -> Vec<&str> {
    seats.iter().map(|seat| &*seat.id).collect()
}

/// All acknowledged purchases.
pub(crate) struct Acknowledged {
    stall: Arc<SharedState>,
    purchases: Vec<Purchase>,
}

impl Acknowledged {
    /// The longest response time of any buyer, including retries after refusals and broken connections.
    pub(crate) fn longest_wait(&self) -> Duration {
        Duration::from_millis(self.stall.longest_wait_millis.load(Ordering::SeqCst))
    }

    /// Checks that the cluster has everything that was acknowledged, and nothing else.
    pub(crate) fn check(&self, cluster: &Cluster) {
        assert!(self.purchases.len() > BUYERS, "only {} buyers were served", self.purchases.len());
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
        // The gateways may have changed since.
        let client = Client::new(cluster.urls(), Settings::default(), 6).expect("a client");
        runtime.block_on(async {
            let all = futures::stream::iter(&self.purchases);
            all.for_each_concurrent(BUYERS, |purchase| check_purchase(&client, purchase)).await;
            self.check_seats(&client).await;
        });
        let longest = self.longest_wait();
        eprintln!("{} purchases were acknowledged, and all of them found", self.purchases.len());
        eprintln!("nobody was refused for longer than {longest:?}");
    }

    /// Checks all seats: those that were paid are sold, those that were held are held, and all others are free.
    async fn check_seats(&self, client: &Client) {
        let free = self.stall.seats.iter().map(|seat| (seat.clone(), SeatState::Available));
        let mut expected: BTreeMap<String, SeatState> = free.collect();
        for Purchase { hold, order, .. } in &self.purchases {
            let is_paid = matches!(order, Some((_, true)));
            let state = if is_paid { SeatState::Sold } else { SeatState::Held };
            expected.extend(seat_names(&hold.seats).into_iter().map(|seat| (seat.to_owned(), state)));
        }
        let showtime = self.stall.showtime.as_str().into();
        let deadline = Instant::now() + TIMEOUT;
        loop {
            // A lagging replica may answer, so retry: delayed data eventually appears, but lost data never does.
            let found = retry_until_answered("look again", || client.seats(&showtime, None)).await.states;
            let wrong = expected.iter().find(|(seat, state)| found.get(*seat) != Some(*state));
            let Some((seat, state)) = wrong else { return };
            assert!(Instant::now() < deadline, "seat {seat} is {:?}, not {state:?}", found.get(seat));
            tokio::time::sleep(PAUSE).await;
        }
    }
}

/// Verifies one acknowledged purchase.
async fn check_purchase(client: &Client, purchase: &Purchase) {
    let Purchase { guest, hold, order } = purchase;
    let Some((order, is_paid)) = order else {
        let get_hold = || client.call(&endpoints::GET_HOLD, &hold.hold_id).token(guest).into_future();
        let found = retry_until_answered("hold again", get_hold).await;
        assert_eq!((&found.hold_id, &found.seats), (&hold.hold_id, &hold.seats));
        return;
    };
    let expected = if *is_paid { OrderState::Completed } else { OrderState::PendingPayment };
    let found = retry_until_answered("order again", || client.get_order(guest, &order.order_id)).await;
    assert_eq!(found.state, expected, "{order:?}");
    assert_eq!(found.places.seats, hold.seats, "{order:?}");
}
