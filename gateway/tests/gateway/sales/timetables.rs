//! The times of a performance follow each other, and a conflict is named before it is saved.

use super::runs::{HOUR, add_date, open};
use crate::support::browser::{Browser, signed_in};
use crate::support::eur;
use crate::support::performance::{Performance, seat};
use crate::support::shop::{lines, text};
use serde_json::{Value, json};

/// A date on 26 December whose presale opens on 1 December, two days before the general sale.
async fn presale() -> Performance {
    let mut it = open().await;
    it.body["startsAt"] = json!("2026-12-26T19:30:00Z");
    it.body["sale"] = json!({"opensAt": "2026-12-01T09:00:00Z", "method": "passthrough"});
    let id = text(&it.ok("POST /showtimes", it.body.clone()).await["showtimeId"]);
    it.sales = vec![id];
    it.ok("POST ~/phases", json!({"upcoming": [{"name": "General sale", "startsAt": "2026-12-03T09:00:00Z"}]})).await;
    it
}

async fn phase_starts(it: &Performance, path: &str) -> Vec<String> {
    lines(&it.get(&format!("{path}/phases")).await["upcoming"], &["/startsAt"])
}

#[tokio::test(start_paused = true)]
async fn postponed_opening_takes_its_phases_along_once() {
    let it = presale().await;
    it.ok("PATCH ~/sale", json!({"opensAt": "2026-12-02T09:00:00Z"})).await;
    assert_eq!(phase_starts(&it, "~").await, ["2026-12-03T09:00:00Z"]);

    let token = it.world.organizer().await;
    for _ in 0..2 {
        let call = it.world.call("PATCH", &format!("/showtimes/{}/sale", it.sales[0])).token(&token).key("postpone");
        assert_eq!(call.json(json!({"opensAt": "2026-12-09T09:00:00Z"})).send().await.status, 200);
    }
    assert_eq!(phase_starts(&it, "~").await, ["2026-12-10T09:00:00Z"]);
    it.world.cluster.audit();
}

#[tokio::test(start_paused = true)]
async fn page_asks_before_it_moves_phases() {
    let it = presale().await;
    let mut staff = signed_in(&it.world, "Theatre Royal").await;
    let form = format!("/organiser/showtimes/{}/sale", it.sales[0]);
    staff.open(&form).await;
    let question = staff
        .submit(
            &form,
            &[("opens", "2026-12-08T09:00"), ("closes", "2026-12-26T19:30"), ("seats", "4"), ("minutes", "5")],
        )
        .await;
    assert!(question.contains("General sale") && question.contains("10 December"), "{}", question.html);
    assert_eq!(phase_starts(&it, "~").await, ["2026-12-03T09:00:00Z"]);
    staff.submit(&form, &[("sure", "1")]).await;
    assert_eq!(phase_starts(&it, "~").await, ["2026-12-10T09:00:00Z"]);
}

#[tokio::test(start_paused = true)]
async fn move_before_a_phase_is_accepted_with_a_warning() {
    let it = presale().await;
    let mut staff = signed_in(&it.world, "Theatre Royal").await;
    let page = format!("/organiser/showtimes/{}/change", it.sales[0]);
    staff.open(&page).await;
    let question = staff.submit(&format!("{page}/move"), &[("starts", "2026-12-02T19:30")]).await;
    assert!(question.contains("General sale") && question.contains("The sale closes earlier"), "{}", question.html);

    let response = it.send("POST ~/move", json!({"startsAt": "2026-12-02T19:30:00Z"})).await;
    assert_eq!(response.status, 200);
    let warning = "the start of upcoming phase 1 (2026-12-03T09:00:00Z) is not before the sale closes";
    assert_eq!(response.header("vestibule-warning"), warning);
}

#[tokio::test(start_paused = true)]
async fn copy_that_opens_later_gets_later_phases() {
    let it = presale().await;
    let draft = text(&it.ok("POST ~/copy", json!({"startsAt": "2027-03-26T19:30:00Z"})).await["showtimeId"]);
    let path = format!("/showtimes/{draft}");
    it.ok(&format!("PATCH {path}/sale"), json!({"opensAt": "2027-03-01T09:00:00Z"})).await;
    it.ok(&format!("POST {path}/publish"), json!({})).await;
    assert_eq!(phase_starts(&it, &path).await, ["2027-03-03T09:00:00Z"]);
}

#[tokio::test(start_paused = true)]
async fn other_date_that_closes_before_a_phase_has_a_conflict() {
    let it = open().await;
    add_date(&it, "2026-11-28T19:30:00Z").await;
    it.ok("POST ~/phases", json!({"upcoming": [{"name": "General sale", "startsAt": "2026-12-03T09:00:00Z"}]})).await;
    assert_eq!(lines(&it.get("~/differences").await["items"], &["/setting", "/conflict"]), ["phases after-closing"]);
}

#[tokio::test(start_paused = true)]
async fn later_start_on_the_first_day_leaves_the_other_days_alone() {
    let it = open().await;
    it.ok(&format!("PATCH /events/{}/facts", text(&it.body["eventId"])), json!({"lengthMinutes": 3_000})).await;
    let day = |from: &str, until: &str, band: &str| json!({"from": format!("2026-12-{from}:00Z"), "until": format!("2026-12-{until}:00Z"), "categories": [band]});
    let days = [day("24T19:30", "24T23:00", "Stalls"), day("26T10:00", "26T20:00", "Circle")];
    it.ok("POST ~/entry-windows", json!({"items": days})).await;
    it.ok("POST ~/move", json!({"startsAt": "2026-12-24T21:30:00Z"})).await;
    let windows = it.get("~/entry-windows").await;
    assert_eq!(windows["items"], json!([day("24T21:30", "24T23:00", "Stalls"), days[1]]));
    assert_eq!(windows["endsAt"], "2026-12-26T21:30:00Z");

    it.ok("POST ~/move", json!({"startsAt": "2026-12-25T00:30:00Z"})).await;
    assert_eq!(it.get("~/entry-windows").await["items"], json!([day("25T00:30", "25T02:00", "Stalls"), days[1]]));
}

#[tokio::test(start_paused = true)]
async fn large_price_change_of_a_phase_is_confirmed_and_audited() {
    let it = open().await;
    let mut staff = signed_in(&it.world, "Theatre Royal").await;
    let form = format!("/organiser/showtimes/{}/phases", it.sales[0]);
    staff.open(&form).await;
    let phase = [("name-0", "Last minute"), ("starts-0", "2026-12-20T10:00"), ("price-0-0", "5")];
    assert!(staff.submit(&form, &phase).await.contains("€50.00"));
    assert_eq!(it.get("~/phases").await["upcoming"], json!([]));
    staff.submit(&form, &[("sure", "1")]).await;
    assert_eq!(it.get("~/phases").await["upcoming"][0]["prices"]["Stalls"], eur(500));
    let log: Value = it.get("/audit-log?limit=3").await;
    assert!(log.to_string().contains("Last minute, Stalls"), "{log}");
}

#[tokio::test(start_paused = true)]
async fn performance_that_is_postponed_after_its_end_gets_the_corrected_plan() {
    let it = open().await;
    it.world.advance(HOUR * 24 * 36).await;
    let correction = json!({"seats": ["Stalls-A-1"], "remove": true});
    it.ok(&format!("POST /venues/{}/corrections", text(&it.body["venueId"])), correction).await;
    it.ok("POST ~/move", json!({"startsAt": "2027-01-20T19:30:00Z"})).await;
    assert!(it.send("POST ~/counter-holds", seat(1)).await.status.is_client_error());
    it.ok("POST ~/counter-holds", seat(2)).await;
    it.world.cluster.audit();
}

#[tokio::test(start_paused = true)]
async fn shop_finds_a_festival_on_each_of_its_days() {
    let it = open().await;
    it.ok(&format!("PATCH /events/{}/facts", text(&it.body["eventId"])), json!({"lengthMinutes": 3_000})).await;
    it.world.advance(HOUR).await;
    let mut buyer = Browser::new(&it.world);
    for (day, is_found) in [(23, false), (24, true), (26, true), (27, false)] {
        let page = buyer.open(&format!("/?from=2026-12-{day}&to=2026-12-{day}")).await;
        assert_eq!(page.contains("Hamlet"), is_found, "{day}");
    }
}
