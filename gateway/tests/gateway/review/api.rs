//! Review, exclusion and support through the JSON API.

use super::fixture::{CONTACT, REASON, before_the_draw, exclude, exclusion_of, run_steps, switch_review_on};
use crate::support::notifications::RelayFixture;
use crate::support::shop::{HOUR, MINUTE, SECOND, lines, text};
use crate::support::tour::{IN_AN_HOUR, Tour};
use crate::support::{TestResponse, World, eur};
use http::StatusCode;
use serde_json::Value::Null;
use serde_json::{Value, json};
use std::time::Duration;

const TOUT: &str = "203.0.113.7";
const FAN: &str = "198.51.100.1";
const GROUP_COUNTS: [&str; 4] = ["/places", "/orders", "/tickets", "/cards"];

/// A guest who has joined the first round.
struct Guest {
    access: String,
    ticket: String,
    reference: String,
}

/// A world in which a peer's address is that of the client.
fn world_with_networks() -> World {
    World::new().with_rate_limit(1_000_000, &["10.0.0.1"])
}

fn entries_path(tour: &Tour<'_>) -> String {
    format!("/showtimes/{}/queue/entries", tour.rounds[0])
}

async fn join_from(tour: &Tour<'_>, address: &str) -> Guest {
    let access = tour.world.guest().await;
    let ticket = tour.world.post(&entries_path(tour)).token(&access).from(address).send().await;
    let ticket = ticket.expect(StatusCode::CREATED);
    Guest { access, ticket: text(&ticket["ticketId"]), reference: text(&ticket["reference"]) }
}

async fn state_of(tour: &Tour<'_>, guest: &Guest) -> String {
    let call = format!("GET {}/{}", entries_path(tour), guest.ticket);
    text(&tour.world.ok(&guest.access, &call, Null).await["state"])
}

/// Buys two standing places for 50 euros, and returns the order's id.
async fn buy(tour: &Tour<'_>, guest: &Guest, date: usize, email: &str, card: &str) -> String {
    let buyer = tour.claim(&guest.access, &tour.rounds[0], &guest.ticket).await;
    let order = text(&tour.order(&buyer, date, 2, email).await.expect(StatusCode::CREATED)["orderId"]);
    let payment = json!({"method": {"type": "card", "token": card}});
    tour.world.ok(&guest.access, &format!("POST /orders/{order}/payments"), payment).await;
    order
}

/// Calls a route below the tour's path, such as `GET /groups`.
async fn call_as(tour: &Tour<'_>, token: &str, route: &str, body: Value) -> TestResponse {
    let (method, path) = route.split_once(' ').unwrap();
    tour.world.api(token, &format!("{method} /tours/{}{path}", tour.id), body).await
}

async fn call(tour: &Tour<'_>, route: &str, body: Value) -> TestResponse {
    call_as(tour, &tour.world.organizer().await, route, body).await
}

async fn get(tour: &Tour<'_>, path: &str) -> Value {
    call(tour, &format!("GET {path}"), Null).await.expect(StatusCode::OK)
}

async fn preview(tour: &Tour<'_>, target: &Value) -> Value {
    call(tour, "POST /exclusions/preview", target.clone()).await.expect(StatusCode::OK)
}

/// The one person whom this search finds.
async fn person(tour: &Tour<'_>, search: &str) -> Value {
    let mut found = get(tour, &format!("/people?q={search}")).await;
    assert_eq!(found["items"].as_array().unwrap().len(), 1, "{found}");
    found["items"][0].take()
}

/// The first exclusion's stage, people, refunded tickets and readmitted people.
async fn progress(tour: &Tour<'_>) -> String {
    let exclusion = get(tour, "/exclusions/1").await;
    lines(&json!([exclusion]), &["/stage", "/people", "/refundedTickets", "/readmitted"]).remove(0)
}

/// The ids on all pages of a list of people. `path` ends with its query.
async fn all_pages(tour: &Tour<'_>, path: &str) -> Vec<Vec<String>> {
    let mut pages = Vec::new();
    let mut page = get(tour, path).await;
    loop {
        pages.push(lines(&page["items"], &["/userId"]));
        let Some(cursor) = page["nextCursor"].as_str().map(str::to_owned) else { return pages };
        page = get(tour, &format!("{path}&cursor={cursor}")).await;
    }
}

#[tokio::test(start_paused = true)]
async fn groups_count_their_places_orders_tickets_and_cards() {
    let world = world_with_networks();
    let tour = Tour::open(&world).await;
    switch_review_on(&tour).await;
    let touts = [join_from(&tour, TOUT).await, join_from(&tour, TOUT).await, join_from(&tour, TOUT).await];
    let fan = join_from(&tour, FAN).await;
    buy(&tour, &touts[0], 0, "one@tout.example", "tok_ok_tout").await;
    buy(&tour, &touts[1], 1, "two@tout.example", "tok_ok_tout").await;
    buy(&tour, &fan, 2, "ann@example.org", "tok_ok_fan").await;

    let networks = get(&tour, "/groups").await;
    assert_eq!(lines(&networks["items"], &GROUP_COUNTS), ["3 2 4 1"]);
    assert_eq!(networks["items"][0]["name"], Null);
    let cards = get(&tour, "/groups?by=card").await;
    assert_eq!(lines(&cards["items"], &GROUP_COUNTS), ["2 2 4 1"]);
    let narrowed = get(&tour, &format!("/groups?by=network&card={}", text(&cards["items"][0]["value"]))).await;
    assert_eq!(lines(&narrowed["items"], &GROUP_COUNTS), ["2 2 4 1"]);
    assert_eq!(narrowed["items"][0]["value"], networks["items"][0]["value"]);
    assert_eq!(get(&tour, "/groups?by=label").await["items"], json!([]));

    let members = format!("/groups/members?network={}", text(&networks["items"][0]["value"]));
    let emails = lines(&get(&tour, &members).await["items"], &["/email"]);
    assert_eq!(emails, ["one@tout.example", "two@tout.example", "null"]);
    let pages = all_pages(&tour, &format!("{members}&limit=2")).await;
    assert_eq!(pages.iter().map(Vec::len).collect::<Vec<_>>(), [2, 1]);
}

#[tokio::test(start_paused = true)]
async fn mail_domain_is_named_from_its_accounts() {
    let fixture = RelayFixture::open().await;
    let tour = before_the_draw(&fixture.world).await;
    let mut people = Vec::new();
    for email in ["one@tout.example", "two@tout.example", "ann@example.org"] {
        people.push(fixture.person(email).await);
    }
    switch_review_on(&tour).await;
    for entrant in &people {
        tour.join(&entrant.token, &tour.rounds[0]).await;
    }
    assert_eq!(lines(&get(&tour, "/groups?by=mailDomain").await["items"], &["/name", "/places"]), ["tout.example 2"]);
    let found = person(&tour, "Ann@example.org").await;
    assert_eq!(found["userId"], people[2].id);
    assert_eq!(found["email"], "ann@example.org");
}

#[tokio::test(start_paused = true)]
async fn exclusion_of_a_group_spares_later_joiners_and_replays_for_a_retry() {
    let world = world_with_networks();
    let tour = before_the_draw(&world).await;
    switch_review_on(&tour).await;
    let touts = [join_from(&tour, TOUT).await, join_from(&tour, TOUT).await];
    let fan = join_from(&tour, FAN).await;
    let target = json!({"group": {"network": get(&tour, "/groups").await["items"][0]["value"]}});
    let previewed = preview(&tour, &target).await;
    assert_eq!(lines(&json!([previewed]), &["/people", "/places", "/orders"]), ["2 2 0"]);
    let neighbour = join_from(&tour, TOUT).await;

    let mut body = exclusion_of(target);
    body["cutoff"] = previewed["cutoff"].clone();
    let path = format!("/api/v1/tours/{}/exclusions", tour.id);
    for replayed in ["", "true"] {
        let answer = world.post(&path).token(&tour.staff).key("exclude").json(body.clone()).send().await;
        assert_eq!(answer.header("idempotency-replayed"), replayed);
        assert_eq!(answer.expect(StatusCode::CREATED)["signals"], json!(["network"]));
        run_steps(&world).await;
    }

    assert_eq!(lines(&get(&tour, "/exclusions").await["items"], &["/number", "/stage", "/places"]), ["1 waiting 2"]);
    for (guest, state) in [(&touts[0], "left"), (&touts[1], "left"), (&fan, "prequeue"), (&neighbour, "prequeue")] {
        assert_eq!(state_of(&tour, guest).await, state);
    }
    let pages = all_pages(&tour, "/exclusions/1/people?limit=1").await;
    assert!(pages.len() == 2 && pages[0] != pages[1], "{pages:?}");
    assert_eq!(get(&tour, "/groups").await["items"], json!([]));
}

#[tokio::test(start_paused = true)]
async fn slow_preview_goes_on_and_answers_one_retry() {
    let world = world_with_networks();
    let tour = before_the_draw(&world).await;
    switch_review_on(&tour).await;
    join_from(&tour, TOUT).await;
    join_from(&tour, TOUT).await;
    let target = json!({"group": {"network": get(&tour, "/groups").await["items"][0]["value"]}});
    *world.cluster.scan_latency.lock() = MINUTE;
    for _ in 0..2 {
        call(&tour, "POST /exclusions/preview", target.clone()).await.expect_problem(503, "unavailable");
    }
    join_from(&tour, TOUT).await;
    world.advance(MINUTE).await;
    assert_eq!(preview(&tour, &target).await["people"], 2);

    *world.cluster.scan_latency.lock() = Duration::ZERO;
    assert_eq!(preview(&tour, &target).await["people"], 3, "a result that was received is not used again");
}

#[tokio::test(start_paused = true)]
async fn group_needs_the_cutoff_of_its_own_preview() {
    let world = World::new();
    let tour = before_the_draw(&world).await;
    let target = json!({"group": {"network": "5f3a9c01d2e4"}});
    let own = preview(&tour, &target).await["cutoff"].take();
    let foreign = preview(&tour, &json!({"group": {"label": "5f3a9c01d2e4"}})).await["cutoff"].take();
    for (cutoff, field) in [(Null, "cutoff"), (json!("00"), "cutoff"), (foreign, "cutoff"), (own, "group")] {
        let mut body = exclusion_of(target.clone());
        body["cutoff"] = cutoff;
        assert_eq!(call(&tour, "POST /exclusions", body).await.expect_problem(422, "out_of_bounds")["field"], field);
    }
    assert_eq!(get(&tour, "/exclusions").await["items"], json!([]));
}

#[tokio::test(start_paused = true)]
async fn invalid_input_names_its_field_and_excludes_nobody() {
    let world = World::new();
    let tour = before_the_draw(&world).await;
    let guest = join_from(&tour, TOUT).await;
    let with = |field: &str, value: Value| {
        let mut body = exclusion_of(json!({"people": [guest.reference]}));
        body[field] = value;
        body
    };
    let refused = [
        ("POST /exclusions/preview", json!({}), "people"),
        ("POST /exclusions/preview", json!({"group": {}}), "group"),
        ("POST /exclusions/preview", json!({"group": {"network": "+f3a9c01d2e4"}}), "network"),
        ("POST /exclusions/preview", json!({"group": {"network": "5f", "card": ""}}), "card"),
        ("POST /exclusions/preview", json!({"group": {"network": "5f"}, "people": ["1-0042"]}), "people"),
        ("POST /exclusions/preview", json!({"people": vec!["1-0042"; 10_001]}), "people"),
        ("POST /exclusions", with("target", json!({"people": ["nobody@example.org"]})), "people"),
        ("POST /exclusions", with("reason", json!(" ")), "reason"),
        ("POST /exclusions", with("reason", json!("x".repeat(201))), "reason"),
        ("POST /exclusions", with("contact", json!("a\nb")), "contact"),
        ("POST /exclusions", with("refundDelaySeconds", json!(604_801)), "refundDelaySeconds"),
        ("GET /groups/members", Null, "group"),
        ("GET /groups?label=xyz", Null, "label"),
        ("GET /people", Null, "q"),
        ("POST /restored-turns", json!({"reference": "A-1", "reason": "Outage"}), "reference"),
        ("POST /restored-turns", json!({"reference": guest.reference, "reason": ""}), "reason"),
    ];
    for (route, body, field) in refused {
        assert_eq!(call(&tour, route, body).await.expect_problem(422, "out_of_bounds")["field"], field, "{route}");
    }
    let mistyped = json!({"people": [guest.reference, "A-00001-U", "bob at example.org"]});
    let problem = call(&tour, "POST /exclusions/preview", mistyped).await.expect_problem(422, "out_of_bounds");
    let both = r#"entry 2, "A-00001-U"; entry 3, "bob at example.org""#;
    assert!(text(&problem["detail"]).contains(both), "{problem}");
    call(&tour, "GET /groups/members?label=00005f3a9c01&cursor=x", Null).await.expect_problem(400, "malformed_request");
    for route in ["GET /exclusions/1", "GET /exclusions/x", "GET /exclusions/1/people", "POST /exclusions/65537/undo"] {
        call(&tour, route, Null).await.expect_problem(404, "no_such_exclusion");
    }
    assert_eq!(state_of(&tour, &guest).await, "prequeue");
}

#[tokio::test(start_paused = true)]
async fn incomplete_value_of_a_group_is_refused() {
    let world = World::new();
    let tour = before_the_draw(&world).await;
    for (signal, value, len) in [("network", "5f3a9c", 12), ("card", "5f3a9c", 16), ("card", "5f3a9c01d2e4", 16)] {
        let previewed = call(&tour, "POST /exclusions/preview", json!({"group": {signal: value}})).await;
        let listed = call(&tour, &format!("GET /groups/members?{signal}={value}"), Null).await;
        for response in [previewed, listed] {
            let problem = response.expect_problem(422, "out_of_bounds");
            assert_eq!(problem["field"], signal);
            assert!(text(&problem["detail"]).contains(&format!("all {len} hexadecimal digits")), "{problem}");
        }
    }
    assert_eq!(preview(&tour, &json!({"group": {"card": "00005f3a9c01d2e4"}})).await["people"], 0);
}

#[tokio::test(start_paused = true)]
async fn list_is_previewed_and_refunded_after_the_delay() {
    let world = World::new();
    let tour = Tour::open(&world).await;
    let touts = [join_from(&tour, TOUT).await, join_from(&tour, TOUT).await, join_from(&tour, TOUT).await];
    let order = buy(&tour, &touts[0], 0, "one@tout.example", "tok_ok").await;
    buy(&tour, &touts[1], 1, "two@tout.example", "tok_ok").await;
    let people: [&str; 6] =
        [&order, " two@tout.example ", "", &touts[2].reference, &touts[0].reference, "nobody@example.org"];

    let previewed = preview(&tour, &json!({"people": people})).await;
    assert_eq!(lines(&json!([previewed]), &["/people", "/orders", "/tickets", "/cutoff"]), ["3 2 4 null"]);
    assert_eq!(previewed["amounts"], json!([eur(10_000)]));
    assert_eq!(previewed["unmatched"], json!(["nobody@example.org"]));

    exclude(&tour, &people).await;
    assert_eq!(progress(&tour).await, "waiting 3 0 0");
    assert_eq!(preview(&tour, &json!({"people": people})).await["alreadyExcluded"], 3);
    world.advance(HOUR).await;
    run_steps(&world).await;
    assert_eq!(progress(&tour).await, "finished 3 4 0");
    assert_eq!(world.actual_seats(&tour.dates[0])["areas"]["Standing"]["sold"], 0);

    call(&tour, "POST /exclusions/1/undo", Null).await.expect(StatusCode::OK);
    run_steps(&world).await;
    assert_eq!(progress(&tour).await, "undone 3 4 3");
    assert_eq!(world.actual_seats(&tour.dates[0])["areas"]["Standing"]["sold"], 0);
}

#[tokio::test(start_paused = true)]
async fn undo_before_the_refunds_leaves_the_tickets() {
    let world = World::new();
    let tour = Tour::open(&world).await;
    let guest = join_from(&tour, FAN).await;
    let order = buy(&tour, &guest, 0, "ann@example.org", "tok_ok").await;
    exclude(&tour, &[&order]).await;
    assert_ne!(call(&tour, "POST /exclusions/1/undo", Null).await.expect(StatusCode::OK)["undoneAt"], Null);
    world.advance(HOUR).await;
    run_steps(&world).await;
    assert_eq!(progress(&tour).await, "undone 1 0 1");
    assert_eq!(world.ok(&guest.access, &format!("GET /orders/{order}"), Null).await["state"], "completed");
}

#[tokio::test(start_paused = true)]
async fn excluded_buyer_learns_why_and_is_readmitted_with_their_place() {
    let world = World::new();
    let tour = before_the_draw(&world).await;
    let fan = join_from(&tour, FAN).await;
    let other = join_from(&tour, FAN).await;
    exclude(&tour, &[&fan.reference]).await;

    world.api(&fan.access, &format!("POST {}", entries_path(&tour)), Null).await.expect_problem(403, "excluded");
    let notice = call_as(&tour, &fan.access, "GET /own-exclusion", Null).await.expect(StatusCode::OK);
    let expected = format!("{REASON} {CONTACT} {} null", fan.reference);
    assert_eq!(lines(&json!([notice]), &["/reason", "/contact", "/reference", "/readmittedAt"]), [expected]);
    call_as(&tour, &other.access, "GET /own-exclusion", Null).await.expect_problem(404, "no_such_exclusion");

    let found = person(&tour, &fan.reference).await;
    assert_eq!(lines(&found["places"], &["/ending", "/obstacle"]), ["excluded excluded"]);
    let bystander = json!({"userId": person(&tour, &other.reference).await["userId"]});
    call(&tour, "POST /exclusions/1/readmissions", bystander).await.expect_problem(404, "no_such_user");
    let readmitted = call(&tour, "POST /exclusions/1/readmissions", json!({"userId": found["userId"]})).await;
    assert_ne!(readmitted.expect(StatusCode::OK)["exclusion"]["readmittedAt"], Null);
    assert_eq!(state_of(&tour, &fan).await, "prequeue");
}

#[tokio::test(start_paused = true)]
async fn support_gives_a_missed_turn_back() {
    let world = World::new();
    let tour = Tour::open(&world).await;
    let fan = join_from(&tour, FAN).await;
    world.advance(2 * SECOND).await;
    let body = json!({"reference": fan.reference.to_lowercase(), "reason": "The page did not load."});
    let early = call(&tour, "POST /restored-turns", body.clone()).await;
    assert_eq!(early.expect_problem(409, "turn_not_restorable")["obstacle"], "notEnded");

    world.advance(HOUR).await;
    let places = person(&tour, &fan.reference).await["places"].take();
    assert_eq!(lines(&places, &["/place", "/choseSeats", "/ending", "/obstacle"]), ["1 false missedCall null"]);
    let restored = call(&tour, "POST /restored-turns", body).await.expect(StatusCode::OK);
    assert_eq!(restored["places"][0]["restoredAt"].as_array().unwrap().len(), 1);
    buy(&tour, &fan, 0, "ann@example.org", "tok_ok").await;
}

#[tokio::test(start_paused = true)]
async fn excluding_needs_the_scope_money_and_addresses_need_orders() {
    let world = World::new();
    let tour = Tour::open(&world).await;
    let guest = join_from(&tour, TOUT).await;
    let order = buy(&tour, &guest, 0, "one@tout.example", "tok_ok").await;
    let key = json!({"name": "Review", "scopes": ["sales"], "expiresAt": "2027-01-01T00:00:00Z"});
    let key = text(&tour.staff("POST /api-keys", key).await["key"]);
    let body = exclusion_of(json!({"people": [order]}));

    let refused = call_as(&tour, &key, "POST /exclusions", body.clone()).await;
    assert_eq!(refused.expect_problem(403, "wrong_role")["scope"], "money");
    call_as(&tour, &key, &format!("GET /people?q={order}"), Null).await.expect_problem(403, "wrong_role");
    let opera = world.gateway.organizer_token("Opera").await.unwrap().token;
    call_as(&tour, &opera, "POST /exclusions", body).await.expect_problem(403, "wrong_organisation");
    assert_eq!(get(&tour, "/exclusions").await["items"], json!([]));

    exclude(&tour, &[&order]).await;
    let user = json!({"userId": person(&tour, &order).await["userId"]});
    let readmitted = call_as(&tour, &key, "POST /exclusions/1/readmissions", user).await;
    assert_eq!(readmitted.expect(StatusCode::OK)["email"], Null);
}

#[tokio::test(start_paused = true)]
async fn every_decision_is_audited() {
    let world = World::new();
    let tour = before_the_draw(&world).await;
    switch_review_on(&tour).await;
    let guest = join_from(&tour, FAN).await;
    let user = text(&person(&tour, &guest.reference).await["userId"]);
    exclude(&tour, &[&user]).await;
    call(&tour, "POST /exclusions/1/readmissions", json!({"userId": user})).await.expect(StatusCode::OK);
    call(&tour, "POST /exclusions/1/undo", Null).await.expect(StatusCode::OK);
    world.ok(&guest.access, &format!("DELETE {}/{}", entries_path(&tour), guest.ticket), Null).await;
    let restore = json!({"reference": guest.reference, "reason": "Left by mistake"});
    call(&tour, "POST /restored-turns", restore).await.expect(StatusCode::OK);

    let log = tour.staff("GET /audit-log?limit=5", Null).await["items"].take();
    let expected = [
        r#"restore-turn ["reason|||Left by mistake"]"#.to_owned(),
        "exclusion-undo []".to_owned(),
        "readmit []".to_owned(),
        format!(r#"exclude ["people||1","reason|||{REASON}"]"#),
        r#"tour ["review|off|on"]"#.to_owned(),
    ];
    assert_eq!(lines(&log, &["/action", "/detail"]), expected);
    let named = [(0, guest.reference.as_str()), (1, "exclusion_1"), (2, user.as_str()), (3, "exclusion_1")];
    for (entry, subject) in named {
        assert!(log[entry]["subjects"].as_array().unwrap().contains(&json!(subject)), "{}", log[entry]);
    }
}

#[tokio::test(start_paused = true)]
async fn entrants_are_listed_and_exported_without_closed_accounts_or_formulas() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let ballot = json!({"ballot": {}, "sale": {"opensAt": IN_AN_HOUR, "beacon": null}});
    let tour = Tour::with_rounds(world, json!([ballot])).await;
    let mut people = Vec::new();
    for email in ["ann@example.org", "bob@example.org", "-1-2@example.org"] {
        people.push(fixture.person(email).await);
    }
    for entrant in &people {
        world.ok(&entrant.token, &format!("POST /showtimes/{}/entry", tour.rounds[0]), json!({})).await;
        tour.join(&entrant.token, &tour.rounds[0]).await;
    }
    world.ok(&people[1].token, "DELETE /account", Null).await;
    exclude(&tour, &["ann@example.org"]).await;

    let path = format!("/rounds/{}/ballot/entrants", tour.rounds[0]);
    let entrants = get(&tour, &path).await["items"].take();
    let expected = ["ann@example.org left true", "null left false", "-1-2@example.org prequeue false"];
    assert_eq!(lines(&entrants, &["/email", "/state", "/excluded"]), expected);
    assert_eq!(all_pages(&tour, &format!("{path}?limit=2")).await.concat(), lines(&entrants, &["/userId"]));

    let export = call(&tour, &format!("POST {path}/export"), Null).await;
    assert_eq!(export.header("content-disposition"), "attachment; filename=\"entrants.csv\"");
    let references = lines(&entrants, &["/reference"]);
    let rows = [
        "\u{feff}\"Reference\",\"Email\",\"Status\",\"Drawn place\",\"Excluded\"".to_owned(),
        format!(r#""{}","ann@example.org","Withdrawn","","yes""#, references[0]),
        format!(r#""{}","","Withdrawn","","""#, references[1]),
        format!(r#""{}","'-1-2@example.org","Entered","","""#, references[2]),
    ];
    assert_eq!(String::from_utf8_lossy(&export.body).lines().collect::<Vec<_>>(), rows);
    assert_eq!(tour.staff("GET /audit-log?limit=1", Null).await["items"][0]["action"], "export-entrants");
}

#[tokio::test(start_paused = true)]
async fn only_a_ballot_has_entrants() {
    let world = World::new();
    let tour = before_the_draw(&world).await;
    for id in [&tour.rounds[0], &tour.dates[0]] {
        let export = format!("POST /rounds/{id}/ballot/entrants/export");
        call(&tour, &export, Null).await.expect_problem(404, "no_such_showtime");
    }
}

#[tokio::test(start_paused = true)]
async fn new_tour_can_have_review_once_the_cluster_is_upgraded() {
    let world = World::at_level(6);
    let tour = before_the_draw(&world).await;
    let guest = join_from(&tour, TOUT).await;
    let new_tour = json!({"eventId": tour.date_body["eventId"], "rounds": [{}], "review": true});
    world.api(&tour.staff, "POST /tours", new_tour.clone()).await.expect_problem(503, "upgrading");
    call(&tour, "PATCH ", json!({"review": true})).await.expect_problem(503, "upgrading");
    let exclusion = exclusion_of(json!({"people": [guest.reference]}));
    call(&tour, "POST /exclusions", exclusion).await.expect_problem(503, "upgrading");

    world.cluster.raise_to(7);
    assert_eq!(tour.staff("POST /tours", new_tour).await["review"], true);
    assert_eq!(get(&tour, "").await["review"], false);
}
