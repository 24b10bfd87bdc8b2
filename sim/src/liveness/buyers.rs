//! The HTTP clients of the liveness mode.

use super::cluster::{Cluster, GATEWAYS, GROUPS};
use crate::clock::EPOCH;
use crate::plant::Plant;
use crate::restore::Outcome;
use crate::web::raw_http::Request;
use futures::future::try_join_all;
use serde_json::{Value, json};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::Duration;
use tokio::task::JoinSet;
use tokio::time::sleep;
use vestibule_api::convert::time::time_text;
use vestibule_engine::{GroupId, ShowtimeId, Timestamp};

const SEATS: u64 = 160;
/// How often a purchase begins in each group, whether or not earlier ones have ended.
const INTERVAL: Duration = Duration::from_millis(500);
const TIMEOUT: Duration = Duration::from_secs(25);

/// What the clients do. They become idle when a task is done.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Stage {
    Opening,
    Idle,
    Buying,
    RacingPayments,
    Verifying,
}

pub(super) struct Purchase {
    pub(super) group: GroupId,
    pub(super) begun: Duration,
    pub(super) ended: Duration,
    pub(super) result: Result<Order, String>,
}

#[derive(Clone)]
pub(super) struct Order {
    path: String,
    token: String,
    /// Unique within its show, even if a rollback makes two orders have one id.
    pub(super) email: String,
}

impl Order {
    pub(super) fn id(&self) -> Outcome<vestibule_engine::OrderId> {
        Ok(self.path.trim_start_matches("/orders/").parse()?)
    }
}

pub(super) struct Buyers {
    cluster: Rc<Cluster>,
    pub(super) stage: Cell<Stage>,
    /// Set when the second gateway has restarted with a wrong clock.
    pub(super) has_gateway_restarted: Cell<bool>,
    /// Each show, with the number of seats that buyers have asked for.
    shows: RefCell<BTreeMap<ShowtimeId, u64>>,
    pub(super) purchases: RefCell<Vec<Purchase>>,
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}

impl Buyers {
    pub(super) fn start(cluster: Rc<Cluster>, plant: &mut Plant) -> Rc<Self> {
        let buyers = Rc::new(Self {
            cluster,
            stage: Cell::new(Stage::Opening),
            has_gateway_restarted: Default::default(),
            shows: Default::default(),
            purchases: Default::default(),
        });
        let shared = buyers.clone();
        buyers.cluster.add_host(plant, "live-buyers", move |_| shared.clone().run());
        buyers
    }

    /// The groups that have a show.
    pub(super) fn groups(&self) -> Vec<GroupId> {
        self.shows.borrow().keys().map(|show| show.group()).collect()
    }

    async fn run(self: Rc<Self>) -> Outcome<()> {
        self.open().await?;
        self.stage.set(Stage::Idle);
        let shows: Vec<ShowtimeId> = self.shows.borrow().keys().copied().collect();
        let mut tasks = JoinSet::new();
        while self.stage.get() != Stage::Verifying {
            if self.has_gateway_restarted.take() {
                tasks.spawn_local(self.clone().use_first_token());
            }
            if self.stage.get() == Stage::RacingPayments {
                try_join_all((0..20).map(|step| self.race_payment(shows[0], Duration::from_millis(100 * step))))
                    .await?;
                self.stage.set(Stage::Idle);
            }
            let is_buying = self.stage.get() == Stage::Buying;
            shows.iter().filter(|_| is_buying).for_each(|show| drop(tasks.spawn_local(self.clone().buy(*show))));
            sleep(if is_buying { INTERVAL } else { INTERVAL / 25 }).await;
        }
        tasks.join_all().await.into_iter().collect::<Outcome<()>>()?;
        let paid: Vec<Order> = self.purchases.borrow().iter().filter_map(|it| it.result.clone().ok()).collect();
        try_join_all(paid.iter().map(|order| self.verify(order))).await?;
        self.stage.set(Stage::Idle);
        Ok(())
    }

    /// Puts as many shows on sale as there are groups. Each gets an unpaid order, so that its group has a deadline to wait for.
    async fn open(&self) -> Outcome<()> {
        while self.cluster.token.borrow().is_none() {
            sleep(INTERVAL).await;
        }
        let token = self.cluster.token.borrow().clone().unwrap_or_default();
        let venue = self.send(0, "/venues", &token, crate::venue::hall(SEATS)).await?;
        let event = self.send(0, "/events", &token, json!({"title": "Aida"})).await?;
        let day = |number: u32| time_text(Timestamp(EPOCH.as_millis() as u64 + 86_400_000 * u64::from(number)));
        for number in 0..GROUPS {
            let show = json!({
                "eventId": event["eventId"], "venueId": venue["venueId"], "startsAt": day(10 + number),
                "prices": {"A": {"amount": 5_000, "currency": "EUR"}}, "sale": {"method": "passthrough", "opensAt": day(0)},
            });
            self.order(text(&self.send(0, "/showtimes", &token, show).await?["showtimeId"]).parse()?).await?;
        }
        Ok(())
    }

    async fn sign_in(&self, gateway: usize) -> Result<String, String> {
        Ok(text(&self.send(gateway, "/auth/guest", "", json!({})).await?["accessToken"]))
    }

    async fn order(&self, show: ShowtimeId) -> Result<Order, String> {
        let seat = *self.shows.borrow_mut().entry(show).and_modify(|count| *count += 1).or_insert(1);
        let token = self.sign_in(0).await?;
        let seats = json!({"seats": [format!("Stalls-1-{seat}")]});
        let hold = self.send(0, &format!("/showtimes/{show}/holds"), &token, seats).await?;
        let email = format!("{seat}@buyer.example");
        let order = json!({"holdId": hold["holdId"], "email": email});
        Ok(Order {
            path: format!("/orders/{}", text(&self.send(0, "/orders", &token, order).await?["orderId"])),
            token,
            email,
        })
    }

    async fn pay(&self, gateway: usize, Order { path, token, .. }: &Order) -> Result<Value, String> {
        self.send(gateway, &format!("{path}/payments"), token, json!({"method": {"type": "card", "token": "tok_ok"}}))
            .await
    }

    async fn buy(self: Rc<Self>, show: ShowtimeId) -> Outcome<()> {
        let trace = &self.cluster.trace;
        let group = show.group();
        let begun = trace.now();
        let result = match self.order(show).await {
            Ok(order) => self.pay(0, &order).await.map(|_| order),
            failed => failed,
        };
        let ended = trace.now();
        let outcome = result.as_ref().map_or_else(String::as_str, |_| "paid");
        trace.note("live-buyers", format!("a purchase in {group} took {:?}: {outcome}", ended - begun));
        self.purchases.borrow_mut().push(Purchase { group, begun, ended, result });
        Ok(())
    }

    /// An acknowledged purchase must not be lost.
    async fn verify(&self, Order { path, token, .. }: &Order) -> Result<(), String> {
        let state = text(&self.send(0, path, token, Value::Null).await?["state"]);
        if state == "completed" { Ok(()) } else { Err(format!("{path} was paid, but is {state}")) }
    }

    /// A token that the restarted gateway issues as soon as it is ready must be valid at the other one.
    async fn use_first_token(self: Rc<Self>) -> Outcome<()> {
        let ready =
            Request { method: "GET", path: "/health/ready".to_owned(), headers: Vec::new(), body: String::new() };
        while ready.fetch_within(GATEWAYS[1], TIMEOUT, &self.cluster.trace).await.is_none_or(|it| it.status != 200) {
            sleep(INTERVAL / 25).await;
        }
        match self.send(0, "/orders", &self.sign_in(1).await?, json!({})).await {
            Err(error) if error.starts_with("401") => {
                Err(format!("a ready gateway issued a bad token: {error}").into())
            }
            _ => Ok(()),
        }
    }

    /// Pays through the slow gateway. After `delay`, cancels the order and retries the payment through the fast one.
    async fn race_payment(&self, show: ShowtimeId, delay: Duration) -> Result<(), String> {
        let order = self.order(show).await?;
        let retry = async {
            sleep(delay).await;
            // This is refused if the order is paid already.
            let _ = self.send(0, &format!("{}/cancel", order.path), &order.token, json!({})).await;
            self.pay(0, &order).await
        };
        match futures::future::join(self.pay(1, &order), retry).await {
            (Ok(_), Err(error)) if error.starts_with('4') => Err(format!("one key was charged and refused: {error}")),
            _ => Ok(()),
        }
    }

    /// Sends a `POST` or, without a body, a `GET`. Equal requests have equal keys. An error begins with the status.
    async fn send(&self, gateway: usize, path: &str, token: &str, body: Value) -> Result<Value, String> {
        let (method, body) = if body.is_null() { ("GET", String::new()) } else { ("POST", body.to_string()) };
        let mut headers = vec![("content-type", "application/json".to_owned())];
        if !token.is_empty() {
            let key = crate::dice::Dice::new(0, &format!("{path} {body}")).wide();
            headers.extend([("authorization", format!("Bearer {token}")), ("idempotency-key", key.to_string())]);
        }
        let request = Request { method, path: format!("/api/v1{path}"), headers, body };
        let response = request.fetch_within(GATEWAYS[gateway], TIMEOUT, &self.cluster.trace).await;
        let response = response.ok_or_else(|| format!("no response to {path}"))?;
        let body: Value = serde_json::from_str(&response.body).unwrap_or_default();
        match response.status {
            200..300 => Ok(body),
            status => Err(format!("{status} {} for {path}: {}", text(&body["code"]), text(&body["detail"]))),
        }
    }
}
