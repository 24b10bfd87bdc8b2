//! What staff pages say about money, and which choices they offer.

use crate::support::browser::{ORIGIN, signed_in};
use crate::support::notifications::{RelayFixture, assert_contains_all};
use crate::support::performance::{Performance, seat};
use crate::support::shop::{ORGANISATION, Order, Shop, lines, text};
use crate::support::{World, eur};
use http::StatusCode;
use serde_json::json;
use vestibule_fakes::Service;

/// An order of €50, of which €41 have arrived by transfer.
async fn part_paid(it: &RelayFixture, seat: &str) -> Order {
    it.offer_transfers(7).await;
    let order = it.order(seat).await;
    it.choose_transfer(&order).await;
    it.book(&order, "transfers", json!({"amount": eur(4_100)})).await.expect(StatusCode::OK);
    order
}

#[tokio::test(start_paused = true)]
async fn refund_of_a_transfer_and_cash_defaults_to_the_announced_transfer() {
    let it = RelayFixture::without_relay().await;
    let order = part_paid(&it, "A-1").await;
    it.book(&order, "counter-payments", json!({"amount": eur(900), "method": "cash"})).await.expect(StatusCode::OK);
    it.refund(&order, json!({})).await;
    let mut staff = signed_in(&it.world, ORGANISATION).await;
    let path = format!("/organiser/orders/{}", order.id);
    assert_contains_all(&staff.open(&path).await.html, &["paid in more than one way", "expect a bank transfer"]);
    staff.submit_as_shown(&format!("{path}/own-refund"), &[]).await;
    assert_eq!(it.get_order(&order).await["refunded"], eur(5_000));
    let cash_up = it.read("/cash-up").await;
    assert_eq!(lines(&cash_up["items"], &["/amount/amount"]), ["900"]);
}

#[tokio::test(start_paused = true)]
async fn refund_at_the_counter_has_a_default_only_after_one_payment_method() {
    for (settlement, default) in [("cash", "cash"), ("terminal", "")] {
        let it = Performance::open(World::new().with_public_url(ORIGIN)).await;
        let (order, pass) = it.sell(json!({"seats": ["Circle-A-1"]})).await;
        let hold = it.ok("POST ~/counter-holds", seat(1)).await["holdId"].take();
        let exchange = json!({"passIds": [pass["passId"]], "holdId": hold, "expectedDifference": eur(2_500), "settlement": settlement});
        it.ok(&format!("POST /orders/{order}/exchanges"), exchange).await;
        it.ok(&format!("POST /orders/{order}/refunds"), json!({"reason": "Illness"})).await;
        let mut staff = signed_in(&it.world, ORGANISATION).await;
        let path = format!("/organiser/orders/{order}");
        let form = staff.open(&path).await.controls(&format!("{path}/own-refund"));
        assert!(form.contains(&("way".to_owned(), default.to_owned())), "{settlement}: {form:?}");
    }
}

#[tokio::test(start_paused = true)]
async fn cancellation_counts_every_order_that_its_amount_covers() {
    let it = RelayFixture::without_relay().await;
    it.sold("A-1").await;
    part_paid(&it, "A-2").await;
    let mut staff = signed_in(&it.world, ORGANISATION).await;
    let path = format!("/organiser/showtimes/{}", it.showtime);
    let sentence = "2 orders will be refunded: €91 in total";
    assert_contains_all(&staff.open(&format!("{path}/change")).await.html, &[sentence]);
    let confirmation = staff.submit(&format!("{path}/change/cancel"), &[("reason", "Illness")]).await;
    assert_contains_all(&confirmation.html, &["Cancel the performance on", sentence]);
}

#[tokio::test(start_paused = true)]
async fn goodwill_refund_does_not_say_that_tickets_were_cancelled() {
    let it = RelayFixture::open().await;
    let order = it.sold("A-1").await;
    let [_] = it.expect_emails().await;
    it.refund(&order, json!({"amount": eur(1_000)})).await;
    let [email] = it.expect_emails().await;
    assert!(
        email.text.contains("The tickets below remain valid.") && !email.text.contains("cancelled"),
        "{}",
        email.text
    );
}

#[tokio::test(start_paused = true)]
async fn exchange_offers_a_sold_out_type_only_for_a_ticket_of_that_type() {
    let it = Performance::open(World::new().with_public_url(ORIGIN)).await;
    let early = json!({"name": "Early bird", "prices": {"Stalls": eur(1_000)}, "quota": 1});
    it.ok("POST ~/ticket-types", json!({"version": 0, "items": [early]})).await;
    let hold = it.ok("POST ~/counter-holds", seat(1)).await["holdId"].take();
    let tickets = json!([{"seat": "Stalls-A-1", "ticketType": 1}]);
    let sale = json!({"holdId": hold, "tickets": tickets, "method": "cash", "expectedTotal": eur(1_000)});
    let with_type = text(&it.ok("POST ~/counter-sales", sale).await["orderId"]);
    let (at_full_price, _) = it.sell(seat(2)).await;
    let hold = text(&it.ok("POST ~/counter-holds", seat(3)).await["holdId"]);
    let mut staff = signed_in(&it.world, ORGANISATION).await;
    for (order, is_offered) in [(at_full_price, false), (with_type, true)] {
        let page = staff.open(&format!("/organiser/box-office/{}?order={order}&hold={hold}", it.sales[0])).await;
        assert!(page.contains(&format!(r#"value="{hold}""#)), "{}", page.html);
        assert_eq!(page.contains("<span>Early bird</span>"), is_offered, "{}", page.html);
    }
}

#[tokio::test(start_paused = true)]
async fn event_row_counts_the_tickets_of_all_currencies() {
    let mut it = Performance::open(World::new().with_public_url(ORIGIN)).await;
    it.sell(seat(1)).await;
    for (day, currency) in [(26, "GBP"), (27, "GBP"), (28, "EUR")] {
        let price = json!({"amount": 4_000, "currency": currency});
        let mut body = it.body.clone();
        body["startsAt"] = format!("2026-12-{day}T19:30:00Z").into();
        body["prices"] = json!({"Stalls": price, "Circle": price});
        it.sales.push(text(&it.ok("POST /showtimes", body).await["showtimeId"]));
        it.sell(seat(1)).await;
    }
    let mut staff = signed_in(&it.world, ORGANISATION).await;
    let page = staff.open("/organiser").await;
    assert_contains_all(&page.html, &[r#""Sold">4<"#, "€90.00<br>£80.00"]);
    assert!(!page.contains("totals of"));
}

#[tokio::test(start_paused = true)]
async fn order_with_a_payment_under_way_asks_for_a_sync_before_another_payment() {
    let (shop, fake) = Shop::at(Service::Stripe).await;
    shop.stop_reconciling();
    let order = shop.order("A-1").await;
    let mut staff = signed_in(&shop.world, ORGANISATION).await;
    let path = format!("/organiser/orders/{}", order.id);
    assert!(staff.open(&path).await.contains("The customer owes €50"));

    // The provider's webhook never arrives.
    assert!(fake.pay(&shop.start_hosted_payment(&order).await));
    let page = staff.open(&path).await;
    assert!(!page.contains("The customer owes"), "{}", page.html);
    let parts = ["A payment of €50 is in progress", "Sync with provider", "<summary>Take another payment", "in cash"];
    let positions = parts.map(|part| page.html.find(part).unwrap_or_else(|| panic!("no {part} in {}", page.html)));
    assert!(positions.is_sorted(), "{positions:?}");
    assert!(!staff.submit(&format!("{path}/sync"), &[]).await.contains("is in progress"));
    assert_eq!(shop.get_order(&order).await["state"], "completed");
}
