//! After a corrected address or a reset, earlier emails are worthless.

use crate::support::browser::signed_in;
use crate::support::notifications::{RelayFixture, link_in};
use crate::support::shop::{ORGANISATION, Order, SITE, lines, text};
use http::StatusCode;
use serde_json::{Value, json};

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
