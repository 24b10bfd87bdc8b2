//! Limits on password attempts, which must leave the other ways to sign in open.

use crate::support::World;
use crate::support::browser::ORIGIN;
use crate::support::identity::PASSWORD;
use crate::support::notifications::RelayFixture;
use futures::StreamExt;
use futures::stream::FuturesUnordered;
use serde_json::{Value, json};

const ANN: &str = "ann@example.org";
const CAMPUS: &str = "203.0.113.9";

async fn post_from_campus(world: &World, path: &str, body: Value) -> u16 {
    world.post(path).from(CAMPUS).json(body).send().await.status.as_u16()
}

#[tokio::test(start_paused = true)]
async fn typos_behind_one_address_do_not_lock_out_a_campus() {
    let fixture = RelayFixture::open().await;
    fixture.person(ANN).await;
    let world = fixture.world.another_gateway().with_rate_limit(30_000, &[]);
    for number in 0..1_500 {
        // A malformed address fails like a wrong password, without the cost of a hash.
        let typo = json!({"email": format!("student{number}"), "password": PASSWORD});
        assert_eq!(post_from_campus(&world, "/auth/login", typo).await, 401);
    }
    assert_eq!(post_from_campus(&world, "/auth/login", json!({"email": ANN, "password": PASSWORD})).await, 200);
}

#[tokio::test(start_paused = true)]
async fn magic_link_works_beyond_the_limit_on_failed_sign_ins() {
    let fixture = RelayFixture::open().await;
    fixture.person(ANN).await;
    let world =
        fixture.world.another_gateway_configured(|gateway| gateway.with_failed_sign_in_limit(2).with_guess_limits());
    for (password, status) in [("wrong", 401), ("wrong", 401), (PASSWORD, 429)] {
        assert_eq!(post_from_campus(&world, "/auth/login", json!({"email": ANN, "password": password})).await, status);
    }
    let submit = async |fields: &str| {
        let call = world.plain("POST", "/account/sign-in").from(CAMPUS).header("origin", ORIGIN);
        let call = call.header("content-type", "application/x-www-form-urlencoded");
        call.body(format!("key=1&email={ANN}&{fields}")).send().await
    };
    let refused = submit("password=plums+ripen+in+october").await;
    assert!(refused.status == 429 && String::from_utf8_lossy(&refused.body).contains("Email me a sign-in link"));
    assert_eq!(submit("do=link").await.status, 200);
    let token = fixture.link(ANN, "/account/link").await;
    assert_eq!(post_from_campus(&world, "/auth/link", json!({"token": token})).await, 200);
}

#[tokio::test(start_paused = true)]
async fn magic_link_works_while_the_password_pool_is_full() {
    let fixture = RelayFixture::open().await;
    fixture.person(ANN).await;
    let world = fixture.world.another_gateway_configured(|gateway| gateway.with_password_cpu_limit(1, 0.1));
    let emails: Vec<_> = (0..20).map(|number| format!("{number}@example.org")).collect();
    let mut storm: FuturesUnordered<_> = emails.iter().map(|email| world.log_in(email, PASSWORD)).collect();
    // The attempts that are not polled any further keep their places in the pool.
    while storm.next().await.expect("the pool fills up").status != 503 {}

    world.ok("", "POST /auth/mail", json!({"email": ANN, "purpose": "signIn"})).await;
    world.ok("", "POST /auth/link", json!({"token": fixture.link(ANN, "/account/link").await})).await;
}
