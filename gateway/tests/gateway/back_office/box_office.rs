//! Organisers find orders, and help their buyers.

use crate::support;
use crate::support::World;
use crate::support::browser::{Browser, ORIGIN};
use crate::support::checkout::buy_as;
use expect_test::expect;
use http::StatusCode;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::time::Duration;

/// A sale without a queue that opens immediately.
fn on_sale() -> Value {
    json!({"method": "passthrough", "opensAt": "2026-11-20T09:00:00Z"})
}

/// A browser signed in as staff of an organisation.
async fn signed_in<'a>(world: &'a World, organisation: &str) -> Browser<'a> {
    let link = world.gateway.sign_in_link(organisation, Duration::from_secs(600)).await.unwrap();
    let path = link.strip_prefix(ORIGIN).unwrap().to_owned();
    let mut browser = Browser::new(world);
    browser.open(&path).await;
    browser.submit(&path, &[]).await.expect(200, "evenings");
    browser
}

/// Buys seats or places. Returns the order's id.
async fn buy(world: &World, showtime: &str, wish: Value, email: &str) -> String {
    buy_as(world, showtime, wish, json!({"email": email})).await
}

/// Searches orders. Returns their email addresses and the cursor of the next page.
async fn find(world: &World, token: &str, query: &str) -> (Vec<String>, Value) {
    let found = world.get(&format!("/orders?{query}")).token(token).send().await.expect(StatusCode::OK);
    let emails = found["items"].as_array().unwrap().iter().map(|order| order["email"].as_str().unwrap().to_owned());
    (emails.collect(), found["nextCursor"].clone())
}

#[tokio::test(start_paused = true)]
async fn order_search_matches_buyer_details() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(on_sale()).await;
    let other = world.showtime(on_sale()).await;
    let ann = buy(&world, &showtime, json!({"seats": ["Stalls-A-1", "Stalls-A-2"]}), "Ann.Byrne@example.org").await;
    buy(&world, &showtime, json!({"area": "Standing", "quantity": 2}), "bob@example.org").await;
    buy(&world, &other, json!({"seats": ["Stalls-A-1"]}), "cat@example.org").await;
    let own = world.organizer().await;
    let number = ann.strip_prefix("order_").unwrap();
    for (query, found) in [
        (String::new(), vec!["cat@example.org", "bob@example.org", "Ann.Byrne@example.org"]),
        ("q=byrne".to_owned(), vec!["Ann.Byrne@example.org"]),
        ("q=stalls+a+2".to_owned(), vec!["Ann.Byrne@example.org"]),
        ("q=Stalls-A-1".to_owned(), vec!["cat@example.org", "Ann.Byrne@example.org"]),
        (format!("q=Stalls-A-1&showtimeId={showtime}"), vec!["Ann.Byrne@example.org"]),
        (format!("q={ann}"), vec!["Ann.Byrne@example.org"]),
        (format!("q={}", number.to_uppercase()), vec!["Ann.Byrne@example.org"]),
        (format!("q={ann}&showtimeId={other}"), vec![]),
        (format!("showtimeId={other}&state=completed"), vec!["cat@example.org"]),
        ("state=canceled".to_owned(), vec![]),
        ("q=nobody".to_owned(), vec![]),
    ] {
        let (mut emails, next) = find(&world, &own, &query).await;
        let mut found = found;
        emails.sort();
        found.sort_unstable();
        assert_eq!((emails, next), (found.into_iter().map(str::to_owned).collect(), Value::Null), "{query}");
    }
    for (query, field) in
        [("state=lost", "state"), ("limit=0", "limit"), ("cursor=7", "cursor"), ("showtimeId=x", "showtimeId")]
    {
        let problem =
            world.get(&format!("/orders?{query}")).token(&own).send().await.expect_problem(400, "malformed_request");
        assert_eq!(problem["field"], field);
    }

    // Another organisation cannot find these orders with any query.
    let opera = world.gateway.organizer_token("Opera").await.unwrap().token;
    for query in [String::new(), "q=byrne".to_owned(), format!("q={ann}"), "q=Stalls-A-1".to_owned()] {
        assert_eq!(find(&world, &opera, &query).await, (vec![], Value::Null), "{query}");
    }
    let theirs = world.get(&format!("/orders?showtimeId={showtime}")).token(&opera).send().await;
    theirs.expect_problem(403, "wrong_organisation");
    for (method, call) in [("PATCH", ""), ("POST", "/link")] {
        let call = world.call(method, &format!("/orders/{ann}{call}")).token(&opera);
        let call = if method == "PATCH" { call.json(json!({"email": "evil@example.org"})) } else { call };
        call.send().await.expect_problem(404, "no_such_order");
    }
}

#[tokio::test(start_paused = true)]
async fn pagination_lists_each_order_once() {
    let world = World::new().with_public_url(ORIGIN);
    let mut organisation = support::venue();
    organisation["areas"][0]["capacity"] = 2_000.into();
    // Showtimes alternate between groups: these two are in different ones.
    let first = world.showtime_in(organisation.clone(), on_sale()).await;
    let second = world.showtime_in(organisation, on_sale()).await;
    for number in 0..60 {
        let showtime = if number % 3 == 0 { &first } else { &second };
        buy(&world, showtime, json!({"area": "Standing", "quantity": 1}), &format!("b{number:02}@example.org")).await;
        world.jump(Duration::from_secs(1));
    }
    let own = world.organizer().await;
    let mut seen = Vec::new();
    let mut cursor = String::new();
    loop {
        let (emails, next) = find(&world, &own, &format!("limit=7{cursor}")).await;
        assert!(emails.len() == 7 || next == Value::Null);
        seen.extend(emails);
        // New orders do not move the others between pages.
        buy(&world, &first, json!({"area": "Standing", "quantity": 1}), &format!("late{}@example.org", seen.len()))
            .await;
        match next.as_str() {
            Some(next) => cursor = format!("&cursor={next}"),
            None => break,
        }
    }
    let wanted: Vec<String> = (0..60).rev().map(|number| format!("b{number:02}@example.org")).collect();
    assert_eq!(seen, wanted);
}

#[tokio::test(start_paused = true)]
async fn box_office_refunds_seat_changes_email_and_shares_link() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(on_sale()).await;
    let id = buy(&world, &showtime, json!({"seats": ["Stalls-A-1", "Stalls-A-2"]}), "ann&lt@example.org").await;
    let mut office = signed_in(&world, "Theatre Royal").await;
    office.open("/organiser/orders?q=ann").await;
    assert!(office.page.contains("Stalls A 1, 2"), "{}", office.page.html);
    assert!(office.page.html.contains("ann&amp;lt@") && !office.page.html.contains("ann&lt@"));
    let path = format!("/organiser/orders/{id}");
    assert_eq!(office.open(&path).await.status, 200);

    // Refunds one seat, and takes it back.
    let own = world.organizer().await;
    office.submit(&format!("{path}/refund"), &[]).await;
    assert!(
        office.page.status == 422 && office.page.contains("You haven’t selected anything."),
        "{}",
        office.page.html
    );
    office.submit(&format!("{path}/refund"), &[("seat", "Stalls-A-1"), ("reason", "ill")]).await;
    // Refunds cannot be undone, so they need confirmation.
    for text in ["Confirm refund", "€50", "Stalls A 1"] {
        assert!(office.page.contains(text), "{text}: {}", office.page.html);
    }
    let due = world.get(&format!("/orders/{id}")).token(&own).send().await.expect(StatusCode::OK);
    assert_eq!(due["refundDue"]["amount"], 0);
    office.submit(&format!("{path}/refund"), &[]).await;
    assert!(
        office.page.contains("We’ve issued the refund.") && office.page.contains("Tickets cancelled: Stalls A 1"),
        "{}",
        office.page.html
    );
    office.submit(&format!("{path}/refund"), &[("seat", "Stalls-A-2"), ("keep", "1")]).await;
    office.submit(&format!("{path}/refund"), &[]).await;
    assert!(
        office.page.contains("value=\"Stalls-A-2\"")
            || office.page.contains("row A, seat 2")
            || office.page.contains("seat\u{a0}2")
    );
    let order = world.get(&format!("/orders/{id}")).token(&own).send().await.expect(StatusCode::OK);
    assert_eq!(order["seats"].as_array().unwrap().len(), 1, "the buyer keeps the second seat");
    let back = order["refundDue"]["amount"].as_i64().unwrap() + order["refunded"]["amount"].as_i64().unwrap();
    assert_eq!(back, 10_000);

    // Seats and places can be refunded together.
    let wish = json!({"area": "Standing", "quantity": 3});
    let standing = buy(&world, &showtime, wish, "bob@example.org").await;
    let theirs = format!("/organiser/orders/{standing}");
    office.open(&theirs).await;
    office.submit(&format!("{theirs}/refund"), &[("places", "2")]).await;
    office.submit(&format!("{theirs}/refund"), &[]).await;
    assert!(office.page.contains("Tickets cancelled: Standing × 2"), "{}", office.page.html);
    office.open(&path).await;

    office.submit(&format!("{path}/address"), &[("email", "ann.example.org")]).await;
    assert!(
        office.page.status == 422 && office.page.contains("This email address is missing an @."),
        "{}",
        office.page.html
    );
    office.submit(&format!("{path}/address"), &[("email", " ann@example.org ")]).await;
    assert!(office.page.contains("We’ve replaced the ticket link"));
    assert_eq!(find(&world, &own, "q=ann@").await.0, ["ann@example.org"]);

    // The link opens the tickets on a new device, and nothing else.
    let link = office.open(&format!("{path}?link=1")).await.link(&format!("{ORIGIN}/t/"));
    let link = link.strip_prefix(ORIGIN).unwrap();
    let mut phone = Browser::new(&world);
    assert_eq!(phone.open(&format!("/orders/{id}")).await.status, 404);
    phone.open(link).await.expect(200, "paid");
    // The order can be found by the number printed on its tickets.
    assert!(phone.page.contains("1-0001"));
    assert_eq!(find(&world, &own, "q=1-0001").await.0, ["ann@example.org"]);
    assert!(find(&world, &own, "q=555-0001").await.0.is_empty());
    assert!(phone.open("/organiser/orders").await.status == 401);
}

#[tokio::test(start_paused = true)]
async fn bulk_refund_reports_result_per_order() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(on_sale()).await;
    let mut ids = Vec::new();
    for number in 1..=3 {
        let wish = json!({"seats": [format!("Stalls-A-{number}")]});
        ids.push(buy(&world, &showtime, wish, &format!("b{number}@example.org")).await);
    }
    let own = world.organizer().await;
    let back =
        world.post(&format!("/orders/{}/refunds", ids[1])).token(&own).key("refund").json(json!({"reason": "ill"}));
    back.send().await.expect(StatusCode::ACCEPTED);
    let mut office = signed_in(&world, "Theatre Royal").await;
    office.open("/organiser/orders").await;
    let ticked: Vec<(&str, &str)> =
        ids.iter().map(|id| ("order", id.as_str())).chain([("reason", "no show")]).collect();
    office.submit("/organiser/orders/refunds", &[]).await;
    assert!(
        office.page.status == 422 && office.page.contains("You haven’t selected anything."),
        "{}",
        office.page.html
    );
    office.submit("/organiser/orders/refunds", &ticked).await;
    for text in ["b1@example.org", "€100", "Nothing to refund"] {
        assert!(office.page.contains(text), "{text}: {}", office.page.html);
    }
    let orders = world.get("/orders?state=completed").token(&own).send().await.expect(StatusCode::OK);
    assert_eq!(orders["items"].as_array().unwrap().len(), 2, "nothing is refunded before the confirmation");
    let body = office.fill("/organiser/orders/refunds", &[]);
    // A double click is one request.
    for _ in 0..2 {
        office.send("POST", "/organiser/orders/refunds", body.clone()).await;
        assert_eq!(office.page.html.matches("refund issued").count(), 2, "{}", office.page.html);
        assert_eq!(office.page.html.matches("already refunded").count(), 1);
    }
    let orders = world.get("/orders").token(&own).send().await.expect(StatusCode::OK);
    let due = orders["items"].as_array().unwrap().iter();
    let due =
        due.map(|order| order["refundDue"]["amount"].as_i64().unwrap() + order["refunded"]["amount"].as_i64().unwrap());
    assert_eq!(due.collect::<Vec<_>>(), [5_000; 3]);
    let states: BTreeSet<&str> =
        orders["items"].as_array().unwrap().iter().map(|order| order["state"].as_str().unwrap()).collect();
    assert!(!states.contains("completed"), "{states:?}");
}

/// Downloads a spreadsheet export.
async fn file(world: &World, token: &str, path: &str) -> Vec<u8> {
    let answer = world.get(path).token(token).send().await;
    assert_eq!(answer.status, StatusCode::OK, "{}", String::from_utf8_lossy(&answer.body));
    assert!(answer.header("content-disposition").starts_with("attachment; filename=\""));
    assert_eq!(answer.header("x-content-type-options"), "nosniff");
    answer.body.to_vec()
}

#[tokio::test(start_paused = true)]
async fn sales_are_reported_by_category_day_and_channel() {
    let world = World::new().with_public_url(ORIGIN);
    let mut organisation = support::venue();
    organisation["timeZone"] = "Australia/Sydney".into();
    let showtime = world.showtime_in(organisation, on_sale()).await;
    let own = world.organizer().await;
    let block = json!({"seats": ["Stalls-B-1", "Stalls-B-2"], "reason": "=critics", "channel": "@press"});
    world.post(&format!("/showtimes/{showtime}/blocks")).token(&own).json(block).send().await.expect(StatusCode::OK);
    buy(&world, &showtime, json!({"seats": ["Stalls-A-1", "Circle-A-1"]}), "=cmd|evil!A1@example.org").await;
    let code = world.post(&format!("/showtimes/{showtime}/channels/@press/codes")).token(&own).send().await;
    let code = code.expect(StatusCode::CREATED)["code"].clone();
    // Six hours later it is the next day in Sydney, but not in London.
    world.advance(Duration::from_secs(6 * 3_600)).await;
    buy(&world, &showtime, json!({"seats": ["Stalls-B-1"], "code": code}), "+49@example.org").await;

    let sales = world.get(&format!("/showtimes/{showtime}/sales")).token(&own).send().await.expect(StatusCode::OK);
    let line = |day: &str, channel: Value, category: &str, amount| json!({"day": day, "channel": channel, "category": category, "quantity": 1, "revenue": support::eur(amount)});
    let wanted = json!([
        line("2026-11-20", Value::Null, "Stalls", 5_000),
        line("2026-11-20", Value::Null, "Circle", 2_500),
        line("2026-11-21", "@press".into(), "Stalls", 5_000),
    ]);
    assert_eq!(sales["items"], wanted);
    let csv = file(&world, &own, &format!("/showtimes/{showtime}/sales?format=csv")).await;
    let csv = String::from_utf8(csv).unwrap();
    assert!(csv.contains(r#""2026-11-21","'@press","Stalls",1,50.00,0.00,"EUR",50.00,"#), "{csv}");

    // Formula injection: buyer input never becomes a formula, in either format.
    let csv = file(&world, &own, &format!("/showtimes/{showtime}/guests?format=csv")).await;
    let csv = String::from_utf8(csv).unwrap();
    let cells = csv.trim_start_matches('\u{feff}').split(['\n', ',']).map(|cell| cell.trim_start_matches('"'));
    assert!(cells.clone().all(|cell| !cell.starts_with(['=', '+', '-', '@'])), "{csv}");
    assert!(csv.contains("'=cmd|") && csv.contains(r#""'+49@example.org","Stalls B 1",1,"order_"#), "{csv}");
    let xlsx = file(&world, &own, &format!("/showtimes/{showtime}/guests?includeBlocks=true&format=xlsx")).await;
    let mut book: calamine::Xlsx<_> = calamine::open_workbook_from_rs(std::io::Cursor::new(xlsx)).unwrap();
    let sheet = calamine::Reader::worksheet_range_at(&mut book, 0).unwrap().unwrap();
    let first: Vec<_> = sheet.rows().skip(1).take(2).map(|row| row[1].clone()).collect();
    let text = |text: &str| calamine::Data::String(text.to_owned());
    assert_eq!(first, [text("+49@example.org"), text("=cmd|evil!A1@example.org")]);
    assert_eq!(sheet.rows().nth(3).unwrap()[0], text("=critics"), "the hold follows the orders");
    assert!(calamine::Reader::worksheet_formula(&mut book, "Sheet1").unwrap().is_empty());

    let mut office = signed_in(&world, "Theatre Royal").await;
    let path = format!("/organiser/showtimes/{showtime}");
    assert_eq!(office.open(&format!("{path}/report")).await.status, 200);
    for text in ["Saturday 21 November", "@press", "€125"] {
        assert!(office.page.contains(text), "{text}: {}", office.page.html);
    }
    assert_eq!(office.open(&format!("{path}/guests")).await.status, 200);
    assert!(office.page.contains("Stalls A 1") && office.page.contains("h0"), "{}", office.page.html);
    let bad = world.get(&format!("/showtimes/{showtime}/sales?format=pdf")).token(&own).send().await;
    bad.expect_problem(400, "malformed_request");
}

#[tokio::test(start_paused = true)]
async fn exports_match_page_and_are_localised() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(on_sale()).await;
    let own = world.organizer().await;
    let id = buy(&world, &showtime, json!({"seats": ["Stalls-A-1", "Stalls-A-2"]}), "ann@example.org").await;
    let back = world.post(&format!("/orders/{id}/refunds")).token(&own).key("refund");
    back.json(json!({"seats": ["Stalls-A-2"], "reason": "ill"})).send().await.expect(StatusCode::ACCEPTED);
    let read = async |language: &str| {
        let path = format!("/showtimes/{showtime}/sales?format=csv");
        let answer = world.get(&path).token(&own).header("accept-language", language).send().await;
        String::from_utf8(answer.body.to_vec()).unwrap().trim_start_matches('\u{feff}').replace('\r', "")
    };
    expect![[r#"
        "Day","Allocation","Price band","Seats","Gross sales","Refunded","Currency","Net sales","Order","Type","Refund due","Unallocated","Order number","Ticket type","Promo code","Written off","Chargebacks","Recorded on"
        "2026-11-20","General sale","Stalls",2,100.00,0.00,"EUR",100.00,"order_0008000000001","Sale",0.00,0.00,"1-0001","","",0.00,0.00,"2026-11-20"
        "2026-11-20","General sale","Stalls",-1,0.00,0.00,"EUR",-50.00,"order_0008000000001","Refund pending",50.00,0.00,"1-0001","","",0.00,0.00,"2026-11-20"
    "#]]
    .assert_eq(&read("en").await);
    let german = read("de-AT,en;q=0.5").await;
    assert!(german.starts_with(r#""Tag";"Kontingent";"Preisgruppe";"Plätze""#), "{german}");
    assert!(german.contains("Freier Verkauf"), "{german}");
    let sales = world.get(&format!("/showtimes/{showtime}/sales")).token(&own).send().await.expect(StatusCode::OK);
    assert_eq!(sales["returned"], json!([{"day": "2026-11-20", "channel": null, "amount": support::eur(5_000)}]));
}

#[tokio::test(start_paused = true)]
async fn order_records_buyer_name() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(on_sale()).await;
    let own = world.organizer().await;
    let order = async |seat: &str, name: &str| {
        let guest = world.guest().await;
        let hold = world.post(&format!("/showtimes/{showtime}/holds")).token(&guest).key("hold");
        let hold = hold.json(json!({"seats": [seat]})).send().await.expect(StatusCode::CREATED);
        let order = world.post("/orders").token(&guest).key("order");
        let body = json!({"holdId": hold["holdId"], "email": "a@example.org", "name": name});
        (order.json(body).send().await, guest)
    };
    for name in ["", " \u{200b}", "Ann\nByrne", "Ann\u{202e}", &"x".repeat(201)] {
        let problem = order(if name.is_empty() { "Stalls-A-1" } else { "Stalls-B-1" }, name).await.0;
        if problem.status != StatusCode::CONFLICT {
            assert_eq!(problem.expect_problem(422, "out_of_bounds")["field"], "name", "{name:?}");
        }
        world.advance(Duration::from_secs(400)).await;
    }
    let (placed, ann) = order("Stalls-A-2", " =Siobhán <b>Byrne ").await;
    let placed = placed.expect(StatusCode::CREATED);
    let id = placed["orderId"].as_str().unwrap();
    let pay = world.post(&format!("/orders/{id}/payments")).token(&ann).key("pay");
    let paid = pay.json(json!({"method": {"type": "card", "token": "tok_ok"}})).send().await.expect(StatusCode::OK);
    let seen = world.get(&format!("/orders/{id}")).token(&ann).send().await.expect(StatusCode::OK);
    let found = world.get("/orders?q=SIOBHAN").token(&own).send().await.expect(StatusCode::OK);
    let passes = world.get(&format!("/orders/{id}/passes")).token(&ann).send().await.expect(StatusCode::OK);
    let guests = world.get(&format!("/showtimes/{showtime}/guests")).token(&own).send().await.expect(StatusCode::OK);
    for name in [
        &placed["name"],
        &paid["order"]["name"],
        &seen["name"],
        &found["items"][0]["name"],
        &passes["items"][0]["holder"],
        &guests["items"][0]["name"],
    ] {
        assert_eq!(name, "=Siobhán <b>Byrne");
    }
    let csv = String::from_utf8(file(&world, &own, &format!("/showtimes/{showtime}/guests?format=csv")).await).unwrap();
    assert!(csv.contains(r#""'=Siobhán <b>Byrne","a@example.org""#), "{csv}");
    let mut office = signed_in(&world, "Theatre Royal").await;
    for path in [
        "/organiser/orders?q=byrne",
        &format!("/organiser/orders/{id}"),
        &format!("/organiser/showtimes/{showtime}/guests"),
    ] {
        office.open(path).await;
        assert!(
            office.page.contains("=Siobhán ") && office.page.contains("&lt;b&gt;Byrne"),
            "{path}: {}",
            office.page.html
        );
    }

    let path = format!("/organiser/orders/{id}");
    office.open(&path).await;
    office.submit(&format!("{path}/address"), &[("email", "a@example.org"), ("name", "Ann O\u{2019}Byrne")]).await;
    assert!(
        office.page.contains("We’ve updated the order.") && office.page.contains("Ann O\u{2019}Byrne"),
        "{}",
        office.page.html
    );
    assert_eq!(find(&world, &own, "q=o'byrne").await.0, ["a@example.org"]);
    let change = |body: Value| world.call("PATCH", &format!("/orders/{id}")).token(&own).json(body);
    assert_eq!(change(json!({"name": "Ann"})).send().await.expect(StatusCode::OK)["name"], "Ann");
    change(json!({})).send().await.expect_problem(400, "malformed_request");
    change(json!({"email": "b@example.org", "name": "\u{7}"})).send().await.expect_problem(422, "out_of_bounds");
    assert_eq!(find(&world, &own, "q=ann").await.0, ["a@example.org"], "nothing changed");
}

#[tokio::test(start_paused = true)]
async fn get_of_form_url_redirects_to_its_page() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(on_sale()).await;
    let id = buy(&world, &showtime, json!({"seats": ["Stalls-A-1"]}), "ann@example.org").await;
    let mut office = signed_in(&world, "Theatre Royal").await;
    let order = format!("/organiser/orders/{id}");
    let show = format!("/organiser/showtimes/{showtime}");
    for (form, page) in [
        (format!("{order}/refund"), &*order),
        (format!("{order}/address?key=1"), &order),
        (format!("{order}/link"), &order),
        ("/organiser/orders/refunds".to_owned(), "/organiser/orders"),
        (format!("{show}/pace"), &show),
        (format!("{show}/seats/release"), &format!("{show}/seats")),
        ("/organiser/sign-out".to_owned(), "/organiser"),
    ] {
        assert_eq!(office.open(&form).await.status, 200, "{form}");
        assert_eq!(office.path, page);
    }
    let call = world.plain("GET", &format!("{order}/refund")).send().await;
    call.expect_problem(405, "method_not_allowed");
}

#[tokio::test(start_paused = true)]
async fn seats_are_blocked_from_text_input() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(on_sale()).await;
    let mut office = signed_in(&world, "Theatre Royal").await;
    let path = format!("/organiser/showtimes/{showtime}/seats");
    assert_eq!(office.open(&path).await.status, 200);
    let state = || {
        let states = world.actual_seats(&showtime)["states"].clone();
        let blocked = states.as_object().unwrap().iter().filter(|(_, state)| *state == "blocked");
        blocked.map(|(seat, _)| seat.clone()).collect::<Vec<_>>().join(" ")
    };
    let keep = [("words", "Stalls A\r\ncircle a 2-3"), ("reason", "<b>critics"), ("channel", "press"), ("do", "keep")];
    office.submit(&path, &keep).await;
    assert!(office.page.contains("The seats are now on hold."), "{}", office.page.html);
    assert!(
        office.page.contains("Stalls A 1–3; Circle A 2, 3") && !office.page.contains("<b>critics"),
        "{}",
        office.page.html
    );
    assert_eq!(state(), "Circle-A-2 Circle-A-3 Stalls-A-1 Stalls-A-2 Stalls-A-3");

    office.submit(&path, &[("words", "Stalls Z"), ("reason", "typo"), ("do", "keep")]).await;
    assert!(office.page.status == 422 && office.page.contains("<bdi>Stalls Z</bdi>"), "{}", office.page.html);
    assert!(office.page.contains("value=\"typo\""), "what was typed stays");
    office.submit(&path, &[("words", "Stalls A 1"), ("do", "release")]).await;
    assert_eq!(state(), "Circle-A-2 Circle-A-3 Stalls-A-2 Stalls-A-3");

    office.submit(&format!("{path}/code"), &[]).await;
    let link = office.page.link(&format!("{ORIGIN}/showtimes/"));
    let mut critic = Browser::new(&world);
    assert!(
        critic.open(link.strip_prefix(ORIGIN).unwrap()).await.contains("This code opens") || critic.page.status == 200
    );
    office.open(&path).await;
    office.submit(&format!("{path}/release"), &[]).await;
    assert!(office.page.contains("No seats are on hold."), "{}", office.page.html);
    assert_eq!(state(), "");
}

#[tokio::test(start_paused = true)]
async fn unblocking_seats_can_be_undone() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(on_sale()).await;
    let mut office = signed_in(&world, "Theatre Royal").await;
    let path = format!("/organiser/showtimes/{showtime}/seats");
    office.open(&path).await;
    let keep = [("words", "Stalls A"), ("reason", "critics"), ("channel", "press"), ("do", "keep")];
    office.submit(&path, &keep).await;
    office.submit(&format!("{path}/release"), &[]).await;
    assert!(office.page.contains("The seats are back on sale."), "{}", office.page.html);
    buy(&world, &showtime, json!({"seats": ["Stalls-A-2"]}), "ann@example.org").await;
    // The first form is the "Undo" button.
    office.submit(&path, &[("do", "keep")]).await;
    assert_eq!(office.page.status, 200);
    assert!(office.page.contains("Already sold or in a basket: Stalls A 2."), "{}", office.page.html);
    let blocks = world.get(&format!("/showtimes/{showtime}/blocks")).token(&world.organizer().await).send().await;
    let kept = json!({"reason": "critics", "channel": "press", "seats": ["Stalls-A-1", "Stalls-A-3"]});
    assert_eq!(blocks.expect(StatusCode::OK)["items"], json!([kept]));

    // Repeat through the JSON API.
    let block = async |key: &str, only_free: bool| {
        let body = json!({"seats": ["Stalls-A-2", "Circle-A-1"], "reason": "camera", "onlyFree": only_free});
        let call = world.post(&format!("/showtimes/{showtime}/blocks")).token(&world.organizer().await).key(key);
        call.json(body).send().await
    };
    block("1", false).await.expect_problem(409, "seats_unavailable");
    let kept = block("2", true).await.expect(StatusCode::OK);
    assert_eq!(kept, json!({"seats": ["Circle-A-1"], "taken": ["Stalls-A-2"]}));
}

#[tokio::test(start_paused = true)]
async fn guests_with_same_email_share_purchase_limit() {
    let world = World::new().with_public_url(ORIGIN);
    let mut sale = on_sale();
    sale["maxSeatsPerBuyer"] = json!(2);
    sale["limitByAddress"] = json!(true);
    let showtime = world.showtime(sale).await;
    buy(&world, &showtime, json!({"seats": ["Stalls-A-1", "Stalls-A-2"]}), "home@example.org").await;
    let order = async |seat: &str| {
        let guest = world.guest().await;
        let hold = world.post(&format!("/showtimes/{showtime}/holds")).token(&guest).key("hold");
        let hold = hold.json(json!({"seats": [seat]})).send().await.expect(StatusCode::CREATED);
        let order = world.post("/orders").token(&guest).key("order");
        order.json(json!({"holdId": hold["holdId"], "email": "Home+2@example.org"})).send().await
    };
    let refused = order("Stalls-A-3").await.expect_problem(422, "address_limit");
    assert_eq!((&refused["max"], &refused["taken"]), (&json!(2), &json!(2)));

    // The organiser disables the limit on the settings page.
    let path = format!("/organiser/showtimes/{showtime}/sale");
    let shown =
        async || world.get(&format!("/showtimes/{showtime}")).send().await.expect(StatusCode::OK)["sale"].clone();
    assert_eq!(shown().await["limitByAddress"], true);
    let mut office = signed_in(&world, "Theatre Royal").await;
    office.open(&path).await;
    assert!(office.page.contains("across all orders with the same email address"), "{}", office.page.html);
    office.submit(&format!("{path}/addresses"), &[("count", "no")]).await;
    assert!(office.page.status == 200 && office.page.contains("can buy more with the same"), "{}", office.page.html);
    assert_eq!(shown().await["limitByAddress"], false);
    order("Circle-A-1").await.expect(StatusCode::CREATED);
}

/// A venue ten times the size of a theatre: nothing is omitted, and each page links to the next.
#[tokio::test(start_paused = true)]
async fn large_venue_is_reported_completely() {
    let world = World::new().with_public_url(ORIGIN);
    world.cluster.audits.store(false, std::sync::atomic::Ordering::SeqCst);
    let mut organisation = support::venue();
    organisation["areas"][0]["capacity"] = 12_000.into();
    let sale = json!({
        "method": "passthrough", "opensAt": "2026-11-20T09:00:00Z", "maxSeatsPerHold": 10, "maxSeatsPerBuyer": 10,
    });
    let showtime = world.showtime_in(organisation, sale).await;
    for number in 0..1_200 {
        buy(&world, &showtime, json!({"area": "Standing", "quantity": 10}), &format!("b{number}@example.org")).await;
    }
    let own = world.organizer().await;
    let guests = world.get(&format!("/showtimes/{showtime}/guests")).token(&own).send().await.expect(StatusCode::OK);
    assert_eq!((guests["items"].as_array().unwrap().len(), &guests["complete"]), (1_200, &Value::Bool(true)));
    let sales = world.get(&format!("/showtimes/{showtime}/sales")).token(&own).send().await.expect(StatusCode::OK);
    assert_eq!(sales["items"][0]["quantity"], 12_000);
    let mut office = signed_in(&world, "Theatre Royal").await;
    office.open(&format!("/organiser/showtimes/{showtime}/guests")).await;
    assert_eq!(office.page.html.matches("@example.org").count(), 1_200);
    office.open("/organiser/orders").await;
    assert!(office.page.contains("name=\"order\"") && office.page.contains("name=\"more\""), "{}", office.page.html);
}
