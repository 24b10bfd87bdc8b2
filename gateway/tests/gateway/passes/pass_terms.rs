//! The terms that limit resale: transfers, withheld codes and the name check.

use crate::support::World;
use crate::support::browser::{Browser, ORIGIN, signed_in};
use crate::support::checkout::{buy_as, hold};
use crate::support::notifications::{RelayFixture, assert_contains_all, link_in};
use crate::support::performance::{Performance, seat};
use crate::support::shop::{DAY, HOUR, ORGANISATION, SECOND, lines, text};
use http::StatusCode;
use serde_json::{Value, json};
use vestibule_engine::RequestId;
use vestibule_notifications::site_settings::{self, MAIL_PER_DAY, MAIL_PER_MINUTE};

/// It is 20 November, 9:00. The show is on 24 December at 18:30.
async fn shop_with(terms: Value) -> RelayFixture {
    let fixture = RelayFixture::open().await;
    fixture.staff("PATCH", &format!("/showtimes/{}/pass-terms", fixture.showtime), terms).await.expect(StatusCode::OK);
    fixture
}

#[tokio::test(start_paused = true)]
async fn withheld_code_is_nowhere_until_its_time() {
    let fixture = shop_with(json!({"codeHours": 48})).await;
    let order = fixture.order_of(json!({"seats": ["Stalls-A-1", "Stalls-A-2"]})).await;
    fixture.pay_by(&order, "pay", json!({"type": "card", "token": "tok_ok"})).await.expect(StatusCode::OK);
    let [confirmation] = fixture.expect_emails().await;
    assert_contains_all(&confirmation.text, &["will appear on Tue 22 December", "Stalls, row"]);
    assert!(confirmation.pictures().unwrap().is_empty());
    assert!(confirmation.attachment_names().iter().all(|name| name.ends_with(".ics")));

    let passes = fixture.passes_of(&order).await;
    let expected = ["valid null 2026-12-22T18:30:00Z"; 2];
    assert_eq!(lines(&passes, &["/state", "/code", "/codeAvailableAt"]), expected);
    let for_staff = fixture.read(&format!("/orders/{}/passes", order.id)).await;
    assert_eq!(lines(&for_staff["items"], &["/state", "/code", "/codeAvailableAt"]), expected);
    let pdf = fixture.world.get(&format!("/orders/{}/passes.pdf", order.id)).token(&order.token);
    pdf.send().await.expect_problem(409, "codes_withheld");

    fixture.send_pass(&order, &passes[1], "bob@example.org").await.expect(StatusCode::OK);
    let [invitation] = fixture.expect_emails().await;
    let received = link_in(&invitation.text).split('?').next().unwrap().to_owned();
    let mut bob = Browser::new(&fixture.world);
    bob.open(&received).await;
    assert!(bob.submit(&format!("{received}/accept"), &[]).await.contains("Your entry code appears on"));
    let accepted: [_; 2] = fixture.expect_emails().await;
    assert!(accepted.iter().all(|email| email.pictures().unwrap().is_empty()));
    assert_eq!(bob.open(&format!("{received}/ticket.pdf")).await.status, 409);
    let link = fixture.ticket_link(&order).await;
    let mut ann = Browser::new(&fixture.world);
    assert!(ann.open(&link).await.contains("Your entry code appears on"));
    // The page also has the QR code of its own link.
    let entry_codes = |html: &str| html.matches("class=\"qr").count() - html.matches("class=\"link-code").count();
    assert_eq!(entry_codes(&ann.page.html), 0);

    fixture.world.advance(32 * DAY + 10 * HOUR).await;
    let released: [_; 2] = fixture.expect_emails().await;
    assert!(released.iter().all(|email| email.pictures().unwrap().len() == 1));
    assert_eq!(entry_codes(&ann.open(&link).await.html), 1);
    assert!(bob.open(&received).await.contains("class=\"qr"));
}

#[tokio::test(start_paused = true)]
async fn codes_appear_without_a_relay() {
    let mut fixture = shop_with(json!({"codeHours": 48})).await;
    let order = fixture.paid_order(json!({"seats": ["Stalls-A-1"]})).await;
    fixture.kill_relay().await;
    fixture.world.advance(32 * DAY + 10 * HOUR).await;
    let passes = fixture.read(&format!("/orders/{}/passes", order.id)).await;
    assert!(passes["items"][0]["code"].is_string(), "{passes}");
}

#[tokio::test(start_paused = true)]
async fn transfers_can_be_forbidden_and_later_only_relaxed() {
    let fixture = shop_with(json!({"transfers": "fromHours", "transferHours": 24})).await;
    let mut ann = Browser::new(&fixture.world);
    assert!(ann.open(&format!("/showtimes/{}", fixture.showtime)).await.contains("from 24 hours before the start"));
    let order = fixture.paid_order(json!({"seats": ["Stalls-A-1"]})).await;
    let pass = &fixture.passes_of(&order).await[0];
    fixture.send_pass(&order, pass, "bob@example.org").await.expect_problem(409, "transfers_not_allowed");
    assert!(!ann.open(&fixture.ticket_link(&order).await).await.contains("/send?"));

    let path = format!("/showtimes/{}/pass-terms", fixture.showtime);
    let stricter = fixture.staff("PATCH", &path, json!({"transfers": "never"})).await;
    assert_eq!(stricter.expect_problem(422, "out_of_bounds")["field"], "transfers");
    fixture.staff("PATCH", &path, json!({"transfers": "always"})).await.expect(StatusCode::OK);
    assert_eq!(fixture.read(&path).await["transferHours"], Value::Null);
    fixture.send_pass(&order, pass, "bob@example.org").await.expect(StatusCode::OK);
}

#[tokio::test(start_paused = true)]
async fn scanners_get_names_only_where_the_door_checks_them() {
    for checks_names in [false, true] {
        let it = Performance::open(World::new()).await;
        it.ok("PATCH ~/pass-terms", json!({"transfers": "never", "checkNames": checks_names})).await;
        let (token, held) = hold(&it.world, &it.sales[0], seat(1)).await;
        let unnamed = json!({"holdId": held.json()["holdId"], "email": "bob@example.org"});
        assert_eq!(it.world.api(&token, "POST /orders", unnamed).await.status.is_success(), !checks_names);

        let buyer = json!({"email": "ann@example.org", "name": "Ann Byrne"});
        let order = buy_as(&it.world, &it.sales[0], seat(2), buyer).await;
        let code = it.get(&format!("/orders/{order}/passes")).await["items"][0]["code"].take();
        let scan = it.ok("POST ~/checkins", json!({"code": code, "door": "North", "nonce": "1"})).await;
        assert_eq!(scan.get("leadBooker"), checks_names.then_some(&json!("Ann Byrne")));
        assert_eq!(it.get("~/door").await.to_string().contains("Ann Byrne"), checks_names);
    }
}

#[tokio::test(start_paused = true)]
async fn replacement_takes_the_terms_over_and_relaxes_them_for_earlier_tickets() {
    let mut it = Performance::open(World::new()).await;
    it.ok("PATCH ~/pass-terms", json!({"codeHours": 24})).await;
    let order = buy_as(&it.world, &it.sales[0], seat(1), json!({"email": "ann@example.org"})).await;
    assert!(it.sell(seat(2)).await.1["code"].is_string(), "the box office prints at once");
    it.replace().await;
    assert_eq!(it.get("~/pass-terms").await["codeHours"], 24);
    it.ok("PATCH ~/pass-terms", json!({"codeHours": null})).await;
    assert!(it.get(&format!("/orders/{order}/passes")).await["items"][0]["code"].is_string());
}

#[tokio::test(start_paused = true)]
async fn page_warns_if_the_mailing_would_outlast_the_doors() {
    let it = Performance::open(World::new().with_public_url(ORIGIN)).await;
    it.ok(&format!("PATCH /events/{}/facts", text(&it.body["eventId"])), json!({"doorsMinutes": 55})).await;
    let mut staff = signed_in(&it.world, ORGANISATION).await;
    let path = format!("/organiser/showtimes/{}/resale", it.sales[0]);
    staff.open(&path).await;
    assert!(staff.submit(&path, &[("transfers", "always"), ("names", "1")]).await.contains("must never be allowed"));
    let page = staff.submit(&path, &[("transfers", "never"), ("code-hours", "1"), ("names", "1")]).await;
    assert!(page.contains("We’ve saved the terms") && !page.contains("after the doors open"), "{}", page.html);

    site_settings::store(&it.world.calls(), RequestId(1), MAIL_PER_MINUTE, Some(&1)).await.unwrap();
    it.world.advance(SECOND).await;
    assert_contains_all(&staff.open(&path).await.html, &["about 10 emails, at 1 a minute", "at least 2 hours"]);

    // Bulk email may have used half of the day's limit.
    site_settings::store(&it.world.calls(), RequestId(2), MAIL_PER_DAY, Some(&10)).await.unwrap();
    it.world.advance(SECOND).await;
    assert_contains_all(&staff.open(&path).await.html, &["only 5 of these emails a day", "at least 25 hours"]);
}

#[tokio::test(start_paused = true)]
async fn relay_publishes_the_limit_of_its_mail_server() {
    let mut fixture = RelayFixture::without_relay().await;
    fixture.start_relay("[mail]\nhost = \"127.0.0.1\"\nfrom = \"a@b.example\"\nper_second = 14").await;
    let cluster = fixture.world.calls();
    fixture
        .until("the limit is stored", async || site_settings::read(&cluster, MAIL_PER_MINUTE).await == Ok(Some(840)))
        .await;
}

#[tokio::test(start_paused = true)]
async fn staff_are_told_when_withheld_tickets_can_be_printed() {
    let fixture = shop_with(json!({"codeHours": 48})).await;
    let order = fixture.order_of(json!({"seats": ["Stalls-A-1"]})).await;
    fixture.pay_by(&order, "pay", json!({"type": "card", "token": "tok_ok"})).await.expect(StatusCode::OK);
    let mut staff = signed_in(&fixture.world, ORGANISATION).await;
    for path in ["", "/passes.pdf"] {
        let page = staff.open(&format!("/organiser/orders/{}{path}", order.id)).await;
        assert!(page.contains("Entry codes are withheld until Tue 22 December"), "{path}");
        assert!(!page.contains("Print tickets"));
    }
}
