//! Refunds, and payments whose outcome was not recorded.
use crate::support;
use crate::support::{World, eur};
use futures::future::BoxFuture;
use http::StatusCode;
use parking_lot::Mutex;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::Duration;
use vestibule_engine::{PaymentId, PaymentOutcome};
use vestibule_gateway::{Charge, ChargeError, PaymentProvider, Refund, RefundError};

/// A payment provider that records all money. It may be slow, and may not answer.
#[derive(Default)]
struct Bank {
    charged: Mutex<BTreeMap<PaymentId, i64>>,
    returned: Mutex<BTreeMap<PaymentId, i64>>,
    /// The number of requests for refunds.
    refund_requests: AtomicU64,
    seconds: AtomicU64,
    is_silent: AtomicBool,
    /// The next refund fails.
    declines: AtomicBool,
    gives_nothing_back: bool,
}

impl Bank {
    fn balance(&self) -> i64 {
        self.charged.lock().values().sum::<i64>() - self.returned.lock().values().sum::<i64>()
    }
}

impl PaymentProvider for Bank {
    fn charge<'a>(&'a self, charge: Charge<'a>) -> BoxFuture<'a, Result<PaymentOutcome, ChargeError>> {
        Box::pin(async move {
            tokio::time::sleep(Duration::from_secs(self.seconds.load(Ordering::SeqCst))).await;
            self.charged.lock().insert(charge.payment, charge.amount.amount);
            if self.is_silent.load(Ordering::SeqCst) {
                Err(ChargeError::NoAnswer)
            } else {
                Ok(PaymentOutcome::Succeeded)
            }
        })
    }

    fn status(&self, payment: PaymentId) -> BoxFuture<'_, Result<Option<PaymentOutcome>, ChargeError>> {
        let is_known = self.charged.lock().contains_key(&payment);
        Box::pin(async move { Ok(is_known.then_some(PaymentOutcome::Succeeded)) })
    }

    fn refund<'a>(&'a self, refund: Refund<'a>) -> BoxFuture<'a, Result<PaymentOutcome, RefundError>> {
        Box::pin(async move {
            self.refund_requests.fetch_add(1, Ordering::SeqCst);
            if self.declines.swap(false, Ordering::SeqCst) {
                return Ok(PaymentOutcome::Failed);
            }
            assert!(refund.payments.iter().all(|payment| self.charged.lock().contains_key(payment)));
            assert!(!refund.payments.is_empty());
            let before = self.returned.lock().insert(refund.refund, refund.amount.amount);
            assert!(before.is_none_or(|before| before == refund.amount.amount), "a refund id keeps its amount");
            if self.is_silent.load(Ordering::SeqCst) {
                Err(RefundError::NoAnswer)
            } else {
                Ok(PaymentOutcome::Succeeded)
            }
        })
    }

    fn can_refund(&self) -> bool {
        !self.gives_nothing_back
    }
}

/// A showtime on sale through a gateway that uses this provider and reconciles payments.
struct PaymentFixture {
    world: World,
    showtime: String,
    ann: String,
    organizer: String,
}

impl PaymentFixture {
    async fn new(bank: &Arc<Bank>) -> Self {
        Self::of(World::new(), bank).await
    }

    async fn of(world: World, bank: &Arc<Bank>) -> Self {
        let world = world.another_gateway_with_provider(bank.clone());
        let sale = json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z", "paymentSeconds": 60});
        let showtime = world.showtime(sale).await;
        let ann = world.guest().await;
        let organizer = world.organizer().await;
        let fixture = Self { world, showtime, ann, organizer };
        fixture.start_reconciler();
        fixture
    }

    fn start_reconciler(&self) {
        let gateway = self.world.gateway.clone();
        tokio::spawn(async move { gateway.reconcile_payments().await });
    }

    /// An unpaid order.
    async fn order(&self, wish: Value) -> String {
        let holds = format!("/showtimes/{}/holds", self.showtime);
        let key = wish.to_string();
        let hold = self.world.post(&holds).token(&self.ann).key(&key).json(wish).send().await;
        let body = json!({"holdId": hold.expect(StatusCode::CREATED)["holdId"], "email": "ann@example.org"});
        let order = self.world.post("/orders").token(&self.ann).key(&format!("{key} order")).json(body).send().await;
        format!("/orders/{}", order.expect(StatusCode::CREATED)["orderId"].as_str().unwrap())
    }

    async fn pay(&self, order: &str) -> support::TestResponse {
        let body = json!({"method": {"type": "card", "token": "tok_bank"}});
        self.world.post(&format!("{order}/payments")).token(&self.ann).key(order).json(body).send().await
    }

    async fn bought(&self, wish: Value) -> String {
        let order = self.order(wish).await;
        self.pay(&order).await.expect(StatusCode::OK);
        order
    }

    async fn refund(&self, order: &str, body: Value) -> support::TestResponse {
        let key = body.to_string();
        self.world.post(&format!("{order}/refunds")).token(&self.organizer).key(&key).json(body).send().await
    }

    async fn get_order(&self, order: &str) -> Value {
        self.world.get(order).token(&self.ann).send().await.expect(StatusCode::OK)
    }

    /// Waits until the order fulfils a condition.
    async fn until(&self, order: &str, is_so: impl Fn(&Value) -> bool) -> Value {
        for _ in 0..200 {
            let view = self.get_order(order).await;
            if is_so(&view) {
                return view;
            }
            self.world.advance(Duration::from_secs(1)).await;
        }
        panic!("it stays {}", self.get_order(order).await);
    }
}

#[tokio::test(start_paused = true)]
async fn a_refund_pays_the_buyer_once() {
    let bank = Arc::new(Bank::default());
    let fixture = PaymentFixture::new(&bank).await;
    // Another gateway reconciles the same payments, and the provider's first responses are lost.
    let other = fixture.world.another_gateway_with_provider(bank.clone()).gateway;
    tokio::spawn(async move { other.reconcile_payments().await });
    let order = fixture.bought(json!({"seats": ["Stalls-A-1", "Stalls-A-2"]})).await;
    bank.is_silent.store(true, Ordering::SeqCst);
    let answer =
        fixture.refund(&order, json!({"seats": ["Stalls-A-2"], "reason": "ill"})).await.expect(StatusCode::ACCEPTED);
    assert_eq!((&answer["refundDue"], &answer["refunded"]), (&eur(5_000), &eur(0)), "the provider has not said so yet");
    assert_eq!(answer["paidBackBy"], "provider");
    while bank.refund_requests.load(Ordering::SeqCst) < 3 {
        fixture.world.advance(Duration::from_secs(1)).await;
    }
    assert_eq!(fixture.get_order(&order).await["refundDue"], eur(5_000));
    bank.is_silent.store(false, Ordering::SeqCst);
    let view = fixture.until(&order, |order| order["refunded"] == eur(5_000)).await;
    assert_eq!((&view["refundDue"], &view["state"]), (&eur(0), &json!("completed")));
    assert_eq!(bank.returned.lock().values().copied().collect::<Vec<_>>(), [5_000]);

    // A refund that fails is retried under another id.
    bank.declines.store(true, Ordering::SeqCst);
    fixture.refund(&order, json!({"reason": "rain"})).await.expect(StatusCode::ACCEPTED);
    fixture.until(&order, |order| order["state"] == "refunded").await;
    assert_eq!(bank.balance(), 0);
    fixture.world.cluster.audit();
}

#[tokio::test(start_paused = true)]
async fn refund_can_leave_seats_with_buyer() {
    let bank = Arc::new(Bank::default());
    let fixture = PaymentFixture::new(&bank).await;
    let order = fixture.bought(json!({"area": "Standing", "quantity": 3})).await;
    let passes = async || {
        let path = format!("{order}/passes");
        let passes = fixture.world.get(&path).token(&fixture.ann).send().await.expect(StatusCode::OK)["items"].clone();
        passes.as_array().unwrap().iter().map(|pass| pass["state"].as_str().unwrap().to_owned()).collect::<Vec<_>>()
    };
    let total = fixture.get_order(&order).await["total"]["amount"].as_i64().unwrap();

    // One of three standing places.
    let one = json!({"places": {"area": "Standing", "quantity": 1}, "reason": "ill"});
    fixture.refund(&order, one).await.expect(StatusCode::ACCEPTED);
    fixture.until(&order, |order| order["refunded"] == eur(total / 3)).await;
    assert_eq!(passes().await, ["valid", "valid", "void"]);

    // An amount as compensation, and the price of a place that the buyer keeps.
    fixture.refund(&order, json!({"amount": eur(100), "reason": "late"})).await.expect(StatusCode::ACCEPTED);
    let kept = json!({"places": {"area": "Standing", "quantity": 1}, "keepSeats": true, "reason": "rain"});
    fixture.refund(&order, kept).await.expect(StatusCode::ACCEPTED);
    let view = fixture.until(&order, |order| order["refunded"] == eur(total * 2 / 3 + 100)).await;
    assert_eq!((&view["state"], &view["areas"][0]["quantity"]), (&json!("completed"), &json!(2)));
    assert_eq!(passes().await, ["valid", "valid", "void"]);

    // Refunds never exceed what was paid.
    let much = fixture.refund(&order, json!({"amount": eur(total / 3 - 99), "reason": "more"})).await;
    assert_eq!(much.expect_problem(422, "more_than_due")["due"], total / 3 - 100);
    let usd = json!({"amount": {"amount": 1, "currency": "USD"}, "reason": "?"});
    fixture.refund(&order, usd).await.expect_problem(422, "out_of_bounds");
    let both = json!({"amount": eur(1), "seats": ["Stalls-A-1"], "reason": "?"});
    fixture.refund(&order, both).await.expect_problem(400, "malformed_request");
    let unclear = json!({"amount": eur(1), "keepSeats": false, "reason": "?"});
    assert_eq!(fixture.refund(&order, unclear).await.expect_problem(422, "out_of_bounds")["field"], "keepSeats");
    fixture.refund(&order, json!({"reason": "the show is off"})).await.expect(StatusCode::ACCEPTED);
    fixture.until(&order, |order| order["state"] == "refunded").await;
    assert_eq!((bank.balance(), passes().await), (0, vec!["void".to_owned(); 3]));
}

#[tokio::test(start_paused = true)]
async fn reconciler_finds_unrecorded_charge() {
    let bank = Arc::new(Bank::default());
    let fixture = PaymentFixture::new(&bank).await;
    let order = fixture.order(json!({"seats": ["Stalls-A-1"]})).await;
    bank.is_silent.store(true, Ordering::SeqCst);
    fixture.pay(&order).await.expect_problem(503, "outcome_unknown");
    // The buyer never comes back.
    fixture.until(&order, |order| order["state"] == "completed").await;
    assert_eq!(bank.balance(), 5_000);
}

#[tokio::test(start_paused = true)]
async fn retry_is_not_refused_while_its_first_attempt_may_charge() {
    let bank = Arc::new(Bank::default());
    let fixture = PaymentFixture::new(&bank).await;
    let order = fixture.order(json!({"seats": ["Stalls-A-1"]})).await;
    // The provider takes longer than a request waits.
    bank.seconds.store(25, Ordering::SeqCst);
    fixture.pay(&order).await.expect_problem(503, "outcome_unknown");
    fixture
        .world
        .post(&format!("{order}/cancel"))
        .token(&fixture.ann)
        .key("cancel")
        .send()
        .await
        .expect(StatusCode::OK);
    fixture.pay(&order).await.expect_problem(503, "outcome_unknown");
    bank.seconds.store(0, Ordering::SeqCst);
    fixture.until(&order, |order| order["state"] == "refunded").await;
    assert_eq!(fixture.pay(&order).await.expect(StatusCode::OK)["status"], "succeeded");
}

#[tokio::test(start_paused = true)]
async fn late_payment_is_refunded() {
    let bank = Arc::new(Bank::default());
    let fixture = PaymentFixture::new(&bank).await;
    let order = fixture.order(json!({"seats": ["Stalls-A-1"]})).await;
    // The provider takes so long that the order expires and somebody else gets the seat, and then does not answer.
    bank.seconds.store(14, Ordering::SeqCst);
    bank.is_silent.store(true, Ordering::SeqCst);
    fixture.world.advance(Duration::from_secs(50)).await;
    let late = async {
        // The charge begins in time.
        tokio::time::sleep(Duration::from_millis(10)).await;
        fixture.world.advance(Duration::from_secs(11)).await;
        assert_eq!(fixture.get_order(&order).await["state"], "expired");
        let bob = fixture.world.guest().await;
        let hold = fixture.world.post(&format!("/showtimes/{}/holds", fixture.showtime)).token(&bob).key("bob");
        hold.json(json!({"seats": ["Stalls-A-1"]})).send().await.expect(StatusCode::CREATED);
    };
    let (paid, ()) = tokio::join!(fixture.pay(&order), late);
    paid.expect_problem(503, "outcome_unknown");
    assert_eq!(bank.balance(), 5_000);
    bank.is_silent.store(false, Ordering::SeqCst);
    fixture.until(&order, |order| order["state"] == "refunded").await;
    assert_eq!(bank.balance(), 0);
}

#[tokio::test(start_paused = true)]
async fn refund_stays_due_if_provider_does_not_pay_it() {
    let bank = Arc::new(Bank { gives_nothing_back: true, ..Bank::default() });
    let fixture = PaymentFixture::new(&bank).await;
    let order = fixture.bought(json!({"seats": ["Stalls-A-1"]})).await;
    let answer = fixture.refund(&order, json!({"reason": "ill"})).await.expect(StatusCode::ACCEPTED);
    assert_eq!(answer["paidBackBy"], "organizer");
    let figures = async || String::from_utf8(fixture.world.get("/metrics").send().await.body.to_vec()).unwrap();
    while !figures().await.contains("vestibule_gateway_refunds_due 1") {
        fixture.world.advance(Duration::from_secs(1)).await;
    }
    assert_eq!(
        (fixture.get_order(&order).await["state"].clone(), bank.refund_requests.load(Ordering::SeqCst)),
        (json!("refundDue"), 0)
    );
}

#[tokio::test(start_paused = true)]
async fn charge_timeout_warns_buyer_not_to_pay_again() {
    let bank = Arc::new(Bank::default());
    let PaymentFixture { world, showtime, .. } = PaymentFixture::of(World::new(), &bank).await;
    let world = world.with_public_url(support::browser::ORIGIN);
    let path = format!("/showtimes/{showtime}");
    let mut ann = support::browser::Browser::new(&world);
    ann.open(&path).await;
    ann.submit(&format!("{path}/hold"), &[("seats", "Stalls-A-1")]).await;
    let order = format!("/holds/{}/order", ann.open(&format!("{path}?pay=1")).await.hold());
    bank.seconds.store(25, Ordering::SeqCst);
    let page = ann.submit(&order, &[("name", "Ann"), ("email", "ann@example.org"), ("card", "visa")]).await;
    assert!(page.status == 503 && page.contains("Please don’t pay again"), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn timed_out_charge_is_reported_unknown_then_recorded() {
    let bank = Arc::new(Bank::default());
    let fixture = PaymentFixture::of(World::new(), &bank).await;
    let order = fixture.order(json!({"seats": ["Stalls-A-1"]})).await;
    bank.seconds.store(25, Ordering::SeqCst);
    let asked_at = tokio::time::Instant::now();
    fixture.pay(&order).await.expect_problem(503, "outcome_unknown");
    assert!(asked_at.elapsed() < support::config().request_timeout, "the response precedes the request timeout");
    fixture.until(&order, |order| order["state"] == "completed").await;
    bank.seconds.store(0, Ordering::SeqCst);
    assert_eq!(fixture.pay(&order).await.expect(StatusCode::OK)["status"], "succeeded");
    assert_eq!(bank.balance(), 5_000);

    fixture.refund(&order, json!({"reason": "ill"})).await.expect(StatusCode::ACCEPTED);
    fixture.until(&order, |order| order["state"] == "refunded").await;
    assert_eq!(bank.balance(), 0);
}
