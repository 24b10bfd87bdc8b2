//! Back office workflows: sponsor seats, the guest list, refund reasons and events with several dates.

use crate::support::browser::{Browser, ORIGIN, signed_in};
use crate::support::checkout::buy_as;
use crate::support::{World, eur, venue};
use http::StatusCode;
use serde_json::{Value, json};

fn on_sale() -> Value {
    json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z", "limitByAddress": false})
}

/// Buys seats or places. Returns the order's id.
async fn buy(world: &World, showtime: &str, wish: Value, name: &str) -> String {
    buy_as(world, showtime, wish, json!({"email": "guest@example.org", "name": name})).await
}

#[track_caller]
fn assert_in_order(html: &str, texts: &[&str]) {
    texts.iter().fold(html, |rest, text| rest.split_once(text).unwrap_or_else(|| panic!("no {text} in {rest}")).1);
}

#[tokio::test(start_paused = true)]
async fn hold_without_a_name_marks_that_field() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(on_sale()).await;
    let mut office = signed_in(&world, "Theatre Royal").await;
    let path = format!("/organiser/showtimes/{showtime}/seats");
    office.open(&path).await;
    for (code, checkbox) in [("", r#"name="code" value="1">"#), ("1", r#"name="code" value="1" checked>"#)] {
        let page = office.submit(&path, &[("words", "Stalls B"), ("reason", " "), ("code", code)]).await;
        assert_eq!(page.status, 422);
        assert!(page.contains("Enter who the seats are for") && page.contains(checkbox), "{}", page.html);
    }
}

#[tokio::test(start_paused = true)]
async fn a_sponsor_gets_seats_and_a_code_in_one_step_and_is_on_the_guest_list() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(on_sale()).await;
    let mut office = signed_in(&world, "Theatre Royal").await;
    let path = format!("/organiser/showtimes/{showtime}/seats");
    office.open(&path).await;
    let page = office.submit(&path, &[("words", "Stalls B"), ("code", "1")]).await;
    assert!(
        page.status == 422 && page.contains("Enter who the seats are for") && page.contains(">Stalls B<"),
        "{}",
        page.html
    );
    let page = office.submit(&path, &[("words", "Stalls B"), ("reason", "Müller & Söhne"), ("code", "1")]).await;
    assert!(
        page.contains("The seats are now on hold") && page.contains("Access code for Müller &amp; Söhne"),
        "{}",
        page.html
    );
    let link = page.link(&format!("/showtimes/{showtime}?code="));
    let (_, code) = form_urlencoded::parse(link.split_once('?').unwrap().1.as_bytes()).into_owned().next().unwrap();

    let seat = json!({"seats": ["Stalls-B-1"]});
    let other = world.post(&format!("/showtimes/{showtime}/holds")).token(&world.guest().await).key("k");
    assert_eq!(other.json(seat).send().await.status, StatusCode::CONFLICT);
    assert_eq!(Browser::new(&world).open(&link).await.status, 200);
    buy(&world, &showtime, json!({"seats": ["Stalls-B-1"], "code": code}), "Eva Müller").await;

    let page = office.open(&format!("/organiser/showtimes/{showtime}/guests")).await;
    assert_in_order(
        &page.html,
        &["<b>Müller</b>", "Stalls B 1", "<b>Müller &amp; Söhne</b>", "Not yet booked", "Stalls B 2"],
    );
    assert!(page.html.contains("guests?includeBlocks=true&amp;format=csv"), "{}", page.html);
    let guests = format!("/api/v1/showtimes/{showtime}/guests");
    assert_eq!(office.open(&format!("{guests}?includeBlocks=true")).await.status, 400);
    let file = office.open(&format!("{guests}?format=csv")).await;
    assert_eq!(file.html.lines().count(), 2, "a header and one order: {}", file.html);
    let file = office.open(&format!("{guests}?includeBlocks=true&format=csv")).await;
    assert_in_order(&file.html, &["\"Eva Müller\"", "\"Müller & Söhne\",\"\",\"Stalls B 2"]);

    // The dashboard and the analytics both leave the holds out of the seats on sale.
    let seats = world.actual_seats(&showtime);
    let parts = seats["areas"].as_object().unwrap().values().chain([&seats["counts"]]);
    let for_sale: u64 = parts.flat_map(|part| [&part["available"], &part["sold"]]).filter_map(Value::as_u64).sum();
    for tab in ["", "/figures"] {
        let page = office.open(&format!("/organiser/showtimes/{showtime}{tab}")).await;
        assert!(page.contains(&format!("of {for_sale} on sale<")), "{}", page.html);
    }
}

#[tokio::test(start_paused = true)]
async fn guests_are_listed_by_last_name_and_wheelchairs_are_marked() {
    let world = World::new().with_public_url(ORIGIN);
    let mut venue = venue();
    venue["plan"]["zones"][0]["rows"][0]["seats"][0]["x-vestibule"]["wheelchair"] = json!(true);
    let mut sale = on_sale();
    sale["accessibleOpensHours"] = Value::Null;
    let showtime = world.showtime_in(venue, sale).await;
    for (seat, name) in [("Stalls-B-1", "Ann Young"), ("Stalls-A-1", "Zoë Abel"), ("Circle-A-1", "Öztürk, Ayşe")] {
        buy(&world, &showtime, json!({"seats": [seat]}), name).await;
    }
    let mut office = signed_in(&world, "Theatre Royal").await;
    let page = office.open(&format!("/organiser/showtimes/{showtime}/guests")).await;
    assert_in_order(&page.html, &["Zoë <b>Abel</b>", "1 wheelchair space", "<b>Öztürk</b>, Ayşe", "Ann <b>Young</b>"]);
    assert_eq!(page.html.matches("wheelchair space").count(), 1);
    assert!(office.open("/organiser/orders?q=young+ann").await.contains("Ann Young"));

    let token = world.organizer().await;
    let file = world.get(&format!("/showtimes/{showtime}/guests?format=csv")).token(&token);
    let file = file.header("accept-language", "de").send().await;
    assert_eq!(file.header("content-disposition"), "attachment; filename=\"gasteliste-hamlet-2026-12-24-1830.csv\"");
    assert!(String::from_utf8_lossy(&file.body).lines().nth(1).unwrap().contains(";\"Abel\";1;"));
}

#[tokio::test(start_paused = true)]
async fn order_shows_refund_reason_and_detects_concurrent_refund() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(on_sale()).await;
    let order = buy(&world, &showtime, json!({"seats": ["Stalls-B-1", "Stalls-B-2"]}), "Ann Byrne").await;
    let path = format!("/organiser/orders/{order}");
    let refund = format!("{path}/refund");
    let ticked = [("seat", "Stalls-B-1"), ("reason", "Kind <krank>")];
    let mut colleagues = Vec::new();
    for _ in 0..3 {
        let mut colleague = signed_in(&world, "Theatre Royal").await;
        colleague.open(&path).await;
        colleagues.push(colleague);
    }
    let [first, asked, late] = &mut colleagues[..] else { unreachable!() };
    first.submit(&refund, &ticked).await;
    asked.submit(&refund, &ticked).await;
    assert!(first.submit(&refund, &[]).await.contains("We’ve issued the refund"));
    for page in [asked.submit(&refund, &[]).await, late.submit(&refund, &[("part", "whole")]).await] {
        assert!(page.contains("Nothing was refunded twice") && !page.contains("try again"), "{}", page.html);
    }

    first.submit(&format!("{path}/address"), &[("email", "ann@example.org"), ("name", "Ann Byrne")]).await;
    world.cluster.restore(world.cluster.back_up(), 2);
    let page = first.open(&path).await;
    let history = [
        "Payment of €100 received",
        "Refund of €50 issued",
        "Reason: Kind &lt;krank&gt;",
        "changed from guest@example.org",
    ];
    assert_in_order(&page.html, &history);
    assert!(!page.contains("Name changed") && page.html.matches("issued").count() == 1);
}

#[tokio::test(start_paused = true)]
async fn selection_survives_pagination() {
    let world = World::new().with_public_url(ORIGIN);
    let mut venue = venue();
    venue["areas"][0]["capacity"] = json!(100);
    let showtime = world.showtime_in(venue, on_sale()).await;
    for number in 0..53 {
        buy(&world, &showtime, json!({"area": "Standing", "quantity": 1}), &format!("Guest {number}")).await;
    }
    let mut office = signed_in(&world, "Theatre Royal").await;
    let action = "/organiser/orders/refunds";
    // Besides the hidden fields, a browser submits the ticked checkboxes and the button.
    let value = |rest: &str| rest.split('"').next().unwrap().to_owned();
    let send = async |office: &mut Browser<'_>, html: &str, more: &str| {
        let boxes = html.split("type=\"checkbox\" name=\"order\" value=\"").skip(1);
        let ticked = boxes.filter(|rest| rest.split('>').next().unwrap().contains(" checked")).map(value);
        let body = ticked.fold(office.fill(action, &[]), |body, order| format!("{body}&order={order}"));
        office.send("POST", action, format!("{body}&{more}")).await.html.clone()
    };
    let html = office.open("/organiser/orders").await.html.clone();
    let html = send(&mut office, &html, "tick=all").await;
    assert_eq!(html.matches(" checked").count(), 50);
    let next = value(html.split_once("name=\"more\" value=\"").unwrap().1);
    let html = send(&mut office, &html, &format!("more={next}")).await;
    assert!(html.contains("50 orders are selected on other pages") && !html.contains(" checked"), "{html}");
    let html = send(&mut office, &html, "tick=all").await;
    let html = send(&mut office, &html, "reason=flood").await;
    assert!(html.contains("€1,325"), "{html}");
    assert_eq!(office.submit(action, &[]).await.html.matches("refund issued").count(), 53);
}

#[tokio::test(start_paused = true)]
async fn adding_date_fields_preserves_input() {
    let world = World::new().with_public_url(ORIGIN);
    let mut office = signed_in(&world, "Theatre Royal").await;
    office.open("/organiser/new").await;
    assert!(office.submit("/organiser/new", &[("later", "1")]).await.contains(">Drafts</a>"));
    office.open("/organiser/new").await;
    let page = office.submit("/organiser/new", &[("date", "2027-03-01T19:30"), ("add", "1")]).await;
    assert_eq!((page.status, page.html.matches("name=\"date\"").count()), (200, 7));
    assert!(page.contains("2027-03-01T19:30"));
    let page = office.submit("/organiser/new", &[("description", "Three acts"), ("later", "1")]).await;
    let draft = page.link("/organiser/drafts/");
    assert!(office.open(&draft).await.contains("Three acts"));
}

#[tokio::test(start_paused = true)]
async fn limits_are_set_for_all_dates_of_a_show_at_once() {
    let world = World::new().with_public_url(ORIGIN);
    let first = world.showtime(on_sale()).await;
    let apart = world.showtime(on_sale()).await;
    let token = world.organizer().await;
    let see = async |id: &str| world.get(&format!("/showtimes/{id}")).token(&token).send().await.expect(StatusCode::OK);
    let known = see(&first).await;
    let body = json!({
        "eventId": known["eventId"],
        "venueId": known["venueId"],
        "startsAt": "2026-12-25T19:30:00+01:00",
        "prices": {"Stalls": eur(5_000), "Circle": eur(2_500)},
        "sale": on_sale(),
    });
    let second = world.post("/showtimes").token(&token).json(body).send().await.expect(StatusCode::CREATED);
    let second = second["showtimeId"].as_str().unwrap();
    let mut office = signed_in(&world, "Theatre Royal").await;
    let mut limits = async |all: &str| {
        let path = format!("/organiser/showtimes/{first}/sale");
        assert!(office.open(&path).await.contains("preview this for the other upcoming date"));
        let page = office.submit(&path, &[("seats", "28"), ("minutes", "20"), ("all", all)]).await;
        assert!(page.contains("saved"), "{}", page.html);
        if !all.is_empty() {
            office.submit_ticked(&path.replace("/sale", "/dates")).await;
        }
        let mut limits = Vec::new();
        for id in [&first, second, &apart] {
            limits.push(see(id).await["sale"]["maxSeatsPerBuyer"] == 28);
        }
        limits
    };
    assert_eq!(limits("").await, [true, false, false]);
    assert_eq!(limits("1").await, [true, true, false]);
}

#[tokio::test(start_paused = true)]
async fn sign_in_instructions_include_site_url() {
    let world = World::new().with_public_url(ORIGIN);
    for path in ["/organiser", "/sign-in"] {
        let html = Browser::new(&world).open(path).await.html.replace("&#x2f;", "/");
        assert!(html.contains(&format!("--public-url {ORIGIN}<")), "{html}");
    }
}

#[tokio::test(start_paused = true)]
async fn standing_places_are_on_the_live_page() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(on_sale()).await;
    buy(&world, &showtime, json!({"area": "Standing", "quantity": 2}), "Ann").await;
    let mut office = signed_in(&world, "Theatre Royal").await;
    assert!(office.open(&format!("/organiser/showtimes/{showtime}")).await.contains("2 sold or reserved, 3 available"));
}
