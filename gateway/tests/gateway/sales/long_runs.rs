//! A run with more dates than fit on a page or into a batch.

use super::runs::{all_differences, open};
use crate::inventory::plan_corrections::route;
use crate::jobs::recover;
use crate::support::browser::{Browser, Page, signed_in};
use crate::support::performance::{Performance, seat};
use crate::support::shop::{lines, text};
use crate::support::{InjectedFault, eur};
use http::StatusCode;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::sync::atomic::Ordering;

/// 1 January 2027, 19:30 UTC.
const FIRST_NIGHT: i64 = 1_798_831_800;

struct Run {
    it: Performance,
    /// The ids of the nightly dates. The performance on 24 December precedes them.
    nights: Vec<String>,
}

impl Run {
    async fn of(nights: i64) -> Self {
        let it = open().await;
        // An audit after every command would take quadratic time.
        it.world.cluster.audits.store(false, Ordering::SeqCst);
        let start = |night| jiff::Timestamp::from_second(FIRST_NIGHT + night * 86_400).unwrap().to_string();
        for starts in Vec::from_iter((0..nights).map(start)).chunks(100) {
            let mut draft = it.body.clone();
            draft["draft"] = true.into();
            draft["startsAt"] = starts.into();
            draft["sale"] = json!({"method": "passthrough"});
            let id = text(&it.ok("POST /showtimes", draft).await["showtimeId"]);
            it.ok(&format!("POST /showtimes/{id}/publish"), json!({})).await;
        }
        let event = it.get(&format!("/events/{}", text(&it.body["eventId"]))).await;
        Self { nights: lines(&event["showtimes"], &["/showtimeId"]).split_off(1), it }
    }

    fn event_path(&self) -> String {
        format!("/events/{}", text(&self.it.body["eventId"]))
    }

    fn last(&self) -> &str {
        self.nights.last().unwrap()
    }

    async fn staff(&self) -> Browser<'_> {
        signed_in(&self.it.world, "Theatre Royal").await
    }

    async fn set_price(&self, amount: i64) {
        self.it.ok("PATCH ~/prices", json!({"prices": {"Stalls": eur(amount)}})).await;
    }

    /// The request that applies one differing setting to all dates.
    async fn request_for_all(&self, setting: &str) -> Value {
        let version = all_differences(&self.it).await["settings"][setting].take();
        json!({"settings": {setting: version}, "showtimeIds": [], "allDates": true})
    }

    /// How many dates differ in a setting, on all pages.
    async fn count_differing(&self, setting: &str) -> usize {
        let mut count = 0;
        let mut cursor = Some(String::new());
        while let Some(current) = cursor {
            let page = self.it.get(&format!("~/differences?limit=70&cursor={current}")).await;
            count += lines(&page["items"], &["/setting"]).iter().filter(|it| *it == setting).count();
            cursor = page["nextCursor"].as_str().map(str::to_owned);
        }
        count
    }

    /// Sends a request whose gateway dies after so many commands.
    async fn crash_during(&self, route: &str, body: Value, commands: u32) {
        *self.it.world.cluster.injected_fault.lock() = Some((commands, InjectedFault::Crash));
        self.it.send(route, body).await;
        assert!(self.it.world.cluster.injected_fault.lock().is_none(), "the request has fewer commands");
        self.it.world.cluster.down.store(false, Ordering::SeqCst);
    }

    async fn is_removed(&self, id: &str) -> bool {
        let hold = self.it.send(&format!("POST /showtimes/{id}/counter-holds"), json!({"seats": ["Stalls-B-1"]})).await;
        hold.status == StatusCode::CONFLICT && hold.json()["code"] == "seats_unavailable"
    }

    /// Follows a list's links to further pages, and expects each night on one of them.
    async fn check_pages_reach_all(&self, first: &str) {
        let mut staff = self.staff().await;
        let mut seen = BTreeSet::new();
        let mut path = Some(first.to_owned());
        while let Some(current) = path {
            let page = staff.open(&current).await;
            let shown: Vec<_> = self.nights.iter().filter(|id| mentions(page, id)).collect();
            assert!(shown.len() <= 55, "{current} has {} dates", shown.len());
            seen.extend(shown);
            path = next_page(page);
        }
        assert_eq!(seen.len(), self.nights.len());
    }
}

fn mentions(page: &Page, id: &str) -> bool {
    page.html.split(|letter: char| !letter.is_alphanumeric() && letter != '_').any(|word| word == id)
}

pub(super) fn next_page(page: &Page) -> Option<String> {
    let (_, rest) = page.html.split_once("rel=\"next\" href=\"")?;
    Some(rest.split('"').next()?.replace("&#x2f;", "/").replace("&amp;", "&"))
}

fn removal() -> Value {
    json!({"seats": ["Stalls-B-1"], "remove": true})
}

#[tokio::test(start_paused = true)]
async fn event_page_reaches_every_date() {
    let run = Run::of(120).await;
    run.check_pages_reach_all(&run.event_path()).await;
}

#[tokio::test(start_paused = true)]
async fn event_page_begins_at_the_searched_day() {
    let run = Run::of(120).await;
    let mut buyer = Browser::new(&run.it.world);
    let link = buyer.open("/?from=2027-04-21").await.link("/events/");
    let page = buyer.open(&link).await;
    assert!(mentions(page, &run.nights[110]) && !mentions(page, &run.nights[109]), "{link}");
}

#[tokio::test(start_paused = true)]
async fn day_after_the_last_date_shows_the_last_page() {
    let run = Run::of(60).await;
    let mut buyer = Browser::new(&run.it.world);
    let page = buyer.open(&format!("{}?date=2030-01-01", run.event_path())).await;
    assert!(page.contains("The list ends before that date") && mentions(page, run.last()));
}

#[tokio::test(start_paused = true)]
async fn box_office_list_is_paged() {
    Run::of(120).await.check_pages_reach_all("/organiser/box-office").await;
}

#[tokio::test(start_paused = true)]
async fn dates_of_an_event_are_paged() {
    let run = Run::of(120).await;
    run.check_pages_reach_all(&format!("/organiser?event={}", text(&run.it.body["eventId"]))).await;
}

#[tokio::test(start_paused = true)]
async fn orders_can_be_filtered_by_any_performance() {
    let run = Run::of(120).await;
    assert!(run.staff().await.open("/organiser/orders").await.contains("choose=1"));
    run.check_pages_reach_all("/organiser/orders?choose=1").await;
}

#[tokio::test(start_paused = true)]
async fn analytics_offer_every_performance() {
    Run::of(120).await.check_pages_reach_all("/organiser/figures").await;
}

#[tokio::test(start_paused = true)]
async fn compared_performance_stays_selected_on_other_pages() {
    let run = Run::of(120).await;
    let mut staff = run.staff().await;
    let next = next_page(staff.open(&format!("/organiser/figures?show={}", run.nights[0])).await).unwrap();
    assert!(staff.open(&next).await.contains(&format!("value=\"{}\" checked", run.nights[0])));
}

#[tokio::test(start_paused = true)]
async fn seat_search_covers_the_last_date() {
    let mut run = Run::of(210).await;
    run.it.sales.push(run.last().to_owned());
    run.it.ok("POST ~/queue/open", Value::Null).await;
    let (order, _) = run.it.sell(seat(1)).await;
    assert_eq!(lines(&run.it.get("/orders?q=Stalls%20A%201").await["items"], &["/orderId"]), [order]);
}

#[tokio::test(start_paused = true)]
async fn order_list_includes_the_group_of_a_new_date() {
    let mut it = open().await;
    for day in 25..29 {
        let path = super::runs::add_date(&it, &format!("2026-12-{day}T19:30:00Z")).await;
        it.sales.push(path.replace("/showtimes/", ""));
        let (order, _) = it.sell(seat(1)).await;
        assert!(lines(&it.get("/orders").await["items"], &["/orderId"]).contains(&order));
    }
}

#[tokio::test(start_paused = true)]
async fn differences_are_paged() {
    let run = Run::of(120).await;
    run.set_price(4_000).await;
    assert_eq!(run.count_differing("price:Stalls").await, 120);
}

#[tokio::test(start_paused = true)]
async fn settings_reach_dates_beyond_the_previewed_page() {
    let run = Run::of(120).await;
    run.set_price(4_000).await;
    let path = format!("/organiser/showtimes/{}/dates", run.it.sales[0]);
    let mut staff = run.staff().await;
    let html = &staff.open(&path).await.html;
    let version = html.split("name=\"setting-price:Stalls\" value=\"").nth(1).unwrap()[..16].to_owned();
    let page = staff.submit(&path, &[("setting-price:Stalls", &version), ("all", "1")]).await;
    assert!(page.contains("We’ve applied the settings"), "{}", page.html);
    assert_eq!(run.count_differing("price:Stalls").await, 0);
}

#[tokio::test(start_paused = true)]
async fn ticked_date_of_a_later_page_is_changed_alone() {
    let run = Run::of(60).await;
    run.set_price(4_000).await;
    let path = format!("/organiser/showtimes/{}/dates?cursor=50", run.it.sales[0]);
    let mut staff = run.staff().await;
    let html = &staff.open(&path).await.html;
    let version = html.split("name=\"setting-price:Stalls\" value=\"").nth(1).unwrap()[..16].to_owned();
    staff.submit(&path, &[("setting-price:Stalls", &version), ("date", run.last())]).await;
    assert_eq!(run.count_differing("price:Stalls").await, 59);
}

#[tokio::test(start_paused = true)]
async fn interrupted_change_of_all_dates_is_finished() {
    // The gateway dies after the first job, between two batches, before and after deleting the first job, and in a batch.
    for commands in [0, 1, 2, 3, 50] {
        let run = Run::of(120).await;
        run.set_price(4_000).await;
        run.crash_during("POST ~/copy-settings", run.request_for_all("price:Stalls").await, commands).await;
        recover(&run.it.world).await;
        assert_eq!(run.count_differing("price:Stalls").await, 0, "after command {commands}");
    }
}

#[tokio::test(start_paused = true)]
async fn unfinished_change_shows_its_progress() {
    let run = Run::of(120).await;
    run.set_price(4_000).await;
    run.crash_during("POST ~/copy-settings", run.request_for_all("price:Stalls").await, 110).await;
    let jobs = run.it.get("/jobs").await["items"].take();
    assert_eq!(lines(&jobs, &["/kind", "/progress/done", "/progress/total"]), ["settings 100 120"]);
    let path = format!("/organiser/showtimes/{}/dates", run.it.sales[0]);
    assert!(run.staff().await.open(&path).await.contains("100 of 120 dates done"));
}

#[tokio::test(start_paused = true)]
async fn date_with_a_conflict_is_reported() {
    let run = Run::of(120).await;
    let types = Vec::from_iter((0..30).map(|it| json!({"name": format!("Type {it}"), "prices": {"Stalls": eur(900)}})));
    run.it.ok(&format!("POST /showtimes/{}/ticket-types", run.last()), json!({"version": 0, "items": types})).await;
    let child = json!({"name": "Child", "prices": {"Stalls": eur(1_000)}});
    run.it.ok("POST ~/ticket-types", json!({"version": 0, "items": [child]})).await;
    let result = run.it.ok("POST ~/copy-settings", run.request_for_all("type:Child").await).await;
    assert_eq!(result["omittedShowtimeIds"], json!([run.last()]));
    let path = format!("/organiser/showtimes/{}/dates?omitted=1", run.it.sales[0]);
    let mut staff = run.staff().await;
    let page = staff.open(&path).await;
    assert!(page.contains("1 date didn’t get all settings") && page.contains("already 30 ticket types"));
}

#[tokio::test(start_paused = true)]
async fn later_change_of_the_source_is_not_copied() {
    let run = Run::of(120).await;
    run.set_price(4_000).await;
    run.crash_during("POST ~/copy-settings", run.request_for_all("price:Stalls").await, 3).await;
    run.set_price(100).await;
    recover(&run.it.world).await;
    assert_eq!(run.count_differing("price:Stalls").await, 120);
    assert_eq!(run.it.get("~/differences").await["omittedCount"], 120);
}

#[tokio::test(start_paused = true)]
async fn batch_does_not_overwrite_a_later_change_of_its_date() {
    let run = Run::of(120).await;
    run.set_price(4_000).await;
    run.crash_during("POST ~/copy-settings", run.request_for_all("price:Stalls").await, 3).await;
    let last = format!("/showtimes/{}", run.last());
    run.it.ok(&format!("PATCH {last}/prices"), json!({"prices": {"Stalls": eur(9_000)}})).await;
    recover(&run.it.world).await;
    assert_eq!(run.count_differing("price:Stalls").await, 1);
}

#[tokio::test(start_paused = true)]
async fn interrupted_correction_of_many_dates_is_finished() {
    for commands in [0, 1, 3, 50] {
        let run = Run::of(120).await;
        run.crash_during(&route(&run.it), removal(), commands).await;
        recover(&run.it.world).await;
        for id in &run.nights {
            assert!(run.is_removed(id).await, "{id} after command {commands}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn plan_of_more_dates_than_a_job_names_is_corrected() {
    let run = Run::of(1_000).await;
    assert_eq!(run.it.send(&route(&run.it), removal()).await.status, StatusCode::NO_CONTENT);
    assert!(run.is_removed(run.last()).await);
}

#[tokio::test(start_paused = true)]
async fn time_zone_correction_that_would_omit_dates_is_refused() {
    let run = Run::of(1_000).await;
    let route = format!("POST /venues/{}/time-zone", text(&run.it.body["venueId"]));
    run.it.send(&route, json!({"timeZone": "Europe/Berlin"})).await.expect_problem(422, "out_of_bounds");
}
