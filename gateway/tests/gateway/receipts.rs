//! Tax settings, receipts, credit notes and invoices.

use crate::sales::amend::buyer;
use crate::support::browser::{Browser, signed_in};
use crate::support::notifications::RelayFixture;
use crate::support::shop::{ORGANISATION, Order, SECOND, Shop, lines, text};
use crate::support::{TestResponse, World, eur};
use http::StatusCode;
use serde_json::{Value, json};
use vestibule_engine::ShowtimeId;

const TAX_PAGE: &str = "/organiser/settings/tax";

fn terms(rate: &str) -> Value {
    json!({"seller": "Theatre Royal Ltd", "address": "1 King Street\r\n\r\n Cork", "prefix": "tr", "rate": rate})
}

async fn taxed_order(fixture: &RelayFixture) -> Order {
    fixture.staff("POST", "/tax", terms("19")).await.expect(StatusCode::OK);
    fixture.paid_order(json!({"seats": ["Stalls-A-1", "Stalls-A-2"]})).await
}

async fn get(fixture: &RelayFixture, order: &Order, file: &str) -> TestResponse {
    fixture.world.get(&format!("/api/v1/orders/{}/{file}", order.id)).token(&order.token).send().await
}

#[tokio::test(start_paused = true)]
async fn ledger_and_receipt_files_have_the_order_id() {
    let fixture = RelayFixture::open().await;
    let order = taxed_order(&fixture).await;
    for path in ["/ledger?format=csv", "/receipts?format=csv"] {
        let file = fixture.staff("GET", path, Value::Null).await.body;
        let file = String::from_utf8_lossy(&file);
        assert!(file.contains("\"Order id\"") && file.contains(&format!("\"{}\"", order.id)), "{file}");
    }
}

#[tokio::test(start_paused = true)]
async fn sale_and_refund_are_numbered_and_add_up_in_the_ledger() {
    let fixture = RelayFixture::open().await;
    let earlier = fixture.paid_order(json!({"seats": ["Stalls-A-3"]})).await;
    let order = taxed_order(&fixture).await;
    get(&fixture, &earlier, "receipts.pdf").await.expect_problem(409, "wrong_order_state");
    fixture.refund(&order, json!({"seats": ["Stalls-A-2"]})).await;

    let found = get(&fixture, &order, "receipts").await.expect(StatusCode::OK)["receipts"].clone();
    assert_eq!(
        lines(&found, &["/kind", "/gross/amount", "/taxes/0/tax/amount"]),
        ["receipt 10000 1597", "creditNote -5000 -799"]
    );
    let number = text(&found[0]["number"]);
    assert!(number.starts_with("TR-") && number.ends_with("-00001"), "{number}");
    assert_eq!(found[1]["number"], number.replace("-00001", "-00002"));
    assert_eq!(found[1]["corrects"], json!([number]));

    let taxes = json!([{"rate": "19", "net": eur(4_202), "tax": eur(798), "gross": eur(5_000)}]);
    let journal = fixture.read("/receipts").await;
    let mut booked = found.clone();
    booked.as_array_mut().unwrap().iter_mut().for_each(|it| it["bookedAt"] = it["issuedAt"].clone());
    assert_eq!((&journal["items"], &journal["taxes"]), (&booked, &taxes));
    assert_eq!(fixture.read("/ledger").await["taxes"], taxes);
    assert_eq!(fixture.read("/receipts?to=2026-10-31").await["items"], json!([]));
    let csv = fixture.staff("GET", "/receipts?format=csv", Value::Null).await.body;
    let csv = String::from_utf8_lossy(&csv);
    assert!(csv.contains("\"Credit note\",19,-42.01,-7.99,-50.00,\"EUR\""), "{csv}");
    let mut staff = signed_in(&fixture.world, ORGANISATION).await;
    let finance = staff.open("/organiser/money").await;
    assert!(finance.contains("€7.98") && finance.contains(&number), "{}", finance.html);
}

#[tokio::test(start_paused = true)]
async fn new_showtimes_get_the_terms() {
    let world = World::new();
    let first = Shop::open(world, ORGANISATION).await;
    let saved = first.staff("POST", "/tax", terms("8,875")).await.expect(StatusCode::OK);
    let expected = json!({"seller": "Theatre Royal Ltd", "address": "1 King Street\nCork", "taxId": "", "prefix": "TR", "rate": "8.875"});
    assert_eq!(saved, json!({"terms": expected, "showtimesBehind": [], "missing": ["taxId"]}));
    first.world.showtime(json!({"method": "passthrough"})).await;
    assert_eq!(first.read("/tax").await, saved);
}

#[tokio::test(start_paused = true)]
async fn invalid_terms_change_nothing() {
    let shop = Shop::open(World::new(), ORGANISATION).await;
    let long = "x\n".repeat(9);
    for (field, value) in
        [("seller", " "), ("address", &*long), ("address", "a\tb"), ("prefix", "T-R"), ("taxId", "\u{7}")]
    {
        let mut body = terms("19");
        body[field] = value.into();
        assert_eq!(shop.staff("POST", "/tax", body).await.expect_problem(422, "out_of_bounds")["field"], field);
    }
    assert!(shop.staff("POST", "/tax", terms("101")).await.status.is_client_error());
    assert_eq!(shop.read("/tax").await["terms"], Value::Null);
}

#[tokio::test(start_paused = true)]
async fn settings_page_validates_and_saves() {
    let fixture = RelayFixture::open().await;
    let mut staff = signed_in(&fixture.world, ORGANISATION).await;
    staff.open(TAX_PAGE).await;
    let typed = |rate: &'static str| {
        [
            ("sellerName", "<b>Royal</b>"),
            ("seller-line1", "1 King Street"),
            ("seller-city", "Cork"),
            ("seller-country", "IE"),
            ("receiptPrefix", "TR"),
            ("standardRate", rate),
        ]
    };
    let page = staff.submit(TAX_PAGE, &typed("seven")).await;
    assert!(page.status == 422 && page.contains("standardRate-wrong") && !page.contains("<b>Royal"), "{}", page.html);
    assert!(staff.submit(TAX_PAGE, &typed("7 %")).await.contains("saved your tax settings"));
    assert_eq!(fixture.read("/tax").await["terms"]["rate"], "7");
}

#[tokio::test(start_paused = true)]
async fn buyer_requests_an_invoice_through_the_ticket_link() {
    let fixture = RelayFixture::open().await;
    let order = taxed_order(&fixture).await;
    let receipt = get(&fixture, &order, "receipts.pdf").await.body;
    assert!(receipt.starts_with(b"%PDF"));
    let link = fixture.ticket_link(&order).await;
    let mut ann = Browser::new(&fixture.world);
    let action = format!("{link}/invoice");
    assert!(ann.open(&link).await.contains("Request an invoice"));

    let page = ann.submit(&action, &[("billingName", "<i>Acme"), ("billingAddress", "")]).await;
    assert!(
        page.status == 422 && page.contains("billingAddress-wrong") && page.contains("&lt;i&gt;Acme"),
        "{}",
        page.html
    );
    let body = ann.fill(
        &action,
        &[
            ("billingName", "Acme"),
            ("billing-line1", "2 Mill Lane"),
            ("billing-city", "Cork"),
            ("billing-country", "ie"),
        ],
    );
    assert_eq!(ann.send_once("POST", &action, body).await.status, 303);
    assert!(ann.open(&link).await.contains("Download invoice"));
    assert!(!ann.open(&format!("{link}?gift=1")).await.contains("Mill Lane"));

    let invoice = get(&fixture, &order, "receipts.pdf").await.body;
    assert_ne!(invoice, receipt);
    assert_eq!(fixture.world.plain("GET", &format!("{link}/receipts")).send().await.body, invoice);
    let mut staff = signed_in(&fixture.world, ORGANISATION).await;
    let page = staff.open(&format!("/organiser/orders/{}", order.id)).await;
    assert!(page.contains("2 Mill Lane"), "{}", page.html);
    let download = page.link(&format!("/organiser/orders/{}/receipts", order.id));
    let token = fixture.world.gateway.organizer_token(ORGANISATION).await.unwrap().token;
    assert_eq!(fixture.world.plain("GET", &download).token(&token).send().await.body, invoice);
}

#[tokio::test(start_paused = true)]
async fn only_the_buyer_and_the_seller_reach_an_invoice() {
    let fixture = RelayFixture::open().await;
    let order = taxed_order(&fixture).await;
    let path = format!("/orders/{}/billing-address", order.id);
    let address = |number: u32| json!({"name": "Acme", "address": format!("{number} Mill Lane")});
    let other = fixture.world.gateway.organizer_token("Opera").await.unwrap().token;
    for token in [fixture.world.guest().await, other] {
        let stranger = Order { id: order.id.clone(), token };
        for file in ["receipts", "receipts.pdf"] {
            assert_eq!(get(&fixture, &stranger, file).await.status, StatusCode::NOT_FOUND);
        }
        let request = fixture.world.post(&path).token(&stranger.token).json(address(0));
        assert_eq!(request.send().await.status, StatusCode::NOT_FOUND);
    }
    for number in 0..6 {
        let request = fixture.world.post(&path).token(&order.token).json(address(number));
        assert_eq!(
            request.send().await.expect(StatusCode::OK)["billingAddress"]["address"],
            address(number)["address"]
        );
    }
    fixture.staff("POST", &path, address(6)).await.expect_problem(409, "limit_reached");
}

#[tokio::test(start_paused = true)]
async fn showtime_that_missed_the_terms_is_listed_and_updated() {
    let fixture = RelayFixture::open().await;
    let group = fixture.showtime.parse::<ShowtimeId>().unwrap().group();
    fixture.world.cluster.unreachable_groups.lock().insert(group);
    let saved = fixture.staff("POST", "/tax", terms("19")).await.expect(StatusCode::OK);
    assert_eq!(saved["showtimesBehind"], json!([fixture.showtime]));
    fixture.world.cluster.unreachable_groups.lock().clear();
    // The circuit breaker closes when its next probe succeeds.
    fixture.run(30 * SECOND, SECOND).await;

    let mut staff = signed_in(&fixture.world, ORGANISATION).await;
    assert!(staff.open(TAX_PAGE).await.contains("One performance may not have these settings"));
    assert!(staff.submit(TAX_PAGE, &[]).await.contains("saved your tax settings"));
    assert_eq!(
        fixture.read("/tax").await,
        json!({"terms": saved["terms"], "showtimesBehind": [], "missing": ["taxId"]})
    );
}

#[tokio::test(start_paused = true)]
async fn account_export_has_billing_addresses() {
    let fixture = RelayFixture::open().await;
    let token = fixture.person("ann@example.org").await.token;
    let order = taxed_order(&fixture).await;
    let address = json!({"name": "Acme", "address": "Cork", "taxId": "IE1"});
    fixture.staff("POST", &format!("/orders/{}/billing-address", order.id), address).await.expect(StatusCode::OK);
    let export = fixture.world.ok(&token, "GET /account/export", Value::Null).await;
    assert_eq!(lines(&export["billingAddresses"], &["/name", "/address", "/taxId"]), ["Acme Cork IE1"]);
}

#[tokio::test(start_paused = true)]
async fn buyer_requests_an_invoice_on_the_order_page() {
    let fixture = RelayFixture::without_relay().await;
    fixture.staff("POST", "/tax", terms("19")).await.expect(StatusCode::OK);
    let mut ann = buyer(&fixture.world, &fixture.showtime, &["Stalls-A-1"]).await;
    let order = ann.path.clone();
    let action = format!("{}/invoice", ann.path);
    let body = ann.fill(&action, &[("billingName", "Acme"), ("billingAddress", "2 Mill Lane")]);
    assert_eq!(ann.send_once("POST", &action, body).await.status, 303);
    assert!(ann.open(&order).await.contains("Download invoice"), "{}", ann.page.html);
}
