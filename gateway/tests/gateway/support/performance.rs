//! A performance whose sale can be replaced, and the requests of its staff.

use super::shop::text;
use super::{TestResponse, World, eur, venue};
use serde_json::{Value, json};

pub struct Performance {
    pub world: World,
    /// The request that created the first sale.
    pub body: Value,
    /// The sales, oldest first.
    pub sales: Vec<String>,
}

impl Performance {
    /// On 24 December, with ten standing places.
    pub async fn open(world: World) -> Self {
        let mut it = Self { world, body: Value::Null, sales: Vec::new() };
        let mut venue = venue();
        venue["areas"][0]["capacity"] = 10.into();
        it.body = json!({
            "eventId": it.ok("POST /events", json!({"title": "Hamlet"})).await["eventId"],
            "venueId": it.ok("POST /venues", venue).await["venueId"],
            "startsAt": "2026-12-24T19:30:00Z",
            "prices": {"Stalls": eur(5_000), "Circle": eur(2_500)},
            "sale": {"opensAt": "2026-11-20T09:00:00Z", "method": "passthrough", "limitByAddress": true},
        });
        it.sales.push(text(&it.ok("POST /showtimes", it.body.clone()).await["showtimeId"]));
        it
    }

    /// Sends `METHOD /path`, in which `~` stands for the path of the newest sale.
    pub async fn send(&self, route: &str, body: Value) -> TestResponse {
        let route = route.replace('~', &format!("/showtimes/{}", self.sales.last().map_or("", String::as_str)));
        let (method, path) = route.split_once(' ').unwrap();
        let token = self.world.organizer().await;
        let key = vestibule_cluster::seams::IdSource::draw(&*self.world.ids).to_string();
        let call = self.world.plain(method, &format!("/api/v1{path}")).token(&token).key(&key);
        match body {
            Value::Null => call.send().await,
            Value::String(file) => call.body(file).send().await,
            body => call.json(body).send().await,
        }
    }

    pub async fn ok(&self, route: &str, body: Value) -> Value {
        let response = self.send(route, body).await;
        assert!(response.status.is_success(), "{route}: {}", response.json());
        if response.body.is_empty() { Value::Null } else { response.json() }
    }

    pub async fn get(&self, path: &str) -> Value {
        self.ok(&format!("GET {path}"), Value::Null).await
    }

    pub fn replacement(&self) -> Value {
        let mut body = self.body.clone();
        body["replaces"] = json!([self.sales.last()]);
        body
    }

    pub async fn replace(&mut self) {
        self.sales.push(text(&self.ok("POST /showtimes", self.replacement()).await["showtimeId"]));
    }

    /// Sells for cash at the counter, and returns the order's id and its first pass.
    pub async fn sell(&self, places: Value) -> (String, Value) {
        let hold = self.ok("POST ~/counter-holds", places).await;
        let sale = json!({"holdId": hold["holdId"], "expectedTotal": hold["total"], "method": "cash"});
        let order = text(&self.ok("POST ~/counter-sales", sale).await["orderId"]);
        let pass = self.get(&format!("/orders/{order}/passes")).await["items"][0].take();
        (order, pass)
    }

    pub async fn scan(&self, pass: &Value, nonce: &str) -> Value {
        self.ok("POST ~/checkins", json!({"code": pass["code"], "door": "North", "nonce": nonce})).await["result"]
            .take()
    }
}

pub fn seat(number: u32) -> Value {
    json!({"seats": [format!("Stalls-A-{number}")]})
}
