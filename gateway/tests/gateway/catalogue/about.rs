//! Event information on pages, and short links to tickets.

use crate::sales::amend::{CACHE_EXPIRY, ORGANISATION, buyer, event_of, open_sale};
use crate::support::World;
use crate::support::browser::{Browser, ORIGIN, signed_in};
use http::StatusCode;
use serde_json::json;
use vestibule_picture::posters::{Motif, draw};

#[tokio::test(start_paused = true)]
async fn short_link_works_in_any_browser_until_replaced() {
    let world = World::new().with_public_url(ORIGIN);
    let other = world.another_gateway().with_public_url(ORIGIN);
    let showtime = open_sale(&world).await;
    let mut laptop = buyer(&world, &showtime, &["Stalls-A-1"]).await;
    let order = laptop.path.clone();
    let link = laptop.page.ticket_link();
    assert_eq!(link.len(), "/t/0000-0000-0000-0000-0000".len());

    let mut phone = Browser::new(&other);
    let spoken = link["/t/".len()..].replace('-', "+").to_lowercase().replace('0', "o");
    phone.open(&format!("/t?code={spoken}")).await.expect(200, "paid");
    assert_eq!(phone.path, link);
    assert!(
        phone.page.contains("Ann Byrne")
            && !phone.page.contains("Reset link")
            && !phone.page.contains("ann@example.org")
    );
    assert!(!phone.open(&format!("{link}?gift=1")).await.contains("Ann Byrne") && !phone.page.contains("€"));
    assert_eq!(phone.open("/tickets").await.ticket_link(), link);
    assert_eq!(phone.open(&order).await.status, 404, "the ticket link does not grant access to the order");
    assert_eq!(phone.send("POST", &format!("{order}/link"), "key=1".to_owned()).await.status, 404);

    laptop.submit(&format!("{order}/link"), &[]).await.expect(200, "paid");
    let new = laptop.page.ticket_link();
    assert!(phone.open(&link).await.contains("has been replaced") && phone.page.status == 410);
    assert!(!phone.open("/tickets").await.contains("Hamlet"));
    phone.open(&new).await.expect(200, "paid");

    // The box office can see the link, and replace it for buyers who have lost their session.
    let mut office = signed_in(&world, ORGANISATION).await;
    assert!(office.open(&format!("/organiser{order}?link=1")).await.contains(&new["/t/".len()..]));
    office.submit(&format!("/organiser{order}/link"), &[("renew", "1")]).await;
    assert_eq!(phone.open(&new).await.status, 410);
    let call = world.get(&format!("{order}/short-link")).token(&world.organizer().await);
    let newest = call.send().await.expect(StatusCode::OK);
    phone.open(newest["url"].as_str().unwrap().strip_prefix(ORIGIN).unwrap()).await.expect(200, "paid");
    let stranger = world.post(&format!("{order}/short-link")).token(&world.guest().await);
    stranger.send().await.expect_problem(404, "no_such_order");
}

#[tokio::test(start_paused = true)]
async fn link_guessing_is_rate_limited_per_ip() {
    let world = World::new().with_public_url(ORIGIN);
    let link = buyer(&world, &open_sale(&world).await, &["Stalls-A-1"]).await.page.ticket_link();
    let world = world.another_gateway().with_public_url(ORIGIN).with_rate_limit(30_000, &[]);
    let open = async |path: &str, from: &str| world.plain("GET", path).from(from).send().await.status.as_u16();
    for guess in 0..20 {
        assert_eq!(open(&format!("/t/0000-0001-0000-0000-{guess:04}"), "203.0.113.9").await, 404);
    }
    assert_eq!([open(&link, "203.0.113.9").await, open("/", "203.0.113.9").await], [429, 200]);
    for _ in 0..30 {
        assert_eq!(open(&link, "198.51.100.4").await, 200);
    }
}

#[tokio::test(start_paused = true)]
async fn link_guessing_behind_an_unnamed_cdn_closes_no_other_link() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = open_sale(&world).await;
    let attacked = buyer(&world, &showtime, &["Stalls-A-1"]).await.page.ticket_link();
    let other = buyer(&world, &showtime, &["Stalls-A-2"]).await.page.ticket_link();
    let world = world.another_gateway_configured(vestibule_gateway::Gateway::with_guess_limits).with_public_url(ORIGIN);
    let open = async |path: &str, from: &str| world.plain("GET", path).from(from).send().await.status.as_u16();
    let cdn = "198.51.100.4";
    let order_part = &attacked[.."/t/0000-0000".len()];
    for guess in 0..20 {
        // Another spelling of the order gains no new quota.
        let separator = "%20".repeat(guess);
        assert_eq!(open(&format!("{order_part}{separator}0000-0000-{guess:04}"), cdn).await, 404);
    }
    for wrong in ["/t/0000-0777-0000-0000-0000", "/t/nonsense"] {
        assert_eq!(open(wrong, cdn).await, 429, "{wrong}");
    }
    assert_eq!(open(&attacked, cdn).await, 429, "the guesser cannot tell the right secret from a wrong one");
    assert_eq!([open(&other, cdn).await, open(&attacked, "203.0.113.9").await], [200, 200]);
}

#[tokio::test(start_paused = true)]
async fn my_tickets_shows_remainder_after_refund() {
    let world = World::new().with_public_url(ORIGIN);
    let mut ann = buyer(&world, &open_sale(&world).await, &["Stalls-A-1", "Stalls-A-2", "Stalls-A-3"]).await;
    let refund = world.post(&format!("{}/refunds", ann.path)).token(&world.organizer().await).key("refund");
    refund.json(json!({"seats": ["Stalls-A-1"], "reason": "ill"})).send().await.expect(StatusCode::ACCEPTED);
    assert!(
        ann.open("/tickets").await.contains("2 tickets, €100") && ann.page.contains("Refund: €50"),
        "{}",
        ann.page.html
    );
}

#[tokio::test(start_paused = true)]
async fn profiles_reach_buyers_as_escaped_text() {
    let world = World::new().with_public_url(ORIGIN);
    let other = world.another_gateway().with_public_url(ORIGIN);
    let showtime = open_sale(&world).await;
    let event = format!("/events/{}", event_of(&other, &showtime).await);
    let page = format!("/organiser/showtimes/{showtime}/about");
    let mut ann = signed_in(&world, ORGANISATION).await;
    let mut bob = signed_in(&world, ORGANISATION).await;
    ann.open(&page).await;
    bob.open(&page).await;
    let send = async |who: &mut Browser<'_>, action: &str, typed: &[(&str, &str)]| {
        let body = who.fill(action, typed);
        who.send("POST", action.split('#').next().unwrap(), body).await.status
    };
    let show_form = format!("{page}/show#show");
    let seller_form = "/organiser/settings/seller#seller";
    let facts = [("lengthMinutes", "165"), ("intervalMinutes", "0"), ("doorsMinutes", "45"), ("ageMin", "12")];
    let show = [("title", "Hamlet"), ("category", "theatre"), ("description", "A \"prince\" <hesitates>.")];
    assert_eq!(send(&mut ann, &show_form, &[&show[..], &facts].concat()).await, 200);
    // Bob's page is stale. Fields that he did not edit keep Ann's values.
    assert_eq!(
        send(&mut bob, &show_form, &[("title", "Hamlet, again"), ("ageMin", ""), ("description", "")]).await,
        200
    );
    let venue = [("name", "The Studio"), ("address", "1 Market Street"), ("timeZone", "Europe/Vienna")];
    let venue_page = ann.page.link("/organiser/settings/venues/");
    ann.open(&venue_page).await;
    assert_eq!(send(&mut ann, &venue_page, &venue).await, 200);
    ann.open("/organiser/settings").await;
    assert_eq!(
        send(&mut ann, seller_form, &[("phone", "020 7946 0000"), ("termsUrl", "javascript:alert(1)")]).await,
        422
    );
    assert!(ann.page.contains("starting with https") && ann.page.contains("value=\"020 7946 0000\""));
    let seller =
        [("phone", "020 7946 0000"), ("termsUrl", "https://theatre.example/terms"), ("returns", "Until a day before.")];
    assert_eq!(send(&mut ann, seller_form, &seller).await, 200);

    world.advance(CACHE_EXPIRY).await;
    let mut visitor = Browser::new(&other);
    let shown = visitor.open(&event).await;
    let wanted = [
        "Hamlet, again",
        "2 hours 45 minutes",
        "12 and over",
        "45 minutes before",
        "The Studio",
        "query=1+Market+Street%2C+London",
        "24 December 2026, 18:30",
        "tel:02079460000",
        ">Terms</a>",
        "Tickets by Theatre Royal",
        "og:description\" content=\"A &quot;prince&quot; &lt;hesitates&gt;.\"",
    ];
    wanted.iter().for_each(|text| assert!(shown.contains(text), "{text}: {}", shown.html));
    assert!(visitor.open("/?lang=de").await.contains("<option value=\"theatre\">Schauspiel</option>"));
    assert!(visitor.open("/?q=studio").await.contains("Hamlet, again"));
    let tickets = buyer(&other, &showtime, &["Stalls-A-1"]).await;
    assert!(
        tickets.page.contains("17:45")
            && tickets.page.contains("The Studio")
            && tickets.page.contains("1 Market Street")
    );
    let about = other.get(&format!("{event}/about")).send().await.expect(StatusCode::OK);
    assert_eq!([&about["ageMin"], &about["seller"]["returns"]], [&json!(12), &json!("Until a day before.")]);

    let stranger = world.gateway.organizer_token("Another organisation").await.unwrap().token;
    let venue = format!("/venues/{}", about["venues"][0]["venueId"].as_str().unwrap());
    for (method, path) in [("PATCH", venue), ("POST", format!("{event}/facts"))] {
        world
            .call(method, &path)
            .token(&stranger)
            .json(json!({}))
            .send()
            .await
            .expect_problem(403, "wrong_organisation");
    }
}

#[tokio::test(start_paused = true)]
async fn image_is_reencoded_and_served_by_every_gateway() {
    let world = World::new().with_public_url(ORIGIN);
    let other = world.another_gateway().with_public_url(ORIGIN);
    let event = format!("/events/{}", event_of(&world, &open_sale(&world).await).await);
    let token = world.organizer().await;
    let upload = |file: Vec<u8>| {
        world
            .post(&format!("{event}/picture"))
            .token(&token)
            .header("content-type", "application/octet-stream")
            .body(file)
    };
    upload(b"<svg onload='alert(1)'/>".to_vec()).send().await.expect_problem(422, "no_picture");
    let file = [draw(Motif::Moon), b"<script>".to_vec()].concat();
    assert_eq!(upload(file).send().await.status, StatusCode::NO_CONTENT);

    let mut visitor = Browser::new(&other);
    let small = visitor.open("/").await.link("/pictures/");
    let large = visitor.open(&event).await.link("/pictures/");
    assert!(small.ends_with("small.jpg") && large.ends_with("large.jpg") && visitor.page.contains("og:image"));
    for (path, len_max) in [(&small, 24 << 10), (&large, 128 << 10)] {
        let answer = other.plain("GET", path).send().await;
        assert_eq!((answer.header("content-type"), answer.header("x-content-type-options")), ("image/jpeg", "nosniff"));
        assert!(answer.header("cache-control").contains("immutable") && answer.body.len() <= len_max);
        assert!(answer.body.ends_with(b"\xff\xd9"), "nothing follows the picture");
    }
    let removed = world.call("DELETE", &format!("{event}/picture")).token(&token).send().await;
    assert_eq!(removed.status, StatusCode::NO_CONTENT);
    world.advance(CACHE_EXPIRY).await;
    assert_eq!(other.plain("GET", &large).send().await.status, StatusCode::NOT_FOUND);
}

#[tokio::test(start_paused = true)]
async fn sold_out_showtime_is_labelled_and_links_onward() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = open_sale(&world).await;
    let token = world.organizer().await;
    let rows = [("Stalls-A", 3), ("Stalls-B", 3), ("Circle-A", 4)];
    let seats: Vec<_> =
        rows.iter().flat_map(|(row, len)| (1..=*len).map(move |seat| format!("{row}-{seat}"))).collect();
    let block = world.post(&format!("/showtimes/{showtime}/blocks")).token(&token);
    assert!(block.json(json!({"seats": seats, "reason": "a school"})).send().await.status.is_success());
    let area = world.call("PATCH", &format!("/showtimes/{showtime}/areas")).token(&token);
    area.json(json!({"area": "Standing", "capacity": 0})).send().await.expect(StatusCode::OK);
    let mut visitor = Browser::new(&world);
    assert!(visitor.open("/").await.contains("Sold out") && !visitor.page.contains("from €"));
    let event = visitor.page.link("/events/");
    assert!(visitor.open(&event).await.contains("See what else is on"));
}

#[tokio::test(start_paused = true)]
async fn cards_name_performers_and_venue_and_announce_upcoming_sales() {
    let world = World::new().with_public_url(ORIGIN);
    let showtime = world.showtime(json!({"method": "fifo", "opensAt": "2026-11-27T09:00:00Z"})).await;
    let event = event_of(&world, &showtime).await;
    let token = world.organizer().await;
    let patch = world.call("PATCH", &format!("/events/{event}")).token(&token);
    patch.json(json!({"performers": ["The Harbour Players"]})).send().await.expect(StatusCode::OK);
    let mut visitor = Browser::new(&world);
    let home = visitor.open("/").await;
    for text in ["The Harbour Players", "<bdi>Theatre Royal</bdi>", "On sale soon"] {
        assert!(home.contains(text), "{text}: {}", home.html);
    }

    world.post(&format!("/showtimes/{showtime}/queue/open")).token(&token).send().await.expect(StatusCode::OK);
    world.advance(CACHE_EXPIRY).await;
    assert!(!visitor.open("/").await.contains("On sale soon"), "the sale was opened early");
}

#[tokio::test(start_paused = true)]
async fn searching_for_a_category_finds_its_events() {
    let world = World::new().with_public_url(ORIGIN);
    let token = world.organizer().await;
    for (title, category) in [("Low Tide", "concert"), ("The Last Concert", "theatre"), ("Macbeth", "theatre")] {
        let event = event_of(&world, &open_sale(&world).await).await;
        let patch = world.call("PATCH", &format!("/events/{event}")).token(&token);
        patch.json(json!({"title": title, "category": category})).send().await.expect(StatusCode::OK);
    }
    let mut visitor = Browser::new(&world);
    for (text, wanted) in [
        ("concert", [true, true, false]),
        ("Konzerte", [true, false, false]),
        ("concert+tide", [true, false, false]),
        ("last+concert", [false, true, false]),
        ("macbeth+theatre", [false, false, true]),
        ("concerts+in+London", [true, false, false]),
        ("concerts+Vienna", [false, false, false]),
        ("concerts&category=concert", [true, false, false]),
    ] {
        let page = visitor.open(&format!("/?q={text}")).await;
        assert_eq!(["Low Tide", "The Last Concert", "Macbeth"].map(|title| page.contains(title)), wanted, "{text}");
    }
    let page = visitor.open("/?q=low+tide&category=theatre&from=2026-11-01").await;
    for href in ["/?q=low+tide&amp;from=2026-11-01", "/?category=concert&amp;q=low+tide&amp;from=2026-11-01"] {
        assert!(page.contains(&format!("href=\"{href}\"")), "{href}: {}", page.html);
    }
}

#[tokio::test(start_paused = true)]
async fn released_venue_form_url_still_saves() {
    let world = World::new().with_public_url(ORIGIN);
    let action = format!("/organiser/showtimes/{}/about/venue", open_sale(&world).await);
    let mut staff = signed_in(&world, ORGANISATION).await;
    let page = staff.send("POST", &action, "key=1&name=The+Annexe&address=2+Mill+Lane".to_owned()).await;
    assert!(page.status == 200 && page.contains("The Annexe") && page.contains("2 Mill Lane"), "{}", page.html);
}
