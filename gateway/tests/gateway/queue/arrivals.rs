//! What makes an arrival cheap: shared waiting pages, the join's cookie, and a status from which browsers compute their place.

use crate::support::World;
use crate::support::browser::{Browser, ORIGIN};
use http::StatusCode;
use serde_json::{Value, json};
use std::sync::atomic::Ordering;
use std::time::Duration;
use vestibule_api::hex::bytes_of_hex;
use vestibule_engine::draw::Shuffle;

/// A sale whose draw is in ten minutes.
async fn draw(world: &World) -> String {
    let sale = json!({"method": "draw", "opensAt": "2026-11-20T09:10:00Z", "admission": {"maxActive": 1}});
    format!("/showtimes/{}", world.showtime(sale).await)
}

/// Submits the join form, without following its redirect.
async fn join<'a>(world: &'a World, path: &str) -> Browser<'a> {
    let mut browser = Browser::new(world);
    let action = format!("{path}/join");
    browser.open(path).await;
    assert_eq!(browser.send_once("POST", &action, browser.fill(&action, &[])).await.status, 303);
    browser
}

async fn status(world: &World, path: &str) -> Value {
    world.get(&format!("{path}/queue")).send().await.expect(StatusCode::OK)
}

#[tokio::test(start_paused = true)]
async fn first_waiting_page_needs_no_query_on_another_gateway() {
    let world = World::new().with_public_url(ORIGIN);
    let path = draw(&world).await;
    let other = world.another_gateway().with_public_url(ORIGIN);
    join(&other, &path).await.open(&path).await;
    let queries = async |browser: &Browser<'_>, kind| {
        let before = world.cluster.queries.load(Ordering::SeqCst);
        browser.at(&other).open(&path).await.expect(200, kind);
        world.cluster.queries.load(Ordering::SeqCst) - before
    };
    let ann = join(&world, &path).await;
    let mut bob = join(&world, &path).await;
    let mut cem = join(&world, &path).await;
    assert_eq!(queries(&ann, "before").await, 0);
    bob.cookies.insert("__Host-joined".to_owned(), ann.cookies["__Host-joined"].clone());
    assert_eq!(queries(&bob, "before").await, 2, "another buyer's cookie says nothing about this one");
    cem.open(&path).await;
    cem.submit(&format!("{path}/leave"), &[]).await;
    assert_eq!(queries(&cem, "outside").await, 2, "a later change outdates the cookie");
}

#[tokio::test(start_paused = true)]
async fn altered_guest_cookie_is_refused() {
    let world = World::new().with_public_url(ORIGIN);
    let path = draw(&world).await;
    let ann = join(&world, &path).await;
    let status = async |token: &str| world.post(&format!("{path}/queue/entries")).token(token).send().await.status;
    let cookie = &ann.cookies["__Host-session"];
    assert_eq!(status(cookie).await, 200);
    for at in 0..cookie.len() {
        let altered = [&cookie[..at], if &cookie[at..=at] == "A" { "B" } else { "A" }, &cookie[at + 1..]].concat();
        assert_eq!(status(&altered).await, 401, "{altered}");
    }
    assert_eq!(status(&ann.cookies["__Host-joined"].replacen("join", "guest", 1)).await, 401);
}

/// A debug build also compares each shared page with one that is rendered in full.
async fn assert_query_changes_only_links(browser: &mut Browser<'_>, path: &str) {
    for language in ["en", "de"] {
        browser.cookies.insert("__Host-lang".to_owned(), language.to_owned());
        let mut open = async |path: &str| {
            let html = &browser.open(path).await.html;
            html.replace(&html.split_once(r#"name="key" value=""#).unwrap().1[..32], "")
        };
        let plain = open(path).await;
        for query in ["a=1", "b=%3C&c=2"] {
            let html = open(&format!("{path}?{query}")).await;
            let escaped = query.replace('&', "&amp;");
            assert!(html.contains(&escaped), "{html}");
            assert_eq!(html.replace(&format!("{escaped}&amp;"), "").replace(&format!("?{escaped}"), ""), plain);
        }
    }
}

#[tokio::test(start_paused = true)]
async fn shared_pages_equal_full_ones_and_the_status_gives_their_places() {
    let world = World::new().with_public_url(ORIGIN);
    let path = draw(&world).await;
    let organiser = world.organizer().await;
    let mut crowd = Vec::new();
    let control = |action: &str| world.post(&format!("{path}/queue/{action}")).token(&organiser);
    control("message").json(json!({"text": "<b>{count}</b> & 1"})).send().await.expect(StatusCode::OK);
    for _ in 0..8 {
        crowd.push(join(&world, &path).await);
        assert_query_changes_only_links(crowd.last_mut().unwrap(), &path).await;
    }
    let before = status(&world, &path).await;
    assert!(before["drawSeed"].is_null() && before["pace"].is_null(), "{before}");

    world.advance(Duration::from_secs(601)).await;
    let after = status(&world, &path).await;
    assert_eq!(after["detailsVersion"], before["detailsVersion"], "the draw must not make browsers reload");
    let seed = bytes_of_hex(after["drawSeed"].as_str().unwrap()).unwrap();
    let shuffle = Shuffle::new(seed.try_into().unwrap(), after["entrants"].as_u64().unwrap());
    for (action, state) in [("pause", "paused"), ("resume", "waiting")] {
        control(action).send().await.expect(StatusCode::OK);
        for (index, browser) in (0..).zip(&mut crowd) {
            assert_query_changes_only_links(browser, &path).await;
            let expected = match shuffle.position_of(index).unwrap() + 1 {
                1 => r#"data-stand="called""#.to_owned(),
                place => {
                    format!(r#"data-stand="{state}" data-place="{place}" data-version={}"#, after["detailsVersion"])
                }
            };
            assert!(browser.page.contains(&expected), "{expected}: {}", browser.page.html);
        }
    }
}
