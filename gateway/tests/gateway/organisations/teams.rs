//! Members, their roles, and the audit log.

use crate::support::identity::{PASSWORD, Person};
use crate::support::notifications::RelayFixture;
use crate::support::shop::{HOUR, MINUTE, SECOND, lines, text};
use http::StatusCode;
use serde_json::{Value::Null, json};
use std::collections::BTreeSet;
use vestibule_engine::{GroupId, MemberRole};
use vestibule_gateway::{Scopes, Who, rights, route_permissions};

#[tokio::test(start_paused = true)]
async fn roles_grant_their_scopes_and_no_cluster_routes() {
    let fixture = RelayFixture::open().await;
    let mut table = String::new();
    for rank in MemberRole::ALL {
        let member = fixture.member(&format!("{}@theatre.example", rank.as_str()), rank.as_str()).await;
        table += &format!("{}: {}\n", rank.as_str(), Scopes::of(rank).names().join(" "));
        for right in rights().into_iter().filter(|right| matches!(right.who, Who::Organisation | Who::Admin)) {
            let duty =
                route_permissions().into_iter().find(|duty| (duty.method, duty.path) == (right.method, right.path));
            let path = right
                .path
                .split('/')
                .map(|part| if part.starts_with('{') { "1" } else { part })
                .collect::<Vec<_>>()
                .join("/");
            let answer = fixture.world.plain(right.method, &path).token(&member.token).send().await;
            let is_refused = answer.status == 403 && answer.code() == "wrong_role";
            // The fields of the seller have different scopes.
            let sets_bank = (rank, right.method, right.path) == (MemberRole::Finance, "PATCH", "/api/v1/seller");
            let is_in_sales = right.path == "/api/v1/rooms/{room}/sessions/{ticket}"
                && matches!(rank, MemberRole::Organizer | MemberRole::Admin);
            assert_eq!(
                is_refused,
                duty.is_none_or(|duty| !Scopes::of(rank).has(duty.scope)) && !(sets_bank || is_in_sales),
                "{rank:?}: {right:?}"
            );
        }
    }
    expect_test::expect![[r#"
        door: shows door scan
        staff: shows door orders scan counter
        finance: shows orders money reports audit
        organizer: shows door orders money reports sales post audit scan counter
        admin: shows door orders money reports sales post audit privacy team scan counter
    "#]]
    .assert_eq(&table);
}

#[test]
fn every_staff_change_has_audit_log_action() {
    use vestibule_gateway::Scope::{Privacy, Team};
    // The engine writes its own audit entries for team and retention changes.
    let unlogged = route_permissions()
        .into_iter()
        .filter(|duty| duty.method != "GET" && duty.action.is_none() && ![Team, Privacy].contains(&duty.scope));
    let ends: BTreeSet<_> = unlogged.map(|duty| duty.path.rsplit('/').next().unwrap()).collect();
    // Scans would flood the log. Pairing a scanner adds an API key, which the engine logs.
    let check_in = ["checkins", "batch", "door", "scanners", "{scanner}"];
    // Counter sales are recorded in the cash-up, and baskets and quotes change no order.
    let counter = ["counter-holds", "{hold}", "{showtime}", "counter-quotes", "counter-sales", "exchange-quotes"];
    // A site ends a room's session after each purchase, as often as it creates buyers.
    // The refund settings store nothing.
    assert_eq!(
        ends,
        ["buyers", "{ticket}", "payout", "payouts", "preview", "refund-settings"]
            .into_iter()
            .chain(check_in)
            .chain(counter)
            .collect()
    );
}

#[tokio::test(start_paused = true)]
async fn removed_member_loses_access_everywhere_within_five_seconds() {
    let fixture = RelayFixture::open().await;
    let one = &fixture.world;
    let other = fixture.world.another_gateway();
    let admin = fixture.member("ann@theatre.example", "admin").await;
    let staff = fixture.member("bob@theatre.example", "staff").await;
    let order = fixture.sold("A-1").await;
    let list = "GET /orders".to_owned();
    let read = format!("GET /orders/{}", order.id);
    let resend = format!("POST /orders/{}/resend", order.id);
    assert_eq!([one.result(&staff.token, &list).await, other.result(&staff.token, &read).await], ["200", "200"]);

    one.ok(&admin.token, &format!("PATCH /members/{}", staff.id), json!({"role": "door"})).await;
    assert_eq!(
        [other.result(&staff.token, &resend).await, other.result(&staff.token, &read).await],
        ["wrong_role", "no_such_order"]
    );
    let guests = format!("GET /showtimes/{}/guests", fixture.showtime);
    assert_eq!(other.result(&staff.token, &guests).await, "200");

    // An email that waits for the directory would hold the paused clock for a minute of real time.
    fixture.settle().await;
    // Without the directory, a removal could go unnoticed, so the request fails closed.
    one.cluster.unreachable_groups.lock().insert(GroupId::DIRECTORY);
    one.advance(2 * SECOND).await;
    assert_eq!(other.api(&staff.token, &guests, Null).await.status, 503);
    one.cluster.unreachable_groups.lock().clear();
    fixture
        .until("the directory answers", async || {
            other.result(&staff.token, &guests).await == "200" && one.result(&admin.token, &guests).await == "200"
        })
        .await;

    one.ok(&admin.token, &format!("DELETE /members/{}", staff.id), Null).await;
    one.advance(2 * SECOND).await;
    assert_eq!(
        [one.result(&staff.token, &guests).await, other.result(&staff.token, &guests).await],
        ["invalid_token", "invalid_token"]
    );
    assert_eq!(one.result(&admin.token, &format!("DELETE /members/{}", admin.id)).await, "last_admin");
    assert_eq!(one.result(&admin.token, "DELETE /account").await, "last_admin");
}

#[tokio::test(start_paused = true)]
async fn staff_need_an_invitation_to_their_address_and_two_factors() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let organisation = fixture.organisation_id().await;
    let email = "ann@theatre.example";
    let ann = fixture.person(email).await;
    let eve = fixture.person("eve@example.org").await;
    world.ok(&world.organizer().await, "POST /invitations", json!({"email": email, "role": "finance"})).await;
    let accept = json!({"token": fixture.link(email, "/invitations").await});
    world.api(&eve.token, "POST /account/memberships", accept.clone()).await.expect_problem(403, "other_address");
    world.ok(&ann.token, "POST /account/memberships", accept.clone()).await;
    world.api(&ann.token, "POST /account/memberships", accept).await.expect_problem(404, "no_such_sign_in");
    assert_eq!(world.result(&ann.token, "GET /orders").await, "wrong_role", "the token of a buyer");

    let work = async |person: &Person| {
        world
            .api("", "POST /auth/refresh", json!({"refreshToken": person.refresh, "organisationId": organisation}))
            .await
    };
    work(&ann).await.expect_problem(401, "second_factor_required");
    work(&eve).await.expect_problem(403, "wrong_organisation");
    world.add_authenticator(&ann).await;
    let mut ann = Person::of(&work(&ann).await.expect(StatusCode::OK));
    for _ in 0..28 {
        world.jump(50 * MINUTE);
        ann = Person::of(&work(&ann).await.expect(StatusCode::OK));
    }
    let bank = json!({"accountHolder": "Eve", "iban": "DE02120300000000202051"});
    assert_eq!(world.api(&ann.token, "PATCH /seller", bank).await.status, 403);
    world.jump(50 * MINUTE);
    work(&ann).await.expect_problem(403, "sign_in_again");

    let log_in = async || {
        Person::of(&world.ok("", "POST /auth/login", json!({"email": email, "password": PASSWORD, "code": world.next_code().await, "organisationId": organisation})).await)
    };
    let idle = log_in().await;
    world.jump(HOUR);
    work(&idle).await.expect_problem(403, "sign_in_again");
    let ann = log_in().await;
    assert_eq!(world.result(&ann.token, "GET /orders").await, "200");
    world.ok(&world.organizer().await, &format!("DELETE /members/{}/sessions", ann.id), Null).await;
    assert_eq!(world.result(&ann.token, "GET /orders").await, "session_over");
}

#[tokio::test(start_paused = true)]
async fn audit_log_records_actor_and_only_completed_actions() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let show = &fixture.showtime;
    let ann = fixture.member("ann@theatre.example", "admin").await;
    let order = fixture.sold("A-1").await;
    let (_, key) = fixture.api_key(json!({"scopes": ["sales"]})).await;
    let refund = async || {
        world
            .post(&format!("/orders/{}/refunds", order.id))
            .token(&ann.token)
            .key("once")
            .json(json!({"reason": "ill"}))
            .send()
            .await
    };
    assert!(refund().await.status.is_success() && refund().await.status.is_success());
    let block = async |seat| {
        world
            .api(&key, &format!("POST /showtimes/{show}/blocks"), json!({"seats": [seat], "reason": "cameras"}))
            .await
            .status
    };
    assert!(block("Stalls-A-2").await.is_success() && block("Stalls-Z-9").await.is_client_error());
    *world.cluster.injected_fault.lock() = Some((0, crate::support::InjectedFault::LostReply));
    assert_eq!(
        world
            .api(
                &ann.token,
                &format!("PATCH /showtimes/{show}/prices"),
                json!({"prices": {"Stalls": crate::support::eur(100)}})
            )
            .await
            .status,
        503
    );

    let page = world.ok(&ann.token, "GET /audit-log?limit=6", Null).await;
    let said = lines(&page["items"], &["/actorType", "/actorName", "/action", "/done"]).join("\n");
    expect_test::expect![[r#"
        member ann Example prices false
        key Shop block true
        member ann Example refund true
        operator null add-key true
        member ann Example join true
        operator null invite true"#]]
    .assert_eq(&said);
    let rest = world.ok(&ann.token, &format!("GET /audit-log?cursor={}", text(&page["nextCursor"])), Null).await;
    assert_eq!(lines(&rest["items"], &["/action"]), ["publish", "event", "venue"]);
    assert_eq!(
        lines(
            &world.ok(&ann.token, &format!("GET /audit-log?subject={}", order.id), Null).await["items"],
            &["/action"]
        ),
        ["refund"]
    );
    let opera = world.gateway.organizer_token("Opera").await.unwrap().token;
    assert_eq!(world.ok(&opera, "GET /audit-log", Null).await["items"], json!([]));
}

#[tokio::test(start_paused = true)]
async fn concurrent_requests_give_a_name_to_one_organisation() {
    let world = crate::support::World::new();
    let operator = world.gateway.admin_token().await.unwrap();
    let create = async |name: &str| {
        text(&world.ok(&operator, "POST /admin/organisations", json!({"name": name})).await["organisationId"])
    };
    let (opera, again, circus) = tokio::join!(create("Opera"), create("Opera"), create("Circus"));
    assert_eq!(opera, again);

    let rename = async |id: &str| {
        world.api(&operator, &format!("PATCH /admin/organisations/{id}"), json!({"name": "Globe"})).await
    };
    let (first, second) = tokio::join!(rename(&opera), rename(&circus));
    let mut responses = [first, second];
    responses.sort_by_key(|response| response.status);
    let [renamed, refused] = responses;
    renamed.expect(StatusCode::OK);
    refused.expect_problem(422, "out_of_bounds");
}

#[tokio::test(start_paused = true)]
async fn operators_create_rename_and_close_organisations() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let operator = fixture.world.gateway.admin_token().await.unwrap();
    let path = format!(
        "/admin/organisations/{}",
        text(&world.ok(&operator, "POST /admin/organisations", json!({"name": "Opera"})).await["organisationId"])
    );
    world
        .ok(&operator, &format!("POST {path}/invitations"), json!({"email": "ann@opera.example", "role": "admin"}))
        .await;
    fixture.link("ann@opera.example", "/invitations").await;
    let opera = world.gateway.organizer_token("Opera").await.unwrap().token;
    let changed = world.ok(&operator, &format!("PATCH {path}"), json!({"name": "Old Opera", "closed": true})).await;
    assert_eq!((&changed["name"], &changed["closed"]), (&json!("Old Opera"), &json!(true)));
    assert_eq!(world.result(&opera, "GET /venues").await, "organisation_closed");
    let selling = format!("PATCH /admin/organisations/{}", fixture.organisation_id().await);
    world.api(&operator, &selling, json!({"closed": true})).await.expect_problem(409, "in_use");

    let ann = fixture.person("ann@example.org").await;
    world.ok(&operator, "POST /admin/sign-outs", json!({"email": "ann@example.org"})).await;
    assert_eq!(world.result(&ann.token, "GET /account").await, "session_over");
}

#[tokio::test(start_paused = true)]
async fn member_leaves_the_organisation() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let email = "ann@theatre.example";
    let ann = fixture.person(email).await;
    world.ok(&world.organizer().await, "POST /invitations", json!({"email": email, "role": "door"})).await;
    let accept = json!({"token": fixture.link(email, "/invitations").await});
    let organisation = text(&world.ok(&ann.token, "POST /account/memberships", accept).await["organisationId"]);
    world.ok(&ann.token, &format!("DELETE /account/memberships/{organisation}"), Null).await;
    assert_eq!(world.ok(&ann.token, "GET /account/memberships", Null).await["items"], json!([]));
}
