//! The live dashboard and the settings page of a sale.

use crate::support;
use crate::support::World;
use crate::support::browser::{Browser, ORIGIN, signed_in};
use http::StatusCode;
use serde_json::{Value, json};
use std::time::Duration;

const ORGANISATION: &str = "Theatre Royal";

async fn status(world: &World, showtime: &str) -> Value {
    let token = world.organizer().await;
    let answer = world.get(&format!("/showtimes/{showtime}/queue")).token(&token).send().await;
    answer.expect(StatusCode::OK)
}

/// The value of the named statistic on the page.
#[track_caller]
fn statistic(browser: &Browser<'_>, name: &str) -> String {
    let html = &browser.page.html;
    let from = html.find(&format!("<dt>{name}</dt><dd>")).unwrap_or_else(|| panic!("no {name}: {html}"));
    html[from..].split("<dd>").nth(1).unwrap().split('<').next().unwrap().to_owned()
}

#[tokio::test(start_paused = true)]
async fn admissions_are_counted_not_extrapolated() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(json!({"method": "fifo", "admission": {"ratePerMinute": 600}})).await;
    let path = format!("/organiser/showtimes/{showtime}");
    let report = async || {
        let call = world.get(&format!("/showtimes/{showtime}/report")).token(&world.organizer().await);
        call.send().await.expect(StatusCode::OK)["letIn"].clone()
    };
    let mut ann = signed_in(&world, ORGANISATION).await;
    ann.open(&path).await.expect(200, "console");
    assert!(!ann.page.contains("Admissions per minute</h2>"), "nobody can be let in yet");
    ann.submit(&format!("{path}/line"), &[("order", "open")]).await.expect(200, "console");
    assert_eq!(statistic(&ann, "Admitted"), "0");
    // Three are admitted at once because nobody waits. That must not be shown as a rate of 600 a minute.
    for buyer in 0..3 {
        let token = world.guest().await;
        let key = format!("join {buyer}");
        let call = world.post(&format!("/showtimes/{showtime}/queue/entries")).token(&token).key(&key);
        call.send().await.expect(StatusCode::CREATED);
        world.advance(Duration::from_millis(200)).await;
    }
    // Organisers see at once what has happened, also through another gateway.
    let other = world.another_gateway().with_public_url(ORIGIN);
    let mut bob = ann.at(&other);
    bob.open(&path).await.expect(200, "console");
    assert_eq!(statistic(&bob, "Admitted"), "3");
    assert!(bob.page.contains("Admissions per minute</h2>") && bob.page.contains("Limit: 600"), "{}", bob.page.html);
    assert_eq!(report().await["lastMinute"], 3);
    assert_eq!((&report().await["counts"], &report().await["stepSeconds"]), (&json!([3]), &json!(60)));
    ann.open(&path).await;
    ann.submit(&format!("{path}/line"), &[("order", "pause")]).await.expect(200, "console");
    world.advance(Duration::from_secs(120)).await;
    ann.open(&path).await.expect(200, "console");
    ann.submit(&format!("{path}/line"), &[("order", "resume")]).await.expect(200, "console");
    assert_eq!(statistic(&ann, "Admitted"), "0");
    assert_eq!(report().await["counts"], json!([3]));
}

#[tokio::test(start_paused = true)]
async fn early_opening_can_be_undone() {
    let world = World::new().with_public_url(ORIGIN);
    let sale = json!({"method": "fifo", "opensAt": "2026-11-21T09:00:00Z"});
    let showtime = world.showtime(sale).await;
    let path = format!("/organiser/showtimes/{showtime}");
    let of_buyers = format!("/showtimes/{showtime}");
    let mut ann = signed_in(&world, ORGANISATION).await;
    ann.open(&path).await.expect(200, "console");
    assert!(ann.page.contains("If you undo this"), "{}", ann.page.html);
    ann.submit(&format!("{path}/line"), &[("order", "open")]).await.expect(200, "console");
    let (_, _, inside) = world.admitted(&showtime).await;
    let hold = |key: &'static str| {
        let hold = world.post(&format!("{of_buyers}/holds")).token(&inside).key(key);
        hold.json(json!({"seats": ["Stalls-A-1"]}))
    };
    hold("early").send().await.expect(StatusCode::CREATED);
    let undo = ann.page.html.rsplit("class=\"toast\"").next().unwrap();
    assert!(undo.contains("releases unpaid seats") && undo.contains("name=\"order\" value=\"wait\""), "{undo}");
    ann.submit(&format!("{path}/line"), &[("order", "wait"), ("undo", "1")]).await.expect(200, "console");
    assert!(!ann.page.contains("class=\"toast\"") && ann.page.contains("Put on sale now"), "{}", ann.page.html);
    let now = status(&world, &showtime).await;
    assert_eq!((&now["state"], &now["joined"], &now["active"]), (&json!("scheduled"), &json!(1), &json!(0)));
    // Buyers see when it opens, and nobody buys before.
    let mut buyer = Browser::new(&world);
    buyer.open(&of_buyers).await.expect(200, "not_yet");
    hold("late").send().await.expect_problem(409, "wrong_queue_state");
    assert_eq!(world.actual_seats(&showtime)["states"]["Stalls-A-1"], "available");

    // Repeat through the JSON API. A completed draw cannot be undone.
    let call = async |showtime: &str, order: &str, key: &str| {
        let call = world.post(&format!("/showtimes/{showtime}/queue/{order}")).token(&world.organizer().await);
        call.key(key).send().await
    };
    call(&showtime, "open", "1").await.expect(StatusCode::OK);
    assert_eq!(call(&showtime, "wait", "2").await.expect(StatusCode::OK)["state"], "scheduled");
    let announced = world.showtime(json!({"method": "draw", "opensAt": "2026-11-21T09:00:00Z"})).await;
    ann.open(&format!("/organiser/showtimes/{announced}")).await.expect(200, "console");
    assert!(ann.page.contains("nobody misses the draw") && !ann.page.contains("Put on sale now"), "{}", ann.page.html);
    assert_eq!(call(&announced, "open", "early").await.expect(StatusCode::OK)["state"], "open", "the sale opens early");
    let drawn = world.showtime(json!({"method": "draw"})).await;
    let path = format!("/organiser/showtimes/{drawn}");
    ann.open(&path).await.expect(200, "console");
    assert!(ann.page.contains("This cannot be undone"), "{}", ann.page.html);
    ann.submit(&format!("{path}/line"), &[("order", "open")]).await.expect(200, "console");
    assert!(!ann.page.contains("class=\"toast\""), "{}", ann.page.html);
    call(&drawn, "wait", "3").await.expect_problem(409, "wrong_queue_state");
}

#[tokio::test(start_paused = true)]
async fn settings_form_matches_json_api() {
    let world = World::new().with_public_url(ORIGIN);
    let sale = json!({
        "method": "fifo", "prequeueAt": "2026-11-21T08:30:00Z", "opensAt": "2026-11-21T09:00:00Z",
    });
    let showtime = world.showtime(sale).await;
    let path = format!("/organiser/showtimes/{showtime}/sale");
    let sale =
        async || world.get(&format!("/showtimes/{showtime}")).send().await.expect(StatusCode::OK)["sale"].clone();
    let mut ann = signed_in(&world, ORGANISATION).await;
    ann.open(&format!("/organiser/showtimes/{showtime}")).await.expect(200, "console");
    let settings = ann.page.link(&format!("/organiser/showtimes/{showtime}/about"));
    assert_eq!(ann.open(&settings).await.link(&path), path);
    let before = sale().await;
    ann.open(&path).await.expect(200, "other");
    let as_it_is = |html: &str, name: &str| {
        let field = html.split("<input ").find(|field| field.contains(&format!("name=\"{name}\""))).unwrap().to_owned();
        field.split("value=\"").nth(1).unwrap().split('"').next().unwrap().to_owned()
    };
    let names = ["opens", "closes", "seats", "choose", "minutes"];
    let fields = names.map(|name| (name, as_it_is(&ann.page.html, name)));
    let with = |changes: &[(&'static str, &str)]| -> Vec<(&'static str, String)> {
        let change = |name: &str| changes.iter().find(|(other, _)| *other == name).map(|(_, text)| (*text).to_owned());
        fields.iter().map(|(name, text)| (*name, change(name).unwrap_or_else(|| text.clone()))).collect()
    };
    let mut send = async |changes: &[(&'static str, &str)], status: u16| {
        let typed = with(changes);
        let typed: Vec<(&str, &str)> = typed.iter().map(|(name, text)| (*name, text.as_str())).collect();
        ann.open(&path).await.expect(200, "other");
        ann.submit(&path, &typed).await.expect(status, "other");
        ann.page.html.clone()
    };
    send(&[], 200).await;
    assert_eq!(sale().await, before, "what was not changed stays to the second");
    for (field, text, says) in [
        ("opens", "2026-11-01T10:00", "This is in the past."),
        ("opens", "soon", "Enter a date and a time."),
        ("closes", "2026-11-21T08:59", "must be later than both"),
        ("seats", "0", "whole number"),
        ("choose", "", "Please fill this in."),
        ("minutes", "121", "whole number"),
    ] {
        let html = send(&[(field, text)], 422).await;
        assert!(html.contains(says) && html.contains(&format!("id=\"{field}-error\"")), "{field}: {html}");
        assert_eq!(as_it_is(&html, field), text, "what was typed stays");
    }
    assert_eq!(sale().await, before, "what is refused changes nothing");
    let opens = as_it_is(&send(&[], 200).await, "opens");
    let later = opens.replace("2026-11-21", "2026-11-22");
    let html = send(&[("opens", &later), ("seats", "4"), ("choose", "7"), ("minutes", "3")], 200).await;
    assert!(html.contains("Changes saved."), "{html}");
    let now = sale().await;
    assert_eq!((&now["opensAt"], &now["prequeueAt"]), (&json!("2026-11-22T09:00:00Z"), &json!("2026-11-22T08:30:00Z")));
    assert_eq!((&now["maxSeatsPerHold"], &now["maxSeatsPerBuyer"]), (&json!(4), &json!(4)));
    assert_eq!((&now["admission"]["sessionSeconds"], &now["holdSeconds"]), (&json!(420), &json!(180)));
    assert_eq!(now["closesAt"], before["closesAt"]);

    // After the opening and the end, these times are shown as text, not as fields.
    let token = world.organizer().await;
    for order in ["open", "close"] {
        let call = world.post(&format!("/showtimes/{showtime}/queue/{order}")).token(&token).key(order);
        call.send().await.expect(StatusCode::OK);
    }
    let html = ann.open(&path).await.html.clone();
    assert!(!html.contains("name=\"opens\"") && !html.contains("name=\"closes\""), "{html}");
    assert_eq!(html.matches("This can no longer be changed.").count(), 2);
}

#[tokio::test(start_paused = true)]
async fn organisation_name_is_consistent_across_pages() {
    let world = World::new().with_public_url(ORIGIN);
    let mut venue = support::venue();
    venue["name"] = json!("Small Hall");
    let showtime = world.showtime_in(venue, json!({"method": "fifo"})).await;
    let mut ann = signed_in(&world, ORGANISATION).await;
    let mut names = Vec::new();
    for path in ["", "/orders", "/new"].map(|path| format!("/organiser{path}")) {
        names.push((name(&ann.open(&path).await.html), path));
    }
    for part in ["", "/sale", "/seats", "/report", "/guests"] {
        let path = format!("/organiser/showtimes/{showtime}{part}");
        names.push((name(&ann.open(&path).await.html), path));
    }
    assert!(names.iter().all(|(name, _)| *name == ORGANISATION), "{names:?}");
}

/// The first name in the header of a page.
fn name(html: &str) -> String {
    let top = html.split("class=\"office-name\"").nth(1).unwrap_or_default();
    top.split("</bdi>").next().unwrap_or_default().rsplit('>').next().unwrap_or_default().to_owned()
}
