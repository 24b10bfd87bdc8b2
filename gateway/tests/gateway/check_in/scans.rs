//! Check-in at the doors: scans, offline sync, the offline list, name search and paired scanners.

use crate::support::browser::signed_in;
use crate::support::notifications::RelayFixture;
use crate::support::shop::{DAY, ORGANISATION, Order, SECOND, SITE, Shop, lines, text};
use crate::support::{InjectedFault, World};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use futures::future::join_all;
use http::StatusCode;
use serde_json::{Value, Value::Null, json};
use std::sync::atomic::Ordering;
use vestibule_engine::OrderId;

/// Buys tickets, and returns the order and the code of its first pass.
async fn buy(shop: &Shop, wish: Value) -> (Order, String) {
    let order = shop.order_of(wish).await;
    shop.pay_by(&order, "pay", json!({"type": "card", "token": "tok_ok"})).await.expect(StatusCode::OK);
    let code = text(&shop.read(&format!("/orders/{}/passes", order.id)).await["items"][0]["code"]);
    (order, code)
}

async fn buy_seat(shop: &Shop, seat: &str) -> (Order, String) {
    buy(shop, json!({"seats": [format!("Stalls-{seat}")]})).await
}

/// A paired device.
struct Door<'a> {
    world: &'a World,
    name: &'a str,
    id: String,
    key: String,
    /// The showtime's path.
    path: String,
}

impl<'a> Door<'a> {
    async fn pair(world: &'a World, showtime: &str, name: &'a str) -> Self {
        let path = format!("/showtimes/{showtime}");
        let paired = world.ok(&world.organizer().await, &format!("POST {path}/scanners"), json!({"door": name})).await;
        let key = text(&paired["key"]);
        assert_eq!(paired["url"], format!("{SITE}/door/{showtime}#key={key}&door={name}"));
        Self { world, name, id: text(&paired["scanner"]["scannerId"]), key, path }
    }

    async fn send(&self, mut scan: Value) -> crate::support::TestResponse {
        scan["door"] = self.name.into();
        self.world.api(&self.key, &format!("POST {}/checkins", self.path), scan).await
    }

    async fn scan(&self, code: &str, action: &str, nonce: &str) -> String {
        text(&self.send(json!({"code": code, "action": action, "nonce": nonce})).await.expect(StatusCode::OK)["result"])
    }

    async fn get(&self, what: &str) -> Value {
        self.world.ok(&self.key, &format!("GET {}/{what}", self.path), Null).await
    }
}

#[tokio::test(start_paused = true)]
async fn one_code_at_four_doors_admits_once() {
    let shop = RelayFixture::without_relay().await;
    let (_, code) = buy_seat(&shop, "A-1").await;
    let other = shop.world.another_gateway().with_public_url(SITE);
    let mut doors = Vec::new();
    for (name, world) in [("North", &shop.world), ("East", &other), ("South", &shop.world), ("West", &other)] {
        doors.push(Door::pair(world, &shop.showtime, name).await);
    }
    // The doors even send the same nonce.
    let answers = join_all(doors.iter().map(|door| door.send(json!({"code": code, "nonce": "1"})))).await;
    let results: Vec<Value> = answers.into_iter().map(|answer| answer.expect(StatusCode::OK)).collect();
    let first = results.iter().position(|it| it["result"] == "valid").unwrap();
    assert_eq!(
        (&results[first]["pass"]["seat"], &results[first]["pass"]["category"]),
        (&json!("Stalls-A-1"), &json!("Stalls"))
    );
    let is_refused = |it: &&Value| {
        it["result"] == "alreadyUsed" && it["firstDoor"] == doors[first].name && it["firstAt"].is_string()
    };
    assert_eq!(results.iter().filter(is_refused).count(), 3, "{results:?}");
    let arrivals = doors[0].get("arrivals").await;
    assert_eq!([&arrivals["sold"], &arrivals["arrived"], &arrivals["inside"]], [1, 1, 1]);
    assert_eq!(arrivals["conflicts"], json!([]));
}

#[tokio::test(start_paused = true)]
async fn double_entry_at_offline_doors_is_reported_with_both_doors_and_times() {
    let shop = RelayFixture::without_relay().await;
    let (_, code) = buy_seat(&shop, "A-1").await;
    shop.world.advance(600 * SECOND).await;
    let mut results = Vec::new();
    for (name, at) in [("North", "2026-11-20T09:02:00Z"), ("South", "2026-11-20T09:05:00Z")] {
        let door = Door::pair(&shop.world, &shop.showtime, name).await;
        let scan = |code: &str| json!({"door": name, "code": code, "nonce": code.len().to_string(), "offlineAt": at});
        let call = format!("POST {}/checkins/batch", door.path);
        let batch = json!({"scans": [scan("X"), scan(&code)]});
        let synced = shop.world.ok(&door.key, &call, batch.clone()).await;
        assert_eq!(shop.world.ok(&door.key, &call, batch).await, synced, "a repeated sync has the same results");
        results.extend(synced["items"].as_array().unwrap().iter().map(|it| text(&it["result"])));
    }
    assert_eq!(results, ["invalidSignature", "valid", "invalidSignature", "alreadyUsed"]);
    let arrivals = shop.read(&format!("/showtimes/{}/arrivals", shop.showtime)).await;
    assert_eq!(
        lines(&arrivals["conflicts"], &["/pass/seat", "/result", "/firstDoor", "/firstAt", "/door", "/at"]),
        ["Stalls-A-1 alreadyUsed North 2026-11-20T09:02:00Z South 2026-11-20T09:05:00Z"]
    );
    assert_eq!(lines(&arrivals["doors"], &["/door", "/checkIns", "/conflicts"]), ["North 1 0", "South 0 1"]);

    let mut staff = signed_in(&shop.world, ORGANISATION).await;
    let page = staff.open(&format!("/organiser/showtimes/{}/door", shop.showtime)).await;
    assert!(
        ["Duplicate entry", "admitted in a conflict", "North", "09:02", "South", "09:05"]
            .iter()
            .all(|it| page.contains(it)),
        "{}",
        page.html
    );
}

#[tokio::test(start_paused = true)]
async fn retries_check_outs_and_undos_count_once() {
    let shop = RelayFixture::without_relay().await;
    let (_, code) = buy(&shop, json!({"area": "Standing", "quantity": 2})).await;
    let north = Door::pair(&shop.world, &shop.showtime, "North").await;
    let south = Door::pair(&shop.world, &shop.showtime, "South").await;
    shop.stop_reconciling();
    *shop.world.cluster.injected_fault.lock() = Some((0, InjectedFault::LostReply));
    north.send(json!({"code": code, "nonce": "a"})).await;
    assert_eq!(south.scan(&code, "in", "b").await, "alreadyUsed", "the scan whose reply was lost is recorded");
    assert_eq!(north.scan(&code, "in", "a").await, "valid");
    assert_eq!(north.scan(&code, "out", "c").await, "valid");
    assert_eq!(north.scan(&code, "out", "d").await, "notInside");
    assert_eq!(south.scan(&code, "in", "e").await, "valid");
    let undo = json!({"code": code, "action": "undo", "nonce": "f", "undoNonce": "e"});
    assert_eq!(north.send(undo.clone()).await.json()["result"], "notInside", "it is another door's check-in");
    let undone = south.send(undo).await.expect(StatusCode::OK);
    assert_eq!([&undone["result"], &undone["pass"]["seat"]], ["valid", "Standing"]);
    let arrivals = north.get("arrivals").await;
    assert_eq!([&arrivals["sold"], &arrivals["arrived"], &arrivals["inside"]], [2, 1, 0]);
    assert_eq!(lines(&arrivals["doors"], &["/door", "/checkIns", "/checkOuts"]), ["North 1 1", "South 0 0"]);
}

#[tokio::test(start_paused = true)]
async fn invalid_passes_are_refused_with_their_reason() {
    let shop = RelayFixture::without_relay().await;
    let (refunded, void) = buy_seat(&shop, "A-1").await;
    let (_, code) = buy_seat(&shop, "A-2").await;
    let door = Door::pair(&shop.world, &shop.showtime, "North").await;
    shop.refund(&refunded, json!({})).await;
    assert_eq!(door.scan(&void, "in", "1").await, "void");

    let other_seat_with_this_signature = format!("{}{}", &void[..36], &code[36..]);
    for forged in [other_seat_with_this_signature, code[..129].to_owned(), "é".repeat(66), String::new()] {
        assert_eq!(door.scan(&forged, "in", "2").await, "invalidSignature", "{forged}");
    }
    let elsewhere = Door::pair(&shop.world, &shop.world.open_sale("passthrough").await, "North").await;
    let refused = elsewhere.send(json!({"code": code, "nonce": "3"})).await.expect(StatusCode::OK);
    assert_eq!(refused, json!({"result": "wrongShowtime", "pass": null, "firstDoor": null, "firstAt": null}));

    door.send(json!({"nonce": "4"})).await.expect_problem(400, "malformed_request");
    door.send(json!({"code": code, "nonce": ""})).await.expect_problem(422, "out_of_bounds");
    let scan = |door: &str| json!({"door": door, "code": code, "nonce": "5"});
    for scans in [vec![], vec![scan("North"); 257], vec![scan("North"), scan("South")], vec![scan(" ")]] {
        let call = format!("POST {}/checkins/batch", door.path);
        shop.world.api(&door.key, &call, json!({"scans": scans})).await.expect_problem(422, "out_of_bounds");
    }
    assert_eq!(door.get("arrivals").await["arrived"], 0);
}

#[tokio::test(start_paused = true)]
async fn passes_of_a_replaced_showtime_admit_to_its_successor() {
    let shop = RelayFixture::without_relay().await;
    let (_, code) = buy_seat(&shop, "A-1").await;
    let old = shop.read(&format!("/showtimes/{}", shop.showtime)).await;
    let new = json!({
        "eventId": old["eventId"], "venueId": old["venueId"], "startsAt": old["startsAt"], "prices": old["prices"],
        "replaces": [shop.showtime],
    });
    let new = text(&shop.staff("POST", "/showtimes", new).await.expect(StatusCode::CREATED)["showtimeId"]);
    let door = Door::pair(&shop.world, &new, "North").await;
    assert_eq!([door.scan(&code, "in", "1").await, door.scan(&code, "in", "2").await], ["valid", "alreadyUsed"]);
    assert_eq!(door.get("arrivals").await["inside"], 1);
    assert_eq!(lines(&door.get("door").await["showtimes"], &["/showtimeId"]), [new, shop.showtime.clone()]);
}

#[tokio::test(start_paused = true)]
async fn paired_device_can_only_scan_its_showtime_until_revoked() {
    let shop = RelayFixture::open().await;
    let world = &shop.world;
    let (order, code) = buy_seat(&shop, "A-1").await;
    let door = Door::pair(world, &shop.showtime, "North").await;
    let other = world.open_sale("passthrough").await;
    let path = &door.path;
    for call in [
        format!("GET {path}/guests"),
        format!("GET {path}/passes?q=ann"),
        format!("GET {path}/scanners"),
        format!("GET /orders/{}/passes", order.id),
        format!("GET /showtimes/{other}/door"),
        format!("POST /showtimes/{other}/checkins"),
    ] {
        assert_eq!(world.result(&door.key, &call).await, "wrong_role", "{call}");
    }
    let (shop_key, secret) = shop.api_key(json!({"scopes": ["sales", "scan"]})).await;
    world
        .api(&secret, &format!("POST {path}/scanners"), json!({"door": "Side"}))
        .await
        .expect_problem(403, "wrong_role");
    shop.staff("DELETE", &format!("{path}/scanners/{shop_key}"), Null).await.expect(StatusCode::NOT_FOUND);

    shop.expect_emails::<1>().await;
    let clerk = shop.member("tom@theatre.example", "door").await.token;
    let found = world.ok(&clerk, &format!("GET {path}/passes?q=ANN"), Null).await;
    assert_eq!(lines(&found["items"], &["/email", "/pass/seat", "/inside"]), ["ann@example.org Stalls-A-1 false"]);
    let by_name = json!({"door": "Desk", "passId": found["items"][0]["pass"]["passId"], "nonce": "1"});
    door.send(by_name.clone()).await.expect_problem(403, "wrong_role");
    assert_eq!(world.ok(&clerk, &format!("POST {path}/checkins"), by_name).await["result"], "valid");
    assert_eq!(door.scan(&code, "in", "2").await, "alreadyUsed");

    let expiring = Door::pair(world, &shop.showtime, "South").await;
    shop.staff("DELETE", &format!("{path}/scanners/{}", door.id), Null).await.expect(StatusCode::NO_CONTENT);
    assert_eq!(door.send(json!({"code": code, "nonce": "3"})).await.status, 401);
    assert_eq!(lines(&shop.read(&format!("{path}/scanners")).await["items"], &["/door"]), ["South"]);
    world.jump(361 * DAY);
    assert_eq!(expiring.send(json!({"code": code, "nonce": "4"})).await.status, 401);
}

#[tokio::test(start_paused = true)]
async fn audit_log_calls_a_paired_device_a_scanner() {
    let shop = RelayFixture::without_relay().await;
    let (_, code) = buy_seat(&shop, "A-1").await;
    let door = Door::pair(&shop.world, &shop.showtime, "North").await;
    assert_eq!([door.scan(&code, "in", "1").await, door.scan(&code, "undo", "2").await], ["valid", "valid"]);
    shop.staff("DELETE", &format!("{}/scanners/{}", door.path, door.id), Null).await.expect(StatusCode::NO_CONTENT);
    let mut staff = signed_in(&shop.world, ORGANISATION).await;
    let log = staff.open("/organiser/log").await;
    for entry in ["Paired the scanner “North”", "Scanner “North”", "Removed the scanner “North”"] {
        assert!(log.contains(entry), "{entry}: {}", log.html);
    }
    assert!(!log.contains("API key “North”"));
}

#[tokio::test(start_paused = true)]
async fn sign_out_leaves_a_scanners_storage_to_its_script() {
    let shop = RelayFixture::without_relay().await;
    for has_scanned in [false, true] {
        let mut staff = signed_in(&shop.world, ORGANISATION).await;
        if has_scanned {
            staff.open(&format!("/door/{}", shop.showtime)).await;
        }
        let left = staff.send_once("POST", "/organiser/sign-out", "key=1".to_owned()).await;
        assert_eq!(left.headers.contains_key("clear-site-data"), !has_scanned);
        assert_eq!(staff.cookies.contains_key("__Host-signed-out"), has_scanned);
    }
}

#[tokio::test(start_paused = true)]
async fn scan_sends_one_command_and_needs_no_query_when_warm() {
    let shop = RelayFixture::without_relay().await;
    let (_, code) = buy_seat(&shop, "A-1").await;
    let cluster = &shop.world.cluster;
    let door = Door::pair(&shop.world, &shop.showtime, "North").await;
    shop.stop_reconciling();
    let commands = cluster.commands.load(Ordering::SeqCst);
    assert_eq!(door.scan(&code, "in", "1").await, "valid");
    let queries = cluster.queries.load(Ordering::SeqCst);
    assert_eq!(door.scan(&code, "out", "2").await, "valid");
    assert_eq!(cluster.commands.load(Ordering::SeqCst), commands + 2, "nothing is written to the directory");
    assert_eq!(cluster.queries.load(Ordering::SeqCst), queries);
}

#[tokio::test(start_paused = true)]
async fn offline_list_has_states_but_no_names_and_is_revalidated() {
    let shop = RelayFixture::without_relay().await;
    let (first, code) = buy_seat(&shop, "A-1").await;
    let (second, _) = buy_seat(&shop, "A-2").await;
    let door = Door::pair(&shop.world, &shop.showtime, "North").await;
    let get = |etag: &str| {
        shop.world.get(&format!("{}/door", door.path)).token(&door.key).header("if-none-match", etag).send()
    };
    let before = get("\"none\"").await;
    assert!(!String::from_utf8_lossy(&before.body).contains("ann@"));
    assert_eq!(before.json()["keys"].as_array().unwrap().len(), 1);
    shop.world.advance(11 * SECOND).await;
    assert_eq!(get(before.header("etag")).await.status, 304);

    door.scan(&code, "in", "1").await;
    shop.refund(&second, json!({})).await;
    shop.world.advance(11 * SECOND).await;
    let list = get(before.header("etag")).await.expect(StatusCode::OK);
    let [first, second] = [first, second].map(|order| order.id.parse::<OrderId>().unwrap().counter() as u8);
    let inside = 8 + 4;
    let void = 8 + 1;
    let passes = BASE64_STANDARD.decode(text(&list["showtimes"][0]["passes"])).unwrap();
    assert_eq!(passes, [first, 0, inside, second - first, 1, void]);
}

#[tokio::test(start_paused = true)]
async fn door_page_pairs_and_removes_a_scanner() {
    let shop = RelayFixture::without_relay().await;
    let scanners = async || shop.read(&format!("/showtimes/{}/scanners", shop.showtime)).await["items"].take();
    let path = format!("/organiser/showtimes/{}/door", shop.showtime);
    let mut staff = signed_in(&shop.world, ORGANISATION).await;
    assert_eq!(staff.send("POST", &path, "key=1&door=North".to_owned()).await.status, 200);
    let paired = scanners().await;
    assert_eq!(lines(&paired, &["/door"]), ["North"]);
    staff.send("POST", &path, format!("key=2&do=remove&id={}", text(&paired[0]["scannerId"]))).await;
    assert_eq!(scanners().await, json!([]));
}

#[tokio::test(start_paused = true)]
async fn scanners_do_not_use_up_api_keys() {
    let it = crate::sales::runs::open().await;
    for door in 0..51 {
        it.ok("POST ~/scanners", json!({"door": format!("Door {door}")})).await;
    }
    it.ok("POST /api-keys", json!({"expiresAt": "2027-01-01T00:00:00Z", "name": "Shop", "scopes": ["sales"]})).await;
}

#[tokio::test(start_paused = true)]
async fn staff_find_a_ticket_by_its_numbers_or_its_seat() {
    let fixture = crate::support::notifications::RelayFixture::open().await;
    let order = fixture.paid_order(json!({"seats": ["Stalls-A-1", "Stalls-A-2"]})).await;
    let number = vestibule_notifications::links::order_number(order.id.parse().unwrap());
    for (text, count) in
        [(number.clone(), 2), (format!("{number}-2"), 1), ("Stalls-A-1".into(), 2), (format!("{number}9"), 0)]
    {
        let path = format!("/showtimes/{}/passes?q={text}", fixture.showtime);
        let found = fixture.staff("GET", &path, json!(null)).await.expect(StatusCode::OK).to_string();
        assert_eq!(found.matches("passId").count(), count, "{text}: {found}");
    }
}
