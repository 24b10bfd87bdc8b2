//! Every setting gets an unusual value, and is then copied, applied to another date, moved and replaced.

use super::runs::{all_differences, open};
use crate::support::performance::Performance;
use crate::support::shop::{lines, text};
use crate::support::{eur, venue};
use serde_json::json;
use std::collections::BTreeSet;

const ALL: &str = "access accessible addresses admission area closing code gaps hold limits message offers opening phases \
    price returns shared-code tax timers transfers type waitlist windows";

/// A date that is not on sale yet, after another such date with the usual settings. Returns the path of the other one.
async fn unusual_date() -> (Performance, String) {
    let mut it = open().await;
    it.ok("PATCH /seller", json!({"iban": "DE89370400440532013000", "accountHolder": "Theatre Royal"})).await;
    let mut venue = venue();
    venue["name"] = json!("Studio");
    venue["plan"]["zones"][1]["rows"][0]["seats"][0]["x-vestibule"]["wheelchair"] = json!(true);
    it.body["venueId"] = it.ok("POST /venues", venue).await["venueId"].take();
    it.body["sale"] = json!({"opensAt": "2026-12-01T09:00:00Z", "method": "passthrough"});
    for starts_at in ["2026-12-28T19:30:00Z", "2026-12-26T19:30:00Z"] {
        it.body["startsAt"] = json!(starts_at);
        let id = text(&it.ok("POST /showtimes", it.body.clone()).await["showtimeId"]);
        it.sales.push(id);
    }
    let sale = json!({
        "method": "fifo", "opensAt": "2026-12-02T09:00:00Z", "closesAt": "2026-12-26T12:00:00Z",
        "maxSeatsPerBuyer": 9, "holdSeconds": 333, "admission": {"ratePerMinute": 77}, "preventOrphans": true,
        "waitlist": true, "limitByAddress": false, "accessibleOpensHours": 7,
    });
    let types = json!([{"name": "Child", "prices": {"Stalls": eur(900)}, "quota": 2, "tier": false}]);
    let windows = json!([{"from": "2026-12-26T18:00:00Z", "until": "2026-12-26T22:00:00Z", "categories": ["Stalls"]}]);
    for (route, body) in [
        ("PATCH ~/sale", sale),
        ("PATCH ~/prices", json!({"prices": {"Stalls": eur(4_000)}})),
        ("POST ~/ticket-types", json!({"version": 0, "items": types})),
        ("POST ~/promo-codes", json!({"code": "FRIENDS", "percentOff": 50, "maxTickets": 2})),
        ("PATCH ~/entry", json!({"admits": "confirmed"})),
        ("PATCH ~/shared-code", json!({"code": "MEMBERS", "maxOrders": 3})),
        ("POST ~/phases", json!({"upcoming": [{"name": "General", "startsAt": "2026-12-05T09:00:00Z"}]})),
        ("POST ~/entry-windows", json!({"items": windows})),
        ("PATCH ~/returns", json!({"until": "2026-12-20T00:00:00Z"})),
        ("POST ~/transfer", json!({"days": 5, "until": "2026-12-21T00:00:00Z"})),
        ("PATCH ~/waitlist", json!({"offerSeconds": 4_321})),
        ("POST ~/queue/message", json!({"text": "Bring a coat"})),
        ("PATCH ~/tax", json!({"rate": "7"})),
        ("POST ~/blocks", json!({"seats": ["Stalls-B-1"], "reason": "Press"})),
        ("PATCH ~/areas", json!({"area": "Standing", "capacity": 7})),
    ] {
        it.ok(route, body).await;
    }
    let usual = format!("/showtimes/{}", it.sales[1]);
    (it, usual)
}

/// The kinds of settings in which a date differs from the newest sale.
async fn differing(it: &Performance, path: &str) -> String {
    let all = lines(&it.get("~/differences").await["items"], &["/showtimeId", "/setting"]);
    let own = all.iter().filter_map(|line| line.strip_prefix(&path["/showtimes/".len()..]));
    let kinds: BTreeSet<_> = own.filter_map(|setting| setting.trim().split(':').next()).collect();
    Vec::from_iter(kinds).join(" ")
}

/// A copy that stays as it is, to compare with.
async fn unopened_copy(it: &Performance) -> String {
    let draft = it.ok("POST ~/copy", json!({"startsAt": "2026-12-30T19:30:00Z"})).await;
    let path = format!("/showtimes/{}", text(&draft["showtimeId"]));
    it.ok(&format!("PATCH {path}/sale"), json!({"opensAt": "2026-12-02T09:00:00Z"})).await;
    it.ok(&format!("POST {path}/publish"), json!({})).await;
    path
}

#[tokio::test(start_paused = true)]
async fn every_setting_is_copied_applied_moved_and_inherited() {
    let (mut it, usual) = unusual_date().await;
    assert_eq!(differing(&it, &usual).await, ALL);

    let copy = unopened_copy(&it).await;
    assert_eq!(differing(&it, &copy).await, "", "in a copy");

    let mut request = all_differences(&it).await;
    request["showtimeIds"] = json!([it.sales[1]]);
    it.ok("POST ~/copy-settings", request).await;
    assert_eq!(differing(&it, &usual).await, "", "on another date");

    it.body["startsAt"] = json!("2027-01-09T20:00:00Z");
    it.ok("POST ~/move", json!({"startsAt": it.body["startsAt"]})).await;
    assert_eq!(differing(&it, &copy).await, "", "after a move");
    assert_eq!(it.get("~/returns").await["until"], "2027-01-03T00:30:00Z");

    // The request of a replacement has its own prices, method and opening.
    it.replace().await;
    assert_eq!(differing(&it, &copy).await, "opening price", "in a replacement");
    it.world.cluster.audit();
}
