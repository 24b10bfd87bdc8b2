//! Rooms: their management by API and form, their runs, and their queue page.

use crate::support::browser::{Browser, ORIGIN, signed_in};
use crate::support::notifications::{Receiver, RelayFixture};
use crate::support::shop::text;
use crate::support::{TestResponse, World};
use http::StatusCode;
use serde_json::{Value, json};
use std::time::Duration;

const DAY: Duration = Duration::from_secs(24 * 60 * 60);

/// A room with these settings besides its name and URL.
fn input(mut settings: Value) -> Value {
    for (name, value) in [("name", json!("Example Shop")), ("returnUrls", json!(["https://shop.example"]))] {
        settings.as_object_mut().unwrap().entry(name).or_insert(value);
    }
    settings
}

async fn organiser_call(world: &World, method: &str, path: &str, body: Value) -> TestResponse {
    let call = world.call(method, path).token(&world.organizer().await);
    if body.is_null() { call.send().await } else { call.json(body).send().await }
}

/// Creates a room, and returns its API path and its run.
async fn create(world: &World, settings: Value) -> (String, String) {
    let room = organiser_call(world, "POST", "/api/v1/rooms", input(settings)).await.expect(StatusCode::CREATED);
    (format!("/api/v1/rooms/{}", text(&room["roomId"])), text(&room["showtimeId"]))
}

async fn join(world: &World, run: &str) -> Value {
    let call = world.post(&format!("/showtimes/{run}/queue/entries"));
    call.token(&world.guest().await).send().await.expect(StatusCode::CREATED)
}

async fn status(world: &World, run: &str) -> Value {
    world.advance(Duration::from_secs(5)).await;
    world.get(&format!("/showtimes/{run}/queue")).send().await.expect(StatusCode::OK)
}

/// The shards' rows, without events and cached replies, which age out by themselves.
fn row_count(world: &World) -> usize {
    world.cluster.back_up().values().flatten().filter(|row| ![0x70, 0x71].contains(&row.key[0])).count()
}

#[tokio::test(start_paused = true)]
async fn one_call_creates_an_open_room_and_a_retry_returns_it() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let send = async || world.post("/api/v1/rooms").token(&token).key("new").json(input(json!({}))).send().await;
    let room = send().await.expect(StatusCode::CREATED);
    assert_eq!((&room["state"], &room["closesAt"]), (&json!("open"), &json!("2026-12-20T09:00:00Z")));
    assert_eq!((&room["returnUrls"], &room["idleSeconds"]), (&json!(["https://shop.example/"]), &json!(300)));
    assert_eq!((&room["admission"]["sessionSeconds"], &room["sessionTotalSeconds"]), (&json!(1_800), &json!(7_200)));
    assert_eq!(room["guardUrl"], format!("{ORIGIN}/guard/{}", text(&room["roomId"])));
    world.advance(Duration::from_secs(3)).await;
    let again = send().await;
    assert_eq!(again.header("idempotency-replayed"), "true");
    assert_eq!(again.json(), room);
    assert_eq!(organiser_call(&world, "GET", "/api/v1/rooms", Value::Null).await.json(), json!({"rooms": [room]}));
    let other = world.gateway.organizer_token("Opera").await.unwrap().token;
    assert_eq!(world.get("/api/v1/rooms").token(&other).send().await.json(), json!({"rooms": []}));
}

#[tokio::test(start_paused = true)]
async fn invalid_settings_name_their_field_and_create_nothing() {
    let world = World::new();
    for (settings, field) in [
        (json!({"name": " "}), "name"),
        (json!({"returnUrls": []}), "returnUrls"),
        (json!({"returnUrls": vec!["https://shop.example"; 21]}), "returnUrls"),
        (json!({"returnUrls": ["shop.example"]}), "returnUrls"),
        (json!({"returnUrls": ["ftp://shop.example"]}), "returnUrls"),
        (json!({"returnUrls": ["https://*.shop.example"]}), "returnUrls"),
        (json!({"returnUrls": ["https://shop.example/?page=1"]}), "returnUrls"),
        (json!({"idleSeconds": 59}), "idleSeconds"),
        (json!({"admission": {"maxActive": 1_000_001}}), "admission.maxActive"),
        (json!({"admission": {"sessionSeconds": 0}}), "admission.sessionSeconds"),
        (json!({"sessionTotalSeconds": 60}), "sessionTotalSeconds"),
        (json!({"method": "draw"}), "opensAt"),
        (json!({"closesAt": "2026-11-01T00:00:00Z"}), "closesAt"),
        (json!({"closesAt": "2028-01-01T00:00:00Z"}), "closesAt"),
    ] {
        let problem =
            organiser_call(&world, "POST", "/api/v1/rooms", input(settings)).await.expect_problem(422, "out_of_bounds");
        assert_eq!(problem["field"], field, "{problem}");
    }
    assert_eq!(organiser_call(&world, "GET", "/api/v1/rooms", Value::Null).await.json(), json!({"rooms": []}));
}

#[tokio::test(start_paused = true)]
async fn rooms_are_limited() {
    let world = World::new();
    for _ in 0..50 {
        create(&world, json!({})).await;
    }
    let refused = organiser_call(&world, "POST", "/api/v1/rooms", input(json!({}))).await.json();
    assert_eq!(refused["detail"], "an organisation can have at most 50 rooms: delete one");
}

#[tokio::test(start_paused = true)]
async fn change_reaches_the_run_and_respects_if_match() {
    let world = World::new();
    let (path, run) = create(&world, json!({})).await;
    let token = world.organizer().await;
    let change = async |key: &str, rate: u32| {
        let body = json!({"name": "Sale", "admission": {"ratePerMinute": rate}, "idleSeconds": null});
        world.call("PATCH", &path).token(&token).key(key).header("if-match", "\"1\"").json(body).send().await
    };
    let room = change("first", 40).await.expect(StatusCode::OK);
    assert_eq!((&room["name"], &room["idleSeconds"], &room["version"]), (&json!("Sale"), &Value::Null, &json!(2)));
    assert_eq!(change("first", 40).await.header("idempotency-replayed"), "true");
    change("second", 50).await.expect_problem(412, "version_mismatch");
    assert_eq!(status(&world, &run).await["ratePerMinute"], 40);

    let late = json!({"name": "Draw", "method": "draw"});
    organiser_call(&world, "PATCH", &path, late).await.expect_problem(422, "out_of_bounds");
    assert_eq!(organiser_call(&world, "GET", &path, Value::Null).await.json(), room);
}

#[tokio::test(start_paused = true)]
async fn rotation_keeps_the_previous_secret_for_a_day_unless_revoked() {
    let world = World::new();
    let (path, _) = create(&world, json!({})).await;
    let before = organiser_call(&world, "GET", &path, Value::Null).await.json();
    let rotate =
        async |body| organiser_call(&world, "POST", &format!("{path}/secret"), body).await.expect(StatusCode::OK);
    let after = rotate(Value::Null).await;
    assert_ne!(after["secret"], before["secret"]);
    assert_eq!(after["previousSecretExpiresAt"], "2026-11-21T09:00:00Z");
    assert_eq!(rotate(json!({"revokePrevious": true})).await["previousSecretExpiresAt"], Value::Null);
}

#[tokio::test(start_paused = true)]
async fn run_is_no_showtime_except_for_its_queue() {
    let world = World::new().with_public_url(ORIGIN);
    let (_, run) = create(&world, json!({})).await;
    let (_, _, admission) = world.admitted(&run).await;
    let hold = world.post(&format!("/showtimes/{run}/holds")).token(&admission).key("hold");
    let hold = hold.json(json!({"area": "visitors", "quantity": 1})).send().await;
    hold.expect_problem(404, "no_such_showtime");
    for (method, part, body) in [
        ("GET", "", Value::Null),
        ("GET", "/seats", Value::Null),
        ("GET", "/report", Value::Null),
        ("PATCH", "/sale", json!({"waitlist": true})),
        ("POST", "/cancel", json!({"reason": "Storm"})),
        ("POST", "/group", json!({"own": true})),
        ("POST", "/copy", json!({"startsAt": "2026-12-25T19:30:00Z"})),
    ] {
        let response = organiser_call(&world, method, &format!("/showtimes/{run}{part}"), body).await;
        assert_eq!(response.code(), "no_such_showtime", "{method} {part}");
    }
    assert_eq!(organiser_call(&world, "GET", "/events", Value::Null).await.json()["items"], json!([]));
    let mut ann = signed_in(&world, "Theatre Royal").await;
    for page in ["/", "/organiser", "/organiser/figures", "/organiser/money", "/organiser/orders"] {
        let page = ann.open(page).await;
        assert!(page.status == 200 && !page.contains("Example Shop") && !page.contains(&run), "{}", page.html);
    }

    let pause = format!("/showtimes/{run}/queue/pause");
    let other = world.gateway.organizer_token("Opera").await.unwrap().token;
    world.post(&pause).token(&other).send().await.expect_problem(403, "wrong_organisation");
    assert_eq!(organiser_call(&world, "POST", &pause, Value::Null).await.json()["state"], "paused");
}

#[tokio::test(start_paused = true)]
async fn ending_a_session_admits_the_next_visitor() {
    let world = World::new();
    let (path, run) = create(&world, json!({"admission": {"maxActive": 1}})).await;
    let (other_room, _) = create(&world, json!({})).await;
    let first = join(&world, &run).await;
    let second = join(&world, &run).await;
    assert_eq!((second["state"].as_str(), status(&world, &run).await["cursor"].as_u64()), (Some("waiting"), Some(1)));
    let end = async |room: &str| {
        organiser_call(&world, "DELETE", &format!("{room}/sessions/{}", text(&first["ticketId"])), Value::Null).await
    };
    end(&other_room).await.expect_problem(404, "no_such_ticket");
    for _ in 0..2 {
        assert_eq!(end(&path).await.status, StatusCode::NO_CONTENT);
    }
    assert_eq!(status(&world, &run).await["cursor"], 2);
}

#[tokio::test(start_paused = true)]
async fn replaced_ended_and_deleted_runs_are_purged() {
    let world = World::new();
    world.showtime(json!({})).await;
    world.guest().await;
    let empty = row_count(&world);
    let (path, first) = create(&world, json!({"admission": {"maxActive": 7}})).await;
    let fresh = row_count(&world);
    join(&world, &first).await;
    assert!(row_count(&world) > fresh);

    let start =
        async |body| organiser_call(&world, "POST", &format!("{path}/runs"), body).await.expect(StatusCode::CREATED);
    let second = start(json!({"closesAt": "2026-11-21T09:00:00Z"})).await;
    assert_eq!((row_count(&world), &second["admission"]["maxActive"]), (fresh, &json!(7)));
    world.get(&format!("/showtimes/{first}/queue")).send().await.expect_problem(404, "no_such_showtime");

    let second = text(&second["showtimeId"]);
    join(&world, &second).await;
    world.advance(DAY).await;
    let reopen = organiser_call(&world, "POST", &format!("/showtimes/{second}/queue/open"), Value::Null).await;
    reopen.expect_problem(422, "out_of_bounds");
    world.advance(DAY).await;
    assert_eq!(organiser_call(&world, "GET", &path, Value::Null).await.json()["state"], "closed");
    assert_eq!(row_count(&world), empty);

    assert_eq!(start(Value::Null).await["state"], "open");
    assert_eq!(organiser_call(&world, "DELETE", &path, Value::Null).await.status, StatusCode::NO_CONTENT);
    organiser_call(&world, "GET", &path, Value::Null).await.expect_problem(404, "no_such_room");
    assert_eq!(row_count(&world), empty);
    world.cluster.audit();
}

#[tokio::test(start_paused = true)]
async fn events_of_a_purged_run_do_not_block_webhooks() {
    let mut fixture = RelayFixture::open().await;
    let receiver = Receiver::start().await;
    fixture.endpoint(&receiver.url("/hook"), &["orders.completed"]).await;
    fixture.kill_relay().await;
    let (path, run) = create(&fixture.world, json!({})).await;
    assert_eq!(join(&fixture.world, &run).await["state"], "called");
    organiser_call(&fixture.world, "DELETE", &path, Value::Null).await;
    fixture.sold("A-1").await;
    fixture.start_relay("").await;
    // This also waits until the sinks of all groups have read every event.
    let [_] = receiver.expect_requests(&fixture, "/hook").await;
}

#[tokio::test(start_paused = true)]
async fn run_that_a_restored_shard_lacks_is_created_again() {
    let world = World::new().with_public_url(ORIGIN);
    let older = world.cluster.back_up();
    let (path, run) = create(&world, json!({})).await;
    world.cluster.restore(older, 77);
    let restored = world.another_gateway().with_public_url(ORIGIN);
    Browser::new(&restored).open(&format!("{}/enter", path.trim_start_matches("/api/v1"))).await.expect(200, "outside");
    assert_eq!(join(&restored, &run).await["state"], "called");
}

#[tokio::test(start_paused = true)]
async fn queue_page_speaks_of_a_site_and_follows_a_new_run() {
    let world = World::new().with_public_url(ORIGIN);
    let (path, run) = create(&world, json!({"admission": {"maxActive": 1}})).await;
    let page = format!("/showtimes/{run}");
    let mut ann = Browser::new(&world);
    let mut bob = Browser::new(&world);
    assert!(ann.open(&page).await.expect(200, "outside").contains("Continue to the site"));
    ann.submit(&format!("{page}/join"), &[("enter", "1")]).await.expect(200, "admitted");
    bob.open(&page).await;
    bob.submit(&format!("{page}/join"), &[("enter", "1")]).await.expect(200, "waiting");
    for (language, words) in
        [("en", [" seat", "Seats", "Tickets", " sale"]), ("de", ["Platzwahl", "Tickets", "Verkauf", "Vorstellung"])]
    {
        let shown = bob.open(&format!("{page}?lang={language}")).await.expect(200, "waiting");
        assert!(shown.contains("Example Shop") && !words.iter().any(|word| shown.contains(word)), "{}", shown.html);
    }

    let next = organiser_call(&world, "POST", &format!("{path}/runs"), Value::Null).await.json();
    bob.open(&page).await.expect(200, "outside");
    assert_eq!(bob.path, format!("/showtimes/{}", text(&next["showtimeId"])));
}

#[tokio::test(start_paused = true)]
async fn organiser_creates_and_runs_a_room_with_forms() {
    let world = World::new().with_public_url(ORIGIN);
    let mut ann = signed_in(&world, "Theatre Royal").await;
    let form = |urls| {
        let limits = [("room-rate", "60"), ("room-visitors", "5"), ("room-session", "10"), ("room-idle", "")];
        [("room-name", "Example Shop"), ("room-urls", urls)].into_iter().chain(limits).collect::<Vec<_>>()
    };
    ann.open("/organiser/rooms").await;
    let refused = ann.submit("/organiser/rooms", &form("shop.example")).await;
    assert!(refused.status == 422 && refused.contains("Enter 1 to 20 URLs"), "{}", refused.html);
    ann.submit("/organiser/rooms", &form("https://shop.example\r\nhttps://other.example/sale")).await;
    let room = organiser_call(&world, "GET", "/api/v1/rooms", Value::Null).await.json()["rooms"][0].take();
    let id = text(&room["roomId"]);
    let run = text(&room["showtimeId"]);
    assert_eq!((&room["returnUrls"][1], &room["idleSeconds"]), (&json!("https://other.example/sale"), &Value::Null));
    assert!(ann.page.contains(&text(&room["secret"])), "{}", ann.page.html);
    assert_eq!(ann.page.link(&format!("{ORIGIN}/guard")), format!("{ORIGIN}/guard/{id}?origin=https://shop.example"));

    // The dashboard changes the limits while the settings form is open. Saving that form keeps them.
    let own = format!("/organiser/rooms/{id}");
    let dashboard = format!("/organiser/showtimes/{run}");
    let mut bob = ann.at(&world);
    let shown = bob.open(&dashboard).await.expect(200, "console");
    assert!(shown.contains("Active visitors") && !shown.contains("Tickets sold"), "{}", shown.html);
    bob.submit(&format!("{dashboard}/pace"), &[("rate", "40"), ("inside", "9")]).await.expect(200, "console");
    let saved = ann.submit_as_shown(&own, &[("room-name", "Sale")]).await;
    assert!(saved.contains("The settings have been saved."), "{}", saved.html);

    assert!(ann.submit(&format!("{own}/secret"), &[]).await.contains("The previous key is accepted until"));
    assert_eq!(ann.submit(&format!("{own}/run"), &[("run-method", "draw")]).await.status, 422);
    ann.submit(&format!("{own}/run"), &[("run-method", "draw"), ("run-opens", "2026-11-21T10:00")]).await;
    let room = organiser_call(&world, "GET", &format!("/api/v1/rooms/{id}"), Value::Null).await.json();
    assert_eq!((&room["name"], &room["state"]), (&json!("Sale"), &json!("prequeue")));
    assert_eq!(room["admission"]["maxActive"], 9);
    assert!(ann.submit(&format!("{own}/delete"), &[]).await.contains("No waiting rooms yet"));
}
