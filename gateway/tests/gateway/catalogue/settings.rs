//! The back office's structure: settings, venues, a performance's tabs and dates, and confirmations.

use crate::sales::amend::{ORGANISATION, buyer, open_sale};
use crate::support::browser::{Browser, ORIGIN, signed_in};
use crate::support::{World, eur, venue};
use http::StatusCode;
use serde_json::{Value, json};

async fn read(world: &World, path: &str) -> Value {
    world.get(path).token(&world.organizer().await).send().await.expect(StatusCode::OK)
}

/// Publishes an event with two dates in the wizard. Returns the organiser's browser and the ids of both showtimes.
async fn publish_two_dates<'a>(world: &'a World, typed: &[(&str, &str)]) -> (Browser<'a>, [String; 2]) {
    let token = world.organizer().await;
    let account = json!({"accountHolder": "Theatre Royal Ltd", "iban": "DE89370400440532013000"});
    world.call("PATCH", "/api/v1/seller").token(&token).json(account).send().await.expect(StatusCode::NO_CONTENT);
    let venue = world.post("/venues").token(&token).json(venue()).send().await.expect(StatusCode::CREATED);
    let body = json!({
        "draft": true,
        "event": {"title": "Hamlet"},
        "venueId": venue["venueId"],
        "startsAt": ["2026-12-24T19:30:00Z", "2026-12-26T15:00:00Z"],
        "prices": {"Stalls": eur(5_000), "Circle": eur(2_500)},
        "sale": {"opensAt": "2026-12-01T10:00:00Z", "method": "passthrough"},
    });
    let draft = world.post("/showtimes").token(&token).json(body).send().await.expect(StatusCode::CREATED);
    let first = draft["showtimeId"].as_str().unwrap().to_owned();
    let mut staff = signed_in(world, ORGANISATION).await;
    assert!(staff.open(&format!("/organiser/drafts/{first}/review")).await.contains("name=\"transfers\""));
    staff.submit(&format!("/organiser/drafts/{first}/publish"), typed).await;

    staff.open(&format!("/organiser/showtimes/{first}/sale")).await;
    let switch = staff.page.html.split("class=\"date-switch\"").nth(1).expect("a date switch");
    let second = switch.split("/organiser/showtimes/").nth(2).unwrap().split_once("/sale").unwrap().0.to_owned();
    (staff, [first, second])
}

#[tokio::test(start_paused = true)]
async fn performance_has_six_tabs_and_switches_between_dates() {
    let world = World::new().with_public_url(ORIGIN);
    let (mut staff, [first, second]) = publish_two_dates(&world, &[]).await;
    for path in [format!("/organiser/showtimes/{second}/sale"), format!("/organiser/orders?showtime={second}")] {
        let page = staff.open(&path).await;
        let tabs = page.html.split("<nav class=\"tabs noprint\"").nth(1).unwrap().split("</nav>").next().unwrap();
        assert_eq!((tabs.matches("<a ").count(), tabs.matches("aria-current").count()), (6, 1), "{tabs}");
        assert!(page.contains(&format!("href=\"{}\"", path.replace(&second, &first))), "{}", page.html);
    }
    let mut other = signed_in(&world, "Opera").await;
    assert!(!other.open(&format!("/organiser/orders?showtime={second}")).await.contains("Hamlet"));
}

#[tokio::test(start_paused = true)]
async fn wizard_offers_bank_transfers_for_all_dates() {
    let world = World::new().with_public_url(ORIGIN);
    let (_, dates) = publish_two_dates(&world, &[("transfers", "1")]).await;
    for showtime in dates {
        assert_eq!(read(&world, &format!("/showtimes/{showtime}/transfer")).await["days"], 7);
    }
}

#[tokio::test(start_paused = true)]
async fn bank_transfer_terms_are_copied_to_other_dates_on_request() {
    let world = World::new().with_public_url(ORIGIN);
    let (mut staff, [first, second]) = publish_two_dates(&world, &[]).await;
    let form = format!("/organiser/showtimes/{first}/sale/transfers#transfers");
    let terms = format!("/showtimes/{second}/transfer");
    staff.submit(&form, &[("days", "5"), ("until", "2026-12-21T12:00")]).await;
    assert_eq!(read(&world, &terms).await["days"], Value::Null);

    staff.submit(&form, &[("days", "5"), ("until", "2026-12-21T12:00"), ("all", "1")]).await;
    staff.submit_ticked(&form.replace("/sale/transfers#transfers", "/dates")).await;
    let copied = read(&world, &terms).await;
    assert!(copied["days"] == 5 && copied["until"].as_str().unwrap().starts_with("2026-12-23"), "{copied}");
}

#[tokio::test(start_paused = true)]
async fn venue_is_created_without_an_event_and_its_plan_is_labelled() {
    let world = World::new().with_public_url(ORIGIN);
    let mut staff = signed_in(&world, ORGANISATION).await;
    let form = "/organiser/settings/venues/new";
    staff.open(form).await;
    assert_eq!(staff.submit(form, &[("name", "Studio"), ("seats", "many")]).await.status, 422);
    for _ in 0..2 {
        staff.open(form).await;
        staff.submit(form, &[("name", "Studio"), ("seats", "40"), ("rows", "4"), ("zone", "Europe/London")]).await;
    }
    let page = &staff.page;
    assert!(page.contains("40 seats") && page.contains(">Hall</text>") && page.contains(">4</text>"), "{}", page.html);
    assert_eq!(staff.open("/organiser/settings/venues").await.html.matches("Studio").count(), 1);
}

#[tokio::test(start_paused = true)]
async fn venues_with_the_same_name_are_listed_with_their_dates() {
    let world = World::new().with_public_url(ORIGIN);
    let mut staff = signed_in(&world, ORGANISATION).await;
    let form = "/organiser/settings/venues/new";
    for (name, seats) in [("Studio", "40"), ("Studio", "44"), ("Attic", "20")] {
        staff.open(form).await;
        staff.submit(form, &[("name", name), ("seats", seats), ("zone", "Europe/London")]).await;
    }
    let page = staff.open("/organiser/settings/venues").await;
    assert!(page.html.matches(">added ").count() == 2 && !page.contains("version 1"), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn section_behind_the_stage_reaches_every_seat_map() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = open_sale(&world).await;
    let venue = read(&world, &format!("/showtimes/{showtime}")).await["venueId"].as_str().unwrap().to_owned();
    let mut staff = signed_in(&world, ORGANISATION).await;
    let form = format!("/organiser/settings/venues/{venue}");
    let stage_on_top = "y=\"-52\"";
    assert!(staff.open(&form).await.contains(stage_on_top));
    let page = staff.submit(&form, &[("name", "Theatre Royal"), ("behindStage", "Circle")]).await;
    assert!(page.contains("value=\"Circle\" selected") && !page.contains(stage_on_top), "{}", page.html);

    let marker = "data-behind-stage=\"Circle\"";
    for path in [format!("/organiser/showtimes/{showtime}"), format!("/organiser/showtimes/{showtime}/seats")] {
        assert!(staff.open(&path).await.contains(marker), "{path}");
    }
    assert!(Browser::new(&world).open(&format!("/showtimes/{showtime}")).await.contains(marker));

    staff.open(&form).await;
    assert!(staff.submit(&form, &[("name", "Theatre Royal"), ("behindStage", "")]).await.contains(stage_on_top));
}

#[tokio::test(start_paused = true)]
async fn ticket_numbers_follow_the_order_number() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = open_sale(&world).await;
    let page = buyer(&world, &showtime, &["Stalls-A-1", "Stalls-A-2"]).await.page;
    assert!(page.contains("-0001-1</dd>") && page.contains("-0001-2</dd>"), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn rescheduling_is_confirmed_with_its_consequences() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = open_sale(&world).await;
    buyer(&world, &showtime, &["Stalls-A-1"]).await;
    let starts_at = async || read(&world, &format!("/showtimes/{showtime}")).await["startsAt"].clone();
    let before = starts_at().await;
    let mut staff = signed_in(&world, ORGANISATION).await;
    let page = format!("/organiser/showtimes/{showtime}/change");
    let form = format!("{page}/move");
    staff.open(&page).await;

    let question = staff.submit(&form, &[("starts", "2027-03-12T20:00")]).await;
    assert!(question.contains("12 March 2027") && question.contains("1 paid order"), "{}", question.html);
    assert!(staff.submit(&form, &[("edit", "1")]).await.contains("type=\"datetime-local\" value=\"2027-03-12T20:00\""));
    staff.submit(&form, &[("starts", "2027-03-12T20:00")]).await;
    assert_eq!(starts_at().await, before);

    staff.submit(&form, &[("sure", "1")]).await;
    assert_ne!(starts_at().await, before);
}

#[tokio::test(start_paused = true)]
async fn only_large_price_changes_are_confirmed() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = open_sale(&world).await;
    let price = async || read(&world, &format!("/showtimes/{showtime}/prices")).await["prices"]["Stalls"].clone();
    let mut staff = signed_in(&world, ORGANISATION).await;
    let page = format!("/organiser/showtimes/{showtime}/change");
    let form = format!("{page}/prices");
    staff.open(&page).await;
    staff.submit(&form, &[("price-0", "48")]).await;
    assert_eq!(price().await, eur(4_800));

    let question = staff.submit(&form, &[("price-0", "4.80")]).await;
    assert!(question.contains("€48.00") && question.contains("€4.80"), "{}", question.html);
    assert_eq!(price().await, eur(4_800));
    staff.submit(&form, &[("sure", "1")]).await;
    assert_eq!(price().await, eur(480));
}
