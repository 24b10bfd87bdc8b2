//! A tout has two thirds of a draw's entries. Staff find him and give his seats to the next fans, using only the pages.
//!
//! No assertion depends on one particular draw.

use super::fixture::{CONTACT, REASON, between, reference_on, run_steps};
use crate::support::browser::{Browser, signed_in};
use crate::support::identity::PASSWORD;
use crate::support::notifications::{RelayFixture, assert_contains_all};
use crate::support::shop::{HOUR, ORGANISATION, SECOND, text};
use crate::support::{START, World};
use serde_json::Value;
use std::sync::atomic::Ordering;
use std::time::Duration;
use vestibule_cluster::seams::Clock;

const SEATS: usize = 160;
const LIMIT: usize = 4;
const FANS: usize = 100;
const TOUT_ACCOUNTS: usize = 200;
const TOUT_ADDRESS: &str = "203.0.113.7";
const TOUT_CARD: &str = "tok_ok_tout";
/// The address of the fan who shares the tout's network.
const NEIGHBOUR: &str = "neighbour@example.org";

/// One date whose buyers are called one at a time, so that the order of their purchases is that of the queue.
struct Sale<'a> {
    world: &'a World,
    /// The start of the paths of the staff's pages.
    root: String,
    /// The paths of the buyers' pages.
    round: String,
    date: String,
}

struct Entrant<'a> {
    browser: Browser<'a>,
    email: String,
    card: &'static str,
    position: usize,
    /// The path of their paid order.
    order: Option<String>,
}

impl<'a> Entrant<'a> {
    fn fan(world: &'a World, address: &str, email: &str) -> Self {
        let browser = Browser::new(world).from_address(address);
        Self { browser, email: email.to_owned(), card: "tok_ok", position: 0, order: None }
    }

    /// A new account with a confirmed address.
    async fn tout(fixture: &RelayFixture, world: &'a World, number: usize) -> Self {
        let email = format!("buyer{number}@tout.example");
        let mut browser = Browser::new(world).from_address(TOUT_ADDRESS);
        browser.open("/account/register").await;
        browser.submit("/account/register", &[("name", "Buyer"), ("email", &email), ("password", PASSWORD)]).await;
        let link = format!("/account/confirm/{}", fixture.link(&email, "/account/confirm").await);
        browser.open(&link).await;
        assert_contains_all(&browser.submit(&link, &[]).await.html, &["Your email has been verified"]);
        Self { browser, email, card: TOUT_CARD, position: 0, order: None }
    }

    fn is_tout(&self) -> bool {
        self.card == TOUT_CARD
    }
}

impl<'a> Sale<'a> {
    /// Goes through *Create event*. The draw is at ten.
    async fn create(world: &'a World) -> Self {
        let mut staff = signed_in(world, ORGANISATION).await;
        staff.open("/organiser/new").await;
        staff.submit_as_shown("/organiser/new", &[("title", "Macbeth"), ("date", "2027-01-09T19:30")]).await;
        let draft = staff.path.trim_end_matches("/house").to_owned();
        // Each row is one order, so no seat is left over.
        let seats = SEATS.to_string();
        let rows = (SEATS / LIMIT).to_string();
        let hall = [("house", "made"), ("seats", &seats), ("rows", &rows), ("name", "Hall"), ("zone", "Europe/London")];
        staff.submit(&format!("{draft}/house"), &hall).await.expect(200, "planner");
        let limit = LIMIT.to_string();
        let steps: [(&str, &[(&str, &str)]); 3] = [
            ("prices", &[("currency", "EUR"), ("price-0", "50")]),
            ("schedule", &[("method", "draw"), ("joins", "2026-11-20T09:00"), ("opens", "2026-11-20T10:00")]),
            ("limits", &[("seats", &limit), ("rate", "600"), ("inside", "1"), ("claim", "10")]),
        ];
        for (step, typed) in steps {
            let path = format!("{draft}/{step}");
            staff.open(&path).await;
            staff.submit_as_shown(&path, typed).await.expect(200, "planner");
        }
        staff.submit_as_shown(&format!("{draft}/publish"), &[("review", "1")]).await.expect(200, "console");
        world.advance(5 * SECOND).await;

        let root = staff.page.link("/organiser/tours/");
        let tour = world.ok("", &format!("GET {}", root.trim_start_matches("/organiser")), Value::Null).await;
        let path_of = |id: &Value| format!("/showtimes/{}", text(id));
        Self { world, root, round: path_of(&tour["currentRoundId"]), date: path_of(&tour["dates"][0]["showtimeId"]) }
    }

    async fn join(&self, entrant: &mut Entrant<'_>) {
        assert_contains_all(&entrant.browser.open(&self.round).await.html, &["To keep touts out"]);
        assert_eq!(entrant.browser.submit(&format!("{}/join", self.round), &[]).await.status, 200);
    }

    /// The position on the page of somebody who waits, or who is the first to be called.
    async fn position(&self, entrant: &mut Entrant<'_>) -> usize {
        let page = entrant.browser.open(&self.round).await;
        if page.kind() == "called" { 1 } else { between(page, " data-place=\"", "\"").parse().unwrap() }
    }

    /// Starts the turn, which must be theirs, and holds as many seats as the limit allows.
    async fn choose_seats(&self, entrant: &mut Entrant<'_>) {
        self.world.advance(2 * SECOND).await;
        let browser = &mut entrant.browser;
        browser.open(&self.round).await.expect(200, "called");
        browser.submit(&format!("{}/claim", self.round), &[]).await.expect(200, "seats");
        browser.submit(&format!("{}/hold", self.date), &[("quantity", &LIMIT.to_string())]).await.expect(200, "seats");
    }

    async fn check_out(&self, browser: &mut Browser<'_>, email: &str, card: &str) {
        let hold = browser.open(&format!("{}?pay=1", self.date)).await.expect(200, "checkout").hold();
        browser.submit(&format!("/holds/{hold}/order"), &[("name", "Buyer"), ("email", email), ("card", card)]).await;
    }

    async fn buy(&self, entrant: &mut Entrant<'_>) {
        self.choose_seats(entrant).await;
        self.check_out(&mut entrant.browser, &entrant.email, entrant.card).await;
        entrant.browser.page.expect(200, "paid");
        entrant.order = Some(entrant.browser.path.clone());
    }

    fn sold(&self) -> Value {
        self.world.actual_seats(self.date.trim_start_matches("/showtimes/"))["counts"]["sold"].take()
    }

    /// Whether all that was paid for the order with this path is refunded, or about to be.
    async fn is_refunded(&self, order: &str) -> bool {
        let order = self.world.ok(&self.world.organizer().await, &format!("GET {order}"), Value::Null).await;
        let amount = |field: &str| order[field]["amount"].as_i64().unwrap();
        amount("refunded") + amount("refundDue") == amount("total")
    }
}

/// Everybody joins before the draw. Returns them in drawn order.
async fn enter_the_draw<'a>(sale: &Sale<'a>, fixture: &RelayFixture) -> Vec<Entrant<'a>> {
    let world = sale.world;
    let mut entrants = vec![Entrant::fan(world, TOUT_ADDRESS, NEIGHBOUR)];
    for number in 1..=FANS {
        entrants.push(Entrant::fan(world, &format!("198.51.100.{number}"), &format!("fan{number}@example.org")));
    }
    for number in 1..=TOUT_ACCOUNTS {
        entrants.push(Entrant::tout(fixture, world, number).await);
    }
    for entrant in &mut entrants {
        sale.join(entrant).await;
    }
    world.advance(HOUR - Duration::from_millis(world.clock.now().0 - START)).await;
    world.advance(2 * SECOND).await;
    for entrant in &mut entrants {
        entrant.position = sale.position(entrant).await;
    }
    entrants.sort_by_key(|entrant| entrant.position);
    entrants
}

/// The tout is the largest group of three signals. Staff exclude his network, with refunds after an hour.
async fn find_and_exclude(sale: &Sale<'_>, tout_orders: usize) {
    let mut staff = signed_in(sale.world, ORGANISATION).await;
    let review = format!("{}/review", sale.root);
    let largest = |staff: &Browser<'_>, column: &str| -> usize {
        between(&staff.page, &format!("data-name=\"{column}\">"), "<").parse().unwrap()
    };
    staff.open(&format!("{review}?by=mailDomain")).await;
    assert_eq!(between(&staff.page, "class=\"address\"><bdi>", "<"), "tout.example");
    assert_eq!([largest(&staff, "Queue places"), largest(&staff, "Orders")], [TOUT_ACCOUNTS, tout_orders]);
    staff.open(&format!("{review}?by=card")).await;
    assert_eq!([largest(&staff, "Tickets"), largest(&staff, "Cards")], [tout_orders * LIMIT, 1]);
    staff.open(&review).await;
    assert_eq!(largest(&staff, "Queue places"), TOUT_ACCOUNTS + 1);
    assert!(!staff.page.contains(TOUT_ADDRESS));

    let preview = staff.page.link(&format!("{}/exclusions/preview?", sale.root));
    assert_contains_all(&staff.submit(&preview, &[]).await.html, &[&format!("Exclude {} people", TOUT_ACCOUNTS + 1)]);
    let exclude = staff.page.link(&format!("{}/exclusions?", sale.root));
    staff.submit(&exclude, &[("exclude-reason", REASON), ("exclude-contact", CONTACT), ("exclude-delay", "1")]).await;
    run_steps(sale.world).await;
    assert_contains_all(&staff.open(&format!("{}/exclusions/1", sale.root)).await.html, &["Waiting to refund"]);
}

/// The neighbour reads why they were excluded and quotes their reference, by which staff find and readmit them.
async fn readmit(sale: &Sale<'_>, neighbour: &mut Entrant<'_>) {
    let notice = neighbour.browser.open(&sale.round).await.expect(200, "excluded");
    assert_contains_all(&notice.html, &[REASON, CONTACT]);
    let mut staff = signed_in(sale.world, ORGANISATION).await;
    staff.open(&format!("{}/support?q={}", sale.root, reference_on(notice))).await;
    staff.submit(&format!("{}/exclusions/1/readmit", sale.root), &[]).await;
    assert_contains_all(&staff.page.html, &["We’ve readmitted this buyer"]);
    sale.world.advance(2 * SECOND).await;
    if neighbour.order.is_none() {
        assert_eq!(sale.position(neighbour).await, neighbour.position);
    }
}

async fn assert_shut_out(sale: &Sale<'_>, account: &mut Entrant<'_>) {
    account.browser.open(&sale.round).await.expect(200, "excluded");
    // The page offers no form, but an older one still has it.
    let join = format!("key=again-{}", account.position);
    account.browser.send("POST", &format!("{}/join", sale.round), join).await.expect(403, "excluded");
    if let Some(order) = &account.order {
        assert!(sale.is_refunded(order).await, "{order}");
    }
}

/// The remaining fans give up and one order is refunded, so the tout gets a turn as a new guest.
async fn tout_returns(sale: &Sale<'_>, fans: &mut [Entrant<'_>], tout_email: &str) {
    for fan in fans.iter_mut().filter(|fan| fan.order.is_none()) {
        fan.browser.open(&sale.round).await.expect(200, "waiting");
        fan.browser.submit(&format!("{}/leave", sale.round), &[]).await;
    }
    let mut staff = signed_in(sale.world, ORGANISATION).await;
    let returned = format!("/organiser{}", fans[0].order.as_ref().unwrap());
    staff.open(&returned).await;
    staff.submit(&format!("{returned}/refund"), &[("part", "whole"), ("reason", "Illness")]).await;
    staff.submit(&format!("{returned}/refund"), &[]).await;
    sale.world.advance(2 * SECOND).await;

    let mut guest = Entrant::fan(sale.world, TOUT_ADDRESS, "newcomer@example.org");
    sale.join(&mut guest).await;
    sale.choose_seats(&mut guest).await;
    sale.check_out(&mut guest.browser, tout_email, "tok_ok").await;
    assert_eq!(guest.browser.page.status, 403);
    assert_contains_all(&guest.browser.page.html, &["You can’t take part in this sale with these details"]);
    sale.check_out(&mut guest.browser, &guest.email, TOUT_CARD).await;
    assert_ne!(guest.browser.page.kind(), "paid");
    sale.world.advance(5 * SECOND).await;
    let order = staff.open("/organiser/orders?q=newcomer@example.org").await.link("/orders/order_");
    assert!(sale.is_refunded(&order).await);
    assert_eq!(sale.sold(), SEATS - LIMIT);
}

#[tokio::test(start_paused = true)]
async fn tout_is_excluded_and_the_next_fans_get_his_seats() {
    let mut fixture = RelayFixture::open().await;
    let world = &fixture.world.another_gateway_configured(|it| it.with_trusted_proxies(&["10.0.0.1"]).unwrap());
    // One audit at the end is enough for thousands of commands.
    world.cluster.audits.store(false, Ordering::SeqCst);
    let sale = Sale::create(world).await;
    let mut entrants = enter_the_draw(&sale, &fixture).await;
    // Only the accounts needed emails, and rendering every ticket would take long.
    fixture.kill_relay().await;
    for entrant in &mut entrants[..SEATS / LIMIT] {
        sale.buy(entrant).await;
    }
    assert_eq!(sale.sold(), SEATS);
    let (mut accounts, mut fans): (Vec<_>, Vec<_>) = entrants.into_iter().partition(Entrant::is_tout);
    let tout_orders = accounts.iter().filter(|account| account.order.is_some()).count();

    find_and_exclude(&sale, tout_orders).await;
    readmit(&sale, fans.iter_mut().find(|fan| fan.email == NEIGHBOUR).unwrap()).await;
    assert_eq!(sale.sold(), SEATS, "nothing is refunded during the delay");
    world.advance(HOUR).await;
    assert_eq!(sale.sold(), SEATS - tout_orders * LIMIT);

    for account in &mut accounts {
        assert_shut_out(&sale, account).await;
    }
    for fan in fans.iter_mut().filter(|fan| fan.order.is_none()).take(tout_orders) {
        sale.buy(fan).await;
    }
    assert_eq!(sale.sold(), SEATS);
    for fan in &fans[..SEATS / LIMIT] {
        assert!(!sale.is_refunded(fan.order.as_ref().unwrap()).await, "{}", fan.email);
    }

    let mut staff = signed_in(world, ORGANISATION).await;
    let refunded = format!("<dt>Tickets refunded</dt><dd>{}</dd>", tout_orders * LIMIT);
    let figures = ["Finished", "<dt>Readmitted</dt><dd>1</dd>", &refunded];
    assert_contains_all(&staff.open(&format!("{}/exclusions/1", sale.root)).await.html, &figures);
    let entries = ["Excluded people from a sale", REASON, "Readmitted an excluded buyer"];
    assert_contains_all(&staff.open("/organiser/log").await.html, &entries);

    tout_returns(&sale, &mut fans, &accounts[0].email).await;
    world.cluster.audit();
}
