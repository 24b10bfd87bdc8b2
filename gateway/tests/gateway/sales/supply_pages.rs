//! What the waiting page, the event page and the choice of a date say about the tickets that are left.

use super::tour_pages::{buy, path_of, start_turn, submit};
use crate::support::browser::{Browser, ORIGIN};
use crate::support::notifications::assert_contains_all;
use crate::support::shop::{SECOND, text};
use crate::support::tour::{IN_AN_HOUR, OPEN_NOW, Tour};
use crate::support::{World, venue};
use serde_json::{Value, json};

/// The notice with this reason, which must be visible.
#[track_caller]
fn notice<'a>(browser: &'a Browser<'_>, shortage: &str) -> &'a str {
    let html = &browser.page.html;
    let (_, rest) = html.split_once(&format!("data-shortage=\"{shortage}\">")).expect(html);
    rest.split("</div>").next().unwrap()
}

async fn join<'a>(world: &'a World, path: &str) -> Browser<'a> {
    let mut browser = Browser::new(world);
    browser.open(path).await;
    submit(&mut browser, "/join", &[]).await;
    world.advance(5 * SECOND).await;
    browser.open(path).await;
    browser
}

#[tokio::test(start_paused = true)]
async fn presale_at_its_cap_names_the_next_opening() {
    let world = World::new().with_public_url(ORIGIN);
    let presale = json!({"name": "Presale", "cap": {"tickets": 2}, "sale": {"method": "fifo", "opensAt": OPEN_NOW}});
    let general = json!({"name": "General sale", "sale": {"prequeueAt": OPEN_NOW, "opensAt": IN_AN_HOUR}});
    let tour = Tour::with_rounds(&world, json!([presale, general])).await;
    let round = path_of(&tour.rounds[0]);
    let mut ann = start_turn(&tour, 0).await;
    assert!(ann.page.contains(">2 available<") && !ann.page.contains(">15 available<"), "{}", ann.page.html);
    let buyer = tour.admit().await;
    let order = text(&tour.order(&buyer, 0, 2, "bob@example.org").await.expect(http::StatusCode::CREATED)["orderId"]);
    let mut cem = join(&world, &round).await;
    assert!(notice(&cem, "inBaskets").contains("in other people’s baskets"));

    let card = json!({"method": {"type": "card", "token": "tok_ok"}});
    world.ok(&buyer.access, &format!("POST /orders/{order}/payments"), card).await;
    let status = tour.status(&tour.rounds[0]).await;
    world.advance(5 * SECOND).await;
    for (browser, kind) in [(&mut ann, "dates"), (&mut cem, "waiting")] {
        assert!(browser.open(&round).await.expect(200, kind).contains(r#"data-cell="left">Presale sold out<"#));
        let parts =
            ["data-before-round>The presale’s tickets are gone", "General sale", "Opens ", tour.rounds[1].as_str()];
        assert_contains_all(notice(browser, "capReached"), &parts);
    }
    assert_contains_all(&cem.page.html, &[r#"data-chance="veryUnlikely">"#, r#"data-cell="when">No tickets left."#]);
    let event = Browser::new(&world).open(&format!("/events/{}", text(&status["tour"]["eventId"]))).await.html.clone();
    assert_contains_all(&event, &["The presale’s tickets are gone", "General sale"]);
}

#[tokio::test(start_paused = true)]
async fn reserved_wheelchair_spaces_are_not_counted_as_available() {
    let world = World::new().with_public_url(ORIGIN);
    let mut hall = venue();
    hall["areas"] = json!([]);
    for seat in hall["plan"]["zones"][1]["rows"][0]["seats"].as_array_mut().unwrap() {
        seat["x-vestibule"] = json!({"wheelchair": true});
    }
    let sale = json!({"method": "fifo", "opensAt": OPEN_NOW, "waitlist": true, "admission": {"maxActive": 1}});
    let path = path_of(&world.showtime_in(hall, sale).await);
    let event = world.ok("", &format!("GET {path}"), Value::Null).await;
    let event = format!("/events/{}", text(&event["eventId"]));
    join(&world, &path).await;
    let mut bob = join(&world, &path).await;
    assert_contains_all(&bob.page.html, &[r#"data-available="Stalls">6<"#, r#"data-available="Circle">0<"#]);

    let seats = ["A-1", "A-2", "A-3", "B-1", "B-2", "B-3"].map(|seat| format!("Stalls-{seat}"));
    world
        .ok(&world.organizer().await, &format!("POST {path}/blocks"), json!({"seats": seats, "reason": "Stage"}))
        .await;
    world.advance(5 * SECOND).await;
    let parts = ["Only wheelchair spaces and companion seats are left", "/waitlist?wheelchair=1"];
    assert!(bob.open(&path).await.expect(200, "waiting").contains("<span data-full>Waiting for more tickets"));
    assert_contains_all(notice(&bob, "onlyAccessible"), &parts);
    assert_contains_all(&Browser::new(&world).open(&event).await.html, &[parts[0], parts[1], "Sold out"]);
}

#[tokio::test(start_paused = true)]
async fn seat_page_counts_reserved_seats_only_for_buyers_who_need_them() {
    let world = World::new().with_public_url(ORIGIN);
    let mut hall = venue();
    hall["areas"] = json!([]);
    let zones = &mut hall["plan"]["zones"];
    zones[0]["rows"][0]["seats"][0]["x-vestibule"] = json!({"wheelchair": true});
    zones[0]["rows"][0]["seats"][1]["x-vestibule"] = json!({"companion": true});
    for seat in zones[1]["rows"][0]["seats"].as_array_mut().unwrap() {
        seat["x-vestibule"] = json!({"wheelchair": true});
    }
    let path = path_of(&world.showtime_in(hall, json!({"method": "passthrough", "opensAt": OPEN_NOW})).await);
    let mut ann = Browser::new(&world);
    let parts = ["data-free>4 available<", "data-free>1 available<", r#"class="count">0<"#];
    assert_contains_all(&ann.open(&path).await.html, &parts);
    let parts = [r#"<details data-row="A">"#, "data-free>Only for wheelchair users and companions<"];
    assert_contains_all(&ann.open(&format!("{path}?section=Circle")).await.html, &parts);
    let parts = ["data-free>6 available<", r#"class="count">4<"#];
    assert_contains_all(&ann.open(&format!("{path}?accessible=true")).await.html, &parts);

    let seats = ["A-3", "B-1", "B-2", "B-3"].map(|seat| format!("Stalls-{seat}"));
    let block = json!({"seats": seats, "reason": "Stage"});
    world.ok(&world.organizer().await, &format!("POST {path}/blocks"), block).await;
    world.advance(5 * SECOND).await;
    let page = ann.open(&path).await;
    assert!(page.contains("Only wheelchair spaces") && !page.contains(r#"id="all-taken""#), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn wheelchair_space_is_requested_and_offered_while_the_waitlist_is_off() {
    let world = World::new().with_public_url(ORIGIN);
    let mut hall = venue();
    hall["areas"] = json!([]);
    for seat in hall["plan"]["zones"][1]["rows"][0]["seats"].as_array_mut().unwrap() {
        seat["x-vestibule"] = json!({"wheelchair": true});
    }
    let sale = json!({"method": "fifo", "opensAt": OPEN_NOW, "admission": {"maxActive": 1}});
    let path = path_of(&world.showtime_in(hall, sale).await);
    let waitlist = format!("{path}/waitlist");
    join(&world, &path).await;
    let mut bob = join(&world, &path).await;
    assert_contains_all(&bob.page.html, &[&format!("{waitlist}?wheelchair=1")]);
    assert!(!bob.open(&waitlist).await.contains(r#"name="quantity""#), "{}", bob.page.html);

    bob.open(&format!("{waitlist}?wheelchair=1")).await;
    bob.submit(&waitlist, &[("quantity", "1")]).await;
    assert_contains_all(&bob.page.html, &[r#"data-waitlist="waiting""#]);
    assert!(!bob.page.contains("notice warn"), "{}", bob.page.html);

    let staff = world.organizer().await;
    let seats = ["A-1", "A-2", "A-3", "B-1", "B-2", "B-3"].map(|seat| format!("Stalls-{seat}"));
    world.ok(&staff, &format!("POST {path}/blocks"), json!({"seats": seats, "reason": "Stage"})).await;
    // The offer outlasts an ordinary hold.
    world.advance(900 * SECOND).await;
    assert_eq!(world.ok(&staff, &format!("GET {waitlist}"), Value::Null).await["offered"], 1);
    assert_contains_all(&bob.open(&waitlist).await.html, &[&format!("{waitlist}/leave"), "Circle"]);
}

#[tokio::test(start_paused = true)]
async fn round_shows_only_tickets_and_entrants_before_its_draw() {
    let world = World::new().with_public_url(ORIGIN);
    let tour = Tour::with_rounds(&world, json!([{"sale": {"prequeueAt": OPEN_NOW, "opensAt": IN_AN_HOUR}}])).await;
    let ann = join(&world, &path_of(&tour.rounds[0])).await;
    let main = ann.page.expect(200, "before").html.split("</main>").next().unwrap();
    assert_contains_all(main, &["1 person", "45 tickets are available at the moment"]);
    assert!(!main.contains("data-chance"), "{main}");
}

#[tokio::test(start_paused = true)]
async fn announcement_comes_first_while_waiting_and_choosing_a_date() {
    let world = World::new().with_public_url(ORIGIN);
    let sale = json!({"method": "fifo", "opensAt": OPEN_NOW, "admission": {"maxActive": 1}});
    let tour = Tour::with_rounds(&world, json!([{"name": "General sale", "sale": sale}])).await;
    let round = path_of(&tour.rounds[0]);
    let mut ann = start_turn(&tour, 0).await;
    let mut bob = join(&world, &round).await;
    tour.staff(&format!("POST {round}/queue/message"), json!({"text": "A fourth date follows"})).await;
    tour.staff(&format!("POST {round}/queue/pause"), Value::Null).await;
    world.advance(5 * SECOND).await;
    for (browser, kind) in [(&mut ann, "dates"), (&mut bob, "paused")] {
        let html = &browser.open(&round).await.expect(200, kind).html;
        assert!(html.find("A fourth date follows").expect(html) < html.find("data-tour=").unwrap(), "{html}");
    }
    assert!(bob.page.contains(r#"data-cell="when">Paused."#), "{}", bob.page.html);
}

#[tokio::test(start_paused = true)]
async fn confirmation_leads_to_the_basket_on_another_date() {
    let world = World::new().with_public_url(ORIGIN);
    let tour = Tour::open(&world).await;
    let mut ann = start_turn(&tour, 0).await;
    let other = path_of(&tour.dates[1]);
    ann.open(&other).await;
    ann.submit(&format!("{other}/hold"), &[("seats", "Circle-A-1"), ("seats", "Circle-A-2")]).await;
    buy(&mut ann, &tour.dates[0], &["Circle-A-1", "Circle-A-2"]).await;
    let link = format!("{}\">Go to basket", tour.dates[1]);
    assert_contains_all(&ann.page.html, &["You still have 2 tickets in your basket for another date", &link]);
    assert!(!ann.page.contains("0 more tickets"), "{}", ann.page.html);
}

#[tokio::test(start_paused = true)]
async fn only_round_at_its_cap_is_not_called_a_presale() {
    let world = World::new().with_public_url(ORIGIN);
    let only = json!({"cap": {"tickets": 2}, "sale": {"method": "fifo", "opensAt": OPEN_NOW}});
    let tour = Tour::with_rounds(&world, json!([only])).await;
    let round = path_of(&tour.rounds[0]);
    tour.buy(&tour.admit().await, 0, 2, "bob@example.org").await;
    let status = tour.status(&tour.rounds[0]).await;
    world.advance(5 * SECOND).await;

    let mut ann = Browser::new(&world);
    let parts = [
        r#"data-cell="left">Sold out<"#,
        "<span data-free hidden>Tickets are on sale",
        "<span data-full>The queue is open",
    ];
    assert_contains_all(&ann.open(&round).await.expect(200, "outside").html, &parts);
    let parts = ["data-before-round hidden>", "data-in-last-round>This round’s tickets are gone"];
    assert_contains_all(notice(&ann, "capReached"), &parts);
    let event = ann.open(&format!("/events/{}", text(&status["tour"]["eventId"]))).await;
    assert!(event.contains("Sold out") && !event.contains("Presale"), "{}", event.html);
    assert_contains_all(&join(&world, &round).await.page.html, &["We don’t expect any tickets to be left"]);
}

#[tokio::test(start_paused = true)]
async fn waiting_page_of_a_round_shows_an_offer_in_place_of_the_chances() {
    let world = World::new().with_public_url(ORIGIN);
    let sale = json!({"method": "fifo", "opensAt": OPEN_NOW, "admission": {"maxActive": 1}});
    let tour = Tour::with_rounds(&world, json!([{"sale": sale}])).await;
    let round = path_of(&tour.rounds[0]);
    let date = path_of(&tour.dates[0]);
    tour.admit().await;
    let mut bob = join(&world, &round).await;
    let mut cem = join(&world, &round).await;
    tour.block_all(0).await;
    world.advance(5 * SECOND).await;
    let waitlist = format!("{date}/waitlist");
    bob.open(&waitlist).await;
    bob.submit(&waitlist, &[("quantity", "1")]).await;
    tour.staff(&format!("DELETE {date}/blocks"), json!({"seats": ["Stalls-A-1"]})).await;
    // A waiting buyer's state is cached for a minute.
    world.advance(65 * SECOND).await;

    let page = bob.open(&round).await.expect(200, "waiting");
    assert_contains_all(&page.html, &["We’re holding tickets for you", &format!("{}?pay=1", tour.dates[0])]);
    assert!(!page.contains("data-chance"), "{}", page.html);
    let page = cem.open(&round).await.expect(200, "waiting");
    assert!(page.contains("data-chance") && !page.contains("View offer"), "{}", page.html);
}
