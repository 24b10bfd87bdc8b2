//! The audit entry of a changed setting has the old and the new value, and no secret.

use crate::support::browser::{ORIGIN, signed_in};
use crate::support::notifications::{RelayFixture, assert_contains_all};
use crate::support::openapi_validation::DOCUMENT;
use crate::support::performance::Performance;
use crate::support::shop::{ORGANISATION, text};
use crate::support::tour::{IN_AN_HOUR, Tour};
use crate::support::{World, eur};
use serde_json::{Value, Value::Null, json};
use std::collections::BTreeSet;
use vestibule_web::{Language, Words};

/// The `PATCH` routes whose entries have no values, with the reasons.
const EXCEPTIONS: [(&str, &str); 7] = [
    ("/account", "it is a person's own, and belongs to no organisation"),
    ("/admin/organisations/{organisation}", "only operators can send it"),
    ("/counter-holds/{hold}", "a basket is no setting"),
    ("/holds/{hold}", "a basket is no setting"),
    ("/orders/{order}", "a buyer's name and address must be erasable, and the audit log is not"),
    ("/refund-settings", "it stores nothing"),
    ("/showtimes/{showtime}", "it changes only drafts, which sell nothing"),
];

/// The notes of all entries, newest first.
async fn notes(it: &Performance) -> Vec<String> {
    let log = it.get("/audit-log?limit=200").await;
    log["items"].as_array().unwrap().iter().flat_map(|entry| entry["detail"].as_array().unwrap()).map(text).collect()
}

/// Sends a request, and returns the values that it has added to the log.
async fn noted(it: &Performance, route: &str, body: Value) -> BTreeSet<String> {
    let known = notes(it).await.len();
    it.ok(route, body).await;
    let mut all = notes(it).await;
    all.truncate(all.len() - known);
    all.retain(|note| note.contains('|') && !note.starts_with("action|"));
    for note in &all {
        let key = format!("audit-field-{}", note.split('|').next().unwrap());
        assert_ne!(Words::of(Language::English).word(&key), key, "{route}: the field has no name");
    }
    all.into_iter().collect()
}

/// Notes as `; ` separates them.
fn set(notes: &str) -> BTreeSet<String> {
    notes.split("; ").map(str::to_owned).collect()
}

/// Prepares the resource at `path`. Returns its URL, a change, and the notes that the change must leave.
async fn sample(it: &Performance, path: &str) -> Option<(String, Value, &'static str)> {
    let world = &it.world;
    let mut url = path
        .replace("{showtime}", &it.sales[0])
        .replace("{event}", &text(&it.body["eventId"]))
        .replace("{venue}", &text(&it.body["venueId"]));
    if path.starts_with("/tours") {
        let round = json!({"name": "Ballot", "ballot": {"turnSeconds": 7_200}, "sale": {"opensAt": IN_AN_HOUR, "beacon": null}});
        let tour = Tour::with_rounds(world, json!([round])).await;
        url = path.replace("{tour}", &tour.id).replace("{showtime}", &tour.rounds[0]);
    }
    // The first body sets the old values, unless it is `null`.
    let (old, new, expected) = match path {
        "/counter-settings" => (
            json!({"limit": 100, "reductionLimit": 10}),
            json!({"limit": null, "reductionLimit": 20}),
            "counter-limit|100; reduction-limit|10|20",
        ),
        "/events/{event}" => (
            json!({"description": "Long.", "category": "theatre", "city": "Cork", "performers": ["Ann"]}),
            json!({"title": "Lear", "description": "Short.", "category": "opera", "city": "Bonn", "performers": ["Bo", "Cy"]}),
            "title|Hamlet|Lear; description|Long.|Short.; category|theatre|opera; city|Cork|Bonn; performers|Ann|Bo, Cy",
        ),
        "/events/{event}/facts" => (
            json!({"ageMin": 6, "doorsMinutes": 30}),
            json!({"ageMin": 12, "doorsMinutes": 45, "lengthMinutes": 150, "intervalMinutes": 20, "pictureText": "A"}),
            "age-min|6|12; doors-minutes|30|45; length-minutes||150; interval-minutes||20; picture-text||A",
        ),
        "/mails" => (json!({"colour": "#112233"}), json!({"colour": "#445566"}), "colour|#112233|#445566"),
        "/mails/{kind}/{language}" => {
            url = "/mails/tickets/en".to_owned();
            (
                json!({"subject": "Seats", "text": "Hello."}),
                json!({"subject": "Tickets", "text": "Bye."}),
                "subject|Seats|Tickets|tickets, en; text|Hello.|Bye.|tickets, en",
            )
        }
        "/members/{member}" => {
            let mut fixture = RelayFixture::without_relay_in(world).await;
            fixture.start_relay("").await;
            url = format!("/members/{}", fixture.member("ann@example.org", "door").await.id);
            fixture.kill_relay().await;
            (Null, json!({"role": "finance"}), "role|door|finance|ann Example")
        }
        "/retention" => (json!({"months": 24}), json!({"months": 6}), "retention|24|6"),
        "/rooms/{room}" => {
            let room = it.ok("POST /rooms", json!({"name": "Shop", "returnUrls": ["https://a.example/"]})).await;
            url = format!("/rooms/{}", text(&room["roomId"]));
            (
                json!({"failOpen": false, "bindAddress": true, "admission": {"ratePerMinute": 30}}),
                json!({
                    "name": "Sale", "returnUrls": ["https://b.example/"], "failOpen": true, "bindAddress": false,
                    "enabled": false, "autoAdmit": false, "admission": {"ratePerMinute": 40},
                }),
                "name|Shop|Sale; return-urls|https://a.example/|https://b.example/; fail-open|off|on; \
                 bind-address|on|off; enabled|on|off; auto-admit|on|off; rate|30|40",
            )
        }
        "/seller" => (
            json!({"email": "a@t.example", "accountHolder": "A", "iban": "DE89370400440532013000"}),
            json!({
                "email": "b@t.example", "accountHolder": "B", "iban": "GB29NWBK60161331926819", "bic": "NWBKGB2L",
                "phone": "0123", "returns": "None", "consentText": "Yes", "consentTextDe": "Ja", "currency": "GBP",
                "timeZone": "Europe/Berlin", "termsUrl": "https://t.example/1", "imprintUrl": "https://t.example/2",
                "privacyUrl": "https://t.example/3", "accessibilityUrl": "https://t.example/4",
            }),
            "email|a@t.example|b@t.example; holder|A|B; iban|DE89…3000|GB29…6819; bic||NWBKGB2L; phone||0123; \
             returns||None; consent-text||Yes; consent-text-de||Ja; currency||GBP; time-zone||Europe/Berlin; \
             terms-url||https://t.example/1; imprint-url||https://t.example/2; privacy-url||https://t.example/3; \
             accessibility-url||https://t.example/4",
        ),
        "/showtimes/{showtime}/areas" => (
            Null,
            json!({"area": "Standing", "capacity": 20, "keptBack": 3}),
            "capacity|10|20|Standing; blocked|0|3|Standing",
        ),
        "/showtimes/{showtime}/entry" => (
            json!({"admits": "invited", "proofOfWork": true}),
            json!({"admits": "anybody", "proofOfWork": false}),
            "admits|invited|anybody; bot-protection|on|off",
        ),
        "/showtimes/{showtime}/pass-terms" => (
            json!({"transfers": "never", "checkNames": true, "codeHours": 24}),
            json!({"checkNames": false}),
            "pass-terms|transfers never, codes 24h, names on|transfers never, codes 24h, names off",
        ),
        "/showtimes/{showtime}/prices" => {
            (Null, json!({"prices": {"Stalls": eur(6_000)}}), "price|5000 EUR|6000 EUR|Stalls")
        }
        "/showtimes/{showtime}/returns" => (
            json!({"until": "2026-12-20T00:00:00Z", "onlyWithWaitlist": false}),
            json!({"until": "2026-12-21T00:00:00Z", "onlyWithWaitlist": true}),
            "returns-until|1797724800000|1797811200000; returns-need-waitlist|off|on",
        ),
        "/showtimes/{showtime}/sale" => (
            json!({"holdSeconds": 70, "paymentSeconds": 500, "preventOrphans": true, "admission": {"claimSeconds": 60}}),
            json!({
                "holdSeconds": 77, "paymentSeconds": 600, "preventOrphans": false, "limitByAddress": false,
                "admission": {"claimSeconds": 90},
            }),
            "hold|70|77; payment-time|500|600; prevent-orphans|on|off; limit-by-address|on|off; claim|60|90",
        ),
        "/showtimes/{showtime}/shared-code" => {
            it.ok("PATCH ~/entry", json!({"admits": "invited"})).await;
            (
                json!({"code": "FRIENDS", "maxOrders": 4}),
                json!({"code": "MEMBERS", "maxOrders": 5}),
                "shared-code|***|***; shared-code-orders|4|5",
            )
        }
        "/showtimes/{showtime}/tax" => (
            json!({"rate": "7"}),
            json!({"rate": "0", "exemptionNote": "Charity"}),
            "tax-rate|7|0; exemption-note||Charity",
        ),
        "/showtimes/{showtime}/transfer" => {
            it.ok("PATCH /seller", json!({"accountHolder": "Theatre", "iban": "DE89370400440532013000"})).await;
            (
                json!({"days": 7, "until": "2026-12-20T00:00:00Z"}),
                json!({"days": 10, "until": "2026-12-21T00:00:00Z"}),
                "transfer-days|7|10; transfers-until|1797724800000|1797811200000",
            )
        }
        "/showtimes/{showtime}/waitlist" => {
            it.ok("PATCH ~/sale", json!({"waitlist": true})).await;
            (
                json!({"offerSeconds": 600}),
                json!({"offerSeconds": 900, "openEarly": true}),
                "offer-time|600|900; waitlist-early|off|on",
            )
        }
        "/tours/{tour}" => {
            (Null, json!({"limitByAddress": false, "maxSeatsPerBuyer": 6}), "limit-by-address|on|off; per-buyer|4|6")
        }
        "/tours/{tour}/rounds/{showtime}" => {
            (Null, json!({"name": "Draw", "cap": {"percent": 20}}), "name|Ballot|Draw; cap||20%")
        }
        "/tours/{tour}/rounds/{showtime}/ballot" => (Null, json!({"turnSeconds": 10_800}), "ballot-turn|7200|10800"),
        "/venues/{venue}" => (
            json!({"name": "Rose", "city": "Cork", "timeZone": "Europe/London"}),
            json!({"name": "Globe", "city": "Bonn", "timeZone": "Europe/Dublin", "address": "1 Quay", "access": "Lift"}),
            "name|Rose|Globe; city|Cork|Bonn; time-zone|Europe/London|Europe/Dublin; address||1 Quay; access||Lift",
        ),
        "/webhook-endpoints/{endpoint}" => {
            let endpoint = json!({"url": "https://shop.example/old?token=abc", "events": ["*"]});
            url =
                format!("/webhook-endpoints/{}", text(&it.ok("POST /webhook-endpoints", endpoint).await["endpointId"]));
            (
                Null,
                json!({"url": "https://shop.example/new/0123456789abcdef", "events": ["orders.*"], "enabled": false}),
                "url|https://shop.example/***|https://shop.example/***; events|*|orders.*; enabled|on|off",
            )
        }
        _ => return None,
    };
    if !old.is_null() {
        it.ok(&format!("PATCH {url}"), old).await;
    }
    Some((url, new, expected))
}

#[tokio::test(start_paused = true)]
async fn every_patch_logs_old_and_new_values() {
    let mut failures = Vec::new();
    let mut exceptions = 0;
    for (path, _) in DOCUMENT["paths"].as_object().unwrap().iter().filter(|(_, item)| item.get("patch").is_some()) {
        let path = path.strip_prefix("/api/v1").unwrap();
        if EXCEPTIONS.iter().any(|(exception, _)| *exception == path) {
            exceptions += 1;
            continue;
        }
        let it = Performance::open(World::new().with_public_url(ORIGIN)).await;
        let Some((url, body, expected)) = Box::pin(sample(&it, path)).await else {
            failures.push(format!("{path} needs a sample, or an exception with its reason"));
            continue;
        };
        let found = noted(&it, &format!("PATCH {url}"), body).await;
        if found != set(expected) {
            failures.push(format!("{path}: expected {expected}, found {found:?}"));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    assert_eq!(exceptions, EXCEPTIONS.len(), "an exception names no route");
}

#[tokio::test(start_paused = true)]
async fn replaced_lists_and_records_log_what_differs() {
    let it = Performance::open(World::new().with_public_url(ORIGIN)).await;
    let child = |version: u32, price: i64, quota: u32| json!({"version": version, "items": [{"name": "Child", "prices": {"Stalls": eur(price)}, "quota": quota}]});
    let phase = |name: &str| json!({"upcoming": [{"name": name, "startsAt": "2026-12-20T00:00:00Z"}]});
    let code = |percent: u32, uses: u32| json!({"code": "HALF", "percentOff": percent, "maxUses": uses});
    let tax = |rate: &str, prefix: &str| json!({"seller": "Royal", "address": "Cork", "prefix": prefix, "rate": rate});
    let endpoint = it.ok("POST /webhook-endpoints", json!({"url": "https://shop.example/", "events": ["*"]})).await;
    let flow = format!("POST /webhook-endpoints/{}/flow-control", text(&endpoint["endpointId"]));
    for (route, old, new, expected) in [
        (
            "POST ~/ticket-types",
            child(0, 1_000, 5),
            child(1, 1_200, 9),
            "price|1000 EUR|1200 EUR|Child, Stalls; quota|5|9|Child",
        ),
        (
            "POST ~/phases",
            phase("Late"),
            phase("Last"),
            "phase-starts||1797724800000|Last; phase-starts|1797724800000||Late",
        ),
        ("POST ~/promo-codes", code(50, 5), code(90, 50), "promo-code||HALF; percent-off|50|90; uses|5|50"),
        ("POST /tax", tax("19", "A"), tax("7", "B"), "tax-rate|19|7; prefix|A|B"),
        (&flow, json!({"perSecond": 5}), json!({"perSecond": 9}), "per-second|5|9"),
    ] {
        it.ok(route, old).await;
        assert_eq!(noted(&it, route, new).await, set(expected), "{route}");
    }
    assert!(!notes(&it).await.concat().contains(&text(&endpoint["secret"])));
}

#[tokio::test(start_paused = true)]
async fn settings_applied_to_other_dates_log_what_they_replace() {
    let it = Performance::open(World::new().with_public_url(ORIGIN)).await;
    let mut body = it.body.clone();
    body["startsAt"] = "2026-12-26T19:30:00Z".into();
    let other = it.ok("POST /showtimes", body).await["showtimeId"].take();
    it.ok("PATCH ~/prices", json!({"prices": {"Stalls": eur(6_000)}})).await;
    it.ok("PATCH ~/entry", json!({"admits": "invited"})).await;
    it.ok("PATCH ~/shared-code", json!({"code": "FRIENDS"})).await;
    let differences = it.get("~/differences").await;
    let versions =
        differences["items"].as_array().unwrap().iter().map(|it| (text(&it["setting"]), it["version"].clone()));
    let body = json!({"settings": Value::Object(versions.collect()), "showtimeIds": [other]});
    let found = noted(&it, "POST ~/copy-settings", body).await;
    assert!(
        found.is_superset(&set("copied-value|5000 EUR|6000 EUR|price:Stalls; copied-value||***|shared-code")),
        "{found:?}"
    );
    assert!(!notes(&it).await.concat().contains("FRIENDS"));
}

#[tokio::test(start_paused = true)]
async fn long_text_is_cut_to_where_it_differs() {
    let it = Performance::open(World::new().with_public_url(ORIGIN)).await;
    let route = format!("PATCH /events/{}", text(&it.body["eventId"]));
    let description = |word: &str| json!({"description": format!("{}{word}{}", "ä".repeat(300), "€".repeat(300))});
    it.ok(&route, description("a|b")).await;
    let excerpt = |word: &str| format!("…{}{word}{}…", "ä".repeat(20), "€".repeat(52));
    let expected = format!("description|{}|{}", excerpt("a/b"), excerpt("new"));
    assert_eq!(noted(&it, &route, description("new")).await, set(&expected));
    assert_eq!(it.get("/audit-log").await["items"][0]["subjects"], json!([it.body["eventId"]]));
}

#[tokio::test(start_paused = true)]
async fn entry_counts_the_changes_that_do_not_fit() {
    let it = Performance::open(World::new().with_public_url(ORIGIN)).await;
    let named = |number: u32| {
        let prices = json!({"Stalls": eur(100), "Circle": eur(100)});
        json!({"name": format!("{number} {}", "x".repeat(55)), "prices": prices})
    };
    let found =
        noted(&it, "POST ~/ticket-types", json!({"version": 0, "items": Vec::from_iter((0..20).map(named))})).await;
    let omitted = found.iter().find_map(|note| note.strip_prefix("more||")).unwrap();
    let mut listed = found.iter().filter(|note| note.starts_with("name|"));
    assert!(omitted.parse::<u32>().unwrap() > 0 && listed.all(|note| note.ends_with(&"x".repeat(55))), "{found:?}");
    assert_eq!(it.get("/audit-log").await["items"][0]["done"], true);
}

#[tokio::test(start_paused = true)]
async fn page_and_export_name_the_setting_and_both_values() {
    let it = Performance::open(World::new().with_public_url(ORIGIN)).await;
    it.ok("PATCH ~/entry", json!({"proofOfWork": true})).await;
    it.ok("PATCH ~/entry", json!({"proofOfWork": false})).await;
    it.ok("PATCH ~/areas", json!({"area": "Standing", "capacity": 20})).await;
    it.ok("PATCH ~/returns", json!({"until": "2026-12-20T12:00:00Z"})).await;
    it.ok("PATCH /retention", json!({"months": 24})).await;
    let mut office = signed_in(&it.world, ORGANISATION).await;
    let changes = [
        "Bot protection: on → off",
        "Capacity (Standing): 10 → 20",
        "Returns until: not set → Sun 20 December 2026",
        "Data retention (months): not set → 24",
    ];
    for path in ["/organiser/log", "/organiser/log?format=csv"] {
        assert_contains_all(&office.open(path).await.html, &changes);
    }
}
