//! `/guard` and the tower layer: the way from a protected site through the queue and back.

use crate::support::browser::ORIGIN;
use crate::support::guarded_site::{GuardedSite, SITE};
use crate::support::{World, config};
use axum::body::Body;
use axum::routing::get;
use axum::{Extension, Router};
use base64::Engine;
use http::{Request, StatusCode};
use serde_json::json;
use std::sync::atomic::Ordering;
use std::time::{SystemTime, UNIX_EPOCH};
use tower::ServiceExt;
use vestibule_room_guard::{RoomGuardLayer, Session, Signer, State};

#[tokio::test(start_paused = true)]
async fn visitor_waits_and_returns_to_the_requested_page() {
    let site = GuardedSite::new(json!({})).await;
    let mut ann = site.admitted().await;
    let mut bob = site.visitor();
    bob.join("/sale/shoes?size=42&q=a%20b").await.expect(200, "waiting");
    assert!(!bob.is_let_in().await);

    let ticket = ann.load("/sale").await.header("vestibule-ticket").to_owned();
    let path = format!("/api/v1/rooms/{}/sessions/{ticket}", site.id);
    let token = site.world.organizer().await;
    site.world.plain("DELETE", &path).token(&token).send().await.expect(StatusCode::NO_CONTENT);
    site.pass(2).await;
    assert_eq!(bob.queue_state().await, "called");
    bob.submit("claim").await;

    let callback = bob.exit_url();
    assert_eq!(bob.browser.page.link(&format!("{SITE}/.vestibule/callback?code=")), callback);
    let back = bob.load(&callback).await;
    assert_eq!(back.header("location"), format!("{SITE}/sale/shoes?size=42&q=a%20b"));
    let admitted = bob.load("/sale/shoes").await;
    assert_eq!((admitted.status, admitted.header("cache-control")), (StatusCode::OK, "private, no-store"));
    assert!(
        admitted.header("vestibule-ticket").starts_with("ticket_") && admitted.header("vestibule-ticket") != ticket
    );
}

#[tokio::test(start_paused = true)]
async fn admitted_visitor_needs_neither_the_cluster_nor_a_quota() {
    let site = GuardedSite::new(json!({"failOpen": false})).await;
    let mut ann = site.admitted().await;
    let calls = || [&site.world.cluster.queries, &site.world.cluster.commands].map(|it| it.load(Ordering::SeqCst));
    let before = calls();
    for _ in 0..150 {
        let response = ann.load("/sale").await;
        assert_eq!(response.status, StatusCode::OK);
        assert_eq!(response.header("referrer-policy"), "", "the router would have added this header");
    }
    assert_eq!(calls(), before);
    for _ in 0..150 {
        assert_eq!(site.visitor().load("/sale").await.status, StatusCode::SEE_OTHER);
    }
}

#[tokio::test(start_paused = true)]
async fn only_page_loads_are_redirected() {
    let site = GuardedSite::new(json!({})).await;
    let mut ann = site.visitor();
    ann.request("/sale", "", &[("accept", "*/*")]).await.expect_problem(401, "not_admitted");
    let script = [("accept", "text/html"), ("sec-fetch-mode", "cors")];
    ann.request("/sale", "", &script).await.expect_problem(401, "not_admitted");
    for accept in ["text/html", "application/json"] {
        ann.request("/sale", "mode=status", &[("accept", accept)]).await.expect_problem(401, "not_admitted");
    }
    assert!(ann.cookies.is_empty());
}

/// The return URL in a redirect to the queue.
fn return_url(location: &str) -> String {
    State::decode(location.split_once("state=").unwrap().1).unwrap().url().to_string()
}

#[tokio::test(start_paused = true)]
async fn submitted_form_returns_to_its_page() {
    let site = GuardedSite::new(json!({})).await;
    for (referer, expected) in
        [("https://shop.example/sale/form", "/sale/form"), ("https://other.example/", "/sale/buy")]
    {
        let form = [("sec-fetch-mode", "navigate"), ("x-forwarded-method", "POST"), ("referer", referer)];
        let response = site.visitor().request("/sale/buy", "", &form).await;
        assert_eq!(return_url(response.header("location")), format!("{SITE}{expected}"));
    }
}

#[tokio::test(start_paused = true)]
async fn requests_in_the_form_that_envoy_sends_are_answered() {
    let site = GuardedSite::new(json!({})).await;
    let path = format!("/guard/{}?origin={SITE}&uri=/sale/a%20b?c=1&origin=https://other.example", site.id);
    let response = site.world.plain("GET", &path).header("accept", "text/html").send().await;
    assert_eq!(return_url(response.header("location")), format!("{SITE}/sale/a%20b?c=1&origin=https://other.example"));

    let cookie = site.admitted().await.cookie_header();
    for method in ["HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"] {
        site.world.plain(method, &path).header("cookie", &cookie).send().await.expect(StatusCode::OK);
        assert_eq!(site.world.plain(method, &path).send().await.status, StatusCode::UNAUTHORIZED);
    }
}

#[tokio::test(start_paused = true)]
async fn unknown_room_ids_count_against_the_rate_limit() {
    let site = GuardedSite::new(json!({})).await;
    let status = async |path: String| site.world.plain("GET", &path).from("203.0.113.77").send().await.status;
    let mut statuses = Vec::new();
    for number in 0..120 {
        statuses.push(status(format!("/guard/room{number:013}")).await);
    }
    assert_eq!((statuses[0], statuses[119]), (StatusCode::NOT_FOUND, StatusCode::TOO_MANY_REQUESTS));
    assert_eq!(status("/guard/room0000000000120/callback".to_owned()).await, StatusCode::TOO_MANY_REQUESTS);
    assert_eq!(status(format!("/guard/{}", site.id)).await, StatusCode::UNAUTHORIZED, "a known room costs nothing");
}

#[tokio::test(start_paused = true)]
async fn misconfigured_proxy_gets_a_clear_error() {
    let site = GuardedSite::new(json!({})).await;
    let load = async |path: String| site.world.plain("GET", &path).header("accept", "text/html").send().await;
    load("/guard/ROOM_ID".to_owned()).await.expect_problem(404, "no_such_room");
    load("/guard/room0000000000000".to_owned()).await.expect_problem(404, "no_such_room");
    for query in ["", "?origin=shop.example"] {
        let problem = load(format!("/guard/{}{query}", site.id)).await.expect_problem(400, "malformed_request");
        assert_eq!(problem["field"], "origin");
    }
}

#[tokio::test(start_paused = true)]
async fn case_matters_in_a_return_url_only_outside_percent_escapes() {
    let site = GuardedSite::new(json!({"returnUrls": [format!("{SITE}/bühne/")]})).await;
    for (path, is_allowed) in [("/b%C3%BChne/", true), ("/b%c3%bchne/a", true), ("/b%C3%BCHne/", false)] {
        let response = site.visitor().request(path, "", &[("accept", "text/html")]).await;
        assert_eq!(response.status.is_redirection(), is_allowed, "{path}");
    }
}

#[tokio::test(start_paused = true)]
async fn return_urls_outside_the_list_are_refused() {
    let site = GuardedSite::new(json!({})).await;
    let mut ann = site.admitted().await;
    for (origin, path) in [
        ("https://other.example", "/sale"),
        ("https://shop.example.other.example", "/sale"),
        ("https://shop.example:8443", "/sale"),
        ("http://shop.example", "/sale"),
        (SITE, "/salesman"),
        (SITE, "/sale/../admin"),
        (SITE, "/sale/%2e%2e/admin"),
    ] {
        let response = site.visitor().request(path, &format!("origin={origin}"), &[("accept", "text/html")]).await;
        response.expect_problem(403, "refused");

        let url = base64::prelude::BASE64_URL_SAFE_NO_PAD.encode(format!("{origin}{path}"));
        let page = ann.browser.open(&format!("/rooms/{}/enter?state=0.0.{url}", site.id)).await;
        assert!(!page.expect(400, "invalid-link").headers.contains_key("refresh") && !page.contains("code="));
        let page = ann.browser.open(&format!("/rooms/{}/enter?failed=code&state=0.0.{url}", site.id)).await;
        assert_eq!(page.expect(400, "rejected").link("https:"), format!("{SITE}/sale"));
    }
    ann.browser.open(&format!("/rooms/{}/enter?state=x", site.id)).await.expect(400, "invalid-link");
}

#[tokio::test(start_paused = true)]
async fn leaked_code_admits_nobody_else() {
    let site = GuardedSite::new(json!({})).await;
    let mut ann = site.visitor();
    let mut eve = site.visitor();
    ann.join("/sale").await;
    let callback = ann.exit_url();
    for _without_and_with_a_nonce in 0..2 {
        let response = eve.load(&callback).await;
        eve.follow(&response).await.expect(200, "outside");
        assert!(!eve.is_let_in().await);
    }
    let code = callback.split_once("code=").unwrap().1;
    eve.cookies.insert(format!("vestibule-{}", site.id), code.to_owned());
    assert!(!eve.is_let_in().await, "a code is not a session cookie");
    ann.load(&callback).await;
    assert!(ann.is_let_in().await);
}

#[tokio::test(start_paused = true)]
async fn altered_codes_and_cookies_are_rejected() {
    let site = GuardedSite::new(json!({})).await;
    let mut ann = site.admitted().await;
    let response = ann.load(&ann.exit_url().replace(".17", ".27")).await;
    ann.follow(&response).await.expect(400, "rejected");

    let name = format!("vestibule-{}", site.id);
    let valid = ann.cookies[&name].clone();
    let other_room = Session::new("none", u64::MAX, false).sign(Signer::new("other", &site.secret, None), None);
    for value in [valid.replace(".17", ".27"), valid[..valid.len() - 1].to_owned(), other_room, String::new()] {
        ann.cookies.insert(name.clone(), value);
        assert!(!ann.is_let_in().await);
    }
    ann.cookies.extend([(name, valid), ("basket".to_owned(), "caf\u{e9}".to_owned())]);
    assert!(ann.is_let_in().await, "the site's own cookies may contain anything");
}

#[tokio::test(start_paused = true)]
async fn browser_without_cookies_retries_once_and_gets_an_explanation() {
    let site = GuardedSite::new(json!({})).await;
    let mut ann = site.visitor();
    ann.join("/sale/shoes").await;
    for _ in 0..2 {
        ann.cookies.clear();
        let response = ann.load(&ann.exit_url()).await;
        ann.follow(&response).await;
    }
    let page = ann.browser.page.expect(400, "needs-cookies");
    assert!(!page.headers.contains_key("refresh"));
    assert_eq!(page.link(&format!("{SITE}/sale/")), format!("{SITE}/sale/shoes"));
}

#[tokio::test(start_paused = true)]
async fn expired_code_is_replaced_without_queueing_again() {
    let site = GuardedSite::new(json!({})).await;
    let mut ann = site.visitor();
    ann.join("/sale").await;
    site.pass(60).await;
    let response = ann.load(&ann.exit_url()).await;
    assert!(!ann.is_let_in().await);
    ann.follow(&response).await;
    ann.load(&ann.exit_url()).await;
    assert!(ann.is_let_in().await);
}

#[tokio::test(start_paused = true)]
async fn second_tab_does_not_invalidate_the_first() {
    let site = GuardedSite::new(json!({})).await;
    let mut ann = site.visitor();
    ann.join("/sale/first").await;
    ann.load("/sale/second").await;
    assert_eq!(ann.load(&ann.exit_url()).await.header("location"), format!("{SITE}/sale/first"));
}

#[tokio::test(start_paused = true)]
async fn visitor_who_started_at_the_queue_goes_to_the_first_url() {
    let site = GuardedSite::new(json!({})).await;
    let mut ann = site.visitor();
    ann.browser.open(&format!("/rooms/{}/enter", site.id)).await.expect(200, "outside");
    ann.submit("join").await;
    assert_eq!(ann.exit_url(), format!("{SITE}/sale"));
}

#[tokio::test(start_paused = true)]
async fn cookie_expires_with_the_session() {
    let site = GuardedSite::new(json!({})).await;
    let mut ann = site.admitted().await;
    site.pass(1_198).await;
    assert!(ann.is_let_in().await);
    site.pass(3).await;
    let response = ann.load("/sale").await;
    assert_ne!(ann.follow(&response).await.kind(), "admitted");
    assert!(!ann.is_let_in().await);
}

#[tokio::test(start_paused = true)]
async fn late_page_load_renews_the_session_up_to_its_limit() {
    let site = GuardedSite::new(json!({"sessionTotalSeconds": 2_400})).await;
    let mut ann = site.admitted().await;
    let mut renewals = 0;
    let mut minutes = 0;
    while ann.is_let_in().await {
        let form = [("accept", "text/html"), ("x-forwarded-method", "POST")];
        assert_eq!(ann.request("/sale", "", &form).await.status, StatusCode::OK, "a form is never interrupted");
        let response = ann.load("/sale/shoes").await;
        if response.status != StatusCode::OK {
            ann.follow(&response).await;
            assert_eq!(ann.load(&ann.exit_url()).await.header("location"), format!("{SITE}/sale/shoes"));
            assert_eq!(ann.load("/sale/shoes").await.status, StatusCode::OK);
            renewals += 1;
        }
        site.pass(60).await;
        minutes += 1;
    }
    assert_eq!((renewals, minutes), (2, 40));
}

#[tokio::test(start_paused = true)]
async fn rotated_secret_stays_valid_until_revoked() {
    let site = GuardedSite::new(json!({})).await;
    let mut ann = site.admitted().await;
    site.rotate_secret(json!({})).await;
    site.pass(11).await;
    assert!(ann.is_let_in().await);
    site.rotate_secret(json!({"revokePrevious": true})).await;
    site.pass(11).await;
    let response = ann.load("/sale").await;
    ann.follow(&response).await;
    ann.load(&ann.exit_url()).await;
    assert!(ann.is_let_in().await, "the visitor is still admitted, and gets a new cookie");
}

#[tokio::test(start_paused = true)]
async fn outage_keeps_admitted_visitors_and_follows_the_setting_for_others() {
    for fails_open in [true, false] {
        let site = GuardedSite::new(json!({"failOpen": fails_open})).await;
        let mut ann = site.admitted().await;
        let mut bob = site.visitor();
        let to_queue = bob.load("/sale").await;
        site.world.cluster.down.store(true, Ordering::SeqCst);
        site.pass(1_000).await;
        assert!(ann.load("/sale").await.header("vestibule-ticket").starts_with("ticket_"));
        assert_eq!(bob.is_let_in().await, fails_open);
        // A site with the tower layer or a connector sends its visitors to the gateway even now.
        let page = bob.follow(&to_queue).await;
        assert_eq!((page.status, page.kind() == "admitted"), if fails_open { (200, true) } else { (503, false) });

        site.world.cluster.down.store(false, Ordering::SeqCst);
        site.pass(30).await;
        assert!(!bob.is_let_in().await, "failing open ends with the outage");
    }
}

#[tokio::test(start_paused = true)]
async fn gateway_that_never_loaded_the_room_fails_closed() {
    let site = GuardedSite::new(json!({"failOpen": true})).await;
    let cold = site.world.another_gateway().with_public_url(ORIGIN);
    site.world.cluster.down.store(true, Ordering::SeqCst);
    let path = format!("/guard/{}?origin={SITE}", site.id);
    assert_eq!(cold.plain("GET", &path).send().await.status, StatusCode::SERVICE_UNAVAILABLE);
    let page_load = cold.plain("GET", &path).header("accept", "text/html").send().await;
    assert!(page_load.header("location").starts_with(ORIGIN));
}

#[tokio::test(start_paused = true)]
async fn ended_run_follows_the_fail_open_setting() {
    for fails_open in [true, false] {
        let site = GuardedSite::new(json!({"failOpen": fails_open, "closesAt": "2026-11-20T10:00:00Z"})).await;
        site.pass(3_601).await;
        let mut ann = site.visitor();
        let response = ann.load("/sale").await;
        if fails_open {
            assert_eq!((response.status, response.header("vestibule-ticket")), (StatusCode::OK, "none"));
        } else {
            ann.follow(&response).await.expect(410, "ended");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn visitor_counts_while_the_guard_sees_them() {
    let site = GuardedSite::new(json!({"idleSeconds": 120})).await;
    let gateway = site.world.gateway.clone();
    tokio::spawn(async move { gateway.report_presence().await });
    let mut ann = site.admitted().await;
    let mut bob = site.visitor();
    bob.join("/sale").await;
    let mut browse = async |secs: u64, is_ann_active: bool| {
        for _ in 0..secs / 10 {
            assert!(!is_ann_active || ann.is_let_in().await);
            site.pass(10).await;
            bob.queue_state().await;
        }
        bob.queue_state().await
    };
    assert_eq!(browse(300, true).await, "waiting");
    assert_eq!(browse(90, false).await, "waiting");
    assert_eq!(browse(80, false).await, "called");
}

#[tokio::test(start_paused = true)]
async fn idle_timeout_runs_while_the_room_has_no_requests() {
    let site = GuardedSite::new(json!({"idleSeconds": 300})).await;
    let gateway = site.world.gateway.clone();
    tokio::spawn(async move { gateway.report_presence().await });
    site.admitted().await;
    for _ in 0..36 {
        site.pass(10).await;
    }

    let mut bob = site.visitor();
    bob.join("/sale").await;
    assert_eq!(bob.queue_state().await, "admitted");
}

#[tokio::test(start_paused = true)]
async fn visitor_of_a_site_without_a_proxy_counts_for_the_whole_session() {
    let site = GuardedSite::new(json!({"idleSeconds": 300})).await;
    let gateway = site.world.gateway.clone();
    tokio::spawn(async move { gateway.report_presence().await });
    let mut ann = site.visitor();
    ann.join("/sale").await;
    assert_eq!(ann.queue_state().await, "admitted");
    let mut bob = site.visitor();
    bob.join("/sale").await;
    for _ in 0..60 {
        site.pass(10).await;
        assert_eq!(bob.queue_state().await, "waiting");
    }
}

#[tokio::test(start_paused = true)]
async fn bound_cookie_works_only_from_its_address() {
    for is_bound in [true, false] {
        let site = GuardedSite::new(json!({"bindAddress": is_bound})).await;
        let mut ann = site.admitted().await;
        assert!(ann.is_let_in().await);
        ann.address = "198.51.100.4";
        assert_eq!(ann.is_let_in().await, !is_bound);
    }
}

#[tokio::test(start_paused = true)]
async fn tower_layer_admits_visitors_from_the_queue() {
    #[allow(clippy::disallowed_methods, reason = "the layer reads the system clock")]
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap().as_millis() as u64;
    let site = GuardedSite::in_world(World::at(now, config()), json!({})).await;
    let layer = RoomGuardLayer::new(ORIGIN.parse().unwrap(), SITE.parse().unwrap(), &site.id, "newer");
    let welcome = async |Extension(session): Extension<Session>| [("ticket", session.ticket)];
    let shop = Router::new().route("/sale", get(welcome)).layer(layer.with_previous_secret(&site.secret));
    let send = async |url: &str, accept: &str, cookie: &str| {
        let request = Request::get(url).header("accept", accept).header("cookie", cookie);
        let response = shop.clone().oneshot(request.body(Body::empty()).unwrap()).await.unwrap();
        let header = |name: &str| response.headers().get(name).map_or("", |it| it.to_str().unwrap()).to_owned();
        let cookie = header("set-cookie").split(';').next().unwrap().to_owned();
        (response.status().as_u16(), header("location") + &header("ticket"), cookie)
    };
    assert_eq!(send("/sale", "*/*", "").await.0, 401);
    let (_, queue, nonce) = send("/sale?a=1", "text/html", "").await;
    let mut ann = site.visitor();
    ann.browser.open(queue.strip_prefix(ORIGIN).unwrap()).await;
    ann.submit("join").await;
    let (_, back, session) = send(&ann.exit_url(), "text/html", &nonce).await;
    assert_eq!(back, format!("{SITE}/sale?a=1"));
    let (status, ticket, _) = send("/sale", "text/html", &session).await;
    assert!(status == 200 && ticket.starts_with("ticket_"));

    let mut due = Session::new("ticket_1", u64::MAX, false);
    due.renews_at = 0;
    let due = format!("vestibule-{}={}", site.id, due.sign(Signer::new(&site.id, "newer", None), None));
    assert_eq!((send("/sale", "text/html", &due).await.0, send("/sale", "*/*", &due).await.0), (303, 200));
}

#[tokio::test(start_paused = true)]
async fn second_request_for_a_refused_visitor_is_never_an_empty_200() {
    let site = GuardedSite::new(json!({})).await;
    let mut ann = site.admitted().await;
    for (accept, status) in [("text/html", 303), ("*/*", 401), ("application/json", 429)] {
        assert_eq!(ann.request("/sale", "", &[("accept", accept)]).await.status, 200);
        assert_eq!(ann.request("/sale", "mode=denied", &[("accept", accept)]).await.status, status);
    }
}
