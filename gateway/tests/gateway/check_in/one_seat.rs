//! One seat admits one person: across replaced sales, refunds, postponements and restores.

use crate::sales::concurrent_edits::with;
use crate::support::browser::{ORIGIN, signed_in};
use crate::support::checkout::hold;
use crate::support::performance::{Performance, seat};
use crate::support::{World, eur, venue};
use http::StatusCode;
use serde_json::json;
use std::time::Duration;

#[tokio::test(start_paused = true)]
async fn seat_is_not_sold_again_after_a_press_hold_and_a_second_replacement() {
    let mut it = Performance::open(World::new()).await;
    let (order, _) = it.sell(seat(1)).await;
    it.replace().await;
    it.ok("POST ~/blocks", with(&seat(1), json!({"reason": "Press"}))).await;
    it.replace().await;
    let channel = with(&seat(1), json!({"reason": "Press", "channel": "press"}));
    for (route, body) in
        [("POST ~/counter-holds", seat(1)), ("POST ~/blocks/release", seat(1)), ("POST ~/blocks", channel)]
    {
        let problem = it.send(route, body).await.expect_problem(409, "seats_unavailable");
        assert!(problem["detail"].to_string().contains(&it.sales[0]), "{route}: {problem}");
    }
    it.ok(&format!("POST /orders/{order}/refunds"), json!({"reason": "Asked"})).await;
    it.sell(seat(1)).await;
}

#[tokio::test(start_paused = true)]
async fn standing_places_count_across_replaced_sales() {
    let mut it = Performance::open(World::new()).await;
    let area = venue()["areas"][0]["name"].take();
    it.sell(json!({"area": area, "quantity": 6})).await;
    it.replace().await;
    it.replace().await;
    assert_eq!(it.send("PATCH ~/areas", json!({"area": area, "capacity": 5})).await.code(), "out_of_bounds");
    it.ok("PATCH ~/areas", json!({"area": area, "capacity": 10})).await;
    let floor = it.get("~/areas").await["items"][0].take();
    assert_eq!([&floor["capacity"], &floor["sold"]], [10, 6]);
    assert_eq!(
        it.send("POST ~/counter-holds", json!({"area": area, "quantity": 5})).await.status,
        StatusCode::CONFLICT
    );
    it.sell(json!({"area": area, "quantity": 4})).await;
}

#[tokio::test(start_paused = true)]
async fn single_use_code_works_once_in_all_sales() {
    let mut it = Performance::open(World::new()).await;
    let code = json!({"code": "ONCE", "percentOff": 50, "maxUses": 1});
    let sale = async |it: &Performance, number| {
        let hold = it.ok("POST ~/counter-holds", seat(number)).await;
        json!({"holdId": hold["holdId"], "promoCode": "ONCE", "expectedTotal": eur(2_500), "method": "cash"})
    };
    it.ok("POST ~/promo-codes", code.clone()).await;
    let late = sale(&it, 1).await;
    it.replace().await;
    assert_eq!(
        it.send(&format!("POST /showtimes/{}/counter-sales", it.sales[0]), late).await.code(),
        "promo_code_used_up"
    );
    it.ok("POST ~/counter-sales", sale(&it, 2).await).await;
    it.replace().await;
    assert_eq!(it.ok("POST ~/promo-codes", code).await["uses"], 1);
    assert_eq!(it.send("POST ~/counter-sales", sale(&it, 3).await).await.code(), "promo_code_used_up");
}

#[tokio::test(start_paused = true)]
async fn exchange_from_a_replaced_sale_says_what_to_do() {
    let mut it = Performance::open(World::new()).await;
    let (order, pass) = it.sell(seat(1)).await;
    it.replace().await;
    let exchange =
        json!({"holdId": it.ok("POST ~/counter-holds", seat(2)).await["holdId"], "passIds": [pass["passId"]]});
    let problem =
        it.send(&format!("POST /orders/{order}/exchange-quotes"), exchange).await.expect_problem(409, "replaced");
    assert!(problem["detail"].to_string().contains("sell the new seat there and refund the old one"), "{problem}");
}

#[tokio::test(start_paused = true)]
async fn refunded_seat_of_a_guest_inside_stays_off_sale() {
    let it = Performance::open(World::new().with_public_url(ORIGIN)).await;
    let (order, pass) = it.sell(seat(1)).await;
    it.scan(&pass, "first").await;
    it.ok(&format!("POST /orders/{order}/refunds"), json!({"reason": "Complaint"})).await;
    assert_eq!(hold(&it.world, &it.sales[0], seat(1)).await.1.status, StatusCode::CONFLICT);
    let mut staff = signed_in(&it.world, "Theatre Royal").await;
    let pages = format!("/organiser/showtimes/{}", it.sales[0]);
    assert!(staff.open(&format!("{pages}/seats")).await.contains("while its guest was inside"));
    assert!(staff.open(&format!("{pages}/door")).await.contains("<dd>0 sold"));
}

#[tokio::test(start_paused = true)]
async fn only_a_release_ends_the_block_of_an_occupied_seat() {
    let it = Performance::open(World::new()).await;
    let (order, pass) = it.sell(seat(1)).await;
    it.scan(&pass, "first").await;
    it.ok(&format!("POST /orders/{order}/refunds"), json!({"reason": "Complaint"})).await;
    it.send("POST ~/counter-holds", seat(1)).await.expect_problem(409, "seats_unavailable");
    it.send("POST ~/blocks", with(&seat(1), json!({"reason": "Press"}))).await.expect_problem(409, "seats_unavailable");
    it.ok("POST ~/blocks/release", seat(1)).await;
    it.sell(seat(1)).await;
}

#[tokio::test(start_paused = true)]
async fn replacement_that_would_not_end_the_old_sale_is_refused() {
    let mut it = Performance::open(World::new()).await;
    let first = it.replacement();
    let later = with(&first, json!({"startsAt": "2026-12-24T21:30:00Z"}));
    assert_eq!(it.send("POST /showtimes", later).await.code(), "out_of_bounds");
    it.replace().await;
    assert_eq!(
        it.send("POST /showtimes", with(&first, json!({"alongside": [it.sales[1]]}))).await.code(),
        "out_of_bounds"
    );
}

#[tokio::test(start_paused = true)]
async fn postponed_show_admits_everybody_again_but_a_delayed_one_does_not() {
    for (starts_at, resets, wanted) in [
        ("2027-01-24T19:30:00Z", None, "valid"),
        ("2027-01-24T19:30:00Z", Some(false), "alreadyUsed"),
        ("2026-12-24T20:30:00Z", None, "alreadyUsed"),
        ("2026-12-24T20:30:00Z", Some(true), "valid"),
    ] {
        let mut it = Performance::open(World::new()).await;
        let (_, pass) = it.sell(seat(1)).await;
        it.replace().await;
        it.scan(&pass, "first").await;
        it.ok("POST ~/move", json!({"startsAt": starts_at, "resetCheckIns": resets})).await;
        assert_eq!(it.scan(&pass, "second").await, wanted, "{starts_at}, {resets:?}");
        assert_eq!(it.get("~/arrivals").await["inside"], 1);
    }
}

#[tokio::test(start_paused = true)]
async fn second_restore_of_a_backup_repeats_no_ticket() {
    let mut it = Performance::open(World::new()).await;
    it.sell(seat(2)).await;
    let backup = it.world.cluster.back_up_all();
    let mut sold = Vec::new();
    for _ in 0..2 {
        it.world.jump(Duration::from_secs(60));
        it.world.cluster.restore_all(&backup);
        it.world = it.world.another_gateway();
        sold.push(it.sell(seat(1)).await.1);
    }
    assert_eq!([it.scan(&sold[0], "lost").await, it.scan(&sold[1], "new").await], ["notFound", "valid"]);
}

#[tokio::test(start_paused = true)]
async fn reissue_replaces_only_unused_codes() {
    let it = crate::sales::runs::open().await;
    let (order, used) = it.sell(json!({"seats": ["Stalls-A-1", "Stalls-A-2"]})).await;
    let passes = async || it.get(&format!("/orders/{order}/passes")).await["items"].take();
    let before = passes().await;
    it.scan(&used, "a").await;
    it.ok(&format!("POST /orders/{order}/reissue"), serde_json::Value::Null).await;
    let after = passes().await;
    assert_eq!(
        [it.scan(&after[0], "b").await, it.scan(&before[1], "c").await, it.scan(&after[1], "d").await],
        ["alreadyUsed", "replaced", "valid"]
    );
    it.world.cluster.audit();
}
