//! Corrections of a published seating plan.

use crate::sales::runs::{add_date, open};
use crate::support::browser::signed_in;
use crate::support::checkout::hold;
use crate::support::eur;
use crate::support::performance::{Performance, seat};
use crate::support::shop::text;
use http::StatusCode;
use serde_json::json;
use std::time::Duration;

pub(crate) fn route(it: &Performance) -> String {
    format!("POST /venues/{}/corrections", text(&it.body["venueId"]))
}

#[tokio::test(start_paused = true)]
async fn corrections_reach_all_dates_and_gateways() {
    let it = open().await;
    let second = add_date(&it, "2026-12-26T19:30:00Z").await;
    let pass = it.sell(seat(1)).await.1;
    let other = it.world.another_gateway();
    other.get(&format!("/showtimes/{}/seats", it.sales[0])).send().await.expect(StatusCode::OK);
    other.get(&second).send().await.expect(StatusCode::OK);
    it.ok(&route(&it), json!({"seats": ["Stalls-B-1", "Stalls-B-2"], "remove": true})).await;
    it.ok(&route(&it), json!({"seats": ["Stalls-A-2"], "category": "Circle"})).await;
    it.ok(&route(&it), json!({"add": {"section": "Stalls", "row": "A", "numbers": ["4"]}, "category": "Stalls"})).await;
    it.world.cluster.reload();
    tokio::time::sleep(Duration::from_secs(16)).await;
    for id in [&it.sales[0], second.trim_start_matches("/showtimes/")] {
        assert_eq!(
            hold(&other, id, json!({"seats": ["Stalls-A-2", "Stalls-A-4"]})).await.1.json()["total"],
            eur(7_500)
        );
        assert_eq!(other.get(&format!("/showtimes/{id}")).send().await.json()["seats"], 9);
    }
    assert_eq!(it.scan(&pass, "a").await, "valid");
    let third = add_date(&it, "2026-12-27T19:30:00Z").await;
    for path in ["~", &third] {
        assert_eq!(it.send(&format!("POST {path}/counter-holds"), json!({"seats": ["Stalls-B-1"]})).await.status, 409);
    }
    assert_eq!(it.get("~/blocks").await["items"], json!([]));
    it.world.cluster.audit();
}

#[tokio::test(start_paused = true)]
async fn sold_seat_can_only_be_marked() {
    let it = open().await;
    let (order, _) = it.sell(seat(1)).await;
    let move_it = json!({"seats": ["Stalls-A-1"], "category": "Circle"});
    it.send(&route(&it), move_it.clone()).await.expect_problem(422, "out_of_bounds");
    it.ok(&route(&it), json!({"seats": ["Stalls-A-1"], "accessibility": ["restrictedView"]})).await;
    it.ok(&format!("POST /orders/{order}/refunds"), json!({"reason": "Ill"})).await;
    it.ok(&route(&it), move_it).await;
    it.world.cluster.audit();
}

/// A buyer can take a seat between the check and the job's step.
#[tokio::test(start_paused = true)]
async fn order_that_overtakes_a_correction_keeps_its_seat_and_price() {
    for correction in
        [json!({"seats": ["Stalls-A-1"], "remove": true}), json!({"seats": ["Stalls-A-1"], "category": "Circle"})]
    {
        let it = open().await;
        *it.world.cluster.injected_fault.lock() = Some((0, crate::support::InjectedFault::Crash));
        it.send(&route(&it), correction.clone()).await;
        it.world.cluster.down.store(false, std::sync::atomic::Ordering::SeqCst);
        let world = it.world.another_gateway();
        let (guest, held) = hold(&world, &it.sales[0], seat(1)).await;
        let order = world
            .ok(&guest, "POST /orders", json!({"holdId": held.json()["holdId"], "email": "ann@example.org"}))
            .await;
        assert_eq!(order["total"], eur(5_000));
        let world = crate::jobs::recover(&world).await;
        world.cluster.audit();
        world.advance(crate::sales::runs::HOUR).await;
        assert_eq!(hold(&world, &it.sales[0], seat(1)).await.1.status.is_success(), correction["remove"].is_null());
        world.cluster.audit();
    }
}

#[tokio::test(start_paused = true)]
async fn page_confirms_a_removal_and_restores_seats() {
    let it = open().await;
    let mut staff = signed_in(&it.world, "Theatre Royal").await;
    let form = format!("/organiser/settings/venues/{}/seats", text(&it.body["venueId"]));
    for (body, count) in [
        ("fix=remove&fix-seats=Stalls+B", 7),
        ("fix=add&fix-section=Stalls&fix-row=b&fix-numbers=2-5&fix-new-band=Circle", 11),
    ] {
        assert!(staff.send("POST", &form, format!("key=1&{body}")).await.contains("1 published date"));
        assert!(staff.submit(&form, &[("sure", "1")]).await.contains("corrected the seating plan"));
        assert_eq!(it.get("~").await["seats"], count);
    }
    let page = staff.open(&format!("/showtimes/{}", it.sales[0])).await;
    assert!(page.contains("Stalls-B-5") && page.contains("Stalls-B-2") && !page.contains("Stalls-B-1"));
}

/// The page that asks whether to add these seats to a new row.
async fn ask_to_add(numbers: &str) -> String {
    let it = open().await;
    let mut staff = signed_in(&it.world, "Theatre Royal").await;
    let form = format!("/organiser/settings/venues/{}/seats", text(&it.body["venueId"]));
    let body = format!("key=1&fix=add&fix-section=Stalls&fix-row=X&fix-new-band=Circle&fix-numbers={numbers}");
    staff.send("POST", &form, body).await.html.clone()
}

#[tokio::test(start_paused = true)]
async fn page_shows_added_seats_as_they_were_read() {
    let page = ask_to_add("21-29+odd").await;
    assert!(page.contains("Stalls X 21, 23, 25, 27, 29") && !page.contains("really the number"), "{page}");
}

#[tokio::test(start_paused = true)]
async fn page_questions_an_implausible_seat_number() {
    for numbers in ["3000", "13+14+15", "12+seats"] {
        assert!(ask_to_add(numbers).await.contains("really the number of one seat"), "{numbers}");
    }
}

#[tokio::test(start_paused = true)]
async fn best_seats_of_a_section_include_added_ones() {
    let it = open().await;
    let add = json!({"section": "Stalls", "row": "Z", "numbers": ["1", "2", "3", "4", "5"]});
    it.ok(&route(&it), json!({"add": add, "category": "Stalls"})).await;
    let best = json!({"best": {"quantity": 5, "section": "Stalls", "together": true}});
    let held = hold(&it.world, &it.sales[0], best).await.1.json();
    assert!(held.to_string().contains("Stalls-Z-5"), "{held}");
}
