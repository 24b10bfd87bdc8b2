//! An event with several dates: repetition, settings for chosen dates, lists, ends and time zones.

use crate::support::browser::{ORIGIN, signed_in};
use crate::support::performance::{Performance, seat};
use crate::support::shop::{lines, text};
use crate::support::{World, eur};
use http::StatusCode;
use serde_json::{Value, json};
use std::time::Duration;

pub(crate) const HOUR: Duration = Duration::from_secs(3_600);

pub(crate) async fn open() -> Performance {
    Performance::open(World::new().with_public_url(ORIGIN)).await
}

/// Returns the path of the new date.
pub(crate) async fn add_date(it: &Performance, starts_at: &str) -> String {
    let path =
        format!("/showtimes/{}", text(&it.ok("POST ~/copy", json!({"startsAt": starts_at})).await["showtimeId"]));
    it.ok(&format!("POST {path}/publish"), json!({})).await;
    it.ok(&format!("POST {path}/queue/open"), Value::Null).await;
    path
}

/// The request that applies all differences.
pub(crate) async fn all_differences(it: &Performance) -> Value {
    let items = it.get("~/differences").await["items"].take();
    let settings = items.as_array().unwrap().iter().map(|it| (text(&it["setting"]), it["version"].clone()));
    json!({"settings": Value::from_iter(settings), "showtimeIds": lines(&items, &["/showtimeId"])})
}

async fn change_many_settings(it: &Performance) {
    it.ok("PATCH ~/prices", json!({"prices": {"Stalls": eur(4_000)}})).await;
    it.ok(
        "POST ~/ticket-types",
        json!({"version": 0, "items": [{"name": "Early", "prices": {"Stalls": eur(900)}, "quota": 2}]}),
    )
    .await;
    it.ok("POST ~/promo-codes", json!({"code": "FRIENDS", "percentOff": 50, "maxTickets": 2})).await;
    it.ok("PATCH ~/entry", json!({"admits": "invited"})).await;
    it.ok("POST ~/phases", json!({"upcoming": [{"name": "General", "startsAt": "2026-12-01T09:00:00Z"}]})).await;
    it.ok(
        "POST ~/entry-windows",
        json!({"items": [{"from": "2026-12-24T18:00:00Z", "until": "2026-12-24T22:00:00Z", "categories": ["Stalls"]}]}),
    )
    .await;
    it.ok("PATCH ~/returns", json!({"until": "2026-12-20T00:00:00Z"})).await;
    it.ok("PATCH ~/sale", json!({"maxSeatsPerBuyer": 9, "waitlist": true})).await;
    it.ok("POST ~/blocks", json!({"seats": ["Stalls-B-1"], "reason": "Press"})).await;
}

#[tokio::test(start_paused = true)]
async fn settings_reach_only_the_chosen_dates() {
    let it = open().await;
    let second = add_date(&it, "2026-12-26T19:30:00Z").await;
    let third = add_date(&it, "2026-12-27T19:30:00Z").await;
    change_many_settings(&it).await;
    let mut request = all_differences(&it).await;
    assert_eq!(request["settings"].as_object().unwrap().len(), 11, "{request}");
    request["showtimeIds"] = json!([second.strip_prefix("/showtimes/")]);
    for _ in 0..2 {
        assert_eq!(it.ok("POST ~/copy-settings", request.clone()).await["items"], json!([]));
    }
    assert!(text(&it.get(&format!("{second}/returns")).await["until"]).starts_with("2026-12-22T00:00"));
    assert_eq!(it.get(&second).await["prices"]["Stalls"], eur(4_000));
    assert_eq!(it.get(&third).await["prices"]["Stalls"], eur(5_000));
    it.world.cluster.audit();
}

#[tokio::test(start_paused = true)]
async fn new_date_gets_every_setting() {
    let it = open().await;
    change_many_settings(&it).await;
    let second = add_date(&it, "2026-12-26T19:30:00Z").await;
    // The phase has moved with the date.
    let differences = lines(&it.get("~/differences").await["items"], &["/setting", "/current"]);
    assert_eq!(differences, ["phases from: 2026-12-03T09:00:00Z, General"]);
    assert_eq!(it.get(&format!("{second}/entry")).await["admits"], "invited");
}

#[tokio::test(start_paused = true)]
async fn preview_names_conflicts_and_expires_with_a_change() {
    let it = open().await;
    let second = add_date(&it, "2026-12-26T19:30:00Z").await;
    it.ok(&format!("POST {second}/promo-codes"), json!({"code": "FRIENDS", "percentOff": 5})).await;
    it.ok(
        &format!("POST {second}/ticket-types"),
        json!({"version": 0, "items": [{"name": "Child", "prices": {"Stalls": eur(4_500)}}]}),
    )
    .await;
    change_many_settings(&it).await;
    let mut conflicts = lines(&it.get("~/differences").await["items"], &["/setting", "/conflict"]);
    conflicts.retain(|it| !it.ends_with("null"));
    assert_eq!(conflicts, ["price:Stalls dearer", "code:FRIENDS code", "access invitations"]);

    let request = all_differences(&it).await;
    it.ok(&format!("POST {second}/promo-codes"), json!({"code": "FRIENDS", "percentOff": 6})).await;
    it.send("POST ~/copy-settings", request).await.expect_problem(412, "version_mismatch");
    assert_eq!(it.get(&second).await["prices"]["Stalls"], eur(5_000));
}

#[tokio::test(start_paused = true)]
async fn dates_repeat_at_the_same_local_time_and_share_one_row() {
    let it = open().await;
    it.ok(&format!("PATCH /venues/{}", text(&it.body["venueId"])), json!({"timeZone": "Europe/London"})).await;
    let draft = text(&it.ok("POST ~/copy", json!({"startsAt": "2027-03-23T19:30:00Z"})).await["showtimeId"]);
    let repeat = async |last| {
        it.send(&format!("POST /showtimes/{draft}/repeat"), json!({"weekdays": [2, 6], "lastDay": last})).await
    };
    repeat("9000-01-01").await.expect_problem(422, "out_of_bounds");
    let dates = repeat("2027-03-30").await.expect(StatusCode::OK)["dates"].take();
    assert_eq!(
        Vec::from_iter(lines(&dates, &[""]).iter().map(|it| &it[5..16])),
        ["03-23T19:30", "03-27T19:30", "03-30T18:30"]
    );
    it.ok(&format!("POST /showtimes/{draft}/publish"), json!({})).await;
    let mut staff = signed_in(&it.world, "Theatre Royal").await;
    let page = staff.open("/organiser").await;
    assert!(
        page.contains("4 dates") && page.contains(">80<") && page.html.matches("/copy").count() == 1,
        "{}",
        page.html
    );
}

#[tokio::test(start_paused = true)]
async fn running_performance_stays_current_until_its_end() {
    let it = open().await;
    it.ok(&format!("PATCH /events/{}/facts", text(&it.body["eventId"])), json!({"lengthMinutes": 3 * 24 * 60})).await;
    for (hours, is_current) in [(37 * 24, true), (48, false)] {
        it.world.jump(HOUR * hours);
        tokio::time::sleep(Duration::from_secs(11)).await;
        let mut staff = signed_in(&it.world, "Theatre Royal").await;
        for path in ["/", "/organiser", "/organiser/box-office"] {
            assert_eq!(staff.open(path).await.contains("Hamlet"), is_current, "{path}");
        }
        assert_ne!(staff.open("/organiser?past=1").await.contains("Hamlet"), is_current);
    }
}

#[tokio::test(start_paused = true)]
async fn cash_up_can_span_midnight() {
    let it = open().await;
    for (hours, number) in [(14, 1), (2, 2)] {
        it.world.jump(HOUR * hours);
        it.sell(seat(number)).await;
    }
    for (query, count) in [("day=2026-11-20", 1), ("day=2026-11-20&startHour=6", 2), ("startHour=6", 2)] {
        assert_eq!(it.get(&format!("/cash-up?{query}")).await["items"].as_array().unwrap().len(), count, "{query}");
    }
}

#[tokio::test(start_paused = true)]
async fn corrected_time_zone_keeps_local_times() {
    let it = open().await;
    change_many_settings(&it).await;
    for _ in 0..2 {
        it.ok(&format!("POST /venues/{}/time-zone", text(&it.body["venueId"])), json!({"timeZone": "Europe/Berlin"}))
            .await;
    }
    for (path, pointer, time) in [
        ("~", "/startsAt", "T18:30"),
        ("~", "/sale/closesAt", "T18:30"),
        ("~/returns", "/until", "T23:00"),
        ("~/phases", "/upcoming/0/startsAt", "T08:00"),
    ] {
        assert!(text(it.get(path).await.pointer(pointer).unwrap()).contains(time), "{path}{pointer}");
    }
    assert!(it.get("~").await["moved"].is_null());
}

#[tokio::test(start_paused = true)]
#[ignore = "it publishes 3,300 performances: just nightly"]
async fn nightly_lists_reach_thousands_of_performances() {
    check_lists(330, 10).await;
}

#[tokio::test(start_paused = true)]
async fn lists_start_with_the_next_event() {
    check_lists(66, 1).await;
}

/// The last eleventh of the events is upcoming, and the newest of them plays first.
async fn check_lists(events: i64, dates: i64) {
    let it = open().await;
    let past = events / 11 * 10;
    // An audit after every command would take quadratic time.
    it.world.cluster.audits.store(false, std::sync::atomic::Ordering::SeqCst);
    for event in 0..events {
        let first = if event < past { event * dates } else { 20_000 - event * dates };
        let starts = Vec::from_iter(
            (0..dates)
                .map(|date| jiff::Timestamp::from_second(1_800_000_000 + (first + date) * 3_600).unwrap().to_string()),
        );
        let draft = json!({"draft": true, "event": {"title": format!("Play {event}.")}, "venueId": it.body["venueId"], "startsAt": starts, "prices": it.body["prices"]});
        it.ok(
            &format!("POST /showtimes/{}/publish", text(&it.ok("POST /showtimes", draft).await["showtimeId"])),
            json!({}),
        )
        .await;
    }
    it.world.cluster.audit();
    it.world.jump(HOUR * 5_000);
    let mut staff = signed_in(&it.world, "Theatre Royal").await;
    for (first, wanted) in [
        ("/organiser?", past..events),
        ("/organiser?past=1&", 0..past),
        ("/organiser/orders?choose=1&date=2028-01-01&", past..events),
        ("/organiser/box-office?", past..events),
    ] {
        let mut seen = Vec::<i64>::new();
        let mut path = Some(first.to_owned());
        while let Some(current) = path {
            let page = staff.open(&current).await;
            let titles = page.html.split("Play ").skip(1);
            seen.extend(titles.map(|it| it.split('.').next().unwrap().parse::<i64>().unwrap()));
            path = super::long_runs::next_page(page);
        }
        seen.dedup();
        assert_eq!(seen, Vec::from_iter(wanted.rev()), "{first}");
    }
}

#[tokio::test(start_paused = true)]
async fn end_is_edited_as_a_local_time() {
    let it = open().await;
    let mut staff = signed_in(&it.world, "Theatre Royal").await;
    let page = format!("/organiser/showtimes/{}/about", it.sales[0]);
    for (end, status) in [("2026-12-26T23:00", 200), ("2026-12-23T23:00", 422)] {
        staff.open(&page).await;
        let body = staff.fill(&format!("{page}/show#show"), &[("title", "Hamlet"), ("ends", end)]);
        assert_eq!(staff.send("POST", &format!("{page}/show"), body).await.status, status);
        assert!(staff.open(&page).await.html.contains(r#"value="2026-12-26T23:00""#));
    }
}

#[tokio::test(start_paused = true)]
async fn receipt_number_finds_its_order() {
    let it = open().await;
    it.ok("POST /tax", json!({"seller": "Theatre Royal Ltd", "address": "Cork", "prefix": "TR", "rate": "19"})).await;
    let (order, _) = it.sell(seat(1)).await;
    it.sell(seat(2)).await;
    let number = text(&it.get(&format!("/orders/{order}/receipts")).await["receipts"][0]["number"]).to_lowercase();
    assert_eq!(lines(&it.get(&format!("/orders?q={number}")).await["items"], &["/orderId"]), [order]);
    assert_eq!(it.get(&format!("/orders?q={number}9")).await["items"], json!([]));
}

#[tokio::test(start_paused = true)]
async fn correction_to_an_unknown_time_zone_is_refused() {
    let it = open().await;
    let request = format!("POST /venues/{}/time-zone", text(&it.body["venueId"]));
    it.send(&request, json!({"timeZone": "Europe/Ulm"})).await.expect_problem(422, "unknown_time_zone");
}

#[tokio::test(start_paused = true)]
async fn file_of_figures_is_refused_rather_than_cut() {
    let it = open().await;
    for day in 1..=19 {
        add_date(&it, &format!("2026-12-{day:02}T19:30:00Z")).await;
    }
    it.world.advance(Duration::from_secs(10)).await;
    assert_eq!(it.send("GET /figures?format=csv", Value::Null).await.status, StatusCode::OK);
    add_date(&it, "2026-12-20T19:30:00Z").await;
    it.world.advance(Duration::from_secs(10)).await;
    let problem = it.send("GET /figures?format=csv", Value::Null).await.expect_problem(422, "out_of_bounds");
    assert_eq!(problem["field"], "showtimeIds");
    assert_eq!(lines(&it.get("/figures").await["items"], &["/showtimeId"]).len(), 20);
}
