//! Every page and protocol agrees on what can be sold, and at what price.

use super::runs::{HOUR, add_date, open};
use crate::support::browser::{Browser, signed_in};
use crate::support::checkout::hold;
use crate::support::eur;
use crate::support::performance::{Performance, seat};
use crate::support::shop::{lines, text};
use serde_json::{Value, json};

async fn with_type(settings: Value) -> Performance {
    let it = open().await;
    let mut early = json!({"name": "Early", "prices": {"Stalls": eur(1_000)}});
    early.as_object_mut().unwrap().extend(settings.as_object().unwrap().clone());
    it.ok("POST ~/ticket-types", json!({"version": 0, "items": [early]})).await;
    it
}

/// Orders a seat of the first type, and leaves it unpaid. Returns the buyer's token and the order.
async fn order_early(it: &Performance, number: u32) -> (String, Value) {
    let (guest, held) = hold(&it.world, it.sales.last().unwrap(), seat(number)).await;
    let tickets = json!([{"seat": format!("Stalls-A-{number}"), "ticketType": 1}]);
    let order = json!({"holdId": held.json()["holdId"], "email": "ann@example.org", "tickets": tickets, "expectedTotal": eur(1_000)});
    let order = it.world.api(&guest, "POST /orders", order).await.json();
    (guest, order)
}

async fn quota_and_rest(it: &Performance, path: &str) -> String {
    lines(&it.get(&format!("{path}/ticket-types")).await["items"], &["/quota", "/remaining"]).remove(0)
}

#[tokio::test(start_paused = true)]
async fn list_basket_quote_and_checkout_show_one_price() {
    let it = with_type(json!({"quota": 1})).await;
    let mut buyer = Browser::new(&it.world);
    assert!(buyer.open("/").await.contains("from €10"), "{}", buyer.page.html);
    let path = format!("/showtimes/{}", it.sales[0]);
    buyer.open(&path).await;
    buyer.send("POST", &format!("{path}/hold"), "key=1&do=keep&seats=Stalls-A-1&seats=Stalls-A-2".to_owned()).await;
    assert!(buyer.open(&path).await.contains("<span data-total>€60.00<"), "{}", buyer.page.html);
    assert!(buyer.open(&format!("{path}?pay=1")).await.contains(r#"name="total" value="6000""#));

    let (guest, held) = hold(&it.world, &it.sales[0], seat(3)).await;
    assert_eq!(held.json()["total"], eur(5_000));
    let quote = format!("POST /holds/{}/quote", text(&held.json()["holdId"]));
    assert_eq!(
        it.world.api(&guest, &quote, json!({"tickets": [{"seat": "Stalls-A-3", "ticketType": 0}]})).await.json()["total"],
        eur(5_000)
    );
    for body in [json!({}), json!({"applyTiers": false}), json!({"tickets": [{"seat": "Stalls-A-3"}]})] {
        assert_eq!(it.world.api(&guest, &quote, body).await.json()["total"], eur(1_000));
    }
}

#[tokio::test(start_paused = true)]
async fn concession_with_a_quota_is_not_preselected() {
    let it = with_type(json!({"quota": 30, "tier": false})).await;
    assert_eq!(it.get("~/ticket-types").await["items"][0]["tier"], false);
    let mut buyer = Browser::new(&it.world);
    let path = format!("/showtimes/{}", it.sales[0]);
    buyer.open(&path).await;
    buyer.send("POST", &format!("{path}/hold"), "key=1&do=keep&seats=Stalls-A-1".to_owned()).await;
    assert!(buyer.open(&format!("{path}?pay=1")).await.contains(r#"name="total" value="5000""#));
}

#[tokio::test(start_paused = true)]
async fn replacement_shares_the_quota_and_a_copy_has_its_own() {
    let mut it = with_type(json!({"quota": 2})).await;
    let (guest, order) = order_early(&it, 1).await;
    it.replace().await;
    it.replace().await;
    assert_eq!(quota_and_rest(&it, "~").await, "2 1");
    assert_eq!(quota_and_rest(&it, &add_date(&it, "2026-12-26T19:30:00Z").await).await, "2 2");
    assert!(order_early(&it, 2).await.1["orderId"].is_string());
    assert_eq!(order_early(&it, 3).await.1["code"], "ticket_type_not_available");

    it.world.api(&guest, &format!("POST /orders/{}/cancel", text(&order["orderId"])), json!({})).await;
    assert_eq!(quota_and_rest(&it, "~").await, "2 1");
    it.world.cluster.reload();
    it.world.cluster.audit();
}

#[tokio::test(start_paused = true)]
async fn replacement_keeps_the_presale_and_its_codes() {
    let mut it = open().await;
    it.ok("PATCH ~/entry", json!({"admits": "invited"})).await;
    it.ok("POST ~/invitation-codes", json!({"codes": ["MEMBER-0001"]})).await;
    it.replace().await;
    it.replace().await;
    let sale = it.sales.last().unwrap();
    assert_eq!(hold(&it.world, sale, seat(1)).await.1.status, 403);
    let enter = format!("POST /showtimes/{sale}/entry");
    let member = it.world.guest().await;
    assert_eq!(it.world.api(&member, &enter, json!({"code": "MEMBER-0001"})).await.status, 204);
    it.world.ok(&member, &format!("POST /showtimes/{sale}/holds"), json!({"seats": ["Stalls-A-1"]})).await;
    let second = it.world.api(&it.world.guest().await, &enter, json!({"code": "MEMBER-0001"})).await;
    assert_eq!(second.code(), "already_used");
}

#[tokio::test(start_paused = true)]
async fn counter_keeps_the_basket_when_a_tier_runs_out() {
    let it = with_type(json!({"quota": 1})).await;
    let mut clerk = signed_in(&it.world, "Theatre Royal").await;
    let counter = format!("/organiser/box-office/{}", it.sales[0]);
    clerk.open(&counter).await;
    assert!(clerk.submit(&counter, &[("from", "band:Stalls"), ("do", "best:2")]).await.contains("€60.00"));
    let page = clerk.submit(&counter, &[("do", "all:1")]).await;
    assert!(page.contains(r#"name="hold""#) && page.contains("Too few tickets of that type"), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn ended_day_is_unavailable_until_it_is_postponed() {
    let it = open().await;
    let day =
        |until: &str| json!({"items": [{"from": "2026-12-24T19:30:00Z", "until": until, "categories": ["Circle"]}]});
    it.ok("PATCH ~/sale", json!({"closesAt": "2026-12-25T01:00:00Z", "waitlist": true})).await;
    it.ok("POST ~/entry-windows", day("2026-12-24T20:00:00Z")).await;
    let available = async || lines(&it.get("~/queue").await["availability"], &["/available"]);
    let before = available().await;

    it.world.advance(HOUR * (34 * 24 + 12)).await;
    assert_eq!(it.send("POST ~/counter-holds", json!({"area": "Standing", "quantity": 1})).await.code(), "area_full");
    assert_eq!(available().await, [before[0].as_str(), "0"]);
    let copy = add_date(&it, "2026-12-28T19:30:00Z").await;
    assert_eq!(lines(&it.get(&format!("{copy}/queue")).await["availability"], &["/available"]), before);

    it.ok("POST ~/entry-windows", day("2026-12-25T00:00:00Z")).await;
    assert_eq!(available().await, before);
    it.world.cluster.reload();
    it.world.cluster.audit();
}
