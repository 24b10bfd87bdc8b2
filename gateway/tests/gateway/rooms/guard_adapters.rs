//! Other vendors' waiting room protocols. `tests/deploy/test_guard.py` runs Queue-it's real connector.

use crate::support::guarded_site::{GuardedSite, SITE, Visitor};
use aws_lc_rs::hmac;
use http::StatusCode;
use serde_json::{Value, json};
use std::sync::atomic::Ordering;
use vestibule_api::hex::hex;
use vestibule_engine::{TicketId, TicketNumber, UserId};
use vestibule_room_guard::Signer;

fn sign(site: &GuardedSite, text: &str) -> String {
    hex(hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, site.secret.as_bytes()), text.as_bytes()).as_ref())
}

fn escape(url: &str) -> String {
    form_urlencoded::byte_serialize(url.as_bytes()).collect()
}

/// Goes through an empty queue as a connector directs it. Returns the URL with the token.
async fn queue_it_exit(site: &GuardedSite, visitor: &mut Visitor<'_>, target: &str) -> String {
    let entry = format!("/queue-it/?c={0}&e={0}&ver=javascript-5.0.1&t={1}", site.id, escape(target));
    visitor.browser.open(&entry).await.expect(200, "outside");
    visitor.submit("join").await;
    visitor.exit_url()
}

fn field<'a>(url: &'a str, name: &str) -> &'a str {
    url.split_once(&format!("~{name}_")).unwrap().1.split(['~', '#']).next().unwrap()
}

#[tokio::test(start_paused = true)]
async fn queue_it_token_is_signed_and_replaces_an_earlier_one() {
    let site = GuardedSite::new(json!({})).await;
    let url = queue_it_exit(&site, &mut site.visitor(), &format!("{SITE}/sale?a=1&queueittoken=old#top")).await;
    let signed = format!("e_{}~ts_1795165260~ce_false~q_{}~cv_15~rt_queue", site.id, field(&url, "q"));
    assert_eq!(url, format!("{SITE}/sale?a=1&queueittoken={signed}~h_{}#top", sign(&site, &signed)));
    assert_eq!(field(&url, "q").split('-').map(str::len).collect::<Vec<_>>(), [8, 4, 4, 4, 12]);
}

#[tokio::test(start_paused = true)]
async fn queue_it_token_can_be_bound_to_the_address() {
    let site = GuardedSite::new(json!({"bindAddress": true})).await;
    let ann = site.admitted().await;
    let cookie = format!("__Host-session={}", ann.browser.cookies["__Host-session"]);
    let call = site.world.plain("GET", &format!("/queue-it/?e={}", site.id)).header("cookie", &cookie);
    let response = call.from("203.0.113.9").send().await;
    assert_eq!(field(response.header("refresh"), "hip"), sign(&site, "203.0.113.9"));
}

#[tokio::test(start_paused = true)]
async fn queue_it_urls_outside_the_list_are_refused() {
    let site = GuardedSite::new(json!({})).await;
    let mut ann = site.admitted().await;
    let id = &site.id;
    for url in ["https://other.example/sale", "https://shop.example@other.example/sale", "/sale"].map(escape) {
        for path in [format!("/queue-it/?e={id}&t={url}"), format!("/queue-it/cancel/multiple/{id}?wrl={id}&r={url}")] {
            assert!(!ann.browser.open(&path).await.expect(400, "invalid-link").contains("other.example"));
        }
        let page = ann.browser.open(&format!("/queue-it/error/hash/?e={id}&t={url}")).await;
        assert!(!page.expect(400, "rejected").contains("other.example") && !page.headers.contains_key("refresh"));
    }
    site.world.plain("GET", "/queue-it/?e=unknown").send().await.expect_problem(404, "no_such_room");
}

#[tokio::test(start_paused = true)]
async fn queue_it_cancel_ends_only_the_signed_session() {
    for pattern in ["multiple/ID?wrl=ID~QUEUE&r=", "ID/ID/QUEUE?r="] {
        let site = GuardedSite::new(json!({})).await;
        let url = queue_it_exit(&site, &mut site.visitor(), &format!("{SITE}/sale")).await;
        let mut bob = site.visitor();
        bob.join("/sale").await;
        for (queue_id, state) in [("00000000-0000-0000-0000-000000000001", "waiting"), (field(&url, "q"), "called")] {
            let path = pattern.replace("ID", &site.id).replace("QUEUE", queue_id);
            let response = site.world.plain("GET", &format!("/queue-it/cancel/{path}{SITE}/sale/thanks")).send().await;
            assert_eq!(response.header("location"), format!("{SITE}/sale/thanks"));
            site.pass(3).await;
            assert_eq!(bob.queue_state().await, state);
        }
    }
}

/// Sends an app's request, and returns the waiting room's description.
async fn poll(app: &mut Visitor<'_>) -> Value {
    let response = app.request("/sale", "", &[("accept", "application/json")]).await;
    assert_eq!(response.header("content-type"), "application/json");
    assert_eq!(response.header("retry-after"), response.json()["cfWaitingRoom"]["refreshIntervalSeconds"].to_string());
    response.expect(StatusCode::TOO_MANY_REQUESTS)["cfWaitingRoom"].clone()
}

#[tokio::test(start_paused = true)]
async fn cloudflare_client_polls_until_it_is_admitted() {
    let site = GuardedSite::new(json!({"admission": {"maxActive": 1, "sessionSeconds": 60}, "failOpen": false})).await;
    let mut first = site.visitor();
    let mut second = site.visitor();
    let expected = json!({
        "inWaitingRoom": true,
        "waitTime": 0,
        "waitTimeKnown": true,
        "waitTimeFormatted": "0 minutes",
        "queueIsFull": false,
        "queueAll": false,
        "lastUpdated": "2026-11-20T09:00:00Z",
        "refreshIntervalSeconds": 1,
    });
    assert_eq!(poll(&mut first).await, expected);
    assert!(first.is_let_in().await && first.cookies.keys().eq(["__cfwaitingroom"]));

    poll(&mut second).await;
    let place = second.cookies.clone();
    site.world.cluster.down.store(true, Ordering::SeqCst);
    assert_eq!(poll(&mut second).await["waitTimeKnown"], false);
    site.world.cluster.down.store(false, Ordering::SeqCst);
    site.pass(30).await;
    poll(&mut second).await;
    assert!(!second.is_let_in().await && second.cookies == place, "the client keeps its place");

    site.pass(32).await;
    poll(&mut second).await;
    assert!(second.is_let_in().await && !first.is_let_in().await);
}

#[tokio::test(start_paused = true)]
async fn cloudflare_client_joins_again_if_the_queue_lacks_its_ticket() {
    let site = GuardedSite::new(json!({})).await;
    // The cookie of a client that joined after the backup from which the queue was restored.
    let ticket = TicketId { queue: site.run.parse().unwrap(), number: TicketNumber(5) };
    let cookie = Signer::new(&site.id, &site.secret, None).sign("waiting", &format!("{ticket}.{}", UserId(7)), "");
    let mut client = site.visitor();
    client.cookies.insert("__cfwaitingroom".to_owned(), cookie);
    poll(&mut client).await;
    assert!(client.is_let_in().await);
}

#[tokio::test(start_paused = true)]
async fn cloudflare_clients_cannot_join_before_the_opening_or_beyond_the_rate_limit() {
    let site = GuardedSite::new(json!({"opensAt": "2026-11-20T10:00:00Z"})).await;
    let mut early = site.visitor();
    assert_eq!(poll(&mut early).await["queueAll"], true);
    assert!(early.cookies.is_empty());

    site.pass(3_700).await;
    let mut joined = 0;
    for _ in 0..20 {
        let mut client = site.visitor();
        poll(&mut client).await;
        joined += client.cookies.len();
    }
    assert_eq!(joined, 9, "a join costs 11 of the address's 100 requests");
}
