//! Entry gates, which restrict who may take part in a sale.

use crate::support::identity::PASSWORD;
use crate::support::notifications::RelayFixture;
use crate::support::shop::{HOUR, text};
use serde_json::{Value, Value::Null, json};

/// Creates a sale with these entry requirements. Also returns the API call that joins it.
async fn sale(fixture: &RelayFixture, method: &str, entry: Value) -> (String, String) {
    let world = &fixture.world;
    let show = fixture.world.open_sale(method).await;
    world.ok(&world.organizer().await, &format!("PATCH /showtimes/{show}/entry"), entry).await;
    (format!("/showtimes/{show}"), format!("POST /showtimes/{show}/queue/entries"))
}

#[tokio::test(start_paused = true)]
async fn one_queue_position_per_mailbox() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let (_, join) = sale(&fixture, "fifo", json!({"admits": "confirmed"})).await;
    let ann = world.register("", "ann@example.org", PASSWORD).await;
    assert_eq!(
        [world.result(&world.guest().await, &join).await, world.result(&ann.token, &join).await],
        ["not_eligible"; 2]
    );
    let token = fixture.link("ann@example.org", "/account/confirm").await;
    world.another_gateway().ok(&ann.token, "POST /auth/confirm", json!({"token": token})).await;
    assert_eq!([world.result(&ann.token, &join).await, world.result(&ann.token, &join).await], ["201", "200"]);

    world.ok(&ann.token, "DELETE /account", Null).await;
    fixture.expect_emails::<1>().await;
    assert_eq!(world.result(&fixture.person("ann+again@example.org").await.token, &join).await, "already_used");
}

#[tokio::test(start_paused = true)]
async fn gmail_spellings_are_separate_accounts_but_one_person() {
    let fixture = RelayFixture::open().await;
    let (_, join) = sale(&fixture, "fifo", json!({"admits": "confirmed"})).await;
    let mut results = Vec::new();
    for email in ["ann.b@gmail.com", "annb@gmail.com", "annb@googlemail.com", "ann.b@example.org", "annb@example.org"] {
        results.push(fixture.world.result(&fixture.person(email).await.token, &join).await);
    }
    assert_eq!(results, ["201", "already_used", "already_used", "201", "201"]);
}

#[tokio::test(start_paused = true)]
async fn sale_without_queue_checks_gate_on_hold() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let (show, _) = sale(&fixture, "passthrough", json!({"admits": "confirmed"})).await;
    let hold =
        async |token: &str| world.api(token, &format!("POST {show}/holds"), json!({"seats": ["Stalls-A-1"]})).await;
    hold(&world.guest().await).await.expect_problem(403, "not_eligible");
    assert_eq!(hold(&fixture.person("ann@example.org").await.token).await.status, 201);
}

#[tokio::test(start_paused = true)]
async fn invitation_code_admits_one_buyer() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let (show, join) = sale(&fixture, "fifo", json!({"admits": "invited"})).await;
    let staff = world.organizer().await;
    let codes = format!("{show}/invitation-codes");
    let made = world.ok(&staff, &format!("POST {codes}"), json!({"count": 2, "codes": ["Friends-2026"]})).await;
    let pass =
        async |token: &str, code: &str| world.api(token, &format!("POST {show}/entry"), json!({"code": code})).await;
    for code in [text(&made["codes"][1]).to_lowercase(), "FRIENDS 2026".to_owned()] {
        let ann = world.guest().await;
        let bob = world.guest().await;
        pass(&ann, "FRIENDS 2027").await.expect_problem(403, "no_such_invitation_code");
        assert_eq!([pass(&ann, &code).await.status, pass(&ann, &code).await.status], [204, 204]);
        assert_eq!([world.result(&ann, &join).await, world.result(&bob, &join).await], ["201", "not_eligible"]);
        pass(&bob, &code).await.expect_problem(409, "already_used");
    }
    assert_eq!(world.ok(&staff, &format!("GET {codes}"), Null).await, json!({"codes": [], "total": 3, "used": 2}));
}

#[tokio::test(start_paused = true)]
async fn a_shop_vouches_for_its_own_buyers_only() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let (_, join) = sale(&fixture, "fifo", json!({"admits": "shop"})).await;
    let vouch = async |key: &str| text(&world.ok(key, "POST /buyers", json!({"subject": "4711"})).await["accessToken"]);
    let (_, key) = fixture.api_key(json!({"scopes": ["buyers"]})).await;
    assert_eq!(
        [world.result(&vouch(&key).await, &join).await, world.result(&vouch(&key).await, &join).await],
        ["201", "200"]
    );
    let opera = world.gateway.organizer_token("Opera").await.unwrap().token;
    let other = world
        .ok(
            &opera,
            "POST /api-keys",
            json!({"name": "Shop", "scopes": ["buyers"], "expiresAt": "2027-01-01T00:00:00Z"}),
        )
        .await;
    assert_eq!(
        [world.result(&vouch(&text(&other["key"])).await, &join).await, world.result(&key, &join).await],
        ["not_eligible", "wrong_token"]
    );
}

#[tokio::test(start_paused = true)]
async fn proof_of_work_is_bound_to_user_and_expires() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let (show, join) = sale(&fixture, "fifo", json!({"proofOfWork": true})).await;
    let ann = world.guest().await;
    let bob = world.guest().await;
    let solved =
        vestibule_auth::proof_of_work::solve(&world.ok(&ann, &format!("GET {show}/challenge"), Null).await).unwrap();
    let pass =
        async |token: &str| world.api(token, &format!("POST {show}/entry"), json!({"altcha": solved})).await.status;
    assert_eq!(world.result(&ann, &join).await, "not_eligible");
    assert_eq!([pass(&bob).await, pass(&ann).await], [403, 204]);
    assert_eq!(world.result(&ann, &join).await, "201");
    world.ok(&world.organizer().await, &format!("PATCH {show}/entry"), json!({"proofOfWork": false})).await;
    world.ok(&world.organizer().await, &format!("PATCH {show}/entry"), json!({"proofOfWork": true})).await;
    world.jump(HOUR);
    assert_eq!(pass(&ann).await, 403);
}
