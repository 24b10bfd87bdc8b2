//! Reserved seats: channel seats, which need an access code, and wheelchair spaces.

use crate::support::browser::{Browser, ORIGIN};
use crate::support::{START, World};
use http::StatusCode;
use serde_json::{Value, json};
use std::time::Duration;
use vestibule_cluster::seams::Clock;

fn no_queue() -> Value {
    json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z"})
}

/// A venue whose first row is reserved for the press. Returns the organiser's token and the showtime.
async fn with_press(world: &World, sale: Value) -> (String, String) {
    let showtime = world.showtime(sale).await;
    let token = world.organizer().await;
    let kept = json!({"seats": ["Stalls-A-1", "Stalls-A-2", "Stalls-A-3"], "reason": "press", "channel": "press"});
    world.post(&format!("/showtimes/{showtime}/blocks")).token(&token).json(kept).send().await.expect(StatusCode::OK);
    (token, showtime)
}

async fn code_for(world: &World, token: &str, showtime: &str, channel: &str) -> Value {
    let codes = format!("/showtimes/{showtime}/channels/{channel}/codes");
    world.post(&codes).token(token).json(json!({})).send().await.expect(StatusCode::CREATED)
}

#[tokio::test(start_paused = true)]
async fn channel_name_alone_grants_no_access() {
    let world = World::new();
    let (token, showtime) = with_press(&world, no_queue()).await;
    let holds = format!("/showtimes/{showtime}/holds");
    let guest = world.guest().await;
    let hold =
        async |token: &str, key: &str, body: Value| world.post(&holds).token(token).key(key).json(body).send().await;

    let seat = |number: u32| json!([format!("Stalls-A-{number}")]);
    let named = json!({"seats": seat(1), "channel": "press"});
    hold(&guest, "1", named.clone()).await.expect_problem(403, "code_required");
    hold(&guest, "2", json!({"seats": seat(1), "channel": "club"})).await.expect_problem(403, "code_required");
    hold(&guest, "3", json!({"seats": seat(1)})).await.expect_problem(409, "seats_unavailable");

    let made = code_for(&world, &token, &showtime, "press").await;
    assert_eq!((&made["channel"], &made["expiresAt"]), (&"press".into(), &"2026-12-24T18:30:00Z".into()));
    let code = made["code"].as_str().unwrap();
    assert!(!made["url"].as_str().unwrap().contains("press"), "{made}");
    hold(&guest, "4", json!({"seats": seat(1), "code": code})).await.expect(StatusCode::CREATED);
    hold(&guest, "5", json!({"seats": seat(2), "code": code, "channel": "press"})).await.expect(StatusCode::CREATED);
    hold(&guest, "6", json!({"seats": seat(3), "code": code, "channel": "club"}))
        .await
        .expect_problem(403, "no_such_code");
    let block = json!({"seats": ["Stalls-B-1"], "reason": "Club", "channel": "club"});
    world.ok(&token, &format!("POST /showtimes/{showtime}/blocks"), block).await;
    let other = code_for(&world, &token, &showtime, "club").await["code"].clone();
    hold(&guest, "7", json!({"seats": seat(3), "code": other})).await.expect_problem(409, "seats_unavailable");

    // The organisation's own staff need no code. Staff of other organisations are treated as buyers.
    let theirs = world.gateway.organizer_token("Globe").await.unwrap().token;
    hold(&theirs, "8", json!({"seats": seat(3), "channel": "press"})).await.expect_problem(403, "code_required");
    hold(&token, "9", json!({"seats": seat(3), "channel": "press"})).await.expect(StatusCode::CREATED);
}

#[tokio::test(start_paused = true)]
async fn staff_keep_privileges_through_queue() {
    let world = World::new();
    let (token, showtime) = with_press(&world, json!({"opensAt": "2026-11-20T09:00:00Z"})).await;
    let entries = format!("/showtimes/{showtime}/queue/entries");
    let ticket = world.post(&entries).token(&token).send().await.expect(StatusCode::CREATED);
    world.advance(Duration::from_secs(1)).await;
    // Claims with the ticket token, which was made from the organiser's.
    let claim = format!("{entries}/{}/claim", ticket["ticketId"].as_str().unwrap());
    let claimed = world.post(&claim).token(ticket["ticketToken"].as_str().unwrap()).send().await.expect(StatusCode::OK);
    let body = json!({"best": {"quantity": 3}, "channel": "press"});
    let holds = world.post(&format!("/showtimes/{showtime}/holds")).key("1");
    holds.token(claimed["admissionToken"].as_str().unwrap()).json(body).send().await.expect(StatusCode::CREATED);
}

#[tokio::test(start_paused = true)]
async fn access_codes_are_created_by_staff_and_expire() {
    let world = World::new();
    let (token, showtime) = with_press(&world, no_queue()).await;
    let codes = format!("/showtimes/{showtime}/channels/press/codes");
    let theirs = world.gateway.organizer_token("Globe").await.unwrap().token;
    world.post(&codes).token(&theirs).json(json!({})).send().await.expect_problem(403, "wrong_organisation");
    world.post(&codes).token(&world.guest().await).json(json!({})).send().await.expect_problem(403, "wrong_role");
    for (path, body) in
        [(codes.clone(), json!({"expiresAt": "2026-11-20T09:00:00Z"})), (codes.replace("press", "%0A"), json!({}))]
    {
        world.post(&path).token(&token).json(body).send().await.expect_problem(422, "out_of_bounds");
    }

    // An empty body is enough.
    let bare = world.post(&codes).token(&token).send().await.expect(StatusCode::CREATED);
    assert_eq!(bare, code_for(&world, &token, &showtime, "press").await);

    let soon = json!({"expiresAt": "2026-11-20T09:10:00Z"});
    let made = world.post(&codes).token(&token).json(soon.clone()).send().await.expect(StatusCode::CREATED);
    // Every gateway makes the same code, and accepts it.
    let other = world.another_gateway();
    assert_eq!(
        other.post(&codes).token(&token).json(soon).send().await.expect(StatusCode::CREATED)["code"],
        made["code"]
    );
    let hold = async |seat: &str| {
        let body = json!({"seats": [seat], "code": made["code"]});
        other.post(&format!("/showtimes/{showtime}/holds")).token(&other.guest().await).key("1").json(body).send().await
    };
    hold("Stalls-A-1").await.expect(StatusCode::CREATED);
    world.advance(Duration::from_secs(600)).await;
    hold("Stalls-A-2").await.expect_problem(403, "no_such_code");
}

#[tokio::test(start_paused = true)]
async fn a_link_with_a_code_opens_its_seats_on_the_page() {
    let world = World::new().with_public_url(ORIGIN);
    let (token, showtime) = with_press(&world, no_queue()).await;
    let path = format!("/showtimes/{showtime}");
    let mut ann = Browser::new(&world);
    let is_free = |ann: &Browser<'_>| {
        ann.page.html.split("<label").any(|l| l.contains("value=\"Stalls-A-2\"") && !l.contains(" hidden"))
    };
    ann.open(&path).await.expect(200, "seats");
    assert!(!is_free(&ann) && ann.page.contains("name=\"code\""), "{}", ann.page.html);
    ann.open(&format!("{path}?code=press-0000")).await.expect(200, "seats");
    assert!(!is_free(&ann) && ann.page.contains("This code isn’t valid for this event."), "{}", ann.page.html);

    let made = code_for(&world, &token, &showtime, "press").await;
    let link = made["url"].as_str().unwrap().strip_prefix(ORIGIN).unwrap();
    ann.open(link).await.expect(200, "seats");
    // The final URL does not contain the code.
    assert_eq!(ann.path, path);
    assert!(
        is_free(&ann) && ann.page.contains("data-opened=\"0 1 2\"") && ann.page.contains("unlocked reserved seats"),
        "{}",
        ann.page.html
    );
    ann.submit(&format!("{path}/hold"), &[("seats", "Stalls-A-2")]).await.expect(200, "seats");
    assert!(ann.page.contains("data-seat=\"Stalls-A-2\""), "{}", ann.page.html);

    // The script of the page does not send the channel.
    let cookies: Vec<String> = ann.cookies.iter().map(|(name, value)| format!("{name}={value}")).collect();
    let call = world.post(&format!("/showtimes/{showtime}/holds")).key("1").header("cookie", &cookies.join("; "));
    let call = call.header("origin", ORIGIN).json(json!({"seats": ["Stalls-A-1"]}));
    call.send().await.expect(StatusCode::CREATED);
    // If no other seats are left, the page still shows these.
    let rest = ["Stalls-B-1", "Stalls-B-2", "Stalls-B-3", "Circle-A-1", "Circle-A-2", "Circle-A-3", "Circle-A-4"];
    let rest = json!({"seats": rest, "reason": "x"});
    world.post(&format!("{path}/blocks")).token(&token).json(rest).send().await.expect(StatusCode::OK);
    world.advance(Duration::from_secs(400)).await;
    ann.open(&path).await.expect(200, "seats");
    assert!(is_free(&ann), "{}", ann.page.html);
}

/// A venue with three seats: a wheelchair space, a companion seat, another one.
fn accessible_venue() -> Value {
    let seat = |number: i32, ours: Value| {
        let position = json!({"x": 10 * number, "y": 0});
        json!({"seat_guid": number.to_string(), "seat_number": number.to_string(), "position": position, "category": "Stalls", "x-vestibule": ours})
    };
    let seats = [seat(1, json!({"wheelchair": true})), seat(2, json!({"companion": true})), seat(3, json!({}))];
    let row = json!({"row_number": "A", "position": {"x": 0, "y": 0}, "seats": seats});
    let zone = json!({"name": "Stalls", "position": {"x": 0, "y": 0}, "rows": [row]});
    let plan = json!({"name": "Hall", "categories": [{"name": "Stalls"}, {"name": "Circle"}], "zones": [zone], "size": {"width": 9, "height": 9}});
    json!({"name": "Theatre Royal", "city": "London", "country": "GB", "plan": plan})
}

#[tokio::test(start_paused = true)]
async fn wheelchair_spaces_need_confirmation_until_day_before() {
    let world = World::new();
    let showtime = world.showtime_in(accessible_venue(), no_queue()).await;
    let path = format!("/showtimes/{showtime}");
    let holds = format!("/showtimes/{showtime}/holds");
    let token = world.organizer().await;
    let hours = async || world.get(&path).send().await.expect(StatusCode::OK)["sale"]["accessibleOpensHours"].clone();
    let hold = async |body: Value| {
        let answer = world.post(&holds).token(&world.guest().await).key("1").json(body).send().await;
        if answer.status == StatusCode::CREATED {
            // Lets the hold expire for the next call.
            world.advance(Duration::from_secs(400)).await;
        }
        answer
    };
    assert_eq!(hours().await, 24);
    let refused = hold(json!({"seats": ["Stalls-A-2", "Stalls-A-3"]})).await.expect_problem(422, "need_not_stated");
    assert_eq!(refused["seats"], json!(["Stalls-A-2"]));
    hold(json!({"seats": ["Stalls-A-3"]})).await.expect(StatusCode::CREATED);
    hold(json!({"seats": ["Stalls-A-1", "Stalls-A-2"], "accessible": true})).await.expect(StatusCode::CREATED);
    hold(json!({"best": {"quantity": 1}, "accessible": true})).await.expect_problem(400, "malformed_request");

    // Adding seats to a hold needs the confirmation too.
    let ann = world.guest().await;
    let key = "2";
    let held = world.post(&holds).token(&ann).key(key).json(json!({"seats": ["Stalls-A-3"]})).send().await;
    let held = format!("/holds/{}", held.expect(StatusCode::CREATED)["holdId"].as_str().unwrap());
    let grow = async |key: &str, add: Value| {
        world.call("PATCH", &held).token(&ann).key(key).json(json!({"add": add})).send().await
    };
    let refused = grow("3", json!({"seats": ["Stalls-A-2"]})).await.expect_problem(422, "need_not_stated");
    assert_eq!(refused["field"], "add");
    grow("4", json!({"seats": ["Stalls-A-2"], "accessible": true})).await.expect(StatusCode::OK);
    world.advance(Duration::from_secs(400)).await;

    // The setting can be changed, and stays if a change does not name it.
    let change = async |body: Value| world.call("PATCH", &format!("{path}/sale")).token(&token).json(body).send().await;
    assert_eq!(change(json!({"holdSeconds": 300})).await.expect(StatusCode::OK)["accessibleOpensHours"], 24);
    change(json!({"accessibleOpensHours": 9_000})).await.expect_problem(422, "out_of_bounds");
    assert_eq!(
        change(json!({"accessibleOpensHours": null})).await.expect(StatusCode::OK)["accessibleOpensHours"],
        Value::Null
    );
    let bob = world.guest().await;
    let again = async || world.post(&holds).token(&bob).key("5").json(json!({"seats": ["Stalls-A-1"]})).send().await;
    let first = again().await.expect(StatusCode::CREATED);
    assert_eq!(change(json!({"accessibleOpensHours": 48})).await.expect(StatusCode::OK)["accessibleOpensHours"], 48);
    assert_eq!(hours().await, 48);
    assert_eq!(again().await.expect(StatusCode::CREATED)["holdId"], first["holdId"], "a retry gets its first answer");

    // The show is on 24 December, 18:30.
    let until = 34 * 24 * 3_600 + 9 * 3_600 + 1_800 - 48 * 3_600;
    let now = (world.clock.now().0 - START) / 1_000;
    world.advance(Duration::from_secs(until - now - 60)).await;
    hold(json!({"seats": ["Stalls-A-1"]})).await.expect_problem(422, "need_not_stated");
    world.advance(Duration::from_secs(60)).await;
    hold(json!({"seats": ["Stalls-A-1"]})).await.expect(StatusCode::CREATED);
}

#[tokio::test(start_paused = true)]
async fn page_asks_to_confirm_accessibility_need() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime_in(accessible_venue(), no_queue()).await;
    let path = format!("/showtimes/{showtime}");
    let mut ann = Browser::new(&world);
    assert!(ann.open(&path).await.expect(200, "seats").contains("Wheelchair-accessible seats"));
    let hold = format!("{path}/hold");
    ann.submit(&hold, &[("seats", "Stalls-A-1")]).await.expect(422, "seats");
    assert!(ann.page.contains("That seat is reserved for wheelchair users"), "{}", ann.page.html);
    ann.submit(&hold, &[("seats", "Stalls-A-1"), ("accessible", "true")]).await.expect(200, "seats");
    assert!(ann.page.contains("data-seat=\"Stalls-A-1\""), "{}", ann.page.html);
}

#[tokio::test(start_paused = true)]
async fn revoked_code_opens_no_seats() {
    let it = crate::sales::runs::open().await;
    it.ok("POST ~/blocks", json!({"seats": ["Stalls-A-1"], "reason": "Press", "channel": "press"})).await;
    let issue = async || it.ok("POST ~/channels/press/codes", json!({})).await["code"].take();
    let old = issue().await;
    it.ok("DELETE ~/channels/press/codes", serde_json::Value::Null).await;
    for (code, works) in [(old, false), (issue().await, true)] {
        let (_, held) =
            crate::support::checkout::hold(&it.world, &it.sales[0], json!({"seats": ["Stalls-A-1"], "code": code}))
                .await;
        assert_eq!(held.status.is_success(), works, "{}", held.json());
    }
}

#[tokio::test(start_paused = true)]
async fn code_and_link_follow_replacements_until_they_are_revoked() {
    let mut it = crate::sales::runs::open().await;
    it.ok("POST ~/blocks", json!({"seats": ["Stalls-A-1"], "reason": "Press", "channel": "press"})).await;
    let made = it.ok("POST ~/channels/press/codes", json!({})).await;
    let link = made["url"].as_str().unwrap().strip_prefix(ORIGIN).unwrap();
    // A sale that has buyers does not redirect by itself.
    it.sell(json!({"seats": ["Stalls-B-1"]})).await;
    it.replace().await;
    it.replace().await;

    let mut ann = Browser::new(&it.world);
    assert!(ann.open(link).await.expect(200, "seats").contains("unlocked reserved seats"));
    assert_eq!(ann.path, format!("/showtimes/{}", it.sales[2]));
    ann.submit(&format!("{}/hold", ann.path), &[("seats", "Stalls-A-1")]).await.expect(200, "seats");
    assert!(ann.page.contains("data-seat=\"Stalls-A-1\""), "{}", ann.page.html);

    it.ok("DELETE ~/channels/press/codes", Value::Null).await;
    assert!(Browser::new(&it.world).open(link).await.contains("This code isn’t valid"));
    it.replace().await;
    assert!(Browser::new(&it.world).open(link).await.contains("This code isn’t valid"));
}

#[tokio::test(start_paused = true)]
async fn unlocked_seats_need_no_presale_code() {
    let it = crate::sales::runs::open().await;
    it.ok("PATCH ~/entry", json!({"admits": "invited"})).await;
    it.ok("POST ~/blocks", json!({"seats": ["Stalls-A-1"], "reason": "Press", "channel": "press"})).await;
    let made = it.ok("POST ~/channels/press/codes", json!({})).await;
    let path = format!("/showtimes/{}", it.sales[0]);
    let mut ann = Browser::new(&it.world);
    assert!(ann.open(&path).await.contains("data-gated"));

    let page = ann.open(made["url"].as_str().unwrap().strip_prefix(ORIGIN).unwrap()).await;
    assert!(page.contains("unlocked reserved seats") && !page.contains("data-gated"), "{}", page.html);
    ann.submit(&format!("{path}/hold"), &[("seats", "Stalls-A-1")]).await.expect(200, "seats");
    assert!(ann.page.contains("data-seat=\"Stalls-A-1\""), "{}", ann.page.html);
}

#[tokio::test(start_paused = true)]
async fn holds_take_the_notations_of_the_search_and_the_dashboard_counts_them() {
    let it = crate::sales::runs::open().await;
    let dashboard = format!("/organiser/showtimes/{}", it.sales[0]);
    let holds = format!("{dashboard}/seats");
    let mut staff = crate::support::browser::signed_in(&it.world, "Theatre Royal").await;
    staff.open(&holds).await;
    let page =
        staff.submit(&holds, &[("words", "Stalls B3\nStalls Row A Seat 2"), ("reason", "Press"), ("do", "keep")]).await;
    assert!(page.contains("Stalls A 2") && page.contains("Stalls B 3"), "{}", page.html);
    assert!(staff.open(&dashboard).await.contains("plus 2 on hold"));
}
