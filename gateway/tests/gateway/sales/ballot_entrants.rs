//! What a ballot's entrants are told and shown, and how a ballot follows its dates.

use super::ballots::{ENTRANTS, ballot_path, counts, enter, sign_in, with_entrants};
use super::tour_pages::{buy, linked_tour, review, submit};
use crate::support::World;
use crate::support::browser::{Browser, ORIGIN, signed_in};
use crate::support::notifications::{RelayFixture, assert_contains_all};
use crate::support::shop::{DAY, HOUR, ORGANISATION, SECOND, text};
use crate::support::tour::{IN_AN_HOUR, Tour};
use serde_json::{Value, json};

fn round_path(tour: &Tour<'_>) -> String {
    format!("/showtimes/{}", tour.rounds[0])
}

async fn cancel(tour: &Tour<'_>, date: usize) {
    tour.staff(&format!("POST /showtimes/{}/cancel", tour.dates[date]), json!({"reason": "Illness"})).await;
}

/// Draws the ballot, and returns the address of its first winner.
async fn draw(fixture: &RelayFixture) -> String {
    fixture.world.advance(HOUR).await;
    let [invitation] = fixture.expect_emails().await;
    invitation.to.clone()
}

fn other_than(winner: &str) -> &'static str {
    ENTRANTS.into_iter().find(|email| *email != winner).unwrap()
}

#[tokio::test(start_paused = true)]
async fn entrants_hear_of_a_moved_draw() {
    let fixture = RelayFixture::open().await;
    let (tour, _) = with_entrants(&fixture, &fixture.world).await;
    tour.staff(&format!("PATCH {}/sale", round_path(&tour)), json!({"opensAt": "2026-11-25T10:00:00Z"})).await;
    for email in fixture.expect_emails::<3>().await {
        assert_contains_all(&email.text, &["The draw has moved", "Wed 25 November"]);
    }
}

#[tokio::test(start_paused = true)]
async fn entrants_hear_of_cancelled_dates_and_nobody_can_enter_without_dates() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world.another_gateway().with_public_url(ORIGIN);
    let (tour, _) = with_entrants(&fixture, world).await;
    for date in [1, 2] {
        cancel(&tour, date).await;
        for email in fixture.expect_emails::<3>().await {
            assert_contains_all(&email.text, &[&format!("2{date} December"), "Illness", "counts for the other dates"]);
        }
    }
    cancel(&tour, 0).await;
    for email in fixture.expect_emails::<3>().await {
        assert!(email.text.contains("All dates have been cancelled"), "{}", email.text);
    }

    let late = fixture.person("dee@example.org").await;
    let round = round_path(&tour);
    world.ok(&late.token, &format!("POST {round}/entry"), json!({})).await;
    let refused = world.api(&late.token, &format!("POST {round}/queue/entries"), Value::Null).await;
    refused.expect_problem(409, "ballot_without_dates");
    world.advance(2 * SECOND).await;
    assert!(sign_in(world, ENTRANTS[0]).await.open(&round).await.contains("No dates are on sale"));
}

#[tokio::test(start_paused = true)]
async fn winner_is_no_longer_invited_to_cancelled_dates() {
    let mut fixture = RelayFixture::open().await;
    let world = &fixture.world.another_gateway().with_public_url(ORIGIN);
    let (tour, _) = with_entrants(&fixture, world).await;
    let winner = draw(&fixture).await;
    fixture.kill_relay().await;
    for date in 0..3 {
        cancel(&tour, date).await;
    }
    fixture.start_relay("").await;
    // One email stands for all three cancellations.
    let emails: [_; 3] = fixture.expect_emails().await;
    assert!(emails.iter().any(|email| email.to == winner && email.text.contains("All dates have been cancelled")));
    world.advance(2 * SECOND).await;
    assert!(!sign_in(world, &winner).await.open(&round_path(&tour)).await.contains("invited to buy"));
}

#[tokio::test(start_paused = true)]
async fn staff_write_to_everybody_the_waiting_or_the_invited() {
    let fixture = RelayFixture::open().await;
    let (tour, _) = with_entrants(&fixture, &fixture.world).await;
    let winner = draw(&fixture).await;
    let call = format!("POST {}/messages", ballot_path(&tour));
    let message = |to: &str| json!({"to": to, "subject": "News of {show}", "text": "<b>Hello</b>"});

    tour.staff(&call, message("invited")).await;
    let [email] = fixture.expect_emails().await;
    assert_eq!([&*email.to, &*email.subject], [&*winner, "News of Hamlet"]);
    assert!(email.unsubscribe_url.is_some() && !email.html.contains("<b>Hello"));
    tour.staff(&call, message("waiting")).await;
    assert!(fixture.expect_emails::<2>().await.iter().all(|email| email.to != winner));
    tour.staff(&call, message("everybody")).await;
    fixture.expect_emails::<3>().await;
    assert_eq!(tour.staff("GET /audit-log", Value::Null).await["items"][0]["action"], "message-entrants");

    let personal = json!({"to": "everybody", "subject": "News", "text": "Your order {order}"});
    let problem = fixture.world.api(&tour.staff, &call, personal).await.expect_problem(422, "out_of_bounds");
    assert_eq!(problem["field"], "text");
}

#[tokio::test(start_paused = true)]
async fn dashboard_emails_the_entrants_and_keeps_a_refused_message() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world.another_gateway().with_public_url(ORIGIN);
    let (tour, _) = with_entrants(&fixture, world).await;
    let mut staff = signed_in(world, ORGANISATION).await;
    staff.open(&format!("/organiser{}", round_path(&tour))).await;
    submit(&mut staff, "/messages", &[("to", "waiting"), ("subject", "News"), ("text", "Dear {name}")]).await;
    assert_contains_all(&staff.page.expect(422, "console").html, &["Dear {name}", "placeholder that we can’t fill in"]);

    submit(&mut staff, "/messages", &[("to", "waiting"), ("subject", "News"), ("text", "Good luck")]).await;
    assert!(staff.page.contains("Your message is on its way"));
    assert!(fixture.expect_emails::<3>().await.iter().all(|email| email.text.contains("Good luck")));
}

#[tokio::test(start_paused = true)]
async fn staff_list_and_export_the_entrants() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world.another_gateway().with_public_url(ORIGIN);
    let (tour, _) = with_entrants(&fixture, world).await;
    let root = format!("/organiser/tours/{}", tour.id);
    let list = format!("{root}/rounds/{}/entrants", tour.rounds[0]);
    let mut staff = signed_in(world, ORGANISATION).await;
    for page in [format!("/organiser{}", round_path(&tour)), format!("{root}/support"), root] {
        assert_eq!(staff.open(&page).await.link(&list), list, "{page}");
    }
    assert_contains_all(&staff.open(&list).await.html, &ENTRANTS);

    let file = staff.submit(&format!("{list}/export"), &[]).await;
    assert!(file.headers["content-type"].to_str().unwrap().starts_with("text/csv"));
    assert_eq!(file.html.lines().count(), 1 + ENTRANTS.len());
    assert_contains_all(&file.html, &ENTRANTS);
    assert!(staff.open("/organiser/log").await.contains("Exported a ballot’s entrants"));
}

#[tokio::test(start_paused = true)]
async fn announcement_reaches_the_ballot_and_not_the_general_sale() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world.another_gateway().with_public_url(ORIGIN);
    let (tour, _) = with_entrants(&fixture, world).await;
    let general = json!({"name": "General sale", "sale": {"opensAt": "2026-11-27T10:00:00Z"}});
    let general = text(&tour.staff(&format!("POST /tours/{}/rounds", tour.id), general).await["roundId"]);
    let winner = draw(&fixture).await;
    let round = round_path(&tour);
    tour.staff(&format!("POST {round}/queue/message"), json!({"text": "More seats are coming"})).await;
    world.advance(2 * SECOND).await;
    for email in [&*winner, other_than(&winner)] {
        assert!(sign_in(world, email).await.open(&round).await.contains("More seats are coming"), "{email}");
    }
    assert!(!Browser::new(world).open(&format!("/showtimes/{general}")).await.contains("More seats are coming"));
}

#[tokio::test(start_paused = true)]
async fn end_of_a_ballot_names_the_next_round() {
    let fixture = RelayFixture::open().await;
    let (tour, _) = with_entrants(&fixture, &fixture.world).await;
    let general = json!({"name": "General sale", "sale": {"opensAt": "2026-11-27T10:00:00Z"}});
    let general = text(&tour.staff(&format!("POST /tours/{}/rounds", tour.id), general).await["roundId"]);
    draw(&fixture).await;
    tour.staff(&format!("POST {}/queue/close", round_path(&tour)), Value::Null).await;
    for email in fixture.expect_emails::<3>().await {
        assert_contains_all(
            &email.text,
            &["General sale", "opens on Fri 27 November", &format!("/showtimes/{general}")],
        );
    }
}

#[tokio::test(start_paused = true)]
async fn dashboard_of_a_ballot_speaks_of_invitations() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world.another_gateway().with_public_url(ORIGIN);
    let (tour, _) = with_entrants(&fixture, world).await;
    draw(&fixture).await;
    world.advance(2 * SECOND).await;
    let mut staff = signed_in(world, ORGANISATION).await;
    let dashboard = staff.open(&format!("/organiser{}", round_path(&tour))).await;
    assert!(dashboard.contains("Pause invitations") && !dashboard.contains("Pause queue"));
    assert!(!dashboard.contains("people waiting"));
}

#[tokio::test(start_paused = true)]
async fn round_with_several_dates_has_no_price_band() {
    let world = World::new();
    let tour = Tour::open(&world).await;
    let round = tour.status(&tour.rounds[0]).await;
    assert_eq!(round["availability"], json!([]));
    assert!(round["supply"]["open"].as_u64().unwrap() > 0);
    assert_ne!(tour.status(&tour.dates[0]).await["availability"], json!([]));
}

#[tokio::test(start_paused = true)]
async fn ballot_from_the_api_ends_with_its_last_date_and_follows_a_postponement() {
    let fixture = RelayFixture::open().await;
    let (tour, _) = with_entrants(&fixture, &fixture.world).await;
    let end = async || text(&tour.staff(&format!("GET {}/sale", round_path(&tour)), Value::Null).await["closesAt"]);
    assert!(end().await.starts_with("2026-12-22"));
    let postponed = json!({"startsAt": "2027-02-10T19:30:00Z", "reason": "Building work"});
    tour.staff(&format!("POST /showtimes/{}/move", tour.dates[2]), postponed).await;
    fixture.until("the end follows", async || end().await.starts_with("2027-02-10T19:30")).await;
}

#[tokio::test(start_paused = true)]
async fn person_who_withdraws_and_enters_again_counts_once() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world.another_gateway().with_public_url(ORIGIN);
    let (tour, people) = with_entrants(&fixture, world).await;
    let round = round_path(&tour);
    let mut ann = sign_in(world, ENTRANTS[0]).await;
    ann.open(&round).await;
    submit(&mut ann, "/leave", &[]).await;
    assert!(ann.page.contains("You’ve withdrawn your entry") && !ann.page.contains("left the queue"));
    enter(&tour, &people[0]).await;
    let [_confirmation] = fixture.expect_emails().await;

    let winner = draw(&fixture).await;
    assert_eq!(counts(&tour).await, "3 1 0 0 0");
    world.advance(2 * SECOND).await;
    let mut places = Vec::new();
    for email in ENTRANTS.into_iter().filter(|email| *email != winner) {
        let mut entrant = sign_in(world, email).await;
        let page = entrant.open(&round).await;
        places.extend([2, 3].into_iter().filter(|place| page.contains(&format!("is {place} of 3"))));
    }
    places.sort_unstable();
    assert_eq!(places, [2, 3]);
    let draw_page = &ann.open(&format!("{round}/draw")).await.html;
    assert_contains_all(draw_page, &["3 people took part", "One more entry was withdrawn"]);
}

#[tokio::test(start_paused = true)]
async fn ended_ballot_leads_its_winner_to_the_invitation_and_has_nobody_waiting() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world.another_gateway().with_public_url(ORIGIN);
    let (tour, _) = with_entrants(&fixture, world).await;
    let winner = draw(&fixture).await;
    let round = round_path(&tour);
    tour.staff(&format!("POST {round}/queue/close"), Value::Null).await;
    world.advance(2 * SECOND).await;

    let event = format!("/events/{}", text(&tour.date_body["eventId"]));
    let mut browser = sign_in(world, &winner).await;
    assert!(browser.open(&event).await.contains("You’re invited to buy tickets"));
    assert!(!browser.page.contains("Sales ended"));
    assert_eq!(browser.page.link(&round), round);
    assert!(!sign_in(world, other_than(&winner)).await.open(&event).await.contains("You’re invited"));
    let mut staff = signed_in(world, ORGANISATION).await;
    let dashboard = staff.open(&format!("/organiser{round}")).await;
    assert!(dashboard.contains("Not invited") && !dashboard.contains("waiting for their turn"));
}

#[tokio::test(start_paused = true)]
async fn winner_who_ends_their_turn_has_used_the_invitation_and_hears_of_the_end() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world.another_gateway().with_public_url(ORIGIN);
    let (tour, _) = with_entrants(&fixture, world).await;
    let winner = draw(&fixture).await;
    let round = round_path(&tour);
    tour.staff(&format!("POST {round}/queue/pause"), Value::Null).await;
    tour.staff(&format!("POST /showtimes/{}/blocks/release", tour.dates[2]), json!({"seats": ["Stalls-A-1"]})).await;
    world.advance(2 * SECOND).await;
    let mut browser = sign_in(world, &winner).await;
    browser.open(&round).await;
    submit(&mut browser, "/claim", &[]).await;
    buy(&mut browser, &tour.dates[2], &["Stalls-A-1"]).await;
    let [_tickets] = fixture.expect_emails().await;

    assert!(browser.open(&round).await.expect(200, "dates").contains("Your invitation ends for good"));
    submit(&mut browser, "/leave", &[]).await;
    assert!(browser.page.contains("You’ve used your invitation") && !browser.page.contains("You’ve left"));
    tour.staff(&format!("POST {round}/queue/close"), Value::Null).await;
    let emails: [_; 3] = fixture.expect_emails().await;
    assert!(emails.iter().any(|email| email.to == winner && email.text.contains("that you bought remain valid")));
}

#[tokio::test(start_paused = true)]
async fn lapsed_winner_of_a_paused_ballot_is_not_told_of_a_next_person() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world.another_gateway().with_public_url(ORIGIN);
    let (tour, _) = with_entrants(&fixture, world).await;
    let winner = draw(&fixture).await;
    tour.staff(&format!("POST {}/queue/pause", round_path(&tour)), Value::Null).await;
    world.advance(2 * DAY + SECOND).await;
    assert_eq!(counts(&tour).await, "3 1 0 0 0");
    let mut browser = sign_in(world, &winner).await;
    let page = browser.open(&round_path(&tour)).await;
    assert!(page.contains("Your invitation has expired") && !page.contains("next person"));
}

#[tokio::test(start_paused = true)]
async fn invitation_names_the_end_of_the_sale_if_that_is_earlier() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world.another_gateway().with_public_url(ORIGIN);
    let (tour, _) = with_entrants(&fixture, world).await;
    for date in &tour.dates {
        tour.staff(&format!("PATCH /showtimes/{date}/sale"), json!({"closesAt": "2026-11-21T12:00:00Z"})).await;
    }
    world.advance(HOUR).await;
    let [invitation] = fixture.expect_emails().await;
    assert_contains_all(&invitation.text, &["Choose your tickets by Sat 21 November", "Ticket sales end at that time"]);
    assert!(sign_in(world, &invitation.to).await.open(&round_path(&tour)).await.contains("by Sat 21 November"));
}

#[tokio::test(start_paused = true)]
async fn closing_an_account_withdraws_its_entry_and_frees_its_address() {
    let fixture = RelayFixture::open().await;
    let (tour, people) = with_entrants(&fixture, &fixture.world).await;
    fixture.world.ok(&people[0].token, "DELETE /account", Value::Null).await;
    assert_eq!(counts(&tour).await, "2 0 0 0 0");
    let [_closed] = fixture.expect_emails().await;

    enter(&tour, &fixture.person(ENTRANTS[0]).await).await;
    assert_eq!(counts(&tour).await, "3 0 0 0 0");
}

#[tokio::test(start_paused = true)]
async fn overdue_draw_invites_nobody_and_offers_no_entry() {
    let world = World::new().with_public_url(ORIGIN);
    let tour =
        Tour::with_rounds(&world, json!([{"name": "Ballot", "ballot": {}, "sale": {"opensAt": IN_AN_HOUR}}])).await;
    let event = format!("/events/{}", text(&tour.date_body["eventId"]));
    let mut visitor = Browser::new(&world);
    assert!(visitor.open(&event).await.contains("Enter the ballot"));
    world.advance(HOUR).await;
    world.advance(2 * SECOND).await;
    assert!(!visitor.open(&event).await.contains("Enter the ballot"));
    let page = visitor.open(&round_path(&tour)).await;
    assert!(page.contains("The draw hasn’t taken place yet") && !page.contains("We’re inviting"));
}

#[tokio::test(start_paused = true)]
async fn review_warns_of_a_draw_that_could_not_take_place_and_offers_another() {
    let world = World::new().with_public_url(ORIGIN);
    let (mut staff, publish) = review(&world, json!(["2026-12-20T19:30:00Z"])).await;
    assert!(staff.page.contains("draw couldn’t take place"));
    assert!(staff.page.contains("People can enter the ballot straight away"));
    staff.submit(&publish, &[("ballot", "1"), ("private-draw", "1")]).await.expect(200, "console");
    let round = text(&linked_tour(&world, &staff).await["rounds"][0]["roundId"]);
    let sale = world.ok(&world.organizer().await, &format!("GET /showtimes/{round}/sale"), Value::Null).await;
    assert!(sale["beacon"].is_null() && text(&sale["closesAt"]).starts_with("2026-12-20T19:30"), "{sale}");
}

#[tokio::test(start_paused = true)]
async fn waiting_entrant_reads_no_count_of_available_tickets() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world.another_gateway().with_public_url(ORIGIN);
    let (tour, _) = with_entrants(&fixture, world).await;
    let winner = draw(&fixture).await;
    world.advance(5 * SECOND).await;
    let mut entrant = sign_in(world, other_than(&winner)).await;
    let page = entrant.open(&round_path(&tour)).await;
    assert!(page.contains("data-chance") && !page.contains("available at the moment"), "{}", page.html);
}
