//! Drafts: only their organisation can see them, and publishing puts all dates on sale together.

use crate::support::browser::{Browser, ORIGIN, signed_in};
use crate::support::{InjectedFault, World, eur, venue};
use http::StatusCode;
use serde_json::{Value, json};

const ORGANISATION: &str = "Theatre Royal";

/// Makes a draft, and returns its id.
async fn draft(world: &World, token: &str, body: Value) -> String {
    let made = world.post("/showtimes").token(token).json(body).send().await.expect(StatusCode::CREATED);
    assert_eq!(made["draft"], true);
    made["showtimeId"].as_str().unwrap().to_owned()
}

/// Makes a venue and an event, and returns the body of a complete draft.
async fn planned(world: &World, token: &str) -> Value {
    let test_venue = world.post("/venues").token(token).json(venue()).send().await.expect(StatusCode::CREATED);
    let event = world.post("/events").token(token).json(json!({"title": "Hamlet"})).send().await;
    let event = event.expect(StatusCode::CREATED);
    json!({
        "draft": true,
        "eventId": event["eventId"],
        "venueId": test_venue["venueId"],
        "startsAt": ["2026-12-24T19:30:00Z", "2026-12-26T15:00:00Z"],
        "prices": {"Stalls": eur(5_000), "Circle": eur(2_500)},
        "sale": {"opensAt": "2026-12-01T10:00:00Z", "closesAt": "2026-12-24T17:30:00Z", "method": "passthrough"},
    })
}

#[tokio::test(start_paused = true)]
async fn draft_is_private_to_its_organisation() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let other = world.gateway.organizer_token("Opera").await.unwrap().token;
    let guest = world.guest().await;
    let body = planned(&world, &token).await;
    let event = format!("/events/{}", body["eventId"].as_str().unwrap());
    let id = draft(&world, &token, body).await;
    let path = format!("/showtimes/{id}");

    for stranger in [None, Some(&guest), Some(&other)] {
        let request = |path: &str| match stranger {
            Some(token) => world.get(path).token(token),
            None => world.get(path),
        };
        request(&path).send().await.expect_problem(404, "no_such_showtime");
        request(&event).send().await.expect_problem(404, "no_such_event");
        for list in ["/events", "/events?q=hamlet"] {
            assert_eq!(request(list).send().await.expect(StatusCode::OK)["items"], json!([]));
        }
    }
    let mut buyer = Browser::new(&world);
    buyer.open(&event).await;
    assert_eq!(buyer.page.status, 404);
    assert!(!buyer.open("/").await.contains("Hamlet"));
    for method in ["PATCH", "DELETE"] {
        world.call(method, &path).token(&other).json(json!({})).send().await.expect_problem(404, "no_such_showtime");
    }
    let publish = format!("{path}/publish");
    world.post(&publish).token(&other).send().await.expect_problem(404, "no_such_showtime");
    assert_eq!(world.get("/api/v1/drafts").token(&other).send().await.expect(StatusCode::OK)["items"], json!([]));

    let seen = world.get(&path).token(&token).send().await.expect(StatusCode::OK);
    assert_eq!([&seen["draft"], &seen["missing"], &seen["seats"]], [&json!(true), &json!([]), &json!(10)]);
    world.get(&event).token(&token).send().await.expect(StatusCode::OK);
    assert_eq!(world.get("/api/v1/drafts").token(&token).send().await.expect(StatusCode::OK)["items"], json!([seen]));
    assert!(signed_in(&world, ORGANISATION).await.open("/organiser?drafts=1").await.contains("Hamlet"));
}

#[tokio::test(start_paused = true)]
async fn incomplete_draft_names_missing_fields() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let id = draft(&world, &token, json!({"draft": true})).await;
    let path = format!("/showtimes/{id}");
    let publish = format!("/showtimes/{id}/publish");
    let fields = async || {
        let seen = world.get(&path).token(&token).send().await.expect(StatusCode::OK);
        let missing = seen["missing"].as_array().unwrap().clone();
        missing.iter().map(|gap| gap["field"].as_str().unwrap().to_owned()).collect::<Vec<_>>()
    };
    assert_eq!(fields().await, ["event.title", "startsAt", "venueId"]);
    world.post(&publish).token(&token).send().await.expect_problem(422, "draft_incomplete");

    let test_venue = world.post("/venues").token(&token).json(venue()).send().await.expect(StatusCode::CREATED);
    let change = async |path: &str, body: Value| world.call("PATCH", path).token(&token).json(body).send().await;
    let rest = json!({
        "event": {"title": "Hamlet"}, "startsAt": "2026-12-24T19:30:00Z", "venueId": test_venue["venueId"],
        "prices": {"Stalls": eur(5_000)},
    });
    change(&path, rest).await.expect(StatusCode::OK);
    assert_eq!(fields().await, ["prices.Circle"]);
    let problem = world.post(&publish).token(&token).send().await.expect_problem(422, "price_missing");
    assert_eq!(problem["field"], "prices.Circle");
    let sale = format!("{path}/sale");
    let changed = change(&sale, json!({"maxSeatsPerBuyer": 4, "method": "fifo"})).await.expect(StatusCode::OK);
    assert_eq!(changed["maxSeatsPerBuyer"], 4);
    change(&sale, json!({"maxSeatsPerHold": 0})).await.expect_problem(422, "out_of_bounds");
    change(&path, json!({"starts": "now"})).await.expect_problem(400, "unknown_field");
    change(&path, json!({"prices": {"Stalls": eur(5_000), "Circle": eur(0)}})).await.expect(StatusCode::OK);

    let on_sale = world.post(&publish).token(&token).send().await.expect(StatusCode::OK);
    assert_eq!([&on_sale["showtimeId"], &on_sale["sale"]["maxSeatsPerBuyer"]], [&json!(id), &json!(4)]);
    change(&path, json!({"startsAt": "2026-12-25T19:30:00Z"})).await.expect_problem(409, "already_on_sale");
    world.call("DELETE", &path).token(&token).send().await.expect_problem(409, "already_on_sale");
}

#[tokio::test(start_paused = true)]
async fn several_dates_go_on_sale_together_and_once() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let body = planned(&world, &token).await;
    let event = format!("/events/{}", body["eventId"].as_str().unwrap());
    let id = draft(&world, &token, body).await;
    let publish = format!("/showtimes/{id}/publish");
    // Fail before publishing, before the first showtime is created, and before it is active. Each retry resumes the
    // work.
    for good in [0, 1, 1] {
        *world.cluster.injected_fault.lock() = Some((good, InjectedFault::NoLeader));
        let answer = world.post(&publish).token(&token).key(&format!("try {good}")).send().await;
        assert_eq!(answer.status, StatusCode::SERVICE_UNAVAILABLE, "after {good}");
    }
    *world.cluster.injected_fault.lock() = None;
    for key in ["one", "one", "two"] {
        world.post(&publish).token(&token).key(key).send().await.expect(StatusCode::OK);
    }
    let seen = world.get(&event).send().await.expect(StatusCode::OK);
    assert_eq!(seen["showtimes"].as_array().unwrap().len(), 2);
    assert_eq!(seen["showtimes"][0]["showtimeId"], json!(id));
    let on_sale = world.get(&format!("/showtimes/{id}")).send().await.expect(StatusCode::OK);
    assert_eq!(on_sale["sale"]["closesAt"], "2026-12-24T17:30:00Z");

    // Without a failure all of them are on sale at once.
    let copy = json!({"startsAt": ["2027-01-02T19:30:00Z", "2027-01-03T15:00:00Z"]});
    let copy = world.post(&format!("/showtimes/{id}/copy")).token(&token).json(copy).send().await;
    let copy = copy.expect(StatusCode::CREATED);
    let path = format!("/showtimes/{}", copy["showtimeId"].as_str().unwrap());
    world.post(&format!("{path}/publish")).token(&token).send().await.expect(StatusCode::OK);
    let seen = world.get(&event).send().await.expect(StatusCode::OK);
    let mut ends = Vec::new();
    for showtime in seen["showtimes"].as_array().unwrap().iter().rev().take(2) {
        assert_eq!(showtime["opensAt"], "2026-12-10T10:00:00Z", "the opening moves with the first date");
        let showtime = world.get(&format!("/showtimes/{}", showtime["showtimeId"].as_str().unwrap())).send().await;
        ends.push(showtime.expect(StatusCode::OK)["sale"]["closesAt"].as_str().unwrap().to_owned());
    }
    assert_eq!(ends, ["2027-01-03T13:00:00Z", "2027-01-02T17:30:00Z"]);
}

#[tokio::test(start_paused = true)]
async fn draft_can_be_discarded() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let id = draft(&world, &token, json!({"draft": true})).await;
    let path = format!("/showtimes/{id}");
    world.call("DELETE", &path).token(&token).send().await.expect(StatusCode::NO_CONTENT);
    world.get(&path).token(&token).send().await.expect_problem(404, "no_such_showtime");
    world.post(&format!("{path}/publish")).token(&token).send().await.expect_problem(404, "no_such_showtime");
}

/// The end of the sale is relative to the first date, whichever was typed first.
#[tokio::test(start_paused = true)]
async fn earlier_showtime_ends_its_sale_earlier() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let body = planned(&world, &token).await;
    let id = draft(&world, &token, body).await;
    let mut ann = signed_in(&world, ORGANISATION).await;
    let show = format!("/organiser/drafts/{id}/show");
    ann.open(&show).await.expect(200, "planner");
    ann.submit(&show, &[("date", "2026-12-24T19:30"), ("date", "2026-12-22T19:30")]).await.expect(200, "planner");
    let seen = world.get(&format!("/showtimes/{id}")).token(&token).send().await.expect(StatusCode::OK);
    assert_eq!(seen["dates"], json!(["2026-12-22T19:30:00Z", "2026-12-24T19:30:00Z"]));
    assert_eq!(seen["sale"]["closesAt"], "2026-12-22T17:30:00Z");
}

/// If a draw opens later, it waits for a later round, also if the opening is changed on a page.
#[tokio::test(start_paused = true)]
async fn drand_round_follows_opening_changed_in_form() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let mut body = planned(&world, &token).await;
    body["sale"] = json!({"method": "draw", "opensAt": "2026-12-01T10:00:00Z", "beacon": {"source": "drand"}});
    let id = draft(&world, &token, body).await;
    let round = async || {
        let seen = world.get(&format!("/showtimes/{id}")).token(&token).send().await.expect(StatusCode::OK);
        seen["sale"]["beacon"]["round"].as_u64().unwrap()
    };
    let before = round().await;
    let mut ann = signed_in(&world, ORGANISATION).await;
    let schedule = format!("/organiser/drafts/{id}/schedule");
    ann.open(&schedule).await.expect(200, "planner");
    ann.submit(&schedule, &[("method", "draw"), ("opens", "2026-12-02T10:00")]).await.expect(200, "planner");
    assert_eq!(round().await - before, 24 * 60 * 60 / 3, "there is one every three seconds");
}

/// "Sell 1,204 seats on Friday at ten, six a person", without scripts.
#[tokio::test(start_paused = true)]
async fn planner_publishes_sale_with_generated_venue() {
    let world = World::new().with_public_url(ORIGIN);
    world.organizer().await;
    let mut ann = signed_in(&world, ORGANISATION).await;
    ann.open("/organiser/new").await.expect(200, "planner");
    ann.submit("/organiser/new", &[("title", ""), ("date", "soon")]).await.expect(422, "planner");
    assert!(ann.page.contains("title-error") && ann.page.contains("date-error"), "{}", ann.page.html);
    let show = [
        ("title", "Macbeth <b>live</b>"),
        ("city", "Cork"),
        ("date", "2026-12-24T19:30"),
        ("date", "2026-12-26T15:00"),
    ];
    ann.submit("/organiser/new", &show).await.expect(200, "planner");
    let (draft, _) = ann.path.rsplit_once('/').unwrap();
    let id = draft.rsplit('/').next().unwrap().to_owned();
    let draft = draft.to_owned();

    let test_venue = format!("{draft}/house");
    ann.submit(&test_venue, &[("house", "made"), ("seats", "0"), ("name", "Hall")]).await.expect(422, "planner");
    assert!(ann.page.contains("seats-error"));
    let hall = [("seats", "1,204"), ("name", "Great hall"), ("zone", "Europe/Dublin")];
    ann.submit(&test_venue, &hall).await.expect(200, "planner");
    assert!(ann.page.contains("1,204 seats") && ann.page.contains("<path class=\"c1\""), "{}", ann.page.html);

    let prices = format!("{draft}/prices");
    ann.open(&prices).await.expect(200, "planner");
    ann.submit(&prices, &[("currency", "EUR"), ("price-0", "cheap")]).await.expect(422, "planner");
    // A missing price can be saved, and the review lists it.
    ann.submit(&prices, &[("currency", "EUR"), ("price-0", "")]).await.expect(200, "planner");
    ann.open(&format!("{draft}/review")).await.expect(200, "planner");
    // The counts include standing places.
    assert!(ann.page.contains("1,204 places") && !ann.page.contains("1,204 seats"), "{}", ann.page.html);
    assert!(ann.page.contains("One thing is missing") && !ann.page.contains("/publish"));
    ann.open(&prices).await;
    ann.submit(&prices, &[("currency", "EUR"), ("price-0", "72.50")]).await.expect(200, "planner");

    let schedule = format!("{draft}/schedule");
    let late = [("method", "draw"), ("opens", "2026-12-27T10:00")];
    ann.submit(&schedule, &late).await.expect(422, "planner");
    assert!(ann.page.contains("opens-error") && ann.page.contains("Europe&#x2f;Dublin)</"));
    let friday = [("method", "draw"), ("joins", ""), ("opens", "2026-11-27T10:00")];
    ann.submit(&schedule, &friday).await.expect(200, "planner");
    let limits = format!("{draft}/limits");
    let six = [("seats", "6"), ("minutes", "5"), ("rate", "40"), ("inside", "60"), ("claim", "2")];
    ann.submit(&limits, &six).await.expect(200, "planner");
    for sentence in [
        "Fri 27 November 2026, 09:30",
        "Fri 27 November 2026, 10:00",
        "up to 6 tickets and has 5 minutes to check out",
        "€72.50",
        "€87,290",
    ] {
        assert!(ann.page.contains(sentence), "{sentence}: {}", ann.page.html);
    }
    assert!(!Browser::new(&world).open("/").await.contains("Macbeth"));
    let publish = format!("{draft}/publish");
    let twice = ann.fill(&publish, &[]);
    ann.submit(&publish, &[]).await.expect(200, "console");
    assert_eq!(ann.send_once("POST", &publish, twice).await.status, 303, "a resubmission redirects");
    ann.open(&draft).await.expect(200, "console");

    let showtime = world.get(&format!("/showtimes/{id}")).send().await.expect(StatusCode::OK);
    assert_eq!([&showtime["seats"], &showtime["sale"]["maxSeatsPerBuyer"]], [&json!(1_204), &json!(6)]);
    assert_eq!(showtime["startsAt"], "2026-12-24T19:30:00Z");
    let event = world.get(&format!("/events/{}", showtime["eventId"].as_str().unwrap())).send().await;
    assert_eq!(event.expect(StatusCode::OK)["showtimes"].as_array().unwrap().len(), 2);
    assert!(Browser::new(&world).open("/").await.contains("Macbeth &lt;b&gt;live&lt;&#x2f;b&gt;"));

    // Copies it for another date, and then deletes the copy.
    ann.open("/organiser").await.expect(200, "evenings");
    ann.submit(&format!("/organiser/showtimes/{id}/copy"), &[]).await.expect(200, "planner");
    assert!(ann.page.contains("adding dates to"));
    let (copy, _) = ann.path.rsplit_once('/').unwrap();
    let copy = copy.to_owned();
    assert!(ann.open("/organiser?drafts=1").await.contains(&copy));
    ann.open(&format!("{copy}/review")).await.expect(200, "planner");
    let discard = format!("{copy}/discard");
    let twice = ann.fill(&discard, &[]);
    assert!(ann.submit(&discard, &[]).await.contains("No drafts"));
    assert_eq!(ann.send_once("POST", &discard, twice).await.status, 303, "a resubmission redirects");
}

/// A file with an error is drawn with the error marked, and no venue is made.
#[tokio::test(start_paused = true)]
async fn a_file_is_read_and_its_problems_are_shown() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let id = draft(&world, &token, json!({"draft": true})).await;
    let path = format!("/organiser/drafts/{id}/house");
    let send = async |plan: &Value, language: &str| {
        let field = |name: &str, value: &str| {
            format!("--x\r\nContent-Disposition: form-data; name=\"{name}\"\r\n\r\n{value}\r\n")
        };
        let fields =
            [("key", "1"), ("house", "file"), ("zone", "Europe/Vienna")].map(|(name, value)| field(name, value));
        let file = "--x\r\nContent-Disposition: form-data; name=\"file\"; filename=\"plan.json\"\r\n\r\n";
        let call = world.plain("POST", &path).token(&token).header("accept", "text/html");
        let call = call.header("accept-language", language);
        let call = call.header("content-type", "multipart/form-data; boundary=x");
        call.body(format!("{}{file}{plan}\r\n--x--\r\n", fields.concat())).send().await
    };
    let mut plan = venue()["plan"].clone();
    plan["zones"][0]["rows"][1]["seats"][2]["category"] = "Stals".into();
    let answer = send(&plan, "en").await;
    let page = String::from_utf8_lossy(&answer.body).into_owned();
    assert_eq!(answer.status, StatusCode::UNPROCESSABLE_ENTITY, "{page}");
    assert!(page.contains("row 2 (B), seat 3") && page.contains("<rect"), "{page}");
    let answer = send(&plan, "de").await;
    let page = String::from_utf8_lossy(&answer.body).into_owned();
    assert!(page.contains("Reihe 2 (B), Platz 3") && page.contains("in der Kategorienliste des Plans fehlt"), "{page}");
    plan["zones"][0]["rows"][1]["seats"][2]["category"] = "Stalls".into();
    for _ in 0..2 {
        assert_eq!(send(&plan, "en").await.status, StatusCode::SEE_OTHER);
    }
    let venues = world.get("/venues").token(&token).send().await.expect(StatusCode::OK);
    assert_eq!(venues["items"].as_array().unwrap().len(), 1, "uploading the same file again reuses the venue");
    assert_eq!(venues["items"][0]["timeZone"], "Europe/Vienna");
}

/// A venue with a wheelchair space, and a draft for two dates.
async fn accessible_draft(world: &World, token: &str) -> (String, Value) {
    let mut test_venue = venue();
    test_venue["plan"]["zones"][0]["rows"][0]["seats"][0]["x-vestibule"] = json!({"wheelchair": true});
    let test_venue = world.post("/venues").token(token).json(test_venue).send().await.expect(StatusCode::CREATED);
    let mut body = planned(world, token).await;
    body["venueId"] = test_venue["venueId"].clone();
    body["sale"]["accessibleOpensHours"] = json!(48);
    let event = body["eventId"].clone();
    (draft(world, token, body).await, event)
}

/// The gateway fails after each step in turn, and another gateway completes the work.
#[tokio::test(start_paused = true)]
async fn publishing_resumes_after_failure_at_any_step() {
    let mut stopped = 0;
    for good in 0.. {
        let world = World::new().with_public_url(ORIGIN);
        let token = world.organizer().await;
        let (id, event) = accessible_draft(&world, &token).await;
        let publish = format!("/showtimes/{id}/publish");
        *world.cluster.injected_fault.lock() = Some((good, InjectedFault::LostReply));
        let answer = world.post(&publish).token(&token).key("one").send().await;
        if answer.status == StatusCode::OK {
            break;
        }
        stopped += 1;
        let other = world.another_gateway();
        other.post(&publish).token(&token).key("another").send().await.expect(StatusCode::OK);
        let seen = other.get(&format!("/events/{}", event.as_str().unwrap())).send().await.expect(StatusCode::OK);
        let showtimes = seen["showtimes"].as_array().unwrap();
        assert_eq!(showtimes.len(), 2, "after {good}");
        for showtime in showtimes {
            let path = format!("/showtimes/{}", showtime["showtimeId"].as_str().unwrap());
            let seen = other.get(&path).send().await.expect(StatusCode::OK);
            assert_eq!(seen["sale"]["accessibleOpensHours"], 48, "after {good}: {path}");
        }
    }
    assert_eq!(stopped, 7, "one command schedules both showtimes, and three create each");
}

#[tokio::test(start_paused = true)]
async fn concurrent_draft_edit_reports_conflict() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let body = planned(&world, &token).await;
    let id = draft(&world, &token, body).await;
    let path = format!("/showtimes/{id}");
    let read = world.get(&path).token(&token).send().await;
    let tag = read.header("etag").to_owned();
    assert_eq!((tag.as_str(), &read.json()["version"]), ("\"1\"", &json!(1)));
    let change = async |key: &str, body: Value| {
        world.call("PATCH", &path).token(&token).key(key).header("if-match", &tag).json(body).send().await
    };
    for _ in 0..2 {
        change("a", json!({"sale": {"maxSeatsPerBuyer": 4}})).await.expect(StatusCode::OK);
    }
    let late = change("b", json!({"startsAt": "2026-12-25T19:30:00Z"})).await.expect_problem(412, "version_mismatch");
    assert_eq!([&late["current"]["version"], &late["current"]["sale"]["maxSeatsPerBuyer"]], [&json!(2), &json!(4)]);
    let publish = world.post(&format!("{path}/publish")).token(&token).header("if-match", &tag).send().await;
    publish.expect_problem(412, "version_mismatch");

    // Repeat through the pages: Ann and Bob both open the limits step, and Bob saves first.
    let mut ann = signed_in(&world, ORGANISATION).await;
    let mut bob = signed_in(&world, ORGANISATION).await;
    let limits = format!("/organiser/drafts/{id}/limits");
    ann.open(&limits).await.expect(200, "planner");
    bob.open(&limits).await.expect(200, "planner");
    bob.submit(&limits, &[("seats", "2"), ("minutes", "5")]).await.expect(200, "planner");
    // Each has changed another field, so both changes hold.
    let twice = ann.fill(&limits, &[("seats", "4"), ("minutes", "09")]);
    for _ in 0..2 {
        assert_eq!(ann.send_once("POST", &limits, twice.clone()).await.status, 303, "a resubmission redirects");
    }
    let seen = world.get(&path).token(&token).send().await.expect(StatusCode::OK);
    assert_eq!([&seen["sale"]["maxSeatsPerBuyer"], &seen["sale"]["holdSeconds"]], [&json!(2), &json!(540)]);

    // Nobody can publish changes that they have not seen.
    let review = format!("/organiser/drafts/{id}/review");
    bob.open(&review).await.expect(200, "planner");
    world.call("PATCH", &path).token(&token).json(json!({"startsAt": "2026-12-25T19:30:00Z"})).send().await;
    bob.submit(&format!("/organiser/drafts/{id}/publish"), &[]).await.expect(412, "planner");
    assert!(bob.page.contains("Fri 25 December 2026"), "{}", bob.page.html);
    bob.submit(&format!("/organiser/drafts/{id}/publish"), &[]).await.expect(200, "console");
}

#[tokio::test(start_paused = true)]
async fn prices_default_to_venue_currency() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let mut ids = Vec::new();
    for _ in 0..2 {
        ids.push(planned(&world, &token).await["venueId"].as_str().unwrap().to_owned());
    }
    let id = draft(&world, &token, json!({"draft": true, "venueId": ids[0]})).await;
    let mut ann = signed_in(&world, ORGANISATION).await;
    let page = ann.open(&format!("/organiser/drafts/{id}/house")).await.expect(200, "planner");
    assert!(page.html.matches(", added ").count() == 2 && page.contains("15 places"), "{}", page.html);
    let prices = format!("/organiser/drafts/{id}/prices");
    let page = ann.open(&prices).await.expect(200, "planner");
    assert!(page.contains("data-currency=\"GBP\" data-unit=\"100\" selected"), "{}", page.html);
    ann.submit(&prices, &[("currency", "GBP"), ("price-0", "€35")]).await.expect(422, "planner");
    assert!(ann.page.contains("not the currency selected"), "{}", ann.page.html);
    ann.submit(&prices, &[("currency", "GBP"), ("price-0", "£35")]).await.expect(200, "planner");
    assert!(ann.path.ends_with("/prices") && ann.page.contains("Circle has no price yet"), "{}", ann.page.html);
    ann.open(&format!("/organiser/drafts/{id}/review")).await.expect(200, "planner");
    assert!(ann.page.contains("£35") && ann.page.contains("no price yet"), "{}", ann.page.html);
}

#[tokio::test(start_paused = true)]
async fn creation_reports_low_memory() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let short = || *world.cluster.injected_fault.lock() = Some((0, InjectedFault::ShortOfMemory));
    short();
    let refused = world.post("/venues").token(&token).json(venue()).send().await;
    assert_eq!(refused.header("retry-after"), "60", "the refusal asks for a retry after a minute");
    refused.expect_problem(503, "short_of_memory");

    let mut ann = signed_in(&world, ORGANISATION).await;
    ann.open("/organiser/new").await.expect(200, "planner");
    let show = [("title", "Macbeth"), ("city", "Cork"), ("date", "2026-12-24T19:30")];
    short();
    ann.submit("/organiser/new", &show).await.expect(503, "planner");
    assert!(ann.page.contains("The system is at capacity"), "{}", ann.page.html);
    ann.submit("/organiser/new", &show).await.expect(200, "planner");
}

#[tokio::test(start_paused = true)]
async fn large_lists_are_paginated() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    for _ in 0..3 {
        world.post("/venues").token(&token).json(venue()).send().await.expect(StatusCode::CREATED);
        draft(&world, &token, json!({"draft": true})).await;
        world.jump(std::time::Duration::from_secs(1));
    }
    for (path, id) in [("/api/v1/venues", "venueId"), ("/api/v1/drafts", "showtimeId")] {
        let page = async |query: &str| world.get(&format!("{path}{query}")).token(&token).send().await;
        let ids = |list: &Value| -> Vec<Value> {
            list["items"].as_array().unwrap().iter().map(|item| item[id].clone()).collect()
        };
        let all = page("").await.expect(StatusCode::OK);
        assert_eq!((ids(&all).len(), &all["nextCursor"]), (3, &Value::Null));
        let first = page("?limit=2").await.expect(StatusCode::OK);
        let second = page(&format!("?limit=2&cursor={}", first["nextCursor"].as_str().unwrap())).await;
        let second = second.expect(StatusCode::OK);
        assert_eq!([ids(&first), ids(&second)].concat(), ids(&all));
        assert_eq!(second["nextCursor"], Value::Null);
        for whole in ["?limit=0", "?limit=5000"] {
            assert_eq!(page(whole).await.expect(StatusCode::OK), all, "{whole}");
        }
        for invalid in ["?limit=-1", "?limit=two", "?cursor=soon"] {
            page(invalid).await.expect_problem(400, "malformed_request");
        }
    }
}

/// The clocks go back from two to one in the night of 31 October 2027.
#[tokio::test(start_paused = true)]
async fn ambiguous_local_time_prompts_for_choice() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let mut test_venue = venue();
    test_venue["timeZone"] = json!("Europe/London");
    let test_venue = world.post("/venues").token(&token).json(test_venue).send().await.expect(StatusCode::CREATED);
    let id = draft(&world, &token, json!({"draft": true, "venueId": test_venue["venueId"]})).await;
    let path = format!("/organiser/drafts/{id}/show");
    let mut ann = signed_in(&world, ORGANISATION).await;
    ann.open(&path).await.expect(200, "planner");
    let night = [("title", "Club night"), ("date", "2027-10-31T01:30")];
    ann.submit(&path, &night).await.expect(422, "planner");
    assert!(
        ann.page.contains("This time occurs twice") && ann.page.contains("name=\"date-which\""),
        "{}",
        ann.page.html
    );
    ann.submit(&path, &[night[0], night[1], ("date-which", "second")]).await.expect(200, "planner");
    let starts = async || {
        let seen = world.get(&format!("/showtimes/{id}")).token(&token).send().await.expect(StatusCode::OK);
        seen["startsAt"].clone()
    };
    assert_eq!(starts().await, "2027-10-31T01:30:00Z");
    ann.open(&path).await.expect(200, "planner");
    ann.submit(&path, &night).await.expect(200, "planner");
    assert_eq!(starts().await, "2027-10-31T01:30:00Z", "the ambiguous time needs no second confirmation");
}

#[tokio::test(start_paused = true)]
async fn seat_list_prompts_questions_and_reupload_updates_prices() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let id = draft(&world, &token, json!({"draft": true})).await;
    let send = async |fields: &[(&str, &str)]| {
        let usual = [("house", "file"), ("name", "Hall"), ("zone", "Europe/Vienna")];
        let part = |(name, value): &(&str, &str)| {
            let file = if *name == "file" { "; filename=\"seats.csv\"" } else { "" };
            format!("--x\r\nContent-Disposition: form-data; name=\"{name}\"{file}\r\n\r\n{value}\r\n")
        };
        let body = usual.iter().chain(fields).map(part).collect::<Vec<_>>().concat() + "--x--\r\n";
        let call =
            world.plain("POST", &format!("/organiser/drafts/{id}/house")).token(&token).header("accept", "text/html");
        let answer = call.header("content-type", "multipart/form-data; boundary=x").body(body).send().await;
        String::from_utf8_lossy(&answer.body).into_owned()
    };
    let stored = async || world.get(&format!("/showtimes/{id}")).token(&token).send().await.json();
    let list = "Row;Seat;Category;Price;Notes\n1;1-4;A;45,00 €;\n1;5-6;A;45,00 €;Huber family\n";
    let page = send(&[("key", "1"), ("file", list)]).await;
    assert!(page.contains("Huber family") && stored().await["venueId"].is_null(), "{page}");
    let carried = page.split_once("name=\"carried\" value=\"").unwrap().1.split('"').next().unwrap();
    let page = send(&[("key", "2"), ("carried", carried), ("answer-1", "keepBack")]).await;
    assert_eq!(stored().await["prices"]["A"], eur(4_500), "{page}");
    send(&[("key", "3"), ("file", "Row;Seat;Category;Price\n1;1-4;A;CHF 50.00\n")]).await;
    assert_eq!(stored().await["prices"]["A"], json!({"amount": 5_000, "currency": "CHF"}));
}

#[tokio::test(start_paused = true)]
async fn seat_attributes_in_plan_are_imported_or_prompted() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    let mut plan = venue()["plan"].clone();
    for (seat, member) in ["wheelchair", "blocked", "pew"].into_iter().enumerate() {
        plan["zones"][0]["rows"][1]["seats"][seat][member] = true.into();
    }
    let preview = async |query: &str, plan: &Value| {
        world
            .post(&format!("/venues/preview{query}"))
            .token(&token)
            .json(plan.clone())
            .send()
            .await
            .expect(StatusCode::OK)
    };
    let kept = |seen: &Value| seen["sections"][0]["keptBack"].clone();
    let seen = preview("", &plan).await;
    assert_eq!((kept(&seen), &seen["questions"][0]["source"]), (json!(2), &json!("pew")), "{seen}");
    let decided = preview("?answers=1:sell", &plan).await;
    assert_eq!(kept(&preview("", &decided["plan"]).await), 1, "the returned plan includes the answer");
}
