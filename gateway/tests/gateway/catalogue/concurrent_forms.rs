//! Several tabs edit the same record: an event, a venue, an order, a room, a team or an organisation's settings.

use crate::support::World;
use crate::support::browser::{Browser, ORIGIN, Page, signed_in};
use crate::support::identity::PASSWORD;
use crate::support::notifications::RelayFixture;
use crate::support::performance::{Performance, seat};
use crate::support::shop::{MINUTE, ORGANISATION, text};
use serde_json::json;
use std::time::Duration;

/// A form, with edits for it.
#[derive(Clone)]
struct Case {
    page: String,
    /// The field that two people edit, and their two values.
    contested: (&'static str, [&'static str; 2]),
    /// An edit of another field, if the form has one.
    other: Option<(&'static str, &'static str)>,
    /// The name and value of the submit button, if it has them.
    button: Option<(&'static str, &'static str)>,
}

fn case(page: &str, contested: (&'static str, [&'static str; 2]), other: (&'static str, &'static str)) -> Case {
    Case { other: Some(other), ..one_field(page, contested) }
}

fn one_field(page: &str, contested: (&'static str, [&'static str; 2])) -> Case {
    Case { page: page.to_owned(), contested, other: None, button: None }
}

impl Case {
    async fn tabs<'a, const N: usize>(&self, browser: &Browser<'a>, world: &'a World) -> [Browser<'a>; N] {
        let mut tabs = std::array::from_fn(|_| browser.at(world));
        for tab in &mut tabs {
            assert_eq!(tab.open(&self.page).await.status, 200, "{}", self.page);
        }
        tabs
    }

    /// The action of the first form with the contested field, and a page that has only that form.
    fn form(&self, page: &Page) -> (String, Page) {
        let mut forms = page.html.split("<form").skip(1).filter_map(|rest| rest.split("</form").next());
        let form = forms.find(|form| form.contains(&format!(" name=\"{}\"", self.contested.0)));
        let form = form.unwrap_or_else(|| panic!("{} lacks the form: {}", self.page, page.html));
        let page = Page { html: format!("<form{form}</form>"), ..page.clone() };
        (page.link("/"), page)
    }

    async fn save(&self, tab: &mut Browser<'_>, edit: Option<(&str, &str)>) -> u16 {
        let (action, form) = self.form(&tab.page);
        tab.page = form;
        tab.submit_as_shown(&action, &Vec::from_iter(edit.into_iter().chain(self.button))).await.status
    }

    /// The values of a field, as the page shows them.
    fn shown(&self, page: &Page, name: &str) -> String {
        let (action, form) = self.form(page);
        let controls = form.controls(&action).into_iter().filter(|(other, _)| other == name);
        controls.map(|(_, value)| value).collect::<Vec<_>>().join(" ")
    }

    async fn assert_saved(&self, tab: &mut Browser<'_>, contested: &str) {
        let page = tab.open(&self.page).await;
        for (name, value) in self.other.into_iter().chain([(self.contested.0, contested)]) {
            assert_eq!(self.shown(page, name), value, "{name} on {}", self.page);
        }
    }

    /// Three tabs are opened, and then saved one after the other.
    async fn check_in_turn(&self, browser: &Browser<'_>, world: &World) {
        let Self { page, contested: (name, [first, second]), other, .. } = self;
        let [mut ann, mut bob, mut eve] = self.tabs(browser, world).await;
        assert_eq!(self.save(&mut ann, Some((name, first))).await, 200, "{page}: {}", ann.page.html);
        assert_eq!(self.save(&mut bob, *other).await, 200, "{page}: {}", bob.page.html);
        self.assert_saved(&mut ann, first).await;

        assert_eq!(self.save(&mut eve, Some((name, second))).await, 412, "{page}: {}", eve.page.html);
        assert!(eve.page.contains("Someone else has changed this"), "{page}: {}", eve.page.html);
        assert_eq!(self.shown(&eve.page, name), *second, "{page}");
        self.assert_saved(&mut ann, first).await;

        // Saving again is a decision to overwrite that one field.
        assert_eq!(self.save(&mut eve, None).await, 200, "{page}: {}", eve.page.html);
        self.assert_saved(&mut ann, second).await;
    }

    /// Three tabs are saved at once, so that all handlers read before any of them writes.
    async fn check_at_once(&self, browser: &Browser<'_>, world: &World) {
        let Self { page, contested: (name, values), other, .. } = self;
        let [mut ann, mut bob, mut eve] = self.tabs(browser, world).await;
        *world.cluster.latency.lock() = Duration::from_millis(100);
        let statuses = tokio::join!(
            self.save(&mut ann, Some((name, values[0]))),
            self.save(&mut bob, *other),
            self.save(&mut eve, Some((name, values[1]))),
        );
        *world.cluster.latency.lock() = Duration::ZERO;
        match statuses {
            (200, 200, 412) => self.assert_saved(&mut ann, values[0]).await,
            (412, 200, 200) => self.assert_saved(&mut ann, values[1]).await,
            _ => panic!("{name} on {page}: {statuses:?}"),
        }
    }
}

/// The forms whose conflicts the engine detects too.
async fn cases(it: &Performance) -> Vec<Case> {
    let address = json!({"line1": "1 High Street", "postalCode": "N1", "city": "London", "country": "GB"});
    it.ok("POST /tax", json!({"seller": "Theatre", "postalAddress": address, "prefix": "TR", "rate": "20"})).await;
    it.ok("PATCH /seller", json!({"accountHolder": "Theatre", "iban": "DE89370400440532013000"})).await;
    let room = it.ok("POST /rooms", json!({"name": "Shop", "returnUrls": ["https://shop.example"]})).await;
    let room = format!("/organiser/rooms/{}", text(&room["roomId"]));
    let endpoint = it.ok("POST /webhook-endpoints", json!({"url": "https://shop.example/", "events": ["*"]})).await;
    let endpoint = format!("/organiser/webhooks/{}", text(&endpoint["endpointId"]));
    let about = format!("/organiser/showtimes/{}/about", it.sales[0]);
    let venue = format!("/organiser/settings/venues/{}", text(&it.body["venueId"]));
    let urls = ["https://shop.example/a", "https://shop.example/b"];
    vec![
        case(&about, ("description", ["Long.", "Short."]), ("title", "Macbeth")),
        case(&about, ("ageMin", ["12", "16"]), ("ends", "2026-12-24T22:00")),
        case(&venue, ("address", ["1 Bankside", "2 Bankside"]), ("name", "Globe")),
        case(&venue, ("timeZone", ["Europe/Dublin", "Europe/Berlin"]), ("city", "Dublin")),
        case("/organiser/settings", ("phone", ["0123", "0456"]), ("email", "box@theatre.example")),
        case("/organiser/settings", ("counterLimit", ["100", "200"]), ("timeZone", "Europe/Berlin")),
        case("/organiser/money", ("accountHolder", ["Theatre Ltd", "Theatre plc"]), ("bic", "COBADEFFXXX")),
        case("/organiser/settings/tax", ("standardRate", ["5", "7"]), ("seller-city", "Leeds")),
        one_field("/organiser/settings/branding", ("colour", ["#112233", "#445566"])),
        case("/organiser/mail/tickets/en", ("subject", ["Your seats", "Your places"]), ("text", "See you soon.")),
        Case { button: Some(("do", "save")), ..case(&endpoint, ("url", urls), ("events", "orders.*")) },
        case(&room, ("room-rate", ["40", "50"]), ("room-renew", "")),
        case(&room, ("room-name", ["Sale", "Drop"]), ("room-total", "600")),
    ]
}

#[tokio::test(start_paused = true)]
async fn second_tab_keeps_other_fields_and_shows_a_conflict() {
    let it = Performance::open(World::new().with_public_url(ORIGIN)).await;
    let browser = signed_in(&it.world, ORGANISATION).await;
    let order = format!("/organiser/orders/{}", it.sell(seat(1)).await.0);
    let mut cases = cases(&it).await;
    cases.push(case(&order, ("email", ["ann@example.org", "eve@example.org"]), ("name", "Ann Other")));
    cases.push(one_field("/organiser/privacy", ("months", ["12", "24"])));
    for case in cases {
        case.check_in_turn(&browser, &it.world).await;
    }
}

#[tokio::test(start_paused = true)]
async fn engine_refuses_one_of_two_simultaneous_edits_of_a_field() {
    let it = Performance::open(World::new().with_public_url(ORIGIN)).await;
    let browser = signed_in(&it.world, ORGANISATION).await;
    for case in cases(&it).await {
        case.check_at_once(&browser, &it.world).await;
    }
}

#[tokio::test(start_paused = true)]
async fn second_tab_shows_a_conflict_for_a_role_an_account_and_an_organisation() {
    let fixture = RelayFixture::open().await;
    let world = &fixture.world;
    fixture.member("ann@example.org", "door").await;
    let admin = signed_in(world, ORGANISATION).await;
    one_field("/organiser/team", ("role", ["finance", "staff"])).check_in_turn(&admin, world).await;

    fixture.person("bob@example.org").await;
    let mut bob = Browser::new(world);
    bob.open("/account/sign-in").await;
    bob.submit("/account/sign-in", &[("do", "password"), ("email", "bob@example.org"), ("password", PASSWORD)]).await;
    case("/account", ("name", ["Bobby", "Robert"]), ("reminders", "")).check_in_turn(&bob, world).await;

    let mut operator = Browser::new(world);
    operator.open(world.gateway.admin_sign_in_link(MINUTE).await.unwrap().strip_prefix(ORIGIN).unwrap()).await;
    operator.submit(&operator.path.clone(), &[]).await;
    one_field("/cluster/organisations", ("name", ["Globe", "Rose"])).check_in_turn(&operator, world).await;
}

#[tokio::test(start_paused = true)]
async fn form_that_is_sent_twice_does_not_conflict_with_itself() {
    let it = Performance::open(World::new().with_public_url(ORIGIN)).await;
    let browser = signed_in(&it.world, ORGANISATION).await;
    let room = cases(&it).await.pop().unwrap().page;
    for (page, name, typed) in [
        ("/organiser/money", "iban", "gb82 west 1234 5698 7654 32"),
        ("/organiser/settings/tax", "receiptPrefix", "abc"),
        (&room, "room-urls", "https://other.example"),
    ] {
        let case = one_field(page, (name, [typed; 2]));
        let [mut first] = case.tabs(&browser, &it.world).await;
        for mut click in [first.at(&it.world), first.at(&it.world)] {
            assert_eq!(case.save(&mut click, Some((name, typed))).await, 200, "{page}: {}", click.page.html);
        }
        assert!(!first.open(page).await.contains(&format!("\"{typed}\"")), "{page} does not normalise {name}");
    }
}
