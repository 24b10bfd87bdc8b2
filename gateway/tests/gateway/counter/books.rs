//! Write-offs, reductions, voided payments, waivers and cash rounding in the books, and what staff see of an order.

use super::accounting::{clerk, exchange, hold};
use crate::support::browser::signed_in;
use crate::support::notifications::RelayFixture;
use crate::support::shop::{ORGANISATION, Order, lines, text};
use crate::support::{TestResponse, eur};
use http::StatusCode;
use serde_json::{Value, Value::Null, json};

/// Sells a seat for cash with a promo code.
async fn sell_with_code(it: &RelayFixture, token: &str, seat: &str, total: i64) -> TestResponse {
    let body =
        json!({"holdId": hold(it, &[seat]).await, "promoCode": "HALF", "expectedTotal": eur(total), "method": "cash"});
    it.world.api(token, &format!("POST /showtimes/{}/counter-sales", it.showtime), body).await
}

async fn add_half_price_code(it: &RelayFixture) {
    let path = format!("/showtimes/{}/promo-codes", it.showtime);
    assert!(it.staff("POST", &path, json!({"code": "HALF", "percentOff": 50})).await.status.is_success());
}

async fn send_to_friend(it: &RelayFixture, order: &Order) {
    let pass = text(&it.passes_of(order).await[0]["passId"]);
    it.world.ok(&order.token, &format!("POST /passes/{pass}/transfer"), json!({"email": "friend@example.org"})).await;
}

#[tokio::test(start_paused = true)]
async fn write_off_is_in_the_ledger_and_the_sales_report() {
    let it = RelayFixture::without_relay().await;
    let order = it.order("A-1").await;
    it.book(&order, "transfers", json!({"amount": eur(5_000)})).await.expect(StatusCode::OK);
    exchange(&it, &it.world.organizer().await, &order, ("Circle-A-1", -2_500, "cash")).await.expect(StatusCode::OK);
    let id = &it.read(&format!("/orders/{}/transactions", order.id)).await["items"][0]["paymentId"];
    it.book(&order, "reversals", json!({"paymentId": id, "recalled": true})).await.expect(StatusCode::OK);
    it.book(&order, "write-offs", json!({"amount": eur(2_500), "reason": "Untraceable"})).await.expect(StatusCode::OK);

    let ledger = it.read("/ledger").await;
    assert!(
        lines(&ledger["items"], &["/kind", "/amount/amount"])
            .ends_with(&["shortfall 2500".into(), "writeOff -2500".into()])
    );
    let totals = it.read(&format!("/showtimes/{}/report", it.showtime)).await["totals"].take();
    assert_eq!([&totals["writtenOff"], &totals["net"]], [&eur(2_500), &eur(-2_500)]);
    assert_eq!([&ledger["sums"][0]["paid"], &ledger["sums"][0]["net"]], [&totals["gross"], &totals["net"]]);
    let mut staff = signed_in(&it.world, ORGANISATION).await;
    assert!(staff.open(&format!("/organiser/showtimes/{}/report", it.showtime)).await.contains("Written off"));

    // The transfer was recalled, so nothing has arrived, and nothing was charged back.
    let sums = ["/received/amount", "/chargebacks/amount", "/writtenOff/amount", "/withdrawn/amount", "/net/amount"];
    assert_eq!(lines(&ledger["sums"], &sums)[0], "0 0 2500 2500 -2500");
    let page = staff.open("/organiser/money").await;
    let total = page.html.split_once(r#"<tr class="sum">"#).unwrap().1.split_once("</tr>").unwrap().0;
    assert!(total.contains(r#""Received">€0.00"#) && total.contains(r#""Chargebacks">€0.00"#), "{total}");
    assert!(page.contains("€25 was written off. A write-off moves no money"));
    let file = it.staff("GET", "/ledger?format=csv", Null).await.body;
    let rows: Vec<_> = csv::Reader::from_reader(&file[..]).into_records().map(Result::unwrap).collect();
    let sum = |column: usize| rows.iter().map(|row| row[column].parse::<f64>().unwrap()).sum::<f64>();
    assert_eq!([4, 5, 6, 7, 14].map(sum), [0.0, 25.0, 0.0, -25.0, 25.0]);
}

#[tokio::test(start_paused = true)]
async fn reduction_is_in_the_cash_up_until_its_sale_is_voided() {
    let it = RelayFixture::without_relay().await;
    add_half_price_code(&it).await;
    let sold = sell_with_code(&it, &clerk(&it).await, "Stalls-A-1", 2_500).await.expect(StatusCode::CREATED);
    it.staff("POST", &format!("/orders/{}/void", text(&sold["orderId"])), Null).await.expect(StatusCode::OK);
    let items = it.read("/cash-up").await["items"].take();
    assert_eq!(lines(&items, &["/reduced/amount", "/givenAway/amount"]), ["2500 2500", "-2500 -2500"]);
}

#[tokio::test(start_paused = true)]
async fn limit_on_reductions_covers_sales_and_exchanges_of_clerks() {
    let it = RelayFixture::without_relay().await;
    let clerk = clerk(&it).await;
    add_half_price_code(&it).await;
    it.staff("PATCH", "/counter-settings", json!({"limit": null, "reductionLimit": 20})).await.expect(StatusCode::OK);
    let kept = it.staff("PATCH", "/counter-settings", json!({"limit": 100})).await.expect(StatusCode::OK);
    assert_eq!(kept["reductionLimit"], 20);
    sell_with_code(&it, &clerk, "Stalls-A-1", 2_500).await.expect_problem(403, "wrong_role");
    sell_with_code(&it, &it.world.organizer().await, "Stalls-A-2", 2_500).await.expect(StatusCode::CREATED);

    let sold = sell_with_code(&it, &clerk, "Circle-A-1", 1_250).await.expect(StatusCode::CREATED);
    let order = Order { id: text(&sold["orderId"]), token: clerk.clone() };
    exchange(&it, &clerk, &order, ("Stalls-B-1", 1_250, "cash")).await.expect_problem(403, "wrong_role");
}

#[tokio::test(start_paused = true)]
async fn voided_counter_payment_leaves_the_reservation() {
    let it = RelayFixture::without_relay().await;
    let order = it.order("A-1").await;
    it.book(&order, "counter-payments", json!({"amount": eur(5_000), "method": "cash"})).await.expect(StatusCode::OK);
    let mut staff = signed_in(&it.world, ORGANISATION).await;
    let counter = format!("/organiser/box-office/{}", it.showtime);
    assert!(staff.open(&format!("{counter}?sold={}", order.id)).await.contains("Void payment"));
    assert!(staff.submit(&format!("{counter}/void"), &[]).await.contains("The seats stay reserved"));
    assert!(staff.open(&format!("/organiser/orders/{}", order.id)).await.contains("Payment voided"));

    assert_eq!(it.get_order(&order).await["state"], "pendingPayment");
    assert_eq!(lines(&it.read("/cash-up").await["items"], &["/kind", "/amount/amount"]), ["sale 5000", "void -5000"]);
    assert_eq!(
        lines(&it.read("/ledger").await["items"], &["/kind", "/amount/amount"]),
        ["payment 5000", "reversal -5000"]
    );
}

#[tokio::test(start_paused = true)]
async fn staff_reading_codes_is_audited_once_and_a_buyer_is_not() {
    let it = RelayFixture::without_relay().await;
    let clerk = clerk(&it).await;
    let reads = async || {
        lines(&it.read("/audit-log").await["items"], &["/action"]).iter().filter(|it| *it == "read-codes").count()
    };
    for (index, (seat, what)) in
        [("A-1", "passes"), ("B-1", "passes.pdf"), ("A-2", "short-link")].into_iter().enumerate()
    {
        let order = it.sold(seat).await;
        let call = format!("GET /orders/{}/{what}", order.id);
        assert_eq!(it.world.api(&order.token, &call, Null).await.status, 200);
        assert_eq!(reads().await, index);
        for _ in 0..2 {
            assert_eq!(it.world.api(&clerk, &call, Null).await.status, 200);
        }
        assert_eq!(reads().await, index + 1, "{what}");
    }
}

#[tokio::test(start_paused = true)]
async fn order_page_shows_the_ticket_link_only_on_request() {
    let it = RelayFixture::without_relay().await;
    let path = format!("/organiser/orders/{}", it.sold("A-1").await.id);
    let mut staff = signed_in(&it.world, ORGANISATION).await;
    assert!(!staff.open(&path).await.contains("id=\"link\""));
    assert_ne!(it.read("/audit-log").await["items"][0]["action"], "read-codes");
    assert!(staff.open(&format!("{path}?link=1")).await.contains("id=\"link\""));
    assert_eq!(it.read("/audit-log").await["items"][0]["action"], "read-codes");
}

#[tokio::test(start_paused = true)]
async fn staff_print_tickets_with_their_cookie() {
    let it = RelayFixture::without_relay().await;
    let path = format!("/organiser/orders/{}", it.sold("A-1").await.id);
    let mut staff = signed_in(&it.world, ORGANISATION).await;
    let link = staff.open(&path).await.link(&format!("{path}/passes.pdf"));
    let cookie = format!("__Host-organiser={}", staff.cookies["__Host-organiser"]);
    let pdf = it.world.plain("GET", &link).header("cookie", &cookie).send().await;
    assert_eq!(pdf.headers["content-type"], "application/pdf");
    assert_eq!(it.read("/audit-log").await["items"][0]["action"], "read-codes");
}

#[tokio::test(start_paused = true)]
async fn refund_confirmation_names_a_ticket_on_its_way_to_a_friend() {
    let it = RelayFixture::open().await;
    let order = it.sold("A-1").await;
    send_to_friend(&it, &order).await;
    let mut staff = signed_in(&it.world, ORGANISATION).await;
    let path = format!("/organiser/orders/{}", order.id);
    staff.open(&path).await;
    let page = staff.submit(&format!("{path}/refund"), &[("part", "whole")]).await;
    assert!(page.contains("friend@example.org") && page.contains("not yet accepted"));
}

#[tokio::test(start_paused = true)]
async fn search_finds_the_recipient_of_a_ticket() {
    let it = RelayFixture::open().await;
    let order = it.sold("A-1").await;
    it.sold("B-1").await;
    send_to_friend(&it, &order).await;
    let found: Value = it.read("/orders?q=friend@example.org").await;
    assert_eq!(lines(&found["items"], &["/orderId"]), [order.id]);
}
