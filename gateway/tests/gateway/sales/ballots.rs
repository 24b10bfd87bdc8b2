//! Ballots, from the entry to the purchase, with their emails.

use super::tour_pages::{buy, linked_tour, review, submit};
use crate::support::World;
use crate::support::browser::{Browser, ORIGIN, signed_in};
use crate::support::identity::{PASSWORD, Person};
use crate::support::notifications::{RelayFixture, assert_contains_all, link_in};
use crate::support::shop::{DAY, HOUR, ORGANISATION, SECOND, SITE, lines, text};
use crate::support::tour::{IN_AN_HOUR, Tour};
use serde_json::{Value, json};
use vestibule_engine::{ExactAddress, RequestId, StaffCommand, Suppression};

pub(super) const ENTRANTS: [&str; 3] = ["ann@example.org", "bob@example.org", "cy@example.org"];

/// Three people have entered a ballot that is drawn in an hour. Only five standing places of the first date are on sale,
/// so one person is invited at a time.
async fn entered<'a>(fixture: &RelayFixture, world: &'a World) -> Tour<'a> {
    with_entrants(fixture, world).await.0
}

/// Like [`entered`], with the people in the order of [`ENTRANTS`].
pub(super) async fn with_entrants<'a>(fixture: &RelayFixture, world: &'a World) -> (Tour<'a>, Vec<Person>) {
    let round = json!({"name": "Ballot", "ballot": {}, "sale": {"opensAt": IN_AN_HOUR, "beacon": null}});
    let tour = Tour::with_rounds(world, json!([round])).await;
    for date in 0..3 {
        tour.block_all(date).await;
    }
    tour.staff(&format!("PATCH /showtimes/{}/areas", tour.dates[0]), json!({"area": "Standing", "keptBack": 0})).await;
    let mut people = Vec::new();
    for email in ENTRANTS {
        people.push(fixture.person(email).await);
    }
    for person in &people {
        enter(&tour, person).await;
    }
    for (email, to) in fixture.expect_emails::<3>().await.iter().zip(ENTRANTS) {
        assert_eq!(email.to, to);
        assert_contains_all(&email.text, &["We’ve received your entry", "The draw takes place on Fri 20 November"]);
    }
    (tour, people)
}

/// Returns the entry's ticket.
pub(super) async fn enter(tour: &Tour<'_>, person: &Person) -> String {
    tour.world.ok(&person.token, &format!("POST /showtimes/{}/entry", tour.rounds[0]), json!({})).await;
    tour.join(&person.token, &tour.dates[1]).await
}

pub(super) fn ballot_path(tour: &Tour<'_>) -> String {
    format!("/tours/{}/rounds/{}/ballot", tour.id, tour.rounds[0])
}

/// The entries, invited, unsent, undeliverable and purchases.
pub(super) async fn counts(tour: &Tour<'_>) -> String {
    let ballot = tour.staff(&format!("GET {}", ballot_path(tour)), Value::Null).await;
    lines(&json!([ballot]), &["/entries", "/invited", "/unsent", "/undeliverable", "/purchases"]).remove(0)
}

pub(super) async fn sign_in<'a>(world: &'a World, email: &str) -> Browser<'a> {
    let mut browser = Browser::new(world);
    browser.open("/account/sign-in").await;
    submit(&mut browser, "/account/sign-in", &[("email", email), ("password", PASSWORD)]).await;
    browser
}

#[tokio::test(start_paused = true)]
async fn unused_invitation_passes_down_and_everybody_is_told_of_the_end() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world.another_gateway().with_public_url(SITE);
    let tour = entered(&fixture, world).await;
    let round = format!("/showtimes/{}", tour.rounds[0]);
    assert!(sign_in(world, ENTRANTS[0]).await.open(&round).await.contains("You’re in the ballot"));

    world.advance(HOUR).await;
    let [first] = fixture.expect_emails().await;
    assert_contains_all(&first.text, &["Your entry was drawn", "Choose your tickets by Sun 22 November"]);
    assert!(link_in(&first.text).starts_with(&round));
    assert_eq!(counts(&tour).await, "3 1 0 0 0");
    let late = fixture.person("dee@example.org").await;
    world.api(&late.token, &format!("POST {round}/entry"), json!({})).await;
    world
        .api(&late.token, &format!("POST {round}/queue/entries"), Value::Null)
        .await
        .expect_problem(409, "ballot_drawn");

    world.advance(2 * DAY).await;
    let [second] = fixture.expect_emails().await;
    assert!(sign_in(world, &first.to).await.open(&round).await.contains("Your invitation has expired"));
    let third = ENTRANTS.into_iter().find(|email| ![&*first.to, &*second.to].contains(email)).unwrap();
    let mut waiting = sign_in(world, third).await;
    assert_contains_all(&waiting.open(&round).await.html, &["haven’t been invited yet", "is 3 of 3", "2 people have"]);

    tour.staff(&format!("POST {round}/queue/close"), Value::Null).await;
    let over: [_; 3] = fixture.expect_emails().await;
    let text_to = |to: &str| &over.iter().find(|email| email.to == to).unwrap().text;
    assert!(text_to(&second.to).contains("Your invitation is still valid"));
    assert!(text_to(third).contains("we couldn’t offer you tickets"));
    world.advance(2 * SECOND).await;
    assert!(waiting.open(&round).await.contains("we couldn’t offer you tickets"));

    // The end of the ballot does not end a turn.
    tour.staff(&format!("POST /showtimes/{}/blocks/release", tour.dates[2]), json!({"seats": ["Stalls-A-1"]})).await;
    let mut winner = sign_in(world, &second.to).await;
    winner.open(link_in(&second.text)).await;
    submit(&mut winner, "/claim", &[]).await;
    assert!(winner.page.expect(200, "dates").contains("Choose your tickets by"));
    buy(&mut winner, &tour.dates[2], &["Stalls-A-1"]).await;
    assert_eq!(counts(&tour).await, "3 2 0 0 1");
}

#[tokio::test(start_paused = true)]
async fn stopped_relay_costs_nobody_their_turn() {
    let mut fixture = RelayFixture::open().await;
    let world = &fixture.world.another_gateway();
    let tour = entered(&fixture, world).await;
    fixture.kill_relay().await;
    for _ in 0..5 {
        world.advance(DAY).await;
    }
    assert_eq!(counts(&tour).await, "3 1 1 0 0");

    fixture.start_relay("").await;
    let [invitation] = fixture.expect_emails().await;
    assert_eq!(counts(&tour).await, "3 1 0 0 0");
    world.advance(23 * HOUR).await;
    let winner = Person::of(&world.log_in(&invitation.to, PASSWORD).await.json());
    let ticket = tour.join(&winner.token, &tour.rounds[0]).await;
    let buyer = tour.claim(&winner.token, &tour.rounds[0], &ticket).await;
    tour.buy(&buyer, 0, 4, &invitation.to).await;
    assert_eq!(counts(&tour).await.split(' ').next_back(), Some("1"));
}

#[tokio::test(start_paused = true)]
async fn staff_can_stop_waiting_for_emails() {
    let mut fixture = RelayFixture::open().await;
    let world = &fixture.world.another_gateway().with_public_url(ORIGIN);
    let tour = entered(&fixture, world).await;
    fixture.kill_relay().await;
    world.advance(HOUR).await;
    let mut staff = signed_in(world, ORGANISATION).await;
    let dashboard = staff.open(&format!("/organiser/showtimes/{}", tour.rounds[0])).await;
    assert!(dashboard.contains("One invitation is waiting to be emailed"));
    submit(&mut staff, "/stop-waiting", &[]).await;
    assert_eq!(counts(&tour).await, "3 1 0 1 0");

    tour.staff(&format!("PATCH {}", ballot_path(&tour)), json!({"turnSeconds": 3_600})).await;
    world.advance(2 * DAY + SECOND).await;
    tour.staff(&format!("POST {}/stop-waiting", ballot_path(&tour)), Value::Null).await;
    world.advance(HOUR + SECOND).await;
    assert_eq!(counts(&tour).await, "3 3 1 2 0");
}

#[tokio::test(start_paused = true)]
async fn invitation_to_a_dead_address_counts_as_undeliverable() {
    let fixture = RelayFixture::open().await;
    let tour = entered(&fixture, &fixture.world).await;
    for (number, email) in (1..).zip(ENTRANTS) {
        let bounce = StaffCommand::SetSuppressed(Suppression::Bounced(ExactAddress::of(email)), true);
        fixture.world.calls().staff(RequestId(number), bounce).await.unwrap();
    }
    fixture.world.advance(HOUR).await;
    fixture.until("the invitation is given up", async || counts(&tour).await == "3 1 0 1 0").await;
    let [] = fixture.expect_emails().await;
}

#[tokio::test(start_paused = true)]
async fn ballot_needs_a_limit_and_defaults_to_public_randomness() {
    let world = World::new();
    let tour = Tour::open(&world).await;
    let round = json!({"name": "Ballot", "ballot": {}, "sale": {"opensAt": IN_AN_HOUR}});
    let unlimited = json!({"eventId": tour.date_body["eventId"], "rounds": [round]});
    let problem = world.api(&tour.staff, "POST /tours", unlimited).await.expect_problem(422, "out_of_bounds");
    assert_eq!(problem["field"], "maxSeatsPerBuyer");

    let added = tour.staff(&format!("POST /tours/{}/rounds", tour.id), round).await;
    assert_eq!([&added["ballotTurnSeconds"], &added["entry"]["admits"]], [&json!(172_800), &json!("confirmed")]);
    let sale = tour.staff(&format!("GET /showtimes/{}/sale", text(&added["roundId"])), Value::Null).await;
    assert!(text(&sale["beacon"]["source"]).starts_with("drand"), "{sale}");
}

#[tokio::test(start_paused = true)]
async fn organiser_sets_up_ballots_on_the_pages() {
    let world = World::new().with_public_url(ORIGIN);
    let (mut staff, publish) = review(&world, json!(["2026-12-20T19:30:00Z"])).await;
    assert!(staff.submit(&publish, &[("ballot", "1"), ("presale", "1")]).await.contains("can’t start with a presale"));
    staff.submit(&publish, &[("ballot", "1"), ("general", "2026-11-27T10:00")]).await.expect(200, "console");
    let tour = linked_tour(&world, &staff).await;
    let path = format!("/organiser/tours/{}", text(&tour["tourId"]));
    let id = text(&tour["rounds"][0]["roundId"]);

    staff.open(&path).await;
    let hours = format!("hours-{id}");
    let save = format!("{path}/rounds/{id}");
    assert!(staff.submit(&save, &[(&hours, "169")]).await.contains("Enter 1 to 168 hours"));
    assert_eq!(staff.submit(&save, &[(&hours, "24")]).await.status, 200);
    let second =
        [("ballot", "1"), ("name-ballot", "Returns"), ("opens-ballot", "2026-12-01T10:00"), ("hours-ballot", "12")];
    assert_eq!(staff.submit(&format!("{path}/rounds"), &second).await.status, 200);
    world.advance(2 * SECOND).await;
    assert_eq!(
        lines(&linked_tour(&world, &staff).await["rounds"], &["/name", "/entry/admits", "/ballotTurnSeconds"]),
        ["Ballot confirmed 86400", "General sale anybody null", "Returns confirmed 43200"]
    );
    let mut visitor = Browser::new(&world);
    let date = visitor.open(&format!("/showtimes/{}", text(&tour["dates"][0]["showtimeId"]))).await;
    assert_contains_all(&date.html, &["Enter the ballot", "24 hours to choose"]);
}
