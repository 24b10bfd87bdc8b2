//! A tour of three dates, with a limit of four tickets per person and per address.

use super::shop::{SECOND, text};
use super::{TestResponse, World, eur, venue};
use serde_json::{Value, json};

pub const OPEN_NOW: &str = "2026-11-20T09:00:00Z";
pub const IN_AN_HOUR: &str = "2026-11-20T10:00:00Z";
pub const CODE: &str = "FANCLUB-0001";

const SEATS: [&str; 10] = [
    "Stalls-A-1",
    "Stalls-A-2",
    "Stalls-A-3",
    "Stalls-B-1",
    "Stalls-B-2",
    "Stalls-B-3",
    "Circle-A-1",
    "Circle-A-2",
    "Circle-A-3",
    "Circle-A-4",
];

pub struct Tour<'a> {
    pub world: &'a World,
    pub staff: String,
    pub id: String,
    pub rounds: Vec<String>,
    pub dates: Vec<String>,
    /// The body that adds a date, without its start.
    pub date_body: Value,
}

/// A buyer in their turn.
pub struct Buyer {
    pub access: String,
    pub ticket: String,
    pub admission: String,
}

impl<'a> Tour<'a> {
    /// One round, which is open.
    pub async fn open(world: &'a World) -> Self {
        Self::with_rounds(world, json!([{"sale": {"method": "fifo", "opensAt": OPEN_NOW}}])).await
    }

    /// An open presale for [`CODE`], and a draw in an hour that anybody can already join.
    pub async fn with_presale(world: &'a World) -> Self {
        let sale = json!({"method": "fifo", "opensAt": OPEN_NOW});
        let presale = json!({"name": "Presale", "sale": sale, "entry": {"admits": "invited"}});
        let general = json!({"name": "General sale", "sale": {"prequeueAt": OPEN_NOW, "opensAt": IN_AN_HOUR}});
        let tour = Self::with_rounds(world, json!([presale, general])).await;
        tour.staff(&format!("POST /showtimes/{}/invitation-codes", tour.rounds[0]), json!({"codes": [CODE]})).await;
        tour
    }

    pub async fn with_rounds(world: &'a World, rounds: Value) -> Self {
        let staff = world.organizer().await;
        let venue = world.ok(&staff, "POST /venues", venue()).await["venueId"].take();
        let event = world.ok(&staff, "POST /events", json!({"title": "Hamlet"})).await["eventId"].take();
        let body = json!({"eventId": event, "maxSeatsPerBuyer": 4, "limitByAddress": true, "rounds": rounds});
        let created = world.ok(&staff, "POST /tours", body).await;
        let rounds = created["rounds"].as_array().unwrap().iter().map(|round| text(&round["roundId"])).collect();
        let prices = json!({"Stalls": eur(5_000), "Circle": eur(2_500)});
        let date_body = json!({"eventId": event, "venueId": venue, "prices": prices, "sale": {"waitlist": true}});
        let mut tour = Self { world, staff, id: text(&created["tourId"]), rounds, dates: Vec::new(), date_body };
        for _ in 0..3 {
            tour.add_date().await;
        }
        world.advance(SECOND).await;
        tour
    }

    pub async fn staff(&self, call: &str, body: Value) -> Value {
        self.world.ok(&self.world.organizer().await, call, body).await
    }

    /// Adds a date on the next day.
    pub async fn add_date(&mut self) -> String {
        let mut body = self.date_body.clone();
        body["startsAt"] = format!("2026-12-{}T19:30:00Z", 20 + self.dates.len()).into();
        let date = text(&self.staff(&format!("POST /tours/{}/showtimes", self.id), body).await["showtimeId"]);
        self.dates.push(date.clone());
        date
    }

    /// The public status of a round or a date, once the caches have followed.
    pub async fn status(&self, id: &str) -> Value {
        self.world.advance(2 * SECOND).await;
        self.world.ok("", &format!("GET /showtimes/{id}/queue"), Value::Null).await
    }

    /// Joins through a round or a date, and returns the ticket's id.
    pub async fn join(&self, access: &str, through: &str) -> String {
        text(&self.world.ok(access, &format!("POST /showtimes/{through}/queue/entries"), Value::Null).await["ticketId"])
    }

    pub async fn claim(&self, access: &str, through: &str, ticket: &str) -> Buyer {
        self.world.advance(2 * SECOND).await;
        let claim = format!("POST /showtimes/{through}/queue/entries/{ticket}/claim");
        let admission = text(&self.world.ok(access, &claim, Value::Null).await["admissionToken"]);
        Buyer { access: access.to_owned(), ticket: ticket.to_owned(), admission }
    }

    /// A new guest, who knows only the first date.
    pub async fn admit(&self) -> Buyer {
        let access = self.world.guest().await;
        let ticket = self.join(&access, &self.dates[0]).await;
        self.claim(&access, &self.dates[0], &ticket).await
    }

    /// A new guest who has entered [`CODE`] on the first date.
    pub async fn admit_with_code(&self) -> Buyer {
        let access = self.world.guest().await;
        self.world.ok(&access, &format!("POST /showtimes/{}/entry", self.dates[0]), json!({"code": CODE})).await;
        let ticket = self.join(&access, &self.dates[0]).await;
        self.claim(&access, &self.dates[0], &ticket).await
    }

    /// Asks for standing places.
    pub async fn hold(&self, buyer: &Buyer, date: usize, quantity: u32) -> TestResponse {
        let route = format!("POST /showtimes/{}/holds", self.dates[date]);
        self.world.api(&buyer.admission, &route, json!({"area": "Standing", "quantity": quantity})).await
    }

    pub async fn order(&self, buyer: &Buyer, date: usize, quantity: u32, email: &str) -> TestResponse {
        let hold = self.hold(buyer, date, quantity).await.expect(http::StatusCode::CREATED);
        self.world.api(&buyer.access, "POST /orders", json!({"holdId": hold["holdId"], "email": email})).await
    }

    /// Returns the id of the paid order.
    pub async fn buy(&self, buyer: &Buyer, date: usize, quantity: u32, email: &str) -> String {
        let order = text(&self.order(buyer, date, quantity, email).await.expect(http::StatusCode::CREATED)["orderId"]);
        let card = json!({"method": {"type": "card", "token": "tok_ok"}});
        self.world.ok(&buyer.access, &format!("POST /orders/{order}/payments"), card).await;
        order
    }

    /// Blocks every place of a date.
    pub async fn block_all(&self, date: usize) {
        let path = format!("/showtimes/{}", self.dates[date]);
        self.staff(&format!("POST {path}/blocks"), json!({"seats": SEATS, "reason": "Stage"})).await;
        self.staff(&format!("PATCH {path}/areas"), json!({"area": "Standing", "keptBack": 5})).await;
    }
}
