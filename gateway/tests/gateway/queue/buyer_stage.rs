//! Every page, device and link says the same about where a buyer stands.

use super::queue_pages::{advance_in_steps, buy, joined, sale};
use crate::support::World;
use crate::support::browser::{Browser, ORIGIN, Page};
use crate::support::shop::text;
use serde_json::Value::Null;

const HAS_TICKET: &str = "You have 1 ticket for this date";

/// The stage that a page names, if any.
pub(super) fn stage(page: &Page) -> Option<&str> {
    page.html.split_once("data-buyer-status=\"")?.1.split('"').next()
}

/// A buyer who has been called, with the same place open on two devices.
struct TwoDevices<'a> {
    laptop: Browser<'a>,
    phone: Browser<'a>,
    path: String,
    event: String,
    link: String,
}

impl<'a> TwoDevices<'a> {
    async fn called(world: &'a World) -> Self {
        let path = sale(world, 5).await;
        let showtime = world.ok(&world.organizer().await, &format!("GET {path}"), Null).await;
        let event = format!("/events/{}", text(&showtime["eventId"]));
        let mut laptop = Browser::new(world);
        laptop.open(&path).await;
        let called = laptop.submit(&format!("{path}/join"), &[]).await.expect(200, "called");
        let link = called.link(&format!("{ORIGIN}/place/")).replace(ORIGIN, "");
        let mut it = Self { laptop, phone: Browser::new(world), path, event, link };
        it.share_place().await;
        it
    }

    async fn share_place(&mut self) {
        self.phone.open(&self.link).await;
        self.phone.submit(&self.link, &[]).await.expect(200, "called");
    }

    async fn claim_on_phone(&mut self) {
        self.phone.submit(&format!("{}/claim", self.path), &[]).await.expect(200, "seats");
    }

    async fn order_on_phone(&mut self, card: &str) {
        let order = format!("/holds/{}/order", self.phone.open(&format!("{}?pay=1", self.path)).await.hold());
        self.phone.submit(&order, &[("name", "Ann Byrne"), ("email", "ann@example.org"), ("card", card)]).await;
    }

    /// Both devices name this stage on the event's page and on the link's page.
    async fn expect_stage(&mut self, wanted: &str) {
        for browser in [&mut self.laptop, &mut self.phone] {
            let page = browser.page.clone();
            let current_path = browser.path.clone();
            for path in [&self.event, &self.link] {
                let page = browser.open(path).await;
                assert_eq!(stage(page), Some(wanted), "{path}: {}", page.html);
            }
            browser.page = page;
            browser.path = current_path;
        }
    }
}

#[tokio::test(start_paused = true)]
async fn both_devices_follow_each_stage() {
    let world = World::new().with_public_url(ORIGIN);
    let mut it = TwoDevices::called(&world).await;
    it.expect_stage("called").await;
    it.claim_on_phone().await;
    it.expect_stage("choosing").await;
    it.phone.submit(&format!("{}/hold", it.path), &[("quantity", "1")]).await;
    it.expect_stage("basket").await;
    for browser in [&mut it.laptop, &mut it.phone] {
        assert!(browser.open("/tickets").await.contains("You have 1 ticket in your basket"), "{}", browser.page.html);
    }
    it.order_on_phone("tok_declined").await;
    it.expect_stage("paying").await;
    let order = it.phone.path.clone();
    it.phone.submit(&format!("{order}/pay"), &[("card", "tok_ok")]).await.expect(200, "paid");
    it.expect_stage("ticketed").await;
    for browser in [&mut it.laptop, &mut it.phone] {
        assert_eq!(browser.open("/tickets").await.link("/orders/"), order);
        assert_eq!(browser.open(&it.event).await.link("/orders/"), order);
    }
    assert_eq!(stage(Browser::new(&world).open(&it.event).await), None);
}

#[tokio::test(start_paused = true)]
async fn stale_page_never_tells_a_buyer_who_has_paid_that_nothing_was_charged() {
    let world = World::new().with_public_url(ORIGIN);
    let mut it = TwoDevices::called(&world).await;
    let mut called = it.laptop.at(&world);
    called.open(&it.path).await.expect(200, "called");
    it.claim_on_phone().await;
    let mut choosing = it.laptop.at(&world);
    choosing.open(&it.path).await.expect(200, "seats");
    it.phone.submit(&format!("{}/hold", it.path), &[("quantity", "1")]).await;
    let hold = it.phone.open(&format!("{}?pay=1", it.path)).await.hold();
    it.order_on_phone("tok_ok").await;
    let order = it.phone.path.clone();

    let check = |page: &Page| {
        assert!(page.contains(HAS_TICKET) && page.link("/orders/") == order, "{}", page.html);
        assert!(!page.contains("been charged") && !page.contains("run out"), "{}", page.html);
    };
    check(called.submit(&format!("{}/claim", it.path), &[]).await);
    check(choosing.submit(&format!("{}/hold", it.path), &[("quantity", "1")]).await);
    for query in ["", "?pay=1", "?pay=late"] {
        check(it.laptop.open(&format!("{}{query}", it.path)).await);
    }
    for action in ["extend", "release"] {
        let page = it.laptop.send("POST", &format!("/holds/{hold}/{action}"), format!("key={action}")).await;
        assert!(!page.contains("been charged"), "{}", page.html);
    }
    advance_in_steps(&world, 730).await;
    check(it.laptop.open(&it.path).await);
}

#[tokio::test(start_paused = true)]
async fn stale_call_leads_to_the_order_that_another_device_has_not_paid() {
    let world = World::new().with_public_url(ORIGIN);
    let mut it = TwoDevices::called(&world).await;
    it.claim_on_phone().await;
    it.phone.submit(&format!("{}/hold", it.path), &[("quantity", "1")]).await;
    it.order_on_phone("tok_declined").await;
    it.laptop.submit(&format!("{}/claim", it.path), &[]).await.expect(200, "to_pay");
}

#[tokio::test(start_paused = true)]
async fn device_keeps_its_own_order_beside_a_shared_place() {
    let world = World::new().with_public_url(ORIGIN);
    let mut it = TwoDevices::called(&world).await;
    // The queue calls ten buyers a second.
    advance_in_steps(&world, 1).await;
    it.phone = joined(&world, &it.path).await;
    buy(&mut it.phone, &it.path).await;
    let own = it.phone.path.clone();
    it.share_place().await;
    it.claim_on_phone().await;
    buy(&mut it.phone, &it.path).await;
    let shared = it.phone.path.clone();
    for order in [own, shared] {
        assert!(it.phone.open("/tickets").await.contains(&order["/orders/".len()..]), "{}", it.phone.page.html);
        it.phone.open(&order).await.expect(200, "paid");
    }
}

#[tokio::test(start_paused = true)]
async fn new_ticket_link_takes_the_order_off_the_other_device() {
    let world = World::new().with_public_url(ORIGIN);
    let mut it = TwoDevices::called(&world).await;
    it.claim_on_phone().await;
    buy(&mut it.phone, &it.path).await;
    let order = it.phone.path.clone();
    it.laptop.open(&order).await;
    it.laptop.submit(&format!("{order}/link"), &[]).await;
    assert!(it.phone.open("/tickets").await.contains("No tickets yet"), "{}", it.phone.page.html);
}

#[tokio::test(start_paused = true)]
async fn paid_order_does_not_warn_that_its_slow_queue_is_unreachable() {
    let world = World::new().with_public_url(ORIGIN);
    let mut it = TwoDevices::called(&world).await;
    it.claim_on_phone().await;
    buy(&mut it.phone, &it.path).await;
    *world.cluster.query_latency.lock() = std::time::Duration::from_millis(600);
    let page = it.laptop.open(&it.phone.path).await.expect(200, "paid");
    assert!(!page.contains("reach one of your queues"), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn signing_out_takes_a_shared_place_and_its_tickets_off_the_device() {
    let world = World::new().with_public_url(ORIGIN);
    let mut it = TwoDevices::called(&world).await;
    it.claim_on_phone().await;
    buy(&mut it.phone, &it.path).await;
    it.phone.send_once("POST", "/account", "key=1&do=sign-out".to_owned()).await;
    assert!(it.phone.open("/tickets").await.contains("No tickets yet"), "{}", it.phone.page.html);
}
