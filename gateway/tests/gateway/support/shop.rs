//! A test shop: an organisation that sells through a gateway with payment provider accounts, and its buyers.

use super::{TestResponse, World, config, eur, venue};
use http::StatusCode;
use serde_json::{Value, json};
use std::sync::Arc;
use std::time::Duration;
use tokio::task::JoinHandle;
use vestibule_cluster::seams::{Clock, IdSource};
use vestibule_fakes::{Fake, Sent, Service};
use vestibule_gateway::{Gateway, GatewayConfig};
use vestibule_payments::{Accounts, Transport, settings};

pub const SERVICES: [Service; 2] = [Service::Stripe, Service::Mollie];
pub const ORGANISATION: &str = "Theatre Royal";
pub const SITE: &str = "https://tickets.example";
pub const SECOND: Duration = Duration::from_secs(1);
pub const MINUTE: Duration = Duration::from_secs(60);
pub const HOUR: Duration = Duration::from_secs(60 * 60);
pub const DAY: Duration = Duration::from_secs(24 * 60 * 60);
/// The payment deadline of an order.
pub const TIME_TO_PAY: Duration = Duration::from_secs(120);

/// A showtime on sale through a gateway that reconciles payments. A seat in the stalls costs 50 euros.
pub struct Shop {
    pub world: World,
    pub showtime: String,
    organisation: &'static str,
    reconciler: JoinHandle<()>,
}

/// An order, with the access token of its buyer.
pub struct Order {
    pub id: String,
    pub token: String,
}

impl World {
    /// A fake provider account that uses this world's clock.
    pub fn fake(&self, service: Service, url: &str) -> Fake {
        let clock = self.clock.clone();
        Fake::new(service, url, move || clock.now().0)
    }

    /// Another gateway to the same cluster, whose buyers stay signed in for weeks.
    pub fn another_gateway_configured(&self, takes_money: impl FnOnce(Gateway) -> Gateway) -> Self {
        let other = self.another_gateway_with(GatewayConfig { access_ttl: 60 * DAY, ..config() });
        Self { gateway: takes_money(other.gateway), ..other }.with_public_url(SITE)
    }

    /// Another gateway with this account, under the name `main`.
    pub fn another_gateway_with_account(&self, fake: &Fake) -> Self {
        let transport: Arc<dyn Transport> = Arc::new(fake.clone());
        let accounts = settings::read(&fake.settings("main"), &transport).unwrap();
        self.another_gateway_configured(|gateway| gateway.with_accounts(accounts).unwrap())
    }

    pub fn another_gateway_with_sandbox(&self) -> Self {
        self.another_gateway_configured(|gateway| gateway.with_sandbox(Accounts::default()).unwrap())
    }
}

impl Shop {
    /// A shop with an account at this service.
    pub async fn at(service: Service) -> (Self, Fake) {
        println!("with {service:?}");
        let world = World::new();
        let fake = world.fake(service, "https://pay.example");
        (Self::open(world.another_gateway_with_account(&fake), ORGANISATION).await, fake)
    }

    pub async fn open(world: World, organisation: &'static str) -> Self {
        // All buyers of this shop have one address.
        let sale = json!({
            "method": "passthrough", "opensAt": "2026-11-20T09:00:00Z", "paymentSeconds": TIME_TO_PAY.as_secs(),
            "limitByAddress": false,
        });
        let prices = json!({"Stalls": eur(5_000), "Circle": eur(2_500)});
        let mut venue = venue();
        venue["areas"][0]["capacity"] = 50.into();
        let showtime = world.showtime_of(organisation, venue, sale, prices).await;
        Self::new(world, organisation, showtime)
    }

    /// Accesses this shop's showtime through another gateway.
    pub fn through(&self, world: World) -> Self {
        Self::new(world, self.organisation, self.showtime.clone())
    }

    fn new(world: World, organisation: &'static str, showtime: String) -> Self {
        let gateway = world.gateway.clone();
        Self {
            world,
            showtime,
            organisation,
            reconciler: tokio::spawn(async move { gateway.reconcile_payments().await }),
        }
    }

    /// Stops the gateway's background reconciler.
    pub fn stop_reconciling(&self) {
        self.reconciler.abort();
    }

    fn fresh_key(&self) -> String {
        format!("key-{}", self.world.ids.draw())
    }

    /// A new buyer's unpaid order of one seat in the stalls, such as `A-1`.
    pub async fn order(&self, seat: &str) -> Order {
        self.order_of(json!({"seats": [format!("Stalls-{seat}")]})).await
    }

    pub async fn order_of(&self, wish: Value) -> Order {
        let token = self.world.guest().await;
        let hold = self.world.post(&format!("/showtimes/{}/holds", self.showtime)).token(&token).key("hold");
        let hold = hold.json(wish).send().await.expect(StatusCode::CREATED);
        let body = json!({"holdId": hold["holdId"], "email": "ann@example.org"});
        let order = self.world.post("/orders").token(&token).key("order").json(body).send().await;
        Order { id: text(&order.expect(StatusCode::CREATED)["orderId"]), token }
    }

    /// Starts a payment with this method.
    pub async fn pay_by(&self, order: &Order, key: &str, method: Value) -> TestResponse {
        let call = self.world.post(&format!("/orders/{}/payments", order.id)).token(&order.token).key(key);
        call.json(json!({"method": method})).send().await
    }

    /// Starts a payment on the provider's hosted page.
    pub async fn pay(&self, order: &Order, key: &str) -> TestResponse {
        self.pay_by(order, key, json!({"type": "card"})).await
    }

    /// Starts a hosted payment with the idempotency key `pay`. Returns the payment's reference.
    pub async fn start_hosted_payment(&self, order: &Order) -> String {
        let away = self.pay(order, "pay").await.expect(StatusCode::ACCEPTED);
        assert_eq!(away["status"], "requiresAction");
        text(&away["redirectUrl"]).split('#').next().unwrap().rsplit('/').next().unwrap().to_owned()
    }

    /// Completes a hosted payment and delivers its webhook. Returns the payment's reference.
    pub async fn buy(&self, fake: &Fake, order: &Order) -> String {
        let reference = self.start_hosted_payment(order).await;
        assert!(fake.pay(&reference));
        self.deliver_webhooks(fake).await;
        assert_eq!(self.get_order(order).await["state"], "completed");
        reference
    }

    pub async fn cancel(&self, order: &Order) {
        let call = self.world.post(&format!("/orders/{}/cancel", order.id)).token(&order.token);
        call.send().await.expect(StatusCode::OK);
    }

    pub async fn deliver(&self, account: &str, notice: &Sent) -> TestResponse {
        let call = self.world.post(&format!("/webhooks/payments/{account}"));
        let call = notice.headers.iter().fold(call, |call, (name, value)| call.header(name, value));
        call.body(notice.body.clone()).send().await
    }

    /// Delivers the pending provider webhooks of the account `main`.
    pub async fn deliver_webhooks(&self, fake: &Fake) {
        for notice in fake.take_notices() {
            self.deliver("main", &notice).await.expect(StatusCode::NO_CONTENT);
        }
    }

    /// Sends a staff request with a new idempotency key. A string body is sent as a file, and `null` as no body.
    pub async fn staff(&self, method: &str, path: &str, body: Value) -> TestResponse {
        let token = self.world.gateway.organizer_token(self.organisation).await.unwrap().token;
        let call = self.world.plain(method, &format!("/api/v1{path}")).token(&token).key(&self.fresh_key());
        match body {
            Value::Null => call.send().await,
            Value::String(file) => call.body(file).send().await,
            body => call.json(body).send().await,
        }
    }

    /// Sends a staff `GET` and returns the body.
    pub async fn read(&self, path: &str) -> Value {
        self.staff("GET", path, Value::Null).await.expect(StatusCode::OK)
    }

    /// Sends a staff request to a subpath of an order.
    pub async fn book(&self, order: &Order, what: &str, body: Value) -> TestResponse {
        self.staff("POST", &format!("/orders/{}/{what}", order.id), body).await
    }

    /// Refunds part of an order as staff; `{}` refunds all of it.
    pub async fn refund(&self, order: &Order, mut part: Value) -> Value {
        part["reason"] = "ill".into();
        self.book(order, "refunds", part).await.expect(StatusCode::ACCEPTED)
    }

    pub async fn set_venue_time_zone(&self, zone: &str) {
        let venue = text(&self.read(&format!("/showtimes/{}", self.showtime)).await["venueId"]);
        self.staff("PATCH", &format!("/venues/{venue}"), json!({"timeZone": zone}))
            .await
            .expect(StatusCode::NO_CONTENT);
    }

    /// Enables bank transfers with a deadline of `days`.
    pub async fn offer_transfers(&self, days: u32) {
        let account = json!({"accountHolder": "Theatre Royal Ltd", "iban": "de89 3704 0044 0532 0130 00"});
        assert!(self.staff("PATCH", "/seller", account).await.status.is_success());
        let terms = json!({"days": days, "until": "2026-12-20T00:00:00Z"});
        let offered = self.staff("POST", &format!("/showtimes/{}/transfer", self.showtime), terms).await;
        offered.expect(StatusCode::NO_CONTENT);
    }

    /// Chooses a bank transfer as the buyer. Returns the transfer instructions.
    pub async fn choose_transfer(&self, order: &Order) -> Value {
        let answer = self.pay_by(order, "transfer", json!({"type": "transfer"})).await.expect(StatusCode::ACCEPTED);
        assert_eq!(answer["status"], "awaitingTransfer");
        answer["transfer"].clone()
    }

    /// The order, as its buyer sees it.
    pub async fn get_order(&self, order: &Order) -> Value {
        self.world.get(&format!("/orders/{}", order.id)).token(&order.token).send().await.expect(StatusCode::OK)
    }

    /// The transactions of an order as its buyer sees them, such as `payment done 5000, refund pending 5000`.
    pub async fn transaction_summary(&self, order: &Order) -> String {
        let call = self.world.get(&format!("/orders/{}/transactions", order.id)).token(&order.token);
        lines(&call.send().await.expect(StatusCode::OK)["items"], &["/kind", "/state", "/amount/amount"]).join(", ")
    }

    /// Waits until an order's transaction summary equals `wanted`.
    pub async fn until_transactions(&self, order: &Order, wanted: &str) {
        for _ in 0..200 {
            if self.transaction_summary(order).await == wanted {
                return;
            }
            self.world.advance(SECOND).await;
        }
        assert_eq!(self.transaction_summary(order).await, wanted);
    }

    /// Waits until a field of an order has this value.
    pub async fn until(&self, order: &Order, member: &str, wanted: impl Into<Value>) -> Value {
        let wanted = wanted.into();
        for _ in 0..200 {
            let view = self.get_order(order).await;
            if view[member] == wanted {
                return view;
            }
            self.world.advance(SECOND).await;
        }
        panic!(
            "{member} does not become {wanted}: {}; {}",
            self.get_order(order).await,
            self.transaction_summary(order).await
        );
    }

    /// Lets time pass in steps.
    pub async fn run(&self, span: Duration, step: Duration) {
        for _ in 0..span.as_secs() / step.as_secs() {
            self.world.advance(step).await;
        }
    }

    /// The state of a seat in the stalls.
    pub fn seat(&self, seat: &str) -> String {
        text(&self.world.actual_seats(&self.showtime)["states"][format!("Stalls-{seat}")])
    }

    /// The sum of the gateway's counters whose names and labels have all these words.
    pub async fn count(&self, words: &[&str]) -> u64 {
        let all = String::from_utf8(self.world.get("/metrics").send().await.body.to_vec()).unwrap();
        let found = all.lines().filter(|line| !line.starts_with('#') && words.iter().all(|word| line.contains(word)));
        found.map(|line| line.rsplit(' ').next().unwrap().parse::<u64>().unwrap()).sum()
    }
}

impl Drop for Shop {
    fn drop(&mut self) {
        self.stop_reconciling();
    }
}

/// A value as text, without quotes.
pub fn text(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

/// Formats the given fields of each list item as one line.
pub fn lines(items: &Value, pointers: &[&str]) -> Vec<String> {
    let line = |item: &Value| {
        pointers.iter().map(|pointer| text(item.pointer(pointer).unwrap_or(&Value::Null))).collect::<Vec<_>>().join(" ")
    };
    items.as_array().unwrap().iter().map(line).collect()
}
