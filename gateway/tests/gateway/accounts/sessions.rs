//! Accounts, and their sessions on two gateways.

use crate::support::identity::{PASSWORD, Person};
use crate::support::notifications::RelayFixture;
use crate::support::shop::{DAY, HOUR, MINUTE, SECOND, text};
use http::StatusCode;
use serde_json::{Value::Null, json};
use vestibule_engine::GroupId;

const ANN: &str = "ann@example.org";
const OTHER: &str = "a stranger chose this one";

#[tokio::test(start_paused = true)]
async fn sessions_and_sign_outs_apply_across_gateways() {
    let fixture = RelayFixture::open().await;
    let one = &fixture.world;
    let other = fixture.world.another_gateway();
    fixture.person(ANN).await;
    let first = Person::of(&one.log_in("Ann@Example.org", PASSWORD).await.expect(StatusCode::OK));
    let refresh = async |key: &str, token: &str| {
        other.post("/auth/refresh").key(key).json(json!({"refreshToken": token})).send().await
    };
    let second = Person::of(&refresh("a", &first.refresh).await.expect(StatusCode::OK));
    assert_ne!(second.refresh, first.refresh);
    assert_eq!(refresh("a", &first.refresh).await.json()["refreshToken"], second.refresh, "a retry is idempotent");
    assert_eq!(one.ok(&second.token, "GET /account/sessions", Null).await["items"].as_array().unwrap().len(), 2);

    refresh("b", &first.refresh).await.expect_problem(401, "session_over");
    refresh("c", &second.refresh).await.expect_problem(401, "session_over");
    one.advance(2 * SECOND).await;
    for gateway in [one, &other] {
        assert_eq!(
            gateway.result(&second.token, &format!("GET /showtimes/{}/challenge", fixture.showtime)).await,
            "session_over"
        );
    }

    let third = Person::of(&other.log_in(ANN, PASSWORD).await.json());
    one.ok("", "POST /auth/logout", json!({"refreshToken": third.refresh})).await;
    assert_eq!(other.result(&third.token, "GET /account").await, "session_over");
}

#[tokio::test(start_paused = true)]
async fn access_token_lasts_15_minutes_and_session_30_days() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let mut ann = fixture.person(ANN).await;
    world.advance(16 * MINUTE).await;
    assert_eq!(world.result(&ann.token, "GET /account").await, "token_expired");
    world.jump(29 * DAY);
    ann = Person::of(&world.ok("", "POST /auth/refresh", json!({"refreshToken": ann.refresh})).await);
    world
        .api(&ann.token, "POST /account/password", json!({"password": OTHER}))
        .await
        .expect_problem(403, "sign_in_again");
    world.ok(&ann.token, "POST /account/proof", json!({"secret": PASSWORD})).await;
    world.ok(&ann.token, "POST /account/password", json!({"password": OTHER})).await;
    world.jump(DAY);
    world.api("", "POST /auth/refresh", json!({"refreshToken": ann.refresh})).await.expect_problem(401, "session_over");
}

#[tokio::test(start_paused = true)]
async fn registration_prevents_account_enumeration_and_takeover() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let stranger = world.register("", ANN, OTHER).await;
    let token = fixture.link(ANN, "/account/confirm").await;
    // The owner of the address opens the link. That must not confirm the stranger's account.
    for body in [json!({"token": token}), json!({"token": token, "password": PASSWORD})] {
        world.api("", "POST /auth/confirm", body).await.expect_problem(401, "wrong_credentials");
    }
    let ann = fixture.person(ANN).await;
    assert_eq!(world.ok(&stranger.token, "GET /account", Null).await["emailConfirmed"], false);

    let late = world.register("", "ann+2@example.org", OTHER).await;
    let [mail] = fixture.expect_emails().await;
    assert!(mail.to == ANN && !mail.text.contains("/account/confirm/"), "{}", mail.text);
    assert_eq!(Person::of(&world.log_in(ANN, PASSWORD).await.json()).id, ann.id);
    assert_eq!(Person::of(&world.log_in(ANN, OTHER).await.json()).id, late.id);
    for email in [ANN, "nobody@example.org"] {
        assert_eq!(
            world.log_in(email, "this is not the password").await.json()["detail"],
            "the password or the code is wrong"
        );
    }
    for (password, reason) in [("short", "short"), ("1qaz2wsx3edc4rfv", "common"), ("tickets.example 1", "common")] {
        let refused =
            world.api("", "POST /auth/register", json!({"email": ANN, "password": password, "name": "Ann"})).await;
        assert_eq!(refused.expect_problem(422, "weak_password")["reason"], reason);
    }
}

#[tokio::test(start_paused = true)]
async fn failed_logins_are_throttled_but_magic_link_works() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    *world.cluster.log.lock() = Some(Vec::new());
    let ann = fixture.person(ANN).await;
    for email in [ANN, "nobody@example.org"] {
        for _ in 0..10 {
            world.log_in(email, OTHER).await.expect_problem(401, "wrong_credentials");
        }
        let refused = world.another_gateway().log_in(email, PASSWORD).await;
        assert_eq!((refused.code().as_str(), refused.header("retry-after")), ("too_many_tries", "360"));
        assert_eq!(world.api("", "POST /auth/mail", json!({"email": email, "purpose": "signIn"})).await.status, 202);
    }
    let token = fixture.link(ANN, "/account/link").await;
    assert_eq!(Person::of(&world.ok("", "POST /auth/link", json!({"token": token})).await).id, ann.id);
    world.api("", "POST /auth/link", json!({"token": token})).await.expect_problem(404, "no_such_sign_in");
    world.log_in(ANN, PASSWORD).await.expect(StatusCode::OK);

    let reset = async || world.api("", "POST /auth/mail", json!({"email": ANN, "purpose": "reset"})).await;
    assert_eq!(reset().await.status, 202);
    fixture.link(ANN, "/account/reset").await;
    assert_eq!(reset().await.status, 202);
    let late = fixture.link(ANN, "/account/reset").await;
    reset().await.expect_problem(429, "too_many_tries");
    world.advance(HOUR).await;
    world
        .api("", "POST /auth/reset", json!({"token": late, "password": OTHER}))
        .await
        .expect_problem(404, "no_such_sign_in");
    reset().await;
    let token = fixture.link(ANN, "/account/reset").await;
    world.ok("", "POST /auth/reset", json!({"token": token, "password": OTHER})).await;
    world.api("", "POST /auth/refresh", json!({"refreshToken": ann.refresh})).await.expect_problem(401, "session_over");
    assert_eq!([world.log_in(ANN, PASSWORD).await.status, world.log_in(ANN, OTHER).await.status], [401, 200]);

    let log = world.cluster.log.lock().take().unwrap();
    let secrets =
        [&token, &ann.refresh].map(|it| base64::Engine::decode(&base64::prelude::BASE64_URL_SAFE_NO_PAD, it).unwrap());
    for secret in secrets.iter().map(|it| &it[it.len() - 16..]).chain([PASSWORD.as_bytes(), token.as_bytes()]) {
        assert!(!log.windows(secret.len()).any(|bytes| bytes == secret), "a secret is in the log");
    }
}

#[tokio::test(start_paused = true)]
async fn second_factor_code_is_single_use_and_not_bypassed_by_email() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let ann = fixture.person(ANN).await;
    let weak = Person::of(&world.log_in(ANN, PASSWORD).await.json());
    let recovery = world.add_authenticator(&ann).await;
    fixture.expect_emails::<1>().await;
    assert_eq!(world.result(&weak.token, "DELETE /account/authenticator").await, "sign_in_again");
    world.log_in(ANN, PASSWORD).await.expect_problem(401, "second_factor_required");
    world.ok("", "POST /auth/mail", json!({"email": ANN, "purpose": "signIn"})).await;
    let token = fixture.link(ANN, "/account/link").await;
    world.api("", "POST /auth/link", json!({"token": token})).await.expect_problem(401, "second_factor_required");
    for code in [json!(world.next_code().await), json!(recovery[3].as_str().unwrap().to_lowercase())] {
        let login = async || {
            world.api("", "POST /auth/login", json!({"email": ANN, "password": PASSWORD, "code": code})).await.status
        };
        assert_eq!([login().await, login().await], [200, 401], "{code}");
    }
}

#[tokio::test(start_paused = true)]
async fn email_change_notifies_and_releases_old_address() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let ann = fixture.person(ANN).await;
    // Some of these addresses are stored in the other group.
    let mut old = ANN.to_owned();
    for new in (1..=4).map(|number| format!("ann{number}@example.org")) {
        world.ok(&ann.token, "POST /account/email", json!({"email": new})).await;
        let token = fixture.link(&new, "/account/move").await;
        assert_eq!(world.ok(&ann.token, "POST /account/email/confirm", json!({"token": token})).await["email"], new);
        assert_eq!(fixture.expect_emails::<1>().await[0].to, old);
        assert_eq!([world.log_in(&old, PASSWORD).await.status, world.log_in(&new, PASSWORD).await.status], [401, 200]);
        old = new;
    }
    assert_ne!(fixture.person(ANN).await.id, ann.id);
}

#[tokio::test(start_paused = true)]
async fn registering_keeps_queue_position_hold_order_and_limit() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let show = world
        .showtime(
            json!({"opensAt": "2026-11-20T09:00:00Z", "maxSeatsPerBuyer": 3, "maxSeatsPerHold": 3, "holdSeconds": 600}),
        )
        .await;
    let (guest, ticket, admission) = world.admitted(&show).await;
    let hold = async |token: &str, seat: &str| {
        world.api(token, &format!("POST /showtimes/{show}/holds"), json!({"seats": [seat]})).await
    };
    let [first, second] = [hold(&admission, "Stalls-A-1").await, hold(&admission, "Stalls-A-2").await]
        .map(|it| it.json()["holdId"].take());
    let order = world.ok(&guest, "POST /orders", json!({"holdId": first, "email": "gift@example.org"})).await;

    let other = world.another_gateway();
    let ann = other.register(&guest, ANN, PASSWORD).await;
    assert_eq!(other.ok(&ann.token, &format!("POST /showtimes/{show}/queue/entries"), Null).await["ticketId"], ticket);
    for path in [
        format!("/showtimes/{show}/queue/entries/{ticket}"),
        format!("/holds/{}", second.as_str().unwrap()),
        format!("/orders/{}", order["orderId"].as_str().unwrap()),
    ] {
        assert_eq!(other.result(&ann.token, &format!("GET {path}")).await, "200", "{path}");
    }
    other.ok(&ann.token, "POST /orders", json!({"holdId": second, "email": ANN})).await;
    assert_eq!(other.ok(&ann.token, "GET /account/orders", Null).await["items"].as_array().unwrap().len(), 2);
    hold(&admission, "Stalls-A-3").await.expect(StatusCode::CREATED);

    // A second guest session has its own queue position only until it signs in, and does not get a second purchase
    // limit.
    let (again, _, admission) = world.admitted(&show).await;
    world.ok(&again, "POST /auth/login", json!({"email": ANN, "password": PASSWORD})).await;
    assert_eq!(hold(&admission, "Circle-A-1").await.expect_problem(422, "buyer_limit")["taken"], 3);
}

#[tokio::test(start_paused = true)]
async fn guest_orders_appear_after_email_confirmation() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let order = fixture.sold("A-1").await;
    fixture.expect_emails::<1>().await;
    let ann = world.register("", "ANN@example.org", PASSWORD).await;
    assert_eq!(world.ok(&ann.token, "GET /account/orders", Null).await["items"], json!([]));
    world
        .ok(
            &ann.token,
            "POST /auth/confirm",
            json!({"token": fixture.link("ANN@example.org", "/account/confirm").await}),
        )
        .await;
    let found = world.ok(&ann.token, "GET /account/export", Null).await["orders"][0].take();
    assert_eq!(found["order"]["orderId"], order.id);
    assert_eq!(
        world
            .plain("GET", &found["ticketsUrl"].as_str().unwrap().replace("https://tickets.example", ""))
            .send()
            .await
            .status,
        200
    );
}

#[tokio::test(start_paused = true)]
async fn account_group_outage_does_not_stop_other_sales() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let ann = fixture.person(ANN).await;
    let home = ann.id.parse::<vestibule_engine::UserId>().unwrap().home().unwrap();
    let shows = [world.open_sale("fifo").await, world.open_sale("fifo").await];
    let show = shows
        .iter()
        .find(|id| id.parse::<vestibule_engine::ShowtimeId>().unwrap().group() == GroupId(3 - home.0))
        .unwrap();
    world.cluster.unreachable_groups.lock().insert(home);
    world.advance(3 * SECOND).await;
    assert_eq!(world.result(&ann.token, &format!("POST /showtimes/{show}/queue/entries")).await, "201");
}

#[tokio::test(start_paused = true)]
async fn replayed_login_does_not_revive_session() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let body = json!({"email": "ann@example.org", "password": PASSWORD});
    fixture.person("ann@example.org").await;
    let log_in = async || world.post("/auth/login").key("once").json(body.clone()).send().await;
    let [first, again] = [log_in().await, log_in().await].map(|answer| Person::of(&answer.json()));
    assert_eq!(first.refresh, again.refresh);
    world.ok("", "POST /auth/logout", json!({"refreshToken": first.refresh})).await;
    assert_eq!([log_in().await.code(), world.result(&first.token, "GET /account").await], ["session_over"; 2]);
}

#[tokio::test(start_paused = true)]
async fn ending_one_session_keeps_the_others() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let laptop = fixture.person(ANN).await;
    let phone = Person::of(&world.log_in(ANN, PASSWORD).await.expect(StatusCode::OK));
    let sessions = world.ok(&laptop.token, "GET /account/sessions", Null).await;
    let other = sessions["items"].as_array().unwrap().iter().find(|session| session["current"] == false).unwrap();
    world.ok(&laptop.token, &format!("DELETE /account/sessions/{}", text(&other["sessionId"])), Null).await;
    assert_eq!(world.result(&phone.token, "GET /account").await, "session_over");
    assert_eq!(world.result(&laptop.token, "GET /account").await, "200");
}

#[tokio::test(start_paused = true)]
async fn user_changes_name_and_language() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let ann = fixture.person(ANN).await;
    world.ok(&ann.token, "PATCH /account", json!({"name": "Ann Byrne", "language": "de", "reminders": false})).await;
    let account = world.ok(&ann.token, "GET /account", Null).await;
    assert_eq!([&account["name"], &account["language"]], ["Ann Byrne", "de"]);
    assert_eq!(account["reminders"], false);
}

#[tokio::test(start_paused = true)]
async fn resent_confirmation_link_confirms_the_address() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let ann = fixture.world.register("", ANN, PASSWORD).await;
    fixture.expect_emails::<1>().await;
    world.advance(5 * MINUTE).await;
    assert_eq!(world.result(&ann.token, "POST /account/confirmation").await, "202");
    world.ok(&ann.token, "POST /auth/confirm", json!({"token": fixture.link(ANN, "/account/confirm").await})).await;
    assert_eq!(world.ok(&ann.token, "GET /account", Null).await["emailConfirmed"], true);
}
