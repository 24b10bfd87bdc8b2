//! What all pages share: CSRF checks, escaping, errors, languages, redirects and caching.

use super::pages::{admitted_browser, at_checkout, no_queue, slow_queue};
use crate::support::browser::{Browser, ORIGIN};
use crate::support::{InjectedFault, World};
use http::StatusCode;
use serde_json::json;
use std::sync::atomic::Ordering;
use std::time::Duration;

#[tokio::test(start_paused = true)]
async fn csrf_check_rejects_cross_site_requests() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(no_queue()).await;
    let path = format!("/showtimes/{showtime}");
    let mut ann = Browser::new(&world);
    ann.open(&path).await.expect(200, "seats");
    ann.submit(&format!("{path}/hold"), &[("quantity", "1")]).await.expect(200, "seats");
    let cookies: Vec<String> = ann.cookies.iter().map(|(name, value)| format!("{name}={value}")).collect();
    let cookies = cookies.join("; ");

    let release = format!("/holds/{}/release", ann.page.hold());
    let body = ann.fill(&release, &[]);
    let form = "application/x-www-form-urlencoded";
    for (name, value) in [
        ("x-nothing", "at all"),
        ("origin", "https://evil.example"),
        ("origin", "null"),
        ("sec-fetch-site", "cross-site"),
        ("referer", ORIGIN),
    ] {
        let call = world.plain("POST", &release).header("cookie", &cookies).header("content-type", form);
        let answer = call.header(name, value).header("accept", "text/html").body(body.clone()).send().await;
        assert_eq!(answer.status, StatusCode::FORBIDDEN, "{name}: {value}");
        assert_eq!(answer.header("content-type"), "text/html; charset=utf-8");
        // The browser does not get somebody else's cookie either.
        assert!(!answer.headers.contains_key("set-cookie"));

        // The check also covers JSON calls that use the cookie.
        let call = world.post(&format!("{path}/holds")).header("cookie", &cookies).header(name, value).key("k");
        call.json(json!({"best": {"quantity": 1}})).send().await.expect_problem(403, "foreign_origin");
        // Reading is allowed: other sites cannot see the response.
        let call = world.get(&release.replace("/release", "")).header("cookie", &cookies).header(name, value);
        call.send().await.expect(StatusCode::OK);
    }
    let call = world.post(&format!("{path}/holds")).header("cookie", &cookies).header("sec-fetch-site", "same-origin");
    let hold = call.key("k").json(json!({"best": {"quantity": 1}})).send().await.expect(StatusCode::CREATED);
    assert_eq!(hold["seats"].as_array().unwrap().len(), 1);
    // A bearer token takes precedence over cookies.
    let guest = world.guest().await;
    let call = world.get(&format!("/holds/{}", hold["holdId"].as_str().unwrap())).header("cookie", &cookies);
    call.token(&guest).send().await.expect_problem(404, "no_such_hold");
}

#[tokio::test(start_paused = true)]
async fn errors_are_html_for_browsers_and_json_for_api_clients() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(slow_queue()).await;
    let html = "text/html,application/xhtml+xml;q=0.9,*/*;q=0.8";
    for (method, path, status) in [
        ("GET", "/nothing", 404),
        ("GET", "/events/event_0000000000000", 404),
        ("GET", "/showtimes/hamlet", 404),
        ("GET", "/orders/order_1", 404),
        ("DELETE", "/tickets", 405),
        ("GET", "/place/nobodys", 404),
    ] {
        let answer = world.plain(method, path).header("accept", html).header("origin", ORIGIN).send().await;
        assert_eq!(
            (answer.status.as_u16(), answer.header("content-type")),
            (status, "text/html; charset=utf-8"),
            "{path}"
        );
        assert!(!answer.header("content-security-policy").is_empty() && !answer.header("x-request-id").is_empty());
        assert!(answer.header("strict-transport-security").contains("max-age="));
        let answer = world.plain(method, path).header("origin", ORIGIN).send().await;
        assert_eq!(
            (answer.status.as_u16(), answer.header("content-type")),
            (status, "application/problem+json"),
            "{path}"
        );
    }
    for path in ["/api/v1/nothing", "/api", "/health/nothing", "/metrics/nothing", "/.well-known/nothing"] {
        let answer = world.plain("GET", path).header("accept", html).send().await;
        assert_eq!(answer.header("content-type"), "application/problem+json", "{path}");
    }

    let (mut ann, hold) = at_checkout(&world, &showtime).await;
    world.advance(Duration::from_secs(400)).await;
    let typed = "key=k&name=Ann&email=ann%40example.org&card=tok_ok".to_owned();
    assert_eq!(ann.send("POST", &format!("/holds/{hold}/order"), typed).await.status, 410);
}

#[tokio::test(start_paused = true)]
async fn organiser_text_is_escaped() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(slow_queue()).await;
    let organiser = world.organizer().await;
    let text = "</title><script>alert(1)</script>\" onload=\"x";
    let info = world.get(&format!("/showtimes/{showtime}")).send().await.expect(StatusCode::OK);
    let event = info["eventId"].as_str().unwrap();
    let patch = json!({"title": text, "description": text, "category": text, "city": text, "performers": [text]});
    world.call("PATCH", &format!("/events/{event}")).token(&organiser).json(patch).send().await.expect(StatusCode::OK);
    let message = world.post(&format!("/showtimes/{showtime}/queue/message")).token(&organiser);
    message.json(json!({"text": text})).send().await.expect(StatusCode::OK);
    world.advance(Duration::from_secs(20)).await;

    let path = format!("/showtimes/{showtime}");
    let mut ann = Browser::new(&world);
    for page in ["/".to_owned(), format!("/events/{event}"), path.clone(), format!("/?q={}", "%3Cscript%3Ealert(1)")] {
        let page = ann.open(&page).await;
        assert_eq!(page.status, 200);
        assert!(!page.contains("<script>alert") && !page.contains("\" onload"), "{}", page.html);
    }
    ann.open(&path).await;
    assert!(ann.submit(&format!("{path}/join"), &[]).await.expect(200, "called").contains("alert(1)"));
}

#[tokio::test(start_paused = true)]
async fn pages_retry_during_election_then_report_outage() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(slow_queue()).await;
    let path = format!("/showtimes/{showtime}");
    admitted_browser(&world, &showtime).await;
    let mut ann = Browser::new(&world);
    ann.open(&path).await;
    for fault in [InjectedFault::NoLeader, InjectedFault::LostReply, InjectedFault::LostCommand] {
        *world.cluster.injected_fault.lock() = Some((0, fault));
        ann.submit(&format!("{path}/join"), &[]).await.expect(200, "waiting");
        *world.cluster.injected_fault.lock() = Some((0, fault));
        ann.submit(&format!("{path}/leave"), &[]).await.expect(200, "outside");
    }
    ann.submit(&format!("{path}/join"), &[]).await.expect(200, "waiting");

    // If the cluster is unavailable, the page shows the last known queue position and when it will reload.
    world.cluster.down.store(true, Ordering::SeqCst);
    world.advance(Duration::from_secs(30)).await;
    let page = ann.open(&path).await.expect(503, "lost").clone();
    assert!(page.headers.contains_key("retry-after"));
    world.cluster.down.store(false, Ordering::SeqCst);
    ann.open(&path).await.expect(200, "waiting");
    // There is a page even if nothing was ever cached.
    let cold = world.another_gateway().with_public_url(ORIGIN);
    world.cluster.down.store(true, Ordering::SeqCst);
    let answer = cold.plain("GET", &path).header("accept", "text/html").send().await;
    assert_eq!((answer.status.as_u16(), answer.header("content-type")), (503, "text/html; charset=utf-8"));
    assert!(!answer.header("retry-after").is_empty());
}

/// A browser whose turn has come, with the path of its page.
async fn called_browser(world: &World) -> (Browser<'_>, String) {
    let path = format!("/showtimes/{}", world.showtime(slow_queue()).await);
    let mut ann = Browser::new(world);
    ann.open(&path).await;
    ann.submit(&format!("{path}/join"), &[]).await.expect(200, "called");
    (ann, path)
}

#[tokio::test(start_paused = true)]
async fn slow_reads_are_not_shown_as_an_outage() {
    let world = World::new().with_public_url(ORIGIN);
    let (mut ann, path) = called_browser(&world).await;
    *world.cluster.query_latency.lock() = Duration::from_millis(1_100);
    assert!(!ann.open(&path).await.expect(200, "called").contains("reconnecting"));
}

#[tokio::test(start_paused = true)]
async fn page_retries_sooner_in_a_short_outage_than_in_a_long_one() {
    let world = World::new().with_public_url(ORIGIN);
    let (mut ann, path) = called_browser(&world).await;
    world.cluster.down.store(true, Ordering::SeqCst);
    for (outage_secs, retry_after) in [(3, "1"), (30, "6")] {
        world.advance(Duration::from_secs(outage_secs)).await;
        assert_eq!(ann.open(&path).await.expect(503, "lost").headers["retry-after"], retry_after);
    }
}

#[tokio::test(start_paused = true)]
async fn pages_use_selected_language() {
    let world = World::new().with_public_url(ORIGIN);
    let mut ann = Browser::new(&world);
    assert!(ann.open("/").await.contains("lang=\"en\""));
    assert!(ann.open("/?lang=de").await.contains("lang=\"de\""));
    assert!(ann.open("/").await.contains("lang=\"de\""));
    assert!(ann.open("/nothing").await.contains("lang=\"de\""));
    let answer = world.plain("GET", "/").header("accept-language", "de-AT, en;q=0.5").send().await;
    assert!(String::from_utf8_lossy(&answer.body).contains("lang=\"de\""));
}

#[tokio::test(start_paused = true)]
async fn get_of_form_url_redirects_to_its_page() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(slow_queue()).await;
    let path = format!("/showtimes/{showtime}");
    let (mut ann, hold) = at_checkout(&world, &showtime).await;
    for form in ["join", "claim", "leave", "hold"] {
        ann.open(&format!("{path}/{form}")).await.expect(200, "seats");
    }
    for form in ["extend", "release", "order"] {
        ann.open(&format!("/holds/{hold}/{form}")).await.expect(200, "seats");
    }
    assert!(ann.page.contains(&hold), "reading released nothing");
    ann.open(&format!("{path}?pay=1")).await.expect(200, "checkout");
    let typed = [("name", "Ann Byrne"), ("email", "ann@example.org"), ("card", "tok_declined")];
    ann.submit(&format!("/holds/{hold}/order"), &typed).await.expect(200, "to_pay");
    let order = ann.path.clone();
    for form in ["pay", "cancel"] {
        ann.open(&format!("{order}/{form}")).await.expect(200, "to_pay");
    }
}

#[tokio::test(start_paused = true)]
async fn malformed_forms_are_rejected() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(no_queue()).await;
    let path = format!("/showtimes/{showtime}/hold");
    let many = format!("key=k{}", "&seats=A".repeat(2_000));
    let long = format!("key=k&seats={}", "A".repeat(300_000));
    for (kind, body, status) in [
        ("application/json", "{}", 415),
        ("application/x-www-form-urlencoded", "quantity=1", 400),
        ("application/x-www-form-urlencoded", &many, 400),
        ("application/x-www-form-urlencoded", &long, 413),
    ] {
        let call = world.plain("POST", &path).header("accept", "text/html").header("origin", ORIGIN);
        let answer = call.header("content-type", kind).body(body.to_owned()).send().await;
        assert_eq!((answer.status.as_u16(), answer.header("content-type")), (status, "text/html; charset=utf-8"));
    }
    assert_eq!(world.actual_seats(&showtime)["counts"]["held"], 0);
}

#[tokio::test(start_paused = true)]
async fn hashed_assets_are_cached_as_immutable() {
    let world = World::new().with_public_url(ORIGIN);
    let home = Browser::new(&world).open("/").await.clone();
    let style = home.link("/assets/");
    let hash = style.split('/').nth(2).unwrap();
    for (path, gzip, cache) in [
        (style.clone(), "", "public, max-age=31536000, immutable"),
        (style.clone(), "gzip", "public, max-age=31536000, immutable"),
        (style.replace(hash, "another"), "gzip", "public, no-cache, max-age=0"),
    ] {
        let answer = world.plain("GET", &path).header("accept-encoding", gzip).send().await;
        assert_eq!((answer.header("content-type"), answer.header("cache-control")), ("text/css; charset=utf-8", cache));
        assert_eq!(answer.header("content-encoding"), gzip);
        assert_eq!(answer.body.len() < 17_000, gzip == "gzip");
    }
    for path in ["Cargo.toml", "../Cargo.toml", "js", ""] {
        let answer = world.plain("GET", &format!("/assets/{hash}/{path}")).send().await;
        assert_eq!(answer.status, StatusCode::NOT_FOUND, "{path}");
    }
}

#[tokio::test(start_paused = true)]
async fn only_the_long_page_without_secrets_is_compressed() {
    let world = World::new().with_public_url(ORIGIN);
    let seats = world.showtime(no_queue()).await;
    let line = world.showtime(slow_queue()).await;
    for (showtime, encoding) in [(seats, "gzip"), (line, "")] {
        let call = world.plain("GET", &format!("/showtimes/{showtime}")).header("accept-encoding", "gzip, br");
        let answer = call.send().await;
        assert_eq!((answer.status.as_u16(), answer.header("content-encoding")), (200, encoding));
    }
}

#[tokio::test(start_paused = true)]
async fn trailing_slash_redirects() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(no_queue()).await;
    let mut ann = Browser::new(&world);
    for (typed, to) in [
        ("/tickets/".to_owned(), "/tickets".to_owned()),
        (format!("/showtimes/{showtime}/?row=1"), format!("/showtimes/{showtime}?row=1")),
    ] {
        let page = ann.send_once("GET", &typed, String::new()).await;
        assert_eq!((page.status, page.headers["location"].to_str().unwrap()), (308, &*to));
    }
    for typed in ["/nowhere", "//elsewhere.example/", "/tickets//", "/api/v1/events/"] {
        assert_eq!(ann.send_once("GET", typed, String::new()).await.status, 404, "{typed}");
    }
}

#[tokio::test(start_paused = true)]
async fn cross_site_link_reloads_to_send_organiser_cookie() {
    let world = World::new().with_public_url(ORIGIN);
    let open =
        |path| world.plain("GET", path).header("accept", "text/html").header("sec-fetch-site", "cross-site").send();
    assert_eq!(open("/organiser").await.header("refresh"), "0; url=/organiser?again=1");
    assert!(!open("/organiser?again=1").await.headers.contains_key("refresh"));
}
