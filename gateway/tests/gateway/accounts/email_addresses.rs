//! One mailbox is one address in every spelling, including those that earlier releases stored.

use crate::support::identity::{PASSWORD, Person};
use crate::support::notifications::RelayFixture;
use crate::support::shop::{Order, SECOND, Shop, lines};
use http::StatusCode;
use serde_json::{Value, Value::Null, json};
use vestibule_cluster::Consistency;
use vestibule_engine::{
    AddressKey, ERASED_ADDRESS, IdentityCommand, NewSession, OrderId, Origin, ReaddressOrder, Registration, RequestId,
    ShardCommand, UserId,
};

const UNICODE: &str = "ann@müller.example";
/// What Chromium sends for [`UNICODE`].
const PUNYCODE: &str = "ann@xn--mller-kva.example";

/// Gives an order an address without canonicalising it, as releases before 0.4.0 did.
async fn store_as_typed(shop: &Shop, order: &Order, email: &str) {
    let order: OrderId = order.id.parse().unwrap();
    let command = ShardCommand::ReaddressOrder(ReaddressOrder { order, email: email.to_owned() });
    shop.world.calls().shard_idempotent(order.group(), command).await.unwrap().outcome().unwrap();
}

/// Creates a confirmed account without canonicalising its address. Returns its id.
pub(crate) async fn register_as_typed(fixture: &RelayFixture, email: &str) -> String {
    let calls = fixture.world.calls();
    let template = fixture.person("template@example.org").await;
    let template = calls.account(template.id.parse().unwrap(), Consistency::Linearizable).await.unwrap().unwrap();
    let home = AddressKey::of_mail(email).home(calls.account_groups().await.unwrap());
    let user = UserId::of_account(home, 1);
    let origin = Origin::Invited(email.to_owned(), template.password.unwrap());
    let session = NewSession { id: 1, secret: 1, device: String::new(), former: None };
    let registration = Registration { user, wishes: template.wishes, origin, session };
    calls.identity(home, RequestId(1), IdentityCommand::Register(registration)).await.unwrap();
    user.to_string()
}

async fn erase(shop: &Shop, email: &str) -> Value {
    shop.staff("POST", "/erasures", json!({"email": email})).await.expect(StatusCode::OK)
}

async fn accept_invitation(fixture: &RelayFixture, person: &Person, email: &str) {
    fixture.staff("POST", "/invitations", json!({"email": email, "role": "door"})).await.expect(StatusCode::CREATED);
    let token = fixture.link(PUNYCODE, "/invitations").await;
    fixture.world.ok(&person.token, "POST /account/memberships", json!({"token": token})).await;
}

#[tokio::test(start_paused = true)]
async fn pasted_address_is_corrected_or_refused() {
    let fixture = RelayFixture::without_relay().await;
    let path = format!("/orders/{}", fixture.sold("A-1").await.id);
    for (typed, stored) in [
        ("\u{202a}bob@example.org\u{202c}", "bob@example.org"),
        ("o’neill@example.org", "o'neill@example.org"),
        ("“ann@my–office.example”", "ann@my-office.example"),
        ("\"ann\"@example.org", "ann@example.org"),
        (UNICODE, PUNYCODE),
    ] {
        assert_eq!(
            fixture.staff("PATCH", &path, json!({"email": typed})).await.expect(StatusCode::OK)["email"],
            stored
        );
    }
    fixture.staff("PATCH", &path, json!({"email": "“ann@example.org"})).await.expect_problem(422, "out_of_bounds");
}

#[tokio::test(start_paused = true)]
async fn account_with_an_international_domain_works_in_both_spellings() {
    let fixture = RelayFixture::open().await;
    let ann = fixture.world.register("", UNICODE, PASSWORD).await;
    let token = fixture.link(PUNYCODE, "/account/confirm").await;
    fixture.world.ok(&ann.token, "POST /auth/confirm", json!({"token": token})).await;
    for typed in [UNICODE, PUNYCODE, "Ann@MÜLLER.example"] {
        assert_eq!(Person::of(&fixture.world.log_in(typed, PASSWORD).await.expect(StatusCode::OK)).id, ann.id);
    }
    accept_invitation(&fixture, &ann, UNICODE).await;
}

#[tokio::test(start_paused = true)]
async fn account_that_a_release_stored_as_typed_is_found_in_every_spelling() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    let id = register_as_typed(&fixture, UNICODE).await;
    for typed in [UNICODE, "\u{202a}Ann@MÜLLER.example\u{202c}"] {
        assert_eq!(Person::of(&world.log_in(typed, PASSWORD).await.expect(StatusCode::OK)).id, id);
    }
    let ann = Person::of(&world.log_in(PUNYCODE, PASSWORD).await.expect(StatusCode::OK));
    world.ok("", "POST /auth/mail", json!({"email": PUNYCODE, "purpose": "signIn"})).await;
    let [link] = fixture.expect_emails().await;
    assert_eq!((link.to.as_str(), &ann.id), (UNICODE, &id));
    accept_invitation(&fixture, &ann, PUNYCODE).await;

    let order = fixture.order("A-1").await;
    fixture.staff("PATCH", &format!("/orders/{}", order.id), json!({"email": UNICODE})).await.expect(StatusCode::OK);
    let own = world.ok(&ann.token, "GET /account/orders", Null).await;
    assert_eq!(lines(&own["items"], &["/order/orderId"]), [order.id]);
}

#[tokio::test(start_paused = true)]
async fn orders_that_a_release_stored_as_typed_are_found_and_erased() {
    let fixture = RelayFixture::without_relay().await;
    let spellings = [UNICODE, PUNYCODE, "Ann@MU\u{308}LLER.example", "\"ann\"@müller.example", "“ann@müller.example”"];
    for (spelling, seat) in spellings.into_iter().zip(["A-1", "A-2", "A-3", "B-1", "B-2"]) {
        store_as_typed(&fixture, &fixture.sold(seat).await, spelling).await;
    }
    // The indexes are rebuilt from the stored rows.
    fixture.world.cluster.reload();
    for query in ["ann@m%C3%BCller.example", "%E2%80%AAann@m%C3%BCller.example%E2%80%AC", "m%C3%BCller.ex", PUNYCODE] {
        assert_eq!(fixture.read(&format!("/orders?q={query}")).await["items"].as_array().unwrap().len(), 5, "{query}");
    }
    let erased = erase(&fixture, PUNYCODE).await;
    assert_eq!((&erased["orders"], &erased["complete"]), (&json!(5), &json!(true)));
    assert_eq!(lines(&fixture.read("/orders").await["items"], &["/email"]), [ERASED_ADDRESS; 5]);
}

#[tokio::test(start_paused = true)]
async fn tickets_go_to_the_canonical_form_of_a_stored_address() {
    let fixture = RelayFixture::open().await;
    let order = fixture.sold("A-1").await;
    fixture.expect_emails::<1>().await;
    store_as_typed(&fixture, &order, "\"bob\"@my–office.example").await;
    fixture.world.advance(SECOND).await;
    assert_eq!(fixture.expect_emails::<1>().await[0].to, "ann@example.org");
    fixture.book(&order, "resend", Null).await.expect(StatusCode::ACCEPTED);
    fixture.world.ok("", "POST /ticket-links", json!({"email": "bob@my-office.example"})).await;
    assert_eq!(fixture.expect_emails::<2>().await.map(|email| email.to.clone()), ["bob@my-office.example"; 2]);
}

#[tokio::test(start_paused = true)]
async fn account_confirmed_at_a_lookalike_domain_does_not_list_the_other_domains_orders() {
    let fixture = RelayFixture::open().await;
    let lookalike = "bob@my–office.example";
    register_as_typed(&fixture, lookalike).await;
    let own = fixture.order("A-1").await;
    let other = fixture.order("A-2").await;
    store_as_typed(&fixture, &own, lookalike).await;
    store_as_typed(&fixture, &other, "bob@my-office.example").await;
    let bob = Person::of(&fixture.world.log_in(lookalike, PASSWORD).await.expect(StatusCode::OK));
    let listed = fixture.world.ok(&bob.token, "GET /account/orders", Null).await;
    assert_eq!(lines(&listed["items"], &["/order/orderId"]), [own.id]);
}

#[tokio::test(start_paused = true)]
async fn registering_the_text_of_a_stored_address_leaves_it_to_its_account() {
    // Only the text as typed leads to this spelling.
    let fixture = RelayFixture::open().await;
    let stored = "Иван.Петров@example.org";
    register_as_typed(&fixture, stored).await;
    fixture.world.register("", stored, PASSWORD).await;
    let [email] = fixture.expect_emails().await;
    assert!(email.to == stored && !email.text.contains("/account/confirm/"), "{}: {}", email.to, email.text);
}

#[tokio::test(start_paused = true)]
async fn password_can_be_reset_for_an_address_that_is_no_longer_accepted() {
    let fixture = RelayFixture::open().await;
    let stored = "eve@i❤.example";
    register_as_typed(&fixture, stored).await;
    fixture.world.ok("", "POST /auth/mail", json!({"email": stored, "purpose": "reset"})).await;
    let [email] = fixture.expect_emails().await;
    assert_eq!(email.to, stored);
}

#[tokio::test(start_paused = true)]
async fn tickets_are_not_resent_to_an_erased_address() {
    let fixture = RelayFixture::open().await;
    let order = fixture.sold("A-1").await;
    erase(&fixture, "ann@example.org").await;
    fixture.staff("POST", &format!("/orders/{}/resend", order.id), Null).await.expect_problem(422, "out_of_bounds");
}
