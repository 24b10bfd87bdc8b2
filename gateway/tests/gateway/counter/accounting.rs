//! What clerks may give away, what orders owe, and documents that never change.

use crate::support::browser::signed_in;
use crate::support::notifications::{RelayFixture, assert_contains_all};
use crate::support::shop::{MINUTE, ORGANISATION, Order, lines, text};
use crate::support::{TestResponse, eur};
use http::StatusCode;
use serde_json::{Value, Value::Null, json};
use vestibule_engine::GetDocumentContents;

pub(super) async fn hold(it: &RelayFixture, seats: &[&str]) -> Value {
    it.staff("POST", &format!("/showtimes/{}/counter-holds", it.showtime), json!({"seats": seats}))
        .await
        .expect(StatusCode::CREATED)["holdId"]
        .clone()
}

/// Exchanges an order's first valid ticket.
pub(super) async fn exchange(
    it: &RelayFixture,
    token: &str,
    order: &Order,
    (seat, difference, settlement): (&str, i64, &str),
) -> TestResponse {
    let passes = it.passes_of(order).await;
    let pass = passes.as_array().unwrap().iter().find(|pass| pass["lineState"] == "valid").unwrap();
    let body = json!({"passIds": [pass["passId"]], "holdId": hold(it, &[seat]).await, "expectedDifference": eur(difference), "settlement": settlement, "reason": "Broken seat"});
    it.world.api(token, &format!("POST /orders/{}/exchanges", order.id), body).await
}

pub(super) async fn clerk(it: &RelayFixture) -> String {
    it.api_key(json!({"scopes": ["counter", "orders", "scan"]})).await.1
}

pub(super) async fn pdf(it: &RelayFixture, order: &Order) -> Vec<u8> {
    let response = it.staff("GET", &format!("/orders/{}/receipts.pdf", order.id), Null).await;
    assert_eq!(response.status, 200);
    response.body.to_vec()
}

async fn set_tax(it: &RelayFixture) {
    let address = json!({"line1": "1 King Street", "city": "Cork", "country": "ie"});
    it.staff("POST", "/tax", json!({"seller": "Royal Ltd", "postalAddress": address, "prefix": "R", "rate": "19"}))
        .await
        .expect(StatusCode::OK);
}

#[tokio::test(start_paused = true)]
async fn clerk_cannot_pay_out_a_card_order_or_exceed_the_limit_in_steps() {
    let it = RelayFixture::without_relay().await;
    let clerk = clerk(&it).await;
    let order = it.sold("A-1").await;
    it.staff("PATCH", "/counter-settings", json!({"limit": 50})).await.expect(StatusCode::OK);
    exchange(&it, &clerk, &order, ("Circle-A-1", -2_500, "cash")).await.expect_problem(403, "wrong_role");
    exchange(&it, &clerk, &order, ("Circle-A-2", -2_500, "refund")).await.expect(StatusCode::OK);
    exchange(&it, &clerk, &order, ("Stalls-A-1", 2_500, "waive")).await.expect(StatusCode::OK);
    exchange(&it, &clerk, &order, ("Circle-A-3", -2_500, "refund")).await.expect_problem(409, "amount_changed");
    assert_eq!(lines(&it.read("/cash-up").await["items"], &["/givenAway/amount"]), ["0", "2500"]);
    assert_contains_all(
        &it.read("/audit-log").await["items"][0].to_string(),
        &["given-away", "2500 EUR", "Broken seat"],
    );
    exchange(&it, &clerk, &order, ("Circle-A-4", 0, "refund")).await.expect(StatusCode::OK);
    exchange(&it, &clerk, &order, ("Stalls-A-2", 2_500, "waive")).await.expect_problem(403, "wrong_role");
}

#[tokio::test(start_paused = true)]
async fn concurrent_waivers_and_waivers_against_the_customer_keep_to_the_limit() {
    let it = RelayFixture::open().await;
    let clerk = clerk(&it).await;
    let order = it.paid_order(json!({"seats": ["Circle-A-1", "Circle-A-2"]})).await;
    it.staff("PATCH", "/counter-settings", json!({"limit": 25})).await.expect(StatusCode::OK);
    let dearer = it.paid_order(json!({"seats": ["Stalls-B-1", "Stalls-B-2"]})).await;
    let passes = it.passes_of(&order).await;
    let call = format!("POST /orders/{}/exchanges", order.id);
    let waive = async |index: usize, seat| {
        let body = json!({"passIds": [passes[index]["passId"]], "holdId": hold(&it, &[seat]).await, "expectedDifference": eur(2_500), "settlement": "waive"});
        it.world.api(&clerk, &call, body).await.status.as_u16()
    };
    let (first, second) = tokio::join!(waive(0, "Stalls-A-1"), waive(1, "Stalls-A-2"));
    assert_eq!([first.min(second), first.max(second)], [200, 403]);

    exchange(&it, &clerk, &dearer, ("Circle-A-3", -2_500, "waive")).await.expect(StatusCode::OK);
    exchange(&it, &clerk, &dearer, ("Circle-A-4", -2_500, "waive")).await.expect_problem(403, "wrong_role");
    assert_eq!(lines(&it.read("/cash-up").await["items"], &["/retained/amount"]), ["0", "2500"]);
}

#[tokio::test(start_paused = true)]
async fn clerk_cannot_pay_out_a_difference_that_the_customer_waived() {
    let it = RelayFixture::without_relay().await;
    let clerk = clerk(&it).await;
    let order = it.sold("A-1").await;
    exchange(&it, &clerk, &order, ("Circle-A-1", -2_500, "waive")).await.expect(StatusCode::OK);
    exchange(&it, &clerk, &order, ("Circle-A-2", -2_500, "refund")).await.expect_problem(409, "amount_changed");
    exchange(&it, &clerk, &order, ("Circle-A-3", 0, "refund")).await.expect(StatusCode::OK);
}

#[tokio::test(start_paused = true)]
async fn edited_address_wins_over_its_unchanged_fields() {
    let it = RelayFixture::without_relay().await;
    set_tax(&it).await;
    let mut terms = it.read("/tax").await["terms"].take();
    assert_eq!(it.staff("POST", "/tax", terms.clone()).await.expect(StatusCode::OK)["terms"], terms);
    terms["address"] = json!("2 Mill Lane");
    let saved = it.staff("POST", "/tax", terms).await.expect(StatusCode::OK)["terms"].take();
    assert_eq!((&saved["address"], &saved["postalAddress"]), (&json!("2 Mill Lane"), &Null));
}

#[tokio::test(start_paused = true)]
async fn buyers_return_counts_towards_the_limit_of_a_later_exchange() {
    let it = RelayFixture::open().await;
    let clerk = clerk(&it).await;
    let order = it.paid_order(json!({"seats": ["Stalls-A-1", "Stalls-A-2"]})).await;
    let path = format!("/showtimes/{}", it.showtime);
    it.staff("PATCH", &format!("{path}/returns"), json!({"until": it.read(&path).await["startsAt"]}))
        .await
        .expect(StatusCode::OK);
    it.staff("PATCH", "/counter-settings", json!({"limit": 74})).await.expect(StatusCode::OK);
    let body = json!({"passIds": [it.passes_of(&order).await[0]["passId"]]});
    it.world.ok(&order.token, &format!("POST /orders/{}/returns", order.id), body).await;
    exchange(&it, &clerk, &order, ("Circle-A-1", -2_500, "refund")).await.expect_problem(403, "wrong_role");
}

#[tokio::test(start_paused = true)]
async fn reissued_invoice_states_the_original_payment_date() {
    let it = RelayFixture::without_relay().await;
    set_tax(&it).await;
    let order = it.sold("A-1").await;
    let mut dates = Vec::new();
    for name in ["Acme", "Acme Ltd", "Acme plc"] {
        let body = json!({"name": name, "address": "Cork"});
        it.staff("POST", &format!("/orders/{}/billing-address", order.id), body).await.expect(StatusCode::OK);
        let documents = it.world.calls().read(GetDocumentContents(order.id.parse().unwrap())).await.unwrap();
        assert_eq!(documents[0].invoice, None, "the receipt stays as it was issued");
        dates.push(documents[dates.len() * 2 + 2].paid_at);
        it.world.jump(MINUTE);
    }
    assert!(dates[0].is_some() && dates == [dates[0]; 3], "{dates:?}");
}

#[tokio::test(start_paused = true)]
async fn card_token_is_never_refunded_more_than_it_paid() {
    let it = RelayFixture::open().await;
    let order = it.paid_order(json!({"seats": ["Circle-A-1", "Circle-A-2"]})).await;
    it.refund(&order, json!({"seats": ["Circle-A-2"]})).await;
    it.run(MINUTE, MINUTE / 30).await;
    exchange(&it, &clerk(&it).await, &order, ("Stalls-A-1", 2_500, "cash")).await.expect(StatusCode::OK);
    it.refund(&order, json!({})).await;
    it.run(MINUTE, MINUTE / 30).await;
    assert_eq!(it.get_order(&order).await["refunded"], eur(5_000));
    assert_eq!(it.read(&format!("/showtimes/{}/cancellation-tasks", it.showtime)).await["cash"], eur(2_500));
}

#[tokio::test(start_paused = true)]
async fn recall_leaves_a_shortfall_that_staff_write_off_before_the_order_is_paid_again() {
    for uses_pages in [false, true] {
        let it = RelayFixture::without_relay().await;
        let order = it.order("A-1").await;
        it.book(&order, "transfers", json!({"amount": eur(5_000)})).await.expect(StatusCode::OK);
        exchange(&it, &it.world.organizer().await, &order, ("Circle-A-1", -2_500, "cash")).await.expect(StatusCode::OK);
        let id = &it.read(&format!("/orders/{}/transactions", order.id)).await["items"][0]["paymentId"];
        it.book(&order, "reversals", json!({"paymentId": id})).await.expect_problem(422, "more_than_due");
        it.book(&order, "reversals", json!({"paymentId": id, "recalled": true})).await.expect(StatusCode::OK);
        assert_eq!(
            lines(&it.read("/ledger/balance").await["shortfalls"], &["/outstanding/amount", "/shortfall/amount"]),
            ["5000 2500"]
        );
        if uses_pages {
            let mut staff = signed_in(&it.world, ORGANISATION).await;
            let path = format!("/organiser/orders/{}", order.id);
            staff.open(&path).await;
            staff.submit(&format!("{path}/write-off"), &[("writeOffReason", "Goodwill")]).await;
            staff.submit(&format!("{path}/counter-payment"), &[("tender", "cash")]).await;
        } else {
            it.book(&order, "write-offs", json!({"amount": eur(2_500), "reason": "Goodwill"}))
                .await
                .expect(StatusCode::OK);
            it.book(&order, "counter-payments", json!({"amount": eur(2_500), "method": "cash"}))
                .await
                .expect(StatusCode::OK);
        }
        assert_eq!(it.get_order(&order).await["state"], "completed");
        assert_eq!(it.read(&format!("/orders/{}/balance", order.id)).await["writtenOff"], eur(2_500));
        assert_eq!(lines(&it.read("/cash-up").await["items"], &["/amount/amount"]), ["-2500", "2500"]);
    }
}

#[tokio::test(start_paused = true)]
async fn issued_document_survives_every_change_of_its_sources() {
    let it = RelayFixture::without_relay().await;
    set_tax(&it).await;
    let order = it.sold("A-1").await;
    let path = format!("/showtimes/{}", it.showtime);
    let issued = pdf(&it, &order).await;
    let show = it.read(&path).await;
    for (method, path, body) in [
        ("PATCH", format!("/events/{}", text(&show["eventId"])), json!({"title": "Another title"})),
        ("PATCH", format!("/venues/{}", text(&show["venueId"])), json!({"name": "Another hall"})),
        ("PATCH", "/seller".to_owned(), json!({"timeZone": "Pacific/Kiritimati"})),
        ("POST", format!("{path}/move"), json!({"startsAt": "2031-05-01T18:00:00Z", "reason": "Storm"})),
        ("PATCH", format!("{path}/tax"), json!({"rate": "0", "exemptionNote": "Exempt"})),
    ] {
        assert!(it.staff(method, &path, body).await.status.is_success(), "{path}");
        assert!(pdf(&it, &order).await == issued, "{path} changed the document");
    }
    let next = it.sold("A-2").await.id.parse().unwrap();
    let new = it.world.calls().read(GetDocumentContents(next)).await.unwrap().remove(0).details.unwrap();
    assert_eq!(
        [new.title, new.venue, new.issue_zone.unwrap(), new.exemption_note],
        ["Another title", "Another hall", "Pacific/Kiritimati", "Exempt"]
    );
}

#[tokio::test(start_paused = true)]
async fn own_rate_outlasts_a_change_of_the_terms() {
    let it = RelayFixture::without_relay().await;
    set_tax(&it).await;
    let mut staff = signed_in(&it.world, ORGANISATION).await;
    let path = format!("/organiser/showtimes/{}/pricing", it.showtime);
    staff.open(&path).await;
    for (rate, status) in [("0", 422), ("7", 200)] {
        assert_eq!(staff.submit(&format!("{path}/tax"), &[("own-rate", rate)]).await.status, status);
    }
    set_tax(&it).await;
    it.sold("A-1").await;
    assert_eq!(it.read("/receipts").await["taxes"][0]["rate"], "7");
}

#[tokio::test(start_paused = true)]
async fn limited_code_and_sold_type_keep_their_terms() {
    let it = RelayFixture::without_relay().await;
    let post = async |what: &str, body: Value| {
        it.world.ok(&it.world.organizer().await, &format!("POST /showtimes/{}/{what}", it.showtime), body).await
    };
    let types = async |version: u32, name: &str| {
        post("ticket-types", json!({"version": version, "items": [{"name": name, "prices": {"Stalls": eur(9_000)}}]}))
            .await
    };
    types(0, "Patron").await;
    post("promo-codes", json!({"code": "ONE-FREE", "percentOff": 100, "maxTickets": 1, "excludedTicketTypes": [1]}))
        .await;
    let hold = hold(&it, &["Stalls-A-1", "Stalls-A-2", "Circle-A-1"]).await;
    let tickets = json!([{"seat": "Stalls-A-1", "ticketType": 1}]);
    post("counter-sales", json!({"holdId": hold, "tickets": tickets, "promoCode": "one\u{2013}free", "method": "cash", "expectedTotal": eur(11_500)})).await;
    types(1, "Sponsor").await;
    let file = it.staff("GET", &format!("/showtimes/{}/guests?format=csv", it.showtime), Null).await.body;
    assert_contains_all(&String::from_utf8_lossy(&file), &["\"1 × Patron\",\"ONE-FREE\",0"]);
    assert_eq!(
        it.read(&format!("/showtimes/{}/door", it.showtime)).await["showtimes"][0]["ticketTypes"][30]["name"],
        "Patron"
    );
}

#[tokio::test(start_paused = true)]
async fn buyer_is_told_when_a_refunded_seat_is_taken_back() {
    let it = RelayFixture::open().await;
    let order = it.paid_order(json!({"seats": ["Stalls-A-1", "Stalls-A-2"]})).await;
    it.refund(&order, json!({"seats": ["Stalls-A-1"], "keepSeats": true})).await;
    let [_] = it.expect_emails().await;
    it.refund(&order, json!({"seats": ["Stalls-A-1"]})).await;
    let [email] = it.expect_emails().await;
    assert_contains_all(&email.text, &["no longer valid"]);
}

#[tokio::test(start_paused = true)]
async fn keys_cannot_change_the_bank_account_unnoticed_or_outlive_their_creator() {
    let it = RelayFixture::open().await;
    let ann = it.member("ann@theatre.example", "admin").await;
    let bob = it.member("bob@theatre.example", "admin").await;
    let new_key = json!({"name": "Shop", "scopes": ["money"], "expiresAt": "2027-03-01T00:00:00Z"});
    let key = text(&it.world.ok(&ann.token, "POST /api-keys", new_key.clone()).await["key"]);
    it.world.ok(&key, "PATCH /seller", json!({"accountHolder": "Eve", "iban": "DE02120300000000202051"})).await;
    it.until("both admins are told", async || {
        it.mailbox.all().iter().filter(|it| it.1.text.contains("IBAN ends in")).count() == 2
    })
    .await;
    it.world.jump(11 * MINUTE);
    it.world.api(&ann.token, "POST /api-keys", new_key).await.expect_problem(403, "sign_in_again");
    let other = it.api_key(json!({"scopes": ["door"]})).await.0;
    it.world.ok(&bob.token, &format!("DELETE /members/{}?revokeKeys=true", ann.id), Null).await;
    assert_eq!(lines(&it.read("/api-keys").await["items"], &["/keyId"]), [other]);
}
