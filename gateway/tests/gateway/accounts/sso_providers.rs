//! Single sign-on through a fake issuer that answers like Okta, Entra ID, authentik and Apple.

use crate::support::World;
use crate::support::browser::Browser;
use crate::support::notifications::RelayFixture;
use aws_lc_rs::signature::{
    ECDSA_P256_SHA256_FIXED, ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair, Ed25519KeyPair, KeyPair, UnparsedPublicKey,
};
use axum::{Json, Router};
use base64::Engine;
use base64::prelude::{BASE64_STANDARD, BASE64_URL_SAFE_NO_PAD};
use http::{StatusCode, Uri};
use parking_lot::Mutex;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::sync::Arc;
use vestibule_auth::provider::{self, Attempt, Provider};

const SECRET: &str = "client_secret = 'open-sesame'";
const ANN: &str = "ann@example.org";
const BACK: &str = "/account/with/id/back";
const ATTEMPT: Attempt<'static> = Attempt { secret: "random", redirect_uri: "https://tickets.example/back" };

struct FakeIssuer {
    url: String,
    key: Ed25519KeyPair,
    /// The responses by the last segment of the path. One with an `error` has the status 401.
    responses: Arc<Mutex<Value>>,
    token_request: Arc<Mutex<String>>,
}

impl FakeIssuer {
    async fn start() -> Self {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let key = Ed25519KeyPair::generate().unwrap();
        let public_key = BASE64_URL_SAFE_NO_PAD.encode(key.public_key().as_ref());
        let responses = Arc::new(Mutex::new(json!({
            "openid-configuration": {
                "issuer": url,
                "authorization_endpoint": format!("{url}/authorize"),
                "token_endpoint": format!("{url}/token"),
                "userinfo_endpoint": format!("{url}/userinfo"),
                "jwks_uri": format!("{url}/keys"),
                "token_endpoint_auth_methods_supported": ["client_secret_post"],
            },
            "keys": {"keys": [{"kty": "OKP", "crv": "Ed25519", "x": public_key}]},
            "userinfo": {"sub": "ann"},
        })));
        let token_request = Arc::new(Mutex::new(String::new()));
        let all = responses.clone();
        let posted = token_request.clone();
        let respond = move |uri: Uri, body: String| {
            let name = uri.path().rsplit('/').next().unwrap();
            if name == "token" {
                *posted.lock() = body;
            }
            let response = all.lock()[name].clone();
            let status = if response["error"].is_null() { StatusCode::OK } else { StatusCode::UNAUTHORIZED };
            std::future::ready((status, Json(response)))
        };
        let router: Router = Router::new().fallback(respond);
        tokio::spawn(axum::serve(listener, router).into_future());
        Self { url, key, responses, token_request }
    }

    fn set(&self, name: &str, response: Value) {
        self.responses.lock()[name] = response;
    }

    fn announce(&self, field: &str, value: Value) {
        self.responses.lock()["openid-configuration"][field] = value;
    }

    fn provider(&self, path: &str, keys: &str) -> Provider {
        let settings = format!("[providers.id]\nissuer = '{}{path}'\nclient_id = 'us'\n{keys}", self.url);
        provider::read(&settings).unwrap().remove(0)
    }

    fn gateway(&self, world: &World, keys: &str) -> World {
        world.another_gateway_configured(|gateway| gateway.with_sign_in_providers(vec![self.provider("", keys)]))
    }

    /// Prepares an ID token with these further claims, and returns the parameters of the authorisation request.
    fn authorise(&self, url: &str, further: Value) -> BTreeMap<String, String> {
        let asked = parameters(url.split_once('?').unwrap().1);
        let mut claims = json!({"iss": self.url, "aud": "us", "sub": "ann", "nonce": asked["nonce"], "exp": u64::MAX});
        claims.as_object_mut().unwrap().extend(further.as_object().unwrap().clone());
        let parts = [json!({"alg": "EdDSA"}), claims];
        let message = parts.map(|part| BASE64_URL_SAFE_NO_PAD.encode(part.to_string())).join(".");
        let signature = BASE64_URL_SAFE_NO_PAD.encode(self.key.sign(message.as_bytes()).as_ref());
        self.set("token", json!({"id_token": format!("{message}.{signature}"), "access_token": "access"}));
        asked
    }

    async fn profile(&self, provider: &Provider, claims: Value) -> Result<provider::Profile, String> {
        let asked = self.authorise(&provider.begin(ATTEMPT).await.map_err(|it| it.to_string())?, claims);
        let callback = [Some(asked["state"].as_str()), Some("code"), None];
        provider.finish_with_profile(ATTEMPT, callback, 0).await.map_err(|it| it.to_string())
    }

    async fn start_login(&self, browser: &mut Browser<'_>, claims: Value) -> BTreeMap<String, String> {
        let page = browser.send_once("GET", "/account/with/id", String::new()).await;
        self.authorise(page.headers["location"].to_str().unwrap(), claims)
    }

    async fn log_in<'a>(&self, world: &'a World, claims: Value) -> Browser<'a> {
        let mut browser = Browser::new(world);
        let asked = self.start_login(&mut browser, claims).await;
        browser.open(&format!("{BACK}?code=code&state={}", asked["state"])).await;
        browser
    }
}

fn parameters(form: &str) -> BTreeMap<String, String> {
    form_urlencoded::parse(form.as_bytes()).into_owned().collect()
}

async fn account(browser: &mut Browser<'_>) -> Value {
    serde_json::from_str(&browser.send_once("GET", "/api/v1/account", String::new()).await.html).unwrap()
}

#[tokio::test]
async fn address_is_verified_only_if_the_provider_says_so_or_is_trusted() {
    let issuer = FakeIssuer::start().await;
    let none = json!({"sub": "ann"});
    let verified = |sub: &str| json!({"sub": sub, "email": ANN, "email_verified": true});
    for (case, keys, claims, userinfo, is_verified) in [
        ("Okta", "", json!({"email": ANN}), verified("ann"), true),
        ("userinfo only", "", json!({}), verified("ann"), true),
        ("userinfo of another user", "", json!({"email": ANN}), verified("bob"), false),
        ("userinfo fails", "", json!({"email": ANN}), json!({"error": "invalid_token"}), false),
        ("Entra", "", json!({"email": ANN, "xms_edov": true}), none.clone(), true),
        ("Entra with a string", "", json!({"email": ANN, "xms_edov": "1"}), none.clone(), true),
        ("Entra with another's domain", "", json!({"email": ANN, "xms_edov": false}), none.clone(), false),
        ("Entra without the claim", "", json!({"email": ANN}), none.clone(), false),
        ("authentik", "", json!({"email": ANN, "email_verified": false}), none.clone(), false),
        ("trusted", "trust_email = true", json!({"email": ANN, "email_verified": false}), none.clone(), true),
    ] {
        issuer.set("userinfo", userinfo);
        let profile = issuer.profile(&issuer.provider("", &format!("{SECRET}\n{keys}")), claims).await.unwrap();
        let expected = if is_verified { (Some(ANN), None) } else { (None, Some(ANN)) };
        assert_eq!((profile.identity.email.as_deref(), profile.unverified_email.as_deref()), expected, "{case}");
    }
}

#[tokio::test(start_paused = true)]
async fn unverified_address_is_confirmed_by_a_link() {
    let fixture = RelayFixture::open().await;
    // Requests to the issuer need a running clock.
    tokio::time::resume();
    let issuer = FakeIssuer::start().await;
    let world = issuer.gateway(&fixture.world, SECRET);
    let claims = json!({"email": ANN, "email_verified": false});
    issuer.log_in(&world, claims.clone()).await;
    let mut browser = issuer.log_in(&world, claims).await;
    tokio::time::pause();
    let before = account(&mut browser).await;
    assert!(before["email"].is_null() && before["newEmail"] == ANN, "{before}");

    // Two sign-ins have sent one email.
    let path = format!("/account/move/{}", fixture.link(ANN, "/account/move").await);
    browser.open(&path).await;
    let key = browser.page.html.split("name=\"key\" value=\"").nth(1).unwrap().split('"').next().unwrap().to_owned();
    browser.send("POST", &path, format!("key={key}")).await;
    let after = account(&mut browser).await;
    assert!(after["email"] == ANN && after["emailConfirmed"] == true, "{after}");
}

#[tokio::test]
async fn multi_tenant_users_are_keyed_by_their_tenant() {
    let issuer = FakeIssuer::start().await;
    let of = |tenant: &str| format!("{}/{tenant}/v2.0", issuer.url);
    let user = |tenant: &str| json!({"iss": of(tenant), "tid": tenant, "email": ANN, "email_verified": true});
    issuer.announce("issuer", json!(of("{tenantid}")));
    let common = issuer.provider("/common/v2.0", SECRET);

    let first = issuer.profile(&common, user("a")).await.unwrap();
    assert_eq!(first.identity.email, None, "only xms_edov verifies an address");
    let owner = json!({"iss": of("b"), "tid": "b", "email": ANN, "xms_edov": true});
    let second = issuer.profile(&common, owner).await.unwrap().identity;
    assert!(second.key != first.identity.key && second.email.as_deref() == Some(ANN));
    for claims in [json!({"iss": of("a"), "tid": "b"}), json!({"iss": of("a")}), user("{tenantid}")] {
        assert!(issuer.profile(&common, claims).await.unwrap_err().contains("wrong iss"));
    }

    let listed = issuer.provider("/organizations/v2.0", &format!("{SECRET}\ntenants = ['A']"));
    assert_eq!(issuer.profile(&listed, user("a")).await.unwrap().identity.key, first.identity.key);
    assert!(issuer.profile(&listed, user("b")).await.unwrap_err().contains("wrong tid"));
    // A provider for one tenant never accepts the template.
    assert!(issuer.profile(&issuer.provider("/a/v2.0", SECRET), user("b")).await.unwrap_err().contains("differs"));

    issuer.responses.lock()["keys"]["keys"][0]["issuer"] = json!(of("a"));
    let common = issuer.provider("/common/v2.0", SECRET);
    issuer.profile(&common, user("a")).await.unwrap();
    assert!(issuer.profile(&common, user("b")).await.unwrap_err().contains("key of another tenant"));
}

#[tokio::test]
async fn apple_posts_its_callback_and_gets_a_signed_secret() {
    let issuer = FakeIssuer::start().await;
    issuer.announce("scopes_supported", json!(["openid", "email", "name"]));
    let key = EcdsaKeyPair::generate(&ECDSA_P256_SHA256_FIXED_SIGNING).unwrap();
    let pem = BASE64_STANDARD.encode(key.to_pkcs8v1().unwrap().as_ref());
    let pem = format!("-----BEGIN PRIVATE KEY-----\n{pem}\n-----END PRIVATE KEY-----\n");
    let world = issuer.gateway(&World::new(), &format!("team_id = 'TEAM'\nkey_id = 'KEY'\nprivate_key = {pem:?}"));

    let mut browser = Browser::new(&world);
    let asked = issuer.start_login(&mut browser, json!({"email": ANN, "email_verified": "true"})).await;
    assert_eq!([&asked["scope"], &asked["response_mode"]], ["openid email name", "form_post"]);
    // The POST is cross-site, so it has no cookies.
    let form = format!(r#"code=code&state={}&user={{"name":{{"firstName":"Ann","lastName":"Lee"}}}}"#, asked["state"]);
    let post =
        world.plain("POST", BACK).header("origin", "https://apple.example").header("sec-fetch-site", "cross-site");
    let posted = post.header("content-type", "application/x-www-form-urlencoded").body(form).send().await;
    assert!(posted.status == 303 && !posted.headers.contains_key("set-cookie"));
    let location = posted.headers["location"].to_str().unwrap();
    assert_eq!(Browser::new(&world).open(location).await.status, 403, "another browser cannot use the callback");
    browser.open(location).await;
    let account = account(&mut browser).await;
    assert_eq!([&account["email"], &account["name"]], [ANN, "Ann Lee"], "{account}");

    let secret = parameters(&issuer.token_request.lock())["client_secret"].clone();
    let (message, signature) = secret.rsplit_once('.').unwrap();
    let decode = |part: &str| BASE64_URL_SAFE_NO_PAD.decode(part).unwrap();
    let public_key = UnparsedPublicKey::new(&ECDSA_P256_SHA256_FIXED, key.public_key().as_ref());
    public_key.verify(message.as_bytes(), &decode(signature)).unwrap();
    let parts: Vec<Value> = message.split('.').map(|part| serde_json::from_slice(&decode(part)).unwrap()).collect();
    assert_eq!(parts[0], json!({"alg": "ES256", "kid": "KEY"}));
    assert_eq!([&parts[1]["iss"], &parts[1]["sub"], &parts[1]["aud"]], ["TEAM", "us", issuer.url.as_str()]);
}

#[tokio::test]
async fn failures_carry_the_providers_reason_without_the_secret() {
    let issuer = FakeIssuer::start().await;
    let provider = issuer.provider("", SECRET);
    let asked = issuer.authorise(&provider.begin(ATTEMPT).await.unwrap(), json!({}));
    let description = "AADSTS7000222: open-sesame has expired.\r\nTrace ID: 1";
    issuer.set("token", json!({"error": "invalid_client", "error_description": description}));
    let failure = provider.finish(ATTEMPT, [Some(asked["state"].as_str()), Some("code"), None], 0).await.unwrap_err();
    let reason = "401 invalid_client: AADSTS7000222: (secret) has expired.  Trace ID: 1";
    assert!(failure.to_string().ends_with(reason), "{failure}");

    // authentik without a signing key.
    issuer.set("keys", json!({}));
    let failure = issuer.provider("", SECRET).begin(ATTEMPT).await.unwrap_err();
    assert!(failure.to_string().contains("publishes no signing key"), "{failure}");
}

#[tokio::test(start_paused = true)]
async fn provider_cannot_take_an_address_that_a_release_stored_as_typed() {
    let fixture = RelayFixture::open().await;
    let stored = "Иван.Петров@example.org";
    super::email_addresses::register_as_typed(&fixture, stored).await;
    // The issuer needs a running clock.
    tokio::time::resume();
    let issuer = FakeIssuer::start().await;
    let world = issuer.gateway(&fixture.world, SECRET);
    let verified = json!({"email": stored, "email_verified": true});
    assert!(issuer.log_in(&world, verified.clone()).await.page.contains("This account already exists"));

    // An account that exists without an address does not get this one later either.
    issuer.log_in(&world, json!({})).await;
    let later = account(&mut issuer.log_in(&world, verified).await).await;
    assert!(later["userId"].is_string() && later["email"].is_null(), "{later}");
}
