//! The organiser's pages of review, exclusion and support, without JavaScript.

use super::fixture::{CONTACT, REASON, before_the_draw, between, exclude, reference_on, run_steps, switch_review_on};
use crate::support::World;
use crate::support::browser::{Browser, signed_in};
use crate::support::notifications::{RelayFixture, assert_contains_all};
use crate::support::shop::{HOUR, MINUTE, ORGANISATION, SECOND, text};
use crate::support::tour::Tour;
use serde_json::{Value, json};
use vestibule_engine::EXCLUSION_LIST_LEN_MAX;

const TOUT: &str = "203.0.113.7";
const FAN: &str = "198.51.100.4";
const DECISION: [(&str, &str); 3] = [("exclude-reason", REASON), ("exclude-contact", CONTACT), ("exclude-delay", "1")];

/// A gateway that knows its buyers' networks.
fn world() -> World {
    World::new().another_gateway_configured(|gateway| gateway.with_trusted_proxies(&["10.0.0.1"]).unwrap())
}

fn staff_path(tour: &Tour<'_>, page: &str) -> String {
    format!("/organiser/tours/{}/{page}", tour.id)
}

fn round_path(tour: &Tour<'_>) -> String {
    format!("/showtimes/{}", tour.rounds[0])
}

async fn staff_on<'a>(tour: &Tour<'a>, page: &str) -> Browser<'a> {
    let mut staff = signed_in(tour.world, ORGANISATION).await;
    assert_eq!(staff.open(&staff_path(tour, page)).await.status, 200, "{page}");
    staff
}

/// A new guest who has joined from this address, and their reference.
async fn join_from<'a>(tour: &Tour<'a>, address: &str) -> (Browser<'a>, String) {
    let mut browser = Browser::new(tour.world).from_address(address);
    browser.open(&round_path(tour)).await;
    let reference = reference_on(browser.submit(&format!("{}/join", round_path(tour)), &[]).await);
    (browser, reference)
}

async fn exclusions(tour: &Tour<'_>) -> Vec<Value> {
    tour.staff(&format!("GET /tours/{}/exclusions", tour.id), Value::Null).await["items"].as_array().unwrap().clone()
}

#[tokio::test(start_paused = true)]
async fn review_is_switched_on_and_off() {
    let world = world();
    let tour = before_the_draw(&world).await;
    let path = staff_path(&tour, "review");
    let mut staff = staff_on(&tour, "review").await;
    assert_contains_all(&staff.page.html, &["Review is off", "deleted 90 days after", "Exclude a list"]);

    assert_contains_all(&staff.submit(&path, &[]).await.html, &["Review is on.", "no group of two", "trusted proxies"]);
    assert_eq!(tour.status(&tour.rounds[0]).await["tour"]["review"], true);
    assert_contains_all(&staff.submit(&path, &[]).await.html, &["Review is off.", "Switch review on"]);
    assert_eq!(staff.submit(&path, &[("review", "maybe")]).await.status, 400);
    assert_eq!(tour.status(&tour.rounds[0]).await["tour"]["review"], false);
    assert_contains_all(&staff.open("/organiser/log").await.html, &["Review for touts"]);
}

#[tokio::test(start_paused = true)]
async fn group_leads_to_its_members_and_can_be_narrowed() {
    let world = world();
    let tour = before_the_draw(&world).await;
    switch_review_on(&tour).await;
    let (_, fan) = join_from(&tour, FAN).await;
    let mut references = Vec::new();
    for _ in 0..51 {
        references.push(join_from(&tour, TOUT).await.1);
    }
    let mut staff = staff_on(&tour, "review").await;
    assert_eq!(between(&staff.page, "data-name=\"Queue places\">", "<"), "51");
    assert!(between(&staff.page, "data-name=\"Queue places\">", "</td>").contains("> of 52<"), "{}", staff.page.html);
    let members = staff.page.link(&staff_path(&tour, "review/members?"));

    let narrowed = staff.page.link(&staff_path(&tour, "review?by=mailDomain&network="));
    assert_contains_all(&staff.open(&narrowed).await.html, &["Only within", "signed in with a verified email address"]);

    let first = staff.open(&members).await.html.clone();
    let next = staff.page.link(&format!("{members}&cursor="));
    let second = staff.open(&next).await;
    assert!(references[..50].iter().all(|reference| first.contains(reference) && !second.contains(reference)));
    assert!(second.contains(&references[50]) && !second.contains("Next page"));
    assert!(!first.contains(&fan) && !second.contains(&fan));
}

#[tokio::test(start_paused = true)]
async fn link_cannot_give_a_group_the_name_of_another_domain() {
    let world = world();
    let tour = before_the_draw(&world).await;
    switch_review_on(&tour).await;
    let staff = staff_on(&tour, "review?by=card&mailDomain=5f3a9c01d2e4&domain=tout.example").await;
    assert_eq!(between(&staff.page, "Mail domain: <bdi>", "<"), "5f3a9c");
}

#[tokio::test(start_paused = true)]
async fn group_is_excluded_once_and_as_previewed() {
    let world = world();
    let tour = before_the_draw(&world).await;
    switch_review_on(&tour).await;
    let (mut early, _) = join_from(&tour, TOUT).await;
    join_from(&tour, TOUT).await;
    let mut staff = staff_on(&tour, "review").await;
    let preview = staff.page.link(&staff_path(&tour, "exclusions/preview?"));
    assert_contains_all(
        &staff.submit(&preview, &[]).await.html,
        &["Exclude 2 people", "value=\"48\"", "keep its fees"],
    );
    let (mut late, _) = join_from(&tour, TOUT).await;

    let action = staff.page.link(&staff_path(&tour, "exclusions?"));
    let double_click = staff.fill(&action, &DECISION);
    for _ in 0..2 {
        staff.send("POST", &action, double_click.clone()).await;
        assert_eq!(staff.path, staff_path(&tour, "exclusions/1"));
    }
    run_steps(&world).await;
    assert_eq!(exclusions(&tour).await.len(), 1);
    early.open(&round_path(&tour)).await.expect(200, "excluded");
    late.open(&round_path(&tour)).await.expect(200, "before");
    assert_contains_all(&staff.open(&staff_path(&tour, "review")).await.html, &["Exclusion 1", "Waiting to refund"]);

    let exclusion = staff_path(&tour, "exclusions/1");
    let facts = ["<dt>People selected</dt><dd>2</dd>", "doesn’t keep the network"];
    assert_contains_all(&staff.open(&exclusion).await.html, &facts);
    let log = staff.open("/organiser/log").await;
    assert_contains_all(&log.html, &["People selected: 2", ">Exclusion 1</a>"]);
    assert_eq!(log.link(&exclusion), exclusion);
    assert!(!log.contains("exclusion_1") && !log.contains(&format!(">{}", tour.id)), "{}", log.html);
}

#[tokio::test(start_paused = true)]
async fn refused_decision_shows_the_preview_with_what_was_typed() {
    let world = world();
    let tour = before_the_draw(&world).await;
    switch_review_on(&tour).await;
    join_from(&tour, TOUT).await;
    join_from(&tour, TOUT).await;
    let mut staff = staff_on(&tour, "review").await;
    let preview = staff.page.link(&staff_path(&tour, "exclusions/preview?"));
    let action = staff.submit(&preview, &[]).await.link(&staff_path(&tour, "exclusions?"));

    let long = "x".repeat(201);
    let mistakes = [
        ("exclude-contact", " ", "Please fill this in."),
        ("exclude-contact", &long, "Please shorten it to 200."),
        ("exclude-delay", "169", "Enter 0 to 168 hours."),
        ("cutoff", "00", "The preview was out of date"),
    ];
    for (field, value, error) in mistakes {
        let others = DECISION.into_iter().filter(|(name, _)| *name != field);
        let page = staff.submit(&action, &Vec::from_iter(others.chain([(field, value)]))).await;
        assert_eq!(page.status, 422, "{field}");
        assert_contains_all(&page.html, &[error, REASON, "Exclude 2 people"]);
    }
    assert_eq!(exclusions(&tour).await.len(), 0);
    staff.submit(&action, &DECISION).await;
    assert_eq!(exclusions(&tour).await.len(), 1);
}

#[tokio::test(start_paused = true)]
async fn slow_preview_is_checked_again_and_keeps_what_was_typed() {
    let world = world();
    let tour = before_the_draw(&world).await;
    switch_review_on(&tour).await;
    join_from(&tour, TOUT).await;
    join_from(&tour, TOUT).await;
    let mut staff = staff_on(&tour, "review").await;
    let preview = staff.page.link(&staff_path(&tour, "exclusions/preview?"));
    *world.cluster.scan_latency.lock() = MINUTE;
    let page = staff.submit(&preview, &[]).await;
    assert_contains_all(&page.html, &["still counting", "Nobody has been excluded yet"]);
    assert!(!page.contains("There is nobody to exclude") && !page.contains("Your decision"));
    world.advance(MINUTE).await;
    let action = staff.submit(&preview, &[]).await.link(&staff_path(&tour, "exclusions?"));

    let page = staff.submit(&action, &[("exclude-reason", REASON), ("exclude-delay", "169")]).await;
    assert_eq!(page.status, 422);
    assert_contains_all(&page.html, &["still counting", "Enter 0 to 168 hours."]);
    world.advance(MINUTE).await;
    assert_contains_all(&staff.submit(&preview, &[]).await.html, &["Exclude 2 people", REASON, "value=\"169\""]);
    staff.submit(&action, &DECISION).await;
    run_steps(&world).await;
    assert_eq!(exclusions(&tour).await[0]["people"], 2);
}

#[tokio::test(start_paused = true)]
async fn list_is_previewed_and_excluded_while_review_is_off() {
    let world = world();
    let tour = Tour::open(&world).await;
    let ann = tour.admit().await;
    let order = tour.buy(&ann, 0, 3, "ann@example.org").await;
    let (_, reference) = join_from(&tour, FAN).await;
    let mut staff = staff_on(&tour, "review").await;
    let preview = staff_path(&tour, "exclusions/preview");

    let page = staff.submit(&preview, &[("people", "nobody@example.org")]).await;
    assert!(page.contains("There is nobody to exclude") && !page.contains("Your decision"));
    let list = format!("ann@example.org; {reference}\r\nnobody@example.org");
    let page = staff.submit(&preview, &[("people", &list)]).await;
    assert_contains_all(&page.html, &["Exclude 2 people", "One entry matches nobody", "in one order", "€75.00"]);

    staff.submit(&staff_path(&tour, "exclusions"), &DECISION).await;
    world.advance(HOUR + MINUTE).await;
    assert_ne!(tour.staff(&format!("GET /orders/{order}"), Value::Null).await["state"], "completed");
    let staff = staff_on(&tour, "exclusions/1").await;
    assert_contains_all(&staff.page.html, &["Finished", "<dt>Tickets refunded</dt><dd>3</dd>", "ann@example.org"]);
}

#[tokio::test(start_paused = true)]
async fn unreadable_entry_is_shown_with_its_line() {
    let world = world();
    let tour = before_the_draw(&world).await;
    let mut staff = staff_on(&tour, "review").await;
    let preview = staff_path(&tour, "exclusions/preview");
    let page = staff.submit(&preview, &[("people", "ann@example.org\r\n\r\nbob at example.org")]).await;
    assert_eq!(page.status, 422);
    assert_contains_all(&page.html, &["Line 3:", "<bdi>bob at example.org</bdi>", ">ann@example.org\r\n"]);
    assert_contains_all(&staff.submit(&preview, &[("people", " ,; ")]).await.html, &["Enter 1 to 10,000"]);
}

#[tokio::test(start_paused = true)]
async fn first_twenty_unreadable_entries_are_shown_at_once() {
    let world = world();
    let tour = before_the_draw(&world).await;
    let mut staff = staff_on(&tour, "review").await;
    let list = format!("ann@example.org\r\n{}", "no address\r\n".repeat(23));
    let page = staff.submit(&staff_path(&tour, "exclusions/preview"), &[("people", &list)]).await;
    assert_contains_all(&page.html, &["Please correct or remove", "Line 2:", "Line 21:", "and 3 more"]);
    assert!(!page.contains("Line 1:") && !page.contains("Line 22:"), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn preview_of_a_list_names_its_people_to_those_who_may_see_orders() {
    let world = world();
    let tour = Tour::open(&world).await;
    let ann = tour.admit().await;
    let order = tour.buy(&ann, 0, 2, "ann@example.org").await;
    let preview = staff_path(&tour, "exclusions/preview");
    let mut staff = staff_on(&tour, "review").await;
    let page = staff.submit(&preview, &[("people", &order)]).await;
    assert_contains_all(&page.html, &["People on the list", "<bdi>ann@example.org</bdi>"]);
    assert!(!page.contains("people are shown"));

    let key = json!({"name": "Review", "scopes": ["sales"], "expiresAt": "2027-01-01T00:00:00Z"});
    let key = text(&tour.staff("POST /api-keys", key).await["key"]);
    let mut limited = Browser::new(&world).with_header("authorization", &format!("Bearer {key}"));
    let page = limited.send("POST", &preview, format!("key=1&people={order}")).await;
    assert!(page.contains("Tickets to refund") && !page.contains("ann@example.org"), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn preview_of_a_long_list_names_fifty_people() {
    let world = world();
    let tour = before_the_draw(&world).await;
    let mut references = Vec::new();
    for _ in 0..51 {
        references.push(join_from(&tour, TOUT).await.1);
    }
    let mut staff = staff_on(&tour, "review").await;
    let page = staff.submit(&staff_path(&tour, "exclusions/preview"), &[("people", &references.join("\r\n"))]).await;
    assert_contains_all(&page.html, &["Exclude 51 people", "Only 50 of 51 people are shown"]);
    assert_eq!(page.html.matches("No email address").count(), 50);
}

#[tokio::test(start_paused = true)]
async fn order_page_tells_staff_of_the_exclusion_and_its_refund() {
    const EXCLUDED: &str = "This buyer was excluded from the sale";
    const REFUND: &str = "unused tickets will be refunded from";
    let world = world();
    let tour = Tour::open(&world).await;
    let ann = tour.admit().await;
    let order = tour.buy(&ann, 0, 2, "ann@example.org").await;
    let path = format!("/organiser/orders/{order}");
    let mut staff = signed_in(&world, ORGANISATION).await;
    assert!(!staff.open(&path).await.contains(EXCLUDED));

    exclude(&tour, &[&order]).await;
    assert_contains_all(&staff.open(&path).await.html, &[EXCLUDED, REASON, REFUND, ">Exclusion 1</a>"]);

    world.advance(HOUR + MINUTE).await;
    let mut staff = signed_in(&world, ORGANISATION).await;
    let page = staff.open(&path).await;
    assert!(page.contains(EXCLUDED) && !page.contains(REFUND), "{}", page.html);

    staff.open(&staff_path(&tour, "exclusions/1")).await;
    staff.submit(&staff_path(&tour, "exclusions/1/readmit"), &[]).await;
    let page = staff.open(&path).await;
    assert!(page.status == 200 && !page.contains(EXCLUDED), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn longest_list_fits_the_form() {
    let world = world();
    let tour = before_the_draw(&world).await;
    let send = async |len: usize| {
        let people: Vec<_> = (0..len).map(|number| format!("a.rather.long.name.{number}@example.org")).collect();
        let part =
            |name, value: &str| format!("--x\r\nContent-Disposition: form-data; name=\"{name}\"\r\n\r\n{value}\r\n");
        let body = format!("{}{}--x--\r\n", part("key", "1"), part("people", &people.join("\r\n")));
        let call = world.plain("POST", &staff_path(&tour, "exclusions/preview")).token(&tour.staff);
        let response = call.header("content-type", "multipart/form-data; boundary=x").body(body).send().await;
        String::from_utf8_lossy(&response.body).into_owned()
    };
    assert!(send(EXCLUSION_LIST_LEN_MAX).await.contains("10,000 entries match nobody"));
    assert!(send(EXCLUSION_LIST_LEN_MAX + 1).await.contains("Enter 1 to 10,000"));
}

#[tokio::test(start_paused = true)]
async fn exclusion_is_undone_for_one_person_and_then_for_everybody() {
    let world = world();
    let tour = before_the_draw(&world).await;
    let (mut ann, first) = join_from(&tour, FAN).await;
    let (mut bob, second) = join_from(&tour, FAN).await;
    exclude(&tour, &[&first, &second]).await;
    let mut staff = staff_on(&tour, "exclusions/1").await;
    assert_contains_all(&staff.page.html, &[REASON, CONTACT, &first, &second, "Removed", "stay refunded"]);

    staff.submit(&staff_path(&tour, "exclusions/1/readmit"), &[]).await;
    assert_contains_all(&staff.page.html, &["We’ve readmitted this buyer", "Readmitted on", "Joined"]);
    run_steps(&world).await;
    let mut kinds = [ann.open(&round_path(&tour)).await.kind(), bob.open(&round_path(&tour)).await.kind()];
    kinds.sort_unstable();
    assert_eq!(kinds, ["before", "excluded"]);

    staff.open(&staff_path(&tour, "exclusions/1")).await;
    staff.submit(&staff_path(&tour, "exclusions/1/undo"), &[]).await;
    run_steps(&world).await;
    let page = staff.open(&staff_path(&tour, "exclusions/1")).await;
    assert!(page.contains("Everybody has been readmitted") && !page.contains("/undo") && !page.contains("/readmit"));
    for buyer in [&mut ann, &mut bob] {
        buyer.open(&round_path(&tour)).await.expect(200, "before");
    }
    assert_contains_all(&staff.open("/organiser/log").await.html, &["Undid an exclusion"]);
    assert_eq!(staff.open(&staff_path(&tour, "exclusions/2")).await.status, 404);
}

#[tokio::test(start_paused = true)]
async fn support_explains_a_missed_call_and_gives_the_turn_back() {
    let world = world();
    let tour = Tour::open(&world).await;
    let (mut ann, reference) = join_from(&tour, FAN).await;
    world.advance(5 * MINUTE).await;
    let search = format!("support?q={}", reference.to_lowercase());
    let mut staff = staff_on(&tour, &search).await;
    let mut colleague = staff_on(&tour, &search).await;
    assert_contains_all(&staff.page.html, &["didn’t start their turn in time", "Reached by the queue", "Not chosen"]);

    let action = staff_path(&tour, "support/restore");
    let field = format!("reason-{reference}");
    assert_eq!(staff.submit(&action, &[(&field, "")]).await.status, 422);
    assert_contains_all(&staff.page.html, &["Please fill this in."]);
    staff.submit(&action, &[(&field, "The page did not load")]).await;
    assert_contains_all(&staff.page.html, &["We’ve given the turn back", "Turn given back"]);
    world.advance(2 * SECOND).await;
    ann.open(&round_path(&tour)).await.expect(200, "called");

    let page = colleague.submit(&action, &[(&field, "She called twice")]).await;
    assert_contains_all(&page.html, &["We couldn’t give the turn back", "This place hasn’t ended"]);
    assert_contains_all(&staff.open("/organiser/log").await.html, &["Gave a turn back", "The page did not load"]);
}

#[tokio::test(start_paused = true)]
async fn support_tells_a_mistyped_search_from_an_unknown_buyer() {
    let world = world();
    let tour = Tour::open(&world).await;
    let mut staff = staff_on(&tour, "support?q=nobody@example.org").await;
    assert_contains_all(&staff.page.html, &["Nobody in this sale matches"]);
    let page = staff.open(&staff_path(&tour, "support?q=A-00001")).await;
    assert_eq!(page.status, 422);
    assert!(page.contains("check it for typing mistakes") && !page.contains("Nobody in this sale matches"));
}

#[tokio::test(start_paused = true)]
async fn box_office_reaches_support_and_is_offered_nothing_that_it_may_not_do() {
    let fixture = RelayFixture::open().await;
    let tour = Tour::open(&fixture.world).await;
    let member = fixture.member("tom@theatre.example", "staff").await;
    let ann = tour.admit().await;
    let order = tour.buy(&ann, 0, 2, "ann@example.org").await;
    exclude(&tour, &[&order]).await;
    let mut tom = Browser::new(&fixture.world).with_header("authorization", &format!("Bearer {}", member.token));
    let support = staff_path(&tour, "support");
    assert_eq!(tom.open(&format!("/organiser/orders?showtime={}", tour.dates[0])).await.link(&support), support);

    let search = tom.open(&format!("/organiser/orders/{order}")).await.link(&support);
    let html = tom.open(&search).await.html.replace("&#x2f;", "/");
    assert_contains_all(&html, &["ann@example.org", "Excluded on", REASON, "An organiser or an admin can readmit"]);
    assert!(!html.contains("/readmit"));
    let links = html.split(" href=\"").skip(1).filter_map(|rest| rest.split('"').next());
    for link in links.filter(|link| link.starts_with("/organiser") && !link.contains("lang=")) {
        assert_eq!(tom.open(link).await.status, 200, "{link}");
    }
}
