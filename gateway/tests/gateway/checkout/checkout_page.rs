//! Checkout without JavaScript. Entered values must survive every outcome.

use crate::queue::queue_pages::advance_in_steps;
use crate::support::World;
use crate::support::browser::{Browser, ORIGIN, Page};
use serde_json::json;

const TYPED: [(&str, &str); 3] = [("name", "Ann Ó Byrne"), ("email", "ann@example.org"), ("card", "tok_ok")];

/// A sale with a queue, and the URLs of its forms.
struct Sale {
    world: World,
    path: String,
    aside: String,
}

impl Sale {
    async fn new() -> Self {
        let world = World::new().with_public_url(ORIGIN);
        let path = format!("/showtimes/{}", world.showtime(json!({"opensAt": "2026-11-20T09:00:00Z"})).await);
        Self { world, aside: format!("{path}/checkout"), path }
    }

    /// Returns a browser at checkout with two seats and a standing place, and the URL of the order form.
    async fn at_checkout(&self) -> (Browser<'_>, String) {
        let mut browser = Browser::new(&self.world);
        let path = &self.path;
        browser.open(path).await;
        browser.submit(&format!("{path}/join"), &[("enter", "1")]).await.expect(200, "seats");
        let hold = format!("{path}/hold");
        let standing = browser.fill(&hold, &[("area", "Standing"), ("quantity", "1")]);
        browser.submit(&hold, &[("seats", "Stalls-A-1"), ("seats", "Stalls-A-2")]).await.expect(200, "seats");
        browser.send("POST", &hold, standing).await.expect(200, "seats");
        let hold = browser.open(&format!("{path}?pay=1")).await.expect(200, "checkout").hold();
        (browser, format!("/holds/{hold}/order"))
    }

    /// Presses a checkout button other than the order button.
    async fn press<'a>(&self, browser: &'a mut Browser<'_>, go: &str) -> &'a Page {
        assert!(browser.page.contains(&format!("name=\"go\" value=\"{go}\"")), "{}", browser.page.html);
        let order = format!("/holds/{}/order", browser.page.hold());
        let body = browser.fill(&order, &[TYPED[0], TYPED[1], ("go", go)]);
        browser.send("POST", &self.aside, body).await
    }
}

#[track_caller]
fn assert_input_preserved(page: &Page) {
    assert!(page.contains("value=\"Ann Ó Byrne\"") && page.contains("value=\"ann@example.org\""), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn expired_hold_shows_the_price_of_the_current_tier() {
    let sale = Sale::new().await;
    let early = json!({"name": "Early bird", "prices": {"Stalls": crate::support::eur(1_100)}, "quota": 5});
    let types = format!("POST {}/ticket-types", sale.path);
    sale.world.ok(&sale.world.organizer().await, &types, json!({"version": 0, "items": [early]})).await;
    let (mut ann, order) = sale.at_checkout().await;
    advance_in_steps(&sale.world, 301).await;
    let page = ann.submit(&order, &TYPED).await.expect(410, "checkout");
    assert!(page.contains("€11") && !page.contains("€50"), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn expired_hold_offers_same_seats_again() {
    let sale = Sale::new().await;
    let (mut ann, order) = sale.at_checkout().await;
    advance_in_steps(&sale.world, 301).await;
    let page = ann.submit(&order, &TYPED).await.expect(410, "checkout");
    assert!(
        page.contains("because time ran out") && page.contains("still available") && !page.contains("data-order"),
        "{}",
        page.html
    );
    assert_input_preserved(page);

    let page = sale.press(&mut ann, "again").await.expect(200, "checkout");
    assert!(
        page.contains("name=\"area-Standing\" value=\"1\"")
            && page.contains("Stalls-A-1")
            && page.contains("Stalls-A-2"),
        "{}",
        page.html
    );
    assert_input_preserved(page);
    let order = format!("/holds/{}/order", page.hold());
    ann.submit(&order, &TYPED).await.expect(200, "paid");
    assert!(!ann.cookies.contains_key("__Host-typed"));
}

#[tokio::test(start_paused = true)]
async fn taken_seats_are_not_offered_and_input_is_preserved() {
    let sale = Sale::new().await;
    let (mut ann, order) = sale.at_checkout().await;
    advance_in_steps(&sale.world, 301).await;
    sale.at_checkout().await;
    assert!(ann.submit(&order, &TYPED).await.contains("no longer all available"), "{}", ann.page.html);
    sale.press(&mut ann, "seats").await.expect(200, "seats");
    ann.submit(&format!("{}/hold", sale.path), &[("quantity", "1")]).await;
    assert_input_preserved(ann.open(&format!("{}?pay=1", sale.path)).await);

    // The shopping session expires too.
    let order = format!("/holds/{}/order", ann.page.hold());
    advance_in_steps(&sale.world, 601).await;
    assert!(ann.submit(&order, &TYPED).await.contains("Your turn has ended, too"), "{}", ann.page.html);
    sale.press(&mut ann, "seats").await.expect(200, "missed");
}

#[tokio::test(start_paused = true)]
async fn extending_and_going_back_preserve_input() {
    let sale = Sale::new().await;
    let (mut ann, _) = sale.at_checkout().await;
    advance_in_steps(&sale.world, 200).await;
    let page = sale.press(&mut ann, "more").await.expect(200, "checkout");
    assert!(page.contains("extended your reservation") && !page.contains("data-left=\"100\""), "{}", page.html);
    assert_input_preserved(page);
    ann.cookies.remove("__Host-typed");
    sale.press(&mut ann, "seats").await.expect(200, "seats");
    assert_input_preserved(ann.open(&format!("{}?pay=1", sale.path)).await);
}

#[tokio::test(start_paused = true)]
async fn other_tab_or_lost_cookies_are_not_reported_as_expiry() {
    let sale = Sale::new().await;
    let (mut ann, order) = sale.at_checkout().await;
    let first_tab = ann.fill(&order, &TYPED);
    let pay = format!("{}?pay=1", sale.path);
    let mut forgetful = Browser::new(&sale.world);
    assert!(forgetful.open(&pay).await.contains("can’t find your basket"), "{}", forgetful.page.html);
    let page = forgetful.send("POST", &order, first_tab.clone()).await;
    assert!(page.contains("can’t find your basket") && !page.contains("time ran out"), "{}", page.html);

    ann.open(&sale.path).await;
    ann.submit(&order.replace("/order", "/release"), &[]).await;
    let page = ann.send("POST", &order, first_tab.clone()).await;
    assert!(page.contains("removed them in another tab") && !page.contains("time ran out"), "{}", page.html);
    // If the basket has changed, the new seats are shown before anything is bought.
    ann.open(&sale.path).await;
    ann.submit(&format!("{}/hold", sale.path), &[("quantity", "1")]).await;
    let page = ann.send("POST", &order, first_tab).await;
    assert!(
        page.contains("have changed in another tab") && page.html.matches("name=\"seats\"").count() == 1,
        "{}",
        page.html
    );
    assert_input_preserved(page);
}

#[tokio::test(start_paused = true)]
async fn back_after_paying_shows_that_tickets_were_bought() {
    let sale = Sale::new().await;
    let (mut ann, order) = sale.at_checkout().await;
    let with_errors = ann.fill(&order, &[("card", "tok_ok")]);
    // Browsers cache a page with validation errors, so its text must still be true after payment.
    let page = ann.submit(&order, &[("email", "ann"), ("card", "tok_ok")]).await.expect(422, "checkout");
    assert!(page.contains("Please check your details") && !page.contains("been charged"), "{}", page.html);
    ann.submit(&order, &TYPED).await.expect(200, "paid");
    let tickets = ann.path.clone();
    for back in [format!("{}?pay=1", sale.path), sale.path.clone()] {
        let page = ann.open(&back).await;
        assert!(page.contains("You have 3 tickets for this date") && !page.contains("role=\"alert\""), "{}", page.html);
        assert_eq!(page.link("/orders/"), tickets);
    }
    ann.send("POST", &order, with_errors).await.expect(200, "paid");
}

#[tokio::test(start_paused = true)]
async fn email_typo_prompts_once() {
    let sale = Sale::new().await;
    let (mut ann, order) = sale.at_checkout().await;
    let typed = |email| [TYPED[0], ("email", email), TYPED[2]];
    for email in ["ann@gmail", "ann@gmail", "ann@gmail,com", "ann@gmial.com"] {
        let page = ann.submit(&order, &typed(email)).await.expect(422, "checkout");
        assert!(page.contains("Did you mean ann@gmail.com?"), "{email}: {}", page.html);
    }
    ann.submit(&order, &typed("ann@gmial.com")).await.expect(200, "paid");
}

#[tokio::test(start_paused = true)]
async fn order_summary_is_directly_above_button() {
    let sale = Sale::new().await;
    let (mut ann, order) = sale.at_checkout().await;
    let checkout = ann.page.html.clone();
    let declined = ann.submit(&order, &[TYPED[0], TYPED[1], ("card", "tok_declined")]).await.expect(200, "to_pay");
    for html in [&checkout, &declined.html] {
        // Look only at the HTML after the last field.
        let (_, rest) = html.rsplit_once("type=\"radio\"").unwrap();
        let (above, _) = rest.split_once("data-order").unwrap();
        let at = ["Hamlet", "December 2026", "Stalls, row", "Total", "non-refundable"].map(|words| above.find(words));
        assert!(at.is_sorted() && at[0].is_some(), "{at:?}: {above}");
    }
}

#[tokio::test(start_paused = true)]
async fn saved_payment_method_that_is_not_offered_gives_way_to_the_first() {
    let sale = Sale::new().await;
    let (mut ann, order) = sale.at_checkout().await;
    let body = ann.fill(&order, &[("card", "transfer"), ("go", "look")]);
    let page = ann.send("POST", &sale.aside, body).await.expect(200, "checkout");
    assert!(page.contains("value=\"tok_ok\" checked"), "{}", page.html);
}
