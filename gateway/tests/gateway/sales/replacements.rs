//! After a replacement, every code and link still works, and the old sale's tickets still count.

use super::copies::settings_of;
use super::runs::open;
use crate::support::browser::{Browser, ORIGIN, signed_in};
use crate::support::performance::{Performance, seat};
use crate::support::shop::{lines, text};
use crate::support::{World, eur};
use serde_json::{Value, json};

async fn admits(it: &Performance, code: &str) -> bool {
    let enter = format!("POST /showtimes/{}/entry", it.sales.last().unwrap());
    it.world.api(&it.world.guest().await, &enter, json!({"code": code})).await.status.is_success()
}

/// Orders a seat of the newest sale as a new guest, and returns the order or the problem.
async fn order(it: &Performance, number: u32, promo_code: Option<&str>) -> Value {
    let guest = it.world.guest().await;
    let hold = it.world.ok(&guest, &format!("POST /showtimes/{}/holds", it.sales.last().unwrap()), seat(number)).await;
    let mut order = json!({"holdId": hold["holdId"], "email": "ann@example.org"});
    if let Some(code) = promo_code {
        order["promoCode"] = json!(code);
        order["expectedTotal"] = eur(2_500);
    }
    it.world.api(&guest, "POST /orders", order).await.json()
}

/// Replaces the newest sale by a new draft, on the review step.
async fn replace_in_wizard(it: &mut Performance, typed: &[(&str, &str)]) {
    let mut body = it.body.clone();
    body["draft"] = json!(true);
    body["sale"]["opensAt"] = json!("2026-11-21T09:00:00Z");
    let draft = text(&it.ok("POST /showtimes", body).await["showtimeId"]);
    let mut staff = signed_in(&it.world, "Theatre Royal").await;
    let review = staff.open(&format!("/organiser/drafts/{draft}/review")).await;
    assert!(review.contains("Places in the queue") && review.contains("keep working"), "{}", review.html);
    let answer = format!("other-{}", it.sales.last().unwrap());
    staff.submit(&format!("/organiser/drafts/{draft}/publish"), &[&[(&*answer, "replace")], typed].concat()).await;
    let published = it.get(&format!("/showtimes/{draft}")).await;
    it.sales.push(text(&published["showtimeId"]));
}

#[tokio::test(start_paused = true)]
async fn shared_code_is_kept_unless_another_is_typed() {
    for level in [6, vestibule_engine::LEVEL_MAX] {
        let mut it = Performance::open(World::at_level(level).with_public_url(ORIGIN)).await;
        it.ok("PATCH ~/entry", json!({"admits": "invited"})).await;
        it.ok("PATCH ~/shared-code", json!({"code": "MEMBERS2027", "maxOrders": 50})).await;
        it.ok("PATCH ~/sale", json!({"waitlist": true})).await;
        replace_in_wizard(&mut it, &[]).await;
        assert_eq!(it.get("~/shared-code").await, json!({"code": "MEMBERS2027", "maxOrders": 50, "orders": 0}));
        assert!(admits(&it, "MEMBERS2027").await && settings_of(&it, &it.sales[1]).waitlist);

        replace_in_wizard(&mut it, &[("presale", "1"), ("code", "FRIENDS")]).await;
        assert!(admits(&it, "FRIENDS").await && !admits(&it, "MEMBERS2027").await);
    }
}

#[tokio::test(start_paused = true)]
async fn access_codes_survive_a_request_for_dedicated_capacity() {
    for level in [6, vestibule_engine::LEVEL_MAX] {
        let mut it = Performance::open(World::at_level(level)).await;
        it.ok("PATCH ~/entry", json!({"admits": "invited"})).await;
        it.ok("POST ~/invitation-codes", json!({"codes": ["FANCLUB-0001"]})).await;
        it.body["expectedBuyers"] = json!(20_000);
        if level == 6 {
            it.send("POST /showtimes", it.replacement()).await.expect_problem(422, "out_of_bounds");
        } else {
            it.replace().await;
        }
        assert!(admits(&it, "FANCLUB-0001").await);
    }
}

#[tokio::test(start_paused = true)]
async fn replacement_that_would_lose_access_codes_is_refused() {
    let mut it = open().await;
    it.ok("POST ~/invitation-codes", json!({"codes": ["FANCLUB-0001"]})).await;
    let rounds = json!([{"sale": {"method": "fifo"}}]);
    let tour = text(&it.ok("POST /tours", json!({"eventId": it.body["eventId"], "rounds": rounds})).await["tourId"]);
    let mut date = it.replacement();
    date["sale"] = json!({});
    let refused = it.send(&format!("POST /tours/{tour}/showtimes"), date).await.expect_problem(422, "out_of_bounds");
    assert!(text(&refused["detail"]).contains("access codes"), "{refused}");

    let mut twin = it.body.clone();
    twin["alongside"] = json!(it.sales);
    it.sales.push(text(&it.ok("POST /showtimes", twin).await["showtimeId"]));
    it.ok("PATCH ~/shared-code", json!({"code": "MEMBERS"})).await;
    it.body["replaces"] = json!(it.sales);
    let refused = it.send("POST /showtimes", it.body.clone()).await.expect_problem(422, "out_of_bounds");
    assert!(text(&refused["detail"]).contains("access codes"), "{refused}");
}

#[tokio::test(start_paused = true)]
async fn tickets_and_uses_of_earlier_sales_still_count() {
    let mut it = open().await;
    it.ok("PATCH ~/sale", json!({"maxSeatsPerBuyer": 2})).await;
    it.ok("POST ~/promo-codes", json!({"code": "HALF", "percentOff": 50, "maxUses": 5})).await;
    let first = order(&it, 1, Some("HALF")).await;
    assert!(first["orderId"].is_string(), "{first}");
    it.body["sale"] = json!({"opensAt": "2026-11-20T09:00:00Z"});
    it.replace().await;
    it.replace().await;
    assert_eq!(lines(&it.get("~/promo-codes").await["items"], &["/code", "/uses"]), ["HALF 1"]);
    assert!(order(&it, 2, Some("HALF")).await["orderId"].is_string());
    assert_eq!(order(&it, 3, None).await["code"], "address_limit");
    it.world.cluster.audit();
}

#[tokio::test(start_paused = true)]
async fn replacement_of_a_sale_with_tickets_does_not_move_to_another_group() {
    let mut it = open().await;
    // A draft uses up the other group's turn, so that a second sale crowds this one's group.
    let mut other = it.body.clone();
    other["startsAt"] = json!("2026-12-26T19:30:00Z");
    let draft = it.ok("POST /showtimes", json!({"draft": true})).await;
    it.ok("POST /showtimes", other).await;
    it.ok(&format!("DELETE /showtimes/{}", text(&draft["showtimeId"])), Value::Null).await;
    it.sell(seat(1)).await;
    it.replace().await;
    let response = it.send("POST ~/group", json!({"own": true})).await.expect_problem(409, "cannot_move");
    assert!(text(&response["detail"]).contains("replaced a sale"), "{response}");
}

#[tokio::test(start_paused = true)]
async fn sponsors_link_leads_to_the_new_sale_and_unlocks_the_hold() {
    for has_buyer in [false, true] {
        let mut it = open().await;
        it.ok("POST ~/blocks", json!({"seats": ["Stalls-B-1"], "reason": "Sponsor", "channel": "bank"})).await;
        let issued = it.ok("POST ~/channels/bank/codes", json!({})).await;
        if has_buyer {
            it.sell(seat(1)).await;
        }
        it.replace().await;
        it.world.advance(std::time::Duration::from_secs(30)).await;
        let mut sponsor = Browser::new(&it.world);
        let page = sponsor.open(text(&issued["url"]).trim_start_matches(ORIGIN)).await;
        assert!(page.contains(&it.sales[1]) && page.contains("unlocked"), "{}", page.html);
    }
}

#[tokio::test(start_paused = true)]
async fn replacement_with_its_own_types_gets_those_that_promo_codes_unlock() {
    let it = open().await;
    let only = |name| json!({"version": 0, "items": [{"name": name, "prices": {"Stalls": eur(900)}}]});
    it.ok("POST ~/ticket-types", only("Crew")).await;
    it.ok("POST ~/promo-codes", json!({"code": "CREW", "unlocksTicketType": 1})).await;
    let mut body = it.body.clone();
    body["draft"] = json!(true);
    body["sale"] = json!({});
    let path = format!("/showtimes/{}", text(&it.ok("POST /showtimes", body).await["showtimeId"]));
    let mut student = only("Student");
    student["version"] = it.get(&format!("{path}/ticket-types")).await["version"].take();
    it.ok(&format!("POST {path}/ticket-types"), student).await;
    it.ok(&format!("POST {path}/publish"), json!({"replaces": it.sales})).await;
    assert_eq!(lines(&it.get(&format!("{path}/ticket-types")).await["items"], &["/name"]), ["Student", "Crew"]);
    assert_eq!(
        lines(&it.get(&format!("{path}/promo-codes")).await["items"], &["/code", "/unlocksTicketType"]),
        ["CREW 2"]
    );
}

#[tokio::test(start_paused = true)]
async fn replacement_with_a_ticket_type_of_its_own_keeps_the_others() {
    let it = open().await;
    let ticket_type = |name: &str, amount| json!({"name": name, "prices": {"Stalls": eur(amount)}});
    let former = [ticket_type("Child", 1_000), ticket_type("Senior", 2_000)];
    it.ok("POST ~/ticket-types", json!({"version": 0, "items": former})).await;
    let mut body = it.body.clone();
    body["draft"] = json!(true);
    body["sale"]["opensAt"] = json!("2026-11-21T09:00:00Z");
    let draft = text(&it.ok("POST /showtimes", body).await["showtimeId"]);
    let mut staff = signed_in(&it.world, "Theatre Royal").await;
    let prices = format!("/organiser/drafts/{draft}/prices");
    staff.open(&prices).await;
    staff.submit_as_shown(&prices, &[("type-0", "Senior"), ("type-0-price-0", "30")]).await;
    let published = it.ok(&format!("POST /showtimes/{draft}/publish"), json!({"replaces": it.sales})).await;

    let types = it.get(&format!("/showtimes/{}/ticket-types", text(&published["showtimeId"]))).await;
    assert_eq!(lines(&types["items"], &["/name", "/prices/Stalls/amount"]), ["Senior 3000", "Child 1000"]);
}

#[tokio::test(start_paused = true)]
async fn links_to_the_old_presale_and_its_event_lead_to_the_replacement() {
    let mut it = Performance::open(World::new().with_public_url(ORIGIN)).await;
    it.ok("PATCH ~/entry", json!({"admits": "invited"})).await;
    it.ok("PATCH ~/shared-code", json!({"code": "MEMBERS"})).await;
    let old_event = text(&it.body["eventId"]);
    it.body["eventId"] = it.ok("POST /events", json!({"title": "Hamlet, restaged"})).await["eventId"].take();
    it.replace().await;
    it.world.advance(std::time::Duration::from_secs(60)).await;

    let mut fan = Browser::new(&it.world);
    fan.open(&format!("/showtimes/{}/entry?invitation=MEMBERS", it.sales[0])).await;
    assert_eq!(fan.path, format!("/showtimes/{}/entry?invitation=MEMBERS", it.sales[1]));
    assert!(fan.open(&format!("/events/{old_event}")).await.contains("Hamlet, restaged"));
}
