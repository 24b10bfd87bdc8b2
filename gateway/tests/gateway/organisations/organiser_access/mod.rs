//! Organiser sign-in, queue controls and tenant isolation.

mod protocols;

use crate::support;
use crate::support::World;
use crate::support::browser::{Browser, ORIGIN, signed_in};
use crate::support::notifications::{Receiver, RelayFixture};
use crate::support::protocols::error_code;
use crate::support::shop::text;
use crate::support::tour::Tour;
use http::StatusCode;
use prost::Message;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::time::Duration;
use vestibule_gateway::{Right, Who, rights};

const ORGANISATION: &str = "Theatre Royal";

#[tokio::test(start_paused = true)]
async fn sign_in_link_is_single_use() {
    let world = World::new().with_public_url(ORIGIN);
    world.showtime(json!({"method": "passthrough"})).await;
    let mut browser = Browser::new(&world);
    browser.open("/organiser").await.expect(401, "no_sign_in");
    let link = world.gateway.sign_in_link(ORGANISATION, Duration::from_secs(60)).await.unwrap();
    let path = link.strip_prefix(ORIGIN).unwrap().to_owned();
    // Link previewers also open links.
    Browser::new(&world).open(&path).await.expect(200, "sign_in");
    browser.open(&path).await.expect(200, "sign_in");
    let twice = browser.fill(&path, &[]);
    for _ in 0..2 {
        assert_eq!(browser.send_once("POST", &path, twice.clone()).await.status, 303, "a resubmission redirects");
    }
    browser.open("/organiser").await.expect(200, "evenings");
    assert!(browser.page.contains("Hamlet"), "{}", browser.page.html);

    let mut late = Browser::new(&world);
    late.open(&path).await.expect(200, "sign_in");
    late.submit(&path, &[]).await.expect(410, "no_sign_in");
    let other = world.gateway.sign_in_link(ORGANISATION, Duration::from_secs(60)).await.unwrap();
    let other = other.strip_prefix(ORIGIN).unwrap();
    late.open(other).await;
    world.advance(Duration::from_secs(61)).await;
    late.submit(other, &[]).await.expect(410, "no_sign_in");

    browser.submit("/organiser/sign-out", &[]).await.expect(200, "home");
    browser.open("/organiser").await.expect(401, "no_sign_in");
}

#[tokio::test(start_paused = true)]
async fn active_organiser_stays_signed_in_for_a_day() {
    let world = World::new().with_public_url(ORIGIN);
    let mut busy = signed_in(&world, ORGANISATION).await;
    let mut idle = signed_in(&world, ORGANISATION).await;
    for _ in 0..47 {
        world.advance(Duration::from_secs(30 * 60)).await;
        busy.open("/organiser").await.expect(200, "evenings");
    }
    idle.open("/organiser").await.expect(401, "no_sign_in");
    world.advance(Duration::from_secs(31 * 60)).await;
    busy.open("/organiser").await.expect(401, "no_sign_in");
}

#[tokio::test(start_paused = true)]
async fn queue_awaiting_randomness_explains_delay() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world
        .showtime(json!({
            "method": "draw", "prequeueAt": "2026-11-20T09:00:00Z", "opensAt": "2026-11-20T09:01:00Z",
            "beacon": {"source": "https://beacon.example/rounds", "round": 71},
        }))
        .await;
    world.advance(Duration::from_secs(61)).await;
    let mut ann = signed_in(&world, ORGANISATION).await;
    let path = format!("/organiser/showtimes/{showtime}");
    ann.open(&path).await.expect(200, "console");
    ann.submit(&format!("{path}/line"), &[("order", "open")]).await.expect(409, "console");
    assert!(ann.page.contains("The draw is waiting for its public random number"), "{}", ann.page.html);
}

#[tokio::test(start_paused = true)]
async fn queue_opened_early_admits_buyers() {
    let world = World::new().with_public_url(ORIGIN);
    let sale = json!({"method": "fifo", "prequeueAt": "2026-11-20T09:00:00Z", "opensAt": "2026-11-21T09:00:00Z"});
    let showtime = world.showtime(sale).await;
    world.advance(Duration::from_secs(1)).await;
    let mut buyer = Browser::new(&world);
    let path = format!("/showtimes/{showtime}");
    buyer.open(&path).await.expect(200, "outside");
    assert!(buyer.page.contains("Tickets go on sale"), "{}", buyer.page.html);
    let mut ann = signed_in(&world, ORGANISATION).await;
    let console = format!("/organiser{path}");
    ann.open(&console).await.expect(200, "console");
    ann.submit(&format!("{console}/line"), &[("order", "open")]).await.expect(200, "console");
    buyer.open(&path).await.expect(200, "outside");
    assert!(!buyer.page.contains("Tickets go on sale"), "{}", buyer.page.html);
}

#[tokio::test(start_paused = true)]
async fn queue_actions_can_be_undone() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(json!({"method": "fifo"})).await;
    let status = async || world.get(&format!("/showtimes/{showtime}/queue")).send().await.expect(StatusCode::OK);
    let mut ann = signed_in(&world, ORGANISATION).await;
    let path = format!("/organiser/showtimes/{showtime}");
    ann.open(&path).await.expect(200, "console");
    ann.submit(&format!("{path}/line"), &[("order", "open")]).await.expect(200, "console");
    assert!(ann.page.contains("name=\"order\" value=\"wait\""), "{}", ann.page.html);
    for (given, state, back, before) in [
        ("pause", "paused", "resume", "open"),
        ("close", "closed", "open", "open"),
        ("pause", "paused", "resume", "open"),
    ] {
        ann.submit(&format!("{path}/line"), &[("order", given)]).await.expect(200, "console");
        assert_eq!(status().await["state"], state);
        let undo = ann.page.html.rsplit("class=\"toast\"").next().unwrap();
        assert!(undo.contains(&format!("name=\"order\" value=\"{back}\"")), "{undo}");
        ann.submit(&format!("{path}/line"), &[("order", back), ("undo", "1")]).await.expect(200, "console");
        assert_eq!(status().await["state"], before);
        assert!(!ann.page.contains("class=\"toast\""));
    }
    ann.submit(&format!("{path}/pace"), &[("rate", "40"), ("inside", "60")]).await.expect(200, "console");
    assert_eq!(status().await["ratePerMinute"], 40);
    assert!(ann.page.contains("name=\"rate\" value=\"600\"") && ann.page.contains("name=\"inside\" value=\"500\""));
    ann.submit(&format!("{path}/pace"), &[("rate", "none"), ("inside", "60")]).await.expect(422, "console");
    assert_eq!(status().await["ratePerMinute"], 40);
    let text = "Doors at seven\r\n<b>\"Bring\" your card</b>";
    ann.submit(&format!("{path}/message"), &[("text", text)]).await.expect(200, "console");
    assert_eq!(status().await["message"], text.replace('\r', ""));
    ann.submit(&format!("{path}/message"), &[("text", "")]).await.expect(200, "console");
    assert_eq!(status().await["message"], Value::Null);
}

/// A valid body for this call, if it needs one.
fn body_of(right: &Right, event: &str, venue: &str, hook: &str, hold: &str, excluded: &str) -> Value {
    match (right.method, right.path.strip_prefix("/api/v1").unwrap_or(right.path)) {
        ("POST", "/showtimes/{showtime}/repeat") => json!({"weekdays": [2], "lastDay": "2027-01-31"}),
        ("POST", "/showtimes/{showtime}/copy-settings") => json!({"settings": {}, "showtimeIds": []}),
        ("POST", "/showtimes/{showtime}/phases") => json!({"upcoming": []}),
        ("POST", "/showtimes/{showtime}/entry-windows") => json!({"items": []}),
        ("POST", "/showtimes/{showtime}/notices") => json!({"subject": "Hi", "text": "Hello"}),
        ("POST", "/venues/{venue}/corrections") => json!({"seats": ["Circle-A-2"], "accessibility": ["stepFree"]}),
        ("POST", "/venues/{venue}/time-zone") => json!({"timeZone": "Europe/London"}),
        ("POST", "/venues") => support::venue(),
        ("POST", "/rooms") => json!({"name": "Shop", "returnUrls": ["https://shop.example/"]}),
        ("PATCH", "/rooms/{room}") => json!({"failOpen": false}),
        ("POST", "/events") => json!({"title": "Macbeth"}),
        ("PATCH", "/events/{event}") => json!({"title": "Othello"}),
        ("POST", "/showtimes") => json!({
            "eventId": event, "venueId": venue, "startsAt": "2026-12-24T19:30:00Z",
            "prices": {"Stalls": support::eur(100), "Circle": support::eur(100)},
        }),
        ("POST", "/showtimes/{showtime}/counter-holds") => json!({"seats": ["Stalls-B-2"]}),
        ("PATCH", "/counter-holds/{hold}") => json!({"add": {"seats": ["Stalls-B-3"]}}),
        ("POST", "/showtimes/{showtime}/counter-quotes") => json!({"holdId": hold}),
        ("POST", "/showtimes/{showtime}/counter-sales") => {
            json!({"holdId": hold, "expectedTotal": support::eur(1), "method": "cash"})
        }
        ("POST", "/showtimes/{showtime}/complimentary-sales") => {
            json!({"holdId": hold, "expectedTotal": support::eur(1), "reason": "Press"})
        }
        ("POST", "/orders/{order}/exchange-quotes") => json!({"passIds": [], "holdId": hold}),
        ("POST", "/orders/{order}/exchanges") => {
            json!({"passIds": [], "holdId": hold, "expectedDifference": support::eur(0), "settlement": "waive"})
        }
        ("POST", "/showtimes/{showtime}/checkins") => json!({"door": "North", "code": "X", "nonce": "1"}),
        ("POST", "/showtimes/{showtime}/checkins/batch") => json!({"scans": []}),
        ("POST", "/showtimes/{showtime}/scanners") => json!({"door": "North"}),
        ("PATCH", "/showtimes/{showtime}/areas") => json!({"area": "Standing", "keptBack": 1}),
        ("PATCH", "/showtimes/{showtime}/sale") => json!({"holdSeconds": 60}),
        ("PATCH", "/showtimes/{showtime}/waitlist") => json!({"offerSeconds": 3_600}),
        ("POST", "/showtimes/{showtime}/blocks") => json!({"seats": ["Stalls-A-1"], "reason": "cameras"}),
        (_, "/showtimes/{showtime}/blocks" | "/showtimes/{showtime}/blocks/release") => {
            json!({"seats": ["Stalls-A-1"]})
        }
        ("POST", "/showtimes/{showtime}/queue/message") => json!({"text": "Hello"}),
        ("POST", "/showtimes/{showtime}/queue/beacon") => json!({"round": 1, "randomness": "00"}),
        ("POST", "/showtimes/{showtime}/channels/{channel}/codes") => json!({}),
        ("PATCH", "/showtimes/{showtime}") => json!({"startsAt": "2026-12-25T19:30:00Z"}),
        ("POST", "/showtimes/{showtime}/copy") => json!({"startsAt": "2026-12-25T19:30:00Z"}),
        ("PATCH", "/venues/{venue}") => json!({"address": "1 Example Lane"}),
        ("PATCH", "/seller") => json!({"phone": "020 7946 0000"}),
        (_, "/events/{event}/facts") if right.method != "GET" => json!({"ageMin": 12}),
        ("POST", "/showtimes/{showtime}/move") => json!({"startsAt": "2026-12-26T19:30:00Z"}),
        ("PATCH", "/showtimes/{showtime}/prices") => json!({"prices": {"Stalls": support::eur(100)}}),
        ("POST", "/showtimes/{showtime}/ticket-types") => json!({"version": 0, "items": []}),
        ("POST", "/showtimes/{showtime}/promo-codes") => json!({"code": "FRIENDS", "percentOff": 10}),
        ("POST", "/showtimes/{showtime}/cancel") => json!({"reason": "Storm"}),
        ("PATCH", "/orders/{order}") => json!({"email": "ann@example.org"}),
        ("POST", "/orders/{order}/refunds") => json!({"reason": "ill"}),
        ("POST", "/orders/{order}/pass-refunds") => json!({"passIds": [], "reason": "ill"}),
        ("PATCH", "/showtimes/{showtime}/returns") => json!({"until": null}),
        ("POST", "/orders/{order}/transfers") => json!({"amount": support::eur(100)}),
        ("POST", "/orders/{order}/reversals") => json!({"paymentId": "pay_0000000000007"}),
        ("POST", "/orders/{order}/own-refunds") => json!({"amount": support::eur(100), "way": "cash"}),
        ("POST", "/tax") => json!({"seller": "Theatre Royal Ltd", "address": "Cork", "prefix": "TR", "rate": "9"}),
        ("POST", "/orders/{order}/write-offs") => json!({"amount": support::eur(100), "reason": "Goodwill"}),
        ("PATCH", "/showtimes/{showtime}/tax") => json!({"rate": "7"}),
        ("POST", "/orders/{order}/counter-refunds" | "/orders/{order}/counter-payments") => {
            json!({"amount": support::eur(100), "method": "cash"})
        }
        ("POST", "/ledger/unmatched-payments/resolve") => json!({"id": "5f3a9c01d2e4b687"}),
        ("POST", "/unmatched-credits/actions") => {
            json!({"action": "delete", "credits": [{"lineId": format!("line_{:032}", 0)}]})
        }
        ("POST", "/showtimes/{showtime}/group") => json!({"own": false}),
        ("POST", "/showtimes/{showtime}/transfer") => json!({"days": 7, "until": "2026-12-20T00:00:00Z"}),
        ("PATCH", "/showtimes/{showtime}/transfer") => json!({"days": 7}),
        ("PATCH", "/refund-settings") => json!({"requireIdempotencyKey": true}),
        ("POST", "/refunds") => json!({"orderIds": ["order_1"], "reason": "ill"}),
        (
            "POST",
            "/showtimes/{showtime}/invitation-codes/release" | "/showtimes/{showtime}/invitation-codes/revoke",
        ) => {
            json!({"code": "Friends-2026"})
        }
        ("PATCH", "/showtimes/{showtime}/shared-code") => json!({"code": "NEWSLETTER"}),
        ("POST", "/showtimes/{showtime}/invitation-codes/withdraw") => json!({"codes": ["Friends-2026"]}),
        ("POST", "/showtimes/{showtime}/messages/preview") => json!({"subject": "Hi", "text": "Hello"}),
        ("PATCH", "/mails/{kind}/{language}" | "/retention") => json!({}),
        ("PATCH", "/mails") => json!({"colour": "#7a1f3d"}),
        ("POST", "/mails/{kind}/{language}" | "/showtimes/{showtime}/messages") => {
            json!({"subject": "Hi", "text": "Hello"})
        }
        ("POST", "/mails/{kind}/{language}/test") => json!({"email": "office@theatre.example"}),
        ("POST", "/webhook-endpoints") => json!({"url": hook, "events": ["waitlist.*"]}),
        ("PATCH", "/webhook-endpoints/{endpoint}") | ("POST", "/webhook-endpoints/{endpoint}/flow-control") => {
            json!({})
        }
        ("PATCH", "/showtimes/{showtime}/entry") | ("POST", "/retention") => json!({}),
        ("POST", "/showtimes/{showtime}/invitation-codes") => json!({"count": 1}),
        ("POST", "/tours") => json!({"eventId": event, "rounds": [{}]}),
        ("PATCH", "/tours/{tour}") | ("POST", "/tours/{tour}/rounds") => json!({}),
        ("PATCH", "/tours/{tour}/rounds/{showtime}") => json!({"name": "Presale"}),
        ("PATCH", "/tours/{tour}/rounds/{showtime}/ballot" | "/showtimes/{showtime}/pass-terms") => json!({}),
        ("POST", "/tours/{tour}/rounds/{showtime}/ballot/messages") => {
            json!({"to": "waiting", "subject": "News", "text": "News"})
        }
        ("POST", "/tours/{tour}/showtimes") => json!({
            "eventId": event, "venueId": venue, "startsAt": "2026-12-28T19:30:00Z",
            "prices": {"Stalls": support::eur(100), "Circle": support::eur(100)},
        }),
        ("POST", "/tours/{tour}/exclusions/preview") => json!({"people": ["1-0042"]}),
        ("POST", "/tours/{tour}/exclusions") => exclusion_of("1-0042"),
        ("POST", "/tours/{tour}/exclusions/{exclusion}/readmissions") => json!({"userId": excluded}),
        ("POST", "/tours/{tour}/restored-turns") => json!({"reference": "B-8F3K2-7Q", "reason": "Outage"}),
        ("PATCH", "/members/{member}") => json!({"role": "staff"}),
        _ => Value::Null,
    }
}

fn exclusion_of(person: &str) -> Value {
    json!({"target": {"people": [person]}, "reason": "Reselling", "contact": "fans@theatre.example"})
}

/// The ids of a tour with one exclusion, and of the guest whom that has excluded.
async fn tour_with_exclusion(world: &World) -> (String, String) {
    let tour = Tour::open(world).await;
    let join = format!("POST /showtimes/{}/queue/entries", tour.rounds[0]);
    let reference = text(&world.ok(&world.guest().await, &join, Value::Null).await["reference"]);
    tour.staff(&format!("POST /tours/{}/exclusions", tour.id), exclusion_of(&reference)).await;
    let people = tour.staff(&format!("GET /tours/{}/exclusions/1/people", tour.id), Value::Null).await;
    (tour.id, text(&people["items"][0]["userId"]))
}

#[tokio::test(start_paused = true)]
async fn organisations_are_isolated() {
    let fixture = RelayFixture::open().await;
    let hook = Receiver::start().await.url("/shop");
    let world = &fixture.world;
    let showtime = &fixture.showtime;
    let kept = fixture.endpoint(&hook, &["waitlist.*"]).await;
    let spare = fixture.endpoint(&hook, &["waitlist.*"]).await;
    let delivery = fixture.staff("POST", &format!("{}/test", kept.path), Value::Null).await.expect(StatusCode::OK);
    let member = fixture.member("bob@theatre.example", "door").await.id;
    let invitation =
        fixture.staff("POST", "/invitations", json!({"email": "eve@theatre.example", "role": "door"})).await.json();
    let (key, _) = fixture.api_key(json!({"scopes": ["door"]})).await;
    let (scanner, _) = fixture.api_key(json!({"scopes": ["scan"], "showtimeIds": [showtime]})).await;
    let guest = world.guest().await;
    let hold = world.post(&format!("/showtimes/{showtime}/holds")).token(&guest).key("hold");
    let hold = hold.json(json!({"seats": ["Stalls-A-2"]})).send().await.expect(StatusCode::CREATED);
    let order = json!({"holdId": hold["holdId"], "email": "ann@example.org"});
    let order = world.post("/orders").token(&guest).key("order").json(order).send().await.expect(StatusCode::CREATED);
    let pay = world.post(&format!("/orders/{}/payments", order["orderId"].as_str().unwrap())).token(&guest).key("pay");
    pay.json(json!({"method": {"type": "card", "token": "tok_ok"}})).send().await.expect(StatusCode::OK);
    let info = world.get(&format!("/showtimes/{showtime}")).send().await.expect(StatusCode::OK);
    let event = info["eventId"].as_str().unwrap();
    let venue = info["venueId"].as_str().unwrap();
    let counter_holds = format!("/showtimes/{showtime}/counter-holds");
    let counter_hold =
        text(&fixture.staff("POST", &counter_holds, json!({"seats": ["Stalls-B-1"]})).await.json()["holdId"]);
    let own = world.organizer().await;
    let other = world.gateway.organizer_token("Opera").await.unwrap().token;
    let ballot = json!({"ballot": {}, "sale": {"beacon": null}});
    let tour =
        world.ok(&own, "POST /tours", json!({"eventId": event, "maxSeatsPerBuyer": 4, "rounds": [ballot]})).await;
    let (reviewed_tour, excluded) = tour_with_exclusion(world).await;

    let mut seen = BTreeSet::new();
    // Only an API key can vouch for buyers: see `entry`.
    for right in rights().into_iter().filter(|right| right.who == Who::Organisation && right.path != "/api/v1/buyers") {
        let mut round = text(&tour["currentRoundId"]);
        if right.path.contains("rounds/{showtime}") && (right.method == "DELETE" || right.path.ends_with("/remove")) {
            let add = format!("POST /tours/{}/rounds", text(&tour["tourId"]));
            round = text(&world.ok(&own, &add, json!({})).await["roundId"]);
        }
        let path = right.path.replace("rounds/{showtime}", &format!("rounds/{round}"));
        let path = path.replace("{showtime}", showtime).replace("{event}", event).replace("{venue}", venue);
        let path = path
            .replace("{order}", order["orderId"].as_str().unwrap())
            .replace("{hold}", &counter_hold)
            .replace("{tour}/exclusions/{exclusion}", &format!("{reviewed_tour}/exclusions/1"))
            .replace("{tour}", &text(&tour["tourId"]))
            .replace("{member}", &member)
            .replace("{invitation}", &text(&invitation["invitationId"]))
            .replace("{key}", &key)
            .replace("{scanner}", &scanner)
            .replace("{channel}", "press")
            .replace("{step}", "house")
            .replace("{kind}/{language}", "refund/en")
            .replace("{endpoint}", if right.method == "DELETE" { &spare.id } else { &kept.id })
            .replace("{delivery}", &text(&delivery["deliveryId"]));
        // Calls delete rooms and replace their runs, so each gets a room of its own.
        let path = if path.contains("{room}") {
            let body = json!({"name": "Shop", "returnUrls": ["https://shop.example/"]});
            let room = world.post("/api/v1/rooms").token(&own).json(body).send().await.expect(StatusCode::CREATED);
            let join = world.post(&format!("/showtimes/{}/queue/entries", text(&room["showtimeId"])));
            let ticket = join.token(&guest).send().await.expect(StatusCode::CREATED);
            path.replace("{room}", &text(&room["roomId"])).replace("{ticket}", &text(&ticket["ticketId"]))
        } else {
            path
        };
        assert!(!path.contains('{'), "{path}: no value for this path parameter");
        if path.contains("/invitation-codes/") {
            let codes = format!("/showtimes/{showtime}/invitation-codes");
            fixture.staff("POST", &codes, json!({"codes": ["Friends-2026"]})).await;
        }
        let path = path.replace("/invitation-codes/lookup", "/invitation-codes/lookup?code=Friends-2026");
        let name = format!("{} {}", right.method, right.path);
        let request = async |token: Option<&str>| {
            let mut call = world.plain(right.method, &path);
            if let Some(token) = token {
                call = call.token(token).key(&format!("{name} {}", &token[token.len() - 8..]));
            }
            if right.method == "POST" && path.starts_with("/organiser") {
                let form = "key=1&order=pause&rate=5&inside=5&text=Hello&do=on";
                let call = call.header("content-type", "application/x-www-form-urlencoded");
                return call.body(form).send().await.status;
            }
            match body_of(&right, event, venue, &hook, &counter_hold, &excluded) {
                Value::Null => call.send().await.status,
                body => call.json(body).send().await.status,
            }
        };
        assert_eq!(request(None).await, StatusCode::UNAUTHORIZED, "{name} without a token");
        assert_eq!(request(Some(&guest)).await, StatusCode::FORBIDDEN, "{name} as a guest");
        // Paths without an id create something new, or list the caller's own.
        let status = request(Some(&other)).await;
        if right.path.replace("{kind}/{language}", "").contains('{')
            || ["POST /api/v1/showtimes", "POST /api/v1/tours"].contains(&name.as_str())
        {
            assert!(
                [StatusCode::FORBIDDEN, StatusCode::NOT_FOUND].contains(&status),
                "{name} of another organisation: {status}"
            );
        }
        let status = request(Some(&own)).await;
        assert!(
            ![StatusCode::UNAUTHORIZED, StatusCode::FORBIDDEN, StatusCode::NOT_FOUND].contains(&status),
            "{name}: {status}"
        );
        seen.insert(name);
    }
    assert!(seen.len() >= 20, "{seen:?}");

    let mut opera = signed_in(world, "Opera").await;
    assert!(!opera.open("/organiser").await.expect(200, "evenings").contains("Hamlet"));
    assert_eq!(opera.open(&format!("/organiser/showtimes/{showtime}")).await.status, 403);
}

/// `tests/graphql` runs the same check, because only the binary's feature builds GraphQL.
#[tokio::test(start_paused = true)]
async fn organisations_are_isolated_over_grpc() {
    let files = prost_types::FileDescriptorSet::decode(vestibule_grpc::DESCRIPTORS).unwrap().file;
    let methods = files.iter().flat_map(|file| &file.service).flat_map(|service| &service.method);
    let offered = methods.map(|method| method.name().to_owned()).collect();
    let name_of = |operation: &protocols::Operation| operation.grpc.as_ref().map(|(name, _)| (*name).to_owned());
    protocols::assert_isolated(&World::new().with_grpc(), offered, name_of, async |world, operation, caller| {
        let (method, message) = operation.grpc.as_ref().unwrap();
        let answer = caller.sign(world.rpc(method)).grpc_encoded(message).await.next().await;
        answer.map(|message| String::from_utf8_lossy(&message).into_owned()).map_err(|status| error_code(&status))
    })
    .await;
}
