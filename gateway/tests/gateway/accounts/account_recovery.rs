//! Nobody is locked out or loses tickets: "Find my tickets", changed and closed accounts, and lost second factors.

use crate::support::browser::Browser;
use crate::support::identity::{PASSWORD, Person};
use crate::support::notifications::{RelayFixture, assert_contains_all};
use crate::support::shop::{SECOND, SITE, text};
use http::StatusCode;
use serde_json::{Value, Value::Null, json};
use vestibule_notifications::Email;

const ANN: &str = "ann@example.org";
/// Marks a valid ticket on a page.
const TICKET: &str = "<article class=\"ticket\"";

/// The paths of the ticket links in an email.
fn ticket_paths(email: &Email) -> Vec<&str> {
    email.text.lines().filter_map(|line| line.strip_prefix(SITE)).filter(|path| path.starts_with("/t/")).collect()
}

async fn order_ids(fixture: &RelayFixture, person: &Person) -> Vec<String> {
    let list = fixture.world.ok(&person.token, "GET /account/orders", Null).await;
    list["items"].as_array().unwrap().iter().map(|item| text(&item["order"]["orderId"])).collect()
}

/// Places an order with `email`, to be paid by bank transfer.
async fn order_by_transfer(fixture: &RelayFixture, token: &str, email: &str) {
    let world = &fixture.world;
    let showtime = &fixture.showtime;
    fixture.offer_transfers(7).await;
    world.advance(SECOND).await;
    let hold = world.ok(token, &format!("POST /showtimes/{showtime}/holds"), json!({"seats": ["Stalls-A-2"]})).await;
    let order = world.ok(token, "POST /orders", json!({"holdId": hold["holdId"], "email": email})).await;
    let pay = format!("POST /orders/{}/payments", text(&order["orderId"]));
    world.ok(token, &pay, json!({"method": {"type": "transfer"}})).await;
    fixture.expect_emails::<1>().await;
}

#[tokio::test(start_paused = true)]
async fn guest_finds_tickets_by_email_on_a_new_device() {
    let fixture = RelayFixture::open().await;
    for seat in ["A-1", "A-2"] {
        fixture.sold(seat).await;
        fixture.expect_emails::<1>().await;
    }
    let mut browser = Browser::new(&fixture.world);
    assert_contains_all(&browser.open("/tickets").await.html, &["Find my tickets", "/account/sign-in"]);
    browser.open("/tickets/find").await;
    assert_eq!(browser.submit("/tickets/find", &[("email", "no address")]).await.status, 422);
    assert!(browser.submit("/tickets/find", &[("email", "ANN@example.org")]).await.contains("Check your email"));

    let [email] = fixture.expect_emails().await;
    assert_eq!((email.to.as_str(), ticket_paths(&email).len()), (ANN, 2), "{}", email.text);
    assert_eq!(email.html.matches("<a href").count(), 2, "{}", email.html);
    for path in ticket_paths(&email) {
        assert_contains_all(&browser.open(path).await.html, &[TICKET]);
    }
}

#[tokio::test(start_paused = true)]
async fn ticket_search_does_not_reveal_orders_and_is_rate_limited() {
    let fixture = RelayFixture::open().await;
    fixture.sold("A-1").await;
    fixture.expect_emails::<1>().await;
    let find = async |email: &str| fixture.world.api("", "POST /ticket-links", json!({"email": email})).await;
    for email in ["nobody@example.org", ANN] {
        for _ in 0..3 {
            assert_eq!(find(email).await.status, 202);
        }
        find(email).await.expect_problem(429, "too_many_tries");
    }
    assert!(fixture.expect_emails::<3>().await.iter().all(|email| email.to == ANN));
    // Sign-in emails have a quota of their own.
    fixture.person(ANN).await;
    // Some hosts give this address to another person.
    assert_eq!(find("ann+other@example.org").await.status, 202);
    fixture.expect_emails::<0>().await;
}

#[tokio::test(start_paused = true)]
async fn email_change_keeps_earlier_guest_orders_but_not_later_ones() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let before = fixture.sold("A-1").await;
    fixture.expect_emails::<1>().await;
    let ann = fixture.person(ANN).await;
    for new in ["second@example.org", "third@example.org"] {
        world.ok(&ann.token, "POST /account/email", json!({"email": new})).await;
        let token = fixture.link(new, "/account/move").await;
        world.ok(&ann.token, "POST /account/email/confirm", json!({"token": token})).await;
        fixture.expect_emails::<1>().await;
    }
    world.advance(SECOND).await;
    // The old address may belong to somebody else by now.
    fixture.sold("A-2").await;
    assert_eq!(order_ids(&fixture, &ann).await, [before.id.as_str()]);
    assert_eq!(world.ok(&ann.token, "GET /account/export", Null).await["orders"][0]["order"]["orderId"], before.id);

    fixture.staff("POST", "/erasures", json!({"email": ANN})).await;
    assert_eq!(order_ids(&fixture, &ann).await, [""; 0]);
}

#[tokio::test(start_paused = true)]
async fn closing_an_account_emails_the_links_of_paid_and_unpaid_orders() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    fixture.sold("A-1").await;
    fixture.expect_emails::<1>().await;
    let ann = fixture.person(ANN).await;
    order_by_transfer(&fixture, &ann.token, "work@example.org").await;
    let mut browser = Browser::new(world);
    browser.open("/account/sign-in").await;
    browser.submit("/account/sign-in", &[("email", ANN), ("password", PASSWORD)]).await;
    let page = browser.send("POST", "/account", "key=1&do=close".to_owned()).await;
    assert_contains_all(&page.html, &["These orders haven’t been paid yet", "Order "]);
    assert_eq!(world.result(&ann.token, "GET /account").await, "200");

    assert!(browser.submit("/account", &[]).await.contains("We’ll email you the links"));
    let [email] = fixture.expect_emails().await;
    assert_eq!((email.to.as_str(), email.subject.as_str()), (ANN, "Your Theatre Royal account has been deleted"));
    assert_eq!(email.text.matches("Awaiting payment").count(), 1, "{}", email.text);
    let mut stranger = Browser::new(world);
    let mut pages = String::new();
    for path in ticket_paths(&email) {
        pages += &stranger.open(path).await.html;
    }
    assert_contains_all(&pages, &["IBAN", TICKET]);
    assert!(!pages.contains("action=\"/orders/"), "a form needs the closed account");
}

#[tokio::test(start_paused = true)]
async fn closing_an_unconfirmed_account_emails_the_address_of_each_order() {
    let fixture = RelayFixture::open().await;
    let ann = fixture.world.register("", ANN, PASSWORD).await;
    fixture.expect_emails::<1>().await;
    order_by_transfer(&fixture, &ann.token, "work@example.org").await;
    fixture.world.ok(&ann.token, "DELETE /account", Null).await;
    let [email] = fixture.expect_emails().await;
    assert_eq!((email.to.as_str(), ticket_paths(&email).len()), ("work@example.org", 1));
}

#[tokio::test(start_paused = true)]
async fn link_of_an_unpaid_order_shows_no_form() {
    let fixture = RelayFixture::open().await;
    fixture.order("A-1").await;
    fixture.world.ok("", "POST /ticket-links", json!({"email": ANN})).await;
    let [email] = fixture.expect_emails().await;
    let mut browser = Browser::new(&fixture.world);
    let page = browser.open(ticket_paths(&email)[0]).await;
    assert!(page.contains("This order is awaiting payment") && !page.contains("action=\"/orders/"), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn security_emails_say_what_has_changed() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let ann = fixture.person(ANN).await;
    let subject = async || fixture.expect_emails::<1>().await[0].subject.clone();
    world.ok(&ann.token, "POST /account/password", json!({"password": "pears ripen in september"})).await;
    assert_eq!(subject().await, "Your password for Theatre Royal was changed");
    world.add_authenticator(&ann).await;
    assert_eq!(subject().await, "An authenticator app was added to your Theatre Royal account");
    world.ok(&ann.token, "DELETE /account/authenticator", Null).await;
    assert_eq!(subject().await, "The authenticator app was removed from your Theatre Royal account");
}

async fn latest_audit_entry(fixture: &RelayFixture) -> Value {
    fixture.read("/audit-log").await["items"][0].take()
}

#[tokio::test(start_paused = true)]
async fn admin_resets_a_colleagues_second_factor_with_an_audit_entry() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let ann = fixture.member(ANN, "admin").await;
    let tom = fixture.member("tom@example.org", "door").await;
    let reset = |person: &Person| format!("DELETE /members/{}/second-factors", person.id);
    for (token, target) in [(&tom.token, &ann), (&ann.token, &ann)] {
        assert_eq!(world.result(token, &reset(target)).await, "wrong_role");
    }
    world.log_in("tom@example.org", PASSWORD).await.expect_problem(401, "second_factor_required");

    assert_eq!(world.result(&ann.token, &reset(&tom)).await, "204");
    assert_eq!(world.result(&tom.token, "GET /account").await, "session_over");
    let signed_in = world.log_in("tom@example.org", PASSWORD).await.expect(StatusCode::OK);
    assert_eq!(signed_in["user"]["hasAuthenticator"], false);
    assert_contains_all(&fixture.expect_emails::<1>().await[0].subject, &["reset your two-factor authentication"]);
    assert_contains_all(&latest_audit_entry(&fixture).await.to_string(), &["reset-factors", &tom.id, "ann Example"]);

    assert_eq!(world.result(&ann.token, &reset(&tom)).await, "204");
    assert_eq!(world.result(&Person::of(&signed_in).token, "GET /account").await, "200", "a repeat changes nothing");
    fixture.expect_emails::<0>().await;
}

#[tokio::test(start_paused = true)]
async fn only_an_operator_resets_a_member_of_several_organisations() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let ann = fixture.member(ANN, "admin").await;
    let opera = world.gateway.organizer_token("Opera").await.unwrap().token;
    world.ok(&opera, "POST /invitations", json!({"email": ANN, "role": "door"})).await;
    world.ok(&ann.token, "POST /account/memberships", json!({"token": fixture.link(ANN, "/invitations").await})).await;
    assert_eq!(world.result(&opera, &format!("DELETE /members/{}/second-factors", ann.id)).await, "wrong_role");

    let operator = world.gateway.admin_token().await.unwrap();
    let reset = async |email| world.api(&operator, "POST /admin/second-factor-resets", json!({"email": email})).await;
    reset("nobody@example.org").await.expect_problem(404, "no_such_user");
    assert_eq!(reset(ANN).await.status, 204);
    world.log_in(ANN, PASSWORD).await.expect(StatusCode::OK);
    assert_eq!(latest_audit_entry(&fixture).await["action"], "reset-factors");
    assert_eq!(world.ok(&opera, "GET /audit-log", Null).await["items"][0]["action"], "reset-factors");
}

#[tokio::test(start_paused = true)]
async fn account_stays_open_while_a_group_is_unavailable() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let ann = fixture.person(ANN).await;
    let home = ann.id.parse::<vestibule_engine::UserId>().unwrap().home().unwrap();
    world.cluster.unreachable_groups.lock().insert(vestibule_engine::GroupId(3 - home.0));
    assert_eq!(world.api(&ann.token, "DELETE /account", Null).await.status, 503);
    assert_eq!(world.result(&ann.token, "GET /account").await, "200");
}

#[tokio::test(start_paused = true)]
async fn ticket_searches_are_limited_per_ip_address() {
    let fixture = RelayFixture::open().await;
    let world = fixture.world.another_gateway().with_rate_limit(30_000, &[]);
    let find = async |number: u32, peer: &str| {
        world
            .plain("POST", "/api/v1/ticket-links")
            .from(peer)
            .json(json!({"email": format!("{number}@example.org")}))
            .send()
            .await
            .status
    };
    for number in 0..60 {
        assert_eq!(find(number, "203.0.113.9").await, 202);
    }
    assert_eq!([find(60, "203.0.113.9").await, find(60, "198.51.100.4").await], [429, 202]);
}
