//! The switches that are on in a new room, and the way back to the page that a visitor asked for.

use crate::support::browser::{ORIGIN, signed_in};
use crate::support::guarded_site::{GuardedSite, SITE};
use http::StatusCode;
use serde_json::{Value, json};

async fn change(site: &GuardedSite, key: &str, body: Value) -> Value {
    let path = format!("/api/v1/rooms/{}", site.id);
    let token = site.world.organizer().await;
    site.world.plain("PATCH", &path).token(&token).key(key).json(body).send().await.expect(StatusCode::OK)
}

#[tokio::test(start_paused = true)]
async fn scripts_renew_a_session_on_every_gateway_up_to_its_total() {
    let site = GuardedSite::new(json!({"renewOnActivity": true, "sessionTotalSeconds": 3_000})).await;
    let mut ann = site.admitted().await;
    for _ in 0..4 {
        site.pass(700).await;
        assert!(ann.is_let_in().await);
        site.pass(1).await;
    }
    assert_eq!(ann.load("/sale").await.status, StatusCode::OK, "no page load is redirected");
    let other = site.world.another_gateway();
    let asked = other.plain("GET", &format!("/guard/{}", site.id)).header("cookie", &ann.cookie_header());
    assert_eq!(asked.send().await.status, StatusCode::OK);
    site.pass(200).await;
    assert!(!ann.is_let_in().await);
}

#[tokio::test(start_paused = true)]
async fn session_without_activity_ends() {
    let site = GuardedSite::new(json!({"renewOnActivity": true})).await;
    let mut ann = site.admitted().await;
    site.pass(1_202).await;
    assert!(!ann.is_let_in().await);
}

#[tokio::test(start_paused = true)]
async fn renewal_by_page_load_spares_frames_and_shows_no_page() {
    let site = GuardedSite::new(json!({})).await;
    let mut ann = site.admitted().await;
    site.pass(1_000).await;
    let frame = ann.request("/sale", "", &[("sec-fetch-mode", "navigate"), ("sec-fetch-dest", "iframe")]).await;
    assert_eq!(frame.status, StatusCode::OK);
    let cookies: String = ann.browser.cookies.iter().map(|(name, value)| format!("{name}={value}; ")).collect();
    let entry = ann.load("/sale/file.pdf").await.header("location").replace(ORIGIN, "");
    let back =
        site.world.plain("GET", &entry).header("cookie", &cookies).header("sec-fetch-site", "cross-site").send().await;
    assert!(ann.load(back.header("location")).await.header("set-cookie").contains("SameSite=Lax"));
}

#[tokio::test(start_paused = true)]
async fn each_tab_returns_to_its_own_page_without_a_click() {
    let site = GuardedSite::new(json!({"autoAdmit": true, "crossSiteCookie": true})).await;
    let _ann = site.admitted().await;
    let mut bob = site.visitor();
    bob.join("/sale").await.expect(200, "waiting");
    let mut tabs = Vec::new();
    for page in ["/sale/1?size=42", "/sale/2"] {
        let response = bob.load(page).await;
        bob.follow(&response).await;
        tabs.push((page, bob.browser.path.clone()));
    }
    change(&site, "more", json!({"admission": {"maxActive": 2}})).await;
    site.pass(5).await;
    for (page, tab) in tabs {
        bob.browser.open(&tab).await;
        let back = bob.load(&bob.exit_url()).await;
        assert_eq!(back.header("location"), format!("{SITE}{page}"));
        assert!(back.header("set-cookie").ends_with("SameSite=None; Secure"));
    }
}

#[tokio::test(start_paused = true)]
async fn visitor_is_told_that_a_url_was_too_long() {
    let site = GuardedSite::new(json!({})).await;
    let mut ann = site.visitor();
    let page = ann.join(&format!("/sale?q={}", "x".repeat(1_500))).await.expect(200, "shortened");
    assert!(page.contains("open your link again") && !page.headers.contains_key("refresh"));
}

#[tokio::test(start_paused = true)]
async fn switched_off_room_lets_everybody_in_and_a_replay_does_not_repeat_that() {
    let site = GuardedSite::new(json!({"failOpen": false})).await;
    let _ann = site.admitted().await;
    let mut bob = site.visitor();
    bob.join("/sale").await.expect(200, "waiting");
    let path = format!("/api/v1/rooms/{}", site.id);
    let token = site.world.organizer().await;
    for (action, state) in [("pause", "paused"), ("resume", "open")] {
        let room = site.world.post(&format!("{path}/{action}")).token(&token).send().await.expect(StatusCode::OK);
        assert_eq!((&room["state"], &room["waiting"]), (&json!(state), &json!(1)));
    }

    change(&site, "off", json!({"enabled": false})).await;
    assert_eq!(site.world.get(&format!("{path}/status")).send().await.json(), json!({"enabled": false}));
    assert!(site.visitor().is_let_in().await);
    assert_eq!(bob.queue_state().await, "admitted");

    let mut office = signed_in(&site.world, "Theatre Royal").await;
    let page = format!("/organiser/rooms/{}", site.id);
    assert!(office.open(&page).await.contains("Switched off"));
    office.submit(&format!("{page}?switch=1"), &[]).await;
    assert_eq!(change(&site, "off", json!({"enabled": false})).await["enabled"], true);
    assert!(!site.visitor().is_let_in().await);
}

#[tokio::test(start_paused = true)]
async fn closed_room_in_an_outage_admits_a_session_that_another_gateway_may_have_renewed() {
    let site = GuardedSite::new(json!({"renewOnActivity": true, "failOpen": false})).await;
    let mut ann = site.admitted().await;
    site.world.cluster.down.store(true, std::sync::atomic::Ordering::SeqCst);
    site.pass(1_300).await;
    assert!(ann.is_let_in().await && !site.visitor().is_let_in().await);
}
