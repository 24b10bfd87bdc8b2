//! The readiness check across the dates of an event, and where its links lead.

use super::concurrent_edits::with;
use super::tour_pages::review;
use crate::support::browser::{Browser, ORIGIN, signed_in};
use crate::support::notifications::assert_contains_all;
use crate::support::performance::Performance;
use crate::support::shop::{HOUR, ORGANISATION, SECOND, lines, text};
use crate::support::tour::IN_AN_HOUR;
use crate::support::{World, eur};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::sync::atomic::Ordering;
use std::time::Duration;
use tokio::time::Instant;
use vestibule_engine::{RequestId, ShowtimeId};
use vestibule_fakes::Service;
use vestibule_notifications::site_settings::{self, MAIL_PER_MINUTE};

const OPENING: &str = "2026-12-01T09:00:00Z";

/// An event whose gateway has no payment provider.
async fn unpaid_event() -> Performance {
    Performance::open(World::new().another_gateway_without_payments().with_public_url(ORIGIN)).await
}

/// Adds a date or a draft with these fields, which `~` then stands for.
async fn add(it: &mut Performance, starts_at: &str, fields: Value) -> String {
    let body = with(&with(&it.body, json!({"startsAt": starts_at})), fields);
    let id = text(&it.ok("POST /showtimes", body).await["showtimeId"]);
    it.sales.push(id.clone());
    id
}

async fn save_account(it: &Performance) {
    it.ok("PATCH /seller", json!({"accountHolder": "Theatre Royal Ltd", "iban": "DE89370400440532013000"})).await;
}

/// Follows the link of each warning, and finds its anchor. Returns the codes with their anchors.
pub(super) async fn follow_links(world: &World, id: &str) -> Vec<String> {
    let report = world.ok(&world.organizer().await, &format!("GET /showtimes/{id}/readiness"), Value::Null).await;
    let mut staff = signed_in(world, ORGANISATION).await;
    let mut found = Vec::new();
    for item in report["items"].as_array().unwrap() {
        let url = text(&item["url"]);
        let (path, anchor) = url.strip_prefix(ORIGIN).unwrap().split_once('#').unwrap();
        let page = staff.open(path).await;
        assert!(page.contains(&format!(" id=\"{anchor}\"")), "{url}: {}", page.html);
        found.push(format!("{} #{}", text(&item["code"]), anchor.replace(&text(&item["showtimeId"]), "ID")));
    }
    found
}

#[tokio::test(start_paused = true)]
async fn payment_warning_leads_to_the_account_and_then_to_bank_transfers() {
    let mut it = unpaid_event().await;
    let id = it.sales[0].clone();
    let draft = add(&mut it, "2026-12-27T19:30:00Z", json!({"draft": true})).await;
    assert_eq!(follow_links(&it.world, &id).await, ["no_payment_method #bank"]);
    save_account(&it).await;
    assert_eq!(follow_links(&it.world, &id).await, ["no_payment_method #transfers"]);
    assert_eq!(follow_links(&it.world, &draft).await, ["no_payment_method #transfers"]);

    let mut staff = signed_in(&it.world, ORGANISATION).await;
    let page = staff.open(&format!("/organiser/showtimes/{id}")).await;
    assert!(page.contains("#transfers\">Enable bank transfers") && !page.contains("save your bank account"));
}

#[tokio::test(start_paused = true)]
async fn warnings_about_the_queue_lead_to_their_controls() {
    let world = World::new();
    let fake = world.fake(Service::Stripe, "https://pay.example");
    let mut it = Performance::open(world.another_gateway_with_account(&fake).with_public_url(ORIGIN)).await;
    site_settings::store(&it.world.calls(), RequestId(1), MAIL_PER_MINUTE, Some(&1)).await.unwrap();
    let mut arena = crate::support::venue();
    arena["areas"][0]["capacity"] = 20_000.into();
    it.body["venueId"] = it.ok("POST /venues", arena).await["venueId"].take();
    // Every group gets another sale.
    for day in 10..14 {
        add(&mut it, &format!("2026-12-{day}T19:30:00Z"), json!({})).await;
    }
    let sale = json!({
        "method": "draw", "opensAt": OPENING, "beacon": {"source": "drand"}, "waitlist": true,
        "admission": {"ratePerMinute": 100_000},
    });
    let id = add(&mut it, "2026-12-26T19:30:00Z", json!({"sale": sale})).await;
    it.ok("PATCH ~/entry", json!({"admits": "invited"})).await;
    it.ok("POST ~/phases", json!({"currentName": "Presale", "upcoming": []})).await;
    it.ok("PATCH ~/pass-terms", json!({"codeHours": 1})).await;
    let expected = [
        "beacon_unreachable #readiness",
        "no_access_codes #count",
        "no_general_sale #name-0",
        "shared_shard #rush",
        "above_payment_limit #rate",
        "above_email_limit #rate",
        "no_email #readiness",
        "late_codes #code-hours",
    ];
    assert_eq!(follow_links(&it.world, &id).await, expected);

    let draft = add(&mut it, "2026-12-27T19:30:00Z", json!({"draft": true, "sale": sale})).await;
    let expected =
        ["no_email #readiness", "beacon_unreachable #method", "above_payment_limit #rate", "above_email_limit #rate"];
    assert_eq!(follow_links(&it.world, &draft).await, expected);

    let beacon = json!({"source": "https://beacon.example/rounds", "round": 71});
    let sale = json!({"method": "draw", "opensAt": IN_AN_HOUR, "beacon": beacon});
    let id = add(&mut it, "2026-12-28T19:30:00Z", json!({"sale": sale})).await;
    it.world.advance(HOUR + 11 * SECOND).await;
    assert_eq!(follow_links(&it.world, &id).await[0], "draw_overdue #beacon");
}

#[tokio::test(start_paused = true)]
async fn warnings_about_a_round_lead_to_their_controls() {
    let world = World::new().with_public_url(ORIGIN);
    let (mut staff, publish) = review(&world, json!("2026-12-20T19:30:00Z")).await;
    staff.submit(&publish, &[("presale", "1")]).await.expect(200, "console");
    let tour = super::tour_pages::linked_tour(&world, &staff).await;
    let later = json!({"method": "draw", "opensAt": OPENING, "beacon": {"source": "drand"}});
    let later = json!({"name": "Members", "sale": later, "entry": {"admits": "invited"}});
    world.ok(&world.organizer().await, &format!("POST /tours/{}/rounds", text(&tour["tourId"])), later).await;
    let expected = ["no_access_codes #count", "no_general_sale #name-new", "beacon_unreachable #public-ID"];
    assert_eq!(follow_links(&world, &text(&tour["dates"][0]["showtimeId"])).await, expected);
}

#[tokio::test(start_paused = true)]
async fn time_that_does_not_fit_leads_to_its_field() {
    let mut it = Performance::open(World::new().with_public_url(ORIGIN)).await;
    save_account(&it).await;
    let early = "2026-12-05T09:00:00Z";
    let tier = json!({"name": "Early bird", "prices": {"Stalls": eur(1_000)}, "endsAt": early});
    let phases = json!({"upcoming": [{"name": "Public", "startsAt": "2026-12-09T09:00:00Z"}]});
    let postpone = ("PATCH ~/sale", json!({"opensAt": "2026-12-06T09:00:00Z"}));
    let cases = [
        ("type-until", ("POST ~/ticket-types", json!({"version": 0, "items": [tier]})), postpone.clone()),
        ("returns", ("PATCH ~/returns", json!({"until": early})), postpone.clone()),
        ("transfers", ("POST ~/transfer", json!({"days": 3, "until": early})), postpone.clone()),
        ("promo-until", ("POST ~/promo-codes", json!({"code": "EARLY", "percentOff": 10, "endsAt": early})), postpone),
        ("starts-0", ("POST ~/phases", phases), ("PATCH ~/sale", json!({"closesAt": early}))),
    ];
    let sale = json!({"sale": {"method": "passthrough", "opensAt": OPENING}});
    for (day, (anchor, setting, change)) in (10..).zip(cases) {
        let id = add(&mut it, &format!("2026-12-{day}T19:30:00Z"), sale.clone()).await;
        it.ok(setting.0, setting.1).await;
        assert_eq!(follow_links(&it.world, &id).await, [""; 0]);
        it.ok(change.0, change.1).await;
        assert_eq!(follow_links(&it.world, &id).await, [format!("timetable_conflict #{anchor}")]);
    }
    let id = it.sales.last().unwrap();
    let mut staff = signed_in(&it.world, ORGANISATION).await;
    let page = staff.open(&format!("/organiser/showtimes/{id}")).await;
    assert!(page.contains("Check when a sale phase begins. The sale closes earlier"), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn tier_that_outlasts_the_sale_is_no_conflict() {
    let it = Performance::open(World::new().with_public_url(ORIGIN)).await;
    it.ok("PATCH ~/sale", json!({"closesAt": "2026-12-10T09:00:00Z"})).await;
    let tier = json!({"name": "Early bird", "prices": {"Stalls": eur(1_000)}, "endsAt": "2026-12-12T09:00:00Z"});
    it.ok("POST ~/ticket-types", json!({"version": 0, "items": [tier]})).await;
    assert_eq!(follow_links(&it.world, &it.sales[0]).await, [""; 0]);
}

#[tokio::test(start_paused = true)]
async fn phase_after_the_closing_is_not_announced() {
    let it = Performance::open(World::new().with_public_url(ORIGIN)).await;
    let phase = json!({"name": "Last minute", "startsAt": "2026-12-12T09:00:00Z", "prices": {"Stalls": eur(6_000)}});
    it.ok("POST ~/phases", json!({"upcoming": [phase]})).await;
    let pages = [format!("/showtimes/{}", it.sales[0]), format!("/events/{}", text(&it.body["eventId"]))];
    for (closes_at, is_announced) in [("2026-12-13T09:00:00Z", true), ("2026-12-10T09:00:00Z", false)] {
        it.ok("PATCH ~/sale", json!({"closesAt": closes_at})).await;
        assert_eq!(it.get("~/queue").await.to_string().contains("Last minute"), is_announced);
        for path in &pages {
            assert_eq!(Browser::new(&it.world).open(path).await.contains("Last minute"), is_announced, "{path}");
        }
    }
    assert_eq!(lines(&it.get("~/phases").await["upcoming"], &["/name"]), ["Last minute"]);
}

#[tokio::test(start_paused = true)]
async fn cured_date_still_names_the_dates_that_cannot_sell() {
    let mut it = unpaid_event().await;
    add(&mut it, "2026-12-26T19:30:00Z", json!({})).await;
    add(&mut it, "2027-07-08T19:30:00Z", json!({})).await;
    save_account(&it).await;
    let cure = async |id: &str| {
        it.ok(&format!("POST /showtimes/{id}/transfer"), json!({"days": 5, "until": "2026-12-20T00:00:00Z"})).await
    };
    let mut staff = signed_in(&it.world, ORGANISATION).await;
    let dashboard = format!("/organiser/showtimes/{}", it.sales[0]);
    assert_eq!(staff.open(&dashboard).await.html.matches("Nobody can pay").count(), 1);

    cure(&it.sales[0]).await;
    it.world.advance(SECOND).await;
    let links = [1, 2].map(|date| format!("{}/sale#transfers", it.sales[date]));
    let page = staff.open(&dashboard).await;
    assert!(page.contains("On 2 dates: Nobody can pay"), "{}", page.html);
    assert_eq!(links.each_ref().map(|link| page.link(link)), links);
    let report = it.get(&format!("/showtimes/{}/readiness", it.sales[0])).await;
    assert_eq!(report["items"], json!([]));
    assert_eq!(lines(&report["otherDates"], &["/showtimeId"]), it.sales[1..]);
    let list = staff.open("/organiser").await;
    assert_contains_all(&list.html, &["No payment method · 2 dates", "July 2027"]);
    assert_eq!(list.link(&links[0]), links[0]);

    // The cached warnings go at once.
    cure(&it.sales[1]).await;
    cure(&it.sales[2]).await;
    assert!(!staff.open(&dashboard).await.contains("Nobody can pay"));
    assert!(!staff.open("/organiser").await.contains("row-warnings"));
}

#[tokio::test(start_paused = true)]
async fn long_run_is_checked_in_bounded_time_and_never_looks_ready_unchecked() {
    let mut it = Performance::open(World::new().with_public_url(ORIGIN)).await;
    for day in 1..=28 {
        add(&mut it, &format!("2027-02-{day:02}T19:30:00Z"), json!({})).await;
    }
    let path = format!("/showtimes/{}/readiness", it.sales[0]);
    let unchecked = async || {
        let report = it.get(&path).await;
        report["uncheckedShowtimeIds"].as_array().unwrap().iter().map(text).collect::<BTreeSet<_>>()
    };
    let cluster = &it.world.cluster;
    it.world.advance(SECOND).await;
    assert_eq!(unchecked().await.len(), 0);
    let queries = cluster.queries.load(Ordering::Relaxed);
    unchecked().await;
    assert!(cluster.queries.load(Ordering::Relaxed) - queries < 15, "the other dates are cached");

    // A slow cluster delays the answer by the deadline, and a later request goes on where this one stopped.
    it.world.advance(20 * SECOND).await;
    *cluster.query_latency.lock() = Duration::from_millis(200);
    let started = Instant::now();
    let left = unchecked().await.len();
    assert!(left > 0 && started.elapsed() < 4 * SECOND, "{left} after {:?}", started.elapsed());
    assert!(unchecked().await.len() < left);
    *cluster.query_latency.lock() = Duration::ZERO;

    let mut staff = signed_in(&it.world, ORGANISATION).await;
    let group_of = |id: &String| id.parse::<ShowtimeId>().unwrap().group();
    let lost: BTreeSet<_> = it.sales.iter().filter(|id| group_of(id) != group_of(&it.sales[0])).cloned().collect();
    cluster.unreachable_groups.lock().insert(group_of(lost.first().unwrap()));
    it.world.advance(20 * SECOND).await;
    assert_eq!(unchecked().await, lost);
    let dashboard = staff.open(&format!("/organiser/showtimes/{}", it.sales[0])).await;
    assert!(dashboard.contains(&format!("check whether {} other dates", lost.len())), "{}", dashboard.html);
    let list = staff.open("/organiser").await;
    assert!(list.contains(&format!("Readiness unknown · {} dates", lost.len())), "{}", list.html);
}
