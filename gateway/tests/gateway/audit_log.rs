//! The audit log page: exact actions, amounts, changed values, the filter and the export.

use crate::support::browser::signed_in;
use crate::support::eur;
use crate::support::notifications::{RelayFixture, assert_contains_all};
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
