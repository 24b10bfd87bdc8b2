//! Access codes that move between browsers, what staff do with them, the shared code, and the throttle.

use crate::support::browser::{Browser, ORIGIN, signed_in};
use crate::support::notifications::assert_contains_all;
use crate::support::shop::{MINUTE, ORGANISATION, text};
use crate::support::{TestResponse, World};
use http::StatusCode;
use serde_json::{Value, Value::Null, json};
use vestibule_gateway::Gateway;

const CODE: &str = "FRIENDS-2026";
const SCHOOL: &str = "203.0.113.9";

/// A sale for invited buyers, with one personal code.
struct Presale {
    world: World,
    path: String,
    staff: String,
}

impl Presale {
    async fn open(world: World, method: &str) -> Self {
        let showtime = world.open_sale(method).await;
        Self::restrict(world, &showtime).await
    }

    async fn restrict(world: World, showtime: &str) -> Self {
        let staff = world.organizer().await;
        let sale = Self { world, path: format!("/showtimes/{showtime}"), staff };
        sale.manage("PATCH", "entry", json!({"admits": "invited"})).await;
        sale.manage("POST", "invitation-codes", json!({"codes": [CODE]})).await;
        sale
    }

    async fn manage(&self, method: &str, what: &str, body: Value) -> Value {
        self.world.ok(&self.staff, &format!("{method} {}/{what}", self.path), body).await
    }

    async fn look_up(&self) -> Value {
        self.manage("GET", "invitation-codes/lookup?code=friends2026", Null).await
    }

    async fn enter(&self, buyer: &str, code: &str) -> TestResponse {
        self.world.api(buyer, &format!("POST {}/entry", self.path), json!({"code": code})).await
    }

    async fn buyer_with(&self, code: &str) -> String {
        let buyer = self.world.guest().await;
        assert_eq!(self.enter(&buyer, code).await.status, 204);
        buyer
    }

    async fn join(&self, buyer: &str) -> String {
        self.world.result(buyer, &format!("POST {}/queue/entries", self.path)).await
    }

    async fn order(&self, buyer: &str, hold: &Value) -> TestResponse {
        self.world.api(buyer, "POST /orders", json!({"holdId": hold["holdId"], "email": "ann@example.org"})).await
    }

    async fn hold(&self, buyer: &str, seat: &str) -> Value {
        self.world.ok(buyer, &format!("POST {}/holds", self.path), json!({"seats": [seat]})).await
    }
}

#[tokio::test(start_paused = true)]
async fn code_moves_to_another_browser_until_it_has_a_place() {
    let sale = Presale::open(World::new().with_public_url(ORIGIN), "fifo").await;
    let mail_app = sale.buyer_with(CODE).await;
    assert_eq!(sale.look_up().await["state"], "entered");
    let browser = sale.buyer_with(CODE).await;
    assert_eq!([sale.join(&mail_app).await, sale.join(&browser).await], ["not_eligible", "201"]);
    sale.enter(&mail_app, CODE).await.expect_problem(409, "already_used");
}

#[tokio::test(start_paused = true)]
async fn page_confirms_a_code_before_the_queue_opens() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime =
        world.showtime(json!({"opensAt": "2026-11-21T09:00:00Z", "prequeueAt": "2026-11-21T08:00:00Z"})).await;
    let sale = Presale::restrict(world, &showtime).await;
    let mut buyer = Browser::new(&sale.world);
    let entry = format!("{}/entry?invitation={CODE}", sale.path);
    buyer.open(&entry).await;
    assert!(buyer.submit(&entry, &[("invitation", CODE)]).await.contains("Your code is valid"));
}

#[tokio::test(start_paused = true)]
async fn page_says_that_a_code_has_moved() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(json!({"method": "fifo", "opensAt": "2026-11-20T10:00:00Z"})).await;
    let sale = Presale::restrict(world, &showtime).await;
    let mut buyer = Browser::new(&sale.world);
    let entry = format!("{}/entry", sale.path);
    buyer.open(&entry).await;
    buyer.submit(&entry, &[("invitation", CODE)]).await;
    sale.buyer_with(CODE).await;
    assert!(buyer.open(&format!("{entry}?refused=1")).await.contains("no longer works in this browser"));
    assert!(!Browser::new(&sale.world).open(&format!("{entry}?refused=1")).await.contains("no longer works"));
}

#[tokio::test(start_paused = true)]
async fn staff_find_the_order_of_a_code() {
    let sale = Presale::open(World::new().with_public_url(ORIGIN), "passthrough").await;
    let buyer = sale.buyer_with(CODE).await;
    let order = sale.order(&buyer, &sale.hold(&buyer, "Stalls-A-1").await).await.expect(StatusCode::CREATED);
    assert_eq!(sale.look_up().await["orderIds"], json!([order["orderId"]]));
    let mut staff = signed_in(&sale.world, ORGANISATION).await;
    let page = staff.open(&format!("/organiser{}/access-codes?code={CODE}", sale.path)).await;
    assert!(page.contains("This code is in use") && page.contains(&text(&order["orderId"])));
}

#[tokio::test(start_paused = true)]
async fn released_code_admits_another_buyer_and_not_the_first() {
    let sale = Presale::open(World::new().with_public_url(ORIGIN), "fifo").await;
    let first = sale.buyer_with(CODE).await;
    assert_eq!(sale.join(&first).await, "201");
    let mut staff = signed_in(&sale.world, ORGANISATION).await;
    let path = format!("/organiser{}/access-codes", sale.path);
    staff.open(&format!("{path}?code={CODE}")).await;
    assert!(staff.submit(&format!("{path}/release"), &[]).await.contains("The code was released"));
    let second = sale.buyer_with(CODE).await;
    assert_eq!([sale.join(&first).await, sale.join(&second).await], ["not_eligible", "201"]);
    sale.manage("POST", "invitation-codes/release", json!({"code": CODE})).await;
    assert_eq!(sale.look_up().await["state"], "unused");
}

#[tokio::test(start_paused = true)]
async fn revoked_code_admits_nobody_and_is_audited() {
    let sale = Presale::open(World::new().with_public_url(ORIGIN), "fifo").await;
    let buyer = sale.buyer_with(CODE).await;
    let id = text(&sale.look_up().await["codeId"]);
    sale.manage("POST", "invitation-codes/revoke", json!({"code": CODE})).await;
    assert_eq!(sale.join(&buyer).await, "not_eligible");
    sale.enter(&buyer, CODE).await.expect_problem(403, "no_such_invitation_code");
    let entry = sale.world.ok(&sale.staff, "GET /audit-log", Null).await["items"][0].to_string();
    assert_contains_all(&entry, &["revoke-code", &id]);
}

#[tokio::test(start_paused = true)]
async fn page_revokes_a_code_and_sets_the_shared_one() {
    let sale = Presale::open(World::new().with_public_url(ORIGIN), "fifo").await;
    let mut staff = signed_in(&sale.world, ORGANISATION).await;
    let path = format!("/organiser{}/access-codes", sale.path);
    let shared = format!("{path}/shared");
    staff.open(&path).await;
    assert!(staff.submit(&shared, &[("sharedCode", CODE)]).await.contains("one of your personal codes"));
    assert!(staff.submit(&shared, &[("sharedCode", "NEWS"), ("maxOrders", "x")]).await.contains("a whole number"));
    staff.submit(&shared, &[("sharedCode", "NEWS"), ("maxOrders", "9")]).await;
    assert_eq!(sale.manage("GET", "shared-code", Null).await, json!({"code": "NEWS", "maxOrders": 9, "orders": 0}));
    assert!(staff.open(&format!("{path}?code=news")).await.contains("This is the shared code"));
    staff.open(&format!("{path}?code={CODE}")).await;
    assert!(staff.submit(&format!("{path}/revoke"), &[]).await.contains("The code was revoked"));
    assert!(staff.open(&format!("{path}?code={CODE}")).await.contains("no such personal code"));
}

#[tokio::test(start_paused = true)]
async fn shared_code_admits_many_buyers_up_to_its_orders() {
    let sale = Presale::open(World::new().with_public_url(ORIGIN), "passthrough").await;
    sale.manage("PATCH", "shared-code", json!({"code": "Newsletter", "maxOrders": 1})).await;
    let ann = sale.buyer_with("NEWS letter").await;
    let bob = sale.buyer_with("newsletter").await;
    let holds = [sale.hold(&ann, "Stalls-A-1").await, sale.hold(&bob, "Stalls-B-1").await];
    sale.order(&ann, &holds[0]).await.expect(StatusCode::CREATED);
    sale.order(&bob, &holds[1]).await.expect_problem(409, "shared_code_used_up");
    sale.enter(&sale.world.guest().await, "newsletter").await.expect_problem(409, "shared_code_used_up");
    assert_eq!(sale.manage("PATCH", "shared-code", json!({"code": "Newsletter", "maxOrders": 2})).await["orders"], 1);
    sale.order(&bob, &holds[1]).await.expect(StatusCode::CREATED);
}

#[tokio::test(start_paused = true)]
async fn wrong_codes_throttle_only_the_buyer_who_tried_them() {
    let sale = Presale::open(World::new().with_public_url(ORIGIN), "fifo").await;
    let guesser = sale.world.guest().await;
    for guess in 0..10 {
        sale.enter(&guesser, &format!("GUESS-{guess}")).await.expect_problem(403, "no_such_invitation_code");
    }
    sale.enter(&guesser, CODE).await.expect_problem(429, "too_many_tries");
    sale.buyer_with(CODE).await;
    tokio::time::advance(10 * MINUTE).await;
    assert_eq!(sale.enter(&guesser, CODE).await.status, 204);
}

#[tokio::test(start_paused = true)]
async fn address_with_many_wrong_codes_needs_a_proof_of_work() {
    let sale = Presale::open(World::new().with_rate_limit(60_000, &[]), "fifo").await;
    let world = &sale.world;
    let enter = async |buyer: &str, body: Value| {
        world.post(&format!("{}/entry", sale.path)).token(buyer).from(SCHOOL).json(body).send().await
    };
    for _ in 0..30 {
        enter(&world.guest().await, json!({"code": "GUESS"})).await.expect_problem(403, "no_such_invitation_code");
    }
    let fan = world.guest().await;
    enter(&fan, json!({"code": CODE})).await.expect_problem(429, "proof_of_work_required");
    let challenge = world.ok(&fan, &format!("GET {}/challenge", sale.path), Null).await;
    let solved = vestibule_auth::proof_of_work::solve(&challenge).expect("the challenge can be solved");
    assert_eq!(enter(&fan, json!({"code": CODE, "altcha": solved})).await.status, 204);
}

/// The peer and the `X-Forwarded-For` of a client's requests through a CDN that the operator has not named: directly,
/// through a proxy that appends to the header, through one that replaces it, and through one that adds nothing.
const UNNAMED_CDN_ROUTES: [(&str, &str); 4] = [
    ("198.51.100.4", "CLIENT"),
    ("10.0.0.2", "CLIENT, 198.51.100.4"),
    ("127.0.0.1", "198.51.100.4"),
    ("127.0.0.1", ""),
];

#[tokio::test(start_paused = true)]
async fn guesser_behind_an_unnamed_cdn_is_throttled_and_keeps_no_fan_out() {
    for (peer, forwarded) in UNNAMED_CDN_ROUTES {
        let world = World::new().another_gateway_configured(Gateway::with_guess_limits);
        let sale = Presale::open(world, "fifo").await;
        let world = &sale.world;
        let enter = async |client: u8, buyer: &str, body: Value| {
            let forwarded = forwarded.replace("CLIENT", &format!("203.0.113.{client}"));
            let call = world.post(&format!("{}/entry", sale.path)).header("x-forwarded-for", &forwarded);
            call.token(buyer).from(peer).json(body).send().await
        };
        // A new claimed address gains no new quota.
        for client in 0..60 {
            let answer = enter(client, &world.guest().await, json!({"code": "GUESS"})).await;
            assert_eq!(answer.status, if client < 30 { 403 } else { 429 }, "{peer} {forwarded}");
        }
        let fan = world.guest().await;
        enter(99, &fan, json!({"code": CODE})).await.expect_problem(429, "proof_of_work_required");
        let challenge = world.ok(&fan, &format!("GET {}/challenge", sale.path), Null).await;
        let solved = vestibule_auth::proof_of_work::solve(&challenge).expect("the challenge can be solved");
        assert_eq!(enter(99, &fan, json!({"code": CODE, "altcha": solved})).await.status, 204);
        let joined = world.post(&format!("{}/queue/entries", sale.path)).token(&fan).from(peer).send().await;
        assert!(joined.status.is_success() && joined.header("ratelimit").is_empty(), "{}", joined.status);
    }
}

#[tokio::test(start_paused = true)]
async fn buyers_who_are_asked_for_a_proof_of_work_do_not_prolong_the_throttle() {
    let world = World::new().another_gateway_configured(Gateway::with_guess_limits).with_public_url(ORIGIN);
    let sale = Presale::open(world, "fifo").await;
    let submit = async |code: &str| {
        let cookie = format!("__Host-session={}", sale.world.guest().await);
        let call = sale.world.plain("POST", &format!("{}/entry", sale.path)).header("cookie", &cookie);
        let call = call.header("origin", ORIGIN).header("content-type", "application/x-www-form-urlencoded");
        call.from(SCHOOL).body(format!("key=1&invitation={code}")).send().await
    };
    for _ in 0..30 {
        assert_eq!(submit("GUESS").await.status, 422);
    }
    for _ in 0..60 {
        let page = submit(CODE).await;
        assert_contains_all(
            &String::from_utf8_lossy(&page.body),
            &["we need to check your browser", CODE, "/account/sign-in?"],
        );
    }
    sale.world.advance(MINUTE / 20).await;
    assert_eq!(submit(CODE).await.status, 303);
}
