//! Erasure and retention of personal data. Financial records are preserved.

use crate::support::browser::signed_in;
use crate::support::eur;
use crate::support::identity::PASSWORD;
use crate::support::notifications::RelayFixture;
use crate::support::shop::{DAY, HOUR, ORGANISATION, Order, SECOND, text};
use http::StatusCode;
use serde_json::{Value, Value::Null, json};
use std::collections::BTreeSet;
use std::sync::atomic::Ordering;
use vestibule_engine::{
    ERASED_ADDRESS, Millis, NoteMailBounce, OrderId, PaymentId, RequestId, SetLimits, SetReturnUrl, ShardCommand,
    order_part,
};

const ANN: &str = "ann@example.org";

async fn order_of(fixture: &RelayFixture, order: &Order) -> Value {
    fixture.world.ok(&fixture.world.organizer().await, &format!("GET /orders/{}", order.id), Null).await
}

/// Erases an address. Returns the number of records, and whether the erasure is complete.
async fn erase(fixture: &RelayFixture, token: &str, email: &str) -> (u64, bool) {
    let erased = fixture.world.ok(token, "POST /erasures", json!({"email": email})).await;
    (erased["orders"].as_u64().unwrap(), erased["complete"] == true)
}

#[tokio::test(start_paused = true)]
async fn erasure_keeps_ledger_and_is_reapplied_after_restore() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let staff = fixture.world.organizer().await;
    let ann = fixture.person(ANN).await;
    let paid = fixture.sold("A-1").await;
    let unpaid = fixture.order("A-2").await;
    world.ok(&staff, &format!("PATCH /orders/{}", paid.id), json!({"name": "Ann Example"})).await;
    let mut wanted = order_of(&fixture, &paid).await;
    let backup = world.cluster.back_up();
    let opera = world.gateway.organizer_token("Opera").await.unwrap().token;
    assert_eq!(erase(&fixture, &opera, ANN).await, (0, true));
    assert_eq!(erase(&fixture, &staff, "Ann@example.org").await, (1, false));
    wanted["email"] = ERASED_ADDRESS.into();
    wanted.as_object_mut().unwrap().remove("name").unwrap();
    assert_eq!(order_of(&fixture, &paid).await, wanted);

    // An order that can still be paid is erased once it has ended.
    fixture.cancel(&unpaid).await;
    world.gateway.forget_due().await.unwrap();
    assert_eq!(order_of(&fixture, &unpaid).await["email"], ERASED_ADDRESS);
    world.ok(&ann.token, "DELETE /account", Null).await;
    assert_eq!(world.log_in(ANN, PASSWORD).await.status, 401);

    let list = world.gateway.erasures().await.unwrap().join("\" something else \"");
    assert!(!list.contains("ann"), "{list}");
    world.cluster.restore(backup, 9);
    assert_eq!(
        (world.log_in(ANN, PASSWORD).await.status.as_u16(), text(&order_of(&fixture, &paid).await["email"])),
        (200, ANN.to_owned())
    );
    world.advance(3 * SECOND).await;
    let later = fixture.sold("A-3").await;
    assert_eq!(world.gateway.repeat_erasures(&list).await.unwrap(), 3);
    assert_eq!((world.log_in(ANN, PASSWORD).await.status.as_u16(), order_of(&fixture, &paid).await), (401, wanted));
    assert_eq!(order_of(&fixture, &later).await["email"], ANN, "the later order keeps Ann's email address");
}

#[tokio::test(start_paused = true)]
async fn retention_erases_past_orders_and_unpaid_ones_sooner() {
    let fixture = RelayFixture::without_relay().await;
    let world = &fixture.world;
    let paid = fixture.sold("A-1").await;
    let unpaid = fixture.order("A-2").await;
    let erased = async |days| {
        world.advance(days * DAY).await;
        world.gateway.forget_due().await.unwrap();
        [order_of(&fixture, &paid).await, order_of(&fixture, &unpaid).await]
            .map(|order| order["email"] == ERASED_ADDRESS)
    };
    fixture.cancel(&unpaid).await;
    fixture.stop_reconciling();
    // The show is in 34 days.
    assert_eq!(erased(63).await, [false, false], "the organisation has set no retention period");
    world.ok(&world.organizer().await, "POST /retention", json!({"months": 3})).await;
    assert_eq!([erased(0).await, erased(60).await, erased(2).await], [[false, true], [false, true], [true, true]]);
    assert_eq!(order_of(&fixture, &paid).await["total"]["amount"], 5_000);
}

/// Every planted text is this name, a hyphen and the name of its input.
const PLANTED: &str = "zqerika";

fn plant(input: &str) -> String {
    format!("{PLANTED}-{input}")
}

fn planted_address(input: &str) -> String {
    format!("{}@example.org", plant(input))
}

/// The inputs whose planted text these bytes contain.
fn planted_in(bytes: &[u8]) -> BTreeSet<String> {
    let text = String::from_utf8_lossy(bytes).to_lowercase();
    let name = |rest: &str| INPUTS.into_iter().find(|input| rest.starts_with(&format!("-{input}"))).unwrap_or("other");
    text.split(PLANTED).skip(1).map(|rest| name(rest).to_owned()).collect()
}

const INPUTS: [&str; 17] = [
    "bounce",
    "buyer",
    "contact",
    "email",
    "former",
    "note",
    "own-refund",
    "pass-refund",
    "payer",
    "recipient",
    "reference",
    "refund",
    "renamed",
    "return",
    "reversal",
    "second",
    "waitlist",
];

async fn order_as_planted(fixture: &RelayFixture, seats: &[&str], input: &str) -> Order {
    let world = &fixture.world;
    let token = fixture.world.guest().await;
    let hold = world.ok(&token, &format!("POST /showtimes/{}/holds", fixture.showtime), json!({"seats": seats})).await;
    let body = json!({
        "holdId": hold["holdId"], "email": planted_address(input), "name": plant("buyer"),
    });
    Order { id: text(&world.ok(&token, "POST /orders", body).await["orderId"]), token }
}

async fn bounce(fixture: &RelayFixture, order: &Order) {
    let order: OrderId = order.id.parse().unwrap();
    let bounce = NoteMailBounce { order, address: Some(planted_address("email")), why: plant("bounce") };
    let reply = fixture.world.calls().shard_idempotent(order.group(), ShardCommand::NoteMailBounce(bounce)).await;
    reply.unwrap().outcome().unwrap();
}

/// Enters a planted text into every input that takes personal data of a buyer. Returns the orders.
async fn plant_everywhere(fixture: &RelayFixture) -> Vec<Order> {
    let world = &fixture.world;
    let book = async |order: &Order, what: &str, body: Value| {
        let answer = fixture.book(order, what, body).await;
        assert!(answer.status.is_success(), "{what}: {}", answer.line());
    };
    let patch = async |order: &Order, body: Value| {
        fixture.staff("PATCH", &format!("/orders/{}", order.id), body).await.expect(StatusCode::OK);
    };
    fixture.offer_transfers(3).await;

    // A transfer from a statement, which is refunded by hand in two parts.
    let by_transfer = order_as_planted(fixture, &["Stalls-A-1", "Stalls-A-2"], "email").await;
    let reference = text(&fixture.choose_transfer(&by_transfer).await["reference"]);
    let statement = format!("Date;Name;Text;Amount\n20.11.2026;{};{reference};100,00\n", plant("payer"));
    fixture.staff("POST", "/statements", statement.into()).await.expect(StatusCode::OK);
    patch(&by_transfer, json!({"name": plant("renamed")})).await;
    book(&by_transfer, "resend", Null).await;
    book(&by_transfer, "refunds", json!({"seats": ["Stalls-A-1"], "reason": plant("refund")})).await;
    let passes = fixture.passes_of(&by_transfer).await;
    let valid = passes.as_array().unwrap().iter().find(|pass| pass["state"] == "valid").unwrap();
    book(&by_transfer, "pass-refunds", json!({"passIds": [valid["passId"]], "reason": plant("pass-refund")})).await;
    book(&by_transfer, "own-refunds", json!({"amount": eur(10_000), "way": "cash", "reference": plant("own-refund")}))
        .await;
    bounce(fixture, &by_transfer).await;

    // A transfer that staff book, reverse and book again. The order then passes to somebody else.
    let handed_over = order_as_planted(fixture, &["Stalls-A-3"], "former").await;
    book(&handed_over, "transfers", json!({"amount": eur(5_000)})).await;
    let entries = fixture.read(&format!("/orders/{}/transactions", handed_over.id)).await;
    book(
        &handed_over,
        "reversals",
        json!({"paymentId": entries["items"][0]["paymentId"], "reason": plant("reversal")}),
    )
    .await;
    book(&handed_over, "transfers", json!({"amount": eur(5_000), "note": plant("note")})).await;
    patch(&handed_over, json!({"email": ANN, "name": "Ann Example"})).await;
    let pass = fixture.passes_of(&handed_over).await[0].take();
    fixture.send_pass(&handed_over, &pass, &planted_address("recipient")).await.expect(StatusCode::OK);
    world.ok(&handed_over.token, &format!("DELETE /passes/{}/transfer", text(&pass["passId"])), Null).await;

    // A shop's order, which takes the remaining stalls.
    let token = world.guest().await;
    let show = format!("/showtimes/{}", fixture.showtime);
    let hold = world
        .ok(
            &token,
            &format!("POST {show}/holds"),
            json!({"best": {"quantity": 5, "category": "Stalls", "together": false}}),
        )
        .await;
    let body =
        json!({"holdId": hold["holdId"], "email": planted_address("second"), "externalReference": plant("reference")});
    let by_shop = Order { id: text(&world.ok(&token, "POST /orders", body).await["orderId"]), token };
    fixture.pay_by(&by_shop, "pay", json!({"type": "card", "token": "tok_ok"})).await.expect(StatusCode::OK);
    // Only a hosted payment stores its return URL, and this shop's provider has no hosted page.
    let order: OrderId = by_shop.id.parse().unwrap();
    let url = format!("https://shop.example/?{}", plant("return"));
    let command = ShardCommand::SetReturnUrl(SetReturnUrl { order, payment: PaymentId(1), url });
    world.calls().shard_idempotent(order.group(), command).await.unwrap().outcome().unwrap();

    // A waitlist entry and a queue contact, both without an order.
    fixture.staff("PATCH", &format!("{show}/sale"), json!({"waitlist": true})).await.expect(StatusCode::OK);
    let entry = json!({"quantity": 1, "category": "Stalls", "email": planted_address("waitlist")});
    world.ok(&world.guest().await, &format!("POST {show}/waitlist"), entry).await;
    let queued = world.open_sale("fifo").await;
    let token = world.guest().await;
    world.advance(SECOND).await;
    let entries = format!("POST /showtimes/{queued}/queue/entries");
    let ticket = text(&world.ok(&token, &entries, Null).await["ticketId"]);
    world.ok(&token, &format!("{entries}/{ticket}/contact"), json!({"email": planted_address("contact")})).await;
    fixture.settle().await;
    vec![by_transfer, handed_over, by_shop]
}

/// Reads every API resource, export and staff page that names no more than a showtime or an order. Returns the inputs
/// that were found, each with a path.
async fn search_answers(fixture: &RelayFixture, orders: &[Order]) -> Vec<(String, String)> {
    let contract = fixture.world.plain("GET", "/api/v1/openapi.json").send().await.expect(StatusCode::OK);
    let paths = contract["paths"].as_object().unwrap().iter().filter(|(_, item)| item.get("get").is_some());
    let paths = paths.map(|(path, _)| path.trim_start_matches("/api/v1").to_owned());
    let pages = [
        "",
        "/orders",
        "/orders/{order}",
        "/money",
        "/log",
        "/showtimes/{showtime}/guests",
        "/showtimes/{showtime}/report",
    ];
    let mut all = BTreeSet::new();
    for template in paths.chain(pages.map(|page| format!("/organiser{page}"))) {
        let filled =
            orders.iter().map(|it| template.replace("{order}", &it.id).replace("{showtime}", &fixture.showtime));
        all.extend(filled.filter(|path| !path.contains('{') && !path.ends_with("/live")));
    }
    let mut browser = signed_in(&fixture.world, ORGANISATION).await;
    let mut found = Vec::new();
    for path in all {
        let mut bytes = Vec::new();
        if path.starts_with("/organiser") {
            bytes.extend(browser.open(&path).await.html.bytes());
        } else {
            for query in ["", "?format=csv"] {
                bytes.extend(fixture.staff("GET", &format!("{path}{query}"), Null).await.body);
            }
        }
        found.extend(planted_in(&bytes).into_iter().map(|input| (input, path.clone())));
    }
    found
}

fn search_rows(fixture: &RelayFixture) -> BTreeSet<String> {
    let rows = fixture.world.cluster.back_up().into_values().flatten().chain(fixture.world.cluster.directory_rows());
    rows.flat_map(|row| planted_in(&row.value)).collect()
}

/// Lets newer records replace the cached replies and the events, which an erasure reports as kept.
async fn replace_recent_records(fixture: &RelayFixture) {
    let world = &fixture.world;
    let calls = fixture.world.calls();
    world.cluster.audits.store(false, Ordering::SeqCst);
    for round in 0..2 {
        for group in world.cluster.back_up().into_keys() {
            // Each change of a limit has a reply and an event, and both are stored in pages of 256.
            for number in 0..if round == 0 { 256 } else { 64 } {
                let limits = SetLimits {
                    request_age_max: Some(Millis::from_secs(60 + number % 2)),
                    event_age_min: Some(Millis(0)),
                    ..SetLimits::default()
                };
                let request = RequestId(u128::MAX - u128::from(1_000 * round + number));
                calls.shard(group, request, ShardCommand::SetLimits(limits)).await.unwrap().outcome().unwrap();
            }
        }
        fixture.settle().await;
        world.advance(HOUR / 30).await;
    }
}

#[tokio::test(start_paused = true)]
async fn erasure_leaves_no_planted_name_in_answers_exports_or_rows() {
    let fixture = RelayFixture::open().await;
    let orders = plant_everywhere(&fixture).await;
    let staff = fixture.world.organizer().await;
    assert_eq!(Vec::from_iter(search_rows(&fixture)), INPUTS, "every input is stored");
    let shown: BTreeSet<_> = search_answers(&fixture, &orders).await.into_iter().map(|(input, _)| input).collect();
    for input in ["bounce", "email", "former", "payer", "reference", "refund", "renamed"] {
        assert!(shown.contains(input), "the search does not reach {input}");
    }

    // The indexes are rebuilt from the stored rows.
    fixture.world.cluster.reload();
    let opera = fixture.world.gateway.organizer_token("Opera").await.unwrap().token;
    for input in ["email", "former", "recipient", "second", "waitlist", "contact"] {
        assert_eq!(erase(&fixture, &opera, &planted_address(input)).await, (0, true), "{input}");
        assert_eq!(erase(&fixture, &staff, &planted_address(input)).await, (1, true), "{input}");
    }
    bounce(&fixture, &orders[0]).await;
    assert_eq!(search_answers(&fixture, &orders).await, []);
    let handed_over = order_of(&fixture, &orders[1]).await;
    assert_eq!([&handed_over["email"], &handed_over["name"]], [ANN, "Ann Example"]);
    replace_recent_records(&fixture).await;
    assert_eq!(search_rows(&fixture), BTreeSet::new());
}

#[tokio::test(start_paused = true)]
async fn erasure_names_what_it_keeps() {
    let fixture = RelayFixture::without_relay().await;
    let tagged = fixture.sold("A-1").await;
    let _ = fixture.sold("A-2").await;
    let change = json!({"email": "Ann+tickets@example.org"});
    fixture.staff("PATCH", &format!("/orders/{}", tagged.id), change).await.expect(StatusCode::OK);
    let mut organiser = signed_in(&fixture.world, ORGANISATION).await;
    organiser.open("/organiser/privacy").await;
    let page = organiser.submit("/organiser/privacy/erase", &[("email", ANN)]).await;
    assert!(page.contains("ann+tickets@example.org") && page.contains("This data will be retained"));

    let opera = fixture.world.gateway.organizer_token("Opera").await.unwrap().token;
    let request =
        async |token: &str, email: &str| fixture.world.ok(token, "POST /erasures", json!({"email": email})).await;
    assert_eq!(request(&opera, ANN).await["relatedAddresses"], json!([]));
    let staff = fixture.world.organizer().await;
    assert_eq!(request(&staff, "ann+x@example.org").await["relatedAddresses"], json!(["ann+tickets@example.org", ANN]));
    let erased = request(&staff, ANN).await;
    assert_eq!(erased["relatedAddresses"], json!(["ann+tickets@example.org"]));
    assert_eq!(erased["kept"][0]["kind"], "accounting");
    assert_eq!(order_of(&fixture, &tagged).await["email"], "Ann+tickets@example.org");
}

#[tokio::test(start_paused = true)]
async fn reason_that_is_entered_after_an_erasure_is_not_stored() {
    let fixture = RelayFixture::without_relay().await;
    let world = &fixture.world;
    let order = fixture.sold("A-1").await;
    let staff = fixture.world.organizer().await;
    assert_eq!(erase(&fixture, &staff, ANN).await, (1, true));
    fixture.book(&order, "refunds", json!({"reason": plant("refund")})).await.expect(StatusCode::ACCEPTED);
    fixture.until_transactions(&order, "payment done 5000, refund done 5000").await;
    let notes = world.calls().order(order.id.parse().unwrap(), order_part::Notes).await.unwrap().unwrap();
    assert_eq!((notes.len(), planted_in(format!("{notes:?}").as_bytes())), (1, BTreeSet::new()));
}

#[tokio::test(start_paused = true)]
async fn marketing_consent_is_exported_and_erased_with_its_order() {
    let it = crate::sales::runs::open().await;
    let (guest, held) =
        crate::support::checkout::hold(&it.world, &it.sales[0], crate::support::performance::seat(1)).await;
    let order =
        json!({"holdId": held.json()["holdId"], "email": "ann@example.org", "marketingConsent": "Send me news"});
    let id = crate::support::shop::text(&it.world.ok(&guest, "POST /orders", order).await["orderId"]);
    let export = it.ok("POST /address-records/export", json!({"email": "Ann@example.org"})).await;
    assert_eq!(
        (&export["orders"][0]["orderId"], &export["marketingConsents"][0]["text"]),
        (&json!(id), &json!("Send me news"))
    );
    assert_eq!(it.ok("POST /address-records/export", json!({"email": "nn@example.org"})).await["orders"], json!([]));

    it.world.advance(crate::sales::runs::HOUR).await;
    let mut staff = crate::support::browser::signed_in(&it.world, "Theatre Royal").await;
    assert!(
        staff
            .send("POST", "/organiser/privacy/export", "key=1&email=ann@example.org".to_owned())
            .await
            .contains("Send me news")
    );
    for is_stored in [true, false] {
        for path in [&format!("/organiser/orders/{id}"), "/organiser/orders?format=csv"] {
            assert_eq!(staff.open(path).await.contains("Send me news"), is_stored, "{path}");
        }
        it.ok("POST /erasures", json!({"email": "ann@example.org"})).await;
    }
}
