//! The wizard loses nothing: not an edit in a second tab, not a choice, and not the prices of a seat list.

use crate::support::browser::{Browser, ORIGIN, signed_in};
use crate::support::performance::Performance;
use crate::support::shop::text;
use crate::support::{World, eur, venue};
use serde_json::{Value, json};
use std::time::Duration;

/// A complete draft of a new event.
struct Wizard {
    it: Performance,
    id: String,
}

impl Wizard {
    async fn open() -> Self {
        let it = Performance::open(World::new().with_public_url(ORIGIN)).await;
        let body = json!({
            "draft": true, "event": {"title": "Macbeth"}, "venueId": it.body["venueId"], "prices": it.body["prices"],
            "startsAt": "2027-01-09T19:30:00Z", "sale": {"opensAt": "2026-12-01T10:00:00Z"},
        });
        let id = text(&it.ok("POST /showtimes", body).await["showtimeId"]);
        Self { it, id }
    }

    fn path(&self, step: &str) -> String {
        format!("/organiser/drafts/{}/{step}", self.id)
    }

    async fn tab(&self, step: &str) -> Browser<'_> {
        let mut tab = signed_in(&self.it.world, "Theatre Royal").await;
        tab.open(&self.path(step)).await.expect(200, "planner");
        tab
    }

    async fn read(&self, rest: &str) -> Value {
        self.it.get(&format!("/showtimes/{}{rest}", self.id)).await
    }

    async fn change(&self, body: Value) {
        self.it.ok(&format!("PATCH /showtimes/{}", self.id), body).await;
    }

    async fn set_types(&self, items: Value) {
        let body = json!({"version": self.read("/ticket-types").await["version"], "items": items});
        self.it.ok(&format!("POST /showtimes/{}/ticket-types", self.id), body).await;
    }
}

/// Submits the page's step, and returns the status.
async fn save(tab: &mut Browser<'_>, typed: &[(&str, &str)]) -> u16 {
    let path = tab.path.clone();
    tab.submit_as_shown(&path, typed).await.status
}

fn shown(tab: &Browser<'_>, name: &str) -> String {
    tab.page.controls(&tab.path).into_iter().find(|(it, _)| it == name).map(|(_, value)| value).unwrap_or_default()
}

#[tokio::test(start_paused = true)]
async fn seen_covers_every_input() {
    let wizard = Wizard::open().await;
    // The form's own data, buttons, the description of a new venue, and the bands that prices are meant for.
    let is_exempt = |step: &str, name: &str| {
        ["key", "seen", "add", "later"].contains(&name)
            || step == "house" && name != "house"
            || step == "prices" && (name == "venue" || name.starts_with("band-"))
    };
    for step in ["show", "house", "prices", "schedule", "limits"] {
        let tab = wizard.tab(step).await;
        let seen = shown(&tab, "seen");
        let form = tab.page.html.split(&format!("action=\"{}", wizard.path(step))).nth(1);
        let form = form.unwrap_or_else(|| tab.page.html.rsplit("<form").next().unwrap());
        let names = form.split("</form").next().unwrap().split(" name=\"").skip(1);
        let names: Vec<&str> = names.filter_map(|rest| rest.split('"').next()).collect();
        assert!(names.contains(&"seen"), "{step}");
        for name in names.into_iter().filter(|name| !is_exempt(step, name)) {
            let field = match name {
                _ if name.starts_with("type-") => "types",
                _ if name.starts_with("weekday-") || name == "last-day" => "date",
                name => name,
            };
            assert!(seen.split(' ').any(|mark| mark.starts_with(&format!("{field}:"))), "{step}: {name}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn different_fields_both_hold_and_the_same_field_conflicts() {
    for (step, theirs, rival, mine) in [
        ("show", ("ends", "2027-01-11T23:00"), "2027-01-10T23:00", ("description", "Three days")),
        ("prices", ("price-0", "60.00"), "70", ("price-1", "30.00")),
        ("schedule", ("closes", "2027-01-09T18:00"), "2027-01-09T17:00", ("method", "draw")),
        ("limits", ("seats", "2"), "3", ("any-address", "1")),
    ] {
        let wizard = Wizard::open().await;
        let mut ann = wizard.tab(step).await;
        let mut bob = wizard.tab(step).await;
        let mut cat = wizard.tab(step).await;
        assert_eq!([save(&mut ann, &[theirs]).await, save(&mut bob, &[mine]).await], [200; 2], "{step}");
        assert_eq!(save(&mut cat, &[(theirs.0, rival)]).await, 412, "{step}");
        assert_eq!([shown(&cat, theirs.0), shown(&cat, mine.0)], [rival, mine.1]);
        let after = wizard.tab(step).await;
        assert_eq!([shown(&after, theirs.0), shown(&after, mine.0)], [theirs.1, mine.1]);
        assert_eq!(save(&mut cat, &[]).await, 200, "the conflict has been seen: {step}");
    }
}

#[tokio::test(start_paused = true)]
async fn conflict_keeps_the_typed_ticket_type() {
    let wizard = Wizard::open().await;
    let mut ann = wizard.tab("prices").await;
    let mut bob = wizard.tab("prices").await;
    assert_eq!(save(&mut ann, &[("type-0", "Child"), ("type-0-price-0", "20")]).await, 200);
    assert_eq!(save(&mut bob, &[("type-0", "Senior"), ("type-0-price-0", "44")]).await, 412);
    assert_eq!([shown(&bob, "type-0"), shown(&bob, "type-0-price-0")], ["Senior", "44"]);
    assert!(bob.page.contains("<bdi>Child 20.00</bdi>"), "{}", bob.page.html);
    assert_eq!(wizard.read("/ticket-types").await["items"][0]["name"], "Child");
}

#[tokio::test(start_paused = true)]
async fn conflict_offers_the_venue_that_was_just_made() {
    let wizard = Wizard::open().await;
    let mut ann = wizard.tab("house").await;
    let mut bob = wizard.tab("house").await;
    let hall = |name| [("house", "made"), ("seats", "20"), ("name", name), ("zone", "Europe/Dublin")];
    assert_eq!([save(&mut ann, &hall("Studio")).await, save(&mut bob, &hall("Barn")).await], [200, 412]);
    let theirs = wizard.read("").await["venueId"].take();
    let mine = shown(&bob, "house");
    assert!(mine.starts_with("venue_") && theirs != mine, "{mine}");
    assert_eq!(save(&mut bob, &[]).await, 200);
    assert_eq!(wizard.read("").await["venueId"], mine);
}

#[tokio::test(start_paused = true)]
async fn suggested_opening_yields_to_a_saved_one() {
    let wizard = Wizard::open().await;
    wizard.change(json!({"sale": {"opensAt": null}})).await;
    let mut ann = wizard.tab("schedule").await;
    let mut bob = wizard.tab("schedule").await;
    assert_eq!(save(&mut ann, &[("opens", "2026-12-05T12:00")]).await, 200);
    assert_eq!(save(&mut bob, &[("method", "draw")]).await, 200);
    assert_eq!(wizard.read("/sale").await["opensAt"], "2026-12-05T12:00:00Z");
}

#[tokio::test(start_paused = true)]
async fn price_stays_with_its_band_and_currency() {
    let wizard = Wizard::open().await;
    let mut ann = wizard.tab("prices").await;
    // The other venue has the circle first, and a pit instead of the stalls.
    let mut other: Value = serde_json::from_str(&venue().to_string().replace("Stalls", "Pit")).unwrap();
    other["plan"]["categories"].as_array_mut().unwrap().reverse();
    let other = wizard.it.ok("POST /venues", other).await;
    assert_eq!(other["categories"], json!(["Circle", "Pit"]));
    wizard.change(json!({"venueId": other["venueId"]})).await;
    assert_eq!(save(&mut ann, &[("price-0", "99"), ("price-1", "33")]).await, 412);
    assert_eq!([shown(&ann, "price-0"), shown(&ann, "price-1")], ["33", ""]);
    assert_eq!(wizard.read("").await["prices"], json!({"Circle": eur(2_500)}));

    wizard.change(json!({"prices": {"Circle": {"amount": 2_500, "currency": "GBP"}}})).await;
    assert_eq!(save(&mut ann, &[("price-0", "25.00"), ("price-1", "80")]).await, 412);
    assert_eq!([shown(&ann, "currency"), shown(&ann, "price-1")], ["GBP", "80"]);
}

#[tokio::test(start_paused = true)]
async fn simultaneous_saves_are_merged() {
    let wizard = Wizard::open().await;
    let mut ann = wizard.tab("limits").await;
    let mut bob = wizard.tab("prices").await;
    *wizard.it.world.cluster.latency.lock() = Duration::from_millis(50);
    let sale = format!("PATCH /showtimes/{}/sale", wizard.id);
    let (first, second, (), _) = futures::join!(
        save(&mut ann, &[("seats", "2")]),
        save(&mut bob, &[("price-0", "60")]),
        wizard.change(json!({"expectedBuyers": 500})),
        wizard.it.ok(&sale, json!({"waitlist": true})),
    );
    assert_eq!([first, second], [200; 2]);
    let draft = wizard.read("").await;
    let values = ["/sale/maxSeatsPerBuyer", "/prices/Stalls/amount", "/expectedBuyers", "/sale/waitlist"];
    assert_eq!(json!(values.map(|pointer| draft.pointer(pointer))), json!([2, 6_000, 500, true]));
}

#[tokio::test(start_paused = true)]
async fn changed_draft_is_not_discarded_unseen() {
    let wizard = Wizard::open().await;
    let mut ann = wizard.tab("review").await;
    wizard.change(json!({"expectedBuyers": 500})).await;
    ann.submit(&wizard.path("discard"), &[]).await.expect(412, "planner");
    assert!(ann.submit(&wizard.path("discard"), &[]).await.contains("No drafts"));
}

#[tokio::test(start_paused = true)]
async fn ticket_type_has_no_hidden_settings() {
    let wizard = Wizard::open().await;
    let prices = json!({"Stalls": eur(0)});
    let crew = json!({"name": "Crew", "prices": prices, "audience": "counter", "condition": "Pass", "maxPerOrder": 2});
    wizard.set_types(json!([crew])).await;
    assert!(wizard.tab("review").await.page.contains("<bdi>Pass</bdi> · <b>Box office only</b> · 2 per order"));
    let mut ann = wizard.tab("prices").await;
    let settings = ["type-0-audience", "type-0-condition", "type-0-max"];
    assert_eq!(settings.map(|name| shown(&ann, name)), ["counter", "Pass", "2"]);
    let student = [&[("type-0", "Student"), ("type-0-price-0", "30")][..], &settings.map(|name| (name, ""))].concat();
    assert_eq!(save(&mut ann, &student).await, 200);
    let saved = wizard.read("/ticket-types").await["items"][0].take();
    let values = ["name", "audience", "condition", "maxPerOrder"].map(|name| &saved[name]);
    assert_eq!(json!(values), json!(["Student", "anybody", "", null]));
}

#[tokio::test(start_paused = true)]
async fn only_a_tier_that_buyers_can_get_lowers_the_price_range() {
    let wizard = Wizard::open().await;
    let child = [("type-0", "Child"), ("type-0-price-1", "10"), ("type-0-quota", "30")];
    for (more, lowest) in [
        (&[("type-0-tier", "")][..], "€25"),
        (&[("type-0-tier", "yes")], "€10"),
        // It ends before the sale opens.
        (&[("type-0-until", "2026-11-30T10:00")], "€25"),
    ] {
        assert_eq!(save(&mut wizard.tab("prices").await, &[&child[..], more].concat()).await, 200);
        let review = wizard.tab("review").await.page;
        assert!(review.contains(&format!("Tickets cost {lowest} to €50")), "{more:?}: {}", review.html);
    }
    let mut ann = wizard.tab("prices").await;
    assert_eq!(save(&mut ann, &[("type-0-audience", "counter")]).await, 422);
    assert!(ann.page.contains("A tier must be available to everyone"));
}

#[tokio::test(start_paused = true)]
async fn review_says_when_it_is_too_late_for_bank_transfers() {
    let wizard = Wizard::open().await;
    let account = json!({"accountHolder": "Theatre Royal Ltd", "iban": "DE89370400440532013000"});
    wizard.it.ok("PATCH /seller", account).await;
    let sale = json!({"opensAt": "2026-11-20T12:00:00Z"});
    wizard.change(json!({"startsAt": ["2026-11-22T08:00:00Z", "2027-01-09T19:30:00Z"], "sale": sale})).await;
    assert!(wizard.tab("review").await.page.contains("The first date is too soon for bank transfers"));

    wizard.change(json!({"startsAt": "2026-11-22T08:00:00Z"})).await;
    let mut ann = wizard.tab("review").await;
    assert!(ann.page.contains("This event is too soon for bank transfers") && !ann.page.contains("name=\"transfers\""));
    // A page that was opened earlier still has the box.
    ann.submit(&wizard.path("publish"), &[("transfers", "1")]).await.expect(422, "planner");
}

#[tokio::test(start_paused = true)]
async fn seat_list_suggests_its_prices_until_it_is_uploaded_again() {
    let it = Performance::open(World::new().with_public_url(ORIGIN)).await;
    let token = it.world.organizer().await;
    let mut ann = signed_in(&it.world, "Theatre Royal").await;
    for price in ["45.00", "48.00"] {
        let list = format!("Row;Seat;Category;Price;Concession\n1;1-4;Stalls;{price} €;30.00\n");
        let parts = [("key", price), ("house", "file"), ("name", "Hall"), ("zone", "Europe/Vienna"), ("file", &list)];
        let parts = parts.map(|(name, value)| {
            let file = if name == "file" { "; filename=\"seats.csv\"" } else { "" };
            format!("--x\r\nContent-Disposition: form-data; name=\"{name}\"{file}\r\n\r\n{value}\r\n")
        });
        let call = it.world.plain("POST", "/organiser/settings/venues/new").token(&token);
        let call = call.header("content-type", "multipart/form-data; boundary=x").body(parts.concat() + "--x--\r\n");
        let answer = call.send().await;
        assert_eq!(answer.status, 200);
        assert!(String::from_utf8_lossy(&answer.body).contains("Lines of the list"));
        let venues = it.get("/venues").await["items"].take();
        assert_eq!(venues.as_array().unwrap().len(), 2);

        ann.open("/organiser/new").await;
        save(&mut ann, &[("title", "Macbeth"), ("date", "2027-01-09T19:30")]).await;
        save(&mut ann, &[("house", &text(&venues[1]["venueId"]))]).await;
        ann.open(&ann.path.replace("/house", "/prices")).await;
        let values = ["currency", "price-0", "type-0", "type-0-price-0"].map(|name| shown(&ann, name));
        assert_eq!(values, ["EUR", price, "Concession", "30.00"]);
    }
}

#[tokio::test(start_paused = true)]
async fn new_venue_does_not_get_the_city_of_another() {
    let it = Performance::open(World::new().with_public_url(ORIGIN)).await;
    let mut ann = signed_in(&it.world, "Theatre Royal").await;
    ann.open("/organiser/new").await;
    save(&mut ann, &[("title", "Macbeth"), ("date", "2027-01-09T19:30")]).await;
    assert_eq!(shown(&ann, "place"), "");
    save(&mut ann, &[("house", &text(&it.body["venueId"]))]).await;
    assert_eq!(shown(&ann, "place"), "");
    ann.open(&ann.path.replace("/house", "/show")).await;
    assert_eq!(shown(&ann, "city"), "London", "the event takes the city of its venue");
}
