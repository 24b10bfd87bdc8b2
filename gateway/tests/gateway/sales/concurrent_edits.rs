//! Concurrent edits by two staff members: a showtime goes on sale only once, and neither user overwrites the other's
//! changes.

use crate::support;
use crate::support::browser::{ORIGIN, signed_in};
use crate::support::checkout::{buy_as, hold};
use crate::support::{InjectedFault, World, eur, venue};
use http::StatusCode;
use serde_json::{Value, json};
use std::time::Duration;

const ORGANISATION: &str = "Theatre Royal";

/// Makes a venue and an event, and returns the body of a showtime that sells at once.
pub(crate) async fn planned(world: &World, token: &str) -> Value {
    let test_venue = world.post("/venues").token(token).json(venue()).send().await.expect(StatusCode::CREATED);
    let event = world.post("/events").token(token).json(json!({"title": "Hamlet"})).send().await;
    json!({
        "eventId": event.expect(StatusCode::CREATED)["eventId"],
        "venueId": test_venue["venueId"],
        "startsAt": "2026-12-24T19:30:00Z",
        "prices": {"Stalls": eur(5_000), "Circle": eur(2_500)},
        "sale": {"opensAt": "2026-11-20T09:00:00Z", "method": "passthrough"},
    })
}

/// Returns the JSON body with these fields overridden.
pub(crate) fn with(body: &Value, more: Value) -> Value {
    let mut body = body.clone();
    body.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
    body
}

async fn create(world: &World, token: &str, body: &Value) -> support::TestResponse {
    world.post("/showtimes").token(token).json(body.clone()).send().await
}

pub(crate) async fn created(world: &World, token: &str, body: &Value) -> String {
    create(world, token, body).await.expect(StatusCode::CREATED)["showtimeId"].as_str().unwrap().to_owned()
}

async fn buy(world: &World, showtime: &str, wanted: Value) -> String {
    buy_as(world, showtime, wanted, json!({"email": "ann@example.org"})).await
}

#[tokio::test(start_paused = true)]
async fn duplicate_showtime_is_rejected() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let body = planned(&world, &token).await;
    let first = created(&world, &token, &body).await;

    let problem = create(&world, &token, &body).await.expect_problem(409, "venue_taken");
    assert_eq!(problem["showtimes"], json!([{"showtimeId": first, "startsAt": "2026-12-24T19:30:00Z"}]));
    // An API client may schedule a tour every half hour. The overlap check is opt-in.
    let later = with(&body, json!({"startsAt": "2026-12-24T20:00:00Z"}));
    create(&world, &token, &with(&later, json!({"alongside": []}))).await.expect_problem(409, "venue_taken");
    created(&world, &token, &later).await;
    // Neither a matinee nor a showtime in another hall is a conflict.
    created(&world, &token, &with(&body, json!({"startsAt": "2026-12-24T15:00:00Z"}))).await;
    let hall = world.post("/venues").token(&token).json(venue()).send().await.expect(StatusCode::CREATED);
    created(&world, &token, &with(&body, json!({"venueId": hall["venueId"]}))).await;

    // Two users publish the same date simultaneously. The second gets a conflict.
    let evening = with(&body, json!({"draft": true, "startsAt": "2026-12-27T19:30:00Z"}));
    let ann = created(&world, &token, &evening).await;
    let bob = created(&world, &token, &evening).await;
    let publish = async |id: &str, body: Value| {
        world.post(&format!("/showtimes/{id}/publish")).token(&token).json(body).send().await
    };
    let answers = futures::join!(publish(&ann, json!({})), publish(&bob, json!({})));
    let mut codes = [answers.0.status.as_u16(), answers.1.status.as_u16()];
    codes.sort_unstable();
    assert_eq!(codes, [200, 409]);
    let (winner, loser) = if answers.0.status == 200 { (ann, bob) } else { (bob, ann) };
    publish(&loser, json!({"alongside": ["showtime_7"]})).await.expect_problem(404, "no_such_showtime");
    publish(&loser, json!({"alongside": [winner]})).await.expect(StatusCode::OK);
}

/// Tickets from the replaced sale stay valid, and their seats are not sold again.
#[tokio::test(start_paused = true)]
async fn replacement_sale_preserves_sold_seats() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let body = planned(&world, &token).await;
    let old = created(&world, &token, &body).await;
    let order = buy(&world, &old, json!({"seats": ["Stalls-A-1"]})).await;
    buy(&world, &old, json!({"area": "Standing", "quantity": 2})).await;
    hold(&world, &old, json!({"seats": ["Stalls-B-3"]})).await.1.expect(StatusCode::CREATED);
    let press = json!({"seats": ["Circle-A-1"], "reason": "press", "channel": "Press"});
    world.post(&format!("/showtimes/{old}/blocks")).token(&token).json(press).send().await.expect(StatusCode::OK);

    let right = with(&body, json!({"prices": {"Stalls": eur(9_000), "Circle": eur(2_500)}, "replaces": [old]}));
    let new = created(&world, &token, &right).await;
    let seats = world.actual_seats(&new);
    for (seat, state) in [("Stalls-A-1", "blocked"), ("Stalls-B-3", "blocked"), ("Circle-A-1", "blocked")] {
        assert_eq!(seats["states"][seat], state, "{seat}");
    }
    assert_eq!([&seats["counts"]["available"], &seats["areas"]["Standing"]["available"]], [&json!(7), &json!(3)]);
    hold(&world, &old, json!({"seats": ["Stalls-A-2"]})).await.1.expect_problem(409, "wrong_queue_state");
    hold(&world, &new, json!({"seats": ["Stalls-A-1"]})).await.1.expect_problem(409, "seats_unavailable");
    hold(&world, &new, json!({"seats": ["Stalls-A-2"]})).await.1.expect(StatusCode::CREATED);

    world.advance(Duration::from_secs(10)).await;
    let mut visitor = support::browser::Browser::new(&world);
    let page = visitor.open(&format!("/showtimes/{old}")).await;
    assert!(page.contains("now sold on a new page") && page.contains(&new), "{}", page.html);

    // The old sale stays ended, and a sold seat goes back on sale only after its refund.
    let open = world.post(&format!("/showtimes/{old}/queue/open")).token(&token).send().await;
    assert_eq!(open.expect_problem(409, "replaced")["showtimeId"], new);
    let release = async || {
        let seats = json!({"seats": ["Stalls-A-1"]});
        world.post(&format!("/showtimes/{new}/blocks/release")).token(&token).json(seats).send().await
    };
    assert_eq!(release().await.expect_problem(409, "seats_unavailable")["seats"], json!(["Stalls-A-1"]));
    let refund =
        world.post(&format!("/orders/{order}/refunds")).token(&token).key("refund").json(json!({"reason": "ill"}));
    refund.send().await.expect(StatusCode::ACCEPTED);
    release().await.expect(StatusCode::OK);
    hold(&world, &new, json!({"seats": ["Stalls-A-1"]})).await.1.expect(StatusCode::CREATED);

    // Buyers see only the new sale; staff see both guest lists.
    let mut ann = signed_in(&world, ORGANISATION).await;
    let event = ann.open(&format!("/events/{}", body["eventId"].as_str().unwrap())).await.html.clone();
    assert!(event.contains(&new) && !event.contains(&old), "{event}");
    assert!(ann.open(&format!("/organiser/showtimes/{new}/guests")).await.contains(&format!("{old}/guests")));
    assert!(ann.open(&format!("/organiser/showtimes/{new}/seats")).await.contains("Sold in the earlier listing"));
    let console = ann.open(&format!("/organiser/showtimes/{old}")).await.html.clone();
    assert!(console.contains("This listing has been replaced") && !console.contains("value=\"open\""), "{console}");
    world.cluster.audit();
}

/// The gateway fails after each step in turn, and a retry completes the work. No seat is ever on sale in both
/// showtimes.
#[tokio::test(start_paused = true)]
async fn replacement_resumes_after_failure_at_any_step() {
    let mut stopped = 0;
    for good in 0.. {
        let world = World::new().with_public_url(ORIGIN);
        let token = world.organizer().await;
        let body = planned(&world, &token).await;
        let old = created(&world, &token, &body).await;
        buy(&world, &old, json!({"seats": ["Stalls-A-1"]})).await;
        buy(&world, &old, json!({"area": "Standing", "quantity": 5})).await;
        let draft = created(&world, &token, &with(&body, json!({"draft": true}))).await;
        let publish = format!("/showtimes/{draft}/publish");
        let replaces = json!({"replaces": [old]});
        *world.cluster.injected_fault.lock() = Some((good, InjectedFault::LostReply));
        let answer = world.post(&publish).token(&token).key("one").json(replaces.clone()).send().await;
        if answer.status == StatusCode::OK {
            break;
        }
        stopped += 1;
        let new = world.post(&publish).token(&token).key("one").json(replaces).send().await.expect(StatusCode::OK);
        let seats = world.actual_seats(new["showtimeId"].as_str().unwrap());
        assert_eq!(seats["states"]["Stalls-A-1"], "blocked", "after {good}");
        assert_eq!(seats["areas"]["Standing"]["available"], 0, "after {good}");
    }
    assert_eq!(stopped, 6, "schedule, mark and close the old sale, then create, set up and activate the new one");
}

#[tokio::test(start_paused = true)]
async fn review_prompts_about_overlapping_showtime() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let body = planned(&world, &token).await;
    let old = created(&world, &token, &body).await;
    let later = json!({"draft": true, "sale": {"opensAt": "2026-12-01T10:00:00Z", "method": "fifo"}});
    let draft = created(&world, &token, &with(&body, later)).await;
    let mut ann = signed_in(&world, ORGANISATION).await;
    let publish = format!("/organiser/drafts/{draft}/publish");
    ann.open(&format!("/organiser/drafts/{draft}/review")).await.expect(200, "planner");
    assert!(ann.page.contains("This venue already has a performance at that time. Replace it?"), "{}", ann.page.html);
    ann.submit(&publish, &[]).await.expect(409, "planner");
    let field = format!("other-{old}");
    assert!(ann.page.contains(&format!("name=\"{field}\" value=\"replace\"")), "{}", ann.page.html);
    ann.submit(&publish, &[(&field, "replace")]).await.expect(200, "console");
    assert!(ann.page.contains("go on sale automatically"), "{}", ann.page.html);
    let status = world.get(&format!("/showtimes/{old}/queue")).send().await.expect(StatusCode::OK);
    assert_eq!(status["state"], "closed");
    world.advance(Duration::from_secs(10)).await;
    let page = ann.open(&format!("/showtimes/{old}")).await;
    // The new sale is in the old one's group, so it has another id than its draft.
    let new = world.get(&format!("/showtimes/{draft}")).send().await.expect(StatusCode::OK)["showtimeId"].take();
    assert!(page.contains(&format!("data-showtime={new}")), "the old page shows the new showtime: {}", page.html);
}

/// The planned opening passes while the review is open.
#[tokio::test(start_paused = true)]
async fn passed_opening_time_needs_confirmation() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let body = planned(&world, &token).await;
    let sale = json!({"draft": true, "sale": {"opensAt": "2026-11-20T09:30:00Z", "method": "draw"}});
    let draft = created(&world, &token, &with(&body, sale)).await;
    let mut ann = signed_in(&world, ORGANISATION).await;
    let publish = format!("/organiser/drafts/{draft}/publish");
    ann.open(&format!("/organiser/drafts/{draft}/review")).await.expect(200, "planner");
    world.jump(Duration::from_secs(40 * 60));
    let by_json = world.post(&format!("/showtimes/{draft}/publish")).token(&token);
    assert_eq!(by_json.send().await.expect_problem(409, "opening_passed")["field"], "sale.opensAt");
    ann.submit(&publish, &[("presale", "1")]).await.expect(409, "planner");
    assert!(ann.page.html.contains(r#"name="presale" value="1" checked"#));
    assert!(
        ann.page.contains("The on-sale time has passed") && ann.page.contains("Publish and go on sale now"),
        "{}",
        ann.page.html
    );
    assert!(ann.page.contains("the queue will be first come"), "{}", ann.page.html);
    ann.submit(&publish, &[]).await.expect(200, "console");
    assert!(ann.page.contains("tickets are on sale"), "{}", ann.page.html);

    // Saving an opening time that has already passed means "open immediately".
    let now = with(&body, json!({"draft": true, "startsAt": "2026-12-26T19:30:00Z"}));
    let draft = created(&world, &token, &now).await;
    world.post(&format!("/showtimes/{draft}/publish")).token(&token).send().await.expect(StatusCode::OK);
}

#[tokio::test(start_paused = true)]
async fn draw_opened_early_shows_original_time() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let sale = json!({"sale": {"opensAt": "2026-11-21T09:00:00Z", "method": "draw"}});
    let id = created(&world, &token, &with(&planned(&world, &token).await, sale)).await;
    for _ in 0..2 {
        let open = world.post(&format!("/showtimes/{id}/queue/open")).token(&token).key("open");
        assert_eq!(open.send().await.expect(StatusCode::OK)["state"], "open");
    }
    let draw = world.get(&format!("/showtimes/{id}/queue/draw")).send().await.expect(StatusCode::OK);
    assert_eq!(draw["movedFrom"], "2026-11-21T09:00:00Z", "{draw}");
}

/// Ann postpones the opening. Bob changes another field on a stale page.
#[tokio::test(start_paused = true)]
async fn stale_page_does_not_revert_settings() {
    let world = World::new().with_public_url(ORIGIN);
    let sale = json!({"method": "fifo", "opensAt": "2026-11-21T09:00:00Z"});
    let showtime = world.showtime(sale).await;
    let mut ann = signed_in(&world, ORGANISATION).await;
    let mut bob = signed_in(&world, ORGANISATION).await;
    let console = format!("/organiser/showtimes/{showtime}");
    let path = format!("{console}/sale");
    let sale = async || world.get(&format!("/showtimes/{showtime}")).send().await.expect(StatusCode::OK);
    let form = |opens: &'static str, seats: &'static str| {
        [("opens", opens), ("closes", "2026-12-24T18:30"), ("seats", seats), ("choose", "10"), ("minutes", "5")]
    };
    ann.open(&path).await;
    bob.open(&path).await;
    ann.submit(&path, &form("2026-11-22T09:00", "6")).await.expect(200, "other");
    bob.submit(&path, &form("2026-11-21T09:00", "4")).await.expect(200, "other");
    let now = sale().await["sale"].clone();
    assert_eq!([&now["opensAt"], &now["maxSeatsPerBuyer"]], [&json!("2026-11-22T09:00:00Z"), &json!(4)]);

    // Conflicts are detected for the queue message, and for an action meant for another state.
    let status = async || world.get(&format!("/showtimes/{showtime}/queue")).send().await.expect(StatusCode::OK);
    let [pace, message, line] = ["pace", "message", "line"].map(|part| format!("{console}/{part}"));
    ann.open(&console).await;
    bob.open(&console).await;
    ann.submit(&pace, &[("rate", "40"), ("inside", "500")]).await.expect(200, "console");
    ann.submit(&message, &[("text", "Doors at seven")]).await.expect(200, "console");
    bob.submit(&pace, &[("rate", "600"), ("inside", "90")]).await.expect(200, "console");
    assert_eq!(status().await["ratePerMinute"], 40);
    bob.open(&console).await;
    ann.submit(&message, &[("text", "Doors at eight")]).await.expect(200, "console");
    bob.submit(&message, &[("text", "Welcome")]).await.expect(412, "console");
    assert!(bob.page.contains("Doors at eight") && bob.page.contains(">Welcome<"), "{}", bob.page.html);
    assert_eq!(status().await["message"], "Doors at eight");
    bob.submit(&message, &[("text", "Welcome")]).await.expect(200, "console");
    ann.open(&console).await;
    ann.submit(&line, &[("order", "close")]).await.expect(200, "console");
    bob.submit(&line, &[("order", "open")]).await.expect(412, "console");
    assert_eq!(status().await["state"], "closed", "Bob's page did not show that the sale has ended");
}

#[tokio::test(start_paused = true)]
async fn stale_page_does_not_overwrite_emails_or_blocks() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z"})).await;
    let order = buy(&world, &showtime, json!({"seats": ["Circle-A-1"]})).await;
    let mut ann = signed_in(&world, ORGANISATION).await;
    let mut bob = signed_in(&world, ORGANISATION).await;
    let path = format!("/organiser/orders/{order}");
    let address = format!("{path}/address");
    ann.open(&path).await;
    bob.open(&path).await;
    ann.submit(&address, &[("email", "right@example.org"), ("name", "")]).await.expect(200, "other");
    bob.submit(&address, &[("email", "ann@example.org"), ("name", "Ann Byrne")]).await.expect(200, "other");
    assert!(
        bob.page.contains("value=\"right@example.org\"") && bob.page.contains("value=\"Ann Byrne\""),
        "{}",
        bob.page.html
    );

    let path = format!("/organiser/showtimes/{showtime}/seats");
    ann.open(&path).await;
    bob.open(&path).await;
    let keep = |reason: &'static str| [("words", "Stalls A 1-2"), ("reason", reason), ("channel", ""), ("do", "keep")];
    let twice = ann.fill(&path, &keep("press"));
    for _ in 0..2 {
        assert_eq!(ann.send_once("POST", &path, twice.clone()).await.status, 303, "a resubmission redirects");
    }
    bob.submit(&path, &keep("cameras")).await.expect(412, "other");
    assert!(bob.page.contains("<bdi>press</bdi>") && bob.page.contains("value=\"cameras\""), "{}", bob.page.html);
    bob.submit(&path, &keep("cameras")).await.expect(409, "other");
    bob.submit(&path, &[("overlap", "move")]).await.expect(200, "other");
    // Ann's page still shows the seats as blocked for the press.
    let release = [("words", "Stalls A 1"), ("reason", ""), ("channel", ""), ("do", "release")];
    ann.submit(&path, &release).await.expect(412, "other");
    assert_eq!(world.actual_seats(&showtime)["states"]["Stalls-A-1"], "blocked");
    ann.submit(&path, &release).await.expect(200, "other");
    assert_eq!(world.actual_seats(&showtime)["states"]["Stalls-A-1"], "available");
}

#[tokio::test(start_paused = true)]
async fn overlapping_block_needs_confirmation_and_copy_keeps_both() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let id = created(&world, &token, &planned(&world, &token).await).await;
    let block = async |reason: &str| {
        let body = json!({"seats": ["Stalls-A-1"], "reason": reason});
        world.post(&format!("/showtimes/{id}/blocks")).token(&token).json(body).send().await.expect(StatusCode::OK)
    };
    block("Fire officer").await;
    assert_eq!(block("Sponsor").await["moved"], json!({"Stalls-A-1": "Fire officer"}));
    let kept = async |id: &str| {
        let blocks = world.get(&format!("/showtimes/{id}/blocks")).token(&token).send().await.expect(StatusCode::OK);
        let blocks = blocks["items"].as_array().unwrap().iter();
        blocks.map(|it| (it["reason"].as_str().unwrap().to_owned(), it["seats"].clone())).collect::<Value>()
    };

    let mut office = signed_in(&world, ORGANISATION).await;
    let path = format!("/organiser/showtimes/{id}/seats");
    office.open(&path).await;
    office.submit(&path, &[("words", "Stalls A 1-2"), ("reason", "Press"), ("do", "keep")]).await;
    assert!(office.page.html.contains("name=\"overlap\""), "{}", office.page.html);
    assert_eq!(kept(&id).await, json!({"Sponsor": ["Stalls-A-1"]}));
    office.submit(&path, &[("overlap", "leave")]).await;
    let both = json!({"Sponsor": ["Stalls-A-1"], "Press": ["Stalls-A-2"]});
    assert_eq!(kept(&id).await, both);

    let smaller = json!({"area": "Standing", "capacity": 4, "keptBack": 3});
    let areas = world.call("PATCH", &format!("/showtimes/{id}/areas")).token(&token).json(smaller).send().await;
    let copy = world.post(&format!("/showtimes/{id}/copy")).token(&token);
    let copy = copy.json(json!({"startsAt": "2026-12-28T19:30:00Z"})).send().await.expect(StatusCode::CREATED);
    let copy = copy["showtimeId"].as_str().unwrap();
    world.post(&format!("/showtimes/{copy}/publish")).token(&token).send().await.expect(StatusCode::OK);
    assert_eq!(kept(copy).await, both);
    let copied = world.get(&format!("/showtimes/{copy}/areas")).token(&token).send().await;
    assert_eq!(copied.json(), areas.expect(StatusCode::OK));
}

#[tokio::test(start_paused = true)]
async fn area_shrinks_to_sold_count_and_survives_restart() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let id = created(&world, &token, &planned(&world, &token).await).await;
    let places = |quantity: u32| json!({"area": "Standing", "quantity": quantity});
    buy(&world, &id, places(2)).await;
    let areas = format!("/showtimes/{id}/areas");
    let size = |capacity: u32| {
        world.call("PATCH", &areas).token(&token).json(json!({"area": "Standing", "capacity": capacity}))
    };
    size(1).send().await.expect_problem(422, "out_of_bounds");
    size(2).send().await.expect(StatusCode::OK);
    assert_eq!(hold(&world, &id, places(1)).await.1.status, 409);

    // One user blocks standing places on a page loaded before the other raised the capacity.
    let mut office = signed_in(&world, ORGANISATION).await;
    let path = format!("/organiser/showtimes/{id}/seats");
    office.open(&path).await;
    size(9).send().await.expect(StatusCode::OK);
    assert_eq!(office.submit(&format!("{path}/area"), &[("capacity", "2"), ("kept", "3")]).await.status, 200);
    size(12).send().await.expect(StatusCode::OK);
    for status in [412, 200] {
        let capacity = if status == 412 { "8" } else { "9" };
        assert_eq!(
            office.submit(&format!("{path}/area"), &[("capacity", capacity), ("kept", "3")]).await.status,
            status
        );
    }
    world.cluster.restore(world.cluster.back_up(), 7);
    buy(&world, &id, places(4)).await;
    let figures = json!({"area": "Standing", "capacity": 9, "keptBack": 3, "available": 0, "held": 0, "sold": 6});
    assert_eq!(world.get(&areas).token(&token).send().await.json()["items"], json!([figures]));
    world.cluster.audit();
}

#[tokio::test(start_paused = true)]
async fn refund_is_reported_on_its_own_day() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let id = created(&world, &token, &planned(&world, &token).await).await;
    let order = buy(&world, &id, json!({"seats": ["Stalls-A-1", "Stalls-A-2"]})).await;
    world.get(&format!("/orders/{order}/passes")).token(&token).send().await.expect(StatusCode::OK);
    world.jump(Duration::from_secs(2 * 86_400));
    let gateway = world.gateway.clone();
    tokio::spawn(async move { gateway.reconcile_payments().await });
    let token = world.organizer().await;
    for back in [json!({"seats": ["Stalls-A-2"], "reason": "ill"}), json!({"amount": eur(350), "reason": "draught"})] {
        world
            .post(&format!("/orders/{order}/refunds"))
            .token(&token)
            .key(back["reason"].as_str().unwrap())
            .json(back)
            .send()
            .await
            .expect(StatusCode::ACCEPTED);
        for _ in 0..10 {
            world.advance(Duration::from_secs(1)).await;
        }
    }
    let sales = format!("/showtimes/{id}/sales");
    let days = json!([
        {"day": "2026-11-20", "gross": eur(10_000), "returned": eur(0), "net": eur(10_000),
            "refunded": eur(0), "chargebacks": eur(0), "shortfall": eur(0)},
        {"day": "2026-11-22", "gross": eur(0), "returned": eur(5_350), "net": eur(-5_350),
            "refunded": eur(5_350), "chargebacks": eur(0), "shortfall": eur(0)},
    ]);
    assert_eq!(world.get(&sales).token(&token).send().await.json()["days"], days);
    let file = world.get(&format!("{sales}?format=csv")).token(&token).header("accept-language", "de").send().await;
    let file = String::from_utf8_lossy(&file.body).replace('"', "");
    let net: Vec<&str> = file.lines().skip(1).filter_map(|line| line.split(';').nth(7)).collect();
    assert_eq!(net, ["100,00", "-50,00", "-3,50"], "{file}");
    let mut office = signed_in(&world, ORGANISATION).await;
    let page = office.open(&format!("/organiser/showtimes/{id}/report")).await;
    let stalls = page.html.lines().find(|line| line.contains("<bdi>Stalls</bdi>")).unwrap();
    assert!(stalls.contains("53.50") && stalls.contains("46.50"), "{stalls}");
}

#[tokio::test(start_paused = true)]
async fn overlap_on_second_plan_of_hall_needs_confirmation() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let old = created(&world, &token, &planned(&world, &token).await).await;
    let later = json!({"draft": true, "sale": {"opensAt": "2026-12-01T10:00:00Z", "method": "fifo"}});
    let draft = created(&world, &token, &with(&planned(&world, &token).await, later)).await;
    let mut ann = signed_in(&world, ORGANISATION).await;
    let publish = format!("/organiser/drafts/{draft}/publish");
    ann.open(&format!("/organiser/drafts/{draft}/review")).await;
    assert!(
        ann.page.contains("a different seating plan") && !ann.page.contains("value=\"replace\""),
        "{}",
        ann.page.html
    );
    ann.submit(&publish, &[]).await.expect(409, "planner");
    ann.submit(&publish, &[(&format!("other-{old}"), "beside")]).await.expect(200, "console");
}

#[tokio::test(start_paused = true)]
async fn a_copy_of_a_replacement_has_all_places() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let body = planned(&world, &token).await;
    let old = created(&world, &token, &body).await;
    buy(&world, &old, json!({"area": "Standing", "quantity": 2})).await;
    let new = created(&world, &token, &with(&body, json!({"replaces": [old]}))).await;
    let copy = world.post(&format!("/showtimes/{new}/copy")).token(&token);
    let copy = copy.json(json!({"startsAt": "2026-12-28T19:30:00Z"})).send().await.expect(StatusCode::CREATED);
    let copy = copy["showtimeId"].as_str().unwrap();
    world.post(&format!("/showtimes/{copy}/publish")).token(&token).send().await.expect(StatusCode::OK);
    for (id, places) in [(new.as_str(), 3), (copy, 5)] {
        let areas = world.get(&format!("/showtimes/{id}/areas")).token(&token).send().await.json();
        assert_eq!(areas["items"][0]["available"], places);
    }
}
