//! The audit log page: exact actions, amounts, changed values, the filter and the export.

use crate::support::browser::signed_in;
use crate::support::eur;
use crate::support::notifications::{Receiver, RelayFixture, assert_contains_all};
use crate::support::shop::ORGANISATION;
use serde_json::{Value, json};

/// A sale with a refund, new prices, a new date and a new bank account, which has then ended.
async fn eventful_sale() -> RelayFixture {
    let fixture = RelayFixture::open().await;
    fixture.set_venue_time_zone("Asia/Tokyo").await;
    fixture.refund(&fixture.sold("A-1").await, json!({})).await;
    let showtime = format!("/showtimes/{}", fixture.showtime);
    let account = |iban: &str| json!({"accountHolder": "Theatre Royal Ltd", "iban": iban});
    for (method, path, body) in [
        ("PATCH", format!("{showtime}/prices"), json!({"prices": {"Stalls": eur(480)}})),
        ("POST", format!("{showtime}/move"), json!({"startsAt": "2026-12-26T10:30:00Z"})),
        ("PATCH", "/seller".to_owned(), account("DE89370400440532013000")),
        ("PATCH", "/seller".to_owned(), account("GB29NWBK60161331926819")),
        ("POST", format!("{showtime}/queue/close"), Value::Null),
    ] {
        assert!(fixture.staff(method, &path, body).await.status.is_success(), "{path}");
    }
    fixture
}

#[tokio::test(start_paused = true)]
async fn entries_name_the_exact_action_with_amounts_and_changed_values() {
    let fixture = eventful_sale().await;
    let mut office = signed_in(&fixture.world, ORGANISATION).await;
    let page = office.open("/organiser/log").await;
    let changes = ["Refund: €50", "Stalls: €50 → €4.80", "→ Sat 26 December 2026, 19:30", "DE89…3000 → GB29…6819"];
    assert_contains_all(&page.html, &changes);
    // The sale began at 09:00 UTC.
    assert_contains_all(&page.html, &["Ended sales", "Hamlet, Sat 26 December 2026", "20 November 2026, 18:0"]);
    assert!(!page.contains("60161331"), "the account number is masked");
    assert!(!page.contains("venue_") && !page.contains("event_"), "subjects are named: {}", page.html);

    let latest = fixture.read("/audit-log").await["items"][0].take();
    assert_eq!((&latest["action"], &latest["subjects"]), (&json!("queue"), &json!([fixture.showtime])));
    assert_eq!(latest["detail"], json!(["action||queue-close"]));
}

#[tokio::test(start_paused = true)]
async fn filter_applies_to_page_and_export() {
    let fixture = eventful_sale().await;
    let mut office = signed_in(&fixture.world, ORGANISATION).await;
    let page = office.open("/organiser/log?category=orders&from=2026-11-20&to=2026-11-20").await;
    assert!(page.contains("Refund: €50") && !page.contains("Ended sales"), "{}", page.html);
    let export = page.link("/organiser/log?category=orders");
    let file = office.open(&export.replace("xlsx", "csv")).await;
    assert_eq!(file.html.lines().count(), 2, "{}", file.html);
    assert_contains_all(&file.html, &["\"Asia/Tokyo\"", "\"refund\"", "Refund: €50"]);

    for filter in ["user=nobody", "from=2026-11-21", "to=2026-11-19"] {
        assert!(office.open(&format!("/organiser/log?{filter}")).await.contains("No entries match"), "{filter}");
    }
    assert_eq!(office.open("/organiser/log?from=soon").await.status, 400);
}

#[tokio::test(start_paused = true)]
async fn older_entries_keep_the_filter() {
    let fixture = RelayFixture::open().await;
    for number in 0..60 {
        let path = format!("/showtimes/{}/prices", fixture.showtime);
        let changed = fixture.staff("PATCH", &path, json!({"prices": {"Stalls": eur(100 + number)}})).await;
        assert!(changed.status.is_success());
    }
    let mut office = signed_in(&fixture.world, ORGANISATION).await;
    let page = office.open("/organiser/log?category=events").await;
    assert_eq!(page.html.matches("Changed prices").count(), 50);
    let older = page.link("/organiser/log?category=events&before=");
    assert_eq!(office.open(&older).await.html.matches("Changed prices").count(), 10);
}

#[tokio::test(start_paused = true)]
async fn entries_name_what_they_created() {
    let fixture = RelayFixture::open().await;
    let room = json!({"name": "Merchandise", "returnUrls": ["https://shop.example/"]});
    let room = fixture.staff("POST", "/rooms", room).await.expect(http::StatusCode::CREATED);
    let receiver = Receiver::start().await;
    let endpoint = fixture.endpoint(&receiver.url("/hook"), &["waitlist.*"]).await;

    let log = fixture.read("/audit-log").await;
    let subjects = |action: &str| {
        let entry = log["items"].as_array().unwrap().iter().find(|entry| entry["action"] == action);
        entry.unwrap_or_else(|| panic!("no {action} in {log}"))["subjects"].clone()
    };
    assert_eq!(subjects("room"), json!([room["roomId"]]));
    assert_eq!(subjects("webhook"), json!([endpoint.id]));
    assert_eq!(subjects("publish"), json!([fixture.showtime]));
    for kind in ["venue", "event"] {
        assert!(subjects(kind)[0].as_str().is_some_and(|id| id.starts_with(kind)), "{log}");
    }
    let mut office = signed_in(&fixture.world, ORGANISATION).await;
    assert_contains_all(&office.open("/organiser/log").await.html, &["Merchandise"]);
}

#[tokio::test(start_paused = true)]
async fn concurrent_refunds_each_log_their_own_amount() {
    let fixture = RelayFixture::without_relay().await;
    let order = fixture.sold("A-1").await;
    // Both requests read the order before either refund is applied.
    *fixture.world.cluster.latency.lock() = std::time::Duration::from_millis(10);
    tokio::join!(
        fixture.refund(&order, json!({"amount": eur(1_000)})),
        fixture.refund(&order, json!({"amount": eur(500)}))
    );

    let log = fixture.read("/audit-log").await;
    let refunds = log["items"].as_array().unwrap().iter().filter(|entry| entry["action"] == "refund");
    let mut details: Vec<_> = refunds.map(|entry| entry["detail"][0].as_str().unwrap()).collect();
    details.sort_unstable();
    assert_eq!(details, ["refund||1000 EUR", "refund||500 EUR"]);
}

#[tokio::test(start_paused = true)]
async fn rescheduling_records_the_new_end_of_the_sale() {
    let fixture = RelayFixture::open().await;
    let showtime = format!("/showtimes/{}", fixture.showtime);
    let closes = async || {
        let at = fixture.read(&showtime).await["sale"]["closesAt"].take();
        at.as_str().unwrap().parse::<jiff::Timestamp>().unwrap().as_millisecond()
    };
    let before = closes().await;
    let moved = fixture.staff("POST", &format!("{showtime}/move"), json!({"startsAt": "2026-12-26T10:30:00Z"})).await;
    assert!(moved.status.is_success());
    fixture.world.advance(std::time::Duration::from_secs(2)).await;
    let after = closes().await;
    assert_ne!(before, after);
    let detail = fixture.read("/audit-log").await["items"][0]["detail"].take();
    assert!(detail.as_array().unwrap().contains(&json!(format!("closes|{before}|{after}"))), "{detail}");
}
