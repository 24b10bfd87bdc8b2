//! What a tour's buyers see of its review: the notice, their reference, and an exclusion.

use super::fixture::{CONTACT, REASON, before_the_draw, exclude, reference_on, run_steps, switch_review_on};
use crate::support::World;
use crate::support::browser::{Browser, ORIGIN};
use crate::support::notifications::assert_contains_all;
use crate::support::shop::{HOUR, SECOND};
use crate::support::tour::{CODE, IN_AN_HOUR, Tour};
use serde_json::{Value, json};
use std::sync::atomic::Ordering;
use vestibule_engine::SIGNAL_RETENTION;

const NOTICE: &str = "To keep touts out";
const EXCLUDED: &str = "The organiser has excluded you from this sale";
const BARRED_DETAILS: &str = "You can’t take part in this sale with these details.";

fn path_of(id: &str) -> String {
    format!("/showtimes/{id}")
}

/// A new visitor who has joined the first round.
async fn joined<'a>(tour: &Tour<'a>) -> Browser<'a> {
    let round = path_of(&tour.rounds[0]);
    let mut browser = Browser::new(tour.world);
    browser.open(&round).await;
    browser.submit(&format!("{round}/join"), &[]).await;
    browser
}

/// A new visitor who has sent the checkout form for this seat of the first date.
async fn ordered<'a>(tour: &Tour<'a>, seat: &str, email: &str) -> Browser<'a> {
    ordered_with_card(tour, seat, email, "tok_ok").await
}

async fn ordered_with_card<'a>(tour: &Tour<'a>, seat: &str, email: &str, card: &str) -> Browser<'a> {
    let round = path_of(&tour.rounds[0]);
    let date = path_of(&tour.dates[0]);
    let mut browser = joined(tour).await;
    tour.world.advance(2 * SECOND).await;
    let reference = reference_on(browser.open(&round).await.expect(200, "called"));
    assert_eq!(reference_on(browser.submit(&format!("{round}/claim"), &[]).await.expect(200, "dates")), reference);
    browser.open(&date).await;
    browser.submit(&format!("{date}/hold"), &[("seats", seat)]).await;
    let hold = browser.open(&format!("{date}?pay=1")).await.hold();
    let fields = [("name", "Ann Byrne"), ("email", email), ("card", card)];
    browser.submit(&format!("/holds/{hold}/order"), &fields).await;
    browser
}

#[tokio::test(start_paused = true)]
async fn buyers_are_told_of_the_review_before_they_join() {
    let world = World::new().with_public_url(ORIGIN);
    let open = Tour::open(&world).await;
    let presale = Tour::with_presale(&world).await;
    let ballot = json!({"ballot": {}, "sale": {"opensAt": IN_AN_HOUR, "beacon": null}});
    let ballot = Tour::with_rounds(&world, json!([ballot])).await;
    let days = format!("{} days after the sale opens", SIGNAL_RETENTION.0 / 86_400_000);
    for (tour, page) in [(&open, ""), (&presale, "/entry"), (&ballot, "")] {
        let path = path_of(&tour.rounds[0]) + page;
        assert!(!Browser::new(&world).open(&path).await.contains(NOTICE));
        switch_review_on(tour).await;
        let mut visitor = Browser::new(&world);
        assert_contains_all(&visitor.open(&path).await.html, &[NOTICE, &days]);
        assert!(!visitor.page.contains("data-joins-from"), "a script would join before the notice is read");
    }
}

#[tokio::test(start_paused = true)]
async fn shared_page_shows_each_visitor_their_own_reference_without_a_query() {
    let world = World::new().with_public_url(ORIGIN);
    let tour = before_the_draw(&world).await;
    let round = path_of(&tour.rounds[0]);
    let mut visitors = [joined(&tour).await, joined(&tour).await];
    let references = visitors.each_ref().map(|visitor| reference_on(&visitor.page));
    assert!(references[0].starts_with("A-00001-") && references[1].starts_with("A-00002-"), "{references:?}");

    let queries = world.cluster.queries.load(Ordering::SeqCst);
    for (visitor, reference) in visitors.iter_mut().zip(&references) {
        assert_eq!(reference_on(visitor.open(&round).await.expect(200, "before")), *reference);
    }
    assert_eq!(world.cluster.queries.load(Ordering::SeqCst), queries);

    // Support needs it most once the place has ended.
    for visitor in &mut visitors {
        visitor.submit(&format!("{round}/leave"), &[]).await;
    }
    for (visitor, reference) in visitors.iter_mut().zip(&references) {
        assert_eq!(reference_on(visitor.open(&round).await.expect(200, "outside")), *reference);
    }
    assert!(!Browser::new(&world).open(&round).await.contains("Your reference"));
}

#[tokio::test(start_paused = true)]
async fn excluded_visitor_sees_the_reason_until_it_is_undone() {
    let world = World::new().with_public_url(ORIGIN);
    let tour = before_the_draw(&world).await;
    let round = path_of(&tour.rounds[0]);
    let mut visitor = joined(&tour).await;
    let reference = reference_on(&visitor.page);
    exclude(&tour, &[&reference]).await;

    for path in [&round, &path_of(&tour.dates[1])] {
        let page = visitor.open(path).await.expect(200, "excluded");
        assert_contains_all(&page.html, &[EXCLUDED, REASON, CONTACT, &reference]);
        assert!(!page.contains("/join") && !page.contains("unused tickets"), "{}", page.html);
    }
    visitor.send("POST", &format!("{round}/join"), "key=again".to_owned()).await.expect(403, "excluded");

    tour.staff(&format!("POST /tours/{}/exclusions/1/undo", tour.id), Value::Null).await;
    run_steps(&world).await;
    assert_eq!(reference_on(visitor.open(&round).await.expect(200, "before")), reference);
}

#[tokio::test(start_paused = true)]
async fn waiting_costs_no_query_again_once_an_exclusion_has_spared_the_visitor() {
    let world = World::new().with_public_url(ORIGIN);
    let tour = before_the_draw(&world).await;
    let round = path_of(&tour.rounds[0]);
    let mut fan = joined(&tour).await;
    let reference = reference_on(&joined(&tour).await.page);
    exclude(&tour, &[&reference]).await;
    fan.open(&round).await.expect(200, "before");

    world.advance(4 * SECOND).await;
    // Another visitor's page refreshes what all pages share.
    joined(&tour).await;
    let queries = world.cluster.queries.load(Ordering::SeqCst);
    fan.open(&round).await.expect(200, "before");
    assert_eq!(world.cluster.queries.load(Ordering::SeqCst), queries);
}

#[tokio::test(start_paused = true)]
async fn order_page_announces_the_refund_and_its_link_withholds_the_reason() {
    let world = World::new().with_public_url(ORIGIN);
    let tour = Tour::open(&world).await;
    let mut buyer = ordered(&tour, "Stalls-A-1", "one@tout.example").await;
    assert!(!buyer.page.expect(200, "paid").contains(EXCLUDED));
    let order = buyer.path.clone();
    let link = buyer.page.ticket_link();
    exclude(&tour, &["one@tout.example"]).await;

    let announcement = [EXCLUDED, REASON, CONTACT, "will be cancelled and refunded on"];
    assert_contains_all(&buyer.open(&order).await.html, &announcement);
    assert!(buyer.page.contains(&format!("href=\"mailto:{CONTACT}\"")));
    assert!(!buyer.page.contains("Order confirmed") && !buyer.page.contains("See you on"), "{}", buyer.page.html);
    let mut friend = Browser::new(&world);
    let is_discreet = |html: &str| [EXCLUDED, REASON, "Your reference"].iter().all(|text| !html.contains(text));
    assert_contains_all(&friend.open(&link).await.html, &["The organiser will cancel these tickets on", CONTACT]);
    assert!(is_discreet(&friend.page.html), "{}", friend.page.html);

    world.advance(HOUR).await;
    run_steps(&world).await;
    assert_contains_all(&buyer.open(&order).await.html, &[EXCLUDED, "Your unused tickets are cancelled"]);
    assert!(is_discreet(&friend.open(&link).await.html));
}

#[tokio::test(start_paused = true)]
async fn barred_address_is_refused_without_another_person_s_reason() {
    let world = World::new().with_public_url(ORIGIN);
    let tour = Tour::open(&world).await;
    ordered(&tour, "Stalls-A-1", "one@tout.example").await.page.expect(200, "paid");
    exclude(&tour, &["one@tout.example"]).await;

    let page = ordered(&tour, "Circle-A-1", "one@tout.example").await.page;
    assert!(page.expect(403, "checkout").contains(BARRED_DETAILS) && !page.contains(REASON), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn barred_card_is_explained_without_another_person_s_reason() {
    let world = World::new().with_public_url(ORIGIN);
    let tour = Tour::open(&world).await;
    switch_review_on(&tour).await;
    ordered_with_card(&tour, "Stalls-A-1", "one@tout.example", "tok_ok_shared").await.page.expect(200, "paid");
    exclude(&tour, &["one@tout.example"]).await;

    let page = ordered_with_card(&tour, "Circle-A-1", "fan@example.org", "tok_ok_shared").await.page;
    assert_contains_all(&page.html, &["has blocked its card", CONTACT]);
    assert!(!page.contains(EXCLUDED) && !page.contains(REASON), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn barred_code_is_refused_at_the_gate() {
    let world = World::new().with_public_url(ORIGIN);
    let tour = Tour::with_presale(&world).await;
    let tout = tour.admit_with_code().await;
    let ticket = format!("GET /showtimes/{}/queue/entries/{}", tour.rounds[0], tout.ticket);
    let ticket = world.ok(&tout.access, &ticket, Value::Null).await;
    exclude(&tour, &[ticket["reference"].as_str().unwrap()]).await;

    let gate = path_of(&tour.rounds[0]) + "/entry";
    let mut visitor = Browser::new(&world);
    visitor.open(&gate).await;
    let page = visitor.submit(&gate, &[("invitation", CODE)]).await;
    assert!(page.status == 403 && page.contains(BARRED_DETAILS) && !page.contains(REASON), "{}", page.html);
}
