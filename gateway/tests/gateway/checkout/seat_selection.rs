//! Seat selection without JavaScript: wheelchair spaces, adding and swapping seats, split groups, access codes and
//! limits.

use crate::support::browser::{Browser, ORIGIN, Page};
use crate::support::{World, eur};
use http::StatusCode;
use serde_json::{Value, json};

/// A sale without a queue, in a venue described as text. Each row is `section name: seats`, from the front: `o` is a
/// seat, `W` a wheelchair space, `C` a companion seat and `|` an aisle. Seats are numbered from 1 and priced by
/// section.
struct Sale {
    world: World,
    showtime: String,
}

impl Sale {
    async fn new(rows: &[&str]) -> Self {
        Self::with(rows, json!({})).await
    }

    async fn with(rows: &[&str], mut sale: Value) -> Self {
        let world = World::new().with_public_url(ORIGIN);
        let zone = |name: &str| {
            let rows = rows.iter().zip(0..).filter_map(|(text, depth)| {
                let (row, marks) = text.strip_prefix(name)?.trim().split_once(": ")?;
                let seats =
                    marks.chars().zip(0..).filter(|(mark, _)| *mark != '|').zip(1..).map(|((mark, x), number)| {
                        json!({
                            "seat_guid": format!("{name}-{row}-{number}"), "seat_number": format!("{number}"),
                            "position": {"x": 50 * x, "y": 0}, "category": name,
                            "x-vestibule": {"wheelchair": mark == 'W', "companion": mark == 'C'},
                        })
                    });
                let seats: Vec<Value> = seats.collect();
                Some(json!({"row_number": row, "position": {"x": 0, "y": 90 * depth}, "seats": seats}))
            });
            let rows: Vec<Value> = rows.collect();
            (!rows.is_empty()).then(|| json!({"name": name, "position": {"x": 0, "y": 0}, "rows": rows}))
        };
        let zones: Vec<Value> = ["Stalls", "Circle"].into_iter().filter_map(zone).collect();
        let categories = json!([{"name": "Stalls"}, {"name": "Circle"}]);
        let plan = json!({"name": "Hall", "categories": categories, "zones": zones, "size": {"width": 9, "height": 9}});
        if sale["method"].is_null() {
            sale["method"] = json!("passthrough");
        }
        sale["opensAt"] = json!("2026-11-20T09:00:00Z");
        let venue = json!({"name": "Theatre Royal", "city": "London", "country": "GB", "plan": plan});
        let showtime = world.showtime_in(venue, sale).await;
        Self { world, showtime }
    }

    fn path(&self) -> String {
        format!("/showtimes/{}", self.showtime)
    }

    async fn buyer(&self) -> Browser<'_> {
        let mut browser = Browser::new(&self.world);
        browser.open(&self.path()).await.expect(200, "seats");
        browser
    }

    /// A buyer who has ticked these seats.
    async fn buyer_of(&self, seats: &str) -> Browser<'_> {
        let mut browser = self.buyer().await;
        let ticked: Vec<(&str, &str)> = seats.split(' ').map(|seat| ("seats", seat)).collect();
        press(&mut browser, "keep", &ticked).await.expect(200, "seats");
        browser
    }

    /// Reserves seats for the press. Returns the link with their code.
    async fn for_press(&self, seats: &[&str]) -> String {
        let world = &self.world;
        let token = self.world.organizer().await;
        let kept = json!({"seats": seats, "reason": "press", "channel": "press"});
        world.post(&format!("{}/blocks", self.path())).token(&token).json(kept).send().await.expect(StatusCode::OK);
        let made = world.post(&format!("{}/channels/press/codes", self.path())).token(&token).send().await;
        made.expect(StatusCode::CREATED)["url"].as_str().unwrap().strip_prefix(ORIGIN).unwrap().to_owned()
    }
}

/// The URL and body that the page's main form submits for the button `what`.
fn filled(browser: &Browser<'_>, what: &str, typed: &[(&str, &str)]) -> (String, String) {
    let html = &browser.page.html;
    assert!(html.contains(&format!("name=\"do\" value=\"{what}\"")), "no button {what}: {html}");
    let action = values(html, "<form id=\"seats\" class=\"stack\" method=\"post\" action=\"");
    let body = browser.fill(&action, &[typed, &[("do", what)]].concat());
    (action, body)
}

async fn press<'a>(browser: &'a mut Browser<'_>, what: &str, typed: &[(&str, &str)]) -> &'a Page {
    let (action, body) = filled(browser, what, typed);
    browser.send("POST", &action, body).await
}

/// Collects the text between each occurrence of `beginning` and the next quotation mark.
fn values(html: &str, beginning: &str) -> String {
    html.split(beginning).skip(1).map(|rest| rest.split('"').next().unwrap()).collect::<Vec<_>>().join(" ")
}

fn held(page: &Page) -> String {
    values(&page.html, "<li data-seat=\"")
}

fn offered(page: &Page) -> String {
    values(&page.html, "name=\"offered\" value=\"")
}

/// The page's text without markup.
fn page_text(page: &Page) -> String {
    let shown = page.html.split("<template id=\"texts\"").next().unwrap();
    shown.split('<').filter_map(|part| Some(part.split_once('>')?.1)).collect::<String>().replace('\u{a0}', " ")
}

#[track_caller]
fn assert_text(page: &Page, text: &str) {
    assert!(page_text(page).contains(text), "no {text:?} in {}", page_text(page));
}

const WHEELCHAIR: (&str, &str) = ("accessible", "true");

#[tokio::test(start_paused = true)]
async fn wheelchair_option_holds_labelled_space_and_companion_seat() {
    let sale = Sale::new(&["Stalls A: oooooooo", "Stalls B: ooWWCooo"]).await;
    let mut ann = sale.buyer().await;
    assert_eq!(ann.page.html.matches("name=\"accessible\"").count(), 1);
    let page = press(&mut ann, "find", &[("quantity", "3"), WHEELCHAIR]).await;
    assert_eq!(held(page), "Stalls-B-4 Stalls-B-5 Stalls-B-6");
    assert!(page.contains("value=\"true\" data-needed checked"), "the switch stays on");
    for path in [sale.path(), format!("{}?pay=1", sale.path())] {
        let page = ann.open(&path).await;
        assert_text(page, "Stalls, row B, seat 4, wheelchair space");
        assert_text(page, "Stalls, row B, seat 5, companion seat");
    }
    // The other space has no companion seat, so an ordinary seat is used.
    let mut bob = sale.buyer().await;
    assert_eq!(held(press(&mut bob, "find", &[("quantity", "2"), WHEELCHAIR]).await), "Stalls-B-3 Stalls-B-2");
    let mut cem = sale.buyer().await;
    let page = press(&mut cem, "find", &[("quantity", "2"), WHEELCHAIR]).await;
    assert_text(page, "No wheelchair spaces are available");
    assert_eq!(held(page), "");
}

#[tokio::test(start_paused = true)]
async fn a_wheelchair_user_gets_the_pair_even_if_it_leaves_a_single_seat() {
    let sale = Sale::with(&["Stalls A: oooo", "Stalls B: WCo"], json!({"preventOrphans": true})).await;
    let mut ann = sale.buyer().await;
    assert_eq!(held(press(&mut ann, "find", &[("quantity", "2"), WHEELCHAIR]).await), "Stalls-B-1 Stalls-B-2");
}

#[tokio::test(start_paused = true)]
async fn a_family_that_does_not_fit_beside_the_space_sits_in_the_next_row() {
    let sale = Sale::new(&["Stalls A: oooooo", "Stalls B: oooooo", "Stalls C: WC"]).await;
    let mut ann = sale.buyer().await;
    let page = press(&mut ann, "find", &[("quantity", "4"), WHEELCHAIR]).await;
    assert_eq!(offered(page), "Stalls-C-1 Stalls-C-2 Stalls-B-1 Stalls-B-2");
    assert_text(page, "Stalls, row C: 1 (wheelchair space), 2 (companion seat)");
    assert_eq!(held(press(&mut ann, "accept", &[WHEELCHAIR]).await), "Stalls-C-1 Stalls-C-2 Stalls-B-1 Stalls-B-2");
}

#[tokio::test(start_paused = true)]
async fn added_seat_is_adjacent() {
    let sale = Sale::new(&["Stalls A: oooo|oooo", "Stalls B: oooo|oooo"]).await;
    let mut ann = sale.buyer_of("Stalls-B-3 Stalls-B-4").await;
    let (action, twice) = filled(&ann, "beside", &[]);
    for _ in 0..2 {
        assert_eq!(held(ann.send("POST", &action, twice.clone()).await), "Stalls-B-2 Stalls-B-3 Stalls-B-4");
    }
    // Asking for a larger group keeps the seats, too.
    let page = press(&mut ann, "find", &[("quantity", "4")]).await;
    assert_eq!(offered(page), "Stalls-B-1 Stalls-B-2 Stalls-B-3 Stalls-B-4");

    // No adjacent seat is left on this side of the aisle.
    sale.buyer_of("Stalls-B-1").await;
    let page = press(&mut ann, "beside", &[]).await;
    assert_text(page, "All 4 of you can sit together here");
    assert_eq!(offered(page), "Stalls-A-1 Stalls-A-2 Stalls-A-3 Stalls-A-4");
    sale.buyer_of("Stalls-A-2 Stalls-A-3 Stalls-A-6 Stalls-B-8").await;
    let page = press(&mut ann, "beside", &[]).await;
    assert_text(page, "This is the nearest one");
    assert_eq!((offered(page).as_str(), held(page).as_str()), ("Stalls-A-4", "Stalls-B-2 Stalls-B-3 Stalls-B-4"));
}

#[tokio::test(start_paused = true)]
async fn new_search_offers_swap_and_keeps_hold() {
    let sale = Sale::new(&["Stalls A: ooooo", "Circle A: ooooo", "Circle B: ooooo"]).await;
    let row = |row: &str| (1..=5).map(|seat| format!("{row}-{seat}")).collect::<Vec<_>>().join(" ");
    let mut ann = sale.buyer().await;
    let (action, twice) = filled(&ann, "find", &[("quantity", "5")]);
    for _ in 0..2 {
        let page = ann.send("POST", &action, twice.clone()).await;
        assert_eq!((held(page), offered(page)), (row("Stalls-A"), String::new()));
    }
    let page = press(&mut ann, "find", &[("quantity", "5")]).await;
    assert_text(page, "You already have the best available seats");

    let cheaper = [("quantity", "5"), ("category", "Circle")];
    let page = press(&mut ann, "find", &cheaper).await;
    assert_text(page, "Swap your 5 seats?");
    assert_eq!((held(page), offered(page)), (row("Stalls-A"), row("Circle-A")));
    sale.buyer_of("Circle-A-3").await;
    let page = press(&mut ann, "swap", &cheaper).await;
    assert_eq!((page.status, held(page)), (409, row("Stalls-A")));

    press(&mut ann, "find", &cheaper).await;
    assert_eq!(held(press(&mut ann, "swap", &cheaper).await), row("Circle-B"));
    assert_eq!(sale.world.actual_seats(&sale.showtime)["counts"]["held"], 6);

    // The preferences are kept after the seats are released.
    let release = format!("/holds/{}/release", ann.page.hold());
    let page = ann.submit(&release, &[]).await;
    assert!(
        page.contains("name=\"quantity\" value=\"5\"") && page.contains("value=\"Circle\" selected"),
        "{}",
        page.html
    );
    assert!(page.contains("?section=Circle&amp;quantity=5&amp;category=Circle#list"), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn search_falls_back_to_nearest_split_then_sold_out() {
    let sale = Sale::new(&["Stalls A: oo", "Stalls B: oo", "Stalls C: oo", "Circle A: oo"]).await;
    let mut ann = sale.buyer().await;
    let mut bob = sale.buyer().await;
    let mut cem = sale.buyer().await;
    let six = "Stalls-A-1 Stalls-A-2 Stalls-B-1 Stalls-B-2 Stalls-C-1 Stalls-C-2";
    let page = press(&mut ann, "find", &[("quantity", "6")]).await;
    assert_text(page, "We couldn’t find 6 seats together");
    assert_eq!((offered(page).as_str(), held(page).as_str()), (six, ""));
    assert_eq!(held(press(&mut ann, "accept", &[]).await), six);

    let page = press(&mut bob, "find", &[("quantity", "2"), ("section", "Stalls")]).await;
    assert_text(page, "We couldn’t find 2 matching seats");
    let page = press(&mut bob, "find", &[("quantity", "3")]).await;
    assert_text(page, "Only 2 seats are left");
    assert_eq!(held(press(&mut bob, "accept", &[]).await), "Circle-A-1 Circle-A-2");

    let page = press(&mut cem, "find", &[("quantity", "2")]).await;
    assert_text(page, "Sold out for now.");
    assert!(!page.contains("id=\"offer\""), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn split_leaves_no_lone_buyer_or_orphan_seat() {
    let rows = ["Stalls A: ooooo", "Stalls B: ooooo"];
    let sale = Sale::new(&rows).await;
    let page = press(&mut sale.buyer().await, "find", &[("quantity", "6")]).await.clone();
    assert!((2..=4).contains(&offered(&page).matches("-A-").count()), "{}", offered(&page));

    let strict = Sale::with(&rows, json!({"preventOrphans": true})).await;
    let mut ann = strict.buyer().await;
    press(&mut ann, "find", &[("quantity", "6")]).await;
    assert_eq!(held(press(&mut ann, "accept", &[]).await.expect(200, "seats")).split(' ').count(), 6);
}

#[tokio::test(start_paused = true)]
async fn access_code_selects_its_seats() {
    let sale = Sale::new(&["Stalls A: oooo", "Circle A: oooo", "Circle B: oooo"]).await;
    let link = sale.for_press(&["Circle-B-1", "Circle-B-2", "Circle-B-3", "Circle-B-4"]).await;
    let mut ann = Browser::new(&sale.world);
    let page = ann.open(&link).await;
    assert!(
        page.contains("data-section=\"Circle\"") && page.contains("<details data-row=\"B\" open>"),
        "{}",
        page.html
    );
    assert_eq!(page_text(page).matches(", unlocked by your code").count(), 4);
    assert_eq!(held(press(&mut ann, "find", &[("quantity", "2")]).await), "Circle-B-1 Circle-B-2");

    // Seats that were chosen before the code was given can be swapped for its seats.
    let mut bob = sale.buyer_of("Stalls-A-1 Stalls-A-2").await;
    bob.open(&link).await;
    let page = press(&mut bob, "find", &[("quantity", "3")]).await;
    assert_text(page, "No matching seats are left for your access code");
    assert_eq!(offered(press(&mut bob, "find", &[("quantity", "2")]).await), "Circle-B-3 Circle-B-4");
    assert_eq!(held(press(&mut bob, "swap", &[]).await), "Circle-B-3 Circle-B-4");
    assert_eq!(sale.world.actual_seats(&sale.showtime)["counts"]["held"], 4);
}

#[tokio::test(start_paused = true)]
async fn access_code_bypasses_queue_when_otherwise_sold_out() {
    let sale = Sale::with(&["Stalls A: oo", "Circle A: ooo"], json!({"method": "fifo"})).await;
    let link = sale.for_press(&["Circle-A-1", "Circle-A-2", "Circle-A-3"]).await;
    let mut ann = Browser::new(&sale.world);
    let mut critic = Browser::new(&sale.world);
    let join = format!("{}/join", sale.path());
    assert!(critic.open(&link).await.contains(&join), "a code holder queues while public seats remain");
    ann.open(&sale.path()).await;
    ann.submit(&join, &[("enter", "1")]).await.expect(200, "seats");
    press(&mut ann, "find", &[("quantity", "2")]).await;
    crate::queue::queue_pages::advance_in_steps(&sale.world, 4).await;

    critic.open(&link).await.expect(200, "seats");
    assert_eq!(held(press(&mut critic, "keep", &[("seats", "Circle-A-1")]).await), "Circle-A-1");
    assert_eq!(held(press(&mut critic, "keep", &[("add", "Circle-A-2")]).await), "Circle-A-1 Circle-A-2");
    let order = format!("/holds/{}/order", critic.open(&format!("{}?pay=1", sale.path())).await.hold());
    let typed = [("name", "A Critic"), ("email", "critic@example.org"), ("card", "tok_ok")];
    critic.submit(&order, &typed).await.expect(200, "paid");
    assert!(Browser::new(&sale.world).open(&sale.path()).await.contains(&join), "without a code there is the queue");
}

#[tokio::test(start_paused = true)]
async fn seat_limit_is_explained() {
    let sale = Sale::new(&["Stalls A: oooooooo"]).await;
    let mut ann = sale.buyer().await;
    let pay = async |ann: &mut Browser<'_>| {
        ann.open(&format!("{}?pay=1", sale.path())).await;
        let order = format!("/holds/{}/order", ann.page.hold());
        ann.submit(&order, &[("name", "Ann Byrne"), ("email", "ann@example.org"), ("card", "tok_ok")]).await;
        ann.open(&sale.path()).await;
    };
    press(&mut ann, "find", &[("quantity", "2")]).await;
    pay(&mut ann).await;
    assert!(ann.page.contains("/hold\" novalidate>"), "the form disables browser validation");
    assert_text(
        press(&mut ann, "find", &[("quantity", "5")]).await,
        "The limit is 6 per person, and you already have 2.",
    );
    let page = press(&mut ann, "find", &[("quantity", "500")]).await;
    assert_text(page, "The limit is 6 tickets per person. You already have 2, so you can choose 4 more.");
    press(&mut ann, "keep", &[("seats", "Stalls-A-1"), ("seats", "Stalls-A-2"), ("seats", "Stalls-A-3")]).await;
    press(&mut ann, "keep", &[("add", "Stalls-A-6")]).await;
    pay(&mut ann).await;
    let page = &ann.page;
    assert_text(page, "You already have 6 tickets for this date");
    assert!(!page.contains("name=\"quantity\""), "{}", page.html);
}

#[tokio::test(start_paused = true)]
async fn page_shows_prices_sorted_seats_and_timer_help() {
    let world = World::new().with_public_url(ORIGIN);
    let list = "Section;Row;Seat;Category\nStalls;A;11, 9;Circle\nStalls;A;7, 5, 3, 1;Stalls\n";
    let sale = sale_from_seat_list(world, list).await;
    let page = sale.buyer().await.page;
    assert_text(&page, "Seat 9, €25");
    assert_text(&page, "Seat 7, €50");
    assert_text(&page, "We’ll hold your tickets for 2 minutes while you check out.");
    assert_eq!(
        held(&sale.buyer_of("Stalls-A-11 Stalls-A-9 Stalls-A-7").await.page),
        "Stalls-A-7 Stalls-A-9 Stalls-A-11"
    );
}

#[tokio::test(start_paused = true)]
async fn the_best_seats_of_a_seat_list_are_in_its_first_section() {
    let list = "Section;Row;Seat;Category\nStalls;A-H;1-15;Stalls\nCircle;A-C;1-8;Circle\nBalcony;A-C;1-8;Circle\n";
    let sale = sale_from_seat_list(World::new().with_public_url(ORIGIN), list).await;
    let mut ann = sale.buyer().await;
    assert_eq!(held(press(&mut ann, "find", &[("quantity", "3")]).await), "Stalls-A-7 Stalls-A-8 Stalls-A-9");
    // The list opens where the buyer's seats are.
    press(&mut ann, "find", &[("quantity", "3"), ("section", "Balcony")]).await;
    assert!(press(&mut ann, "swap", &[]).await.contains("data-section=\"Balcony\""));
}

/// A sale in a venue that is made from a seat list.
async fn sale_from_seat_list(world: World, list: &str) -> Sale {
    let plan: Value = serde_json::from_str(&vestibule_seatlist::read(list.as_bytes()).plan).unwrap();
    let venue = json!({"name": "Theatre Royal", "city": "London", "country": "GB", "plan": plan});
    let sale = json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z", "holdSeconds": 120});
    let showtime = world.priced_showtime(venue, sale, json!({"Stalls": eur(5_000), "Circle": eur(2_500)})).await;
    Sale { world, showtime }
}

/// The action of the button that Enter presses: the first of the form.
fn default_action(page: &Page) -> String {
    let form = page.html.split("<form id=\"seats\"").nth(1).unwrap();
    values(form, "name=\"do\" value=\"").split(' ').next().unwrap().to_owned()
}

#[tokio::test(start_paused = true)]
async fn enter_holds_the_ticked_seats() {
    let sale = Sale::new(&["Stalls A: oooooo", "Stalls B: oooooo"]).await;
    let mut ann = sale.buyer().await;
    let enter = default_action(&ann.page);
    let ticked = [("quantity", "2"), ("seats", "Stalls-B-1"), ("seats", "Stalls-B-2")];
    assert_eq!(held(press(&mut ann, &enter, &ticked).await), "Stalls-B-1 Stalls-B-2");
    let page = press(&mut ann, &enter, &[("quantity", "2"), ("add", "Stalls-B-3")]).await;
    assert_eq!(held(page), "Stalls-B-1 Stalls-B-2 Stalls-B-3");
}

#[tokio::test(start_paused = true)]
async fn enter_without_a_ticked_seat_only_makes_an_offer() {
    let sale = Sale::new(&["Stalls A: oooooo"]).await;
    let mut ann = sale.buyer().await;
    let enter = default_action(&ann.page);
    let page = press(&mut ann, &enter, &[("quantity", "2")]).await;
    assert_eq!(held(page), "");
    assert_eq!(offered(page), "Stalls-A-3 Stalls-A-4");
}

#[tokio::test(start_paused = true)]
async fn basket_says_when_prices_have_changed_since_the_list_was_shown() {
    let sale = Sale::new(&["Stalls A: oooooo"]).await;
    let mut ann = sale.buyer().await;
    let early = json!({"name": "Early bird", "prices": {"Stalls": eur(1_100)}, "quota": 5});
    let types = format!("POST {}/ticket-types", sale.path());
    sale.world.ok(&sale.world.organizer().await, &types, json!({"version": 0, "items": [early]})).await;
    sale.world.advance(std::time::Duration::from_secs(2)).await;
    assert_text(press(&mut ann, "keep", &[("seats", "Stalls-A-1")]).await, "Prices have changed");

    let bob = sale.buyer_of("Stalls-A-6").await;
    assert!(!page_text(&bob.page).contains("Prices have changed"));
}
