//! Single sign-on through a real OpenID Connect issuer and a fake GitHub, and Vestibule as an identity provider for API
//! clients.

use crate::support::World;
use crate::support::browser::Browser;
use crate::support::identity::PASSWORD;
use crate::support::notifications::{RelayFixture, assert_contains_all};
use crate::support::shop::{SITE, text};
use axum::routing::{get, post};
use axum::{Json, Router};
use jsonwebtoken::jwk::JwkSet;
use jsonwebtoken::{Algorithm, DecodingKey, Validation};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use vestibule_auth::provider::{self, challenge_of};
use vestibule_servers::Issuer;

fn with_providers(world: &World, settings: &str) -> World {
    world.another_gateway_configured(|gateway| gateway.with_sign_in_providers(provider::read(settings).unwrap()))
}

fn parameters(url: &str) -> BTreeMap<String, String> {
    form_urlencoded::parse(url.rsplit('?').next().unwrap().as_bytes()).into_owned().collect()
}

/// Starts a login and returns the provider's authorisation URL.
async fn start_login(browser: &mut Browser<'_>, name: &str) -> String {
    let page = browser.send_once("GET", &format!("/account/with/{name}"), String::new()).await;
    page.headers.get("location").unwrap_or_else(|| panic!("{}", page.html)).to_str().unwrap().to_owned()
}

/// A new browser that has signed in at the issuer and followed the callback.
async fn log_in_at_issuer<'a>(world: &'a World, issuer: &Issuer, name: &str, subject: &str) -> Browser<'a> {
    let mut browser = Browser::new(world);
    let back = issuer.sign_in(&start_login(&mut browser, name).await, subject).await;
    browser.open(back.strip_prefix(SITE).unwrap()).await;
    browser
}

async fn account(browser: &mut Browser<'_>) -> Value {
    serde_json::from_str(&browser.send_once("GET", "/api/v1/account", String::new()).await.html).unwrap()
}

async fn by_password<'a>(world: &'a World, email: &str) -> Browser<'a> {
    let mut browser = Browser::new(world);
    browser.open("/account/sign-in").await;
    send(&mut browser, &[("email", email), ("password", PASSWORD)]).await;
    browser
}

/// Submits a form to the current page's URL.
async fn send(browser: &mut Browser<'_>, typed: &[(&str, &str)]) {
    let key = browser.page.html.split("name=\"key\" value=\"").nth(1).unwrap().split('"').next().unwrap();
    let body = form_urlencoded::Serializer::new(String::new()).append_pair("key", key).extend_pairs(typed).finish();
    browser.send("POST", &browser.path.clone(), body).await;
}

#[tokio::test(start_paused = true)]
#[ignore = "needs oidc-provider: just integration"]
async fn buyers_and_staff_sign_in_at_a_real_issuer() {
    let fixture = RelayFixture::open().await;
    let bob = fixture.person("bob@example.org").await;
    let staff = fixture.world.organizer().await;
    fixture.world.ok(&staff, "POST /invitations", json!({"email": "bob@example.org", "role": "staff"})).await;
    let invitation = json!({"token": fixture.link("bob@example.org", "/invitations").await});
    fixture.world.ok(&bob.token, "POST /account/memberships", invitation).await;
    // The issuer needs a running clock.
    tokio::time::resume();
    let back = ["club", "house"].map(|name| format!("{SITE}/account/with/{name}/back"));
    let Some(issuer) = Issuer::start(&back).await else { return };
    let client = issuer.settings();
    let organisation = fixture.organisation_id().await;
    let settings = format!(
        "[providers.club]\n{client}[providers.house]\n{client}organisation = '{organisation}'\ntwo_factors = true"
    );
    let world = with_providers(&fixture.world, &settings);
    let other = with_providers(&fixture.world, &settings);

    // The callback works on any gateway, but only once and only in the browser that started the login.
    let mut ann = Browser::new(&world);
    let mut stranger = Browser::new(&world);
    let back = issuer.sign_in(&start_login(&mut ann, "club").await, "ann").await;
    let back = back.strip_prefix(SITE).unwrap();
    start_login(&mut stranger, "club").await;
    assert_contains_all(&stranger.open(back).await.html, &["We couldn’t sign you in"]);
    assert_contains_all(
        &ann.at(&world).open(&back.replace("iss=http", "iss=https")).await.html,
        &["We couldn’t sign you in"],
    );
    let mut there = ann.at(&other);
    there.open(back).await;
    let first = account(&mut there).await;
    assert_eq!((&first["email"], &first["emailConfirmed"]), (&json!("ann@example.org"), &json!(true)), "{first}");
    assert_contains_all(&ann.open(back).await.html, &["We couldn’t sign you in"]);

    // Accounts are identified by issuer and subject, never by email address.
    assert_eq!(account(&mut log_in_at_issuer(&world, &issuer, "club", "ann").await).await["userId"], first["userId"]);
    assert_contains_all(
        &log_in_at_issuer(&world, &issuer, "club", "ann-2").await.page.html,
        &["This account already exists"],
    );
    let unverified = account(&mut log_in_at_issuer(&world, &issuer, "club", "unverified").await).await;
    assert!(unverified["userId"].is_string() && unverified["email"].is_null(), "{unverified}");

    // A sale restricted to this provider's users.
    let show = world.open_sale("fifo").await;
    let gate = json!({"admits": "provider", "provider": "club"});
    world.ok(&world.organizer().await, &format!("PATCH /showtimes/{show}/entry"), gate).await;
    assert_eq!(world.result(&bob.token, &format!("POST /showtimes/{show}/queue/entries")).await, "not_eligible");
    let page = format!("/showtimes/{show}");
    there.open(&page).await;
    there.submit(&format!("{page}/join"), &[]).await;
    assert!(!there.path.ends_with("/entry") && there.page.status == 200, "{}", there.page.html);

    // An organisation's provider signs in only members who have linked it to their account.
    for subject in ["ann", "bob"] {
        assert_contains_all(
            &log_in_at_issuer(&world, &issuer, "house", subject).await.page.html,
            &["You are not in a team"],
        );
    }
    let mut browser = by_password(&world, "bob@example.org").await;
    browser.open("/account").await;
    send(&mut browser, &[("do", "link"), ("id", "house")]).await;
    let back = issuer.sign_in(&browser.page.link("http://127.0.0.1"), "bob").await;
    browser.open(back.strip_prefix(SITE).unwrap()).await;
    log_in_at_issuer(&world, &issuer, "house", "bob").await.open("/account/work").await.expect(200, "evenings");
}

#[tokio::test]
async fn github_login_reads_identity_from_api() {
    // The fake uses the PKCE challenge as its authorisation code, so it needs no state.
    let token = async |body: String| {
        let form = parameters(&body);
        let is_right = form["code"] == challenge_of(&form["code_verifier"]) && form["client_secret"] == "secret";
        Json(if is_right { json!({"access_token": "gho_1"}) } else { json!({"error": "bad_verification_code"}) })
    };
    let answer = |body: Value| {
        get(move |headers: http::HeaderMap| async move {
            assert!(headers["authorization"] == "Bearer gho_1" && headers.contains_key("user-agent"));
            Json(body)
        })
    };
    let emails = [("old@example.org", false), ("ann@example.org", true)];
    let emails = emails.map(|(email, primary)| json!({"email": email, "primary": primary, "verified": true}));
    let github = Router::new()
        .route("/login/oauth/access_token", post(token))
        .route("/api/v3/user", answer(json!({"id": 7, "login": "ann", "name": null, "email": null})))
        .route("/api/v3/user/emails", answer(json!(emails)));
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    tokio::spawn(axum::serve(listener, github).into_future());
    let settings =
        format!("[providers.hub]\ngithub = true\nissuer = '{url}'\nclient_id = 'id'\nclient_secret = 'secret'");
    let world = with_providers(&World::new(), &settings);

    let mut browser = Browser::new(&world);
    let asked = parameters(&start_login(&mut browser, "hub").await);
    let back = |code: &str| format!("/account/with/hub/back?state={}&code={code}", asked["state"]);
    assert_contains_all(&browser.at(&world).open(&back("wrong")).await.html, &["We couldn’t sign you in"]);
    browser.open(&back(&asked["code_challenge"])).await;
    let account = account(&mut browser).await;
    assert_eq!([&account["email"], &account["name"]], ["ann@example.org", "ann"], "{account}");
}

#[tokio::test(start_paused = true)]
async fn client_redeems_code_once_for_verifiable_identity() {
    const BACK: &str = "https://shop.example/back";
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let ann = fixture.person("ann@example.org").await;
    let (id, key) = fixture.api_key(json!({"scopes": ["openid"], "redirectUris": [BACK]})).await;
    let found = world.plain("GET", "/.well-known/openid-configuration").send().await.json();
    let path = |name: &str| text(&found[name]).strip_prefix(SITE).unwrap().to_owned();
    let request = |back: &str| {
        let path = path("authorization_endpoint");
        let challenge = challenge_of("verifier");
        format!(
            "{path}?response_type=code&scope=openid+email&client_id={id}&redirect_uri={back}&state=s&nonce=n\
             &code_challenge={challenge}&code_challenge_method=S256"
        )
    };
    let mut browser = by_password(world, "ann@example.org").await;
    assert!((400..500).contains(&browser.open(&request(&format!("{BACK}/"))).await.status));
    browser.open(&request(BACK)).await;
    send(&mut browser, &[]).await;
    let back = parameters(&browser.page.link(BACK));
    assert_eq!([&back["state"], &back["iss"]], ["s", SITE]);

    let exchange = async |verifier: &str| {
        let form = format!(
            "grant_type=authorization_code&client_id={id}&client_secret={key}&redirect_uri={BACK}&code={}&code_verifier={verifier}",
            back["code"]
        );
        let call = world.plain("POST", &path("token_endpoint"));
        call.header("content-type", "application/x-www-form-urlencoded").body(form).send().await.json()
    };
    let wrong = exchange("other").await;
    let tokens = exchange("verifier").await;
    let again = exchange("verifier").await;
    assert_eq!([&wrong["error"], &again["error"]], ["invalid_grant"; 2]);

    let keys: JwkSet = serde_json::from_value(world.plain("GET", &path("jwks_uri")).send().await.json()).unwrap();
    let id_token = text(&tokens["id_token"]);
    let mut rules = Validation::new(Algorithm::RS256);
    let signer = keys.find(&jsonwebtoken::decode_header(&id_token).unwrap().kid.unwrap()).unwrap();
    rules.set_audience(&[&id]);
    rules.set_issuer(&[SITE]);
    rules.validate_exp = false;
    let claims =
        jsonwebtoken::decode::<Value>(&id_token, &DecodingKey::from_jwk(signer).unwrap(), &rules).unwrap().claims;
    assert_eq!([&claims["sub"], &claims["nonce"], &claims["email"]], [&*ann.id, "n", "ann@example.org"]);
    let access = text(&tokens["access_token"]);
    assert_eq!(world.ok(&access, "GET /auth/userinfo", Value::Null).await["sub"], ann.id);
    for token in [&access, &id_token] {
        assert_eq!(world.result(token, "GET /account").await, "invalid_token");
    }
}
