//! The emails about exclusions and restored turns, and the references in a tour's other emails.

use crate::support::identity::PASSWORD;
use crate::support::notifications::{RelayFixture, assert_contains_all, link_in};
use crate::support::shop::{DAY, HOUR, ORGANISATION, SECOND, text};
use crate::support::tour::{IN_AN_HOUR, OPEN_NOW, Tour};
use http::StatusCode;
use serde_json::{Value, json};
use std::time::Duration;
use vestibule_engine::{ExactAddress, RequestId, StaffCommand, Suppression, TicketId};

const ANN: &str = "ann@example.org";
const REASON: &str = "Many orders from <b>one</b> network";
const CONTACT: &str = "appeals@theatre.example";

fn reference(ticket: &str) -> String {
    ticket.parse::<TicketId>().unwrap().reference().unwrap()
}

fn reference_line(ticket: &str) -> String {
    format!("Your reference: {}", reference(ticket))
}

/// Excludes everybody whom a reference, an order, an address or a user id finds.
async fn exclude(tour: &Tour<'_>, key: &str, delay: Duration) {
    let target = json!({"people": [key]});
    let body = json!({"target": target, "reason": REASON, "contact": CONTACT, "refundDelaySeconds": delay.as_secs()});
    tour.staff(&format!("POST /tours/{}/exclusions", tour.id), body).await;
}

async fn undo(tour: &Tour<'_>) {
    tour.staff(&format!("POST /tours/{}/exclusions/1/undo", tour.id), Value::Null).await;
}

/// A guest buys a ticket with [`ANN`]. Returns their place.
async fn buy(fixture: &RelayFixture, tour: &Tour<'_>) -> String {
    let buyer = tour.admit().await;
    tour.buy(&buyer, 0, 1, ANN).await;
    let [_tickets] = fixture.expect_emails().await;
    buyer.ticket
}

/// A round that is drawn in an hour, and can be joined now.
async fn with_draw(fixture: &RelayFixture) -> Tour<'_> {
    let sale = json!({"prequeueAt": OPEN_NOW, "opensAt": IN_AN_HOUR, "beacon": null});
    Tour::with_rounds(&fixture.world, json!([{"sale": sale}])).await
}

#[tokio::test(start_paused = true)]
async fn excluded_guest_is_told_why_when_and_whom_to_ask() {
    let fixture = RelayFixture::open().await;
    let tour = Tour::open(&fixture.world).await;
    let place = buy(&fixture, &tour).await;

    exclude(&tour, ANN, DAY).await;
    let [email] = fixture.expect_emails().await;
    assert_eq!([&*email.to, &*email.subject], [ANN, "You’ve been excluded from the sale for Hamlet"]);
    let refund = "will be cancelled and refunded on Sat 21 November";
    let decision = "A member of staff made this decision";
    assert_contains_all(&email.text, &[ORGANISATION, REASON, CONTACT, refund, decision, &reference_line(&place)]);
    assert!(!email.html.contains("<b>one"));
    assert_eq!(email.unsubscribe_url, None);
}

#[tokio::test(start_paused = true)]
async fn guest_who_is_readmitted_before_the_refund_is_told_that_the_tickets_stay() {
    let fixture = RelayFixture::open().await;
    let tour = Tour::open(&fixture.world).await;
    buy(&fixture, &tour).await;
    exclude(&tour, ANN, DAY).await;
    let [_excluded] = fixture.expect_emails().await;

    undo(&tour).await;
    let [email] = fixture.expect_emails().await;
    assert_contains_all(&email.text, &["Your exclusion has been lifted", "remain valid"]);
    assert!(!email.text.contains("stay cancelled"), "{}", email.text);
    assert_eq!(link_in(&email.text), format!("/showtimes/{}?lang=en", tour.dates[0]));
}

#[tokio::test(start_paused = true)]
async fn guest_who_is_readmitted_after_the_refund_is_told_that_the_tickets_are_gone() {
    let fixture = RelayFixture::open().await;
    let tour = Tour::open(&fixture.world).await;
    buy(&fixture, &tour).await;
    exclude(&tour, ANN, Duration::ZERO).await;
    let excluded_and_refunded: [_; 2] = fixture.expect_emails().await;
    assert!(excluded_and_refunded.iter().any(|email| email.text.contains("Your unused tickets are cancelled")));

    undo(&tour).await;
    let [email] = fixture.expect_emails().await;
    assert_contains_all(&email.text, &["already refunded stay cancelled", "You have your place"]);
    assert!(!email.text.contains("remain valid"), "{}", email.text);
}

#[tokio::test(start_paused = true)]
async fn exclusion_that_was_undone_before_its_email_is_not_announced() {
    let mut fixture = RelayFixture::open().await;
    let world = &fixture.world.another_gateway();
    let tour = Tour::open(world).await;
    buy(&fixture, &tour).await;
    fixture.kill_relay().await;
    exclude(&tour, ANN, DAY).await;
    undo(&tour).await;

    fixture.start_relay("").await;
    let [email] = fixture.expect_emails().await;
    assert_eq!(email.subject, "You can take part again: Hamlet");
}

#[tokio::test(start_paused = true)]
async fn account_without_an_order_is_told_at_its_confirmed_address() {
    let fixture = RelayFixture::open().await;
    let tour = with_draw(&fixture).await;
    let ann = fixture.person(ANN).await;
    let place = tour.join(&ann.token, &tour.rounds[0]).await;

    exclude(&tour, &reference(&place), DAY).await;
    let [email] = fixture.expect_emails().await;
    assert_eq!(email.to, ANN);
    assert_contains_all(&email.text, &["Your places in the queue or ballot have ended", &reference_line(&place)]);
    assert!(!email.text.contains("unused tickets"), "{}", email.text);
}

#[tokio::test(start_paused = true)]
async fn address_of_an_excluded_account_is_barred_even_if_it_has_bounced() {
    let fixture = RelayFixture::open().await;
    let tour = Tour::open(&fixture.world).await;
    let ann = fixture.person(ANN).await;
    let place = tour.join(&ann.token, &tour.rounds[0]).await;
    let bounce = StaffCommand::SetSuppressed(Suppression::Bounced(ExactAddress::of(ANN)), true);
    fixture.world.calls().staff(RequestId(1), bounce).await.unwrap();

    exclude(&tour, &reference(&place), DAY).await;
    let [] = fixture.expect_emails().await;
    let guest = tour.admit().await;
    tour.order(&guest, 0, 1, "Ann+again@example.org").await.expect_problem(403, "excluded");

    undo(&tour).await;
    tour.order(&guest, 1, 1, "Ann+again@example.org").await.expect(StatusCode::CREATED);
}

#[tokio::test(start_paused = true)]
async fn guests_cannot_flood_an_address_with_their_exclusions() {
    let fixture = RelayFixture::open().await;
    let tour = Tour::open(&fixture.world).await;
    for _ in 0..4 {
        buy(&fixture, &tour).await;
    }

    exclude(&tour, ANN, DAY).await;
    fixture.world.advance(SECOND).await;
    fixture.expect_emails::<3>().await;
    undo(&tour).await;
    fixture.world.advance(SECOND).await;
    for email in fixture.expect_emails::<3>().await {
        assert_eq!(email.subject, "You can take part again: Hamlet");
    }
}

#[tokio::test(start_paused = true)]
async fn guest_with_only_a_waitlist_entry_is_told_why_and_whom_to_ask() {
    let fixture = RelayFixture::open().await;
    let tour = Tour::open(&fixture.world).await;
    tour.block_all(0).await;
    let guest = fixture.world.guest().await;
    let join = format!("POST /showtimes/{}/waitlist", tour.dates[0]);
    fixture.world.ok(&guest, &join, json!({"quantity": 1, "email": ANN})).await;
    let [_joined] = fixture.expect_emails().await;

    exclude(&tour, ANN, DAY).await;
    let [email] = fixture.expect_emails().await;
    assert_contains_all(&email.text, &["The organiser has ended your entry", "has excluded you", REASON, CONTACT]);
    assert!(!email.html.contains("<b>one"));
}

#[tokio::test(start_paused = true)]
async fn account_that_adopts_an_excluded_guest_is_told_and_its_address_is_barred() {
    let fixture = RelayFixture::open().await;
    let tour = Tour::open(&fixture.world).await;
    fixture.person(ANN).await;
    let guest = tour.admit().await;
    exclude(&tour, &reference(&guest.ticket), DAY).await;
    let [] = fixture.expect_emails().await;

    fixture.world.ok(&guest.access, "POST /auth/login", json!({"email": ANN, "password": PASSWORD})).await;
    let [email] = fixture.expect_emails().await;
    assert_eq!(email.to, ANN);
    assert_contains_all(&email.text, &[REASON, CONTACT]);
    tour.order(&tour.admit().await, 0, 1, ANN).await.expect_problem(403, "excluded");

    undo(&tour).await;
    let [email] = fixture.expect_emails().await;
    assert_eq!([&*email.to, &*email.subject], [ANN, "You can take part again: Hamlet"]);
}

#[tokio::test(start_paused = true)]
async fn payment_with_a_barred_card_gets_one_email_with_the_contact_but_not_the_reason() {
    let fixture = RelayFixture::open().await;
    let tour = Tour::open(&fixture.world).await;
    tour.staff(&format!("PATCH /tours/{}", tour.id), json!({"review": true})).await;
    let pay_with_shared_card = async |email: &str| {
        let buyer = tour.admit().await;
        let order = text(&tour.order(&buyer, 0, 1, email).await.expect(StatusCode::CREATED)["orderId"]);
        let card = json!({"method": {"type": "card", "token": "tok_ok_shared"}});
        fixture.world.ok(&buyer.access, &format!("POST /orders/{order}/payments"), card).await;
    };
    pay_with_shared_card(ANN).await;
    let [_tickets] = fixture.expect_emails().await;
    exclude(&tour, ANN, DAY).await;
    let [_excluded] = fixture.expect_emails().await;

    pay_with_shared_card("bob@example.org").await;
    let [email] = fixture.expect_emails().await;
    assert_eq!(email.to, "bob@example.org");
    assert_contains_all(&email.text, &["has blocked its card", "We’re refunding", CONTACT]);
    assert!(!email.text.contains(REASON), "{}", email.text);
}

#[tokio::test(start_paused = true)]
async fn turn_in_a_tour_shows_the_reference() {
    let fixture = RelayFixture::open().await;
    let tour = with_draw(&fixture).await;
    let guest = fixture.world.guest().await;
    let place = tour.join(&guest, &tour.rounds[0]).await;
    let contact = format!("POST /showtimes/{}/queue/entries/{place}/contact", tour.rounds[0]);
    fixture.world.ok(&guest, &contact, json!({"email": ANN})).await;

    fixture.world.advance(HOUR).await;
    let [email] = fixture.expect_emails().await;
    assert_contains_all(&email.text, &["It’s your turn", &reference_line(&place)]);
}

#[tokio::test(start_paused = true)]
async fn winner_who_gets_the_turn_back_is_invited_again() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let round = json!({"name": "Ballot", "ballot": {}, "sale": {"opensAt": IN_AN_HOUR, "beacon": null}});
    let tour = Tour::with_rounds(world, json!([round])).await;
    let ann = fixture.person(ANN).await;
    world.ok(&ann.token, &format!("POST /showtimes/{}/entry", tour.rounds[0]), json!({})).await;
    let place = tour.join(&ann.token, &tour.rounds[0]).await;
    let [entered] = fixture.expect_emails().await;
    assert_contains_all(&entered.text, &["We’ve received your entry", &reference_line(&place)]);
    world.advance(HOUR).await;
    let [_invitation] = fixture.expect_emails().await;
    world.advance(2 * DAY + SECOND).await;

    let body = json!({"reference": reference(&place), "reason": "The invitation was lost"});
    tour.staff(&format!("POST /tours/{}/restored-turns", tour.id), body).await;
    let [invitation] = fixture.expect_emails().await;
    assert_contains_all(&invitation.text, &["Your entry was drawn", "Tue 24 November", &reference_line(&place)]);
    let ballot = tour.staff(&format!("GET /tours/{}/rounds/{}/ballot", tour.id, tour.rounds[0]), Value::Null).await;
    assert_eq!(ballot["unsent"], 0);
}
