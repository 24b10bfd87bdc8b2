//! A waiting buyer's chances, in the status, in their ticket and on their page.

use super::queue_pages::joined;
use crate::support::browser::Browser;
use crate::support::notifications::{RelayFixture, assert_contains_all};
use crate::support::protocols::v1;
use crate::support::shop::{SECOND, text};
use crate::support::{World, venue};
use serde_json::{Value, json};

/// A sale of 50 places, two for each buyer, that admits one buyer at a time.
struct Sale<'a> {
    world: &'a World,
    id: String,
    path: String,
}

/// A guest's token, and the path of their ticket.
struct Guest {
    token: String,
    ticket: String,
}

impl<'a> Sale<'a> {
    async fn open(world: &'a World) -> Self {
        let mut venue = venue();
        venue["areas"][0]["capacity"] = json!(40);
        let sale = json!({
            "method": "fifo", "maxSeatsPerBuyer": 2, "maxSeatsPerHold": 2, "opensAt": "2026-11-20T09:00:00Z",
            "admission": {"maxActive": 1, "ratePerMinute": 60_000},
        });
        let id = world.showtime_in(venue, sale).await;
        Self { world, path: format!("/showtimes/{id}"), id }
    }

    async fn join(&self, count: usize) -> Vec<Guest> {
        let mut guests = Vec::new();
        for _ in 0..count {
            let token = self.world.guest().await;
            let entries = format!("{}/queue/entries", self.path);
            let ticket = self.world.ok(&token, &format!("POST {entries}"), Value::Null).await;
            guests.push(Guest { token, ticket: format!("{entries}/{}", text(&ticket["ticketId"])) });
        }
        guests
    }

    /// Each of these buys two places at their turn.
    async fn serve(&self, guests: &[Guest]) {
        for (number, Guest { token, ticket }) in guests.iter().enumerate() {
            self.world.advance(SECOND).await;
            let grant = self.world.ok(token, &format!("POST {ticket}/claim"), Value::Null).await;
            let places = json!({"area": "Standing", "quantity": 2});
            let hold =
                self.world.ok(&text(&grant["admissionToken"]), &format!("POST {}/holds", self.path), places).await;
            let order = json!({"holdId": hold["holdId"], "email": format!("buyer{number}@example.org")});
            let order = self.world.ok(token, "POST /orders", order).await;
            let card = json!({"method": {"type": "card", "token": "tok_ok"}});
            self.world.ok(token, &format!("POST /orders/{}/payments", text(&order["orderId"])), card).await;
        }
    }

    async fn status(&self) -> Value {
        self.world.advance(5 * SECOND).await;
        self.world.ok("", &format!("GET {}/queue", self.path), Value::Null).await
    }

    async fn ticket(&self, guest: &Guest) -> Value {
        self.world.ok(&guest.token, &format!("GET {}", guest.ticket), Value::Null).await
    }
}

/// The page without the templates of its script.
async fn visible(browser: &mut Browser<'_>, path: &str) -> String {
    browser.open(path).await.expect(200, "waiting").html.split("</main>").next().unwrap().to_owned()
}

#[tokio::test(start_paused = true)]
async fn status_and_tickets_have_the_chances_without_a_new_details_version() {
    let world = World::new().with_grpc();
    let sale = Sale::open(&world).await;
    let guests = sale.join(40).await;
    let before = sale.status().await;
    assert_eq!(before["chances"], json!({"likelyUntil": 25, "unlikelyFrom": null}));
    assert_eq!(before["supply"], json!({"open": 50, "held": 0, "promised": 0, "reserved": 0, "shortage": null}));
    assert_eq!(sale.ticket(&guests[0]).await.get("chance"), None, "the first buyer has been called");
    assert_eq!(sale.ticket(&guests[39]).await["chance"], "tooEarly");

    sale.serve(&guests[..20]).await;
    let after = sale.status().await;
    assert_eq!(after["chances"], json!({"likelyUntil": 25, "unlikelyFrom": 38}));
    assert_eq!(after["detailsVersion"], before["detailsVersion"]);
    for (place, chance) in [(25, "likely"), (26, "uncertain"), (37, "uncertain"), (38, "veryUnlikely")] {
        let ticket = sale.ticket(&guests[place - 1]).await;
        assert_eq!((&ticket["chance"], &ticket["supply"]["open"]), (&json!(chance), &json!(10)), "{ticket}");
        assert_eq!(ticket["etaSeconds"].is_null(), chance == "veryUnlikely", "{ticket}");
    }

    let request = v1::ShowtimeRequest { showtime_id: sale.id.clone() };
    let queue: v1::Queue = world.rpc("GetQueue").grpc(&request).await.message().await;
    assert_eq!(queue.chances, Some(v1::Chances { likely_until: 25, unlikely_from: Some(38) }));
    let token = world.guest().await;
    let last: v1::QueueTicket = world.rpc("JoinQueue").token(&token).grpc(&request).await.message().await;
    assert_eq!(last.chance(), v1::Chance::VeryUnlikely);
    assert_eq!(last.supply.map(|supply| supply.open), Some(10));
}

#[tokio::test(start_paused = true)]
async fn very_unlikely_replaces_the_waiting_time_with_the_offer_of_an_email() {
    let fixture = RelayFixture::open().await;
    let sale = Sale::open(&fixture.world).await;
    let buyers = sale.join(24).await;
    let mut ann = joined(&fixture.world, &sale.path).await;
    let mut bob = joined(&fixture.world, &sale.path).await;
    sale.join(11).await;
    let mut cem = joined(&fixture.world, &sale.path).await;
    sale.status().await;
    assert!(visible(&mut ann, &sale.path).await.contains(r#"data-chance="likely">"#), "{}", ann.page.html);
    let early = [r#"data-chance="tooEarly">"#, "50 tickets are available at the moment", "Your wait could be"];
    assert_contains_all(&visible(&mut cem, &sale.path).await, &early);

    sale.serve(&buyers[..20]).await;
    sale.status().await;
    assert_contains_all(&visible(&mut ann, &sale.path).await, &[r#"data-chance="likely">"#, "Estimated wait"]);
    assert_contains_all(&visible(&mut bob, &sale.path).await, &[r#"data-chance="uncertain">"#, "Estimated wait"]);
    let page = visible(&mut cem, &sale.path).await;
    assert!(!page.contains("Estimated wait") && !page.contains("Your wait could be"), "{page}");
    let (_, notice) = page.split_once(r#"data-chance="veryUnlikely">"#).expect(&page);
    assert_contains_all(notice.split("</div>").next().unwrap(), &["You keep your place", "Notify me by email"]);
}

#[tokio::test(start_paused = true)]
async fn nobody_has_chances_before_the_draw() {
    let world = World::new();
    let id = world.showtime(json!({"method": "draw", "opensAt": "2026-11-20T10:00:00Z"})).await;
    let sale = Sale { world: &world, path: format!("/showtimes/{id}"), id };
    let guests = sale.join(1).await;
    let status = sale.status().await;
    assert_eq!((status.get("chances"), &status["supply"]["open"]), (None, &json!(15)));
    assert_eq!(sale.ticket(&guests[0]).await.get("chance"), None);
}
