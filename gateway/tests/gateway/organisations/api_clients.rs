//! API keys, OAuth 2 and OpenID Connect for API clients.

use crate::support::notifications::RelayFixture;
use crate::support::shop::{DAY, SECOND, SITE, text};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use serde_json::{Value::Null, json};

#[tokio::test(start_paused = true)]
async fn api_key_grants_its_scopes_until_it_ends() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let other = fixture.world.another_gateway();
    let elsewhere = world.showtime(json!({})).await;
    let (id, key) = fixture.api_key(json!({"scopes": ["reports"], "showtimeIds": [fixture.showtime]})).await;
    let report = format!("GET /showtimes/{}/report", fixture.showtime);
    assert_eq!(other.result(&key, &report).await, "200");
    for call in [
        &format!("GET /showtimes/{elsewhere}/report"),
        "GET /figures",
        "GET /orders",
        "GET /api-keys",
        "GET /members",
        "GET /account",
    ] {
        assert_eq!(other.result(&key, call).await, "wrong_role", "{call}");
    }
    assert_eq!(other.result(&format!("{}BBBB", &key[..key.len() - 4]), &report).await, "invalid_token");
    let shown = world.ok(&world.organizer().await, &format!("GET /api-keys/{id}"), Null).await;
    assert!(shown["lastUsedAt"].is_string() && shown.get("key").is_none(), "{shown}");
    for (scopes, end) in [("team", "2027-01-01T00:00:00Z"), ("sales", "2028-01-01T00:00:00Z")] {
        let body = json!({"name": "Too much", "scopes": [scopes], "expiresAt": end});
        world.api(&world.organizer().await, "POST /api-keys", body).await.expect_problem(422, "out_of_bounds");
    }

    let (_, lasting) = fixture.api_key(json!({"scopes": ["reports"]})).await;
    world.ok(&world.organizer().await, &format!("DELETE /api-keys/{id}"), Null).await;
    world.advance(2 * SECOND).await;
    assert_eq!([other.result(&key, &report).await, other.result(&lasting, &report).await], ["invalid_token", "200"]);
    world.jump(50 * DAY);
    assert_eq!(other.result(&lasting, &report).await, "invalid_token");
}

#[tokio::test(start_paused = true)]
async fn client_discovers_token_endpoint_and_gets_key_scopes() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let (id, key) = fixture.api_key(json!({"scopes": ["reports", "orders"]})).await;
    let found = world.plain("GET", "/.well-known/openid-configuration").send().await.json();
    assert_eq!(found["issuer"], SITE);
    let request = async |secret: &str, form: &'static str| {
        let call = world.plain("POST", text(&found["token_endpoint"]).strip_prefix(SITE).unwrap());
        let call = call.header("authorization", &format!("Basic {}", BASE64_STANDARD.encode(format!("{id}:{secret}"))));
        call.header("content-type", "application/x-www-form-urlencoded").body(form).send().await.json()
    };
    let wrong = [
        (&key[1..], "grant_type=client_credentials"),
        (&key, "grant_type=password"),
        (&key, "grant_type=client_credentials&scope=money"),
        (&key, "grant_type=authorization_code&code=x"),
    ];
    for ((secret, form), error) in
        wrong.into_iter().zip(["invalid_client", "unsupported_grant_type", "invalid_scope", "invalid_grant"])
    {
        assert_eq!(request(secret, form).await["error"], error);
    }
    let token = text(&request(&key, "grant_type=client_credentials&scope=orders").await["access_token"]);
    assert_eq!(jsonwebtoken::dangerous::insecure_decode::<serde_json::Value>(&token).unwrap().claims["iss"], SITE);
    // The second gateway has no public URL configured.
    let other = world.another_gateway();
    assert_eq!(
        [other.result(&token, "GET /orders").await, other.result(&token, "GET /figures").await],
        ["200", "wrong_role"]
    );
    world.ok(&world.organizer().await, &format!("DELETE /api-keys/{id}"), Null).await;
    assert_eq!(world.result(&token, "GET /orders").await, "invalid_token");
}
