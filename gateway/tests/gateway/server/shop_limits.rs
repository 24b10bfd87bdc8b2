//! Fixed limits, and the quotas of a shop's server.

use crate::support::notifications::{Receiver, RelayFixture};
use crate::support::shop::{MINUTE, SECOND, text};
use crate::support::{TestResponse, World, eur, venue};
use http::StatusCode;
use serde_json::{Value, Value::Null, json};

const SERVER: &str = "203.0.113.9";

#[track_caller]
fn assert_fixed_limit(response: TestResponse, max: u32, remedy: &str) {
    assert_eq!(response.header("retry-after"), "");
    let problem = response.expect_problem(409, "limit_reached");
    let detail = text(&problem["detail"]);
    assert!(problem["max"] == max && detail.contains(&format!(" {max} ")) && detail.contains(remedy), "{problem}");
}

#[tokio::test(start_paused = true)]
async fn fixed_limits_answer_409_with_number_and_remedy() {
    let fixture = RelayFixture::open().await;
    let hook = Receiver::start().await.url("/shop");
    let exceed = async |max: u32, method: &str, path: &str, body: &dyn Fn(i64) -> Value| {
        for number in 0..max {
            let response = fixture.staff(method, path, body(number.into())).await;
            assert!(response.status.is_success(), "{path} {number}: {}", response.line());
        }
        fixture.staff(method, path, body(max.into())).await
    };
    let of_showtime = |rest: &str| format!("/showtimes/{}/{rest}", fixture.showtime);

    let endpoint = |_| json!({"url": hook, "events": ["waitlist.*"]});
    assert_fixed_limit(exceed(10, "POST", "/webhook-endpoints", &endpoint).await, 10, "remove one");
    let key = |_| json!({"name": "Shop", "scopes": ["orders"], "expiresAt": "2027-01-01T00:00:00Z"});
    assert_fixed_limit(exceed(50, "POST", "/api-keys", &key).await, 50, "delete one");
    let message = |number| json!({"subject": format!("News {number}"), "text": "Hello"});
    assert_fixed_limit(exceed(20, "POST", &of_showtime("messages"), &message).await, 20, "guest list");
    let prices = |number| json!({"prices": {"Stalls": eur(100 + number)}});
    assert_fixed_limit(exceed(100, "PATCH", &of_showtime("prices"), &prices).await, 100, "replace the showtime");
}

/// A write from the shop's address.
async fn post(world: &World, token: &str, path: &str, body: Value) -> TestResponse {
    let key = vestibule_cluster::seams::IdSource::draw(&*world.ids).to_string();
    let call = world.plain("POST", &format!("/api/v1{path}")).token(token).key(&key).from(SERVER);
    if body.is_null() { call.send().await } else { call.json(body).send().await }
}

#[tokio::test(start_paused = true)]
async fn purchase_of_a_vouched_buyer_does_not_count_against_the_address() {
    let fixture = RelayFixture::without_relay().await;
    let showtime = fixture.world.showtime(json!({"method": "fifo", "opensAt": "2026-11-20T09:00:00Z"})).await;
    let (_, key) = fixture.api_key(json!({"scopes": ["buyers"]})).await;
    let world = fixture.world.another_gateway().with_rate_limit(10, &[]);
    let use_up_address = async || world.post("/auth/guest").from(SERVER).send().await.status;
    assert_eq!(use_up_address().await, 201);

    let vouched = post(&world, &key, "/buyers", json!({"subject": "customer-42"})).await;
    assert_eq!(vouched.header("ratelimit"), "");
    let access = text(&vouched.expect(StatusCode::CREATED)["accessToken"]);
    let entries = format!("/showtimes/{showtime}/queue/entries");
    let ticket = post(&world, &access, &entries, Null).await.expect(StatusCode::CREATED);
    world.advance(SECOND).await;
    let claim = format!("{entries}/{}/claim", text(&ticket["ticketId"]));
    let claimed = post(&world, &text(&ticket["ticketToken"]), &claim, Null).await.expect(StatusCode::OK);
    let admission = text(&claimed["admissionToken"]);
    let holds = format!("/showtimes/{showtime}/holds");
    let hold = post(&world, &admission, &holds, json!({"seats": ["Stalls-A-1"]})).await.expect(StatusCode::CREATED);
    let order = json!({"holdId": hold["holdId"], "email": "ann@example.org"});
    post(&world, &access, "/orders", order).await.expect(StatusCode::CREATED);
    assert_eq!(use_up_address().await, 429);
}

#[tokio::test(start_paused = true)]
async fn invalid_credentials_and_sign_ins_count_against_the_address() {
    let fixture = RelayFixture::without_relay().await;
    let (id, key) = fixture.api_key(json!({"scopes": ["buyers"]})).await;
    let world = fixture.world.another_gateway().with_rate_limit(10, &[]);
    let guest = fixture.world.guest().await;
    let vouch = async |token: &str| post(&world, token, "/buyers", json!({"subject": "customer-42"})).await;
    let buyer = text(&vouch(&key).await.expect(StatusCode::CREATED)["accessToken"]);
    let damaged = |secret: &str| format!("{}BBBB", &secret[..secret.len() - 4]);
    for (token, first) in [(damaged(&key), 401), (damaged(&buyer), 401), ("vst_x".to_owned(), 401), (guest, 403)] {
        assert_eq!([vouch(&token).await.status, vouch(&token).await.status], [first, 429], "{token}");
        assert_eq!(vouch(&key).await.status, 201);
        world.advance(MINUTE).await;
    }

    let login = json!({"email": "ann@example.org", "password": "a wrong guess"});
    assert_eq!(post(&world, &buyer, "/auth/login", login.clone()).await.status, 401);
    assert_eq!(post(&world, &buyer, "/auth/login", login).await.status, 429);

    fixture.staff("DELETE", &format!("/api-keys/{id}"), Null).await.expect(StatusCode::NO_CONTENT);
    world.advance(MINUTE).await;
    assert_eq!([vouch(&key).await.status, vouch(&key).await.status], [401, 429]);
}

#[tokio::test(start_paused = true)]
async fn shop_is_not_exempt_when_it_creates_guests_or_joins_a_foreign_queue() {
    let fixture = RelayFixture::without_relay().await;
    let sale = json!({"method": "fifo", "opensAt": "2026-11-20T09:00:00Z"});
    let prices = json!({"Stalls": eur(5_000), "Circle": eur(2_500)});
    let foreign = fixture.world.showtime_of("Another Theatre", venue(), sale, prices).await;
    let (_, key) = fixture.api_key(json!({"scopes": ["buyers"]})).await;
    let world = fixture.world.another_gateway().with_rate_limit(10, &[]);
    let vouched = post(&world, &key, "/buyers", json!({"subject": "customer-42"})).await;
    let buyer = text(&vouched.expect(StatusCode::CREATED)["accessToken"]);
    let entries = format!("/showtimes/{foreign}/queue/entries");
    // The first request loads the showtime, and the second uses up the address's quota.
    post(&world, &buyer, &entries, Null).await.expect(StatusCode::CREATED);
    post(&world, &buyer, "/auth/guest", Null).await;

    for path in ["/auth/guest", "/auth/register", &entries, &entries.replace('_', "%5F")] {
        assert_eq!(post(&world, &buyer, path, Null).await.status, 429, "{path}");
    }
    assert_eq!(post(&world, &key, "/auth/guest", Null).await.status, 429);
    assert_eq!(world.plain("POST", "/account/register").token(&buyer).from(SERVER).send().await.status, 429);
    assert_eq!(post(&world, &key, "/buyers", json!({"subject": "customer-43"})).await.status, 201);
}
