//! JWT validation, and the signing keys that all gateways share.

use crate::support;
use crate::support::{START, World, keys};
use aws_lc_rs::rsa::KeySize;
use aws_lc_rs::signature::{
    ED25519, Ed25519KeyPair, KeyPair, RSA_PKCS1_SHA256, RSA_PKCS1_SHA512, RsaKeyPair, UnparsedPublicKey,
};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64;
use http::StatusCode;
use jsonwebtoken::{Algorithm, DecodingKey, Validation};
use serde_json::{Value, json};
use std::time::Duration;
use vestibule_cluster::Cluster;
use vestibule_engine::{Directory, DirectoryCommand, Envelope, GroupId, RotateTokenKey, TokenKey};
use vestibule_gateway::GatewayConfig;

const NOW: u64 = START / 1_000;
const USER: &str = "user_00000000000000000000000009";

fn rsa_sign(key: &RsaKeyPair, message: &[u8], sha512: bool) -> Vec<u8> {
    let mut signature = vec![0; key.public_modulus_len()];
    let padding: &'static dyn aws_lc_rs::signature::RsaEncoding =
        if sha512 { &RSA_PKCS1_SHA512 } else { &RSA_PKCS1_SHA256 };
    key.sign(padding, &aws_lc_rs::rand::SystemRandom::new(), message, &mut signature).unwrap();
    signature
}

fn rsa() -> RsaKeyPair {
    RsaKeyPair::from_pkcs8(&keys()[0].der).unwrap()
}

fn ed() -> Ed25519KeyPair {
    Ed25519KeyPair::from_pkcs8_maybe_unchecked(&keys()[1].der).unwrap()
}

fn message(header: &str, claims: &str) -> String {
    format!("{}.{}", BASE64.encode(header), BASE64.encode(claims))
}

fn signed(message: &str, signature: &[u8]) -> String {
    format!("{message}.{}", BASE64.encode(signature))
}

/// Builds an access token from this header and these claims, always signed with our key.
fn access(header: &str, claims: &str) -> String {
    let message = message(header, claims);
    let signature = rsa_sign(&rsa(), message.as_bytes(), false);
    signed(&message, &signature)
}

fn header() -> Value {
    json!({"alg": "RS256", "kid": "rs-test", "typ": "JWT"})
}

fn claims() -> Value {
    json!({
        "iss": "https://vestibule.local", "aud": "vestibule", "sub": USER, "jti": "1", "role": "guest",
        "exp": NOW + 600, "nbf": NOW, "iat": NOW,
    })
}

/// The value with one member replaced or removed.
fn with(mut value: Value, name: &str, member: Option<Value>) -> Value {
    let object = value.as_object_mut().unwrap();
    match member {
        Some(member) => object.insert(name.to_owned(), member),
        None => object.remove(name),
    };
    value
}

#[tokio::test(start_paused = true)]
async fn invalid_tokens_are_rejected() {
    let world = World::new();
    let showtime = world.showtime(json!({"opensAt": "2026-11-20T09:00:00Z"})).await;
    let path = format!("/showtimes/{showtime}/queue/entries");
    let good = access(&header().to_string(), &claims().to_string());
    world.post(&path).token(&good).send().await.expect(StatusCode::CREATED);
    // A newer gateway may add claims. They are ignored here.
    let newer = access(&header().to_string(), &with(claims(), "admin", Some(true.into())).to_string());
    world.post(&path).token(&newer).send().await.expect(StatusCode::OK);
    world.post("/events").token(&newer).json(json!({"title": "Mine"})).send().await.expect_problem(403, "wrong_role");

    let mut bad: Vec<(String, String)> = Vec::new();
    let mut add = |what: &str, token: String| bad.push((what.to_owned(), token));
    let plain = claims().to_string();

    for none in ["none", "None", "NONE", "nOnE", ""] {
        let header = with(header(), "alg", Some(none.into())).to_string();
        add(&format!("alg {none:?}, unsigned"), message(&header, &plain) + ".");
        add(&format!("alg {none:?}, signed"), access(&header, &plain));
        add(&format!("alg {none:?}, no kid"), access(&json!({"alg": none}).to_string(), &plain));
    }
    // Algorithm confusion: our public key used as an HMAC secret.
    let public = rsa().public_key().as_ref().to_vec();
    for secret in [public.clone(), BASE64.encode(&public).into_bytes()] {
        let header = with(header(), "alg", Some("HS256".into())).to_string();
        let message = message(&header, &plain);
        let key = aws_lc_rs::hmac::Key::new(aws_lc_rs::hmac::HMAC_SHA256, &secret);
        let tag = aws_lc_rs::hmac::sign(&key, message.as_bytes());
        add("HS256 with our public key", signed(&message, tag.as_ref()));
    }
    for alg in ["RS384", "RS512", "PS256", "ES256", "EdDSA", "rs256", "RS256 "] {
        let header = with(header(), "alg", Some(alg.into())).to_string();
        add(&format!("alg {alg} over RS256"), access(&header, &plain));
        let message = message(&header, &plain);
        let signature = rsa_sign(&rsa(), message.as_bytes(), true);
        add(&format!("alg {alg} over RS512"), signed(&message, &signature));
    }
    // An access token signed with the queue ticket key, under either key id. Under that key's own id, only a buyer's
    // token is valid.
    for (kid, alg, role) in [
        ("ed-test", "EdDSA", "organizer"),
        ("ed-test", "EdDSA", "admin"),
        ("rs-test", "EdDSA", "guest"),
        ("ed-test", "RS256", "guest"),
    ] {
        let header = json!({"alg": alg, "kid": kid, "typ": "JWT"}).to_string();
        let message = message(&header, &with(claims(), "role", Some(role.into())).to_string());
        add("an access token signed like a ticket", signed(&message, ed().sign(message.as_bytes()).as_ref()));
    }
    // Keys inside the token, or links to keys.
    let theirs = RsaKeyPair::generate(KeySize::Rsa2048).unwrap();
    for (hint, value) in [
        ("jwk", json!({"kty": "RSA", "n": BASE64.encode(theirs.public_key().as_ref()), "e": "AQAB"})),
        ("jku", json!("https://evil.example/jwks.json")),
        ("x5u", json!("https://evil.example/cert.pem")),
        ("x5c", json!(["MIIB"])),
        ("crit", json!(["exp"])),
        ("b64", json!(false)),
    ] {
        let header = with(header(), hint, Some(value)).to_string();
        let message = message(&header, &plain);
        add(&format!("{hint}, their key"), signed(&message, &rsa_sign(&theirs, message.as_bytes(), false)));
        add(&format!("{hint}, our key"), access(&header, &plain));
    }
    let message_plain = message(&header().to_string(), &plain);
    add("their key under our kid", signed(&message_plain, &rsa_sign(&theirs, message_plain.as_bytes(), false)));
    for kid in ["", "other", "../../etc/passwd", "' OR 1=1 --", "rs-test\0", "RS-TEST", &"k".repeat(10_000)] {
        add("an unknown kid", access(&with(header(), "kid", Some(kid.into())).to_string(), &plain));
    }
    add("no kid", access(&with(header(), "kid", None).to_string(), &plain));
    add("a kid that is no text", access(&with(header(), "kid", Some(json!(["rs-test"]))).to_string(), &plain));
    add("another typ", access(&with(header(), "typ", Some("at+jwt".into())).to_string(), &plain));

    let mut add_claims = |what: &str, claims: Value| {
        bad.push((what.to_owned(), access(&header().to_string(), &claims.to_string())));
    };
    add_claims("expired", with(claims(), "exp", Some((NOW - 6).into())));
    add_claims("not valid yet", with(claims(), "nbf", Some((NOW + 61).into())));
    add_claims("issued in the future", with(claims(), "iat", Some((NOW + 61).into())));
    for time in ["exp", "nbf", "iat"] {
        for value in
            [json!((NOW + 60).to_string()), json!(NOW as f64 + 0.5), json!(-1), json!(null), json!([NOW]), json!(true)]
        {
            add_claims(&format!("{time} is {value}"), with(claims(), time, Some(value)));
        }
    }
    add_claims("exp is huge", with(claims(), "exp", Some(u64::MAX.into())));
    add_claims("exp is 1e300", with(claims(), "exp", Some(json!(1e300))));
    for claim in ["iss", "aud", "sub", "exp", "nbf", "iat", "jti", "role"] {
        add_claims(&format!("no {claim}"), with(claims(), claim, None));
    }
    for (claim, value) in [
        ("aud", json!("somebody")),
        ("aud", json!("vestibule:ticket")),
        ("aud", json!("vestibule:admission")),
        ("aud", json!(["vestibule"])),
        ("aud", json!("")),
        ("iss", json!("https://evil.example")),
        ("iss", json!("https://vestibule.local/")),
        ("sub", json!("ann")),
        ("sub", json!("")),
        ("sub", json!(7)),
        ("role", json!("root")),
        ("role", json!(["admin"])),
        ("org", json!("the best")),
        ("jti", json!("")),
        ("showtime", json!(showtime)),
    ] {
        add_claims(&format!("{claim} is {value}"), with(claims(), claim, Some(value.clone())));
    }
    let mut add = |what: &str, token: String| bad.push((what.to_owned(), token));
    let twice = plain.replacen('{', r#"{"sub":"user_00000000000000000000000001","#, 1);
    add("sub twice", access(&header().to_string(), &twice));
    let twice = header().to_string().replacen('{', r#"{"alg":"none","#, 1);
    add("alg twice", access(&twice, &plain));
    add("claims that are no object", access(&header().to_string(), "17"));
    add("claims that are no JSON", access(&header().to_string(), "{"));
    add("header that is no JSON", access("{", &plain));

    let parts: Vec<&str> = good.split('.').collect();
    let head = parts[0];
    let body = parts[1];
    let signature = parts[2];
    add("no signature", format!("{head}.{body}"));
    add("an empty signature", format!("{head}.{body}."));
    add("four parts", format!("{good}.{signature}"));
    add("five parts", format!("{good}.."));
    add("one part", head.to_owned());
    add("dots", "..".to_owned());
    add("nothing but a dot", ".".to_owned());
    add("padding", format!("{head}.{body}.{signature}="));
    add("a newline", format!("{head}.{body}.{}", &signature[1..]));
    let mut flipped = BASE64.decode(signature).unwrap();
    flipped[100] ^= 1;
    add("a flipped bit", format!("{head}.{body}.{}", BASE64.encode(flipped)));
    let other = BASE64.encode(with(claims(), "role", Some("admin".into())).to_string());
    add("other claims under the signature", format!("{head}.{other}.{signature}"));
    add("a megabyte", "x".repeat(1 << 20));
    add(
        "a megabyte of claims",
        access(&header().to_string(), &with(claims(), "jti", Some("x".repeat(1 << 20).into())).to_string()),
    );

    for (what, token) in bad {
        let answer = world.post(&path).token(&token).send().await;
        let code = if what == "expired" { "token_expired" } else { "invalid_token" };
        assert_eq!((answer.status.as_u16(), &*answer.code()), (401, code), "{what}: {}", answer.line());
        assert_eq!(answer.header("www-authenticate"), "Bearer");
    }
    for value in ["", "Bearer", "Bearer ", "Basic YTpi", &format!("Token {good}")] {
        let answer = world.post(&path).header("authorization", value).send().await;
        assert_eq!(answer.status, StatusCode::UNAUTHORIZED, "{value:?}");
    }
    let answer = world.post(&path).token(&good).token(&good).send().await;
    answer.expect_problem(401, "invalid_token");

    // Clocks may differ by a few seconds, and no more.
    for (claim, at) in [("exp", NOW - 4), ("nbf", NOW + 60), ("iat", NOW + 60)] {
        let token = access(&header().to_string(), &with(claims(), claim, Some(at.into())).to_string());
        world.post(&path).token(&token).send().await.expect(StatusCode::OK);
    }
    world.advance(Duration::from_secs(3_600)).await;
    world.post(&path).token(&good).send().await.expect_problem(401, "token_expired");
}

#[tokio::test(start_paused = true)]
async fn ticket_and_admission_tokens_are_scoped() {
    let world = World::new();
    let sale = json!({"opensAt": "2026-11-20T09:00:00Z"});
    let here = world.showtime(sale.clone()).await;
    let there = world.showtime(sale).await;
    let (_, ticket, admission) = world.admitted(&here).await;
    let (_, other, _) = world.admitted(&there).await;
    let seats = json!({"seats": ["Stalls-A-1"]});
    let holds = |showtime: &str| format!("/showtimes/{showtime}/holds");
    let hold = async |showtime: &str, token: &str, key: &str| {
        world.post(&holds(showtime)).token(token).key(key).json(seats.clone()).send().await
    };
    hold(&there, &admission, "1").await.expect_problem(403, "not_admitted");
    let entry = |showtime: &str, ticket: &str| format!("/showtimes/{showtime}/queue/entries/{ticket}");
    world.get(&entry(&here, &ticket)).token(&admission).send().await.expect(StatusCode::OK);
    world.get(&entry(&there, &ticket)).token(&admission).send().await.expect_problem(404, "no_such_ticket");
    world.get(&entry(&there, &other)).token(&admission).send().await.expect_problem(404, "no_such_ticket");

    // Even with a token forged with our own key, the state machine checks who was admitted.
    let forge = |aud: &str, user: &str, number: u64| {
        let mut claims = with(with(claims(), "role", None), "aud", Some(aud.into()));
        claims = with(with(claims, "showtime", Some(here.as_str().into())), "ticket", Some(number.into()));
        claims = with(claims, "sub", Some(user.into()));
        if aud == "vestibule:ticket" {
            claims = with(claims, "position", Some(1.into()));
        }
        let message =
            message(&json!({"alg": "EdDSA", "kid": "ed-test", "typ": "JWT"}).to_string(), &claims.to_string());
        signed(&message, ed().sign(message.as_bytes()).as_ref())
    };
    hold(&here, &forge("vestibule:admission", USER, 1), "2").await.expect_problem(404, "no_such_ticket");
    hold(&here, &forge("vestibule:admission", USER, 99), "3").await.expect_problem(404, "no_such_ticket");
    world
        .get(&entry(&here, &ticket))
        .token(&forge("vestibule:ticket", USER, 1))
        .send()
        .await
        .expect_problem(404, "no_such_ticket");

    // A token is useless once the session for which it was made has ended.
    hold(&here, &admission, "4").await.expect(StatusCode::CREATED);
    world.call("DELETE", &entry(&here, &ticket)).token(&admission).send().await.expect(StatusCode::NO_CONTENT);
    hold(&here, &admission, "5").await.expect_problem(403, "not_admitted");
    world.advance(Duration::from_secs(660)).await;
    hold(&here, &admission, "6").await.expect_problem(401, "token_expired");
}

#[tokio::test(start_paused = true)]
async fn admission_token_is_limited_to_its_showtime() {
    let world = World::new();
    let here = world.showtime(json!({"opensAt": "2026-11-20T09:00:00Z"})).await;
    let there = world.showtime(json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z"})).await;
    let (access, _, admission) = world.admitted(&here).await;
    let hold = async |showtime: &str, token: &str, seat: &str| {
        let call = world.post(&format!("/showtimes/{showtime}/holds")).token(token).key(&format!("{showtime}{seat}"));
        let hold = call.json(json!({"seats": [seat]})).send().await.expect(StatusCode::CREATED);
        hold["holdId"].as_str().unwrap().to_owned()
    };
    let order = async |hold: &str, token: &str| {
        let body = json!({"holdId": hold, "email": "ann@example.org"});
        world.post("/orders").token(token).key(&format!("{hold}-order")).json(body).send().await
    };
    let held = hold(&there, &access, "Stalls-A-1").await;
    let ordered = hold(&there, &access, "Stalls-A-2").await;
    let bought = order(&ordered, &access).await.expect(StatusCode::CREATED);
    let bought = bought["orderId"].as_str().unwrap();

    let payment = json!({"method": {"type": "card", "token": "tok_ok"}});
    for (method, path, body, code) in [
        ("GET", format!("/holds/{held}"), json!({}), "no_such_hold"),
        ("PATCH", format!("/holds/{held}"), json!({"add": {"seats": ["Stalls-A-3"]}}), "no_such_hold"),
        ("POST", format!("/holds/{held}/extend"), json!({}), "no_such_hold"),
        ("DELETE", format!("/holds/{held}"), json!({}), "no_such_hold"),
        ("GET", format!("/orders/{bought}"), json!({}), "no_such_order"),
        ("GET", format!("/orders/{bought}/passes"), json!({}), "no_such_order"),
        ("POST", format!("/orders/{bought}/payments"), payment, "no_such_order"),
        ("POST", format!("/orders/{bought}/cancel"), json!({}), "no_such_order"),
    ] {
        let answer = world.call(method, &path).token(&admission).key(&path).json(body).send().await;
        assert_eq!((answer.status.as_u16(), &*answer.code()), (404, code), "{method} {path}: {}", answer.line());
    }
    order(&held, &admission).await.expect_problem(404, "no_such_hold");
    // The admission token cannot replay its owner's response by reusing the idempotency key either.
    order(&ordered, &admission).await.expect_problem(404, "no_such_hold");
    let line = format!("/showtimes/{there}/queue/entries");
    world.post(&line).token(&admission).send().await.expect_problem(403, "wrong_token");

    // The resources still exist, and the token works within its own showtime.
    world.get(&format!("/holds/{held}")).token(&access).send().await.expect(StatusCode::OK);
    let order_there = world.get(&format!("/orders/{bought}")).token(&access).send().await.expect(StatusCode::OK);
    assert_eq!(order_there["state"], "pendingPayment");
    let held = hold(&here, &admission, "Stalls-A-1").await;
    let bought = order(&held, &admission).await.expect(StatusCode::CREATED);
    let cancel = format!("/orders/{}/cancel", bought["orderId"].as_str().unwrap());
    world.post(&cancel).token(&admission).send().await.expect(StatusCode::OK);
}

#[tokio::test(start_paused = true)]
async fn gateways_share_keys_and_publish_jwks() {
    // These gateways have no configured keys. The first gateway that needs keys generates them for all.
    let world = World::with(GatewayConfig { first_token_keys: None, ..support::config() });
    let token = world.guest().await;
    let other = world.another_gateway();
    let jwks = other.get("/.well-known/jwks.json").send().await;
    assert_eq!(jwks.header("cache-control"), "public, max-age=60");
    let jwks = jwks.expect(StatusCode::OK);
    assert_eq!(jwks, world.get("/.well-known/jwks.json").send().await.json());
    let openid = world.get("/.well-known/openid-configuration").send().await.expect(StatusCode::OK);
    assert_eq!(openid["jwks_uri"], "http://localhost/.well-known/jwks.json");
    // The members that OpenID Connect Discovery 1.0 requires, with valid values.
    let list = |name: &str| openid[name].as_array().unwrap().iter().map(|v| v.as_str().unwrap()).collect::<Vec<_>>();
    assert_eq!(openid["issuer"], "https://vestibule.local");
    assert_eq!((list("response_types_supported"), list("subject_types_supported")), (vec!["code"], vec!["public"]));
    assert!(list("id_token_signing_alg_values_supported").contains(&"RS256"));
    // Both endpoints exist. With no clients registered, neither redirects.
    let path = |name: &str| openid[name].as_str().unwrap().strip_prefix("http://localhost").unwrap().to_owned();
    let request =
        format!("{}?response_type=code&client_id=x&redirect_uri=https://x.example/", path("authorization_endpoint"));
    world.get(&request).send().await.expect_problem(400, "unauthorized_client");
    let answer = world.post(&path("token_endpoint")).body("grant_type=authorization_code&code=1").send().await;
    assert_eq!(answer.expect_problem(401, "invalid_client")["error"], "invalid_client");

    // Checked with an independent library.
    let set: jsonwebtoken::jwk::JwkSet = serde_json::from_value(jwks.clone()).unwrap();
    let header = jsonwebtoken::decode_header(&token).unwrap();
    let key = DecodingKey::from_jwk(set.find(&header.kid.unwrap()).unwrap()).unwrap();
    let mut validation = Validation::new(Algorithm::RS256);
    validation.set_audience(&["vestibule"]);
    validation.set_issuer(&["https://vestibule.local"]);
    validation.validate_exp = false;
    let claims = jsonwebtoken::decode::<Value>(&token, &key, &validation).unwrap().claims;
    assert_eq!((&claims["role"], &claims["exp"]), (&json!("guest"), &json!(NOW + 12 * 3_600)));
    assert_eq!(jwks["keys"].as_array().unwrap().len(), 2);
    assert!(jwks.to_string().len() < 2_000 && !jwks.to_string().contains("\"d\""));

    let showtime = world.showtime(json!({"opensAt": "2026-11-20T09:00:00Z"})).await;
    let entries = format!("/showtimes/{showtime}/queue/entries");
    let ticket = other.post(&entries).token(&token).send().await.expect(StatusCode::CREATED);
    let ticket = ticket["ticketToken"].as_str().unwrap();
    let (message, signature) = ticket.rsplit_once('.').unwrap();
    let x = jwks["keys"].as_array().unwrap().iter().find(|key| key["kty"] == "OKP").unwrap()["x"].as_str().unwrap();
    let point = BASE64.decode(x).unwrap();
    let point = UnparsedPublicKey::new(&ED25519, point);
    point.verify(message.as_bytes(), &BASE64.decode(signature).unwrap()).unwrap();
}

#[tokio::test(start_paused = true)]
async fn guests_can_be_disabled_per_gateway() {
    let world = World::with(GatewayConfig { guests: false, ..support::config() });
    world.post("/auth/guest").send().await.expect_problem(403, "guests_not_allowed");

    // Another gateway of the same cluster allows guests.
    let open = World::new();
    let closed = open.another_gateway_with(GatewayConfig { guests: false, ..support::config() });
    let showtime = open.showtime(json!({"opensAt": "2026-11-20T09:00:00Z"})).await;
    let entries = format!("/showtimes/{showtime}/queue/entries");
    let (access, ticket, admission) = open.admitted(&showtime).await;
    let joined = open.post(&entries).token(&access).send().await.expect(StatusCode::OK);
    let entry = format!("{entries}/{ticket}");
    let place = open.post(&format!("{entry}/link")).token(&access).send().await.expect(StatusCode::OK);
    let place = place["url"].as_str().unwrap().rsplit('/').next().unwrap().to_owned();
    for token in [&access, &admission, joined["ticketToken"].as_str().unwrap(), &place] {
        open.get(&entry).token(token).send().await.expect(StatusCode::OK);
        closed.get(&entry).token(token).send().await.expect_problem(403, "guests_not_allowed");
    }
    // Registered users can buy there, with tokens of any gateway.
    let organiser = open.organizer().await;
    let joined = open.post(&entries).token(&organiser).send().await.expect(StatusCode::CREATED);
    let entry = format!("{entries}/{}", joined["ticketId"].as_str().unwrap());
    for token in [&organiser, joined["ticketToken"].as_str().unwrap()] {
        closed.get(&entry).token(token).send().await.expect(StatusCode::OK);
    }

    let cold = World::new();
    cold.cluster.down.store(true, std::sync::atomic::Ordering::SeqCst);
    cold.post("/auth/guest").send().await.expect_problem(503, "unavailable");
    cold.cluster.down.store(false, std::sync::atomic::Ordering::SeqCst);
    cold.post("/auth/guest").send().await.expect(StatusCode::CREATED);
}

#[tokio::test(start_paused = true)]
async fn a_guest_stays_the_same_through_a_retry_and_a_renewal() {
    let world = World::new();
    let id = world
        .showtime(json!({"prequeueAt": "2026-11-20T08:00:00Z", "opensAt": "2026-11-22T09:00:00Z", "method": "draw"}))
        .await;
    let token = |answer: support::TestResponse| answer.json()["accessToken"].as_str().unwrap().to_owned();
    let guest = async |key: &str| token(world.post("/auth/guest").key(key).send().await);
    let ticket = async |token: &str| {
        let joined = world.post(&format!("/showtimes/{id}/queue/entries")).token(token).send().await.json();
        joined["ticketId"].as_str().unwrap_or_else(|| panic!("{joined}")).to_owned()
    };
    let uuid = "6f1c2a9e-53d7-4b08-9a41-c07e5d3b82f6";
    let first = guest(uuid).await;
    let again = guest(uuid).await;
    let place = ticket(&first).await;
    assert_eq!(ticket(&again).await, place);
    assert_ne!(ticket(&guest("1").await).await, ticket(&guest("1").await).await, "anybody could guess this key");

    world.jump(Duration::from_secs(11 * 3_600));
    let renewed = token(world.post("/auth/guest/renew").token(&first).send().await);
    world.jump(Duration::from_secs(11 * 3_600));
    world.post("/auth/guest/renew").token(&first).send().await.expect_problem(401, "token_expired");
    assert_eq!(ticket(&renewed).await, place);
}

#[tokio::test(start_paused = true)]
async fn cached_token_is_rejected_after_expiry_or_key_removal() {
    let world = World::new();
    let path = format!("/showtimes/{}/queue/entries", world.showtime(json!({"opensAt": "2026-11-20T09:00:00Z"})).await);
    let short = access(&header().to_string(), &claims().to_string());
    let long = world.guest().await;
    for token in [&short, &long] {
        world.post(&path).token(token).send().await.expect(StatusCode::CREATED);
    }
    world.jump(Duration::from_secs(604));
    world.post(&path).token(&short).send().await.expect(StatusCode::OK);
    world.jump(Duration::from_secs(1));
    world.post(&path).token(&short).send().await.expect_problem(401, "token_expired");

    let add = Some(TokenKey { kid: "rs-next".to_owned(), ..keys()[0].clone() });
    let rotate = RotateTokenKey { expected_version: None, add, retire: Some("rs-test".to_owned()) };
    let envelope = Envelope { request: None, command: DirectoryCommand::RotateTokenKey(rotate) };
    let cluster: &dyn Cluster = &*world.cluster;
    cluster
        .propose::<Directory>(GroupId::DIRECTORY, &envelope, Duration::from_secs(1))
        .await
        .unwrap()
        .0
        .result
        .unwrap();
    refresh_key_cache(&world).await;
    assert_eq!(world.post(&path).token(&long).send().await.status, StatusCode::UNAUTHORIZED);
}

/// Expires the key cache and triggers its background refresh with a request.
async fn refresh_key_cache(world: &World) {
    world.advance(Duration::from_secs(61)).await;
    world.guest().await;
    world.advance(Duration::from_secs(1)).await;
}
