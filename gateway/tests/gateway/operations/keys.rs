//! Key rotation, and the operator key.

use crate::support::browser::Browser;
use crate::support::notifications::RelayFixture;
use crate::support::shop::{DAY, MINUTE, SECOND, SITE, text};
use crate::support::{START, keys};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64;
use serde_json::{Value, Value::Null, json};
use vestibule_gateway::OldKeys;

/// Forges an access token with the keys available on a compromised gateway.
fn forged(mut claims: Value) -> String {
    let usual = json!({"iss": "https://vestibule.local", "aud": "vestibule", "sub": "user_00000000000000000000000009", "jti": "1", "exp": START / 1_000 + 600, "nbf": 0, "iat": START / 1_000});
    usual
        .as_object()
        .unwrap()
        .iter()
        .for_each(|(name, value)| _ = claims.as_object_mut().unwrap().entry(name).or_insert(value.clone()));
    let message =
        [json!({"alg": "RS256", "kid": "rs-test"}), claims].map(|part| BASE64.encode(part.to_string())).join(".");
    let pair = aws_lc_rs::signature::RsaKeyPair::from_pkcs8(&keys()[0].der).unwrap();
    let mut signature = [0; 256];
    pair.sign(
        &aws_lc_rs::signature::RSA_PKCS1_SHA256,
        &aws_lc_rs::rand::SystemRandom::new(),
        message.as_bytes(),
        &mut signature,
    )
    .unwrap();
    format!("{message}.{}", BASE64.encode(signature))
}

#[tokio::test(start_paused = true)]
async fn gateway_keys_cannot_sign_operator_tokens() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let list = "GET /admin/organisations";
    assert_eq!(world.result(&forged(json!({"role": "admin"})), list).await, "200", "no operator key exists yet");
    assert_eq!(world.result(&world.gateway.admin_token().await.unwrap(), list).await, "200");
    assert_eq!(world.result(&forged(json!({"role": "admin"})), list).await, "invalid_token");
    assert_eq!(world.result(&forged(json!({"role": "admin", "sid": "1"})), list).await, "session_over");
    let of_organisation = forged(json!({"role": "admin", "org": fixture.organisation_id().await}));
    assert_eq!(
        [world.result(&of_organisation, list).await, world.result(&of_organisation, "GET /venues").await],
        ["wrong_role", "200"]
    );

    let link = world.gateway.admin_sign_in_link(MINUTE).await.unwrap();
    let mut browser = Browser::new(world);
    let path = link.strip_prefix(SITE).unwrap();
    browser.open(path).await;
    assert_eq!(browser.send_once("POST", path, browser.fill(path, &[])).await.status, 303);
    assert_eq!(browser.send_once("GET", "/api/v1/admin/organisations", String::new()).await.status, 200);
}

#[tokio::test(start_paused = true)]
async fn compromised_key_rotation_keeps_only_positions_codes_and_passes() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let other = fixture.world.another_gateway();
    let show = world.open_sale("fifo").await;
    let ann = fixture.person("ann@example.org").await;
    let staff = world.organizer().await;
    let operator = world.gateway.admin_token().await.unwrap();
    let order = fixture.sold("A-1").await;
    let blocks = json!({"seats": ["Stalls-A-2"], "reason": "press", "channel": "press"});
    world.ok(&staff, &format!("POST /showtimes/{}/blocks", fixture.showtime), blocks).await;
    let code = world.ok(&staff, &format!("POST /showtimes/{}/channels/press/codes", fixture.showtime), json!({})).await
        ["code"]
        .take();
    let joined = other.ok(&order.token, &format!("POST /showtimes/{show}/queue/entries"), Null).await;
    let place = format!("GET /showtimes/{show}/queue/entries/{}", text(&joined["ticketId"]));
    let passes = format!("GET /orders/{}/passes", order.id);
    let printed = other.ok(&order.token, &passes, Null).await;
    let results = async || {
        let tokens = [
            (&staff, "GET /venues"),
            (&operator, "GET /admin/organisations"),
            (&ann.token, "GET /account"),
            (&order.token, &place),
            (&text(&joined["ticketToken"]), &place),
        ];
        futures::future::join_all(tokens.map(|(token, call)| other.result(token, call))).await.join(" ")
    };

    world.gateway.rotate_keys(OldKeys::Overlap).await.unwrap();
    assert_eq!(
        other.result(&world.guest().await, &format!("POST /showtimes/{show}/queue/entries")).await,
        "201",
        "a new key is accepted immediately"
    );
    assert_eq!(results().await, "200 200 200 200 200");

    world.gateway.rotate_keys(OldKeys::Retire).await.unwrap();
    world.advance(5 * SECOND).await;
    assert_eq!(results().await, "invalid_token invalid_token invalid_token 200 200");
    assert_eq!(other.ok(&order.token, &passes, Null).await, printed);
    other
        .ok(
            &world.guest().await,
            &format!("POST /showtimes/{}/holds", fixture.showtime),
            json!({"seats": ["Stalls-A-2"], "code": code}),
        )
        .await;
    other.ok("", "POST /auth/refresh", json!({"refreshToken": ann.refresh})).await;
    assert_eq!(other.result(&forged(json!({"role": "guest", "sub": ann.id})), &place).await, "invalid_token");
    assert!(
        !String::from_utf8_lossy(&other.plain("GET", "/.well-known/jwks.json").send().await.body).contains("rs-test")
    );

    world.gateway.rotate_keys(OldKeys::Drop).await.unwrap();
    assert_eq!(world.result(&order.token, &place).await, "invalid_token");
}

#[tokio::test(start_paused = true)]
async fn old_keys_rotate_and_cookies_are_reissued() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    world.gateway.rotate_keys(OldKeys::Overlap).await.unwrap();
    let path = format!("/showtimes/{}", world.open_sale("fifo").await);
    let mut browser = Browser::new(world);
    browser.open(&path).await;
    browser.submit(&format!("{path}/join"), &[]).await;
    let before = browser.cookies["__Host-session"].clone();
    let ticket = world.post(&format!("{path}/queue/entries")).token(&before).send().await.json();
    let ticket = ticket["ticketId"].as_str().unwrap();
    for (days, has_turned) in [(59, false), (1, true), (0, false)] {
        world.jump(days * DAY);
        assert_eq!(world.gateway.mind_keys(Some(60 * DAY)).await.unwrap(), has_turned);
    }
    browser.open("/tickets").await;
    let key_of = |cookie: &str| cookie.split('.').nth(1).unwrap().to_owned();
    let after = &browser.cookies["__Host-session"];
    assert_ne!(key_of(&before), key_of(after));
    world.get(&format!("{path}/queue/entries/{ticket}")).token(after).send().await.expect(http::StatusCode::OK);
}
