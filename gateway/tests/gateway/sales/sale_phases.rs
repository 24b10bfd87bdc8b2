//! Sale phases, tiers and entry days.

use super::runs::{HOUR, open};
use crate::support::browser::{Browser, signed_in};
use crate::support::checkout::{hold, order_and_pay};
use crate::support::eur;
use crate::support::performance::{Performance, seat};
use crate::support::shop::{lines, text};
use http::StatusCode;
use serde_json::{Value, json};

#[tokio::test(start_paused = true)]
async fn presale_becomes_the_general_sale() {
    let it = open().await;
    it.ok("PATCH ~/entry", json!({"admits": "invited"})).await;
    let mut staff = signed_in(&it.world, "Theatre Royal").await;
    let form = format!("/organiser/showtimes/{}/phases", it.sales[0]);
    staff.open(&form).await;
    assert_eq!(staff.submit(&form, &[("name-0", "General sale"), ("starts-0", "2026-11-20T08:00")]).await.status, 422);
    let phase = [
        ("phase-name", "Presale"),
        ("name-0", "General sale"),
        ("starts-0", "2026-11-20T10:00"),
        ("admits-0", "anybody"),
        ("price-0-0", "60"),
        ("max-0", "2"),
    ];
    assert!(staff.submit(&form, &phase).await.contains("saved the sale phases"));
    assert!(Browser::new(&it.world).open(&format!("/showtimes/{}", it.sales[0])).await.contains("General sale"));
    assert_eq!(hold(&it.world, &it.sales[0], seat(1)).await.1.status, 403);

    it.world.cluster.reload();
    it.world.jump(HOUR);
    assert_eq!(hold(&it.world, &it.sales[0], seat(1)).await.1.json()["total"], eur(6_000));
    assert_eq!(it.get("~/sale").await["maxSeatsPerBuyer"], 2);
    it.world.cluster.audit();
}

async fn with_tiers() -> Performance {
    let it = open().await;
    let tiers = json!([{"name": "First", "prices": {"Stalls": eur(1_000)}, "quota": 1}, {"name": "Second", "prices": {"Stalls": eur(2_000)}, "endsAt": "2026-11-20T10:00:00Z"}]);
    it.ok("POST ~/ticket-types", json!({"version": 0, "items": tiers})).await;
    it
}

#[tokio::test(start_paused = true)]
async fn tier_is_never_oversold() {
    let it = with_tiers().await;
    let order = async |number, tier: i64| {
        let (guest, held) = hold(&it.world, &it.sales[0], seat(number)).await;
        let tickets = json!([{"seat": format!("Stalls-A-{number}"), "ticketType": tier}]);
        it.world.api(&guest, "POST /orders", json!({"holdId": held.json()["holdId"], "email": "ann@example.org", "tickets": tickets, "expectedTotal": eur(tier * 1_000)})).await
    };
    let late = text(&order(1, 1).await.expect(StatusCode::CREATED)["orderId"]);
    assert!(order(2, 1).await.status.is_client_error());
    it.world.advance(HOUR).await;
    assert!(order(2, 2).await.status.is_client_error());
    order(3, 1).await.expect(StatusCode::CREATED);
    it.world.pay_late(&late, 7).await;
    assert_ne!(it.get(&format!("/orders/{late}")).await["state"], "completed");
    assert_eq!(lines(&it.get("~/ticket-types").await["items"], &["/remaining"]), ["0", "0"]);
    it.world.cluster.reload();
    it.world.cluster.audit();
}

#[tokio::test(start_paused = true)]
async fn checkout_preselects_the_cheapest_open_tiers() {
    let it = with_tiers().await;
    let mut buyer = Browser::new(&it.world);
    let path = format!("/showtimes/{}", it.sales[0]);
    buyer.open(&path).await;
    buyer.send("POST", &format!("{path}/hold"), "key=1&do=keep&seats=Stalls-A-1&seats=Stalls-A-2".to_owned()).await;
    let page = buyer.open(&format!("{path}?pay=1")).await;
    assert!(page.contains(r#"name="total" value="3000""#), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn each_entry_day_admits_its_bands_once() {
    let it = open().await;
    it.ok(&format!("PATCH /events/{}/facts", text(&it.body["eventId"])), json!({"lengthMinutes": 2_880})).await;
    let mut staff = signed_in(&it.world, "Theatre Royal").await;
    let form = format!("/organiser/showtimes/{}/days", it.sales[0]);
    staff.open(&form).await;
    let days = [
        ("from-0", "2026-12-24T08:00"),
        ("until-0", "2026-12-25T02:00"),
        ("band-0-0", "1"),
        ("from-1", "2026-12-25T08:00"),
        ("until-1", "2026-12-26T02:00"),
        ("band-0-1", "1"),
        ("band-1-1", "1"),
    ];
    assert!(staff.submit(&form, &days).await.contains("saved the entry days"));
    it.send(&format!("PATCH /events/{}/facts", text(&it.body["eventId"])), json!({"lengthMinutes": 120}))
        .await
        .expect_problem(422, "out_of_bounds");
    let about = form.replace("/days", "/about");
    staff.open(&about).await;
    let body = staff.fill(&format!("{about}/show#show"), &[("title", "Renamed"), ("ends", "2026-12-24T22:00")]);
    assert_eq!(staff.send("POST", &format!("{about}/show"), body).await.status, 422);
    assert!(!staff.open(&about).await.contains("Renamed"), "a refused form changes nothing");
    let both = it.sell(seat(1)).await.1;
    let second = it.sell(json!({"seats": ["Circle-A-1"]})).await.1;
    assert_eq!(it.scan(&both, "a").await, "wrongTime");
    it.world.jump(HOUR * 24 * 34);
    assert_eq!(
        [it.scan(&both, "b").await, it.scan(&both, "c").await, it.scan(&second, "d").await],
        ["valid", "alreadyUsed", "wrongTime"]
    );
    it.world.jump(HOUR * 24);
    assert_eq!(it.scan(&second, "e").await, "valid");
    assert_eq!(it.get("~/arrivals").await["inside"], 1);
    assert_eq!([it.scan(&both, "f").await, it.scan(&both, "g").await], ["valid", "alreadyUsed"]);
    assert_eq!(it.get("~/arrivals").await["inside"], 2);
    assert_eq!(lines(&it.get("~/door").await["windows"], &["/spots/0/1", "/ended"]), ["5 true", "9 false"]);

    it.ok("POST ~/move", json!({"startsAt": "2027-01-24T19:30:00Z", "reason": ""})).await;
    assert!(text(&it.get("~/entry-windows").await["items"][1]["from"]).starts_with("2027-01-25T08:00"));
    it.world.cluster.audit();
}

#[tokio::test(start_paused = true)]
async fn day_ticket_is_not_sold_after_its_day() {
    let it = open().await;
    let day = json!({"from": "2026-12-24T06:00:00Z", "until": "2026-12-24T08:00:00Z", "categories": ["Stalls"]});
    it.ok("POST ~/entry-windows", json!({"items": [day]})).await;
    it.world.jump(HOUR * 24 * 34 - HOUR - HOUR / 60);
    let (token, held) = hold(&it.world, &it.sales[0], seat(1)).await;
    it.world.jump(HOUR / 30);
    assert_eq!(hold(&it.world, &it.sales[0], seat(2)).await.1.code(), "seats_unavailable");
    let order = json!({"holdId": held.json()["holdId"], "email": "ann@example.org"});
    it.world.post("/orders").token(&token).key("late").json(order).send().await.expect_problem(422, "out_of_bounds");
    it.sell(json!({"seats": ["Circle-A-1"]})).await;
}

/// Buys through the API, and returns the buyer's token and the order's id.
async fn buy(it: &Performance, places: Value, tickets: Value, total: i64) -> (String, String) {
    let (guest, held) = hold(&it.world, &it.sales[0], places).await;
    let buyer = json!({"email": "ann@example.org", "tickets": tickets, "expectedTotal": eur(total)});
    let order = order_and_pay(&it.world, &guest, &held.json(), buyer).await;
    (guest, order)
}

#[tokio::test(start_paused = true)]
async fn staff_choose_the_tier_of_a_refunded_standing_ticket() {
    let it = open().await;
    let tier = |name, price| json!({"name": name, "prices": {"Stalls": eur(price), "Circle": eur(price)}, "quota": 1});
    it.ok("POST ~/ticket-types", json!({"version": 0, "items": [tier("First", 1_000), tier("Second", 2_000)]})).await;
    let area = &crate::support::venue()["areas"][0]["name"];
    let tickets = [1, 2].map(|id| json!({"area": area, "quantity": 1, "ticketType": id}));
    let (_, order) = buy(&it, json!({"area": area, "quantity": 2}), json!(tickets), 3_000).await;
    let mut staff = signed_in(&it.world, "Theatre Royal").await;
    let path = format!("/organiser/orders/{order}");
    let html = staff.open(&path).await.html.clone();
    let first = html.split(r#"name="line" value=""#).nth(1).unwrap().split('"').next().unwrap();
    let form = format!("{path}/refund");
    assert!(staff.submit(&form, &[("line", first)]).await.contains("€10"));
    staff.submit(&form, &[("sure", "1")]).await;
    assert_eq!(lines(&it.get("~/ticket-types").await["items"], &["/remaining"]), ["1", "0"]);
}

#[tokio::test(start_paused = true)]
async fn wheelchair_space_is_returned_only_with_its_companion() {
    let it = open().await;
    it.ok(
        &crate::inventory::plan_corrections::route(&it),
        json!({"seats": ["Stalls-A-1"], "accessibility": ["wheelchair"]}),
    )
    .await;
    it.ok(
        "POST ~/ticket-types",
        json!({"version": 0, "items": [{"name": "Companion", "audience": "companion", "prices": {"Stalls": eur(0)}}]}),
    )
    .await;
    it.ok("PATCH ~/returns", json!({"until": "2026-12-20T00:00:00Z"})).await;
    let places = json!({"seats": ["Stalls-A-1", "Stalls-A-2"], "accessible": true});
    let (guest, order) = buy(&it, places, json!([{"seat": "Stalls-A-2", "ticketType": 1}]), 5_000).await;
    let passes = lines(&it.get(&format!("/orders/{order}/passes")).await["items"], &["/passId"]);
    let route = format!("POST /orders/{order}/returns");
    it.world
        .api(&guest, &route, json!({"passIds": [passes[0]]}))
        .await
        .expect_problem(422, "wheelchair_space_required");
    it.world.ok(&guest, &route, json!({"passIds": passes})).await;
}
