//! Queueing without JavaScript: the status banner on every page, and wait time estimates.

use crate::support::World;
use crate::support::browser::{Browser, ORIGIN};
use serde_json::json;
use std::sync::atomic::Ordering;
use std::time::Duration;

/// Creates an open sale that admits `room` buyers at a time. Returns its path.
pub(super) async fn sale(world: &World, room: u32) -> String {
    let admission = json!({"maxActive": room, "ratePerMinute": 600});
    format!("/showtimes/{}", world.showtime(json!({"opensAt": "2026-11-20T09:00:00Z", "admission": admission})).await)
}

/// A browser that has joined the sale.
pub(super) async fn joined<'a>(world: &'a World, path: &str) -> Browser<'a> {
    let mut browser = Browser::new(world);
    browser.open(path).await;
    browser.submit(&format!("{path}/join"), &[("enter", "1")]).await;
    browser
}

/// Lets time pass in short steps, so that the timers of the gateway run in between.
pub(crate) async fn advance_in_steps(world: &World, secs: u64) {
    for _ in 0..secs.div_ceil(4) {
        world.advance(Duration::from_secs(4)).await;
    }
}

pub(super) async fn buy(browser: &mut Browser<'_>, path: &str) {
    browser.open(path).await;
    browser.submit(&format!("{path}/hold"), &[("quantity", "1")]).await;
    let order = format!("/holds/{}/order", browser.open(&format!("{path}?pay=1")).await.hold());
    let email = format!("{}@example.org", browser.page.hold());
    let typed = [("name", "Ann Byrne"), ("email", &email), ("card", "tok_ok")];
    browser.submit(&order, &typed).await.expect(200, "paid");
}

#[tokio::test(start_paused = true)]
async fn empty_queue_goes_straight_to_seats() {
    let world = World::new().with_public_url(ORIGIN);
    let path = sale(&world, 1).await;
    let mut ann = Browser::new(&world);
    assert!(ann.open(&path).await.contains("name=\"enter\" value=\"1\">Choose seats"), "{}", ann.page.html);
    assert!(ann.page.contains("data-joins-from=\"/events/event_"), "scripts skip this page after the event's page");
    ann.submit(&format!("{path}/join"), &[("enter", "1")]).await.expect(200, "seats");
    // The sale is now at capacity, so the button does not promise immediate entry.
    world.advance(Duration::from_secs(5)).await;
    let mut bob = Browser::new(&world);
    assert!(bob.open(&path).await.contains(">Join the queue<"), "{}", bob.page.html);
    assert!(!bob.page.contains("data-joins-from"));
    bob.submit(&format!("{path}/join"), &[("enter", "1")]).await.expect(200, "waiting");
}

#[tokio::test(start_paused = true)]
async fn every_page_shows_queue_banner() {
    let world = World::new().with_public_url(ORIGIN);
    let path = sale(&world, 1).await;
    let other = sale(&world, 1).await;
    let mut ann = joined(&world, &path).await;
    let mut bob = joined(&world, &path).await;
    let mut cem = joined(&world, &path).await;
    let event = cem.open("/").await.link("/events/event_");
    let pages = ["/", &event, "/tickets", &other, "/nothing", "/turns"];
    for page in pages {
        let html = &cem.open(page).await.html;
        assert!(html.contains("You’re in the queue") && html.contains("data-before>1<"), "{html}");
    }
    // The queue page shows the status itself, so it has no banner.
    assert!(!cem.open(&path).await.contains("data-turn="));

    buy(&mut ann, &path).await;
    assert!(!ann.page.contains("data-turn=") && !ann.cookies.contains_key("__Host-queues"));
    world.advance(Duration::from_secs(20)).await;
    for page in pages {
        let html = &bob.open(page).await.html;
        assert!(html.contains("It’s your turn. <strong class=\"num\" data-left=\"1"), "{html}");
    }
    bob.open("/").await;
    bob.submit(&format!("{path}/claim"), &[]).await.expect(200, "seats");
    assert!(bob.open("/").await.contains("10:00</strong> left to choose tickets"), "{}", bob.page.html);

    // The end of a turn is shown only once.
    advance_in_steps(&world, 601).await;
    assert!(bob.open("/").await.contains("Your turn has ended"), "{}", bob.page.html);
    assert!(!bob.open("/").await.contains("data-turn="));
}

#[tokio::test(start_paused = true)]
async fn banner_is_cached_and_does_not_block_pages() {
    let world = World::new().with_public_url(ORIGIN);
    let path = sale(&world, 1).await;
    joined(&world, &path).await;
    let mut bob = joined(&world, &path).await;
    bob.open("/turns").await;
    let before = world.cluster.queries.load(Ordering::SeqCst);
    for _ in 0..50 {
        assert!(bob.open("/turns").await.contains("data-turn=\"waiting\""));
    }
    assert_eq!(world.cluster.queries.load(Ordering::SeqCst), before);

    world.cluster.down.store(true, Ordering::SeqCst);
    world.advance(Duration::from_secs(90)).await;
    let began = tokio::time::Instant::now();
    assert!(bob.open("/turns").await.contains("data-turn=\"unknown\""), "{}", bob.page.html);
    assert!(began.elapsed() < Duration::from_secs(1));
    world.cluster.down.store(false, Ordering::SeqCst);
    world.advance(Duration::from_secs(30)).await;
    assert!(bob.open("/turns").await.contains("data-turn=\"waiting\""), "{}", bob.page.html);
}

/// The lower and upper bounds of the page's wait estimate, in minutes.
fn minutes(browser: &Browser<'_>) -> (u64, u64) {
    let html = &browser.page.html;
    let words: Vec<&str> = html.split(['\u{a0}', ' ', '>']).collect();
    let range = words.windows(4).find(|it| it[1] == "to" && it[3].starts_with("minutes"));
    range.map(|it| (it[0].parse().unwrap(), it[2].parse().unwrap())).unwrap_or_else(|| panic!("{html}"))
}

#[tokio::test(start_paused = true)]
async fn wait_estimate_uses_capacity_then_measured_rate() {
    let world = World::new().with_public_url(ORIGIN);
    let path = sale(&world, 2).await;
    let mut crowd = Vec::new();
    for _ in 0..22 {
        crowd.push(joined(&world, &path).await);
        world.advance(Duration::from_millis(200)).await;
    }
    let mut last = crowd.pop().unwrap();
    // Two buyers were admitted immediately, and the other twenty must wait for them.
    world.advance(Duration::from_secs(5)).await;
    last.open(&path).await;
    assert_eq!(minutes(&last), (32, 50));

    // One buyer leaves every 30 seconds, so the last twelve wait about six minutes.
    for browser in crowd.iter_mut().take(8) {
        world.advance(Duration::from_secs(30)).await;
        if browser.open(&path).await.kind() == "called" {
            browser.submit(&format!("{path}/claim"), &[]).await;
        }
        buy(browser, &path).await;
    }
    for browser in crowd.iter_mut().skip(8).take(2) {
        world.advance(Duration::from_secs(2)).await;
        browser.open(&path).await.expect(200, "called");
        browser.submit(&format!("{path}/claim"), &[]).await;
    }
    // The cached status must show the last claim.
    world.advance(Duration::from_secs(2)).await;
    last.open(&path).await;
    assert!(last.page.contains("Only 2 people can choose tickets at a time"), "{}", last.page.html);
    let (from, to) = minutes(&last);
    assert!(from <= 6 && (6..=10).contains(&to), "{from} to {to}");

    // Then no more buyers leave.
    world.advance(Duration::from_secs(180)).await;
    assert!(last.open(&path).await.contains("The queue <strong>isn’t moving</strong>"), "{}", last.page.html);
    assert!(minutes(&last).0 > to);
}

#[tokio::test(start_paused = true)]
async fn admitted_buyer_sees_no_missed_turn_message() {
    let world = World::new().with_public_url(ORIGIN);
    let path = sale(&world, 1).await;
    let mut ann = joined(&world, &path).await;
    let mut bob = joined(&world, &path).await;
    advance_in_steps(&world, 730).await;
    assert!(bob.open(&path).await.expect(200, "missed").contains("You didn’t start in time"), "{}", bob.page.html);
    let page = ann.open(&path).await.expect(200, "missed");
    assert!(page.contains("<h1>Your time has run out") && page.contains("Nobody is waiting"), "{}", page.html);
    assert!(!page.contains("the next person"));
    ann.submit(&format!("{path}/join"), &[("enter", "1")]).await.expect(200, "seats");
}

#[tokio::test(start_paused = true)]
async fn device_link_is_short_and_expires_after_show() {
    let world = World::new().with_public_url(ORIGIN);
    let path = sale(&world, 1).await;
    joined(&world, &path).await;
    let link = joined(&world, &path).await.page.link(&format!("{ORIGIN}/place/"));
    let link = link.strip_prefix(ORIGIN).unwrap();
    let picture = world.plain("GET", &format!("{link}/code.svg")).send().await;
    // The QR code has 37 modules and a margin of 4.
    assert!(String::from_utf8_lossy(&picture.body).contains("viewBox=\"-4 -4 45 45\""), "{link}");

    let mut phone = Browser::new(&world);
    for at in "/place/".len()..link.len() {
        let mut mistyped = link.to_owned();
        mistyped.replace_range(at..=at, if &link[at..=at] == "A" { "B" } else { "A" });
        assert_eq!(phone.open(&mistyped).await.status, 404, "{mistyped}");
    }
    phone.open(link).await.expect(200, "place");
    phone.submit(link, &[]).await.expect(200, "waiting");
    assert!(phone.open("/").await.contains("data-turn=\"waiting\""), "{}", phone.page.html);
    world.jump(Duration::from_secs(40 * 24 * 60 * 60));
    assert_eq!(Browser::new(&world).open(link).await.status, 410);
}

#[tokio::test(start_paused = true)]
async fn page_before_draw_shows_time_zone_and_no_position() {
    let world = World::new().with_public_url(ORIGIN);
    let mut venue = crate::support::venue();
    venue["timeZone"] = json!("Europe/Vienna");
    venue["city"] = json!("Vienna");
    let draw = json!({"method": "draw", "prequeueAt": "2026-11-20T09:00:00Z", "opensAt": "2026-11-21T09:00:00Z"});
    let path = format!("/showtimes/{}", world.showtime_in(venue, draw).await);
    let mut ann = joined(&world, &path).await;
    let time = "<time datetime=\"2026-11-21T10:00+01:00\" data-local=\"({time} your time)\">Vienna time</time>";
    assert!(ann.page.expect(200, "before").contains(time), "{}", ann.page.html);
    assert!(ann.page.contains("<h1>Tickets go on sale on Saturday 21 November at 10:00</h1>"));
    // Without a public random number, the page does not claim that nobody can cheat.
    assert!(ann.page.contains("anyone can check the result") && !ann.page.contains("not even the organiser"));
    assert!(!ann.page.contains("class=\"figure\"") && !ann.page.contains("Entry number"), "{}", ann.page.html);
    let page = ann.open(&format!("{path}/draw")).await;
    assert!(page.contains("Entry number: 1") && !page.contains("class=\"figure\""), "{}", page.html);
    assert!(page.contains("could influence the order"), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn called_page_promises_only_the_hold_time_and_notices_the_end_of_the_sale() {
    let world = World::new().with_public_url(ORIGIN);
    let sale = json!({"opensAt": "2026-11-20T09:00:00Z", "closesAt": "2026-11-20T09:01:00Z", "holdSeconds": 180});
    let path = format!("/showtimes/{}", world.showtime(sale).await);
    let mut ann = Browser::new(&world);
    ann.open(&path).await;
    let page = ann.submit(&format!("{path}/join"), &[]).await.expect(200, "called");
    assert!(page.contains("We’ll hold your tickets for 3 minutes") && !page.contains("10 minutes"), "{}", page.html);
    assert!(page.contains("http-equiv=\"refresh\" content=\"30;"), "{}", page.html);
    // The time to choose is longer than a hold, so its clock does not show yet.
    let page = ann.submit(&format!("{path}/claim"), &[]).await.expect(200, "seats");
    assert!(page.contains("distant\" data-shown-from=\"180\""), "{}", page.html);

    advance_in_steps(&world, 70).await;
    let page = ann.open(&path).await.expect(200, "closed");
    assert!(!page.contains("See other dates"), "the event has no other date");
}

#[tokio::test(start_paused = true)]
async fn more_time_button_extends_the_turn() {
    let world = World::new().with_public_url(ORIGIN);
    let path = sale(&world, 1).await;
    let mut ann = joined(&world, &path).await;
    advance_in_steps(&world, 60).await;
    assert!(ann.open(&path).await.contains("data-left=\"540\""), "{}", ann.page.html);
    assert!(ann.submit(&format!("{path}/stay"), &[]).await.contains("data-left=\"600\""), "{}", ann.page.html);
}

#[tokio::test(start_paused = true)]
async fn more_time_button_extends_the_hold() {
    let world = World::new().with_public_url(ORIGIN);
    let path = sale(&world, 1).await;
    let mut ann = joined(&world, &path).await;
    let action = format!("/holds/{}/extend", ann.submit(&format!("{path}/hold"), &[("quantity", "1")]).await.hold());
    advance_in_steps(&world, 60).await;
    assert!(ann.open(&path).await.contains("data-left=\"240\""), "{}", ann.page.html);
    assert!(ann.submit(&action, &[]).await.contains("data-left=\"300\""), "{}", ann.page.html);
}
