//! After a corrected address or a reset, earlier emails are worthless.

use crate::support::World;
use crate::support::browser::{Browser, signed_in};
use crate::support::notifications::{RelayFixture, link_in};
use crate::support::shop::{MINUTE, ORGANISATION, Order, SITE, lines, text};
use http::StatusCode;
use serde_json::{Value, json};
use vestibule_engine::LEVEL_MAX;

const RIGHT_ADDRESS: &str = "anna@example.org";

/// What the holder of an order's email has.
struct Tickets {
    link: String,
    code: Value,
}

impl RelayFixture {
    /// The link in the newest email to an address, and the order's current code.
    async fn emailed_tickets(&self, order: &Order, to: &str) -> Tickets {
        let email = self.expect_tickets_email(to).await;
        let code = self.read(&format!("/orders/{}/passes", order.id)).await["items"][0]["code"].take();
        Tickets { link: link_in(&email).to_owned(), code }
    }

    async fn expect_tickets_email(&self, to: &str) -> String {
        let newest = || self.mailbox.all().into_iter().map(|it| it.1).find(|it| it.to == to && it.text.contains("/t/"));
        self.settle().await;
        self.until("the tickets arrive", async || newest().is_some()).await;
        newest().unwrap().text.clone()
    }

    async fn opens(&self, link: &str) -> bool {
        self.world.plain("GET", link).send().await.status == StatusCode::OK
    }

    async fn admits(&self, tickets: &Tickets) -> bool {
        let scan = json!({"code": tickets.code, "door": "North", "nonce": tickets.link});
        self.staff("POST", &format!("/showtimes/{}/checkins", self.showtime), scan).await.json()["result"] == "valid"
    }

    async fn orders_with_old_codes(&self) -> Vec<String> {
        lines(&self.read("/orders?oldCodes=true").await["items"], &["/orderId"])
    }
}

async fn misdirected_order() -> (RelayFixture, Order, Tickets) {
    let it = RelayFixture::open().await;
    let order = it.sold("A-1").await;
    let tickets = it.emailed_tickets(&order, "ann@example.org").await;
    assert!(it.opens(&tickets.link).await);
    (it, order, tickets)
}

async fn assert_replaced(it: &RelayFixture, old: &Tickets, new: &Tickets) {
    assert_eq!([it.opens(&old.link).await, it.opens(&new.link).await], [false, true]);
    assert_eq!([it.admits(old).await, it.admits(new).await], [false, true]);
}

#[tokio::test(start_paused = true)]
async fn new_address_through_the_api_ends_every_link_and_code() {
    let (it, order, old) = misdirected_order().await;
    let shared = text(&it.book(&order, "link", Value::Null).await.expect(StatusCode::OK)["url"]);
    it.staff("PATCH", &format!("/orders/{}", order.id), json!({"email": RIGHT_ADDRESS})).await.expect(StatusCode::OK);
    assert_eq!(it.orders_with_old_codes().await, [""; 0]);
    assert_replaced(&it, &old, &it.emailed_tickets(&order, RIGHT_ADDRESS).await).await;
    assert!(!it.opens(shared.strip_prefix(SITE).unwrap()).await);
}

#[tokio::test(start_paused = true)]
async fn new_address_on_the_page_ends_the_link_and_codes() {
    let (it, order, old) = misdirected_order().await;
    let path = format!("/organiser/orders/{}", order.id);
    let mut staff = signed_in(&it.world, ORGANISATION).await;
    staff.open(&path).await;
    let page = staff.submit(&format!("{path}/address"), &[("email", RIGHT_ADDRESS)]).await;
    assert!(page.contains("replaced the ticket link and the QR codes"), "{}", page.html);
    assert_replaced(&it, &old, &it.emailed_tickets(&order, RIGHT_ADDRESS).await).await;
}

#[tokio::test(start_paused = true)]
async fn reset_on_the_page_replaces_the_codes_and_emails_them() {
    let (it, order, old) = misdirected_order().await;
    let path = format!("/organiser/orders/{}", order.id);
    let mut staff = signed_in(&it.world, ORGANISATION).await;
    staff.open(&format!("{path}?link=1")).await;
    staff.submit(&format!("{path}/link"), &[("renew", "1")]).await;
    assert_replaced(&it, &old, &it.emailed_tickets(&order, "ann@example.org").await).await;
}

#[tokio::test(start_paused = true)]
async fn kept_codes_stay_valid_and_their_order_is_listed_until_a_reissue() {
    let (it, order, old) = misdirected_order().await;
    it.sold("A-2").await;
    let change = json!({"email": RIGHT_ADDRESS, "keepCodes": true});
    it.staff("PATCH", &format!("/orders/{}", order.id), change).await.expect(StatusCode::OK);
    assert!(!it.opens(&old.link).await);
    assert_eq!(it.emailed_tickets(&order, RIGHT_ADDRESS).await.code, old.code);
    assert_eq!(it.orders_with_old_codes().await, [order.id.as_str()]);
    let mut staff = signed_in(&it.world, ORGANISATION).await;
    let page = staff.open("/organiser/orders?state=oldCodes").await;
    assert!(page.contains(RIGHT_ADDRESS) && !page.contains("ann@example.org"));

    it.book(&order, "reissue", Value::Null).await.expect(StatusCode::OK);
    assert_eq!(it.orders_with_old_codes().await, [""; 0]);
}

/// An unpaid order, and a browser that has come through the link to its buyer's queue position.
async fn order_with_place_link(world: &World) -> (String, Browser<'_>) {
    let showtime = world.open_sale("fifo").await;
    let (guest, ticket, admission) = world.admitted(&showtime).await;
    let link = world.ok(&guest, &format!("POST /showtimes/{showtime}/queue/entries/{ticket}/link"), Value::Null).await;
    let hold =
        world.ok(&admission, &format!("POST /showtimes/{showtime}/holds"), json!({"seats": ["Stalls-A-1"]})).await;
    let order = world.ok(&guest, "POST /orders", json!({"holdId": hold["holdId"], "email": "ann@example.org"})).await;
    let path = format!("/orders/{}", text(&order["orderId"]));
    let link = link_in(link["url"].as_str().unwrap());
    let mut browser = Browser::new(world);
    browser.open(link).await;
    browser.submit(link, &[]).await;
    assert_eq!(browser.open(&path).await.status, 200);
    (path, browser)
}

#[tokio::test(start_paused = true)]
async fn new_address_also_closes_the_order_to_a_link_from_the_queue() {
    let world = World::new().with_public_url(SITE);
    let (order, mut stranger) = order_with_place_link(&world).await;
    world.ok(&world.organizer().await, &format!("PATCH {order}"), json!({"email": RIGHT_ADDRESS})).await;
    let page = stranger.open(&order).await;
    assert_eq!(page.status, 410);
    assert!(page.contains("This link no longer works") && !page.contains("been charged"), "{}", page.html);
    assert!(!stranger.open("/tickets").await.contains("/t/"));
    assert_eq!(stranger.send("POST", &format!("{order}/link"), "key=1".to_owned()).await.status, 410);
}

#[tokio::test(start_paused = true)]
async fn buyer_who_came_through_a_link_from_the_queue_can_correct_the_address_and_pay() {
    let world = World::new().with_public_url(SITE);
    let (order, mut phone) = order_with_place_link(&world).await;
    phone.submit(&format!("{order}/email"), &[("email", RIGHT_ADDRESS)]).await;
    assert!(phone.open(&order).await.contains(RIGHT_ADDRESS), "{}", phone.page.html);
    let pay = format!("{}/pay", phone.path);
    phone.submit(&pay, &[("card", "tok_ok")]).await.expect(200, "paid");
}

#[tokio::test(start_paused = true)]
async fn page_promises_no_new_codes_before_the_upgrade_is_finalised() {
    let it = RelayFixture::without_relay_in(&World::at_level(6)).await;
    let order = it.sold("A-1").await;
    let path = format!("/organiser/orders/{}", order.id);
    let mut staff = signed_in(&it.world, ORGANISATION).await;
    assert!(!staff.open(&path).await.contains("A new address gets new tickets"));
    it.staff("PATCH", &format!("/orders/{}", order.id), json!({"email": RIGHT_ADDRESS, "keepCodes": true}))
        .await
        .expect(StatusCode::OK);
    it.world.cluster.raise_to(LEVEL_MAX);
    it.world.advance(MINUTE).await;
    assert!(staff.open(&path).await.contains("A new address gets new tickets"));
    assert_eq!(it.orders_with_old_codes().await, [order.id.as_str()]);
}

#[tokio::test(start_paused = true)]
async fn order_that_kept_its_link_through_a_correction_before_payment_is_listed() {
    let it = RelayFixture::without_relay_in(&World::at_level(6)).await;
    let order = it.order("A-1").await;
    it.staff("PATCH", &format!("/orders/{}", order.id), json!({"email": RIGHT_ADDRESS})).await.expect(StatusCode::OK);
    it.world.advance(MINUTE).await;
    it.pay_by(&order, "pay", json!({"type": "card", "token": "tok_ok"})).await.expect(StatusCode::OK);
    assert_eq!(it.orders_with_old_codes().await, [order.id.as_str()]);
}
